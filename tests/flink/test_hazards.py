#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual page and the help are generated from the hazard catalogue, and its examples work."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = (ROOT / 'docs' / 'flink-hazards.md').read_text(encoding='utf-8')
EVIDENCE = (ROOT / 'validation' / 'known-issues.md').read_text(encoding='utf-8')
ENTRIES = dict(re.findall(r'^### (\S+)\n(.*?)(?=^##|\Z)', PAGE, re.DOTALL | re.MULTILINE))


def recoup(*arguments):
    return subprocess.run([os.environ['RECOUP'], *arguments], cwd=ROOT, capture_output=True,
                          text=True, check=False)


class Hazards(unittest.TestCase):
    def test_every_entry_has_its_evidence(self):
        self.assertEqual(re.findall(r'### (\S+)\n\n- \*\*Evidence\*\*: \w', EVIDENCE),
                         list(ENTRIES))

    def test_entries_are_ordered_by_harm_and_then_by_severity(self):
        groups = re.split(r'^## ', PAGE, flags=re.MULTILINE)[1:]
        self.assertEqual([group.split()[0] for group in groups],
                         ['Wrong', 'Failed', 'Lost', 'Mistakes'])
        for group in groups:
            severities = re.findall(r'\*\*Lint\*\*: (error|warning|note)', group)
            self.assertGreater(len(severities), 1)
            self.assertEqual(severities, sorted(severities, key=('error', 'warning', 'note').index))

    def test_examples_show_their_result(self):
        examples = re.findall(r'`recoup (run .+)` prints "(.+)"', EVIDENCE)
        self.assertGreater(len(examples), 10)
        for command, expected in examples:
            done = recoup(*shlex.split(command))
            with self.subTest(command):
                self.assertIn(expected, ' '.join(done.stdout.split()), done.stderr)

    def test_every_h_number_leads_to_an_entry(self):
        for number in range(1, 41):
            self.assertIn(recoup('help', f'H{number}').stdout.split(' ')[0], ENTRIES, number)
        self.assertEqual(recoup('help', 'H99').returncode, 2)

    def test_help_accepts_every_printed_identifier(self):
        invariants = re.findall(r'^([A-Z]\d+)\b', recoup('list', 'invariants').stdout, re.MULTILINE)
        self.assertIn('W4', invariants)
        run = json.loads(recoup('run', 'scenarios/defaults.yaml', '--format', 'json').stdout)
        for name in (*ENTRIES, *invariants, *run['fingerprint_layers'], *run['lost_work_by_cause'],
                     'lost-work', 'heartbeat.timeout', 'recoup.recovery.trim'):
            self.assertTrue(recoup('help', name).stdout.startswith(name + ' ('), name)


if __name__ == '__main__':
    unittest.main()
