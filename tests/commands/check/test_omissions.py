#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` and `lint` do not pass for what they have not compared.

    test_omissions.py RECOUP
"""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

RECOUP = os.path.abspath(sys.argv[1])
JOB = """version: 1
name: %s
profile: flink-1.20
cluster: {workers: 1, slots: 2}
job: {stages: [{name: a, parallelism: 4, duration: 1 min}]}
"""
OPTIONS = {'high-availability.type': 'zookeeper', 'high-availability.storageDir': 'hdfs:///ha',
           'high-availability.zookeeper.quorum': 'zk:2181',
           'taskmanager.memory.process.size': '8g', 'kubernetes.container.image': 'flink:1.20.1',
           'env.java.opts.all': '-XX:+UseG1GC -Dpin=hunter2', 'rest.port': '8081',
           's3.secret-key': 'hunter2', 'containerized.master.env.PIN': '471147',
           'my.pin': '471147', 'state.savepoints.dir': 's3://me:hunter2@b/a?sig=hunter2'}


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / '.git').mkdir()

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def recoup(self, *words, code=0, github='false'):
        done = subprocess.run([RECOUP, *words], cwd=self.folder, text=True, capture_output=True,
                              env={**os.environ, 'GITHUB_ACTIONS': github}, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertNotRegex(done.stdout + done.stderr, 'hunter|471147')
        self.errors = done.stderr
        # test_baseline_history.py checks the means.
        return re.sub(r'(?ms)^Means of .*?(?=^\d+ passed)', '', done.stdout)

    def json(self, *words, code=0):
        return json.loads(self.recoup(*words, '--format', 'json', code=code))

    def bless(self, *words):
        return self.recoup('bless', *words, '--why', 'A test.')

    def junit(self, *words, code=0):
        self.recoup('check', *words, '--junit', 'junit.xml', code=code)
        return ElementTree.parse(self.folder / 'junit.xml').find('testsuite')


class NoBaseline(Case):
    def test_every_format_says_so(self):
        self.write('ci/a.yaml', JOB % 'a')
        self.bless('ci')
        self.write('ci/b.yaml', JOB % 'b')
        total = '1 passed, 0 failed, 1 cannot tell\n'
        self.assertRegex(self.recoup('check', 'ci', github='true', code=4),
                         '^cannot tell  ci/b.yaml\n.* no baseline\n.* bless ci/b.yaml.*\n' + total)
        self.assertRegex(self.errors, '::error file=ci/b.yaml.*cannot tell: .*no baseline')
        self.assertRegex(self.recoup('check', 'ci', '--format', 'md', code=4),
                         total + '\n#### Cannot tell: ci/b')
        self.assertIn('not ok 2 - ci/b.yaml\n# cannot tell\n',
                      self.recoup('check', 'ci', '--tap', code=4))
        suite = self.junit('ci', code=4)
        self.assertEqual((suite.get('errors'), suite.get('skipped')), ('1', '0'))
        self.assertEqual(suite[1].find('error').get('message'), 'the scenario has no baseline')
        found = self.json('check', 'ci', code=4)
        self.assertEqual((found['verdict'], found['passed'], found['cannot_tell']),
                         ('cannot-tell', 1, 1))
        self.assertEqual([(one['status'], one['no_baseline']) for one in found['scenarios']],
                         [('passed', False), ('cannot-tell', True)])

    def test_a_written_expectation_can_pass_without_one(self):
        self.write('a.yaml', JOB % 'a' + 'expect: {outcome: finished}\n')
        self.assertEqual(self.json('check', 'a.yaml')['verdict'], 'pass')
        self.recoup('check', 'a.yaml', '--strict', code=4)

    def test_an_unmet_expectation_still_fails(self):
        self.write('a.yaml', JOB % 'a' + 'expect: {state: FAILED}\n')
        self.assertIn('0 passed, 1 failed\n', self.recoup('check', 'a.yaml', code=1))


class NoScenario(Case):
    def setUp(self):
        super().setUp()
        self.job = self.write('ci/job.yaml', JOB % 'job')
        self.write('ci/other.yaml', JOB % 'other')

    def lost(self, *words, code=0):
        return [one['baseline'] for one in self.json('check', *words, code=code)['no_scenario']]

    def test_each_way_to_lose_a_scenario(self):
        self.bless('ci', '--runs', '2')
        self.recoup('check', 'ci', '--strict')
        for text, reason in (('', 'ci/job.yaml is empty'),
                             ('version: 1\nname: job\n', 'ci/job.yaml is empty, incomplete'),
                             (JOB % 'renamed', "ci/job.yaml now has another 'name'"),
                             (None, 'restore the scenario')):
            with self.subTest(text):
                self.job.unlink() if text is None else self.job.write_text(text)
                self.assertRegex(self.recoup('check', 'ci', code=4),
                                 f'(?s)cannot tell  ci/baselines/job.yaml\n.*{reason}')
                self.assertEqual(self.lost('ci/other.yaml'), [])
        self.assertEqual(self.lost('ci', '--name', 'oth*'), [])
        self.assertIn('lost its scenario', self.junit('ci', code=4)[1].find('error').get('message'))
        self.assertEqual(self.json('check', 'ci', '--strict', code=4)['cannot_tell'], 1)
        self.assertIn('#### Cannot tell: ci/b', self.recoup('check', 'ci', '--format=md', code=4))
        (self.folder / 'ci/other.yaml').unlink()
        self.recoup('check', 'ci', code=2)
        self.assertIn('ci/baselines/other.yaml has lost its scenario', self.errors)

    def test_a_scenario_that_became_a_base_is_still_checked(self):
        self.bless('ci')
        variant = self.write('ci/variant.yaml', 'version: 1\nname: variant\nbase: job.yaml\n')
        self.assertIn('1 accepted, 2 unchanged, 0 rejected\n', self.bless('ci'))
        self.assertEqual(self.recoup('check', 'ci', './ci/job.yaml'), '3 passed, 0 failed\n')
        self.job.write_text(self.job.read_text().replace('1 min', '2 min'))
        self.assertIn('FAIL  ci/job.yaml', self.recoup('check', 'ci', code=1))
        variant.write_text('version: 1\nbase: job.yaml\n')
        self.recoup('check', 'ci', code=2)
        self.assertIn('would share a baseline', self.errors)

    def test_bless_names_a_base_that_it_skips(self):
        self.write('ci/variant.yaml', 'version: 1\nbase: job.yaml\n')  # inherits the name
        self.assertRegex(self.bless('ci'), '(?s)skipped    ci/job.yaml\n.*2 accepted.*1 skipped')
        self.assertNotIn('skipped', self.bless('ci', '--name', 'other'))
        self.assertEqual(self.recoup('check', 'ci', '--strict'), '2 passed, 0 failed\n')
        baseline = self.folder / 'ci/baselines/job.yaml'
        baseline.write_text(re.sub('(?m)^scenario-file: .*', "scenario-file: ''",
                                   baseline.read_text()))
        self.assertEqual(self.recoup('check', 'ci', '--strict'), '2 passed, 0 failed\n')

    def test_baselines_above_below_and_apart(self):
        (self.folder / 'results/baselines').mkdir(parents=True)
        (self.folder / 'ci/team/baselines').mkdir(parents=True)
        (self.folder / 'apart').mkdir()
        below = self.write('ci/team/below.yaml', JOB % 'other')
        self.write('elsewhere/x.yaml', JOB % 'sibling')
        self.bless('ci', 'elsewhere')
        self.bless('ci/job.yaml', '--baselines', 'apart')
        self.assertEqual(self.lost('ci') + self.lost('ci', '--baselines', 'apart', '--name=j*'), [])
        self.job.unlink()
        below.unlink()
        self.assertEqual([os.path.normpath(path) for path in self.lost('ci', code=4)],
                         ['results/baselines/job.yaml', 'ci/team/baselines/other.yaml'])
        self.assertEqual(self.lost('ci', '--baselines', 'apart', code=4), ['apart/job.yaml'])

    def test_a_folder_of_baselines_can_serve_several_checks(self):
        theirs = self.write('ci/team/job.yaml', JOB % 'theirs')
        self.write('ci/te/job.yaml', JOB % 'ours')
        strict = ('--baselines', 'all', '--strict')
        self.bless('ci', '--baselines', 'all', '--runs', '2')
        self.assertEqual(self.recoup('check', 'ci/te', *strict), '1 passed, 0 failed\n')
        theirs.unlink()
        theirs.parent.rmdir()
        for folder in 'ci', '.', str(self.folder / 'ci'):
            self.assertRegex(self.recoup('check', folder, *strict, code=4),
                             '(?s)cannot tell  all/theirs.yaml.*ci/team/job.yaml does not exist')
        self.assertEqual(self.lost('ci', '--baselines', 'all', code=4), ['all/theirs.yaml'])
        self.assertNotIn('delete', self.recoup('check', 'ci/te', *strict))
        self.write('moved\n/job.yaml', JOB % 'theirs')
        self.assertIn('until the baseline records', self.recoup('check', 'moved\n', *strict))
        self.assertIn('1 accepted', self.bless('moved\n', '--baselines', 'all'))
        self.assertIn('1 unchanged', self.bless('moved\n', '--baselines', 'all'))
        self.recoup('check', 'ci', *strict)

    def test_a_baseline_needs_no_comments(self):
        for runs in ('--seed', '1'), ('--runs', '2'):
            self.job.write_text(JOB % 'job')
            self.bless('ci', '--baselines', 'all', *runs)
            baseline = self.folder / 'all/job.yaml'
            baseline.write_text(re.sub('(?m)^#.*\\n', '', baseline.read_text()))
            self.job.unlink()
            self.assertIn('cannot tell  all/job.yaml',
                          self.recoup('check', 'ci', '--baselines', 'all', code=4))

    def test_a_baseline_without_a_path_warns(self):
        strict = ('check', 'ci', '--baselines', 'all', '--strict')
        self.bless('ci', '--baselines', 'all')
        baseline = self.folder / 'all/job.yaml'
        baseline.write_text(re.sub('(?m)^scenario-file: .*', "scenario-file: ''",
                                   baseline.read_text()))
        self.assertIn('may miss the deletion', self.recoup(*strict))
        self.job.unlink()
        self.assertIn("no checked scenario is named 'job'", self.recoup(*strict))

    def test_no_false_alarm(self):
        self.write('ci/past.csv', 'stage,index,launch_ms,finish_ms\na,0,0,60000\n')
        self.bless('ci')
        self.bless('ci/past.csv', '--runs', '2')
        self.write('ci/baselines/notes.yaml', 'owner: me\n')
        self.job.rename(self.folder / 'ci/moved.yaml')
        self.recoup('check', 'ci', '--strict')
        self.write('ci/other.yaml', JOB % 'other' + 'jbo: 1\n')
        self.assertEqual(self.json('check', 'ci', code=1)['no_scenario'], [])


class NotSimulated(Case):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB % 'job' + 'config-file: config.yaml\n')
        self.baseline = self.folder / 'baselines/job.yaml'
        self.configure({})

    def configure(self, changes):
        self.write('config.yaml', ''.join(f'{key}: {value}\n' for key, value
                                          in {**OPTIONS, **changes}.items() if value is not None))

    def changes(self):
        return self.json('check', 'job.yaml')['scenarios'][0]['not_simulated']

    def test_changes_are_listed_for_both_kinds_of_baseline(self):
        for runs in ('--seed', '1'), ('--runs', '2'):
            self.configure({})
            self.bless('job.yaml', *runs)
            self.assertEqual(self.recoup('check', 'job.yaml', '--strict'), '1 passed, 0 failed\n')
            self.configure({'taskmanager.memory.process.size': '1g', 'my.pin': None,
                            'kubernetes.container.image': 'flink:1.20.2',
                            'env.java.opts.all': '-XX:+UseZGC -Dpin=hunter2',
                            'rest.async.store-duration': '60'})
            self.assertCountEqual([tuple(one.values()) for one in self.changes()], [
                ('taskmanager.memory.process.size', 'changed', '8g', '1g'),
                ('my.pin', 'removed', None, None),
                ('kubernetes.container.image', 'changed', None, None),
                ('env.java.opts.all', 'changed', None, None),
                ('rest.async.store-duration', 'added', None, '60')])
            self.assertIn('warning: changed, but not simulated: taskmanager.memory.process.size: '
                          '1g (was 8g)\n', self.recoup('check', 'job.yaml'))
            self.recoup('check', 'job.yaml', '--strict', code=1)
            self.assertIn('1 accepted', self.bless('job.yaml'))
            self.recoup('check', 'job.yaml', '--strict')
            self.assertIn('1 unchanged', self.bless('job.yaml'))

    def test_an_option_that_affects_recovery_leaves_the_result_open(self):
        self.bless('job.yaml', '--runs', '2')
        self.configure({'slot.request.timeout': '5 min'})  # Flink's default
        self.recoup('check', 'job.yaml')
        self.configure({'slot.request.timeout': '1 s'})
        self.assertIn('slot.request.timeout', self.recoup('check', 'job.yaml', code=4))
        self.bless('job.yaml')
        self.recoup('check', 'job.yaml')
        self.configure({})
        self.recoup('check', 'job.yaml', code=4)

    def test_a_baseline_does_not_depend_on_secrets_or_addresses(self):
        self.bless('job.yaml')
        before = self.baseline.read_text()
        self.assertNotRegex(before, 'hunter|471147|secret')
        self.baseline.unlink()
        self.configure({key: value.replace('hunter2', 'hunter345').replace('47', '8')
                        .replace('8081', '9') for key, value in OPTIONS.items()})
        self.bless('job.yaml')
        self.assertEqual(self.baseline.read_text(), before)

    def test_a_baseline_without_the_list_says_so(self):
        self.configure({'slot.request.timeout': '1 s'})
        self.bless('job.yaml', '--seed', '1')
        text = re.sub('(?m)^(passed-as|scenario-file|not-simulated|file-values):.*\\n(  .*\\n)*',
                      '', self.baseline.read_text())
        text = re.sub(r', bad-runs: .*model: \d+', '', text)
        self.baseline.write_text(text.replace('version: 9', 'version: 2'))
        self.assertIsNone(self.json('check', 'job.yaml', code=4)['scenarios'][0]['not_simulated'])
        self.assertIn('1 accepted', self.bless('job.yaml'))
        self.assertEqual(self.changes(), [])

    def test_an_option_that_was_not_simulated_is_not_called_added(self):
        key = 'restart-strategy.fixed-delay.attempts'
        self.configure({'restart-strategy.type': 'fixed-delay', key: '7'})
        self.bless('job.yaml')
        text, count = re.subn(rf"(?m)^  .*{key}.*\n", '', self.baseline.read_text())
        self.assertEqual(count, 1)
        text = re.sub('(?m)^not-simulated:.*\n(  .*\n)*', '', text)
        text = re.sub('(?m)^scenario: .*', 'scenario: ' + 32 * 'a', text)
        for old, kind in ('7', 'now simulated'), ('8', 'added'):
            self.baseline.write_text(f"{text}not-simulated: ['{key} = {old}']\n")
            self.assertIn(f'{kind}: {key}: 7', self.recoup('check', 'job.yaml'))

    def test_many_changes_are_counted(self):
        self.bless('job.yaml')
        self.configure({f'my.option{i}': 'a' for i in range(13)})
        self.assertIn('and 3 more', self.recoup('check', 'job.yaml'))
        self.assertEqual(len(self.changes()), 13)


class StrictLint(Case):
    def test_errors_and_warnings_fail_unless_suppressed(self):
        config = ('high-availability.type: zookeeper\nhigh-availability.storageDir: hdfs:///ha\n'
                  'high-availability.zookeeper.quorum: zk:2181\n'
                  'execution.batch.job-recovery.enabled: true\n')
        self.write('ci/job.yaml', JOB % 'job' + 'config-file: ../config.yaml\n')
        self.write('config.yaml', config)
        findings = self.json('lint', 'config.yaml', code=1)['configurations'][0]['findings']
        findings += self.json('lint', 'ci/job.yaml', code=1)['advice']
        for allowed, code, strict_code in (((), 1, 1), (('error',), 0, 1),
                                           (('error', 'warning'), 0, 0)):
            self.write('config.yaml', config + ''.join(
                f'# recoup: allow {one["rule"]} until 2999-01-01, a test\n' for one in findings
                if one['severity'] in allowed))
            for words in (('ci/job.yaml',), ('ci',), ('ci/job.yaml', '--format', 'json'),
                          ('config.yaml',), ('--config', 'config.yaml')):
                with self.subTest(allowed=allowed, words=words):
                    self.recoup('lint', *words, code=code)
                    self.recoup('lint', *words, '--strict', code=strict_code)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
