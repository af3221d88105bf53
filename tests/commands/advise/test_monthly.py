#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The monthly figures of `advise`, against runs whose faults recur at the same rates."""
import math
import re
import statistics
import tempfile
import unittest

import wording
from user import User

HOURS_PER_MONTH = 720
WORKERS = 3
JOB = f'''version: 1
name: job
profile: flink-1.20
config-file: config.yaml
job:
  stages:
    - {{name: scan, parallelism: 12, duration: {{uniform: {{from: 20 min, to: 40 min}}}},
       output: 1 mb}}
    - {{name: join, parallelism: 12, duration: {{uniform: {{from: 20 min, to: 40 min}}}},
       inputs: [{{from: scan}}]}}
cluster: {{workers: {WORKERS}, slots: 2}}
'''
CONFIG = '''high-availability.type: kubernetes
kubernetes.cluster-id: etl
high-availability.storageDir: hdfs:///ha
'''
# Its fixes set the parallelism, which changes each run without a failure, but not their mean.
HOURLY = '''version: 1
name: hourly
profile: flink-1.20
config-file: config.yaml
job:
  stages:
    - {name: read, parallelism: auto, recorded-parallelism: 72,
       duration: {lognormal: {median: 3 min, sigma: 0.3}},
       source: {connector: filesystem, splits: 900}}
    - {name: sum, parallelism: auto, recorded-parallelism: 24, inputs: [read], sink: kafka,
       duration: {lognormal: {median: 2 min, sigma: 0.3}}}
cluster: {workers: 6, slots: 4}
'''
DEADLINE_NS = 3 * 3600 * 10**9
ADVISE = ('advise', 'job.yaml', '--no-tune', '--deadline', '3 h')
MEASURES = {
    'lost_work_ns': lambda run: run['metrics']['job_lost_work_ns'],
    'delay_ns': lambda run: run['metrics']['effective_delay_ns'],
    'unfinished_milli': lambda run: 1000 * (run['state'] != 'FINISHED'),
    'deadline_missed_milli': lambda run: 1000 * (run['state'] != 'FINISHED' or
                                                 run['metrics']['job_makespan_ns'] > DEADLINE_NS)}


def submissions(unfinished):
    return sum(unfinished ** i for i in range(10))


class Monthly(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('job.yaml', JOB)
        self.user.write('config.yaml', CONFIG)

    def assert_agrees(self, month, crashes, losses, runs):
        def every(rate):
            return f'every: {{exponential: {{mean: {round(3600 * HOURS_PER_MONTH / rate)} s}}}}'
        faults = (f'faults=[{{{every(crashes)}, kill: master}}, '
                  f'{{{every(losses)}, kill: worker, target: each}}]')
        direct = self.user.json('run', 'job.yaml', '--set', faults, '--runs', runs, '--seed', 99,
                                '--invariants', 'off')['runs']
        unfinished = statistics.mean(run['state'] != 'FINISHED' for run in direct)
        for key, measure in MEASURES.items():
            sample = [30 * measure(run) for run in direct]
            if key.endswith('_ns'):
                sample = [submissions(unfinished) * value for value in sample]
            margin = math.hypot(1.96 * statistics.stdev(sample) / math.sqrt(runs),
                                month['margins'][key])
            # 99.7%, because there are sixteen comparisons.
            self.assertAlmostEqual(month[key], statistics.mean(sample), delta=1.5 * margin + 1,
                                   msg=f'{key} at the rates {crashes} and {losses}')

    def test_it_agrees_with_a_direct_simulation(self):
        # About one failure in ten runs, and two failures in every run.
        for crashes, losses, runs in (20, 4, 1500), (400, 60, 400):
            self.user.write('config.yaml', CONFIG)
            rates = ('--rate', f'crash={crashes} a month', '--rate', f'worker-lost={losses}')
            advice = self.user.json(*ADVISE, *rates)
            self.assert_agrees(advice['month_today'], crashes, losses, runs)
            self.user.paste(self.user.run(*ADVISE).stdout, 'config.yaml')
            self.assert_agrees(advice['month_with_lines'], crashes, losses, runs)

    def test_margins_match_the_spread_over_seeds(self):
        self.user.paste(self.user.run(*ADVISE).stdout, 'config.yaml')
        # About 0.02, 0.2 and 2 failures in a run.
        for rate in 2, 20, 200:
            months = [self.user.json(*ADVISE, '--rate', f'crash={2 * rate}', '--seed', seed,
                                     '--rate', f'drained={rate}')['month_with_lines']
                      for seed in range(1, 13)]
            for key in 'delay_ns', 'lost_work_ns':
                spread = 1.96 * statistics.stdev(month[key] for month in months)
                margin = statistics.mean(month['margins'][key] for month in months)
                self.assertTrue(0.55 < margin / spread < 2, (rate, key, margin / spread))

    def test_rare_failures_cost_their_number_times_the_mean(self):
        advice = self.user.json(*ADVISE, '--rate', 'drained=0.5', '--rate', 'worker-lost=0.1',
                                '--period', '12 h', '--slot-price', '0.05 usd/h')
        hours = advice['no_failure']['today']['means']['makespan_ns'] / 3600e9
        share = hours / 12
        for month, case in (advice['month_today'], 'today'), (advice['month_with_lines'],
                                                              'with_lines'):
            drain, loss = (advice['deaths'][i][case]['means']['lost_work_ns'] for i in (3, 4))
            lost = share * (0.5 * drain + 0.1 * WORKERS * loss)
            lost *= submissions(month['unfinished_milli'] / month['runs_milli'])
            self.assertAlmostEqual(month['lost_work_ns'] / lost, 1, places=4)
            self.assertEqual(month['failures_milli'], round(1000 * share * (0.5 + 0.1 * WORKERS)))
            slot_hours = (month['lost_work_ns'] + month['added_slot_time_ns']) / 3600e9
            self.assertAlmostEqual(month['cost_nanousd'],
                                   slot_hours * 0.05e9 + month['io_cost_nanousd'], delta=2)

    def test_the_advice_has_a_price_without_any_failure(self):
        self.user.write('config.yaml', CONFIG.replace('hdfs:///', 's3://b/'))
        advice = self.user.json(*ADVISE, '--rate', 'crash=0', '--slot-price', '1')
        usual = advice['no_failure']['with_lines']['means']['io_cost_nanousd']
        self.assertGreater(usual, 0)
        self.assertEqual(advice['month_today']['cost_nanousd'], 0)
        self.assertAlmostEqual(advice['month_with_lines']['io_cost_nanousd'], 30 * usual, delta=30)

    def advise_hourly(self, parallelism):
        self.user.write('hourly.yaml', HOURLY)
        self.user.write('config.yaml', CONFIG.replace('hdfs:///', 's3://b/') +
                        f'parallelism.default: {parallelism}\n')
        return ('advise', 'hourly.yaml', '--no-tune', '--rate', 'crash=1', '--rate',
                'taskmanager-loss=0.5', '--period', '1h', '--slot-price', '0.05 usd/h')

    def test_clear_added_time_counts_with_its_error(self):
        words = (*self.advise_hourly(23), '--deadline', '15min', '--accept', 'SINK-TWICE')
        month = self.user.json(*words)['month_with_lines']
        margins = month['margins']
        self.assertGreater(month['added_slot_time_ns'], margins['added_slot_time_ns'])
        self.assertGreater(margins['added_slot_time_ns'], 100 * margins['lost_work_ns'])
        self.assertAlmostEqual(margins['cost_nanousd'] / margins['added_slot_time_ns'] * 3600, 0.05,
                               places=3)
        self.assertAlmostEqual(margins['added_slot_time_ns'] / margins['delay_ns'], 24, delta=1)
        screen = self.user.run(*words).stdout
        self.assertIn('At your rates, the advice costs more', screen.partition('\n\n')[0])
        table = re.search(r'(?m)^Per month.*Late.*Added.*\n(.+\n)+', screen)[0]
        self.assertRegex(table, r'(?m)^Recommended .* ± [\d.]+$')
        self.assertLessEqual(max(map(len, table.splitlines())), 80)

    def test_the_price_does_not_depend_on_the_seed(self):
        words = (*self.advise_hourly(24), '--accept', 'SINK-TWICE')
        answers = [self.user.json(*words, '--seed', seed) for seed in range(1, 6)]
        durations = [[advice['no_failure'][case]['means']['makespan_ns']
                      for case in ('today', 'with_lines')] for advice in answers]
        self.assertTrue(any(after > before for before, after in durations), durations)
        months = [advice['month_with_lines'] for advice in answers]
        mean = statistics.mean(month['cost_nanousd'] for month in months)
        for month in months:
            self.assertEqual(month['added_slot_time_ns'], 0)
            self.assertAlmostEqual(month['cost_nanousd'], mean, delta=mean / 5)
        self.assertGreaterEqual(sum(abs(month['cost_nanousd'] - mean) <=
                                    month['margins']['cost_nanousd'] for month in months), 4)

    def test_the_first_lines_say_if_the_advice_costs_more(self):
        self.user.write('config.yaml', CONFIG.replace('hdfs:///', 's3://b/'))
        priced = (*ADVISE, '--runs', 8, '--period', '3h', '--slot-price', '0.05', '--rate')
        opening = self.user.run(*priced, 'crash=0').stdout.partition('\n\n')[0]
        wording.check('The advice costs more', wording.sentence(opening, 'At your rates'))
        self.assertNotIn('At your rates', self.user.run(*priced, 'crash=5').stdout)
        (self.user.folder / 'jobs').mkdir()
        self.user.write('jobs/job.yaml', JOB.replace('config-file: config.yaml\n', ''))
        fleet = self.user.run('advise', '--jobs', 'jobs', '--config', 'config.yaml', *priced[5:],
                              'crash=0').stdout
        self.assertIn('At your rates, the advice costs more', fleet.partition('Now ->')[0])

    def test_no_rate_is_invented(self):
        self.assertIsNone(self.user.json(*ADVISE, '--runs', 4)['month_today'])
        rates = (*ADVISE, '--runs', 4, '--rate', 'crash=1 a month')
        self.assertIn('--period', self.user.run(*rates).stdout)
        verbose = self.user.run(*rates, '--verbose').stdout
        wording.check('The details say how often the job runs',
                      wording.sentence(verbose, 'of the time'))
        self.assertNotIn('resubmit', verbose)
        screen = self.user.run(*ADVISE, '--runs', 4, '--rate', 'crash=100 an hour').stdout
        wording.check('Too many failures leave no monthly estimate',
                      wording.sentence(screen, 'no monthly estimate'))
        for wrong in (('--slot-price', '1'), ('--period', '1 day'), ('--rate', '1'),
                      ('--rate', 'none=1'), ('--rate', 'killed=often'),
                      ('--rate', 'killed=1', '--rate', 'crash=2'),
                      ('--rate', 'crash=1', '--slot-price', '1 eur')):
            self.user.run(*ADVISE, *wrong, codes=(2,))

    def test_a_folder_with_one_job_gives_the_same_figures(self):
        (self.user.folder / 'jobs').mkdir()
        self.user.write('jobs/job.yaml', JOB.replace('config-file: config.yaml\n', ''))
        options = ('--config', 'config.yaml', '--runs', 6, '--deadline', '3 h')
        rates = ('--rate', 'paused=30', '--rate', 'worker-lost=5', '--slot-price', '0.1')
        one = self.user.json('advise', 'jobs/job.yaml', '--no-tune', *options, *rates)
        fleet = self.user.json('advise', '--jobs', 'jobs', *options, *rates)
        for key in 'month_today', 'month_with_lines', 'deaths':
            self.assertEqual(one[key], fleet[key])
        fleet = self.user.json('advise', '--jobs', 'jobs', *options)
        self.assertEqual((fleet['month_today'], fleet['deaths']), (None, one['deaths']))


if __name__ == '__main__':
    unittest.main()
