#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time and memory for jobs with many subtasks and splits. Prints JSON.

    scale.py --recoup BINARY [--workers 2] [--quick] [run] [advise] [sweep]

run     One run of 2,000 subtasks and 80,000 splits. A pause of 0 s may take 3 times as long as one
        of 3 min. Ten times the subtasks or the splits may take 12 times the time and the memory.
advise  `advise` with tuning for that job: 15 s, and 3 times the time with 800 splits. For two
        stages of 10,000 subtasks and a million splits: 90 s.
sweep   The default sweep of 20,000 subtasks and 80,000 splits.

No process may use more than 300 MB. The heap is not stated, so no run ends early for lack of it.
"""
import argparse
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Any

SCENARIO = """version: 1
name: scale
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: %(pause)s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min
  high-availability.storageDir: hdfs:///flink/ha
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  pekko.remote-fork-join-executor.parallelism-max: 1
  taskmanager.registration.timeout: 1 d
job:
  stages:
    - {name: scan, parallelism: %(width)d, duration: {lognormal: {median: 5 min, sigma: 0.3}},
       output: 256 mb, source: {connector: filesystem, splits: %(splits)d}}
    - {name: join, parallelism: %(width)d, duration: {lognormal: {median: 5 min, sigma: 0.3}},
       inputs: [{from: scan}]}
cluster: {workers: %(workers)d, slots: 4}
faults: [{at: 70%%, kill: jobmanager}]
"""


class Bench:
    def __init__(self, recoup: str, folder: pathlib.Path, workers: int, is_quick: bool) -> None:
        self.recoup, self.folder, self.workers, self.is_quick = recoup, folder, workers, is_quick

    def job(self, subtasks: int, splits: int, pause: str = '3 min') -> str:
        """Two stages, each of which runs in five waves."""
        divisor = 100 if self.is_quick else 1
        path = self.folder / 'job.yaml'
        path.write_text(SCENARIO % {'width': subtasks // 2 // divisor, 'splits': splits // divisor,
                                    'workers': max(1, subtasks // 40 // divisor), 'pause': pause},
                        encoding='ascii')
        return str(path)

    def measure(self, repeats: int, *arguments: str) -> dict[str, float]:
        """The median time, and the memory of the largest process.

        GNU time reports the memory, because a child of Python starts with Python's as its maximum.
        """
        print('recoup', arguments[0], file=sys.stderr)
        memory = self.folder / 'memory'
        command = [self.recoup, *arguments]
        times_s = []
        for prefix in [['time', '-f', '%M', '-o', str(memory)]] + [[]] * (repeats - 1):
            started = time.monotonic()
            subprocess.run([*prefix, *command], check=True, stdout=subprocess.DEVNULL,
                           stderr=subprocess.DEVNULL if repeats > 1 else None)
            times_s.append(time.monotonic() - started)
        return {'wall_s': round(statistics.median(times_s), 4),
                'memory_mb': round(int(memory.read_text(encoding='ascii')) * 1024 / 1e6, 1)}

    def run(self) -> dict[str, Any]:
        found: dict[str, Any] = {}
        for pause in ('3 min', '0 s'):
            base, subtasks, splits = (
                self.measure(2 if self.is_quick else 15, 'run', self.job(*size, pause))
                for size in ((2000, 80000), (20000, 80000), (2000, 800000)))
            found[pause] = {**base, 'ten_times_the_subtasks': ratios(subtasks, base),
                            'ten_times_the_splits': ratios(splits, base)}
        found['0 s against 3 min'] = ratios(found['0 s'], found['3 min'])
        return found

    def advise(self) -> dict[str, Any]:
        few = ['--runs', '2'] if self.is_quick else []
        found = {f'{subtasks} subtasks, {splits} splits': self.measure(
            1, 'advise', self.job(subtasks, splits), '-j', str(self.workers), *few)
            for subtasks, splits in ((2000, 800), (2000, 80000), (20000, 1000000))}
        fewer, more, _ = found.values()
        return {**found, '80000 against 800 splits': ratios(more, fewer)}

    def sweep(self) -> dict[str, float]:
        few = ['--runs', '2'] if self.is_quick else []
        return self.measure(1, 'sweep', self.job(20000, 80000), '-j', str(self.workers),
                            '--db', str(self.folder / 'sweep.db'), *few)


def ratios(one: dict[str, float], base: dict[str, float]) -> dict[str, float]:
    return {'time': round(one['wall_s'] / base['wall_s'], 1),
            'memory': round(one['memory_mb'] / base['memory_mb'], 1)}


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--workers', type=int, default=2)
    parser.add_argument('--quick', action='store_true')
    parser.add_argument('parts', nargs='*', default=['run', 'advise', 'sweep'])
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(given.recoup, pathlib.Path(folder), given.workers, given.quick)
        print(json.dumps({part: getattr(bench, part)() for part in given.parts}, indent=1))


if __name__ == '__main__':
    main()
