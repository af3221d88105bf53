#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sources and jobs that Recoup finds in SQL scripts, also against Flink's own planner."""
import json
import pathlib
import random
import re
import unittest

import wording
from support import HA, RECOVERY, SAFE, Case, unwrapped

PLANNED = [json.loads(line) for line in
           pathlib.Path(__file__).with_name('sql_scans.jsonl').read_text().splitlines()]
TABLES = ("CREATE TABLE h (id INT COMMENT 'we select it') WITH ('connector' = 'hudi');"
          "CREATE TABLE f (id INT, p AS PROCTIME()) WITH ('connector' = 'filesystem');")
LAKE = ("CREATE CATALOG lake WITH ('type' = 'hudi'); USE CATALOG lake;"
        "CREATE TEMPORARY TABLE f (id INT) WITH ('connector' = 'filesystem');")
V2 = "'read.source-v2.enabled' = 'true'"
LEGACY = "SET 'table.exec.iceberg.use-flip27-source' = "
# A script, and the severity of INPUT-TWICE.
SOURCES = [
    *((TABLES + text, 'error') for text in [
        'INSERT INTO o SELECT * FROM (SELECT id FROM f WHERE id > 0) x, h',
        'INSERT INTO o SELECT * FROM (h JOIN f ON true)',
        'INSERT INTO o TABLE h',
        'SELECT * FROM <%= db %>.h',
        'SELECT * FROM f, @db@.h',
        'MERGE INTO h USING f ON f.id = h.id WHEN MATCHED THEN DELETE',
        'FROM h INSERT INTO o SELECT id',
        'CREATE TABLE a LIKE h; CREATE TABLE b (n INT) LIKE a; SELECT * FROM b',
        'ALTER TABLE h RENAME TO g; SELECT * FROM g',
        "SELECT * FROM f JOIN h FOR SYSTEM_TIME AS OF TIMESTAMP '2026-01-01 00:00:00' ON true",
        f'SELECT * FROM h /*+ OPTIONS({V2}) */ , h',
        "SELECT * FROM f /*+ OPTIONS('path' = '/a/*/b') */ , h",
        f"SET {V2}; SELECT * FROM h",
        f"CREATE TABLE g WITH ({V2}) LIKE h; ALTER TABLE g RESET ('read.source-v2.enabled');"
        'SELECT * FROM g']),
    *((TABLES + text, None) for text in [
        'INSERT INTO default_database.h SELECT * FROM f',
        'INSERT INTO h SELECT id AS h FROM f; DESCRIBE h; DROP TABLE h',
        'SELECT h.id FROM f JOIN h FOR SYSTEM_TIME AS OF f.p ON f.id = h.id',
        f'SELECT * FROM h /*+ OPTIONS({V2}) */',
        f'CREATE TABLE g WITH ({V2}) LIKE h; SELECT * FROM g',
        "CREATE TABLE g WITH ('connector' = 'filesystem') LIKE h; SELECT * FROM g",
        'CREATE VIEW v AS SELECT * FROM f; INSERT OVERWRITE TABLE h SELECT * FROM v']),
    *((LAKE + text, 'error') for text in [
        'SELECT * FROM (SELECT id FROM f WHERE id > 0) x, t',
        'SELECT * FROM (t JOIN f ON true)',
        'WITH t AS (SELECT * FROM t) SELECT * FROM t',
        'SELECT * FROM (WITH t AS (SELECT * FROM f) SELECT * FROM t) x, t',
        'SELECT * FROM other.f',
        'CREATE TABLE t (id INT); SELECT * FROM t']),
    (TABLES + 'INSERT INTO h SELECT id, sum(h) FROM f GROUP BY id, h', 'note'),
    (TABLES + 'SELECT * FROM f DISTRIBUTE BY id, h', 'note'),
    (TABLES + 'SELECT * FROM elsewhere.shop.f', 'note'),
    (TABLES + 'USE CATALOG elsewhere; SELECT * FROM f', 'note'),
    (TABLES + 'SELECT * FROM default_catalog.default_database.f, default_database.f', None),
    (TABLES + LAKE.replace('TABLE f', 'TABLE g') + 'SELECT * FROM f', 'error'),
    (LAKE + 'INSERT INTO t WITH a AS (SELECT EXTRACT(DAY FROM d), x IS DISTINCT FROM y, z FROM f),'
     'b AS (SELECT * FROM a, UNNEST(z) AS u (k, v)) SELECT * FROM b ORDER BY k, v', None),
    *((f"CREATE TABLE t WITH ('connector' = '{name}'); SELECT * FROM t", severity)
      for name, severity in [('hbase-1.4', 'error'), ('hbase-2.6', 'error'), ('kafka', None),
                             ('datagen', 'note'), ('own', 'note')]),
    (f"CREATE TABLE t WITH ('connector' = 'iceberg'); {LEGACY}'false'; SELECT * FROM t;"
     f"{LEGACY}'true'; SELECT * FROM t", 'error')]
# A statement, and whether it submits a job.
STATEMENTS = [
    ("CREATE TABLE t (a AS CAST(b AS INT) COMMENT ' select ') WITH ('k' = ' as select ')", False),
    ('CREATE VIEW v AS SELECT * FROM f', False),
    ("CREATE TABLE t (n INT) ROW FORMAT DELIMITED NULL DEFINED AS '' STORED AS parquet", False),
    ('CREATE TABLE t STORED AS ORC AS SELECT * FROM f', True),
    ('CREATE TABLE stored AS SELECT * FROM f', True),
    ('EXPLAIN STATEMENT SET BEGIN INSERT INTO a TABLE f; INSERT INTO b TABLE f; END', False),
    ("CALL sys.create_tag('shop.sales', 'monday')", False),
    ("CALL sys.compact(`table` => 'shop.sales')", True),
    ('ANALYZE TABLE f COMPUTE STATISTICS', True),
    ('CREATE OR REPLACE TABLE t AS(SELECT * FROM f)', True),
    ('BEGIN STATEMENT SET; INSERT INTO a TABLE f; INSERT INTO b TABLE f; END', True)]


def disguised(script, draw):
    """The same script, with other comments, letter case, line breaks and string contents."""
    noise = "; INSERT INTO o SELECT * FROM h, t ( AS LIKE ` \""
    gaps = [' ', '\n', '\r\n\t', f" -- it's {noise}\n", f"/* it's\n{noise} */", '/**/']
    tokens = re.findall(r"/\*\+.*?\) \*/|'[^']*'|`[^`]*`|\w+|=>|\S", script)
    text = ''
    for token in tokens:
        if token.upper() == 'SELECT':
            token += f" 'it''s -- /* {noise}',"
        elif token[0].isalpha():
            token = ''.join(draw.choice((c.lower(), c.upper())) for c in token)
        text += token + draw.choice(gaps)
    return text


def connectors_of(script, table):
    """The offsets of the word probe in each definition of a table, or of the one it is LIKE."""
    name = re.escape(table.replace('`', '``'))
    for rest in re.finditer(rf'(?is)\b(?:CREATE|REPLACE)\s[\w\s]*?TABLE\s+(?:IF NOT EXISTS )?'
                            rf'(?:\S+\.)?`?(?-i:{name})`?[\s(].*?;\s*?\n', script):
        if "'probe'" in rest[0]:
            yield rest.start() + rest[0].rindex("'probe'") + 1
        elif parent := re.search(r'(?i)\bLIKE\s+(?:\S+\.)?`?(\w+)', rest[0]):
            yield from connectors_of(script[:rest.start()], parent[1])


class Scripts(Case):
    def setUp(self):
        super().setUp()
        for name, options in ('on', {**SAFE, 'execution.target': 'yarn-application'}), ('off', HA):
            self.user.write(f'{name}.yaml', ''.join(f'{k}: {v}\n' for k, v in options.items()))

    def findings(self, script):
        return self.user.lint('on.yaml', self.user.write('job.sql', script))

    def severities(self, script):
        return {rule: each['severity'] for rule, each in self.findings(script).items()}

    def test_sources(self):
        for script, severity in SOURCES:
            with self.subTest(script):
                self.assertEqual(self.severities(script).get('INPUT-TWICE'), severity)

    def test_an_unquoted_option_selects_the_source_of_an_earlier_job(self):
        jobs = f'{LEGACY}false; SELECT * FROM t; {LEGACY}true; SELECT * FROM t'.replace("'", '')
        found = self.severities("CREATE TABLE t WITH ('connector' = 'iceberg');" + jobs)
        self.assertEqual(found.get('INPUT-TWICE'), 'error')

    def test_jobs(self):
        for statement, is_job in STATEMENTS:
            with self.subTest(statement):
                self.assertEqual(self.severities(statement)['ONE-EXECUTE'], 'note')
                self.assertEqual(self.severities(f'{statement}; SELECT 1')['ONE-EXECUTE'],
                                 'warning' if is_job else 'note')

    def test_every_scan_of_flink_is_found(self):
        self.assertGreaterEqual(len(PLANNED), 40)
        for case in PLANNED:
            for table in case['scans']:
                script = case['script']
                for at in sorted(set(connectors_of(script, table)), reverse=True):
                    script = script[:at] + 'hudi' + script[at + len('probe'):]
                with self.subTest(case['name'], table=table):
                    self.assertNotEqual(script, case['script'])
                    found = self.severities(script.replace("'probe'", "'filesystem'"))
                    self.assertEqual(found.get('INPUT-TWICE'), 'error')

    def test_the_jobs_are_those_of_flink(self):
        for case in PLANNED:
            for added in 0, 1:
                with self.subTest(case['name']):
                    found = self.severities('SELECT 1;' * added + case['script'])
                    self.assertEqual(found['ONE-EXECUTE'] == 'warning', case['jobs'] + added > 1)

    def test_a_comment_does_not_make_a_script_another_kind_of_file(self):
        for comment in ('/*\nparallelism.default: 4\n*/', '--Owner: sales\n ',
                        '/*\n2026-01-01 10:00:00 changed\n*/'):
            self.assertEqual(self.severities(comment + SOURCES[0][0])['INPUT-TWICE'], 'error')

    def test_the_content_makes_a_file_a_script(self):
        for name, header in (('load.hql', ''), ('load', 'SET hive.exec.parallel=true;'),
                             ('load.sql.j2', "{{ config(tags={'a': 1}) }}\n-- Owner: sales\n")):
            self.user.write(name, header + SOURCES[0][0])
            self.assertEqual(self.user.lint('on.yaml', name)['INPUT-TWICE']['severity'], 'error')
            self.user.run('advise', '--config', 'off.yaml', '--overlay', name, '--write')
            self.assertNotIn(RECOVERY, self.user.read('off.yaml'))

    def test_yaml_that_begins_like_sql_keeps_its_options(self):
        self.user.write('more.yaml', f'use case: a;\n{RECOVERY}: false\n')
        self.assertIn('RECOVERY-OFF', self.user.lint('on.yaml', 'more.yaml'))

    def test_no_disguise_changes_a_finding(self):
        draw = random.Random(1)
        for script in [*(text for text, _ in SOURCES),
                       *(f'{text}; SELECT 1' for text, _ in STATEMENTS)]:
            expected = self.severities(script)
            for _ in range(5):
                other = disguised(script, draw)
                self.assertEqual(self.severities(other), expected, other)

    def test_unknown_tables_are_named(self):
        script = ("CREATE CATALOG c WITH ('type' = 'hive'); "
                  "CREATE TABLE t WITH ('connector' = 'own');"
                  '\nSELECT * FROM c.db.orders, t, `a\nb: c`')
        finding = self.findings(script)['INPUT-TWICE']
        self.assertEqual((finding['severity'], finding['line']), ('note', 2))
        self.assertIn('(orders, t, a?b??c) is unknown', str(finding))
        advice = self.user.json('advise', '--config', 'off.yaml', '--overlay', 'job.sql')
        self.assertIn('(orders, t,', advice['output']['sentence'])

    def test_write_does_not_enable_recovery_for_a_hidden_source(self):
        for tables in TABLES, TABLES.replace('hudi', 'jdbc'):
            self.user.write('job.sql', tables + 'CREATE TABLE g LIKE h; INSERT INTO o TABLE g;')
            self.user.run('advise', '--config', 'off.yaml', '--overlay', 'job.sql', '--write')
            self.assertNotIn(RECOVERY, self.user.read('off.yaml') + self.user.read('job.sql'))

    def test_a_template_hides_no_table_or_job(self):
        found = self.severities(
            "CREATE TABLE ${db}.h_{{ day }} WITH ('connector' = 'hudi'); SELECT 1; {# it's late #}"
            '{% if full %} SELECT * FROM h_{{ day }}; {% endif %}')
        self.assertEqual((found['INPUT-TWICE'], found['ONE-EXECUTE']), ('error', 'warning'))

    def test_each_branch_of_a_template_can_name_a_table(self):
        query = 'SELECT * FROM {% if full %} f x {%- else %} h x {% endif %}'
        self.assertEqual(self.severities(TABLES + query).get('INPUT-TWICE'), 'error')

    def test_a_tag_with_a_plus_is_no_hint(self):
        for query in f'SELECT * FROM h {{#+ {V2} #}}', "{#+ it's late #} SELECT * FROM h":
            self.assertEqual(self.severities(TABLES + query).get('INPUT-TWICE'), 'error')

    def test_an_unclosed_quote_or_comment_is_reported(self):
        for opening in "'", '`', '/*', "/*+ '", '{#':
            self.user.write('job.sql', f'SHOW TABLES;\nSELECT {opening} FROM h;\n')
            errors = self.user.run('lint', '--config', 'on.yaml', '--overlay', 'job.sql',
                                   codes=(0, 1)).stderr
            self.assertRegex(unwrapped(errors), r'job.sql:2:8: .* unclosed quote or comment')

    def test_the_source_of_a_script_is_simulated(self):
        self.user.write('job.sql', TABLES + 'INSERT INTO o TABLE h;')
        for config, is_wrong in ('on', True), ('off', False):
            job = self.user.json('run', 'job.yaml', f'--config={config}.yaml', '--overlay=job.sql',
                                 '--set=job.stages.scan.parallelism=8', '--set=min-pause=1s',
                                 '--set=faults.0.at=7min')['job']
            self.assertEqual(job['outcome'], 'wrong-output' if is_wrong else 'finished')

    def test_the_headline_has_duplicate_rows_and_failed_runs(self):
        self.user.write('job.sql', TABLES + 'INSERT INTO o TABLE h;')
        self.user.write('bare.yaml', f'{RECOVERY}: true\n' + self.user.read('off.yaml'))
        done = self.user.run('advise', 'job.yaml', '--config', 'bare.yaml', '--overlay', 'job.sql',
                             '--no-tune', '--runs', 4)
        wording.check('The changes prevent both duplicates and failed runs',
                      wording.opening(done.stdout))

    def test_lint_refuses_the_arguments_of_a_scenario_with_a_configuration(self):
        for words, warning in ((['--set', f'{RECOVERY}=false'], 'not to --config'),
                               (['job.yaml'], 'job.yaml is a scenario')):
            done = self.user.run('lint', '--config', 'on.yaml', *words, codes=(2,))
            self.assertIn(warning, unwrapped(done.stderr))

    def test_a_scenario_knows_hbase_and_names_the_general_case(self):
        source = 'job.stages.scan.source={connector: %s}'
        self.assertIn('INPUT-TWICE', self.user.run(
            'lint', 'job.yaml', '--set', source % 'hbase', '--set', 'config-file=on.yaml',
            codes=(1,)).stderr)
        self.assertIn("'input-format'", self.user.run(
            'run', 'job.yaml', '--set', source % 'cassandra', codes=(2,)).stderr)


if __name__ == '__main__':
    unittest.main()
