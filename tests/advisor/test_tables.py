#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tables of a sweep, and the view v_setting."""
import os
import pathlib
import re
import shlex
import signal
import sqlite3
import subprocess
import sys
import time
import unittest

import formats
import wording
from support import SAFE, Case
from user import RECOUP, sample

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'bench'))

from generated_jobs import generate_job  # noqa: E402 - found through the line above

JOB = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: a, parallelism: 8, duration: 1 min, source: {connector: filesystem, splits: 40}}
    - {name: b, parallelism: 60, duration: {lognormal: {median: 1 min, sigma: 0.3}},
       inputs: [{from: a}]}
"""
# Its snapshots exceed the buffer, and its last subtasks finish far apart.
LARGE_SNAPSHOTS = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: a, parallelism: 8, duration: {values: [[6, 30 min], 35 min, 70 min]},
       source: {connector: filesystem, splits: 400, split-state: 8 kb, assignment: fixed}}
"""
UNITS = {'ms': 0.001, 's': 1, 'min': 60, 'h': 3600, 'slot-s': 1, 'slot-h': 3600, 'B': 1, 'b': 1,
         'kb': 2**10, 'mb': 2**20, 'KiB': 2**10, 'MiB': 2**20, 'GiB': 2**30}
SETTINGS = (('buffer-size', 'buffer_size_bytes'), ('flush-interval', 'flush_interval_s'),
            ('min-pause', 'min_pause_s'))
KUBERNETES = {**{key: value for key, value in SAFE.items() if 'zookeeper' not in key},
              'high-availability.type': 'kubernetes', 'kubernetes.cluster-id': 'job'}


def table(screen, heading):
    """The rows below a heading and its units, as lists of cells."""
    # After a long label, a row continues after one space, or on the next line.
    screen = re.sub(r'(?m)^(\d\S*(?: [^\s/]+)*)\s+(?=\d+/\d+)', r'\1  ', screen)
    rows = re.search(rf'(?m)^{re.escape(heading)}  .*\n(?: +slot-.*\n)?((?:\d.*\n)+)', screen)[1]
    return [re.split('  +', line) for line in rows.splitlines()]


def quantity(text):
    number, unit = text.split()[:2]
    return float(number) * UNITS[unit.rstrip(',')]


class StoredSweep:
    """The rows of v_setting, to be compared with the cells of a screen."""

    def __init__(self, case, screen, database):
        self.case, self.screen, self.database = case, screen, database
        names = [row[1] for row in case.user.sql(database, 'PRAGMA table_info(v_setting)')]
        self.points = [dict(zip(names, row))
                       for row in case.user.sql(database, 'SELECT * FROM v_setting')]
        self.margins = {(metric, point): margin for metric, point, margin in case.user.sql(
            database, "SELECT metric, point_id, (high_95 - low_95) / 2e9 FROM summary"
            " WHERE given = 'all'")}
        self.work_s, self.delay_s = (UNITS[unit] for unit in re.search(
            r'(?m)^ +(slot-\w+) +95% CI +(\w+)$', screen).groups())
        self.unseen = {each['point_id'] for each in self.points
                       if not each['sweep'].endswith('/confirmation')}

    def same(self, cell, value, margin=None):
        for shown, exact in zip(cell.rstrip('%').replace(',', '').split(' ± '), (value, margin)):
            half_digit = 0.5001 * 10 ** -len(shown.partition('.')[2])
            self.case.assertAlmostEqual(float(shown), exact, delta=half_digit,
                                        msg=(cell, self.screen))

    def same_losses(self, cells, point):
        self.case.assertEqual(cells[0], f'{point["failed"]}/{point["runs"]}')
        self.same(cells[1], point['lost_slot_hours'] * 3600 / self.work_s,
                  self.margins['lost-work', point['point_id']] / self.work_s)
        self.same(cells[2], point['delay_min'] * 60 / self.delay_s,
                  self.margins['effective-delay', point['point_id']] / self.delay_s)
        self.unseen.discard(point['point_id'])

    def same_costs(self, cells, point):
        self.same_losses(cells, point)
        number, unit = cells[3].split()
        self.same(number, point['bytes_written'] / UNITS[unit])
        self.same(cells[4], point['requests'])

    def same_current(self, point):
        """The first column of the answer. Only that has the point without the fixes."""
        cells = re.search(r'Failed or wrong runs +(\d+).*\nLost work \S+ +(\S+).*\n'
                          r'(?:  .*\n)*Delay \S+ +(\S+)', self.screen).groups()
        self.same_losses([f'{cells[0]}/{point["runs"]}', *cells[1:]], point)

    def same_change(self, cell, point):
        low, high = point['lost_change_low_percent'], point['lost_change_high_percent']
        if cell == 'too few runs':
            self.case.assertIsNone(high)
            return
        ends = ['0'] if cell in ('-', 'same') else cell.split(' to ')
        self.same(ends[0], low)
        self.same(ends[-1], high)

    def only(self, **values):
        (point,) = (each for each in self.points if values.items() <= each.items())
        return point


def all_tables(case, database):
    return case.user.run('recommend', database, '--verbose').stdout


def assert_screen_equals_sql(case, database):
    """Finds each row of a default sweep's tables in the database, and compares all its numbers."""
    screen = all_tables(case, database)
    stored = StoredSweep(case, screen, database)
    points = stored.points
    main = [each for each in points if '/' not in each['sweep']]
    name = main[0]['sweep']
    recommended = stored.only(sweep=name, is_recommended=1)
    stored.same_current(stored.only(sweep=name, is_current=1))
    # Each table keeps the values that the tables below it have chosen.
    (fixed,), = case.user.sql(database, 'SELECT point_id FROM point_origin JOIN v_point'
                              ' USING (point_id) WHERE is_fixed')
    held = {column: value for column, value in stored.only(point_id=fixed).items()
            if column == 'fixes' or column in dict(SETTINGS).values()}
    for title, column in SETTINGS:
        rows = table(screen, title)
        shown = [stored.only(sweep=name, **{**held, column: quantity(row[0])}) for row in rows]
        for row, point in zip(rows, shown):
            stored.same_costs([*row[1:3], *row[4:]], point)
            stored.same_change(row[3], point)
            case.assertEqual('recommended' in row[0], point[column] == recommended[column])
        held[column] = recommended[column]
    for sweep in {each['sweep'] for each in points} - {name, f'{name}/confirmation'}:
        title = sweep.split('/')[1].replace('heartbeat-', 'heartbeat.')
        column = re.sub(r'\W', '_', title) + '_s'
        for row in table(screen, title):
            sides = sorted((each for each in points if each['sweep'] == sweep
                            and each[column] == quantity(row[0])), key=lambda p: p['point_id'])
            for cells, point in zip((row[1:4], row[4:7]), sides, strict=True):
                stored.same_losses(cells, point)
    case.assertEqual(stored.unseen, set(), 'these points ran, but no table shows them')
    case.assertLessEqual(max(len(line) for line in screen.splitlines() if '/' in line[:40]), 80)


class Tables(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', JOB)

    def sweep(self, options, *more):
        (self.user.folder / 'a.db').unlink(missing_ok=True)
        self.user.write('config.yaml', formats.flat(options))
        return self.user.run('sweep', 'job.yaml', '--config', 'config.yaml', '--db', 'a.db',
                             *more).stdout

    def equally_good(self, setting):
        return self.user.json('recommend', 'a.db')['equally_good'][setting]

    def recommended(self, setting):
        return self.user.json('recommend', 'a.db')['balanced']['values'][setting]

    def test_the_default_sweep_shows_both_sides_of_each_timeout(self):
        for options, election in (SAFE, 'session-timeout'), (KUBERNETES, 'lease-duration'):
            screen = self.sweep(options, '--runs', 4, '--verbose')
            page = self.user.run('report', 'a.db', '-o', '-').stdout
            for title, failures in (('heartbeat.timeout', {'taskmanager-node-loss', 'pause'}),
                                    ('recovery-timeout', {'node-loss', 'crash'}),
                                    (election, {'crash', 'pause'})):
                column = re.sub(r'\W', '_', title) + '_s'
                points = self.user.sql('a.db', f'SELECT {column}, failure, is_recommended FROM'
                                       f" v_setting WHERE sweep = 'job/{title.replace('.', '-')}'")
                rows = table(screen, title)
                # ZooKeeper caps a longer session like the current one.
                self.assertGreaterEqual(len(rows), 2 if title == 'session-timeout' else 3)
                self.assertEqual(len(points), 2 * len(rows))
                self.assertEqual({failure for _, failure, _ in points}, failures)
                self.assertEqual(len({value for value, _, marked in points if marked}), 1)
                for mark in 'unchanged|with the other fixes', 'recommended':
                    self.assertEqual(sum(bool(re.search(mark, row[0])) for row in rows), 1)
                self.assertRegex(page, rf'<th[^>]*>{title}<')
            # Earlier queries of these views assume one type of failure.
            for view in 'v_point', 'v_run', 'v_summary', 'v_pareto':
                self.assertEqual(self.user.sql('a.db', f'SELECT DISTINCT sweep FROM {view}'),
                                 [('job',)])

    def test_fixes_are_mentioned_only_if_there_are_some(self):
        wording.check('The tables include the fixes',
                      wording.sentence(self.sweep(KUBERNETES, '--runs', 4), 'the fixes'))
        self.user.run('advise', 'job.yaml', '--config', 'config.yaml', '--write')
        screen = self.user.run('sweep', 'job.yaml', '--config', 'config.yaml', '--runs', 4).stdout
        wording.check('The tables have no fixes to include',
                      wording.sentence(all_tables(self, 'job.db'), 'runs start from'))
        self.assertNotIn('fixes', screen)

    def test_a_short_timeout_turns_a_pause_into_lost_work(self):
        self.sweep(KUBERNETES, '--runs', 8)
        lost = dict(self.user.sql('a.db', 'SELECT heartbeat_timeout_s, lost_slot_hours FROM'
                                  " v_setting WHERE failure = 'pause' AND heartbeat_timeout_s"))
        self.assertGreater(lost[20], 5 * lost[50])

    def test_rows_ascend_and_equal_the_view(self):
        screen = self.sweep(SAFE, '--vary', 'min-pause=10min,10s,1min', '--runs', 20)
        wording.check('The failure type and the storage are named',
                      wording.sentence(self.user.run('recommend', 'a.db', '--verbose').stdout,
                                       'Simulated:'))
        rows = table(screen, 'min-pause')
        points = self.user.sql('a.db', 'SELECT min_pause_s, failed, runs, requests, is_recommended'
                               " FROM v_setting WHERE fixes = 'applied' ORDER BY min_pause_s")
        self.assertEqual([point[0] for point in points], [10, 60, 180, 600])
        self.assertEqual([row[0].split(' ')[:2] for row in rows],
                         [['10', 's'], ['1', 'min'], ['3', 'min'], ['10', 'min']])
        for row, (_, failed, runs, requests, is_recommended) in zip(rows, points):
            self.assertEqual(row[1], f'{failed}/{runs}')
            self.assertAlmostEqual(int(row[6]), requests, delta=1)
            self.assertEqual('recommended' in row[0], is_recommended)
        self.assertEqual(self.user.sql('a.db', 'SELECT sum(is_current), sum(is_recommended)'
                                               ' FROM v_setting'), [(1, 1)])

    def test_a_longer_flush_interval_shows_its_gain_and_its_risk(self):
        screen = self.sweep(SAFE, '--runs', 4, '--verbose')
        rows = table(screen, 'flush-interval')
        self.assertEqual([quantity(row[0]) for row in rows], [0.1, 1, 10, 60])
        self.assertRegex(rows[2][0], 'avoid|fails')
        self.assertIn('FLUSH-LONG', screen)
        self.assertLess(int(rows[3][6]), int(rows[1][6]) / 1.5)

    def test_two_flush_intervals_exceed_any_current_one(self):
        for current in '50 ms', '30 s', '10 min':
            self.user.write('config.yaml', formats.flat(
                {**SAFE, 'job-event.store.write-buffer.flush-interval': current}))
            printed = self.user.run('sweep', 'job.yaml', '--config', 'config.yaml',
                                    '--print-sweep').stdout
            values = re.search(r'flush-interval\n +values: \[(.*)\]', printed)[1].split(', ')
            self.assertIn(current, values)
            self.assertGreaterEqual(sum(quantity(v) > quantity(current) for v in values), 2)

    def test_a_rejected_value_is_not_chosen_for_a_job_with_recorded_durations(self):
        self.user.write('job.yaml', LARGE_SNAPSHOTS)
        screen = self.sweep(SAFE, '--runs', 4, '--verbose')
        self.assertRegex(table(screen, 'flush-interval')[2][0], '10 s (avoid|fails)')
        self.assertEqual(self.equally_good('flush-interval'), ['100 ms', '1 s'])

    def test_a_buffer_that_holds_the_snapshots_is_found(self):
        self.user.write('job.yaml', LARGE_SNAPSHOTS)
        screen = self.sweep(SAFE, '--runs', 10)
        rows = table(screen, 'buffer-size')
        self.assertEqual([row[0] for row in rows], ['64 kb', '1 mb unchanged', '4 mb recommended'])
        self.assertLess(int(rows[2][3].split()[-1].rstrip('%')), -20)
        self.assertEqual(rows[2][5], rows[1][5], 'it writes no more')
        wording.check('The later tables have the recommended buffer size',
                      wording.sentence(all_tables(self, 'a.db'), 'buffer-size 4 mb'))
        self.assertIn('job-event.store.write-buffer.size: 4 mb', screen)
        assert_screen_equals_sql(self, 'a.db')

    def test_every_number_of_the_screen_is_in_the_database(self):
        for seed in sample(range(1, 7), 2):
            self.user.write('job.yaml', generate_job(seed, waves_max=3, slots_max=12))
            (self.user.folder / 'a.db').unlink(missing_ok=True)
            self.user.run('sweep', 'job.yaml', '--db', 'a.db', '--runs', 4)
            assert_screen_equals_sql(self, 'a.db')

    def test_the_current_value_stays_while_it_is_among_the_equally_good(self):
        self.sweep(SAFE, '--vary', 'min-pause=1s,1100ms,30s,10min', '--runs', 20)
        first, *_, last = self.equally_good('min-pause')
        self.assertEqual((first, last), ('1 s', '1100 ms'))
        self.assertIn(self.recommended('min-pause'), (first, last))
        for current in first, last:
            options = {**SAFE, 'execution.batch.job-recovery.snapshot.min-pause': current}
            self.sweep(options, '--vary', 'min-pause=1s,1100ms,30s,10min', '--runs', 20)
            self.assertEqual(self.recommended('min-pause'), current)

    def test_a_flat_table_has_only_a_reason_that_its_runs_show(self):
        self.user.write('job.yaml', JOB[:JOB.index('    - {name: a')] + (
            '    - {name: a, parallelism: 100, duration: {uniform: {from: 10 s, to: 30 s}},\n'
            '       source: {splits: 100, batch-snapshot: false}}\n'))
        screen = self.sweep(SAFE, '--vary', 'min-pause=1s,3min', '--runs', 10)
        wording.check('The pause has no effect because a source has no snapshots',
                      wording.sentence(screen, 'hardly changes', 'SOURCE-RESTART'))
        # The pause is why work is lost here, but both values exceed the job's duration.
        self.user.write('job.yaml', JOB)
        screen = self.sweep({**SAFE, 'execution.batch.job-recovery.snapshot.min-pause': '1 h'},
                            '--vary', 'min-pause=2h', '--runs', 10)
        self.assertEqual(self.equally_good('min-pause'), ['1 h', '2 h'])
        # A reason would follow in the same paragraph.
        self.assertIn('No effect in these runs from 1 h to 2 h.\n\n', screen)

    def test_tables_fit_80_columns_with_large_numbers_and_long_marks(self):
        self.user.write('job.yaml', JOB.replace('1 min', '900 h').replace('slots: 2', 'slots: 64'))
        self.user.write('config.yaml', formats.flat(
            {**SAFE, 'job-event.store.write-buffer.flush-interval': '1234 ms'}))
        for more in (), ('--vary', 'min-pause=123456ms', '--vary', 'flush-interval=100ms'):
            screen = subprocess.run(
                [RECOUP, 'sweep', 'job.yaml', '--config', 'config.yaml', '--runs', '3', *more],
                cwd=self.user.folder, env={**os.environ, 'LC_ALL': 'C'}, check=True, text=True,
                capture_output=True).stdout
            self.assertRegex(screen, r' \d{5} ')
            self.assertLessEqual(max(map(len, screen.splitlines())), 80, screen)

    def interrupt(self, how):
        """Starts a sweep, and ends it in its tables of timeouts."""
        path = self.user.folder / f'{how}.db'
        process = subprocess.Popen([RECOUP, 'sweep', 'job.yaml', '--runs', '12', '-j', '1', '--db',
                                    path.name], cwd=self.user.folder, stdout=subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL)
        started = []
        while not started and process.poll() is None:
            time.sleep(0.002)
            try:
                started = path.exists() and self.user.sql(
                    path.name, "SELECT 1 FROM v_setting WHERE sweep LIKE '%/heartbeat%'")
            except sqlite3.OperationalError:
                continue  # the views are not there yet
        process.send_signal(how)
        self.assertNotEqual(process.wait(), 0)
        return path.name

    def test_an_interrupted_sweep_is_incomplete_and_names_its_command(self):
        self.user.write('job.yaml', generate_job(1, slots_max=40))
        whole = self.user.run('sweep', 'job.yaml', '--runs', 12, '--db', 'whole.db').stdout
        for how in signal.SIGKILL.value, signal.SIGTERM.value:
            database = self.interrupt(how)
            self.user.run('recommend', database, '--minimize', 'bytes', codes=(4,))
            screen = self.user.run('recommend', database, codes=(4,)).stdout
            self.assertNotIn('Add to', screen)
            self.user.run('merge', f'copy-{database}', database)
            self.user.run('recommend', f'copy-{database}', codes=(4,))
            self.user.run(*shlex.split(re.search('(recoup sweep .*)', screen)[1])[1:])
            self.assertEqual(re.sub('For charts.*\n', '', whole),
                             self.user.run('recommend', database).stdout)

    def test_a_sweep_that_lacks_a_step_or_its_confirmation_is_incomplete(self):
        for lost in ("name = 'job/confirmation'", "name = 'job' AND label LIKE 'min-pause=0s%'"):
            self.assertIn('(TUNING)', self.sweep(SAFE, '--runs', 10))
            points = f'(SELECT point.id FROM point JOIN sweep ON sweep.id = sweep_id WHERE {lost})'
            for name in 'run', 'plan', 'axis_value':
                self.user.sql('a.db', f'DELETE FROM {name} WHERE point_id IN {points}')
            self.user.sql('a.db', f'DELETE FROM point WHERE id IN {points}')
            self.user.run('recommend', 'a.db', codes=(4,))

    def test_a_small_grid_is_printed_whole(self):
        screen = self.sweep(SAFE, '--vary', 'min-pause=10s,3min', '--vary',
                            'flush-interval=100ms,1s', '--runs', 2, '--verbose')
        self.assertEqual(re.findall(r'(?m)^(\d+ \w+)  +(\d+) m?s ', screen),
                         [('10 s', '100'), ('10 s', '1'), ('3 min', '100'), ('3 min', '1')])


if __name__ == '__main__':
    unittest.main()
