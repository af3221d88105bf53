#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CPU time of `sweep` and `advise`, as shares of that of 0.16.0.

    sweep_share.py PROGRAM RELEASE [--rounds 3] [--only PATTERN]

Each figure is the least of the rounds, in which the programs take turns with `-j 1`. The exit code
is 1 if a share exceeds its target.
"""
import argparse
import pathlib
import re
import sys
import tempfile

from commands import describe_job
from sweep_cost import make_absolute, measure_cpu_s

# By the command and the job.
TARGETS = {(command, f'{job}-{subtasks}.yaml'): target
           for subtasks in (700, 7000)
           for command, job, target in (('sweep', 'sink', 0.65), ('sweep', 'plain', 1.0),
                                        ('advise', 'sink', 1.2), ('advise', 'plain', 1.0))}


def write_jobs(folder: pathlib.Path) -> None:
    for subtasks in 700, 7000:
        for name, sink in ('sink', ', sink: filesystem'), ('plain', ''):
            (folder / f'{name}-{subtasks}.yaml').write_text(describe_job(subtasks, sink))


def measure(program: str, folder: pathlib.Path, words: tuple[str, str]) -> float:
    for database in folder.glob('*.db'):
        database.unlink()
    return measure_cpu_s(folder, program, *words)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=make_absolute)
    parser.add_argument('release', type=make_absolute)
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--only', default='', help='the commands whose arguments match')
    given = parser.parse_args()
    n_missed = 0
    with tempfile.TemporaryDirectory() as root:
        folder = pathlib.Path(root)
        write_jobs(folder)
        for words, target in TARGETS.items():
            if re.search(given.only, ' '.join(words)):
                rounds = [[measure(each, folder, words) for each in (given.program, given.release)]
                          for _ in range(given.rounds)]
                new_s, old_s = map(min, zip(*rounds, strict=True))
                n_missed += new_s / old_s > target
                print(f'{" ".join(words):24} {new_s:6.2f} s of {old_s:6.2f} s: {new_s / old_s:.2f},'
                      f' at most {target}', flush=True)
    return 1 if n_missed else 0


if __name__ == '__main__':
    sys.exit(main())
