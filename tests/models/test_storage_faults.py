#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Storage faults with a time and a duration, against results that are calculated here."""
import json
import os
import pathlib
import random
import sqlite3
import subprocess
import tempfile
import unittest

# Subtask k finishes at 0.7 k s, and the log is flushed at 0, 5 and 10 s. A crash at T is followed
# by a new leader at T + 7 s, which starts 3 s later.
JOB = """version: 1
name: job
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  job-event.store.write-buffer.flush-interval: 5 s
cluster: {workers: 1, slots: 1, deploy: 0 s}
master: {start: 3 s, standby: true, restart: 5 s}
ha: {detect: 7 s}
storage: ideal
network: {latency: 0 s}
job: {stages: [{name: work, parallelism: 20, duration: 700 ms}]}
faults:
"""
CRASH = '{at: 12 s, kill: master}'
# Duration and lost work in seconds, if the last flush before the crash was that at 10 s or at 5 s.
KEEPS_14 = (22 + 6 * 0.7, 3 * 0.7 + 0.1)
KEEPS_7 = (22 + 13 * 0.7, 10 * 0.7 + 0.1)


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def recoup(self, command, faults, *options, codes=(0, 1), file='job.yaml'):
        listed = ''.join(f'  - {fault}\n' for fault in faults) or '  []\n'
        (self.folder / 'job.yaml').write_text(JOB + listed)
        done = subprocess.run([os.environ['RECOUP'], command, file, *options],
                              cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def text(self, command, faults, *options):
        return ' '.join(self.recoup(command, faults, *options).stdout.split())

    def result(self, faults, *options):
        return json.loads(self.recoup('run', faults, '--format', 'json', *options).stdout)

    def expect(self, faults, expected, *options):
        result = self.result(faults, *options)
        self.assertEqual((result['job']['makespan_ns'], result['job']['lost_work_ns']),
                         tuple(round(seconds * 1e9) for seconds in expected))
        return result


class Calculated(Case):
    def test_a_freeze_that_ends_before_the_crash_costs_nothing(self):
        self.expect(['{at: 9 s, freeze: storage, for: 2 s}', CRASH], KEEPS_14)
        self.expect(['{at: 1 s, freeze: storage, for: 1 h}'], (14, 0))

    def test_a_freeze_loses_the_waiting_flush_and_delays_the_next_leader(self):
        self.expect(['{at: 9 s, freeze: storage, for: 10 s}', CRASH], KEEPS_7)
        self.expect(['{at: 9 s, freeze: storage, for: 20 s}', CRASH], (KEEPS_7[0] + 10, KEEPS_7[1]))

    def test_a_slow_flush_counts_if_it_ends_before_the_crash(self):
        for factor, expected in (19, KEEPS_14), (21, KEEPS_7):
            result = self.result([f'{{at: 9 s, slow: storage, factor: {factor}, for: 5 s}}', CRASH],
                                 '--set', 'storage.flush=100ms')
            self.assertEqual(result['job']['lost_work_ns'], round(expected[1] * 1e9))

    def test_a_full_disk_stops_the_log_only_if_it_meets_a_write(self):
        self.expect(['{at: 6 s, fail: ENOSPC, for: 3 s}', CRASH], KEEPS_14)
        self.expect(['{at: 9 s, fail: ENOSPC, for: 2 s}', CRASH], KEEPS_7)
        self.expect(['{when: {stage: work, finished: 50%}, fail: ENOSPC, for: 4 s}', CRASH],
                    KEEPS_7)

    def test_an_error_also_fails_the_operation_under_way(self):
        # That flush lasts from 10 s to 11 s.
        for at, operations in ('10.5 s', 1), ('11.1 s', 0):
            result = self.result([f'{{at: {at}, fail: EIO, on: store.flush, for: 100 ms}}'],
                                 '--set', 'storage.flush=1s')
            self.assertEqual(result['faults'][0]['operations'], operations)

    def test_a_full_disk_can_be_read(self):
        self.expect([CRASH, '{at: 13 s, fail: ENOSPC, for: 10 s}'], KEEPS_14)

    def test_leaders_exit_until_the_storage_is_back(self):
        # They lead at 19 s, at 20 s (the standby), and after restarts at 25 s and 30 s.
        faults = [CRASH, '{at: 13 s, fail: EIO, for: 15 s}']
        result = self.expect(faults, (KEEPS_14[0] + 11, KEEPS_14[1]), '--set',
                             'preset=standalone-zookeeper')
        self.assertEqual(result['faults'][1]['job_loads'], 3)
        # Kubernetes adds 20 s to the restart after the third exit.
        self.expect(faults, (KEEPS_14[0] + 26, KEEPS_14[1]))

    def test_on_selects_one_operation_of_the_event_log(self):
        self.expect(['{at: 1 s, fail: EIO, on: store.remove, for: 1 h}', CRASH], KEEPS_14)
        self.expect(['{at: 9 s, fail: EIO, on: store.append, for: 2 s}', CRASH], KEEPS_7)
        # Flink then closes the file, which writes the buffer after all, unless it fails again.
        self.expect(['{fail: EIO, on: store.flush, nth: 2}', CRASH], KEEPS_14)
        self.expect(['{at: 9 s, fail: EIO, on: store.flush, for: 2 s}', CRASH], KEEPS_7)

    def test_a_failed_listing_fails_the_job_despite_a_restart_strategy(self):
        result = self.result([CRASH, '{at: 13 s, fail: EIO, on: store.list, for: 1 min}'],
                             '--set', 'config.restart-strategy.type=exponential-delay')
        self.assertEqual((result['job']['outcome'], result['job']['makespan_ns'],
                          result['job']['cause']['name']), ('failed', 22 * 10**9, 'STORAGE-DOWN'))

    def test_flink_runs_a_job_again_whose_result_it_cannot_write(self):
        fault = '{at: 13 s, fail: ENOSPC, for: 2 s}'
        self.expect([fault], (14 + 10 + 6 * 0.7, 6 * 0.7))
        self.expect([fault], (15, 0), '--set', 'profile=hardened')  # it waits

    def test_a_storage_that_never_returns_is_named_as_the_cause(self):
        job = self.result([CRASH, '{at: 9 s, freeze: storage, for: 1000 d}'])['job']
        self.assertEqual((job['outcome'], job['cause']['name']), ('hung', 'STORAGE-DOWN'))

    def test_the_capacity_holds_exactly_its_bytes(self):
        size = self.result([])['io']['event_store']['bytes']
        self.assertNotIn('ENOSPC', self.text('run', [], '--set', f'storage.capacity={size}b'))
        self.assertIn('fails with ENOSPC (storage.capacity',
                      self.text('run', [], '--set', f'storage.capacity={size - 1}b'))
        # Finishes 8 to 14 end at 70% of the log, and those before them at 35%.
        self.expect([CRASH], KEEPS_7, '--set', f'storage.capacity={size // 2}b')

    def test_every_counts_from_start_to_start(self):
        for count, times in ('all', 4), (2, 2):
            result = self.result([f'{{every: 3 s, count: {count}, freeze: storage, for: 1 s}}'])
            self.assertEqual(result['faults'][0]['times'], times)

    def test_an_object_store_is_not_asked_before_the_file_is_closed(self):
        self.assertIn("No operation was affected by 'fault-0'", self.text(
            'run', ['{at: 2 s, fail: EIO, for: 10 s}'], '--set', 'storage=s3'))

    def test_overlapping_faults_give_a_flush_the_time_that_stepping_through_them_gives(self):
        draw = random.Random(1)
        for _ in range(12):
            # Factor 0 stands for a freeze. All times are in milliseconds.
            faults = [(draw.randrange(4000, 7000), draw.randrange(1, 1500), draw.choice((0, 2, 5)))
                      for _ in range(4)]
            now, left = 5000, 1000.0
            while left > 1e-6:
                pace = 1.0
                for start, length, factor in faults:
                    pace *= 1 if not start <= now < start + length else 1 / factor if factor else 0
                now, left = now + 1, left - pace
            self.recoup('run', [
                f'{{at: {start} ms, for: {length} ms, '
                + (f'slow: storage, factor: {factor}}}' if factor else 'freeze: storage}')
                for start, length, factor in faults],
                '--set', 'storage.flush=1s', '--trace', 'trace.json')
            events = json.loads((self.folder / 'trace.json').read_text())['traceEvents']
            flush = next(one for one in events if one['name'] == 'flush' and one['ts'] >= 5e6)
            self.assertAlmostEqual((flush['ts'] + flush['dur']) / 1000, now, delta=2, msg=faults)


class Commands(Case):
    FAULTS = ['{name: disk, at: 9 s, fail: ENOSPC, for: 2 s}', CRASH]

    def test_run_explain_and_the_trace_name_the_fault_the_operation_and_the_error(self):
        sentence = "The event log's flush fails with ENOSPC ('disk'"
        text = self.text('run', self.FAULTS, '--trace', 'trace.json')
        self.assertIn(f'At 10 s: {sentence}', text)
        self.assertIn(f'0:10.0 {sentence}', self.text('explain', self.FAULTS))
        names = {one['name'] for one in
                 json.loads((self.folder / 'trace.json').read_text())['traceEvents']}
        self.assertLessEqual({'disk', 'flush', 'ENOSPC'}, names)

    def test_explain_gives_the_whole_outage_and_the_remedy(self):
        text = self.text('explain', [CRASH, '{at: 13 s, fail: EIO, for: 15 s}'], '--set',
                         'preset=standalone-zookeeper')
        self.assertIn('After an outage of 21 s,', text)
        self.assertIn('so the process exits (STORAGE-DOWN).', text)
        self.assertIn('STORAGE-DOWN Monitor the free space', text)

    def test_an_exhausted_capacity_says_what_is_assumed(self):
        for capacity, is_said in ('1kb', True), ('1gb', False):
            text = self.text('run', [], '--set', f'storage.capacity={capacity}')
            self.assertEqual("the job's result can still be written" in text, is_said)

    def test_an_error_at_the_nth_operation_is_one_fault(self):
        faults = ['{on: store.append, nth: 2, fail: ENOSPC, count: all}', CRASH]
        self.assertIn('after 2 faults, including a JobManager crash',
                      self.text('run', faults))
        self.assertIn("append fails with ENOSPC ('fault-0'", self.text('explain', faults))

    def test_they_stay_beside_a_failure_type(self):
        faults = ['{at: 9 s, fail: EIO, on: store.flush, for: 2 s}', CRASH,
                  '{when: {stage: work, finished: 10%}, slow: storage, factor: 1.5}',
                  '{every: 3 s, freeze: storage, for: 1 s}']
        result = self.result(faults, '--failure', 'shutdown')
        self.assertEqual([(one['kind'], one['target']) for one in result['faults']],
                         [('terminate', 'master'), ('store-error', 'store'), ('slow', 'store'),
                          ('freeze', 'store')])

    def test_a_swept_setting_does_not_move_the_fault(self):
        (self.folder / 'sweep.yaml').write_text(
            'version: 1\nname: stalls\nscenario: job.yaml\nreplications: 2\naxes:\n'
            '  - {path: faults.stall.for, values: [10 s, 20 s]}\n'
            '  - {path: flush-interval, values: [2 s, 5 s]}\n')
        self.recoup('sweep', ['{name: stall, at: 9 s, freeze: storage, for: 1 s}', CRASH],
                    '--db', 'sweep.db', file='sweep.yaml')
        with sqlite3.connect(self.folder / 'sweep.db') as db:
            durations = {row[0] for row in db.execute('SELECT job_makespan_ns FROM v_run')}
        # With flushes every 2 s, that at 8 s is the last one, and it keeps 11 finishes.
        self.assertEqual(durations, {round((start + left * 0.7) * 1e9)
                                     for start in (22, 32) for left in (9, 13)})

    def test_a_missed_bound_in_slot_time_is_shown_in_slot_time(self):
        text = self.text('run', self.FAULTS, '--set', 'expect={lost: {at-most: 1 slot-s}}')
        self.assertRegex(text, r'is 7\.1 slot-seconds, expected at most 1 slot-s')

    def test_bad_values_get_their_place_and_the_fix(self):
        for fault, column, fix in [
                ('{at: 1 s, slow: storage}', 15, "such as 'factor: 10'"),
                ('{at: 1 s, slow: storage, factor: 0.5}', 38, 'must be'),
                ('{at: 1 s, slow: master, factor: 2}', 21, 'storage'),
                ('{at: 1 s, freeze: storage, factor: 2}', 32, "requires 'slow'"),
                ('{at: 1 s, fail: EIO, count: 2}', 26, "use 'for'"),
                ('{at: 1 s, fail: EIO, on: store.read, nth: 2}', 42, 'already starts at a time'),
                ('{on: store.read, fail: EIO, for: 1 s}', 33, "start the fault with 'at'"),
                ('{on: store.read, freeze: storage}', 5, 'at, every, when or during'),
                ('{every: 1 ms, fail: EIO}', 13, 'at least 1 s'),
                ('{at: 1 s, freeze: storage, target: 0}', 32, 'TaskManager fault'),
                ('{on: store.write, fail: EIO}', 10, "did you mean 'store.append'")]:
            with self.subTest(fault):
                errors = self.recoup('run', [fault], codes=(2,)).stderr
                self.assertIn(f'job.yaml:15:{column}: ', errors)
                self.assertIn(fix, ' '.join(errors.split()))


class Checks(Case):
    def test_a_deposed_master_can_remove_a_file_before_its_successor_starts(self):
        (self.folder / 'zombie.yaml').write_text("""version: 1
name: zombie
profile: hardened
preset: kubernetes-standby
config: {execution.batch.job-recovery.enabled: true}
ha: {detect: 0 s}
cluster: {workers: 1, slots: 1}
master: {start: 8 s}
storage: {profile: s3, read: {uniform: {from: 0 s, to: 300 ms}}}
job:
  stages:
    - {name: s0, duration: 1 s, parallelism: 8, source: {batch-snapshot: true},
       coordinator: {state: 100 kb}}
    - {name: s1, duration: 1 s, parallelism: 1}
faults: [{at: 5%, kill: master}, {every: 20 s, count: 1, partition: master}]
""")
        done = subprocess.run([os.environ['RECOUP'], 'run', self.folder / 'zombie.yaml'],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_partitions_that_a_finished_job_released_are_no_violation(self):
        result = self.result(
            ['{at: 14.5 s, fail: ENOSPC, for: 1 s}'], '--set',
            'job.stages=[{name: a, parallelism: 1, duration: 1 s}, '
            '{name: b, parallelism: 1, duration: 14 s, inputs: [{from: a}]}]', '--set',
            'config.jobmanager.partition.release-during-job-execution=false')
        self.assertEqual(result['job']['lost_work_ns'], 15 * 10**9)
        self.assertTrue(all(finding['hazard'] for finding in result['findings']))


if __name__ == '__main__':
    unittest.main()
