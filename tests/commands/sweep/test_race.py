#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Of a job with a sink, only the values that could win get 200 runs."""
import re
import unittest

from small_jobs import JOB, SINK_JOB, Case

VARY = ('job.yaml', '--vary=min-pause=0s,1s,1min,30min')


class Race(Case):
    def setUp(self) -> None:
        super().setUp()
        self.user.write('job.yaml', SINK_JOB.replace('duration: 1 s', 'duration: 20 s'))

    def runs(self) -> dict[float, int]:
        return {each['min_pause_s']: each['runs'] for each in self.query(
            'SELECT min_pause_s, runs FROM v_table WHERE min_pause_s IS NOT NULL')}

    def planned(self, *words: str) -> tuple[int, int]:
        screen = self.user.run('sweep', *words, '--dry-run', '--db=study.db').stdout
        least, most = re.findall(r'Runs: (\d+)(?: to (\d+))? to do', screen)[0]
        return int(least), int(most or least)

    def content(self, name: str) -> str:
        return str(self.user.run('sweep', '--hash', name).stdout)

    def test_it_chooses_as_all_runs_do(self) -> None:
        self.sweep(*VARY, '--runs=200')
        self.assertEqual(set(self.runs().values()), {200})
        best = self.result()['best']
        self.sweep(*VARY)
        self.assertEqual(self.result()['best'], best)
        runs = self.runs()
        self.assertEqual((runs[0], runs[180], runs[1800]), (40, 200, 40))
        self.assertEqual(self.settings()[best]['runs'], 200)

    def test_a_value_with_fewer_wrong_runs_gets_all_runs(self) -> None:
        self.sweep(*VARY)
        wrong = {each['pause']: each['n'] for each in self.query(
            'SELECT "min-pause" / 1e9 AS pause, sum(job_wrong_output) AS n FROM v_run'
            ' WHERE replication < 40 GROUP BY 1')}
        self.assertLess(wrong[1], wrong[180])
        self.assertEqual(self.runs()[1], 200)

    def test_equal_values_have_equal_figures_whatever_their_runs(self) -> None:
        self.sweep('job.yaml', '--vary=buffer-size=2mb')
        rows = self.query('SELECT runs, lost_slot_hours AS lost FROM v_table'
                          ' WHERE NOT is_as_written ORDER BY runs')
        self.assertEqual([each['runs'] for each in rows], [40, 200])
        self.assertAlmostEqual(rows[0]['lost'], rows[1]['lost'])
        answer = self.result('--minimize=lost-work', codes=(0, 1))
        self.assertEqual({answer[key]['runs'] for key in ('current', 'balanced')}, {40})

    def test_equal_values_have_equal_durations_without_a_fault(self) -> None:
        screen = self.sweep('job.yaml', '--vary=execution.batch.speculative.'
                                        'block-slow-node-duration=30min')
        rows = re.findall(r'(?m)^ *\d+ min\b.*? \d+/(\d+) .* ([\d.]+) +[\d.]+$', screen)
        self.assertEqual({runs for runs, _ in rows}, {'40', '200'}, screen)
        self.assertEqual(len({duration for _, duration in rows}), 1, screen)

    def test_the_dry_run_gives_the_least_and_the_most_runs(self) -> None:
        least, most = self.planned(*VARY)
        self.assertEqual(most - least, 4 * 160)
        self.assertEqual(*self.planned(*VARY, '--runs=200'))
        self.sweep(*VARY)
        (made,) = self.query('SELECT (SELECT count(*) FROM run) + count(*) AS n FROM cell_run')
        self.assertIn(made['n'], range(least + 160, most, 160))
        self.assertEqual(self.planned(*VARY), (0, 0))
        self.user.write('job.yaml', JOB)
        (self.user.folder / 'study.db').unlink()
        self.assertEqual(*self.planned(*VARY))

    def test_merged_shards_go_on_with_the_race(self) -> None:
        self.sweep(*VARY, '-j1')
        for shard in 1, 2:
            self.user.run('sweep', *VARY, f'--shard={shard}/2', f'--db={shard}.db')
        self.user.run('merge', 'merged.db', '1.db', '2.db')
        self.assertEqual(self.user.json('recommend', 'merged.db')['reason'], 'incomplete')
        self.user.run('sweep', *VARY, '--db=merged.db', '--exit-zero', '-j2')
        self.assertEqual(self.content('merged.db'), self.content('study.db'))

    def test_runs_completes_a_raced_sweep(self) -> None:
        self.sweep(*VARY)
        self.user.run('sweep', *VARY, '--runs=60', '--db=study.db', '--exit-zero')
        self.assertEqual(set(self.runs().values()), {60, 200})
        self.assertIsNone(self.result()['reason'])


if __name__ == '__main__':
    unittest.main()
