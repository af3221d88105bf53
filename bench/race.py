#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the choice of a raced default sweep with that of 200 runs for every value.

    race.py PROGRAM [--jobs 60] [--first 1]

The jobs are those of generated_jobs.py that have a committer. Both choices are judged by their 200
runs with common seeds, and the cost is that of the tuning. The exit code is 1 if a raced choice has
clearly more wrong output, or if more than one in 30 costs over 5% more.
"""
import argparse
import contextlib
import math
import pathlib
import sqlite3
import subprocess
import sys
import tempfile
from typing import NamedTuple

from generated_jobs import generate_case, generate_uneven_case
from sweep_cost import make_absolute

SIGN_TEST_LEVEL = 0.01
SAME_COST = 1.05
CHOICE_SQL = """SELECT point.id, label, lost_slot_hours, bytes_written, requests FROM decision
    JOIN point ON point.id = decision.point_id JOIN v_setting ON v_setting.point_id = point.id"""


class Choice(NamedTuple):
    label: str
    cost: float
    wrong_seeds: set[int]
    sweep_runs: int


def choose(program: str, folder: pathlib.Path, database: str, *words: str) -> Choice:
    subprocess.run([program, 'sweep', 'sweep.yaml', '--db', database, '-j', '1', '--exit-zero',
                    *words], cwd=folder, check=True, capture_output=True)
    with contextlib.closing(sqlite3.connect(folder / database)) as file:
        point, label, lost, written, requests = file.execute(CHOICE_SQL).fetchone()
        wrong = file.execute('SELECT seed FROM run WHERE point_id = ? AND job_wrong_output',
                             [point])
        return Choice(label, lost * max(1, written) ** 0.32 * max(1, requests) ** 0.07,
                      {seed for seed, in wrong},
                      file.execute('SELECT count(*) FROM run').fetchone()[0])


def write_sweep(program: str, folder: pathlib.Path, seed: int) -> None:
    """The default sweep without its tables of timeouts, which choose nothing."""
    job, config = (generate_uneven_case if seed % 4 == 3 else generate_case)(seed)
    (folder / 'job.yaml').write_text(job)
    (folder / 'config.yaml').write_text(config)
    printed = subprocess.run([program, 'sweep', 'job.yaml', '--print-sweep'], cwd=folder,
                             check=True, capture_output=True, text=True).stdout
    (folder / 'sweep.yaml').write_text(printed.partition('\nsensitivity:')[0] + '\n')


def has_clearly_more(own: set[int], other: set[int]) -> bool:
    added, removed = len(own - other), len(other - own)
    chance = sum(math.comb(added + removed, k) for k in range(removed + 1)) / 2 ** (added + removed)
    return chance <= SIGN_TEST_LEVEL or added - removed > 10


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=make_absolute)
    parser.add_argument('--jobs', type=int, default=60)
    parser.add_argument('--first', type=int, default=1, help='the number of the first job')
    given = parser.parse_args()
    n_same = n_wrong = n_dearer = raced_runs = all_runs = 0
    for number in range(given.first, given.first + given.jobs):
        with tempfile.TemporaryDirectory() as root:
            folder = pathlib.Path(root)
            write_sweep(given.program, folder, 2 * number - 1)
            raced = choose(given.program, folder, 'raced.db')
            full = choose(given.program, folder, 'full.db', '--runs', '200')
        ratio = raced.cost / full.cost if full.cost > 0 else 1
        n_same += raced.label == full.label
        n_wrong += has_clearly_more(raced.wrong_seeds, full.wrong_seeds)
        n_dearer += ratio > SAME_COST
        raced_runs += raced.sweep_runs
        all_runs += full.sweep_runs
        print(f'job {number:3}: {raced.sweep_runs / full.sweep_runs:.2f} of the runs, cost '
              f'{ratio:.3f}, wrong {len(raced.wrong_seeds)} against {len(full.wrong_seeds)}'
              + ('' if raced.label == full.label else f'; {raced.label} against {full.label}'),
              flush=True)
    print(f'{given.jobs} jobs, {raced_runs / all_runs:.2f} of the runs: {n_same} equal choices, '
          f'{n_dearer} cost over 5% more, {n_wrong} have clearly more wrong output')
    return 1 if n_wrong > 0 or 30 * n_dearer > given.jobs else 0


if __name__ == '__main__':
    sys.exit(main())
