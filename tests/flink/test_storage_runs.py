#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Storage faults against real runs of a job of 165 s."""
import collections
import json
import os
import pathlib
import statistics
import subprocess
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORDS = recorded('settings')
EFFECTS = {'killed': 'kill: master', 'storage-full': 'fail: ENOSPC, for: {for_s} s',
           'storage-frozen': 'freeze: storage, for: {for_s} s'}
Prediction = collections.namedtuple('Prediction', 'outcome duration_s lost_slot_s')


def predict(job, faults, *options):
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', RECORDS / job / f'{job}.yaml', '--config',
         RECORDS / job / 'advised.yaml', '--set', 'master.pid-1=false', '--set',
         f'faults=[{faults}]', '--set', 'storage=posix', '--runs', '200', '--format', 'json',
         *options],
        capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    runs = json.loads(done.stdout)['runs']
    outcome = statistics.mode(run['outcome'] for run in runs)
    means = [statistics.mean(run['metrics'][name] for run in runs if run['outcome'] == outcome)
             for name in ('job_makespan_ns', 'job_lost_work_ns')]
    return Prediction(outcome, means[0] / 1e9, means[1] / 1e9)


class StorageRuns(unittest.TestCase):
    def compare(self, run, predicted, compares_lost_work):
        print(run['job'], run['faults'], run['duration_s'], run.get('lost_slot_s'), predicted)
        self.assertEqual(predicted.outcome, run['outcome'])
        self.assertAlmostEqual(predicted.duration_s / run['duration_s'], 1, delta=0.10)
        if compares_lost_work:
            self.assertAlmostEqual(predicted.lost_slot_s / run['lost_slot_s'], 1, delta=0.25)

    def test_a_full_or_frozen_disk_before_a_crash(self):
        runs = map(json.loads, (RECORDS / 'runs.jsonl').read_text().splitlines())
        runs = [run for run in runs if run.get('volume') and run['faults']]
        self.assertGreaterEqual(len(runs), 4)
        for run in runs:
            faults = ', '.join(f'{{at: {fault["at_s"]} s, '
                               f'{EFFECTS[fault["type"]].format(**fault)}}}'
                               for fault in run['faults'])
            with self.subTest(run=run['run']):
                self.compare(run, predict(run['job'], faults), 'ENOSPC' in faults)

    def test_faults_that_meet_a_new_jobmanager_or_the_end_of_the_job(self):
        runs = json.loads((ROOT / 'validation' / 'flink' / 'storage.json').read_text())['runs']
        for run in runs:
            with self.subTest(faults=run['faults']):
                # A loss of running subtasks alone depends too much on the instant of the crash.
                self.compare(run, predict(run['job'], run['faults'], *run.get('options', [])),
                             run.get('lost_slot_s', 0) > 100)


if __name__ == '__main__':
    unittest.main()
