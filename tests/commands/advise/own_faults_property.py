#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Duplicates after a scenario's own faults do not cost a job the fixes that add none.

    RECOUP=PROGRAM own_faults_property.py CASES [FIRST_SEED]

Each job has a sink that repeats rows, and loses its leadership in a JobManager pause. The fix for
that only spares the job a failover, so it adds no duplicates.
"""
import datetime
import random
import sys

from user import check_seeds

CONFIG = {'execution.target': 'yarn-application', 'high-availability.type': 'zookeeper',
          'high-availability.zookeeper.quorum': 'zk:2181',
          'high-availability.storageDir': 'hdfs:///ha'}
# Without restarts, a TaskManager loss ends the job before it can repeat rows.
RESTARTS = {'restart-strategy.type': 'fixed-delay', 'restart-strategy.fixed-delay.attempts': 2}
SAFE_FIX = 'high-availability.zookeeper.client.tolerate-suspended-connections'
HISTORY = '{at: {trace: history.csv, column: time}, kill: %s}'
FAULTS = [(HISTORY % 'jobmanager', {}),
          ('{at: 80%, kill: taskmanager}', RESTARTS),
          ('{every: {exponential: {mean: 30 min}}, kill: taskmanager}', RESTARTS),
          (HISTORY % 'taskmanager', RESTARTS),
          ('{at: 80%, kill: jobmanager}', {}),
          ('{every: {exponential: {mean: 30 min}}, kill: jobmanager}', {})]
LIMIT = '# recoup: limit SINK-TWICE until 2999-01-01, no more duplicates than today\n'


def write_job(seed, user):
    """Returns the arguments that go with the job."""
    draw = random.Random(f'own faults {seed}')
    fault, options = FAULTS[seed % len(FAULTS)]
    start = datetime.datetime(2026, 3, 1)
    times = sorted(start + datetime.timedelta(seconds=draw.randrange(30 * 86400))
                   for _ in range(draw.randint(200, 400)))
    user.write('history.csv', 'time\n' + ''.join(f'{each.isoformat()}Z\n' for each in times))
    user.write('config.yaml', draw.choice(['', LIMIT])
               + ''.join(f'{key}: {value}\n' for key, value in (CONFIG | options).items()))
    duration = f'{{lognormal: {{median: {draw.randint(2, 6)} min, sigma: 0.3}}}}'
    sink = draw.choice(['jdbc', 'kafka', 'filesystem'])
    is_overridden = draw.random() < 0.5
    job = ['version: 1', 'name: job', 'profile: flink-1.20', 'config-file: config.yaml',
           'cluster: {workers: 2, slots: 2}',
           *(['history-start: random'] if 'trace' in fault else []),
           *([] if is_overridden else [f'faults: [{fault}]']), 'job:', '  stages:',
           f'    - {{name: read, parallelism: 4, duration: {duration}}}',
           f'    - {{name: write, parallelism: 6, duration: {duration}, inputs: [read]'
           + ('}' if sink == 'filesystem' else f', sink: {sink}}}')]
    if sink == 'filesystem':
        job.append('    - {name: commit, parallelism: 6, duration: 1 min, sink: filesystem, '
                   'inputs: [write]}')
    user.write('job.yaml', '\n'.join(job) + '\n')
    return [f'--set=faults=[{fault}]'] if is_overridden else []


def check(seed, user):
    advice = user.json('advise', 'job.yaml', *write_job(seed, user), '--no-tune', '-j1')
    rows = {each['row']: each for each in advice['choices']}
    # A failover can move the job out of the way of a fixed fault, so that fewer runs fail.
    if rows.get('safe-fixes', {}).get('verdict') == 'more-failures':
        assert rows['safe-fixes']['failed_ppm'] > rows['as-written']['failed_ppm'], 'wrong verdict'
        return
    assert any(line['key'] == SAFE_FIX for line in advice['lines']), 'a safe fix is withheld'
    before, after = rows['as-written']['failures'], advice['steps'][-1]['failures']
    assert any(cell['finished_wrong'] for cell in before.values()), 'the sink repeats no rows'
    for name in after:
        old, new = (each[name]['finished_wrong'] / each[name]['runs'] for each in (before, after))
        assert new - old <= 0.0501, f'adds wrong output: {name}'


if __name__ == '__main__':
    sys.exit(check_seeds(check))
