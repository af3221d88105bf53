# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes of a scenario what real Flink needs: the job, the cluster, and when each fault strikes.

Recoup itself reads the scenario and draws its laws, so both worlds run the same durations. The time
of a fault is told by the job's progress, as so many finishes and the time since the last of them: a
busy machine then changes how long a run takes, and not what is asked.
"""
import dataclasses
import json
import math
import pathlib
import re
import subprocess
from typing import Any

from simulator import Simulated, SimulationError, simulate

SECONDS = {'ns': 1e-9, 'us': 1e-6, 'ms': 1e-3, 's': 1.0, 'min': 60.0, 'h': 3600.0}
BYTES = {'b': 1, 'kb': 1 << 10, 'mb': 1 << 20, 'gb': 1 << 30}
AMOUNT = re.compile(r'([\d.]+) ?([a-z]+)')
AUTO_SUBTASKS = 128  # durations for as many as Flink may decide on
SHOWN_AT = {'hdfs': 'flush', 's3': 'close', 'gcs': 'close'}
TOGETHER_US = 10_000
STRIKES = {'kill', 'terminate', 'drain', 'freeze', 'restart'}
SNAPSHOT_PAUSE = 'config.execution.batch.job-recovery.snapshot.min-pause'
HEAP = 'jobmanager.memory.heap.size'


class PlanError(Exception):
    """A scenario that real Flink cannot be asked."""


def seconds(text: str) -> float:
    """A duration, which must be a constant."""
    found = AMOUNT.fullmatch(text)
    if found is None or found[2] not in SECONDS:
        raise PlanError(f'expected a constant duration, found {text}')
    return float(found[1]) * SECONDS[found[2]]


def size(text: str) -> int:
    """A number of bytes."""
    found = AMOUNT.fullmatch(text)
    if found is None or found[2] not in BYTES:
        raise PlanError(f'expected a constant size, found {text}')
    return round(float(found[1]) * BYTES[found[2]])


@dataclasses.dataclass(frozen=True)
class Fault:
    """What strikes whom, after so many finishes since the fault before it."""

    kind: str  # kill, terminate, drain, freeze, restart
    worker: int | None  # None: the leading master, or with restart ZooKeeper
    busy: int  # subtasks that run on that worker: Flink may have placed them elsewhere
    finishes: int
    after_s: float  # since the last of them; without any since the fault before, or the job's start
    for_s: float  # how long it is frozen or down
    ends: bool  # whether a leadership ends with it in Recoup
    grace_s: float  # from SIGTERM to SIGKILL
    node_workers: int = 0  # TaskManagers that are drained with the JobManager


@dataclasses.dataclass(frozen=True)
class Plan:
    """A scenario for real Flink."""

    scenario: pathlib.Path
    job: dict[str, Any]  # for JobSpec.java
    config: dict[str, str]
    faults: tuple[Fault, ...]
    values: dict[str, str]  # all of the scenario, by path
    launcher: str = 'java'  # how a JobManager process starts: java, script or pid1

    @property
    def storage_service(self) -> str | None:
        """hdfs or s3. None selects a local folder, which can also inject storage faults."""
        profile = self.values['storage.profile']
        real = self.election != 'in-process' and set(self.store()) == {'shown-at'}
        return profile if real and profile in ('hdfs', 's3') else None

    @property
    def election(self) -> str:
        """zookeeper, kubernetes, or in-process: by hand."""
        return self.values.get('ha', 'in-process')

    @property
    def ignores_sigterm(self) -> bool:
        """Whether the JobManager runs until SIGKILL: process 1 needs a signal handler."""
        options = ' '.join(self.config.get(f'env.java.opts.{key}', '')
                           for key in ('all', 'jobmanager'))
        return self.launcher == 'pid1' and '-Xrs' in options.split()

    def count(self, path: str) -> int:
        return int(self.values[path])

    def wait_s(self, path: str) -> float | None:
        """A duration, or None for `never`; laws are taken as their lower end."""
        text = self.values.get(path, 'never')
        if text == 'never':
            return None
        law = re.match(r'\{uniform: \{from: ([^,]+),', text)
        return seconds(law[1] if law else text)

    def store(self) -> dict[str, str]:
        """How the storage differs from a local folder, as properties of StoreFileSystem.java."""
        found = {'shown-at': SHOWN_AT.get(self.values['storage.profile'], 'write')}
        if seconds_or_zero(self.values.get('storage.read', '')) > 0.01:
            found['read-ms'] = str(round(1000 * seconds(self.values['storage.read'])))
        for fault in items(self.values, 'faults'):
            if f'{fault}.fail' in self.values:
                operation = self.values[f'{fault}.on'].removeprefix('store.')
                found['fail'] = f'{operation}:{self.values[f"{fault}.nth"]}'
        return found


def seconds_or_zero(text: str) -> float:
    found = AMOUNT.fullmatch(text)
    return float(found[1]) * SECONDS[found[2]] if found else 0.0


def flattened(options: dict[str, Any], prefix: str = '') -> dict[str, str]:
    found = {}
    for key, value in options.items():
        if isinstance(value, dict):
            found.update(flattened(value, f'{prefix}{key}.'))
        else:
            found[prefix + key] = json.dumps(value) if isinstance(value, list) else value
    return found


def read_yaml(path: pathlib.Path) -> Any:
    """A YAML file with every scalar as text."""
    # Imported here because validate-flink --lockstep must work without PyYAML.
    import yaml  # type: ignore[import]
    return yaml.load(path.read_text(encoding='utf-8'), yaml.BaseLoader)


def read_config(path: pathlib.Path) -> dict[str, str]:
    """The options of a Flink configuration file."""
    return flattened(read_yaml(path))


def written_config(scenario: pathlib.Path) -> dict[str, str]:
    """The Flink options of a scenario and its bases, including those that Recoup ignores."""
    document = read_yaml(scenario)
    if 'config-file' in document:
        raise PlanError(f'{scenario}: config-file may point Flink at real services; copy the '
                        'options for the experiment into config')
    inherited = written_config(scenario.parent / document['base']) if 'base' in document else {}
    return inherited | flattened(document.get('config') or {})


def resolved(recoup: pathlib.Path, scenario: pathlib.Path) -> tuple[dict[str, str], dict[str, str]]:
    """Every value of a scenario by path, and Flink's keys that it sets."""
    done = subprocess.run([str(recoup), 'lint', str(scenario), '--format', 'json'],
                          capture_output=True, text=True, check=False)
    if not done.stdout.startswith('{'):  # most experiments break a rule on purpose
        raise SimulationError(done.stderr.strip())
    entries = json.loads(done.stdout)['values']
    values = {entry['path']: entry['value'] for entry in entries}
    # A connector is listed only as the reason for its source's batch-snapshot.
    values |= {entry['path'].replace('.batch-snapshot', '.connector'): entry['detail'].split()[1]
               for entry in entries if entry['path'].endswith('.source.batch-snapshot')
               and (entry['detail'] or '').startswith('connector ')}
    config = {entry['path'].removeprefix('config.'): entry['value'] for entry in entries
              if entry['path'].startswith('config.') and entry['origin'] in ('given', 'base')}
    config |= written_config(scenario)
    ours = [key for key in config if key.startswith('recoup.')]
    if ours:
        raise PlanError(f'{scenario}: sets {ours[0]}, which real Flink does not have')
    return values, config


def items(values: dict[str, str], path: str) -> list[str]:
    """The paths of a list's items."""
    numbers = {rest.removeprefix(f'{path}.').partition('.')[0] for rest in values
               if rest.startswith(f'{path}.')}
    return [f'{path}.{number}' for number in sorted(numbers, key=int)]


def stage_names(values: dict[str, str]) -> list[str]:
    return [path.split('.')[2] for path in values
            if path.startswith('job.stages.') and path.endswith('.name')]


def durations(recoup: pathlib.Path, scenario: pathlib.Path,
              values: dict[str, str]) -> dict[str, list[int]]:
    """The milliseconds of each subtask of a stage, or of each split where splits are pulled."""
    settings, shares = {'faults': '[]'}, {}
    for name in stage_names(values):
        path = f'job.stages.{name}'
        if values[f'{path}.parallelism'] == 'auto':
            settings[f'{path}.parallelism'] = str(AUTO_SUBTASKS)
        elif values.get(f'{path}.source.assignment') == 'pull':
            splits = int(values[f'{path}.source.splits'])
            shares[name] = int(values[f'{path}.parallelism']) / splits
            settings[f'{path}.parallelism'] = str(splits)
            settings[f'{path}.source.assignment'] = 'fixed'
            settings[SNAPSHOT_PAUSE] = '1 h'  # otherwise each split can cost a snapshot
    found: dict[str, dict[int, int]] = {}
    for one in simulate(recoup, scenario, settings=settings).attempts:
        spent = (one.end_us - one.start_us) * shares.get(one.stage, 1)
        found.setdefault(one.stage, {})[one.subtask] = round(spent / 1000)
    return {stage: [spent[i] for i in sorted(spent)] for stage, spent in found.items()}


def stage_of(name: str, values: dict[str, str], spent_ms: list[int]) -> dict[str, Any]:
    """One stage for JobSpec.java."""
    path = f'job.stages.{name}'
    parallelism = values[f'{path}.parallelism']
    inputs = [{'from': values[f'{edge}.from'],
               'pointwise': values[f'{edge}.exchange'] == 'pointwise'}
              for edge in items(values, f'{path}.inputs')]
    if parallelism == 'auto' and not inputs:
        raise PlanError(f'the source {name} needs a fixed parallelism to run on real Flink')
    source = None
    if f'{path}.source.splits' in values:
        source = {'splits': int(values[f'{path}.source.splits']),
                  'split_bytes': size(values[f'{path}.source.split-state']),
                  'snapshot': values[f'{path}.source.batch-snapshot'] == 'true',
                  'pull': values.get(f'{path}.source.assignment') == 'pull',
                  'files': values.get(f'{path}.source.connector') == 'filesystem'}
    elif not inputs:
        # Flink needs a source here. With snapshots, it is recovered like a stage without one.
        source = {'splits': len(spent_ms), 'split_bytes': 100, 'snapshot': True, 'pull': False,
                  'files': False}
    return {'name': name, 'parallelism': 0 if parallelism == 'auto' else int(parallelism),
            'durations_ms': spent_ms, 'output_bytes': size(values[f'{path}.output']),
            'source': source, 'inputs': inputs}


def faults_of(run: Simulated, values: dict[str, str]) -> tuple[Fault, ...]:
    """The faults of a run with processes as targets, each told by the progress before it."""
    found, before_us = [], 0.0
    ends = sorted(one.end_us for one in run.finished())
    losses = [failover['at_ns'] for failover in run.result['failovers']]
    strikes = sorted(one['at_ns'] for one in run.result['faults'] if one['fired'])
    for index, struck in sorted(enumerate(run.result['faults']),
                                key=lambda numbered: numbered[1]['at_ns'] or 0):
        if not struck['fired'] or f'faults.{index}.fail' in values:
            continue
        endless = values.get(f'faults.{index}.for', 'never') == 'never'
        if struck['kind'] not in STRIKES or (struck['kind'] == 'freeze' and endless):
            raise PlanError(f'fault {index} ({struck["kind"]}) cannot be injected into real Flink; '
                            'use kill, terminate, drain, restart, or freeze with a duration')
        at_us = struck['at_ns'] / 1000
        since = [end for end in ends if before_us < end <= at_us]
        target, _, number = struck['target'].partition(' ')
        worker = int(number) if target == 'worker' else None
        # Who goes with a master is chosen by what ran when that died.
        ran_us = next((loss / 1000 for loss in losses if 0 <= at_us - loss / 1000 <= TOGETHER_US),
                      at_us)
        busy = sum(one.worker == worker and one.start_us < ran_us <= one.end_us
                   for one in run.attempts)
        found.append(Fault(struck['kind'], worker, busy, len(since),
                           (at_us - (since[-1] if since else before_us)) / 1e6,
                           seconds_or_zero(values.get(f'faults.{index}.for', '')),
                           worker is None and ends_leadership(struck['at_ns'], strikes, losses),
                           seconds(values.get(f'faults.{index}.grace', '30 s')),
                           int(values.get(f'faults.{index}.workers', struck['kind'] == 'drain'))))
        before_us = at_us
    return tuple(found)


def ends_leadership(at_ns: int, strikes: list[int], losses: list[int]) -> bool:
    """Whether a leadership ends with what struck then; an orderly end takes a moment."""
    until_ns = min((later for later in strikes if later > at_ns), default=math.inf)
    return any(at_ns <= loss < until_ns for loss in losses)


def read_plan(recoup: pathlib.Path, scenario: pathlib.Path) -> Plan:
    """Asks Recoup what a scenario means."""
    values, config = resolved(recoup, scenario)
    spent = durations(recoup, scenario, values)
    job = {'name': values['name'],
           'stages': [stage_of(name, values, spent[name]) for name in stage_names(values)]}
    plan = Plan(scenario, job, config, faults_of(simulate(recoup, scenario), values), values)
    if plan.election == 'in-process' and any(
            fault.kind in ('freeze', 'drain') or (fault.kind == 'kill' and fault.worker is not None)
            for fault in plan.faults):
        raise PlanError(f'{scenario}: within one process nothing freezes, and workers always say '
                        'good-bye, as with "terminate: worker"; choose ZooKeeper or Kubernetes '
                        'for the rest')
    return plan
