#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the previous release and this program the same generated input, and compares them.

Exit codes must be equal, and no JSON field or column of a view may vanish or change its type.
A new simulation must keep the values that describe it. Everything else must keep all values except
sentences. That includes the old program's database when this program reads or merges it.

An intended difference needs an entry in generated-corrections.json, under the old version.
Its patterns `case`, `field` and `change` must match in full. The optional pattern `input` must
occur in the case's files. If a command passed and now fails, only an entry whose `field` is
exactly `new failure` excuses that, and the optional pattern `output` must occur in what the
command now prints. A case does not run if the old program rejects a command that the new one
rejects too, or whose output is compared.
The exit code is 0 only if all cases ran, and each difference has an entry.
"""
import argparse
import collections
import contextlib
import json
import os
import pathlib
import re
import shlex
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from typing import NamedTuple

import previous
from generated_cases import DATABASE, JSON, draw_case
from values import HERE, Difference, compare_views, other_values, query

TIMEOUT_S = 300
NEW_FAILURE = 'new failure'
SIMULATING = re.compile(r'run|curve|sweep|recommend|report|advise job')
# The members that identify an element of an array, whose position can change.
IDENTITY = ('point', 'key', 'rule', 'death', 'set', 'path', 'condition', 'invariant', 'name')
# Sentences, and the program's version.
WORDING = {'sentence', 'title', 'remedy', 'cost', 'unless', 'evidence', 'message', 'reason', 'what',
           'recoup'}
DESCRIPTIVE_FIELDS = re.compile(
    r'\.(scenario|profile|seed|sweep|job|config|tuned|job\.tasks|current\.(point|values\..*))'
    r'|\.(summary\.)?faults\[[^]]*\](\.(name|kind|target))?|\.deaths\[[^]]*\]'
    r'|\.points\[[^]]+\](\.(axes\..*|condition))?|\.conditions\[[^]]+\]')
# The axes of a sweep are descriptive too.
DESCRIPTIVE_COLUMNS = {'sweep', 'point', 'profile', 'scenario', 'failure', 'fixes', 'is_current',
                       'condition_label', 'name', 'invariants', 'metric', 'unit', 'better'}


class NotRun(Exception):
    """The old program gave no result to compare with."""


class Result(NamedTuple):
    code: object
    json: object
    errors: str


def run(command, folder):
    words = [folder.parent / 'bin' / 'recoup', *shlex.split(command)]
    try:
        done = subprocess.run(words, cwd=folder, env=dict(os.environ, GITHUB_ACTIONS='false'),
                              stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8',
                              timeout=TIMEOUT_S, check=False)
    except subprocess.TimeoutExpired:
        return Result('a timeout', None, '')
    with open(folder / 'output.txt', 'a', encoding='utf-8') as log:
        log.write(f'$ recoup {command}\n{done.stdout}{done.stderr}exit code {done.returncode}\n')
    parsed = None
    with contextlib.suppress(json.JSONDecodeError):
        parsed = json.loads(done.stdout)
    return Result(done.returncode, parsed, done.stderr.strip())


def elements(array):
    """The elements by their identity, and by their position among those with that identity."""
    found, seen = {}, collections.Counter()
    for each in array:
        members = each if isinstance(each, dict) else {}
        name = next((members[key] for key in IDENTITY if isinstance(members.get(key), str)), '')
        found[name, seen[name]] = each
        seen[name] += 1
    return found


def other_json(old, new, is_simulated, path=''):
    """Yields (field, text) for each difference. A new field is no difference."""
    is_fixed = not is_simulated or DESCRIPTIVE_FIELDS.fullmatch(path)
    if isinstance(old, dict) and isinstance(new, dict):
        for key, member in old.items():
            if key not in new:
                yield f'{path}.{key}', 'is missing'
            elif not (key in WORDING and isinstance(member, str) and isinstance(new[key], str)):
                yield from other_json(member, new[key], is_simulated, f'{path}.{key}')
    elif isinstance(old, list) and isinstance(new, list):
        yield from other_elements(old, new, is_simulated, path)
    elif is_fixed or (type(old) is not type(new) and old is not None):
        yield from ((path, text) for _, text in other_values(old, new))


def other_elements(old, new, is_simulated, path):
    before, after = elements(old), elements(new)
    for key, member in before.items():
        place = f'{path}[{key[0]}]'
        if key in after:
            yield from other_json(member, after[key], is_simulated, place)
        elif not is_simulated or DESCRIPTIVE_FIELDS.fullmatch(place):
            yield place, 'is missing'
    for key, member in after.items():
        if not is_simulated and key not in before:
            yield f'{path}[{key[0]}]', 'is new' if key[0] else f'gained {member!r:.200}'


def other_results(old, new, is_simulated):
    if old.code != new.code:
        yield NEW_FAILURE if old.code == 0 else 'code', f'{old.code} became {new.code}'
    yield from other_json(old.json, new.json, is_simulated)


def read_views(database):
    """Returns the types in each column, and the descriptive values of each point in each view."""
    points = {row['id']: f'{row["name"]}: {row["label"]}' for row in query(
        database, 'SELECT point.id, name, label FROM point JOIN sweep ON sweep.id = sweep_id')}
    axes = {re.sub(r'\W', '_', row['name']) + unit for row in query(database, 'SELECT * FROM axis')
            for unit in ('', '_s', '_bytes')}
    types, described = {}, collections.defaultdict(lambda: collections.defaultdict(set))
    for view in query(database, "SELECT name FROM sqlite_master WHERE type = 'view'"):
        name = view['name']
        rows = query(database, f'SELECT * FROM {name}')
        for column in (each['name'] for each in query(database, f'PRAGMA table_info({name})')):
            field = f'{name}.{column}'
            types[field] = {type(row[column]).__name__ for row in rows} - {'NoneType'}
            # The results decide which points these two views have.
            if (re.sub(r'\W', '_', column) in DESCRIPTIVE_COLUMNS | axes
                    and name not in ('v_pareto', 'v_summary_failover')):
                for row in rows:
                    described[points[row['point_id']]][field].add(row[column])
    return types, described


def other_views(old, new):
    (old_types, old_points), (new_types, new_points) = old, new
    for field, types in old_types.items():
        if field not in new_types:
            yield field, 'is missing'
        elif types and new_types[field] and not types & new_types[field]:
            yield field, f'was {sorted(types)}, is {sorted(new_types[field])}'
    for point, columns in old_points.items():
        if point not in new_points:
            yield f'point[{point}]', 'is missing'
            continue
        for field, values in columns.items():
            now = new_points[point][field]
            if values - now:
                lost, gained = (', '.join(sorted(map(repr, each))) or 'nothing'
                                for each in (values - now, now - values))
                yield field, f'{lost} became {gained}'


def compare_databases(old, new, results):
    """Yields (step, field, text) for the new database, and for the old one in the new program."""
    before = read_views(old / DATABASE)
    if not before[1]:
        raise NotRun('its database is empty')
    merge = f'merge merged.db {DATABASE}'
    if code := run(merge, new).code:
        yield merge, NEW_FAILURE, f'0 became {code}'
    for name in DATABASE, 'merged.db':
        yield from ((f'views of {name}', *each)
                    for each in other_views(before, read_views(new / name)))
    shutil.copy(old / DATABASE, new / 'old.db')
    for each in compare_views('', new / 'old.db'):
        yield 'views after merge old.db.new old.db', each.field, each.text
    for command, result in results.items():
        for name in ('old.db', 'old.db.new') if command.startswith(('recommend', 'report')) else ():
            step = command.replace(DATABASE, name)
            yield from ((step, *each) for each in other_results(result, run(step, new), False))


def write_files(case, work):
    """Returns the folders of the old and the new program."""
    old, new = work / 'old' / case.name, work / 'new' / case.name
    for folder in old, new, work / 'input' / case.name:
        (folder / '.git').mkdir(parents=True)  # the end of the search for a project's files
        for name, text in case.files.items():
            (folder / name).write_text(text, encoding='utf-8')
    return old, new


def compare_case(case, work):
    (old, new), results = write_files(case, work), {}
    for command in case.commands:
        result = results[command] = run(command, old)
        now = run(command, new)
        is_accepted_again = result.code == 2 and now.code == 0
        if (result.code not in (0, 1) and not is_accepted_again) or (JSON in command
                                                                     and not result.json):
            raise NotRun(f'{command}: no result, exit code {result.code}: {result.errors[-300:]}')
        found = other_results(result, now, SIMULATING.match(command))
        yield from ((command, *each) for each in found)
    if any(DATABASE in command for command in case.commands):
        try:
            yield from compare_databases(old, new, results)
        except sqlite3.Error as error:
            yield 'views', 'SQL', str(error)


def find_new_failures(case, work):
    """Like compare_case, but an older release may lack a command, and has other results."""
    old, new = write_files(case, work)
    for command in case.commands:
        before, now = run(command, old).code, run(command, new).code
        if before == 0 and now != 0:
            yield command, NEW_FAILURE, f'0 became {now}'


def explains(entry, case, difference, output):
    patterns = entry['case'], entry['field'], entry['change']
    # A wide pattern for other results must not hide a break.
    if difference.field == NEW_FAILURE and entry['field'] != NEW_FAILURE:
        return False
    return (entry['reason'] and all(map(re.fullmatch, patterns, difference)) and
            re.search(entry.get('input', ''), '\n'.join(case.files.values())) and
            re.search(entry.get('output', ''), output))


def judge(case, differences, work, corrections, uses):
    """Returns the outcome and the problems of a case, and adds it to the `uses` of its entries."""
    problems, outcome = {}, 'equal'
    try:
        for step, field, text in differences:
            each = Difference(f'{case.name}: {step}', field, text)
            log = (work / 'new' / case.name / 'output.txt').read_text(encoding='utf-8')
            output = ' '.join(log.rpartition(f'$ recoup {step}\n')[2].split())
            entries = [i for i, entry in enumerate(corrections)
                       if explains(entry, case, each, output)]
            for i in entries:
                outcome = 'changed as intended'
                uses[i].add(case.seed)
            if not entries:
                problems.setdefault((step, field), ': '.join(each))
    except NotRun as error:
        return 'not run', [*problems.values(), f'{case.name} did not run: {error}']
    return 'different' if problems else outcome, list(problems.values())


def compare(cases, old, new, work, corrections, find=compare_case):
    """Prints the problems and a summary, and returns whether all cases passed."""
    for side, program in ('old', old), ('new', new):
        (work / side / 'bin').mkdir(parents=True)
        (work / side / 'bin' / 'recoup').symlink_to(program)
    counts = dict.fromkeys(('equal', 'changed as intended', 'different', 'not run'), 0)
    uses = [set() for _ in corrections]
    for case in cases:
        outcome, problems = judge(case, find(case, work), work, corrections, uses)
        counts[outcome] += 1
        if problems:
            again = [__file__, '--recoup', new, '--old', old, '--seed', case.seed, '--cases', 1]
            print(*problems, f'  Files: {work}/{{input,old,new}}/{case.name}',
                  f'  Repeat: {shlex.join(map(str, again))}', sep='\n', flush=True)
        else:
            for side in 'input', 'old', 'new':
                shutil.rmtree(work / side / case.name)
    for entry, seeds in zip(corrections, uses):
        print(f'Intended in {len(seeds)} cases: {entry["reason"]}')
    print(f'{len(cases)} cases:', ', '.join(f'{n} {outcome}' for outcome, n in counts.items()))
    return bool(cases) and counts['different'] + counts['not run'] == 0


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--recoup', required=True, type=pathlib.Path, help='the new program')
    parser.add_argument('--old', default=previous.RELEASE,
                        help='the old program, or a git revision to build (%(default)s)')
    parser.add_argument('--failures-only', action='store_true',
                        help='report only commands that passed and now fail')
    parser.add_argument('--cases', type=int, default=260, help='number of cases (%(default)s)')
    parser.add_argument('--seed', type=int, default=1, help='seed of the first case (%(default)s)')
    parser.add_argument('--folder', type=pathlib.Path, default=previous.ROOT / 'build' / 'previous',
                        help='folder for old builds and failed cases (build/previous)')
    arguments = parser.parse_args()
    folder, new = arguments.folder.resolve(), arguments.recoup.resolve()
    old = pathlib.Path(arguments.old).resolve()
    if not new.is_file() or new == old:
        parser.error('--recoup must be a program, and another one than --old')
    try:
        old = old if old.is_file() else previous.build(arguments.old, folder)
    except subprocess.CalledProcessError:
        parser.error(f'--old {arguments.old} is neither a program nor a revision that builds')
    version = subprocess.check_output([old, '--version'], text=True).split()[1]
    corrections = json.loads((HERE / 'generated-corrections.json').read_text(encoding='utf-8'))
    folder.mkdir(parents=True, exist_ok=True)
    work = pathlib.Path(tempfile.mkdtemp(prefix='cases-', dir=folder))
    cases = [draw_case(arguments.seed + i) for i in range(arguments.cases)]
    print(f'Comparing with {version}', flush=True)
    find = find_new_failures if arguments.failures_only else compare_case
    if not compare(cases, old, new, work, corrections.get(version, []), find):
        return 1
    shutil.rmtree(work)
    return 0


if __name__ == '__main__':
    sys.exit(main())
