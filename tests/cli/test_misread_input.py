#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that look like something else: templates, empty maps, and the columns of a history.

    test_misread_input.py RECOUP
"""
import workspace

JOB = '''version: 1
name: job
profile: flink-1.20
cluster: {workers: 2, slots: 2}
job: {stages: [{name: work, parallelism: 4, duration: 10 min}]}
'''
HISTORY = JOB + '''history-start: random
faults: [{at: {trace: history.csv, column: time}, %s}]
'''
VALUES = '''flinkVersion: v1_20
flinkConfiguration:%s
jobManager:
  resource: {cpu: 1, memory: 2g}
job:
  parallelism: 8
'''


class Configurations(workspace.Workspace):
    def findings(self, name):
        found, = self.json('lint', name, codes=(0, 1, 4))['configurations']
        return [(each['rule'], each['severity']) for each in found['findings']]

    def test_helm_values_with_an_empty_map(self):
        self.write('job.yaml', JOB)
        self.write('values.yaml', VALUES % ' {pipeline.name: a}')
        findings = self.findings('values.yaml')
        self.assertTrue(findings)
        for empty in ' {}', '':
            self.write('values.yaml', VALUES % empty)
            self.assertEqual(self.findings('values.yaml'), findings)
            self.output('advise', 'job.yaml', '--config=values.yaml', '--no-tune')

    def test_a_template_that_is_valid_yaml(self):
        self.write('job.yaml', JOB)
        for text in ('heartbeat.timeout: {{ ms }}\n', 'heartbeat:\n  timeout: {{ a | f(1, 2) }}\n'):
            self.write('config.yaml', text + 'high-availability.type: zookeeper\n'
                       'high-availability.storageDir: hdfs:///ha\n')
            rules = dict(self.findings('config.yaml'))
            self.assertIn('TEMPLATE', rules)
            self.assertNotIn('BAD-VALUE', rules)
            self.output('run', 'job.yaml', '--config=config.yaml', codes=(2,))


class Histories(workspace.Workspace):
    def lint(self, rows, effect='kill: taskmanager', codes=(0, 1)):
        self.write('job.yaml', HISTORY % effect)
        self.write('history.csv', rows.replace(';', '\n') + '\n')
        return self.json('lint', 'job.yaml', codes=codes)

    def error(self, *words):
        error, = self.lint(*words, codes=(2,))['errors']
        return error

    def test_times_of_day_are_not_one_day(self):
        for day in 'Nov 0{} 2026', '2026110{}':
            error = self.error(f'date,time;{day.format(1)},15:20:30;{day.format(4)},04:20:47')
            self.assertEqual((error['file'], error['line']), ('history.csv', 3))
            self.assertIn('times of day', error['message'])
        self.lint('time;04:20:47;15:20:30')
        self.lint('time;15:20:30;04:20:47;36:00:00')

    def test_a_short_year_with_one_order_that_fits(self):
        usual = self.lint('time;2026-11-01 15:20;2026-11-27 06:16')['values']
        self.assertEqual(self.lint('time;11/01/26 15:20;11/27/26 06:16')['values'], usual)
        for rows in 'time;01.11.26 15:20;27.11.26 06:16', 'time;11/01/26 15:20;11/02/26 06:16':
            self.assertIn('ambiguous', self.error(rows)['message'])

    def test_end_times_are_not_lengths(self):
        for column, first, second in (('end_s', 1793546490, 1793766107),
                                      ('end', 1793546490, 1793766107),
                                      ('end', '2026-11-01 15:21:30', '2026-11-04 04:21:47')):
            error = self.error(f'time,{column};1793546430,{first};1793766047,{second}',
                               f'freeze: jobmanager, for: {{trace: history.csv, column: {column}}}')
            self.assertIn('points in time', error['message'])

    def test_too_many_columns(self):
        for header in 'time' + ',a' * 10000, 'a,' * 10000 + 'time':
            self.assertIn('limit of 10000 columns',
                          self.error(f'{header};1 h' + ',1' * 10000)['message'])
        self.lint('time' + ',a' * 9999 + ';1 h' + ',1' * 9999 + ';9 h' + ',1' * 9999)


if __name__ == '__main__':
    workspace.main()
