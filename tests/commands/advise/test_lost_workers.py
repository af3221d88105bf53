#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lost, frozen and vanished TaskManagers: what they cost, and what Recoup advises against them."""
import collections
import json
import pathlib
import re
import statistics
import sys
import unittest

from support import Case, unwrapped

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

# Three stages of 100 s, each with one subtask on each of four TaskManagers.
CHAIN = """version: 1
name: chain
profile: flink-1.20
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
cluster: {workers: 4, slots: 1, deploy: 0 s, restart: 5 s}
job:
  stages:
    - {name: a, parallelism: 4, duration: 100 s, output: 3 mb}
    - {name: b, parallelism: 4, duration: 100 s, output: 2 mb, inputs: [{from: a}]}
    - {name: c, parallelism: 4, duration: 100 s, inputs: [{from: b}]}
"""
# The first wave of a recorded source has read all splits.
RECORDED = """version: 1
name: recorded
profile: flink-1.20
config: {restart-strategy.type: exponential-delay}
cluster: {workers: 4, slots: 1, deploy: 0 s, restart: 1 s, exit-notice: 0 s}
job:
  stages:
    - name: scan
      parallelism: 16
      source: {connector: %s, splits: 400, assignment: fixed}
      duration: {values: [[4, 100 s], [12, 1 s]]}
      variation: 1%%
    - {name: sink, parallelism: 4, duration: 100 s, inputs: [{from: scan}]}
"""
REMOTE = 'shuffle-service-factory.class=org.example.RemoteShuffleServiceFactory'
KEEP = 'jobmanager.partition.release-during-job-execution=false'
CONNECT = 'taskmanager.network.netty.client.connectTimeoutSec'
TOLERATE = 'high-availability.zookeeper.client.tolerate-suspended-connections'
RESTART = 'restart-strategy.type=exponential-delay'
MIB = 1 << 20


class Workers(Case):
    def setUp(self):
        super().setUp()
        self.user.write('chain.yaml', CHAIN)

    def result(self, fault, *sets, name='chain.yaml'):
        words = [word for value in (*sets, f'faults=[{fault}]') for word in ('--set', value)]
        done = self.user.run('run', name, *words, '--format', 'json', codes=(0, 1))
        return json.loads(done.stdout)

    def delay_s(self, fault, *sets, name='chain.yaml'):
        job = self.result(fault, *sets, name=name)['job']
        self.assertEqual(job['state'], 'FINISHED')
        return job['delay_ns'] / 1e9

    def reruns(self, fault, *sets):
        return self.result(fault, *sets)['job']['tasks_rerun']


class Partitions(Workers):
    def test_a_remote_service_keeps_them(self):
        for fault in ('kill: worker', 'node-loss: worker', 'drain: worker'):
            fault = f'{{at: 205 s, {fault}}}'
            self.assertEqual(self.reruns(fault), 8, fault)
            self.assertEqual(self.reruns(fault, REMOTE), 0, fault)
            self.assertLess(self.delay_s(fault, REMOTE), 120, fault)

    def test_other_services_are_not_trusted(self):
        fault = '{at: 205 s, kill: worker}'
        self.assertEqual(self.reruns(fault, 'shuffle-service-factory.class=my.Factory'), 8)
        for policy, reruns in ('ALWAYS', 8), ('AUTO', 0):
            self.user.write('config.yaml', REMOTE.replace('=', ': ') + '\n'
                            f'celeborn.client.flink.shuffle.fallback.policy: {policy}\n')
            self.assertEqual(self.reruns(fault, 'config-file=config.yaml', RESTART), reruns)

    def test_kept_partitions_spare_the_first_stage_and_take_disk(self):
        for profile in ('flink-1.20', 'flink-2.3', 'hardened'):
            self.assertEqual(self.reruns('{at: 205 s, kill: worker}', KEEP, f'profile={profile}'),
                             5, profile)
        longer = CHAIN.replace('100 s, inputs: [{from: b}]}', '100 s, output: 1 mb, inputs: [{from:'
                               ' b}]}\n    - {name: d, parallelism: 4, duration: 1 s, inputs: '
                               '[{from: c}]}')
        self.user.write('longer.yaml', longer)
        for sets, peak in ((), 5), ((KEEP,), 6), ((REMOTE,), 0):
            result = self.result('', *sets, name='longer.yaml')
            self.assertEqual(result['taskmanager']['shuffle_peak_bytes'], peak * MIB)

    def test_no_command_suggests_removing_the_service(self):
        name = self.user.write('config.yaml', REMOTE.replace('=', ': ') +
                               '\nexecution.batch.job-recovery.enabled: true\n')
        finding = self.user.lint(name)['REMOTE-SHUFFLE']
        self.assertEqual(finding['severity'], 'warning')
        self.assertNotIn('remove', finding['remedy'].lower())


class Detection(Workers):
    def test_the_platform_reports_a_crash(self):
        fault = '{at: 50 s, kill: worker}'
        self.assertGreater(self.delay_s(fault), 60)
        for sets in ['cluster.exit-notice=1 s'], ['preset=yarn-zookeeper']:
            self.assertLess(self.delay_s(fault, *sets), 57)

    def test_only_native_kubernetes_does(self):
        for mode, is_fast in ('native', True), ('standalone', False):
            self.user.write('cluster.yaml', 'apiVersion: flink.apache.org/v1beta1\nkind: '
                            f'FlinkDeployment\nspec: {{flinkVersion: v1_20, mode: {mode}, '
                            'taskManager: {replicas: 4}, flinkConfiguration: {rest.port: "1"}}\n')
            fault = '{at: 50 s, kill: worker}'
            delay_s = self.delay_s(fault, 'config-file=cluster.yaml', RESTART)
            self.assertEqual(delay_s < 57, is_fast, mode)

    def test_readers_wait_for_a_frozen_taskmanager(self):
        for at in '205 s', '195 s':
            self.assertGreater(self.delay_s(f'{{at: {at}, freeze: worker, for: 2 h}}'), 7100)
        fault = '{at: 205 s, freeze: worker, for: 2 h}'
        self.assertLess(self.delay_s(fault, 'cluster.exit-notice=1 s'), 400)
        self.assertLess(self.delay_s(fault, REMOTE), 200)
        self.assertAlmostEqual(self.delay_s('{at: 205 s, freeze: worker, for: 20 s}'), 20, 0)

    def test_a_recorded_source_pools_its_reruns(self):
        # The lost TaskManager had one full subtask and three empty ones.
        fault = '{at: 108 s, kill: worker, target: 0}'
        delays = [self.delay_s(fault, name=self.user.write('job.yaml', RECORDED % connector))
                  for connector in ('filesystem', 'kafka')]
        self.assertLess(delays[0], 70)
        self.assertGreater(delays[1], 100)


class Nodes(Workers):
    FAULT = '{at: 205 s, node-loss: worker}'

    def test_an_open_connection_waits_for_tcp(self):
        # No replacement comes, so no reader opens a new connection.
        sets = ('cluster.restart=never',)
        long = self.delay_s(self.FAULT, *sets)
        self.assertAlmostEqual(long - self.delay_s(self.FAULT, *sets, 'cluster.tcp-retries=8'),
                               924.6 - 102.2, 0)
        self.assertEqual(long, self.delay_s(self.FAULT, *sets, f'{CONNECT}=20'))

    def test_a_new_connection_waits_for_the_connect_timeout(self):
        self.assertAlmostEqual(
            self.delay_s(self.FAULT) - self.delay_s(self.FAULT, f'{CONNECT}=20'), 100, 0)
        screen = self.user.run('run', 'chain.yaml', '--fault', self.FAULT).stdout
        self.assertIn('SILENT-HOST', screen)

    def test_a_node_fault_takes_all_its_taskmanagers(self):
        def lost(fault, *sets):
            causes = self.result(f'{{at: 50 s, {fault}}}', *sets)['lost_work_by_cause']
            return causes['worker-failure']['attempts']
        self.assertEqual(lost('drain: taskmanager'), 1)
        self.assertEqual(lost('node-loss: taskmanager, workers: 3'), 3)
        self.assertEqual(lost('drain: worker', 'cluster.workers-per-node=2'), 2)
        self.assertEqual(lost('node-loss: worker, target: 1', 'cluster.workers-per-node=3'), 3)
        self.assertEqual(lost('node-loss: worker, target: 3', 'cluster.workers-per-node=3'), 1)
        self.assertEqual(lost('kill: worker', 'cluster.workers-per-node=2'), 1)
        done = self.user.run('run', 'chain.yaml', '--fault', '{at: 1 s, drain: worker, workers: 0}',
                             codes=(2,))
        self.assertIn('workers must be at least 1', done.stderr)

    def test_a_new_baseline_has_the_type_and_an_old_one_keeps_six(self):
        # A restarted subtask then reuses an open connection, which TCP ends.
        chain = CHAIN.replace('inputs:', 'reading: 10 s, inputs:')
        self.user.write('chain.yaml', chain)
        self.user.run('bless', 'chain.yaml', '--runs', 30, '--why', 'first')
        path = next(self.user.folder.glob('**/baselines/chain.yaml'))
        text = path.read_text()
        self.user.write('chain.yaml', chain.replace('slots: 1,', 'slots: 1, tcp-retries: 30,'))
        self.assertIn('TaskManager node loss',
                      self.user.run('check', 'chain.yaml', codes=(1,)).stdout)
        later_keys = 'passed-as|scenario-file|not-simulated|wrong-output-causes'
        old = re.sub(rf'(?m)^({later_keys}): .*\n', '', text[:text.index('  worker-node-lost:')])
        old = re.sub(r', bad-runs: .*model: \d+|file-values:\n(  .*\n)*', '', old)
        path.write_text(old.replace('version: 9', 'version: 4')
                        .replace('own-outcome: finished', 'expectations-met: true'))
        self.user.run('check', 'chain.yaml', codes=(4,))


class Leadership(Workers):
    NO_RESTART = 'restart-strategy.type=none'

    def test_a_pause_fails_starting_subtasks(self):
        sets = (self.NO_RESTART, 'cluster.deploy=4 s', 'ha={detect: 5 min}')
        for at in '105 s', '210 s':
            fault = f'{{at: {at}, freeze: master, for: 18 s}}'
            job = self.result(fault, *sets)['job']
            self.assertEqual((job['state'], job['cause']['event']),
                             ('FAILED', 'start-report-timed-out'))
            self.assertLess(self.delay_s(fault, *sets, 'pekko.ask.timeout=40 s'), 1)

    def test_a_pause_spares_sources_without_requests(self):
        for connector, state in ('kafka', 'FINISHED'), ('filesystem', 'FAILED'):
            name = self.user.write('job.yaml', RECORDED % connector)
            result = self.result('{at: 20 s, freeze: master, for: 18 s}', self.NO_RESTART,
                                 'ha={detect: 5 min}', name=name)
            self.assertEqual(result['job']['state'], state)

    def test_on_yarn_a_step_down_stops_the_taskmanagers(self):
        yarn = ('preset=yarn-zookeeper', 'execution.batch.job-recovery.enabled=true')
        for fault in ('restart: zookeeper, for: 2 s', 'freeze: master, for: 35 s'):
            fault = f'{{at: 250 s, {fault}}}'
            self.assertEqual(self.reruns(fault, *yarn), 8, fault)
            job = self.result(fault, *yarn, 'yarn.application-attempts=1')['job']
            self.assertEqual(job['cause']['name'], 'YARN-ONCE')
        fault = '{at: 250 s, restart: zookeeper, for: 2 s}'
        self.assertEqual(self.delay_s(fault, *yarn, f'{TOLERATE}=true'), 0)

    def test_there_it_is_a_fix_to_tolerate_a_break(self):
        for line, is_reported in ('yarn.application.name: x\n', True), ('', False):
            name = self.user.write('config.yaml', f'{line}high-availability.type: zookeeper\n')
            self.assertEqual('ZOOKEEPER-BREAK' in self.user.lint(name), is_reported)


class Variation(Workers):
    def test_a_run_has_one_scheduling_delay_that_is_no_work(self):
        done = self.user.json('run', 'chain.yaml', '--runs', 50, '--set',
                              'job.scheduling-delay={exponential: {mean: 2 s}}')
        usual = self.user.json('run', 'chain.yaml')['job']['makespan_ns']
        # The three stages make three waves.
        delays = [(run['metrics']['job_makespan_ns'] - usual) / 3e9 for run in done['runs']]
        self.assertLess(delays[0], 0.001)
        self.assertAlmostEqual(statistics.mean(delays), 2, delta=0.7)
        self.assertAlmostEqual(statistics.stdev(delays), 2, delta=0.7)
        self.assertEqual({run['metrics']['job_busy_ns'] for run in done['runs']}, {1200 * 10**9})


class Advice(Workers):
    def advice(self, *more):
        return self.user.json('advise', 'chain.yaml', '--no-tune', '--runs', 8, *more)

    def remedies(self, *more):
        return {remedy['name']: remedy for remedy in self.advice(*more)['remedies']}

    def test_remedies_are_compared_if_taskmanagers_cost_the_most(self):
        rates = ('--rate', 'taskmanager-loss=30', '--rate', 'crash=1')
        now = self.advice(*rates)['month_with_lines']
        remedies = self.remedies(*rates)
        self.assertLess(remedies['remote-shuffle']['month']['lost_work_ns'],
                        now['lost_work_ns'] / 2)
        self.assertLess(remedies['keep-partitions']['month']['lost_work_ns'], now['lost_work_ns'])
        self.assertEqual(remedies['keep-partitions']['shuffle_peak_bytes'], 5 * MIB)
        self.assertLess(remedies['stable-nodes']['month']['failures_milli'],
                        now['failures_milli'] / 100)
        self.assertNotIn('silent-host', remedies)
        self.assertEqual(self.remedies('--rate', 'taskmanager-loss=0.01', '--rate', 'crash=9'), {})
        self.assertEqual(set(self.remedies(*rates, '--set', REMOTE)) - {'slots'}, {'stable-nodes'})

    def test_a_long_screen_keeps_its_reasons_and_remedies(self):
        self.user.write('job.yaml', CHAIN.replace('fixed-delay\n  restart-strategy.fixed-delay.'
                                                  'attempts: 100', 'none'))
        words = ('advise', 'job.yaml', '--no-tune', '--runs', 8, '--rate', 'crash=1', '--rate',
                 'taskmanager-loss=30', '--rate', 'taskmanager-node-loss=5')
        screen = self.user.run(*words).stdout
        for part in 'env.java.opts.jobmanager', '# Cost:', 'Remote shuffle', 'Keep partitions':
            self.assertIn(part, screen)

    def test_failed_runs_of_a_remedy_are_shown_beside_missed_deadlines(self):
        words = ('advise', 'chain.yaml', '--no-tune', '--runs', 8, '--deadline', '10min', '--set',
                 'restart-strategy.type=none', '--verbose', '--rate')
        for rate, headings in (30, 'Late'), (6000, 'Failed +Late'):
            self.assertRegex(self.user.run(*words, f'taskmanager-loss={rate}').stdout,
                             f'Remedy, monthly +{headings} +Delay')

    def test_the_remedies_are_shown_if_no_option_needs_a_change(self):
        sets = [f"--set={line['key']}={line['value']}" for line in self.advice()['lines']]
        screen = self.user.run('advise', 'chain.yaml', '--no-tune', '--runs', 8, *sets,
                               '--rate', 'taskmanager-loss=30').stdout
        self.assertRegex(screen, r'(?s)^Keep the current options.*Remedy, monthly')

    def test_the_headline_skips_totals_that_are_too_small_to_print(self):
        words = ('advise', 'chain.yaml', '--no-tune', '--runs', 8)
        screen = self.user.run(*words, '--rate', 'taskmanager-loss=0.001').stdout
        self.assertIn('<0.001', screen)
        self.assertEqual(screen.split('\n\n')[0], self.user.run(*words).stdout.split('\n\n')[0])

    def test_help_on_spot_nodes_leads_to_the_remedies(self):
        self.assertIn('--rate taskmanager-loss', unwrapped(self.user.run('help', 'spot').stdout))

    def test_a_rate_of_node_losses_gets_its_remedy(self):
        advice = self.advice()
        self.assertIn(CONNECT, json.dumps(advice['alternatives']))
        rate = ('--rate', 'taskmanager-node-loss=each node 20 a month')
        advice = self.advice(*rate)
        self.assertEqual(advice['deaths'][6]['death'], 'worker-node-lost')
        self.assertLess(self.remedies(*rate)['silent-host']['month']['delay_ns'],
                        advice['month_with_lines']['delay_ns'])
        halved = self.advice(*rate, '--set', 'cluster.workers-per-node=2')['month_today']
        self.assertAlmostEqual(halved['failures_milli'],
                               advice['month_today']['failures_milli'] / 2, delta=1)

    def test_the_advised_limit_survives_three_losses(self):
        self.user.write('job.yaml', CHAIN.replace('restart-strategy.type: fixed-delay\n  restart-'
                                                  'strategy.fixed-delay.attempts: 100',
                                                  'heartbeat.timeout: 50 s'))
        lines = self.user.json('advise', 'job.yaml', '--no-tune', '--runs', 4)['lines']
        sets = [f"{line['key']}={line['value']}" for line in lines if line['rule'] == 'NO-RESTART']
        self.assertIn('restart-strategy.exponential-delay.attempts-before-reset-backoff=30', sets)
        faults = ', '.join(f'{{at: {at} s, kill: worker}}' for at in (105, 305, 505))
        self.assertEqual(self.result(faults, *sets, name='job.yaml')['job']['state'], 'FINISHED')


class RealRuns(Case):
    FAULTS = {'worker-lost': 'kill: worker', 'drained': 'drain: master',
              'paused': 'freeze: master, for: {for_s} s'}

    def test_the_means_and_ranges_of_lost_work_agree(self):
        wide = recorded('wide')
        sums, held = collections.defaultdict(lambda: [0, 0]), []
        for job in 'funnel', 'margins':
            self.user.run('import', wide / job / f'{job}.json.gz', '--splits', 500)
        for run in map(json.loads, (wide / 'runs.jsonl').read_text().splitlines()):
            fault = run['faults'][0]
            if run['delay_s'] < 0:  # the job had ended before its fault
                continue
            action = self.FAULTS[fault['type']].format(**fault)
            done = self.user.run(
                'run', f"{run['job']}.yaml", '--config', wide / run['job'] / run['config'],
                '--set', 'storage=posix',
                '--set', 'master.pid-1=false', '--set', 'master.replace=15s', '--set',
                f"faults=[{{at: {fault['at_s']} s, {action}}}]", '--runs', 200, '--format', 'json',
                codes=(0, 1))
            lost_s = sorted(each['metrics']['job_lost_work_ns'] / 1e9
                            for each in json.loads(done.stdout)['runs'])
            held.append(lost_s[10] <= run['lost_slot_s'] <= lost_s[-11])
            if fault['type'] == 'worker-lost':
                sums[run['config']][0] += run['lost_slot_s']
                sums[run['config']][1] += statistics.mean(lost_s)
        self.assertGreaterEqual(statistics.mean(held), 0.8)
        self.assertEqual(len(sums), 3)
        for config, (real, simulated) in sums.items():
            self.assertAlmostEqual(simulated / real, 1, delta=0.1, msg=config)


if __name__ == '__main__':
    unittest.main()
