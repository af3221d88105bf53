#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A job recovers only if a successor starts and its API, scheduler and exchanges allow it."""
import json
import unittest

import formats
import wording
from support import HA, JOB, SAFE, Case, unwrapped

TIER = 'taskmanager.network.hybrid-shuffle.external-remote-tier-factory.class'
POD = ('{%s containers: [{name: a, image: flink, args: [standalone-job], '
       'env: [{name: FLINK_PROPERTIES, value: %s}]}]}')


def manifest(kind, spec='', pod='', options=None):
    pod = POD % (pod, json.dumps(formats.flat(options or SAFE)))
    spec = pod if kind == 'Pod' else f'{{{spec} template: {{spec: {pod}}}}}'
    spec = f'{{jobTemplate: {{spec: {spec}}}}}' if kind == 'CronJob' else spec
    return f'apiVersion: v1\nkind: {kind}\nmetadata: {{name: a}}\nspec: {spec}\n'


def service(name, more=''):
    return (f'  {name}: {{image: flink, command: jobmanager, {more}\n'
            f'    environment: {{FLINK_PROPERTIES: {json.dumps(formats.flat(SAFE))}}}}}\n')


def recorded_job(source, exchange):
    vertices = [{'id': letter * 32, 'name': name, 'parallelism': 4, 'status': 'FINISHED',
                 'start-time': 10**12 + i * 300000, 'end-time': 10**12 + (i + 1) * 300000}
                for i, (letter, name) in enumerate((('a', source), ('b', 'Sink: out')))]
    edge = {'id': 'a' * 32, 'ship_strategy': 'HASH', 'exchange': exchange}
    return json.dumps({'jid': 'c' * 32, 'name': 'x', 'state': 'FINISHED', 'start-time': 10**12,
                       'end-time': 10**12 + 600000, 'vertices': vertices,
                       'plan': {'nodes': [{'id': 'a' * 32}, {'id': 'b' * 32, 'inputs': [edge]}]}})


class Successor(Case):
    def test_platforms_that_never_restart(self):
        docker = f'docker run -e FLINK_PROPERTIES="{formats.flat(SAFE)}" flink:1.20 jobmanager\n'
        for name, text in (
                ('a.yaml', manifest('Job', 'backoffLimit: 0,', 'restartPolicy: OnFailure,')),
                ('a.yaml', manifest('CronJob', 'backoffLimit: 0,')),
                ('a.yaml', manifest('Pod', pod='restartPolicy: Never,')),
                ('a.yaml', 'services:\n' + service('a')),
                ('a.yaml', 'services:\n' + service('a', 'restart: "no",')),
                ('a.yaml',
                 'services:\n' + service('a', 'deploy: {restart_policy: {condition: none}},')),
                ('a.sh', docker),
                ('a.sh', f'flink run -t local {formats.arguments(SAFE)} a.jar\n')):
            with self.subTest(text):
                self.assertEqual(self.recovered(name, text), 'SUSPENDED')
                self.assertEqual(self.errors(name), {'NO-SUCCESSOR'})
        wording.check('A missing successor must be corrected first',
                      wording.opening(self.screen(name)))
        advice = self.user.json('advise', 'job.yaml', '--config', name, '--no-tune')
        self.assertEqual(advice['deaths'][0]['with_lines']['outcomes']['finished'], 0)

    def test_platforms_that_provide_a_successor(self):
        for text in (manifest('Job', pod='restartPolicy: Never,'), manifest('Deployment'),
                     manifest('Job', 'backoffLimit: 0, parallelism: 2,'),
                     'services:\n' + service('a', 'restart: unless-stopped,'),
                     'services:\n' + service('a') + service('b')):
            with self.subTest(text):
                self.assertEqual(self.recovered('a.yaml', text), 4)
                self.assertNotIn('NO-SUCCESSOR', self.user.lint('a.yaml'))

    def test_nothing_replaces_a_bare_pod(self):
        self.assertEqual(self.recovered('a.yaml', manifest('Pod')), 4)
        self.assertEqual(self.outcome('job.yaml', '--config', 'a.yaml', '--failure', 'node-lost'),
                         'SUSPENDED')
        self.assertEqual(self.user.lint('a.yaml')['NO-SUCCESSOR']['severity'], 'warning')

    def test_an_overlay_changes_the_policy_only_if_it_has_one(self):
        for base, overlay, outcome in (('', 'restart: always', 4), ('restart: always,', 'a: b', 4),
                                       ('restart: always,', 'restart: "no"', 'SUSPENDED')):
            self.user.write('a.yaml', 'services:\n' + service('jobmanager', base))
            self.user.write('b.yaml', f'services:\n  jobmanager: {{{overlay}}}\n')
            self.assertEqual(self.outcome('job.yaml', '--config', 'a.yaml', '--overlay', 'b.yaml'),
                             outcome)

    def test_applications_without_high_availability(self):
        yarn = 'flink run -t yarn-per-job %s a.jar\n'
        batch = {'execution.runtime-mode': 'BATCH'}
        for name, text, outcome in (('a.sh', yarn % '', 'FAILED'),
                                    ('a.sh', yarn % '-Dyarn.application-attempts=3', 0),
                                    ('a.yaml', manifest('Job', options=batch), 0),
                                    ('a.yaml', manifest('Job', 'backoffLimit: 0,', '', batch),
                                     'FAILED')):
            with self.subTest(text):
                self.assertEqual(self.recovered(name, text), outcome)
                self.user.write('named.yaml', f'{JOB}config-file: {name}\n')
                self.assertEqual(self.outcome('named.yaml'), outcome)
                report = unwrapped(self.user.run('lint', name, codes=(1,)).stdout)
                self.assertEqual('from the beginning' in report, outcome == 0)


class Support(Case):
    def test_an_external_tier_counts_only_with_hybrid_shuffle(self):
        options = {**SAFE, TIER: 'com.example.Tier'}
        self.assertEqual(self.recovered('config.yaml', formats.flat(options)), 4)
        options['execution.batch-shuffle-mode'] = 'ALL_EXCHANGES_HYBRID_SELECTIVE'
        self.assertEqual(self.recovered('config.yaml', formats.flat(options)), 'TIMEOUT')
        self.assertEqual(self.user.lint('config.yaml')['SHUFFLE-TIER']['severity'], 'error')

    def test_the_recorded_job_decides(self):
        self.user.write('config.yaml', formats.flat(SAFE))
        self.user.write('a.json', recorded_job('Source: in[1]', 'blocking'))
        self.assertEqual(self.outcome('a.json', '--config', 'config.yaml'), 4)
        for source, exchange, rule, reason in (
                ('DataSource (at Read(x) (org.apache.beam.SourceFormat))', 'blocking', 'SCHEDULER',
                 'DataSet'),
                ('Source: in[1]', 'pipelined_bounded', 'SHUFFLE', 'pipelined')):
            with self.subTest(reason):
                self.user.write('a.json', recorded_job(source, exchange))
                self.assertEqual(self.outcome('a.json', '--config', 'config.yaml'), 0)
                run = self.user.run('run', 'a.json', '--config', 'config.yaml').stdout
                self.assertIn(reason, run.split('\n\n')[0])
                advice = self.user.run('advise', 'a.json', '--config', 'config.yaml', '--no-tune')
                self.assertIn(f'error {rule}', wording.opening(advice.stdout))

    def test_few_runs_are_no_evidence_against_recovery(self):
        self.user.write('config.yaml', formats.flat(HA))
        advice = self.user.run('advise', 'job.yaml', '--config', 'config.yaml', '--runs', '2')
        self.assertIn('execution.batch.job-recovery.enabled: true', advice.stdout)

    def test_a_dataset_job_can_choose_the_scheduler(self):
        self.user.write('config.yaml', formats.flat(SAFE))
        job = ('job.yaml', '--config', 'config.yaml', '--set', 'job.dataset=true')
        self.assertEqual(self.outcome(*job), 0)
        self.assertEqual(self.outcome(*job, '--set', 'jobmanager.scheduler=AdaptiveBatch'), 4)


if __name__ == '__main__':
    unittest.main()
