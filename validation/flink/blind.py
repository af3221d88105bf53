# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads blind campaigns and scores single runs. targets.py scores a whole campaign."""
import dataclasses
import json
import pathlib
from typing import Any

CAMPAIGNS = pathlib.Path(__file__).resolve().parent / 'blind'
# A control repeats the jobs of a campaign. They are not new, so the manual takes no figure from it.
CONTROLS = CAMPAIGNS.with_name('controls')
COMPLETED = ('finished', 'wrong-output')
Record = dict[str, Any]


def read_records(path: pathlib.Path) -> list[Record]:
    if not path.exists():
        return []
    return [json.loads(line) for line in path.read_text(encoding='utf-8').splitlines()]


@dataclasses.dataclass(frozen=True)
class BlindRun:
    """A stored prediction and the run that followed it."""

    case: Record
    seen: Record

    @property
    def most_likely(self) -> bool:
        counts = self.case['predicted']['outcomes']
        return bool(max(counts, key=counts.get) == self.seen['outcome'])

    @property
    def completed(self) -> bool:
        return self.seen['outcome'] in COMPLETED

    @property
    def predicted_safe(self) -> bool:
        """Whether the job finished with the right output in every seed."""
        return set(self.case['predicted']['outcomes']) == {'finished'}

    @property
    def ended_badly(self) -> bool:
        return self.seen['outcome'] not in ('finished', 'harness-error')

    def value(self, name: str) -> float:
        """Delay is the time after the crash, less the fault-free run's time from that moment."""
        if name == 'delay_s':
            if 'crash_s' not in self.seen:  # the job ended before the time of the crash
                return 0
            return float(self.seen['duration_s'] - self.seen['crash_s'] - self.case['remaining_s'])
        return float(self.seen[name])

    def in_range(self, name: str) -> bool:
        bounds = self.case['predicted'].get(name)
        return bool(bounds and bounds[0] <= self.value(name) <= bounds[2])


def is_complete(folder: pathlib.Path) -> bool:
    cases = read_records(folder / 'predictions.jsonl')
    return 0 < len(cases) <= len(read_records(folder / 'runs.jsonl'))


def read_campaign(folder: pathlib.Path) -> list[BlindRun]:
    """All runs of a campaign. Every prediction must be followed by exactly one result."""
    cases, results = (read_records(folder / name) for name in ('predictions.jsonl', 'runs.jsonl'))
    results.sort(key=lambda seen: int(seen['run']))  # concurrent runs end in any order
    if [case['run'] for case in cases] != [seen['run'] for seen in results]:
        raise ValueError(f'{folder}: runs.jsonl does not have one result for each prediction')
    started = min(seen['written'] for seen in results)
    if any(case['written'] > started for case in cases):
        raise ValueError(f'{folder}: a prediction was written after the first run')
    return list(map(BlindRun, cases, results))
