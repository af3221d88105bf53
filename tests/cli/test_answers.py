#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of a sweep agrees with its own tables. Usage: test_answers.py RECOUP"""
from workspace import ADVISED, Workspace, main

RECOVERY = 'execution.batch.job-recovery.enabled'
SHORT = '{name: map, parallelism: 100, duration: {lognormal: {median: 5 s, sigma: 0.3}}}'
WAVE = ('{name: scan, parallelism: 60, duration: {lognormal: {median: 4 min, sigma: 0.1}},'
        ' source: {connector: filesystem, splits: 600}}')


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

    def test_a_row_that_fails_more_often_is_not_recommended(self):
        self.write('s.yaml', 'version: 1\nname: s\nscenario: daily.yaml\nfailure: crash\n'
                             f'axes: [{{path: {RECOVERY}, values: [false, true]}}]\n'
                             'replications: 12\n')
        for current in ('true', 'false'):
            self.configure({key: value for key, value in ADVISED.items() if 'availab' in key}
                           | {RECOVERY: current})
            self.recoup('sweep', 's.yaml', '--config', 'flink.yaml', '--db', current, '--exit-zero')
            self.assertEqual(self.sql(current, 'SELECT sum(is_recommended) FROM v_setting'), [(0,)])
            self.assertCountEqual(self.verdicts(current).values(), ['flagged', 'more-failures'])

    def test_lost_work_decides_at_the_same_io(self):
        self.describe(SHORT, 'cluster: {workers: 1}')
        screen = self.recoup('sweep', 'job.yaml', '--vary', 'min-pause=0s,1s,5s,10s', '--runs', 10)
        self.assertRegex(screen, r'^Set min-pause to 1 s\. ')
        self.assertIn('0 s avoid', screen)

    def test_an_unclear_gain_is_only_a_best_guess(self):
        # With small snapshots, even an uncertain gain would be worth its bytes.
        self.describe(WAVE.replace('0.1', '0.07').replace('600', '600, split-state: 3 b'))
        screen = self.recoup('sweep', 'job.yaml')
        answer = self.json('recommend', 'job.db')
        self.assertEqual((answer['verdict'], answer['lines']), ('unclear', []))
        self.assertEqual(list(self.verdicts().values()).count('best-guess'), 1)
        self.assertLessEqual({'5 s', '3 min'}, set(answer['possible_choices']['min-pause']))
        before = (self.folder / 'daily-config.yaml').read_text()
        for text in (screen, self.recoup('advise', 'job.yaml', '--write')):
            self.assertRegex(text, r'best guess is min-pause 5 s.* --runs 160')
        self.assertEqual((self.folder / 'daily-config.yaml').read_text(), before)

    def test_tables_name_their_units_and_the_other_settings(self):
        self.describe(SHORT, 'cluster: {workers: 1}')
        screen = self.output('sweep', 'job.yaml', '--runs', 10, '--verbose')
        self.assertRegex(screen, r'\n\nWith min-pause 3 min, buffer-size 1 mb:\nflush-interval .*\n'
                                 r' +slot-\w+ +95% CI +\w+\n')
        self.assertRegex(screen, r'\n2 mb .* same ')
        self.assertNotRegex(screen, r'  0% ')

    def test_a_timeout_that_is_too_short_has_its_reason(self):
        screen = self.recoup('sweep', 'daily.yaml', '--runs', 8, '--verbose', '--set',
                             'cluster.reconnect={uniform: {from: 0 s, to: 60 s}}')
        self.assertRegex(screen, r'2 min was not chosen: [^.]*\(WAIT-SHORT\)')

    def test_runs_that_were_cut_off_are_marked(self):
        self.describe(SHORT, 'cluster: {workers: 1}\nstop-at: 10 min\n'
                             'faults: [{every: 100 s, kill: jobmanager}]')
        self.assertIn('lower bounds', self.recoup('sweep', 'job.yaml', '--vary', 'min-pause=1s',
                                                  '--runs', 2, '--exit-zero'))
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
        self.assertIn('overruled', self.verdicts().values())
        self.assertEqual(self.json('recommend', 'job.db')['balanced']['values']['min-pause'], '5 s')


if __name__ == '__main__':
    main()
