#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each bad outcome has one cause, and every command prints that cause.

    test_causes.py RECOUP
"""
import contextlib
import json
import pathlib
import sqlite3
import subprocess
import sys
import tempfile
import unittest

RECOUP = ''
JOB = '''version: 1
name: job
profile: flink-1.20
preset: standalone-zookeeper
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  parallelism.default: 4
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: a, parallelism: 4, duration: 2 min, output: 1 gb}
    - {name: b, parallelism: auto, duration: 2 min, inputs: [{from: a}]}
faults: [{at: 3 min, kill: worker}]
'''
RESTARTS = 'restart-strategy.type=exponential-delay'
FLUSH = 'job-event.store.write-buffer.flush-interval'

# The options, and the cause and event that they must give.
CASES = [
    ([], 'NO-RESTART', 'taskmanager-lost'),
    # The configuration has STORE-HANG, but the run never gets there.
    (['storage=s3', 'restart-strategy.type=fixed-delay'], 'NO-RESTART', 'taskmanager-lost'),
    (['faults=[{at: 1 min, freeze: worker, for: 90 s}]'], 'GC-PAUSE', 'taskmanager-paused'),
    (['preset=kubernetes', 'faults=[{at: 1 min, freeze: master, for: 90 s}]'],
     'GC-PAUSE', 'jobmanager-paused'),
    (['faults=[{at: 3 min, freeze: master, for: 90 s}]'],
     'MASTER-WAKES', 'taskmanager-disconnected'),
    (['ha=none', 'faults=[{at: 1 min, kill: master}]'], 'NO-HA', 'jobmanager-lost'),
    (['master={standby: false, restart: never}', 'faults=[{at: 1 min, kill: master}]'],
     'NO-SUCCESSOR', 'jobmanager-lost'),
    (['faults=[{at: 3 min, kill: master}, {on: store.read, fail: EIO}]'],
     'LOG-DAMAGE', 'recovery-failed'),
    # One hang has several causes, depending on why the start of a stage is not in the log.
    (['faults=[{at: 500 ms, kill: master}]'], 'FIRST-SECOND', 'stage-not-initialized'),
    ([f'{FLUSH}=1 min', 'faults=[{at: 500 ms, kill: master}]'],
     'FIRST-SECOND', 'stage-not-initialized'),
    ([f'{FLUSH}=1 min', 'faults=[{at: 30 s, kill: master}]'],
     'FLUSH-LONG', 'stage-not-initialized'),
    (['storage=s3', 'faults=[{at: 3 min, kill: master}]'], 'STORE-HANG', 'stage-not-initialized'),
    (['faults=[{on: store.append, fail: EIO, count: 2}, {at: 1 min, kill: master}]'],
     'WRITE-ERROR', 'stage-not-initialized'),
    ([RESTARTS, 'stop-at=200 s'], 'stop-at', 'limit-reached'),
    (['events-max=10'], 'events-max', 'limit-reached'),
    ([RESTARTS, 'cluster.restart=never', 'faults=[{at: 1 min, kill: worker, target: each}]'],
     'cluster.restart', 'no-taskmanager'),
]


class Causes(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / 'job.yaml').write_text(JOB)

    def recoup(self, command, *arguments, sets=()):
        options = [word for option in sets for word in ('--set', option)]
        done = subprocess.run([RECOUP, command, 'job.yaml', *arguments, *options], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1, 4), done.stdout + done.stderr)
        return ' '.join(done.stdout.split())

    def result(self, *sets):
        return json.loads(self.recoup('run', '--format', 'json', sets=sets))

    def test_run_and_explain_name_the_cause(self):
        for sets, name, event in CASES:
            with self.subTest(sets):
                cause = self.result(*sets)['job']['cause']
                self.assertEqual((name, event), (cause['name'], cause['event']))
                self.assertIn(f'Cause: {name}. At ', self.recoup('run', sets=sets))
                self.assertIn(f'Cause: {name}. At ', self.recoup('explain', sets=sets))

    def test_a_good_outcome_has_no_cause(self):
        self.assertIsNone(self.result(RESTARTS)['job']['cause'])

    def test_many_runs_count_their_causes(self):
        self.assertIn('4 of 4 runs failed (NO-RESTART)',
                      self.recoup('run', '--runs', '4', '--db', 'runs.db'))
        summary = json.loads(self.recoup('run', '--runs', '4', '--format', 'json'))['summary']
        self.assertEqual([{'name': 'NO-RESTART', 'runs': 4}], summary['causes'])
        with contextlib.closing(sqlite3.connect(self.folder / 'runs.db')) as database:
            self.assertEqual([('NO-RESTART', 'taskmanager-lost', 180 * 10**9)], database.execute(
                'SELECT DISTINCT job_cause_name, job_cause_event, job_cause_at_ns FROM run'
            ).fetchall())

    def test_searches_list_settings_as_causes(self):
        self.assertRegex(self.recoup('fuzz', '--runs', '40', '-o', 'found'),
                         r'Causes of the bad outcomes .*NO-RESTART in \d+ runs')
        (self.folder / 'job.yaml').write_text(JOB + 'ha: none\n')
        self.assertRegex(self.recoup('explore'), r'Causes of the bad outcomes NO-HA in \d+ runs')

    def test_check_names_the_cause_of_an_unexpected_outcome(self):
        (self.folder / 'job.yaml').write_text(JOB + 'expect: {state: FINISHED}\n')
        self.assertIn('the outcome is failed. Cause: NO-RESTART.', self.recoup('check'))

    def test_a_remedy_that_is_set_is_not_printed(self):
        early = 'faults=[{at: 50 ms, kill: master}]'
        self.assertIn('flush-interval: 100 ms', self.recoup('run', sets=[early]))
        text = self.recoup('run', sets=[early, f'{FLUSH}=100 ms'])
        self.assertIn('Cause: FIRST-SECOND', text)
        self.assertNotRegex(text, 'flush-interval(:| of)')

    def test_a_leak_without_a_failover_is_not_blamed_on_a_registration(self):
        sets = [RESTARTS, 'faults=[{at: 3 min, freeze: worker, for: 70 s}]']
        self.assertEqual({('W4', 'LEFT-OVERS')},
                         {(f['invariant'], f['rule']) for f in self.result(*sets)['findings']})
        for policies in ([], ['config.recoup.partitions.release-after=finish']):
            self.assertEqual([], self.result('profile=hardened', *sets, *policies)['findings'])


if __name__ == '__main__':
    RECOUP = str(pathlib.Path(sys.argv.pop(1)).resolve())
    unittest.main()
