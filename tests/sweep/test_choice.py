#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a value is worth a change does not depend on the other values of its axis."""
import pathlib
import unittest

from small_jobs import PAUSE, Case, pasted

JOBS = pathlib.Path(__file__).with_name('jobs')


class Choice(Case):
    def test_a_clear_gain_is_advised_with_any_other_values(self):
        for job in 'fixed', 'short', 'two-stages':
            self.user.write('job.yaml', (JOBS / f'{job}.yaml').read_text())
            for values in '10 s, 1 min, 3 min', '10 s, 3 min', '10 s, 1 min', '10 s':
                with self.subTest(job=job, values=values):
                    self.sweep_file({'min-pause': values}, seeds='stratified')
                    result = self.result()
                    self.assertEqual(pasted(result), {PAUSE: '10 s'})
                    self.assertEqual((result['status'], result['recommended']),
                                     ('change', 'min-pause=10s'))

    def test_the_printed_interval_decides_what_is_clear(self):
        self.user.write('job.yaml', (JOBS / 'fixed.yaml').read_text())
        self.sweep_file({'min-pause': '10 s, 1 min, 90 s, 2 min, 3 min'}, seeds='stratified')
        for label, row in self.settings().items():
            is_clear = row['lost_change_high_percent'] < 0 and row['lost_change_percent'] <= -5
            self.assertEqual(row['lost_change_state'] == 'better', is_clear, label)

    def test_a_current_value_is_kept_although_no_row_is_current(self):
        self.sweep_file({'min-pause': '10 s, 1 min', 'flush-interval': '100 ms, 1 s'})
        result = self.result()
        self.assertEqual(pasted(result), {PAUSE: '10 s'})
        self.assertEqual(result['recommended'], 'min-pause=10s, flush-interval=1s')


if __name__ == '__main__':
    unittest.main(verbosity=2)
