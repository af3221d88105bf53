# SPDX-License-Identifier: GPL-3.0-or-later
"""Summarises the blind campaigns for the README and for the table that opens docs/accuracy.md."""
from __future__ import annotations

from collections.abc import Callable, Sequence

from page import marked, table
from setting_targets import Settings, is_predicted_bad
from targets import AdviceRun

Selects = Callable[[AdviceRun], bool]


def setting(*parts: str) -> Selects:
    return lambda run: any(part in run.case['setting'] for part in parts)


def failure(*kinds: str) -> Selects:
    """The runs that have no other failure."""
    return lambda run: tuple(one['type'] for one in run.case['failures']) == kinds


def begins(field: str, prefix: str) -> Selects:
    return lambda run: str(run.case[field]).startswith(prefix)


def fitted(anchor: str, note: str = '') -> str:
    return f'[Fitted](../validation/experiments.md#{anchor}){note}'


# A blind row selects its runs. Any other row has its evidence as text.
ROWS: dict[str, dict[str, Selects | str]] = {
    'Setting': {
        'Snapshot pause': lambda run: 'family' not in run.case and run.case['setting'] != 'advised',
        'Flush interval': setting('flush'),
        'Session timeout': setting('session', 'of 13 s, default', 'of 110 s'),
        'Heartbeat timeout': setting('heartbeat', 'of 13 s, default'),
        'Recovery timeout': setting('node loss'),
        'Restart limit, registration timeout': setting('loss, no restart', 'one restart',
                                                       'registration'),
        'Buffer size, Kubernetes lease': fitted('fitted-runs'),
        'Restart delay': fitted('timeouts-and-yarn')},
    'Failure': {
        'JobManager crash': failure('killed'),
        'Graceful shutdown': failure('stopped'),
        'Node loss': failure('node-lost'),
        'Node drain': failure('drained'),
        'TaskManager loss': failure('worker-lost'),
        'JobManager pause': failure('paused'),
        'Full or stalled disk, then a crash': setting('then a crash'),
        'TaskManager node loss': fitted('lost-taskmanagers', ': the delay is rough'),
        'Other storage errors': fitted('storage-faults', '; slow storage was not run')},
    'Platform': {
        'Flink 1.20, standalone, ZooKeeper': begins('flink', '1.20'),
        'Flink 2.3, the same': begins('flink', '2.3'),
        'A job that computes': begins('job', 'shipping'),
        'Kubernetes HA, HDFS, MinIO': fitted('fitted-runs', ': 3 of 4 results with Kubernetes'),
        'YARN': fitted('timeouts-and-yarn', ', on one host'),
        'Flink 2.0 to 2.2': 'Read; one run of 2.2',
        'Native Kubernetes, the operator, Amazon S3, GCS, remote shuffle': 'Read'}}


def count(hits: Sequence[bool]) -> str:
    return marked(f'{sum(hits)} of {len(hits)}', all(hits))


def cells(evidence: Selects | str, runs: Sequence[AdviceRun]) -> tuple[str, str, str]:
    if isinstance(evidence, str):
        return evidence, '', ''
    chosen = list(filter(evidence, runs))
    assert chosen, 'a row that is called blind has runs'
    return ('Blind', count([run.most_likely for run in chosen]),
            count([mean.hit for mean in Settings({}, chosen, []).means('lost_work_s')]))


def evidence_table(runs: Sequence[AdviceRun]) -> str:
    return table('Kind | Subject | Evidence | Runs with the predicted outcome | '
                 'Means of lost work within 25%',
                 [('' if number else kind, subject, *cells(evidence, runs))
                  for kind, rows in ROWS.items()
                  for number, (subject, evidence) in enumerate(rows.items())])


def headline(runs: Sequence[AdviceRun]) -> str:
    """The figures of the README."""
    safe = [run.ended_badly for run in runs if run.predicted_safe]
    bad = [run.ended_badly for run in runs if is_predicted_bad(run)]
    means = [mean.hit for mean in Settings({}, list(runs), []).means('lost_work_s')]
    return '\n'.join([
        f'- The most likely outcome was right in {sum(run.most_likely for run in runs)} of '
        f'{len(runs)} runs.',
        f'- A job failed, hung or wrote wrong output in {sum(bad)} of the {len(bad)} runs in which '
        f'Recoup expected it, and in {sum(safe)} of the {len(safe)} that it predicted safe.',
        f'- The mean lost work was within 25% for {sum(means)} of {len(means)} combinations of '
        'job and setting.'])
