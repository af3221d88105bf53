#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` does not pass a change of the Flink files that a key of the scenario hides.

    test_file_values.py RECOUP
"""
import pathlib
import re
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

from workspace import ADVISED, Workspace, main  # noqa: E402 - found through the line above

JOB = """version: 1
name: job
config-file: cluster.yaml
profile: flink-2.1
master: {standby: true}
cluster: {workers: 3, slots: 2}
job:
  fixed-parallelism: true
  stages: [{name: read, parallelism: 6, duration: 2 min}]
"""
CLUSTER = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: job}
spec:
  flinkVersion: v2_1
  mode: standalone
  jobManager: {replicas: 2}
  taskManager: {replicas: 3}
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: "2"
""" + ''.join(f'    {key}: "{value}"\n' for key, value in ADVISED.items())
SLOTS = ('Slots: "2"', 'Slots: "32"')
# The edit of the manifest, and the values before and after it.
CHANGES = {'cluster.slots': (*SLOTS, '2', '32'),
           'cluster.workers': ('{replicas: 3}', '{replicas: 5}', '3', '5'),
           'master.standby': ('{replicas: 2}', '{replicas: 1}', 'true', 'false'),
           'profile': ('v2_1', 'v2_2', 'flink-2.1', 'flink-2.2')}


class FileValues(Workspace):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB)
        self.write('cluster.yaml', CLUSTER)
        self.bless()

    def bless(self):
        return self.recoup('bless', 'job.yaml', '--runs', 10, '--why', 'A test.')

    def changes(self, *words, codes):
        one, = self.json('check', 'job.yaml', *words, codes=codes)['scenarios']
        self.details = one['details']
        return one['hidden_changes']

    def test_each_hidden_change_is_named_until_it_is_blessed(self):
        for key, (old, new, before, after) in CHANGES.items():
            with self.subTest(key):
                self.write('cluster.yaml', CLUSTER)
                self.bless()
                shutil.copytree(self.folder / 'baselines', self.folder / 'main', dirs_exist_ok=True)
                self.write('cluster.yaml', CLUSTER.replace(old, new))
                for words in (), ('--changed-since', 'main'):
                    self.assertEqual(self.changes(*words, codes=(4,)), [
                        {'key': key, 'before': before, 'after': after, 'scenario': before}])
                self.assertRegex(self.details,
                                 rf'{key}: cluster.yaml:\d+ has {after} \(was {before}\)')
                self.assertIn(f'has {after}', self.bless())
                self.assertEqual(self.changes(codes=(0,)), [])

    def test_a_removed_value_is_a_change(self):
        self.write('cluster.yaml', CLUSTER.replace('  taskManager: {replicas: 3}\n', ''))
        change, = self.changes(codes=(4,))
        self.assertEqual((change['key'], change['before']), ('cluster.workers', '3'))

    def test_a_scenario_may_try_another_value(self):
        self.write('job.yaml', JOB.replace('slots: 2', 'slots: 3'))
        self.assertEqual(self.changes(codes=(0,)), [])

    def test_a_scenario_that_follows_its_files_is_compared(self):
        self.write('cluster.yaml', CLUSTER.replace('{replicas: 2}', '{replicas: 1}'))
        for key in '', 'master: {standby: false}\n':
            self.write('job.yaml', JOB.replace('master: {standby: true}\n', key))
            self.assertEqual(self.changes(codes=(1,)), [])

    def test_an_old_baseline_passes_only_if_the_values_agree(self):
        path = self.folder / 'baselines/job.yaml'
        text = re.sub(r'(?m)^(passed-as|file-values):.*\n(  .*\n)*', '', path.read_text())
        path.write_text(text.replace('version: 9', 'version: 8'))
        self.assertEqual(self.changes(codes=(0,)), [])
        self.write('cluster.yaml', CLUSTER.replace(*SLOTS))
        self.assertEqual(self.changes(codes=(4,)),
                         [{'key': 'cluster.slots', 'before': None, 'after': '32', 'scenario': '2'}])


if __name__ == '__main__':
    main()
