#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sweep decides once. The screen, JSON, SQL and `advise` show that decision."""
import pathlib
import re
import shutil
import statistics
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'advisor'))

import wording  # noqa: E402
from user import User  # noqa: E402 - found through the line above

PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
BACKOFF = 'restart-strategy.exponential-delay.initial-backoff'
CONFIG = '''high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
env.java.opts.jobmanager: -Xrs
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
'''
TWO_STAGES = '''version: 1
name: {name}
config-file: flink.yaml
job:
  fixed-parallelism: true
  stages:
    - {{name: scan, parallelism: {width}, duration: {{lognormal: {{median: {time}, sigma: 0.3}}}},
       output: 16 mb, source: {{connector: filesystem, splits: {splits}, assignment: fixed}}}}
    - {{name: agg, parallelism: {width}, duration: {{lognormal: {{median: {time}, sigma: 0.3}}}},
       inputs: [{{from: scan}}]}}
cluster: {{workers: 3, slots: 4}}
faults: [{{at: 50%, kill: jobmanager}}]
'''
JOBS = {'short': {'width': 150, 'time': '12 s', 'splits': 5000},
        'long': {'width': 60, 'time': '10 min', 'splits': 600}}
# Every subtask has a slot, so only the timeouts can change anything.
ONE_WAVE = '''version: 1
name: wave
config-file: flink.yaml
cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: a, parallelism: 8, duration: 5 min}
    - {name: b, parallelism: 8, duration: 5 min, inputs: [{from: a}]}
    - {name: c, parallelism: 8, duration: 5 min, inputs: [{from: b}]}
'''


def prose(text):
    return ' '.join(text.split())


def options(result):
    return {line['key']: line['value'] for line in result['lines']}


def prepare(folder):
    user = User(folder)
    (user.folder / '.git').mkdir()
    user.write('flink.yaml', CONFIG)
    user.write('wave.yaml', ONE_WAVE)
    for name, sizes in JOBS.items():
        user.write(f'{name}.yaml', TWO_STAGES.format(name=name, **sizes))
    return user


def sweep(user, name, text, *options):
    user.write(f'{name}.yaml', f'version: 1\nname: {name}\n{text}')
    return user.run('sweep', f'{name}.yaml', '--exit-zero', *options).stdout


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = prepare(folder.name)

    def screen(self, *words, codes=(0,)):
        return self.user.run(*words, codes=codes).stdout


class DefaultSweep(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.user = prepare(folder.name)
        cls.printed = cls.user.run('sweep', 'short.yaml').stdout

    def test_a_configuration_has_one_figure(self):
        tables = self.user.run('recommend', 'short.db', '--verbose').stdout
        current = re.findall(r'^\S+ \S+ unchanged\D*0/40 +(\S+) +- ', tables, re.MULTILINE)
        self.assertEqual(len(current), 3, self.printed)
        self.assertEqual(len(set(current)), 1, self.printed)
        self.assertEqual(self.user.sql('short.db', 'SELECT DISTINCT runs FROM v_setting'), [(40,)])
        # The tables of the timeouts repeat the current values under a crash.
        means = self.user.sql('short.db', "SELECT lost_slot_hours FROM v_setting WHERE is_current"
                              " AND failure = 'crash' AND sweep NOT LIKE '%/confirm%'")
        self.assertGreater(len(means), 1)
        self.assertEqual(len(set(means)), 1)

    def test_seconds_are_not_bought_with_many_bytes(self):
        self.assertEqual(options(self.user.json('recommend', 'short.db'))[PAUSE], '10 s')
        (best, chosen), = self.user.sql(
            'short.db', 'SELECT min(lost_slot_hours), max(lost_slot_hours * is_recommended)'
            " FROM v_setting WHERE sweep = 'short'")
        self.assertGreater(chosen, 1.1 * best)
        self.assertLess(chosen - best, 12 * 10 / 3600)  # the work of 12 slots in 10 s

    def test_json_and_sql_have_the_same_verdicts(self):
        rows = self.user.json('recommend', 'short.db')['rows']
        stored = self.user.sql('short.db', 'SELECT sweep, verdict, reason FROM v_setting'
                               " WHERE sweep NOT LIKE '%/confirm%'")
        self.assertCountEqual([(row['sweep'], row['verdict'], row['reason']) for row in rows],
                              stored)
        self.assertLessEqual({'recommended', 'equally-good', 'more-lost-work', 'not-advised'},
                             {row['verdict'] for row in rows})

    def test_the_stored_decision_is_read_and_not_made_again(self):
        shutil.copy(self.user.folder / 'short.db', self.user.folder / 'edited.db')
        (other,), = self.user.sql('edited.db', "SELECT point_id FROM v_setting WHERE sweep = "
                                  "'short' AND min_pause_s = 30")
        self.user.sql('edited.db', "UPDATE point_role SET verdict = 'equally-good' WHERE point_id"
                      ' IN (SELECT point_id FROM decision)')
        self.user.sql('edited.db', f'UPDATE decision SET point_id = {other}')
        self.user.sql('edited.db',
                      f"UPDATE point_role SET verdict = 'recommended' WHERE point_id = {other}")
        self.assertEqual(options(self.user.json('recommend', 'edited.db'))[PAUSE], '30 s')

    def test_a_saving_never_exceeds_everything(self):
        rows = self.user.sql('short.db', 'SELECT lost_change_low_percent, lost_change_percent,'
                             ' lost_change_high_percent, lost_change_margin_percent FROM v_setting'
                             ' WHERE lost_change_percent < -50')
        self.assertTrue(rows)
        for low, change, high, margin in rows:
            self.assertTrue(-100 <= low < change < high and change - margin >= -100)

    def test_advise_agrees_and_then_changes_nothing(self):
        with tempfile.TemporaryDirectory() as folder:
            user = prepare(folder)
            written = prose(user.run('advise', 'short.yaml', '--write').stdout)
            self.assertIn(f'{PAUSE}: 10 s', user.read('flink.yaml'))
            self.assertIn('recoup bless', written)
            before = user.read('flink.yaml')
            user.run('advise', 'short.yaml', '--write')
            self.assertEqual(user.read('flink.yaml'), before)


class SeveralJobs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.user = prepare(folder.name)
        cls.printed = sweep(cls.user, 'jobs', '''failure: crash
axes:
  - {path: scenario, values: [short.yaml, long.yaml]}
  - {path: min-pause, values: [1 ms, 10 s, 30 s, 3 min, 10 min]}
replications: 40
''')

    def recommend(self, *words):
        return self.user.json('recommend', 'jobs.db', *words)

    def by_pause(self, expression):
        return dict(self.user.sql('jobs.db', f'SELECT min_pause_s, {expression} FROM v_setting'
                                  ' GROUP BY 1'))

    def test_the_screen_adds_a_common_choice(self):
        wording.check('The choice depends on the job, and one setting suits both',
                      wording.headline(self.printed))
        common = self.recommend()['common']
        self.assertAlmostEqual(common['lost_work_ns'] / 3600e9,
                               self.by_pause('avg(lost_slot_hours)')[10], places=6)
        self.assertEqual(self.user.sql('jobs.db', 'SELECT min_pause_s FROM v_setting'
                                       ' WHERE is_common'), [(10,), (10,)])
        self.assertEqual(options(self.recommend('--across', 'scenario'))[PAUSE], '10 s')

    def test_a_bound_must_hold_for_every_job(self):
        most = self.by_pause('max(bytes_written)')
        # The mean over the jobs would allow 10 s.
        limit = int((self.by_pause('avg(bytes_written)')[10] + most[10]) / 2)
        self.assertLess(most[30], limit)
        best = self.recommend('--across', 'scenario', '--minimize', 'lost-work',
                              '--at-most', f'bytes {limit} b')['best']
        self.assertEqual(best['axes'], {'min-pause': '30 s'})
        self.assertAlmostEqual(best['mean'] / 3600e9, self.by_pause('avg(lost_slot_hours)')[30],
                               places=6)
        self.assertEqual(best['worst_condition'], 'scenario=long')
        self.assertEqual(best['bounds'][0]['worst_condition'], 'scenario=short')
        self.assertAlmostEqual(best['bounds'][0]['value'], most[30], delta=1)

    def test_no_setting_meets_a_bound_that_one_job_always_exceeds(self):
        limit = int(min(self.by_pause('max(bytes_written)').values())) - 1
        words = ('recommend', 'jobs.db', '--minimize', 'lost-work', '--at-most', f'bytes {limit} b')
        screen = self.user.run(*words, '--across', 'scenario', codes=(1,)).stdout
        wording.check('No setting meets the bound for both jobs',
                      wording.sentence(screen, 'meets the bounds'))
        self.assertIn(' 80 of 80 ', prose(screen))
        self.assertIn('scenario=long', wording.headline(self.user.run(*words).stdout))

    def test_across_needs_a_condition(self):
        for name in ('min-pause', 'nothing', 'scenario,', ''):
            done = self.user.run('recommend', 'jobs.db', '--across', name, codes=(2,))
            self.assertIn('its conditions are scenario', prose(done.stderr))

    def test_an_io_budget_has_one_answer(self):
        self.user.run('sweep', 'short.yaml', '--vary', 'min-pause=10s,30s')
        (faultless, with_failure), = self.user.sql(
            'jobs.db', 'SELECT faultless_bytes, bytes_written FROM v_setting'
            " WHERE condition_label = 'scenario=short' AND min_pause_s = 30")
        self.assertLess(faultless, with_failure)
        question = ('--minimize', 'lost-work',
                    '--at-most', f'faultless-bytes {int(faultless + with_failure) // 2} b')
        self.assertEqual(self.user.json('recommend', 'short.db', *question)['best']['axes'][
            'min-pause'], '30 s')
        self.assertEqual(self.recommend('--where', 'scenario == short', *question)['best']['axes'][
            'min-pause'], '30 s')
        wording.check('The I/O of a sweep file is without a failure',
                      wording.sentence(self.user.run('recommend', 'jobs.db', '--verbose').stdout,
                                       'Means'))
        wording.check('The I/O of --vary is without a failure',
                      wording.sentence(self.user.run('recommend', 'short.db', '--verbose').stdout,
                                       'Means'))

    def test_a_tail_is_minimized_and_shown(self):
        question = ('--where', 'scenario == short', '--minimize', 'lost-work p95')
        tails = {}
        for pause, lost in self.user.sql(
                'jobs.db', 'SELECT min_pause_s, job_lost_work_ns FROM run JOIN v_setting'
                " USING (point_id) WHERE condition_label = 'scenario=short'"):
            tails.setdefault(pause, []).append(lost)
        tails = {pause: statistics.quantiles(runs, n=20, method='inclusive')[-1]
                 for pause, runs in tails.items()}
        best = self.recommend(*question)['best']
        self.assertEqual(best['axes']['min-pause'], '1 ms')
        self.assertAlmostEqual(best['value'], min(tails.values()), delta=1)
        screen = prose(self.user.run('recommend', 'jobs.db', *question).stdout)
        self.assertIn('lost-work p95', screen)
        cell = re.search(r'3 min current 0/40 \S+ (\S+) slot-h', screen)
        self.assertAlmostEqual(float(cell[1]), tails[180] / 3600e9, delta=0.001)


class Timeouts(Case):
    def backoffs(self, values):
        return sweep(self.user, 'delay', 'scenario: wave.yaml\nfailure: taskmanager-loss\n'
                     f'axes: [{{path: config.{BACKOFF}, values: [{values}]}}]\nreplications: 80\n')

    def test_a_sweep_of_a_timeout_agrees_with_the_advice(self):
        self.assertIn(f'{BACKOFF}: 20 s', self.screen('advise', 'wave.yaml'))
        screen = self.backoffs('1 s, 20 s')
        self.assertEqual(options(self.user.json('recommend', 'delay.db')), {BACKOFF: '20 s'})
        wording.check('A longer restart delay shortens the delay of the job',
                      wording.headline(screen))
        wording.check('A timeout that does no harm has no cost',
                      wording.comments(screen))

    def test_equal_values_are_compared_with_the_current_one(self):
        self.backoffs('20 s, 20100 ms')
        self.assertEqual(self.user.json('recommend', 'delay.db')['status'], 'change')
        self.assertEqual(self.user.sql('delay.db', 'SELECT sum(is_recommended) FROM v_setting'),
                         [(1,)])

    def test_a_gain_in_delay_is_named_even_if_it_is_not_recommended(self):
        screen = self.screen('sweep', 'wave.yaml', '--vary', 'session-timeout=15s')
        self.assertNotIn('session-timeout', str(options(self.user.json('recommend', 'wave.db'))))
        wording.check('A short session has less delay, but does harm after a pause',
                      wording.headline(screen))

    def test_a_value_between_two_others_needs_a_clear_gain_too(self):
        sweep(self.user, 'session', 'scenario: wave.yaml\nfailure: crash\nreplications: 40\n'
              'axes: [{path: session-timeout, values: [15 s, 30 s, 1 min]}]\n',
              '--longest-pause=2s')
        self.assertEqual(self.user.sql('session.db', 'SELECT verdict FROM v_setting'
                                       ' ORDER BY session_timeout_s'),
                         [('recommended',), ('more-delay',), ('more-delay',)])

    def test_a_timeout_must_survive_the_stated_pause(self):
        words = ('sweep', 'short.yaml', '--vary', 'heartbeat.timeout=10s',
                 '--failure', 'taskmanager-node-loss')
        self.assertIn('heartbeat.timeout: 20 s', self.screen(*words, '--longest-pause', '2s'),
                      'the value of the default sweep, over which 10 s gains too little')
        screen = self.screen(*words, '--longest-pause', '13s', '--db', 'paused.db')
        self.assertNotIn('heartbeat.timeout', options(self.user.json('recommend', 'paused.db')))
        wording.check('A short heartbeat timeout does harm after the stated pause',
                      wording.headline(screen))

    def test_the_tables_give_the_reasons_of_the_advice(self):
        screen = self.screen('sweep', 'wave.yaml', '--longest-pause', '10s', '--verbose')
        self.assertIn('LEADER-LATCH', wording.notes(screen))
        tried = self.user.json('advise', 'wave.yaml', '--longest-pause', '10s')['timeouts']
        self.assertIn('worker-node-lost', {each['death'] for each in tried})
        # ZooKeeper caps a longer session like the current one.
        self.assertEqual(self.user.sql('wave.db', 'SELECT max(session_timeout_s) FROM v_setting'),
                         [(60,)])


class Others(Case):
    def test_storage_is_a_condition_beside_a_storage_dir(self):
        self.user.run('sweep', 'short.yaml', '--vary', 'storage=hdfs,s3', '--vary', 'min-pause=10s')
        self.assertTrue(self.user.json('recommend', 'short.db')['depends_on_condition'])
        rows = self.user.sql('short.db', 'SELECT condition_label, min_pause_s, faultless_requests'
                             ' FROM v_setting WHERE is_recommended ORDER BY 1')
        self.assertEqual([row[:2] for row in rows], [('storage=hdfs', 10), ('storage=s3', 180)])
        self.user.write('flink.yaml', CONFIG.replace('hdfs:///flink', 's3://bucket'))
        self.user.run('sweep', 'short.yaml', '--vary', 'min-pause=10s', '--db', 's3.db')
        self.assertEqual(self.user.sql('s3.db', 'SELECT faultless_requests FROM v_setting'
                                       ' WHERE is_recommended'), [rows[1][2:]])

    def grid(self, *flags):
        self.user.write('grid.yaml', '''version: 1
name: grid
scenario: short.yaml
failure: crash
axes:
  - {path: storage, values: [hdfs, s3]}
  - {path: cluster.workers, values: [3, 12]}
  - {path: min-pause, values: [10 s, 3 min]}
replications: 20
''')
        return self.screen('sweep', 'grid.yaml', '--exit-zero', *flags)

    def test_a_shard_recommends_nothing(self):
        self.assertNotIn('(TUNING)', self.grid('--shard', '1/2', '--db', 'grid.db'))
        wording.check('An incomplete sweep recommends nothing',
                      wording.headline(self.screen('recommend', 'grid.db', codes=(4,))))
        self.assertLessEqual(
            {verdict for verdict, in self.user.sql('grid.db', 'SELECT verdict FROM v_setting')},
            {'not-compared', 'more-failures'})
        done = self.user.run('recommend', 'grid.db', '--across', 'workers', codes=(2,))
        self.assertIn('the sweep is incomplete', done.stderr)

    def test_the_common_choice_does_not_depend_on_the_route(self):
        self.grid()
        common = self.user.json('recommend', 'grid.db')['common']
        self.assertEqual((common['runs'], sum(common['outcomes'].values())), (80, 80))
        self.assertEqual(self.user.json('recommend', 'grid.db', '--across', 'workers')['common'],
                         common)
        self.assertIn('--across storage,workers',
                      prose(self.screen('recommend', 'grid.db', '--across', 'workers')))

    def test_the_headline_names_a_condition_that_fails(self):
        self.user.write('other.yaml', CONFIG.replace('exponential-delay\n', 'none\n'))
        screen = sweep(self.user, 'files', 'scenario: wave.yaml\nfailure: taskmanager-loss\n'
                       'axes: [{path: config-file, values: [flink.yaml, other.yaml]},\n'
                       '       {path: min-pause, values: [10 s, 3 min]}]\nreplications: 10\n')
        wording.check('All runs of the other configuration fail', wording.headline(screen))

    def test_an_option_that_one_configuration_lacks_is_a_difference(self):
        self.user.write('other.yaml', CONFIG.replace('env.java.opts.jobmanager: -Xrs\n', ''))
        self.assertIn('env.java.opts.jobmanager=(unset)', self.screen(
            'sweep', 'wave.yaml', '--vary', 'config-file=flink.yaml,other.yaml', '--runs', 2))

    def test_bounds_are_not_blamed_for_wrong_output(self):
        self.user.write('crashes.yaml', 'version: 1\nname: crashes\nbase: long.yaml\nfaults:\n'
                        '  - {every: {exponential: {mean: 25 min}}, kill: jobmanager}\n')
        sweep(self.user, 'often', 'scenario: crashes.yaml\nreplications: 100\n'
              'axes: [{path: min-pause, values: [0 s, 10 min]}]\n')
        (size, failed), = self.user.sql('often.db', 'SELECT bytes_written, failed'
                                        ' FROM v_setting WHERE min_pause_s = 600')
        self.assertGreater(failed, 0)
        screen = self.screen('recommend', 'often.db', '--minimize', 'lost-work',
                             '--at-most', f'bytes {int(size) + 1} b', codes=(1,))
        wording.check('The settings within the bounds have runs that end badly',
                      wording.sentence(screen, 'within the bounds'))

    def test_advise_leads_with_wrong_output(self):
        words = ('advise', 'long.yaml', '--no-tune', '--rate', 'crash=1080')
        wording.check('Wrong output comes first', wording.headline(self.screen(*words)))
        self.user.write('flink.yaml', CONFIG.replace('env.java.opts.jobmanager: -Xrs\n', ''))
        wording.check('Wrong output remains after a change', wording.headline(self.screen(*words)))


if __name__ == '__main__':
    unittest.main()
