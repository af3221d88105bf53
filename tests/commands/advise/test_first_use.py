#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens for large and long jobs."""
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

import wording
from support import Case
from test_tables import assert_screen_equals_sql
from user import User, plan_of, sample, without_comments

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'records'))

from records import CASES, recorded  # noqa: E402 - found through the line above

ROOT = pathlib.Path(__file__).resolve().parents[3]
RECORDED = ROOT / 'validation' / 'flink' / 'blind' / '2026-12-29'
JOB = ('nightly.yaml', '--config', 'nightly-before.yaml')
ADVISE = ('advise', *JOB, '--deadline', '75min', '--rate', 'killed=0.5', '--rate', 'worker-lost=3',
          '--rate', 'drained=1', '--slot-price', '0.02 usd/h')


class OwnJobs(Case):
    """The example on spot nodes and S3, and the jobs that were recorded for the blind sweep."""

    def setUp(self):
        super().setUp()
        self.user.run('examples', 'demo')
        for path in RECORDED.glob('*.yaml'):
            # A suppression in these files would expire.
            self.user.write(path.name, re.sub(r'until \d{4}', 'until 2999', path.read_text()))

    def test_advice_with_rates_settles(self):
        advise = ('advise', 'demo/etl.yaml', '--rate', 'taskmanager-loss=3', '--period', '1 h',
                  '--deadline', '45 min')
        advice = self.user.json(*advise, '--write')
        (remote,) = (each for each in advice['remedies'] if each['name'] == 'remote-shuffle')
        self.assertLess(remote['month']['deadline_missed_milli'],
                        advice['month_with_lines']['deadline_missed_milli'] / 2)
        self.assertEqual(self.user.json(*advise)['lines'], [])

    def test_verbose_advice_has_the_same_plan_and_alternatives(self):
        advise = ('advise', 'demo/etl.yaml', '--no-tune', '--rate', 'taskmanager-loss=3')
        verbose = self.user.run(*advise, '--verbose').stdout
        self.assertEqual(plan_of(without_comments(verbose)),
                         plan_of(without_comments(self.user.run(*advise).stdout)))
        wording.check('The details have alternatives',
                      wording.sentence(verbose, 'Shorten the heartbeat'))

    def test_check_fails_when_the_cluster_shrinks(self):
        self.user.run('advise', 'demo/etl.yaml', '--no-tune', '--write')
        self.user.run('bless', 'demo/etl.yaml', '--runs', 20, '--why', 'First.')
        self.user.run('check', 'demo/etl.yaml', '--strict')
        self.user.write('small.yaml', self.user.read('demo/etl-deployment.yaml').replace(
            'Slots: "4"', 'Slots: "4"\n    slotmanager.number-of-slots.max: "8"'))
        self.user.run('check', 'demo/etl.yaml', '--config', 'small.yaml', codes=(1,))

    def assert_saves_work(self, database, low_percent, high_percent):
        (low, high), = self.user.sql(
            database, 'SELECT lost_change_low_percent, lost_change_high_percent FROM v_setting'
            " WHERE verdict IN ('recommended', 'best') AND sweep NOT LIKE '%/%'")
        self.assertTrue(low_percent <= -high <= -low < high_percent, (low, high))

    def test_the_sweep_of_the_jobs_of_the_blind_sweep(self):
        for name in sample(('tolls', 'sensors'), 1):
            job = (f'{name}.yaml', '--config', f'{name}-3min.yaml')
            self.user.run('sweep', *job, '--db', f'{name}.db', '--exit-zero')
            assert_screen_equals_sql(self, f'{name}.db')
            screen = self.user.run('advise', *job, '--db', f'{name}.db').stdout
            self.assertEqual(*(without_comments('\n'.join(plan_of(each)))
                               for each in (screen, self.user.run('advise', *job).stdout)))
            self.assert_saves_work(f'{name}.db', 50, 90)

    def test_the_sweep_of_recorded_long_jobs(self):
        for name in sample(('ledger', 'visits'), 1):
            folder = recorded('long') / name
            screen = self.user.run('sweep', folder / f'{name}.json.gz', '--config',
                                   folder / 'untuned.yaml', '--exit-zero').stdout
            assert_screen_equals_sql(self, f'{name}.db')
            self.assertNotIn('recommended, fails', screen)
            # On Flink, a pause of a few seconds saved 62% of the lost work.
            self.assert_saves_work(f'{name}.db', 30, 80)

    def test_the_pauses_of_a_long_job_are_all_measured(self):
        shutil.copytree(CASES / 'first-use', self.user.folder, dirs_exist_ok=True)
        self.user.run('sweep', 'daily-sales.yaml', '--db', 'sales.db')
        assert_screen_equals_sql(self, 'sales.db')
        delays = [delay for delay, in self.user.sql(
            'sales.db', 'SELECT delay_min FROM v_setting WHERE heartbeat_timeout_s AND'
            " failure = 'taskmanager-node-loss' ORDER BY heartbeat_timeout_s")]
        self.assertGreater(delays[-1] - delays[0], 0.5)

    def test_seed_and_runs_change_no_fix(self):
        for job in sample(((CASES / 'first-use' / 'small-yarn.yaml',),
                           ('tolls.yaml', '--config', 'tolls-unchanged.yaml')), 1):
            usual, other = (self.user.run('advise', *job, *more).stdout
                            for more in ((), ('--seed', 4, '--runs', 20)))
            self.assertNotEqual(other, usual)
            measured = r'min-pause: .*|(?s:# Step .*?(?=\n# (Keeps|Lets|Fits|Reruns|The best)))'
            self.assertEqual(*(re.sub(measured, '', '\n'.join(plan))
                               for plan in map(plan_of, (usual, other))))
            self.assertIn('min-pause', str(plan_of(usual)))


class Nightly(unittest.TestCase):
    """The large case of each command. Each screen takes many seconds, so it is made once."""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.user = user = User(folder.name)
        for path in CASES.glob('first-use/*.yaml'):
            shutil.copyfile(path, user.folder / path.name)
        # This file is older than the fix for REPORT-RACE.
        user.write('nightly-advised.yaml', user.read('nightly-advised.yaml').replace(
            '  flinkConfiguration:\n',
            '  flinkConfiguration:\n    pekko.remote-fork-join-executor.parallelism-max: "1"\n'))
        cls.advice = user.run(*ADVISE).stdout
        cls.sweep = user.run('sweep', *JOB).stdout

    def test_the_advice_fits_80_columns(self):
        self.assertLessEqual(max(map(len, self.advice.splitlines())), 80)

    def test_advice_leads_with_what_costs_most(self):
        wording.check('The changes prevent the failed runs', wording.opening(self.advice))
        self.assertNotIn('recoup: allow', self.advice)

    def test_the_advice_holds_if_flink_chooses_the_parallelism(self):
        self.addCleanup(self.user.write, JOB[2], self.user.read(JOB[2]))
        self.user.paste(self.advice, JOB[2])
        self.assertNotIn('fixed-delay', self.user.read(JOB[2]))
        crashes = self.user.json('run', 'nightly-auto.yaml', *JOB[1:], '--failure', 'killed',
                                 '--runs', 40)
        self.assertEqual(crashes['summary']['outcomes']['finished'], 40)

    def test_check_fails_when_the_cluster_shrinks(self):
        self.user.run('bless', 'nightly.yaml', '--runs', 20, '--why', 'First.')
        self.user.run('check', 'nightly.yaml', '--strict')
        small = self.user.read('nightly-advised.yaml').replace('max: "160"', 'max: "32"')
        self.user.write('small.yaml', small.replace('Slots: "4"', 'Slots: "1"'))
        self.user.run('check', 'nightly.yaml', '--config', 'small.yaml', '--strict', codes=(1,))

    def test_the_default_sweep(self):
        assert_screen_equals_sql(self, 'nightly.db')
        manual = (ROOT / 'docs' / 'sql.md').read_text()
        rows = self.user.sql('nightly.db', re.search(r'(?s)```sql\n(.*?;)', manual)[1])
        self.assertIn(40, rows[0], 'the first row has all its runs, and says so')


if __name__ == '__main__':
    unittest.main()
