#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wrong output, publishing, shuffle limits, failure types, estimates and server requests."""
import contextlib
import json
import os
import pathlib
import sqlite3
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

ROOT = pathlib.Path(__file__).resolve().parents[2]
SINK = 'scenarios/file-sink-commits-twice.yaml'
SOURCE = 'scenarios/input-format-source.yaml'
PLAIN = 'scenarios/node-loss.yaml'
RECOVERY = 'execution.batch.job-recovery.enabled'
PAUSE = 'config.execution.batch.job-recovery.snapshot.min-pause=0s'
CRASH = 'faults=[{at: 75%, kill: master}]'
SHUTDOWN = 'faults=[{at: 75%, terminate: master}]'
HYBRID = 'config.execution.batch-shuffle-mode=all_exchanges_hybrid_full'
CLUSTER = (f'{RECOVERY}: true\nhigh-availability.type: zookeeper\n'
           'high-availability.zookeeper.quorum: zk:2181\n'
           'high-availability.storageDir: hdfs:///ha\n')


def recoup(*arguments, sets=()):
    options = [word for value in sets for word in ('--set', value)]
    return subprocess.run([os.environ['RECOUP'], *map(str, arguments), *options], cwd=ROOT,
                          capture_output=True, text=True, check=False)


def result(*arguments, sets=()):
    done = recoup(*arguments, '--format', 'json', sets=sets)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)


def job(scenario, *sets):
    return result('run', scenario, sets=sets)['job']


def outcomes(scenario, runs, *sets):
    return result('run', scenario, '--runs', runs, sets=sets)['summary']['outcomes']


def prose(*arguments, sets=()):
    return ' '.join(recoup(*arguments, sets=sets).stdout.split())


class Case(unittest.TestCase):
    def write(self, name, text):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        path = pathlib.Path(directory.name) / name
        path.write_text(text, encoding='utf-8')
        return path


class WrongOutput(Case):
    def test_the_job_finishes_and_fails_the_run_unless_that_is_accepted(self):
        for scenario in (SINK, SOURCE):
            bare = self.write('job.yaml', (ROOT / scenario).read_text().split('expect:')[0])
            found = job(bare)
            self.assertEqual((found['state'], found['outcome']), ('FINISHED', 'wrong-output'))
            self.assertEqual(recoup('run', bare).returncode, 1)
            accepted = ['expect={allow: [wrong-output]}']
            self.assertEqual(recoup('run', bare, sets=accepted).returncode, 0)
            expect = ['expect={allow: [wrong-output], tasks-duplicated: {equals: 0}}']
            self.assertEqual(recoup('run', bare, sets=expect).returncode, 1)

    def test_a_sink_duplicates_only_writers_that_run_again(self):
        self.assertEqual(job(SINK, f'config.{RECOVERY}=false')['tasks_duplicated'], 4)
        self.assertEqual(job(SINK, 'faults=[{at: 70 s, kill: master}]')['outcome'], 'finished')
        self.assertEqual(job(SINK, PAUSE)['tasks_duplicated'], 1)
        self.assertEqual(job(SINK, PAUSE, 'faults=[{at: 2 min, kill: master}]')['outcome'],
                         'finished')

    def test_a_source_duplicates_only_if_it_is_partly_recovered(self):
        self.assertEqual(job(SOURCE, f'config.{RECOVERY}=false')['outcome'], 'finished')
        self.assertEqual(job(SOURCE, 'faults.0.at=97%')['outcome'], 'finished')
        self.assertEqual(job(SOURCE, 'faults=[{at: 97%, node-loss: master}]')['outcome'],
                         'wrong-output')

    def test_a_sweep_counts_it(self):
        sweep = self.write('sweep.yaml', f'version: 1\nname: s\nscenario: {ROOT / SINK}\n'
                           'replications: 3\naxes:\n'
                           '  - {path: job.stages.commit.commits, values: [true, false]}\n')
        database = sweep.with_suffix('.db')
        done = recoup('sweep', sweep, '--db', database)
        self.assertIn('3 of 3 runs produced wrong output (SINK-TWICE)',
                      ' '.join(done.stdout.split()), done.stderr)
        with contextlib.closing(sqlite3.connect(database)) as connection:
            rows = connection.execute('SELECT job_outcome, count(*) FROM v_run GROUP BY 1')
            self.assertEqual(dict(rows), {'finished': 3, 'wrong-output': 3})

    def test_advice(self):
        advice = result('advise', SOURCE)
        self.assertEqual([(line['key'], line['value']) for line in advice['lines']
                          if line['rule'] not in ('NO-RESTART', 'ZOOKEEPER-BREAK', 'TIMEOUTS')],
                         [(RECOVERY, 'false')])
        self.assertEqual([each['with_lines']['wrong_output'] for each in advice['deaths']], [0] * 7)
        applied = [f'config.{line["key"]}={line["value"]}' for line in advice['lines']]
        self.assertEqual(result('advise', SOURCE, sets=applied)['lines'], [])
        self.assertIn('Call enableCompact', prose('advise', SINK, '--no-tune'))

    def test_lint_warns_where_it_recommends_recovery(self):
        config = self.write('config.yaml', CLUSTER.replace('true', 'false'))
        self.assertRegex(prose('lint', '--config', config), 'RECOVERY-OFF.*output wrong')


class Publishing(Case):
    def test_a_crash_after_the_last_subtask_is_a_failover(self):
        end = 'faults=[{when: {stage: join, finished: 100%}, kill: master}]'
        without, found = job(PLAIN, end), job(PLAIN, end, 'job.publish=5s')
        self.assertEqual((without['failovers'], found['failovers']), (0, 1))
        self.assertEqual(found['faultless_makespan_ns'] - without['makespan_ns'], 5 * 10**9)
        self.assertEqual(job(PLAIN, 'job.publish=1min', PAUSE, 'faults=[{at: 99%, kill: master}]')
                         ['tasks_rerun'], 1)

    def test_any_fault_may_occur_meanwhile(self):
        effects = ('kill: master', 'terminate: master', 'node-loss: master', 'partition: master',
                   'freeze: master, for: 1 min', 'freeze: master, for: 5 s', 'kill: worker',
                   'terminate: worker', 'freeze: worker, for: 1 min', 'restart: zookeeper')
        faults = ', '.join(f'{{at: {{uniform: {{from: 0 s, to: 25 min}}}}, {effect}}}'
                           for effect in effects)
        for extra in ('profile=flink-1.20', 'profile=hardened', HYBRID):
            done = recoup('run', SINK, '--runs', 100, sets=[
                extra, 'job.publish=3min', f'faults=[{faults}]', 'master.replace=1min',
                'config.restart-strategy.type=exponential-delay'])
            self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
            self.assertNotIn('bug in Recoup', ' '.join(done.stdout.split()))


class Shuffle(Case):
    def test_a_remote_service_recovers_nothing(self):
        config = self.write('config.yaml', CLUSTER + 'shuffle-service-factory.class: a.Remote\n')
        self.assertEqual(job(PLAIN, CRASH, f'config-file={config}')['tasks_rerun'], 16)
        self.assertIn('warning REMOTE-SHUFFLE', prose('lint', '--config', config))
        self.assertIn('REMOTE-SHUFFLE', prose('advise', PLAIN, '--config', config))

    def test_hybrid(self):
        constraint = ('config.jobmanager.partition.hybrid.partition-data-consume-constraint='
                      'ALL_PRODUCERS_FINISHED')
        self.assertEqual(job(PLAIN, CRASH, HYBRID)['outcome'], 'hung')
        for extra, again in ((constraint, 0), ('profile=flink-2.3', 16),
                             (f'config.{RECOVERY}=false', 16)):
            found = job(PLAIN, CRASH, HYBRID, extra)
            self.assertEqual((found['outcome'], found['tasks_rerun']), ('finished', again))


class FailureTypes(Case):
    def test_node_loss(self):
        for sets, low_s, high_s in (([], 645, 860), (['preset=kubernetes'], 375, 395),
                                    (['master.standby=true'], 55, 80)):
            found = job(PLAIN, *sets)
            self.assertTrue(low_s < found['outage_ns'] / 1e9 < high_s, found)
            self.assertEqual(found['tasks_rerun'], 4)
        self.assertEqual(job(PLAIN, 'faults.0.workers=0')['tasks_rerun'], 0)
        self.assertEqual(job(PLAIN, 'config.taskmanager.registration.timeout=5min')['tasks_rerun'],
                         16)
        self.assertIn('at most cluster.workers',
                      recoup('run', PLAIN, sets=['faults.0.workers=5']).stderr)

    def test_replicas_are_a_standby(self):
        self.assertIn('Run a standby', prose('advise', PLAIN, '--verbose',
                                             sets=['preset=kubernetes']))
        sets = ['preset=kubernetes', 'config.kubernetes.jobmanager.replicas=2']
        self.assertNotIn('Run a standby', prose('advise', PLAIN, '--verbose', sets=sets))
        self.assertLess(job(PLAIN, *sets)['outage_ns'], 70e9)

    def test_a_shutdown_on_yarn_stops_the_workers(self):
        self.assertEqual(job(PLAIN, SHUTDOWN, 'estimates.election-first=100%')['tasks_rerun'], 16)

    def test_xrs_turns_a_shutdown_into_a_crash(self):
        options = 'config.env.java.opts.jobmanager='
        self.assertEqual(job(PLAIN, SHUTDOWN, options + '-Xss1m -Xrs'), job(PLAIN, CRASH))
        self.assertEqual(job(PLAIN, SHUTDOWN, options + '-Da=-Xrs'), job(PLAIN, SHUTDOWN))

    def test_xrs_does_not_make_short_jobs_hang(self):
        for duration in ('1s', '30s'):
            sets = [f'job.stages.{stage}.duration={duration}' for stage in ('scan', 'join')]
            self.assertEqual(result('advise', PLAIN, sets=sets)['deaths'][1]['with_lines']['hung'],
                             0)

    def test_xrs_is_appended_without_showing_secrets(self):
        line, default = 'env.java.opts.jobmanager: ', 'env.java.default-opts.jobmanager: '
        config = self.write('config.yaml', f'{CLUSTER}{line}-XX:+UseG1GC\n')
        self.assertIn(f'{line}-XX:+UseG1GC -Xrs', prose('advise', '--config', config))
        for options in ('-Ddb=hunter2', '-Djava.naming.password=hunter2', '-Ddb=hunter2 -Xrs'):
            config = self.write('config.yaml', f'{CLUSTER}{line}{options}\n')
            advice = prose('advise', '--config', config)
            self.assertEqual(f'{default}-Xrs' in advice, '-Xrs' not in options)
            self.assertNotIn(line, advice)
            self.assertNotIn('hunter2',
                             advice + prose('lint', PLAIN, '--verbose',
                                            sets=[f'config-file={config}']))
        config = self.write('config.yaml', f'{CLUSTER}{line}-Da=hunter2\n{default}-Db=hunter2\n')
        advice = prose('advise', '--config', config)
        self.assertIn('append -Xrs', advice)
        self.assertNotIn('hunter2', advice)


class Estimates(Case):
    def test_the_kubernetes_race_needs_no_large_jar(self):
        sets = ['preset=kubernetes', CRASH, 'job.jar=35kb']
        self.assertAlmostEqual(outcomes(PLAIN, 200, *sets)['failed'], 178, delta=12)
        self.assertEqual(outcomes(PLAIN, 20, *sets, 'estimates.address-removed=100%')['failed'], 0)
        for command in (['run', '--runs', 10], ['advise', '--verbose']):
            self.assertIn('avoids the issue (estimates.address-removed',
                          prose(*command, PLAIN, sets=sets))
        pinned = [*sets, 'ha={type: kubernetes, old-address: replaced}']
        self.assertNotIn('assumes a probability', prose('run', PLAIN, '--runs', 10, sets=pinned))

    def test_about_a_quarter_of_failovers_register_twice(self):
        sets = [CRASH, 'cluster.workers=3', 'config.cluster.registration.initial-timeout=100ms']
        self.assertAlmostEqual(outcomes(PLAIN, 200, *sets)['failed'], 50, delta=15)


class Storage(Case):
    def test_requests_on_s3(self):
        io = result('run', PLAIN, sets=['storage=s3', 'faults=[]'])['io']
        self.assertEqual((io['server_requests'], io['cost_nanousd']), (22, 63200))
        self.assertGreater(io['requests']['append'], 0)
        priced = 'storage={profile: s3, price: {append: 7 nano-usd}}'
        self.assertEqual(result('run', PLAIN, sets=[priced, 'faults=[]'])['io']['cost_nanousd'],
                         63200 + 7 * io['requests']['append'])

    def test_erasure_coded_hdfs_loses_the_open_file(self):
        sets = [PAUSE, CRASH, 'job.stages.join.parallelism=16']
        self.assertEqual(job(PLAIN, *sets)['tasks_rerun'], 0)
        self.assertEqual(job(PLAIN, *sets, 'storage={profile: hdfs, durable-at: close}')
                         ['tasks_rerun'], 8)

    def test_five_finish_records_fit_into_16_kb(self):
        found = job(PLAIN, PAUSE, 'cluster.worker-id=8', 'job.stages.join.parallelism=16',
                    'config.job-event.store.write-buffer.size=16kb',
                    'config.job-event.store.write-buffer.flush-interval=1h', CRASH)
        self.assertEqual(found['tasks_rerun'], 3)

    def test_recorded_runs(self):
        misses = []
        for path in sorted(recorded('stack').glob('*.json')):
            record = json.loads(path.read_text())
            seen = record['observed']
            # Flink 2.3 ran with flink-s3-fs-native.
            if not record['comparable'] or not record['flink'].startswith('1.20'):
                continue
            # These JobManagers ran outside containers.
            runs = result('run', path.with_suffix('.yaml'), '--runs', 40,
                          sets=['master.pid-1=false'])['runs']
            if seen['state'] == 'HANGS':
                self.assertEqual({run['outcome'] for run in runs}, {'hung'}, path.name)
            real = seen.get('s3_requests', {}).get('event_log')
            for column, key in (('io_server_requests', 'all'), ('io_cost_nanousd', 'nanousd')):
                mean = sum(run['metrics'][column] for run in runs) / len(runs)
                if real and abs(mean / real[key] - 1) > 0.1:
                    misses.append((path.stem, key, round(mean / real[key] - 1, 3)))
        # Both TaskManagers were asked late in this run, so the job started over. The model gives
        # that 4%, and its mean is 11% too low.
        self.assertEqual([miss for miss in misses
                          if miss[0] != 'k8s-small-patient-1' or abs(miss[2]) > 0.12], [])


if __name__ == '__main__':
    unittest.main()
