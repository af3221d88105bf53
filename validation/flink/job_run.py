# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a SQL or DataStream job on a new cluster, optionally with a JobManager crash."""
from __future__ import annotations

import os
import pathlib
import re
import signal
import time
from typing import Any

from cluster import Processes, now_ms
from jobs import JOBS, check_output, write_input
from observe import ENDS, JOB, EventLog
from plan import Plan
from services import START_LIMIT_S, Services

WORKERS, SLOTS = 2, 2
POLL_S = 0.005
HANG_MS = 10_000  # in state RUNNING, without a scheduled or running subtask
LIMIT_MS = 90_000
TRANSITION = re.compile(r'.* \(\w{32}_(\w{32})_(\d+)_\d+\) switched from (\w+) to (\w+)')


class JobCluster(Processes):
    """A session cluster and the client of one job."""

    def __init__(self, job: str, setup: dict[str, Any], work: pathlib.Path,
                 services: Services) -> None:
        values = {'cluster.workers': str(WORKERS), 'cluster.slots': str(SLOTS), 'ha': setup['ha'],
                  'master.standby': 'false', 'storage.profile': setup['storage']}
        super().__init__(Plan(work, {}, setup['config'], (), values), work, services)
        self.program = JOBS[job]
        self.dump_classes = False
        self.config |= {'high-availability.storageDir': f'file://{work}/ha',
                        'jobmanager.archive.fs.dir': f'file://{work}/archive',
                        'taskmanager.memory.managed.size': '256m'}
        self.libraries.clear()  # the client uploads the job's jar
        write_input(work / 'input')

    def jvm_options(self, name: str) -> list[str]:
        archive = self.flink.class_data(name.partition('-')[0])
        option = 'ArchiveClassesAtExit' if self.dump_classes else 'SharedArchiveFile'
        return [*super().jvm_options(name), f'-XX:{option}={archive}', '-Xlog:disable', '-Xms256m']

    def write_configuration(self) -> None:
        """Also starts the client, which prepares the job while the cluster starts."""
        super().write_configuration()
        self.client = self.java(
            'client', 'org.apache.flink.client.cli.CliFrontend', 'run', '-d', '-c',
            f'recoup.flink.{self.program.main}', str(self.flink.jar), self.program.argument,
            f'file://{self.work}/input', f'file://{self.work}/output', heap_mb=384)

    def submit(self) -> None:
        assert self.client.popen.stdin is not None
        self.client.popen.stdin.close()

    def dump(self) -> None:
        """Lets one JVM of each kind exit normally, which writes its class data archive."""
        self.client.popen.wait(START_LIMIT_S)
        for process in (self.workers[0], self.masters[0]):
            process.send(signal.SIGTERM)
            process.popen.wait(START_LIMIT_S)


class JobRun:
    """Follows the JobManager's log. A subtask is identified by vertex ID and index."""

    def __init__(self, cluster: JobCluster) -> None:
        self.cluster = cluster
        self.state = ''
        self.subtasks: dict[tuple[str, int], str] = {}
        self.deployed: set[tuple[str, int]] = set()
        self.finishes: dict[str, list[float]] = {}  # by vertex, in seconds since started_ms
        self.started_ms = 0  # the first deployment
        self.changed_ms = now_ms()

    def follow(self) -> None:
        for line in self.cluster.new_lines():
            if line.logger != 'ExecutionGraph':
                continue
            if job := JOB.match(line.text):
                self.state, self.changed_ms = job[2], line.at_ms
            elif step := TRANSITION.match(line.text):
                key = step[1], int(step[2])
                self.subtasks[key], self.changed_ms = step[4], line.at_ms
                if step[4] == 'DEPLOYING':
                    self.started_ms = self.started_ms or line.at_ms
                    self.deployed.add(key)
                elif step[4] == 'FINISHED':
                    self.finishes.setdefault(step[1], []).append(self.seconds(line.at_ms))

    def seconds(self, at_ms: int) -> float:
        return (at_ms - self.started_ms) / 1000

    def hangs(self) -> bool:
        return (self.state == 'RUNNING' and now_ms() - self.changed_ms > HANG_MS
                and all(state in ENDS for state in self.subtasks.values()))

    def reached(self, crash: dict[str, Any]) -> bool:
        if 'at_s' in crash:
            return bool(self.started_ms and self.seconds(now_ms()) >= crash['at_s'])
        return bool(len(self.finishes.get(crash['vertex'], ())) >= crash['finished'])

    def advance(self, crash: dict[str, Any] | None = None) -> bool:
        """Returns True at the moment of the crash, and False when the job has ended or hangs."""
        limit_ms = now_ms() + LIMIT_MS
        while self.state not in ENDS and not self.hangs():
            if crash and self.reached(crash):
                return True
            if not self.started_ms and self.cluster.client.popen.poll():
                raise RuntimeError('the client could not submit the job')
            if not self.cluster.masters[-1].alive:
                raise RuntimeError('the JobManager exited')
            if now_ms() > limit_ms:
                raise RuntimeError(f'the job has no result after {LIMIT_MS // 1000} s')
            time.sleep(POLL_S)
            self.follow()
        return False

    def fail_over(self) -> dict[str, Any]:
        """Sends SIGKILL, starts the next JobManager at once, and follows the job to its end."""
        killed_ms = now_ms()
        self.cluster.masters[0].end()
        self.follow()
        finished = {key for key, state in self.subtasks.items() if state == 'FINISHED'}
        self.subtasks, self.deployed = {}, set()
        if self.state not in ENDS:
            self.state = ''
            self.cluster.start_master()
            self.advance()
        return {'crash_s': self.seconds(killed_ms), 'finished': len(finished),
                'rerun': len(finished & self.deployed)}

    def run(self, crash: dict[str, Any] | None = None) -> dict[str, Any]:
        """Returns the observation. The caller closes the cluster."""
        cluster = self.cluster
        found: dict[str, Any] = {'flink': cluster.flink.version, 'rerun': 0,
                                 'load': round(os.getloadavg()[0], 1)}
        cluster.start()
        cluster.submit()
        log = EventLog(cluster, cluster.work / 'events', poll_s=0.05)
        log.start()
        try:
            if self.advance(crash):
                found |= self.fail_over()
            if cluster.plan.storage_service == 's3':
                found['requests'] = cluster.services.audit.event_log_requests(
                    cluster.id, self.changed_ms)
        finally:
            sizes = log.sizes()
        if cluster.plan.storage_service is None:
            found['log_bytes'] = sizes['bytes']
        rows = check_output(cluster.work / 'output', cluster.program.expected)
        outcome = self.state.lower() if self.state in ENDS else 'hangs'
        if outcome == 'finished' and (rows['missing'] or rows['extra']):
            outcome = 'wrong-output'
        return {'outcome': outcome, 'duration_s': self.seconds(self.changed_ms), 'rows': rows,
                **found}
