#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sweeps generated jobs that have Flink's default options with a copy of the example's grid.

    RECOUP=PROGRAM first_grids.py JOBS [FIRST-SEED]

The copy must make the runs of --vary and give its answer. The lost work must depend on the
snapshot pause, or else the first 20 lines must say why it does not.
"""
import pathlib
import random
import re
import sys
import unittest

from small_jobs import Case, unwrapped

GRID = (pathlib.Path(__file__).resolve().parents[2] / 'docs/examples/orders-grid.yaml').read_text()
JOBS = int(sys.argv[1])
FIRST_SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1


def generate_job(draw):
    lines = ['version: 1', 'name: job',
             f'preset: {draw.choice(["kubernetes", "yarn-zookeeper"])}',
             f'storage: {draw.choice(["hdfs", "hdfs", "s3"])}',
             f'cluster: {{workers: {draw.randint(2, 4)}, slots: 2}}', 'job:', '  stages:']
    for stage in range(draw.randint(2, 3)):
        origin = (f'inputs: [{{from: s{stage - 1}}}]' if stage else
                  f'source: {{connector: filesystem, splits: {draw.randint(24, 80)}}}')
        duration = f'{{lognormal: {{median: {draw.randint(15, 180)} s, sigma: 0.4}}}}'
        lines.append(f'    - {{name: s{stage}, parallelism: {draw.randint(6, 24)}, '
                     f'duration: {duration}, {origin}}}')
    return '\n'.join(lines) + '\n'


class FirstGrids(Case):
    def observe(self):
        result = self.result()
        return (result['status'], result['lines'],
                self.query('SELECT fingerprint FROM run ORDER BY 1'))

    def check_job(self, seed):
        self.user.write('orders.yaml', generate_job(random.Random(seed)))
        self.user.write('grid.yaml', GRID)
        axes = re.findall(r'path: (\S+), values: \[(.*?)\]', GRID)
        self.sweep('orders.yaml', '--runs=20', *(f'--vary={path}={each}' for path, each in axes))
        varied = self.observe()
        lines = self.sweep('grid.yaml').splitlines()
        self.assertEqual(self.observe(), varied)
        self.assertEqual(varied[0], 'change')
        lost = [row['lost_slot_hours'] for row in self.query(
            'SELECT a.lost_slot_hours FROM v_setting AS a JOIN v_setting AS b'
            ' USING (fixes, flush_interval_s, recovery_timeout_s) WHERE b.is_recommended')]
        has_curve = min(lost) <= 0.95 * max(lost)
        self.assertNotEqual(has_curve, 'hardly changes' in unwrapped('\n'.join(lines[:20])))
        print(f'job {seed}: {"curve" if has_curve else "flat"}. {lines[0]}', flush=True)

    def test_generated_jobs(self):
        for seed in range(FIRST_SEED, FIRST_SEED + JOBS):
            with self.subTest(seed=seed):
                self.check_job(seed)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1], verbosity=2)
