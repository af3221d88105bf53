#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of a sweep is short, can be followed, and has the numbers of the stored runs."""
import html
import pathlib
import re
import shlex
import unittest

from paste_jobs import draw_job
from small_jobs import (FIXED, JOB, PAUSE, SINK_JOB, UNFIXED, Case, pasted, unwrapped,
                        without_tuning)

ROOT = pathlib.Path(__file__).resolve().parents[3]
JOBS = pathlib.Path(__file__).with_name('jobs')
PER_HOUR = {'h': 1, 'min': 60, 's': 3600}
BYTES = {'B': 1, 'KiB': 2**10, 'MiB': 2**20}
KAFKA_JOB = JOB.replace('name: write,', 'name: write, sink: kafka,')


def headline(screen):
    return unwrapped(screen.partition('\n\n')[0])


def read_table(screen):
    """The units of the table of min-pause, and its rows by their pause in seconds."""
    _, units, *lines = re.search(r'(?m)^min-pause  (.+\n)+', screen)[0].splitlines()
    rows = {}
    for line in lines:
        value, *cells = re.split('  +', line.strip())
        if value[0].isdigit():
            number, unit, *mark = value.split()
            rows[int(number) * 3600 // PER_HOUR[unit]] = ''.join(mark), cells
    return units.split(), rows


class Numbers(Case):
    def assert_rounds_to(self, value, cell):
        self.assertAlmostEqual(value, float(cell), delta=0.501 * 10**-len(cell.partition('.')[2]))

    def assert_table_is_in_sql(self, screen):
        units, rows = read_table(screen)
        work = PER_HOUR[next(unit for unit in units if 'slot-' in unit).removeprefix('slot-')]
        stored = self.query("SELECT * FROM v_setting JOIN point ON id = point_id"
                            " WHERE label NOT LIKE '%fixes=none'")
        self.assertCountEqual(rows, [row['min_pause_s'] for row in stored])
        for row in stored:
            mark, (failed, *cells, delay, written, requests) = rows[row['min_pause_s']]
            (runs,) = self.query(
                "SELECT sum(job_outcome IN ('failed', 'hung')) AS failed,"
                ' sum(job_wrong_output) AS wrong, avg(job_lost_work_ns) / 3600e9 AS lost'
                ' FROM run WHERE point_id = ?', row['point_id'])
            self.assertEqual((row['failed'], row['wrong_output']), (runs['failed'], runs['wrong']))
            self.assertAlmostEqual(row['lost_slot_hours'], runs['lost'])
            self.assertEqual(failed, f'{row["failed"]}/{row["runs"]}')
            self.assertEqual(int(cells.pop(0)) if 'output' in units else 0, row['wrong_output'])
            self.assert_rounds_to(work * row['lost_slot_hours'], cells[0])
            self.assert_rounds_to(PER_HOUR[units[-1]] * row['delay_min'] / 60, delay)
            number, unit = written.split()
            self.assert_rounds_to(row['bytes_written'] / BYTES[unit], number)
            self.assert_rounds_to(row['requests'], requests)
            self.assertEqual(mark == 'best', row['verdict'] in ('recommended', 'best'))
        return stored

    def test_each_number_is_in_sql(self):
        for config in FIXED, UNFIXED:
            self.user.write('flink.yaml', config)
            self.assert_table_is_in_sql(self.sweep('job.yaml', '--vary=min-pause=2s,1min'))
            self.assert_table_is_in_sql(self.sweep_file({'min-pause': '20 s, 3 min, 10 min'}))

    def test_failures_and_wrong_output_are_apart_everywhere(self):
        self.user.write('job.yaml', SINK_JOB)
        rows = self.assert_table_is_in_sql(self.sweep_file({'min-pause': '10 s, 3 min'}))
        self.assertTrue(all(row['wrong_output'] > row['failed'] for row in rows), rows)
        chart = self.user.run('report', 'study.db', '--figure=settings').stdout
        for title, column in ('Failed', 'failed'), ('Wrong output', 'wrong_output'):
            self.assertEqual(re.findall(rf'\. {title}: (\d+)/40', chart) or ['0', '0'],
                             [str(row[column]) for row in sorted(rows, key=lambda r: r['n'])])

    def test_the_gain_starts_from_the_job_as_written(self):
        """On slow storage, the current pause is itself a fault that the advice could fix."""
        text = (ROOT / 'docs/examples/orders.yaml').read_text()
        text = text.replace('profile: hdfs,', 'profile: hdfs, bandwidth: 10 kb/s,')
        text = re.sub('.*hdfs-error.*\n', '', text.replace('min-pause: 3 min', 'min-pause: 1 s'))
        self.user.write('job.yaml', text)
        screen = self.advise('job.yaml', '--vary=min-pause=10s,30s')
        result = self.result()
        self.assertEqual(result['fixed']['values']['min-pause'], '1 s')
        rows = {row['min_pause_s']: row for row in self.assert_table_is_in_sql(screen)}
        self.assertEqual(rows[1]['lost_change_percent'] or 0, 0)
        self.assertAlmostEqual(rows[30]['lost_change_percent'], 100 * (
            3600e9 * rows[30]['lost_slot_hours'] / result['current']['lost_work_ns'] - 1), delta=1)
        (advised,) = (row for row in rows.values() if row['is_recommended'])
        value, unit = re.search(r'loses ([\d.]+) slot-(\w+) after a JobManager crash',
                                screen).groups()
        self.assert_rounds_to(advised['lost_slot_hours'] * PER_HOUR[unit], value)

    def test_the_reports_have_the_words_of_the_screen(self):
        self.user.write('flink.yaml', UNFIXED)
        printed = self.advise('job.yaml', '--vary=min-pause=10s', '--runs=20')
        self.assertTrue(self.result()['lines'])
        for kind, markup in ('html', r'<[^>]*>'), ('md', r'\*\*|\\'):
            page = self.user.run('report', 'study.db', '--format', kind, '-o', '-').stdout
            text = unwrapped(html.unescape(re.sub(markup, ' ' * (kind == 'html'), page)))
            for words in headline(printed), *(line['text'] for line in self.result()['lines']):
                self.assertIn(words, text)


class Screens(Case):
    def test_a_filesink_gets_its_choices(self):
        self.user.write('clicks.yaml', (JOBS / 'clicks.yaml').read_text())
        swept = self.user.run('sweep', 'clicks.yaml', '--runs=40', codes=(1,)).stdout
        self.assertRegex(swept, r'\nResult +Fail: wrong output')
        screen = self.advise('clicks.yaml', '--runs=40')
        self.assertRegex(screen, r'\nResult +Fail: wrong output')
        self.assertIn('CI fails until you fix that', ' '.join(screen.split()))
        self.assertIn('One decision about duplicate rows is left to you', headline(screen))
        # Each rule follows its description.
        self.assertIn('a sink can commit rows twice (SINK-TWICE)', unwrapped(screen))
        self.assertNotRegex(headline(screen), r'(?<![(\w-])[A-Z]{2,}-[A-Z]+')
        self.assertIn('To prevent most duplicates, call enableCompact', unwrapped(screen))
        self.assertIn('--accept SINK-TWICE', screen)

    def test_generated_jobs_give_a_reason_for_what_to_avoid(self):
        for seed in range(1, 7):
            self.user.write('job.yaml', draw_job(seed).text())
            screen = self.sweep('job.yaml', '--runs=10')
            self.assertEqual(' avoid ' in screen, '\nAvoid ' in screen, screen)
            self.assertNotIn('100 ms current', screen)

    def test_a_sink_without_transactions_can_accept_duplicates(self):
        self.user.write('job.yaml', KAFKA_JOB)
        self.user.write('flink.yaml', UNFIXED)
        words = 'job.yaml', '--vary=min-pause=10s', '--runs=20'
        self.user.run('sweep', *words, codes=(1,))
        screen = self.advise(*words)
        self.assertRegex(headline(screen), r'wrong output .*\(SINK-TWICE\)')
        self.assertRegex(screen, r'(?m)^ +recoup advise .* --accept SINK-TWICE')
        accepted = self.advise(*words, '--accept=SINK-TWICE')
        self.assertNotIn('fail CI', accepted)
        self.assertIn('Fail: duplicate rows pass only once a file has the advised comment',
                      ' '.join(accepted.split()))
        comment = re.search('# recoup: allow SINK-TWICE.*', accepted)[0]
        self.user.write('flink.yaml', f'{UNFIXED}{comment}\n')
        self.user.run('sweep', *words, '--db=accepted.db')
        self.assertNotIn('Do not use',
                         self.user.run('recommend', 'accepted.db', '--minimize=bytes').stdout)

    def test_an_objective_that_no_point_meets_shows_the_closest(self):
        self.user.write('job.yaml', KAFKA_JOB)
        self.user.write('flink.yaml', UNFIXED)
        self.sweep('job.yaml', '--runs=20')
        screen = self.user.run('recommend', 'study.db', '--minimize=lost-work', codes=(1,)).stdout
        self.assertRegex(screen, r'The closest is: min-pause=1s,\s+flush-interval=1s')
        self.assertRegex(screen, r'(?m)^min-pause .*\n.*\n +0 s .*\n +1 s ')

    def test_an_objective_blames_no_value_for_the_lack_of_fixes(self):
        self.user.write('flink.yaml', UNFIXED)
        self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=10')
        screen = self.user.run('recommend', 'study.db', '--minimize=lost-work').stdout
        self.assertRegex(screen, r'As written +[1-9]\d*/10')
        self.assertNotIn('Avoid', screen)

    def test_jvm_options_that_yaml_reads_as_a_map_are_refused(self):
        for option in '--set', '--vary':
            done = self.user.run('sweep', 'job.yaml', option, 'env.java.opts.jobmanager=-Dx="a: b"',
                                 codes=(2,))
            self.assertIn('found a map', done.stderr)

    def test_fixed_starts_of_a_history_are_named_once(self):
        self.user.run('examples', 'examples')
        starts = '2026-12-07T08:00:00Z', '2026-12-08T08:00:00Z'
        screen = self.sweep('examples/spot.yaml', '--vary=history-start=' + ','.join(starts),
                            '--runs=4', '--verbose')
        self.assertNotIn('random starts', screen)
        table = screen.split('\n\n')[1]
        self.assertEqual([table.count(start) for start in starts], [1, 1])

    def test_runs_without_a_failure_say_so_at_the_top_of_the_report(self):
        self.assertIn('no run met a failure',
                      headline(self.sweep_file({'min-pause': '10 s, 3 min'}, failure=None, runs=2)))
        page = self.user.run('report', 'study.db', '-o', '-').stdout
        self.assertRegex(page.partition('<details')[0], 'class="answer">[^<]*no run met a failure')

    def test_an_assumed_heap_is_named_and_no_seed_changes_its_verdict(self):
        self.user.write('job.yaml', JOB.replace('splits: 64', 'splits: 400, split-state: 100 kb'))
        rejected = []
        for seed in 1, 3:
            screen = self.sweep('job.yaml', '--vary=min-pause=2s,10s,1min', '--runs=4',
                                f'--seed={seed}')
            self.assertRegex(unwrapped(screen), r'it needs [^:]*assumed[^:]*\(HEAP\); '
                                                r'jobmanager\.memory\.heap\.size')
            rejected.append([row['point'] for row in self.result()['rows']
                             if row['rule'] == 'HEAP'])
        self.assertEqual(*rejected)


class Routes(Case):
    def test_the_command_of_a_plain_file_gives_the_options_of_its_best_row(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep_file({'min-pause': '10 s, 3 min', 'flush-interval': '100 ms'})
        plain = self.result()
        self.assertEqual(plain['lines'], [])
        self.assertIn(f'\n  {plain["command"]}\n', screen)
        self.assertIn('flush-interval=100 ms', plain['command'])

    def test_the_command_runs(self):
        self.sweep_file({'min-pause': '10 s, 3 min'})
        self.assertEqual(self.user.run(*shlex.split(self.result()['command'])[1:]).stderr, '')
        options = pasted(self.user.json('recommend', 'study.db'))
        self.assertEqual(options[PAUSE], '10 s')
        self.assertEqual(without_tuning(options),
                         without_tuning(pasted(self.user.json('advise', 'job.yaml'))))

    def test_quotes_do_not_change_an_answer(self):
        self.user.write('job.yaml', draw_job(90018).text())
        answers = []
        for value in '{label: x, value: 90s}', '{"label": "x", "value": "90s"}':
            self.sweep('job.yaml', f'--vary=heartbeat.timeout={value}', '--runs=10')
            answers.append((self.result() | {'command': None},
                            self.query('SELECT path, text FROM axis_with')))
        self.assertEqual(*answers)

    def test_a_missed_expectation_fails(self):
        words = 'sweep', 'job.yaml', '--vary=min-pause=10s', '--runs=10'
        self.user.write('job.yaml', JOB + 'faults: [{at: 50%, kill: jobmanager}]\n')
        screen = self.user.run(*words, '--set=expect.lost-work.at-most=1s', codes=(1,)).stdout
        self.assertRegex(screen, r'\nResult +Fail: ')
        self.user.run(*words, '--set=expect.lost-work.at-most=9h')
        screen = self.user.run(*words, '--set=expect.delay={statistic: p99, at-most: 9 h}',
                               codes=(4,)).stdout
        self.assertRegex(screen, r'\nResult +Cannot tell: ')

    def test_a_request_that_cannot_be_met_is_refused(self):
        self.sweep_file({'min-pause': '10 s, 3 min'}, runs=2)
        self.user.run('report', 'study.db', '-o', 'x.png', codes=(2,))
        self.user.run('sweep', 'study.yaml', '--where=min-pause > 1 h', '--db=x.db', codes=(2,))
        self.assertEqual(list(self.user.folder.glob('x.*')), [])


if __name__ == '__main__':
    unittest.main(verbosity=2)
