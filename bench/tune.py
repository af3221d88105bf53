#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stability, quality and cost of the default sweep. Prints JSON.

    tune.py --recoup BINARY [--beside BINARY] [--first-job N] [--workers 2] [--quick] [PART]...

stability  For ten generated jobs on HDFS: the settings that ten sets of seeds recommend, and the
           largest distance between two of them, in rows of their table. Jobs on object stores
           are skipped, because the pause has no effect there.
quality    For the same jobs: lost work of the recommended setting, divided by that of the best of
           19 pauses, over 800 runs with seeds that the default sweep has not seen.
cost       CPU time and memory for 1,600 and 20,000 subtasks, in turns with the program of --beside.
"""
import argparse
import contextlib
import itertools
import json
import pathlib
import re
import sqlite3
import statistics
import subprocess
import tempfile
from typing import Any

from check import SCENARIO, time_command
from generated_jobs import generate_job

DENSE = ('0 s, 100 ms, 300 ms, 1 s, 2 s, 3 s, 5 s, 10 s, 15 s, 20 s, 30 s, 45 s, 1 min, 90 s, '
         '2 min, 3 min, 5 min, 10 min, 30 min')
SETTINGS = ('min_pause_s', 'flush_interval_s', 'buffer_size_bytes')


class Bench:
    def __init__(self, given: argparse.Namespace, folder: pathlib.Path) -> None:
        self.given, self.folder = given, folder
        self.few = ['--runs', '2'] if given.quick else []
        on_hdfs = (number for number in itertools.count(given.first_job)
                   if 'storage: hdfs' in generate_job(number))
        self.jobs = list(itertools.islice(on_hdfs, 1 if given.quick else 10))

    def write(self, name: str, text: str) -> str:
        (self.folder / name).write_text(text, encoding='ascii')
        return str(self.folder / name)

    def output(self, *arguments: str) -> str:
        return subprocess.run([self.given.recoup, *arguments], check=True, text=True,
                              stdout=subprocess.PIPE).stdout

    def sweep(self, path: str, *options: str, program: str = '') -> dict[str, float]:
        pathlib.Path(f'{path}.db').unlink(missing_ok=True)
        return time_command([program or self.given.recoup, 'sweep', path, '--db', f'{path}.db',
                             '-j', str(self.given.workers), *options], self.given.workers)

    def job_stability(self, number: int) -> dict[str, Any]:
        job = self.write(f'{number}.yaml', generate_job(number))
        choices: list[tuple[float, ...]] = []
        for seed in range(1, 3 if self.given.quick else 11):
            self.sweep(job, '--seed', str(seed), *self.few)
            choices += query(f'{job}.db', f'SELECT {", ".join(SETTINGS)} FROM v_setting'
                             " WHERE is_recommended AND sweep NOT LIKE '%/%'")
        distance = 0
        for column, chosen in zip(SETTINGS, zip(*choices)):
            rows = [value for value, in query(
                f'{job}.db', f'SELECT DISTINCT {column} FROM v_setting WHERE {column} NOT NULL'
                ' ORDER BY 1')]
            distance = max(distance, rows.index(max(chosen)) - rows.index(min(chosen)))
        return {'distance': distance,
                'choices': {str(each): choices.count(each) for each in sorted(set(choices))}}

    def stability(self) -> dict[str, Any]:
        return {f'job-{number}': self.job_stability(number) for number in self.jobs}

    def job_quality(self, number: int) -> dict[str, Any]:
        job = self.write(f'{number}.yaml', generate_job(number))
        self.sweep(job, *self.few)
        values = json.loads(self.output('recommend', f'{job}.db', '--format', 'json'))[
            'balanced']['values']
        # The default sweep as an ordinary one, with the fixes and the other recommended values.
        text = re.sub(r'^(tune|one-at-a-time|reasons|sensitivity|axes|replications|seed):.*\n'
                      r'( .*\n)*', '', self.output('sweep', job, '--print-sweep'),
                      flags=re.MULTILINE).replace('\nfixes:\n', '\nset:\n')
        pauses = ', '.join(dict.fromkeys([*DENSE.split(', '), values['min-pause']]))
        dense = self.write(f'{number}-dense.yaml', text + (
            f'replications: {2 if self.given.quick else 800}\nseed: 99\naxes:\n'
            f'  - {{path: min-pause, values: [{pauses}]}}\n'
            f'  - {{path: flush-interval, values: [{values["flush-interval"]}]}}\n'
            f'  - {{path: buffer-size, values: [{values["buffer-size"]}]}}\n'))
        self.sweep(dense, '--exit-zero')
        means = dict(query(f'{dense}.db', 'SELECT text, lost_slot_hours FROM v_setting JOIN'
                           ' axis_value USING (point_id) JOIN axis ON axis.id = axis_id'
                           " WHERE axis.name = 'min-pause'"))
        return {'min-pause': values['min-pause'],
                'ratio': round(means[values['min-pause']] / min(means.values()), 3)}

    def quality(self) -> dict[str, Any]:
        return {f'job-{number}': self.job_quality(number) for number in self.jobs}

    def size_cost(self, subtasks: int) -> dict[str, float]:
        job = self.write('sized.yaml', SCENARIO % {
            'wide': subtasks * 2 // 5, 'narrow': subtasks // 5, 'workers': max(1, subtasks // 40)})
        programs = [self.given.recoup, self.given.beside or self.given.recoup]
        rounds = []
        for i in range(1 if self.given.quick else 3):
            order = (0, 1) if i % 2 == 0 else (1, 0)
            results = {k: self.sweep(job, *self.few, program=programs[k]) for k in order}
            rounds.append((results[0], results[1]))
        return {'cpu_s': statistics.median(ours['cpu_s'] for ours, _ in rounds),
                'memory_mb': max(ours['memory_mb'] for ours, _ in rounds),
                'beside_memory_mb': max(theirs['memory_mb'] for _, theirs in rounds),
                'cpu_ratio': round(statistics.median(ours['cpu_s'] / theirs['cpu_s']
                                                     for ours, theirs in rounds), 2)}

    def cost(self) -> dict[str, Any]:
        return {str(n): self.size_cost(n) for n in ((20,) if self.given.quick else (1600, 20000))}


def query(database: str, sql: str) -> list[Any]:
    with contextlib.closing(sqlite3.connect(database)) as connection:
        return connection.execute(sql).fetchall()


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--beside')
    parser.add_argument('--first-job', type=int, default=101)
    parser.add_argument('--workers', type=int, default=2)
    parser.add_argument('--quick', action='store_true')
    parser.add_argument('parts', nargs='*', default=['stability', 'quality', 'cost'])
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(given, pathlib.Path(folder))
        print(json.dumps({part: getattr(bench, part)() for part in given.parts}, indent=1))


if __name__ == '__main__':
    main()
