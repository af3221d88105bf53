#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the probes of probes.md on real Flink, and appends the results to probes.json.

    probes.py [NAME...]

Without a name, each probe runs once. A name may be repeated. The logs stay in build/flink/probes.
"""
import collections
import concurrent.futures
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import secrets
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

import install
from cluster import Line, Process, Processes, now_ms
from plan import Plan
from services import JVM_OPTIONS, START_LIMIT_S, Services, free_port

Result = dict[str, Any]
RESULTS = install.HERE / 'probes.json'
JOB_CLASS = 'recoup.flink.ProbeJob'
ROWS = 6000
CLUSTERS = 8  # at a time; their tasks sleep
LIMIT_S = 180
STARTING = threading.Semaphore(2)  # a start needs a whole processor
STORING, STOPPING = threading.Lock(), threading.Event()
CONFIG = {
    'execution.runtime-mode': 'BATCH', 'execution.batch.job-recovery.enabled': 'true',
    'parallelism.default': '1',
    'execution.batch.adaptive.auto-parallelism.enabled': 'false',
    'cluster.registration.initial-timeout': '10 s', 'jobmanager.memory.process.size': '1g',
    # TaskManagers keep their partitions only if the heartbeat times out before the session.
    'heartbeat.interval': '2 s', 'heartbeat.timeout': '14 s',
    'high-availability.zookeeper.client.session-timeout': '20 s', 'pekko.ask.timeout': '30 s',
    'restart-strategy.type': 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '10',
    'restart-strategy.fixed-delay.delay': '2 s', 'taskmanager.memory.managed.size': '256m'}
DEPLOYED = r'Deploying (.*) \(\d+/\d+\) \(attempt #\d+\) .* to (worker-\d+)'
ENDED = r'Job .* switched from state \w+ to (FINISHED|FAILED|CANCELED)'


@dataclasses.dataclass(frozen=True)
class Probe:
    """A kind of job, and a fault that follows the `count`th log line that matches `after`."""

    job: str
    victim: str = ''  # jobmanager, or a TaskManager that is busy or idle
    after: str = ''
    count: int = 1
    wait_s: float = 3
    flink: str = '2.3.0'
    application: bool = False
    fixed_id: bool = False
    snapshot_pause: str = '0 s'
    stall_s: float | None = None  # the fault is SIGTERM; the storage stalls for so long after it


def all_probes() -> dict[str, Probe]:
    probes = {job: Probe(job, 'idle', 'First row', wait_s=20)
              for job in ('join', 'unhinted', 'sort')}
    for flink, suffix in (('2.3.0', ''), ('1.20.5', '-1.20')):
        for name in ('constant', 'timed', 'timed-fixed-id'):
            probes[name + suffix] = Probe(
                name.partition('-')[0], 'jobmanager', 'Source.* RUNNING to FINISHED', 4,
                flink=flink, application=True, fixed_id=name.endswith('id'))
    committed = '.*Committer.* RUNNING to FINISHED'
    for fault, victim in (('loss', 'busy'), ('crash', 'jobmanager')):
        for job in ('plain', 'compact'):
            probes[f'{job}-{fault}'] = Probe(job, victim, 'format.* RUNNING to FINISHED', 4)
        probes[f'commit-{fault}'] = Probe('slow-compact', victim, committed, 4)
    for name in ('plain-crash', 'compact-crash'):
        probes[f'{name}-default-pause'] = dataclasses.replace(probes[name], snapshot_pause='3 min')
    probes['commit-crash-at-once'] = Probe('slow-compact', 'jobmanager', committed, 4, wait_s=0)
    for flink, suffix in (('2.3.0', ''), ('1.20.5', '-1.20')):
        for stall_s in (0, 2, 60):
            probes[f'stop-stall-{stall_s}s{suffix}'] = Probe(
                'plain', 'jobmanager', 'format.* RUNNING to FINISHED', 4, wait_s=2, flink=flink,
                stall_s=stall_s)
    return probes | {job: Probe(job) for job in ('plain', 'compact', 'cost')}


class ProbeCluster(Processes):
    """Four slots: two TaskManagers in session mode, or one in application mode."""

    def __init__(self, probe: Probe, work: pathlib.Path, services: Services) -> None:
        values = {'ha': 'zookeeper', 'storage.profile': 'local', 'master.standby': 'false',
                  'cluster.workers': '2', 'cluster.slots': '4' if probe.application else '2'}
        super().__init__(Plan(work, {}, {}, (), values), work, services)
        self.probe, self.output = probe, work / 'output'
        self.lines: list[Line] = []
        self.config |= {**CONFIG, 'high-availability.storageDir': f'file://{work}/ha',
                        'jobmanager.archive.fs.dir': f'file://{work}/archive',
                        'execution.batch.job-recovery.snapshot.min-pause': probe.snapshot_pause}
        if probe.fixed_id:
            self.config['$internal.pipeline.job-id'] = secrets.token_hex(16)
        self.stall = work / 'stall'
        if probe.stall_s is not None:
            self.config['high-availability.storageDir'] = f'store://{work}/ha'

    def jvm_options(self, name: str) -> list[str]:
        return [*super().jvm_options(name), f'-Drecoup.store.stall={self.stall}',
                '-Dlog4j.shutdownHookEnabled=false']  # otherwise the log ends at SIGTERM

    def start(self) -> None:
        if not self.probe.application:
            super().start()
            return
        self.connect_services()
        self.write_configuration()
        self.start_master()
        self.start_worker()
        self.await_lines(DEPLOYED)

    def start_master(self) -> Process:
        if not self.probe.application:
            return super().start_master()
        name = f'master-{len(self.masters) + 1}'
        self.masters.append(self.spawn(
            name, [str(self.flink.home / 'bin' / 'standalone-job.sh'), 'start-foreground',
                   f'-Drest.bind-port={free_port()}', '--job-classname', JOB_CLASS,
                   self.probe.job, str(self.output)],
            JAVA_TOOL_OPTIONS=' '.join(JVM_OPTIONS), JVM_ARGS=' '.join(self.jvm_options(name)),
            HADOOP_CLASSPATH=':'.join(self.libraries), FLINK_LOG_DIR=str(self.work / 'log'),
            FLINK_PID_DIR=str(self.work / 'tmp')))
        return self.masters[-1]

    def submit_job(self, kind: str) -> None:
        client = self.java('client', 'org.apache.flink.client.cli.CliFrontend', 'run', '-d', '-c',
                           JOB_CLASS, str(self.flink.jar), kind, str(self.output), heap_mb=384)
        if 'JobID' not in client.popen.communicate(timeout=START_LIMIT_S)[0]:
            raise RuntimeError('the job was not accepted')

    def find(self, pattern: str, process: str = '') -> list[tuple[Line, re.Match[str]]]:
        """The log lines so far that match. Only JobManagers and the job itself are heard."""
        self.lines += [line for line in self.new_lines()
                       if line.process.startswith('master') or line.logger == 'ProbeJob']
        return [(line, found) for line in self.lines
                if line.process.startswith(process) and (found := re.match(pattern, line.text))]

    def wait(self, condition: Callable[[], object], what: str) -> None:
        limit = time.monotonic() + LIMIT_S
        while not condition():
            if STOPPING.wait(0.1) or time.monotonic() > limit:
                raise RuntimeError(f'gave up waiting for {what}')

    def await_lines(self, pattern: str, count: int = 1) -> Line:
        self.wait(lambda: len(self.find(pattern)) >= count, pattern)
        return self.find(pattern)[count - 1][0]

    def archives(self) -> list[pathlib.Path]:
        return [path for path in (self.work / 'archive').rglob('*') if path.is_file()
                and path.parent.name in ('archive', 'jobs') and path.read_bytes().endswith(b']}')]

    def written_bytes(self) -> int:
        """What the TaskManagers have passed to write calls."""
        return sum(int(pathlib.Path(f'/proc/{worker.popen.pid}/io').read_text().split()[3])
                   for worker in self.workers)


def count_rows(output: pathlib.Path) -> Result:
    files = [path for path in output.rglob('*') if path.is_file()]
    visible = [path for path in files if not path.name.startswith('.')]
    ids = [line[:line.index(b',')] for path in visible for line in path.read_bytes().splitlines()]
    return {'duplicate': len(ids) - len(set(ids)), 'missing': ROWS - len(set(ids)),
            'files': len(visible), 'hidden_files': len(files) - len(visible)}


def inject(cluster: ProbeCluster) -> tuple[int, Result]:
    """Kills a process and starts its replacement. Returns when, and the state at that time."""
    probe = cluster.probe
    cluster.await_lines(probe.after, probe.count)
    time.sleep(probe.wait_s)
    busy = cluster.find(DEPLOYED)[-1][1][2]
    if probe.victim == 'busy':  # later deployments may be committers that have finished
        busy = cluster.find(DEPLOYED.replace('(.*)', '((?:format|.*CompactorO).*)'))[-1][1][2]
    victim = cluster.masters[0] if probe.victim == 'jobmanager' else next(
        worker for worker in cluster.workers if (worker.name == busy) == (probe.victim == 'busy'))
    at_ms = now_ms()
    victim.send(signal.SIGKILL)
    victim.popen.wait()
    finished = cluster.find(r'(.*) \(\d+/\d+\) .* RUNNING to FINISHED')
    state = {'killed': victim.name,
             'finished': collections.Counter(head(found[1]) for _, found in finished),
             'source_rows_on_it': sum(int(found[1]) for _, found
                                      in cluster.find(r'Produced (\d+)', victim.name))}
    if cluster.output.exists():
        state['committed_rows'] = ROWS - count_rows(cluster.output)['missing']
    if probe.victim == 'jobmanager':
        cluster.start_master()
    else:
        cluster.start_worker()
    return at_ms, state


def terminate(cluster: ProbeCluster) -> Result:
    """Stalls the storage after the sources, and later sends SIGTERM to the JobManager."""
    probe, master = cluster.probe, cluster.masters[0]
    assert probe.stall_s is not None
    cluster.await_lines('Source.* RUNNING to FINISHED', 4)
    time.sleep(3)  # their events are flushed
    if probe.stall_s > 0:
        cluster.stall.touch()
    cluster.await_lines(probe.after, probe.count)
    time.sleep(probe.wait_s)
    load, at_ms = os.getloadavg()[0], now_ms()
    master.send(signal.SIGTERM)
    with contextlib.suppress(subprocess.TimeoutExpired):
        master.popen.wait(probe.stall_s)
    cluster.stall.unlink(missing_ok=True)
    code = master.popen.wait(LIMIT_S)
    exit_s = (now_ms() - at_ms) / 1000
    cluster.start_master()
    return {'load': round(load, 1), 'exit_code': code, 'exit_s': exit_s}


def head(vertex: str) -> str:
    return vertex.partition(' -> ')[0]


def reader_times(cluster: ProbeCluster, killed_ms: int) -> Result:
    """When each event first happened to the SQL subtask, in seconds from the kill."""
    events = {'running_s': '.*Writer.* INITIALIZING to RUNNING', 'first_row_s': 'First row',
              'failed_s': '.*Writer.* RUNNING to FAILED', 'finished_s': '.*Writer.* to FINISHED'}
    return {name: (found[0][0].at_ms - killed_ms) / 1000 for name, pattern in events.items()
            if (found := cluster.find(pattern))}


def root_causes(cluster: ProbeCluster) -> collections.Counter[str]:
    """The innermost exception of each failed attempt."""
    text = ''.join(master.log.read_text('utf-8', 'replace') for master in cluster.masters)
    traces = re.findall(r' to FAILED on [^\n]*\n(.*?)^\d{13} ', text, re.S | re.M)
    return collections.Counter(
        name for trace in traces
        for name in re.findall(r'^(?:Caused by: )?[\w.]+\.([\w$]+)', trace, re.M)[-1:])


def fault_run(cluster: ProbeCluster, result: Result) -> None:
    probe = cluster.probe
    with STARTING:
        cluster.start()
        if not probe.application:
            cluster.submit_job(probe.job)
    if probe.stall_s is not None:
        result['at_fault'] = terminate(cluster)
    elif probe.victim:
        killed_ms, result['at_fault'] = inject(cluster)
    end = cluster.await_lines(ENDED)
    result |= {'state': cluster.find(ENDED)[0][1][1], 'failures': root_causes(cluster),
               'duration_s': (end.at_ms - cluster.await_lines(DEPLOYED).at_ms) / 1000,
               'deployments': [collections.Counter(head(found[1]) for _, found
                                                   in cluster.find(DEPLOYED, master.name))
                               for master in cluster.masters]}
    if probe.victim == 'idle':
        result['reader'] = reader_times(cluster, killed_ms)
    else:
        result['output'] = count_rows(cluster.output)
    if probe.application:
        result['job_ids'] = [found[1] for _, found in cluster.find(
            r'Job .* \((\w+)\) switched from state CREATED to RUNNING')]
        cluster.wait(lambda: not cluster.masters[-1].alive, 'the end of the application')
    cluster.wait(cluster.archives, 'the archive')
    result['archived_jobs'] = len(cluster.archives())


def cost_run(cluster: ProbeCluster, result: Result) -> None:
    """Alternates the two jobs with large files on one cluster."""
    cluster.start()
    result['jobs'] = []
    for number, kind in enumerate(('large', 'large-compact') * 4, 1):
        before = cluster.written_bytes()
        cluster.submit_job(kind)
        end = cluster.await_lines(ENDED, number)
        start = cluster.await_lines('Job .* from state CREATED to RUNNING', number)
        result['jobs'].append({'job': kind, 'duration_s': (end.at_ms - start.at_ms) / 1000,
                               'written_mb': round((cluster.written_bytes() - before) / 1e6),
                               **count_rows(cluster.output)})
        shutil.rmtree(cluster.output)


def run(name: str, probe: Probe, services: Services) -> None:
    """Makes one run and stores it, also if it is incomplete."""
    if STOPPING.is_set():
        return
    folder = f'{name}-{secrets.token_hex(2)}'
    result: Result = {'probe': name, 'flink': probe.flink, 'folder': folder}
    work = install.BUILD / 'probes' / folder
    with contextlib.closing(ProbeCluster(probe, work, services)) as cluster:
        try:
            (cost_run if name == 'cost' else fault_run)(cluster, result)
        except RuntimeError as error:
            result['incomplete'] = str(error)
    shutil.rmtree(work / 'tmp')
    with STORING:
        stored = json.loads(RESULTS.read_text('utf-8')) if RESULTS.exists() else []
        lines = ',\n'.join(map(json.dumps, [*stored, result]))
        RESULTS.write_text(f'[\n{lines}\n]\n', 'utf-8')
        print(json.dumps(result), flush=True)


def main(arguments: list[str]) -> None:
    probes = all_probes()
    names = arguments or list(probes)
    if set(names) - set(probes):
        sys.exit(f'{__doc__}\nNames: {" ".join(probes)}')
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: STOPPING.set())
    with contextlib.ExitStack() as stack:
        services = {}
        for version in {probes[name].flink for name in names}:
            flink = install.Flink(version)
            folder = flink.jar.parent / f'probe-services-{secrets.token_hex(2)}'
            folder.mkdir()
            services[version] = stack.enter_context(contextlib.closing(Services(flink, folder)))
            services[version].zookeeper()

        def run_named(name: str) -> None:
            run(name, probes[name], services[probes[name].flink])

        with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as pool:
            list(pool.map(run_named, [name for name in names if name != 'cost']))
        for _ in range(names.count('cost')):  # needs an idle machine
            run_named('cost')


if __name__ == '__main__':
    main(sys.argv[1:])
