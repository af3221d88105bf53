#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""On which TaskManager a subtask runs. Usage: test_placement.py RECOUP"""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

RECOUP = sys.argv.pop(1)
# Both TaskManagers are idle when the second committer starts, at 2 min.
JOB = """version: 1
name: committers
profile: flink-1.20
job:
  stages:
    - {name: write, parallelism: 2, duration: {values: [1 min, 2 min]}}
    - {name: commit, parallelism: 2, duration: {values: [1 s, 5 min]}, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
cluster: {workers: 2, slots: 1}
faults: [{at: 4 min, kill: taskmanager, target: %d}]
"""


class Placement(unittest.TestCase):
    def outcome(self, victim):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'job.yaml')
            path.write_text(JOB % victim, encoding='utf-8')
            done = subprocess.run([RECOUP, 'run', path, '--format', 'json'],
                                  capture_output=True, text=True, check=False)
        return json.loads(done.stdout)['job']['outcome']

    def test_a_committer_runs_on_the_taskmanager_of_its_writer(self):
        self.assertEqual([self.outcome(victim) for victim in (0, 1)], ['finished', 'failed'])


if __name__ == '__main__':
    unittest.main()
