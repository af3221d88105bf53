#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replays the TaskManager losses of a FileSink job. RECOUP_UPDATE=1 rewrites their tables."""
import collections
import functools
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

FOLDER = ROOT / 'validation' / 'flink' / 'leftovers'
KILLS = list(zip(read_records(FOLDER / 'predictions.jsonl'), read_records(FOLDER / 'runs.jsonl'),
                 strict=True))
ARMS = {'1.20-none': '1.20.5 | none', '1.20-restart': '1.20.5 | exponential-delay',
        '1.20-compact-restart': '1.20.5, `enableCompact` | exponential-delay',
        '2.3-none': '2.3.0 | none', '2.3-restart': '2.3.0 | exponential-delay',
        '2.3-recovery-none': '2.3.0, job recovery | none',
        '2.3-recovery-restart': '2.3.0, job recovery | exponential-delay'}
SEEDS = 200
TOLERANCE = 0.15
Shares = collections.namedtuple('Shares', 'failed wrong')


def mean(shares):
    return Shares(*map(statistics.mean, zip(*shares, strict=True)))


def observe(run):
    if run['state'] != 'FINISHED':
        return Shares(True, run['rows'] > 0)
    return Shares(False, run['duplicate_rows'] + run['missing_rows'] > 0)


@functools.cache
def simulate(*arguments):
    done = subprocess.run([os.environ['RECOUP'], *arguments, f'--runs={SEEDS}', '--format=json'],
                          cwd=FOLDER, capture_output=True, text=True, check=False)
    return json.loads(done.stdout)['runs']


def replay(plan):
    return mean(Shares(run['state'] != 'FINISHED', run['metrics']['job_wrong_output'])
                for run in simulate(*plan['args']))


def compare(is_aimed):
    """Each arm with its number of kills, and the shares on Flink and in Recoup."""
    for arm in ARMS:
        kills = [(plan, run) for plan, run in KILLS
                 if plan['arm'] == arm and ('after_writers' in plan) == is_aimed]
        if kills:
            yield (arm, len(kills), mean(observe(run) for _, run in kills),
                   mean(replay(plan) for plan, _ in kills))


def published(is_aimed):
    return table('Flink | Restart strategy | Failed | Wrong output',
                 ([ARMS[arm], *(f'{real:.0%} ({ours:.0%})'
                                for real, ours in zip(flink, recoup, strict=True))]
                  for arm, _, flink, recoup in compare(is_aimed)))


class LeftoverRuns(unittest.TestCase):
    def test_every_prediction_has_its_run(self):
        self.assertEqual([plan['run'] for plan, _ in KILLS], [run['run'] for _, run in KILLS])
        self.assertEqual([n for _, n, *_ in compare(is_aimed=False)], [8] * 7)
        self.assertEqual([n for _, n, *_ in compare(is_aimed=True)], [3] * 5)

    def test_failed_and_wrong_runs_agree_in_every_arm(self):
        for arm, _, flink, recoup in compare(is_aimed=False):
            with self.subTest(arm):
                self.assertAlmostEqual(recoup.failed, flink.failed, delta=TOLERANCE)
                self.assertAlmostEqual(recoup.wrong, flink.wrong, delta=TOLERANCE)

    def test_a_failed_job_leaves_as_many_writers_as_on_flink(self):
        for arm in '1.20-none', '2.3-recovery-none':
            kills = [(plan, run) for plan, run in KILLS if plan['arm'] == arm and 'at_s' in plan]
            real = [run['writers_visible'] for _, run in kills if all(observe(run))]
            ours = [run['metrics']['job_leftover_writers']
                    for plan, _ in kills for run in simulate(*plan['args'])]
            self.assertAlmostEqual(statistics.mean(n for n in ours if n > 0), statistics.mean(real),
                                   delta=2, msg=arm)

    def test_late_committers_make_wrong_output_rare_but_possible(self):
        for arm, _, _, recoup in compare(is_aimed=False):
            if arm in ('2.3-none', '2.3-restart'):
                self.assertTrue(0 < recoup.wrong < 0.1, (arm, recoup))

    def test_the_published_tables_match_the_records(self):
        path = FOLDER / 'README.md'
        expected = fill(path.read_text(), spread=published(False), aimed=published(True))
        if os.environ.get('RECOUP_UPDATE'):
            path.write_text(expected)
        self.assertEqual(path.read_text(), expected, 'run scripts/test --update')


if __name__ == '__main__':
    unittest.main(verbosity=2)
