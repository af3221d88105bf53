# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a run, what the replay on Flink's code has taught the model, and the driver of that
replay. None of it needs Java."""
import contextlib
import io
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'validation' / 'flink'))

import install  # noqa: E402
from lockstep import driver, generator  # noqa: E402
from lockstep.machine import Verdict  # noqa: E402

RECOUP = pathlib.Path(os.environ['RECOUP'])
JOB = '''version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 1, deploy: 0 s}
network: {latency: 0 s}
storage: ideal
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
  restart-strategy.fixed-delay.delay: 60 s
job:
  stages:
    - {name: map, parallelism: 4, duration: 10 s}
    - {name: reduce, parallelism: 1, duration: 10 s, inputs: [map]}
'''
LOSS = '--set=faults=[{at: 5 s, terminate: worker}]'
CRASH = '--set=faults=[{at: 15 s, kill: master}]'


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.job = self.folder / 'job.yaml'
        self.job.write_text(JOB)

    def recoup(self, *options):
        return subprocess.run([RECOUP, 'run', 'job.yaml', *options], cwd=self.folder, text=True,
                              capture_output=True, check=False)

    def steps(self, kind, *options):
        """The time in seconds and the values of each step of that kind."""
        self.assertIn(self.recoup('--steps=steps', *options).returncode, (0, 1))
        lines = [line.split() for line in (self.folder / 'steps').read_text().splitlines()[1:]]
        return [(int(line[0]) / 1e9, dict(word.split('=') for word in line[2:]))
                for line in lines if line[1] == kind]


class Steps(Case):
    def test_they_change_no_result(self):
        for fault in LOSS, CRASH:
            self.assertEqual(self.recoup(fault, '--format=json', '--steps=steps').stdout,
                             self.recoup(fault, '--format=json').stdout)

    def test_they_are_those_of_the_run_with_faults(self):
        crash = '--set=faults=[{at: 50%, kill: master}]'
        self.assertEqual([at for at, _ in self.steps('crash', crash)], [15])
        self.assertEqual([values['master'] for _, values in self.steps('start', crash)], ['1', '2'])
        self.assertEqual(len(self.steps('end', crash)), 1)

    def test_they_need_a_single_run(self):
        done = self.recoup('--steps=steps', '--runs=2')
        self.assertEqual(done.returncode, 2)
        self.assertIn('--steps', done.stderr)

    def test_they_replace_no_other_file(self):
        self.assertEqual(self.recoup('--steps=job.yaml').returncode, 2)
        self.assertEqual(self.job.read_text(), JOB)


class Restarts(Case):
    def first_slots(self, *options):
        """When each subtask of `map` first got a slot."""
        slots = reversed(self.steps('slot', LOSS, *options))
        first = {int(values['subtask']): at for at, values in slots if values['stage'] == '0'}
        return [first[subtask] for subtask in range(4)]

    def test_producers_without_a_slot_wait_for_the_restart_delay(self):
        self.assertGreaterEqual(min(self.first_slots()[2:]), 65)

    def test_only_a_common_consumer_holds_them(self):
        self.job.write_text(JOB.replace(', inputs: [map]', ''))
        self.assertEqual(self.first_slots()[2], 10)

    def test_the_consumer_must_have_a_parallelism(self):
        self.job.write_text(JOB.replace('parallelism: 1', 'parallelism: auto'))
        self.assertEqual(self.first_slots()[2], 10)

    def test_hardened_does_not_hold_them(self):
        self.assertEqual(self.first_slots('--set=profile=hardened')[2], 10)


class Decisions(Case):
    def outcome(self, *options):
        """The job's state, and the name and event of its cause."""
        done = self.recoup('--format=json', *options)
        self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
        result = json.loads(done.stdout)
        cause = result['job']['cause'] or {}
        return result['job']['state'], cause.get('name'), cause.get('event')

    def lint(self, *options):
        done = subprocess.run([RECOUP, 'lint', 'job.yaml', *options], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        return done.stdout + done.stderr

    def write(self, stages, faults, cluster='{workers: 3, slots: 1, deploy: 0 s, restart: 5 s}'):
        head = JOB.partition('job:\n  stages')[0].replace('delay: 60 s', 'delay: 1 s')
        self.job.write_text(head.replace('{workers: 2, slots: 1, deploy: 0 s}', cluster)
                            + '  high-availability.type: zookeeper\n'
                            + '  cluster.registration.initial-timeout: 10 s\n'
                            + '  taskmanager.registration.timeout: 1 d\n'
                            + '  execution.batch.job-recovery.snapshot.min-pause: 0 s\n'
                            + f'job:\n  stages: [{", ".join(stages)}]\nfaults: [{faults}]\n')


class SharedOutput(Decisions):
    STAGES = ('{name: read, parallelism: 1, duration: 10 s}',
              '{name: narrow, parallelism: auto, recorded-parallelism: 1, duration: 1 min, '
              'inputs: [read]}',
              '{name: wide, parallelism: auto, recorded-parallelism: 2, duration: 1 min, '
              'inputs: [read]}')
    LOSS = '{at: 30 s, kill: worker}'
    CLUSTER = '{workers: 1, slots: 3, restart: 5 s}'
    REJECTED = ('FAILED', 'SHARED-OUTPUT', 'output-rejected')

    def test_only_some_releases_reject_it(self):
        self.write(self.STAGES, self.LOSS, self.CLUSTER)
        for release, is_affected in (('1.20.5', False), ('1.20.6', True), ('2.2.1', False),
                                     ('2.3.0', False), ('2.3.1', True), ('2.4.0', True)):
            self.assertEqual(self.outcome(f'--set=flink-release={release}'),
                             self.REJECTED if is_affected else ('FINISHED', None, None), release)

    def test_an_unknown_patch_release_does_not_pass(self):
        self.write(self.STAGES, self.LOSS, self.CLUSTER)
        self.assertEqual(self.outcome(), self.REJECTED)
        self.assertIn('flink-release', self.recoup().stdout)

    def test_lint_and_the_runs_agree_on_who_decides_the_parallelism(self):
        self.write(self.STAGES, self.LOSS, self.CLUSTER)
        off = '--set=execution.batch.adaptive.auto-parallelism.enabled=false'
        for options, is_affected in (((off, '--set=parallelism.default=-1'), True),
                                     ((off, '--set=parallelism.default=2'), False),
                                     (('--set=jobmanager.scheduler=Default',), False)):
            self.assertEqual(self.outcome(*options) == self.REJECTED, is_affected, options)
            self.assertEqual('SHARED-OUTPUT' in self.lint(*options), is_affected, options)

    def test_lint_and_the_runs_agree_on_forward_stages_and_second_outputs(self):
        read, narrow, wide = self.STAGES
        first = '{name: first, parallelism: 1, duration: 1 s}'
        scan = '{name: scan, parallelism: auto, recorded-parallelism: 2, duration: 1 s, ' \
               'inputs: [first]}'
        forward = 'forward: true, inputs: [{from: scan, exchange: pointwise}, read]'
        # With pipeline.max-parallelism, or in the record of another cluster, all stages have it.
        for inputs, is_affected in ((forward, True), (f'max-parallelism: 16, {forward}', True),
                                    (forward.replace('read]', '{from: read, output: 1}]'), False),
                                    ('forward: true, inputs: [read]', False),
                                    ('inputs: [{from: read, also-pointwise: true}]', False)):
            self.write((read, first, scan, narrow, wide.replace('inputs: [read]', inputs)),
                       self.LOSS, self.CLUSTER)
            self.assertEqual(self.outcome() == self.REJECTED, is_affected, inputs)
            self.assertEqual('SHARED-OUTPUT' in self.lint(), is_affected, inputs)

    def test_the_fix_adds_no_subtasks_to_a_stage_without_a_record(self):
        self.write(('{name: read, parallelism: 1, duration: 10 s, output: 40 mb}',
                    '{name: narrow, parallelism: auto, duration: 1 min, inputs: [read]}',
                    '{name: wide, parallelism: auto, duration: 1 min, inputs: [read, narrow]}'), '')
        self.assertIn('parallelism.default: 3\n', self.lint('--set=parallelism.default=60'))

    def test_equal_parallelisms_and_separate_outputs_are_safe(self):
        for old, new in (('parallelism: 2', 'parallelism: 1'),
                         ('10 s', '10 s, separate-outputs: true')):
            self.write([stage.replace(old, new) for stage in self.STAGES], self.LOSS, self.CLUSTER)
            self.assertEqual(self.outcome()[0], 'FINISHED', new)

    def test_endless_restarts_soon_count_as_a_hang(self):
        self.write(self.STAGES, self.LOSS, self.CLUSTER)
        endless = ('--set=restart-strategy.fixed-delay.attempts=2147483647',
                   '--set=restart-strategy.fixed-delay.delay=0s', '--set=events-max=100000')
        self.assertEqual(self.outcome(*endless),
                         ('TIMEOUT', 'SHARED-OUTPUT', 'restarted-endlessly'))

    def test_a_recovery_fails_too(self):
        self.write(self.STAGES, '{at: 30 s, kill: master}')
        self.assertEqual(self.outcome(), self.REJECTED)

    def test_that_failure_hangs_a_job_with_an_undecided_consumer(self):
        self.write((*self.STAGES[:2], self.STAGES[2].replace('[read]', '[read, narrow]')),
                   '{at: 30 s, kill: master}')
        self.assertEqual(self.outcome(), ('TIMEOUT', 'SHARED-OUTPUT', 'restart-aborted'))

    def test_a_consumer_that_flink_has_not_created_does_not_count(self):
        self.write((*self.STAGES[:2], self.STAGES[2].replace('[read]', '[read, narrow]')),
                   self.LOSS, self.CLUSTER)
        self.assertEqual(self.outcome('--set=profile=flink-2.4'), self.REJECTED)
        self.assertEqual(self.outcome('--set=profile=flink-2.4',
                                      '--set=execution.batch.job-recovery.enabled=false')[0],
                         'FINISHED')


class AfterRecovery(Decisions):
    UNEVEN = 'duration: {trace: uneven.csv, column: s, unit: s}'
    FAULTS = '{at: 40 s, kill: master}, {at: 120 s, terminate: worker, target: 1}'

    def setUp(self):
        super().setUp()
        (self.folder / 'uneven.csv').write_text('s\n10\n200\n')

    def test_a_repeated_start_hangs_the_job(self):
        self.write(('{name: map, parallelism: 2, duration: 1 min}',),
                   '{on: store.flush, nth: 1, fail: EIO}, {at: 30 s, kill: master}')
        self.assertEqual(self.outcome(), ('TIMEOUT', 'WRITE-ERROR', 'stage-start-repeated'))

    def test_a_finished_consumer_fails_the_job(self):
        stages = ('{name: read, parallelism: 2, duration: 10 s, '
                  'source: {splits: 2, assignment: fixed, batch-snapshot: false}}',
                  f'{{name: map, parallelism: 2, {self.UNEVEN}, '
                  'inputs: [{from: read, exchange: pointwise}]}')
        self.write(stages, self.FAULTS)
        self.assertEqual(self.outcome(), ('FAILED', 'TWICE', 'finished-consumer-scheduled'))
        self.write([stage.replace('false', 'true') for stage in stages], self.FAULTS)
        self.assertEqual(self.outcome()[0], 'FINISHED')

    def test_a_scheduled_consumer_waits_for_a_producer_that_restarts_without_it(self):
        scenario = json.dumps(generator.generate(2602492, '2.3.1'))
        self.job.write_text(scenario)
        slots = {values['attempt']: at for at, values in self.steps('slot')}
        waits_s = [at - slots[values['attempt']] for at, values in self.steps('run')]
        self.assertGreater(max(waits_s), 20)
        self.assertEqual(self.outcome()[0], 'FINISHED')

    def test_an_input_of_unknown_size_ends_the_jobmanager(self):
        self.write(('{name: read, parallelism: 2, duration: 10 s}',
                    '{name: map, parallelism: 2, duration: 10 s, '
                    'coordinator: {batch-snapshot: false}, '
                    'inputs: [{from: read, exchange: pointwise}]}',
                    f'{{name: write, parallelism: 2, {self.UNEVEN}, '
                    'inputs: [{from: map, exchange: pointwise}]}'), self.FAULTS)
        self.assertEqual(len(self.steps('fatal')), 1)
        self.assertEqual(len(self.steps('crash')), 2)


class Copies(Decisions):
    OPTIONS = ('--set=execution.batch.speculative.enabled=true',
               '--set=execution.batch.speculative.block-slow-node-duration=0s',
               '--set=slow-task-detector.execution-time.baseline-ratio=0.3',
               '--set=slow-task-detector.execution-time.baseline-lower-bound=20s')

    def write_trace(self, *seconds):
        (self.folder / 'trace.csv').write_text('\n'.join(('s', *map(str, seconds), '')))
        return f'parallelism: {len(seconds)}, duration: {{trace: trace.csv, column: s, unit: s}}'

    def test_a_waiting_copy_replaces_a_failed_attempt_without_a_restart(self):
        self.write((f'{{name: map, {self.write_trace(10, 100, 100)}}}',),
                   '{at: 60 s, terminate: worker, target: 1}',
                   '{workers: 2, slots: 1, deploy: 0 s, restart: 5 s}')
        self.assertEqual(len(self.steps('fail-alone', *self.OPTIONS)), 1)
        self.assertEqual(self.steps('restart-timer', *self.OPTIONS), [])
        self.assertEqual(self.outcome(*self.OPTIONS)[0], 'FINISHED')

    def test_copies_that_need_more_slots_than_there_are_hang_the_job(self):
        self.write((f'{{name: map, {self.write_trace(10, 100, 100)}}}',),
                   '{at: 60 s, terminate: worker, target: 1}',
                   '{workers: 2, slots: 1, deploy: 0 s, restart: 5 s}')
        key = 'execution.batch.speculative.max-concurrent-executions'
        self.assertEqual(self.outcome(*self.OPTIONS, f'--set={key}=4'),
                         ('TIMEOUT', 'SPECULATION-SLOTS', 'copies-stalled'))
        self.assertIn(f'{key}: 2', self.lint(*self.OPTIONS, f'--set={key}=4'))

    def test_a_cancelled_copy_keeps_the_inputs_of_its_stage(self):
        self.write(('{name: read, parallelism: 1, duration: 10 s}',
                    f'{{name: map, {self.write_trace(10, 100, 110)}, inputs: [read]}}'), '',
                   '{workers: 2, slots: 3, deploy: 0 s}')
        self.assertEqual(len(self.steps('release')), 1)
        self.assertEqual(self.steps('release', *self.OPTIONS), [])
        self.assertEqual(self.outcome(*self.OPTIONS)[0], 'FINISHED')


class FakeMachine:
    release = '1.20.6'

    def __init__(self, *verdicts):
        self.verdicts = list(verdicts)

    def replay(self, steps):
        assert steps.read_text().startswith('recoup-steps 1\n')
        return self.verdicts.pop(0)


class Driver(Case):
    SAME = Verdict('same')
    KNOWN = Verdict('known', 'early-release', 10**9, 'the state of the job')

    def replay(self, *verdicts, accepts_known=False, **request):
        """The exit code and the screen."""
        request = driver.Request(RECOUP, **{'scenario': str(self.job), **request},
                                 seeds=range(7, 7 + len(verdicts)))
        with (contextlib.redirect_stdout(io.StringIO()) as screen,
              mock.patch.object(install, 'BUILD', self.folder)):
            (self.folder / 'lockstep').mkdir(exist_ok=True)
            results = driver.replay_all(request, FakeMachine(*verdicts))
            return driver.report(results, '1.20.6', accepts_known), screen.getvalue()

    def test_only_agreement_gives_0(self):
        for verdict, code in ((self.SAME, 0), (self.KNOWN, 1), (Verdict('different', 'log'), 1),
                              (Verdict('error'), 1), (Verdict('unsupported', 'shuffle'), 4)):
            self.assertEqual(self.replay(self.SAME, verdict)[0], code, verdict)

    def test_a_run_that_is_cut_off_is_no_agreement(self):
        for limit in 'stop-at=1ms', 'events-max=1':
            code, screen = self.replay(self.SAME, settings=(limit,))
            self.assertEqual(code, 4)
            self.assertIn('0 of 1 run agreed', screen)

    def test_an_empty_path_is_an_error(self):
        done = subprocess.run([sys.executable, '-B', ROOT / 'scripts' / 'validate-flink',
                               '--lockstep', ''], text=True, capture_output=True, check=False)
        self.assertEqual((done.returncode, 'is empty' in done.stderr), (2, True))

    def test_accepting_known_differences_hides_no_other(self):
        code, screen = self.replay(self.KNOWN, accepts_known=True)
        self.assertEqual(code, 0)
        self.assertIn('1 run had the known difference early-release', screen)
        self.assertEqual(self.replay(self.KNOWN, Verdict('different', 'end'),
                                     accepts_known=True)[0], 1)

    def test_the_printed_command_shows_the_run_that_differs(self):
        for scenario in str(self.job), None:
            screen = self.replay(self.SAME, Verdict('different', 'end'), scenario=scenario)[1]
            self.assertIn('with seed 8', screen)
            command = screen.partition('Show that run: recoup ')[2].splitlines()[0]
            done = subprocess.run([RECOUP, *command.split()], capture_output=True, check=False)
            self.assertIn(done.returncode, (0, 1), done.stderr)

    def test_the_jars_must_fit_the_profile(self):
        with self.assertRaisesRegex(RuntimeError, 'add --set profile=flink-1.20'):
            self.replay(self.SAME, settings=('profile=flink-2.3',))
        with self.assertRaisesRegex(RuntimeError, 'no release of Flink'):
            self.replay(self.SAME, settings=('profile=hardened',))

    def test_it_says_what_to_install(self):
        command = [sys.executable, ROOT / 'scripts' / 'validate-flink', '--lockstep', '--recoup',
                   RECOUP, '--flink-home', self.folder]
        for advice in 'the folder of a Flink distribution', 'install a JDK':
            done = subprocess.run(command, env={'PATH': '', 'PYTHONDONTWRITEBYTECODE': '1'},
                                  text=True, capture_output=True, check=False)
            self.assertEqual(done.returncode, 2)
            self.assertIn(advice, done.stderr)
            for jar in 'flink-dist.jar', 'flink-connector-files.jar':
                (self.folder / jar).touch()

    def test_generated_scenarios_run_on_each_release(self):
        for index, release in enumerate(driver.RELEASES.values()):
            for seed in range(10 * index, 10 * index + 10):
                scenario = json.dumps(generator.generate(seed, release))
                driver.simulate(RECOUP, driver.Run(seed, ('-',), scenario))


if __name__ == '__main__':
    unittest.main()
