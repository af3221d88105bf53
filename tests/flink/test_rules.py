#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules of Flink that turn answers round, each asked as a user would ask.

Where a comment says "seen", real Flink gave the answer that is expected here; the others were read
in its classes.
"""
import json
import os
import pathlib
import statistics
import subprocess
import unittest

RULES = pathlib.Path(__file__).resolve().parent / 'rules'
RECOUP = os.environ['RECOUP']


def recoup(command, scenario, settings, *options):
    """A command for a scenario of this folder, with values set as by --set."""
    sets = [word for path, value in settings.items() for word in ('--set', f'{path}={value}')]
    return subprocess.run([RECOUP, command, RULES / f'{scenario}.yaml', '--format', 'json', *sets,
                           *options], capture_output=True, text=True, check=False)


def run(scenario, settings=None, seed=1):
    """The result of a run."""
    done = recoup('run', scenario, settings or {}, '--seed', str(seed))
    assert done.stdout.startswith('{'), done.stderr
    return json.loads(done.stdout)


def state(scenario, settings=None):
    return run(scenario, settings)['job']['state']


def kept(result):
    """Finished subtasks that the only failover kept, and those that it forgot."""
    failover, = result['failovers']
    return failover['finished_recovered'], failover['finished_forgotten']


class LostWorkers(unittest.TestCase):
    def test_inputs_that_were_read_may_go(self):  # seen
        job = run('holder')['job']
        self.assertEqual((job['state'], job['attempts']), ('FINISHED', 9))

    def test_inputs_that_are_being_read_may_not(self):  # seen
        self.assertEqual(state('holder', {'job.stages.build.reading': '3 min'}), 'FAILED')

    def test_each_failed_task_counts(self):  # seen
        for attempts, expected in ((1, 'FAILED'), (4, 'FAILED'), (5, 'FINISHED')):
            self.assertEqual(expected, state('tasks', {
                'restart-strategy.type': 'fixed-delay',
                'restart-strategy.fixed-delay.attempts': attempts}), attempts)
            self.assertEqual(expected, state('tasks', {
                'restart-strategy.type': 'failure-rate',
                'restart-strategy.failure-rate.max-failures-per-interval': attempts}), attempts)

    def test_exponential_delay_merges_them(self):  # seen
        self.assertEqual('FINISHED', state('tasks', {
            'restart-strategy.type': 'exponential-delay',
            'restart-strategy.exponential-delay.attempts-before-reset-backoff': 1}))

    def test_its_death_and_the_missing_inputs_are_two_failures(self):  # seen
        for attempts, expected in ((1, 'FAILED'), (2, 'FINISHED')):
            self.assertEqual(expected, state('both', {
                'restart-strategy.fixed-delay.attempts': attempts}), attempts)


class Sources(unittest.TestCase):
    def test_readers_pull_their_splits(self):  # seen
        result = run('splits')
        self.assertEqual(kept(result), (0, 0))
        self.assertEqual(result['lost_work_by_cause']['running-at-crash']['attempts'], 3)

    def test_with_fixed_shares_the_first_wave_is_done(self):
        self.assertEqual(kept(run('splits', {'job.stages.files.source.assignment': 'fixed'})),
                         (3, 0))

    def test_which_connectors_have_batch_snapshots(self):  # seen: filesystem
        for connector, snapshots in (('filesystem', True), ('hive', True), ('hybrid', True),
                                     ('hive-pruned', False), ('kafka', False)):
            result = run('waves', {'job.stages.scan.source.connector': connector})
            self.assertEqual(kept(result)[0] > 0, snapshots, connector)


class Snapshots(unittest.TestCase):
    def test_the_first_one_waits_for_the_uptime_of_the_host(self):  # seen
        for uptime, expected in (('1 min', 0), ('2 min', 1), ('30 d', 1)):  # 90 s later it is due
            result = run('waves', {'faults.0.at': '2 min', 'master.uptime': uptime})
            self.assertEqual(kept(result)[0], expected, uptime)


class Configurations(unittest.TestCase):
    def test_an_explicit_default_scheduler_records_nothing(self):  # seen
        for scheduler, expected in (('AdaptiveBatch', 12), ('Adaptive', 12), ('Default', 0)):
            settings = {'jobmanager.scheduler': scheduler}
            self.assertEqual(kept(run('crash', settings))[0], expected, scheduler)
            warned = 'logs no events' in recoup('run', 'crash', settings).stderr
            self.assertEqual(warned, expected == 0, scheduler)

    def test_recovery_needs_a_directory(self):  # seen
        done = recoup('run', 'crash', {'config-file': RULES / 'no-directory.yaml'})
        self.assertIn('submission-rejected', done.stdout)

    def test_older_names_count(self):
        for key, name in (('recovery.zookeeper.client.session-timeout',
                           'high-availability.zookeeper.client.session-timeout'),
                          ('taskmanager.maxRegistrationDuration',
                           'taskmanager.registration.timeout'),
                          ('pekko.ask.timeout', 'taskmanager.slot.timeout')):
            done = recoup('lint', 'crash', {f'config.{key}': '25 s'})
            values = {one['path']: one['value'] for one in json.loads(done.stdout)['values']}
            self.assertEqual(values[f'config.{name}'], '25 s', key)

    def test_what_flink_refuses_is_refused(self):
        exponential = 'restart-strategy.exponential-delay'
        for key, value in ((f'{exponential}.attempts-before-reset-backoff', 0),
                           (f'{exponential}.backoff-multiplier', 1),
                           (f'{exponential}.initial-backoff', '1 h'),
                           ('job-event.store.write-buffer.size', '2 gb'),
                           ('job-event.store.write-buffer.flush-interval', '1 us')):
            done = recoup('run', 'crash', {'restart-strategy.type': 'exponential-delay',
                                           f'config.{key}': value})
            self.assertEqual(done.returncode, 2, key)
            self.assertIn(key.rpartition('.')[2], done.stderr)

    def test_a_heartbeat_may_be_as_long_as_its_timeout(self):
        self.assertEqual(state('crash', {'heartbeat.interval': '50 s'}), 'FINISHED')

    def test_the_least_common_keys_are_known(self):
        for key in ('client.simulated-session-expiration-percent', 'path.execution-plans',
                    'path.applications'):
            self.assertEqual('FINISHED', state('crash', {
                'profile': 'flink-2.3', f'config.high-availability.zookeeper.{key}': 1}), key)


class Costs(unittest.TestCase):
    def test_who_spreads_tasks_is_told_that_it_counts(self):
        for key, value in (('cluster.evenly-spread-out-slots', 'true'),
                           ('taskmanager.load-balance.mode', 'SLOTS')):
            done = recoup('run', 'crash', {f'config.{key}': value})
            self.assertIn('does not model it', done.stderr)


class Registrations(unittest.TestCase):
    # The next master leads 110.1 s after the start, and a worker takes 2 s to register with it.
    slow = {'master.start': '2 s', 'cluster.reconnect': '2 s',
            'high-availability.zookeeper.client.session-timeout': '40 s',
            'cluster.registration.initial-timeout': '30 s',
            'execution.batch.job-recovery.previous-worker.recovery.timeout': '5 min'}

    def test_patience_lets_no_worker_be_asked_twice(self):  # seen, with 12 workers
        many = {'cluster.workers': 50, 'cluster.slots': 1, 'job.stages.scan.parallelism': 50,
                'job.stages.join.parallelism': 50}
        for timeout, some_fail in (('100 ms', True), ('10 s', False)):
            many['cluster.registration.initial-timeout'] = timeout
            runs = json.loads(recoup('run', 'crash', many, '--runs', '200').stdout)['runs']
            self.assertEqual(any(one['state'] == 'FAILED' for one in runs), some_fail, timeout)

    def waited(self, hangs, key, pause):
        """Seconds that the next master waits for its workers while something hangs for 22 s."""
        faults = f'[{{at: 70 s, kill: master}}, {{at: 111 s, freeze: {hangs}, for: 22 s}}]'
        settings = {**self.slow, f'cluster.registration.{key}': pause, 'faults': faults}
        return round(run('crash', settings)['failovers'][0]['phases']['wait_workers'] / 1e9)

    def test_a_worker_pauses_when_it_cannot_reach_its_leader(self):
        # It tries for 10 s, pauses, and tries again; the leader answers 23 s after it was seen.
        for pause, expected in (('10 s', 23), ('30 s', 40), ('1 min', 70)):
            self.assertEqual(self.waited('master', 'error-delay', pause), expected, pause)

    def test_a_worker_pauses_when_its_leader_could_not_reach_it(self):
        for pause, expected in (('0 s', 23), ('10 s', 33), ('1 min', 83)):
            self.assertEqual(self.waited('worker', 'refused-registration-delay', pause), expected,
                             pause)


class Parallelism(unittest.TestCase):
    def joins(self, megabytes, settings=None):
        output = f'{megabytes * 1024 // 10} kb'  # of each of the 10 subtasks before
        return run('auto', {'job.stages.scan.output': output, **(settings or {})}
                   )['job']['tasks'] - 10

    def test_whole_subpartitions_are_packed(self):  # Flink's own class was asked
        for megabytes, expected in ((160, 11), (500, 32), (690, 64), (1000, 64), (1100, 128),
                                    (1600, 128), (3000, 128)):
            self.assertEqual(self.joins(megabytes), expected, megabytes)

    def test_pointwise_inputs_are_divided(self):
        pointwise = {'job.stages.join.inputs': '[{from: scan, exchange: pointwise}]'}
        self.assertEqual(self.joins(1100, pointwise), 69)

    def test_the_default_parallelism_is_the_bound_unless_one_is_given(self):  # seen
        default = {'parallelism.default': 16}
        most = {'execution.batch.adaptive.auto-parallelism.max-parallelism': 64}
        self.assertEqual(self.joins(1100, default), 16)
        self.assertEqual(self.joins(1100, default | most), 64)


class Elections(unittest.TestCase):
    def test_a_restart_of_zookeeper_costs_a_leadership_and_no_finished_work(self):  # seen
        result = run('crash', {'faults': '[{at: 70 s, restart: zookeeper, for: 10 s}]'})
        phases = result['failovers'][0]['phases']
        self.assertEqual(kept(result), (12, 0))
        self.assertEqual(phases['detect'], 0)
        self.assertTrue(10 <= phases['elect'] / 1e9 <= 12, phases)  # clients try every 1 to 2 s

    def test_a_master_that_wakes_up_takes_the_workers_from_the_next_one(self):  # seen
        for lasts, expected in (('20 s', 'FINISHED'), ('1 min', 'FAILED'), ('10 min', 'FINISHED')):
            faults = f'[{{at: 70 s, freeze: master, for: {lasts}}}]'
            self.assertEqual(state('crash', {'faults': faults}), expected, lasts)

    def test_a_leader_may_tolerate_a_closed_connection(self):
        tolerant = {'high-availability.zookeeper.client.tolerate-suspended-connections': 'true'}
        for down, failovers in (('10 s', 0), ('50 s', 1)):
            faults = f'[{{at: 70 s, restart: zookeeper, for: {down}}}]'
            self.assertEqual(len(run('crash', {**tolerant, 'faults': faults})['failovers']),
                             failovers, down)

    def test_an_orderly_stop_costs_finished_work_unless_all_is_one_process(self):  # seen
        stop = {'faults': '[{at: 70 s, terminate: master}]'}
        self.assertEqual(kept(run('crash', stop)), (0, 12))
        self.assertEqual(kept(run('crash', {**stop, 'ha': '{detect: 1 s}'})), (12, 0))

    def without_a_leader(self, settings, seeds=60):
        """Seconds from a master's death until another one leads, by seed."""
        found = []
        for seed in range(1, seeds + 1):
            phases = run('crash', settings, seed)['failovers'][0]['phases']
            found.append((phases['detect'] + phases['elect']) / 1e9)
        return found

    def test_contenders_for_a_lease_wait_5_to_11_s_between_tries(self):
        seconds = self.without_a_leader({'preset': 'kubernetes-standby', 'storage': 'hdfs'}, 100)
        self.assertGreaterEqual(min(seconds), 10)
        self.assertGreater(max(seconds), 20)
        self.assertLess(max(seconds), 26)
        self.assertAlmostEqual(statistics.mean(seconds), 16.7, delta=1.2)

    def test_zookeeper_grants_2_to_20_ticks(self):  # seen
        timeout = 'high-availability.zookeeper.client.session-timeout'
        self.assertEqual(self.without_a_leader({timeout: '1 s'}),
                         self.without_a_leader({timeout: '4 s'}))
        self.assertEqual(self.without_a_leader({timeout: '1 min'}),
                         self.without_a_leader({timeout: '40 s'}))

    def test_a_session_outlives_its_timeout_up_to_the_next_tick(self):  # seen
        seconds = self.without_a_leader(
            {'high-availability.zookeeper.client.session-timeout': '10 s'})
        self.assertGreater(max(seconds), 10)
        self.assertLess(max(seconds), 12)


if __name__ == '__main__':
    unittest.main()
