# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates Flink configurations in each form for which Recoup prints that form's own syntax."""
import random
from collections.abc import Callable
from typing import Any

Options = list[tuple[str, str]]
Case = dict[str, Any]

SCRIPT, SQL = 's.sh', 'q.sql'
QUORUM, STORAGE = 'zk:2181', 'file:///flink/ha'  # a JobManager that starts gets real ones
MEMORY, JVM = 'jobmanager.memory.process.size', 'env.java.opts.jobmanager'
RECOVERY = 'execution.batch.job-recovery.enabled'
JOB = '-c recoup.flink.SyntaxJob'
STATEMENT = 'INSERT INTO sink VALUES (1);'
FOR_CLUSTER = {
    RECOVERY: ['true', 'true', 'false', 'TRUE'],
    'heartbeat.timeout': ['20 s', '2 min', '600000'],
    'cluster.registration.initial-timeout': ['1 s', '2s'],
    'cluster.registration.max-timeout': ['3 s', '1 min'],
    'taskmanager.registration.timeout': ['10 min', '2 h', '1d'],
    'job-event.store.write-buffer.flush-interval': ['100 ms', '5 s', '10 min'],
    'execution.batch.job-recovery.previous-worker.recovery.timeout': ['1 s', '2 min'],
    'high-availability.zookeeper.client.session-timeout': ['5000', '30000'],
}
FOR_JOB = {
    'parallelism.default': ['1', '3', '12'],
    'restart-strategy.type': ['none', 'none', 'fixed-delay', 'exponential-delay'],
    'restart-strategy.fixed-delay.attempts': ['1', '5'],
    'execution.batch.adaptive.auto-parallelism.enabled': ['true', 'false'],
}
JVM_OPTIONS = ['-Xss2m', '-XX:+UseSerialGC', '-XX:+UseSerialGC -Xss2m', '-Xss2m -Dteam=etl',
               '-Xrs -Xss2m', '-Duser.language=en  -Xss2m']
JVM_KEYS = [JVM, JVM, JVM, 'env.java.default-opts.jobmanager']
KEYS = (*FOR_CLUSTER, *FOR_JOB, MEMORY, 'high-availability.type', 'high-availability.storageDir')


class Generator:
    """Draws one case. Each form's method returns the files other than Flink's own."""

    def __init__(self, seed: str, flink: str, starts: bool) -> None:
        self.draw = random.Random(seed)
        self.is_old, self.starts = flink.startswith('1.'), starts
        self.name, self.is_nested = 'config.yaml', self.chance(0.5)
        self.is_hidden = False  # Recoup gets only the script
        self.is_invalid = False  # on purpose
        self.is_for_start_script = False
        self.prelude = ''
        self.file = [(MEMORY, '1 gb' if self.chance(0.3) else '1600m'),
                     ('high-availability.type', 'zookeeper'),
                     ('high-availability.zookeeper.quorum', QUORUM),
                     ('high-availability.storageDir', STORAGE if starts else
                      self.draw.choice(['hdfs:///ha', 's3://bucket/ha'])),
                     *self.options(FOR_CLUSTER | FOR_JOB, 0.25), *self.jvm_options(0.6)]

    def chance(self, probability: float) -> bool:
        return self.draw.random() < probability

    def one(self, *choices: str) -> str:
        return self.draw.choice(choices)

    def options(self, table: dict[str, list[str]], share: float) -> Options:
        return [(key, self.draw.choice(values)) for key, values in table.items()
                if self.chance(share)]

    def jvm_options(self, share: float) -> Options:
        return [(self.one(*JVM_KEYS), self.one(*JVM_OPTIONS))] if self.chance(share) else []

    def repeated(self, options: Options) -> Options:
        """Some keys also occur earlier, with a value that does not count."""
        table = FOR_CLUSTER | FOR_JOB
        return [(key, self.one(*table[key])) for key, _ in options
                if key in table and self.chance(0.3)] + options

    # --- Flink's file

    def yaml_line(self, key: str, value: str) -> str:
        value = self.one('{}', '{}', '"{}"', "'{}'", '  {}').format(value)
        return f'{key}: {value}{self.one("", "", "", " ", "  # a: b")}\n'

    def nested(self, options: Options, indent: str = '') -> str:
        groups: dict[str, Options] = {}
        text = ''
        for key, value in options:
            head, _, rest = key.partition('.')
            if rest and self.chance(0.75):
                groups.setdefault(head, []).append((rest, value))
            else:
                text += indent + self.yaml_line(key, value)
        return text + ''.join(f'{indent}{head}:\n' + self.nested(group, indent + '  ')
                              for head, group in groups.items())

    def file_text(self) -> str:
        if self.name == 'flink-conf.yaml':
            # A quote at either end makes Flink's scripts lose all JVM options; Recoup only warns.
            return ''.join(
                self.one('{}: {}\n', '{}: {}\n', '  {}:   {} \n', '{}: {}# a: b\n', '{} : {}\n')
                .format(key, f'-Da="b" {value}' if key in JVM_KEYS and self.chance(0.3) else value)
                for key, value in self.repeated(self.file))
        if self.is_nested:
            return self.nested(self.file)
        twice = self.file[:1] if not self.starts and self.chance(0.03) else []
        self.is_invalid |= bool(twice)
        return ''.join(self.yaml_line(*option) for option in self.file + twice)

    def flat_file(self) -> dict[str, str]:
        self.is_nested = False
        if self.chance(0.4):
            self.file = [(key.removesuffix('.type'), value) for key, value in self.file]
        return {}

    def nested_file(self) -> dict[str, str]:
        self.is_nested = True
        return {}

    def legacy_file(self) -> dict[str, str]:
        self.name = 'flink-conf.yaml'
        return self.flat_file()

    # --- commands

    def argument(self, flag: str, key: str, value: str) -> str:
        if key == RECOVERY and not self.prelude and self.chance(0.5):
            other = 'false' if value != 'false' else 'true'
            self.prelude = f'ON={value}\n' + self.one(
                '', f'ON={other} true\n', f'( ON={other} )\n', f'(cd .; export ON={other}; :)\n',
                f'A=1 ON={other} env true\n', f'ON={other} | true\n')
            return f'{flag} {key}=$ON'
        forms = ['{} "{}={}"', "{} {}='{}'"] + ([] if ' ' in value else ['{} {}={}'] * 2)
        if flag == '-D':
            forms += ['{}{}="{}"'] + ([] if ' ' in value else ['{}{}={}'] * 2)
        forms += [] if self.is_for_start_script or value.startswith('-D') else ['{} {} "{}"']
        forms += ['{}{}'] if value == 'true' and flag == '-D' else []
        return self.one(*forms).format(flag, key, value)

    def arguments(self, options: Options, flag: str = '-D') -> list[str]:
        return [self.argument(flag, *option) for option in self.repeated(options)]

    def mistake(self, word: str, share: float = 0.08) -> str:
        """Now and then, an argument that Flink rejects."""
        is_made = not self.starts and self.chance(share)
        self.is_invalid |= is_made
        return word if is_made else ''

    def command(self, program: str, *words: str) -> str:
        separator = self.one(' ', ' ', ' \\\n    ')
        return separator.join([f'bin/{program}', *filter(None, words)]) + '\n'

    def script(self, *commands: str) -> dict[str, str]:
        return {SCRIPT: '#!/bin/bash\n' + self.prelude + ''.join(commands)}

    def may_hide_file(self) -> Options:
        """Moves the options of the file to the command, and returns them."""
        self.is_hidden = self.chance(0.4)
        moved = [option for option in self.file[1:] if self.is_hidden and option[0] not in JVM_KEYS]
        self.file = self.file[:1] if self.is_hidden else self.file
        return moved

    def start_jobmanager(self, options: Options) -> str:
        self.is_for_start_script = True
        words = self.arguments(options)
        self.is_for_start_script = False
        address = self.one('', '', '127.0.0.1', *([] if self.starts else ['127.0.0.1 8081']))
        if words and ' ' not in address:
            words.insert(0, self.mistake('-Dheartbeat.timeout=60000', 0.25) or
                         '-D rest.server.numThreads=2')
        return self.command(f'jobmanager.sh {self.one("start", "start-foreground")}', address,
                            *words, self.mistake('-D rest.port 8081'))

    def jobmanager(self) -> dict[str, str]:
        self.is_for_start_script = True
        options = self.may_hide_file() + self.options(FOR_CLUSTER, self.draw.choice([0, 0.3]))
        workers = [] if self.starts or self.chance(0.6) else [
            self.command('taskmanager.sh start', *self.arguments(options))]
        return self.script(*workers, self.start_jobmanager(options + self.jvm_options(0.2)))

    def standalone_job(self) -> dict[str, str]:
        self.is_for_start_script = True
        options = self.may_hide_file() + self.options(FOR_CLUSTER | FOR_JOB, 0.3)
        end = self.one('', '--day 1', '-p 8', '-d', '-m host:8081', '--parallelism 2')
        return self.script(self.command(
            'standalone-job.sh start', self.one('--job-classname', '-j') + JOB[2:],
            *self.arguments(options), end, *self.arguments(self.options(FOR_CLUSTER, 0.2)),
            self.mistake('-D heartbeat.timeout 60000')))

    def submit(self, action: str, *words: str) -> str:
        parallelism = self.one('', '', '-p 2', '-p -1', '--parallelism 4', '-p3', '-p 2 -p 5')
        late = self.arguments(self.options(FOR_JOB, 0.1))
        return self.command(f'flink {action}', '-d', JOB, parallelism, *words,
                            self.one('job.jar', 'job.jar', '-j job.jar'),
                            self.one('', '--day 1', 'today'), *late)

    def to_session(self, target: str, flag: str = '-D') -> str:
        options = self.options(FOR_JOB, 0.4) + self.options(FOR_CLUSTER, 0.1)
        return self.submit('run', target, *self.arguments(options, flag))

    def run(self) -> dict[str, str]:
        start = self.start_jobmanager(self.options(FOR_CLUSTER, 0.2)) if self.chance(0.5) else ''
        start = start.replace('-foreground', '')
        return self.script(start, self.to_session(''))

    def run_remote(self) -> dict[str, str]:
        return self.script(self.to_session(self.one(
            '-t remote', '--target=remote', '-Dexecution.target=remote', '-e remote')))

    def deployment(self, flag: str = '-D') -> list[str]:
        memory = [(MEMORY, self.one('2g', '3072 mb'))] if self.chance(0.4) else []
        options = self.options(FOR_CLUSTER | FOR_JOB, 0.25) + memory + self.jvm_options(0.4)
        return [self.mistake(f'{flag} {RECOVERY} -d', 0.03), *self.arguments(options, flag)]

    def own_cluster(self) -> tuple[str, str]:
        """An action and a target that deploy a cluster for the job."""
        if self.is_old and self.chance(0.4):
            return 'run', 'yarn-per-job'
        return ('run-application' if self.is_old else 'run',
                self.one('yarn-application', 'kubernetes-application'))

    def run_with_target(self) -> dict[str, str]:
        action, target = self.own_cluster()
        words = self.arguments(self.may_hide_file()) + self.deployment()
        return self.script(self.submit(
            action, self.one('-t {}', '--target {}', '-t {} -t remote').format(target), *words,
            *self.arguments(self.options(FOR_CLUSTER, 0.1), '-yD')))

    def run_with_configured_target(self) -> dict[str, str]:
        action, target = self.own_cluster()
        self.file.append(('execution.target', target))
        return self.script(self.submit(
            action, self.one('', '-m yarn-cluster', '-m yarn-cluster -yjm 4096'),
            *self.deployment(), *self.arguments(self.options(FOR_CLUSTER, 0.2), '-yD')))

    def run_on_yarn(self) -> dict[str, str]:
        ignored = [*self.arguments(self.options(FOR_JOB, 0.2)), self.mistake('-yDrest.port=1')]
        application = 'application_1700000000000_0001'
        if self.is_old and self.chance(0.7):
            memory = self.one('', '-yjm 4096', '-yjm 2g', '--yarnjobManagerMemory 3072')
            words = [memory, *self.deployment('-yD')]
            return self.script(self.submit('run', '-m yarn-cluster', *ignored,
                                           *words[::self.draw.choice([1, -1])]))
        if self.chance(0.3):
            self.file.append(('yarn.application.id', application))
            return self.script(self.to_session(' '.join(ignored), '-yD'))
        return self.script(self.to_session(' '.join([f'-yid {application}', *ignored]), '-yD'))

    def yarn_session(self) -> dict[str, str]:
        words = self.arguments(self.may_hide_file()) + self.deployment()
        return self.script(self.command(
            'yarn-session.sh', '-d', self.one('', '-nm etl', '-s 2 -tm 4096', '-qu batch'),
            self.one('', '-jm 8192', '-jm 3g', '--jobManagerMemory 2048m'), *words))

    def kubernetes_session(self) -> dict[str, str]:
        words = self.arguments(self.may_hide_file()) + self.deployment()
        return self.script(self.command('kubernetes-session.sh', *words))

    # --- SQL

    def sql_text(self, options: Options) -> str:
        text = ''
        for key, value in self.repeated(options):
            bare = [] if ' ' in value else ['SET {}={};\n']
            text += self.one("SET '{}' = '{}';\n", "-- it's; a comment\nset '{}'='{}';\n",
                             *bare, "/* SET 'a.b' = 'c'; */\nSET  '{}' =  '{}' ;\n",
                             "SET '{0}' = '{1}';\nRESET '{0}';\n").format(key, value)
        return f"{text}CREATE TABLE sink (a INT) WITH ('connector' = 'blackhole');\n{STATEMENT}\n"

    def sql(self) -> dict[str, str]:
        options = self.options(FOR_JOB, 0.5) + self.options(FOR_CLUSTER, 0.1)
        return {SQL: "SET 'execution.runtime-mode' = 'batch';\n" + self.sql_text(options)}

    def sql_client(self) -> dict[str, str]:
        return self.script(self.command('sql-client.sh', '-Dexecution.runtime-mode=batch',
                                        *self.arguments(self.options(FOR_JOB, 0.4)), f'-f {SQL}'))


# Each form, and whether it can start a JobManager without YARN or Kubernetes.
FORMS: dict[str, tuple[Callable[[Generator], dict[str, str]], bool]] = {
    'config.yaml, flat': (Generator.flat_file, True),
    'config.yaml, nested': (Generator.nested_file, True),
    'flink-conf.yaml': (Generator.legacy_file, True),
    'jobmanager.sh, taskmanager.sh': (Generator.jobmanager, True),
    'standalone-job.sh': (Generator.standalone_job, True),
    'flink run': (Generator.run, True),
    'flink run -t remote': (Generator.run_remote, True),
    'flink run -t, own cluster': (Generator.run_with_target, False),
    'flink run, configured target': (Generator.run_with_configured_target, False),
    "flink run, YARN's flags": (Generator.run_on_yarn, False),
    'yarn-session.sh': (Generator.yarn_session, False),
    'kubernetes-session.sh': (Generator.kubernetes_session, False),
    'SQL SET': (Generator.sql, True),
    'sql-client.sh': (Generator.sql_client, False),
}


def generate(seed: int, flink: str, count: int, starts: bool) -> list[Case]:
    """`count` cases of each form. With `starts`, of each form that can start a JobManager."""
    cases = []
    for form, (method, can_start) in FORMS.items():
        is_known = form != 'flink-conf.yaml' or flink.startswith('1.')
        for index in range(count if is_known and (can_start or not starts) else 0):
            generator = Generator(f'{seed} {flink} {form} {index} {starts}', flink, starts)
            others = method(generator)
            files = {generator.name: generator.file_text(), **others}
            cases.append({'flink': flink, 'form': form, 'hidden': generator.is_hidden,
                          'invalid': generator.is_invalid, 'input': {'files': files}})
    return cases
