#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""scripts/ci-check builds with the toolchain that it installs, and reports why it has no result.

The tools are imitated, so nothing is installed or compiled.
"""
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
UTILITIES = 'awk cat chmod cp dirname getconf grep head ln mkdir mktemp rm sed sort tail tr'
# The first versions that run on Node.js 24.
OLDEST_ACTIONS = {'actions/checkout': 5, 'actions/upload-artifact': 6,
                  'mamba-org/setup-micromamba': 3}
# Its fourth argument is the prefix.
MICROMAMBA = '''echo "$*" >>"$HOME/installed"
mkdir -p "$4/bin"
cp "$HOME/new-cmake" "$4/bin/cmake"
cp "$HOME/new-cc" "$4/bin/x86_64-conda-linux-gnu-cc"'''
NEW_CMAKE = '''case $1 in
--version) echo cmake version 4.4.0 ;;
--build) cc && mkdir -p "$2" && cp "$HOME/new-recoup" "$2/recoup" ;;
esac'''
NEW_RECOUP = '[ "$1" = --version ] || echo "### 1 passed" >"$5"'


class CiCheck(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name).resolve()
        shutil.copytree(ROOT / 'scripts', self.folder / 'scripts')
        (self.folder / 'bin').mkdir()
        for name in UTILITIES.split():
            (self.folder / 'bin' / name).symlink_to(str(shutil.which(name)))
        self.imitate('bin/cmake', 'echo cmake version 3.31.6')
        self.imitate('new-cmake', NEW_CMAKE)
        self.imitate('new-cc', 'echo "$*" >"$HOME/compiled"')
        self.imitate('new-recoup', NEW_RECOUP)

    def imitate(self, name, script):
        (self.folder / name).write_text(f'#!/bin/sh\n{script}\n')
        (self.folder / name).chmod(0o755)

    def check(self, *words, code):
        """Returns the job's summary and the standard error."""
        summary = self.folder / 'summary'
        summary.write_text('')
        done = subprocess.run([self.folder / 'scripts' / 'ci-check', *words], cwd=self.folder,
                              env={'PATH': str(self.folder / 'bin'), 'HOME': str(self.folder),
                                   'GITHUB_STEP_SUMMARY': str(summary)},
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return summary.read_text(), done.stderr

    def test_an_old_cmake_is_in_the_summary(self):
        summary, errors = self.check('cluster', code=7)
        self.assertRegex(summary, r'(?s)no result \(exit code 7\).*CMake 4\.4.*toolchain')
        self.assertIn('the PATH has 3.31.6', errors)

    def test_the_toolchain_builds_the_program(self):
        self.imitate('bin/micromamba', MICROMAMBA)
        summary, _ = self.check('--toolchain', 'my tools', 'cluster', code=0)
        self.assertEqual(summary, '### 1 passed\n')
        self.assertRegex((self.folder / 'installed').read_text(),
                         r'gcc_impl_linux-64=16.*\n.*cmake=4\.4 python=3\.15')
        self.assertEqual((self.folder / 'compiled').read_text(), '--sysroot=/\n')

    def test_an_installed_program_needs_no_toolchain(self):
        self.imitate('bin/recoup', NEW_RECOUP)
        self.check('--toolchain', 'tools', 'cluster', code=0)
        self.assertFalse((self.folder / 'tools').exists())

    def test_a_missing_or_failing_micromamba_is_in_the_summary(self):
        summary, errors = self.check('--toolchain', 'tools', 'cluster', code=7)
        self.assertIn('could not be installed', summary)
        self.assertIn('micromamba is not on the PATH', errors)
        self.imitate('bin/micromamba', 'exit 1')
        summary, _ = self.check('--toolchain', 'tools', 'cluster', code=7)
        self.assertIn('could not be installed', summary)

    def test_other_ends_without_a_result_are_in_the_summary(self):
        self.assertIn('No path', self.check(code=2)[0])
        self.assertIn('could not be started', self.check('--recoup', 'no', 'cluster', code=7)[0])
        self.imitate('bin/recoup', '[ "$1" = --version ] || exit 70')
        self.assertIn('no result (exit code 70)', self.check('cluster', code=70)[0])

    def test_the_header_lists_the_code_of_a_failed_build(self):
        header = (ROOT / 'scripts' / 'ci-check').read_text().partition('\nset ')[0]
        self.assertRegex(header, r'7 if\W+recoup cannot be built')

    def test_no_action_needs_an_old_node(self):
        for name in 'action.yml', '.github/workflows/test.yml', 'docs/ci.md':
            used = re.findall(r'uses: (\S+)@v(\d+)', (ROOT / name).read_text())
            self.assertTrue(used, name)
            for action, version in used:
                self.assertGreaterEqual(int(version), OLDEST_ACTIONS[action], f'{name}: {action}')


if __name__ == '__main__':
    unittest.main(verbosity=2)
