#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stability, safety and cost of `advise`. Prints JSON.

    advise.py --recoup BINARY [--beside BINARY] [--job FILE --config FILE] [--first-job N]
              [--jobs 100] [--runs 1000] [--quick] [PART]...

stability  The generated jobs whose fixes differ between five values of --seed, or when all
           durations are 2% shorter or longer. The jobs have stragglers, parallel branches or early
           sinks, and most have a committer.
safety     Those with 5 points more wrong output or bad runs of one type after --write, on other
           seeds; the shares of wrong output that `advise` printed wrongly; and those for which a
           second `advise` wants another change.
cost       CPU time with and without rates, in turns with the program of --beside. The job has 1,600
           subtasks, unless --job names another.
"""
import argparse
import concurrent.futures
import json
import math
import pathlib
import statistics
import subprocess
import tempfile
from typing import Any

from check import SCENARIO, time_command
from generated_jobs import generate_uneven_case

TYPES = ('killed', 'stopped', 'node-lost', 'drained', 'worker-lost', 'paused', 'worker-node-lost')
RATES = ['--deadline', '75min', '--rate', 'crash=0.5', '--rate', 'taskmanager-loss=3', '--rate',
         'drain=1', '--slot-price', '0.02 usd/h']


def list_wrong_shares(advice: Any, summaries: dict[str, Any], runs: int) -> list[str]:
    """The printed shares of wrong output that are three standard errors from those of `run`."""
    found = []
    for each in advice['deaths']:
        row, name = each['with_lines'], each['death']
        printed = row['outcomes']['wrong-output'] / row['runs']
        measured = summaries[name]['outcomes']['wrong-output'] / runs
        share = max(printed, measured)
        error = math.sqrt(share * (1 - share) * (1 / row['runs'] + 1 / runs))
        if abs(printed - measured) > 3 * error:
            found.append(f'{name}: {printed:.1%} instead of {measured:.1%}')
    return found


class Case:
    """A generated job in a folder of its own."""

    def __init__(self, recoup: str, root: pathlib.Path, number: int) -> None:
        self.recoup, self.number = recoup, number
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=root))

    def write(self, scale: float = 1) -> None:
        texts = generate_uneven_case(self.number, scale)
        for name, text in zip(('job.yaml', 'config.yaml'), texts):
            (self.folder / name).write_text(text)

    def call(self, command: str, *options: str) -> Any:
        done = subprocess.run([self.recoup, command, 'job.yaml', '-j', '1', *options],
                              cwd=self.folder, capture_output=True, text=True, check=False)
        if done.returncode > 1:
            raise SystemExit(f'job {self.number}: {done.stderr}')
        return json.loads(done.stdout) if 'json' in options else done.stdout

    def options(self, *more: str) -> list[str]:
        advice = self.call('advise', '--format', 'json', *more)
        return sorted({f'{line["key"]}: {line["value"]}' for line in advice['lines']})

    def fixes(self, seed: int = 1, scale: float = 1) -> list[str]:
        self.write(scale)
        return self.options('--no-tune', '--seed', str(seed))

    def stability(self) -> dict[str, list[str]]:
        usual = set(self.fixes())
        others = {'seeds': [self.fixes(seed=seed) for seed in range(2, 6)],
                  'durations': [self.fixes(scale=scale) for scale in (0.98, 1.02)]}
        return {name: sorted({option for each in found for option in usual ^ set(each)})
                for name, found in others.items()}

    def simulate(self, runs: int) -> dict[str, Any]:
        return {name: self.call('run', '--failure', name, '--runs', str(runs), '--seed', '7777',
                                '--invariants', 'off', '--format', 'json')['summary']
                for name in TYPES}

    def safety(self, runs: int) -> dict[str, list[str]]:
        self.write()
        before = self.simulate(runs)
        advice = self.call('advise', '--write', '--format', 'json')
        after = self.simulate(runs)
        # The limits of the decision are 3% at most, and chance adds 2 points.
        wrong, finished = ({name: (count(before[name]), count(after[name])) for name in TYPES}
                           for count in (lambda each: each['wrong_output'],
                                         lambda each: each['outcomes']['finished']))
        return {'wrong-output': [f'{name}: {old} -> {new}' for name, (old, new) in wrong.items()
                                 if new > old + 0.05 * runs],
                'worse': [f'{name}: {old} -> {new} finished'
                          for name, (old, new) in finished.items() if new < old - 0.05 * runs],
                'shares': list_wrong_shares(advice, after, runs),
                'second-advice': self.options()}


def for_all_jobs(given: argparse.Namespace, root: pathlib.Path, part: str) -> dict[str, Any]:
    def measure(number: int) -> dict[str, list[str]]:
        case = Case(given.recoup, root, number)
        return case.stability() if part == 'stability' else case.safety(given.runs)

    numbers = range(given.first_job, given.first_job + given.jobs)
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        found = dict(zip(numbers, pool.map(measure, numbers)))
    return {'jobs': len(found), **{
        name: {number: each[name] for number, each in found.items() if each[name]}
        for name in found[given.first_job]}}


def cost(given: argparse.Namespace, root: pathlib.Path) -> dict[str, Any]:
    job = [given.job, '--config', given.config] if given.job else [str(root / 'job.yaml')]
    size = 1 if given.quick else 80
    (root / 'job.yaml').write_text(SCENARIO % {'wide': 8 * size, 'narrow': 4 * size,
                                               'workers': 1 + size // 2})
    programs = [given.recoup, given.beside or given.recoup]
    results = {}
    for name, more in ('with-rates', RATES), ('without-rates', list[str]()):
        rounds = [{k: time_command([programs[k], 'advise', *job, '-j', '2', *more], 2)['cpu_s']
                   for k in ((0, 1) if i % 2 == 0 else (1, 0))}
                  for i in range(1 if given.quick else 3)]
        results[name] = {'cpu_s': statistics.median(each[0] for each in rounds), 'cpu_ratio':
                         round(statistics.median(each[0] / each[1] for each in rounds), 2)}
    return results


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True, type=lambda p: str(pathlib.Path(p).resolve()))
    for name in '--beside', '--job', '--config':
        parser.add_argument(name)
    parser.add_argument('--first-job', type=int, default=1001)
    parser.add_argument('--jobs', type=int, default=100)
    parser.add_argument('--runs', type=int, default=1000)
    parser.add_argument('--quick', action='store_true')
    parser.add_argument('parts', nargs='*', default=['stability', 'safety', 'cost'])
    given = parser.parse_args()
    if given.quick:
        given.jobs, given.runs = 1, 10
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        print(json.dumps({part: cost(given, root) if part == 'cost'
                          else for_all_jobs(given, root, part) for part in given.parts}, indent=1))


if __name__ == '__main__':
    main()
