#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The short screens of a sweep agree with SQL and hide no failed run. --verbose has the rest."""
import re
import unittest

from small_jobs import SINK_JOB, UNFIXED, Case, pasted, unwrapped

# The column of v_setting for each title, and the size of each unit in that column's unit.
COLUMNS = {'Lost work': 'lost_slot_hours', 'Delay': 'delay_min', 'Written': 'faultless_bytes',
           'Requests': 'faultless_requests'}
UNITS = {'slot-h': 1, 'slot-min': 1 / 60, 'slot-s': 1 / 3600, 'min': 1, 's': 1 / 60,
         'KiB': 2 ** 10, 'MiB': 2 ** 20, '': 1}
GRID = re.compile(r'^(.+), with a column for each (\S+):\n((?:\S.*\n)+)', re.MULTILINE)
CELL = re.compile(r'(?:\((?P<failed>\d+/\d+)\) )?(?P<figure>[\d.]+) ?(?P<marks>[*?x!]*)')
IDLE_TIMEOUT = {'min-pause': '10s, 3min', 'flush-interval': '100ms, 1s, 1min',
                'recovery-timeout': '30s, 2min'}
FAILURES = {'crash': 'crash', 'JM crash': 'crash', 'JM pause': 'pause', 'node loss': 'node-loss',
            'TM loss': 'taskmanager-loss', 'TM node loss': 'taskmanager-node-loss'}


def split_table(text):
    return [re.split(r' {2,}', line.strip()) for line in text.splitlines()]


def select(points, axis, shown):
    value = shown.removesuffix(' (current)').replace(' ', '')
    return [point for point in points if f'{axis}={value}' in point['label'].split(', ')]


class Grids(Case):
    def check_figure(self, title, text, points):
        """A count, a figure or a range must hold for all its points."""
        self.assertTrue(points)
        self.shown |= {('Failed' if '/' in text else title.split(' (')[0], point['label'])
                       for point in points}
        if '/' in text:
            self.assertEqual({f'{point["failed"]}/{point["runs"]}' for point in points}, {text})
            return
        name, _, title_unit = title.rstrip(')').partition(' (')
        values = [point[COLUMNS[name]] for point in points]
        ends = re.findall(r'([\d.]+) ?(\w*)', text)
        for (number, unit), value in ((ends[0], min(values)), (ends[-1], max(values))):
            last_digit = 10 ** -len(number.partition('.')[2])
            self.assertAlmostEqual(float(number), value / UNITS[unit or ends[-1][1] or title_unit],
                                   delta=0.51 * last_digit, msg=f'{title}: {text}')

    def check_cell(self, title, text, points):
        cell = CELL.fullmatch(text)
        self.check_figure(title, cell['figure'], points)
        if cell['failed']:
            self.check_figure('Failed', cell['failed'], points)
        self.assertEqual('*' in cell['marks'], any(point['is_recommended'] for point in points))
        if 'x' in cell['marks']:
            self.assertFalse(any(point['is_on_front'] for point in points))

    def check_value(self, points, axis, shown):
        has_current = any(point['is_current'] for point in select(points, axis, shown))
        self.assertEqual(shown.endswith('(current)'), has_current, shown)

    def check_table(self, title, column_axis, table, points):
        header, *lines = split_table(table)
        values = [heading for heading in header if heading[0].isdigit()]
        row_axes = header[:header.index(values[0])]
        for value in values:
            self.check_value(points, column_axis, value)
        for line in lines:
            if not line[0][0].isdigit():
                for value, text in zip(values, line[1:], strict=True):
                    self.check_figure(line[0], text, select(points, column_axis, value))
                continue
            row = points
            for heading, text in zip(header, line, strict=True):
                if heading in row_axes:
                    self.check_value(points, heading, text)
                    row = select(row, heading, text)
                elif heading in values:
                    self.check_cell(title, text, select(row, column_axis, heading))
                else:
                    self.check_figure(heading, text, row)

    def check_grid(self, axes, **options):
        screen = self.sweep_file(axes, runs=20, **options)
        print(screen)
        points = list(self.settings().values())
        self.shown = set()
        for title, column_axis, table in GRID.findall(screen):
            self.check_table(title, column_axis, table, points)
        for point in points:
            for name in ('Lost work', 'Written', 'Requests'):
                self.assertIn((name, point['label']), self.shown)
            if point['failed']:
                self.assertIn(('Failed', point['label']), self.shown)
        return screen

    def test_failures_below_the_columns_and_an_idle_setting(self):
        screen = self.check_grid(IDLE_TIMEOUT)
        self.assertRegex(screen, r'(?m)^Failed .* [1-9]/20')
        self.assertEqual(screen.count('recovery-timeout'), 1)
        self.assertRegex(screen, r'(?m)^recovery-timeout: No effect')

    def test_failures_beside_the_rows(self):
        screen = self.check_grid({'flush-interval': '1s, 1min', 'min-pause': '10s, 3min'})
        self.assertRegex(screen, r'(?m)^1 min .* [1-9]/20')

    def test_failures_in_the_cells(self):
        self.user.write('job.yaml', SINK_JOB)
        screen = self.check_grid({'min-pause': '1s, 10s, 3min', 'flush-interval': '1s, 1min'})
        self.assertRegex(screen, r'\(\d+/20\)')

    def test_ranges_in_the_margins(self):
        screen = self.check_grid({'min-pause': '10s, 1min, 3min', 'flush-interval': '1s, 1min'},
                                 seeds='independent')
        self.assertRegex(screen, r'\d-\d+ KiB')

    def test_three_settings_with_an_effect(self):
        screen = self.check_grid({**IDLE_TIMEOUT, 'flush-interval': '1s, 1min'},
                                 failure='node-loss')
        self.assertIn('recovery-timeout', GRID.search(screen)[0])

    def test_verbose_has_every_point_and_a_column_for_labels(self):
        self.sweep_file(IDLE_TIMEOUT, runs=20)
        rows = re.findall(r'(?m)^(?:\d+ \w+ {2,}){3}([a-z, ]*?)\s+\d+/20 ',
                          self.screen('--verbose'))
        self.assertEqual(len(rows), len(self.settings()))
        self.assertEqual((rows.count('current'), rows.count('recommended')), (1, 1))

    def test_a_large_grid_gives_no_current_row_a_change(self):
        self.sweep_file({**IDLE_TIMEOUT, 'min-pause': '10s, 30s, 1min, 3min',
                         'recovery-timeout': '5s, 30s, 2min'}, runs=10)
        self.assertTrue(pasted(self.result()))
        for screen in (self.screen(), self.screen('--verbose')):
            self.assertNotRegex(screen, r'(?m)^\d.*current.* \d+/10 .*%')


class DefaultSweep(Case):
    def check_timeout(self, name, kept, costs):
        points = self.query('SELECT label, v_setting.* FROM v_setting JOIN point ON id = point_id'
                            ' WHERE sweep = ?', f'job/{name}')
        current = {point['failure']: point for point in select(points, name, kept)}
        self.assertTrue(current and all(point['is_current'] for point in current.values()))
        self.assertFalse(any(point['failed'] for point in current.values()))
        for value, failure in re.findall(r'(\d+ \w+): fails \((.*?)\)', costs):
            failed = {point['failure']: point['failed'] for point in select(points, name, value)}
            self.assertGreater(failed[FAILURES[failure]], 0)
        for value, percent, failure in re.findall(r'(\d+ \w+): ([+-]\d+)% \((.*?)\)', costs):
            delays = {point['failure']: point['delay_min'] for point in select(points, name, value)}
            ratio = delays[FAILURES[failure]] / current[FAILURES[failure]]['delay_min']
            self.assertAlmostEqual(int(percent), 100 * (ratio - 1), delta=0.51)

    def test_a_timeout_takes_one_row(self):
        screen = self.sweep('job.yaml', '--runs', 10)
        verbose = self.screen('--verbose')
        table = re.search(r'(?m)^Timeout +Use .*\n((?:\S.*\n)+)', screen)
        self.assertIsNotNone(table, screen)
        self.assertRegex(table[1], r'recovery-timeout .*\+\d+%')
        rows = split_table(table[1])
        for name, kept, shorter, longer in rows:
            self.check_timeout(name.replace('.', '-'), kept, f'{shorter} {longer}')
        self.assertRegex(screen, r'(?m)^buffer-size: No effect')
        for name in ['buffer-size', *(row[0] for row in rows)]:
            self.assertNotRegex(screen, rf'(?m)^{name} +Failed')
            self.assertRegex(verbose, rf'(?m)^{name} +Failed')

    def test_timeouts_are_not_both_kept_and_set(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--runs', 10)
        self.assertIn('taskmanager.registration.timeout', pasted(self.result()))
        self.assertNotRegex(unwrapped(screen), r'Keep [^.]*the timeouts')


if __name__ == '__main__':
    unittest.main(verbosity=2, buffer=True)
