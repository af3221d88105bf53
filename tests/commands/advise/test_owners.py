#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`advise --write` invents nothing, writes where Flink reads, and leaves a safe file.

For a longer campaign: OWNER_CASES=100 RECOUP=PROGRAM test_owners.py Alone
"""
import json
import os
import random
import unittest

import formats
import paste_property
from support import HA, RECOVERY, unwrapped
from test_write import ANY_JOB, APPLICATION, GOOD, JVM, WITH_JOB, WriteCase, manifest, without

STORAGE = 'high-availability.storageDir'
AUTO = 'execution.batch.adaptive.auto-parallelism.enabled'
BOUND = 'execution.batch.adaptive.auto-parallelism.max-parallelism'
SLOTS = 'taskmanager.numberOfTaskSlots'
CHECKPOINTS = {'execution.checkpointing.interval': '5 min', 'execution.runtime-mode': 'BATCH'}
KUBERNETES = {'high-availability.type': 'kubernetes', STORAGE: 'hdfs://nn/ha'}
ON_S3 = {**GOOD, STORAGE: 's3://b/ha', BOUND: '12', SLOTS: '2'}
ADAPTIVE = """version: 1
name: job
cluster: {workers: 3, slots: 2}
job:
  stages:
    - {name: read, parallelism: 6, duration: 5 min, output: 1 gb}
    - {name: join, parallelism: auto, recorded-parallelism: 12, duration: 5 min, inputs: [read]}
"""


class Invented(WriteCase):
    def test_storage_is_a_placeholder_of_the_kind_that_the_file_shows(self):
        for shown, value in (({'s3.path.style.access': 'true'}, 's3://YOUR-BUCKET'),
                             ({'state.savepoints.dir': 'gs://b/s'}, 'gs://YOUR-BUCKET'),
                             ({'fs.default-scheme': 's3a://b'}, 's3a://YOUR-BUCKET'),
                             ({}, 'hdfs://YOUR-NAMENODE')):
            with self.subTest(shown=shown):
                text = formats.flat({**without(HA, STORAGE), **shown})
                screen = self.refused('config.yaml', text, f'set {STORAGE} yourself').stdout
                self.assertIn(f'{STORAGE}: {value}/flink-ha', screen)
                self.assertEqual(f'{AUTO}: false' in screen, bool(shown))

    def test_the_storage_of_the_checkpoints_is_used(self):
        self.put('config.yaml', formats.flat({**without(HA, STORAGE),
                                              'state.checkpoints.dir': 'hdfs://nn/c'}))
        self.write('config.yaml')
        self.assertIn(f'{STORAGE}: hdfs://nn/flink-ha\n', self.user.read('config.yaml'))

    def test_an_assumed_version_is_named(self):
        self.put('version.yaml', 'flinkVersion: v1_17\n')
        for name in ('flink-conf.yaml', 'config.yaml'):
            self.put(name, formats.flat(HA))
            stated = self.write(name, '--overlay', 'version.yaml').stdout
            self.assertNotIn('shows no version', unwrapped(stated))
            self.assertNotIn(RECOVERY, self.user.read(name))
            self.assertIn('The changes need Flink 1.20 or later, and the file shows no version. To '
                          'state yours, add --overlay', unwrapped(self.write(name).stdout))

    def test_kubernetes_ha_has_the_name_that_the_version_knows(self):
        for version, value in ('v1_13', 'KubernetesHaServicesFactory'), ('v1_16', ' kubernetes'):
            self.put('flink.yaml', manifest({STORAGE: 's3://b/ha'}).replace('v1_20', version))
            self.write('flink.yaml')
            self.assertRegex(self.user.read('flink.yaml'), f'high-availability[.:].*{value}"?\n')


class Steps(WriteCase):
    def held(self, name, text, *arguments):
        self.put(name, text)
        result = json.loads(self.write(name, *arguments, '--format', 'json').stdout)
        self.assertTrue(result['written']['ok'])
        self.assertNotIn('recoup: allow', self.user.read(name))
        held = {each['key'] for each in result['written']['by_hand'] if each['where'] == 'held'}
        self.assertEqual([key for key in held if f'{key}:' in self.user.read(name)], [])
        return held

    def test_recovery_waits_for_the_fix_of_its_hang(self):
        for name, text in (('config.yaml', formats.flat({**HA, **CHECKPOINTS, STORAGE: 's3://b'})),
                           ('flink.yaml', manifest({**KUBERNETES, STORAGE: 'gs://b/ha'}, ''))):
            for job in ((), WITH_JOB):
                with self.subTest(name=name, job=job):
                    self.assertIn(RECOVERY, self.held(name, text, *job))
                    self.assertRegex(unwrapped(self.write(name, *job).stdout),
                                     f'{AUTO}: false .* only after the steps above.* {RECOVERY}')

    def test_the_headline_says_that_its_figures_include_held_changes(self):
        for storage, is_held in ('s3://b', True), ('hdfs://nn/ha', False):
            self.put('config.yaml', formats.flat({**HA, **(CHECKPOINTS if is_held else {}),
                                                  STORAGE: storage}))
            screen = unwrapped(self.write('config.yaml', *WITH_JOB).stdout)
            self.assertEqual('include changes that were not written' in screen, is_held)

    def test_the_owner_can_vouch_for_the_jobs(self):
        self.put('config.yaml', formats.flat({**HA, **CHECKPOINTS, STORAGE: 's3://b'}) +
                 '# recoup: allow STORE-HANG until 2999-01-01, our jobs set it\n')
        self.write('config.yaml')
        self.assertIn(f'{RECOVERY}: true', self.user.read('config.yaml'))

    def test_xrs_waits_for_the_restart_strategy(self):
        self.assertEqual(self.held('flink.yaml', manifest(KUBERNETES, '')), {JVM})
        self.assertEqual(self.held('flink.yaml', manifest(KUBERNETES)), set())

    def test_recovery_waits_for_the_clients_of_flink_2(self):
        self.assertIn(RECOVERY, self.held(*formats.session(KUBERNETES, '2.1')))


class Alone(WriteCase):
    def test_the_written_file_has_no_more_bad_outcomes(self):
        """None of the listed steps is made. Three of four clusters are shared."""
        forms = (formats.session, formats.config_yaml, formats.session, formats.application)
        changed = 0
        for seed in range(int(os.environ.get('OWNER_CASES', 8))):
            draw = random.Random(seed)
            options = {**paste_property.draw_options(draw), **draw.choice([HA, KUBERNETES]),
                       **CHECKPOINTS, STORAGE: draw.choice(['s3://b/h', 'hdfs://nn/h']),
                       RECOVERY: draw.choice(['false', 'false', 'true'])}
            name, text = forms[seed % len(forms)](options, '1.20')
            self.put('job.yaml', paste_property.draw_job(draw)[0])
            self.put(name, text)
            with self.subTest(seed=seed):
                before = paste_property.simulate(self.user, name, ())
                self.assertNotIn('not written', self.write(name, *ANY_JOB).stderr)
                if self.user.read(name) == text:
                    continue
                changed += 1
                after = paste_property.simulate(self.user, name, ())
                paste_property.check_harm(before, after)
        self.assertGreater(changed, 2)


def pods(volume):
    return formats.config_map(HA, '')[1] + '''---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: master}
spec:
  template:
    spec:
      containers:
        - name: main
          image: flink:1.20
          args: [jobmanager]
''' + (f'''          volumeMounts: [{{name: conf, mountPath: /opt/flink/conf}}]
      volumes: [{{name: conf, configMap: {{name: {volume}}}}}]
''' if volume else '')


class Place(WriteCase):
    def test_the_settings_of_the_application_stay(self):
        for path in (('files', 'billing.config.yaml'), ('app', 'config'), ('x', 'my-conf.yaml')):
            with self.subTest(path=path):
                own = 'flink:\n  {}:\n    {}:\n      pipeline.name: billing\n'.format(*path)
                self.put('prod.yaml', own)
                self.put('values.yaml', 'flink:\n  flinkConfiguration:\n' + formats.flat(HA, 4))
                screen = self.write('values.yaml', '--overlay', 'prod.yaml').stdout
                self.assertIn('The configuration is incomplete', unwrapped(screen))
                self.assertEqual(self.user.read('prod.yaml'), own)
                self.assertIn(f'\n    {RECOVERY}: "true"', self.user.read('values.yaml'))
                self.refused('prod.yaml', None, 'Flink may not read its options from this file')

    def test_the_parallelism_of_the_job_is_changed(self):
        spec = '  flinkConfiguration:\n' + formats.flat(ON_S3, 4) + '  job:\n    parallelism: 1\n'
        for head in ('billing:\n', 'apiVersion: cmf.confluent.io/v1\nkind: FlinkApplication\n'
                                   'metadata: {name: billing}\nspec:\n'):
            with self.subTest(head=head):
                self.put('values.yaml', head + spec)
                self.write('values.yaml')
                self.assertRegex(self.user.read('values.yaml'),
                                 r'  job:\n(    #.*\n)+    parallelism: 12\n')
                self.assertNotIn('parallelism.default', self.user.read('values.yaml'))

    def test_a_parallelism_elsewhere_is_changed(self):
        job = 'job:\n  parallelism: 1\n'
        values = 'flink:\n  conf:\n' + formats.flat(ON_S3, 4)
        self.put('prod.yaml', job)
        for text, arguments, name in ((job + values, (), 'values.yaml'),
                                      (values, ('--overlay', 'prod.yaml'), 'prod.yaml')):
            with self.subTest(name=name):
                self.put('values.yaml', text)
                self.write('values.yaml', *arguments)
                self.assertRegex(self.user.read(name), r'job:\n(  #.*\n)+  parallelism: 12\n')
                self.assertNotIn('parallelism.default', self.user.read('values.yaml'))

    def test_a_config_map_that_no_pod_mounts(self):
        for volume in (None, 'logging'):
            with self.subTest(volume=volume):
                message = "the pods of 'master' do not mount the ConfigMap"
                self.refused('pods.yaml', pods(volume), f'not written: {message}')
                self.assertIn(message, self.warnings('pods.yaml'))
                self.assertIsNotNone(self.missing('pods.yaml'))
        self.put('pods.yaml', pods('conf'))
        self.assertIn('Wrote', self.write('pods.yaml').stdout)

    def test_no_jvm_option_is_added_to_those_that_flink_drops(self):
        self.refused('flink-conf.yaml', formats.flat(HA) + f'{JVM}: "-Da=1 -Db=2"\n',
                     'remove the double quotes from the JVM options')

    def test_a_cluster_in_reactive_mode_keeps_its_parallelism(self):
        self.put('config.yaml', formats.flat({**HA, STORAGE: 's3://b', 'parallelism.default': '4',
                                              'scheduler-mode': 'reactive'}))
        screen = self.write('config.yaml', *WITH_JOB).stdout
        self.assertIn('parallelism.default: 4\n', self.user.read('config.yaml'))
        self.assertNotIn(RECOVERY, self.user.read('config.yaml'))
        self.assertNotRegex(screen, r'\([A-Z-]+\)\.?\n(    # (?!Check that)|Still)',
                            'a comment without options')

    def test_no_key_goes_below_one_with_a_value(self):
        for old in ('env.java.opts: -Xmn1g\n', 'env:\n  java.opts: -Xmn1g\n'):
            self.put('config.yaml', old + formats.flat(without(GOOD, JVM)))
            self.write('config.yaml')
            self.assertRegex(self.user.read('config.yaml'),
                             r'default-opts(\.|:\s+)jobmanager: -Xrs')
        old = {'high-availability': 'zookeeper', 'recovery.zookeeper.quorum': 'zk:2181',
               'state.checkpoints.dir': 'hdfs://nn/c'}
        self.refused('config.yaml', formats.flat(old), 'below the option high-availability')


class Size(WriteCase):
    def test_a_standalone_cluster_keeps_its_replicas(self):
        for replicas in (1, 3):
            fields = f'  mode: standalone\n  taskManager: {{replicas: {replicas}}}\n' + APPLICATION
            self.put('flink.yaml', manifest(ON_S3, fields))
            screen = unwrapped(self.write('flink.yaml').stdout.replace('#', ''))
            self.assertIn(f'always get {2 * replicas} subtasks.', screen)
            self.assertTrue(self.user.read('flink.yaml').endswith(fields))

    def test_more_taskmanagers_are_a_cost(self):
        for fields in ('  taskManager: {replicas: 2}\n' + APPLICATION,
                       '  mode: standalone\n  job: {parallelism: 3}\n'):
            self.put('flink.yaml', manifest(ON_S3, fields))
            self.assertIn('12 subtasks, on 6 TaskManagers instead of 2.',
                          unwrapped(self.write('flink.yaml').stdout.replace('#', '')))

    def test_the_written_cluster_is_the_simulated_one(self):
        self.put('job.yaml', ADAPTIVE)
        # The job has 3 TaskManagers with 2 slots each, and would use 12 subtasks.
        for fields, expected in (('  taskManager: {replicas: 3}\n' + APPLICATION, 'replicas: 3'),
                                 ('  taskManager: {replicas: 1}\n' + APPLICATION, 'replicas: 3'),
                                 ('  mode: standalone\n  job: {parallelism: 3}\n',
                                  'parallelism: 6')):
            with self.subTest(fields):
                self.put('flink.yaml', manifest(ON_S3, fields))
                self.write('flink.yaml', *ANY_JOB)
                self.assertIn(f'{AUTO}: "false"', self.read('flink.yaml'))
                self.assertIn(f'{{{expected}}}', self.read('flink.yaml'))
                done = self.user.run('run', 'job.yaml', '--config', 'flink.yaml')
                self.assertNotIn('cluster.workers', done.stderr)


if __name__ == '__main__':
    unittest.main()
