#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`advise --jobs` gives no job options that its own advice would drop.

    test_fleet_exceptions.py RECOUP
"""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

import workspace  # noqa: E402

RECOVERY = 'execution.batch.job-recovery.enabled'
CLUSTER = {'high-availability.type': 'zookeeper', 'high-availability.storageDir': 'hdfs:///ha',
           'high-availability.zookeeper.quorum': 'zk:2181', RECOVERY: 'true'}
JOB = """version: 1
name: job
profile: flink-1.20
cluster: {{workers: 2, slots: 2}}
job:
  fixed-parallelism: true
  stages:
    - {{name: read, parallelism: 8, duration: {{lognormal: {{median: {} s, sigma: 0.3}}}}}}
    - {{name: write, parallelism: 8, duration: 1 min, inputs: [read]{}}}
"""
ICEBERG = ('    - {name: commit, parallelism: 1, duration: 5 s, sink: iceberg-overwrite,\n'
           '       inputs: [write]}\n')
ADAPTIVE = """version: 1
name: job
profile: flink-1.20
cluster: {{workers: 2, slots: 2}}
job:
  stages:
    - {{name: read, parallelism: 6, duration: 5 min, output: 1 gb}}
    - {{name: join, parallelism: auto, recorded-parallelism: {}, duration: {} min, inputs: [read]}}
"""
MANIFEST = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: lake}
spec:
  image: flink:1.20.3
  flinkVersion: v1_20
  flinkConfiguration:
    execution.runtime-mode: BATCH
    execution.batch.job-recovery.enabled: "true"
    high-availability.type: kubernetes
    high-availability.storageDir: s3://b/ha
  job: {jarURI: "local:///lake.jar", parallelism: 16, upgradeMode: stateless}
"""
LAKE = """version: 1
name: job
cluster: {{workers: 2, slots: 2}}
job:
  stages:
    - {{name: read, parallelism: 6, duration: {{lognormal: {{median: 3 min, sigma: 0.4}}}},
       output: 100 mb, source: {{connector: filesystem, splits: 12}}}}
    - {{name: join, parallelism: auto, recorded-parallelism: {}, duration: 4 min, inputs: [read]}}
"""
FILE_SINK = """    - {{name: write, parallelism: 6, duration: {{uniform: {}}}, inputs: [join]}}
    - {{name: commit, parallelism: 6, duration: 2 s, sink: filesystem, inputs: [write]}}
"""
# Its own advice has a default parallelism that the common options lack.
EXEMPT_LAKE = """version: 1
name: job
config-file: ../flink.yaml
cluster: {workers: 3, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 24, duration: {lognormal: {median: 3 min, sigma: 0.4}},
       output: 100 mb, source: {connector: filesystem, splits: 200}}
    - {name: agg, parallelism: auto, recorded-parallelism: 20, inputs: [scan], output: 50 mb,
       duration: {lognormal: {median: 4 min, sigma: 0.3}}}
    - {name: write, parallelism: 16, duration: {uniform: {from: 10 s, to: 30 s}}, inputs: [agg]}
    - {name: commit, parallelism: 16, duration: 2 s, sink: filesystem, inputs: [write]}
"""
FLEET = 'advise', '--jobs', 'jobs', '--config', 'flink.yaml'


def options_of(answer):
    return {line['key']: line['value'] for line in answer['lines']}


class Exceptions(workspace.Workspace):
    def put(self, cluster, jobs):
        self.configure(cluster)
        (self.folder / 'jobs').mkdir()
        for name, text in jobs.items():
            self.write(f'jobs/{name}', text)

    def test_jobs_that_flink_rejects_get_their_fix(self):
        self.put({'high-availability.type': 'zookeeper', RECOVERY: 'true'},
                 {'a.yaml': JOB.format(60, ''), 'b.yaml': JOB.format(60, ', sink: kafka')})
        screen = self.recoup(*FLEET)
        self.assertIn('high-availability.storageDir', screen)
        self.assertNotIn('Skipped', screen)
        self.recoup('recommend', 'jobs.db', codes=(2,))
        self.assertIn('results of recoup advise --jobs', self.errors)

    def assert_exception_gets_its_own_advice(self, name):
        answer = self.json(*FLEET)
        own = self.json('advise', f'jobs/{name}', '--config', 'flink.yaml', '--no-tune')
        (exception,) = answer['exceptions']
        merged = options_of(answer) | options_of(exception)
        self.assertEqual(exception['job'], name)
        self.assertEqual({key: value for key, value in merged.items() if value is not None},
                         options_of(own))
        self.assertIn(name, ' '.join(self.output(*FLEET).splitlines()[:3]))
        return answer

    def test_one_job_does_not_turn_off_the_recovery_of_the_others(self):
        self.put(CLUSTER, {'a.yaml': JOB.format(60, ''), 'b.yaml': JOB.format(90, ''),
                           'table.yaml': JOB.format(60, '') + ICEBERG})
        answer = self.assert_exception_gets_its_own_advice('table.yaml')
        self.assertNotIn(RECOVERY, options_of(answer))
        self.assertEqual(options_of(answer['exceptions'][0])[RECOVERY], 'false')
        self.assertEqual({job['job']: job['choice'] for job in answer['jobs']},
                         {'a.yaml': 'all-fixes', 'b.yaml': 'all-fixes',
                          'table.yaml': 'no-recovery'})

    def test_many_jobs_do_not_make_the_duplicates_of_one_silent(self):
        self.put({'execution.runtime-mode': 'batch', 'execution.target': 'yarn-per-job'},
                 {'a.yaml': JOB.format(60, ''), 'b.yaml': JOB.format(90, ''),
                  'topic.yaml': JOB.format(60, ', sink: kafka')})
        answer = self.assert_exception_gets_its_own_advice('topic.yaml')
        self.assertIn('restart-strategy.type', options_of(answer))
        self.assertIsNone(options_of(answer['exceptions'][0])['restart-strategy.type'])
        self.assertEqual([job['job'] for job in answer['jobs'] if job['must_decide']],
                         ['topic.yaml'])

    def test_a_decision_that_the_common_figures_lack_is_left_to_the_job(self):
        self.put({}, {'plain.yaml': LAKE.format(8), 'lake.yaml': EXEMPT_LAKE})
        self.write('flink.yaml', MANIFEST)
        screen = self.recoup(*FLEET)
        self.assertIn('`recoup advise JOB` explains: lake.yaml.', screen)
        self.assertNotIn('decision', screen)
        self.assertNotIn('other options are better', screen)

    def test_fixes_that_only_fail_more_runs_are_no_remedy_for_duplicates(self):
        self.write('flink.yaml', MANIFEST)
        self.write('lake.yaml', LAKE.format(4) + FILE_SINK.format('{from: 1 min, to: 5 min}'))
        self.assertIn('after a graceful shutdown, and other options reduce that only by failing',
                      self.recoup('advise', 'lake.yaml', '--config', 'flink.yaml', '--no-tune'))

    def test_a_new_comment_of_a_job_counts_although_its_runs_are_stored(self):
        self.put(CLUSTER, {'a.yaml': JOB.format(60, ''), 'b.yaml': JOB.format(90, ''),
                           'table.yaml': JOB.format(60, '') + ICEBERG})
        self.assertEqual(len(self.json(*FLEET)['exceptions']), 1)
        self.write('jobs/table.yaml', JOB.format(60, '') + ICEBERG +
                   '# recoup: allow ICEBERG-OVERWRITE until 2999-01-01, a test\n'
                   '# recoup: allow SINK-TWICE until 2999-01-01, a test\n')
        self.assertEqual(self.json(*FLEET)['exceptions'], [])

    def test_a_session_cluster_gets_only_what_is_safe_for_every_job(self):
        risks = {'format.yaml': JOB.format(60, ', sink: output-format'),
                 'table.yaml': JOB.format(60, '') + ICEBERG,
                 'topic.yaml': JOB.format(60, ', sink: kafka')}
        (self.folder / 'jobs').mkdir()
        self.write('jobs/a.yaml', JOB.format(60, ''))
        self.write('jobs/b.yaml', JOB.format(90, ''))
        for name, cluster in (('format.yaml', CLUSTER | {RECOVERY: 'false'}),
                              ('table.yaml', CLUSTER), ('topic.yaml', {})):
            with self.subTest(name):
                cluster = cluster | {'execution.runtime-mode': 'batch',
                                     'execution.target': 'remote'}
                self.configure(cluster)
                self.write('jobs/risk.yaml', risks[name])
                answer = self.json(*FLEET)
                pasted = cluster | options_of(answer)
                self.assertNotEqual(pasted.get(RECOVERY), 'true')
                self.assertEqual('restart-strategy.type' in pasted, 'restart-strategy.type' in
                                 options_of(self.json('advise', 'jobs/risk.yaml', '--config',
                                                      'flink.yaml', '--no-tune')))
                for line in (line for job in answer['exceptions'] for line in job['lines']):
                    self.assertIsNotNone(line['value'])
                    self.assertEqual(line['needs_own_cluster'],
                                     not line['key'].startswith('restart-strategy.'), line)
                for job in answer['jobs']:
                    self.assertLessEqual(job['crash_with_lines']['wrong_output'],
                                         job['crash_today']['wrong_output'], job)

    def assert_figures_assume_the_listed_options(self, cluster):
        self.configure(cluster)
        answer = self.json(*FLEET)
        exceptions = {job['job']: {line['key']: line['value'] for line in job['lines']
                                   if not line['needs_own_cluster']}
                      for job in answer['exceptions']}
        for job in answer['jobs']:
            options = options_of(answer) | exceptions.get(job['job'], {})
            self.configure(cluster | {key: value for key, value in options.items()
                                      if value is not None})
            alone = self.json('run', f'jobs/{job["job"]}', '--config', 'flink.yaml', '--failure',
                              'crash', '--runs', str(answer['runs']))
            for name in 'lost_work_ns', 'effective_delay_ns', 'faultless_makespan_ns':
                self.assertAlmostEqual(job['crash_with_lines'][name],
                                       alone['summary']['metrics'][name]['mean'], delta=1,
                                       msg=(job['job'], name))
        return options_of(answer), exceptions

    def test_each_job_has_the_figures_of_its_listed_options(self):
        (self.folder / 'jobs').mkdir()
        for target in 'kubernetes-application', 'remote':
            for common, rare in (6, 4), (4, 6):
                with self.subTest(target=target, common=common, rare=rare):
                    for name, parallelism, minutes in (('a', common, 6), ('b', common, 7),
                                                       ('c', rare, 30)):
                        self.write(f'jobs/{name}.yaml', ADAPTIVE.format(parallelism, minutes))
                    shared, exceptions = self.assert_figures_assume_the_listed_options(
                        CLUSTER | {RECOVERY: 'false', 'execution.target': target,
                                   'execution.runtime-mode': 'batch',
                                   'high-availability.storageDir': 's3://flink/ha'})
                    self.assertEqual(shared[RECOVERY], 'true')
                    self.assertEqual(shared['parallelism.default'], str(common))
                    self.assertEqual(exceptions, {'c.yaml': {'parallelism.default': str(rare)}})


if __name__ == '__main__':
    workspace.main()
