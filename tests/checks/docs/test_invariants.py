#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every invariant is checked in runs or at a place that exists, and the manual names that place."""
import json
import os
import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]


def recoup(*arguments):
    return subprocess.run([os.environ['RECOUP'], *arguments], cwd=ROOT, capture_output=True,
                          text=True, check=False)


class Invariants(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        rows = json.loads(recoup('list', 'invariants', '--format', 'json').stdout)
        cls.rows = {row['id']: row for row in rows}
        cls.places = {row['id']: row['test_file'] or row['implied_by'] for row in rows
                      if row['test_file'] or row['implied_by']}

    def test_an_invariant_has_a_check_or_a_place(self):
        sources = ''.join(path.read_text(encoding='utf-8') for path in ROOT.glob('models/**/*.c')
                          if path.name not in ('table.c', 'watch.c'))
        for name, row in self.rows.items():
            self.assertEqual(f'"{name}"' in sources, row['checked'], name)
            self.assertTrue(row['checked'] or name in self.places, name)

    def test_the_places_exist(self):
        for name in self.places:
            row = self.rows[name]
            if row['implied_by']:
                self.assertTrue(self.rows[row['implied_by']]['checked'], name)
            else:
                source = (ROOT / row['test_file']).read_text(encoding='utf-8')
                # A C test is an argument of the macro that registers it.
                test = row['test_name']
                self.assertTrue(f'({test}),' in source or f'def {test}(' in source, name)

    def test_the_help_and_the_list_name_the_places(self):
        lines = {line.split()[0]: line for line in recoup('list', 'invariants').stdout.splitlines()}
        for name, place in self.places.items():
            self.assertIn(place, recoup('help', name).stdout)
            self.assertIn(place, lines[name])

    def test_the_manual_names_the_places(self):
        page = (ROOT / 'validation' / 'invariants.md').read_text(encoding='utf-8')
        table = page.split('| Invariant | Checked by |\n|---|---|\n')[1].split('\n\n')[0]
        listed = {name: line.split('|')[2] for line in table.splitlines()
                  for name in re.findall(r'[A-Z]\d+', line.split('|')[1])}
        self.assertCountEqual(listed, self.places)
        for name, place in self.places.items():
            self.assertIn(place, listed[name])

    def test_the_manual_counts_them(self):
        page = (ROOT / 'docs' / 'internals' / 'architecture.md').read_text(encoding='utf-8')
        unchecked = sum(not row['checked'] for row in self.rows.values())
        self.assertEqual(len(self.places), unchecked)
        self.assertIn(f'Of the {len(self.rows)} invariants, {unchecked} are not checked in runs.',
                      ' '.join(page.split()))

    def test_a_long_outage_fails_its_expectation(self):
        """The failover of this scenario takes 5 s."""
        for limit, code in (('6 s', 0), ('4 s', 1)):
            done = recoup('run', 'bugs/left-overs', '--set', f'expect.outage.at-most={limit}')
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)


if __name__ == '__main__':
    unittest.main()
