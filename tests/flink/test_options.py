#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Recoup's options with those that were read from Flink's ConfigOptions."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

RECOUP = os.path.abspath(os.environ['RECOUP'])
STORED = json.loads((pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink' /
                     'options.json').read_text())
VERSIONS = [release.rpartition('.')[0] for release in STORED['releases']]
FLINK = {version: {row['key']: row for row in STORED['options']
                   if version in row['versions'].split()} for version in VERSIONS}
CHECKED_PREFIXES = ('execution.batch.', 'job-event.', 'heartbeat.', 'high-availability',
                    'cluster.registration.', 'restart-strategy', 'taskmanager.registration.',
                    'taskmanager.slot.')
UNITS = {'ms': 1, 's': 1000, 'min': 60000, 'h': 3600000, 'b': 1, 'kb': 1 << 10, 'mb': 1 << 20,
         'gb': 1 << 30}
JOB = """version: 1
name: job
cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: a, parallelism: 8, duration: 10 min, source: {connector: filesystem}}
    - {name: b, parallelism: 8, duration: 5 min, inputs: [{from: a}]}
"""
HEAD = 'apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: c}\nspec:\n'
FIRST_LINE = 8
TUNES_COPIES = r'slow-task-|.*speculative\.(?!enabled)'
SPECULATES = {'execution.batch.speculative.enabled': 'true',
              'jobmanager.adaptive-batch-scheduler.speculative.enabled': 'true'}  # in Flink 1.16


def amount(text):
    """A value in a form that does not depend on its unit."""
    match = re.fullmatch(r'([\d.]+) ?([a-z]*)', text)
    text = {'infinite': '2147483647'}.get(text, text.lower())
    return float(match[1]) * UNITS.get(match[2], 1) if match else (
        float(text) if text.isdigit() else text)


def names(version):
    """Every name that a version reads, with its option."""
    older = {name: row for row in FLINK[version].values() for name in row['older'].split('|')}
    return {**older, **FLINK[version]}


def fits(value, kind):
    """Whether Flink reads a value as this type."""
    return re.fullmatch({'Long': r'-?\d+', 'Integer': r'-?\d+', 'Boolean': 'true|false',
                         'Duration': r'\d+ ?(ms|s|min|h|d)?', 'MemorySize': r'\d+ ?[kmg]?b?',
                         'String': '.+'}.get(kind, kind), value) is not None


class Options(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        pathlib.Path(cls.folder.name, 'job.yaml').write_text(JOB)
        cls.table = {row['path'].removeprefix('config.'): row
                     for row in cls.recoup('list', 'options')['options']
                     if row['path'].startswith('config.')}
        cls.modelled = [key for key, row in cls.table.items() if row['modelled']]

    @classmethod
    def recoup(cls, *arguments):
        done = subprocess.run([RECOUP, *arguments, '--format', 'json'], cwd=cls.folder.name,
                              capture_output=True, text=True, check=False)
        assert done.stdout, done.stderr
        return json.loads(done.stdout)

    def write(self, version, options, patch='.0'):
        pathlib.Path(self.folder.name, 'c.yaml').write_text(
            f'{HEAD}  flinkVersion: v{version.replace(".", "_")}\n'
            f'  image: flink:{version}{patch}\n  flinkConfiguration:\n'
            + ''.join(f'    {key}: "{value}"\n' for key, value in options.items()))

    def findings(self):
        return self.recoup('lint', '--config', 'c.yaml')['configurations'][0]['findings']

    def reported(self, rule, version, options):
        """The keys for which lint reports a rule."""
        self.write(version, options)
        return {list(options)[each['line'] - FIRST_LINE] for each in self.findings()
                if each['rule'] == rule}

    def load(self, version, options):
        self.write(version, options)
        return self.recoup('lint', 'job.yaml', '--set', 'config-file=c.yaml')

    def simulated(self, version, options):
        result = self.load(version, options)
        self.assertEqual(result['errors'], [])
        return {each['path'].removeprefix('config.'): each['value'] for each in result['values']}

    def test_a_version_has_exactly_the_names_that_flink_declares(self):
        for version in VERSIONS:
            keys = {*self.table, *(key for key in names(version)
                                   if key.startswith(CHECKED_PREFIXES))}
            # The operator reads its own options, whatever Flink's version.
            self.assertEqual(self.reported('UNKNOWN-KEY', version, dict.fromkeys(sorted(keys), 1)),
                             {key for key in keys - names(version).keys()
                              if not key.startswith('kubernetes.operator.')}, version)

    def test_a_slip_in_any_known_option_is_reported(self):
        keys = sorted(key for key in self.table if key in FLINK['1.20'])
        missing = [key[:-2] + key[-1] for key in keys]
        swapped = [key[:-2] + key[-1] + key[-2] for key in keys if key[-1] != key[-2]]
        for slips in missing, swapped:
            self.assertEqual(self.reported('UNKNOWN-KEY', '1.20', dict.fromkeys(slips, 1)),
                             set(slips))
        for slip in 'pekko.ask.timout', 'parallelism.defualt', 'execution.batch-shufle-mode':
            errors = self.recoup('lint', 'job.yaml', '--set', f'config.{slip}=1')['errors']
            self.assertIn('did you mean', str(errors), slip)

    def test_a_similar_option_of_flink_is_no_slip(self):
        options = {'slotmanager.number-of-slots.min': 1, 'slotmanager.min-total-resource.cpu': 1,
                   'pekko.tcp.timeout': '20 s'}
        self.assertEqual(self.reported('UNKNOWN-KEY', '1.20', options), set())
        for key, value in options.items():
            result = self.recoup('lint', 'job.yaml', '--set', 'profile=flink-1.20',
                                 '--set', f'config.{key}={value}')
            self.assertEqual(result['errors'], [], key)

    def test_a_patch_release_can_add_an_option(self):
        for version, patch, is_ignored in [('1.20', '.1', True), ('2.0', '.1', False),
                                           ('2.1', '.0-java17', True), ('2.1', '.1', False),
                                           ('2.1', '.10', False), ('2.1', '', False)]:
            self.write(version, {'high-availability.zookeeper.client.max-retry-wait': 9}, patch)
            loaded = self.recoup('lint', 'job.yaml', '--set', 'config-file=c.yaml')
            for result in self.findings(), loaded:
                self.assertEqual('exists only since' in str(result), is_ignored, version + patch)

    def test_the_listed_defaults_are_those_of_the_latest_version_with_the_option(self):
        for key, row in self.table.items():
            declared = [FLINK[version][key] for version in VERSIONS if key in FLINK[version]]
            # Without a strategy, Flink restarts a job only if it takes checkpoints.
            if row['default'] is not None and key != 'restart-strategy.type':
                self.assertEqual(amount(row['default']), amount(declared[-1]['default']), key)

    def test_each_version_is_simulated_with_its_own_defaults(self):
        for version in VERSIONS:
            simulated = self.simulated(version, {'parallelism.default': -1})
            compared = [key for key in self.modelled
                        if key in simulated and FLINK[version].get(key, {}).get('default')
                        and key != 'parallelism.default']
            self.assertGreater(len(compared), 25)
            for key in compared:
                self.assertEqual(amount(simulated[key]), amount(FLINK[version][key]['default']),
                                 (version, key))

    def test_older_names_set_the_option(self):
        for version in '1.18', '1.20', '2.3':
            rows = [FLINK[version][key] for key in self.modelled if key in FLINK[version]]
            for row in rows:
                value = {'Integer': '1', 'Duration': '7000', 'MemorySize': '7000'}.get(row['type'])
                for name in row['older'].split('|') if row['older'] and value else ():
                    simulated = self.simulated(version, {name: value, 'parallelism.default': 9})
                    self.assertEqual(amount(simulated[row['key']]), amount(value), name)

    def test_lint_takes_the_types_that_flink_takes(self):
        for version in VERSIONS:
            typed = {key: FLINK[version][key]['type'] for key in self.modelled
                     if FLINK[version].get(key, {}).get('type', 'String') != 'String'}
            typed = {key: r'[\d.]+' if kind in ('Double', 'Float') else kind
                     for key, kind in typed.items()}
            words = {word for kind in typed.values() if '|' in kind for word in kind.split('|')}
            for value in ('banana', 'true', '20 s', '1600 mb', 'Ng', *sorted(words)):
                # The switch of speculative execution decides which other values Flink accepts.
                batches = ({key: value for key in typed if key not in SPECULATES},
                           {key: value for key in typed if key in SPECULATES},
                           {key: value for key in typed if re.match(TUNES_COPIES, key)} |
                           SPECULATES)
                self.assertEqual({key for options in batches
                                  for key in self.reported('BAD-VALUE', version, options)},
                                 {key for key, kind in typed.items() if not fits(value, kind)},
                                 (version, value))

    def test_lint_and_the_simulator_reject_the_same_values(self):
        keys = [key for key in self.modelled if key in FLINK['2.3']]
        for value in 'banana', '-1', '-2', '0', '7', '1.5', 'a.b', '99999999999':
            for first in range(0, len(keys), 15):
                options = dict.fromkeys(keys[first:first + 15], value)
                # Its error keeps the loader from comparing the values with each other.
                options['restart-strategy.fixed-delay.delay'] = 'banana'
                result = self.load('2.3', options)
                rejected = {list(options)[each['line'] - FIRST_LINE]
                            for each in result['errors'] + result['warnings']
                            if each['line'] >= FIRST_LINE and
                            (each in result['errors'] or 'Flink rejects' in each['message'])}
                # A platform may have its own service or file system, which Recoup cannot simulate.
                custom = {'high-availability.type', 'high-availability.storageDir'}
                self.assertEqual(self.reported('BAD-VALUE', '2.3', options) - custom,
                                 rejected - custom, value)

    def test_rules_compute_with_the_values_that_are_simulated(self):
        key = 'restart-strategy.exponential-delay.attempts-before-reset-backoff'
        for threshold, attempts in (2, '30'), (-1, '80'):
            self.write('1.20', {'heartbeat.timeout': '8 min',
                                'heartbeat.rpc-failure-threshold': threshold})
            fix, = [each['lines'] for each in self.findings() if each['rule'] == 'NO-RESTART']
            self.assertEqual({each['key']: each['value'] for each in fix}[key], attempts)

    def test_advice_has_only_options_and_values_of_the_version(self):
        zookeeper = {'high-availability': 'zookeeper', 'high-availability.storageDir': 's3://b/h',
                     'high-availability.zookeeper.quorum': 'zk:2181', 'heartbeat.timeout': 20000,
                     'high-availability.zookeeper.client.session-timeout': 10000,
                     'restart-strategy': 'fixed-delay'}
        for version in VERSIONS:
            for options in {'rest.port': 8081}, zookeeper:
                self.write(version, options)
                advice = self.recoup('advise', 'job.yaml', '--config', 'c.yaml', '--no-tune',
                                     '--runs', '4', '--longest-pause', '25s')
                advised = [*advice['lines'],
                           *(one for each in advice['alternatives'] for one in each['options']),
                           *(one for each in self.findings() for one in each['lines'])]
                self.assertGreaterEqual(len(advised), 4)
                for each in advised:
                    self.assertIn(each['key'], FLINK[version], version)
                    self.assertTrue(fits(each['value'], FLINK[version][each['key']]['type']),
                                    (version, each))

    def test_a_restart_strategy_is_advised_only_with_a_limit(self):
        for version, key, strategy in (('1.16', 'restart-strategy', 'fixed-delay'),
                                       ('1.18', 'restart-strategy.type', 'fixed-delay'),
                                       ('1.19', 'restart-strategy.type', 'exponential-delay')):
            self.write(version, {'rest.port': 8081})
            advice = self.recoup('advise', 'job.yaml', '--config', 'c.yaml', '--runs', '20')
            fix = {each['key']: each['value'] for each in advice['lines']}
            self.assertEqual(fix[key], strategy)
            self.assertRegex(' '.join(fix), rf'restart-strategy\.{strategy}\.attempts')
            self.write(version, fix)
            self.assertNotIn('NO-RESTART', [each['rule'] for each in self.findings()])

    def test_a_name_from_a_later_version_has_no_effect(self):
        options = {'restart-strategy.type': 'fixed-delay'}
        self.assertEqual(self.simulated('1.16', options)['restart-strategy.type'], 'none')
        self.assertEqual(self.simulated('1.17', options)['restart-strategy.type'], 'fixed-delay')


if __name__ == '__main__':
    unittest.main()
