# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates small scenarios that exercise what Flink's scheduler and job recovery decide."""
import random
from typing import Any

type Map = dict[str, Any]

RECOVERY = 'execution.batch.job-recovery'
AUTO = 'execution.batch.adaptive.auto-parallelism'
BUFFER = 'job-event.store.write-buffer'
DETECTOR = 'slow-task-detector'
SPECULATIVE = 'execution.batch.speculative'
SPECULATION_EVERY = 4  # seeds
WIDTH_MAX = 6
STAGE_S = 55  # about what a stage takes, so that most faults fall into the job


def width_of(stage: Map) -> Map:
    return {key: stage[key] for key in ('parallelism', 'recorded-parallelism') if key in stage}


def make_source(rng: random.Random, width: int) -> Map:
    return {'batch-snapshot': rng.random() < 0.7,
            'splits': rng.choice((width, width, 3 * width, 40)),
            'split-state': rng.choice(('40 b', '200 b', '2 kb')),
            'assignment': rng.choice(('pull', 'fixed'))}


def make_input(rng: random.Random, producer: Map) -> Map:
    made: Map = {'from': producer['name'], 'exchange': rng.choice(('all-to-all', 'pointwise'))}
    if rng.random() < 0.15:
        made['output'] = 1
    if made['exchange'] == 'all-to-all' and rng.random() < 0.08:
        made['also-pointwise'] = True
    return made


def make_follower(rng: random.Random, producer: Map) -> Map:
    """A stage behind a forward edge, which may be a committer."""
    made = {**width_of(producer), 'inputs': [{'from': producer['name'], 'exchange': 'pointwise'}]}
    if producer['parallelism'] == 'auto':
        made['forward'] = True
    if rng.random() < 0.5:
        made['commits'] = True
    return made


def make_stage(rng: random.Random, earlier: list[Map]) -> Map:
    width = rng.randint(1, WIDTH_MAX)
    stage: Map = {'name': f's{len(earlier)}', 'parallelism': width,
                  'duration': {'uniform': {'from': '5 s', 'to': '90 s'}},
                  'output': {'uniform': {'from': '1 mb', 'to': '30 mb'}}}
    producers = [one for one in earlier if not one.get('commits')]
    if not earlier or rng.random() < 0.2:
        stage['source'] = make_source(rng, width)
    elif rng.random() < 0.15 and (producers[-1]['parallelism'] != 'auto'
                                  or 'recorded-parallelism' in producers[-1]):
        return stage | make_follower(rng, producers[-1])
    else:
        chosen = rng.sample(producers, min(len(producers), rng.choice((1, 1, 2))))
        stage['inputs'] = [make_input(rng, producer) for producer in chosen]
        if rng.random() < 0.05:
            stage['coordinator'] = {'batch-snapshot': rng.random() < 0.5, 'state': '1 kb'}
    if rng.random() < 0.35:
        stage['parallelism'] = 'auto'
        if rng.random() < 0.6:
            stage['recorded-parallelism'] = width
    return stage


def make_restart_strategy(rng: random.Random) -> Map:
    kinds = ('fixed-delay', 'exponential-delay', 'failure-rate', 'none')
    kind = rng.choices(kinds, weights=(8, 7, 4, 1))[0]
    delay = rng.choice(('100 ms', '1 s', '1 s', '20 s'))
    options: dict[str, Map] = {
        'fixed-delay': {'attempts': rng.choice((3, 10, 1000, 1000)), 'delay': delay},
        'exponential-delay': {'initial-backoff': delay, 'max-backoff': '1 min',
                              'reset-backoff-threshold': rng.choice(('1 min', '1 h'))},
        'failure-rate': {'max-failures-per-interval': rng.choice((3, 10, 100)), 'delay': delay,
                         'failure-rate-interval': rng.choice(('10 s', '5 min'))},
        'none': {}}
    return {'restart-strategy.type': kind,
            **{f'restart-strategy.{kind}.{key}': value for key, value in options[kind].items()}}


def make_config(rng: random.Random) -> Map:
    return {
        'high-availability.type': 'zookeeper',
        'cluster.registration.initial-timeout': rng.choice(('100 ms', '10 s', '10 s')),
        'taskmanager.registration.timeout': rng.choice(('5 min', '1 d', '1 d')),
        f'{RECOVERY}.enabled': rng.random() < 0.93,
        f'{RECOVERY}.snapshot.min-pause': rng.choice(('0 s', '1 s', '10 s', '1 min', '3 min')),
        f'{RECOVERY}.previous-worker.recovery.timeout': rng.choice(('1 s', '30 s', '2 min')),
        f'{BUFFER}.flush-interval': rng.choice(('100 ms', '1 s', '10 s', '1 min')),
        f'{BUFFER}.size': rng.choice(('2 kb', '8 kb', '32 kb', '1 mb', '1 mb')),
        f'{AUTO}.max-parallelism': rng.choice((WIDTH_MAX, 8)),
        f'{AUTO}.avg-data-volume-per-task': '16 mb',
        'jobmanager.partition.release-during-job-execution': rng.random() < 0.9,
        **make_restart_strategy(rng)}


def make_storage(rng: random.Random) -> Map:
    storage: Map = {'profile': rng.choice(('ideal', 'hdfs', 'hdfs', 's3', 'posix'))}
    if rng.random() < 0.25:
        slow = {'uniform': {'from': '10 ms', 'to': '4 s'}}
        storage |= {'create': slow, 'flush': slow, 'close': slow}
    return storage


def make_faults(rng: random.Random, stages: int, workers: int) -> list[Map]:
    def fault(at_s: float, **effect: object) -> Map:
        return {'at': f'{round(at_s * 1000)} ms', **effect}

    faults = []
    at_s = rng.uniform(5, STAGE_S * stages)
    for _ in range(rng.choice((0, 1, 1, 1, 2, 2, 3))):
        faults.append(fault(at_s, **{rng.choice(('kill', 'kill', 'kill', 'terminate')): 'master'}))
        # A TaskManager is lost with its JobManager or during the recovery, or it reports late.
        if rng.random() < 0.3:
            faults.append(fault(at_s + rng.choice((0, rng.uniform(0, 70))), kill='worker',
                                target=rng.randrange(workers)))
        elif rng.random() < 0.15:
            faults.append(fault(at_s + rng.uniform(0, 40), freeze='worker',
                                target=rng.randrange(workers), **{'for': '40 s'}))
        at_s += rng.uniform(50, 200)
    for _ in range(rng.choice((0, 1, 1, 2))):
        faults.append(fault(rng.uniform(5, at_s), kill='worker', target=rng.randrange(workers)))
    if rng.random() < 0.04:
        faults.append(fault(rng.uniform(5, at_s), restart='job'))
    if rng.random() < 0.04:
        faults.append({'on': f'store.{rng.choice(("create", "flush", "close"))}',
                       'nth': rng.randint(1, 5), 'fail': 'EACCES'})
    return faults


def add_speculation(rng: random.Random, scenario: Map) -> None:
    baseline = f'{DETECTOR}.execution-time.baseline'
    scenario['config'] |= {
        f'{SPECULATIVE}.enabled': True,
        f'{SPECULATIVE}.max-concurrent-executions': rng.choice((1, 2, 2, 2, 3)),
        f'{SPECULATIVE}.block-slow-node-duration': rng.choice(('0 s', '5 s', '1 min')),
        f'{DETECTOR}.check-interval': rng.choice(('1 s', '3 s', '10 s')),
        f'{baseline}-lower-bound': rng.choice(('5 s', '30 s', '1 min')),
        f'{baseline}-ratio': rng.choice((0.3, 0.5, 0.75)),
        f'{baseline}-multiplier': rng.choice((1.1, 1.5, 3))}
    for stage in scenario['job']['stages']:
        if 'inputs' in stage and rng.random() < 0.2:
            stage['skewed'] = True
    if rng.random() < 0.6:
        scenario['faults'].append({
            'at': f'{rng.randrange(100)} s', 'slow': 'worker', 'factor': rng.choice((2, 5)),
            'for': rng.choice(('1 min', '1 h')),
            'target': rng.randrange(scenario['cluster']['workers'])})


def generate(seed: int, release: str) -> Map:
    """The scenario of a seed, for a release such as 1.20.6."""
    rng = random.Random(seed)
    stages: list[Map] = []
    for _ in range(rng.randint(2, 6)):
        stages.append(make_stage(rng, stages))
    workers = rng.randint(2, 4)
    scenario = {'version': 1, 'name': f'generated-{seed}', 'seed': seed, 'flink-release': release,
                'job': {'stages': stages},
                'cluster': {'workers': workers, 'slots': rng.randint(1, 4), 'restart': '20 s'},
                'storage': make_storage(rng),
                'config': make_config(rng),
                'faults': make_faults(rng, len(stages), workers)}
    if seed % SPECULATION_EVERY == 0:
        add_speculation(rng, scenario)
    return scenario
