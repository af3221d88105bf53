# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoup's side of a blind campaign: the advice, the changed configuration and the predictions."""
from __future__ import annotations

import collections
import json
import pathlib
import shutil
import statistics
import subprocess

import yaml  # type: ignore[import]

from blind import Record
from plan import flattened
from simulator import SimulationError

SEEDS = 200
# The faults of `recoup run --failure`, which has no option for the time.
FAULTS = {'killed': 'kill: master', 'stopped': 'terminate: master, grace: {grace_s} s',
          'node-lost': 'node-loss: master, workers: 1',
          'drained': 'drain: master, grace: {grace_s} s, workers: 1',
          'worker-lost': 'kill: worker', 'worker-node-lost': 'node-loss: worker',
          'paused': 'freeze: master, for: {pause_s} s'}
# Failures per process and month on spot nodes.
RATES = {'taskmanager-loss': 3, 'taskmanager-node-loss': 0.3, 'crash': 0.5, 'drain': 1}
# The remedy SILENT-HOST, which `advise` offers but does not write: an option and a sysctl.
SILENT_HOST_OPTION = 'taskmanager.network.netty.client.connectTimeoutSec: 20\n'
TCP_RETRIES = 8
# The name in a prediction: Recoup's metric and its divisor.
METRICS = {'lost_work_s': ('job_lost_work_ns', 1e9), 'delay_s': ('effective_delay_ns', 1e9),
           'log_bytes': ('io_event_store_bytes', 1)}


def read_config(path: pathlib.Path) -> dict[str, str]:
    return flattened(yaml.load(path.read_text(encoding='utf-8'), yaml.BaseLoader))


def settings(environment: Record) -> dict[str, str]:
    """The scenario values that describe the harness to Recoup."""
    def boot(after_s: float) -> str:
        low, high = (round(1000 * (after_s + one)) for one in environment['boot_s'])
        return f'{{uniform: {{from: {low} ms, to: {high} ms}}}}'

    return {'storage': 'posix', 'master.standby': 'false',
            'master.pid-1': 'false', 'master.boot': boot(0),
            'master.restart': f'{environment["master_restart_s"]} s',
            'master.replace': f'{environment["master_replace_s"]} s',
            'cluster.restart': boot(environment['worker_restart_s']),
            'cluster.worker-id': str(len('worker-1'))}


def distribution(values: list[float]) -> Record:
    """The mean, and the 5th and 95th percentile."""
    ordered, tail = sorted(values), len(values) // 20
    return {'mean': round(statistics.mean(values), 3),
            'range': [round(ordered[tail], 3), round(ordered[-1 - tail], 3)]}


class Recoup:
    """Runs Recoup in a campaign's folder, so that its output has no paths of this machine."""

    def __init__(self, binary: pathlib.Path, folder: pathlib.Path, setup: Record) -> None:
        self.binary, self.folder, self.environment = binary, folder, setup['environment']
        self.sets = [f'--set={path}={value}' for path, value in setup['set'].items()]

    def call(self, *words: object) -> str:
        """The output of a command. Exit code 1 only reports a bad outcome or a known issue."""
        done = subprocess.run([self.binary, *map(str, words)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        if done.returncode not in (0, 1) or not done.stdout:
            raise SimulationError(f'recoup {" ".join(map(str, words))}: exit code '
                                  f'{done.returncode}\n{done.stderr.strip()}')
        return done.stdout

    def advise(self, job: str) -> None:
        """Writes JOB-advice.txt (the screen), JOB-advised.yaml and JOB-silent-host.yaml."""
        config = f'{job}-advised.yaml'
        shutil.copyfile(self.folder / f'{job}-unchanged.yaml', self.folder / config)
        screen = self.call('advise', f'{job}.yaml', '--config', config, '--write', *self.sets,
                           *(f'--rate={name}={rate}' for name, rate in RATES.items()),
                           '--longest-pause', f'{self.environment["pause_s"]} s')
        (self.folder / f'{job}-advice.txt').write_text(screen, encoding='utf-8')
        advised = (self.folder / config).read_text(encoding='utf-8')
        (self.folder / f'{job}-silent-host.yaml').write_text(advised + SILENT_HOST_OPTION,
                                                             encoding='utf-8')

    def predict(self, case: Record) -> Record:
        """The count of each outcome, and the distribution of each metric over the seeds."""
        failure = case['failure']
        effect = FAULTS[failure['type']].format(**self.environment)
        fault = f'{{at: {round(failure["at_s"] * 1000)} ms, {effect}}}'
        sysctl = [f'--set=cluster.tcp-retries={case["tcp_retries"]}'] \
            if 'tcp_retries' in case else []
        runs = json.loads(self.call('run', f'{case["job"]}.yaml', '--config', case['config'],
                                    *self.sets, *sysctl, f'--set=faults=[{fault}]',
                                    '--runs', SEEDS, '--format', 'json'))['runs']
        outcomes = dict(collections.Counter(run['outcome'] for run in runs).most_common())
        # Only the logs of finished jobs are compared, because the others end at arbitrary times.
        finished = [run for run in runs if run['outcome'] == 'finished'] or runs
        return {'fault': fault, 'outcomes': outcomes, 'safe': set(outcomes) == {'finished'},
                **{key: distribution([run['metrics'][metric] / divisor
                                      for run in (finished if key == 'log_bytes' else runs)])
                   for key, (metric, divisor) in METRICS.items()}}
