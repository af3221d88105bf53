#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sweep makes and shows only its own runs, and `advise` continues from them."""
import pathlib
import re
import shlex
import unittest

from small_jobs import FIXED, JOB, PAUSE, SINK_JOB, UNFIXED, Case, pasted, unwrapped

ROOT = pathlib.Path(__file__).resolve().parents[3]
VARY = 'job.yaml', '--vary=min-pause=1s,10s,1min'
KUBERNETES = '''high-availability.type: kubernetes
execution.batch.job-recovery.enabled: true
'''
ATTEMPTS = 'restart-strategy.fixed-delay.attempts'
SIZES = f'''version: 1
name: sizes
scenario: job.yaml
failure: taskmanager-loss
set: {{restart-strategy.type: fixed-delay, {ATTEMPTS}: 9,
      restart-strategy.fixed-delay.delay: 5 s}}
axes:
  - {{path: cluster.workers, values: [1, 2, 3, 4]}}
  - {{path: {ATTEMPTS}, values: [9, 30]}}
replications: 100
'''
SIZES_JOB = '''version: 1
name: job
config-file: flink.yaml
job:
  fixed-parallelism: true
  stages:
    - {name: read, parallelism: 16, duration: {lognormal: {median: 2 min, sigma: 0.6}},
       source: {connector: filesystem, splits: 200}}
    - {name: join, parallelism: 48, duration: {lognormal: {median: 1 min, sigma: 0.3}},
       inputs: [read]}
cluster: {workers: 4, slots: 2}
'''
# Its subtasks are so long that the snapshot pause matters less than the storage.
LONG_JOB = JOB.replace('40 s', '10 min').replace('60 s', '10 min')


def headline(screen):
    return unwrapped(screen.partition('\n\n')[0])


def note(screen, label):
    return [unwrapped(each) for each in re.findall(rf'(?m)^{label} +(.*(?:\n {{9}}.*)*)', screen)]


class Measured(Case):
    def follow(self, *words):
        """Runs the command that the sweep has printed."""
        return self.user.json(*shlex.split(self.result()['command'])[1:], *words)

    def scalar(self, sql):
        (row,) = self.user.sql('study.db', sql)
        return row[0]


class Division(Measured):
    def setUp(self):
        super().setUp()
        self.user.write('flink.yaml', UNFIXED)

    def test_a_sweep_names_the_best_values_and_the_command_for_the_options(self):
        screen = self.sweep(*VARY)
        result = self.result()
        self.assertEqual((result['status'], result['lines'], result['choices']), ('change', [], []))
        self.assertEqual(result['command'],
                         'recoup advise job.yaml --vary min-pause=1s,10s,1min --db study.db')
        self.assertIn(f'\n  {result["command"]}\n', screen)
        self.assertNotIn(PAUSE, screen)
        self.assertLessEqual(len(screen.splitlines()), 30, screen)
        self.assertEqual(self.query('SELECT * FROM v_advice'), [])
        self.assertEqual(self.query('SELECT DISTINCT failure FROM cell'), [{'failure': 'none'}])
        self.assertEqual(self.scalar('SELECT sum(is_recommended) FROM v_setting'), 1)
        self.assertIn('covers only runs with a JobManager crash', note(screen, 'Result')[0])
        rules = {line['rule'] for line in self.follow()['lines']} - {'TUNING'}
        self.assertIn(f'The rows have {len(rules)} fixes', note(screen, 'Fixes')[0])

    def test_advise_continues_every_kind_of_sweep_without_repeating_a_run(self):
        self.sweep_file({'min-pause': '10 s, 3 min'}, runs=10)
        self.user.write('flink.yaml', FIXED.replace('env.java.opts.jobmanager: -Xrs', ''))
        for words in (VARY, ('job.yaml', '--runs=10'), ('study.yaml',),
                      ('study.yaml', '--fixes=advised'), (*VARY, '--failure=shutdown')):
            with self.subTest(words):
                self.sweep(*words)
                executions = self.query('SELECT * FROM execution')
                advice = self.follow()
                self.assertEqual(self.query('SELECT * FROM execution'), executions)
                self.assertEqual(pasted(self.result()), pasted(advice))
                self.assertIn(PAUSE, pasted(advice))
                self.assertIsNone(self.result()['command'])
                self.assertEqual(self.scalar('SELECT sum(is_recommended) FROM v_advice'), 1)
                self.assertEqual(self.user.json('advise', *words), advice)
                self.assertEqual(self.user.json('advise', *words, '--db=study.db'), advice)

    def test_a_repeated_sweep_shows_only_its_runs_and_keeps_a_valid_advice(self):
        first = self.sweep(*VARY)
        self.follow()
        advised = self.result(), self.query('SELECT * FROM v_setting')
        self.assertEqual(self.user.run('sweep', *VARY, '--db=study.db').stdout, first)
        self.assertEqual((self.result(), self.query('SELECT * FROM v_setting')), advised)
        self.user.run('sweep', *VARY, '--runs=41', '--db=study.db')
        self.assertEqual(self.result()['lines'], [])
        self.assertEqual(self.query('SELECT * FROM advice_cell'), [])

    def test_only_the_advice_has_the_restart_delay(self):
        self.user.run('examples', 'examples')
        self.sweep('examples/daily.yaml', '--runs=10')
        self.assertNotIn('initial-backoff', self.scalar("SELECT definition FROM sweep"
                                                        " WHERE name = 'daily'"))
        (delay,) = (line['value'] for line in self.follow()['lines']
                    if line['rule'] == 'RESTART-DELAY')
        self.assertEqual(self.scalar("SELECT DISTINCT printf('%d s', restart_delay_s)"
                                     ' FROM v_setting WHERE is_recommended'
                                     ' AND restart_delay_s NOT NULL'), delay)

    def test_too_few_runs_tune_nothing_in_the_advice_either(self):
        self.assertIn('covers only 2 runs', unwrapped(self.sweep(*VARY, '--runs=2')))
        self.assertNotIn('TUNING', {line['rule'] for line in self.follow()['lines']})
        self.assertEqual(self.query('SELECT * FROM v_setting WHERE is_recommended'
                                    ' AND min_pause_s <> 180'), [])

    def test_rates_do_not_make_it_another_sweep(self):
        self.sweep(*VARY, '--runs=10')
        self.assertIsNotNone(self.follow('--rate=taskmanager-loss=300')['month_with_lines'])

    def test_the_command_selects_one_of_several_conditions(self):
        self.user.write('flink.yaml', FIXED)
        self.sweep_file({'workers': '3, 4', 'min-pause': '10 s, 3 min'}, runs=10)
        self.assertRegex(self.result()['command'],
                         r'^recoup advise job.yaml --set cluster.workers=3 --vary ')
        whole = self.user.json('advise', 'study.yaml')
        self.assertIn('workers=3', whole['note'])
        self.assertEqual(pasted(self.follow()), pasted(whole))

    def test_hardened_has_no_command_and_advise_simulates_flink(self):
        self.user.write('job.yaml', JOB + 'profile: hardened\n')
        screen = self.sweep(*VARY, '--runs=10')
        self.assertEqual(self.query('SELECT DISTINCT profile FROM point'),
                         [{'profile': 'hardened'}])
        self.assertIsNone(self.result()['command'])
        self.assertIn('simulates Flink', note(screen, 'Profile')[0])
        self.assertIn('hardened', self.user.json('advise', *VARY, '--db=flink.db')['note'])
        self.assertEqual(self.user.sql('flink.db', 'SELECT DISTINCT profile FROM point'),
                         [('flink-1.20',)])

    def test_the_verdict_covers_the_swept_failure_and_check_the_others(self):
        """The job fails only when it loses a TaskManager, and its comment accepts that."""
        self.user.write('flink.yaml', re.sub(r'restart-strategy.*\n', '', FIXED) +
                        '# recoup: allow NO-RESTART until 2999-01-01, accepted\n')
        words = *VARY, '--runs=10'
        risk = "because of a rule that the job's comments allow"
        self.assertNotIn(risk, unwrapped(self.user.run('sweep', *words).stdout))
        done = self.user.run('sweep', *words, '--failure=taskmanager-loss', '--db=lost.db')
        self.assertIn(risk, unwrapped(done.stdout))
        self.user.run('advise', *words, '--failure=taskmanager-loss', '--db=lost.db')

    def test_a_written_expect_is_tested_with_the_faults_that_it_is_for(self):
        """A late crash loses more than the bound, and the scenario's early one does not."""
        job = JOB + 'faults: [{at: 20 s, kill: jobmanager}]\nexpect: {lost-work: {at-most: %s}}\n'
        for bound, code in ('90 s', 0), ('1 s', 1):
            self.user.write('job.yaml', job % bound)
            self.user.run('sweep', *VARY, f'--db={code}.db', codes=(code,))
            self.assertEqual(self.user.json('recommend', f'{code}.db')['result']['verdict'],
                             ('pass', 'fail')[code])
        self.assertTrue(self.user.sql('0.db', 'SELECT 1 FROM run JOIN point_role USING (point_id)'
                                              ' WHERE is_recommended AND NOT expectations_met'))

    def test_options_that_need_a_sweep_are_rejected_without_one(self):
        self.sweep_file({'min-pause': '10 s'}, runs=1)
        for words, message in ((('--db=study.db',), 'requires a job or a sweep file'),
                               ((*VARY, '--no-tune'), '--vary cannot be combined with --no-tune'),
                               (('study.yaml', '--drill'), 'a sweep file cannot be combined'),
                               (('--jobs=.', '--failure=pause'), 'cannot be combined with --jobs')):
            self.assertIn(message, unwrapped(self.user.run('advise', *words, codes=(2,)).stderr))

    def test_the_stored_options_are_those_of_the_present_files(self):
        """Both versions of the file resolve to the same cells."""
        sql = 'SELECT choice, options, is_recommended FROM v_advice'
        words = 'advise', 'job.yaml', '--vary=min-pause=3min', '--runs=10'
        self.user.write('flink.yaml', FIXED.replace('env.java.opts.jobmanager: -Xrs', ''))
        self.user.run(*words, '--db=fresh.db')
        before = self.user.read('flink.yaml')
        self.user.run(*words, '--write')
        self.user.run(*words, '--db=used.db')
        self.user.sql('used.db', "UPDATE sweep SET name = 'pasted', sweep_key = 'pasted'")
        self.user.sql('used.db', "UPDATE point SET point_key = 'pasted ' || point_key")
        self.user.sql('used.db', "UPDATE plan SET run_key = 'pasted ' || run_key")
        self.user.write('flink.yaml', before)
        self.user.run('sweep', *words[1:], '--db=used.db')
        self.user.run(*words, '--db=used.db')
        self.assertEqual(self.user.sql('used.db', sql + " WHERE sweep = 'job'"),
                         self.user.sql('fresh.db', sql))
        (options,), = self.user.sql('used.db', 'SELECT options FROM v_advice WHERE is_recommended')
        self.assertIn('-Xrs', options)

    def test_a_dry_run_counts_every_run_of_the_command(self):
        for expect, words in ('', VARY), ('', ('job.yaml',)), ('expect: {allow: [hung]}\n', VARY):
            self.user.write('job.yaml', JOB + expect)
            plan = self.user.run('sweep', *words, '--dry-run').stdout
            self.sweep(*words)
            planned = int(re.search(r'Runs: (\d+) to do', plan)[1])
            self.assertEqual(planned, self.scalar(
                'SELECT (SELECT count(*) FROM run) + (SELECT count(*) FROM cell_run)'))


class Screens(Measured):
    def test_two_storages_open_with_their_difference_and_have_their_own_notes(self):
        self.user.write('job.yaml', LONG_JOB)
        screen = self.sweep('job.yaml', '--vary=min-pause=1s,10s,10min', '--vary=storage=hdfs,s3',
                            '--runs=20')
        self.assertRegex(headline(screen),
                         r'^With the fixes, storage has the largest effect: .* hdfs to .* s3\.')
        hdfs, s3 = screen.split('\nstorage=hdfs: ')[1].split('\nstorage=s3: ')
        self.assertEqual((len(note(hdfs, 'Lost')), note(hdfs, 'Storage')), (1, []))
        self.assertIn('was not yet stored', note(s3, 'Lost')[0])
        self.assertIn('storageDir to HDFS', note(s3, 'Storage')[0])
        self.assertIn('min-pause', note(s3, 'Flat')[0])
        self.assertEqual(self.query("SELECT min_pause_s FROM v_setting WHERE storage = 's3'"
                                    ' AND is_on_front'), [{'min_pause_s': 600}])

    def test_a_sweep_of_storages_alone_gives_the_reason(self):
        self.user.write('job.yaml', LONG_JOB)
        screen = self.sweep('job.yaml', '--vary=storage=hdfs,s3', '--runs=10')
        self.assertRegex(note(screen, 'Storage')[0], r'storage=s3, \d+% .* not yet stored')

    def test_a_default_that_is_no_part_of_the_identity_is_the_current_row(self):
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--vary=estimates.failure-first=10%,90%', '--runs=10')
        self.assertRegex(screen, r'\n50% current .*\n  as written .*\n90% ')

    def test_a_grid_has_a_sentence_on_each_axis(self):
        screen = self.sweep('job.yaml', '--vary=min-pause=10s', '--vary=flush-interval=100ms,30s',
                            '--runs=20')
        self.assertRegex(headline(screen), '^min-pause has the largest effect')
        self.assertRegex(note(screen, 'Effect')[0],
                         r'^flush-interval changes .*the requests from \d+ with 30 s to')

    def test_a_row_that_loses_less_than_the_best_has_its_price(self):
        self.user.write('job.yaml', JOB.replace('assignment: fixed', 'split-state: 200 kb'))
        screen = self.sweep('job.yaml', '--set=min-pause=20s', '--vary=min-pause=1s')
        self.assertIn('current values are best: min-pause 20 s', headline(screen))
        self.assertRegex(note(screen, 'Balance')[0],
                         r'^min-pause 1 s saves \d+% of the lost work, but writes \d+% more')

    def test_the_chart_of_a_flat_sweep_names_the_storage(self):
        for storage in 's3', 'hdfs':
            self.sweep('job.yaml', f'--set=storage={storage}', '--vary=min-pause=10s', '--runs=10')
            chart = self.user.run('report', 'study.db', '--figure=settings').stdout
            self.assertEqual('object store such as S3' in chart, storage == 's3')

    def test_the_default_sweep_of_a_job_with_many_fixes_has_every_axis(self):
        self.user.write('flink.yaml', KUBERNETES)
        screen = self.sweep('job.yaml', '--runs=20')
        for axis in ('min-pause', 'flush-interval', 'buffer-size', 'heartbeat.timeout',
                     'lease-duration', 'recovery-timeout', 'restart-delay'):
            self.assertRegex(screen, rf'(?m)^(Flat +| {{9}})?{axis}\b')
        self.assertRegex(screen, r'\n  75 s -> 15 s +JobManager \w+ +\d+/20 +[\d.]+ -> \d')
        self.assertIn('buffer-size', note(screen, 'Flat')[0])
        self.assertIn('because', note(screen, 'Flat')[0])

    def test_each_section_is_compared_with_its_own_current_value(self):
        screen = self.sweep('job.yaml', '--verbose')
        pause = self.result()['balanced']['values']['min-pause']
        self.assertNotEqual(pause, '3 min')
        rows = re.search(r'\nflush-interval\n((?:  .*\n)+)', screen)[1].splitlines()
        changes = {cells[0].split(' s')[0]: cells[3]
                   for cells in (re.split('  +', row.strip()) for row in rows)}
        self.assertEqual(changes['1'], 'current')
        self.assertRegex(changes['1 min avoid'], r'^\+\d+ to \+\d+%')
        self.assertIn(f'The rows of flush-interval have min-pause {pause}.', unwrapped(screen))

    def test_a_job_without_an_event_log_has_nothing_to_tune(self):
        self.user.write('flink.yaml', ''.join(f'# recoup: allow {rule} until 2999-01-01, accepted\n'
                                              for rule in ('NO-HA', 'NO-RESTART')) +
                        'execution.target: yarn-application\n')
        screen = self.sweep('job.yaml', '--runs=10')
        self.assertIn('no event log is read', headline(screen))
        self.assertNotIn('recommended', screen)
        self.assertEqual((self.result()['status'], self.result()['reason']), ('none', 'no-log'))

    def test_the_warning_about_an_absent_option_quotes_no_line(self):
        self.user.write('flink.yaml', 'execution.target: yarn-application\n')
        lines = self.user.run('lint', 'job.yaml', codes=(0, 1)).stderr.splitlines()
        self.assertRegex(lines[0], r'^flink.yaml: warning: high-availability.type is not set')
        self.assertIn('NO-HA', lines[1])

    def test_the_manual_names_what_saves_the_work_lost_to_restarts(self):
        self.user.write('job.yaml', JOB.partition('  stages:')[0] + '''  stages:
    - {name: map, parallelism: 40, duration: {lognormal: {median: 15 s, sigma: 0.3}}}
    - {name: sort, parallelism: 40, duration: {lognormal: {median: 20 s, sigma: 0.3}},
       inputs: [{from: map, exchange: pointwise}]}
''')
        self.sweep('job.yaml', '--vary=min-pause=2s')
        fixed, tuned = (self.result()[role]['lost_work_by_group_ns']['restarts']
                        for role in ('fixed', 'balanced'))
        self.assertLess(tuned, fixed / 2)
        self.assertRegex((ROOT / 'docs/sweeps.md').read_text(encoding='utf-8'),
                         r'\| Failures and restarts \|.*snapshot pause')


class Choices(Measured):
    def write_file(self):
        return self.user.write('study.yaml', 'version: 1\nname: study\nscenario: job.yaml\n'
                               'failure: crash\naxes: [{path: min-pause, values: [10 s, 3 min]}]\n')

    def test_a_file_gets_the_default_runs_of_its_job(self):
        for job, runs in (JOB, 40), (SINK_JOB, 200):
            self.user.write('job.yaml', job)
            self.sweep(self.write_file())
            self.assertEqual(self.query('SELECT DISTINCT runs FROM v_setting'), [{'runs': runs}])

    def test_too_few_runs_recommend_nothing(self):
        bound = '--minimize=bytes', '--at-most=lost-work p95 1 h'
        for runs, compares, has_percentile in ((1, False, False), (9, False, False),
                                               (10, True, False), (20, True, True)):
            self.sweep(self.write_file(), f'--runs={runs}')
            self.assertEqual(self.scalar('SELECT sum(is_recommended) FROM v_setting'), compares)
            for question, has_answer in ((), compares), (bound, has_percentile):
                result = self.result(*question)
                self.assertEqual((result['status'] == 'none', result['reason']),
                                 (False, None) if has_answer else (True, 'few-runs'))
                self.assertTrue(has_answer or not result['lines'])

    def test_the_setting_for_all_conditions_is_safe_in_each(self):
        self.user.write('job.yaml', SIZES_JOB)
        self.user.write('flink.yaml', re.sub(r'restart-strategy.*\n', '', FIXED))
        self.sweep(self.user.write('sizes.yaml', SIZES))
        failed = self.scalar('SELECT sum(failed) FROM v_setting')
        self.assertIn(failed, range(2, 5), 'over 1% of one condition, and at most 1% of all')
        across = self.result('--across=workers')
        self.assertEqual((across['status'], pasted(across)), ('change', {ATTEMPTS: '30'}))
        self.assertIn('30', self.result()['common']['values'].values())

    def test_an_objective_says_why_it_recommends_nothing(self):
        self.user.write('job.yaml', SINK_JOB.replace('parallelism: 6, duration: 1 s',
                                                     'parallelism: 6, duration: 1 ms'))
        self.user.write('flink.yaml', UNFIXED)
        self.sweep('job.yaml', '--vary=min-pause=10s', '--failure=pause', '--runs=10')
        result = self.result('--minimize=lost-work')
        self.assertEqual((result['status'], result['reason']), ('none', 'untested-fixes'))
        self.assertIn('duplicate rows', headline(self.screen('--minimize=lost-work')))

    def test_the_help_has_the_margin_of_the_rule(self):
        self.sweep(*VARY)
        (margin,) = re.findall(r'within (\d+%) of the lowest',
                               unwrapped(self.user.run('recommend', '--help').stdout))
        reasons = {row['reason'] for row in self.result()['rows'] if row['verdict'] == 'costs-more'}
        self.assertEqual(reasons, {f'another configuration costs over {margin} less'})


if __name__ == '__main__':
    unittest.main(verbosity=2)
