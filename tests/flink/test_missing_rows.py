# SPDX-License-Identifier: GPL-3.0-or-later
"""Recoveries that lose rows or state: the model, `import` and `postmortem` against real Flink."""
import json
import pathlib
import shutil
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / 'tests' / 'commands' / 'advise'), str(ROOT / 'tests' / 'records')]

from records import CASES, recorded  # noqa: E402
from support import RECOVERY, Case, unwrapped  # noqa: E402

AUTO = 'config.execution.batch.adaptive.auto-parallelism'
NO_RECOVERY = f'config.{RECOVERY}=false'
RIGHT = ('finished', None)
ROWS = ROOT / 'validation' / 'flink' / 'rows'


class Features(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(CASES / 'features', self.user.folder, dirs_exist_ok=True)

    def simulate(self, job, *changes):
        options = [each if each.startswith('--') else f'--set={each}' for each in changes]
        return self.user.json('run', f'{job}.yaml', '--config=fixed.yaml', *options)

    def ending(self, job, *changes):
        found = self.simulate(job, *changes)['job']
        return found['outcome'], found['cause'] and found['cause']['name']


class ForwardEdge(Features):
    LOST = ('wrong-output', 'FORWARD-EDGE')

    def test_writers_below_the_maximum_lose_rows(self):
        self.assertEqual(self.ending('forward'), self.LOST)
        self.assertEqual(self.ending('forward', 'job.stages.commit.commits=false'), self.LOST)

    def test_the_only_input_of_a_forward_stage_is_its_forward_edge(self):
        stage = 'job.stages.commit.commits=false', 'job.stages.commit.forward=true'
        for inputs, ending in (('[write]', self.LOST), ('[{from: write}]', self.LOST),
                               ('[{from: write, exchange: all-to-all}]', RIGHT)):
            self.assertEqual(self.ending('forward', *stage, f'job.stages.commit.inputs={inputs}'),
                             ending, inputs)
        done = self.user.run('run', 'forward.yaml', *(f'--set={each}' for each in stage),
                             '--set=job.stages.commit.inputs=[write, read]', codes=(2,))
        self.assertIn('none of its inputs is pointwise', unwrapped(done.stderr))

    def test_the_controls_keep_all_rows(self):
        for change in (NO_RECOVERY, f'{AUTO}.enabled=false', f'{AUTO}.max-parallelism=4',
                       'job.stages.commit.max-parallelism=4', 'profile=flink-2.0',
                       'profile=flink-2.3', 'profile=hardened', 'faults.0.at=2 min'):
            with self.subTest(change):
                self.assertEqual(self.ending('forward', change), RIGHT)

    def test_as_many_subpartitions_as_writers_keep_all_rows(self):
        for maximum, ending in ((12, self.LOST), (13, RIGHT), (16, RIGHT), (17, self.LOST)):
            self.assertEqual(self.ending('forward', f'{AUTO}.max-parallelism={maximum}'), ending)

    def test_finished_producers_fail_the_recovery_only_if_they_are_needed(self):
        self.user.write('forward.yaml', self.user.read('forward.yaml').replace(
            'commits: true, duration: 1 s', 'duration: 5 min').replace(
            'cluster:', '    - {name: last, parallelism: 1, duration: 5 min, '
                        'inputs: [{from: commit}]}\ncluster:'))
        self.assertEqual(self.simulate('forward', 'faults.0.at=17 min')['job']['tasks_rerun'], 12)
        self.assertEqual(self.ending('forward', 'faults.0.at=17 min'), self.LOST)
        self.assertEqual(self.ending('forward', 'faults.0.at=22 min'), RIGHT)

    def test_a_recording_at_the_maximum_is_still_an_error(self):
        for name in ('stream-keyed', 'stream-keyed-at-maximum'):
            self.user.run('import', recorded('shapes') / f'archives/{name}-1.20.json',
                          '-o', f'{name}.yaml')
            done = self.user.run('lint', '--strict', f'{name}.yaml', codes=(1,))
            self.assertIn('error FORWARD-EDGE', done.stderr)

    def test_a_file_sink_in_one_stage_is_an_error_too(self):
        done = self.user.run('lint', 'write.yaml', '--set=config-file=fixed.yaml',
                             '--set=job.stages.write.parallelism=auto',
                             '--set=job.stages.write.inputs.0.exchange=all-to-all',
                             '--set=job.stages.write.sink=filesystem', codes=(1,))
        self.assertIn('error FORWARD-EDGE', done.stderr)

    def test_a_configuration_alone_changes_no_exit_code(self):
        self.assertEqual(self.user.lint('fixed.yaml')['FORWARD-EDGE']['severity'], 'note')
        self.user.run('lint', '--strict', '--config=fixed.yaml')
        self.user.write('version.yaml', 'flinkVersion: v2_0\n')
        self.assertNotIn('FORWARD-EDGE', self.user.lint('fixed.yaml', 'version.yaml'))


class Sinks(Features):
    def test_a_second_publication_deletes_recovered_files(self):
        for way in ('--overlay=overwrite.sql', 'job.overwrite=true'):
            for profile in ('flink-1.20', 'flink-2.3'):
                self.assertEqual(self.ending('publish', way, f'profile={profile}'),
                                 ('wrong-output', 'OVERWRITE'))

    def test_the_target_of_an_overwrite_is_found_in_its_own_catalog(self):
        for catalog, is_published in (('hive', True), ('paimon', False)):
            self.user.write('a.sql', f"CREATE CATALOG dw WITH ('type' = '{catalog}');"
                                     "CREATE TABLE t (a INT) WITH ('connector' = 'kafka');"
                                     'INSERT OVERWRITE dw.db.t SELECT * FROM t;')
            self.assertEqual('OVERWRITE' in self.user.lint('fixed.yaml', 'a.sql'), is_published)
        self.user.write('a.sql', self.user.read('a.sql').partition(';')[2])
        self.assertIn('OVERWRITE', self.user.lint('fixed.yaml', 'a.sql'))

    def test_an_overwrite_without_such_a_sink_is_not_ignored_silently(self):
        for way, warning in (('--overlay=overwrite.sql', 'its missing rows (OVERWRITE)'),
                             ('--set=job.overwrite=true', 'OVERWRITE is not checked')):
            for job, warns in (('forward.yaml', True), ('publish.yaml', False)):
                done = self.user.run('run', job, '--config=fixed.yaml', way, codes=(0, 1))
                self.assertEqual(warning in done.stderr, warns)

    def test_a_shorter_snapshot_pause_loses_more(self):
        missing = [self.simulate('publish', 'job.overwrite=true',
                                 f'min-pause={pause}')['job']['splits_missing']
                   for pause in ('3min', '0s')]
        self.assertEqual(missing, [1, 3])

    def test_the_controls_of_a_publication_keep_all_rows(self):
        self.user.write('into.sql', self.user.read('overwrite.sql').replace('OVERWRITE', 'INTO'))
        for change in ('min-pause=0s', 'min-pause=10s', NO_RECOVERY):
            self.assertEqual(self.ending('publish', '--overlay=into.sql', change), RIGHT)
        for change in (NO_RECOVERY, 'faults.0.at=9 min'):
            self.assertEqual(self.ending('publish', '--overlay=overwrite.sql', change), RIGHT)

    def test_an_output_format_loses_the_rows_of_recovered_writers(self):
        sink = 'job.stages.write.sink=output-format'
        self.assertEqual(self.ending('write', sink), ('wrong-output', 'OUTPUT-FORMAT'))
        for change in (NO_RECOVERY, 'faults.0.at=3 min'):
            self.assertEqual(self.ending('write', sink, change), RIGHT)


class Sources(Features):
    def test_a_recovered_scan_reads_the_whole_table(self):
        def minutes(*changes):
            return round(self.simulate('pruned', *changes)['job']['makespan_ns'] / 60e9)

        tenth = 'job.stages.sales.source.filter-keeps=10%'
        self.assertEqual((minutes(), minutes(tenth), minutes(tenth, NO_RECOVERY)), (16, 106, 16))

    def test_costs_without_the_share_are_lower_bounds(self):
        self.user.run('import', recorded('shapes') / 'archives/pruning-1.20.json', '-o', 'a.yaml')
        known = '--set=job.stages.source-2.source.filter-keeps=10%'
        for options, is_bound in (((), True), ((known,), False)):
            screen = self.user.run('run', 'a.yaml', '--set=storage=posix', *options).stdout
            self.assertEqual('are lower bounds' in unwrapped(screen), is_bound)

    def test_a_hybrid_source_restarts_the_job(self):
        self.assertEqual(self.simulate('hybrid')['job']['tasks_rerun'], 1)
        self.assertEqual(self.ending('hybrid', 'config.restart-strategy.type=none'),
                         ('failed', 'HYBRID-SOURCE'))
        self.assertEqual(self.simulate('hybrid', 'faults.0.at=750 s')['job']['tasks_rerun'], 0)

    def test_speculative_execution_lets_a_hybrid_shuffle_recover(self):
        hybrid = 'config.execution.batch-shuffle-mode=ALL_EXCHANGES_HYBRID_FULL'
        self.assertEqual(self.ending('write', hybrid), ('hung', 'SHUFFLE'))
        self.assertEqual(
            self.ending('write', hybrid, 'config.execution.batch.speculative.enabled=true'), RIGHT)


class Postmortem(Case):
    def report(self, name):
        logs = sorted(recorded('shapes').glob(f'logs/{name}-?.log'))
        return self.user.run('postmortem', *logs, codes=(0, 1)).stdout

    def test_the_report_starts_with_wrong_output(self):
        for name, rule in (('forward-no-rows', 'FORWARD-EDGE'), ('publish', 'OVERWRITE'),
                           ('forward-committer-fails', 'FORWARD-EDGE'), ('two-crashes', 'TWICE')):
            self.assertRegex(self.report(name), rf'^The output may be wrong \({rule}\)')

    def test_an_ordinary_recovery_has_no_such_warning(self):
        for name in ('forward-at-maximum', 'hybrid-source', 'pruning'):
            self.assertRegex(self.report(name), r'^Job \S+ FINISHED')

    def test_the_causes_of_reruns(self):
        self.assertIn('HYBRID-SOURCE', self.report('hybrid-source'))
        self.assertNotIn('REG-TWICE', self.report('pruning'))
        self.assertNotIn('min-pause', self.report('publish'))


class PublishedRuns(Case):
    def test_the_table_has_every_run(self):
        arms = {}
        for run in map(json.loads, (ROWS / 'runs.jsonl').read_text().splitlines()):
            arms.setdefault((run['job'], run['setting']), []).append(run)
        page = (ROWS / 'README.md').read_text()
        for (job, setting), runs in arms.items():
            cells = [f'`{job}`', setting,
                     ', '.join(f'{run["missing"]}{"" if run["state"] == "FINISHED" else "†"}'
                               for run in runs), ', '.join(str(run['extra']) for run in runs)]
            self.assertIn(f'| {" | ".join(cells)} |', page)

    def test_the_later_releases_kept_all_rows(self):
        runs = list(map(json.loads, (ROWS / 'releases.jsonl').read_text().splitlines()))
        self.assertEqual({(run['flink'], run['state'], run['missing'], run['extra'],
                           run['recovery_failed']) for run in runs},
                         {(flink, 'FINISHED', 0, 0, False) for flink in ('1.20.6', '2.4.0')})
        self.assertIn(f'All {len(runs)} runs', (ROWS / 'README.md').read_text())

    def test_the_fix_that_ran_is_still_the_one_that_lint_accepts(self):
        for job in ('copy', 'distinct', 'merge'):
            for config, loses_rows in (('config', True), (f'{job}-advised', False)):
                done = self.user.run('lint', ROWS / f'{job}.yaml', '--set=storage=posix',
                                     f'--set=config-file={ROWS}/{config}.yaml', codes=(0, 1))
                self.assertEqual('error FORWARD-EDGE' in done.stderr, loses_rows)


if __name__ == '__main__':
    unittest.main(verbosity=2)
