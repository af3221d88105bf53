#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The comparison with real Flink fails when it should, on answers made by hand."""
import importlib.util
import json
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'))

import blind  # noqa: E402
import fitted  # noqa: E402
import jobs  # noqa: E402
import large  # noqa: E402
import ledger  # noqa: E402
from outcome import Outcome, differences, read_observations, run_of  # noqa: E402
from replay import KNOWN, OBSERVATIONS, Known, complaints, read_known  # noqa: E402
from simulator import Attempt, Simulated, by_length  # noqa: E402


def simulated(attempts, deaths):
    result = {'failovers': [{'at_ns': at * 1000, 'outage_ns': 0} for at in deaths]}
    return Simulated(result, tuple(attempts), None)


class Comparing(unittest.TestCase):
    def test_only_what_was_observed_is_compared(self):
        seen = Outcome(state='FINISHED')
        self.assertEqual(differences(seen, Outcome(state='FINISHED', attempts=9, rerun=())), {})
        self.assertEqual(differences(seen, Outcome(state='FAILED')),
                         {'state': ('FINISHED', 'FAILED')})

    def test_bytes_may_differ_by_two_percent_and_counts_by_nothing(self):
        seen = Outcome(bytes=1000, events=100)
        self.assertEqual(differences(seen, Outcome(bytes=1020, events=100)), {})
        self.assertEqual(set(differences(seen, Outcome(bytes=1021, events=101))),
                         {'bytes', 'events'})

    def test_subtasks_are_compared_as_exactly_as_they_were_seen(self):
        answer = Outcome(rerun=({'join': [2, 3], 'scan': [0]},))
        for seen in ({'join': [2, 3], 'scan': [0]}, {'join': 2, 'scan': 1}, 3):
            self.assertEqual(differences(Outcome(rerun=(seen,)), answer), {})
        for seen in ({'join': [2, 4], 'scan': [0]}, {'join': 3}, 2):
            self.assertIn('rerun', differences(Outcome(rerun=(seen,)), answer))

    def test_a_failover_that_one_side_lacks_is_a_difference(self):
        self.assertIn('rerun', differences(Outcome(rerun=({}, {})), Outcome(rerun=({},))))
        self.assertIn('rerun', differences(Outcome(rerun=({},)), Outcome(rerun=())))
        self.assertIn('rerun', differences(Outcome(rerun=()), Outcome(rerun=({},))))


class LargeJobs(unittest.TestCase):
    RUN = {'state': 'FINISHED', 'symptoms': [], 'log_bytes': 1000, 'heap_after_bytes': 1000,
           'outages_s': [8.0]}

    def misses(self, **predicted: object) -> set[str]:
        seen = large.observed(self.RUN)
        return set(large.Comparison('run', seen, seen | predicted).misses)

    def test_each_number_has_its_tolerance(self) -> None:
        self.assertEqual(self.misses(log_bytes=1100, heap_bytes=750, outage_s=10.0), set())
        self.assertEqual(self.misses(log_bytes=899, heap_bytes=1251, outage_s=5.9),
                         {'log_bytes', 'heap_bytes', 'outage_s'})

    def test_outcomes_must_be_equal(self) -> None:
        self.assertEqual(self.misses(state='FAILED', out_of_memory=True, report_lost=True),
                         {'state', 'out_of_memory', 'report_lost'})

    def test_a_failed_recovery_has_no_failover_time(self) -> None:
        seen = large.observed(self.RUN | {'symptoms': ['out-of-memory', 'log-deleted']})
        self.assertEqual(seen, {'state': 'FINISHED', 'out_of_memory': True, 'report_lost': False,
                                'log_bytes': 1000})


class Rerunning(unittest.TestCase):
    def test_only_what_had_finished_counts_as_run_again(self):
        attempts = [Attempt('scan', 0, 0, 0, 10), Attempt('scan', 0, 0, 20, 30),
                    Attempt('scan', 1, 0, 5, 12, 'running-at-crash', False),
                    Attempt('scan', 1, 0, 20, 30),
                    Attempt('scan', 2, 0, 0, 10)]
        self.assertEqual(simulated(attempts, [12]).rerun(), ({'scan': [0]},))

    def test_what_was_running_anew_when_the_master_died_does_not(self):
        attempts = [Attempt('join', 0, 0, 0, 10, 'partition-lost'), Attempt('join', 0, 0, 20, 30),
                    Attempt('join', 1, 0, 0, 10, 'partition-lost'),
                    Attempt('join', 1, 0, 11, 15, 'running-at-crash', False),
                    Attempt('join', 1, 0, 20, 30)]
        self.assertEqual(simulated(attempts, [15]).rerun(), ({'join': [0]},))

    def test_where_the_cause_does_not_tell_the_length_does(self):
        whole = (Attempt('join', 0, 0, 0, 10), Attempt('join', 1, 0, 0, 10))
        attempts = (Attempt('join', 0, 0, 5, 15, 'job-failed'),
                    Attempt('join', 0, 0, 20, 43, 'job-failed'),
                    Attempt('join', 1, 0, 5, 9, 'downstream-of-reset'),
                    Attempt('join', 1, 0, 5, 9, 'not-recorded'))
        self.assertEqual([one.finished for one in by_length(attempts, whole)],
                         [True, False, False, True])

    def test_each_failover_has_its_own(self):
        attempts = [Attempt('join', 3, 0, 0, 10), Attempt('join', 3, 0, 15, 25),
                    Attempt('join', 3, 0, 40, 50)]
        self.assertEqual(simulated(attempts, [12, 30]).rerun(), ({'join': [3]}, {'join': [3]}))


class Complaining(unittest.TestCase):
    seen = {('a/b', 'state'): ('FAILED', 'FINISHED')}

    def test_an_unlisted_difference_is_told(self):
        self.assertEqual(len(complaints(self.seen, [])), 1)
        self.assertIn('a/b: state is FAILED on real Flink', complaints(self.seen, [])[0])

    def test_a_listed_one_is_not_until_it_is_gone(self):
        known = [Known('why', frozenset({('a/b', 'state')}))]
        self.assertEqual(complaints(self.seen, known), [])
        self.assertIn('no longer differs', complaints({}, known)[0])


class Scoring(unittest.TestCase):
    def test_one_matching_seed_is_not_a_hit(self):
        failed, finished = Outcome(state='FAILED'), Outcome(state='FINISHED')
        for count, hit in ((1, False), (100, False), (101, True)):
            score = fitted.score('a/b', failed, [(failed, count), (finished, 200 - count)])
            self.assertEqual((score.most_likely, score.probability), (hit, count / 200))

    def test_seeds_with_the_same_number_of_reruns_add_up(self):
        predicted = [(Outcome(rerun=({'scan': subtasks},)), count)
                     for subtasks, count in (([0], 3), ([1], 3), ([0, 1], 4))]
        score = fitted.score('a/b', Outcome(rerun=(1,)), predicted)
        self.assertEqual((score.most_likely, score.probability), (True, 0.6))

    def test_blind_outcomes(self):
        case = {'predicted': {'outcomes': {'failed': 50, 'finished': 150}}}
        for outcome, expected in (('finished', (True, False)), ('failed', (False, True)),
                                  ('wrong-output', (False, True)),
                                  ('harness-error', (False, False))):
            run = blind.BlindRun(case, {'outcome': outcome})
            self.assertEqual((run.most_likely, run.ended_badly), expected)

    def test_blind_ranges(self):
        case = {'remaining_s': 4, 'predicted': {'delay_s': [8, 9, 10]}}
        for duration_s, inside in ((16.9, False), (17, True), (19, True), (19.1, False)):
            run = blind.BlindRun(case, {'duration_s': duration_s, 'crash_s': 5, 'rerun': 0})
            self.assertEqual(run.in_range('delay_s'), inside)
            self.assertFalse(run.in_range('rerun'))


class Folders(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)

    def write(self, name, text):
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding='utf-8')
        return path

    def test_observations_are_append_only(self):
        def errors(*states, update=True):
            self.write('observations/a/b.json',
                       json.dumps({'runs': [{'state': state} for state in states]}))
            return ' '.join(ledger.check(self.home, update))

        self.write('ledger.txt', '')
        self.assertIn('not in ledger.txt', errors('FAILED', update=False))
        self.assertEqual(errors('FAILED'), '')
        self.assertEqual(errors('FAILED', 'HANGS'), '')
        self.assertIn('changed or removed', errors('FAILED'))
        self.assertIn('changed or removed', errors('FINISHED', 'HANGS'))
        self.assertEqual(errors('FAILED', 'HANGS', update=False), '')

    def test_a_dropped_run_or_a_late_prediction_is_rejected(self):
        self.write('predictions.jsonl', '{"run": 1, "written": "2026-01-02"}')
        for runs, message in (('', 'one result'), ('{"run": 1, "written": "2026-01-01"}', 'after')):
            self.write('runs.jsonl', runs)
            with self.assertRaisesRegex(ValueError, message):
                blind.read_campaign(self.home)

    def test_duplicate_rows_count_and_unpublished_rows_do_not(self):
        self.write('bucket/part-0', 'a\na\nb\n')
        self.write('.staging/part-1', 'c\n')
        self.assertEqual(jobs.check_output(self.home, ['a', 'b', 'c']),
                         {'expected': 3, 'missing': 1, 'extra': 1})

    @unittest.skipUnless(importlib.util.find_spec('yaml'), 'PyYAML is not installed')
    def test_flink_gets_options_that_recoup_does_not_model(self):
        from plan import written_config
        self.write('base.yaml', 'config: {web.submit.enable: false, pekko.framesize: 1 mb}')
        scenario = self.write('job.yaml', 'base: base.yaml\nconfig: {pekko: {framesize: 2 mb}}')
        self.assertEqual(written_config(scenario),
                         {'web.submit.enable': 'false', 'pekko.framesize': '2 mb'})


class Files(unittest.TestCase):
    def test_every_observation_says_something(self):
        observations = read_observations(OBSERVATIONS)
        self.assertGreater(len(observations), 80)
        for one in observations:
            for run in one.runs:
                self.assertNotEqual(run.outcome, Outcome(), one.name)

    def test_every_scenario_has_its_observation(self):
        for scenario in OBSERVATIONS.glob('*/*.yaml'):
            self.assertTrue(scenario.with_suffix('.json').exists(), scenario)

    def test_known_differences_name_what_exists(self):
        names = {one.name for one in read_observations(OBSERVATIONS)} | {'zookeeper'}
        for one in read_known(KNOWN):
            self.assertTrue(one.reason)
            self.assertEqual({name for name, _ in one.differs} - names, set())

    def test_an_unknown_field_of_a_run_is_refused(self):
        with self.assertRaises(ValueError):
            run_of({'flink': '1.20.1', 'stat': 'FINISHED'})


if __name__ == '__main__':
    unittest.main(verbosity=2)
