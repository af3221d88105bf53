#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The blind campaigns, on made-up logs and records. It starts no cluster."""
import collections
import json
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'))

import overview  # noqa: E402
import published  # noqa: E402
import result_files  # noqa: E402
import setting_targets  # noqa: E402
import sweep_targets  # noqa: E402
import targets  # noqa: E402
from attempts import JobHistory  # noqa: E402
from designs import DESIGNS, PAUSES, draw_cases  # noqa: E402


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
        text = targets.target_table(scored(run(), run(outcome='wrong-output'),
                                           run(outcomes=risky, outcome='hung')))
        self.assertIn('ended badly | **1 of 2** |', text)
        self.assertIn('is right | **1 of 3 (33%)** |', text)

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
        row = list(result_files.run_rows(campaign))[1]
        self.assertEqual((row['outcome'], row['is_most_likely'], row['delay_s']),
                         ('harness-error', False, None))

    def test_each_miss_needs_a_cause_and_each_cause_a_miss(self):
        miss = run(7, outcome='wrong-output')
        self.assertIn('no cause for "outcome of run 7"', scored(miss).complaints()[0])
        self.assertIn('Not yet explained', next(result_files.miss_rows(scored(miss)))['cause'])
        causes = [{'misses': ['outcome of run 7'], 'cause': 'The sink committed twice.'}]
        self.assertEqual(scored(miss, causes=causes).complaints(), [])
        self.assertEqual(list(result_files.miss_rows(scored(miss, causes=causes))),
                         [{'misses': 'outcome of run 7', 'cause': 'The sink committed twice.'}])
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
            self.assertEqual(list(published.figures(pathlib.Path(home))), ['b', 'a'])


def swept(setting, predicted_s, **seen):
    """A run of a sweep with one crash, whose lost work is as predicted unless `seen` has one."""
    predicted = {'outcomes': {'finished': 200},
                 'lost_work_s': {'mean': predicted_s, 'range': [0, 1000]},
                 'duration_s': {'mean': 700, 'range': [650, 750]},
                 'log_bytes': {'mean': 1000, 'range': [900, 1100]}}
    return ({'written': '2027-01-01', 'job': 'a', 'setting': setting, 'predicted': predicted,
             'flink': '2.3.0', 'failures': [{'type': 'killed', 'at_s': 9}]},
            {'written': '2027-01-02', 'outcome': 'finished', 'failures_s': [9], 'duration_s': 700,
             'lost_work_s': predicted_s, 'log_bytes': 1000} | seen)


class SweepScoring(unittest.TestCase):
    def read(self, *runs):
        files = {'setup': [{'jobs': {'a': 'A job'}, 'pauses': ['0 s', '1 min']}],
                 'fault-free': [{'job': 'a', 'flink': '2.3.0', 'attempts': 9, 'duration_s': 600}],
                 'predictions': [case | {'run': n} for n, (case, _) in enumerate(runs)],
                 'runs': [seen | {'run': n} for n, (_, seen) in enumerate(runs)]}
        with tempfile.TemporaryDirectory() as folder:
            for stem, records in files.items():
                pathlib.Path(folder, f'{stem}.jsonl').write_text(
                    '\n'.join(map(json.dumps, records)), encoding='utf-8')
            return published.read(pathlib.Path(folder)).scored

    def test_pauses_in_the_wrong_order_miss_although_each_mean_is_close(self):
        self.assertEqual(self.read(swept('0 s', 100), swept('1 min', 110)).misses(), [])
        self.assertEqual(self.read(swept('0 s', 100, lost_work_s=111),
                                   swept('1 min', 110)).misses(), ['order of the pauses of a'])

    def test_the_mean_duration_must_be_within_5_percent(self):
        for duration_s, misses in ((667, []), (666, ['duration of a, 0 s'])):
            self.assertEqual(self.read(swept('0 s', 100, duration_s=duration_s),
                                       swept('1 min', 200)).misses(), misses)

    def test_a_run_that_ended_before_its_failure_is_reported_separately(self):
        sweep = self.read(swept('0 s', 100), swept('1 min', 200),
                          swept('1 min', 200, failures_s=[], lost_work_s=0))
        self.assertEqual((len(sweep.runs), len(sweep.early), sweep.misses()), (2, 1, []))
        self.assertIn('not scored | 1 |', sweep_targets.target_table(sweep))
        self.assertEqual([row['is_scored'] for row in result_files.run_rows(sweep)],
                         [True, True, False])

    def test_a_job_that_fails_before_its_failure_is_scored(self):
        sweep = self.read(swept('0 s', 100), swept('1 min', 200),
                          swept('1 min', 200, failures_s=[], outcome='failed'))
        self.assertEqual(sweep.misses(), ['outcome of run 2', 'ranges of duration'])
        self.assertIn('Of 3 runs that it called safe, 1 ended badly.', overview.headline(sweep))


class SettingScoring(unittest.TestCase):
    def score(self, *runs):
        return setting_targets.Settings({}, [
            sweep_targets.SweepRun({'run': n, 'family': 'crash'} | case, seen)
            for n, (case, seen) in enumerate(runs)], [])

    def test_only_settings_that_are_predicted_apart_need_the_right_order(self):
        for predicted_s, misses in ((125, []), (126, ['order of a, short and a, long'])):
            self.assertEqual(self.score(swept('short', 100, lost_work_s=115),
                                        swept('long', predicted_s, lost_work_s=110)).misses(),
                             misses)

    def test_only_completed_jobs_count_for_the_size_of_the_log(self):
        scored = self.score(swept('a', 100, log_bytes=910), swept('a', 100, log_bytes=909),
                            swept('a', 100, outcome='hung'))
        self.assertEqual(setting_targets.log_hits(scored.runs), [True, False])

    def test_settings_with_other_failures_are_not_ranked(self):
        case, seen = swept('long', 126, lost_work_s=110)
        self.assertEqual(self.score(swept('short', 100, lost_work_s=115),
                                    (case | {'family': 'drain'}, seen)).misses(), [])

    def test_a_run_is_predicted_bad_from_90_percent_of_the_seeds(self):
        runs = [swept('a', 100, outcome=outcome) for outcome in ('failed', 'finished', 'finished')]
        for (case, _), hung in zip(runs, (180, 200, 179)):
            case['predicted']['outcomes'] = {'hung': hung, 'finished': 200 - hung}
        self.assertIn('and ended badly | **1 of 2 (50%)** |',
                      setting_targets.target_table(self.score(*runs)))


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


class Progress(unittest.TestCase):
    def test_a_subtask_that_finished_twice_counts_once(self):
        history = JobHistory()
        for vertex, attempt in (('b', '0_0'), ('b', '0_1'), ('c', '1_0')):
            for state in ('DEPLOYING', 'FINISHED'):
                history.read(1, 'worker-1', 'Task', f'Map (1/4)#0 ({"a" * 32}_{vertex * 32}_'
                             f'{attempt}) switched from X to {state}')
        self.assertEqual([history.finished_share(name * 32) for name in 'bcd'], [0.25, 0.25, 0])


class Design(unittest.TestCase):
    def test_each_pause_gets_the_same_crashes_across_the_job(self):
        cases = draw_cases(DESIGNS['pauses'], 1, {'sensors': 600, 'tolls': 900})
        for name, sixth_s in (('sensors', 100), ('tolls', 150)):
            times = [sorted(case.failures[0]['at_s'] for job, case in cases
                            if (job, case.setting) == (name, pause)) for pause in PAUSES]
            self.assertEqual(times, [times[0]] * 3)
            self.assertEqual([at_s // sixth_s for at_s in times[0]], list(range(6)))

    def test_twelve_runs_use_the_advice(self):
        durations = {'sensors': 600, 'tolls': 600}
        cases = draw_cases(DESIGNS['pauses'], 1, durations)
        self.assertEqual(len(cases), 48)
        self.assertEqual(collections.Counter(' '.join(one['type'] for one in case.failures)
                                             for _, case in cases if case.setting == 'advised'),
                         {'worker-lost': 4, 'drained': 4, 'worker-lost killed': 2,
                          'killed worker-lost': 2})
        self.assertEqual(cases, draw_cases(DESIGNS['pauses'], 1, durations))
        self.assertNotEqual(cases, draw_cases(DESIGNS['pauses'], 2, durations))

    def test_the_settings_of_a_family_meet_the_same_failures(self):
        design = DESIGNS['settings']
        families = collections.defaultdict(lambda: collections.defaultdict(set))
        for job, case in draw_cases(design, 1, dict.fromkeys(design.versions, 200)):
            if case.family:
                families[job, case.family][case.setting].add(json.dumps(case.failures))
        self.assertEqual(len(families['small-tolls', 'crash']), 4)
        for settings in families.values():
            self.assertEqual(len(set(map(frozenset, settings.values()))), 1)


if __name__ == '__main__':
    unittest.main()
