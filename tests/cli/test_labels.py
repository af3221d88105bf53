#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Labels, counts and warnings agree with what was run. Usage: test_labels.py RECOUP"""
from workspace import ADVISED, Workspace, main

JOB = """version: 1
name: job
config-file: flink.yaml
cluster: {workers: 2, slots: 1}
job:
  stages:
    - {name: a, parallelism: 8, duration: 1 min, coordinator: {batch-snapshot: true}}
    - {name: b, parallelism: 2, duration: 3 min, inputs: [{from: a}]}
"""
CRASH = '{at: 70%, kill: jobmanager}'
SWEEP = ('sweep', 'job.yaml', '--vary', 'min-pause=1s', '--runs', 4)


class Case(Workspace):
    def setUp(self):
        super().setUp()
        self.configure(ADVISED)
        self.describe(CRASH)

    def describe(self, *faults, more=''):
        self.write('job.yaml', f'{JOB}faults: [{", ".join(faults)}]\n{more}\n')


class FailureType(Case):
    def types(self, *options):
        (self.folder / 'job.db').unlink(missing_ok=True)
        self.recoup(*SWEEP, *options)
        return {row[0] for row in self.sql('job.db', 'SELECT failure FROM v_setting')}

    def test_the_selected_type_survives_a_repeated_fault(self):
        self.describe(CRASH, '{every: 1 h, kill: taskmanager}')
        for word in ('crash', 'shutdown', 'taskmanager-loss', 'scenario'):
            self.assertEqual(self.types('--failure', word), {word})
        self.assertEqual(self.types('--vary', 'failure=crash,shutdown'), {'crash', 'shutdown'})
        self.write('s.yaml', 'version: 1\nname: s\nscenario: job.yaml\nfailure: none\n'
                             'axes: [{path: min-pause, values: [1 s]}]\nreplications: 2\n')
        self.recoup('sweep', 's.yaml', codes=(0, 4))
        self.assertEqual(self.sql('s.db', 'SELECT DISTINCT failure FROM v_setting'), [('none',)])

    def test_the_order_of_faults_does_not_matter(self):
        for other in ('{at: 20%, kill: taskmanager}', '{at: 1 s, freeze: storage, for: 1 s}'):
            for faults in ((other, CRASH), (CRASH, other)):
                self.describe(*faults)
                self.assertEqual(self.types('--failure', 'scenario'), {'crash'})


class Secrets(Case):
    def test_a_continuation_line_is_masked(self):
        for key in ('s3.secret-key:', 's3.secret-key: abc', 'my.plugin.login:'):
            for line in ('NOTREAL/abc', 'NOTREAL=', 'NOTREAL:abc', '\nNOTREAL=='):
                self.configure(ADVISED)
                self.describe(more=f'config:\n  {key}\n  {line}\n  rest.port: 8081')
                self.assert_masked('job.yaml')
                self.describe()
                self.write('flink.yaml', f'rest:\n  port: 8081\n{key}\n{line}\nweb.history: 1\n')
                self.assert_masked('flink.yaml')

    def assert_masked(self, file):
        text = self.recoup('check', 'job.yaml', '--summary', 'pr.md', '--junit', 'j.xml',
                           codes=(1,))
        self.assertRegex(text, file + r':\d+:\d+')
        text += self.errors + ''.join((self.folder / name).read_text()
                                      for name in ('pr.md', 'j.xml'))
        self.assertNotIn('NOTREAL', text)


class UntestedBounds(Case):
    HEAP = 'expect: {heap-peak: {at-most: 1 b}}'

    def assert_not_tested(self):
        self.assertIn('0 passed, 0 failed, 1 cannot tell',
                      self.recoup('check', 'job.yaml', '--junit', 'j.xml', codes=(4,)))
        self.assertIn('type="exit-code-4"', (self.folder / 'j.xml').read_text())
        self.assertTrue(self.json('check', 'job.yaml', codes=(4,))['scenarios'][0]['not_tested'])

    def test_a_statistic_of_too_few_runs(self):
        self.describe(CRASH, more='expect: {lost-work: {statistic: p95, at-most: 1 s}}')
        self.recoup('bless', 'job.yaml', '--why', 'First.', '--seed', 1)
        self.assert_not_tested()
        self.recoup('bless', 'job.yaml', '--why', 'More.', '--runs', 10)
        self.assert_not_tested()

    def test_a_metric_that_was_not_measured(self):
        self.describe(CRASH, more=self.HEAP)
        self.recoup('run', 'job.yaml', codes=(1,))
        self.describe(CRASH, more=self.HEAP + '\nprofile: hardened')
        for runs in (), ('--runs', 3):
            self.assertIn('not tested', self.recoup('run', 'job.yaml', *runs, codes=(4,)))
        self.assertIsNone(self.json('run', 'job.yaml', codes=(4,))['expectations'][1]['value'])
        for runs in ('--seed', 1), ('--runs', 10):
            self.recoup('bless', 'job.yaml', '--why', 'First.', *runs)
            self.assert_not_tested()


class StoredSweeps(Case):
    def test_changed_files_and_the_newer_database_are_named(self):
        self.recoup(*SWEEP)
        for timeout, old, new in (('60 s', 'job.db', 'job-2.db'), ('70 s', 'job-2.db', 'job-3.db')):
            self.recoup('recommend', old)
            self.assertEqual(self.errors, '')
            self.configure({**ADVISED, 'heartbeat.timeout': timeout})
            self.recoup('recommend', old, '--minimize', 'lost-work')
            self.assertIn('has changed', self.errors)
            self.recoup(*SWEEP)
            self.recoup('recommend', old)
            self.assertIn(new, self.errors)
        self.recoup('report', 'job.db', '-o', 'job.html')
        self.assertIn('job-3.db', self.errors)
        self.assertIn('job-3.db', (self.folder / 'job.html').read_text())

    def test_a_shard_recommends_nothing(self):
        sweep = (*SWEEP[:-1], 100, '--db', 'part.db')
        question = ('recommend', 'part.db', '--minimize', 'lost-work')
        self.recoup(*sweep, '--shard', '1/2')
        part = self.recoup(*question, codes=(4,))
        self.recoup(*sweep)
        whole = self.recoup(*question)
        for words in ('Recommended', "--set 'min-pause=1 s'"):
            self.assertIn(words, whole)
            self.assertNotIn(words, part)

    def test_failovers_of_all_conditions_count(self):
        self.recoup(*SWEEP, '--vary', 'cluster.workers=1,2')
        best = self.json('recommend', 'job.db', '--across', 'workers', '--minimize', 'busy')['best']
        self.assertEqual((best['runs'], best['failed_over']), (8, 8))

    def test_slot_time_has_its_unit(self):
        self.recoup(*SWEEP)
        self.assertRegex(self.recoup('recommend', 'job.db', '--minimize', 'useful'),
                         r'useful: 0.233 slot-h')  # 8 x 1 min + 2 x 3 min

    def test_a_failed_run_has_a_timeline(self):
        self.configure({**ADVISED, 'restart-strategy.type': 'none'})
        self.describe('{at: 20%, kill: jobmanager}', '{at: 4 min, kill: taskmanager, target: each}')
        self.recoup('run', 'job.yaml', '--db', 'job.db', codes=(1,))
        self.assertEqual(self.sql('job.db', 'SELECT job_state FROM run'), [('FAILED',)])
        self.recoup('report', 'job.db', '--figure', 'timeline', '-o', 'job.svg')
        self.assertIn('fails after', (self.folder / 'job.svg').read_text())


if __name__ == '__main__':
    main()
