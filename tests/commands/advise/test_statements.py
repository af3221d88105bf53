#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Screens claim only what the runs show, also with several faults, shards and independent seeds."""
import tempfile
import unittest

from user import User

JOB = """version: 1
name: job
profile: flink-1.20
config:
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  restart-strategy.type: exponential-delay
  job-event.store.write-buffer.flush-interval: 2 min
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: hdfs:///ha
cluster: {workers: 3, slots: 2}
job:
  stages:
    - name: scan
      parallelism: 24
      duration: {lognormal: {median: 1 min, sigma: 0.3}}
      output: 128 mb
      source: {connector: filesystem, splits: 100}
    - name: agg
      parallelism: auto
      recorded-parallelism: 12
      duration: {lognormal: {median: 1 min, sigma: 0.3}}
      inputs: [{from: scan}]
      output: 1 mb
    - name: out
      parallelism: 12
      duration: {lognormal: {median: 40 s, sigma: 0.3}}
      inputs: [{from: agg}]
"""
CRASH = '{at: 50%, kill: jobmanager}'
TWO_FAILOVERS = '{at: 60%, kill: jobmanager},{at: 95%, node-loss: jobmanager}'
SETTINGS = '{path: min-pause, values: [2 s, 3 min]}, {path: flush-interval, values: [1 s, 2 min]}'
FAILURES = '{path: failure, values: [crash, taskmanager-loss, node-loss]}'


class Statements(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)

    def write(self, faults, axes=SETTINGS, seeds='common', job=JOB):
        self.user.write('job.yaml', f'{job}faults: [{faults}]\n')
        self.user.write('study.yaml', f'version: 1\nname: study\nscenario: job.yaml\n'
                        f'axes: [{axes}]\nreplications: 40\nrandom-numbers: {seeds}\n')

    def screen(self, *arguments, codes=(0, 1)):
        """The output as one line, without the signs of comments."""
        return ' '.join(self.user.run(*arguments, codes=codes).stdout.replace('#', '').split())

    def test_rows_of_a_shard_are_not_the_same_because_of_one_common_seed(self):
        self.write(CRASH, f'{FAILURES}, {SETTINGS}')
        self.screen('sweep', 'study.yaml', '--shard', '1/7', '--db', 'shard.db')
        self.assertNotRegex(self.screen('recommend', 'shard.db', '--verbose', codes=(4,)),
                            r'\d same \d')
        self.assertRegex(self.screen('sweep', 'study.yaml', '--verbose'), r'\d same \d')

    def test_a_mean_of_maxima_is_labelled(self):
        self.write(CRASH, f'{FAILURES}, {SETTINGS}')
        self.screen('sweep', 'study.yaml')
        self.assertIn('lost-work max, averaged over the conditions:',
                      self.screen('recommend', 'study.db', '--across', 'failure',
                                  '--minimize', 'lost-work max'))

    def test_advice_says_why_fixed_times_are_not_tuned(self):
        self.write(TWO_FAILOVERS)
        screen = self.screen('advise', 'job.yaml', '--vary', 'min-pause=10s', '--runs', '4')
        self.assertIn('No setting is tuned, because every run fails at the same times', screen)
        self.assertNotIn('TUNING', screen)

    def test_a_scenario_with_a_base_gets_no_second_config(self):
        self.write(CRASH)
        self.user.write('child.yaml', 'version: 1\nname: child\nbase: job.yaml\n'
                        'config:\n  heartbeat.timeout: 40 s\n')
        self.assertIn('Replace the option at child.yaml:5',
                      self.screen('advise', 'child.yaml', '--no-tune'))

    def test_noise_of_independent_seeds_is_not_stated_as_a_gain(self):
        self.write(CRASH, f'{FAILURES}, {SETTINGS}', seeds='independent')
        self.screen('sweep', 'study.yaml')
        screen = self.screen('recommend', 'study.db', '--where', 'failure == node-loss')
        self.assertIn('No swept value clearly changes the lost work', screen)
        self.assertNotIn('less work', screen)


if __name__ == '__main__':
    unittest.main()
