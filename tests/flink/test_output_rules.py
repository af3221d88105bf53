# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules on a job's output, each with the controls that it must not report."""
import re
import unittest

from outputs import (APPLICATION, COMMITTED, EXACTLY_ONCE, INTO, JOB, KEY, OFF, OVERWRITE, PAUSE,
                     RECOVERY, ROOT, SOURCE, TIER, OutputCase, catalog, table)

CREATE = 'CREATE TABLE t (n INT);'
DROP = f'DROP TABLE IF EXISTS t; {CREATE}{INTO}'


class RulingOutRecovery(OutputCase):
    CASES = {
        'INPUT-TWICE': ('', {}, JOB.replace('filesystem', 'input-format')),
        'OUTPUT-FORMAT': ('', {}, JOB.replace('write,', 'write, sink: output-format,')),
        'OVERWRITE': ('', {}, JOB.replace('job:\n', 'job:\n  overwrite: true\n')),
        'CACHE-HANG': ('', {}, JOB.replace('job:\n', 'job:\n  caches-result: true\n')),
        'SHUFFLE-TIER': ('', TIER, JOB),
        'MAIN-AGAIN': (catalog('paimon') + DROP, APPLICATION, JOB),
        'ICEBERG-OVERWRITE': (catalog('iceberg') + OVERWRITE, {}, JOB),
        'PRECOMMIT-COMPACT': (table('paimon', ", 'precommit-compact' = 'true'") + INTO, {}, JOB)}

    def marked(self):
        files = ROOT.glob('program/hazards/entries/*.c')
        entries = ''.join(each.read_text() for each in files)
        rules = [name for name, entry in re.findall(r'\.name = "(.+?)"(.*?)\n};', entries, re.S)
                 if '.rules_out_recovery = true' in entry]
        self.assertCountEqual(rules, self.CASES)
        return rules

    def test_the_advice_disables_it_and_strict_lint_then_passes(self):
        for rule in self.marked():
            with self.subTest(rule):
                self.given(*self.CASES[rule])
                self.assertEqual(self.strict()[0], 1)
                self.assertEqual(self.advised_recovery(), 'false')
                self.advise('--write')
                self.assertEqual(self.strict()[0], 0)
                self.assertIsNone(self.advised_recovery())
                self.assertNotIn('recovery is off', self.user.run('run', 'job.yaml').stderr)

    def test_advice_without_the_job_does_not_enable_it_again(self):
        for rule in self.marked():
            with self.subTest(rule):
                self.given(*self.CASES[rule])
                self.advise('--write')
                self.assertRegex(self.user.read('flink.yaml'), f'allow RECOVERY-OFF .* {rule}')
                advice = self.user.json('advise', '--config=flink.yaml')
                self.assertNotIn(RECOVERY, [each['key'] for each in advice['lines']])

    def test_one_of_many_jobs_is_enough(self):
        (self.user.folder / 'jobs').mkdir()
        for rule in self.marked():
            with self.subTest(rule):
                self.given(*self.CASES[rule])
                for name, job in (('a', self.CASES[rule][2]), ('b', JOB)):
                    job = re.sub('config-file.*', '', job.replace('name: job', f'name: {name}'))
                    self.user.write(f'jobs/{name}.yaml', job)
                self.assertEqual(self.advised_recovery('--jobs=jobs', '--config=flink.yaml',
                                                       '--overlay=job.sql'), 'false')

    def test_any_other_job_is_told_to_enable_it(self):
        self.given(options=OFF)
        self.assertEqual(self.strict(), (1, 1))
        self.assertIn('recovery is off', self.user.run('run', 'job.yaml').stderr)

    def test_only_an_overwrite_of_known_files_is_an_error(self):
        for tables, code in ((table('filesystem'), 1), (catalog('hive'), 1), (SOURCE, 4)):
            self.given(tables + OVERWRITE)
            self.assertIn('MAIN-AGAIN', self.findings()['OVERWRITE']['remedy'])
            self.assertEqual((self.codes(), self.strict()), ((code, code), (1, 1)))
            self.given(tables + OVERWRITE, OFF)
            self.assertEqual(self.strict(), (0, 0))


class Applications(OutputCase):
    def test_a_deletion_of_the_output_is_an_error(self):
        for script in (DROP, 'CREATE OR REPLACE TABLE t AS SELECT * FROM s;',
                       f'TRUNCATE TABLE t; {INTO}', f'ALTER TABLE t DROP PARTITION (n = 1); {INTO}',
                       f'DROP DATABASE d CASCADE; CREATE DATABASE d; USE d; {CREATE}{INTO}'):
            with self.subTest(script):
                self.given(catalog('paimon') + script, APPLICATION)
                self.assertEqual(self.codes(), (1, 1))
                self.given(catalog('paimon') + script, APPLICATION | OFF)
                self.assertEqual(self.findings(), {})

    def test_a_deletion_gets_the_remedy_that_ran(self):
        for options in ({}, OFF):
            self.given(catalog('paimon') + DROP, APPLICATION | options)
            self.assertIn('CREATE TABLE IF NOT EXISTS', self.advise().replace('# ', ''))

    def test_a_deletion_gets_job_recovery_only_on_a_known_session_cluster(self):
        for target, advised in ((None, None), ('remote', 'true')):
            self.given(catalog('paimon') + DROP, OFF | {'execution.target': target})
            self.assertEqual(self.advised_recovery(), advised)

    def test_a_creation_only_warns(self):
        for script in (CREATE + INTO, 'CREATE TABLE t AS SELECT * FROM s;'):
            self.given(catalog('paimon') + script, APPLICATION)
            self.assertEqual((self.codes(), self.strict()), ((0, 0), (1, 1)))
            self.given(catalog('paimon') + script, APPLICATION | OFF)
            self.assertIn('CREATE TABLE IF NOT EXISTS', self.advise())

    def test_a_creation_does_not_hide_a_deletion(self):
        self.given(catalog('paimon') + 'CREATE TABLE u (n INT);' + DROP, APPLICATION | OFF)
        self.assertIsNone(self.advised_recovery())

    def test_scripts_that_are_safe_to_repeat(self):
        lake = catalog('paimon')
        for script, options in (
                (lake + DROP, {}), (SOURCE + DROP, APPLICATION),
                (lake + DROP, {'execution.target': 'yarn-per-job'}),
                (catalog('generic_in_memory') + DROP, APPLICATION),
                (lake + 'DROP TABLE IF EXISTS other;' + INTO, APPLICATION),
                (lake + 'CREATE TABLE IF NOT EXISTS t (n INT);' + OVERWRITE, APPLICATION)):
            self.given(script, options)
            self.assertNotIn('MAIN-AGAIN', self.user.lint('flink.yaml', 'job.sql'), script)

    def test_a_fixed_job_id_can_replay_an_abandoned_log(self):
        fixed = APPLICATION | {'kubernetes.cluster-id': 'daily'}
        self.given(options=fixed)
        self.assertEqual(self.findings()['JOB-ID']['severity'], 'warning')
        self.assertEqual((self.codes(), self.strict()), ((0, 0), (1, 1)))
        for options in (APPLICATION, fixed | OFF):
            self.given(options=options)
            self.assertNotIn('JOB-ID', self.findings())
        self.assertEqual(self.advised_recovery(), 'true')


class Sinks(OutputCase):
    def sinks(self, *changes):
        return [each['value'] for each in self.lint(*changes)['values']
                if each['path'].endswith('.sink')]

    def test_the_script_gives_the_job_its_sink(self):
        upsert = ", 'write.upsert.enabled' = 'true'"
        for script, sink, duplicates in (
                (table('jdbc') + INTO, 'jdbc', True),
                (table('jdbc', key=KEY) + INTO, 'jdbc-upsert', False),
                (table('jdbc', key=KEY) + INTO.replace('*', 'UUID()'), 'jdbc', True),
                (table('jdbc', key=KEY) + 'CREATE VIEW v AS SELECT uuid() FROM s;' +
                 INTO.replace(' s;', ' v;'), 'jdbc', True),
                (table('upsert-kafka', key=KEY) + INTO.replace('*', 'UUID()'), 'kafka', True),
                (table('kinesis') + INTO, 'kinesis', True),
                (table('firehose') + INTO, 'firehose', True),
                (table('elasticsearch-7') + INTO, 'elasticsearch', True),
                (table('elasticsearch-7', key=KEY) + INTO, 'elasticsearch-upsert', False),
                (table('opensearch') + INTO, 'opensearch', True),
                (table('opensearch-2', key=KEY) + INTO, 'opensearch-upsert', False),
                (table('kafka') + INTO, 'kafka', True),
                (table('kafka', EXACTLY_ONCE + ", 'sink.semantic' = 'at-least-once'") + INTO,
                 'kafka', True),
                (table('kafka', EXACTLY_ONCE) + INTO, 'kafka-exactly-once', True),
                (table('iceberg', upsert, KEY) + INTO, 'iceberg-upsert', False),
                (catalog('iceberg') + INTO, 'iceberg-append', True),
                (catalog('iceberg') + CREATE + OVERWRITE, 'iceberg-overwrite', False),
                (catalog('paimon') + CREATE + OVERWRITE, 'paimon', False)):
            with self.subTest(sink):
                # Only a stage with one subtask can be Iceberg's committer.
                self.given(script, job=JOB.replace('parallelism: 8', 'parallelism: 1'))
                self.assertEqual(self.sinks(), [sink])
                # Iceberg's risk is only its final commit, which is a warning.
                code = int(duplicates and sink != 'iceberg-append')
                # A table without partitions leaves ICEBERG-OVERWRITE in doubt.
                code = 4 if sink == 'iceberg-overwrite' else code
                self.assertEqual(self.codes()[1], code)
                for found in (self.findings(), self.user.lint('flink.yaml', 'job.sql')):
                    self.assertEqual('SINK-TWICE' in found, duplicates)
                    self.assertNotIn('OVERWRITE', found)
                done = self.user.run('lint', 'job.yaml', codes=(code,))
                self.assertNotIn('enableCompact', done.stderr)

    def test_runs_and_stored_sweeps_have_that_sink(self):
        for key, outcome in (('', 'wrong-output'), (KEY, 'finished')):
            self.given(table('jdbc', key=key) + INTO)
            self.assertEqual(self.user.json('run', 'job.yaml')['job']['outcome'], outcome)
        self.user.run('sweep', 'job.yaml', '--vary=min-pause=10s', '--runs=2')
        self.assertIn('jdbc-upsert', self.user.sql('job.db', 'SELECT scenario FROM point')[0][0])

    def test_the_script_only_refines_a_named_sink(self):
        self.given(table('jdbc', key=KEY) + INTO)
        self.assertEqual(self.sinks('job.stages.write.sink=jdbc'), ['jdbc-upsert'])
        self.user.run('lint', 'job.yaml', '--set=job.stages.write.sink=kafka', codes=(2,))

    def test_kafka_is_not_told_to_compact(self):
        committer = ('    - {name: commit, parallelism: 8, duration: 1 s, commits: true,'
                     ' inputs: [{from: write, exchange: pointwise}]}\ncluster:')
        for options in ('', EXACTLY_ONCE):
            self.given(table('kafka', options) + INTO, OFF, JOB.replace('cluster:', committer))
            self.assertNotRegex(self.advise(), 'enableCompact|FileSink')

    def test_kafka_transactions_must_outlast_a_failover(self):
        short = EXACTLY_ONCE + ", 'properties.transaction.timeout.ms' = '60000'"
        for options, cluster, warns, is_wrong in (
                (short, {}, True, True), (EXACTLY_ONCE, {}, True, False),
                (short, OFF, True, True), (EXACTLY_ONCE, OFF, False, False),
                ('', {}, False, False)):
            self.given(table('kafka', options) + INTO, cluster,
                       COMMITTED.replace('flink-1.20', 'flink-2.3'))
            self.assertEqual('KAFKA-TIMEOUT' in self.findings(), warns)
            self.assertEqual('KAFKA-TIMEOUT' in self.lint()['output']['sentence'], is_wrong)

    def test_a_compacting_overwrite_is_named(self):
        for value in ('true', 'false'):
            self.given(table('hive', f", 'auto-compaction' = '{value}'") + OVERWRITE)
            self.assertEqual('compaction' in self.findings()['OVERWRITE']['message'],
                             value == 'true')

    def test_a_publication_duplicates_only_the_rows_of_readers(self):
        self.given(table('filesystem') + INTO)
        self.assertEqual(self.findings(), {})
        self.given(table('filesystem') + INTO, job=re.sub('.*name: write.*', '', JOB))
        self.assertIn('SINK-TWICE', self.findings())
        self.assertEqual((self.codes(), self.strict()), ((0, 0), (1, 0)))

    def test_no_option_of_a_table_is_shown(self):
        secrets = ", 'password' = 'hunter2', 'properties.transaction.timeout.ms' = 'hunter2'"
        for connector in ('kafka', 'hunter2'):
            self.given(table(connector, EXACTLY_ONCE + secrets) + INTO, OFF, COMMITTED)
            self.assertNotIn('hunter2', self.advise('--verbose') + str(self.lint()))


class Others(OutputCase):
    def test_flink_2_loses_rows_only_with_a_second_input(self):
        for second, is_found in ((', {from: write}', True), ('', False)):
            merge = ('    - {name: merge, parallelism: 4, forward: true, duration: 1 s, inputs:'
                     f' [{{from: scan, exchange: pointwise}}{second}]}}\ncluster:')
            job = JOB.replace('cluster:', merge)
            self.given(job=job.replace(', par', ', parallelism: auto, recorded-par'))
            self.assertEqual('FORWARD-EDGE' in self.findings('profile=flink-2.3'), is_found)

    def test_a_record_shows_that_jdbc_has_the_source_api(self):
        recorded = JOB.replace('filesystem', 'other').replace(
            'parallelism: 4', 'parallelism: auto, recorded-parallelism: 4')
        for job, advised in ((recorded, 'true'), (JOB, None)):
            self.given(table('jdbc') + 'INSERT INTO s SELECT * FROM t;', OFF, job)
            self.assertEqual(self.advised_recovery(), advised)

    def test_every_command_notes_a_snapshot_pause_of_zero(self):
        for pause in ('0 s', '1 s'):
            self.given(options={PAUSE: pause})
            sweep = self.user.run('sweep', 'job.yaml', '--vary=min-pause=1s,1min', '--runs=4',
                                  f'--db={pause[0]}.db').stdout
            for shown in (self.findings(), self.user.lint('flink.yaml'), self.advise(), sweep):
                self.assertEqual('ZERO-PAUSE' in shown, pause == '0 s', shown)
            self.assertEqual(self.strict(), (0, 0))

    def test_a_longer_snapshot_pause_does_not_replace_the_alert(self):
        for rule in 'ZERO-PAUSE', 'WRITE-ERROR':
            text = ' '.join(self.user.run('help', rule).stdout.split())
            self.assertIn('in a healthy job', text)
            self.assertIn('Do not record events any more', text)
        self.given(options={PAUSE: '0 s'})
        self.assertIn('alert of WRITE-ERROR', ' '.join(self.advise().split()))


if __name__ == '__main__':
    unittest.main(verbosity=2)
