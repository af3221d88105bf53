#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for jobs whose sinks can write rows twice."""
import math
import pathlib
import re
import tempfile
import unittest

import wording
from support import unwrapped
from user import User

RECOVERY = 'execution.batch.job-recovery.enabled'
RESTART = 'restart-strategy.type'
TYPES = ('crash', 'node-loss', 'taskmanager-loss', 'pause')
RUNS = 400
CLICKS = pathlib.Path(__file__).resolve().parents[2] / 'commands/sweep/jobs/clicks.yaml'
FILES = ('parallelism: 16, duration: 250 ms, sink: filesystem, '
         'inputs: [{from: write, exchange: pointwise}]')
# Only a TaskManager that is lost during the short commit repeats rows.
RARE_DUPLICATES = {'committer': FILES.replace('250 ms', '1 s').replace('pointwise', 'all-to-all')}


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


def row(answer, name='verdict', value='recommended'):
    found, = (each for each in answer['choices'] if each[name] == value)
    return found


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
        screen = self.user.run('advise', *words, '--db', 'job.db').stdout
        return screen, self.user.json('recommend', 'job.db')

    def simulate(self, failure, options, *words):
        sets = [f'--set=config.{key}={value}' for key, value in options.items()]
        return self.user.json('run', 'job.yaml', *sets, *words, '--failure', failure, '--runs',
                              RUNS, '--seed', 77, '--invariants=off')['summary']


class Sinks(Case):
    def test_kafka_gets_a_restart_strategy_only_with_consent(self):
        accept = ('--accept', 'SINK-TWICE')
        self.assertNotIn(RESTART, pasted(self.advise(sink='kafka')))
        advice = self.advise(*accept, sink='kafka')
        self.assertEqual(pasted(advice)[RESTART], 'exponential-delay')
        before, after = (self.simulate('taskmanager-loss', each) for each in ({}, pasted(advice)))
        self.assertEqual((before['outcomes']['failed'], after['outcomes']['failed']), (RUNS, 0))
        self.assertGreater(before['wrong_output'], RUNS // 10)
        self.assertLessEqual(after['wrong_output'], before['wrong_output'] + RUNS // 100)
        screen = self.user.run('advise', 'job.yaml', *accept).stdout
        self.assertRegex(unwrapped(wording.opening(screen)),
                         'finish with duplicate rows instead of 0%')
        swept = self.sweep('job.yaml', *accept)[1]
        self.assertEqual(pasted(swept), pasted(advice))
        # The second advice reads the runs that the first has stored.
        self.user.run('advise', 'job.yaml', *accept, '--db', 'job.db')
        self.assertEqual(self.user.json('recommend', 'job.db')['choices'], swept['choices'])

    def test_the_commits_that_a_failed_run_leaves_do_not_justify_silent_ones(self):
        advice = self.advise('--no-tune', committer=FILES, profile='flink-2.3')
        self.assertGreater(row(advice, 'row', 'as-written')['failures']['worker-lost']
                           ['wrong_output'], 0)
        # Restarts come only without job recovery, which makes the sink commit early.
        self.assertEqual(pasted(advice)[RECOVERY], 'false')
        self.assertLess(row(advice)['failures']['worker-lost']['finished_wrong'], 7)

    def test_other_commands_refer_to_advise_for_a_fix_that_can_repeat_rows(self):
        self.user.write('job.yaml', job(sink='kafka', storage='s3').replace(
            '  fixed-parallelism: true\n', ''))
        loss = ('job.yaml', '--failure', 'taskmanager-loss')
        for words in ('run', *loss), ('explain', *loss), ('lint', 'job.yaml'):
            done = self.user.run(*words, codes=(0, 1))
            text = unwrapped(done.stdout + done.stderr)
            self.assertIn('recoup advise', text, words)
            self.assertNotRegex(text, f'{RESTART}: exp|your decision', words)

    def test_the_options_add_no_more_wrong_output_than_the_rule_allows(self):
        options = pasted(self.advise(committer=FILES, preset='yarn-zookeeper'))
        before, after = (sum(self.simulate(failure, each)['wrong_output'] for failure in TYPES)
                         for each in ({}, options))
        self.assertLessEqual(after, 1.25 * before + 0.01 * RUNS * len(TYPES))

    def test_the_first_lines_have_the_largest_rise_of_wrong_output(self):
        self.user.write('job.yaml', CLICKS.read_text())
        words = ('advise', 'job.yaml', '--no-tune', '--accept', 'SINK-TWICE')
        answer = self.user.json(*words)
        (written,) = (each for each in answer['choices'] if each['row'] == 'as-written')
        today, after = ({name: 100 * cell['finished_wrong'] / cell['runs']
                         for name, cell in each['failures'].items()}
                        for each in (written, row(answer)))
        percent = after[max(after, key=lambda name: after[name] - today[name])]
        screen = self.user.run(*words).stdout
        opening = unwrapped(wording.opening(screen))
        self.assertGreater(percent, 10)
        self.assertIn(f'{math.floor(percent + 0.5)}% of the runs finish with duplicate rows',
                      opening)
        self.assertIn(f'{math.floor(max(today.values()) + 0.5)}% already do today', opening)
        self.assertIn(f'{math.floor(max(after.values()) + 0.5)}% of the runs still finish with',
                      unwrapped(screen))

    def test_added_wrong_output_is_in_the_first_lines_and_in_the_pasted_comment(self):
        self.user.write('job.yaml', job(committer=FILES, profile='flink-2.3',
                                        options={RECOVERY: 'false'}))
        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--accept', 'SINK-TWICE').stdout
        self.assertRegex(unwrapped(wording.opening(screen)),
                         r'\d\d% of the runs finish with duplicate rows instead of 0%')
        self.assertRegex(wording.comments(screen), r'wrong output in \d+ instead of \d+ of')

    def test_compaction_is_shown_with_its_own_advice_and_acceptance_keeps_recovery(self):
        kind = {'committer': FILES, 'profile': 'flink-2.3',
                'options': {RESTART: 'exponential-delay'}}
        advice = self.advise('--no-tune', **kind)
        self.assertEqual(pasted(advice)[RECOVERY], 'false')
        compacted = row(advice, 'row', 'compacted')
        self.assertTrue(compacted['is_better'])
        self.assertLess(compacted['lost_work_ns'], 0.9 * row(advice)['lost_work_ns'])
        screen = unwrapped(self.user.run('advise', 'job.yaml', '--no-tune').stdout)
        self.assertIn('--accept SINK-TWICE', screen)
        compaction = re.search(r'--set (job\.stages\S+)', screen)[1]
        command = ('advise', 'job.yaml', '--no-tune', '--set', compaction)
        self.assertNotIn(RECOVERY, pasted(self.user.json(*command)))
        done = self.user.run(*command)
        self.assertNotIn('while other writers run', unwrapped(done.stdout + done.stderr))
        accepted = self.advise('--no-tune', '--accept', 'SINK-TWICE', **kind)
        self.assertNotIn(RECOVERY, pasted(accepted))

    def test_accepting_duplicates_gives_a_comment_that_keeps_the_options(self):
        advice = self.advise('--no-tune', '--accept', 'SINK-TWICE', committer=FILES)
        comments = [each['text'] for each in advice['suppressions']]
        self.assertIn('allow SINK-TWICE', ' '.join(comments))
        again = self.advise('--no-tune', committer=FILES, options=pasted(advice), comments=comments)
        self.assertEqual((again['lines'], again['suppressions']), ([], []))

    def test_rates_show_each_choice_per_month(self):
        self.user.write('job.yaml', job(committer=FILES, profile='flink-2.3',
                                        options={RESTART: 'exponential-delay'}))
        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--period', '1h', '--rate',
                               'taskmanager-loss=1', '--rate', 'crash=0.2').stdout
        table = re.search(r'(?m)^Per month.*\n(.+\n)+', screen)[0]
        for label in 'As written', 'Recommended', 'With duplicates':
            self.assertIn(label, table)
        self.assertNotIn('Mean of all failure types', screen)

    def test_the_screen_fits_in_80_columns(self):
        rates = ('--rate', 'crash=1', '--rate', 'taskmanager-loss=3', '--deadline', '5min')
        for kind in {}, {'sink': 'kafka'}, RARE_DUPLICATES:
            self.user.write('job.yaml', job(**kind, storage='s3', options={RECOVERY: 'false'}))
            screen = self.user.run('advise', 'job.yaml', '--no-tune', *rates).stdout
            self.assertLessEqual(max(len(line) for line in screen.splitlines()
                                     if '# recoup:' not in line), 80, screen)

    def test_a_job_that_never_finishes_opens_with_that(self):
        allowed = '# recoup: allow NO-RESTART until 2999-01-01, our sink'
        self.user.write('job.yaml', job(comments=[allowed]) +
                        'faults: [{at: 20 s, kill: taskmanager}]\n')
        screen = self.user.run('advise', 'job.yaml', '--no-tune', '--runs', 4).stdout
        self.assertRegex(screen, r'^job fails in 100% of its runs')


if __name__ == '__main__':
    unittest.main(verbosity=2)
