#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A baseline keeps the means of each bless, and check shows how they have moved.

    test_baseline_history.py RECOUP
"""
import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

import workspace  # noqa: E402 - found through the line above

JOB = """version: 1
name: {name}
profile: flink-1.20
config-file: flink.yaml
cluster: {{workers: 2, slots: 2}}
job:
  stages:
    - {{name: read, parallelism: 8, duration: {seconds} s}}
    - {{name: sum, parallelism: 4, duration: {seconds} s, inputs: [read]}}
faults: [{{at: 70%, kill: jobmanager}}]
"""
RUNS = 8


class History(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.configure(workspace.ADVISED)
        self.baseline = self.folder / 'baselines' / 'job.yaml'

    def bless(self, seconds, why, runs=RUNS):
        self.write('job.yaml', JOB.format(name='job', seconds=seconds))
        self.output('bless', 'job.yaml', '--runs', runs, '--why', why)

    def checked(self):
        [scenario] = self.json('check', 'job.yaml')['scenarios']
        return scenario

    def test_the_means_are_those_of_run(self):
        self.bless(100, 'First.')
        [entry] = self.checked()['history']
        fields = {'crash': 'lost_work_ns', 'taskmanager-loss': 'taskmanager_lost_work_ns'}
        for failure, field in fields.items():
            self.output('run', 'job.yaml', '--runs', RUNS, '--failure', failure, '--db',
                        f'{failure}.db')
            [(mean,)] = self.sql(f'{failure}.db', 'SELECT avg(job_lost_work_ns) FROM run')
            self.assertAlmostEqual(entry[field] / mean, 1, delta=0.001)

    def test_small_steps_add_up(self):
        for step, seconds in enumerate((100, 104, 108, 112)):
            self.bless(seconds, f'Step {step} | <b>')
        scenario = self.checked()
        self.assertEqual([(entry['why'], entry['comparable']) for entry in scenario['history']],
                         [(f'Step {step} | <b>', True) for step in range(4)])
        growth = scenario['means']['lost_work_ns'] / scenario['history'][0]['lost_work_ns'] - 1
        self.assertGreater(growth, 0.05)
        self.assertRegex(self.recoup('check', 'job.yaml', '--strict'),
                         rf'Change \S+ \+{100 * growth:.0f}% .* 1 passed')
        markdown = self.output('check', 'job.yaml', '--format', 'md')
        rows = [line for line in markdown.splitlines() if line.startswith('| Step')]
        self.assertEqual([len(re.findall(r'(?<!\\)\|', row)) for row in rows], [8] * 4)
        self.assertNotIn('<b>', markdown)

    def test_the_diff_of_a_bless_begins_with_the_means(self):
        self.bless(100, 'First.')
        before = self.baseline.read_text().splitlines()
        self.bless(110, 'Longer.')
        after = self.baseline.read_text().splitlines()
        first = next(new for old, new in zip(before, after) if old != new)
        self.assertRegex(first, "why: 'Longer.', bad-runs: .*lost-work: ")

    def test_another_sample_or_model_is_marked(self):
        self.bless(100, 'First.')
        self.assertIn('unchanged since the first bless', self.recoup('check', 'job.yaml'))
        self.bless(100, 'More runs.', 2 * RUNS)
        self.assertEqual([entry['comparable'] for entry in self.checked()['history']],
                         [False, True])
        self.assertIn('Change *', self.recoup('check', 'job.yaml'))
        self.baseline.write_text(re.sub(r'model: \d+,', 'model: 1,', self.baseline.read_text()))
        self.assertEqual([entry['comparable'] for entry in self.checked()['history']],
                         [False, False])

    def test_an_old_baseline_starts_its_history_at_the_next_bless(self):
        self.bless(100, 'First.')
        old = re.sub(r', bad-runs: .*model: \d+|(passed-as|file-values):.*\n(  .*\n)*', '',
                     self.baseline.read_text())
        self.baseline.write_text(old.replace('version: 9', 'version: 6\naccepted-misses: []'))
        self.assertIn('the next bless starts their history',
                      self.recoup('check', 'job.yaml', '--strict'))
        self.bless(110, 'Longer.')
        self.assertEqual([('runs' in entry, entry['why']) for entry in self.checked()['history']],
                         [(False, 'First.'), (True, 'Longer.')])

    def test_single_seeds_are_not_compared_with_a_sample(self):
        self.write('job.yaml', JOB.format(name='job', seconds=50))
        self.output('bless', 'job.yaml', '--seed', 1, '--why', 'One seed.')
        self.bless(100, 'Many.')
        for words in (), ('--format', 'md'):
            self.assertIn('other kind of baseline', self.recoup('check', 'job.yaml', *words))

    def test_no_reason_is_dropped(self):
        self.bless(100, 'First.')
        self.baseline.write_text(re.sub('  - {why.*\n', lambda line: line[0] * 1200,
                                        self.baseline.read_text()))
        self.bless(110, 'Longer.')
        self.assertEqual(len(self.checked()['history']), 1201)

    def test_an_impossible_mean_is_an_error(self):
        self.bless(100, 'First.')
        good = self.baseline.read_text()
        for key, value in ('lost-work', '-5 slot-h'), ('bad-runs', '500%'), ('delay', '2 h'):
            self.baseline.write_text(re.sub(f', {key}: [^,]*', f', {key}: {value}', good, count=1))
            self.assertRegex(self.recoup('check', 'job.yaml', codes=(1,)), rf'yaml:4:\d+: .*{key}')

    def test_many_unchanged_scenarios_take_two_lines(self):
        for number in range(100):
            self.write(f'job{number}.yaml', JOB.format(name=f'job{number}', seconds=100))
        self.output('bless', '.', '--seed', 1, '--why', 'First.')
        self.assertEqual(len(self.output('check', '.').splitlines()), 2)


if __name__ == '__main__':
    workspace.main()
