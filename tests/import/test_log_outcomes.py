# SPDX-License-Identifier: GPL-3.0-or-later
"""The final state, cause, lost work and remedy that postmortem finds in generated logs."""
import datetime
import gzip
import json
import pathlib
import sys

from command import Case, as_json, main, recoup

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'records'))

from records import recorded  # noqa: E402 - found through the line above

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'docs/examples'
ON_YARN = 'YarnApplicationClusterEntryPoint'
HOUR = 3600
HA = {'high-availability.type': 'zookeeper', 'high-availability.storageDir': 'hdfs:///ha',
      'execution.batch.job-recovery.enabled': 'true'}
NO_RESTART = 'NoRestartBackoffTimeStrategy'
FIXED = 'FixedDelayRestartBackoffTimeStrategy(maxNumberRestartAttempts=1, backoffTimeMS=5000)'
EXPONENTIAL = ('ExponentialDelayRestartBackoffTimeStrategy(initialBackoffMS=1000, '
               'maxBackoffMS=60000, attemptsBeforeResetBackoff=40, currentRestartAttempt=41)')
UNREACHABLE = ('org.apache.flink.runtime.jobmaster.JobMasterException: TaskManager with id tm-1 '
               'is no longer reachable.')
HEAP = 'java.lang.OutOfMemoryError: Java heap space'
MISSING = 'a.PartitionNotFoundException: Partition p not found.'
USER = """java.lang.IllegalStateException: bad record
\tat com.acme.Parse.map(Parse.java:42)
\tSuppressed: java.io.IOException: close
\t\tat com.acme.Parse.close(Parse.java:50)
\tCaused by: java.io.IOException: No space left on device
Caused by: java.lang.NumberFormatException: For input string: "2020-01-01 00:00:00"
\tat java.base/java.lang.Long.parseLong(Long.java:711)
\tat com.acme.Parse.number(Parse.java:7)
\t... 12 more"""

RUNTIME = 'org.apache.flink.runtime.'
SILENT = 'java.util.concurrent.TimeoutException: Heartbeat of TaskManager with id tm-1 timed out.'
NO_CONNECTION = (f'{RUNTIME}io.network.partition.consumer.PartitionConnectionException: Connection '
                 'for partition p not reachable.')
CONNECT_TIMEOUT = (f'{NO_CONNECTION}\nCaused by: a.RemoteTransportException: Connecting to remote '
                   "task manager 'h:1' has failed.\n"
                   'Caused by: a.ConnectTimeoutException: connection timed out: h:1')
READ_TIMEOUT = ('a.LocalTransportException: readAddress(..) failed: Connection timed out '
                "(connection to 'h:1')")

FATAL = 'Fatal error occurred in the cluster entrypoint.'
UNREAD = ('org.apache.flink.util.FlinkRuntimeException: Could not retrieve JobResults of '
          'globally-terminated jobs from JobResultStore\nCaused by: ')
UNSAVED = (f"org.apache.flink.util.FlinkException: The job {1:032x} couldn't be marked as "
           'pre-cleanup finished in JobResultStore.\nCaused by: ')
SAFE_MODE = ('org.apache.hadoop.ipc.RemoteException: Cannot create directory /flink/ha. Name node '
             'is in safe mode.')
EMPTY = 'a.MismatchedInputException: No content to map due to end-of-input'


def real_logs(name):
    return recorded(name, logs=True) / 'logs'


def yarn(code, diagnostics):
    return (f'Container container_7_01_000009 marked as failed.\n Exit code:{code}.\n'
            f' Diagnostics:[2026-01-04 18:00:00.100]{diagnostics}\n'
            '[2026-01-04 18:00:00.200]Container killed on request. Exit code is 143')


class Log:
    """The log of one process. Times are seconds."""

    def __init__(self, at=0, options=None, entry='StandaloneSessionClusterEntrypoint'):
        self.lines = []
        self.has_ha = 'high-availability.type' in (options or {})
        self.add(at, f' Starting {entry} (Version: 1.20.1, Scala: 2.12)')
        for key, value in {'rest.port': 8081, **(options or {})}.items():
            self.add(at, f'Loading configuration property: {key}, {value}')

    def add(self, at, message, trace=None):
        time = datetime.datetime(2026, 1, 5) + datetime.timedelta(seconds=at)
        self.lines.append(f'{time.isoformat(" ", "milliseconds")} INFO  a.B [] - {message}\n' +
                          (trace + '\n' if trace else ''))

    def text(self):
        return ''.join(sorted(self.lines, key=lambda line: line[:23]))


class Job:
    def __init__(self, log, at, number=1, name='etl'):
        self.log, self.name = log, name
        self.id, self.graph = f'{number:032x}', f'{number:016x}' * 2
        log.add(at, f"Initializing job '{name}' ({self.id}).")
        log.add(at, f'Created execution graph {self.graph} for job {self.id}.')
        log.add(at, f"Starting execution of job '{name}' ({self.id}) under job master id "
                    f'{int(log.has_ha):032}.')

    def state(self, at, state, trace=None):
        self.log.add(at, f'Job {self.name} ({self.id}) switched from state A to {state}.', trace)

    def switch(self, at, index, attempt, state, trace=None):
        self.log.add(at, f'Map ({index + 1}/9) ({self.graph}_{"b" * 32}_{index}_{attempt}) '
                         f'switched from A to {state}.', trace)

    def run(self, start, end, index, attempt=0, trace=None):
        self.switch(start, index, attempt, 'DEPLOYING')
        self.switch(end, index, attempt, 'FAILED on tm-1 @ host' if trace else 'FINISHED', trace)

    def fail(self, at, strategy, trace):
        self.state(at, 'FAILING', 'org.apache.flink.runtime.JobException: Recovery is suppressed '
                                  f'by {strategy}\nCaused by: {trace}')
        self.state(at, 'FAILED')


def failed(trace, strategy=NO_RESTART, options=None):
    """A job that fails after three slot-hours."""
    job = Job(Log(options=options), 0)
    job.run(0, HOUR, 0)
    job.run(0, 2 * HOUR, 1, trace=trace)
    job.fail(2 * HOUR, strategy, trace)
    return job.log


def crashed(options, entry='StandaloneSessionClusterEntrypoint'):
    """A JobManager that crashes at 100 s, its TaskManager, and the job under its successor."""
    old = Job(Log(options=options, entry=entry), 0)
    old.run(0, 50, 0)
    old.switch(50, 1, 0, 'DEPLOYING')
    worker = Log(entry='TaskManager')
    worker.add(100, 'Association with remote system [a] has failed')
    new = Job(Log(120, options, entry), 130)
    new.log.add(131, 'Try to recover status from previously failed job master.')
    return old.log, worker, new


def exited(at, trace):
    """A JobManager that starts no job."""
    log = Log(at, HA)
    log.add(at + 1, FATAL, trace)
    log.add(at + 2, FATAL, 'a.LaterException: shutting down')
    return log


def finished(log, at, number=1):
    job = Job(log, at, number)
    job.run(at, at + 10, 0)
    job.state(at + 10, 'FINISHED')
    return log


def exits(job):
    return [(cause['rule'], cause['evidence']) for cause in job['causes']]


def recover(job):
    job.switch(132, 0, 0, 'FINISHED')
    job.log.add(132, 'Replay all job events successfully.')
    job.log.add(133, 'Partitions to be released: [], missed partitions: [], reserved: [a].')
    job.state(133, 'RUNNING')


class Outcomes(Case):
    def report(self, *logs):
        self.folder = self.new_folder()
        for number, log in enumerate(logs):
            (self.folder / f'process-{number}.log').write_text(
                log if isinstance(log, str) else log.text())
        return self.read(self.folder)

    def read(self, *paths):
        done = recoup('postmortem', *paths)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.text, self.errors = ' '.join(done.stdout.split()), done.stderr
        self.json = as_json('postmortem', *paths)
        return self.json['jobs']

    def check(self, job, state, lost_s, kinds):
        self.assertEqual((job['state'], job['lost_work_ms'], [c['kind'] for c in job['causes']]),
                         (state, lost_s and lost_s * 1000, kinds))

    def test_a_filtered_log_does_not_charge_a_job_for_later_ones(self):
        log = Log()
        for number in 1, 2:
            job = Job(log, 100 * number, number)
            job.run(100 * number + 1, 100 * number + 1 + 10 * number, number, trace=USER)
        lines = log.text().splitlines(keepends=True)
        jobs = self.report(''.join(line for line in lines if 'execution graph' not in line))
        self.assertEqual([job['lost_work_ms'] for job in jobs], [10_000, 20_000])

    def rules(self):
        return [cause['rule'] for cause in self.json['failovers'][0]['causes']]

    def test_exception_in_user_code(self):
        (job,) = self.report(failed(USER))
        self.check(job, 'FAILED', 3 * HOUR, ['exception'])
        self.assertIn('Job etl FAILED after 2 h: a subtask threw an exception.', self.text)
        self.assertIn('Lost work 3 slot-hours', self.text)
        cause = job['causes'][0]
        self.assertEqual((cause['subtask'], cause['taskmanager'], cause['frame']),
                         ('Map (2/9)', 'tm-1', 'com.acme.Parse.number(Parse.java:7)'))
        line = pathlib.Path(cause['file']).read_text().splitlines()[cause['line'] - 1]
        self.assertEqual(line, 'Caused by: ' + cause['evidence'])
        self.assertIn('NumberFormatException', line)
        self.assertEqual(job['settings'], {})

    def test_diagnostics_on_further_lines(self):
        for code, text, kinds, remedy in (
                (-104, "Container is running 1B beyond the 'PHYSICAL' memory limit.",
                 ['container-memory'], 'jvm-overhead'),
                (143, 'Container is running beyond physical memory limits.',
                 ['container-memory'], 'jvm-overhead'),
                (-103, "Container is running 1B beyond the 'VIRTUAL' memory limit.",
                 ['container-memory'], 'vmem-pmem-ratio'),
                (137, 'Killed by external signal',
                 ['taskmanager-lost', 'no-restart-strategy'], 'its platform')):
            with self.subTest(text):
                (job,) = self.report(failed('java.lang.Exception: ' + yarn(code, text)))
                self.check(job, 'FAILED', 3 * HOUR, kinds)
                self.assertIn(remedy, job['remedy'])

    def test_diagnostics_in_the_platforms_report_only(self):
        log = failed(UNREACHABLE)
        log.add(2 * HOUR + 1, 'Worker tm-1(host:8041) is terminated. Diagnostics: ' +
                yarn(-104, "Container is running 1B beyond the 'PHYSICAL' memory limit."))
        self.assertEqual(self.report(log)[0]['causes'][0]['kind'], 'container-memory')

    def test_eviction_for_disk_use(self):
        pod = ('java.lang.Exception: Pod terminated, container termination statuses: [], pod '
               'status: Failed(reason=Evicted, message=')
        for text in ('The node was low on resource: ephemeral-storage.',
                     'Usage of EmptyDir volume "tmp" exceeds the limit "5Gi".',
                     'Pod ephemeral local storage usage exceeds the total limit of containers'):
            (job,) = self.report(failed(pod + text))
            self.check(job, 'FAILED', 3 * HOUR, ['disk-eviction'])
            self.assertIn('io.tmp.dirs', job['remedy'])
        (job,) = self.report(failed(pod + 'Taint manager eviction)'))
        self.assertEqual(job['causes'][0]['kind'], 'taskmanager-lost')

    def test_shuffle_service(self):
        frame = '\n\tat org.apache.celeborn.plugin.flink.Gate.fail(Gate.java:1)'
        for trace in (NO_CONNECTION + frame, MISSING + frame, NO_CONNECTION +
                      '\nCaused by: org.apache.celeborn.common.exception.CelebornIOException: x'):
            (job,) = self.report(failed(trace))
            self.check(job, 'FAILED', 3 * HOUR, ['shuffle-service', 'no-restart-strategy'])
            self.assertIsNone(job['causes'][0]['frame'])

    def test_failures_that_the_jobmanager_creates(self):
        for message, kind, remedy in (
                ('Cannot deploy task a - TaskManager (tm-1) not responding after a rpcTimeout of '
                 '10000 ms', 'taskmanager-unresponsive', 'pekko.ask.timeout'),
                ('Execution a is unexpectedly no longer running on task executor tm-1.',
                 'subtask-unreachable', 'pekko.ask.timeout'),
                (f'New text\n\tat {RUNTIME}resourcemanager.active.ActiveResourceManager.'
                 'onWorkerTerminated(A.java:1)', 'taskmanager-lost', 'its platform'),
                (f'New text\n\tat {RUNTIME}jobmaster.JobMaster.fail(JobMaster.java:1)',
                 'jobmanager-exception', "The job's code did not throw it")):
            with self.subTest(kind):
                (job,) = self.report(failed('java.lang.Exception: ' + message))
                self.assertEqual(job['causes'][0]['kind'], kind)
                self.assertIn(remedy, job['remedy'])
                self.assertNotIn('Fix the cause', self.text)
                self.assertEqual('restart-strategy.type' in job['settings'],
                                 kind != 'jobmanager-exception')

    def test_a_call_to_the_jobmanager_times_out(self):
        for call in ('JobMasterOperatorEventGateway.sendOperatorEventToCoordinator',
                     'JobMasterGateway.requestNextInputSplit',
                     'JobMasterGateway.updateTaskExecutionState'):
            trace = ('java.util.concurrent.TimeoutException: Invocation of '
                     f'[RemoteRpcInvocation({call}(...))] timed out.\n'
                     'Caused by: org.apache.pekko.pattern.AskTimeoutException: Ask timed out on '
                     '[Actor[pekko.tcp://flink@jm:6123/user/rpc/jobmanager_2]] after [10000 ms].')
            pasted = (f'{RUNTIME}JobException: Recovery is suppressed by {NO_RESTART}\n'
                      f'Caused by: {trace}\n')
            for log in failed(trace), pasted:
                (job,) = self.report(log) or self.json['traces']
                self.assertEqual(job['causes'][0]['kind'], 'jobmanager-unresponsive')
                self.assertIn('GC-PAUSE', job['remedy'])
                self.assertIn('pekko.ask.timeout on the TaskManagers', job['remedy'])

    def test_zookeeper_break(self):
        tolerate = 'high-availability.zookeeper.client.tolerate-suspended-connections'
        for options, then, certain in (({}, 'State change: RECONNECTED', [True]),
                                       ({}, 'Connection to ZooKeeper was reconnected.', [True]),
                                       ({}, 'Nothing', [False]), ({}, 'State change: LOST', []),
                                       ({tolerate: 'true'}, 'State change: RECONNECTED', [])):
            with self.subTest(then=then, options=options):
                old = Job(Log(options={**HA, **options}), 0)
                old.run(0, 50, 0)
                old.log.add(100, 'State change: SUSPENDED')
                old.log.add(100.1, 'Runner was revoked leadership with leader id 1.')
                old.log.add(100.2, f"Stopping the JobMaster for job 'etl' ({old.id}).")
                old.state(100.3, 'SUSPENDED')
                old.log.add(104, then)
                self.assertEqual(tolerate in self.report(old.log)[0]['settings'], bool(certain))
                new = Job(old.log, 130)
                new.log.add(131, 'Try to recover status from previously failed job master.')
                recover(new)
                new.run(134, 140, 1)
                new.state(140, 'FINISHED')
                self.report(old.log)
                self.assertEqual([c['certain'] for c in self.json['failovers'][0]['causes']
                                  if c['rule'] == 'ZOOKEEPER-BREAK'], certain)

    def test_bare_traces(self):
        wrapper = f'{RUNTIME}JobException: Recovery is suppressed by {NO_RESTART}\n\tat a.B.c(B)\n'
        client = ('The program finished with the following exception:\n\n'
                  'org.apache.flink.client.program.ProgramInvocationException: failed\nCaused by: ')
        lost = ('FAILED', ['taskmanager-lost', 'no-restart-strategy'])
        for text, expected in (
                (f'2026-01-05 02:00:00\n{wrapper}Caused by: {SILENT}', [lost]),
                (f'{client}{wrapper}Caused by: {UNREACHABLE}', [lost]),
                (f'{wrapper}Caused by: {USER}\n\n{UNREACHABLE}',
                 [('FAILED', ['exception']), (None, ['taskmanager-lost'])]),
                (f'{wrapper}Caused by: java.lang.Exception: ' + yarn(-104, 'Container is large'),
                 [('FAILED', ['container-memory'])]),
                (wrapper, [('FAILED', ['unknown'])])):
            with self.subTest(text):
                self.assertEqual(self.report(text), [])
                self.assertEqual([(trace['state'], [c['kind'] for c in trace['causes']])
                                  for trace in self.json['traces']], expected)
                self.assertIn('the times and the lost work', self.text)
        self.assertEqual(len(self.report(failed(USER), wrapper)), 1)
        self.assertIn('process-1.log: skipped: a stack trace', self.errors)

    def test_a_taskmanager_that_lost_its_jobmanager(self):
        wrapper = ('org.apache.flink.util.FlinkException: Disconnect from JobManager responsible '
                   'for 1.\n\tat a.B.c(B)\nCaused by: ')
        own = f'{RUNTIME}taskexecutor.exceptions.TaskManagerException: '
        silent = 'a.TimeoutException: The heartbeat of JobManager with id 2 timed out.'
        frame = f'\n\tat {RUNTIME}taskexecutor.TaskExecutor.run(TaskExecutor.java:1)\n'

        def cause_of(trace):
            self.report(trace)
            return self.json['traces'][0]['causes'][0]

        for reason, how in (
                ('a.Exception: Job leader for job id 1 lost leadership.', 'no longer the leader'),
                ('a.Exception: Found new job leader for job id 1.', 'no longer the leader'),
                (silent, 'heartbeat timed out'),
                (f'{own}The heartbeat of ResourceManager with id 2 timed out.', 'heartbeat'),
                (f'{own}JobManager with id 2 is no longer reachable.', 'unreachable'),
                (f'{own}ResourceManager with id 2 is no longer reachable.', 'unreachable')):
            for trace in reason + frame, wrapper + reason + frame:
                with self.subTest(trace):
                    cause = cause_of(trace)
                    self.assertEqual(cause['kind'], 'jobmanager-lost')
                    self.assertEqual(cause['evidence'], reason)
                    self.assertIn(how, cause['what'])
                    self.assertIn("that JobManager's log", self.json['traces'][0]['remedy'])
        cause = cause_of(wrapper + 'a.Exception: New text' + frame)
        self.assertEqual((cause['kind'], cause['evidence']),
                         ('jobmanager-lost', 'a.Exception: New text'))
        self.assertEqual(cause_of(wrapper + SILENT + frame)['kind'], 'taskmanager-lost')
        of_manager = f'{silent}\n\tat {RUNTIME}resourcemanager.ResourceManager.run(R.java:1)\n'
        self.assertEqual(cause_of(of_manager)['kind'], 'exception')
        (job,) = self.report(failed(silent + frame))
        self.check(job, 'FAILED', 3 * HOUR, ['jobmanager-lost', 'no-restart-strategy'])

    def test_a_silence_makes_lost_work_an_upper_bound(self):
        for trace, last_line, is_bound in ((SILENT, 80, True), (UNREACHABLE, 0, True),
                                           (UNREACHABLE, 99, False), (USER, 0, False)):
            job = Job(Log(), 0)
            for at in range(last_line + 1):
                job.log.add(at, 'Something')
            job.run(0, 100, 0, trace=trace)
            job.run(101, 105, 0, 1)
            job.state(105, 'FINISHED')
            self.assertEqual(self.report(job.log)[0]['lost_work_is_upper_bound'], is_bound)
            self.assertEqual('an upper bound' in self.text, is_bound)

    def test_a_silence_before_a_drain_makes_lost_work_an_upper_bound(self):
        old, _, new = crashed(HA)
        old.add(100, 'RECEIVED SIGNAL 15: SIGTERM.')
        recover(new)
        new.run(134, 140, 1, 1)
        new.state(140, 'FINISHED')
        self.assertTrue(self.report(old, new.log)[0]['lost_work_is_upper_bound'])
        self.assertIn('an upper bound: attempts may have ended in the 50 s before', self.text)

    def test_stall_after_a_host_vanished(self):
        database = 'java.net.ConnectException: Connection timed out'
        for loss, trace, wait, stall in (
                (SILENT, CONNECT_TIMEOUT, 120, 120), (SILENT, READ_TIMEOUT, 895, 895),
                (None, READ_TIMEOUT, 60, 60), (SILENT, database, 120, 0),
                (SILENT, CONNECT_TIMEOUT, 1, 0), (SILENT, READ_TIMEOUT, HOUR, 0),
                (UNREACHABLE, NO_CONNECTION, 120, 0)):
            with self.subTest(trace=trace, wait=wait):
                job = Job(Log(), 0)
                job.run(0, 100, 0, trace=loss)
                if loss != UNREACHABLE:
                    job.log.add(104 if loss else 100,
                                'The heartbeat of TaskManager with id tm-1 timed out.')
                job.run(0, 100 + wait, 1, trace=trace)
                job.run(0, 101 + wait, 2, trace=trace)
                job.state(200 + wait, 'FINISHED')
                (found,) = self.report(job.log)
                self.assertEqual(found['stalled_ms'], stall * 1000)
                for part in 'SILENT-HOST', 'Stalled for', 'connectTimeoutSec', 'tcp_retries2':
                    self.assertEqual(part in self.text, stall > 0, part)

    def test_traces_in_other_layouts(self):
        lines = failed(USER).text().splitlines()
        layouts = {'kubectl': [f'2026-01-05T09:00:00.1Z {line}' for line in lines],
                   'compose': [f'jobmanager-1  | {line}' for line in lines],
                   'docker': [json.dumps({'log': line + '\n', 'time': '2026-01-05T09:00:00Z'})
                              for line in lines],
                   'cloudwatch': [json.dumps({'events': [
                       {'timestamp': 1767571200000 + (0 if line[11:13] == '00' else 3600000
                                                      if line[11:13] == '01' else 7200000),
                        'message': line} for line in lines]})],
                   'windows': [line + '\r' for line in lines]}
        for name, layout in layouts.items():
            with self.subTest(name):
                (job,) = self.report('\n'.join(layout))
                self.check(job, 'FAILED', 3 * HOUR, ['exception'])
                self.assertIn('Parse.number', job['causes'][0]['frame'])

    def test_recurring_exception_gets_no_more_restarts(self):
        job = Job(Log(), 0)
        job.run(0, 10, 0, trace=USER)
        job.run(15, 25, 0, 1, USER)
        job.fail(25, FIXED, USER)
        (job,) = self.report(job.log)
        self.check(job, 'FAILED', 20, ['exception', 'restart-limit'])
        self.assertIn('more restarts are unlikely to help', job['remedy'])
        self.assertEqual(job['settings'], {})

    def test_exhausted_resources(self):
        for kind, trace, option in (
                ('heap', HEAP, 'taskmanager.memory.process.size'),
                ('metaspace', 'java.lang.OutOfMemoryError: Metaspace', 'jvm-metaspace.size'),
                ('direct-memory', 'java.lang.OutOfMemoryError: Direct buffer memory', 'off-heap'),
                ('out-of-memory', 'java.lang.OutOfMemoryError: unable to create native thread', ''),
                ('network-buffers', 'java.io.IOException: Insufficient number of network buffers',
                 'memory.network'),
                ('disk-full', 'java.io.IOException: No space left on device', 'io.tmp.dirs'),
                ('no-slots', 'a.NoResourceAvailableException: none', 'slot.request.timeout'),
                ('no-slots', 'java.util.concurrent.TimeoutException: Pending slot request timed '
                             'out in slot pool.', 'slot.request.timeout')):
            with self.subTest(trace):
                (job,) = self.report(failed(f'a.Wrapper: x\nCaused by: {trace}\nCaused by: a.B'))
                self.check(job, 'FAILED', 3 * HOUR, [kind])
                self.assertIn(option, job['remedy'])
                self.assertEqual(job['settings'], {})

    def test_lost_taskmanager(self):
        (job,) = self.report(failed(UNREACHABLE))
        self.check(job, 'FAILED', 3 * HOUR, ['taskmanager-lost', 'no-restart-strategy'])
        self.assertEqual(job['settings']['restart-strategy.type'], 'exponential-delay')
        self.assertEqual(self.text.count("the cluster's config.yaml"), 1)
        (job,) = self.report(failed(UNREACHABLE, FIXED))
        self.check(job, 'FAILED', 3 * HOUR, ['taskmanager-lost', 'restart-limit'])
        self.assertEqual(job['settings']['restart-strategy.exponential-delay.initial-backoff'],
                         '5 s')

    def test_options_that_are_set_are_no_remedy(self):
        options = {'restart-strategy.type': 'exponential-delay'}
        for strategy, cluster, remedy in ((EXPONENTIAL, None, 'further'),
                                          (NO_RESTART, options, "replaces the cluster's")):
            (job,) = self.report(failed(UNREACHABLE, strategy, cluster))
            self.assertEqual(job['settings'], {})
            self.assertIn(remedy, job['remedy'])

    def test_why_a_taskmanager_was_lost(self):
        for name, kind in (('tm-1', 'container-memory'), ('tm-12', 'taskmanager-lost')):
            log = failed(UNREACHABLE)
            log.add(2 * HOUR + 5, f'Worker {name} is terminated. Diagnostics: reason=OOMKilled')
            self.assertEqual(self.report(log)[0]['causes'][0]['kind'], kind)
        worker = Log(entry='TaskManager')
        worker.add(2 * HOUR - 30, 'Fatal error occurred while executing the TaskManager.', HEAP)
        self.assertEqual(self.report(failed(UNREACHABLE), worker)[0]['causes'][0]['kind'], 'heap')

    def test_no_stack_trace(self):
        lines = [line for line in failed(USER).text().splitlines(True) if line.startswith('2026')]
        (job,) = self.report(''.join(lines))
        self.check(job, 'FAILED', 3 * HOUR, ['unknown'])
        self.assertEqual(job['settings'], {})

    def test_secrets_in_exceptions(self):
        for text in ('jdbc:mysql://db/x?user=a&pass=hunter2', 's3://key:hunter2@bucket/a',
                     "'password' = 'hunter2'", 'Authorization: Bearer hunter2',
                     'x ' * 135 + 'https://key:hunter2' + 'y' * 100 + '@host'):
            self.report(failed(f'java.sql.SQLException: cannot open {text}'))
            self.assertIn('cannot open', self.text)
            self.assertNotIn('hunter2', self.text + json.dumps(self.json))

    def test_jobs_of_a_session(self):
        log = Log()
        jobs = [Job(log, 0, number, f'job {number}') for number in range(1, 6)]
        for job in jobs:
            job.state(0, 'RUNNING')
            job.run(1, 11, 0)
        clean, retried, cancelled, streaming, running = jobs
        clean.state(11, 'FINISHED')
        log.add(12, f'Application A(b) ({"c" * 32}) switched from state FAILING to FAILED.')
        retried.run(11, 16, 1, trace=MISSING)
        retried.run(17, 27, 0, 1)
        retried.run(27, 37, 1, 1)
        retried.state(37, 'FINISHED')
        cancelled.switch(11, 1, 0, 'DEPLOYING')
        cancelled.switch(31, 1, 0, 'CANCELED')
        cancelled.state(31, 'CANCELED')
        log.add(20, f'Completed checkpoint 1 for job {streaming.id} (0 bytes).')
        streaming.state(40, 'CANCELED')
        running.switch(11, 1, 0, 'DEPLOYING')
        found = self.report(log)
        self.check(found[0], 'FINISHED', 0, [])
        self.check(found[1], 'FINISHED', 15, ['partition-lost'])
        self.check(found[2], 'CANCELED', 30, [])
        self.check(found[3], 'CANCELED', None, [])
        self.check(found[4], 'RUNNING', 0, [])
        self.assertEqual([job['end_is_known'] for job in found], [True] * 4 + [False])
        self.assertEqual([job['settings'] for job in found], [{}] * 5)

    def test_failure_before_the_start(self):
        log = Log()
        log.add(1, f"Initializing job 'etl' ({'c' * 32}).")
        log.add(2, f'Job {"c" * 32} reached terminal state FAILED.',
                'a.JobInitializationException: x\nCaused by: java.io.FileNotFoundException: in')
        (job,) = self.report(log)
        self.check(job, 'FAILED', 0, ['exception'])
        self.assertIn('FileNotFoundException', self.text)
        log = Log()
        log.add(1, 'Fatal error occurred in the cluster entrypoint.', USER)
        self.assertEqual(self.report(log), [])
        self.assertIn('NumberFormatException', self.json['causes'][0]['evidence'])

    def test_end_of_the_jobmanager(self):
        for options, lost_s in ((None, 30), (HA, 20)):
            for kind, message, trace in (
                    ('sigterm', 'RECEIVED SIGNAL 15: SIGTERM. Shutting down as requested.', None),
                    ('heap', 'Fatal error occurred in the cluster entrypoint.', HEAP)):
                job = Job(Log(options=options), 0)
                job.run(0, 10, 0)
                job.switch(10, 1, 0, 'DEPLOYING')
                job.log.add(30, message, trace)
                (job,) = self.report(job.log)
                self.check(job, 'RUNNING', lost_s, [kind] + ([] if options else ['known-issue']))
                self.assertEqual('high-availability.type' in job['settings'], not options)
                self.assertEqual(job['end_is_known'], not options)
                self.assertNotIn('taskmanager.memory', job['remedy'])

    def test_another_jobmanager_is_not_taken_for_a_taskmanager(self):
        old, _, new = crashed(HA)
        standby = Log(110, HA)
        for log in standby, new.log:
            log.add(125, 'Association with remote system [a] has failed')
        self.report(old, standby, new.log)
        self.assertEqual(self.json['failovers'][0]['seen_by'], 'silent')
        self.assertIn('what the TaskManagers did (add their logs)', self.text)

    def test_successors_that_exit(self):
        old, _, _ = crashed(HA)
        broken = 'a.E: This indicates that the retrieved state handle is broken.\nCaused by: '
        for wrapper, root, rule in (
                (UNREAD, SAFE_MODE, 'STORAGE-DOWN'), (UNREAD, EMPTY, 'STORAGE-DOWN'),
                (broken, 'java.io.IOException: Input/output error', 'STORAGE-DOWN'),
                (broken, 'java.io.InvalidClassException: JobGraph', None),
                (broken, 'java.io.FileNotFoundException: File does not exist: /ha/a', None),
                ('', "java.lang.IllegalStateException: The base directory of the JobResultStore "
                     "isn't accessible.", 'STORAGE-DOWN'),
                (UNREAD, HEAP, None), ('', 'java.net.BindException: in use', None),
                ('a.ProgramInvocationException: main\nCaused by: ', SAFE_MODE, None)):
            loop = exited(120, wrapper + root), exited(110, wrapper + root)
            for logs in (*loop, old), loop:
                (job,) = self.report(*logs) or [self.json]
                self.assertEqual((exits(job), job['causes'][0]['failures']), ([(rule, root)], 2))
                self.assertEqual('incomplete JOBID_DIRTY' in job['remedy'], root == EMPTY)
                self.assertRegex(self.text, rf'process-0.log:\d+: {root}')
                self.assertNotRegex(self.text, 'state is unknown|its successor|Add its log')
        (job,) = self.report(old, exited(110, UNREAD + SAFE_MODE), exited(120, HEAP))
        self.assertEqual(job['reason'], 'the JobManager ran out of heap')
        self.report(old, exited(110, UNREAD + 'a.IOException: s3://me:hunter2@b/\x1b[2J'))
        self.assertIn('STORAGE-DOWN', self.text)
        self.assertNotRegex(self.text + json.dumps(self.json), 'hunter2|\x1b')

    def test_a_result_that_was_not_saved(self):
        for entry in ON_YARN, 'StandaloneSessionClusterEntrypoint':
            for root, rule in (SAFE_MODE, 'STORAGE-DOWN'), (HEAP, None):
                old = finished(Log(0, HA, entry), 0)
                old.add(11, FATAL, UNSAVED + root)
                first, second = self.report(exited(90, UNREAD + EMPTY), old,
                                            finished(Log(100, HA, entry), 100))
                self.assertCountEqual(exits(first), [(rule, root), ('STORAGE-DOWN', EMPTY)])
                self.assertEqual((exits(second), second['lost_work_ms']), ([(rule, root)], 10000))
                self.assertIn('FINISHED after 10 s: a JobManager then exited', self.text)

    def test_a_finished_job_that_is_recovered_from_its_event_log(self):
        old, (_, _, new) = finished(Log(0, HA), 0), crashed(HA)
        old.add(11, FATAL, UNSAVED + SAFE_MODE)
        new.run(140, 150, 0)
        new.state(150, 'FINISHED')
        (job,) = self.report(old, new.log)
        self.assertEqual(exits(job), [('STORAGE-DOWN', SAFE_MODE)])
        self.assertIn('ran again', job['reason'])
        self.assertIn('The JobManager exited at', self.text)
        self.assertNotRegex(self.text, 'may be later|time of the crash')
        loop = Log(50, HA)
        new.log.add(125, 'Runner was granted leadership with leader id 2.')
        loop.add(51, 'Runner was granted leadership with leader id 1.')
        loop.add(52, FATAL, UNREAD + EMPTY)
        self.report(old, loop, new.log)
        self.assertIn('an earlier one led after 40 s', self.text)
        self.assertNotIn('Delete the empty or incomplete', self.json['jobs'][0]['remedy'])

    def test_partitions_that_a_finished_job_released(self):
        old, (_, _, new) = finished(Log(0, HA), 0), crashed(HA)
        recover(new)
        new.log.add(139, 'Partitions to be released: [], missed partitions: [a#0@b].')
        new.run(140, 150, 0)
        self.report(old, new.log)
        self.assertIn('the job had FINISHED, so Flink had released its partitions', self.text)
        self.assertEqual(self.rules(), [])

    def test_a_log_that_ends_before_the_reruns(self):
        for missed, bound in ('', ''), ('a#0@b', 'at most '):
            old, _, new = crashed(HA)
            recover(new)
            new.log.add(139, f'Partitions to be released: [], missed partitions: [{missed}].')
            self.report(old, new.log)
            self.assertIn(f'Recovered {bound}1 of', self.text)

    def test_event_logging_that_stops_without_a_failover(self):
        running = Job(Log(0, HA), 0)
        running.log.add(5, 'Error happens when writing event. Do not record events any more.')
        for is_running in True, False:
            (job,) = self.report(running.log)
            self.assertEqual([rule for rule, _ in exits(job)], ['WRITE-ERROR'])
            self.assertEqual('avoid a JobManager failover' in job['remedy'], is_running)
            running.state(10, 'FINISHED')

    def test_an_exit_is_listed_under_the_jobs_that_it_concerns(self):
        jobs = self.report(finished(Log(0, HA), 0), exited(HOUR - 9, UNREAD + SAFE_MODE),
                           finished(Log(HOUR, HA), HOUR))
        self.assertEqual([(len(exits(job)), job['reason']) for job in jobs], [(0, None), (1, None)])
        session = finished(finished(Log(0, HA), 0), 1, 2)
        Job(session, 2, 3)
        session.add(12, FATAL, UNSAVED + SAFE_MODE)
        self.assertEqual([(len(exits(job)), 'was not saved' in job['remedy'])
                          for job in self.report(session)], [(1, True), (0, False), (1, False)])

    def test_real_logs_of_hdfs_incidents(self):
        for run in 4, 7, 10, 11:
            (job,) = self.read(real_logs('remote') / f'tally-{run}')
            self.assertEqual([(rule, 'safe mode' in quote) for rule, quote in exits(job)],
                             [('STORAGE-DOWN', True)] * (run >= 10)
                             + [('WRITE-ERROR', False)] * (run == 11))
            self.assertEqual('WRITE-ERROR' in self.text, run != 10)

    def test_restart_of_an_application(self):
        entry = 'YarnApplicationClusterEntryPoint'
        for number, name, at, restarts in ((2, 'etl', 100, True), (1, 'etl', 100, True),
                                           (2, 'other', 100, False), (2, 'etl', 24 * HOUR, False)):
            with self.subTest((number, name, at)):
                old = Job(Log(entry=entry), 0)
                old.run(0, 50, 0)
                new = Job(Log(at, entry=entry), at, number, name)
                new.run(at, at + 50, 0)
                new.state(at + 50, 'FINISHED')
                jobs = self.report(old.log, new.log)
                self.assertEqual(len(jobs), 1 if restarts else 2)
                self.check(jobs[-1], 'FINISHED', 50 if restarts else 0, [])
                if restarts:
                    self.assertEqual(self.rules(), ['NO-HA'])
                    self.assertIn('Recovered 0 of 1 finished subtasks', self.text)

    def causes(self):
        return [[cause['rule'] for cause in one['causes']] for one in self.json['failovers']]

    def test_partitions_that_are_missed_after_the_timeout(self):
        one_thread = {'pekko.remote-fork-join-executor.parallelism-max': 1}
        for rules, changes in ((['REPORT-RACE'], {}), (['REPORT-RACE'], {'missed': ''}),
                               (['SNAPSHOT-PAUSE', 'REPORT-RACE'], {'replayed': 150}),
                               (['WORKER-LOST'], {'second': 'tm-3'}),
                               (['WORKER-LOST'], {'at': 161}),
                               (['WORKER-LOST'], {'reserved': ''}),
                               (['WORKER-LOST'], {'options': one_thread}),
                               ([], {'missed': '', 'options': one_thread})):
            case = {'missed': 'a', 'reserved': 'b', 'replayed': 200, 'second': 'tm-2', 'at': 130,
                    'options': {}} | changes
            with self.subTest(changes):
                old = Job(Log(options=HA), 0)
                new = crashed(HA | case['options'])[2]
                for job, at, name in ((old, 0, 'tm-1'), (old, 0, 'tm-2'), (new, 130, 'tm-1'),
                                      (new, case['at'], case['second'])):
                    job.log.add(at, f'Registering TaskManager with ResourceID {name} (address)')
                for index in range(200):
                    old.run(1, 50, index)
                for index in range(case['replayed']):
                    new.switch(132, index, 0, 'FINISHED')
                new.log.add(132, 'Replay all job events successfully.')
                new.log.add(162, 'Timeout occurred after 30000 ms while fetching partition(s)')
                new.log.add(162, 'Partitions to be released: [], missed partitions: [{missed}], '
                                 'partitions to be reserved: [{reserved}].'.format(**case))
                new.state(162, 'RUNNING')
                new.run(163, 170, 0 if case['missed'] else 200, 1)
                self.report(old.log, new.log)
                self.assertEqual(self.causes(), [rules])

    def test_the_recovery_after_a_failed_one(self):
        replayed = 'Replay all job events successfully.'
        unread = 'Fail to replay log for a, will start the job as a new one.'
        for first, second, rule in ((replayed, unread, 'NEXT-RECOVERY'),
                                    (replayed, replayed, 'NEXT-RECOVERY'),
                                    (unread, unread, 'LOG-DAMAGE')):
            with self.subTest(first=first, second=second):
                old, _, new = crashed(HA)
                last = Job(Log(220, HA), 230)
                last.log.add(231, 'Try to recover status from previously failed job master.')
                for job, at, line in (new, 132, first), (last, 232, second):
                    job.log.add(at, line)
                    if job is new or line == unread:
                        job.log.add(at, f'Job {job.id} recover failed from JM failover')
                    job.state(at, 'RUNNING')
                new.switch(140, 1, 1, 'DEPLOYING')
                self.report(old, new.log, last.log)
                self.assertEqual(self.causes()[1], [rule])
                self.assertEqual(self.json['failovers'][1]['finished'], 0)

    def test_real_logs_of_the_report_race(self):
        race, following = ['REPORT-RACE'], ['NEXT-RECOVERY']
        for name, causes in (('race-a', [race, race, race, following, []]),
                             ('daily-26', [race, following]), ('race-c', [])):
            with self.subTest(name):
                self.read(real_logs('remote') / name)
                self.assertEqual(self.causes(), causes)
                self.assertIn('REPORT-RACE', self.text)
                self.assertIn('pekko.remote-fork-join-executor.parallelism-max: 1', self.text)

    def test_failed_recovery(self):
        timeout = ('Timeout occurred after 30000 ms while fetching partition(s) ([a]).', None)
        replayed = ('Replay all job events successfully.', None)
        unread = ('Fail to replay log for a, will start the job as a new one.', None)
        for rules, lines in (
                (['REPORT-RACE'], [replayed, timeout]), (['REPORT-RACE'], [replayed]),
                ([], [replayed, ('Partitions to be released: [], missed partitions: [].', None)]),
                (['HEAP'], [('Replay job event failed.', HEAP), unread]),
                (['LOG-DAMAGE'], [('Replay job event failed.', 'java.io.EOFException'), unread])):
            with self.subTest(rules):
                old, worker, new = crashed(HA)
                worker.add(131, 'Optional plugin', 'java.lang.ClassNotFoundException: a.B')
                new.switch(131, 0, 0, 'FINISHED')
                for line in lines:
                    new.log.add(132, *line)
                new.log.add(133, f'Job {new.id} recover failed from JM failover, fail global.')
                new.state(133, 'RUNNING')
                new.fail(133, NO_RESTART, 'a.B: Recover failed from JM failover, fail global.')
                new.log.add(133, f'Job {new.id} successfully recovered from JM failover')
                (job,) = self.report(old, worker, new.log)
                self.check(job, 'FAILED', 100, [])
                self.assertEqual(self.rules(), rules + ['NO-RESTART'])
                self.assertIn('Recovered 0 of 1 finished subtasks', self.text)
                self.assertEqual('Cause unknown' in self.text, not rules)
                self.assertNotIn('already applied', self.text)

    def test_later_failures_are_not_blamed_on_the_failover(self):
        old, worker, new = crashed(HA)
        recover(new)
        new.run(140, 150, 1, 1, USER)
        new.fail(150, NO_RESTART, USER)
        self.check(self.report(old, worker, new.log)[0], 'FAILED', 110, ['exception'])
        self.assertEqual(self.rules(), [])
        old, worker, new = crashed(HA)
        recover(new)
        new.run(140, 150, 1, 1, UNREACHABLE)
        new.run(160, 170, 1, 2, MISSING)
        new.fail(170, FIXED, MISSING)
        self.check(self.report(old, worker, new.log)[0], 'FAILED', 120,
                   ['partition-lost', 'restart-limit', 'taskmanager-lost'])
        self.assertEqual(self.rules(), [])

    def test_other_jobs_do_not_change_a_failover(self):
        old, worker, new = crashed(HA)
        recover(new)
        new.log.add(134, f'Job {"e" * 32} recover failed from JM failover, fail global.')
        new.run(140, 150, 1, 1)
        new.state(150, 'FINISHED')
        worker.add(HOUR, 'A task of the next job failed.', MISSING)
        (job,) = self.report(old, worker, new.log)
        self.check(job, 'FINISHED', 50, [])
        self.assertEqual(self.rules(), [])
        self.assertIn('Recovered 1 of 1 finished subtasks Writers', self.text)

    def test_the_options_name_the_cause_of_lost_events(self):
        pause = 'execution.batch.job-recovery.snapshot.min-pause'
        for options, rule in (({}, 'SNAPSHOT-PAUSE'), ({pause: '0 s'}, 'NOT-FLUSHED'),
                              ({'high-availability.storageDir': 's3://b/ha'}, 'OPEN-FILE')):
            with self.subTest(rule):
                old, worker, new = crashed({**HA, **options})
                new.log.add(132, 'Replay all job events successfully.')
                new.state(133, 'RUNNING')
                for index in 0, 1:
                    new.run(140, 190, index, 1)
                new.state(190, 'FINISHED')
                self.check(self.report(old, worker, new.log)[0], 'FINISHED', 100, [])
                self.assertEqual(self.rules(), [rule])
                self.assertEqual(pause in self.text, rule == 'SNAPSHOT-PAUSE')

    def test_the_age_of_the_stage_names_the_hang(self):
        slow = {**HA, 'job-event.store.write-buffer.flush-interval': '20 s'}
        for options, at, rules in ((slow, 99.5, ['FIRST-SECOND']), (slow, 90, ['FLUSH-LONG']),
                                   (slow, 50, ['STORE-HANG']), (HA, 90, ['STORE-HANG']),
                                   (slow, None, [])):
            with self.subTest((options, at)):
                old, worker, new = crashed(options)
                if at:
                    old.add(at, 'Parallelism of JobVertex: a (b) is decided to be 9.')
                recover(new)
                (job,) = self.report(old, worker, new.log)
                self.assertTrue(job['hangs'])
                self.assertEqual((self.rules(), job['lost_work_ms']), (rules, 100000))

    def test_folder_with_rotated_logs_of_a_large_job(self):
        job = Job(Log(), 0)
        for index in range(5000):
            job.run(index, index + 36, index)
        job.run(6000, 6000, 5000, trace=USER)
        job.fail(6000, NO_RESTART, USER)
        lines = job.log.text().splitlines(True)
        folder = self.new_folder()
        (folder / 'pod').mkdir()
        (folder / 'pod/loop').symlink_to(folder)
        (folder / 'notes.txt').write_text('Job a (%s) switched from state A to FAILED.' % job.id)
        (folder / 'pod/jm.log.2.gz').write_bytes(gzip.compress(''.join(lines[:3000]).encode()))
        (folder / 'pod/jm.log.1').write_text(''.join(lines[3000:7000]))
        (folder / 'pod/jm.log').write_text(''.join(lines[7000:]))
        (job,) = self.read(folder)
        self.check(job, 'FAILED', 50 * HOUR, ['exception'])
        self.assertEqual((job['lost_work_is_lower_bound'], self.errors), (False, ''))
        (folder / 'pod/jm.log.2.gz').unlink()
        (job,) = self.read(folder)
        self.assertEqual((job['name'], job['state'], job['started_at_ms']), ('etl', 'FAILED', None))
        self.assertIn('Lost work at least 34.9 slot-hours', self.text)

    def test_a_shutdown_request_from_yarn_is_not_fixed_by_xrs(self):
        old, _, new = crashed(HA, ON_YARN)
        old.add(90, 'Fatal error occurred in ResourceManager.', 'a.ResourceManagerException: '
                'Received shutdown request from YARN ResourceManager.')
        old.add(91, f"Stopping the JobMaster for job 'etl' ({new.id}).")
        new.switch(132, 0, 0, 'FINISHED')
        new.log.add(132, 'Replay all job events successfully.')
        new.log.add(162, 'Partitions to be released: [], missed partitions: [a], reserved: [].')
        new.state(162, 'RUNNING')
        new.run(163, 200, 0, 1)
        new.state(200, 'FINISHED')
        for logs in (old, new.log), (old,):
            (job,) = self.report(*logs)
            self.assertIn('YARN requested this shutdown', job['remedy'])
            self.assertNotIn('Xrs', self.text + json.dumps(self.json))

    def test_the_last_attempt_on_yarn(self):
        for attempts, is_last in ('1', True), ('2', False):
            old, worker, _ = crashed({**HA, 'yarn.application-attempts': attempts,
                                      'high-availability.cluster-id': 'a; rm b'}, ON_YARN)
            (job,) = self.report(old, worker)
            self.assertEqual('YARN-ONCE' in [cause['rule'] for cause in job['causes']], is_last)
            self.assertIn('`yarn application -status APPLICATION-ID`', job['remedy'])
            self.assertEqual('yarn logs' in job['remedy'], not is_last)

    def test_a_jobmanager_that_was_restarted_after_losing_its_latch(self):
        old, _, new = crashed(HA)
        old.add(60, 'Runner was revoked leadership with leader id 1.')
        old.add(60, f"Stopping the JobMaster for job 'etl' ({new.id}).")
        old.add(61, 'State change: LOST')
        old.add(62, 'State change: RECONNECTED')
        recover(new)
        new.run(134, 200, 1, 1)
        self.report(old, new.log)
        self.assertEqual(self.rules(), ['LEADER-LATCH'])
        self.report(*(log.text().replace('1.20.1', '2.3.0') for log in (old, new.log)))
        self.assertEqual(self.rules(), [])

    def test_real_logs_from_yarn(self):
        (job,) = self.read(real_logs('yarn') / 'node-plain.txt.gz')
        self.assertEqual(self.rules(), ['WORKER-TIMER'])
        self.assertIn('taskmanager.registration.timeout', job['settings'])
        self.read(real_logs('yarn') / 'zookeeper-plain.txt.gz')
        self.assertEqual(self.rules(), ['ZOOKEEPER-BREAK'])
        self.assertNotIn('Fix the cause', self.text)
        phases_ms = self.json['failovers'][0]['phases_ms']
        self.assertEqual((phases_ms['redeploy'] // 1000, round(sum(phases_ms.values()) / 1000)),
                         (133, 275))
        (job,) = self.read(real_logs('yarn') / 'twice-capped.txt.gz')
        self.assertEqual(job['causes'][-1]['rule'], 'YARN-ONCE')
        self.assertIn('yarn application -status application_1798541747774_0007', self.text)
        self.assertNotIn('Add its log', self.text)
        self.read(real_logs('yarn') / 'node-advised.txt.gz')
        self.assertIn('FINISHED after at least 1 min 28 s', self.text)
        self.assertIn('yarn logs', self.errors)
        self.assertNotIn('kubectl', self.errors)

    def test_real_logs_of_paused_jobmanagers(self):
        for run, kinds in (21, ['LEADER-LATCH']), (33, ['LEADER-LATCH']), (27, []):
            (job,) = self.read(real_logs('settings') / f'tally-{run}')
            self.assertEqual([cause['rule'] or cause['kind'] for cause in job['causes']],
                             [*kinds, 'jobmanager-paused'])
            self.assertEqual('Restart the JobManager' in job['remedy'], bool(kinds))

    def test_recorded_job_as_the_scenario(self):
        self.read(EXAMPLES / 'crash', '--scenario', EXAMPLES / 'revenue.json.gz')
        self.assertIn('predicted_ms', self.json['failovers'][0])
        self.report(failed(USER))
        done = recoup('postmortem', self.folder, '--scenario', self.folder / 'none.yaml')
        self.assertEqual(done.returncode, 2)
        self.assertIn('No such file', done.stderr)


if __name__ == '__main__':
    main()
