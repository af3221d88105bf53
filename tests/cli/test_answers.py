#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of a sweep agrees with its own tables. Usage: test_answers.py RECOUP"""
from workspace import ADVISED, Workspace, main

RECOVERY = 'execution.batch.job-recovery.enabled'
SHORT = '{name: map, parallelism: 100, duration: {lognormal: {median: 5 s, sigma: 0.3}}}'


class Answers(Workspace):
    def setUp(self):
        super().setUp()
        self.recoup('examples', 'examples')
        self.folder /= 'examples'

    def describe(self, stage, more=''):
        self.write('job.yaml', f'version: 1\nname: job\nbase: daily.yaml\n'
                               f'job: {{stages: [{stage}]}}\n{more}\n')

    def verdicts(self, database='job.db'):
        rows = self.json('recommend', database, codes=(0, 1))['rows']
        return {row['point']: row['verdict'] for row in rows}

    def test_no_change_to_a_row_that_fails_more_often_is_recommended(self):
        self.write('s.yaml', 'version: 1\nname: s\nscenario: daily.yaml\nfailure: crash\n'
                             f'axes: [{{path: {RECOVERY}, values: [false, true]}}]\n'
                             'replications: 12\n')
        for current in ('true', 'false'):
            self.configure({key: value for key, value in ADVISED.items() if 'availab' in key}
                           | {RECOVERY: current})
            self.recoup('sweep', 's.yaml', '--config', 'flink.yaml', '--db', current, '--exit-zero')
            # Without the fixes, job recovery fails more often, and lint rejects turning it off.
            self.assertEqual(self.sql(current, 'SELECT is_recommended FROM v_setting'
                                               ' WHERE NOT is_current'), [(0,)])

    def test_lost_work_decides_at_the_same_io(self):
        self.describe(SHORT, 'cluster: {workers: 1}')
        screen = self.recoup('sweep', 'job.yaml', '--vary', 'min-pause=0s,1s,5s,10s', '--runs', 10)
        self.assertRegex(screen, r'^The best configuration has min-pause 1 s\. ')
        self.assertIn('0 s avoid', screen)

    def test_runs_that_were_cut_off_are_marked(self):
        self.describe(SHORT, 'cluster: {workers: 1}\nstop-at: 10 min\n'
                             'faults: [{every: 100 s, kill: jobmanager}]')
        self.assertIn('lower bounds', self.recoup('advise', 'job.yaml', '--vary', 'min-pause=1s',
                                                  '--runs', 2, '--db', 'job.db'))
        self.recoup('report', 'job.db', '-o', 'job.html')
        self.assertIn('lower bounds', (self.folder / 'job.html').read_text())

    def test_a_bound_is_not_met_by_runs_that_were_cut_off(self):
        self.describe(SHORT, 'cluster: {workers: 1}\nstop-at: 3 min')
        bound = 'expect={allow: [hung], delay: {%s at-most: 1 min}}'
        self.assertIn('not tested', self.recoup('run', 'job.yaml', '--set', bound % '', codes=(4,)))
        self.assertIn('not tested, because some runs were cut off', self.recoup(
            'run', 'job.yaml', '--runs', 4, '--set', bound % 'statistic: mean,', codes=(4,)))

    def test_a_rejected_timeout_leaves_the_gain_of_another_setting(self):
        self.describe(SHORT, 'cluster: {workers: 1}')
        self.recoup('sweep', 'job.yaml', '--vary', 'session-timeout=10s', '--vary', 'min-pause=5s',
                    '--runs', 10, '--longest-pause', '30s')
        self.assertIn('flagged', self.verdicts().values())
        self.assertEqual(self.json('recommend', 'job.db')['balanced']['values']['min-pause'], '5 s')


if __name__ == '__main__':
    main()
