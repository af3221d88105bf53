#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The processes of a file form the clusters that they would form in Flink.

    test_clusters.py RECOUP
"""
import json
import re

import workspace

RECOVERY = 'execution.batch.job-recovery.enabled'
HEALTHY = {**workspace.ADVISED, 'execution.runtime-mode': 'BATCH',
           'high-availability.zookeeper.quorum': 'zookeeper:2181',
           'pekko.remote-fork-join-executor.parallelism-max': '1',
           'pekko.remote-fork-join-executor.parallelism-min': '1',
           'execution.batch.adaptive.auto-parallelism.enabled': 'false', 'parallelism.default': '8'}
WITHOUT_RECOVERY = {**HEALTHY, RECOVERY: 'false'}
JOB = """version: 1
name: job
cluster: {workers: 2, slots: 2}
job: {stages: [{name: read, parallelism: 8, duration: 2 min}]}
faults: [{at: 50%, freeze: taskmanager, for: 20 s}]
"""


def properties(options):
    return ''.join(f'{key}: {value}\n' for key, value in options.items())


def service(role, options):
    return {'image': 'flink:2.3.0', 'command': role, 'restart': 'always',
            'environment': {'FLINK_PROPERTIES': properties(options)}}


def workload(role, namespace, options, kind='Deployment'):
    container = {'name': 'flink', 'image': 'flink:2.3.0', 'args': [role],
                 'env': [{'name': 'FLINK_PROPERTIES', 'value': properties(options)}]}
    return {'apiVersion': 'apps/v1', 'kind': kind,
            'metadata': {'name': role, 'namespace': namespace},
            'spec': {'template': {'spec': {'containers': [container]}}}}


def pair(name, options):
    return {f'{role}-{name}': service(role, options) for role in ('jobmanager', 'taskmanager')}


class Clusters(workspace.Workspace):
    def compose(self, services, name='cluster.yaml'):
        self.write(name, json.dumps({'services': services}, indent=1))

    def manifests(self, *objects, name='cluster.yaml'):
        self.write(name, '\n---\n'.join(json.dumps(one, indent=1) for one in objects))

    def findings(self, *words, codes=(0, 1)):
        """The rules with an error or a warning, by the name of the cluster."""
        text = self.output('lint', '--strict', '--config', 'cluster.yaml', *words, codes=codes)
        parts = re.split(r'(?m)^cluster.yaml#?([\w-]*)[^:\n]*: \d+ errors?, .*$', text)
        return {name: re.findall(r'(?:error|warning) ([A-Z0-9-]+):', part)
                for part, name in zip(parts[::2], parts[1::2])}

    def two_namespaces(self):
        self.manifests(*(workload(role, namespace, options)
                         for namespace, options in (('prod', WITHOUT_RECOVERY), ('test', HEALTHY))
                         for role in ('jobmanager', 'taskmanager')))

    def test_namespaces_stay_apart(self):
        self.two_namespaces()
        self.assertEqual(self.findings(codes=(1,)), {'prod': ['RECOVERY-OFF'], 'test': []})

    def test_a_patch_reaches_only_its_namespace(self):
        self.two_namespaces()
        for namespace, options, expected in (('prod', HEALTHY, []),
                                             ('test', HEALTHY, ['RECOVERY-OFF']),
                                             ('prod', WITHOUT_RECOVERY, ['RECOVERY-OFF'])):
            self.manifests(*(workload(role, namespace, options)
                             for role in ('jobmanager', 'taskmanager')), name='patch.yaml')
            self.assertEqual(self.findings('--overlay', 'patch.yaml'),
                             {'prod': expected, 'test': []})

    def test_a_patch_for_another_namespace_is_rejected(self):
        self.two_namespaces()
        self.manifests(workload('jobmanager', 'staging', HEALTHY), name='patch.yaml')
        self.findings('--overlay', 'patch.yaml', codes=(2,))
        self.assertIn("none of this overlay's clusters", self.errors)

    def test_each_namespace_can_have_its_config_map(self):
        objects = []
        for namespace, options in ('prod', WITHOUT_RECOVERY), ('test', HEALTHY):
            objects.append({'apiVersion': 'v1', 'kind': 'ConfigMap',
                            'metadata': {'name': 'flink', 'namespace': namespace},
                            'data': {'config.yaml': properties(options)}})
            for role in 'jobmanager', 'taskmanager':
                objects.append(workload(role, namespace, {}))
                pod = objects[-1]['spec']['template']['spec']
                pod['volumes'] = [{'name': 'c', 'configMap': {'name': 'flink'}}]
                pod['containers'][0].update(
                    env=[], volumeMounts=[{'name': 'c', 'mountPath': '/opt/flink/conf'}])
        self.manifests(*objects)
        self.assertEqual(self.findings(codes=(1,)), {'flink': ['RECOVERY-OFF'], 'flink-2': []})

    def test_an_override_without_a_role_is_named(self):
        self.compose({'one': service('jobmanager', HEALTHY)})
        self.compose({'one': {'environment': {'FLINK_PROPERTIES': properties(WITHOUT_RECOVERY)}}},
                     'override.yaml')
        self.findings('--overlay', 'override.yaml')
        self.assertIn("the options of 'one' are ignored", self.errors)

    def test_objects_of_two_kinds_are_two_processes(self):
        self.manifests(workload('jobmanager', 'prod', WITHOUT_RECOVERY, 'StatefulSet'),
                       workload('jobmanager', 'prod', HEALTHY),
                       workload('taskmanager', 'prod', HEALTHY))
        self.assertIn('MIXED-OPTIONS', self.findings(codes=(1,))[''])

    def test_cluster_ids_and_roots_separate_clusters(self):
        for name in 'cluster-id', 'zookeeper.path.namespace', 'zookeeper.path.root':
            key = f'high-availability.{name}'
            self.compose({**pair('a', {**HEALTHY, key: 'a'}), **pair('b', {**HEALTHY, key: 'b'})})
            self.assertEqual(self.findings(codes=(0,)), {'jobmanager-a': [], 'jobmanager-b': []})

    def test_different_ensembles_get_a_note(self):
        for quorum, is_noted in ('other:2181', True), ('other:2181, zookeeper:2181', False):
            self.compose({**pair('a', HEALTHY),
                          **pair('b', {**HEALTHY, 'high-availability.zookeeper.quorum': quorum})})
            text = self.output('lint', '--strict', '--config', 'cluster.yaml')
            self.assertEqual('note MIXED-OPTIONS' in text, is_noted)

    def test_a_standby_with_another_id_is_a_mistake(self):
        other = {**HEALTHY, 'high-availability.cluster-id': 'other'}
        self.compose({**pair('a', HEALTHY), 'standby': service('jobmanager', other)})
        self.assertEqual(self.findings(codes=(1,)), {'': ['MIXED-OPTIONS']})

    def test_advice_keeps_clusters_without_high_availability_apart(self):
        self.compose({**pair('a', {'jobmanager.rpc.address': 'jobmanager-a'}),
                      **pair('b', {'jobmanager.rpc.address': 'jobmanager-b'})})
        advice = self.recoup('advise', '--config', 'cluster.yaml#jobmanager-a')
        self.assertEqual(advice.count('high-availability.cluster-id: jobmanager-a'), 2)
        self.assertNotIn('manager-b', advice + self.errors)
        self.write('job.yaml', JOB)
        for words in ('advise',), ('run', 'job.yaml'):
            self.output(*words, '--config', 'cluster.yaml', codes=(2,))
            self.assertIn('cluster.yaml#jobmanager-a', self.errors)

    def test_a_file_from_configs_makes_the_configuration_incomplete(self):
        spot = {'image': 'flink:2.3.0', 'command': 'taskmanager', 'restart': 'always',
                'configs': [{'source': 'flink', 'target': '/opt/flink/conf/config.yaml'}]}
        self.compose({**pair('a', HEALTHY), 'spot': spot})
        self.assertIn('incomplete', self.recoup('lint', '--strict', '--config', 'cluster.yaml'))

    def roles(self, jobmanager, taskmanager):
        self.write('job.yaml', JOB)
        self.compose({'jm': service('jobmanager', {**HEALTHY, **jobmanager}),
                      'tm': service('taskmanager', {**HEALTHY, **taskmanager})})

    def test_the_shorter_timeout_decides_when_a_paused_taskmanager_is_lost(self):
        short = {'heartbeat.interval': '1 s', 'heartbeat.timeout': '5 s'}
        for jobmanager, taskmanager, words, is_lost in (
                (short, {}, [], True), ({}, {'heartbeat.timeout': '10 s'}, [], True),
                ({}, {}, [], False),
                (short, {}, ['--set', 'heartbeat.timeout=50s'], False)):
            self.roles(jobmanager, taskmanager)
            job = self.json('run', 'job.yaml', '--config', 'cluster.yaml', *words)['job']
            self.assertEqual(job['lost_work_ns'] > 0, is_lost)
            self.assertNotIn('heartbeat', self.errors)

    def test_only_the_jobmanagers_interval_counts(self):
        slow = {'heartbeat.interval': '60 s', 'heartbeat.timeout': '5 min'}
        self.roles(slow, {})
        self.assertIn('BAD-VALUE', self.findings(codes=(1,))[''])
        self.output('run', 'job.yaml', '--config', 'cluster.yaml', codes=(2,))
        self.assertIn("TaskManagers' heartbeat.timeout is less than the JobManager's", self.errors)
        self.roles({}, slow)
        self.assertEqual(self.findings(codes=(0,)), {'': []})
        self.output('run', 'job.yaml', '--config', 'cluster.yaml')

    def test_heartbeat_timeouts_that_differ_within_a_role_are_refused(self):
        short = {**HEALTHY, 'heartbeat.timeout': '25 s'}
        self.write('job.yaml', JOB)
        for role in 'jobmanager', 'taskmanager':
            self.compose({**pair('a', HEALTHY), 'odd': service(role, short)})
            self.assertEqual(self.findings(codes=(1,)), {'': ['MIXED-OPTIONS']})
            self.output('run', 'job.yaml', '--config', 'cluster.yaml', codes=(2,))
            self.assertIn(f'heartbeat.timeout is not set in {role}-a, but 25 s in odd', self.errors)

    def test_one_service_among_equal_ones_counts(self):
        short = {**HEALTHY, 'taskmanager.registration.timeout': '5 min'}
        for odd in 0, 2, 4:
            self.compose({'jm': service('jobmanager', HEALTHY),
                          **{f'tm{number}': service('taskmanager',
                                                    short if number == odd else HEALTHY)
                             for number in range(5)}})
            self.assertEqual(self.findings(codes=(1,)), {'': ['WORKER-TIMER']})

    def test_only_sql_for_flinks_client_fails_a_strict_lint(self):
        self.configure(HEALTHY, 'cluster.yaml')
        for line, code in (('read -p "Select a day from the calendar: " DAY', 0),
                           ('aws athena query --query-string "SELECT count(*) FROM t"', 0),
                           ('sql-client.sh <<END\nINSERT INTO a SELECT * FROM b;\nEND', 1)):
            self.write('job.sh', f'#!/bin/sh\nflink run -Dparallelism.default=8 a.jar\n{line}\n')
            self.findings('--overlay', 'job.sh', codes=(code,))


if __name__ == '__main__':
    workspace.main()
