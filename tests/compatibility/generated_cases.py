# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases of generated.py, drawn with the generators of the property tests."""
import json
import os
import pathlib
import random
import re
import sys
from typing import NamedTuple
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / name) for name in ('bench', 'tests/advisor', 'tests/cli', 'tests/sweep')]

# These tests expect the name of a program on import. Their generators do not run it.
with mock.patch.dict(os.environ, RECOUP='recoup'), mock.patch('sys.argv', [__file__, 'recoup']):
    import formats
    import test_sql
    from conditions_property import CONDITIONS, MODES, draw_settings
    from generated_jobs import generate_case, generate_uneven_case
    from paste_property import WRITTEN, draw_options
    from support import HA, SAFE
    from test_routes import generate_faults, generate_override

DATABASE = 'out.db'
JSON = ' --format json'
READERS = ('recommend {}', 'recommend {} --minimize lost-work', 'report {}')
CONNECTORS = ('filesystem', 'filesystem', 'hive', 'jdbc', 'kafka', 'paimon', 'iceberg', 'hudi')
STRICT = ('', ' --strict')
SHELL_LINES = ('read -p "Select a day from the calendar: " DAY', 'set -eu', 'echo "Insert into it"',
               'aws athena start-query-execution --query-string "SELECT count(*) FROM lake.t"',
               'psql -c "CREATE TABLE done (day date)"', 'USAGE="select one from the list"',
               'sql-client.sh -f daily.sql', 'sql-client.sh <<END\nINSERT INTO a VALUES (1);\nEND')
SERVICE_CHANGES = (None, None, 'heartbeat.timeout: 2 min', 'taskmanager.numberOfTaskSlots: 4',
                   'pekko.ask.timeout: 1 min')
LATE_FAULT = '{at: 1000 d, kill: jobmanager}'
BOUNDS = ('lost-work: {at-most: 1000 h}', 'lost-work: {at-most: 1000 h}',
          'heap-peak: {at-most: 100 gb}', 'lost-work: {statistic: p99, at-most: 1000 h}')


class Case(NamedTuple):
    seed: int
    kind: str
    files: dict
    commands: list  # the arguments of recoup; they run in this order, in one folder

    @property
    def name(self):
        return f'{self.kind}-{self.seed}'


def draw_job(draw):
    """The files of a job whose subtasks take minutes, as the generated faults assume."""
    seed, generate = draw.randrange(10 ** 6), draw.choice([generate_case, generate_uneven_case])
    longest_ms = max(map(int, re.findall(r'(\d+) ms', generate(seed)[0])))
    job, config = generate(seed, 120_000 / longest_ms)
    # Two to four subtasks per stage keep a case fast. One of them can be a straggler.
    job = re.sub(r'(?<=parallelism: )\d+', lambda n: str(2 + int(n[0]) % 3), job)
    job = re.sub(r'(?<=\[\[)\d+', lambda n: str(1 + (int(n[0]) + 1) % 3), job)
    job = re.sub(r'splits: \d+', 'splits: 8', job)
    faults = generate_faults(draw)
    if draw.random() < 0.5:
        faults.append({'every': f'{draw.randint(10, 60)} min', 'kill': 'taskmanager'})
    return {'job.yaml': f'{job}faults: {json.dumps(faults)}\n', 'config.yaml': config}, faults


def scenario(draw):
    files, faults = draw_job(draw)
    path, value, _, _ = generate_override(draw, faults)
    failure = draw.choice(['scenario', *CONDITIONS['failure'][1]])
    commands = ['lint job.yaml --strict', f"run job.yaml --set '{path}={value}'",
                f'run job.yaml --runs 3 --failure {failure} -j 1 --db {DATABASE}',
                *draw.choices(['curve job.yaml --points 3 -j 1', 'run job.yaml --what-if',
                               'advise job.yaml --runs 2 --no-tune -j 1'], [18, 1, 1])]
    return files, [command + JSON for command in commands]


def sweep(draw):
    files, _ = draw_job(draw)
    axes = {name: values[-2:] for name, values in draw_settings(draw).items()}
    for name in draw.sample(list(CONDITIONS), draw.choice([0, 1, 1])):
        axes[CONDITIONS[name][0]] = draw.sample(CONDITIONS[name][1], 2)
    failure = None if 'failure' in axes else draw.choice([None, 'scenario', 'crash', 'shutdown'])
    # The sweep of a job first chooses fixes, which takes far more runs than a sweep file.
    route, = draw.choices(['file', 'varied', 'default'], [20, 4, 1])
    if route == 'file':
        listed = [{'path': path, 'values': values} for path, values in axes.items()]
        files['sweep.yaml'] = ('version: 1\nname: s\nscenario: job.yaml\nreplications: 2\n'
                               f'{draw.choice(MODES)}axes: {json.dumps(listed)}\n'
                               + (f'failure: {failure}\n' if failure else ''))
        words = 'sweep.yaml'
    else:
        words = 'job.yaml --runs 2' + (f' --failure {failure}' if failure else '')
        for path, values in axes.items() if route == 'varied' else ():
            words += f" --vary '{path}={','.join(values)}'"
    return files, [f'sweep {words} -j 1 --db {DATABASE}',
                   *(reader.format(DATABASE) + JSON for reader in READERS)]


def configuration(draw):
    form, options = draw.choice(formats.ALL), draw_options(draw)
    name, text = form(options, draw.choice(['1.20', '2.1']))
    commands = ['lint', 'lint --strict', 'advise']
    # Without HA, the advice has placeholders, which --write rejects.
    if form in WRITTEN and 'storageDir' in text and 'zk:2181' in text:
        commands += ['advise --write', 'lint']
    return {name: text}, [f'{command} --config {name}{JSON}' for command in commands]


def clean_options():
    """They pass lint --strict, so that only the other input decides its exit code."""
    return {**SAFE, 'execution.target': 'yarn-application', 'env.java.opts.jobmanager': '-Xrs',
            'restart-strategy.type': 'exponential-delay',
            'high-availability.zookeeper.client.tolerate-suspended-connections': 'true'}


def sql(draw):
    if draw.random() < 0.5:
        script = re.sub("'probe'", lambda _: repr(draw.choice(CONNECTORS)),
                        draw.choice(test_sql.PLANNED)['script'])
    else:
        script = draw.choice(test_sql.SOURCES)[0]
        if draw.random() < 0.5:
            script += f';\n{draw.choice(test_sql.STATEMENTS)[0]}'
        if draw.random() < 0.5:
            script = test_sql.disguised(script, draw)
    files = {'job.sql': script, 'on.yaml': formats.flat(clean_options()),
             'off.yaml': formats.flat(HA)}
    return files, [f'{command} --overlay job.sql{JSON}' for command in (
        'lint --config on.yaml', 'lint --strict --config on.yaml', 'advise --config off.yaml')]


def shell(draw):
    lines = ['flink run -Dexecution.runtime-mode=BATCH job.jar', *draw.sample(SHELL_LINES, 2)]
    draw.shuffle(lines)
    files = {'job.sh': '\n'.join(['#!/bin/bash', *lines, '']),
             'on.yaml': formats.flat(clean_options())}
    return files, [f'lint{strict} --config on.yaml --overlay job.sh' for strict in STRICT]


def services(draw):
    """A Compose file with one or two clusters, in which one service may differ."""
    found = {}
    for name in 'ab'[:draw.choice([1, 1, 2])]:
        options = {**clean_options(), 'high-availability.cluster-id': name}
        del options['execution.target']
        for number, role in enumerate(['jobmanager'] + ['taskmanager'] * draw.randint(1, 3)):
            found[f'{role}-{name}{number}'] = {
                'image': 'flink:2.1.0', 'command': role, 'restart': 'always',
                'environment': {'FLINK_PROPERTIES': formats.flat(options)}}
    other = found[draw.choice(sorted(found))]
    if change := draw.choice(SERVICE_CHANGES):
        other['environment']['FLINK_PROPERTIES'] += f'{change}\n'
    else:
        del other['environment']
        other[draw.choice(['configs', 'volumes'])] = [
            {'source': 'flink', 'target': '/opt/flink/conf/config.yaml'}]
    files = {'compose.yaml': json.dumps({'services': found}, indent=1)}
    return files, [f'{command} --config compose.yaml'
                   for command in ('lint', 'lint --strict', 'advise')]


def guard(draw):
    """The commands of a CI job. Only their exit codes count."""
    files, _ = draw_job(draw)
    if draw.random() < 0.25:
        files['job.yaml'] = re.sub('(?m)^faults: .*', f'faults: [{LATE_FAULT}]', files['job.yaml'])
    files['job.yaml'] += f'expect: {{allow: [known-issues], {draw.choice(BOUNDS)}}}\n'
    files['sweep.yaml'] = ('version: 1\nname: s\nscenario: job.yaml\nreplications: 2\n'
                           'axes: [{path: min-pause, values: [10 s, 3 min]}]\n')
    picture = f'{draw.choice(["", "--figure settings "])}-o a.{draw.choice(["png", "pdf", "svg"])}'
    return files, ['run job.yaml', f'bless job.yaml{draw.choice(["", " --runs 2"])} --why First',
                   *(f'check job.yaml{strict}' for strict in STRICT), 'lint . --strict',
                   'sweep sweep.yaml -j 1 --strict', f'report sweep.db {picture}']


def draw_case(seed):
    kinds = (scenario, sweep, configuration, sql, shell, services, guard, scenario, sweep,
             configuration, sql, configuration, sql)
    kind = kinds[seed % len(kinds)]
    return Case(seed, kind.__name__, *kind(random.Random(seed)))
