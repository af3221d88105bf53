# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the jobs of pastes.py and advice_quality.py. Most options have Flink's defaults."""
import dataclasses
import random
import re

RECOVERY = 'execution.batch.job-recovery.enabled'
KINDS = ('no sink', 'committer', 'no transactions')
PRESETS = {'kubernetes': 'kubernetes', 'yarn-zookeeper': 'zookeeper',
           'standalone-zookeeper': 'zookeeper'}
OWN_FAULTS = (
    '[{every: {exponential: {mean: 4 min}}, kill: taskmanager}]',
    '[{every: {exponential: {mean: 3 min}}, freeze: taskmanager, for: 55 s}]',
    '[{at: {values: [40 s, 100 s, 170 s]}, kill: taskmanager}]',
    '[{every: {exponential: {mean: 6 min}}, kill: jobmanager}]')
LONGER = 20  # the factor from a job of minutes to one of hours


@dataclasses.dataclass
class Job:
    kind: str
    workers: int
    options: dict
    has_faults: bool
    body: str     # the scenario without its `config`
    pauses: str   # values to vary, like the next
    heartbeats: str

    def text(self, options=None, comments=()):
        """The scenario, with pasted options and comments."""
        lines = [f'{key}: {value}' for key, value in {**self.options, **(options or {})}.items()]
        return self.body + 'config:\n' + ''.join(f'  {line}\n' for line in [*lines, *comments])


def draw_stage(draw, name, subtasks, link):
    duration = f'median: {draw.randint(10, 90)} s, sigma: {draw.uniform(0.2, 0.7):.1f}'
    return (f'    - {{name: {name}, parallelism: {subtasks}, {link},\n'
            f'       duration: {{lognormal: {{{duration}}}}}}}\n')


def draw_committer(draw, writers):
    sink, subtasks, duration, exchange = draw.choice([
        ('filesystem', writers, '250 ms', 'pointwise'),
        ('filesystem', writers, '1 s', 'pointwise'),
        ('filesystem', writers, '250 ms', 'all-to-all'),
        ('kafka-exactly-once', writers, '250 ms', 'pointwise'),
        ('iceberg-append', 1, '2 s', 'all-to-all')])
    return (f'    - {{name: commit, parallelism: {subtasks}, duration: {duration}, sink: {sink},\n'
            f'       inputs: [{{from: write, exchange: {exchange}}}]}}\n')


def draw_job(seed):
    draw = random.Random(f'pastes {seed}')
    kind = KINDS[seed % len(KINDS)]
    workers = draw.randint(3, 7)
    preset = draw.choice(list(PRESETS))
    options = {'high-availability.type': PRESETS[preset]}
    if draw.random() < 0.85:
        options[RECOVERY] = 'true'
    if preset == 'kubernetes' and draw.random() < 0.5:
        options['high-availability.kubernetes.leader-election.lease-duration'] = '75 s'
    storage = f'profile: {draw.choice(["hdfs", "hdfs", "hdfs", "nfs", "s3"])}'
    source = f'connector: filesystem, splits: {draw.randint(60, 300)}'
    limit = draw.choice(['storage', 'heap', None]) if kind == 'no sink' else None
    if limit == 'storage':
        storage = f'profile: hdfs, bandwidth: {draw.choice([10, 30, 100])} kb/s'
        source += ', split-state: 2 kb'
    elif limit == 'heap':
        options['jobmanager.memory.heap.size'] = '512 mb'
        source += f', split-state: {draw.choice([30, 100])} kb, assignment: fixed'
    writers = draw.randint(8, 36)
    sink = f', sink: {draw.choice(["kafka", "jdbc"])}' if kind == 'no transactions' else ''
    stages = draw_stage(draw, 'scan', draw.randint(6, 20), f'source: {{{source}}}')
    stages += draw_stage(draw, 'write', writers, f'inputs: [{{from: scan}}]{sink}')
    if kind == 'committer':
        stages += draw_committer(draw, writers)
    faults = f'faults: {draw.choice(OWN_FAULTS)}\n' if draw.random() < 0.25 else ''
    body = (f'version: 1\nname: job\nprofile: {draw.choice(["flink-1.20", "flink-2.3"])}\n'
            f'preset: {preset}\nmaster: {{standby: {draw.choice(["true", "true", "false"])}}}\n'
            f'cluster: {{workers: {workers}, slots: 2}}\nstorage: {{{storage}}}\n'
            f'{faults}job:\n  stages:\n{stages}')
    return Job(kind, workers, options, bool(faults), body,
               pauses=', '.join(draw.sample(['2 s', '5 s', '10 s', '30 s', '1 min'], 2)),
               heartbeats=', '.join(draw.sample(['30 s', '70 s', '90 s', '2 min'], 2)))


def draw_small_job(seed):
    """A job with few subtasks. A third take hours, and a fifth have only Flink's defaults."""
    job = draw_job(seed)
    job.workers = 2 + job.workers % 2
    job.body = re.sub(r'workers: \d+', f'workers: {job.workers}', job.body)
    job.body = re.sub(r'(parallelism|splits): (\d+)',
                      lambda m: f'{m[1]}: {min(int(m[2]), 2 + int(m[2]) // 8)}', job.body)
    if seed // 3 % 3 == 0:
        job.body = re.sub(r'(median: |mean: |values: \[|s, (?=\d))(\d+)',
                          lambda m: f'{m[1]}{int(m[2]) * LONGER}', job.body)
    if seed % 5 == 0:
        job.options = {'high-availability.type': 'NONE'}
    return job
