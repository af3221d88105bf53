#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A folder of archives from import to ranking.

    fleet.py --recoup build/release/recoup [--jobs 1000] [--subtasks 1000] [--folder DIR]
                   [--workers 2] [--quick]

The goal: 1,000 archives of 1,000 subtasks in under 10 minutes on two cores. Prints JSON: what it
took by the clock, what by the processors (which other programs on the machine hardly change), and
that time shared by the workers. Archives are made by fleet_archives.py; DIR keeps them.
"""
import argparse
import json
import os
import subprocess
import tempfile
import time
from typing import Any, Dict

import fleet_archives

CONFIG = """execution.batch.job-recovery.enabled: true
high-availability.type: kubernetes
high-availability.storageDir: s3://bucket/flink
"""
GOAL_S = 600


def measure(recoup: str, jobs: str, workers: int) -> Dict[str, Any]:
    """One call with a new database."""
    with tempfile.TemporaryDirectory() as folder:
        config = os.path.join(folder, 'flink.yaml')
        with open(config, 'w', encoding='ascii') as stream:
            stream.write(CONFIG)
        command = [recoup, 'advise', '--jobs', jobs, '--config', config, '--db',
                   os.path.join(folder, 'fleet.db'), '--rate', 'crash=0.2 a month',
                   '-j', str(workers), '--format', 'json']
        before, started = os.times(), time.monotonic()
        done = subprocess.run(command, stdout=subprocess.PIPE, check=True)
        wall, after = time.monotonic() - started, os.times()
    cpu = (after.children_user - before.children_user +
           after.children_system - before.children_system)
    return {'ranked': len(json.loads(done.stdout)['jobs']), 'workers': workers,
            'wall_s': round(wall, 1), 'cpu_s': round(cpu, 1),
            'cpu_s_shared': round(cpu / workers, 1),
            'goal_s': GOAL_S, 'load_average': os.getloadavg()[0]}


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--jobs', type=int, default=1000)
    parser.add_argument('--subtasks', type=int, default=1000)
    parser.add_argument('--folder')
    parser.add_argument('--workers', type=int, default=2)
    parser.add_argument('--quick', action='store_true')
    given = parser.parse_args()
    if given.quick:
        given.jobs, given.subtasks = 4, 50
    with tempfile.TemporaryDirectory() as temporary:
        folder = given.folder or os.path.join(temporary, 'jobs')
        if not os.path.isdir(folder):
            fleet_archives.make(folder, given.jobs, given.subtasks, 1)
        found = measure(os.path.abspath(given.recoup), folder, given.workers)
    print(json.dumps({'subtasks': given.subtasks, **found}, indent=1))


if __name__ == '__main__':
    main()
