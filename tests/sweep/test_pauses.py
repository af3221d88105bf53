#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A timeout is not advised if it does harm after a JobManager pause below the longest one."""
import pathlib
import unittest

from small_jobs import FIXED, Case, pasted

ORDERS = pathlib.Path(__file__).resolve().parent / 'jobs/orders.yaml'
HEARTBEAT = 'heartbeat.timeout'
SHORT_JOB = '''version: 1
name: job
config-file: flink.yaml
cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: read, parallelism: 10, duration: {lognormal: {median: 26 s, sigma: 0.5}},
       source: {connector: filesystem, splits: 50}}
    - {name: write, parallelism: 9, duration: 20 s, inputs: [{from: read}]}
'''


class Pauses(Case):
    def sweep_heartbeat(self, value, *words):
        self.sweep(ORDERS, f'--vary={HEARTBEAT}={value}', '--failure=taskmanager-node-loss', *words)
        return self.result()

    def check_rejected(self, value, from_s, to_s):
        result = self.sweep_heartbeat(value)
        self.assertNotIn(HEARTBEAT, pasted(result))
        test, = result['harm_tests']
        self.assertTrue(test['effects']['pause']['is_harm'])
        self.assertTrue(from_s <= test['pause_ns'] / 1e9 <= to_s, test)

    def test_the_assumed_pause_does_not_hide_the_harm_of_a_shorter_one(self):
        self.check_rejected('15s', 12, 15)  # its heartbeat interval is 3 s

    def test_harm_is_found_between_the_longest_pause_and_its_half(self):
        self.check_rejected('25s', 16, 25)

    def test_a_timeout_that_outlasts_every_pause_passes(self):
        result = self.sweep_heartbeat('20s', '--longest-pause=4s')
        self.assertEqual(pasted(result)[HEARTBEAT], '20 s')

    def test_a_timeout_is_not_raised_if_that_loses_more_work(self):
        """A pause of 1 min outlasts the longest session that ZooKeeper grants."""
        self.user.write('job.yaml', SHORT_JOB)
        self.user.write('flink.yaml', FIXED + 'execution.target: yarn-application\n')
        for pause, is_raised in ('20s', True), ('1min', False):
            result = self.user.json('advise', 'job.yaml', '--no-tune', f'--longest-pause={pause}')
            self.assertEqual('pekko.ask.timeout' in pasted(result), is_raised, pause)


if __name__ == '__main__':
    unittest.main(verbosity=2)
