# SPDX-License-Identifier: GPL-3.0-or-later
"""A blind campaign: record and import the jobs, store the advice and all predictions, then run."""
from __future__ import annotations

import contextlib
import datetime
import fcntl
import hashlib
import json
import multiprocessing
import os
import pathlib
import random
import shutil
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from typing import TypeVar

import install
import targets
from advice import TCP_RETRIES, Recoup, read_config, settings
from blind import CAMPAIGNS, Record, read_records
from hosts import two_hosts
from job_run import ROLES, JobCluster, JobRun
from jobs import JOBS
from services import Services

SPDX = '# SPDX-License-Identifier: GPL-3.0-or-later\n'
CONFIGS = install.HERE / 'campaign-configs'
VERSIONS = {'freight': '1.20.5', 'ratings': '2.3.0'}
# The runs of each job by failure type: with the advice, and without it.
RUNS = {'worker-lost': (7, 2), 'killed': (2, 1), 'drained': (2, 1), 'paused': (2, 1),
        'stopped': (1, 0), 'node-lost': (1, 0)}
# Further runs in which a host vanishes. They follow the advice and its remedy for this failure.
VANISHING = ('freight', 'ratings', 'ratings')
RUNS_PER_JOB = sum(advised + unchanged for advised, unchanged in RUNS.values())
DEFAULTS: Record = {'seed': 1, 'runs': len(VERSIONS) * RUNS_PER_JOB + len(VANISHING), 'size': 1}
# What the harness does, and Recoup is told. A restart time lasts from a process's exit to the start
# of the next one. boot_s is the time that a process then needs: measured, with class data sharing.
ENVIRONMENT = {'master_restart_s': 5, 'master_replace_s': 15, 'worker_restart_s': 5, 'grace_s': 30,
               'pause_s': 20, 'boot_s': [2, 5]}
MINIMUM_S = 60  # of a job in a published campaign
ERRORS_IN_A_ROW = 3  # more would use up the campaign's runs on a broken machine
Item = TypeVar('Item')


def stamped(record: Record) -> str:
    written = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='seconds')
    return json.dumps({'written': written, **record}) + '\n'


def append(path: pathlib.Path, record: Record) -> None:
    with path.open('a', encoding='utf-8') as stream:
        stream.write(stamped(record))


def draw_cases(seed: int, durations_s: dict[str, float]) -> list[Record]:
    """All runs of a campaign, in random order and at random times."""
    generator = random.Random(seed)
    kinds = [(job, kind, advised) for job in VERSIONS for kind, counts in RUNS.items()
             for advised, count in zip((True, False), counts, strict=True) for _ in range(count)]
    kinds += [(job, 'worker-node-lost', True) for job in VANISHING]
    generator.shuffle(kinds)
    return [{'run': number, 'job': job, 'flink': VERSIONS[job], 'advised': advised,
             'config': f'{job}-{targets.SETTINGS[advised]}.yaml', 'fault_free_s': durations_s[job],
             'failure': {'type': kind, 'worker': generator.randrange(JOBS[job].workers),
                         'at_s': round(generator.uniform(0, durations_s[job]), 3)},
             **({'config': f'{job}-silent-host.yaml', 'tcp_retries': TCP_RETRIES}
                if kind == 'worker-node-lost' else {})}
            for number, (job, kind, advised) in enumerate(kinds, 1)]


def in_processes(function: Callable[[Item], Record], items: Sequence[Item]) -> Iterator[Record]:
    """Each call gets a new process, because it may leave the network namespace.

    The calls do not overlap: a second cluster slows a job down by a tenth, which biases its delay.
    """
    for item in items:
        receiver, sender = multiprocessing.Pipe(duplex=False)
        with sender:
            process = multiprocessing.get_context('fork').Process(
                target=lambda pipe, one: pipe.send(function(one)), args=(sender, item))
            process.start()
        try:
            result = receiver.recv()
            process.join()
        except EOFError:
            raise RuntimeError('a step of the campaign failed; see above') from None
        finally:
            receiver.close()
            process.terminate()
            process.join()
        yield result


def other_cpu_s() -> float:
    """The CPU time that the machine spent on anything but this process and its ended children."""
    with open('/proc/stat', encoding='utf-8') as stream:
        user, nice, system, _, _, irq, softirq, steal = map(int, stream.readline().split()[1:9])
    busy = user + nice + system + irq + softirq + steal
    return busy / os.sysconf('SC_CLK_TCK') - sum(os.times()[:4])


class Campaign:
    """Keeps the results in a folder, and the logs and archives below build/."""

    def __init__(self, recoup: pathlib.Path, folder: pathlib.Path, given: Record) -> None:
        self.folder = folder
        self.setup = self.open(given)
        self.recoup = Recoup(recoup, folder, self.setup)
        self.work = install.BUILD / 'blind' / f'{folder.name}-{self.setup["written"]}'.replace(
            ':', '').partition('+')[0]
        self.flinks = {job: install.Flink(version) for job, version in VERSIONS.items()}

    def open(self, given: Record) -> Record:
        """The setup of the campaign, which is stored first and cannot be changed."""
        path = self.folder / 'setup.jsonl'
        if not path.exists():
            setup = DEFAULTS | given
            if self.folder.exists() and any(self.folder.iterdir()):
                raise RuntimeError(f'{self.folder} has other files; specify a new folder')
            if setup['runs'] > DEFAULTS['runs']:
                raise RuntimeError(f'a campaign has at most {DEFAULTS["runs"]} runs')
            if self.is_published and (setup['size'] < 1 or setup['runs'] < DEFAULTS['runs']):
                raise RuntimeError(f'a campaign in {CAMPAIGNS} needs --size 1 and '
                                   f'{DEFAULTS["runs"]} runs; make a trial in another folder')
            self.folder.mkdir(parents=True, exist_ok=True)
            for job in VERSIONS:
                shutil.copyfile(CONFIGS / f'{job}.yaml', self.folder / f'{job}-unchanged.yaml')
            append(path, {**setup, 'environment': ENVIRONMENT, 'set': settings(ENVIRONMENT),
                          'logs_of': 'finished',
                          'jobs': {job: JOBS[job].about for job in VERSIONS}})
        setup = read_records(path)[0]
        for name, value in given.items():
            if setup[name] != value:
                raise RuntimeError(f'{self.folder} was started with --{name} {setup[name]}; '
                                   'omit the option to resume it')
        return setup

    @property
    def is_published(self) -> bool:
        return self.folder.parent == CAMPAIGNS

    @contextlib.contextmanager
    def cluster(self, name: str, case: Record, seen: Record) -> Iterator[JobCluster]:
        """A new cluster with its own servers. Afterwards, `seen` has the machine's load."""
        work = self.work / name
        with contextlib.ExitStack() as stack:
            start, cpu_s = time.monotonic(), other_cpu_s()
            stack.callback(lambda: seen.update(
                wall_s=round(time.monotonic() - start, 1),
                other_cores=round((other_cpu_s() - cpu_s) / (time.monotonic() - start), 2)))
            for part in ('tmp', 'zookeeper', 'default.etcd'):
                stack.callback(shutil.rmtree, work / part, ignore_errors=True)
            far_host = stack.enter_context(two_hosts(case['tcp_retries'])) \
                if 'tcp_retries' in case else None
            job = case['job']
            services = stack.enter_context(contextlib.closing(Services(self.flinks[job], work)))
            cluster = stack.enter_context(contextlib.closing(JobCluster(
                job, case.get('size', self.setup['size']),
                read_config(self.folder / case.get('config', f'{job}-unchanged.yaml')), work,
                services)))
            if far_host:
                cluster.far_host, cluster.far_worker = far_host, case['failure']['worker']
            yield cluster

    def prepare(self, job: str) -> Record:
        """Installs and compiles, and writes the class data archives that boot_s relies on."""
        flink = self.flinks[job]
        print(f'Flink {flink.version} runs {flink.jar}', flush=True)
        if not all(flink.class_data(role).exists() for role in ROLES):
            with self.cluster(f'class-data-{job}', {'job': job, 'size': 0.01}, {}) as cluster:
                cluster.dump_classes = True
                JobRun(cluster).run()
                cluster.dump()
        return {}

    def record(self, job: str) -> Record:
        """Runs a job without a fault, and imports its archive."""
        seen = {'job': job, 'flink': VERSIONS[job]}
        archive = self.work / job / f'{job}.json'
        with self.cluster(job, {'job': job}, seen) as cluster:
            result = JobRun(cluster).run()
            if result['outcome'] != 'finished':
                raise RuntimeError(f'{job} is not correct without a fault: {result}; '
                                   f'see {cluster.work}')
            shutil.copyfile(cluster.archive(), archive)
        scenario = self.folder / f'{job}.yaml'
        scenario.unlink(missing_ok=True)  # from an interrupted recording
        self.recoup.call('import', archive, '--splits', JOBS[job].splits, '-o', scenario.name)
        scenario.write_text(SPDX + scenario.read_text(encoding='utf-8'), encoding='utf-8')
        print(f'Recorded {job}: {result["duration_s"]} s', flush=True)
        if self.is_published and result['duration_s'] < MINIMUM_S:
            print(f'Warning: {job} takes less than {MINIMUM_S} s on this machine. For longer '
                  'jobs, start a new campaign with a larger --size.', flush=True)
        return seen | result

    def recorded(self) -> dict[str, float]:
        return {one['job']: one['duration_s']
                for one in read_records(self.folder / 'fault-free.jsonl')}

    def predict(self) -> None:
        """Stores all advice and predictions in one step, so that one model makes them all."""
        recoup, lines, total_s = self.recoup, [], 0.0
        model = {'version': ', '.join(recoup.call('--version').splitlines()[:3]),
                 'sha256': hashlib.sha256(recoup.binary.read_bytes()).hexdigest()}
        for job in VERSIONS:
            recoup.advise(job)
        for case in draw_cases(self.setup['seed'], self.recorded())[:self.setup['runs']]:
            predicted = recoup.predict(case)
            total_s += case['fault_free_s'] + predicted['delay_s']['mean']
            lines.append(stamped({**case, 'recoup': model, 'predicted': predicted,
                                  'options': read_config(self.folder / case['config'])}))
        partial = self.folder / 'predictions.partial'
        partial.write_text(''.join(lines), encoding='utf-8')
        partial.rename(self.folder / 'predictions.jsonl')
        print(f'Stored {len(lines)} predictions. The jobs should take {total_s / 60:.0f} min, '
              'without the start of each cluster.', flush=True)

    def run(self, case: Record) -> Record:
        """Makes a run and stores it, whatever happens. No run is ever started twice."""
        name = f'run-{case["run"]}'
        seen: Record = {'run': case['run'], 'outcome': 'harness-error'}
        error: str | None = 'interrupted'
        try:
            if not (self.work / name).exists():  # otherwise the harness was killed in this run
                with self.cluster(name, case, seen) as cluster:
                    seen |= JobRun(cluster).run(case['failure'], self.setup['environment'])
                    error = None
        except Exception as cause:  # one broken run must not end an unattended campaign
            traceback.print_exc()
            error = repr(cause).replace(str(install.BUILD), 'build/flink')
        finally:
            append(self.folder / 'runs.jsonl', seen | ({'error': error} if error else {}))
        print(f'Run {case["run"]} of {self.setup["runs"]} ({case["job"]}, {case["flink"]}, '
              f'{case["failure"]["type"]}, {targets.SETTINGS[case["advised"]]}): '
              f'{seen["outcome"]}; predicted {case["predicted"]["outcomes"]}', flush=True)
        return seen

    def complete(self) -> None:
        """Does what is not stored yet."""
        list(in_processes(self.prepare, list(VERSIONS)))
        for seen in in_processes(self.record, sorted(VERSIONS.keys() - self.recorded().keys())):
            append(self.folder / 'fault-free.jsonl', seen)
        if not (self.folder / 'predictions.jsonl').exists():
            self.predict()
        done, errors = {seen['run'] for seen in read_records(self.folder / 'runs.jsonl')}, 0
        cases = read_records(self.folder / 'predictions.jsonl')
        for seen in in_processes(self.run, [case for case in cases if case['run'] not in done]):
            errors = errors + 1 if seen['outcome'] == 'harness-error' else 0
            if errors == ERRORS_IN_A_ROW:
                raise RuntimeError(f'{errors} harness errors in a row; see {self.work}, fix the '
                                   'cause and repeat the command')
        print(targets.summary(targets.read(self.folder)))

    def advance(self) -> None:
        """Continues the campaign to its end."""
        print(f'The logs are in {self.work}', flush=True)
        with (self.folder / 'setup.jsonl').open('rb') as guard:
            try:
                fcntl.flock(guard, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise RuntimeError(f'{self.folder} is in use by another process') from None
            self.complete()
