#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys below `engine`, in jobs whose results can be computed. Usage: test_engine.py RECOUP"""
import json
import subprocess
import sys
import tempfile
import unittest

RECOUP = sys.argv.pop(1)
SECOND = 10**9
WORLD = """
version: 1
name: engine
profile: hardened
storage: ideal
network: {latency: 0 s}
ha: {detect: 1 s}
master: {start: 0 s, standby: true}
cluster: {workers: 1, slots: 1, deploy: 0 s}
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
job: {stages: [{name: a, parallelism: 10, duration: 10 s}]}
"""
CRASH = 'faults=[{at: 55 s, kill: master}]'
LONG_STAGE = ('job.stages.a.parallelism=15000', 'job.stages.a.duration=1 s')


def run(*settings, output='json'):
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        file.write(WORLD)
        file.flush()
        options = [word for setting in settings for word in ('--set', setting)]
        return subprocess.run([RECOUP, 'run', file.name, '--format', output, *options],
                              capture_output=True, text=True, check=False)


class Engine(unittest.TestCase):
    def result(self, *settings):
        done = run(*settings)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def lost_s(self, *settings):
        return self.result(*settings)['job']['lost_work_ns'] / SECOND

    def test_a_slow_snapshot_blocks_the_log_until_its_timeout(self):
        slow = 'engine.snapshot-time=2 min'
        self.assertEqual(self.lost_s(CRASH, slow, 'config.recoup.snapshot.timeout=44 s'), 5)
        self.assertEqual(self.lost_s(CRASH, slow, 'config.recoup.snapshot.timeout=46 s'), 55)

    def test_a_failed_snapshot_stops_only_the_log_of_flink(self):
        failing = 'engine.snapshot-failures=100%'
        self.assertEqual(self.result(failing)['protection']['unprotected_ns'], 0)
        flink = self.result(failing, 'profile=flink-1.20')
        self.assertEqual(flink['protection']['unprotected_ns'], 90 * SECOND)
        self.assertEqual([one['hazard'] for one in flink['findings']], ['H4'])

    def test_a_late_snapshot_has_its_size_under_flink(self):
        settings = ('profile=flink-1.20', 'engine.snapshot-time=5 s', CRASH,
                    'job.stages.a.coordinator={batch-snapshot: true, state: 1 mb}')
        late, in_time = (self.result(*settings, f'config.recoup.snapshot.timeout={timeout}')
                         ['io']['event_store']['bytes'] for timeout in ('3 s', '1 min'))
        self.assertGreater(in_time, 3 << 20)
        self.assertAlmostEqual(late, in_time, delta=2000)

    def test_flushes_that_outlast_their_interval_lose_only_seconds(self):
        settings = (*LONG_STAGE, 'storage={profile: hdfs, flush: 1.5 s}',
                    'faults=[{at: 30 min, kill: master}]')
        self.assertLessEqual(self.lost_s(*settings, 'engine.audit=true'), 4)
        self.assertGreater(self.lost_s(*settings, 'profile=flink-1.20'), 590)

    def test_the_replay_of_a_long_stage_on_an_object_store_stays_short(self):
        for minutes in (50, 130, 240):
            result = self.result(*LONG_STAGE, 'storage=gcs',
                                 'config.execution.batch.job-recovery.snapshot.min-pause=3 s',
                                 f'faults=[{{at: {minutes} min, kill: master}}]')
            failover, = result['failovers']
            self.assertLess(failover['phases']['replay'], 40 * SECOND)
            self.assertGreater(failover['finished_recovered'], minutes * 60 - 10)

    def test_a_global_failure_restarts_everything(self):
        fault = 'faults=[{at: 55 s, restart: job}]'
        job = self.result(fault)['job']
        self.assertEqual((job['lost_work_ns'], job['delay_ns']), (55 * SECOND, 56 * SECOND))
        done = run(fault, 'config.restart-strategy.type=none')
        self.assertEqual(json.loads(done.stdout)['job']['state'], 'FAILED')

    def test_the_log_of_another_plan_is_rejected(self):
        changes = 'engine.changes-plan=true'
        self.assertEqual(self.lost_s(CRASH, changes), 55)
        self.assertEqual(self.lost_s(CRASH, changes, 'config.recoup.replay.graph-check=false'), 5)

    def test_rejected_events_and_the_clean_up_change_no_metric(self):
        plain = self.result(CRASH)
        other = self.result(CRASH, 'engine={duplicates: 100%, clean-up-failures: 30%}')
        self.assertEqual((plain['job'], plain['io']), (other['job'], other['io']))
        self.assertEqual(self.lost_s(CRASH, 'engine.allocation-failures=50%'), 5)

    def test_an_audit_changes_nothing(self):
        self.assertEqual(self.result(CRASH)['fingerprint'],
                         self.result(CRASH, 'engine.audit=true')['fingerprint'])
        self.assertIn('checks nothing', run('engine.audit=true', 'profile=flink-1.20').stderr)

    def test_a_late_timer_delays_the_flush(self):
        """The finish at 50 s is flushed at once, or else after the crash."""
        losses = {self.lost_s(CRASH, 'engine.timer-delay=6 s', f'seed={seed}') for seed in range(8)}
        self.assertEqual(losses, {5, 15})

    def test_a_stage_without_answers_is_not_recovered(self):
        coordinator = 'job.stages.a.coordinator={batch-snapshot: true, state: 1 kb}'
        self.assertEqual(self.lost_s(CRASH, coordinator), 45)
        self.assertEqual(self.lost_s(CRASH, coordinator, 'engine.unanswered-snapshots=100%'), 55)

    def test_a_fault_during_an_activity(self):
        """Logging stops at 10 s, and a checkpoint resumes it 0.1 s later."""
        faults = self.result('faults=[{at: 9 s, fail: EIO, for: 1050 ms}, {during: checkpoint, '
                             'kill: master}, {during: replay, nth: 2, kill: master}, '
                             '{during: wait-workers, kill: master}]')['faults']
        self.assertEqual([one['at_ns'] / SECOND for one in faults[1:3]], [10.1, 11.1])
        self.assertFalse(faults[3]['fired'])

    def test_the_job_waits_for_its_result(self):
        job = self.result('faults=[{at: 99 s, fail: ENOSPC, for: 1 h}]')['job']
        self.assertEqual((job['makespan_ns'], job['lost_work_ns']), (3699 * SECOND, 0))

    def test_protection_ends_with_the_job(self):
        """Flink reports the end before S3's client has written the result."""
        result = self.result('profile=flink-1.20', 'storage=s3',
                             'faults=[{at: 99 s, fail: EIO, for: 30 s}]')
        self.assertEqual(sum(result['protection'].values()), result['job']['makespan_ns'])

    def test_a_release_waits_for_every_consumer(self):
        """b ends at 20 s and c at 22 s, so their recovery points are durable at 25 s and 27 s."""
        stages = ('job.stages=[{name: a, parallelism: 1, duration: 10 s},'
                  '{name: b, parallelism: 1, duration: 10 s, inputs: [{from: a}]},'
                  '{name: c, parallelism: 1, duration: 2 s, inputs: [{from: a}]},'
                  '{name: d, parallelism: 1, duration: 1 min}]')
        self.assertEqual(self.lost_s(stages, 'engine.snapshot-time=5 s',
                                     'faults=[{at: 26 s, kill: master}]'), 2 + 4)

    def test_a_recovery_point_does_not_rely_on_a_missing_snapshot(self):
        stages = ('job.stages=[{name: a, parallelism: 1, duration: 10 s,'
                  ' source: {batch-snapshot: true}}, {name: b, parallelism: 9, duration: 10 s}]')
        for seed in range(8):
            result = self.result(stages, CRASH, f'seed={seed}', 'config.recoup.recovery.trim=all',
                                 'config.execution.batch.job-recovery.snapshot.min-pause=0 s',
                                 'engine.snapshot-time={mixture: [[0.5, 0 s], [0.5, 1 h]]}')
            self.assertEqual(result['findings'], [])

    def test_the_screen_names_the_right_cause(self):
        for settings, present, absent in (
                (['faults=[{at: 99 s, fail: ENOSPC}]'], 'waits for the storage', 'runs again'),
                (['faults=[{at: 55 s, restart: job}]'], 'or global failure', 'recovery failed'),
                (['engine={queue-limit: 1 b, snapshot-time: 1 min}', 'cluster.slots=2'],
                 'at most 1 B may wait', '64 MiB'),
                ([CRASH, 'engine.snapshot-time=2 min', 'config.recoup.snapshot.timeout=1 h'],
                 'not yet persisted', 'NOT-FLUSHED')):
            screen = ' '.join(run(*settings, output='text').stdout.split())
            self.assertIn(present, screen)
            self.assertNotIn(absent, screen)

    def test_invalid_values_are_rejected(self):
        for setting, text in (('engine.payload=2 mb', 'payload'),
                              ('engine.snapshot-tme=1 s', 'snapshot-time'),
                              ('faults=[{at: 1 s, restart: job, for: 1 s}]', 'restart strategy')):
            done = run(setting)
            self.assertEqual(done.returncode, 2)
            self.assertIn(text, done.stderr)


if __name__ == '__main__':
    unittest.main()
