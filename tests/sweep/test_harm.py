#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sweep pastes only tuned values that passed the test for harm, and known issues come first."""
import re
import shlex
import unittest

from small_jobs import FIXED, JOB, PAUSE, Case, pasted, unwrapped, verdicts

SESSION = 'high-availability.zookeeper.client.session-timeout'
REGISTRATION = 'cluster.registration.initial-timeout'
STANDBY = JOB + 'master: {standby: true}\n'


def harmed(test):
    return {failure for failure, effect in test['effects'].items() if effect['is_harm']}


def results(result):
    return [(test['result'], *test['values'].values()) for test in result['harm_tests']]


class Harm(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', STANDBY)

    def test_a_short_timeout_is_not_pasted_by_any_route(self):
        for sweep in (lambda: self.sweep_file({SESSION: '20 s, 60 s'}),
                      lambda: self.sweep('job.yaml', f'--vary={SESSION}=20s', '--runs=20')):
            screen = unwrapped(sweep())
            result = self.result()
            self.assertNotIn(SESSION, pasted(result))
            self.assertEqual(results(result), [('harmful', '20 s')])
            self.assertEqual(harmed(result['harm_tests'][0]), {'pause'})
            self.assertRegex(screen, r'less delay after a JobManager crash, but .* pause of 30 s')
            self.assertIn('overruled', verdicts(result).values())

    def test_a_shorter_pause_lets_it_pass(self):
        self.sweep_file({SESSION: '20 s, 60 s'})
        content = self.user.run('sweep', '--hash', 'study.db').stdout
        rows = self.query('SELECT count(*) FROM v_run UNION ALL SELECT count(*) FROM v_setting')
        self.user.run('sweep', 'study.yaml', '--db=study.db', '--longest-pause=3s')
        self.assertEqual(pasted(self.result()), {SESSION: '20 s'})
        self.assertEqual(self.user.run('sweep', '--hash', 'study.db').stdout, content)
        self.assertEqual([row['count(*)'] for row in rows], [80, 2])

    def test_a_longer_pause_does_not_hide_the_harm_of_a_shorter_one(self):
        self.sweep_file({SESSION: '10 s, 60 s'}, '--longest-pause=2min', runs=20)
        self.assertEqual(results(self.result()), [('harmful', '10 s')])

    def test_an_objective_pastes_no_rejected_value(self):
        self.sweep_file({SESSION: '20 s, 60 s'}, runs=20)
        self.assertEqual(self.result('--minimize=delay')['configuration'], {})
        screen = self.screen('--minimize=delay')
        self.assertTrue(screen.startswith('Not recommended: session-timeout 20 s'), screen)
        self.assertNotRegex(screen, r'(?m)^Recommended| s recommended')

    def test_a_value_that_is_left_out_is_not_marked_as_recommended(self):
        screen = self.sweep_file({SESSION: '5 s, 10 s', 'min-pause': '10 s, 3 min'}, runs=20)
        self.assertEqual(pasted(self.result()), {PAUSE: '10 s'})
        self.assertNotRegex(screen, r'\* recommended| s recommended')
        self.assertEqual(self.query('SELECT * FROM v_setting WHERE is_recommended'), [])
        chart = self.user.run('report', 'study.db', '--figure=settings').stdout
        self.assertEqual(chart.count('>recommended<'), 1)

    def test_the_other_settings_keep_their_gain(self):
        self.sweep_file({SESSION: '10 s, 20 s, 60 s', 'min-pause': '10 s, 3 min'})
        result = self.result()
        self.assertEqual(pasted(result), {PAUSE: '10 s'})
        self.assertEqual(results(result),
                         [('harmful', '10 s'), ('harmful', '20 s'), ('passed', '10 s')])
        self.assertTrue(result['is_tested_for_harm'])

    def test_the_next_best_value_is_tried(self):
        self.sweep_file({SESSION: '4 s, 20 s, 60 s'}, '--longest-pause=5s')
        self.assertEqual(results(self.result()), [('harmful', '4 s'), ('passed', '20 s')])

    def test_a_fix_can_have_a_cost(self):
        wait = 'execution.batch.job-recovery.previous-worker.recovery.timeout'
        self.user.write('flink.yaml', FIXED + f'{wait}: 2 s\n')
        self.user.write('job.yaml', STANDBY.replace('slots: 2', 'slots: 2, reconnect: 8 s'))
        self.sweep_file({'recovery-timeout': '2 s, 5 min'})
        result = self.result()
        self.assertEqual(pasted(result), {wait: '5 min'})
        self.assertIn('node-loss', harmed(result['harm_tests'][0]))
        self.assertRegex(result['lines'][0]['cost'], r'Cost: [^(]*node loss')

    def test_a_file_without_the_current_value(self):
        self.sweep_file({'min-pause': '10 s, 1 min'})
        result = self.result()
        self.assertEqual(pasted(result), {PAUSE: '10 s'})
        self.assertRegex(result['lines'][0]['cost'], r'less lost work.*Cost: .*bytes')
        for current in '1 s', '59 s':
            self.user.write('flink.yaml', FIXED + f'{PAUSE}: {current}\n')
            self.sweep_file({'min-pause': '1 min, 10 min'})
            result = self.result()
            self.assertEqual((pasted(result), result['status']), ({}, 'keep'))
            self.assertNotIn('recommended', verdicts(result).values())

    def test_harmful_values_are_left_out_if_the_file_has_no_other(self):
        self.sweep_file({SESSION: '10 s, 20 s', 'min-pause': '10 s, 1 min'})
        self.assertEqual(pasted(self.result()), {PAUSE: '10 s'})

    def test_the_figures_of_a_test_appear_only_under_its_condition(self):
        screen = self.sweep_file({'workers': '2, 4', 'min-pause': '10 s, 2 min'})
        result = self.result()
        self.assertEqual([each['status'] for each in result['conditions']], ['change', 'untested'])
        test, = result['harm_tests']
        self.assertEqual(test['condition'], 'workers=2')
        lost_ns = [each['balanced']['lost_work_ns'] for each in result['conditions']]
        self.assertAlmostEqual(test['effects']['crash']['lost_work_ns']['after'] / lost_ns[0], 1,
                               delta=0.3)
        rows = [row.split() for row in re.findall(r'(?m)^Lost work \(\S+\)  (.*)', screen)]
        self.assertEqual([len(row) > 1 for row in rows], [True, False])
        self.assertRegex(screen.splitlines()[0], r'for workers=2\.$')

    def run_printed_test(self, screen):
        self.assertIn('not tested for harm', unwrapped(screen))
        return self.user.run(*shlex.split(re.search(r'(?m)^  recoup (sweep .*)', screen)[1]))

    def test_merged_shards_say_how_to_test(self):
        self.sweep_file({SESSION: '20 s, 60 s'}, '--shard=1/2')
        self.user.run('sweep', 'study.yaml', '--shard=2/2', '--db=other.db')
        self.user.run('merge', 'study.db', 'other.db')
        self.assertEqual(pasted(self.result()), {SESSION: '20 s'})
        self.assertFalse(self.result()['is_tested_for_harm'])
        self.run_printed_test(self.screen())
        self.assertEqual(pasted(self.result()), {})
        self.user.run('merge', 'other.db', 'study.db')

    def test_a_merge_keeps_the_tests_in_any_order(self):
        self.sweep_file({SESSION: '20 s, 60 s'}, runs=20)
        whole = self.result()
        self.assertEqual(results(whole), [('harmful', '20 s')])
        self.user.run('sweep', 'study.yaml', '--shard=1/2', '--db=part.db')
        for files in (('a.db', 'part.db', 'study.db'), ('b.db', 'study.db', 'part.db'),
                      ('part.db', 'study.db'), ('study.db', 'a.db')):
            self.user.run('merge', *files)
            self.assertEqual(self.user.json('recommend', files[0]), whole, files)

    def test_the_printed_test_has_the_condition_and_the_pause(self):
        self.sweep_file({'workers': '2, 3', SESSION: '20 s, 60 s'}, '--longest-pause=3s', runs=20)
        self.run_printed_test(self.screen('--where=workers == 3'))
        self.assertEqual(pasted(self.user.json('recommend', 'job.db'))[SESSION], '20 s')
        for (scenario,) in self.user.sql('job.db', 'SELECT scenario FROM point'):
            self.assertIn('cluster.workers = 3', scenario)

    def test_a_selection_of_harmful_values_has_no_known_issue(self):
        self.sweep_file({SESSION: '20 s, 60 s'}, runs=20)
        self.assertEqual(self.result('--where=session-timeout < 30 s')['verdict'], 'harmful')

    def test_an_objective_says_how_to_test(self):
        self.sweep_file({SESSION: '20 s, 60 s', 'min-pause': '10 s, 3 min'})
        self.assertIn('Not recommended: session-timeout 20 s',
                      unwrapped(self.screen('--minimize=delay')))
        self.sweep_file({SESSION: '20 s, 60 s'}, '--shard=1/2')
        self.user.run('sweep', 'study.yaml', '--shard=2/2', '--db=other.db')
        self.user.run('merge', 'study.db', 'other.db')
        self.run_printed_test(self.screen('--minimize=delay'))
        self.assertEqual(results(self.user.json('recommend', 'job.db')), [('harmful', '20 s')])


class KnownIssues(Case):
    def sweep_unfixed(self, comment=''):
        self.user.write('flink.yaml', comment + FIXED.replace(f'{REGISTRATION}: 10 s\n', ''))
        self.user.write('job.yaml', JOB.replace('slots: 2', 'slots: 2, reconnect: 5 s'))
        return self.sweep_file({'min-pause': '10 s, 3 min'})

    def test_it_comes_before_tuning(self):
        screen = self.sweep_unfixed()
        result = self.result()
        issue, = result['known_issues']
        self.assertEqual((issue['rule'], issue['fix'][0]['key'], issue['is_fix_simulated']),
                         ('REG-TWICE', REGISTRATION, False))
        self.assertEqual(issue['command'], 'recoup advise job.yaml')
        self.assertEqual((REGISTRATION in pasted(result), PAUSE in pasted(result)), (True, False))
        self.assertIn('REG-TWICE', screen.splitlines()[0])
        for form in 'html', 'md':
            self.user.run('report', 'study.db', '--format', form, '-o', form)
            self.assertIn(REGISTRATION, self.user.read(form).replace('\\', ''))
            self.assertIn('--fixes advised', self.user.read(form).replace('\\', ''))

    def test_it_also_comes_first_in_a_tuning_file(self):
        self.sweep_unfixed()
        self.user.write('study.yaml', self.user.read('study.yaml') + 'tune: true\n')
        self.sweep('study.yaml')
        result = self.result()
        self.assertEqual((result['status'], result['verdict'], result['blocker']),
                         ('fix-first', 'known-issue', 'REG-TWICE'))
        self.assertEqual(self.query('SELECT * FROM v_setting WHERE is_recommended'), [])

    def test_job_recovery_is_an_issue_only_if_it_is_off_by_omission(self):
        line = 'execution.batch.job-recovery.enabled: true\n'
        for replacement, expected in (('', ('fix-first', 'RECOVERY-OFF')),
                                      (line.replace('true', 'false'), ('keep', None))):
            self.user.write('flink.yaml', FIXED.replace(line, replacement))
            screen = self.sweep_file({'min-pause': '10 s, 3 min'}, runs=10)
            result = self.result()
            self.assertEqual((result['status'], result['blocker']), expected)
            self.assertEqual(self.result('--minimize=lost-work')['status'], expected[0])
            self.assertEqual(screen.startswith('Enable job recovery'), not replacement)

    def test_a_suppressed_one_does_not(self):
        self.sweep_unfixed('# recoup: allow REG-TWICE until 2999-01-01, accepted\n')
        status = self.result()['status']
        (self.user.folder / 'flink.yaml').unlink()
        self.user.run('merge', 'copy.db', 'study.db')
        result = self.user.json('recommend', 'copy.db')
        self.assertEqual((result['known_issues'], result['status']), ([], status))
        self.assertNotEqual(status, 'fix-first')

    def test_the_sweep_of_a_job_has_simulated_the_fix(self):
        self.sweep_unfixed()
        self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=20')
        result = self.result()
        self.assertTrue(result['known_issues'][0]['is_fix_simulated'])
        self.assertLessEqual({REGISTRATION, PAUSE}, set(pasted(result)))


if __name__ == '__main__':
    unittest.main(verbosity=2)
