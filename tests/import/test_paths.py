# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs on standard input, and the file or folder that `import -o` names."""
import gzip
import json
import os
import subprocess
import sys

from command import Case, main
from flink_server import RECORDINGS

ARCHIVE = RECORDINGS['1.20.5']['archive'].encode()
LOCAL = '--set=storage=posix'  # the recorded cluster had one host
TABLE = b'stage,index,launch_ms,finish_ms\na,0,0,5000\na,1,0,9000\n'


class Paths(Case):
    def setUp(self):
        self.folder = self.new_folder()
        (self.folder / 'job.json').write_bytes(ARCHIVE)
        (self.folder / 'tasks.csv').write_bytes(TABLE)

    def recoup(self, *words, stdin=b'', codes=(0,)):
        done = subprocess.run([os.path.abspath(sys.argv[1]), *words], cwd=self.folder, input=stdin,
                              capture_output=True, check=False)
        self.assertIn(done.returncode, codes, done.stderr)
        return done

    def new_files(self):
        return {str(path.relative_to(self.folder)) for path in self.folder.rglob('*')
                if path.is_file()} - {'job.json', 'tasks.csv'}

    def test_output_names_a_file_or_a_folder(self):
        (self.folder / 'old.yaml').mkdir()
        for output in ('nightly.yaml', 'jobs/a b.yml', 'old.yaml', 'new.yaml/', 'plain'):
            self.recoup('import', 'job.json', '-o', output)
        self.assertEqual(self.new_files(), {'nightly.yaml', 'jobs/a b.yml', 'old.yaml/job.yaml',
                                            'new.yaml/job.yaml', 'plain/job.yaml'})
        self.assertIn('\nname: nightly\n', (self.folder / 'nightly.yaml').read_text())

    def test_the_file_finds_its_table_and_configuration(self):
        (self.folder / 'flink.yaml').write_text('heartbeat.timeout: 77 s\n')
        self.recoup('import', 'tasks.csv', '--exact', '--config', 'flink.yaml', '-o', 'a/b.yaml')
        self.assertEqual(self.new_files(), {'flink.yaml', 'a/b.yaml', 'a/b.csv'})
        self.assertIn(b'77 s', self.recoup('lint', 'a/b.yaml', '--verbose', codes=(1,)).stdout)

    def test_the_file_takes_one_job_and_is_not_overwritten(self):
        done = self.recoup('import', 'job.json', 'tasks.csv', '-o', 'a.yaml', codes=(2,))
        self.assertIn(b'cannot hold 2 jobs', done.stderr)
        self.assertEqual(self.new_files(), set())
        (self.folder / 'a.yaml').write_text('mine\n')
        self.recoup('import', 'job.json', '-o', 'a.yaml', codes=(2,))
        self.assertEqual((self.folder / 'a.yaml').read_text(), 'mine\n')

    def test_import_from_standard_input(self):
        for name, text in (('job.json', gzip.compress(ARCHIVE)), ('tasks.csv', TABLE)):
            self.recoup('import', name, '-o', 'a/job.yaml')
            self.recoup('import', '-', '-o', 'b', stdin=text)
            scenarios = [self.folder / folder / 'job.yaml' for folder in 'ab']
            self.assertEqual(*(path.read_text() for path in scenarios))
            for path in scenarios:
                path.unlink()
        self.assertIn(b'empty', self.recoup('import', '-', codes=(2,)).stderr)

    def test_lint_detects_a_configuration_on_standard_input(self):
        text = b'execution.batch.job-recovery.enabled: true\nhigh-availability.type: zookeeper\n'
        screens = [self.recoup('lint', *words, stdin=text, codes=(1,)).stdout
                   for words in (('-',), ('--config', '-'))]
        self.assertIn(b'REG-TWICE', screens[0])
        self.assertEqual(*screens)

    def test_jobs_on_standard_input(self):
        self.recoup('import', 'job.json')
        for name in ('job.json', 'job.yaml'):
            text = (self.folder / name).read_bytes()
            results = [json.loads(self.recoup('run', job, '--format', 'json', LOCAL, stdin=text,
                                              codes=(0, 1)).stdout) for job in ('-', name)]
            self.assertEqual(*(result['fingerprint'] for result in results))
            self.recoup('advise', '-', '--runs', '2', '--no-tune', stdin=text)
            self.recoup('sweep', '-', '--vary', 'min-pause=1s', '--runs', '2', LOCAL, stdin=text)
        self.assertIn('sweep.db', self.new_files())
        self.recoup('sweep', '-', '--print-sweep', stdin=ARCHIVE, codes=(2,))


if __name__ == '__main__':
    main()
