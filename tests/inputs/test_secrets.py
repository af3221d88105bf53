#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plants a secret in every input format, and looks for it in every output of every command."""
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import formats
from user import RECOUP, User

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / 'docs' / 'examples'
SECRET = 'PLANTED'
OPTIONS = {
    'execution.batch.job-recovery.enabled': 'true',
    'high-availability.type': 'kubernetes',
    'high-availability.storageDir': f's3://user:{SECRET}1@flink/ha?sig={SECRET}2',
    'env.java.opts.all': f'-Dkey.store.pass={SECRET}3',
    'env.java.opts.jobmanager': f'-Dldap.bind={SECRET}4',
    'pipeline.global-job-parameters': f'url:jdbc:mysql://db/x?pwd={SECRET}5',
    's3.secret-key': f'{SECRET}6',
    'my.vault': f'{SECRET}7',
}
OF_FLINK = {key: value for key, value in OPTIONS.items() if key != 'my.vault'}
JOB = f"""# {SECRET}8
version: 1
name: job
profile: flink-1.20
job: {{stages: [{{name: a, parallelism: 8, duration: {{trace: times.csv, column: run_ms}}}}]}}
cluster: {{workers: 1, slots: 2}}
faults: [{{at: {{uniform: {{from: 10%, to: 90%}}}}, kill: master}}]
"""
TABLE = f'run_ms,sql\n60000,select {SECRET}9\n'
FEW = ('--runs', 2)
ONE_AXIS = ('--vary', 'min-pause=0s')
JOINED = f's3.secret-key={SECRET}'
PLAIN = {
    'execution.batch.job-recovery.enabled': 'true',
    'high-availability.type': 'kubernetes',
    'high-availability.storageDir': 's3://flink/ha',
    'kubernetes.cluster-id': 'etl',
    'heartbeat.timeout': '50s',
}


def misindented(text):
    """Yields the text with a secret indented below each of its lines in turn."""
    lines = text.splitlines(keepends=True)
    for i, line in enumerate(lines, 1):
        indent = ' ' * (len(line) - len(line.lstrip(' -')) + 2)
        yield ''.join([*lines[:i], f'{indent}{JOINED}\n', *lines[i:]])


def as_yaml(options, indent='  '):
    return ''.join(f'{indent}{key}: {json.dumps(value)}\n' for key, value in options.items())


class Secrets(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)
        self.inputs = set()
        self.leaks = []
        self.write('job.yaml', JOB)
        self.write('times.csv', TABLE)

    def tearDown(self):
        for path in self.user.folder.rglob('*'):
            if path.is_file() and path not in self.inputs:
                self.search(path.name, path.read_bytes().decode('latin-1'))
        self.assertEqual(self.leaks, [])

    def write(self, name, text):
        self.inputs.add(self.user.folder / name)
        return self.user.write(name, text)

    def search(self, where, text):
        if SECRET in text:
            self.leaks.append(f'{where}: {text[:text.index(SECRET) + 8][-60:]}')

    def call(self, *arguments, codes=(0, 1)):
        done = self.user.run(*arguments, codes=codes)
        self.search(' '.join(map(str, arguments))[:60], done.stdout + done.stderr)

    def play(self, *arguments):
        """Uses a stand-in for the browser simulator, which few builds have. It holds no input."""
        with tempfile.TemporaryDirectory() as folder:
            module = pathlib.Path(folder, 'share', 'recoup', 'play', 'recoup-play.js')
            module.parent.mkdir(parents=True)
            module.write_text('// stand-in\n')
            done = subprocess.run([shutil.copy(RECOUP, folder), 'play', *arguments, '--no-tune',
                                   '-o', 'page.html'],
                                  cwd=self.user.folder, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn('// stand-in', self.user.read('page.html'))
        self.search('play', done.stdout + done.stderr)

    def simulate(self, *job):
        self.call('run', *job, '--db', 'runs.db', '--trace', 'trace.json', '--trail', 'a.trail')
        self.call('run', *job, *FEW, '--format', 'json')
        self.call('run', *job, *FEW, '--verbose')
        self.call('curve', *job, '--points', 2)
        if len(job) == 1:
            self.call('fuzz', *job, '--runs', 8, codes=(0, 1, 3))
            self.call('explore', *job, codes=(0, 1, 3))
        for output in 'text', 'json':
            self.call('advise', *job, *FEW, '--no-tune', '--format', output)
        self.call('sweep', *job, *FEW, *ONE_AXIS, '--db', 'tuned.db')
        self.call('sweep', *job, *ONE_AXIS, '--print-sweep')
        self.play(*job)
        for database in 'runs.db', 'tuned.db':
            self.call('recommend', database, '--format', 'json')
            self.call('report', database, '-o', f'{database}.html')

    def test_a_scenario(self):
        self.write('base.yaml', JOB + 'config:\n' + as_yaml(OPTIONS))
        own = self.write('own.yaml', 'version: 1\nname: own\nbase: base.yaml\n')
        self.simulate(own)
        self.call('explain', own)
        self.call('diff', own, 'job.yaml')
        self.call('lint', own, '--format', 'json')
        self.call('bless', own, '--why', 'new')
        self.call('bless', 'base.yaml', *FEW, '--why', 'new')
        self.write('base.yaml', JOB + 'config:\n' + as_yaml(OPTIONS).replace('true', 'false'))
        self.call('check', own, 'base.yaml', '--junit', 'junit.xml')

    def test_the_command_line(self):
        self.simulate('job.yaml', *(word for key, value in OPTIONS.items()
                                    for word in ('--set', f'config.{key}={json.dumps(value)}')))
        self.call('run', 'job.yaml', '--set', f'config={json.dumps(OPTIONS)}', codes=(2,))

    def test_the_command_line_without_the_prefix(self):
        self.simulate('job.yaml', *(word for key, value in OF_FLINK.items()
                                    for word in ('--set', f'{key}={json.dumps(value)}')))
        self.call('fuzz', 'job.yaml', '--set', JOINED, '--runs', 60, codes=(0, 1, 3))
        self.call('run', 'job.yaml', '--set', JOINED, '--set', 'cluster.wrkers=3', codes=(2,))
        self.call('run', 'job.yaml', '--set', f'my.vault={SECRET}', codes=(2,))
        self.call('run', 'job.yaml', '--set', 's3.secret-key', SECRET, codes=(2,))
        self.call('sweep', 'job.yaml', '--vary', f'{JOINED},other', codes=(2,))

    def test_a_sweep_file_without_the_prefix(self):
        head = 'version: 1\nname: sweep\nscenario: job.yaml\nreplications: 2\n'
        axis = 'axes:\n  - path: heartbeat.timeout\n    values: [20 s, 50 s]\n'
        self.call('sweep', self.write('sweep.yaml', f'{head}set:\n{as_yaml(OF_FLINK)}{axis}'))
        self.call('report', 'sweep.db')
        beside = f'    with: [{{path: s3.secret-key, values: [{SECRET}, other]}}]\n'
        self.call('sweep', self.write('with.yaml', head + axis + beside), codes=(2,))

    def test_a_missing_colon(self):
        for key in 's3.secret-key', 'my.vault':
            line = f'{key} {SECRET}'
            for text in (f'config:\n  {line}\n  s3.endpoint: example.com\n',
                         f'config:\n  s3.endpoint: example.com\n  {line}\n',
                         f'config:\n  {line}\n',
                         f'config: {{{line}}}\n',
                         f'config: {{heartbeat.timeout: 20 s, {line}}}\n'):
                self.call('run', self.write('bad.yaml', JOB + text), codes=(2,))
        self.call('run', self.write('bad.yaml', f'{JOB}s3.secret-key {SECRET}\n'), codes=(2,))

    def test_a_value_that_yaml_reads_as_a_map(self):
        sweep = 'version: 1\nname: sweep\nscenario: job.yaml\n'
        for key in 's3.secret-key', 'my.vault':
            for value in f'{{{SECRET}}}', f'{{{SECRET}', f'{{a, {SECRET}}}':
                self.call('run', 'job.yaml', '--set', f'config.{key}={value}', codes=(2,))
                for text in (f'{JOB}config:\n  {key}: {value}\n',
                             f'{sweep}set:\n  config.{key}: {value}\n'):
                    self.call('lint', self.write('bad.yaml', text), codes=(2,))

    def test_simulated_options_are_not_redacted(self):
        values = self.user.json('lint', 'job.yaml')['values']
        sets = [word for each in values if each['path'].startswith('config.')
                for word in ('--set', f'{each["path"]}={each["value"]}')]
        self.assertGreater(len(sets), 100)
        self.assertNotIn('redacted', self.user.run('run', 'job.yaml', *sets, codes=(0, 1)).stdout)

    def test_a_sweep_file(self):
        settings = {f'config.{key}': value for key, value in OPTIONS.items()}
        sweep = self.write('sweep.yaml', (
            f'# {SECRET}\nversion: 1\nname: sweep\nscenario: job.yaml\nreplications: 2\n'
            f'set:\n{as_yaml(settings)}'
            'axes: [{path: heartbeat.timeout, values: [20 s, 50 s]}]\n'))
        self.call('sweep', sweep)
        self.call('lint', sweep)
        self.call('report', 'sweep.db', '--format', 'md')
        self.call('merge', 'merged.db', 'sweep.db')

    def test_a_swept_url(self):
        vary = ('--vary', f'high-availability.storageDir=s3://key:{SECRET}@a/ha,'
                          f"'s3://key:{SECRET},x@b/ha?sig={SECRET}',hdfs:///ha")
        self.call('sweep', 'job.yaml', *FEW, *vary)
        self.call('sweep', 'job.yaml', *vary, '--print-sweep')
        self.call('report', 'job.db')
        self.assertEqual(self.user.sql('job.db', "SELECT count(DISTINCT text) FROM axis_value"
                                                 " WHERE text LIKE '%/ha%'"), [(3,)])

    def test_an_error_beside_an_unknown_option(self):
        vault = f'my.vault: {SECRET}'
        sweep = 'version: 1\nname: sweep\nscenario: job.yaml\n'
        for text in (f'{sweep}set: {{config.{vault}, cluster.wrkers: 3}}\n',
                     f'{sweep}set: {{cluster.wrkers: 3, config: {{{vault}}}}}\n',
                     f'{JOB}config: {{heartbeat.timeout: soon, {vault}}}\n',
                     JOB.replace('profile: flink-1.20\n', '') + f'config:\n  {vault}\n'):
            self.call('lint', self.write('bad.yaml', text), codes=(2,))

    def test_every_configuration_format(self):
        for form in formats.ALL:
            name = self.write(*form(dict(OPTIONS), '1.20'))
            for output in 'text', 'json', 'sarif':
                self.call('lint', '--config', name, '--format', output)
            self.call('advise', 'job.yaml', '--config', name, *FEW, '--no-tune')
            text = self.user.read(name)
            for found in re.finditer(rf'{SECRET}[36]', text):
                self.write(name, f'{text[:found.end()]}"\x01: [{text[found.end():]}')
                self.call('lint', '--config', name, codes=(0, 1, 2))

    def test_a_configuration_in_every_command(self):
        config = ('--config', self.write('flink.yaml', as_yaml(OPTIONS, '')))
        self.simulate('job.yaml', *config)
        self.call('advise', '--drill', *config)
        self.call('advise', '--jobs', '.', *config, *FEW, '--rate', 'crash=1 a month',
                  '--period', '1 day', '--db', 'fleet.db')

    def test_joined_in_every_spelling(self):
        for rest in (f'\n  {JOINED}', f'\n  -D{JOINED}', f'\n  s3.secret-key:{SECRET}',
                     f'\n  s3.secret-key = a {SECRET}', f' s3.secret-key {SECRET}',
                     f'\n  my.vault={SECRET}', f'\n  export DB_PASS={SECRET}',
                     f"\n  SET 'password' = '{SECRET}';", f' password: {SECRET}',
                     f',{JOINED}', JOINED, f's3.secret-key: {SECRET}'):
            option = f'heartbeat.timeout: 50 s{rest}\n'
            for name in 'config.yaml', 'flink-conf.yaml':
                self.call('lint', '--config', self.write(name, option), codes=(0, 1, 2))
            self.call('run', 'job.yaml', '--config', 'config.yaml', codes=(2,))
            self.call('lint', self.write('bad.yaml', JOB + option), codes=(2,))
            self.call('run', 'job.yaml', '--set', f'heartbeat.timeout=50 s{rest}', codes=(2,))

    def test_joined_in_every_configuration_format(self):
        for form in formats.ALL:
            name = self.write(*form({**PLAIN, 'heartbeat.timeout': f'50s,{JOINED}'}, '1.20'))
            for output in 'text', 'json', 'sarif', 'github':
                self.call('lint', '--config', name, '--format', output, codes=(0, 1, 2))
            for text in misindented(form(dict(PLAIN), '1.20')[1]):
                self.write(name, text)
                self.call('lint', '--config', name, '--format', 'json', codes=(0, 1, 2))
                self.call('advise', '--drill', '--config', name, codes=(0, 1, 2))

    def test_joined_in_a_scenario_or_a_sweep(self):
        sweep = ('version: 1\nname: sweep\nabout: Text.\nscenario: job.yaml\nreplications: 2\n'
                 'axes:\n  - path: heartbeat.timeout\n    values:\n      - 20 s\n')
        for text in misindented(f'{JOB}about: Text.\nconfig-file: none.yaml\nstorage: s3\n'):
            self.call('lint', self.write('bad.yaml', text), '--format', 'json', codes=(0, 2))
        for text in misindented(sweep):
            self.call('sweep', self.write('sweep.yaml', text), codes=(0, 1, 2))
        self.call('lint', self.write('bad.yaml', f'{JOB}config: {{{JOINED}}}\n'), codes=(2,))
        self.call('lint', '--config', self.write('config.yaml', f'{{rest.port: 1, {JOINED}}}\n'))

    def test_joined_to_a_valid_value(self):
        directory = f's3://flink/ha {JOINED}'
        options = {**PLAIN, 'high-availability.storageDir': directory,
                   'slot.idle.timeout': f'1 s {JOINED}', 'pipeline.name': f'etl {JOINED}'}
        self.write('flink.yaml', as_yaml(options, ''))
        own = self.write('own.yaml', f'{JOB}about: Text.\n  {JOINED}\nconfig-file: flink.yaml\n')
        self.simulate(own, '--set', f'high-availability.storageDir={directory}')
        self.call('lint', own, '--format', 'json')
        self.call('bless', own, *FEW, '--why', 'new')
        vary = ('--vary', f'high-availability.storageDir=hdfs:///ha,{directory}')
        self.call('sweep', own, *FEW, *vary)
        self.call('sweep', own, *vary, '--print-sweep')
        self.call('advise', '--config', 'flink.yaml', '--write')
        self.assertIn(directory, self.user.read('flink.yaml'))

    def test_values_that_only_look_joined(self):
        about = 'Stage tokenize: what if heartbeat.timeout=10s?'
        directory = 'hdfs://token.example:8020/ha/day=1'
        options = {**PLAIN, 'high-availability.storageDir': directory,
                   'env.java.opts.jobmanager': f'-D{JOINED} -Xrs'}
        self.write('own.yaml', f'{JOB}about: "{about}"\nconfig:\n{as_yaml(options)}')
        values = [each['value'] for each in self.user.json('lint', 'own.yaml')['values']]
        for value in about, directory, '-Xrs':
            self.assertIn(value, values)

    def test_paths_and_conditions_that_only_look_joined(self):
        config = self.write('flink max_p=2.yaml', as_yaml(PLAIN, ''))
        self.call('lint', '--config', config)
        self.write('token=1 max_p=2.yaml', JOB)
        self.write('sweep.yaml', 'version: 1\nname: sweep\nscenario: token=1 max_p=2.yaml\n'
                   'axes: [{name: my_pause, path: min-pause, values: [1 s, 2 s]}]\n'
                   'where: my_pause > 0 s and\n  my_pause == 2 s\n')
        self.call('sweep', 'sweep.yaml', '--dry-run')

    def test_recorded_jobs(self):
        events = [{'Event': 'SparkListenerEnvironmentUpdate', 'Spark Properties': OPTIONS},
                  {'Event': 'SparkListenerTaskEnd', 'Stage ID': 0, 'Stage Attempt ID': 0,
                   'Task End Reason': {'Reason': 'Success'},
                   'Task Info': {'Index': 0, 'Executor ID': SECRET, 'Host': SECRET,
                                 'Launch Time': 1000, 'Finish Time': 9000}},
                  {'Event': 'SparkListenerStageCompleted',
                   'Stage Info': {'Stage ID': 0, 'Stage Name': f'sql {SECRET}', 'Details': SECRET,
                                  'Number of Tasks': 1, 'Parent IDs': [], 'Submission Time': 1000,
                                  'Completion Time': 9000}}]
        job = json.loads((EXAMPLES / 'nightly-etl.json').read_text(encoding='utf-8'))
        job['plan']['nodes'][0]['description'] = f'where key = {SECRET}'
        config = [{'key': key, 'value': value} for key, value in OPTIONS.items()]
        archive = {'archive': [{'path': f'/jobs/{job["jid"]}{path}', 'json': json.dumps(answer)}
                               for path, answer in (('', job), ('/jobmanager/config', config))]}
        records = {
            'spark': ''.join(json.dumps(each, separators=(',', ':')) + '\n' for each in events),
            'archive.json': json.dumps(archive),
            'tasks.csv': 'stage,index,executor,sql,launch_ms,finish_ms\n'
                         f'a,0,{SECRET},{SECRET},0,9\n'}
        for name, text in records.items():
            self.call('import', self.write(name, text), '-o', 'imported', '--exact', codes=(0,))
            self.call('run', name, '--db', 'runs.db')
            self.call('import', self.write('cut', text[:text.rindex(SECRET) + 8]), '-o', 'cuts',
                      '--force', codes=(0, 2))
        self.play('spark')

    def test_logs(self):
        lines = ''.join(
            '2026-01-01 00:00:00,000 INFO  org.apache.flink.configuration.GlobalConfiguration '
            f'[] - Loading configuration property: {key}, {value}\n'
            for key, value in {**OPTIONS, 'heartbeat.timeout': f'50 s {JOINED}'}.items())
        logs = [self.write(path.name,
                           path.read_text(encoding='utf-8').replace('\n', '\n' + lines, 1))
                for path in sorted((EXAMPLES / 'crash').glob('*.log'))]
        for output in 'text', 'json':
            self.call('postmortem', *logs, '--format', output)


if __name__ == '__main__':
    unittest.main()
