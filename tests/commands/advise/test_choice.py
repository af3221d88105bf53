#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default sweep of long jobs: its choice of the pause."""
import pathlib
import sys
import tempfile
import unittest

from user import User

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / 'bench'))
sys.path.append(str(ROOT / 'tests' / 'records'))

from generated_jobs import generate_job  # noqa: E402 - found through the lines above
from records import recorded  # noqa: E402


class Choice(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)

    def test_all_rows_have_the_same_runs(self):
        self.user.write('job.yaml', generate_job(116))
        self.user.run('sweep', 'job.yaml')
        result = self.user.json('recommend', 'job.db')
        pause = result['balanced']['values']['min-pause']
        self.assertIn(pause, ('20 s', '30 s'))
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT runs FROM v_setting'), [(40,)])
        self.assertIn(f'min-pause: "{pause}"', self.user.run('advise', 'job.yaml').stdout)

    def test_an_unfinished_step_recommends_nothing(self):
        self.user.write('job.yaml', generate_job(116, waves_max=3, slots_max=12))
        self.user.run('sweep', 'job.yaml', '--runs', '10')
        whole = self.user.run('sweep', '--hash', 'job.db').stdout
        for table in 'lost_work', 'failover', 'finding', 'execution':
            self.user.sql('job.db', f'DELETE FROM {table} WHERE run_id IN'
                          ' (SELECT id FROM run WHERE replication >= 5)')
        self.user.sql('job.db', 'DELETE FROM run WHERE replication >= 5')
        self.user.sql('job.db', "UPDATE plan SET state = 'planned' WHERE replication >= 5")
        self.user.run('recommend', 'job.db', codes=(4,))
        self.user.run('sweep', 'job.yaml', '--runs', '10')
        self.assertEqual(self.user.run('sweep', '--hash', 'job.db').stdout, whole)

    def test_real_archives_are_swept_and_get_no_more_wrong_output(self):
        runs = recorded('sql')
        archives = sorted([*runs.glob('**/job.json.gz'), *runs.glob('**/archive.json.gz')])
        self.assertEqual(len(archives), 11)
        for number, archive in enumerate(archives):
            database = f'{number}.db'
            self.user.run('sweep', archive, '--runs', '20', '--db', database, '--exit-zero')
            result = self.user.json('recommend', database)
            if 'fixed' not in result:
                shares = [result[role]['outcomes']['wrong-output'] / result[role]['runs']
                          for role in ('balanced', 'current')]
                self.assertLessEqual(*shares, archive)


if __name__ == '__main__':
    unittest.main()
