#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice on the restart delay, and how the timeout tables explain the advice."""
import tempfile
import unittest

from user import User

BACKOFF = 'restart-strategy.exponential-delay.initial-backoff'
CONFIG = """high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///ha
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
"""


def job(duration, reading):
    return f"""version: 1
name: job
config-file: config.yaml
cluster: {{workers: 4, slots: 2}}
job:
  stages:
    - {{name: map, parallelism: 8, duration: {duration}, output: 1 gb}}
    - {{name: join, parallelism: 8, duration: {duration}, output: 1 gb, reading: {reading},
       inputs: [{{from: map}}]}}
    - {{name: sum, parallelism: 8, duration: {duration}, reading: {reading},
       inputs: [{{from: join}}]}}
"""


class RestartDelay(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('config.yaml', CONFIG)
        self.user.write('job.yaml', job('5 min', '100%'))

    def options(self):
        return {line['key']: line['value']
                for line in self.user.json('advise', 'job.yaml')['lines']}

    def test_it_follows_the_time_to_notice_a_loss(self):
        self.assertEqual(self.options()[BACKOFF], '20 s')
        self.user.write('config.yaml', CONFIG + 'heartbeat.rpc-failure-threshold: 3\n')
        self.assertEqual(self.options()[BACKOFF], '30 s')
        self.user.write('config.yaml', CONFIG + 'execution.target: yarn-application\n')
        self.assertEqual(self.options()[BACKOFF], '5 s')

    def test_short_subtasks_and_short_reads_keep_their_delay(self):
        for duration, reading in ('10 s', '100%'), ('1 min', '1 s'):
            self.user.write('job.yaml', job(duration, reading))
            self.assertNotIn(BACKOFF, self.options(), (duration, reading))

    def test_it_keeps_the_strategy_and_a_valid_maximum(self):
        self.user.write('config.yaml', CONFIG + 'restart-strategy.type: fixed-delay\n'
                        'restart-strategy.fixed-delay.attempts: 1000\n')
        self.assertEqual(self.options()['restart-strategy.fixed-delay.delay'], '20 s')
        sweep = self.user.run('sweep', 'job.yaml', '--vary', 'restart-delay=1s,1min',
                              '--print-sweep').stdout
        self.assertIn('path: config.restart-strategy.fixed-delay.delay', sweep)
        maximum = 'restart-strategy.exponential-delay.max-backoff'
        self.user.write('config.yaml', f'{CONFIG}{maximum}: 5 s\n')
        self.assertEqual(self.options()[maximum], '20 s')

    def test_written_advice_is_complete(self):
        self.user.run('advise', 'job.yaml', '--write')
        self.assertIn(f'{BACKOFF}: 20 s', self.user.read('config.yaml'))
        self.assertEqual(self.options(), {})

    def test_the_tables_show_the_delay_and_why_a_better_row_was_not_chosen(self):
        screen = self.user.run('sweep', 'job.yaml', '--verbose').stdout
        rows = self.user.sql('job.db', 'SELECT restart_delay_s, is_current, is_recommended,'
                             " delay_min FROM v_setting WHERE failure = 'taskmanager-loss'"
                             ' AND restart_delay_s ORDER BY 1')
        self.assertEqual([row[:3] for row in rows], [(1, 1, 0), (20, 0, 1), (40, 0, 0)])
        delays = [row[3] for row in rows]
        self.assertEqual(min(delays), delays[1])
        (reason,), = self.user.sql('job.db', 'SELECT DISTINCT reason FROM v_setting'
                                   ' WHERE session_timeout_s = 15')
        self.assertIn('LEADER-LATCH', reason)
        self.assertIn(reason, ' '.join(screen.split()))
        self.assertIn('LEADER-LATCH', self.user.run('report', 'job.db', '-o', '-').stdout)

    def test_a_session_that_can_hang_the_job_is_not_shortened(self):
        key = 'high-availability.zookeeper.client.session-timeout'
        self.user.write('config.yaml', f'{CONFIG}{key}: 3 min\n')
        for profile, is_lowered in ('flink-1.20', False), ('flink-2.3', True):
            lines = self.user.json('advise', 'job.yaml', '--longest-pause', '5 s', '--set',
                                   'ha.session-granted-max=5 min', '--set', f'profile={profile}')
            self.assertEqual(key in [line['key'] for line in lines['lines']], is_lowered)


if __name__ == '__main__':
    unittest.main()
