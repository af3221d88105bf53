# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects what is published about each blind campaign, whichever kind it is."""
from __future__ import annotations

import dataclasses
import pathlib
from collections.abc import Sequence

import page
import setting_targets
import sweep_targets
import targets
from blind import is_complete, read_campaign, read_records


@dataclasses.dataclass(frozen=True)
class Figures:
    """`results` is a section of results.md. The manual shows the newest sweep of each design."""

    results: str
    summary: str = ''
    complaints: Sequence[str] = ()
    sweep: sweep_targets.Sweep | None = None


def read(folder: pathlib.Path) -> Figures:
    setups = read_records(folder / 'setup.jsonl')
    if not setups:  # the first campaign, which had no targets
        return Figures(page.blind_table(read_campaign(folder)))
    if 'pauses' in setups[0]:
        sweep = sweep_targets.read(folder)
        return Figures(sweep_targets.results(sweep, sweep_targets.mean_table(sweep)),
                       sweep_targets.target_table(sweep), sweep.complaints(), sweep)
    if setups[0].get('design') == 'settings':
        settings = setting_targets.read(folder)
        return Figures(sweep_targets.results(settings, setting_targets.mean_table(settings)),
                       setting_targets.target_table(settings), settings.complaints(), settings)
    scored = targets.read(folder)
    return Figures(f'{targets.run_table(scored)}{targets.miss_table(scored)}\n\n'
                   f'{targets.summary(scored)}', '', scored.complaints())


def figures(campaigns: pathlib.Path) -> dict[str, Figures]:
    """The figures of each complete campaign by name, in the order in which they were predicted."""
    def predicted_at(folder: pathlib.Path) -> str:
        return str(read_records(folder / 'predictions.jsonl')[0]['written'])

    return {folder.name: read(folder)
            for folder in sorted(filter(is_complete, campaigns.iterdir()), key=predicted_at)}
