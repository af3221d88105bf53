#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""No stored result outlives an edit of the job's files.

test_identity.py RECOUP
"""

import contextlib
import os
import pathlib
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

from workspace import ADVISED, Workspace, main  # noqa: E402 - found through the line above

BASE = """version: 1
name: base
flink-release: 1.20.6
cluster: {workers: 2, slots: 2}
job:
  fixed-parallelism: true
  stages:
    - {name: read, parallelism: 4, duration: {uniform: {from: 1 min, to: 3 min}}}
    - {name: write, parallelism: 4, duration: 2 min, inputs: [read]}
    - {name: commit, parallelism: 1, duration: 10 s, inputs: [write]}
"""
JOB = """version: 1
name: job
about: Daily revenue.
base: base.yaml
config-file: [cluster.yaml, job.sql]
"""
OPTIONS = {
    **ADVISED,
    'pipeline.jars': 'file:///opt/paimon-flink-1.20-1.1.1.jar',
    'pipeline.name': 'revenue',
    's3.secret-key': 'first-secret',
}
CLUSTER = (
    """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: revenue}
spec:
  flinkVersion: v1_20
  image: registry.example/revenue:7
  flinkConfiguration:
"""
    + ''.join(f'    {key}: "{value}"\n' for key, value in OPTIONS.items())
    + """  podTemplate:
    spec:
      containers:
        - name: flink-main-container
          env:
            - name: LOGIN
              value: first-secret
  job: {jarURI: "local:///revenue-1.jar", upgradeMode: stateless}
"""
)
SCRIPT = """-- Revenue by shop.
SET 'my.login' = 'first-secret';
CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = 's3://me:first-secret@lake/tables',
  's3.secret-key' = 'first-secret');
USE CATALOG lake;
INSERT INTO revenue SELECT shop, sum(price) FROM sales GROUP BY shop;
"""
FILES = {'base.yaml': BASE, 'job.yaml': JOB, 'cluster.yaml': CLUSTER, 'job.sql': SCRIPT}
TRUNCATE = ('job.sql', 'INSERT INTO', 'TRUNCATE TABLE revenue;\nINSERT INTO')
KAFKA = """CREATE TEMPORARY TABLE sales (shop INT, price INT) WITH ('connector' = 'kafka',
  'topic' = 'sales', 'properties.group.id' = 'revenue', 'scan.startup.mode' = 'group-offsets',
  'properties.enable.auto.commit' = 'true', 'scan.bounded.mode' = 'latest-offset');
INSERT INTO"""
OPTION = '    pipeline.name:'
ALLOW = '# recoup: allow MAIN-AGAIN until 2999-01-01, a test\n'
# Each edit replaces a text of a file. No run reads most of them.
EDITS = {
    'a statement': TRUNCATE,
    'a source': ('job.sql', 'INSERT INTO', KAFKA),
    'a table': ('job.sql', 'FROM sales', 'FROM returns'),
    'an option of a script': ('job.sql', 'USE ', "SET 'pipeline.max-parallelism' = '64';\nUSE "),
    'a placeholder': ('cluster.yaml', 'zk:2181', 'YOUR-ZOOKEEPER'),
    'an ID': ('cluster.yaml', OPTION, f'    high-availability.cluster-id: "fixed"\n{OPTION}'),
    'an option that is not modelled': (
        'cluster.yaml',
        OPTION,
        f'    slot.request.timeout: "1 s"\n{OPTION}',
    ),
    'an option without an effect': ('cluster.yaml', '"revenue"', '"income"'),
    'a simulated option': ('cluster.yaml', 'enabled: "true"', 'enabled: "false"'),
    "a library's JAR": ('cluster.yaml', '1.1.1.jar', '1.2.0.jar'),
    "the job's JAR": ('cluster.yaml', 'revenue-1.jar', 'revenue-2.jar'),
    'the image': ('cluster.yaml', 'revenue:7', 'revenue:8'),
    'a comment in the manifest': ('cluster.yaml', 'spec:\n  flinkV', f'{ALLOW}spec:\n  flinkV'),
    'a comment in the script': ('job.sql', 'USE ', ALLOW.replace('#', '--') + 'USE '),
    'a comment in the base': ('base.yaml', 'job:', f'{ALLOW}job:'),
    'the release': ('base.yaml', 'flink-release: 1.20.6\n', ''),
    'a stage': ('base.yaml', 'duration: 2 min', 'duration: 5 min'),
    'an expectation': ('job.yaml', 'base:', 'expect: {makespan: {at-most: 1 s}}\nbase:'),
    'a missing script': ('job.yaml', 'job.sql', 'gone.sql'),
    'a syntax error': ('cluster.yaml', 'metadata: {', 'metadata: {{'),
}
HARMLESS_EDITS = (
    ('job.yaml', 'Daily revenue.', 'Revenue of a day.'),
    ('job.yaml', 'base:', '# Owned by finance.\n\nbase:'),
    ('cluster.yaml', 'first-secret', 'another one'),
    ('cluster.yaml', 'v1_20\n', 'v1_20  # Do not upgrade yet.\r\n'),
    ('job.sql', 'first-secret', 'other'),
    ('job.sql', 'Revenue by shop.', "The shops' revenue."),
)
ANY_VERDICT = (0, 1, 4)


class Job(Workspace):
    def setUp(self):
        super().setUp()
        for name, text in FILES.items():
            self.write(name, text)

    def edit(self, name, old, new):
        text = (self.folder / name).read_text()
        self.assertIn(old, text)
        self.write(name, text.replace(old, new))

    @contextlib.contextmanager
    def edited(self, name, old, new):
        before = (self.folder / name).read_text()
        self.edit(name, old, new)
        try:
            yield
        finally:
            self.write(name, before)


class ChangedSince(Job):
    def bless(self, *words):
        self.recoup('bless', 'job.yaml', '--why', 'A test.', *(words or ('--runs', 20)))
        shutil.copytree(self.folder / 'baselines', self.folder / 'main', dirs_exist_ok=True)

    def assert_is_skipped(self, *words):
        answer = self.json('check', 'job.yaml', '--changed-since', 'main', *words)
        self.assertEqual(answer['skipped'], 1)

    def assert_is_checked(self, *words, path='job.yaml'):
        """Returns the exit code, which both forms of the command must have."""
        self.output('check', path, *words, codes=ANY_VERDICT)
        answer = self.json('check', path, '--changed-since', 'main', *words, codes=(self.code,))
        self.assertEqual(answer['skipped'], 0)
        return self.code

    def test_every_edit_gets_the_verdict_of_check(self):
        for words in ('--runs', 20), ('--seed', 1):
            shutil.rmtree(self.folder / 'baselines', ignore_errors=True)
            self.bless(*words)
            codes = {}
            for kind, edit in EDITS.items():
                with self.subTest(kind, words=words), self.edited(*edit):
                    codes[kind] = self.assert_is_checked()
            self.assert_is_skipped()
            for kind in 'a statement', 'a source', 'an option that is not modelled':
                self.assertNotEqual(codes[kind], 0, kind)

    def test_secrets_and_remarks_are_no_change(self):
        self.bless()
        for edit in HARMLESS_EDITS:
            with self.subTest(edit), self.edited(*edit):
                self.assert_is_skipped()

    def test_a_removed_acceptance_is_a_change(self):
        self.edit(*TRUNCATE)
        self.write('job.yaml', JOB + ALLOW)
        self.bless()
        self.assert_is_skipped()
        for comment in '', ALLOW.replace('2999', '2000'):
            self.write('job.yaml', JOB + comment)
            self.assertEqual(self.assert_is_checked(), 1)

    def test_a_file_that_the_configuration_includes(self):
        self.write('job.yaml', JOB.replace('cluster.yaml, job.sql', 'compose.yaml'))
        self.write(
            'compose.yaml',
            'services:\n  jobmanager:\n    image: flink:1.20.6\n    command: jobmanager\n'
            '    env_file: flink.env\n',
        )
        self.write('flink.env', 'FLINK_PROPERTIES="pipeline.name: revenue"\n')
        self.write('base.yaml', BASE + 'expect: {allow: [failed, hung]}\n')
        self.bless()
        self.assert_is_skipped()
        self.edit('flink.env', 'revenue', 'income')
        self.assert_is_checked()

    def test_an_overlay_of_the_command_line(self):
        self.bless()
        self.write('more.yaml', 'slot.request.timeout: 1 s\n')
        self.assertEqual(
            self.assert_is_checked('--config', 'cluster.yaml', '--overlay', 'more.yaml'), 4
        )

    def test_bless_records_an_edit_that_changes_no_run(self):
        self.bless()
        self.edit(*EDITS['a table'])
        self.bless()
        self.assert_is_skipped()

    def test_the_working_directory_does_not_matter(self):
        self.bless()
        root = self.folder
        self.folder /= 'main'
        answer = self.json('check', root / 'job.yaml', '--changed-since', '.')
        self.assertEqual(answer['skipped'], 1)

    def test_a_job_that_did_not_pass_is_never_skipped(self):
        self.edit(*EDITS['an expectation'])
        self.bless()
        self.assertEqual(self.assert_is_checked(), 1)

    def test_the_baseline_that_check_uses_counts_too(self):
        self.bless()
        self.assertEqual(self.assert_is_checked('--runs', 40), 1)
        (self.folder / 'baselines/job.yaml').unlink()
        self.assertEqual(self.assert_is_checked(), 4)

    def test_a_copy_does_not_pass_and_a_moved_file_does(self):
        self.bless()
        self.write('copy.yaml', JOB)
        self.assertEqual(self.assert_is_checked(path='copy.yaml'), 4)
        (one,) = self.json('check', 'copy.yaml', codes=(4,))['scenarios']
        self.assertEqual(one['baseline_owner'], 'job.yaml')
        (self.folder / 'job.yaml').unlink()
        self.assertEqual(self.json('check', 'copy.yaml')['passed'], 1)


class Recommend(Job):
    SWEEP = ('job.yaml', '--vary', 'min-pause=20s', '--db', 'job.db')
    RECOVERY = 'execution.batch.job-recovery.enabled'

    def setUp(self):
        super().setUp()
        self.edit('cluster.yaml', 'enabled: "true"', 'enabled: "false"')

    def advise(self):
        self.output('advise', *self.SWEEP)
        self.assert_is_current()

    def assert_is_current(self, database='job.db'):
        answer = self.json('recommend', database)
        self.assertIn(self.RECOVERY, [line['key'] for line in answer['lines']])
        self.assertEqual((answer['result']['verdict'], self.errors), ('pass', ''))

    def assert_is_withheld(self, database='job.db'):
        answer = self.json('recommend', database)
        self.assertEqual(
            [answer[key] for key in ('status', 'reason', 'recommended', 'lines', 'choices')],
            ['none', 'changed-job', None, [], []],
        )
        self.assertEqual(answer['result']['verdict'], 'cannot-tell')
        self.assertGreater(answer['current']['lost_work_ns'], 0)
        self.assertIn('has changed since this sweep', self.errors)

    def test_no_edit_leaves_an_option(self):
        self.advise()
        edits = {**EDITS, 'a simulated option': ('cluster.yaml', '"1 d"', '"2 d"')}
        for kind, edit in edits.items():
            with self.subTest(kind), self.edited(*edit):
                self.assert_is_withheld()
        for edit in HARMLESS_EDITS:
            with self.subTest(edit), self.edited(*edit):
                self.assert_is_current()

    def test_no_form_of_the_answer_has_an_option_or_a_pass(self):
        self.advise()
        forms = (
            ('recommend', 'job.db', '--verbose'),
            ('report', 'job.db', '--format', 'md'),
            ('report', 'job.db', '-o', '-'),
        )
        for words in forms:
            self.assertRegex(self.recoup(*words), f'{self.RECOVERY}: .*options pass')
        self.edit(*TRUNCATE)
        for words in forms:
            self.assertNotRegex(self.recoup(*words), rf'{self.RECOVERY}: |options pass|passes\.')
        answer = self.json('report', 'job.db')
        self.assertEqual((answer['status'], answer['result']['verdict']), ('none', 'cannot-tell'))
        answer = self.json('recommend', 'job.db', '--minimize', 'lost-work')
        self.assertEqual((answer['status'], answer['lines']), ('none', []))

    def test_a_repeated_sweep_removes_the_advice(self):
        self.advise()
        self.output('sweep', *self.SWEEP)
        self.assert_is_current()
        self.edit(*EDITS['a table'])
        self.output('sweep', *self.SWEEP)
        self.assertEqual(self.sql('job.db', 'SELECT * FROM v_advice'), [])
        self.assertEqual((self.json('recommend', 'job.db')['lines'], self.errors), ([], ''))
        self.advise()

    def test_a_database_that_is_read_from_another_folder(self):
        self.advise()
        root = self.folder
        (root / 'other').mkdir()
        shutil.copy(root / 'job.db', root / 'other/copy.db')
        self.folder /= 'other'
        self.assert_is_current('../job.db')
        (root / 'job.sql').write_text(SCRIPT.replace(*TRUNCATE[1:]))
        self.assert_is_withheld('../job.db')
        self.assert_is_withheld('copy.db')
        (root / 'job.yaml').unlink()
        self.assert_is_current('copy.db')

    def test_a_file_that_an_axis_names(self):
        self.write('job.yaml', JOB.replace('[cluster.yaml, job.sql]', 'cluster.yaml'))
        self.write('other.yaml', CLUSTER)
        axis = 'config-file=cluster.yaml,other.yaml'
        self.output('sweep', 'job.yaml', '--vary', axis, '--runs', 4)
        self.assertEqual(self.json('recommend', 'job.db')['result']['verdict'], 'pass')
        self.edit('other.yaml', 'revenue:7', 'revenue:8')
        self.assertEqual(self.json('recommend', 'job.db')['result']['verdict'], 'cannot-tell')

    def test_an_override_with_a_secret_is_no_change(self):
        self.output('advise', *self.SWEEP, '--set', 'config.env.java.opts.all=-Dlogin=me')
        self.assert_is_current()

    def test_shards_of_different_files_are_not_merged(self):
        words = ('sweep', 'job.yaml', '--vary', 'min-pause=20s', '--runs', 4, '--shard')
        self.output(*words, '1/2', '--db', 'first.db')
        with self.edited(*EDITS['a table']):
            self.output(*words, '2/2', '--db', 'edited.db')
        self.output(*words, '2/2', '--db', 'second.db')
        self.output('merge', 'mixed.db', 'first.db', 'edited.db', codes=(2,))
        self.assertIn('with different scenarios', self.errors)
        self.output('merge', 'whole.db', 'first.db', 'second.db')


class Fleet(Job):
    def count_decisions(self):
        self.output(
            'advise', '--config', 'cluster.yaml', '--jobs', 'jobs', '--runs', 4, '--db', 'fleet.db'
        )
        return self.sql('fleet.db', 'SELECT count(*) FROM fleet_decision')[0][0]

    def test_a_job_is_advised_again_only_after_a_change(self):
        os.mkdir(self.folder / 'jobs')
        self.write(
            'jobs/job.yaml',
            JOB.replace('base.yaml', '../base.yaml').replace(
                '[cluster.yaml, job.sql]', '[../cluster.yaml, ../job.sql]'
            ),
        )
        self.assertEqual(self.count_decisions(), 1)
        self.edit(*HARMLESS_EDITS[-1])
        self.assertEqual(self.count_decisions(), 1)
        for n, kind in enumerate(('a statement', 'the image', 'a comment in the base'), 2):
            self.edit(*EDITS[kind])
            self.assertEqual(self.count_decisions(), n, kind)


if __name__ == '__main__':
    main()
