#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new user sees first: names, help and short screens.

    test_help_and_names.py RECOUP
"""
import json
import math
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

RECOUP = os.path.abspath(sys.argv.pop(1))
JOB = '''version: 1
name: job
profile: flink-1.20
preset: kubernetes
config: {execution.batch.job-recovery.enabled: true}
cluster: {workers: 2, slots: 2}
job:
  stages:
    - name: a
      parallelism: 8
      duration: {lognormal: {median: 5 min, sigma: 0.3}}
      source: {splits: 8, batch-snapshot: true}
    - {name: b, parallelism: 4, duration: 1 min, inputs: [{from: a}]}
'''
MANIFEST = '''apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: job}
spec:
  image: flink:1.20
  jobManager: {replicas: 1}
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: s3://bucket/ha
    execution.batch.job-recovery.enabled: "true"
    env.java.opts.jobmanager: -XX:+UseG1GC -Xrs
'''
TYPES = (('crash', 'JobManager crash', 'killed'), ('shutdown', 'Graceful shutdown', 'stopped'),
         ('node-loss', 'Node loss', 'node-lost'), ('drain', 'Node drain', 'drained'),
         ('taskmanager-loss', 'TaskManager loss', 'worker-lost'),
         ('pause', 'JobManager pause', 'paused'))


def prose(text):
    return ' '.join(text.split())


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.write('job.yaml', JOB)

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def recoup(self, *arguments, codes=(0, 1)):
        done = subprocess.run([RECOUP, *map(str, arguments)], cwd=self.folder, encoding='utf-8',
                              env={**os.environ, 'LC_ALL': 'C.UTF-8', 'COLUMNS': '100'},
                              capture_output=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def text(self, *arguments, codes=(0, 1)):
        return self.recoup(*arguments, codes=codes).stdout

    def json(self, *arguments):
        return json.loads(self.text(*arguments, '--format', 'json'))


class FailureNames(Case):
    def test_every_name_of_a_type_selects_the_same_failure(self):
        screen = self.text('advise', 'job.yaml', '--no-tune', '--runs', 4, '--verbose')
        for word, label, stored in TYPES:
            self.assertIn(label, screen)
            for name in (word, label, label.upper().replace(' ', '-'), stored):
                curve = self.json('curve', 'job.yaml', '--points', 2, '--failure', name)
                self.assertEqual(curve['failure'], stored, name)

    def test_rates_accept_the_same_names(self):
        advise = ('advise', 'job.yaml', '--no-tune', '--runs', 4, '--rate')
        self.assertEqual(self.json(*advise, 'TaskManager loss=2'),
                         self.json(*advise, 'worker-lost=2'))
        self.assertIn('the type crash has a rate already',
                      self.recoup(*advise, 'crash=1', '--rate', 'killed=2', codes=(2,)).stderr)

    def test_an_unknown_name_lists_the_words(self):
        for arguments in (('run', 'job.yaml', '--failure', 'cras'),
                          ('sweep', 'job.yaml', '--failure', ''),
                          ('advise', 'job.yaml', '--rate', 'crashes=1')):
            message = self.recoup(*arguments, codes=(2,)).stderr
            for word in (*(word for word, _, _ in TYPES), 'taskmanager-node-loss'):
                self.assertRegex(message, f' {word}\\b')


class Help(Case):
    def test_the_everyday_commands_come_first_with_their_questions(self):
        rows = re.findall(r'^  (\w+) +(.*)', self.text('help'), re.MULTILINE)[:5]
        self.assertEqual([name for name, _ in rows], ['lint', 'advise', 'run', 'sweep', 'check'])
        self.assertTrue(all('?' in line for _, line in rows))

    def test_a_problem_without_a_failed_run_explains_the_exit_code(self):
        self.recoup('examples', 'examples')
        text = prose(self.text('explore', 'examples/my-job.yaml', codes=(1,)))
        self.assertRegex(text, r'^Found \d problems? .* 0 of \d+ runs failed or hung. A problem '
                               'can occur in a run that finishes, and still makes the exit code 1')
        self.assertNotIn('none found', text)


class ManyRuns(Case):
    def test_run_gives_the_numbers_of_advise(self):
        advice = self.json('advise', 'job.yaml', '--no-tune', '--runs', 12, '--deadline', '20min')
        for death in advice['deaths']:
            run = ('run', 'job.yaml', '--failure', death['death'], '--runs', death['today']['runs'])
            summary = self.json(*run, '--deadline', '20min')['summary']
            for key in 'outcomes', 'deadline_missed':
                self.assertEqual(summary[key], death['today'][key], death['death'])
            for key in 'effective_delay_ns', 'lost_work_ns':
                self.assertAlmostEqual(summary['metrics'][key]['mean'],
                                       death['today']['means'][key], delta=1)

    def test_only_a_failure_type_changes_the_seeds(self):
        plain = self.json('run', 'job.yaml', '--runs', 2, '--seed', 7)
        self.assertEqual(plain['runs'][0]['seed'], 7)
        crash = ('run', 'job.yaml', '--failure', 'crash')
        runs = self.json(*crash, '--runs', 2)['runs']
        self.assertEqual(self.json(*crash, '--seed', runs[1]['seed'])['fingerprint'],
                         runs[1]['fingerprint'])

    def test_the_screen_has_uncertainty_and_every_known_issue(self):
        run = ('run', 'job.yaml', '--failure', 'crash', '--runs', 40)
        screen, summary = self.text(*run), self.json(*run)['summary']
        self.assertLessEqual(len(screen.splitlines()), 40)
        mean, margin = map(float, re.search(r'delay (\S+) ± (\S+) min', prose(screen)).groups())
        delay = summary['metrics']['effective_delay_ns']
        self.assertEqual(mean, round(delay['mean'] / 60e9, 1))
        # Evenly spread crashes give a narrower interval than independent ones would.
        self.assertTrue(0 < margin <= math.ceil(2.03 * delay['sd'] / 40 ** 0.5 / 60e9))
        self.assertGreater(len(summary['findings']), 1)
        for finding in summary['findings']:
            self.assertIn(finding['rule'], screen)
        for detail in 'heap needed', 'Fix:':
            self.assertNotIn(detail, screen)
            self.assertIn(detail, self.text(*run, '--verbose'))


class SmallFaults(Case):
    def test_lint_prints_findings_and_the_values_only_on_request(self):
        done = self.recoup('lint', 'job.yaml', codes=(1,))
        count = len(re.findall(r': (?:error|warning) [A-Z]', done.stderr))
        self.assertIn(f'job.yaml can be simulated, but {count} lint rules apply', done.stdout)
        self.assertEqual(len(done.stdout.splitlines()), 2)
        self.assertRegex(self.text('lint', 'job.yaml', '--verbose'), r'cluster.workers +2 +given')

    def test_check_and_bless_recognize_a_configuration(self):
        self.write('flink.yaml', MANIFEST)
        hint = self.recoup('run', 'flink.yaml', codes=(2,)).stderr.split(': ', 1)[1]
        for command in ('check',), ('bless', '--why', 'x'):
            done = self.recoup(*command, 'flink.yaml', codes=(1,))
            self.assertIn(hint, done.stdout)
            self.assertNotIn('unknown key', done.stdout + done.stderr)

    def test_check_names_a_flag_and_the_replicas(self):
        job = ('job.yaml', '--config', 'flink.yaml')
        self.write('flink.yaml', MANIFEST)
        self.recoup('bless', *job, '--runs', 4, '--why', 'x')
        self.write('flink.yaml', MANIFEST.replace(' -Xrs', '').replace('cas: 1', 'cas: 2'))
        text = self.text('check', *job)
        self.assertIn('removed: -Xrs from env.java.opts.jobmanager\n', text)
        self.assertIn('changed: master.standby: true (was false), from JobManager replicas', text)
        # An earlier release did not record the replicas, so their old number is unknown.
        baseline = 'baselines/job.yaml'
        self.write(baseline, re.sub(r'  (master\.|profile).*\n', '',
                                    (self.folder / baseline).read_text()))
        self.assertNotIn('master.', self.text('check', *job))

    def test_a_lake_connector_is_a_source_without_snapshots(self):
        crash = ('run', 'job.yaml', '--failure', 'crash')
        self.write('job.yaml', JOB.replace('snapshot: true', 'snapshot: false'))
        expected = self.json(*crash)['fingerprint']
        for name in 'iceberg', 'paimon', 'delta':
            self.write('job.yaml', JOB.replace('batch-snapshot: true', f'connector: {name}'))
            self.assertEqual(self.json(*crash)['fingerprint'], expected)
            self.assertEqual('not tested' in self.text('lint', 'job.yaml', '--assumed'),
                             name == 'delta')


if __name__ == '__main__':
    unittest.main()
