# SPDX-License-Identifier: GPL-3.0-or-later
"""Defects of single patch releases of Flink, and where Recoup learns the release."""
import unittest

from releases import RESTARTING, ReleaseCase, deployment, files

LOAD = '''version: 1
name: load
job:
  stages:
    - {name: write, parallelism: 8, duration: {uniform: {from: 8 min, to: 12 min}}}
    - {name: commit, parallelism: 1, duration: 10 s, inputs: [write]}
cluster: {workers: 2, slots: 2}
'''
SINK_V2 = "SET 'table.exec.iceberg.use-v2-sink' = 'true';\n"
LAKE = '''ADD JAR '/opt/flink/lib/iceberg-flink-runtime-1.20-1.10.1.jar';
CREATE TEMPORARY TABLE files (k STRING) WITH ('connector' = 'filesystem');
CREATE TEMPORARY TABLE lake (k STRING) WITH ('connector' = 'iceberg');
INSERT INTO lake SELECT k FROM files;
'''
FILES = ('--config=app.yaml', '--overlay=job.sql')
LINTED = files('app.yaml', 'job.sql')
RECOVERING = RESTARTING + '''
    execution.batch.job-recovery.enabled: "true"
    execution.batch.job-recovery.snapshot.min-pause: 0 s
    high-availability.kubernetes.leader-election.lease-duration: 75 s
    cluster.registration.initial-timeout: 10 s'''
AUTO = 'parallelism: auto, recorded-parallelism'
FORWARD = 'max-parallelism: 16, forward: true'
COPY = f'''version: 1
name: copy
job:
  stages:
    - {{name: write, {AUTO}: 10, duration: 10 s}}
    - {{name: commit, {AUTO}: 10, {FORWARD}, duration: 200 ms, inputs: [write], sink: filesystem}}
cluster: {{workers: 1, slots: 2}}
faults: [{{at: 5 s, kill: jobmanager}}]
'''
UNION = f'''version: 1
name: union
job:
  stages:
    - {{name: many, {AUTO}: 10, duration: 200 ms, source: {{connector: filesystem}}}}
    - {{name: few, {AUTO}: 2, duration: 200 ms, source: {{connector: filesystem}}}}
    - {{name: gate, {AUTO}: 16, duration: 20 s, inputs: [many]}}
    - {{name: write, {AUTO}: 2, {FORWARD}, duration: 1 s,
       inputs: [{{from: few, exchange: pointwise}}, gate]}}
    - {{name: commit, {AUTO}: 2, {FORWARD}, duration: 200 ms,
       inputs: [{{from: write, exchange: pointwise}}], sink: filesystem}}
cluster: {{workers: 1, slots: 2}}
faults: [{{at: 10 s, kill: jobmanager}}]
'''
KEYED = f'''version: 1
name: keyed
job:
  stages:
    - {{name: many, {AUTO}: 10, duration: 200 ms, source: {{connector: filesystem}}}}
    - {{name: write, {AUTO}: 23, duration: 10 s, inputs: [many]}}
    - {{name: commit, {AUTO}: 23, max-parallelism: 128, forward: true, duration: 200 ms,
       inputs: [write], sink: filesystem}}
cluster: {{workers: 1, slots: 2}}
faults: [{{at: 28 s, kill: jobmanager}}]
'''


class Iceberg(ReleaseCase):
    def given(self, tag, script=SINK_V2 + LAKE):
        self.user.write('job.yaml', LOAD)
        self.user.write('app.yaml', deployment(tag))
        self.user.write('job.sql', script)

    def test_sink_v2_commits_nothing_on_two_releases(self):
        for tag in '1.19.3', '1.20.2':
            self.given(tag)
            self.assertEqual(self.ending(*FILES), 'ICEBERG-EMPTY')
            self.assertIn('8 of 8 writers', self.screen('run', 'job.yaml', *FILES, codes=(1,)))
            self.assertIn('ICEBERG-EMPTY', self.screen('lint', *FILES, codes=(1,)))

    def test_other_releases_and_the_default_sink_keep_their_rows(self):
        for tag, script in (('1.20.1', SINK_V2), ('1.20.3', SINK_V2), ('1.20.6-java17', SINK_V2),
                            ('1.20.2', '')):
            self.given(tag, script + LAKE)
            self.assertEqual(self.ending(*FILES), 'finished')
            self.assertNotIn('ICEBERG-EMPTY', self.screen('run', 'job.yaml', *FILES, codes=(0,)))
            self.assertNotIn('ICEBERG-EMPTY', self.rules(LINTED))

    def test_an_unknown_patch_does_not_pass(self):
        self.given('1.20')
        self.assertEqual(self.ending(*FILES), 'finished')
        self.user.write('job.yaml', LOAD + 'config-file: [app.yaml, job.sql]\n')
        for command in ['run'], ['lint'], ['bless', '--why=first']:
            text = self.screen(*command, 'job.yaml', codes=(4,))
            self.assertIn('flink-release', text, command)

    def test_the_scenario_or_a_jar_states_the_patch(self):
        self.given('1.20')
        self.screen('run', 'job.yaml', *FILES, '--set=flink-release=1.20.6', codes=(0,))
        self.assertEqual(self.ending(*FILES, '--set=flink-release=1.20.2'), 'ICEBERG-EMPTY')
        for option in ('yarn.flink-dist-jar: hdfs:///flink/flink-dist-1.20.2.jar',
                       'containerized.master.env.ENABLE_BUILT_IN_PLUGINS: flink-s3-fs-1.20.2.jar'):
            self.user.write('app.yaml', deployment('1.20', f'{RESTARTING}\n    {option}'))
            self.assertEqual(self.ending(*FILES), 'ICEBERG-EMPTY', option)
        for jar, expected in (('opt/flink-python-1.20.2', 'ICEBERG-EMPTY'),
                              ('usrlib/flink-job-1.20.2', 'finished')):
            self.user.write('app.yaml', deployment('1.20').replace('usrlib/load', jar))
            self.assertEqual(self.ending(*FILES), expected)

    def test_an_overlay_can_change_only_the_tag(self):
        self.given('1.20')
        for base, tag, expected in (('1.20.6', '1.20.2', 'ICEBERG-EMPTY'),
                                    ('1.20.2', '1.20.6', 'finished')):
            self.user.write('values.yaml', f'image: {{repository: flink, tag: {base}}}\n'
                            f'flinkVersion: v1_20\nflinkConfiguration:{RESTARTING}\n')
            self.user.write('prod.yaml', f'image: {{tag: {tag}}}\n')
            self.assertEqual(self.ending('--config=values.yaml', '--overlay=prod.yaml',
                                         '--overlay=job.sql'), expected)

    def test_a_stated_patch_does_not_overrule_the_image(self):
        self.given('1.20.2')
        self.user.write('version.yaml', 'flinkVersion: v1_20_6\n')
        self.assertIn('MIXED-RELEASES',
                      self.screen('run', 'job.yaml', *FILES, '--overlay=version.yaml', codes=(2,)))

    def test_the_remedy_names_the_release_that_it_needs(self):
        for tag, words in (('1.20.2', 'first upgrade to Flink 1.20.3'),
                           ('1.20', 'never on Flink 1.19.3, 1.20.2 or 2.1.0')):
            self.given(tag, LAKE)
            self.assertIn(words, self.rules(LINTED)['SINK-TWICE']['remedy'])
            advice = self.user.json('advise', 'job.yaml', *FILES, '--no-tune', '--runs=6')
            self.assertNotIn('use-v2-sink', ' '.join(line['key'] for line in advice['lines']))

    def test_a_bad_release_is_refused(self):
        self.user.write('job.yaml', LOAD)
        for value in '1.20', 'latest', '1.20.x', '[1.20.2]', '1.20.2.1':
            text = self.screen('run', 'job.yaml', f'--set=flink-release={value}', codes=(2,))
            self.assertIn('must be a patch release', text)
        self.user.write('job.yaml', f'{LOAD}profile: flink-2.3\nflink-release: 1.20.6\n')
        self.assertIn('needs the profile flink-1.20', self.screen('run', 'job.yaml', codes=(2,)))


class ForwardEdge(ReleaseCase):
    def result(self, job, tag, options=RECOVERING):
        self.user.write('job.yaml', job)
        self.user.write('app.yaml', deployment(tag, options))
        return self.ending('--config=app.yaml')

    def test_a_single_input_keeps_its_rows_from_1_20_6(self):
        for job in COPY, KEYED:
            for tag, expected in (('1.20.5', 'FORWARD-EDGE'), ('1.20', 'FORWARD-EDGE'),
                                  ('1.20.6', 'finished'), ('2.4.0', 'finished')):
                self.assertEqual(self.result(job, tag), expected, tag)

    def test_the_recovery_still_fails_on_1_20_6(self):
        without = RECOVERING.replace('type: exponential-delay', 'type: none')
        self.result(KEYED, '1.20.6', without)
        self.assertEqual(self.outcome('job.yaml', '--config=app.yaml'), 'FAILED')
        self.assertIn('FORWARD-EDGE', self.rules(files('app.yaml')))

    def test_a_second_input_loses_rows_on_every_release(self):
        for tag in '1.20.5', '1.20.6', '2.3.0', '2.4.0':
            self.assertEqual(self.result(UNION, tag), 'FORWARD-EDGE', tag)


class Profile(ReleaseCase):
    def test_flink_2_4_recovers_like_2_3(self):
        self.user.write('job.yaml', LOAD + 'faults: [{at: 15 min, kill: jobmanager}]\n')
        results = []
        for tag in '2.3.0', '2.4.0':
            self.user.write('app.yaml', deployment(tag, RECOVERING))
            done = self.user.run('lint', 'job.yaml', files('app.yaml'), codes=(0, 1))
            self.assertNotIn('is newer than', done.stderr)
            results.append(self.user.json('run', 'job.yaml', '--config=app.yaml'))
        self.assertEqual(results[0]['failovers'], results[1]['failovers'])
        self.assertGreater(results[1]['failovers'][0]['finished_recovered'], 0)
        self.screen('run', 'job.yaml', '--set=profile=flink-2.4', codes=(0,))


if __name__ == '__main__':
    unittest.main(verbosity=2)
