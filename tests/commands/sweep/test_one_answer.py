#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every output of a sweep has the same answer, wherever and however its database is read.

    test_one_answer.py ROUNDS [SEED]

Each round crosses current values, conditions, advised fixes and one moment of failure.
"""
import html
import itertools
import random
import re
import sys
import unittest

from small_jobs import FIXED, FLUSH, JOB, PAUSE, Case, anywhere, pasted, unwrapped, verdicts

ROUNDS = int(sys.argv[1])
SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
SESSION = 'high-availability.zookeeper.client.session-timeout'
CURRENT = {PAUSE: '3 min', FLUSH: '1 s', SESSION: '1 min'}
OTHERS = {PAUSE: ['5 s', '20 s', '10 min'], FLUSH: ['100 ms', '500 ms'], SESSION: ['10 s', '20 s']}


def first_sentence(screen):
    return re.match(r'.*?\.(?= |$)', unwrapped(screen))[0]


class OneAnswer(Case):
    def generate(self, rng, has_current, has_conditions):
        job = JOB.replace('60 s', f'{rng.randint(30, 90)} s') + 'master: {standby: true}\n'
        self.user.write('job.yaml', job + 'faults: [{at: 70%, kill: jobmanager}]\n')
        self.user.write('flink.yaml', FIXED)
        axes = {}
        for key in rng.choice([[PAUSE], [PAUSE, FLUSH], [PAUSE, SESSION], [FLUSH], [SESSION]]):
            values = rng.sample(OTHERS[key], 2)
            axes[key] = ', '.join([values[0], CURRENT[key]] if has_current else values)
        if has_conditions:
            axes['workers'] = rng.choice(['2, 3', '1, 3'])
        return axes

    def check_sql(self, database, result):
        """Returns the labels of the recommended rows."""
        rows = self.user.sql(database, 'SELECT label, status, is_recommended, verdict'
                                       ' FROM v_setting JOIN point ON id = point_id')
        statuses = {label: status for label, status, _, _ in rows}
        self.assertEqual({label: verdict for label, _, _, verdict in rows}, verdicts(result))
        for condition in result['conditions']:
            self.assertEqual(statuses[condition['balanced']['point']], condition['status'])
        marked = {label for label, _, is_recommended, _ in rows if is_recommended}
        self.assertEqual(marked, {row[0] for row in rows if row[3] == 'recommended'})
        self.assertEqual(marked, {each['recommended'] for each in result['conditions']} - {None})
        return marked

    def check_export(self, database, result):
        report = self.user.json('report', database)
        points = {point['number']: point for point in report['points']}
        for ours, theirs in zip([report, *report['conditions']], [result, *result['conditions']],
                                strict=True):
            self.assertEqual(ours['best'] and points[ours['best']]['point'], theirs['best'])

    def read_answer(self, database):
        """Compares the outputs of one database, and returns what must not depend on the route."""
        result = self.user.json('recommend', database)
        screen = self.user.run('recommend', database).stdout
        marked = self.check_sql(database, result)
        self.check_export(database, result)
        self.assertEqual(len(re.findall(r'(?m)^\S.* best  +\d', screen)),
                         sum(each['best'] is not None for each in result['conditions']), screen)
        if result['lines'] and result['recommended'] is not None:
            swept = dict(part.split('=') for part in result['recommended'].split(', '))
            for key, value in (CURRENT | pasted(result)).items():
                value = value.replace(' ', '')
                self.assertEqual(swept.get(key.rpartition('.')[2], value), value, key)
        for figure in 'settings', 'pareto', 'axis', 'heat', 'curve':
            chart = self.user.run('report', database, '--figure', figure, codes=(0, 2)).stdout
            self.assertTrue(marked or 'recommended' not in ' '.join(
                re.findall(r'<text[^>]*>(.*?)</text>', chart)).lower(), figure)
        for form in 'html', 'md':
            report = self.user.run('report', database, '--format', form, '-o', '-').stdout
            self.assertTrue(first_sentence(screen) in html.unescape(report).replace('\\', ''), form)
        return first_sentence(screen), anywhere(result)

    def merge(self, *inputs):
        (self.user.folder / 'merged.db').unlink(missing_ok=True)
        self.user.run('merge', 'merged.db', *inputs)
        return self.read_answer('merged.db')

    def check_case(self, rng, has_current, has_conditions, is_advised, is_one_moment):
        fixes = ['--fixes=advised'] * is_advised
        screen = self.sweep_file(self.generate(rng, has_current, has_conditions), *fixes, runs=10,
                                 failure=None if is_one_moment else 'crash',
                                 seed=rng.randrange(10**6))
        whole = self.read_answer('study.db')
        self.assertEqual(first_sentence(screen), whole[0])
        for part in 1, 2:
            self.user.run('sweep', 'study.yaml', *fixes, f'--shard={part}/2', f'--db={part}.db',
                          '--exit-zero')
        shards = self.merge('1.db', '2.db')
        self.assertEqual((shards[1]['lines'], shards[1]['best']), ([], whole[1]['best']))
        self.user.run('sweep', 'study.yaml', *fixes, '--db=merged.db', '--exit-zero')
        self.assertEqual(self.read_answer('merged.db'), whole)
        if is_advised:
            self.user.run('advise', 'study.yaml', *fixes, '--db=study.db')
            whole = self.read_answer('study.db')
        self.assertEqual(self.merge('1.db', 'study.db'), whole)
        for name in 'job.yaml', 'flink.yaml':
            (self.user.folder / name).unlink()
        self.assertEqual(self.merge('study.db', '1.db'), whole)
        self.assertEqual(self.merge('2.db', '1.db'), shards)
        return whole[1]['status']

    def test_generated_sweeps(self):
        seen = set()
        for number, *case in itertools.product(range(ROUNDS), *[(True, False)] * 4):
            with self.subTest(round=number, case=case):
                self.setUp()
                seen.add(self.check_case(random.Random(f'{SEED} {number} {case}'), *case))
        self.assertLessEqual({'change', 'none'}, seen)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1], verbosity=2)
