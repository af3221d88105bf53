#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`advise --jobs` keeps the options in each job's own files, and says which of them to change.

    test_fleet_own_options.py RECOUP
"""
import pathlib
import random
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

import workspace  # noqa: E402

CLUSTER = {'execution.runtime-mode': 'BATCH', 'high-availability.type': 'zookeeper',
           'high-availability.zookeeper.quorum': 'zk:2181',
           'high-availability.storageDir': 'gs://flink/ha'}
JOB = """version: 1
name: job
flink-release: 1.20.3
config-file: [{files}]
cluster: {{workers: 2, slots: 2}}
job:
  stages:
    - {{name: read, parallelism: 6, duration: 5 min, output: 1 gb}}
    - {{name: write, parallelism: auto, recorded-parallelism: 4, duration: 6 min, inputs: [read]}}
"""
STATEMENTS = """CREATE TABLE a (id BIGINT) WITH ('connector' = 'filesystem', 'path' = 'hdfs:///a');
CREATE TABLE b (id BIGINT) WITH ('connector' = 'blackhole');
INSERT INTO b SELECT id FROM a;
"""
HYBRID = {'execution.batch-shuffle-mode': 'ALL_EXCHANGES_HYBRID_FULL'}
SPECULATION = {'execution.batch.speculative.enabled': 'true'}
MANIFEST = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: old}
spec:
  image: flink:2.1.1
  flinkVersion: v2_1
  flinkConfiguration: {execution.runtime-mode: BATCH}
"""
OWN_OPTIONS = ({'restart-strategy.type': 'none'}, HYBRID,
               {'restart-strategy.type': 'fixed-delay',
                'restart-strategy.fixed-delay.attempts': '100'})
FLEET = 'advise', '--jobs', 'jobs', '--config', 'flink.yaml'


class OwnOptions(workspace.Workspace):
    def setUp(self):
        super().setUp()
        (self.folder / 'jobs').mkdir()

    def put_job(self, name, kind, options, first='../flink.yaml'):
        """Returns the file that has the options."""
        own = {'script': f'{name}.sql', 'overlay': f'{name}.conf', 'config': f'{name}.yaml'}[kind]
        text = JOB.format(files=first if kind == 'config' else f'{first}, {own}')
        if kind == 'config' and options:
            text += 'config:\n' + ''.join(f'  {key}: {value}\n' for key, value in options.items())
        elif kind == 'overlay':
            self.configure(options | {'pipeline.name': name}, f'jobs/{own}')
        elif kind == 'script':
            self.write(f'jobs/{own}', ''.join(f"SET '{key}' = '{value}';\n"
                                              for key, value in options.items()) + STATEMENTS)
        self.write(f'jobs/{name}.yaml', text)
        return f'jobs/{own}'

    def paste(self, answer, cluster, jobs):
        self.assertLessEqual({line['file'] for line in answer['lines']}, {'flink.yaml', None})
        shared = {line['key']: line['value'] for line in answer['lines'] if not line['for_job']}
        for_job = {line['key']: line['value'] for line in answer['lines'] if line['for_job']}
        exceptions = {job['job']: job['lines'] for job in answer['exceptions']}
        for name, (kind, options) in jobs.items():
            lines = exceptions.get(f'{name}.yaml', [])
            own = self.put_job(name, kind, options)
            given = for_job | {line['key']: line['value'] for line in lines}
            for line in lines:
                if line['value'] is not None and line['key'] in options:
                    self.assertRegex((self.folder / own).read_text().splitlines()[
                        int(line['place'].removeprefix(f'{own}:')) - 1], line['key'])
            self.put_job(name, kind, options | {key: value for key, value in given.items()
                                                if value is not None})
        self.configure(cluster | shared)

    def test_pasted_advice_gives_each_job_its_figures(self):
        for seed in range(6):
            draw = random.Random(seed)
            cluster = CLUSTER | {'execution.target': ('yarn-session', 'yarn-application')[seed % 2]}
            kinds = ['script'] if seed < 4 else ['overlay', 'config']
            jobs = {name: (draw.choice(kinds), {}) for name in 'abc'}
            name = draw.choice('abc')
            jobs[name] = jobs[name][0], OWN_OPTIONS[seed % 3]
            with self.subTest(seed=seed):
                self.configure(cluster)
                for name, (kind, options) in jobs.items():
                    self.put_job(name, kind, options)
                answer = self.json(*FLEET)
                self.paste(answer, cluster, jobs)
                self.assertEqual(len(answer['jobs']), 3)
                for job in answer['jobs']:
                    run = 'run', f'jobs/{job["job"]}', '--runs', answer['runs'], '--failure'
                    crashes = self.json(*run, 'crash')['summary']
                    self.assertAlmostEqual(job['crash_with_lines']['lost_work_ns'],
                                           crashes['metrics']['lost_work_ns']['mean'], delta=1)
                    self.assertIn(' 0 of 20 runs failed or hung',
                                  self.recoup(*run, 'taskmanager-loss'))

    def test_the_screen_names_the_line_and_the_rule(self):
        self.configure(CLUSTER | {'execution.target': 'yarn-application'})
        self.put_job('a', 'script', {})
        self.put_job('b', 'script', OWN_OPTIONS[0])
        self.assertRegex(self.recoup(*FLEET),
                         r'For b\.yaml \(All fixes\): Change the option at jobs/b\.sql:1 to this '
                         r'value: restart-strategy\.type: exponential-delay That fixes NO-RESTART;')

    def test_another_configuration_names_the_jobs_whose_options_it_replaces(self):
        self.configure(CLUSTER)
        self.configure(CLUSTER, 'old.yaml')
        self.put_job('a', 'config', {}, '../old.yaml')
        self.put_job('b', 'config', HYBRID, '../old.yaml')
        self.put_job('c', 'overlay', HYBRID, '../old.yaml')
        self.put_job('d', 'script', HYBRID, '../old.yaml')
        self.assertEqual({job['job'] for job in self.json(*FLEET)['jobs']
                          if 'replaces' in (job['doubt'] or '')}, {'b.yaml', 'c.yaml'})

    def doubts(self):
        return {job['job']: job['doubt'] for job in self.json(*FLEET)['jobs'] if job['doubt']}

    def test_jobs_with_different_files_are_named_with_what_changes(self):
        self.configure(CLUSTER)
        self.configure(CLUSTER | SPECULATION | OWN_OPTIONS[2], 'a.yaml')
        self.configure(CLUSTER | {'high-availability.storageDir': 'gs://other/ha',
                                  'heartbeat.timeout': '50000 ms'}, 'same.yaml')
        self.write('old.yaml', MANIFEST)
        self.put_job('a', 'config', {}, '../a.yaml')
        self.put_job('same', 'config', {}, '../same.yaml')
        self.put_job('own', 'config', SPECULATION, '../same.yaml')
        self.write('jobs/old.yaml',
                   JOB.format(files='../old.yaml').replace('flink-release: 1.20.3\n', ''))
        self.write('jobs/bare.yaml', JOB.replace('config-file: [{files}]\n', '').format())
        doubts = self.doubts()
        self.assertEqual(set(doubts), {'a.yaml', 'own.yaml', 'old.yaml'})
        self.assertIn('changes restart-strategy.type and 2 more options;', doubts['a.yaml'])
        self.assertIn('changes execution.batch.speculative.enabled;', doubts['own.yaml'])
        self.assertIn('changes the Flink release (from 2.1.1)', doubts['old.yaml'])

    def test_a_changed_copy_of_the_shared_file_takes_one_sentence(self):
        self.configure(CLUSTER)
        self.configure(CLUSTER | SPECULATION, 'old.yaml')
        for name in 'ab':
            self.put_job(name, 'config', {}, '../old.yaml')
        screen = self.recoup(*FLEET)
        self.assertEqual(screen.count('--config changes execution.batch.speculative.enabled.'), 1)
        self.assertNotIn('in doubt', screen)

    def test_a_job_may_be_valid_only_with_the_configuration(self):
        self.configure(CLUSTER)
        self.put_job('b', 'config', {'execution.batch.job-recovery.enabld': 'true'})
        (job,) = self.json(*FLEET)['jobs']
        self.assertIn('invalid without --config', job['doubt'])
        self.recoup('lint', 'jobs/b.yaml', codes=(2,))
        self.assertIn('enabld', self.errors)

    def test_rows_outside_the_period_put_the_month_in_doubt(self):
        self.configure(CLUSTER)
        self.write('crashes.csv', 'time\n2026-02-03T14:00:00Z\n2026-06-03T14:00:00Z\n')
        self.write('jobs/a.yaml', JOB.format(files='../flink.yaml') + (
            'history-start: random\nhistory-period: {from: 2026-01-01, to: 2026-03-31}\n'
            'faults: [{at: {trace: ../crashes.csv, column: time}, kill: jobmanager}]\n'))
        self.assertRegex(self.recoup(*FLEET),
                         r'The figures of a\.yaml are in doubt: .{0,50} outside history-period')


if __name__ == '__main__':
    workspace.main()
