#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CPU time of sweeps, in plain runs. Prints JSON.

    sweep_cost.py --recoup BINARY [--beside BINARY] [--rounds 3] [--quick]

A plain run is one run of the same job with a crash and its fault-free twin, as `run --runs 200`
makes it. It is measured before and after each sweep, so the result hardly depends on the machine's
speed. Each sweep is then repeated on its database. The figures are medians of the rounds, in which
the programs take turns.
"""
import argparse
import json
import os
import pathlib
import statistics
import subprocess
import tempfile

from scale import SCENARIO

PLAIN_RUNS = 200
# The input of the sweep, and its job.
SWEEPS = {'orders-grid.yaml': 'orders.yaml', 'daily.yaml': 'daily.yaml', 'wide.yaml': 'wide.yaml',
          'sink.yaml': 'sink.yaml'}
SINK_JOB = '''version: 1
name: sink
profile: flink-1.20
cluster: {workers: 6, slots: 2}
config: {high-availability.type: kubernetes, execution.batch.job-recovery.enabled: true}
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 24, duration: {lognormal: {median: 2 min, sigma: 0.4}},
       source: {connector: filesystem, splits: 96}}
    - {name: write, parallelism: 32, duration: {lognormal: {median: 1 min, sigma: 0.4}},
       inputs: [scan]}
    - {name: commit, parallelism: 32, duration: 250 ms, sink: filesystem,
       inputs: [{from: write, exchange: pointwise}]}
'''


def measure_cpu_s(folder: pathlib.Path, *command: str) -> float:
    process = subprocess.Popen([*command, '-j', '1'], cwd=folder, stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    # A job without its fixes fails in some runs, and few runs may not decide.
    if process.returncode not in (0, 1, 4):
        raise SystemExit(f'{" ".join(command)}: exit code {process.returncode}')
    return float(usage.ru_utime + usage.ru_stime)


def measure_sweep(recoup: str, folder: pathlib.Path, name: str, is_quick: bool) -> dict[str, float]:
    runs = 2 if is_quick else PLAIN_RUNS
    plain = [recoup, 'run', SWEEPS[name], '--failure', 'crash', '--runs', str(runs)]
    sweep = [recoup, 'sweep', name, '--db', 'cost.db', *(['--runs', '2'] if is_quick else [])]
    (folder / 'cost.db').unlink(missing_ok=True)
    before_s = measure_cpu_s(folder, *plain)
    first_s = measure_cpu_s(folder, *sweep)
    plain_s = (before_s + measure_cpu_s(folder, *plain)) / 2 / runs
    return {'cpu_s': first_s, 'plain_runs': first_s / plain_s,
            'repeated_share': measure_cpu_s(folder, *sweep) / first_s}


def make_absolute(path: str) -> str:
    return os.path.abspath(path)


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True, type=make_absolute)
    parser.add_argument('--beside', type=make_absolute)
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--quick', action='store_true')
    given = parser.parse_args()
    programs = {'recoup': given.recoup, **({'beside': given.beside} if given.beside else {})}
    found: dict[str, dict[str, dict[str, float]]] = {}
    with tempfile.TemporaryDirectory() as root:
        folder = pathlib.Path(root) / 'examples'
        subprocess.run([given.recoup, 'examples', folder], check=True, stdout=subprocess.DEVNULL)
        # Two stages of 900 subtasks, each of which runs in five waves.
        (folder / 'wide.yaml').write_text(
            SCENARIO % {'width': 900, 'splits': 7200, 'workers': 45, 'pause': '3 min'})
        (folder / 'sink.yaml').write_text(SINK_JOB)
        for name in list(SWEEPS)[:1 if given.quick else None]:
            rounds = [{label: measure_sweep(program, folder, name, given.quick)
                       for label, program in programs.items()}
                      for _ in range(1 if given.quick else given.rounds)]
            found[name] = {
                label: {key: round(statistics.median(each[label][key] for each in rounds), 2)
                        for key in rounds[0][label]} for label in programs}
    print(json.dumps(found, indent=1))


if __name__ == '__main__':
    main()
