#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a new user: guards say what they have not checked, and screens are short and true.

    RECOUP=PROGRAM test_guards.py [CLASS]...
"""
import contextlib
import pathlib
import re
import sqlite3
import tempfile
import unittest

from small_jobs import FIXED, JOB, SINK_JOB, UNFIXED, Case, User, unwrapped

ROOT = pathlib.Path(__file__).resolve().parents[3]
PER_HOUR = {'h': 1, 'min': 60, 's': 3600}
GRID = '''version: 1
name: grid
scenario: job.yaml
failure: crash
replications: 8
axes:
  - {path: min-pause, values: [10 s, 3 min]}
'''


class Guards(Case):
    def test_check_lets_the_runs_judge_a_recovery_that_is_disabled_on_purpose(self):
        self.user.run('bless', 'job.yaml', '--runs=40', '--why=First')
        disabled = FIXED.replace('enabled: true', 'enabled: false')
        allowed = '# recoup: allow RECOVERY-OFF until 2999-01-01, the job is short\n'
        for comment, is_named in ('', True), (allowed, False):
            self.user.write('flink.yaml', disabled + comment)
            screen = self.user.run('check', 'job.yaml', codes=(1,)).stdout
            self.assertEqual('the change disables job recovery' in screen, is_named)

    def test_check_does_not_blame_recovery_for_a_job_that_always_fails(self):
        self.user.write('job.yaml', JOB + 'faults: [{at: 0 s, freeze: taskmanager, for: 30 s}]\n')
        patient = FIXED.replace('restart-strategy', '# ').replace('pekko.ask.timeout', '# ')
        self.user.write('flink.yaml', patient + 'pekko.ask.timeout: 60 s\n')
        self.user.run('bless', 'job.yaml', '--runs=40', '--why=First')
        self.user.write('flink.yaml', patient)
        screen = self.user.run('check', 'job.yaml', codes=(1,)).stdout
        self.assertIn('regression: ', screen)
        self.assertNotIn('disables job recovery', screen)

    def test_check_names_a_disabled_recovery_although_most_crashes_already_fail(self):
        loss = '{when: {stage: write, finished: 80%}, kill: taskmanager}'
        self.user.write('job.yaml', f'{JOB}faults: [{loss}]\nexpect: {{allow: [failed, hung]}}\n')
        options = FIXED.replace('restart-strategy', '# ')
        self.user.write('flink.yaml', options)
        self.user.run('bless', 'job.yaml', '--runs=40', '--why=First')
        self.user.write('flink.yaml', options + 'recoup.worker.recovery-enabled: false\n')
        screen = self.user.run('check', 'job.yaml', codes=(1,)).stdout
        self.assertIn('disables job recovery', screen)

    def test_strict_lint_fails_if_every_condition_of_a_sweep_fails(self):
        self.user.write('flink.yaml', FIXED.replace('taskmanager.registration.timeout: 1 d\n', ''))
        for workers in '[2, 4]', '[3, 4]':
            self.user.write('grid.yaml', GRID + f'  - {{path: workers, values: {workers}}}\n')
            done = self.user.run('lint', '--strict', 'grid.yaml', codes=(1,))
            self.assertIn('error WORKER-TIMER', done.stderr)

    def test_strict_lint_says_why_one_bad_condition_passes(self):
        self.user.write('grid.yaml', GRID + '  - {path: config.taskmanager.registration.timeout, '
                        'role: condition, values: [5 min, 2 d]}\n')
        done = self.user.run('lint', '--strict', 'grid.yaml')
        self.assertIn('error WORKER-TIMER', done.stderr)
        self.assertIn('passes, because these findings are for 1 of 2',
                      unwrapped(done.stderr))

    def test_a_database_that_ends_within_a_page_stays_as_it_is(self):
        self.user.write('grid.yaml', GRID)
        self.user.run('sweep', 'grid.yaml')
        path = self.user.folder / 'grid.db'
        damaged = path.read_bytes()[:-3000]
        path.write_bytes(damaged)
        done = self.user.run('sweep', 'grid.yaml', '--db=grid.db', codes=(7,))
        self.assertIn('damaged', done.stderr)
        self.assertEqual(path.read_bytes(), damaged)


class Inputs(Case):
    def test_an_input_can_be_a_name(self):
        before = self.user.json('run', 'job.yaml')
        self.user.write('job.yaml', JOB.replace('[{from: read}]', '[read]'))
        self.assertEqual(self.user.json('run', 'job.yaml'), before)

    def test_errors_show_the_way(self):
        for text, hint in ((JOB + 'deployment: yarn\n', "did you mean 'preset'"),
                           (JOB.replace('connector: filesystem, ', ''), 'connector: filesystem'),
                           (JOB.replace('[{from: read}]', '[raed]'), "did you mean 'read'")):
            self.user.write('bad.yaml', text)
            self.assertIn(hint, self.user.run('lint', 'bad.yaml', codes=(2,)).stderr)
        done = self.user.run('sweep', 'job.yaml', '--vary=mtbf=1h,2h', codes=(2,))
        self.assertIn('faults.NAME.every.exponential.mean', done.stderr)

    def test_a_mistake_in_vary_has_a_remedy_and_a_caret(self):
        for values, remedy in (('1s,1000ms', 'remove one'), ('1s,,10s', 'no empty value'),
                               ('[1s', 'each bracket'), ('{1s', 'each bracket'),
                               ('"1s', 'quote closed'), ('10s,1mim', '--vary:1:15: ')):
            done = self.user.run('sweep', 'job.yaml', f'--vary=min-pause={values}', codes=(2,))
            self.assertIn(remedy, done.stderr)
            self.assertRegex(done.stderr, r'(?m)^--vary:1:\d+: .*\n    min-pause=.*\n +\^$')

    def test_a_key_that_is_varied_twice(self):
        done = self.user.run('sweep', 'job.yaml', '--vary=min-pause=1s', '--vary=min-pause=2s',
                             codes=(2,))
        self.assertIn('list all its values in one --vary', unwrapped(done.stderr))

    def test_the_json_of_lint_has_no_option_that_its_text_withholds(self):
        self.user.write('job.yaml', SINK_JOB)
        findings = self.user.json('lint', 'job.yaml')['advice']
        self.assertEqual([each['lines'] for each in findings if each['rule'] == 'SINK-TWICE'], [[]])


class Causes(Case):
    def test_a_sweep_of_a_failure_rate_has_a_result(self):
        self.user.write('job.yaml', JOB + 'faults: [{name: jm, kill: jobmanager, '
                        'every: {exponential: {mean: 30 min}}}]\n')
        screen = self.sweep_file({'faults.jm.every.exponential.mean': '10 min, 30 min, 10 h'},
                                 failure=None)
        lost = [row['lost_slot_hours'] for row in self.query('SELECT * FROM v_setting ORDER BY 2')]
        self.assertGreater(lost[0], 2 * lost[-1])
        self.assertIn('\njm.every.exponential.mean ', screen)
        self.screen('--where', 'jm.every.exponential.mean > 20 min')

    def test_a_comparison_says_that_its_rows_have_the_fixes(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--vary=profile=flink-1.20,hardened', '--runs=8')
        self.assertIn('and all fixes', unwrapped(screen))


class Screens(unittest.TestCase):
    """The default sweep of a short job with Flink's defaults."""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.user = User(folder.name)
        cls.user.write('flink.yaml', UNFIXED)
        cls.user.write('job.yaml', JOB.replace(', assignment: fixed', '').replace(
            'workers: 2', 'workers: 6') + 'faults: [{at: 50%, kill: jobmanager}]\n')
        cls.screen = cls.user.run('sweep', 'job.yaml').stdout
        cls.verbose = cls.user.run('recommend', 'job.db', '--verbose').stdout

    def query(self, sql):
        with contextlib.closing(sqlite3.connect(self.user.folder / 'job.db')) as database:
            return database.execute(sql).fetchall()

    def test_the_current_value_and_the_job_as_written_have_their_own_rows(self):
        for screen in self.screen, self.verbose:
            self.assertRegex(screen, r'(?m)^  3 min current +0/40 ')
            self.assertRegex(screen, r'(?m)^As written +[1-9]\d*/40 ')

    def test_the_query_of_the_manual_gives_the_table(self):
        manual = (ROOT / 'docs' / 'sql.md').read_text()
        rows = self.query(re.search(r'\n    (SELECT min_pause_s.*?);', manual, re.DOTALL)[1])
        table = self.verbose[self.verbose.index('\nmin-pause '):].split('\nflush')[0]
        shown = re.findall(r'(?m)^  (\d+) (s|min) .*?\d+/40 +([\d.]+) ', table)
        self.assertEqual([row[0] for row in rows],
                         [int(n) * (60 if unit == 'min' else 1) for n, unit, _ in shown])
        scale = PER_HOUR[re.search(r'slot-(\w+)', table)[1]]
        for row, (_, _, lost) in zip(rows, shown):
            self.assertAlmostEqual(scale * row[1], float(lost),
                                   delta=0.501 * 10**-len(lost.partition('.')[2]))

    def test_the_extension_selects_the_format(self):
        for name, start in (('a.csv', 'point'), ('a.json', '{'), ('a.HTML', '<!doctype'),
                            ('a.svg', '<')):
            self.assertNotIn('warning', self.user.run('report', 'job.db', '-o', name).stderr)
            self.assertIn(start, self.user.read(name)[:40])
        chart = self.user.run('report', 'job.db', '--figure=settings').stdout
        self.assertEqual(self.user.read('a.svg'), chart)
        self.assertNotIn('heartbeat', chart)

    def test_a_report_counts_the_runs_of_the_database(self):
        [(runs,)] = self.query('SELECT count(*) FROM run')
        self.assertIn(f': {runs} runs.', self.user.run('report', 'job.db').stderr)
        self.assertIn(f'{runs} runs,', self.user.run('report', 'job.db', '--format=md').stdout)

    def test_an_axis_chart_has_every_value_and_failure_type(self):
        for axis, sweep in ('recovery-timeout',) * 2, ('heartbeat.timeout', 'heartbeat-timeout'):
            chart = self.user.run('report', 'job.db', '--figure=axis', '--axis', axis).stdout
            [(points,)] = self.query(f"SELECT count(*) FROM v_setting WHERE sweep = 'job/{sweep}'")
            self.assertEqual(chart.count(f'<title>{axis}='), points)
            self.assertNotIn('as recommended', chart)
        done = self.user.run('report', 'job.db', '--figure=axis', '--axis=heartbeat-timout',
                             codes=(2,))
        self.assertIn("did you mean 'heartbeat.timeout'", done.stderr)


if __name__ == '__main__':
    unittest.main()
