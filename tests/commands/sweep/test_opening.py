#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first paragraph, the labels and the exit code of a sweep lead to the right action."""
import re
import unittest

from small_jobs import FIXED, JOB, SINK_JOB, UNFIXED, Case, unwrapped

KUBERNETES = '''high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
'''
PLAIN = JOB.replace('config-file: flink.yaml', 'profile: flink-1.20')
STOCK = '''version: 1
name: stock
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: read, parallelism: 40, duration: {lognormal: {median: 50 s, sigma: 0.4}},
       source: {connector: filesystem, splits: 400}}
    - {name: sum, parallelism: 64, duration: {lognormal: {median: 60 s, sigma: 0.4}},
       inputs: [read]}
cluster: {workers: 4, slots: 2}
'''
EXPORT = '''version: 1
name: export
profile: flink-1.20
config-file: flink.yaml
job:
  stages:
    - {name: read, parallelism: 2, duration: {uniform: {from: 1 min, to: 3 min}}}
    - {name: write, parallelism: 2, duration: 2 min, sink: kafka, inputs: [read]}
cluster: {workers: 2, slots: 1}
'''


def opening(screen: str) -> str:
    return str(unwrapped(screen.partition('\n\n')[0]))


def row(screen: str, start: str) -> list[str]:
    """The cells of the first row of a table that starts with a pattern."""
    match = re.search(rf'(?m)^ *{start}\b.*', screen)
    assert match is not None, screen
    return re.split(r'  +', match[0].strip())


class Worst(Case):
    def test_the_opening_has_whatever_keeps_the_job_from_passing(self) -> None:
        kafka = SINK_JOB.replace('commits: true', 'sink: kafka-exactly-once, '
                                                  'transaction-timeout: 10 s')
        kafka += 'profile: flink-2.1\n'
        bound = JOB + 'faults: [{at: 50%, kill: jobmanager}]\nexpect: {delay: {at-most: 1 s}}\n'
        for job, flink, reason in ((kafka, FIXED, 'KAFKA-TIMEOUT'), (bound, FIXED, 'expect'),
                                   (JOB, re.sub(r'.*quorum.*\n', '', FIXED), 'ZK-QUORUM')):
            self.user.write('job.yaml', job)
            self.user.write('flink.yaml', flink)
            run = self.user.run('run', 'job.yaml', '--runs=12', codes=(1, 4)).stdout
            for screen in (run, self.sweep_file({'min-pause': '1 s, 1 min'}, runs=12),
                           self.sweep('job.yaml', '--vary=min-pause=1min', '--runs=12')):
                self.assertIn(reason, opening(screen))

    def test_a_job_that_can_lose_rows_opens_with_that(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        self.user.write('job.yaml', EXPORT.replace('sink: kafka', 'sink: sql-filesystem').replace(
            'job:', 'job:\n  overwrite: true\n  publish: 1 s'))
        self.assertRegex(opening(self.sweep('job.yaml')),
                         r'^As written, .* loses rows \(OVERWRITE\)\. .* the fixes disable job')

    def test_the_worst_failure_type_stands_for_all(self) -> None:
        self.user.write('flink.yaml', UNFIXED)
        self.user.write('job.yaml', SINK_JOB)
        screen = self.sweep('job.yaml', '--vary=min-pause=1s', '--failure=all')
        rows = re.findall(r'(?m)^(failure=\S+) .*? \d+/200 +(\d+) ', screen)
        worst, runs = max(rows, key=lambda each: int(each[1]))
        self.assertGreater(int(runs), int(dict(rows)['failure=crash']))
        self.assertRegex(opening(screen), rf'best configuration for {worst}, [^.]*\b{runs}\b')
        self.assertRegex(screen, r'(?m)^ +as written +(199|200)/200 +0 ')
        pooled = self.user.run('recommend', 'study.db', '--across=failure', codes=(0, 1)).stdout
        self.assertRegex(opening(pooled), '^With all swept failure types together, ')

    def test_a_condition_opens_with_the_job_s_own_value(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        self.user.write('job.yaml', STOCK)
        text = opening(self.sweep('job.yaml', '--vary=cluster.workers=3,4'))
        self.assertRegex(text, '^With workers=4, ')


class Opening(Case):
    def test_the_fixes_come_first_with_their_failed_runs(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        text = opening(self.sweep('job.yaml', '--vary=min-pause=10s'))
        written, fixed = (self.settings()[f'min-pause=3min, fixes={each}']
                          for each in ('none', 'applied'))
        self.assertGreater(written['failed'], 10)
        self.assertRegex(
            text, rf'^With a JobManager crash, the fixes .* failed runs from {written["failed"]} '
                  rf'to {fixed["failed"]} of 40, and cut the lost work from [^,]*\. The best '
                  r'configuration has min-pause 10 s\. Against the current 3 min, it loses')

    def test_conditions_open_with_the_failed_runs_of_the_job_as_written(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        text = opening(self.sweep('job.yaml', '--vary=profile=flink-1.20,hardened'))
        self.assertRegex(text, r'^With profile=flink-1.20, the fixes .* failed runs from \d\d to')
        self.assertIn('With the fixes, it ranges', text)

    def test_a_value_that_the_fixes_set_is_not_called_current(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        self.user.write('job.yaml', STOCK)
        screen = self.sweep('job.yaml', '--vary=lease-duration=75s')
        self.assertRegex(opening(screen), r'With lease-duration 15 s, \d+ of 40 runs fail despite '
                                          r'the fixes.* 75 s, which the fixes set in place of 15 s')
        self.assertNotIn('keeps', opening(screen))
        self.assertEqual(row(screen, '15 s')[0], '15 s current, avoid')
        self.assertNotIn('current', ' '.join(row(screen, '75 s best')))

    def test_job_recovery_and_the_storage_are_named_only_if_they_are_assumed(self) -> None:
        self.user.write('plain.yaml', PLAIN)
        words = ('--vary=min-pause=10s', '--runs=10')
        for screen in self.sweep('plain.yaml', *words), self.screen():
            self.assertIn('Job recovery is off in this job; the rows enable it. The event log is '
                          'assumed to be on S3 (--set storage=hdfs).', opening(screen))
        self.assertNotIn('assumed', opening(self.sweep('plain.yaml', *words, '--set=storage=hdfs')))
        self.assertNotRegex(opening(self.sweep('job.yaml', *words)), 'assumed|recovery is off')

    def test_each_condition_has_the_job_as_written(self) -> None:
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--vary=master.restart=6min,2h', '--runs=10')
        self.assertEqual(len(re.findall(r'(?m)^  as written +\d+/10 ', screen)),
                         len(self.query('SELECT 1 FROM v_table WHERE NOT is_as_written')))
        self.assertRegex(opening(screen),
                         r'With the fixes, it is [\d.]+ slot-\w+ in every condition')
        self.assertNotIn('--set master.restart', screen)


class Labels(Case):
    def test_a_value_that_loses_less_gets_its_reason_and_no_warning(self) -> None:
        self.user.write('job.yaml', JOB.replace('assignment: fixed', 'split-state: 200 kb'))
        screen = self.sweep('job.yaml', '--set=min-pause=20s', '--vary=min-pause=1s,20min')
        rows = {each['min_pause_s']: each for each in self.settings().values()
                if each['fixes'] == 'applied'}
        best = next(each for each in rows.values() if each['is_recommended'])
        self.assertLess(rows[1]['lost_slot_hours'], 0.98 * best['lost_slot_hours'])
        self.assertRegex(unwrapped(screen),
                         r'min-pause 1 s saves \d+% of the lost work, but writes \d+% more')
        self.assertEqual(rows[1200]['verdict'], 'harmful-tuning')
        self.assertEqual(row(screen, '20 min')[0], '20 min')

    def test_a_job_with_a_sink_keeps_the_change_and_the_current_row(self) -> None:
        self.user.write('job.yaml', SINK_JOB.replace('duration: 1 s', 'duration: 1 min'))
        screen = self.sweep('job.yaml', '--vary=min-pause=0s,1s')
        self.assertLessEqual({'Wrong', 'Change'}, set(row(screen, r'min-pause +Failed')))
        self.assertIn('current', ' '.join(row(screen, r'3 min(?= .* \d+/200)')))
        self.assertEqual(row(screen, '0 s')[0], '0 s avoid')
        self.assertLessEqual(max(map(len, screen.splitlines())), 80, screen)


class Tables(Case):
    def test_a_group_by_gives_the_curve_of_the_screen(self) -> None:
        self.user.write('flink.yaml', UNFIXED)
        screen = self.sweep('job.yaml', '--runs=10').partition('\nmin-pause  ')[2]
        section = re.split(r'\n(?! )', screen)[0]
        shown = [float(each) for each in re.findall(r' \d+/10 +([\d.]+)', section)]
        curve = self.query('SELECT min_pause_s, avg(lost_slot_hours) AS lost FROM v_table'
                           ' GROUP BY 1 HAVING min_pause_s IS NOT NULL ORDER BY 1')
        factor = 60 if 'slot-min' in section else 1
        self.assertGreater(len(shown), 4)
        for figure, each in zip(shown, curve, strict=True):
            self.assertAlmostEqual(figure, each['lost'] * factor,
                                   delta=0.05 if figure > 9 else 0.006)

    def test_a_saving_of_a_few_bytes_puts_no_value_on_the_front(self) -> None:
        self.user.write('job.yaml', JOB.replace('median: 40 s', 'median: 4 min'))
        self.sweep('job.yaml', '--vary=min-pause=1min,6min,8min,12min,2h')
        rows = list(self.settings().values())
        beaten = [each for each in rows for other in rows
                  if each['bytes_written'] < other['bytes_written'] < 1.009 * each['bytes_written']
                  and other['lost_slot_hours'] < 0.95 * each['lost_slot_hours']]
        self.assertTrue(beaten)
        self.assertFalse(any(each['is_on_front'] for each in beaten))

    def test_the_title_of_the_chart_is_about_its_rows_after_an_advice(self) -> None:
        self.user.write('job.yaml', EXPORT)
        self.user.write('flink.yaml', 'parallelism.default: 2\n')
        self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=10')
        titles = []
        for _ in range(2):
            chart = self.user.run('report', 'study.db', '--figure=settings', '-o', '-').stdout
            titles.append(re.findall(r'class="strong result"[^>]*>([^<]*)', chart))
            self.user.run('advise', 'job.yaml', '--vary=min-pause=10s', '--runs=10',
                          '--db=study.db')
        self.assertIn('min-pause', ' '.join(titles[0]))
        self.assertEqual(titles[0], titles[1])


class ExitCode(Case):
    def export(self, config: str, code: int, job: str = EXPORT) -> str:
        self.user.write('job.yaml', job)
        self.user.write('flink.yaml', config)
        (self.user.folder / 'study.db').unlink(missing_ok=True)
        return str(self.user.run('sweep', 'job.yaml', '--vary=min-pause=10s', '--runs=20',
                                 '--db=study.db', codes=(code,)).stdout)

    def test_wrong_output_of_the_fixes_alone_passes_with_a_warning(self) -> None:
        screen = self.export('parallelism.default: 2\n', 0)
        self.assertRegex(opening(screen), r'raise the runs with wrong output from 0 to \d+.* '
                                          'or asks you first')
        result = self.result()
        self.assertEqual((result['result']['verdict'], result['recommended']), ('pass', None))
        self.assertIn('wrong output in', result['result']['risks'][0])

    def test_wrong_output_that_the_job_already_has_fails(self) -> None:
        self.export(UNFIXED, 1)

    def test_accepted_failures_pass(self) -> None:
        comments = ''.join(f'# recoup: allow {rule} until 2099-01-01, a failure is better\n'
                           for rule in ('NO-HA', 'NO-RESTART'))
        self.export(comments + 'parallelism.default: 2\n', 0)
        self.assertEqual({each['failed'] for each in self.settings().values()}, {20})
        self.assertIn('20 of 20 runs fail', ' '.join(self.result()['result']['risks']))


class Stored(Case):
    def refuse(self, *words: str) -> str:
        path = self.user.folder / 'study.db'
        before = path.read_bytes()
        message = self.user.run('advise', *words, '--runs=10', '--db=study.db', codes=(2,)).stderr
        self.assertEqual(path.read_bytes(), before)
        return str(message)

    def test_advise_leaves_a_sweep_with_other_values_as_it_is(self) -> None:
        self.sweep('job.yaml', '--vary=min-pause=10s', '--runs=10')
        for words in ['job.yaml'], ['job.yaml', '--vary=min-pause=10s,20s']:
            self.assertIn('recoup advise job.yaml --vary min-pause=10s --runs 10 --db study.db',
                          self.refuse(*words))

    def test_advise_adds_no_second_sweep(self) -> None:
        self.sweep_file({'min-pause': '10 s, 3 min'}, runs=10)
        self.assertIn('recoup advise study.yaml --db study.db',
                      self.refuse('job.yaml', '--vary=min-pause=20s'))


class EarlierRule(Case):
    def age(self) -> None:
        self.user.sql('study.db', 'UPDATE sweep SET selection = selection - 1')

    def test_its_setting_for_all_conditions_is_shown(self) -> None:
        self.user.write('slow.yaml', JOB.replace('40 s', '40 min').replace('60 s', '60 min')
                        .replace('name: job', 'name: slow'))
        self.user.write('study.yaml', 'version: 1\nname: study\nfailure: crash\naxes:\n'
                        '  - {path: scenario, values: [job.yaml, slow.yaml]}\n'
                        '  - {path: min-pause, values: [10 s, 3 min]}\n')
        self.sweep('study.yaml')
        common = self.result()['common']
        self.age()
        self.assertEqual(self.result()['common'], common)
        self.assertIn('earlier release chose for all conditions has min-pause',
                      unwrapped(self.screen()))

    def test_a_pass_is_only_for_the_configurations_with_the_fixes(self) -> None:
        self.user.write('flink.yaml', KUBERNETES)
        screen = self.sweep('job.yaml', '--vary=workers=3', '--runs=10')
        self.assertIn('Every configuration with the fixes passes.', unwrapped(screen))


if __name__ == '__main__':
    unittest.main()
