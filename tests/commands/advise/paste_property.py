#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the advice for random configurations and jobs, and checks that it worked.

    RECOUP=PROGRAM paste_property.py CASES [FIRST_SEED]

--write applies it to the forms that it supports. For the others, the screen is pasted literally.
Tuning takes most of the time, so only one case in eight applies tuned advice.
Every case also requires that advise, sweep and recommend print the same plan.
"""
import difflib
import json
import math
import random
import re
import statistics
import sys

import formats
import wording
from user import check_seeds, plan_of, without_comments

TYPES = ('killed', 'stopped', 'node-lost', 'drained', 'worker-lost', 'paused', 'none')
RUNS = 40
WRITTEN = {formats.config_yaml, formats.nested_yaml, formats.legacy_yaml, formats.session,
           formats.application, formats.session_with_job, formats.bare_manifest, formats.config_map,
           formats.mounted_config_map, formats.helm_values, formats.argo_application}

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
    'restart-strategy.fixed-delay.attempts': ['3', '5'],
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


def simulate(user, name, pause, sets=()):
    """The runs of each failure type, under seeds that the advice has not seen."""
    preset = 'yarn-zookeeper' if name == 'submit.sh' else 'kubernetes'
    return {failure: user.json(
        'run', 'job.yaml', '--config', name, '--set', f'preset={preset}', *sets,
        '--failure', failure, *(pause if failure == 'paused' else ()), '--runs', RUNS,
        '--seed', 7777, '-j', 1,
        '--invariants', 'off')['runs'] for failure in TYPES}


def check_harm(before, after):
    """The first step of the decision allows 3% more bad runs, and chance adds to that."""
    for failure in TYPES:
        added = [(new['outcome'] != 'finished') - (old['outcome'] != 'finished')
                 for old, new in zip(before[failure], after[failure])]
        margin = 3 * statistics.stdev(added) / math.sqrt(RUNS)
        assert statistics.mean(added) <= 0.03 + margin, f'harms {failure}'
    old, new = (statistics.mean(run['metrics']['job_makespan_ns'] for run in runs['none'])
                for runs in (before, after))
    is_rejected = before['none'][0]['outcome'] == 'failed'
    # The limit is 5%, and chance adds to it.
    assert is_rejected or new <= 1.07 * old, f'takes {new / old:.2f} times as long'


def apply(user, form, name, advise, screen):
    """Returns overrides for the options that do not go into the file."""
    original = user.read(name)
    done = user.run(*advise, '--write', '--format', 'json', codes=(0, 2))
    # Only the user knows the value of a placeholder, so these cases are pasted too.
    has_placeholder = 'Replace each YOUR-' in screen
    if form not in WRITTEN or has_placeholder:
        reason = 'placeholder' if form in WRITTEN else 'not written'
        assert done.returncode == 2 and reason in done.stderr, f'--write: {done.stderr}'
        assert json.loads(done.stdout)['lines'], 'refused without the advice'
        assert user.read(name) == original, 'changed a file that it refused'
        return user.paste(screen, name) + user.job_options(screen)
    assert done.returncode == 0, f'--write: {done.stderr}'
    left = json.loads(done.stdout)['written']['by_hand']
    if any(each['where'] == 'held' for each in left):  # the user makes all steps at once
        user.write(name, original)
        return user.paste(screen, name) + user.job_options(screen)
    assert {each['where'] for each in left} <= {'job', 'client'}, f'left to do: {left}'
    return [f'--set=config.{each["key"]}={each["value"]}'
            for each in left if each['where'] == 'job']


def difference(a, b):
    return [line for line in difflib.ndiff(a, b) if line[0] in '+-']


def check_one_plan(user, arguments, compares_json):
    screens = [user.run('advise', *arguments).stdout,
               user.run('advise', *arguments, '--db', 'plan.db').stdout,
               user.run('recommend', 'plan.db', codes=(0, 1)).stdout]
    advised, swept, stored = (
        '\n'.join(part for part in plan_of(screen) if not part.startswith('Why  ')).splitlines()
        for screen in screens)
    # A screen that must be short has shorter comments.
    wanted, found, kept = (without_comments('\n'.join(plan)).splitlines()
                           for plan in (advised, swept, stored))
    assert wanted == found, f'advise --db prints another plan: {difference(wanted, found)}'
    assert found == kept, f'recommend prints another plan: {difference(found, kept)}'
    assert swept or screens[0].startswith('Keep'), 'found no plan on the screens'
    if not compares_json:
        return
    advised, stored = (
        [str([line[key] for key in ('key', 'value', 'rule', 'cost', 'where')])
         for line in user.json(*command)['lines']]
        for command in (('advise', *arguments), ('recommend', 'plan.db')))
    assert advised == stored, f'stores another plan: {difference(advised, stored)}'


def check(seed, user, tunes):
    draw = random.Random(seed)
    form = formats.ALL[seed % len(formats.ALL)]
    name = user.write(*form(draw_options(draw), draw.choice(['1.20', '2.1'])))
    job, adaptive = draw_job(draw)
    pause = ('--longest-pause', draw.choice(['5s', '45s', '2min'])) if draw.random() < 0.3 else ()
    advise = ('advise', user.write('job.yaml', job), '--config', name, '-j', 1, *pause,
              *(() if tunes else ('--no-tune',)))
    check_one_plan(user, ('job.yaml', '--config', name, '-j', 1, *pause), seed % 3 == 0)
    before = simulate(user, name, pause)
    screen = user.run(*advise).stdout
    sets = apply(user, form, name, advise, screen)
    if name.endswith('.json'):
        json.loads(user.read(name))
    assert not (adaptive and 'has a fixed parallelism' in screen), 'suppressed a rule that applies'
    layers = [name]
    if form is formats.kustomize_patch:  # its new options go to config.yaml
        added = dict(each.removeprefix('--set=config.').split('=', 1) for each in sets)
        layers.insert(0, user.write('config.yaml', formats.flat({'rest.port': 8081, **added})))
    for rule, finding in user.lint(*layers).items():
        # JSON cannot hold a suppression, and a fix for the job gets none. The screen says so.
        is_named = (rule == 'STORE-HANG' and
                    (name.endswith('.json') or user.job_options(screen)) and
                    'lint' in wording.notes(screen))
        is_named = is_named or re.search(
            rf'Warning {rule}: (?:(?!Warning).)*Its fix is not among', ' '.join(screen.split()))
        assert finding['severity'] != 'error' or is_named, f'lint reports {rule}'
    again = user.json(*advise, *sets)
    assert again['lines'] + again['suppressions'] == [], f'asks again: {again["lines"]}'
    check_harm(before, simulate(user, name, pause, sets))


def check_case(seed, user):
    try:
        check(seed, user, seed % 8 == 7)
    except AssertionError as error:
        name = formats.ALL[seed % len(formats.ALL)].__name__
        raise AssertionError(f'{name}: {error}') from error


if __name__ == '__main__':
    sys.exit(check_seeds(check_case))
