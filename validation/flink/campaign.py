# SPDX-License-Identifier: GPL-3.0-or-later
"""A blind campaign: record and import the jobs, store the advice and all predictions, then run."""
from __future__ import annotations

import concurrent.futures
import contextlib
import datetime
import fcntl
import hashlib
import json
import os
import pathlib
import random
import shutil
import tempfile
import threading
import time
import traceback
from collections.abc import Callable, Iterator, Sequence

import install
import sweep_targets
from advice import Recoup, config_name, settings
from blind import CAMPAIGNS, Record, is_complete, read_records
from job_run import ROLES, JobCluster, JobRun
from jobs import JOBS
from plan import read_config
from services import Services

SPDX = '# SPDX-License-Identifier: GPL-3.0-or-later\n'
CONFIGS = install.HERE / 'campaign-configs'
VERSIONS = {'sensors': '1.20.5', 'tolls': '2.3.0'}
RECORDINGS = 3  # of each job
CLUSTERS = RECORDINGS * len(VERSIONS)  # at once, so the recordings have the load of the later runs
PAUSES, CRASHES = ('0 s', '1 min', '3 min'), 6
# The failures in each further run of a job, which has the advised configuration.
ADVISED = (('worker-lost',), ('worker-lost',), ('drained',), ('drained',),
           ('worker-lost', 'killed'), ('killed', 'worker-lost'))
DEFAULTS: Record = {'seed': 1, 'size': 1}
# What the harness does, and Recoup is told. A restart time lasts from a process's exit to the start
# of the next one. boot_s is the time that a process then needs: measured, with class data sharing.
ENVIRONMENT = {'master_restart_s': 5, 'worker_restart_s': 5, 'grace_s': 30, 'boot_s': [2, 5]}
MINIMUM_S = 600  # of a job in a published campaign
ERRORS_IN_A_ROW = 3  # more would use up the campaign's runs on a broken machine


def stamped(record: Record) -> str:
    written = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='seconds')
    return json.dumps({'written': written, **record}) + '\n'


def append(path: pathlib.Path, record: Record) -> None:
    with path.open('a', encoding='utf-8') as stream:
        stream.write(stamped(record))


def draw_failures(generator: random.Random, job: str, kinds: Sequence[str],
                  duration_s: float) -> list[Record]:
    """One failure in each equal part of the job, at a random time of that part."""
    return [{'type': kind, 'worker': generator.randrange(JOBS[job].workers),
             'at_s': round((part + generator.uniform(0.1, 0.9)) / len(kinds) * duration_s, 3)}
            for part, kind in enumerate(kinds)]


def draw_cases(seed: int, durations_s: dict[str, float]) -> list[Record]:
    """All runs of a campaign. The random order spreads changes of the load over the settings."""
    generator, swept, advised = random.Random(seed), [], []
    for job, duration_s in sorted(durations_s.items()):
        crashes = draw_failures(generator, job, ['killed'] * CRASHES, duration_s)
        swept += [(job, pause, [crash]) for pause in PAUSES for crash in crashes]
        advised += [(job, 'advised', draw_failures(generator, job, kinds, duration_s))
                    for kinds in ADVISED]
    # The longer runs with the advice stay out of the last rounds, which would wait for them.
    generator.shuffle(swept)
    early = advised + swept[2 * CLUSTERS:]
    generator.shuffle(early)
    return [{'run': number, 'job': job, 'flink': VERSIONS[job], 'setting': setting,
             'config': config_name(job, setting), 'failures': failures}
            for number, (job, setting, failures) in enumerate(early + swept[:2 * CLUSTERS], 1)]


def machine_cpu_s() -> float:
    with open('/proc/stat', encoding='utf-8') as stream:
        user, nice, system, _, _, irq, softirq, steal = map(int, stream.readline().split()[1:9])
    return (user + nice + system + irq + softirq + steal) / os.sysconf('SC_CLK_TCK')


class Campaign:
    """Keeps the results in a folder, and the logs and archives below build/."""

    def __init__(self, recoup: pathlib.Path, folder: pathlib.Path, given: Record) -> None:
        self.folder = folder
        self.setup = self.open(given)
        self.recoup = Recoup(recoup, folder, self.setup)
        self.work = install.BUILD / 'blind' / f'{folder.name}-{self.setup["written"]}'.replace(
            ':', '').partition('+')[0]
        self.flinks = {job: install.Flink(version) for job, version in VERSIONS.items()}
        self.starting, self.storing = threading.Lock(), threading.Lock()
        self.cancelled = threading.Event()
        self.errors = 0  # in a row

    def open(self, given: Record) -> Record:
        """The setup of the campaign, which is stored first and cannot be changed."""
        path = self.folder / 'setup.jsonl'
        if not path.exists():
            setup = DEFAULTS | given
            if self.folder.exists() and any(self.folder.iterdir()):
                raise RuntimeError(f'{self.folder} has other files; specify a new folder')
            self.folder.mkdir(parents=True, exist_ok=True)
            for job in VERSIONS:
                shutil.copyfile(CONFIGS / f'{job}.yaml',
                                self.folder / config_name(job, 'unchanged'))
            append(path, {**setup, 'pauses': PAUSES, 'clusters': CLUSTERS,
                          'environment': ENVIRONMENT, 'set': settings(ENVIRONMENT),
                          'jobs': {job: JOBS[job].about for job in VERSIONS}})
        setup = read_records(path)[0]
        if setup['jobs'].keys() != VERSIONS.keys():
            raise RuntimeError(f'{self.folder} has a campaign of other jobs; specify a new folder')
        for name, value in given.items():
            if setup[name] != value:
                raise RuntimeError(f'{self.folder} was started with --{name} {setup[name]}; '
                                   'omit the option to resume it')
        return setup

    @contextlib.contextmanager
    def cluster(self, name: str, job: str, config: str) -> Iterator[JobCluster]:
        """A new cluster with its own ZooKeeper. It is not started yet."""
        work = self.work / name
        with contextlib.ExitStack() as stack:
            for part in ('tmp', 'zookeeper'):
                stack.callback(shutil.rmtree, work / part, ignore_errors=True)
            services = stack.enter_context(contextlib.closing(Services(self.flinks[job], work)))
            yield stack.enter_context(contextlib.closing(JobCluster(
                job, self.setup['size'], read_config(self.folder / config), work, services)))

    def observe(self, cluster: JobCluster, failures: Sequence[Record] = ()) -> Record:
        """Warms the cluster up and runs the job."""
        with self.starting:  # a start needs all processors
            if self.cancelled.is_set():
                raise InterruptedError('interrupted')
            cluster.start()
            cluster.warm_up()
        cluster.start_job()
        start, cpu_s = time.monotonic(), machine_cpu_s()
        seen = JobRun(cluster, self.cancelled).observe(
            failures, self.setup['environment'] if failures else None)
        return seen | {'busy_cores': round((machine_cpu_s() - cpu_s) / (time.monotonic() - start),
                                           2)}

    def concurrently(self, function: Callable[[Record], None], cases: Sequence[Record]) -> None:
        with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as pool:
            try:
                list(pool.map(function, cases))
            finally:
                self.cancelled.set()  # after an error or a signal, each thread closes its cluster
        self.cancelled.clear()

    def prepare(self, job: str) -> None:
        """Installs and compiles, and writes the class data archives that boot_s relies on."""
        flink = self.flinks[job]
        print(f'Flink {flink.version} runs {flink.jar}', flush=True)
        if not all(flink.class_data(role).exists() and flink.class_data(role).stat().st_mtime
                   > flink.jar.stat().st_mtime for role in ROLES):
            with self.cluster(f'class-data-{job}', job, config_name(job, 'unchanged')) as cluster:
                cluster.dump_classes = True
                cluster.start()
                cluster.warm_up()
                cluster.dump()

    def record(self, case: Record) -> None:
        """Runs a job without a fault, and keeps its archive."""
        job = case['job']
        # The name is as long as that of a later run, because each logged split contains its path.
        name = f'rec-{job[0]}{case["recording"]}'
        with self.cluster(name, job, config_name(job, 'unchanged')) as cluster:
            seen = self.observe(cluster)
            if seen['outcome'] != 'finished':
                raise RuntimeError(f'{job} is not correct without a fault: {seen}; '
                                   f'see {cluster.work}')
            shutil.copyfile(cluster.archive(), self.archive(job, case['recording']))
        with self.storing:
            append(self.folder / 'fault-free.jsonl', case | seen)
        print(f'Recorded {job}: {seen["duration_s"]} s', flush=True)

    def archive(self, job: str, recording: int) -> pathlib.Path:
        return self.work / f'{job}-{recording}.json'

    def import_job(self, job: str, recordings: Sequence[Record]) -> None:
        """Each recording becomes a scenario with the variation of all. The median one is kept."""
        table = next(iter(JOBS[job].data(0)[0]))
        example = self.work / 'run-01' / 'input' / table / f'{JOBS[job].splits // 2}.csv'
        archives = [self.archive(job, one['recording'])
                    for one in sorted(recordings, key=lambda one: float(one['duration_s']))]
        with tempfile.TemporaryDirectory() as folder:
            self.recoup.call('import', *archives, '--splits', JOBS[job].splits,
                             '--split-path', example.as_uri(), '-o', folder)
            text = pathlib.Path(folder, f'{archives[len(archives) // 2].stem}.yaml').read_text(
                encoding='utf-8')
        (self.folder / f'{job}.yaml').write_text(SPDX + text, encoding='utf-8')

    def predict(self) -> None:
        """Stores all advice and predictions in one step, so that one model makes them all."""
        recoup, recordings = self.recoup, read_records(self.folder / 'fault-free.jsonl')
        durations_s = {job: min(one['duration_s'] for one in recordings if one['job'] == job)
                       for job in VERSIONS}
        if self.folder.parent == CAMPAIGNS and min(durations_s.values()) < MINIMUM_S:
            raise RuntimeError(f'a published job must take {MINIMUM_S} s, but the recordings took '
                               f'{durations_s}; start a new campaign with a larger --size')
        model = {'version': ', '.join(recoup.call('--version').splitlines()[:3]),
                 'sha256': hashlib.sha256(recoup.binary.read_bytes()).hexdigest()}
        for job in VERSIONS:
            self.import_job(job, [one for one in recordings if one['job'] == job])
            recoup.advise(job, PAUSES)
        partial = self.folder / 'predictions.partial'
        partial.write_text(''.join(
            stamped({**case, 'recoup': model, 'predicted': recoup.predict(case),
                     'options': read_config(self.folder / case['config'])})
            for case in draw_cases(self.setup['seed'], durations_s)), encoding='utf-8')
        partial.rename(self.folder / 'predictions.jsonl')

    def run(self, case: Record) -> None:
        """Makes a run and stores it, whatever happens. No job is ever started twice."""
        if self.cancelled.is_set() or self.errors >= ERRORS_IN_A_ROW \
                or (self.work / 'stop').exists():
            return
        name = f'run-{case["run"]:02}'
        started = self.work / name / 'input'
        seen: Record = {'outcome': 'harness-error', 'error': 'interrupted'}
        try:
            if not started.exists():  # otherwise the harness was killed in this run
                with self.cluster(name, case['job'], case['config']) as cluster:
                    seen = self.observe(cluster, case['failures'])
        except Exception as cause:  # one broken run must not end an unattended campaign
            traceback.print_exc()
            seen['error'] = repr(cause).replace(str(install.BUILD), 'build/flink')
        with self.storing:
            self.errors = self.errors + 1 if 'error' in seen else 0
            if started.exists():  # otherwise nothing was observed, and the run stays open
                append(self.folder / 'runs.jsonl', {'run': case['run'], **seen})
        print(f'Run {case["run"]} ({case["job"]}, {case["setting"]}): {seen["outcome"]}',
              flush=True)

    def complete(self) -> None:
        """Does what is not stored yet."""
        for job in VERSIONS:
            self.prepare(job)
        if not (self.folder / 'predictions.jsonl').exists():
            stored = {(one['job'], one['recording'])
                      for one in read_records(self.folder / 'fault-free.jsonl')}
            self.concurrently(self.record, [
                {'job': job, 'flink': VERSIONS[job], 'recording': number}
                for number in range(1, RECORDINGS + 1) for job in VERSIONS
                if (job, number) not in stored])
            self.predict()
            print(f'Stored the predictions. Commit {self.folder}, and repeat the command to make '
                  'the runs.')
            return
        done = {seen['run'] for seen in read_records(self.folder / 'runs.jsonl')}
        (self.work / 'stop').unlink(missing_ok=True)
        self.concurrently(self.run, [case for case in read_records(
            self.folder / 'predictions.jsonl') if case['run'] not in done])
        if not is_complete(self.folder):
            raise RuntimeError(f'the campaign is incomplete; fix any error above, and repeat the '
                               f'command. The logs are in {self.work}')
        print(sweep_targets.summary(sweep_targets.read(self.folder)))

    def advance(self) -> None:
        """Continues the campaign to its end."""
        print(f'The logs are in {self.work}', flush=True)
        with (self.folder / 'setup.jsonl').open('rb') as guard:
            try:
                fcntl.flock(guard, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise RuntimeError(f'{self.folder} is in use by another process') from None
            self.complete()
