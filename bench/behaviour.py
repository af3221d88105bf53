#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what users see of two programs: screens, JSON, exit codes, files and stored rows.

    behaviour.py PROGRAM PREVIOUS FOLDER [--jobs N] [--only PATTERN] [--commands PATTERN] [-j N]

Both programs run the commands below on the bundled examples and on generated jobs. FOLDER keeps
their outputs, and those of PREVIOUS are made only once. A database may gain tables, columns and
rows, but must keep all that it had. The exit code is 1 if anything else differs.
"""
import argparse
import collections
import difflib
import hashlib
import os
import pathlib
import re
import shlex
import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(ROOT / 'tests' / 'commands' / 'sweep'))

from paste_jobs import draw_small_job  # noqa: E402 - found through the line above

FIRST_JOB = 520_000
DIFF_LINES_MAX = 30
READERS = ['recommend {0}.db', 'recommend {0}.db --verbose', 'recommend {0}.db --format json',
           'recommend {0}.db --minimize lost-work',
           'recommend {0}.db --minimize bytes --at-most "lost-work 10 h" --format json',
           'report {0}.db --format md', 'sweep --hash {0}.db']
JOB_COMMANDS = [
    'lint {job}', 'run {job}', 'run {job} --format json', 'explain {job}',
    'run {job} --runs 40 -j 1 --db runs.db', 'run {job} --runs 40 -j 1 --format json',
    'curve {job} --points 8 -j 1', 'curve {job} --points 8 -j 1 --format json',
    'curve {job} --points 8 -j 1 --format csv',
    'advise {job} -j 1', 'sweep {job} --print-sweep -j 1', 'sweep {job} -j 1 --db default.db',
    *(command.format('default') for command in READERS),
    'bless {job} --why First. --runs 40 -j 1', 'check {job} -j 1',
    'check {job} -j 1 --format json']
# These take longer, so only some jobs have them.
FURTHER_COMMANDS = [
    'advise {job} -j 1 --verbose', 'advise {job} -j 1 --format json',
    'advise {job} -j 1 --rate crash=2 --rate taskmanager-loss=30 --slot-price 0.05',
    'sweep {job} -j 1 --db default.db --verbose',
    'sweep {job} -j 1 --db varied.db --runs 10 --vary min-pause=10s,1min '
    '--vary heartbeat.timeout=20s,2min',
    *(command.format('varied') for command in READERS),
    'check {job} -j 1 --format md --config harmful.yaml',
    'check {job} -j 1 --config harmful.yaml']
SWEEP_COMMANDS = [
    'sweep {job} -j 1 --db file.db', *(command.format('file') for command in READERS),
    'sweep {job} -j 1 --db fixed.db --fixes advised --runs 10',
    *(command.format('fixed') for command in READERS),
    'sweep {job} -j 1 --db one.db --runs 4 --shard 1/2',
    'sweep {job} -j 1 --db two.db --runs 4 --shard 2/2', 'merge all.db one.db two.db',
    'recommend all.db']
FLEET_COMMANDS = [f'advise --jobs jobs --config hdfs.yaml -j 1 {options}'
                  for options in ('', '--format json', '--rate crash=2 --verbose')]
HARMFUL = ('high-availability.type: zookeeper\nexecution.batch.job-recovery.enabled: false\n'
           'heartbeat.timeout: 4 min\n')
# What depends on the clock, on the build or on the order of the runs.
VOLATILE_TEXT = re.compile(r'(?<=digest)\W+[0-9a-f]{16}|(?<=commit)\W+[0-9a-f]{12}(-dirty)?'
                           r'|\d{4}-\d\d-\d\d[T ]\d\d:\d\d\S*|simulated \d+ runs in all'
                           r'|"(wall|elapsed|cpu)_ns": \d+'
                           r'|^recoup: .*(of \d+ \w+$|runs/s).*\n', re.M)
# Besides those, the caches, and the advice that `recommend` prints.
VOLATILE_TABLES = {'execution', 'build', 'info', 'trial', 'fleet_runs', 'fleet_decision', 'cell',
                   'cell_run', 'sweep_advice'}
VOLATILE_COLUMNS = {'id', 'run_id', 'source_digest', 'resume_command', 'modified_ns', 'fleet_key'}


class Case(NamedTuple):
    name: str
    job: str
    commands: list[str]
    files: dict[str, str]  # in addition to the examples


def list_cases(n_jobs: int) -> Iterator[Case]:
    everything = JOB_COMMANDS + FURTHER_COMMANDS
    for name in 'orders', 'daily', 'my-job', 'etl', 'etl-outage', 'spot', 'worker-timer':
        yield Case(name, f'{name}.yaml', everything, {})
    yield Case('nightly-etl', 'nightly-etl.json --config hdfs.yaml', JOB_COMMANDS, {})
    yield Case('revenue', 'revenue.json.gz', JOB_COMMANDS, {})
    for name in 'orders-grid', 'study', 'backlog':
        yield Case(name, f'{name}.yaml', SWEEP_COMMANDS, {})
    texts = [draw_small_job(FIRST_JOB + i).text() for i in range(max(n_jobs, 3))]
    yield Case('fleet', '', FLEET_COMMANDS, {f'jobs/job{i}.yaml': texts[i] for i in range(3)})
    for i in range(n_jobs):
        yield Case(f'job{i:02}', 'job.yaml', everything if i % 7 == 0 else JOB_COMMANDS,
                   {'job.yaml': texts[i]})


def record(program: str, case: Case, folder: pathlib.Path) -> None:
    """Runs the commands in order, because later ones read what earlier ones have stored."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(ROOT / 'docs' / 'examples', folder)
    for name, text in {**case.files, 'harmful.yaml': HARMFUL}.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    (folder / 'screens').mkdir()
    for number, command in enumerate(case.commands):
        words = shlex.split(command.format(job=case.job))
        done = subprocess.run(['recoup', *words], executable=program, cwd=folder, text=True,
                              capture_output=True, check=False)
        name = f'{number:02}-{hashlib.sha256(command.encode()).hexdigest()[:6]}.txt'
        (folder / 'screens' / name).write_text(
            f'$ recoup {shlex.join(words)}\n{done.stdout}{done.stderr}exit {done.returncode}\n')
    (folder / 'complete').touch()


def read_lines(path: pathlib.Path) -> list[str]:
    text = path.read_text(errors='replace') if path.exists() else ''
    return VOLATILE_TEXT.sub('', text.replace(str(path.parents[1]), '')).splitlines()


def compare_text(new: pathlib.Path, old: pathlib.Path) -> Iterator[str]:
    before = read_lines(old)
    lines = list(difflib.unified_diff(before, read_lines(new), lineterm='', n=0))[2:]
    if lines:
        yield '\n'.join([f'{new}: {before[0] if before else ""}', *lines[:DIFF_LINES_MAX]])


def find_lost_rows(new: pathlib.Path, old: pathlib.Path) -> Iterator[str]:
    with closing(sqlite3.connect(old)) as before, closing(sqlite3.connect(new)) as after:
        names = "SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')"
        for table in sorted({row[0] for row in before.execute(names)} - VOLATILE_TABLES):
            columns = [row[1] for row in before.execute(f'PRAGMA table_xinfo({table})')]
            kept = ', '.join(f'[{name}]' for name in columns if name not in VOLATILE_COLUMNS)
            lost = collections.Counter(before.execute(f'SELECT {kept} FROM {table}'))
            try:
                if lost:
                    lost -= collections.Counter(after.execute(f'SELECT {kept} FROM {table}'))
            except sqlite3.OperationalError as error:
                yield f'{new}: {error}'
                continue
            if lost:
                yield f'{new}: {table} lacks {lost.total()} rows, such as {next(iter(lost))!s:.300}'


def compare(new: pathlib.Path, old: pathlib.Path, commands: str) -> Iterator[str]:
    for name in sorted({path.relative_to(side) for side in (new, old) for path in side.rglob('*')
                        if path.is_file()}):
        if name.suffix != '.db':
            if re.search(commands, ''.join(read_lines(old / name)[:1])):
                yield from compare_text(new / name, old / name)
        elif (old / name).exists() and not commands:
            yield from find_lost_rows(new / name, old / name)


def run_case(case: Case, arguments: argparse.Namespace) -> list[str]:
    new, old = (arguments.folder / side / case.name for side in ('new', 'previous'))
    if not (old / 'complete').exists():
        record(os.path.abspath(arguments.previous), case, old)
    if not os.path.samefile(arguments.program, arguments.previous):
        record(os.path.abspath(arguments.program), case, new)
        return list(compare(new, old, arguments.commands))
    return []


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program')
    parser.add_argument('previous', help='if it is PROGRAM, its outputs are only recorded')
    parser.add_argument('folder', type=pathlib.Path)
    parser.add_argument('--jobs', type=int, default=60, help='generated jobs')
    parser.add_argument('--only', default='', help='the cases whose names match')
    parser.add_argument('--commands', default='', help='compare only the screens that match')
    parser.add_argument('-j', type=int, default=os.cpu_count())
    arguments = parser.parse_args()
    cases = [case for case in list_cases(arguments.jobs) if re.search(arguments.only, case.name)]
    n_different = 0
    with ThreadPoolExecutor(arguments.j) as pool:
        for differences in pool.map(lambda case: run_case(case, arguments), cases):
            n_different += bool(differences)
            for difference in differences:
                print(difference, end='\n\n', flush=True)
    print(f'{n_different} of {len(cases)} cases differ')
    return 1 if n_different or not cases else 0


if __name__ == '__main__':
    sys.exit(main())
