#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time of a replay on Flink's own code, for small runs and for a large one.

The times include Python, the simulation and the start of the JVM, but no download or compilation.
"""
import argparse
import os
import pathlib
import sys
import tempfile

from commands import describe_job

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'validation' / 'flink'))

import install  # noqa: E402
from lockstep import driver  # noqa: E402
from lockstep.machine import Machine  # noqa: E402

SMALL_RUNS = 1000
SMALL_MAX_MS = 50
SUBTASKS = 7000


def measure(request: driver.Request, jars: pathlib.Path) -> tuple[float, int]:
    """Returns the CPU seconds for each run, and the number of runs that agree."""
    start_s = sum(os.times()[:4])
    with Machine(jars) as machine:
        results = driver.replay_all(request, machine)
    agreed = sum(verdict.kind == 'same' for _, verdict in results)
    return (sum(os.times()[:4]) - start_s) / len(results), agreed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--recoup', type=pathlib.Path, default='build/release/recoup')
    recoup = parser.parse_args().recoup
    jars = install.Flink(driver.RELEASES['flink-1.20']).libraries
    with Machine(jars):
        pass  # compiles the replay
    small_s, agreed = measure(driver.Request(recoup, None, range(1, SMALL_RUNS + 1)), jars)
    print(f'{SMALL_RUNS} generated runs: {1000 * small_s:.0f} ms each, and {agreed} agree')
    with tempfile.NamedTemporaryFile('w', suffix='.yaml', delete_on_close=False) as job:
        job.write(describe_job(SUBTASKS, ''))
        job.close()
        large_s, agreed = measure(driver.Request(recoup, job.name, range(1, 2)), jars)
    print(f'{SUBTASKS} subtasks: {large_s:.0f} s, and the run {"agrees" if agreed else "differs"}')
    return 0 if 1000 * small_s <= SMALL_MAX_MS and agreed else 1


if __name__ == '__main__':
    sys.exit(main())
