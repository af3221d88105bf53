#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What keeps a row from being recommended: one moment of failure, its I/O and known issues."""
import pathlib
import re
import unittest

from small_jobs import FIXED, FLUSH, JOB, PAUSE, SINK_JOB, Case, pasted, unwrapped, verdicts

JOBS = pathlib.Path(__file__).with_name('jobs')
PAUSES = {'min-pause': '10s, 3min'}
SHORT, CURRENT = 'min-pause=10s', 'min-pause=3min'
CRASH = '{at: 5 min, kill: jobmanager}'


class OneMoment(Case):
    def sweep_faults(self, faults, *words):
        self.user.write('job.yaml', f'{JOB}faults: [{faults}]\n')
        return self.sweep_file(PAUSES, *words, failure=None, runs=20)

    def check_screen(self, screen):
        self.assertNotIn(PAUSE, screen)
        self.assertIn('--failure crash', unwrapped(screen))
        self.assertRegex(screen, r'(?m)^3 min current +\d+/20 ')

    def check_is_limited(self, screen):
        result = self.result()
        self.assertEqual((result['reason'], result['best']), ('one-moment', SHORT))
        self.assertEqual(self.query('SELECT * FROM v_setting WHERE is_recommended'), [])
        self.assertIn(result['moment'], unwrapped(screen))
        self.check_screen(screen)
        self.check_screen(self.screen())

    def check_is_general(self):
        result = self.result()
        self.assertEqual(result['recommended'], SHORT)
        self.assertIsNone(result['moment'])

    def test_a_fixed_time(self):
        self.check_is_limited(self.sweep_faults(CRASH))
        self.assertEqual(self.result()['moment'], 'at 5 min')

    def test_a_share_of_the_job(self):
        self.check_is_limited(self.sweep_faults('{at: 55%, kill: jobmanager}'))

    def test_a_narrow_window(self):
        self.check_is_limited(
            self.sweep_faults('{at: {uniform: {from: 290 s, to: 310 s}}, kill: jobmanager}'))

    def test_a_wide_window_has_no_limit(self):
        self.sweep_faults('{at: {uniform: {from: 10%, to: 90%}}, kill: jobmanager}')
        self.check_is_general()

    def test_a_slow_taskmanager_has_no_moment(self):
        self.user.write('job.yaml', f'{JOB}faults: [{{at: 0 s, slow: taskmanager, factor: 5}}]\n')
        self.user.run('sweep', 'job.yaml', '--failure=scenario', '--db=study.db',
                      '--vary=config.execution.batch.speculative.enabled=false,true')
        result = self.user.json('recommend', 'study.db')
        self.assertIsNone(result['moment'])
        self.assertIsNotNone(result['recommended'])

    def test_a_trigger(self):
        self.check_is_limited(
            self.sweep_faults('{when: {stage: write, finished: 30%}, kill: jobmanager}'))

    def test_random_storage_errors_do_not_spread_the_crash(self):
        errors = '{every: {exponential: {mean: 1 min}}, fail: ETIMEDOUT, for: 2 s}'
        for faults in (f'{CRASH}, {errors}', f'{errors}, {CRASH}'):
            self.check_is_limited(self.sweep_faults(faults))

    def test_a_job_with_a_statistical_bound_gets_only_fixes(self):
        self.user.write('job.yaml', f'{JOB}faults: [{CRASH}]\n')
        screen = self.advise('job.yaml', '--vary', 'min-pause=10s,5min', '--runs', 10,
                             '--set', 'expect.delay={statistic: p95, at-most: 10 min}')
        self.assertIn('No setting is tuned, because every run fails at 5 min', unwrapped(screen))
        self.assertNotIn(PAUSE, pasted(self.result()))

    def test_an_objective(self):
        self.sweep_faults(CRASH)
        self.check_screen(self.screen('--minimize', 'lost-work'))
        self.assertNotIn('Recommended', self.screen('--minimize', 'lost-work'))
        result = self.result('--minimize', 'lost-work')
        self.assertEqual((result['moment'], result['best']['point']), ('at 5 min', SHORT))

    def test_the_named_option_lifts_the_limit(self):
        self.sweep_faults(CRASH, '--failure', 'crash')
        self.check_is_general()

    def test_a_random_time_in_the_scenario_has_no_limit(self):
        self.sweep_faults('{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}')
        self.check_is_general()


class InputAndOutput(Case):
    def setUp(self):
        super().setUp()
        # With many splits, reruns write more than the additional snapshots.
        self.user.write('job.yaml', JOB.replace('splits: 64, assignment: fixed', 'splits: 960'))
        self.printed = self.sweep_file(PAUSES)
        self.total = self.means('io_event_store_bytes')
        self.faultless = self.means('io_faultless_event_store_bytes')
        self.assertLess(self.total[SHORT], self.total[CURRENT])
        self.assertGreater(self.faultless[SHORT], self.faultless[CURRENT])

    def means(self, column):
        return dict(self.user.sql('study.db', f'SELECT label, avg({column}) FROM run'
                                  ' JOIN point ON point.id = point_id GROUP BY label'))

    def test_reruns_are_not_the_io_of_a_setting(self):
        requests = self.means('io_faultless_server_requests')
        for label, row in self.settings().items():
            self.assertAlmostEqual(row['bytes_written'], self.faultless[label], delta=1)
        best = self.result('--minimize', 'bytes')['best']
        self.assertAlmostEqual(best['mean'], self.faultless[CURRENT], delta=1)
        shown = re.search(r'(?m)^3 min current .* (\d+) KiB +(\d+)$', self.printed)
        self.assertAlmostEqual(int(shown[1]), self.faultless[CURRENT] / 1024, delta=0.51)
        self.assertAlmostEqual(int(shown[2]), requests[CURRENT], delta=0.51)
        # Without the reruns, the current pause saves less than 1% of the bytes.
        self.assertLess(self.faultless[SHORT], 1.01 * self.faultless[CURRENT])
        self.assertEqual([row['is_on_front'] for row in self.settings().values()], [1, 0])


class Eligibility(Case):
    def sweep_both_ways(self, pauses):
        """Returns the rows of v_setting, and the options that both routes print."""
        self.advise('job.yaml', '--vary', f'min-pause={pauses}', '--runs', 40)
        varied = self.result()
        self.sweep_file({'min-pause': pauses}, '--fixes=advised', seeds='stratified', advises=True)
        result = self.result()
        self.assertEqual(verdicts(result), verdicts(varied))
        self.assertEqual(pasted(result), pasted(varied))
        return self.settings(), pasted(result)

    def test_an_issue_of_every_value_rules_out_none(self):
        self.user.write('job.yaml', JOB + '    - {name: commit, parallelism: 24, duration: 1 s,'
                        ' sink: filesystem, inputs: [{from: write, exchange: pointwise}]}\n')
        rows, _ = self.sweep_both_ways('10s,1min')
        self.assertTrue(all(row['wrong_output'] for row in rows.values()))
        self.assertNotIn('known-issue', verdicts(self.result()).values())
        self.assertIsNotNone(self.result()['best'])

    def test_json_flags_only_the_rejected_value(self):
        self.user.write('job.yaml', SINK_JOB)
        self.sweep_file({'min-pause': '0s, 1s, 3min'})
        report = self.user.json('report', 'study.db')
        self.assertEqual([point['flagged'] for point in report['points']],
                         ['ZERO-PAUSE', None, None])
        self.assertEqual((report['best'], self.result()['best']), (2, 'min-pause=1s'))

    def test_the_only_value_without_wrong_output_is_recommended(self):
        self.user.write('job.yaml', SINK_JOB)
        rows, options = self.sweep_both_ways('1s,10s')
        self.assertEqual([row['min_pause_s'] for row in rows.values() if not row['wrong_output']],
                         [1])
        self.assertEqual(options[PAUSE], '1 s')

    def test_a_timeout_that_a_shorter_pause_outlasts_is_not_pasted(self):
        """After the assumed pause of 30 s, the session expires too, which hides the harm."""
        self.user.write('job.yaml', (JOBS / 'orders.yaml').read_text())
        words = 'job.yaml', '--failure=taskmanager-node-loss', '--runs=20'
        screen = self.advise(*words, '--vary=heartbeat.timeout=15s,25s')
        self.assertNotIn('heartbeat.timeout', pasted(self.result()))
        self.assertRegex(unwrapped(screen), r'Avoid heartbeat.timeout 15 s: .*--longest-pause')
        self.advise(*words, '--vary=heartbeat.timeout=25s', '--longest-pause=4s')
        self.assertIn(pasted(self.result())['heartbeat.timeout'], ('20 s', '25 s'))

    def test_a_best_row_that_mostly_fails_says_so_first(self):
        self.user.write('flink.yaml', 'execution.batch.job-recovery.enabled: true\n'
                        'high-availability.type: kubernetes\n'
                        'high-availability.storageDir: s3://bucket/ha\n')
        self.user.write('job.yaml', JOB + 'master: {standby: true}\n')
        opening = self.sweep_file(PAUSES).partition('\n\n')[0]
        row = self.settings()[self.result()['best']]
        self.assertGreater(row['failed'], 20)
        self.assertIn(f'in the best configuration, {row["failed"]} of 40 runs failed',
                      ' '.join(opening.split()))
        self.assertEqual(self.result()['lines'], [])

    def test_an_objection_names_only_the_setting_at_fault(self):
        screen = self.sweep_file({'min-pause': '1s, 10s, 3min', 'flush-interval': '1s, 10s'})
        self.assertRegex(screen, r'\nAvoid +flush-interval 10 s: ')

    def test_a_current_flush_interval_that_can_hang_is_replaced(self):
        self.user.write('flink.yaml', f'{FIXED}{FLUSH}: 10 s\n')
        self.sweep_file({'flush-interval': '1s, 10s, 1min'}, runs=20)
        result = self.result()
        self.assertEqual(result['recommended'], 'flush-interval=1s')
        self.assertEqual([(row['rule'], row['is_on_front']) for row in result['rows']],
                         [(None, True), ('FLUSH-LONG', False), ('FLUSH-LONG', False)])


class Shards(Case):
    def test_a_few_equal_pairs_are_not_stored_as_no_change(self):
        self.sweep_file({'flush-interval': '100ms, 200ms, 300ms, 400ms, 500ms, 1s'},
                        '--shard', '1/4')
        rows = self.query('''SELECT * FROM v_setting WHERE NOT is_current AND point_id IN (
            SELECT other.point_id FROM run AS other JOIN run AS own USING (seed)
            WHERE own.point_id = (SELECT point_id FROM v_setting WHERE is_current)
            GROUP BY other.point_id HAVING min(other.job_lost_work_ns = own.job_lost_work_ns))''')
        self.assertTrue(rows)
        screen = self.screen(codes=(4,))
        for row in rows:
            for column in ('percent', 'low_percent', 'high_percent'):
                self.assertIsNone(row[f'lost_change_{column}'])
            self.assertRegex(screen, rf'(?m)^{1000 * row["flush_interval_s"]:.0f} ms .*too few')


if __name__ == '__main__':
    unittest.main(verbosity=2)
