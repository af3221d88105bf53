# SPDX-License-Identifier: GPL-3.0-or-later
"""Repeats failures on real Flink to measure two races, and the cost of the fix for REPORT-RACE."""
import contextlib
import itertools
import json
import pathlib
import re
import signal
import time
from collections.abc import Iterator

import install
from blind import Record
from cluster import Line, Process, Processes, now_ms
from plan import Plan, read_plan
from services import START_LIMIT_S, Services

HOME = install.HERE / 'races'
ONE_THREAD = {f'pekko.remote-fork-join-executor.parallelism-{end}': '1' for end in ('min', 'max')}
RECOVERY_ARMS = (True, True, False) * 10  # whether the new JobManager has the fix
COST_PAIRS, STOPPED_PAIRS = 4, 1
STOP_AFTER_SUBTASKS, STOP_S = 200, 15  # longer than pekko.ask.timeout
LOSSES = 10
FLUSH_S, ASK_TIMEOUT_S = 1.2, 10
JOB_ENDS = r'Job .* switched from state \w+ to (FINISHED|FAILED)'
SUBTASK_ENDS = r'switched from RUNNING to FINISHED'


class RaceCluster(Processes):
    """A session cluster that keeps the recent lines of its newest JobManager."""

    def __init__(self, plan: Plan, services: Services, has_fix: bool) -> None:
        name = f'{plan.scenario.stem}-{"fixed" if has_fix else "default"}'
        super().__init__(plan, services.flink.folder / 'runs' / name, services)
        self.lines: list[Line] = []
        self.set_fix(has_fix)

    def set_fix(self, has_fix: bool) -> None:
        """Changes the configuration of the processes that start from now on."""
        self.config = {key: value for key, value in self.config.items() if key not in ONE_THREAD}
        self.config |= ONE_THREAD if has_fix else {}
        self.write_configuration()

    def find(self, pattern: str, first: int = 0) -> list[Line]:
        self.lines += self.masters[-1].new_lines()
        return [line for line in self.lines[first:] if re.search(pattern, line.text)]

    def await_lines(self, pattern: str, count: int = 1) -> Line:
        limit, found = time.monotonic() + START_LIMIT_S, self.find(pattern)
        while len(found) < count:
            if time.monotonic() > limit:
                raise RuntimeError(f'no line matches {pattern!r}; see {self.masters[-1].log}')
            time.sleep(0.1)
            found += self.find(pattern, len(self.lines))
        return found[-1]

    def forget_lines(self) -> None:
        self.lines += self.masters[-1].new_lines()
        self.lines.clear()

    def log_bytes(self) -> int:
        return sum(path.stat().st_size for path in self.event_files())


@contextlib.contextmanager
def started(plan: Plan, services: Services, has_fix: bool) -> Iterator[RaceCluster]:
    with contextlib.closing(RaceCluster(plan, services, has_fix)) as cluster:
        cluster.start()
        yield cluster


def remote_threads(process: Process) -> int:
    count = 0
    for path in pathlib.Path(f'/proc/{process.popen.pid}/task').glob('*/comm'):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the thread has ended
            count += path.read_text(encoding='utf-8').startswith('flink-pekko.rem')
    return count


def recover(cluster: RaceCluster, has_fix: bool) -> Record:
    """Kills the JobManager, and follows its successor until the consumer runs."""
    cluster.masters[-1].end()
    cluster.forget_lines()
    cluster.set_fix(has_fix)
    master = cluster.start_master()
    cluster.await_lines(r'^consume.* to RUNNING')
    reruns = len(cluster.find(r'^produce.* to DEPLOYING'))
    time.sleep(FLUSH_S if reruns else 0)
    return {'arm': 'one-thread' if has_fix else 'default', 'remote_threads': remote_threads(master),
            'replayed': bool(cluster.find('^Replay all job events successfully')),
            'timed_out': bool(cluster.find('^Timeout occurred after')),
            'recovery_failed': bool(cluster.find('recover failed from JM failover')),
            'reruns': reruns}


def recoveries(plan: Plan, services: Services) -> Iterator[Record]:
    """All TaskManagers have the fix. Every third JobManager lacks it, as the control."""
    size = {'taskmanagers': plan.count('cluster.workers'),
            'partitions': plan.count('job.stages.produce.parallelism')}
    with started(plan, services, True) as cluster:
        cluster.submit()
        cluster.await_lines(r'^consume.* to RUNNING')
        time.sleep(FLUSH_S)
        for has_fix in RECOVERY_ARMS:
            record = recover(cluster, has_fix)
            yield size | record
            # The next replay fails before any report arrives, so it must not use up an arm.
            if record['recovery_failed']:
                yield size | recover(cluster, True)


def stop_worker(cluster: RaceCluster) -> Record:
    cluster.await_lines(SUBTASK_ENDS, STOP_AFTER_SUBTASKS)
    cluster.workers[0].send(signal.SIGSTOP)
    stopped_ms = now_ms()
    time.sleep(STOP_S)
    ends_ms = [line.at_ms for line in cluster.find(SUBTASK_ENDS) if line.at_ms > stopped_ms]
    cluster.workers[0].send(signal.SIGCONT)
    return {'stopped_s': STOP_S, 'finished_meanwhile': len(ends_ms)}


def run_job(cluster: RaceCluster, stops_worker: bool) -> Record:
    cluster.forget_lines()
    logged = {process.log: process.log.stat().st_size
              for process in (*cluster.masters, *cluster.workers)}
    cluster.submit()
    record = stop_worker(cluster) if stops_worker else {}
    end = cluster.await_lines(JOB_ENDS)
    failures = cluster.find(r'switched from \w+ to FAILED on')
    stopped = f'FAILED on {cluster.workers[0].name} '
    return record | {
        'remote_threads': remote_threads(cluster.masters[0]),
        'finished': 'to FINISHED' in end.text,
        'duration_s': (end.at_ms - cluster.find('to DEPLOYING')[0].at_ms) / 1000,
        'failures': len(failures),
        'failures_on_others': sum(stopped not in line.text for line in failures),
        'rpc_timeouts': sum(path.read_bytes()[size:].count(b'AskTimeoutException')
                            for path, size in logged.items())}


def cost(plan: Plan, services: Services) -> Iterator[Record]:
    """Two clusters take turns, after one job each that warms them up."""
    with started(plan, services, False) as default, started(plan, services, True) as fixed:
        arms = [('default', default), ('one-thread', fixed)]
        for _, cluster in arms:
            run_job(cluster, False)
        for pair in range(COST_PAIRS + STOPPED_PAIRS):
            arms.reverse()
            for arm, cluster in arms:
                yield {'arm': arm} | run_job(cluster, pair >= COST_PAIRS)


def lose_worker(cluster: RaceCluster) -> Record:
    """Kills a busy TaskManager, and waits until its pending messages have timed out."""
    worker = next(one for one in cluster.workers if one.alive)
    cluster.forget_lines()
    cluster.await_lines(f'^Deploying .* to {worker.name} ')
    time.sleep(FLUSH_S)  # a loss directly after a deployment would meet its split request too often
    cluster.forget_lines()
    worker.end()
    cluster.start_worker()
    time.sleep(ASK_TIMEOUT_S)
    snapshots = len(cluster.find('^Snapshot operator coordinators'))
    time.sleep(2 * FLUSH_S)
    before = cluster.log_bytes()
    cluster.await_lines(f'^Closing TaskExecutor connection {worker.name} ')
    cluster.await_lines(SUBTASK_ENDS, len(cluster.find(SUBTASK_ENDS)) + 1)
    time.sleep(FLUSH_S)
    return {'snapshots': snapshots, 'log_grows': cluster.log_bytes() > before,
            'logging_stopped': bool(cluster.find('Do not record events any more'))}


def losses(plan: Plan, services: Services) -> Iterator[Record]:
    """One job loses a TaskManager after the other. A job whose logging stops is replaced."""
    counter = itertools.count(1)
    while True:
        with started(plan, services, True) as cluster:
            cluster.submit()
            record = {'logging_stopped': False}
            while not record['logging_stopped']:
                record = lose_worker(cluster)
                yield record
                if next(counter) == LOSSES:
                    return


EXPERIMENTS = {'recoveries': recoveries, 'cost': cost, 'losses': losses}


def measure(name: str, recoup: pathlib.Path, services: Services, save: bool) -> None:
    """Prints the records of an experiment, and appends them to its file if `save` is set."""
    head = {'series': time.strftime('%Y-%m-%dT%H:%M'), 'flink': services.flink.version}
    for record in EXPERIMENTS[name](read_plan(recoup, HOME / f'{name}.yaml'), services):
        line = json.dumps(head | record)
        print(line, flush=True)
        if save:
            with (HOME / f'{name}.jsonl').open('a', encoding='utf-8') as stream:
                print(line, file=stream)
