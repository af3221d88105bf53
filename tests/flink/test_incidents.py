#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Storage faults against real runs on HDFS and MinIO."""
import json
import os
import pathlib
import statistics
import subprocess
import unittest

FOLDER = pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'
RUNS = [json.loads(line) for line in (FOLDER / 'remote/incidents.jsonl').read_text().splitlines()]


def simulate(storage, faults):
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', FOLDER / 'remote/tally.yaml', '--set', f'faults=[{faults}]',
         '--set', f'config.high-availability.storageDir={storage}://flink/ha', '--runs', '200',
         '--format', 'json'], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)['runs']


def mean_s(runs, metric):
    return statistics.mean(run['metrics'][f'job_{metric}_ns'] for run in runs) / 1e9


def is_close(runs, real):
    lost = real['lost_slot_s']
    return abs(mean_s(runs, 'lost_work') - lost) <= max(40, lost / 4)


class Incidents(unittest.TestCase):
    def test_the_page_has_each_prediction_and_marks_the_misses(self):
        page = (FOLDER / 'remote.md').read_text().splitlines()
        for real in RUNS:
            runs = simulate(real['storage'], real['faults'])
            bold = '' if is_close(runs, real) else '**'
            row = (f'| {real["incident"]} '
                   f'| {real["duration_s"]:.0f} / {mean_s(runs, "makespan"):.0f} '
                   f'| {bold}{real["lost_slot_s"]:.0f} / {mean_s(runs, "lost_work"):.0f}{bold} |')
            with self.subTest(real['incident']):
                self.assertEqual({run['outcome'] for run in runs}, {real['outcome']})
                self.assertTrue(row in page, row)

    def test_a_namenode_that_stops_before_the_file_exists(self):
        real = next(run for run in RUNS if 'namenode' in run['faults'])
        runs = simulate('hdfs', '{when: {stage: map, finished: 100%}, freeze: namenode, for: 1 min}'
                        ', {at: 140 s, kill: master}')
        self.assertTrue(is_close(runs, real), mean_s(runs, 'lost_work'))

    def test_a_quota_at_the_end_of_the_job_stops_every_successor(self):
        runs = simulate('hdfs', '{when: {stage: map-2, finished: 100%}, fail: ENOSPC, for: 31 s}')
        self.assertEqual({(run['outcome'], run['cause']['name'], run['metrics']['job_tasks_rerun'])
                          for run in runs}, {('failed', 'STORAGE-DOWN', 0)})


if __name__ == '__main__':
    unittest.main()
