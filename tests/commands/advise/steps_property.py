#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pastes each step of the advice for random jobs, and checks that it keeps its word.

    RECOUP=PROGRAM steps_property.py CASES [FIRST_SEED]

The preset, the storage, the profile, the sink and the configuration can each be left unstated.
"""
import json
import random
import re
import sys

import formats
from user import check_seeds, paste

WORDS = {'killed': 'crash', 'stopped': 'shutdown', 'node-lost': 'node-loss', 'drained': 'drain',
         'worker-lost': 'taskmanager-loss', 'paused': 'pause',
         'worker-node-lost': 'taskmanager-node-loss'}
PRESETS = [None, 'kubernetes', 'kubernetes-standby', 'yarn-zookeeper', 'standalone-zookeeper']
STORAGES = [None, 'hdfs', 's3', 'gcs', 'nfs', 'posix', 'ideal']
PROFILES = [None, 'flink-1.20', 'flink-2.1', 'flink-2.3']
SINKS = [None, None, 'kafka', 'jdbc', 'filesystem', 'iceberg-append']
# The options for the two forms that are left out go to a file that Recoup has not seen.
FORMS = [None, *(each for each in formats.ALL
                 if each not in {formats.kustomize_patch, formats.rest_response})]
CODES = {'pass': 0, 'fail': 1, 'cannot-tell': 4}
CI_LINES = r'(?m)^For [^:]*add\sto\s(\S+):\n((?:.+\n)+)'


def draw_files(seed):
    draw = random.Random(f'steps {seed}')
    form, sink, profile = FORMS[seed % len(FORMS)], draw.choice(SINKS), draw.choice(PROFILES)
    stated = {'preset': draw.choice(PRESETS), 'storage': draw.choice(STORAGES), 'profile': profile}
    options = draw.choice([{}, {}, {'restart-strategy.type': 'exponential-delay'}])
    files = {}
    if form is not None:
        version = (profile or 'flink-1.20').removeprefix('flink-')
        stated['config-file'], text = form({'rest.port': '8081', **options}, version)
        files[stated['config-file']] = text
    duration = f'{{lognormal: {{median: {draw.randint(1, 9)} min, sigma: 0.3}}}}'
    has_committer = sink in {'filesystem', 'iceberg-append'}
    job = ['version: 1', 'name: job', 'cluster: {workers: 2, slots: 2}',
           *(f'{key}: {value}' for key, value in stated.items() if value),
           *draw.choice([[], ['faults: [{at: 60%, kill: jobmanager}]']]), 'job:', '  stages:',
           f'    - {{name: read, parallelism: 4, duration: {duration}}}',
           f'    - {{name: write, parallelism: 6, duration: {duration}, inputs: [read]'
           + (f', sink: {sink}}}' if sink and not has_committer else '}')]
    if has_committer:
        job.append(f'    - {{name: commit, parallelism: {6 if sink == "filesystem" else 1}, '
                   f'duration: 2 s, sink: {sink}, inputs: [write]}}')
    accepts = sink is not None and draw.random() < 0.5
    return {'job.yaml': '\n'.join(job) + '\n', **files}, accepts


def apply(user, files, screen):
    """Follows the screen, and fills in the placeholders."""
    pasted, unseen = paste(screen.replace('YOUR-', 'mine-'), files)
    own = [each.removeprefix('--set=config.').replace('=', ': ', 1)
           for each in user.job_options(screen)] + unseen.splitlines()
    if own:
        pasted['job.yaml'] += 'config:\n' + ''.join(f'  {each}\n' for each in own)
    for name, text in pasted.items():
        user.write(name, text)


def apply_up_to(user, files, screen, advice, step):
    """Returns overrides for a step that the screen only names the options of."""
    if step == len(advice['steps']) or ('# Step 1' in screen and 'own values' not in screen):
        later = rf'\n *# Step [{step + 1}-9] .*\n(.+\n)+'
        apply(user, files, re.sub(later, '', screen))
        return []
    apply(user, files, '')
    return [f'--set=config.{line["key"]}={line["value"]}' for line in advice['lines']
            if line['step'] <= step]


def check_figures(user, sets, cells):
    for name, word in WORDS.items():
        cell = cells[name]
        done = user.run('run', 'job.yaml', *sets, '--failure', word, '--runs', cell['runs'], '-j1',
                        '--invariants=off', '--format=json', codes=(0, 1, 4))
        summary = json.loads(done.stdout)['summary']
        outcomes = summary['outcomes']
        found = (outcomes['failed'] + outcomes['hung'], outcomes['wrong-output'],
                 summary['wrong_output'])
        assert found == (cell['failed'], cell['finished_wrong'], cell['wrong_output']), (
            f'{word}: {found} instead of {cell}')
        lost_ns = summary['metrics']['lost_work_ns']['mean']
        assert abs(lost_ns - cell['lost_work_ns']) <= 1000, f'{word}: {lost_ns} instead of {cell}'


def check_output(written, cells):
    before, after = ([each[name]['finished_wrong'] / each[name]['runs'] for name in WORDS]
                     for each in (written, cells))
    assert max(b - a for a, b in zip(before, after, strict=True)) <= 0.0501, 'adds wrong output'


def run_ci(user):
    """The first exit code that is not 0."""
    for baseline in user.folder.rglob('baselines/*'):
        baseline.unlink()
    return (user.run('bless', 'job.yaml', '--why=Advised.', '-j1', codes=(0, 1, 4)).returncode
            or user.run('check', 'job.yaml', '-j1', codes=(0, 1, 4)).returncode)


def check(seed, user):
    files, accepts = draw_files(seed)
    apply(user, files, '')
    advise = ('advise', 'job.yaml', '-j1', *(() if seed % 4 == 0 else ('--no-tune',)))
    words = (*advise, *(('--accept', 'SINK-TWICE') if accepts else ()))
    screen, advice = user.run(*words).stdout, user.json(*words)
    written, = (each['failures'] for each in advice['choices'] if each['row'] == 'as-written')
    for number, step in enumerate(advice['steps'], 1):
        check_figures(user, apply_up_to(user, files, screen, advice, number), step['failures'])
        if not accepts:
            check_output(written, step['failures'])
    apply(user, files, screen)
    again = user.json(*words)
    assert again['lines'] == [], f'asks again for {[line["key"] for line in again["lines"]]}'
    verdict = advice['ci']['verdict']
    assert run_ci(user) == CODES[verdict], f'CI does not give the verdict {advice["ci"]}'
    additions = re.findall(CI_LINES, screen)
    for name, lines in additions:
        user.write(name, user.read(name) + lines)
    assert verdict == 'pass' or not additions or run_ci(user) == 0, 'the lines for CI do not pass'


if __name__ == '__main__':
    sys.exit(check_seeds(check))
