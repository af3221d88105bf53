#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the default screens of lint, check and advise must not hide.

    test_findings.py PROGRAM
"""
from workspace import ADVISED, Workspace, main

JOB = '''version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: read, parallelism: 24, duration: {uniform: {from: 1 min, to: 3 min}}}
    - {name: write, parallelism: 8, duration: 1 min, inputs: [{from: read}]}
'''
SWEEP = '''version: 1
name: grid
scenario: job.yaml
axes:
  - {path: min-pause, values: [0 s, 3 min]}
'''
TIMER = 'taskmanager.registration.timeout'
OPTIONS = {**ADVISED, 'high-availability.zookeeper.quorum': 'zk'}


class Findings(Workspace):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB)
        self.configure(OPTIONS)

    def test_lint_of_a_sweep_reports_its_scenario(self):
        self.configure({**OPTIONS, TIMER: None})
        self.write('grid.yaml', SWEEP + '  - {path: cluster.workers, values: [2, 3]}\n')
        for words in [], ['--strict'], ['job.yaml']:
            self.output('lint', 'grid.yaml', *words, codes=(1,))
            self.assertEqual(self.errors.count('error WORKER-TIMER'), 1)

    def test_lint_of_one_sweep_says_that_it_passes(self):
        self.write('grid.yaml', SWEEP)
        self.assertIn('its scenario passes lint', self.output('lint', 'grid.yaml'))
        self.assertEqual(self.output('lint', 'grid.yaml', '--quiet'), '')
        self.configure({**OPTIONS, TIMER: None})
        self.assertEqual(self.output('lint', 'grid.yaml', codes=(1,)), '')

    def test_lint_of_a_sweep_applies_set_and_fixes(self):
        self.configure({**OPTIONS, TIMER: None})
        for key in 'set', 'failure: crash\ntune: true\nfixes':
            self.write('grid.yaml', f'{SWEEP}{key}: {{config.{TIMER}: 1 d}}\n')
            self.output('lint', 'grid.yaml', '--strict')
            self.assertNotRegex(self.errors, 'WORKER-TIMER|ZERO-PAUSE')

    def test_lint_of_a_sweep_covers_every_condition(self):
        self.configure({**OPTIONS, TIMER: None}, 'other.yaml')
        self.write('grid.yaml',
                   SWEEP + '  - {path: config-file, values: [flink.yaml, other.yaml]}\n')
        self.output('lint', 'grid.yaml', '--strict')
        self.assertRegex(self.errors, r'other.yaml:\d+: error WORKER-TIMER')

    def test_lint_fixes_duplicate_rows_with_compaction(self):
        self.output('lint', 'job.yaml', '--set', 'job.stages.write.sink=filesystem',
                    '--set', 'job.stages.write.inputs.0.exchange=pointwise', codes=(1,))
        self.assertIn('Call enableCompact', self.errors)
        self.assertNotIn('min-pause: 0 s', self.errors)

    def test_the_tables_of_check_fit_80_columns(self):
        self.configure({**OPTIONS, TIMER: None, 'restart-strategy.type': 'none'})
        self.output('bless', 'job.yaml', '--runs', 100, '--why', 'First')
        self.configure({**OPTIONS, 'execution.batch.job-recovery.snapshot.min-pause': '5 s'})
        screen = self.output('check', 'job.yaml', codes=(0, 1))
        rows = [line for line in screen.splitlines() if '  ' in line.strip()]
        self.assertLessEqual(max(map(len, rows)), 80, screen)
        self.assertRegex(screen, r'TaskManager loss +\d+ -> 0[ \d]*\n')
        self.assertRegex(screen, r'JobManager crash .* better\n')

    def test_advise_names_hdfs_where_it_saves_work(self):
        self.assertNotIn('on HDFS', self.recoup('advise', 'job.yaml', '--no-tune'))
        self.configure({**OPTIONS, 'high-availability.type': 'kubernetes',
                        'high-availability.storageDir': 's3://b/ha'})
        screen = self.recoup('advise', 'job.yaml', '--no-tune', '--verbose')
        self.assertEqual(screen.count('the event log on HDFS'), 1, screen)


if __name__ == '__main__':
    main()
