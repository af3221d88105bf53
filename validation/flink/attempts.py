# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows a job in the logs of its JobManagers and TaskManagers, and measures its lost work."""
import dataclasses
import re

JOB = re.compile(r'Job .* \(\w+\) switched from state \w+ to (\w+)')
# A job whose JobMaster cannot be created has no execution graph that would report its end.
TERMINAL = re.compile(r'Job \w+ reached terminal state (FAILED)')
TRANSITION = re.compile(r'.* \(\d+/(\d+)\)(?:#\d+)? \((\w{32}_(\w{32}_\d+)_\d+)\) '
                        r'switched from \w+ to (\w+)')
ENDS = ('FINISHED', 'FAILED', 'CANCELED')


@dataclasses.dataclass
class Attempt:
    """An attempt that a JobManager deployed."""

    subtask: str
    start_ms: int
    master: str
    worker: str = ''  # empty if the deployment never arrived
    stop_ms: int | None = None
    finished: bool = False


class JobHistory:
    """The state of the job and all its attempts. Processes are identified by name."""

    def __init__(self) -> None:
        self.state = ''
        self.started_ms = 0  # the first deployment
        self.changed_ms = 0
        self.leader = ''
        self.active: set[str] = set()  # attempts that the leader has scheduled and not ended
        self.attempts: dict[str, Attempt] = {}
        self.exits_ms: dict[str, int] = {}
        self.parallelisms: dict[str, int] = {}  # by vertex ID

    def read(self, at_ms: int, process: str, logger: str, text: str) -> None:
        """Takes the next line of any log."""
        if self.state in ENDS:
            return
        if job := JOB.match(text) or TERMINAL.match(text):
            if job[1] in ENDS or process not in self.exits_ms:
                self.state, self.changed_ms = job[1], at_ms
            if job[1] == 'SUSPENDED':
                self.active.clear()
        elif logger in ('ExecutionGraph', 'Task') and (step := TRANSITION.match(text)):
            parallelism, name, subtask, state = step.groups()
            self.parallelisms[subtask.partition('_')[0]] = int(parallelism)
            if logger == 'ExecutionGraph':
                self.changed_ms, self.leader = at_ms, process
                if state in ENDS or process in self.exits_ms:
                    self.active.discard(name)
                else:
                    self.active.add(name)
            if state == 'DEPLOYING':
                self.started_ms = self.started_ms or at_ms
                attempt = self.attempts.setdefault(name, Attempt(subtask, at_ms, self.leader))
                if logger == 'Task':
                    attempt.worker = process
                else:  # the logs are read one by one, so the TaskManager's line can come first
                    attempt.master, attempt.start_ms = process, at_ms
            elif name in self.attempts and state in (*ENDS, 'CANCELING'):
                attempt = self.attempts[name]
                attempt.stop_ms = min(attempt.stop_ms or at_ms, at_ms)
                attempt.finished |= state == 'FINISHED'

    def finished_share(self, vertex: str) -> float:
        finished = {one.subtask for one in self.attempts.values()
                    if one.finished and one.subtask.startswith(vertex)}
        return len(finished) / self.parallelisms.get(vertex, 1)

    def exited(self, process: str, at_ms: int) -> None:
        """Takes the end of a process."""
        self.exits_ms[process] = at_ms
        if process.startswith('master') and self.state not in ENDS:
            self.state = ''
            self.active.clear()

    def slot_ms(self, attempt: Attempt) -> int:
        """As in Recoup, an attempt stops counting when its JobManager or TaskManager ends."""
        stops = (attempt.stop_ms, self.exits_ms.get(attempt.master),
                 self.exits_ms.get(attempt.worker))
        stop_ms = min((one for one in stops if one is not None), default=self.changed_ms)
        return max(0, stop_ms - attempt.start_ms) if attempt.worker else 0

    def work(self) -> dict[str, float]:
        """The slot time of all attempts, and of those that are not part of the final result."""
        ordered = sorted(self.attempts.values(), key=lambda one: one.start_ms)
        final = {one.subtask: one for one in ordered if one.finished and self.state == 'FINISHED'}
        busy_ms = sum(map(self.slot_ms, ordered))
        return {'attempts': len(ordered), 'busy_s': busy_ms / 1000,
                'lost_work_s': (busy_ms - sum(map(self.slot_ms, final.values()))) / 1000}
