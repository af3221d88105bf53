#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens for large and long jobs."""
import pathlib
import re
import shutil
import sys
import unittest

from support import Case, unwrapped
from test_tables import assert_screen_equals_sql, table
from user import plan_of

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import CASES, recorded  # noqa: E402 - found through the line above

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORDED = ROOT / 'validation' / 'flink' / 'blind' / '2026-12-29'
JOB = ('nightly.yaml', '--config', 'nightly-before.yaml')
ADVISE = ('advise', *JOB, '--deadline', '75min', '--rate', 'killed=0.5', '--rate', 'worker-lost=3',
          '--rate', 'drained=1', '--slot-price', '0.02 usd/h')
VARY = ('sweep', 'nightly.yaml', '--vary', 'min-pause=10s,3min', '--vary',
        'flush-interval=100ms,10s', '--vary', 'heartbeat.timeout=20s,50s,120s', '--vary',
        'recovery-timeout=30s,2min', '--runs', 20)


class OwnJobs(Case):
    """The example on spot nodes and S3, and the jobs that were recorded for the blind sweep."""

    def setUp(self):
        super().setUp()
        self.user.run('examples', 'demo')
        for path in RECORDED.glob('*.yaml'):
            # A suppression in these files would expire.
            self.user.write(path.name, re.sub(r'until \d{4}', 'until 2999', path.read_text()))

    def test_advice_with_rates_fits_one_screen_and_settles(self):
        advise = ('advise', 'demo/etl.yaml', '--rate', 'taskmanager-loss=3', '--period', '1 h',
                  '--deadline', '45 min')
        screen = self.user.run(*advise).stdout
        self.assertLessEqual(len(screen.splitlines()), 50)
        self.assertLessEqual(max(map(len, screen.splitlines())), 80)
        missed = [float(re.search(pattern, screen)[1])
                  for pattern in (r'\nChanged +0 +(\S+)', r'\nRemote shuffle +(\S+)')]
        self.assertLess(missed[1], missed[0] / 2)
        self.user.run(*advise, '--write')
        self.assertEqual(plan_of(self.user.run(*advise).stdout), [])

    def test_check_fails_when_the_cluster_shrinks(self):
        self.user.run('bless', 'demo/etl.yaml', '--runs', 20, '--why', 'First.')
        self.user.run('check', 'demo/etl.yaml', '--strict')
        self.user.write('small.yaml', self.user.read('demo/etl-deployment.yaml').replace(
            'Slots: "4"', 'Slots: "4"\n    slotmanager.number-of-slots.max: "8"'))
        self.user.run('check', 'demo/etl.yaml', '--config', 'small.yaml', codes=(1,))

    def test_the_sweep_says_why_the_pause_saves_nothing_on_s3(self):
        screen = self.user.run('sweep', 'demo/etl.yaml', '--vary', 'min-pause=10s,3min').stdout
        self.assertIn("only a stage's end is durable", unwrapped(screen))

    def test_the_sweep_of_recorded_long_jobs(self):
        for name in 'sensors', 'tolls':
            job = (f'{name}.yaml', '--config', f'{name}-3min.yaml')
            screen = self.user.run('sweep', *job, '--db', f'{name}.db').stdout
            assert_screen_equals_sql(self, screen, f'{name}.db')
            self.assertEqual(plan_of(screen), plan_of(self.user.run('advise', *job).stdout))
            self.assertRegex(screen, r'\n\d+ s recommended .* -[5-8]\d to -[5-8]\d% ')
            self.assertIn('live TaskManagers report too late', unwrapped(screen))

    def test_seed_and_runs_change_no_option(self):
        job = ('advise', 'tolls.yaml', '--config', 'tolls-unchanged.yaml')
        screens = [self.user.run(*job, *more).stdout
                   for more in ((), ('--seed', 4), ('--runs', 20))]
        self.assertEqual(len(set(screens)), 3)
        for screen in screens:
            self.assertEqual(plan_of(screen), plan_of(screens[0]))
            self.assertIn('are equally good', screen)


class FirstUse(Case):
    def setUp(self):
        super().setUp()
        for path in CASES.glob('first-use/*.yaml'):
            shutil.copyfile(path, self.user.folder / path.name)
        # This file is older than the fix for REPORT-RACE.
        self.user.write('nightly-advised.yaml', self.user.read('nightly-advised.yaml').replace(
            '  flinkConfiguration:\n',
            '  flinkConfiguration:\n    pekko.remote-fork-join-executor.parallelism-max: "1"\n'))

    def test_advice_fits_one_screen_and_leads_with_what_costs_most(self):
        done = self.user.run(*ADVISE)
        screen = done.stdout
        self.assertLessEqual(len(screen.splitlines()), 50)
        self.assertRegex(screen, r'^nightly \(53 min, deadline 75 min\): the 12 changes below')
        self.assertRegex(unwrapped(screen), r'failed runs from [34]\.\d ± \S+ to 0 a month')
        self.assertIn('a lost partition restarts every later stage', screen)
        missed = [float(re.search(pattern, screen)[1])
                  for pattern in (r'\nChanged +0 +(\S+)', r'\nRemote shuffle +(\S+)')]
        self.assertLess(missed[1], missed[0] / 2)
        self.assertLessEqual(max(map(len, screen.splitlines())), 80)
        self.assertNotIn('node drain', screen)
        self.assertIn('Replace the options at nightly-before.yaml:18-21 with:', screen)
        self.assertIn('auto-parallelism.enabled: "false"', screen)
        self.assertNotIn('recoup: allow', screen)
        self.assertNotIn('unexpected', done.stderr)
        verbose = self.user.run(*ADVISE, '--verbose').stdout
        self.assertRegex(verbose, r'runs each .*\nTaskManager loss .* -> +\d\d ± \d')
        self.assertEqual(plan_of(verbose), plan_of(screen))
        self.assertIn('\nAlternatives:\n', verbose)

        self.user.run(*ADVISE, '--write')
        self.assertNotIn('fixed-delay', self.user.read('nightly-before.yaml'))
        screen = self.user.run(*ADVISE).stdout
        self.assertIn('a month. The remedies below make TaskManager', unwrapped(screen))
        self.assertLessEqual(len(screen.splitlines()), 25)
        # The advice also holds if Flink, and not the job, chooses the parallelism.
        crashes = self.user.run('run', 'nightly-auto.yaml', *JOB[1:], '--failure', 'killed',
                                '--runs', 40).stdout
        self.assertIn(': 0 of 40 runs failed or hung', unwrapped(crashes))

    def test_check_fails_when_the_cluster_shrinks(self):
        self.user.run('bless', 'nightly.yaml', '--runs', 20, '--why', 'First.')
        self.user.run('check', 'nightly.yaml', '--strict')
        small = self.user.read('nightly-advised.yaml').replace('max: "160"', 'max: "32"')
        self.user.write('small.yaml', small.replace('Slots: "4"', 'Slots: "1"'))
        self.user.run('check', 'nightly.yaml', '--config', 'small.yaml', '--strict', codes=(1,))

    def test_the_default_sweep(self):
        screen = self.user.run('sweep', *JOB).stdout
        self.assertLessEqual(len(screen.splitlines()), 91)
        self.assertEqual(plan_of(screen), plan_of(self.user.run('advise', *JOB).stdout))
        manual = (ROOT / 'docs' / 'sql.md').read_text()
        rows = self.user.sql('nightly.db', re.search(r'(?s)```sql\n(.*?;)', manual)[1])
        self.assertIn(40, rows[0], 'the first row has all its runs, and says so')

    def test_the_pauses_of_a_long_job_are_all_measured(self):
        screen = self.user.run('sweep', 'daily-sales.yaml').stdout
        assert_screen_equals_sql(self, screen, 'daily-sales.db')
        self.assertIn('live TaskManagers report too late', screen)
        delays = [delay for delay, in self.user.sql(
            'daily-sales.db', 'SELECT delay_min FROM v_setting WHERE heartbeat_timeout_s AND'
            " failure = 'taskmanager-node-loss' ORDER BY heartbeat_timeout_s")]
        self.assertGreater(delays[-1] - delays[0], 0.5)

    def test_seed_and_runs_change_no_option(self):
        screens = [self.user.run('advise', 'small-yarn.yaml', *more).stdout
                   for more in ((), ('--seed', 4), ('--runs', 20))]
        self.assertEqual(len(set(screens)), 3)
        for screen in screens:
            self.assertEqual(plan_of(screen), plan_of(screens[0]))
            self.assertRegex(screen, r'0 s to \d+ (s|min) are equally good')

    def test_the_sweep_of_recorded_long_jobs(self):
        for name in 'ledger', 'visits':
            folder = recorded('long') / name
            screen = self.user.run('sweep', folder / f'{name}.json.gz', '--config',
                                   folder / 'untuned.yaml').stdout
            assert_screen_equals_sql(self, screen, f'{name}.db')
            self.assertNotIn('recommended, fails', screen)
            # On Flink, a pause of a few seconds saved 62% of the lost work.
            self.assertRegex(screen, r'\n\d+ s recommended .* -[3-7]\d to -[3-7]\d% ')
            self.assertRegex(screen, r'\n10 s (avoid|fails) ')

    def test_a_sweep_shows_each_value_and_which_fails(self):
        self.assertRegex(unwrapped(self.user.run(*VARY, '--dry-run').stdout), '1,?440')
        screen = self.user.run(*VARY).stdout
        self.assertLessEqual(len(screen.splitlines()), 40)
        self.assertEqual(
            {title: [row[0] for row in table(screen, title)] for title in
             ('min-pause', 'flush-interval', 'heartbeat.timeout', 'recovery-timeout')},
            {'min-pause': ['10 s', '3 min current, recommended'],
             'flush-interval': ['100 ms', '1 s current, recommended', '10 s avoid'],
             'heartbeat.timeout': ['20 s', '50 s current, recommended', '2 min fails'],
             'recovery-timeout': ['30 s current, recommended', '2 min']})
        for words in ('With heartbeat.timeout=2 min, 228 of 480 runs failed',
                      'a JobManager crash, on S3', "only a stage's end is durable"):
            self.assertIn(words, unwrapped(screen))

        fastest = self.user.run('recommend', 'nightly.db', '--minimize', 'delay').stdout
        self.assertEqual(plan_of(fastest), [])
        self.assertIn('min-pause=3min, flush-interval=1s, timeout=50s', fastest)

        page = self.user.run('report', 'nightly.db', '-o', '-').stdout
        self.assertRegex(page, r'</h1>\s*<p class="verdict">No swept value is clearly better')
        self.assertNotRegex(page, r'class="callout[^>]*>[^<]*(\.\.\.|…)')


if __name__ == '__main__':
    unittest.main()
