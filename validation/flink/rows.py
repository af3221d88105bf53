# SPDX-License-Identifier: GPL-3.0-or-later
"""Crashes the JobManager of small jobs, and compares their output rows. See rows/README.md."""
import concurrent.futures
import contextlib
import dataclasses
import functools
import json
import pathlib
import random
import shutil
import time
from collections.abc import Callable, Iterator, Sequence

import install
from advice import Recoup, config_name, settings
from attempts import ENDS
from blind import Record
from campaign import ENVIRONMENT
from cluster import now_ms
from job_run import JobCluster, JobRun
from jobs import JOBS, check_output
from plan import read_config
from services import START_LIMIT_S, Services

HOME = install.HERE / 'rows'
ADVISED = ('copy', 'distinct', 'merge')
NAMES = (*ADVISED, 'output-format', 'overwrite', 'hybrid', 'pruning')
RECOVERY = 'execution.batch.job-recovery.enabled'
AUTO = 'execution.batch.adaptive.auto-parallelism.enabled'
CRASHES, AIMED_CRASHES = 5, 2
CLUSTERS = 3  # at once; the jobs mostly sleep
FLUSH_MS = 1500  # after which the event log has a finish
LIMIT_S = 50  # from the crash; a failing committer would be retried for much longer
# Without other known issues, so that a run shows only the one that it aims at.
AIMED = {AUTO: 'false', 'parallelism.default': '4', 'restart-strategy.type': 'exponential-delay',
         'execution.batch.job-recovery.snapshot.min-pause': '0 s',
         'cluster.registration.initial-timeout': '10 s', 'taskmanager.registration.timeout': '1 d'}

Trigger = Callable[[JobRun], bool]  # whether the crash is due


@dataclasses.dataclass(frozen=True)
class Arm:
    """The runs of one job with one configuration, which share a session cluster."""

    job: str
    setting: str
    config: dict[str, str]
    triggers: Sequence[Trigger]


def has_run_for(seconds: float, run: JobRun) -> bool:
    return run.seconds(now_ms()) >= seconds


def has_logged_a_finish(run: JobRun) -> bool:
    return any(one.finished and one.stop_ms is not None and now_ms() - one.stop_ms > FLUSH_MS
               for one in run.history.attempts.values())


def is_publishing(run: JobRun) -> bool:
    """Waits for the first published file, because all are moved within one poll of the logs."""
    limit = time.monotonic() + START_LIMIT_S
    while not any(run.cluster.output.glob('part=*/*')):
        if time.monotonic() > limit:
            raise RuntimeError(f'nothing was published; see {run.cluster.work / "log"}')
        time.sleep(0.002)
    return True


def crash(run: JobRun) -> None:
    master = run.cluster.masters[-1]
    master.end()
    run.follow()
    run.history.exited(master.name, now_ms())
    run.cluster.start_master()


def cancel(run: JobRun) -> None:
    master = run.cluster.masters[-1]
    for job in run.cluster.rest(master, '/jobs').get('jobs', []):
        if job['status'] not in ENDS:
            run.cluster.cancel(job['id'])


def count_rows(cluster: JobCluster) -> dict[str, int]:
    if cluster.output_file_system != 'file://':
        *java, _ = cluster.services.hdfs_server('')
        install.call(*java, 'org.apache.hadoop.fs.FsShell', '-get',
                     f'{cluster.output_file_system}{cluster.output}', cluster.output)
    return check_output(cluster.output, cluster.expected)


def run_once(cluster: JobCluster, number: int, is_due: Trigger) -> Record:
    cluster.start_client(cluster.work / f'run-{number}', 1, cluster.program.splits)
    if cluster.program is JOBS['pruning']:
        load = JobRun(cluster)  # the script first fills its table
        load.await_start()
        while not load.is_over():
            load.follow()
    cluster.submit()
    run = JobRun(cluster)
    run.await_start()
    while not run.is_over() and not is_due(run):
        run.follow()
    crash_s = None if run.is_over() else run.seconds(now_ms())
    if crash_s is not None:
        crash(run)
        while not run.is_over() and not has_run_for(crash_s + LIMIT_S, run):
            run.follow()
    log = cluster.masters[-1].log.read_text(encoding='utf-8') if crash_s is not None else ''
    record = {'crash_s': crash_s, 'state': run.history.state, **count_rows(cluster),
              'duration_s': run.seconds(run.history.changed_ms),
              'busy_s': run.history.work()['busy_s'],
              'replayed': 'Replay all job events successfully' in log,
              'recovery_failed': 'recover failed from JM failover' in log,
              'global_failures': log.count('Trying to recover from a global failure')}
    cancel(run)
    # The next run must find neither this job nor its last lines.
    cluster.processes = [one for one in cluster.processes if one.alive and one.name != 'client']
    cluster.client.end()
    cluster.await_slots(cluster.masters[-1], cluster.plan.count('cluster.slots'))
    cluster.new_lines()
    return record


class Rows:
    def __init__(self, recoup: pathlib.Path, flink: install.Flink, seed: int) -> None:
        self.flink, self.seed = flink, seed
        self.folder = flink.folder / 'rows'
        self.folder.mkdir(exist_ok=True)
        environment: Record = {**ENVIRONMENT, 'master_restart_s': 0}
        self.recoup = Recoup(recoup.resolve(), self.folder,
                             {'environment': environment, 'set': settings(environment)})
        self.recoup.sets += ['--longest-pause=1s']
        self.config = read_config(HOME / 'config.yaml')

    @contextlib.contextmanager
    def cluster(self, job: str, name: str, config: dict[str, str]) -> Iterator[JobCluster]:
        work = self.folder / f'{job}-{name}'
        with contextlib.closing(Services(self.flink, work)) as services, \
                contextlib.closing(JobCluster(job, 1, config, work, services)) as cluster:
            if job == 'output-format':
                cluster.output_file_system = \
                    services.hdfs['high-availability.storageDir'].removesuffix('/ha')
                cluster.config['flink.hadoop.dfs.replication'] = '1'
                cluster.libraries.append(f'{install.hdfs_client()}/*')
            if job == 'pruning':
                cluster.libraries += [f'{self.flink.paimon}/*', f'{install.hdfs_client()}/*']
            yield cluster

    def record(self, job: str) -> float:
        """Imports a run without a failure as JOB.yaml, and returns its duration."""
        with self.cluster(job, 'recording', self.config) as cluster:
            cluster.start()
            cluster.warm_up()
            found = run_once(cluster, 0, lambda _: False)
            if found['state'] != 'FINISHED' or found['missing'] or found['extra']:
                raise RuntimeError(f'{job} is not correct without a failure: {found}')
            shutil.copyfile(cluster.archive(), self.folder / f'{job}.json')
        (self.folder / f'{job}.yaml').unlink(missing_ok=True)
        self.recoup.call('import', f'{job}.json', '--splits', 10)
        return float(found['duration_s'])

    def arms(self, job: str) -> list[Arm]:
        if job not in ADVISED:
            triggers: dict[str, Trigger] = {'overwrite': is_publishing,
                                            'pruning': functools.partial(has_run_for, 8)}
            aimed = [triggers.get(job, has_logged_a_finish)] * AIMED_CRASHES
            return [Arm(job, setting, {**self.config, **AIMED, RECOVERY: value}, aimed)
                    for setting, value in (('recovery', 'true'), ('no-recovery', 'false'))]
        duration_s = self.record(job)
        shutil.copyfile(HOME / 'config.yaml', self.folder / config_name(job, 'unchanged'))
        self.recoup.advise(job)
        advised = read_config(self.folder / config_name(job, 'advised'))
        unfixed = {key: value for key, value in advised.items()
                   if key not in (AUTO, 'parallelism.default')}
        # One crash in each part of the job. The last fifth is spared, as a run can be faster.
        draw = random.Random(f'{self.seed} {job}')
        times = [functools.partial(has_run_for, 0.8 * duration_s * (part + draw.random()) / CRASHES)
                 for part in range(CRASHES)]
        return [Arm(job, 'advised', advised, times), Arm(job, 'unfixed', unfixed, times),
                Arm(job, 'explicit', {**unfixed, 'rows.sink-parallelism': '4'}, times[2::2])]

    def run(self, arm: Arm) -> list[Record]:
        records = []
        with self.cluster(arm.job, arm.setting, arm.config) as cluster:
            cluster.start()
            for number, trigger in enumerate(arm.triggers):
                records.append({'job': arm.job, 'setting': arm.setting, 'flink': self.flink.version,
                                **run_once(cluster, number, trigger)})
                print(json.dumps(records[-1]), flush=True)
        return records

    def measure(self, jobs: Sequence[str], saves: bool) -> None:
        """Prints a record of each run. With `saves`, adds them and the advice to rows/."""
        with self.cluster('distinct', 'class-data', self.config) as cluster:
            cluster.update_class_data()
        with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as pool:
            arms = [arm for some in pool.map(self.arms, jobs) for arm in some]
            for records in pool.map(self.run, arms):
                if saves:
                    self.save(records)

    def save(self, records: list[Record]) -> None:
        with (HOME / 'runs.jsonl').open('a', encoding='utf-8') as stream:
            stream.writelines(json.dumps(record) + '\n' for record in records)
        if records[0]['setting'] == 'advised':
            job = records[0]['job']
            shutil.copy(self.folder / config_name(job, 'advised'), HOME)
            scenario = (self.folder / f'{job}.yaml').read_text(encoding='utf-8')
            (HOME / f'{job}.yaml').write_text(
                f'# SPDX-License-Identifier: GPL-3.0-or-later\n{scenario}', encoding='utf-8')
