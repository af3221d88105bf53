#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` fails if a change brings in a known issue that ends a run badly.

    test_new_issues.py RECOUP

RECOUP_JOBS sets the number of generated jobs.
"""
import collections
import os
import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

from workspace import ADVISED, DUPLICATES, FULL, Workspace, main  # noqa: E402

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / 'bench'))

from generated_jobs import generate_case  # noqa: E402

JOBS = int(os.environ.get('RECOUP_JOBS', 30 if FULL else 3))
FLUSH = 'job-event.store.write-buffer.flush-interval'
RULE = 'FLUSH-LONG'
LONG = ADVISED | {FLUSH: '10 s'}
JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 12, duration: {lognormal: {median: 90 s, sigma: 0.3}},
       source: {connector: filesystem, splits: 48}}
    - {name: group, parallelism: 8, duration: 2 min, inputs: [{from: scan}]}
"""


def find(answer, key):
    """The first value of a key, at any depth."""
    if isinstance(answer, dict) and key in answer:
        return answer[key]
    children = answer.values() if isinstance(answer, dict) else answer
    found = (find(each, key) for each in children if isinstance(each, (dict, list)))
    return next((each for each in found if each is not None), None)


class Case(Workspace):
    def bless(self, options, runs=100):
        self.configure(options)
        self.recoup('bless', 'job.yaml', '--runs', runs, '--why', 'A test.')

    def check(self, options, codes):
        self.configure(options)
        return self.json('check', 'job.yaml', codes=codes)['scenarios'][0]


class OneJob(Case):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB)

    def edit_baseline(self, pattern, replacement):
        path, = self.folder.glob('**/baselines/job.yaml')
        text, count = re.subn(pattern, replacement, path.read_text())
        self.assertGreater(count, 0)
        path.write_text(text)

    def date_back(self):
        self.edit_baseline(r"(?m)^recoup: '.*'", "recoup: '0.8.0'")

    def test_a_few_hung_runs_fail(self):
        self.bless(ADVISED)
        answer = self.check(LONG, (1,))
        self.assertEqual(find(answer, 'failing_known_issues'), [RULE])
        screen = self.recoup('check', 'job.yaml', codes=(1,))
        self.assertIn(f'regression: {RULE} ends', screen)
        self.assertIn(f'{FLUSH}: 1 s', screen)
        self.bless(LONG)
        self.check(LONG, (0,))

    def test_a_suppressed_rule_passes(self):
        self.bless(ADVISED)
        answer = self.check(LONG | {f'# recoup: allow {RULE} until 2999-01-01, risk': 'ok'}, (0,))
        self.assertGreater(find(answer, 'hung')['after'], 0)

    def test_a_warning_without_bad_runs_passes(self):
        self.bless(ADVISED, runs=2)
        answer = self.check(ADVISED | {FLUSH: '1050 ms'}, (0,))
        self.assertEqual(find(answer, 'new_known_issues'), [RULE])

    def test_a_warning_may_end_one_run_in_a_hundred_badly(self):
        slower = ADVISED | {FLUSH: '3 s'}
        self.bless(ADVISED, runs=200)
        answer = self.check(slower, (0,))
        self.assertEqual(find(answer, 'new_known_issues'), [RULE])
        self.assertIn(max(each['failed_runs']['after'] - each['failed_runs']['before']
                          for each in find(answer, 'failures').values()), (1, 2))

    def test_an_error_or_damage_fails_although_no_run_shows_it(self):
        self.bless(ADVISED, runs=2)
        self.assertEqual(find(self.check(LONG, (1,)), 'failing_known_issues'), [RULE])
        self.write('job.yaml', JOB.replace('connector: filesystem', 'connector: hbase'))
        self.assertIn('INPUT-TWICE', find(self.check(ADVISED, (1,)), 'failing_known_issues'))

    def test_new_damage_that_is_not_simulated_needs_a_bless(self):
        self.bless(ADVISED, runs=2)
        self.write('job.yaml', JOB.replace('{from: scan}]', '{from: scan}], sink: delta'))
        self.assertIn('delta', self.check(ADVISED, (4,))['details'])
        self.bless(ADVISED, runs=2)
        self.check(ADVISED, (0,))

    def test_the_baseline_of_another_release_shows_the_change(self):
        self.bless(ADVISED)
        self.date_back()
        self.assertEqual(find(self.check(LONG, (1,)), 'failing_known_issues'), [RULE])

    def test_a_rule_that_is_new_only_in_recoup_asks_for_bless(self):
        self.bless(ADVISED | {FLUSH: '8 s'})
        self.date_back()
        self.edit_baseline(f"  - '{RULE}", "  - 'OTHER")
        self.edit_baseline(', hung,', ', finished,')
        hung = find(self.check(LONG, (4,)), 'hung')
        self.assertGreater(hung['after'], hung['before'])


class GeneratedJobs(Case):
    def test_every_change_that_hangs_a_run_is_stopped(self):
        counts = collections.Counter()
        for seed in range(1, JOBS + 1):
            job, _ = generate_case(seed)
            self.write('job.yaml', job.replace('config.yaml', 'flink.yaml'))
            self.bless(ADVISED | DUPLICATES)
            for interval in '10 s', '20 s':
                answer = self.check(ADVISED | DUPLICATES | {FLUSH: interval}, (0, 1, 4))
                hangs = any(each['outcomes']['hung']['after'] > each['outcomes']['hung']['before']
                            and each['failed_runs']['after'] > each['failed_runs']['before']
                            for each in find(answer, 'failures').values())
                is_stopped = find(answer, 'verdict') == 'regression'
                counts.update(changes=1, hanging=hangs, stopped=hangs and is_stopped,
                              stopped_without_hang=is_stopped and not hangs)
                with self.subTest(seed=seed, interval=interval):
                    self.assertTrue(is_stopped or not hangs)
        print(f'{JOBS} jobs: {dict(counts)}')
        self.assertGreater(counts['hanging'], 0)


if __name__ == '__main__':
    main()
