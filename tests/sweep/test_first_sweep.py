#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first sweep with Flink's defaults gives an answer, and says where the lost work comes from."""
import pathlib
import re
import shlex
import unittest

from small_jobs import FIXED, JOB, PAUSE, Case, pasted, unwrapped

JOBS = pathlib.Path(__file__).with_name('jobs')
PAUSES = {'min-pause': '10 s, 1 min, 3 min'}
GROUPS = {'running-at-crash': 'still running', 'not-snapshotted': 'after the last snapshot',
          'not-recorded': 'not yet stored'}


class Fixes(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', (JOBS / 'defaults.yaml').read_text())

    def test_a_file_prints_all_fixes_and_the_command_that_sweeps_with_them(self):
        screen = self.sweep_file(PAUSES, seeds='stratified')
        written = self.result()
        self.assertEqual((written['status'], len(self.settings())), ('fix-first', 3))
        self.assertEqual(len({line['rule'] for line in written['lines']}), 5)
        self.assertEqual(screen.count('WORKER-TIMER'), 1)
        command = shlex.split(re.search(r'(?m)^  recoup (sweep .*)', screen)[1])
        self.user.run(*command)
        self.user.run('sweep', 'job.yaml', '--vary=min-pause=10s,1min', '--runs=20')
        advised, varied = (self.user.json('recommend', name) for name in (command[-1], 'job.db'))
        self.assertEqual(pasted(advised), pasted(written) | {PAUSE: '10 s'})
        self.assertEqual(advised['lines'], varied['lines'])
        self.assertEqual(advised['balanced']['outcomes']['finished'], 40)
        runs = 'SELECT fingerprint FROM run ORDER BY 1'
        self.assertEqual(self.user.sql(command[-1], runs), self.user.sql('job.db', runs))

    def test_shards_have_the_same_fixes(self):
        self.sweep_file(PAUSES, '--fixes=advised', runs=10)
        self.user.write('study.yaml', self.user.read('study.yaml') + 'fixes: advised\n')
        for part in 1, 2:
            self.user.run('sweep', 'study.yaml', f'--shard={part}/2', f'--db={part}.db')
        self.user.run('merge', 'merged.db', '2.db', '1.db')
        self.assertEqual(*(self.user.run('sweep', '--hash', name).stdout
                           for name in ('study.db', 'merged.db')))
        self.assertEqual(pasted(self.user.json('recommend', 'merged.db')), pasted(self.result()))

    def test_the_fixed_job_is_not_called_current(self):
        self.user.write('study.yaml', 'version: 1\nname: study\nscenario: job.yaml\n'
                        'failure: crash\nfixes: advised\nwhere: min-pause < 3 min\n'
                        'axes: [{path: min-pause, values: [10 s]}]\n')
        self.assertRegex(self.sweep('study.yaml'), 'runs +Fixes alone +Recommended')

    def test_another_condition_says_whose_fixes_it_has(self):
        self.sweep_file({'storage': 's3', 'min-pause': '10 s'}, '--fixes=advised', runs=10)
        screen = self.screen('--where=storage == s3', '--verbose')
        self.assertIn('recoup advise job.yaml --set storage=s3', screen)
        self.assertNotIn('--set storage=hdfs', unwrapped(screen))

    def test_wrong_uses_are_rejected(self):
        for text, words, expected in (
                ('fixes: advise', (), "4:8: .*'advised'"),
                ('fixes: {workers: 2}\ntune: true', ('--fixes=advised',), '4:1: .*would replace'),
                ('fixes: advised\naxes: [{path: config-file, values: [flink.yaml]}]', (),
                 '4:1: .*one configuration'),
                ('', ('--set=workers=many',), '--set.*many')):
            self.user.write('bad.yaml', f'version: 1\nname: bad\nscenario: job.yaml\n{text}\n')
            errors = self.user.run('sweep', 'bad.yaml', *words, codes=(2,)).stderr
            self.assertRegex(unwrapped(errors), expected)


class Flags(Case):
    def test_flags_equal_the_keys(self):
        runs = 'SELECT fingerprint FROM run ORDER BY 1'
        self.sweep_file(PAUSES, '--runs=3', '--seed=7', '--set=workers=3')
        by_flags = self.query(runs)
        self.user.write('job.yaml', JOB.replace('workers: 2', 'workers: 3'))
        self.sweep_file(PAUSES, runs=3, seed=7)
        self.assertEqual((len(by_flags), by_flags), (9, self.query(runs)))

    def test_a_secret_is_not_stored(self):
        self.user.write('job.yaml', (JOBS / 'defaults.yaml').read_text())
        for words in (), ('--fixes=advised',):
            screen = self.sweep_file(PAUSES, '--set=config.s3.secret-key=hunter2', *words, runs=3)
            self.assertNotIn('hunter2', screen)
            self.assertNotIn(b'hunter2', (self.user.folder / 'study.db').read_bytes())

    def test_a_profile_is_assumed_only_where_one_is_needed(self):
        self.user.write('job.yaml', JOB.replace('config-file: flink.yaml\n', ''))
        for axes, profile in (PAUSES, 'flink-1.20'), ({'workers': '1, 2'}, 'hardened'):
            self.sweep_file(axes, runs=2)
            errors = self.user.run('sweep', 'study.yaml', '--dry-run').stderr
            self.assertEqual('Flink 1.20 is assumed' in errors, profile != 'hardened')
            self.assertEqual(self.query('SELECT DISTINCT profile FROM point'),
                             [{'profile': profile}])

    def test_thirty_runs_are_not_too_few(self):
        self.assertNotIn('--runs', self.sweep('job.yaml', '--vary=flush-interval=5s', '--runs=15'))


class Screen(Case):
    def test_the_groups_add_up_and_match_the_stored_causes(self):
        self.user.write('job.yaml', (JOBS / 'defaults.yaml').read_text())
        screen = self.sweep_file(PAUSES, '--fixes=advised', seeds='stratified')
        shown = {name: figures for name, *figures
                 in re.findall(r'(?m)^  ([a-z ]+?) +([\d.]+) +([\d.]+)$', screen)}
        for column, role in enumerate(('current', 'balanced')):
            point = self.result()[role]
            hours = dict.fromkeys([*GROUPS.values(), 'failures and restarts'], 0)
            for row in self.query('SELECT cause, ns FROM lost_work JOIN v_run ON id = run_id'
                                  ' WHERE point = ?', point['point']):
                hours[GROUPS.get(row['cause'], 'failures and restarts')] += row['ns'] / 3.6e12 / 40
            self.assertAlmostEqual(sum(hours.values()), point['lost_work_ns'] / 3.6e12)
            for name, stated_ns in zip(hours, point['lost_work_by_group_ns'].values()):
                self.assertAlmostEqual(stated_ns / 3.6e12, hours[name])
                self.assertAlmostEqual(float(shown.get(name, (0, 0))[column]), hours[name], 3)

    def test_the_table_precedes_the_options_and_the_action_comes_last(self):
        for screen in self.sweep_file(PAUSES), self.screen():
            lines = screen.splitlines()
            self.assertLess(screen.index('3 min current'), screen.index(PAUSE))
            self.assertRegex(lines[-2], f'^Result: {lines[0]} That gives ')
            self.assertLessEqual(max(map(len, lines)), 80)
            self.assertNotRegex(screen, 'This invocation|assumed split size')
        self.assertIn('assumed split size', self.screen('--verbose'))

    def test_an_object_store_gets_the_reason_and_the_simulated_way_out(self):
        self.user.write('flink.yaml', FIXED.replace('hdfs://', 's3://bucket'))
        self.sweep_file(PAUSES, '--fixes=advised', seeds='stratified')
        opening = unwrapped('\n'.join(self.screen().splitlines()[:20]))
        found = re.search(r'on S3.*not yet stored.*on HDFS.* loses ([\d.]+) .*? of (\d+\.?\d*)',
                          opening)
        self.assertLess(float(found[1]), 0.7 * float(found[2]))
        self.assertRegex(unwrapped(self.sweep('job.yaml', '--vary=storage=s3,hdfs', '--runs=10')),
                         r'^Compared with storage=s3, storage=hdfs has \d+% less lost work')

    def test_a_flat_grid_gets_its_reason(self):
        self.user.write('job.yaml', JOB.replace('workers: 2', 'workers: 12').replace('0.3', '0.01'))
        screen = self.sweep_file(PAUSES | {'flush-interval': '100 ms, 1 s'}, runs=10)
        self.assertRegex(unwrapped(screen), 'hardly changes.*still running')

    def test_a_job_without_a_successor_gets_the_remedy_first(self):
        job = (JOBS / 'zookeeper.yaml').read_text()
        self.user.write('job.yaml', job.replace('standby: true', 'standby: false'))
        screen = self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=3')
        self.assertRegex(screen.splitlines()[0], 'All runs fail.*standby')

    def test_failures_of_other_types_are_named(self):
        allowance = '# recoup: allow NO-RESTART until 2999-01-01, accepted\n'
        self.user.write('flink.yaml', allowance + re.sub(r'restart-strategy.*\n', '', FIXED))
        for words in ('--vary=min-pause=10s',), ('--set=storage=s3',):
            self.assertRegex(unwrapped(self.sweep('job.yaml', '--runs=10', *words)),
                             r'Runs still end badly: [^.]*\d+ of \d+ after a TaskManager')


if __name__ == '__main__':
    unittest.main(verbosity=2)
