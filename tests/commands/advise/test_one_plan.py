#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every command prints the plan that was simulated, with its costs."""
import http.server
import threading
import unittest

import formats
import wording
from support import HA, JOB, RECOVERY, SAFE, Case, unwrapped
from user import plan_of

LONG_TASKS = """version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 2}
job:
  stages:
    - {name: a, parallelism: 4, duration: 10 min, source: {splits: 4, batch-snapshot: true}}
    - {name: b, parallelism: 4, duration: 1 min, inputs: [{from: a}]}
"""
KUBERNETES = {'high-availability.type': 'kubernetes', 'high-availability.storageDir': 's3://b/ha',
              RECOVERY: 'true'}
JVM = 'env.java.opts.jobmanager'
FLUSH = 'job-event.store.write-buffer.flush-interval'


class OnePlan(Case):
    def plan(self, config, *more, runs=10):
        """The plan of advise, which the other commands must print too."""
        job = ('job.yaml', '--config', config, '--runs', runs, *more)
        advised = plan_of(self.user.run('advise', *job, '--verbose').stdout)
        self.assertTrue(advised)
        swept = plan_of(self.user.run('advise', *job, '--db', 'a.db', '--verbose').stdout)
        self.assertEqual(swept, advised)
        return '\n'.join(advised)

    def stored(self):
        return '\n'.join(plan_of(self.user.run('recommend', 'a.db', '--verbose').stdout))

    def test_values_and_costs_for_a_long_pause(self):
        self.user.write('job.yaml', LONG_TASKS)
        name = self.user.write(*formats.application(
            {**KUBERNETES, 'heartbeat.rpc-failure-threshold': '-1'}, '1.20'))
        plan = self.plan(name, '--longest-pause', '10min', runs=20)
        self.assertRegex(plan, 'attempts-before-reset-backoff: "?90')
        self.assertIn('12 min 20 s', wording.comments(plan))
        self.assertEqual(self.stored(), plan)
        report = self.user.run('report', 'a.db', '--format', 'md').stdout
        for step in plan.rsplit('):\n', 1)[1].split('\n    # Step'):
            self.assertIn(step, report)
        self.assertIn('The delay after', unwrapped(self.user.run('recommend', 'a.db').stdout))

    def test_jvm_options_from_a_url_are_kept_but_not_stored(self):
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                options = formats.rest_response({**SAFE, JVM: '-XX:+UseG1GC'}, '')[1]
                self.send_response(200)
                self.end_headers()
                self.wfile.write((options if self.path.endswith('/jobmanager/config')
                                  else '{"flink-version": "1.20.1"}').encode())

            def log_message(self, *_):
                pass

        with http.server.HTTPServer(('127.0.0.1', 0), Handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            try:
                plan = self.plan(f'http://127.0.0.1:{server.server_port}')
            finally:
                server.shutdown()
        self.assertIn(f'{JVM}: -XX:+UseG1GC -Xrs', plan)
        self.assertNotIn(b'UseG1GC', (self.user.folder / 'a.db').read_bytes())
        self.assertIn('append -Xrs to', unwrapped(self.user.run('recommend', 'a.db').stdout))

    def test_placeholders_and_addresses_keep_their_text(self):
        options = {'high-availability.type': 'zookeeper'}
        name = self.user.write(*formats.application(options, '1.20'))
        plan = self.plan(name)
        self.assertIn('quorum: YOUR-ZOOKEEPER:2181', plan)
        self.assertIn('storageDir: s3://YOUR-BUCKET/flink-ha', plan)
        self.assertEqual(self.stored(), plan)
        (self.user.folder / name).unlink()
        self.assertEqual(self.stored(), '', 'a job that no longer loads gets no options')

    def test_an_option_that_two_rules_set_has_one_value_and_one_cost(self):
        self.user.write('job.yaml', JOB.replace('5 min', '1 min'))
        name = self.user.write('config.yaml', formats.flat({**SAFE, FLUSH: '10 min'}))
        self.assertNotIn('FLUSH-LONG', self.plan(name))
        job = ('job.yaml', '--config', name, '--runs', 10)
        for command in ('advise', *job), ('recommend', 'a.db'):
            self.assertEqual([line['value'] for line in self.user.json(*command)['lines']
                              if line['key'] == FLUSH], ['100 ms'])

    def test_few_runs_give_the_same_fixes(self):
        name = self.user.write('config.yaml', formats.flat(HA))
        for runs in 2, 4, 5, 10, 20:
            screen = self.user.run('advise', 'job.yaml', '--config', name, '--runs', runs,
                                   '--vary', 'min-pause=30s,3min', '--db', f'{runs}.db').stdout
            self.assertIn(f'\n{RECOVERY}: true\n', screen)

    def test_a_name_that_yaml_reads_as_another_type(self):
        name = self.user.write('config.yaml', formats.flat(SAFE))
        for title in 'null', 'true', '1e3':
            self.user.write('job.yaml', JOB.replace('name: job', f'name: "{title}"'))
            advice = self.user.json('advise', 'job.yaml', '--config', name, '--runs', 2)
            self.assertEqual((advice['job'], advice['tuned']), (title, True))


class Costs(Case):
    def setUp(self):
        super().setUp()
        self.user.write('job.yaml', LONG_TASKS)

    def test_runs_that_never_outlast_the_failures_hang(self):
        name = self.user.write('config.yaml', formats.flat(SAFE))
        advice = self.user.json('advise', 'job.yaml', '--config', name, '--no-tune', '--runs', 10,
                                '--rate', 'killed=40000')
        for month in advice['month_today'], advice['month_with_lines']:
            self.assertGreater(month['unfinished_milli'], 0.9 * month['runs_milli'])

    def test_fewer_failures_do_not_hide_a_long_delay(self):
        name = self.user.write(*formats.application(KUBERNETES, '1.20'))
        arguments = ('advise', 'job.yaml', '--config', name, '--longest-pause', '1h', '--no-tune')
        crash = self.user.json(*arguments)['deaths'][0]
        self.assertGreater(crash['today']['unfinished'], crash['with_lines']['unfinished'])
        wording.check('The largest cost is a long delay',
                      wording.opening(self.user.run(*arguments).stdout))


if __name__ == '__main__':
    unittest.main()
