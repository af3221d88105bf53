#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release stored opens in this build, with every row, and reading changes nothing.

    test_stored.py --recoup PROGRAM --source CHECKOUT --samples release-X
"""
import argparse
import collections
import contextlib
import csv
import gzip
import io
import json
import lzma
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest

NOBODY = 65534
# A migration computes these tables anew from the runs.
DERIVED = {'info', 'metric', 'summary'}
# A merge copies sweeps and their runs. It leaves out caches, and the tables of `advise --jobs`.
NOT_MERGED = re.compile(r'trial\..*|fleet.*|sweep\.resume_command')
ROW_NUMBER = re.compile(r'id|.*_id')
# A run that was under way is only planned in the merged file.
STATES = {'running': 'planned'}
# Early releases stored the credentials of a URL in commands.
CREDENTIALS = re.compile(r'(?<=://)[^/@\s]*@')


def query(database, sql):
    with contextlib.closing(sqlite3.connect(database)) as connection, connection:
        return connection.execute(sql).fetchall()


def list_columns(database):
    tables = query(database, "SELECT name FROM sqlite_master WHERE type = 'table'")
    return {table: [row[1] for row in query(database, f'PRAGMA table_info({table})')]
            for table, in tables if table not in DERIVED}


def read_rows(database, table, columns):
    def plain(column, value):
        if column.endswith('command') and value:
            return CREDENTIALS.sub('', value)
        return STATES.get(value, value) if column == 'state' else value

    rows = query(database, f'SELECT {", ".join(map(json.dumps, columns))} FROM {table}')
    return collections.Counter(tuple(map(plain, columns, row)) for row in rows)


class Stored(unittest.TestCase):
    recoup = source = samples = None

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(self.remove)
        self.folder.chmod(0o755)
        self.work = self.folder / 'work'
        shutil.copytree(self.samples, self.work)
        for path in self.work.glob('*.db*.?z'):
            decompress = gzip.decompress if path.suffix == '.gz' else lzma.decompress
            path.with_suffix('').write_bytes(decompress(path.read_bytes()))
        self.facts = json.loads((self.work / 'facts.json').read_text(encoding='utf-8'))

    def remove(self):
        self.work.chmod(0o755)
        shutil.rmtree(self.folder)

    def unpack(self, archive):
        subprocess.run(['tar', '-xf', archive], cwd=self.work, check=True)

    def expect(self, codes, *arguments, words=(), **options):
        done = subprocess.run([self.recoup, *arguments], cwd=self.work, text=True,
                              capture_output=True, check=False, **options)
        self.assertIn(done.returncode, codes if isinstance(codes, tuple) else (codes,),
                      f'{arguments}: {done.stdout}{done.stderr}')
        for word in words:
            self.assertIn(word, ' '.join((done.stdout + done.stderr).split()))
        return done.stdout.strip()

    def ask(self, sql, name):
        return query(self.work / name, sql)

    def read_files(self, name):
        """The database and its write-ahead log, which a reader may create empty."""
        return [path.read_bytes() for path in (self.work / name, self.work / f'{name}-wal')
                if path.exists() and path.stat().st_size > 0]

    def copy(self, name, target):
        for suffix in '', '-wal':
            if (self.work / f'{name}{suffix}').exists():
                shutil.copy(self.work / f'{name}{suffix}', self.work / f'{target}{suffix}')
        return self.work / target

    def assert_rows_are_kept(self, released, database, is_merged):
        for table, columns in list_columns(released).items():
            columns = [column for column in columns if not is_merged or not (
                ROW_NUMBER.fullmatch(column) or NOT_MERGED.fullmatch(f'{table}.{column}'))]
            if table == 'finding' and 'rule' in columns:  # a migration fills the missing ones in
                query(released, 'DELETE FROM finding WHERE rule IS NULL AND hazard IS NOT NULL')
            # A new file lacks the tables that only earlier releases filled, unless they had rows.
            if columns and read_rows(released, table, columns):
                lost = read_rows(released, table, columns) - read_rows(database, table, columns)
                self.assertEqual(list(lost)[:1], [], f'{database.name}: {table}: {columns}')

    def check_database(self, name):
        before = self.read_files(name)
        released = self.copy(name, f'released-{name}')
        sweeps = query(released, 'SELECT sweep_key, kind FROM sweep WHERE id IN'
                                 ' (SELECT sweep_id FROM point JOIN run ON point_id = point.id)')
        for key, kind in sweeps:
            self.assertTrue(self.expect(0, 'report', name, '--sweep', key, '--format', 'csv'))
            if kind == 'sweep' and key == sweeps[0][0]:
                for form in 'html', 'md', 'json':
                    self.assertTrue(self.expect(0, 'report', name, '--sweep', key, '--format', form,
                                                '-o', '-'))
                answer = self.expect((0, 4), 'recommend', name, '--sweep', key, '--format', 'json')
                self.assertEqual(json.loads(answer)['lines'], [], 'old advice can be harmful')
        self.expect(0, 'merge', f'merged-{name}', name)
        self.assertEqual(self.read_files(name), before)
        self.assertEqual(*(self.expect(0, 'sweep', '--hash', each)
                           for each in (name, f'merged-{name}')))
        self.assert_rows_are_kept(released, self.work / f'merged-{name}', is_merged=True)
        self.expect(0, 'run', 'tiny.yaml', '--set', 'cluster.slots=7', '--db', name)
        self.assert_rows_are_kept(released, self.work / name, is_merged=False)

    def test_every_database_keeps_its_rows(self):
        self.unpack('from-inputs.tar.xz')
        for name in sorted(path.name for path in self.work.glob('*.db')):
            with self.subTest(name):
                self.check_database(name)

    def test_the_content_hashes_are_those_of_the_release(self):
        for name in 'finished', 'killed':
            self.assertEqual(self.expect(0, 'sweep', '--hash', f'{name}.db'), self.facts[name])

    def test_the_export_has_the_values_that_it_had(self):
        then = list(csv.DictReader(io.StringIO((self.work / 'finished.csv').read_text())))
        now = list(csv.DictReader(io.StringIO(self.expect(
            0, 'report', 'finished.db', '--format', 'csv', '--sweep', 'flush'))))
        self.assertEqual(len(now), len(then))
        for old, new in zip(then, now, strict=True):
            self.assertEqual({key: new.get(key) for key in old}, old)

    def assert_old(self, name):
        """That the release which made the file can go on with it."""
        self.assertEqual(self.ask('PRAGMA user_version', name), [(self.facts['schema'],)])

    def test_a_refusal_leaves_the_file_to_its_release(self):
        for name, sweep in ('finished.db', 'sweep.yaml'), ('killed.db', 'slow-sweep.yaml'):
            before = self.expect(0, 'sweep', '--hash', name)
            self.expect(2, 'sweep', sweep, '--db', name,
                        words=[f'by Recoup {self.facts["recoup"]} with'])
            self.expect(2, 'merge', name, 'tiny.yaml')
            self.assertEqual(self.expect(0, 'sweep', '--hash', name), before)
            self.assert_old(name)

    def test_a_killed_migration_leaves_a_file_that_opens(self):
        """The trigger stalls the migration in its last step, inside its transaction."""
        self.ask('CREATE TRIGGER stall AFTER UPDATE ON info BEGIN SELECT count(*) FROM'
                 ' (WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i FROM n) SELECT i FROM n);'
                 ' END', 'finished.db')
        self.ask('PRAGMA journal_mode = DELETE', 'finished.db')
        released = self.copy('finished.db', 'released.db')
        with subprocess.Popen([self.recoup, 'merge', 'finished.db', 'killed.db'], cwd=self.work,
                              stdout=subprocess.DEVNULL) as merge:
            while merge.poll() is None and not (self.work / 'finished.db-journal').exists():
                time.sleep(0.01)
            self.assertIsNone(merge.poll())
            merge.kill()
        self.ask('DROP TRIGGER stall', 'finished.db')
        self.assert_old('finished.db')
        self.assertEqual(self.expect(0, 'sweep', '--hash', 'finished.db'), self.facts['finished'])
        self.expect(0, 'merge', 'finished.db', 'killed.db')
        self.assert_rows_are_kept(released, self.work / 'finished.db', is_merged=False)

    def test_a_killed_sweep_without_its_log(self):
        (self.work / 'killed.db-wal').unlink()
        for command in (['report', 'killed.db'], ['recommend', 'killed.db', '--minimize', 'delay'],
                        ['sweep', '--hash', 'killed.db'], ['merge', 'finished.db', 'killed.db']):
            self.expect(2, *command, words=['killed.db-wal', 'copy that file too'])

    def test_what_cannot_be_written_is_read(self):
        for path in self.work, *self.work.iterdir():
            path.chmod(0o555 if path.is_dir() else 0o444)
        # Another user cannot reach a program in root's home.
        self.recoup = shutil.copy(self.recoup, self.folder)
        options = {'user': NOBODY, 'group': NOBODY} if os.geteuid() == 0 else {}
        for name in 'finished', 'killed':
            self.assertEqual(self.expect(0, 'sweep', '--hash', f'{name}.db', **options),
                             self.facts[name])
            self.assertTrue(self.expect(0, 'report', f'{name}.db', '--format', 'md', **options))

    def test_version_1_of_the_database(self):
        with contextlib.closing(sqlite3.connect(self.work / 'first.db')) as connection:
            connection.executescript(
                (self.source / 'tests/database/version-1.sql').read_text(encoding='utf-8'))
        runs = 'SELECT run_key, fingerprint, job_lost_work_ns FROM run ORDER BY 1'
        self.expect(0, 'merge', 'merged.db', 'first.db')
        self.assertEqual(self.ask(runs, 'merged.db'), self.ask(runs, 'first.db'))
        self.assertEqual(self.ask('PRAGMA user_version', 'first.db'), [(1,)])

    def test_migration_adds_columns_and_keeps_a_view_of_the_user(self):
        self.ask('CREATE VIEW mine AS SELECT state FROM run', 'finished.db')
        self.expect(0, 'merge', 'finished.db', 'killed.db')
        self.assertEqual(self.ask('SELECT DISTINCT * FROM mine', 'finished.db'), [('FINISHED',)])
        self.assertEqual(self.ask("SELECT count(*) FROM v_run WHERE job_outcome = 'finished'"
                                  " AND effective_delay_ns = job_delay_ns AND sweep = 'flush'",
                                  'finished.db'), [(12,)])
        self.assertEqual(self.ask('SELECT * FROM axis WHERE role IS NULL', 'finished.db'), [])

    def test_a_default_sweep_shows_its_choice_and_how_to_repeat_it(self):
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        self.assertEqual(self.ask("SELECT fixes, min_pause_s FROM v_setting WHERE is_current"
                                  " AND sweep = 'tuned'", 'merged.db'), [('none', 180)])
        self.assertEqual(self.ask('SELECT DISTINCT status FROM v_setting', 'merged.db'),
                         [('none',)])
        screen = self.expect(0, 'recommend', 'tuned.db', words=['min-pause', 'recoup advise'])
        self.assertNotIn('execution.batch.job-recovery.snapshot.min-pause:', screen)
        self.assertIn('<svg', self.expect(0, 'report', 'tuned.db', '-o', '-'))

    def test_json_has_the_verdicts_of_an_earlier_rule(self):
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        stored = self.ask("SELECT label, verdict, reason FROM v_setting JOIN point ON id = point_id"
                          " WHERE sweep = 'tuned' AND verdict IS NOT NULL", 'merged.db')
        answer = json.loads(self.expect((0, 4), 'recommend', 'merged.db', '--format', 'json'))
        shown = {row['point']: (row['verdict'], row['reason']) for row in answer['rows']}
        self.assertTrue(stored)
        for label, verdict, reason in stored:
            self.assertEqual(shown[label], (verdict, reason))

    def test_the_front_and_the_least_lost_work_are_those_of_the_release(self):
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        stored = self.ask("SELECT label, is_on_front, verdict, lost_slot_hours FROM v_setting JOIN"
                          " point ON id = point_id WHERE sweep = 'tuned' AND is_on_front NOT NULL",
                          'merged.db')
        answer = json.loads(self.expect((0, 4), 'recommend', 'tuned.db', '--format', 'json'))
        self.assertEqual({row['point']: row['is_on_front'] for row in answer['rows']},
                         {label: bool(is_on_front) for label, is_on_front, _, _ in stored})
        safest = [lost for _, _, verdict, lost in stored
                  if verdict in ('recommended', 'best', 'equally-good', 'costs-more')]
        self.assertAlmostEqual(answer['least_lost_work']['lost_work_ns'] / 3.6e12, min(safest))

    def test_a_stored_advice_keeps_all_but_its_options(self):
        (stored,), = self.ask("SELECT json_extract(content, '$.members') FROM sweep_advice"
                              " WHERE kind = 'answer'", 'tuned.db')
        stored = json.loads(stored)
        answer = json.loads(self.expect(0, 'recommend', 'tuned.db', '--format', 'json'))
        self.assertEqual((answer['status'], answer['reason'], answer['lines']),
                         ('none', 'earlier-rule', []))
        for member in 'output', 'risks', 'withheld':
            self.assertEqual(answer[member], stored[member])
        failed = {each['row']: each['failed_ppm'] for each in stored['choices']}
        self.assertEqual({each['row']: each['failed_ppm'] for each in answer['choices']}, failed)
        # A sample has only some of the advice's runs, and the view of its release counts these.
        if self.ask("SELECT 1 FROM sqlite_master WHERE name = 'v_advice'", 'tuned.db'):
            failed = dict(self.ask('SELECT choice, round(1e4 * failed_percent) FROM v_advice',
                                   'tuned.db'))
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        self.assertEqual(set(self.ask('SELECT choice, round(1e4 * failed_percent), options,'
                                      ' is_recommended FROM v_advice', 'merged.db')),
                         {(choice, ppm, None, 0) for choice, ppm in failed.items()})
        for command in ('recommend', '--verbose'), ('report', '-o', '-'):
            text = self.expect(0, *command, 'tuned.db', words=['All fixes, no job recovery'])
            self.assertTrue(stored['lines'])
            self.assertEqual([line for line in stored['lines'] if line['text'] in text], [])

    def test_a_stored_advice_has_its_question_and_its_own_verdict(self):
        def screen():
            text = ' '.join(self.expect((0, 1, 4), 'recommend', 'merged.db').split())
            return text.partition("For today's advice")[0]

        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        self.ask("UPDATE sweep_advice SET content = json_set(content, '$.verdict', 'pass')"
                 " WHERE kind = 'answer'", 'merged.db')
        self.assertIn('passed the options that it advised', screen())
        self.assertNotIn('It asked', screen())
        self.ask("UPDATE advice SET status = 'none'", 'merged.db')
        self.ask("UPDATE sweep_advice SET content = json_set(content, '$.members.decide',"
                 " json('{}')) WHERE kind = 'answer'", 'merged.db')
        self.assertRegex(screen(), 'It asked whether duplicate rows are acceptable. Choice 1 '
                                   'accepts them.* passed the current options')

    def test_a_stored_advice_introduces_no_command_that_it_lacks(self):
        for database in sorted(self.work.glob('*.db')):
            done = subprocess.run([self.recoup, 'recommend', '--verbose', database],
                                  capture_output=True, text=True, check=False)
            self.assertNotRegex(done.stdout, r'run:\n(?!  recoup)', database.name)

    def test_a_new_decision_needs_no_count_of_seeds(self):
        self.expect(0, 'run', 'tiny.yaml', '--set', 'name=new', '--set', 'cluster.slots=7', '--db',
                    'finished.db')
        self.ask("INSERT INTO decision(point_id, least_point_id, verdict) VALUES(-1, -1, 'chosen')",
                 'finished.db')
        self.assertEqual(self.ask('SELECT new_seeds FROM decision WHERE point_id = -1',
                                  'finished.db'), [(0,)])

    def test_an_objective_gives_no_options_of_an_earlier_rule(self):
        answer = json.loads(self.expect((0, 1), 'recommend', 'tuned.db', '--minimize', 'bytes',
                                        '--format', 'json'))
        self.assertEqual((answer['status'], answer['lines']), ('none', []))

    def test_credentials_of_a_sweep_reach_no_output(self):
        self.expect(0, 'merge', 'merged.db', 'conditions.db')
        self.assertNotIn(b'NOTREAL', (self.work / 'merged.db').read_bytes())
        for command in ('report', '-o', '-'), ('recommend', '--minimize', 'delay', '--verbose'):
            self.assertNotIn('NOTREAL', self.expect((0, 1), *command, 'conditions.db'))

    def test_fleet_tables_accept_new_results(self):
        self.expect(0, 'advise', '--config', 'config.yaml', '--jobs', 'jobs', '--period', '1 day',
                    '--rate', 'crash=1', '--db', 'fleet.db', words=['nightly'])
        self.assertTrue(self.ask('SELECT * FROM fleet_case', 'fleet.db'))

    def test_scenario_and_sweep_files_load(self):
        if (self.work / 'examples.tar.xz').exists():
            self.unpack('examples.tar.xz')
        for path in sorted(self.work.glob('*.yaml')):
            text = path.read_text(encoding='utf-8')
            with self.subTest(path.name):
                if re.search(r'(?m)^(axes|scenario):', text):
                    self.expect(0, 'sweep', path.name, '--db', 'new.db', '--dry-run')
                elif re.search(r'(?m)^version: 1', text):
                    self.expect((0, 1, 4), 'run', path.name)

    def test_a_baseline_is_read_and_renewed(self):
        told = self.expect((0, 1, 4), 'check', 'tiny.yaml')
        self.assertNotIn('the scenario has changed', told)
        self.expect(0, 'bless', 'tiny.yaml', '--why', 'Another model.')
        self.assertIn('The first one.', (self.work / 'baselines/tiny.yaml').read_text())
        self.expect(0, 'check', 'tiny.yaml', '--strict')

    def test_a_statistical_baseline_still_fails_a_harmful_change(self):
        # A later model can find failures of the unchanged job, such as those after a drain.
        regression = 'regression: the change disables job recovery'
        self.assertNotIn(regression, self.expect((0, 1, 4), 'check', 'guarded.yaml'))
        path = self.work / 'guarded.yaml'
        path.write_text(path.read_text().replace('recovery.enabled: true',
                                                 'recovery.enabled: false'))
        self.assertIn(regression, self.expect(1, 'check', 'guarded.yaml'))


# Tests of what only later releases stored, with the sample that each needs.
NEEDS = {'test_an_objective_gives_no_options_of_an_earlier_rule': 'tuned.db.xz',
         'test_a_default_sweep_shows_its_choice_and_how_to_repeat_it': 'tuned.db.xz',
         'test_json_has_the_verdicts_of_an_earlier_rule': 'harmful.db.xz',
         'test_credentials_of_a_sweep_reach_no_output': 'conditions.db.xz',
         'test_fleet_tables_accept_new_results': 'fleet.db.gz',
         'test_a_statistical_baseline_still_fails_a_harmful_change': 'guarded.yaml'}

if __name__ == '__main__':
    parser = argparse.ArgumentParser()
    for option in 'recoup', 'source', 'samples':
        parser.add_argument(f'--{option}', required=True,
                            type=lambda path: pathlib.Path(path).resolve())
    arguments, rest = parser.parse_known_args()
    Stored.recoup, Stored.source = arguments.recoup, arguments.source
    Stored.samples = arguments.samples
    for case, sample in NEEDS.items():
        assert list(arguments.samples.parent.glob(f'release-*/{sample}')), sample
        if not (arguments.samples / sample).exists():
            delattr(Stored, case)
    # Only 0.14.0 and later have stored their advice with its choices.
    if json.loads((arguments.samples / 'facts.json').read_text(encoding='utf-8'))['schema'] < 14:
        del Stored.test_a_stored_advice_keeps_all_but_its_options
        del Stored.test_a_stored_advice_has_its_question_and_its_own_verdict
        del Stored.test_the_front_and_the_least_lost_work_are_those_of_the_release
    unittest.main(argv=[sys.argv[0], *rest])
