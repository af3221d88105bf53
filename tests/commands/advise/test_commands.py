#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands are read as the shell and Flink read them, and get only advice that Flink accepts."""
import json
import os
import subprocess
import unittest

import formats
from support import HA, RECOVERY, SAFE, Case, unwrapped
from user import without_comments

MEMORY, JVM = 'jobmanager.memory.process.size', 'env.java.opts.jobmanager'
RUN = 'flink run-application -t yarn-application'


class Commands(Case):
    def options(self, script, config=None):
        layers = [self.user.write('s.sh', f'#!/bin/bash\n{script}\n')]
        layers[:0] = [self.user.write('c.yaml', formats.flat(config))] if config else []
        self.result = self.user.json('lint', 'job.yaml', f'--set=config-file={json.dumps(layers)}')
        return {each['path'].removeprefix('config.'): each['value']
                for each in self.result['values'] if each['origin'] == 'config'}

    def ignored(self):
        return [each['message'].split("'")[1] for each in self.result['warnings']
                if each['message'].startswith('Flink ignores')]

    def test_jobmanager_sh_gets_separate_flags(self):
        for start in ('start', 'start-foreground host', 'start host 8081 -Drest.port=1'):
            with self.subTest(start):
                self.user.write('s.sh', f'bin/jobmanager.sh {start}\nbin/flink run job.jar\n')
                screen = self.screen('s.sh')
                self.assertIn('s.sh:1, at the end of the command:\n-D high-availability', screen)
                self.user.paste(screen, 's.sh')
                self.assertEqual(self.recovered('s.sh'), 4)

    def test_a_joined_flag_is_taken_for_the_host_or_port(self):
        for name, text, message in (
                ('s.sh', 'bin/jobmanager.sh start -Drest.port=1', 's.sh:1:25: .* host'),
                ('s.sh', 'bin/jobmanager.sh start a -Drest.port=1', 's.sh:1:27: .* port'),
                ('c.yaml', 'services:\n  a: {image: flink, command: jobmanager -Drest.port=1}',
                 'c.yaml:2:.* host')):
            with self.subTest(text):
                done = self.user.run('lint', '--config', self.user.write(name, text), codes=(2,))
                self.assertRegex(done.stderr, f'{message}; write -D and key=value')

    def test_spellings_that_flink_rejects(self):
        for text, message in (('standalone-job.sh start --day 1 -D rest.port 1', '-D key=value'),
                              ('taskmanager.sh start -D rest.port 1', '-D key=value'),
                              ('flink run -m yarn-cluster -yDrest.port=1 a.jar', 'for the JAR'),
                              (f'{RUN} -D rest.port -d a.jar', 'has no value'),
                              ('flink run -yid a -yDrest.port=1 a.jar', 'for the JAR')):
            with self.subTest(text):
                self.user.write('s.sh', f'{text} -Drest.port=2\n')
                self.assertIn(message, self.user.run('lint', '--config', 's.sh', codes=(2,)).stderr)
        self.user.write('a.sql', 'SET restart-strategy.fixed-delay.delay=2 s;\nSELECT 1;\n')
        self.assertIn('spaces but no quotes', self.warnings('a.sql'))

    def test_the_configuration_selects_the_parser(self):
        flags = '-Dheartbeat.timeout=31s -yD heartbeat.interval=2s a.jar'
        for target, command in (('yarn-per-job', 'run -m yarn-cluster'), ('yarn-per-job', 'run'),
                                ('yarn-application', 'run-application -yjm 4096')):
            with self.subTest(command):
                options = self.options(f'flink {command} {flags}', {'execution.target': target})
                self.assertEqual(options.get('heartbeat.timeout'), '31 s')
                self.assertFalse({'heartbeat.interval', MEMORY} & set(options))
                self.assertEqual(self.ignored(), ['heartbeat.interval'])
                lint = self.user.run('lint', '--config', 'c.yaml', '--overlay', 's.sh',
                                     codes=(0, 1)).stderr
                self.assertEqual(lint.count('Flink ignores'), 1)
                self.assertIn("ignores 'heartbeat.interval'", lint)
                lines = self.user.json('advise', '--config', 'c.yaml', '--overlay', 's.sh')['lines']
                self.assertEqual({line['text'][:2] for line in lines}, {'-D'})
        options = self.options('flink run -Dparallelism.default=2 -yD parallelism.default=3 a.jar',
                               {'yarn.application.id': 'application_1_1'})
        self.assertEqual(options['parallelism.default'], '3')

    def test_a_flag_overrides_the_configured_target(self):
        options = self.options('flink run -t remote -Dheartbeat.timeout=31s a.jar',
                               {'execution.target': 'yarn-per-job'})
        self.assertNotIn('heartbeat.timeout', options)

    def test_flags_and_properties(self):
        late = '-Dheartbeat.timeout=31s'
        for script, key, value in (
                (f'{RUN} -p -1 {late} a.jar', 'heartbeat.timeout', '31 s'),
                (f'{RUN} --parallelism -1 a.jar', 'parallelism.default', '-1'),
                (f'{RUN} -p 2 -p 3 -Dparallelism.default=4 a.jar', 'parallelism.default', '2'),
                (f'{RUN} -D heartbeat.timeout 31s a.jar', 'heartbeat.timeout', '31 s'),
                (f'{RUN} -D {JVM} "-Xrs -Xss2m" a.jar', JVM, '-Xrs'),
                (f'{RUN} -D{RECOVERY} a.jar', RECOVERY, 'true'),
                (f'standalone-job.sh start -j a.B -n {late}', 'heartbeat.timeout', '31 s'),
                (f'standalone-job.sh start -j a.B -p 8 {late}', 'heartbeat.timeout', None),
                (f'standalone-job.sh start -d {late}', 'heartbeat.timeout', None),
                (f'flink run -m yarn-cluster -yD {MEMORY}=2g -yjm 4096 a.jar', MEMORY, '2 gb'),
                (f'flink run -m yarn-cluster -yjm 4g -yD {MEMORY}=2g a.jar', MEMORY, '2 gb'),
                ('yarn-session.sh -jm 8192', MEMORY, '8 gb'),
                ('yarn-session.sh -d --jobManagerMemory 3g', MEMORY, '3 gb')):
            with self.subTest(script):
                self.assertEqual(self.options(script).get(key), value)

    def test_variables_have_the_value_that_bash_gives_them(self):
        submit = f'{RUN} -D{RECOVERY}=$ON a.jar'
        known = [f'ON=false\n{text}\n{submit}' for text in (
            'ON=true true', 'A=1 ON=true env true', '( ON=true )', '(cd /; export ON=true; (A=1))',
            'ON=true | true', 'export ON=true A', 'ON=true 2>/dev/null', 'A=1 ON=true',
            '(case a in a) :;; esac; ON=true)', 'f() { ON=true; }; ON=false; true')]
        known += [f'ON=false\nON=true {submit}', f'ON=false\nf() {{ {submit}; }}\nf',
                  f'f() {{ local ON=true; {submit}; }}\nON=false\nf']
        for script in known:
            with self.subTest(script):
                real = subprocess.run(['bash', '-c', 'flink() { echo "${4#*=}"; }\n' + script],
                                      env={'PATH': os.environ['PATH']}, text=True,
                                      capture_output=True, check=True).stdout.strip()
                self.assertEqual(self.options(script)[RECOVERY], real)
        for script in (f'ON=true\nf() {{\n  {submit}\n}}\nON=false\nf',
                       f'function f {{ {submit.replace("$ON", "${ON:-true}")}; }}\nON=false f',
                       f'f() {{ ON=false; }}\nON=true\nf\n{submit}',
                       f'ON=true\nfor i in 1 2; do\n  {submit}\n  ON=false\ndone'):
            with self.subTest(script):
                self.user.write('s.sh', f'#!/bin/bash\n{script}\n')
                done = self.user.run('run', 'job.yaml', '--config=s.sh', codes=(2,))
                self.assertIn(f'the value of {RECOVERY} is unknown', done.stderr)

    def test_other_syntaxes_get_advice_for_config_yaml(self):
        options = {**HA, RECOVERY: 'true', 'taskmanager.registration.timeout': '1min',
                   JVM: '-XX:+UseG1GC'}
        listed = ','.join(f'flink:{key}={value}' for key, value in options.items())
        for name, text in (('dp.sh', f'gcloud dataproc clusters create c --properties={listed}\n'),
                           ('dp.sh', f"gcloud dataproc clusters create --properties '{listed}'\n"),
                           formats.kustomize_patch(options, None)):
            with self.subTest(text):
                screen = without_comments(self.screen(self.user.write(name, text)))
                self.assertRegex(screen, rf'Change the option at {name}:\d, which overrides '
                                 r'config.yaml, to this value:\ntaskmanager.registration.timeout: ')
                self.assertIn("Add to the cluster's config.yaml:\ncluster.registration", screen)
                self.assertNotRegex(screen, 'flink:|op: add|G1GC')
                self.assertIn('instead of the value in line',
                              self.user.run('lint', name, codes=(0, 1)).stdout)
                sets = self.user.paste(screen, name)
                self.assertIn('-XX:+UseG1GC', self.user.read(name))
                again = self.user.json('advise', 'job.yaml', '--config', name, '--no-tune', *sets)
                self.assertEqual(again['lines'], [])

    def test_a_container_gets_no_arguments(self):
        name, text = formats.compose_arguments(HA, '1.20')
        screen = self.screen(self.user.write(name, text))
        self.assertIn('services.jobmanager.FLINK_PROPERTIES', screen)
        self.assertNotIn('\n-D', screen)

    def test_quotes_that_cost_all_jvm_options(self):
        for name, line, is_lost in (
                ('flink-conf.yaml', f'{JVM}: "-Xss2m -Xrs"', True),
                ('flink-conf.yaml', 'env.java.default-opts.jobmanager: "-Xss2m"', True),
                ('config.yaml', f'{JVM}: -Xss2m -Dteam="etl"', True),
                ('config.yaml', f'{JVM}: -Dteam="etl" -Xss2m', False),
                ('config.yaml', f'{JVM}: "-Xss2m"', False)):
            with self.subTest(line):
                warnings = self.warnings(self.user.write(name, formats.flat(HA) + line))
                self.assertEqual('gets no JVM options' in warnings, is_lost)

    def test_an_argument_would_hide_the_jvm_options_of_the_file(self):
        self.user.write('s.sh', f'{RUN} {formats.arguments(SAFE)} a.jar\n')
        self.assertIn('append -Xrs there instead', unwrapped(self.screen('s.sh')))

    def test_a_script_without_options_is_called_a_script(self):
        submit = 'gcloud dataproc jobs submit flink --jar=a.jar --properties'
        for text in (f'{submit}=parallelism.default=2', f'{submit} parallelism.default=2',
                     f'if true\nthen\n  # Note: none.\n  P=$1\nfi\n{submit}="$P"', 'make all'):
            with self.subTest(text):
                name = self.user.write('submit', f'#!/bin/sh\n{text}\n')
                message = unwrapped(self.user.run('lint', '--config', name, codes=(2,)).stderr)
                self.assertIn('this is a shell script', message)
                self.assertEqual('properties of a Dataproc job' in message, submit in text)
                self.assertNotRegex(message, 'valid YAML|no Flink options')

    def test_sql_in_a_script_is_reported_as_unread(self):
        insert = 'INSERT INTO totals SELECT * FROM orders;'
        config = self.user.write('c.yaml', formats.flat({'execution.runtime-mode': 'BATCH'}))
        self.user.write('job.sql', insert)

        def finding(*more):
            result = self.user.json('lint', '--config', config, '--overlay', 's.sh', *more)
            return next(((each['severity'], each['line'])
                         for each in result['configurations'][0]['findings']
                         if each['rule'] == 'SQL-UNREAD'), None)

        for text, expected in (
                (f'sql-client.sh -Dparallelism.default=2 <<EOF\n{insert}\nEOF', ('warning', 3)),
                (f'$CLIENT <<EOF\n{insert.lower()}\nEOF', ('note', 3)),
                (f'sql-client.sh -e "{insert}"', ('warning', 2)),
                (f'sql-client.sh -Dpipeline.name={"n" * 600} -e "{insert}"', ('warning', 2)),
                (f'echo "{insert}" | sql-client.sh', ('warning', 2)),
                (f'psql -c "SELECT 1"\nQ="{insert}"\nflink run a.jar "$Q"', ('note', 3)),
                (f'cat >q.sql <<EOF\n{insert}\nEOF\nsql-client.sh -f q.sql', ('warning', 3)),
                (f'Q="{insert}"\nsql-client.sh -e "$Q"', ('warning', 2)),
                ('sql-client.sh -f job.sql', ('warning', 2)),
                (f'psql <<EOF\n{insert}\nEOF\nflink run a.jar', ('note', 3)),
                (f'# {insert}\necho "Create table"\nflink run a.jar', None)):
            with self.subTest(text):
                self.user.write('s.sh', f'#!/bin/bash\n{text}\n')
                self.assertEqual(finding(), expected)
                has_statements = expected is not None and insert.upper() in text.upper()
                self.assertEqual(finding('--overlay', 'job.sql'),
                                 ('note', expected[1]) if has_statements else None)
                run = self.user.run('run', 'job.yaml', '--config', config, '--overlay', 's.sh',
                                    codes=(0, 1))
                self.assertEqual('does not read SQL' in unwrapped(run.stderr),
                                 has_statements or 'job.sql' in text)

    def test_without_a_job_no_fix_lets_a_sink_duplicate_rows(self):
        config = ('high-availability.type: zookeeper\nhigh-availability.storageDir: hdfs:///ha\n'
                  'high-availability.zookeeper.quorum: zk:2181\n'
                  'execution.batch.job-recovery.enabled: true\n')
        for sink, comment, is_withheld in (
                ("'kafka'", '', True), ("'jdbc'", '', True), ("'paimon'", '', False),
                ("'kafka'", '# recoup: allow SINK-TWICE until 2999-01-01, accepted\n', False)):
            self.user.write('config.yaml', config + comment)
            self.user.write('job.sql', f"CREATE TABLE t (a INT) WITH ('connector' = {sink});\n"
                                       'INSERT INTO t VALUES (1);\n')
            screen = self.user.run('advise', '--config=config.yaml', '--overlay=job.sql').stdout
            self.assertEqual(('Fixes are withheld' in screen, 'restart-strategy.type: ' in screen),
                             (is_withheld, not is_withheld), screen)

    def test_without_a_job_no_fix_brings_the_risk_of_duplicate_rows(self):
        accepted = '# recoup: allow SINK-TWICE until 2999-01-01, accepted\n'
        for option, comment, is_withheld in (('', '', False),
                                             (", 'sink.parallelism' = '2'", '', True),
                                             (", 'sink.parallelism' = '2'", accepted, False)):
            self.user.write('config.yaml', 'execution.runtime-mode: BATCH\n' + comment)
            self.user.write('job.sql',
                            f"CREATE TABLE t (a INT) WITH ('connector' = 'filesystem'{option});\n"
                            'INSERT INTO t VALUES (1);\n')
            screen = self.user.run('advise', '--config=config.yaml', '--overlay=job.sql').stdout
            self.assertEqual(('Fixes are withheld' in screen, 'high-availability.type: ' in screen),
                             (is_withheld, not is_withheld), screen)
            findings = self.user.run('lint', '--config=config.yaml', '--overlay=job.sql',
                                     codes=(1,)).stdout
            self.assertEqual('the fix can add duplicate rows' in unwrapped(findings), is_withheld,
                             findings)

    def test_without_a_job_nothing_is_withheld_if_no_fix_is_left(self):
        self.user.write('config.yaml', 'high-availability.type: zookeeper\n'
                                       'high-availability.storageDir: hdfs:///ha\n'
                                       'high-availability.zookeeper.quorum: zk:2181\n')
        self.user.write('job.sql', "CREATE TABLE t (a INT) WITH ('connector' = 'kafka');\n"
                                   'INSERT INTO t VALUES (1);\n')
        self.user.run('advise', '--config=config.yaml', '--write')
        screen = self.user.run('advise', '--config=config.yaml', '--overlay=job.sql').stdout
        self.assertIn('No change is recommended', screen)

    def test_a_second_kind_of_sink_does_not_hide_duplicate_rows(self):
        self.user.write('config.yaml', 'restart-strategy.type: exponential-delay\n')
        self.user.write('job.sql', "CREATE TABLE f (a INT) WITH ('connector' = 'filesystem');\n"
                                   "CREATE TABLE k (a INT) WITH ('connector' = 'kafka');\n"
                                   'INSERT INTO f VALUES (1);\nINSERT INTO k VALUES (1);\n')
        first = '{name: a, parallelism: 2, duration: 60 s%s}'
        early = '{name: b, parallelism: 2, duration: 1 s, sink: kafka}'
        for stages, is_unknown in ((first % '', True), (first % ', sink: sql-filesystem', False),
                                   (f'{first % ""}, {early}', False)):
            self.user.write('two.yaml', 'version: 1\nname: two\nprofile: flink-1.20\n'
                                        f'job: {{stages: [{stages}]}}\n'
                                        'cluster: {workers: 1, slots: 4}\n')
            done = self.user.run('advise', 'two.yaml', '--config=config.yaml', '--runs=4',
                                 '--overlay=job.sql', '--no-tune', codes=(0, 2))
            self.assertEqual((done.returncode == 2, 'several kinds of sink' in done.stderr),
                             (is_unknown, is_unknown), stages)


if __name__ == '__main__':
    unittest.main()
