#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the advice of two programs on generated jobs.

    advice_quality.py PROGRAM PREVIOUS JOBS FIRST-SEED [--seeds N] [--routes]

Each answer is pasted into its job, and PROGRAM simulates the result under every failure type, on
seeds that neither advice has seen. --seeds counts the jobs whose fixes are the same on N seeds.
--routes counts those for which the default sweep and --vary give the fixes of `advise`.
"""
import argparse
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile
from typing import Any, NamedTuple

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'tests' / 'sweep'))

from paste_jobs import KINDS, draw_job  # noqa: E402 - found through the line above

TYPES = ('crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'pause',
         'taskmanager-node-loss')
RUNS = 400
UNSEEN_SEED = 55_001
TUNED = ('snapshot.min-pause', 'flush-interval', 'write-buffer.size')


class Cell(NamedTuple):
    failed: float
    wrong: float
    bad: float
    lost_ns: float


class Result(NamedTuple):
    kind: str
    tables: dict[str, list[Cell]]  # as written, previous and new; by failure type
    is_stable: bool
    routes_agree: bool


def run(program: str, folder: pathlib.Path, *words: object) -> str:
    done = subprocess.run([program, *map(str, words)], cwd=folder, capture_output=True, text=True,
                          check=False)
    if done.returncode not in (0, 1, 4):
        sys.exit(f'{words}: {done.stderr}')
    return done.stdout


def ask(program: str, folder: pathlib.Path, *words: object) -> Any:
    if words[0] == 'sweep':
        (folder / 'sweep.db').unlink(missing_ok=True)
        run(program, folder, *words, '-j', 1, '--db', 'sweep.db')
        return json.loads(run(program, folder, 'recommend', 'sweep.db', '--format', 'json'))
    return json.loads(run(program, folder, *words, '-j', 1, '--format', 'json'))


def options_of(answer: Any) -> dict[str, str]:
    return {line['key']: json.dumps(line['value']) for line in answer['lines']}


def fixes_of(answer: Any) -> dict[str, str]:
    return {key: value for key, value in options_of(answer).items() if not key.endswith(TUNED)}


def simulate(program: str, folder: pathlib.Path, text: str) -> list[Cell]:
    (folder / 'pasted.yaml').write_text(text)
    cells = []
    for failure in TYPES:
        summary = ask(program, folder, 'run', 'pasted.yaml', '--failure', failure, '--runs', RUNS,
                      '--seed', UNSEEN_SEED)
        failed = sum(each['state'] != 'FINISHED' for each in summary['runs'])
        summary = summary['summary']
        cells.append(Cell(failed / RUNS, summary['wrong_output'] / RUNS,
                          1 - summary['outcomes']['finished'] / RUNS,
                          summary['metrics']['lost_work_ns']['mean']))
    return cells


def compare(seed: int, folder: pathlib.Path, arguments: argparse.Namespace) -> Result:
    job = draw_job(seed)
    (folder / 'job.yaml').write_text(job.text())
    new = ask(arguments.program, folder, 'advise', 'job.yaml')
    previous = ask(arguments.previous, folder, 'advise', 'job.yaml')
    texts = {'as written': job.text(), 'previous': job.text(options_of(previous)),
             'new': job.text(options_of(new))}
    tables = {text: simulate(arguments.program, folder, text) for text in set(texts.values())}
    seeds = [['advise', 'job.yaml', '--seed', other] for other in range(2, arguments.seeds + 1)]
    routes = [['sweep', 'job.yaml'], ['sweep', 'job.yaml', f'--vary=min-pause={job.pauses}']]

    def agree(commands: list[Any]) -> bool:
        return all(fixes_of(ask(arguments.program, folder, *words)) == fixes_of(new)
                   for words in commands)

    return Result(job.kind, {name: tables[text] for name, text in texts.items()}, agree(seeds),
                  agree(routes if arguments.routes else []))


def excess(result: Result) -> float:
    """By how much the new answer exceeds a limit of the decision's first step."""
    return max(max(new.bad - old.bad - 0.03,
                   new.wrong - old.wrong - 0.01 - max(0, old.failed - new.failed) / 50)
               for old, new in zip(result.tables['as written'], result.tables['new'], strict=True))


def describe(results: list[Result], name: str) -> str:
    cells = [cell for result in results for cell in result.tables[name]]
    lost = statistics.fmean(result.tables[name][0].lost_ns for result in results) / 6e10
    return (f'{name:10}  {statistics.fmean(cell.failed for cell in cells):6.1%} failed  '
            f'{statistics.fmean(cell.wrong for cell in cells):6.2%} wrong  '
            f'{lost:6.2f} slot-min lost in a crash')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program')
    parser.add_argument('previous')
    parser.add_argument('jobs', type=int)
    parser.add_argument('first_seed', type=int)
    parser.add_argument('--seeds', type=int, default=1)
    parser.add_argument('--routes', action='store_true')
    arguments = parser.parse_args()
    results = []
    for seed in range(arguments.first_seed, arguments.first_seed + arguments.jobs):
        with tempfile.TemporaryDirectory() as folder:
            result = compare(seed, pathlib.Path(folder), arguments)
        results.append(result)
        print(seed, result.kind, describe([result], 'previous'), describe([result], 'new'),
              f'excess {excess(result):.1%}', result.is_stable, result.routes_agree, sep=' | ',
              file=sys.stderr, flush=True)
    for kind in KINDS:
        for name in results[0].tables:
            print(f'{kind:16}', describe([each for each in results if each.kind == kind], name))
    print(f'Largest excess over a limit: {max(map(excess, results)):.1%}')
    if arguments.seeds > 1:
        print(f'Same fixes on all seeds: {sum(each.is_stable for each in results)} jobs')
    if arguments.routes:
        print(f'Same fixes on all routes: {sum(each.routes_agree for each in results)} jobs')


if __name__ == '__main__':
    main()
