#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Timeouts that differ between the JobManager and the TaskManagers.

Usage: test_role_timeouts.py RECOUP
"""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

RECOUP = sys.argv.pop(1)
JOB = """version: 1
name: j
profile: flink-1.20
job: {stages: [{name: a, parallelism: 8, duration: 10 min}]}
cluster: {workers: 2, slots: 1}
"""
COMPOSE = """services:
  jobmanager:
    image: flink:1.20.5
    command: jobmanager
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        %s
  taskmanager:
    image: flink:1.20.5
    command: taskmanager
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        %s
"""
SOURCE = '--set=job.stages.a.source={connector: filesystem, splits: 4000}'
JOBMANAGER_PAUSE = '--fault={at: 5 min, freeze: jobmanager, for: 20 s}'
ASK = 'pekko.ask.timeout: 60 s'
HEARTBEAT = 'heartbeat.timeout: 5 min'


def ask_timeouts(node):
    """The process and value of each pekko.ask.timeout that a JSON answer sets."""
    if isinstance(node, dict) and node.get('key') == 'pekko.ask.timeout':
        yield from ((process, node['value']) for process in node['where'])
    elif isinstance(node, (dict, list)):
        for child in node.values() if isinstance(node, dict) else node:
            yield from ask_timeouts(child)


class Roles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / 'j.yaml').write_text(JOB, encoding='utf-8')

    def configure(self, jobmanager='', taskmanager=''):
        (self.folder / 'c.yaml').write_text(COMPOSE % (jobmanager, taskmanager), encoding='utf-8')

    def recoup(self, *arguments):
        done = subprocess.run([RECOUP, *arguments, '--config=c.yaml', '--format=json'],
                              cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def ending(self, *arguments):
        result = self.recoup('run', 'j.yaml', *arguments)
        self.assertEqual(result['findings'], [])
        return result['job']['outcome'], (result['job']['cause'] or {}).get('event')

    def test_a_split_request_uses_the_timeout_of_the_taskmanager(self):
        for option in ASK, ASK.replace('pekko', 'akka'):
            self.configure(jobmanager=option)
            self.assertEqual(self.ending(SOURCE, JOBMANAGER_PAUSE),
                             ('failed', 'split-request-timed-out'))
            self.configure(taskmanager=option)
            self.assertEqual(self.ending(SOURCE, JOBMANAGER_PAUSE), ('finished', None))

    def test_a_deployment_uses_the_timeout_of_the_jobmanager(self):
        # The second TaskManager is idle when its node is lost, and gets a subtask at 10 min.
        words = ('--set=job.stages=[{name: a, parallelism: 1, duration: 10 min}, '
                 '{name: b, parallelism: 2, duration: 10 min, inputs: [a]}]',
                 '--set=heartbeat.timeout=5 min',
                 '--fault={at: 9 min, node-loss: taskmanager, target: 1}')
        for roles, waited_s in ((ASK, ''), 60), (('', ASK), 10), ((ASK, ASK), 60):
            self.configure(*roles)
            job = self.recoup('run', 'j.yaml', *words)['job']
            self.assertAlmostEqual(job['makespan_ns'] / 1e9, 600 + waited_s, delta=2, msg=roles)

    def test_lint_raises_a_timeout_that_only_the_jobmanager_has(self):
        for roles, expected in (((ASK, ''), [('taskmanager', '1 min')]), (('', ASK), []),
                                ((ASK, ASK), []), (('', ''), [])):
            self.configure(*roles)
            self.assertEqual(list(ask_timeouts(self.recoup('lint'))), expected, roles)

    def test_the_advice_raises_only_the_roles_that_need_it(self):
        for roles, raised in (((ASK, ''), ['taskmanager']), (('', ASK), ['jobmanager']),
                              (('', ''), ['jobmanager', 'taskmanager']), ((ASK, ASK), [])):
            self.configure(*roles)
            advice = self.recoup('advise', 'j.yaml', '--no-tune')
            self.assertEqual(list(ask_timeouts(advice['lines'])),
                             [(role, '40 s') for role in raised], roles)

    def test_a_paused_taskmanager_fails_by_the_shorter_heartbeat_timeout(self):
        pause = '--fault={at: 5 min, freeze: taskmanager, for: 2 min}'
        for roles in (HEARTBEAT, ''), ('', HEARTBEAT):
            self.configure(*roles)
            self.assertEqual(self.ending(pause), ('failed', 'taskmanager-paused'), roles)
        self.configure(HEARTBEAT, HEARTBEAT)
        self.assertEqual(self.ending(pause), ('finished', None))

    def test_its_own_timeout_acts_only_when_it_resumes(self):
        self.configure(jobmanager=HEARTBEAT)
        pause = '--fault={at: 5 min, freeze: taskmanager, for: %s}'
        self.assertEqual(self.ending(pause % '30 s'), ('finished', None))
        job = self.recoup('run', 'j.yaml', pause % '2 min')['job']
        self.assertAlmostEqual(job['makespan_ns'] / 1e9, 7 * 60, delta=1)
        self.assertEqual(self.ending(pause % '2 min',
                                     '--set=config.restart-strategy.type=exponential-delay'),
                         ('finished', None))


if __name__ == '__main__':
    unittest.main()
