#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs start where they meet a failure of the history, and every figure uses their weights."""
import re
import shlex
import statistics

import workspace

# Without a failure, it takes the same time with every seed.
JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 4, slots: 2}
job:
  fixed-parallelism: true
  stages:
    - {name: read, parallelism: 24, duration: 10 min}
    - {name: sum, parallelism: 8, duration: 20 min, inputs: [read]}
"""
LOSS = '{name: spot, at: {trace: spot.csv, column: time}, kill: taskmanager}'
CRASH = '{at: {trace: spot.csv, column: time}, kill: jobmanager}'
RATE = '{every: {exponential: {mean: 2 h}}, kill: jobmanager}'
HOUR_S = 3600
DAY_S = 24 * HOUR_S
# Nine failures in three months, of which the last two come at 13:20.
TIMES_S = [*(day * DAY_S + 7 * HOUR_S for day in range(0, 70, 10)),
           *(day * DAY_S + 13 * HOUR_S + 1200 for day in (70, 80))]
PERIOD_S = (TIMES_S[-1] - TIMES_S[0]) * 9 / 8
PLAIN = '--set', 'history-sampling=plain'


class Case(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.configure(workspace.ADVISED)
        self.describe()
        self.record(TIMES_S)

    def describe(self, faults=LOSS, start='random', more=''):
        self.write('job.yaml', f'{JOB}history-start: {start}\nfaults: [{faults}]\n{more}')

    def record(self, times_s):
        self.write('spot.csv', 'time\n' + ''.join(f'{time_s} s\n' for time_s in times_s))

    def summary(self, *words, runs=40, codes=(0,)):
        return self.json('run', 'job.yaml', '--runs', runs, *words, codes=codes)['summary']

    def repeat(self, screen, codes=(0,)):
        """Makes the run of the first printed command that has a seed."""
        words = shlex.split(re.search(r'\S*recoup (run .* --seed \d+[^`\n]*)', screen)[1])
        return self.json(*words, codes=codes)

    def assert_close(self, value, expected, share=1e-3):
        self.assertGreater(expected, 0)
        self.assertAlmostEqual(value / expected, 1, delta=share)


class Figures(Case):
    def test_the_means_mix_the_hits_and_the_fault_free_runs(self):
        result = self.json('run', 'job.yaml', '--runs', 40, '--deadline', '55 min')
        summary, runs = result['summary'], [run['metrics'] for run in result['runs']]
        usual_ns = runs[0]['job_faultless_makespan_ns']
        share = 9 * usual_ns / 1e9 / PERIOD_S
        hit_ns = statistics.fmean(run['effective_delay_ns'] for run in runs)
        self.assertEqual([run['history_failures'] for run in runs], [1] * 40)
        self.assert_close(summary['hit_share_nano'] / 1e9, share)
        self.assert_close(summary['metrics_if_hit']['effective_delay_ns']['mean'], hit_ns)
        self.assert_close(summary['metrics']['effective_delay_ns']['mean'], share * hit_ns)
        duration = summary['metrics']['makespan_ns']
        self.assert_close(duration['mean'], usual_ns + share * hit_ns, 1e-4)
        self.assert_close(duration['p95'], usual_ns)
        self.assertEqual(duration['max'], max(run['job_makespan_ns'] for run in runs))
        self.assert_close(summary['deadline_missed_share_nano'] / 1e9,
                          share * summary['deadline_missed'] / 40)
        causes = summary['lost_work_by_cause'].values()
        self.assert_close(sum(cause['ns_total'] for cause in causes),
                          40 * summary['metrics']['lost_work_ns']['mean'])

    def test_an_outage_that_is_under_way_counts(self):
        self.describe('{at: {trace: spot.csv, column: time}, freeze: storage, for: 5 h}')
        result = self.json('run', 'job.yaml', '--runs', 40, codes=(0, 1))
        usual_s = result['runs'][0]['metrics']['job_faultless_makespan_ns'] / 1e9
        self.assert_close(result['summary']['hit_share_nano'] / 1e9,
                          9 * (usual_s + 5 * HOUR_S) / PERIOD_S)
        self.assertEqual(result['summary']['history']['met_failure'], 40)

    def test_statistics_use_the_weights_and_a_plain_bound_does_not(self):
        for bound, code in (('statistic: mean, at-most: 10 s', 0),
                            ('statistic: mean, at-most: 1 s', 1),
                            ('statistic: p95, at-most: 1 s', 0), ('at-most: 10 min', 1)):
            self.describe(more=f'expect: {{delay: {{{bound}}}}}')
            self.output('run', 'job.yaml', '--runs', 40, codes=(code,))

    def test_a_rare_failed_job_has_no_mean_duration(self):
        self.configure({**workspace.ADVISED, 'restart-strategy.type': 'none'})
        self.describe(more='expect: {allow: [failed, known-issues], '
                           'makespan: {statistic: mean, at-most: 1000 d}}')
        summary = self.summary(codes=(1,))
        self.assertEqual(summary['statistical_bounds'][0]['result'], 'missed')
        self.assertEqual(summary['bad_share_nano'], summary['hit_share_nano'])

    def test_one_seed_gives_one_run_whatever_was_shared(self):
        schedule = '{first: 13 h, every: 25 min}'
        early = '{at: {values: [8 h, 20 d]}, freeze: storage}'
        for number, (faults, start) in enumerate(((LOSS, 'random'), (f'{LOSS}, {RATE}', 'random'),
                                                  (f'{early}, {LOSS}', schedule))):
            self.describe(faults, start)
            self.output('run', 'job.yaml', '--runs', 6, '--db', f'many-{number}.db', codes=(0, 1))
            query = 'SELECT seed, fingerprint, weight, spared FROM run ORDER BY seed'
            rows = self.sql(f'many-{number}.db', query)
            for seed, *_ in rows:
                self.output('run', 'job.yaml', '--seed', seed, '--db', f'one-{number}.db',
                            codes=(0, 1))
            self.assertEqual(self.sql(f'one-{number}.db', query), rows)

    def test_other_faults_also_count_in_the_spared_runs(self):
        self.describe(f'{LOSS}, {RATE}')
        lost = [self.summary('--set', f'history-sampling={kind}', codes=(0, 1, 4))['metrics']
                ['lost_work_ns']['mean'] for kind in ('weighted', 'spared')]
        self.assertNotEqual(*lost)
        self.assert_close(*lost, 0.05)


class Answers(Case):
    def test_a_sweep_tunes_and_stores_the_weights(self):
        self.write('job.yaml', re.sub(r'duration: (\d+ min)', r'duration: {lognormal: '
                                      r'{median: \1, sigma: 0.3}}', JOB).replace(
            'name: read,', 'name: read, source: {connector: filesystem, splits: 96},') +
            f'history-start: random\nfaults: [{CRASH}]')
        self.configure({**workspace.ADVISED,
                        'execution.batch.job-recovery.snapshot.min-pause': '1 h'})
        screen = self.recoup('advise', 'job.yaml', '--db', 'job.db')
        self.assertRegex(screen, r'A hit by the history then costs .* per run\. .* '
                                 r'0\.\d+% of the runs are hit')
        self.assertIn('snapshot.min-pause', screen)
        self.assertNotIn('simulated faults', screen)
        point, lost_h, share = self.sql(
            'job.db', 'SELECT point_id, lost_slot_hours, weight FROM v_setting '
                      "WHERE sweep = 'job' AND is_current")[0]
        self.assertLess(share, 0.01)
        for query in ('SELECT avg(weight * job_lost_work_ns) FROM v_run WHERE',
                      "SELECT mean FROM v_summary WHERE metric = 'lost-work' AND"):
            self.assert_close(self.sql('job.db', f'{query} point_id = {point}')[0][0] / 3.6e12,
                              lost_h)
        advised_h = self.sql('job.db', 'SELECT lost_slot_hours FROM v_advice_failure WHERE '
                                       "is_recommended AND failure = 'scenario'")[0][0]
        self.assertTrue(0.1 * lost_h < advised_h < lost_h, (advised_h, lost_h))
        # The stored runs of the advice give the same answer again.
        self.assertEqual(self.recoup('advise', 'job.yaml', '--db', 'job.db'), screen)
        self.output('report', 'job.db', '-o', 'report.md')
        page = (self.folder / 'report.md').read_text()
        self.assertEqual(self.repeat(page.partition('To reproduce')[2])['history']['failures'], 1)

    def test_the_advice_tells_the_hits_from_all_runs(self):
        self.describe('{at: {trace: spot.csv, column: time}, freeze: taskmanager, for: 5 h}')
        screen = self.recoup('advise', 'job.yaml', '--no-tune', '--deadline', '3 h')
        self.assertIn('of the runs miss the deadline if the history hits them', screen)

    def test_a_small_mean_per_run_is_not_rounded_to_zero(self):
        self.record(TIMES_S[::4])
        self.assertRegex(self.recoup('advise', 'job.yaml', '--no-tune'),
                         r'Per run of the job 0% 0\.00[1-9] ')

    def test_the_month_has_the_margins_of_run(self):
        month = self.json('advise', 'job.yaml', '--no-tune')['month_today']
        screen = self.recoup('run', 'job.yaml', '--runs', 40).partition('Mean per run')[2]
        for total, label in ('lost_work_ns', 'lost work'), ('delay_ns', 'effective delay'):
            shown_s = re.search(rf'{label} \S+ ± (0\.\d+) (slot-)?s', screen)[1]
            margin_s = month['margins'][total] / month['runs_milli'] / 1e6
            self.assertEqual(f'{margin_s:.{len(shown_s) - 2}f}', shown_s)

    def test_the_advice_has_more_runs_for_outages(self):
        self.describe('{at: {trace: spot.csv, column: time}, freeze: taskmanager, for: 5 h}')
        self.recoup('advise', 'job.yaml', '--vary=min-pause=1min', '--db=job.db')
        self.assertEqual(self.sql('job.db', "SELECT DISTINCT runs FROM v_advice_failure"
                                            " WHERE failure = 'scenario'"), [(200,)])

    def test_an_objective_uses_the_weights(self):
        self.output('sweep', 'job.yaml', '--vary', 'min-pause=10s', '--db', 'job.db')
        for bound, code in (('delay mean 10 s', 0), ('delay mean 1 s', 1), ('delay p95 1 s', 0),
                            ('delay max 10 min', 1)):
            self.output('recommend', 'job.db', '--minimize', 'bytes', '--at-most', bound,
                        codes=(code,))

    def test_default_bless_and_check_pass_until_the_restart_strategy_is_removed(self):
        self.output('bless', 'job.yaml', '--why', 'Test.')
        self.output('check', 'job.yaml')
        self.configure({**workspace.ADVISED, 'restart-strategy.type': None})
        screen = self.output('check', 'job.yaml', codes=(1,))
        self.assertRegex(screen, r"(?s)Scenario's faults +0 -> 200 .* worse")
        self.assertEqual(self.repeat(screen, codes=(1,))['job']['outcome'], 'failed')

    def test_check_can_tell_after_the_history_has_grown(self):
        times_s = [hour * HOUR_S for hour in range(0, 600, 17) for _ in range(1 + hour % 3)]
        self.record(times_s)
        self.output('bless', 'job.yaml', '--why', 'Test.')
        self.record([*times_s, 610 * HOUR_S])
        self.output('check', 'job.yaml')
        self.record([*times_s, *(time_s + 8 * HOUR_S for time_s in times_s)])
        self.assertRegex(self.output('check', 'job.yaml', codes=(1,)), "Scenario's faults .* worse")

    def test_an_earlier_baseline_keeps_its_plain_starts_until_bless(self):
        self.describe(more='history-sampling: plain')
        self.output('bless', 'job.yaml', '--why', 'Test.', '--runs', 40)
        baseline = next(path for path in self.folder.rglob('job.yaml')
                        if path.parent != self.folder)
        baseline.write_text(re.sub(r'(?m)^model: \d+', 'model: 17', baseline.read_text()))
        self.describe()
        screen = self.recoup('check', 'job.yaml', codes=(4,))
        self.assertRegex(screen, r'update the baseline: \S+ bless job.yaml --why')
        self.assertNotIn('history-sampling: weighted', screen)
        self.output('bless', 'job.yaml', '--why', 'Test.')
        self.output('check', 'job.yaml')


class Schedules(Case):
    def test_only_the_scheduled_starts_count(self):
        self.describe(start='{first: 13 h, every: 1 d}')
        result = self.json('run', 'job.yaml', '--runs', 40)
        self.assertEqual({run['metrics']['history_start_ns'] // 10**9 for run in result['runs']},
                         {time_s - 1200 for time_s in TIMES_S[-2:]})
        self.assert_close(result['summary']['hit_share_nano'] / 1e9, 2 / 81)
        self.assert_close(result['summary']['metrics']['lost_work_ns']['mean'],
                          self.summary(*PLAIN, runs=1200)['metrics']['lost_work_ns']['mean'], 0.2)
        month = self.json('advise', 'job.yaml', '--no-tune')['month_today']
        self.assert_close(month['lost_work_ns'],
                          30 * result['summary']['metrics']['lost_work_ns']['mean'], 0.05)

    def test_no_command_passes_a_schedule_without_a_hit(self):
        doubt = "not tested, because no start meets a failure of the history; set 'history-start"
        for number, more in enumerate(('', 'expect: {delay: {at-most: 1 h}}')):
            self.describe(start='{first: 1 h, every: 1 d}', more=more)
            self.assertIn(doubt, self.recoup('bless', 'job.yaml', '--why', 'Test.', '--runs', 20))
            for command, *words in ('run', '--runs', 10), ('check',):
                self.assertIn(doubt, self.recoup(command, 'job.yaml', *words, codes=(4,)))
            # The sweep injects a crash instead, and only an `expect` is about the history.
            self.assertIn(doubt if more else 'covers only runs with a JobManager crash',
                          self.recoup('sweep', 'job.yaml', '--db', f'{number}.db',
                                      codes=(4 if more else 0,)))
            self.output('run', 'job.yaml', '--runs', 10, '--set', 'history-start=random')

    def test_a_schedule_without_a_hit_tests_no_statistical_bound(self):
        self.describe(start='{first: 1 h, every: 1 d}',
                      more='expect: {delay: {statistic: mean, at-most: 1 h}}')
        self.assertEqual(self.summary(codes=(4,))['statistical_bounds'][0]['result'], 'not-tested')

    def test_a_failure_type_tests_a_schedule_without_a_hit(self):
        self.describe(start='{first: 1 h, every: 1 d}')
        self.output('run', 'job.yaml', '--runs', 10, '--failure', 'crash')

    def test_a_sweep_tunes_for_a_crash_only_if_the_job_ends_before_each_failure(self):
        # The job takes just over 50 min, and the nearest failures are at 7:00.
        for first, failure in ('369 min', 'crash'), ('370 min', 'scenario'):
            self.describe(start=f'{{first: {first}, every: 1 d}}')
            self.assertIn(f'failure: {failure}', self.output('sweep', 'job.yaml', '--print-sweep'))

    def test_bad_schedules_are_rejected(self):
        for start, message in (('{first: 1 h}', 'exactly the keys'), ('{}', 'exactly the keys'),
                               ('{first: 1 h, every: 1 d, last: 2 d}', 'exactly the keys'),
                               ('{first: 1 h, every: 0 s}', 'a positive duration'),
                               ('{first: [1 h], every: 1 d}', 'must be a time'),
                               ('{first: 100 d, every: 1 d}', 'outside the history'),
                               ('{first: 0 s, every: 1 s}', 'the limit is')):
            self.describe(start=start)
            self.output('run', 'job.yaml', codes=(2,))
            self.assertRegex(self.errors, rf'^job.yaml:\d+:\d+: .*{message}')


if __name__ == '__main__':
    workspace.main()
