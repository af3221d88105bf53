#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every route to a verdict gives the same one, for generated scenarios.

    test_one_verdict.py RECOUP

The reference is `recoup run`. `check` and a job's sweep also meet the other failure types, where
only wrong output counts, so their reference includes those runs.
"""
import collections
import json
import random
import shutil

from workspace import ADVISED, FULL, Workspace, main

FIRST_SEED = 1600
SCENARIOS = 120 if FULL else 24
RUNS = 200
VERDICTS = ('pass', 'cannot-tell', 'fail')
CODES = {0: 'pass', 4: 'cannot-tell', 1: 'fail'}
TYPES = ('crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'pause',
         'taskmanager-node-loss', 'none')
PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
ANY_TIME = {'uniform': {'from': '0%', 'to': '100%'}}
SCRIPT = """SET 'execution.runtime-mode' = 'batch';
CREATE TABLE source (k STRING) WITH ('connector' = 'filesystem');
CREATE TABLE target (k STRING) WITH ('connector' = '{}');
INSERT INTO target SELECT k FROM source;
"""
FAULTS = (
    {},
    {'faults': [{'at': '30%', 'kill': 'jobmanager'}]},
    {'faults': [{'at': '85%', 'kill': 'taskmanager'}]},
    {'faults': [{'at': ANY_TIME, 'kill': 'jobmanager'}]},
    {'faults': [{'at': ANY_TIME, 'kill': 'taskmanager'}]},
    {'faults': [{'at': '10 h', 'kill': 'jobmanager'}]},
    {'history-start': 'random',
     'faults': [{'at': {'values': ['0 s', '9 min', '31 min', '50 min']}, 'kill': 'taskmanager'}]})
EXPECTATIONS = (
    None, None, {'outcome': 'finished'}, {'allow': ['failed', 'hung']},
    {'allow': ['failed', 'hung', 'wrong-output', 'known-issues']},
    {'delay': {'at-most': '1 s'}, 'allow': ['known-issues']},
    {'delay': {'statistic': 'p50', 'at-most': '2 h'}, 'allow': ['failed', 'known-issues']})
Case = collections.namedtuple('Case', 'scenario options script')


def draw_case(generator):
    width = generator.randint(3, 6)
    stages = [{'name': 'read', 'parallelism': generator.randint(3, 6),
               'duration': f'{generator.randint(40, 120)} s'},
              {'name': 'write', 'parallelism': width, 'inputs': ['read'],
               'duration': f'{generator.randint(40, 120)} s'}]
    sink = generator.choice((None, 'kafka', 'filesystem', 'iceberg-overwrite', 'other', 'script',
                             'script'))
    script = None
    if sink == 'script':
        script = SCRIPT.format(generator.choice(('kafka', 'mongodb', 'blackhole')))
    elif sink in ('filesystem', 'iceberg-overwrite'):
        stages.append({'name': 'commit', 'parallelism': width if sink == 'filesystem' else 1,
                       'duration': '10 s', 'inputs': ['write'], 'sink': sink})
    elif sink is not None:
        stages[-1]['sink'] = sink
    scenario = {'version': 1, 'name': 'job', 'profile': 'flink-1.20',
                'preset': 'standalone-zookeeper', 'cluster': {'workers': 2, 'slots': 2},
                'job': {'fixed-parallelism': True, 'stages': stages}} | generator.choice(FAULTS)
    expect = generator.choice(EXPECTATIONS)
    if expect is not None:
        scenario['expect'] = expect
    options = ADVISED | {PAUSE: '20 s'}
    if generator.random() < 0.3:
        options['restart-strategy.type'] = 'none'
        del options['restart-strategy.exponential-delay.attempts-before-reset-backoff']
    return Case(scenario, options, script)


def draw_comment(generator, case):
    rule = 'ICEBERG-OVERWRITE' if 'iceberg' in json.dumps(case.scenario) else 'SINK-TWICE'
    return generator.choice(('', f'recoup: allow {rule} until 2999-01-01, a test',
                             f'recoup: allow {rule} until 2999-01-01, a test',
                             f'recoup: allow {rule} until 2001-01-01, a test'))


def worst(*verdicts):
    return max(verdicts, key=VERDICTS.index)


class OneVerdict(Workspace):
    def put(self, case, comment, is_in_script):
        """Writes job.yaml with a config-file, inline.yaml with `config`, and bare.yaml."""
        files = []
        if case.script is not None:
            self.write('job.sql', (f'-- {comment}\n' if is_in_script else '') + case.script)
            files = ['job.sql']
        head = '' if is_in_script else f'# {comment}\n'
        self.configure(case.options)
        script = {'config-file': files} if files else {}
        for name, more in (('job', {'config-file': ['flink.yaml', *files]}), ('bare', script),
                           ('inline', script | {'config': case.options})):
            self.write(f'{name}.yaml', head + ''.join(
                f'{key}: {json.dumps(value)}\n' for key, value in (case.scenario | more).items()))
        self.write('grid.yaml', 'version: 1\nname: grid\nscenario: job.yaml\n'
                   'random-numbers: stratified\n'
                   f'replications: {RUNS}\naxes: [{{path: min-pause, values: [20 s]}}]\n')

    def exit_verdict(self, *words):
        self.output(*words, codes=CODES)
        return CODES[self.code]

    def run_many(self, *words, job='job.yaml', failure='scenario'):
        result = self.json('run', job, '--runs', RUNS, '--failure', failure, *words, codes=CODES)
        self.assertEqual(CODES[self.code], result['verdict'])
        return result

    def other_types(self, *words):
        """The verdict on the output under each failure type."""
        reasons = [reason for failure in TYPES
                   for reason in self.run_many(*words, failure=failure)['reasons']]
        return 'fail' if any(one.startswith('wrong output') for one in reasons) else 'pass'

    def compare_configurations(self, case, own):
        sets = [f'--set=config.{key}={value}' for key, value in case.options.items()]
        for job, words in (('inline.yaml', ()), ('bare.yaml', ('--config', 'flink.yaml')),
                           ('bare.yaml', sets)):
            other = self.run_many(*words, job=job)
            self.assertEqual((other['verdict'], other['summary']['outcomes']),
                             (own['verdict'], own['summary']['outcomes']), (job, words))

    def compare_sweep_file(self, own):
        self.assertEqual(self.exit_verdict('sweep', 'grid.yaml', '--db', 'whole.db'), own)
        for shard in 1, 2, 3:
            self.output('sweep', 'grid.yaml', '--shard', f'{shard}/3', '--db', f'{shard}.db')
        self.output('merge', 'all.db', '1.db', '2.db', '3.db')
        self.assertEqual(self.json('recommend', 'all.db')['result']['verdict'], own)
        self.assertEqual(self.json('report', 'whole.db')['result']['verdict'], own)

    def compare_check(self, own):
        single = self.json('run', 'job.yaml', codes=CODES)['verdict']
        expected = worst(own, self.other_types(), 'fail' if single == 'fail' else 'pass')
        if self.exit_verdict('bless', 'job.yaml', '--why', 'A test.') == 'fail':
            self.assertEqual(expected, 'fail')
            # The baseline of a job that accepts everything must not hide what the judge rejects.
            text = (self.folder / 'job.yaml').read_text()
            kept = ''.join(line for line in text.splitlines(True) if not line.startswith('expect'))
            self.write('job.yaml', kept + 'expect: {allow: [wrong-output]}\n')
            self.output('bless', 'job.yaml', '--why', 'A test.')
            self.write('job.yaml', text)
        self.assertEqual(self.exit_verdict('check', 'job.yaml'), expected)
        return expected

    def compare_sweep_of_job(self, case):
        """Its best row is judged under the swept failure, and `expect` under the job's faults."""
        words = 'job.yaml', '--vary', 'min-pause=20s', '--runs', RUNS, '--db', 'job.db'
        failure = ('--failure', 'scenario') if case.scenario.get('faults') else ()
        verdict = self.exit_verdict('sweep', *words, *failure)
        self.assertEqual(self.json('recommend', 'job.db')['result']['verdict'], verdict)
        (definition,), = self.sql('job.db', 'SELECT definition FROM sweep')
        fixes = [f'--set={each}' for each in json.loads(definition)['origin']['fixes']]
        own = self.run_many(*fixes)['verdict']
        # The job does not have the fixes, so what only they cause is a warning.
        if own == 'fail' and self.run_many()['verdict'] != 'fail':
            own = 'cannot-tell' if self.run_many(*fixes)['doubts'] else 'pass'
        if failure:
            self.assertEqual(verdict, own)
            (self.folder / 'job.db').unlink()
            verdict = self.exit_verdict('sweep', *words)
        if 'expect' in case.scenario:
            self.assertEqual(verdict, worst(verdict, own))
        self.output('advise', *words)
        answer = self.json('recommend', 'job.db')
        sets = [f'--set=config.{line["key"]}={line["value"]}' for line in answer['lines']]
        self.assertEqual(answer['result']['verdict'],
                         worst(self.run_many(*sets)['verdict'], self.other_types(*sets)))

    def test_all_routes_agree(self):
        seen = collections.Counter()
        for seed in range(FIRST_SEED, FIRST_SEED + SCENARIOS):
            generator = random.Random(seed)
            case = draw_case(generator)
            comment = draw_comment(generator, case)
            with self.subTest(seed=seed, case=case, comment=comment):
                shutil.rmtree(self.folder / 'baselines', ignore_errors=True)
                for path in self.folder.glob('*.db*'):
                    path.unlink()
                self.put(case, comment, case.script is not None and generator.random() < 0.5)
                own = self.run_many()
                self.compare_configurations(case, own)
                self.compare_sweep_file(own['verdict'])
                seen[self.compare_check(own['verdict'])] += 1
                self.compare_sweep_of_job(case)
        print(dict(seen))
        self.assertEqual(set(seen), set(VERDICTS))


if __name__ == '__main__':
    main()
