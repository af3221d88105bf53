#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sweep file takes the failure types and the short names of the flags."""
import contextlib
import json
import os
import pathlib
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import unittest

RECOUP = os.path.abspath(sys.argv[1])
FIRST_USE = pathlib.Path(__file__).resolve().parents[3] / 'shared/cases/first-use'
JOB = '''version: 1
name: job
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 min, source: {connector: filesystem, splits: 40}}
    - {name: join, parallelism: 8, duration: 2 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
'''
FAULTS = 'faults: [{name: own, at: 10%, kill: master}, {name: other, at: 90%, kill: worker}]\n'
PAUSES = 'axes: [{path: min-pause, values: [10 s, 1 min]}]\n'
TYPES = ('crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'taskmanager-node-loss',
         'pause')
OPTIONS = {
    'min-pause': 'execution.batch.job-recovery.snapshot.min-pause',
    'flush-interval': 'job-event.store.write-buffer.flush-interval',
    'buffer-size': 'job-event.store.write-buffer.size',
    'recovery-timeout': 'execution.batch.job-recovery.previous-worker.recovery.timeout',
    'lease-duration': 'high-availability.kubernetes.leader-election.lease-duration',
    'session-timeout': 'high-availability.zookeeper.client.session-timeout'}
WARNING = 'injects no failure'


class SweepFile(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / 'job.yaml').write_text(JOB)
        (self.folder / 'faulty.yaml').write_text(JOB + FAULTS)

    def recoup(self, *words, codes=(0,)):
        done = subprocess.run([RECOUP, *words], cwd=self.folder, text=True, capture_output=True)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def sweep(self, text, *flags, scenario='job.yaml', code=0):
        head = 'version: 1\nname: s\n' + (f'scenario: {scenario}\n' if scenario else '')
        (self.folder / 's.yaml').write_text(head + text)
        (self.folder / 's.db').unlink(missing_ok=True)
        return self.recoup('sweep', 's.yaml', '--db', 's.db', '--exit-zero', '-j', '1', *flags,
                           codes=(code,))

    def column(self, sql, database='s.db'):
        with contextlib.closing(sqlite3.connect(self.folder / database)) as connection:
            return [row[0] for row in connection.execute(sql)]

    def runs(self, database='s.db'):
        return set(self.column('SELECT run_key FROM v_run', database))

    def commands(self):
        return self.column("SELECT command || ' --seed ' || run.seed FROM run"
                           ' JOIN point ON point.id = point_id ORDER BY 1')

    def definition(self):
        return json.loads(self.column('SELECT definition FROM sweep ORDER BY name')[0])

    def assert_commands_reproduce(self):
        for command in self.commands():
            self.recoup(*shlex.split(command), '--db', 'again.db', codes=(0, 1))
        query = 'SELECT DISTINCT fingerprint FROM v_run ORDER BY 1'
        self.assertEqual(self.column(query, 'again.db'), self.column(query))

    def test_each_type_has_the_faults_of_the_flag(self):
        for word in TYPES:
            with self.subTest(word):
                printed = self.recoup('sweep', 'faulty.yaml', '--failure', word, '--runs', '2',
                                      '--vary', 'min-pause=1s,2s', '--print-sweep').stdout
                (self.folder / 'printed.yaml').write_text(printed)
                self.recoup('sweep', 'printed.yaml', '--db', word + '.db', '--exit-zero')
                wanted = self.column("SELECT json_extract(definition, '$.origin.key') FROM sweep",
                                     word + '.db')
                self.sweep(f'failure: {word}\n' + PAUSES, scenario='faulty.yaml')
                self.assertEqual([self.definition()['origin']['key']], wanted)
                for command in self.commands():
                    self.assertIn('name: other', command)
                    self.assertNotIn('name: own', command)

    def test_defaults_of_a_failure(self):
        for text, wanted in (('failure: crash\n', (True, 'stratified')),
                             ('failure: crash\nmeasure: []\nrandom-numbers: common\n',
                              (False, 'common')),
                             ('failure: none\n', (False, 'common'))):
            self.sweep(text + PAUSES)
            definition = self.definition()
            self.assertEqual((definition['measure_delay'], definition['random_numbers']), wanted)

    def test_faults_follow_the_cluster_and_the_file(self):
        self.sweep('failure: node-loss\naxes:\n- {path: scenario, values: [job.yaml, faulty.yaml]}'
                   '\n- {path: cluster.workers-per-node, values: [1, 2]}\n'
                   'set: {cluster.workers: 4}\n', scenario=None)
        self.assertEqual(len(self.commands()), 4)
        for command in self.commands():
            self.assertEqual('workers: 1' in command, 'per-node=1' in command, command)
            self.assertEqual('name: other' in command, 'faulty' in command, command)
        self.assert_commands_reproduce()

    def test_a_fault_that_stays_can_be_an_axis(self):
        self.sweep('failure: crash\naxes: [{path: faults.1.at, values: [20%, 80%]}]\n',
                   scenario='faulty.yaml')
        self.assertEqual(len(self.runs()), 2)
        self.assert_commands_reproduce()

    def test_contradictions(self):
        crash = '[{at: 50%, kill: master}]'
        for text in ('set: {faults: %s}\n' % crash, 'set: {faults.own.at: 5%}\n',
                     'axes: [{path: faults.0.at, values: [20%, 80%]}]\n',
                     'axes: [{path: faults, values: [{label: a, value: %s}]}]\n' % crash):
            said = self.sweep('failure: drain\n' + text, scenario='faulty.yaml', code=2).stderr
            self.assertRegex(said, r"s.yaml:5:\d+: .*'failure: drain' replaces the JobManager")
            self.assertEqual(said.count('replaces'), 1)

    def test_flags_override_the_file(self):
        self.sweep('failure: pause\nlongest-pause: 70 s\n' + PAUSES)
        wanted = self.runs()
        self.assertIn('for: 70 s', self.commands()[0])
        for text in ('', 'failure: crash\n', 'failure: pause\nlongest-pause: 5 s\n',
                     'set: {faults: [{at: 50%, kill: master}]}\n'):
            self.sweep(text + PAUSES, '--failure', 'pause', '--longest-pause', '70s')
            self.assertEqual(self.runs(), wanted)
        self.sweep('failure: pause\nlongest-pause: 5 s\n', '--failure', 'crash')
        self.assertIn('kill: master', self.commands()[0])

    def test_bad_input(self):
        for text, flags, wanted in (
                ('failure: boom\n', (), "s.yaml:4:10: .*unknown failure 'boom'; expected crash"),
                ('failure: [crash]\n', (), 'failure must be a single text'),
                ('failure: crash\nlongest-pause: 5 s\n', (), "s.yaml:5:1: .*'failure: pause'"),
                ('failure: crash\n', ('--longest-pause', '5s'), 'needs --failure pause'),
                ('set: {min-puase: 1 s}\n', (), "s.yaml:4:7: .*did you mean 'min-pause'")):
            self.assertRegex(self.sweep(text, *flags, code=2).stderr, wanted)

    def test_a_sensitivity_sweep_has_the_failure_unless_it_lists_its_own(self):
        self.sweep('failure: drain\ntune: true\nreplications: 2\n' + PAUSES + '''sensitivity:
- {name: same, axes: [{path: recovery-timeout, values: [1 s, 30 s]}]}
- name: own
  axes:
  - {path: recovery-timeout, values: [1 s, 30 s]}
  - {path: faults, values: [{label: crash, value: [{at: 50%, kill: master}]}]}
''')
        self.assertEqual(self.column("SELECT DISTINCT name || ' ' || (command LIKE '%drain:%')"
                                     ' FROM point JOIN sweep ON sweep.id = sweep_id ORDER BY 1'),
                         ['s 1', 's/own 0', 's/same 1'])
        self.assertEqual(self.definition()['origin']['current'], 'min-pause=3min')

    def test_no_failure_is_announced(self):
        self.assertIn("add 'failure: crash'", self.sweep(PAUSES, '--dry-run').stderr)
        self.assertIn(WARNING, self.sweep(PAUSES).stderr)
        silent = self.runs()
        self.assertNotIn(WARNING, self.sweep(PAUSES, scenario='faulty.yaml').stderr)
        self.assertNotIn(WARNING, self.sweep('failure: none\n' + PAUSES).stderr)
        self.assertEqual(self.runs(), silent)
        self.assertNotIn(WARNING, self.sweep(
            'axes: [{path: scenario, values: [job.yaml, faulty.yaml]}]\n', scenario=None).stderr)

    def test_short_names_equal_their_options(self):
        for name, option in OPTIONS.items():
            low, high = ('1m', '4m') if name == 'buffer-size' else ('20 s', '80 s')
            for form in ('axes: [{path: PATH, log: {from: LOW, to: HIGH, points: 2}}]',
                         'axes: [{path: PATH}]\npoints: [{AXIS: LOW}]',
                         'axes: [{path: storage, values: [s3], with: [{path: PATH, values: [LOW]}]'
                         '}]',
                         'sobol: {points: 2, axes: [{path: PATH, from: LOW, to: HIGH}]}',
                         'set: {PATH: LOW}'):
                with self.subTest(name=name, form=form):
                    form = form.replace('LOW', low).replace('HIGH', high)
                    self.sweep(form.replace('PATH', 'config.' + option)
                               .replace('AXIS', option.split('.')[-1]))
                    wanted = self.commands()
                    self.sweep(form.replace('PATH', name).replace('AXIS', name))
                    self.assertEqual(self.commands(), wanted)

    def test_a_short_name_names_its_axis(self):
        self.sweep('axes:\n- {path: buffer-size, values: [1 mb]}\n'
                   '- {path: recovery-timeout, values: [1 s]}\n'
                   '- {path: heartbeat.timeout, values: [1 min]}\nwhere: buffer-size > 1 kb\n')
        self.assertEqual([axis['name'] for axis in self.definition()['axes']],
                         ['buffer-size', 'recovery-timeout', 'timeout'])

    @unittest.skipUnless(FIRST_USE.is_dir(), 'the shared cases are absent')
    def test_a_first_sweep_file(self):
        done = self.recoup('sweep', str(FIRST_USE / 'grid.yaml'))
        self.assertIn(WARNING, done.stderr)
        self.assertNotIn('a crash loses', ' '.join(done.stdout.split()))
        done = self.recoup('sweep', str(FIRST_USE / 'grid.yaml'), '--failure', 'crash',
                           '--exit-zero')
        self.assertIn('Simulated: a JobManager crash', done.stdout)

    def test_a_late_flush_is_not_called_a_loss(self):
        sets = {'storage': 'hdfs', 'job.stages.scan.source.splits': '4000',
                OPTIONS['min-pause']: '0 s', OPTIONS['buffer-size']: '1 kb',
                OPTIONS['flush-interval']: '100 ms'}
        flags = [word for item in sets.items() for word in ('--set', '='.join(item))]
        for done in (self.sweep('replications: 2\nset: ' + json.dumps(sets)),
                     self.recoup('run', 'job.yaml', *flags)):
            said = ' '.join(done.stdout.split())
            self.assertRegex(said, 'NOT-FLUSHED[^.]*was flushed late.*write-buffer.size above')
            self.assertNotIn('a crash loses', said)
        done = self.recoup('run', 'job.yaml', *flags, '--set', OPTIONS['buffer-size'] + '=16mb')
        self.assertNotIn('NOT-FLUSHED', done.stdout)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
