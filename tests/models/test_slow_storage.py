#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a long replay and a backlog of events do to Flink, against results calculated here."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

# One subtask finishes every second. Each event has about 3.3 kB.
JOB = """version: 1
name: job
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  restart-strategy.type: exponential-delay
cluster: {workers: 1, slots: 1, deploy: 0 s, reconnect: 0 s}
master: {standby: true, start: 0 s}
ha: {detect: 3 s}
storage: {profile: hdfs, create: 0 s, flush: 0 s, close: 0 s, read: 0 s}
job:
  stages:
    - {name: map, parallelism: 60, duration: 1 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 1 s, inputs: [{from: map}]}
"""
SECOND_NS = 10**9


class Case(unittest.TestCase):
    def simulate(self, faults, *sets):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'job.yaml')
            path.write_text(JOB)
            done = subprocess.run([os.environ['RECOUP'], 'run', path, '--format=json',
                                   f'--set=faults=[{faults}]', *(f'--set={one}' for one in sets)],
                                  capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return json.loads(done.stdout)


class LongReplay(Case):
    def recover(self, replay_s, *sets, fault=''):
        """The seconds from the start of the replay to the end of the outage, and the reruns."""
        faults = ('{at: 20500 ms, kill: jobmanager}, '
                  f'{{at: 23501 ms, freeze: storage, for: {replay_s} s}}, {fault}')
        result = self.simulate(faults, *sets)
        failover = result['failovers'][0]
        self.assertEqual(round(failover['phases']['replay'] / SECOND_NS), replay_s)
        return round(failover['outage_ns'] / SECOND_NS) - 3, result['job']['tasks_rerun']

    def test_taskmanagers_ask_for_10_s_and_then_pause_for_10_s(self):
        for replay_s, found_s in (7, 7), (13, 20), (26, 26), (33, 40):
            self.assertEqual(self.recover(replay_s)[0], found_s)
        self.assertEqual(self.recover(13, 'cluster.registration.error-delay=5 s')[0], 15)

    def test_late_taskmanagers_miss_a_short_recovery_timeout(self):
        short = 'recovery-timeout=5 s'
        _, usual = self.recover(7, short)
        self.assertLessEqual(usual, 1)
        self.assertEqual(self.recover(13, short), (20, 20))
        self.assertEqual(self.recover(13), (20, usual))
        self.assertEqual(self.recover(13, short, 'pekko.ask.timeout=60 s'), (13, usual))

    def test_a_paused_taskmanager_begins_to_ask_when_it_continues(self):
        pause = '{at: 21500 ms, freeze: taskmanager, for: 7 s}'
        self.assertEqual(self.recover(13, fault=pause)[0], 13)
        self.assertEqual(self.recover(17, fault=pause)[0], 25)

    def test_librecoup_does_not_block_its_host(self):
        self.assertEqual(self.recover(13, 'profile=hardened')[0], 13)


class Backlog(Case):
    SHUTDOWN = '{at: 50500 ms, terminate: jobmanager, grace: %d s}'

    def log(self, *sets):
        return self.simulate('', *sets)['io']['event_store']

    def shutdown_s(self, *sets, grace_s=300):
        failover = self.simulate(self.SHUTDOWN % grace_s, *sets)['failovers'][0]
        return failover['at_ns'] / SECOND_NS - 50.5

    def test_the_backlog_is_dropped_10_s_after_the_job(self):
        self.assertGreater(self.log()['bytes'], 190_000)
        written = self.log('storage.bandwidth=1000 b/s', 'buffer-size=4 kb')['bytes']
        self.assertAlmostEqual(written, (61 + 10) * 1000, delta=4096)

    def test_a_log_with_a_dropped_backlog_can_be_removed(self):
        result = self.simulate('', 'storage.bandwidth=1000 b/s', 'engine.clean-up-failures=0%')
        self.assertEqual(result['findings'], [])

    def test_timed_flushes_end_with_the_job(self):
        log = self.log('storage.flush=2 s')
        self.assertEqual(log['bytes'], self.log()['bytes'])
        # One flush per 2 s while the job runs, and then one for each stage's file.
        self.assertEqual(log['flushes'], 31 + 2)

    def test_a_full_buffer_is_still_flushed(self):
        for size in '1 kb', '4 kb':
            log = self.log('storage.flush=2 s', f'buffer-size={size}')
            self.assertAlmostEqual(log['flushes'], (61 + 10) / 2, delta=1)

    def test_a_shutdown_waits_5_s_for_the_backlog(self):
        slow = 'storage.bandwidth=1000 b/s'
        self.assertEqual(self.shutdown_s(slow), 5)
        self.assertEqual(self.shutdown_s(slow, grace_s=4), 4)
        self.assertGreater(self.shutdown_s('storage.flush=15 s', 'profile=hardened'), 10)

    def test_a_shutdown_that_the_jvm_halts_keeps_the_partitions_like_a_crash(self):
        def reruns(stall_s):
            faults = f'{{at: 48 s, freeze: storage, for: {stall_s} s}}, {self.SHUTDOWN % 30}'
            return self.simulate(faults, 'ha=zookeeper')['job']['tasks_rerun']

        self.assertEqual(reruns(stall_s=6), 50)
        self.assertAlmostEqual(reruns(stall_s=9), 3, delta=1)

    def test_a_shutdown_needs_only_the_running_flush_and_one_more(self):
        self.assertAlmostEqual(self.shutdown_s('storage.flush=2 s'), 3, delta=1)


class Compaction(Case):
    """Under hardened, the 257th file begins a compaction of about 2.6 MB."""

    SETS = ('profile=hardened', 'job.stages.map.parallelism=600', 'engine.payload=10 kb')

    def test_finishes_become_durable_while_a_slow_link_uploads_the_state(self):
        # One close of the whole state would take about 130 s.
        for crash_s in range(300, 421, 30):
            result = self.simulate(f'{{at: {crash_s} s, kill: jobmanager}}', *self.SETS,
                                   'storage={profile: s3, bandwidth: 20 kb/s}')
            self.assertGreater(result['failovers'][0]['finished_recovered'], crash_s - 75)

    def test_a_fast_storage_does_not_get_a_file_for_every_part(self):
        def creates(payload):
            result = self.simulate('', *self.SETS, f'engine.payload={payload}',
                                   'storage={profile: s3}')
            return result['io']['event_store']['files']

        self.assertLessEqual(creates('10 kb'), creates('100 b') + 4)

    def lost_slot_h(self, faults, seed, pause, storage):
        """Of a stage of 1,500 subtasks, whose state has 9 MB."""
        result = self.simulate(
            faults, 'profile=hardened', f'seed={seed}', 'cluster={workers: 10, slots: 4}',
            'job.stages.map.parallelism=1500', 'engine.payload=6 kb', f'min-pause={pause}',
            'job.stages.map.duration={uniform: {from: 20 s, to: 60 s}}', f'storage={storage}')
        return result['job']['lost_work_ns'] / SECOND_NS / 3600

    def test_the_checkpoints_after_an_error_do_not_fill_a_quota(self):
        # The quota holds the log, but not a checkpoint as well. All work is 16.7 slot-hours.
        for seed in range(1, 7):
            self.assertLess(self.lost_slot_h('{at: 90%, kill: jobmanager}', seed, '1 s',
                                             '{profile: gcs, capacity: 8 mb}'), 8)

    def test_logging_resumes_after_several_failed_checkpoints(self):
        errors = ''.join(f'{{at: {at_s} s, fail: EIO, for: 15 s}}, '
                         for at_s in range(700, 1021, 80))
        faults = errors + '{at: 1450 s, kill: jobmanager}'
        storage = '{profile: gcs, bandwidth: 60 kb/s, capacity: 24 mb}'
        for seed in range(1, 4):
            self.assertLess(self.lost_slot_h(faults, seed, '10 s', storage), 1)


if __name__ == '__main__':
    unittest.main(verbosity=2)
