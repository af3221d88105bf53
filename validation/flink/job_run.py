# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a SQL or DataStream job on a new cluster, optionally with failures."""
import pathlib
import signal
import threading
import time
from collections.abc import Sequence

from attempts import ENDS, JobHistory
from blind import Record
from cluster import Process, Processes, now_ms
from jobs import JOBS, check_output
from observe import RECOVERY_TIMEOUT, EventLog
from plan import Plan, seconds
from services import START_LIMIT_S, Services
from volume import Volume

POLL_S = 0.1
HANG_S = 45  # beyond the recovery timeout, in state RUNNING without a scheduled or running subtask
SUSPENDED_S = 120  # twice the longest session and the start of another JobManager
LIMIT_S = 2400  # a job that starts over twice still ends within it
ADDRESSES = ('high-availability.storageDir', 'high-availability.zookeeper.quorum',
             'kubernetes.cluster-id')
ROLES = ('master', 'worker', 'client')
WARM_UP_SIZE, WARM_UP_SPLITS = 0, 12  # few rows
PARALLELISM_OPTIONS = ('parallelism.default',
                       'execution.batch.adaptive.auto-parallelism.max-parallelism')


class JobCluster(Processes):
    """A session cluster with high availability and a local folder, and the client of one job."""

    def __init__(self, job: str, size: float, config: dict[str, str], work: pathlib.Path,
                 services: Services) -> None:
        self.program = JOBS[job]
        values = {'cluster.workers': str(self.program.workers), 'master.standby': 'false',
                  'cluster.slots': config['taskmanager.numberOfTaskSlots'],
                  'ha': config['high-availability.type'], 'storage.profile': 'posix'}
        super().__init__(Plan(work, {}, config, (), values), work, services)
        self.size = size
        self.dump_classes = False
        self.output_file_system = 'file://'
        self.volume: Volume | None = None
        self.config |= {'high-availability.storageDir': f'file://{work}/ha',
                        'jobmanager.archive.fs.dir': f'file://{work}/archive',
                        'taskmanager.memory.managed.size': '256m',
                        'taskmanager.memory.network.min': '128m',
                        'taskmanager.memory.network.max': '128m',
                        'taskmanager.load-balance.mode': 'NONE'}
        self.config |= {key: value for key, value in config.items() if key not in ADDRESSES}
        self.libraries.clear()  # the client uploads the job's jar

    def jvm_options(self, name: str) -> list[str]:
        archive = self.flink.class_data(name.partition('-')[0])
        option = 'ArchiveClassesAtExit' if self.dump_classes else 'SharedArchiveFile'
        return [*super().jvm_options(name), f'-XX:{option}={archive}', '-Xlog:disable', '-Xms256m',
                '-Dlog4j.shutdownHookEnabled=false']  # otherwise the log ends at SIGTERM

    def start_client(self, folder: pathlib.Path, size: float, splits: int, *options: str) -> None:
        """Writes the input, and starts a client that prepares the job and waits for `submit`."""
        self.expected = self.program.write_input(folder / 'input', size, splits)
        self.output = folder / 'output'
        self.client = self.java(
            'client', 'org.apache.flink.client.cli.CliFrontend', 'run', '-d', *options, '-c',
            f'recoup.flink.{self.program.main}', str(self.flink.jar), self.program.argument,
            f'file://{folder}/input', f'{self.output_file_system}{self.output}', heap_mb=384)

    def submit(self) -> None:
        assert self.client.popen.stdin is not None
        self.client.popen.stdin.close()

    def warm_up(self) -> None:
        """Runs a small version of the job, so that the JVMs have loaded their classes."""
        slots = self.program.workers * self.plan.count('cluster.slots')
        self.start_client(self.work / 'warm-up', WARM_UP_SIZE, WARM_UP_SPLITS,
                          *(f'-D{option}={slots}' for option in PARALLELISM_OPTIONS))
        self.submit()
        if (outcome := JobRun(self).observe()['outcome']) != 'finished':
            raise RuntimeError(f'the warm-up ended as {outcome}; see {self.work / "log"}')
        self.client.popen.wait(START_LIMIT_S)
        self.processes.remove(self.client)
        self.archive().unlink()
        # A JobManager that crashed before the clean-up would leave this job to its successor.
        self.await_that(lambda: not self.event_files(), 'the clean-up of the warm-up')
        self.await_slots(self.masters[0], slots)
        self.new_lines()

    def start_job(self) -> None:
        self.start_client(self.work, self.size, self.program.splits)
        self.submit()

    def mount_volume(self) -> None:
        """Gives the high availability folder its own file system. Call it before `start`."""
        self.volume = Volume(self.work / 'ha')

    def close(self) -> None:
        if self.volume:
            self.volume.repair()  # a process that waits for a frozen file system cannot exit
        super().close()
        if self.volume:
            self.volume.close()

    def update_class_data(self) -> None:
        """Writes the class data archives if they are out of date. That uses up this cluster."""
        built = self.flink.jar.stat().st_mtime
        if all(path.exists() and path.stat().st_mtime > built
               for path in map(self.flink.class_data, ROLES)):
            return
        self.dump_classes = True
        self.start()
        self.warm_up()
        # A JVM writes its archive when it exits normally.
        for process in (self.workers[0], self.masters[0]):
            process.send(signal.SIGTERM)
        for process in (self.client, self.workers[0], self.masters[0]):
            process.popen.wait(START_LIMIT_S)

    def archive(self) -> pathlib.Path:
        """Waits for the history server archive of a finished job."""
        jobs = self.rest(self.masters[0], '/jobs')['jobs']
        return self.await_archive([job['id'] for job in jobs])


class Platform:
    """Injects failures, and replaces each process that ends, as a container platform does."""

    def __init__(self, cluster: JobCluster, history: JobHistory, environment: Record) -> None:
        self.cluster, self.history, self.environment = cluster, history, environment

    def inject(self, failure: Record) -> None:
        cluster, kind = self.cluster, failure['type']
        workers = [one for one in cluster.workers if one.name not in self.history.exits_ms]
        master, worker = cluster.masters[-1], workers[failure['worker'] % len(workers)]
        if kind in ('drained', 'stopped'):
            for process in (master, worker) if kind == 'drained' else (master,):
                process.send(signal.SIGTERM)
                cluster.later(self.environment['grace_s'], process.end)
        elif kind == 'paused':
            master.send(signal.SIGSTOP)
            cluster.later(failure['for_s'], lambda: master.send(signal.SIGCONT))
        elif kind == 'node-lost':
            self.lose_node(master, worker)
        elif kind in ('storage-full', 'storage-frozen'):
            assert cluster.volume
            (cluster.volume.fill if kind == 'storage-full' else cluster.volume.freeze)()
            cluster.later(failure['for_s'], cluster.volume.repair)
        else:
            process = {'killed': master, 'worker-lost': worker}[kind]
            process.send(signal.SIGKILL)
            # Its attempts end now. Waiting for the exit would add a tenth of a second to each.
            self.replace(process)

    def lose_node(self, master: Process, worker: Process) -> None:
        """A stopped process closes no connection, as on a node that has vanished."""
        for process in (master, worker):
            process.send(signal.SIGSTOP)
        heartbeat_s = seconds(self.cluster.config.get('heartbeat.timeout', '50 s'))
        self.replace(master, self.environment['master_replace_s'])
        self.replace(worker, heartbeat_s + self.environment['worker_restart_s'])

    def replace(self, process: Process, after_s: float | None = None) -> None:
        self.history.exited(process.name, now_ms())
        if process in self.cluster.workers:
            self.cluster.later(after_s or self.environment['worker_restart_s'],
                               self.cluster.start_worker)
        else:
            self.cluster.later(after_s or self.environment['master_restart_s'],
                               self.cluster.start_master)

    def replace_ended(self) -> None:
        for process in (*self.cluster.masters, *self.cluster.workers):
            if not process.alive and process.name not in self.history.exits_ms:
                self.replace(process)


class JobRun:
    """One run. Times are in seconds since the first deployment."""

    def __init__(self, cluster: JobCluster, cancelled: threading.Event | None = None) -> None:
        self.cluster, self.history = cluster, JobHistory()
        self.cancelled = cancelled or threading.Event()
        timeout = cluster.config.get(RECOVERY_TIMEOUT.removeprefix('config.'), '30 s')
        self.hang_ms = 1000 * (seconds(timeout) + HANG_S)

    def follow(self) -> None:
        if self.cancelled.wait(POLL_S):
            raise InterruptedError('interrupted')
        for line in self.cluster.new_lines():
            self.history.read(line.at_ms, line.process, line.logger, line.text)

    def seconds(self, at_ms: int) -> float:
        return (at_ms - self.history.started_ms) / 1000

    def is_over(self) -> bool:
        history = self.history
        patience_ms = {'RUNNING': self.hang_ms, 'SUSPENDED': 1000 * SUSPENDED_S}.get(history.state)
        return (history.state in ENDS or self.seconds(now_ms()) > LIMIT_S
                or (patience_ms is not None and not history.active
                    and now_ms() - history.changed_ms > patience_ms))

    def is_due(self, failure: Record) -> bool:
        if 'vertex' in failure:
            return bool(self.history.finished_share(failure['vertex']) >= failure['finished'])
        return bool(self.seconds(now_ms()) >= failure['at_s'])

    def await_start(self) -> None:
        limit = time.monotonic() + START_LIMIT_S
        while not self.history.started_ms:
            if self.cluster.client.popen.poll() or self.history.state in ENDS \
                    or time.monotonic() > limit:
                raise RuntimeError(f'the job did not start; see {self.cluster.work / "log"}')
            self.follow()

    def await_end(self, failures: Sequence[Record], environment: Record | None) -> Record:
        """Returns the outcome, and the times of the failures that came before the job's end."""
        cluster, history = self.cluster, self.history
        platform = Platform(cluster, history, environment) if environment else None
        injected_s: list[float] = []
        while not self.is_over():
            pending = failures[len(injected_s):]
            if platform and pending and self.is_due(pending[0]):
                injected_s.append(self.seconds(now_ms()))
                platform.inject(pending[0])
            self.follow()
            if platform:
                platform.replace_ended()
            elif not all(one.alive for one in (*cluster.masters, *cluster.workers)):
                raise RuntimeError(f'a process exited; see {cluster.work / "log"}')
        rows = check_output(cluster.output, cluster.expected)
        outcome = history.state.lower() if history.state in ENDS else 'hung'
        if outcome == 'finished' and (rows['missing'] or rows['extra']):
            outcome = 'wrong-output'
        return {'outcome': outcome, 'state': history.state, 'failures_s': injected_s,
                'duration_s': self.seconds(history.changed_ms), **history.work(), 'rows': rows,
                'exits_s': {name: self.seconds(at_ms) for name, at_ms in history.exits_ms.items()}}

    def observe(self, failures: Sequence[Record] = (), environment: Record | None = None) -> Record:
        """Follows the job that was submitted last to its end. The caller closes the cluster."""
        cluster = self.cluster
        # The folder holds hard links, so it must be on the file system of the event log.
        home = cluster.volume.folder if cluster.volume else cluster.work
        log = EventLog(cluster, home / f'events-{cluster.output.parent.name}', POLL_S)
        log.start()
        try:
            self.await_start()
            found = self.await_end(failures, environment)
        finally:
            sizes = log.sizes()
        return found | {'log_bytes': sizes['bytes']}
