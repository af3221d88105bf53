#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""No command passes what its runs did not test, and a history says what it rests on."""
import datetime
import json
import re

import workspace

JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 2, slots: 2}
job:
  fixed-parallelism: true
  stages:
    - {name: read, parallelism: 8, duration: 3 min}
    - {name: write, parallelism: 4, duration: 4 min, inputs: [read]}
"""
GRID = ('version: 1\nname: grid\nscenario: job.yaml\nreplications: {}\n'
        'axes: [{{path: min-pause, values: [3 min]}}]\n')
SPOT = '{name: spot, at: {trace: spot.csv, column: time}, kill: taskmanager}'
CRASH = '{name: crash, at: {trace: crash.csv, column: time}, kill: jobmanager}'
KEY = 'history-period: {from: DATE, to: DATE}'


def dates(first, n, **step):
    begin = datetime.datetime.fromisoformat(first)
    return [(begin + i * datetime.timedelta(**step)).isoformat() for i in range(n)]


class Case(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.configure(workspace.ADVISED)
        self.write('grid.yaml', GRID.format(40))

    def describe(self, more, job=JOB):
        self.write('job.yaml', job + more)

    def record(self, times, name='spot.csv'):
        self.write(name, 'time\n' + ''.join(f'{time}\n' for time in times))

    def many(self, *words, runs=40, codes=(0,)):
        return self.json('run', 'job.yaml', '--runs', runs, *words, codes=codes)

    def hit_share(self, *words, runs=40, codes=(0,)):
        return self.many(*words, runs=runs, codes=codes)['summary']['hit_share_nano'] / 1e9

    def assert_all_exit(self, code, text):
        """`run`, `sweep` and `check` exit with a code, and print a text."""
        for path in self.folder.glob('grid.db*'):
            path.unlink()
        for words in (('run', 'job.yaml', '--runs', 40), ('sweep', 'grid.yaml'),
                      ('check', 'job.yaml')):
            self.assertIn(text, self.recoup(*words, codes=(code,)), words)

    def bless(self, *words, codes=(0,)):
        return self.recoup('bless', 'job.yaml', '--why', 'Test.', *words, codes=codes)


class HistoryUnderFailureTypes(Case):
    """A drain and a crash of the history together lose rows."""

    def setUp(self):
        super().setUp()
        self.record([f'{minute} min' for minute in range(0, 600, 9)], 'crash.csv')
        self.configure({'high-availability.type': 'zookeeper',
                        'high-availability.storageDir': 'hdfs:///ha',
                        'high-availability.zookeeper.quorum': 'zk:2181',
                        'execution.batch.job-recovery.enabled': 'true',
                        'restart-strategy.type': 'exponential-delay'})
        self.job = JOB.replace('duration: 3 min', 'duration: {uniform: {from: 3 min, to: 5 min}}, '
                                                  'source: {connector: filesystem, splits: 8}')
        self.more = (f'history-start: random\nfaults: [{CRASH}]\n'
                     'expect: {allow: [failed, hung, known-issues]}\n')
        self.describe(self.more, self.job)
        self.write('grid.yaml', GRID.format(200) + 'failure: drain\n')

    def test_check_fails_what_run_and_sweep_fail(self):
        reasons = self.many('--failure', 'drain', runs=200, codes=(1,))['reasons']
        self.assertIn('(TWICE)', reasons[0])
        self.output('sweep', 'grid.yaml', codes=(1,))
        self.assertRegex(self.bless(codes=(1,)), r'wrong output in .* \(TWICE\)')
        self.describe(self.more + '# recoup: allow TWICE until 2999-01-01, rare\n', self.job)
        self.bless()
        self.output('check', 'job.yaml')
        self.describe(self.more, self.job)
        self.assertIn('(TWICE)', self.recoup('check', 'job.yaml', codes=(1,)))

    def test_a_baseline_whose_types_lack_the_history_is_judged_but_not_compared(self):
        comment = '# recoup: allow TWICE until 2999-01-01, rare\n'
        self.describe(self.more + comment, self.job)
        self.bless()
        baseline = self.folder / 'baselines/job.yaml'
        baseline.write_text(re.sub(r'(?m)^model: \d+', 'model: 18', baseline.read_text()))
        self.assertRegex(self.recoup('check', 'job.yaml', codes=(4,)),
                         'nothing was compared.* update the baseline: .* Means of')
        self.assert_lists_blesses(1, 4)
        self.describe(self.more, self.job)
        self.assertIn('(TWICE)', self.recoup('check', 'job.yaml', codes=(1,)))
        self.describe(self.more + comment, self.job)
        self.bless()
        self.assert_lists_blesses(2, 0)

    def assert_lists_blesses(self, n, code):
        def unique(pairs):
            self.assertEqual(len(dict(pairs)), len(pairs), [key for key, _ in pairs])
            return dict(pairs)

        text = self.output('check', 'job.yaml', '--format', 'json', codes=(code,))
        one, = json.loads(text, object_pairs_hook=unique)['scenarios']
        self.assertEqual([entry['why'] for entry in one['history']], ['Test.'] * n)
        self.assertEqual(one['starts'], {'runs': 200, 'met_failure': 200})
        self.assertGreater(one['means']['lost_work_ns'], 0)

    def test_runs_without_invariant_checks_have_their_causes(self):
        self.describe(self.more + '# recoup: allow TWICE until 2999-01-01, rare\n', self.job)
        checked, unchecked = (self.many('--failure', 'drain', '--invariants', state, runs=200)
                              ['summary']['causes'] for state in ('on', 'off'))
        self.assertIn('TWICE', json.dumps(unchecked))
        self.assertEqual(unchecked, checked)
        (self.folder / 'jobs').mkdir()
        self.write('jobs/job.yaml', 'version: 1\nname: job\nbase: ../job.yaml\n')
        self.output('advise', '--jobs', 'jobs', '--config', 'flink.yaml')
        causes = self.sql('jobs.db',
                          "SELECT DISTINCT cause FROM cell_run WHERE outcome != 'finished'")
        self.assertIn(('TWICE',), causes)
        self.assertNotIn((None,), causes)


class SparedRuns(Case):
    def test_their_output_is_judged(self):
        # Every hit run fails, which is allowed. The others repeat rows after a TaskManager's loss.
        self.configure({'restart-strategy.type': 'exponential-delay'})
        self.record(dates('2026-11-02T14:10:00', 5, days=6), 'crash.csv')
        more = (f'history-start: random\nfaults: [{CRASH}, '
                '{every: {exponential: {mean: 10 min}}, kill: taskmanager}]\n'
                'expect: {allow: [failed, hung]}\n')
        job = JOB.replace('inputs: [read]', 'inputs: [read], sink: kafka')
        self.describe(more + '# recoup: allow SINK-TWICE until 2999-01-01, a test\n', job)
        self.bless()
        self.assert_all_exit(0, '')
        self.describe(more, job)
        self.assert_all_exit(1, 'SINK-TWICE')
        wrong = self.many('--set', 'history-sampling=plain', codes=(1,))['summary']['wrong_output']
        reason = f'wrong output in {wrong} of 40 runs if the history spares them (SINK-TWICE)'
        self.assertEqual(self.many(codes=(1,))['reasons'], [reason])
        screen = self.recoup('run', 'job.yaml', '--runs', 40, codes=(1,))
        self.assertRegex(screen, r'\(NO-HA\), or 0\.\d+% of all runs.* \d\d% of all runs end badly '
                                 r'without being hit \(SINK-TWICE\)')
        seed = re.search(r'first: seed (\d+)', screen)[1]
        self.assertIn('without the history',
                      self.json('run', 'job.yaml', '--seed', seed, codes=(1,))['reasons'][0])

    def test_they_must_meet_expect(self):
        self.record(dates('2026-11-02T14:10:00', 5, days=6))
        self.describe(f'history-start: random\nfaults: [{SPOT}]\n'
                      'expect: {lost-work: {at-least: 1 ns}, allow: [known-issues]}\n')
        self.bless()
        self.assert_all_exit(1, 'runs miss `expect`')
        self.assertIn('without the history, lost-work is 0',
                      self.json('run', 'job.yaml', codes=(1,))['reasons'][0])


class Bounds(Case):
    def test_the_cost_of_a_failure_needs_a_fault(self):
        for bound in ('delay: {at-most: 10 s}', 'lost-work: {statistic: mean, at-most: 1 h}',
                      'lost-work.not-recorded: {equals: 0 s}'):
            self.describe(f'expect: {{{bound}}}\n')
            self.bless('--runs', 20)
            self.assert_all_exit(4, 'not tested, because the runs have no faults')
            self.output('run', 'job.yaml', codes=(4,))

    def test_duration_and_io_need_none(self):
        self.describe('expect: {makespan: {at-most: 1 h}, '
                      'bytes: {statistic: mean, at-most: 1 gb}}\n')
        self.bless('--runs', 20)
        self.assert_all_exit(0, '')

    def test_a_reason_that_ends_another_is_reported(self):
        self.describe('faults: [{at: 50%, kill: jobmanager}]\n')
        for metrics in ('effective-delay', 'delay'), ('delay', 'effective-delay'):
            bounds = ', '.join(f'{metric}: {{at-most: 1 s}}' for metric in metrics)
            run = self.json('run', 'job.yaml', f'--set=expect={{{bounds}}}', codes=(1,))
            self.assertEqual([reason.split()[0] for reason in run['reasons'][:2]], list(metrics))

    def test_a_weighted_percentile_has_no_upper_limit_with_few_runs(self):
        self.describe('history-start: random\n'
                      'faults: [{at: {values: [10 d, 40 d, 90 d]}, kill: taskmanager}]\n',
                      JOB.replace('4 min', '{lognormal: {median: 10 min, sigma: 0.5}}'))
        for runs, has_limit in (20, False), (200, True):
            self.write('grid.yaml', GRID.format(runs))
            self.output('sweep', 'grid.yaml', '--db', f'{runs}.db')
            answer = self.output('recommend', f'{runs}.db', '--minimize', 'duration p95',
                                 '--format', 'json', codes=(0, 1, 4))
            self.assertEqual(re.search(r'"high_95": *(\w+)', answer)[1] != 'null', has_limit)


class Periods(Case):
    def test_a_schedule_before_the_export(self):
        self.record(dates('2026-09-01T02:04:00+00:00', 10, days=12))
        more = (f'history-start: {{first: 2026-06-01T02:00Z, every: 1 d}}\nfaults: [{SPOT}]\n'
                'expect: {delay: {statistic: p95, at-most: 30 s}, allow: [known-issues]}\n')
        self.describe(more)
        self.bless()
        self.assert_all_exit(4, KEY)
        self.describe(more + 'history-period: {from: 2026-09-01, to: 2026-12-18}\n')
        self.assertAlmostEqual(self.hit_share(codes=(1,)), 10 / 109, 6)

    def test_a_second_list_does_not_turn_a_fail_into_a_pass(self):
        self.record(dates('2026-12-01T00:10:00', 100, minutes=431))
        self.record(dates('2026-01-10T03:10:00', 6, days=70), 'crash.csv')
        head = ('history-start: random\n'
                'expect: {delay: {statistic: p99, at-most: 1 min}, allow: [known-issues]}\n')
        self.describe(f'{head}faults: [{SPOT}]\n')
        alone = self.hit_share(runs=200, codes=(1,))
        self.describe(f'{head}faults: [{SPOT}, {CRASH}]\n')
        self.assertRegex(self.many(runs=200, codes=(4,))['doubts'][0], f"'spot' has no row .*{KEY}")
        share = self.hit_share('--set', 'history-period={from: 2026-12-01, to: 2026-12-30}',
                               runs=200, codes=(1,))
        self.assertAlmostEqual(share / alone, 1.01, delta=0.02)
        self.assertIn("5 of the 6 rows of 'crash' are outside history-period", self.errors)

    def test_rows_outside_the_period_are_no_pass(self):
        more = ('history-start: random\nhistory-period: {from: 2026-11-01, to: 2026-11-30}\n'
                f'faults: [{SPOT}]\n')
        november = dates('2026-11-02T14:10:00', 5, days=6)
        self.record(november)
        self.describe(more)
        self.bless('--runs', 40)
        self.assert_all_exit(0, '')
        share = self.hit_share()
        for rows in (['2026-10-31T23:59:59'], dates('2026-12-01T00:00:00', 3, days=1)):
            self.record(november + rows)
            self.describe(more + 'history-rows: all\n')
            self.many(codes=(4,))
            self.describe(more)
            self.assert_all_exit(4, f"{len(rows)} of the {5 + len(rows)} rows of 'spot'")
            self.describe(more + 'history-rows: within-period\n')
            self.assert_all_exit(0, '')
            self.assertEqual(self.hit_share(), share)
            self.assertNotIn('history-period', self.errors)

    def test_a_bad_selection_of_rows_is_rejected(self):
        self.record(dates('2026-11-02T14:10:00', 5, days=6))
        for rows, message in (('within-period', 'needs a period'), ('some', 'must be all or'),
                              ('[all]', 'must be all or')):
            self.describe(f'history-start: random\nhistory-rows: {rows}\nfaults: [{SPOT}]\n')
            self.output('run', 'job.yaml', codes=(2,))
            self.assertRegex(self.errors, rf'^job.yaml:\d+:\d+: history-rows {message}')

    def test_a_recorded_slowdown_needs_a_length(self):
        self.record(dates('2026-11-02T14:10:00', 5, days=6))
        slow = SPOT.replace('kill: taskmanager', 'slow: taskmanager, factor: 3')
        self.describe(f'history-start: random\nfaults: [{slow}]\n')
        self.output('run', 'job.yaml', codes=(2,))
        self.assertRegex(self.errors, r"^job.yaml:\d+:\d+: .*needs a length; add 'for'")
        self.assertLess(self.hit_share('--set', 'faults.0.for=1h'), 0.01)

    def test_one_afternoon_does_not_repeat_forever(self):
        self.record(['2026-11-17 14:10:00', '2026-11-17 14:45:00', '2026-11-17 16:05:00'])
        self.describe(f'history-start: random\nfaults: [{SPOT}]\n')
        self.assertRegex(self.many(codes=(4,))['doubts'][0], f'less than a day.*{KEY}')
        self.assertIn(KEY, self.errors)
        for days in 30, 20:
            share = self.hit_share(f'--set=history-period={{from: 2026-11-01, to: 2026-11-{days}}}')
            self.assertAlmostEqual(share / (3 * 10 / (days * 24 * 60)), 1, delta=0.01)

    def test_a_sweep_tells_periods_apart(self):
        self.record(['1 d', '2 d', '3 d'])
        self.describe(f'history-start: random\nhistory-period: {{from: 0 s, to: 4 d}}\n'
                      f'faults: [{SPOT}]\n')
        self.write('grid.yaml', 'version: 1\nname: grid\nscenario: job.yaml\nreplications: 4\n'
                                'axes: [{path: history-period.to, values: [4 d, 8 d]}]\n')
        self.output('sweep', 'grid.yaml', '--exit-zero')
        (long,), (short,) = self.sql('grid.db', 'SELECT avg(weight) FROM run GROUP BY point_id '
                                                'ORDER BY 1')
        self.assertAlmostEqual(short / long, 2, 4)

    def test_starts_after_the_last_row_count(self):
        self.record(['5 min', '1445 min'])
        self.describe(f'history-start: {{first: 0 s, every: 1 d}}\nfaults: [{SPOT}]\n'
                      'history-period: {from: 0 s, to: 10 d}\n')
        self.assertAlmostEqual(self.hit_share(), 0.2)

    def test_bad_periods_are_rejected(self):
        self.record(dates('2026-11-02T14:10:00', 5, days=6))
        for start, period, message in (
                ('random', '{from: 2026-11-01}', 'exactly the keys'),
                ('random', '30 d', 'exactly the keys'),
                ('random', '{from: soon, to: 2026-11-30}', 'must be a date'),
                ('random', '{from: [1 d], to: 2026-11-30}', 'must be a date'),
                ('random', '{from: 2026-11-30, to: 2026-11-01}', 'must be later'),
                ('random', '{from: 0 s, to: 2026-11-30}', 'both must be dates'),
                ('random', '{from: 2025-11-01, to: 2025-11-30}', 'no row within'),
                ('2026-12-05', '{from: 2026-11-01, to: 2026-11-30}', 'outside the history'),
                ('{first: 2026-10-01, every: 90 d}', '{from: 2026-11-01, to: 2026-11-30}',
                 'no start within'),
                (None, '{from: 2026-11-01, to: 2026-11-30}', "add 'history-start'")):
            self.describe(f'history-period: {period}\nfaults: [{SPOT}]\n' +
                          (f'history-start: {start}\n' if start else ''))
            self.output('run', 'job.yaml', codes=(2,))
            self.assertRegex(self.errors, rf'^job.yaml:\d+:\d+: .*{message}')


class Schedules(Case):
    AUTUMN = dates('2026-10-20T04:05:00+02:00', 5, days=1) + dates('2026-10-25T04:05:00+01:00', 35,
                                                                   days=1)
    SPRING = dates('2027-03-20T04:05:00+01:00', 8, days=1) + dates('2027-03-28T04:05:00+02:00', 12,
                                                                   days=1)

    def schedule(self, first, fault=SPOT):
        self.describe(f'history-start: {{first: "{first}", every: 1 d}}\nfaults: [{fault}]\n')

    def test_summer_time_does_not_move_the_job(self):
        for rows in self.AUTUMN, self.SPRING:
            self.record(reversed(rows))
            listed = f'{{at: {{values: {json.dumps(rows)}}}, kill: taskmanager}}'
            for fault in SPOT, listed:
                self.schedule(rows[0].replace('04:05', '04:00'), fault)
                summary = self.many()['summary']
                self.assertEqual(summary['hit_share_nano'], 10**9)
                self.assertEqual(summary['recorded']['starts'], len(rows))
                self.assertEqual(self.errors, '')
                plain = self.many('--failure', 'none')['summary']['history']
                self.assertEqual(plain['met_failure'], 40)

    def test_a_sweep_has_the_local_starts(self):
        self.record(self.AUTUMN)
        self.schedule('2026-10-20T04:00+02:00')
        self.output('sweep', 'grid.yaml')
        self.assertEqual(self.sql('grid.db', 'SELECT DISTINCT weight FROM run'), [(1,)])

    def test_a_schedule_in_utc_stays_and_gets_a_warning(self):
        self.record(self.AUTUMN)
        self.schedule('2026-10-20T02:00Z')
        self.assertAlmostEqual(self.hit_share(), 5 / 40)
        self.assertIn('the offset of the rows changes', self.errors)

    def test_rows_in_utc_move_no_schedule(self):
        self.record(dates('2026-11-01T03:05:00+00:00', 10, days=1))
        self.schedule('2026-11-01T04:00+01:00')
        self.assertEqual(self.hit_share(), 1)

    def test_the_answer_says_how_many_failures_it_rests_on(self):
        self.record(['2026-01-19 14:12', '2026-03-03 02:01', '2026-04-22 09:30', '2026-06-10 02:05',
                     '2026-07-28 22:05', '2026-09-15 11:47', '2026-11-24 02:08'])
        self.schedule('2026-01-01T02:00Z')
        basis = ('3 of 328 starts meet a failure, so the figures rest on 3 of 7 recorded failures. '
                 'Intervals omit the sampling error of the history.')
        self.assertIn(basis, ' '.join(
            self.output('run', 'job.yaml', '--runs', 40).split('\n\n')[0].split()))
        self.assertIn(basis, self.recoup('advise', 'job.yaml', '--no-tune'))
        self.assertIn(basis, self.bless('--runs', 20))
        self.assertIn('intervals omit its sampling error', self.recoup('sweep', 'grid.yaml'))
        self.assertEqual(self.many()['summary']['recorded'],
                         {'failures': 7, 'failures_met': 3, 'starts': 328, 'starts_hit': 3})


class Fleets(Case):
    def test_each_job_has_the_month_that_it_has_alone(self):
        (self.folder / 'jobs').mkdir()
        self.describe('')
        self.record(dates('2026-11-02T14:05:00', 5, days=6), 'jobs/calm.csv')
        self.record(dates('2026-12-01T00:10:00', 100, minutes=431), 'jobs/busy.csv')
        self.record(dates('2026-11-02T14:05:00', 5, days=6), 'jobs/timed.csv')
        for name, start in (('calm', 'random'), ('busy', 'random'), ('plain', None),
                            ('timed', '{first: 2026-11-01T02:00Z, every: 12 h}')):
            self.write(f'jobs/{name}.yaml', f'version: 1\nname: {name}\nbase: ../job.yaml\n' + (
                f'history-start: {start}\nfaults: [{SPOT.replace("spot.", name + ".")}]\n'
                if start else ''))
        for rate in (), ('--rate', 'crash=0.2'):
            fleet = self.json('advise', '--jobs', 'jobs', '--config', 'flink.yaml', '--runs', 40,
                              *rate)
            self.assertEqual(len(fleet['jobs']), 4)
            for job in fleet['jobs']:
                alone = self.json('advise', f'jobs/{job["job"]}', '--no-tune', *rate)
                self.assertEqual(job['month_today'], alone.get('month_today'), job['job'])
                self.assertEqual(job['month_today'] is None,
                                 job['job'] == 'plain.yaml' and not rate)
        self.assertIn('USD', self.output('advise', '--jobs', 'jobs', '--config', 'flink.yaml',
                                         '--slot-price', '0.05 usd/h'))


class Inputs(Case):
    def test_all_commands_accept_a_block_in_set(self):
        self.describe('')
        forms = ('faults=[{at: 30%, kill: taskmanager}]', 'faults=- at: 30%\n  kill: taskmanager',
                 'faults=- at: 30%\n         kill: taskmanager',
                 'faults=\n- at: 30%\n  kill: taskmanager')
        for words in ('run',), ('advise',), ('sweep', '--print-sweep'):
            answers = {self.output(words[0], 'job.yaml', *words[1:], '--set', form).split('\n\n')[0]
                       for form in forms}
            self.assertEqual(len(answers), 1, answers)
        for form, place in (('faults=- at: soon\n  kill: taskmanager', '1:14'),
                            ('faults=- at: 30%\n  kill: nobody', '2:9')):
            self.output('run', 'job.yaml', '--set', form, codes=(2,))
            self.assertIn(f'--set:{place}: ', self.errors)

    def test_placeholders_do_not_pass(self):
        self.describe('faults: [{at: 50%, kill: jobmanager}]\n')
        self.bless('--runs', 20)
        for key, value in (('high-availability.storageDir', 'hdfs://YOUR-NAMENODE/flink-ha'),
                           ('high-availability.zookeeper.quorum', 'YOUR-ZOOKEEPER:2181'),
                           ('env.java.opts.jobmanager', 'YOUR-JVM-OPTIONS -Xrs')):
            self.configure(workspace.ADVISED | {key: value}, 'pasted.yaml')
            self.assertRegex(self.recoup('lint', '--config', 'pasted.yaml', codes=(1,)),
                             rf'pasted.yaml:\d+: error BAD-VALUE.* {key}: .*placeholder')
            self.assertIn('BAD-VALUE',
                          self.recoup('check', 'job.yaml', '--config', 'pasted.yaml', codes=(1,)))
            self.output('run', 'job.yaml', '--config', 'pasted.yaml', codes=(4,))
            self.write('inline.yaml', 'version: 1\nname: inline\nbase: job.yaml\n'
                                      f'config: {{{key}: "{value}"}}\n')
            self.output('lint', 'inline.yaml', codes=(1,))

    def test_a_script_does_not_lose_its_sink_without_a_word(self):
        self.describe('faults: [{at: 90%, kill: taskmanager}]\n')
        tables = ("CREATE TABLE a (k STRING) WITH ('connector' = 'filesystem'); -- a\u00a0note\n"
                  "CREATE TABLE b (k STRING) WITH ('connector' = 'kafka', 'topic' = 'a\u00a0b');\n")
        for script, code, message in (
                (tables + 'INSERT INTO b SELECT k FROM a;', 1, ''),
                (tables + 'INSERT\u00a0INTO b SELECT k FROM a;', 2, 'job.sql:3:7: .*no-break'),
                (tables + '\x1b[1mINSERT\x1b[0m INTO b SELECT k FROM a;', 2, 'job.sql:3:1: '),
                (tables + 'INSRET INTO b SELECT k FROM a;', 0, 'job.sql:1:1: warning: .*no job'),
                ('', 0, 'job.sql:1:1: warning: .*no job')):
            self.write('job.sql', script)
            self.output('run', 'job.yaml', '--config', 'flink.yaml', '--overlay', 'job.sql',
                        codes=(code,))
            self.assertRegex(self.errors, message or '^$')


if __name__ == '__main__':
    workspace.main()
