#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statistical baselines, as a team uses them: `bless --runs`, `check` and `import --config`.

    test_statistical.py RECOUP SOURCE

`scripts/test --full` uses a job of 1,400 subtasks (minutes).
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

RECOUP = os.path.abspath(sys.argv[1])
SOURCE = pathlib.Path(sys.argv[2]).resolve()
FULL = os.environ.get('RECOUP_FULL_SAMPLES') == '1'

ENABLED = 'execution.batch.job-recovery.enabled'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
FLUSH = 'job-event.store.write-buffer.flush-interval'
STORAGE = 'high-availability.storageDir'
LEASE = 'high-availability.kubernetes.leader-election.lease-duration'
INITIAL = 'cluster.registration.initial-timeout'
TIMEOUT = 'taskmanager.registration.timeout'
JAVA = 'env.java.opts.jobmanager'
RESTART = {'restart-strategy.type': 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '100'}
DEFAULTS = {'high-availability.type': 'kubernetes', STORAGE: 'hdfs:///flink/ha', ENABLED: 'true'}
FIXED = {**DEFAULTS, LEASE: '75 s', INITIAL: '10 s', TIMEOUT: '1 d'}
if FULL:  # only the large job meets REPORT-RACE
    FIXED |= {f'pekko.remote-fork-join-executor.parallelism-{end}': '1' for end in ('min', 'max')}
ADVISED = {**FIXED, **RESTART, JAVA: '-Xrs',
           'resourcemanager.taskmanager-registration.timeout': '5 min'}
FAILURES = ['killed', 'stopped', 'node-lost', 'drained', 'worker-lost', 'paused', 'none',
            'worker-node-lost']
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
expect: {allow: [failed, hung]}
faults:
  - {at: 70%%, kill: jobmanager}
"""
SMALL = JOB % {'wide': 36, 'narrow': 12, 'workers': 6, 'slots': 1}
LARGE = JOB % {'wide': 600, 'narrow': 200, 'workers': 25, 'slots': 4}
FILE_SINK = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: read, parallelism: 8, duration: {lognormal: {median: 4 min, sigma: 0.3}},
       output: 1 gb, source: {connector: filesystem}}
    - {name: write, parallelism: auto, recorded-parallelism: 8, inputs: [{from: read}],
       duration: {lognormal: {median: 4 min, sigma: 0.3}}}
    - {name: commit, parallelism: 8, duration: 5 s, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
cluster: {workers: 4, slots: 2}
"""
ADAPTIVE = 'execution.batch.adaptive.auto-parallelism.enabled'
ALLOW = '# recoup'  # as a key, it makes a comment
DUPLICATES = {ALLOW: 'allow SINK-TWICE until 2999-01-01, tested'}
ONLY_MEANS = r'\AMeans of ci/job.yaml, unchanged .*\n(.*\n){6}1 passed, 0 failed\n\Z'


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

    def compare(self, options, code, *words):
        found = json.loads(self.check(options, code, '--format', 'json', *words))
        return found['scenarios'][0]['comparison']

    def repeat(self, said, label):
        command = re.search(label + ': (.*)', said).group(1)
        return subprocess.run(command, shell=True, text=True, cwd=self.folder, capture_output=True,
                              check=False)

    def edit_baseline(self, old, new):
        text, count = re.subn(old, new, self.baseline.read_text(), count=1)
        self.assertEqual(count, 1)
        self.baseline.write_text(text)

    def test_the_default_baseline_catches_harmful_changes(self):
        self.configure(FIXED)
        self.recoup('bless', 'ci', '--why', 'test')
        for change, cause in [({LEASE: None, INITIAL: None, TIMEOUT: None}, 'K8S-RACE'),
                              ({TIMEOUT: None}, 'WORKER-TIMER'),
                              ({LEASE: None}, 'K8S-RACE'),
                              ({INITIAL: None}, 'REG-TWICE'),
                              ({FLUSH: '10 min'}, 'FLUSH-LONG'),
                              ({PAUSE: '1 h'}, 'regression: mean'),
                              ({ENABLED: 'false'}, 'disables job recovery'),
                              ({STORAGE: 's3://bucket/ha'}, 'regression: ')]:
            with self.subTest(change):
                said = self.check({**FIXED, **change}, 1, '--runs', '200')
                self.assertIn(cause, said)
                self.assertNotRegex(said, 'JobManager crash .* better')
                verdict, _, means = said.partition('Means of ')
                self.assertLessEqual(len(verdict.splitlines()), 20 + 2 * len(change), said)
                self.assertLessEqual(len(means.splitlines()), 10, said)
                for key, value in change.items():
                    self.assertRegex(said, f'(added|changed): {key}: ' if value
                                     else f'removed: {key} ')

    def test_fewer_failures_pass_unless_recovery_is_disabled(self):
        self.assertRegex(self.bless(DEFAULTS), r'[1-9]\d* of 40 runs failed')
        self.assertRegex(self.check(DEFAULTS, 0, '--strict'), ONLY_MEANS)
        said = self.check({**FIXED, PAUSE: '0 s'}, 0)
        self.assertRegex(said, r'failed runs fell from \d+ to 0 of 40')
        self.assertRegex(said, r'Event log written .* offset')
        self.assertNotIn('price', said + self.recoup('check', 'ci', '--format', 'md'))
        calm = self.compare({**FIXED, PAUSE: '0 s'}, 0)['failures']['none']
        self.assertEqual(calm['io_event_store_bytes']['rating'], 'price')
        self.assertIn('--strict', self.check(FIXED, 1, '--strict'))
        self.assertIn('disables job recovery', self.check({**DEFAULTS, ENABLED: 'false'}, 1))

    def test_the_advised_options_pass(self):
        self.bless(DEFAULTS)
        advice = self.recoup('advise', 'ci/job.yaml', code=None)
        options = dict(re.findall(r'(?m)^ *([a-z-]+\.[\w.-]+): (.+)$', advice.split('\nCI ')[0]))
        self.assertIn(LEASE, options)
        self.assertIn('failed runs fell', self.check({**DEFAULTS, **options}, 0))

    def test_tuning_and_enabling_recovery_pass(self):
        self.bless({**FIXED, ENABLED: 'false'})
        self.assertRegex(self.check(FIXED, 0), r'Event log written .* offset')
        self.bless(FIXED, 80)
        self.assertRegex(self.check({**FIXED, PAUSE: '30 s'}, 0), r'JobManager crash .* better')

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
        self.assertEqual(self.baseline.read_text().count('\n    - ['), 40 * len(FAILURES))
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
        again = self.repeat(said, 'reproduce')
        self.assertIn('FAILED', again.stdout.upper(), again.stderr)

    def test_runs_requires_a_statistical_baseline_of_that_size(self):
        self.assertIn('bless ci/job.yaml --runs 40', self.check(FIXED, 1, '--runs', '40'))
        self.recoup('bless', 'ci', '--seed', '1', '--why', 'one seed')
        self.check(FIXED, 1, '--runs', '40')
        said = self.check({**FIXED, LEASE: '60 s'}, 4)
        self.assertNotIn('better', said)
        self.assertIn('--runs 200', said)
        self.bless(FIXED)
        self.assertIn('one seed', self.baseline.read_text())
        self.assertIn('20 runs each', self.check({**FIXED, LEASE: '74 s'}, 0, '--runs', '20'))
        self.assertIn('has 40 runs', self.check(FIXED, 1, '--runs', '41'))
        self.recoup('bless', 'ci', '--runs', '40', '--seed', '1', '--why', 'no', code=2)

    def test_no_baseline_accepts_a_missed_expectation(self):
        self.bless(FIXED, 4)
        self.job.write_text(self.job.read_text().replace('allow: [failed, hung]',
                                                         'lost-work: {at-most: 1 s}'))
        self.assertIn('lost-work', self.check(FIXED, 1))
        self.assertIn('check fails until', self.bless(FIXED, 4))
        self.assertNotIn('accept: ', self.check(FIXED, 1))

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
                         ('causes: ..', 'causes: 1'), (r'(?s)  none:\n.*', '  none: []\n'),
                         (r'(?s)  none:\n.*', ''), (r'(stopped:\n +- \[)\d+', r'\g<1>1'),
                         (r'(paused:\n).*\n', r'\1'), ('pause: 30 s', 'pause: 0 s'),
                         ('known-issues:\n', 'known-issues:\n  - [1]\n'),
                         ('version: 9', 'version: 3'), ('version: 9', 'version: 4'),
                         ('version: 9', 'version: 10')]:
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
        line = (self.folder / "it's.yaml").read_text().splitlines().index(f'{PAUSE}: soon') + 1
        self.assertIn(f"it's.yaml:{line}:",
                      self.recoup('import', archive, '--config', "it's.yaml", code=2))
        self.assertFalse((self.folder / 'nightly-etl.yaml').exists())
        self.configure({**FIXED, STORAGE: 's3://bucket/ha'}, "it's.yaml")
        self.recoup('import', archive, '--config', str(self.folder / "it's.yaml"), '-o', 'ci')
        self.assertIn("config-file: '../it''s.yaml'\n",
                      (self.folder / 'ci/nightly-etl.yaml').read_text())
        self.configure(FIXED, "it's.yaml")
        self.recoup('bless', 'ci', '--runs', '40', '--why', 'test')
        self.configure({**FIXED, TIMEOUT: None}, "it's.yaml")
        self.assertIn('removed: ' + TIMEOUT, self.recoup('check', 'ci', code=1))

    def test_removing_a_fix_fails_for_the_failure_type_that_needs_it(self):
        self.bless(ADVISED, 200)
        for key, failure, rule in [(JAVA, 'stopped', 'STOP'), (LEASE, 'killed', 'K8S-RACE'),
                                   ('restart-strategy.type', 'worker-lost', 'NO-RESTART'),
                                   (INITIAL, 'killed', 'REG-TWICE'),
                                   (TIMEOUT, 'killed', 'WORKER-TIMER'),
                                   (ENABLED, 'killed', 'RECOVERY-OFF')]:
            with self.subTest(key):
                removed = dict.fromkeys(RESTART if key in RESTART else [key])
                found = self.compare({**ADVISED, **removed}, 1)
                self.assertEqual(list(found['failures']), FAILURES)
                self.assertEqual(found['failures'][failure]['rating'], 'worse')
                self.assertIn(rule, found['new_known_issues'])

    def test_removing_a_fix_without_a_simulated_effect_warns(self):
        self.bless(ADVISED, 4)
        self.assertRegex(self.check(ADVISED, 0), ONLY_MEANS)
        without = {**ADVISED, 'resourcemanager.taskmanager-registration.timeout': None}
        self.assertIn('warning: new known issue STUCK-WORKER', self.check(without, 0))
        self.assertRegex(self.recoup('check', 'ci', github='true'), '::warning .*STUCK-WORKER')
        self.assertIn('1 accepted', self.bless(without, 4))
        self.assertNotIn('STUCK-WORKER', self.check(without, 0))

    def test_wrong_output_in_place_of_failures_is_a_regression(self):
        job = (SOURCE / 'scenarios/input-format-source.yaml').read_text().split('expect:')[0]
        self.job.write_text(job.replace('config:', 'config:\n  yarn.application-attempts: 1'))
        self.assertIn('YARN-ONCE', self.recoup('explore', 'ci/job.yaml', code=1))
        self.assertIn('INPUT-TWICE', self.recoup('bless', 'ci', '--why', 'test', code=1))
        with self.job.open('a') as file:
            file.write('# recoup: allow INPUT-TWICE until 2999-01-01, the job fails first\n')
        self.bless({})
        self.job.write_text(job)
        said = self.check({}, 1)
        self.assertRegex(said, r'wrong output in \d+ of 40 runs')
        self.assertIn('INPUT-TWICE', said)
        self.assertNotIn('SINK-TWICE', said)
        self.check({ALLOW: 'allow SINK-TWICE until 2999-01-01, tested'}, 1)
        self.assertNotRegex(said, r'(crash|Node loss) .* better')

    def test_the_largest_change_and_its_cause_come_first(self):
        self.job.write_text(FILE_SINK.replace('5 s, commits', '1 s, commits'))
        on_s3 = {**ADVISED, **DUPLICATES, STORAGE: 's3://bucket/ha'}
        self.bless({**on_s3, ADAPTIVE: 'false', **dict.fromkeys(RESTART)}, 100)
        said = self.check(on_s3, 1)
        self.assertRegex(said.splitlines()[1], r'regression: hung runs rose from 0 to \d+ of 100')
        self.assertIn('got worse: STORE-HANG', said)
        self.assertIn('STORE-HANG', self.repeat(said, 'reproduce').stdout)

    def test_duplicates_in_place_of_failures_are_the_users_decision(self):
        self.job.write_text(FILE_SINK)
        self.bless({**ADVISED, **DUPLICATES, **dict.fromkeys(RESTART)}, 100)
        both_sides = (r'failed runs fell from \d+ to 0 of 100\n +'
                      r'runs with wrong output rose from \d+ to \d+ of 100 \(SINK-TWICE\)')
        said = self.check(ADVISED, 1)
        self.assertIn('wrong output in ', said.splitlines()[1])
        self.assertIn('# recoup: allow SINK-TWICE until YYYY-MM-DD, REASON', said)
        said = self.check({**ADVISED, ALLOW: 'allow SINK-TWICE until 2999-01-01, tested'}, 0)
        self.assertRegex(said.splitlines()[1], 'runs with a bad outcome fell .* TaskManager loss')
        self.assertIn('note: the configuration allows SINK-TWICE until 2999-01-01', said)
        self.assertRegex(said, both_sides)
        for comment in ('until 2020-01-01, tested', 'until 2999-01-01'):
            self.assertIn('has expired, or lacks',
                          self.check({**ADVISED, ALLOW: f'allow SINK-TWICE {comment}'}, 1))

    def test_a_change_in_timing_moves_single_duplicates_and_passes(self):
        self.job.write_text(FILE_SINK)
        self.bless(ADVISED | DUPLICATES, 200)
        turned = 0
        for median in ('235 s', '238 s', '243 s'):
            self.job.write_text(FILE_SINK.replace('median: 4 min', f'median: {median}', 1))
            types = self.compare(ADVISED | DUPLICATES, 0)['failures']
            turned += types['worker-lost']['changed_runs']
        self.assertGreater(turned, 0)

    def test_less_wrong_output_does_not_offset_more_bad_outcomes(self):
        self.job.write_text(FILE_SINK)
        self.bless(ADVISED | DUPLICATES, 100)
        types = self.compare(ADVISED | DUPLICATES | dict.fromkeys(RESTART), 1)['failures']
        self.assertEqual(types['worker-lost']['rating'], 'worse')

    def test_less_wrong_output_does_not_offset_as_many_hung_runs(self):
        self.job.write_text(FILE_SINK)
        hanging = ADVISED | DUPLICATES | {FLUSH: '2 min'}
        self.bless(hanging, 100)
        self.baseline.write_text(self.baseline.read_text().replace(', hung,', ', wrong-output,'))
        crash = self.compare(hanging, 1)['failures']['killed']
        self.assertEqual(crash['failed_runs']['before'], crash['failed_runs']['after'])
        self.assertEqual(crash['rating'], 'worse')

    def test_allowed_duplicates_must_not_add_bad_outcomes(self):
        self.job.write_text(FILE_SINK.replace(' commits: true,', ''))
        self.bless(ADVISED, 100)
        self.job.write_text(FILE_SINK)
        for comment in (None, 'allow SINK-TWICE until 2999-01-01, tested'):
            said = self.check({**ADVISED, ALLOW: comment}, 1)
            self.assertIn('regression: runs with wrong output rose from 0', said)

    def test_a_slower_job_fails_even_with_fewer_failures(self):
        self.bless(DEFAULTS)
        self.job.write_text(self.job.read_text().replace('median: 4 min', 'median: 5 min'))
        self.assertRegex(self.check(FIXED, 1),
                         'regression: mean job duration rose .* without a failure')

    def test_io_is_judged_without_a_failure(self):
        self.bless(FIXED)
        self.edit_baseline('io-for-less-lost-work: 100%', 'io-for-less-lost-work: 10%')
        self.assertRegex(self.check({**FIXED, PAUSE: '0 s'}, 1),
                         'regression: mean event log .* without a failure')

    def test_the_longest_pause_is_stored_and_kept(self):
        self.configure(FIXED)
        pause = ['--why', 'test', '--longest-pause', '90s']
        self.assertIn('--runs', self.recoup('bless', 'ci', *pause, '--seed', '1', code=1))
        self.assertIn('30 s (assumed', self.bless(FIXED))
        self.assertRegex(self.recoup('bless', 'ci', *pause), 'JobManager pause .* -> ')
        self.assertIn('1 unchanged', self.recoup('bless', 'ci', '--why', 'again'))
        found = self.compare(FIXED, 0, '--strict')
        self.assertEqual(found['failures']['paused']['pause_ns'], 90 * 10**9)

    def test_a_released_baseline_covers_only_crashes_until_it_is_updated(self):
        release = SOURCE / 'tests/compatibility/release-93cd809'
        job = (release / 'guarded.yaml').read_text()
        self.job.write_text(job)
        self.baseline = self.baseline.with_name('guarded.yaml')
        self.baseline.parent.mkdir()
        shutil.copy(release / 'baselines/guarded.yaml', self.baseline)
        self.assertIn('lacks failure types', self.check({}, 4))
        self.assertEqual(list(self.compare({}, 4)['failures']), ['killed'])
        self.job.write_text(job + 'master: {start: 20 min}\n')
        self.assertRegex(self.check({}, 1), 'regression: .* after a JobManager crash')
        self.job.write_text(job)
        self.edit_baseline('bytes: 10%', 'bytes: 12%')
        self.assertIn('adds the failure type', self.recoup('bless', 'ci', '--why', 'new'))
        self.assertIn('bytes: 12%', self.baseline.read_text())
        self.assertEqual(list(self.compare({}, 0)['failures']), FAILURES)

    def test_two_configurations_are_compared_without_editing_the_job(self):
        self.configure(DEFAULTS)
        self.configure(FIXED | RESTART, 'before.yaml')
        self.configure({**FIXED, **RESTART, LEASE: '15 s'}, 'after it.yaml')
        self.configure({LEASE: '75 s'}, 'overlay.yaml')
        self.assertIn("recoup sweep JOB --vary 'config-file=before.yaml,after it.yaml'",
                      self.recoup('diff', 'before.yaml', 'after it.yaml', code=2))
        archive = shutil.copy(SOURCE / 'docs/examples/nightly-etl.json', self.folder)
        for job in ('ci', 'ci/job.yaml', archive):
            with self.subTest(job):
                self.recoup('bless', job, '--config', 'before.yaml', '--runs', '80', '--why', 'a')
                after = ['check', job, '--config', 'after it.yaml']
                self.recoup(*after, '--overlay', 'overlay.yaml', '--strict')
                said = self.recoup(*after, code=1)
                self.assertIn(f'changed: {LEASE}: 15 s (was 75 s)', said)
                self.assertIn('K8S-RACE', self.repeat(said, 'reproduce').stdout)
                if job == archive:  # it allows no failed runs, so no baseline would help
                    self.assertNotIn('accept: ', said)
                    continue
                self.assertEqual(self.repeat(said, 'accept').returncode, 0)
                self.recoup(*after, '--strict')
        self.assertIn('only path', self.recoup('check', 'ci', archive, code=2))

    def test_diff_explore_and_fuzz_use_the_given_configuration(self):
        self.configure(FIXED)
        self.configure({**FIXED, 'high-availability.type': 'NONE'}, 'other.yaml')
        self.configure({'high-availability.type': 'kubernetes'}, 'overlay.yaml')
        other = ['--config', 'other.yaml']
        (self.folder / 'bare.yaml').write_text(
            self.job.read_text().replace('config-file: flink.yaml\n', ''))
        self.recoup('diff', 'ci/job.yaml', 'bare.yaml', code=1)
        self.recoup('diff', 'ci/job.yaml', 'bare.yaml', *other)
        said = self.recoup('explore', 'ci/job.yaml', *other, code=1)
        self.assertIn('NO-HA', said)
        self.assertIn('recoup run ci/job.yaml --config other.yaml --seed', said)
        mended = [*other, '--overlay', 'overlay.yaml']
        self.assertNotIn('NO-HA', self.recoup('explore', 'ci/job.yaml', *mended, code=None))
        self.configure(DEFAULTS, 'other.yaml')
        said = self.recoup('fuzz', 'ci/job.yaml', '--runs', '40', *other, code=1)
        own = self.recoup('fuzz', 'ci/job.yaml', '--runs', '40', code=1)
        self.assertNotEqual(*(re.search(r'\d+ of 40\s+runs', text)[0] for text in (said, own)))
        self.assertIn('recoup run ci/job.yaml --config other.yaml --seed', said)
        self.assertIn('needs a job', self.recoup('fuzz', *other, code=2))

    def test_markdown_has_a_row_per_failure_type_and_no_markup_of_the_user(self):
        self.job.rename(self.folder / 'ci/<b>|@me.yaml')
        self.bless(ADVISED)
        changed = {**ADVISED, JAVA: '-Dpw=hunter2', STORAGE: 'hdfs://me:hunter2@host/ha'}
        for _ in range(2):  # the second check replaces the summary
            said = self.check(changed, 1, '--format', 'md', '--summary', 'summary.md')
        self.assertEqual(said, (self.folder / 'summary.md').read_text())
        self.assertRegex(said, r'\n\| Graceful shutdown \|.* \*\*[\d.]+ -&gt; [\d.]+\*\* ')
        for label in ('JobManager crash', 'Node loss', 'Node drain', 'TaskManager loss',
                      'JobManager pause', 'Job duration'):
            self.assertIn(f'\n| {label} |', said)
        self.assertNotIn('hunter2', said)
        self.assertNotRegex(re.sub('(?ms)^```$.*?^```$', '', said), '<b>|@me')


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0]] + sys.argv[3:])
