#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice for the six failure types: what it prevents, and what it must not break."""
import contextlib
import re
import shlex
import sqlite3
import tempfile
import unittest

import formats
import wording
from user import User

TYPES = ['killed', 'stopped', 'node-lost', 'drained', 'worker-lost', 'paused']
RECOVERY = 'execution.batch.job-recovery.enabled'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
WAIT = 'execution.batch.job-recovery.previous-worker.recovery.timeout'
LEASE = 'high-availability.kubernetes.leader-election.lease-duration'
RENEW = 'high-availability.kubernetes.leader-election.renew-deadline'
SESSION_TIMEOUT = 'high-availability.zookeeper.client.session-timeout'
ASK = 'pekko.ask.timeout'
AUTO = 'execution.batch.adaptive.auto-parallelism.enabled'
MAXIMUM = 'execution.batch.adaptive.auto-parallelism.max-parallelism'
RESTART = 'restart-strategy.type'
BACKOFF = 'restart-strategy.exponential-delay.'
DELAY = BACKOFF + 'initial-backoff'
JVM = 'env.java.opts.jobmanager'
ON = {'high-availability.type': 'kubernetes', 'kubernetes.cluster-id': 'etl',
      'high-availability.storageDir': 'hdfs:///ha', RECOVERY: 'true'}
ZOOKEEPER = {**ON, 'high-availability.type': 'zookeeper',
             'high-availability.zookeeper.quorum': 'zk:2181'}
S3 = {**ON, 'high-availability.storageDir': 's3://b/ha'}
OPERATOR_S3 = {key: value for key, value in S3.items() if key != 'kubernetes.cluster-id'}
CRASH_SAFE = {**ON, LEASE: '75 s', 'cluster.registration.initial-timeout': '10 s',
              'taskmanager.registration.timeout': '1 d',
              'resourcemanager.taskmanager-registration.timeout': '5 min'}
SAFE = {**CRASH_SAFE, RENEW: '45 s', ASK: '40 s', RESTART: 'exponential-delay', JVM: '-Xrs'}
THREE_RESTARTS = {RESTART: 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '3',
                  'restart-strategy.fixed-delay.delay': '30 s'}
JOB = '''version: 1
name: job
profile: flink-1.20
job:
  stages:
    - {name: scan, parallelism: 24, duration: {uniform: {from: 4 min, to: 6 min}}, output: 16 mb,
       source: {connector: filesystem, splits: 240}}
    - {name: join, parallelism: 24, duration: {uniform: {from: 4 min, to: 6 min}},
       inputs: [{from: scan}]}
cluster: {workers: 3, slots: 4}
faults: [{at: 70%, kill: jobmanager}]
'''
RECLAIM = '--set=faults=[{at: {uniform: {from: 0%, to: 100%}}, terminate: taskmanager}]'
FLINK = ('--config', 'config.yaml')


def values(advice):
    return {line['key']: line['value'] for line in advice['lines']}


def death(advice, name):
    return advice['deaths'][TYPES.index(name)]


def bad(summary):
    return summary['runs'] - summary['outcomes']['finished']


def prose(text):
    return ' '.join(text.split())


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('job.yaml', JOB)

    def configure(self, options, more=''):
        self.user.write('config.yaml', ''.join(f'{k}: {v}\n' for k, v in options.items()) + more)

    def advice(self, *more, tunes=False):
        return self.user.json('advise', 'job.yaml', *FLINK, '--runs', 20, *more,
                              *(() if tunes else ('--no-tune',)))

    def screen(self, *more):
        return self.user.run('advise', 'job.yaml', *FLINK, '--runs', 20, '--no-tune', *more).stdout

    def text(self, *arguments):
        return prose(self.user.run(*arguments, codes=(0, 1)).stdout)


class Restarts(Case):
    def test_a_lost_task_manager_is_in_the_headline_and_fixed(self):
        self.configure({**SAFE, **THREE_RESTARTS})
        advice = self.advice()
        self.assertEqual([each['death'] for each in advice['deaths']],
                         [*TYPES, 'worker-node-lost'])
        self.assertGreater(bad(death(advice, 'worker-lost')['today']), 5)
        self.assertEqual([bad(each['with_lines']) for each in advice['deaths']], [0] * 7)
        self.assertEqual(values(advice), {RESTART: 'exponential-delay',
                                          BACKOFF + 'attempts-before-reset-backoff': '30',
                                          BACKOFF + 'initial-backoff': '30 s'})
        screen = self.screen()
        wording.check('The changes prevent all failed runs, at no cost', wording.opening(screen))
        wording.check('A restart strategy has a benefit and a cost', wording.comments(screen))

    def test_a_costly_task_manager_loss_is_explained_by_its_runs(self):
        self.configure({**SAFE, BACKOFF + 'initial-backoff': '30 s'})
        self.user.write('job.yaml', JOB.replace('join, parallelism: 24', 'join, parallelism: 96'))
        wording.check('Lost partitions cause most of the cost of a TaskManager loss',
                      wording.sentence(self.screen('--verbose'), 'of delay remain'))
        # A job of one stage has no partitions to lose.
        self.user.write('job.yaml', re.sub(r'    - {name: join.*\n.*\n', '', JOB))
        self.assertNotIn('partition', wording.sentence(self.screen('--verbose'), 'of delay remain'))

    def test_lint_compares_restarts_with_slots(self):
        for slots, attempts in (1, None), (4, '30'), (16, '40'):
            self.configure({**SAFE, **THREE_RESTARTS, 'taskmanager.numberOfTaskSlots': slots})
            finding = self.user.lint('config.yaml').get('NO-RESTART', {'lines': []})
            self.assertEqual(values(finding).get(BACKOFF + 'attempts-before-reset-backoff'),
                             attempts)

    def test_xrs_for_process_1_needs_a_restart_strategy(self):
        self.configure(CRASH_SAFE)
        self.assertLessEqual({JVM, RESTART}, set(values(self.advice())))
        self.configure(CRASH_SAFE, '# recoup: allow NO-RESTART until 2999-01-01, our sink\n')
        advice = self.advice()
        self.assertNotIn(JVM, values(advice))
        stop, = [risk for risk in advice['risks'] if risk['rule'] == 'STOP']
        self.assertIn('shareProcessNamespace', stop['sentence'])
        self.assertNotIn(JVM, values(self.user.json('advise', *FLINK)))

    def test_failing_runs_never_mean_no_change(self):
        self.configure({**CRASH_SAFE, RENEW: '45 s', ASK: '40 s'},
                       '# recoup: allow NO-RESTART until 2999-01-01, our sink\n')
        self.assertEqual(self.advice()['lines'], [])
        screen = self.screen()
        wording.check('Runs fail, although no option can be changed', wording.opening(screen))
        self.configure({**SAFE, 'restart-strategy.exponential-delay.initial-backoff': '20 s'})
        wording.check('A safe configuration needs no change', wording.opening(self.screen()))


class OtherFaults(Case):
    def test_every_command_keeps_them(self):
        self.configure({**SAFE, **THREE_RESTARTS})
        advice = self.advice(RECLAIM)
        self.assertGreater(bad(advice['no_failure']['today']), 5)
        wording.check("Every run also has the scenario's fault",
                      wording.sentence(self.screen(RECLAIM), 'Every run also'))
        self.user.run('sweep', 'job.yaml', *FLINK, RECLAIM, '--vary', 'min-pause=3min',
                      '--runs', 20)
        with contextlib.closing(sqlite3.connect(self.user.folder / 'job.db')) as database:
            swept, = database.execute("SELECT sum(job_outcome != 'finished') FROM v_run"
                                      " WHERE fixes = 'none' AND replication < 20").fetchone()
        today = death(advice, 'killed')['today']
        self.assertAlmostEqual(swept / 20, bad(today) / today['runs'], delta=0.15)
        curve = self.user.json('curve', 'job.yaml', *FLINK, '--points', 10,
                               '--set=faults=[{at: 20%, kill: taskmanager}]')
        self.assertGreater(curve['outcomes']['failed'], 5)

    def test_the_sweep_names_the_restart_limit(self):
        self.configure({**SAFE, **THREE_RESTARTS})
        screen = self.text('advise', 'job.yaml', *FLINK, '--failure', 'worker-lost', '--runs', 10,
                           '--vary', 'min-pause=1min', '--db', 'job.db')
        causes = self.user.json('recommend', 'job.db')['current']['causes']
        self.assertEqual([cause['name'] for cause in causes], ['NO-RESTART'])
        self.assertIn(RESTART + ': exponential-delay', screen)

    def test_a_curve_has_the_chosen_type_and_repeats_as_printed(self):
        self.configure(SAFE)
        for failure in TYPES:
            curve = ('curve', 'job.yaml', *FLINK, '--points', 3, '--failure', failure,
                     '--set=faults=[{at: 45%, kill: taskmanager}]')
            worst = max(point['effective_delay_ns'] for point in self.user.json(*curve)['points'])
            command = shlex.split(self.user.run(*curve).stdout.split('Worst run')[1])
            self.assertEqual(self.user.json(*command[1:])['job']['effective_delay_ns'], worst)
        self.user.run('curve', 'job.yaml', '--failure', 'none', codes=(2,))
        self.user.run('run', 'job.yaml', '--longest-pause', '1min', codes=(2,))
        self.user.run('run', 'job.yaml', '--failure', 'paused', '--longest-pause', '60', codes=(2,))


class Harm(Case):
    def wide(self, *more):
        return self.advice('--set=job.stages.join.parallelism=auto',
                           '--set=job.stages.join.recorded-parallelism=24', *more)

    def test_the_recorded_parallelism_replaces_a_default_that_flink_ignored(self):
        self.configure({**S3, MAXIMUM: 1000, 'parallelism.default': 2})
        advice = self.wide()
        self.assertEqual(values(advice)['parallelism.default'], '24')
        usual = advice['no_failure']
        self.assertLess(usual['with_lines']['means']['makespan_ns'],
                        1.05 * usual['today']['means']['makespan_ns'])
        self.assertEqual(values(self.user.json('advise', *FLINK))['parallelism.default'], '1000')

    def test_a_fix_that_slows_every_run_is_not_pasted(self):
        self.user.write('job.yaml', JOB.replace('cluster:', '''\
    - {name: total, parallelism: auto, duration: 10 min, inputs: [{from: join}]}
cluster:''').replace('inputs: [{from: scan}]', 'output: 1 kb, inputs: [{from: scan}]'))
        self.configure(S3)
        advice = self.wide()
        self.assertNotIn(AUTO, values(advice))
        self.assertIn(('STORE-HANG', 'slows-job'),
                      [(each['rule'], each['harm']) for each in advice['withheld']])
        # Without that fix, most recoveries hang, so the job is better off starting over.
        self.assertEqual(values(advice)[RECOVERY], 'false')
        self.configure({**S3, RECOVERY: 'false'})
        self.assertNotIn(RECOVERY, values(self.wide()))

    def test_a_cost_is_in_the_headline(self):
        self.configure({**SAFE, LEASE: '15 s', RENEW: '15 s'})
        lucky = ('--set=estimates.address-removed=100%', '--set=job.stages.scan.duration=30s',
                 '--set=job.stages.join.duration=30s')
        self.assertTrue(death(self.advice(*lucky), 'killed')['clearly_worse'])
        wording.check('The changes add delay after a JobManager crash',
                      wording.opening(self.screen(*lucky)))

    def test_task_managers_keep_their_time_to_start(self):
        for timeout in '2 min', '20 min':
            self.configure({**ON, 'taskmanager.registration.timeout': timeout})
            lines = values(self.user.json('advise', *FLINK))
            self.assertEqual(lines['resourcemanager.taskmanager-registration.timeout'], timeout)

    def test_a_shared_cluster_keeps_its_restarts_and_parallelism(self):
        name = self.user.write(*formats.session(
            {**OPERATOR_S3, 'execution.checkpointing.interval': '1 min'}, '1.20'))
        for_job = {line['key'] for line in self.user.json('advise', '--config', name)['lines']
                   if line['for_job']}
        self.assertEqual(for_job, {AUTO, 'parallelism.default', RESTART,
                                   BACKOFF + 'attempts-before-reset-backoff'})
        self.assertEqual(self.text('lint', '--config', name).count('batch job alone'), 2)
        self.user.paste(self.user.run('advise', '--config', name).stdout, name)
        self.assertNotRegex(self.user.read(name), r'restart-strategy|parallelism\b(?!-m)')
        self.assertEqual(set(self.user.lint(name)), {'STORE-HANG', 'NO-RESTART', 'FORWARD-EDGE'})

    def test_rare_risks_are_listed(self):
        self.configure(SAFE)
        self.assertLessEqual({'FIRST-SECOND', 'TWICE', 'WRITE-ERROR'},
                             {risk['rule'] for risk in self.advice()['risks']})
        verbose = prose(self.screen('--verbose'))
        self.assertIn('(TWICE)', verbose)
        self.assertIn('recoup fuzz', verbose)


class Timeouts(Case):
    LONG = {**SAFE, 'heartbeat.timeout': '5 min', LEASE: '6 min', RENEW: '5 min', WAIT: '10 min'}

    def test_they_are_raised_for_the_longest_pause(self):
        self.configure(SAFE)
        advice = self.advice('--longest-pause', '2 min')
        self.assertEqual(set(values(advice)), {'heartbeat.timeout', LEASE, RENEW, ASK, DELAY})
        paused = death(advice, 'paused')
        self.assertGreater(paused['today']['means']['lost_work_ns'], 0)
        self.assertEqual(paused['with_lines']['means']['lost_work_ns'], 0)
        self.assertFalse(advice['longest_pause_assumed'])
        self.assertIn('--longest-pause', self.screen())

    def test_they_are_lowered_only_for_a_stated_pause(self):
        self.configure(self.LONG)
        self.assertLessEqual(set(values(self.advice(tunes=True))), {PAUSE, ASK, DELAY})
        stated = ('--longest-pause', '10 s')
        advice = self.advice(*stated, tunes=True)
        lines = values(advice)
        self.assertEqual([lines[key] for key in ('heartbeat.timeout', RENEW, LEASE, WAIT)],
                         ['20 s', '20 s', '45 s', '20 s'])
        self.assertTrue(death(advice, 'killed')['clearly_better'])
        self.assertEqual(death(advice, 'paused')['with_lines']['means']['lost_work_ns'], 0)
        self.user.run('advise', 'job.yaml', *FLINK, *stated, '--db', 'job.db')
        self.assertEqual(values(self.user.json('recommend', 'job.db')), lines)
        self.configure({**self.LONG, **lines})
        self.assertEqual(self.advice(*stated, tunes=True)['lines'], [])


class Sweeps(Case):
    def test_the_headline_is_recovery_and_the_options_are_those_of_advise(self):
        options = {**OPERATOR_S3, RECOVERY: 'false', **THREE_RESTARTS}
        name = self.user.write(*formats.application(options, '1.20'))
        job = ('job.yaml', '--config', name, '--runs', 12)
        self.user.run('advise', *job, '--vary', 'min-pause=1min,10min', '--db', 'job.db')
        screen = self.user.run('recommend', 'job.db').stdout
        wording.check('The sweep leads with its fixes and their gain',
                      wording.sentence(screen, 'Apply ', 'crash loses'))
        report = self.user.run('report', 'job.db', '--format', 'md').stdout
        self.assertIn(prose(screen).split('. ')[0], prose(report))
        swept, advice = self.user.json('recommend', 'job.db'), self.user.json('advise', *job)
        self.assertEqual(values(swept), values(advice))
        self.assertEqual(swept['suppressions'], advice['suppressions'])
        self.user.paste(screen, name)
        self.user.run('lint', '--config', name)

    def test_an_objective_names_the_command_for_its_options(self):
        self.configure({**SAFE, PAUSE: '0 s'})
        self.user.run('sweep', 'job.yaml', *FLINK, '--vary', 'min-pause=0s,3min', '--runs', 12)
        answer = self.user.json('recommend', 'job.db', '--minimize', 'bytes')
        self.assertEqual(answer['best']['axes']['min-pause'], '3 min')
        self.assertIn("--set 'min-pause=3 min'", answer['command'])

    def test_an_objective_weighs_every_point_of_the_default_sweep(self):
        self.configure({**SAFE, PAUSE: '0 s'})
        self.user.run('sweep', 'job.yaml', *FLINK, '--runs', 24)
        fewest = min(point['all_runs']['bytes']['mean']
                     for point in self.user.json('report', 'job.db')['points'])
        answer = self.user.json('recommend', 'job.db', '--minimize', 'bytes')
        self.assertEqual(answer['best']['mean'], fewest)

    def test_bytes_are_those_of_the_usual_run(self):
        self.configure(SAFE)
        self.user.run('sweep', 'job.yaml', *FLINK, '--vary', 'min-pause=3min', '--runs', 10)
        swept = self.user.json('recommend', 'job.db')['current']['io_event_store_bytes']
        advice = self.advice()
        usual = advice['no_failure']['today']['means']['io_event_store_bytes']
        self.assertAlmostEqual(swept / usual, 1, places=3)
        self.assertGreater(death(advice, 'killed')['today']['means']['io_event_store_bytes'], usual)


class Deadlines(Case):
    def test_failed_runs_miss_it_and_have_no_duration(self):
        self.configure({**SAFE, **THREE_RESTARTS})
        many = ('run', 'job.yaml', *FLINK, '--failure', 'worker-lost', '--runs', 30)
        answer = self.user.json(*many, '--deadline', '40 min')
        durations = [run['metrics']['job_makespan_ns'] for run in answer['runs']
                     if run['outcome'] == 'finished']
        on_time = sum(duration <= 40 * 60e9 for duration in durations)
        self.assertTrue(0 < on_time < len(durations) < 30, (on_time, durations))
        self.assertEqual(answer['summary']['deadline_missed'], 30 - on_time)
        self.assertIn(f'{30 - on_time} of 30 runs missed the deadline',
                      self.text(*many, '--deadline', '40 min'))
        metrics = answer['summary']['metrics']
        self.assertAlmostEqual(metrics['makespan_ns']['mean'], sum(durations) / len(durations),
                               delta=1)
        self.assertEqual(metrics['outage_ns']['n'], len(durations))
        self.assertIsNone(self.user.json(*many)['summary']['deadline_missed'])
        self.user.run('run', 'job.yaml', '--deadline', '1h', codes=(2,))

    def test_advise_counts_it_for_each_type(self):
        self.configure({**SAFE, **THREE_RESTARTS})
        advice = self.advice('--deadline', '10 h')
        for each in advice['deaths']:
            self.assertEqual(each['today']['deadline_missed'], each['today']['unfinished'])
        wording.check('All runs still miss the deadline',
                      wording.sentence(self.screen('--deadline', '1 min'), 'miss the deadline'))
        too_early = self.advice('--deadline', '1 min')
        usual = too_early['no_failure']['today']
        self.assertEqual(usual['deadline_missed'], usual['runs'])

    def test_hung_runs_do_not_inflate_the_outage(self):
        self.configure(SAFE)
        summary = self.user.json('run', 'job.yaml', *FLINK, '--runs', 30, '--set',
                                 'faults=[{at: {uniform: {from: 0 s, to: 4 s}}, kill: master}]')
        self.assertGreater(summary['summary']['outcomes']['hung'], 0)
        self.assertLess(summary['summary']['metrics']['outage_ns']['max'], 300e9)
        self.assertIn('same moment in every run', self.text('run', 'job.yaml', *FLINK, '--runs', 2))


class PastedOptions(Case):
    WIDE = '''version: 1
name: job
profile: flink-1.20
job:
  stages:
    - {name: scan, parallelism: 20, duration: 2 min, output: 1 gb, source: {connector: filesystem}}
    - {name: join, parallelism: auto, recorded-parallelism: 40, duration: 2 min,
       inputs: [{from: scan}]}
cluster: {workers: 5, slots: 8}
'''
    SESSION = '''apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: shared}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: s3://flink/ha
    execution.batch.job-recovery.enabled: "true"
---
apiVersion: flink.apache.org/v1beta1
kind: FlinkSessionJob
metadata: {name: nightly}
spec:
  deploymentName: shared
  flinkConfiguration:
    execution.runtime-mode: BATCH
  job:
    jarURI: local:///job.jar
    parallelism: 2
'''

    def duration_ns(self):
        return self.user.json('run', 'job.yaml', *FLINK, '--failure', 'none')['job']['makespan_ns']

    def test_a_session_job_gets_its_own_options(self):
        self.user.write('job.yaml', self.WIDE)
        self.user.write('config.yaml', self.SESSION)
        before_ns = self.duration_ns()
        screen = self.screen()
        self.assertNotIn('batch job alone', screen)
        self.user.paste(screen, 'config.yaml')
        cluster, job = self.user.read('config.yaml').split('---')
        self.assertIn(AUTO, job)
        self.assertIn('parallelism: 40', job)
        self.assertNotIn(RESTART, cluster)
        self.assertLess(self.duration_ns(), 1.05 * before_ns)

    def test_replicas_are_counted_in_task_managers(self):
        self.user.write('job.yaml', self.WIDE)
        self.user.write('config.yaml', self.SESSION.split('---')[0] + '''\
    taskmanager.numberOfTaskSlots: "8"
  taskManager:
    replicas: 1
  job:
    jarURI: local:///job.jar
''')
        before_ns = self.duration_ns()
        self.user.paste(self.screen(), 'config.yaml')
        self.assertIn('\n    replicas: 5\n', self.user.read('config.yaml'))
        self.assertLess(self.duration_ns(), 1.05 * before_ns)

    def test_a_fix_that_would_reach_the_time_limit_is_repaired(self):
        self.user.write('job.yaml', self.WIDE)
        self.configure({**S3, 'parallelism.default': 2})
        for limit in '30 min', '1 d':
            advice = self.advice('--set', f'stop-at={limit}')
            self.assertEqual(values(advice)['parallelism.default'], '40')
            self.assertEqual(bad(advice['no_failure']['with_lines']), 0)

    def test_a_slow_fix_does_not_exclude_a_job_from_the_folder(self):
        self.configure({**S3, 'parallelism.default': 2})
        (self.user.folder / 'jobs').mkdir()
        self.user.write('jobs/limited.yaml', self.WIDE + 'stop-at: 30 min\n')
        self.user.write('jobs/wide.yaml', self.WIDE)
        advice = self.user.json('advise', '--jobs', 'jobs', *FLINK)
        self.assertEqual(values(advice)['parallelism.default'], '40')
        self.assertEqual((len(advice['jobs']), advice['left_out']), (2, []))

    def test_the_usual_io_is_without_the_faults_of_the_scenario(self):
        self.configure(CRASH_SAFE)
        usual = [self.advice(*faults)['no_failure']['today']['means']['io_event_store_bytes']
                 for faults in ((), ('--set=faults=[{at: 10%, kill: worker}]',))]
        self.assertAlmostEqual(usual[1] / usual[0], 1, delta=0.02)

    def test_a_sweep_of_the_lease_gets_no_conflicting_deadline(self):
        self.configure(ON)
        self.user.run('sweep', 'job.yaml', *FLINK, '--vary', f'{LEASE}=30s,75s', '--runs', 2,
                      '--exit-zero')
        self.assertEqual(self.user.sql('job.db', 'SELECT text FROM axis_with WHERE path = '
                                       f"'config.{RENEW}' ORDER BY point_id"),
                         [('30 s',), ('45 s',), ('15 s',)])

    def test_a_zookeeper_session_lasts_three_pauses(self):
        pause = ('--longest-pause', '10s', '--set', 'ha.session-granted-max=2min')
        self.configure({**ZOOKEEPER, SESSION_TIMEOUT: '2 min'})
        # Before Flink 2.3, a shorter session makes a hang likelier (LEADER-LATCH).
        self.assertNotIn(SESSION_TIMEOUT, values(self.advice(*pause, tunes=True)))
        advice = self.advice(*pause, '--set', 'profile=flink-2.3', tunes=True)
        self.assertEqual(values(advice)[SESSION_TIMEOUT], '45 s')
        for session, advised in ('6 s', '45 s'), ('24 s', '45 s'), ('45 s', None):
            self.configure({**ZOOKEEPER, SESSION_TIMEOUT: session})
            self.assertEqual(values(self.advice(*pause)).get(SESSION_TIMEOUT), advised)

    def test_no_session_is_advised_that_zookeeper_would_not_grant(self):
        self.configure({**ZOOKEEPER, SESSION_TIMEOUT: '6 s'})
        self.assertEqual(values(self.advice('--longest-pause', '10s'))[SESSION_TIMEOUT], '40 s')
        # The default of 60 s already gets the longest session. The other timeout still helps.
        self.configure(ZOOKEEPER)
        advised = values(self.advice('--longest-pause', '20s'))
        self.assertEqual((advised.get(SESSION_TIMEOUT), advised[ASK]), (None, '25 s'))

    def options_for_a_pause(self, *more):
        """The options of the alternative for a pause. It must leave no lost work."""
        found = [each for each in self.advice(*more)['alternatives'] if each['death'] == 'paused']
        self.assertEqual([each['result']['means']['lost_work_ns'] for each in found],
                         [0] * len(found))
        return {option['key']: option['value'] for each in found for option in each['options']}

    def test_split_requests_outlast_the_pause(self):
        self.configure({key: value for key, value in SAFE.items() if key != ASK})
        self.assertNotIn(ASK, values(self.advice('--longest-pause', '9s')))
        self.assertEqual(values(self.advice())[ASK], '40 s')

    def test_the_limit_of_the_zookeeper_servers_is_named(self):
        self.configure(ZOOKEEPER)
        pause = ('--longest-pause', '90s')
        self.assertIn('maxSessionTimeout', self.screen(*pause))
        self.assertNotIn('maxSessionTimeout',
                         self.screen(*pause, '--set', 'ha.session-granted-max=10min'))


if __name__ == '__main__':
    unittest.main()
