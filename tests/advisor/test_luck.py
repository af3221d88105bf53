#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice that does not depend on luck, and the user's decision on duplicate rows."""
import pathlib
import shutil
import sys
import unittest

import formats
import wording
from support import SAFE, Case, unwrapped
from user import RECOUP, sample

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / 'bench'))

import advise as bench  # noqa: E402 - found through the line above

JOB = """version: 1
name: job
config-file: config.yaml
cluster: {workers: 2, slots: 2}
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 8, duration: 5 min, output: 1 gb, source: {connector: filesystem}}
    - {name: write, parallelism: 8, duration: 2 min, inputs: [{from: scan}]}
"""
COMMITTER = """    - {name: commit, parallelism: 8, duration: 200 ms, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
"""
NO_RESTARTS = {key: value for key, value in SAFE.items() if 'restart-strategy' not in key}
LIMIT = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'


def values(advice):
    return {line['key']: line['value'] for line in advice['lines']}


class Generated(Case):
    def test_other_seeds_and_durations_give_the_same_fixes(self):
        for number in sample((2, 3), 1):
            self.assertEqual(bench.Case(RECOUP, self.user.folder, number).stability(),
                             {'seeds': [], 'durations': []}, number)

    def test_the_written_advice_is_no_worse_and_final(self):
        for number in sample((4, 5), 1):
            found = bench.Case(RECOUP, self.user.folder, number).safety(200)
            self.assertEqual({name: each for name, each in found.items() if each}, {}, number)

    def test_a_fix_that_needs_withheld_restarts_gets_a_longer_ask_timeout(self):
        case = bench.Case(RECOUP, self.user.folder, 1029)
        fixes = str(case.fixes())
        for part in 'job-recovery.enabled', 'tolerate-suspended-connections', 'pekko.ask.timeout':
            self.assertIn(part, fixes)
        self.assertNotIn('restart-strategy', fixes)
        self.assertEqual({name: each for name, each in case.safety(200).items() if each}, {})


class Vetoes(Case):
    def test_no_seed_advises_a_fix_that_rarely_gives_wrong_output(self):
        for name in 'revenue.json.gz', 'hdfs.yaml':
            shutil.copy(ROOT / 'docs' / 'examples' / name, self.user.folder)
        for seed in range(1, 7):
            advice = self.user.json('advise', 'revenue.json.gz', '--config', 'hdfs.yaml',
                                    '--no-tune', '--seed', seed, '--choice-seed', seed)
            self.assertNotIn('-Xrs', str(values(advice)))
            self.assertIn({'rule': 'STOP', 'harm': 'wrong-output', 'death': 'drained'},
                          advice['withheld'])

    def test_the_restart_limit_suits_the_rates(self):
        self.user.write('job.yaml', JOB)
        for options in NO_RESTARTS, {**SAFE, LIMIT: '30'}:
            self.user.write('config.yaml', formats.flat(options))
            limits = [values(self.user.json('advise', 'job.yaml', '--no-tune', '--runs', 4,
                                            '--rate', f'taskmanager-loss={rate}')).get(LIMIT, '30')
                      for rate in (3, 1500, 5000)]
            self.assertEqual(limits, ['30', '300', '1000'])


class Duplicates(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', JOB + COMMITTER)
        self.user.write('config.yaml', formats.flat(NO_RESTARTS))

    def test_both_sides_are_shown_and_nothing_is_written_until_the_risk_is_accepted(self):
        self.user.run('bless', 'job.yaml', '--runs', 200, '--why', 'Before.')
        now, held, compacted = self.user.json('advise', 'job.yaml', '--no-tune')['duplicates']
        self.assertEqual(now['wrong_output_ppm'], 0)
        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--write').stdout
        self.assertEqual(self.user.read('config.yaml'), formats.flat(NO_RESTARTS))
        # The second wave of writers, during which the first has committed, is a seventh of the job.
        self.assertAlmostEqual(held['wrong_output_ppm'], 140000, delta=30000)
        self.assertLess(compacted['wrong_output_ppm'], 10000)
        wording.check('The user must choose between failed runs and duplicates',
                      wording.sentence(screen, 'runs failed after', 'your decision', 'Withheld'))
        for row in 'As advised +16.7% +rare', r'With the risk accepted +0.0% +2\.\d%':
            self.assertRegex(screen, row, 'the table shows both sides')
        self.assertLessEqual(max(len(line) for line in screen.splitlines()
                                 if not line.startswith('  recoup advise')), 80)

        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--write',
                               '--accept', 'SINK-TWICE').stdout
        self.assertIn('# recoup: allow SINK-TWICE', self.user.read('config.yaml'))
        wording.check('After the risk is accepted, no decision remains', wording.headline(screen))
        self.assertIn('enableCompact', screen)
        self.assertIn('restart-strategy.type: exponential-delay', self.user.read('config.yaml'))
        self.user.run('check', 'job.yaml')

    def test_lint_and_the_sweep_name_the_same_risk(self):
        self.assertIn('a run that continues instead of failing can commit rows twice',
                      unwrapped(self.user.run('lint', 'job.yaml').stderr).lower())
        self.assertIn('runs that now fail would give wrong output (SINK-TWICE): NO-RESTART',
                      unwrapped(self.user.run('sweep', 'job.yaml', '--vary=min-pause=1min').stdout))
        self.user.write('job.yaml', JOB)
        self.assertNotIn('twice', self.user.run('lint', 'job.yaml').stderr)

    def test_a_sink_that_waits_for_all_writers_needs_no_decision(self):
        self.user.write('job.yaml', JOB + COMMITTER.replace('pointwise', 'all-to-all'))
        self.assertIn('restart-strategy.type',
                      values(self.user.json('advise', 'job.yaml', '--no-tune')))


if __name__ == '__main__':
    unittest.main()
