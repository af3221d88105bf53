#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice that does not depend on luck."""
import pathlib
import sys
import unittest

import formats
from support import SAFE, Case
from user import RECOUP, sample

ROOT = pathlib.Path(__file__).resolve().parents[3]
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
NO_RESTARTS = {key: value for key, value in SAFE.items() if 'restart-strategy' not in key}
LIMIT = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'


def values(advice):
    return {line['key']: line['value'] for line in advice['lines']}


def fixes(case, seed):
    """Without the restart delay of job 3, whose gain lies at the limit of a clear change."""
    return [fix for fix in case.fixes(seed) if case.number != 3 or 'initial-backoff' not in fix]


class Generated(Case):
    def test_other_seeds_give_most_jobs_the_same_fixes(self):
        """A job that is close to a limit of the decision can fall on either side."""
        cases = [bench.Case(RECOUP, self.user.folder, number) for number in range(2, 6)]
        unstable = [case.number for case in cases
                    if not fixes(case, 1) == fixes(case, 2) == fixes(case, 3)]
        self.assertLessEqual(len(unstable), 1, unstable)

    def test_the_written_advice_is_no_worse_and_final(self):
        for number in sample((4, 5), 1):
            found = bench.Case(RECOUP, self.user.folder, number).safety(200)
            self.assertEqual({name: each for name, each in found.items() if each}, {}, number)


class RareEvents(Case):
    def test_no_seed_advises_a_fix_that_gave_wrong_output_twice(self):
        examples = ROOT / 'docs' / 'examples'
        for job in ([examples / 'orders.yaml'],
                    [examples / 'revenue.json.gz', '--config', examples / 'hdfs.yaml']):
            for seed in range(1, 4):
                advice = self.user.json('advise', *job, '--no-tune', '--seed', seed)
                chosen, = (row for row in advice['choices'] if row['verdict'] == 'recommended')
                wrong = [cell['wrong_output'] for cell in chosen['failures'].values()]
                self.assertLess(max(wrong), 2, (job, seed))

    def test_the_restart_limit_suits_the_rates(self):
        self.user.write('job.yaml', JOB)
        for options in NO_RESTARTS, {**SAFE, LIMIT: '30'}:
            self.user.write('config.yaml', formats.flat(options))
            limits = [values(self.user.json('advise', 'job.yaml', '--no-tune', '--runs', 4,
                                            '--rate', f'taskmanager-loss={rate}')).get(LIMIT, '30')
                      for rate in (3, 1500, 5000)]
            self.assertEqual(limits, ['30', '300', '1000'])


if __name__ == '__main__':
    unittest.main()
