#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each bug in Flink is described completely, its scenario is minimal, and its policy fixes it."""
import collections
import itertools
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
FOLDER = ROOT / 'scenarios' / 'bugs'

# A new known issue needs either a bug or a place here.
NOT_BUGS = {
    'a setting or a default': '''
        BAD-VALUE CLIENT-OFF GC-PAUSE NO-HA NO-PARALLELISM NO-RESTART OLD-FILE RECOVERY-OFF
        RESTART-DELAY RESTART-LIMIT SCHEDULER SPECULATION-SLOTS STREAMING STUCK-WORKER TEMPLATE
        TIMEOUTS TUNING UNKNOWN-KEY WAIT-SHORT WORKERS-OFF ZOOKEEPER-BREAK''',
    'a limit of the design': '''
        FROZEN-WORKER JOB-ID JOB-NAME LOG-GROWTH MAIN-AGAIN ONE-EXECUTE OPEN-FILE RESUBMITTED
        SNAPSHOT-PAUSE WORKER-LOST''',
    'a bug that is already reported': 'ICEBERG-EMPTY SESSION-RESULT',
    'the deployment': '''
        SILENT-HOST STORAGE-DOWN
        CLUSTER-ID LOCAL-DISK NO-SUCCESSOR RUNS-AGAIN STORAGE-DIR WORKERS-HA YARN-ONCE ZK-QUORUM''',
    'a connector or plugin': '''
        ICEBERG-OVERWRITE KAFKA-EMPTY KAFKA-OFFSETS KAFKA-TIMEOUT PRECOMMIT-COMPACT REMOTE-SHUFFLE
        SHUFFLE-TIER SINK-TWICE SOURCE-RESTART SPECULATION-SOURCE''',
    'the scenario': 'EQUAL-DURATIONS FIXED-SHARES',
    'the files': 'MIXED-OPTIONS MIXED-RELEASES SQL-UNREAD',
    'a trigger of WRITE-ERROR': 'ZERO-PAUSE',
}

METHOD = r'[A-Z][\w.]+#[a-z]\w+'
VERSION = r'\d+\.\d+\.\d+'
BUG = re.compile(
    rf'Bug {METHOD}(?:, {METHOD})* \(Flink {VERSION}(?: (?:to|and) {VERSION})?\)\. [A-Z].+\. '
    r'Scenario (?:recoup run (bugs/\S+)|Recoup does not simulate this bug\.) '
    r'Policy (?:--set (recoup\.\S+=\S+)(?: It does not help .+\.)?'
    r'|No policy of hardened fixes it\.|(None is needed): the profile hardened lacks this bug\.)')
Bug = collections.namedtuple('Bug', 'rule scenario policy absence')


def recoup(*arguments):
    """Runs outside the repository, as an installed program does."""
    return subprocess.run([os.environ['RECOUP'], *arguments], cwd=tempfile.gettempdir(),
                          capture_output=True, text=True, check=False)


def bug_paragraphs(rule):
    paragraphs = recoup('help', rule).stdout.split('\n\n')
    return [' '.join(text.split()) for text in paragraphs if text.startswith('Bug ')]


def reported_rules(scenario, *arguments):
    """The rules of the run's invariant violations, and the cause of its outcome."""
    result = json.loads(recoup('run', scenario, '--format', 'json', *arguments).stdout)
    cause = result['job']['cause']
    return {finding['rule'] for finding in result['findings']} | ({cause['name']} if cause
                                                                  else set())


def final_state(*arguments):
    return json.loads(recoup('run', *arguments, '--format', 'json').stdout)['job']['state']


def reductions(text):
    """The scenario with one fault, option, last stage, subtask, slot or TaskManager less."""
    for pattern in (r'^  - .*\n', r'^  [a-z][\w.-]*\.[\w-]+: .*\n'):
        for line in re.finditer(pattern, text, re.MULTILINE):
            rest = text[:line.start()] + text[line.end():]
            yield line[0], re.sub(r'^\w+:\n(?! )', '', rest, flags=re.MULTILINE)
    stages = list(re.finditer(r'^    - .*\n', text, re.MULTILINE))
    if len(stages) > 1:
        yield stages[-1][0], text[:stages[-1].start()] + text[stages[-1].end():]
    for count in re.finditer(r'\b(?:parallelism|workers|slots): (\d+)[,}]', text):
        if count[1] != '1':
            yield count[0], f'{text[:count.start(1)]}{int(count[1]) - 1}{text[count.end(1):]}'


class Bugs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        page = recoup('help', 'rules', '--format', 'evidence').stdout
        cls.paragraphs = {rule: bug_paragraphs(rule)
                          for rule in re.findall(r'^### (\S+)$', page, re.MULTILINE)}
        shared = re.findall(r'^### (\S+)\n(?:(?!#).*\n)*?- \*\*Bug\*\*: The same', page,
                            re.MULTILINE)
        cls.bugs = [Bug(rule, *match.groups()) for rule, texts in cls.paragraphs.items()
                    for match in map(BUG.fullmatch, texts) if match and rule not in shared]
        cls.simulated = [bug for bug in cls.bugs if bug.scenario]

    def test_every_known_issue_is_a_bug_or_has_a_reason_not_to_be(self):
        self.assertCountEqual([rule for rule, texts in self.paragraphs.items() if not texts],
                              ' '.join(NOT_BUGS.values()).split())

    def test_no_bug_lacks_a_field(self):
        for rule, texts in self.paragraphs.items():
            for text in texts:
                self.assertTrue(BUG.fullmatch(text), f'{rule}: {text}')
        self.assertCountEqual([(bug.rule, bug.policy) for bug in self.bugs if not bug.scenario],
                              [('ACCUMULATOR', None), ('CACHE-HANG', None), ('LAST-INSTANT', None)])
        self.assertCountEqual([bug.scenario for bug in self.simulated],
                              [f'bugs/{path.stem}' for path in FOLDER.glob('*.yaml')])

    def test_the_scenario_reports_the_rule(self):
        for bug in self.simulated:
            with self.subTest(bug.scenario):
                self.assertIn(bug.rule, reported_rules(bug.scenario))

    def test_the_policy_alone_fixes_the_scenario(self):
        for bug in filter(lambda bug: bug.policy, self.simulated):
            with self.subTest(bug.scenario):
                self.assertIn(bug.policy, hardened_policies())
                done = recoup('run', bug.scenario, '--set', bug.policy, '--format', 'json')
                run = json.loads(done.stdout)
                # NEXT-RECOVERY needs another bug to fail the first recovery.
                left = {'REPORT-RACE'} if bug.rule == 'NEXT-RECOVERY' else set()
                self.assertEqual((done.returncode, run['job']['state'],
                                  {finding['rule'] for finding in run['findings']}),
                                 (0, 'FINISHED', left))

    def test_no_policy_reveals_a_bug_in_recoup_on_any_preset(self):
        listed = json.loads(recoup('list', 'presets', '--format', 'json').stdout)
        presets = sorted({value['preset'] for value in listed})
        self.assertIn('yarn-zookeeper', presets)
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'scenario.yaml')
            for bug, preset in itertools.product(filter(lambda bug: bug.policy, self.simulated),
                                                 presets):
                text = (FOLDER.parent / f'{bug.scenario}.yaml').read_text(encoding='utf-8')
                if 'kubernetes' not in preset:  # only Kubernetes has this setting
                    text = text.replace('ha: {old-address: replaced}\n', '')
                path.write_text(text, encoding='utf-8')
                with self.subTest(bug.scenario, preset=preset):
                    done = recoup('run', str(path), '--set', bug.policy,
                                  '--set', f'preset={preset}', '--runs', '10')
                    self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
                    self.assertNotIn('bug in recoup', ' '.join(done.stdout.lower().split()))

    def test_the_policy_of_stop_does_not_help_on_yarn(self):
        self.assertIn('It does not help on YARN', self.paragraphs['STOP'][0])
        for preset, rules in (('yarn-zookeeper', {'STOP'}), ('kubernetes', set())):
            options = ('--set', 'recoup.worker.retention=by-job', '--set', f'preset={preset}',
                       '--set', 'job.stages.reduce.duration=1 h')
            self.assertEqual(reported_rules('bugs/stop', *options), rules)
            advice = recoup('advise', 'bugs/stop', '--no-tune', '--runs', '4', *options).stdout
            self.assertEqual('-Xrs' in advice, bool(rules), advice)

    def test_no_policy_fixes_the_other_scenarios(self):
        options = [word for policy in hardened_policies() for word in ('--set', policy)]
        for bug in filter(lambda bug: not bug.policy, self.simulated):
            with self.subTest(bug.scenario):
                self.assertIn(bug.rule, reported_rules(bug.scenario, *options))

    def test_help_says_whether_hardened_has_a_bug_without_a_policy(self):
        for bug in filter(lambda bug: not bug.policy, self.simulated):
            with self.subTest(bug.scenario):
                rules = reported_rules(bug.scenario, '--set', 'profile=hardened')
                self.assertEqual(bug.rule not in rules, bool(bug.absence))

    def test_no_part_of_a_scenario_can_be_removed(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'smaller.yaml')
            for bug in self.simulated:
                text = (FOLDER.parent / f'{bug.scenario}.yaml').read_text(encoding='utf-8')
                for part, smaller in reductions(text):
                    path.write_text(smaller, encoding='utf-8')
                    self.assertFalse(bug.rule in reported_rules(str(path)) and
                                     final_state(str(path)) == final_state(bug.scenario),
                                     f'{bug.scenario} does not need {part}')


def hardened_policies():
    """KEY=VALUE of each policy in which `hardened` differs from Flink."""
    page = (ROOT / 'docs' / 'reference' / 'scenario.md').read_text(encoding='utf-8')
    rows = re.findall(r'^\| `(recoup\.\S+)` \| ([^|]+) \| ([^|]+) \|', page, re.MULTILINE)
    return [f'{key}={hardened}' for key, flink, hardened in rows if flink != hardened]


if __name__ == '__main__':
    unittest.main()
