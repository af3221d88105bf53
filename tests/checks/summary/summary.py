#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Summarizes CTest's JUnit reports for scripts/test: what was slow, and what was not run.

    summary.py [--failed STEP]... FOLDER [BUILD]...

The report of a build is FOLDER/BUILD-tests.xml. A STEP is another failure, such as a build's.

A test skips as a whole with exit code 77. It skips a case with unittest's or cmocka's own means,
or by printing a line "skipped: WHAT AND WHY". A test that skips all its cases has not passed.
The last line is "N passed, N failed". Exit 0: a test passed and none failed; otherwise 1.
"""
import argparse
import re
import sys
from xml.etree import ElementTree

PRINTED = re.compile(r'^skipped[:,] (.*)', re.MULTILINE)
CMOCKA_SKIP = re.compile(r'^\[  SKIPPED \] (\w+)$', re.MULTILINE)
CMOCKA_PASSED = re.compile(r'^\[  PASSED  \] (\d+) test', re.MULTILINE)
UNITTEST_RAN = re.compile(r'^Ran (\d+) tests? in .*\n\n(?:OK|FAILED|NO TESTS RAN)(.*)',
                          re.MULTILINE)
SLOWEST = 30
UNNAMED = 'a case without a name; pass verbosity=2 to unittest.main'


def unittest_counts(output):
    """The cases that were started and those that were skipped, or None without unittest."""
    runs = UNITTEST_RAN.findall(output)
    if not runs:
        return None
    return (sum(int(ran) for ran, _ in runs),
            sum(int(n) for _, rest in runs for n in re.findall(r'skipped=(\d+)', rest)))


def unittest_skips(output):
    """Verbose unittest names a case, and ends the same or a later line with its result."""
    skips, case = [], None
    for line in output.splitlines():
        named = re.match(r' *(\w+) \(\w+\.[\w.]+\)(.*?)(?: \.\.\. |$)', line)
        case = named[1] + named[2] if named else case
        reason = re.search(r'(?:^| \.\.\. )skipped [\'"](.*)[\'"]$', line)
        if reason and case:
            skips.append(f'{case}: {reason[1]}')
    _, count = unittest_counts(output) or (0, 0)
    return skips + [UNNAMED] * (count - len(skips))


def cmocka_skips(output):
    """cmocka names each case twice. A reason that the case printed is not another skip."""
    skips = {}
    for name in CMOCKA_SKIP.findall(output):
        reason = re.search(rf'^skipped: (.*)\n\[  SKIPPED \] {name}$', output, re.MULTILINE)
        skips[name] = f'{name}: {reason[1]}' if reason else name
    return list(skips.values())


def skipped_cases(output):
    printed = PRINTED.findall(re.sub(r'(?m)^skipped: .*\n(?=\[  SKIPPED \])', '', output))
    return unittest_skips(output) + cmocka_skips(output) + printed


def ran_nothing(output):
    counts = unittest_counts(output)
    if counts:
        # Skipped subtests and classes count as skipped, but not as started.
        return counts[0] <= counts[1] and not re.search(r' \.\.\. ok$', output, re.MULTILINE)
    passed = CMOCKA_PASSED.findall(output)
    return bool(passed) and not any(map(int, passed))


class Summary:
    def __init__(self, failed_steps):
        self.passed = 0
        self.failed = list(failed_steps)
        self.skipped_tests = []
        self.skipped_cases = []
        self.durations = []

    def add_report(self, build, path):
        try:
            tests = ElementTree.parse(path).findall('testcase')
        except (OSError, ElementTree.ParseError) as error:
            self.failed.append(f'{build}: ctest left no readable report ({error})')
            return
        for test in tests:
            self.add_test(f'{build} {test.get("name")}', test)

    def add_test(self, name, test):
        output, status = test.findtext('system-out', ''), test.get('status')
        self.durations.append((float(test.get('time', 0)), name))
        cases = skipped_cases(output)
        skip = test.find('skipped')
        message = '' if skip is None else skip.get('message', '')
        if status == 'disabled':
            self.skipped_tests.append(f'{name}: disabled')
        elif message.startswith('SKIP_'):
            reasons = cases or output.strip().splitlines()[-1:] or ['no reason was given']
            self.skipped_tests.append(f'{name}: {reasons[0]}')
        elif status == 'run' and ran_nothing(output) and not cases:
            self.failed.append(f'{name}: it has no cases')
        else:
            self.skipped_cases += [f'{name}: {case}' for case in cases]
            if status != 'run':
                # CTest also reports a missing program and a failed fixture as skipped.
                self.failed.append(f'{name}: {message}' if message else name)
            elif ran_nothing(output):
                self.skipped_tests.append(f'{name}: all its cases were skipped')
            else:
                self.passed += 1

    def lines(self):
        if self.durations:
            yield 'Slowest tests, by wall time beside other tests:'
            for seconds, name in sorted(self.durations, reverse=True)[:SLOWEST]:
                yield f'{seconds:6.0f} s  {name}'
        for title, items in (('Skipped tests', self.skipped_tests),
                             ('Skipped cases', self.skipped_cases), ('Failed', self.failed)):
            if items:
                yield f'{title}: {len(items)}'
                yield from (f'  {item}' for item in items)
        yield f'{self.passed} passed, {len(self.failed)} failed'


def main():
    parser = argparse.ArgumentParser(description=__doc__.split('\n')[0])
    parser.add_argument('--failed', action='append', default=[], metavar='STEP')
    parser.add_argument('folder')
    parser.add_argument('builds', nargs='*')
    arguments = parser.parse_args()
    summary = Summary(arguments.failed)
    for build in arguments.builds:
        summary.add_report(build, f'{arguments.folder}/{build}-tests.xml')
    print('\n'.join(summary.lines()))
    return 0 if summary.passed and not summary.failed else 1


if __name__ == '__main__':
    sys.exit(main())
