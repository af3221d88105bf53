# SPDX-License-Identifier: GPL-3.0-or-later
"""Hangs and duplicate rows in small hand-written logs."""
from command import Case, as_json, main, recoup

JOB = 'f' * 32
START = f"Starting execution of job 'etl' ({JOB}) under job master id 1."
VERTICES = ['Map', 'Sink: Writer', 'Sink: Committer', 'Source: Custom Source',
            't: Sink pre-commit aggregator: t', 't: Committer']
MAP, WRITER, COMMITTER, LEGACY, AGGREGATOR, SAFE_COMMITTER = VERTICES


def subtask(name, index, state='FINISHED'):
    attempt = f'{"a" * 32}_{VERTICES.index(name) + 1:032}_{index}_0'
    return f'{name} ({index + 1}/2) ({attempt}) switched from CREATED to {state}.'


def job_state(state):
    return f'Job etl ({JOB}) switched from state CREATED to {state}.'


class Logs(Case):
    def analyse(self, before, recovered, after=(), taskmanager=()):
        """Lines are one minute apart."""
        new = [START, 'Try to recover status from previously failed job master.', *recovered,
               'Replay all job events successfully.', job_state('RUNNING'), *after]
        folder = self.new_folder()
        for hour, lines in enumerate(filter(None, ([START, *before], new, taskmanager))):
            (folder / f'{hour}.log').write_text(''.join(
                f'2026-01-05 1{hour}:{minute:02}:00,000 INFO  a.B [] - {line}\n'
                for minute, line in enumerate(lines)))
        self.text = recoup('postmortem', *folder.iterdir()).stdout
        return as_json('postmortem', *folder.iterdir())['failovers'][0]

    def test_log_that_ends_at_running_is_a_hang(self):
        found = self.analyse([subtask(MAP, 0), subtask(MAP, 1)], [subtask(MAP, 0)])
        self.assertTrue(found['hangs'])
        self.assertIn('1 of 2 finished subtasks; 1 not recovered', self.text)
        self.assertIn('unless the log was cut', self.text)

    def test_cancelled_hang(self):
        self.assertTrue(self.analyse([subtask(MAP, 0)], [], [job_state('CANCELED')])['hangs'])
        self.assertNotIn('log was cut', self.text)

    def test_job_with_nothing_left_to_run_does_not_hang(self):
        done = [subtask(MAP, 0)]
        self.assertFalse(self.analyse(done, done, [job_state('FINISHED')])['hangs'])

    def test_writer_that_runs_again_after_its_commit(self):
        before = [subtask(WRITER, 0), subtask(WRITER, 1), subtask(COMMITTER, 0)]
        for again in (0, 1):
            found = self.analyse(before, [subtask(WRITER, 1 - again)],
                                 [subtask(WRITER, again, 'SCHEDULED')])
            self.assertEqual(found['possible_wrong_output'], again == 0)
            self.assertEqual('SINK-TWICE' in self.text, again == 0)

    def test_a_sink_that_repeats_its_commit_safely(self):
        lake = [subtask(WRITER, 0), subtask(AGGREGATOR, 0), subtask(SAFE_COMMITTER, 0)]
        for file_sink in [], [subtask(COMMITTER, 0)]:
            found = self.analyse(lake + file_sink, [], [subtask(WRITER, 0, 'SCHEDULED')])
            self.assertEqual(found['possible_wrong_output'], bool(file_sink))

    def test_a_hang_of_a_job_that_had_finished_blames_no_option(self):
        done = [subtask(MAP, 0)]
        self.assertTrue(self.analyse([*done, job_state('FINISHED')], done)['hangs'])
        self.assertIn('Cause     unknown: the job had FINISHED before the crash', self.text)

    def test_partly_recovered_input_format(self):
        done = [subtask(LEGACY, 0)]
        self.analyse(done, done, [subtask(LEGACY, 1, 'SCHEDULED')])
        self.assertIn('INPUT-TWICE', self.text)
        for after in ([subtask(LEGACY, i, 'SCHEDULED') for i in (0, 1)] + done,
                      [subtask(MAP, 0, 'SCHEDULED')]):
            self.assertFalse(self.analyse(done, done, after)['possible_wrong_output'])

    def test_application_state_is_not_the_job_state(self):
        found = self.analyse([], ['Application My ' + job_state('RUNNING')])
        self.assertEqual(found['phases_ms']['wait_workers'], 60000)

    def test_does_not_ask_for_logs_that_it_has(self):
        done = [subtask(MAP, 0)]
        self.analyse(done, done,
                     ['PartitionNotFoundException: Partition p not found', job_state('FAILED')],
                     [' Starting TaskManager (Version: 1.20.1)'])
        self.assertIn('an idle TaskManager does not log this race', self.text)


if __name__ == '__main__':
    main()
