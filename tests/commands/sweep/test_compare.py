#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`--failure all`, and the comparison of a user's own configuration files."""
import re
import shlex
import unittest
from typing import Any

from small_jobs import FIXED, JOB, PAUSE, SINK_JOB, UNFIXED, Case, unwrapped

TYPES = {'crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'taskmanager-node-loss',
         'pause'}
FAULTS = 'faults: [{at: 30%, kill: jobmanager}, {at: 60%, kill: taskmanager}]\n'
RECOVERY_OFF = FIXED.replace('enabled: true', 'enabled: false')
OVERWRITING_JOB = JOB.replace('job:\n', 'job:\n  overwrite: true\n  publish: 1 s\n').replace(
    '[{from: read}]', '[{from: read}], sink: sql-filesystem')
ALLOW_ZERO_PAUSE = '# recoup: allow ZERO-PAUSE until 2999-01-01, the sources are small\n'
COMPARE = ('job.yaml', '--vary=config-file=a.yaml,b.yaml', '--failure=all', '--runs=12')


class Comparison(Case):
    def setUp(self) -> None:
        super().setUp()
        self.user.write('flink.yaml', UNFIXED)
        self.user.write('a.yaml', f'{FIXED}{PAUSE}: 1 s\n')
        self.user.write('b.yaml', UNFIXED + 'restart-strategy.type: exponential-delay\n')

    def rows(self) -> dict[tuple[str, str], dict[str, Any]]:
        return {(each['config_file'], each['failure']): each
                for each in self.query('SELECT * FROM v_table')}

    def test_each_figure_is_that_of_run(self) -> None:
        self.user.write('job.yaml', SINK_JOB.replace('duration: 1 s', 'duration: 1 min') + FAULTS)
        self.sweep(*COMPARE)
        rows = self.rows()
        self.assertEqual(set(rows), {(file, failure) for file in ('as-written', 'a.yaml', 'b.yaml')
                                     for failure in TYPES | {'scenario'}})
        self.assertTrue(any(each['wrong_output'] for each in rows.values()))
        for (file, failure), row in rows.items():
            config = [] if file == 'as-written' else ['--config', file]
            summary = self.user.json('run', 'job.yaml', *config, '--failure', failure,
                                     '--runs=12')['summary']
            with self.subTest(file=file, failure=failure):
                self.assertEqual((row['failed'], row['wrong_output']),
                                 (12 - summary['states'].get('FINISHED', 0),
                                  summary['wrong_output']))
                self.assertEqual(row['finished_wrong_output'],
                                 summary['outcomes'].get('wrong-output', 0))
                self.assertEqual(row['is_as_written'], file == 'as-written')
                for column, metric, unit_ns in (('lost_slot_hours', 'lost_work_ns', 3.6e12),
                                                ('delay_min', 'effective_delay_ns', 6e10)):
                    self.assertAlmostEqual(row[column] * unit_ns,
                                           summary['metrics'][metric]['mean'], delta=2)

    def test_the_screen_names_the_best_file_and_marks_clear_changes(self) -> None:
        screen = self.sweep(*COMPARE)
        self.assertTrue(screen.startswith('a.yaml is best.'), screen)
        self.assertRegex(screen, r'(?m)^Failed runs +As written +a.yaml +b.yaml$')
        self.assertRegex(screen, r'(?m)^  TaskManager loss +12/12 +0/12 \* +0/12 \*$')
        self.assertEqual(screen.count('  Written '), 1)
        self.assertEqual({file for (file, _), each in self.rows().items()
                          if each['verdict'] == 'recommended'}, {'a.yaml'})
        self.assertEqual(self.rows()['b.yaml', 'taskmanager-loss']['change_state'], 'better')
        self.user.run(*shlex.split(re.findall(r'(?m)^  recoup (.*)', screen)[0]), '--no-tune')
        chart = self.user.run('report', 'study.db', '--figure=settings', '-o', '-').stdout
        for words in 'a.yaml is best.', 'TaskManager node loss', '0/12 *':
            self.assertIn(f'>{words}<', chart)

    def test_no_file_is_best_if_each_loses_somewhere(self) -> None:
        self.user.write('a.yaml', f'{UNFIXED}env.java.opts.jobmanager: -Xrs\n{PAUSE}: 1 s\n')
        screen = self.sweep(*COMPARE)
        self.assertTrue(screen.startswith('No file is best'), screen)
        result = self.result()
        self.assertEqual((result['status'], result['reason'], result['best']),
                         ('none', 'no-best-file', None))

    def test_worse_files_leave_the_job_as_it_is(self) -> None:
        self.user.write('flink.yaml', f'{FIXED}{PAUSE}: 1 s\n')
        self.user.write('a.yaml', UNFIXED)
        screen = self.sweep(*COMPARE)
        self.assertTrue(screen.startswith('No file is clearly better than the job as written'))
        self.assertRegex(screen, r'(?m)^  TaskManager loss +0/12 +12/12 !')
        self.assertEqual(self.result()['status'], 'keep')

    def test_expect_holds_only_for_the_own_faults(self) -> None:
        job = JOB + 'faults: [{at: 10 s, kill: jobmanager}]\nexpect: {lost-work: {at-most: %s}}\n'
        for bound, verdict in ('2 min', 'pass'), ('1 s', 'fail'):
            self.user.write('job.yaml', job % bound)
            for failure in 'all', 'node-loss':
                self.sweep(*COMPARE[:2], f'--failure={failure}', '--runs=12')
                self.assertEqual(self.result()['result']['verdict'], verdict, (bound, failure))

    def test_a_listed_file_can_be_the_own_one(self) -> None:
        screen = self.sweep('job.yaml', '--vary=config-file=a.yaml,flink.yaml', '--runs=12')
        self.assertRegex(screen, r'flink.yaml \(as written\) +a.yaml\n')
        self.assertEqual({file: each['is_as_written'] for (file, _), each in self.rows().items()},
                         {'a.yaml': 0, 'flink.yaml': 1})

    def test_a_file_that_damages_the_output_is_never_best(self) -> None:
        self.user.write('on.yaml', f'{FIXED}{PAUSE}: 1 s\n')
        self.user.write('off.yaml', RECOVERY_OFF)
        for own, other, loser, status in (('on', 'off', 'the job as written', 'change'),
                                          ('off', 'on', 'on.yaml', 'keep')):
            self.user.write('job.yaml', OVERWRITING_JOB.replace('flink.yaml', f'{own}.yaml'))
            screen = self.sweep('job.yaml', f'--vary=config-file={other}.yaml', '--runs=12')
            self.assertRegex(unwrapped(screen), rf'Avoid {loser}: [^.]*\(OVERWRITE\)')
            result = self.result()
            self.assertEqual((result['status'], result['result']['verdict']), (status, 'pass'))

    def test_a_value_that_a_rule_rejects_rules_its_file_out(self) -> None:
        zero = f'{FIXED}{PAUSE}: 0 s\n'
        self.user.write('flink.yaml', f'{FIXED}{PAUSE}: 1 h\n')
        for comment, verdict in ('', 'flagged'), (ALLOW_ZERO_PAUSE, 'recommended'):
            self.user.write('a.yaml', zero + comment)
            screen = unwrapped(self.sweep('job.yaml', '--vary=config-file=a.yaml', '--runs=12'))
            self.assertEqual(self.rows()['a.yaml', 'crash']['verdict'], verdict)
            self.assertEqual('Avoid a.yaml' in screen, verdict == 'flagged')
            self.assertNotIn('current values', screen)

    def test_a_failing_job_is_not_best_because_its_rival_is_ruled_out(self) -> None:
        self.user.write('a.yaml', f'{FIXED}{PAUSE}: 0 s\n')
        screen = self.sweep('job.yaml', '--vary=config-file=a.yaml', '--failure=taskmanager-loss',
                            '--runs=12')
        self.assertIsNone(self.result()['best'])
        self.assertTrue(screen.startswith('No file is best after a TaskManager loss.'), screen)
        self.assertIn('The job as written fails 12 of 12 runs', unwrapped(screen))

    def test_a_change_that_the_runs_ignore_does_not_pass(self) -> None:
        slots = 'taskmanager.numberOfTaskSlots: 8\n'
        self.user.write('b.yaml', UNFIXED + slots)
        said = self.user.run('sweep', *COMPARE, codes=(2,)).stderr
        self.assertIn("'b.yaml' differs from the job as written only in what the runs ignore", said)
        self.user.write('a.yaml', f'{FIXED}{PAUSE}: 1 s\n{slots}')
        self.sweep('job.yaml', '--vary=config-file=a.yaml', *COMPARE[2:])
        self.assertEqual(self.result()['result']['verdict'], 'cannot-tell')

    def test_a_file_that_check_fails_is_never_best(self) -> None:
        yarn = 'execution.target: yarn-application\n'
        limit = ('# recoup: limit SINK-TWICE until 2999-01-01, they do harm\n'
                 '# recoup: allow NO-RESTART until 2999-01-01, a failure is better\n')
        faster = f'{FIXED}{PAUSE}: 1 s\n'
        for rule, job, own, file in (
                ('JOB-ID', JOB, FIXED + yarn, f'{faster}{yarn}high-availability.cluster-id: a\n'),
                ('SINK-TWICE', SINK_JOB.replace('duration: 1 s', 'duration: 1 min'),
                 UNFIXED + limit, f'{UNFIXED}{limit}restart-strategy.type: exponential-delay\n'),
                ('ZK-QUORUM', JOB, FIXED, re.sub(r'.*quorum.*\n', '', faster)),
                ('[A-Z-]+', JOB, UNFIXED, re.sub(r'.*storageDir.*\n', '', UNFIXED))):
            with self.subTest(rule):
                for name, text in ('job.yaml', job), ('flink.yaml', own), ('a.yaml', file):
                    self.user.write(name, text)
                screen = unwrapped(self.sweep('job.yaml', '--vary=config-file=a.yaml',
                                              '--failure=all', '--runs=30'))
                self.assertRegex(screen, rf'Avoid a.yaml: .*?\({rule}\)')
                self.assertEqual(self.rows()['a.yaml', 'crash']['verdict'], 'flagged')
                self.assertNotIn('Every configuration passes', screen)
                self.assertNotIn('loses 0.00', screen)
                for goal in ['lost-work'], ['lost-work', '--across=failure']:
                    said = self.user.run('recommend', 'study.db', '--minimize', *goal,
                                         codes=(0, 1)).stdout
                    self.assertNotRegex(said, r'Recommended: .*config-file=a\b')

    def test_the_answer_has_an_untested_limit_and_the_failures_of_today(self) -> None:
        own = UNFIXED + '# recoup: limit SINK-TWICE until 2999-01-01, they do harm\n'
        self.user.write('flink.yaml', own)
        self.user.write('a.yaml', f'{own}{PAUSE}: 1 s\n')
        words = ('job.yaml', '--vary=config-file=a.yaml', '--runs=12')
        self.assertRegex(unwrapped(self.sweep(*words, '--failure=crash')),
                         r'^a.yaml is best after [^.]*\. After another type of failure, it may '
                         'exceed the limit on SINK-TWICE')
        (self.user.folder / 'study.db').unlink()
        screen = unwrapped(self.sweep(*words))
        self.assertNotIn('may exceed the limit', screen)
        self.assertIn('TaskManager loss', screen)
        self.assertRegex(screen, r'Fail: (\d+) of 12 runs fail or hang with [^.]*, and \1 with the '
                                 'job as written')

    def test_a_limit_needs_the_current_values(self) -> None:
        self.user.write('job.yaml', SINK_JOB.replace('duration: 1 s', 'duration: 1 min'))
        self.user.write('flink.yaml',
                        UNFIXED + '# recoup: limit SINK-TWICE until 2999-01-01, they do harm\n')
        self.sweep_file({'restart-strategy.type': 'exponential-delay'}, failure='taskmanager-loss')
        self.assertEqual(self.result()['result']['verdict'], 'cannot-tell')

    def test_no_objective_selects_a_value_that_fails_the_sweep(self) -> None:
        self.user.write('job.yaml', OVERWRITING_JOB)
        self.sweep_file({'min-pause': '1 s, 10 s, 1 min'}, runs=12)
        for goal in 'lost-work', 'bytes':
            said = self.user.run('recommend', 'study.db', '--minimize', goal, codes=(1,)).stdout
            self.assertIn('(OVERWRITE)', said.partition('\n\n')[0])

    def test_a_further_axis_keeps_the_own_file(self) -> None:
        for listed, own in ('a.yaml', 'as-written'), ('a.yaml,flink.yaml', 'flink.yaml'):
            self.sweep('job.yaml', f'--vary=config-file={listed}', '--vary=flush-interval=100ms',
                       '--runs=2')
            self.assertEqual({file for file, _ in self.rows()}, {'a.yaml', own})

    def test_files_of_the_same_name_keep_their_extension(self) -> None:
        for folder, name in ('x', 'a.yaml'), ('y', 'b.yaml'):
            (self.user.folder / folder).mkdir()
            (self.user.folder / name).rename(self.user.folder / folder / 'config.yaml')
        screen = self.sweep('job.yaml', '--vary=config-file=x/config.yaml,y/config.yaml',
                            '--runs=2')
        self.assertRegex(screen, r'As written +x/config.yaml +y/config.yaml\n')

    def test_shards_and_the_printed_file_give_the_same_content(self) -> None:
        screen = self.sweep(*COMPARE)
        for shard in 1, 2:
            self.user.run('sweep', *COMPARE, f'--shard={shard}/2', f'--db={shard}.db')
        self.user.run('merge', 'merged.db', '1.db', '2.db')
        merged = self.user.run('recommend', 'merged.db').stdout
        self.assertEqual(merged.partition('\nFor ')[0], screen.partition('\nFor ')[0])
        self.assertEqual(*(self.user.run('sweep', '--hash', each).stdout
                           for each in ('study.db', 'merged.db')))
        self.user.write('file.yaml', self.user.run('sweep', *COMPARE, '--print-sweep').stdout)
        self.assertEqual(self.sweep('file.yaml').partition('\nFor ')[0],
                         screen.partition('\nFor ')[0])


class SharedFixes(Case):
    def test_an_axis_that_needs_other_fixes_is_rejected_with_commands(self) -> None:
        appending = OVERWRITING_JOB.replace('overwrite: true', 'overwrite: false')
        self.user.write('flink.yaml', RECOVERY_OFF)
        for job, axis in ((JOB, 'high-availability.type=kubernetes'),
                          (JOB.replace('config-file: flink.yaml\n', ''), 'ha.type=zookeeper'),
                          (appending, 'job.overwrite=true'),
                          (OVERWRITING_JOB, 'job.overwrite=false')):
            with self.subTest(axis=axis):
                self.user.write('job.yaml', job)
                said = self.user.run('sweep', 'job.yaml', '--vary', axis, codes=(2,)).stderr
                command = re.findall(r'(?m)^  recoup (.*)', said)[0]
                self.assertIn(axis, command)
                self.user.run(*shlex.split(command), '--dry-run')

    def test_a_sweep_file_is_rejected_only_with_advised_fixes(self) -> None:
        self.sweep_file({'high-availability.type': 'zookeeper, kubernetes'}, runs=2)
        said = self.user.run('sweep', 'study.yaml', '--fixes=advised', codes=(2,)).stderr
        self.assertIn('needs its own fixes', said)

    def test_other_axes_share_the_fixes(self) -> None:
        for axis in ('preset=kubernetes-standby,yarn-zookeeper', 'profile=flink-2.1', 'storage=s3',
                     'cluster.workers=4', 'heartbeat.timeout=20s'):
            self.user.run('sweep', 'job.yaml', '--vary', axis, '--dry-run')


class AllFailures(Case):
    def failures(self) -> set[str]:
        return {each['condition_label'].removeprefix('failure=')
                for each in self.settings().values()}

    def test_any_sweep_takes_all_types_on_common_seeds(self) -> None:
        self.sweep('job.yaml', '--vary=min-pause=10s', '--failure=all', '--runs=3')
        self.assertEqual(self.failures(), TYPES)
        self.assertEqual(self.query('SELECT count(DISTINCT seed) AS n FROM run'), [{'n': 3}])
        self.user.write('job.yaml', JOB + FAULTS)
        self.sweep_file({'min-pause': '10 s'}, failure='all', runs=3)
        self.assertEqual(self.failures(), TYPES | {'scenario'})
        self.sweep_file({'min-pause': '10 s'}, '--failure=all', failure='pause', runs=3)
        self.assertEqual(self.failures(), TYPES | {'scenario'})

    def test_the_default_sweep_takes_them_and_its_command_works(self) -> None:
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--failure=all', '--runs=2')
        self.assertEqual(len(re.findall(r'(?m)^ +as written +\d', screen)), len(TYPES))
        self.user.run(*shlex.split(re.findall(r'(?m)^  recoup (.*)', screen)[0]))

    def test_faults_that_equal_a_type_do_not_run_twice(self) -> None:
        self.user.write('job.yaml', JOB + 'faults: [{at: {uniform: {from: 0%, to: 100%}}, '
                                          'kill: jobmanager}]\n')
        self.sweep_file({'min-pause': '10 s'}, failure='all', runs=2)
        self.assertEqual(self.failures(), TYPES)

    def test_contradictions_are_rejected(self) -> None:
        self.user.write('study.yaml', 'version: 1\nname: s\nscenario: job.yaml\nfailure: all\n'
                                      'axes: [{path: failure, values: [crash]}]\n')
        for words, message in ((['sweep', 'job.yaml', '--vary=failure=pause'], 'remove one of'),
                               (['sweep', 'job.yaml', '--vary=faults.0.at=10%'], 'remove one of'),
                               (['sweep', 'study.yaml'], 'another such axis'),
                               (['run', 'job.yaml'], 'takes one type')):
            self.assertIn(message,
                          unwrapped(self.user.run(*words, '--failure=all', codes=(2,)).stderr))


if __name__ == '__main__':
    unittest.main()
