#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Crashes the JobManager of a standalone application, and compares its rows with its input.

It prints one record per run as JSON. README.md describes the arms and the fields.
"""
import argparse
import collections
import contextlib
import json
import pathlib
import re
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Callable

sys.dont_write_bytecode = True
sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[2]))

import install  # noqa: E402
from application_scripts import (AUTO_PARALLELISM, INPUTS, PAUSE, READ_PAIMON,  # noqa: E402
                                 SCRIPTS, write_inputs)
from cluster import Process, Processes  # noqa: E402
from jobs import read_rows  # noqa: E402
from plan import Plan, read_config  # noqa: E402
from services import Services, free_port  # noqa: E402

MAIN = 'recoup.flink.ApplicationJob'
ENTRY_POINT = 'org.apache.flink.container.entrypoint.StandaloneApplicationClusterEntryPoint'
ARMS = ('none', 'on', 'off', 'stale', 'stale-off', 'stale-new-id')
OPTIONS = {AUTO_PARALLELISM: 'false', 'parallelism.default': '8', PAUSE: '2 s',
           'heartbeat.interval': '2 s', 'restart-strategy.fixed-delay.attempts': '4'}
CLUSTER = {'cluster.workers': '1', 'cluster.slots': '2', 'master.standby': 'false',
           'ha': 'zookeeper', 'storage.profile': 'posix'}
LIMIT_S = 300
FLUSH_WAIT_S = 3


class Application(Processes):
    """One script on its own cluster."""

    def __init__(self, services: Services, name: str, arm: str) -> None:
        self.script, self.day = SCRIPTS[name], 'day1'
        work = services.folder.parent / f'{name}-{arm}'
        config = read_config(install.HERE / 'recoveries' / 'config.yaml') | OPTIONS
        super().__init__(Plan(work, {}, config | self.script.options, (), CLUSTER), work, services)
        self.config |= {'execution.batch.job-recovery.enabled': str('off' not in arm).lower(),
                        'high-availability.storageDir': (work / 'ha').as_uri(),
                        'taskmanager.memory.managed.size': '512m'}
        if self.script.uses_paimon:
            self.libraries += [f'{self.flink.paimon}/*', f'{install.hdfs_client()}/*']
        self.connect_services()

    def jvm_options(self, name: str) -> list[str]:
        return [*super().jvm_options(name), '-Xmx1g', '-XX:MetaspaceSize=256m']

    def start(self) -> None:
        self.write_configuration()
        self.start_master()
        self.start_worker()

    def start_master(self) -> Process:
        self.masters.append(self.java(
            f'master-{len(self.masters) + 1}', ENTRY_POINT, '--configDir', str(self.work / 'conf'),
            f'-Drest.port={free_port()}', '--job-classname', MAIN,
            str(self.script.write(self.work, self.day)), heap_mb=1000))
        return self.masters[-1]

    def last_log(self) -> str:
        log = self.masters[-1].log
        return log.read_text() if log.exists() else ''

    def wait(self, is_done: Callable[[], bool] = lambda: False) -> None:
        """Also returns when the JobManager has exited, or at the time limit."""
        limit = time.monotonic() + LIMIT_S
        while self.masters[-1].alive and time.monotonic() < limit and not is_done():
            # A publication lasts only a fraction of a second.
            time.sleep(0.3 if self.script.sign else 0.005)

    def is_crash_due(self) -> bool:
        if self.script.sign is None:
            return len(list(self.work.glob('out-day1/part=*'))) >= self.script.count
        signs = re.findall(f'ExecutionGraph .*{self.script.sign}', self.last_log())
        return len(signs) >= self.script.count

    def crash(self) -> None:
        self.wait(self.is_crash_due)
        time.sleep(FLUSH_WAIT_S if self.script.sign else 0)
        if not self.masters[-1].alive or not self.is_crash_due():
            raise RuntimeError(f'the crash missed its time; see {self.work / "log"}')
        self.masters[-1].end()

    def abandon(self, has_new_id: bool) -> None:
        """Removes everything but storageDir, and starts the next day's run."""
        self.workers[-1].end()
        self.services.stop('zookeeper')
        shutil.rmtree(self.services.folder / 'zookeeper')
        self.services.zookeeper()
        if has_new_id:
            self.config['high-availability.cluster-id'] += '-2'
        self.day = 'day2'
        self.start()

    def read_output(self) -> list[str] | None:
        """The rows, or None if the table cannot be read."""
        if not self.script.uses_paimon:
            return list(read_rows(self.work / f'out-{self.day}').elements())
        reader = self.java('reader', MAIN, str(READ_PAIMON.write(self.work, self.day)),
                           heap_mb=1000)
        output, _ = reader.popen.communicate(timeout=LIMIT_S)
        return re.findall(r'(?m)^\d+$', output) if reader.popen.returncode == 0 else None

    def compare_rows(self) -> dict[str, object]:
        rows = self.read_output()
        found = collections.Counter(int(row.partition(',')[0]) for row in rows or ())
        expected = collections.Counter(self.script.expected_rows(self.day))
        return {'rows': found.total(), 'missing': (expected - found).total(),
                'extra': (found - expected).total(),
                'unreadable': 'see log/reader.err' if rows is None else None,
                'rows_of_day1': sum(found[row] for row in INPUTS['day1'])}


def run(application: Application, arm: str) -> dict[str, object]:
    application.start()
    if arm != 'none':
        application.crash()
        if arm.startswith('stale'):
            application.abandon(arm == 'stale-new-id')
        else:
            application.start_master()
    application.wait()
    # A platform would try again.
    if arm != 'none' and 'Fatal error' in application.last_log():
        application.start_master()
        application.wait()
    log = application.last_log()
    states = re.findall(r'Job .* switched from state \w+ to (\w+)', log)
    return {'state': states[-1] if states else None,
            'exit_codes': [master.popen.poll() for master in application.masters],
            **application.compare_rows(),
            'errors': sorted(set(re.findall(r'Caused by: [\w.$]*\.(\w+)', log)))}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('flink', help='a version, such as 2.3.0')
    parser.add_argument('script', choices=SCRIPTS)
    parser.add_argument('arms', nargs='+', choices=ARMS)
    arguments = parser.parse_args()
    flink = install.Flink(arguments.flink)
    folder = flink.folder / 'applications'
    write_inputs(folder)
    services = Services(flink, pathlib.Path(tempfile.mkdtemp(dir=folder)))
    with contextlib.closing(services):
        for arm in arguments.arms:
            with contextlib.closing(Application(services, arguments.script, arm)) as application:
                record = {'flink': flink.version, 'script': arguments.script, 'arm': arm}
                print(json.dumps(record | run(application, arm)), flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        main()
    except RuntimeError as error:
        sys.exit(f'run_application.py: {error}')
