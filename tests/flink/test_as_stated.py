# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs simulate what the files say or refuse them, and lint passes only what it has read."""
import json
import unittest

from outputs import (COMMITTED, INTO, JOB, OFF, OVERWRITE, RECOVERY, SOURCE, OutputCase, catalog,
                     table)

SKETCH = JOB.replace(', source: {connector: filesystem}', '')
PAIMON = "CREATE TABLE t (n INT) WITH ('connector' = 'paimon');"
FINISHES = 'expect: {outcome: finished}\n'


def reading(*connectors):
    tables = [f"CREATE TABLE s{i} (n INT) WITH ('connector' = '{connector}');"
              for i, connector in enumerate(connectors)]
    names = ', '.join(f's{i}' for i in range(len(connectors)))
    return f'{"".join(tables)}{PAIMON}INSERT INTO t SELECT * FROM {names};'


class Case(OutputCase):
    def refusal(self, *words):
        return self.user.run('run', 'job.yaml', *words, codes=(2,)).stderr

    def fingerprint(self, *words):
        return self.user.json('run', 'job.yaml', *words)['fingerprint']


class Scripts(Case):
    def test_a_source_of_the_script_gives_the_runs_of_a_stated_one(self):
        fingerprints = set()
        for sql, name in ('hbase-2.2', 'hbase'), ('kafka', 'kafka'), ('filesystem', 'filesystem'):
            self.given(reading(sql), job=SKETCH.replace('80%', '20%'))
            fingerprints.add(self.fingerprint())
            self.assertEqual(self.fingerprint(),
                             self.fingerprint(f'--set=job.stages.scan.source.connector={name}'))
        self.assertGreater(len(fingerprints), 1)

    def test_sources_that_recover_differently_must_be_named(self):
        self.given(reading('filesystem', 'kafka'), job=SKETCH)
        self.assertIn('source: {connector: kafka}', self.refusal())
        self.fingerprint('--set=job.stages.scan.source.connector=kafka')

    def test_an_input_format_that_no_stage_has_is_refused(self):
        self.given(reading('hbase-2.2'))
        self.assertIn('but the script reads hbase', self.refusal())
        self.fingerprint('--set=job.stages.scan.source.connector=input-format')
        self.given(reading('jdbc'), job=SKETCH)
        self.assertIn('connector: other', self.refusal())
        self.fingerprint('--set=job.stages.scan.source.connector=other')
        self.given(reading('jdbc'), OFF, SKETCH)
        self.fingerprint()

    def test_an_overwrite_needs_the_time_of_its_publication(self):
        self.given(table('filesystem') + OVERWRITE, job=JOB.replace('  publish: 10 s\n', ''))
        self.assertIn('job.publish', self.refusal())
        result = self.user.json('run', 'job.yaml', '--set=job.publish=5min', '--set=min-pause=0s',
                                '--set=faults.0.at=90%')
        self.assertEqual(result['job']['cause']['name'], 'OVERWRITE')

    def test_several_last_stages_must_name_their_sinks(self):
        script = (table('kafka') + PAIMON.replace(' t ', ' u ') +
                  f'EXECUTE STATEMENT SET BEGIN {INTO} {INTO.replace(" t ", " u ")} END;')
        self.given(script)
        self.assertEqual(self.user.json('run', 'job.yaml')['job']['outcome'], 'wrong-output')
        self.given(script, job=COMMITTED.replace('inputs: [write]', 'inputs: [scan]'))
        self.assertIn('sink: kafka', self.refusal())
        self.fingerprint('--set=job.stages.write.sink=kafka')

    def test_damage_that_no_run_shows_cannot_confirm_an_outcome(self):
        for script, options, job, code in (
                (SOURCE + PAIMON + INTO, {}, JOB, 0),
                (table('delta') + INTO, {}, JOB, 4),
                ('', {}, JOB.replace('write,', 'write, sink: delta,'), 4),
                (catalog('iceberg') + OVERWRITE, {}, JOB, 1),
                (catalog('iceberg') + OVERWRITE, OFF, JOB, 0),
                ('', {}, JOB.replace('job:\n', 'job:\n  caches-result: true\n'), 4),
                ('', {'execution.batch.speculative.enabled': 'true'}, JOB, 0)):
            with self.subTest(script=script, options=options):
                self.given(script, options, job + FINISHES)
                self.user.run('run', 'job.yaml', codes=(code,))


class Options(Case):
    def test_a_template_is_refused_until_its_value_is_supplied(self):
        self.given()
        expected = self.fingerprint()
        self.given(options={RECOVERY: '${RECOVERY}'})
        self.assertIn(f'--set {RECOVERY}=VALUE', self.refusal())
        self.assertEqual(self.fingerprint(f'--set={RECOVERY}=true'), expected)

    def test_values_that_flink_rejects_are_refused(self):
        for key, value in (('jobmanager.memory.process.size', '2Gi'),
                           ('jobmanager.memory.process.size', '300m'),
                           ('pekko.framesize', '10 parsecs'),
                           ('slotmanager.number-of-slots.max', 'many'),
                           ('job-event.store.write-buffer.size', '1 MiB')):
            with self.subTest(key):
                self.given(options={key: value})
                self.assertRegex(self.refusal(), r'^flink.yaml:\d+:\d+: ')

    def test_a_misspelled_option_of_the_scenario_is_refused(self):
        self.given(job=JOB + 'config: {high-availabilty.type: zookeeper}\n')
        self.assertIn("did you mean 'high-availability.type'", self.refusal())

    def test_old_keys_get_a_warning(self):
        self.given(job=JOB + 'storage: {profile: hdfs, create: 3 s}\n')
        expected = self.fingerprint()
        for storage, words in (', open: 3 s', []), ('', ['--set=storage.open=3s']):
            self.given(job=f'{JOB}storage: {{profile: hdfs{storage}}}\n')
            self.assertEqual(self.fingerprint(*words), expected)
            self.assertIn("'open' is now called 'create'",
                          self.user.run('run', 'job.yaml', *words).stderr)
        self.user.write('s.yaml', 'version: 1\nname: s\nscenario: job.yaml\nmeasure: [delay]\n'
                                  'stop-early: true\naxes: [{path: min-pause, values: [9 s]}]\n')
        self.assertEqual(self.user.run('lint', 's.yaml').stderr.count('has no effect any more'), 2)


class Lint(Case):
    def verdict(self, code, *words):
        done = self.user.run('lint', *words, '--format=json', codes=(code,))
        self.assertEqual(json.loads(done.stdout)['verdict'],
                         {0: 'pass', 1: 'fail', 4: 'cannot-tell'}[code])

    def test_an_error_fails_in_a_scenario(self):
        self.given()
        self.verdict(0, 'job.yaml')
        self.verdict(1, 'job.yaml', '--set=job.stages.scan.source.connector=hbase')

    def test_duplicate_rows_fail_until_a_file_accepts_them(self):
        self.given(table('kafka') + INTO)
        self.assertEqual(self.codes(), (1, 1))
        self.verdict(0, 'job.yaml', '--set=expect.allow=[wrong-output]')
        self.user.write('flink.yaml', self.user.read('flink.yaml') +
                        '# recoup: allow SINK-TWICE until 2999-01-01, readers remove them\n')
        self.assertEqual(self.strict(), (0, 0))

    def test_unread_input_cannot_be_judged(self):
        for options, code in (({RECOVERY: '${RECOVERY}'}, 4), ({'pipeline.name': '${NAME}'}, 0),
                              ({'high-availability.storageDir': 'hdfs://${DIRECTORY}'}, 0)):
            self.given(options=options)
            self.verdict(code, '--config=flink.yaml')
        self.user.write('job.sh', '#!/bin/sh\nsql-client.sh -Dparallelism.default=2 -f job.sql\n')
        self.verdict(4, '--config=flink.yaml', '--overlay=job.sh')
        self.verdict(0, '--config=flink.yaml', '--overlay=job.sh', '--overlay=job.sql')
        (self.user.folder / 'empty').mkdir()
        self.user.run('lint', 'empty', codes=(4,))

    def test_a_fix_that_can_duplicate_rows_is_left_to_the_advice(self):
        none = {'restart-strategy.type': 'none'}
        for sink, has_options in ('paimon', True), ('kafka', False):
            self.given(table(sink) + INTO, none)
            for finding in (self.findings()['NO-RESTART'],
                            self.user.lint('flink.yaml', 'job.sql')['NO-RESTART']):
                self.assertEqual(finding['lines'] != [], has_options)
                self.assertEqual('recoup advise' in finding['remedy'], not has_options)

    def test_hidden_annotations_are_counted(self):
        names = [f'{number}.yaml' for number in range(12)]
        self.given(options={'taskmanager.registration.timeout': None})
        for name in names:
            self.user.write(name, self.user.read('flink.yaml'))
        for count, is_told in (10, False), (12, True):
            text = self.user.run('lint', '--format=github', *names[:count], codes=(1,)).stdout
            self.assertEqual('only 10 of these 12 errors; the other 2' in text, is_told)


if __name__ == '__main__':
    unittest.main(verbosity=2)
