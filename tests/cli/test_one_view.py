#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every command sees a job's script, values and comments, however they were passed.

    test_one_view.py RECOUP
"""
import json
import re
import shutil
import subprocess

import workspace

JOB = '''version: 1
name: job
profile: flink-1.20
config-file: [flink.yaml, job.sql]
cluster: {workers: 2, slots: 2}
faults: [{at: 80%, kill: taskmanager}]
job:
  fixed-parallelism: true
  stages:
    - {name: read, parallelism: 4, duration: 4 min}
    - {name: write, parallelism: 4, duration: 5 min, inputs: [read]}
'''
EXPECT = 'expect: {outcome: finished}\n'
OPTIONS = workspace.ADVISED | {'execution.target': 'remote'}
SOURCE = '''SET 'execution.runtime-mode' = 'batch';
CREATE TABLE s (k STRING) WITH ('connector' = 'filesystem');
'''
ALLOW = 'recoup: allow SINK-TWICE until 2999-01-01, a test'


def sink(connector, name='t', option='connector'):
    return (f"CREATE TABLE {name} (k STRING) WITH ('{option}' = '{connector}');\n"
            f'INSERT INTO {name} SELECT k FROM s;\n')


class Job(workspace.Workspace):
    def given(self, script, job=JOB, options=OPTIONS):
        self.configure(options)
        self.write('job.sql', SOURCE + script)
        self.write('job.yaml', job)

    def sinks(self, *words):
        values = self.json('lint', 'job.yaml', *words, codes=(0, 1))['values']
        return [each['value'] for each in values if each['path'].endswith('.sink')]

    def rules(self, *words, codes=(0, 1)):
        return {each['rule']: each['severity']
                for each in self.json('lint', 'job.yaml', *words, codes=codes)['advice']}


class Scripts(Job):
    def setUp(self):
        super().setUp()
        self.given(sink('kafka'))
        self.configure(OPTIONS, 'other.yaml')

    def test_run_and_lint_keep_the_script(self):
        self.write('init.sql', "SET 'pipeline.name' = 'nightly';\n")
        own = self.json('run', 'job.yaml', codes=(1,))
        self.assertEqual(own['job']['outcome'], 'wrong-output')
        for words in (['--config=other.yaml'], ['--set=config-file=other.yaml'],
                      ['--config=other.yaml', '--overlay=init.sql'],
                      ['--config=other.yaml', '--overlay=job.sql']):
            self.assertEqual(self.json('run', 'job.yaml', *words, codes=(1,))['job'], own['job'])
        self.assertEqual(self.sinks('--set=config-file=other.yaml'), ['kafka'])

    def test_the_script_of_another_job_replaces_it(self):
        self.write('other.sql', SOURCE + sink('paimon'))
        self.assertEqual(self.sinks('--set=config-file=[other.yaml, other.sql]'), ['paimon'])

    def test_bless_and_check_keep_it(self):
        self.output('bless', 'job.yaml', '--config=other.yaml', '--why=x', '--runs=20', codes=(1,))
        self.write('job.yaml', f'{JOB}# {ALLOW}\n')
        self.output('bless', 'job.yaml', '--why=x', '--runs=20')
        own, given = (self.json('check', 'job.yaml', *words)['scenarios'][0]['status']
                      for words in ([], ['--config=other.yaml']))
        self.assertEqual(given, own)

    def test_a_sweep_keeps_it(self):
        self.output('sweep', 'job.yaml', '--config=other.yaml', '--failure=scenario', '--runs=2',
                    '--vary=min-pause=10s', '--db=job.db', codes=(0, 1, 4))
        self.assertEqual(self.sql('job.db', 'SELECT DISTINCT job_outcome FROM run'),
                         [('wrong-output',)])

    def test_advice_keeps_it(self):
        own, given = (self.json('advise', 'job.yaml', '--no-tune', *words)
                      for words in ([], ['--config=flink.yaml']))
        self.assertEqual(own['output']['verdict'], 'can-be-wrong')
        self.assertEqual(given['output'], own['output'])

    def test_the_page_of_play_has_its_tables(self):
        module = self.folder / 'share/recoup/play/recoup-play.js'
        module.parent.mkdir(parents=True)
        module.write_text('// a stand-in for the simulator\n')
        subprocess.run([shutil.copy(workspace.RECOUP, self.folder), 'play', 'job.yaml', '--no-tune',
                        '-o', 'page.html'], cwd=self.folder, capture_output=True, check=True)
        page = (self.folder / 'page.html').read_text()
        sets = json.loads(re.search(r'"sets": ?(\[.*?\])', page, re.DOTALL)[1])
        self.write('bare.yaml', JOB.replace(', job.sql', ''))
        self.assertEqual(
            self.json('run', 'bare.yaml', *(f'--set={each}' for each in sets), codes=(1,))['job'],
            self.json('run', 'job.yaml', codes=(1,))['job'])

    def fleet(self, *comments):
        (self.folder / 'jobs').mkdir(exist_ok=True)
        for i, comment in enumerate(comments):
            self.write(f'jobs/job{i}.yaml',
                       JOB.replace('[flink.yaml, ', '[../flink.yaml, ../')
                       .replace('4 min', f'{4 + i} min') + comment)
        return self.json('advise', '--jobs=jobs', '--config=other.yaml')

    def test_a_fleet_keeps_it_and_one_job_accepts_only_for_itself(self):
        self.configure({'execution.runtime-mode': 'batch'}, 'other.yaml')
        comment = f'# {ALLOW}\n'
        accepting = ['all-fixes'] * 2
        for comments, choices in ((('', comment, comment), ['safe-fixes-no-recovery'] + accepting),
                                  ((comment,) * 2, accepting)):
            (self.folder / 'jobs' / 'job2.yaml').unlink(missing_ok=True)
            jobs = sorted(self.fleet(*comments)['jobs'], key=lambda job: job['job'])
            self.assertEqual([job['choice'] for job in jobs], choices)
            self.assertGreater(jobs[1]['crash_with_lines']['wrong_output'], 0)
        tie = self.fleet('', comment)
        self.assertEqual([line['rule'] for line in tie['lines']], ['TIMEOUTS'])
        self.assertEqual(len(tie['exceptions']), 1)


class UnknownSinks(Job):
    def verdict(self, *words):
        return self.json('run', 'job.yaml', *words, codes=(0, 1, 4))['verdict']

    def test_an_unknown_sink_counts_as_other(self):
        for script in (sink('mongodb'), sink('jdbc', option='connector.type'),
                       'INSERT INTO elsewhere SELECT k FROM s;',
                       sink('paimon', 'u') + sink('starrocks'),
                       sink('paimon', 'u') + sink('hbase-2.2')):
            with self.subTest(script):
                self.given(script, JOB + EXPECT)
                self.assertEqual(self.verdict(), 'cannot-tell')
                self.given(script)
                self.assertEqual(self.verdict(), 'pass')
                self.assertIn('warning', self.errors)

    def test_a_stage_can_say_what_it_is(self):
        self.given(sink('mongodb'), JOB + EXPECT)
        self.assertEqual(self.verdict('--set=job.stages.write.sink=jdbc-upsert'), 'pass')
        self.given(sink('paimon', 'u') + sink('mongodb'), JOB + EXPECT)
        self.assertEqual(self.verdict('--set=job.stages.write.sink=paimon'), 'cannot-tell')

    def test_sinks_without_rows_pass(self):
        for connector in 'print', 'blackhole':
            self.given(sink(connector), JOB + EXPECT)
            self.assertEqual(self.verdict(), 'pass')

    def test_keys_that_a_retry_changes(self):
        keyed = '(k STRING, m MAP<STRING, INT>, c AS k, v BIGINT, PRIMARY KEY (k, v) NOT ENFORCED)'
        inline = '(v BIGINT, m MAP<STRING, INT>, k STRING PRIMARY KEY NOT ENFORCED)'
        for columns, query, verdict in (
                (keyed, 'SELECT k, m, CURRENT_ROW_TIMESTAMP() FROM s', 'fail'),
                (keyed, 'SELECT k, MAP[1, 2], CAST(RAND_INTEGER(9) AS BIGINT) FROM s', 'fail'),
                (keyed, '(v, k) SELECT UNIX_TIMESTAMP(), k FROM s', 'fail'),
                (inline, 'SELECT 1, m, UUID() FROM s', 'fail'),
                (inline, 'SELECT * FROM (SELECT 1, m, UUID() FROM s)', 'fail'),
                (keyed, 'SELECT * FROM (SELECT k, m, RAND() FROM s)', 'cannot-tell'),
                (keyed, 'SELECT k, m, 1 FROM s UNION ALL SELECT k, m, RAND() FROM s',
                 'cannot-tell'),
                (keyed, 'SELECT k, m, UNIX_TIMESTAMP(k) FROM s', 'pass'),
                (keyed, 'SELECT k, MAP[UUID(), RAND()], 1 FROM s', 'pass'),
                (inline, 'SELECT CURRENT_ROW_TIMESTAMP(), m, k FROM s', 'pass')):
            with self.subTest(query):
                self.given(f"CREATE TABLE t {columns} WITH ('connector' = 'jdbc');\n"
                           f'INSERT INTO t {query};\n', JOB + EXPECT)
                self.assertEqual(self.verdict(), verdict)
                self.assertEqual('SINK-TWICE' in self.rules(), verdict == 'fail')

    def test_an_index_that_depends_on_the_time(self):
        for index, verdict in ('a-{now()|yyyy}', 'cannot-tell'), ('a-{k}', 'pass'):
            self.given('CREATE TABLE t (k STRING PRIMARY KEY NOT ENFORCED) WITH '
                       f"('connector' = 'elasticsearch-7', 'index' = '{index}');\n"
                       'INSERT INTO t SELECT k FROM s;\n', JOB + EXPECT)
            self.assertEqual(self.verdict(), verdict)
            self.assertEqual(self.verdict('--set=job.stages.write.sink=elasticsearch-upsert'),
                             'pass')


class Values(Job):
    def test_an_unknown_value_matters_only_if_the_job_uses_it(self):
        keys = ('parallelism.default', 'table.exec.resource.default-parallelism')
        script = ''.join(f"SET '{key}' = '${{WIDTH}}';\n" for key in keys) + sink('paimon')
        self.given(script, options=OPTIONS | {'restart-strategy.fixed-delay.delay': '${DELAY}'})
        self.assertEqual(self.json('run', 'job.yaml')['verdict'], 'pass')
        self.assertNotIn('TEMPLATE', self.rules())
        error, = self.json('lint', 'job.yaml', '--set=job.stages.write.parallelism=auto',
                           '--set=job.fixed-parallelism=false', codes=(2,))['errors']
        for key in keys:
            self.assertIn(f'--set {key}=', error['message'])

    def test_a_rejected_value_gives_one_result_wherever_it_is(self):
        for key, value, run, lint in (('heartbeat.timeout', 'PT3M', 4, 1),
                                      ('job-event.store.write-buffer.size', '1MiB', 2, 2)):
            self.given(sink('paimon'))
            self.configure({key: value}, 'over.yaml')
            self.configure(OPTIONS | {key: value}, 'whole.yaml')
            self.write('own.yaml', f'{JOB}config: {{{key}: {value}}}\n')
            for words in (['own.yaml'], ['job.yaml', f'--set={key}={value}'],
                          ['job.yaml', '--set=config-file=whole.yaml'],
                          ['job.yaml', '--set=config-file=[flink.yaml, over.yaml]']):
                with self.subTest(words):
                    self.output('run', *words, codes=(run,))
                    self.output('lint', *words, codes=(lint,))
            self.output('run', 'job.yaml', '--config=flink.yaml', '--overlay=over.yaml',
                        codes=(run,))

    def test_a_valid_value_replaces_a_rejected_one(self):
        self.given(sink('paimon'), options=OPTIONS | {'heartbeat.timeout': 'PT3M'})
        self.output('run', 'job.yaml', '--set=heartbeat.timeout=50s')


class Comments(Job):
    def test_every_file_can_accept_a_risk(self):
        for name, comment in (('job.yaml', f'# {ALLOW}'), ('flink.yaml', f'# {ALLOW}'),
                              ('job.sql', f'-- {ALLOW}'), ('job.sql', f'/* {ALLOW} */'),
                              ('job.sql', f'-- # {ALLOW}'), ('base.yaml', f'# {ALLOW}')):
            with self.subTest(comment + name):
                self.given(sink('kafka'), JOB + 'base: base.yaml\n')
                self.write('base.yaml', 'version: 1\n')
                self.output('lint', '.', codes=(1,))
                self.write(name, f'{comment}\n{(self.folder / name).read_text()}')
                for words in (['lint', '.'], ['lint', 'job.yaml'], ['run', 'job.yaml'],
                              ['run', 'job.yaml', '--config=flink.yaml'],
                              ['bless', 'job.yaml', '--why=x', '--runs=4', '--dry-run']):
                    self.output(*words)

    def test_a_script_alone_has_its_comment_for_all_its_jobs(self):
        script = sink('kafka') + "SET 'pipeline.name' = 'b';\n" + sink('kafka', 'u')
        self.given(script)
        self.output('lint', 'job.sql', codes=(1,))
        self.given(f'-- {ALLOW}\n{script}')
        self.output('lint', 'job.sql')
        self.output('lint', 'job.yaml')
        self.assertIn('-- recoup: allow SINK-TWICE', self.output('help', 'SINK-TWICE'))

    def test_a_yaml_comment_in_a_script_is_refused(self):
        self.given(f'# {ALLOW}\n' + sink('kafka'))
        error, = self.json('lint', 'job.yaml', codes=(2,))['errors']
        self.assertEqual((error['file'], error['line'], error['column']), ('job.sql', 3, 1))

    def test_a_shared_configuration_needs_the_comment_of_every_job(self):
        comment = '# recoup: allow WORKER-TIMER until 2999-01-01, a test\n'
        self.given(sink('paimon'), JOB + comment,
                   OPTIONS | {'taskmanager.registration.timeout': None})
        self.output('lint', '.')
        self.write('second.yaml', JOB)
        self.output('lint', '.', codes=(1,))
        self.output('lint', 'flink.yaml', codes=(1,))

    def test_a_risk_only_at_the_final_commit_is_a_warning(self):
        self.given('', JOB.replace(', job.sql', '') +
                   '    - {name: commit, parallelism: 1, duration: 1 s, inputs: [write]}\n')
        for connector, version, recovery, severity in (
                ('filesystem', '2.1', 'false', 'warning'), ('filesystem', '2.1', 'true', 'error'),
                ('filesystem', '1.20', 'false', 'error'),
                ('iceberg-append', '1.20', 'true', 'warning')):
            rules = self.rules(f'--set=job.stages.commit.sink={connector}',
                               '--set=job.stages.commit.inputs.0.exchange=pointwise',
                               f'--set=profile=flink-{version}',
                               f'--set=execution.batch.job-recovery.enabled={recovery}')
            self.assertEqual(rules['SINK-TWICE'], severity)


if __name__ == '__main__':
    workspace.main()
