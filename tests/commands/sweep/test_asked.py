#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sweep and `recommend` answer the question that they were asked."""
import re
import shlex
import unittest

from small_jobs import FIXED, JOB, PAUSE, SINK_JOB, UNFIXED, Case, pasted, unwrapped

KUBERNETES = '''high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
'''
RESTARTS = 'restart-strategy.type'


def first_paragraph(screen):
    return unwrapped(screen.partition('\n\n')[0])


def command(screen):
    return shlex.split(re.search(r'(?m)^  recoup (.*)', screen)[1])


class Opening(Case):
    def test_a_varied_timeout_comes_first_with_the_options_that_move_with_it(self):
        self.user.write('flink.yaml', KUBERNETES)
        screen = self.sweep('job.yaml', '--vary=heartbeat.timeout=2min')
        self.assertIn('heartbeat.timeout 50 s', first_paragraph(screen))
        self.assertRegex(unwrapped(screen), r'lease-duration moves with heartbeat.timeout: '
                                            r'75 s at 50 s, 145 s at 2 min\.')
        self.assertIn('renew-deadline moves with', unwrapped(screen))

    def test_conditions_alone_open_with_their_result(self):
        screen = self.sweep_file({'cluster.workers': '2, 8'}, runs=10)
        self.assertRegex(first_paragraph(screen),
                         r'^Lost work ranges from .* workers=2 to .* workers=8\.')

    def test_a_failing_best_row_names_the_failures_and_their_fixes(self):
        self.user.write('flink.yaml', KUBERNETES)
        screen = self.sweep_file({'min-pause': '1 min, 3 min'})
        self.assertRegex(first_paragraph(screen), r'\d+ of 40 runs failed \(K8S-RACE')
        self.assertIn('\n  recoup ', screen.split('\n\n')[1])
        rules = {line['rule'] for line in self.user.json(*command(screen))['lines']}
        self.assertIn('K8S-RACE', rules)

    def test_only_an_object_store_is_named_as_the_reason_for_a_flat_sweep(self):
        for storage in 's3', 'hdfs':
            screen = self.sweep_file({'min-pause': '10 s, 3 min'}, f'--set=storage={storage}',
                                     runs=10)
            self.assertEqual('storageDir to HDFS' in unwrapped(screen), storage == 's3')


class Size(Case):
    def test_three_axes_fit_in_80_columns(self):
        screen = self.sweep_file({'min-pause': '10 s, 3 min', 'flush-interval': '200 ms, 1 s',
                                  'recovery-timeout': '20 s, 30 s'}, runs=10)
        self.assertLessEqual(max(map(len, screen.splitlines())), 80, screen)

    def test_a_large_grid_has_a_section_for_each_setting(self):
        screen = self.sweep_file({'min-pause': '1 s, 10 s, 1 min, 3 min',
                                  'flush-interval': '100 ms, 1 s, 2 s',
                                  'recovery-timeout': '5 s, 30 s, 2 min'},
                                 '--fixes=advised', runs=10)
        for axis in 'min-pause', 'flush-interval', 'recovery-timeout':
            self.assertRegex(screen, rf'(?m)^(Flat +| {{9}})?{axis}\b')


class Options(Case):
    def test_an_objective_gives_its_own_choice_and_its_command_keeps_it(self):
        self.user.write('flink.yaml', f'{FIXED}{PAUSE}: 10 s\n')
        self.sweep('job.yaml', '--vary=min-pause=1s')
        question = ('--minimize', 'lost-work')
        self.assertEqual(pasted(self.result(*question))[PAUSE], '1 s')
        screen = self.screen(*question)
        self.assertIn(f'\n{PAUSE}: 1 s\n', screen)
        self.assertIn('min-pause=1 s', command(screen))
        self.assertNotIn(PAUSE, pasted(self.user.json(*command(screen))))

    def across(self, *words):
        self.user.write('flink.yaml', UNFIXED)
        self.sweep('job.yaml', '--vary=min-pause=10s', '--vary=workers=4,6', '--runs=10', *words)
        return self.result('--across', 'workers')

    def test_across_gives_the_common_setting_with_its_fixes(self):
        self.user.write('job.yaml', JOB)
        result = self.across()
        self.assertEqual(result['status'], 'change')
        self.assertLessEqual({PAUSE, RESTARTS}, set(pasted(result)))

    def test_across_leaves_the_fixes_for_a_sink_to_the_advice(self):
        self.user.write('job.yaml', SINK_JOB)
        result = self.across()
        self.assertEqual((result['status'], result['recommended'], result['lines']),
                         ('none', None, []))
        screen = self.screen('--across', 'workers')
        self.assertNotIn('recommended', screen)
        self.assertIn('choices', self.user.json(*command(screen)))

    def test_the_next_command_accepts_what_the_sweep_accepted(self):
        self.user.write('job.yaml', SINK_JOB)
        self.assertIn(RESTARTS, pasted(self.across('--accept=SINK-TWICE')))
        words = command(self.screen('--across', 'workers'))
        self.assertIn('recoup: allow SINK-TWICE', self.user.run(*words).stdout)

    def test_across_without_a_setting_names_the_fixes(self):
        self.user.write('flink.yaml', UNFIXED)
        self.sweep('job.yaml', '--vary=workers=4,6', '--runs=10')
        self.assertRegex(first_paragraph(self.screen('--across', 'workers')),
                         r'cut the failed runs .*\. The best configuration has the fixes\.$')

    def test_a_condition_that_an_objective_passes_over_is_not_ruled_out(self):
        self.sweep_file({'min-pause': '10 s, 3 min', 'workers': '2, 8'}, runs=10)
        conditions = self.result('--minimize', 'lost-work')['conditions']
        self.assertCountEqual([(each['status'], each['reason']) for each in conditions],
                              [('change', None), ('none', None)])


if __name__ == '__main__':
    unittest.main()
