# SPDX-License-Identifier: GPL-3.0-or-later
"""A job with one crash, and options with which Flink recovers it."""
import tempfile
import unittest

from user import User

RECOVERY = 'execution.batch.job-recovery.enabled'
HA = {'high-availability.type': 'zookeeper', 'high-availability.zookeeper.quorum': 'zk:2181',
      'high-availability.storageDir': 'hdfs:///ha'}
SAFE = {**HA, RECOVERY: 'true', 'cluster.registration.initial-timeout': '10s',
        'taskmanager.registration.timeout': '1d',
        'resourcemanager.taskmanager-registration.timeout': '5min',
        'pekko.remote-fork-join-executor.parallelism-max': '1'}
JOB = """version: 1
name: job
profile: flink-1.20
job:
  stages:
    - {name: scan, parallelism: 4, duration: 5 min}
    - {name: sum, parallelism: 4, duration: 5 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
faults: [{at: 80%, kill: jobmanager}]
"""


def unwrapped(text):
    return ' '.join(text.split())


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('job.yaml', JOB)

    def outcome(self, *arguments):
        """The number of recovered subtasks, or the state of a job that does not finish."""
        result = self.user.json('run', *arguments)
        if result['job']['state'] != 'FINISHED':
            return result['job']['state']
        return result['failovers'][0]['finished_recovered']

    def recovered(self, name, text=None):
        if text is not None:
            self.user.write(name, text)
        return self.outcome('job.yaml', '--config', name)

    def warnings(self, name):
        return self.user.run('lint', '--config', name, codes=(0, 1)).stderr

    def errors(self, name):
        return {rule for rule, each in self.user.lint(name).items() if each['severity'] == 'error'}

    def missing(self, name):
        result = self.user.json('lint', '--config', name)['configurations'][0]
        return next(iter(result['incomplete']), None)

    def screen(self, name):
        return self.user.run('advise', 'job.yaml', '--config', name, '--no-tune').stdout
