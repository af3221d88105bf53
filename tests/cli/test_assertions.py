#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every command reports the file, line and condition of a failed assertion.

    test_assertions.py RECOUP_WITH_PLANTED_ASSERTION
"""
import workspace

MESSAGE = r'(?<!/)tests/cli/planted/asserting\.c:\d+: assertion failed: !is_planted'
JOB = """version: 1
name: job
profile: hardened
storage: hdfs
config: {execution.batch.job-recovery.enabled: true}
job: {stages: [{name: map, parallelism: %d, duration: 20 s}]}
cluster: {workers: 2, slots: 4}
faults: [{at: 50%%, kill: jobmanager}]
"""


class Assertions(workspace.Workspace):
    def setUp(self):
        super().setUp()
        self.write('job.yaml', JOB % 100)
        self.write('fault-free.yaml', JOB % 13)

    def test_every_command(self):
        for command in ('run', 'run --runs 2', 'check', 'bless --why x', 'bless --why x --runs 20',
                        'fuzz --runs 4', 'explore', 'advise --runs 4', 'curve', 'explain',
                        'sweep --vary flush-interval=1s,2s --runs 2'):
            name, *options = command.split()
            for job in 'job.yaml', 'fault-free.yaml':
                with self.subTest(command, job=job):
                    out = self.recoup(name, job, *options, codes=(3, 70))
                    self.assertRegex(f'{out} {self.errors}', MESSAGE)

    def test_files_keep_the_message(self):
        self.assertRegex(self.output('check', 'job.yaml', '--format', 'json', '--junit', 'out.xml',
                                     codes=(70,)), MESSAGE)
        self.assertRegex((self.folder / 'out.xml').read_text(), MESSAGE)

    def test_a_sweep_file(self):
        self.write('sweep.yaml', 'version: 1\nname: two\nscenario: job.yaml\nreplications: 2\n'
                                 'axes: [{path: cluster.workers, values: [2, 3]}]\n')
        for options in ('--dry-run',), ('--db', 'two.db'):
            self.output('sweep', 'sweep.yaml', *options, codes=(70,))
            self.assertRegex(self.errors, MESSAGE)
        self.assertRegex((self.folder / 'two.db').read_text('latin-1'), MESSAGE)

    def test_explain_ends_with_the_step_that_failed(self):
        out = self.output('explain', 'job.yaml', '--verbose', codes=(70,))
        self.assertRegex(out, r'^Last events of librecoup.*\n +\d+ +\d+ ns')
        self.assertRegex(out, rf'(?s)-> APPEND \S+ \d+ bytes.* ns  START epoch 2\n{MESSAGE}\n$')
        out = self.output('explain', 'fault-free.yaml', '--verbose', codes=(70,))
        self.assertRegex(out, rf' ns  STAGE_INITIALIZED\n{MESSAGE}\n$')


if __name__ == '__main__':
    workspace.main()
