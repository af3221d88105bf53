#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expired ZooKeeper sessions and YARN's attempts, against results that are calculated here."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

# The session ends 10 to 17 s after a pause begins, and the client is back 1 to 2 s after its end.
JOB = """version: 1
name: job
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  high-availability.zookeeper.client.session-timeout: 15 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  restart-strategy.type: exponential-delay
cluster: {workers: 2, slots: 1, deploy: 0 s}
master: {standby: false, restart: 5 s, replace: 20 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 4, duration: 20 s, output: 1 mb}
    - {name: reduce, parallelism: 20, duration: 1 min, inputs: [{from: map}]}
"""
PAUSE = '{at: 50 s, freeze: jobmanager, for: 110 s}'
YARN = ('preset=yarn-zookeeper', 'cluster.restart=10 s')
FOREVER = 'yarn.application-attempt-failures-validity-interval=-1'


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / 'job.yaml').write_text(JOB)

    def recoup(self, *words, codes=(0, 1)):
        done = subprocess.run([os.environ['RECOUP'], *words], cwd=self.folder, capture_output=True,
                              text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done.stdout

    def simulate(self, command, faults, sets, *options):
        return self.recoup(command, 'job.yaml', f'--set=faults=[{faults}]',
                           *(f'--set={one}' for one in sets), *options)

    def job(self, faults, *sets):
        return json.loads(self.simulate('run', faults, sets, '--format', 'json'))['job']

    def hangs(self, faults, *sets):
        """The share of the runs that hang."""
        runs = json.loads(self.simulate('run', faults, sets, '--runs', '400', '--format', 'json'))
        causes = [run['cause']['name'] for run in runs['runs'] if run['outcome'] == 'hung']
        self.assertLessEqual(set(causes), {'LEADER-LATCH'})
        return len(causes) / 400

    def lint(self, config, *options, codes=(0,)):
        (self.folder / 'config.yaml').write_text(config)
        return ' '.join(self.recoup('lint', '--config', 'config.yaml', *options,
                                    codes=codes).split())


SOUND = """high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.zookeeper.client.tolerate-suspended-connections: true
high-availability.storageDir: hdfs:///ha
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
pekko.remote-fork-join-executor.parallelism-max: 1
pekko.remote-fork-join-executor.parallelism-min: 1
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
"""


class LeaderLatch(Case):
    def test_the_job_hangs_if_a_check_falls_between_expiry_and_reconnection(self):
        short = '{at: 50 s, freeze: jobmanager, for: 30 s}'
        self.assertAlmostEqual(self.hangs(short), 18 / 60, delta=0.07)
        self.assertAlmostEqual(self.hangs(short, 'ha.container-check-interval=3 min'), 18 / 180,
                               delta=0.05)
        self.assertEqual(self.hangs(short, 'ha.container-check-interval=10 s'), 1)
        self.assertEqual(self.hangs('{at: 50 s, freeze: jobmanager, for: 9 s}'), 0)

    def test_only_flink_before_2_3_without_a_standby_or_yarn_is_affected(self):
        for fault in PAUSE, '{at: 50 s, partition: jobmanager, heals-after: 110 s}':
            for version in '1.20', '2.2':
                self.assertEqual(self.hangs(fault, f'profile=flink-{version}'), 1)
            for sets in ['profile=flink-2.3'], ['profile=hardened'], ['master.standby=true'], YARN:
                self.assertEqual(self.hangs(fault, *sets), 0, sets)

    def test_a_pause_during_a_recovery_has_the_same_effect(self):
        self.assertEqual(self.hangs(
            '{at: 50 s, kill: jobmanager}, {at: 75 s, freeze: jobmanager, for: 110 s}',
            'master.start=30 s'), 1)

    def test_a_server_that_is_down_removes_nothing(self):
        for tolerates in 'true', 'false':
            self.assertEqual(self.hangs(
                '{at: 50 s, restart: zookeeper, for: 110 s}',
                f'high-availability.zookeeper.client.tolerate-suspended-connections={tolerates}'),
                0)

    def test_a_restarted_process_recovers_the_finished_subtasks(self):
        for effect in 'kill', 'terminate':
            job = self.job(f'{PAUSE}, {{at: 5 min, {effect}: jobmanager}}')
            self.assertEqual((job['state'], job['tasks_rerun']), ('FINISHED', 0))

    def test_explain_names_the_rule_and_its_remedies(self):
        text = ' '.join(self.simulate('explain', PAUSE, []).split())
        for words in 'LEADER-LATCH', 'never became the leader again', 'Restart the JobManager':
            self.assertIn(words, text)

    def test_lint_notes_it_without_failing(self):
        self.assertIn('LEADER-LATCH', self.lint(SOUND, '--strict'))
        self.assertNotIn('LEADER-LATCH', self.lint(SOUND + 'execution.target: yarn-application\n'))


class Pauses(Case):
    def test_subtasks_that_run_on_are_lost_work(self):
        # Two subtasks have run for 18 s, and end when the TaskManagers hear of the expired session.
        for profile in 'flink-2.3', 'hardened':
            job = self.job('{at: 58 s, freeze: jobmanager, for: 110 s}', f'profile={profile}')
            self.assertAlmostEqual(job['lost_work_ns'] / 2e9, 18 + 13.5, delta=3.6)
            self.assertEqual(job['orphaned_ns'], 0)

    def test_subtasks_that_a_pause_resets_still_count_as_recovered(self):
        text = self.simulate('run', '{at: 50 s, freeze: jobmanager, for: 30 s}', [
            'heartbeat.timeout=20 s', 'high-availability.zookeeper.client.session-timeout=40 s',
            'profile=flink-2.3'])
        self.assertIn('4 of 4 finished subtasks', text)


class Yarn(Case):
    def state(self, effects, *sets):
        faults = ', '.join(f'{{at: {50 + 200 * i} s, {effect}: jobmanager}}'
                           for i, effect in enumerate(effects))
        job = self.job(faults, *YARN, *sets)
        return job['cause']['name'] if job['cause'] else job['state']

    def test_the_cluster_caps_the_attempts(self):
        many = 'yarn.application-attempts=10'
        self.assertEqual(self.state(['kill'] * 2, many), 'FINISHED')
        self.assertEqual(self.state(['kill'] * 2, many, FOREVER), 'YARN-ONCE')
        self.assertEqual(self.state(['kill'] * 2, many, FOREVER, 'master.max-attempts=3'),
                         'FINISHED')
        self.assertEqual(self.state(['kill'] * 3, many, FOREVER, 'master.max-attempts=3'),
                         'YARN-ONCE')

    def test_a_shutdown_counts_but_no_node_loss_or_preemption(self):
        for effect, state in (('terminate', 'YARN-ONCE'), ('node-loss', 'FINISHED'),
                              ('drain', 'FINISHED')):
            self.assertEqual(self.state([effect, 'kill'], FOREVER), state, effect)
            self.assertEqual(self.state([effect], 'yarn.application-attempts=1'), 'YARN-ONCE')

    def test_replacements_start_after_the_recovery_timeout(self):
        fast, slow = (self.job('{at: 50 s, terminate: jobmanager}', *YARN,
                               f'cluster.restart={seconds} s')['makespan_ns']
                      for seconds in (1, 40))
        self.assertAlmostEqual((slow - fast) / 1e9, 39, delta=0.01)

    def test_a_lost_node_expires_at_the_next_check(self):
        presets = json.loads(self.recoup('list', 'presets', '--format', 'json'))
        self.assertIn('{uniform: {from: 615 s, to: 815 s}}',
                      [row['value'] for row in presets if row['preset'] == 'yarn-zookeeper'])

    def test_lint_warns_of_the_cap_only_if_failures_count_for_long(self):
        config = SOUND + 'execution.target: yarn-application\nyarn.application-attempts: 10\n'
        self.assertNotIn('YARN-ONCE', self.lint(config, '--strict'))
        for interval in '-1', '3600000':
            text = self.lint(f'{config}{FOREVER.replace("=-1", ": " + interval)}\n')
            self.assertIn('warning YARN-ONCE', text)
            self.assertIn('yarn.resourcemanager.am.max-attempts in yarn-site.xml', text)

    def test_the_fix_for_one_attempt_names_the_cap(self):
        text = self.lint(SOUND + 'yarn.application-attempts: 1\n', codes=(1,))
        self.assertIn('grants only 2 attempts until its administrator raises', text)


if __name__ == '__main__':
    unittest.main()
