# SPDX-License-Identifier: GPL-3.0-or-later
"""Features of Flink and of its connectors that break a recovery, and their harmless neighbours."""
import unittest

from outputs import (APPLICATION, COMMITTED, EXACTLY_ONCE, INTO, JOB, KEY, OFF, OVERWRITE, RELEASE,
                     SOURCE, OutputCase, catalog, table)

FLAT = 'CREATE TABLE IF NOT EXISTS t (n INT);\n'
PARTITIONED = 'CREATE TABLE IF NOT EXISTS t (n INT) PARTITIONED BY (n);\n'
V2 = 'table.exec.iceberg.use-v2-sink'
CHAINING = 'pipeline.operator-chaining'
SPECULATION = 'execution.batch.speculative.enabled'
BLOCK = 'execution.batch.speculative.block-slow-node-duration'
ADAPTIVE = JOB.replace('  fixed-parallelism: true\n', '').replace(
    'parallelism: 8', 'parallelism: auto, recorded-parallelism: 8')


def assign(key, value='true'):
    return f"SET '{key}' = '{value}';\n"


def hint(key, value='true'):
    return f"/*+ OPTIONS('{key}' = '{value}') */"


def iceberg_jar(version):
    return f'file:///lib/iceberg-flink-runtime-1.20-{version}.jar'


def insert(target_hint='', source_hint=''):
    return f'INSERT INTO t {target_hint} SELECT * FROM s {source_hint};'


class Features(OutputCase):
    def expect(self, rule, found, absent):
        """Each case has the arguments of `given`."""
        for expected, cases in (True, found), (False, absent):
            for case in cases:
                with self.subTest(case):
                    self.given(*case)
                    self.assertEqual(rule in self.findings(), expected)

    def severity(self, rule):
        """Of the rule's finding, on which lint must agree with and without the job."""
        found = self.findings().get(rule, {}).get('severity')
        alone = self.user.lint('flink.yaml', 'job.sql')
        self.assertEqual(alone.get(rule, {}).get('severity'), found)
        return found

    def advised(self):
        advice = self.user.json('advise', 'job.yaml', '--no-tune', '--runs=10')
        return {each['key']: each['value'] for each in advice['lines']}

    def issues(self):
        return {each['rule']: each['cause'] for each in self.lint()['output']['issues']}

    def test_which_iceberg_overwrites_are_affected(self):
        lake = f"ADD JAR '{iceberg_jar('1.8.0')}';" + catalog('iceberg') + PARTITIONED
        self.expect('ICEBERG-OVERWRITE', [
            [lake + OVERWRITE], [table('iceberg') + OVERWRITE],
            [lake + insert(hint('overwrite-enabled'))],
            ['', {}, JOB.replace('write,', 'write, sink: iceberg-overwrite,')],
            [lake + OVERWRITE + assign(V2) + INTO],
            [assign(V2) + lake + f"RESET '{V2}';" + OVERWRITE],
            [assign(V2, 'false') + lake + OVERWRITE, {V2: 'true'}]], [
            [lake + INTO], [lake + OVERWRITE, OFF], [assign(V2) + lake + OVERWRITE],
            [lake + OVERWRITE, {V2: 'true'}],
            [assign(V2) + lake + OVERWRITE, {}, JOB.replace('1.20', '2.3')],
            [catalog('paimon') + PARTITIONED + OVERWRITE]])

    def test_an_iceberg_overwrite_keeps_job_recovery_off(self):
        self.given(catalog('iceberg') + PARTITIONED + OVERWRITE)
        self.assertEqual(self.issues(), {'ICEBERG-OVERWRITE': 'job-recovery'})
        self.assertEqual((self.codes(), self.advised_recovery()), ((1, 1), 'false'))
        self.given(catalog('iceberg') + FLAT + OVERWRITE)
        self.assertEqual((self.codes(), self.advised_recovery()), ((4, 4), 'false'))
        self.given(catalog('iceberg') + PARTITIONED + OVERWRITE, OFF)
        self.assertEqual((self.strict(), self.advised_recovery()), ((0, 0), None))

    def test_a_mapped_iceberg_table_may_have_partitions(self):
        self.given(table('iceberg') + OVERWRITE)
        self.assertEqual(self.codes(), (1, 1))

    def test_sink_v2_needs_iceberg_1_8(self):
        for rule, statement, old in (('ICEBERG-OVERWRITE', OVERWRITE, 'error'),
                                     ('SINK-TWICE', INTO, 'warning')):
            self.given(catalog('iceberg') + statement)
            self.assertIn('Iceberg 1.8 or later', self.findings()[rule]['remedy'])
            script = assign(V2) + catalog('iceberg') + statement
            for versions, severity in ((['1.7.2'], old), (['1.8.0'], None), ([], 'note'),
                                       (['1.10.1'], None), (['latest'], 'note'),
                                       (['1.9.2', '1.7.0', '1.8.1'], old)):
                jars = [iceberg_jar(each) for each in versions]
                with self.subTest(rule=rule, jars=jars):
                    self.given(''.join(f"ADD JAR '{each}';" for each in jars) + script)
                    self.assertEqual(self.severity(rule), severity)
                    self.given(script, {'pipeline.jars': ';'.join(jars)})
                    self.assertEqual(self.severity(rule), severity)

    def test_sink_v2_needs_flink_1_19(self):
        lake = catalog('iceberg') + INTO
        jar = f"ADD JAR '{iceberg_jar('1.9.1')}';"

        def finding(script, version):
            self.given(script)
            self.user.write('version.yaml', f'flinkVersion: {version}\n')
            return self.user.lint('flink.yaml', 'version.yaml', 'job.sql').get('SINK-TWICE')

        for version in 'v1_16', 'v1_18':
            for script in lake, assign(V2) + lake, jar + assign(V2) + lake:
                with self.subTest(version=version, script=script):
                    found = finding(script, version)
                    self.assertEqual(found['severity'], 'warning')
                    self.assertIn('upgrade to Flink 1.20.3', found['remedy'])
        self.assertIsNone(finding(jar + assign(V2) + lake, 'v1_19'))
        self.assertNotIn('upgrade', finding(lake, 'v1_19')['remedy'])
        self.given(lake)
        self.assertNotIn('upgrade', self.findings()['SINK-TWICE']['remedy'])

    def test_an_overlay_can_name_only_the_jar(self):
        self.given(assign(V2) + catalog('iceberg') + OVERWRITE)
        self.user.write('jars.yaml', f'user.artifacts.artifact-list: {iceberg_jar("1.7.2")}\n')
        self.user.run('lint', '--strict', '--config=flink.yaml', '--overlay=job.sql',
                      '--overlay=jars.yaml', codes=(1,))

    def test_an_old_iceberg_keeps_job_recovery_off(self):
        self.given(assign(V2) + catalog('iceberg') + OVERWRITE,
                   {'pipeline.jars': iceberg_jar('1.7.2')})
        self.assertEqual((self.strict(), self.advised_recovery()), ((1, 1), 'false'))

    def test_every_command_asks_for_an_unknown_iceberg_version(self):
        for statement, options in (OVERWRITE, {}), (INTO, {}), (OVERWRITE, OFF), (INTO, OFF):
            self.given(assign(V2) + catalog('iceberg') + statement, options | RELEASE)
            self.assertEqual(self.advised_recovery(), 'true' if options else None)
            commands = [['advise', 'job.yaml', '--no-tune', '--runs=10'],
                        ['advise', '--config=flink.yaml', '--overlay=job.sql']]
            if not options:
                commands += [['lint', '--strict', 'job.yaml'],
                             ['lint', '--strict', '--config=flink.yaml', '--overlay=job.sql']]
            for command in commands:
                with self.subTest(command, statement=statement, options=options):
                    done = self.user.run(*command, codes=(4 if command[0] == 'lint' else 0,))
                    screen = (done.stdout + done.stderr).replace('#', '')
                    self.assertIn('Iceberg 1.8 or later', ' '.join(screen.split()))

    def test_the_jobs_options_override_a_paimon_table(self):
        key = 'precommit-compact'
        own = catalog('paimon') + f"CREATE TABLE t (n INT) WITH ('{key}' = 'true');"
        scoped = f'paimon.c.default.t.{key}'
        off = assign(scoped, 'false')
        self.expect('PRECOMMIT-COMPACT', [
            [own + INTO + off], [own + off + f"RESET '{scoped}';" + INTO],
            [own + off + 'RESET;' + INTO], [own + INTO, {scoped: 'false'}],
            [own + assign(f'paimon.c.other.t.{key}', 'false') + INTO],
            [own + assign(f'changelog.{key}', 'false') + INTO],
            [own + assign(scoped) + assign(key, 'false') + INTO],
            [own + off + INTO + insert(hint(key)).replace(' t ', ' u ')],
            [catalog('paimon') + assign(scoped) + INTO + off + INTO]], [
            [own + off + INTO], [own + off + insert(hint(key))],
            [own + assign(key, 'false') + INTO], [own + off + INTO, {key: 'true'}],
            [own + off + INTO + 'RESET;'], [own + assign(scoped) + off + INTO]])
        self.given(own + off + INTO)
        self.assertIsNone(self.advised_recovery())

    def test_paimon_compacts_by_any_route(self):
        lake = catalog('paimon') + FLAT
        for key in 'precommit-compact', 'changelog.precommit-compact':
            own = table('paimon', f", '{key}' = 'true'")
            self.expect('PRECOMMIT-COMPACT', [
                [own + "ALTER TABLE t RESET ('bucket');" + INTO],
                [catalog('paimon-generic') + insert(hint(key))], [SOURCE + insert(hint(key))],
                [own + INTO], [lake + insert(hint(key))], [assign(key) + lake + INTO],
                [lake + f"ALTER TABLE t SET ('{key}' = 'true');" + INTO],
                [lake + INTO, {key: 'true'}], [lake + INTO, {f'paimon.c.*.t.{key}': 'true'}],
                [assign(f'paimon.*.*.*.{key}') + lake + INTO],
                [lake.replace("'paimon'", f"'paimon', 'table-default.{key}' = 'true'") + INTO]], [
                [lake + INTO], [own + INTO, OFF], [own + insert(hint(key, 'false'))],
                [own + f"ALTER TABLE t RESET ('{key}');" + INTO],
                [assign(f'paimon.c.*.other.{key}') + lake + INTO],
                [table('filesystem') + INTO, {key: 'true'}]])

    def test_paimon_compaction_keeps_job_recovery_off(self):
        script = table('paimon', ", 'precommit-compact' = 'true'") + INTO
        self.given(script)
        self.assertEqual((self.strict(), self.advised_recovery()), ((1, 1), 'false'))
        self.assertEqual(self.lint()['output']['records'], [])
        self.given(script, OFF)
        self.assertEqual((self.strict(), self.advised_recovery()), ((0, 0), None))

    def test_sql_without_chaining_has_forward_edges(self):
        plain = table('filesystem') + INTO
        for key in CHAINING + '.enabled', CHAINING:
            self.expect('FORWARD-EDGE', [
                [assign(key, 'false') + plain, {}, ADAPTIVE], [plain, {key: 'false'}, ADAPTIVE],
                [plain, {}, ADAPTIVE + f'config: {{{key}: false}}\n'],
                [assign(key, 'false') + plain + assign(key) + INTO, {}, ADAPTIVE]], [
                [plain, {}, ADAPTIVE], [plain, {key: 'true'}, ADAPTIVE], [plain, {key: 'false'}],
                [plain, {key: 'false', **OFF}, ADAPTIVE],
                [plain, {key: 'false'}, ADAPTIVE.replace('1.20', '2.3')]])
        self.given(assign(CHAINING, 'false') + plain, {}, ADAPTIVE)
        self.assertEqual(self.issues(), {'FORWARD-EDGE': 'job-recovery'})
        self.assertEqual((self.codes(), self.strict()), ((1, 4), (1, 1)))
        self.advise('--write')
        self.assertEqual((self.issues(), self.strict()[0]), ({}, 0))

    def test_advice_without_a_job_also_fixes_those_edges(self):
        self.given(assign(CHAINING, 'false') + table('filesystem') + INTO,
                   {**OFF, 'parallelism.default': 8})
        advice = self.user.json('advise', '--config=flink.yaml', '--overlay=job.sql')
        self.assertIn('FORWARD-EDGE', {each['rule'] for each in advice['lines']})
        self.assertEqual(advice['output']['issues'], [])

    def test_sink_parallelism_can_duplicate_rows(self):
        rebalanced = table('filesystem', ", 'sink.parallelism' = '5'")
        self.expect('SINK-TWICE', [
            [rebalanced + INTO, OFF], [table('hive') + insert(hint('sink.parallelism', 5))],
            [rebalanced + INTO]], [
            [table('filesystem') + INTO], [rebalanced + insert(hint('sink.parallelism', 1))],
            [rebalanced.replace("'filesystem', 's", "'paimon', 's") + INTO]])
        self.given(rebalanced + INTO, {}, ADAPTIVE)
        self.assertEqual((self.issues(), self.strict()), ({'SINK-TWICE': 'any-rerun'}, (1, 1)))

    def test_a_kafka_source_that_commits_its_offsets(self):
        commit, start = 'properties.enable.auto.commit', 'scan.startup.mode'

        def script(options='', source_hint='', connector='kafka'):
            source = f"CREATE TABLE s (n INT) WITH ('connector' = '{connector}'{options});"
            return table('paimon').replace(SOURCE, source) + insert('', source_hint)

        commits = f", '{commit}' = 'true'"
        self.expect('KAFKA-OFFSETS', [
            [script(commits)], [script(commits), OFF], [script('', hint(commit))],
            [script(f"{commits}, '{start}' = 'group-offsets'")],
            [script(f"{commits}, '{start}' = '${{MODE}}'")],
            [script(f"{commits}, '{start}' = 'timestamp'", hint(start, 'group-offsets'))]], [
            [script()], [script(f"{commits}, '{start}' = 'earliest-offset'")],
            [script(commits, hint(commit, 'false'))], [script(commits, hint(start, 'timestamp'))],
            [script(commits, connector='upsert-kafka')], [table('kafka', commits) + INTO]])
        self.given(script(commits))
        self.assertEqual((self.issues(), self.codes()), ({'KAFKA-OFFSETS': 'any-rerun'}, (1, 1)))
        self.assertIn('list every partition', self.findings()['KAFKA-OFFSETS']['remedy'])
        self.given(script(commits, hint(start, 'specific-offsets')))
        self.assertEqual((self.severity('KAFKA-OFFSETS'), self.strict()), ('note', (4, 4)))

    def test_a_kafka_source_that_ends_at_its_offsets(self):
        def script(end, commits='true', source_hint=''):
            source = ("CREATE TABLE s (n INT) WITH ('connector' = 'kafka', "
                      f"'scan.startup.mode' = 'timestamp', 'scan.bounded.mode' = '{end}', "
                      f"'properties.enable.auto.commit' = '{commits}');")
            return table('paimon').replace(SOURCE, source) + insert('', source_hint)

        self.expect('KAFKA-OFFSETS', [
            [script('group-offsets'), OFF], [script('${END}')],
            [script('timestamp', source_hint=hint('scan.bounded.mode', 'group-offsets'))]], [
            [script('group-offsets', 'false')], [script('latest-offset')], [script('timestamp')]])
        self.given(script('group-offsets'))
        self.assertEqual((self.issues(), self.codes()), ({'KAFKA-OFFSETS': 'any-rerun'}, (1, 1)))
        self.assertIn('source ends at', self.findings()['KAFKA-OFFSETS']['message'])
        self.assertIn('scan.bounded.mode', self.findings()['KAFKA-OFFSETS']['remedy'])
        self.given(script('specific-offsets'))
        self.assertEqual(self.severity('KAFKA-OFFSETS'), 'note')

    def test_speculation_can_hang_a_job(self):
        old = 'jobmanager.adaptive-batch-scheduler.speculative.'
        interval = 'slow-task-detector.check-interval'
        on = {SPECULATION: 'true'}
        self.expect('SPECULATION-HANG', [
            ['', on], ['', {old + 'enabled': 'true'}], ['', {**on, **OFF}],
            ['', {**on, BLOCK: '1 s'}], ['', {**on, interval: '9 s'}],
            [assign(BLOCK, '0 s') + SOURCE, on]], [
            [''], ['', {**on, interval: '10 s'}], ['', {**on, BLOCK: '0 s'}],
            ['', {**on, BLOCK: '0'}], ['', {**on, old + 'block-slow-node-duration': '0ms'}],
            [assign(SPECULATION) + SOURCE]])
        self.given('', on)
        self.assertEqual((self.codes(), self.strict()), ((0, 0), (1, 1)))
        self.given('', {**on, **OFF})
        self.assertEqual(self.advised()[interval], '30 s')
        self.advise('--write')
        self.assertNotIn('SPECULATION-HANG', self.findings())

    def test_the_writers_of_iceberg_are_not_its_committer(self):
        committer = '    - {name: commit, parallelism: 1, duration: 1 min, inputs: [{from: write}]}'
        for job, crash, outcome in (
                (JOB, '{at: 12 min, kill: jobmanager}', 'finished'),
                (JOB.replace('cluster:', committer + '\ncluster:'),
                 '{at: 950 s, kill: jobmanager}', 'wrong-output')):
            self.given(table('iceberg') + INTO, OFF, job)
            result = self.user.json('run', 'job.yaml', f'--set=faults=[{crash}]')
            self.assertEqual(result['job']['outcome'], outcome)
            self.assertIn('SINK-TWICE', self.findings())

    def test_upsert_kafka_has_transactions(self):
        transactional = table('upsert-kafka', EXACTLY_ONCE, KEY) + INTO
        hinted = table('upsert-kafka', '', KEY) + insert(hint('sink.semantic', 'exactly-once'))
        plain = table('upsert-kafka', '', KEY) + INTO
        older, newer = COMMITTED, COMMITTED.replace('flink-1.20', 'flink-2.3')
        adaptive = older.replace('  fixed-parallelism: true\n', '').replace(
            'parallelism: 8', 'parallelism: auto, recorded-parallelism: 8')
        self.expect('KAFKA-EMPTY',
                    [[transactional, {}, older], [hinted, {}, older], [transactional, OFF, older]],
                    [[plain], [transactional, {}, newer]])
        self.expect('KAFKA-TIMEOUT', [[transactional, {}, newer], [hinted, {}, newer]],
                    [[plain, {}, newer], [transactional, {}, older]])
        self.expect('SINK-TWICE', [], [[transactional, {}, older]])
        self.expect('FORWARD-EDGE', [[transactional, {}, adaptive]], [[transactional, {}, older]])

    def test_deletions_that_leave_the_output_alone(self):
        def partitions(dropped, written):
            return [f"{catalog('paimon')}ALTER TABLE t DROP IF EXISTS {dropped};"
                    f'INSERT OVERWRITE t {written} SELECT * FROM s;', APPLICATION]

        def mapping(kind, statement):
            return [catalog(kind) + statement + table('iceberg').replace(SOURCE, '').replace(
                'TABLE', 'TABLE IF NOT EXISTS') + INTO, APPLICATION]

        old, new = "PARTITION (dt = '2026-12-01')", "PARTITION (dt = '2027-01-01')"
        self.expect('MAIN-AGAIN', [
            partitions(new, new), partitions(old, ''), partitions(f'{old}, {new}', new),
            partitions("PARTITION (dt = '2027-1-1')", new), partitions("PARTITION (h = 1)", new),
            partitions("PARTITION (dt = '${day}')", new), partitions(old, 'PARTITION (dt)'),
            partitions("PARTITION (dt < '2028')", new), mapping('iceberg', 'DROP TABLE t;'),
            mapping('hive', 'TRUNCATE TABLE t;')], [
            partitions(old, new), mapping('hive', 'DROP TABLE IF EXISTS t;'),
            partitions("PARTITION (`dt` = 'a', h = 1)", "PARTITION (h = 10, dt = 'a')")])

    def test_like_can_exclude_the_primary_key(self):
        def like(clause):
            return [f"{SOURCE}CREATE TABLE p (n INT{KEY}) WITH ('connector' = 'filesystem');"
                    f"CREATE TABLE t WITH ('connector' = 'jdbc') LIKE p {clause};{INTO}"]

        self.expect('SINK-TWICE', [
            like('(EXCLUDING ALL)'), like('(INCLUDING ALL EXCLUDING CONSTRAINTS)'),
            like('(EXCLUDING OPTIONS); ALTER TABLE t DROP PRIMARY KEY')], [
            like(''), like('(EXCLUDING OPTIONS)'), like('(EXCLUDING ALL INCLUDING CONSTRAINTS)'),
            like('(INCLUDING CONSTRAINTS EXCLUDING ALL)')])


if __name__ == '__main__':
    unittest.main(verbosity=2)
