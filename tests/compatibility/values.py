#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the JSON and the SQL views of this build with those of every release.

    values.py --recoup BINARY [release-X]...
    values.py --recoup RELEASED --record release-X

release-X/values.json.xz has what that release printed, and from-inputs.tar.xz the databases and
baselines that it made from inputs/. What the release could not do has no record.

A command that reads a database must print every field with the same value. After `recoup merge`,
every view must return the rows and columns that it returns in the release's own file. A command
that simulates depends on the model, so it must keep its fields, their types and its verdict.

A deliberate difference needs an entry in value-corrections.json: patterns for the case and the
field, and the reason. An optional pattern `change` limits it to certain values. If all releases
are compared, an entry that matches nothing fails too.
"""
import argparse
import concurrent.futures
import contextlib
import gzip
import json
import lzma
import math
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
ARCHIVE, OUTPUTS = 'from-inputs.tar.xz', 'values.json.xz'
USAGE = 2
# The files that a release makes for its record, in addition to its other samples.
MADE = {
    **{f'{name}.db': f'recoup sweep {name}.yaml --db {name}.db'
       for name in ('profiles', 'mixed', 'timeouts', 'until')},
    'shard.db': 'recoup sweep mixed.yaml --shard 1/2 --db shard.db',
    'varied.db': 'recoup sweep job.yaml --vary min-pause=0s,1min --runs 8 --db varied.db',
    'runs.db': 'recoup run job.yaml --runs 8 --db runs.db',
    'baselines/job.yaml': 'recoup bless job.yaml --why First.',
    'baselines/sink.yaml': 'recoup bless sink.yaml --runs 100 --why First.'}
READERS = ('report', 'recommend', 'recommend --minimize lost-work')
RECOVERY_OFF = 's/recovery.enabled: true/recovery.enabled: false/'
# For each baseline: no change, a harmless one, and a harmful one.
EDITS = {'tiny': ('', 's/^about: .*/about: Another text./', 's/parallelism: 8/parallelism: 16/'),
         'job': ('', 's/median: 3 min/median: 179 s/', RECOVERY_OFF),
         'guarded': ('', 's/to: 4 min/to: 239 s/', RECOVERY_OFF),
         'sink': ('', 's/median: 3 min/median: 175 s/', 's/median: 3 min/median: 6 min/')}
SIMULATING = ('run job.yaml', 'run job.yaml --runs 8', 'run job.yaml --what-if',
              'curve job.yaml --points 4', 'advise job.yaml --runs 4', 'lint job.yaml',
              'lint --config flink.yaml')
VERDICTS = re.compile(r'(.*\.)?(verdict|status)|job\.(state|outcome)|passed|failed')


class Difference(NamedTuple):
    case: str
    field: str
    text: str


def run(command, folder):
    """Returns the exit code and the JSON, which is None if the command printed none."""
    environment = dict(os.environ, PATH=f'{folder.parent / "bin"}:{os.environ["PATH"]}')
    environment.pop('GITHUB_ACTIONS', None)
    done = subprocess.run(['sh', '-c', command], cwd=folder, env=environment, text=True,
                          stdin=subprocess.DEVNULL, capture_output=True, check=False)
    return {'code': done.returncode,
            'json': json.loads(done.stdout) if done.stdout.startswith(('{', '[')) else None}


def run_in_copy(command, folder):
    with tempfile.TemporaryDirectory(dir=folder.parent) as name:
        shutil.copytree(folder, name, dirs_exist_ok=True, ignore=shutil.ignore_patterns('*.db*'))
        return run(command, pathlib.Path(name))


@contextlib.contextmanager
def samples_of(release, recoup):
    """A folder with the inputs and the release's uncompressed samples."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name, 'work')
        (folder.parent / 'bin').mkdir()
        (folder.parent / 'bin' / 'recoup').symlink_to(recoup)
        shutil.copytree(HERE / release, folder)
        shutil.copytree(HERE / 'inputs', folder, dirs_exist_ok=True)
        for path in folder.glob('*.db*.?z'):
            decompress = gzip.decompress if path.suffix == '.gz' else lzma.decompress
            path.with_suffix('').write_bytes(decompress(path.read_bytes()))
        yield folder


def query(database, sql):
    uri = f'file:{database}?mode=ro'
    with contextlib.closing(sqlite3.connect(uri, uri=True)) as connection:
        connection.row_factory = sqlite3.Row
        return [dict(row) for row in connection.execute(sql)]


def reading_commands(folder):
    for path in sorted(folder.glob('*.db')):
        names = [row['name'] for row in query(path, 'SELECT DISTINCT name FROM sweep ORDER BY 1')]
        for option in ['', *(f" --sweep '{name}'" for name in names if len(names) > 1)]:
            for reader in READERS:
                yield f'recoup {reader} {path.name}{option} --format json'


def simulating_commands(folder):
    for name, edits in EDITS.items():
        for edit in edits if (folder / 'baselines' / f'{name}.yaml').exists() else ():
            change = f"sed -i '{edit}' {name}.yaml && " if edit else ''
            yield f'{change}recoup check {name}.yaml --format json'
    for command in SIMULATING:
        yield f'recoup {command} --format json'


def record(release, recoup):
    with samples_of(release, recoup) as folder:
        made = [name for name, command in MADE.items()
                if run(command, folder)['code'] != USAGE and (folder / name).exists()]
        outputs = {'reading': {each: run(each, folder) for each in reading_commands(folder)},
                   'simulating': {each: run_in_copy(each, folder)
                                  for each in simulating_commands(folder)}}
        for kind, results in outputs.items():
            outputs[kind] = {command: result for command, result in results.items()
                             if result['json'] is not None}
            print(*(f'no JSON: {each}\n' for each in results if each not in outputs[kind]), sep='',
                  end='')
        print(*(f'not made: {name}\n' for name in MADE if name not in made), sep='', end='')
        # The default preset would exceed the size limit for files in the repository.
        (HERE / release / OUTPUTS).write_bytes(
            lzma.compress(json.dumps(outputs).encode(), preset=9 | lzma.PRESET_EXTREME))
        with tarfile.open(HERE / release / ARCHIVE, 'w:xz', preset=9) as archive:
            for name in made:
                member = tarfile.TarInfo(name)  # without the owner and the time
                member.size = (folder / name).stat().st_size
                with open(folder / name, 'rb') as stream:
                    archive.addfile(member, stream)


def fields(value, path=''):
    """Yields the path and the value of each object, array and scalar."""
    yield path, value
    if isinstance(value, dict):
        for key, member in value.items():
            yield from fields(member, f'{path}.{key}' if path else key)
    elif isinstance(value, list):
        for i, member in enumerate(value):
            yield from fields(member, f'{path}[{i}]')


def without_indexes(path):
    return re.sub(r'\[\d+\]', '[]', path)


def other_values(old, new):
    """Yields (field, text) for each field of `old` that `new` lacks or has with another value."""
    if type(old) is not type(new):
        yield '', f'{old!r:.200} became {new!r:.200}'
    elif isinstance(old, dict):
        for key, member in old.items():
            found = other_values(member, new[key]) if key in new else [('', 'is missing')]
            yield from ((f'.{key}{field}', text) for field, text in found)
    elif isinstance(old, list) and len(old) == len(new):
        for pair in zip(old, new):
            yield from ((f'[]{field}', text) for field, text in other_values(*pair))
    # The order in which SQLite sums the runs can change the last digit.
    elif not math.isclose(old, new, rel_tol=1e-12) if isinstance(old, float) else old != new:
        yield '', f'{old!r:.200} became {new!r:.200}'


def types_of(value):
    types = {}
    for path, member in fields(value):
        types.setdefault(without_indexes(path), set()).add(type(member).__name__)
    return types


def other_shapes(old, new):
    """Like other_values, but only a verdict needs the same value."""
    before, after, values = types_of(old), types_of(new), dict(fields(new))
    for path, types in before.items():
        parent = re.sub(r'(\.?[^.\[\]]+|\[\])$', '', path)
        # Null stands for a value that does not apply, and an array of events can be empty.
        wanted = types - {'NoneType'}
        if path in after and not wanted <= after[path]:
            yield f'.{path}', f'was {sorted(types)}, is {sorted(after[path])}'
        elif path not in after and parent in after and not path.endswith('[]'):
            yield f'.{path}', 'is missing'
    for path, value in fields(old):
        if VERDICTS.fullmatch(path) and path in values and values[path] != value:
            yield f'.{without_indexes(path)}', f'{value!r:.200} became {values[path]!r:.200}'


def other_rows(old, new):
    """Views have no order, and a merge can add rows. Each old row is compared with its nearest."""
    unmatched = {}
    for row in new if old else ():
        unmatched.setdefault(tuple(map(row.get, old[0])), []).append(row)
    for row in old:
        if unmatched.get(tuple(row.values())):
            yield from other_values(row, unmatched[tuple(row.values())].pop())
        else:
            nearest = max(new, key=lambda other: len(row.items() & other.items()), default=None)
            yield from other_values(row, nearest)
    if len(new) < len(old):
        yield '', f'{len(old)} rows became {len(new)}'


def compare_views(release, path):
    """Upgrades a copy in place, and merges the file into a new one, which renumbers its runs."""
    case, upgraded, new = f'{release}: {path.name}', f'{path}.upgraded', f'{path}.new'
    for log in '', '-wal':
        if os.path.exists(f'{path}{log}'):
            shutil.copy(f'{path}{log}', upgraded + log)
    views = query(path, "SELECT name FROM sqlite_master WHERE type = 'view'")
    for target, ignored in (upgraded, None), (new, 'id'):
        if run(f'recoup merge {os.path.basename(target)} {path.name}', path.parent)['code'] != 0:
            yield Difference(case, 'code', 'cannot be merged')
            return
        for name in (view['name'] for view in views):
            old = [{column: value for column, value in row.items() if column != ignored}
                   for row in query(path, f'SELECT * FROM {name}')]
            for field, text in other_rows(old, query(target, f'SELECT * FROM {name}')):
                yield Difference(case, name + field, text)


def compare_release(release, recoup, shared):
    """Returns the number of cases and their differences. `shared` has results by command."""
    with samples_of(release, recoup) as folder:
        subprocess.run(['tar', '-xmf', ARCHIVE], cwd=folder, check=True)
        outputs = json.loads(lzma.decompress((folder / OUTPUTS).read_bytes()))
        found, databases = [], sorted(folder.glob('*.db'))
        for kind, repeat, compare in (('reading', run, other_values),
                                      ('simulating', run_in_copy, other_shapes)):
            assert outputs[kind], f'{release} has no record of {kind} commands'
            for command, old in outputs[kind].items():
                new, case = shared.get(command) or repeat(command, folder), f'{release}: {command}'
                if new['code'] != old['code']:
                    found.append(Difference(case, 'code', f'{old["code"]} became {new["code"]}'))
                found += [Difference(case, *each) for each in compare(old['json'], new['json'])]
        for path in databases:
            found += compare_views(release, path)
        return sum(map(len, outputs.values())) + len(databases), found


def unexplained(differences, corrections, is_complete):
    problems, used = {}, set()
    for each in differences:
        entries = {i for i, entry in enumerate(corrections)
                   if entry['reason'] and re.fullmatch(entry['case'], each.case) and
                   re.fullmatch(entry['field'], each.field) and
                   re.fullmatch(entry.get('change', '.*'), each.text)}
        used |= entries
        if not entries:
            problems.setdefault(f'{each.case}: {each.field}', each.text)
    return ([f'{place}: {text}' for place, text in problems.items()] +
            [f'value-corrections.json: this entry matches no change: {entry}'
             for i, entry in enumerate(corrections) if is_complete and i not in used])


def main():
    releases = sorted(path.name for path in HERE.glob('release-*'))
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('--recoup', required=True, type=lambda name: pathlib.Path(name).resolve())
    parser.add_argument('--record', choices=releases)
    parser.add_argument('releases', nargs='*', default=releases)
    arguments = parser.parse_args()
    if arguments.record:
        record(arguments.record, arguments.recoup)
        return 0
    # These commands read only inputs/, so one run serves all releases.
    with samples_of(releases[0], arguments.recoup) as folder:
        commands = (f'recoup {each} --format json' for each in SIMULATING)
        shared = {command: run_in_copy(command, folder) for command in commands}
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda name: compare_release(name, arguments.recoup, shared),
                                arguments.releases))
    corrections = json.loads((HERE / 'value-corrections.json').read_text(encoding='utf-8'))
    problems = unexplained([each for _, found in results for each in found], corrections,
                           arguments.releases == releases)
    print(*problems, f'{sum(n for n, _ in results)} cases, {len(problems)} problems', sep='\n')
    return 1 if problems else 0


if __name__ == '__main__':
    sys.exit(main())
