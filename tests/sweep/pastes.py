#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pastes the answer of every route into generated jobs, and simulates them on other seeds.

    RECOUP=PROGRAM pastes.py JOBS [FIRST-SEED] [--choice-seeds N] [--previous PROGRAM]

A third of the jobs each have a committer, a sink without transactions, and neither. A quarter have
faults of their own, and a fifth are also swept for two other cluster sizes. Three properties are
checked:

- A paste does no harm. It adds wrong output in at most 1% of the runs of each failure type. It adds
  over 2% of failed runs to a type only if all types together get clearly fewer, and the screen says
  so.
- The routes agree on every option that they do not tune.
- Asking again after the paste adds no fix, and other choice seeds change none. A job that is close
  to a limit can miss this, so one job in twenty may. Tuned values are counted separately, because
  neighbouring snapshot pauses are often equally good.

--previous also compares the answer of `advise` with that of another program. Answers are ranked by
their bad runs, with wrong output counted twice, and then by their lost work. A job without a sink
must not get a worse one.
"""
import argparse
import collections
import concurrent.futures
import json
import math
import os
import subprocess
import sys
import tempfile

from paste_jobs import KINDS, draw_job
from small_jobs import FLUSH, PAUSE, User, pasted, unwrapped

TYPES = ('crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'pause',
         'taskmanager-node-loss')
RUNS = 1000
TOLERATED = RUNS // 100
UNSEEN_SEED = 55_001
TUNED = {PAUSE, FLUSH, 'job-event.store.write-buffer.size'}
TIMEOUT_WORDS = ('heartbeat', 'leader-election', 'session-timeout', 'ask.timeout')
SWEEP = '''version: 1
name: file
scenario: job.yaml
failure: crash
fixes: advised
replications: 40
axes:
  - {path: min-pause, values: [%s]}
'''

Runs = collections.namedtuple('Runs', 'wrong failed lost_ns')


def without_tuning(options, words=()):
    return {key: value for key, value in options.items()
            if key not in TUNED and not any(word in key for word in words)}


def add_up(results):
    return Runs(*map(sum, zip(*results.values(), strict=True)))


def is_clearly_lower(count, other):
    return other - count > max(TOLERATED, 2 * math.sqrt(count + other))


def rank(results, others):
    """1 if `results` are better than the others, -1 if they are worse, and otherwise 0."""
    own, other = add_up(results), add_up(others)
    gain = (other.failed + 2 * other.wrong - own.failed - 2 * own.wrong) / (RUNS * len(results))
    if abs(gain) > 0.01:
        return 1 if gain > 0 else -1
    return (own.lost_ns < 0.95 * other.lost_ns) - (other.lost_ns < 0.95 * own.lost_ns)


class Check:
    def __init__(self, seed, folder, arguments):
        self.seed, self.user, self.arguments = seed, User(folder), arguments
        self.job = draw_job(seed)
        self.simulated, self.screens = {}, {}
        self.varies = False  # even if only in a tuned value
        self.problems, self.doubts, self.counts = [], [], collections.Counter()
        self.user.write('job.yaml', self.job.text())
        self.advice = self.user.json('advise', 'job.yaml', '-j', 1)

    def sweep(self, route, *words):
        database = f'{len(self.screens)}.db'
        self.screens[route] = self.user.run('sweep', *words, '--db', database, '-j', 1,
                                            '--exit-zero').stdout
        return pasted(self.user.json('recommend', database))

    def list_pastes(self):
        """The options of each route, with a cluster size for which they are printed."""
        job = self.job
        self.user.write('file.yaml', SWEEP % job.pauses)
        routes = {'default sweep': ['job.yaml'],
                  '--vary min-pause': ['job.yaml', f'--vary=min-pause={job.pauses}'],
                  '--vary heartbeat': ['job.yaml', f'--vary=heartbeat.timeout={job.heartbeats}'],
                  'file': ['file.yaml']}
        pastes = [('advise', job.workers, pasted(self.advice))]
        pastes += [(name, job.workers, self.sweep(name, *words)) for name, words in routes.items()]
        if self.seed % 5 == 0:
            sizes = [job.workers - 1, job.workers + 2]
            axis = f'  - {{path: cluster.workers, values: {sizes}}}\n'
            self.user.write('sizes.yaml', SWEEP % job.pauses + axis)
            options = self.sweep('conditions', 'sizes.yaml')
            is_for_all = 'for every value of' in unwrapped(self.screens['conditions'])
            pastes += [('conditions', workers, options)
                       for workers in (sizes if is_for_all else [job.workers])]
        return pastes

    def simulate_type(self, sets, failure):
        text = self.user.run('run', 'job.yaml', *sets, '--failure', failure, '--runs', RUNS,
                             '--seed', UNSEEN_SEED, '--invariants=off', '-j', 1, '--format=json',
                             codes=(0, 1)).stdout
        # Parsing the single runs would take longer than making them.
        summary, _ = json.JSONDecoder().raw_decode(text, text.index('{"runs":'))
        outcomes = summary['outcomes']
        return Runs(outcomes['wrong-output'], outcomes['failed'] + outcomes['hung'],
                    summary['metrics']['lost_work_ns']['mean'])

    def simulate(self, workers, options):
        """The runs of each failure type."""
        sets = (f'--set=cluster.workers={workers}',
                *(f'--set=config.{key}={value}' for key, value in sorted(options.items())))
        if sets not in self.simulated:
            types = TYPES + (('scenario',) if self.job.has_faults else ())
            self.simulated[sets] = {each: self.simulate_type(sets, each) for each in types}
        return self.simulated[sets]

    def names_more_failures(self, route):
        if route == 'advise':
            return any(each['cost_in_headline'] for each in self.advice['deaths'])
        return 'More runs fail' in unwrapped(self.screens[route])

    def find_harms(self, route, before, after):
        is_excused = (is_clearly_lower(add_up(after).failed, add_up(before).failed) and
                      self.names_more_failures(route))
        for failure, old in before.items():
            new = after[failure]
            if new.wrong - old.wrong > TOLERATED:
                yield f'wrong output rises from {old.wrong} to {new.wrong} ({failure})'
            # A run that fails instead of writing wrong rows is no harm.
            is_worse = new.failed + new.wrong - old.failed - old.wrong > 2 * TOLERATED
            if is_worse and not is_excused:
                yield f'failed runs rise from {old.failed} to {new.failed} ({failure})'

    def check_routes(self):
        for route, workers, options in self.list_pastes():
            before, after = self.simulate(workers, {}), self.simulate(workers, options)
            harms = list(self.find_harms(route, before, after))
            self.problems += [f'{route}: {harm}, with {options}' for harm in harms]
            words = TIMEOUT_WORDS if route == '--vary heartbeat' else ()
            own, advised = (without_tuning(each, words) for each in (options, pasted(self.advice)))
            # Without the scenario's own condition, a sweep may print nothing at all.
            if route != 'conditions' and own != advised:
                self.problems.append(f'{route} and advise differ in '
                                     f'{sorted(own.items() ^ advised.items())}')
            row = self.job.kind, route
            self.counts.update({(*row, 'answers'): 1, (*row, 'pastes'): bool(options),
                                (*row, 'harmful'): bool(harms),
                                (*row, 'improved'): not harms and rank(after, before) > 0})

    def check_stability(self):
        options = pasted(self.advice)
        comments = [each['text'] for each in self.advice['suppressions']]
        self.user.write('pasted.yaml', self.job.text(options, comments))
        again = pasted(self.user.json('advise', 'pasted.yaml', '-j', 1))
        self.varies = bool(again)
        if without_tuning(again):
            self.doubts.append(f'a second advise adds {again}')
        for seed in range(2, self.arguments.choice_seeds + 1):
            other = pasted(self.user.json('advise', 'job.yaml', '-j', 1, '--choice-seed', seed))
            changed = without_tuning(other).items() ^ without_tuning(options).items()
            if changed:
                self.doubts.append(f'--choice-seed {seed} changes {sorted(changed)}')
            self.varies = self.varies or other != options

    def compare_with_previous(self):
        done = subprocess.run([self.arguments.previous, 'advise', 'job.yaml', '-j', '1', '--format',
                               'json'], cwd=self.user.folder, capture_output=True, check=True)
        previous = pasted(json.loads(done.stdout))
        new, old, written = (self.simulate(self.job.workers, options)
                             for options in (pasted(self.advice), previous, {}))
        was_harmful = any(old[each].wrong - written[each].wrong > TOLERATED for each in old)
        order = rank(new, old)
        self.counts.update({(self.job.kind, 'advise', 'was harmful'): was_harmful,
                            (self.job.kind, 'advise', 'better'): order > 0,
                            (self.job.kind, 'advise', 'worse'): order < 0})
        if order < 0:
            text = f'the previous answer {previous} had {add_up(old)}, and this one {add_up(new)}'
            if self.job.kind == 'no sink':
                self.problems.append(text)
            else:
                print(f'job {self.seed} ({self.job.kind}), note: {text}', flush=True)


def check_job(seed, arguments):
    with tempfile.TemporaryDirectory() as folder:
        check = Check(seed, folder, arguments)
        check.check_routes()
        check.check_stability()
        if arguments.previous:
            check.compare_with_previous()
    for problem in check.problems + check.doubts:
        print(f'job {seed} ({check.job.kind}): {problem}', flush=True)
    return bool(check.problems), bool(check.doubts), check.varies, check.counts


def print_counts(totals, columns):
    print(f'{"job":17}{"route":17}' + ''.join(f'{column:>12}' for column in columns))
    for kind in KINDS:
        for route in sorted({key[1] for key in totals if key[0] == kind}):
            cells = ''.join(f'{totals[kind, route, column]:12}' for column in columns)
            print(f'{kind:17}{route:17}{cells}')


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('jobs', type=int)
    parser.add_argument('first', type=int, nargs='?', default=1)
    parser.add_argument('--choice-seeds', type=int, default=1)
    parser.add_argument('--previous', type=os.path.abspath)
    arguments = parser.parse_args()
    seeds = range(arguments.first, arguments.first + arguments.jobs)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda seed: check_job(seed, arguments), seeds))
    failed, unstable, varying, counts = zip(*results, strict=True)
    print_counts(sum(counts, collections.Counter()),
                 ['answers', 'pastes', 'harmful', 'improved',
                  *(['was harmful', 'better', 'worse'] if arguments.previous else [])])
    print(f'{len(seeds)} jobs, {sum(failed)} failed, {sum(unstable)} without stable fixes, '
          f'{sum(varying)} without stable fixes and tuned values')
    return 1 if any(failed) or sum(unstable) > len(seeds) // 20 else 0


if __name__ == '__main__':
    sys.exit(main())
