#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of the advice: what it says of each failure type, and where its commands lead."""
import re
import shlex
import tempfile
import unittest

import wording
from support import HA, RECOVERY, SAFE, unwrapped
from user import User

DURATION = '{lognormal: {median: 1 min, sigma: 0.3}}'
WRITE = f'{{name: write, parallelism: 6, duration: {DURATION}, inputs: [read]'
SINKS = {
    None: WRITE + '}',
    'kafka': WRITE + ', sink: kafka}',
    'filesystem': WRITE + '''}
    - {name: commit, parallelism: 6, duration: 2 s, sink: filesystem,
       inputs: [{from: write, exchange: pointwise}]}'''}
DEFAULTS = {'jobmanager.memory.process.size': '4 gb', 'taskmanager.memory.process.size': '4 gb',
            'execution.runtime-mode': 'batch'}
ADVISE = ('advise', 'job.yaml', '--no-tune')


class Case(unittest.TestCase):
    def start(self, sink, options, profile='flink-1.20', extra=''):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.user.write('config.yaml', ''.join(f'{key}: {value}\n'
                                               for key, value in (DEFAULTS | options).items()))
        self.user.write('job.yaml', f'''version: 1
name: job
profile: {profile}
config-file: config.yaml
cluster: {{workers: 2, slots: 2}}
faults: [{{at: 60%, kill: jobmanager}}]
job:
{extra}  stages:
    - {{name: read, parallelism: 4, duration: {DURATION}}}
    - {SINKS[sink]}
''')

    def screen(self, *arguments):
        screen = self.user.run(*arguments).stdout
        if '--verbose' not in arguments:
            # A comment for a rule must stay on one line.
            lines = [line for line in screen.splitlines() if not line.startswith('# recoup:')]
            self.assertLessEqual(max(map(len, lines)), 80, screen)
        return screen

    def append(self, name, text):
        self.user.write(name, self.user.read(name) + text)

    def command(self, screen, phrase):
        """The arguments of the printed command that has the phrase."""
        commands = re.findall(r'(?m)^  recoup (.*)', screen.replace('\\\n', ''))
        found, = (each for each in commands if phrase in each)
        return shlex.split(found)

    def cells(self, screen, label):
        return re.split(r'  +', re.search(rf'(?m)^{label}( !)?  .*', screen)[0])


class Decide(Case):
    def pass_ci(self):
        self.user.run('lint', 'job.yaml')
        self.user.run('lint', '.')
        self.user.run('bless', 'job.yaml', '--runs=40', '--why', 'Decided.')
        self.user.run('check', 'job.yaml')
        self.user.run('sweep', 'job.yaml', '--vary=min-pause=1min')
        self.assertIsNone(self.user.json(*ADVISE)['decide'])

    def test_the_answer_gives_both_choices(self):
        self.start('kafka', {})
        result = self.user.json(*ADVISE)
        screen = self.screen(*ADVISE)
        self.assertIn(f"\n  {result['decide']['accept_command']}\n", screen)
        self.assertIn(result['decide']['keep_comments'], screen)
        self.assertEqual(self.cells(screen, 'JobManager crash')[1], '100%')
        self.assertRegex(screen, r'(?m)^JobManager crash +100% -> 0% +0% -> \d\d%$')
        wording.check('Decide names the question, and the failures that end the job today',
                      wording.sentence(screen, 'Your decision', 'would fail', 'alert'))

    def test_a_sweep_recommends_neither_choice(self):
        self.start('kafka', {'pekko.ask.timeout': '40 s'})
        screen = self.user.run('advise', 'job.yaml', '--vary=min-pause=10s', '--runs=10',
                               '--db=job.db').stdout
        self.assertIn('Your decision', screen)
        self.assertNotIn('recommended', screen)
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT status, is_recommended'
                                                 ' FROM v_setting'), [('none', 0)])
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT is_recommended FROM v_advice'),
                         [(0,)])
        self.assertNotIn('Nothing to change', self.user.run(*ADVISE, '--write').stdout)

    def test_a_log_that_nothing_reads_is_not_tuned(self):
        self.start('kafka', {'execution.batch.job-recovery.enabled': 'true',
                             'high-availability.storageDir': 'hdfs:///ha'})
        self.append('config.yaml', self.user.json(*ADVISE)['decide']['keep_comments'])
        self.user.run('advise', 'job.yaml', '--vary=flush-interval=1min', '--runs=10',
                      '--db=job.db', '--set=job.stages.0.parallelism=100', '--set=cluster.slots=10')
        answer = self.user.json('recommend', 'job.db')
        self.assertIsNone(answer['best'])
        self.assertNotIn('TUNING', {line['rule'] for line in answer['lines']})

    def test_accepted_duplicates_pass_ci(self):
        for sink in 'kafka', 'filesystem':
            with self.subTest(sink):
                self.start(sink, {})
                screen = self.screen(*self.command(self.screen(*ADVISE), '--accept'))
                self.user.paste(screen, 'config.yaml')
                self.user.write('config.yaml', self.user.read('config.yaml').replace('YOUR-', ''))
                self.pass_ci()
                self.assertEqual(self.user.json(*ADVISE)['lines'], [])
                self.assertEqual('FORWARD-EDGE' in screen, 'FORWARD-EDGE' in self.screen(*ADVISE))

    def test_kept_failures_pass_ci_and_accept_no_duplicates(self):
        for sink in 'kafka', 'filesystem':
            with self.subTest(sink):
                self.start(sink, {})
                self.user.run(*ADVISE, '--write')
                steps = re.findall(r'add\sto\s(\S+):\n((?:.+\n)+)', self.screen(*ADVISE))
                self.assertEqual([name for name, _ in steps], ['config.yaml', 'job.yaml'])
                for name, lines in steps:
                    self.append(name, lines)
                self.assertNotIn('SINK-TWICE', self.user.read('config.yaml'))
                self.assertRegex(self.screen(*ADVISE), r'delete\sthe\s+comments')
                self.pass_ci()
                self.append('config.yaml', 'restart-strategy.type: exponential-delay\n')
                self.user.run('lint', 'job.yaml', codes=(1,))

    def test_failures_that_no_option_prevents_blame_no_rule_and_can_pass_ci(self):
        self.start('filesystem', {'pekko.ask.timeout': '40 s'})
        self.append('job.yaml', 'preset: standalone-zookeeper\n')
        self.user.write('job.yaml', self.user.read('job.yaml').replace(
            '{at: 60%, kill: jobmanager}',
            '{at: 20 s, kill: taskmanager, target: 0}, {at: 100 s, kill: taskmanager, target: 1}'))
        screen = self.screen(*ADVISE)
        self.assertRegex(unwrapped(screen), r'^job fails .* whatever the options: lost .* are '
                                            r'never replaced \(cluster.restart\)\. Keep the')
        self.user.run('bless', 'job.yaml', '--runs=40', '--why', 'First.')
        self.user.run('check', 'job.yaml', codes=(1,))
        self.append('job.yaml', re.search(r'(?m)^expect: .*\n', screen)[0])
        self.user.run('bless', 'job.yaml', '--why', 'Allowed.')
        self.user.run('check', 'job.yaml')

    def test_a_job_without_a_sink_gets_its_fixes(self):
        self.start(None, {})
        self.assertIsNone(self.user.json(*ADVISE)['decide'])
        self.assertNotIn('Duplicates', self.screen(*ADVISE))


class Failures(Case):
    def test_the_answer_names_the_failures_and_the_options_keep_their_costs(self):
        self.start('kafka', SAFE)
        words = (*ADVISE, '--accept', 'SINK-TWICE')
        screen = self.screen(*words)
        wording.check('The answer names the failures that end the job, and the silent duplicates',
                      wording.sentence(screen, 'then fail', 'already do'))
        self.assertEqual(self.cells(screen, 'TaskManager loss')[1], '100% -> 0%')
        self.assertIn('primary key', unwrapped(self.screen(*ADVISE)))
        for rule in {line['rule'] for line in self.user.json(*words)['lines']}:
            self.assertRegex(wording.comments(screen), rf'Cost: [^(]*\({rule}\)')

    def test_a_line_that_gets_worse_is_marked_with_its_remedy(self):
        self.start(None, HA | {'restart-strategy.type': 'exponential-delay'})
        screen = self.screen(*ADVISE, '--longest-pause=3min')
        self.assertEqual(self.cells(screen, 'TaskManager node loss')[0], 'TaskManager node loss !')
        self.assertEqual(self.cells(screen, 'JobManager pause')[0], 'JobManager pause')
        self.assertIn('recoup help SILENT-HOST', screen)

    def test_damage_counts_the_writers_of_finished_and_of_failed_runs(self):
        self.start('filesystem', HA)
        written, = (each for each in self.user.json(*ADVISE)['choices']
                    if each['row'] == 'as-written')
        damage = written['damage']
        self.assertEqual(damage['writers'], 6)
        for kind in 'repeated', 'left':
            self.assertTrue(1 <= damage[kind]['mean_milli'] / 1000 <= damage[kind]['max'] <= 6)
        self.assertEqual(damage['repeated']['runs'] + damage['left']['runs'],
                         sum(each['wrong_output'] for each in written['failures'].values()))

    def test_an_unsafe_window_shows_a_bound(self):
        self.start('filesystem', HA, 'flink-2.3')
        screen = self.screen(*ADVISE)
        self.assertRegex(self.cells(screen, 'JobManager pause')[2], r'\b0%$')
        self.assertIn('--accept', self.command(screen, 'SINK-TWICE'))
        # 0 of 200 runs give 1 - 0.05^(1/200).
        sweep = self.user.run('advise', 'job.yaml', '--vary=min-pause=3min', '--db=job.db').stdout
        for each in screen, sweep:
            self.assertEqual(re.findall(r'(?m)^Margin .* up to (\S+)', each), ['1.5%'])

    def test_a_job_without_an_unsafe_window_shows_no_bound(self):
        self.start(None, HA)
        self.assertNotRegex(self.screen(*ADVISE), r'(?m)^Margin ')

    def test_a_sink_that_is_not_simulated_is_unknown(self):
        self.start(None, SAFE)
        self.user.write('job.sql', "CREATE TABLE t (a INT) WITH ('connector' = 'ours');\n"
                                   'INSERT INTO t SELECT 1;\n')
        self.user.write('job.yaml', self.user.read('job.yaml').replace(
            'config.yaml', '[config.yaml, job.sql]'))
        self.assertIsNotNone(self.user.json(*ADVISE)['unsimulated_damage'])
        screen = self.screen(*ADVISE, '--verbose')
        self.assertEqual(self.cells(screen, 'JobManager crash')[2], 'unknown')
        self.assertEqual(self.cells(screen, 'As written')[2], 'unknown')

    def test_rates_add_a_line_for_each_run(self):
        self.start(None, HA)
        screen = self.screen(*ADVISE, '--rate=taskmanager-loss=300')
        self.assertRegex(self.cells(screen, 'Per run of the job')[1], r'^[\d.]+% -> 0%$')

    def test_zookeeper_limits_the_pause_that_is_tolerated(self):
        self.start(None, SAFE | {'restart-strategy.type': 'exponential-delay'})
        arguments = (*ADVISE, '--longest-pause=60s')
        sentence = wording.sentence(self.screen(*arguments), 'maxSessionTimeout to')
        remedy = re.search(r'--set (\S+)\.$', sentence)[1]
        paused, = (each for each in self.user.json(*arguments, '--set', remedy)['deaths']
                   if each['death'] == 'paused')
        self.assertEqual(paused['with_lines']['means']['lost_work_ns'], 0)
        self.assertNotIn('still cause a failover', self.screen(*arguments, '--set', remedy))


class Reasons(Case):
    def test_verbose_shows_what_each_fix_gains(self):
        self.start(None, HA)
        result = self.user.json(*ADVISE, '--verbose')
        gains = {each['rule']: each for each in result['gains']}
        self.assertEqual(set(gains), {line['rule'] for line in result['lines']})
        restart = gains['NO-RESTART']
        self.assertEqual((restart['measure'], restart['with_ppm'], restart['without_ppm']),
                         ('failed', 0, 1000000))
        self.assertEqual(gains['RECOVERY-OFF']['measure'], 'lost-work')
        self.assertEqual(self.user.json(*ADVISE)['gains'], [])

    def test_a_comment_names_the_duplicates_and_hides_no_better_choice(self):
        self.start('filesystem', SAFE | {'restart-strategy.type': 'exponential-delay'}, 'flink-2.3')
        self.user.write('job.yaml', self.user.read('job.yaml').replace('write, parallelism: 6',
                                                                       'write, parallelism: 12')
                        .replace('commit, parallelism: 6', 'commit, parallelism: 12'))
        better = self.command(self.screen(*ADVISE, '--write'), 'all-to-all')
        self.assertIn(f'{RECOVERY}: false', self.user.read('config.yaml'))
        self.assertRegex(self.user.read('config.yaml'), 'allow RECOVERY-OFF .* duplicate rows')
        line = int(re.search(r'RECOVERY-OFF at config.yaml:(\d+)',
                             unwrapped(self.screen(*better)))[1])
        lines = self.user.read('config.yaml').splitlines(keepends=True)
        self.assertIn('allow RECOVERY-OFF', lines.pop(line - 1))
        self.user.write('config.yaml', ''.join(lines))
        options = {each['key']: each['value'] for each in self.user.json(*better)['lines']}
        self.assertEqual(options[RECOVERY], 'true')

    def test_a_stated_parallelism_needs_no_check(self):
        self.start(None, SAFE | {'high-availability.storageDir': 's3://bucket/ha'},
                   extra='  fixed-parallelism: true\n')
        self.assertNotIn('applies unless', unwrapped(self.screen(*ADVISE)))
        self.assertIn('applies unless', unwrapped(self.screen(*ADVISE, '--verbose')))

    def test_a_job_that_the_fixes_save_does_not_fail_whatever_the_options(self):
        self.start('kafka', {})
        self.user.write('job.yaml', self.user.read('job.yaml').replace('jobmanager', 'taskmanager'))
        self.assertNotIn('whatever the options', unwrapped(self.screen(*ADVISE)))

    def test_lint_names_the_risk_of_a_fix_and_not_the_rule_of_the_advice(self):
        self.start('kafka', {})
        wording.check('lint names the risk of a fix, and leaves the choice to advise',
                      wording.sentence(self.user.run('lint', 'job.yaml', codes=(1,)).stderr,
                                       'the fix can add', 'recoup advise'))


if __name__ == '__main__':
    unittest.main()
