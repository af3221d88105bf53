#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs with a sink, for which only some of the fixes add no duplicates."""
import pathlib
import re
import shutil
import unittest

import formats
from support import SAFE, Case, unwrapped

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
RECOVERY = 'execution.batch.job-recovery.enabled'
RESUBMISSION = 'kubernetes.operator.job.restart.failed'
RESTARTS = 'restart-strategy.type'
TOLERATE = 'high-availability.zookeeper.client.tolerate-suspended-connections'
ACCEPT = ('--accept', 'SINK-TWICE')
HA = """high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper:2181
high-availability.storageDir: hdfs:///flink/ha
"""
ZOOKEEPER = HA + f'{RECOVERY}: true\n'
LATE_COMMIT = """version: 1
name: late
profile: flink-2.4
preset: standalone-zookeeper
storage: posix
cluster: {workers: 3, slots: 2}
job:
  stages:
    - {name: read, parallelism: 6, duration: {uniform: {from: 14 s, to: 19 s}}}
    - {name: write, parallelism: auto, recorded-parallelism: 18, inputs: [read],
       duration: {uniform: {from: 11 s, to: 17 s}}}
    - {name: commit, parallelism: auto, recorded-parallelism: 18, forward: true, commits: true,
       duration: 600 ms, inputs: [{from: write, exchange: pointwise}]}
"""
SHORT_JOB = """version: 1
name: short
profile: %s
storage: hdfs
cluster: {workers: 3, slots: 2}
config-file: short-config.yaml
job:
  stages:
    - {name: read, parallelism: 8, duration: {lognormal: {median: 2 min, sigma: 0.5}},
       source: {connector: %s, splits: 40}}
    - {name: write, parallelism: 8, duration: {uniform: {from: 60 s, to: 180 s}}, inputs: [read]}
"""
COMMIT = '    - {name: commit, parallelism: %d, duration: %s, sink: %s, inputs: [write]}\n'


def options(advice):
    return {line['key']: line['value'] for line in advice['lines']}


def figures(advice, key, value):
    """The failed and the silently wrong runs of one choice, by failure type."""
    row, = (row for row in advice['choices'] if row[key] == value)
    return {name: (cell['failed'], cell['finished_wrong'])
            for name, cell in row['failures'].items()}


def advised(advice):
    return figures(advice, 'verdict', 'recommended')


def written(advice):
    return figures(advice, 'row', 'as-written')


def opening(screen):
    return unwrapped(screen.split('\n\n')[0])


class Decisions(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / 'tests' / 'records' / 'cases' / 'decisions', self.user.folder,
                        dirs_exist_ok=True)

    def advise(self, *words):
        return self.user.json('advise', *words)

    def text(self, *words):
        return self.user.run('advise', *words).stdout

    def append(self, name, text):
        self.user.write(name, self.user.read(name) + text)

    def write_job(self, rest, has_ha=True, profile='flink-1.20', source='filesystem'):
        self.user.write('short.yaml', SHORT_JOB % (profile, source) + rest)
        self.user.write('short-config.yaml', HA if has_ha else 'high-availability.type: NONE\n')


class Search(Decisions):
    def test_a_file_sink_loses_only_the_fixes_that_add_duplicates(self):
        words = ('files.yaml', '--db', 'files.db')
        screen, advice = self.text(*words), self.advise(*words)
        before, after = written(advice), advised(advice)
        self.assertGreater(min(before['killed']), 25)
        for name in 'killed', 'paused':
            self.assertEqual(after[name][0], 0)
            self.assertLess(after[name][1], 10)
        self.assertEqual(after['worker-lost'], (200, 0))
        self.assertEqual(options(advice)[PAUSE], '1 s')
        self.assertNotIn(RESTARTS, options(advice))
        self.assertEqual(self.user.sql('files.db', "SELECT min_pause_s FROM v_setting WHERE "
                                       "sweep = 'files' AND verdict IN ('best', 'recommended') "
                                       "AND fixes = 'applied'"), [(1,)])

        self.assertRegex(opening(screen),
                         r'^Apply \d fixes, and set min-pause to 1 s[^.]*\. No run '
                         r'then fails after a JobManager crash, .* One decision about duplicate')
        self.assertLess(screen.index('Add to config'), screen.index('Your decision'))
        self.assertNotRegex(screen, r'(?i)choice [12]|up to \d+% of|% / ')
        self.assertRegex(screen, r'With restarts and -Xrs +Failed +Duplicates\n')
        self.assertIn('call enableCompact', unwrapped(screen))
        self.assertEqual(len(re.findall(r'(?m)^Risk ', screen)), 1)
        self.assertIn('estimates.busy-master', screen.partition('\nAssumed')[2])

        # The command of the decision gives the figures that its table has promised.
        command = advice['decide']['accept_command'].split()
        self.assertEqual(command[2:], [*words, *ACCEPT])
        accepted = self.advise(*command[2:])
        self.assertEqual(advised(accepted), figures(advice, 'needs_acceptance', True))
        self.assertRegex(opening(self.text(*command[2:])),
                         r'After a TaskManager loss, \d\d% of the runs finish with duplicate rows '
                         r'instead of 0%; after a JobManager crash, \d\d% already do today\.$')

    def test_rare_duplicates_that_hardly_rise_need_no_decision(self):
        compacted = ('files.yaml', '--set=job.stages.2.inputs.0.exchange=all-to-all')
        for words in ('lake.yaml',), compacted:
            advice = self.advise(*words, '--no-tune')
            self.assertIsNone(advice['decide'], words)
            self.assertEqual(advised(advice)['killed'][0], 0, words)
        self.assertRegex(unwrapped(self.text(*compacted, '--no-tune')),
                         r'only after a failure in about the last \d+ (s|min) of the job')

    def test_a_job_that_already_repeats_rows_gets_the_fixes_that_only_help(self):
        advice = self.advise('asked.yaml', '--no-tune')
        self.assertEqual([advised(advice)[name][0] for name in ('killed', 'paused')], [0, 0])
        advice = self.advise('paused.yaml', '--no-tune')
        self.assertEqual(options(advice)[TOLERATE], 'true')
        self.assertLess(advised(advice)['paused'][1], written(advice)['paused'][1] / 2)

    def test_the_advice_has_no_more_duplicates_than_the_job_as_written(self):
        advice = self.advise('clicks.yaml', '--no-tune')
        for name, (_, silent) in advised(advice).items():
            self.assertLess(silent - written(advice)[name][1], 7, name)

    def test_the_opening_has_the_duplicates_that_declining_leaves(self):
        advice = self.advise('paused.yaml', '--no-tune')
        self.assertGreater(max(silent for _, silent in advised(advice).values()), 0)
        self.assertRegex(opening(self.text('paused.yaml', '--no-tune')),
                         r'even if you decline more fixes, [\d.]+% of the runs finish with '
                         r'duplicate rows')

    def test_a_job_without_options_opens_with_its_decision(self):
        screen = self.text('rows.yaml', '--no-tune')
        self.assertRegex(opening(screen),
                         r'^Your decision: a TaskManager loss fails this job\. With '
                         r'restarts, none of those runs would fail, but \d\d% would finish with')

    def test_each_step_has_its_own_duplicates_and_their_remedy(self):
        self.user.write('late.yaml', LATE_COMMIT)
        self.assertIn('call enableCompact', unwrapped(self.text('late.yaml', '--no-tune')))
        advice = self.advise('late.yaml', '--no-tune', *ACCEPT)
        first, second = (step['failures']['worker-lost']['finished_wrong']
                         for step in advice['steps'])
        self.assertGreater(second, first + 10)
        self.assertIn('It adds duplicate rows', advice['steps'][1]['gain'])
        costs = {line['rule']: line['cost'] for line in advice['lines']}
        self.assertRegex(costs['RECOVERY-OFF'], r'wrong output in \d\d instead of \d+ of 200')
        self.assertNotIn(f'in {second} instead', costs['NO-RESTART'])


class Openings(Decisions):
    def test_it_has_the_first_duplicates_of_a_failure_type(self):
        self.write_job(COMMIT % (1, '6 s', 'iceberg-append'))
        self.assertRegex(opening(self.text('short.yaml', '--no-tune')),
                         r'[\d.]+% of the runs finish with duplicate rows instead of 0%')

    def test_a_job_that_commits_no_rows_is_not_told_to_keep_its_options(self):
        self.write_job(COMMIT % (8, '1 s', 'kafka-exactly-once'))
        self.assertRegex(opening(self.text('short.yaml', '--no-tune')),
                         r'^short finishes with wrong output in 100% of its runs without any '
                         r'failure: .*\(KAFKA-EMPTY\)\. Correct that first')
        self.append('short.yaml',
                    'faults: [{every: {exponential: {mean: 20 min}}, kill: taskmanager}]\n')
        self.assertRegex(opening(self.text('short.yaml', '--no-tune')),
                         r'^short finishes with wrong output in \d\d% of its runs with its own')

    def test_failed_drains_are_named_as_the_price_of_fewer_duplicates(self):
        self.write_job(COMMIT % (8, '2 s', 'filesystem'))
        self.append('short-config.yaml', f'{RECOVERY}: true\n{PAUSE}: 1 s\n')
        advice = self.advise('short.yaml', '--no-tune')
        self.assertEqual(options(advice)['env.java.opts.jobmanager'], '-Xrs')
        self.assertNotIn(RESTARTS, options(advice))
        self.assertLess(advised(advice)['stopped'][1], written(advice)['stopped'][1] / 5)
        screen = self.text('short.yaml', '--no-tune')
        self.assertRegex(opening(screen), r'but \d+% of the runs fail after a node drain instead')
        self.user.paste(screen, 'short-config.yaml')
        self.append('short-config.yaml', advice['decide']['keep_comments'])
        self.user.run('lint', 'short.yaml')
        self.assertEqual(self.advise('short.yaml', '--no-tune')['lines'], [])


class RareOutput(Decisions):
    def test_a_rise_that_200_runs_leave_in_doubt_needs_consent(self):
        self.write_job(COMMIT % (1, '10 s', 'iceberg-append'))
        advice = self.advise('short.yaml', '--no-tune')
        self.assertIn(figures(advice, 'needs_acceptance', True)['worker-lost'][1], range(1, 7))
        self.assertNotIn(RESTARTS, options(advice))
        self.assertIsNotNone(advice['decide'])

    def test_a_limit_holds_back_a_smaller_rise(self):
        self.write_job(COMMIT % (1, '6 s', 'iceberg-append'))
        self.assertIn(RESTARTS, options(self.advise('short.yaml', '--no-tune')))
        self.append('short-config.yaml', '# recoup: limit SINK-TWICE until 2099-01-01, no more\n')
        self.assertNotIn(RESTARTS, options(self.advise('short.yaml', '--no-tune')))

    def test_check_does_not_blame_the_delay_of_runs_that_no_longer_fail(self):
        self.write_job(COMMIT % (1, '6 s', 'iceberg-append'))
        screen = self.text('short.yaml', '--no-tune')
        self.append('short-config.yaml', '# recoup: limit SINK-TWICE until 2099-01-01, no more\n')
        self.user.run('bless', 'short.yaml', '--why=Today.')
        self.user.paste(screen, 'short-config.yaml')
        self.assertIn('so small a rise can be chance', self.user.run('check', 'short.yaml').stdout)

    def test_two_failures_of_the_scenario_can_rule_out_job_recovery(self):
        self.write_job('faults: [{at: 40%, kill: jobmanager}, {at: 90%, kill: jobmanager}]\n',
                       source='kafka')
        self.assertNotIn(RECOVERY, options(self.advise('short.yaml')))
        self.assertRegex(unwrapped(self.text('short.yaml')),
                         "Job recovery is left out, .* wrong output after the scenario's faults")

    def test_a_decision_offers_the_fixes_without_job_recovery(self):
        self.write_job(COMMIT % (8, '1 s', 'filesystem'), False, 'flink-2.1')
        offer, = re.findall('# recoup: allow RECOVERY-OFF .*\n',
                            self.text('short.yaml', '--no-tune'))
        promised = figures(self.advise('short.yaml', '--no-tune'), 'row', 'no-recovery')
        self.append('short-config.yaml', offer)
        accepted = advised(self.advise('short.yaml', '--no-tune', *ACCEPT))
        self.assertEqual(accepted, promised)
        self.assertLess(max(max(counts) for counts in accepted.values()), 5)


class UnknownSink(Decisions):
    def test_it_gets_restarts_only_with_consent(self):
        words = ('job.yaml', '--config', 'no-restart.yaml', '--no-tune')
        script = ('--overlay', 'clickhouse.sql')
        self.assertIn(RESTARTS, options(self.advise(*words)))
        advice = self.advise(*words, *script)
        self.assertNotIn(RESTARTS, options(advice))
        self.assertIsNotNone(advice['decide'])
        self.assertIn(RESTARTS, options(self.advise(*words, *script, *ACCEPT)))
        self.assertIn(RESTARTS, options(self.advise(*words, *script,
                                                    '--set=job.stages.sum.sink=jdbc-upsert')))

    def test_on_flink_2_it_gets_job_recovery_only_with_consent(self):
        self.user.write('restarts.yaml', f'{HA}{RESTARTS}: exponential-delay\n')
        words = ('job.yaml', '--config=restarts.yaml', '--overlay=clickhouse.sql', '--no-tune')
        self.assertIn(RECOVERY, options(self.advise(*words, '--set=profile=flink-1.20')))
        self.assertNotIn(RECOVERY, options(self.advise(*words, '--set=profile=flink-2.2')))
        self.assertIn(RECOVERY, options(self.advise(*words, '--set=profile=flink-2.2', *ACCEPT)))

    def test_the_operator_must_not_submit_its_failed_job_again(self):
        self.user.write('operator.yaml', f'{HA}{RESUBMISSION}: true\n')
        advice = self.advise('job.yaml', '--config=operator.yaml', '--overlay=clickhouse.sql',
                             '--no-tune')
        self.assertEqual(options(advice)[RESUBMISSION], 'false')

    def test_check_cannot_tell_whether_restarts_keep_its_limit(self):
        self.append('job.yaml', 'config-file: [no-restart.yaml, clickhouse.sql]\n')
        self.append('no-restart.yaml', '# recoup: limit SINK-TWICE until 2099-01-01, no more\n')
        self.user.run('bless', 'job.yaml', '--why=Today.')
        self.user.run('check', 'job.yaml')
        self.append('no-restart.yaml', f'{RESTARTS}: exponential-delay\n')
        self.assertIn('limits SINK-TWICE', self.user.run('check', 'job.yaml', codes=(4,)).stdout)

    def test_it_holds_back_the_same_without_a_job(self):
        words = ('--config', 'no-restart.yaml', '--overlay', 'clickhouse.sql')
        self.assertNotIn(RESTARTS, options(self.advise(*words)))
        self.assertNotIn(RESTARTS, self.user.run('lint', *words, codes=(0, 1)).stdout.replace(
            f'{RESTARTS} is', ''))
        self.append('no-restart.yaml', '# recoup: allow SINK-TWICE until 2099-01-01, upserts\n')
        self.assertIn(RESTARTS, options(self.advise(*words)))


class Limit(Decisions):
    def decline(self):
        comments = self.advise('rows.yaml', '--no-tune')['decide']['keep_comments']
        self.assertIn('# recoup: limit SINK-TWICE until', comments)
        self.append('no-restart.yaml', comments)

    def test_check_fails_more_duplicates_although_fewer_runs_fail(self):
        self.decline()
        self.append('no-restart.yaml', '# recoup: allow SINK-TWICE until 2099-01-01, older\n')
        self.user.run('lint', 'rows.yaml')
        self.user.run('bless', 'rows.yaml', '--why=Declined.')
        self.user.run('check', 'rows.yaml')
        self.append('no-restart.yaml', f'{RESTARTS}: exponential-delay\n')
        self.assertIn('limits SINK-TWICE', self.user.run('check', 'rows.yaml', codes=(1,)).stdout)
        self.user.write('no-restart.yaml',
                        self.user.read('no-restart.yaml').replace('recoup: limit', 'recoup: allow'))
        self.user.run('check', 'rows.yaml')

    def test_a_second_advice_adds_nothing_and_does_not_ask(self):
        self.user.write('no-restart.yaml', ZOOKEEPER)
        self.user.run('advise', 'rows.yaml', '--no-tune', '--write')
        self.decline()
        for words in (), ACCEPT:
            advice = self.advise('rows.yaml', '--no-tune', *words)
            self.assertEqual((advice['lines'], advice['decide']), ([], None))

    def test_accept_names_the_comments_that_still_hold_fixes_back(self):
        self.decline()
        self.user.write('no-restart.yaml', re.sub('.*limit SINK-TWICE.*\n', '',
                                                  self.user.read('no-restart.yaml')))
        self.assertIn('still hold fixes back',
                      unwrapped(self.text('rows.yaml', '--no-tune', *ACCEPT)))

    def test_no_other_rule_can_be_limited(self):
        self.append('no-restart.yaml', '# recoup: limit NO-RESTART until 2099-01-01, why not\n')
        done = self.user.run('lint', '--config', 'no-restart.yaml', codes=(0, 1))
        self.assertIn('only SINK-TWICE can be limited', done.stderr)
        self.assertIn('NO-RESTART', self.user.lint('no-restart.yaml'))


class Stored(Decisions):
    def test_an_answer_whose_job_is_missing_is_called_unchecked(self):
        self.text('job.yaml', '--config=no-restart.yaml', '--vary=min-pause=1min', '--db=job.db')
        self.assertNotIn('could not check', unwrapped(self.user.run('recommend', 'job.db').stdout))
        (self.user.folder / 'job.yaml').unlink()
        self.assertIn('could not check', unwrapped(self.user.run('recommend', 'job.db').stdout))

    def test_a_sweep_that_recommends_nothing_has_no_recommended_value(self):
        self.text('job.yaml', '--config=no-restart.yaml', '--vary=min-pause=1min', '--db=job.db',
                  '--failure=scenario')
        self.assertEqual(self.user.sql('job.db', 'SELECT verdict FROM decision'), [('one-moment',)])
        marks = self.user.sql('job.db', 'SELECT DISTINCT is_recommended FROM v_setting')
        self.assertEqual(marks, [(0,)])


class WithoutSink(Decisions):
    def test_a_fix_against_a_hang_is_never_left_out_silently(self):
        words = ('joins.yaml', '--no-tune', '--set=job.stages.join.sink=kafka',
                 '--set=cluster.workers=3', '--set=job.stages.read.parallelism=12',
                 '--set=job.stages.join.parallelism=12')
        self.assertIn('SPECULATION-HANG', self.text(*words))

    def test_no_step_multiplies_the_delay(self):
        advice = self.advise('joins.yaml', '--no-tune')
        today, = (row['failures'] for row in advice['choices'] if row['row'] == 'as-written')
        for step in advice['steps']:
            self.assertLess(step['failures']['killed']['effective_delay_ns'],
                            1.5 * today['killed']['effective_delay_ns'])

    def test_a_row_that_is_marked_as_worse_has_200_runs(self):
        # This source rules out the job recovery that the job has, so a crash loses more.
        words = ('job.yaml', '--config', self.user.write('safe.yaml', formats.flat(SAFE)),
                 '--no-tune', '--set=job.stages.0.source={connector: input-format}')
        worse = [each for each in self.advise(*words)['deaths'] if each['clearly_worse']]
        screen = self.text(*words)
        self.assertEqual(len(re.findall(r'(?m)^\S.* ! ', screen)), len(worse))
        self.assertEqual({each[side]['runs'] for each in worse for side in ('today', 'with_lines')},
                         {200})

    def test_a_run_that_lacks_the_kept_faults_is_named_so(self):
        screen = self.text(ROOT / 'docs' / 'examples' / 'slow-node.yaml', '--no-tune',
                           '--set=config.execution.batch.job-recovery.enabled=false')
        self.assertRegex(screen, r'(?m)^Effect +A run without faults')

    def test_the_commands_agree_on_a_change_of_the_pause(self):
        readme = (ROOT / 'README.md').read_text()
        self.user.write('sales.yaml', re.search(r'```yaml\n(.*?)```', readme, re.S)[1])
        self.user.paste(self.text('sales.yaml', '--no-tune'), 'sales.yaml')
        self.user.run('bless', 'sales.yaml', '--why=Fixed.')
        screen = self.text('sales.yaml', '--vary=min-pause=1s')
        self.assertRegex(unwrapped(screen), r'needs \d\.\d times the bytes, so check fails against')
        self.user.paste(screen, 'sales.yaml')
        self.user.run('check', 'sales.yaml', codes=(1,))
        words = ('sales.yaml', '--vary=min-pause=1s,10s,1min')
        self.user.run('sweep', *words)
        self.assertEqual(self.user.json('recommend', 'sales.db')['status'], 'keep')
        self.assertEqual(self.advise(*words)['status'], 'keep')


if __name__ == '__main__':
    unittest.main()
