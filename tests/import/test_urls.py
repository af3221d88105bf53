# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs and configurations by URL, from a server that replays the responses of real Flink."""
import base64
import gzip
import json
import os
import shlex
import shutil
import signal
import sqlite3
import ssl
import subprocess
import sys
import threading
import unittest

from command import Case, main
from flink_server import RECORDINGS, Server

RECOUP = os.path.abspath(sys.argv[1])
FLINK = RECORDINGS['1.20.5']
ID = FLINK['job']
JOB = f'/jobs/{ID}'
VERTEX = next(path for path in FLINK['jobmanager'] if '/vertices/' in path)
SECRET = 'hunter2-"\\x'
FEW = ('--runs', 2, '--no-tune')
# The recorded clusters have a local storageDir, so a run without a failed check cannot tell.
VERDICTS = 0, 1, 4


class UrlCase(Case):
    def setUp(self):
        self.folder, self.home = self.new_folder(), self.new_folder()

    def serve(self, kind='jobmanager', recording=FLINK, **options):
        server = Server(recording[kind], **options)
        self.addCleanup(server.close)
        return server

    def recoup(self, *words, codes=(0,), **variables):
        done = subprocess.run([RECOUP, *map(str, words)], cwd=self.folder, text=True,
                              env={'PATH': os.environ['PATH'], 'HOME': self.home, **variables},
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)
        self.assertIn(done.returncode, codes, f'{words}: {done.stdout}{done.stderr}')
        self.assertNotIn('hunter2', done.stdout + done.stderr)
        return done

    def json(self, *words):
        return json.loads(self.recoup(*words, '--format', 'json', codes=(0, 1)).stdout)

    def archive(self, recording=FLINK):
        path = self.home / recording['job']
        path.write_text(recording['archive'])
        return path

    def imported(self, *words, **variables):
        self.recoup('import', *words, '-o', 'job.yaml', **variables)
        text = (self.folder / 'job.yaml').read_text()
        (self.folder / 'job.yaml').unlink()
        return text

    def assert_fails(self, words, code, message, **variables):
        done = self.recoup(*words, codes=(code,), **variables)
        self.assertIn(message, done.stderr)
        self.assertEqual((done.stdout, list(self.folder.iterdir())), ('', []))


class Jobs(UrlCase):
    def test_each_server_gives_the_scenario_of_the_archive(self):
        self.assertEqual({version[:-2] for version in RECORDINGS}, {'1.20', '2.3'})
        for version, recording in RECORDINGS.items():
            expected = self.imported(self.archive(recording))
            self.assertIn(f'profile: flink-{version[:-2]}\n', expected)
            for kind in ('jobmanager', 'history-server'):
                with self.subTest(version=version, kind=kind):
                    server = self.serve(kind, recording)
                    self.assertEqual(self.imported(f'{server.url}/jobs/{recording["job"]}'),
                                     expected)
                    self.assertEqual({request[0] for request in server.requests}, {'GET'})

    def test_forms_of_an_address(self):
        expected = self.imported(self.archive())
        forms = {'': (JOB + '/', VERTEX, f'/#/job/completed/{ID}/overview', f'#/job/{ID.upper()}',
                      f'/index.html#/job/running/{ID}/timeline?a=b'),
                 '/proxy/application_17_0042': (JOB, f'/#/job/{ID}/overview'),
                 '/api/v1/namespaces/a/services/http:flink:8081/proxy': (JOB,),
                 '/team/jobs': (JOB, f'/#/job/completed/{ID}')}
        for prefix, endings in forms.items():
            server = self.serve(prefix=prefix)
            for ending in endings:
                with self.subTest(prefix + ending):
                    self.assertEqual(self.imported(server.url + ending), expected)

    def test_commands_give_the_results_of_the_archive(self):
        server, archive = self.serve('history-server'), self.archive()
        url = server.url + JOB
        for command, *options in (('run',), ('run', '--runs', 2), ('curve', '--points', 2),
                                  ('explain',), ('advise', *FEW)):
            with self.subTest(command):
                by_url, by_file = (self.recoup(command, job, *options, codes=VERDICTS).stdout
                                   for job in (url, archive))
                self.assertEqual(by_url.replace(url, 'JOB').split(),
                                 by_file.replace(str(archive), 'JOB').split())
        self.recoup('diff', url, archive)

    def test_a_large_job(self):
        server, count = self.serve(), 3000

        def widen(document):
            subtasks = document['subtasks']
            document['subtasks'] = [{**subtasks[i % len(subtasks)], 'subtask': i,
                                     'taskmanager-id': f'tm-{i // 4}'} for i in range(count)]
        for path in (VERTEX, VERTEX + '/subtasktimes'):
            server.edit(path, widen)
        server.edit(JOB, lambda job: job['vertices'][0].update(parallelism=count))
        server.responses[VERTEX] = (200, gzip.compress(server.responses[VERTEX][1].encode()),
                                    {'Content-Encoding': 'gzip'})
        self.assertIn(f'parallelism: {count}\n', self.imported(server.url + JOB))

    def test_flink_without_a_configuration_per_job(self):
        server = self.serve('history-server')
        del server.responses[JOB + '/jobmanager/config']
        self.assertIn('add your Flink options here', self.imported(server.url + JOB))


class Configurations(UrlCase):
    def set_options(self, server, options):
        def change(entries):
            entries[:] = [one for one in entries if one['key'] not in options]
            entries += [{'key': key, 'value': value} for key, value in options.items()]
        server.edit('/jobmanager/config', change)

    def test_findings_name_the_url_and_fixes_the_cluster(self):
        server = self.serve()
        name = server.url + '/jobmanager/config'
        for words in (('--config', server.url), (server.url + '/#/job-manager/config',), (name,)):
            report = self.json('lint', *words)['configurations'][0]
            self.assertEqual(report['file'], name)
            self.assertIn('REG-TWICE', [finding['rule'] for finding in report['findings']])
        for job in ((), (self.archive(), *FEW)):
            screen = self.recoup('advise', '--config', server.url, *job).stdout
            self.assertEqual(screen.count("Add to the cluster's config.yaml:"), 1)
            self.assertIn('replace its value', screen)
            self.assertNotIn('Replace the option', screen)

    def test_the_version_applies(self):
        recording, archive = RECORDINGS['2.3.0'], self.archive()
        history = self.serve('history-server', recording)
        history.edit('/config', lambda config: config.update({'flink-version': '2.1.0'}))
        for url in (self.serve(recording=recording).url, f'{history.url}/jobs/{recording["job"]}'):
            self.assertIn('Flink 2.3', self.recoup('run', archive, '--config', url,
                                                   codes=VERDICTS).stdout)

    def test_a_history_server_has_no_configuration_of_its_own(self):
        server = self.serve('history-server')
        self.assert_fails(('lint', server.url), 2, f'use {server.url}/jobs/ID')

    def test_a_response_shows_its_platform(self):
        for options in ({'$internal.yarn.log-config-file': '/a/log4j.properties'},
                        {'high-availability.cluster-id': 'application_17_0042'}):
            server = self.serve()
            self.set_options(server, options)
            scenario = self.home / 'job.yaml'
            scenario.write_text(self.imported(self.archive()))
            self.assertNotIn('preset', scenario.read_text())
            self.assertIn('preset yarn-zookeeper', json.dumps(self.json(
                'lint', scenario, '--set', f'config-file={server.url}')))
            self.assertIn('\npreset: yarn-zookeeper',
                          self.imported(self.archive(), '--config', server.url))

    def test_masked_values_are_unknown(self):
        server = self.serve()
        self.set_options(server, {'heartbeat.timeout': '******', 's3.access.key': 'hunter2',
                                  'shuffle-service-factory.class': '******'})
        done = self.recoup('lint', server.url, codes=(4,))
        self.assertIn("Flink masks the value of 'heartbeat.timeout'", done.stderr)
        self.assertNotIn('******', done.stdout)
        self.assertIn('skipped because of unknown values', done.stdout)
        scenario = self.imported(self.archive(), '--config', server.url)
        for key in ('heartbeat.timeout', 'shuffle-service-factory.class'):
            self.assertIn(f'# {key}: omitted', scenario)

    def test_overlays(self):
        server, overlay = self.serve(), self.home / 'fix.yaml'
        overlay.write_text('cluster.registration.initial-timeout: 10 s\n')
        report = self.json('lint', '--config', server.url, '--overlay', overlay)
        self.assertNotIn('REG-TWICE',
                         [finding['rule'] for finding in report['configurations'][0]['findings']])
        self.recoup('run', self.archive(), '--config', server.url, '--overlay', overlay,
                    codes=VERDICTS)

    def test_an_import_runs_offline(self):
        server = self.serve(recording=RECORDINGS['2.3.0'])
        self.set_options(server, {'heartbeat.timeout': '77 s', 'env.java.opts.all': '-Da=hunter2'})
        self.recoup('import', self.serve().url + JOB, '--config', server.url)
        scenario = self.folder / f'{ID}.yaml'
        self.assertRegex(scenario.read_text(), r'(?s)flink-2\.3\n.*heartbeat\.timeout: 77 s\n')
        self.assertNotRegex(scenario.read_text(), r'127\.0\.0\.1|http|hunter2|config-file')
        self.recoup('run', scenario, codes=VERDICTS, PATH='')

    def test_files_cannot_cause_requests(self):
        server, scenario = self.serve(), self.home / 'job.yaml'
        scenario.write_text(self.imported(self.archive()) + f'config-file: {server.url}\n')
        self.assert_fails(('run', scenario), 2, 'only on the command line')
        self.assert_fails(('sweep', server.url + JOB, '--print-sweep'), 2, 'recoup import')
        self.assertEqual(server.requests, [])


class Fleets(UrlCase):
    def serve_jobs(self):
        server = self.serve('history-server')
        server.responses.update({path: response for path, response
                                 in RECORDINGS['2.3.0']['history-server'].items()
                                 if path.startswith('/jobs/' + RECORDINGS['2.3.0']['job'])})
        server.responses['/jobs/' + 'a' * 32] = (200, json.dumps(
            {'jid': 'a' * 32, 'state': 'FINISHED', 'job-type': 'STREAMING', 'vertices': []}))
        listed = [(ID, 'FINISHED'), (RECORDINGS['2.3.0']['job'], 'FINISHED'), (ID, 'FINISHED'),
                  ('a' * 32, 'FINISHED'), ('b' * 32, 'RUNNING'), ('c' * 32, 'FINISHED')]
        server.responses['/jobs/overview'] = (200, json.dumps(
            {'jobs': [{'jid': jid, 'state': state} for jid, state in listed]}))
        return server

    def test_a_server_gives_the_ranking_of_its_archives(self):
        server, folder = self.serve_jobs(), self.new_folder()
        for recording in RECORDINGS.values():
            (folder / recording['job']).write_text(recording['archive'])
        options = ('--config', server.url + JOB, '--runs', 2)
        done = self.recoup('advise', '--jobs', server.url + '/#/job/completed', *options)
        self.assertIn('not finished batch jobs: 2', done.stderr)
        self.assertRegex(' '.join(done.stdout.split()), 'c{32}.*not found')
        self.recoup('advise', '--jobs', folder, *options, '--db', 'folder.db')
        results = []
        for name in (f'127.0.0.1-{server.server_port}.db', 'folder.db'):
            database = sqlite3.connect(self.folder / name)
            self.addCleanup(database.close)
            results.append(database.execute(
                'SELECT name, subtasks, start_ns, n, delay_ns, lost_work_ns FROM fleet_job'
                ' JOIN fleet_case ON job_id = id ORDER BY name, n').fetchall())
        self.assertEqual(len({row[0] for row in results[0]}), 2)
        self.assertEqual(*results)

    def test_an_unreadable_job_is_skipped(self):
        server = self.serve_jobs()
        words = ('advise', '--jobs', server.url, '--config', self.serve().url, '--runs', 2)
        readable, other = server.responses[VERTEX], RECORDINGS['2.3.0']['job']
        for response, reason in (((500, ''), 'HTTP 500'), ((403, ''), 'HTTP 403'),
                                 ((200, '{"id": ['), 'damaged'),
                                 ((200, '', {'Content-Length': 1 << 40}), 'exceed the limit')):
            with self.subTest(reason):
                server.responses[VERTEX] = response
                self.assertRegex(self.recoup(*words).stdout,
                                 f'(?s){other[:8]}.*Skipped:.*{ID}: [^\n]*{reason}')
        server.responses[VERTEX] = readable
        self.assertNotIn(f'{ID}: ', self.recoup(*words).stdout)

    def test_a_failure_of_the_server_writes_no_database(self):
        def break_down(handler):
            server.responses['/jobs/overview'] = (502, '')
            handler.reply(502, '')
        server = self.serve_jobs()
        words = ('advise', '--jobs', server.url, '--config', self.serve().url)
        for status, code in ((503, 7), (403, 2)):
            server.responses.update({f'/jobs/{one["job"]}': (status, '')
                                     for one in RECORDINGS.values()})
            self.assert_fails(words, code, f'HTTP {status}')
        server.responses.update({**self.serve_jobs().responses, VERTEX: break_down})
        self.assert_fails(words, 7, 'HTTP 502')
        server.responses['/jobs/overview'] = (200, '{"jobs": []}')
        self.assert_fails(words, 2, 'no finished batch job')


class Errors(UrlCase):
    def test_bad_responses(self):
        def cut(handler):
            handler.reply(200, '{"id":', {'Content-Length': 99})
            handler.close_connection = True

        def redirect(target):
            return 302, '', {'Location': target}
        other = self.serve()
        half = json.loads(FLINK['jobmanager'][VERTEX][1])
        half['subtasks'].pop()
        for path, response, code, message in (
                (JOB, FLINK['jobmanager']['/jobs/' + '0' * 32], 2, 'use a history server'),
                (JOB, (401, 'hunter2'), 2, 'HTTP 401'),
                (JOB + '/jobmanager/config', (403, ''), 2, 'HTTP 403'),
                (JOB, (200, '\n<!DOCTYPE html><form>hunter2'), 2, 'login page'),
                (JOB, redirect('/login?state=hunter2'), 2, '/login, and Recoup follows no'),
                (VERTEX, redirect(other.url + VERTEX), 2, f'redirects to {other.url}'),
                (JOB, (200, '{"status": "hunter2"}'), 2, "not Flink's REST API"),
                (JOB, (200, b'\x1e\xff\0\x1e'), 2, 'not text'),
                (JOB, (200, ''), 7, 'incomplete'),
                (JOB, (200, '', {'Content-Length': 1 << 30}), 2, 'limit of 64 MiB'),
                (JOB, (200, gzip.compress(b' ' * (65 << 20), 1), {'Content-Encoding': 'gzip'}), 2,
                 'limit of 64 MiB'),
                (JOB + '/jobmanager/environment', (500, ''), 7, 'HTTP 500'),
                (VERTEX, cut, 7, f'{VERTEX}: the response is incomplete'),
                (VERTEX, (200, FLINK['jobmanager'][VERTEX][1][:500]), 7, 'incomplete'),
                (VERTEX, (200, json.dumps(half)), 7, 'subtasks; try again'),
                (VERTEX + '/subtasktimes', (404, ''), 2, 'expired')):
            with self.subTest(message):
                server = self.serve()
                server.responses[path] = response
                self.assert_fails(('import', self.archive(), server.url + JOB, '-o', 'new'), code,
                                  message)
        self.assertEqual(other.requests, [])

    def test_unsuitable_jobs(self):
        for change, message in (({'state': 'RUNNING'}, 'the job is RUNNING'),
                                ({'job-type': 'STREAMING'}, 'streaming job'),
                                ({'vertices': [{'id': '../../stop'}]}, "not Flink's REST API")):
            server = self.serve()
            server.edit(JOB, lambda job, change=change: job.update(change))
            self.assert_fails(('sweep', server.url + JOB), 2, message)
            self.assertEqual(len(server.requests), 1)

    def test_a_timeout(self):
        server = self.serve()
        server.responses[JOB] = lambda _: server.closing.wait()
        self.assert_fails(('advise', server.url + JOB), 7, 'RECOUP_TIMEOUT', RECOUP_TIMEOUT='200ms')

    def test_curl_ends_with_the_command(self):
        def stall(handler):
            requested.set()
            handler.rfile.read(1)  # until curl's end closes the connection
            closed.set()
        server = self.serve()
        server.responses[JOB] = stall
        for number in (signal.SIGTERM, signal.SIGHUP, signal.SIGKILL):
            requested, closed = threading.Event(), threading.Event()
            with subprocess.Popen([RECOUP, 'import', server.url + JOB], cwd=self.folder,
                                  env={'PATH': os.environ['PATH'], 'HOME': self.home}) as process:
                self.assertTrue(requested.wait(30))
                process.send_signal(number)
            self.assertTrue(closed.wait(30), number)

    def test_an_address_without_a_scheme_keeps_its_secret(self):
        server, archive = self.serve(), self.archive()
        host = server.url[len('http://'):]
        for word in (f'me:hunter2@{host}{JOB}', f'{host}?token=hunter2', f'{host}/?a=hunter2',
                     f'me:a/hunter2#b@127.0.0.1{JOB}'):
            for words in (('run', word), ('lint', '--config', word), ('import', word),
                          ('advise', '--config', server.url, '--jobs', word),
                          ('run', archive, f'--set=config-file={word}')):
                with self.subTest(words):
                    self.assert_fails(words, 2, 'must start with http')
            for words in ((word,), ('run', archive, word), ('report', word), ('postmortem', word)):
                with self.subTest(words):
                    self.recoup(*words, codes=(2,))
        self.recoup('run', archive.rename(self.home / 'a:b@c?d=e'), codes=VERDICTS)

    def test_bad_addresses_and_settings_cause_no_request(self):
        server = self.serve()
        url, host = server.url + JOB, server.url[len('http://'):]
        for word, message in ((f'http://me:hunter2@{host}{JOB}', '.netrc'),
                              (f'http://{host}/hunter2@{host}{JOB}', '.netrc'),
                              (url + '?token=hunter2', 'query'),
                              (f'{server.url}/{{a,b}}{JOB}', 'special character'),
                              (f'http://{host}:hunter2{JOB}', 'host and port'),
                              (f'{server.url}/#/job/completed/{ID[1:]}', '32 hexadecimal'),
                              (server.url, 'names no job'),
                              (host + JOB, 'must start with http'),
                              (f'ftp://me:hunter2@{host}{JOB}', 'must start with http')):
            with self.subTest(word):
                self.assert_fails(('run', word), 2, message)
        login = f'http://me:hunter2@{host}'
        for words in ((login,), ('run', url, login), ('report', login), ('lint', '--config', login),
                      ('run', url, f'--set=config-file={login}')):
            self.recoup(*words, codes=(2,))
        for name, value in (('RECOUP_TIMEOUT', '10'), ('RECOUP_CA_FILE', 'absent.pem'),
                            ('RECOUP_TOKEN', 'hunter2\nurl = x')):
            self.assert_fails(('run', url), 2, name, **{name: value})
        self.assert_fails(('run', url), 7, 'install the package curl', PATH=self.home)
        self.assertEqual(server.requests, [])


class Access(UrlCase):
    def test_a_token_is_never_sent_unencrypted_to_another_host(self):
        # This stand-in is the only program on the path, so no request is made.
        log, stand_in = self.home / 'called', self.home / 'curl'
        stand_in.write_text(f'#!/bin/sh\n: > {log}\nexit 7\n')
        stand_in.chmod(0o700)
        for url, token, is_called in (
                ('http://flink.invalid:8081', SECRET, False),
                ('HTTP://flink.invalid', SECRET, False),
                ('http://localhost.invalid', SECRET, False),
                ('http://127.0.0.1.invalid', SECRET, False),
                ('http://192.0.2.1/127.0.0.1', SECRET, False),
                ('http://[2001:db8::1]:8081', SECRET, False),
                ('http://flink.invalid:8081', '', True), ('https://flink.invalid', SECRET, True),
                ('http://LocalHost:8081', SECRET, True), ('http://127.0.0.1:8081', SECRET, True),
                ('http://[::1]:8081/proxy', SECRET, True)):
            with self.subTest(url):
                log.unlink(missing_ok=True)
                done = self.recoup('lint', url, codes=(7 if is_called else 2,), PATH=self.home,
                                   RECOUP_TOKEN=token)
                self.assertEqual(log.exists(), is_called)
                self.assertEqual('not sent unencrypted' in done.stderr, not is_called)

    def test_a_token_reaches_only_the_server(self):
        server = self.serve(authorization='Bearer ' + SECRET)
        url, log, wrapper = server.url + JOB, self.home / 'arguments', self.home / 'curl'
        wrapper.write_text(f'#!/bin/sh\necho "$@" >> {log}\nexec {shutil.which("curl")} "$@"\n')
        wrapper.chmod(0o700)
        self.assert_fails(('run', url), 2, 'check the token', RECOUP_TOKEN='hunter2')
        codes = {'import': (0,), 'bless': (0,), 'sweep': (4,)}
        for command, *options in (
                ('import',), ('run', '--db', 'a.db', '--trail', 'a.trail', '--trace', 'a.json'),
                ('sweep', '--vary', 'min-pause=1s', '--runs', 2),
                ('bless', '--why', 'A test.', '--runs', 20), ('check', '--strict'),
                ('fuzz', '--runs', 3)):
            with self.subTest(command):
                self.recoup(command, url, '--config', server.url, *options, RECOUP_TOKEN=SECRET,
                            PATH=self.home,
                            codes=codes.get(command, VERDICTS))
        self.assertTrue((self.folder / 'baselines' / f'{ID}.yaml').exists())
        for path in (log, *self.folder.rglob('*.*')):
            self.assertNotIn(b'hunter2', path.read_bytes(), path)
        database = sqlite3.connect(self.folder / f'{ID}.db')
        self.addCleanup(database.close)
        command, seed, fingerprint = database.execute(
            'SELECT command, seed, fingerprint FROM run JOIN point ON point.id = point_id'
        ).fetchone()
        again = self.recoup(*shlex.split(command), '--seed', seed, '--format', 'json',
                            RECOUP_TOKEN=SECRET, codes=VERDICTS)
        self.assertEqual(json.loads(again.stdout)['fingerprint'], fingerprint)

    def test_netrc(self):
        server = self.serve(authorization='Basic ' + base64.b64encode(b'me:hunter2').decode())
        self.assert_fails(('import', server.url + JOB), 2, '~/.netrc')
        (self.home / '.netrc').write_text('machine 127.0.0.1 login me password hunter2\n')
        self.imported(server.url + JOB)
        (self.home / '.netrc').rename(self.home / 'logins')
        self.imported(server.url + JOB, NETRC=self.home / 'logins')
        server.responses[JOB] = (307, '', {'Location': '/login'})
        self.assert_fails(('import', server.url + JOB), 2, '/login', NETRC=self.home / 'logins')

    def test_proxies_and_curlrc_are_ignored(self):
        server, other = self.serve(), self.serve()
        (self.home / '.curlrc').write_text(f'url = {other.url}\nrequest = POST\n')
        self.imported(server.url + JOB, http_proxy=other.url, ALL_PROXY=other.url)
        self.assertEqual(other.requests, [])

    @unittest.skipUnless(shutil.which('openssl'), 'openssl is not installed')
    def test_https(self):
        key, certificate = self.home / 'key.pem', self.home / 'ca "1".pem'
        subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt',
                        'ec_paramgen_curve:prime256v1', '-nodes', '-subj', '/CN=flink', '-addext',
                        'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate],
                       capture_output=True, check=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        url = self.serve(tls=tls).url + JOB
        self.assert_fails(('import', url), 2, 'RECOUP_CA_FILE')
        self.assertEqual(self.imported(url, RECOUP_CA_FILE=certificate),
                         self.imported(self.archive()))


if __name__ == '__main__':
    main()
