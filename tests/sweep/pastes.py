#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pastes the answer of every route into generated jobs, and simulates them on other seeds.

    RECOUP=PROGRAM pastes.py JOBS [FIRST-SEED]

The jobs have Flink's default options. Those with an odd seed have a committer, and the others have
slow storage, a small heap or neither. Every third job is also swept for two other cluster sizes.
A job fails if a paste adds wrong output or bad runs in over 1% of the crashes, or if the routes
disagree on job recovery. An improvement is a harmless paste that saves 1% of the crashes from a bad
outcome, or 5% of the lost work.
"""
import collections
import concurrent.futures
import os
import random
import statistics
import sys
import tempfile

from small_jobs import User, pasted

RECOVERY = 'execution.batch.job-recovery.enabled'
CRASHES = 1000
TOLERATED = CRASHES // 100
UNSEEN_SEED = 55_001
PRESETS = {'kubernetes': 'kubernetes', 'yarn-zookeeper': 'zookeeper',
           'standalone-zookeeper': 'zookeeper'}
SWEEP = '''version: 1
name: file
scenario: job.yaml
failure: crash
fixes: advised
replications: 40
axes:
  - {path: min-pause, values: [%s]}
'''

Crashes = collections.namedtuple('Crashes', 'wrong bad lost_ns')


def draw_stage(draw, name, subtasks, link):
    duration = f'median: {draw.randint(10, 90)} s, sigma: {draw.uniform(0.2, 0.7):.1f}'
    return (f'    - {{name: {name}, parallelism: {subtasks}, {link},\n'
            f'       duration: {{lognormal: {{{duration}}}}}}}\n')


def draw_job(draw, kind, workers):
    preset = draw.choice(list(PRESETS))
    options = {'high-availability.type': PRESETS[preset]}
    if draw.random() < 0.85:
        options[RECOVERY] = 'true'
    if preset == 'kubernetes' and draw.random() < 0.5:
        options['high-availability.kubernetes.leader-election.lease-duration'] = '75 s'
    storage = f'profile: {draw.choice(["hdfs", "hdfs", "hdfs", "nfs", "s3"])}'
    source = f'connector: filesystem, splits: {draw.randint(60, 300)}'
    if kind == 'slow storage':
        storage = f'profile: hdfs, bandwidth: {draw.choice([10, 30, 100])} kb/s'
        source += ', split-state: 2 kb'
    elif kind == 'small heap':
        options['jobmanager.memory.heap.size'] = '512 mb'
        source += f', split-state: {draw.choice([30, 100])} kb, assignment: fixed'
    writers = draw.randint(8, 36)
    stages = draw_stage(draw, 'scan', draw.randint(6, 20), f'source: {{{source}}}')
    stages += draw_stage(draw, 'write', writers, 'inputs: [{from: scan}]')
    if kind == 'committer':
        stages += (f'    - {{name: commit, parallelism: {writers}, duration: 250 ms,\n'
                   '       commits: true, inputs: [{from: write, exchange: pointwise}]}\n')
    config = ''.join(f'  {key}: {value}\n' for key, value in options.items())
    return (f'version: 1\nname: job\nprofile: {draw.choice(["flink-1.20", "flink-2.3"])}\n'
            f'preset: {preset}\nmaster: {{standby: {draw.choice(["true", "true", "false"])}}}\n'
            f'cluster: {{workers: {workers}, slots: 2}}\nstorage: {{{storage}}}\n'
            f'config:\n{config}job:\n  stages:\n{stages}')


class Job:
    def __init__(self, seed, folder):
        draw = random.Random(f'pastes {seed}')
        self.seed, self.user, self.simulated = seed, User(folder), {}
        self.kind = ('committer' if seed % 2 == 1
                     else draw.choice(['slow storage', 'small heap', 'plain']))
        self.workers = draw.randint(3, 7)
        self.pauses = ', '.join(draw.sample(['2 s', '5 s', '10 s', '30 s', '1 min'], 2))
        self.text = draw_job(draw, self.kind, self.workers)
        self.user.write('job.yaml', self.text)

    def sweep(self, name, *words):
        self.user.run('sweep', *words, '--db', f'{name}.db', '-j', 1, '--exit-zero')
        return pasted(self.user.json('recommend', f'{name}.db'))

    def list_pastes(self):
        """The options of each route, with a cluster size for which they are printed."""
        self.user.write('file.yaml', SWEEP % self.pauses)
        routes = {'advise': pasted(self.user.json('advise', 'job.yaml', '-j', 1)),
                  'default sweep': self.sweep('default', 'job.yaml'),
                  '--vary': self.sweep('vary', 'job.yaml', f'--vary=min-pause={self.pauses}'),
                  'file': self.sweep('file', 'file.yaml')}
        pastes = [(route, self.workers, options) for route, options in routes.items()]
        if self.seed % 3 == 0:
            sizes = [self.workers - 1, self.workers + 2]
            axis = f'  - {{path: cluster.workers, values: {sizes}}}\n'
            self.user.write('sizes.yaml', SWEEP % self.pauses + axis)
            options = self.sweep('sizes', 'sizes.yaml')
            pastes += [('conditions', workers, options) for workers in sizes]
        return pastes

    def simulate(self, workers, options):
        sets = (f'--set=cluster.workers={workers}',
                *(f'--set=config.{key}={value}' for key, value in sorted(options.items())))
        if sets not in self.simulated:
            runs = self.user.json('run', 'job.yaml', *sets, '--failure=crash', '--runs', CRASHES,
                                  '--seed', UNSEEN_SEED, '--invariants=off', '-j', 1)['runs']
            self.simulated[sets] = Crashes(
                wrong=sum(run['outcome'] == 'wrong-output' for run in runs),
                bad=sum(run['outcome'] != 'finished' for run in runs),
                lost_ns=statistics.fmean(run['metrics']['job_lost_work_ns'] for run in runs))
        return self.simulated[sets]

    def check(self):
        """Returns the problems, and what happened on each route."""
        problems, counts, recovers = [], collections.Counter(), {}
        for route, workers, options in self.list_pastes():
            before, after = self.simulate(workers, {}), self.simulate(workers, options)
            is_harmful = max(after.wrong - before.wrong, after.bad - before.bad) > TOLERATED
            has_gain = before.bad - after.bad > TOLERATED or after.lost_ns < 0.95 * before.lost_ns
            if is_harmful:
                problems.append(f'{route}: wrong output {before.wrong} to {after.wrong}, '
                                f'bad runs {before.bad} to {after.bad}, with {options}')
            # Without the scenario's own condition, a sweep may print nothing at all.
            if route != 'conditions':
                recovers[route] = options.get(RECOVERY, str(RECOVERY in self.text).lower())
            row = 'committer' if self.kind == 'committer' else 'no committer', route
            counts.update({(*row, 'answers'): 1, (*row, 'pastes'): bool(options),
                           (*row, 'harmful'): is_harmful,
                           (*row, 'improvements'): has_gain and not is_harmful})
        if len(set(recovers.values())) > 1:
            problems.append(f'the routes disagree on job recovery: {recovers}')
        return problems, counts


def check_job(seed):
    with tempfile.TemporaryDirectory() as folder:
        job = Job(seed, folder)
        problems, counts = job.check()
    for problem in problems:
        print(f'job {seed} ({job.kind}): {problem}', flush=True)
    return bool(problems), counts


def main():
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    seeds = range(first, first + int(sys.argv[1]))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(check_job, seeds))
    totals = sum((counts for _, counts in results), collections.Counter())
    columns = 'answers', 'pastes', 'harmful', 'improvements'
    print(f'{"job":14}{"route":14}' + ''.join(f'{column:>14}' for column in columns))
    for kind, route in sorted({key[:2] for key in totals}):
        cells = ''.join(f'{totals[kind, route, column]:14}' for column in columns)
        print(f'{kind:14}{route:14}{cells}')
    n_failed = sum(has_failed for has_failed, _ in results)
    print(f'{len(seeds)} jobs, {n_failed} failed')
    return 1 if n_failed > 0 else 0


if __name__ == '__main__':
    sys.exit(main())
