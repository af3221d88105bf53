# SPDX-License-Identifier: GPL-3.0-or-later
"""Flink's rules for speculative execution, on jobs whose results can be worked out by hand."""
import json
import math
import unittest

from releases import ReleaseCase

ENABLED = 'execution.batch.speculative.enabled'
BLOCK = 'execution.batch.speculative.block-slow-node-duration'
ATTEMPTS = 'execution.batch.speculative.max-concurrent-executions'
INTERVAL = 'slow-task-detector.check-interval'
BASELINE = 'slow-task-detector.execution-time.baseline-'
RESTARTS = {'restart-strategy.type': 'fixed-delay', 'restart-strategy.fixed-delay.delay': '0 s'}
RECOVERY = {'execution.batch.job-recovery.enabled': 'true',
            'execution.batch.job-recovery.snapshot.min-pause': '0 s'}
EVEN = {'name': 'a', 'parallelism': 4, 'duration': '100 s'}
FIRST = {'name': 'first', 'parallelism': 1, 'duration': '0 s'}
SKEW = {'name': 'a', 'parallelism': 4, 'inputs': ['first'],
        'duration': {'values': ['100 s', '100 s', '100 s', '400 s']}}
SLOW = {'at': '0 s', 'slow': 'taskmanager', 'target': 3, 'factor': 5}


class Speculation(ReleaseCase):
    def given(self, stages, faults=(), options=None, workers=4, slots=1, **more):
        self.user.write('job.yaml', json.dumps({
            'version': 1, 'name': 'job', 'profile': 'flink-1.20', 'job': {'stages': stages},
            'config': {ENABLED: 'true', **(options or {})}, 'faults': list(faults),
            'cluster': {'workers': workers, 'slots': slots, 'deploy': '0 s', 'reconnect': '10 ms'},
            'network': {'latency': '0 s'}, 'storage': 'ideal', 'ha': {'detect': '5 s'},
            'estimates': {'jobmaster-start': '0 s'}, **more}))

    def attempts(self, *arguments):
        """Of stage a: (subtask, start, end, is a copy, cause of its loss), with times in s."""
        self.job = self.user.json('run', 'job.yaml', '--trace=trace.json', *arguments)['job']
        return sorted((event['args']['subtask'], round(event['ts'] / 1e6, 3),
                       round((event['ts'] + event['dur']) / 1e6, 3), 'copy' in event['args'],
                       event['name'].partition(': ')[2])
                      for event in json.loads(self.user.read('trace.json'))['traceEvents']
                      if 'subtask' in event.get('args', {})
                      and event['args'].get('stage', event['name']) == 'a')

    def copies(self, *arguments):
        return [attempt[1:3] + attempt[4:] for attempt in self.attempts(*arguments) if attempt[3]]

    def cost(self):
        return round(self.job['makespan_ns'] / 1e9), round(self.job['lost_work_ns'] / 1e9)


class SlowTaskManager(Speculation):
    def test_it_slows_the_work_from_its_start_to_its_end(self):
        stage = EVEN | {'parallelism': 3}
        for fault, duration_s in (({}, 1500), ({'for': '50 s'}, 340), ({'at': '1 s'}, 1496),
                                  ({'at': '90 s', 'for': '100 s'}, 380)):
            self.given([stage], [SLOW | {'target': 0} | fault], {ENABLED: 'false'}, workers=1)
            self.attempts()
            self.assertEqual(self.cost(), (duration_s, 0), fault)

    def test_one_that_meets_no_attempt_tests_nothing(self):
        self.given([EVEN | {'parallelism': 1}], [SLOW], {ENABLED: 'false'})
        self.assertIn('Cannot tell', self.screen('run', 'job.yaml', codes=(4,)))

    def test_a_very_slow_one_is_no_hang(self):
        self.given([EVEN], [SLOW | {'factor': 1000}], {ENABLED: 'false'})
        self.assertEqual(self.ending(), 'finished')

    def test_it_needs_a_factor(self):
        self.given([EVEN], [{'at': '0 s', 'slow': 'taskmanager'}])
        self.assertIn('slow needs a factor', self.screen('run', 'job.yaml', codes=(2,)))


class Detector(Speculation):
    def test_a_copy_starts_at_the_baseline_and_the_first_finish_wins(self):
        self.given([EVEN], [SLOW])
        self.assertEqual(self.copies(), [(150, 250, '')])
        self.assertEqual(self.cost(), (250, 250))
        self.assertIn('cancelled because another attempt finished first',
                      self.screen('run', 'job.yaml'))

    def test_each_option_moves_the_copy(self):
        for options, start_s in (({BASELINE + 'multiplier': 2}, 200), ({INTERVAL: '40 s'}, 160),
                                 ({BASELINE + 'lower-bound': '3 min'}, 180)):
            self.given([EVEN], [SLOW], options)
            self.assertEqual(self.copies(), [(start_s, start_s + 100, '')], options)
        for options in ({BASELINE + 'ratio': 0.8}, {ATTEMPTS: 1},
                        {'jobmanager.scheduler': 'Default'}):
            self.given([EVEN], [SLOW], options)
            self.assertEqual(self.copies(), [], options)
        self.given([EVEN], [SLOW], {ATTEMPTS: 3})
        self.assertEqual([copy[:2] for copy in self.copies()], [(150, 250)] * 2)

    def test_the_copies_of_one_check_start_when_all_have_slots(self):
        stage = EVEN | {'duration': {'values': ['100 s', '200 s', '900 s', '900 s']},
                        'inputs': ['first'], 'parallelism': 4}
        options = {BASELINE + 'ratio': 0.25, BLOCK: '0 s'}
        self.given([FIRST, stage], options=options, workers=5)
        # Three subtasks are slow at 150 s, and two slots are free until one of them ends.
        self.assertEqual([copy[0] for copy in self.copies()], [200, 200])

    def test_long_subtasks_are_copied_in_vain_unless_they_read_more_bytes(self):
        self.given([FIRST, SKEW])
        self.assertEqual(self.copies(), [(150, 400, 'speculation')])
        self.given([FIRST, SKEW | {'skewed': True}])
        self.assertEqual(self.copies(), [])

    def test_it_agrees_with_a_detector_that_polls(self):
        count, interval_s = 200, 2
        stage = {'name': 'a', 'parallelism': count, 'rerun': 'fresh',
                 'duration': {'lognormal': {'median': '60 s', 'sigma': 0.9}}}
        for seed, ratio in enumerate((0.75, 0.5, 0.1, 0.9), 1):
            self.given([stage], options={BLOCK: '0 s', INTERVAL: f'{interval_s} s',
                                         BASELINE + 'lower-bound': '10 s',
                                         BASELINE + 'ratio': ratio}, slots=count)
            attempts = self.attempts(f'--seed={seed}')
            winners = [attempt for attempt in attempts if not attempt[4]]
            expected = {}
            for now_s in range(interval_s, math.ceil(self.cost()[0]) + 1, interval_s):
                times = sorted(end - start for _, start, end, *_ in winners if end <= now_s)
                if (len(times) >= ratio * count
                        and now_s >= max(10, 1.5 * times[round(ratio * count) // 2])):
                    expected = {subtask: now_s for subtask, _, end, *_ in winners
                                if end > now_s} | expected
            self.assertGreater(len(expected), 5)
            self.assertEqual({subtask: start for subtask, start, _, is_copy, _ in attempts
                              if is_copy}, expected)

    def test_it_does_not_poll(self):
        self.given([EVEN | {'duration': '10 h'}], [SLOW], {INTERVAL: '1 ms'})
        self.attempts('--set=events-max=200')
        self.assertEqual(self.cost(), (90_000, 90_000))


class Sweep(Speculation):
    def test_the_best_value_is_not_the_one_that_makes_no_copies(self):
        self.given([EVEN], [SLOW], RECOVERY)
        words = 'job.yaml', '--vary', BASELINE + 'multiplier=1.1,6', '--runs=10', '--db=job.db'
        self.assertIn('configuration has baseline-multiplier 1.1', self.screen('sweep', *words))
        self.assertRegex(self.screen('advise', *words), '[Ss]et baseline-multiplier to 1.1')

    def test_a_setting_that_changes_the_duration_is_judged_by_it(self):
        stage = {'name': 'a', 'parallelism': 16, 'rerun': 'fresh',
                 'duration': {'lognormal': {'median': '2 min', 'sigma': 1}}}
        self.given([stage], [], RECOVERY | RESTARTS | {BASELINE + 'multiplier': 9}, slots=8)
        for failure in 'crash', 'none', 'scenario':
            words = ('job.yaml', '--vary', BASELINE + 'multiplier=1.2', f'--failure={failure}',
                     f'--db={failure}.db')
            screen = self.screen('sweep', *words)
            self.assertIn('1.2 best', screen)
            self.assertIn('Failed Duration Change', screen)
            self.assertEqual('No fault' in screen, failure == 'crash')
        advice = self.screen('advise', *words)
        self.assertRegex(advice, r'multiplier to 1\.2\..* The job then takes')
        self.assertNotIn('Clearly worse', advice)

    def test_a_sweep_without_fixes_does_not_give_up_speculation_for_a_warning(self):
        self.given([EVEN], [SLOW], RECOVERY | RESTARTS)
        self.user.write('sweep.yaml', json.dumps({
            'version': 1, 'name': 'onoff', 'scenario': 'job.yaml', 'replications': 10,
            'axes': [{'path': ENABLED, 'values': [False, True]}]}))
        self.assertIn('current values are best', self.screen('sweep', 'sweep.yaml'))

    def test_a_sweep_of_a_condition_without_a_failure_shows_the_durations(self):
        self.given([EVEN], options={ENABLED: 'false'})
        self.assertIn('duration ranges from 1.67 min with workers=4 to 6.67 min', self.screen(
            'sweep', 'job.yaml', '--vary=cluster.workers=1', '--failure=none', '--db=job.db'))

    def test_a_recorded_parallelism_is_named_as_the_reason_for_no_effect(self):
        self.given([FIRST, EVEN | {'inputs': ['first'], 'parallelism': 'auto',
                                   'recorded-parallelism': 4}], options={ENABLED: 'false'})
        key = 'execution.batch.adaptive.auto-parallelism.max-parallelism'
        self.assertIn('A stage with recorded-parallelism does not use max-parallelism', self.screen(
            'sweep', 'job.yaml', f'--vary={key}=2,8', '--failure=none', '--db=job.db'))

    def test_the_row_that_turns_speculation_on_gets_its_fix(self):
        second = EVEN | {'name': 'b', 'inputs': ['a']}
        self.given([EVEN, second], [SLOW], RECOVERY | RESTARTS | {ENABLED: 'false'}, estimates={})
        words = 'job.yaml', f'--vary={ENABLED}=false,true', '--failure=scenario', '--db=job.db'
        screen = self.screen('sweep', *words)
        self.assertIn('false current', screen)
        self.assertIn('true best', screen)
        self.user.run('report', 'job.db', '-o', 'job.html')
        page = self.user.read('job.html')
        self.assertIn('>Duration<', page)
        self.assertRegex(page, r'<ul class="aside">\n(<li>[^<&]*, stage \w: \d cop.*\n)+</ul>')
        lines = {line['key']: line['value'] for line in self.user.json('advise', *words)['lines']}
        self.assertEqual((lines[ENABLED], lines[INTERVAL]), ('true', '30 s'))


class Blocks(Speculation):
    def test_a_blocked_node_gets_no_attempt_until_its_block_ends(self):
        second = {'name': 'b', 'parallelism': 4, 'duration': '100 s', 'inputs': ['a']}
        # The last check sees the slow attempt at 249 s. A free slow node takes a subtask of b.
        for block, duration_s in ('1 min', 559), ('2 min', 450), ('0 s', 500):
            self.given([EVEN, second], [SLOW], {BLOCK: block})
            self.attempts()
            self.assertEqual(self.cost()[0], duration_s, block)

    def test_a_sink_prevents_copies_but_not_blocks(self):
        for sink, has_copy in ('kafka', False), ('jdbc-upsert', False), ('sql-filesystem', True):
            self.given([EVEN | {'sink': sink}], [SLOW])
            self.assertEqual(bool(self.copies()), has_copy, sink)
        committer = {'name': 'c', 'parallelism': 4, 'duration': '1 s', 'inputs': ['a']}
        for sink, has_copy in ('filesystem', True), ('kafka-exactly-once', False):
            self.given([EVEN, committer | {'sink': sink}], [SLOW], profile='flink-2.3')
            self.assertEqual(bool(self.copies()), has_copy, sink)
            self.assertEqual(self.job['outcome'], 'finished')


class Sources(Speculation):
    def test_a_copy_reads_all_splits_of_its_subtask(self):
        for assignment in 'fixed', 'pull':
            source = {'connector': 'filesystem', 'splits': 4, 'assignment': assignment}
            self.given([EVEN | {'source': source}], [SLOW])
            self.assertEqual(self.copies(), [(150, 250, '')], assignment)
            self.assertEqual(self.job['outcome'], 'finished')

    def test_a_snapshot_has_all_splits_of_a_copy_that_has_won(self):
        last = {'name': 'b', 'parallelism': 1, 'duration': '100 s', 'inputs': ['a']}
        for assignment in 'fixed', 'pull':
            source = {'batch-snapshot': True, 'splits': 400, 'assignment': assignment}
            self.given([EVEN | {'source': source}, last],
                       [SLOW | {'factor': 100}, {'at': '400 s', 'kill': 'jobmanager'}], RECOVERY)
            self.assertEqual([cause for _, _, cause in self.copies()], [''], assignment)
            self.assertEqual(self.ending(), 'finished', assignment)


class Failures(Speculation):
    def test_a_failed_attempt_counts_but_its_subtask_goes_on(self):
        loss = {'at': '160 s', 'terminate': 'taskmanager', 'target': 3}
        self.given([EVEN], [SLOW, loss], RESTARTS)
        self.assertEqual(len(self.attempts()), 5)
        self.assertEqual(self.cost(), (250, 160))
        self.given([EVEN], [SLOW, loss])
        self.assertEqual(self.ending(), 'NO-RESTART')

    def test_a_crash_loses_both_attempts(self):
        self.given([EVEN], [SLOW | {'for': '200 s'}, {'at': '200 s', 'kill': 'jobmanager'}],
                   RECOVERY)
        lost = [attempt[1:] for attempt in self.attempts() if attempt[4] and attempt[1] < 200]
        self.assertEqual(lost, [(0, 200, False, 'running-at-crash'),
                                (150, 200, True, 'running-at-crash')])


class Recovery(Speculation):
    CRASH = {'at': '120 s', 'kill': 'jobmanager'}

    def test_recovered_subtasks_make_a_healthy_one_look_slow(self):
        self.given([FIRST, SKEW | {'skewed': True}], [self.CRASH], RECOVERY)
        (start_s, end_s, cause), = self.copies()
        self.assertEqual((round(end_s - start_s), cause), (340, 'speculation'))
        self.assertEqual(self.copies('--set=profile=hardened'), [])

    def test_a_lost_timer_hangs_the_job_and_a_longer_interval_prevents_that(self):
        last = {'name': 'b', 'parallelism': 1, 'duration': '1 s', 'inputs': ['a']}
        self.given([FIRST, SKEW | {'skewed': True}, last], [self.CRASH], RECOVERY | RESTARTS,
                   workers=1, slots=4)
        slow_start = '--set=estimates.jobmaster-start=2 s'
        self.assertEqual(self.ending(), 'finished')
        self.assertEqual(self.ending(slow_start), 'SPECULATION-HANG')
        for fix in f'{BLOCK}=0 s', f'{INTERVAL}=4 s':
            self.assertEqual(self.ending(slow_start, f'--set=config.{fix}'), 'finished')
        advice = self.user.json('advise', 'job.yaml', slow_start, '--no-tune', '--runs=10')
        lines = {line['key']: line['value'] for line in advice['lines']}
        self.assertEqual((lines[INTERVAL], BLOCK in lines), ('30 s', False))
        self.assertNotIn('SPECULATION-HANG', self.rules(f'--set=config.{INTERVAL}=30 s'))


class FirstJobMaster(Speculation):
    def setUp(self):
        super().setUp()
        last = {'name': 'b', 'parallelism': 1, 'duration': '1 s', 'inputs': ['a']}
        self.given([FIRST, SKEW, last], workers=1, slots=4, ha='none',
                   estimates={'jobmaster-start': '3 s'})

    def test_it_can_lose_its_timer_without_any_fault(self):
        job = self.user.json('run', 'job.yaml')['job']
        self.assertEqual((job['outcome'], job['cause']['name']), ('failed', 'SPECULATION-HANG'))
        self.assertEqual(round(job['makespan_ns'] / 1e9), 400 + 300)
        self.assertIn('SPECULATION-HANG', self.rules())

    def test_its_twin_keeps_the_timer(self):
        restarts = '--set=restart-strategy.type=exponential-delay'
        job = self.user.json('run', 'job.yaml', restarts)['job']
        self.assertEqual(job['outcome'], 'hung')
        self.assertLess(job['faultless_makespan_ns'], 500e9)

    def test_a_session_cluster_has_a_warm_jvm(self):
        session = '--set=config.execution.target=remote'
        self.assertEqual(self.ending(session), 'finished')
        self.assertNotIn('no effect', self.screen('run', 'job.yaml', session))


class Placement(Speculation):
    def test_speculation_that_cannot_act_passes_the_check(self):
        stages = [EVEN, EVEN | {'name': 'b', 'inputs': ['a']}]
        options = RESTARTS | {BASELINE + 'lower-bound': '100 h', BLOCK: '0 s'}
        bless = 'bless', '--why=first', '--runs=20'
        for enabled, words in ('false', bless), ('true', ('check',)):
            self.given(stages, [], options | {ENABLED: enabled}, workers=4, slots=4,
                       expect={'allow': ['failed', 'hung']})
            self.user.run(words[0], 'job.yaml', *words[1:], codes=(0,))


class Connectors(Speculation):
    def test_a_source_that_cannot_attribute_events_fails_the_job(self):
        self.given([EVEN | {'source': {'connector': 'hybrid'}}], options=RESTARTS)
        self.assertEqual(self.ending(), 'SPECULATION-SOURCE')
        self.assertEqual(self.ending(f'--set=config.{ENABLED}=false'), 'finished')
        self.assertIn(f'{ENABLED}: false', self.screen('run', 'job.yaml'))

    def test_no_sweep_turns_speculation_on_for_it(self):
        self.given([EVEN | {'source': {'connector': 'hybrid'}}], [SLOW], {ENABLED: 'false'})
        self.assertIn('true avoid', self.screen(
            'sweep', 'job.yaml', f'--vary={ENABLED}=true', '--failure=scenario', '--db=job.db'))

    def test_paimon_has_the_fix_from_its_first_release(self):
        for version, ending in ('0.9.0', 'SPECULATION-SOURCE'), ('1.3.1', 'finished'):
            self.given([EVEN | {'source': {'connector': 'paimon'}}],
                       options={'pipeline.jars': f'file:///paimon-flink-1.20-{version}.jar'})
            self.assertEqual(self.ending(), ending)

    def test_the_writers_of_an_older_iceberg_get_no_copies(self):
        committer = {'name': 'c', 'parallelism': 1, 'duration': '1 s', 'inputs': ['a'],
                     'sink': 'iceberg'}
        for version, has_copy in ('1.9.2', False), ('1.10.1', True):
            jar = f'file:///iceberg-flink-runtime-1.20-{version}.jar'
            self.given([EVEN, committer], [SLOW], {'pipeline.jars': jar},
                       **{'flink-release': '1.20.6'})
            self.assertEqual(bool(self.copies()), has_copy, version)


class Postmortem(Speculation):
    JOB = 'load (69ae1e631a4bf22667fd7384952a6590)'
    TASK = 'a (1/2) (54aa170dd46634662f6e601d8dace489_84bd33e4b1570c4e7e6286558b60a153_0_0)'

    def postmortem(self, before, after, exception):
        messages = (f"Initializing job '{self.JOB.replace(' ', "' ")}.", *before,
                    f"Starting execution of job '{self.JOB.replace(' ', "' ")} under job master "
                    'id 9726fe736bf7598837aea80d28b1410c.', *after,
                    f'{self.TASK} switched from SCHEDULED to FAILED on tm.\n{exception}',
                    f'Job {self.JOB} switched from state RUNNING to FAILING.',
                    f'Job {self.JOB} switched from state FAILING to FAILED.')
        self.user.write('jobmanager.log', ''.join(
            f'2027-01-09 10:{minute:02}:00,000 INFO  a.JobMaster [] - {message}\n'
            for minute, message in enumerate(messages)))
        return self.screen('postmortem', 'jobmanager.log')

    def test_a_block_without_a_timer_is_the_cause_of_missing_slots(self):
        discarded = ('The rpc endpoint a.JobMaster has not been started yet. Discarding message '
                     'LocalFencedMessage(97, a.RunAsync@4) until processing is started.')
        blocked = 'Newly added 1 blocked nodes. Total 1 blocked nodes currently.'
        timeout = 'a.TimeoutException: Pending slot request timed out in slot pool.'
        self.assertIn(f'{INTERVAL}: 30 s', self.postmortem([discarded], [blocked], timeout))
        self.assertNotIn('SPECULATION-HANG', self.postmortem([], [blocked], timeout))

    def test_a_source_that_cannot_attribute_events_needs_speculation_off(self):
        screen = self.postmortem([], [], 'a.IllegalStateException: The split enumerator A must '
                                 'implement SupportsHandleExecutionAttemptSourceEvent to be used')
        self.assertIn(f'{ENABLED}: false', screen)


class Input(Speculation):
    def test_a_value_that_flink_rejects_is_refused_with_its_position(self):
        self.given([EVEN])
        for key, value in ((INTERVAL, '0 s'), (BASELINE + 'ratio', 1), (BASELINE + 'ratio', -0.1),
                           (BASELINE + 'multiplier', 0), (BLOCK, '-1 s'), (ATTEMPTS, 'two'),
                           (ENABLED, 'yes')):
            self.user.write('flink.yaml',
                            f'{ENABLED if key != ENABLED else "a.b"}: true\n{key}: {value}\n')
            self.assertRegex(self.screen('run', 'job.yaml', '--config=flink.yaml', codes=(2,)),
                             r'flink\.yaml:2:\d+')
            self.assertIn('BAD-VALUE', self.errors('flink.yaml'))

    def test_such_a_value_is_ignored_without_speculation(self):
        self.given([EVEN], options={ENABLED: 'false', BASELINE + 'ratio': '1.0'})
        self.assertEqual(self.ending(), 'finished')
        self.assertNotIn('BAD-VALUE', self.rules())

    def test_flink_rejects_speculation_with_unfinished_producers(self):
        key = 'jobmanager.partition.hybrid.partition-data-consume-constraint'
        self.user.write('flink.yaml', f'{ENABLED}: true\n{key}: UNFINISHED_PRODUCERS\n')
        self.assertIn('BAD-VALUE', self.errors('flink.yaml'))
        self.given([EVEN], options={key: 'UNFINISHED_PRODUCERS'})
        self.assertIn('UNFINISHED_PRODUCERS', self.screen('run', 'job.yaml', codes=(2,)))
        self.assertEqual(self.ending(f'--set=config.{ENABLED}=false'), 'finished')

    def test_a_source_cannot_be_skewed(self):
        self.given([EVEN | {'skewed': True}])
        self.assertIn('skewed needs inputs', self.screen('run', 'job.yaml', codes=(2,)))

    def test_an_option_of_the_detector_is_useless_without_speculation(self):
        self.given([EVEN], options={ENABLED: 'false'})
        self.assertIn('A job without speculation does not use check-interval',
                      self.screen('run', 'job.yaml', f'--set=config.{INTERVAL}=5 s'))

    def test_the_first_lines_name_an_option_that_is_not_modelled(self):
        self.given([EVEN], options={'slot.idle.timeout': '5 s'})
        for more in (), ('--runs=3',):
            opening = self.user.run('run', 'job.yaml', *more).stdout.split('\n\n')[0]
            self.assertIn('slot.idle.timeout', opening)
            self.assertNotIn(ENABLED, opening)


if __name__ == '__main__':
    unittest.main(verbosity=2)
