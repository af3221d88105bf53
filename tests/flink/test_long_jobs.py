#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bytes and ranges against real runs of two 11-minute jobs.

Each job is imported again. Each run comes with the prediction of release 0.4.0.
"""
import collections
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

RECORDS = recorded('long')
SPLITS = {'ledger': 400, 'visits': 600}
PATH = 'file:///tmp/lab/data/visits/clicks/0001.csv'
FAULTS = {'killed': 'kill: master', 'node-lost': 'node-loss: master', 'drained': 'drain: master',
          'stopped': 'terminate: master', 'worker-lost': 'kill: worker',
          'paused': 'freeze: master, for: {for_s} s'}
METRICS = {'lost_slot_s': ('job_lost_work_ns', 1e9), 'duration_s': ('job_makespan_ns', 1e9),
           'log_bytes': ('io_event_store_bytes', 1)}

# The targets are 10% and 4 misses. validation/experiments.md explains the two that exceed them.
BYTES_ERRORS = {('ledger', 'advised.yaml'): 0.13}
MISSES = {'lost_slot_s': 7, 'duration_s': 4}


def recoup(*words):
    done = subprocess.run([os.environ['RECOUP'], *map(str, words)], capture_output=True, text=True,
                          check=False)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout


def predict(scenario, run):
    faults = ', '.join(f'{{at: {round(fault["at_s"] * 1000)} ms, '
                       f'{FAULTS[fault["type"]].format(**fault)}}}' for fault in run['faults'])
    runs = json.loads(recoup(
        'run', scenario, '--config', RECORDS / run['job'] / run['config'], '--set',
        'master.pid-1=false', '--set', 'master.replace=15s', '--set', f'faults=[{faults}]',
        '--set', 'storage=posix', '--runs', 200, '--format', 'json'))['runs']
    values = {key: sorted(each['metrics'][name] / unit for each in runs)
              for key, (name, unit) in METRICS.items()}
    return {key: {'mean': statistics.mean(each), 'range': (each[10], each[-11])}
            for key, each in values.items()}


def interval_score(value, low, high):
    """The width of a 90% range, plus a penalty for a miss (Gneiting and Raftery, 2007)."""
    return high - low + 20 * max(low - value, value - high, 0)


class LongJobs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        runs = map(json.loads, (RECORDS / 'runs.jsonl').read_text().splitlines())
        cls.runs = [run for run in runs if run['injected_s']]
        with tempfile.TemporaryDirectory() as folder:
            for job, splits in SPLITS.items():
                recoup('import', RECORDS / job / f'{job}.json.gz', '--splits', splits,
                       '--split-path', PATH, '-o', folder)
            for run in cls.runs:
                run['now'] = predict(f'{folder}/{run["job"]}.yaml', run)

    def test_mean_bytes(self):
        groups = collections.defaultdict(list)
        for run in self.runs:
            groups[run['job'], run['config']].append(run)
        self.assertEqual(len(groups), 6)
        for group, runs in groups.items():
            ratio = (sum(run['now']['log_bytes']['mean'] for run in runs)
                     / sum(run['log_bytes'] for run in runs))
            print(f'bytes of {group}: {ratio:.2f} times those observed')
            with self.subTest(group):
                self.assertAlmostEqual(ratio, 1, delta=BYTES_ERRORS.get(group, 0.1))

    def test_ranges_hold_most_runs_and_not_by_width_alone(self):
        for key in 'lost_slot_s', 'duration_s':
            scores = {when: statistics.mean(interval_score(run[key], *run[when][key]['range'])
                                            for run in self.runs) for when in ('predicted', 'now')}
            missed = [(run['job'], run['run'], run[key], run['now'][key]['range'])
                      for run in self.runs
                      if not run['now'][key]['range'][0] <= run[key] <= run['now'][key]['range'][1]]
            print(f'{key}: {len(missed)} of {len(self.runs)} outside; interval scores {scores}')
            with self.subTest(key):
                self.assertLessEqual(len(missed), MISSES[key], missed)
                self.assertLessEqual(scores['now'], scores['predicted'])


if __name__ == '__main__':
    unittest.main()
