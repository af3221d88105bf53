#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`bless` does not replace the baseline of another scenario.

    test_baseline_owner.py RECOUP
"""
import pathlib
import re
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / 'cli'))

from workspace import Workspace, main  # noqa: E402 - found through the line above

JOB = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 2}
job: {stages: [{name: a, parallelism: 4, duration: 1 min}]}
"""
SLOW = JOB.replace('workers: 2', 'workers: 1')
RELEASES = pathlib.Path(__file__).resolve().parents[2] / 'compatibility'


class Owner(Workspace):
    def setUp(self):
        super().setUp()
        (self.folder / 'ci').mkdir()
        self.write('ci/job.yaml', JOB)
        self.write('ci/copy.yaml', SLOW)
        self.bless('ci/job.yaml')

    def bless(self, *words, code=0):
        return self.recoup('bless', *words, '--why', 'A test.', codes=(code,))

    def test_a_copy_is_rejected(self):
        for words in (), ('--runs', 2), ('--baselines', 'apart'):
            self.write('ci/job.yaml', JOB)
            self.bless('ci/job.yaml', *words)
            self.assertIn('belongs to ci/job.yaml', self.bless('ci/copy.yaml', *words, code=1))
            self.bless(self.folder / 'ci/copy.yaml', '--dry-run', *words, code=1)
            self.write('ci/job.yaml', SLOW)
            self.recoup('check', 'ci/job.yaml', '--strict', *words, codes=(1,))

    def test_check_names_the_owner_from_any_folder(self):
        self.folder /= 'ci'
        one, = self.json('check', 'copy.yaml', codes=(1,))['scenarios']
        self.assertEqual(one['baseline_owner'], 'job.yaml')
        self.assertIn('the baseline belongs to job.yaml', one['details'])
        self.assertNotIn('bless copy.yaml', one['details'])

    def test_an_owner_with_an_error_keeps_its_baseline(self):
        self.write('ci/job.yaml', JOB + 'faults: [')
        self.bless('ci/copy.yaml', code=1)

    def test_a_moved_scenario_takes_its_baseline(self):
        (self.folder / 'ci/job.yaml').rename(self.folder / 'ci/moved.yaml')
        self.assertRegex(self.recoup('check', 'ci/moved.yaml', '--strict'), ' 1 passed, 0 failed')
        self.assertRegex(self.bless('ci/moved.yaml'), r'in place of \S*job.yaml')
        self.bless('ci/copy.yaml', code=1)

    def test_a_new_name_frees_the_baseline(self):
        self.write('ci/job.yaml', JOB.replace('name: job', 'name: other'))
        self.bless('ci/copy.yaml')

    def test_links_are_the_same_scenario(self):
        (self.folder / 'linked').symlink_to('ci')
        (self.folder / 'ci/link.yaml').symlink_to('job.yaml')
        for path in 'linked/job.yaml', 'ci/link.yaml', 'ci/job.yaml':
            self.bless(path)
            self.bless('linked/copy.yaml', code=1)

    def test_a_link_does_not_become_the_owner(self):
        (self.folder / 'ci/link.yaml').symlink_to('job.yaml')
        self.bless('ci/link.yaml', '--runs', 2)
        (self.folder / 'ci/link.yaml').unlink()
        self.assertIn('belongs to ci/job.yaml', self.bless('ci/copy.yaml', code=1))

    def test_a_copied_folder_has_its_own_owner(self):
        shutil.copytree(self.folder / 'ci', self.folder / 'other')
        self.assertIn('belongs to other/job.yaml', self.bless('other/copy.yaml', code=1))
        self.bless('other/job.yaml', '--runs', 2)

    def test_a_copied_baseline_that_points_back_is_free(self):
        shutil.copytree(self.folder / 'ci', self.folder / 'other')
        baseline = self.folder / 'other/baselines/job.yaml'
        baseline.write_text(baseline.read_text().replace('../job.yaml', '../../ci/job.yaml'))
        self.bless('other/job.yaml')

    def test_the_baselines_of_all_releases(self):
        baselines = sorted(RELEASES.glob('release-*/baselines/guarded.yaml'))
        self.assertTrue(baselines)
        for name in 'guarded', 'copy':
            self.write(f'ci/{name}.yaml', JOB.replace('name: job', 'name: guarded'))
        for baseline in baselines:
            with self.subTest(baseline=baseline):
                text, n_paths = re.subn(r'\.\./\S*\.yaml', '../guarded.yaml', baseline.read_text())
                self.write('ci/baselines/guarded.yaml', text)
                self.bless('ci/copy.yaml', '--dry-run', code=1 if n_paths else 0)
                self.bless('ci/guarded.yaml')
                self.bless('ci/copy.yaml', code=1)


if __name__ == '__main__':
    main()
