# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a scenario that states the JobManager's heap, and measures the JobManager's resources."""
import os
import pathlib
import re
import subprocess
import time
from typing import Any

from cluster import LOGGING, Process, Processes, now_ms
from observe import Death, Experiment
from plan import HEAP, Fault, Plan, PlanError, size
from services import START_LIMIT_S, Services

POLL_S = 0.05
LOOP_FAILURES = 4  # a job that starts over this often is not awaited
# Several lines for each split would take more CPU time than the job.
QUIET = ('connector', 'runtime.source.coordinator', 'runtime.taskmanager', 'streaming.runtime',
         'runtime.state')
THREADS = {'SourceCoordinat': 'coordinator', 'job-event-write': 'writer'}  # Linux keeps 15 letters
# The first line of the next JobManager's log that ends each phase of a failover.
PHASES = {'election': 'DefaultDispatcherRunner was granted leadership',
          'start': 'Try to recover status from previously failed job master',
          'replay': 'Replay all job events successfully|Replay job event failed',
          'partitions': 'Partitions to be released'}
SYMPTOMS = {'replay-failed': 'Replay job event failed',
            'write-failed': 'Do not record events any more',
            'out-of-memory': 'java.lang.OutOfMemoryError: Java heap space',
            'partition-timeout': 'while fetching partition',
            'log-deleted': 'recover failed from JM failover'}
PAYLOAD = re.compile(r'[Pp]ayload size for \[\S+RpcSerializedValue\] is \[(\d+)\]')


def live_heap(process: Process) -> int:
    """The bytes of all objects that survive a full collection."""
    done = subprocess.run(['jcmd', str(process.popen.pid), 'GC.class_histogram'], text=True,
                          capture_output=True, check=False, timeout=START_LIMIT_S)
    total = re.search(r'^Total +\d+ +(\d+)', done.stdout, re.MULTILINE)
    if total is None:
        raise RuntimeError(f'jcmd did not report the heap of {process.name}: {done.stderr}')
    with process.log.with_suffix('.heap').open('a', encoding='utf-8') as histograms:
        histograms.write(done.stdout)
    return int(total[1])


def cpu_s(process: Process) -> dict[str, float]:
    """The CPU time of a JobManager, and of its threads that take and write snapshots."""
    def seconds(folder: pathlib.Path) -> float:
        fields = (folder / 'stat').read_text(encoding='utf-8').rpartition(')')[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')

    home = pathlib.Path(f'/proc/{process.popen.pid}')
    found = {'process': seconds(home), **dict.fromkeys(THREADS.values(), 0.0)}
    for thread in home.glob('task/*'):
        try:
            if name := THREADS.get((thread / 'comm').read_text(encoding='utf-8').strip()):
                found[name] += seconds(thread)
        except (FileNotFoundError, ProcessLookupError):
            pass  # the thread has just ended
    return {name: round(spent, 2) for name, spent in found.items()}


class LargeCluster(Processes):
    """JobManagers with the heap and the garbage collector that Flink's scripts would give them."""

    def __init__(self, plan: Plan, work: pathlib.Path, services: Services) -> None:
        super().__init__(plan, work, services)
        # StoreFileSystem would copy each event on the heap.
        self.config['high-availability.storageDir'] = f'file://{work}/ha'
        quiet = ''.join(f'logger.quiet{i}.name = org.apache.flink.{package}\n'
                        f'logger.quiet{i}.level = WARN\n' for i, package in enumerate(QUIET))
        (work / 'conf' / 'log4j-console.properties').write_text(LOGGING + quiet, encoding='utf-8')

    def jvm_options(self, name: str) -> list[str]:
        options = super().jvm_options(name)
        if not name.startswith('master'):
            return [*options, '-Dpekko.remote.classic.log-frame-size-exceeding=10000b']
        heap = size(self.plan.config[HEAP])
        return [*options, '-XX:-UseSerialGC', '-XX:+UseG1GC', f'-Xms{heap}', f'-Xmx{heap}',
                f'-Xlog:gc:file={self.work}/log/{name}.gc:timemillis']


class LargeExperiment(Experiment):
    """One run with at most one JobManager crash. A JobManager can also exit by itself."""

    cluster: LargeCluster
    log_poll_s = POLL_S

    def __init__(self, plan: Plan, work: pathlib.Path, services: Services) -> None:
        if plan.election == 'in-process' or plan.launcher != 'java' or plan.storage_service or \
                [(fault.kind, fault.worker) for fault in plan.faults] not in ([], [('kill', None)]):
            raise PlanError(f'a scenario with {HEAP} needs separate processes, the launcher java, '
                            'a local folder, and no fault other than one JobManager crash')
        super().__init__(plan, work, services, LargeCluster)
        self.measured: dict[str, Any] = {}
        self.ended: list[Process] = []
        self.exits: list[int] = []
        self.global_failures = 0

    def follow(self) -> None:
        time.sleep(POLL_S)
        known = len(self.lines)
        super().follow()
        self.global_failures += sum('restarted to recover from a global failure' in line.text
                                    for line in self.lines[known:])
        for master in self.cluster.masters:
            if not master.alive and master not in self.ended:
                self.ended.append(master)
                self.exits.append(master.popen.returncode)
                self.progress.deaths.append(self.death_now())
                self.progress.active.clear()
        deaths = self.progress.deaths
        if deaths and deaths[0].decided_ms and 'heap_after_bytes' not in self.measured and \
                len(self.ended) < len(self.cluster.masters):
            self.measured['heap_after_bytes'] = live_heap(self.cluster.leader())

    def over(self) -> bool:
        return super().over() or self.loops or len(self.ended) == len(self.cluster.masters)

    @property
    def loops(self) -> bool:
        return self.global_failures >= LOOP_FAILURES

    def strike(self, fault: Fault) -> int:
        leader = self.cluster.leader()
        self.measured |= {'crash_s': (now_ms() - self.progress.started_ms) / 1000,
                          'cpu_s': cpu_s(leader), 'heap_before_bytes': live_heap(leader)}
        super().follow()
        self.ended.append(leader)
        return super().strike(fault)

    def phases_s(self, death: Death) -> dict[str, float]:
        found, since_ms = {}, death.at_ms
        for phase, pattern in PHASES.items():
            for line in self.lines:
                if line.at_ms >= since_ms and line.process.startswith('master') and \
                        re.search(pattern, f'{line.logger} {line.text}'):
                    found[phase], since_ms = (line.at_ms - since_ms) / 1000, line.at_ms
                    break
        return found

    def told(self) -> dict[str, Any]:
        found = super().told() | self.measured
        found['duration_s'] = (self.progress.last_ms - self.progress.started_ms) / 1000
        if self.loops:
            found['state'] = 'RESTARTS'
        deaths = self.progress.deaths
        if deaths:
            found |= {'rerun': [len(death.again) for death in deaths],
                      'log_bytes': deaths[0].log_bytes, 'phases_s': self.phases_s(deaths[0])}
        until_ms = deaths[0].at_ms if deaths else now_ms()
        found['snapshots'] = sum(line.text.startswith('Snapshot operator coordinators of Source')
                                 for line in self.lines if line.at_ms <= until_ms)
        text = ''.join(path.read_text('utf-8', 'replace') for process in self.cluster.processes
                       for path in (process.log, process.log.with_suffix('.err')))
        found['symptoms'] = [name for name, words in SYMPTOMS.items() if words in text]
        replies = [int(reply[1]) for line in self.lines if line.process.startswith('worker')
                   and line.at_ms > until_ms and (reply := PAYLOAD.search(line.text))]
        if replies:
            found['report_bytes'] = max(replies)
        if self.exits:
            found['exit_codes'] = self.exits
        return found
