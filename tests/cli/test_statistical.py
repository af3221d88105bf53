#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statistical baselines, as a team uses them: `bless --runs`, `check` and `import --config`.

    test_statistical.py RECOUP SOURCE [--full]

--full uses a job of 1,400 subtasks and measures the rate of false alarms (minutes).
"""
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

RECOUP = os.path.abspath(sys.argv[1])
SOURCE = pathlib.Path(sys.argv[2]).resolve()
FULL = '--full' in sys.argv

ENABLED = 'execution.batch.job-recovery.enabled'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
FLUSH = 'job-event.store.write-buffer.flush-interval'
STORAGE = 'high-availability.storageDir'
LEASE = 'high-availability.kubernetes.leader-election.lease-duration'
INITIAL = 'cluster.registration.initial-timeout'
TIMEOUT = 'taskmanager.registration.timeout'
DEFAULTS = {'high-availability.type': 'kubernetes', STORAGE: 'hdfs:///flink/ha', ENABLED: 'true'}
FIXED = {**DEFAULTS, LEASE: '75 s', INITIAL: '10 s', TIMEOUT: '1 d'}
JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: scan, parallelism: %(wide)d, duration: {lognormal: {median: 3 min, sigma: 0.3}},
       output: 256 mb, source: {connector: filesystem}}
    - {name: join, parallelism: %(wide)d, duration: {lognormal: {median: 4 min, sigma: 0.3}},
       output: 64 mb, inputs: [{from: scan}]}
    - {name: sink, parallelism: %(narrow)d, duration: {lognormal: {median: 3 min, sigma: 0.3}},
       inputs: [{from: join}]}
cluster: {workers: %(workers)d, slots: %(slots)d}
faults:
  - {at: 70%%, kill: jobmanager}
"""
SMALL = JOB % {'wide': 36, 'narrow': 12, 'workers': 6, 'slots': 1}
LARGE = JOB % {'wide': 600, 'narrow': 200, 'workers': 25, 'slots': 4}


class Statistical(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        (self.folder / 'ci').mkdir()
        self.job = self.folder / 'ci/job.yaml'
        self.baseline = self.folder / 'ci/baselines/job.yaml'
        self.job.write_text(LARGE if FULL else SMALL)

    def recoup(self, *words, code=0, github='false'):
        done = subprocess.run([RECOUP, *words], cwd=self.folder, text=True, capture_output=True,
                              env={**os.environ, 'GITHUB_ACTIONS': github}, check=False)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def configure(self, options, path='ci/flink.yaml'):
        (self.folder / path).write_text(
            ''.join(f'{key}: {value}\n' for key, value in options.items() if value is not None))

    def bless(self, options, runs=40):
        self.configure(options)
        return self.recoup('bless', 'ci', '--runs', str(runs), '--why', 'test')

    def check(self, options, code, *words):
        self.configure(options)
        return self.recoup('check', 'ci', *words, code=code)

    def edit_baseline(self, old, new):
        text, count = re.subn(old, new, self.baseline.read_text(), count=1)
        self.assertEqual(count, 1)
        self.baseline.write_text(text)

    def test_the_documented_recipe_catches_harmful_changes(self):
        tutorial = (SOURCE / 'docs/tutorial.md').read_text()
        runs = re.search(r'bless \S+ --runs (\d+)', tutorial).group(1)
        self.bless(FIXED, runs)
        for change, cause in [({LEASE: None, INITIAL: None, TIMEOUT: None}, 'K8S-RACE'),
                              ({TIMEOUT: None}, 'WORKER-TIMER'),
                              ({LEASE: None}, 'K8S-RACE'),
                              ({INITIAL: None}, 'REG-TWICE'),
                              ({FLUSH: '10 min'}, 'FLUSH-LONG'),
                              ({PAUSE: '1 h'}, 'regression: mean'),
                              ({ENABLED: 'false'}, 'disables job recovery'),
                              ({STORAGE: 's3://bucket/ha'}, 'regression: ')]:
            with self.subTest(change):
                said = self.check({**FIXED, **change}, 1, '--runs', runs)
                self.assertIn(cause, said)
                self.assertNotIn('better', said if 'failed runs rose' in said else '')
                self.assertLessEqual(len(said.splitlines()), 13 + len(change), said)
                for key, value in change.items():
                    self.assertRegex(said, f'(added|changed): {key}: ' if value
                                     else f'removed: {key} ')

    def test_fewer_failures_pass_unless_recovery_is_disabled(self):
        self.assertRegex(self.bless(DEFAULTS), r'[1-9]\d* of 40 runs failed')
        self.assertEqual(self.check(DEFAULTS, 0, '--strict'), '1 passed, 0 failed\n')
        said = self.check({**FIXED, PAUSE: '0 s'}, 0)
        self.assertRegex(said, r'failed runs fell from \d+ to 0 of 40')
        self.assertRegex(said, r'event log written .* price')
        self.assertIn('--strict', self.check(FIXED, 1, '--strict'))
        self.assertIn('disables job recovery', self.check({**DEFAULTS, ENABLED: 'false'}, 1))

    def test_the_advised_options_pass(self):
        self.bless(DEFAULTS)
        advice = self.recoup('advise', 'ci/job.yaml', code=None)
        options = dict(re.findall(r'(?m)^ *([a-z-]+\.[\w.-]+): (.+)$', advice.split('Reasons')[0]))
        self.assertIn(LEASE, options)
        self.assertIn('failed runs fell', self.check({**DEFAULTS, **options}, 0))

    def test_tuning_and_enabling_recovery_pass(self):
        self.bless({**FIXED, ENABLED: 'false'})
        self.assertRegex(self.check(FIXED, 0), r'event log written .* price')
        self.bless(FIXED, 80)
        self.assertRegex(self.check({**FIXED, PAUSE: '30 s'}, 0), r'lost work .* better')

    def test_tolerances_are_obeyed_and_kept(self):
        self.bless(FIXED)
        slow = {**FIXED, LEASE: '5 min'}
        self.assertIn('regression: mean effective delay rose', self.check(slow, 1))
        self.edit_baseline('effective-delay: 10%', 'effective-delay: 250%')
        self.check(slow, 0)
        before = self.baseline.read_text()
        self.assertIn(LEASE, self.recoup('bless', 'ci', '--dry-run'))
        self.recoup('bless', 'ci', '--order-only', '--why', 'no', code=1)
        self.recoup('bless', 'ci', '--seed', '3', '--why', 'no', code=1)
        self.assertEqual(self.baseline.read_text(), before)
        self.recoup('bless', 'ci', '--why', 'slower', '-j', '3')
        self.assertIn('effective-delay: 250%', self.baseline.read_text())
        self.assertEqual(self.baseline.read_text().count('\n  - ['), 40)
        self.assertIn('1 unchanged', self.recoup('bless', 'ci', '--why', 'again', '-j', '1'))

    def test_every_format_reports_a_regression_that_can_be_reproduced(self):
        self.bless(FIXED)
        said = self.check(DEFAULTS, 1, '--junit', 'out.xml')
        failure = ElementTree.parse(self.folder / 'out.xml').find('.//failure')
        self.assertRegex(failure.get('message'), '^regression: failed runs rose from 0 to')
        self.assertRegex(self.check(DEFAULTS, 1, '--tap'), 'not ok 1 - ci/job.yaml\n# regression')
        self.assertIn('::error file=ci/job.yaml', self.recoup('check', 'ci', code=1, github='true'))
        found = json.loads(self.check(DEFAULTS, 1, '--format', 'json'))['scenarios'][0]
        self.assertEqual(found['comparison']['verdict'], 'regression')
        self.assertIn({'key': LEASE, 'before': '75 s', 'after': None},
                      found['comparison']['changes'])
        again = subprocess.run(re.search('reproduce: (.*)', said).group(1), shell=True, text=True,
                               cwd=self.folder, capture_output=True, check=False)
        self.assertEqual(again.returncode, 1, again.stderr)
        self.assertIn('FAILED', again.stdout.upper())

    def test_runs_requires_a_statistical_baseline_of_that_size(self):
        self.assertIn('bless ci/job.yaml --runs 40', self.check(FIXED, 1, '--runs', '40'))
        self.recoup('bless', 'ci', '--why', 'one seed')
        self.check(FIXED, 1, '--runs', '40')
        said = self.check({**FIXED, LEASE: '60 s'}, 0)
        self.assertNotIn('better', said)
        self.assertIn('--runs 200', said)
        self.bless(FIXED)
        self.assertIn('one seed', self.baseline.read_text())
        self.assertIn('20 crashes', self.check({**FIXED, LEASE: '74 s'}, 0, '--runs', '20'))
        self.assertIn('has 40 runs', self.check(FIXED, 1, '--runs', '41'))
        self.recoup('bless', 'ci', '--runs', '40', '--seed', '1', '--why', 'no', code=2)

    def test_expectations_fail_only_if_they_were_met(self):
        self.bless(FIXED, 4)
        self.job.write_text(self.job.read_text() + 'expect: {lost-work: {at-most: 1 s}}\n')
        self.assertIn('lost-work', self.check(FIXED, 1))
        self.assertIn("does not meet its 'expect'", self.bless(FIXED, 4))
        self.assertIn("does not meet its 'expect'", self.check(FIXED, 0))

    def test_other_faults_are_kept(self):
        self.job.write_text(SMALL + '  - {name: late, at: 90%, kill: worker, target: 2}\n')
        said = self.bless(FIXED, 10)
        self.assertRegex(said, r'[1-9]\d* of 10 runs failed')
        self.job.write_text(SMALL)
        self.assertIn('changed: faults', self.check(FIXED, 0))

    def test_baselines_and_reports_hold_no_secrets(self):
        secrets = {STORAGE: 's3://me:hunter2@bucket/ha?sig=hunter2', 's3.secret-key': 'hunter2',
                   'env.java.opts.jobmanager': '-Xrs -Dpw=hunter2', 'my.own.key': 'hunter2'}
        said = self.bless({**FIXED, **secrets}, 4) + self.baseline.read_text()
        said += self.check(FIXED, None, '--format', 'json')
        self.assertIn(STORAGE, said)
        self.assertNotIn('hunter2', said)

    def test_a_damaged_baseline_fails_and_is_not_overwritten(self):
        self.bless(FIXED, 4)
        good = self.baseline.read_text()
        for old, new in [('finished', 'done'), (r', \d+\]', ']'), ('bytes: 10%', 'bytes: ten'),
                         ('met: true', 'met: [1]'), (r'(?s)crashes:\n.*', 'crashes: []\n'),
                         ('version: 3', 'version: 4')]:
            self.baseline.write_text(good)
            self.edit_baseline(old, new)
            self.assertRegex(self.check(FIXED, 1), r'baselines/job.yaml:\d+:\d+: ')
            self.recoup('bless', 'ci', '--runs', '4', '--why', 'no', code=1)

    def test_an_imported_job_follows_its_configuration(self):
        archive = str(SOURCE / 'docs/examples/nightly-etl.json')
        self.job.unlink()
        self.assertIn('missing.yaml',
                      self.recoup('import', archive, '--config', 'missing.yaml', code=2))
        self.configure({**FIXED, PAUSE: 'soon'}, "it's.yaml")
        self.assertIn("it's.yaml:7:", self.recoup('import', archive, '--config', "it's.yaml",
                                                  code=2))
        self.assertFalse((self.folder / 'nightly-etl.yaml').exists())
        self.configure({**FIXED, STORAGE: 's3://bucket/ha'}, "it's.yaml")
        self.recoup('import', archive, '--config', str(self.folder / "it's.yaml"), '-o', 'ci')
        self.assertIn("config-file: '../it''s.yaml'\n",
                      (self.folder / 'ci/nightly-etl.yaml').read_text())
        self.configure(FIXED, "it's.yaml")
        self.recoup('bless', 'ci', '--runs', '40', '--why', 'test')
        self.configure({**FIXED, TIMEOUT: None}, "it's.yaml")
        self.assertIn('removed: ' + TIMEOUT, self.recoup('check', 'ci', code=1))

    def test_harmless_changes_raise_few_false_alarms(self):
        generator = random.Random(1)
        changes = [('heartbeat.interval', 9000, 11000), (PAUSE, 172000, 188000),
                   ('heartbeat.timeout', 48000, 52000),
                   ('execution.batch.job-recovery.previous-worker.recovery.timeout', 28000, 34000)]
        alarms = altered = 0
        for options in (FIXED, DEFAULTS):
            for trial in range(150 if FULL else 2):
                job = f'{SMALL}seed: {trial // 10 + 1}\n'
                self.job.write_text(job)
                if trial % 10 == 0:
                    self.bless(options, 200 if FULL else 40)
                change = {key: f'{generator.randint(low, high)} ms'
                          for key, low, high in generator.sample(changes, 2)}
                change[FLUSH] = f'{generator.randint(900, 1300)} ms'
                if trial % 2 == 1:  # this shifts the durations of all later subtasks
                    self.job.write_text(job.replace('36', str(generator.randint(34, 35)), 1))
                found = json.loads(self.check({**options, **change}, None, '--format', 'json'))
                altered += found['scenarios'][0]['comparison']['changed_runs'] > 0
                alarms += found['failed']
        print(f'{alarms} false alarms in {altered} changes that altered the runs')
        self.assertGreaterEqual(altered, 200 if FULL else 3)
        self.assertLessEqual(alarms, altered // 100)


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0]] + [word for word in sys.argv[3:] if word != '--full'])
