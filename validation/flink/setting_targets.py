# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores a blind campaign of flush intervals, timeouts, storage faults and bad outcomes."""
import dataclasses
import itertools
import pathlib
from collections.abc import Sequence
from typing import ClassVar

import sweep_targets
from page import share, table
from targets import AdviceRun, Mean, outcome_rows, rate

TOLERANCE = 0.25
LIKELY = 0.9  # of the seeds, from which a run is predicted bad
BAD_TARGET = 0.85


def is_predicted_bad(run: AdviceRun) -> bool:
    counts = run.case['predicted']['outcomes']
    return bool(1 - counts.get('finished', 0) / sum(counts.values()) >= LIKELY)


def log_hits(runs: Sequence[AdviceRun]) -> list[bool]:
    """For each completed job, whether the predicted size of its log is within 10%."""
    return [abs(run.case['predicted']['log_bytes']['mean'] / run.value('log_bytes') - 1) <= 0.1
            for run in runs if run.completed]


@dataclasses.dataclass(frozen=True)
class Settings(sweep_targets.Sweep):
    """Only the outcome and the mean lost work have targets."""

    TOLERANCES: ClassVar[dict[str, float]] = {'lost_work_s': TOLERANCE}
    OUTCOME_TARGET: ClassVar[float] = 0.9

    def pairs(self) -> list[tuple[Mean, Mean]]:
        """Settings that met the same failures, and differ by more than the tolerance in Recoup."""
        families = {run.group: (run.case['job'], run.case['family']) for run in self.runs}
        means = sorted(self.means('lost_work_s'), key=lambda mean: mean.predicted)
        return [(low, high) for low, high in itertools.combinations(means, 2)
                if families[low.group] == families[high.group] and families[low.group][1]
                and high.predicted > (1 + TOLERANCE) * low.predicted]

    def misses(self) -> list[str]:
        return [*(f'outcome of run {run.case["run"]}' for run in self.runs if not run.most_likely),
                *(f'lost work of {mean.group}' for mean in self.means('lost_work_s')
                  if not mean.is_within(TOLERANCE)),
                *(f'order of {low.group} and {high.group}' for low, high in self.pairs()
                  if low.observed >= high.observed)]


def read(folder: pathlib.Path) -> Settings:
    return Settings(**vars(sweep_targets.read(folder)))


def target_table(scored: Settings) -> str:
    runs = scored.runs
    return table('Measure | Result | Target', [
        *outcome_rows(scored),
        rate(f'Predicted bad by {LIKELY:.0%} of the seeds, and ended badly',
             [run.ended_badly for run in runs if is_predicted_bad(run)], BAD_TARGET),
        rate(f'Mean lost work within {TOLERANCE:.0%}, per job and setting',
             scored.hits('lost_work_s'), 1),
        rate(f'Settings in the right order, if predicted over {TOLERANCE:.0%} apart',
             [low.observed < high.observed for low, high in scored.pairs()], 1),
        *((f'{name} inside the 90% range', share(run.in_range(key) for run in among), '')
          for name, key, among in (('Lost work', 'lost_work_s', runs),
                                   ('Duration of completed jobs', 'duration_s',
                                    [run for run in runs if run.completed]))),
        ('Log bytes of completed jobs within 10%', share(log_hits(runs)), ''),
        ('Runs that ended before their failure, not scored', len(scored.early), ''),
        ('Harness errors, counted as wrong outcomes', sum(not run.measured for run in runs), '')])
