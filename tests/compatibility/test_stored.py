#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release stored opens in this build: each sample of release-*/ is reported, recommended
from, merged, hashed, checked against and gone on with, and reading changes none of them."""
import argparse
import csv
import glob
import gzip
import io
import json
import lzma
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

NOBODY = 65534
# Per release: --runs of its default sweep, and the failed runs and all runs of the current point.
TUNED = {'0.3.0': (5, 9, 10), '0.4.0': (10, 19, 20), '0.5.0': (10, 19, 20), '0.6.0': (10, 35, 40),
         '0.7.0': (10, 9, 10), '0.8.0': (10, 9, 10), '0.9.0': (10, 9, 10), '0.10.0': (10, 9, 10),
         '0.11.0': (10, 9, 10), '0.12.0': (10, 9, 10)}
# The selection rule of each release that stored one.
RULES = {'0.5.0': 2, '0.6.0': 3, '0.7.0': 4, '0.8.0': 5, '0.9.0': 6, '0.10.0': 6, '0.11.0': 7,
         '0.12.0': 8}
# Cases for what only later releases stored, with the sample that each needs.
NEEDS = {'test_a_choice_that_fell_back_to_the_current_pause_stays': 'unclear.json',
         'test_a_sweep_of_options_keeps_its_recommendation': 'options.json',
         'test_a_sweep_of_conditions_compares_its_points_and_shows_no_credentials':
         'conditions.json',
         'test_a_sweep_of_one_crash_time_keeps_its_recommendation': 'instant.json',
         'test_a_sweep_of_a_filesink_job_keeps_its_recommendation': 'filesink.json',
         'test_a_harmful_value_stays_rejected': 'harmful.json',
         'test_a_withheld_value_stays_rejected': 'withheld.json',
         'test_a_value_without_a_gain_stays_rejected': 'no-gain.json',
         'test_an_omitted_axis_stays_omitted': 'omitted-axis.json',
         'test_an_open_issue_still_comes_first': 'open-issue.json',
         'test_each_condition_keeps_its_recommendation': 'cluster-sizes.json',
         'test_no_pause_is_recommended_for_a_job_with_a_committer': 'committer.json',
         'test_a_default_sweep_keeps_its_recommendation': 'tuned.json',
         'test_a_printed_sweep_file_runs': 'tuned-sweep.yaml',
         'test_fleet_tables_survive_and_accept_new_results': 'fleet.db.gz',
         'test_statistical_baseline': 'guarded.yaml',
         'test_migration_keeps_a_view_of_the_user': 'guarded.yaml'}  # as old as the outcomes


def harm_tests(result):
    return [(test['values'], test['result'], test['effects']) for test in result['harm_tests']]


def choices_by_condition(result):
    return [(condition['values'], condition['verdict'], condition['balanced']['point'])
            for condition in result['conditions']]


class Stored(unittest.TestCase):
    recoup = source = samples = None

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(self.remove)
        os.chmod(self.folder, 0o755)
        self.work = os.path.join(self.folder, 'work')
        shutil.copytree(self.samples, self.work)
        for path in glob.glob(os.path.join(self.work, '*.[gx]z')):
            unpack = gzip.open if path.endswith('.gz') else lzma.open
            with unpack(path) as packed, open(path[:-3], 'wb') as stream:
                shutil.copyfileobj(packed, stream)
            os.remove(path)
        with open(os.path.join(self.work, 'facts.json'), encoding='utf-8') as stream:
            self.facts = json.load(stream)
        with open(os.path.join(self.source, 'models/version.h'), encoding='utf-8') as stream:
            model = int(re.search(r'MODEL_VERSION (\d+)', stream.read()).group(1))
        self.same_model = model == self.facts['model']

    def remove(self):
        os.chmod(self.work, 0o755)
        shutil.rmtree(self.folder)

    def path(self, name):
        return os.path.join(self.work, name)

    def expect(self, code, *arguments, words=(), **options):
        done = subprocess.run([self.recoup, *arguments], cwd=self.work, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, **options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        for word in words:
            self.assertIn(word, done.stdout + done.stderr)
        return done.stdout.strip()

    def bytes(self, *names):
        content = []
        for name in names:
            with open(self.path(name), 'rb') as stream:
                content.append(stream.read())
        return content

    def ask(self, sql, name):
        connection = sqlite3.connect(self.path(name))
        try:
            return connection.execute(sql).fetchall()
        finally:
            connection.close()

    def forbid_writing(self):
        """Options under which the program can create nothing in the samples' folder."""
        os.chmod(self.work, 0o555)
        for name in os.listdir(self.work):
            os.chmod(self.path(name), 0o555 if os.path.isdir(self.path(name)) else 0o444)
        # Another user cannot reach a program in root's home.
        self.recoup = shutil.copy(self.recoup, self.folder)
        return {'user': NOBODY, 'group': NOBODY} if os.geteuid() == 0 else {}

    def read_all(self, name, digest, **options):
        """Every command that reads, and that it changes nothing."""
        self.assertEqual(self.expect(0, 'sweep', '--hash', name, **options), digest)
        for form in ('md', 'csv', 'json', 'html'):
            self.assertNotEqual(self.expect(0, 'report', name, '--format', form, '-o', '-',
                                            **options), '')
        # From schema 7 on, a database knows that runs of a sweep are missing.
        is_incomplete = name == 'killed.db' and self.facts['schema'] >= 7
        self.expect(4 if is_incomplete else 0, 'recommend', name, '--minimize', 'lost-work',
                    **options)

    def test_a_finished_sweep(self):
        before = self.bytes('finished.db')
        self.read_all('finished.db', self.facts['finished'])
        self.expect(0, 'merge', 'merged.db', 'finished.db')
        self.assertEqual(self.expect(0, 'sweep', '--hash', 'merged.db'), self.facts['finished'])
        self.assertEqual(self.bytes('finished.db'), before)

    def test_the_report_has_the_values_that_it_had(self):
        then = list(csv.DictReader(io.StringIO(self.bytes('finished.csv')[0].decode())))
        now = list(csv.DictReader(io.StringIO(self.expect(
            0, 'report', 'finished.db', '--format', 'csv', '--sweep', 'flush'))))
        self.assertEqual(len(now), len(then))
        for old, new in zip(then, now):
            self.assertEqual({key: new.get(key) for key in old}, old)

    def can_resume(self):
        """Only a build with the model and the source digest of a sweep adds runs to it."""
        return self.same_model and self.source_digest() in self.expect(0, '--version')

    def source_digest(self):
        # Opening killed.db here would apply its log before the program has seen it.
        (digest,), = self.ask("SELECT source_digest FROM sweep WHERE name = 'flush'", 'finished.db')
        return digest

    def go_on(self, name, sweep, words, digest):
        """Goes on with a sweep: to the same end with the same sources, else not at all."""
        before = self.expect(0, 'sweep', '--hash', name)
        if self.can_resume():
            self.expect(0, 'sweep', sweep, '--db', name, '--verbose', words=words)
            self.assertEqual(self.expect(0, 'sweep', '--hash', name), digest)
            return
        commit = {2: ' (commit 89d3346)', 3: ' (commit 93cd809)'}.get(self.facts['model'], '')
        told = ['by Recoup %s%s with model version %d' % (self.facts['recoup'], commit,
                                                          self.facts['model']),
                'results. Run it again' if name == 'finished.db' else
                'Finish it with Recoup %s%s,' % (self.facts['recoup'], commit)]
        if self.same_model:
            told = ['by Recoup %s with source digest %s' % (self.facts['recoup'],
                                                            self.source_digest())]
        self.expect(2, 'sweep', sweep, '--db', name, words=told)
        self.expect(2, 'sweep', sweep, '--db', name, '--dry-run', words=told)
        self.assertEqual(self.expect(0, 'sweep', '--hash', name), before)
        self.assert_old(name)

    def assert_old(self, name):
        """That the release which made the file can go on with it."""
        self.assertEqual(self.ask('PRAGMA user_version', name), [(self.facts['schema'],)])

    def test_a_refused_merge_leaves_the_file_to_its_release(self):
        self.expect(2, 'merge', 'finished.db', 'tiny.yaml')
        self.assert_old('finished.db')
        self.expect(0, 'merge', 'finished.db', 'killed.db')
        self.assertEqual(self.ask('SELECT count(*) FROM run', 'finished.db'),
                         [(self.facts['runs before the kill'] + 13,)])

    def test_a_finished_sweep_is_done(self):
        self.go_on('finished.db', 'sweep.yaml', ['invocation: 0 new'], self.facts['finished'])

    def test_a_killed_sweep_goes_on(self):
        before = self.bytes('killed.db', 'killed.db-wal')
        self.read_all('killed.db', self.facts['killed'])
        self.expect(0, 'merge', 'merged.db', 'killed.db')
        self.assertEqual(self.expect(0, 'sweep', '--hash', 'merged.db'), self.facts['killed'])
        self.assertEqual(self.bytes('killed.db', 'killed.db-wal'), before)
        left = 40 - self.facts['runs before the kill']
        self.go_on('killed.db', 'slow-sweep.yaml', ['invocation: %d new' % left],
                   self.facts['killed, then finished'])

    def test_a_killed_sweep_without_its_log(self):
        os.remove(self.path('killed.db-wal'))
        for command in (['report', 'killed.db'], ['recommend', 'killed.db', '--minimize', 'delay'],
                        ['sweep', '--hash', 'killed.db'], ['merge', 'finished.db', 'killed.db']):
            self.expect(2, *command, words=['killed.db-wal', 'copy that file too'])
        # Nothing of the sweep is there, so it begins anew, whatever the model.
        self.expect(0, 'sweep', 'slow-sweep.yaml', '--db', 'killed.db', '--verbose',
                    words=['invocation: 40 new'])

    def test_what_cannot_be_written_is_read(self):
        shutil.copy(self.path('killed.db'), self.path('alone.db'))
        options = self.forbid_writing()
        self.read_all('finished.db', self.facts['finished'], **options)
        self.read_all('killed.db', self.facts['killed'], **options)
        self.expect(2, 'report', 'alone.db', '--format', 'md', words=['alone.db-wal'], **options)
        merged = os.path.join(tempfile.gettempdir(), os.path.basename(self.folder) + '.db')
        try:
            self.expect(0, 'merge', merged, 'killed.db', 'finished.db', **options)
            self.assertEqual(self.ask('SELECT count(*) FROM run', merged),
                             [(self.facts['runs before the kill'] + 13,)])
        finally:
            os.remove(merged)

    def test_version_1_of_the_database(self):
        with open(os.path.join(self.source, 'tests/results/golden/version-1.sql'),
                  encoding='utf-8') as stream:
            connection = sqlite3.connect(self.path('first.db'))
            connection.executescript(stream.read())
            connection.close()
        before = self.bytes('first.db')
        digest = self.expect(0, 'sweep', '--hash', 'first.db')
        self.read_all('first.db', digest)
        self.expect(0, 'merge', 'merged.db', 'first.db')
        self.assertEqual(self.expect(0, 'sweep', '--hash', 'merged.db'), digest)
        self.assertEqual(self.bytes('first.db'), before)
        self.assertEqual(self.ask('PRAGMA user_version', 'first.db'), [(1,)])

    def test_migration_adds_the_effective_delay(self):
        self.expect(0, 'merge', 'merged.db', 'finished.db')
        self.expect(0, 'merge', 'finished.db', 'killed.db')
        for name in ('merged.db', 'finished.db'):
            self.assertEqual(self.ask("SELECT count(*) FROM v_run WHERE job_outcome = 'finished'"
                                      " AND effective_delay_ns = job_delay_ns AND sweep = 'flush'",
                                      name), [(12,)])
            self.assertEqual(self.ask("SELECT sum(n) FROM v_summary WHERE sweep = 'flush'"
                                      " AND metric = 'effective-delay'", name), [(12,)])

    def test_migration_adds_the_rule_and_the_origins(self):
        self.expect(0, 'merge', 'merged.db', 'finished.db')
        self.assertEqual(self.ask("SELECT DISTINCT selection FROM sweep WHERE kind = 'sweep'",
                                  'merged.db'), [(RULES.get(self.facts['recoup'], 2),)])
        self.assertEqual(self.ask('SELECT count(*) FROM axis WHERE role IS NULL', 'merged.db'),
                         [(0,)])
        if not os.path.exists(self.path('tuned.db')):
            return
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        origin = ("SELECT label = json_extract(definition, '$.origin.%s'), is_own_condition,"
                  ' selection FROM point_origin JOIN point ON point.id = point_id JOIN sweep'
                  " ON sweep.id = sweep_id WHERE name = 'tuned' AND is_%s")
        for start in 'current', 'fixed':
            self.assertEqual(self.ask(origin % (start, start), 'merged.db'),
                             [(1, 1, RULES.get(self.facts['recoup'], 1))])

    def assert_same_recommendation(self, name):
        """Checks that NAME.db gives the recommendation in NAME.json, and returns that."""
        then = json.loads(self.bytes(name + '.json')[0])
        now = json.loads(self.expect(0, 'recommend', name + '.db', '--format', 'json'))
        self.assertEqual(now['verdict'], then['verdict'])
        for key in 'current', 'fixed', 'balanced':
            # Later releases add fields to a point.
            self.assertEqual(now.get(key) and {name: now[key][name] for name in then[key]},
                             then.get(key))
        self.assertEqual(*({line['key']: line['value'] for line in result['lines']}
                           for result in (now, then)))
        return then

    def test_a_choice_that_fell_back_to_the_current_pause_stays(self):
        self.assertEqual(self.assert_same_recommendation('unclear')['verdict'],
                         'unconfirmed' if self.facts['recoup'] in ('0.6.0', '0.7.0') else 'unclear')

    def test_a_sweep_of_options_keeps_its_recommendation(self):
        self.assert_same_recommendation('options')

    def assert_same_recommendation_after_migration(self, name):
        self.assert_same_recommendation(name)
        os.rename(self.path(name + '.db'), self.path('released.db'))
        self.expect(0, 'merge', name + '.db', 'released.db')
        self.assert_same_recommendation(name)

    def test_a_sweep_of_one_crash_time_keeps_its_recommendation(self):
        self.assert_same_recommendation_after_migration('instant')

    def test_a_sweep_of_a_filesink_job_keeps_its_recommendation(self):
        self.assert_same_recommendation_after_migration('filesink')

    def assert_same_tests_for_harm(self, name, results):
        """Checks the released file, a copy that is upgraded in place, and a merged one."""
        then = json.loads(self.bytes(name + '.json')[0])
        self.assertEqual([test['result'] for test in then['harm_tests']], results)
        self.assert_same_recommendation_after_migration(name)
        shutil.copy(self.path('released.db'), self.path('upgraded.db'))
        self.expect(0, 'merge', 'upgraded.db', 'released.db')
        for database in 'released.db', 'upgraded.db', name + '.db':
            now = json.loads(self.expect(0, 'recommend', database, '--format', 'json'))
            self.assertEqual(harm_tests(now), harm_tests(then), database)
            self.assertEqual(choices_by_condition(now), choices_by_condition(then), database)

    def test_a_harmful_value_stays_rejected(self):
        self.assert_same_tests_for_harm('harmful', ['harmful'])

    def by_release(self, in_0_10, later):
        """The same sweep files led to other tests for harm after 0.10.0."""
        return in_0_10 if self.facts['recoup'] == '0.10.0' else later

    def test_a_withheld_value_stays_rejected(self):
        self.assert_same_tests_for_harm('withheld',
                                        self.by_release(['withheld', 'no-gain'], ['passed']))

    def test_a_value_without_a_gain_stays_rejected(self):
        self.assert_same_tests_for_harm('no-gain', self.by_release(['no-gain'], ['passed']))

    def test_an_omitted_axis_stays_omitted(self):
        self.assert_same_tests_for_harm('omitted-axis', ['passed'])

    def test_an_open_issue_still_comes_first(self):
        self.assert_same_tests_for_harm('open-issue', self.by_release(['passed'], []))

    def test_each_condition_keeps_its_recommendation(self):
        # Since 0.12.0, each condition has a test of its own.
        n_tests = 2 if self.facts['schema'] >= 12 else 1
        self.assert_same_tests_for_harm('cluster-sizes', ['passed'] * n_tests)

    def test_no_pause_is_recommended_for_a_job_with_a_committer(self):
        # 0.11.0 chose one, with a test that could miss wrong output.
        results, status = (['passed'], 'untested') if self.facts['schema'] < 12 else ([], 'none')
        self.assert_same_tests_for_harm('committer', results)
        for database in 'released.db', 'upgraded.db', 'committer.db':
            now = json.loads(self.expect(0, 'recommend', database, '--format', 'json'))
            self.assertEqual(now['status'], status, database)

    def test_a_sweep_of_conditions_compares_its_points_and_shows_no_credentials(self):
        # 0.6.0 compared each point with itself.
        folder = '../release-0.5.0' if self.facts['recoup'] == '0.6.0' else '.'
        with open(os.path.join(self.samples, folder, 'conditions.json'),
                  encoding='utf-8') as stream:
            then = json.load(stream)
        now = json.loads(self.expect(0, 'report', 'conditions.db', '--format', 'json'))
        self.assertEqual(now['best'], then['best'])
        self.assertEqual(*([point.get('lost_work_less_best_ns') for point in report['points']]
                           for report in (now, then)))
        self.expect(0, 'merge', 'merged.db', 'conditions.db')
        rows = self.ask('SELECT is_current, lost_change_percent, lost_slot_hours FROM v_setting'
                        ' ORDER BY slots', 'merged.db')
        self.assertEqual([row[0] for row in rows], [0, 1, 0])
        for _, percent, lost in rows:
            self.assertAlmostEqual(percent, 100 * (lost / rows[1][2] - 1), places=3)
        self.assertEqual(b'NOTREAL' in self.bytes('conditions.db')[0], self.facts['schema'] < 9)
        self.assertNotIn(b'NOTREAL', self.bytes('merged.db')[0])
        for command in ('report', '-o', '-'), ('recommend', '--minimize', 'delay', '--verbose'):
            self.assertNotIn('NOTREAL', self.expect(0, *command, 'conditions.db'))

    def test_a_default_sweep_keeps_its_recommendation(self):
        then = self.assert_same_recommendation('tuned')
        runs, failed, made = TUNED[self.facts['recoup']]
        self.expect(0, 'merge', 'merged.db', 'tuned.db')
        self.assertEqual(self.ask('SELECT fixes, runs, failed, min_pause_s FROM v_setting'
                                  " WHERE is_current AND sweep = 'tuned'", 'merged.db'),
                         [('none', made, failed, 180)])
        self.assert_old('tuned.db')
        self.assertEqual(self.ask("SELECT label FROM v_setting JOIN point ON id = point_id WHERE"
                                  " is_recommended AND sweep = 'tuned'", 'merged.db'),
                         [(then['balanced']['point'],)])
        # Repeating the command keeps the stored runs, and adds some only with the same sources.
        stored = set(self.ask('SELECT run_key, fingerprint FROM run', 'tuned.db'))
        resumes = self.can_resume()
        self.expect(0 if resumes else 2, 'sweep', 'tuned.yaml', '--runs', str(runs),
                    '--db', 'tuned.db')
        self.assertLessEqual(stored, set(self.ask('SELECT run_key, fingerprint FROM run',
                                                  'tuned.db')))
        if not resumes:
            self.assert_same_recommendation('tuned')
            self.assert_old('tuned.db')

    def test_a_printed_sweep_file_runs(self):
        self.expect(0, 'sweep', 'tuned-sweep.yaml', '--db', 'new.db',
                    words=['heartbeat.timeout', 'K8S-RACE', 'min-pause'])
        points = 'SELECT DISTINCT sweep, point FROM v_run ORDER BY 1, 2'
        self.assertEqual(self.ask(points, 'new.db'), self.ask(points, 'tuned.db'))

    def test_scenario_and_sweep_files_run(self):
        self.expect(0, 'run', 'tiny.yaml')
        self.expect(0, 'sweep', 'sweep.yaml', '--db', 'new.db', '--verbose',
                    words=['invocation: 12 new'])

    def test_fleet_tables_survive_and_accept_new_results(self):
        queries = ['SELECT %s FROM %s' % (', '.join(
            '"%s"' % row[1] for row in self.ask('PRAGMA table_info(%s)' % table, 'fleet.db')),
            table) for table in ('fleet', 'fleet_job', 'fleet_case')]
        before = [self.ask(query, 'fleet.db') for query in queries]
        self.assertTrue(all(before))
        self.expect(0, 'run', 'tiny.yaml', '--db', 'fleet.db')
        self.assertEqual([self.ask(query, 'fleet.db') for query in queries], before)
        self.expect(0, 'advise', '--config', 'config.yaml', '--jobs', 'jobs', '--runs', '4',
                    '--period', '1 day', '--crashes', 'each JobManager 1 a month',
                    '--db', 'fleet.db', words=['nightly'])
        self.assertTrue(all(self.ask(query, 'fleet.db') for query in queries))

    def test_baselines(self):
        if self.same_model:
            self.expect(0, 'check', 'tiny.yaml')
            return
        # Gated metrics hold across models, and the reader is told that this is another one.
        done = subprocess.run([self.recoup, 'check', 'tiny.yaml'], cwd=self.work, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        told = done.stdout
        self.assertIn(done.returncode, (0, 1), told)  # a new model need not change this scenario
        if done.returncode == 1:
            self.assertIn('the baseline is from model %d' % self.facts['model'], told)
            self.assertIn('recoup bless', told)
        self.assertNotIn('the scenario has changed', str(told))
        self.expect(0, 'bless', 'tiny.yaml', '--why', 'Another model.')
        self.expect(0, 'check', 'tiny.yaml', '--strict')

    def test_statistical_baseline(self):
        version = {4: 3, 5: 4, 6: 5, 7: 5, 8: 5, 9: 6, 10: 6, 11: 6, 12: 6}[self.facts['schema']]
        self.assertIn(b'version: %d' % version, self.bytes('baselines/guarded.yaml')[0])
        self.expect(0, 'check', 'guarded.yaml')
        with open(self.path('guarded.yaml'), encoding='utf-8') as stream:
            text = stream.read()
        with open(self.path('guarded.yaml'), 'w', encoding='utf-8') as stream:
            stream.write(text.replace('recovery.enabled: true', 'recovery.enabled: false'))
        self.expect(1, 'check', 'guarded.yaml')

    def test_migration_keeps_a_view_of_the_user(self):
        self.ask('CREATE VIEW mine AS SELECT job_outcome FROM run', 'finished.db')
        self.expect(0, 'merge', 'finished.db', 'killed.db')
        self.assertEqual(self.ask('SELECT DISTINCT * FROM mine', 'finished.db'), [('finished',)])
        self.assertEqual(self.ask('SELECT count(job_splits_missing) FROM run', 'finished.db'),
                         [(0 if self.facts['schema'] < 5 else
                           self.facts['runs before the kill'] + 13,)])


if __name__ == '__main__':
    PARSER = argparse.ArgumentParser()
    PARSER.add_argument('--recoup', required=True, type=os.path.abspath)
    PARSER.add_argument('--source', required=True, type=os.path.abspath)
    PARSER.add_argument('--samples', required=True, type=os.path.abspath)
    OPTIONS, REST = PARSER.parse_known_args()
    Stored.recoup, Stored.source = OPTIONS.recoup, OPTIONS.source
    Stored.samples = OPTIONS.samples
    for case, sample in NEEDS.items():
        assert glob.glob(os.path.join(OPTIONS.samples, '../release-*', sample)), sample
        if not os.path.exists(os.path.join(OPTIONS.samples, sample)):
            delattr(Stored, case)
    unittest.main(argv=[sys.argv[0]] + REST)
