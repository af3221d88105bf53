#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two sweeps of described jobs against real Flink. RECOUP_UPDATE=1 rewrites their table."""
import json
import os
import pathlib
import statistics
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'validation' / 'flink'))

from blind import read_records  # noqa: E402 - found through the line above
from page import fill, table  # noqa: E402

FOLDER = ROOT / 'validation' / 'flink' / 'distributions'
PREDICTED = read_records(FOLDER / 'predictions.jsonl')
MEASURED = read_records(FOLDER / 'runs.jsonl')
PAUSES = {180: '3 min', 1: '1 s'}
SETTINGS = [(job, pause_s) for job in ('visits', 'ledger') for pause_s in PAUSES]


def values(records, setting, field):
    return [record[field] for record in records
            if (record['job'], record['pause_s']) == setting and field in record]


def mean(records, setting, field):
    return statistics.mean(values(records, setting, field))


def simulate(setting, failure, runs, metric):
    job, pause_s = setting
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', FOLDER / f'{job}.yaml', '--runs', str(runs), '--format',
         'json', '--failure', failure, '--set', f'min-pause={pause_s} s'],
        capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr  # a few runs hang
    return statistics.mean(run['metrics'][metric] for run in json.loads(done.stdout)['runs'])


class DistributionRuns(unittest.TestCase):
    def test_all_runs_count_and_ended_well(self):
        self.assertEqual(len(MEASURED), 76)
        for setting in SETTINGS:
            self.assertEqual(len(values(MEASURED, setting, 'lost_s')), 16)
            self.assertEqual(len(values(MEASURED, setting, 'bytes')), 3)
        self.assertEqual({(run['outcome'], run['logging_stopped']) for run in MEASURED},
                         {('finished', False)})

    def test_the_current_model_is_within_10_percent_of_flink(self):
        for setting in SETTINGS:
            lost_s = simulate(setting, 'crash', 200, 'job_lost_work_ns') / 1e9
            self.assertAlmostEqual(lost_s / mean(MEASURED, setting, 'lost_s'), 1, delta=0.1)
            written = simulate(setting, 'none', 20, 'io_event_store_bytes')
            self.assertAlmostEqual(written / mean(MEASURED, setting, 'bytes'), 1, delta=0.1)

    def test_the_published_table_matches_the_records(self):
        rows = ([f'`{setting[0]}`', PAUSES[setting[1]],
                 *(f'{mean(records, setting, field) / unit:,.0f}'
                   for field, unit in (('lost_s', 1), ('bytes', 1024))
                   for records in (PREDICTED, MEASURED))] for setting in SETTINGS)
        path = FOLDER / 'README.md'
        expected = fill(path.read_text(), means=table(
            'Job | Snapshot pause | Lost slot-seconds, predicted | Measured '
            '| KiB written, predicted | Measured', rows))
        if os.environ.get('RECOUP_UPDATE'):
            path.write_text(expected)
        self.assertEqual(path.read_text(), expected, 'run scripts/test --update')


if __name__ == '__main__':
    unittest.main(verbosity=2)
