#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The precision and the CPU time of the default runs for rare failures. Prints JSON.

    rare_history.py --recoup BINARY [--rounds 5] [--quick]

The targets: with nine failures in three months, 40 runs give the mean delay within 10%. For up to
one failure per run, the default sweep costs at most a quarter more than with one crash per run.
"""
import argparse
import json
import pathlib
import random
import statistics
import subprocess
import tempfile

from sweep_cost import SINK_JOB, make_absolute, measure_cpu_s

RARE_JOB = '''version: 1
name: rare
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true, restart-strategy.type: exponential-delay}
cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: read, parallelism: 24, duration: 10 min, output: 4 mb}
    - {name: sum, parallelism: 8, duration: 20 min, inputs: [read]}
'''
HISTORY = '''history-start: random
faults: [{{at: {{trace: history.csv, column: time_s}}, kill: {}}}]
'''
DEFAULT_RUNS = 40
SINK_JOB_S = 600  # about its duration
FAILURES_PER_RUN = (0.0001, 0.01, 0.1, 1)


def write_history(folder: pathlib.Path, rows: int, span_s: int) -> None:
    times_s = sorted(random.Random(1).sample(range(span_s), rows))
    (folder / 'history.csv').write_text('time_s\n' + ''.join(f'{t}\n' for t in times_s))


def measure_delay_ns(recoup: str, folder: pathlib.Path, runs: int, seed: int) -> float:
    done = subprocess.run([recoup, 'run', 'rare.yaml', '--runs', str(runs), '--seed', str(seed),
                           '--format', 'json'], cwd=folder, capture_output=True, check=True)
    return float(json.loads(done.stdout)['summary']['metrics']['effective_delay_ns']['mean'])


def measure_largest_error(recoup: str, folder: pathlib.Path, seeds: int) -> float:
    write_history(folder, 9, 90 * 86400)
    (folder / 'rare.yaml').write_text(RARE_JOB + HISTORY.format('taskmanager'))
    true_ns = measure_delay_ns(recoup, folder, seeds * DEFAULT_RUNS, 0)
    return max(abs(measure_delay_ns(recoup, folder, DEFAULT_RUNS, seed) / true_ns - 1)
               for seed in range(1, seeds + 1))


def measure_sweep_s(recoup: str, folder: pathlib.Path, job: str, rounds: int) -> float:
    times_s = []
    (folder / 'job.yaml').write_text(job)
    for _ in range(rounds):
        (folder / 'job.db').unlink(missing_ok=True)
        times_s.append(measure_cpu_s(folder, recoup, 'sweep', 'job.yaml', '--db', 'job.db'))
    return statistics.median(times_s)


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True, type=make_absolute)
    parser.add_argument('--rounds', type=int, default=5)
    parser.add_argument('--quick', action='store_true')
    given = parser.parse_args()
    rounds = 1 if given.quick else given.rounds
    ratios: dict[str, float] = {}
    with tempfile.TemporaryDirectory() as root:
        folder = pathlib.Path(root)
        error = measure_largest_error(given.recoup, folder, 2 if given.quick else 100)
        crash_s = measure_sweep_s(given.recoup, folder, SINK_JOB, rounds)
        for rate in FAILURES_PER_RUN[:1] if given.quick else FAILURES_PER_RUN:
            write_history(folder, 50, round(50 * SINK_JOB_S / rate))
            job = SINK_JOB + HISTORY.format('jobmanager')
            sweep_s = measure_sweep_s(given.recoup, folder, job, rounds)
            ratios[str(rate)] = round(sweep_s / crash_s, 2)
    print(json.dumps({'largest_error_percent': round(100 * error, 1),
                      'crash_sweep_s': round(crash_s, 2),
                      'sweep_ratio_by_failures_per_run': ratios}, indent=1))


if __name__ == '__main__':
    main()
