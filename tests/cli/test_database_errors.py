#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A database error is reported and commits nothing. Usage: test_database_errors.py RECOUP"""
import contextlib
import fcntl
import os
import resource
import shutil
import sqlite3
import subprocess

from test_labels import SWEEP, Case
from workspace import RECOUP, main

OUTSIDE = 7
RUN = ('run', 'job.yaml', '--runs', 3, '--db', 'to.db')
PLAN = (*SWEEP, '--db', 'to.db')
MERGE = ('merge', 'to.db', 'job.db')
WRITERS = (RUN, PLAN, MERGE)


class Errors(Case):
    def setUp(self):
        super().setUp()
        self.recoup(*SWEEP)
        self.recoup('run', 'job.yaml', '--set', 'name=other', '--db', 'to.db')
        self.path = self.folder / 'to.db'

    def dump(self):
        with contextlib.closing(sqlite3.connect(self.path)) as connection:
            # Cells have transactions of their own, and merge always creates the views again.
            return sorted(line for line in connection.iterdump()
                          if not line.startswith('INSERT INTO "cell'))

    def start(self, words, **options):
        return subprocess.Popen([RECOUP, *map(str, words)], cwd=self.folder, text=True,
                                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, **options)

    def assert_fails(self, process, pattern):
        self.assertRegex(process.communicate()[1], pattern, process.args)
        self.assertEqual(process.returncode, OUTSIDE, process.args)

    def assert_nothing_is_written(self, words, pattern, **options):
        before = self.dump()
        self.assert_fails(self.start(words, **options), pattern)
        self.assertEqual(self.dump(), before, words)

    def test_an_error_at_each_step_of_a_transaction(self):
        for words, tables in ((RUN, 'sweep point build run lost_work failover fault summary'),
                              (PLAN, 'sweep point axis axis_value point_origin plan'),
                              (MERGE, 'sweep point axis run failover execution plan')):
            for table in tables.split():
                with self.subTest(command=words[0], table=table):
                    self.sql('to.db', 'DROP TRIGGER IF EXISTS refuse')
                    self.sql('to.db', f'CREATE TRIGGER refuse BEFORE INSERT ON {table}'
                                      " BEGIN SELECT raise(FAIL, 'refused'); END")
                    self.assert_nothing_is_written(words, 'refused|constraint')

    def test_locked(self):
        before = self.dump()
        with contextlib.closing(sqlite3.connect(self.path)) as holder:
            holder.execute('BEGIN EXCLUSIVE')
            # They wait for the lock at the same time.
            for process in [self.start(words) for words in WRITERS]:
                self.assert_fails(process, 'locked|another')
        self.assertEqual(self.dump(), before)

    def test_a_new_file_stays_for_the_sweep_that_has_locked_it(self):
        self.path.unlink()
        with open(self.path, 'wb') as holder:
            fcntl.flock(holder, fcntl.LOCK_EX)
            self.assert_fails(self.start(PLAN), 'another sweep')
            self.assertTrue(self.path.exists())
        self.recoup(*PLAN)

    def test_full(self):
        def limit_files():
            resource.setrlimit(resource.RLIMIT_FSIZE, (16384, 16384))

        for words in WRITERS:
            self.assert_nothing_is_written(words, 'cannot be written: File too large',
                                           preexec_fn=limit_files)

    def test_read_only(self):
        # Unlike permissions, an unknown write version in the header also stops root.
        with open(self.path, 'r+b') as file:
            file.seek(18)
            file.write(b'\x03')
        for words in WRITERS:
            self.assert_nothing_is_written(words, 'read-only')

    def interrupt_a_write(self):
        """Leaves the files as a killed writer does: uncommitted pages, and their journal."""
        with contextlib.closing(sqlite3.connect(self.folder / 'job.db')) as writer:
            writer.executescript('PRAGMA journal_mode = DELETE; PRAGMA cache_size = 1; BEGIN;'
                                 ' DELETE FROM run WHERE id > 1;'
                                 ' CREATE TABLE filler AS SELECT zeroblob(1000000)')
            for suffix in '', '-journal':
                shutil.copy(self.folder / f'job.db{suffix}', f'{self.path}{suffix}')

    def test_readers_roll_back_an_interrupted_write(self):
        committed = self.recoup('report', 'job.db', '--format', 'csv')
        self.interrupt_a_write()
        self.assertEqual(self.recoup('report', 'to.db', '--format', 'csv'), committed)
        self.assertFalse((self.folder / 'to.db-journal').exists())

    def read_without_write_access(self):
        """Reads to.db by its name, and through a symbolic link."""
        (self.folder / 'link.db').symlink_to('to.db')
        self.path.chmod(0o444)
        self.folder.chmod(0o555)
        self.addCleanup(self.folder.chmod, 0o755)
        # Permissions do not stop root, unless it gives up the capability that overrides them.
        as_user = ['setpriv', '--bounding-set=-dac_override'] if os.geteuid() == 0 else []
        return [subprocess.run([*as_user, RECOUP, 'report', name, '--format', 'csv'],
                               cwd=self.folder, text=True, capture_output=True, check=False)
                for name in ('to.db', 'link.db')]

    def test_a_reader_that_may_not_roll_back(self):
        self.interrupt_a_write()
        for done in self.read_without_write_access():
            self.assertRegex(done.stderr, r'was interrupted, and\s+\S*to.db-journal')
            self.assertEqual((done.returncode, done.stdout), (OUTSIDE, ''))

    def test_such_a_reader_sees_the_write_ahead_log(self):
        before = self.recoup('report', 'job.db', '--format', 'csv')
        with contextlib.closing(sqlite3.connect(self.folder / 'job.db')) as writer:
            writer.executescript('PRAGMA journal_mode = WAL; UPDATE run SET job_lost_work_ns = 7')
            for suffix in '', '-wal':
                shutil.copy(self.folder / f'job.db{suffix}', f'{self.path}{suffix}')
        committed = self.recoup('report', 'job.db', '--format', 'csv')
        self.assertNotEqual(committed, before)
        for done in self.read_without_write_access():
            self.assertEqual(done.stdout.split(), committed.split(), done.stderr)

    def damage(self, table):
        [(size,)] = self.sql('to.db', 'PRAGMA page_size')
        pages = self.sql('to.db', f"SELECT rootpage FROM sqlite_master WHERE tbl_name = '{table}'"
                                  ' AND rootpage > 0')
        with open(self.path, 'r+b') as file:
            for (page,) in pages:
                file.seek((page - 1) * size)
                file.write(b'\xff' * size)

    def test_damaged(self):
        self.damage('point')
        for words in WRITERS:
            self.assert_fails(self.start(words), 'damaged')
            self.assertEqual(self.sql('to.db', 'SELECT name FROM sweep'), [('other',)])

    def test_nothing_is_reported_from_a_damaged_table(self):
        for table in ('sweep', 'point', 'axis', 'axis_value', 'point_origin', 'run', 'plan'):
            shutil.copy(self.folder / 'job.db', self.path)
            self.damage(table)
            for words in (('recommend', 'to.db'), ('report', 'to.db', '-o', '-')):
                self.assertEqual(self.recoup(*words, codes=(OUTSIDE,)), '')
                self.assertIn('damaged', self.errors)


if __name__ == '__main__':
    main()
