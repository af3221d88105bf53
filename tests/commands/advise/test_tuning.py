#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default sweep, its screen, and the tuning of `advise`."""
import contextlib
import pathlib
import re
import shlex
import shutil
import sqlite3
import tempfile
import unittest

from user import User, plan_of

EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / 'docs' / 'examples'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
FLUSH = 'job-event.store.write-buffer.flush-interval'
CLUSTER = '''apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: orders}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: hdfs:///flink/ha
    execution.batch.job-recovery.enabled: "true"
'''
FIXED = CLUSTER + '''    high-availability.kubernetes.leader-election.lease-duration: 75 s
    cluster.registration.initial-timeout: 10 s
    taskmanager.registration.timeout: 1 d
    resourcemanager.taskmanager-registration.timeout: 5 min
    env.java.opts.jobmanager: -Xrs
    high-availability.kubernetes.leader-election.renew-deadline: 45 s
    restart-strategy.type: exponential-delay
'''
JOB = '''version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 min, output: 1 mb,
       source: {connector: filesystem, splits: 400}}
    - {name: join, parallelism: 48, duration: {lognormal: {median: 2 min, sigma: 0.3}},
       inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
faults: [{at: {uniform: {from: 5%, to: 95%}}, kill: jobmanager}]
'''
SWEEP = f'''version: 1
name: by-hand
scenario: job.yaml
axes:
  - {{path: {PAUSE}, values: [0 s, 20 s, 3 min, 10 min]}}
  - {{path: execution.batch.job-recovery.previous-worker.recovery.timeout, values: [30 s, 2 min]}}
  - {{path: heartbeat.timeout, values: [50 s]}}
replications: 20
'''
FEW = ('--vary', 'min-pause=0s,20s,10min')


def prose(text):
    return ' '.join(text.split())


def options(result):
    return {line['key']: line['value'] for line in result['lines']}


class Tuning(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('flink.yaml', FIXED)
        self.user.write('job.yaml', JOB)

    def sweep(self, *arguments):
        """The screen and the JSON of the advice from a new sweep."""
        (self.user.folder / 'new.db').unlink(missing_ok=True)
        screen = self.user.run('advise', 'job.yaml', '--db', 'new.db', *arguments).stdout
        return screen, self.user.json('recommend', 'new.db')

    def test_vary_reads_bare_numbers_as_flink_does(self):
        for vary, reading in (
                ('flush-interval=100,1000', 'milliseconds: 100 is 100 ms, 1000 is 1 s'),
                ('buffer-size=65536,1048576', 'bytes: 65536 is 64 kb, 1048576 is 1 mb'),
                (f'config.{FLUSH}=1s, "250"', 'milliseconds: 250 is 250 ms'),
                ('min-pause=0,60000', 'milliseconds: 60000 is 1 min'),
                ('pekko.framesize={label: 1, value: 2097152}', 'bytes: 2097152 is 2 mb')):
            done = self.user.run('sweep', 'job.yaml', '--vary', vary, '--print-sweep')
            self.assertRegex(done.stderr, f'warning: --vary .* is in {reading}\n')
        results = []
        for number, values in enumerate(('100,1000', '100ms,1s')):
            self.user.run('sweep', 'job.yaml', '--vary', f'flush-interval={values}', '--runs', '2',
                          '--db', f'{number}.db')
            with contextlib.closing(sqlite3.connect(self.user.folder / f'{number}.db')) as database:
                results.append(sorted(database.execute('SELECT fingerprint FROM run')))
        self.assertEqual(*results)
        for value, message in (('banana', 'a bare number is in ms'), ('1.5', 'not a whole number')):
            done = self.user.run('sweep', 'job.yaml', '--vary', f'min-pause={value}', codes=(2,))
            self.assertIn(message, done.stderr)
        self.user.write('flink.yaml', FIXED + '    heartbeat.timeout: "50000"\n')
        self.user.run('sweep', 'job.yaml', '--vary', 'min-pause=0,1 min', '--vary',
                      'parallelism.default=2,4', '--print-sweep')

    def test_sizes_in_sweeps(self):
        buffer = 'config.job-event.store.write-buffer.size'
        for number, (path, values) in enumerate((
                (buffer, 'values: [1 megabytes, 2m, 3 Mebibytes]'),
                (buffer, 'range: {from: 1m, to: 3m, step: 1m}'),
                ('storage.bandwidth', 'values: [1 megabyte/s, 2m/s, 3 mb/s]'),
                ('job.stages.0.output', 'range: {from: 1m, to: 3 megabytes, step: 1m}'))):
            limit = '1m/s' if 'bandwidth' in path else '1m'
            self.user.write('sizes.yaml', 'version: 1\nname: sizes\nscenario: job.yaml\n'
                            f'axes: [{{name: size, path: {path}, {values}}}]\n'
                            f'where: size > {limit}\nreplications: 1\n')
            self.user.run('sweep', 'sizes.yaml', '--db', f'{number}.db', codes=(0, 1))
            labels = self.user.sql(f'{number}.db', 'SELECT label FROM point ORDER BY label')
            self.assertEqual([re.search(r'\dmb', label)[0] for label, in labels], ['2mb', '3mb'])

    def test_size_that_flink_rejects(self):
        for size, is_valid in (('64 megabytes', False), ('1 gibibyte', False),
                               ('64 mebibytes', True), ('64M', True)):
            self.user.write('flink.yaml', f'{FIXED}    job-event.store.write-buffer.size: {size}\n')
            done = self.user.run('run', 'job.yaml', codes=(0, 1) if is_valid else (2,))
            self.assertEqual('Flink rejects' not in done.stderr, is_valid, done.stderr)
            self.assertEqual('BAD-VALUE' not in self.user.lint('flink.yaml'), is_valid)

    def test_missing_job(self):
        done = self.user.run('sweep', 'none.yaml', '--config', 'flink.yaml', codes=(2,))
        self.assertIn('No such file', done.stderr)

    def test_from_failures_to_a_setting_that_stays(self):
        user = self.user
        user.write('flink.yaml', CLUSTER)
        screen = user.run('advise', 'job.yaml', '--db', 'job.db').stdout
        self.assertEqual(*(re.sub(r'(?m)^ *#.*\n', '', '\n'.join(plan_of(each)))
                           for each in (screen, user.run('recommend', 'job.db').stdout)))
        result = user.json('recommend', 'job.db')
        self.assertEqual(result['status'], 'change')
        self.assertEqual(options(result), options(user.json('advise', 'job.yaml')))
        fixed, least, balanced = (result[name] for name in ('fixed', 'least_lost_work', 'balanced'))
        self.assertLess(balanced['lost_work_ns'], 0.8 * fixed['lost_work_ns'])
        self.assertLess(balanced['lost_work_ns'], 1.2 * least['lost_work_ns'])
        self.assertLess(balanced['io_event_store_bytes'], 1.05 * fixed['io_event_store_bytes'])
        self.assertNotEqual(least['values']['min-pause'], '0 s')
        self.assertEqual([key for key, value in balanced['values'].items()
                          if value != fixed['values'][key]], ['min-pause'])
        ((mean,),) = self.user.sql('job.db', 'SELECT mean FROM v_summary WHERE metric = '
                                   f"'lost-work' AND point = '{balanced['point']}'")
        self.assertEqual(round(mean / balanced['lost_work_ns'], 6), 1)

        user.paste(screen, 'flink.yaml')
        user.run('lint', '--config', 'flink.yaml')
        self.assertEqual(user.json('recommend', 'job.db')['reason'], 'changed-job')
        user.run('advise', 'job.yaml', '--db', 'job-2.db', *user.job_options(screen))
        self.assertEqual(user.json('recommend', 'job-2.db')['status'], 'keep')

    def test_the_stored_answer_includes_the_fixes(self):
        user = self.user
        user.write('flink.yaml', CLUSTER)
        # The database stores only a digest of listed values.
        user.write('job.yaml', JOB.replace('duration: 1 min', 'duration: {values: [[8, 1 min]]}'))
        screen, result = self.sweep(*FEW)
        fixes = {key: value for key, value in options(result).items() if key != PAUSE}
        self.assertEqual(fixes['env.java.opts.jobmanager'], '-Xrs')
        self.assertEqual(options(user.json('recommend', 'new.db')), options(result))
        user.paste(screen, 'flink.yaml')
        self.assertEqual(options(user.json('recommend', 'new.db')), {})

    def test_shards_workers_and_the_printed_file_give_one_content(self):
        user = self.user
        user.write('flink.yaml', CLUSTER)
        user.run('sweep', 'job.yaml', *FEW, '--db', 'whole.db', '-j', 1)
        for shard in (1, 2):
            screen = user.run('sweep', 'job.yaml', *FEW, '--shard', f'{shard}/2').stdout
            self.assertIn('No recommendation', screen)
            self.assertNotIn('Add to', screen)
        user.run('recommend', 'job-shard-1.db', codes=(4,))
        user.run('merge', 'merged.db', 'job-shard-1.db', 'job-shard-2.db')
        (user.folder / 'other').mkdir()
        user.write('other/file.yaml', user.run('sweep', 'job.yaml', *FEW, '--print-sweep').stdout)
        user.run('sweep', 'other/file.yaml')
        shutil.copy(user.folder / 'whole.db', user.folder / 'resumed.db')
        with contextlib.closing(sqlite3.connect(user.folder / 'resumed.db')) as connection:
            late = '(SELECT id FROM run WHERE replication >= 10)'
            connection.executescript(''.join(
                f'DELETE FROM {table} WHERE run_id IN {late};'
                for table in ('lost_work', 'failover', 'finding', 'execution')) + '''
                DELETE FROM run WHERE replication >= 10; DELETE FROM plan WHERE replication >= 20;
                UPDATE plan SET state = 'planned' WHERE replication >= 10''')
        user.run('sweep', 'job.yaml', *FEW, '--db', 'resumed.db')
        hashes = {user.run('sweep', '--hash', f'{name}.db').stdout
                  for name in ('whole', 'merged', 'file', 'resumed')}
        self.assertEqual(len(hashes), 1)
        merged, whole = (user.json('recommend', f'{name}.db') for name in ('merged', 'whole'))
        self.assertEqual(merged['balanced'], whole['balanced'])

    def test_shards_of_the_default_sweep_merge_into_the_whole(self):
        user = self.user
        user.write('flink.yaml', CLUSTER)
        user.run('sweep', 'job.yaml', '--db', 'whole.db')
        for shard in (1, 2, 3):
            user.run('sweep', 'job.yaml', '--shard', f'{shard}/3', '--db', f'{shard}.db')
        whole, *parts = (self.user.sql(f'{name}.db', 'SELECT count(*) FROM run')[0][0]
                         for name in ('whole', 1, 2, 3))
        self.assertLess(max(parts), 0.8 * whole, (whole, parts))
        user.run('merge', 'merged.db', '1.db', '2.db')
        user.run('recommend', 'merged.db', codes=(4,))  # a shard is lost
        shutil.copy(user.folder / 'merged.db', user.folder / 'resumed.db')
        user.run('sweep', 'job.yaml', '--db', 'resumed.db')
        user.run('merge', 'merged.db', '3.db')
        self.assertEqual(len({user.run('sweep', '--hash', f'{name}.db').stdout
                              for name in ('whole', 'merged', 'resumed')}), 1)

    def test_a_stored_run_can_be_repeated(self):
        self.sweep(*FEW, '--runs', 4)
        ((command, seed, fingerprint),) = self.user.sql(
            'new.db', 'SELECT command, seed, fingerprint FROM run JOIN point ON point.id = point_id'
            ' ORDER BY run_key LIMIT 1')
        self.assertEqual(self.user.json(*shlex.split(command), '--seed', seed)['fingerprint'],
                         fingerprint)

    def test_flagged_values_are_never_chosen(self):
        self.user.write('flink.yaml', f'{FIXED}    {FLUSH}: 10 min\n')
        screen, result = self.sweep('--vary', f'{FLUSH}=5s,30s')
        self.assertGreater(result['current']['outcomes']['hung'], 0)
        self.assertIn('FLUSH-LONG', screen)
        self.assertEqual(result['current']['values']['flush-interval'], '10 min')
        self.assertEqual(options(result)[FLUSH], '1 s')

    def test_other_faults_stay(self):
        self.user.write('job.yaml', JOB.split('faults:')[0] + '''faults:
  - {at: 10 s, terminate: jobmanager}
  - {name: disk, when: {stage: join, finished: 50%}, kill: worker}
config: {restart-strategy.type: exponential-delay}
expect: {lost-work: {at-most: 1 s}}
''')
        self.sweep(*FEW, '--runs', 8)
        (scenario,) = self.user.sql('new.db', 'SELECT scenario FROM point LIMIT 1')[0]
        self.assertIn('faults.disk.when.finished = 50%', scenario)
        self.assertNotIn('terminate', scenario)

    def test_the_sweep_of_a_recorded_job_explains_itself(self):
        done = self.user.run('advise', shutil.copy(EXAMPLES / 'nightly-etl.json', self.user.folder),
                             '--config', EXAMPLES / 'hdfs.yaml', '--runs', 10,
                             '--vary', 'min-pause=2h', '--db', 'nightly-etl.db')
        self.assertIn('taskmanager.registration.timeout', done.stdout)
        self.assertNotIn(PAUSE, options(self.user.json('recommend', 'nightly-etl.db')))
        self.assertIn('nightly-etl.json: warning: the given configuration replaces', done.stderr)
        self.assertNotIn('<default sweep>', done.stderr)

    def test_a_recorded_job_is_no_place_for_options(self):
        job = shutil.copy(EXAMPLES / 'revenue.json.gz', self.user.folder)
        screen = self.user.run('advise', job, '--no-tune').stdout
        self.assertEqual(screen.count("Add to the cluster's config.yaml:"), 1)
        self.assertIn('\nexecution.batch.job-recovery.enabled: true\n', screen)
        self.assertIn('--config', screen)
        self.assertNotIn('revenue.json.gz:', screen)
        done = self.user.run('advise', job, '--runs', 5, '--vary', 'min-pause=1min')
        self.assertIn("Add to the cluster's config.yaml:", done.stdout)
        self.assertNotRegex(done.stdout + done.stderr, r'revenue.json.gz:\d')

    def test_a_misspelt_axis_gets_a_suggestion(self):
        done = self.user.run('sweep', 'job.yaml', '--vary', 'min-puase=1s', codes=[2])
        self.assertIn("--vary:1:1: unknown path 'min-puase'; did you mean 'min-pause'?\n",
                      done.stderr)
        self.user.run('sweep', 'job.yaml', '--vary', f'{PAUSE}=1s', '--print-sweep')
        # Many options end in `timeout`, and the word alone is not a key.
        done = self.user.run('sweep', 'job.yaml', '--vary', 'timeot=1s', codes=[2])
        self.assertNotIn('did you mean', done.stderr)

    def test_a_recorded_job_and_a_configuration_in_every_command(self):
        user = self.user
        job = (shutil.copy(EXAMPLES / 'nightly-etl.json', user.folder), '--config', 'flink.yaml')
        user.run('import', job[0], '-o', 'jobs')
        self.assertEqual(user.json('run', *job)['fingerprint'],
                         user.json('run', 'jobs/nightly-etl.yaml', *job[1:])['fingerprint'])
        self.assertNotEqual(user.json('run', *job)['fingerprint'],
                            user.json('run', job[0])['fingerprint'])
        self.assertIn('--config flink.yaml', prose(user.run('curve', *job, '--points', 2).stdout))
        self.assertIn('REPORT-RACE', user.run('advise', *job, '--runs', 2, '--no-tune').stdout)
        self.assertIn(' min best ', user.run('sweep', *job, *FEW, '--runs', 10).stdout)
        self.assertTrue((user.folder / 'nightly-etl.db').exists())

    def test_invalid_input(self):
        user = self.user
        user.write('sweep.yaml', SWEEP)
        for arguments, message in (
                (('job.yaml', '--vary', 'min-pause'), 'expected KEY=V1,V2'),
                (('job.yaml', '--vary', 'min-pause=soon'), 'soon'),
                (('job.yaml', '--vary', 'cluster.wrkers=1,2'), "did you mean 'workers'"),
                (('job.yaml', '--vary', 'config.s3.secret-key=hunter2,b'), 'may hold a secret'),
                (('job.yaml', '--config', 'none.yaml'), 'none.yaml'),
                (('sweep.yaml', '--vary', 'min-pause=1s'), 'needs a scenario'),
                ((user.write('a.yaml', SWEEP + 'fixes: {storage: s3}\n'),), "a.yaml:9:1: 'fixes'"),
                ((user.write('b.yaml', SWEEP + 'set: [a]\n'),), 'b.yaml:9:6: set must be a map'),
                ((user.write('d.yaml', SWEEP + 'one-at-a-time: true\n'),), "d.yaml:9:1: 'one-at"),
                ((user.write('e.yaml', SWEEP + 'tune: true\none-at-a-time: true\nwhere: 1 < 2\n'),),
                 "e.yaml:11:1: 'where' and 'one-at-a-time' cannot be combined"),
                ((user.write('c.yaml', SWEEP + 'tune: true\nrandom-numbers: independent\n'),),
                 "c.yaml:9:1: 'tune' needs")):
            errors = user.run('sweep', *arguments, codes=(2,)).stderr
            self.assertIn(message, errors)
            self.assertNotIn('hunter2', errors)
        self.assertEqual(list(user.folder.glob('*.db')), [])
        printed = user.run('sweep', 'job.yaml', '--set', 'config.s3.secret-key=hunter2',
                           '--print-sweep').stdout
        self.assertFalse(re.search('hunter2', printed))


if __name__ == '__main__':
    unittest.main()
