#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""For generated jobs, a sweep file and --vary with the same runs give the same answer.

    RECOUP=PROGRAM test_routes.py JOBS [FIRST-SEED]
"""
import pathlib
import random
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'bench'))

from generated_jobs import generate_case  # noqa: E402 - found through the line above
from small_jobs import FIXED, Case, pasted, verdicts  # noqa: E402

SETTINGS = {'min-pause': ['0s', '1s', '10s', '1min', '3min', '10min'],
            'flush-interval': ['100ms', '1s', '10s'],
            'recovery-timeout': ['5s', '30s', '2min']}
CURRENT = {'min-pause': '3min', 'flush-interval': '1s', 'recovery-timeout': '30s'}
RUNS = 20
# --vary would add any missing fix, and so have other runs than the file.
CONFIG = FIXED + '''parallelism.default: 8
execution.batch.adaptive.auto-parallelism.enabled: false
restart-strategy.exponential-delay.initial-backoff: 20 s
'''


def draw_axes(draw):
    counts = draw.choice([{'min-pause': 3}, {'min-pause': 2, 'flush-interval': 1},
                          {'min-pause': 1, 'recovery-timeout': 1}])
    axes = {}
    for name, count in counts.items():
        others = [value for value in SETTINGS[name] if value != CURRENT[name]]
        values = [CURRENT[name], *draw.sample(others, count)]
        axes[name] = ','.join(sorted(values, key=SETTINGS[name].index))
    return axes


class Routes(Case):
    seeds = range(1, 5)

    def runs(self):
        return self.query('SELECT label, seed, fingerprint FROM run'
                          ' JOIN point ON point.id = point_id ORDER BY label, seed')

    def answer(self):
        result = self.result(codes=(0, 1))
        return {'verdict': result['verdict'], 'rows': verdicts(result), 'pasted': pasted(result),
                'comparisons': result['comparisons'],
                'front': {label for label, row in self.settings().items() if row['is_on_front']}}

    def check(self, seed):
        draw = random.Random(f'routes {seed}')
        job, _ = generate_case(seed)
        if seed % 4 == 1:
            job = job.replace('commits: true', 'sink: filesystem')
        self.user.write('job.yaml', job)
        self.user.write('config.yaml', CONFIG)
        axes = draw_axes(draw)
        options = [f'--vary={name}={values}' for name, values in axes.items()]
        self.sweep('job.yaml', *options, '--runs', str(RUNS), '--seed', str(seed))
        runs, answer = self.runs(), self.answer()
        # --vary doubles the runs of a grid.
        self.sweep_file(axes, runs=2 * RUNS, seeds='stratified', seed=seed)
        self.assertTrue(self.runs() == runs, 'the two routes have different runs')
        self.assertEqual(self.answer(), answer)
        print(f'job {seed}: {answer["verdict"]}, options to paste: {len(answer["pasted"])}')

    def test_the_same_runs_give_the_same_answer(self):
        for seed in self.seeds:
            with self.subTest(seed=seed):
                self.check(seed)


if __name__ == '__main__':
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    Routes.seeds = range(first, first + int(sys.argv[1]))
    unittest.main(argv=sys.argv[:1], verbosity=2)
