#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A varied setting behaves as in the default sweep."""
import unittest

from small_jobs import FIXED, JOB, PAUSE, Case, pasted

RECOVERY = 'execution.batch.job-recovery.enabled'
HEARTBEAT = 'heartbeat.timeout'
LEASE = 'high-availability.kubernetes.leader-election.lease-duration'
RENEW = 'high-availability.kubernetes.leader-election.renew-deadline'
ATTEMPTS = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'
KUBERNETES = f'''high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink/ha
{RECOVERY}: true
'''
TASKMANAGER_PAUSES = '''faults:
  - {every: {exponential: {mean: 10 min}}, freeze: taskmanager, for: 130 s}
'''
LOSSES = ', '.join(f'{minute} min' for minute in range(3, 75, 3))


class Timeouts(Case):
    def setUp(self):
        super().setUp()
        self.user.write('flink.yaml', KUBERNETES)

    def moved(self, option):
        """The values that an option has at each value of the axis."""
        rows = self.query('SELECT point.label, axis_with.text AS value FROM axis_with JOIN point '
                          'ON point.id = point_id WHERE path = ?', f'config.{option}')
        return {row['label'].partition(',')[0].partition('=')[2]: row['value'] for row in rows}

    def test_all_routes_give_the_timeouts_of_the_default_sweep(self):
        pause = ('--longest-pause', '45s')
        advised = pasted(self.user.json('advise', 'job.yaml', *pause))
        advised.pop(PAUSE, None)
        self.assertEqual(advised[HEARTBEAT], '65 s')
        self.advise('job.yaml', f'--vary={HEARTBEAT}=20s,2min', '--failure=pause', *pause)
        self.assertEqual(pasted(self.result()), advised)
        leases = self.moved(LEASE)
        self.assertEqual(leases, {'20s': '45 s', '50s': '75 s', '65s': '90 s', '2min': '145 s'})
        self.sweep_file({HEARTBEAT: '20 s, 2 min'}, '--fixes=advised', *pause, failure='pause',
                        advises=True)
        self.assertEqual((pasted(self.result()), self.moved(LEASE)), (advised, leases))

    def test_a_chosen_timeout_is_pasted_with_the_lease_that_it_needs(self):
        self.user.write('job.yaml', JOB + TASKMANAGER_PAUSES)
        self.advise('job.yaml', '--failure=scenario', f'--vary={HEARTBEAT}=20s,200s')
        options = pasted(self.result())
        self.assertEqual(int(options[LEASE].split()[0]), int(options[HEARTBEAT].split()[0]) + 25)
        self.assertGreater(int(options[HEARTBEAT].split()[0]), 130)
        self.assertNotIn('heartbeat.interval', options)

    def test_a_timeout_that_the_user_varies_too_does_not_move(self):
        self.sweep('job.yaml', f'--vary={HEARTBEAT}=20s', f'--vary={LEASE}=30s', '--runs=4')
        self.assertEqual(self.moved(HEARTBEAT), {})
        # Flink would reject the advised renew-deadline with that lease.
        self.assertTrue(self.moved(RENEW))

    def test_the_printed_sweep_has_the_same_points(self):
        words = ('job.yaml', f'--vary={HEARTBEAT}=20s,2min', '--runs=4')
        self.user.write('printed.yaml', self.user.run('sweep', *words, '--print-sweep').stdout)
        self.sweep(*words)
        points = self.query('SELECT label, point_key FROM point ORDER BY label')
        self.sweep('printed.yaml')
        self.assertEqual(self.query('SELECT label, point_key FROM point ORDER BY label'), points)

    def test_an_axis_takes_one_kind_of_with(self):
        moving = f'[{{path: {LEASE}, values: [75 s]}}]'
        self.user.write('study.yaml', 'version: 1\nname: study\nscenario: job.yaml\naxes:\n'
                        f'  - {{path: {HEARTBEAT}, values: [50 s], with: {moving},\n'
                        f'     with-fixes: {moving}}}\n')
        error = self.user.run('sweep', 'study.yaml', codes=(2,)).stderr
        self.assertIn("study.yaml:6:6: an axis takes only one of 'with' and 'with-fixes'", error)


class OwnFaults(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml',
                        JOB + f'faults: [{{at: {{values: [{LOSSES}]}}, kill: taskmanager}}]\n')

    def test_the_restart_limit_is_raised_for_them(self):
        advice = self.user.json('advise', 'job.yaml', '--no-tune')
        self.assertEqual(pasted(advice)[ATTEMPTS], '100')
        self.assertGreater(advice['no_failure']['today']['unfinished'], 10)
        self.assertEqual(advice['no_failure']['with_lines']['unfinished'], 0)
        self.assertNotIn('No failure', self.user.run('advise', 'job.yaml', '--no-tune').stdout)

    def test_a_limit_that_ends_the_failures_may_add_delay(self):
        self.user.write('flink.yaml', FIXED)
        self.advise('job.yaml', f'--vary={ATTEMPTS}=100', '--runs=10')
        result = self.result()
        self.assertEqual((result['status'], pasted(result)[ATTEMPTS]), ('change', '100'))


class Curve(Case):
    def test_a_pause_gets_its_curve_with_job_recovery_that_is_not_advised(self):
        self.user.write('flink.yaml', 'parallelism.default: 4\n')
        self.user.write('job.yaml', JOB.replace('name: write,', 'name: write, sink: kafka,')
                        + 'storage: hdfs\n')
        self.advise('job.yaml', '--vary=min-pause=5s', '--runs=4')
        self.assertFalse({RECOVERY, PAUSE} & pasted(self.result()).keys())
        short, long = self.query("SELECT * FROM v_setting WHERE fixes = 'applied'"
                                 ' ORDER BY min_pause_s')
        self.assertLess(short['lost_slot_hours'], long['lost_slot_hours'])
        self.assertGreater(short['bytes_written'], long['bytes_written'])


if __name__ == '__main__':
    unittest.main(verbosity=2)
