# SPDX-License-Identifier: GPL-3.0-or-later
"""The variation between runs of an imported job, and how well its ranges hold real runs."""
import json
import pathlib
import re
import sys

from command import Case, as_json, main, recoup

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

DATA = recorded('tuning')
# The crash comes just after Flink has chosen the parallelism of the second stage.
TWO_STAGES = '''version: 1
name: job
profile: flink-1.20
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.flush-interval: 1 ms
cluster: {workers: 1, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, output: 16 mb}
    - {name: sum, parallelism: auto, recorded-parallelism: 4, duration: 10 s,
       inputs: [{from: scan}]}
faults: [{at: {uniform: {from: 10 s, to: 11 s}}, kill: jobmanager}]
'''


def response(name, duration_ms, start_ms=1700000000000):
    """What /jobs/ID returns for a job of one vertex."""
    times = {'start-time': start_ms, 'end-time': start_ms + duration_ms, 'duration': duration_ms}
    return json.dumps({'jid': 'a' * 32, 'name': name, 'state': 'FINISHED', **times, 'vertices': [
        {'id': 'b' * 32, 'name': 'Map', 'parallelism': 4, 'status': 'FINISHED', **times}]})


def runs_of(scenario, *options, runs=200):
    return as_json('run', scenario, *options, '--runs', runs)['runs']


def range_90(runs, metric):
    values = sorted(run['metrics'][metric] for run in runs if run['outcome'] == 'finished')
    return values[len(values) // 20], values[-1 - len(values) // 20]


class Records(Case):
    def variations(self, *records):
        self.folder = self.new_folder()
        paths = [self.folder / f'run{i}.json' for i in range(len(records))]
        for path, record in zip(paths, records):
            path.write_text(response(*record))
        done = recoup('import', *paths, '-o', self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.report = done.stdout
        return [int(re.search(r'^  variation: (\d+)%', path.with_suffix('.yaml').read_text(),
                              re.MULTILINE)[1]) for path in paths]

    def test_a_run_is_faster_or_slower_as_a_whole(self):
        self.assertEqual(self.variations(('etl', 100000)), [10])
        self.assertIn('simulated 1 min 40 s, recorded 1 min 40 s', self.report)
        default = as_json('run', self.folder / 'run0.yaml', '--set', 'faults=[]')
        self.assertAlmostEqual(default['job']['makespan_ns'] / 1e9, 100, delta=0.1)
        low, high = range_90(runs_of(self.folder / 'run0.yaml', '--set', 'faults=[]'),
                             'job_makespan_ns')
        self.assertAlmostEqual(low / 1e9, 90, delta=1.5)
        self.assertAlmostEqual(high / 1e9, 110, delta=1.5)

    def test_several_records_of_a_job_give_the_variation(self):
        # Around their mean: sqrt((10^2 + 3 * (30^2 + 30^2) * (1 + 1/3)) / 3).
        found = self.variations(('etl 2026-01-01', 100000), ('etl 2026-01-02', 130000),
                                ('etl 2026-01-03', 70000), ('other', 300000))
        self.assertEqual((found[0], found[3]), (50, 10))
        self.assertIn('has the mean of 3 runs, and varies it by up to 50%', self.report)

    def test_the_wait_for_the_first_containers_is_no_error(self):
        record = json.loads(response('job', 97000))
        record['start-time'] -= 38000
        path = self.new_folder() / 'run.json'
        path.write_text(json.dumps(record))
        done = recoup('import', path, '-o', path.with_suffix('.yaml'))
        self.assertIn('recorded 1 min 37 s', done.stdout)
        self.assertIn('for which the job waited 38 s', done.stdout)
        self.assertNotIn('Warning', done.stdout)

    def test_steady_records_narrow_it_and_copies_do_not(self):
        self.assertEqual(self.variations(*[('etl', 100000 + i) for i in range(7)]), [4] * 7)
        self.assertEqual(self.variations(*[('etl', 100000)] * 3), [10] * 3)

    def test_a_later_run_with_equal_durations_is_no_copy(self):
        self.variations(('etl', 100000), ('etl', 100000, 1700086400000), ('etl', 130000))
        self.assertEqual(self.report.count('the mean of 3 runs'), 3)

    def test_a_slow_close_on_hdfs_hangs_a_job_despite_any_flush_interval(self):
        scenario = self.new_folder() / 'job.yaml'
        scenario.write_text(TWO_STAGES)
        slow, fast = (sum(run['outcome'] == 'hung' for run in runs_of(scenario, *more, runs=1000))
                      for more in ([], ['--set', 'storage.close=9 ms']))
        self.assertGreater(slow, fast + 5)


class RealRuns(Case):
    def test_the_ranges_hold_the_real_runs(self):
        scenario = self.import_job(DATA / 'scores.json.gz', '--splits', 30)
        held, widths, losses = [], [], []
        for path in sorted(DATA.glob('runs/[abn]*.json')):
            real = json.loads(path.read_text())
            if real['outcome'] == 'finished':
                runs = runs_of(scenario, '--config', DATA / f'{real["arm"]}.yaml',
                               '--set', f'faults=[{real["recoup"]}]', *real.get('set', []),
                               runs=100)
                lost, rerun = range_90(runs, 'job_lost_work_ns'), range_90(runs, 'job_tasks_rerun')
                held.append((lost[0] <= real['lost_work_s'] * 1e9 <= lost[1],
                             rerun[0] <= real['rerun'] <= rerun[1]))
                widths.append((lost[1] - lost[0]) / 1e9)
                losses.append(real['lost_work_s'])
        self.assertEqual(len(held), 11)
        self.assertGreaterEqual(min(map(sum, zip(*held))), 9)
        self.assertLess(sum(widths), 0.75 * sum(losses))


if __name__ == '__main__':
    main()
