# SPDX-License-Identifier: GPL-3.0-or-later
"""When the rows of a sink become visible, expire or repeat. The cases follow runs on Flink."""
import unittest

from releases import ReleaseCase, deployment, files

KAFKA = '''version: 1
name: k
profile: flink-2.3
job:
  stages:
    - {name: write, parallelism: 24, duration: 10 min}
    - {name: commit, parallelism: 24, duration: 1 s, inputs: [write], sink: kafka-exactly-once}
cluster: {workers: 2, slots: 1}
'''
TOPIC = '''SET 'execution.runtime-mode' = 'batch';
SET 'restart-strategy.type' = 'exponential-delay';
CREATE TEMPORARY TABLE s (n BIGINT) WITH ('connector' = 'filesystem');
CREATE TEMPORARY TABLE t (n BIGINT) WITH ('connector' = 'kafka', 'sink.delivery-guarantee' = '%s',
  'properties.transaction.timeout.ms' = '%d');
INSERT INTO t SELECT n FROM s GROUP BY n;
'''
TABLES = '''version: 1
name: t
job:
  stages:
    - {name: a, parallelism: 2, duration: 2 min}
    - {name: b, parallelism: 1, duration: 5 s, inputs: [a], sink: %(sink)s%(more)s}
    - {name: c, parallelism: 4, duration: 1 h}
    - {name: d, parallelism: 1, duration: 5 s, inputs: [c], sink: %(sink)s%(more)s}
cluster: {workers: 2, slots: 2}
'''
LAKE = '''SET 'execution.runtime-mode' = 'batch';
CREATE CATALOG c WITH ('type' = 'paimon'); USE CATALOG c;
CREATE TEMPORARY TABLE s (n INT) WITH ('connector' = 'filesystem');
CREATE TABLE IF NOT EXISTS one (n INT%(key)s);
CREATE TABLE IF NOT EXISTS two (n INT%(key)s);
EXECUTE STATEMENT SET BEGIN
INSERT %(mode)s one SELECT n FROM s; INSERT %(mode)s two SELECT n FROM s GROUP BY n;
END;
'''
CRASH = '--fault={at: 30 min, kill: jobmanager}'
LOSS = '--fault={at: 30 min, kill: taskmanager}'


class Transactions(ReleaseCase):
    def test_early_writers_lose_their_rows_without_a_failure(self):
        self.user.write('job.yaml', KAFKA)
        for recovery in 'false', 'true':
            change = f'--set=config.execution.batch.job-recovery.enabled={recovery}'
            self.assertEqual(self.rules(change)['KAFKA-TIMEOUT']['severity'], 'error')
        self.assertEqual(self.ending(), 'KAFKA-TIMEOUT')
        self.assertIn('it lacks the rows of 14 of 24 writers', self.screen('run', 'job.yaml'))

    def test_a_timeout_that_covers_all_writers_keeps_the_rows(self):
        self.user.write('job.yaml', KAFKA)
        change = '--set=job.stages.commit.transaction-timeout=3 h'
        self.assertEqual(self.ending(change), 'finished')
        self.assertNotIn('KAFKA-TIMEOUT', self.rules(change))

    def test_the_script_states_the_timeout(self):
        self.user.write('job.yaml', KAFKA.replace('24', '8').replace('10 min', '8.5 s'))
        for timeout_ms, expected in (20_000, 'KAFKA-TIMEOUT'), (900_000, 'finished'):
            self.user.write('job.sql', TOPIC % ('exactly-once', timeout_ms))
            self.assertEqual(self.ending('--config=job.sql'), expected)

    def test_a_timeout_that_is_no_number_passes_nothing(self):
        self.user.write('job.yaml', KAFKA.replace('24', '2'))
        for value in '${TIMEOUT}', '15 min':
            self.user.write('job.sql', (TOPIC % ('exactly-once', 777)).replace('777', value))
            arguments = 'run', 'job.yaml', '--config=job.sql', '--set=expect.outcome=finished'
            self.assertIn('is not a known value', self.screen(*arguments, codes=(4,)))
            self.screen(*arguments, '--set=job.stages.commit.transaction-timeout=1 h', codes=(0,))

    def test_flink_1_commits_nothing_with_any_timeout(self):
        self.user.write('job.yaml', KAFKA.replace('flink-2.3', 'flink-1.20'))
        change = '--set=job.stages.commit.transaction-timeout=1 d'
        self.assertEqual(self.ending(change), 'KAFKA-EMPTY')
        self.assertIn('24 of 24 writers', self.screen('run', 'job.yaml', change))
        found = self.rules(change)
        self.assertEqual(found['KAFKA-EMPTY']['severity'], 'error')
        self.assertNotIn('KAFKA-TIMEOUT', found)

    def test_at_least_once_delivery_is_right_on_flink_1(self):
        self.user.write('job.yaml', KAFKA.replace('flink-2.3', 'flink-1.20')
                        .replace(', sink: kafka-exactly-once', ''))
        for delivery, expected in ('at-least-once', 'finished'), ('exactly-once', 'KAFKA-EMPTY'):
            self.user.write('job.sql', TOPIC % (delivery, 900_000))
            self.assertEqual(self.ending('--config=job.sql'), expected)

    def test_the_timeout_needs_a_sink_with_transactions(self):
        self.user.write('job.yaml', KAFKA.replace('kafka-exactly-once', 'filesystem'))
        done = self.user.run('run', 'job.yaml', '--set=job.stages.commit.transaction-timeout=1 h',
                             codes=(2,))
        self.assertIn("needs 'sink: kafka-exactly-once'", done.stderr)


class Tables(ReleaseCase):
    def given(self, sink, more='', config=None):
        self.user.write('job.yaml', TABLES % {'sink': sink, 'more': more})
        self.user.write('app.yaml', config or deployment('1.20.5', options=''))

    def leftovers(self, *arguments):
        job = self.user.json('run', 'job.yaml', '--config=app.yaml', *arguments)['job']
        self.assertEqual(job['state'], 'FAILED')
        return job['leftover_writers']

    def test_a_failed_job_leaves_the_table_that_has_committed(self):
        for sink in 'paimon', 'iceberg', 'iceberg-append':
            self.given(sink)
            self.assertEqual(self.leftovers(LOSS), 2, sink)
            self.assertEqual(self.leftovers('--fault={at: 1 min, kill: taskmanager}'), 0, sink)

    def test_a_new_jobmanager_appends_again(self):
        for sink in 'paimon', 'iceberg':
            self.given(sink)
            self.assertEqual(self.ending('--config=app.yaml', CRASH,
                                         '--set=job.resubmission=new-id'), 'RESUBMITTED')

    def test_a_fixed_job_id_protects_only_iceberg(self):
        for sink, expected in ('paimon', 'RESUBMITTED'), ('iceberg', 'finished'):
            self.given(sink)  # the operator fixes the job's ID
            self.assertEqual(self.ending('--config=app.yaml', CRASH), expected)

    def test_the_run_gives_the_share_and_says_what_it_assumes(self):
        self.given('paimon')
        self.assertIn('duplicate rows from 2 of 6 writers',
                      self.screen('run', 'job.yaml', '--config=app.yaml', CRASH))
        self.assertIn('do not show whether the job appends',
                      self.rules(files('app.yaml'))['RESUBMITTED']['message'])

    def test_the_rows_are_right_without_a_repeated_commit(self):
        self.given('paimon')
        self.assertEqual(self.ending('--config=app.yaml'), 'finished')
        self.assertEqual(self.ending('--config=app.yaml', '--fault={at: 1 min, kill: jobmanager}'),
                         'finished')
        self.given('paimon', config=deployment('1.20.5'))  # the stored job continues
        self.assertEqual(self.ending('--config=app.yaml', CRASH), 'finished')

    def test_overwrites_and_upserts_are_safe(self):
        for sink in 'paimon', 'iceberg':
            for mode in 'overwrite', 'upsert':
                self.given(sink, f', write-mode: {mode}')
                self.assertEqual(self.leftovers(LOSS), 0)
                self.assertEqual(self.ending('--config=app.yaml', CRASH,
                                             '--set=job.resubmission=new-id'), 'finished')

    def test_the_script_shows_the_write_mode(self):
        self.given('paimon')
        for mode, key, expected in (('INTO', '', 'RESUBMITTED'), ('OVERWRITE', '', 'finished'),
                                    ('INTO', ', PRIMARY KEY (n) NOT ENFORCED', 'finished')):
            self.user.write('job.sql', LAKE % {'mode': mode, 'key': key})
            self.assertEqual(self.ending('--config=app.yaml', '--overlay=job.sql', CRASH), expected)

    def test_an_aggregating_table_adds_its_rows_again(self):
        self.given('paimon')
        key = (", PRIMARY KEY (n) NOT ENFORCED) WITH ('merge-engine' = 'aggregation', "
               "'fields.total.aggregate-function' = 'sum'")
        self.user.write('job.sql', LAKE % {'mode': 'INTO', 'key': key})
        self.assertEqual(self.ending('--config=app.yaml', '--overlay=job.sql', CRASH),
                         'RESUBMITTED')

    def test_tables_with_different_modes_are_taken_as_appends_and_say_so(self):
        self.given('paimon')
        self.user.write('job.sql', (LAKE % {'mode': 'INTO', 'key': ''})
                        .replace('INTO one', 'OVERWRITE one'))
        self.assertIn('Recoup assumes an append',
                      self.screen('run', 'job.yaml', '--config=app.yaml', '--overlay=job.sql',
                                  CRASH))

    def test_a_job_that_fails_after_its_only_commit_leaves_all_writers(self):
        self.user.write('job.yaml', '''version: 1
name: report
flink-release: 1.20.5
config: {high-availability.type: none}
job:
  stages:
    - {name: write, parallelism: 8, duration: 5 min}
    - {name: commit, parallelism: 1, duration: 2 s, sink: paimon, inputs: [write]}
    - {name: report, parallelism: 1, duration: 5 min, inputs: [write]}
cluster: {workers: 4, slots: 2}
faults: [{at: 80%, kill: jobmanager}]
''')
        for sink in 'paimon', 'iceberg', 'iceberg-append':
            job = self.user.json('run', 'job.yaml', f'--set=job.stages.commit.sink={sink}')['job']
            self.assertEqual((job['leftover_writers'], job['wrong_output']), (8, True), sink)


if __name__ == '__main__':
    unittest.main(verbosity=2)
