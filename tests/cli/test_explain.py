#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timeline of `recoup explain`.

    test_explain.py PROGRAM ROOT
"""
import json
import re
import subprocess
import sys
import unittest

RECOUP, ROOT = sys.argv[1:3]
TIMER = 'docs/examples/worker-timer.yaml'
DEFAULTS = 'scenarios/defaults.yaml'


def recoup(*words, check=True):
    return subprocess.run([RECOUP, *words], cwd=ROOT, text=True, capture_output=True,
                          check=check).stdout


def explain(*words):
    """The output, with wrapped lines joined."""
    return re.sub(r'\n {3,}', ' ', recoup('explain', *words))


class Explain(unittest.TestCase):
    def assert_order(self, text, *parts):
        self.assertRegex(text, '(?s)' + '.*'.join(map(re.escape, parts)))

    def test_a_failure_has_its_rule_and_option(self):
        text = explain(TIMER)
        self.assert_order(text, 'timer failed after', 'Cause: WORKER-TIMER',
                          '02:00  The JobManager is killed.',
                          'release', 'taskmanager.registration.timeout (5 min)', '(WORKER-TIMER)',
                          'The job fails (NO-RESTART)',
                          'Fix: taskmanager.registration.timeout: 1 d')
        self.assertLess(len(text.splitlines()), 18)
        self.assertNotRegex(text, r'event \d|\bW1\b|\bH36\b')
        fixed = explain(TIMER, '--set', 'taskmanager.registration.timeout=1d')
        self.assertIn('timer finished after', fixed)
        self.assertNotIn('WORKER-TIMER', fixed)

    def test_lost_work_leads_to_the_release_of_the_partition(self):
        for subtask in ('scan[0]', 'scan[7]'):
            text = explain(TIMER, '--lost', subtask, '--set', 'faults=[{at: 1 min, kill: master}]')
            self.assert_order(text, f'{subtask} finishes', f'releases the partition of {subtask}',
                              '(WORKER-TIMER)', f'{subtask} loses')
            self.assertNotRegex(text, r'event \d')
        raw = explain('scenarios/kubernetes-new-leader-first.yaml', '--lost', 'scan[20]',
                      '--verbose')
        self.assertRegex(raw, r'that discarded the work.*\n  event \d+ at .*: WORKER_')

    def test_each_mechanism_is_named(self):
        stop = (DEFAULTS, '--set', 'faults=[{at: 60%, terminate: master}]')
        for words, line in (
                (['scenarios/kubernetes-new-leader-first.yaml'], r'release .*\(K8S-RACE\)'),
                (['scenarios/workers-asked-twice.yaml'], r'release .*\(REG-TWICE\)'),
                (stop, r'release .*\(STOP\)'),
                (['scenarios/node-loss.yaml'], r'loses 4 partitions .*\(WORKER-LOST\)'),
                (['scenarios/worker-too-late.yaml'], r'recovery.timeout \(30 s\) \(WAIT-SHORT\)'),
                (['scenarios/recovery-off.yaml'], r'not active \(RECOVERY-OFF\)'),
                ([DEFAULTS, '--set', 'jobmanager.scheduler=Default'], r'not active \(SCHEDULER\)'),
                (['scenarios/storage-s3.yaml'], r'not yet persisted .*\(OPEN-FILE\)'),
                (['scenarios/file-sink-commits-twice.yaml'], r'(?s)output is wrong.*SINK-TWICE')):
            with self.subTest(words):
                self.assertRegex(explain(*words), line)

    def test_a_hung_job_does_not_resume(self):
        text = explain('scenarios/upstream/lost-initialization.yaml')
        self.assert_order(text, 'had not finished', '(FIRST-SECOND)', 'time limit')
        self.assertNotIn('resumes', text)

    def test_the_attempts_add_up_to_those_of_run(self):
        for name in ('worker-too-late', 'two-masters-in-a-row', 'crash-during-replay'):
            path = f'scenarios/{name}.yaml'
            causes = json.loads(recoup('run', path, '--format', 'json'))['lost_work_by_cause']
            text = explain(path, '--verbose')
            total = sum(cause['attempts'] for cause in causes.values())
            self.assertEqual(sum(map(int, re.findall(r'(\d+) attempts? lose', text))), total)
            self.assertEqual(text.count(' lost at '), total)

    def test_a_long_timeline_is_shortened(self):
        words = (DEFAULTS, '--set', 'faults=[{every: 20 s, kill: master}]')
        self.assert_order(explain(*words), 'more; --verbose shows all', 'time limit')
        self.assertLess(len(explain(*words).splitlines()), 30)
        self.assertNotIn('shows all', explain(*words, '--verbose'))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
