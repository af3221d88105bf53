#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands print the same with the oldest supported SQLite, which comes from conda-forge.

Usage: test_oldest_sqlite.py RECOUP_WITH_SHARED_SQLITE FOLDER_FOR_SQLITE
"""
import gzip
import lzma
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

VERSION = '3.37'
TESTS = pathlib.Path(__file__).resolve().parents[1]
PROGRAM = sys.argv.pop(1)
PREFIX = pathlib.Path(sys.argv.pop(1))
sys.path.insert(0, str(TESTS / 'commands/sweep'))

from small_jobs import JOB, UNFIXED  # noqa: E402 - found through the line above

OLDEST = os.environ | {'LD_PRELOAD': str(PREFIX / 'lib' / 'libsqlite3.so.0'), 'LD_BIND_NOW': '1'}
GRID = 'sweep job.yaml --vary min-pause=5s,1min --vary cluster.workers=2,3 --runs 12'
PAGE_BYTES = 4096
# Each leaves a file beside the database, without which the database lacks pages or rows.
INTERRUPTED = {
    'wal': 'PRAGMA journal_mode = WAL; CREATE TABLE filler AS SELECT zeroblob(100000)',
    'journal': 'PRAGMA journal_mode = DELETE; PRAGMA cache_size = 1; BEGIN; DELETE FROM run;'
               'CREATE TABLE filler AS SELECT zeroblob(100000)'}
DIE = 'import os, sqlite3, sys; c = sqlite3.connect("a.db"); c.executescript(sys.argv[1]); ' \
      'os._exit(0)'


def output(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode in (0, 1, 4), f'{command}: {done.stderr}'
    return done.returncode, done.stdout


class OldestSqlite(unittest.TestCase):
    def compare(self, files, *commands):
        """Also reads all views of out.db."""
        results = []
        for environment in OLDEST, os.environ:
            with tempfile.TemporaryDirectory() as folder:
                for name, content in files.items():
                    pathlib.Path(folder, name).write_bytes(content)
                screens = [output(PROGRAM, *shlex.split(command), cwd=folder, env=environment)
                           for command in commands]
                results.append([(code, text.replace(folder, '')) for code, text in screens])
                shell = (PREFIX / 'bin' / 'sqlite3', f'{folder}/out.db')
                _, views = output(*shell, "SELECT name FROM sqlite_master WHERE type = 'view'")
                self.assertIn('v_setting', views)
                for view in views.split():
                    self.assertEqual(output(*shell, f'SELECT * FROM {view}')[0], 0, view)
        for command, oldest, usual in zip(commands, *results, strict=True):
            self.assertEqual(oldest, usual, command)

    def test_the_program_uses_that_library(self):
        self.assertIn(f'{VERSION}.', output(PREFIX / 'bin' / 'sqlite3', '--version')[1])
        bindings = subprocess.run([PROGRAM, '--version'], env=OLDEST | {'LD_DEBUG': 'bindings'},
                                  capture_output=True, text=True, check=True).stderr
        self.assertTrue(any(f'file {PROGRAM} ' in line and str(PREFIX) in line
                            and 'sqlite3_step' in line for line in bindings.splitlines()))

    def test_new_results(self):
        self.compare({'job.yaml': JOB.encode(), 'flink.yaml': UNFIXED.encode()},
                     'advise job.yaml', 'sweep job.yaml --db job.db', 'report job.db',
                     'recommend job.db --format json', 'run job.yaml --db job.db',
                     f'{GRID} --shard 1/2 --db 1.db', f'{GRID} --shard 2/2 --db 2.db',
                     'merge out.db 1.db 2.db', f'{GRID} --db out.db', 'sweep --hash out.db',
                     'recommend out.db --across workers --minimize delay',
                     'report out.db --format csv')

    def test_stored_results(self):
        stored = sorted(TESTS.glob('compatibility/*/finished.db.gz'))
        self.assertGreater(len(stored), 8)
        for path in stored + sorted(TESTS.glob('compatibility/*/tuned.db.?z')):
            codec = gzip if path.suffix == '.gz' else lzma
            with self.subTest(path):
                old = codec.decompress(path.read_bytes())
                self.compare({'old.db': old},
                             'recommend old.db', 'merge out.db old.db', 'sweep --hash out.db')
                self.compare({'out.db': old, 'job.yaml': JOB.encode(),
                              'flink.yaml': UNFIXED.encode()},
                             'run job.yaml --db out.db', 'sweep --hash out.db')


class DamagedFiles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / 'job.yaml').write_text(JOB)
        (self.folder / 'flink.yaml').write_text(UNFIXED)
        self.assertIn(self.call(f'{GRID} --db whole.db').returncode, (0, 1, 4))
        self.whole = (self.folder / 'whole.db').read_bytes()
        self.database = self.folder / 'a.db'

    def call(self, command, environment=OLDEST):
        return subprocess.run([PROGRAM, *shlex.split(command)], cwd=self.folder, env=environment,
                              capture_output=True, text=True, check=False)

    def test_missing_pages_are_rejected_before_any_write(self):
        cut = self.whole[:-PAGE_BYTES]
        for command in ('recommend a.db', 'report a.db', 'sweep --hash a.db', 'merge out.db a.db',
                        'merge a.db whole.db', 'run job.yaml --db a.db', f'{GRID} --db a.db',
                        'run job.yaml --runs 4 --db a.db', 'sweep job.yaml --db a.db'):
            with self.subTest(command):
                self.database.write_bytes(cut)
                oldest, usual = self.call(command), self.call(command, os.environ)
                self.assertIn('the database is damaged', oldest.stderr)
                self.assertEqual(oldest.returncode, usual.returncode)
                self.assertTrue(self.database.read_bytes() == cut)

    def test_an_interrupted_write_is_no_damage(self):
        expected = self.call('sweep --hash whole.db').stdout
        for suffix, script in INTERRUPTED.items():
            for command in 'sweep --hash a.db', 'merge a.db whole.db':
                with self.subTest(suffix=suffix, command=command):
                    for path in self.folder.glob('a.db*'):
                        path.unlink()
                    self.database.write_bytes(self.whole)
                    subprocess.run([sys.executable, '-c', DIE, script], cwd=self.folder, check=True)
                    self.assertGreater((self.folder / f'a.db-{suffix}').stat().st_size, 0)
                    self.assertEqual(self.call(command).returncode, 0)
                    self.assertEqual(self.call('sweep --hash a.db').stdout, expected)


if __name__ == '__main__':
    if not (PREFIX / 'bin' / 'sqlite3').exists():
        if shutil.which('micromamba') is None:
            print(f'micromamba is not installed, so SQLite {VERSION} is not available')
            sys.exit(77)
        subprocess.run(['micromamba', 'create', '-qy', '-p', PREFIX, '-c', 'conda-forge',
                        f'sqlite={VERSION}'], check=True)
    unittest.main(verbosity=2)
