#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which runs have wrong output. Usage: test_wrong_output.py RECOUP"""
import contextlib
import json
import pathlib
import sqlite3
import subprocess
import sys
import tempfile
import unittest

RECOUP = sys.argv.pop(1)
JOB = '''version: 1
name: writer
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 2, duration: 5 min}
    - {name: write, parallelism: 2, duration: 5 min, inputs: [read], sink: %s}
cluster: {workers: 2, slots: 1}
config: {restart-strategy.type: %s}
faults: [{at: %s, kill: taskmanager}]
'''


class WrongOutput(unittest.TestCase):
    def result(self, sink, strategy, at):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / 'job.yaml').write_text(JOB % (sink, strategy, at), encoding='utf-8')
            done = subprocess.run([RECOUP, 'run', 'job.yaml', '--format', 'json', '--db', 'r.db'],
                                  cwd=folder, capture_output=True, text=True, check=False)
            job = json.loads(done.stdout)['job']
            with contextlib.closing(sqlite3.connect(folder / 'r.db')) as database:
                rows = database.execute('SELECT job_outcome, job_wrong_output FROM run').fetchall()
        self.assertEqual(rows, [(job['outcome'], job['wrong_output'])])
        return rows[0]

    def test_a_retry_duplicates_rows(self):
        self.assertEqual(self.result('kafka', 'exponential-delay', '7 min'), ('wrong-output', 1))

    def test_a_failed_job_leaves_rows_that_its_resubmission_repeats(self):
        self.assertEqual(self.result('kafka', 'none', '7 min'), ('failed', 1))

    def test_a_failure_before_the_first_row_leaves_none(self):
        self.assertEqual(self.result('kafka', 'none', '2 min'), ('failed', 0))

    def test_a_sink_with_transactions_leaves_none(self):
        self.assertEqual(self.result('sql-filesystem', 'none', '7 min'), ('failed', 0))


if __name__ == '__main__':
    unittest.main()
