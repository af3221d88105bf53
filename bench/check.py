#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time and memory of `recoup check` with a statistical baseline of 200 runs per failure type.

    check.py --recoup BINARY [--workers 2] [--quick]

The targets, for 2,000 subtasks on two cores, are 3 s and 200 MB. Ten times the subtasks, on ten
times the TaskManagers, may take twelve times the CPU time. Prints JSON.
"""
import argparse
import json
import os
import subprocess
import tempfile
import time

SCENARIO = """version: 1
name: bench
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  high-availability.storageDir: hdfs:///flink/ha
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  pekko.remote-fork-join-executor.parallelism-max: 1
  taskmanager.registration.timeout: 1 d
job:
  stages:
    - {name: scan, parallelism: %(wide)d, duration: {lognormal: {median: 3 min, sigma: 0.3}},
       output: 256 mb, source: {connector: filesystem}}
    - {name: join, parallelism: %(wide)d, duration: {lognormal: {median: 4 min, sigma: 0.3}},
       output: 64 mb, inputs: [{from: scan}]}
    - {name: sink, parallelism: %(narrow)d, duration: {lognormal: {median: 3 min, sigma: 0.3}},
       inputs: [{from: join}]}
cluster: {workers: %(workers)d, slots: 4}
"""


def time_command(command: list[str], workers: int) -> dict[str, float]:
    """Memory is an upper bound: that of the largest process, times the number of processes."""
    started = time.monotonic()
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise SystemExit(f'recoup {command[1]}: exit code {process.returncode}')
    return {'wall_s': round(time.monotonic() - started, 3),
            'cpu_s': round(usage.ru_utime + usage.ru_stime, 3),
            'memory_mb': round(usage.ru_maxrss * 1024 * (workers + 1) / 1e6)}


def measure(recoup: str, subtasks: int, runs: int, workers: int) -> dict[str, float]:
    """The fastest of three checks."""
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, 'job.yaml'), 'w', encoding='ascii') as stream:
            stream.write(SCENARIO % {'wide': subtasks * 2 // 5, 'narrow': subtasks // 5,
                                     'workers': max(1, subtasks // 80)})
        options = [folder, '--baselines', folder + '/baselines', '--runs', str(runs),
                   '-j', str(workers)]
        subprocess.run([recoup, 'bless', *options, '--why', 'benchmark'], check=True,
                       stdout=subprocess.DEVNULL)
        checks = [time_command([recoup, 'check', *options], workers) for _ in range(3)]
    return {'subtasks': subtasks, 'runs': runs, **min(checks, key=lambda one: one['wall_s'])}


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--workers', type=int, default=2)
    parser.add_argument('--quick', action='store_true')
    given = parser.parse_args()
    subtasks, runs = (20, 4) if given.quick else (2000, 200)
    small = measure(given.recoup, subtasks, runs, given.workers)
    large = measure(given.recoup, 10 * subtasks, runs, given.workers)
    print(json.dumps({'small': small, 'large': large,
                      'cpu_ratio': round(large['cpu_s'] / max(small['cpu_s'], 0.001), 1)},
                     indent=1))


if __name__ == '__main__':
    main()
