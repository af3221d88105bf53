# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdict on a job's output, and the records of real Flink that it calls similar."""
import gzip
import json
import re
import unittest

from outputs import (APPLICATION, COMMITTED, INTO, JOB, KEY, OFF, OVERWRITE, PAUSE, RELEASE, ROOT,
                     SOURCE, OutputCase, catalog, table)

DEFINE = 'CREATE TABLE IF NOT EXISTS t (n INT);\n'
PAIMON = catalog('paimon') + DEFINE + INTO
# What each recorded program wrote to, and the name of its writers' stage.
PROGRAMS = {
    'paimon-append': (PAIMON, 'hash-aggregate'),
    'paimon-overwrite': (catalog('paimon') + DEFINE + OVERWRITE, 'hash-aggregate'),
    'paimon-fixed': (table('paimon', key=KEY) + INTO, 'sink'),
    'paimon-keyed-overwrite': (table('paimon', key=KEY) + OVERWRITE, 'sink'),
    'iceberg-v2': ("SET 'table.exec.iceberg.use-v2-sink' = 'true';" + catalog('iceberg') + DEFINE
                   + INTO, 'hash-aggregate'),
    'iceberg-upsert': (table('iceberg', ", 'write.upsert.enabled' = 'true'", KEY) + INTO, 'sink'),
    'hive-into': (catalog('hive') + DEFINE + INTO, 'hash-aggregate'),
    'kafka-source': (table('filesystem') + INTO, 'hash-aggregate')}


def read_records():
    for path in sorted(ROOT.glob('validation/flink/recoveries/records/*.jsonl.gz')):
        with gzip.open(path) as lines:
            yield from map(json.loads, lines)


class Verdict(OutputCase):
    def check_record(self, record, writer):
        self.assertEqual((record['state'], record['missing'], record['extra']), ('FINISHED', 0, 0))
        self.assertGreater(record['rows'], 0)
        stage, = (each for each in record['stages'] if each['name'] == writer)
        self.assertEqual(len(stage['finished_ms']), 1, 'crashes')
        self.assertGreater(len(stage['finished_ms'][0]), len(stage['reran'][0]), 'recovered')

    def test_every_similar_run_has_a_record(self):
        source = (ROOT / 'program/hazards/verdict.c').read_text()
        rows = re.findall(r'\{"[^}]+\}', source.partition('similar_runs[] = {')[2].split('};')[0])
        records = list(read_records())
        self.assertTrue(rows)
        for row in rows:
            with self.subTest(row):
                major, minor, run = re.search(r' (\d)0?(\d+), "(.+?)"', row).groups()
                script, writer = PROGRAMS[run.partition('+')[0]]
                found = [each for each in records if each.get('run') == run
                         and each['flink'].startswith(f'{major}.{minor}.')]
                self.assertTrue(found)
                self.check_record(found[0], writer)
                self.given(script, RELEASE if major == '1' else {})
                output = self.lint(f'profile=flink-{major}.{minor}')['output']
                self.assertEqual((output['verdict'], output['records']), ('not-tested', [run]))
                self.assertRegex(output['sentence'],
                                 f'this job is not tested.*Flink {major}.{minor}.*--drill')

    def test_no_run_is_similar_if_something_is_missing(self):
        named = JOB.replace('write,', 'write, sink: paimon,')
        for gap, *files in (
                ('sink', ''), ('sink', SOURCE + INTO),
                ('source', table('paimon') + 'INSERT INTO t SELECT * FROM elsewhere;'),
                ('source', '', {}, named.replace('filesystem', 'other')),
                ('write-mode', '', {}, named.replace('paimon', 'hive')),
                ('real-run', table('paimon', ", 'primary-key' = 'n'") + INTO, {},
                 JOB.replace('1.20', '2.3')),
                ('forward-edges', '', {}, named.replace('fixed-parallelism: true', '')),
                ('deployment-mode', PAIMON, {'execution.target': None}),
                ('main', '', APPLICATION, named),
                ('real-run', PAIMON, {}, JOB.replace('1.20', '2.0')),
                ('real-run', table('hive', ", 'auto-compaction' = 'true'") + INTO),
                ('job-recovery', PAIMON, OFF)):
            with self.subTest(gap):
                self.given(*files)
                output = self.lint()['output']
                self.assertEqual((output['verdict'], output['missing'][0]), ('not-tested', gap))
                self.assertEqual(output['records'], [])

    def test_a_script_gives_its_sink_to_the_writers_of_a_scenario(self):
        self.given(table('iceberg') + INTO)
        usual = self.user.json('run', 'job.yaml', '--set=faults=[]')
        self.assertEqual(usual['job']['outcome'], 'finished')
        self.given(PAIMON)
        drill = self.user.run('advise', '--drill', 'job.yaml', '--config=flink.yaml',
                              '--runs=2').stdout
        self.assertIn('That is stage write,', ' '.join(drill.split()))

    def test_a_configuration_alone_is_not_tested(self):
        self.given()
        output = self.user.json('lint', '--config=flink.yaml')['configurations'][0]['output']
        self.assertEqual((output['verdict'], output['missing']), ('not-tested', ['job', 'version']))

    def test_an_issue_has_its_cause(self):
        for sink, version, options, cause in (
                ('filesystem', '2.3', {}, 'job-recovery'), ('filesystem', '2.3', OFF, 'any-rerun'),
                ('filesystem', '1.20', {}, 'any-rerun'), ('jdbc', '2.3', {}, 'any-rerun')):
            self.given(options=options, job=COMMITTED)
            output = self.lint(f'job.stages.commit.sink={sink}',
                               f'profile=flink-{version}')['output']
            self.assertEqual(output['verdict'], 'can-be-wrong')
            self.assertEqual(output['issues'], [{'rule': 'SINK-TWICE', 'cause': cause}])

    def test_advice_prints_it_once_if_it_enables_job_recovery(self):
        for script in PAIMON, '':
            self.given(script, OFF)
            output = json.loads(self.advise('--format=json'))['output']
            self.assertEqual(output['verdict'], 'not-tested')
            self.assertEqual(self.advise().count(output['sentence']), 1)
            self.assertEqual(self.advise('--write').count(output['sentence']), 1)
            self.assertNotIn(output['sentence'], self.advise())

    def test_advice_from_a_sweep_prints_it_if_it_shortens_the_snapshot_pause(self):
        job = JOB.replace('8, duration: 5 min', '80, duration: 1 min')
        self.given(PAIMON, {PAUSE: '1 h'}, job)
        sweep = self.user.run('advise', 'job.yaml', '--vary=min-pause=10s', '--runs=30',
                              '--db=job.db')
        output = self.user.json('recommend', 'job.db')['output']
        self.assertEqual(output['verdict'], 'not-tested')
        self.assertIn(output['sentence'], ' '.join(sweep.stdout.split()))


if __name__ == '__main__':
    unittest.main(verbosity=2)
