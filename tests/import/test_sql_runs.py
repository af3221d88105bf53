# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares predictions from unedited imports, and postmortem, with recorded Flink jobs."""
import json
import pathlib
import re
import statistics
import sys

from command import Case, as_json, main, simulate

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

DATA = recorded('sql', logs=True)
SPLITS = {'knobs': 6, 'many': 3000, 'stream': 24}
SEEDS = range(1, 8)
# In these runs a flush came just in time, which the simulation finds unlikely or misses.
FALSE_ALARMS = {('stream-2.3', 'commit-pause-0-flush-10ms'), ('q5-1.20', 'sort-flush-60s')}


def recorded_runs(job):
    for path in sorted(job.glob('*/outcome.json')):
        run = json.loads(path.read_text())
        run['crash'] = (run['plan'].get('kill') or {}).get('recoup')
        finished = 'wrong-output' if run.get('output_right') is False else 'finished'
        run['outcome'] = {'HANGS': 'hung', 'FAILED': 'failed', 'FINISHED': finished}[run['state']]
        yield path.parent, run


class SqlRuns(Case):
    def predictions(self):
        for archive in sorted(DATA.glob('*/job.json.gz')):
            splits = SPLITS.get(archive.parent.name.split('-')[0])
            scenario = self.import_job(archive, *(['--splits', splits] if splits else []))
            # The experiments read local files, whose paths are shorter than those of a table.
            path = pathlib.Path(scenario)
            path.write_text(re.sub(r'(\n +)splits: ', r'\1split-state: 104 b\1splits: ',
                                   path.read_text()))
            for folder, run in recorded_runs(archive.parent):
                config = 'config-file=%s' % (folder / 'config.yaml')
                yield run, splits, [simulate(scenario, config, crash=run['crash'], seed=seed)
                                    for seed in (SEEDS if run['crash'] else [1])]

    def test_predictions(self):
        outcomes, reruns, ratios = [], [], []
        for run, splits, results in self.predictions():
            name = (run['job'], run['run'])
            outcome = statistics.mode(one['job']['outcome'] for one in results)
            # Failures come from a race, which is not the most likely result of any one crash.
            if run['outcome'] != 'failed' and name not in FALSE_ALARMS:
                self.assertEqual(outcome, run['outcome'], name)
            if run['crash']:
                outcomes.append(outcome == run['outcome'])
            if run['crash'] and run['state'] == 'FINISHED':
                rerun = statistics.median(one['job']['tasks_rerun'] for one in results)
                reruns.append(rerun == run['rerun'])
            if splits and run['state'] == 'FINISHED' and run['log_bytes']:
                size = statistics.median(one['io']['event_store']['bytes'] for one in results)
                ratios.append(size / run['log_bytes'])
                self.assertAlmostEqual(ratios[-1], 1, delta=0.15, msg=name)
        print(f'outcome: {sum(outcomes)} of {len(outcomes)}; '
              f're-runs: {sum(reruns)} of {len(reruns)}; '
              f'bytes: {min(ratios):.2f} to {max(ratios):.2f} in {len(ratios)} runs')
        self.assertGreaterEqual(statistics.mean(reruns), 0.75)

    def test_postmortem(self):
        kept = {}
        for job in sorted(DATA.iterdir()):
            for folder, run in recorded_runs(job):
                logs = sorted(folder.glob('*.log.gz'))
                if not run['crash'] or not logs:
                    continue
                report = as_json('postmortem', folder)
                (found,), (outcome,) = report['failovers'], report['jobs']
                self.assertEqual('HANGS' if outcome['hangs'] else outcome['state'], run['state'])
                kept[run['job'], run['run']] = found['finished'] - found['ran_again']
                self.assertEqual(found['hangs'], run['outcome'] == 'hung', folder)
                self.assertEqual(found['possible_wrong_output'], run['outcome'] == 'wrong-output',
                                 folder)
                if run['state'] == 'FINISHED':
                    self.assertEqual(found['ran_again'], run['rerun'], folder)
                    # The logs show the crash up to a second late, in each of six slots.
                    self.assertAlmostEqual(outcome['lost_work_ms'] / 1000, run['lost_work_s'],
                                           delta=6, msg=folder)
        self.assertEqual(len(kept), 40)
        self.assertEqual(kept['q3-1.20', 'join-object-store'], 38)
        self.assertEqual(kept['stream-1.20', 'commit-on'], 16)

    def test_postmortem_of_a_failed_recovery(self):
        tuning = recorded('tuning', logs=True)
        for name in ('paused', 'paused-restart'):
            run = json.loads((tuning / 'runs' / f'{name}.json').read_text())
            report = as_json('postmortem', tuning / 'logs' / name)
            (found,), (outcome,) = report['failovers'], report['jobs']
            self.assertEqual((found['finished'], found['ran_again'], found['causes'][0]['rule']),
                             (run['finished_at_crash'], run['finished_at_crash'], 'REPORT-RACE'))
            self.assertAlmostEqual(outcome['lost_work_ms'] / 1000, run['lost_work_s'], delta=6)


if __name__ == '__main__':
    main()
