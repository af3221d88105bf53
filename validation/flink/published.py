# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects what is published about each blind campaign, whichever kind it is."""
import dataclasses
import pathlib
from collections.abc import Sequence

import setting_targets
import sweep_targets
import targets
from blind import BlindRun, is_complete, read_campaign, read_records


@dataclasses.dataclass(frozen=True)
class Figures:
    """`section` is for results.md, and `summary` has the targets of a sweep.

    The manual shows the newest sweep of each design.
    """

    section: str = ''
    summary: str = ''
    scored: targets.Scored | None = None
    runs_without_targets: Sequence[BlindRun] = ()

    @property
    def complaints(self) -> list[str]:
        return self.scored.complaints() if self.scored else []


def read(folder: pathlib.Path) -> Figures:
    setups = read_records(folder / 'setup.jsonl')
    if not setups:  # the first campaign
        return Figures(runs_without_targets=read_campaign(folder))
    if 'pauses' in setups[0]:
        sweep = sweep_targets.read(folder)
        return Figures(sweep_targets.job_table(sweep), sweep_targets.target_table(sweep), sweep)
    if setups[0].get('design') == 'settings':
        settings = setting_targets.read(folder)
        return Figures(sweep_targets.job_table(settings), setting_targets.target_table(settings),
                       settings)
    scored = targets.read(folder)
    return Figures(targets.summary(scored), '', scored)


def figures(campaigns: pathlib.Path) -> dict[str, Figures]:
    """The figures of each complete campaign by name, in the order in which they were predicted."""
    def predicted_at(folder: pathlib.Path) -> str:
        return str(read_records(folder / 'predictions.jsonl')[0]['written'])

    return {folder.name: read(folder)
            for folder in sorted(filter(is_complete, campaigns.iterdir()), key=predicted_at)}
