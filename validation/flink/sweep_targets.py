# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores a blind campaign that sweeps the snapshot pause of long jobs."""
import dataclasses
import itertools
import pathlib
import statistics
from collections.abc import Sequence
from typing import ClassVar

import targets
from blind import Record, read_campaign, read_records
from page import table
from targets import AdviceRun, Mean


class SweepRun(AdviceRun):
    """A run with one or two failures. Its setting is a snapshot pause, or `advised`."""

    @property
    def group(self) -> str:
        return f'{self.case["job"]}, {self.case["setting"]}'

    @property
    def ended_early(self) -> bool:
        """Whether the job finished correctly before its last failure. Bad ends are scored."""
        return bool(self.seen['outcome'] == 'finished'
                    and len(self.seen['failures_s']) < len(self.case['failures']))

    def in_range(self, name: str) -> bool:
        """The predicted duration is that of a job that completes."""
        return (self.completed or name != 'duration_s') and super().in_range(name)


@dataclasses.dataclass(frozen=True)
class Sweep(targets.Scored):
    """`runs` are those that met their failures, and `early` are the others."""

    TOLERANCES: ClassVar[dict[str, float]] = {'lost_work_s': 0.2, 'duration_s': 0.05,
                                              'log_bytes': 0.1}
    RANGES: ClassVar[tuple[str, str]] = ('lost_work_s', 'duration_s')
    OUTCOME_TARGET: ClassVar[float] = 0.95

    early: Sequence[AdviceRun] = ()
    recordings: Sequence[Record] = ()

    def needs_completion(self, name: str) -> bool:
        return name != 'lost_work_s'

    def unscored(self) -> Sequence[AdviceRun]:
        return self.early

    def curve(self, job: str, name: str) -> list[Mean]:
        """The means of a job over the pauses, from the shortest to the longest."""
        means = {mean.group: mean for mean in self.means(name)}
        return [means[group] for pause in self.setup['pauses']
                if (group := f'{job}, {pause}') in means]

    def is_ordered(self, job: str) -> bool:
        """Whether each pair of pauses is ranked by lost work as predicted."""
        curve = self.curve(job, 'lost_work_s')
        return len(curve) == len(self.setup['pauses']) and all(
            (a.observed - b.observed) * (a.predicted - b.predicted) > 0
            for a, b in itertools.combinations(curve, 2))

    def misses(self) -> list[str]:
        return super().misses() + [f'order of the pauses of {job}' for job in self.setup['jobs']
                                   if not self.is_ordered(job)]


def read(folder: pathlib.Path) -> Sweep:
    runs = [SweepRun(run.case, run.seen) for run in read_campaign(folder)]
    return Sweep(read_records(folder / 'setup.jsonl')[0],
                 [run for run in runs if not run.ended_early], targets.read_causes(folder),
                 [run for run in runs if run.ended_early],
                 read_records(folder / 'fault-free.jsonl'))


def job_row(sweep: Sweep, job: str) -> tuple[object, ...]:
    recordings = [one for one in sweep.recordings if one['job'] == job]
    durations_s = [one['duration_s'] for one in recordings]
    return (f'`{job}`', sweep.setup['jobs'][job], recordings[0]['flink'],
            statistics.median_low(one['attempts'] for one in recordings),
            f'{min(durations_s):.0f} to {max(durations_s):.0f}')


def job_table(sweep: Sweep) -> str:
    return table('Job | Description | Flink | Subtasks | Recorded duration, s',
                 [job_row(sweep, job) for job in sweep.setup['jobs']])


def target_table(sweep: Sweep) -> str:
    return targets.target_table(
        sweep, targets.rate('Jobs whose pauses are in the right order of lost work',
                            list(map(sweep.is_ordered, sweep.setup['jobs'])), 1),
        ('Runs that ended before their failure, not scored', len(sweep.early), ''))
