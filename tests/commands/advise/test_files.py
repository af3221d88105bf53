#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only options that reach Flink count, and advice goes only where Flink reads it."""
import contextlib
import json
import sqlite3
import unittest

import formats
from support import HA, JOB, RECOVERY, SAFE, Case, unwrapped
from user import without_comments

ALL = formats.arguments(SAFE)
BASE = formats.arguments({key: SAFE[key] for key in SAFE if key != RECOVERY})
ON = f'-D{RECOVERY}=true'
RUN = 'flink run-application -t yarn-application'
YARN = ' '.join(f'-yD {key}={value}' for key, value in SAFE.items())


class Scripts(Case):
    def script(self, text):
        return self.recovered('s.sh', f'#!/bin/bash\n{text}\n')

    def test_options_that_flink_reads(self):
        for text in (f'{RUN} {ALL} a.jar --day 1',
                     f'$FLINK_HOME/bin/flink run -d -c a.B -p 4 --target=yarn-per-job {ALL} a.jar',
                     f'flink run -m yarn-cluster -ynm x {YARN} a.jar',
                     f'flink run -Dexecution.target=yarn-per-job {ALL} a.jar',
                     f'{RUN} {BASE} -py job.py {ON} --day 1',
                     f'{RUN} {BASE} \\\r\n  -D "{RECOVERY}=true" "$JAR" "$@"\r',
                     f'A="{BASE}"\nA="$A {ON}"\n{RUN} $A a.jar',
                     f'A=({BASE} # a comment\n)\nA+=({ON})\n{RUN} "${{A[@]}}" a.jar',
                     f'export R=true\n{RUN} {BASE} -D{RECOVERY}=${{R}} a.jar',
                     f'main() {{\n  local A="{ALL}"\n  {RUN} $A a.jar 2>&1 | tee log\n}}',
                     f'if ! {RUN} {ALL} a.jar; then echo "flink run failed"; fi',
                     f'OUT="$({RUN} {ALL} a.jar)"\necho "$OUT"',
                     f'ssh edge "{RUN} {ALL} a.jar"',
                     f'ssh edge <<END\n{RUN} {ALL} a.jar\nEND',
                     f"cat <<END\nIt's for: flink run a.jar\nEND\n{RUN} {ALL} a.jar",
                     f'{RUN} {ALL} -Dhigh-availability.storageDir=hdfs:///ha/$USER a.jar',
                     f'yarn-session.sh -d -t lib {ALL}\nflink run a.jar'):
            with self.subTest(text):
                self.assertEqual(self.script(text), 4)
                self.assertIsNone(self.missing('s.sh'))

    def test_options_that_flink_ignores(self):
        for text, warning in ((f'{RUN} {BASE} a.jar {ON}', 'after the JAR'),
                              (f'{RUN} {BASE} "$JOB_JAR" {ON}', 'after the JAR'),
                              (f'{RUN} {BASE} -py job.py --day 1 {ON}', 'argument of the program'),
                              (f'{RUN} {BASE} -yD {RECOVERY}=true a.jar', 'write -D'),
                              (f'flink run -m yarn-cluster {YARN.replace("=true", "=false")} {ON} '
                               'a.jar', 'write -yD'),
                              (f'mvn {ON} package\n{RUN} {BASE} a.jar', "'mvn' are skipped"),
                              (f'# {ON}\necho {ON}\nB="{ON}"\n{RUN} {BASE} a.jar', '')):
            with self.subTest(text):
                self.assertEqual(self.script(text), 0)
                self.assertIn(warning, self.warnings('s.sh'))
                run = self.user.run('run', 'job.yaml', '--config', 's.sh')
                self.assertLessEqual(run.stderr.count('Flink ignores'), 1)

    def test_a_running_cluster_ignores_cluster_options(self):
        for target in ('-m host:8081', '-t remote', '-Dexecution.target=remote', '',
                       '-t kubernetes-session', '--jobmanager=$JM'):
            with self.subTest(target):
                self.assertEqual(self.script(f'flink run {target} {ALL} a.jar'), 'FAILED')
                self.assertEqual(self.missing('s.sh'), 'the options of the running cluster')
        screen = self.screen('s.sh')
        self.assertIn("Add to the cluster's config.yaml:\nhigh-availability.type",
                      without_comments(screen))
        self.assertNotIn('-Dhigh-availability', screen)
        self.assertIn('--config URL', unwrapped(screen.split('\n\n')[0]))
        self.assertIn('--config URL', self.user.run('sweep', 'job.yaml', '--config', 's.sh',
                                                    '--runs', '2', '--vary', 'min-pause=0s').stderr)
        self.user.write('config.yaml', formats.flat(SAFE))
        result = self.user.json('run', 'job.yaml', '--config', 'config.yaml', '--overlay', 's.sh')
        self.assertEqual(result['incomplete'], [])

    def test_what_a_script_does_not_show(self):
        for text, missing in ((f'. ./env.sh\n{RUN} $HA a.jar', '${HA}'),
                              (f'{RUN} "$@"', '${@}'),
                              (f'{RUN} $(cat options) a.jar', 'cat_options'),
                              (f'{RUN} {{{{ params.options }}}} a.jar', 'template'),
                              (f'A=x\nif [ "$P" ]; then A="{ALL}"; fi\n{RUN} $A a.jar', '${A}'),
                              (f'[ "$P" ] && A="{ALL}"\n{RUN} $A a.jar', '${A}'),
                              (f'export FLINK_CONF_DIR=/etc/x\n{RUN} a.jar', 'config.yaml'),
                              (f'echo "a: b" >> conf/config.yaml\n{RUN} a.jar', 'config.yaml'),
                              (f'{RUN} -Dpipeline.name="a {ALL} a.jar', 'never closed'),
                              (f'ssh h "{RUN} -Dpipeline.name=\'a {ALL} a.jar"', 'never closed'),
                              ('flink run -t "$TARGET" -Dpipeline.name=a a.jar', '${TARGET}'),
                              ('./submit-job -Dpipeline.name=a', 'submit-job')):
            with self.subTest(text):
                self.script(text)
                self.assertIn(missing, self.missing('s.sh'))
                self.assertEqual(self.errors('s.sh'), set())
        for command in (('run',), ('run', '--runs', '3')):
            screen = self.user.run(*command, 'job.yaml', '--config', 's.sh', codes=(0, 1)).stdout
            self.assertIn('configuration is incomplete', unwrapped(screen.split('\n\n')[0]))
        self.assertIn("Add to the cluster's config.yaml", self.screen('s.sh'))

    def test_each_submission_has_its_own_options(self):
        self.user.write('s.sh', f'{RUN} {ALL} lib/load.jar && {RUN} {BASE} lib/sum.jar\n'
                                f'# recoup: allow NO-HA until 2099-01-01, it takes a minute\n'
                                f'{RUN} -Dyarn.application.name=mail x.jar\n')
        self.assertEqual([self.recovered(f's.sh#{name}') for name in ('load', 'sum', 'mail', 2)],
                         [4, 0, 'FAILED', 0])
        self.assertIn('s.sh#load', self.user.run('run', 'job.yaml', '--config', 's.sh',
                                                 codes=(2,)).stderr)
        self.assertEqual(len(self.user.json('lint', 's.sh')['configurations']), 3)
        self.assertEqual(self.user.run('lint', 's.sh#mail').stdout.count('accepted NO-HA'), 1)
        self.assertIn("no configuration 'x'", self.user.run('lint', 's.sh#x', codes=(2,)).stderr)

    def test_an_unnamed_submission_is_selected_by_number(self):
        self.assertEqual(self.script(f'{RUN} {ALL} a.jar'), 4)
        error = self.user.run('run', 'job.yaml', '--config', 's.sh#x', codes=(2,)).stderr
        self.assertEqual(self.recovered(error.split()[-1]), 4)

    def test_submissions_of_one_jar_have_different_names(self):
        self.user.write('s.sh', f'{RUN} a.jar\n' * 3 + 'flink list -Dyarn.application.id=1\n')
        names = [each['name'] for each in self.user.json('lint', 's.sh')['configurations']]
        self.assertEqual((names, self.warnings('s.sh')), (['a', 'a-2', 'a-3'], ''))

    def test_the_installation_shows_the_version(self):
        self.user.write('s.sh', f'FLINK_HOME=/opt/flink-1.18.1\n$FLINK_HOME/bin/{RUN} {ALL} a.jar')
        done = self.user.run('run', 'job.yaml', '--config', 's.sh', codes=(4,))
        self.assertIn('it needs 1.20 or later', done.stderr)

    def test_each_sql_job_has_its_own_options(self):
        self.user.write('a.sql', "SET 'parallelism.default' = '2';\nINSERT INTO a SELECT 1;\n"
                                 "SET 'jobmanager.scheduler' = 'Bad';\n"
                                 "CREATE TABLE b AS SELECT 1;\nSET 'parallelism.default' = '0';\n")
        self.assertEqual([self.errors(f'a.sql#{n}') for n in (1, 2)], [set(), {'BAD-VALUE'}])
        self.assertIn('a.sql:5:1: warning: options that are set after the last job',
                      self.warnings('a.sql'))

    def test_a_long_sql_script_keeps_its_first_options(self):
        jobs = ''.join(f"SET 'pipeline.name' = 'n{i}';\n" + 'INSERT INTO a SELECT 1;\n' * 40
                       for i in range(1000))
        self.user.write('a.sql', f"SET 'jobmanager.scheduler' = 'Bad';\n{jobs}"
                                 "RESET 'jobmanager.scheduler';\nSELECT 1;\n")
        self.assertEqual([self.errors(f'a.sql#{n}') for n in (1000, 1001)], [{'BAD-VALUE'}, set()])

    def test_a_template_of_one_sql_job_is_unknown_in_the_next(self):
        self.user.write('a.sql', "SET 'restart-strategy.type' = '${TYPE}';\nSELECT 1;\n"
                                 "SET 'pipeline.name' = 'b';\nSELECT 2;\n")
        for number in 1, 2:
            lines = self.user.json('advise', '--config', f'a.sql#{number}')['lines']
            self.assertNotIn('restart-strategy.type', [line['key'] for line in lines])

    def test_pasted_advice_uses_the_flag_that_works(self):
        for command, flag in ((f'{RUN} -Dpipeline.name=a', '-D'),
                              ('flink run -m yarn-cluster -yD pipeline.name=a', '-yD ')):
            with self.subTest(command):
                self.assertEqual(self.script(f'{command} a.jar'), 'FAILED')
                screen = self.screen('s.sh')
                self.assertIn(f'to s.sh:2, before the JAR:\n{flag}high-availability', screen)
                self.user.paste(screen, 's.sh')
                self.assertEqual(self.recovered('s.sh'), 4)
                self.assertEqual(self.warnings('s.sh'), '')

    def shutdown_is_a_crash(self):
        stopped, killed = (self.user.json('run', 'job.yaml', '--config', 's.sh', '--failure', name)
                           for name in ('stopped', 'killed'))
        return stopped['job'] == killed['job']

    def test_start_scripts_ignore_jvm_options(self):
        xrs = '-Denv.java.opts.jobmanager=-Xrs'
        self.script(f'{RUN} {ALL} {xrs} a.jar')
        self.assertTrue(self.shutdown_is_a_crash())
        for command in ('bin/standalone-job.sh start', 'bin/jobmanager.sh start -D rest.port=1'):
            with self.subTest(command):
                self.script(f'{command} {ALL} {xrs}')
                self.assertFalse(self.shutdown_is_a_crash())
                self.assertIn('JVM options only from config.yaml', self.warnings('s.sh'))
                screen = self.screen('s.sh')
                self.assertIn("config.yaml:\nenv.java.opts.jobmanager: -Xrs\n",
                              without_comments(screen))
                self.assertNotIn(xrs, screen)

    def test_xrs_is_advised_in_addition_to_other_jvm_options(self):
        self.script(f'{RUN} {ALL} -Denv.java.opts.jobmanager="-Xss1m -Dkey=hunter2" a.jar')
        self.assertFalse(self.shutdown_is_a_crash())
        screen = self.screen('s.sh')
        self.assertIn('-Denv.java.default-opts.jobmanager=-Xrs', screen)
        self.assertNotIn('hunter2', screen)
        self.user.paste(screen, 's.sh')
        self.assertTrue(self.shutdown_is_a_crash())
        self.assertEqual(self.warnings('s.sh'), '')

    def test_variables_cannot_exhaust_memory(self):
        self.user.write('s.sh', 'A=xy\n' + 'A="$A$A"\n' * 60 + f'{RUN} $A a.jar\n')
        self.assertIn('expand to too many', self.user.run('lint', 's.sh', codes=(2,)).stderr)


def compose(options):
    return 'services:\n' + ''.join(
        f'  {role}: {{image: "flink:1.20", command: {role}, restart: always, {options}}}\n'
        for role in ('jobmanager', 'taskmanager'))


class Containers(Case):
    def test_included_files_are_read(self):
        (self.user.folder / 'conf').mkdir()
        self.user.write('conf/config.yaml', formats.flat(SAFE))
        self.user.write('a.env', f'X=1\nFLINK_PROPERTIES="{formats.flat(SAFE)}"\n')
        self.user.write('b.env', f'FLINK_PROPERTIES={json.dumps(formats.flat(SAFE))}\n')
        self.user.write('c.env', 'TAG=1\n')
        for options in ('env_file: a.env', 'env_file: [b.env, {path: ./c.env}]',
                        'volumes: ["./conf/config.yaml:/opt/flink/conf/config.yaml"]',
                        'volumes: [{type: bind, source: ./conf, target: /opt/flink/conf}]'):
            with self.subTest(options):
                self.assertEqual(self.recovered('c.yaml', compose(options)), 4)
                self.assertEqual((self.errors('c.yaml'), self.missing('c.yaml')), (set(), None))
        self.assertEqual(self.recovered('b.env'), 4)

    def test_advice_goes_to_the_included_file_once(self):
        self.user.write('config.yaml', formats.flat(HA))
        self.user.write('c.yaml', compose('volumes: ["./config.yaml:/opt/flink/conf/config.yaml"]'))
        screen = self.screen('c.yaml')
        self.assertNotIn('FLINK_PROPERTIES', screen)
        self.user.paste(screen.split('Add at the end of')[0], 'config.yaml')
        self.assertEqual((self.recovered('c.yaml'), self.errors('c.yaml')), (4, set()))

    def test_an_error_names_the_included_file(self):
        self.user.write('a.env', 'FLINK_PROPERTIES="rest.port: 1\nheartbeat.timeout: soon"\n')
        self.user.write('c.yaml', compose('env_file: a.env'))
        self.assertIn('a.env:2:1:',
                      self.user.run('run', 'job.yaml', '--config', 'c.yaml', codes=(2,)).stderr)

    def test_unreadable_sources_are_named(self):
        pod = formats.pod('jobmanager', '1.20', '%s')
        for text, missing in (
                (compose('env_file: absent.env'), 'absent.env'),
                (compose('volumes: ["settings:/opt/flink/conf"]'), 'settings'),
                (compose('environment: [FLINK_PROPERTIES]'), 'FLINK_PROPERTIES'),
                (compose('environment: {FLINK_PROPERTIES: "${ALL}"}'), 'FLINK_PROPERTIES'),
                (pod % '      envFrom: [{configMapRef: {name: x}}]\n', 'envFrom'),
                (pod % '      env: [{name: FLINK_PROPERTIES, valueFrom: {secretKeyRef: {}}}]\n',
                 'FLINK_PROPERTIES'),
                (pod % '      volumeMounts: [{name: own, mountPath: /opt/flink/conf}]\n'
                       '  volumes: [{name: own, configMap: {name: x}}]\n', 'own')):
            with self.subTest(text):
                self.user.write('c.yaml', text)
                self.assertIn(missing, self.missing('c.yaml'))
                self.assertEqual(self.errors('c.yaml'), set())
                lines = self.user.json('advise', '--config', 'c.yaml')['lines']
                self.assertEqual({line['place'] for line in lines}, {None})

    def test_a_container_follows_the_rules_of_its_command(self):
        job = ('apiVersion: batch/v1\nkind: Job\nspec:\n  backoffLimit: %d\n  template:\n'
               '    spec:\n      containers:\n        - {name: a, image: flink, %s}\n')
        words = ', '.join(BASE.split())
        submit = f'flink run-application -t kubernetes-application {ALL} local:///a.jar'
        for limit, command, recovered in (
                (3, f'args: [standalone-job, --job-classname, a.B, {words}, {ON}, --day, x]', 4),
                (3, f'args: [standalone-job, {words}, --day, x, {ON}]', 0),
                (0, f'command: [sh, -c], args: ["{submit}"]', 4)):
            with self.subTest(command):
                self.assertEqual(self.recovered('job.json.yaml', job % (limit, command)), recovered)


class OtherFiles(Case):
    def places(self, text):
        self.user.write('tool.yaml', text)
        lines = self.user.json('advise', '--config', 'tool.yaml')['lines']
        return {line['place'] for line in lines}

    def test_advice_avoids_unknown_places(self):
        mode = 'execution.runtime-mode: BATCH'
        self.assertEqual(self.places(f'sink: {{type: x}}\njob:\n  a: 1\n  b: 2\n  {mode}\n'),
                         {None})
        self.assertEqual(self.places(f'flink:\n  property:\n    {mode}\n'
                                     '  table:\n    table.exec.mini-batch.size: 5\n'),
                         {'flink.property'})
        self.assertEqual(self.places('extra:\n' + formats.flat(HA, 2)), {None})
        self.assertIn("'extra'", self.missing('tool.yaml'))

    def test_helm_values_fail_for_what_they_enable(self):
        name = self.user.write(*formats.helm_values({**HA, RECOVERY: 'true'}, None))
        self.assertEqual(self.errors(name), {'REG-TWICE', 'WORKER-TIMER'})
        self.assertIn('--config URL', self.user.run('lint', name, codes=(1,)).stdout)
        self.user.write(*formats.helm_values({'parallelism.default': '2'}, None))
        self.assertEqual(self.user.lint(name)['NO-HA']['severity'], 'note')

    def test_terraform_maps_on_one_line(self):
        def resource(name, options):
            pairs = ', '.join(f'"{key}" = "{value}"' for key, value in options.items())
            return f'resource "x" "{name}" {{\n  properties = {{ {pairs} }}\n}}\n'
        text = resource('a', SAFE).replace('"true"', 'true') + f'/* "{RECOVERY}" = false */\n'
        self.assertEqual(self.recovered('main.tf', text), 4)
        self.user.write('main.tf', text + resource('b', HA))
        self.assertEqual([self.recovered(f'main.tf#{name}') for name in 'ab'], [4, 0])

    def test_json_escapes(self):
        name, text = formats.json_manifest({**SAFE, 'pipeline.name': '\U0001f680 \\ud83d'}, '1.20')
        self.assertEqual(self.recovered(name, text), 4)
        scenario = {'version': 1, 'name': 'a', 'about': '\U0001f680', 'cluster': {
            'workers': 1, 'slots': 1}, 'job': {'stages': [
                {'name': 'a', 'parallelism': 1, 'duration': '1 s'}]}}
        self.user.write('a.json', json.dumps(scenario))
        self.assertIn('\U0001f680', self.user.run('lint', 'a.json', '--verbose').stdout)

    def test_python_is_not_read(self):
        self.user.write('dag.py', f'run("""\n{RUN} {ALL} a.jar\n""")\n')
        for command in (('run', 'job.yaml', '--config'), ('lint',)):
            self.assertIn('does not read Python',
                          self.user.run(*command, 'dag.py', codes=(2,)).stderr)


class Versions(Case):
    def setUp(self):
        super().setUp()
        self.user.write(*formats.session(SAFE, '2.1'))
        self.user.write('named.yaml', JOB + 'config-file: flink.yaml\n')

    def profile(self, *arguments):
        done = self.user.run('run', *arguments, '--format', 'json')
        return json.loads(done.stdout)['profile'], 'is for Flink 2.1' in done.stderr

    def test_the_configuration_decides(self):
        self.assertEqual(self.profile('job.yaml', '--config', 'flink.yaml'), ('flink-2.1', False))
        self.assertEqual(self.profile('named.yaml'), ('flink-2.1', True))
        self.assertEqual(self.profile('named.yaml', '--set', 'profile=flink-2.3'),
                         ('flink-2.3', True))
        self.assertEqual(self.profile('named.yaml', '--set', 'profile=hardened'),
                         ('hardened', False))
        self.user.write('bare.yaml', self.user.read('named.yaml').replace('profile:', '#'))
        self.assertEqual(self.profile('bare.yaml'), ('flink-2.1', False))

    def test_check_notices_an_upgrade(self):
        self.user.run('bless', 'named.yaml', '--why', 'First.')
        self.user.run('check', '--strict', 'named.yaml')
        self.user.write(*formats.session(SAFE, '2.2'))
        done = self.user.run('check', '--strict', 'named.yaml', codes=range(1, 8))
        self.assertIn('changed: profile: flink-2.2', done.stdout)

    def test_an_old_version_recovers_nothing(self):
        self.user.write(*formats.session(HA, '1.19'))
        self.assertEqual(self.outcome('named.yaml', '--set', f'{RECOVERY}=true'), 0)

    def test_results_name_the_version(self):
        self.user.run('run', 'named.yaml', '--db', 'a.db')
        self.user.run('sweep', 'named.yaml', '--vary', 'min-pause=0s,3min', '--runs', '2',
                      '--db', 'b.db')
        for name in ('a.db', 'b.db'):
            with contextlib.closing(sqlite3.connect(self.user.folder / name)) as database:
                self.assertEqual(database.execute('SELECT profile FROM run UNION SELECT profile '
                                                  'FROM point').fetchall(), [('flink-2.1',)])
        self.assertNotIn('not available in Flink', self.user.run('recommend', 'b.db').stdout)


if __name__ == '__main__':
    unittest.main()
