# SPDX-License-Identifier: GPL-3.0-or-later
"""The module's functions give what the command line gives."""
import collections
import contextlib
import gzip
import importlib.util
import io
import json
import os
import pathlib
import re
import shutil
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import types
import unittest
from unittest import mock

import recoup

PROGRAM = pathlib.Path(sys.argv[1]).resolve()
README = pathlib.Path(__file__).resolve().parents[2] / 'python' / 'README.md'
SAMPLES = pathlib.Path(__file__).resolve().parents[1] / 'compatibility'
JOB = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: a, parallelism: 12, duration: 2 min,
       source: {splits: 24, connector: filesystem}}
    - {name: b, parallelism: 4, duration: 5 min, inputs: [{from: a}]}
faults: [{at: 70%, kill: jobmanager}]
"""


def printed(*words):
    done = subprocess.run([PROGRAM, *words, '--format', 'json'], capture_output=True, check=False)
    return json.loads(done.stdout)


def rows(query, connection):
    cursor = connection.execute(query)
    return [dict(zip((column[0] for column in cursor.description), row)) for row in cursor]


def own_means(database, axis):
    with contextlib.closing(sqlite3.connect(database)) as connection:
        return dict(connection.execute(f'SELECT "{axis}", mean FROM v_summary'
                                       " WHERE metric = 'lost-work' AND fixes = 'applied'"))


class Module(unittest.TestCase):
    def setUp(self):
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        stack.callback(os.chdir, os.getcwd())
        os.chdir(folder)
        stack.enter_context(mock.patch('recoup._program.program', lambda: PROGRAM))
        stack.enter_context(contextlib.redirect_stderr(io.StringIO()))
        subprocess.run([PROGRAM, 'examples', '.'], capture_output=True, check=True)
        pathlib.Path('job.yaml').write_text(JOB)

    def assert_means(self, found, expected):
        self.assertEqual(set(found), set(expected))
        for key, mean in expected.items():
            self.assertAlmostEqual(found[key] / mean, 1)

    def test_a_comparison_of_files(self):
        database, _ = recoup.sweep('job.yaml', failure='all', runs=2,
                                   vary={'config-file': [pathlib.Path('hdfs.yaml')]})
        with contextlib.closing(sqlite3.connect(database)) as connection:
            self.assertEqual(rows('SELECT count(DISTINCT config_file) AS files,'
                                  ' count(DISTINCT condition_label) AS types FROM v_table',
                                  connection), [{'files': 2, 'types': 8}])

    def test_advise(self):
        self.assertEqual(
            recoup.advise(pathlib.Path('job.yaml'), config=pathlib.Path('hdfs.yaml'), runs=2, j=1,
                          no_tune=True, rate={'killed': '0.2 a month'}, deadline=None),
            printed('advise', 'job.yaml', '--config', 'hdfs.yaml', '--runs', '2', '--no-tune',
                    '--rate', 'killed=0.2 a month'))
        self.assertEqual(recoup.advise(config='deployment.yaml'),
                         printed('advise', '--config', 'deployment.yaml'))

    def test_a_run_that_cannot_tell_is_a_result(self):
        result = recoup.run('job.yaml', set={'expect.delay': '{statistic: p95, at-most: 1 h}'})
        self.assertEqual(result['verdict'], 'cannot-tell')

    def test_a_sweep_that_cannot_tell_says_why(self):
        with self.assertRaisesRegex(recoup.RecoupError, 'no run met a failure') as raised:
            recoup.sweep('job.yaml', 'late.db', runs=4, failure='scenario',
                         vary={'min-pause': ['10 s']},
                         set={'faults': [{'at': '50 h', 'kill': 'jobmanager'}]})
        self.assertEqual(raised.exception.code, 4)

    def test_run(self):
        pathlib.Path('a.yaml').write_text('heartbeat.timeout: 20 s\n')
        pathlib.Path('b.yaml').write_text('heartbeat.interval: 3 s\n')
        self.assertEqual(
            recoup.run('job.yaml', config='hdfs.yaml', overlay=['a.yaml', 'b.yaml'], runs=3, seed=0,
                       failure='paused', longest_pause='45 s', set={'workers': 3}),
            printed('run', 'job.yaml', '--config', 'hdfs.yaml', '--overlay', 'a.yaml', '--overlay',
                    'b.yaml', '--runs', '3', '--seed', '0', '--failure', 'paused',
                    '--longest-pause', '45 s', '--set', 'cluster.workers=3'))
        self.assertEqual(
            recoup.run('job.yaml', fault={'at': '5 s', 'kill': 'jobmanager'}, invariants=False),
            printed('run', 'job.yaml', '--fault', '{at: 5 s, kill: jobmanager}', '--invariants',
                    'off'))

    def test_invalid_options(self):
        for call, options, message in ((recoup.run, {'rnus': 3}, "did you mean '--runs'"),
                                       (recoup.run, {'deadline': 10}, 'with a unit'),
                                       (recoup.advise, {'drill': True}, 'command line'),
                                       (recoup.sweep, {'dry_run': True}, 'command line'),
                                       (recoup.sweep, {'db': 'a'}, 'database=')):
            with self.subTest(options), self.assertRaisesRegex(recoup.InvalidInput, message):
                call('job.yaml', **options)

    @mock.patch.dict(sys.modules, pandas=types.SimpleNamespace(read_sql_query=rows))
    def test_frame_keeps_the_current_configuration_off_the_axes(self):
        options = {'vary': {'flush-interval': ['100 ms', '1 s']}, 'runs': 4}
        database, frame = recoup.sweep('job.yaml', config='deployment.yaml', **options)
        groups = collections.defaultdict(list)
        for row in frame:
            groups[row['flush-interval']].append(row['job_lost_work_ns'])
        self.assertEqual(groups.pop(None),
                         [row['job_lost_work_ns'] for row in frame if row['fixes'] == 'none'])
        self.assert_means({key: statistics.mean(group) for key, group in groups.items()},
                          own_means(database, 'flush-interval'))
        for config, name in (('hdfs.yaml', 'job-2.db'), ('deployment.yaml', 'job.db')):
            self.assertEqual(recoup.sweep('job.yaml', config=config, **options).database.name, name)

    @mock.patch.dict(sys.modules, pandas=types.SimpleNamespace(read_sql_query=rows))
    def test_only_the_settings_have_the_timeouts(self):
        database, frame = recoup.sweep('job.yaml', config='deployment.yaml', runs=2)
        self.assertEqual({row['sweep'] for row in frame}, {'job'})
        self.assertNotIn('heartbeat-timeout', frame[0])
        settings = recoup.settings(database)
        self.assertEqual(sum(row['runs'] for row in settings if row['sweep'] == 'job'), len(frame))
        self.assertEqual({row['heartbeat_timeout_s'] for row in settings}, {None, 20, 50, 110})

    @mock.patch.dict(sys.modules, pandas=types.SimpleNamespace(read_sql_query=rows))
    def test_settings_of_an_earlier_release(self):
        for release in SAMPLES.glob('release-*'):
            with self.subTest(release.name):
                stored = gzip.decompress((release / 'finished.db.gz').read_bytes())
                database = pathlib.Path(f'{release.name}.db')
                database.write_bytes(stored)
                self.assertEqual(sum(row['runs'] for row in recoup.settings(database)
                                     if row['sweep'] == 'flush'), 12)
                self.assertEqual({row['weight'] for row in recoup.frame(database)}, {1})
                self.assertEqual(database.read_bytes(), stored)

    def test_advise_continues_from_a_sweep(self):
        study = {'config': 'deployment.yaml', 'vary': {'min-pause': ['10 s']}, 'runs': 10}
        with mock.patch.dict(sys.modules, pandas=None):
            database, _ = recoup.sweep('job.yaml', 'continued.db', **study)
        self.assertEqual(printed('recommend', database)['lines'], [])
        advice = recoup.advise('job.yaml', database, **study)
        self.assertTrue(advice['lines'])
        self.assertEqual(printed('recommend', database)['lines'], advice['lines'])

    @mock.patch.dict(sys.modules, pandas=types.SimpleNamespace(read_sql_query=rows))
    def test_an_interrupted_write_is_rolled_back(self):
        source = pathlib.Path('source.db')
        source.write_bytes(gzip.decompress((SAMPLES / 'release-0.9.0/finished.db.gz').read_bytes()))
        committed = recoup.frame(source)
        with contextlib.closing(sqlite3.connect(source)) as writer:
            # The filler overflows the cache, so that uncommitted pages reach the file.
            writer.executescript('PRAGMA journal_mode = DELETE; PRAGMA cache_size = 1; BEGIN;'
                                 ' DELETE FROM run WHERE id > 1;'
                                 ' CREATE TABLE filler AS SELECT zeroblob(1000000)')
            for suffix in '', '-journal':
                shutil.copy(f'{source}{suffix}', f'interrupted.db{suffix}')
        self.assertEqual(recoup.frame('interrupted.db'), committed)

    @unittest.skipUnless(importlib.util.find_spec('pandas'), 'pandas is not installed')
    def test_readme_gives_the_means_of_the_sweep(self):
        names = {}
        with contextlib.redirect_stdout(io.StringIO()):
            exec(re.search(r'```python\n(.*?)```', README.read_text(), re.DOTALL)[1], names)
        self.assert_means((names['slot_hours'] * 3600e9).to_dict(),
                          own_means(names['database'], 'min-pause'))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1], verbosity=2)
