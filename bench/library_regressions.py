#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares librecoup with earlier releases, case by case.

Each case is a generated scenario with the profile hardened. It draws the job, the snapshots, the
payload of an event, the storage, its link and quota, storage errors and the crash times. A case is
worse if more of its runs fail, or if its mean lost work, delay, bytes, requests or held partitions
rise by over 10%.

A crash just before or after a recovery point makes a large difference by chance. A case therefore
counts only if it is also worse in a larger sample with other seeds and crash times, and in a third
one unless it rose by over half.

Exit codes: 0 no case is worse, except by a listed trade; 1 another one is; 2 a run had no result.
"""
import argparse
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

KIB = 1 << 10
LIMIT, CLEAR = 1.1, 1.5
SAMPLES = (3, 16, 64)  # runs
FAILED = 'failed runs'
# The title of each mean, with its metric and unit.
MEANS = {'lost slot-s': ('job_lost_work_ns', 1e9), 'delay (s)': ('effective_delay_ns', 1e9),
         'KiB written': ('io_event_store_bytes', KIB), 'requests': ('io_server_requests', 1),
         'MiB of partitions held': ('taskmanager_shuffle_peak_bytes', KIB * KIB)}
RECORD_BYTES = 150  # of a finish, without its payload
# The operation that makes records durable.
COMMITS = {'hdfs': 'flush', 's3': 'close', 'gcs': 'close', 'posix': 'sync'}
SNAPSHOT_TIMES = ['50 ms', '50 ms', '200 ms', '1 s', '2 s', '5 s', '15 s', '40 s',
                  {'mixture': [[0.6, '2 s'], [0.4, '90 s']]}]


class Trade(NamedTuple):
    """A cost that a later release accepted. It explains a case that is no longer worse when both
    programs run the control scenario, which lacks the cause."""
    version: str  # the last one without the cost
    reason: str
    measures: tuple[str, ...]  # that it can make worse
    control: Callable[[Scenario], Scenario]


class Verdict(NamedTuple):
    new: Result  # of the first sample
    old: Result
    worse: list[str]  # the measures that are worse in all samples
    trade: Trade | None
    text: str


def without_timeouts(scenario: Scenario) -> Scenario:
    return scenario | {'faults': [fault | {'fail': 'EIO'} if 'fail' in fault else fault
                                  for fault in scenario['faults']]}


def without(scenario: Scenario, section: str, key: str) -> Scenario:
    return scenario | {section: {name: value for name, value in scenario[section].items()
                                 if name != key}}


def without_quota(scenario: Scenario) -> Scenario:
    return without(scenario, 'storage', 'capacity')


def without_slow_link(scenario: Scenario) -> Scenario:
    return without(scenario, 'storage', 'bandwidth')


def without_errors(scenario: Scenario) -> Scenario:
    """A full quota and a full queue stop logging too."""
    return without(without_quota(scenario), 'engine', 'queue-limit') | {
        'faults': [fault for fault in scenario['faults'] if 'fail' not in fault]}


TRADES = [
    Trade('0.11.0', 'after a timeout, a checkpoint is committed in parts, so that it can complete.',
          tuple(MEANS), without_timeouts),
    Trade('0.11.0', 'on a slow link, a compaction is committed in parts, which a successor reads.',
          tuple(MEANS), without_slow_link),
    Trade('0.12.0', 'after another error, each attempt sends the whole state, but stores none.',
          ('KiB written', 'requests'), without_errors),
    Trade('0.12.0', 'as in 0.11.0, a whole checkpoint can exceed a quota that its parts fitted.',
          (FAILED, *MEANS), without_quota),
]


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


def draw_wide_stages(draw: random.Random) -> list[Scenario]:
    """Such a stage writes over 256 files, so its state is compacted while it runs."""
    return [{'name': 'scan', 'parallelism': draw.choice([600, 1000, 1500]), 'output': '1 mb',
             'duration': {'uniform': {'from': '20 s', 'to': '60 s'}}},
            {'name': 'sum', 'parallelism': 4, 'duration': '10 s', 'inputs': [{'from': 'scan'}]}]


def draw_faults(draw: random.Random) -> list[Scenario]:
    earliest = draw.choice([5, 50, 80])
    faults: list[Scenario] = [
        {'at': {'uniform': {'from': f'{earliest}%', 'to': '95%'}}, 'kill': 'jobmanager'}
        for _ in range(draw.choice([1, 1, 2, 3]))]
    first, gap = draw.randrange(5, 70), draw.choice([2, 5])
    for index in range(draw.choice([0, 0, 0, 1, 2, 5])):
        faults.append({'at': f'{first + index * gap}%',
                       'for': draw.choice(['5 s', '15 s', '5 min']),
                       'fail': draw.choice(['EIO', 'EIO', 'ETIMEDOUT'])})
        if draw.random() < 0.25:
            faults[-1]['on'] = draw.choice(['store.flush', 'store.sync', 'store.close'])
    return faults


def draw_storage(draw: random.Random, state_bytes: int) -> Scenario:
    profile = draw.choice(list(COMMITS))
    storage = {'profile': profile}
    if draw.random() < 0.2:
        storage[COMMITS[profile]] = draw.choice(['600 ms', '1.5 s', '5 s', '12 s'])
    if draw.random() < 0.3:
        storage['bandwidth'] = draw.choice(['5 kb/s', '30 kb/s', '60 kb/s', '1 mb/s'])
    # A quota matters most where it is near the size of the log, or of the log and a checkpoint.
    if draw.random() < 0.5:
        storage['capacity'] = f'{64 + int(state_bytes * 2 ** draw.uniform(-0.5, 1.5)) // KIB} kb'
    return storage


def draw_engine(draw: random.Random) -> Scenario:
    engine: Scenario = {'snapshot-time': draw.choice(SNAPSHOT_TIMES)}
    if draw.random() < 0.25:
        key = draw.choice(['snapshot-failures', 'unanswered-snapshots'])
        engine[key] = draw.choice(['5%', '30%', '70%'])
    return engine


def draw_scenario(seed: int) -> Scenario:
    draw = random.Random(seed)
    shape, = draw.choices(['wide', 'pipeline', 'other'], [5, 1, 4])
    engine, state = draw_engine(draw), '0 b'
    if shape == 'wide':
        stages = draw_wide_stages(draw)
    else:
        if draw.random() < 0.3:
            engine['queue-limit'] = '400 kb'
            state = draw.choice(['30 kb', '150 kb', '210 kb'])
        stages = [draw_stage(draw, index, state, shape == 'pipeline')
                  for index in range(draw.randint(2, 5))]
    payload_bytes = draw.choice([0, 200, 2 * KIB, 6 * KIB, 6 * KIB, 12 * KIB])
    engine['payload'] = f'{payload_bytes} b'
    state_bytes = (RECORD_BYTES + payload_bytes) * sum(stage['parallelism'] for stage in stages)
    config = {'execution.batch.job-recovery.enabled': True,
              'taskmanager.registration.timeout': '2 h',
              'execution.batch.job-recovery.snapshot.min-pause':
                  draw.choice(['0 s', '1 s', '1 s', '10 s', '30 s', '3 min', '10 min'])}
    # Without restarts, a failed recovery fails the job.
    if draw.random() < 0.5:
        config['restart-strategy.type'] = 'exponential-delay'
    return {
        'version': 1, 'name': f'case-{seed}', 'profile': 'hardened', 'config': config,
        'preset': draw.choice(['kubernetes', 'yarn-zookeeper']), 'job': {'stages': stages},
        'cluster': {'workers': 10 if shape == 'wide' else draw.choice([2, 5, 10]),
                    'slots': 60 if shape == 'pipeline' else draw.choice([2, 4, 8])},
        'storage': draw_storage(draw, state_bytes), 'engine': engine, 'faults': draw_faults(draw)}


@functools.cache
def run(program: str, file: Path, runs: int) -> Result:
    """Each size of a sample has seeds of its own."""
    done = subprocess.run([program, 'run', str(file), '--runs', str(runs), '--seed', str(runs),
                           '--invariants', 'off', '-j', '1', '--format', 'json'],
                          capture_output=True, text=True, check=False)
    # A job that fails exits with 1, and has a result.
    if done.returncode not in (0, 1):
        print(f'{program} exits with {done.returncode} for {file}. {done.stderr}', file=sys.stderr)
        sys.exit(2)
    result = json.loads(done.stdout)
    means = {FAILED: float(sum(one['outcome'] != 'finished' for one in result['runs']))}
    for title, (metric, unit) in MEANS.items():
        summary = result['summary']['metrics'].get(metric)
        means[title] = (summary['mean'] if summary else statistics.mean(
            one['metrics'][metric] for one in result['runs'])) / unit
    return means


def is_worse(measure: str, new: Result, old: Result) -> bool:
    allowance = 0 if measure == FAILED else (LIMIT - 1) * abs(old[measure])
    return new[measure] > old[measure] + allowance


def find_worse(programs: tuple[str, str], file: Path, measures: list[str]) -> list[str]:
    for runs in SAMPLES:
        if measures:
            new, old = (run(program, file, runs) for program in programs)
            measures = [measure for measure in measures if is_worse(measure, new, old)]
            if runs > SAMPLES[0] and all(new[each] > CLEAR * old[each] + 1 for each in measures):
                break
    return measures


def write(scenario: Scenario, file: Path) -> Path:
    file.write_text(json.dumps(scenario, indent=1))
    return file


def version_of(program: str) -> str:
    return subprocess.run([program, '--version'], capture_output=True, text=True,
                          check=True).stdout.split()[1]


def judge(programs: tuple[str, str], trades: list[Trade], folder: Path,
          scenario: Scenario) -> Verdict:
    file = write(scenario, folder / f'{scenario["name"]}.yaml')
    first = [run(program, file, SAMPLES[0]) for program in programs]
    worse = find_worse(programs, file, [FAILED, *MEANS])
    if not worse:
        return Verdict(first[0], first[1], [], None, '')
    new, old = (run(program, file, SAMPLES[1]) for program in programs)
    text = f'{file}: ' + ', '.join(
        f'{new[measure]:.0f} {measure} instead of {old[measure]:.0f}' for measure in worse)
    # A case can have several causes. It is listed under the trade that explains the rest of it.
    unexplained = set(worse)
    for number, trade in enumerate(trades):
        control = file.with_suffix(f'.{trade.version}-{number}.yaml')
        write(trade.control(scenario), control)
        measures = unexplained & set(trade.measures)
        unexplained -= measures - set(find_worse(programs, control, sorted(measures)))
        if not unexplained:
            return Verdict(first[0], first[1], worse, trade, text)
    return Verdict(first[0], first[1], worse, None, text)


def compare(programs: tuple[str, str], scenarios: list[Scenario], folder: Path) -> int:
    """Prints a table and each case that is worse. Returns the number that no trade explains."""
    version = version_of(programs[1])
    trades = [trade for trade in TRADES if trade.version == version]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        verdicts = list(pool.map(functools.partial(judge, programs, trades, folder), scenarios))
    print(f'\n| Against {version} | Mean | Mean before | Better at first | Worse at first '
          '| Worse in all samples |\n|---|--:|--:|--:|--:|--:|')
    for measure in FAILED, *MEANS:
        print(f'| {measure} | {statistics.mean(one.new[measure] for one in verdicts):.2f} '
              f'| {statistics.mean(one.old[measure] for one in verdicts):.2f} '
              f'| {sum(is_worse(measure, one.old, one.new) for one in verdicts)} '
              f'| {sum(is_worse(measure, one.new, one.old) for one in verdicts)} '
              f'| {sum(measure in one.worse for one in verdicts)} |')
    for trade in *trades, None:
        texts = [one.text for one in verdicts if one.worse and one.trade == trade]
        print(f'\n{len(texts)} cases: {trade.reason if trade else "no trade explains them."}',
              *texts, sep='\n', flush=True)
    return sum(bool(one.worse) and one.trade is None for one in verdicts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('folder', type=Path, help='a new folder for the scenarios')
    parser.add_argument('new', help='the new build')
    parser.add_argument('old', nargs='+', help='the programs of earlier releases')
    parser.add_argument('--count', type=int, default=1000)
    parser.add_argument('--seed', type=int, default=1, help='of the first scenario')
    arguments = parser.parse_args()
    arguments.folder.mkdir()
    scenarios = [draw_scenario(arguments.seed + i) for i in range(arguments.count)]
    remaining = sum(compare((arguments.new, old), scenarios, arguments.folder)
                    for old in arguments.old)
    return 1 if remaining else 0


if __name__ == '__main__':
    sys.exit(main())
