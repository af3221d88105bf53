#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Under `ulimit -v`, a command gives its usual result, or a message and a documented exit code."""
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

RECOUP = os.path.abspath(sys.argv.pop(1))
EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'examples'
# Beyond what the program needs to start. RECOUP_TEST_STEP_KIB tries many more limits.
STEP_KIB = int(os.environ.get('RECOUP_TEST_STEP_KIB', '0'))
EXTRA_KIB = range(0, 12000, STEP_KIB) if STEP_KIB else (0, 200, 500, 1000, 1800, 3000, 6000)
SWEEP = 'sweep job.yaml --vary min-pause=30s,3min --runs 4 -j 2 --db'
WRITE = 'advise job.yaml --runs 2 --no-tune --config out/deployment.yaml --write'
COMMANDS = (
    'run job.yaml --trace out/trace.json --trail out/trail', 'run job.yaml --config -',
    'run job.yaml --runs 3 -j 2', 'curve job.yaml --points 3',
    'import revenue.json.gz -o out/job.yaml', 'lint .', 'lint --config deployment.yaml',
    WRITE, 'advise job.yaml --drill --runs 2 --config hdfs.yaml',
    'advise --jobs jobs --config hdfs.yaml --runs 2',
    'check job.yaml', 'bless job.yaml --runs 3 --dry-run', 'report good.db -o out/report.html',
    'recommend good.db', 'recommend good.db --minimize bytes', 'merge out/merged.db good.db',
    'postmortem crash', 'explain job.yaml', f'diff --with {shlex.quote(RECOUP)} job.yaml',
    'fuzz --runs 2 -o out/found', 'explore job.yaml', 'store recover job-events', 'list options',
    'help rules')
JOB = """version: 1
name: job
profile: flink-1.20
config-file: hdfs.yaml
cluster: {workers: 2, slots: 2}
job: {stages: [{name: a, parallelism: 8, duration: 1 min}]}
faults: [{at: 60%, kill: master}]
"""


class OutOfMemory(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = pathlib.Path(temporary.name) / 'work'
        shutil.copytree(EXAMPLES, self.folder)
        (self.folder / 'jobs').mkdir()
        (self.folder / 'job.yaml').write_text(JOB)
        (self.folder / 'jobs' / 'job.yaml').write_text(JOB.replace('config-file: hdfs.yaml\n', ''))
        low, self.floor_kib = 0, 1 << 20
        if self.recoup('--version', self.floor_kib).returncode != 0:
            self.skipTest('the sanitizers need more address space')
        while self.floor_kib - low > 64:
            middle = (low + self.floor_kib) // 2
            if self.recoup('--version', middle).returncode == 0:
                self.floor_kib = middle
            else:
                low = middle
        self.floor_kib += 64  # the size of the stack varies

    def recoup(self, command, limit_kib='unlimited'):
        with subprocess.Popen(
                ['sh', '-c', f'ulimit -c 0; ulimit -v {limit_kib}; exec "$0" {command}', RECOUP],
                cwd=self.folder, env={**os.environ, 'TMPDIR': str(self.folder)}, text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            # This also waits for child processes that hold the pipes.
            out, err = process.communicate((EXAMPLES / 'hdfs.yaml').read_text(), timeout=120)
        return subprocess.CompletedProcess(command, process.returncode, out, err)

    def run_afresh(self, command, limit_kib):
        """The result, and the text files that it leaves in out/."""
        out = self.folder / 'out'
        shutil.rmtree(out, ignore_errors=True)
        out.mkdir()
        shutil.copy(EXAMPLES / 'deployment.yaml', out)
        for path in self.folder.glob('jobs*.db*'):
            path.unlink()
        done = self.recoup(command, limit_kib)
        self.assertEqual(list(self.folder.rglob('*.tmp')), [])
        return done, {path.name: path.read_bytes() for path in out.iterdir()
                      if path.is_file() and '.db' not in path.name}

    def assert_reports_memory(self, done):
        # A search reports the runs that had enough memory.
        is_search = done.args.startswith(('fuzz', 'explore'))
        self.assertIn(done.returncode, (1, 4, 7) if is_search else (7,), done.stdout + done.stderr)
        self.assertIn('memory', done.stdout + done.stderr)

    def test_every_command_ends_with_its_result_or_a_message(self):
        self.assertEqual(self.recoup(f'{SWEEP} good.db').returncode, 0)
        original = (EXAMPLES / 'deployment.yaml').read_bytes()
        n_failed = 0
        for command in COMMANDS:
            usual, usual_files = self.run_afresh(command, 'unlimited')
            self.assertIn(usual.returncode, (0, 1, 4), usual.stderr)
            for extra_kib in EXTRA_KIB:
                with self.subTest(command=command, extra_kib=extra_kib):
                    done, files = self.run_afresh(command, self.floor_kib + extra_kib)
                    if (done.returncode, done.stdout, files) == (usual.returncode, usual.stdout,
                                                                 usual_files):
                        continue
                    n_failed += 1
                    self.assert_reports_memory(done)
                    for name, content in files.items():
                        self.assertIn(content, (usual_files.get(name), original), name)
        self.assertGreater(n_failed, len(COMMANDS) // 2)

    def test_advise_writes_nothing_if_only_its_runs_lack_memory(self):
        (self.folder / 'job.yaml').write_text(JOB.replace('parallelism: 8', 'parallelism: 32000'))
        done, files = self.run_afresh(WRITE, self.floor_kib + 8000)
        self.assert_reports_memory(done)
        self.assertIn('not written', done.stderr)
        self.assertEqual(files, {'deployment.yaml': (EXAMPLES / 'deployment.yaml').read_bytes()})

    def test_a_sweep_resumes(self):
        def finish(database):
            done = self.recoup(f'{SWEEP} {database} --retry crashed')
            self.assertEqual(done.returncode, 0, done.stderr)
            return self.recoup(f'sweep --hash {database}').stdout

        expected = finish('good.db')
        self.assertRegex(expected, '^[0-9a-f]+$')
        n_failed = 0
        for extra_kib in EXTRA_KIB:
            with self.subTest(extra_kib=extra_kib):
                done = self.recoup(f'{SWEEP} {extra_kib}.db', self.floor_kib + extra_kib)
                if done.returncode != 0:
                    n_failed += 1
                    self.assert_reports_memory(done)
                self.assertEqual(finish(f'{extra_kib}.db'), expected)
        self.assertGreater(n_failed, 0)


if __name__ == '__main__':
    unittest.main(verbosity=2)
