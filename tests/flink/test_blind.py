#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The blind campaign of the advice, on made-up logs and records. It starts no cluster."""
import collections
import importlib.util
import json
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'))

import targets  # noqa: E402
from attempts import JobHistory  # noqa: E402

needs_yaml = unittest.skipUnless(importlib.util.find_spec('yaml'), 'PyYAML is not installed')


def run(number=1, outcomes=None, job='a', advised=True, **seen):
    predicted = {'outcomes': outcomes or {'finished': 200},
                 'lost_work_s': {'mean': 100, 'range': [80, 120]},
                 'delay_s': {'mean': 30, 'range': [25, 35]},
                 'log_bytes': {'mean': 1000, 'range': [900, 1100]}}
    case = {'run': number, 'written': '2027-01-01', 'job': job, 'flink': '2.3.0',
            'advised': advised, 'fault_free_s': 60, 'failure': {'type': 'killed', 'at_s': 9},
            'predicted': predicted}
    result = {'run': number, 'written': '2027-01-02', 'outcome': 'finished'}
    if seen.get('outcome') != 'harness-error':
        result |= {'duration_s': 90, 'lost_work_s': 100, 'log_bytes': 1000, 'other_cores': 0.02}
    return targets.AdviceRun(case, result | seen)


def scored(*runs, causes=()):
    return targets.Scored({'jobs': {'a': 'A job'}}, list(runs), list(causes))


class Scoring(unittest.TestCase):
    def test_effective_delay(self):
        for outcome, delay_s in (('finished', 15), ('wrong-output', 15), ('failed', 75),
                                 ('hung', 60)):
            self.assertEqual(run(outcome=outcome, duration_s=75).value('delay_s'), delay_s)

    def test_only_a_run_without_a_bad_seed_is_predicted_safe(self):
        risky = {'finished': 199, 'hung': 1}
        text = targets.headline(scored(run(), run(outcome='wrong-output'),
                                       run(outcomes=risky, outcome='hung')))
        self.assertIn('predicted safe, 1 of 2 failed', text)
        self.assertIn('right in 33% of the runs', text)
        self.assertIn('held 83% of the real ones', text)

    def test_logs_are_compared_for_finished_jobs_if_they_were_predicted_so(self):
        runs = [run(), run(outcome='failed', log_bytes=200)]
        for setup, observed in (({}, 600), ({'logs_of': 'finished'}, 1000)):
            self.assertEqual(targets.Scored(setup, runs, []).means('log_bytes')[0].observed,
                             observed)

    def test_the_width_of_the_ranges_is_published(self):
        self.assertIn('| 40 slot-s; 10 s |', targets.target_table(scored(run())))

    def test_means_are_compared_per_job_and_setting(self):
        campaign = scored(run(lost_work_s=81), run(lost_work_s=119),
                          run(advised=False, lost_work_s=83),
                          run(job='b', lost_work_s=84, log_bytes=1112),
                          run(job='c', log_bytes=1111, duration_s=85))
        self.assertEqual(campaign.misses(),
                         ['lost work of a, unchanged', 'log bytes of b, advised'])

    def test_ranges_miss_below_80_percent(self):
        good = [run() for _ in range(4)]
        self.assertEqual(scored(*good, run(duration_s=95.1)).misses(), [])
        self.assertEqual(scored(*good[1:], run(duration_s=95.1)).misses(), ['ranges of delay'])

    def test_a_harness_error_is_a_miss_and_not_part_of_a_mean(self):
        campaign = scored(run(), run(2, outcome='harness-error'))
        self.assertEqual(campaign.misses(),
                         ['outcome of run 2', 'ranges of lost work', 'ranges of delay'])
        self.assertEqual([mean.runs for mean in campaign.means('delay_s')], [1])
        self.assertIn('**harness-error**', targets.run_table(campaign))

    def test_each_miss_needs_a_cause_and_each_cause_a_miss(self):
        miss = run(7, outcome='wrong-output')
        self.assertIn('no cause for "outcome of run 7"', scored(miss).complaints()[0])
        self.assertIn('Not yet explained', targets.miss_table(scored(miss)))
        causes = [{'misses': ['outcome of run 7'], 'cause': 'The sink committed twice.'}]
        self.assertEqual(scored(miss, causes=causes).complaints(), [])
        self.assertIn('committed twice', targets.miss_table(scored(miss, causes=causes)))
        self.assertIn('not a miss', scored(run(7), causes=causes).complaints()[0])

    def test_only_complete_campaigns_are_published_and_the_newest_is_last(self):
        with tempfile.TemporaryDirectory() as home:
            for name, written, results in (('a', '2026-02', 2), ('b', '2026-01', 2),
                                           ('c', '2026-03', 1)):
                runs = [run(1), run(2)]
                files = {'setup': [{'jobs': {}}], 'runs': [one.seen for one in runs[:results]],
                         'predictions': [one.case | {'written': written} for one in runs]}
                pathlib.Path(home, name).mkdir()
                for stem, records in files.items():
                    pathlib.Path(home, name, f'{stem}.jsonl').write_text(
                        '\n'.join(map(json.dumps, records)), encoding='utf-8')
            self.assertEqual(list(targets.figures(pathlib.Path(home))), ['b', 'a'])


class LostWork(unittest.TestCase):
    def setUp(self):
        self.history = JobHistory()

    def switch(self, at_s, process, attempt, state):
        """`attempt` is the index of the subtask and the number of the attempt, such as 0_1."""
        self.history.read(at_s * 1000, process, 'Task' if 'worker' in process else 'ExecutionGraph',
                          f'Map (1/2) ({"a" * 32}_{"b" * 32}_{attempt}) switched from X to {state}')

    def deploy(self, at_s, attempt, master='master-1', worker='worker-1'):
        self.switch(at_s, worker, attempt, 'DEPLOYING')
        self.switch(at_s, master, attempt, 'DEPLOYING')

    def end(self, at_s, state):
        self.history.read(at_s * 1000, 'master-2', 'ExecutionGraph',
                          f'Job j (1f) switched from state RUNNING to {state}.')
        return self.history.work()['lost_work_s']

    def crash(self):
        self.deploy(1, '0_0')
        self.deploy(1, '1_0')
        self.switch(4, 'worker-1', '0_0', 'FINISHED')
        self.history.exited('master-1', 6000)
        self.switch(9, 'worker-1', '1_0', 'FINISHED')
        self.deploy(20, '1_1', 'master-2')
        self.switch(28, 'worker-1', '1_1', 'FINISHED')

    def test_a_running_attempt_is_lost_until_its_jobmanager_ends(self):
        self.crash()
        self.assertEqual(self.end(28, 'FINISHED'), 5)

    def test_a_job_that_fails_loses_all_work(self):
        self.crash()
        self.assertEqual(self.end(28, 'FAILED'), 3 + 5 + 8)

    def test_attempts_on_a_lost_taskmanager_end_with_it(self):
        self.deploy(1, '0_0')
        self.history.exited('worker-1', 3000)
        self.switch(7, 'master-1', '0_0', 'FAILED')
        self.switch(8, 'master-1', '0_1', 'DEPLOYING')  # never arrives
        self.switch(9, 'master-1', '0_1', 'FAILED')
        self.deploy(10, '0_2', worker='worker-2')
        self.switch(15, 'worker-2', '0_2', 'FINISHED')
        self.assertEqual(self.end(15, 'FINISHED'), 2)


class Design(unittest.TestCase):
    @needs_yaml
    def test_most_runs_use_the_advice_and_many_lose_taskmanagers(self):
        from campaign import DEFAULTS, VERSIONS, draw_cases
        durations = dict.fromkeys(VERSIONS, 60)
        cases = draw_cases(1, durations)
        types = collections.Counter(one['failure']['type'] for one in cases)
        self.assertEqual((len(cases), len(types)), (DEFAULTS['runs'], 7))
        self.assertGreaterEqual(sum(one['advised'] for one in cases), len(cases) * 3 / 4)
        self.assertGreaterEqual(types['worker-lost'], len(cases) / 3)
        self.assertEqual([one['tcp_retries'] for one in cases if 'silent-host' in one['config']],
                         [8] * types['worker-node-lost'])
        self.assertEqual(cases, draw_cases(1, durations))
        self.assertNotEqual(cases, draw_cases(2, durations))

    @needs_yaml
    def test_a_step_that_dies_is_an_error(self):
        from campaign import in_processes
        self.assertEqual(list(in_processes(lambda item: {'item': item}, range(3))),
                         [{'item': item} for item in range(3)])
        with self.assertRaises(RuntimeError):
            list(in_processes(sys.exit, [0]))


if __name__ == '__main__':
    unittest.main()
