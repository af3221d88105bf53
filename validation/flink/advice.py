# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoup's side of a blind campaign: the advice, the changed configuration and the predictions."""
import collections
import json
import pathlib
import re
import shutil
import statistics
import subprocess

from blind import COMPLETED, Record
from designs import Options
from simulator import SimulationError

SEEDS = 200
# The faults of `recoup run --failure`, which has no option for the time.
FAULTS = {'killed': 'kill: master', 'drained': 'drain: master, grace: {grace_s} s, workers: 1',
          'worker-lost': 'kill: worker', 'stopped': 'terminate: master, grace: {grace_s} s',
          'node-lost': 'node-loss: master, workers: 1', 'paused': 'freeze: master, for: {for_s} s',
          'storage-full': 'fail: ENOSPC, for: {for_s} s',
          'storage-frozen': 'freeze: storage, for: {for_s} s'}
# The name in a prediction: Recoup's metric and its divisor.
METRICS = {'lost_work_s': ('job_lost_work_ns', 1e9), 'duration_s': ('job_makespan_ns', 1e9),
           'log_bytes': ('io_event_store_bytes', 1)}


def config_name(job: str, setting: str) -> str:
    """The file of a setting, such as `unchanged`, `advised` or `crash, flush 5 s`."""
    return f'{job}-{re.sub(r"[ ,-]+", "-", setting).lower()}.yaml'


def fault(failure: Record, environment: Record) -> str:
    """A failure as an item of a scenario's `faults`."""
    trigger = (f'when: {{stage: {failure["stage"]}, finished: {failure["finished"]:.0%}}}'
               if 'stage' in failure else f'at: {round(failure["at_s"] * 1000)} ms')
    return f'{{{trigger}, {FAULTS[failure["type"]].format(**environment, **failure)}}}'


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
        """The output of a command. Exit codes 1 and 4 only report a verdict."""
        done = subprocess.run([self.binary, *map(str, words)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        if done.returncode not in (0, 1, 4) or not done.stdout:
            raise SimulationError(f'recoup {" ".join(map(str, words))}: exit code '
                                  f'{done.returncode}\n{done.stderr.strip()}')
        return done.stdout

    def advise(self, job: str) -> None:
        """Writes JOB-advice.txt (the screen) and JOB-advised.yaml."""
        config = self.folder / config_name(job, 'advised')
        shutil.copyfile(self.folder / config_name(job, 'unchanged'), config)
        screen = self.call('advise', f'{job}.yaml', '--config', config.name, '--write', *self.sets)
        (self.folder / f'{job}-advice.txt').write_text(screen, encoding='utf-8')

    def configure(self, job: str, setting: str, options: Options) -> str:
        """Writes the advised configuration with other options, and returns the file's name."""
        text = (self.folder / config_name(job, 'advised')).read_text(encoding='utf-8')
        for key, value in options.items():
            # The comment above an advised value gives its reason, which holds for no other value.
            text = re.sub(rf'(?m)^(#.*\n)*{re.escape(key)}:.*\n', '', text)
            text += f'{key}: {value}\n' if value else ''
        (self.folder / config_name(job, setting)).write_text(text, encoding='utf-8')
        return config_name(job, setting)

    def predict(self, case: Record) -> Record:
        """The count of each outcome, and the distribution of each metric over the seeds."""
        faults = ', '.join(fault(failure, self.environment) for failure in case['failures'])
        runs = json.loads(self.call('run', f'{case["job"]}.yaml', '--config', case['config'],
                                    *self.sets, f'--set=faults=[{faults}]',
                                    '--runs', SEEDS, '--format', 'json'))['runs']
        # A real run that ends before its last failure is not scored, so neither is such a seed.
        last_ns = case['failures'][-1].get('at_s', 0) * 1e9
        runs = [run for run in runs if run['outcome'] != 'finished'
                or run['metrics']['job_makespan_ns'] > last_ns]
        outcomes = dict(collections.Counter(run['outcome'] for run in runs).most_common())
        # A job that fails or hangs ends at an arbitrary time, with an arbitrary part of its log.
        completed = [run for run in runs if run['outcome'] in COMPLETED] or runs
        return {'faults': faults, 'outcomes': outcomes,
                **{key: distribution([run['metrics'][metric] / divisor
                                      for run in (runs if key == 'lost_work_s' else completed)])
                   for key, (metric, divisor) in METRICS.items()}}
