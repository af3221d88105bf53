#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random starts give a history's true cost, and options that suit its future too.

    test_history_costs.py RECOUP SEEDS HISTORIES

The true cost comes from a script that shifts the list for each start, without `history-start`, or
from plain starts.
"""
import bisect
import csv
import os
import pathlib
import random
import statistics
import sys

import workspace

SEEDS, HISTORIES = int(sys.argv.pop(2)), int(sys.argv.pop(2))
JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {{workers: 8, slots: 1}}
job:
  fixed-parallelism: true
  stages:
    - {{name: read, parallelism: 16, duration: {{lognormal: {{median: 4 min, sigma: 0.3}}}},
       source: {{connector: filesystem, splits: 64}}}}
    - {{name: write, parallelism: 16, duration: {{lognormal: {{median: 5 min, sigma: 0.3}}}},
       inputs: [read]{sink}}}
"""
SINKS = ('', '', '', ', sink: kafka',
         '}\n    - {name: commit, parallelism: 16, duration: 250 ms, sink: filesystem, '
         'inputs: [{from: write, exchange: pointwise}]')
FLINK_DEFAULTS = {'high-availability.type': 'zookeeper',
                  'high-availability.zookeeper.quorum': 'zookeeper:2181',
                  'high-availability.storageDir': 'hdfs:///ha'}
LOSSES = '{at: {trace: losses.csv, column: time_s}, terminate: taskmanager}'
CRASHES = '{at: {trace: crashes.csv, column: time_s}, kill: jobmanager}'
OUTAGES = ('{at: {trace: outages.csv, column: time_s}, freeze: jobmanager, '
           'for: {trace: outages.csv, column: length_s}}')
PLAIN = '--set', 'history-sampling=plain'
RUNS = 1200
HOUR_S = 3600
DAY_S = 24 * HOUR_S


def draw_bursts(generator, days, per_day):
    """Several TaskManagers are reclaimed together, in waves that are minutes apart."""
    times_s = []
    for _ in range(days * per_day):
        time_s = generator.randrange(days * DAY_S)
        for _ in range(generator.choice((1, 1, 2, 5))):
            times_s += [time_s] * generator.choice((1, 2, 8))
            time_s += generator.randrange(120, 900)
    return sorted(times_s)


class Case(workspace.Workspace):
    def record(self, name, times_s):
        self.write(name, 'time_s\n' + ''.join(f'{time_s}\n' for time_s in times_s))

    def describe(self, faults, sink=''):
        self.write('job.yaml', JOB.format(sink=sink) + f'history-start: random\nfaults: [{faults}]')


class Means(Case):
    def shift_by_script(self, times_s, n_starts):
        """The mean delay in seconds, and half the width of its 95% interval."""
        distinct_s = sorted(set(times_s))
        period_s = (distinct_s[-1] - distinct_s[0]) * len(distinct_s) // (len(distinct_s) - 1)
        twice_s = times_s + [time_s + period_s for time_s in times_s]
        self.write('plain.yaml', JOB.format(sink='') + f'history-start: 0 s\nfaults: [{LOSSES}]')
        delays_s = []
        for number in range(n_starts):
            start_s = times_s[0] + period_s * number // n_starts
            later_s = twice_s[bisect.bisect_left(twice_s, start_s):][:200]
            if not later_s or later_s[0] > start_s + HOUR_S:  # the job has ended by then
                delays_s.append(0)
                continue
            self.record('losses.csv', [time_s - start_s for time_s in later_s] + [10**8])
            run = self.json('run', 'plain.yaml', '--seed', number, codes=(0, 1, 4))
            delays_s.append(run['job']['effective_delay_ns'] / 1e9)
        return statistics.fmean(delays_s), 1.96 * statistics.stdev(delays_s) / n_starts**0.5

    def read_interval(self, runs, seed, *words):
        """The mean delay in seconds and its margin, as the database has them."""
        (self.folder / 'runs.db').unlink(missing_ok=True)
        self.output('run', 'job.yaml', '--runs', runs, '--seed', seed, '--invariants', 'off',
                    '--db', 'runs.db', *words, codes=(0, 1))
        return self.sql('runs.db', 'SELECT mean / 1e9, (high_95 - mean) / 1e9 FROM v_summary '
                                   "WHERE metric = 'effective-delay'")[0]

    def check_intervals(self, true_s, true_margin_s):
        intervals = [self.read_interval(40, seed) for seed in range(2, SEEDS + 2)]
        # A small sample of plain runs is too vague to judge the intervals by.
        slack_s = true_margin_s if SEEDS < 100 else 0
        n_wrong = sum(abs(mean_s - true_s) > margin_s + slack_s for mean_s, margin_s in intervals)
        means_s = [mean_s for mean_s, _ in intervals]
        share = self.json('run', 'job.yaml', '--runs', 40,
                          codes=(0, 1))['summary']['hit_share_nano'] / 1e9
        print(f'{share:.3%} hit: true {true_s:.4g} ± {true_margin_s:.2g} s, weighted '
              f'{statistics.fmean(means_s):.4g} s, {n_wrong} of {SEEDS} intervals miss')
        self.assertLessEqual(n_wrong, max(2, SEEDS // 10))
        self.assertAlmostEqual(statistics.fmean(means_s), true_s,
                               delta=true_margin_s + 3 * statistics.stdev(means_s) / SEEDS**0.5)

    def compare(self, times_s):
        self.configure(workspace.ADVISED)
        true_s, true_margin_s = self.shift_by_script(times_s, min(200 * SEEDS, 20_000))
        self.record('losses.csv', times_s)
        self.describe(LOSSES)
        self.check_intervals(true_s, true_margin_s)

    def compare_spaced(self, fault, write_history, spacings_s):
        """Incidents that no run meets two of cost in inverse proportion to the history's period.

        So plain runs in the densest history also give the true cost of the rarer ones.
        """
        self.configure(workspace.ADVISED)
        self.describe(fault)
        plain = None
        for spacing_s in spacings_s:
            times_s = sorted(set(write_history(spacing_s)))
            period_s = (times_s[-1] - times_s[0]) * len(times_s) / (len(times_s) - 1)
            plain = plain or [period_s * value for value in
                              self.read_interval(100 * SEEDS, 1, *PLAIN)]
            with self.subTest(spacing_s):
                self.check_intervals(*(value / period_s for value in plain))

    def write_bursts(self, spacing_s):
        generator = random.Random(2)
        times_s = [number * spacing_s + wave * 300 for number in range(12)
                   for wave in range(generator.choice((1, 1, 2, 4)))
                   for _ in range(generator.choice((1, 2, 8)))]
        self.record('losses.csv', times_s)
        return times_s

    def write_outages(self, spacing_s):
        generator = random.Random(3)
        times_s = [number * spacing_s for number in range(6)]
        self.write('outages.csv', 'time_s,length_s\n' + ''.join(
            f'{time_s},{generator.choice((20, 300, 1500))}\n' for time_s in times_s))
        return times_s

    def test_rare_bursts(self):
        self.compare_spaced(LOSSES, self.write_bursts, (3 * HOUR_S, 10 * DAY_S, 220 * DAY_S))

    def test_rare_outages(self):
        self.compare_spaced(OUTAGES, self.write_outages, (3 * HOUR_S, 250 * DAY_S))

    def compare_plain(self, faults):
        self.configure(workspace.ADVISED)
        self.describe(faults)
        self.check_intervals(*self.read_interval(100 * SEEDS, 1, *PLAIN))

    def test_frequent_failures(self):
        self.record('losses.csv', sorted(random.Random(4).sample(range(DAY_S), 125)))
        self.compare_plain(LOSSES)

    def test_a_crash_at_a_rate_beside_the_history(self):
        self.record('losses.csv', draw_bursts(random.Random(5), 7, 6))
        self.compare_plain(LOSSES + ', {every: {exponential: {mean: 2 h}}, kill: jobmanager}')

    def test_bursts(self):
        self.compare(draw_bursts(random.Random(1), 14, 3))

    def test_real_failure_records(self):
        data = os.environ.get('RECOUP_TEST_DATA')
        if not data:
            self.skipTest('set RECOUP_TEST_DATA to the folder of the third-party recordings')
        with pathlib.Path(data, 'lanl', 'lanl_min.csv').open() as stream:
            times_s = [60 * int(row['start_min_since_1996']) for row in csv.DictReader(stream)
                       if row['system'] == '18']
        self.compare(sorted(times_s))


class Tuning(Case):
    def measure(self):
        # Half of a sparse history can leave its period in doubt, which changes no run.
        runs = self.json('run', 'job.yaml', '--runs', RUNS, *PLAIN, codes=(0, 1, 4))['runs']
        return (sum(run['outcome'] != 'finished' for run in runs),
                sum(run['metrics']['job_wrong_output'] > 0 for run in runs),
                {run['seed']: run['metrics']['effective_delay_ns'] / 1e9 for run in runs
                 if run['outcome'] == 'finished'})

    def test_options_from_the_first_half_do_no_harm_in_the_second(self):
        for number in range(HISTORIES):
            generator = random.Random(100 + number)
            # The snapshot pause matters only if the JobManager fails more often.
            bursts, crashes = (6, 2) if number % 4 == 0 else (1, 16)
            lists = {'losses.csv': draw_bursts(generator, 28, bursts),
                     'crashes.csv': sorted(generator.sample(range(28 * DAY_S), 28 * crashes))}
            self.configure({**FLINK_DEFAULTS, **(workspace.ADVISED if number % 2 else {})})
            self.describe(f'{LOSSES}, {CRASHES}', SINKS[number % len(SINKS)])
            results = []
            for is_first in False, True, False:
                for name, times_s in lists.items():
                    self.record(name, [t for t in times_s if (t < 14 * DAY_S) == is_first])
                if is_first:
                    self.output('advise', 'job.yaml', '--write', codes=(0, 1))
                else:
                    results.append(self.measure())
            is_tuned = 'min-pause' in (self.folder / 'flink.yaml').read_text()
            (bad, wrong, before), (bad_after, wrong_after, after) = results
            # A job that fails early has little delay, so only finished ones are compared.
            delays_s = [statistics.fmean(each[seed] for seed in before.keys() & after.keys())
                        for each in (before, after)]
            print(f'history {number}: bad runs {bad} -> {bad_after}, wrong {wrong} -> '
                  f'{wrong_after}, delay {delays_s[0]:.1f} -> {delays_s[1]:.1f} s, '
                  f'tuned: {is_tuned}')
            with self.subTest(number):
                self.assertLessEqual(bad_after, bad)
                # The limit of the advice, which also counts the rows that a failed job leaves.
                self.assertLessEqual(wrong_after, 1.25 * wrong + 0.01 * RUNS)
                self.assertLessEqual(delays_s[1], 1.05 * delays_s[0] + 5)

    def test_no_fix_turns_repeated_crashes_into_wrong_output(self):
        self.configure({'high-availability.type': 'kubernetes',
                        'high-availability.storageDir': 'hdfs:///ha'})
        for seed, name in enumerate(('losses.csv', 'crashes.csv')):
            self.record(name, sorted(random.Random(seed).sample(range(DAY_S), 72)))
        self.describe(f'{LOSSES}, {CRASHES}')
        words = 'run', 'job.yaml', '--failure', 'node-loss', '--runs', RUNS
        before = self.json(*words, codes=(0, 1))['runs']
        self.output('advise', 'job.yaml', '--write', codes=(0, 1))
        wrong = [sum(run['outcome'] == 'wrong-output' for run in runs)
                 for runs in (before, self.json(*words, codes=(0, 1))['runs'])]
        self.assertLess(wrong[1] - wrong[0], 0.003 * RUNS, wrong)

    def test_the_restart_limit_is_raised_for_a_rare_storm(self):
        key = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'
        self.configure({**FLINK_DEFAULTS, **workspace.ADVISED})
        self.record('losses.csv', [0, *range(DAY_S, DAY_S + 3 * HOUR_S, 240), 2 * DAY_S])
        self.describe(LOSSES)
        self.assertGreater(self.measure()[0], 0)
        self.assertIn(f'{key}: 100', self.output('advise', 'job.yaml', '--vary', f'{key}=30,100',
                                                 '--db', 'limit.db'))
        self.output('advise', 'job.yaml', '--write')
        self.assertEqual(self.measure()[0], 0)


if __name__ == '__main__':
    workspace.main()
