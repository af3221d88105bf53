#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recomputes the state and the interval of each comparison from the stored runs.

    RECOUP=PROGRAM test_states.py ROUNDS [FIRST-SEED]
"""
import collections
import math
import random
import statistics
import sys
import unittest

from intervals import Independent, Paired, Stratified, change_interval, clear_sign
from small_jobs import JOB, SINK_JOB, Case

RUNS = '''SELECT label, run.*
    FROM run JOIN point ON point.id = point_id
    ORDER BY (SELECT 1.0 * min(at_ns) FROM failover WHERE run_id = run.id)
        / job_faultless_makespan_ns'''
SEVERAL_FAULTS = '''faults:
  - {at: {uniform: {from: 10%, to: 60%}}, kill: jobmanager}
  - {at: {uniform: {from: 0%, to: 100%}}, kill: taskmanager}
  - {at: {uniform: {from: 70%, to: 100%}}, kill: jobmanager}
'''


class Comparison:
    """Of two points, each a map from seeds to runs."""

    def __init__(self, before, after, pairing):
        self.common = [seed for seed in before if seed in after]
        self.sides = before, after
        self.pairing = pairing if self.common else Independent
        self.n = len(self.common) or min(len(before), len(after))

    def sample(self, column):
        before, after = ([side[seed][column] for seed in self.common or side]
                         for side in self.sides)
        return self.pairing(before, after)

    def cost(self, column):
        """The state, and the interval if there is one."""
        sample = self.sample(column)
        if self.n < 2:
            is_whole = all(len(side) == 1 for side in self.sides)
            return 'same' if is_whole and not sample.differs() else 'unknown', None
        # A few pairs of a shard can agree by chance.
        if sample.variance(1) == 0 and all(self.n < len(side) for side in self.sides):
            return 'unknown', None
        low, high = change_interval(sample)
        sign = clear_sign(sample, sample.freedom)
        before = statistics.mean(sample.before)
        is_large = abs(statistics.mean(sample.after) - before) >= 0.05 * before
        if is_large and high < 0:
            state = 'better'
        elif (is_large and low > 0) or (sign > 0 and math.isinf(high)):
            state = 'worse'
        elif -5 < low <= high < 5 or (self.common and not sample.differs()):
            state = 'same'
        else:
            state = 'unclear'
        return state, (low, high) if math.isfinite(high) else None


class States(Case):
    seeds = range(1, 2)

    def check_claim(self, claim, expected, name):
        state, interval = expected
        self.assertEqual(claim['state'], state, (name, claim, interval))
        if interval is not None:
            for key, end in zip(('low_ppm', 'high_ppm'), interval):
                self.assertAlmostEqual(claim[key] / 1e4, end, delta=0.01 + abs(end) / 1000,
                                       msg=name)

    def check_database(self, pairing):
        """Returns the states that it checked."""
        runs = collections.defaultdict(dict)
        for run in self.query(RUNS):
            runs[run['label']][run['seed']] = run
        result = self.result(codes=(0, 1, 4))
        settings = self.settings()
        current = runs['min-pause=3min, flush-interval=1s']
        states = []
        for row in result['rows']:
            label = row['point']
            expected = Comparison(current, runs[label], pairing).cost('job_lost_work_ns')
            self.check_claim(row['lost_change'], expected, label)
            if runs[label]:
                self.assertEqual(settings[label]['lost_change_state'], expected[0], label)
            states.append(expected[0])
        return states

    def check_sweeps(self, job, *words, pairing=Paired, **options):
        """Returns how often it checked each state."""
        self.user.write('job.yaml', job)
        states = collections.Counter()
        for seed in self.seeds:
            draw = random.Random(f'{self.id()} {seed}')
            axes = {'min-pause': f'1s, {draw.choice(["30s", "2min", "170s"])}, 3min, 10min',
                    'flush-interval': f'1s, {draw.choice(["100ms", "3s", "1min"])}'}
            with self.subTest(seed=seed):
                self.sweep_file(axes, *words, runs=draw.choice([12, 24, 40]), seed=seed, **options)
                states.update(self.check_database(pairing))
        print(dict(states))
        return states

    def check(self, job, **options):
        self.assertGreater(len(self.check_sweeps(job, **options)), 1)

    def check_shards(self, count):
        """Checks one shard after another, until one has enough runs for different states.

        Run keys choose the shards and contain the model version, so no shard stays suitable."""
        for index in range(1, count + 1):
            if len(self.check_sweeps(JOB, '--shard', f'{index}/{count}')) > 1:
                return
        self.fail(f'none of the {count} shards has comparisons in different states')

    def test_common_seeds(self):
        self.check(JOB)

    def test_stratified_seeds(self):
        self.check(JOB, seeds='stratified', pairing=Stratified)

    def test_independent_seeds(self):
        self.check(JOB, seeds='independent')

    def test_wrong_output(self):
        self.check(SINK_JOB)

    def test_several_faults(self):
        self.check(JOB + SEVERAL_FAULTS, failure=None)

    def test_a_large_shard(self):
        self.check_shards(2)

    def test_a_small_shard(self):
        self.check_shards(5)


if __name__ == '__main__':
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    States.seeds = range(first, first + int(sys.argv[1]))
    unittest.main(argv=sys.argv[:1], verbosity=2)
