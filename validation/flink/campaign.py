# SPDX-License-Identifier: GPL-3.0-or-later
"""A blind campaign: record the jobs, import them, store all predictions, then crash real runs."""
from __future__ import annotations

import contextlib
import datetime
import fcntl
import json
import pathlib
import random
import shutil
import time
from collections.abc import Iterator

import install
from blind import Record, predict, read_records
from job_run import JobCluster, JobRun
from jobs import JOBS
from plan import resolved, stage_names
from services import Services

SPDX = '# SPDX-License-Identifier: GPL-3.0-or-later\n'
RECOVERY = 'execution.batch.job-recovery'
ELECTION = 'high-availability.kubernetes.leader-election'
# Timeouts are shortened to fit jobs of 12 s, and keep the order of Flink's defaults:
# lease < wait for TaskManagers < heartbeat timeout.
CONFIG = {'execution.runtime-mode': 'BATCH', f'{RECOVERY}.enabled': 'true',
          'execution.batch.adaptive.auto-parallelism.max-parallelism': '6',
          'execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task': '256 b',
          'table.optimizer.join.broadcast-threshold': '-1',
          'high-availability.zookeeper.client.session-timeout': '4 s',
          f'{ELECTION}.lease-duration': '4 s', f'{ELECTION}.renew-deadline': '4 s',
          f'{ELECTION}.retry-period': '1 s', f'{RECOVERY}.previous-worker.recovery.timeout': '6 s',
          'heartbeat.interval': '1 s', 'heartbeat.timeout': '15 s'}
ADVISED = {'cluster.registration.initial-timeout': '10 s',
           'taskmanager.registration.timeout': '1 d', 'heartbeat.timeout': '5 s',
           f'{ELECTION}.lease-duration': '8 s'}
BOOT = '{uniform: {from: 2 s, to: 3200 ms}}'  # measured on two cores, with class data sharing
STORAGE = {'posix': 'file:///flink/ha', 'hdfs': 'hdfs:///flink/ha', 's3': 's3://flink/ha'}


def append(path: pathlib.Path, record: Record) -> None:
    written = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='seconds')
    with path.open('a', encoding='utf-8') as stream:
        print(json.dumps({'written': written, **record}), file=stream)


def draw_setup(generator: random.Random) -> Record:
    advised = generator.random() < 2 / 3
    tuning = {f'{RECOVERY}.snapshot.min-pause': generator.choice(('3 min', '2 s', '0 s')),
              'job-event.store.write-buffer.flush-interval':
                  generator.choice(('1 s', '1 s', '100 ms', '5 s'))}
    return {'storage': generator.choice(list(STORAGE)),
            'ha': generator.choice(('zookeeper', 'kubernetes')), 'advised': advised,
            'config': CONFIG | (ADVISED if advised else {}) | tuning}


def draw_crash(generator: random.Random, baseline: Record, stages: list[str]) -> Record:
    """A uniformly distributed time or, in half of the runs, the finish of a random subtask."""
    if generator.random() < 0.5:
        at_ms = round(generator.uniform(0.05, 0.95) * baseline['duration_s'] * 1000)
        return {'at_s': at_ms / 1000, 'baseline_s': at_ms / 1000, 'trigger': f'at: {at_ms} ms'}
    moments = sorted((at_s, stage, vertex, count, len(times)) for stage, (vertex, times)
                     in zip(stages, baseline['finishes'].items(), strict=True)
                     for count, at_s in enumerate(times, 1))
    at_s, stage, vertex, count, total = generator.choice(moments[:-1])  # the last ends the job
    return {'vertex': vertex, 'finished': count, 'baseline_s': at_s,
            'trigger': f'when: {{stage: {stage}, finished: {100 * count // total}%}}'}


class Campaign:
    """Keeps logs and archives below build/, and the results in a folder of their own."""

    def __init__(self, services: Services, lock: pathlib.Path | None) -> None:
        self.services, self.lock = services, lock
        self.work = services.flink.folder / 'jobs'

    @contextlib.contextmanager
    def cluster(self, job: str, setup: Record, name: str) -> Iterator[JobCluster]:
        with contextlib.ExitStack() as stack:
            if self.lock:
                stack.callback(time.sleep, 1)  # lets a waiting process take the lock
                fcntl.flock(stack.enter_context(self.lock.open('ab')), fcntl.LOCK_EX)
            yield stack.enter_context(contextlib.closing(
                JobCluster(job, setup, self.work / name, self.services)))

    def record(self) -> None:
        """Runs each job without a fault, unless its archive exists."""
        if not self.services.flink.class_data('master').exists():
            setup = {'storage': 's3', 'ha': 'kubernetes',
                     'config': CONFIG | {f'{ELECTION}.lease-duration': '30 s',
                                         f'{ELECTION}.renew-deadline': '30 s'}}
            with self.cluster('districts', setup, 'class-data') as cluster:
                cluster.dump_classes = True
                JobRun(cluster).run()
                cluster.dump()
        for job in JOBS:
            if not (self.work / f'{job}.jsonl').exists():
                self.record_job(job)

    def record_job(self, job: str) -> None:
        setup = {'storage': 'posix', 'ha': 'zookeeper', 'config': CONFIG}
        with self.cluster(job, setup, job) as cluster:
            run = JobRun(cluster)
            seen = run.run()
            print(f'{job}: {json.dumps(seen)}', flush=True)
            if seen['outcome'] != 'finished':
                raise RuntimeError(f'{job} is not correct without a fault; see {cluster.work}')
            master = cluster.masters[0]
            job_id = cluster.rest(master, '/jobs')['jobs'][0]['id']
            vertices = [one['id'] for one in cluster.rest(master, f'/jobs/{job_id}')['vertices']]
            self.services.await_ready('The archiver', lambda: any(
                path.read_bytes().endswith(b'}]}')
                for path in cluster.work.glob(f'archive/**/{job_id}')))
        shutil.copyfile(next(cluster.work.glob(f'archive/**/{job_id}')), self.work / f'{job}.json')
        append(self.work / f'{job}.jsonl',
               {'job': job, **seen, 'finishes': {one: run.finishes[one] for one in vertices}})

    def predict(self, recoup: pathlib.Path, folder: pathlib.Path, seed: int, runs: int) -> None:
        """Imports the jobs and stores the predictions of all runs in a new folder."""
        self.record()
        folder.mkdir(parents=True)
        baselines, stages = {}, {}
        for job, program in JOBS.items():
            install.call(str(recoup), 'import', self.work / f'{job}.json', '--splits',
                         program.splits, '-o', folder)
            scenario = folder / f'{job}.yaml'
            scenario.write_text(SPDX + scenario.read_text(encoding='utf-8'), encoding='utf-8')
            baselines[job] = read_records(self.work / f'{job}.jsonl')[0]
            stages[job] = stage_names(resolved(recoup, scenario)[0])
            append(folder / 'fault-free.jsonl', baselines[job])
        generator = random.Random(seed)
        for number in range(runs):
            job = list(JOBS)[number % len(JOBS)]
            case: Record = {'run': number + 1, 'seed': seed, 'job': job, **draw_setup(generator),
                            'crash': draw_crash(generator, baselines[job], stages[job])}
            case['remaining_s'] = round(baselines[job]['duration_s']
                                        - case['crash']['baseline_s'], 3)
            case['set'] = {'config.high-availability.type': case['ha'],
                           'config.high-availability.storageDir': STORAGE[case['storage']],
                           'master.standby': 'false', 'master.restart': '0 s', 'master.boot': BOOT}
            append(folder / 'predictions.jsonl',
                   {**case, 'predicted': predict(recoup, folder, case)})

    def run(self, folder: pathlib.Path) -> None:
        """Makes the runs that have no result yet. An interrupted run is recorded as an error."""
        results = folder / 'runs.jsonl'
        done = len(read_records(results)) if results.exists() else 0
        for case in read_records(folder / 'predictions.jsonl')[done:]:
            with self.cluster(case['job'], case, f'{folder.name}-{case["run"]}') as cluster:
                seen: Record = {'outcome': 'harness-error', 'error': 'interrupted'}
                try:
                    seen = JobRun(cluster).run(case['crash'])
                except (RuntimeError, OSError) as error:
                    seen['error'] = str(error).replace(str(install.BUILD), 'build/flink')
                finally:
                    append(results, {'run': case['run'], **seen})
            print(f'Run {case["run"]} ({case["job"]}, {case["storage"]}, {case["ha"]}): '
                  f'{seen["outcome"]}; predicted {case["predicted"]["outcomes"]}', flush=True)
