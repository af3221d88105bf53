# SPDX-License-Identifier: GPL-3.0-or-later
"""A test case that runs recoup in a folder of its own. The program is the first argument."""
import contextlib
import json
import os
import pathlib
import sqlite3
import subprocess
import sys
import tempfile
import unittest

RECOUP = os.path.abspath(sys.argv[1])
FULL = os.environ.get('RECOUP_FULL_SAMPLES') == '1'
# A cluster without open known issues, so that a sweep has no fixes to add.
ADVISED = {'high-availability.type': 'zookeeper', 'high-availability.storageDir': 'hdfs:///ha',
           'high-availability.zookeeper.quorum': 'zk:2181',
           'execution.batch.job-recovery.enabled': 'true', 'env.java.opts.jobmanager': '-Xrs',
           'cluster.registration.initial-timeout': '10 s',
           'taskmanager.registration.timeout': '1 d',
           'resourcemanager.taskmanager-registration.timeout': '5 min',
           'restart-strategy.type': 'exponential-delay',
           'restart-strategy.exponential-delay.attempts-before-reset-backoff': '30'}
# Its key makes a comment.
DUPLICATES = {'# recoup': 'allow SINK-TWICE until 2999-01-01, a test'}


class Workspace(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / '.git').mkdir()
        self.errors = ''
        self.code = None

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def configure(self, options, name='flink.yaml'):
        self.write(name, ''.join(f'{key}: {value}\n' for key, value in options.items()
                                 if value is not None))

    def output(self, *words, codes=(0,)):
        done = subprocess.run([RECOUP, *map(str, words)], cwd=self.folder, text=True, check=False,
                              capture_output=True, env={**os.environ, 'GITHUB_ACTIONS': 'false'})
        self.assertIn(done.returncode, codes, f'{words}\n{done.stdout}{done.stderr}')
        self.code = done.returncode
        self.errors = ' '.join(done.stderr.split())
        return done.stdout

    def recoup(self, *words, codes=(0,)):
        """The standard output as one line."""
        return ' '.join(self.output(*words, codes=codes).split())

    def json(self, *words, codes=(0,)):
        return json.loads(self.output(*words, '--format', 'json', codes=codes))

    def sql(self, database, query):
        with contextlib.closing(sqlite3.connect(self.folder / database)) as connection:
            with connection:
                return connection.execute(query).fetchall()


def main():
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)
