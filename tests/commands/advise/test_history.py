#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`advise` treats a history of failures as a rate."""
import datetime
import math
import random
import unittest

from support import Case

JOB = """version: 1
name: job
profile: flink-1.20
job:
  stages:
    - {name: scan, parallelism: 8, duration: {lognormal: {median: 15 min, sigma: 0.2}}}
    - {name: sum, parallelism: 8, duration: {lognormal: {median: 15 min, sigma: 0.2}},
       inputs: [scan]}
cluster: {workers: 4, slots: 2}
history-start: random
faults: [{name: reclaimed, at: {trace: history.csv, column: time}, terminate: taskmanager}]
config:
  high-availability.type: kubernetes
  high-availability.storageDir: hdfs:///ha
"""
ADVISE = ('advise', 'job.yaml', '--no-tune', '--period', '6h', '--deadline', '1h')
RUNS_PER_MONTH = 120


class History(Case):
    def write_history(self, failures):
        """That many failures in 30 days."""
        draw, start = random.Random(1), datetime.datetime(2026, 3, 1)
        times = (start + datetime.timedelta(seconds=draw.randrange(30 * 86400))
                 for _ in range(failures))
        self.user.write('history.csv', 'time\n' + ''.join(f'{t.isoformat()}Z\n' for t in times))
        self.user.write('job.yaml', JOB)

    def test_the_missed_deadlines_agree_with_many_runs_on_other_seeds(self):
        self.write_history(120)
        advice = self.user.json(*ADVISE)
        options = [f'--set=config.{line["key"]}={line["value"]}' for line in advice['lines']]
        for key, sets in ('month_today', []), ('month_with_lines', options):
            share = self.user.json('run', 'job.yaml', *sets, '--runs', 2000, '--seed', 4242,
                                   '--deadline', '1h', '--invariants', 'off',
                                   '--set', 'history-sampling=plain'
                                   )['summary']['deadline_missed'] / 2000
            self.assertGreater(share, 0.01)
            margin = advice[key]['margins']['deadline_missed_milli'] / 1000
            self.assertLess(margin, RUNS_PER_MONTH * share)
            own_margin = 1.96 * RUNS_PER_MONTH * math.sqrt(share * (1 - share) / 2000)
            self.assertAlmostEqual(advice[key]['deadline_missed_milli'] / 1000,
                                   RUNS_PER_MONTH * share, delta=math.hypot(margin, own_margin))

    def test_it_gives_a_price_and_the_remedies_without_a_rate(self):
        self.write_history(120)
        advice = self.user.json(*ADVISE, '--slot-price', '0.05 usd/h')
        self.assertGreater(advice['month_with_lines']['cost_nanousd'], 0)
        remedies = {each['name']: each['month'] for each in advice['remedies']}
        for name in 'remote-shuffle', 'stable-nodes':
            self.assertLess(remedies[name]['delay_ns'], advice['month_with_lines']['delay_ns'])

    def test_a_rare_history_has_a_month_with_the_default_runs(self):
        self.write_history(3)
        months = [self.user.json(*ADVISE, '--seed', seed)['month_today'] for seed in (1, 2)]
        self.assertGreater(months[0]['lost_work_ns'], 0)
        self.assertAlmostEqual(months[0]['lost_work_ns'] / months[1]['lost_work_ns'], 1, delta=0.3)


if __name__ == '__main__':
    unittest.main()
