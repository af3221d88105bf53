# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a SQL or DataStream job on a new cluster, optionally with a failure."""
from __future__ import annotations

import pathlib
import signal
import time
from collections.abc import Sequence

from attempts import ENDS, JobHistory
from blind import Record
from cluster import Process, Processes, now_ms
from hosts import FAR, FarHost
from jobs import JOBS, check_output, write_input
from observe import RECOVERY_TIMEOUT, EventLog
from plan import Plan, seconds
from services import START_LIMIT_S, Services

POLL_S = 0.02
HANG_S = 45  # beyond the recovery timeout, in state RUNNING without a scheduled or running subtask
LIMIT_S = 600  # longer than the job, Flink's slot request timeout and the longest restart delay
ADDRESSES = ('high-availability.storageDir', 'high-availability.zookeeper.quorum',
             'kubernetes.cluster-id')
ROLES = ('master', 'worker', 'client')


class JobCluster(Processes):
    """A session cluster with high availability and a local folder, and the client of one job."""

    def __init__(self, job: str, size: float, config: dict[str, str], work: pathlib.Path,
                 services: Services) -> None:
        self.program = JOBS[job]
        values = {'cluster.workers': str(self.program.workers), 'master.standby': 'false',
                  'cluster.slots': config['taskmanager.numberOfTaskSlots'],
                  'ha': config['high-availability.type'], 'storage.profile': 'posix'}
        super().__init__(Plan(work, {}, config, (), values), work, services)
        self.far_host: FarHost | None = None
        self.far_worker = 0  # the index of the TaskManager on that host
        self.dump_classes = False
        self.config |= {'high-availability.storageDir': f'file://{work}/ha',
                        'jobmanager.archive.fs.dir': f'file://{work}/archive',
                        'taskmanager.memory.managed.size': '256m',
                        'taskmanager.memory.network.min': '128m',
                        'taskmanager.memory.network.max': '128m',
                        'taskmanager.load-balance.mode': 'NONE'}
        self.config |= {key: value for key, value in config.items() if key not in ADDRESSES}
        self.libraries.clear()  # the client uploads the job's jar
        tables, self.expected = self.program.data(size)
        write_input(work / 'input', tables, self.program.splits)

    def jvm_options(self, name: str) -> list[str]:
        archive = self.flink.class_data(name.partition('-')[0])
        option = 'ArchiveClassesAtExit' if self.dump_classes else 'SharedArchiveFile'
        return [*super().jvm_options(name), f'-XX:{option}={archive}', '-Xlog:disable', '-Xms256m',
                '-Dlog4j.shutdownHookEnabled=false']  # otherwise the log ends at SIGTERM

    def write_configuration(self) -> None:
        """Also starts the client, which prepares the job while the cluster starts."""
        super().write_configuration()
        self.client = self.java(
            'client', 'org.apache.flink.client.cli.CliFrontend', 'run', '-d', '-c',
            f'recoup.flink.{self.program.main}', str(self.flink.jar), self.program.argument,
            f'file://{self.work}/input', f'file://{self.work}/output', heap_mb=384)

    def start_worker(self, *arguments: str, wrapper: Sequence[str] = ()) -> None:
        if self.far_host and len(self.workers) == self.far_worker:
            arguments += (f'-Dtaskmanager.host={FAR}', f'-Dtaskmanager.bind-host={FAR}')
            wrapper = self.far_host.wrapper
        super().start_worker(*arguments, wrapper=wrapper)

    def submit(self) -> None:
        assert self.client.popen.stdin is not None
        self.client.popen.stdin.close()

    def dump(self) -> None:
        """Lets one JVM of each kind exit normally, which writes its class data archive."""
        for process in (self.workers[0], self.masters[0]):
            process.send(signal.SIGTERM)
        for process in (self.client, self.workers[0], self.masters[0]):
            process.popen.wait(START_LIMIT_S)

    def archive(self) -> pathlib.Path:
        """Waits for the history server archive of the finished job."""
        job = self.rest(self.masters[0], '/jobs')['jobs'][0]['id']

        def written() -> list[pathlib.Path]:
            return [path for path in (self.work / 'archive').rglob(job)
                    if path.is_file() and path.read_bytes().endswith(b'}]}')]

        self.services.await_ready('The archiver', lambda: bool(written()))
        return written()[0]


class Platform:
    """Injects a failure, and replaces each process that ends, as a container platform does."""

    def __init__(self, cluster: JobCluster, history: JobHistory, environment: Record) -> None:
        self.cluster, self.history, self.environment = cluster, history, environment

    def inject(self, failure: Record) -> None:
        cluster, kind = self.cluster, failure['type']
        master, worker = cluster.masters[0], cluster.workers[failure['worker']]
        if kind == 'paused':
            master.send(signal.SIGSTOP)
            cluster.later(self.environment['pause_s'], lambda: self.resume(master))
        elif kind == 'node-lost':
            self.lose_node(master, worker)
        elif kind == 'worker-node-lost':
            assert cluster.far_host is not None
            cluster.far_host.vanish()
            self.lose_node(worker)
        elif kind in ('killed', 'worker-lost'):
            process = master if kind == 'killed' else worker
            process.send(signal.SIGKILL)
            # Its attempts end now. Waiting for the exit would add a tenth of a second to each.
            self.replace(process, self.environment['master_restart_s'],
                         self.environment['worker_restart_s'])
        else:
            for process in {'stopped': [master], 'drained': [master, worker]}[kind]:
                process.send(signal.SIGTERM)
                cluster.later(self.environment['grace_s'], process.end)

    def resume(self, master: Process) -> None:
        master.send(signal.SIGCONT)
        self.history.changed_ms = now_ms()  # the pause is not a hang

    def lose_node(self, *processes: Process) -> None:
        """Stops the processes without ending them, because an exit would close connections."""
        heartbeat_s = seconds(self.cluster.config.get('heartbeat.timeout', '50 s'))
        for process in processes:
            process.send(signal.SIGSTOP)
            self.replace(process, self.environment['master_replace_s'],
                         heartbeat_s + self.environment['worker_restart_s'])

    def replace(self, process: Process, master_after_s: float, worker_after_s: float) -> None:
        self.history.exited(process.name, now_ms())
        if process in self.cluster.workers:
            self.cluster.later(worker_after_s, self.cluster.start_worker)
        else:
            self.cluster.later(master_after_s, self.cluster.start_master)

    def replace_ended(self) -> None:
        for process in (*self.cluster.masters, *self.cluster.workers):
            if not process.alive and process.name not in self.history.exits_ms:
                self.replace(process, self.environment['master_restart_s'],
                             self.environment['worker_restart_s'])


class JobRun:
    """One run. Times are in seconds since the first deployment."""

    def __init__(self, cluster: JobCluster) -> None:
        self.cluster, self.history = cluster, JobHistory()
        timeout = cluster.config.get(RECOVERY_TIMEOUT.removeprefix('config.'), '30 s')
        self.hang_ms = 1000 * (seconds(timeout) + HANG_S)

    def follow(self) -> None:
        time.sleep(POLL_S)
        for line in self.cluster.new_lines():
            self.history.read(line.at_ms, line.process, line.logger, line.text)

    def seconds(self, at_ms: int) -> float:
        return (at_ms - self.history.started_ms) / 1000

    def is_over(self) -> bool:
        history = self.history
        return (history.state in ENDS or self.seconds(now_ms()) > LIMIT_S
                or (history.state == 'RUNNING' and not history.active
                    and now_ms() - history.changed_ms > self.hang_ms))

    def await_start(self) -> None:
        limit = time.monotonic() + START_LIMIT_S
        while not self.history.started_ms:
            if self.cluster.client.popen.poll() or self.history.state in ENDS \
                    or time.monotonic() > limit:
                raise RuntimeError(f'the job did not start; see {self.cluster.work / "log"}')
            self.follow()

    def await_end(self, failure: Record | None, environment: Record | None) -> Record:
        """Returns the time of the failure, which is absent if the job ended before it."""
        platform = Platform(self.cluster, self.history, environment) if environment else None
        found: Record = {}
        while not self.is_over():
            if platform and failure and not found and self.seconds(now_ms()) >= failure['at_s']:
                found['failure_s'] = self.seconds(now_ms())
                platform.inject(failure)
            self.follow()
            if platform:
                platform.replace_ended()
            elif not all(one.alive for one in (*self.cluster.masters, *self.cluster.workers)):
                raise RuntimeError(f'a process exited; see {self.cluster.work / "log"}')
        return found

    def run(self, failure: Record | None = None, environment: Record | None = None) -> Record:
        """Returns the observation. The caller closes the cluster."""
        cluster, history = self.cluster, self.history
        cluster.start()
        cluster.submit()
        log = EventLog(cluster, cluster.work / 'events', POLL_S)
        log.start()
        try:
            self.await_start()
            found = self.await_end(failure, environment)
        finally:
            sizes = log.sizes()
        rows = check_output(cluster.work / 'output', cluster.expected)
        outcome = history.state.lower() if history.state in ENDS else 'hung'
        if outcome == 'finished' and (rows['missing'] or rows['extra']):
            outcome = 'wrong-output'
        return {'outcome': outcome, 'state': history.state, **found,
                'duration_s': self.seconds(history.changed_ms), **history.work(),
                'log_bytes': sizes['bytes'], 'rows': rows,
                'exits_s': {name: self.seconds(at_ms) for name, at_ms in history.exits_ms.items()}}
