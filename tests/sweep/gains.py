#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how much of the large tuning gains the answers of sweeps deliver, in generated jobs.

Each job has the fixes of its known issues, and is swept on each route. Its current values, the rows
and the advised options then run with seeds that the sweeps did not use.

A row has a large gain if no rule rejects it, and it loses over 20% less work than the current
values for at most 30% more bytes. An answer delivers its own gain, up to the largest such gain.
A setting that fails a further 2% of the runs has no gain.

The exit code is 1 if PROGRAM gains over 5% in under 90% of the sweeps with a large gain, if it
delivers under 90% of their sum, or if no sweep has a large gain.
"""
import argparse
import contextlib
import hashlib
import json
import os
import pathlib
import random
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from typing import NamedTuple

LARGE_GAIN = 0.2
EXTRA_BYTES_MAX = 0.3
SOME_GAIN = 0.05  # a smaller one can be noise
EXTRA_FAILURES_MAX = 0.02  # of the runs; a crash in a job's first second can fail any setting
SHARE_MIN = 0.9
SWEEP_RUNS = 40
OTHER_SEED_OFFSET = 10 ** 9
LARGE_SNAPSHOTS_EVERY = 4  # jobs

FILE_ROUTES = 'pause', 'grid', 'no-current'
PAUSE = 'config.execution.batch.job-recovery.snapshot.min-pause'
FLUSH = 'config.job-event.store.write-buffer.flush-interval'
PAUSE_RANGES = ('1 s', '2 s', '5 s'), ('10 s', '20 s'), ('30 s', '1 min')
FLUSHES = '100 ms', '500 ms', '1 s'
FIXED = {
    'execution.batch.job-recovery.enabled': 'true',
    'env.java.opts.jobmanager': '-Xrs',
    'cluster.registration.initial-timeout': '10 s',
    'taskmanager.registration.timeout': '1 d',
    'resourcemanager.taskmanager-registration.timeout': '5 min',
    'restart-strategy.type': 'exponential-delay',
    'restart-strategy.exponential-delay.attempts-before-reset-backoff': '30',
    'pekko.remote-fork-join-executor.parallelism-max': '1',
    'pekko.remote-fork-join-executor.parallelism-min': '1',
}
ZOOKEEPER = {'high-availability.type': 'zookeeper'}
KUBERNETES = {
    'high-availability.type': 'kubernetes',
    'high-availability.kubernetes.leader-election.lease-duration': '75 s',
    'high-availability.kubernetes.leader-election.renew-deadline': '45 s',
}
PRESETS = {
    'standalone-zookeeper': ZOOKEEPER,
    'yarn-zookeeper': ZOOKEEPER,
    'kubernetes': KUBERNETES,
    'kubernetes-standby': KUBERNETES,
}


class Job(NamedTuple):
    seed: int
    about: str
    scenario: str
    current: dict  # the values of PAUSE and FLUSH
    axes: dict     # by route


class Outcome(NamedTuple):
    """A setting against the current values. Changes are fractions, and the I/O is fault-free."""
    setting: dict
    lost_work: float
    bytes: float
    requests: float
    fails_more: bool

    @property
    def gain(self):
        return min(0, -self.lost_work) if self.fails_more else -self.lost_work

    def __str__(self):
        if not self.setting:
            return 'no change'
        values = ', '.join(f'{path.rpartition(".")[2]} {value}'
                           for path, value in self.setting.items())
        warning = ', more failed runs' if self.fails_more else ''
        return f'{values} ({self.lost_work:+.0%} {self.bytes:+.0%} {self.requests:+.0%}{warning})'


class Comparison(NamedTuple):
    route: str
    largest: Outcome | None  # of the large gains
    answers: list            # an Outcome for each program


def generate_stages(draw, slots, has_large_snapshots):
    """One to three sources, a stage that joins them, and sometimes another one."""
    n_sources = draw.randint(1, 3)
    typical_s = 10 ** draw.uniform(1, 1.9)
    for i in range(n_sources + draw.randint(1, 2)):
        subtasks = round(slots * draw.uniform(1.5, 5))
        median_s = round(typical_s * draw.uniform(0.6, 1.4))
        sigma = draw.choice([0.2, 0.3, 0.5])
        if i < n_sources:
            splits = subtasks * draw.choice([1, 2, 4])
            assignment = 'pull'
            if has_large_snapshots and i == 0:
                # With pull, the first subtasks take all splits, which leaves few large snapshots.
                assignment = 'fixed'
                splits = draw.randint(1000, 4000)
                subtasks *= 2
            link = f'source: {{connector: filesystem, splits: {splits}, assignment: {assignment}}}'
        else:
            producers = range(n_sources) if i == n_sources else [i - 1]
            inputs = ', '.join(f'{{from: s{producer}}}' for producer in producers)
            link = f'inputs: [{inputs}]'
        yield f'    - name: s{i}'
        yield f'      parallelism: {subtasks}'
        yield f'      duration: {{lognormal: {{median: {median_s} s, sigma: {sigma}}}}}'
        yield f'      {link}'


def generate_axes(draw, current):
    """The routes share their values, so that few settings need to be measured."""
    pauses = [draw.choice(values) for values in PAUSE_RANGES]
    other_flush = draw.choice([value for value in FLUSHES if value != current[FLUSH]])
    return {
        'pause': {PAUSE: [*pauses, current[PAUSE]]},
        'grid': {PAUSE: [*pauses[1:], current[PAUSE]], FLUSH: [current[FLUSH], other_flush]},
        'no-current': {PAUSE: sorted(draw.sample(pauses, draw.randint(1, 2)), key=pauses.index)},
    }


def generate_job(seed):
    draw = random.Random(f'gains {seed}')
    preset = draw.choice(list(PRESETS))
    storage, = draw.choices(['hdfs', 'nfs', 's3'], weights=[8, 1, 1])
    workers = draw.randint(2, 5)
    has_large_snapshots = seed % LARGE_SNAPSHOTS_EVERY == 0
    current = {PAUSE: '3 min', FLUSH: draw.choice(['100 ms', '1 s'])}
    options = FIXED | PRESETS[preset] | current
    lines = [
        'version: 1',
        'name: job',
        f'profile: {draw.choice(["flink-1.20", "flink-2.3"])}',
        f'preset: {preset}',
        f'storage: {storage}',
        f'cluster: {{workers: {workers}, slots: 2}}',
        'job:',
        '  stages:',
        *generate_stages(draw, 2 * workers, has_large_snapshots),
        'config:',
        *(f'  {key.removeprefix("config.")}: {value}' for key, value in options.items()),
    ]
    if preset == 'standalone-zookeeper':
        lines.append('master: {standby: true}')  # nothing else replaces its JobManager
    about = f'{storage}, large snapshots' if has_large_snapshots else storage
    return Job(seed, about, '\n'.join(lines) + '\n', current, generate_axes(draw, current))


def sweep_file(job, route):
    lines = ['version: 1', 'name: job', 'scenario: job.yaml', 'failure: crash',
             f'replications: {SWEEP_RUNS}', f'seed: {job.seed}', 'axes:']
    for path, values in job.axes[route].items():
        lines.append(f'  - {{path: {path}, values: [{", ".join(values)}]}}')
    return '\n'.join(lines) + '\n'


def permitted_settings(database, result):
    """The values of each row that no rule rejects, without the further sweeps of timeouts."""
    query = '''SELECT path, text FROM axis_value
               JOIN axis ON axis.id = axis_id
               JOIN point ON point.id = point_id
               JOIN sweep ON sweep.id = point.sweep_id
               WHERE sweep.name = ? AND label = ? AND path LIKE 'config.%' ORDER BY axis.n'''
    with contextlib.closing(sqlite3.connect(database)) as connection:
        return [dict(connection.execute(query, (row['sweep'], row['point'])))
                for row in result['rows']
                if row['sweep'] == result['sweep'] and row['rule'] is None]


class Study:
    """The sweeps and the measurements of one job, in a folder of its own."""

    def __init__(self, job, folder, programs, runs):
        self.job = job
        self.folder = folder
        self.programs = programs
        self.runs = runs
        folder.mkdir(parents=True, exist_ok=True)
        (folder / 'job.yaml').write_text(job.scenario)
        version = self.run(programs[0], '--version').split()
        self.model = version[version.index('model') + 1]

    def run(self, program, *words):
        done = subprocess.run([program, *words], cwd=self.folder, encoding='utf-8',
                              capture_output=True, check=False)
        if done.returncode not in (0, 1):
            sys.exit(f'job {self.job.seed}: {program} {" ".join(words)} '
                     f'exits with {done.returncode}:\n{done.stderr}')
        return done.stdout

    def sweep(self, program, route, database):
        """Returns the JSON of the recommendation."""
        for stale in self.folder.glob(database + '*'):
            stale.unlink()
        if route == 'default':
            words = ['job.yaml', f'--seed={self.job.seed}']
        else:
            words = [f'{route}.yaml']
            (self.folder / words[0]).write_text(sweep_file(self.job, route))
        self.run(program, 'sweep', *words, '--db', database, '-j', '1')
        return json.loads(self.run(program, 'recommend', database, '--format=json'))

    def measure(self, setting):
        """The means of a setting. All settings of a job have the same seeds and crash times."""
        words = ['run', 'job.yaml', '--failure=crash', f'--runs={self.runs}', '--invariants=off',
                 f'--seed={self.job.seed + OTHER_SEED_OFFSET}', '--format=json', '-j', '1']
        words += [f'--set={path}={value}' for path, value in sorted(setting.items())]
        key = json.dumps([self.model, self.job.scenario, words])
        cached = self.folder / f'{hashlib.sha256(key.encode()).hexdigest()[:16]}.json'
        if not cached.exists():
            runs = json.loads(self.run(self.programs[0], *words))['runs']

            def mean(metric):
                return statistics.fmean(run['metrics'][metric] for run in runs)

            cached.write_text(json.dumps({
                'lost_work': mean('job_lost_work_ns'),
                'bytes': mean('io_faultless_event_store_bytes'),
                'requests': mean('io_faultless_server_requests'),
                'failed': sum(run['outcome'] != 'finished' for run in runs),
            }))
        return json.loads(cached.read_text())

    def outcome(self, values):
        setting = {path: value for path, value in values.items()
                   if value != self.job.current.get(path)}
        before, after = self.measure({}), self.measure(setting)
        changes = (after[name] / before[name] - 1 for name in ('lost_work', 'bytes', 'requests'))
        fails_more = after['failed'] - before['failed'] > EXTRA_FAILURES_MAX * self.runs
        return Outcome(setting, *changes, fails_more)

    def compare(self, route):
        """Both programs are judged by the rows of both, which can differ in a default sweep."""
        rows, answers = [], []
        for number, program in enumerate(self.programs, 1):
            database = f'{route}-{number}.db'
            result = self.sweep(program, route, database)
            rows += map(self.outcome, permitted_settings(self.folder / database, result))
            advised = {f'config.{line["key"]}': line['value'] for line in result['lines']}
            answers.append(self.outcome(advised))
        large = [row for row in rows if row.gain > LARGE_GAIN and row.bytes <= EXTRA_BYTES_MAX]
        return Comparison(route, max(large, key=lambda row: row.gain, default=None), answers)


def summarize(label, comparisons, index):
    """Prints the results of the program with this index, and returns whether they suffice."""
    answers = [each.answers[index] for each in comparisons]
    ratios = {name: statistics.geometric_mean(1 + getattr(answer, name) for answer in answers)
              for name in ('lost_work', 'bytes', 'requests')
              # Without job recovery there is no I/O, and so no geometric mean.
              if all(getattr(answer, name) > -1 for answer in answers)}
    means = ', '.join(f'{name.replace("_", " ")} {ratio - 1:+.0%}'
                      for name, ratio in ratios.items())
    most_bytes = max(answer.bytes for answer in answers)
    print(f'  {label}: {means} (geometric means); at most {most_bytes:+.0%} bytes')
    gains = [(each.answers[index].gain, each.largest.gain) for each in comparisons if each.largest]
    if not gains:
        print('    No sweep has a large gain.')
        return False
    n_gaining = sum(gain > SOME_GAIN for gain, _ in gains)
    gaining = n_gaining / len(gains)
    delivered = sum(min(pair) for pair in gains) / sum(largest for _, largest in gains)
    print(f'    Gains in {n_gaining} of {len(gains)} sweeps with a large gain ({gaining:.1%}), '
          f'and delivers {delivered:.1%} of their sum.')
    return min(gaining, delivered) >= SHARE_MIN


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('program', metavar='PROGRAM', type=os.path.abspath)
    parser.add_argument('other', metavar='OTHER', type=os.path.abspath, nargs='?',
                        help='a program to compare with')
    parser.add_argument('--jobs', type=int, default=40, help='number of jobs (%(default)s)')
    parser.add_argument('--seed', type=int, default=1, help='of the first job (%(default)s)')
    parser.add_argument('--runs', type=int, default=160,
                        help='runs to measure a setting (%(default)s)')
    parser.add_argument('--routes', nargs='+', choices=(*FILE_ROUTES, 'default'),
                        default=FILE_ROUTES, help='the sweeps of each job (all except default)')
    parser.add_argument('--cache', type=pathlib.Path, metavar='FOLDER',
                        help='keep the files of each job here, and reuse its measurements')
    arguments = parser.parse_args()
    if arguments.jobs < 1 or arguments.runs < 2:
        parser.error('expected at least one job and two runs')
    return arguments


def compare_jobs(arguments, programs, folder):
    print('Sweep | largest gain', *programs, sep=' | ')
    print('In parentheses: the change in lost work, bytes and requests. *: the answers differ.')
    comparisons = []
    for seed in range(arguments.seed, arguments.seed + arguments.jobs):
        job = generate_job(seed)
        study = Study(job, folder / f'job-{seed}', programs, arguments.runs)
        for route in arguments.routes:
            found = study.compare(route)
            mark = ' ' if found.answers[0].setting == found.answers[-1].setting else '*'
            print(f'{mark} job {seed} ({job.about}), {route}', found.largest or 'not large',
                  *found.answers, sep=' | ', flush=True)
            comparisons.append(found)
    return comparisons


def main():
    arguments = parse_arguments()
    programs = [path for path in (arguments.program, arguments.other) if path]
    with tempfile.TemporaryDirectory() as temporary:
        comparisons = compare_jobs(arguments, programs, arguments.cache or pathlib.Path(temporary))
    passes = []
    for index, program in enumerate(programs):
        print(f'\n{program}')
        for route in arguments.routes:
            summarize(route, [each for each in comparisons if each.route == route], index)
        passes.append(summarize('all routes', comparisons, index))
    return 0 if passes[0] else 1


if __name__ == '__main__':
    sys.exit(main())
