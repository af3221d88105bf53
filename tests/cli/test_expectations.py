#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wrong output fails every command until a file accepts it.

    test_expectations.py RECOUP
"""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

RECOUP = os.path.abspath(sys.argv[1])
# With the connector input-format, a recovery in the second subtask reads the first split again.
JOB = """version: 1
name: job
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job: {stages: [{name: map, parallelism: 2, duration: 10 s, source: {connector: %s}}]}
faults: [{at: 15 s, kill: jobmanager}]
"""
RIGHT, WRONG = JOB % 'filesystem', JOB % 'input-format'
FINISHED = 'expect: {outcome: finished}\n'
ALLOWED = 'expect: {allow: [wrong-output]}\n'
ADVICE = 'add `allow: [wrong-output]` to `expect`'
# The loss of a TaskManager fails this job, or repeats its rows if it has a restart strategy.
WRITER = """version: 1
name: job
profile: flink-1.20
config: {restart-strategy.type: %s}
cluster: {workers: 2, slots: 1}
job: {stages: [{name: send, parallelism: 2, duration: 5 min, sink: kafka}]}
faults: [{at: 50%%, kill: taskmanager}]
"""
COMMENT = '# recoup: allow SINK-TWICE until %s, the consumer drops duplicates\n'
TURNED = 'turned from right to wrong output'


class Expectations(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / '.git').mkdir()
        self.job = self.folder / 'job.yaml'
        self.baseline = self.folder / 'baselines/job.yaml'

    def recoup(self, command, *words, code=0, path='job.yaml'):
        done = subprocess.run([RECOUP, command, path, *words], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return ' '.join((done.stderr if code == 2 else done.stdout).split())

    def bless(self, *words, code=0):
        return self.recoup('bless', '--why', 'A test.', *words, code=code)

    def edit_baseline(self, pattern, replacement, count=0):
        text, n = re.subn(pattern, replacement, self.baseline.read_text(), count=count)
        self.assertGreater(n, 0)
        self.baseline.write_text(text)

    def test_wrong_output_fails_by_default(self):
        self.job.write_text(WRONG + COMMENT % '2999-01-01')  # which is about another cause
        for said in (self.recoup('run', code=1), self.recoup('run', '--runs', '2', code=1),
                     self.recoup('check', code=1), self.bless(code=1),
                     self.bless('--seed', '1', code=1)):
            self.assertIn(ADVICE, said)
        self.assertFalse(self.baseline.exists())
        self.job.write_text(WRONG + ALLOWED)
        self.recoup('run', '--runs', '2')
        self.bless('--runs', '4')
        self.recoup('check')
        self.job.write_text(WRONG)
        self.assertRegex(self.recoup('check', code=1), r'wrong output in \d of 4 .*INPUT-TWICE')

    def test_a_comment_accepts_duplicates_until_it_expires(self):
        for until, code in ('2999-01-01', 0), ('2020-01-01', 1):
            self.job.write_text(WRITER % 'fixed-delay' + COMMENT % until)
            self.recoup('run', code=code)
            self.recoup('run', '--runs', '2', code=code)
            self.bless('--runs', '4', code=code)
            self.recoup('check', code=code)

    def test_rows_that_a_failed_job_leaves_are_named_and_need_no_acceptance(self):
        self.job.write_text(WRITER % 'none' + 'expect: {outcome: failed}\n')
        self.assertIn('a resubmission repeats', self.recoup('run'))
        answer = json.loads(self.recoup('run', '--runs', '3', '--format', 'json'))
        summary = answer['summary']
        self.assertEqual((answer['verdict'], summary['outcomes']['failed'],
                          summary['wrong_output']), ('pass', 3, 3))
        self.assertIn('a resubmission repeats', answer['risks'][0])

    def test_a_hint_for_a_job_with_a_sink_refers_to_advise(self):
        self.job.write_text(WRITER % 'none')
        for said in (self.recoup('run', code=1), self.recoup('run', '--format', 'json', code=1),
                     self.recoup('run', '--runs', '2', '--verbose', code=1),
                     self.recoup('explain')):
            self.assertNotIn('exponential-delay', said)
        self.assertIn('recoup advise', self.recoup('explain'))
        self.job.write_text(WRITER.replace(', sink: kafka', '') % 'none')
        self.assertIn('exponential-delay', self.recoup('run', code=1))

    def test_a_sink_that_is_not_simulated_leaves_the_outcome_open(self):
        self.job.write_text(WRITER.replace('kafka', 'delta') % 'fixed-delay' + FINISHED)
        for words in ('run',), ('run', '--runs', '2'), ('check',):
            self.assertRegex(self.recoup(*words, code=4), 'outcome: not tested, .*delta')

    def test_an_unstated_heap_that_is_too_small_leaves_the_outcome_open(self):
        job = RIGHT.replace('filesystem', 'filesystem, splits: 40, split-state: 40 mb')
        self.job.write_text(job.partition('faults')[0] + FINISHED)
        answer = json.loads(self.recoup('run', '--format', 'json', code=4))
        self.assertEqual((answer['verdict'], answer['expectations'][0]['ok']),
                         ('cannot-tell', False))
        self.recoup('run', '--runs', '2', code=4)
        self.recoup('check', code=4)
        self.recoup('run', '--set', 'jobmanager.memory.heap.size=60 gb')

    def test_an_outcome_rejects_or_accepts_wrong_output(self):
        self.job.write_text(WRONG + FINISHED)
        for said in (self.recoup('run', code=1), self.recoup('check', code=1),
                     self.bless('--seed', '1', code=1)):
            self.assertIn('outcome is wrong-output, expected finished', said)
        self.assertIn('wrong output in 2 of 2 runs', self.recoup('run', '--runs', '2', code=1))
        (check,) = json.loads(self.recoup('run', '--format', 'json', code=1))['expectations']
        self.assertEqual((check['metric'], check['ok']), ('outcome', False))
        self.assertNotIn(ADVICE, self.recoup('run', '--set', 'expect.outcome=wrong-output'))
        self.job.write_text(RIGHT + FINISHED)
        self.assertIn('1 of 1 passed (finished with the right output)', self.recoup('run'))

    def test_a_sweep_counts_wrong_output(self):
        (self.folder / 'sweep.yaml').write_text(
            'version: 1\nname: s\nscenario: job.yaml\nreplications: 2\naxes:\n'
            '  - {name: source, path: job.stages.0.source.connector,\n'
            '     values: [filesystem, input-format]}\n')
        self.job.write_text(WRONG)
        self.recoup('sweep', path='sweep.yaml', code=1)
        self.recoup('sweep', '--where', 'source == filesystem', '--db', 'b.db', path='sweep.yaml')

    def test_a_single_seed_that_turns_wrong_fails(self):
        self.job.write_text(RIGHT)
        self.bless('--seed', '1')
        self.edit_baseline('gate: true', 'gate: false')
        self.job.write_text(WRONG + ALLOWED)
        for strict in (), ('--strict',):
            self.assertIn('FAIL job.yaml the run ' + TURNED, self.recoup('check', *strict, code=1))
        self.edit_baseline(r'  (tasks-duplicated|splits-missing): .*\n', '')  # as before 0.3.0
        self.assertIn(TURNED, self.recoup('check', code=1))
        self.assertIn(TURNED, self.bless())
        self.recoup('check', '--strict')

    def test_one_of_many_runs_that_turns_wrong_fails_for_a_new_cause(self):
        self.job.write_text(WRONG + ALLOWED)
        self.bless('--runs', '4')
        self.edit_baseline(r'(\d), wrong-output,', r'\1, finished,', count=1)
        self.assertIn('too few runs to tell', self.recoup('check', code=4))
        self.edit_baseline(r'causes: \[INPUT-TWICE\]', 'causes: [SINK-TWICE]')
        for strict in (), ('--strict',):
            self.assertIn('regression: 1 of 4 runs ' + TURNED,
                          self.recoup('check', *strict, code=1))
        self.bless()
        self.edit_baseline('own-outcome: wrong-output', 'own-outcome: finished')
        self.recoup('check')
        self.edit_baseline(r'causes: \[INPUT-TWICE\]', 'causes: []')
        self.assertIn("FAIL job.yaml the scenario's own run " + TURNED,
                      self.recoup('check', code=1))
        self.assertIn('1 accepted', self.bless())
        self.recoup('check', '--strict')

    def test_errors_have_a_place_and_a_fix(self):
        for expect, message in (
                ('{outcome: done}', "11:19: .*finished.*wrong-output"),
                ('{allow: [LEFT-OVER]}', "11:18: .*did you mean 'LEFT-OVERS'"),
                ('{allow: [[STOP]]}', '11:18: .*allow takes outcomes'),
                ('{outcome: finished, state: FAILED}', '11:36: .*set outcome: failed')):
            self.job.write_text(f'{RIGHT}expect: {expect}\n')
            self.assertRegex(self.recoup('run', code=2), 'job.yaml:' + message)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
