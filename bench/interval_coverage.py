#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How often a sweep's 95% interval of the change in lost work holds the true change. Prints JSON.

    interval_coverage.py --recoup BINARY [--blocks 25] [--draws 500] [--runs 40,80]
                         [--methods recoup,paired] [--seed 1] [--keep FOLDER] [--quick] [JOB...]

One sweep per job makes BLOCKS stratified blocks of 40 crashes for each snapshot pause. The change
from the default of 3 min over all blocks stands for the truth. Intervals come from two kinds of
samples, each of RUNS pairs:

disjoint  Consecutive blocks, as sweeps with other seeds would make them. They are few.
drawn     DRAWS samples, which take their pairs from each stratum at random, with replacement.
          The truth is exact for them, but they lack any event that no block has.

The method `recoup` recomputes the program's interval. The script fails unless that equals the
interval which the program stores in sweeps of 40 and of 80 runs. The other methods are the
standard alternatives in estimators.py.

A case is one job and one snapshot pause. A gain is a true saving of at least 10%. An interval has
the wrong sign if it lies entirely on the other side of zero than the truth. `large` pools the
cases of all jobs but `small`. With --keep, a later call reuses the runs in FOLDER.
"""
import argparse
import collections
import contextlib
import dataclasses
import json
import math
import pathlib
import random
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from typing import Any

from estimators import METHODS, Interval, Pair, ratio_of

STRATA = 40
DEFAULT_PAUSE = '3min'
PAUSES = ['20s', '1min', '2min']
CLEAR_PERCENT = 5
GAIN_PERCENT = 10

SCENARIO = """version: 1
name: job
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min
  high-availability.storageDir: hdfs:///flink/ha
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  pekko.remote-fork-join-executor.parallelism-max: 1
  taskmanager.registration.timeout: 1 d
cluster: {workers: %(workers)d, slots: 4}
job:
  stages:
%(stages)s
"""
SWEEP = """version: 1
name: coverage
scenario: %(job)s.yaml
failure: crash
seed: %(seed)d
replications: %(runs)d
axes: [{path: min-pause, values: [%(pauses)s]}]
"""
RUNS = """SELECT label, job_lost_work_ns,
    (SELECT 1.0 * min(at_ns) FROM failover WHERE run_id = run.id) / job_faultless_makespan_ns
    FROM run JOIN point ON point.id = point_id ORDER BY replication"""
STORED = """SELECT label, lost_change_low_percent, lost_change_high_percent
    FROM v_setting JOIN point ON point.id = point_id"""


def stage(name: str, subtasks: int, median_s: int, sigma: float, link: str) -> str:
    return (f'    - {{name: {name}, parallelism: {subtasks}, output: 256 mb, {link},\n'
            f'       duration: {{lognormal: {{median: {median_s} s, sigma: {sigma}}}}}}}')


def source(splits: int) -> str:
    return f'source: {{connector: filesystem, splits: {splits}}}'


def inputs(*names: str) -> str:
    return 'inputs: [' + ', '.join(f'{{from: {name}}}' for name in names) + ']'


# The TaskManagers and the stages of each job. `waves` has the shape of the job in scale.py.
JOBS = {
    'waves': (50, [stage('scan', 1000, 300, 0.3, source(8000)),
                   stage('join', 1000, 300, 0.3, inputs('scan'))]),
    'short-tasks': (15, [stage('scan', 600, 60, 0.3, source(3000)),
                         stage('join', 480, 90, 0.3, inputs('scan'))]),
    'two-sources': (32, [stage('customers', 128, 30, 1, source(500)),
                         stage('orders', 256, 120, 1, source(2000)),
                         stage('join', 640, 60, 0.3, inputs('orders', 'customers'))]),
    'one-wave': (100, [stage('scan', 400, 240, 0.2, source(1600)),
                       stage('join', 400, 360, 0.2, inputs('scan')),
                       stage('write', 200, 120, 0.2, inputs('join'))]),
    'long-chain': (20, [stage('scan', 400, 120, 0.4, source(2000)),
                        stage('filter', 300, 200, 0.4, inputs('scan')),
                        stage('join', 300, 400, 0.5, inputs('filter')),
                        stage('write', 200, 150, 0.3, inputs('join'))]),
    'long-scan': (25, [stage('scan', 1200, 150, 0.5, source(4800)),
                       stage('sum', 100, 200, 0.3, inputs('scan'))]),
    'small': (2, [stage('scan', 40, 300, 0.3, source(320)),
                  stage('join', 40, 300, 0.3, inputs('scan'))]),
}


@dataclasses.dataclass(frozen=True)
class Sweeps:
    recoup: str
    folder: pathlib.Path
    seed: int

    def run(self, job: str, blocks: int) -> pathlib.Path:
        """Returns the database. A sweep does not repeat the runs that it finds there."""
        workers, stages = JOBS[job]
        scenario = SCENARIO % {'workers': workers, 'stages': '\n'.join(stages)}
        (self.folder / f'{job}.yaml').write_text(scenario, encoding='ascii')
        sweep = self.folder / f'{job}-{blocks}-blocks-seed-{self.seed}.yaml'
        sweep.write_text(SWEEP % {'job': job, 'seed': self.seed, 'runs': blocks * STRATA,
                                  'pauses': ', '.join([*PAUSES, DEFAULT_PAUSE])}, encoding='ascii')
        database = sweep.with_suffix('.db')
        print('recoup sweep', sweep.name, file=sys.stderr)
        done = subprocess.run([self.recoup, 'sweep', str(sweep), '--db', str(database), '-j', '1'],
                              check=False, stdout=subprocess.DEVNULL)
        # A known issue makes a rare run hang. That gives exit code 1, but the run still counts.
        if done.returncode != 1:
            done.check_returncode()
        return database


def query(database: pathlib.Path, sql: str) -> list[Any]:
    with contextlib.closing(sqlite3.connect(database)) as connection:
        return connection.execute(sql).fetchall()


def read_pairs(database: pathlib.Path) -> dict[str, list[Pair]]:
    """The pairs of each snapshot pause, in the order of their replications."""
    runs = collections.defaultdict(list)
    for label, lost_ns, position in query(database, RUNS):
        runs[label.removeprefix('min-pause=')].append((position, lost_ns / 3.6e12))
    return {pause: [Pair(position, before, after) for (position, before), (_, after)
                    in zip(runs[DEFAULT_PAUSE], runs[pause], strict=True)] for pause in PAUSES}


def check_against_program(database: pathlib.Path) -> None:
    stored = {label: ends for label, *ends in query(database, STORED)}
    for pause, pairs in read_pairs(database).items():
        own, theirs = METHODS['recoup'](sorted(pairs)), stored[f'min-pause={pause}']
        if not all(math.isclose(a, b, abs_tol=0.02) for a, b in zip(own, theirs)):
            sys.exit(f'{database.name}, {pause}: the program has {theirs}, this script {own}')


def disjoint_samples(pairs: list[Pair], runs: int) -> list[list[Pair]]:
    return [sorted(pairs[end - runs:end]) for end in range(runs, len(pairs) + 1, runs)]


def drawn_samples(pairs: list[Pair], runs: int, count: int) -> list[list[Pair]]:
    draw = random.Random(runs)
    strata = list(zip(*disjoint_samples(pairs, STRATA)))
    return [sorted(pair for stratum in strata for pair in draw.choices(stratum, k=runs // STRATA))
            for _ in range(count)]


@dataclasses.dataclass(frozen=True)
class Trial:
    """One interval. All figures are changes in percent."""
    truth: float
    estimate: float
    interval: Interval

    def miss(self) -> float:
        """The distance from the interval to the truth."""
        return max(self.interval.low - self.truth, self.truth - self.interval.high, 0)

    def claimed_sign(self) -> int:
        return (self.interval.low > 0) - (self.interval.high < 0)

    def is_clear_gain(self) -> bool:
        return self.claimed_sign() < 0 and self.estimate <= -CLEAR_PERCENT


def change_percent(pairs: list[Pair]) -> float:
    return 100 * (ratio_of(pairs) - 1)


def percent_true(facts: list[bool]) -> float | None:
    return round(100 * sum(facts) / len(facts), 1) if facts else None


def summarize(trials: list[Trial]) -> dict[str, Any]:
    """Widths and misses are in percentage points of the change."""
    misses = [trial.miss() for trial in trials if trial.miss() > 0]
    widths = [trial.interval.high - trial.interval.low for trial in trials]
    return {
        'intervals': len(trials),
        'covered': len(trials) - len(misses),
        'coverage_percent': percent_true([trial.miss() == 0 for trial in trials]),
        'understated_savings': sum(trial.truth < trial.interval.low for trial in trials),
        'median_width': round(statistics.median(widths), 1) if widths else None,
        'median_miss': round(statistics.median(misses), 1) if misses else None,
        'wrong_signs': sum(trial.claimed_sign() * trial.truth < 0 for trial in trials),
        'clear_gains_percent': percent_true(
            [trial.is_clear_gain() for trial in trials if trial.truth <= -GAIN_PERCENT]),
    }


def measure(cases: dict[str, list[Pair]], runs: int, given: argparse.Namespace) -> dict[str, Any]:
    """The summaries by method, kind of sample and case."""
    found: dict[str, Any] = {method: {'disjoint': {}, 'drawn': {}} for method in given.methods}
    large: dict[tuple[str, str], list[Trial]] = collections.defaultdict(list)
    for case, pairs in cases.items():
        truth = change_percent(pairs)
        kinds = {'disjoint': disjoint_samples(pairs, runs),
                 'drawn': drawn_samples(pairs, runs, given.draws)}
        for kind, samples in kinds.items():
            estimates = [change_percent(sample) for sample in samples]
            for method in given.methods:
                trials = [Trial(truth, estimate, METHODS[method](sample))
                          for estimate, sample in zip(estimates, samples)]
                found[method][kind][case] = summarize(trials)
                if not case.startswith('small'):
                    large[method, kind] += trials
    for (method, kind), trials in large.items():
        found[method][kind]['large'] = summarize(trials)
    return found


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--blocks', type=int, default=25)
    parser.add_argument('--draws', type=int, default=500)
    parser.add_argument('--runs', type=lambda text: [int(each) for each in text.split(',')],
                        default=[40, 80])
    parser.add_argument('--methods', type=lambda text: text.split(','), default=list(METHODS))
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--keep', type=pathlib.Path)
    parser.add_argument('--quick', action='store_true')
    parser.add_argument('jobs', nargs='*', default=list(JOBS))
    given = parser.parse_args()
    if given.quick:
        given.jobs, given.blocks, given.draws = ['small'], 2, 5
    for names, known in (given.jobs, list(JOBS)), (given.methods, list(METHODS)):
        if not set(names) <= set(known):
            parser.error(f'expected some of {", ".join(known)}, but found {", ".join(names)}')
    if given.blocks < 2 or any(runs < STRATA or runs % STRATA for runs in given.runs):
        parser.error(f'--blocks must be at least 2, and --runs positive multiples of {STRATA}')
    return given


def main() -> None:
    given = parse_arguments()
    cases = {}
    with tempfile.TemporaryDirectory() as temporary:
        sweeps = Sweeps(given.recoup, given.keep or pathlib.Path(temporary), given.seed)
        sweeps.folder.mkdir(parents=True, exist_ok=True)
        for job in given.jobs:
            for blocks in 1, 2:
                check_against_program(sweeps.run(job, blocks))
            for pause, pairs in read_pairs(sweeps.run(job, given.blocks)).items():
                cases[f'{job} {pause}'] = pairs
    truths = {case: round(change_percent(pairs), 1) for case, pairs in cases.items()}
    results = {f'{runs} runs': measure(cases, runs, given) for runs in given.runs}
    print(json.dumps({'true_change_percent': truths, **results}, indent=1))


if __name__ == '__main__':
    main()
