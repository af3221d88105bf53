# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoup's side of a blind campaign: the advice, the pasted configuration and the predictions."""
from __future__ import annotations

import collections
import json
import pathlib
import statistics
import subprocess

import yaml  # type: ignore[import]

from blind import Record
from plan import flattened
from simulator import SimulationError

CONFIG = pathlib.Path(__file__).resolve().parent / 'config.yaml'
SEEDS = 200
# The faults of `recoup run --failure`, which has no option for the time.
FAULTS = {'killed': 'kill: master', 'stopped': 'terminate: master, grace: {grace_s} s',
          'node-lost': 'node-loss: master, workers: 1',
          'drained': 'drain: master, grace: {grace_s} s, workers: 1',
          'worker-lost': 'kill: worker', 'paused': 'freeze: master, for: {pause_s} s'}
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

    return {'preset': 'standalone-zookeeper', 'storage': 'posix', 'master.standby': 'false',
            'master.pid-1': 'false', 'master.boot': boot(0),
            'master.restart': f'{environment["master_restart_s"]} s',
            'master.replace': f'{environment["master_replace_s"]} s',
            'cluster.restart': boot(environment['worker_restart_s']),
            'cluster.worker-id': str(len('worker-1'))}


def paste(config: str, lines: list[Record], screen: str) -> str:
    """The configuration with the printed lines, each of which replaces the option with its key."""
    for line in lines:
        if line['text'] not in screen.splitlines() or 'YOUR-' in line['text']:
            raise SimulationError(f'the advice for {line["key"]} cannot be pasted as printed')
    keys = {line['key'] for line in lines}
    kept = [line for line in config.splitlines() if line.partition(':')[0] not in keys]
    return '\n'.join([*kept, '', '# Pasted from recoup advise.',
                      *(line['text'] for line in lines), ''])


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

    def advise(self, name: str) -> None:
        """Writes the screen to NAME-advice.txt and the configuration to NAME-config.yaml."""
        command = ('advise', f'{name}.yaml', '--config', CONFIG.name, *self.sets,
                   '--longest-pause', f'{self.environment["pause_s"]} s')
        screen = self.call(*command)
        lines = json.loads(self.call(*command, '--format', 'json'))['lines']
        config = paste((self.folder / CONFIG.name).read_text(encoding='utf-8'), lines, screen)
        (self.folder / f'{name}-advice.txt').write_text(screen, encoding='utf-8')
        (self.folder / f'{name}-config.yaml').write_text(config, encoding='utf-8')

    def predict(self, name: str, config: str, failure: Record) -> Record:
        """The count of each outcome, and the distribution of each metric over all seeds."""
        effect = FAULTS[failure['type']].format(**self.environment)
        fault = f'{{at: {round(failure["at_s"] * 1000)} ms, {effect}}}'
        runs = json.loads(self.call('run', f'{name}.yaml', '--config', config, *self.sets,
                                    f'--set=faults=[{fault}]', '--runs', SEEDS,
                                    '--format', 'json'))['runs']
        outcomes = dict(collections.Counter(run['outcome'] for run in runs).most_common())
        return {'fault': fault, 'outcomes': outcomes, 'safe': set(outcomes) == {'finished'},
                **{key: distribution([run['metrics'][metric] / divisor for run in runs])
                   for key, (metric, divisor) in METRICS.items()}}
