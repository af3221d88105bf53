#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CPU time of runs and sweeps in a failure history, by the history's rows. Prints JSON.

    history.py --recoup BINARY [--rounds 5] [--quick]

Both histories pause four TaskManagers together, on average every 30 minutes. The difference between
many runs and one removes the time of loading. The target: a run against 1,000,000 rows costs at
most twice a run against 1,000, and the default sweep at most one load more.
"""
import argparse
import json
import pathlib
import random
import statistics
import tempfile

from sweep_cost import SINK_JOB, make_absolute, measure_cpu_s

HISTORY = '''history-start: random
faults: [{at: {trace: history.csv, column: time_s}, freeze: taskmanager,
          for: {trace: history.csv, column: pause_s}}]
'''
GROUP = 4
GAP_S = 1800


def write_history(path: pathlib.Path, rows: int) -> None:
    generator = random.Random(1)
    times_s = sorted(generator.sample(range(rows // GROUP * GAP_S), rows // GROUP))
    path.write_text('time_s,pause_s\n' + ''.join(f'{time_s},{generator.randint(1, 20)}\n'
                                                 for time_s in times_s for _ in range(GROUP)))


def measure(recoup: str, folder: pathlib.Path, runs: int) -> dict[str, float]:
    loading_s, total_s = (measure_cpu_s(folder, recoup, 'run', 'job.yaml', '--runs', str(count))
                          for count in (1, runs + 1))
    (folder / 'job.db').unlink(missing_ok=True)
    sweep_s = measure_cpu_s(folder, recoup, 'sweep', 'job.yaml', '--db', 'job.db')
    return {'loading_s': loading_s, 'run_ms': 1000 * (total_s - loading_s) / runs,
            'sweep_s': sweep_s}


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True, type=make_absolute)
    parser.add_argument('--rounds', type=int, default=5)
    parser.add_argument('--quick', action='store_true')
    given = parser.parse_args()
    found: dict[str, dict[str, float]] = {}
    with tempfile.TemporaryDirectory() as root:
        folder = pathlib.Path(root)
        (folder / 'job.yaml').write_text(SINK_JOB + HISTORY)
        for rows in (100, 1000) if given.quick else (1000, 1_000_000):
            write_history(folder / 'history.csv', rows)
            rounds = [measure(given.recoup, folder, 10 if given.quick else 10_000)
                      for _ in range(1 if given.quick else given.rounds)]
            found[f'{rows} rows'] = {key: round(statistics.median(each[key] for each in rounds), 3)
                                     for key in rounds[0]}
    print(json.dumps(found, indent=1))


if __name__ == '__main__':
    main()
