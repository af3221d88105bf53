#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules of the model that matter for long jobs, and what `import` derives for them."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

HEAD = """version: 1
name: job
profile: flink-1.20
preset: kubernetes
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
"""
RESTARTS = """  taskmanager.registration.timeout: 1 d
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.initial-backoff: 20 s
"""
# With the default seed, the lost TaskManager runs no reader, and only holds inputs.
READERS = HEAD + RESTARTS + """cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 10 min, output: 1 gb, source: {connector: filesystem}}
    - {name: load, parallelism: 2, duration: 2 h, inputs: [{from: scan}]}
"""
LOSS = ('--fault', '{at: 40 min, kill: taskmanager, target: 1}')
CRASH = ('--fault', '{at: 40 min, kill: jobmanager}')
START_MS = 1800000000000


def vertex(name, first_s, seconds, write_bytes=0, records=1):
    """A vertex with one subtask for each of the durations."""
    subtasks = [{'subtask': i, 'status': 'FINISHED', 'taskmanager-id': f'tm-{i % 2}',
                 'start-time': START_MS + 1000 * first_s,
                 'end-time': START_MS + 1000 * (first_s + each),
                 'metrics': {'write-bytes': write_bytes, 'write-records': records}}
                for i, each in enumerate(seconds)]
    return {'id': name, 'name': name, 'parallelism': len(seconds), 'status': 'FINISHED',
            'start-time': START_MS + 1000 * first_s,
            'end-time': max(each['end-time'] for each in subtasks), 'subtasks': subtasks}


def archive(vertices, edges, name='job', options=None, version='2.3.0'):
    """`edges` has a producer, a consumer and a ship strategy each."""
    nodes = [{'id': each['id'], 'description': each['name'],
              'inputs': [{'id': producer, 'ship_strategy': strategy, 'exchange': 'blocking'}
                         for producer, consumer, strategy in edges if consumer == each['id']]}
             for each in vertices]
    documents = {
        '/jobs/0': {'jid': '0', 'name': name, 'state': 'FINISHED', 'start-time': START_MS,
                    'end-time': max(each['end-time'] for each in vertices),
                    'vertices': [{k: v for k, v in each.items() if k != 'subtasks'}
                                 for each in vertices], 'plan': {'nodes': nodes}},
        '/jobs/0/jobmanager/config': [{'key': key, 'value': value}
                                      for key, value in (options or {}).items()],
        '/jobs/0/jobmanager/environment': {'classpath': [f'lib/flink-dist-{version}.jar']},
        **{f'/jobs/0/vertices/{i}': each for i, each in enumerate(vertices)}}
    return json.dumps({'archive': [{'path': path, 'json': json.dumps(document)}
                                   for path, document in documents.items()]})


def two_stages(consumer='sum', strategy='HASH', write_bytes=2**30, seconds=(100, 200), **more):
    return archive([vertex('Source: files', 0, [seconds[0]] * 2, write_bytes),
                    vertex(consumer, seconds[0], [seconds[1]] * 2)],
                   [('Source: files', consumer, strategy)], **more)


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def call(self, *words, codes=(0, 1)):
        done = subprocess.run([os.environ['RECOUP'], *map(str, words)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertIn(done.returncode, codes, done.stderr)
        return done

    def screen(self, scenario, *words, command='run'):
        (self.folder / 'job.yaml').write_text(scenario)
        return ' '.join(self.call(command, 'job.yaml', *words).stdout.split())

    def runs(self, scenario, *words, runs=2):
        return json.loads(self.screen(scenario, *words, '--runs', runs, '--format', 'json'))['runs']

    def metric(self, name, scenario, *words):
        return self.runs(scenario, *words)[0]['metrics'][name]

    def delay_min(self, scenario, *words):
        return self.metric('effective_delay_ns', scenario, *words) / 60e9

    def imported(self, text, *words):
        for path in self.folder.glob('record*'):
            path.unlink()
        (self.folder / 'record.json').write_text(text)
        screen = self.call('import', 'record.json', *words).stdout
        return (self.folder / 'record.yaml').read_text(), screen


class Readers(Case):
    def test_a_reader_fails_at_once_while_it_reads(self):
        # It has worked for 30 min, and its lost inputs take another 10 min.
        for reading, delay_min in ((None, 40), ('2h', 40), ('31min', 40), ('26%', 40), ('29min', 0),
                                   ('24%', 0)):
            more = ('--set', f'job.stages.load.reading={reading}') if reading else ()
            self.assertAlmostEqual(self.delay_min(READERS, *LOSS, *more), delay_min, delta=1,
                                   msg=reading)

    def test_a_sql_sort_fails_only_after_its_work(self):
        late = ('--set', 'job.stages.load.notices-loss-late=true')
        self.assertAlmostEqual(self.delay_min(READERS, *LOSS, *late), 130, delta=1)

    def test_a_small_input_is_fetched_at_once_and_an_unknown_one_is_not(self):
        for output, delay_min in ('128 kb', 0), ('1 mb', 40), ('0 b', 40):
            self.assertAlmostEqual(self.delay_min(READERS.replace('1 gb', output), *LOSS),
                                   delay_min, delta=1, msg=output)

    def test_the_default_is_named_where_it_decides(self):
        sentence = 'Subtasks read their inputs until they end (reading).'
        self.assertIn('Assumed ' + sentence, self.screen(READERS, *LOSS))
        self.assertIn(sentence, self.screen(READERS, '--no-tune', '--runs', 2, '--verbose',
                                            command='advise'))
        self.assertNotIn('reading', self.screen(READERS, *CRASH))
        self.assertNotIn('reading', self.screen(READERS, *LOSS, '--set',
                                                'job.stages.load.reading=1h'))

    def test_a_bad_reading_is_rejected_with_its_place(self):
        for value in '101%', 'long', '[1 s]', '-1 s':
            text = READERS.replace('2 h,', f'2 h, reading: {value},')
            (self.folder / 'job.yaml').write_text(text)
            self.assertRegex(self.call('run', 'job.yaml', codes=(2,)).stderr, r'job\.yaml:17:\d+: ')

    def test_simultaneous_pauses_count_once(self):
        pause = '{at: 40 min, freeze: taskmanager, target: each, for: 30 s}'
        wide = READERS.replace('parallelism: 2,', 'parallelism: 8,')
        self.assertAlmostEqual(self.delay_min(wide, '--fault', pause), 0.5, delta=0.01)

    def test_restarting_a_finished_consumer_needs_its_own_output_again(self):
        job = HEAD + RESTARTS + """cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 10 min, output: 1 gb, separate-outputs: false}
    - {name: left, parallelism: 4, duration: 1 min, output: 1 gb, inputs: [{from: scan}]}
    - {name: right, parallelism: 4, duration: 1 h, output: 1 gb, inputs: [{from: scan}]}
    - {name: join, parallelism: 4, duration: 1 min, inputs: [{from: left}, {from: right}]}
faults: [{at: 20 min, kill: taskmanager, target: 0}]
"""
        shared, separate = (self.metric('job_tasks_rerun', text) for text in (
            job, job.replace('outputs: false', 'outputs: true')))
        self.assertEqual(separate - shared, 4, 'the scans of the other TaskManager')


class Failover(Case):
    def test_a_failing_job_survives_if_the_pause_also_ends_the_leadership(self):
        job = HEAD + """  taskmanager.registration.timeout: 1 d
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 min, source: {connector: filesystem, splits: 4000}}
"""
        deadline = 'config.high-availability.kubernetes.leader-election.renew-deadline'
        for pause_s, deadline_s, outcome in ((30, 15, 'finished'), (30, 45, 'failed'),
                                             (70, 15, 'failed')):
            runs = self.runs(job, '--fault', f'{{at: 5 min, freeze: jobmanager, for: {pause_s} s}}',
                             '--set', f'{deadline}={deadline_s}s', runs=10)
            self.assertEqual({run['outcome'] for run in runs}, {outcome}, (pause_s, deadline_s))

    def test_each_new_jobmanager_prepares_the_job_again(self):
        self.assertAlmostEqual(self.delay_min(READERS, *CRASH, '--set', 'job.preparation=2min')
                               - self.delay_min(READERS, *CRASH), 2, delta=0.1)
        self.assertIn('Assumed job.preparation 0 s,',
                      self.screen(READERS, *CRASH, '--verbose'))

    def test_the_timer_of_a_taskmanager_without_partitions_keeps_running(self):
        job = HEAD + """cluster: {workers: 4, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 1, duration: 2 min, output: 1 gb}
    - {name: map, parallelism: 64, duration: 3 min, output: 1 gb, inputs: [{from: scan}]}
    - {name: sink, parallelism: 16, duration: 5 min, inputs: [{from: map}]}
faults: [{at: 4 min, kill: jobmanager}]
"""
        self.assertEqual([run['cause']['name'] for run in self.runs(job, runs=20)],
                         ['WORKER-TIMER'] * 20)
        fixed = self.runs(job, '--set', 'config.taskmanager.registration.timeout=1d', runs=20)
        self.assertEqual({run['outcome'] for run in fixed}, {'finished'})

    def test_flink_2_3_recovers_only_a_job_with_the_same_name(self):
        for profile, changes, delay_min in (('1.20', 'true', 31), ('2.3', 'false', 31),
                                            ('2.3', 'true', 41)):
            words = ('--set', f'profile=flink-{profile}', '--set', f'job.changes-name={changes}')
            self.assertAlmostEqual(self.delay_min(READERS, *CRASH, *words), delay_min, delta=1)

    def test_lint_names_that_risk_for_an_application_on_2_3(self):
        for version, job, is_named in ('v2_3', True, True), ('v1_20', True, False), (
                'v2_3', False, False):
            (self.folder / 'flink.yaml').write_text(f"""apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
spec:
  flinkVersion: {version}
  flinkConfiguration:
    execution.batch.job-recovery.enabled: "true"
    high-availability.type: kubernetes
    high-availability.storageDir: hdfs:///ha
""" + ('  job: {jarURI: "local:///job.jar"}\n' if job else ''))
            self.assertEqual('JOB-NAME' in self.call('lint', '--config', 'flink.yaml', '--format',
                                                     'json').stdout, is_named, (version, job))


class Requests(Case):
    def requests(self, job, *words):
        screen = self.screen(job, '--failure', 'none', *words)
        return int(re.search(r'written, ([\d,]+) requests', screen)[1].replace(',', ''))

    def test_hdfs_renews_the_lease_while_a_file_is_open(self):
        # A file is open from the first event until the first stage ends.
        longer = self.requests(READERS.replace('10 min', '70 min'))
        self.assertEqual(longer - self.requests(READERS), 120)
        self.assertEqual(self.requests(READERS.replace('2 h', '3 h')), self.requests(READERS))

    def test_s3_uploads_a_large_file_in_parts(self):
        job = READERS.replace('hdfs', 's3').replace('filesystem}', 'filesystem, splits: 8}')
        small, large = (self.requests(job, '--set', f'job.stages.scan.source.split-state={size}')
                        for size in ('1kb', '10mb'))
        self.assertEqual(large - small, 4, 'three parts for two snapshots, instead of one PUT')

    def test_the_sweep_says_what_its_bytes_rest_on(self):
        for given, words in (('', 'set splits and split-state'), (', splits: 8', 'split size'),
                             (', split-state: 99 b', 'one split per subtask'),
                             (', splits: 8, split-state: 99 b', None)):
            screen = self.screen(READERS.replace('filesystem}', f'filesystem{given}}}'), '--vary',
                                 'min-pause=0s', '--runs', 2, '--verbose', command='sweep')
            self.assertIn(words, screen) if words else self.assertNotIn('import --split', screen)


class Import(Case):
    def test_only_a_keyed_datastream_operator_gets_a_shorter_reading(self):
        self.assertRegex(self.imported(two_stages())[0], r'reading: 50% +# assumed')
        for record in (two_stages(strategy='REBALANCE'), two_stages(write_bytes=100),
                       two_stages('[5]:HashJoin(select=[a])', 'HASH[a]')):
            self.assertNotRegex(self.imported(record)[0], 'reading|notices')
        scenario = self.imported(two_stages('Sort[4] -> Calc[5]', 'HASH[a]'))[0]
        self.assertIn('notices-loss-late: true', scenario)
        self.assertNotIn('reading', scenario)

    def test_consumers_with_different_keys_have_separate_outputs(self):
        vertices = [vertex('Source: files', 0, [9, 9]), vertex('a', 9, [9]), vertex('b', 9, [9])]
        for second, is_separate in ('HASH[x]', False), ('HASH[y]', True):
            record = archive(vertices, [('Source: files', 'a', 'HASH[x]'),
                                        ('Source: files', 'b', second)])
            self.assertEqual('output: 1}' in self.imported(record)[0], is_separate)

    def test_consumers_with_different_maximum_parallelisms_have_separate_outputs(self):
        for second, is_separate in (16, False), (128, True):
            vertices = [vertex('Source: files', 0, [9, 9]),
                        vertex('a', 9, [9]) | {'maxParallelism': 16},
                        vertex('b', 9, [9]) | {'maxParallelism': second}]
            record = archive(vertices, [('Source: files', name, 'HASH[x]') for name in 'ab'])
            self.assertEqual('output: 1}' in self.imported(record)[0], is_separate)

    def test_an_example_path_gives_the_size_of_a_split_and_is_not_stored(self):
        # Flink's serializer wrote 76, 79 and 81 bytes for the URIs, without the hosts of a block.
        for path, size in (('file:///tmp/a.csv', 76), ('/tmp/a.csv', 76),
                           ('hdfs://nn:8020/tmp/a.csv', 79 + 90),
                           ('s3://bucket/tmp/a.csv', 81 + 11)):
            scenario, screen = self.imported(two_stages(), '--split-path', path)
            self.assertIn(f'split-state: {size} b\n', scenario)
            self.assertNotIn('a.csv', scenario + screen)
        self.call('import', 'record.json', '--split-path', '', codes=(2,))
        no_source = archive([vertex('Source: Custom Source', 0, [9])], [])
        self.assertIn('--split-path has no effect',
                      self.imported(no_source, '--split-path', '/a')[1])

    def test_several_records_give_the_mean_and_the_variation_of_each_stage(self):
        for i, seconds in enumerate(((70, 1000), (100, 1000), (130, 1000))):
            (self.folder / f'run{i}.json').write_text(two_stages(seconds=seconds))
        self.call('import', 'run0.json', 'run1.json', 'run2.json')
        for i in range(3):
            scenario = (self.folder / f'run{i}.yaml').read_text()
            self.assertEqual(re.findall(r'duration: (.*)', scenario), ['100 s', '1000 s'])
            source, consumer = map(int, re.findall(r'run-variation: (\d+)%', scenario))
            self.assertGreater(source, 40)
            self.assertLess(consumer, 10)

    def test_a_stage_varies_between_seeds_but_not_with_the_default_seed(self):
        job = READERS.replace('2 h,', '2 h, run-variation: 50%,')
        self.assertRegex(self.screen(job, '--failure', 'none'), r'Duration 2 h 10 min')
        screen = self.screen(job, '--failure', 'none', '--runs', 400)
        low, high = map(float, re.search(r'finished runs take (\S+) to (\S+) min', screen).groups())
        self.assertAlmostEqual(low, 76, delta=5)
        self.assertAlmostEqual(high, 184, delta=5)

    def test_a_volatile_name_of_an_application_gets_a_warning(self):
        application = {'execution.target': 'embedded'}
        for name, options, version, warns in (
                ('load-1798462009715', application, '2.3.0', True),
                ('load 2026-12-28 10:15', application, '2.3.0', True),
                ('load-3f2b8c1e-9a4d-4e7b-8c11-0123456789ab', application, '2.3.0', True),
                ('load-2026-12-28', application, '2.3.0', False),
                ('load-1798462009715', None, '2.3.0', False),
                ('load-1798462009715', application, '1.20.5', False)):
            screen = self.imported(two_stages(name=name, options=options, version=version))[1]
            self.assertEqual('JOB-NAME' in screen, warns, (name, options, version))


if __name__ == '__main__':
    unittest.main()
