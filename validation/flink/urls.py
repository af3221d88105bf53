# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports a job by URL from a real JobManager and history server, and records their responses."""
import contextlib
import gzip
import json
import pathlib
import subprocess
import urllib.error
from typing import Any

import install
from job_run import JobCluster, JobRun
from plan import read_config
from services import LOCAL, Services, environment, fetch, free_port

CONFIG = install.HERE / 'config.yaml'
RESPONSES = install.HERE / 'responses'
UNKNOWN_JOB = '0' * 32
JOB_SIZE = 0.1
# A value with characters that are special in YAML, and one that Flink masks.
OPTIONS = {'env.java.opts.jobmanager': '-Xrs -Dnote="a: b #c"', 's3.secret-key': 'not-a-real-key',
           'restart-strategy.type': 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '3'}


def get(url: str) -> tuple[int, str]:
    """The status and body of a response. The status is 0 if nothing listens yet."""
    try:
        return 200, fetch(url).decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()
    except OSError:
        return 0, ''


def start_history_server(cluster: JobCluster) -> str:
    port = free_port()
    folder = cluster.work / 'history'
    folder.mkdir()
    options = {'web.address': LOCAL, 'web.port': port, 'web.tmpdir': str(folder / 'web'),
               'archive.fs.dir': cluster.config['jobmanager.archive.fs.dir'],
               'archive.fs.refresh-interval': 500}
    (folder / 'config.yaml').write_text(
        ''.join(f'historyserver.{key}: {json.dumps(value)}\n' for key, value in options.items()),
        encoding='utf-8')
    cluster.java('history', 'org.apache.flink.runtime.webmonitor.history.HistoryServer',
                 '--configDir', str(folder), heap_mb=256)
    return f'http://{LOCAL}:{port}'


def record(base: str, job: str) -> dict[str, tuple[int, str]]:
    vertices = [f'/jobs/{job}/vertices/{vertex["id"]}'
                for vertex in json.loads(get(f'{base}/jobs/{job}')[1])['vertices']]
    paths = ['/config', '/jobmanager/config', '/jobs/overview', f'/jobs/{UNKNOWN_JOB}',
             f'/jobs/{job}', f'/jobs/{job}/jobmanager/config',
             f'/jobs/{job}/jobmanager/environment', *vertices,
             *(f'{vertex}/subtasktimes' for vertex in vertices)]
    return {path: get(base + path) for path in paths}


def call(recoup: pathlib.Path, folder: pathlib.Path, *words: object) -> str:
    """The output of a command whose simulated job may fail."""
    done = subprocess.run([recoup, *map(str, words)], cwd=folder, env=environment(folder),
                          text=True, capture_output=True, check=False)
    if done.returncode not in (0, 1, 4):
        raise RuntimeError(f'recoup {words[0]} failed: {done.stderr}')
    return done.stdout


def compare(recoup: pathlib.Path, cluster: JobCluster, archive: pathlib.Path,
            servers: dict[str, str]) -> bool:
    """Prints whether each server gives the archive's scenario and the file's configuration."""
    def scenario(name: str, job: object) -> str:
        call(recoup, cluster.work, 'import', job, '-o', name)
        return (cluster.work / name / f'{archive.name}.yaml').read_text(encoding='utf-8')

    def fingerprint(config: str) -> str:
        result = call(recoup, cluster.work, 'run', archive, '--config', config, '--format', 'json')
        return str(json.loads(result)['fingerprint'])

    expected = scenario('from-archive', archive)
    expected_run = fingerprint('conf/config.yaml')
    checks = {"the cluster's configuration": fingerprint(servers['jobmanager']) == expected_run}
    for name, base in servers.items():
        url = f'{base}/#/job/completed/{archive.name}/overview'
        checks[f'the scenario from the {name}'] = scenario(f'from-{name}', url) == expected
        checks[f"the job's configuration from the {name}"] = fingerprint(url) == expected_run
    for name, is_same in checks.items():
        print(f'Flink {cluster.flink.version}, {name}: {"the same" if is_same else "DIFFERENT"}')
    return all(checks.values())


def save(cluster: JobCluster, recording: dict[str, Any]) -> None:
    """Stores a recording without this machine's paths."""
    text = json.dumps(recording, indent=1)
    for path, neutral in ((cluster.work, '/var/flink'), (cluster.flink.home, '/opt/flink'),
                          (cluster.flink.folder, '/opt/flink'), (install.HERE, '/opt/jobs')):
        text = text.replace(str(path), neutral)
    RESPONSES.mkdir(exist_ok=True)
    (RESPONSES / f'{cluster.flink.version}.json.gz').write_bytes(
        gzip.compress(text.encode(), mtime=0))


def validate(recoup: pathlib.Path, services: Services, saves: bool) -> bool:
    """Runs the SQL job, and returns whether all ways to import it agree."""
    config = read_config(CONFIG) | OPTIONS
    work = services.flink.folder / 'runs' / 'urls'
    with contextlib.closing(JobCluster('invoices', JOB_SIZE, config, work, services)) as cluster:
        cluster.start()
        cluster.start_job()
        if (outcome := JobRun(cluster).observe()['outcome']) != 'finished':
            raise RuntimeError(f'the job ended as {outcome}; see {work / "log"}')
        cluster.client.popen.wait()
        cluster.processes.remove(cluster.client)
        servers = {'jobmanager': f'http://{LOCAL}:{cluster.masters[0].rest_port}',
                   'history-server': start_history_server(cluster)}
        job = cluster.rest(cluster.masters[0], '/jobs')['jobs'][0]['id']
        # The overview is written after the job's own files.
        cluster.await_that(lambda: job in get(servers['history-server'] + '/jobs/overview')[1],
                           'the job on the history server')
        archive = cluster.archive()
        if saves:
            save(cluster, {'flink': cluster.flink.version, 'job': job,
                           'archive': archive.read_text(encoding='utf-8'),
                           **{name: record(base, job) for name, base in servers.items()}})
        return compare(recoup.resolve(), cluster, archive, servers)
