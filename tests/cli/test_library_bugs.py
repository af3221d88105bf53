#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs builds with a planted bug in librecoup, and follows recovery/docs/testing.md with one.

Usage: test_library_bugs.py RECOUP FOLDER_OF_BUILDS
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

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECOUP = pathlib.Path(sys.argv.pop(1)).resolve()
BUILDS = pathlib.Path(sys.argv.pop(1)).resolve()


class PlantedBugs(unittest.TestCase):
    def check(self, bug, scenario, code, text):
        path = ROOT / 'scenarios' / 'library' / f'{scenario}.yaml'
        for program, expected in ((RECOUP, 0), (BUILDS / f'recoup_{bug}', code)):
            done = subprocess.run([program, 'check', path], capture_output=True, text=True,
                                  check=False)
            self.assertEqual(done.returncode, expected, done.stdout + done.stderr)
        self.assertIn(text, done.stdout)
        if code == 3:
            self.assertEqual(done.stdout.count(f'invariant {text} is violated'),
                             done.stdout.count('reproduce:'))
            self.assertNotIn('accept:', done.stdout)

    def violates(self, bug, invariant, *settings):
        """Runs slow-snapshots with these settings, without and with the bug."""
        words = ['run', ROOT / 'scenarios' / 'library' / 'slow-snapshots.yaml', '--format', 'json']
        for setting in ('engine.audit=true', *settings):
            words += ['--set', setting]
        for program, expected in ((RECOUP, 0), (BUILDS / f'recoup_{bug}', 3)):
            done = subprocess.run([program, *words], capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, expected, done.stderr)
        self.assertIn(invariant, [f['invariant'] for f in json.loads(done.stdout)['findings']])

    def test_release_ignores_restart(self):
        self.violates('release-ignores-restart', 'R17',
                      'job.stages.join.coordinator={batch-snapshot: false}',
                      'faults.0.when.stage=join')

    def test_release_waits_without_log(self):
        self.violates('release-waits-without-log', 'W10', 'engine.changes-plan=true')

    def test_repair_never_retries(self):
        # Only the timer can repeat a failed snapshot while no subtask finishes.
        self.violates('repair-never-retries', 'L7', 'engine.snapshot-failures=70%',
                      'job.stages.join.duration=20min')

    def test_repair_covers_too_much(self):
        self.violates('repair-covers-too-much', 'S18', 'engine.snapshot-time=40 s')

    def test_release_before_durable(self):
        self.check('release-before-durable', 'release-waits', 3, 'W9')

    def test_rearm_without_fence(self):
        self.check('rearm-without-fence', 'deposed-after-error', 3, 'R10')

    def test_compact_at_every_stage_end(self):
        self.check('compact-at-every-stage-end', 'compaction', 1, 'io-event-store-bytes')

    def test_late_snapshot_covers_too_much(self):
        self.violates('late-snapshot-covers-too-much', 'S3', 'engine.snapshot-time=40 s',
                      'recoup.snapshot.on-failure=stop-recording')

    def test_checkpoint_omits_marks(self):
        self.check('checkpoint-omits-marks', 'busy-checkpoint', 3, 'S18')

    def test_commit_without_group(self):
        self.violates('commit-without-group', 'S20', 'storage={profile: hdfs, flush: 8 s}',
                      'engine.snapshot-time=0 s')

    def test_flush_tick_lost_when_busy(self):
        self.check('flush-tick-lost-when-busy', 'slow-flushes', 3, 'S9')


class Guide(unittest.TestCase):
    def test_its_commands_work(self):
        """The builds are made beforehand, so `cmake --build` selects the one with the patch."""
        page = (ROOT / 'recovery' / 'docs' / 'testing.md').read_text(encoding='utf-8')
        page = page.split('\n## Try a new policy\n')[0]  # docs.policy_guide follows that section
        lines = ''.join(re.findall(r'^```sh\n(.*?)^```', page, re.M | re.S)).splitlines()
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            for part in ('scenarios', 'results/baselines', 'recovery', 'tests/recovery/planted'):
                shutil.copytree(ROOT / part, folder / part)
            program = folder / 'build' / 'quick' / 'recoup'
            program.parent.mkdir(parents=True)
            environment = {**os.environ, 'PATH': f'{program.parent}:{os.environ["PATH"]}'}
            build, output = RECOUP, ''
            for line in lines:
                if line.startswith('cmake'):
                    shutil.copy(build, program)
                    continue
                if patch := re.search(r'([\w-]+)\.patch', line):
                    build = RECOUP if ' -R ' in line else BUILDS / f'recoup_{patch[1]}'
                done = subprocess.run(['sh', '-c', line], cwd=folder, env=environment,
                                      capture_output=True, text=True, check=False)
                code = re.search(r'exit code (\d+)', line)
                self.assertEqual(done.returncode, int(code[1]) if code else 0,
                                 f'{line}\n{done.stdout}{done.stderr}')
                output += done.stdout
        for text in ('W9', '-> RELEASE', 'io-event-store-bytes'):
            self.assertIn(text, output)


if __name__ == '__main__':
    if shutil.which('patch') is None:
        print('patch is not installed')
        sys.exit(77)
    unittest.main()
