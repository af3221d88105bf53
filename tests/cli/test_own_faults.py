#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands simulate the faults and test the bounds that a scenario has, or say that they do not.

    test_own_faults.py RECOUP
"""
import statistics

from workspace import ADVISED, Workspace, main

PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
JOB = """version: 1
name: job
config-file: flink.yaml
cluster: {workers: 2, slots: 4}
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 30, duration: {lognormal: {median: 8 min, sigma: 0.5}},
       source: {connector: filesystem, splits: 300, assignment: fixed}}
    - {name: fit, parallelism: 32, duration: {lognormal: {median: 12 min, sigma: 0.5}},
       inputs: [{from: scan}]}
"""
CRASH = '{name: crash, at: 60%, kill: jobmanager}'
REPEATED = '{name: jm, every: {exponential: {mean: 20 min}}, kill: jobmanager}'
OUTAGE = '{name: down, at: 20%, fail: ENOSPC, for: 10 min}'
ANY = (0, 1)
SLOT_H = 3.6e12


class Case(Workspace):
    def setUp(self):
        super().setUp()
        self.configure(ADVISED)

    def job(self, *faults, expect=None):
        self.write('job.yaml', f'{JOB}faults: [{", ".join(faults)}]\n'
                   + (f'expect: {expect}\n' if expect else ''))

    def sweep(self, *words, codes=(0,)):
        (self.folder / 'out.db').unlink(missing_ok=True)
        return self.recoup('sweep', *words, '--db', 'out.db', codes=codes)

    def sweep_file(self, keys, codes=(0,)):
        self.write('sweep.yaml', f'version: 1\nname: sweep\nscenario: job.yaml\n{keys}')
        return self.sweep('sweep.yaml', codes=codes)

    def bless(self, runs=40):
        return self.recoup('bless', 'job.yaml', '--runs', runs, '--why', 'A test.')

    def baseline(self):
        return self.folder / 'baselines' / 'job.yaml'

    def failovers(self):
        return self.sql('out.db', 'SELECT avg(job_failovers) FROM run')[0][0]


class FailureType(Case):
    def test_a_sweep_keeps_repeated_crashes(self):
        self.job(REPEATED)
        self.sweep('job.yaml', '--vary', 'min-pause=0s,30s', '--runs', 10, codes=ANY)
        self.assertGreater(self.failovers(), 3)
        self.assertEqual(self.sql('out.db', 'SELECT DISTINCT failure FROM v_setting'),
                         [('scenario',)])

    def test_a_chosen_pause_has_less_wrong_output_than_the_current_one(self):
        self.job(REPEATED)
        for seed in range(1, 7):
            self.sweep('job.yaml', '--vary', 'min-pause=1ms,30s', '--seed', seed, codes=ANY)
            rows = self.sql('out.db', "SELECT is_recommended, sum(job_outcome = 'wrong-output') "
                                      'FROM v_setting JOIN run USING (point_id) '
                                      "WHERE fixes = 'applied' "
                                      'GROUP BY point_id ORDER BY min_pause_s')
            (is_shortest_chosen, _), (_, wrong), (is_current_kept, current_wrong) = rows
            self.assertFalse(is_shortest_chosen, 'ZERO-PAUSE rules it out for a job with a source')
            self.assertFalse(is_current_kept)
            self.assertLess(wrong, current_wrong)

    def test_a_replaced_fault_is_named(self):
        self.job(REPEATED, CRASH)
        said = self.sweep('job.yaml', '--vary', 'min-pause=30s', '--failure', 'crash', '--runs', 4,
                          codes=ANY)
        self.assertIn('2 JobManager faults', said)
        self.assertEqual(self.failovers(), 1)
        for words in ((), ('--runs', 3)):
            self.assertIn("Simulated: a node drain in place of the scenario's 2 JobManager faults",
                          self.recoup('run', 'job.yaml', '--failure', 'drain', *words, codes=ANY))
        self.assertIn('in place of', self.recoup('explain', 'job.yaml', '--failure', 'drain'))
        self.assertEqual(self.json('run', 'job.yaml', '--failure', 'scenario', codes=ANY),
                         self.json('run', 'job.yaml', codes=ANY))

    def test_a_crash_at_a_random_time_replaces_nothing(self):
        self.job('{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}')
        self.assertNotIn('in place of', self.sweep('job.yaml', '--vary', 'min-pause=30s'))

    def test_set_moves_the_crash_or_is_reported(self):
        self.job(CRASH)
        words = ('job.yaml', '--vary', 'min-pause=30s', '--runs', 3, '--set', 'faults.0.at=25min')
        self.assertIn('at 25 min', self.sweep(*words))
        self.assertEqual(self.sql('out.db', 'SELECT DISTINCT at_ns FROM failover'), [(1500e9,)])
        self.sweep(*words, '--failure', 'node-loss')
        self.assertIn('faults.0.at is not used', self.errors)
        for command in 'run', 'curve':
            self.recoup(command, 'job.yaml', '--set', 'faults.0.at=25min', '--failure', 'crash',
                        codes=(2,))
            self.assertIn('--failure would replace', self.errors)

    def test_an_axis_varies_a_named_fault(self):
        self.job(REPEATED)
        self.sweep('job.yaml', '--vary', 'faults.jm.every.exponential.mean=20min,4h', '--runs', 10,
                   codes=ANY)
        often, *_, rarely = self.sql(
            'out.db', 'SELECT avg(job_failovers) FROM run GROUP BY point_id ORDER BY 1 DESC')
        self.assertGreater(often[0], 4 * rarely[0])

    def times(self, name):
        return self.sql('out.db', f"SELECT count(DISTINCT round(1.0 * at_ns / "
                                  f"job_faultless_makespan_ns, 3)) FROM fault JOIN run "
                                  f"ON run.id = run_id WHERE name = '{name}'")[0][0]

    def test_an_index_means_the_fault_in_the_file(self):
        self.job(OUTAGE)
        rows = []
        for path in ('faults.0.at', 'faults.down.at'):
            self.sweep('job.yaml', '--vary', f'{path}=20%,80%', '--runs', 6)
            rows.append(self.sql('out.db', 'SELECT seed, job_lost_work_ns FROM run ORDER BY 1, 2'))
            self.assertEqual(self.times('down'), 2)
        self.assertEqual(*rows)
        self.job(OUTAGE, CRASH)
        self.sweep('job.yaml', '--vary', 'faults.1.at=60%,80%', '--runs', 6)
        self.assertEqual((self.times('down'), self.times('crash')), (1, 2))

    def test_without_faults_the_index_means_the_failure(self):
        self.job()
        self.sweep('job.yaml', '--vary', 'faults.0.at=30%,80%', '--runs', 6)
        self.assertEqual(self.times('fault-0'), 2)
        self.recoup('sweep', 'job.yaml', '--failure', 'scenario', codes=(2,))
        self.assertIn('this job has no faults', self.errors)

    def test_a_printed_sweep_names_its_failure(self):
        self.job(OUTAGE, CRASH)
        printed = self.output('sweep', 'job.yaml', '--vary', 'min-pause=30s', '--print-sweep')
        self.assertIn('\nfailure: crash\n', printed)
        self.assertNotIn('faults', printed)

    def test_check_finds_harm_that_needs_several_crashes(self):
        self.job(REPEATED)
        self.configure(ADVISED | {PAUSE: '0 s'})
        self.bless(200)
        self.configure(ADVISED | {PAUSE: '30 s'})
        types = self.json('check', 'job.yaml', codes=(1,))['scenarios'][0]['comparison']['failures']
        self.assertEqual([name for name, one in types.items() if one['rating'] == 'worse'],
                         ['scenario'])

    def test_a_baseline_without_the_type_cannot_tell(self):
        self.job(REPEATED, expect='{allow: [wrong-output, failed, hung]}')
        self.bless()
        text = self.baseline().read_text()
        self.baseline().write_text(text[:text.index('\n  scenario:\n') + 1])
        said = self.recoup('check', 'job.yaml', codes=(4,))
        self.assertEqual(said.count("lacks the runs with the scenario's own faults"), 1)
        self.assertIn('adds the failure type scenario', self.bless())

    def test_a_single_covered_fault_is_no_type(self):
        for faults, is_type in (((), False), ((CRASH,), False), ((OUTAGE,), True),
                                (('{at: 9%, freeze: jobmanager, for: 5 min}',), True),
                                ((REPEATED,), True)):
            self.job(*faults)
            self.bless(2)
            advice = self.json('advise', 'job.yaml', '--no-tune', '--runs', 4)
            self.assertEqual('\n  scenario:\n' in self.baseline().read_text(), is_type, faults)
            self.assertEqual('scenario' in [one['death'] for one in advice['deaths']], is_type)


class Bounds(Case):
    def lost(self, *words):
        runs = self.json('run', 'job.yaml', '--runs', 40, *words, codes=ANY)['runs']
        return [run['metrics']['job_lost_work_ns'] for run in runs]

    def test_run_computes_the_statistic(self):
        self.job(CRASH)
        lost = self.lost()
        for name, value in (('mean', statistics.mean(lost)), ('max', max(lost)),
                            ('p95', statistics.quantiles(lost, n=20, method='inclusive')[-1])):
            for factor, code, result in ((1.01, 0, 'met'), (0.99, 1, 'missed')):
                limit = f'{value * factor / SLOT_H:.4f} slot-h'
                self.job(CRASH, expect=f'{{lost-work: {{statistic: {name}, at-most: {limit}}}}}')
                summary = self.json('run', 'job.yaml', '--runs', 40, codes=(code,))['summary']
                self.assertEqual(summary['statistical_bounds'][0]['result'], result)
                self.assertAlmostEqual(summary['statistical_bounds'][0]['value'], value, delta=2)

    def test_every_metric_has_the_same_statistic_in_a_database(self):
        names = [name for name, in self.metrics()]
        bounds = ', '.join(f'{name}: {{statistic: mean, at-least: 0%}}'
                           for name in ('lost-work', 'delay'))
        self.job(REPEATED, expect=f'{{{bounds}}}')
        units = {'ns': ' s', 'bytes': ' b', 'count': '', 'nano-usd': ' usd'}
        sets = [word for name, unit in self.sql('out.db', 'SELECT name, unit FROM metric')
                if name not in ('lost-work', 'delay')
                for word in ('--set',
                             f'expect.{name}={{statistic: p50, at-least: 0{units[unit]}}}')]
        direct = self.json('run', 'job.yaml', '--runs', 6, '--db', 'all.db', *sets, codes=ANY)
        stored = self.json('recommend', 'all.db', codes=ANY)['point_checks'][0]
        self.assertEqual(len(stored['statistical_bounds']), len(names))
        self.assertEqual(stored['statistical_bounds'], direct['summary']['statistical_bounds'])

    def metrics(self):
        self.job()
        self.recoup('run', 'job.yaml', '--db', 'out.db')
        return self.sql('out.db', 'SELECT name FROM metric')

    def test_what_cannot_test_a_bound_says_so(self):
        self.job(CRASH, expect='{lost-work: {statistic: p95, at-most: 1 slot-s}}')
        for words, reason in (((), 'a single run'), (('--runs', 19), 'at least 20 runs'),
                              (('--runs', 20, '--failure', 'crash'), "replaced the scenario's")):
            self.assertRegex(self.recoup('run', 'job.yaml', *words, codes=(4,)),
                             f'not tested, [^.]*{reason}')
        self.assertIn('not tested', self.recoup('check', 'job.yaml', codes=(4,)))
        self.assertIn('not tested', self.sweep_file('failure: crash\nreplications: 20\n', (4,)))
        self.bless(10)
        self.assertIn('not tested', self.recoup('check', 'job.yaml', codes=(4,)))

    def test_an_unfinished_job_has_no_short_duration(self):
        self.configure(ADVISED | {'restart-strategy.type': 'none'})
        self.job('{at: 10%, kill: taskmanager}',
                 expect='{allow: [failed], duration: {statistic: p50, at-most: 1 d}}')
        missed = 'missed, with 4 unfinished jobs in 4 runs'
        self.assertIn(missed, self.recoup('run', 'job.yaml', '--runs', 4, codes=(1,)))
        self.assertIn(missed, self.sweep_file('replications: 4\n', (1,)))
        point = self.json('report', 'out.db')['point_checks'][0]
        self.assertIsNone(point['statistical_bounds'][0]['value'])

    def test_the_mean_of_a_count_keeps_its_fraction(self):
        self.job('{at: {uniform: {from: 0 s, to: 12 h}}, kill: jobmanager}',
                 expect='{failovers: {statistic: mean, at-most: 0}}')
        summary = self.json('run', 'job.yaml', '--runs', 40, codes=(1,))['summary']
        self.assertEqual(summary['statistical_bounds'][0]['value_text'],
                         f'{summary["crash_hit"] / 40:.3f}')

    def test_a_failure_that_an_axis_moves_tests_no_bound(self):
        self.job(REPEATED, expect='{lost-work: {statistic: mean, at-most: 99 slot-h}}')
        said = self.sweep('job.yaml', '--failure', 'crash', '--vary', 'faults.0.at=10%,90%',
                          '--runs', 2, codes=(4,))
        self.assertRegex(said, r"At (\d) of \1 configurations, .* not tested")

    def test_a_sweep_marks_the_points_that_miss(self):
        self.job(CRASH)
        short, long = (statistics.mean(self.lost('--set', f'workers={n}')) for n in (2, 6))
        limit = f'{(short + long) / 2 / SLOT_H:.2f} slot-h'
        self.job(CRASH, expect=f'{{lost-work: {{statistic: mean, at-most: {limit}}}}}')
        said = self.sweep_file('axes: [{path: workers, values: [2, 6]}]\nreplications: 40\n', (1,))
        self.assertIn('1 of 2 configurations', said)
        self.assertIn('1 of 2 configurations', self.recoup('report', 'out.db', '--format', 'md'))
        self.job(CRASH, expect='{lost-work: {statistic: mean, at-most: 1 slot-s}}')
        said = self.sweep('job.yaml', '--vary', 'min-pause=30s', '--runs', 10, codes=(1,))
        self.assertRegex(said, 'Fail: lost-work mean .* missed')

    def test_no_baseline_accepts_a_missed_statistic(self):
        self.job(CRASH, expect='{lost-work: {statistic: p95, at-most: 1 slot-s}}')
        self.assertIn('check fails until', self.bless())
        self.assertRegex(self.recoup('check', 'job.yaml', codes=(1,)),
                         'lost-work p95 at most 1 slot-s: missed, with .* in 40 runs')
        self.job(CRASH, expect='{lost-work: {statistic: p95, at-most: 99 slot-h}}')
        checked = self.json('check', 'job.yaml')['scenarios'][0]
        self.assertEqual(checked['statistical_bounds'][0]['result'], 'met')

    def test_check_counts_the_runs_that_exceed_a_plain_bound(self):
        self.job(CRASH)
        own = self.json('run', 'job.yaml')['job']['lost_work_ns']
        limit_s = own // 10**9 + 1
        self.job(CRASH, expect=f'{{lost-work: {{at-most: {limit_s} slot-s}}}}')
        count = sum(ns > limit_s * 1e9 for ns in self.lost('--failure', 'scenario'))
        self.assertGreater(count, 0)
        self.bless()
        self.assertIn(f'{count} of 40 runs miss `expect`',
                      self.recoup('check', 'job.yaml', codes=(1,)))

    def test_a_wrong_statistic_has_its_place(self):
        for bound in ('statistic: median, at-most: 1 h', 'statistic: p100, at-most: 1 h',
                      'statistic: [p95], at-most: 1 h', 'statistic: p95'):
            self.job(CRASH, expect=f'{{delay: {{{bound}}}}}')
            self.recoup('run', 'job.yaml', codes=(2,))
            self.assertRegex(self.errors, r'job.yaml:13:\d+: (this )?statistic')


class Idle(Case):
    def test_a_fault_after_the_job_is_counted_everywhere(self):
        self.job('{name: down, at: 20 h, fail: EIO}', CRASH)
        sentence = "'down' was injected in 0 of 6 runs"
        self.assertIn(sentence, self.recoup('run', 'job.yaml', '--runs', 6))
        self.assertRegex(self.recoup('advise', 'job.yaml', '--runs', 6, '--no-tune'),
                         r"'down' was injected in 0 of \d+ runs")
        self.assertIn(sentence, self.bless(6))
        self.assertIn(sentence, self.recoup('check', 'job.yaml'))
        self.assertEqual(self.json('run', 'job.yaml', '--runs', 6)['summary']['faults'], [
            {'name': 'down', 'runs': 6, 'injected': 0, 'without_operation': 0},
            {'name': 'crash', 'runs': 6, 'injected': 6, 'without_operation': None}])
        self.assertIn(sentence, self.sweep_file('replications: 6\n'))
        self.assertIn(sentence, self.recoup('report', 'out.db', '--format', 'md').replace('\\', ''))
        said = self.sweep_file('axes: [{path: faults.down.at, values: [9 min, 20 h]}]\n'
                               'replications: 6\n', ANY)
        self.assertIn(f'{sentence} with at=20 h', said)
        self.recoup('merge', 'merged.db', 'out.db')
        self.assertEqual(self.sql('merged.db', "SELECT injected, runs FROM v_fault "
                                               "WHERE name = 'down' ORDER BY 1"), [(0, 6), (6, 6)])

    def test_deleting_a_run_deletes_its_faults(self):
        self.job(CRASH)
        self.sweep_file('replications: 2\n')
        self.sql('out.db', 'DELETE FROM run WHERE replication = 1')
        self.assertEqual(self.sql('out.db', 'SELECT count(*) FROM fault'), [(1,)])

    def test_an_outage_that_meets_no_operation(self):
        self.job('{name: down, at: 9 min, fail: EIO, for: 1 min}', CRASH)
        self.configure(ADVISED | {'high-availability.storageDir': 's3://bucket/ha'})
        sentence = "'down' met no storage operation in 6 of 6 runs"
        self.assertIn(sentence, self.recoup('run', 'job.yaml', '--runs', 6))
        self.assertIn(sentence, self.sweep_file('replications: 6\n'))
        self.assertEqual(self.sql('out.db', 'SELECT without_operation FROM v_fault ORDER BY n'),
                         [(6,), (None,)])

    def test_faults_that_all_struck_need_no_sentence(self):
        self.job(CRASH)
        self.assertNotIn('injected', self.recoup('run', 'job.yaml', '--runs', 6))

    def test_an_option_of_another_service_is_unused(self):
        self.job(CRASH)
        said = self.sweep('job.yaml', '--vary', 'lease-duration=20s,60s', '--runs', 4)
        self.assertIn('ZooKeeper does not use lease-duration; vary session-timeout', said)
        self.assertNotRegex(said, 'A short value|current, recommended')
        self.assertEqual(self.json('recommend', 'out.db')['unused_options'], ['lease-duration'])
        self.assertNotIn('does not use', self.sweep('job.yaml', '--vary', 'session-timeout=20s',
                                                    '--runs', 4))
        self.recoup('run', 'job.yaml', '--set', 'config.restart-strategy.fixed-delay.delay=9s')
        self.assertIn('change restart-strategy.exponential-delay.initial-backoff', self.errors)
        self.recoup('run', 'job.yaml', '--set', 'config.rest.port=1')
        self.assertIn('warning: rest.port has no effect', self.errors)

    def test_advise_says_that_it_replaces_the_hardened_profile(self):
        self.job(CRASH)
        said = self.recoup('advise', 'job.yaml', '--no-tune', '--set', 'profile=hardened')
        self.assertIn('hardened', said)
        said = self.recoup('advise', 'job.yaml', '--no-tune', '--verbose')
        self.assertIn('JobManager fault', said)

    def test_an_axis_that_replaces_a_flag_is_reported(self):
        self.job(CRASH)
        for name, pause in (('a.yaml', '1 s'), ('b.yaml', '2 s'), ('c.yaml', '3 s')):
            self.configure(ADVISED | {PAUSE: pause}, name)
        # The configuration of --config is the job's own, so it is a further condition.
        words = ('job.yaml', '--vary', 'config-file=a.yaml,b.yaml', '--vary', 'flush-interval=1s',
                 '--runs', 2, '--config')
        self.assertIn('as-written', self.sweep(*words, 'c.yaml'))
        self.assertNotIn('no run uses', self.errors)
        self.sweep(*words, 'a.yaml')
        self.assertNotIn('no run uses', self.errors)
        self.sweep_file('set: {min-pause: 9 s}\naxes: [{path: min-pause, values: [1 s, 2 s]}]\n'
                        'replications: 2\n')
        self.assertIn('no run uses', self.errors)


class Lengths(Case):
    def delays(self, length):
        self.job(f'{{at: 50%, freeze: taskmanager, for: {length}}}')
        runs = self.json('run', 'job.yaml', '--runs', 200)['runs']
        return [run['metrics']['job_lost_work_ns'] > 0 for run in runs]

    def test_each_pause_draws_its_length(self):
        self.assertEqual((sum(self.delays('5 s')), sum(self.delays('5 min'))), (0, 200))
        mixed = self.delays('{mixture: [[0.75, 5 s], [0.25, 5 min]]}')
        self.assertAlmostEqual(sum(mixed), 50, delta=20)

    def test_a_pause_repeats_although_its_target_survives(self):
        for fault, targets in (('freeze: jobmanager, for: 2 s', 1),
                               ('partition: jobmanager, heals-after: 2 s', 1),
                               ('freeze: taskmanager, target: 0, for: 2 s', 1),
                               ('freeze: taskmanager, target: each, for: 2 s', 2)):
            self.job(f'{{every: 598 s, {fault}}}')
            run = self.json('run', 'job.yaml')
            self.assertEqual(run['faults'][0]['times'],
                             targets * ((run['job']['makespan_ns'] // 10**9 + 2) // 600), fault)

    def test_a_repeated_pause_draws_again_each_time(self):
        self.job('{every: 15 min, count: 4, freeze: taskmanager, target: 0, '
                 'for: {mixture: [[0.5, 5 s], [0.5, 5 min]]}}')
        runs = self.json('run', 'job.yaml', '--runs', 200, codes=ANY)['runs']
        # Four short pauses have a chance of 1 in 16. One draw for a run would give 1 in 2.
        self.assertLess(sum(run['metrics']['job_lost_work_ns'] == 0 for run in runs), 30)


if __name__ == '__main__':
    main()
