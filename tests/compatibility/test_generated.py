#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""generated.py finds the breaks that a wrapper adds to the program.

    test_generated.py RECOUP
"""
import contextlib
import io
import pathlib
import shlex
import sys
import tempfile
import unittest

from generated import compare, find_new_failures, other_json
from generated_cases import Case, draw_case

RECOUP = pathlib.Path(sys.argv[1]).resolve()
LINT = Case(1, 'lint', {'c.yaml': 'rest.port: 8081\n'}, ['lint --config c.yaml --format json'])
SWEEP = Case(2, 'sweep', {
    'job.yaml': 'version: 1\nname: job\nprofile: flink-1.20\ncluster: {workers: 2, slots: 2}\n'
                'job: {stages: [{name: scan, parallelism: 4, duration: 1 min}]}\n',
    's.yaml': 'version: 1\nname: s\nscenario: job.yaml\nfailure: crash\nreplications: 2\n'
              'axes: [{path: min-pause, values: [10 s, 3 min]}]\n'
}, ['sweep s.yaml -j 1 --db out.db', 'recommend out.db --format json'])
ERASE_FAILURE = '''import sqlite3, sys
sqlite3.connect(sys.argv[1]).executescript("""
    CREATE TABLE copy AS SELECT * FROM v_setting; UPDATE copy SET failure = 'scenario';
    DROP VIEW v_setting; CREATE VIEW v_setting AS SELECT * FROM copy""")'''


class Comparison(unittest.TestCase):
    def output(self, cases, suffix='', corrections=(), passes=False, **options):
        with tempfile.TemporaryDirectory() as name:
            new = pathlib.Path(name, 'wrapper')
            new.write_text(f'#!/bin/sh\n{shlex.quote(str(RECOUP))} "$@" {suffix}\n')
            new.chmod(0o755)
            with contextlib.redirect_stdout(io.StringIO()) as text:
                passed = compare(cases, RECOUP, new, new.parent, corrections, **options)
        self.assertEqual(passed, passes, text.getvalue())
        return text.getvalue()

    def test_a_program_equals_itself_on_each_kind_of_case(self):
        self.assertIn('7 equal', self.output(list(map(draw_case, range(1, 8))), passes=True))

    def test_a_case_that_both_programs_reject_fails(self):
        self.assertIn('1 not run', self.output([LINT._replace(files={})]))
        self.output([])

    def test_an_entry_excuses_only_its_own_difference(self):
        entry = {'case': 'lint-1: .*', 'field': 'code', 'change': '. became 2', 'reason': 'A test.'}
        self.output([LINT], '; exit 2', [entry], passes=True)
        for key in 'case', 'field', 'change', 'input':
            self.assertIn('--seed 1 --cases 1',
                          self.output([LINT], '; exit 2', [entry | {key: 'other'}]))

    def test_a_command_that_now_fails_needs_an_entry_of_its_own(self):
        case = LINT._replace(commands=['--version'])
        entry = {'case': '.*', 'field': '.*', 'change': '.*', 'reason': 'A test.'}
        self.assertIn('new failure: 0 became 1', self.output([case], '; exit 1', [entry]))
        entry['field'] = 'new failure'
        self.output([case], '; exit 1', [entry | {'output': 'source-digest'}], passes=True)
        self.output([case], '; exit 1', [entry | {'output': 'another cause'}])

    def test_only_new_failures_count_for_an_older_release(self):
        case = LINT._replace(commands=['--unknown-option', '--version'])
        self.output([case], '| sed s/recoup/other/', passes=True, find=find_new_failures)
        self.assertIn('--version: new failure',
                      self.output([case], '; exit 1', find=find_new_failures))

    def test_a_column_that_merge_changes(self):
        erase = shlex.join([sys.executable, '-c', ERASE_FAILURE])
        text = self.output([SWEEP], f'&& if [ $1 = merge ]; then {erase} $2; fi')
        for name in 'merged.db', 'old.db':
            self.assertIn(f"{name}: v_setting.failure: 'crash' became 'scenario'", text)

    def test_only_a_stored_sweep_must_keep_its_verdict(self):
        text = self.output([SWEEP], '''| sed 's/"verdict": *"/&not /' ''')
        self.assertIn('recommend old.db.new --format json: .verdict', text)
        self.assertNotIn('recommend out.db --format json: .verdict', text)

    def test_a_simulation_keeps_fields_types_and_descriptions(self):
        old = {'scenario': 'a', 'gone': None, 'count': 1, 'delay': 1, 'message': 'A.'}
        new = {'scenario': 'b', 'added': 1, 'count': '1', 'delay': 2, 'message': 'B.'}
        self.assertEqual(list(dict(other_json(old, new, True))), ['.scenario', '.gone', '.count'])


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1], verbosity=2)
