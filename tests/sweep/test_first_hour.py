#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a new user: guards say what they have not checked, and screens are short and true.

    RECOUP=PROGRAM test_first_hour.py [CLASS]...
"""
import contextlib
import pathlib
import re
import sqlite3
import tempfile
import unittest

from small_jobs import FIXED, JOB, PAUSE, SINK_JOB, UNFIXED, Case, User, unwrapped

ROOT = pathlib.Path(__file__).resolve().parents[2]
PER_HOUR = {'h': 1, 'min': 60, 's': 3600}
GRID = '''version: 1
name: grid
scenario: job.yaml
failure: crash
replications: 8
axes:
  - {path: min-pause, values: [10 s, 3 min]}
'''
EQUAL_JOB = re.sub(r'\{lognormal: \{median: (\d+ s), sigma: 0.3\}\}', r'\1', JOB).replace(
    ', assignment: fixed', '')


def closing(screen):
    return unwrapped(screen[screen.rindex('\nResult:'):])


class Guards(Case):
    def sweep_grid(self, expect, *words, codes=(0,)):
        self.user.write('job.yaml', JOB + expect)
        self.user.write('grid.yaml', GRID + 'fixes: advised\n')
        return self.user.run('sweep', 'grid.yaml', *words, codes=codes)

    def test_a_missed_expectation_is_reported_and_fails_only_with_strict(self):
        expect = 'expect: {lost-work: {at-most: 1 s}}\n'
        screen = self.sweep_grid(expect).stdout
        rows = self.user.sql('grid.db', 'SELECT sum(NOT expectations_met), count(*) FROM run WHERE '
                             'point_id = (SELECT point_id FROM v_setting WHERE is_recommended)')
        missed, runs = rows[0]
        self.assertGreater(missed, 0)
        self.assertIn(f"{missed} of {runs} runs miss the scenario's `expect`", closing(screen))
        self.sweep_grid(expect, '--strict', codes=(1,))

    def test_strict_passes_if_the_recommended_row_meets_the_expectation(self):
        screen = self.sweep_grid('expect: {lost-work: {at-most: 100 h}}\n', '--strict').stdout
        self.assertNotIn('expect', screen)

    def test_strict_does_not_pass_what_it_has_not_checked(self):
        self.assertIn('has no `expect`', self.sweep_grid('', '--strict', codes=(1,)).stderr)
        done = self.sweep_grid('expect: {lost-work: {at-most: 100 h}}\n', '--strict', '--shard=1/2',
                               '--db=part.db', codes=(1,))
        self.assertIn('the sweep lacks runs', done.stderr)
        self.sweep_grid('', '--strict', '--exit-zero', codes=(2,))
        # Without job recovery, the heap is not simulated.
        self.user.write('flink.yaml', FIXED.replace('enabled: true', 'enabled: false'))
        self.user.write('job.yaml', JOB + 'expect: {heap-peak: {at-most: 1 b}}\n')
        self.user.write('grid.yaml', GRID)
        done = self.user.run('sweep', 'grid.yaml', '--strict', '--db=off.db', codes=(1,))
        self.assertIn('a bound is not tested', done.stderr)

    def test_strict_does_not_judge_kept_values_by_another_row(self):
        self.user.write('job.yaml', JOB + 'expect: {lost-work: {at-most: 100 h}}\n')
        self.user.write('grid.yaml', GRID.replace('10 s, 3 min', '10 min, 15 min'))
        done = self.user.run('sweep', 'grid.yaml', '--strict', codes=(1,))
        self.assertTrue(done.stdout.startswith('Keep the current values'), done.stdout)
        self.assertIn('none has the current values', unwrapped(done.stderr))

    def test_single_seeds_cannot_judge_a_changed_option(self):
        self.user.write('job.yaml', JOB + 'faults: [{at: 5 s, kill: jobmanager}]\n')
        self.assertIn('add --runs 200', self.user.run('bless', 'job.yaml', '--why=First').stdout)
        self.assertRegex(self.user.run('check', 'job.yaml').stdout,
                         r'(?s)\AMeans of job.yaml, unchanged .*\n1 passed, 0 failed\n\Z')
        self.assertIn('--extend needs a statistical baseline',
                      self.user.run('check', 'job.yaml', '--extend=200').stdout)
        # The run of this seed does not even notice the option.
        self.user.write('flink.yaml', FIXED.replace('timeout: 1 d', 'timeout: 2 d'))
        lines = self.user.run('check', 'job.yaml').stdout.splitlines()
        self.assertEqual((lines[0], lines[-1]),
                         ('unclear  job.yaml', '0 passed, 0 failed, 1 unclear'))
        self.assertIn('bless job.yaml --runs 200', lines[2])
        self.assertEqual(self.user.json('check', 'job.yaml')['unclear'], 1)

    def test_check_lets_the_runs_judge_a_recovery_that_is_disabled_on_purpose(self):
        self.user.run('bless', 'job.yaml', '--runs=40', '--why=First')
        disabled = FIXED.replace('enabled: true', 'enabled: false')
        allowed = '# recoup: allow RECOVERY-OFF until 2999-01-01, the job is short\n'
        for comment, is_named in ('', True), (allowed, False):
            self.user.write('flink.yaml', disabled + comment)
            screen = self.user.run('check', 'job.yaml', codes=(1,)).stdout
            self.assertEqual('the change disables job recovery' in screen, is_named)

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
        self.assertIn('--strict passes, because these findings are for 1 of 2', done.stderr)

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

    def test_doubled_runs_are_explained(self):
        done = self.user.run('sweep', 'job.yaml', '--vary=flush-interval=500ms', '--runs=3')
        self.assertIn('each row gets 6 runs', done.stderr)
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT runs FROM v_setting'), [(6,)])

    def test_the_json_of_lint_has_no_option_that_its_text_withholds(self):
        self.user.write('job.yaml', SINK_JOB)
        findings = self.user.json('lint', 'job.yaml')['advice']
        self.assertEqual([each['lines'] for each in findings if each['rule'] == 'SINK-TWICE'], [[]])

    def test_the_printed_sweep_with_fixes_has_its_own_database(self):
        self.user.write('flink.yaml', UNFIXED)
        self.user.write('grid.yaml', GRID)
        screen = self.user.run('sweep', 'grid.yaml', '--exit-zero').stdout
        command = re.search(r'^  recoup (sweep .*--fixes advised.*)$', screen, re.MULTILINE)[1]
        self.assertEqual(self.user.run(*command.split()).stderr, '')


class Causes(Case):
    def test_equal_durations_are_named_and_no_untried_remedy_is(self):
        self.user.write('job.yaml', EQUAL_JOB)
        self.assertIn('note EQUAL-DURATIONS', self.user.run('lint', 'job.yaml', '--strict').stderr)
        screen = unwrapped(self.sweep_file({'min-pause': '1 s, 20 s'}, runs=8))
        self.assertEqual(screen.count('(EQUAL-DURATIONS)'), 1)
        self.assertNotRegex(screen, 'hardly changes|[Tt]ry ')
        spread = re.search(r'`(duration: .*?)`', screen)[1]
        self.user.write('job.yaml', re.sub(r'duration: \d+ s', spread, EQUAL_JOB))
        self.assertNotIn('EQUAL-DURATIONS', self.user.run('lint', 'job.yaml').stderr)

    def test_a_sweep_of_a_failure_rate_has_a_result(self):
        self.user.write('job.yaml', JOB + 'faults: [{name: jm, kill: jobmanager, '
                        'every: {exponential: {mean: 30 min}}}]\n')
        screen = self.sweep_file({'faults.jm.every.exponential.mean': '10 min, 30 min, 10 h'},
                                 failure=None)
        found = re.match(r'Lost work falls from ([\d.]+) to ([\d.]+) slot-(\w+) as the time '
                         r'between `jm` faults grows from 10 min to 10 h\.', unwrapped(screen))
        lost = [row['lost_slot_hours'] for row in self.query('SELECT * FROM v_setting ORDER BY 2')]
        scale = PER_HOUR[found[3]]
        for shown, stored in zip(found.group(1, 2), (lost[0], lost[-1])):
            self.assertAlmostEqual(float(shown), scale * stored, delta=0.01 * scale * lost[0])
        self.assertIn('\njm.every.exponential.mean ', screen)
        self.screen('--where', 'jm.every.exponential.mean > 20 min')

    def test_conditions_without_an_order_give_a_range_or_no_difference(self):
        self.user.write('job.yaml', JOB + f'config: {{{PAUSE}: 1 s}}\n')
        self.assertRegex(unwrapped(self.sweep_file({'storage': 'hdfs, s3, nfs'})),
                         r'^Lost work ranges from .* with storage=(hdfs|nfs) to .* storage=s3\.')
        self.assertRegex(self.sweep_file({'network.latency': '1 ms, 2 ms, 3 ms'}, runs=8),
                         r'^Lost work is about .* in all conditions\.')

    def test_a_comparison_says_that_its_rows_have_the_fixes(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--vary=profile=flink-1.20,hardened', '--runs=8')
        self.assertIn('with the fixes in each.', unwrapped(screen.split('\n\n')[0]))
        self.assertNotIn('These rows have the fixes', unwrapped(screen))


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

    def test_it_has_at_most_60_lines_and_ends_with_the_gain_and_the_cost(self):
        lines = self.screen.splitlines()
        self.assertLessEqual(len(lines), 60)
        self.assertRegex(lines[0], r'^Apply \d fixes, including flush-interval 100 ms, and set ')
        self.assertRegex(closing(self.screen), re.escape(lines[0]) +
                         r' That gives \d+% less lost work .*, for .*\d+% more requests\.$')
        self.assertIn('\nflush-interval: A fix sets 100 ms, which keeps hangs', self.screen)

    def test_each_fix_has_one_comment_with_its_rule_and_cost(self):
        comments = re.findall(r'^# (.*)\n(?!#)', self.screen, re.MULTILINE)
        fixes = [each for each in comments if re.fullmatch(r'[A-Z0-9-]+ fix\. Cost: .+\.', each)]
        self.assertEqual(len(fixes), int(self.screen.split()[1]))

    def test_each_timeout_has_one_row_and_the_rest_is_verbose(self):
        for (name,) in self.query("SELECT name FROM sweep WHERE name LIKE '%/%timeout'"):
            title = name.split('/')[1].replace('heartbeat-', 'heartbeat.')
            self.assertEqual(len(re.findall(f'^{title} ', self.screen, re.MULTILINE)), 1)
        self.assertNotIn('was not chosen', unwrapped(self.screen))
        self.assertIn('was not chosen: it can already expire in a JobManager pause shorter than',
                      unwrapped(self.verbose))
        self.assertNotIn('too close to rank', unwrapped(self.verbose))

    def test_current_is_only_the_job_as_written(self):
        for screen in self.screen, self.verbose:
            self.assertNotRegex(screen, r'(?m)^\d+ \w+ current')
            self.assertRegex(screen, r'(?m)^3 min unchanged ')
        self.assertRegex(self.verbose, r'(?m)^1 s unchanged ')

    def test_advise_has_no_other_count_of_the_changes(self):
        self.assertNotRegex(unwrapped(self.user.run('advise', 'job.yaml').stdout), r'\d+ changes')

    def test_the_query_of_the_manual_gives_the_table(self):
        manual = (ROOT / 'docs' / 'sql.md').read_text()
        rows = self.query(re.search(r'\n    (SELECT min_pause_s.*?);', manual, re.DOTALL)[1])
        table = self.verbose[self.verbose.index('\nmin-pause '):].split('\n\n')[0]
        shown = re.findall(r'(?m)^(\d+) (s|min) .*?\d+/40 +([\d.]+) ', table)
        self.assertEqual([row[0] for row in rows],
                         [int(n) * (60 if unit == 'min' else 1) for n, unit, _ in shown])
        scale = PER_HOUR[re.search(r'slot-(\w+)', table)[1]]
        for row, (_, _, lost) in zip(rows, shown):
            self.assertAlmostEqual(scale * row[2], float(lost), delta=0.02 * float(lost))

    def test_the_extension_selects_the_format(self):
        for name, start in (('a.csv', 'point'), ('a.json', '{'), ('a.HTML', '<!doctype'),
                            ('a.svg', '<')):
            self.assertNotIn('warning', self.user.run('report', 'job.db', '-o', name).stderr)
            self.assertIn(start, self.user.read(name)[:40])
        chart = self.user.run('report', 'job.db', '--figure=settings').stdout
        self.assertEqual(self.user.read('a.svg'), chart)
        self.assertNotIn('heartbeat', chart)
        for name, words, start in (('a.png', (), '<!'), ('a.pdf', ('--figure=settings',), chart)):
            errors = self.user.run('report', 'job.db', '-o', name, *words).stderr
            self.assertIn('because report cannot write', errors)
            self.assertTrue(self.user.read(name).startswith(start))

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
