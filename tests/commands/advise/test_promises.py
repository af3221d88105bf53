#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice fits the platform, asks before it adds wrong output, and predicts CI."""
import html
import re
import unittest

from support import HA, RECOVERY, SAFE, Case, unwrapped

ADVISE = ('advise', 'job.yaml', '--no-tune')
STORAGE_DIR = 'high-availability.storageDir'
DURATION = '{lognormal: {median: 2 min, sigma: 0.3}}'
TRANSACTIONS = """CREATE TABLE t (id BIGINT, PRIMARY KEY (id) NOT ENFORCED) WITH (
  'connector' = 'upsert-kafka', 'sink.delivery-guarantee' = 'exactly-once',
  'properties.transaction.timeout.ms' = '600000');
INSERT INTO t SELECT 1;
"""
EXPIRING = """version: 1
name: job
profile: flink-2.3
cluster: {workers: 2, slots: 1}
job:
  stages:
    - {name: write, parallelism: 24, duration: 10 min}
    - {name: commit, parallelism: 24, duration: 1 s, inputs: [write], sink: kafka-exactly-once}
"""


def job(extra='', sink=None, name='job', config='config.yaml', profile='flink-1.20'):
    return f"""version: 1
name: {name}
profile: {profile}
{f'config-file: {config}' if config else ''}
cluster: {{workers: 2, slots: 2}}
{extra}
job:
  fixed-parallelism: true
  stages:
    - {{name: read, parallelism: 8, duration: {DURATION}}}
    - {{name: write, parallelism: 6, duration: {DURATION}, inputs: [read]
       {f', sink: {sink}' if sink else ''}}}
"""


def options(advice):
    return {line['key']: line['value'] for line in advice['lines']}


class Advising(Case):
    def start(self, given=None, *arguments, **keywords):
        settings = {'execution.runtime-mode': 'BATCH', **(given or {})}
        self.user.write('config.yaml', ''.join(f'{k}: {v}\n' for k, v in settings.items()))
        self.user.write('job.yaml', job(*arguments, **keywords))

    def text(self, *words):
        return self.user.run(*ADVISE, *words).stdout

    def follow_ci(self, screen):
        for name, lines in re.findall(r'(?m)^For [^:]*add\sto\s(\S+):\n((?:.+\n)+)', screen):
            self.user.write(name, self.user.read(name) + lines)

    def pass_ci(self):
        self.user.run('bless', 'job.yaml', '--why=Advised.')
        self.user.run('check', 'job.yaml')


class Platform(Advising):
    def test_the_storage_of_the_scenario_stays_and_gives_the_promised_figure(self):
        self.start({'state.checkpoints.dir': 'hdfs:///checkpoints'}, 'storage: s3')
        advice, screen = self.user.json(*ADVISE), self.text()
        self.assertEqual(options(advice)[STORAGE_DIR], 's3://YOUR-BUCKET/flink-ha')
        self.assertNotIn('The event log is on', unwrapped(screen))
        self.assertRegex(unwrapped(screen), 'event log on HDFS, with .*hdfs://.* then loses')
        self.user.paste(screen, 'config.yaml')
        promised = advice['steps'][-1]['failures']['killed']
        runs = self.user.json('run', 'job.yaml', '--failure=crash', '--runs', promised['runs'])
        self.assertAlmostEqual(runs['summary']['metrics']['lost_work_ns']['mean'],
                               promised['lost_work_ns'], delta=1000)
        self.pass_ci()

    def test_high_availability_follows_the_stated_or_assumed_platform(self):
        quorum = {'high-availability.zookeeper.quorum': 'zk:2181'}
        for config, extra, kind, storage in (({}, '', 'kubernetes', 'S3'),
                                             ({}, 'preset: kubernetes', 'kubernetes', 'S3'),
                                             ({}, 'preset: yarn-zookeeper', 'zookeeper', 'HDFS'),
                                             (quorum, '', 'zookeeper', 'HDFS')):
            self.start(config, extra)
            screen = self.text()
            self.assertIn(f'\nhigh-availability.type: {kind}\n', screen)
            self.assertIn(f'The event log is on {storage}', unwrapped(screen))


class Consent(Advising):
    def test_duplicates_after_a_crash_do_not_excuse_those_after_a_lost_taskmanager(self):
        self.start(HA, sink='kafka')
        advice = self.user.json(*ADVISE)
        self.assertIsNotNone(advice['decide'])
        self.assertNotIn('restart-strategy.type', options(advice))
        self.user.run(*ADVISE, '--write')
        self.assertNotIn('restart-strategy', self.user.read('config.yaml'))

    def test_decide_shows_both_choices_and_keeps_the_harmless_fixes(self):
        self.start(sink='kafka')
        advice, screen = self.user.json(*ADVISE), self.text()
        self.assertEqual((advice['status'], options(advice)),
                         ('change', {'pekko.ask.timeout': '40 s'}))
        self.assertRegex(screen, r'TaskManager loss +100% -> 0% +0% -> \d\d%\n')
        self.assertIn('A rerun repeats the rows', unwrapped(screen))

    def test_a_comment_names_what_the_choice_trades(self):
        self.start(sink='kafka')
        self.assertIn('a failure is better than duplicates', self.text())
        self.start(SAFE | {RECOVERY: 'false', 'restart-strategy.type': 'exponential-delay'},
                   profile='flink-2.3')
        self.user.write('job.yaml', self.user.read('job.yaml') + (
            '    - {name: commit, parallelism: 6, duration: 250 ms, sink: filesystem, '
            'inputs: [{from: write, exchange: pointwise}]}\n'))
        screen = self.text()
        self.assertRegex(screen, 'allow RECOVERY-OFF .*, lost work is better than duplicates')
        self.follow_ci(screen)
        self.assertNotIn('Job recovery would be better', self.text())

    def test_without_options_no_choice_is_recommended(self):
        self.start({'pekko.ask.timeout': '40 s'}, sink='kafka')
        advice = self.user.json(*ADVISE)
        verdicts = {each['row']: each['verdict'] for each in advice['choices']}
        self.assertEqual((advice['status'], verdicts['as-written']), ('none', 'best'))
        self.user.run('advise', 'job.yaml', '--vary=min-pause=1min', '--db=job.db')
        self.assertEqual(self.user.sql('job.db', 'SELECT verdict, is_recommended FROM v_advice'
                                                 " WHERE choice = 'as-written'"), [('best', 0)])

    def test_a_job_that_passes_ci_still_does_although_its_duplicates_would_be_rare(self):
        self.start({'state.checkpoints.dir': 'hdfs:///checkpoints',
                    'high-availability.zookeeper.quorum': 'zk:2181'})
        self.user.write('job.yaml', job() + '    - {name: commit, parallelism: 1, duration: 2 s, '
                                            'sink: iceberg-append, inputs: [write]}\n')
        self.assertIsNotNone(self.user.json(*ADVISE, '--write')['decide'])
        self.pass_ci()

    def test_transactions_that_a_failover_outlasts_hold_job_recovery_back(self):
        self.start(SAFE | {RECOVERY: 'false', 'restart-strategy.type': 'exponential-delay'},
                   config='[config.yaml, job.sql]', profile='flink-2.3')
        self.user.write('job.yaml', re.sub(
            r'(?s) +- \{name: write.*?inputs: \[read\].*?\}\n',
            r'\g<0>    - {name: commit, parallelism: 6, duration: 1 s, inputs: [write]}\n',
            self.user.read('job.yaml')))
        self.user.write('job.sql', TRANSACTIONS)
        self.user.write('config.yaml', self.user.read('config.yaml') +
                        '# recoup: allow SINK-TWICE until 2999-01-01, upserts\n')
        for words in ADVISE, ('advise', '--config=config.yaml', '--overlay=job.sql'):
            self.assertNotIn(RECOVERY, options(self.user.json(*words)))
        self.assertIn('held back because of KAFKA-TIMEOUT', unwrapped(self.text()))
        self.user.run(*ADVISE, '--write')
        self.user.run('lint', 'job.yaml')
        self.pass_ci()

    def test_rows_that_every_run_loses_hide_no_added_duplicates(self):
        self.user.write('job.yaml', EXPIRING)
        self.assertNotEqual(options(self.user.json(*ADVISE)).get(RECOVERY), 'true')
        self.assertNotRegex(self.text(), '--accept|\nRemedy ')

    def test_a_fleet_names_the_job_with_the_most_wrong_output(self):
        self.start(SAFE | {'restart-strategy.type': 'exponential-delay'})
        (self.user.folder / 'jobs').mkdir()
        for name, sink in ('alerts', 'kafka'), ('plain', None):
            self.user.write(f'jobs/{name}.yaml', job(sink=sink, name=name, config=None))
        screen = self.user.run('advise', '--jobs=jobs', '--config=config.yaml').stdout
        most = int(re.search(r'(\d+)% of the runs of alerts.yaml', unwrapped(screen))[1])
        wrong, runs = re.search(r'(?m)^alerts.yaml +\d+ of \d+ +(\d+) of (\d+)', screen).groups()
        self.assertGreaterEqual(most, 75 * int(wrong) / int(runs))
        self.assertRegex(screen, r'(?m)^plain.yaml +\d+ of \d+ +0 of ')

    def test_a_fleet_shows_the_cost_of_a_history_per_hit(self):
        self.start(SAFE | {'restart-strategy.type': 'exponential-delay'})
        (self.user.folder / 'jobs').mkdir()
        self.user.write('jobs/rare.csv', 'time\n2026-01-01T00:00:00Z\n2026-01-02T03:00:00Z\n'
                                         '2026-01-03T09:00:00Z\n2026-01-05T00:00:00Z\n')
        history = ('history-start: random\n'
                   'faults: [{at: {trace: rare.csv, column: time}, kill: taskmanager}]')
        self.user.write('jobs/job.yaml', job(history, config=None))
        screen = self.user.run('advise', '--jobs=jobs', '--config=config.yaml').stdout
        per_hit = re.search(r'A hit by the history (?:then )?costs about ([\d.]+) min',
                            unwrapped(screen))[1]
        shown = re.search(r'(?m)^Hit by the history .* ([\d.]+)$', screen)[1]
        self.assertAlmostEqual(float(shown), float(per_hit), delta=0.1)


class Ci(Advising):
    def test_hangs_that_only_the_runs_of_bless_show_do_not_fail_ci(self):
        self.start(HA | {RECOVERY: 'true'})
        auto = 'parallelism: auto, recorded-parallelism: 8, duration: 5 s'
        self.user.write('job.yaml', f"""version: 1
name: job
profile: flink-1.20
config-file: config.yaml
cluster: {{workers: 2, slots: 4}}
faults: [{{at: {{uniform: {{from: 0%, to: 100%}}}}, kill: jobmanager}}]
job:
  stages:
    - {{name: a, parallelism: 8, duration: {{uniform: {{from: 5 s, to: 10 s}}}}}}
    - {{name: b, {auto}, inputs: [a]}}
    - {{name: c, {auto}, inputs: [b]}}
""")
        self.follow_ci(self.text('--write'))
        self.pass_ci()

    def test_failures_that_remain_come_with_the_expect_that_passes(self):
        self.start(HA | {'# recoup': 'allow NO-RESTART until 2999-01-01, we resubmit'},
                   'faults: [{at: 70%, kill: taskmanager}]')
        screen = self.text('--write')
        self.assertIn('bless and check fail: 200 of 200 runs fail', unwrapped(screen))
        self.assertIn('\nexpect: {allow: [failed]}\n', screen)
        self.follow_ci(screen)
        self.pass_ci()

    def test_the_verdict_needs_the_values_of_the_command_line(self):
        self.start(HA)
        doubt = 'only once you write the values'
        self.assertIn(doubt, unwrapped(self.text('--set=cluster.slots=4')))
        self.assertNotIn(doubt, unwrapped(self.text()))

    def test_a_bound_without_faults_is_a_doubt(self):
        self.start(HA, 'expect: {lost-work: {at-most: 1 h}}')
        self.assertEqual(self.user.json(*ADVISE)['ci']['verdict'], 'cannot-tell')
        self.assertRegex(unwrapped(self.text()), 'CI With .* cannot tell: lost-work')


class Screen(Advising):
    def test_a_frozen_taskmanager_is_named(self):
        self.start(HA, 'preset: standalone-zookeeper\n'
                       'faults: [{at: 60%, freeze: taskmanager, for: 2 h}]')
        self.assertIn('(FROZEN-WORKER)', self.text())

    def test_an_option_that_is_not_modelled_precedes_the_table(self):
        key = 'high-availability.zookeeper.client.retry-wait'
        self.start(HA | {key: '9 s'})
        self.assertIn(key, self.text().partition('After one failure')[0])

    def test_steps_with_the_same_purpose_have_different_titles(self):
        self.start(HA | {RECOVERY: 'true', 'restart-strategy.type': 'exponential-delay'},
                   'preset: yarn-zookeeper')
        titles = [step['title'] for step in self.user.json(*ADVISE)['steps']]
        self.assertEqual(len(set(titles)), len(titles))
        self.assertGreater(len(titles), 1)

    def test_a_step_says_if_it_alone_makes_a_crash_dearer(self):
        for given, is_dearer in ({}, True), (HA, False):
            self.start(given, 'preset: kubernetes')
            first, last = self.user.json(*ADVISE)['steps']
            self.assertEqual('If you stop here, the delay is' in first['gain'], is_dearer)
            self.assertNotIn('If you stop here', last['gain'])

    def test_further_gains_do_not_undo_a_fix(self):
        self.start({}, 'preset: kubernetes')
        self.assertNotIn('Shorten the heartbeat', unwrapped(self.text()))
        self.assertIn('Shorten the heartbeat instead of', unwrapped(self.text('--verbose')))

    def test_a_remedy_names_the_sink_to_state_and_must_help(self):
        self.start(HA, sink='jdbc')
        self.assertIn('`sink: jdbc-upsert`', unwrapped(self.text()))
        files = job() + ('    - {name: commit, parallelism: 6, duration: 9 s, sink: filesystem, '
                         'inputs: [{from: write, exchange: pointwise}]}\n')
        for duration, helps in (DURATION, True), ('2 min', False):
            self.user.write('job.yaml',
                            files.replace(DURATION, duration).replace('workers: 2', 'workers: 4'))
            self.assertEqual('enableCompact' in self.text(), helps)

    def test_options_without_comments_have_a_list_of_steps(self):
        self.user.write('submit.sh', 'flink run-application -t yarn-application job.jar\n')
        self.user.write('job.yaml', job(config='submit.sh'))
        self.assertRegex(unwrapped(self.text()),
                         rf'Step 1 of 2: keep the job running\..* Step 2 of 2: .*{RECOVERY}')

    def test_a_report_has_a_block_for_each_step_and_keeps_the_jvm_options(self):
        self.start(HA | {'env.java.opts.jobmanager': '-XX:+UseG1GC'})
        self.user.run('advise', 'job.yaml', '--vary=min-pause=3min', '--db=job.db')
        self.user.run('report', 'job.db', '-o', 'job.html')
        page = self.user.read('job.html')
        blocks = re.findall(r'(?s)<pre class="paste">(.*?)</pre>', page)
        self.assertEqual(re.findall(r'(?m)^(?:<code>)?# Step (\d)', '\n'.join(blocks)), ['1', '2'])
        self.assertTrue(all(block.count('# Step') <= 1 for block in blocks))
        self.assertNotIn('UseG1GC', page)
        self.assertNotIn('YOUR-JVM-OPTIONS', html.unescape(''.join(blocks)))
        self.assertIn('append -Xrs to the value of env.java.opts.jobmanager', page)
        self.assertIn('(FIRST-SECOND)', page.partition('<details')[0])


if __name__ == '__main__':
    unittest.main()
