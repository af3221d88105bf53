#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`advise --write`, on files as people save them."""
import functools
import gzip
import http.server
import json
import os
import pathlib
import re
import resource
import signal
import subprocess
import threading
import unittest

import formats
from support import HA, JOB, RECOVERY, SAFE, Case, unwrapped
from user import RECOUP

try:
    import yaml
except ImportError:
    yaml = None

TYPE = 'restart-strategy.type'
ATTEMPTS = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'
JVM = 'env.java.opts.jobmanager'
RESTART = {TYPE: 'exponential-delay', ATTEMPTS: '30'}
# The advice for GOOD is empty. That for OLD has a change, a removal and an addition.
REST = {**SAFE, JVM: '-Xrs', 'pekko.ask.timeout': '40s',
        'high-availability.zookeeper.client.tolerate-suspended-connections': 'true'}
GOOD = {**REST, **RESTART}
OLD = {**REST, TYPE: 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '1'}
HEAD = formats.flat(REST)
ADDED = f'{ATTEMPTS}: 30\n'
APPLICATION = '  job:\n    jarURI: local:///a.jar\n'
ANY_JOB = ('job.yaml', '--no-tune', '--runs', 4, '-j', 1)
# Subtasks that read their input at once gain nothing from a restart delay.
WITH_JOB = (*ANY_JOB, '--set=job.stages.sum.reading=1%')


def without(options, *keys):
    return {key: value for key, value in options.items() if key not in keys}


def manifest(options, tail=APPLICATION):
    return formats.session(options, '1.20')[1] + tail


def flatten(node, prefix=''):
    if not isinstance(node, dict):
        return {prefix[:-1]: node}
    return {key: value for name, child in node.items()
            for key, value in flatten(child, f'{prefix}{name}.').items()}


def without_purposes(content):
    """Drops the comments that --write puts above its options, from a text or from bytes."""
    if isinstance(content, str):
        return re.sub(r'(?s) *# (Lets|Keeps|Prevents|Check that) .*?\([A-Z8-]+\)\.?(\r\n|\r|\n)',
                      '', content)
    return without_purposes(content.decode('latin-1')).encode('latin-1')


class WriteCase(Case):
    def read(self, name):
        return without_purposes(self.user.read(name))

    def put(self, name, content):
        path = self.user.folder / name
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return path

    def write(self, name, *arguments, codes=(0,)):
        return self.user.run('advise', '--config', name, '--write', *arguments, codes=codes)

    def snapshot(self):
        return {path.name: (path.read_bytes(), path.stat().st_ino, path.stat().st_mtime_ns)
                for path in self.user.folder.iterdir() if path.is_file()}

    def check(self, name, before, after, *arguments):
        """The bytes after one call, and that a second one leaves the folder alone."""
        path = self.put(name.split('#')[0], before)
        screen = self.write(name, *arguments).stdout
        self.assertEqual(without_purposes(path.read_bytes()),
                         after.encode() if isinstance(after, str) else after)
        files = self.snapshot()
        self.assertEqual([each for each in files if each.endswith('.tmp')], [])
        self.assertIn('Nothing to change in', self.write(name, *arguments).stdout)
        self.assertEqual(self.snapshot(), files)
        return unwrapped(screen)

    def refused(self, name, content, message, *arguments, code=2):
        if content is not None:
            self.put(name.split('#')[0], content)
        files = self.snapshot()
        done = self.write(name, *arguments, codes=(code,))
        self.assertIn(message, done.stderr)
        # Unless the command itself is wrong, the user gets the advice to apply by hand.
        self.assertEqual(done.stdout != '', 'not written' in done.stderr)
        self.assertNotIn('Wrote', done.stdout)
        self.assertEqual(self.snapshot(), files)
        return done


class Forms(WriteCase):
    def test_each_form_with_and_without_a_job(self):
        def application(options, _):
            return 'flink.yaml', manifest(options)

        for form in (formats.config_yaml, formats.legacy_yaml, application, formats.config_map,
                     formats.helm_values, formats.argo_application):
            for job in ((), WITH_JOB):
                with self.subTest(form=form.__name__, job=job):
                    name, before = form(OLD, '1.20')
                    screen = self.check(name, before, form(GOOD, '1.20')[1], *job)
                    self.assertIn(f'Wrote {name}: 2 options set, 1 removed.', screen)

    def test_nested_keys_and_emptied_parents(self):
        self.check('config.yaml',
                   'restart-strategy:\n  fixed-delay:\n    attempts: 1  # enough\n'
                   "  type: 'fixed-delay'   # ours\n  failure-rate:\n    delay: 1 s\n" + HEAD,
                   "restart-strategy:\n    # enough\n  type: 'exponential-delay'   # ours\n"
                   '  exponential-delay:\n    attempts-before-reset-backoff: 30\n' + HEAD)
        self.check('config.yaml',
                   f'{TYPE}: none\nrestart-strategy:\n  fixed-delay:\n    attempts: 1\n' + HEAD,
                   f'{TYPE}: exponential-delay\n' + ADDED + HEAD)

    def test_deprecated_and_repeated_keys(self):
        new = f'{TYPE}: exponential-delay\n' + ADDED + HEAD
        self.check('flink-conf.yaml', 'restart-strategy: none\n' + HEAD, new)
        self.check('flink-conf.yaml', f'{TYPE}: off\nrestart-strategy: off\n{TYPE}: none\n' + HEAD,
                   new)

    def test_jvm_options_keep_their_lines(self):
        head = formats.flat(without(GOOD, JVM))
        for value in ('>-\n  -Xss1m\n  -Xmn1g{}', '"-Xss1m\n  -Xmn1g{}"  # ours', '\n  -Xss1m{}'):
            with self.subTest(value=value):
                self.check('config.yaml', f'{JVM}: {value.format("")}\n{head}',
                           f'{JVM}: {value.format(" -Xrs")}\n{head}')

    def test_a_manifest_gets_strings(self):
        before = manifest(GOOD).replace(f'{RECOVERY}: "true"', f'{RECOVERY}: false')
        self.check('flink.yaml', before, manifest(GOOD))

    def test_a_manifest_without_options(self):
        self.put('base.yaml', manifest(without(GOOD, *RESTART)))
        head = formats.manifest_head('1.20')
        added = f'    {TYPE}: exponential-delay\n    {ATTEMPTS}: "30"\n'
        for before, after in (
                (APPLICATION + 'status: {}\n',
                 APPLICATION + '  flinkConfiguration:\n' + added + 'status: {}\n'),
                ('  flinkConfiguration: {} # none\n' + APPLICATION,
                 '  flinkConfiguration: # none\n' + added + APPLICATION),
                ('  flinkConfiguration:\n' + APPLICATION,
                 '  flinkConfiguration:\n' + added + APPLICATION)):
            with self.subTest(before=before):
                self.put('prod.yaml', head + before)
                self.write('base.yaml', '--overlay', 'prod.yaml')
                self.assertEqual(self.read('prod.yaml'), head + after)

    def test_the_fields_of_a_manifest(self):
        options = {**GOOD, 'high-availability.storageDir': 's3://b/ha',
                   'execution.batch.adaptive.auto-parallelism.max-parallelism': '4'}
        self.put('flink.yaml', manifest(options, '  job: {parallelism: 1, state: running}\n'))
        self.write('flink.yaml')
        self.assertIn('  job: {parallelism: 4, state: running}\n', self.user.read('flink.yaml'))
        self.assertNotIn('parallelism.default', self.user.read('flink.yaml'))

    def test_the_memory_of_a_manifest(self):
        self.user.write('job.yaml', JOB.replace(
            'scan, parallelism: 4, duration: 5 min',
            'scan, parallelism: 4, duration: 5 min, '
            'source: {connector: hive, splits: 100000, assignment: fixed}'))
        resource = '  jobManager:\n    resource: {memory: "%s", cpu: 1}\n' + APPLICATION
        self.put('flink.yaml', manifest(GOOD, resource % '704m'))
        lines = json.loads(self.write('flink.yaml', *WITH_JOB, '--format', 'json').stdout)['lines']
        size, = (line['value'] for line in lines if line['key'].endswith('process.size'))
        self.assertTrue(self.read('flink.yaml').endswith(resource % (size[:-1] + 'Mi')))

    def test_a_session_job_gets_its_own_options(self):
        job = ('---\napiVersion: flink.apache.org/v1beta1\nkind: FlinkSessionJob\nspec:\n'
               '  deploymentName: etl\n')
        self.check('flink.yaml', manifest(OLD, job),
                   manifest(OLD, job + f'  flinkConfiguration:\n    {TYPE}: exponential-delay\n'
                                       f'    {ATTEMPTS}: "30"\n'), *WITH_JOB)

    def test_options_for_the_job_alone_are_left_to_the_user(self):
        before = manifest(OLD, '')
        self.put('flink.yaml', before)
        screen = self.write('flink.yaml', *WITH_JOB).stdout
        self.assertEqual(self.user.read('flink.yaml'), before)
        self.assertIn('Still to set for the batch job alone (flink run -D, or SET in SQL):\n'
                      f'    {TYPE}: exponential-delay\n    {ATTEMPTS}: 30\n', screen)
        self.assertIn('NO-RESTART', self.user.lint('flink.yaml'))

    def test_several_documents(self):
        def text(options):
            return ('# prod\n---\n' + manifest(OLD).replace('name: etl', 'name: a') + '---\n' +
                    manifest(options, '') + '  # the job\n' + APPLICATION + '...\n---\n' +
                    manifest(OLD).replace('name: etl', 'name: z'))
        self.check('flink.yaml#etl', text(OLD), text(GOOD), *WITH_JOB)
        self.check('config.yaml', f'---\n{formats.flat(OLD)}...\n',
                   f'---\n{formats.flat(GOOD)}...\n')

    def test_each_option_goes_to_its_layer(self):
        self.put('prod.yaml', 'rest.port: 1\n')
        screen = self.check('config.yaml', formats.flat(OLD), HEAD + f'{TYPE}: exponential-delay\n',
                            '--overlay', 'prod.yaml', *WITH_JOB)
        self.assertEqual(self.read('prod.yaml'), 'rest.port: 1\n' + ADDED)
        self.assertIn('Wrote config.yaml: 1 option set, 1 removed. Wrote prod.yaml: 1 option set.',
                      screen)

    def test_the_config_file_of_a_scenario(self):
        (self.user.folder / 'jobs').mkdir()
        scenario = JOB + f'config-file: ../config.yaml\nconfig: {{{TYPE}: none, ' \
                         'heartbeat.timeout: 55 s}\n'
        self.user.write('jobs/job.yaml', scenario)
        self.put('config.yaml', formats.flat(OLD))
        for _ in range(2):
            screen = self.user.run('advise', 'jobs/job.yaml', '--write', *WITH_JOB[1:]).stdout
            self.assertEqual(self.read('config.yaml'), formats.flat(GOOD))
            self.assertEqual(self.user.read('jobs/job.yaml'), scenario)
            self.assertIn("Still to set in the scenario's config, which overrides the file: "
                          f'{TYPE}: exponential-delay The advice assumes values from the scenario '
                          'or --set that the file does not have: heartbeat.timeout.',
                          unwrapped(screen))

    def test_json_and_secrets(self):
        self.put('config.yaml', 's3.secret-key: hunter2\n' + formats.flat(OLD))
        done = self.write('config.yaml', '--format', 'json')
        self.assertEqual(json.loads(done.stdout)['written'], {
            'ok': True, 'by_hand': [], 'only_simulated': [],
            'files': [{'file': 'config.yaml', 'changed': [TYPE], 'added': [ATTEMPTS],
                       'removed': ['restart-strategy.fixed-delay.attempts'], 'comments': [],
                       'fields': []}]})
        self.assertNotIn('hunter2', done.stdout + done.stderr)
        self.assertEqual(self.read('config.yaml'),
                         's3.secret-key: hunter2\n' + formats.flat(GOOD))

    @unittest.skipIf(yaml is None, 'PyYAML is not installed')
    def test_another_parser_reads_the_recommended_options(self):
        kept = {**HA, RECOVERY: 'true'}
        options = {**kept, TYPE: 'fixed-delay', 'restart-strategy.fixed-delay.attempts': '1'}
        for (name, text), extract in (
                (formats.nested_yaml(options, ''), lambda root: root),
                (formats.application(options, '1.20'),
                 lambda root: root['spec']['flinkConfiguration']),
                (formats.helm_values(options, ''), lambda root: root['flink']['conf']),
                (formats.config_map(options, ''),
                 lambda root: yaml.safe_load(root['data']['config.yaml']))):
            with self.subTest(name=name):
                self.put(name, text)
                lines = json.loads(self.write(name, *WITH_JOB, '--format', 'json').stdout)['lines']
                found = flatten(extract(yaml.safe_load(self.user.read(name))))
                self.assertGreater(len(lines), 5)
                texts = {key: json.dumps(value).strip('"') for key, value in found.items()}
                self.assertEqual(texts, {**kept, **{line['key']: line['value'] for line in lines}})
                if name in ('flink.yaml', 'values.yaml'):
                    self.assertEqual({type(value) for value in found.values()}, {str})


class Saved(WriteCase):
    def test_encodings_and_line_ends(self):
        ways = {
            'crlf': lambda text: text.replace('\n', '\r\n').encode(),
            'cr': lambda text: text.replace('\n', '\r').encode(),
            'bom': lambda text: text.encode('utf-8-sig'),
            'no final newline': lambda text: text[:-1].encode(),
            'crlf, no final newline': lambda text: text[:-1].replace('\n', '\r\n').encode(),
            'blank lines at the end': lambda text: (text + '\n \n').encode(),
        }
        for way, save in ways.items():
            for form in (formats.config_yaml, formats.legacy_yaml, formats.config_map,
                         formats.helm_values):
                with self.subTest(way=way, form=form.__name__):
                    name, before = form(OLD, '')
                    head = '# Gr\u00fc\u00dfe \U0001f43f\n'
                    self.check(name, save(head + before), save(head + form(GOOD, '')[1]))

    def test_a_byte_order_mark_before_the_option(self):
        self.check('config.yaml', f'\ufeff{TYPE}: none\n{HEAD}',
                   f'\ufeff{TYPE}: exponential-delay\n{ADDED}{HEAD}', *WITH_JOB)

    def test_a_code_page(self):
        self.check('flink-conf.yaml', b'# \xfc\n' + formats.flat(OLD).encode(),
                   b'# \xfc\n' + formats.flat(GOOD).encode())

    def test_quoted_keys(self):
        for form in ('"{}": "{}"', "'{}' :   '{}'  "):
            with self.subTest(form=form):
                self.check('config.yaml', formats.flat(OLD, 2, form),
                           formats.flat(without(GOOD, ATTEMPTS), 2, form) + '  ' + ADDED)

    def test_a_symbolic_link_the_mode_and_the_owner(self):
        real = self.put('real-config.yaml', '')
        real.chmod(0o640)
        if os.geteuid() == 0:
            os.chown(real, 1234, 5678)
        old = real.stat()
        (self.user.folder / 'config.yaml').symlink_to(real.name)
        self.check('config.yaml', formats.flat(OLD), formats.flat(GOOD), *WITH_JOB)
        self.assertEqual(os.readlink(self.user.folder / 'config.yaml'), real.name)
        new = real.stat()
        self.assertEqual((new.st_mode, new.st_uid, new.st_gid),
                         (old.st_mode, old.st_uid, old.st_gid))


class Refusals(WriteCase):
    def test_a_read_only_file(self):
        self.put('config.yaml', formats.flat(OLD)).chmod(0o444)
        self.refused('config.yaml', None, 'config.yaml: not written: the file is read-only', code=7)
        self.put('prod.yaml', 'rest.port: 1\n')
        self.refused('config.yaml', None, 'config.yaml: not written: the file is read-only',
                     '--overlay', 'prod.yaml', code=7)

    def test_a_hard_link(self):
        os.link(self.put('config.yaml', formats.flat(OLD)), self.user.folder / 'other.yaml')
        self.refused('config.yaml', None, 'other hard links', code=7)

    def test_a_full_disk(self):
        def write(limit):
            done = subprocess.run(
                [RECOUP, 'advise', '--config', 'config.yaml', '--overlay', 'prod.yaml', '--write',
                 '--format', 'json'], cwd=self.user.folder, text=True, capture_output=True,
                preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit)),
                check=False)
            self.assertEqual(done.returncode, 7)
            self.assertIn('prod.yaml: not written: cannot create the new version', done.stderr)
            self.assertEqual(self.snapshot(), files)
            return done.stdout

        self.put('config.yaml', formats.flat(OLD))
        overlay = self.put('prod.yaml', 'rest.port: 1\n' + '#\n' * 1000)
        files = self.snapshot()
        self.assertFalse(json.loads(write(0))['written']['ok'])
        # Only the last byte does not fit. The first file must not be replaced without the second.
        written = json.loads(write(overlay.stat().st_size + len(ADDED) - 1))['written']
        self.assertEqual((written['ok'], written['files']), (False, []))

    def test_other_forms(self):
        for form, reason in ((formats.yarn_command, 'a script'), (formats.compose, 'container'),
                             (formats.pods, 'container'), (formats.json_manifest, 'JSON'),
                             (formats.kustomize_patch, 'patch'), (formats.terraform, 'a script'),
                             (formats.rest_response, '--config FILE'),
                             (formats.flow_manifest, 'flink.yaml:6: not written: these options are '
                                                     'in braces')):
            with self.subTest(form=form.__name__):
                self.refused(*form(OLD, '1.20'), reason, *WITH_JOB)
        self.refused('config.yaml', gzip.compress(formats.flat(OLD).encode()), 'compressed')
        self.refused('flink-conf-map.yaml', formats.config_map(OLD, '')[1],
                     'flink-conf-map.yaml:4: not written: the file has nested keys')

    def test_templates(self):
        self.refused('flink.yaml', manifest(OLD, '{{- if .Values.job }}\n{{- end }}\n'), 'template')
        self.refused('flink.yaml', manifest(OLD, '  image: "{{ .Values.image }}"\n'),
                     'flink.yaml:20: not written: the file is a template')
        self.refused('config.yaml', formats.flat({**OLD, 'rest.port': '${PORT}'}), 'template')

    def test_layouts_that_cannot_be_edited_safely(self):
        for text, message in (
                (f'{TYPE}: &type none\n', ':1: not written: this YAML anchor'),
                (f'a: &type none\n{TYPE}: *type\n', ':2: not written: this value is an alias'),
                (f'{TYPE}: !!str none\n', ':1: not written: this value is an alias'),
                ('restart-strategy:\n  type: none\n  fixed-delay: {attempts: 1}\n',
                 ':3: not written: these options are in braces')):
            with self.subTest(text=text):
                self.refused('config.yaml', text + HEAD, message)
        self.refused('values.yaml', formats.helm_values(OLD, '')[1].replace('flink:', 'flink: &a') +
                     'other: 1\n', 'values.yaml:2: not written: this YAML anchor')

    def test_an_overlay_that_another_cluster_shares(self):
        self.put('prod.yaml', 'rest.port: 1\n')
        self.refused('flink.yaml#etl',
                     manifest(OLD) + '---\n' + manifest(OLD).replace('name: etl', 'name: z'),
                     'would change too in the cluster z', '--overlay', 'prod.yaml')

    def test_a_field_that_cannot_take_the_value(self):
        options = {**GOOD, 'high-availability.storageDir': 's3://b/ha',
                   'execution.batch.adaptive.auto-parallelism.max-parallelism': '10',
                   'taskmanager.numberOfTaskSlots': '4'}
        self.refused('flink.yaml',
                     manifest(options, '  taskManager: {replicas: 1}\n' + APPLICATION),
                     'parallelism.default would not have the recommended value')

    def test_a_placeholder(self):
        quorum = 'high-availability.zookeeper.quorum'
        self.refused('config.yaml', formats.flat(without(OLD, quorum)),
                     f'placeholder; set {quorum} yourself')
        self.assertNotIn('--write', self.user.run('advise', '--config', 'config.yaml').stdout)
        self.put('config.yaml', formats.flat(OLD))
        self.assertIn('--write', self.user.run('advise', '--config', 'config.yaml').stdout)

    def test_standard_input_and_a_pipe(self):
        for name in ('-', '/dev/stdin'):
            done = subprocess.run([RECOUP, 'advise', 'job.yaml', '--config', name, '--write'],
                                  cwd=self.user.folder, input=formats.flat(OLD), text=True,
                                  capture_output=True, check=False)
            self.assertEqual((done.returncode, TYPE in done.stdout), (2, True))
            self.assertIn('standard input or a pipe', done.stderr)

    def test_a_url(self):
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                is_options = self.path.endswith('/jobmanager/config')
                self.send_response(200)
                self.end_headers()
                self.wfile.write((formats.rest_response(OLD, '')[1] if is_options
                                  else '{"flink-version": "1.20.1"}').encode())

            def log_message(self, *_):
                pass

        with http.server.HTTPServer(('127.0.0.1', 0), Handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            try:
                self.refused(f'http://127.0.0.1:{server.server_port}', None, 'comes from a URL')
            finally:
                server.shutdown()

    def test_a_job_without_a_file(self):
        self.user.run('examples', 'examples')
        for job, message in (('job.yaml', 'the scenario has no config-file'),
                             ('examples/revenue.json.gz', "a recorded job's options")):
            self.assertIn(message, self.user.run('advise', job, '--write', codes=(2,)).stderr)

    def test_other_modes(self):
        for mode in (('--jobs', '.'), ('--drill',), ('--show', 'drain')):
            self.refused('config.yaml', formats.flat(OLD), f'cannot be combined with {mode[0]}',
                         *mode)

    def during_the_simulation(self, action):
        """Acts once the program handles SIGINT, which it starts to do after reading the file."""
        self.put('config.yaml', formats.flat(OLD))
        with subprocess.Popen([RECOUP, 'advise', 'job.yaml', '--config', 'config.yaml', '--write',
                               '--no-tune', '--runs', '200', '-j', '1'], cwd=self.user.folder,
                              text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)
                              ) as run:
            status = pathlib.Path(f'/proc/{run.pid}/status')
            while not int(status.read_text().split('SigCgt:')[1].split()[0], 16) & 2:
                self.assertIsNone(run.poll())
            run.send_signal(signal.SIGSTOP)
            action(run)
            run.send_signal(signal.SIGCONT)
            errors = run.communicate()[1]
        return run.returncode, errors

    @unittest.skipUnless(os.path.exists('/proc/self/status'), 'there is no /proc')
    def test_a_file_that_changes_during_the_simulation(self):
        edited = formats.flat(OLD) + '# mine\n'
        code, errors = self.during_the_simulation(lambda _: self.put('config.yaml', edited))
        self.assertEqual(code, 7)
        self.assertIn('the file changed during the simulation', errors)
        self.assertEqual(self.user.read('config.yaml'), edited)

    @unittest.skipUnless(os.path.exists('/proc/self/status'), 'there is no /proc')
    def test_an_interruption(self):
        code, _ = self.during_the_simulation(lambda run: run.send_signal(signal.SIGINT))
        self.assertEqual(code, 130)
        self.assertEqual(self.user.read('config.yaml'), formats.flat(OLD))


class Diff(WriteCase):
    PURPOSE = ('# Lets the job continue after it loses a TaskManager.\n'
               '# Cost: sinks must tolerate retries. (NO-RESTART)\n')

    def test_options_stand_beside_their_relatives_under_their_purpose(self):
        rest = formats.flat(without(REST, 'taskmanager.registration.timeout', JVM))
        self.put('config.yaml', f'taskmanager.numberOfTaskSlots: 2\n# Retry once\n{TYPE}: none\n'
                                f'{rest}# Metrics\nmetrics.reporters: prom\n')
        screen = self.write('config.yaml').stdout
        text = self.user.read('config.yaml')
        self.assertRegex(text, r'^taskmanager.numberOfTaskSlots: 2\n# Keeps .*\n.*WORKER-TIMER.\n'
                               r'taskmanager.registration.timeout: 1 d\n')
        self.assertIn(f'# Retry once\n{self.PURPOSE}{TYPE}: exponential-delay\n{ADDED}', text)
        self.assertRegex(text, r'prom\n\n# Keeps .*\n.*\(STOP\)\nenv.java.opts.jobmanager: -Xrs\n$')
        for line in re.findall(r'(?m)^# (?!Retry|Metrics).*', text):
            self.assertIn(line, screen)
        self.assertIn(f'{TYPE}: exponential-delay (was none)', screen)
        self.assertIn(f'Check your comments above {TYPE}.', screen)

    @unittest.skipUnless(yaml, 'PyYAML is not installed')
    def test_a_nested_file_stays_nested(self):
        tree = {}
        for key, value in without(OLD, JVM, 'taskmanager.registration.timeout').items():
            *parents, last = key.split('.')
            node = functools.reduce(lambda outer, name: outer.setdefault(name, {}), parents, tree)
            node[last] = value
        for indent in 2, 4:
            self.put('config.yaml', yaml.safe_dump(tree, indent=indent))
            self.assertNotIn('Check your', self.write('config.yaml').stdout)
            text = self.user.read('config.yaml')
            self.assertNotRegex(text, r'(?m)^ *[\w-]+\.[\w.-]+:')
            self.assertEqual(flatten(yaml.safe_load(text))[ATTEMPTS], 30)
            self.assertIn('Nothing to change', self.write('config.yaml').stdout)

    def test_an_earlier_comment_of_the_same_rule_is_replaced(self):
        self.put('config.yaml', f'{HEAD}# Ours\n# Old.\n# Cost: old. (NO-RESTART)\n{TYPE}: none\n')
        self.write('config.yaml')
        self.assertEqual(self.user.read('config.yaml'),
                         f'{HEAD}# Ours\n{self.PURPOSE}{TYPE}: exponential-delay\n{ADDED}')

    def test_its_checks_are_replaced_with_it(self):
        old = '# Old.\n# Cost: old. (NO-RESTART)\n# Check that a\n# b (A).\n# Check that c (B).\n'
        self.put('config.yaml', f'{HEAD}# Ours\n{old}{TYPE}: none\n')
        self.write('config.yaml')
        self.assertEqual(self.user.read('config.yaml'),
                         f'{HEAD}# Ours\n{self.PURPOSE}{TYPE}: exponential-delay\n{ADDED}')
        self.put('config.yaml', f'{HEAD}# Check that it is ours (A).\n{TYPE}: none\n')
        self.write('config.yaml')
        self.assertIn('it is ours', self.user.read('config.yaml'))

    def test_a_changed_field_is_reported_with_both_values(self):
        options = {**GOOD, 'high-availability.storageDir': 's3://b/ha',
                   'execution.batch.adaptive.auto-parallelism.max-parallelism': '4'}
        self.user.write('job.yaml', JOB.replace('parallelism: 4', 'parallelism: auto'))
        for job in (APPLICATION + '    parallelism: 1\n',
                    '  job: {jarURI: "local:///a.jar", parallelism: 1}\n'):
            self.put('flink.yaml', manifest(options, job))
            screen = self.write('flink.yaml', *WITH_JOB[:-1]).stdout
            self.assertIn('    job.parallelism: 4 (was 1)\n', screen)
            self.put('flink.yaml', manifest(options, job))
            written = json.loads(self.write('flink.yaml', *WITH_JOB[:-1], '--format=json').stdout)
            self.assertEqual(written['written']['files'][0]['fields'],
                             [{'field': 'job.parallelism', 'before': '1', 'after': '4'}])

    def test_the_variables_of_an_ingress_are_no_template(self):
        ingress = APPLICATION + '  ingress:\n    template: "%s.example.org"\n'
        for host in '{{name}}.{{namespace}}', 'flink/{{name}}':
            self.check('flink.yaml', manifest(OLD, ingress % host), manifest(GOOD, ingress % host),
                       *WITH_JOB)
        self.put('flink.yaml', manifest(OLD, ingress % '{{name}}.{{ .Values.host }}'))
        self.assertIn('is a template', self.write('flink.yaml', codes=(2,)).stderr)


if __name__ == '__main__':
    unittest.main(verbosity=2)
