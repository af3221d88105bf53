# SPDX-License-Identifier: GPL-3.0-or-later
"""No command passes a job on a guess at its script, release, parallelism or restart policy."""
import unittest

from outputs import HEALTHY, INTO, JOB, KEY, OutputCase, catalog, table


class Scripts(OutputCase):
    def submit(self, command, *scripts):
        self.given(table('jdbc', key=KEY) + INTO,
                   job=JOB.replace('job.sql]', f'go.sh, {", ".join(scripts)}]'))
        self.user.write('init.sql', "SET 'execution.runtime-mode' = 'batch';")
        self.user.write('go.sh', f'#!/bin/sh\n{command}\n')

    def test_each_script_needs_its_own_overlay(self):
        both = 'init.sql', 'job.sql'
        for command, scripts, code in (
                ('sql-client.sh -i init.sql -f /opt/job.sql', both, 0),
                ('sql-client.sh -i init.sql -f job.sql', ['init.sql'], 4),
                ('sql-client.sh -i init.sql -f job.sql', ['job.sql'], 4),
                ('sql-client.sh -i init.sql -f "$1"', ['init.sql'], 4),
                ('sql-client.sh -i init.sql -f "$1"', both, 0),
                ('sql-client.sh -f job.sql\nsql-client.sh -f other.sql', ['job.sql'], 4),
                ('envsubst <job.sql >/tmp/a.sql\nsql-client.sh -f /tmp/a.sql', ['job.sql'], 0),
                ('flink run runner.jar --sql=other.sql', ['job.sql'], 4),
                ('docker compose run --rm sql-client -f other.sql', ['job.sql'], 4),
                ('docker compose run --rm sql-client -f job.sql', ['job.sql'], 0)):
            with self.subTest(command, scripts=scripts):
                self.submit(command, *scripts)
                self.user.run('run', 'job.yaml', codes=(code,))
                self.assertEqual('SQL-UNREAD' in self.findings(), code == 4)

    def test_check_sees_that_another_script_runs(self):
        self.submit('sql-client.sh -Dparallelism.default=8 -f job.sql', 'job.sql')
        self.user.run('bless', 'job.yaml', '--runs=10', '--why=First.')
        self.submit('sql-client.sh -Dparallelism.default=8 -f other.sql', 'job.sql')
        self.user.run('check', 'job.yaml', codes=(4,))
        self.user.run('check', 'job.yaml', '--changed-since=baselines', codes=(4,))


class ComposeCase(OutputCase):
    def compose(self, master='restart: on-failure', workers='restart: always', more='',
                image='flink:1.20.5', job=JOB, script=''):
        self.given(script, job=job)
        options = ''.join(f'    {key}: {value}\n' for key, value in HEALTHY.items())
        services = (('jobmanager', master), ('taskmanager', workers), ('jobmanager2', more))
        self.user.write('flink.yaml', f'x-env: &env\n  FLINK_PROPERTIES: |\n{options}services:\n'
                        + ''.join(f'  {name}:\n    image: {image}\n    command: {name.strip("2")}\n'
                                  f'    environment: *env\n    {line}\n'
                                  for name, line in services if line))


class Releases(ComposeCase):
    def test_a_record_does_not_fill_a_template(self):
        job = f'# Written by recoup import from an archive.\nflink-release: 1.20.1\n{JOB}'
        script = (catalog('iceberg') + "ADD JAR '/iceberg-flink-runtime-1.20-1.9.1.jar';"
                  "SET 'table.exec.iceberg.use-v2-sink' = 'true';" + INTO)
        for image, is_open in (('flink:${V:-1.20.2}', True), ('flink:1.20.${PATCH}', True),
                               ('${IMAGE}', True), ('${REGISTRY}/flink:1.20.1', False),
                               ('etl:${TAG}', False)):
            with self.subTest(image):
                self.compose(image=image, job=job, script=script)
                self.assertEqual('ICEBERG-EMPTY' in self.findings(), is_open)
                self.assertNotIn('ICEBERG-EMPTY', self.findings('flink-release=1.20.1'))


class Parallelism(OutputCase):
    def test_a_number_does_not_show_who_chose_it(self):
        store = {'high-availability.storageDir': 's3://b/ha', 'parallelism.default': 8}
        key = 'execution.batch.adaptive.auto-parallelism.enabled'
        sql = table('jdbc', key=KEY) + INTO
        unstated = JOB.replace('  fixed-parallelism: true\n', '')
        imported = '# Written by recoup import from a table of tasks.\n' + unstated
        for script, job, is_auto, code in ((sql, unstated, 'true', 4), ('', imported, 'true', 4),
                                           (sql, JOB, 'true', 0), (sql, unstated, 'false', 0),
                                           ('', unstated, 'true', 0)):
            self.given(script, store | {key: is_auto}, job)
            done = self.user.run('run', 'job.yaml', '--runs=10', codes=(code,))
            self.assertEqual('STORE-HANG' in done.stdout + done.stderr, code == 4)


class Restarts(ComposeCase):
    def test_an_open_policy_needs_the_key(self):
        for master, more, key in (('restart: ${POLICY:-no}', '', 'restart=5s'),
                                  ('deploy: {restart_policy: {condition: $C}}', '', 'restart=5s'),
                                  ('extends: {file: base.yaml, service: a}', '', 'restart=5s'),
                                  ('init: true', 'profiles: [ha]', 'standby=true')):
            with self.subTest(master):
                self.compose(master, more=more)
                for command in ['lint', '--config=flink.yaml'], ['run', 'job.yaml']:
                    done = self.user.run(*command, codes=(4,))
                    self.assertIn('NO-SUCCESSOR', done.stdout + done.stderr)
                self.user.run('run', 'job.yaml', f'--set=master.{key}', codes=(0,))

    def test_the_faults_must_stay_within_the_limit(self):
        twice = '--fault={at: 20%, kill: jobmanager}'
        for policy, code in (('restart: on-failure:1', 4), ('restart: on-failure:2', 0),
                             ('deploy: {restart_policy: {max_attempts: 1}}', 4)):
            self.compose(policy)
            self.user.run('run', 'job.yaml', codes=(0,))
            self.user.run('run', 'job.yaml', twice, codes=(code,))

    def test_the_runs_follow_the_policy_of_the_taskmanagers(self):
        job = JOB.replace('workers: 2', 'workers: 1').replace('jobmanager', 'taskmanager')
        for policy, code in (('restart: always', 0), ('restart: "no"', 1), ('init: true', 1),
                             ('restart: $POLICY', 4)):
            with self.subTest(policy):
                self.compose(workers=policy, job=job + 'expect: {outcome: finished}\n')
                self.user.run('run', 'job.yaml', codes=(code,))
                self.user.run('run', 'job.yaml', '--set=cluster.restart=10s', codes=(0,))

    def test_an_override_can_remove_the_policy(self):
        self.compose()
        for value in '!reset null', '!reset', '!reset always':
            self.user.write('over.yaml', f'services:\n  jobmanager:\n    restart: {value}\n')
            done = self.user.run('lint', '--config=flink.yaml', '--overlay=over.yaml', codes=(1,))
            self.assertIn('error NO-SUCCESSOR', done.stdout + done.stderr)


class Mode(OutputCase):
    def test_check_cannot_tell_once_the_job_leaves_batch_mode(self):
        self.given(options={'execution.runtime-mode': 'BATCH'})
        self.user.run('bless', 'job.yaml', '--runs=10', '--why=First.')
        for mode, code in ('batch', 0), ('STREAMING', 4), ('AUTOMATIC', 4), (None, 4):
            self.given(options={'execution.runtime-mode': mode})
            self.user.run('check', 'job.yaml', codes=(code,))


if __name__ == '__main__':
    unittest.main(verbosity=2)
