# SPDX-License-Identifier: GPL-3.0-or-later
"""Replays real recoveries. With RECOUP_UPDATE=1, it rewrites their published tables."""
import os
import pathlib
import re
import shutil
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / folder) for folder in (
    'validation/flink', 'validation/flink/recoveries', 'tests/commands/advise', 'tests/records')]

import page  # noqa: E402
import scoring  # noqa: E402
import tables  # noqa: E402
from records import CASES, recorded  # noqa: E402
from support import RECOVERY, Case  # noqa: E402

RECOUP = pathlib.Path(os.environ['RECOUP'])
FILES = sorted(scoring.HERE.glob('records/*.jsonl.gz'))
ACCEPTED = {name: text for entry in tables.accepted_differences()
            for name, text in entry['runs'].items()}


class Records(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.sets = {name: [] for name in tables.SETS}
        cls.controls = {name: [] for name in tables.CONTROLS}
        for path in FILES:
            name, records = path.name.partition('-')[0], scoring.load(path)
            cls.sets[name] += scoring.score_all(RECOUP, records)
            cls.controls[name if name in cls.controls else 'other'] += scoring.score_all(
                RECOUP, scoring.controls_of(records))
        cls.scores = [one for scores in cls.sets.values() for one in scores]

    def test_only_the_accepted_differences_remain(self):
        scores = self.scores + [one for group in self.controls.values() for one in group]
        self.assertEqual(len({one.name for one in scores}), len(scores))
        self.assertEqual({one.name: one.difference() for one in scores if one.difference()},
                         ACCEPTED)

    def test_every_bad_outcome_has_a_name(self):
        self.assertEqual([one.name for one in self.scores if tables.verdict(one) == 'unexplained'],
                         [])

    def check_page(self, path, **blocks):
        text = page.fill(path.read_text(encoding='utf-8'), **blocks)
        if os.environ.get('RECOUP_UPDATE') == '1':
            path.write_text(text, encoding='utf-8')
        self.assertEqual(path.read_text(encoding='utf-8'), text, 'run scripts/test --update')

    def test_the_page_of_the_records_has_these_figures(self):
        self.check_page(scoring.HERE / 'README.md',
                        recoveries=tables.agreement(self.sets, self.controls),
                        features=tables.features(self.scores))

    def test_the_records_stay_small(self):
        self.assertLess(sum(path.stat().st_size for path in FILES), 1_000_000)


@unittest.skipUnless(shutil.which('patch'), 'patch is not installed')
class PlantedBugs(unittest.TestCase):
    def test_each_changes_a_replay(self):
        records = scoring.load(scoring.HERE / 'records' / 'search-1.20.5.jsonl.gz')
        for name in ('no-forward-rule', 'ignores-first-partition'):
            scores = scoring.score_all(RECOUP.parent / 'tests' / f'recoup_{name}', records)
            self.assertTrue(any(one.difference() and one.name not in ACCEPTED for one in scores),
                            name)


class Rules(Case):
    """What the records have shown, in its smallest form."""

    def setUp(self):
        super().setUp()
        shutil.copy(CASES / 'features' / 'fixed.yaml', self.user.folder)

    def job(self, *changes):
        return self.user.json('run', 'job.yaml', '--config=fixed.yaml',
                              *(f'--set={change}' for change in changes))['job']

    def imported(self, folder, name):
        self.user.run('import', recorded(folder) / f'archives/{name}.json', '-o', f'{name}.yaml')
        return self.user.read(f'{name}.yaml')

    def test_a_separate_output_is_released_with_its_own_reader(self):
        # fast[0] finishes after the last snapshot, so it runs again and needs its input.
        job = ('job.stages=[{name: scan, parallelism: 2, duration: 10 s}, '
               '{name: fast, parallelism: 2, duration: {values: [10 s, 5 min]}, '
               'inputs: [{from: scan, exchange: pointwise}]}, '
               '{name: slow, parallelism: 2, duration: 5 min, '
               'inputs: [{from: scan, exchange: pointwise}]}]', 'faults.0.at=1 min')
        keeps = 'config.jobmanager.partition.release-during-job-execution=false'
        separate = 'job.stages.slow.inputs.0.output=1'
        for changes, reruns in (((), 1), ((separate,), 2), ((separate, keeps), 1),
                                (('job.stages.scan.separate-outputs=true',), 2)):
            self.assertEqual(self.job(*job, *changes)['tasks_rerun'], reruns, changes)
        # The recovery finds the loss itself, also if it has to reset that reader first.
        restarted = self.job(*job, separate, 'min-pause=0s', 'config.restart-strategy.type=none',
                             'job.stages.fast.coordinator={batch-snapshot: false}')
        self.assertEqual((restarted['outcome'], restarted['tasks_rerun']), ('finished', 2))

    def test_import_finds_outputs_that_only_some_consumers_share(self):
        scenario = self.imported('shapes', 'q23-1.20')
        # Two joins get the table customer as a broadcast, and two read it pointwise.
        name = re.search(r'(\S+) +# vertex 6cdc', scenario)[1]
        self.assertEqual(sorted(re.findall(rf'from: {name}, exchange: (.*)}}', scenario)),
                         2 * ['all-to-all, output: 1'] + 2 * ['pointwise'])

    def test_import_keeps_both_inputs_from_one_producer(self):
        self.assertIn('exchange: all-to-all, also-pointwise: true}',
                      self.imported('features', 'g232'))

    def test_a_rerun_can_have_its_own_duration(self):
        shorter = self.job('job.stages.sum.rerun-duration=1 min')
        self.assertEqual(round((self.job()['makespan_ns'] - shorter['makespan_ns']) / 1e9), 240)
        self.user.run('run', 'job.yaml', '--set=job.stages.scan.rerun-duration=1 min',
                      '--set=job.stages.scan.source={connector: filesystem, splits: 9}', codes=(2,))

    def test_only_the_default_sink_of_iceberg_appends_twice(self):
        for sink, more, outcome in (
                ('iceberg-append', (), 'wrong-output'),
                ('iceberg-append', (f'config.{RECOVERY}=false',), 'wrong-output'),
                ('iceberg-append', ('job.overwrite=true',), 'wrong-output'),  # of another sink
                ('iceberg-overwrite', (), 'finished'), ('iceberg', (), 'finished')):
            self.assertEqual(self.job(f'job.stages.sum.sink={sink}', *more)['outcome'], outcome)
        self.assertIn('sink: iceberg-append', self.imported('features', 'iceberg-append'))

    def test_postmortem_reports_a_second_append(self):
        for name, is_wrong in (('iceberg-commit', True), ('iceberg-write', False)):
            logs = sorted(recorded('features').glob(f'logs/{name}-?.log'))
            report = self.user.run('postmortem', *logs, codes=(0, 1)).stdout
            self.assertIn('1 JobManager failover', report)
            self.assertEqual(report.startswith('The output may be wrong (SINK-TWICE)'), is_wrong)

    def test_a_job_with_a_cache_gets_no_job_recovery(self):
        self.assertIn('caches-result: true', self.imported('features', 'cache-write'))
        job = ('job.yaml', '--config=fixed.yaml', '--set=job.caches-result=true')
        self.assertIn('CACHE-HANG', self.user.run('run', *job).stderr)
        for _ in ('disables it', 'leaves it disabled'):
            self.user.run('advise', *job, '--write', '--no-tune', '--runs=4', codes=(0, 1))
            self.assertIn(f'{RECOVERY}: false', self.user.read('fixed.yaml'))


if __name__ == '__main__':
    unittest.main(verbosity=2)
