# SPDX-License-Identifier: GPL-3.0-or-later
"""A blind campaign: record and import the jobs, store the advice and all predictions, then run."""
import concurrent.futures
import contextlib
import datetime
import fcntl
import hashlib
import json
import os
import pathlib
import shutil
import tempfile
import threading
import time
import traceback
from collections.abc import Callable, Iterator, Sequence

import install
import published
from advice import Recoup, config_name, settings
from blind import CAMPAIGNS, Record, is_complete, read_records
from designs import CLUSTERS, DESIGNS, draw_cases
from job_run import JobCluster, JobRun
from jobs import JOBS
from plan import read_config, read_yaml
from services import Services

SPDX = '# SPDX-License-Identifier: GPL-3.0-or-later\n'
CONFIGS = install.HERE / 'campaign-configs'
RECORDINGS = 3  # of each job; two jobs then fill all clusters, and have the load of the later runs
DEFAULTS: Record = {'design': 'pauses', 'seed': 1, 'size': 1}
# What the harness does, and Recoup is told. A restart time lasts from a process's exit to the start
# of the next one. boot_s is the time that a process then needs: measured, with class data sharing.
ENVIRONMENT = {'master_restart_s': 5, 'master_replace_s': 15, 'worker_restart_s': 5, 'grace_s': 30,
               'boot_s': [2, 5]}
ERRORS_IN_A_ROW = 3  # more would use up the campaign's runs on a broken machine


def stamped(record: Record) -> str:
    written = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='seconds')
    return json.dumps({'written': written, **record}) + '\n'


def append(path: pathlib.Path, record: Record) -> None:
    with path.open('a', encoding='utf-8') as stream:
        stream.write(stamped(record))


def machine_cpu_s() -> float:
    with open('/proc/stat', encoding='utf-8') as stream:
        user, nice, system, _, _, irq, softirq, steal = map(int, stream.readline().split()[1:9])
    return (user + nice + system + irq + softirq + steal) / os.sysconf('SC_CLK_TCK')


class Campaign:
    """Keeps the results in a folder, and the logs and archives below build/."""

    def __init__(self, recoup: pathlib.Path, folder: pathlib.Path, given: Record) -> None:
        self.folder = folder
        self.setup = self.open(given)
        self.design = DESIGNS[self.setup['design']]
        self.recoup = Recoup(recoup, folder, self.setup)
        self.work = install.BUILD / 'blind' / f'{folder.name}-{self.setup["written"]}'.replace(
            ':', '').partition('+')[0]
        self.flinks = {job: install.Flink(version) for job, version in self.design.versions.items()}
        self.starting, self.storing = threading.Lock(), threading.Lock()
        self.cancelled = threading.Event()
        self.errors = 0  # in a row

    def open(self, given: Record) -> Record:
        """The setup of the campaign, which is stored first and cannot be changed."""
        path = self.folder / 'setup.jsonl'
        if not path.exists():
            setup = DEFAULTS | given
            design = DESIGNS[setup['design']]
            if design.needs_root and os.geteuid():
                raise RuntimeError(f'the design {setup["design"]} mounts a volume for its storage '
                                   'faults; run it as root')
            if self.folder.exists() and any(self.folder.iterdir()):
                raise RuntimeError(f'{self.folder} has other files; specify a new folder')
            self.folder.mkdir(parents=True, exist_ok=True)
            for job in design.versions:
                shutil.copyfile(CONFIGS / f'{job}.yaml',
                                self.folder / config_name(job, 'unchanged'))
            append(path, {**setup, **design.setup, 'sizes': design.sizes, 'clusters': CLUSTERS,
                          'environment': ENVIRONMENT, 'set': settings(ENVIRONMENT),
                          'jobs': {job: JOBS[job].about for job in design.versions}})
        setup = read_records(path)[0]
        if 'design' not in setup:
            raise RuntimeError(f'{self.folder} has a campaign of an earlier harness; specify a new '
                               'folder')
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
                job, self.setup['size'] * self.setup['sizes'][job],
                read_config(self.folder / config), work, services)))

    def observe(self, cluster: JobCluster, failures: Sequence[Record] = ()) -> Record:
        """Warms the cluster up and runs the job."""
        with self.starting:  # a start needs all processors
            if self.cancelled.is_set():
                raise InterruptedError('interrupted')
            if any(failure['type'].startswith('storage') for failure in failures):
                cluster.mount_volume()
            cluster.start()
            cluster.warm_up()
        cluster.start_job()
        start, cpu_s = time.monotonic(), machine_cpu_s()
        seen = JobRun(cluster, self.cancelled).observe(
            failures, self.setup['environment'] if failures else None)
        return seen | {'busy_cores': round((machine_cpu_s() - cpu_s) / (time.monotonic() - start),
                                           2)}

    def concurrently(self, function: Callable[[Record], None], cases: Sequence[Record]) -> None:
        """A job that computes needs all processors, so its runs come last, one at a time."""
        for computes, clusters in ((False, CLUSTERS), (True, 1)):
            with concurrent.futures.ThreadPoolExecutor(clusters) as pool:
                try:
                    list(pool.map(function, [case for case in cases
                                             if JOBS[case['job']].computes == computes]))
                finally:
                    self.cancelled.set()  # after an error or a signal, each thread ends its cluster
            self.cancelled.clear()

    def prepare(self, job: str) -> None:
        """Installs and compiles, and writes the class data archives that boot_s relies on."""
        flink = self.flinks[job]
        print(f'Flink {flink.version} runs {flink.jar}', flush=True)
        with self.cluster(f'class-data-{job}', job, config_name(job, 'unchanged')) as cluster:
            cluster.update_class_data()

    def record(self, case: Record) -> None:
        """Runs a job without a fault, and keeps its archive."""
        job = case['job']
        # The name is as long as that of a later run, because each logged split contains its path.
        name = f'rec-{list(self.flinks).index(job)}{case["recording"]}'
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
        example = self.work / 'run-01' / 'input' / JOBS[job].table / f'{JOBS[job].splits // 2}.csv'
        archives = [self.archive(job, one['recording'])
                    for one in sorted(recordings, key=lambda one: float(one['duration_s']))]
        with tempfile.TemporaryDirectory() as folder:
            self.recoup.call('import', *archives, '--splits', JOBS[job].splits,
                             '--split-path', example.as_uri(), '-o', folder)
            text = pathlib.Path(folder, f'{archives[len(archives) // 2].stem}.yaml').read_text(
                encoding='utf-8')
        (self.folder / f'{job}.yaml').write_text(SPDX + text, encoding='utf-8')

    def aim(self, job: str, failure: Record) -> Record:
        """Replaces the index of a stage by its name in Recoup and its vertex ID in Flink."""
        if 'stage' not in failure:
            return failure
        stages = read_yaml(self.folder / f'{job}.yaml')['job']['stages']
        answers = (json.loads(one['json']) for one in json.loads(
            self.archive(job, 1).read_text(encoding='utf-8'))['archive'])
        vertices = next(one['vertices'] for one in answers if 'vertices' in one)
        assert len(stages) == len(vertices), 'the importer keeps the vertices and their order'
        return failure | {'stage': stages[failure['stage']]['name'],
                          'vertex': vertices[failure['stage']]['id']}

    def cases(self, durations_s: dict[str, float]) -> Iterator[Record]:
        """Writes the configuration of each run, and yields the run."""
        drawn = draw_cases(self.design, self.setup['seed'], durations_s)
        for number, (job, case) in enumerate(drawn, 1):
            yield {'run': number, 'job': job, 'flink': self.flinks[job].version,
                   'setting': case.setting, 'family': case.family,
                   'config': self.recoup.configure(job, case.setting, case.options),
                   'failures': [self.aim(job, failure) for failure in case.failures]}

    def predict(self) -> None:
        """Stores all advice and predictions in one step, so that one model makes them all."""
        recoup, recordings = self.recoup, read_records(self.folder / 'fault-free.jsonl')
        durations_s = {job: min(one['duration_s'] for one in recordings if one['job'] == job)
                       for job in self.flinks}
        minimum_s = self.design.minimum_s
        if self.folder.parent == CAMPAIGNS and min(durations_s.values()) < minimum_s:
            raise RuntimeError(f'a published job must take {minimum_s} s, but the recordings took '
                               f'{durations_s}; start a new campaign with a larger --size')
        model = {'version': ', '.join(recoup.call('--version').splitlines()[:3]),
                 'sha256': hashlib.sha256(recoup.binary.read_bytes()).hexdigest()}
        for job in self.flinks:
            self.import_job(job, [one for one in recordings if one['job'] == job])
            recoup.advise(job)
        partial = self.folder / 'predictions.partial'
        partial.write_text(''.join(
            stamped({**case, 'recoup': model, 'predicted': recoup.predict(case),
                     'options': read_config(self.folder / case['config'])})
            for case in self.cases(durations_s)), encoding='utf-8')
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
        for job in self.flinks:
            self.prepare(job)
        if not (self.folder / 'predictions.jsonl').exists():
            stored = {(one['job'], one['recording'])
                      for one in read_records(self.folder / 'fault-free.jsonl')}
            self.concurrently(self.record, [
                {'job': job, 'flink': self.flinks[job].version, 'recording': number}
                for number in range(1, RECORDINGS + 1) for job in self.flinks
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
        print(published.read(self.folder).summary)

    def advance(self) -> None:
        """Continues the campaign to its end."""
        print(f'The logs are in {self.work}', flush=True)
        with (self.folder / 'setup.jsonl').open('rb') as guard:
            try:
                fcntl.flock(guard, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise RuntimeError(f'{self.folder} is in use by another process') from None
            self.complete()
