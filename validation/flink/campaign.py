# SPDX-License-Identifier: GPL-3.0-or-later
"""A blind campaign: record and import the jobs, store the advice and all predictions, then run."""
from __future__ import annotations

import contextlib
import datetime
import fcntl
import hashlib
import itertools
import json
import os
import pathlib
import random
import shutil
import time
import traceback
from collections.abc import Iterator

import install
import targets
from advice import CONFIG, FAULTS, Recoup, read_config, settings
from blind import CAMPAIGNS, Record, read_records
from job_run import ROLES, WORKERS, JobCluster, JobRun
from jobs import JOBS, SPLITS
from services import Services

SPDX = '# SPDX-License-Identifier: GPL-3.0-or-later\n'
VERSIONS = ('1.20.5', '2.3.0')
DEFAULTS: Record = {'seed': 1, 'runs': 48, 'size': 1}
# What the harness does, and Recoup is told. A restart time lasts from a process's exit to the start
# of the next one. boot_s is the time that a process then needs: measured, with class data sharing.
ENVIRONMENT = {'master_restart_s': 1, 'master_replace_s': 8, 'worker_restart_s': 3, 'grace_s': 30,
               'pause_s': 10, 'boot_s': [1.5, 3]}
MINIMUM_S = 60  # of a job in a published campaign
ERRORS_IN_A_ROW = 3  # more would use up the campaign's runs on a broken machine


def stamped(record: Record) -> str:
    written = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='seconds')
    return json.dumps({'written': written, **record}) + '\n'


def append(path: pathlib.Path, record: Record) -> None:
    with path.open('a', encoding='utf-8') as stream:
        stream.write(stamped(record))


def draw_cases(seed: int, runs: int, durations_s: dict[tuple[str, str], float]) -> list[Record]:
    """A Latin square of failure types and recordings, in random order and at random times."""
    generator, types, jobs = random.Random(seed), list(FAULTS), list(JOBS)
    cases = []
    for number in range(runs):
        row, column = divmod(number, len(types))
        job, flink = jobs[(row + column) % len(jobs)], VERSIONS[(row + column) % len(VERSIONS)]
        fault_free_s = durations_s[job, flink]
        cases.append({'job': job, 'flink': flink, 'advised': 3 * number < 2 * runs,
                      'fault_free_s': fault_free_s,
                      'failure': {'type': types[column], 'worker': generator.randrange(WORKERS),
                                  'at_s': round(generator.uniform(0, fault_free_s), 3)}})
    generator.shuffle(cases)
    return [{'run': number, **case} for number, case in enumerate(cases, 1)]


def other_cpu_s() -> float:
    """The CPU time that the machine spent on anything but this process and its ended children."""
    with open('/proc/stat', encoding='utf-8') as stream:
        user, nice, system, _, _, irq, softirq, steal = map(int, stream.readline().split()[1:9])
    busy = user + nice + system + irq + softirq + steal
    return busy / os.sysconf('SC_CLK_TCK') - sum(os.times()[:4])


class Campaign:
    """Keeps the results in a folder, and the logs and archives below build/."""

    def __init__(self, recoup: pathlib.Path, folder: pathlib.Path, given: Record,
                 lock: pathlib.Path | None) -> None:
        self.folder, self.lock = folder, lock
        self.setup = self.open(given)
        self.recoup = Recoup(recoup, folder, self.setup)
        self.work = install.BUILD / 'blind' / f'{folder.name}-{self.setup["written"]}'.replace(
            ':', '').partition('+')[0]
        self.flinks = {version: install.Flink(version) for version in VERSIONS}

    def open(self, given: Record) -> Record:
        """The setup of the campaign, which is stored first and cannot be changed."""
        path = self.folder / 'setup.jsonl'
        if not path.exists():
            setup = DEFAULTS | given
            if self.folder.exists() and any(self.folder.iterdir()):
                raise RuntimeError(f'{self.folder} has other files; specify a new folder')
            if self.is_published and (setup['size'] < 1 or setup['runs'] < DEFAULTS['runs']):
                raise RuntimeError(f'a campaign in {CAMPAIGNS} needs --size 1 and '
                                   f'{DEFAULTS["runs"]} runs; make a trial in another folder')
            self.folder.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(CONFIG, self.folder / CONFIG.name)
            append(path, {**setup, 'environment': ENVIRONMENT, 'set': settings(ENVIRONMENT),
                          'jobs': {name: job.about for name, job in JOBS.items()}})
        setup = read_records(path)[0]
        for name, value in given.items():
            if setup[name] != value:
                raise RuntimeError(f'{self.folder} was started with --{name} {setup[name]}; '
                                   'omit the option to resume it')
        return setup

    @property
    def is_published(self) -> bool:
        return self.folder.parent == CAMPAIGNS

    @contextlib.contextmanager
    def cluster(self, name: str, case: Record, seen: Record) -> Iterator[JobCluster]:
        """A new cluster with its own ZooKeeper. Afterwards, `seen` has the machine's load."""
        work = self.work / name
        with contextlib.ExitStack() as stack:
            if self.lock:
                stack.callback(time.sleep, 1)  # lets a waiting process take the lock
                fcntl.flock(stack.enter_context(self.lock.open('ab')), fcntl.LOCK_EX)
            start, cpu_s = time.monotonic(), other_cpu_s()
            stack.callback(lambda: seen.update(
                wall_s=round(time.monotonic() - start, 1),
                other_cores=round((other_cpu_s() - cpu_s) / (time.monotonic() - start), 2)))
            stack.callback(shutil.rmtree, work / 'tmp', ignore_errors=True)
            stack.callback(shutil.rmtree, work / 'zookeeper', ignore_errors=True)
            services = stack.enter_context(contextlib.closing(
                Services(self.flinks[case['flink']], work)))
            yield stack.enter_context(contextlib.closing(JobCluster(
                case['job'], case.get('size', self.setup['size']),
                read_config(self.folder / case.get('config', CONFIG.name)), work, services)))

    def prepare_flink(self, version: str) -> None:
        """Installs and compiles, and writes the class data archives that boot_s relies on."""
        flink = self.flinks[version]
        print(f'Flink {version} runs {flink.jar}', flush=True)
        if not all(flink.class_data(role).exists() for role in ROLES):
            case = {'job': 'invoices', 'flink': version, 'size': 0.01}
            with self.cluster(f'class-data-{version}', case, {}) as cluster:
                cluster.dump_classes = True
                JobRun(cluster).run()
                cluster.dump()

    def record(self, job: str, version: str) -> None:
        """Runs a job without a fault, and imports its archive."""
        name, seen = f'{job}-{version}', {'job': job, 'flink': version}
        archive = self.work / name / f'{job}.json'
        with self.cluster(name, {'job': job, 'flink': version}, seen) as cluster:
            result = JobRun(cluster).run()
            if result['outcome'] != 'finished':
                raise RuntimeError(f'{name} is not correct without a fault: {result}; '
                                   f'see {cluster.work}')
            shutil.copyfile(cluster.archive(), archive)
        scenario = self.folder / f'{name}.yaml'
        scenario.unlink(missing_ok=True)  # from an interrupted recording
        self.recoup.call('import', archive, '--splits', SPLITS, '-o', scenario.name)
        scenario.write_text(SPDX + scenario.read_text(encoding='utf-8'), encoding='utf-8')
        append(self.folder / 'fault-free.jsonl', seen | result)
        print(f'Recorded {name}: {result["duration_s"]} s', flush=True)
        if self.is_published and result['duration_s'] < MINIMUM_S:
            print(f'Warning: {name} takes less than {MINIMUM_S} s on this machine. For longer '
                  'jobs, start a new campaign with a larger --size.', flush=True)

    def recorded(self) -> dict[tuple[str, str], float]:
        return {(one['job'], one['flink']): one['duration_s']
                for one in read_records(self.folder / 'fault-free.jsonl')}

    def predict(self) -> None:
        """Stores all advice and predictions in one step, so that one model makes them all."""
        recoup, lines, total_s = self.recoup, [], 0.0
        model = {'version': ', '.join(recoup.call('--version').splitlines()[:3]),
                 'sha256': hashlib.sha256(recoup.binary.read_bytes()).hexdigest()}
        for job, version in self.recorded():
            recoup.advise(f'{job}-{version}')
        for case in draw_cases(self.setup['seed'], self.setup['runs'], self.recorded()):
            name = f'{case["job"]}-{case["flink"]}'
            config = f'{name}-config.yaml' if case['advised'] else CONFIG.name
            predicted = recoup.predict(name, config, case['failure'])
            total_s += case['fault_free_s'] + predicted['delay_s']['mean']
            lines.append(stamped({**case, 'config': config, 'recoup': model,
                                  'options': read_config(self.folder / config),
                                  'predicted': predicted}))
        partial = self.folder / 'predictions.partial'
        partial.write_text(''.join(lines), encoding='utf-8')
        partial.rename(self.folder / 'predictions.jsonl')
        print(f'Stored {len(lines)} predictions. The jobs should take {total_s / 60:.0f} min, '
              'without the start of each cluster.', flush=True)

    def run(self, case: Record) -> Record:
        """Makes a run and stores it, whatever happens. No run is ever started twice."""
        name = f'run-{case["run"]}'
        seen: Record = {'run': case['run'], 'outcome': 'harness-error'}
        error: str | None = 'interrupted'
        try:
            if not (self.work / name).exists():  # otherwise the harness was killed in this run
                with self.cluster(name, case, seen) as cluster:
                    seen |= JobRun(cluster).run(case['failure'], self.setup['environment'])
                    error = None
        except Exception as cause:  # one broken run must not end an unattended campaign
            traceback.print_exc()
            error = repr(cause).replace(str(install.BUILD), 'build/flink')
        finally:
            append(self.folder / 'runs.jsonl', seen | ({'error': error} if error else {}))
        print(f'Run {case["run"]} of {self.setup["runs"]} ({case["job"]}, {case["flink"]}, '
              f'{case["failure"]["type"]}, {targets.SETTINGS[case["advised"]]}): '
              f'{seen["outcome"]}; predicted {case["predicted"]["outcomes"]}', flush=True)
        return seen

    def steps(self) -> Iterator[None]:
        """Does what is not stored yet, and yields after each recording and run."""
        for version in VERSIONS:
            self.prepare_flink(version)
        for job, version in itertools.product(JOBS, VERSIONS):
            if (job, version) not in self.recorded():
                self.record(job, version)
                yield
        if not (self.folder / 'predictions.jsonl').exists():
            self.predict()
        done, errors = len(read_records(self.folder / 'runs.jsonl')), 0
        for case in read_records(self.folder / 'predictions.jsonl')[done:]:
            errors = errors + 1 if self.run(case)['outcome'] == 'harness-error' else 0
            if errors == ERRORS_IN_A_ROW:
                raise RuntimeError(f'{errors} harness errors in a row; see {self.work}, fix the '
                                   'cause and repeat the command')
            yield
        print(targets.summary(targets.read(self.folder)))

    def advance(self, limit: int | None) -> None:
        """Continues the campaign to its end, or for `limit` recordings and runs."""
        print(f'The logs are in {self.work}', flush=True)
        with (self.folder / 'setup.jsonl').open('rb') as guard:
            try:
                fcntl.flock(guard, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise RuntimeError(f'{self.folder} is in use by another process') from None
            for _ in itertools.islice(self.steps(), limit):
                pass
