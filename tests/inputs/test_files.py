#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encodings, compression, recognition and limits of input files."""
import gzip
import json
import pathlib
import re
import subprocess
import tempfile
import unittest

from user import RECOUP, User

ROOT = pathlib.Path(__file__).resolve().parents[2]
JOB = {'version': 1, 'name': 'job', 'cluster': {'workers': 1, 'slots': 2},
       'job': {'stages': [{'name': 'a', 'parallelism': 2, 'duration': '1 s'}]}}
FAILING = {**JOB, 'expect': {'makespan': {'at-most': '1 ms'}}}
TRACED = """version: 1
name: traced
profile: flink-1.20
config-file: flink.yaml
job: {stages: [{name: a, parallelism: 4, duration: {trace: times.csv, column: run_s}}]}
cluster: {workers: 1, slots: 2}
faults: [{at: 60%, kill: master}]
"""
FORMS = {
    'marked': lambda text: text.encode('utf-8-sig'),
    'windows': lambda text: text.replace('\n', '\r\n').encode('utf-16'),
    'big-endian': lambda text: ('\ufeff' + text).encode('utf-16-be'),
    'mac': lambda text: text.replace('\n', '\r').encode(),
    'gzip': lambda text: gzip.compress(text.encode('utf-8-sig')),
}


def block_yaml(value, key=str, indent=''):
    return ''.join(f'{indent}{key(name)}: {json.dumps(each)}\n' for name, each in value.items())


class Files(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.user = User(folder.name)

    def test_no_encoding_is_guessed(self):
        text = 'heartbeat.timeout: 20 s\n'
        for cause, content in (('UTF-16', text.encode('utf-16-le')),
                               ('UTF-16', text.encode('utf-16-be')),
                               ('UTF-16', gzip.compress(text.encode('utf-16'))),
                               ('UTF-16', text.encode('utf-16')[:-1]),
                               ('UTF-16', (text + '\ud83d').encode('utf-16', 'surrogatepass')),
                               ('UTF-32', text.encode('utf-32'))):
            (self.user.folder / 'file').write_bytes(content)
            for command in (('lint', '--config'), ('run',)):
                done = self.user.run(*command, 'file', codes=(2,))
                self.assertRegex(done.stderr, cause + '.*save it as UTF-8')

    def test_a_surrogate_pair_may_span_two_chunks(self):
        for padding in ('', ' '):
            text = f'#{padding}' + '\U0001f43f' * 70_000 + '\nheartbeat.timeout: 20 s\n'
            (self.user.folder / 'flink.yaml').write_bytes(text.encode())
            expected = self.user.json('lint', '--config', 'flink.yaml')
            (self.user.folder / 'flink.yaml').write_bytes(text.encode('utf-16'))
            self.assertEqual(self.user.json('lint', '--config', 'flink.yaml'), expected)

    def test_every_command_reads_every_encoding(self):
        files = {'job.yaml': TRACED, 'times.csv': 'run_s\n10\n20\n',
                 'flink.yaml': 'heartbeat.timeout: 20 s\nhigh-availability.type: kubernetes\n',
                 'tasks.csv': 'stage,index,launch_ms,finish_ms\na,0,0,9000\n',
                 **{path.name: path.read_text(encoding='utf-8')
                    for path in (ROOT / 'docs' / 'examples' / 'crash').iterdir()}}
        logs = sorted(name for name in files if name.endswith('.log'))
        commands = (('run', 'job.yaml'), ('lint', '--config', 'flink.yaml'), ('run', 'tasks.csv'),
                    ('postmortem', *logs))
        expected = None
        for name, encode in {'plain': str.encode, **FORMS}.items():
            for file, text in files.items():
                (self.user.folder / file).write_bytes(encode(text))
            found = [self.user.json(*command) for command in commands]
            expected = expected or found
            self.assertEqual(found, expected, name)

    def test_a_scenario_is_found_in_every_syntax(self):
        forms = {'json.json': json.dumps(FAILING, indent=1), 'flow.yaml': json.dumps(FAILING),
                 'quoted.yml': block_yaml(FAILING, key=repr), 'upper.YAML': block_yaml(FAILING),
                 'indented.yaml': '---\n' + block_yaml(FAILING, indent='  '),
                 'spaced.yaml': block_yaml(FAILING, key='{} '.format)}
        for name, text in forms.items():
            with self.subTest(name):
                (self.user.folder / name[:4]).mkdir()
                path = self.user.write(f'{name[:4]}/{name}', text)
                self.assertIn('makespan', self.user.run('run', path, codes=(1,)).stdout)
                self.assertIn('1 failed', self.user.run('check', name[:4], codes=(1,)).stdout)
                self.user.run('lint', path)

    def test_a_broken_scenario_is_never_skipped(self):
        self.user.write('good.yaml', block_yaml(JOB))
        self.user.write('result.json', json.dumps(self.user.json('run', 'good.yaml')))
        self.user.write('compose.yaml', 'version: "3"\nservices: {a: {job: b}}\n')
        self.user.write('template.yaml', '{{- if .Values.job }}\nspec:\n  version: 1\n  job: {}\n')
        self.assertIn('1 cannot tell', self.user.run('check', '.', codes=(4,)).stdout)
        whole = block_yaml({**FAILING, 'name': 'broken'})
        for text in (json.dumps(FAILING)[:-9], 'about: [\n' + whole, '\t' + whole,
                     whole.replace('version', 'verison'), whole.replace('job:', 'jobs:')):
            with self.subTest(text):
                self.user.write('broken.yaml', text)
                for command in ('check', '.'), ('lint', 'good.yaml', 'broken.yaml'):
                    done = self.user.run(*command, codes=(1, 2))
                    self.assertRegex(done.stdout + done.stderr, r'broken.yaml:\d+:\d+')

    def test_units_have_the_same_names_in_every_section(self):
        def fingerprint(seconds, mebibytes):
            return self.user.json(
                'run', 'job.yaml', '--set', 'profile=flink-1.20',
                '--set', f'job.stages.a.duration=20 {seconds}',
                '--set', f'job.stages.a.output=2{mebibytes}',
                '--set', f'cluster.deploy=1{seconds}', '--set', f'heartbeat.timeout=30 {seconds}',
                '--set', f'job-event.store.write-buffer.size=2 {mebibytes}',
                '--fault', f'{{at: 9 {seconds}, kill: master}}',
                '--set', f'expect={{makespan: {{at-most: 900 {seconds}}}}}')['fingerprint']
        self.user.write('job.yaml', block_yaml(JOB))
        names = ('s', 'mb'), ('sec', 'MB'), ('Seconds', 'mebibytes'), ('secs', 'm')
        self.assertEqual(len({fingerprint(*pair) for pair in names}), 1)

    def test_an_imported_job_keeps_its_layers(self):
        job = self.user.write('tasks.csv', 'stage,index,launch_ms,finish_ms\na,0,0,90000\n')
        base = ('--config', self.user.write('base.yaml', 'high-availability.type: kubernetes\n'
                                            'high-availability.storageDir: s3://bucket/ha\n'))
        layers = (*base, '--overlay', self.user.write("it's.yaml", 'heartbeat.timeout: 20 s\n'))
        self.user.run('import', job, *layers, '-o', 'jobs')
        self.assertIn("['../base.yaml', '../it''s.yaml']", self.user.read('jobs/tasks.yaml'))
        imported = self.user.json('run', 'jobs/tasks.yaml')['fingerprint']
        self.assertEqual(imported, self.user.json('run', job, *layers)['fingerprint'])
        self.assertNotEqual(imported, self.user.json('run', job, *base)['fingerprint'])
        self.user.run('import', job, *layers[2:], codes=(2,))

    def test_a_job_whose_duration_is_not_reproduced_gets_a_warning(self):
        table = 'stage,index,launch_ms,finish_ms\na,0,0,9000\na,1,5000,9000\n'
        for extra, warns in (('', False), ('a,2,600000,609000\n', True)):
            done = self.user.run('run', self.user.write('tasks.csv', table + extra))
            self.assertEqual('does not reproduce' in done.stderr, warns)

    def test_json_stays_valid_and_harmless_with_any_file_name(self):
        for name in ('a ::error b.yaml', 'a\x9b\u202e.yaml'):
            self.user.write(name, block_yaml(JOB))
            out = self.user.run('check', name, '--format', 'json', codes=(4,)).stdout
            self.assertEqual(json.loads(out)['scenarios'][0]['path'], name)
            self.assertNotIn(name[1:4], out)

    def test_too_many_slots_are_refused_with_their_memory(self):
        self.user.write('job.yaml', block_yaml(JOB))
        done = subprocess.run(
            ['sh', '-c', 'ulimit -v 8000000; "$0" --version || exit 99; exec "$0" "$@"', RECOUP,
             'run', 'job.yaml', '--set', 'cluster={workers: 1000000, slots: 1024}',
             '--fault', '{at: 50%, kill: master}'],
            cwd=self.user.folder, text=True, capture_output=True, check=False)
        if done.returncode == 99:
            self.skipTest('the sanitizers need more address space')
        self.assertEqual(done.returncode, 7)
        self.assertIn('the slots alone need 15625 MiB', done.stderr)

    def test_the_manual_states_every_limit(self):
        header = (ROOT / 'program/util/input/limits.h').read_text(encoding='utf-8')
        manual = (ROOT / 'docs/reference/limits.md').read_text(encoding='utf-8')
        limits = re.findall(r'#define (LIMIT_\w+) (\d+)', header)
        self.assertGreater(len(limits), 10)
        for name, value in limits:
            unit = ' MiB' if name.endswith('_MIB') else ''
            self.assertRegex(manual, rf'\b{int(value):,}{unit}\b.*<!--.*\b{name}\b')


if __name__ == '__main__':
    unittest.main(verbosity=2)
