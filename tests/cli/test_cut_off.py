#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every screen marks means that include runs which were cut off. Usage: test_cut_off.py RECOUP"""
from workspace import ADVISED, Workspace, main

# The job takes 10 s, and a failover takes longer than the limit.
JOB = """version: 1
name: job
config-file: flink.yaml
stop-at: 30 s
cluster: {workers: 1, slots: 1}
job: {stages: [{name: a, parallelism: 2, duration: 5 s}]}
faults: [{at: 70%, kill: jobmanager}]
"""
MANY = ('run', 'job.yaml', '--runs', 4)
CODES = (0, 1)


class CutOff(Workspace):
    def setUp(self):
        super().setUp()
        self.configure(ADVISED)
        self.write('job.yaml', JOB)

    def assert_marked(self, *words):
        with self.subTest(words):
            self.assertRegex(self.recoup(*words, codes=CODES),
                             'are lower bounds.* cut off .* Raise stop-at')
            self.assertIn("'lower_bounds': True", str(self.json(*words, codes=CODES)))

    def test_simulations(self):
        self.assert_marked('run', 'job.yaml')
        self.assert_marked(*MANY)
        self.assert_marked('curve', 'job.yaml')
        self.assert_marked('advise', 'job.yaml', '--no-tune', '--runs', 4)

    def test_baselines(self):
        self.write('job.yaml', JOB + 'expect: {outcome: hung}')
        self.assertIn('are lower bounds',
                      self.recoup('bless', 'job.yaml', '--why', 'First.', '--runs', 4))
        self.assert_marked('check', 'job.yaml')

    def test_stored_runs(self):
        self.recoup(*MANY, '--db', 'job.db', codes=CODES)
        self.assert_marked('recommend', 'job.db', '--minimize', 'delay')

    def test_a_higher_limit_removes_the_mark(self):
        cut = self.json(*MANY, codes=CODES)['summary']
        whole = self.json(*MANY, '--set', 'stop-at=1d')['summary']
        self.assertEqual(cut['cut_off'], {'runs': 4, 'lower_bounds': True})
        self.assertNotIn('cut_off', whole)
        self.assertLess(cut['metrics']['effective_delay_ns']['mean'],
                        whole['metrics']['effective_delay_ns']['mean'])

    def test_an_early_limit_gives_no_lower_bound(self):
        self.write('job.yaml', JOB.replace('30 s', '15 s'))
        for words in (('run', 'job.yaml'), (*MANY, '--db', 'job.db'),
                      ('recommend', 'job.db', '--minimize', 'delay')):
            self.assertIn('are not reliable', self.recoup(*words, codes=CODES))

    def test_the_event_limit_is_named(self):
        self.assertIn('Raise events-max in',
                      self.recoup(*MANY, '--set', 'events-max=2', codes=(4,)))

    def test_a_job_that_hangs_is_not_marked(self):
        self.write('job.yaml', JOB.replace('jobmanager', 'taskmanager'))
        summary = self.json(*MANY, '--set', 'cluster.restart=never', codes=CODES)['summary']
        self.assertEqual(summary['outcomes']['hung'], 4)
        self.assertNotIn('cut_off', summary)


if __name__ == '__main__':
    main()
