#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of a default sweep's screen follow from the stored runs, with SQL alone."""
import itertools
import json
import pathlib
import re
import unittest

from small_jobs import JOB, UNFIXED, Case, unwrapped

MANUAL = pathlib.Path(__file__).resolve().parents[3] / 'docs' / 'sql.md'
# On Flink 2.x, the advice for this job disables job recovery, which no point of its sweep does.
EXPORT = '''version: 1
name: job
profile: flink-2.2
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: exponential-delay
cluster: {workers: 3, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 6, duration: 2 min, source: {connector: filesystem}}
    - {name: write, parallelism: 12, duration: {uniform: {from: 30 s, to: 2 min}}, inputs: [scan]}
    - {name: commit, parallelism: 12, duration: 3 s, sink: filesystem,
       inputs: [{from: write, exchange: pointwise}]}
'''
TYPES = {'JobManager crash': 'crash', 'Graceful shutdown': 'shutdown', 'Node loss': 'node-loss',
         'Node drain': 'drain', 'TaskManager loss': 'taskmanager-loss',
         'JobManager pause': 'pause', 'TaskManager node loss': 'taskmanager-node-loss'}
# By the heading of their column.
FIGURES = {'Failed': "avg(outcome IN ('failed', 'hung')) * 100",
           'Duplicates': "avg(outcome = 'wrong-output') * 100",
           'Lost slot-h': 'avg(lost_work_ns) / 3.6e12',
           'Delay min': 'avg(effective_delay_ns) / 6e10'}
NOW, ADVISED = "choice = 'as-written'", 'is_recommended'
SECONDS = {'ms': 0.001, 's': 1, 'min': 60}
BYTES = {'KiB': 2**10, 'MiB': 2**20}
TIMEOUTS = {'heartbeat.timeout': 'heartbeat-timeout'}


def read_table(screen, heading):
    """The cells of the table whose first line starts so."""
    lines = re.search(f'(?m)^{re.escape(heading)}.*\n(.+\n)+', screen)[0].splitlines()
    return [re.split(r' {2,}', line.strip()) for line in lines]


def to_ns(text):
    number, unit = text.split()[:2]
    return round(float(number) * SECONDS[unit] * 1e9)


class Screen(Case):
    def one(self, sql):
        (row,) = self.user.sql('study.db', sql)
        return row

    def assert_shows(self, text, value):
        """A share without any run is also shown as a bound."""
        if text.startswith('<'):
            self.assertEqual(value, 0)
            return
        number = text.rstrip('%')
        self.assertAlmostEqual(float(number), value,
                               delta=0.51 * 10**-len(number.partition('.')[2]))

    def advice(self, figure, choice, failure):
        return self.one(f'SELECT {FIGURES[figure]} FROM v_advice_run '
                        f"WHERE {choice} AND failure = '{failure}'")[0]

    def check_table(self, table):
        headings, *rows = read_table(table, 'After one failure')
        self.assertEqual(len(rows), len(TYPES))
        for label, *cells in rows:
            failure = TYPES[label.rstrip(' !')]
            for figure, cell in zip(headings[1:], cells, strict=True):
                shown = cell.split(' -> ')
                with self.subTest(failure=failure, figure=figure):
                    self.assert_shows(shown[0], self.advice(figure, NOW, failure))
                    self.assert_shows(shown[-1], self.advice(figure, ADVISED, failure))

    def check_failure_types(self, screen):
        tables = re.findall(r'(?m)^After one failure.*\n(?:.+\n)+', screen)
        self.assertTrue(tables)
        for table in tables:
            self.check_table(table)

    def check_headline(self, screen):
        after, before = re.search(r'crash loses (\S+) slot-h of work instead of (\S+) slot-h',
                                  unwrapped(screen)).groups()
        self.assert_shows(before, self.advice('Lost slot-h', NOW, 'crash'))
        self.assert_shows(after, self.advice('Lost slot-h', ADVISED, 'crash'))

    def check_pauses(self, screen):
        headings, _, *rows = read_table(screen, 'min-pause')
        rows = list(itertools.takewhile(lambda row: row[0][0].isdigit(), rows))
        self.assertGreater(len(rows), 1)
        for row in rows:
            cells = dict(zip(headings, row, strict=True))
            point, failed, runs, wrong, lost, delay, written, requests = self.one(f'''
                SELECT point_id, sum(state <> 'FINISHED'), count(*), sum(job_wrong_output),
                       avg(job_lost_work_ns) / 3.6e12, avg(effective_delay_ns) / 6e10,
                       avg(io_faultless_event_store_bytes), avg(io_faultless_server_requests)
                FROM v_run JOIN step USING (point_id)
                WHERE axis_n = 0 AND "min-pause" = {to_ns(cells['min-pause'])}
                  AND point NOT LIKE '%fixes=none%' ''')
            self.assertEqual(cells['Failed'], f'{failed}/{runs}')
            self.assertEqual(int(cells.get('Wrong', 0)), wrong)
            self.assert_shows(cells['Lost'], lost)
            self.assert_shows(cells['Delay'], delay)
            self.assert_shows(cells['Requests'], requests)
            size, unit = cells['Written'].split()
            self.assert_shows(size, written / BYTES[unit])
            if ' to ' in cells.get('Change', ''):
                interval = self.one('SELECT lost_change_low_percent, lost_change_high_percent '
                                    f'FROM v_setting WHERE point_id = {point}')
                for text, value in zip(cells['Change'].split(' to '), interval, strict=True):
                    self.assertAlmostEqual(float(text.rstrip('%')), value, delta=1)

    def check_timeouts(self, screen):
        _, units, *rows = read_table(screen, 'Timeout')
        self.assertEqual(units, ['slot-h', 'min'])
        self.assertGreater(len(rows), 1)
        name = None
        for row in rows:
            if len(row) == 1:
                name = TIMEOUTS.get(row[0], row[0])
                continue
            change, label, failed, lost, delay = row
            start, value = change.split(' -> ')
            means = ("SELECT sum(state <> 'FINISHED') || '/' || count(*), avg(job_lost_work_ns), "
                     'avg(effective_delay_ns) FROM run JOIN v_setting USING (point_id) '
                     f"WHERE sweep = 'job/{name}' AND failure = '{TYPES[label]}' AND ")
            column = name.replace('-', '_') + '_s'
            shown = self.one(f'{means} {column} = {to_ns(value) / 1e9}')
            advised = self.one(f'{means} {column} = {to_ns(start) / 1e9}')
            self.assertEqual(failed, shown[0])
            for text, new, old, unit_ns in zip((lost, delay), shown[1:], advised[1:],
                                               (3.6e12, 6e10), strict=True):
                if text != 'same':
                    before, after = text.split(' -> ')
                    self.assert_shows(before, old / unit_ns)
                    self.assert_shows(after, new / unit_ns)

    def test_a_job_without_a_sink(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.advise('job.yaml')
        self.check_failure_types(screen)
        self.check_headline(screen)
        self.check_pauses(screen)

    def test_the_timeouts_of_a_job_with_few_fixes(self):
        self.user.write('job.yaml',
                        JOB.replace(', assignment: fixed', '') + 'profile: flink-1.20\n')
        self.check_timeouts(self.sweep('job.yaml'))

    def test_a_job_with_a_sink(self):
        self.user.write('job.yaml', EXPORT)
        screen = self.advise('job.yaml', '--runs=10')
        self.check_failure_types(screen)
        self.check_pauses(screen)
        most = re.search(r'(\S+)% of the runs (still )?finish with', unwrapped(screen))[1]
        largest = max(self.advice('Duplicates', ADVISED, failure) for failure in TYPES.values())
        self.assert_shows(most, largest)
        self.check_recommended_row()

    def check_recommended_row(self):
        (options,) = self.one('SELECT options FROM v_advice WHERE is_recommended')
        self.assertEqual(json.loads(options)['config.execution.batch.job-recovery.enabled'],
                         'false')
        status, written, lost = self.one('SELECT status, bytes_written, lost_slot_hours '
                                         'FROM v_setting WHERE is_recommended')
        self.assertEqual((status, written), ('change', 0))
        self.assertAlmostEqual(lost, self.advice('Lost slot-h', ADVISED, 'crash'))
        query = re.search(r'SELECT min_pause_s[^;]*;', MANUAL.read_text(encoding='utf-8'))[0]
        pauses = [row[0] for row in self.user.sql('study.db', query)]
        self.assertGreater(len(pauses), 5)
        self.assertEqual(pauses, sorted(set(pauses)))

    def test_the_view_has_the_choices_of_the_json(self):
        self.user.write('flink.yaml', UNFIXED)
        self.advise('job.yaml', '--vary=min-pause=10s', '--runs=4')
        choices = self.user.json('recommend', 'study.db')['choices']
        rows = self.user.sql('study.db', 'SELECT choice, verdict, round(failed_percent * 1e4), '
                                         'round(wrong_output_percent * 1e4) FROM v_advice')
        self.assertCountEqual(rows, [(each['row'], each['verdict'], each['failed_ppm'],
                                      each['wrong_output_ppm']) for each in choices])
        self.assertEqual(self.one('SELECT sum(is_recommended) FROM v_advice'), (1,))

    def test_a_sweep_whose_runs_have_changed_has_no_advice(self):
        self.advise('job.yaml', '--vary=min-pause=10s', '--runs=4')
        self.user.sql('study.db', 'DELETE FROM run WHERE id = 1')
        self.assertEqual(self.one('SELECT count(*) FROM v_advice'), (0,))

    def test_an_override_in_block_style(self):
        self.advise('job.yaml', '--set', 'faults=- {at: 50%, kill: jobmanager}', '--runs=4',
                    '--vary=min-pause=10s')
        self.assertEqual(self.one('SELECT sum(is_recommended) FROM v_advice'), (1,))


if __name__ == '__main__':
    unittest.main(verbosity=2)
