#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pauses, timeouts and YARN against real runs."""
import collections
import json
import os
import pathlib
import statistics
import subprocess
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

ROOT = pathlib.Path(__file__).resolve().parents[2]
SEEDS = 200
EFFECTS = {
    'killed': 'kill: master', 'paused': 'freeze: master, for: {for_s} s',
    'node-lost': 'node-loss: master, workers: 1', 'drained': 'drain: master, workers: 1',
    'worker-lost': 'kill: worker, target: {target}', 'storage-full': 'fail: ENOSPC, for: {for_s} s',
    'storage-frozen': 'freeze: storage, for: {for_s} s'}


def records(folder):
    return [json.loads(line) for line in (recorded(folder) / 'runs.jsonl').read_text().splitlines()]


def simulate(scenario, config, faults, *sets):
    done = subprocess.run(
        [os.environ['RECOUP'], 'run', scenario, '--config', config, '--set', f'faults=[{faults}]',
         *(word for one in sets for word in ('--set', one)), '--runs', str(SEEDS), '--format',
         'json'], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1, 4), done.stderr
    result = json.loads(done.stdout)
    # The recorded clusters had one host, which their configurations do not show.
    assert all('LOCAL-DISK' in doubt for doubt in result['doubts']), result['doubts']
    return result['runs']


def simulate_setting(run):
    """The harness restarted a process after 5 s, and replaced a node after 15 s."""
    folder = recorded('settings') / run['job']
    faults = ', '.join(
        f'{{at: {fault["at_s"]} s, '
        f'{EFFECTS[fault["type"]].format(**{"target": fault.get("worker", 0), **fault})}}}'
        for fault in run['faults'])
    return simulate(folder / f'{run["job"]}.yaml', folder / run['config'], faults,
                    'master.pid-1=false', 'master.replace=15 s',
                    f'master.standby={str(run.get("standby", False)).lower()}')


def simulate_yarn(plan, *sets):
    folder, version = recorded('yarn'), plan['flink']
    return simulate(folder / f'stages-{version}.yaml', folder / f'{plan["config"]}-{version}.yaml',
                    plan['model'], *sets,
                    *(f'{key}={value}' for key, value in plan.get('options', {}).items()))


def count(runs, outcome):
    return sum(run['outcome'] == outcome for run in runs)


def mean_s(runs, metric):
    return statistics.mean(run['metrics'][metric] for run in runs
                           if run['outcome'] == 'finished') / 1e9


class Settings(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.pairs = [(run, simulate_setting(run)) for run in records('settings')]

    def select(self, job, pause_s, **fields):
        pairs = [(run, predicted) for run, predicted in self.pairs
                 if run['job'] == job and len(run['faults']) == 1
                 and run['faults'][0]['type'] == 'paused' and run['faults'][0]['for_s'] in pause_s
                 and all(run.get(name) == value for name, value in fields.items())]
        self.assertTrue(pairs)
        return pairs

    def assert_lost_work_is_close(self, pairs):
        real = statistics.mean(run['lost_slot_s'] for run, _ in pairs)
        simulated = statistics.mean(mean_s(runs, 'job_lost_work_ns') for _, runs in pairs)
        print(f'lost work: {real:.0f} slot-s on Flink, {simulated:.0f} simulated')
        self.assertTrue(1 / 1.5 <= simulated / real <= 1.5, (real, simulated))

    def test_every_real_outcome_occurs_in_a_tenth_of_the_seeds(self):
        self.assertGreaterEqual(len(self.pairs), 35)
        for run, predicted in self.pairs:
            with self.subTest(job=run['job'], run=run['run']):
                print(run['job'], run['run'], run['outcome'], count(predicted, run['outcome']))
                self.assertGreaterEqual(count(predicted, run['outcome']), SEEDS / 10)

    def test_a_long_pause_hangs_only_an_old_jobmanager_without_a_standby(self):
        for _, predicted in self.select('tally', [110], standby=None):
            self.assertGreaterEqual(count(predicted, 'hung'), 0.9 * SEEDS)
            causes = collections.Counter(run['cause']['name'] for run in predicted if run['cause'])
            self.assertEqual(set(causes), {'LEADER-LATCH'})
        for _, predicted in self.select('tally', [110], standby=True) + self.select('tally2',
                                                                                    [80, 110]):
            self.assertEqual(count(predicted, 'hung'), 0)

    def test_disconnected_taskmanagers_keep_their_partitions(self):
        self.assert_lost_work_is_close(self.select('tally', [30], config='heartbeat-20s.yaml'))

    def test_subtasks_run_on_during_a_long_pause(self):
        self.assert_lost_work_is_close(self.select('tally2', [80, 110]))


class Yarn(unittest.TestCase):
    def test_every_real_outcome_occurs_in_a_tenth_of_the_seeds(self):
        # Two runs were stopped at a time limit, and term-once failed before its fault.
        runs = [run for run in records('yarn') if 'model' in run['plan']
                and not run['observed']['timed_out'] and run['run'] != 'term-once']
        self.assertGreaterEqual(len(runs), 18)
        for run in runs:
            outcome = 'finished' if run['observed']['yarn'] == 'SUCCEEDED' else 'failed'
            with self.subTest(run['run']):
                seeds = count(simulate_yarn(run['plan']), outcome)
                print(run['run'], outcome, seeds)
                self.assertGreaterEqual(seeds, SEEDS / 10)

    def test_failovers_on_an_idle_machine_take_the_simulated_time(self):
        path = ROOT / 'validation' / 'flink' / 'yarn.json'
        for run in json.loads(path.read_text())['runs']:
            with self.subTest(run['model']):
                predicted = simulate_yarn(run, 'master.restart=4 s')
                print(run, mean_s(predicted, 'job_makespan_ns'),
                      mean_s(predicted, 'job_lost_work_ns'))
                self.assertEqual(count(predicted, run['outcome']), SEEDS)
                self.assertAlmostEqual(mean_s(predicted, 'job_makespan_ns') / run['duration_s'], 1,
                                       delta=0.10)


if __name__ == '__main__':
    unittest.main()
