#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows "Try a new policy" of recovery/docs/testing.md in a copy of the sources.

Usage: test_policy_guide.py [COMPILER_LAUNCHER]

A policy enlarges struct recoup_options, so the test cannot reuse the objects of another build.
RECOUP_UPDATE=1 rewrites the output that the page quotes.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAGE = ROOT / 'recovery' / 'docs' / 'testing.md'
PATCH = PAGE.with_name('snapshot-after-finishes.patch')
LAUNCHER = sys.argv.pop(1) if len(sys.argv) > 1 else ''
# The build takes longer than the runs, so it is not optimized.
CONFIGURE = ('cmake --preset quick -DRECOUP_TESTS=OFF "-DCMAKE_C_FLAGS_DEBUG=-O0 -pipe" '
             f'"-DCMAKE_C_COMPILER_LAUNCHER={LAUNCHER}"')


def unneeded(folder, names):
    """The entries that the program's build does not read."""
    path = pathlib.Path(folder)
    return [name for name in names if path == ROOT and (
        name in ('.git', 'build', 'validation')
        or (path / name / 'CMakeCache.txt').exists())]


class PolicyGuide(unittest.TestCase):
    def shell(self, line, folder):
        environment = {**os.environ, 'PATH': f'{folder}/build/quick:{os.environ["PATH"]}',
                       'CCACHE_BASEDIR': str(folder), 'CCACHE_DEPEND': '1'}
        done = subprocess.run(['sh', '-c', line], cwd=folder, env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        codes = re.findall(r'\d+', line.partition('# exit code')[2]) or ['0']
        self.assertIn(str(done.returncode), codes, f'{line}\n{done.stdout[-5000:]}{done.stderr}')
        return done.stdout

    def check_quotation(self, quoted, output):
        """The page quotes the first paragraphs of an output."""
        count = len(quoted.split('\n\n'))
        found = '\n\n'.join(output.split('\n\n')[:count]).rstrip('\n') + '\n'
        if os.environ.get('RECOUP_UPDATE') == '1':
            PAGE.write_text(PAGE.read_text('utf-8').replace(quoted, found), 'utf-8')
        else:
            self.assertEqual(quoted, found, 'to accept this output, run scripts/test --update')

    def test_the_patch_changes_only_the_library_and_its_checks(self):
        paths = re.findall(r'^(?:--- a|\+\+\+ b)/(.*)', PATCH.read_text('utf-8'), re.M)
        self.assertEqual({os.path.dirname(path) for path in paths}, {'recovery', 'models/checks'})

    def test_the_commands_give_the_quoted_results(self):
        section = PAGE.read_text('utf-8').split('\n## Try a new policy\n')[1].split('\n## ')[0]
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name).resolve() / 'recoup'
            shutil.copytree(ROOT, folder, ignore=unneeded)
            self.shell(CONFIGURE, folder)
            output = ''
            for kind, block in re.findall(r'^```(sh|text)\n(.*?)^```', section, re.M | re.S):
                if kind == 'text':
                    self.check_quotation(block, output)
                    continue
                for line in block.splitlines():
                    output = self.shell(line, folder)
            self.assertIn('integer from 0 [0 / 0]',
                          self.shell('recoup list options | grep after-finishes', folder))
            self.assertIn('experimental',
                          self.shell('recoup help recoup.snapshot.after-finishes', folder))


if __name__ == '__main__':
    for program in ('patch', 'gcc', 'ninja'):
        if shutil.which(program) is None:
            print(f'{program} is not installed')
            sys.exit(77)
    unittest.main()
