#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The charts of the settings show simulated points, with the numbers that SQL gives for them."""
import argparse
import collections
import contextlib
import json
import lzma
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

import databases
from test_tradeoff import JOB, centre, elements, words

SEED = 383
VALUES = {'min-pause': ['0 s', '5 s', '20 s', '1 min', '10 min'],
          'flush-interval': ['100 ms', '500 ms', '10 s'],
          'recovery-timeout': ['1 s', '2 min'],
          'storage': ['s3'],
          'cluster.workers': ['1', '3']}
CURRENT = {'min-pause': '3 min', 'flush-interval': '1 s', 'recovery-timeout': '30 s',
           'storage': 'hdfs', 'cluster.workers': '2'}
COLUMNS = {'Lost work': 'job_lost_work_ns', 'Delay': 'effective_delay_ns',
           'Written': 'io_faultless_event_store_bytes', 'Requests': 'io_faultless_server_requests'}
COUNTS = {'Failed': "job_outcome IN ('failed', 'hung')", 'Wrong output': 'job_wrong_output'}
UNITS = {'slot-s': 1e9, 'slot-h': 3600e9, 's': 1e9, 'min': 60e9, 'h': 3600e9, '': 1, 'bytes': 1,
         'KiB': 2**10, 'MiB': 2**20, 'GiB': 2**30}
ALSO = '. Also here: '
TITLE = re.compile(r'#(\d+) (.*)\. ([A-Za-z ]+): >?([-\d./]+) ?(\S*)')

Marker = collections.namedtuple('Marker', 'number label row value unit x y is_hollow')


def markers(svg):
    found = []
    for element in elements(svg, 'mark') + elements(svg, 'hollow'):
        for title in element:
            number, *rest = TITLE.fullmatch(title.text.split(ALSO)[0]).groups()
            found.append(Marker(int(number), *rest, *centre(element),
                                'hollow' in element.get('class')))
    return found


def caption(svg):
    return ' '.join(words(svg, 'note'))


def sql(path, statement, *values):
    with contextlib.closing(sqlite3.connect(path)) as connection, connection:
        return connection.execute(statement, values).fetchall()


def point_of(path, marker):
    """The id of a marker's point. Each sensitivity sweep counts its points from 1."""
    axis = marker.label.partition('=')[0].replace('.', '-')
    name = f"name LIKE '%/{axis}'" if 'failure=' in marker.label else "name NOT LIKE '%/%'"
    (point,), = sql(path, 'SELECT point.id FROM point WHERE sweep_id IN'
                          f' (SELECT id FROM sweep WHERE {name})'
                          ' ORDER BY n, id LIMIT 1 OFFSET ?', marker.number - 1)
    return point


class Settings(unittest.TestCase):
    recoup = None
    source = None

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / 'job.yaml').write_text(JOB)
        cls.grid = cls.sweep('grid', {'min-pause': ['0 s', '10 s', '3 min'],
                                      'flush-interval': ['100 ms', '1 s'],
                                      'recovery-timeout': ['1 s', '30 s']}, 20)
        unfixed = JOB.replace('  taskmanager.registration.timeout: 1 d\n', '')
        (cls.folder / 's3.yaml').write_text(unfixed.replace('hdfs:///ha', 's3://bucket/ha'))
        cls.call('sweep', 's3.yaml', '--runs', '6', '--db', 's3.db', '--exit-zero')
        cls.s3 = cls.folder / 's3.db'

    @classmethod
    def call(cls, *arguments):
        return subprocess.run([cls.recoup, *arguments], cwd=cls.folder, check=True,
                              capture_output=True, encoding='utf-8').stdout

    @classmethod
    def sweep(cls, name, axes, runs):
        (cls.folder / f'{name}.yaml').write_text(json.dumps({
            'version': 1, 'name': name, 'scenario': 'job.yaml', 'failure': 'crash',
            'replications': runs,
            'axes': [{'path': path, 'values': values} for path, values in axes.items()]}))
        cls.call('sweep', f'{name}.yaml', '--exit-zero')
        return cls.folder / f'{name}.db'

    def grown(self, assignments, points=4, axes=('flush-interval',)):
        """Points whose runs have these SQL assignments. `n` counts the points from 0."""
        path = self.folder / f'{self.id()}.db'
        databases.single_run(self.recoup, self.source / 'scenarios/ideal/trim.yaml', path)
        databases.grow(path, points, 12, axes)
        sql(path, f'UPDATE run SET {assignments} FROM point WHERE point.id = point_id')
        return path

    def chart(self, path, figure='settings', *arguments):
        return self.call('report', path, '--figure', figure, *arguments)

    def assert_points_are_in_sql(self, path):
        """Checks each marker against its runs, and returns the ids of the points."""
        drawn = markers(self.chart(path))
        self.assertGreaterEqual(len(drawn), 8)
        for marker in drawn:
            runs = 'FROM run WHERE point_id = ?', point_of(path, marker)
            if marker.row in COUNTS:
                (bad, n), = sql(path, f'SELECT sum({COUNTS[marker.row]}), count(*) {runs[0]}',
                                runs[1])
                self.assertEqual(marker.value, f'{bad}/{n}')
                continue
            (mean,), = sql(path, f'SELECT avg({COLUMNS[marker.row]}) {runs[0]}', runs[1])
            decimals = len(marker.value.partition('.')[2])
            self.assertAlmostEqual(float(marker.value), mean / UNITS[marker.unit],
                                   delta=0.501 * 10**-decimals, msg=marker)
        return {point_of(path, marker) for marker in drawn}

    def test_each_point_of_generated_sweeps_is_in_sql(self):
        generator = random.Random(SEED)
        for case in range(5):
            axes = {path: [CURRENT[path], *generator.sample(
                        VALUES[path], generator.randint(1, min(2, len(VALUES[path]))))]
                    for path in ['min-pause', *generator.sample(list(VALUES)[1:], case % 3)]}
            with self.subTest(axes):
                path = self.sweep(f'case{case}', axes, 10)
                # They are the points that differ from a recommended one in at most one setting.
                expected = sql(path, """SELECT own.point_id FROM v_setting own JOIN v_setting best
                    ON best.is_recommended AND best.condition_label IS own.condition_label
                    WHERE (SELECT count(*) FROM axis_value a JOIN axis_value b USING (axis_id)
                           WHERE a.point_id = own.point_id AND b.point_id = best.point_id
                             AND a.text != b.text) <= 1""")
                self.assertEqual(self.assert_points_are_in_sql(path), {row[0] for row in expected})

    def test_a_default_sweep_has_both_sides_of_each_timeout_that_changes(self):
        self.call('sweep', 'job.yaml', '--runs', '4', '--db', 'default.db', '--set',
                  'config.high-availability.type=kubernetes', '--set', 'preset=kubernetes')
        path = self.folder / 'default.db'
        points = self.assert_points_are_in_sql(path)
        timeouts = sql(path, "SELECT id, label FROM point WHERE label LIKE '%failure=%'")
        self.assertGreater(len(timeouts), 8)
        for point, label in timeouts:
            self.assertEqual(point in points, label.startswith('lease-duration'), label)
        self.assertIn('JobManager crash', words(self.chart(path), 'key'))

    def test_the_title_is_the_answer(self):
        svg = self.chart(self.grid)
        screen = ' '.join(self.call('recommend', self.grid).split())
        self.assertEqual(' '.join(words(svg, 'result')), screen.split('. ')[1] + '.')
        self.assertEqual(elements(svg, 'bar'), [], 'there are no fixes')

    def test_bars_show_the_gain_of_the_fixes(self):
        result = json.loads(self.call('recommend', self.s3, '--format=json'))
        totals = [label.split() for label in words(self.chart(self.s3), 'total')]
        for role, (value, unit, *_) in ('current', totals[0]), ('balanced', totals[-1]):
            self.assertAlmostEqual(float(value) * UNITS[unit.rstrip(',')],
                                   result[role]['lost_work_ns'],
                                   delta=0.02 * result[role]['lost_work_ns'])

    def test_points_with_fixes_that_the_advice_omits_do_not_stand_for_it(self):
        shutil.copy(self.source / 'tests/commands/sweep/jobs/clicks.yaml', self.folder)
        self.call('advise', 'clicks.yaml', '--vary=min-pause=1min', '--db=clicks.db',
                  '--set=profile=flink-2.3')
        screen = ' '.join(self.call('recommend', 'clicks.db').split())
        self.assertIn('all fixes (not the advised options)', screen)
        svg = self.chart('clicks.db')
        self.assertEqual(elements(svg, 'bar'), [])
        subtitle = ' '.join(words(svg, 'subtitle'))
        self.assertIn('No configuration below has the advised options.', subtitle)
        self.call('report', 'clicks.db')
        page = (self.folder / 'clicks.html').read_text(encoding='utf-8')
        for title in 'Compared settings', 'Where work and time are lost':
            self.assertIn(f'{title} (not the advised options)', page)

    def test_a_tooltip_also_names_the_points_that_its_marker_covers(self):
        path = self.sweep('covered', {'min-pause': ['10 s', '3 min'],
                                      'cluster.workers': ['2', '3']}, 6)
        svg = self.chart(path)
        titles = [title.text.split(ALSO) for mark in elements(svg, 'mark') for title in mark]
        drawn = markers(svg)
        pairs = [(a, b) for a in drawn for b in drawn if a != b and (a.x, a.y) == (b.x, b.y)]
        self.assertTrue(pairs)
        for a, b in pairs:
            self.assertIn([f'#{a.number}', f'#{b.number}'],
                          [[line.split()[0] for line in title] for title in titles])

    def test_a_dashed_line_shows_the_running_work(self):
        svg = self.chart(self.grid)
        self.assertIn('still running', words(svg, 'tick'))
        best = json.loads(self.call('recommend', self.grid, '--format=json'))['balanced']
        zero = min(float(tick.get('y')) - 4 for tick in elements(svg, 'scale') if tick.text == '0')
        marker = next(m for m in markers(svg) if m.row == 'Lost work')
        running = best['lost_work_by_group_ns']['running'] / UNITS[marker.unit]
        expected = zero - (zero - marker.y) * running / float(marker.value)
        lines = elements(svg, 'running', 'dashed')
        self.assertEqual(len(lines), 3)
        for line in lines:
            y = re.findall(r'[\d.]+', line.get('d') or line.get('points'))[-1]
            self.assertAlmostEqual(float(y), expected, delta=1)

    def test_a_setting_without_an_effect_takes_a_sentence(self):
        svg = self.chart(self.s3)
        self.assertNotIn('flush-interval', words(svg, 'heading'))
        self.assertRegex(' '.join(words(svg, 'idle')), 'flush-interval changes no cost.* Not ')
        self.assertIn('flush-interval', words(self.chart(self.grid), 'heading'))

    def test_one_column_stays_if_no_setting_has_an_effect(self):
        path = shutil.copy(self.s3, self.folder / 'idle.db')
        sql(path, "UPDATE run SET state = 'FINISHED', job_lost_work_ns = 1000000000,"
                  ' job_delay_ns = 0, io_faultless_event_store_bytes = 1,'
                  ' io_faultless_server_requests = 1')
        self.assertEqual(len(words(self.chart(path), 'heading')), 1)

    def test_the_sweeps_of_earlier_releases_are_drawn(self):
        path = self.folder / 'stored.db'
        packed = self.source / 'tests/compatibility/release-0.5.0/unclear.db.xz'
        path.write_bytes(lzma.decompress(packed.read_bytes()))
        self.assertIn('min-pause', words(self.chart(path), 'heading'))

    def test_the_numbers_are_those_of_the_tables(self):
        path = self.sweep('one', {'min-pause': ['10 s', '1 min', '3 min']}, 10)
        table = self.call('report', path, '--format', 'md').partition('<details><summary>Set')[0]
        for marker in markers(self.chart(path)):
            row = re.search(rf'(?m)^\| {marker.label.partition("=")[2]}\b.*', table)[0]
            self.assertRegex(row, rf'\| {re.escape(marker.value)} ')

    def test_ruled_out_values_are_shaded_with_their_reason(self):
        svg = self.chart(self.grid)
        self.assertIn('Not 0 s: a snapshot pause below 1 s can stop event logging.',
                      ' '.join(words(svg, 'objection')))
        shades = [[float(box.get(name)) for name in ('x', 'y', 'width', 'height')]
                  for box in elements(svg, 'shade')]
        for marker in markers(svg):
            is_shaded = any(x < marker.x < x + width and y <= marker.y <= y + height
                            for x, y, width, height in shades)
            self.assertEqual(is_shaded, marker.is_hollow)
            self.assertEqual(is_shaded, bool(re.search('pause=0 s|timeout=1 s', marker.label)))

    def test_a_row_shares_a_scale_from_zero(self):
        svg = self.chart(self.grid)
        zero = min(float(tick.get('y')) - 4 for tick in elements(svg, 'scale') if tick.text == '0')
        slopes = [(zero - m.y) / float(m.value) for m in markers(svg) if m.row == 'Lost work']
        self.assertEqual(len(slopes), 3 + 2 + 2)
        self.assertLess(max(slopes), 1.03 * min(slopes))

    def test_one_extreme_value_does_not_set_the_scale(self):
        svg = self.chart(self.grown('io_faultless_event_store_bytes = 1024 * iif(n, 5 - n, 900)'))
        y = [m.y for m in sorted(markers(svg)) if m.row == 'Written']
        self.assertGreater(min(y[n + 1] - y[n] for n in range(3)), 10)
        self.assertIn('900', words(svg, 'value'))
        self.assertIn('beyond the scale', caption(svg))

    def test_a_line_within_five_percent_is_grey(self):
        svg = self.chart(self.grown('io_faultless_event_store_bytes = 1000 - 16 * n,'
                                    ' io_faultless_server_requests = 1000 - 18 * n'))
        grey = {TITLE.fullmatch(title.text)[3] for mark in elements(svg, 'flat') for title in mark}
        self.assertEqual(grey & {'Written', 'Requests'}, {'Written'})

    def test_failed_runs_get_a_row(self):
        self.assertNotIn('>Failed<', self.chart(self.grown('job_delay_ns = 0')))
        path = self.folder / f'{self.id()}.db'
        sql(path, "UPDATE run SET state = 'FAILED' WHERE point_id = 1 AND seed > 3")
        self.assertIn('9/12', words(self.chart(path), 'failed', 'value'))

    def test_the_interval_is_that_of_the_paired_difference(self):
        # The runs differ a lot, but each pair by the same amount.
        path = self.grown('job_delay_ns = 0,'
                          ' job_lost_work_ns = 1000000000 * (seed * seed + 30 * n)')
        sql(path, "INSERT INTO point_origin SELECT id, n = 3, n = 3, 1, '', 0, '' FROM point")
        self.assertEqual(elements(self.chart(path), 'error'), [])
        sql(path, 'UPDATE run SET job_lost_work_ns = 1000000000 * seed * seed * 3'
                  ' WHERE point_id = 1')
        svg = self.chart(path)
        self.assertEqual(len(elements(svg, 'error')), 3, 'one bar with its two ends')
        self.assertIn('95% CI of the paired difference', caption(svg))

    def test_many_values_are_thinned_out(self):
        path = self.grown('job_delay_ns = 0', 50, ('workers',))
        svg = self.chart(path)
        numbers = sorted(m.number for m in markers(svg) if m.row == 'Lost work')
        self.assertEqual((len(numbers), numbers[0], numbers[-1]), (16, 1, 50))
        self.assertIn('16 of 50 values of workers are drawn.', caption(svg))

    def test_axis_and_heat_hold_the_other_settings(self):
        (best, label), = sql(self.grid, 'SELECT id, label FROM point JOIN v_setting'
                                        ' ON point_id = id WHERE is_recommended')
        (lost_ns,), = sql(self.grid, 'SELECT avg(job_lost_work_ns) FROM run WHERE point_id = ?',
                          best)
        for figure, n_cells in ('axis', 3), ('heat', 6):
            svg = self.chart(self.grid, figure, '--axis', 'min-pause')
            self.assertIn(f': {lost_ns / 3600e9:.3g} slot-h', svg, label)
            self.assertRegex(caption(svg), r'Simulated with .*timeout=30 s, as recommended\.')
            self.assertEqual(len(re.findall('<title>', svg)), n_cells)

    def test_the_heat_map_marks_the_recommended_and_the_ruled_out_cells(self):
        svg = self.chart(self.grid, 'heat', '--axis', 'min-pause')
        cells = {(cell.get('x'), cell.get('y')): cell[0].text for cell in elements(svg, 'cell')}
        for title in cells.values():
            self.assertEqual(title.endswith(' x'), 'min-pause = 0 s' in title, title)
        outline = elements(svg, 'best')[-1]
        (pause_s,), = sql(self.grid, 'SELECT min_pause_s FROM v_setting WHERE is_recommended')
        pause = {10: '10 s', 180: '3 min'}[pause_s]
        self.assertIn(f'min-pause = {pause}, flush-interval = 1 s',
                      cells[outline.get('x'), outline.get('y')])


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=pathlib.Path)
    parser.add_argument('--source', required=True, type=pathlib.Path)
    known, rest = parser.parse_known_args()
    Settings.recoup = known.recoup.resolve()
    Settings.source = known.source.resolve()
    unittest.main(argv=[sys.argv[0], *rest], verbosity=2)
