# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a configuration through Flink's own scripts, and returns the options of each process."""
import contextlib
import json
import os
import re
import select
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator
from typing import Any

import install
from cluster import OPENED
from services import JVM_OPTIONS, LOCAL, Services, environment, fetch, free_port
from syntax_inputs import QUORUM, SCRIPT, SQL, STATEMENT, STORAGE

Seen = dict[str, Any]

LIMIT_S = 90
ROLES = {'StandaloneSessionClusterEntrypoint': 'jobmanager', 'TaskManagerRunner': 'taskmanager',
         'StandaloneApplicationClusterEntryPoint': 'jobmanager'}
OPENS = [f'--add-opens=java.base/{package}=ALL-UNNAMED' for package in OPENED]
# Takes the place of `java`, and passes its arguments to Parsers.java.
JAVA = '''#!/bin/bash
cd "$HOME" && exec 9>lock && flock 9 && printf '%s\\0' "$@" >request && cat reply
'''


def session_options(output: str) -> dict[str, str]:
    """The table that the SQL client prints for SET."""
    return dict(re.findall(r'(?m)^\| +(\S+) \| +(.*?) \|\r?$', output))


class Judge:
    """A folder that looks like an installation of Flink."""

    def __init__(self, flink: install.Flink, name: str) -> None:
        self.flink, self.work = flink, flink.folder / 'runs' / name
        shutil.rmtree(self.work, ignore_errors=True)
        self.work.mkdir(parents=True)
        (self.work / 'bin').symlink_to(flink.home / 'bin')
        shutil.copy(flink.jar, self.work / 'job.jar')
        self.variables = environment(self.work) | {
            'FLINK_CONF_DIR': str(self.work / 'conf'), 'FLINK_LOG_DIR': str(self.work / 'log'),
            'FLINK_PID_DIR': str(self.work / 'log'), 'FLINK_OPT_DIR': str(flink.home / 'opt'),
            'FLINK_LIB_DIR': str(flink.home / 'lib'), 'HADOOP_CONF_DIR': str(self.work / 'conf'),
            'HADOOP_CLASSPATH': f'{flink.jar}:{flink.sql_gateway}/*'}

    def prepare(self, files: dict[str, str], statement: str, port: int) -> str:
        """Writes the files, and returns a script that starts the cluster and submits the job."""
        for folder in ('conf', 'log', 'tmp'):
            shutil.rmtree(self.work / folder, ignore_errors=True)
            (self.work / folder).mkdir()
        for logging in (self.flink.home / 'conf').glob('log4j*'):
            shutil.copy(logging, self.work / 'conf')
        own = {**dict.fromkeys(('jobmanager.bind-host', 'jobmanager.rpc.address', 'rest.address',
                                'rest.bind-address', 'sql-gateway.endpoint.rest.bind-address'),
                               LOCAL),
               'rest.port': port, 'jobmanager.rpc.port': free_port(), 'rest.retry.delay': 500,
               'io.tmp.dirs': self.work / 'tmp', 'web.tmpdir': self.work / 'tmp',
               'high-availability.cluster-id': f'c{port}', 'taskmanager.memory.process.size': '2g',
               'env.java.opts.all': ' '.join(OPENS)}
        name, text = next(iter(files.items()))
        (self.work / 'conf' / name).write_text(
            text + ''.join(f'{key}: {value}\n' for key, value in own.items()), encoding='utf-8')
        (self.work / SQL).write_text(files.get(SQL, STATEMENT + '\n').replace(STATEMENT, statement),
                                     encoding='utf-8')
        script = files.get(SCRIPT, f'bin/sql-client.sh -f {SQL}\n' if SQL in files else '')
        has_start = re.search(r'(jobmanager|standalone-job|-session)\.sh|-application|-per-job|'
                              'yarn-cluster', script + text)
        return script if has_start else 'bin/jobmanager.sh start\n' + script

    @contextlib.contextmanager
    def running(self, script: str) -> Iterator[int]:
        """Yields a pipe that ends when all processes of the script have, daemons included."""
        ended, alive = os.pipe()
        with (self.work / 'output').open('wb') as output:
            shell = subprocess.Popen(['bash', '-c', script], cwd=self.work, env=self.variables,
                                     stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                     pass_fds=[alive], start_new_session=True)
        os.close(alive)
        try:
            yield ended
        finally:
            os.killpg(shell.pid, signal.SIGKILL)  # the group that was started above
            shell.wait()
            os.close(ended)


def has_ended(pipe: int, wait_s: float) -> bool:
    return bool(select.select([pipe], [], [], wait_s)[0])


class Parsers(Judge):
    """The scripts are real, but one JVM runs only the parsers of all the processes."""

    def __init__(self, flink: install.Flink) -> None:
        super().__init__(flink, 'syntax-parsers')
        for pipe in ('request', 'reply'):
            os.mkfifo(self.work / pipe)
        java = self.work / 'jdk' / 'bin' / 'java'
        java.parent.mkdir(parents=True)
        java.write_text(JAVA, encoding='utf-8')
        java.chmod(0o755)
        path = (f'{flink.home}/lib/*:{flink.home}/opt/*:{install.hdfs_client()}/*:'
                f'{self.variables["HADOOP_CLASSPATH"]}:{flink.home}/bin/*')
        with (self.work / 'parsers.log').open('wb') as log:
            self.jvm = subprocess.Popen(
                ['java', *JVM_OPTIONS, *OPENS, f'-Djava.io.tmpdir={self.work}',
                 f'-Duser.home={self.work}', '-cp', path, 'recoup.flink.Parsers'], cwd=self.work,
                env=self.variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.variables['JAVA_HOME'] = str(self.work / 'jdk')

    def close(self) -> None:
        self.jvm.kill()
        self.jvm.wait()

    def observe(self, files: dict[str, str]) -> Seen:
        observed = self.work / 'observed'
        observed.write_bytes(b'')
        with self.running(self.prepare(files, 'SET;', 8081)) as ended:
            if not has_ended(ended, LIMIT_S):
                raise TimeoutError(f'the parsers do not answer; see {self.work}, for {files}')
        seen: Seen = {}
        for process in map(json.loads, observed.read_text(encoding='utf-8').splitlines()):
            if 'error' in process:
                return {'error': process['error']}
            if '[ERROR]' in process.get('output', ''):
                return {'error': process['output'].partition('[ERROR]')[2]}
            role = ROLES.get(process['main'], 'client')
            seen[role] = process.get('options') or session_options(process['output'])
            if role == 'jobmanager':
                seen['jvm'] = process['jvm']
        address = seen.get('jobmanager', {}).get('jobmanager.rpc.address', '')
        if address.startswith('-D') or seen.get('jobmanager', {}).get('rest.port', '')[:2] == '-D':
            return {'error': "an option has become the JobManager's address or port"}
        return seen or {'error': 'the script starts no process'}


class JobManager(Judge):
    """A real JobManager with ZooKeeper, and the real client. Options come from the REST API."""

    def __init__(self, services: Services) -> None:
        super().__init__(services.flink, 'syntax-jobmanager')
        self.quorum = services.zookeeper()['high-availability.zookeeper.quorum']
        self.variables['JAVA_TOOL_OPTIONS'] = (
            '-XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true '
            f'-Djava.io.tmpdir={self.work}/tmp -Duser.home={self.work}')

    def read(self, port: int, has_job: bool, is_sql: bool) -> Seen:
        """Raises OSError or IndexError until the JobManager has started and has the job."""
        def get(path: str) -> Any:
            return json.loads(fetch(f'http://{LOCAL}:{port}{path}'))

        get('/overview')  # needs an elected leader
        seen = {'jobmanager': {each['key']: each['value'] for each in get('/jobmanager/config')},
                'jvm': get('/jobmanager/environment')['jvm']['options']}
        if has_job:
            job = get(f'/jobs/{get("/jobs")["jobs"][0]["id"]}/config')
            seen['client'] = job.get('execution-config', {}).get('user-config')
            if not seen['client'] and not is_sql:
                raise IndexError('the job is initializing')
        if is_sql:  # the REST API does not show the options of a SQL job
            seen['client'] = session_options((self.work / 'output').read_text(encoding='utf-8'))
        return seen

    def observe(self, files: dict[str, str]) -> Seen:
        port, storage = free_port(), f'file://{self.work}/tmp/ha'
        script = self.prepare({name: text.replace(QUORUM, self.quorum).replace(STORAGE, storage)
                               for name, text in files.items()}, f'SET;\n{STATEMENT}', port)
        limit = time.monotonic() + LIMIT_S
        with self.running(script) as ended:
            while not has_ended(ended, 0.3) and time.monotonic() < limit:
                with contextlib.suppress(OSError, IndexError):
                    seen = self.read(port, bool(re.search('flink run|sql-client', script)),
                                     SQL in files)
                    text = json.dumps(seen).replace(self.quorum, QUORUM).replace(storage, STORAGE)
                    return dict(json.loads(text))
        return {'error': 'the JobManager did not start, or did not get the job'}
