#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`recoup report` as a user calls it: pages, tables, figures, data, and what it refuses."""
import argparse
import contextlib
import csv
import glob
import gzip
import html.parser
import io
import json
import lzma
import os
import re
import shlex
import shutil
import signal
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

import databases

VOID = {'meta', 'input', 'br', 'link', 'img', 'hr'}
HOSTILE = '</script><b onx="1">&amp;\'"\x01\x7f\n]]> | `x` \u202e'
SPARSE_JOB = '''version: 1
name: sparse
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 h
  high-availability.storageDir: hdfs:///ha
job:
  stages:
    - {name: scan, parallelism: 24, output: 16 mb, source: {connector: filesystem},
       duration: {uniform: {from: 1 min, to: 3 min}}}
    - {name: join, parallelism: 24, inputs: [{from: scan}],
       duration: {uniform: {from: 1 min, to: 3 min}}}
cluster: {workers: 2, slots: 2}
faults: [{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}]
'''
SPARSE_SWEEP = '''version: 1
name: sparse
scenario: sparse-job.yaml
tune: true
fixes:
  config.cluster.registration.initial-timeout: 10 s
  config.taskmanager.registration.timeout: 1 d
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [0 s, 3 min, 1 h]}
  - {path: config.job-event.store.write-buffer.flush-interval, values: [100 ms, 1 s, 10 min]}
where: min-pause == 1 h or flush-interval == 1 s
replications: 20
random-numbers: stratified
'''


def content(path):
    with open(path, 'rb') as stream:
        return stream.read()


def rows_of(page):
    """The cells of each point in the table of all rows."""
    details = page[page.index('id="details"'):].partition('</details>')[0]
    rows = [re.findall(r'<td[^>]*>([^<]*)', row) for row in re.findall(r'<tr>.*', details)]
    return [row for row in rows if row]


def missing_words(screen, report):
    """The lines of a screen that a report lacks. Table headings have their units elsewhere."""
    screen = re.sub(r'(?m)^.*  Failed  .*\n.*\n', '', screen)
    letters = re.sub(r'\W', '', html.unescape(report))
    return [line for line in screen.splitlines() if re.sub(r'\W', '', line) not in letters]


class Page(html.parser.HTMLParser):
    """Checks that elements nest, and collects what tests ask for."""

    def __init__(self, text):
        super().__init__(convert_charrefs=True)
        self.stack, self.errors, self.ids, self.tags = [], [], [], []
        self.words, self.attributes = [], []
        self.feed(text)
        self.close()
        if self.stack:
            self.errors.append('not closed: %s' % self.stack)

    def handle_starttag(self, tag, attributes):
        self.tags.append(tag)
        self.attributes += [(tag, name, value) for name, value in attributes]
        self.ids += [value for name, value in attributes if name == 'id']
        if tag not in VOID:
            self.stack.append(tag)

    def handle_startendtag(self, tag, attributes):
        self.tags.append(tag)
        self.attributes += [(tag, name, value) for name, value in attributes]

    def handle_endtag(self, tag):
        if not self.stack or self.stack.pop() != tag:
            self.errors.append('</%s> at %s' % (tag, self.getpos()))

    def handle_data(self, data):
        if not self.stack or self.stack[-1] not in ('script', 'style'):
            self.words.append(data)

    def text(self):
        return ' '.join(self.words)


class Report(unittest.TestCase):
    recoup = None
    source = None

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.scenario = os.path.join(cls.source, 'scenarios', 'ideal', 'trim.yaml')
        cls.one = databases.single_run(cls.recoup, cls.scenario,
                                       os.path.join(cls.folder, 'one.db'))

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder)

    def call(self, *arguments):
        return subprocess.run([self.recoup, *arguments], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, cwd=self.folder)

    def copy(self, name):
        path = os.path.join(self.folder, name)
        shutil.copyfile(self.one, path)
        return path

    def grown(self, file, points, seeds, axes=(), **rest):
        path = self.copy(file)
        databases.grow(path, points, seeds, axes, **rest)
        return path

    def change(self, path, sql):
        connection = sqlite3.connect(path)
        connection.execute(sql)
        connection.commit()
        connection.close()

    def page(self, path, *arguments):
        result = self.call('report', path, *arguments)
        self.assertEqual((result.returncode, result.stdout), (0, b''), result.stderr)
        target = re.sub(r'\.db$', '.html', path)
        with open(target, encoding='utf-8', newline='') as stream:
            text = stream.read()
        page = Page(text)
        self.assertEqual(page.errors, [])
        self.assertEqual(len(page.ids), len(set(page.ids)), 'ids are unique')
        for _, name, value in page.attributes:
            if name == 'href' or name == 'for':
                self.assertIn(value.lstrip('#'), page.ids)
            self.assertNotIn(name, ('src', 'srcset', 'data', 'action'))
            self.assertFalse(name.startswith('on'), name)
        self.assertNotRegex(text, r'<(link|img|iframe|object|embed)\b|@import|url\(')
        self.assertIn("default-src 'none'", text)
        return page, text

    def refuse(self, code, message, *arguments):
        result = self.call('report', *arguments)
        self.assertEqual((result.returncode, result.stdout), (code, b''), result.stderr)
        self.assertIn(message, result.stderr.decode())
        return result.stderr.decode()

    def test_signal_leaves_no_file(self):
        # Blocked when the program starts, it strikes as soon as the program watches for it.
        path = self.copy('hangup.db')
        for number in (signal.SIGHUP, signal.SIGTERM):
            def pending(number=number):
                signal.signal(number, signal.SIG_DFL)
                signal.pthread_sigmask(signal.SIG_BLOCK, [number])
                os.kill(os.getpid(), number)
            target = os.path.join(self.folder, 'hangup.html')
            result = subprocess.run([self.recoup, 'report', path, '-o', target],
                                    preexec_fn=pending, check=False, capture_output=True)
            self.assertEqual((result.returncode, result.stdout), (143, b''), result.stderr)
            left = [name for name in os.listdir(self.folder) if name.startswith('hangup.html')]
            self.assertEqual(left, [])

    # --- the page -------------------------------------------------------------------------------

    def test_one_run(self):
        page, _ = self.page(self.copy('single.db'))
        self.assertIn('Mean per run', page.text())
        self.assertIn('--seed 1', page.text())

    def test_a_run_is_repeated_by_the_file_it_came_from(self):
        path = os.path.join(self.folder, 'repeat.db')
        self.call('run', self.scenario, '--set', 'cluster.workers=3', '--seed', '4', '--db', path)
        told = self.call('report', path, '--format', 'md', '-o', '-').stdout.decode()
        command = 'run %s --set cluster.workers=3 --seed 4' % shlex.quote(self.scenario)
        self.assertIn(command + '\n', told)
        self.assertIn(self.call(*shlex.split(command)).returncode, (0, 1))

    # A file without `name` has its base's: only the file tells two such from each other.
    def test_files_that_share_a_name_are_told_apart(self):
        path = os.path.join(self.folder, 'shared.db')
        site = ('version: 1\nname: site\nprofile: hardened\ncluster: {workers: 2, slots: 2}\n'
                'job: {stages: [{name: work, parallelism: 30, duration: 1 s}]}\n')
        for name, text in (('site', site),
                           ('four', 'version: 1\nbase: site.yaml\ncluster: {slots: 4}\n'),
                           ('six', 'version: 1\nbase: site.yaml\ncluster: {slots: 6}\n')):
            with open(os.path.join(self.folder, name + '.yaml'), 'w', encoding='utf-8') as stream:
                stream.write(text)
        self.call('run', 'four.yaml', '--db', path)
        self.call('run', 'six.yaml', '--db', path)
        self.call('run', 'six.yaml', '--set', 'cluster.slots=1', '--db', path)
        told = self.call('report', path, '--format', 'md', '-o', '-').stdout.decode()
        for label in 'site: four.yaml', 'site: six.yaml', 'site: cluster.slots=1':
            self.assertIn(label, told)
        told = self.call('recommend', path, '--minimize', 'makespan').stdout.decode()
        self.assertIn('not recommended: six.yaml\n', told)

    def test_every_size_is_a_sound_page(self):
        for points, seeds, axes in ((1, 5, ()), (2, 3, ('min-pause',)), (3, 2, ('min-pause',)),
                                    (12, 4, ('min-pause', 'flush-interval')),
                                    (24, 3, ('min-pause', 'flush-interval', 'store')),
                                    (500, 2, ())):
            with self.subTest(points=points):
                path = self.grown('size%d.db' % points, points, seeds, axes)
                page, text = self.page(path)
                # The details list at most 400 rows.
                self.assertIn(len(rows_of(text)), (points, 400, 401))
                if points > 40:
                    self.assertIn('distinct results: the 20 lowest and 20 highest', page.text())
                self.assertEqual('two options with the largest effect' in page.text(),
                                 len(axes) > 1)

    def test_same_database_same_bytes(self):
        path = self.grown('bytes.db', 12, 5, ('min-pause', 'flush-interval'))
        _, first = self.page(path)
        before = content(path)
        _, second = self.page(path)
        self.assertEqual(first, second)
        self.assertEqual(before, content(path), 'the database is only read')
        moved = os.path.join(self.folder, 'elsewhere')
        os.mkdir(moved)
        shutil.copyfile(path, os.path.join(moved, 'bytes.db'))
        _, third = self.page(os.path.join(moved, 'bytes.db'))
        self.assertEqual(first, third, 'wherever it is')

    def test_numbers_are_those_of_the_database(self):
        path = self.grown('numbers.db', 3, 7, ('min-pause',))
        connection = sqlite3.connect(path)
        means = connection.execute('SELECT avg(job_lost_work_ns), avg(io_event_store_bytes) FROM'
                                   ' run GROUP BY point_id').fetchall()
        connection.close()
        _, text = self.page(path)
        for (lost, size), row in zip(sorted(means), rows_of(text), strict=True):
            self.assertAlmostEqual(float(row[2]), lost / 1e9, delta=0.051)
            self.assertAlmostEqual(float(row[5].removesuffix(' KiB')), size / 1024, delta=0.51)

    def test_hostile_names(self):
        path = self.grown('hostile.db', 12, 3, ('min-pause', 'flush-interval'), about=HOSTILE,
                          name=HOSTILE)
        connection = sqlite3.connect(path)
        connection.execute('UPDATE point SET label = ? || id, profile = ?', (HOSTILE, HOSTILE))
        connection.execute('UPDATE axis SET name = ? || id, path = ?', (HOSTILE, HOSTILE))
        connection.execute('UPDATE axis_value SET text = ? || text', (HOSTILE,))
        connection.commit()
        connection.close()
        page, text = self.page(path)
        self.assertNotIn('<b ', text)
        self.assertNotIn('onx="1"', text)
        self.assertFalse(set(text) & set('\x01\x7f'))
        self.assertIn(HOSTILE[:20], page.text())
        for figure in ('settings', 'pareto', 'axis', 'heat', 'causes', 'outage', 'curve'):
            svg = self.call('report', path, '--format', 'svg', '--figure', figure)
            self.assertEqual(svg.returncode, 0, svg.stderr)
            xml.etree.ElementTree.fromstring(svg.stdout)
        markdown = self.call('report', path, '--format', 'md').stdout.decode()
        self.assertNotIn('<b', re.sub(r'(?ms)^(`{3,})$.*?^\1$', '', markdown))

    def test_what_went_wrong_stands_beside_the_numbers(self):
        path = self.grown('trouble.db', 2, 12, ('min-pause',))
        connection = sqlite3.connect(path)
        connection.execute("UPDATE run SET state = 'TIMEOUT' WHERE id = 1")
        connection.execute("UPDATE run SET state = 'FAILED', findings_total = 1 WHERE id = 13")
        connection.execute("INSERT INTO finding VALUES(13, 0, 'R2', NULL, 5, 6, '', NULL)")
        for n, state in enumerate(('planned', 'crashed', 'crashed', 'timeout', 'differs')):
            databases.insert(connection, 'plan', {
                'run_key': state + str(n), 'point_id': 1, 'seed': n, 'replication': 100 + n,
                'state': state})
        connection.commit()
        connection.close()
        _, text = self.page(path)
        for words in ('1 of 12 runs hung', '1 runs violated an invariant',
                      '2 planned runs have no result: crashed', 'gave a different result'):
            self.assertIn(words, Page(text.partition('<details')[0]).text())
        self.assertEqual([row[1] for row in rows_of(text)], ['1/12', '1/12'])

    def test_a_clearly_worse_point_is_not_near_the_front(self):
        path = self.grown('near.db', 3, 12, ('min-pause',))
        # All write about as much. The second loses about as much as the first, the third far more.
        self.change(path, 'UPDATE run SET io_faultless_event_store_bytes = 100000 +'
                          ' (point_id < 3) *'
                          ' (seed % 2 * 1001 - 500), job_lost_work_ns = 1000000000 * (100 + seed +'
                          ' (point_id = 2) * (seed % 2 * 21 - 10) + (point_id = 1) * 500)')
        points = json.loads(self.call('report', path, '--format', 'json').stdout)['points']
        self.assertEqual([(p['front'], p['near_front']) for p in points],
                         [(True, False), (False, True), (False, False)])

    def test_options_without_an_effect_get_no_lines_in_the_tradeoff_chart(self):
        path = self.grown('effect.db', 12, 5, ('min-pause', 'flush-interval'))
        self.change(path, 'UPDATE run SET job_delay_ns = 0, io_faultless_event_store_bytes = 1000,'
                          ' job_lost_work_ns = 1000000000 * (seed + 10 * ((12 - point_id) % 3))')
        _, text = self.page(path)
        self.assertIn('The line joins the values of min-pause.', text)

    def test_a_tuning_sweep(self):
        with open(os.path.join(self.folder, 'tuned.yaml'), 'w') as stream:
            stream.write('version: 1\nname: tuned\nprofile: flink-1.20\npreset: kubernetes\n'
                         'config: {execution.batch.job-recovery.enabled: true,'
                         ' high-availability.storageDir: "hdfs:///ha"}\njob:\n  stages:\n'
                         '    - {name: scan, parallelism: 24, output: 16 mb,'
                         ' source: {connector: filesystem},'
                         ' duration: {uniform: {from: 1 min, to: 3 min}}}\n'
                         '    - {name: join, parallelism: 24, inputs: [{from: scan}],'
                         ' duration: {uniform: {from: 1 min, to: 3 min}}}\n'
                         'cluster: {workers: 2, slots: 2}\n')
        path = os.path.join(self.folder, 'tuned.db')
        self.assertEqual(self.call('sweep', 'tuned.yaml', '--db', path).returncode, 0)
        page, text = self.page(path)
        words = ' '.join(page.text().split())
        screen = ' '.join(self.call('recommend', path).stdout.decode().split())
        self.assertIn('Recoup report ' + screen.split('. ')[0], words)
        self.assert_agrees_with_recommend(path)
        chart = self.call('report', path, '--figure', 'pareto').stdout.decode()
        self.assertRegex(chart, 'As written: [^<]*min-pause=3 min')
        self.assertIn('Recommended, with fixes: ', chart)
        self.assertIn('>ruled out: lacks the fixes<', chart)
        self.assertNotRegex(text, r'heading"[^>]*>fixes<')

    def stored(self, release):
        """Unpacks the default sweep that a release stored."""
        path = os.path.join(self.folder, 'tuned-%s.db' % release)
        packed, = glob.glob('%s/tests/compatibility/release-%s/tuned.db.*' % (self.source, release))
        with open(path, 'wb') as stream:
            stream.write((gzip if packed.endswith('.gz') else lzma).decompress(content(packed)))
        return path

    def heat(self, path, *arguments):
        """The titles of a heat map's cells, and all its words."""
        result = self.call('report', path, '--figure', 'heat', *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        svg = result.stdout.decode()
        return re.findall(r' cell"[^>]*><title>([^<]*)', svg), Page(svg).text()

    def test_duplicate_rows_have_a_remedy_and_a_result_before_the_charts(self):
        self.call('advise', f'{self.source}/docs/examples/orders.yaml', '--runs=4', '--db=sink.db',
                  '--set=job.stages.2.sink=kafka', '--vary=min-pause=10s')
        _, text = self.page(os.path.join(self.folder, 'sink.db'))
        self.assertRegex(text.partition('<figure>')[0],
                         '(?s)<b>Remedy:</b>.*--accept SINK-TWICE\n</pre>.*<b>Result:</b>')

    def test_equal_figures_have_no_different_costs(self):
        self.call('sweep', f'{self.source}/docs/examples/daily.yaml', '--runs=10', '--db=steps.db')
        screen = self.call('recommend', 'steps.db', '--verbose').stdout.decode()
        # The buffer is chosen before the pause, whose step then finds a cheaper row.
        self.assertRegex(screen, r'(?m)^  3 min current .* costs-more$')
        self.assertRegex(screen,
                         r'(?m)^buffer-size\n.*\n  1 mb current .* best\n.* equally-good$')

    def test_heat_map_of_stored_default_sweeps(self):
        for release, n, note in (('0.3.0', 18, 'fixes=applied'),
                                 ('0.5.0', 10, '18 of 28 cells are empty')):
            with self.subTest(release):
                cells, words = self.heat(self.stored(release))
                self.assertEqual(len(cells), n)
                self.assertTrue(all('min-pause' in c and 'flush-interval' in c for c in cells))
                self.assertIn(note, words)
                self.assertEqual(words.count('slot-h'), 2 * n + 2, 'as tooltip and as text')

    def test_heat_map_of_equal_values_has_one_shade(self):
        path = self.stored('0.5.0')
        with contextlib.closing(sqlite3.connect(path)) as connection, connection:
            connection.execute('UPDATE run SET job_lost_work_ns = 1000000000000 + point_id')
        svg = self.call('report', path, '--figure', 'heat').stdout.decode()
        self.assertEqual(set(re.findall(r'"(h\d) cell"', svg)), {'h0'})

    def test_heat_map_of_varied_options(self):
        path = os.path.join(self.folder, 'varied.db')
        self.call('sweep', self.source + '/tests/compatibility/release-0.5.0/tuned.yaml', '--vary',
                  'min-pause=10s,3min', '--vary', 'flush-interval=100ms,1s', '--runs', '2',
                  '--db', path)
        for arguments in (), ('--axis', 'min-pause'), ('--axis', 'flush-interval'):
            cells, words = self.heat(path, *arguments)
            self.assertEqual(len(cells), 4)
            self.assertNotIn('empty', words)
            self.assertIn('Simulated with fixes=applied', words)

    def test_a_sweep_of_an_earlier_rule_has_its_rows_and_no_options(self):
        page, text = self.page(self.stored('0.3.0'))
        self.assertIn('an earlier rule decided this sweep', page.text())
        self.assertIn('These results come from model version', page.text())
        self.assertGreater(len(rows_of(text)), 17)
        for code in re.findall(r'<pre class="paste">([^<]*)', text):
            self.assertRegex(code, r'^\S*recoup (advise|run) ')

    def test_each_curve_of_a_sparse_sweep_follows_its_longest_line(self):
        with open(os.path.join(self.folder, 'sparse-job.yaml'), 'w') as stream:
            stream.write(SPARSE_JOB)
        with open(os.path.join(self.folder, 'sparse.yaml'), 'w') as stream:
            stream.write(SPARSE_SWEEP)
        path = os.path.join(self.folder, 'sparse.db')
        self.assertEqual(self.call('sweep', 'sparse.yaml', '--db', path).returncode, 0)
        page, text = self.page(path)
        for axis, held in ('min-pause', 'flush-interval=1 s'), ('flush-interval', 'min-pause=1 h'):
            chart = self.call('report', path, '--figure', 'axis', '--axis', axis).stdout.decode()
            curves = re.findall(r'<polyline class="s\d+ line" points="([^"]*)"', chart)
            self.assertEqual([len(points.split()) for points in curves], [3])
            self.assertIn('Simulated with ' + held, chart)
        chart = self.call('report', path, '--figure', 'settings').stdout.decode()
        self.assertEqual(chart.count('. Lost work: '), 3 + 3)
        self.assertIn('The column flush-interval has min-pause=1 h instead.', chart)
        self.assertNotIn('two options with the largest effect', text)
        cells, words = self.heat(path)
        self.assertEqual(len(cells), 5)
        self.assertIn('4 of 9 cells are empty', words)

    def assert_agrees_with_recommend(self, path):
        """Every line of the terminal's answer is in the page and in the Markdown."""
        screen = self.call('recommend', path).stdout.decode()
        self.assertGreater(len(screen.splitlines()), 10)
        markdown = self.call('report', path, '--format', 'md').stdout.decode()
        for report in self.page(path)[0].text(), markdown:
            self.assertEqual(missing_words(screen, report), [])

    def test_little_io_of_jobs_that_never_end_is_no_bargain(self):
        path = self.grown('unfinished.db', 2, 12, ('min-pause',))
        connection = sqlite3.connect(path)
        connection.execute("UPDATE run SET state = 'TIMEOUT', io_faultless_event_store_bytes = 0,"
                           " job_lost_work_ns = job_lost_work_ns + 1000000000000"
                           " WHERE point_id = 2")
        connection.commit()
        connection.close()
        self.assertEqual([row[:2] for row in rows_of(self.page(path)[1])],
                         [['0 s avoid', '12/12'], ['30 s best', '0/12']])
        points = json.loads(self.call('report', path, '--format', 'json').stdout)['points']
        self.assertEqual([point['front'] for point in points], [False, True])

    def test_only_a_failure_of_its_own_takes_a_point_off_the_front(self):
        path = self.grown('front.db', 12, 5, ('min-pause', 'flush-interval'))
        connection = sqlite3.connect(path)
        best = json.loads(self.call('report', path, '--format', 'json').stdout)['best']
        ids = [row[0] for row in connection.execute('SELECT id FROM point ORDER BY n, id')]
        for state, where in (('FAILED', 'point_id = %d' % ids[best - 1]), ('FAILED', 'true')):
            connection.execute("UPDATE run SET state = '%s' WHERE seed ="
                               " (SELECT min(seed) FROM run) AND %s" % (state, where))
            connection.commit()
            data = json.loads(self.call('report', path, '--format', 'json').stdout)
            front = {ids[p['number'] - 1] for p in data['points'] if p['front']}
            self.assertEqual(ids[best - 1] in front, where == 'true', 'a shared failure is no bar')
        connection.close()

    def test_the_words_are_those_of_recommend(self):
        path = self.grown('paste.db', 12, 30, ('min-pause', 'flush-interval'))
        self.assert_agrees_with_recommend(path)

    # --- other formats --------------------------------------------------------------------------

    def test_markdown(self):
        path = self.grown('md.db', 12, 5, ('min-pause', 'flush-interval'))
        result = self.call('report', path, '--format', 'md')
        text = result.stdout.decode()
        self.assertEqual(result.returncode, 0)
        self.assertTrue(text.startswith('### grown\n'))
        self.assertEqual(len(set(re.findall(r'\n\| (\d+ \w+, \d+ \w+).*\| 0/5 ', text))), 12)
        for _ in range(2):  # a report replaces a report
            result = self.call('report', path, '--format', 'md', '-o', 'r.md')
            self.assertEqual(result.returncode, 0, result.stderr)

    def test_figures(self):
        path = self.grown('svg.db', 12, 5, ('min-pause', 'flush-interval'))
        for figure in ('settings', 'pareto', 'axis', 'heat', 'causes', 'outage', 'curve'):
            result = self.call('report', path, '--format', 'svg', '--figure', figure)
            self.assertEqual(result.returncode, 0, result.stderr)
            root = xml.etree.ElementTree.fromstring(result.stdout)
            self.assertTrue(root.tag.endswith('svg'))
            self.assertTrue(root.get('aria-label'))
            width = float(root.get('width'))
            for element in root.iter():
                for name in ('x', 'x1', 'x2', 'cx'):
                    if element.get(name):
                        self.assertTrue(-11 <= float(element.get(name)) <= width + 1, figure)
        for figure in ('requests', 'difference', 'curve'):
            result = self.call('report', path, '--format', 'svg', '--figure', figure)
            self.assertEqual(result.returncode, 0, result.stderr)
        result = self.call('report', path, '--format', 'svg', '--figure', 'axis', '--axis',
                           'flush-interval', '--metric', 'bytes')
        self.assertIn(b'bytes written', result.stdout)
        self.assertIn(b'flush-interval', result.stdout)
        self.refuse(2, "no axis 'flush-intervall'; did you mean 'flush-interval'", path,
                    '--format', 'svg', '--figure', 'axis', '--axis', 'flush-intervall')
        self.refuse(2, 'needs two axes', self.grown('flat.db', 3, 2, ('min-pause',)), '--format',
                    'svg', '--figure', 'heat')

    def test_differences_and_front(self):
        path = self.grown('pairs.db', 12, 8, ('min-pause', 'flush-interval'))
        data = json.loads(self.call('report', path, '--format', 'json').stdout)
        lost, size = {}, {}
        for run in data['runs']:
            lost.setdefault(run['point'], {})[run['seed']] = run['job_lost_work_ns']
            size.setdefault(run['point'], []).append(run['io_event_store_bytes'])
        means = {p: (statistics.mean(lost[p].values()), statistics.mean(size[p])) for p in lost}
        self.assertEqual(data['best'], min(means, key=means.get))
        t_7 = 2.3646242510  # Student's t, 7 degrees of freedom, 97.5 %
        for point in data['points']:
            p = point['number']
            dominated = any(a <= means[p][0] and b <= means[p][1] and (a, b) != means[p]
                            for a, b in means.values())
            self.assertEqual(point['front'], not dominated)
            if p == data['best']:
                continue
            pairs = [lost[p][seed] - lost[data['best']][seed] for seed in lost[p]]
            half = t_7 * statistics.stdev(pairs) / len(pairs) ** 0.5
            found = point['lost_work_less_best_ns']
            self.assertEqual(found['n'], 8)
            self.assertAlmostEqual(found['mean'], statistics.mean(pairs), delta=2)
            self.assertAlmostEqual(found['interval_95'][1], statistics.mean(pairs) + half,
                                   delta=2 + 1e-6 * half)

    def test_a_real_sweep(self):
        sweep = os.path.join(self.folder, 'sweep.yaml')
        with open(sweep, 'w') as stream:
            stream.write('version: 1\nname: small\nabout: A small one.\nscenario: x/../%s\n'
                         'axes:\n'
                         '  - {path: config.execution.batch.job-recovery.snapshot.min-pause,'
                         ' values: [0 s, 2500 ms]}\n'
                         '  - path: faults\n    name: crash\n    values:\n'
                         '      - {label: late, value: [{at: {uniform: {from: 60%%, to: 90%%}},'
                         ' kill: master}]}\nreplications: 12\n'
                         % 'job.yaml')
        os.mkdir(os.path.join(self.folder, 'x'))
        with open(os.path.join(self.folder, 'job.yaml'), 'w') as stream:
            stream.write('version: 1\nbase: %s\nname: job\nabout: A job.\n'
                         'config: {execution.batch.job-recovery.enabled: true}\n'
                         'faults:\n  - {at: 50%%, kill: master}\n'
                         % os.path.join(self.source, 'scenarios', 'tpcds', 'q72-base.yaml'))
        path = os.path.join(self.folder, 'real.db')
        self.assertIn(self.call('sweep', 'sweep.yaml', '--db', path).returncode, (0, 1))
        page, text = self.page(path)
        self.assertIn('simulated again with seed', page.text())
        self.assertIn('class="lost"', text)
        self.assertIn('--set', page.text())
        self.assertIn('min-pause=2.5 s', page.text())
        self.assertIn("min-pause=2500 ms'", page.text())
        self.assertNotIn('2.5s', page.text())
        self.assertIn('recoup run job.yaml --set', page.text())  # not x/../job.yaml
        # The report's own means and intervals are those of the table that the sweep filled.
        data = json.loads(self.call('report', path, '--format', 'json').stdout)
        connection = sqlite3.connect(path)
        for metric, key in ('lost-work', 'lost_work_ns'), ('outage', 'outage_ns'):
            rows = connection.execute(
                'SELECT summary.n, mean, low_95, high_95 FROM summary JOIN point ON point.id ='
                " point_id WHERE metric = ? AND given = 'all' ORDER BY point.n", (metric,))
            for point, row in zip(data['points'], rows.fetchall()):
                found = point[key]
                self.assertEqual(found['n'], row[0])
                self.assertAlmostEqual(found['mean'], row[1], delta=1)
                self.assertAlmostEqual(found['interval_95'][0], row[2], delta=1)
                self.assertAlmostEqual(found['interval_95'][1], row[3], delta=1)
        # A run that comes out differently is not drawn.
        connection.execute("UPDATE run SET fingerprint = '00000000000000000000000000000000'")
        connection.commit()
        connection.close()
        page, _ = self.page(path)
        self.assertIn('with a different result', page.text())
        self.refuse(2, "cannot draw the figure 'timeline'", path, '--format', 'svg',
                    '--figure', 'timeline')

    def test_a_sample(self):
        """Values of ten digits are for repeating a run; people write and read three."""
        with open(os.path.join(self.folder, 'night.yaml'), 'w') as stream:
            stream.write('version: 1\nname: night\nprofile: flink-1.20\npreset: yarn-zookeeper\n'
                         'config: {execution.batch.job-recovery.enabled: true,'
                         ' cluster.registration.initial-timeout: 10 s,'
                         ' taskmanager.registration.timeout: 1 d}\njob:\n  stages:\n'
                         '    - {name: scan, parallelism: 60, duration: 30 s,'
                         ' output: 64 mb, source: {splits: 600, batch-snapshot: true}}\n'
                         '    - {name: join, parallelism: 80, duration: 1 min,'
                         ' inputs: [{from: scan}]}\n'
                         'cluster: {workers: 5, slots: 4}\n'
                         'faults: [{at: {uniform: {from: 5%, to: 95%}}, kill: master}]\n')
        with open(os.path.join(self.folder, 'sample.yaml'), 'w') as stream:
            stream.write('version: 1\nname: sample\nscenario: night.yaml\nreplications: 12\n'
                         'sobol:\n  points: 128\n  axes:\n'
                         '    - {path: config.execution.batch.job-recovery.snapshot.min-pause,'
                         ' name: pause, from: 1 s, to: 10 min, log: true}\n'
                         '    - {path: config.job-event.store.write-buffer.flush-interval,'
                         ' name: flush, from: 100 ms, to: 2 s, log: true}\n')
        path = os.path.join(self.folder, 'sample.db')
        done = self.call('sweep', 'sample.yaml', '--db', path)
        self.assertIn(done.returncode, (0, 1))
        table = done.stdout.decode()
        self.assertLessEqual(max(len(line) for line in table.splitlines() if 'recoup' not in line),
                             80, table)
        self.assertNotRegex(table, r'\d{6,} ?m?s')
        self.assertIn('recoup advise sample.yaml --db', self.page(path)[0].text())

    def test_labels_of_maps_and_commands(self):
        path = self.grown('maps.db', 2, 2, ('store',))
        connection = sqlite3.connect(path)
        connection.execute("UPDATE axis_value SET text = '{uniform: {from: 1 s, to: ' || point_id"
                           " || ' s}}'")
        connection.execute("UPDATE point SET label = 'n=1, store=at-' || id || ', m=2',"
                           " command = 'run x.yaml --set a=' || id")
        connection.commit()
        connection.close()
        page, _ = self.page(path)
        self.assertIn('#1 store=at-2', page.text())
        connection = sqlite3.connect(path)
        connection.execute("UPDATE axis_value SET text = '1 b'")
        connection.execute("UPDATE point SET label = 'store=1b' WHERE id = 2")
        connection.execute("UPDATE point SET label = 'store=tiny' WHERE id = 1")
        connection.commit()
        connection.close()
        page, _ = self.page(path)
        self.assertIn('#1 store=1 b', page.text())
        self.assertIn('#2 store=tiny', page.text())
        self.assertIn(' recoup run x.yaml --set a=2 --seed 1', page.text())

    def test_csv(self):
        path = self.grown('csv.db', 4, 3, ('min-pause',))
        result = self.call('report', path, '--format', 'csv')
        rows = list(csv.DictReader(io.StringIO(result.stdout.decode(), newline='')))
        connection = sqlite3.connect(path)
        wanted = connection.execute('SELECT job_lost_work_ns, seed FROM run ORDER BY point_id'
                                    ' DESC, seed').fetchall()
        connection.close()
        self.assertEqual([(round(float(r['job_lost_work_s']) * 1e9), int(r['seed']))
                          for r in rows], wanted)
        self.assertEqual(rows[3]['min-pause'], '30 s')
        self.assertEqual(rows[0]['min-pause'], '0 s')

    def test_json(self):
        path = self.grown('json.db', 4, 3, ('min-pause',))
        result = self.call('report', path, '--format', 'json')
        data = json.loads(result.stdout)
        self.assertEqual((len(data['points']), len(data['runs'])), (4, 12))
        mean = sum(r['job_lost_work_ns'] for r in data['runs'] if r['point'] == 2) / 3
        self.assertEqual(data['points'][1]['lost_work_ns']['mean'], round(mean))

    # --- what is refused, what is left alone ----------------------------------------------------

    def test_bad_databases(self):
        self.refuse(7, 'cannot be read: No such file', 'nothing.db')
        self.refuse(7, 'is not a regular file', self.folder)
        empty = os.path.join(self.folder, 'empty.db')
        open(empty, 'w').close()
        self.refuse(2, 'the database is empty', empty)
        words = os.path.join(self.folder, 'words.db')
        with open(words, 'w') as stream:
            stream.write('This is no database at all, but it is long enough to be read. ' * 20)
        self.refuse(2, 'not a SQLite database', words)
        foreign = os.path.join(self.folder, 'foreign.db')
        connection = sqlite3.connect(foreign)
        connection.execute('CREATE TABLE t(x)')
        connection.commit()
        connection.close()
        self.refuse(2, 'belongs to another program', foreign)
        newer = self.copy('newer.db')
        connection = sqlite3.connect(newer)
        connection.execute('PRAGMA user_version = 99')
        connection.close()
        self.refuse(2, 'has version 99', newer)
        bare = os.path.join(self.folder, 'bare.db')
        connection = sqlite3.connect(bare)
        connection.executescript('PRAGMA application_id = 1380144464; PRAGMA user_version = 2;'
                                 'CREATE TABLE point(x)')
        connection.close()
        self.refuse(2, "lacks the table 'sweep'", bare)
        self.assertFalse(os.path.exists(os.path.join(self.folder, 'newer.html')))

    def test_which_sweep(self):
        path = self.grown('which.db', 2, 2, ('min-pause',), name='alpha')
        connection = sqlite3.connect(path)
        connection.execute("INSERT INTO sweep(sweep_key, kind, name, about, definition) VALUES"
                           "('feedbeef00', 'sweep', 'beta', '', '')")
        connection.commit()
        connection.close()
        message = self.refuse(2, 'several sweeps; select one with --sweep NAME', path)
        self.assertIn('alpha (sweep, 2 configurations, key', message)
        self.refuse(2, "unknown sweep 'gamma'", path, '--sweep', 'gamma')
        self.refuse(2, "'beta' has no runs yet", path, '--sweep', 'feedbeef')
        connection = sqlite3.connect(path)
        connection.execute("UPDATE sweep SET name = 'alpha'")
        connection.commit()
        connection.close()
        self.refuse(2, 'matches 2 sweeps', path, '--sweep', 'alpha')
        connection = sqlite3.connect(path)
        connection.execute("UPDATE sweep SET name = 'beta' WHERE sweep_key = 'feedbeef00'")
        connection.commit()
        connection.close()
        self.page(path, '--sweep', 'alpha')

    def test_files_that_are_no_report_are_kept(self):
        path = self.copy('keep.db')
        self.refuse(2, 'is a database and would be overwritten', path, '-o', path)
        other = os.path.join(self.folder, 'notes.html')
        with open(other, 'w') as stream:
            stream.write('<html>mine</html>')
        self.refuse(2, 'and would be overwritten', path, '-o', other)
        self.assertEqual(content(other), b'<html>mine</html>')
        self.refuse(2, 'is a folder', path, '-o', self.folder)
        self.refuse(2, '--figure requires --format svg', path, '--figure', 'heat',
                    '--format', 'md')
        self.refuse(7, 'cannot be written', path, '-o', os.path.join(self.folder, 'no/x'))
        self.assertEqual(self.call('report', path).returncode, 0)
        self.assertEqual(self.call('report', path).returncode, 0, 'a report replaces a report')
        self.assertEqual([n for n in os.listdir(self.folder) if n.endswith('.tmp')], [])

    def test_a_full_disk_leaves_the_old_report(self):
        path = self.copy('full.db')
        self.assertEqual(self.call('report', path).returncode, 0)
        target = os.path.join(self.folder, 'full.html')
        before = content(target)
        result = subprocess.run(['sh', '-c', 'ulimit -f 8; exec "$0" report "$1"', self.recoup,
                                 path], stderr=subprocess.PIPE)
        self.assertEqual(result.returncode, 7, result.stderr)
        self.assertEqual(content(target), before)
        self.assertEqual([n for n in os.listdir(self.folder) if n.endswith('.tmp')], [])


if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--source', required=True)
    known, rest = parser.parse_known_args()
    Report.recoup = os.path.abspath(known.recoup)
    Report.source = os.path.abspath(known.source)
    unittest.main(argv=[sys.argv[0]] + rest)
