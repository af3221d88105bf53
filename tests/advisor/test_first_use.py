#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens for a large job that mostly loses TaskManagers. Skips without the job's files."""
import pathlib
import re
import shutil
import sys
import unittest

from support import Case, unwrapped
from test_tables import table
from user import plan_of

CASES = pathlib.Path(__file__).resolve().parents[3] / 'shared' / 'cases' / 'first-use'
JOB = ('nightly.yaml', '--config', 'nightly-before.yaml')
ADVISE = ('advise', *JOB, '--deadline', '75min', '--rate', 'killed=0.5', '--rate', 'worker-lost=3',
          '--rate', 'drained=1', '--slot-price', '0.02 usd/h')
VARY = ('sweep', 'nightly.yaml', '--vary', 'min-pause=10s,3min', '--vary',
        'flush-interval=100ms,10s', '--vary', 'heartbeat.timeout=20s,50s,120s', '--vary',
        'recovery-timeout=30s,2min', '--runs', 20)


class FirstUse(Case):
    def setUp(self):
        super().setUp()
        for path in CASES.glob('*.yaml'):
            shutil.copyfile(path, self.user.folder / path.name)

    def test_advice_fits_one_screen_and_leads_with_what_costs_most(self):
        done = self.user.run(*ADVISE)
        screen = done.stdout
        self.assertLessEqual(len(screen.splitlines()), 40)
        self.assertLessEqual(len(screen.split()), 350)
        self.assertRegex(screen, r'^nightly \(53 min, deadline 75 min\): 2\.7 ± 0\.2 failed runs a')
        self.assertRegex(screen, r'runs each .*\nTaskManager loss .* 26 ± 4 -> +23 ± 4\n')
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
        self.assertEqual(plan_of(verbose), plan_of(screen))
        self.assertIn('\nAlternatives:\n', verbose)

        self.user.run(*ADVISE, '--write')
        self.assertNotIn('fixed-delay', self.user.read('nightly-before.yaml'))
        screen = self.user.run(*ADVISE).stdout
        self.assertIn('a month. The remedies below make TaskManager', unwrapped(screen))
        self.assertLessEqual(len(screen.splitlines()), 20)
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
        self.assertLessEqual(len(screen.splitlines()), 70)
        self.assertEqual(plan_of(screen), plan_of(self.user.run('advise', *JOB).stdout))
        manual = (pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'results.md').read_text()
        rows = self.user.sql('nightly.db', re.search(r'(?s)```sql\n(.*?;)', manual)[1])
        self.assertIn(80, rows[0], 'the first row has all its runs, and says so')

    def test_a_sweep_shows_each_value_and_which_fails(self):
        self.assertRegex(unwrapped(self.user.run(*VARY, '--dry-run').stdout), '1,?440')
        screen = self.user.run(*VARY).stdout
        self.assertLessEqual(len(screen.splitlines()), 40)
        self.assertEqual(
            {title: [row[0] for row in table(screen, title)] for title in
             ('min-pause', 'flush-interval', 'heartbeat.timeout', 'recovery-timeout')},
            {'min-pause': ['10 s', '3 min current, recommended'],
             'flush-interval': ['100 ms', '1 s current, recommended', '10 s avoid (FLUSH-LONG)'],
             'heartbeat.timeout': ['20 s', '50 s current, recommended', '2 min fails (K8S-RACE)'],
             'recovery-timeout': ['30 s current, recommended', '2 min']})
        for words in ('With heartbeat.timeout=2 min, 228 of 480 runs failed',
                      'a JobManager crash, on S3', 'On S3, a shorter pause saves nothing'):
            self.assertIn(words, unwrapped(screen))

        fastest = self.user.run('recommend', 'nightly.db', '--minimize', 'delay').stdout
        self.assertEqual(plan_of(fastest), [])
        self.assertIn('min-pause=3min, flush-interval=1s, timeout=50s', fastest)

        page = self.user.run('report', 'nightly.db', '-o', '-').stdout
        self.assertRegex(page, r'</h1>\s*<p class="verdict">No swept value is clearly better')
        self.assertNotRegex(page, r'class="callout[^>]*>[^<]*(\.\.\.|…)')


if __name__ == '__main__':
    if not CASES.is_dir():
        print(f'skipped: {CASES} is absent')
        sys.exit(77)
    unittest.main()
