# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores a blind campaign against its targets. The defaults are those of the short campaigns."""
import dataclasses
import json
import pathlib
import statistics
from collections.abc import Sequence
from typing import ClassVar

from blind import BlindRun, Record, read_campaign, read_records
from page import marked, share, table

SETTINGS = {True: 'advised', False: 'unchanged'}
NAMES = {'lost_work_s': 'lost work', 'delay_s': 'delay', 'duration_s': 'duration',
         'log_bytes': 'log bytes'}
RANGE_TARGET = 0.8
CAUSES = 'causes.json'


class AdviceRun(BlindRun):
    """A run with one failure. A harness error misses every prediction."""

    @property
    def measured(self) -> bool:
        return bool(self.seen['outcome'] != 'harness-error')

    @property
    def group(self) -> str:
        return f'{self.case["job"]}, {SETTINGS[self.case["advised"]]}'

    def value(self, name: str) -> float:
        """The delay is the effective delay, against the recording's duration."""
        if name != 'delay_s':
            return float(self.seen[name])
        if self.completed:
            return float(self.seen['duration_s'] - self.case['fault_free_s'])
        is_hung = self.seen['outcome'] == 'hung'
        return float(self.case['fault_free_s'] if is_hung else self.seen['duration_s'])

    def in_range(self, name: str) -> bool:
        low, high = self.case['predicted'][name]['range']
        return self.measured and bool(low <= self.value(name) <= high)


@dataclasses.dataclass(frozen=True)
class Mean:
    """The mean of one quantity over the measured runs of a job and setting."""

    group: str
    name: str
    runs: int
    observed: float
    predicted: float

    def is_within(self, tolerance: float) -> bool:
        return abs(self.predicted - self.observed) <= tolerance * abs(self.observed)


@dataclasses.dataclass(frozen=True)
class Scored:
    """A complete campaign. Each entry of `causes` has a list of `misses` and their `cause`."""

    TOLERANCES: ClassVar[dict[str, float]] = {'lost_work_s': 0.2, 'delay_s': 0.2, 'log_bytes': 0.1}
    RANGES: ClassVar[tuple[str, str]] = ('lost_work_s', 'delay_s')
    OUTCOME_TARGET: ClassVar[float] = 0.9

    setup: Record
    runs: list[AdviceRun]
    causes: list[Record]

    def needs_completion(self, name: str) -> bool:
        """Whether only the jobs that completed count for the mean of a quantity."""
        return name == 'log_bytes' and self.setup.get('logs_of') == 'finished'

    def means(self, name: str) -> list[Mean]:
        groups: dict[str, list[AdviceRun]] = {}
        for run in self.runs:
            if run.measured and (run.completed or not self.needs_completion(name)):
                groups.setdefault(run.group, []).append(run)
        return [Mean(group, name, len(runs), statistics.mean(run.value(name) for run in runs),
                     statistics.mean(run.case['predicted'][name]['mean'] for run in runs))
                for group, runs in sorted(groups.items())]

    def hits(self, name: str) -> list[bool]:
        """For each mean of a quantity, whether it meets its target."""
        return [mean.is_within(self.TOLERANCES[name]) for mean in self.means(name)]

    def unscored(self) -> Sequence[AdviceRun]:
        return ()

    def median_width(self, name: str) -> float:
        return float(statistics.median(high - low for low, high in (
            run.case['predicted'][name]['range'] for run in self.runs)))

    def misses(self) -> list[str]:
        """What needs a cause. Single runs are expected outside their ranges, and need none."""
        found = [f'outcome of run {run.case["run"]}' for run in self.runs if not run.most_likely]
        found += [f'{NAMES[name]} of {mean.group}' for name, tolerance in self.TOLERANCES.items()
                  for mean in self.means(name) if not mean.is_within(tolerance)]
        return found + [f'ranges of {NAMES[name]}' for name in self.RANGES
                        if statistics.mean(run.in_range(name) for run in self.runs) < RANGE_TARGET]

    def unexplained(self) -> list[str]:
        explained = {miss for entry in self.causes if entry['cause'] for miss in entry['misses']}
        return [miss for miss in self.misses() if miss not in explained]

    def complaints(self) -> list[str]:
        misses = self.misses()
        return ([f'{CAUSES} has no cause for "{miss}"' for miss in self.unexplained()]
                + [f'{CAUSES} explains "{miss}", which is not a miss' for entry in self.causes
                   for miss in entry['misses'] if miss not in misses])


def read_causes(folder: pathlib.Path) -> list[Record]:
    path = folder / CAUSES
    return list(json.loads(path.read_text(encoding='utf-8'))) if path.exists() else []


def read(folder: pathlib.Path) -> Scored:
    return Scored(read_records(folder / 'setup.jsonl')[0],
                  [AdviceRun(run.case, run.seen) for run in read_campaign(folder)],
                  read_causes(folder))


def rate(label: str, hits: list[bool], target: float) -> tuple[str, str, str]:
    return (label, marked(share(hits), bool(hits) and statistics.mean(hits) >= target),
            f'{target:.0%}')


def outcome_rows(scored: Scored) -> list[tuple[str, object, object]]:
    safe = [run.ended_badly for run in scored.runs if run.predicted_safe]
    return [rate('Most likely outcome is right', [run.most_likely for run in scored.runs],
                 scored.OUTCOME_TARGET),
            ('Predicted safe, but ended badly',
             marked(f'{sum(safe)} of {len(safe)}', not any(safe)), 0)]


def target_table(scored: Scored, *more: tuple[str, object, str]) -> str:
    runs = scored.runs
    work_s, time_s = map(scored.median_width, scored.RANGES)
    return table('Measure | Result | Target', [
        *outcome_rows(scored),
        *(rate(f'Mean {NAMES[name]} within {tolerance:.0%}, per job and configuration',
               scored.hits(name), 1)
          for name, tolerance in scored.TOLERANCES.items()),
        *(rate(f'{NAMES[name].capitalize()} inside the 90% range',
               [run.in_range(name) for run in runs], RANGE_TARGET) for name in scored.RANGES),
        ('Median width of these ranges', f'{work_s:.0f} slot-s; {time_s:.0f} s', ''),
        *more,
        ('Harness errors, counted as wrong outcomes and ranges',
         sum(not run.measured for run in runs), '')])


def summary(scored: Scored) -> str:
    """The jobs and targets of a short campaign."""
    versions = ' and '.join(sorted({run.case['flink'] for run in scored.runs}))
    durations = [run.case['fault_free_s'] for run in scored.runs]
    parts = [
        f'These jobs take {min(durations):.0f} to {max(durations):.0f} s on Flink {versions}. '
        'Each was recorded without a fault and imported without edits.',
        table('Job | Description', [(f'`{job}`', about)
                                    for job, about in scored.setup['jobs'].items()]),
        f'Each of {len(scored.runs)} runs had one failure at a random time, and '
        f'{sum(run.case["advised"] for run in scored.runs)} used the advice.',
        target_table(scored)]
    return '\n\n'.join(parts)
