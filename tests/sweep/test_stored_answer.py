#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a sweep has stored gives the same answer in any folder, and none while it is incomplete."""
import contextlib
import json
import os
import pathlib
import sqlite3
import subprocess
import tempfile
import unittest

RECOUP = os.path.abspath(os.environ['RECOUP'])
INCOMPLETE, IO_ERROR = 4, 7
JOB = '''version: 1
name: job
config-file: flink.yaml
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: read, parallelism: 8, duration: {uniform: {from: 20 s, to: 1 min}},
       source: {connector: filesystem}}
    - {name: sum, parallelism: 4, duration: {uniform: {from: 10 s, to: 30 s}},
       inputs: [{from: read}]}
'''
DEFAULTS = 'taskmanager.numberOfTaskSlots: 2\n'
PLAIN = '''version: 1
name: study
scenario: job.yaml
failure: crash
axes: [{path: min-pause, values: [10 s, 3 min]}]
replications: 6
'''
ADVISED = PLAIN + 'fixes: advised\n'


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write({'job.yaml': JOB, 'flink.yaml': DEFAULTS, 'study.yaml': ADVISED})

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).write_text(text, encoding='utf-8')

    def recoup(self, *words, folder='.', code=0):
        done = subprocess.run([RECOUP, *words], cwd=self.folder / folder, text=True,
                              capture_output=True, check=False)
        # With --minimize, 1 means that no setting qualifies.
        codes = (0, 1) if '--minimize' in words else (code,)
        self.assertIn(done.returncode, codes, done.stderr)
        return done

    def sweep(self, *words, database='study.db', code=0):
        return self.recoup('sweep', *words, '--db', database, '-j', '1', '--exit-zero', code=code)

    def query(self, sql, database='study.db'):
        with contextlib.closing(sqlite3.connect(self.folder / database)) as connection, connection:
            return connection.execute(sql).fetchall()

    def answer(self, *words, **options):
        return json.loads(self.recoup(*words, '--format', 'json', **options).stdout)


class Warnings(Case):
    def assert_no_warning(self, *words):
        self.assertNotIn('no effect', self.sweep(*words).stderr)
        keys = [line['key'] for line in self.answer('recommend', 'study.db')['lines']]
        self.assertIn('high-availability.zookeeper.quorum', keys)

    def test_advised_fixes_of_a_file_cause_none(self):
        self.assert_no_warning('study.yaml')

    def test_fixes_of_vary_cause_none(self):
        self.assert_no_warning('job.yaml', '--vary', 'min-pause=10s,3min', '--runs', '6')

    def test_fixes_of_a_printed_sweep_cause_none(self):
        printed = self.recoup('sweep', 'job.yaml', '--vary', 'min-pause=10s,3min', '--runs', '6',
                              '--print-sweep')
        self.write({'printed.yaml': printed.stdout})
        self.assert_no_warning('printed.yaml')

    def test_an_option_of_the_user_still_causes_one(self):
        self.write({'study.yaml': ADVISED + 'set: {config.rest.port: 8082}\n'})
        self.assertRegex(self.sweep('study.yaml').stderr, r'study\.yaml:8:.*warning: rest\.port')


class Incomplete(Case):
    """A trigger makes a write fail as on a full disk. Nothing is written after it, as if killed."""

    def fail_on(self, event, database='study.db'):
        self.query(f'CREATE TRIGGER full BEFORE {event}'
                   " BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END", database)

    def recommended(self, database='study.db'):
        return self.query("SELECT count(*) FROM v_setting WHERE is_recommended OR is_common"
                          " OR status <> 'none'", database)[0][0]

    def assert_withdrawn_until_resumed(self, first, second, event='INSERT ON run'):
        self.sweep(*first)
        self.assertGreater(self.recommended(), 0)
        self.fail_on(event)
        self.sweep(*second, code=IO_ERROR)
        self.assertEqual(self.answer('recommend', 'study.db', code=INCOMPLETE)['status'], 'none')
        self.assertEqual(self.recommended(), 0)
        self.assertEqual(self.query('SELECT count(*) FROM decision'), [(0,)])
        self.query('DROP TRIGGER full')
        self.sweep(*second)
        self.assertGreater(self.recommended(), 0)

    def test_more_runs(self):
        self.assert_withdrawn_until_resumed(['study.yaml'], ['study.yaml', '--runs', '8'])

    def test_more_values(self):
        self.write({'more.yaml': ADVISED.replace('10 s, 3 min', '10 s, 1 min, 3 min')})
        self.assert_withdrawn_until_resumed(['study.yaml'], ['more.yaml'])

    def test_the_default_sweep_with_its_timeouts(self):
        self.assert_withdrawn_until_resumed(['job.yaml', '--runs', '4'],
                                            ['job.yaml', '--runs', '6'])

    def test_a_repetition_that_cannot_store_its_answer(self):
        self.assert_withdrawn_until_resumed(['study.yaml'], ['study.yaml'], 'INSERT ON decision')

    def test_another_sweep_keeps_its_answer(self):
        self.write({'other.yaml': ADVISED.replace('name: study', 'name: other')})
        self.sweep('study.yaml')
        before = self.recommended()
        self.fail_on('INSERT ON run')
        self.sweep('other.yaml', code=IO_ERROR)
        self.assertEqual(self.recommended(), before)

    def test_a_merge_that_adds_runs_but_cannot_store_its_answer(self):
        self.sweep('study.yaml', '--runs', '8')
        self.sweep('study.yaml')
        self.sweep('study.yaml', database='fewer.db')
        self.assertGreater(self.recommended('fewer.db'), 0)
        self.fail_on('INSERT ON point_role WHEN new.status IS NOT NULL', 'fewer.db')
        self.recoup('merge', 'fewer.db', 'study.db', code=IO_ERROR)
        self.assertEqual(self.recommended('fewer.db'), 0)
        self.query('DROP TRIGGER full', 'fewer.db')
        self.recoup('merge', 'fewer.db', 'study.db')
        self.assertGreater(self.recommended('fewer.db'), 0)

    def test_a_merged_extension_has_the_status_of_recommend(self):
        self.sweep('job.yaml', '--runs', '4')
        self.fail_on('INSERT ON run')
        self.sweep('job.yaml', '--runs', '6', code=IO_ERROR)
        self.recoup('merge', 'merged.db', 'study.db')
        self.assertEqual(self.answer('recommend', 'merged.db', code=INCOMPLETE)['status'], 'none')
        self.assertEqual(self.recommended('merged.db'), 0)


if __name__ == '__main__':
    unittest.main(verbosity=2)
