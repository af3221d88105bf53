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
FIRST_USE = pathlib.Path(__file__).resolve().parents[2] / 'records/cases/first-use'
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
CONFIG = '''execution.batch.job-recovery.enabled: true
execution.batch.job-recovery.snapshot.min-pause: %s
high-availability.type: zookeeper
high-availability.storageDir: %s/ha
'''
HDFS = CONFIG % ('20 s', 'hdfs://')
S3 = CONFIG % ('40 s', 's3://b')
HINT = '--vary config-file=a.yaml,b.yaml'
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

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)

    def labels(self, condition='true', database='s.db'):
        return self.column('SELECT label FROM point JOIN point_origin ON id = point_id'
                           f' WHERE {condition} ORDER BY n', database)

    def scenarios(self, condition='true', database='s.db'):
        return self.column(f'SELECT scenario FROM point WHERE {condition} ORDER BY n', database)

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
            self.recoup(*shlex.split(command), '--db', 'again.db', codes=(0, 1, 4))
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
        for text, wanted in (('failure: crash\n', 'stratified'),
                             ('failure: crash\nrandom-numbers: common\n', 'common'),
                             ('failure: none\n', 'common')):
            self.sweep(text + PAUSES)
            self.assertEqual(self.definition()['random_numbers'], wanted)

    def test_faults_follow_the_cluster_and_the_file(self):
        self.sweep('failure: node-loss\naxes:\n- {path: scenario, values: [job.yaml, faulty.yaml]}'
                   '\n- {path: cluster.workers-per-node, values: [1, 2]}\n'
                   'set: {cluster.workers: 4}\n', '--runs=1', scenario=None)
        self.assertEqual(len(self.commands()), 4)
        for command in self.commands():
            self.assertEqual('workers: 1' in command, 'per-node=1' in command, command)
            self.assertEqual('name: other' in command, 'faulty' in command, command)
        self.assert_commands_reproduce()

    def test_a_fault_that_stays_can_be_an_axis(self):
        self.sweep('failure: crash\naxes: [{path: faults.1.at, values: [20%, 80%]}]\n', '--runs=1',
                   scenario='faulty.yaml')
        self.assertEqual(len(self.runs()), 2)
        self.assert_commands_reproduce()

    def test_contradictions(self):
        crash = '[{at: 50%, kill: master}]'
        for text in ('set: {faults: %s}\n' % crash, 'set: {faults.own.at: 5%}\n'):
            said = self.sweep('failure: drain\n' + text, scenario='faulty.yaml').stderr
            self.assertRegex(said, r's.yaml:5:\d+: warning: faults\S* is not used, because the')
        for text in ('axes: [{path: faults.0.at, values: [20%, 80%]}]\n',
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
        self.assertIn('kill: jobmanager', self.commands()[0])

    def test_bad_input(self):
        for text, flags, wanted in (
                ('failure: boom\n', (), "s.yaml:4:10: .*unknown failure 'boom'; expected crash"),
                ('failure: [crash]\n', (), 'failure must be a single text'),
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

    def test_every_command_takes_short_names_in_set(self):
        def output(command, pause):
            done = self.recoup(command[0], 'faulty.yaml', *command[1:], '--set', f'{pause}=7 s',
                               codes=(0, 1))
            return done.stdout.replace('config.' + OPTIONS['min-pause'], 'min-pause')

        for command in (['run', '--format', 'json'], ['lint', '--given'], ['explain'],
                        ['curve', '--points', '2', '--format', 'csv'],
                        ['advise', '--runs', '2', '--no-tune'],
                        ['sweep', '--vary', 'slots=1', '--print-sweep']):
            with self.subTest(command=command):
                self.assertEqual(output(command, 'min-pause'),
                                 output(command, 'config.' + OPTIONS['min-pause']))
        self.recoup('diff', 'faulty.yaml', 'faulty.yaml', '--set', 'min-pause=0 s',
                    '--set-b', OPTIONS['min-pause'] + '=0 s')

    def test_a_varied_timeout_gets_the_same_fixes_under_each_name(self):
        self.write({'k8s.yaml': HDFS.replace('zookeeper', 'kubernetes')
                    + 'heartbeat.timeout: 10 min\n'})
        short, full = (self.recoup('sweep', 'job.yaml', '--config', 'k8s.yaml', '--print-sweep',
                                   '--vary', f'{name}=20min').stdout
                       for name in ('lease-duration', OPTIONS['lease-duration']))
        self.assertEqual(short, full)

    def test_expect_replaces_the_bound_of_its_base_under_another_name(self):
        self.write({'base.yaml': JOB + FAULTS + 'expect: {io-event-store-bytes: {at-most: 1 b}}\n',
                    'a.yaml': 'version: 1\nname: a\nbase: base.yaml\n'
                              'expect: {Written: {at-most: 1.3 MiB}}\n'})
        result = json.loads(self.recoup('run', 'a.yaml', '--format', 'json', codes=(0, 1)).stdout)
        self.assertEqual([(item['metric'], item['limit'], item['ok'])
                          for item in result['expectations'] if 'limit' in item],
                         [('io-event-store-bytes', 1363149, True)])

    def test_a_short_name_names_its_axis(self):
        self.sweep('axes:\n- {path: buffer-size, values: [1 mb]}\n'
                   '- {path: recovery-timeout, values: [1 s]}\n'
                   '- {path: heartbeat.timeout, values: [1 min]}\nwhere: buffer-size > 1 kb\n')
        self.assertEqual([axis['name'] for axis in self.definition()['axes']],
                         ['buffer-size', 'recovery-timeout', 'timeout'])
        self.sweep('axes: [{path: heartbeat-timeout, values: [1 min]}, {path: slots, values: [3]}]')
        self.assertEqual(self.column("SELECT name || ' ' || path || ' ' || role FROM axis"),
                         ['heartbeat-timeout config.heartbeat.timeout setting',
                          'slots cluster.slots condition'])

    def test_the_database_has_the_conditions(self):
        axes = ('failure: none\ntune: true\nreplications: 2\nfixes: {flush-interval: 100 ms}\n'
                'axes:\n- {path: min-pause, values: [10 s]}\n'
                '- {path: job.stages.join.parallelism, %svalues: [8, 40],'
                ' with: [{path: cluster.slots, values: [2, 3]}]}\n')
        self.sweep(axes % '')
        self.assertEqual(self.column('SELECT role FROM axis ORDER BY n'),
                         ['setting', 'condition', 'setting'])
        self.assertEqual(self.column('SELECT selection FROM sweep'), [12])
        self.assertEqual(self.labels('is_current'),
                         [f'min-pause=3min, parallelism={n}, fixes=none' for n in (8, 40)])
        self.assertEqual(self.labels('is_fixed AND is_own_condition'),
                         ['min-pause=3min, parallelism=8, fixes=applied'])
        self.assertEqual(self.column("SELECT DISTINCT path || '=' || text FROM axis_with"),
                         ['cluster.slots=2', 'cluster.slots=3'])
        self.assertEqual(self.column('SELECT count(DISTINCT parallelism) FROM v_setting'
                                     ' WHERE is_on_front'), [2])
        self.recoup('merge', 'merged.db', 's.db')
        for query in ('SELECT role FROM axis ORDER BY n', 'SELECT count(*) FROM axis_with'):
            self.assertEqual(self.column(query, 'merged.db'), self.column(query))
        self.assertEqual(self.labels('is_current', 'merged.db'), self.labels('is_current'))

    def test_resuming_updates_a_role(self):
        axes = 'failure: crash\naxes: [{path: cluster.workers, %svalues: [2, 3]}]\n'
        self.sweep(axes % '')
        self.recoup('merge', 'before.db', 's.db')
        self.write({'s.yaml': 'version: 1\nname: s\nscenario: job.yaml\n'
                              + axes % 'role: setting, '})
        self.recoup('sweep', 's.yaml', '--db', 's.db', '--exit-zero')
        self.assertEqual(self.column('SELECT role FROM axis'), ['setting'])
        self.assertEqual(len(self.labels('is_own_condition')), 2)
        self.assertIn('different roles',
                      self.recoup('merge', 's.db', 'before.db', codes=(2,)).stderr)

    def test_an_axis_of_failures_equals_the_key(self):
        wanted = []
        for word in (*TYPES, 'none'):
            pause = 'longest-pause: 70 s\n' if word == 'pause' else ''
            self.sweep(f'failure: {word}\n{pause}', scenario='faulty.yaml')
            wanted += self.scenarios()
        axis = 'axes: [{path: failure, values: [%s, none]}]\n' % ', '.join(TYPES)
        self.sweep('longest-pause: 70 s\n' + axis, scenario='faulty.yaml')
        self.assertEqual(self.scenarios(), wanted)
        self.assertEqual(self.definition()['random_numbers'], 'stratified')
        self.assertEqual(self.labels('is_own_condition'), ['failure=crash'])
        self.assertNotIn('axis_failure',
                         self.column("SELECT name FROM pragma_table_info('v_setting')"))
        self.assert_commands_reproduce()
        self.sweep('failure: pause\nset: {faults: [{at: 5%, kill: master}]}\n' + axis,
                   '--failure', 'drain')
        self.assertEqual(self.labels('is_own_condition'), ['failure=drain'])

    def test_varied_failures_replace_that_of_the_flag(self):
        self.recoup('sweep', 'faulty.yaml', '--failure', 'taskmanager-loss', '--runs', '2',
                    '--vary', 'failure=crash,pause', '--longest-pause', '70s', '--db', 's.db',
                    '--exit-zero')
        for command in self.commands():
            self.assertEqual(command.rsplit('faults=', 1)[1].count('uniform'), 1, command)
            self.assertIn('name: other', command)
        self.assertTrue(any('for: 70 s' in command for command in self.commands()))
        self.assertRegex(self.labels('is_own_condition')[0], '^failure=taskmanager-loss')

    def test_bad_axes_of_failures_and_configurations(self):
        self.write({'a.yaml': HDFS, 'b.yaml': HDFS + 'rest.port: 1\n'})
        crash = '{path: failure, values: [crash]}'
        for text, wanted in (
                ('axes: [{path: failure, values: [boom]}]', "4:33: .*unknown failure 'boom'"),
                ('axes: [{path: failure, values: [crash, killed]}]', '4:40: .*already a value'),
                ('axes: [%s, {path: failure, name: f, values: [drain]}]' % crash,
                 'already an axis'),
                ('axes: [%s, {path: faults.0.at, values: [1 s]}]' % crash,
                 "the axis 'failure' replaces"),
                ('axes: [{path: profile, values: [hardened], with: [%s]}]' % crash,
                 'cannot be varied here'),
                ('axes: [{path: config-file, values: [c.yaml]}]', "4:37: .*cannot read 'c.yaml'"),
                ('axes: [{path: config-file, values: [{a: b}]}]', '4:37: .*Flink configuration'),
                ('axes: [{path: config-file, values: [a.yaml, b.yaml]}]',
                 "4:45: .*'b.yaml' gives the same scenario as 'a.yaml'")):
            self.assertRegex(self.sweep(text, scenario='faulty.yaml', code=2).stderr, wanted)

    def test_an_axis_of_configurations_equals_the_flag(self):
        head = ('version: 1\nname: s\nscenario: ../jobs/job.yaml\nfailure: crash\ntune: true\n'
                'replications: 2\naxes:\n- {path: min-pause, values: [10 s]}\n')
        self.write({'jobs/job.yaml': JOB, 'study/one.yaml': head, 'study/config.yaml': HDFS,
                    'new/config.yaml': S3, 'study/more.yaml': 'heartbeat.timeout: 20 s\n',
                    'study/s.yaml': head + '- {path: config-file, values: [config.yaml,'
                                           ' ../new/config.yaml, [config.yaml, more.yaml]]}\n'})
        self.recoup('sweep', 'study/s.yaml', '--db', 's.db', '--exit-zero')
        self.assert_commands_reproduce()
        for label, *flags in (('config', 'study/config.yaml'), ('new/config', 'new/config.yaml'),
                              ('config+more', 'study/config.yaml', '--overlay', 'study/more.yaml')):
            (self.folder / 'one.db').unlink(missing_ok=True)
            self.recoup('sweep', 'study/one.yaml', '--db', 'one.db', '--exit-zero', '--config',
                        *flags)
            self.assertEqual(self.scenarios(f"label LIKE '%={label}'"),
                             self.scenarios(database='one.db'))
        self.assertEqual(self.labels('is_current'), ['min-pause=20s, config-file=config',
                                                     'min-pause=40s, config-file=new/config',
                                                     'min-pause=20s, config-file=config+more',
                                                     'min-pause=3min, config-file=as-written'])
        origin = json.loads(self.column('SELECT definition FROM sweep', 'one.db')[0])['origin']
        self.recoup('run', origin['scenario'], '--db', 'origin.db',
                    *(word for item in origin['set'] for word in ('--set', item)), codes=(0, 1, 4))
        self.assertEqual(self.scenarios(database='origin.db'),
                         self.scenarios("label = 'min-pause=20s'", 'one.db'))

    def test_varied_configurations_are_in_the_current_folder(self):
        self.write({'jobs/job.yaml': JOB, 'jobs/a.yaml': S3, 'a.yaml': HDFS, 'b.yaml': S3})
        flags = 'jobs/job.yaml', '--vary', 'config-file=a.yaml,b.yaml', '--runs', '2'
        self.recoup('sweep', *flags, '--db', 's.db', '--exit-zero')
        self.assertIn('min-pause = 20 s', self.scenarios("label = 'config-file=a'")[0])
        self.assertEqual(self.labels(),
                         ['config-file=a', 'config-file=b', 'config-file=as-written'])
        self.assert_commands_reproduce()
        self.write({'saved/s.yaml': self.recoup('sweep', *flags, '--print-sweep').stdout})
        self.recoup('sweep', 'saved/s.yaml', '--db', 'saved.db', '--exit-zero')
        self.assertEqual(self.runs('saved.db'), self.runs())

    def test_merge_and_diff_point_to_the_axis_of_configurations(self):
        for text in PAUSES, 'axes: [{path: config-file, values: [c.yaml]}]\n':
            for name, config in ('a.db', HDFS), ('b.db', S3):
                self.write({'c.yaml': config})
                self.sweep(text, *(('--config', 'c.yaml') if text == PAUSES else ()))
                (self.folder / 's.db').replace(self.folder / name)
            said = self.recoup('merge', 'a.db', 'b.db', codes=(2,)).stderr
            self.assertIn('the scenario or its Flink configuration changed', said)
            self.assertIn(HINT, said)
        said = self.recoup('diff', 'a.db', 'b.db', codes=(2,)).stderr
        self.assertIn(HINT, said)
        self.assertEqual(said.count('\n'), 1)

    def test_a_value_with_a_comma_is_reported_in_full(self):
        self.sweep('axes:\n- {path: config.env.java.opts.jobmanager,'
                   ' values: [-Xrs, "-Dy=a, b=c,d"]}\n- {path: min-pause, values: [1 s]}\n')
        self.assertIn('-Dy=a, b=c,d', self.recoup('report', 's.db', '--format', 'csv').stdout)

    def test_a_sensitivity_sweep_needs_a_scenario(self):
        said = self.sweep('tune: true\naxes: [{path: scenario, values: [job.yaml]}]\nsensitivity:'
                          ' [{name: x, %s}]\n' % PAUSES.strip(), scenario=None, code=2).stderr
        self.assertIn('this sweep has no scenario', said)

    def test_a_first_sweep_file(self):
        done = self.recoup('sweep', str(FIRST_USE / 'grid.yaml'))
        self.assertIn(WARNING, done.stderr)
        self.assertNotIn('a crash loses', ' '.join(done.stdout.split()))
        done = self.recoup('sweep', str(FIRST_USE / 'grid.yaml'), '--failure', 'crash',
                           '--exit-zero')
        self.assertIn('Means with a JobManager crash at random times', done.stdout)

    def test_a_late_flush_is_not_called_a_loss(self):
        sets = {'storage': 'hdfs', 'job.stages.scan.source.splits': '4000',
                OPTIONS['min-pause']: '0 s', OPTIONS['buffer-size']: '1 kb',
                OPTIONS['flush-interval']: '100 ms'}
        flags = [word for item in sets.items() for word in ('--set', '='.join(item))]
        said = ' '.join(self.recoup('run', 'job.yaml', *flags).stdout.split())
        self.assertRegex(said, 'NOT-FLUSHED[^.]*was flushed late.*write-buffer.size above')
        self.assertNotIn('a crash loses', said)
        done = self.recoup('run', 'job.yaml', *flags, '--set', OPTIONS['buffer-size'] + '=16mb')
        self.assertNotIn('NOT-FLUSHED', done.stdout)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
