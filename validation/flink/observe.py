# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a plan on real Flink, and reads from its logs and files what happened."""
import collections
import dataclasses
import errno
import os
import pathlib
import re
import threading
import time
from typing import Any

from cluster import Cluster, Line, OneProcess, Processes, now_ms
from plan import Fault, Plan, PlanError
from services import Services

POLL_S = 0.01
RECOVERY_TIMEOUT = 'config.execution.batch.job-recovery.previous-worker.recovery.timeout'
QUIET_S = 60.0  # a job that does nothing for so long, besides its longest wait, hangs
LIMIT_S = 900.0

SUBTASK = re.compile(r'(?:Source: )?(\S+?)(?: -> .*?)? \((\d+)/\d+\) \(\S+\)'
                     r' switched from (\w+) to (\w+)')
JOB = re.compile(r'Job .* \(\w+\) switched from state (\w+) to (\w+)')
DEPLOYING = re.compile(r'Deploying (?:Source: )?(\S+?)(?: -> .*?)? \((\d+)/\d+\) .* to (\S+) @ ')
FINISHED = re.compile(r'.* \((\w+)\) switched from \w+ to FINISHED')
RELEASED = re.compile(r'Released partition \S+ produced by (\w+)\.')
ENDS = ('FINISHED', 'FAILED', 'CANCELED')


class Progress:
    """The job as its masters tell it, line by line."""

    def __init__(self) -> None:
        self.started_ms = 0
        self.state = ''
        self.active: set[tuple[str, int]] = set()
        self.placed: dict[tuple[str, int], str] = {}  # the worker of the last attempt
        self.finished: set[tuple[str, int]] = set()
        self.finish_times: list[int] = []
        self.attempts = 0
        self.last_ms = now_ms()
        self.deaths: list[Death] = []

    def read(self, line: Line) -> None:
        if line.logger != 'ExecutionGraph':
            return
        job, subtask = JOB.match(line.text), SUBTASK.match(line.text)
        deploying = DEPLOYING.match(line.text)
        if deploying:
            self.placed[deploying[1], int(deploying[2]) - 1] = deploying[3]
        if job:
            self.last_ms, self.state = line.at_ms, job[2]
            if job[1] == 'CREATED' and self.deaths:
                self.deaths[-1].succeeded = True
                self.active.clear()
            self.started_ms = self.started_ms or line.at_ms
        elif subtask and subtask[3] != subtask[4]:
            self.last_ms = line.at_ms
            self.switch((subtask[1], int(subtask[2]) - 1), subtask[3], subtask[4], line.at_ms)

    def switch(self, key: tuple[str, int], before: str, state: str, at_ms: int) -> None:
        death = self.deaths[-1] if self.deaths else None
        if state == 'SCHEDULED' and death and death.succeeded and death.decided_ms is None:
            death.decided_ms = at_ms
        if state == 'DEPLOYING':
            self.attempts += 1
            self.active.add(key)
            if death and key in death.finished:
                death.again.add(key)
        elif state in ENDS:
            self.active.discard(key)
        if state == 'FINISHED':
            self.finished.add(key)
            if before != 'CREATED':  # else a recovered finish
                self.finish_times.append(at_ms)
        elif state in ('SCHEDULED', 'DEPLOYING'):
            self.finished.discard(key)


class Death:
    """A master's end, and what the next one made of it."""

    def __init__(self, at_ms: int, finished: set[tuple[str, int]], log_bytes: int) -> None:
        self.at_ms, self.finished, self.log_bytes = at_ms, set(finished), log_bytes
        self.again: set[tuple[str, int]] = set()
        self.succeeded = False  # else it is the old one that goes on: it only hung
        self.decided_ms: int | None = None
        self.running: set[tuple[str, int]] = set()  # when the master died
        self.certain = True  # otherwise it counts only if another leader takes the job over

    def rerun(self) -> dict[str, list[int]]:
        found: dict[str, list[int]] = {}
        for stage, subtask in sorted(self.again):
            found.setdefault(stage, []).append(subtask)
        return found


class EventLog(threading.Thread):
    """Hard links to the event log's files outlive their removal at the job's end."""

    def __init__(self, cluster: Cluster, folder: pathlib.Path, poll_s: float = POLL_S / 2) -> None:
        super().__init__(daemon=True)
        self.cluster, self.folder, self.poll_s = cluster, folder, poll_s
        self.links: dict[int, pathlib.Path] = {}
        self.over = threading.Event()
        folder.mkdir()

    def run(self) -> None:
        while not self.over.wait(self.poll_s):
            for path in self.cluster.event_files():
                try:
                    number = path.stat().st_ino
                    if number not in self.links:
                        link = self.folder / f'{len(self.links)}-{path.name}'
                        os.link(path, link)
                        self.links[number] = link
                except FileNotFoundError:
                    pass  # just removed
                except OSError as error:
                    if error.errno != errno.ENOSPC:  # the next round repeats it
                        raise

    def sizes(self) -> dict[str, int]:
        """Files, records and bytes of all that was ever written."""
        self.over.set()
        self.join()
        return {'files': len(self.links), 'events': sum(map(records, self.links.values())),
                'bytes': sum(link.stat().st_size for link in self.links.values())}


def records(path: pathlib.Path) -> int:
    """How many whole records an event file of Flink holds: each has its type and its length."""
    end, found = path.stat().st_size, 0
    with path.open('rb') as stream:
        while len(header := stream.read(8)) == 8:
            found += stream.seek(int.from_bytes(header[4:], 'big'), os.SEEK_CUR) <= end
    return found


class Experiment:
    """One run of a plan."""

    log_poll_s = POLL_S / 2

    def __init__(self, plan: Plan, work: pathlib.Path, services: Services,
                 kind: type[Cluster] | None = None) -> None:
        self.plan = plan
        kind = kind or (OneProcess if plan.election == 'in-process' else Processes)
        self.cluster: Cluster = kind(plan, work, services)
        self.progress = Progress()
        self.lines: list[Line] = []
        self.quiet_s = QUIET_S + (plan.wait_s(RECOVERY_TIMEOUT) or 0)

    def follow(self) -> None:
        time.sleep(POLL_S)
        for line in self.cluster.new_lines():
            self.lines.append(line)
            self.progress.read(line)

    def over(self) -> bool:
        """Whether the job has ended, or hangs: for long, nothing runs and nothing happens."""
        told = self.progress
        silent_s = (now_ms() - told.last_ms) / 1000
        return told.state in ENDS or (not told.active and silent_s > self.quiet_s)

    def await_moment(self, fault: Fault, finishes: int, since_ms: int) -> bool:
        """Waits for the time of a fault; False if the job was over before."""
        limit = time.monotonic() + LIMIT_S
        while len(self.progress.finish_times) < finishes + fault.finishes or \
                not self.progress.started_ms:
            self.follow()
            if self.over() or time.monotonic() > limit:
                return False
        since = self.progress.finish_times[finishes + fault.finishes - 1] if fault.finishes \
            else max(since_ms, self.progress.started_ms)
        while now_ms() < since + fault.after_s * 1000:
            self.follow()
        return True

    def placed(self, fault: Fault) -> Fault:
        """A worker as busy as the one in Recoup: Flink may have placed subtasks elsewhere."""
        if fault.worker is None:
            return fault
        running = self.progress.active
        if not running and self.progress.deaths:
            running = self.progress.deaths[-1].running
        busy = collections.Counter(self.progress.placed[key] for key in running)
        alike = [number for number, name in enumerate(self.cluster.worker_names())
                 if busy[name] == fault.busy]
        if not alike:
            raise PlanError(f'no worker runs {fault.busy} subtasks, as the one does that the '
                            f'{fault.kind} strikes in Recoup: {dict(busy)}')
        return dataclasses.replace(fault, worker=alike[0])

    def strike(self, fault: Fault) -> int:
        death = self.death_now()
        at_ms = death.at_ms = self.cluster.strike(self.placed(fault))
        if fault.worker is None and fault.kind in ('terminate', 'drain') and \
                self.plan.ignores_sigterm:
            while now_ms() < at_ms + fault.grace_s * 1000 and not self.over():
                self.follow()
            death = self.death_now()
        # Whether these end a leadership is what the experiment is to find out.
        death.certain = fault.worker is not None or fault.kind not in ('freeze', 'drain')
        if fault.ends or not death.certain:
            self.progress.deaths.append(death)
            self.progress.last_ms = death.at_ms + round(fault.for_s * 1000)
        if fault.ends and death.certain:
            self.progress.active.clear()
        return at_ms

    def death_now(self) -> Death:
        """The state of the job, in case its JobManager ends now."""
        log_bytes = sum(path.stat().st_size for path in self.cluster.event_files())
        death = Death(now_ms(), self.progress.finished, log_bytes)
        death.running = set(self.progress.active)
        return death

    def run(self) -> dict[str, Any]:
        """Everything from the first process to the last; returns a run as observations hold it."""
        load = os.getloadavg()[0]
        try:
            self.cluster.start()
            log = EventLog(self.cluster, self.cluster.work / 'events', self.log_poll_s)
            log.start()
            self.progress = Progress()
            self.cluster.submit()
            finishes, since_ms = 0, 0
            for fault in self.plan.faults:
                if not self.await_moment(fault, finishes, since_ms):
                    break
                finishes = len(self.progress.finish_times)
                since_ms = self.strike(fault)
            limit = time.monotonic() + LIMIT_S
            while not self.over() and time.monotonic() < limit:
                self.follow()
            time.sleep(0.3)  # the last files
            sizes = log.sizes()
            restarts = self.cluster.restarts() if isinstance(self.cluster, Processes) else None
        finally:
            self.cluster.close()
        found = {'load': round(load, 1), **self.told()}
        if restarts is not None:
            found['restarts'] = restarts
        if self.plan.storage_service:  # the event log is measured in local folders only
            found.pop('log_bytes', None)
            return found
        return found | sizes

    def told(self) -> dict[str, Any]:
        """What the logs say, in the fields of an observation."""
        deaths = [death for death in self.progress.deaths if death.certain or death.succeeded]
        state = self.progress.state
        found: dict[str, Any] = {'state': state if state in ENDS else 'HANGS',
                                 'attempts': self.progress.attempts}
        if deaths:
            found['rerun'] = [death.rerun() for death in deaths]
            found['outages_s'] = [round((death.decided_ms - death.at_ms) / 1000, 3)
                                  for death in deaths if death.decided_ms]
        # A JobManager that continues after a pause still writes events and releases partitions.
        continues = self.plan.values['master.standby'] == 'false' and \
            any(fault.kind == 'freeze' and fault.worker is None for fault in self.plan.faults)
        if len(deaths) == 1 and isinstance(self.cluster, Processes) and not continues:
            found['log_bytes'] = deaths[0].log_bytes
            found['released'] = self.released(deaths[0])
        if self.plan.launcher != 'java' and isinstance(self.cluster, Processes):
            found |= {'launcher': self.plan.launcher, 'exits': self.cluster.exits}
        failures = sum('will be restarted to recover' in line.text for line in self.lines)
        if failures:
            found['failures'] = failures
        if any('Received late report' in line.text for line in self.lines):
            found['late_reports'] = True
        return found

    def released(self, death: Death) -> int:
        """Finished subtasks whose outputs workers dropped before the next master decided."""
        until = (death.decided_ms or now_ms()) + 2000
        done = {found[1] for line in self.lines if line.at_ms <= death.at_ms
                and line.logger == 'ExecutionGraph' and (found := FINISHED.match(line.text))}
        gone = {found[1] for line in self.lines if death.at_ms <= line.at_ms <= until
                and (found := RELEASED.match(line.text))}
        return len(done & gone)
