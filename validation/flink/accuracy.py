# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores all blind tests by the same measures, for the table of docs/accuracy.md."""
import csv
import dataclasses
import pathlib
import statistics
from collections.abc import Iterable, Sequence

import setting_targets
import sweep_targets
import targets
from blind import CAMPAIGNS, CONTROLS, Record, read_campaign, read_records
from page import table

HOME = pathlib.Path(__file__).resolve().parent
TOLERANCE = 0.25
NOT_COMPARED = 'Not compared'

Pair = tuple[float, float]  # the measured and the predicted mean of one job and setting


@dataclasses.dataclass(frozen=True)
class BlindTest:
    """`outcomes` has one entry per run, which is true if its outcome was the most likely one."""

    outcomes: Sequence[bool]
    lost_work_s: Sequence[Pair] = ()
    delay_s: Sequence[Pair] = ()
    log_size: Sequence[Pair] = ()


def relative_errors(pairs: Iterable[Pair]) -> list[float]:
    """A mean of zero has no relative error. It still counts in `hits`."""
    return [predicted / measured - 1 for measured, predicted in pairs if measured]


def hits(pairs: Iterable[Pair], tolerance: float) -> int:
    return sum(abs(predicted - measured) <= tolerance * measured for measured, predicted in pairs)


def summary(errors: Sequence[float], unit: str) -> str:
    """The median size of the errors, and the largest one with its sign."""
    if not errors:
        return NOT_COMPARED
    median = statistics.median(abs(error) for error in errors)
    return f'{median:.0f}{unit} ({max(errors, key=abs):+.0f}{unit})'


def percent_summary(pairs: Sequence[Pair]) -> str:
    return summary([100 * error for error in relative_errors(pairs)], '%')


def cells(test: BlindTest) -> list[str]:
    lost = test.lost_work_s
    return [f'{sum(test.outcomes)} of {len(test.outcomes)}',
            f'{hits(lost, TOLERANCE)} of {len(lost)}' if lost else NOT_COMPARED,
            percent_summary(lost),
            summary([predicted - measured for measured, predicted in test.delay_s], ' s'),
            percent_summary(test.log_size)]


def working() -> BlindTest:
    with (HOME / 'working' / 'means.csv').open(encoding='utf-8', newline='') as stream:
        rows = list(csv.DictReader(stream))
    outcomes = [number < int(row['right_outcomes'])
                for row in rows for number in range(int(row['crashes']))]
    return BlindTest(outcomes, *([(float(row[field]), float(row[f'predicted_{field}']))
                                  for row in rows if row[field]]
                                 for field in ('lost_work_s', 'delay_s', 'log_kib')))


def campaign_pairs(scored: targets.Scored, name: str) -> list[Pair]:
    return [(mean.observed, mean.predicted) for mean in scored.means(name)]


def campaigns(*group: targets.Scored) -> BlindTest:
    """The error of a duration is that of the delay, since both have the same fault-free run."""
    return BlindTest(
        [run.most_likely for scored in group for run in scored.runs],
        [pair for scored in group for pair in campaign_pairs(scored, 'lost_work_s')],
        [pair for scored in group for pair in campaign_pairs(scored, scored.RANGES[1])],
        [pair for scored in group for pair in campaign_pairs(scored, 'log_bytes')])


def mean_pairs(runs: Sequence[Record], predictions: Sequence[Record], field: str) -> list[Pair]:
    def values(records: Sequence[Record], setting: tuple[object, object]) -> list[float]:
        return [one[field] for one in records
                if (one.get('job'), one['pause_s']) == setting and field in one]

    settings = dict.fromkeys((run.get('job'), run['pause_s']) for run in runs)
    return [(statistics.mean(values(runs, setting)), statistics.mean(values(predictions, setting)))
            for setting in settings]


def one_process(folder: str) -> BlindTest:
    """Most seeds of every prediction in these folders finish."""
    runs, predictions = (read_records(HOME / folder / name)
                         for name in ('runs.jsonl', 'predictions.jsonl'))
    return BlindTest([run['outcome'] == 'finished' for run in runs],
                     lost_work_s=mean_pairs(runs, predictions, 'lost_s'),
                     log_size=mean_pairs(runs, predictions, 'bytes'))


def remote() -> BlindTest:
    predicted = {(one['job'], one['run']): one['predicted']
                 for one in read_records(HOME / 'remote' / 'predictions.jsonl')}
    runs = [(run, predicted[run['job'], run['run']])
            for run in read_records(HOME / 'remote' / 'runs.jsonl') if run['outcome'] != 'void']
    return BlindTest(
        [run['outcome'] == max(plan['outcomes'], key=plan['outcomes'].get) for run, plan in runs],
        *([(run[field], plan[field]['mean']) for run, plan in runs]
          for field in ('lost_slot_s', 'duration_s', 'log_bytes')))


def blind_tests() -> dict[str, BlindTest]:
    """Each test by its description, which links to its page."""
    def link(text: str, page: str) -> str:
        return f'[{text}](../validation/{page})'

    settings_page = 'blind-tests.md#flush-intervals-timeouts-and-storage-faults'
    short = (CAMPAIGNS / '2026-12-26', CAMPAIGNS / '2026-12-28', CONTROLS / '2026-12-28')
    return {
        link('Limited by links or processors, 1 min', 'flink/working/README.md'): working(),
        link('Many settings and failure types, 3 to 4 min', settings_page):
            campaigns(setting_targets.read(CAMPAIGNS / '2026-12-30')),
        link('Three snapshot pauses, 11 min', 'blind-tests.md#snapshot-pauses'):
            campaigns(sweep_targets.read(CAMPAIGNS / '2026-12-29')),
        link('On HDFS or MinIO, 3 and 25 min', 'flink/remote.md'): remote(),
        link('Known only by distributions, 1 min', 'flink/distributions/README.md'):
            one_process('distributions'),
        link('The first example, every duration known', 'flink/example/README.md'):
            one_process('example'),
        link('Many failure types, 70 s', 'flink/README.md#earlier-campaigns'):
            campaigns(*map(targets.read, short)),
        link('Crashes, 12 s', 'flink/README.md#earlier-campaigns'):
            BlindTest([run.most_likely for run in read_campaign(CAMPAIGNS / '2026-12-25')])}


def overview() -> str:
    return table('Jobs and their duration | Runs with the right outcome '
                 '| Means of lost work within 25% | Error of lost work | Error of delay '
                 '| Error of bytes',
                 [(name, *cells(test)) for name, test in blind_tests().items()])


def working_headline() -> str:
    test = working()
    lost = test.lost_work_s
    excess_s = max(predicted - measured for measured, predicted in test.delay_s)
    return (f'On Flink, three jobs that move bytes or compute SQL had {len(test.outcomes)} '
            f'crashes, and {sum(test.outcomes)} ended as predicted. Of {len(lost)} means of lost '
            f'work over evenly spread crashes, {hits(lost, 0.15)} were within 15%.\n'
            'The others were up to '
            f'{max(relative_errors(lost)):.0%} too high, and the delay was up to {excess_s:.0f} s '
            'too high.')
