#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings are compared within each condition, and every output of a sweep says the same."""
import contextlib
import os
import pathlib
import pty
import re
import subprocess
import unittest

import small_jobs
from small_jobs import FLUSH, PAUSE, pasted, unwrapped
from user import RECOUP

ROOT = pathlib.Path(__file__).resolve().parents[3]
CONFIG = '''execution.batch.job-recovery.enabled: true
high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink/ha
high-availability.kubernetes.leader-election.lease-duration: 75 s
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 24 h
restart-strategy.type: exponential-delay
'''
JOB = '''version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: scan, parallelism: 32, duration: {lognormal: {median: 1 min, sigma: 0.3}},
       output: 1 mb, source: {connector: filesystem, splits: 64, assignment: fixed}}
    - {name: join, parallelism: 16, duration: 1 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
'''
PAUSES = '{path: min-pause, values: [10 s, 3 min, 10 min]}'
# With subtasks of hours, the pause hardly matters.
DURATIONS = '{name: task, path: job.stages.0.duration, values: [%s]}'


class Conditions(small_jobs.Case):
    def setUp(self):
        super().setUp()
        self.user.write('flink.yaml', CONFIG)
        self.user.write('job.yaml', JOB)

    def sweep(self, *axes, rest='replications: 20\n', flags=()):
        self.user.write('s.yaml', 'version: 1\nname: s\nscenario: job.yaml\nfailure: crash\n'
                        f'axes: [{", ".join(axes)}]\n{rest}')
        (self.user.folder / 's.db').unlink(missing_ok=True)
        return self.user.run('sweep', 's.yaml', '--exit-zero', *flags).stdout

    def recommended(self, columns):
        return self.user.sql('s.db', f'SELECT {columns} FROM v_setting WHERE is_recommended'
                             ' ORDER BY 1')

    def test_options_are_those_of_the_own_condition(self):
        self.user.write('job.yaml',
                        JOB.replace('{lognormal: {median: 1 min, sigma: 0.3}}', '1 min'))
        self.sweep(DURATIONS % '1 h, 1 min', PAUSES, flags=['--fixes=advised'])
        self.user.run('advise', 's.yaml', '--fixes=advised', '--db=s.db')
        result = self.user.json('recommend', 's.db')
        # The mean, which the long job dominates, would keep 3 min.
        self.assertEqual(pasted(result)[PAUSE], '10 s')
        self.assertTrue(result['depends_on_condition'])
        self.assertEqual([(each['values'], each['is_own']) for each in result['conditions']],
                         [({'task': '1 min'}, True), ({'task': '1 h'}, False)])
        self.assertEqual(self.recommended('task_s, min_pause_s'), [(60, 10), (3600, 180)])

    def test_another_condition_gets_a_command_instead_of_options(self):
        self.sweep('{path: cluster.workers, values: [2, 3]}', PAUSES, flags=['--fixes=advised'])
        result = self.user.json('recommend', 's.db', '--where', 'workers == 3')
        self.assertEqual(result['lines'], [])
        self.assertRegex(result['command'], "--set cluster.workers=3 .*--vary 'min-pause=10 s'")

    def test_a_common_choice_and_a_bound_hold_for_every_condition(self):
        self.sweep(DURATIONS % '20 s, 1 h', PAUSES)
        common = self.user.json('recommend', 's.db')['common']
        (mean,), = self.user.sql('s.db', 'SELECT avg(lost_slot_hours) FROM v_setting'
                                         ' WHERE is_common')
        self.assertEqual(common['runs'], 40)
        screen = self.user.run('recommend', 's.db').stdout
        self.user.run(*re.search('recoup (recommend .*--across .*)', screen)[1].split())
        self.assertAlmostEqual(common['lost_work_ns'] / 3600e9, mean, places=6)
        (least, most), = self.user.sql('s.db', 'SELECT min(bytes_written), max(bytes_written)'
                                               ' FROM v_setting WHERE min_pause_s = 600')
        # The mean over the conditions would meet this bound.
        words = ('recommend', 's.db', '--minimize', 'lost-work', '--at-most',
                 f'bytes {int(least + 3 * most) // 4} b')
        self.assertTrue(self.user.json(*words)['found'])
        self.assertFalse(self.user.json(*words, '--across', 'task')['found'])
        for name in 'min-pause', 'nothing', 'task,', '':
            done = self.user.run('recommend', 's.db', '--across', name, codes=(2,))
            self.assertIn('its conditions are task', unwrapped(done.stderr))

    def test_only_conditions_recommend_nothing(self):
        screen = self.sweep('{path: cluster.workers, values: [2, 4, 8]}')
        self.assertRegex(screen, r'\n2 current .*\n4  .*\n8  ')
        self.assertEqual(self.recommended('workers'), [])
        self.assertEqual(self.user.json('recommend', 's.db')['reason'], 'no-settings')
        rows = self.user.sql('s.db', 'SELECT is_current, lost_change_percent, lost_slot_hours'
                             ' FROM v_setting ORDER BY workers')
        self.assertEqual([row[0] for row in rows], [1, 0, 0])
        for _, percent, lost in rows:
            self.assertAlmostEqual(percent, 100 * (lost / rows[0][2] - 1), places=3)
        chosen = self.user.run('recommend', 's.db', '--minimize', 'makespan').stdout
        self.assertRegex(chosen, r'Recommended: workers=8\n')

    def test_role_overrides_the_kind_of_an_axis(self):
        screen = self.sweep('{path: cluster.workers, values: [2, 4], role: setting}')
        self.assertEqual(len(self.recommended('workers')), 1)
        self.assertNotIn('conditions', screen)
        self.sweep(PAUSES.replace('}', ', role: condition}'))
        self.assertEqual(self.recommended('min_pause_s'), [])

    def test_many_conditions_get_one_row_each(self):
        screen = self.sweep(PAUSES, rest='sobol: {points: 16, axes: '
                                         '[{path: cluster.deploy, from: 1 s, to: 9 s}]}\n',
                            flags=['--runs=10'])
        self.assertEqual(len(re.findall(r'(?m)^deploy=.* 0/10 ', screen)), 16)
        self.assertEqual(len(self.recommended('deploy_s')), 16)
        verbose = self.user.run('recommend', 's.db', '--verbose').stdout
        self.assertEqual(len(re.findall(r' 0/10 ', verbose)), 16 * 4)

    def test_where_selects_points(self):
        self.sweep('{path: cluster.workers, values: [2, 4]}', PAUSES.replace('10 s', '10 s, 30 s'))
        result = self.user.json('recommend', 's.db', '--where', 'min-pause == 30 s')
        # The current point stays, to be compared with.
        self.assertEqual(result['current']['values']['min-pause'], '3 min')
        self.assertEqual(result['balanced']['values']['min-pause'], '30 s')
        result = self.user.json('recommend', 's.db', '--where', 'min-pause > 3 min', '--minimize',
                                'makespan')
        self.assertEqual(sum(row['verdict'] != 'not-compared' for row in result['rows']), 2)
        self.assertEqual(result['best']['point'], 'workers=4, min-pause=10min')
        for where, message in (('worker == 2', "--where:1:1: unknown axis 'worker'"),
                               ('workers == 3', 'matches no configuration'),
                               ('min-pause > 4', 'cannot be compared')):
            for objective in (), ('--minimize', 'delay'):
                done = self.user.run('recommend', 's.db', '--where', where, *objective, codes=(2,))
                self.assertIn(message, done.stderr)

    def test_two_configurations_side_by_side(self):
        self.user.write('s3.yaml', CONFIG.replace('hdfs:///', 's3://b/') + f'{PAUSE}: 10 min\n')
        screen = self.sweep('{path: config-file, values: [flink.yaml, s3.yaml]}')
        self.assertRegex(screen, r'\nflink current .*\ns3  ')
        self.sweep('{path: config-file, values: [flink.yaml, s3.yaml]}', PAUSES)
        self.assertEqual(self.user.sql('s.db', 'SELECT config_file, min_pause_s FROM v_setting'
                                       ' WHERE is_current ORDER BY 1'),
                         [('flink.yaml', 180), ('s3.yaml', 600)])

    def test_vary_compares_configurations_without_fixes(self):
        self.user.write('off.yaml', CONFIG.replace('enabled: true', 'enabled: false'))
        self.user.run('sweep', 'job.yaml', '--config', 'off.yaml', '--vary',
                      'config-file=flink.yaml,off.yaml', '--runs', '4', '--db', 's.db')
        (_, on), (_, off) = self.user.sql('s.db', 'SELECT config_file, bytes_written FROM v_setting'
                                          ' ORDER BY 1')
        self.assertEqual((on > 0, off), (True, 0))

    def test_values_that_move_with_a_setting_are_pasted(self):
        self.sweep('{path: min-pause, values: [10 s, 3 min],'
                   ' with: [{path: flush-interval, values: [200 ms, 1 s]}]}',
                   flags=['--fixes=advised'])
        options = pasted(self.user.json('advise', 's.yaml', '--fixes=advised', '--db=s.db'))
        self.assertEqual((options[PAUSE], options[FLUSH]), ('10 s', '200 ms'))

    def test_a_small_gain_does_not_justify_many_times_the_bytes(self):
        # A snapshot pause of 0 s would not be a candidate.
        folder = ROOT / 'scenarios/sweeps'
        self.user.write('s.yaml', (folder / 'min-pause-flush-storage-q72.yaml').read_text().replace(
            '[0 s,', '[1 ms,').replace(' jobs/', f' {folder}/jobs/'))
        self.user.run('sweep', 's.yaml', '--db',
                      's.db', '--where', 'store == hdfs and min-pause != 5 s and min-pause != 30 s'
                      ' and flush-interval <= 1 s')
        self.assertEqual(self.recommended('min_pause_s, flush_interval_s'), [(1, 1)])

    def test_jvm_options_keep_those_of_the_user(self):
        self.user.write('flink.yaml', CONFIG + 'env.java.opts.jobmanager: -Xss2m\n')
        flags = '--failure', 'shutdown', '--fixes=advised'
        self.sweep('{path: env.java.opts.jobmanager, values: [-Xss2m, "-Xss2m -Xrs"]}', flags=flags)
        screen = self.user.run('advise', 's.yaml', *flags, '--db=s.db').stdout
        self.assertIn('\nenv.java.opts.jobmanager: -Xss2m -Xrs\n', screen)

    def test_one_count_covers_all_steps(self):
        terminal, child = pty.openpty()
        with subprocess.Popen([RECOUP, 'sweep', 'job.yaml', '--runs', '2'], cwd=self.user.folder,
                              stdout=subprocess.DEVNULL, stderr=child):
            os.close(child)
            shown = b''
            with contextlib.suppress(OSError):  # Linux ends the output with an error
                while chunk := os.read(terminal, 4096):
                    shown += chunk
        os.close(terminal)
        counts = [int(each) for each in re.findall(rb'\r(\d+) of (?:about )?\d+ runs', shown)]
        self.assertEqual(counts, sorted(counts))
        ((stored,),) = self.user.sql('job.db', 'SELECT count(*) FROM run')
        self.assertGreater(counts[-1], stored / 2)

    def test_a_kept_database_is_named(self):
        self.sweep(PAUSES, rest='')
        self.user.write('job.yaml', JOB.replace('workers: 2', 'workers: 3'))
        done = self.user.run('sweep', 's.yaml')
        self.assertRegex(done.stderr, 'warning: kept s.db as it is, because .*cluster.workers.*'
                         r'The new results are in s-2\.db')


if __name__ == '__main__':
    unittest.main()
