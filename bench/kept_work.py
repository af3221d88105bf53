#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares librecoup with earlier releases, scenario by scenario.

Generates scenarios with the profile hardened, in which JobManagers crash and snapshots can be
large, slow or fail. A third have a slow storage. Further scenarios compact a large state within a
stage. Runs each with every program, and compares lost work, bytes written, the partitions that a
TaskManager holds and the requests to a fast storage. A result is an exception if it is over twice
that of an older program, beyond a small absolute amount. --strict allows only 10% more lost work
and 5% more requests.

A crash just before or after a recovery point makes a large difference by chance. Each exception is
therefore repeated with other seeds and crash times, and counts only if its mean is one too.

Exit codes: 0 every exception is by chance or a listed trade; 1 another one remains; 2 a run failed.
"""
import argparse
import copy
import functools
import json
import os
import random
import statistics
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

Scenario = dict[str, Any]
Result = dict[str, float]

NS_PER_S = 1e9
KIB = 1 << 10
PARTITION_BYTES = 1 << 20
REPETITIONS = 10
NEW, OLD = 0, 1
CHANCE, TRADE = 'chance', 'trade'
# The operation that makes records durable.
COMMITS = {'hdfs': 'flush', 's3': 'close', 'posix': 'sync'}
SNAPSHOT_TIMES = ['50 ms', '50 ms', '200 ms', '1 s', '2 s', '5 s', '15 s', '40 s',
                  {'mixture': [[0.6, '2 s'], [0.4, '90 s']]}]


class Limit(NamedTuple):
    """By how much a result may exceed that of an older program."""
    metric: str
    factor: float
    margin: float

    def is_exceeded(self, new: float, old: float) -> bool:
        return new > self.factor * old + self.margin


LIMITS = [Limit('lost slot-s', 2, 300), Limit('KiB written', 2, 64),
          Limit('partitions held', 2, 8), Limit('requests, fast storage', 2, 20)]
STRICT_LIMITS = [Limit('lost slot-s', 1.1, 0), *LIMITS[1:3],
                 Limit('requests, fast storage', 1.05, 0)]


class Trade(NamedTuple):
    """A cost that a later release accepted. It explains an exception if that vanishes when one of
    the two programs runs a control scenario instead."""
    reason: str
    control: Callable[[Scenario], Scenario]
    program: int  # NEW or OLD


def with_prompt_snapshots(scenario: Scenario) -> Scenario:
    return scenario | {'engine': {key: value for key, value in scenario['engine'].items()
                                  if 'snapshot' not in key}}


def with_snapshots_after_first_stage(scenario: Scenario) -> Scenario:
    first, *others = copy.deepcopy(scenario['job']['stages'])
    for stage in others:
        stage.get('source', stage.get('coordinator', {}))['batch-snapshot'] = True
    return scenario | {'job': {'stages': [first, *others]}}


def with_fast_storage(scenario: Scenario) -> Scenario:
    return scenario | {'storage': {'profile': scenario['storage']['profile']}}


# By the older version and the metric.
TRADES = {
    ('0.8.0', 'KiB written'): Trade(
        '0.8.0 does not write a recovery point that is late or incomplete, and loses its work.',
        with_prompt_snapshots, OLD),
    ('0.8.0', 'partitions held'): Trade(
        '0.8.0 releases the input of a stage that a successor restarts, and reruns the producers.',
        with_snapshots_after_first_stage, NEW),
    ('0.9.0', 'KiB written'): Trade(
        '0.9.0 does not write a large, late snapshot while subtasks finish, and loses its work.',
        with_prompt_snapshots, OLD),
    ('0.10.0', 'KiB written'): Trade(
        '0.10.0 falls behind a slow storage, and never writes what a crash or a full queue drops.',
        with_fast_storage, OLD),
}


def draw_stage(draw: random.Random, index: int, state: str, is_pipeline: bool) -> Scenario:
    """In a pipeline, stages overlap, so partitions are held only as long as librecoup wants."""
    parallelism = 100 if is_pipeline else draw.choice([4, 8, 16, 40, 100])
    median_s = 10 if is_pipeline and index > 0 else draw.choice([10, 30, 60, 300])
    stage: Scenario = {
        'name': f's{index}', 'parallelism': parallelism, 'output': '1 mb',
        'duration': {'lognormal': {'median': f'{median_s} s', 'sigma': draw.choice([0.1, 0.5, 1])}}}
    if index == 0 or (not is_pipeline and draw.random() < 0.15):
        stage['source'] = {'splits': parallelism * draw.choice([1, 4]),
                           'assignment': draw.choice(['pull', 'fixed']),
                           'batch-snapshot': draw.random() < (0.5 if is_pipeline else 0.85)}
        stage['coordinator'] = {'state': state}
        return stage
    exchanges = ['pointwise'] if is_pipeline else ['pointwise', 'all-to-all']
    producers = {index - 1} if is_pipeline else {index - 1, draw.randrange(index)}
    stage['inputs'] = [{'from': f's{producer}', 'exchange': draw.choice(exchanges)}
                       for producer in sorted(producers)]
    if draw.random() < (0.1 if is_pipeline else 0.3):
        stage['coordinator'] = {'batch-snapshot': draw.random() < 0.5, 'state': state}
    return stage


def draw_crashes(draw: random.Random, count: int) -> list[Scenario]:
    return [{'at': f'{percent}%', 'kill': 'master'}
            for percent in sorted(draw.sample(range(5, 96), count))]


def draw_storage(draw: random.Random) -> Scenario:
    profile = draw.choice(list(COMMITS))
    storage = {'profile': profile}
    if draw.random() < 0.25:
        storage[COMMITS[profile]] = draw.choice(['600 ms', '1.5 s', '5 s'])
    if draw.random() < 0.12:
        storage['bandwidth'] = draw.choice(['5 kb/s', '50 kb/s'])
    return storage


def draw_scenario(seed: int) -> Scenario:
    """Uses only keys that release 0.8.0 knows."""
    draw = random.Random(seed)
    engine: Scenario = {'snapshot-time': draw.choice(SNAPSHOT_TIMES)}
    state = '0 b'
    if draw.random() < 0.3:
        engine['queue-limit'] = '400 kb'
        state = draw.choice(['30 kb', '150 kb', '210 kb'])
    if draw.random() < 0.25:
        key = draw.choice(['snapshot-failures', 'unanswered-snapshots'])
        engine[key] = draw.choice(['5%', '30%', '70%'])
    is_pipeline = draw.random() < 0.15
    stages = [draw_stage(draw, index, state, is_pipeline) for index in range(draw.randint(2, 5))]
    faults = draw_crashes(draw, draw.choice([1, 1, 2, 3]))
    if draw.random() < 0.1:
        faults.append({'at': f'{draw.randrange(5, 96)}%', 'fail': 'EIO', 'for': '5 min',
                       'on': draw.choice(['store.flush', 'store.sync', 'store.close'])})
    return {
        'version': 1, 'name': f'kept-{seed}', 'seed': seed, 'profile': 'hardened',
        'config': {'execution.batch.job-recovery.enabled': True,
                   'execution.batch.job-recovery.snapshot.min-pause':
                       draw.choice(['0 s', '5 s', '30 s', '3 min', '3 min', '10 min']),
                   'restart-strategy.type': 'exponential-delay'},
        'job': {'stages': stages},
        'cluster': {'workers': draw.choice([2, 5, 10]),
                    'slots': 60 if is_pipeline else draw.choice([2, 4, 8])},
        'storage': draw_storage(draw), 'engine': engine, 'faults': faults}


def compacting_scenario(seed: int) -> Scenario:
    """A stage of 1,500 subtasks writes over 256 files, so megabytes of state are compacted."""
    storages = [{'profile': 's3', 'bandwidth': '30 kb/s'}, {'profile': 's3'},
                {'profile': 's3', 'close': '12 s'}, {'profile': 'posix', 'bandwidth': '30 kb/s'}]
    stages = [{'name': 'scan', 'parallelism': 1500, 'output': '1 mb',
               'duration': {'uniform': {'from': '20 s', 'to': '60 s'}}},
              {'name': 'sum', 'parallelism': 4, 'duration': '10 s', 'inputs': [{'from': 'scan'}]}]
    return {
        'version': 1, 'name': f'compacting-{seed}', 'seed': seed, 'profile': 'hardened',
        'preset': 'yarn-zookeeper',
        'config': {'execution.batch.job-recovery.enabled': True,
                   'execution.batch.job-recovery.snapshot.min-pause': '1 s',
                   'taskmanager.registration.timeout': '2 h'},
        'job': {'stages': stages}, 'cluster': {'workers': 10, 'slots': 4},
        'storage': storages[seed % len(storages)], 'engine': {'payload': '6 kb'},
        'faults': draw_crashes(random.Random(seed), 1)}


def repeat(scenario: Scenario, repetition: int) -> Scenario:
    draw = random.Random(f'{scenario["seed"]}/{repetition}')
    others = [fault for fault in scenario['faults'] if 'kill' not in fault]
    crashes = draw_crashes(draw, len(scenario['faults']) - len(others))
    return scenario | {'name': f'{scenario["name"]}-{repetition}', 'seed': draw.randrange(10**6),
                       'faults': crashes + others}


def run(program: str, scenario: Scenario, file: Path) -> Result:
    done = subprocess.run([program, 'run', str(file), '--format', 'json'],
                          capture_output=True, text=True, check=False)
    # A job that fails exits with 1, and has a result.
    if done.returncode not in (0, 1):
        print(f'{program} exits with {done.returncode} for {file}. {done.stderr}', file=sys.stderr)
        sys.exit(2)
    result = json.loads(done.stdout)
    is_fast = scenario == with_fast_storage(scenario)
    return {'lost slot-s': result['job']['lost_work_ns'] / NS_PER_S,
            'KiB written': result['io']['event_store']['bytes'] / KIB,
            'partitions held': result['taskmanager']['shuffle_peak_bytes'] / PARTITION_BYTES,
            'requests, fast storage': result['io']['server_requests'] if is_fast else 0}


def run_all(program: str, scenarios: list[Scenario], folder: Path) -> list[Result]:
    files = [folder / f'{scenario["name"]}.yaml' for scenario in scenarios]
    for file, scenario in zip(files, scenarios, strict=True):
        file.write_text(json.dumps(scenario, indent=1))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(functools.partial(run, program), scenarios, files))


def mean(results: list[Result], metric: str) -> float:
    return statistics.mean(result[metric] for result in results)


def version_of(program: str) -> str:
    return subprocess.run([program, '--version'], capture_output=True, text=True,
                          check=True).stdout.split()[1]


def judge(programs: tuple[str, str], scenario: Scenario, limit: Limit, trade: Trade | None,
          folder: Path) -> str:
    """Returns CHANCE, TRADE, or the description of an exception that remains."""
    metric = limit.metric
    repetitions = [repeat(scenario, repetition) for repetition in range(REPETITIONS)]
    new, old = (mean(run_all(program, repetitions, folder), metric) for program in programs)
    if not limit.is_exceeded(new, old):
        return CHANCE
    if trade is not None:
        controls = [trade.control(one) | {'name': one['name'] + '-control'} for one in repetitions]
        means = [new, old]
        means[trade.program] = mean(run_all(programs[trade.program], controls, folder), metric)
        if not limit.is_exceeded(*means):
            return TRADE
    return f'{folder / scenario["name"]}.yaml: a mean of {new:.0f} {metric} instead of {old:.0f}'


def compare(programs: tuple[str, str], scenarios: list[Scenario], new: list[Result],
            limits: list[Limit], folder: Path) -> list[str]:
    """Prints a table, and returns the exceptions that remain."""
    old = run_all(programs[OLD], scenarios, folder)
    version = version_of(programs[OLD])
    remaining = []
    print(f'\n| Against {version} | Mean | Mean before | Better | Worse | By chance '
          '| Trade |\n|---|--:|--:|--:|--:|--:|--:|')
    for limit in limits:
        metric = limit.metric
        pairs = [(a[metric], b[metric]) for a, b in zip(new, old, strict=True)]
        verdicts = [judge(programs, scenario, limit, TRADES.get((version, metric)), folder)
                    for scenario, pair in zip(scenarios, pairs, strict=True)
                    if limit.is_exceeded(*pair)]
        remaining += [f'{text} with {version}' for text in verdicts if text not in (CHANCE, TRADE)]
        print(f'| {metric} | {mean(new, metric):.0f} | {mean(old, metric):.0f} '
              f'| {sum(limit.is_exceeded(b, a) for a, b in pairs)} | {len(verdicts)} '
              f'| {verdicts.count(CHANCE)} | {verdicts.count(TRADE)} |', flush=True)
    for (older, metric), trade in TRADES.items():
        if older == version:
            print(f'\nThe trade in {metric}: {trade.reason}')
    return remaining


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('folder', type=Path, help='a new folder for the scenarios')
    parser.add_argument('new', help='the new build')
    parser.add_argument('old', nargs='+', help='the programs of earlier releases')
    parser.add_argument('--count', type=int, default=2000)
    parser.add_argument('--seed', type=int, default=1, help='of the first scenario')
    parser.add_argument('--strict', action='store_true', help='for a small change of librecoup')
    arguments = parser.parse_args()
    limits = STRICT_LIMITS if arguments.strict else LIMITS
    arguments.folder.mkdir()
    scenarios = [draw_scenario(arguments.seed + i) for i in range(arguments.count)]
    scenarios += [compacting_scenario(arguments.seed + i) for i in range(arguments.count // 25)]
    new = run_all(arguments.new, scenarios, arguments.folder)
    remaining = [text for old in arguments.old for text
                 in compare((arguments.new, old), scenarios, new, limits, arguments.folder)]
    print(f'\n{len(remaining)} exceptions remain in {len(scenarios)} scenarios.', *remaining,
          sep='\n')
    return 1 if remaining else 0


if __name__ == '__main__':
    sys.exit(main())
