#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of a sweep is an action and a table, whose numbers are those of the stored runs."""
import html
import random
import re
import unittest

from small_jobs import FIXED, JOB, UNFIXED, Case,  unwrapped

COLUMNS = {'Lost work': 'job_lost_work_ns', 'Delay': 'effective_delay_ns',
           'Written without a failure': 'io_faultless_event_store_bytes',
           'Requests without a failure': 'io_faultless_server_requests'}
UNITS = {'': 1, 'B': 1, 'KiB': 2**10, 'MiB': 2**20, 's': 1e9, 'min': 60e9, 'h': 3600e9,
         'slot-s': 1e9, 'slot-h': 3600e9}


def answer_tables(screen):
    """The rows of each table of the answer, as lists of cells, without the groups of causes."""
    screen = re.sub(r'(?m)^  .*\n', '', screen)
    blocks = re.findall(r'(?m)^(.*, \d+ runs  .*\n(?:.+\n){5})', screen)
    return [[re.split(r'  +', line) for line in block.splitlines()] for block in blocks]


def notes(screen):
    return re.findall(r'(?m)^- (?!For more notes).*', screen)


class Answer(Case):
    def assert_rounds_to(self, value, cell, unit):
        number, _, own_unit = cell.partition(' ')
        step = 10**-len(number.partition('.')[2])
        self.assertAlmostEqual(value / UNITS[own_unit or unit], float(number), delta=step * 0.501)

    def assert_change(self, before, after, cell):
        if cell == 'same':
            self.assertEqual(before, after)
        elif before > 0:
            ends = [int(end) for end in re.findall(r'[-+]?\d+', cell)]
            self.assertTrue(ends[0] - 0.5 <= 100 * (after / before - 1) <= ends[-1] + 0.5, cell)

    def assert_in_sql(self, table, condition=''):
        points = []
        for heading in table[0][1:3]:
            (point,) = self.query(f'SELECT point_id FROM v_setting WHERE is_{heading.lower()}'
                                  " AND sweep IN ('job', 'study')"
                                  " AND ifnull(condition_label, '') = ?", condition)
            points.append(self.query('SELECT * FROM v_run WHERE point_id = ?', point['point_id']))
        for runs, cell in zip(points, table[1][1:], strict=True):
            self.assertTrue(table[0][0].endswith(f', {len(runs)} runs'))
            self.assertEqual(int(cell), sum(run['job_outcome'] != 'finished' for run in runs))
        for label, *cells in table[2:]:
            name, _, unit = label.rstrip(')').partition(' (')
            means = [sum(run[COLUMNS[name]] for run in runs) / len(runs) for runs in points]
            for mean, cell in zip(means, cells, strict=False):
                self.assert_rounds_to(mean, cell, unit)
            if len(means) == 2:
                self.assert_change(*means, cells[2])

    def test_each_number_is_in_sql(self):
        actions = set()
        for seed in range(8):
            draw = random.Random(seed)
            self.user.write('job.yaml', JOB.replace('40 s', f'{draw.randint(10, 90)} s')
                            .replace('workers: 2', f'workers: {draw.randint(1, 4)}'))
            self.user.write('flink.yaml', UNFIXED if seed % 2 else FIXED)
            values = ', '.join(draw.sample(['2 s', '20 s', '1 min', '10 min'], 2))
            with self.subTest(seed=seed):
                if seed % 4 < 2:
                    screen = self.sweep('job.yaml', f'--vary=min-pause={values}', '--runs=20')
                else:
                    screen = self.sweep_file({'min-pause': values + ', 3 min'}, runs=20, seed=seed)
                (table,) = answer_tables(screen)
                self.assert_in_sql(table)
                self.assertLessEqual(len(notes(screen)), 3)
                self.assertEqual('Recommended' in table[0], self.result()['status'] == 'change')
                actions.add(screen.split()[0])
        self.assertLessEqual({'Apply', 'Set'}, actions)

    def test_the_action_counts_the_fixes(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=20')
        rules = {line['rule'] for line in self.result()['lines']} - {'TUNING'}
        self.assertEqual(screen.splitlines()[0],
                         f'Apply {len(rules)} fixes, and set min-pause to 10 s.')

    def test_the_reports_have_the_same_answer(self):
        screen = self.sweep_file({'min-pause': '10 s, 3 min'}, runs=20)
        words = '\n\n'.join(screen.split('\n\n')[:2])
        self.assertTrue(self.screen().startswith(words))
        for kind, markup in ('html', r'<[^>]*>'), ('md', r'\|[-|:]*|\*\*'):
            page = self.user.run('report', 'study.db', '--format', kind, '-o', '-').stdout
            text = html.unescape(re.sub(markup, ' ', page)).replace('\\', '')
            self.assertIn(unwrapped(words), unwrapped(text))

    def test_each_of_a_few_conditions_has_its_own_rows(self):
        screen = self.sweep_file({'storage': 's3, hdfs', 'min-pause': '10 s, 3 min'}, runs=20)
        self.assertEqual(screen.splitlines()[0], 'Set min-pause to 10 s for storage=hdfs.')
        names = re.findall(r'(?m)^(storage=\w+).*:\nJobManager crash', screen)
        self.assertEqual(names, ['storage=hdfs', 'storage=s3'])
        for table, name in zip(answer_tables(screen), names, strict=True):
            self.assert_in_sql(table, name)
        self.assertNotRegex(screen, r'(?mi)^all ')
        self.assertRegex(self.screen('--across', 'storage'), r'(?m)^All conditions, 40 runs')

    def test_further_notes_are_in_verbose(self):
        self.user.write('job.yaml', JOB + 'master: {standby: true}\n')
        screen = self.sweep_file({'session-timeout': '5 s, 10 s, 15 s, 20 s, 60 s'}, runs=20)
        self.assertIn('- For more notes, add --verbose.', screen)
        self.assertEqual(len(notes(screen)), 3)
        self.assertGreater(len(notes(self.screen('--verbose'))), 3)


if __name__ == '__main__':
    unittest.main(verbosity=2)
