#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`recoup advise --jobs` on folders as people have them.

    test_fleet.py RECOUP ROOT
"""
import json
import os
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest

RECOUP, ROOT = (os.path.abspath(path) for path in sys.argv[1:3])
sys.path.insert(0, os.path.join(ROOT, 'bench'))
import fleet_archives  # noqa: E402

CONFIG = """execution.batch.job-recovery.enabled: %s
high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink
"""
RATE = '0.2 a month'
SCENARIO = """version: 1
name: typed
job: {stages: [{name: work, parallelism: 8, duration: 1 min}]}
cluster: {workers: 2, slots: 4}
"""


class Unreadable(unittest.TestCase):
    def test_a_closed_subfolder_is_reported(self):
        as_user = ['setpriv', '--bounding-set=-dac_override,-dac_read_search']
        if os.geteuid() != 0:
            as_user = []
        elif not shutil.which('setpriv') or subprocess.call([*as_user, 'true']) != 0:
            self.skipTest('root can read every folder')
        with tempfile.TemporaryDirectory() as folder:
            examples = os.path.join(ROOT, 'docs', 'examples')
            shutil.copy(os.path.join(examples, 'my-job.yaml'), folder)
            os.mkdir(os.path.join(folder, 'closed'), 0)
            done = subprocess.run(
                [*as_user, RECOUP, 'advise', '--config', os.path.join(examples, 'deployment.yaml'),
                 '--jobs', '.', '--runs', '2', '--rate', f'crash={RATE}', '--period', '1 day'],
                cwd=folder, text=True, capture_output=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn('the folder cannot be read', done.stdout + done.stderr)


class Piped(unittest.TestCase):
    """Simulations read a configuration again and again, and a pipe has it once."""

    def test_a_pipe_is_as_good_as_a_file(self):
        job = os.path.join(ROOT, 'scenarios', 'bugs', 'stop.yaml')
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, 'flink.yaml')
            with open(path, 'w', encoding='utf-8') as stream:
                stream.write(CONFIG % 'false')
            answers = []
            for name in (path, '-', '/dev/stdin'):
                done = subprocess.run([RECOUP, 'advise', '--config', name, job, '--runs',
                                       '5', '--format', 'json'], text=True, capture_output=True,
                                      input=CONFIG % 'false', env={**os.environ, 'TMPDIR': folder})
                self.assertEqual(done.returncode, 0, done.stderr)
                answers.append(json.loads(done.stdout)['deaths'])
            self.assertEqual(answers[1:], [answers[0]] * 2)
            self.assertEqual(os.listdir(folder), ['flink.yaml'])


class Fleet(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.write('flink.yaml', CONFIG % 'true')
        fleet_archives.make(self.path('jobs'), 6, 40, 1)

    def path(self, *names):
        return os.path.join(self.folder, *names)

    def write(self, name, text):
        with open(self.path(name), 'w', encoding='utf-8') as stream:
            stream.write(text)

    def command(self, *options, rate=RATE):
        return [RECOUP, 'advise', '--jobs', 'jobs', '--config', 'flink.yaml',
                '--rate', f'crash={rate}',
                '--runs', '5', *options]

    def ask(self, database, sql):
        """Rows; none where the database or its tables are still to be made."""
        connection = sqlite3.connect(self.path(database), timeout=60)
        try:
            with connection:
                return connection.execute(sql).fetchall()
        except sqlite3.OperationalError:
            return []
        finally:
            connection.close()

    def call(self, *options, code=0, rate=RATE):
        done = subprocess.run(self.command(*options, rate=rate), cwd=self.folder, text=True,
                              capture_output=True)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def answer(self, *options, **more):
        answer = json.loads(self.call('--format', 'json', *options, **more).stdout)
        del answer['database']
        return answer

    def test_workers_do_not_matter_and_rates_only_weigh(self):
        one = self.answer('-j', '1', '--db', 'one.db')
        self.assertEqual(self.answer('-j', '3', '--db', 'three.db'), one)
        self.assertEqual(len(one['jobs']), 6)
        lost = [job['month_today']['lost_work_ns'] for job in one['jobs']]
        bad = [job['crash_today']['unfinished'] * job['makespan_ns'] for job in one['jobs']]
        self.assertEqual(bad, sorted(bad, reverse=True))
        self.assertAlmostEqual(sum(lost), one['month_today']['lost_work_ns'], delta=10)
        tenth = self.answer('--db', 'one.db', rate='0.02 per month')
        # Not exactly, because a resubmitted job can fail again.
        self.assertAlmostEqual(10 * tenth['month_today']['lost_work_ns'] /
                               one['month_today']['lost_work_ns'], 1, delta=1e-4)

    def test_recovery_is_enabled_for_the_one_job_that_gains(self):
        self.write('flink.yaml', CONFIG % 'false')
        shutil.rmtree(self.path('jobs'))
        os.mkdir(self.path('jobs'))
        self.write('jobs/one-wave.yaml', SCENARIO)
        self.write('jobs/long.yaml', SCENARIO.replace('parallelism: 8, duration: 1 min',
                                                      'parallelism: 160, duration: 20 min'))
        answer = self.answer('--period', '1 day')
        # The other job would only pay for the event log.
        recovery = 'execution.batch.job-recovery.enabled'
        self.assertNotIn(recovery, [x['key'] for x in answer['lines']])
        (exception,) = answer['exceptions']
        self.assertEqual(exception['job'], 'long.yaml')
        self.assertIn({'key': recovery, 'value': 'true', 'rule': 'RECOVERY-OFF', 'place': None,
                       'needs_own_cluster': False}, exception['lines'])
        self.assertLess(answer['month_with_lines']['lost_work_ns'],
                        answer['month_today']['lost_work_ns'] / 2)

    def test_a_line_that_is_there_already_is_replaced(self):
        self.write('flink.yaml', CONFIG % 'true' + 'cluster:\n  registration:\n'
                                                   '    initial-timeout: 1 s\n')
        self.assertIn('Replace the option at flink.yaml:6 with:\n    initial-timeout: 10 s\n',
                      self.call().stdout)

    def test_a_killed_one_goes_on(self):
        whole = self.answer('--db', 'whole.db')
        process = subprocess.Popen(self.command('--db', 'killed.db', '-j', '1'), cwd=self.folder,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while process.poll() is None and self.ask('killed.db', 'SELECT 1 FROM cell') == []:
            time.sleep(0.01)
        process.send_signal(signal.SIGKILL)
        process.wait()
        self.assertEqual(self.answer('--db', 'killed.db'), whole)

    def test_only_changed_jobs_are_simulated_again(self):
        self.write('flink.yaml', CONFIG % 'false')
        names = sorted(os.listdir(self.path('jobs')))
        # Without a clear majority, the changes below would change the shared options.
        shutil.copy(self.path('jobs', names[0]), self.path('jobs', 'same'))
        first = self.answer()
        self.ask('jobs.db', 'CREATE TABLE computed(name)')
        self.ask('jobs.db', 'CREATE TRIGGER log AFTER INSERT ON cell_run'
                            ' BEGIN INSERT INTO computed SELECT job FROM cell'
                            ' WHERE id = new.cell_id; END')
        os.utime(self.path('jobs', names[0]))
        self.assertEqual(self.answer(), first)
        shutil.copy(self.path('jobs', names[2]), self.path('jobs', names[1]))
        shutil.copy(self.path('jobs', names[0]), self.path('jobs', 'new'))
        self.answer()
        self.assertCountEqual(self.ask('jobs.db', 'SELECT DISTINCT name FROM computed'),
                              [(names[1],), ('new',)])

    def test_the_answer_is_always_that_of_a_new_database(self):
        shutil.rmtree(self.path('jobs'))
        os.mkdir(self.path('jobs'))
        traced = SCENARIO.replace('1 min', '{trace: times.csv, column: run_s}')
        self.write('jobs/plain.yaml', SCENARIO)
        self.write('jobs/job.yaml', 'version: 1\nname: job\nbase: ../base.yaml\n')
        answers = []
        for name, text in (('times.csv', 'run_s\n100\n'), ('base.yaml', traced),
                           ('times.csv', 'run_s\n900\n'),
                           ('base.yaml', traced.replace('workers: 2', 'workers: 1')),
                           ('jobs/plain.yaml', SCENARIO.replace('1 min', '9 min'))):
            self.write(name, text)
            os.utime(self.path(name), ns=(0, 0))
            answer = self.answer('--period', '1 day')
            self.assertEqual(answer, self.answer('--period', '1 day', '--db', f'{len(answers)}.db'))
            self.assertNotIn(answer, answers)
            answers.append(answer)

    def test_folders_streaming_jobs_and_inexact_imports(self):
        shutil.rmtree(self.path('jobs'))
        os.makedirs(self.path('jobs/spark/eventlog_v2_app-1'))
        times = {'start-time': 1700000000000, 'end-time': 1700000060000, 'duration': 60000}
        job = {'jid': 'a' * 32, 'state': 'FINISHED', **times, 'vertices': [
            {'id': 'b' * 32, 'name': 'Map', 'parallelism': 4, 'status': 'FINISHED', **times}]}
        self.write('jobs/batch.json', json.dumps(job))
        self.write('jobs/stream.json', json.dumps({**job, 'job-type': 'STREAMING'}))
        for stage in 0, 1:
            events = [{'Event': 'SparkListenerTaskEnd', 'Stage ID': stage,
                       'Task End Reason': {'Reason': 'Success'},
                       'Task Info': {'Index': 0, 'Executor ID': '1', 'Launch Time': 60000 * stage,
                                     'Finish Time': 60000 * (stage + 1)}},
                      {'Event': 'SparkListenerStageCompleted',
                       'Stage Info': {'Stage ID': stage, 'Number of Tasks': 1,
                                      'Parent IDs': list(range(stage))}}]
            if stage == 1:
                events.append({'Event': 'SparkListenerApplicationEnd'})
            self.write(f'jobs/spark/eventlog_v2_app-1/events_{stage + 1}_app-1',
                       ''.join(json.dumps(event) + '\n' for event in events))
        self.write('jobs/idle.csv', 'stage,index,launch_ms,finish_ms\na,0,0,9000\n'
                                    'a,1,5000,9000\na,2,600000,609000\n')
        answer = self.answer('--period', '1 day')
        self.assertEqual({job['job']: job['duration_reproduced'] for job in answer['jobs']},
                         {'batch.json': True, 'spark/eventlog_v2_app-1': True, 'idle.csv': False})
        self.assertEqual(['streaming' in each['reason'] for each in answer['left_out']], [True])
        self.assertRegex(self.call('--period', '1 day').stdout, '^Warning: .*\n.*\n  idle.csv\n')

    def test_a_damaged_cache_is_rebuilt(self):
        first = self.answer()
        self.ask('jobs.db', 'UPDATE fleet_decision SET content = zeroblob(length(content))')
        self.ask('jobs.db', 'DELETE FROM cell_run WHERE replication = 5')
        self.assertEqual(self.answer(), first)

    def test_the_options_suit_every_job(self):
        shutil.rmtree(self.path('jobs'))
        os.mkdir(self.path('jobs'))
        self.write('flink.yaml', CONFIG.replace('hdfs:///', 's3://') % 'true')
        self.write('jobs/long.yaml', SCENARIO.replace('1 min', '30 h').replace(
            'job: {', 'job: {fixed-parallelism: true, '))
        long = {line['rule']: line['value'] for line in self.answer()['lines']}
        self.assertNotIn('STORE-HANG', long)
        self.write('jobs/adaptive.yaml', SCENARIO.replace(
            '1 min}', '1 min, output: 16 mb},'
            ' {name: sum, parallelism: auto, duration: 1 min, inputs: [{from: work}]}'))
        both = {line['rule']: line['value'] for line in self.answer()['lines']}
        self.assertIn('STORE-HANG', both)
        self.assertEqual(both['WORKER-TIMER'], long['WORKER-TIMER'])
        self.assertNotEqual(both['WORKER-TIMER'], '1 d')

    def test_a_folder_of_mixed_things(self):
        names = sorted(os.listdir(self.path('jobs')))
        with open(self.path('jobs', names[0]), 'rb') as stream:
            text = stream.read()
        with open(self.path('jobs', names[0]), 'wb') as stream:
            stream.write(text[:len(text) // 2])
        odd = 'a b\n\x1b[31m"\'%s$(x)\u00e9'
        os.mkdir(self.path('jobs', 'below'))
        os.rename(self.path('jobs', names[1]), self.path('jobs', 'below', odd))
        self.write('jobs/README.md', 'These are jobs.\n')
        self.write('jobs/empty', '')
        self.write('jobs/.hidden', '{')
        self.write('jobs/typed.yaml', SCENARIO)
        shutil.copy(self.path('flink.yaml'), self.path('jobs', 'flink.yaml'))
        os.symlink('.', self.path('jobs', 'round'))
        answer = self.answer()
        self.assertEqual(sorted(job['job'] for job in answer['jobs']),
                         sorted(['below/' + odd, 'typed.yaml', *names[2:]]))
        self.assertEqual([one['file'] for one in answer['left_out']],
                         sorted(['empty', names[0]]))
        self.assertEqual(answer['other_files'], 2)
        reasons = {one['file']: one['reason'] for one in answer['left_out']}
        self.assertIn('invalid JSON:', reasons[names[0]])
        text = self.call().stdout
        self.assertNotIn('\x1b', text)
        self.assertIn('%s: ' % names[0], text)

    def test_what_is_asked_wrongly(self):
        for rate in ('often', 'each TaskManager 1 a month', 'each JobManager -1 a month',
                     'each JobManager 1 a moon', 'each JobManager 1 a month or so', ''):
            self.assertIn("as in '0.2 a month'", self.call(rate=rate, code=2).stderr)
        self.assertIn('--period', self.call('--period', '7', code=2).stderr)
        self.assertIn('remove one of them', self.call('x.yaml', code=2).stderr)
        self.assertIn('cannot be combined with --jobs', self.call('--drill', code=2).stderr)
        alone = subprocess.run([RECOUP, 'advise', '--config', 'flink.yaml', '--rate', 'crash=1'],
                               cwd=self.folder, text=True, capture_output=True)
        self.assertIn('--rate requires a job', alone.stderr)
        self.write('notes.db', 'my notes')
        self.call('--db', 'notes.db', code=2)
        with open(self.path('notes.db'), encoding='utf-8') as stream:
            self.assertEqual(stream.read(), 'my notes')
        shutil.rmtree(self.path('jobs'))
        self.assertIn('jobs: ', self.call(code=2).stderr)
        os.mkdir(self.path('jobs'))
        empty = self.call(code=2)
        self.assertIn('contains no job', empty.stderr)
        self.assertEqual(empty.stdout.strip(), '')


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1] + sys.argv[3:], verbosity=2)
