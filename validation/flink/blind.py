# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes, reads and scores the predictions of blind campaigns."""
from __future__ import annotations

import collections
import dataclasses
import json
import pathlib
from typing import Any

import simulator

CAMPAIGNS = pathlib.Path(__file__).resolve().parent / 'blind'
SEEDS = 200
COMPLETED = ('finished', 'wrong-output')
# The name in a prediction: Recoup's metric and its divisor.
METRICS = {'rerun': ('job_tasks_rerun', 1), 'delay_s': ('job_delay_ns', 1e9),
           'log_bytes': ('io_event_store_bytes', 1), 'requests': ('io_server_requests', 1)}
Record = dict[str, Any]


def read_records(path: pathlib.Path) -> list[Record]:
    return [json.loads(line) for line in path.read_text(encoding='utf-8').splitlines()]


def outcome_of(run: Record) -> str:
    if run['outcome'] == 'wrong-output':
        return 'wrong-output'
    return str(simulator.STATES.get(run['state'], run['state'])).lower()


def predict(recoup: pathlib.Path, folder: pathlib.Path, case: Record) -> Record:
    """The count of each outcome, and the 5th, 50th and 95th percentile of the completed runs."""
    settings = {**{f'config.{key}': value for key, value in case['config'].items()
                   if not key.startswith('table.')},  # planner options only shape the job graph
                **case['set'], 'faults': f'[{{{case["crash"]["trigger"]}, kill: jobmanager}}]'}
    runs = simulator.run(recoup, folder / f'{case["job"]}.yaml', '--runs', str(SEEDS),
                         *(f'--set={path}={value}' for path, value in settings.items()))['runs']
    found: Record = {'outcomes': dict(collections.Counter(map(outcome_of, runs)).most_common())}
    for name, (metric, divisor) in METRICS.items():
        values = sorted(run['metrics'][metric] for run in runs if run['state'] == 'FINISHED')
        if values:
            tail = len(values) // 20
            found[name] = [round(values[rank] / divisor, 2)
                           for rank in (tail, len(values) // 2, -1 - tail)]
    return found


@dataclasses.dataclass(frozen=True)
class BlindRun:
    """A stored prediction and the run that followed it."""

    case: Record
    seen: Record

    @property
    def probability(self) -> float:
        """The probability that the prediction gave to the observed outcome."""
        counts: dict[str, int] = self.case['predicted']['outcomes']
        return counts.get(self.seen['outcome'], 0) / sum(counts.values())

    @property
    def most_likely(self) -> bool:
        counts = self.case['predicted']['outcomes']
        return bool(max(counts, key=counts.get) == self.seen['outcome'])

    @property
    def completed(self) -> bool:
        return self.seen['outcome'] in COMPLETED

    @property
    def unwarned(self) -> bool:
        """Whether the job failed, hung or wrote wrong output although no seed did the same."""
        return self.seen['outcome'] not in ('finished', 'harness-error') and not self.probability

    def value(self, name: str) -> float:
        """Delay is the time after the crash, less the fault-free run's time from that moment."""
        if name == 'delay_s':
            if 'crash_s' not in self.seen:  # the job ended before the time of the crash
                return 0
            return float(self.seen['duration_s'] - self.seen['crash_s'] - self.case['remaining_s'])
        return float(sum(self.seen[name].values()) if name == 'requests' else self.seen[name])

    def in_range(self, name: str) -> bool:
        bounds = self.case['predicted'].get(name)
        return bool(bounds and bounds[0] <= self.value(name) <= bounds[2])


def read_campaign(folder: pathlib.Path) -> list[BlindRun]:
    """All runs of a campaign. Every prediction must be followed by exactly one result."""
    cases, results = (read_records(folder / name) for name in ('predictions.jsonl', 'runs.jsonl'))
    if [case['run'] for case in cases] != [seen['run'] for seen in results]:
        raise ValueError(f'{folder}: runs.jsonl does not have one result for each prediction')
    if any(case['written'] > results[0]['written'] for case in cases):
        raise ValueError(f'{folder}: a prediction was written after the first run')
    return list(map(BlindRun, cases, results))
