#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what generated sweep files print to paste, in new runs at random times. Prints JSON.

    sweep_files.py --recoup BINARY [--first-job N] [--files 20] [--runs 400]

Half of the files have `failure: crash`. The others keep the scenario's crash, whose time is fixed
or random in turns. The exit code is 1 if pasted options are clearly worse than the current ones.
"""
import argparse
import json
import math
import pathlib
import random
import re
import statistics
import subprocess
import sys
import tempfile
from typing import Any

from generated_jobs import generate_job
from tune import query

KINDS = ['failure', 'fixed time', 'failure', 'random time']
# The current value comes first.
SETTINGS = {'min-pause': ['3 min', '1 s', '10 s', '30 s', '1 min', '2 min', '5 min', '10 min'],
            'flush-interval': ['1 s', '100 ms', '3 s', '10 s'],
            'recovery-timeout': ['30 s', '5 s', '2 min']}
# Without these options, many runs would fail with any value.
FIXES = ('cluster.registration.initial-timeout: 10 s, taskmanager.registration.timeout: 1 d, '
         'resourcemanager.taskmanager-registration.timeout: 5 min, '
         'high-availability.kubernetes.leader-election.lease-duration: 75 s, '
         'high-availability.kubernetes.leader-election.renew-deadline: 45 s, '
         'restart-strategy.type: exponential-delay, '
         'restart-strategy.exponential-delay.attempts-before-reset-backoff: 30, ')
METRICS = {'lost_work': 'job_lost_work_ns', 'delay': 'job_effective_delay_ns',
           'bad_outcomes': "job_outcome != 'finished'"}


def draw_job(draw: random.Random, number: int, kind: str) -> str:
    job = generate_job(number, slots_max=12)
    # The pause has little effect on long subtasks, and none on an object store.
    job = re.sub(r'median: \d+ s', lambda _: f'median: {draw.randint(15, 150)} s', job)
    job = job.replace('storage: s3', 'storage: hdfs').replace('config: {', 'config: {' + FIXES)
    time = f'{draw.randint(20, 90)}%'
    if kind == 'random time':
        time = f'{{uniform: {{from: {draw.randint(0, 30)}%, to: {draw.randint(70, 100)}%}}}}'
    return job + f'faults: [{{at: {time}, kill: jobmanager}}]\n'


def draw_sweep(draw: random.Random, kind: str) -> str:
    text = 'failure: crash\n' if kind == 'failure' else ''
    text += f'replications: {draw.choice([20, 40])}\naxes:\n'
    counts = {'min-pause': 3, draw.choice(['flush-interval', 'recovery-timeout']): 1}
    for name, count in counts.items():
        current, *others = SETTINGS[name]
        values = ', '.join([current, *draw.sample(others, count)])
        text += f'  - {{path: {name}, values: [{values}]}}\n'
    return text


def sweep(recoup: str, path: pathlib.Path, text: str) -> str:
    """Returns the path of the database."""
    path.write_text(f'version: 1\nname: {path.stem}\nscenario: job.yaml\n{text}', encoding='ascii')
    subprocess.run([recoup, 'sweep', str(path), '--db', f'{path}.db', '--exit-zero'], check=True,
                   stdout=subprocess.DEVNULL)
    return f'{path}.db'


def compare(current: str, pasted: str, metric: str) -> dict[str, Any]:
    sql = f'SELECT seed, {metric} FROM run'
    before, after = dict(query(current, sql)), dict(query(pasted, sql))
    differences = [after[seed] - before[seed] for seed in before]
    baseline = statistics.fmean(before.values())
    change = statistics.fmean(differences)
    margin = 1.96 * statistics.stdev(differences) / math.sqrt(len(differences))
    return {'percent': round(100 * change / baseline, 1) if baseline else None,
            'is_worse': change > margin and change >= 0.05 * baseline}


def check_file(given: argparse.Namespace, folder: pathlib.Path, number: int) -> dict[str, Any]:
    draw = random.Random(f'sweep file {number}')
    kind = KINDS[number % len(KINDS)]
    (folder / 'job.yaml').write_text(draw_job(draw, number, kind), encoding='ascii')
    database = sweep(given.recoup, folder / 'grid.yaml', draw_sweep(draw, kind))
    decision = json.loads(subprocess.run([given.recoup, 'recommend', database, '--format', 'json'],
                                         check=False, stdout=subprocess.PIPE).stdout)
    options = {f'config.{line["key"]}': line['value'] for line in decision['lines']}
    changes = {}
    if options:
        text = (f'failure: crash\nreplications: {given.runs}\nseed: 99\n'
                'axes: [{path: storage, values: [hdfs]}]\n')
        current = sweep(given.recoup, folder / 'current.yaml', text)
        pasted = sweep(given.recoup, folder / 'pasted.yaml', f'{text}set: {json.dumps(options)}\n')
        changes = {name: compare(current, pasted, metric) for name, metric in METRICS.items()}
    return {'kind': kind, 'verdict': decision['verdict'], 'pasted': options, 'changes': changes}


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--first-job', type=int, default=13000)
    parser.add_argument('--files', type=int, default=20)
    parser.add_argument('--runs', type=int, default=400)
    given = parser.parse_args()
    files = {}
    for number in range(given.first_job, given.first_job + given.files):
        with tempfile.TemporaryDirectory() as folder:
            files[f'job-{number}'] = check_file(given, pathlib.Path(folder), number)
    worse = [name for name, file in files.items()
             if any(change['is_worse'] for change in file['changes'].values())]
    print(json.dumps({'pasted': sum(bool(file['pasted']) for file in files.values()),
                      'clearly_worse': worse, 'files': files}, indent=1))
    return 1 if worse else 0


if __name__ == '__main__':
    sys.exit(main())
