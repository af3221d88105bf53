#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice does not harm a job that never fails, and `check` accepts what it writes."""
import pathlib
import re
import sys
import unittest

import wording
from support import HA, RECOVERY, SAFE, Case, unwrapped

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / 'bench'))


HA_TYPE = 'high-availability.type'
V2_SINK = '-Dtable.exec.iceberg.use-v2-sink=true'
KUBERNETES_HA = f'-D{HA_TYPE}=kubernetes -Dhigh-availability.storageDir=s3://b/ha'
SQL_PARALLELISM = 'table.exec.resource.default-parallelism'
DEPLOYMENT = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: tables}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    execution.runtime-mode: BATCH
    state.checkpoints.dir: s3://lake/checkpoints
    table.exec.iceberg.use-v2-sink: "true"
  job: {jarURI: "local:///runner.jar", upgradeMode: stateless}
"""
APPLICATION = """execution.target: kubernetes-application
kubernetes.container.image.ref: flink:1.20.1
execution.runtime-mode: BATCH
state.checkpoints.dir: s3://lake/checkpoints
"""
JOB_ID = '$internal.pipeline.job-id'
ID = 'ab' * 16
# The tables of these scripts are unknown, which would hold high availability back too.
ANY_SINK = '\n-- recoup: allow SINK-TWICE until 2099-01-01, they upsert\n'
TWO_INSERTS = 'INSERT INTO a SELECT * FROM s;\nINSERT INTO b SELECT * FROM a;\n'
ADAPTIVE = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: read, parallelism: 8, duration: 5 min, output: 1 gb}
    - {name: sum, parallelism: auto, recorded-parallelism: 8, duration: 5 min,
       inputs: [{from: read}]}
"""
SKEW = """version: 1
name: skew
profile: flink-1.20
cluster: {workers: 4, slots: 4}
job:
  stages:
    - {name: a, parallelism: 4, duration: 10 min}
    - {name: w, parallelism: 4, duration: {values: [[3, 1 min], 5 min]}, inputs: [{from: a}]}
    - {name: c, parallelism: 4, duration: 200 ms, commits: true,
       inputs: [{from: w, exchange: pointwise}]}
    - {name: b, parallelism: 12, duration: {values: [[11, 1 min], 40 min]}}
"""
# Without restarts, the advice for that job would be a decision.
RESTARTING = {**HA, RECOVERY: 'true', 'restart-strategy.type': 'exponential-delay'}
FILE_SINK = """version: 1
name: job
config-file: config.yaml
cluster: {workers: 4, slots: 4}
job:
  stages:
    - {name: read, parallelism: 32, duration: {lognormal: {median: 8 min, sigma: 0.3}},
       source: {connector: filesystem, splits: 320}}
    - {name: write, parallelism: 16, duration: {lognormal: {median: 4 min, sigma: 0.2}},
       inputs: [{from: read}]}
    - {name: commit, parallelism: 16, duration: 5 s, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
"""


def lines(options):
    return ''.join(f'{key}: {value}\n' for key, value in options.items())


def deployment(options, version='v1_20'):
    added = ''.join(f'    {key}: "{value}"\n' for key, value in options.items())
    return DEPLOYMENT.replace('v1_20', version).replace('  job:', f'{added}  job:')


def script(target, *options):
    return (f'#!/bin/sh\nflink run-application -t {target}-application '
            f'-Dexecution.runtime-mode=BATCH {" ".join(options)} local:///load.jar\n')


class Advising(Case):
    def advise(self, config, *more, codes=(0,)):
        return self.user.run('advise', 'job.yaml', '--config', config, '--no-tune', '--runs', '10',
                             *more, codes=codes)

    def advice(self, config, *more):
        return self.user.json('advise', 'job.yaml', '--config', config, '--no-tune', *more)

    def options(self, config, *more):
        return {line['key']: line['value'] for line in self.advice(config, *more)['lines']}

    def severity(self, rule, *files):
        return self.user.lint(*files).get(rule, {}).get('severity')


class JobId(Advising):
    def test_high_availability_is_held_back_for_a_sink_that_drops_later_runs(self):
        self.user.write('run.sh', script('kubernetes', '-Dkubernetes.cluster-id=load', V2_SINK))
        wording.check('JOB-ID holds high availability back, and has a remedy',
                      wording.opening(self.advise('run.sh').stdout))
        self.assertNotIn(HA_TYPE, self.options('run.sh'))
        self.assertEqual(self.user.lint('run.sh')['NO-HA']['held_by'], 'JOB-ID')

    def test_the_scenario_can_show_the_sink(self):
        self.user.write('run.sh', script('kubernetes', '-Dkubernetes.cluster-id=load'))
        self.assertIn(HA_TYPE, self.options('run.sh'))
        self.assertIn('(JOB-ID)', self.advise('run.sh').stdout)
        self.assertNotIn(HA_TYPE, self.options('run.sh', '--set', 'job.stages.sum.sink=iceberg'))

    def test_a_new_cluster_id_or_a_suppression_releases_the_fix(self):
        for name, text in {
            'drawn.sh': script('kubernetes', V2_SINK),
            'yarn.sh': script('yarn', V2_SINK),
            'allowed.sh': script('kubernetes', '-Dkubernetes.cluster-id=load', V2_SINK)
            + '# recoup: allow JOB-ID until 2099-01-01, each run has its own table\n',
            'operator.yaml': DEPLOYMENT,
        }.items():
            advice = self.advice(self.user.write(name, text))
            (line,) = (line for line in advice['lines'] if line['key'] == HA_TYPE)
            self.assertNotIn('JOB-ID', line['cost'], name)

    def test_a_variable_need_not_give_each_run_a_new_id(self):
        self.user.write('run.sh', script('kubernetes', '-Dkubernetes.cluster-id=a-$RUN', V2_SINK))
        self.assertEqual(self.user.lint('run.sh')['NO-HA']['held_by'], 'JOB-ID')

    def test_existing_high_availability_is_reported(self):
        fixed = f'-Dkubernetes.cluster-id=load {KUBERNETES_HA}'
        for options, severity in [
                (fixed, 'note'), (f'{fixed} {V2_SINK}', 'warning'),
                (f'{fixed} -Djob-result-store.delete-on-commit=false', 'warning')]:
            self.user.write('run.sh', script('kubernetes', options))
            self.assertEqual(self.severity('JOB-ID', 'run.sh'), severity)
            screen = self.advise('run.sh').stdout
            self.assertIn('JOB-ID', screen)
            self.assertEqual('JOB-ID' in wording.opening(screen), severity == 'warning')

    def test_an_id_that_the_user_sets_wins(self):
        sink = APPLICATION + 'table.exec.iceberg.use-v2-sink: true\n'
        cluster = sink + lines({**HA, 'cluster.id': ID})
        start = f'#!/bin/sh\nstandalone-job.sh start {V2_SINK} --job-id'
        for name, text, severity in [
                ('a.yaml', deployment({**HA, JOB_ID: ID}), 'warning'),
                ('a.yaml', deployment({**HA, JOB_ID: ID}).replace('"true"', '"false"'), 'note'),
                ('a.yaml', deployment({**HA, 'cluster.id': ID}, 'v2_3'), None),
                ('a.yaml', sink + lines({JOB_ID: ID}), 'warning'),
                ('a.yaml', cluster, None),
                ('a.yaml', cluster.replace('1.20.1', '2.3.0'), 'warning'),
                ('a.sh', f'{start} {ID}\n', 'warning'),
                ('a.sh', f'{start} $RUN {KUBERNETES_HA}\n', 'warning')]:
            self.assertEqual(self.severity('JOB-ID', self.user.write(name, text)), severity, text)

    def test_the_operator_lets_the_user_delete_results(self):
        key = 'job-result-store.delete-on-commit'
        for options, severity in ({}, None), ({key: 'true'}, 'warning'):
            self.user.write('a.yaml', deployment({**HA, **options}))
            self.assertEqual(self.severity('RUNS-AGAIN', 'a.yaml'), severity)

    def test_yarn_warns_of_any_cluster_id_but_its_own(self):
        for value, severity in ('nightly', 'warning'), ('application_17_0001', None):
            self.user.write('config.yaml', lines({**HA, 'execution.target': 'yarn-application',
                                                  'high-availability.cluster-id': value}))
            self.assertEqual(self.severity('JOB-ID', 'config.yaml'), severity)
            self.user.run('lint', '--config', 'config.yaml')


class SeveralJobs(Advising):
    def setUp(self):
        super().setUp()
        self.user.write('app.yaml', APPLICATION)

    def test_the_script_decides(self):
        insert = 'INSERT INTO a SELECT 1;'
        for text, is_held in [
                (TWO_INSERTS, True),
                (f"SET 'table.dml-sync' = 'true'; CREATE TABLE b AS SELECT 1; {insert}", True),
                (f'EXECUTE STATEMENT SET BEGIN {insert} {insert} END; {insert}', True),
                (f'EXECUTE STATEMENT SET BEGIN {insert} {insert} END;', False),
                (f'begin statement set; {insert} {insert} end;', False),
                (f'{insert} -- {insert}\n/* {insert} */', False)]:
            self.user.write('steps.sql', text + ANY_SINK)
            self.assertEqual(HA_TYPE not in self.options('app.yaml', '--overlay', 'steps.sql'),
                             is_held, text)

    def test_the_written_comment_says_what_to_check_and_lint_finds_it(self):
        self.advise('app.yaml', '--write')
        self.assertRegex(self.user.read('app.yaml'), r'# Check that an application submits only '
                         rf'one job \(ONE-EXECUTE\)\.\n{HA_TYPE}')
        self.user.write('steps.sql', TWO_INSERTS)
        finding = self.user.lint('app.yaml', 'steps.sql')['ONE-EXECUTE']
        self.assertEqual((finding['severity'], finding['file'], finding['line']),
                         ('error', 'steps.sql', 2))

    def test_other_limits_do_not_hold_high_availability_back(self):
        key = 'execution.submit-failed-job-on-application-error'
        self.user.write('steps.sql', TWO_INSERTS + ANY_SINK)
        for text in (DEPLOYMENT, deployment({}, 'v2_3'), deployment({key: 'false'}, 'v2_3'),
                     APPLICATION + lines({JOB_ID: ID})):
            self.user.write('app.yaml', text)
            screen = self.advise('app.yaml', '--overlay', 'steps.sql').stdout
            self.assertIn('ONE-EXECUTE', wording.opening(screen))
            self.assertIn(f'{HA_TYPE}:', screen)

    def test_flink_2_3_limits_only_scripts(self):
        self.user.write('app.yaml', APPLICATION.replace('1.20.1', '2.3.0'))
        self.user.write('steps.sql', TWO_INSERTS)
        self.assertIsNone(self.severity('ONE-EXECUTE', 'app.yaml', 'steps.sql'))
        self.assertNotIn(HA_TYPE, self.options('app.yaml', '--overlay', 'steps.sql'))
        screen = self.advise('app.yaml').stdout
        self.assertIn(HA_TYPE, screen)
        self.assertNotIn('ONE-EXECUTE', screen)


class ScriptOptions(Advising):
    def test_a_script_cannot_set_what_is_read_at_startup(self):
        options = {**HA, 'env.java.opts.jobmanager': '-Xrs', 'pekko.ask.timeout': '1 min',
                   'execution.batch.adaptive.auto-parallelism.max-parallelism': 8,
                   'yarn.application-attempts': 5, 'job-result-store.delete-on-commit': 'false'}
        self.user.write('a.sql', ''.join(f"SET '{key}' = '{value}';\n" for key, value in
                                         {**options, RECOVERY: 'true'}.items()) + 'SELECT 1;\n')
        for text in DEPLOYMENT, APPLICATION:
            self.user.write('app.yaml', text)
            self.assertEqual(self.severity('NO-HA', 'app.yaml', 'a.sql'), 'error')
            done = self.advise('app.yaml', '--overlay', 'a.sql', '--write')
            for key in options:
                self.assertIn(f"'{key}' has no effect here", unwrapped(done.stderr))
            for written in HA_TYPE, RECOVERY, '-Xrs':
                self.assertIn(written, self.user.read('app.yaml'))

    def test_an_application_combines_the_options_of_a_restart_strategy(self):
        self.user.write('app.yaml', deployment({'restart-strategy.fixed-delay.attempts': 30}))
        self.user.write('a.sql', "SET 'restart-strategy.type' = 'fixed-delay';\nSELECT 1;\n")
        self.assertFalse({'UNKNOWN-KEY', 'NO-RESTART'} & {*self.user.lint('app.yaml', 'a.sql')})


class SideEffects(Case):
    def test_help_names_them(self):
        for rule, effect in {'STOP': 'kill -3 terminates', 'NO-HA': 'folder of job results',
                             'RECOVERY-OFF': "storage error at the job's start",
                             'TIMEOUTS': 'taskmanager.slot.timeout'}.items():
            self.assertIn(effect, unwrapped(self.user.run('help', rule).stdout))


class SqlParallelism(Advising):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', ADAPTIVE)

    def duration_ns(self, options):
        self.user.write('config.yaml', lines({
            **SAFE, 'execution.batch.adaptive.auto-parallelism.enabled': 'false', **options}))
        return self.user.json('run', 'job.yaml', '--config', 'config.yaml')['job']['makespan_ns']

    def test_it_overrides_the_default_parallelism(self):
        narrow, wide = (self.duration_ns({'parallelism.default': n}) for n in (1, 8))
        self.assertGreater(narrow, 3 * wide)
        self.assertEqual(self.duration_ns({SQL_PARALLELISM: 1, 'parallelism.default': 8}), narrow)
        self.assertEqual(self.duration_ns({SQL_PARALLELISM: -1, 'parallelism.default': 8}), wide)
        self.assertEqual(self.duration_ns({SQL_PARALLELISM: 8}), wide)
        self.assertNotIn('NO-PARALLELISM', self.user.lint('config.yaml'))

    def test_the_fix_for_a_hang_changes_it(self):
        self.user.write('config.yaml', lines({
            **SAFE, 'high-availability.storageDir': 's3://b/ha', SQL_PARALLELISM: 1,
            'execution.batch.adaptive.auto-parallelism.max-parallelism': 8}))
        options = self.options('config.yaml')
        self.assertEqual((options[SQL_PARALLELISM], options['parallelism.default']), ('8', '8'))


class Refusals(Advising):
    def test_a_script_gets_its_advice(self):
        text = script('yarn')
        done = self.advise(self.user.write('run.sh', text), '--write', codes=(2,))
        self.assertIn('-Drestart-strategy.type=exponential-delay', done.stdout)
        self.assertRegex(done.stderr, r'not written: .*in a script.*\n.*placeholder')
        self.assertEqual(self.user.read('run.sh'), text)

    def test_all_obstacles_are_named_once(self):
        text = 'execution.runtime-mode: BATCH\nenv.java.opts.jobmanager: "-Xss2m -Duser.x=y"\n'
        self.user.write('flink-conf.yaml', text)
        errors = self.advise('flink-conf.yaml', '--write', codes=(2,)).stderr
        self.assertEqual(re.findall('not written: .*(double quotes|placeholder)', errors),
                         ['double quotes', 'placeholder'])
        self.assertEqual(self.user.read('flink-conf.yaml'), text)


class Commits(Advising):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', SKEW)
        self.user.write('config.yaml', lines(RESTARTING))

    def test_the_printed_shares_are_those_of_many_runs(self):
        for more in [], ['--set', 'job.stages.b.duration={values: [[11, 1 min], 90 min]}']:
            advice = self.advice('config.yaml', *more)
            row, = (each for each in advice['choices'] if each['verdict'] == 'recommended')
            crash = row['failures']['killed']
            summary = self.user.json(
                'run', 'job.yaml', '--config', 'config.yaml', *more, '--runs', '1000',
                '--failure', 'crash', '--seed', 77,
                *(f'--set=config.{line["key"]}={line["value"]}' for line in advice['lines']))
            self.assertAlmostEqual(crash['wrong_output'] / crash['runs'],
                                   summary['summary']['wrong_output'] / 1000, delta=0.06)

    def test_compaction_is_recommended_only_if_it_helps(self):
        wording.check('Compaction is the first remedy',
                      wording.sentence(self.advise('config.yaml').stdout, 'enableCompact'))
        screen = self.advise('config.yaml', '--set', 'job.stages.b.inputs=[{from: a}]',
                             '--set', 'job.stages.w.duration=5 min').stdout
        self.assertNotIn('is best', screen)


class Checked(Advising):
    CONFIG = {HA_TYPE: 'kubernetes', 'kubernetes.cluster-id': 'batch',
              'high-availability.storageDir': 's3://b/ha', 'restart-strategy.type': 'fixed-delay',
              'restart-strategy.fixed-delay.attempts': 3}

    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', FILE_SINK)

    def test_a_fix_comes_with_the_one_that_prevents_its_failures(self):
        for storage in 's3://b/ha', 'hdfs:///ha':
            self.user.write('config.yaml',
                            lines({**self.CONFIG, 'high-availability.storageDir': storage}))
            advice = self.user.json('advise', 'job.yaml', '--no-tune', '--write')
            self.assertIn('pekko.ask.timeout: 40 s', self.user.read('config.yaml'))
            for each in advice['deaths']:
                before, after = (each[key]['unfinished'] / each[key]['runs']
                                 for key in ('today', 'with_lines'))
                self.assertLessEqual(after, before + 0.03, each['death'])

    def test_the_headline_names_the_most_frequent_problem(self):
        self.user.write('job.yaml', SKEW)
        self.user.write('config.yaml', lines(RESTARTING))
        screen = self.user.run('advise', 'job.yaml', '--config', 'config.yaml', '--no-tune',
                               '--write').stdout
        self.assertRegex(unwrapped(wording.opening(screen)),
                         r'of the runs still finish with duplicate rows.*SINK-TWICE')


if __name__ == '__main__':
    unittest.main()
