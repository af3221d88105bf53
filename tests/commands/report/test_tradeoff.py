#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Pareto front has only permitted points, and the trade-off chart shows it."""
import argparse
import contextlib
import json
import math
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

import databases

JOB = '''version: 1
name: job
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  high-availability.storageDir: hdfs:///ha
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 12, output: 16 mb, source: {connector: filesystem},
       duration: {uniform: {from: 30 s, to: 90 s}}}
    - {name: join, parallelism: 24, inputs: [{from: scan}],
       duration: {uniform: {from: 30 s, to: 90 s}}}
cluster: {workers: 2, slots: 2}
'''
GRID = '''replications: 12
axes:
  - {path: min-pause, values: [0 s, 10 s, 1 min, 3 min]}
  - {path: flush-interval, values: [1 s, 10 s]}
'''
# Too many points to check them all for known issues at once.
SAMPLE = '''replications: 2
sobol:
  points: 260
  axes:
    - {path: flush-interval, from: 100 ms, to: 60 s, log: true}
    - {path: min-pause, from: 1 s, to: 10 min}
'''


def elements(svg, *classes):
    return [element for element in xml.etree.ElementTree.fromstring(svg)
            if set(classes) <= set(element.get('class', '').split())]


def words(svg, *classes):
    return [element.text for element in elements(svg, *classes)]


def places(svg, coordinate):
    """A coordinate of each permitted point in the first panel, in the order of the points."""
    found = {}
    for element in xml.etree.ElementTree.fromstring(svg).findall('{*}circle[{*}title]'):
        found.setdefault(int(element[0].text.split()[0][1:]), float(element.get(coordinate)))
    return [found[number] for number in sorted(found)]


def centre(marker):
    if marker.get('points') is None:
        return float(marker.get('cx')), float(marker.get('cy'))
    corners = [[float(n) for n in corner.split(',')] for corner in marker.get('points').split()]
    return tuple(sum(values) / len(corners) for values in zip(*corners, strict=True))


class Tradeoff(unittest.TestCase):
    recoup = None
    source = None

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / 'job.yaml').write_text(JOB)
        cls.grid = cls.sweep('grid', GRID)

    @classmethod
    def call(cls, *arguments):
        return subprocess.run([cls.recoup, *arguments], cwd=cls.folder, check=True,
                              capture_output=True, encoding='utf-8').stdout

    @classmethod
    def sweep(cls, name, body):
        (cls.folder / f'{name}.yaml').write_text(
            f'version: 1\nname: {name}\nscenario: job.yaml\nfailure: crash\n{body}')
        cls.call('sweep', f'{name}.yaml')
        return cls.folder / f'{name}.db'

    def grown(self, assignments):
        """Four points, whose runs have these SQL assignments. `n` counts the points from 0."""
        path = self.folder / f'{self.id()}.db'
        databases.single_run(self.recoup, self.source / 'scenarios/ideal/trim.yaml', path)
        databases.grow(path, 4, 12, ('flush-interval',))
        self.change(path, f'UPDATE run SET {assignments} FROM point WHERE point.id = point_id')
        return path

    def change(self, path, sql):
        with contextlib.closing(sqlite3.connect(path)) as connection, connection:
            connection.execute(sql)

    def points(self, path):
        return json.loads(self.call('report', path, '--format', 'json'))['points']

    def chart(self, path, figure='pareto'):
        return self.call('report', path, '--figure', figure)

    def test_points_with_known_issues_are_neither_on_nor_near_the_front(self):
        points = self.points(self.grid)
        self.assertTrue(any(point['front'] for point in points))
        for point in points:
            if point['front'] or point['near_front']:
                self.assertNotRegex(point['point'], 'min-pause=0 s|flush-interval=10 s')

    def test_the_fronts_of_a_large_sample_are_checked(self):
        svg = self.chart(self.sweep('sample', SAMPLE))
        titles = [title.text for marker in elements(svg, 'optimal') for title in marker]
        self.assertGreater(len(titles), 1)
        for title in titles:
            self.assertRegex(title, r'flush-interval=(\d+ ms|1 s)')
        self.assertEqual(elements(svg, 'line'), [])

    def test_a_shared_failure_does_not_empty_the_front(self):
        path = self.grown("state = iif(seed = 1, 'FAILED', state)")
        self.assertEqual([point['front'] for point in self.points(path)], [True] * 4)

    def test_a_grid_has_labelled_lines_and_names_its_exclusions(self):
        svg = self.chart(self.grid)
        self.assertLessEqual({'flush-interval=1 s', 'flush-interval=10 s', 'ruled out: ZERO-PAUSE',
                              'ruled out: FLUSH-LONG'}, set(words(svg, 'legend')))
        self.assertIn('Each line joins the values of min-pause.', words(svg, 'note'))
        self.assertLessEqual({'0 s', '1 min', '3 min'}, set(words(svg, 'value')))
        self.assertRegex(svg, '(?s)>bytes without a failure.*>requests without a failure')
        self.assertNotIn('>bytes', self.chart(self.grid, 'requests'))

    def test_ruled_out_points_do_not_disturb_the_permitted_ones(self):
        svg = self.chart(self.grid)
        excluded, *permitted = ([centre(marker) for marker in elements(svg, kind) if len(marker)]
                                for kind in ('excluded', 'optimal', 'dim'))
        self.assertIn(len(excluded), range(1, 2 * 5), 'some of them touch a permitted one')
        distances = [math.dist(a, b) for a in excluded for kind in permitted for b in kind]
        self.assertGreater(min(distances), 10)
        self.assertEqual({line.get('class') for line in elements(svg, 'dashed')},
                         {'flat line dashed'})
        self.assertEqual(elements(svg, 'interval'), [])

    def test_the_delay_is_shown_if_only_it_differs(self):
        svg = self.chart(self.grown('job_lost_work_ns = 1000000000 * seed,'
                                    ' job_delay_ns = 20000000000 * (n + 1)'))
        self.assertIn('delay per run', words(svg, 'name'))
        self.assertEqual(len(set(places(svg, 'cy'))), 4)
        self.assertNotIn('Pareto front', words(svg, 'legend'))

    def test_a_scale_of_zeros_has_round_ticks(self):
        ticks = words(self.chart(self.grid, 'price'), 'tick')
        self.assertEqual([tick for tick in ticks if 'USD' in tick][:2], ['0 USD', '0.002 USD'])
        svg = self.chart(self.grown('job_lost_work_ns = 1000000000 * seed'), 'difference')
        self.assertIn('0.2 slot-h', words(svg, 'tick'))

    def test_equal_rows_are_merged_and_the_baseline_is_named(self):
        path = self.grown('job_lost_work_ns = 1000000000 * (seed + 50 * (n > 0))')
        self.change(path, 'UPDATE lost_work SET ns = job_lost_work_ns FROM run'
                          ' WHERE run.id = run_id')
        first, merged = 'flush-interval=100 ms', 'flush-interval=1 s (and 2 equal)'
        for figure, rows in (('difference', [merged]), ('outage', [f'{first} (and 3 equal)']),
                             ('causes', [first, merged])):
            self.assertEqual([word for word in words(self.chart(path, figure), 'tick')
                              if word.startswith('flush')], rows)
        self.assertIn(first, self.chart(path, 'difference'))

    def test_the_outage_omits_hung_runs(self):
        path = self.grown("state = iif(seed = (SELECT min(seed) FROM run), 'TIMEOUT', state)")
        before = self.chart(path, 'outage')
        self.change(path, "UPDATE failover SET redeploy_ns = 1e14, outage_ns = outage_ns + 1e14"
                          " - redeploy_ns WHERE run_id IN"
                          " (SELECT id FROM run WHERE state = 'TIMEOUT')")
        self.assertEqual(self.chart(path, 'outage'), before)

    def test_the_outage_explains_a_row_without_a_bar(self):
        path = self.grown("state = iif(n = 0, 'TIMEOUT', state)")
        self.assertEqual(words(self.chart(path, 'outage'), 'note'),
                         ['no failover in a finished run'])

    def test_a_small_difference_looks_small(self):
        x = places(self.chart(self.grown('io_faultless_event_store_bytes = 1000 - n')), 'cx')
        self.assertLess(max(x) - min(x), 2)

    def test_extreme_values_lie_beyond_a_break(self):
        svg = self.chart(self.grown(
            'io_faultless_event_store_bytes = 1024 * iif(n = 0, 900, 5 - n),'
            ' job_lost_work_ns = 3600000000000 * iif(n = 3, 700, 2 + n)'))
        x, y = places(svg, 'cx'), places(svg, 'cy')
        self.assertGreater(min(x[n] - x[n + 1] for n in range(3)), 30)
        self.assertGreater(min(y[n] - y[n + 1] for n in range(3)), 30)
        self.assertLessEqual({'900 KiB', '700 slot-h'}, set(words(svg, 'tick')))

    def test_a_point_that_fails_is_ruled_out(self):
        path = self.grown('job_delay_ns = 0')
        self.change(path, "UPDATE run SET state = 'FAILED' WHERE point_id = 4")
        svg = self.chart(path)
        self.assertEqual(len(elements(svg, 'excluded')), 2 + 1, 'two panels and the legend')
        self.assertIn('ruled out: more runs end badly', words(svg, 'legend'))

    def test_without_a_recommendation_no_point_has_that_label(self):
        svg = self.chart(self.sweep('flagged', GRID.replace('[1 s, 10 s]', '[5 s, 10 s]')))
        self.assertNotRegex(svg, 'Recommended|class="ring chosen"|>Pareto front<')

    def test_a_chart_of_one_moment_says_so(self):
        path = self.grown('job_delay_ns = 0')
        self.change(path, "UPDATE point SET scenario ="
                          " replace(scenario, '{uniform: {from: 0%, to: 100%}}', '9 s')")
        svg = self.chart(path)
        self.assertIn('Every run has its failure at 9 s', svg)
        self.assertNotIn('Recommended', svg)

    def test_custom_properties_are_hidden_from_simple_renderers(self):
        plain, _, conditional = self.chart(self.grid).partition('@supports')
        self.assertNotIn('var(', plain)
        self.assertIn('prefers-color-scheme', conditional)

    def assert_renders_plain_rules(self, *command):
        """The rules for browsers change no pixel, and the plain rules do."""
        if shutil.which(command[0]) is None:
            self.skipTest(f'{command[0]} is not installed')
        svg = self.chart(self.grid)
        whole, plain, bare = (
            subprocess.run(command, input=text.encode(), check=True, capture_output=True).stdout
            for text in (svg, re.sub('@supports[^<]*', '', svg),
                         re.sub('<style>[^<]*', '<style>', svg)))
        self.assertTrue(whole == plain != bare)

    def test_librsvg(self):
        self.assert_renders_plain_rules('rsvg-convert')

    def test_resvg(self):
        self.assert_renders_plain_rules('resvg', '-', '-c')


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=pathlib.Path)
    parser.add_argument('--source', required=True, type=pathlib.Path)
    known, rest = parser.parse_known_args()
    Tradeoff.recoup = known.recoup.resolve()
    Tradeoff.source = known.source.resolve()
    unittest.main(argv=[sys.argv[0]] + rest, verbosity=2)
