# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that Flink reads in a way that is easy to miss."""
import unittest

from releases import ReleaseCase

JOB = '''version: 1
name: j
profile: flink-1.20
job: {stages: [{name: a, parallelism: 8, duration: 10 min}]}
cluster: {workers: 2, slots: 1}
faults: [{at: 35 min, kill: taskmanager}]
'''
KEYED = '''SET 'execution.runtime-mode' = 'batch';
SET 'restart-strategy.type' = 'exponential-delay';
CREATE TABLE s (k STRING, v STRING%s) WITH ('connector' = 'filesystem');
CREATE TABLE t (k STRING, v STRING, PRIMARY KEY (k, v) NOT ENFORCED) WITH ('connector' = 'jdbc');
INSERT INTO t SELECT %s;
'''
PIPELINE = '''source: {type: mysql, tables: store.items, scan.startup.mode: snapshot}
sink: {type: iceberg}
pipeline:
  name: copy-items
  execution.runtime-mode: BATCH
  flink-conf:
    %s
'''
PUBLISHING = '''org.apache.flink.runtime.JobException: Recovery is suppressed by %s
Caused by: java.lang.Exception: Failed to finalize execution on master
Caused by: %%s
''' % 'NoRestartBackoffTimeStrategy'


class UserFiles(ReleaseCase):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', JOB)

    def test_a_key_that_changes_with_each_attempt_repeats_rows(self):
        for function in 'PROCTIME()', 'UUID_V4()', 'uuid_v7()', 'CURRENT_ROW_TIMESTAMP()':
            self.user.write('job.sql', KEYED % ('', f'k, {function} FROM s'))
            self.assertEqual(self.ending('--config=job.sql'), 'SINK-TWICE', function)

    def test_a_processing_time_for_a_lookup_join_leaves_the_key_alone(self):
        join = 's.k, d.v FROM s JOIN dim FOR SYSTEM_TIME AS OF s.pt AS d ON s.k = d.k'
        for query, expected in ((join, 'finished'), ('k, v FROM s', 'finished'),
                                ('k, CAST(pt AS STRING) FROM s', 'SINK-TWICE')):
            self.user.write('job.sql', KEYED % (', pt AS PROCTIME()', query))
            self.assertEqual(self.ending('--config=job.sql'), expected, query)

    def test_text_that_is_not_sql_is_refused_with_its_position(self):
        script = KEYED % ('', 'k, v FROM s')
        for text, message in (
                (script.replace("'jdbc'", '\u2018jdbc\u2019'), r'4:\d+: .*curly quotes'),
                (f'```sql\n{script}```\n', '1:1: .*code fence'),
                (f'Flink SQL> {script}', '1:1: .*prompt'),
                (f'Run this first:\n{script}', "2:1: .*does not end with ';'"),
                (script.replace("'batch';", "'batch'"), "2:1: .*does not end with ';'"),
                (script.replace("'jdbc');", "'jdbc')"), "5:1: .*does not end with ';'")):
            self.user.write('job.sql', text)
            self.assertRegex(self.screen('run', 'job.yaml', '--config=job.sql', codes=(2,)),
                             f'job.sql:{message}')

    def test_a_cdc_pipeline_overrides_the_configuration(self):
        self.user.write('config.yaml', 'restart-strategy.type: exponential-delay\n')
        for option in 'restart-strategy.type: none', 'restart-strategy: {type: none}':
            self.user.write('pipeline.yaml', PIPELINE % option)
            self.assertEqual(self.ending('--config=config.yaml', '--overlay=pipeline.yaml'),
                             'NO-RESTART')
        self.user.write('pipeline.yaml', PIPELINE % 'restart-strategy.type: exponential-delay')
        self.assertNotIn('NO-RESTART', self.user.lint('pipeline.yaml'))

    def test_a_cdc_pipeline_with_few_keys_of_its_own_is_no_nested_configuration(self):
        short = PIPELINE.replace(', tables: store.items, scan.startup.mode: snapshot', '')
        for strategy, is_reported in ('none', True), ('exponential-delay', False):
            self.user.write('pipeline.yaml', short % f'restart-strategy.type: {strategy}')
            self.assertEqual('NO-RESTART' in self.user.lint('pipeline.yaml'), is_reported)

    def test_a_kubernetes_quantity_is_no_memory_size(self):
        for process in 'jobmanager', 'taskmanager':
            key = f'{process}.memory.process.size'
            self.user.write('config.yaml', f'{key}: 4Gi\n')
            self.assertIn('BAD-VALUE', self.errors('config.yaml'))
            self.screen('run', 'job.yaml', '--config=config.yaml', '--set=faults=[]', codes=(2, 4))
            self.user.write('config.yaml', f'{key}: 4g\n')
            self.assertNotIn('BAD-VALUE', self.errors('config.yaml'))

    def test_a_failed_publication_is_the_jobmanagers(self):
        self.user.write('job.log', PUBLISHING % 'java.lang.OutOfMemoryError: Metaspace')
        text = self.screen('postmortem', 'job.log')
        self.assertIn('JobManager ran out of metaspace', text)
        self.assertIn('jobmanager.memory.jvm-metaspace.size', text)
        self.assertIn('a part of it may be visible', text)
        self.user.write('job.log', PUBLISHING % 'java.io.IOException: rename failed')
        self.assertIn('a part of it may be visible', self.screen('postmortem', 'job.log'))

    def test_observed_hangs_without_a_simulation_have_a_rule(self):
        self.assertIn('FLINK-41682', self.screen('help', 'SESSION-RESULT', codes=(0,)))
        self.assertIn('RUNNING', self.screen('help', 'LAST-INSTANT', codes=(0,)))


if __name__ == '__main__':
    unittest.main(verbosity=2)
