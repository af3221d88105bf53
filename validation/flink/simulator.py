# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a scenario in Recoup and tells its outcome as observations of real Flink are told."""
import dataclasses
import itertools
import json
import pathlib
import subprocess
import tempfile
from typing import Any

from outcome import Outcome

STATES = {'TIMEOUT': 'HANGS'}
# Attempts lost for these causes had not finished, those lost for the next ones may have.
UNFINISHED = ('speculation', 'task-failure', 'worker-failure', 'running-at-crash')
EITHER = ('downstream-of-reset', 'job-failed')
FIRST_WORKER = 1000  # the trace's number of worker 0
ROUNDING_US = 0.01  # the trace has times in microseconds with three digits


class SimulationError(Exception):
    """Recoup did not run the scenario."""


@dataclasses.dataclass(frozen=True)
class Attempt:
    """One attempt of a subtask, in the simulated world's microseconds."""

    stage: str
    subtask: int
    worker: int
    start_us: float
    end_us: float
    cause: str = ''  # for which it was lost
    finished: bool = True

    @property
    def key(self) -> tuple[str, int]:
        return self.stage, self.subtask

    @property
    def spent_us(self) -> float:
        return self.end_us - self.start_us


@dataclasses.dataclass(frozen=True)
class Logged:
    """What the event log's files held in the end; what never reached them is not there, nor is a
    file that was to be seen once it was closed, and was not."""

    files: int
    events: int
    bytes: int


@dataclasses.dataclass(frozen=True)
class Simulated:
    """A run: its result as `recoup run --format json` prints it, and its attempts."""

    result: dict[str, Any]
    attempts: tuple[Attempt, ...]
    logged: Logged | None  # where the event log's files were kept

    @property
    def outcome(self) -> Outcome:
        job, store = self.result['job'], self.result['io']['event_store']
        released = self.result['lost_work_by_cause'].get('partition-released', {'attempts': 0})
        return Outcome(state=STATES.get(job['state'], job['state']), rerun=self.rerun(),
                       attempts=job['attempts'],
                       files=self.logged.files if self.logged else store['files'],
                       events=self.logged.events if self.logged else None,
                       bytes=self.logged.bytes if self.logged else store['bytes'],
                       log_bytes=self.result['io']['replay']['bytes'],
                       released=released['attempts'])

    @property
    def outages_s(self) -> tuple[float, ...]:
        """As on Flink, an outage counts from the start of the pause that led to it."""
        pauses = [fault['at_ns'] for fault in self.result['faults']
                  if fault['fired'] and (fault['kind'], fault['target']) == ('freeze', 'master')]
        found, previous_ns = [], -1
        for failover in self.result['failovers']:
            at_ns = failover['at_ns']
            start_ns = max((one for one in pauses if previous_ns < one <= at_ns), default=at_ns)
            found.append((at_ns - start_ns + failover['outage_ns']) / 1e9)
            previous_ns = at_ns
        return tuple(found)

    def rerun(self) -> tuple[dict[str, list[int]], ...]:
        """For each failover, the subtasks that had finished before it and ran again after it."""
        return tuple(self.again(at, until) for at, until
                     in itertools.pairwise([*self.deaths_us, float('inf')]))

    def again(self, at_us: float, until_us: float) -> dict[str, list[int]]:
        last = {one.key: one for one in sorted(self.attempts, key=lambda one: one.start_us)
                if one.start_us <= at_us}
        done = {key for key, one in last.items() if one.finished and one.end_us < at_us}
        started = {one.key for one in self.attempts if at_us < one.start_us <= until_us}
        found: dict[str, list[int]] = {}
        for stage, subtask in sorted(done & started):
            found.setdefault(stage, []).append(subtask)
        return found

    @property
    def deaths_us(self) -> list[float]:
        return [failover['at_ns'] / 1e3 for failover in self.result['failovers']]

    def finished(self) -> list[Attempt]:
        """Those that finished under their master; others end with it in the trace."""
        return [one for one in self.attempts if one.finished
                and all(abs(one.end_us - death) >= ROUNDING_US for death in self.deaths_us)]


def attempts_of(path: pathlib.Path) -> tuple[Attempt, ...]:
    """The attempts in a trace; a lost one is called "LOST stage: cause" there."""
    found = []
    with path.open(encoding='utf-8') as stream:
        events = json.load(stream)['traceEvents']
    for event in events:
        told = event.get('args', {})
        if event['ph'] == 'X' and 'subtask' in told:
            cause = told.get('cause', '')
            stage = event['name'].removeprefix('LOST ').removesuffix(f': {cause}')
            found.append(Attempt(stage, told['subtask'], event['pid'] - FIRST_WORKER, event['ts'],
                                 event['ts'] + event['dur'], cause, cause not in UNFINISHED))
    return tuple(found)


def by_length(attempts: tuple[Attempt, ...],
              whole: tuple[Attempt, ...]) -> tuple[Attempt, ...]:
    """Where the cause of a loss does not tell whether an attempt had finished, its length does."""
    length = {one.key: one.spent_us for one in whole}
    return tuple(dataclasses.replace(one, finished=abs(one.spent_us - length.get(one.key, 0))
                                     < ROUNDING_US) if one.cause in EITHER else one
                 for one in attempts)


def logged(recoup: pathlib.Path, store: pathlib.Path) -> Logged:
    """Counts what the files hold."""
    done = subprocess.run([str(recoup), 'store', 'dump', str(store), '--format', 'json'],
                          capture_output=True, text=True, check=False)  # a torn end exits with 1
    files = list(store.rglob('events.*'))
    return Logged(len(files),
                  sum(json.loads(line)['kind'] == 'record' for line in done.stdout.splitlines()),
                  sum(path.stat().st_size for path in files))


def run(recoup: pathlib.Path, scenario: pathlib.Path, *options: str) -> dict[str, Any]:
    """The result of `recoup run`."""
    command = [str(recoup), 'run', str(scenario), '--format', 'json', *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if not done.stdout.startswith('{'):
        raise SimulationError(f'{" ".join(command)}: exit code {done.returncode}\n'
                              f'{done.stderr.strip()}')
    result: dict[str, Any] = json.loads(done.stdout)
    return result


def simulate(recoup: pathlib.Path, scenario: pathlib.Path, seed: int | None = None,
             settings: dict[str, str] | None = None, count_log: bool = False) -> Simulated:
    """Runs a scenario with a seed (default: its own) and values set as by --set."""
    options = ['--seed', str(seed)] if seed is not None else []
    for path, value in (settings or {}).items():
        options += ['--set', f'{path}={value}']
    with tempfile.TemporaryDirectory() as folder:
        trace, store = pathlib.Path(folder, 'trace.json'), pathlib.Path(folder, 'store')
        result = run(recoup, scenario, *options, '--trace', str(trace),
                     *(['--store-out', str(store)] if count_log else []))
        attempts = attempts_of(trace)
        if any(one.cause in EITHER for one in attempts):
            run(recoup, scenario, *options, '--set', 'faults=[]', '--trace', str(trace))
            attempts = by_length(attempts, attempts_of(trace))
        return Simulated(result, attempts, logged(recoup, store) if count_log else None)
