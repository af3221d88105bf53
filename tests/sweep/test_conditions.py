#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings are compared within each condition, and every output of a sweep says the same."""
import contextlib
import os
import pathlib
import pty
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / 'tests' / 'advisor'))

import wording  # noqa: E402
from user import RECOUP, User  # noqa: E402 - found through the line above

STUDY = ROOT / 'tests' / 'records' / 'cases' / 'first-use' / 'study'
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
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


def prose(text):
    return ' '.join(text.split())


def options(result):
    return {line['key']: line['value'] for line in result['lines']}


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)


class Conditions(Case):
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
        screen = self.sweep(DURATIONS % '4 h, 1 min', PAUSES)
        # The mean, which the long job dominates, would keep 3 min.
        wording.check("The choice depends on the task, and is the scenario's own",
                      wording.headline(screen))
        self.assertIn(f'\n{PAUSE}: 10 s\n', screen)
        result = self.user.json('recommend', 's.db')
        self.assertEqual(result['balanced']['values'], {'task': '1 min', 'min-pause': '10 s'})
        self.assertEqual(options(result), {PAUSE: '10 s'})
        self.assertTrue(result['depends_on_condition'])
        self.assertEqual([(each['values'], each['is_own'], each['verdict'])
                          for each in result['conditions']],
                         [({'task': '1 min'}, True, 'unconfirmed'),
                          ({'task': '4 h'}, False, 'known-issue')])
        # The long job outlasts the registration timeout of one day.
        self.assertEqual(result['conditions'][1]['blocker'], 'WORKER-TIMER')
        self.assertEqual(self.recommended('task_s, min_pause_s'), [(60, 10)])
        screen = self.sweep(DURATIONS % '4 h, 1 min', PAUSES,
                            '{path: recovery-timeout, values: [30 s, 2 min]}')
        wording.check('The common setting keeps the recovery timeout of 30 s',
                      wording.headline(screen))

    def test_no_options_unless_all_other_conditions_agree(self):
        screen = self.sweep(DURATIONS % '50 s, 4 h', PAUSES)
        self.assertNotIn(PAUSE, screen)
        wording.check("No options, because the sweep lacks the scenario's own task",
                      wording.sentence(screen, 'depends on', 'No options'))
        result = self.user.json('recommend', 's.db')
        self.assertEqual((result['lines'], result['balanced']['values']['task']), ([], '50 s'))
        screen = self.user.run('recommend', 's.db', '--where', 'task == 50 s').stdout
        wording.check("The selected task is not the scenario's", wording.headline(screen))
        screen = self.sweep(DURATIONS % '50 s, 70 s', PAUSES)
        self.assertFalse(self.user.json('recommend', 's.db')['depends_on_condition'])
        self.assertIn(f'\n{PAUSE}: 10 s\n', screen)

    def test_only_conditions_recommend_nothing(self):
        screen = self.sweep('{path: cluster.workers, values: [2, 4, 8]}')
        wording.check('A sweep of only conditions recommends nothing', wording.headline(screen))
        self.assertRegex(screen, r'\n2 current .*\n4  .*\n8  ')
        self.assertEqual(self.recommended('workers'), [])
        self.assertEqual(self.user.json('recommend', 's.db')['verdict'], 'no-settings')
        rows = self.user.sql('s.db', 'SELECT is_current, lost_change_percent, lost_slot_hours'
                             ' FROM v_setting ORDER BY workers')
        self.assertEqual([row[0] for row in rows], [1, 0, 0])
        for _, percent, lost in rows:
            self.assertAlmostEqual(percent, 100 * (lost / rows[0][2] - 1), places=3)
        chosen = self.user.run('recommend', 's.db', '--minimize', 'makespan').stdout
        self.assertRegex(chosen, r'\n8 recommended ')

    def test_role_overrides_the_kind_of_an_axis(self):
        screen = self.sweep('{path: cluster.workers, values: [2, 4], role: setting}')
        self.assertEqual(len(self.recommended('workers')), 1)
        self.assertNotIn('conditions', screen)
        self.sweep(PAUSES.replace('}', ', role: condition}'))
        self.assertEqual(self.recommended('min_pause_s'), [])

    def test_many_conditions_get_one_row_each(self):
        sample = 'sobol: {points: %d, axes: [{path: cluster.deploy, from: 1 s, to: 9 s}]}\n'
        screen = self.sweep(PAUSES, rest=sample % 16)
        self.assertEqual(len(re.findall(r' 0/1 ', screen)), 16)
        self.assertEqual(len(self.recommended('deploy_s')), 16)
        screen = self.sweep(PAUSES, rest=sample % 70)
        wording.check('The screen shows one of 70 conditions',
                      wording.sentence(screen, '70 conditions', 'have them all'))
        verbose = self.user.run('recommend', 's.db', '--verbose').stdout
        self.assertEqual(len(re.findall(r' 0/1 ', verbose)), 70 * 4)

    def test_where_selects_points(self):
        self.sweep('{path: cluster.workers, values: [2, 4]}', PAUSES.replace('10 s', '10 s, 30 s'))
        result = self.user.json('recommend', 's.db', '--where', 'min-pause == 30 s')
        # The current point stays, to be compared with.
        self.assertEqual(result['current']['values']['min-pause'], '3 min')
        self.assertEqual(options(result), {PAUSE: '30 s'})
        result = self.user.json('recommend', 's.db', '--where', 'min-pause > 3 min', '--minimize',
                                'makespan')
        self.assertEqual(result['points'], 2)
        self.assertEqual(result['best']['point'], 'workers=4, min-pause=10min')
        for where, message in (('worker == 2', "--where:1:1: unknown axis 'worker'"),
                               ('workers == 3', 'matches no point'),
                               ('min-pause > 4', 'cannot be compared')):
            for objective in (), ('--minimize', 'delay'):
                done = self.user.run('recommend', 's.db', '--where', where, *objective, codes=(2,))
                self.assertIn(message, done.stderr)

    def test_two_configurations_side_by_side(self):
        self.user.write('s3.yaml', CONFIG.replace('hdfs:///', 's3://b/') + f'{PAUSE}: 10 min\n')
        screen = self.sweep('{path: config-file, values: [flink.yaml, s3.yaml]}')
        self.assertRegex(screen, r'\nflink current .*\ns3  ')
        self.assertRegex(prose(screen), 'min-pause=10 min.*s3://b/')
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

    def test_values_that_move_with_a_setting_are_shown_and_pasted(self):
        screen = self.sweep('{path: min-pause, values: [10 s, 3 min],'
                            ' with: [{path: flush-interval, values: [200 ms, 1 s]}]}')
        self.assertIn('flush-interval=200 ms', prose(screen))
        self.assertEqual(options(self.user.json('recommend', 's.db')),
                         {PAUSE: '10 s', 'job-event.store.write-buffer.flush-interval': '200 ms'})

    def test_a_small_gain_does_not_justify_many_times_the_bytes(self):
        # A snapshot pause of 0 s would not be a candidate.
        folder = ROOT / 'scenarios/sweeps'
        self.user.write('s.yaml', (folder / 'min-pause-flush-storage-q72.yaml').read_text().replace(
            '[0 s,', '[1 ms,').replace(' jobs/', f' {folder}/jobs/'))
        self.user.run('sweep', 's.yaml', '--db',
                      's.db', '--where', 'store == hdfs and min-pause != 5 s and min-pause != 30 s'
                      ' and flush-interval <= 1 s')
        self.assertEqual(self.recommended('min_pause_s, flush_interval_s'), [(1, 1)])

    def test_a_sweep_without_the_current_values_gives_a_reason(self):
        screen = self.sweep('{path: min-pause, values: [10 s, 10 min]}')
        wording.check('Without the current value, the test measures the gain',
                      wording.comments(screen))
        self.assertEqual(self.recommended('min_pause_s'), [(10,)])

    def test_a_gain_from_few_runs_is_called_uncertain(self):
        wording.check('A gain in one run may be chance',
                      wording.headline(self.sweep(PAUSES, rest='')))

    def test_an_option_that_is_not_modelled_is_pasted(self):
        self.user.write('flink.yaml', CONFIG + 'env.java.opts.jobmanager: -Xss2m\n')
        screen = self.sweep('{path: env.java.opts.jobmanager, values: [-Xss2m, "-Xss2m -Xrs"]}',
                            flags=('--failure', 'shutdown'))
        self.assertIn('\nenv.java.opts.jobmanager: -Xss2m -Xrs\n', screen)
        self.assertNotIn('not a Flink option', screen)

    def test_such_an_option_is_tested_for_harm(self):
        self.user.write('flink.yaml', CONFIG.replace(
            'restart-strategy.type: exponential-delay', '# recoup: allow NO-RESTART until '
            '2999-01-01, the sink cannot retry\nenv.java.opts.jobmanager: -Xss2m'))
        screen = self.user.run('sweep', 'job.yaml', '--failure', 'shutdown', '--vary',
                               'env.java.opts.jobmanager=-Xss2m,-Xrs', '--runs', '20').stdout
        wording.check('-Xrs does harm after a node drain', wording.headline(screen))
        self.assertNotRegex(screen, '-Xrs.* recommended|not a Flink option')

    def test_progress_names_its_step(self):
        terminal, child = pty.openpty()
        with subprocess.Popen([RECOUP, 'sweep', 'job.yaml', '--runs', '2'], cwd=self.user.folder,
                              stdout=subprocess.DEVNULL, stderr=child):
            os.close(child)
            shown = b''
            with contextlib.suppress(OSError):  # Linux ends the output with an error
                while chunk := os.read(terminal, 4096):
                    shown += chunk
        os.close(terminal)
        steps = dict(re.findall(r'(\d) of 7: ([a-z ]+[a-z])[, ]', shown.decode()))
        self.assertEqual(list(steps.values()), ['buffer size', 'flush interval', 'min pause',
                                                'heartbeat timeout', 'lease duration',
                                                'recovery timeout', 'restart delay'])

    def test_a_kept_database_is_named(self):
        self.sweep(PAUSES, rest='')
        self.user.write('job.yaml', JOB.replace('workers: 2', 'workers: 3'))
        done = self.user.run('sweep', 's.yaml')
        self.assertRegex(done.stderr, 'warning: kept s.db as it is, because .*cluster.workers.*'
                         r'The new results are in s-2\.db')


class Studies(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(STUDY, self.user.folder, dirs_exist_ok=True)

    def test_job_sizes_are_not_alternatives(self):
        screen = self.user.run('sweep', 'size.yaml').stdout
        wording.check("A known issue of the scenario's size comes first",
                      wording.headline(screen))
        self.assertEqual(self.user.sql('size.db', 'SELECT size, min_pause_s < 180 FROM v_setting'
                                       ' JOIN decision USING (point_id) ORDER BY 1'),
                         [(60, 1), (240, 1), (960, 0)])
        self.assertEqual(self.user.sql('size.db', 'SELECT count(DISTINCT size) FROM v_pareto'
                                       ' JOIN v_point USING (point_id)'), [(3,)])
        # These issues changed no outcome and no cost.
        self.assertNotRegex(screen, 'NOT-FLUSHED|LEFT-OVERS')
        self.assertIn('LEFT-OVERS', self.user.run('recommend', 'size.db', '--verbose').stdout)

    def test_the_database_has_the_marks_of_the_screen(self):
        screen = self.user.run('sweep', 'latency.yaml', '--exit-zero').stdout
        self.assertNotIn(' s recommended ', screen)
        self.assertEqual(self.user.sql('latency.db', 'SELECT DISTINCT status, is_recommended'
                                       ' FROM v_setting'), [('fix-first', 0)])
        self.assertIn('Fix REPORT-RACE', wording.headline(screen))

    def test_a_small_grid_is_printed_in_full(self):
        screen = self.user.run('sweep', 'timeouts.yaml', '--verbose').stdout
        self.assertEqual(len(re.findall(r' 0/30 ', screen)), 9)
        self.assertLessEqual(max(map(len, screen.splitlines())), 80)
        self.assertRegex(screen, 'K8S-RACE.* 25 of 30 ')

    def test_the_action_names_its_condition(self):
        screen = self.user.run('sweep', 'sink.yaml', '--config', 'sink-config.yaml', '--runs', '10',
                               '--vary', 'failure=crash,shutdown', '--vary',
                               'min-pause=10s,3min').stdout
        wording.check('The action names its condition',
                      wording.headline(screen))

    def test_a_sweep_of_conditions_names_the_failures_without_the_fixes(self):
        screen = self.user.run('sweep', 'sink.yaml', '--config', 'sink-config.yaml', '--runs', '10',
                               '--set', 'job.stages.d.commits=false',
                               '--vary', 'failure=crash,shutdown').stdout
        failed = re.search(r'\ncrash current +(\d+)/(\d+) ', screen)
        self.assertIn(f' {failed[1]} of {failed[2]} ', prose(wording.headline(screen)))

    def test_held_fixes_are_in_the_headline(self):
        flags = '--config', 'sink-config.yaml', '--runs', '10'
        screen = self.user.run('sweep', 'sink.yaml', *flags).stdout
        self.assertNotRegex(screen, 'recommended, avoid')
        self.assertRegex(self.user.run('recommend', 'sink.db', '--verbose').stdout, r'\n30 s +\d')
        again = self.user.run('recommend', 'sink.db').stdout
        self.assertEqual(wording.headline(again), wording.headline(screen))
        wording.check("Some fixes await the user's decision", wording.headline(screen))
        command = next(line for line in screen.splitlines() if '--accept' in line)
        accepted = self.user.run(*shlex.split(command)[1:]).stdout
        comment = re.search(r'# recoup: allow SINK-TWICE.*', accepted)[0]
        self.user.write('sink-config.yaml', self.user.read('sink-config.yaml') + comment + '\n')
        screen = self.user.run('sweep', 'sink.yaml', *flags).stdout
        wording.check('No fix awaits a decision', wording.headline(screen))
        self.assertIn('fixed', self.user.json('recommend', 'sink-2.db'))


if __name__ == '__main__':
    unittest.main()
