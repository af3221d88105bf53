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


if __name__ == '__main__':
    unittest.main(verbosity=2)
