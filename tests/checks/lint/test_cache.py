#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cache of the C linter skips unchanged sources, and hides no finding."""
import json
import os
import shutil
import tempfile
import unittest
from pathlib import Path

import lint

HEADER = 'static inline int f(int a) { return a > 1 && a > 1; } // NOLINT\n'
SETTINGS = "{Checks: 'misc-redundant-*', WarningsAsErrors: '*', HeaderFilterRegex: '.*'}\n"


@unittest.skipUnless(shutil.which('clang-tidy-22'), 'clang-tidy is absent')
class Cached(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.environ['RECOUP_LINT_CACHE'] = folder.name + '/cache'
        self.root = Path(folder.name, 'checkout')
        self.root.mkdir()
        (self.root / 'a.h').write_text(HEADER)
        (self.root / 'a.c').write_text('#include "a.h"\nint g(int unused) { return f(2); }\n')
        (self.root / '.clang-tidy').write_text(SETTINGS)
        self.assertEqual(self.outcome(), 'passed')

    def outcome(self, names=('a.c', 'a.h'), options=''):
        root = str(self.root)
        entry = {'directory': root, 'file': f'{root}/a.c',
                 'command': f'cc {options} -o a.o -c {root}/a.c'}
        (self.root / 'compile_commands.json').write_text(json.dumps([entry]))
        codes = [code for code, _ in lint.lint_c(root, names, root)]
        self.assertFalse((self.root / 'a.o').exists())
        return 'failed' if any(codes) else 'passed' if codes else 'cached'

    def test_another_checkout_with_a_further_file(self):
        self.root = self.root.rename(self.root.with_name('clone'))
        self.assertEqual(self.outcome(['a.c', 'a.h', 'b.c']), 'cached')

    def test_a_comment_in_a_header_counts_once_that_is_checked(self):
        (self.root / 'a.h').write_text(HEADER.replace('NOLINT', ''))
        self.assertEqual(self.outcome(['a.h']), 'passed')
        self.assertEqual(self.outcome(['a.c']), 'passed')
        self.assertEqual([self.outcome(), self.outcome()], ['failed', 'failed'])

    def test_options_and_settings_count(self):
        self.assertEqual(self.outcome(options='-Wextra'), 'failed')
        (self.root / '.clang-tidy').write_text(SETTINGS.replace('redundant', 'unused'))
        self.assertEqual(self.outcome(), 'failed')

    def test_a_missing_header(self):
        (self.root / 'a.h').unlink()
        self.assertEqual(self.outcome(), 'failed')

    def test_without_a_usable_folder(self):
        for folder in '', str(self.root / 'a.c'):
            os.environ['RECOUP_LINT_CACHE'] = folder
            self.assertEqual([self.outcome(), self.outcome()], ['passed', 'passed'])


if __name__ == '__main__':
    unittest.main(verbosity=2)
