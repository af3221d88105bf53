# SPDX-License-Identifier: GPL-3.0-or-later
"""Real Flink on 127.0.0.1: masters, workers and what elects the leader, with their logs.

Each process is ended by the handle with which it was started, never by name.
"""
import dataclasses
import glob
import json
import os
import pathlib
import random
import re
import secrets
import select
import shlex
import shutil
import signal
import subprocess
import time
import urllib.request
import zipfile
from collections.abc import Callable, Iterator
from typing import IO, Any

import install
from plan import Fault, Plan, size
from services import (JVM_OPTIONS, LOCAL, START_LIMIT_S, Services, answers, environment, fetch,
                      free_port)

# Without these, Flink's servers listen on all interfaces, also in a MiniCluster.
LOCAL_ADDRESSES = dict.fromkeys(
    ('jobmanager.rpc.address', 'jobmanager.bind-host', 'rest.address', 'rest.bind-address',
     'taskmanager.host', 'taskmanager.bind-host'), LOCAL)
TOGETHER = 6  # workers that start at a time: they share the processors
OPENED = ('java.lang', 'java.lang.reflect', 'java.io', 'java.net', 'java.nio', 'java.text',
          'java.time', 'java.util', 'java.util.concurrent', 'java.util.concurrent.atomic',
          'java.util.concurrent.locks', 'sun.nio.ch', 'sun.net.util')
LOGGING = '''\
rootLogger.level = INFO
rootLogger.appenderRef.file.ref = file
appender.file.name = file
appender.file.type = File
appender.file.fileName = ${sys:recoup.log}
appender.file.layout.type = PatternLayout
appender.file.layout.pattern = %d{UNIX_MILLIS} %c{1} %m%n
logger.worker.name = org.apache.flink.runtime.taskexecutor
logger.worker.level = DEBUG
logger.partitions.name = org.apache.flink.runtime.io.network.partition.ResultPartitionManager
logger.partitions.level = DEBUG
'''
# TaskManagers that Flink's scripts do not start want every part of their memory named.
WORKER_MEMORY = {'taskmanager.memory.task.heap.size': '128m',
                 'taskmanager.memory.task.off-heap.size': '0m',
                 'taskmanager.memory.framework.heap.size': '128m',
                 'taskmanager.memory.framework.off-heap.size': '64m',
                 'taskmanager.memory.framework.off-heap.batch-shuffle.size': '32m',
                 'taskmanager.memory.network.min': '64m', 'taskmanager.memory.network.max': '64m',
                 'taskmanager.memory.managed.size': '32m',
                 'taskmanager.memory.jvm-metaspace.size': '128m',
                 'taskmanager.memory.jvm-overhead.min': '64m',
                 'taskmanager.memory.jvm-overhead.max': '64m',
                 'taskmanager.network.sort-shuffle.min-buffers': '16'}


def now_ms() -> int:
    return time.time_ns() // 1_000_000


@dataclasses.dataclass(frozen=True, order=True)
class Line:
    """A line of a log: when, whose, by which class, what."""

    at_ms: int
    process: str
    logger: str
    text: str


class Process:
    """A Java process and its log."""

    def __init__(self, name: str, log: pathlib.Path, popen: subprocess.Popen[str]) -> None:
        self.name, self.log, self.popen = name, log, popen
        self.rest_port = 0
        self.wrapped = False  # the JVM is the only child of the process that was started
        self._stream: IO[str] | None = None
        self._rest = ''

    @property
    def alive(self) -> bool:
        return self.popen.poll() is None

    def send(self, number: signal.Signals) -> None:
        if not self.alive:
            return
        pid = self.popen.pid
        if self.wrapped and number != signal.SIGKILL:
            for child in pathlib.Path(f'/proc/{pid}/task/{pid}/children').read_bytes().split():
                os.kill(int(child), number)
        else:
            self.popen.send_signal(number)

    def end(self) -> None:
        self.send(signal.SIGCONT)
        self.send(signal.SIGKILL)
        self.popen.wait()

    def new_lines(self) -> Iterator[Line]:
        """Whole lines that were logged since the last call; stack traces have no time, and go."""
        if self._stream is None:
            if not self.log.exists():
                return
            self._stream = self.log.open(encoding='utf-8', errors='replace')
        *whole, self._rest = (self._rest + self._stream.read()).split('\n')
        for text in whole:
            found = re.match(r'(\d{13}) (\S+) (.*)', text)
            if found:
                yield Line(int(found[1]), self.name, found[2], found[3])


class Cluster:
    """What all kinds have in common: a folder, a configuration, Java processes."""

    def __init__(self, plan: Plan, work: pathlib.Path, services: Services) -> None:
        self.plan, self.work, self.services = plan, work, services
        self.flink = services.flink
        self.libraries = [str(self.flink.jar)]  # in addition to those of the distribution
        self.variables: dict[str, str] = {}
        self.processes: list[Process] = []
        shutil.rmtree(work, ignore_errors=True)
        for folder in ('conf', 'ha', 'log', 'tmp'):
            (work / folder).mkdir(parents=True)
        self.job = work / 'job.json'
        self.job.write_text(json.dumps(plan.job), encoding='utf-8')
        (work / 'conf' / 'log4j-console.properties').write_text(LOGGING, encoding='utf-8')
        self.config = {'taskmanager.numberOfTaskSlots': plan.values['cluster.slots'],
                       'io.tmp.dirs': str(work / 'tmp'), **plan.config,
                       'high-availability.storageDir': f'store://{work}/ha'}

    def start(self) -> None:
        """Starts everything and waits until it is ready for the job."""
        raise NotImplementedError

    def submit(self) -> None:
        """Hands over the job."""
        raise NotImplementedError

    def strike(self, fault: Fault) -> int:
        """Carries out a fault; returns when."""
        raise NotImplementedError

    def worker_names(self) -> list[str]:
        """What masters call the workers, in the order of their numbers."""
        raise NotImplementedError

    def write_configuration(self) -> None:
        lines = [f'{key}: {json.dumps(value)}\n' for key, value in sorted(self.config.items())]
        (self.work / 'conf' / 'config.yaml').write_text(''.join(lines), encoding='utf-8')

    def jvm_options(self, name: str) -> list[str]:
        """The options that the harness needs, without those of the Flink configuration."""
        return [*JVM_OPTIONS,
                *(f'--add-opens=java.base/{package}=ALL-UNNAMED' for package in OPENED),
                f'-Drecoup.log={self.work}/log/{name}.log', f'-Djava.io.tmpdir={self.work}/tmp',
                f'-Duser.home={self.work}',
                f'-Dlog4j.configurationFile={self.work}/conf/log4j-console.properties',
                *(f'-Drecoup.store.{key}={value}' for key, value in self.plan.store().items())]

    def java(self, name: str, main: str, *arguments: str, heap_mb: int) -> Process:
        """Starts a class with the configured JVM options, as Flink's scripts do."""
        role = {'master': 'jobmanager', 'worker': 'taskmanager'}.get(name.partition('-')[0], name)
        configured = ' '.join(self.config.get(f'env.java.opts.{key}', '') for key in ('all', role))
        return self.spawn(name, ['java', f'-Xmx{heap_mb}m', *self.jvm_options(name),
                                 *shlex.split(configured), '-cp',
                                 ':'.join([f'{self.flink.home}/lib/*', *self.libraries]), main,
                                 *arguments])

    def spawn(self, name: str, command: list[str], **more: str) -> Process:
        log = self.work / 'log' / f'{name}.log'
        variables = {**environment(self.work), 'FLINK_CONF_DIR': str(self.work / 'conf'),
                     **self.variables, **more}
        with log.with_suffix('.err').open('w', encoding='utf-8') as errors:
            popen = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                     stderr=errors, text=True, env=variables, cwd=self.work)
        process = Process(name, log, popen)
        self.processes.append(process)
        return process

    def await_that(self, condition: Callable[[], bool], what: str) -> None:
        """Waits until a condition holds, or a process that it may need has died."""
        limit = time.monotonic() + START_LIMIT_S
        while not condition():
            dead = next((one for one in self.processes if not one.alive), None)
            if dead or time.monotonic() > limit:
                why = f'{dead.name} has ended' if dead else f'{START_LIMIT_S} s were not enough'
                raise RuntimeError(f'{what} did not come: {why}; see {self.work / "log"}')
            time.sleep(0.1)

    def new_lines(self) -> list[Line]:
        return sorted(line for process in self.processes for line in process.new_lines())

    def event_files(self) -> list[pathlib.Path]:
        """The files of the job's event log that are there now."""
        return [pathlib.Path(path) for path
                in glob.glob(f'{self.work}/ha/**/job-events/*', recursive=True)]

    def close(self) -> None:
        for process in reversed(self.processes):
            process.end()


class OneProcess(Cluster):
    """Masters and workers in one process; a master fails by hand (OneProcess.java)."""

    def start(self) -> None:
        self.config |= {'rest.port': '0', 'rest.bind-port': '0', **LOCAL_ADDRESSES,
                        'taskmanager.memory.network.min': '96m',
                        'taskmanager.memory.network.max': '96m',
                        'taskmanager.network.sort-shuffle.min-buffers': '8',
                        'taskmanager.memory.framework.off-heap.batch-shuffle.size': '8m',
                        'taskmanager.memory.managed.size': '32m'}
        self.write_configuration()
        self.all = self.java('flink', 'recoup.flink.OneProcess', str(self.work / 'conf'),
                             str(self.job), self.plan.values['cluster.workers'],
                             self.plan.values['cluster.slots'], heap_mb=1024)
        self.expect('ready')
        self.await_that(lambda: not self.event_files(), 'the end of the run without work')
        self.names = [line.text.rpartition(' ')[2] for line in self.all.new_lines()
                      if line.text.startswith('Starting TaskManager with ResourceID')]

    def worker_names(self) -> list[str]:
        return self.names

    def expect(self, answer: str) -> None:
        assert self.all.popen.stdout is not None
        ready, _, _ = select.select([self.all.popen.stdout], [], [], START_LIMIT_S)
        line = self.all.popen.stdout.readline().rstrip('\n') if ready else 'nothing'
        if line != answer:
            raise RuntimeError(f'expected {answer!r}, the process said {line!r}; see '
                               f'{self.all.log.with_suffix(".err")}')

    def order(self, command: str) -> None:
        assert self.all.popen.stdin is not None
        print(command, file=self.all.popen.stdin, flush=True)
        self.expect(command)

    def submit(self) -> None:
        self.order('submit')

    def strike(self, fault: Fault) -> int:
        at_ms = now_ms()
        if fault.worker is not None:
            self.order(f'stop-worker {fault.worker}')
            return at_ms
        self.order('crash' if fault.kind == 'kill' else 'revoke')
        # Workers are told at once; the next master's own start takes next to no time here.
        time.sleep(sum(self.plan.wait_s(path) or 0 for path in ('ha.detect', 'master.start')))
        self.order('grant')
        return at_ms


class Processes(Cluster):
    """Each master and worker a process of its own."""

    def __init__(self, plan: Plan, work: pathlib.Path, services: Services) -> None:
        super().__init__(plan, work, services)
        self.id = f'recoup-{secrets.token_hex(4)}'
        self.masters: list[Process] = []
        self.workers: list[Process] = []
        self.exits: list[dict[str, float]] = []  # of the JobManagers that received a signal
        self.due: list[tuple[int, Callable[[], object]]] = []  # when, what
        slots = plan.values['cluster.slots']
        self.config |= {**LOCAL_ADDRESSES,
                        'taskmanager.cpu.cores': f'{slots}.0',
                        'pekko.startup-timeout': f'{START_LIMIT_S} s',
                        'web.exception-history-size': '1000',
                        'taskmanager.load-balance.mode': 'SLOTS', **WORKER_MEMORY}

    def connect_services(self) -> None:
        """Configures leader election and storage."""
        self.config |= {'high-availability.type': self.plan.election,
                        'high-availability.cluster-id': self.id,
                        'security.delegation.tokens.enabled': 'false'}
        if self.plan.election == 'kubernetes':
            self.config |= {**self.services.kubernetes, 'kubernetes.cluster-id': self.id}
            self.variables['KUBECONFIG'] = self.config['kubernetes.config.file']
        else:
            self.config |= self.services.zookeeper()
        if self.plan.storage_service == 's3':
            self.config |= self.services.s3
            self.variables['FLINK_PLUGINS_DIR'] = str(self.flink.s3_plugins)
        elif self.plan.storage_service == 'hdfs':
            self.config |= self.services.hdfs
            self.libraries.append(f'{install.hdfs_client()}/*')

    def start(self) -> None:
        self.connect_services()
        self.write_configuration()
        first = self.start_master()
        workers = self.plan.count('cluster.workers')
        if workers > TOGETHER:
            self.await_that(lambda: answers(first.rest_port), 'the master')
        for number in range(1, workers + 1):
            self.start_worker()
            if number % TOGETHER == 0 or number == workers:
                self.await_slots(first, number * self.plan.count('cluster.slots'))
        if self.plan.values['master.standby'] == 'true':
            standby = self.start_master()
            self.await_that(lambda: answers(standby.rest_port), 'the standby master')

    def await_slots(self, master: Process, slots: int) -> None:
        self.await_that(lambda: self.rest(master, '/overview').get('slots-available') == slots,
                        'the slots')

    def start_master(self) -> Process:
        rest, rpc = free_port(), free_port()
        name = f'master-{len(self.masters) + 1}'
        ports = [f'-Drest.port={rest}', f'-Drest.bind-port={rest}', f'-Djobmanager.rpc.port={rpc}']
        if self.plan.launcher == 'java':
            master = self.java(name, 'org.apache.flink.runtime.entrypoint'
                               '.StandaloneSessionClusterEntrypoint', '--configDir',
                               str(self.work / 'conf'), *ports, heap_mb=384)
        else:
            master = self.start_by_script(name, ports)
        master.rest_port = rest
        self.masters.append(master)
        return master

    def start_by_script(self, name: str, arguments: list[str]) -> Process:
        """Uses jobmanager.sh, optionally as process 1 of a PID namespace as in a container."""
        wrapper = ['unshare', '--pid', '--kill-child'] if self.plan.launcher == 'pid1' else []
        master = self.spawn(
            name, [*wrapper, str(self.flink.home / 'bin' / 'jobmanager.sh'), 'start-foreground',
                   '-D', 'jobmanager.memory.process.size=1g', *arguments],
            JVM_ARGS=' '.join(self.jvm_options(name)), HADOOP_CLASSPATH=':'.join(self.libraries),
            FLINK_LOG_DIR=str(self.work / 'log'), FLINK_PID_DIR=str(self.work / 'tmp'))
        master.wrapped = bool(wrapper)
        return master

    def worker_names(self) -> list[str]:
        return [worker.name for worker in self.workers]

    def start_worker(self) -> None:
        name = f'worker-{len(self.workers) + 1}'
        self.workers.append(self.java(
            name, 'org.apache.flink.runtime.taskexecutor.TaskManagerRunner', '--configDir',
            str(self.work / 'conf'), '-D', f'taskmanager.resource-id={name}', heap_mb=256))

    @staticmethod
    def rest(master: Process, path: str) -> dict[str, Any]:
        """What a master answers; nothing while it does not."""
        try:
            found: dict[str, Any] = json.loads(fetch(f'http://{LOCAL}:{master.rest_port}{path}'))
            return found
        except (OSError, ValueError):
            return {}

    def await_archive(self, jobs: list[str]) -> pathlib.Path:
        """Waits until the folder `archive` has the complete archive of one of these jobs."""
        def written() -> list[pathlib.Path]:
            return [path for job in jobs for path in (self.work / 'archive').rglob(job)
                    if path.is_file() and path.read_bytes().endswith(b'}]}')]

        self.services.await_ready('The archiver', lambda: bool(written()))
        return written()[0]

    def cancel(self, job: str) -> None:
        fetch(urllib.request.Request(f'http://{LOCAL}:{self.masters[-1].rest_port}/jobs/{job}',
                                     method='PATCH'))

    def submit(self) -> None:
        client = self.java('client', 'org.apache.flink.client.cli.CliFrontend', 'run', '-d', '-c',
                           'recoup.flink.ScenarioJob', str(self.jar()), str(self.job), heap_mb=128)
        output, _ = client.popen.communicate(timeout=START_LIMIT_S)
        if 'JobID' not in output:
            raise RuntimeError(f'the job was not accepted: {output}; see {client.log}')

    def jar(self) -> pathlib.Path:
        """The job's jar, filled up to the size that the scenario gives it."""
        jar = self.flink.jar
        if 'job.jar' not in self.plan.values:
            return jar
        filled = self.work / 'job.jar'
        shutil.copyfile(jar, filled)
        missing = size(self.plan.values['job.jar']) - jar.stat().st_size
        with zipfile.ZipFile(filled, 'a') as archive:
            archive.writestr('filling', random.Random(1).randbytes(max(0, missing)))
        return filled

    def leader(self) -> Process:
        """The master that leads: the last one alive that was granted leadership."""
        grants = [(int(line.split(' ', 1)[0]), index) for index, master in enumerate(self.masters)
                  if master.alive for line in master.log.read_text('utf-8', 'replace').split('\n')
                  if 'DefaultDispatcherRunner was granted leadership' in line]
        return self.masters[max(grants)[1]]

    def strike(self, fault: Fault) -> int:
        if fault.kind == 'restart':
            self.services.stop('zookeeper')
            self.later(fault.for_s, self.services.zookeeper)
            return now_ms()
        struck = self.leader() if fault.worker is None else self.workers[fault.worker]
        at_ms = now_ms()
        if fault.kind == 'freeze':
            struck.send(signal.SIGSTOP)
            self.later(fault.for_s, lambda: struck.send(signal.SIGCONT))
            return at_ms
        neighbours = [worker for worker in self.workers if worker.alive][:fault.node_workers]
        for process in (struck, *neighbours):
            process.send(signal.SIGKILL if fault.kind == 'kill' else signal.SIGTERM)
        for process in (struck, *neighbours):
            if fault.kind != 'kill':
                self.later(fault.grace_s, process.end)
            self.replace(process, at_ms)
        return at_ms

    def restarts(self) -> int | None:
        """The failures that the last JobManager's restart strategy counted; None if unknown.

        The exception history has one entry for each. Merged failures are listed inside an entry.
        """
        for master in reversed([master for master in self.masters if master.alive]):
            for job in self.rest(master, '/jobs').get('jobs', []):
                answer = self.rest(master, f'/jobs/{job["id"]}/exceptions?maxExceptions=1000')
                if 'exceptionHistory' in answer:
                    return len(answer['exceptionHistory']['entries'])
        return None

    def replace(self, process: Process, signalled_ms: int) -> None:
        """Schedules the replacement of a process once it has exited."""
        if process.alive:
            self.later(0, lambda: self.replace(process, signalled_ms))
        elif process in self.masters:
            self.exits.append({'code': process.popen.returncode,
                               'after_s': (now_ms() - signalled_ms) / 1000})
            self.later(self.plan.wait_s('master.restart'), self.start_master)
        else:
            self.later(self.plan.wait_s('cluster.restart'), self.start_worker)

    def later(self, after_s: float | None, what: Callable[[], object]) -> None:
        if after_s is not None:
            self.due.append((now_ms() + round(after_s * 1000), what))

    def new_lines(self) -> list[Line]:
        for entry in [entry for entry in self.due if entry[0] <= now_ms()]:
            self.due.remove(entry)
            entry[1]()
        return super().new_lines()
