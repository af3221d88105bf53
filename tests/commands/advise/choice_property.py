#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the advice for random jobs to the properties that docs/reference/advice.md states.

    RECOUP=PROGRAM choice_property.py CASES [FIRST_SEED]

Every 24 seeds have each kind of sink, with and without high availability and restarts. The runs of
the choices are read from the database, and compared here by tests of their own. For costs, those
are stricter than Recoup's about a gain and laxer about a harm, so that they flag only sure faults.
"""
import collections
import itertools
import math
import random
import re
import statistics
import sys

from steps_property import CI_LINES, WORDS, apply, apply_up_to, check_figures, run_ci
from user import check_seeds

SINKS = ('filesystem', 'jdbc', 'iceberg-append', 'kafka-exactly-once', 'compacted', None)
KINDS = [(sink, *rest) for rest in itertools.product((True, False), (False, True))
         for sink in SINKS]
HA = """high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///ha
"""
UNAVAILABLE = ('wrong-output', 'slows-job', 'harmful-tuning', 'not-compared')
Run = collections.namedtuple('Run', 'failed silent lost delay bytes requests duration')
Job = collections.namedtuple('Job', 'files is_exposed is_tuned')


def draw_job(seed):
    draw = random.Random(f'choices {seed}')
    sink, has_ha, restarts = KINDS[seed % len(KINDS)]
    is_new = sink == 'kafka-exactly-once' or draw.random() < 0.4
    recovers = has_ha and draw.random() < 0.7
    writers = draw.randint(4, 8)
    read, write = (f'{{lognormal: {{median: {draw.randint(20, 200)} s, sigma: 0.4}}}}'
                   for _ in range(2))
    job = ['version: 1', 'name: job', f'profile: flink-{"2.3" if is_new else "1.20"}',
           'preset: yarn-zookeeper', 'config-file: flink.yaml', 'cluster: {workers: 2, slots: 2}',
           'job:', '  fixed-parallelism: true', '  stages:',
           f'    - {{name: read, parallelism: 4, duration: {read}}}',
           f'    - {{name: write, parallelism: {writers}, duration: {write}, inputs: [read]'
           + (', sink: jdbc}' if sink == 'jdbc' else '}')]
    if sink not in ('jdbc', None):
        waits = sink in ('compacted', 'iceberg-append')
        job.append(f'    - {{name: commit, parallelism: {1 if waits else writers}, duration: 2 s, '
                   f'sink: {"filesystem" if sink == "compacted" else sink}, inputs: '
                   f'[{{from: write, exchange: {"all-to-all" if waits else "pointwise"}}}]}}')
    config = ('execution.runtime-mode: BATCH\n' + HA * has_ha
              + 'execution.batch.job-recovery.enabled: true\n' * recovers
              + 'restart-strategy.type: exponential-delay\n' * restarts)
    # Its first duplicates, or its first after a recovery, need consent whatever the runs show.
    is_exposed = not (has_ha or restarts) or (is_new and not recovers)
    return Job({'job.yaml': '\n'.join(job) + '\n', 'flink.yaml': config}, is_exposed,
               draw.random() < 0.5)


def read_runs(user):
    """By choice and failure type, in the order of their seeds."""
    runs = collections.defaultdict(lambda: collections.defaultdict(list))
    for choice, failure, *values in user.sql('job.db', """
            SELECT choice, failure, outcome IN ('failed', 'hung'), outcome = 'wrong-output',
                   lost_work_ns, effective_delay_ns, io_event_store_bytes, io_requests,
                   faultless_makespan_ns
            FROM v_advice_run ORDER BY replication"""):
        runs[choice][failure].append(Run(*values))
    return runs


def pair(before, after, name):
    return [(getattr(a, name), getattr(b, name)) for a, b in zip(before, after, strict=False)]


def count_rises(before, after, name):
    """By the sign test at 1%."""
    pairs = pair(before, after, name)
    added, removed = sum(b > a for a, b in pairs), sum(b < a for a, b in pairs)
    n = added + removed
    return sum(math.comb(n, k) for k in range(removed + 1)) / 2 ** n <= 0.01


def output_rises(before, after):
    pairs = pair(before, after, 'silent')
    return count_rises(before, after, 'silent') or 20 * sum(b - a for a, b in pairs) > len(pairs)


def cost_change(before, after, name):
    """As a share of the mean before, and in standard errors. Under five seconds are nothing."""
    pairs = pair(before, after, name)
    changes = [b - a for a, b in pairs]
    mean, error = statistics.fmean(changes), statistics.stdev(changes) / math.sqrt(len(changes))
    share = mean / max(1, abs(statistics.fmean(a for a, _ in pairs)))
    is_small = name in ('lost', 'delay') and abs(mean) < 5e9
    return share, 0 if is_small else mean / max(error, 1e-9)


def cost_surely_rises(before, after, name):
    share, errors = cost_change(before, after, name)
    return share > 0.15 and errors > 4


def may_be_worse(before, after):
    return (count_rises(before, after, 'failed') or output_rises(before, after)
            or any(cost_change(before, after, name)[0] > 0.04 for name in ('lost', 'delay')))


def is_surely_worse(before, after):
    if count_rises(before, after, 'failed') or count_rises(before, after, 'silent'):
        return True
    is_safer = count_rises(after, before, 'failed') or count_rises(after, before, 'silent')
    return not is_safer and any(cost_surely_rises(before, after, name)
                                for name in ('lost', 'delay'))


def check_no_choice_beats_it(advice, runs, chosen):
    for row in advice['choices']:
        own, other = runs[chosen], runs[row['row']]
        if row['row'] == chosen or row['verdict'] in UNAVAILABLE:
            continue
        costs_more = any(cost_change(own['none'], other['none'], name)[0] > limit for name, limit
                         in (('bytes', 0.04), ('requests', 0.04), ('duration', 0.009)))
        is_worse = costs_more or any(may_be_worse(own[word], other[word])
                                     for word in WORDS.values())
        is_better = any(is_surely_worse(other[word], own[word]) for word in WORDS.values())
        assert is_worse or not is_better, f'{row["row"]} beats {chosen}'


def check_trade(advice, screen, runs, chosen):
    effects = {WORDS[each['death']]: each for each in advice['deaths']}
    for word, effect in effects.items():
        before, after = runs['as-written'][word], runs[chosen][word]
        assert not output_rises(before, after), f'adds wrong output after {word}'
        assert effect['clearly_worse'] or not is_surely_worse(before, after), f'hides {word}'
        assert not effect['clearly_worse'] or min(len(before), len(after)) >= 200, 'few runs'
    n_worse = sum(each['clearly_worse'] for each in effects.values())
    assert len(re.findall(r'(?m)^\S.* ! ', screen)) == n_worse, 'marks other rows than the JSON'
    assert n_worse == 0 or ('Clearly worse: ' in screen and any(
        each['clearly_better'] for each in effects.values())), 'is worse without a gain'


def check_question(advice, job, runs, chosen):
    if advice['decide'] is None:
        return
    own, = (row for row in advice['choices'] if row['row'] == chosen)
    other, = (row for row in advice['choices'] if row['needs_acceptance'])
    assert job.is_exposed or any(output_rises(runs[base][word], runs[other['row']][word])
                                 for base in (chosen, 'as-written')
                                 for word in WORDS.values()), 'asks without added duplicates'
    assert (own['failed_ppm'] - other['failed_ppm'] > 50_000
            or other['lost_work_ns'] < 0.85 * own['lost_work_ns']), 'asks without a gain'


def check_steps(advice, written):
    before = written
    for step in advice['steps']:
        for name in WORDS:
            cell, others = step['failures'][name], (written, advice['steps'][-1]['failures'])
            for key, factor, margin in (('effective_delay_ns', 1.6, 5e9),
                                        ('lost_work_ns', 1.6, 5e9),
                                        ('failed', 1, 0.1 * cell['runs']),
                                        ('finished_wrong', 1, 0.05 * cell['runs'])):
                limit = factor * max(abs(each[name][key]) for each in others) + margin
                assert cell[key] <= limit, (
                    f'the step "{step["title"]}" is a detour in {key} after {name}')
            added = cell['finished_wrong'] - before[name]['finished_wrong']
            assert added <= 0.05 * cell['runs'] or 'It adds' in step['gain'], 'hides wrong output'
        before = step['failures']


def check_opening(screen):
    first = ' '.join(screen.split('\n\n')[0].split())
    assert len(re.findall(r'\.(?: |$)', first)) <= 3 and 'p to ' not in first, first


def check_paste(user, job, words, screen, advice):
    for number, step in enumerate(advice['steps'], 1):
        check_figures(user, apply_up_to(user, job.files, screen, advice, number), step['failures'])
    apply(user, job.files, screen)
    again = user.json(*words)
    assert again['lines'] == [], f'asks again for {[line["key"] for line in again["lines"]]}'
    for name, lines in re.findall(CI_LINES, screen):
        user.write(name, user.read(name) + lines)
    again = user.json(*words)
    assert (again['lines'], again['decide']) == ([], None), 'goes on after the lines for CI'
    assert run_ci(user) == 0, 'the lines for CI do not pass'


def check_baseline(user, job, words, advice):
    """A baseline of the untuned fixes passes the tuned ones, or the line "CI" says why not."""
    if not any(line['rule'] == 'TUNING' and 'pause' in line['key'] for line in advice['lines']):
        return
    screen = user.run('advise', 'job.yaml', '-j1', '--no-tune').stdout
    apply(user, job.files, screen)
    for name, lines in re.findall(CI_LINES, screen):
        user.write(name, user.read(name) + lines)
    assert run_ci(user) == 0, 'the untuned fixes do not pass'
    screen = user.run(*words).stdout
    apply(user, {name: user.read(name) for name in job.files}, screen)
    code = user.run('check', 'job.yaml', '-j1', codes=(0, 1, 4)).returncode
    assert code == 0 or 'earlier baseline' in ' '.join(screen.split()), 'check fails the tuning'
    apply(user, job.files, '')


def check(seed, user):
    job = draw_job(seed)
    apply(user, job.files, '')
    pauses = '1s,20s' if job.is_tuned else '3min'
    words = ('advise', 'job.yaml', '-j1', f'--vary=min-pause={pauses}')
    screen = user.run(*words, '--db=job.db').stdout
    advice = user.json(*words, '--db=job.db')
    runs = read_runs(user)
    chosen, = (row['row'] for row in advice['choices'] if row['verdict'] in ('recommended', 'best'))
    written, = (row['failures'] for row in advice['choices'] if row['row'] == 'as-written')
    check_no_choice_beats_it(advice, runs, chosen)
    check_trade(advice, screen, runs, chosen)
    check_question(advice, job, runs, chosen)
    check_steps(advice, written)
    check_opening(screen)
    check_baseline(user, job, words, advice)
    check_paste(user, job, words, screen, advice)


if __name__ == '__main__':
    sys.exit(check_seeds(check))
