#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failure at a random time covers the whole of a job that its other faults delay.

    test_random_times.py RECOUP
"""
import random

import workspace

JOB = """version: 1
name: job
profile: flink-1.20
seed: {seed}
cluster: {{workers: 2, slots: 2}}
config: {{high-availability.type: zookeeper, execution.batch.job-recovery.enabled: true,
         restart-strategy.type: exponential-delay}}
job:
  stages:
    - {{name: read, parallelism: 4, duration: {{uniform: {{from: 3 min, to: 5 min}}}}}}
    - {{name: write, parallelism: 4, duration: 2 min, inputs: [read], sink: jdbc}}
faults: [{faults}]
"""
DELAYS = ('{{at: 0 s, slow: taskmanager, factor: {n}}}', '{{at: {n}5%, kill: taskmanager}}')
RANDOM_CRASH = '{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}'
HIGH_AVAILABILITY = 'high-availability.type: zookeeper\nhigh-availability.zookeeper.quorum: zk\n'


class RandomTimes(workspace.Workspace):
    def jobs(self):
        for seed in range(4):
            delay = DELAYS[seed % 2].format(n=random.Random(seed).randint(4, 6))
            self.write('job.yaml', JOB.format(seed=seed, faults=delay))
            yield seed, delay

    def test_crashes_come_after_the_usual_end(self):
        for seed, delay in self.jobs():
            self.write('own.yaml', JOB.format(seed=seed, faults=f'{delay}, {RANDOM_CRASH}'))
            for name, failure in ('job', 'crash'), ('own', 'scenario'):
                runs = [self.json('run', f'{name}.yaml', '--failure', failure, '--seed', each,
                                  codes=(0, 1)) for each in range(20)]
                self.assertTrue(all(run['failovers'] for run in runs), (delay, failure))
                self.assertTrue(any(run['failovers'][0]['at_ns'] >
                                    run['job']['faultless_makespan_ns'] for run in runs),
                                (delay, failure))

    def test_the_curve_reaches_the_end(self):
        for _, delay in self.jobs():
            duration_ns = self.json('run', 'job.yaml', codes=(0, 1))['job']['makespan_ns']
            points = self.json('curve', 'job.yaml', '--points', 10, codes=(0, 1))['points']
            self.assertAlmostEqual(points[-1]['at_ns'] / duration_ns, 0.95, 3, delay)

    def test_a_longer_job_meets_more_failures_per_month(self):
        (self.folder / 'jobs').mkdir()
        self.write('jobs/job.yaml', JOB.format(seed=1, faults=DELAYS[0].format(n=4)).replace(
            '{uniform: {from: 3 min, to: 5 min}}', '4 min'))
        job = self.json('run', 'jobs/job.yaml')['job']
        self.assertGreater(job['makespan_ns'], 3 * job['faultless_makespan_ns'])
        rates = '--rate', 'crash=30', '--period', '1d'
        self.write('valid.yaml', HIGH_AVAILABILITY + 'high-availability.storageDir: hdfs:///ha\n')
        self.write('rejected.yaml', HIGH_AVAILABILITY)
        for arguments in (('jobs/job.yaml', '--no-tune'),
                          ('--jobs', 'jobs', '--config', 'valid.yaml'),
                          ('--jobs', 'jobs', '--config', 'rejected.yaml')):
            month = self.json('advise', *arguments, *rates)['month_today']
            self.assertAlmostEqual(month['failures_milli'] / 1000,
                                   30 * job['makespan_ns'] / 86400e9, 2, arguments)
        self.assertNotIn('more per month', self.recoup('advise', *arguments, *rates))

    def test_a_very_slow_job_with_several_failures_does_not_count_as_hung(self):
        self.write('job.yaml', JOB.format(seed=1, faults=DELAYS[0].format(n=60)).replace(
            ', sink: jdbc', ''))
        month = self.json('advise', 'job.yaml', '--no-tune', '--rate', 'crash=100', '--period',
                          '1d', '--runs', 10)['month_with_lines']
        self.assertGreater(month['failures_milli'], month['runs_milli'] / 2)
        self.assertEqual(month['unfinished_milli'], 0)

    def test_a_slow_machine_does_not_hide_duplicates(self):
        self.write('job.yaml', JOB.format(seed=1, faults=DELAYS[0].format(n=4)))
        self.assertRegex(self.recoup('run', 'job.yaml', '--failure', 'crash', '--runs', 40,
                                     codes=(0, 1)), 'SINK-TWICE')


if __name__ == '__main__':
    workspace.main()
