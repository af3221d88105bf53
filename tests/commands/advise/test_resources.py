#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JobManager's heap and frame size, from the options to the advice."""
import tempfile
import unittest

import wording
from user import User

MIB = 1 << 20
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
MEMORY = 'jobmanager.memory.'
OPTIONS = '''high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
'''
DEPLOYMENT = '''apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: orders}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: hdfs:///flink/ha
    execution.batch.job-recovery.enabled: "true"
  jobManager:
    %s
'''
# A snapshot takes 34 MiB, so one for each subtask takes 1.6 GiB.
JOB = '''version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: scan, parallelism: 48, duration: {uniform: {from: 1 min, to: 5 min}}, output: 1 mb,
       source: {connector: hive, splits: 10000, assignment: fixed}}
    - {name: sink, parallelism: 4, duration: 1 min,
       commits: true, inputs: [{from: scan, exchange: all-to-all}]}
cluster: {workers: 2, slots: 8}
faults: [{at: 96%, kill: jobmanager}]
'''
WIDE = '''version: 1
name: wide
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: scan, parallelism: 96, duration: 1 min, output: 1 mb}
    - {name: join, parallelism: auto, duration: 1 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 8}
faults: [{at: 80%, kill: jobmanager}]
'''
BOUND = 'execution.batch.adaptive.auto-parallelism.max-parallelism'


def sets(*options):
    return ['--set=config.' + option for option in options]


def words(done):
    return ' '.join(done.stdout.split())


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('flink.yaml', OPTIONS)
        self.user.write('job.yaml', JOB)
        self.user.write('wide.yaml', WIDE)

    def heap(self, *arguments):
        return self.user.json('run', 'job.yaml', *arguments)['jobmanager']

    def findings(self, *arguments):
        return {each['rule']: each for each in self.user.json('lint', *arguments)['advice']}


class Heap(Case):
    def test_the_heap_is_derived_as_in_flink(self):
        self.assertIsNone(self.heap()['heap_limit_bytes'])
        for options, expected in ((['process.size=1600m'], 1024), (['process.size=1g'], 448),
                                  (['process.size=16g'], 14976), (['flink.size=1g'], 896),
                                  (['heap.size=700m', 'flink.size=1g'], 700),
                                  (['process.size=4g', 'jvm-overhead.fraction=0.25',
                                    'off-heap.size=0', 'jvm-metaspace.size=512m'], 2560)):
            limit = self.heap(*sets(*(MEMORY + one for one in options)))['heap_limit_bytes']
            self.assertEqual(limit, expected * MIB, options)

    def test_a_deployment_states_the_heap(self):
        for resources in ('resource: {memory: 1600m}', 'resource: {memory: 1600Mi}',
                          'resources: {limits: {memory: 1.5625Gi}}',
                          'resource: {memory: 1638400.0Ki}'):
            self.user.write('flink.yaml', DEPLOYMENT % resources)
            self.assertEqual(self.heap()['heap_limit_bytes'], 1024 * MIB, resources)

    def test_a_long_quantity_equals_its_short_form(self):
        limits = []
        for memory in '16Gi', '16777216Ki':
            self.user.write('flink.yaml', DEPLOYMENT % f'resource: {{memory: {memory}}}')
            limits.append(self.heap()['heap_limit_bytes'])
        self.assertEqual(limits, [(16384 - 1024 - 256 - 128) * MIB] * 2)

    def test_the_old_memory_option_counts_and_contradictions_are_named(self):
        self.user.write('flink.yaml', OPTIONS + 'jobmanager.heap.size: 1024m\n')
        self.assertEqual(self.heap()['heap_limit_bytes'], 1024 * MIB)
        for options, fits in ((['heap.size=4g', 'process.size=1g'], False),
                              (['heap.size=2g', 'flink.size=1g'], False),
                              (['heap.size=1g', 'process.size=1600m'], True)):
            done = self.user.run('run', 'job.yaml', *sets(*(MEMORY + one for one in options)),
                                 codes=(0,) if fits else (2,))
            self.assertEqual('does not fit into' in done.stderr, not fits, options)

    def test_a_heap_without_room_for_the_splits_fails_the_job(self):
        done = self.user.run('run', 'job.yaml', '--set', 'faults=[]',
                             *sets(MEMORY + 'heap.size=64m'), codes=(1,))
        self.assertRegex(words(done), 'FAILED.*ran out of heap')

    def test_the_advised_pause_fits_a_job_with_stragglers(self):
        self.user.write('job.yaml', JOB.replace('commits: true, ', ''))
        skewed = '{mixture: [[0.98, 1 min], [0.02, {uniform: {from: 10 min, to: 60 min}}]]}'
        scan = '--set=job.stages.scan.'
        for assignment, workers in ('pull', 250), ('fixed', 10):
            job = (scan + 'parallelism=2000', scan + 'duration=' + skewed,
                   scan + 'source={connector: filesystem, splits: 40000}',
                   scan + 'source.assignment=' + assignment,
                   f'--set=cluster.workers={workers}', '--set=faults=[]')
            found = self.findings('job.yaml', *job, *sets(PAUSE + '=0s', MEMORY + 'heap.size=1g'))
            pause = found['HEAP']['lines'][0]['value']
            needed = self.heap(*job, *sets(f'{PAUSE}={pause}'))['heap_needed_bytes']
            self.assertTrue(256 * MIB < needed < 1024 * MIB, (assignment, pause, needed))

    def test_memory_that_flink_rejects_is_an_error(self):
        for line, warning in ((MEMORY + 'process.size: 512m', 'leaves no heap'),
                              (MEMORY + 'process.size: lots', 'write a size'),
                              (MEMORY + 'process.size: ""', 'write a size'),
                              (MEMORY + 'heap.size: 0', 'write a size'),
                              (MEMORY + 'heap.size: 0 GiB', 'write a size'),
                              (MEMORY + 'jvm-overhead.fraction: 2', 'from 0 to 1'),
                              ('jobmanager.heap.size: big', 'write a size')):
            with self.subTest(line):
                self.user.write('flink.yaml', OPTIONS + line + '\n')
                self.assertRegex(self.user.run('run', 'job.yaml', codes=(2,)).stderr,
                                 r'flink.yaml:8:\d+: .*' + warning)

    def test_a_run_warns_unless_the_heap_is_stated(self):
        self.assertIn("Flink's default heap of 1 GiB would run out",
                      words(self.user.run('run', 'job.yaml', *sets(PAUSE + '=0s'))))
        stated = sets(PAUSE + '=0s', MEMORY + 'process.size=1600m')
        self.assertIn('ran out of heap',
                      words(self.user.run('run', 'job.yaml', *stated, codes=(0, 1))))
        self.assertIn('Cause: HEAP. At 12 min 20 s, the JobManager ran out of heap',
                      words(self.user.run('explain', 'job.yaml', *stated, codes=(0, 1))))
        self.assertEqual(self.findings('job.yaml', *stated)['HEAP']['hazard'], 'H41')
        self.assertNotIn('HEAP', self.findings('job.yaml'))

    def test_the_fix_for_duplicates_must_fit(self):
        finding = self.findings('job.yaml')['SINK-TWICE']
        self.assertRegex(finding['message'], r'needs 1\.\d+ GiB of JobManager heap \(1 GiB assumed')
        self.assertEqual(finding['lines'], [])
        finding = self.findings('job.yaml', *sets(MEMORY + 'heap.size=2g'))['SINK-TWICE']
        self.assertNotIn('JobManager heap', finding['message'])

    def test_tuning_recommends_only_what_fits(self):
        self.user.write('job.yaml', JOB.replace('commits: true, ', ''))
        vary = ('--vary', 'min-pause=1ms,1min', '--runs', 12)
        for name, memory, fits in (('a.db', [], False), ('b.db', [MEMORY + 'heap.size=4g'], True)):
            self.user.run('sweep', 'job.yaml', *vary, '--db', name, *sets(*memory))
            result = self.user.json('recommend', name)
            # ZERO-PAUSE rejects that value too, but only if it fits.
            rules = self.user.sql(name, 'SELECT rule FROM point_role JOIN v_setting'
                                        ' USING (point_id) WHERE min_pause_s < 1')
            self.assertEqual(rules, [('ZERO-PAUSE' if fits else 'HEAP',)])
            self.assertLess(result['balanced']['heap_needed_bytes'], 1024 * MIB)
        wording.check('A snapshot pause of 1 ms needs more than the assumed heap',
                      wording.sentence(self.user.run('recommend', 'a.db').stdout, 'heap'))
        self.assertNotIn(PAUSE + ': 1 ms', words(self.user.run('recommend', 'a.db', '--minimize',
                                                               'lost-work')))

    def test_the_default_sweep_rules_out_a_pause_by_its_size(self):
        self.user.write('job.yaml', JOB.replace('commits: true, ', ''))
        reason = self.user.json('advise', 'job.yaml', '--runs', 2)['ruled_out']
        wording.check('Short snapshot pauses need too much heap to be simulated', reason)
        self.assertIn(reason, words(self.user.run('sweep', 'job.yaml', '--runs', 2, '--verbose')))
        # That profile writes real bytes. Many small snapshots reach its limit only at 0 s.
        hardened = ['--set=profile=hardened', '--set=job.stages.scan.parallelism=400',
                    '--set=job.stages.scan.duration=1s', '--set=job.stages.scan.source.splits=900']
        for options, is_tried in (([], False), (sets(MEMORY + 'heap.size=4g'), True),
                                  (hardened, False)):
            printed = self.user.run('sweep', 'job.yaml', '--runs', 2, '--print-sweep', *options)
            self.assertEqual('values: [0 s,' in printed.stdout, is_tried)
            self.assertEqual('ruled out' in printed.stdout, not is_tried)

    def test_a_backlog_meets_only_the_limits_of_its_profile(self):
        self.user.write('job.yaml', JOB.replace('{uniform: {from: 1 min, to: 5 min}}', '1 min'))
        run = ('run', 'job.yaml', '--set', 'faults=[]', *sets(PAUSE + '=0s'))
        flink = self.user.json(*run)
        self.assertEqual((flink['io']['overflows'], flink['findings']), (0, []))
        self.assertGreater(flink['io']['event_store']['bytes'], 48 * 33 * MIB)
        self.assertRegex(words(self.user.run(*run, '--set', 'profile=hardened')),
                         r'librecoup dropped \d+ of the snapshots .* 64 MiB may wait')

    def test_only_flinks_limit_on_an_event_rejects_many_splits(self):
        splits = ('run', 'job.yaml', '--set=job.stages.scan.source.connector=filesystem', '--set')
        million = self.user.json(*splits, 'job.stages.scan.source.splits=1000000')
        self.assertEqual(million['job']['outcome'], 'finished')
        self.assertRegex(self.user.run(*splits, 'job.stages.scan.source.splits=9000000',
                                       codes=(2,)).stderr,
                         r'Java array of at most 2047 mb.*--splits')

    def test_advice_lengthens_the_pause_or_raises_the_memory(self):
        self.user.write('job.yaml', JOB.replace('commits: true, ', ''))
        for name, text, expected in (
                ('pause', OPTIONS + f'{PAUSE}: 0 s\n{MEMORY}process.size: 1600m\n', PAUSE),
                ('totals', OPTIONS + f'{MEMORY}heap.size: 128m\n{MEMORY}flink.size: 256m\n',
                 'flink.size: 768m'),
                ('resource', DEPLOYMENT % 'resource: {memory: 704m, cpu: 1}', 'memory: 1216Mi')):
            with self.subTest(name):
                self.user.write('flink.yaml', text)
                self.assertIn('HEAP', self.findings('job.yaml'))
                screen = self.user.run('advise', 'job.yaml', '--no-tune', '--runs', 2).stdout
                self.assertIn(expected, screen)
                self.user.paste(screen, 'flink.yaml')
                heap = self.heap()
                self.assertLessEqual(heap['heap_needed_bytes'], heap['heap_limit_bytes'])
                self.assertNotIn('HEAP', self.findings('job.yaml'))


class Reports(Case):
    def reruns(self, *options):
        return self.user.json('run', 'wide.yaml', *sets(*options))['job']['finished_forgotten']

    def test_advice_sizes_the_frame(self):
        self.user.write('flink.yaml', OPTIONS + BOUND + ': 32768\n')
        self.assertGreaterEqual(self.reruns(), 96)
        self.assertLess(self.reruns('akka.framesize=13MiB'), 96)
        self.assertGreaterEqual(self.reruns('pekko.framesize=12MB'), 96)
        screen = self.user.run('advise', 'wide.yaml', '--no-tune', '--runs', 2).stdout
        self.assertIn('pekko.framesize: 32m', screen)
        self.user.paste(screen, 'flink.yaml')
        self.assertLess(self.reruns(), 96)

    def test_lost_work_names_the_frame_size_only_if_a_report_exceeded_it(self):
        self.user.write('flink.yaml', OPTIONS + BOUND + ': 32768\n')
        self.assertIn('in time (FRAME-SIZE)', words(self.user.run('run', 'wide.yaml')))
        late = ('wide.yaml', *sets('pekko.framesize=13m'), '--set=cluster.reconnect=60s')
        self.assertIn('FRAME-SIZE', self.findings(*late))
        self.assertIn('in time (WAIT-SHORT)', words(self.user.run('run', *late)))

    def test_the_frame_size_has_pekkos_units(self):
        self.user.write('flink.yaml', OPTIONS + 'pekko.framesize: 20 mb\n')
        self.assertIn('BAD-VALUE', self.user.lint('flink.yaml'))
        self.assertRegex(self.user.run('run', 'job.yaml', codes=(2,)).stderr,
                         r'flink.yaml:8:1: .*20971520b')


class Defaults(Case):
    def test_split_sizes_follow_the_connector(self):
        for connector, size in (('hive', '3461 b'), ('filesystem', '244 b'), ('hybrid', '200 b')):
            values = self.user.json('lint', 'job.yaml', '--set',
                                    'job.stages.scan.source.connector=' + connector)['values']
            self.assertIn(('job.stages.scan.source.split-state', size),
                          [(each['path'], each['value']) for each in values])

    def test_the_default_parallelism_bounds_auto_stages(self):
        def joins(*arguments):
            run = self.user.json('run', 'wide.yaml', '--set=faults=[]',
                                 '--set=job.stages.scan.output=1gb', *arguments)
            return run['job']['tasks'] - 96

        self.assertEqual(joins(), 1)
        self.assertIn('gets a parallelism of 1', self.user.run('run', 'wide.yaml').stderr)
        self.assertEqual(joins(*sets('parallelism.default=7')), 7)
        self.assertEqual(joins(*sets('parallelism.default=-1')), 128)
        self.assertEqual(joins(*sets('parallelism.default=7', BOUND + '=20')), 20)
        self.assertEqual(joins('--set=job.stages.join.recorded-parallelism=40'), 40)
        self.user.run('run', 'wide.yaml', *sets('parallelism.default=0'), codes=(2,))

    def test_the_fix_for_hangs_replaces_an_unbounded_default(self):
        self.user.write('flink.yaml', OPTIONS.replace('hdfs://', 's3://b') +
                        'parallelism.default: -1\n')
        findings = self.user.lint('flink.yaml')
        self.assertNotIn('BAD-VALUE', findings)
        self.assertIn('parallelism.default: 128', str(findings['STORE-HANG']))

    def test_the_fix_for_hangs_does_not_write_a_parallelism_of_one(self):
        self.user.write('flink.yaml', OPTIONS.replace('hdfs://', 's3://b'))
        screen = self.user.run('advise', 'wide.yaml', '--no-tune', '--runs', 2).stdout
        self.assertIn('auto-parallelism.enabled: false', screen)
        self.assertNotIn('parallelism.default:', screen)

    def test_a_run_explains_why_no_reader_has_finished(self):
        early = ('run', 'job.yaml', '--set=faults.0.at=6min')
        pull = '--set=job.stages.scan.source.assignment=pull'
        self.assertIn('The subtasks of scan pull their splits',
                      words(self.user.run(*early, pull)))
        self.assertNotIn('pull their splits',
                         words(self.user.run(*early, '--set=faults.0.at=30s')))


if __name__ == '__main__':
    unittest.main()
