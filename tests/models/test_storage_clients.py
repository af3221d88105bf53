#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Storage faults through the clients of HDFS and S3, against results that are calculated here."""
import json
import re
import unittest

from test_storage_faults import CRASH, KEEPS_7, KEEPS_14, Case

OPERATIONS = 'mkdir list create append flush sync close read remove'.split()
# The first stage ends at 7 s, which closes its file. The second one finishes at 11, 15 and 19 s.
TWO_STAGES = ('--set', 'job.stages=[{name: a, parallelism: 10, duration: 700 ms}, '
              '{name: b, parallelism: 3, duration: 4 s, inputs: [{from: a}]}]')


def storage(profile, *keys):
    """The profile without its latencies, so that times can be calculated."""
    keys = [f'profile: {profile}', 'bandwidth: 1000000 gb/s', *keys,
            *(f'{name}: 0 s' for name in OPERATIONS)]
    return '--set', f'storage={{{", ".join(keys)}}}'


HDFS, S3 = storage('hdfs'), storage('s3')


class Hdfs(Case):
    INCIDENTS = 'fail: ENOSPC', 'fail: safe-mode', 'freeze: namenode'

    def test_an_open_file_is_flushed_until_its_block_ends(self):
        for incident in self.INCIDENTS:
            with self.subTest(incident):
                faults = [f'{{at: 9 s, {incident}, for: 4 s}}', CRASH]
                self.expect(faults, KEEPS_14, *HDFS)
                self.expect(faults, KEEPS_7, *storage('hdfs', 'block-size: 1 kb'))

    def test_a_close_sends_its_bytes_without_the_namenode(self):
        for incident in self.INCIDENTS:
            with self.subTest(incident):
                self.assertIn('Recovered 10 of 12 ', self.text(
                    'run', [f'{{at: 6 s, {incident}, for: 12 s}}', '{at: 17 s, kill: master}'],
                    *HDFS, *TWO_STAGES))

    def test_a_successor_exits_in_safe_mode_and_waits_for_a_namenode(self):
        result = self.expect([CRASH, '{at: 13 s, fail: safe-mode, for: 15 s}'],
                             (KEEPS_14[0] + 11, KEEPS_14[1]), *HDFS, '--set',
                             'preset=standalone-zookeeper')
        self.assertEqual(result['faults'][1]['job_loads'], 3)
        self.expect([CRASH, '{at: 13 s, freeze: namenode, for: 15 s}'],
                    (KEEPS_14[0] + 9, KEEPS_14[1]), *HDFS)

    def test_the_client_gives_up_after_three_minutes(self):
        for incident in 'freeze: namenode', 'freeze: storage', 'fail: ETIMEDOUT':
            for length, timeouts in (186, 0), (187, 1):  # the successor asks at 19 s
                result = self.result([CRASH, f'{{at: 13 s, {incident}, for: {length} s}}'], *HDFS)
                self.assertEqual(result['faults'][1]['client_timeouts'], timeouts)

    def test_a_quota_reserves_a_block_for_each_replica(self):
        for keys, fits in ((['capacity: 383 mb'], False), (['capacity: 385 mb'], True),
                           (['capacity: 383 mb', 'replication: 2'], True),
                           (['capacity: 385 mb', 'block-size: 256 mb'], False)):
            self.assertEqual('ENOSPC' not in self.text('run', [], *storage('hdfs', *keys)), fits)
        self.assertIn('Recovered 0 of 17 ',
                      self.text('run', [CRASH], *storage('hdfs', 'capacity: 200 mb')))

    def test_the_file_of_a_crashed_writer_keeps_its_block_until_the_lease_expires(self):
        for capacity, detect, fits in (767, 7, False), (769, 7, True), (385, 1200, True):
            text = self.text('run', [CRASH], *storage('hdfs', f'capacity: {capacity} mb'),
                             '--set', f'ha.detect={detect}s')
            self.assertEqual('ENOSPC' not in text, fits, text)

    def test_a_complete_log_without_a_result_is_blamed_on_the_storage(self):
        job = self.result(['{at: 13 s, freeze: namenode, for: 4 min}'], *HDFS)['job']
        self.assertEqual((job['outcome'], job['cause']['name']), ('hung', 'STORAGE-DOWN'))

    def test_the_wait_for_the_time_limit_is_no_phase_of_a_failover(self):
        text = ' '.join(self.text('run', ['{at: 13 s, freeze: namenode, for: 4 min}'],
                                  *HDFS).split())
        self.assertIn('Failover did not end; completed phases: detection 7 s', text)
        self.assertNotIn('redeployment', text)
        text = self.text('run', ['{at: 13 s, freeze: namenode, for: 4 min}'], *HDFS, '--verbose')
        self.assertIn('at 3 min 14 s did not end recovered 20 kept, 0 lost', text)
        self.assertNotIn('redeployment', text)

    def test_a_failover_without_a_recovery_leaves_its_subtasks_to_the_next(self):
        text = self.text('run', [CRASH, '{at: 13 s, freeze: namenode, for: 4 min}'], *HDFS,
                         '--verbose')
        self.assertRegex(text, 'failed 17 left to the next failover .* recovered 14 kept, 3 lost')

    def test_only_the_last_failover_is_said_not_to_end(self):
        text = self.text('run', [CRASH, '{at: 24 s, kill: master}'], '--set', 'stop-at=26s')
        self.assertIn('Failover the last of 2 did not end; completed phases: detection 7 s', text)

    def test_a_job_without_a_successor_does_not_run_again(self):
        text = self.text('run', ['{at: 13 s, freeze: namenode, for: 20 min}'], *HDFS,
                         '--set', 'master={restart: never, standby: false}')
        self.assertIn('so the process exits', text)

    def test_a_short_time_limit_is_named(self):
        self.assertIn('Raise stop-at', self.text(
            'run', ['{at: 13 s, freeze: namenode, for: 2 min}'], *HDFS, '--set', 'stop-at=1min'))
        for limit, is_short in ('10s', True), ('15s', False):
            options = '--set', f'stop-at={limit}'
            self.assertEqual('a share of the time until the limit' in self.text(
                'run', ['{at: 50%, kill: master}'], *options), is_short)
        advice = self.text('advise', [], '--set', 'stop-at=10s', '--no-tune')
        self.assertIn('stop-at', advice.partition('Mean of all')[0])

    def test_storage_effects_are_in_the_order_of_their_times(self):
        text = self.text('run', ['{at: 13 s, freeze: namenode, for: 4 min}'], *HDFS)
        self.assertEqual(re.findall(r'At ([^:,]+): The (event log|write|new)', text),
                         [('14 s', 'event log'), ('14 s', 'write'), ('3 min 21 s', 'new')])

    def test_only_a_quota_leaves_an_empty_result(self):
        full = '{at: 13 s, fail: ENOSPC, for: 2 s}'
        text = self.text('run', [full], *HDFS)
        self.assertIn('FAILED', text)
        self.assertIn('STORAGE-DOWN. At 14 s, the finished job left an empty result file', text)
        self.assertIn('JOBID_DIRTY.json, delete it', text)
        self.expect([full], (15, 0), *HDFS, '--set', 'profile=hardened')
        for error in 'EIO', 'EACCES':
            self.expect([full, f'{{at: 13 s, fail: {error}, for: 2 s}}'],
                        (14 + 10 + 6 * 0.7, 6 * 0.7), *HDFS)


class ObjectStore(Case):
    def close(self, faults, *options):
        """When the close that begins at 7 s ends, and whether it fails."""
        self.recoup('run', faults, *options, *TWO_STAGES, '--trace', 'trace.json')
        events = json.loads((self.folder / 'trace.json').read_text())['traceEvents']
        close = next(one for one in events if one['name'] == 'close')
        return (close['ts'] + close['dur']) / 1e6, close['args']['error'] != 0

    def test_transient_errors_wait_within_the_budget(self):
        short = storage('s3', 'client-timeout: 3 s')
        for error in 'EIO', 'ETIMEDOUT':
            fault = f'{{at: 6 s, fail: {error}, for: 5 s}}'
            self.assertEqual(self.close([fault], *S3), (11, False))
            self.assertEqual(self.close([fault], *short), (10, True))
        self.assertEqual(self.close(['{at: 6 s, fail: EIO, for: 3 s}',
                                     '{at: 8 s, freeze: storage, for: 3 s}'], *short), (10, True))

    def test_a_denied_request_fails_at_once(self):
        self.assertEqual(self.close(['{at: 6 s, fail: EACCES, for: 5 s}'], *S3), (7, True))

    def test_the_job_runs_again_only_if_the_client_gives_up_on_its_result(self):
        faults = ['{at: 13 s, fail: ETIMEDOUT, for: 5 s}']
        self.expect(faults, (14, 0), *S3)
        short = storage('s3', 'client-timeout: 3 s')
        self.expect(faults, (17 + 10 + 14, 14), *short)
        self.assertIn('The client gives up at 17 s, so the job runs again',
                      self.text('run', faults, *short))

    def test_faults_still_strike_while_the_result_waits(self):
        outage = '{at: 13 s, fail: EIO, for: 3 s}'
        self.expect([outage], (16, 0), *S3, '--set', 'profile=hardened')
        self.expect([outage, '{at: 15 s, kill: master}'], (15 + 10 + 14, 14), *S3)
        self.expect([outage, '{at: 15 s, fail: EIO, for: 3 s}'], (17 + 10 + 14, 14),
                    *storage('s3', 'client-timeout: 3 s'))


class Errors(Case):
    def test_a_namenode_fault_names_the_fault_for_another_storage(self):
        azure = (*HDFS, '--set', 'config.high-availability.storageDir=abfs://c@a/ha')
        for fault, column, fix in [('{at: 1 s, fail: safe-mode}', 21, "use 'fail: ENOSPC'"),
                                   ('{at: 1 s, freeze: namenode}', 23, "use 'freeze: storage'")]:
            for options in (), S3, azure:
                errors = self.recoup('run', [fault], *options, codes=(2,)).stderr
                self.assertIn(f'job.yaml:15:{column}: ', errors)
                self.assertIn(fix, ' '.join(errors.split()))

    def test_safe_mode_needs_a_time_and_blocks_need_hdfs(self):
        self.assertIn("with 'at'", self.recoup(
            'run', ['{on: store.close, fail: safe-mode}'], *HDFS, codes=(2,)).stderr)
        self.assertIn('only HDFS has blocks', self.recoup(
            'run', [], *storage('s3', 'replication: 2'), codes=(2,)).stderr)


if __name__ == '__main__':
    unittest.main()
