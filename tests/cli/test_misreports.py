#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands keep the user's files, accept what is valid, and name the true cause of a problem.

    test_misreports.py RECOUP
"""
import csv
import io
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import CASES  # noqa: E402 - found through the line above

RECOUP = os.path.abspath(sys.argv[1])
OPTIONS = '''high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///ha
execution.batch.job-recovery.enabled: true
'''
JOB = '''version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 4, slots: 2}
job: {stages: [{name: a, parallelism: %d, duration: 1 min}]}
'''
SWEEP = 'version: 1\nname: s\nscenario: job.yaml\nfailure: crash\nreplications: 2\n'
LIMIT = 'slotmanager.number-of-slots.max'
MEMORY = 'jobmanager.memory.'


def prose(text):
    return ' '.join(text.split())


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.write('flink.yaml', OPTIONS)
        self.write('job.yaml', JOB % 8)

    def write(self, name, text):
        (self.folder / name).parent.mkdir(exist_ok=True)
        (self.folder / name).write_text(text)

    def recoup(self, *words, codes=(0,), prefix=()):
        done = subprocess.run([*prefix, RECOUP, *map(str, words)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done


class Files(Case):
    def test_copies_of_an_output_are_kept(self):
        for target, words in (('flink.yaml', ('advise', '--config', 'flink.yaml', '--write')),
                              ('t.json', ('run', 'job.yaml', '--trace', 't.json'))):
            kept = {target + end for end in ('.20261227.tmp', '.recoup-20261227.tmp', '.tmp',
                                             '.recoup-partial-2147483647.tmp.mine')}
            for name in (*kept, target + '.recoup-partial-2147483647.tmp'):
                self.write(name, 'mine')
            self.recoup(*words)
            self.assertEqual({path.name for path in self.folder.glob(target + '.*')}, kept)


class SlotLimit(Case):
    def fault(self, text, code=0):
        self.write('flink.yaml', f'{OPTIONS}{LIMIT}: 4\nrestart-strategy.type: fixed-delay\n'
                   'restart-strategy.fixed-delay.attempts: 9\n')
        return self.recoup('run', 'job.yaml', '--fault', '{at: 30 s, %s}' % text, codes=(code,))

    def test_a_fault_hits_the_remaining_taskmanagers(self):
        for given, meant, warning in (
                ('drain: master, workers: 4', 'drain: master, workers: 2', 'hits 2 instead of 4'),
                ('kill: worker, target: 3', 'kill: worker, target: 1', 'hits TaskManager 1')):
            done, expected = self.fault(given), self.fault(meant)
            self.assertEqual(done.stdout, expected.stdout)
            self.assertIn(warning, done.stderr)
            self.assertNotIn('this fault hits', expected.stderr)

    def test_a_fault_must_still_fit_the_scenario(self):
        self.assertIn('cluster.workers (4)', self.fault('drain: master, workers: 5', 2).stderr)
        self.assertIn('there are 4', self.fault('kill: worker, target: 4', 2).stderr)


class Start(Case):
    def bad_values(self, *lines):
        self.write('flink.yaml', OPTIONS + ''.join(line + '\n' for line in lines))
        said = self.recoup('lint', '--config', 'flink.yaml', codes=(0, 1)).stdout
        return prose(''.join(part for part in said.split('\n\n') if 'BAD-VALUE:' in part))

    def test_a_slot_limit_that_allows_no_taskmanager(self):
        for limit, slots in (1, 2), (7, 8), (8, 8), (1, '${SLOTS}'):
            said = self.bad_values(f'{LIMIT}: {limit}', f'taskmanager.numberOfTaskSlots: {slots}')
            self.assertRegex(said, '^$' if slots in (limit, '${SLOTS}')
                             else 'flink.yaml:5.* error .*can start no TaskManager')

    def test_memory_with_which_no_jobmanager_starts(self):
        for options, expected in ((['process.size: 512m'], ':5.* error .*leaves no heap'),
                                  (['flink.size: 128m'], 'flink.size leaves no heap'),
                                  (['heap.size: 2g', 'process.size: 2g'], 'does not fit into'),
                                  (['process.size: 600m'], '^$'),
                                  (['process.size: 512m', 'jvm-metaspace.size: 96m'], '^$'),
                                  (['process.size: 512m', 'jvm-metaspace.size: ${M}'], '^$')):
            with self.subTest(options):
                self.assertRegex(self.bad_values(*(MEMORY + one for one in options)), expected)

    def test_postmortem_names_a_failed_start(self):
        head = '2026-05-01 10:00:00,000 ERROR org.apache.flink.runtime.entrypoint.X [] - '
        start = 'Could not start cluster entrypoint YarnApplicationClusterEntryPoint.'
        for message, cause, remedy in (
                (start, 'org.apache.flink.core.fs.UnsupportedFileSystemSchemeException: s4',
                 'Check the scheme of high-availability.storageDir'),
                (start, 'java.net.BindException: Port 8081 is in use', 'Fix the cause'),
                ('Could not create application program.', 'java.io.IOException: No JAR', 'Fix')):
            self.write('jm.log', f'{head}{message}\njava.lang.Exception: Failed\n'
                       f'\tat org.apache.flink.A.b(A.java:1)\nCaused by: {cause}\n')
            said = prose(self.recoup('postmortem', 'jm.log').stdout)
            for part in 'The JobManager FAILED', cause.split('.')[-1], remedy:
                self.assertIn(part, said)
        self.write('jm.log', f'{head}{start}\n')
        self.assertIn('has no stack trace', prose(self.recoup('postmortem', 'jm.log').stdout))


class Causes(Case):
    def test_a_fault_that_the_failure_replaces_is_refused(self):
        for command in ('run',), ('run', '--runs', 2), ('explain',):
            for target, count in ('jobmanager', 1), ('taskmanager', 0):
                done = self.recoup(*command, 'job.yaml', '--failure', 'crash', '--fault',
                                   f'{{at: 20 s, kill: {target}}}', codes=(2,) if count else (0, 1))
                self.assertEqual(prose(done.stderr).count('--failure would replace'), count)

    def test_missing_fencing_is_named(self):
        for fencing, named in ('false', True), ('true', False):
            done = self.recoup('run', 'zombie-master-fenced', '--set',
                               f'recoup.event-store.fencing={fencing}', codes=(int(named),))
            self.assertEqual('set recoup.event-store.fencing to true' in prose(done.stdout), named)

    def test_a_deposed_jobmanager_removes_the_log_of_its_successor(self):
        scenario = CASES / 'reliability/mixed-policies.yaml'
        for flags in (), ('--set', 'job.stages.s0.duration={uniform: {from: 0 s, to: 420 s}}'):
            said = prose(self.recoup('run', scenario, *flags, codes=(0, 1)).stdout)
            self.assertIn('set recoup.event-store.fencing to true', said)
            self.assertNotIn('BUG', said)

    def test_a_short_registration_timeout_needs_no_failover(self):
        self.write('t.yaml', '''version: 1
name: t
profile: flink-1.20
cluster: {workers: 1, slots: 2, reconnect: 30 s}
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: failure-rate
  restart-strategy.failure-rate.max-failures-per-interval: 2
  restart-strategy.failure-rate.failure-rate-interval: 1 h
  taskmanager.registration.timeout: 2 s
  heartbeat.timeout: 20 s
job:
  stages:
    - {name: a, parallelism: 2, duration: 10 s, output: 1 mb}
    - {name: b, parallelism: 2, duration: 2 min, inputs: [{from: a}]}
faults: [{at: 30 s, freeze: worker, for: 40 s}]
''')
        for flags in (), ('--runs', 4, '-j', 1):
            said = prose(self.recoup('run', 't.yaml', *flags, codes=(1,)).stdout)
            self.assertIn('taskmanager.registration.timeout is too short', said)
            self.assertNotIn('after it has recovered', said)
        done = self.recoup('run', CASES / 'reliability/frozen-taskmanager.yaml', codes=(1,))
        self.assertIn('registration.timeout is too short', prose(done.stdout))

    def test_a_job_that_lacks_memory_is_counted(self):
        limit = ('sh', '-c', 'ulimit -v 150000; exec "$0" "$@"')
        if subprocess.run([*limit, RECOUP, '--version'], capture_output=True).returncode != 0:
            self.skipTest('this build does not start with a memory limit')
        job = JOB.replace('config-file: flink.yaml\n', '')
        self.write('jobs/small.yaml', job % 8)
        for n in 1, 2:
            stages = ', '.join(f'{{name: s{i}, parallelism: 30000, duration: {n} s}}'
                               for i in range(60))
            self.write(f'jobs/large{n}.yaml',
                       job.split('job: ')[0] + f'job: {{stages: [{stages}]}}\n')
            done = self.recoup('advise', '--jobs', 'jobs', '--config', 'flink.yaml', '--runs', 2,
                               '-j', 1, codes=(7,), prefix=limit)
            self.assertIn(f'1 job ({n} more skipped)', done.stdout)
            self.assertNotIn('-j 1', done.stdout)


class Wording(Case):
    def test_booleans_are_read_as_in_yaml(self):
        def result(value):
            self.write('b.yaml', (JOB % 8).replace('job: {', f'job: {{dataset: {value}, '))
            done = self.recoup('run', 'b.yaml', '--failure', 'crash', '--format', 'json',
                               '--set', f'master.standby={value}', codes=(0, 1))
            return json.loads(done.stdout)['job']
        self.assertEqual(result('True'), result('true'))
        self.assertEqual(result('FALSE'), result('false'))
        self.assertNotEqual(result('True'), result('FALSE'))

    def test_a_bad_rate_names_what_fails(self):
        for kind, name in (('taskmanager-node-loss', 'node'), ('taskmanager-loss', 'TaskManager'),
                           ('crash', 'JobManager')):
            done = self.recoup('advise', 'job.yaml', '--rate', kind + '=-1', codes=(2,))
            self.assertIn(f'failures of each {name},', done.stderr)

    def test_no_cell_starts_like_a_formula(self):
        self.write('s.yaml', SWEEP + '''axes:
  - {path: config.env.java.opts.jobmanager, values: ['-Xrs', {label: -B2, value: '-Xss1m'}]}
  - path: cluster.workers
    values: [{label: +A1, value: 2}, {label: '-1', value: 3}]
''')
        self.recoup('sweep', 's.yaml', '--db', 's.db', '-j', 1, '--exit-zero')
        rows = csv.reader(io.StringIO(self.recoup('report', 's.db', '--format', 'csv').stdout))
        self.assertEqual({cell for row in list(rows)[1:] for cell in row[3:5]},
                         {"'-Xrs", "'-B2", "'+A1", '-1'})

    def test_lint_does_not_call_a_scenario_with_errors_valid(self):
        done = self.recoup('lint', 'job.yaml', codes=(1,))
        self.assertIn(': error ', done.stderr)
        self.assertNotIn('valid', done.stdout)


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)
