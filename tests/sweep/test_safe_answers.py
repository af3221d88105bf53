#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every route weighs wrong output, heap, delay and conditions alike before it pastes a value."""
import lzma
import pathlib
import unittest

from small_jobs import FIXED, PAUSE, Case, pasted, unwrapped

HERE = pathlib.Path(__file__).resolve().parent
RELEASED = HERE.parent / 'compatibility'
RECOVERY = 'execution.batch.job-recovery.enabled'
BACKOFF = 'restart-strategy.exponential-delay.initial-backoff'
ZOOKEEPER = f'high-availability.type: zookeeper\n{RECOVERY}: true\n'
KUBERNETES = (f'high-availability.type: kubernetes\n{RECOVERY}: true\n'
              'high-availability.kubernetes.leader-election.lease-duration: 75 s\n')
SOUND = FIXED + '''job-event.store.write-buffer.flush-interval: 100 ms
high-availability.zookeeper.client.tolerate-suspended-connections: true
'''
STANDBY = 'master: {standby: true}\n'


def stage(name, subtasks, median, sigma, link):
    return (f'    - {{name: {name}, parallelism: {subtasks}, {link},\n'
            f'       duration: {{lognormal: {{median: {median}, sigma: {sigma}}}}}}}\n')


def reads(*names):
    return 'inputs: [' + ', '.join(f'{{from: {name}}}' for name in names) + ']'


def files(splits, more=''):
    return f'source: {{connector: filesystem, splits: {splits}{more}}}'


def file_sink(subtasks):
    return (f'    - {{name: commit, parallelism: {subtasks}, duration: 250 ms, commits: true,\n'
            '       inputs: [{from: write, exchange: pointwise}]}\n')


def job(stages, config, cluster, head='', name='job', profile='flink-1.20',
        storage='profile: hdfs'):
    options = ''.join(f'  {line}\n' for line in config.splitlines() if 'storageDir' not in line)
    return (f'version: 1\nname: {name}\nprofile: {profile}\n{head}storage: {{{storage}}}\n'
            f'cluster: {{workers: {cluster[0]}, slots: {cluster[1]}}}\n'
            f'config:\n{options}job:\n  stages:\n{"".join(stages)}')


def sink_job(scan, write, config, workers, **more):
    stages = [stage('scan', *scan[:3], files(scan[3])), stage('write', *write, reads('scan')),
              file_sink(write[0])]
    return job(stages, config, (workers, 2), **{'head': STANDBY, **more})


YARN = 'preset: yarn-zookeeper\n'
# On Flink 2.3, only job recovery lets the committers start before all writers have finished.
EARLY_COMMITS = sink_job((8, '60 s', 0.4, 200), (16, '30 s', 0.3), KUBERNETES, 4,
                         profile='flink-2.3')
FEW_EARLY_COMMITS = sink_job((15, '23 s', 0.7, 283), (25, '24 s', 0.3), ZOOKEEPER, 3,
                             profile='flink-2.3', head=STANDBY + YARN)
# A shorter snapshot pause turns runs that REG-TWICE fails into duplicate rows.
WITHHELD = sink_job((6, '60 s', 0.4, 200), (12, '30 s', 0.3), KUBERNETES, 3)
WITHHELD_ON_NFS = sink_job((16, '30 s', 0.7, 262), (37, '12 s', 0.4), KUBERNETES, 7,
                           storage='profile: nfs')


class Routes(Case):
    def advised(self):
        return self.user.json('advise', 'job.yaml')

    def answers(self, pauses):
        """The JSON of every route, with its screen."""
        self.user.write('file.yaml', 'version: 1\nname: file\nscenario: job.yaml\nfailure: crash\n'
                        f'fixes: advised\naxes: [{{path: min-pause, values: [{pauses}]}}]\n'
                        'replications: 40\n')
        for words in ['job.yaml'], ['job.yaml', f'--vary=min-pause={pauses}'], ['file.yaml']:
            screen = self.sweep(*words)
            yield self.result(codes=(0, 1)), screen


class WrongOutput(Routes):
    def test_job_recovery_that_adds_wrong_output_is_disabled_on_every_route(self):
        self.user.write('job.yaml', EARLY_COMMITS)
        advised = pasted(self.advised())
        self.assertEqual(advised[RECOVERY], 'false')
        self.assertNotIn(PAUSE, advised)
        answers = list(self.answers('5 s, 30 s'))
        for result, _ in answers:
            self.assertEqual(pasted(result), advised)
        # The user has asked for a curve, so the sweep also has rows with job recovery.
        curve = unwrapped(self.sweep('job.yaml', '--vary=min-pause=5s,30s'))
        self.assertIn('These cells have the fixes', curve)  # that of TIMEOUTS
        self.assertNotIn('hardly changes', curve)
        lost = {label: row['lost_slot_hours'] for label, row in self.settings().items()
                if 'true' in label and 'none' not in label}
        self.assertEqual(len(set(lost.values())), 3, lost)
        self.assertEqual(pasted(self.result()), advised)

    def test_the_review_of_job_recovery_adds_runs(self):
        self.user.write('job.yaml', FEW_EARLY_COMMITS)
        self.assertEqual(pasted(self.advised())[RECOVERY], 'false')

    def test_a_curve_does_not_claim_the_fix_that_its_axis_overrides(self):
        self.user.write('job.yaml', FEW_EARLY_COMMITS)
        others = [f'--set=config.{key}={value}' for key, value in pasted(self.advised()).items()
                  if key != RECOVERY]
        curve = unwrapped(self.sweep('job.yaml', '--vary=min-pause=5s', f'--vary={RECOVERY}=true',
                                     *others))
        self.assertIn('Disable job recovery with 1 fix', curve)
        self.assertNotIn('have the fixes', curve)

    def test_a_withheld_issue_blocks_a_change_with_every_seed(self):
        self.user.write('job.yaml', WITHHELD)
        for seed in 1, 2, 3:
            screen = self.sweep('job.yaml', '--vary=min-pause=5s,30s', f'--seed={seed}')
            result = self.result(codes=(0, 1))
            self.assertEqual(result['status'], 'fix-first')
            self.assertNotIn(PAUSE, pasted(result))
            self.assertIn('enableCompact', screen)

    def test_no_route_shortens_the_pause_of_such_a_job(self):
        self.user.write('job.yaml', WITHHELD_ON_NFS)
        self.assertNotIn(PAUSE, pasted(self.advised()))
        for result, _ in self.answers('5 s, 30 s'):
            self.assertNotIn(PAUSE, pasted(result))

    def test_the_test_for_harm_finds_it_where_no_issue_blocks_the_change(self):
        self.user.write('job.yaml', WITHHELD_ON_NFS + '''\
# recoup: allow REG-TWICE until 2999-01-01, a test
# recoup: allow WORKER-TIMER until 2999-01-01, a test
''')
        for seed in range(1, 9):
            screen = self.sweep('job.yaml', '--vary=min-pause=5s', '--runs=8', f'--seed={seed}')
            result = self.result(codes=(0, 1))
            self.assertNotIn(PAUSE, pasted(result))
            if result['harm_tests']:
                break
        (test,) = result['harm_tests']
        self.assertEqual(test['result'], 'harmful')
        self.assertTrue(any('added_wrong_output_ppm' in each for each in test['effects'].values()))
        self.assertIn('wrong output in another', unwrapped(self.screen('--verbose', codes=(0, 1))),
                      screen)


class Costs(Routes):
    def test_a_change_leaves_half_of_the_heap(self):
        source = 'source: {connector: hive, splits: 8000, assignment: fixed}'
        stages = [stage('s0', 72, '45 s', 0.4, source), stage('s1', 120, '30 s', 0.3, reads('s0')),
                  stage('s2', 80, '30 s', 0.3, reads('s1'))]
        self.user.write('job.yaml', job(stages, SOUND + 'jobmanager.memory.heap.size: 1 gb\n',
                                        (6, 4), YARN))
        self.sweep('job.yaml', '--vary=min-pause=5s,30s', '--runs=20')
        rules = self.query('SELECT rule FROM point_role JOIN v_setting USING (point_id)'
                           ' ORDER BY min_pause_s')
        self.assertEqual([row['rule'] for row in rules], ['HEAP', None, None])
        (line,) = self.result()['lines']
        self.assertEqual(line['value'], '30 s')
        self.assertRegex(line['cost'], r'Cost: [^.]*\.\d[^.]* MiB of JobManager heap')

    def test_a_shorter_pause_is_tested_for_its_delay(self):
        source = ('source: {batch-snapshot: true, split-state: 3500 b, splits: 3000,'
                  ' assignment: fixed}')
        stages = [stage('s0', 60, '30 s', 0.5, source), stage('s1', 30, '10 s', 0.3, reads('s0'))]
        self.user.write('job.yaml', job(stages, SOUND, (15, 4), YARN,
                                        storage='profile: hdfs, bandwidth: 2 mb/s'))
        self.sweep('job.yaml', '--vary=min-pause=20s', '--runs=20')
        result = self.result()
        self.assertEqual((result['status'], result['lines']), ('keep', []))
        (test,) = result['harm_tests']
        self.assertEqual(test['effects']['drain']['effective_delay_ns']['state'], 'worse')

    def test_zero_pause_applies_below_a_second(self):
        self.sweep('job.yaml', '--vary=min-pause=1ms,999ms,1s', '--runs=10')
        rules = self.query('SELECT rule FROM point_role JOIN v_setting USING (point_id)'
                           ' ORDER BY min_pause_s LIMIT 3')
        self.assertEqual([row['rule'] for row in rules], ['ZERO-PAUSE', 'ZERO-PAUSE', None])
        for pause, applies in ('999 ms', True), ('1 s', False):
            self.user.write('flink.yaml', f'{FIXED}{PAUSE}: {pause}\n')
            self.assertEqual('ZERO-PAUSE' in self.user.lint('flink.yaml'), applies)

    def test_a_kept_value_is_compared_with_its_nearest_rival(self):
        stages = [stage('fact', 16, '600 s', 0.4, 'source: {connector: hive, splits: 2000}'),
                  stage('dim', 16, '60 s', 0.4, files(100)),
                  stage('agg', 100, '60 s', 0.3, reads('dim')),
                  stage('join', 100, '60 s', 0.3, reads('fact', 'agg'))]
        self.user.write('job.yaml', job(stages, SOUND, (8, 4), YARN))
        screen = unwrapped(self.sweep('job.yaml', '--vary=min-pause=1s,10s', '--runs=20'))
        _, rival, kept = self.query('SELECT * FROM v_setting ORDER BY min_pause_s')
        self.assertTrue(kept['is_recommended'])
        saved = kept['lost_slot_hours'] - rival['lost_slot_hours']
        self.assertRegex(screen, rf'With min-pause 10 s, [^.]* {saved:.3f} slot-h per failure '
                         r'too little for \d\.\d+ MiB more')


class Conditions(Case):
    def test_options_for_several_conditions_are_tested_under_each(self):
        for name, subtasks, median, workers in ('small', 24, '90 s', 6), ('large', 60, '5 min', 15):
            stages = [stage('a', subtasks, median, 0.2, 'output: 256 mb'),
                      stage('b', subtasks, median, 0.2, f'output: 256 mb, {reads("a")}')]
            config = ''.join(line + '\n' for line in SOUND.splitlines() if 'attempts' not in line)
            self.user.write(f'{name}.yaml', job(
                stages, f'{config}{BACKOFF}: 30 s\n', (workers, 4),
                STANDBY + 'preset: standalone-zookeeper\n', name=name))
        for order in 'small.yaml, large.yaml', 'large.yaml, small.yaml':
            self.user.write('both.yaml', f'''version: 1
name: both
failure: pause
longest-pause: 55 s
replications: 40
axes: [{{path: scenario, values: [{order}]}}, {{path: config.{BACKOFF}, values: [1 s, 30 s]}}]
''')
            self.sweep('both.yaml')
            result = self.result()
            self.assertEqual((result['status'], result['lines']), ('keep', []), order)
            self.assertEqual(result['harm_tests'][-1]['condition'], 'scenario=large')

    def test_a_change_for_all_conditions_has_passed_under_all(self):
        self.sweep_file({'cluster.workers': '3, 4', 'min-pause': '5 s, 3 min'})
        result = self.result()
        self.assertEqual((result['status'], result['is_tested_for_harm']), ('change', True))
        self.assertEqual([(test['condition'], test['result']) for test in result['harm_tests']],
                         [('workers=3', 'passed'), ('workers=4', 'passed')])


class Pause(Routes):
    def test_one_rule_chooses_it_on_slow_storage(self):
        self.user.run('examples', 'examples')
        text = self.user.read('examples/orders.yaml')
        text = text.replace('profile: hdfs,', 'profile: hdfs, bandwidth: 10 kb/s,')
        lines = text.replace('min-pause: 3 min', 'min-pause: 1 s').splitlines(keepends=True)
        self.user.write('job.yaml', ''.join(line for line in lines if 'hdfs-error' not in line))
        pauses = '1 s, 10 s, 30 s, 1 min, 3 min, 10 min'
        self.sweep_file({'min-pause': pauses})
        self.assertEqual(pasted(self.result()), {PAUSE: '30 s'})
        self.assertEqual(pasted(self.advised()), {PAUSE: '30 s'})
        for result, screen in self.answers(pauses):
            self.assertEqual(pasted(result), {PAUSE: '30 s'})
            # The comment and the note start from the user's value, as the summary does.
            overall = result['comparisons']['overall'] or result['comparisons']['change']
            saved = -overall['lost_work']['change_ppm'] / 1e4
            self.assertIn(f'{saved:.0f}% less lost work', result['lines'][0]['cost'])
            self.assertIn('too slow for the current values:', unwrapped(screen))
            # Without a backlog, a shutdown completes, and so discards the finished work.
            self.assertIn('after a graceful shutdown', unwrapped(screen))


class Notes(Case):
    def test_vary_names_the_failures_that_remain_without_a_tuned_value(self):
        self.user.write('flink.yaml', ZOOKEEPER)
        self.user.write('job.yaml', self.user.read('job.yaml').replace(
            'inputs: [{from: read}]}', 'inputs: [{from: read}]}\n' + file_sink(24)))
        self.user.write('job.yaml', self.user.read('job.yaml') + 'profile: flink-2.3\n')
        screen = unwrapped(
            self.sweep('job.yaml', '--vary=buffer-size=2mb', '--runs=4', '--verbose'))
        self.assertEqual(self.result()['harm_tests'], [])
        self.assertIn('NO-RESTART (0.0% to 0.6% after a TaskManager loss)', screen)
        self.assertIn('As advised 16.7%', screen)
        self.assertRegex(screen, r'raises the wrong output after a crash from \d% to \d\d%')
        self.assertNotIn('is best', screen, 'compaction changes nothing without job recovery')

    def test_hdfs_is_tried_after_a_fix_has_moved_the_log_to_s3(self):
        self.user.write('flink.yaml', 'execution.target: yarn-application\ns3.endpoint: s3.test\n')
        screen = unwrapped(self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=10'))
        self.assertTrue(pasted(self.result())['high-availability.storageDir'].startswith('s3:'))
        self.assertIn('With the event log on HDFS', screen)


class EarlierReleases(Case):
    def check_untested(self, stored, gap):
        (self.user.folder / 'study.db').write_bytes(lzma.decompress(stored.read_bytes()))
        self.user.run('merge', 'merged.db', 'study.db')
        for database in 'study.db', 'merged.db':
            result = self.user.json('recommend', database)
            self.assertEqual((result['status'], result['is_tested_for_harm']), ('untested', False))
            self.assertIn(gap, unwrapped(self.user.run('recommend', database).stdout))
        self.assertEqual(self.user.sql('merged.db', 'SELECT DISTINCT status FROM v_setting'),
                         [('untested',)])
        return pasted(result)

    def test_a_shorter_pause_for_a_committer_is_untested(self):
        options = self.check_untested(RELEASED / 'release-0.11.0/committer.db.xz', 'wrong output')
        self.assertEqual(options, {PAUSE: '5 s'})

    def test_a_shortened_timeout_of_0_10_is_untested(self):
        options = self.check_untested(HERE / 'jobs/heartbeat-0.10.0.db.xz',
                                      'a short JobManager pause')
        self.assertEqual(options, {'heartbeat.timeout': '15 s'})


if __name__ == '__main__':
    unittest.main(verbosity=2)
