#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default sweep of generated jobs, with shared runs and with separate ones.

    RECOUP=PROGRAM test_sharing.py JOBS
"""
import pathlib
import shlex
import sys
import unittest

from support import Case

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / 'bench'))

from generated_jobs import generate_case  # noqa: E402 - found through the line above

JOBS = int(sys.argv.pop(1))
SWEEP = ('sweep', 'job.yaml', '--runs', 8, '--exit-zero')


class Sharing(Case):
    def assert_equal_to_separate_runs(self, shared, separate):
        # A sweep file takes no runs from the advice. With this many processes, each point is a
        # group of its own, so that no run continues from the state of another.
        self.user.write('file.yaml', self.user.run(*SWEEP, '--print-sweep').stdout)
        self.user.run('sweep', 'file.yaml', '--db', separate, '-j', 16, '--exit-zero')
        hashes = [self.user.run('sweep', '--hash', name).stdout for name in (shared, separate)]
        self.assertEqual(*hashes)
        answers = [self.user.json('recommend', name) for name in (shared, separate)]
        for field in 'status', 'balanced':
            self.assertEqual(answers[0][field], answers[1][field])

    def test_the_advice_does_not_continue_a_sweep_of_hardened(self):
        self.user.run('examples', 'all')
        words = ('all/orders.yaml', '--set=profile=hardened', '--vary=min-pause=5s', '--runs=2',
                 '--db=hardened.db')
        self.user.run('sweep', *words, '--exit-zero')
        errors = self.user.run('advise', *words, codes=(2,)).stderr
        self.assertIn('advise simulates Flink', errors)
        self.assertNotIn('has changed', errors)

    def assert_reproducible(self, database):
        runs = self.user.sql(
            database, 'SELECT command, seed, fingerprint, min(run_key) FROM run'
            ' JOIN point ON point.id = point_id GROUP BY point_id')
        self.assertGreater(len(runs), 10)
        for command, seed, fingerprint, _ in runs:
            alone = self.user.json(*shlex.split(command), '--seed', seed)
            self.assertEqual(alone['fingerprint'], fingerprint, f'{command} --seed {seed}')

    def test_sharing_changes_no_run_and_no_decision(self):
        for seed in range(JOBS):
            with self.subTest(seed=seed):
                job, config = generate_case(seed)
                self.user.write('job.yaml', job)
                self.user.write('config.yaml', config)
                self.user.run(*SWEEP, '--db', f'shared-{seed}.db', '-j', 1)
                self.assert_equal_to_separate_runs(f'shared-{seed}.db', f'separate-{seed}.db')
                self.assert_reproducible(f'shared-{seed}.db')


if __name__ == '__main__':
    unittest.main()
