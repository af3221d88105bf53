#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands agree on each metric's value, unit and absence. Usage: test_metrics.py RECOUP"""
from workspace import ADVISED, Workspace, main

JOB = """version: 1
name: job
config-file: flink.yaml
cluster: {workers: 2, slots: 1}
job:
  stages:
    - {name: a, parallelism: 4, duration: 10 min, coordinator: {batch-snapshot: true}}
    - {name: b, parallelism: 2, duration: 30 min, inputs: [{from: a}]}
faults: [{at: 70%, kill: jobmanager}]
"""
NO_RECOVERY = {**ADVISED, 'execution.batch.job-recovery.enabled': 'false'}
ZERO = {'ns': '0 s', 'bytes': '0 b', 'count': '0', 'nano-usd': '0 USD'}
SWEEP = ('sweep', 'job.yaml', '--vary', 'min-pause=1s,1h', '--runs', 3, '--failure', 'scenario')
# As an objective, I/O is that of the run without a failure.
USUAL_IO = {'io-event-store-bytes': 'faultless-bytes', 'io-server-requests': 'faultless-requests',
            'io-cost': 'faultless-price'}


def flatten(node, prefix=''):
    """The members of a run's JSON, by the names of their columns."""
    for key, value in node.items():
        if isinstance(value, dict):
            yield from flatten(value, f'{prefix}{key}_')
        else:
            yield prefix + key, value


class Agreement(Workspace):
    def assert_agreement(self, options, absent):
        self.configure(options)
        metrics = self.json('list', 'metrics')
        self.write('job.yaml', JOB + 'expect:\n  outcome: finished\n' + ''.join(
            f'  {metric["name"]}: {{at-least: {ZERO[metric["unit"]]}}}\n' for metric in metrics))
        run = self.json('run', 'job.yaml', '--db', 'job.db', codes=(4 if absent else 0,))
        bounds = {bound['metric']: bound for bound in run['expectations'] if 'value' in bound}
        self.assertEqual({name for name in bounds if bounds[name].get('not_tested')}, absent)
        self.assertIn('faultless-bytes', bounds)
        for metric in metrics:
            with self.subTest(metric['name']):
                value = bounds[metric['name']]['value']
                self.assertEqual(value is None, metric['name'] in absent)
                if metric['name'] == 'partition-report':
                    value = value or 0  # as in the released formats
                self.assert_stored(metric, run, value)
                if metric['better'] != 'higher':
                    usual = bounds.get(USUAL_IO.get(metric['name']))
                    self.assert_recommended(metric, usual['value'] if usual else value)

    def assert_stored(self, metric, run, value):
        if metric['column']:
            members = dict(flatten(run), effective_delay_ns=run['job']['effective_delay_ns'],
                           job_failovers=len(run['failovers']))
            self.assertEqual(members[metric['column']], value)
            query = f'SELECT {metric["column"]} FROM run'
        else:
            cause = metric['name'].split('.')[1]
            query = f"SELECT coalesce(sum(ns), 0) FROM lost_work WHERE cause = '{cause}'"
        self.assertEqual(self.sql('job.db', query), [(value,)])

    def assert_recommended(self, metric, value):
        words = ('recommend', 'job.db', '--minimize', metric['name'])
        if value is None:
            self.recoup(*words, codes=(2,))
            self.assertIn('was not computed', self.errors)
            return
        answer = self.json(*words)
        unit, factor = ('milli-count', 1000) if metric['unit'] == 'count' else (metric['unit'], 1)
        self.assertEqual((answer['unit'], answer['best']['mean']), (unit, value * factor))

    def test_with_recovery(self):
        self.assert_agreement(ADVISED, set())
        self.assertRegex(self.recoup('recommend', 'job.db', '--minimize', 'busy'),
                         r'busy[a-z ]*: [\d.]+ slot-h')

    def test_without_recovery(self):
        self.assert_agreement(NO_RECOVERY, {'heap-needed', 'heap-peak', 'partition-report'})

    def test_check_knows_the_fault_free_io(self):
        self.configure(ADVISED)
        self.write('job.yaml', JOB + 'expect: {faultless-bytes: {at-least: 1 b}}')
        for runs in (('--seed', 1), ('--runs', 4)):
            self.recoup('bless', 'job.yaml', '--why', 'First.', *runs)
            self.assertEqual(self.json('check', 'job.yaml')['passed'], 1)


class Unmeasured(Workspace):
    def expect(self, bound):
        self.configure(NO_RECOVERY)
        self.write('job.yaml', f'{JOB}expect: {{partition-report: {{{bound}}}}}\n')

    def test_a_bound_on_each_run(self):
        self.expect('at-most: 1 b')
        doubt, = self.json('run', 'job.yaml', '--runs', 3, codes=(4,))['doubts']
        self.assertIn('partition-report', doubt)

    def test_no_value_meets_or_misses_a_bound(self):
        for limit in 'at-most', 'at-least':
            self.expect(f'{limit}: 1 b')
            self.assertFalse(self.json('run', 'job.yaml', codes=(4,))['expectations'][1]['ok'])
            self.expect(f'statistic: mean, {limit}: 1 b')
            summary = self.json('run', 'job.yaml', '--runs', 3, codes=(4,))['summary']
            self.assertEqual([(bound['result'], bound['value'])
                              for bound in summary['statistical_bounds']], [('not-tested', None)])
            self.recoup('bless', 'job.yaml', '--why', 'First.', '--runs', 4)
            self.assertEqual(self.json('check', 'job.yaml', codes=(4,))['cannot_tell'], 1)

    def test_a_sweep(self):
        self.expect('statistic: mean, at-most: 1 b')
        self.assertIn('Cannot tell', self.recoup(*SWEEP, '--set', 'profile=hardened', codes=(4,)))
        screen = self.recoup('recommend', 'job.db', '--minimize', 'partition-report',
                             '--at-most', 'partition-report max 1 b', '--verbose')
        self.assertIn('partition-report max: not tested', screen)
        self.assertIn('partition-report was not measured', screen)
        self.assertIn('Difference from the selected configuration', screen)


if __name__ == '__main__':
    main()
