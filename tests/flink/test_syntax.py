#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoup reads the stored configurations as real Flink did, and advises in the accepted syntax.

`scripts/validate-flink --syntax --save` makes the observations. Which fixes are chosen may change.
"""
import collections
import concurrent.futures
import copy
import gzip
import json
import os
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'))

import syntax_image  # noqa: E402 - found through the line above
import syntax_recoup  # noqa: E402
from syntax_inputs import FORMS  # noqa: E402
from syntax_recoup import (STATES, Recoup, check, differences, listed, reported,  # noqa: E402
                           simulated)

RECOUP = pathlib.Path(os.environ['RECOUP'])
TEXT = gzip.decompress(syntax_recoup.OBSERVATIONS.read_bytes()).decode()
CASES = [json.loads(line) for line in TEXT.splitlines()]
# Advice takes far longer than reading, so it gets every so many cases.
STEP = 2 if os.environ.get('RECOUP_FULL_SAMPLES') == '1' else 11


def accepted_syntax(case):
    """A flag such as -p is only ever printed in place of itself, so any form can vouch for it."""
    return {shape for each in CASES for shape in each.get('syntax', [])
            if each['form'] == case['form'] or shape == '-FLAG V'}


def check_advice(case):
    recoup = Recoup(RECOUP, case)
    files, syntax = recoup.pasted()
    after = recoup.read(files)
    if after is None:
        return ['Recoup rejects the pasted advice']
    expected = simulated(reported(case['input']['flink']), after, recoup.advice())
    return (differences('the advice simulates', listed(expected, after, files), after) +
            [f'Flink has not judged {shape}' for shape in set(syntax) - accepted_syntax(case)])


class Syntax(unittest.TestCase):
    def assert_none(self, find, cases):
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            for case, found in zip(cases, pool.map(find, cases)):
                with self.subTest(case['form'], files=case['input']['files']):
                    self.assertEqual(found, [])

    def test_each_configuration_is_read_as_flink_did(self):
        self.assert_none(lambda case: check(RECOUP, case), CASES)

    def test_advice_has_the_syntax_that_flink_accepted(self):
        self.assert_none(check_advice, [case for case in CASES if not case['invalid']][::STEP])

    def test_the_image_keeps_the_written_options(self):
        cases = json.loads(syntax_image.OBSERVATIONS.read_text(encoding='utf-8'))
        self.assertEqual(len(cases), 2 * (len(syntax_image.INPUTS) + 1))
        for case in cases:
            with self.subTest(case['flink'], input=case['input']):
                is_control = case['input'] == syntax_image.CONTROL
                self.assertEqual(bool(syntax_image.lost(case)), is_control)
                if not is_control:
                    today = syntax_image.flatten(syntax_image.written(RECOUP, case['input']))
                    self.assertLessEqual(set(today), set(case['after']))
                    self.assertIn('-Xrs', today.values())

    def test_coverage(self):
        started = collections.Counter(
            (case['form'], case['flink']) for case in CASES
            if any(case[name]['judge'] == 'jobmanager' for name in STATES if name in case))
        self.assertGreaterEqual(sum(not case['invalid'] for case in CASES), 200)
        self.assertGreaterEqual(started.total(), 20)
        self.assertEqual({case['form'] for case in CASES}, set(FORMS))
        self.assertEqual(set(started), {(case['form'], case['flink']) for case in CASES
                                        if FORMS[case['form']][1]})
        self.assertNotRegex(TEXT, r'/build/|/tmp/|127\.0\.0\.1:\d')

    def test_a_disagreement_is_noticed(self):
        original = next(case for case in CASES if 'pasted' in case and
                        '-Xrs' in case['pasted']['flink']['jvm'])
        for change in (lambda flink: flink['jvm'].remove('-Xrs'),
                       lambda flink: flink['options'].update({'heartbeat.timeout': '7 s'}),
                       lambda flink: flink['options'].pop('high-availability.type'),
                       lambda flink: flink.update(error='does not start')):
            case = copy.deepcopy(original)
            change(case['pasted']['flink'])
            self.assertNotEqual(check(RECOUP, case), [])


if __name__ == '__main__':
    unittest.main()
