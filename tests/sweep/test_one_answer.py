#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every output of a sweep has the same answer, wherever and however its database is read.

    test_one_answer.py ROUNDS [SEED]

Each round crosses current values, conditions, an open issue and one moment of failure.
"""
import html
import itertools
import random
import re
import sys
import unittest

from small_jobs import FIXED, FLUSH, JOB, PAUSE, Case, pasted, unwrapped

ROUNDS = int(sys.argv[1])
SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
SESSION = 'high-availability.zookeeper.client.session-timeout'
CURRENT = {PAUSE: '3 min', FLUSH: '1 s', SESSION: '1 min'}
OTHERS = {PAUSE: ['5 s', '20 s', '10 min'], FLUSH: ['100 ms', '500 ms'], SESSION: ['10 s', '20 s']}
HEADLINES = {'change': r'Set (?!.*test that)', 'untested': r'Set .*test that for harm first',
             'keep': 'Keep the current values', 'fix-first': r'Fix .*before you tune',
             'none': 'No recommendation'}


def tuned(result):
    return {line['key']: line['value'] for line in result['lines'] if line['rule'] == 'TUNING'}


def headline(screen):
    return unwrapped(screen.partition('\n\n')[0])


class OneAnswer(Case):
    def generate(self, rng, has_current, has_conditions, has_issue):
        job = JOB.replace('60 s', f'{rng.randint(30, 90)} s') + 'master: {standby: true}\n'
        config = FIXED
        if has_issue:
            job = job.replace('slots: 2', 'slots: 2, reconnect: 5 s')
            config = config.replace('cluster.registration.initial-timeout: 10 s\n', '')
        self.user.write('job.yaml', job + 'faults: [{at: 70%, kill: jobmanager}]\n')
        self.user.write('flink.yaml', config)
        axes = {}
        for key in rng.choice([[PAUSE], [PAUSE, FLUSH], [PAUSE, SESSION], [FLUSH], [SESSION]]):
            values = rng.sample(OTHERS[key], 2)
            axes[key] = ', '.join([values[0], CURRENT[key]] if has_current else values)
        if has_conditions:
            axes['workers'] = rng.choice(['2, 3', '1, 3'])
        return axes

    def check_sql(self, database, result):
        """Returns the statuses of the recommended rows."""
        rows = self.user.sql(database, 'SELECT label, status, is_recommended, verdict'
                                       ' FROM v_setting JOIN point ON id = point_id')
        statuses = {label: status for label, status, _, _ in rows}
        self.assertEqual({label: verdict for label, _, _, verdict in rows},
                         {row['point']: row['verdict'] for row in result['rows']})
        for condition in result['conditions']:
            self.assertEqual(statuses[condition['balanced']['point']], condition['status'])
        marked = {label for label, _, is_recommended, _ in rows if is_recommended}
        self.assertEqual(marked, {row[0] for row in rows if row[3] == 'recommended'})
        self.assertEqual(marked, {each['recommended'] for each in result['conditions']} - {None})
        return {statuses[label] for label in marked}

    def check_options(self, result, first_line):
        options = tuned(result)
        self.assertEqual(bool(options), result['status'] in ('change', 'untested'))
        self.assertEqual(result['is_tested_for_harm'], result['status'] == 'change')
        self.assertEqual(sorted(re.findall(r' to (\d+ \w+)', first_line)), sorted(options.values()))
        if result['recommended'] is not None:
            for key, value in (CURRENT | options).items():
                swept = result['balanced']['values'].get(key.rpartition('.')[2], value)
                self.assertEqual(swept, value, 'the recommended row has other values')

    def check_labels(self, database, result, screen, marked):
        statuses = {condition['status'] for condition in result['conditions']}
        is_advised = bool(marked & {'change', 'keep'})
        is_labelled = re.search(r'(\*|\d m?s|\d min|current,) +recommended|(?m:^recommended  )',
                                self.user.run('recommend', database, '--verbose').stdout)
        self.assertEqual(bool(is_labelled), is_advised, screen)
        self.assertEqual(bool(re.search(r'  Recommended  ', screen)), 'change' in statuses, screen)
        for figure in 'settings', 'pareto', 'requests', 'axis', 'heat':
            chart = self.user.run('report', database, '--figure', figure, codes=(0, 2)).stdout
            texts = re.findall(r'<text([^>]*)>(.*?)</text>', chart)
            title = ''.join(text for tag, text in texts if 'result' in tag)
            words = ' '.join(text for tag, text in texts if 'result' not in tag).lower()
            advises = bool(re.search(r'recommended|\bkeep\b(?! the)', words))
            if figure == 'settings':
                self.assertEqual(title.replace(' ', ''), headline(screen).replace(' ', ''))
                self.assertEqual(advises, is_advised or 'change' in statuses, words)
                self.assertEqual('untested' in words, 'untested' in statuses, words)
            elif figure == 'pareto' and chart and len(result['conditions']) == 1:
                self.assertEqual(advises, is_advised, words)
                self.assertEqual('untested' in words, 'untested' in marked, words)
            else:
                self.assertLessEqual(advises, is_advised, words)

    def read_answer(self, database):
        """Compares the outputs of one database, and returns what must not depend on the route."""
        result = self.user.json('recommend', database)
        screen = self.user.run('recommend', database).stdout
        self.assertRegex(headline(screen), '^' + HEADLINES[result['status']])
        self.check_options(result, headline(screen))
        marked = self.check_sql(database, result)
        self.assertLessEqual(marked, {'change', 'keep', 'untested'})
        self.check_labels(database, result, screen, marked)
        for form in 'html', 'md':
            self.user.run('report', database, '--format', form, '-o', f'report.{form}')
            report = html.unescape(self.user.read(f'report.{form}')).replace('\\', '')
            self.assertTrue(headline(screen) in report, form)
        return (result['status'], headline(screen), pasted(result), result['conditions'],
                result['rows'], [issue['rule'] for issue in result['known_issues']])

    def merge(self, *inputs):
        (self.user.folder / 'merged.db').unlink(missing_ok=True)
        self.user.run('merge', 'merged.db', *inputs)
        return self.read_answer('merged.db')

    def check_case(self, rng, has_current, has_conditions, has_issue, is_one_moment):
        """Returns the statuses of the whole sweep and of its merged shards."""
        axes = self.generate(rng, has_current, has_conditions, has_issue)
        screen = self.sweep_file(axes, failure=None if is_one_moment else 'crash', runs=20,
                                 seed=rng.randrange(10**6))
        whole = self.read_answer('study.db')
        self.assertEqual(headline(screen), whole[1])
        self.assertEqual(whole[0] == 'fix-first', has_issue)
        for part in 1, 2:
            self.user.run('sweep', 'study.yaml', f'--shard={part}/2', f'--db={part}.db',
                          '--exit-zero')
        shards = self.merge('1.db', '2.db')
        self.assertNotEqual(shards[0], 'change', 'no shard has made a test for harm')
        self.assertEqual(shards[0] == 'fix-first', has_issue)
        self.assertEqual(self.merge('1.db', 'study.db'), whole)
        for name in 'job.yaml', 'flink.yaml':
            (self.user.folder / name).unlink()
        self.assertEqual(self.read_answer('study.db'), whole)
        self.assertEqual(self.merge('study.db', '1.db'), whole)
        self.assertEqual(self.merge('2.db', '1.db'), shards)
        return {whole[0], shards[0]}

    def test_generated_sweeps(self):
        seen = set()
        for number, *case in itertools.product(range(ROUNDS), *[(True, False)] * 4):
            with self.subTest(round=number, case=case):
                self.setUp()
                seen |= self.check_case(random.Random(f'{SEED} {number} {case}'), *case)
        self.assertEqual(seen, set(HEADLINES))


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1], verbosity=2)
