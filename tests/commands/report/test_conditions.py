#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a sweep with conditions compares settings only within each condition."""
import argparse
import contextlib
import json
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

import databases
from test_report import HOSTILE, Page, missing_words, rows_of

# The first condition loses least and writes least, whatever the pause. Under each condition, a
# longer pause loses more and writes less.
BY_SIZE = """UPDATE run SET
    job_lost_work_ns = 1000000000 * (seed + 100 * (3 * (n / 3) + 1) * (n % 3 + 1)),
    io_faultless_event_store_bytes = 10000 * (n / 3 + 1) * (n / 3 + 1) * (n / 3 + 1) * (3 - n % 3)
    FROM point WHERE point.id = point_id"""


def sql(path, statement, *values):
    with contextlib.closing(sqlite3.connect(path)) as connection, connection:
        return connection.execute(statement, values).fetchall()


def legend(svg):
    return re.findall(r'class="legend"[^>]*>([^<]*)', svg)


def notes(svg):
    return ' '.join(re.findall(r'class="note"[^>]*>([^<]*)', svg))


class Conditions(unittest.TestCase):
    recoup = source = None

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.one = databases.single_run(cls.recoup, cls.source + '/scenarios/ideal/trim.yaml',
                                       os.path.join(cls.folder, 'one.db'))

    def grow(self, points, seeds, *axes):
        path = shutil.copyfile(self.one, os.path.join(self.folder, self.id() + '.db'))
        databases.grow(path, points, seeds, axes)
        return path

    def sizes(self):
        path = self.grow(9, 20, 'min-pause', 'size')
        sql(path, BY_SIZE)
        databases.set_origin(path, 'min-pause=3 min', 'size=240')
        return path

    def call(self, *arguments):
        done = subprocess.run([self.recoup, *arguments], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def page(self, path):
        text = self.call('report', path, '-o', '-')
        self.assertEqual(Page(text).errors, [])
        return text

    def figure(self, path, name, *arguments):
        return self.call('report', path, '--figure', name, *arguments)

    def test_each_condition_has_its_own_line(self):
        path = self.sizes()
        axis = self.figure(path, 'axis', '--metric', 'bytes')
        for svg in self.figure(path, 'settings'), self.figure(path, 'pareto'), axis:
            self.assertEqual(legend(svg)[:3], ['size=60', 'size=240', 'size=960'])
        self.assertEqual(axis.count('<polyline'), 3)
        self.assertIn('<title>min-pause=0 s, size=240: 234 KiB', axis)
        self.assertIn('log scale', axis)

    def test_settings_that_change_only_requests(self):
        path = self.grow(3, 5, 'min-pause')
        sql(path, 'UPDATE run SET job_lost_work_ns = 1000000000 * seed, job_delay_ns = 0,'
                  ' io_faultless_event_store_bytes = 1000,'
                  ' io_faultless_server_requests = 100 * point_id')
        text = self.page(path)
        self.assertIn('The line joins the values of min-pause.', text)
        self.assertIn('Mean lost work against bytes and requests', text)

    def test_every_named_value_is_labelled(self):
        path = self.grow(5, 3, 'workers')
        sql(path, "UPDATE axis SET kind = 'text'")
        sql(path, "UPDATE axis_value SET text = 'a-long-name-' || text, value = NULL")
        sql(path, "UPDATE point SET label = replace(label, '=', '=a-long-name-')")
        for svg in self.figure(path, 'axis'), self.figure(path, 'settings'):
            self.assertEqual(len(re.findall(r'class="tick"[^>]*>a-long-name-\d<', svg)), 5)

    def test_figures_that_compare_stay_within_the_condition_of_the_scenario(self):
        path = self.sizes()
        svg = self.figure(path, 'difference')
        self.assertEqual(sorted(re.findall(r'<title>#(\d+)', svg)), ['5', '6'])
        self.assertRegex(notes(svg), r'^Condition: size=240\.')
        self.assertIn('The rings are those of size=240.', notes(self.figure(path, 'pareto')))
        svg = self.call('report', path, '--figure', 'curve')
        self.assertEqual((notes(svg), legend(svg)[0]), ('Condition: size=240.', 'Recommended'))
        self.assertIn('<figcaption><strong>Condition: size=240.</strong> Each', self.page(path))

    def test_each_condition_has_its_own_marks_and_front(self):
        path = self.sizes()
        self.assertEqual([row[0] for row in rows_of(self.page(path))],
                         ['0 s best', '30 s', '3 min current'] * 3)
        points = json.loads(self.call('report', path, '--format', 'json'))['points']
        self.assertEqual([point['front'] for point in points], [True] * 9)

    def test_json_compares_with_the_best_point_of_the_condition(self):
        data = json.loads(self.call('report', self.sizes(), '--format', 'json'))
        self.assertEqual(data['best'], 4)
        self.assertEqual([(c['condition'], c['best']) for c in data['conditions']],
                         [('size=60', 1), ('size=240', 4), ('size=960', 7)])
        self.assertEqual([p['lost_work_less_best_ns']['mean'] for p in data['points'][2::3]],
                         [n * 10**9 for n in (200, 800, 1400)])
        self.assertEqual(data['points'][8]['condition'], 'size=960')

    def test_the_report_has_every_line_of_recommend(self):
        path = self.sizes()
        screen = self.call('recommend', path)
        self.assertGreater(len(screen.splitlines()), 20)
        for report in Page(self.page(path)).text(), self.call('report', path, '--format', 'md'):
            self.assertEqual(missing_words(screen, report), [])

    def test_many_conditions(self):
        path = self.grow(150, 3, 'min-pause', 'workers')
        sql(path, BY_SIZE)
        databases.set_origin(path, 'min-pause=3 min', 'workers=13')
        text = self.page(path)
        svg = self.figure(path, 'axis')
        self.assertEqual(legend(svg), ['workers=%d' % n for n in (1, 13, 20, 30, 40, 50)])
        self.assertEqual(notes(svg), '6 of 50 conditions are drawn.')
        self.assertEqual(len(set(re.findall(r'<td>workers=(\d+)</td>', text))), 50)
        self.assertIn('mean over a range of workers',
                      notes(self.figure(path, 'axis', '--axis', 'workers')))
        svg = self.figure(path, 'settings')
        self.assertEqual(legend(svg), ['workers=%d' % n for n in (1, 13, 33, 50)])
        self.assertIn('4 of 50 conditions are drawn.', notes(svg))
        self.assertRegex(notes(self.figure(path, 'pareto')), r'^Condition: workers=13\.')

    def test_a_sample_of_conditions_is_averaged_openly(self):
        path = self.grow(50, 3, 'workers')
        sql(path, "INSERT INTO axis(id, sweep_id, n, name, path, kind, unit, role)"
                  " VALUES(2, 1, 1, 'slots', 'cluster.slots', 'count', '', 'condition')")
        sql(path, 'INSERT INTO axis_value SELECT id, 2, id * 7 % 53, id * 7 % 53 FROM point')
        svg = self.figure(path, 'axis', '--axis', 'workers')
        self.assertIn('Averaged over all values of slots.', notes(svg))
        self.assertNotIn('class="best"', self.call('report', path, '--figure', 'heat'))

    def test_only_conditions(self):
        path = self.grow(6, 5, 'size', 'slots')
        text = self.page(path)
        self.assertEqual(legend(self.figure(path, 'axis', '--axis', 'size')),
                         ['slots=2', 'slots=4'])
        self.assertEqual(legend(self.figure(path, 'axis', '--axis', 'slots')),
                         ['size=60', 'size=240', 'size=960'])
        self.assertIn('Each column varies one condition.', notes(self.figure(path, 'settings')))
        body = text[text.index('<body>'):text.index('<footer>')]
        outputs = [self.call('report', path, '--figure', name) for name in ('pareto', 'heat')]
        for output in body, *outputs:
            self.assertNotRegex(output, 'Recommended|Pareto front<|class="(best|tag)|Add to')
        self.assertNotRegex(self.call('report', path, '--format', 'md'),
                            r'Recommended|recommended setting|\| front')

    def test_a_condition_without_runs(self):
        path = self.sizes()
        sql(path, "DELETE FROM run WHERE point_id IN (SELECT id FROM point WHERE n / 3 = 1)")
        self.assertEqual(legend(self.figure(path, 'settings')), ['size=60', 'size=960'])
        self.assertEqual(json.loads(self.call('report', path, '--format', 'json'))['best'], 1)
        self.call('report', path, '--format', 'md')

    def test_names_of_conditions_stay_text(self):
        path = self.grow(18, 3, 'min-pause', 'size', 'slots')
        sql(path, "UPDATE axis SET name = ? || id WHERE role = 'condition'", HOSTILE)
        sql(path, 'UPDATE axis_value SET text = ? || text WHERE axis_id > 1', HOSTILE)
        for output in (self.page(path), self.call('report', path, '--format', 'md'),
                       *(self.figure(path, name) for name in ('settings', 'pareto', 'axis'))):
            self.assertNotRegex(output, '<b |[\x01\x7f]')


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=os.path.abspath)
    parser.add_argument('--source', required=True, type=os.path.abspath)
    known, rest = parser.parse_known_args()
    Conditions.recoup, Conditions.source = known.recoup, known.source
    unittest.main(argv=[sys.argv[0]] + rest)
