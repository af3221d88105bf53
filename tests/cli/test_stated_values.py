#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoup knows which values are set, and where. Usage: test_stated_values.py RECOUP"""
import subprocess

from test_labels import JOB, SWEEP, Case
from workspace import ADVISED, RECOUP, main

# Flink's default, where possible in another spelling, and a second value.
IMPLIED = {
    'jobmanager.scheduler': ('adaptivebatch', 'Default'),
    'execution.batch-shuffle-mode': ('ALL_EXCHANGES_BLOCKING', 'ALL_EXCHANGES_HYBRID_FULL'),
    'table.exec.resource.default-parallelism': ('-1', '4'),
    'yarn.application-attempts': ('2', '5'),
    'yarn.application-attempt-failures-validity-interval': ('10000', '20000'),
    'jobmanager.memory.off-heap.size': ('128m', '64m'),
    'jobmanager.memory.jvm-metaspace.size': ('256m', '128m'),
    'jobmanager.memory.jvm-overhead.min': ('192m', '128m'),
    'jobmanager.memory.jvm-overhead.max': ('1024m', '512m'),
    'jobmanager.memory.jvm-overhead.fraction': ('0.10', '0.2'),
    'pekko.framesize': ('10485760b', '20m'),
    'pekko.remote-fork-join-executor.parallelism-max': ('16', '1'),
}
LABELS = {'10000': '10s', '1024m': '1gb', '0.10': '0.1'}


class ImpliedDefaults(Case):
    def current(self, *axes):
        """The labels of the current points."""
        (self.folder / 'job.db').unlink(missing_ok=True)
        self.recoup('sweep', 'job.yaml', '--runs', 2, *(f'--vary={axis}' for axis in axes))
        return [row[0] for row in self.sql(
            'job.db', 'SELECT label FROM point JOIN point_origin ON point_id = point.id'
                      ' WHERE is_current AND sweep_id = 1')]

    def test_the_default_is_the_current_value(self):
        self.configure({**ADVISED, 'jobmanager.memory.process.size': '1600m'})
        unset = self.json('run', 'job.yaml')
        for key, (default, other) in IMPLIED.items():
            with self.subTest(key):
                stated = self.json('run', 'job.yaml', '--set', f'config.{key}={default}')
                self.assertEqual(stated['fingerprint'], unset['fingerprint'])
                [label] = self.current(f'config.{key}={other},{default}')
                self.assertIn('=' + LABELS.get(default, default), label)

    def test_the_default_is_added_in_each_condition(self):
        labels = self.current('jobmanager.scheduler=Default', 'cluster.workers=1,2')
        self.assertEqual(['=AdaptiveBatch' in label for label in labels], [True, True])

    def test_the_default_is_not_advised(self):
        text = self.recoup('sweep', 'job.yaml', '--runs', 4, '--vary',
                           'jobmanager.scheduler=AdaptiveBatch,Default')
        self.assertNotIn('jobmanager.scheduler: ', text)

    def test_a_dataset_job_has_another_default(self):
        self.write('job.yaml', JOB + '  dataset: true\n')
        [label] = self.current('jobmanager.scheduler=AdaptiveBatch,Default')
        self.assertIn('=Default', label)


class Messages(Case):
    def test_a_message_names_the_source_of_a_value(self):
        none = 'high-availability.type=NONE'
        self.recoup('sweep', 'job.yaml', '--vary', none, '--runs', 2, codes=(2,))
        self.assertIn(f'recoup sweep job.yaml --set {none}', self.errors)
        self.recoup('sweep', 'job.yaml', '--vary', 'heartbeat.timeout=x', codes=(2,))
        self.assertIn("--vary:1:19: 'x'", self.errors)
        self.recoup('run', 'job.yaml', '--set', none, codes=(1,))
        self.assertRegex(self.errors, r'--set\S* warning: high-availability.type is NONE')
        self.recoup(*SWEEP, '--set', none, '--db', 'set.db', codes=(0, 1))
        self.assertNotIn('--vary:', self.errors)

    def test_help_finds_a_class_but_no_ordinary_word(self):
        self.assertIn('SOURCE-RESTART', self.recoup('help', 'SupportsBatchSnapshot'))
        for word in ('the', 'SupportsBatch', '.', ''):
            self.recoup('help', word, codes=(2,))

    def test_a_secret_that_ends_in_a_colon_is_masked(self):
        for key in ('s3.secret-key:', 's3.secret-key: abc', 'my.plugin.login:'):
            for line in ('NOTREAL:', '  NOTREAL:', 'NOTREAL/a=: # old', 'NOTREAL.a:'):
                self.describe(more=f'config:\n  {key}\n  {line}\n  rest.port: 8081')
                self.write('bad.yaml', f'rest:\n  port: 8081\n{key}\n{line}\nweb.history: 1\n')
                for words in (('run', 'job.yaml'), ('lint', '--config', 'bad.yaml')):
                    text = self.recoup(*words, codes=(1, 2)) + self.errors
                    self.assertRegex(text, r'yaml:\d+:\d+')
                    self.assertNotIn('NOTREAL', text)

    def test_a_known_key_after_a_secret_is_named(self):
        self.describe(more='config:\n  s3.secret-key: abc\n  heartbeat.timeout:\nseed:')
        self.recoup('run', 'job.yaml', codes=(2,))
        self.assertRegex(self.errors, "'heartbeat.timeout'.*'seed'")

    def errors_with_input(self, name, *words):
        with open(self.folder / name, encoding='utf-8') as file:
            return subprocess.run([RECOUP, *map(str, words)], cwd=self.folder, stdin=file,
                                  text=True, capture_output=True, check=True).stderr

    def test_standard_input_is_not_read_again(self):
        self.configure({**ADVISED, 'heartbeat.timeout': '70 s'}, 'other.yaml')
        for path, database in (('/dev/stdin', 'a.db'), ('/dev/fd/0', 'b.db')):
            self.errors_with_input('flink.yaml', *SWEEP, '--config', path, '--db', database)
            self.assertEqual(self.errors_with_input('other.yaml', 'recommend', database), '')


if __name__ == '__main__':
    main()
