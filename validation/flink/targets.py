# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores a blind campaign of the advice against its targets, and generates its figures."""
from __future__ import annotations

import dataclasses
import json
import pathlib
import statistics
from collections.abc import Sequence

import page
from blind import BlindRun, Record, is_complete, read_campaign, read_records
from page import marked, share, table

SETTINGS = {True: 'advised', False: 'unchanged'}
NAMES = {'lost_work_s': 'lost work', 'delay_s': 'delay', 'log_bytes': 'log bytes'}
TOLERANCES = {'lost_work_s': 0.2, 'delay_s': 0.2, 'log_bytes': 0.1}
RANGES = ('lost_work_s', 'delay_s')
OUTCOME_TARGET, RANGE_TARGET = 0.9, 0.8
CAUSES = 'causes.json'


class AdviceRun(BlindRun):
    """A run with one failure. A harness error misses every prediction."""

    @property
    def measured(self) -> bool:
        return bool(self.seen['outcome'] != 'harness-error')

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

    @property
    def hit(self) -> bool:
        return abs(self.predicted - self.observed) <= TOLERANCES[self.name] * abs(self.observed)

    def text(self) -> str:
        scale = 1024 if self.name == 'log_bytes' else 1
        return marked(f'{self.observed / scale:.1f} ({self.predicted / scale:.1f})', self.hit)


@dataclasses.dataclass(frozen=True)
class Scored:
    """A complete campaign. Each entry of `causes` has a list of `misses` and their `cause`."""

    setup: Record
    runs: list[AdviceRun]
    causes: list[Record]

    def means(self, name: str) -> list[Mean]:
        groups: dict[str, list[AdviceRun]] = {}
        finished_only = name == 'log_bytes' and self.setup.get('logs_of') == 'finished'
        for run in self.runs:
            if run.measured and (run.completed or not finished_only):
                group = f'{run.case["job"]}, {SETTINGS[run.case["advised"]]}'
                groups.setdefault(group, []).append(run)
        return [Mean(group, name, len(runs), statistics.mean(run.value(name) for run in runs),
                     statistics.mean(run.case['predicted'][name]['mean'] for run in runs))
                for group, runs in sorted(groups.items())]

    def median_width(self, name: str) -> float:
        return float(statistics.median(high - low for low, high in (
            run.case['predicted'][name]['range'] for run in self.runs)))

    def misses(self) -> list[str]:
        """What needs a cause. Single runs are expected outside their ranges, and need none."""
        found = [f'outcome of run {run.case["run"]}' for run in self.runs if not run.most_likely]
        found += [f'{NAMES[name]} of {mean.group}' for name in NAMES for mean in self.means(name)
                  if not mean.hit]
        return found + [f'ranges of {NAMES[name]}' for name in RANGES
                        if statistics.mean(run.in_range(name) for run in self.runs) < RANGE_TARGET]

    def unexplained(self) -> list[str]:
        explained = {miss for entry in self.causes if entry['cause'] for miss in entry['misses']}
        return [miss for miss in self.misses() if miss not in explained]

    def complaints(self) -> list[str]:
        misses = self.misses()
        return ([f'{CAUSES} has no cause for "{miss}"' for miss in self.unexplained()]
                + [f'{CAUSES} explains "{miss}", which is not a miss' for entry in self.causes
                   for miss in entry['misses'] if miss not in misses])


def tests_advice(folder: pathlib.Path) -> bool:
    """The first campaign only crashed the JobManager. It has no setup, and page.py lists it."""
    return (folder / 'setup.jsonl').exists()


def read(folder: pathlib.Path) -> Scored:
    causes = folder / CAUSES
    return Scored(read_records(folder / 'setup.jsonl')[0],
                  [AdviceRun(run.case, run.seen) for run in read_campaign(folder)],
                  json.loads(causes.read_text(encoding='utf-8')) if causes.exists() else [])


def headline(scored: Scored) -> str:
    """Three figures for the README."""
    runs = scored.runs
    right = statistics.mean(run.most_likely for run in runs)
    safe = [run for run in runs if run.predicted_safe]
    held = statistics.mean(run.in_range(name) for run in runs for name in RANGES)
    return ('In a blind test on real Flink, the most likely outcome was right in '
            f'{right:.0%} of the runs.\nOf the runs that were predicted safe, '
            f'{sum(run.ended_badly for run in safe)} of {len(safe)} failed, hung or wrote wrong '
            'output.\nThe ranges that held 90% of the simulated delays and lost work held '
            f'{held:.0%} of the real ones.')


def target_table(scored: Scored) -> str:
    runs = scored.runs

    def rate(label: str, hits: list[bool], target: float) -> tuple[str, str, str]:
        return (label, marked(share(hits), bool(hits) and statistics.mean(hits) >= target),
                f'{target:.0%}')

    safe = [run.ended_badly for run in runs if run.predicted_safe]
    return table('Measure | Result | Target', [
        rate('Most likely outcome is right', [run.most_likely for run in runs], OUTCOME_TARGET),
        ('Predicted safe, but ended badly', marked(f'{sum(safe)} of {len(safe)}', not any(safe)),
         0),
        *(rate(f'Mean {NAMES[name]} within {tolerance:.0%}, per job and configuration',
               [mean.hit for mean in scored.means(name)], 1)
          for name, tolerance in TOLERANCES.items()),
        *(rate(f'{NAMES[name].capitalize()} inside the 90% range',
               [run.in_range(name) for run in runs], RANGE_TARGET) for name in RANGES),
        ('Median width of these ranges', f'{scored.median_width("lost_work_s"):.0f} slot-s; '
         f'{scored.median_width("delay_s"):.0f} s', ''),
        ('Harness errors, counted as wrong outcomes and ranges',
         sum(not run.measured for run in runs), '')])


def summary(scored: Scored) -> str:
    """The block of the manual: jobs, targets and means."""
    versions = ' and '.join(sorted({run.case['flink'] for run in scored.runs}))
    durations = [run.case['fault_free_s'] for run in scored.runs]
    parts = [
        f'These jobs take {min(durations):.0f} to {max(durations):.0f} s on Flink {versions}. '
        'Each was recorded without a fault and imported without edits.',
        table('Job | Description', [(f'`{job}`', about)
                                    for job, about in scored.setup['jobs'].items()]),
        f'Each of {len(scored.runs)} runs had one failure at a random time, and '
        f'{sum(run.case["advised"] for run in scored.runs)} used the advice.\n'
        'A run is predicted safe if every seed finishes with the right output. Misses are bold.',
        target_table(scored),
        'These are the observed means, with the predicted means in parentheses. The log is that '
        'of finished jobs.',
        table('Job and configuration | Runs | Lost work, slot-s | Effective delay, s | Log, KiB',
              [(means[0].group, means[0].runs, *(mean.text() for mean in means))
               for means in zip(*map(scored.means, NAMES), strict=True)])]
    return '\n\n'.join(parts)


def miss_table(scored: Scored) -> str:
    """The cause of each miss, as a paragraph to append to the table of runs."""
    causes = [('; '.join(entry['misses']), entry['cause']) for entry in scored.causes]
    causes += [(miss, 'Not yet explained.') for miss in scored.unexplained()]
    return '\n\n' + table('Miss | Cause', causes) if causes else ''


def run_row(run: AdviceRun) -> list[object]:
    case, predicted = run.case, run.case['predicted']

    def compared(name: str) -> str:
        low, high = predicted[name]['range']
        value = f'{run.value(name):.1f}' if run.measured else '-'
        return marked(f'{value} ({low:.1f} to {high:.1f})', run.in_range(name))

    return [case['run'], case['job'], case['flink'], SETTINGS[case['advised']],
            f'{case["failure"]["type"]} at {case["failure"]["at_s"]:.1f} s',
            marked(run.seen['outcome'], run.most_likely),
            ', '.join(f'{count} {name}' for name, count in predicted['outcomes'].items()),
            *map(compared, RANGES),
            f'{run.seen.get("log_bytes", "-")} ({predicted["log_bytes"]["mean"]:.0f})',
            run.seen.get('other_cores', '-')]


def run_table(scored: Scored) -> str:
    return table('Run | Job | Flink | Configuration | Failure | Outcome | Predicted | '
                 'Lost work, slot-s | Effective delay, s | Log bytes (predicted mean) | '
                 'Other load, cores', map(run_row, scored.runs))


@dataclasses.dataclass(frozen=True)
class Figures:
    """What is published about a campaign. The first campaign only has its table of runs."""

    runs: str
    headline: str = ''
    summary: str = ''
    complaints: Sequence[str] = ()


def figures(campaigns: pathlib.Path) -> dict[str, Figures]:
    """The figures of each complete campaign by name, in the order in which they were predicted."""
    def predicted_at(folder: pathlib.Path) -> str:
        return str(read_records(folder / 'predictions.jsonl')[0]['written'])

    found = {}
    for folder in sorted(filter(is_complete, campaigns.iterdir()), key=predicted_at):
        if tests_advice(folder):
            scored = read(folder)
            found[folder.name] = Figures(run_table(scored) + miss_table(scored), headline(scored),
                                         summary(scored),
                                         [f'{folder}: {one}' for one in scored.complaints()])
        else:
            found[folder.name] = Figures(page.blind_table(read_campaign(folder)))
    return found
