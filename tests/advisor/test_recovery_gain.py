#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice tests job recovery itself, and shows a crash among the sides of held fixes."""
import unittest

import formats
from support import SAFE, Case, unwrapped

RECOVERY = 'execution.batch.job-recovery.enabled'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
HEAD = """version: 1
name: job
profile: flink-1.20
config-file: config.yaml
cluster: {workers: 2, slots: 2}
job:
  stages:
"""
PRUNED = HEAD + """\
    - {name: days, parallelism: 1, duration: 10 s, output: 1 mb, source: {connector: filesystem}}
    - {name: facts, parallelism: 12, duration: 4 min, output: 9 mb, inputs: [{from: days}],
       source: {connector: hive-pruned, filter-keeps: 10%}}
    - {name: join, parallelism: 4, duration: 3 min, inputs: [{from: facts}, {from: days}]}
"""
PLAIN = HEAD + """\
    - {name: read, parallelism: 8, duration: 2 min, output: 9 mb, source: {connector: filesystem}}
    - {name: write, parallelism: 8, duration: {uniform: {from: 2 min, to: 4 min}},
       inputs: [{from: read}]}
"""
SINK = PLAIN.replace('slots: 2', 'slots: 4').replace('to: 4 min', 'to: 9 min') + """\
    - {name: commit, parallelism: 8, duration: 1 s, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
"""
# With a short snapshot pause, the snapshots queue up for the storage.
BACKLOG = HEAD.replace('workers: 2', 'workers: 4') + """\
    - {name: read, parallelism: 48, duration: {uniform: {from: 10 s, to: 20 s}},
       source: {connector: filesystem, splits: 240, split-state: 3 kb, assignment: pull}}
    - {name: write, parallelism: 32, duration: 1 min, inputs: [{from: read}]}
storage: {profile: hdfs, bandwidth: 16 KiB/s}
"""
# The storage keeps up with these snapshots, but needs minutes to read them.
LONG_REPLAY = HEAD.replace('workers: 2', 'workers: 4') + """\
    - {name: read, parallelism: 8, duration: {lognormal: {median: 2 min, sigma: 1}},
       source: {connector: filesystem, splits: 16, split-state: 40 kb, assignment: pull}}
    - {name: write, parallelism: 32, duration: {uniform: {from: 20 s, to: 60 s}},
       inputs: [{from: read}]}
storage: {profile: hdfs, bandwidth: 24 KiB/s}
"""
PAUSES = """version: 1
name: pauses
scenario: job.yaml
failure: crash
axes: [{path: min-pause, values: [1 s, %s]}]
replications: 40
"""


class RecoveryGain(Case):
    def advice_for(self, job, options, words=('--no-tune',)):
        self.user.write('job.yaml', job)
        self.user.write('config.yaml', formats.flat(options))
        result = self.user.json('advise', 'job.yaml', *words)
        return result, {line['key']: line['value'] for line in result['lines']}

    def crash_means(self, *words):
        """The delay, the lost work and the share of wrong output, from other seeds."""
        (self.user.folder / 'runs.db').unlink(missing_ok=True)
        self.user.run('run', 'job.yaml', '--failure=crash', '--runs=400', '--seed=7',
                      '--db=runs.db', *words, codes=(0, 1))
        return self.user.sql('runs.db', 'SELECT avg(effective_delay_ns), avg(job_lost_work_ns),'
                             " avg(job_outcome = 'wrong-output') FROM run")[0]

    def check_sides(self, result):
        for side, value in ('without', 'false'), ('with', 'true'):
            delay_ns, lost_ns, _ = self.crash_means(f'--set={RECOVERY}={value}')
            shown = result['job_recovery'][side]
            self.assertAlmostEqual(shown['effective_delay_ns'] / delay_ns, 1, delta=0.15)
            self.assertAlmostEqual(shown['lost_work_ns'] / lost_ns, 1, delta=0.15)

    def test_recovery_that_helps_stays(self):
        result, lines = self.advice_for(PLAIN, SAFE)
        self.assertNotIn(RECOVERY, lines)
        self.check_sides(result)

    def test_recovery_that_harms_is_disabled_and_stays_so(self):
        result, lines = self.advice_for(PRUNED, SAFE)
        self.assertEqual(lines[RECOVERY], 'false')
        self.check_sides(result)
        screen = unwrapped(self.user.run('advise', 'job.yaml', '--write').stdout)
        self.assertIn('the delay of a crash from', screen)
        self.assertRegex(screen, r'high availability alone 0/40 .* job recovery 0/40')
        again = self.user.json('advise', 'job.yaml')
        self.assertEqual(again['lines'], [])
        self.assertIn('allow RECOVERY-OFF', self.user.read('config.yaml'))

    def test_a_bad_snapshot_pause_does_not_rule_out_recovery(self):
        for enabled in 'true', 'false':
            options = SAFE | {RECOVERY: enabled, PAUSE: '1 s'}
            _, untuned = self.advice_for(BACKLOG, options)
            self.assertEqual((options | untuned)[RECOVERY], 'false')
            result, lines = self.advice_for(BACKLOG, options, words=())
            self.assertEqual((options | lines)[RECOVERY], 'true')
            sides = result['job_recovery']
            self.assertLess(sides['with']['effective_delay_ns'],
                            sides['without']['effective_delay_ns'])
            self.user.run('sweep', 'job.yaml', f'--db={enabled}.db')
            swept = self.user.json('recommend', f'{enabled}.db')
            self.assertEqual({line['key']: line['value'] for line in swept['lines']}, lines)

    def test_all_routes_agree_on_the_snapshot_pause_for_slow_storage(self):
        # With the other fixes in place, the current point is one of the swept rows.
        _, fixes = self.advice_for(BACKLOG, SAFE | {PAUSE: '1 s'}, words=())
        options = SAFE | fixes | {PAUSE: '1 s'}
        _, advised = self.advice_for(BACKLOG, options, words=())
        pause = advised[PAUSE]
        self.user.write('pauses.yaml', PAUSES % pause)
        routes = (['job.yaml', f'--vary=min-pause=1 s,{pause}'], ['pauses.yaml'],
                  ['pauses.yaml', '--fixes=advised'])
        for n, route in enumerate(routes):
            with self.subTest(route):
                screen = self.user.run('sweep', *route, f'--db={n}.db').stdout
                lines = self.user.json('recommend', f'{n}.db')['lines']
                self.assertEqual({line['key']: line['value'] for line in lines}, advised)
                self.assertEqual(screen.splitlines()[0], f'Set min-pause to {pause}.')
                self.assertRegex(screen, rf'\n1 s +current +\d.*\n{pause} +recommended ')
        self.user.run('bless', 'job.yaml', '--runs=40', '--why=Before the change.')
        self.user.write('config.yaml', formats.flat(options | advised))
        self.user.run('check', 'job.yaml')
        screen = unwrapped(self.user.run('sweep', 'pauses.yaml').stdout)
        self.assertIn('Keep the current values', screen)
        self.assertNotIn('than without job recovery', screen)

    def test_a_snapshot_pause_that_only_shortens_the_replay(self):
        self.user.write('job.yaml', LONG_REPLAY)
        self.user.write('config.yaml', formats.flat(
            SAFE | {PAUSE: '1 s', 'restart-strategy.type': 'exponential-delay'}))
        self.user.write('pauses.yaml', PAUSES % '1 min')
        screen = unwrapped(self.user.run('sweep', 'pauses.yaml').stdout)
        self.assertIn('a crash costs more than without job recovery', screen)
        screen = self.user.run('sweep', 'pauses.yaml', '--fixes=advised', '--db=fixed.db').stdout
        self.assertIn('min-pause to 1 min.', screen.splitlines()[0])

    def test_the_gain_of_xrs_is_named_with_the_limit_of_its_test(self):
        options = SAFE | {'restart-strategy.type': 'exponential-delay'}
        result, _ = self.advice_for(PLAIN, options)
        limit = "-Xrs was tested only with this configuration's snapshot pause."
        self.assertEqual({line['rule'] for line in result['lines']}, {'STOP'})
        self.assertIn(limit, result['lines'][0]['cost'])
        advised = self.user.run('advise', 'job.yaml', '--no-tune').stdout
        swept = self.user.run('sweep', 'job.yaml', '--vary=min-pause=10s', '--runs=2',
                              '--verbose').stdout
        self.assertIn('the delay after a graceful shutdown from', unwrapped(advised))
        for screen in advised, swept:
            self.assertIn(limit, unwrapped(screen.replace('#', '')))

    def test_no_gain_is_shown_where_recovery_loses_rows(self):
        result, lines = self.advice_for(PLAIN.replace('job:', 'job:\n  overwrite: true'), SAFE)
        self.assertEqual(lines[RECOVERY], 'false')
        self.assertIsNone(result['job_recovery'])

    def test_held_fixes_show_their_effect_on_a_crash(self):
        options = {key: value for key, value in SAFE.items()
                   if key == RECOVERY or key.startswith('high-availability')}
        result, lines = self.advice_for(SINK, options)
        self.assertNotIn('cluster.registration.initial-timeout', lines)
        rows = {row['options']: row['killed'] for row in result['duplicates']}
        self.assertGreater(rows['recommended']['unfinished_ppm'], 0)
        self.assertEqual(rows['with-withheld']['unfinished_ppm'], 0)
        self.assertAlmostEqual(rows['recommended']['wrong_output_ppm'] / 1e6,
                               self.crash_means()[2], delta=0.15)  # the 95% CI of 40 runs
        held_for = {each['rule']: each['death'] for each in result['withheld']}
        self.assertNotIn('worker', held_for['REG-TWICE'])
        self.assertIn('after a JobManager crash',
                      ' '.join(self.user.run('advise', 'job.yaml', '--no-tune').stdout.split()))


if __name__ == '__main__':
    unittest.main(verbosity=2)
