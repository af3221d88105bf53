# SPDX-License-Identifier: GPL-3.0-or-later
"""No command passes a job whose storage the runs can only guess."""
import unittest

from outputs import JOB, OFF, OutputCase

DIRECTORY = 'high-availability.storageDir'
AUTO_PARALLELISM = 'execution.batch.adaptive.auto-parallelism.enabled'
GUESSES = {'file:///data/ha': 'LOCAL-DISK', '/data/ha': 'LOCAL-DISK', '${HA_DIR}': 'TEMPLATE'}
COMMANDS = (['lint'], ['run'], ['run', '--runs=10'], ['check'],
            ['sweep', '--vary=min-pause=1min', '--runs=10'])


class Storage(OutputCase):
    def assert_codes(self, code):
        self.user.run('bless', 'job.yaml', '--runs=10', '--why=First.')
        for command, *options in COMMANDS:
            done = self.user.run(command, 'job.yaml', *options, codes=(code,))
            if code != 0:
                self.assertIn('`storage: ', ' '.join((done.stdout + done.stderr).split()))

    def test_a_guess_needs_the_key(self):
        for directory, rule in GUESSES.items():
            with self.subTest(directory):
                self.given(options={DIRECTORY: directory})
                self.assert_codes(4)
                self.assertRegex(self.advise(), rf'The problem below remains: [^.]* \({rule}\)')
                self.given(options={DIRECTORY: directory}, job=JOB + 'storage: nfs\n')
                self.assert_codes(0)

    def test_a_comment_accepts_a_local_path(self):
        self.given(options={DIRECTORY: '/data/ha'},
                   job=JOB + '# recoup: allow LOCAL-DISK until 2999-01-01, one host\n')
        self.assert_codes(0)

    def test_a_template_behind_the_scheme_hides_nothing(self):
        def simulate(directory):
            self.given(options={DIRECTORY: directory})
            return self.user.json('run', 'job.yaml')['fingerprint']

        self.assertNotEqual(simulate('hdfs://host/ha'), simulate('s3://host/ha'))
        for scheme in 'hdfs', 's3':
            for host in '${HOST}', '{{ .Values.host }}':
                self.assertEqual(simulate(f'{scheme}://{host}/ha'), simulate(f'{scheme}://host/ha'))
        self.given(options={DIRECTORY: 'hdfs://${HOST}/ha'})
        self.assert_codes(0)

    def test_lint_needs_the_scheme_only_where_a_rule_depends_on_it(self):
        for options, code in (({AUTO_PARALLELISM: 'true'}, 4), ({AUTO_PARALLELISM: 'false'}, 0),
                              ({AUTO_PARALLELISM: 'true'} | OFF, 0)):
            self.given(options={DIRECTORY: '${HA_DIR}', 'parallelism.default': 8} | options)
            self.user.run('lint', '--config=flink.yaml', codes=(code,))


class Partitions(OutputCase):
    def test_only_a_job_with_partitions_needs_a_longer_lease(self):
        kubernetes = {'high-availability.type': 'kubernetes', 'kubernetes.cluster-id': 'c'}
        single = JOB.replace(JOB.splitlines()[9] + '\n', '')
        known = single.replace('name: scan,', 'name: scan, sink: jdbc-upsert,')
        for job, needs_lease in (JOB, True), (single, True), (known, False):
            self.given(options=kubernetes, job=job)
            done = self.user.run('lint', 'job.yaml', codes=(0, 1))
            self.assertEqual('error K8S-RACE' in done.stderr, needs_lease)
        self.assertNotIn('lease-duration: 75 s', self.advise())
        runs = self.user.run('run', 'job.yaml', '--failure=crash', '--runs=100').stdout
        self.assertIn('0 of 100', runs)


if __name__ == '__main__':
    unittest.main(verbosity=2)
