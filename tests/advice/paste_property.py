#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pastes the advice for random configurations and jobs, and checks that it worked.

    RECOUP=PROGRAM paste_property.py CASES [FIRST_SEED]

Tuning takes most of the time, so only one case in eight is tuned.
"""
import json
import math
import random
import sys
import tempfile

import formats
from user import CRASH, User

CHOICES = {
    'heartbeat.timeout': ['20 s', '2 min', '600000'],
    'high-availability.kubernetes.leader-election.lease-duration': ['30 s', '75 s', '5 min'],
    'high-availability.kubernetes.leader-election.retry-period': ['2 s', '10 s'],
    'cluster.registration.initial-timeout': ['1 s', '2 s'],
    'cluster.registration.max-timeout': ['3 s', '1 min'],
    'taskmanager.registration.timeout': ['10 min', '2 h', '1 d'],
    'job-event.store.write-buffer.flush-interval': ['100 ms', '5 s', '10 min'],
    'execution.batch.job-recovery.snapshot.min-pause': ['0 s', '1 h'],
    'execution.batch.job-recovery.previous-worker.recovery.timeout': ['1 s', '2 min'],
    'execution.batch.adaptive.auto-parallelism.enabled': ['true', 'false'],
    'execution.batch.adaptive.auto-parallelism.max-parallelism': ['16'],
    'parallelism.default': ['1', '12'],
    'jobmanager.scheduler': ['Default', 'AdaptiveBatch'],
    'restart-strategy.type': ['none', 'fixed-delay', 'exponential-delay'],
    'execution.checkpointing.interval': ['1 min'],
}


def draw_options(draw):
    options = {'rest.port': '8081'}
    service = draw.choice(['kubernetes', 'kubernetes', 'zookeeper', 'zookeeper', 'NONE', None])
    if service:
        options['high-availability.type'] = service
    if service == 'zookeeper' and draw.random() < 0.8:
        options['high-availability.zookeeper.quorum'] = 'zk:2181'
    if draw.random() < 0.85:
        options['high-availability.storageDir'] = draw.choice(['s3://b/h', 'gs://b/h', 'hdfs:///h',
                                                               'hdfs://nn/h'])
    if draw.random() < 0.8:
        options['execution.batch.job-recovery.enabled'] = draw.choice(['true', 'true', 'false'])
    options.update({key: draw.choice(values) for key, values in CHOICES.items()
                    if draw.random() < 0.2})
    return options


def draw_job(draw):
    """A job of 1 min to 3 days, and whether Flink chooses the parallelism of a stage."""
    seconds = 60 * (3 * 24 * 60) ** draw.random()
    stages, workers = draw.randint(2, 4), draw.randint(2, 6)
    adaptive = draw.random() < 0.5
    text = 'version: 1\nname: job\nprofile: flink-1.20\njob:\n  stages:\n'
    for i in range(stages):
        subtasks = draw.randint(4, 16)
        median = round(1000 * seconds / stages / math.ceil(subtasks / (2 * workers)))
        link = f'inputs: [{{from: s{i - 1}}}]' if i else 'source: {connector: %s}' % draw.choice(
            ['filesystem', 'kafka'])
        text += (f'    - {{name: s{i}, parallelism: {"auto" if adaptive and i else subtasks}, '
                 f'duration: {{lognormal: {{median: {median} ms, sigma: 0.2}}}}, output: 16 mb, '
                 f'{link}}}\n')
    return text + f'cluster: {{workers: {workers}, slots: 2}}\n', adaptive


def bad_runs(user, name):
    """Under seeds that the advice has not seen."""
    preset = 'yarn-zookeeper' if name == 'submit.sh' else 'kubernetes'
    result = user.json('run', 'job.yaml', '--set', f'config-file={name}', '--set', CRASH, '--set',
                       f'preset={preset}', '--runs', 40, '--seed', 7777, '-j', 1)
    return [run['state'] for run in result['runs'] if run['state'] != 'FINISHED']


def check(seed, user, tunes):
    draw = random.Random(seed)
    form = formats.ALL[seed % len(formats.ALL)]
    name = user.write(*form(draw_options(draw), draw.choice(['1.20', '2.1'])))
    job, adaptive = draw_job(draw)
    advise = ('advise', user.write('job.yaml', job), '--config', name, '-j', 1,
              *(() if tunes else ('--no-tune',)))
    before = bad_runs(user, name)
    screen = user.run(*advise).stdout
    user.paste(screen, name)
    if name.endswith('.json'):
        json.loads(user.read(name))
    assert not (adaptive and 'recoup: allow' in screen), 'suppressed a rule that affects the job'
    for rule, finding in user.lint(name).items():
        # JSON cannot hold a suppression, and the screen says so.
        is_named = (rule == 'STORE-HANG' and not adaptive and name.endswith('.json') and
                    'lint still reports it' in ' '.join(screen.split()))
        assert finding['severity'] != 'error' or is_named, f'lint reports {rule}'
    again = user.json(*advise)
    assert again['lines'] + again['suppressions'] == [], f'asks again: {again["lines"]}'
    after = bad_runs(user, name)
    assert len(after) <= len(before), f'bad runs before: {before}, after: {after}'


def main():
    cases, first = int(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 0
    failures = 0
    for seed in range(first, first + cases):
        with tempfile.TemporaryDirectory() as folder:
            try:
                check(seed, User(folder), seed % 8 == 7)
            except AssertionError as error:
                failures += 1
                print(f'seed {seed} ({formats.ALL[seed % len(formats.ALL)].__name__}): {error}')
    print(f'{cases} cases, {failures} failed')
    return 1 if failures else 0


if __name__ == '__main__':
    sys.exit(main())
