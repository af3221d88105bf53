#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what a new fault or scenario key lacks, where the compiler cannot.

    test_additions.py RECOUP
"""
import re

import workspace

# It has every section, so that a default in any of them becomes a part of its identity.
SCENARIO = """version: 1
name: job
profile: {profile}
preset: {preset}
config: {{execution.batch.job-recovery.enabled: true, restart-strategy.type: exponential-delay}}
cluster: {{workers: 2, slots: 2}}
master: {{start: 1 s}}
ha: {{detect: 5 s}}
storage: {{profile: {storage}}}
job:
  stages:
    - {{name: read, parallelism: 4, duration: 1 min,
       source: {{connector: filesystem, splits: 8}}, coordinator: {{state: 1 kb}}}}
    - {{name: sum, parallelism: auto, duration: 1 min, inputs: [{{from: read}}]}}
faults: [{faults}]
expect: {{allow: [known-issues, failed, hung], lost-work: {{at-most: 100 h}}}}
"""
FAULTS = ('{when: {stage: read, finished: 50%}, freeze: taskmanager, for: 1 s}, '
          '{at: 10 s, slow: storage, factor: 2, for: 1 s}, {at: 90%, kill: jobmanager}')
# As Recoup 0.12.0 stored them in baselines. They must never change.
IDENTITIES = {
    ('flink-1.20', 'kubernetes', 's3'): '30235440bc2cda2ea25c8dbf7b28edf9',
    ('flink-2.3', 'yarn-zookeeper', 'hdfs'): '0dba06df553a4ae7c2f82b2789552b95',
    ('hardened', 'standalone-zookeeper', 'nfs'): '99417a21030abb0963504e147ec1627a',
}
WHY = """
The identity of an unchanged scenario has changed, so `check --strict` would fail for every stored
baseline, and no sweep could be resumed. The usual cause is a new key with a default: give its row
the default NULL, and let zero mean the earlier behaviour. Do not update this test."""


class Additions(workspace.Workspace):
    def test_a_scenario_keeps_its_identity(self):
        for (profile, preset, storage), identity in IDENTITIES.items():
            self.write('job.yaml', SCENARIO.format(profile=profile, preset=preset, storage=storage,
                                                   faults=FAULTS))
            self.output('bless', 'job.yaml', '--why', 'A test.')
            baseline = (self.folder / 'baselines' / 'job.yaml').read_text()
            self.assertEqual(re.search('(?m)^scenario: (.*)', baseline)[1], identity, WHY)

    def test_each_effect_has_an_example_that_loads(self):
        def lint(fault, *codes):
            text = SCENARIO.format(profile='flink-1.20', preset='yarn-zookeeper', storage='hdfs',
                                   faults=fault)
            self.write('job.yaml', text.replace('{detect: 5 s}', 'zookeeper'))
            self.output('lint', 'job.yaml', codes=codes)

        lint('{at: 1 s}', 2)
        listed = re.search(r'needs an effect: (.*? or [\w-]+)', self.errors)[1]
        examples = re.findall('(?m)^{.*}$', self.output('list', 'faults'))
        for effect in re.split(', | or ', listed):
            self.assertTrue(any(f' {effect}: ' in example for example in examples),
                            f'add an example of {effect} to fault_forms in print/lists.c')
        for example in examples:
            lint(example.replace('join', 'read'), 0, 1)


if __name__ == '__main__':
    workspace.main()
