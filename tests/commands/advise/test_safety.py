#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Recoup must not assume: that a job starts, runs once, or has its slots and parallelism."""
import json
import unittest

import wording
from support import HA, JOB, RECOVERY, SAFE, Case, unwrapped

S3 = {**SAFE, 'high-availability.storageDir': 's3://bucket/ha'}
AUTO = 'execution.batch.adaptive.auto-parallelism.enabled'
MODE = 'execution.batch-shuffle-mode'
PIPELINED = {MODE: 'ALL_EXCHANGES_PIPELINED'}
SLOTS = 'slotmanager.number-of-slots.max'
MIB = 1 << 20


def lines(options, indent=''):
    return ''.join(f'{indent}{key}: {json.dumps(str(value))}\n' for key, value in options.items())


def deployment(options, version='v1_20', spec=''):
    return ('apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: c}\n'
            f'spec:\n  flinkVersion: {version}\n{spec}  flinkConfiguration:\n'
            f'{lines(options, "    ")}')


def response(options):
    return json.dumps([{'key': key, 'value': value} for key, value in options.items()])


class Safety(Case):
    def config(self, options):
        return self.user.write('config.yaml', lines(options))

    def job(self, properties):
        return self.user.write('job.yaml', JOB.replace('job:\n', f'job:\n{properties}'))

    def advice(self, name, *more):
        return self.user.json('advise', 'job.yaml', '--config', name, '--no-tune', '--runs', 4,
                              *more)

    def run_job(self, name, *more):
        return self.user.json('run', 'job.yaml', '--config', name, *more)


class Parallelism(Safety):
    def test_a_handwritten_number_gets_the_fix(self):
        advice = self.advice(self.config(S3))
        fix = {each['key']: each['value'] for each in advice['lines']
               if each['rule'] == 'STORE-HANG'}
        self.assertEqual(fix, {AUTO: 'false', 'parallelism.default': '4'})
        self.assertEqual(advice['suppressions'], [])

    def test_the_user_can_state_a_fixed_parallelism(self):
        self.job('  fixed-parallelism: true\n')
        advice = self.advice(self.config(S3))
        self.assertNotIn(AUTO, [each['key'] for each in advice['lines']])
        self.assertIn('allow STORE-HANG', str(advice['suppressions']))

    def test_a_comment_counts_until_a_job_contradicts_it(self):
        self.user.write('config.yaml', lines(S3) + '# recoup: allow STORE-HANG until 2999-01-01, '
                        'every stage has a fixed parallelism\n')
        self.assertNotIn(AUTO, [each['key'] for each in self.advice('config.yaml')['lines']])
        self.user.write('job.yaml', JOB.replace('sum, parallelism: 4', 'sum, parallelism: auto'))
        self.assertIn(AUTO, [each['key'] for each in self.advice('config.yaml')['lines']])


class Submission(Safety):
    def cause(self, options):
        job = self.run_job(self.config(options))['job']
        if job['state'] == 'FINISHED':
            return None
        self.assertEqual((job['state'], job['cause']['event'], job['attempts']),
                         ('FAILED', 'submission-rejected', 0))
        return job['cause']['name']

    def test_only_the_default_scheduler_takes_pipelined_exchanges(self):
        for scheduler, cause in (None, 'SHUFFLE'), ('adaptive', 'SHUFFLE'), ('Default', None):
            options = {**HA, **PIPELINED, **({'jobmanager.scheduler': scheduler} if scheduler
                                             else {})}
            self.assertEqual(self.cause(options), cause)
            self.assertEqual('SHUFFLE' in self.errors('config.yaml'), cause is not None)

    def test_a_dataset_job_gets_the_default_scheduler_unless_another_is_named(self):
        self.job('  dataset: true\n  pipelined: true\n')
        self.assertIsNone(self.cause({**HA, **PIPELINED}))
        self.assertEqual(self.cause({**HA, 'jobmanager.scheduler': 'Adaptive'}), 'SHUFFLE')
        fix = {each['key']: each['value'] for each in self.advice('config.yaml')['lines']}
        self.assertEqual(fix['jobmanager.scheduler'], 'Default')

    def test_a_streaming_configuration_has_no_such_error(self):
        self.config({**HA, **PIPELINED, 'execution.runtime-mode': 'STREAMING'})
        self.assertNotIn('SHUFFLE', self.errors('config.yaml'))

    def test_a_whole_configuration_needs_its_storage(self):
        self.assertEqual(self.cause({RECOVERY: 'true'}), 'STORAGE-DIR')
        self.assertEqual(self.cause({'high-availability.type': 'kubernetes'}), 'STORAGE-DIR')
        self.assertIsNone(self.cause(SAFE))

    def test_arguments_may_rest_on_the_storage_of_another_file(self):
        self.user.write('run.sh', 'flink run-application -t yarn-application '
                        f'-Dhigh-availability.type=zookeeper -D{RECOVERY}=true job.jar\n')
        screen = self.user.run('run', 'job.yaml', '--config', 'run.sh', codes=(4,)).stdout
        self.assertRegex(unwrapped(screen), '^job finished .* until STORAGE-DIR is fixed')

    def test_the_advice_makes_the_job_start(self):
        for options, rule in ({**HA, **PIPELINED}, 'SHUFFLE'), ({RECOVERY: 'true'}, 'STORAGE-DIR'):
            screen = self.user.run('advise', 'job.yaml', '--config', self.config(options),
                                   '--runs', 4, '--rate', 'killed=1').stdout
            self.assertIn(rule, wording.opening(screen))
            self.user.paste(screen, 'config.yaml')
            self.assertEqual(self.run_job('config.yaml')['job']['state'], 'FINISHED')

    def test_every_command_reports_the_rejection(self):
        self.user.write('job.yaml', JOB + 'config-file: config.yaml\n')
        self.config({**HA, **PIPELINED})
        for command in (('run', '--runs', 3), ('explain',), ('check',), ('curve', '--points', 3),
                        ('sweep', '--vary', 'heartbeat.timeout=20s,50s', '--runs', 2)):
            done = self.user.run(command[0], 'job.yaml', *command[1:], codes=(0, 1, 2))
            self.assertRegex(done.stdout + done.stderr, 'SHUFFLE|FAILED even', command)
            self.assertNotRegex(done.stdout + done.stderr, '(?i)bug in Recoup|on time')


class Slots(Safety):
    def minutes(self, options):
        job = self.run_job(self.config({**SAFE, **options}), '--failure', 'none')['job']
        return round(job['makespan_ns'] / 60e9)

    def test_a_limit_reduces_the_cluster(self):
        self.assertEqual([self.minutes({SLOTS: limit}) for limit in (100, 4, 3, 2, 1)],
                         [10, 10, 20, 20, 40])

    def test_flink_starts_whole_taskmanagers_of_its_own_size(self):
        self.assertEqual(self.minutes({SLOTS: 3, 'taskmanager.numberOfTaskSlots': 1}), 20)
        self.config({**SAFE, SLOTS: 3, 'taskmanager.numberOfTaskSlots': 1})
        self.assertIn("reduces the scenario's 4 slots to 3 (TaskManagers: 3)",
                      self.user.run('run', 'job.yaml', '--config', 'config.yaml',
                                    '--failure', 'none').stderr)

    def test_the_replicas_of_a_standalone_deployment_are_a_limit(self):
        for mode, minutes in ('standalone', 20), ('native', 10):
            self.user.write('d.yaml', deployment(
                {**SAFE, 'taskmanager.numberOfTaskSlots': 2},
                spec=f'  mode: {mode}\n  taskManager: {{replicas: 1}}\n'))
            job = self.run_job('d.yaml', '--failure', 'none')['job']
            self.assertEqual(round(job['makespan_ns'] / 60e9), minutes)

    def test_bad_limits(self):
        self.config({**SAFE, SLOTS: 1, 'taskmanager.numberOfTaskSlots': 2})
        done = self.user.run('run', 'job.yaml', '--config', 'config.yaml', codes=(2,))
        self.assertRegex(done.stderr, r'config.yaml:9:1: Flink can start no TaskManager')
        self.user.run('run', 'job.yaml', '--config', self.config({**SAFE, SLOTS: 'many'}),
                      codes=(2,))
        self.assertIn('BAD-VALUE', self.errors('config.yaml'))


class Grace(Safety):
    JOB = """version: 1
name: job
cluster: {workers: 2, slots: 2}
job:
  fixed-parallelism: true
  stages: [{name: work, parallelism: 8, duration: 5 min}]
"""

    def duration(self, spec, *arguments, faults=''):
        self.user.write('job.yaml', self.JOB + faults)
        self.user.write('d.yaml', deployment({**SAFE, 'env.java.opts.jobmanager': '-Xrs'},
                                             spec=spec))
        return self.run_job('d.yaml', *arguments)['job']['makespan_ns']

    def test_the_pod_gives_the_default_of_every_shutdown(self):
        fault = ('faults: [{{at: {{uniform: {{from: 0%, to: 100%}}}}, '
                 'terminate: jobmanager{}}}]\n').format
        template = 'podTemplate: {{spec: {{terminationGracePeriodSeconds: {}}}}}'.format
        for spec, seconds in ((f'  {template(3600)}\n', 3600), (f'  {template(0)}\n', 0),
                              (f'  {template(3600)}\n  jobManager: {{{template(90)}}}\n', 90),
                              (f'  taskManager: {{{template(3600)}}}\n', 30)):
            with self.subTest(spec):
                stated = self.duration('', faults=fault(f', grace: {seconds} s'))
                self.assertEqual(self.duration(spec, faults=fault('')), stated)
                self.assertEqual(self.duration(spec, '--failure', 'shutdown'), stated)
                self.assertEqual(self.duration(spec, faults=fault(', grace: 30 s')) == stated,
                                 seconds == 30)


class RunsAgain(Safety):
    def is_reported(self, text):
        return 'RUNS-AGAIN' in self.user.lint(self.user.write('cluster.yaml', text))

    def test_compose(self):
        def compose(restart, command='standalone-job', **options):
            return (f'services:\n  jobmanager:\n    image: flink:1.20.1\n    command: {command}\n'
                    f'    restart: {restart}\n    environment:\n      FLINK_PROPERTIES: |\n'
                    + ''.join(f'        {key}: {value}\n' for key, value in
                              {**HA, **options}.items()))
        self.assertTrue(self.is_reported(compose('always')))
        self.assertTrue(self.is_reported(compose('unless-stopped')))
        self.assertFalse(self.is_reported(compose('on-failure')))
        self.assertFalse(self.is_reported(compose('always', 'jobmanager')))
        self.assertFalse(self.is_reported(
            compose('always', **{'job-result-store.delete-on-commit': 'false'})))
        self.assertFalse(self.is_reported(
            compose('always', **{'execution.runtime-mode': 'STREAMING'})))

    def test_docker_run(self):
        options = ' '.join(f'-D {key}={value}' for key, value in HA.items())
        for policy, expected in (('--restart always', True), ('--restart=unless-stopped', True),
                                 ('--restart on-failure:3', False), ('--restart=no', False)):
            script = self.user.write('start.sh', f'docker run {policy} flink:1.20.1 '
                                                 f'standalone-job {options}\n')
            rules = self.user.lint(script)
            self.assertEqual('RUNS-AGAIN' in rules, expected, policy)
            self.assertEqual('NO-SUCCESSOR' in rules, policy == '--restart=no', policy)

    def test_kubernetes_objects(self):
        container = ('containers: [{name: jobmanager, image: "flink:1.20.1", args: [standalone-job,'
                     + ', '.join(f' -D, "{key}={value}"' for key, value in HA.items()) + ']}]')
        for kind, expected in ('Deployment', True), ('StatefulSet', True), ('Job', False):
            self.assertEqual(self.is_reported(
                f'apiVersion: v1\nkind: {kind}\nmetadata: {{name: jm}}\n'
                f'spec: {{template: {{spec: {{{container}}}}}}}\n'), expected, kind)
        pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: jm}\nspec: {restartPolicy: %s, %s}\n'
        self.assertTrue(self.is_reported(pod % ('Always', container)))
        self.assertFalse(self.is_reported(pod % ('Never', container)))
        self.assertIn("an application's JobManager in a Job",
                      self.user.lint('cluster.yaml')['NO-SUCCESSOR']['remedy'])

    def test_the_operator_remembers_the_result_only_with_high_availability(self):
        job = '  job: {jarURI: "local:///job.jar"}\n'
        self.assertTrue(self.is_reported(deployment({'rest.port': 8081}, spec=job)))
        self.assertFalse(self.is_reported(deployment(HA, spec=job)))

    def second_run(self, job, start):
        def log(job, time):
            text = ''
            for second, message in enumerate((
                    'Starting StandaloneApplicationClusterEntryPoint (Version: 1.20.1, Scala: 2)',
                    f"Initializing job 'daily' ({job}).",
                    f"Starting execution of job 'daily' ({job}) under job master id {'0' * 32}.",
                    f'Job daily ({job}) switched from state CREATED to RUNNING.',
                    f'Job daily ({job}) switched from state RUNNING to FINISHED.')):
                text += f'2026-03-{time}:{second:02},000 INFO  org.apache.flink.X [] - {message}\n'
            return text
        self.user.write('1.log', log('a' * 32, '09 01:00'))
        self.user.write('2.log', log(job * 32, start))
        first, second = self.user.json('postmortem', '1.log', '2.log')['jobs']
        self.assertEqual(first['causes'], [])
        return second['reason'] if 'RUNS-AGAIN' in str(second['causes']) else None

    def test_postmortem_tells_a_restart_from_a_later_run(self):
        self.assertIn('had already finished', self.second_run('a', '09 01:05'))
        self.assertIn('may be an unwanted second run', self.second_run('b', '09 01:01'))
        for job, start in ('a', '09 02:00'), ('a', '10 01:00'), ('b', '09 01:05'):
            self.assertIsNone(self.second_run(job, start))


class Platform(Safety):
    def test_a_guessed_platform_is_named(self):
        for text, is_assumed in ((lines(SAFE), True), (deployment(SAFE), False),
                                 (lines({**SAFE, 'yarn.application.name': 'x'}), False)):
            self.user.write('config.yaml', text)
            assumed = [each['path'] for each in self.run_job('config.yaml')['assumed']]
            self.assertEqual('preset' in assumed, is_assumed)
            self.assertEqual('Assumed  Kubernetes' in self.screen('config.yaml'), is_assumed)
            self.assertEqual('Kubernetes assumed' in unwrapped(
                self.user.run('run', 'job.yaml', '--config', 'config.yaml').stdout), is_assumed)

    def test_a_given_configuration_replaces_the_platform_of_the_job(self):
        self.user.write('job.yaml', JOB + 'preset: yarn-zookeeper\n')
        for text, is_yarn in (lines(SAFE), True), (deployment(SAFE), False):
            assumed = self.run_job(self.user.write('config.yaml', text))['assumed']
            self.assertEqual('Kubernetes defaults' not in str(assumed), is_yarn)

    def heap_mib(self, text):
        limit = self.run_job(self.user.write('config.yaml', text))['jobmanager']['heap_limit_bytes']
        return limit and limit // MIB

    def test_the_old_heap_option_depends_on_the_platform(self):
        old = {**SAFE, 'jobmanager.heap.size': '1024m'}
        self.assertEqual(self.heap_mib(lines(old)), 1024)
        self.assertEqual(self.heap_mib(lines({**old, 'jobmanager.heap.size': '512m'})), 512)
        self.assertEqual(self.heap_mib(lines({**old, 'jobmanager.memory.heap.size': '2g'})), 2048)
        for target in 'yarn-application', 'kubernetes-application':
            self.assertEqual(self.heap_mib(lines({**old, 'execution.target': target})), 448)
        self.assertIsNone(self.heap_mib(deployment(old, 'v2_3')))

    def test_a_standalone_jobmanager_does_not_show_its_taskmanagers(self):
        self.user.write('config.json', response(SAFE))
        self.assertIn('Unknown', self.user.lint('config.json')['WORKERS-OFF']['sentence'])
        wording.check("The TaskManagers are assumed to have the JobManager's options",
                      wording.sentence(self.screen('config.json'), 'The TaskManagers have'))
        self.user.write('config.json', response({**SAFE, 'yarn.application.name': 'x'}))
        self.assertNotIn('WORKERS-OFF', self.user.lint('config.json'))


class RestartStrategy(Safety):
    TYPE = 'restart-strategy.type'
    ATTEMPTS = 'restart-strategy.fixed-delay.attempts'

    def session(self, cluster, job):
        return self.user.write('both.yaml', deployment({**SAFE, **cluster}) + (
            '---\napiVersion: flink.apache.org/v1beta1\nkind: FlinkSessionJob\n'
            'metadata: {name: j}\nspec:\n  deploymentName: c\n  flinkConfiguration:\n'
            + lines({'pipeline.name': 'j', **job}, '    ')))

    def test_whoever_sets_the_type_supplies_the_values(self):
        fixed, many = {self.TYPE: 'fixed-delay'}, {self.ATTEMPTS: 50}
        for cluster, job, is_enough in ((many, fixed, False), (fixed, many, False),
                                        ({**fixed, **many}, {}, True),
                                        ({**fixed, **many}, {self.ATTEMPTS: 1}, True),
                                        ({}, {**fixed, **many}, True)):
            name = self.session(cluster, job)
            self.assertEqual('NO-RESTART' not in self.user.lint(name), is_enough)
            state = self.run_job(name, '--failure', 'worker-lost')['job']['state']
            self.assertEqual(state == 'FINISHED', is_enough)

    def test_a_fix_for_one_job_repeats_the_values_of_the_cluster(self):
        backoff = {'restart-strategy.exponential-delay.max-backoff': '3 min'}
        name = self.session({self.TYPE: 'exponential-delay', **backoff}, {})
        fix = {each['key']: each['value']
               for each in self.user.lint(name)['RESTART-LIMIT']['lines']}
        self.assertEqual(fix, {
            self.TYPE: 'exponential-delay', **backoff,
            'restart-strategy.exponential-delay.attempts-before-reset-backoff': '30'})


class FileSink(Case):
    def setUp(self):
        super().setUp()
        self.user.write('config.yaml', lines({**HA, RECOVERY: 'true'}))
        self.user.write('sink.yaml', """version: 1
name: sink
preset: yarn-zookeeper
config-file: config.yaml
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 16, duration: {lognormal: {median: 1 min, sigma: 0.3}},
       output: 128 mb, source: {connector: filesystem, splits: 32}}
    - {name: join, parallelism: 12, duration: {lognormal: {median: 90 s, sigma: 0.3}},
       inputs: [{from: scan}]}
    - {name: commit, parallelism: 4, duration: 40 s, commits: true,
       inputs: [{from: join, exchange: pointwise}]}
cluster: {workers: 2, slots: 2}
""")

    def test_a_shorter_snapshot_pause_is_not_rejected_for_duplicate_rows(self):
        self.user.write('sink.yaml', self.user.read('sink.yaml').replace('pointwise', 'all-to-all'))
        self.user.run('sweep', 'sink.yaml', '--vary', 'min-pause=10s', '--runs', 20,
                      '--exit-zero')
        self.assertEqual(self.user.json('recommend', 'sink.db')['balanced']['values']['min-pause'],
                         '10 s')

    def test_an_option_that_is_held_back_is_not_suggested(self):
        for words, count in ((), 0), (('--accept', 'SINK-TWICE'), 1):
            screen = self.user.run('advise', 'sink.yaml', '--no-tune', *words).stdout
            self.assertEqual(screen.count('restart-strategy.type'), count, screen)


if __name__ == '__main__':
    unittest.main()
