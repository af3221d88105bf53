# SPDX-License-Identifier: GPL-3.0-or-later
"""Sweeps and baselines after a change of Recoup's own code, and sweeps of its policies."""
import os
import pathlib
import re
import shutil
import subprocess
from unittest import mock

import workspace

ROOT = pathlib.Path(__file__).resolve().parents[2]
OTHER = '0123456789012345'
JOB = '''version: 1
name: %s
profile: hardened
config: {execution.batch.job-recovery.enabled: true}
job: {stages: [{name: map, parallelism: 24, duration: {lognormal: {median: 20 s, sigma: 0.3}}}]}
cluster: {workers: 2, slots: 2}
faults: [{at: 50%%, kill: jobmanager}]
'''
SWEEP = '''version: 1
name: s
scenario: job.yaml
replications: 6
axes: [{path: %s, values: [%s]}]
'''


class Case(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB % 'job')
        self.write('s.yaml', SWEEP % ('flush-interval', '1 s, 1 min'))
        self.digest = re.search(r'source-digest ([0-9a-f]{16})$', self.recoup('--version'))[1]

    def other_build(self, *words, **options):
        """Runs a copy of the program that differs only in its digest."""
        copy = self.folder / 'other'
        if not copy.exists():
            program = pathlib.Path(workspace.RECOUP).read_bytes()
            copy.write_bytes(program.replace(self.digest.encode(), OTHER.encode()))
            copy.chmod(0o755)
        with mock.patch.object(workspace, 'RECOUP', str(copy)):
            return self.recoup(*words, **options)

    def edit(self, name, pattern, replacement):
        text, count = re.subn(pattern, replacement, (self.folder / name).read_text())
        self.assertGreater(count, 0, pattern)
        self.write(name, text)


class Digest(Case):
    def compute(self):
        subprocess.run([os.environ.get('CMAKE', 'cmake'), f'-DSOURCE={self.folder}', '-DOUT=d.c',
                        '-P', ROOT / 'cmake/RecoupDigest.cmake'], cwd=self.folder, check=True)
        return re.search(r'= "(\w+)"', (self.folder / 'd.c').read_text())[1]

    def test_only_the_simulated_sources_count(self):
        for name in ('recovery', 'sim', 'models', 'program'):
            shutil.copytree(ROOT / name, self.folder / name)
        self.assertEqual(self.compute(), self.digest)
        os.utime(self.folder / 'd.c', (1, 1))
        self.edit('recovery/job.c', '\n', '\r\n')
        for name in ('recovery/._job.c', 'recovery/host/files.c',
                     'program/experiment/run/report.c'):
            self.write(name, 'x')
        self.assertEqual(self.compute(), self.digest)
        self.assertEqual((self.folder / 'd.c').stat().st_mtime, 1)
        seen = {self.digest}
        for name in ('recovery/log/writer/timer.c', 'models/new.h', 'program/experiment/trunk.c'):
            self.write(name, 'x')
            seen.add(self.compute())
        self.assertEqual(len(seen), 4)


class Databases(Case):
    def test_another_build_does_not_extend_a_sweep(self):
        words = ('sweep', 'job.yaml', '--runs', 4, '--vary')
        self.other_build(*words, 'flush-interval=1s,2s')
        before = self.recoup('sweep', '--hash', 'job.db')
        for more in ((), ('--dry-run',)):
            self.recoup(*words, 'flush-interval=1s,2s,5s', '--db', 'job.db', *more, codes=(2,))
            self.assertRegex(self.errors, f'{OTHER}, but .* {self.digest}')
        self.recoup(*words, 'flush-interval=1s,2s')
        self.assertIn('new results are in job-2.db', self.errors)
        for name, digest in (('job.db', OTHER), ('job-2.db', self.digest)):
            self.assertEqual(self.recoup('sweep', '--hash', name), before)
            for table in ('v_run', 'sweep', 'build'):
                self.assertEqual(self.sql(name, f'SELECT source_digest FROM {table} GROUP BY 1'),
                                 [(digest,)])
            for command in (('recommend', name), ('report', name, '--format', 'md')):
                text = self.recoup(*command) + self.errors
                self.assertEqual('another source digest' in text, digest == OTHER, command)

    def test_shards_of_two_builds_do_not_merge(self):
        self.recoup('sweep', 's.yaml', '--shard', '1/2', '--db', 'a.db')
        self.other_build('sweep', 's.yaml', '--shard', '2/2', '--db', 'b.db')
        self.recoup('merge', 'all.db', 'a.db', 'b.db', codes=(2,))
        self.assertIn(f'source digests {self.digest} and {OTHER}', self.errors)
        self.sql('a.db', 'UPDATE sweep SET source_digest = NULL')
        self.recoup('merge', 'new.db', 'a.db', 'b.db')
        self.recoup('sweep', 's.yaml', '--db', 'new.db', codes=(2,))

    def test_a_sweep_without_a_digest_takes_the_next_one(self):
        self.recoup('sweep', 's.yaml', '--db', 'a.db')
        self.sql('a.db', 'UPDATE sweep SET source_digest = NULL')
        self.other_build('sweep', 's.yaml', '--db', 'a.db')
        self.recoup('sweep', 's.yaml', '--db', 'a.db', codes=(2,))

    def test_single_runs_of_two_builds_are_refused(self):
        self.other_build('run', 'job.yaml', '--runs', 2, '--db', 'a.db')
        self.assertNotIn('digest', self.errors)
        for more in (('--seed', 77), ('--runs', 4)):
            self.recoup('run', 'job.yaml', '--db', 'a.db', *more, codes=(2,))
            self.assertIn('another source digest', self.errors)
        self.assertEqual(self.sql('a.db', 'SELECT count(*) FROM run'), [(2,)])


class Baselines(Case):
    PATH = 'baselines/job.yaml'

    def set_value(self, path, metric, change):
        self.edit(path, rf'(?<= {metric}: {{values: \[)\d+', lambda old: str(change(int(old[0]))))

    def test_a_new_digest_alone_changes_nothing(self):
        for more in (('--seed', 1), ('--runs', 2)):
            self.other_build('bless', 'job.yaml', '--why', 'old', *more)
            before = (self.folder / self.PATH).read_text()
            self.assertIn(OTHER, before)
            self.assertNotIn('digest', self.recoup('check', 'job.yaml', '--strict'))
            self.recoup('bless', 'job.yaml', '--why', 'new')
            self.assertEqual((self.folder / self.PATH).read_text(), before)

    def test_a_new_digest_excuses_nothing(self):
        self.other_build('bless', 'job.yaml', '--seed', 1, '--why', 'old')
        self.set_value(self.PATH, 'makespan', lambda old: old + 1)
        self.assertIn('another source digest', self.recoup('check', 'job.yaml', codes=(1,)))

    def check_more_appends(self, code):
        self.edit(self.PATH, r'model: \d+', 'model: 8')
        self.set_value(self.PATH, 'io-requests-append', lambda old: old // 2)
        return self.recoup('check', 'job.yaml', codes=(code,))

    def test_requests_are_gated(self):
        self.recoup('bless', 'job.yaml', '--seed', 1, '--why', 'first')
        self.check_more_appends(1)
        self.edit(self.PATH, '(requests.*gate: )true', r'\1false')
        self.recoup('bless', 'job.yaml', '--why', 'keeps the edit')
        self.check_more_appends(0)
        self.edit(self.PATH, 'source-digest: .*\n', '')
        self.check_more_appends(1)  # such a file is older than the gate
        self.recoup('bless', 'job.yaml', '--why', 'upgrade')
        self.check_more_appends(1)

    def test_many_changes_start_with_a_summary(self):
        for i in range(5):
            self.write(f'j{i}.yaml', JOB % f'j{i}')
        self.recoup('bless', '.', '--seed', 1, '--why', 'first')
        for i, factor in enumerate((2, 0.8, 0.5, 0.25, 0.4)):
            self.assertNotIn('Metric', self.recoup('check', '.', codes=(0, 1)))
            self.set_value(f'baselines/j{i}.yaml', 'lost-work', lambda old, f=factor: int(old * f))
        self.set_value('baselines/j1.yaml', 'attempts', lambda old: 0)
        self.set_value('baselines/j1.yaml', 'makespan', lambda old: old + 1)
        summary = ('5 scenarios differ from their baselines. Changes beyond the tolerance: '
                   'Metric Rose Fell Median Largest Largest in '
                   'lost-work 4 1 +100.0% +300.0% j3 attempts 1 0 from 0 from 0 j1 ')
        self.assertEqual(self.recoup('check', '.', codes=(1,)).split('FAIL')[0], summary)
        markdown = self.recoup('check', '.', '--format', 'md', codes=(1,))
        self.assertIn(summary, re.sub(r'(\|[-:]* ?)+', '', markdown))
        self.assertEqual(self.json('check', '.', codes=(1,))['failed'], 5)


class Policies(Case):
    def test_the_current_value_is_added_and_kept(self):
        self.recoup('sweep', 'job.yaml', '--runs', 10, '--vary', 'recoup.snapshot.timeout=1h,2h')
        self.assertEqual(self.json('recommend', 'job.db')['recommended'],
                         self.json('recommend', 'job.db')['fixed']['point'])
        self.assertEqual(self.sql('job.db', 'SELECT count(DISTINCT timeout_s),'
                                  ' sum(is_current) FROM v_setting'), [(3, 1)])

    def test_a_file_without_the_current_value_recommends_nothing(self):
        self.write('tie.yaml', SWEEP % ('recoup.snapshot.timeout', '1 h, 2 h'))
        self.recoup('sweep', 'tie.yaml', '--failure', 'crash')
        self.assertEqual(self.json('recommend', 'tie.db')['status'], 'none')
        self.assertEqual(self.sql('tie.db', 'SELECT sum(is_recommended) FROM v_setting'), [(0,)])


if __name__ == '__main__':
    workspace.main()
