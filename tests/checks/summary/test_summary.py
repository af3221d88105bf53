#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""scripts/test counts and names what was skipped, and calls only what ran passed.

    test_summary.py CMOCKA-PROGRAM

A copy of the script runs CTest on small planted tests. Only its installation and build are mocks.
"""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
CMOCKA = str(pathlib.Path(sys.argv[1]).resolve())
MOCKS = '''
install_packages() { :; }
install_tools() { :; }
build() { [ -d "$root/build/$1" ]; }
'''
CASES = '''import unittest
class Some(unittest.TestCase):
    def test_passes(self):
        pass
    @unittest.skip("it's absent")
    def test_plain(self):
        pass
    def test_documented(self):
        """A docstring."""
        self.skipTest('no tool')
    def test_parts(self):
        for part in 1, 2, 3:
            with self.subTest(part=part):
                if part > 1:
                    self.skipTest('too large')
class Empty(unittest.TestCase):
    pass
unittest.main()
'''
PASSES = ['true']


class Summary(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix='summary ')
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        for name in 'scripts/test', 'scripts/setup.sh', 'tests/checks/summary/summary.py':
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.root / name)
        with open(self.root / 'scripts/setup.sh', 'a') as setup:
            setup.write(MOCKS)
        (self.root / 'cases.py').write_text(CASES)

    def test_an_old_or_absent_tool_stops_the_run(self):
        tool = self.root / 'tool'
        for version, code in ('3.9.16', 2), ('3.10', 0), ('4.0.1', 0), (None, 2):
            tool.unlink(missing_ok=True)
            if version:
                tool.write_text(f'#!/bin/sh\necho Tool {version}\n')
                tool.chmod(0o755)
            done = subprocess.run(['sh', '-euc', '. "$0"; require_tool "$1" 3.10',
                                   self.root / 'scripts/setup.sh', tool],
                                  text=True, capture_output=True, check=False)
            self.assertEqual((done.returncode, f'has {version or "none"}.' in done.stderr),
                             (code, code != 0), done.stderr)

    def python(self, *words):
        return [sys.executable, str(self.root / 'cases.py'), *words]

    def plant(self, build='quick', more='', **tests):
        lines = [f'add_test({name} {" ".join(f"[[{word}]]" for word in command)})\n'
                 f'set_tests_properties({name} PROPERTIES SKIP_RETURN_CODE 77)\n'
                 for name, command in tests.items()]
        folder = self.root / 'build' / build
        folder.mkdir(parents=True)
        (folder / 'CTestTestfile.cmake').write_text(''.join(lines) + more)

    def check(self, code, *lines, options=()):
        """Expects exactly these lines after the times of the phases and tests."""
        done = subprocess.run([self.root / 'scripts/test', *options], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.times, _, summary = done.stdout.rpartition(' s  in total\n')
        summary = re.sub(r'^Slowest tests.*\n( +\d+ s  .*\n)+', '', summary)
        self.assertEqual((done.returncode, summary.splitlines()), (code, list(lines)))

    def test_nothing_is_skipped(self):
        self.plant(a=PASSES, b=self.python('Some.test_passes'), c=[CMOCKA, 'passes'])
        self.check(0, '3 passed, 0 failed')
        self.assertRegex(self.times, r'\d s  building build/quick\n.*\d s  testing build/quick\n')

    def test_unittest_cases_are_named(self):
        self.plant(a=self.python('-v'))
        self.check(0, 'Skipped cases: 4', '  quick a: test_documented: no tool',
                   '  quick a: test_parts (part=2): too large',
                   '  quick a: test_parts (part=3): too large',
                   "  quick a: test_plain: it's absent", '1 passed, 0 failed')

    def test_cases_without_names_are_counted(self):
        self.plant(a=self.python('Some.test_passes', 'Some.test_plain'))
        self.check(0, 'Skipped cases: 1',
                   '  quick a: a case without a name; pass verbosity=2 to unittest.main',
                   '1 passed, 0 failed')

    def test_cmocka_cases_are_counted_once(self):
        self.plant(a=[CMOCKA])
        self.check(0, 'Skipped cases: 2', '  quick a: skips_silently',
                   '  quick a: skips_with_a_reason: no disk', '1 passed, 0 failed')

    def test_a_printed_skip_after_much_output(self):
        self.plant(a=['sh', '-c', 'seq 20000; echo skipped: the rest; echo 1 file skipped: no'])
        self.check(0, 'Skipped cases: 1', '  quick a: the rest', '1 passed, 0 failed')

    def test_skipped_tests_have_not_passed(self):
        self.plant(a=['sh', '-c', 'echo no browser; exit 77'], b=[CMOCKA, 'silently'],
                   c=self.python('-v', 'Some.test_plain'), d=PASSES,
                   more='set_tests_properties(d PROPERTIES DISABLED ON)')
        self.check(1, 'Skipped tests: 4', '  quick a: no browser',
                   '  quick b: all its cases were skipped', '  quick c: all its cases were skipped',
                   '  quick d: disabled', 'Skipped cases: 2', '  quick b: skips_silently',
                   "  quick c: test_plain: it's absent", '0 passed, 0 failed')

    def test_what_could_not_run_has_failed(self):
        self.plant(a=['false'], b=PASSES, c=['./absent'], d=PASSES,
                   more='set_tests_properties(a PROPERTIES FIXTURES_SETUP made)\n'
                        'set_tests_properties(b PROPERTIES FIXTURES_REQUIRED made)')
        self.check(1, 'Failed: 3', '  quick a', '  quick b: Fixture dependency failed',
                   '  quick c: Unable to find executable', '1 passed, 3 failed')

    def test_a_test_without_cases_has_failed(self):
        self.plant(a=['sh', '-c', '"$@" || true', 'sh', *self.python('Empty')])
        self.check(1, 'Failed: 1', '  quick a: it has no cases', '0 passed, 1 failed')

    def test_a_failed_build(self):
        self.check(1, 'Failed: 1', '  building build/quick', '0 passed, 1 failed')

    def test_an_old_report_does_not_count(self):
        self.plant(a=PASSES)
        self.check(0, '1 passed, 0 failed')
        done = subprocess.run([self.root / 'scripts/test', '--version'], text=True,
                              capture_output=True)
        self.assertRegex(done.stdout, r'no readable report.*\n0 passed, 1 failed\n$')

    def test_the_slowest_tests_come_first(self):
        cases = ''.join(f'<testcase name="t{n}" time="{n}.2" status="run"/>' for n in range(40))
        (self.root / 'quick-tests.xml').write_text(f'<testsuite>{cases}</testsuite>')
        printed = subprocess.check_output(
            [sys.executable, ROOT / 'tests/checks/summary/summary.py', self.root, 'quick'],
            text=True)
        self.assertEqual(re.findall(r'(\d+) s  quick t\1', printed),
                         [str(n) for n in range(39, 9, -1)])

    def test_labels_select_the_builds(self):
        for build in 'quick', 'sanitized', 'release':
            self.plant(build, f'set_tests_properties(b PROPERTIES LABELS not-{build})\n'
                       'set_tests_properties(c PROPERTIES LABELS not-other)',
                       a=PASSES, b=['false'], c=PASSES)
        self.check(0, '2 passed, 0 failed')
        self.check(0, '4 passed, 0 failed', options=['--all'])
        self.check(0, '6 passed, 0 failed', options=['--full', '--schedule-random'])

    def test_the_merge_gate_selects_by_label(self):
        self.plant('library', 'set_tests_properties(b PROPERTIES LABELS not-sanitized)',
                   a=PASSES, b=['false'])
        self.plant('release', 'set_tests_properties(a PROPERTIES LABELS linter)\n'
                   'set_tests_properties(b PROPERTIES LABELS "not-release;merge")',
                   a=PASSES, b=PASSES, c=['false'])
        self.check(0, '3 passed, 0 failed', options=['--merge'])

    def test_a_failure_does_not_hide_later_phases(self):
        self.plant('release', 'set_tests_properties(a PROPERTIES LABELS linter)\n'
                   'set_tests_properties(b PROPERTIES LABELS merge)', a=['false'], b=['false'])
        self.check(1, 'Failed: 3', '  building build/library', '  linters a', '  release b',
                   '0 passed, 3 failed', options=['--merge'])
        self.check(1, 'Failed: 3', '  building build/sanitized', '  release a', '  release b',
                   '0 passed, 3 failed', options=['--all'])

    def configure(self, *options):
        """Declares a test with each of these options. Returns CMake's errors."""
        tests = ''.join(f'recoup_test(t{n} {words} COMMAND true)\n'
                        for n, words in enumerate(options))
        (self.root / 'CMakeLists.txt').write_text(
            'cmake_minimum_required(VERSION 4.4)\nproject(gate NONE)\nenable_testing()\n'
            f'include("{ROOT}/cmake/RecoupTests.cmake")\n{tests}')
        done = subprocess.run(['cmake', '-S', self.root, '-B', self.root / 'gate'], text=True,
                              capture_output=True)
        self.assertEqual(done.returncode != 0, done.stderr != '', done.stderr)
        return ' '.join(done.stderr.split())

    def test_the_merge_gate_has_a_budget(self):
        self.assertEqual(self.configure('MERGE COST 600', 'COST 600', 'MERGE COST 150'), '')
        self.assertIn('cost 751 s', self.configure('MERGE COST 600', 'MERGE COST 151'))
        self.assertIn('must declare its COST', self.configure('IN release MERGE'))

    def test_a_full_run_uses_no_cache(self):
        for build in 'quick', 'sanitized', 'release':
            self.plant(build, a=['sh', '-c', 'test "$CCACHE_DISABLE,$RECOUP_LINT_CACHE" = 1,'])
        self.check(0, '3 passed, 0 failed', options=['--full'])

    def test_a_misspelt_or_misplaced_mode_is_rejected(self):
        self.plant(a=PASSES)
        for options in ['--ful'], ['-R', 'a', '--all'], ['--all', '--update'], ['-LE', 'a']:
            done = subprocess.run([self.root / 'scripts/test', *options], capture_output=True)
            self.assertEqual((done.returncode, done.stdout), (2, b''), options)

    def test_an_update_runs_only_the_tests_that_update(self):
        self.plant('release', 'set_tests_properties(a PROPERTIES LABELS updates)',
                   a=['printenv', 'RECOUP_UPDATE'], b=['false'])
        self.check(0, '1 passed, 0 failed', options=['--update'])


if __name__ == '__main__':
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
