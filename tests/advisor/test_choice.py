#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default sweep of long jobs: its choice of the pause, and what its screen explains."""
import lzma
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

import wording
from user import User

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / 'bench'))
sys.path.append(str(ROOT / 'tests' / 'records'))

from generated_jobs import generate_job  # noqa: E402 - found through the lines above
from records import CASES, recorded  # noqa: E402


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
        self.assertIn(pause, result['equally_good']['min-pause'])
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT runs FROM v_setting'), [(40,)])
        self.assertIn(f'min-pause: "{pause}"', self.user.run('advise', 'job.yaml').stdout)

    def test_rankings_of_an_earlier_close_choice_compare_equal_numbers_of_runs(self):
        stored = ROOT / 'tests' / 'compatibility' / 'release-0.6.0' / 'tuned.db.xz'
        (self.user.folder / 'job.db').write_bytes(lzma.decompress(stored.read_bytes()))
        screen = self.user.run('recommend', 'job.db').stdout
        wording.check('The rows of this earlier sweep differ in their number of runs',
                      wording.sentence(screen, 'Rows differ'))
        page = self.user.run('report', 'job.db', '-o', '-').stdout
        # If the further runs happen to be costly, the points without them only seem better.
        self.user.sql('job.db', 'UPDATE run SET job_lost_work_ns = 9 * job_lost_work_ns'
                      ' WHERE replication >= 10')
        least = self.user.json('recommend', 'job.db', '--minimize', 'lost-work')['best']['axes']
        report = self.user.json('report', 'job.db')
        for axes in least, report['points'][report['best'] - 1]['axes']:
            self.assertEqual(axes['flush-interval'], '1 s')
            self.assertIn(axes['min-pause'], ('0 s', '2 s'))
        self.assertEqual(self.user.sql('job.db', 'SELECT DISTINCT n FROM v_pareto'), [(40,)])
        self.assertIn('count(*) &gt; 20)', page, 'the SQL of the front omits the same points')

    def test_a_pause_of_zero_comes_with_its_reason_and_its_risk(self):
        job = ROOT / 'scenarios' / 'file-sink-commits-twice.yaml'
        screen = self.user.run('advise', job).stdout
        comment = re.search(r'((?:  # .*\n)+).*min-pause: 0 s', screen)[1]
        before, after = re.search(r'JobManager crash +(\d+) -> +(\d+)', screen).groups()
        self.assertLess(int(after), int(before))
        self.assertIn(f'Wrong output in {after} of 40 runs instead of {before} ', comment)
        self.assertIn('ZERO-PAUSE', comment)

    def test_prevented_outcomes_count_the_runs_of_all_pooled_conditions(self):
        self.user.run('sweep', ROOT / 'scenarios' / 'file-sink-commits-twice.yaml', '--runs', '20',
                      '--vary', 'min-pause=0s,3min', '--vary', 'cluster.workers=4,5,6',
                      '--db', 'job.db', '--exit-zero')
        (after, n_runs), (before, _) = self.user.sql(
            'job.db', "SELECT sum(job_outcome = 'wrong-output'), count(*) FROM v_run"
            " WHERE fixes = 'applied' GROUP BY \"min-pause\" ORDER BY 1")
        self.assertIn(f'Wrong output in {after} of {n_runs} runs instead of {before} ',
                      self.user.run('recommend', 'job.db', '--across', 'workers').stdout)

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
        screens = ''
        for number, archive in enumerate(archives):
            database = f'{number}.db'
            screens += self.user.run('sweep', archive, '--runs', '20', '--db', database,
                                     '--verbose').stdout
            result = self.user.json('recommend', database)
            # A current value that stays for lack of evidence is not among the good ones.
            if all(row['verdict'] != 'best-guess' for row in result['rows']):
                self.assertIn(result['balanced']['values']['min-pause'],
                              result['equally_good']['min-pause'], archive)
            if 'fixed' not in result:
                shares = [result[role]['outcomes']['wrong-output'] / result[role]['runs']
                          for role in ('balanced', 'current')]
                self.assertLessEqual(*shares, archive)
        self.assertRegex(screens, r'\n\d+ m?s wrong output ')

    def test_the_screen_of_a_long_job_explains_its_figures(self):
        shutil.copytree(CASES / 'first-use/study', self.user.folder, dirs_exist_ok=True)
        screen = self.user.run('sweep', 'long.yaml', '--runs', '6', '--verbose').stdout
        self.assertIn('source.assignment', screen)
        wording.check('The notes name linked options, and how late the failed runs fail',
                      wording.sentence(screen, 'also sets', 'only after'))
        # The assumption does not depend on the size of the job.
        self.user.write('long.yaml', re.sub(r'(parallelism: \d+)0', r'\1',
                                            self.user.read('long.yaml')))
        advice = self.user.run('advise', 'long.yaml', '--no-tune').stdout
        self.assertIn('source.assignment', advice)
        self.user.write('long.yaml', self.user.read('long.yaml').replace(
            'splits: 8000', 'splits: 8000, assignment: pull'))
        self.assertNotIn('source.assignment', self.user.run(
            'sweep', 'long.yaml', '--vary', 'min-pause=1min', '--runs', '1', '--verbose').stdout)


if __name__ == '__main__':
    unittest.main()
