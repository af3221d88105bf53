#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the work that builds of librecoup lose when only JobManagers crash.

Generates scenarios with the profile hardened, a third of them with slow snapshots, and runs each
with every program. Prints the means, and where the first program loses more than another.
"""
import argparse
import json
import random
import statistics
import subprocess
from pathlib import Path
from typing import Any

NS_PER_S = 1e9
SNAPSHOT_TIMES = ['50 ms', '50 ms', '200 ms', '1 s', '2 s', '5 s', '15 s', '40 s',
                  {'mixture': [[0.6, '2 s'], [0.4, '90 s']]}]


def draw_stage(draw: random.Random, index: int) -> dict[str, Any]:
    parallelism = draw.choice([4, 8, 16, 40, 100])
    median_s = draw.choice([10, 30, 60, 300])
    stage: dict[str, Any] = {
        'name': f's{index}', 'parallelism': parallelism, 'output': '1 mb',
        'duration': {'lognormal': {'median': f'{median_s} s', 'sigma': draw.choice([0.1, 0.5, 1])}}}
    if index == 0 or draw.random() < 0.15:
        stage['source'] = {'splits': parallelism * draw.choice([1, 4]),
                           'assignment': draw.choice(['pull', 'fixed']),
                           'batch-snapshot': draw.random() < 0.85}
        return stage
    exchanges = ['pointwise', 'all-to-all']
    stage['inputs'] = [{'from': f's{producer}', 'exchange': draw.choice(exchanges)}
                       for producer in sorted({index - 1, draw.randrange(index)})]
    if draw.random() < 0.3:
        stage['coordinator'] = {'batch-snapshot': draw.random() < 0.5}
    return stage


def draw_scenario(seed: int) -> dict[str, Any]:
    draw = random.Random(seed)
    crashes = sorted(draw.sample(range(5, 96), draw.choice([1, 1, 2, 3])))
    return {
        'version': 1, 'name': f'kept-{seed}', 'seed': seed, 'profile': 'hardened',
        'config': {'execution.batch.job-recovery.enabled': True,
                   'execution.batch.job-recovery.snapshot.min-pause':
                       draw.choice(['0 s', '30 s', '3 min', '3 min', '10 min'])},
        'job': {'stages': [draw_stage(draw, index) for index in range(draw.randint(2, 5))]},
        'cluster': {'workers': draw.choice([2, 5, 10]), 'slots': draw.choice([2, 4, 8])},
        'storage': draw.choice(['hdfs', 's3', 'posix']),
        'engine': {'snapshot-time': draw.choice(SNAPSHOT_TIMES)},
        'faults': [{'at': f'{percent}%', 'kill': 'master'} for percent in crashes]}


def run(program: str, scenario: Path) -> dict[str, float]:
    done = subprocess.run([program, 'run', str(scenario), '--format', 'json'],
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        print(f'{program} exits with {done.returncode} for {scenario}. {done.stderr}')
    result = json.loads(done.stdout)
    return {'lost slot-s': result['job']['lost_work_ns'] / NS_PER_S,
            'bytes': result['io']['event_store']['bytes'],
            'requests': sum(result['io']['requests'].values())}


def print_comparison(files: list[Path], new: list[float], old: list[float]) -> None:
    changes = [a - b for a, b in zip(new, old, strict=True)]
    margin = 1.96 * statistics.stdev(changes) / len(changes) ** 0.5
    print(f'  change of lost work: {statistics.mean(changes):+.0f} ± {margin:.0f} slot-s (95% CI), '
          f'less in {sum(c < 0 for c in changes)}, more in {sum(c > 0 for c in changes)}')
    for change, before, file in sorted(zip(changes, old, files, strict=True), reverse=True)[:5]:
        if change > 0:
            print(f'  {file}: {before:.0f} to {before + change:.0f} slot-s')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('folder', type=Path, help='a new folder for the scenarios')
    parser.add_argument('programs', nargs='+', help='the new build, and then older ones')
    parser.add_argument('--count', type=int, default=1000)
    parser.add_argument('--seed', type=int, default=1, help='of the first scenario')
    arguments = parser.parse_args()
    arguments.folder.mkdir()
    files = []
    for seed in range(arguments.seed, arguments.seed + arguments.count):
        files.append(arguments.folder / f'{seed}.yaml')
        files[-1].write_text(json.dumps(draw_scenario(seed), indent=1))
    lost = []
    for program in arguments.programs:
        results = [run(program, file) for file in files]
        means = [f'{statistics.mean(r[name] for r in results):.0f} {name}' for name in results[0]]
        print(f'{program}: a mean of {", ".join(means)}')
        lost.append([result['lost slot-s'] for result in results])
        if len(lost) > 1:
            print_comparison(files, lost[0], lost[-1])


if __name__ == '__main__':
    main()
