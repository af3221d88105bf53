#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists of times, intervals and other durations are used in order, by every command."""
import csv
import itertools
import json
import os
import pathlib
import shutil

import workspace

JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {workers: 4, slots: 2, restart: 5 s}
master: {standby: true, start: 0 s}
ha: {detect: 10 s}
job:
  stages:
    - {name: read, parallelism: 32, duration: {uniform: {from: 1 min, to: 3 min}}}
    - {name: write, parallelism: 16, duration: 5 min, inputs: [{from: read}]}
"""
HISTORY = '{trace: history/spot.csv, column: time_s}'
SECOND_NS = 10**9


class Case(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.configure(workspace.ADVISED)
        self.write('job.yaml', JOB)
        (self.folder / 'history').mkdir()
        self.history([60, 200, 200, 430])

    def history(self, values):
        self.write('history/spot.csv', 'time_s\n' + ''.join(f'{value}\n' for value in values))

    def injected_s(self, fault, *words):
        """When the fault was injected, according to the run's trace."""
        self.output('run', 'job.yaml', '--fault', f'{{name: listed, {fault}}}', *words,
                    '--trace', 'trace.json', codes=(0, 1))
        events = json.loads((self.folder / 'trace.json').read_text())['traceEvents']
        (self.folder / 'trace.json').unlink()
        return [round(event['ts'] / 1e6) for event in events if event['name'] == 'listed']


class Order(Case):
    def test_a_fault_occurs_at_each_listed_time_and_then_ends(self):
        for effect in 'kill: taskmanager', 'freeze: storage, for: 1 s':
            self.assertEqual(self.injected_s(f'at: {HISTORY}, {effect}'), [60, 200, 200, 430])

    def test_a_time_at_which_the_target_is_down_is_skipped(self):
        for effect in 'kill: jobmanager', 'kill: taskmanager, target: 3':
            self.assertEqual(self.injected_s(f'at: {HISTORY}, {effect}'), [60, 200, 430])
            screen = self.recoup('run', 'job.yaml', '--fault', f'{{at: {HISTORY}, {effect}}}')
            self.assertIn('skipped at 1 of its 4 times', screen)

    def test_many_runs_and_json_count_the_skipped_times(self):
        words = 'run', 'job.yaml', '--fault', f'{{at: {HISTORY}, kill: jobmanager}}'
        self.assertEqual(self.json(*words)['faults'][0]['skipped'], 1)
        summary = self.json(*words, '--runs', 3)['summary']
        self.assertEqual(summary['faults'][0]['skipped_times'], 3)
        self.assertIn('skipped at 3 of its 12 times', self.recoup(*words, '--runs', 3))

    def test_a_time_keeps_its_length_after_a_skipped_one(self):
        def run(times, lengths):
            pauses = f'{{at: {{values: {times}}}, freeze: jobmanager, for: {{values: {lengths}}}}}'
            job = self.json('run', 'job.yaml', '--fault', '{at: 150 s, kill: jobmanager}',
                            '--fault', pauses)['job']
            return job['failovers'], job['makespan_ns'], job['lost_work_ns']

        self.assertEqual(run('[155 s, 420 s]', '[300 s, 3 s]'), run('[420 s]', '[3 s]'))
        self.assertEqual(run('[155 s, 420 s]', '[3 s, 300 s]'), run('[420 s]', '[300 s]'))

    def test_a_pause_of_a_paused_taskmanager_is_skipped(self):
        fault = ('{at: {values: [150 s, 160 s, 200 s]}, freeze: taskmanager, target: 0, '
                 'for: {values: [15 s, 30 s, 1 s]}}')
        result = self.json('run', 'job.yaml', '--fault', fault)['faults'][0]
        self.assertEqual((result['times'], result['skipped']), (2, 1))

    def test_each_taskmanager_takes_one_time(self):
        fault = 'at: {values: [90 s, 30 s, 60 s, 2 min]}, kill: taskmanager, target: each'
        self.assertEqual(self.injected_s(fault), [30, 60, 90, 120])
        self.output('run', 'job.yaml', '--fault', '{' + fault.replace(']', ', 3 min]') + '}',
                    codes=(2,))
        self.assertIn('the list has more than 4', self.errors)

    def test_intervals_start_again_until_the_count_is_reached(self):
        every = 'every: {values: [1 min, 5 min, 2 min]}, count: 5'
        for effect in 'kill: taskmanager', 'slow: storage, factor: 2, for: 1 s':
            self.assertEqual(self.injected_s(f'{every}, {effect}'), [60, 360, 480, 540, 840])

    def test_an_interval_begins_when_a_fixed_target_is_back(self):
        every = 'every: {values: [1 min, 5 min, 2 min]}, count: 3'
        for effect, down_s in (('kill: jobmanager', 10), ('kill: taskmanager, target: 2', 5),
                               ('freeze: taskmanager, target: 2, for: 3 s', 3)):
            self.assertEqual(self.injected_s(f'{every}, {effect}'),
                             [60, 360 + down_s, 480 + 2 * down_s])

    def test_taskmanagers_take_the_intervals_in_turn(self):
        fault = ('every: {values: [10 s, 100 s, 200 s, 300 s, 20 s, 1 h]}, count: 3, '
                 'kill: taskmanager, target: each')
        self.assertEqual(self.injected_s(fault), [10, 35, 100])

    def test_replacements_take_their_times_in_order(self):
        fault = 'every: 1 min, count: 3, kill: taskmanager, target: 1'
        self.assertEqual(self.injected_s(fault, '--set', 'cluster.restart={values: [7 s, 20 s]}'),
                         [60, 127, 207])

    def test_failovers_take_their_times_in_order(self):
        result = self.json('run', 'job.yaml', '--fault', f'{{at: {HISTORY}, kill: jobmanager}}',
                           '--set', 'ha.detect={values: [3 s, 5 s, 7 s]}',
                           '--set', 'master.start={values: [2 s, 4 s, 6 s]}')
        for phase, expected_s in ('detect', [3, 5, 7]), ('start', [2, 4, 6]):
            self.assertEqual([round(failover['phases'][phase] / SECOND_NS)
                              for failover in result['failovers']], expected_s)

    def test_a_list_that_is_sampled_once_is_refused(self):
        for setting in ('job.scheduling-delay={values: [1 s, 2 s]}',
                        'faults=[{at: {mixture: [[1, {values: [1 s, 2 s]}]]}, kill: jobmanager}]'):
            self.output('lint', 'job.yaml', '--set', setting, codes=(2,))
            self.assertIn('it cannot be a list', self.errors)


class Files(Case):
    def test_bad_files_are_rejected_with_their_place(self):
        for values, message in (([], "'history/spot.csv' has no rows"),
                                (['2026-01-01T10:00:00Z'], 'only with history-start'),
                                ([60, -5], 'spot.csv:3:1: '),
                                ([60, 200, 100], 'spot.csv:4:1: this time is earlier')):
            self.history(values)
            self.output('run', 'job.yaml', '--fault', f'{{at: {HISTORY}, kill: taskmanager}}',
                        codes=(2,))
            self.assertIn(message, self.errors)

    def test_a_file_without_a_header_is_named_as_such(self):
        rows = '240000,remove,node4\n600000,remove,node2\n'
        for text, column, code, message in (
                (rows, 240000, 2, 'its row would be lost; the first row of'),
                ('0,remove\n' + rows, 1, 2, 'its first row must name the columns'),
                ('[\n  {"node": "a", "time_s": 240}\n]\n', 'time_s', 2, 'is not CSV'),
                ('', 'time_s', 2, 'is empty'), ('\n\n', 'time_s', 2, 'is empty')):
            self.write('spot', text)
            fault = f'{{at: {{trace: spot, column: {column}, unit: ms}}, kill: taskmanager}}'
            self.output('run', 'job.yaml', '--fault', fault, codes=(code,))
            self.assertIn(message, self.errors)

    def test_times_in_place_of_intervals_get_a_warning(self):
        self.history(range(100, 1000, 100))
        self.injected_s(f'every: {HISTORY}, kill: taskmanager')
        self.assertIn("use 'at'", self.errors)

    def test_a_million_rows(self):
        self.history(range(300, 300_000_001, 300))
        self.assertEqual(self.injected_s(f'at: {HISTORY}, freeze: storage, for: 1 s',
                                         '--set', 'history-start=0s')[:3],
                         [300, 600, 900])

    def test_real_failure_records(self):
        data = os.environ.get('RECOUP_TEST_DATA')
        if not data:
            self.skipTest('set RECOUP_TEST_DATA to the folder of the third-party recordings')
        with pathlib.Path(data, 'lanl', 'lanl_min.csv').open() as stream:
            minutes = [int(row['start_min_since_1996']) for row in csv.DictReader(stream)
                       if row['system'] == '19']
        fault = 'kill: taskmanager, target: random'
        # A minute of the records becomes a second, so that the job meets many failures.
        times_s = [minute - sorted(minutes)[1000] + 1 for minute in sorted(minutes)[1000:]]
        self.history(times_s)
        words = '--set', 'cluster.workers=64', '--set', 'job.stages.write.duration=2 h'
        injected_s = self.injected_s(f'at: {HISTORY}, {fault}', *words, '--set=history-start=0s')
        self.assertGreater(len(injected_s), 10)
        self.assertEqual(injected_s, times_s[:len(injected_s)])
        self.history(later - time for time, later in itertools.pairwise([0, *times_s]))
        self.assertEqual(self.injected_s(f'every: {HISTORY}, {fault}', *words), injected_s)
        self.history(minutes)
        self.output('run', 'job.yaml', '--fault', f'{{at: {HISTORY}, {fault}}}', codes=(2,))
        self.assertIn('sort the times', self.errors)


class Commands(Case):
    def describe(self, *faults):
        """A scenario in another folder, so that its trace is not relative to the working one."""
        self.write('history/job.yaml', JOB.replace('flink.yaml', '../flink.yaml') +
                   f'faults: [{", ".join(faults)}]\n')
        return 'history/job.yaml'

    def test_a_failure_type_keeps_the_listed_faults_of_taskmanagers(self):
        job = self.describe(
            '{at: {trace: spot.csv, column: time_s}, kill: taskmanager}',
            '{every: {mixture: [[1, {values: [50 s, [2, 3 min]]}]]}, count: 3, freeze: storage, '
            'for: {values: [1 s, 2 s]}}')
        faults = self.json('run', job, '--failure', 'crash')['faults']
        self.assertEqual([fault['times'] for fault in faults], [1, 4, 3])
        self.output('bless', job, '--runs', 20, '--why', 'First.')
        # The baseline does not depend on where the files are.
        shutil.copytree(self.folder, self.folder / 'copy')
        self.output('check', '--strict', f'copy/{job}')
        self.history([60, 200, 200, 430, 500, 600, 700, 800])
        self.output('check', job, codes=(1,))

    def test_shards_from_two_folders_merge(self):
        self.describe('{at: {trace: spot.csv, column: time_s}, kill: taskmanager}')
        (self.folder / 'jobs').mkdir()
        self.write('jobs/derived.yaml', '{version: 1, name: derived, base: ../history/job.yaml}')
        self.write('sweep.yaml', '{version: 1, name: s, scenario: jobs/derived.yaml, '
                   'failure: crash, axes: [{path: min-pause, values: [5 s, 3 min]}], '
                   'replications: 4}')
        shutil.copytree(self.folder, self.folder / 'copy')
        self.output('sweep', 'sweep.yaml', '--db', 'whole.db')
        self.output('sweep', 'sweep.yaml', '--shard', '1/2', '--db', '1.db')
        self.folder /= 'copy'
        self.output('sweep', 'sweep.yaml', '--shard', '2/2', '--db', '../2.db')
        self.folder = self.folder.parent
        self.output('merge', 'all.db', '1.db', '2.db')
        self.assertEqual(self.output('sweep', '--hash', 'all.db'),
                         self.output('sweep', '--hash', 'whole.db'))
        self.assertNotIn(self.folder.name.encode(), (self.folder / 'all.db').read_bytes())

    def test_a_sweep_does_not_tune_to_recorded_moments(self):
        for trigger in 'at: {trace: spot.csv, column: time_s}', 'every: {values: [7 min, 1 h]}':
            job = self.describe(f'{{{trigger}, kill: jobmanager}}')
            self.write('sweep.yaml', f'{{version: 1, name: s, scenario: {job}, replications: 10, '
                       'axes: [{path: min-pause, values: [5 s, 3 min]}]}')
            database = f'{trigger[:2]}.db'
            self.assertIn('at the same times', self.recoup('sweep', 'sweep.yaml', '--db', database))
            self.assertEqual(self.sql(database, 'SELECT sum(is_recommended) FROM v_setting'),
                             [(0,)])

    def test_a_sweep_with_random_crashes_keeps_the_history_and_tunes(self):
        job = self.describe('{at: {trace: spot.csv, column: time_s}, kill: taskmanager}')
        self.output('sweep', job, '--vary', 'min-pause=5s', '--runs', 10, '--db', 'vary.db')
        self.assertEqual(self.sql('vary.db', 'SELECT max(injections) FROM fault'), [(4,)])
        self.assertEqual(self.sql('vary.db', 'SELECT sum(is_recommended) FROM v_setting'), [(1,)])


if __name__ == '__main__':
    workspace.main()
