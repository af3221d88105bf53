#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs that move bytes or compute, against real Flink. RECOUP_UPDATE=1 rewrites their tables."""
import csv
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'validation' / 'flink'))

from blind import read_records  # noqa: E402 - found through the line above
from page import fill, marked, table  # noqa: E402

FOLDER = ROOT / 'validation' / 'flink' / 'working'
PLANS = {(one['job'], one['run']): one for one in read_records(FOLDER / 'predictions.jsonl')}
CRASHES = [run for run in read_records(FOLDER / 'runs.jsonl') if 'crash_s' in run]
# The crashes that were aimed at the ends of stages are in no mean.
MEANS = [row for row in csv.DictReader((FOLDER / 'means.csv').read_text().splitlines())
         if row['lost_work_s']]
SERIES = {'default': 'Crash | 3 min', 'advised': 'Crash | 1 s', 'node': 'Node loss | 1 s'}
# The field of each measure, its metric, and that metric's units in one of the field.
MEASURES = {'lost_work_s': ('job_lost_work_ns', 1e9), 'delay_s': ('job_delay_ns', 1e9),
            'log_bytes': ('io_event_store_bytes', 1)}
HEAD = 'Job | Failure | Snapshot pause | Crashes | Lost slot-s | Delay (s) | Event log (KiB)'


def runs_of(row):
    return [run for run in CRASHES
            if (run['job'], re.sub(r'\d', '', run['run'])) == (row['job'], row['series'])]


def plan_of(run):
    return PLANS[run['job'], run['run']]


def measured(runs, field):
    return statistics.mean(run[field] for run in runs)


def predicted(runs, field):
    return statistics.mean(plan_of(run)['predicted'][field]['mean'] for run in runs)


def simulate(run):
    plan = plan_of(run)
    sets = [f'faults=[{plan["fault"]}]', f'min-pause={plan["pause_s"]} s', *plan['set']]
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', FOLDER / f'{run["job"]}.yaml', '--runs', '40', '-j', '1',
         '--format', 'json', *(f'--set={one}' for one in sets)],
        capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)['runs']


def cells(row, crashes, pairs):
    texts = [f'{real:.0f} / {ours:.0f}' for real, ours in pairs]
    real, ours = pairs[0]
    return [f'`{row["job"]}`', SERIES[row['series']], crashes,
            marked(texts[0], abs(ours / real - 1) <= 0.15), *texts[1:]]


def row_of_all(row):
    return cells(row, row['crashes'], [(float(row[field]), float(row[f'predicted_{field}']))
                                       for field in ('lost_work_s', 'delay_s', 'log_kib')])


def row_of_stored(row):
    runs = runs_of(row)
    return cells(row, len(runs), [(measured(runs, field) / unit, predicted(runs, field) / unit)
                                  for field, unit in zip(MEASURES, (1, 1, 1024), strict=True)])


class WorkingRuns(unittest.TestCase):
    def test_every_stored_crash_ended_as_predicted(self):
        self.assertEqual(len(CRASHES), 52)
        for run in CRASHES:
            outcomes = plan_of(run)['predicted']['outcomes']
            self.assertEqual((run['outcome'], max(outcomes, key=outcomes.get)), ('finished',) * 2)

    def test_the_error_of_the_aimed_crashes_is_published(self):
        runs = runs_of({'job': 'onewave', 'series': 'tail'})
        error = predicted(runs, 'lost_work_s') / measured(runs, 'lost_work_s') - 1
        self.assertEqual(len(runs), 6)
        self.assertIn(f'lost work is {error:.0%} too high', (FOLDER / 'README.md').read_text())

    def test_the_current_model_gives_the_stored_predictions(self):
        for row in MEANS:
            runs = runs_of(row)
            simulated = [one for run in runs for one in simulate(run)
                         if one['outcome'] == 'finished']
            self.assertGreater(len(simulated), 0.95 * 40 * len(runs))
            for field, (metric, unit) in MEASURES.items():
                now = statistics.mean(one['metrics'][metric] for one in simulated) / unit
                self.assertAlmostEqual(now / predicted(runs, field), 1, delta=0.1, msg=(row, field))

    def test_the_published_tables_match_the_records(self):
        path = FOLDER / 'README.md'
        expected = fill(path.read_text(), all=table(HEAD, map(row_of_all, MEANS)),
                        stored=table(HEAD, map(row_of_stored, MEANS)))
        if os.environ.get('RECOUP_UPDATE'):
            path.write_text(expected)
        self.assertEqual(path.read_text(), expected, 'run scripts/test --update')


if __name__ == '__main__':
    unittest.main(verbosity=2)
