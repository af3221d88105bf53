# SPDX-License-Identifier: GPL-3.0-or-later
"""Summarises the blind campaigns for the README and validation/blind-tests.md."""
from collections.abc import Callable, Sequence

from page import marked, share, table
from setting_targets import BAD_TARGET, Settings, is_predicted_bad, log_hits
from sweep_targets import Sweep
from targets import AdviceRun, rate

Selects = Callable[[AdviceRun], bool]


def setting(*parts: str) -> Selects:
    return lambda run: any(part in run.case['setting'] for part in parts)


def failure(*kinds: str) -> Selects:
    """The runs that have no other failure."""
    return lambda run: tuple(one['type'] for one in run.case['failures']) == kinds


def begins(field: str, prefix: str) -> Selects:
    return lambda run: str(run.case[field]).startswith(prefix)


def fitted(anchor: str, note: str = '') -> str:
    return f'[Fitted](experiments.md#{anchor}){note}'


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
        'Other storage errors': fitted(
            'storage-faults', ', also [on HDFS and MinIO](flink/remote.md'
            '#storage-incidents); slow storage was not run')},
    'Platform': {
        'Flink 1.20, standalone, ZooKeeper': begins('flink', '1.20'),
        'Flink 2.3, standalone, ZooKeeper': begins('flink', '2.3'),
        'A job that computes': begins('job', 'shipping'),
        'Kubernetes HA, HDFS, MinIO': fitted(
            'fitted-runs', '; [eight blind runs](flink/remote.md), and 37 of the '
            '[first campaign](flink/README.md#earlier-campaigns)'),
        'YARN': fitted('timeouts-and-yarn', ', on one host'),
        'Flink 2.0 to 2.2': 'Read; a few runs of 2.0.1 and one of 2.2',
        'Celeborn': 'Fitted, to a few runs on Flink 1.20',
        'Native Kubernetes, the operator, Amazon S3, GCS': 'Read'}}


def count(hits: Sequence[bool]) -> str:
    return marked(f'{sum(hits)} of {len(hits)}', all(hits))


def cells(evidence: Selects | str, runs: Sequence[AdviceRun]) -> tuple[str, str, str]:
    if isinstance(evidence, str):
        return evidence, '', ''
    chosen = list(filter(evidence, runs))
    assert chosen, 'a row that is called blind has runs'
    means = count(Settings({}, chosen, []).hits('lost_work_s'))
    if evidence is ROWS['Setting']['Snapshot pause']:
        own = count(Sweep({}, chosen, []).hits('lost_work_s'))
        means += f"; {own} at that test's own target of {Sweep.TOLERANCES['lost_work_s']:.0%}"
    return 'Blind', count([run.most_likely for run in chosen]), means


def evidence_table(runs: Sequence[AdviceRun]) -> str:
    return table('Kind | Subject | Evidence | Runs with the predicted outcome | '
                 'Means of lost work within 25%',
                 [('' if number else kind, subject, *cells(evidence, runs))
                  for kind, rows in ROWS.items()
                  for number, (subject, evidence) in enumerate(rows.items())])


def predictions(scored: Sweep) -> str:
    """The scores of the settings campaign, in a user's words."""
    assert isinstance(scored, Settings)
    runs = scored.runs
    return table('Prediction | Right in | Target', [
        rate('The most likely outcome', [run.most_likely for run in runs], scored.OUTCOME_TARGET),
        ('For comparison, always "finished"', share(not run.ended_badly for run in runs), ''),
        rate('The job finishes with the right output in every seed',
             [not run.ended_badly for run in runs if run.predicted_safe], 1),
        rate('The job very likely fails, hangs or writes wrong output',
             [run.ended_badly for run in runs if is_predicted_bad(run)], BAD_TARGET),
        rate('The mean lost work of a setting, within 25%',
             scored.hits('lost_work_s'), 1),
        rate('Which of two settings loses less, if predicted over 25% apart',
             [low.observed < high.observed for low, high in scored.pairs()], 1),
        ('The 90% range of lost work', share(run.in_range('lost_work_s') for run in runs), ''),
        ("The 90% range of a completed job's duration",
         share(run.in_range('duration_s') for run in runs if run.completed), ''),
        ("The size of a completed job's event log, within 10%", share(log_hits(runs)), '')])


def headline(scored: Sweep) -> str:
    """The figures of the README. The easier runs of the pause campaign would dilute the misses."""
    runs = scored.runs
    safe = [run.ended_badly for run in runs if run.predicted_safe]
    means = scored.hits('lost_work_s')
    return (f'In a blind test of three other jobs, Recoup predicted the outcome of '
            f'{sum(run.most_likely for run in runs)} of {len(runs)} runs. Always predicting '
            f'"finished" is right in {sum(not run.ended_badly for run in runs)}.\n'
            f'Of {len(safe)} runs that it called safe, {sum(safe)} ended badly. The mean lost work '
            f'was within 25% for {sum(means)} of {len(means)} settings.')
