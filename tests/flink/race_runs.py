#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Recoup with the stored recoveries of large jobs, and checks the published tables.

    race_runs.py --recoup BINARY

A miss is published in bold. The test fails if a page is outdated, if the model misses a size to
which it was fitted, or if it no longer gives the predictions of the blind test.
"""
import argparse
import collections
import json
import math
import os
import pathlib
import statistics
import subprocess
import sys

UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
ROOT = pathlib.Path(__file__).resolve().parents[2]
HOME = ROOT / 'validation' / 'flink'
sys.path.insert(0, str(HOME))

import page  # noqa: E402 - found through the line above
from blind import read_records  # noqa: E402

SEEDS = 4000
ARMS = {'default': 'Default', 'one-thread': 'One remote thread',
        'concurrent-map': '`ConcurrentHashMap`'}
# The field of a record, its metric and that metric's unit, the printed unit, and the tolerance.
MEASURES = (('lost_slot_s', 'job_lost_work_ns', 1e9, 3600, 0.20),
            ('log_bytes', 'io_event_store_bytes', 1, 1 << 20, 0.15),
            ('requests', 'io_server_requests', 1, 1, 0.15))
FAILURES = {'killed': 'Crash', 'drained': 'Drain', 'worker-lost': 'TaskManager loss',
            'paused': 'JobManager pause'}


def grouped(records, *keys):
    groups = collections.defaultdict(list)
    for record in records:
        groups[tuple(record[key] for key in keys)].append(record)
    return sorted(groups.items())


def simulate(recoup, scenario, seeds, *settings):
    done = subprocess.run([recoup, 'run', scenario, '--runs', str(seeds), '--format', 'json',
                           *(word for setting in settings for word in ('--set', setting))],
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return [run['metrics'] for run in json.loads(done.stdout)['runs']]


def interval(hits, n):
    """The Clopper-Pearson interval of 95%, to a thousandth."""
    def tail(share, counts):
        return sum(math.comb(n, k) * share ** k * (1 - share) ** (n - k) for k in counts)

    inside = [share for share in (step / 1000 for step in range(1001))
              if min(tail(share, range(hits + 1)), tail(share, range(hits, n + 1))) >= 0.025]
    return inside[0], inside[-1]


def count_losses(records):
    """The recoveries that lost all work, and those whose replay succeeded."""
    replayed = [one for one in records if one['replayed']]
    return sum(one['reruns'] >= one['partitions'] for one in replayed), len(replayed)


def rate_rows(recoup, use, records):
    defaults = [one for one in records if one['arm'] == 'default']
    for (workers, partitions), group in grouped(defaults, 'taskmanagers', 'partitions'):
        runs = simulate(recoup, HOME / 'races' / 'recoveries.yaml', SEEDS,
                        f'cluster.workers={workers}', 'faults=[{at: 50%, kill: jobmanager}]',
                        f'job.stages.produce.parallelism={partitions}')
        share = statistics.mean(run['job_tasks_rerun'] >= partitions for run in runs)
        hits, n = count_losses(group)
        low, high = interval(hits, n)
        assert low <= share <= high or use != 'Fitted', (workers, partitions, share)
        yield (use, workers, f'{partitions:,}', f'{hits} of {n}', f'{low:.0%} to {high:.0%}',
               page.marked(f'{share:.0%}', low <= share <= high))


def fix_rows(use, records):
    for (flink, workers, partitions), group in grouped(records, 'flink', 'taskmanagers',
                                                       'partitions'):
        counts = [count_losses([one for one in group if one['arm'] == arm]) for arm in ARMS]
        if counts[1][1]:
            yield (use, flink, workers, f'{partitions:,}',
                   *(f'{hits} of {n}' if n else '-' for hits, n in counts))


def cost_rows(records):
    for (flink, arm), group in grouped(records, 'flink', 'arm'):
        assert all(one['finished'] for one in group)
        healthy = [one for one in group if 'stopped_s' not in one]
        stopped = [one for one in group if 'stopped_s' in one]
        durations = [one['duration_s'] for one in healthy]
        yield (flink, ARMS[arm], len(healthy),
               f'{statistics.mean(durations):.1f} ({min(durations):.1f} to {max(durations):.1f})',
               sum(one['rpc_timeouts'] for one in healthy),
               ', '.join(f'{one["finished_meanwhile"]:,}' for one in stopped),
               sum(one['failures_on_others'] for one in stopped))


def loss_rows(records):
    for (flink,), group in grouped(records, 'flink'):
        yield (flink, len(group), sum(one['snapshots'] > 0 for one in group),
               sum(one['logging_stopped'] or not one['log_grows'] for one in group))


def race_tables(recoup):
    fitted, later, cost, losses = (read_records(HOME / 'races' / f'{name}.jsonl')
                                   for name in ('fitted', 'recoveries', 'cost', 'losses'))
    return {
        'rates': page.table(
            'Use | TaskManagers | Partitions | Lost all work on Flink | 95% CI | In Recoup',
            [*rate_rows(recoup, 'Fitted', fitted), *rate_rows(recoup, 'Not fitted', later)]),
        'fix': page.table(
            'Changed in | Flink | TaskManagers | Partitions | ' + ' | '.join(ARMS.values()),
            [*fix_rows('All processes', later), *fix_rows('JobManager', fitted)]),
        'cost': page.table(
            'Flink | Pool | Runs | Mean duration (range), s | RPC timeouts | '
            'Subtasks finished during the stop | Failures on other TaskManagers', cost_rows(cost)),
        'losses': page.table('Flink | Losses | With a snapshot within 10 s | Logging stopped',
                             loss_rows(losses))}


def compared(runs):
    """A cell for each measure: the means on Flink and as predicted, and the error."""
    for field, _, _, unit, tolerance in MEASURES:
        real = statistics.mean(run[field] for run in runs) / unit
        predicted = statistics.mean(run['predicted'][field]['mean'] for run in runs) / unit
        error = predicted / real - 1
        yield page.marked(f'{real:.3g} / {predicted:.3g} ({error:+.0%})', abs(error) <= tolerance)


def check_prediction(recoup, run):
    faults = ', '.join(f'{{at: {fault["at_s"]} s, kill: jobmanager}}' for fault in run['faults'])
    runs = simulate(recoup, HOME / 'remote' / 'daily.yaml', 200, f'min-pause={run["pause"]}',
                    f'faults=[{faults}]')
    for field, metric, unit, _, _ in MEASURES:
        mean = statistics.mean(one[metric] for one in runs) / unit
        assert math.isclose(mean, run['predicted'][field]['mean'], rel_tol=0.01), (field, mean, run)


def remote_tables(recoup):
    """The table of all runs, and that of the example's means."""
    predictions = {(one['job'], one['run']): one
                   for one in read_records(HOME / 'remote' / 'predictions.jsonl')}
    runs = [predictions[one['job'], one['run']] | one
            for one in read_records(HOME / 'remote' / 'runs.jsonl')]
    assert len(runs) == len(predictions), 'every predicted run is published'
    daily = [run for run in runs if run['job'] == 'daily']
    for run in daily:
        check_prediction(recoup, run)
    head = 'Lost work, slot-h | Event log, MiB | Requests'
    each = page.table(f'Job | Snapshot pause | Failures | Outcome | Duration, s | {head}', [
        (run['job'], run['pause'], f'{FAILURES[run["faults"][0]["type"]]} at '
         f'{", ".join(str(fault["at_s"]) for fault in run["faults"])} s', run['outcome'],
         f'{run["duration_s"]:.0f} / {run["predicted"]["duration_s"]["mean"]:.0f}',
         *compared([run])) for run in runs if run['outcome'] != 'void'])
    means = []
    for (pause,), group in reversed(grouped(daily, 'pause')):
        failed, n = (sum(run[key] for run in group) for key in ('failed_recoveries', 'recoveries'))
        means.append((pause, page.marked(f'{failed} of {n}', not failed), *compared(group)))
    return each, page.table(f'Snapshot pause | Failed recoveries | {head}', means)


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('--recoup', type=pathlib.Path, required=True)
    arguments = parser.parse_args()
    each, means = remote_tables(arguments.recoup)
    for path, blocks in ((HOME / 'races.md', race_tables(arguments.recoup)),
                         (HOME / 'remote.md', {'runs': each, 'daily': means})):
        held = path.read_text(encoding='utf-8')
        text = page.fill(held, **blocks)
        if UPDATES:
            path.write_text(text, encoding='utf-8')
        elif text != held:
            sys.exit(f'{path.name} is outdated; run scripts/test --update')


if __name__ == '__main__':
    main()
