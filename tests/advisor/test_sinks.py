#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""One rule withholds the fixes that add wrong output, for every sink and on every route."""
import json
import shlex
import tempfile
import unittest

import wording
from user import User

RECOVERY = 'execution.batch.job-recovery.enabled'
RESTART = 'restart-strategy.type'
TOLERATE = 'high-availability.zookeeper.client.tolerate-suspended-connections'
TYPES = ('crash', 'node-loss', 'taskmanager-loss', 'pause')
RUNS = 400
FIXED = {TOLERATE: 'true', 'cluster.registration.initial-timeout': '10 s',
         'taskmanager.registration.timeout': '1 d', 'env.java.opts.jobmanager': '-Xrs',
         'resourcemanager.taskmanager-registration.timeout': '5 min',
         RESTART: 'exponential-delay',
         'restart-strategy.exponential-delay.attempts-before-reset-backoff': '30'}
FILES = ('parallelism: 16, duration: 250 ms, sink: filesystem, '
         'inputs: [{from: write, exchange: pointwise}]')
ICEBERG = ('parallelism: 1, duration: 2 s, sink: iceberg-append, '
           'inputs: [{from: write, exchange: all-to-all}]')
RARE_HARM = f'''version: 1
name: job
profile: flink-1.20
preset: standalone-zookeeper
master: {{standby: false}}
cluster: {{workers: 4, slots: 2}}
storage: s3
job:
  stages:
    - {{name: scan, parallelism: 19, source: {{connector: filesystem, splits: 299}},
       duration: {{lognormal: {{median: 22 s, sigma: 0.4}}}}}}
    - {{name: write, parallelism: 15, inputs: [scan], sink: kafka,
       duration: {{lognormal: {{median: 26 s, sigma: 0.3}}}}}}
config:
  high-availability.type: zookeeper
  {RECOVERY}: true
'''
FREQUENT_LOSSES = '''version: 1
name: job
profile: flink-1.20
preset: yarn-zookeeper
master: {standby: true}
cluster: {workers: 3, slots: 2}
storage: s3
faults: [{every: {exponential: {mean: 4 min}}, kill: taskmanager}]
job:
  stages:
    - {name: scan, parallelism: 14, source: {connector: filesystem, splits: 275},
       duration: {lognormal: {median: 76 s, sigma: 0.6}}}
    - {name: write, parallelism: 30, inputs: [scan],
       duration: {lognormal: {median: 32 s, sigma: 0.4}}}
    - {name: commit, parallelism: 30, duration: 1 s, sink: filesystem,
       inputs: [{from: write, exchange: pointwise}]}
config:
  high-availability.type: zookeeper
  execution.batch.job-recovery.enabled: true
'''


def job(sink='', committer='', profile='flink-1.20', preset='kubernetes', storage='hdfs',
        options=None, comments=()):
    service = 'kubernetes' if preset == 'kubernetes' else 'zookeeper'
    config = {'high-availability.type': service, RECOVERY: 'true', **(options or {})}
    lines = [*(f'{key}: {value}' for key, value in config.items()), *comments]
    return f'''version: 1
name: job
profile: {profile}
preset: {preset}
master: {{standby: true}}
cluster: {{workers: 6, slots: 2}}
storage: {storage}
job:
  fixed-parallelism: true
  stages:
    - {{name: scan, parallelism: 12, duration: {{lognormal: {{median: 40 s, sigma: 0.4}}}},
       source: {{connector: filesystem, splits: 48}}}}
    - {{name: write, parallelism: 16, duration: {{lognormal: {{median: 25 s, sigma: 0.4}}}},
       inputs: [scan]{f', sink: {sink}' if sink else ''}}}
''' + (f'    - {{name: commit, {committer}}}\n' if committer else '') + 'config:\n' + ''.join(
        f'  {line}\n' for line in lines)


def pasted(answer):
    return {line['key']: line['value'] for line in answer['lines']}


def withheld(answer):
    return {each['rule'] for each in answer['withheld']}


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)

    def advise(self, *words, **kind):
        self.user.write('job.yaml', job(**kind))
        return self.user.json('advise', 'job.yaml', *words)

    def sweep(self, *words):
        (self.user.folder / 'job.db').unlink(missing_ok=True)
        screen = self.user.run('sweep', *words, '--db', 'job.db').stdout
        return screen, self.user.json('recommend', 'job.db')

    def simulate(self, failure, options, *words):
        sets = [f'--set=config.{key}={value}' for key, value in options.items()]
        return self.user.json('run', 'job.yaml', *sets, *words, '--failure', failure, '--runs',
                              RUNS, '--seed', 77, '--invariants=off')['summary']['outcomes']

    def assert_no_more_wrong_output(self, options):
        for failure in TYPES:
            before, after = self.simulate(failure, {}), self.simulate(failure, options)
            self.assertLessEqual(after['wrong-output'] - before['wrong-output'], RUNS // 100,
                                 (failure, options))


class Rule(Case):
    def test_a_sink_without_transactions_gets_no_fix_that_duplicates_its_rows(self):
        for sink in 'kafka', 'jdbc':
            advice = self.advise(sink=sink)
            self.assertLessEqual({'K8S-RACE', 'NO-RESTART'}, withheld(advice))
            self.assert_no_more_wrong_output(pasted(advice))
            _, swept = self.sweep('job.yaml', '--vary', 'min-pause=5s,30s')
            self.assertEqual(pasted(swept), pasted(advice))
            self.assertEqual(swept['status'], 'fix-first')
            self.assertEqual(swept['sink_choice'], advice['sink_choice'])
            rows = advice['sink_choice']['rows']
            self.assertEqual(list(rows), ['as-written', 'as-advised', 'accepted'])
            self.assertLess(rows['accepted']['unfinished_ppm'],
                            rows['as-advised']['unfinished_ppm'] / 10)

    def test_accepting_the_risk_gives_the_fixes_and_a_comment_that_keeps_them(self):
        advice = self.advise('--accept', 'SINK-TWICE', sink='kafka')
        self.assertIn(RESTART, pasted(advice))
        self.assertIsNone(advice['sink_choice'])
        comments = [each['text'] for each in advice['suppressions']]
        self.assertIn('allow SINK-TWICE', ' '.join(comments))
        self.assertEqual(pasted(self.advise(sink='kafka', comments=comments)), pasted(advice))
        again = self.advise('--accept', 'SINK-TWICE', sink='kafka', comments=comments)
        self.assertEqual(again['suppressions'], [])

    def test_a_harmless_fix_is_pasted_although_others_are_withheld(self):
        advice = self.advise(committer=FILES, preset='yarn-zookeeper')
        self.assertIn('NO-RESTART', withheld(advice))
        self.assertLessEqual({TOLERATE: 'true', 'pekko.ask.timeout': '40 s'}.items(),
                             pasted(advice).items())
        before, after = self.simulate('pause', {}), self.simulate('pause', pasted(advice))
        self.assertLess(after['wrong-output'], before['wrong-output'] / 3)
        self.assert_no_more_wrong_output(pasted(advice))

    def test_the_screen_explains_a_defect_that_prevents_duplicates(self):
        self.user.write('job.yaml', job(sink='kafka'))
        screen = self.user.run('advise', 'job.yaml').stdout
        wording.check('Disabling job recovery is withheld, with the shares that decided',
                      wording.sentence(screen, 'disabling job recovery'))

    def test_a_rare_harm_has_one_answer_that_is_final(self):
        # A restart strategy gives wrong output after about 6 of 1,000 TaskManager losses.
        kind = {'committer': FILES.replace('250 ms', '500 ms'), 'profile': 'flink-2.3',
                'preset': 'standalone-zookeeper'}
        advice = self.advise(**kind)
        self.assertIn('NO-RESTART', withheld(advice))
        for seed in 2, 3:
            self.assertEqual(pasted(self.advise('--choice-seed', seed, **kind)), pasted(advice))
        comments = [each['text'] for each in advice['suppressions']]
        for seed in 1, 2:
            again = self.advise('--choice-seed', seed, options=pasted(advice), comments=comments,
                                **kind)
            self.assertEqual(pasted(again), {})

    def test_a_harm_that_40_runs_can_miss_is_found_on_every_seed(self):
        """The fix of REG-TWICE saves under 2% of the paused runs, which then repeat their rows."""
        self.user.write('job.yaml', RARE_HARM)
        for seed in range(1, 5):
            advice = self.user.json('advise', 'job.yaml', '--no-tune', '--choice-seed', seed)
            self.assertIn('REG-TWICE', withheld(advice), seed)

    def test_job_recovery_that_other_fixes_make_harmful_stays_disabled(self):
        self.user.write('job.yaml', FREQUENT_LOSSES)
        advice = self.user.json('advise', 'job.yaml')
        self.assertEqual([line['value'] for line in advice['lines'] if line['key'] == RECOVERY],
                         ['false'])

    def test_options_that_assume_compaction_say_so(self):
        self.user.write('job.yaml', job(committer=FILES, options=FIXED))
        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--set',
                               'job.stages.commit.inputs.0.exchange=all-to-all').stdout
        self.assertIn('Change the job first', ' '.join(screen.split()))

    def test_a_committer_without_an_exchange_gets_nothing_on_any_route(self):
        unstated = FILES.replace('{from: write, exchange: pointwise}', 'write')
        for options in {}, FIXED:
            advice = self.advise(committer=unstated, options=options)
            self.assertEqual((pasted(advice), advice['sink_choice']['status']),
                             ({}, 'exchange-unstated'))
            screen = self.user.run('advise', 'job.yaml', '--accept', 'SINK-TWICE').stdout
            self.assertNotRegex(screen, 'Fix, for|recoup: allow')
            self.user.write('file.yaml', 'version: 1\nname: file\nscenario: job.yaml\n'
                            'failure: crash\nreplications: 20\n'
                            'axes: [{path: min-pause, values: [2 s, 3 min]}]\n')
            for words in ['job.yaml', '--vary=min-pause=2s'], ['file.yaml', '--exit-zero']:
                screen, swept = self.sweep(*words)
                self.assertEqual((pasted(swept), swept['status']), ({}, 'fix-first'), words)
                self.assertIn('exchange: pointwise', screen)
                report = self.user.run('report', 'job.db', '--format', 'md').stdout
                self.assertIn('State the exchange', report)


class Choice(Case):
    def test_one_printed_command_gives_the_best_row(self):
        self.user.write('job.yaml', job(committer=FILES))
        lines = self.user.run('advise', 'job.yaml').stdout.splitlines()
        commands = [shlex.split(line) for line in lines if line.startswith('  recoup advise')]
        self.assertEqual(len(commands), 1)
        best = json.loads(self.user.run(*commands[0][1:], '--format', 'json').stdout)
        self.assertIn(RESTART, pasted(best))
        compaction = commands[0][commands[0].index('--set'):][:2]
        bad = sum(RUNS - self.simulate(failure, pasted(best), *compaction)['finished']
                  for failure in TYPES)
        self.assertLess(bad, 0.02 * RUNS * len(TYPES))

    def test_a_sweep_names_compaction_in_its_first_line_its_last_line_and_its_chart(self):
        self.user.write('job.yaml', job(committer=FILES.replace('250 ms', '3 s'), storage='s3'))
        screen, swept = self.sweep('job.yaml')
        self.assertEqual((swept['status'], swept['sink_choice']['best']),
                         ('fix-first', 'compacted'))
        self.assertIn('enableCompact', wording.headline(screen).partition('\n- ')[0])
        self.assertIn('enableCompact', screen.rpartition('Result:')[2])
        self.assertIn('exchange: all-to-all', ' '.join(screen.split()))
        self.user.run('report', 'job.db', '-o', 'job.svg')
        self.assertIn('enableCompact', self.user.read('job.svg'))
        self.assertLessEqual(len(screen.splitlines()), 60)

    def test_job_recovery_that_adds_wrong_output_is_disabled_for_that_reason(self):
        self.user.write('job.yaml', job(committer=FILES, profile='flink-2.3', options=FIXED,
                                        preset='standalone-zookeeper'))
        screen, swept = self.sweep('job.yaml', '--vary', 'min-pause=15s,45s')
        self.assertEqual([(line['value'], line['rule']) for line in swept['lines']
                          if line['key'] == RECOVERY], [('false', 'SINK-TWICE')])
        last = screen.rpartition('Result:')[2]
        for text in screen.partition('\n\n')[0], last, wording.comments(screen):
            self.assertIn('wrong output', ' '.join(text.split()))
        self.assertNotIn('bytes', last)
        self.assertIn('--accept SINK-TWICE', screen)
        curve = self.user.sql('job.db', 'SELECT lost_slot_hours FROM v_setting WHERE '
                              'bytes_written > 0 AND min_pause_s < 60 ORDER BY min_pause_s')
        self.assertEqual(len(curve), 2)
        self.assertLess(curve[0], curve[1])


if __name__ == '__main__':
    unittest.main(verbosity=2)
