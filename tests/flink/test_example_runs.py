#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runs of orders.yaml on real Flink. RECOUP_UPDATE=1 rewrites their published tables."""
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

FOLDER = ROOT / 'validation' / 'flink' / 'example'
PREDICTED = read_records(FOLDER / 'predictions.jsonl')
MEASURED = read_records(FOLDER / 'runs.jsonl')
PAUSES = {1: '1 s', 10: '10 s', 60: '1 min', 180: '3 min'}
CRASHES_S = (65, 195, 325, 455, 585)
MIB = 1 << 20


def mean(records, pause_s, field):
    return statistics.mean(record[field] for record in records
                           if record['pause_s'] == pause_s and field in record)


def simulate(pause_s, crash_s, metric):
    fault = '' if crash_s is None else f'{{at: {crash_s} s, kill: jobmanager}}'
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', FOLDER / 'job.yaml', '--runs', '5', '--format', 'json',
         '--set', f'min-pause={pause_s} s', '--set', f'faults=[{fault}]'],
        capture_output=True, text=True, check=True)
    return statistics.median(run['metrics'][metric] for run in json.loads(done.stdout)['runs'])


def summary():
    return table(
        'Snapshot pause | Lost slot-hours, predicted | Measured | MiB written, predicted '
        '| Measured',
        ([label, *(f'{mean(records, pause_s, field) / unit:.2f}'
                   for field, unit in (('lost_s', 3600), ('bytes', MIB))
                   for records in (PREDICTED, MEASURED))] for pause_s, label in PAUSES.items()))


def rows(*fields):
    for predicted, measured in zip(PREDICTED, MEASURED, strict=True):
        if fields[0] in predicted:
            crash = [measured['crash_s']] if measured['crash_s'] else []
            yield [*crash, PAUSES[measured['pause_s']], measured['outcome'],
                   'stopped' if measured['logging_stopped'] else 'worked',
                   *(f'{measured[field]:,.0f} ({predicted[field]:,.0f})' for field in fields)]


class ExampleRuns(unittest.TestCase):
    def test_every_prediction_has_one_run(self):
        cases = [(pause_s, crash_s) for crash_s in (None, *CRASHES_S) for pause_s in PAUSES]
        for records in (PREDICTED, MEASURED):
            self.assertEqual([(one['pause_s'], one['crash_s']) for one in records], cases)

    def test_the_predictions_hold_for_the_current_model(self):
        for pause_s in PAUSES:
            lost_s = statistics.mean(simulate(pause_s, crash_s, 'job_lost_work_ns') / 1e9
                                     for crash_s in CRASHES_S)
            self.assertAlmostEqual(lost_s / mean(PREDICTED, pause_s, 'lost_s'), 1, delta=0.05)
            written = simulate(pause_s, None, 'io_event_store_bytes')
            self.assertAlmostEqual(written / mean(PREDICTED, pause_s, 'bytes'), 1, delta=0.1)

    def test_the_published_tables_match_the_records(self):
        pages = {
            FOLDER / 'README.md': {
                'means': summary(),
                'healthy': table('Snapshot pause | Outcome | Logging | Duration (s) | Bytes '
                                 '| Flushes | Snapshots',
                                 rows('duration_s', 'bytes', 'flushes', 'snapshots')),
                'crashes': table('Crash (s) | Snapshot pause | Outcome | Logging '
                                 '| Lost slot-seconds | Recovered subtasks | Rerun subtasks',
                                 rows('lost_s', 'recovered', 'rerun'))}}
        for path, blocks in pages.items():
            expected = fill(path.read_text(), **blocks)
            if os.environ.get('RECOUP_UPDATE'):
                path.write_text(expected)
            self.assertEqual(path.read_text(), expected, 'run scripts/test --update')


if __name__ == '__main__':
    unittest.main(verbosity=2)
