#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the tables and conclusions of scenarios/sweeps/README.md, and that those sweeps exit 0.

    sweeps.py --recoup PROGRAM [--all] ROOT

Only the points in the tables are run, and the two small sweeps that have no table. --all runs every
point, which takes five times as long. RECOUP_UPDATE=1 rewrites the tables.
"""
import argparse
import contextlib
import difflib
import os
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile

# Name: heading, SQL, format.
UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
COLUMNS = {
    'bad': ('Bad outcomes', "sum(job_outcome != 'finished') || ' of ' || count(*)", '{}'),
    'lost': ('Lost work (slot-hours)', 'avg(job_lost_work_ns) / 3600e9', '{:.2f}'),
    'delay': ('Delay (s)', 'avg(effective_delay_ns) / 1e9', '{:.0f}'),
    'written': ('Written (MiB)', 'avg(io_event_store_bytes) / 1048576.0', '{:.1f}'),
    'requests': ('Requests', 'avg(io_server_requests)', '{:,.0f}'),
    'price': ('Price (USD)', 'avg(io_cost_nanousd) / 1e9', '{:.5f}'),
}
USUAL = ('bad', 'lost', 'delay', 'written', 'requests')

# Sweep: axes, points, and the page's conclusions as a function of those points.
TABLES = {
    'min-pause-flush-storage-q72': (
        ('store', 'min-pause', 'flush-interval'),
        [('hdfs', '3 min', '1 s'), ('hdfs', '1 s', '1 s'), ('hdfs', '0 s', '1 s'),
         ('s3', '3 min', '1 s'), ('s3', '1 s', '1 s')],
        lambda default, short, zero, s3, s3_short: (
            default['lost'] > short['lost'] > zero['lost']
            and short['written'] < 1.25 * default['written']
            and zero['written'] > 10 * short['written']
            and s3_short['lost'] > 0.99 * s3['lost'])),
    'min-pause-flush-storage-etl': (
        ('store', 'min-pause', 'flush-interval'),
        [('hdfs', '30 min', '1 s'), ('hdfs', '3 min', '1 s'), ('hdfs', '1 min', '1 s')],
        lambda long, default, short: (
            long['lost'] > default['lost'] > short['lost'] + 1
            and short['written'] < 4 / 3 * min(long['written'], default['written']))),
    'buffer-size': (
        ('buffer', 'flush-interval'),
        [('1 mb', '1 s'), ('1 mb', '100 ms'), ('4 kb', '1 s')],
        lambda default, often, small: (
            all(0.9 < point['lost'] / default['lost'] < 1 for point in (often, small))
            and abs(small['lost'] / often['lost'] - 1) < 0.02
            and small['requests'] > 10 * often['requests'])),
    'slow-storage': (
        ('slowdown', 'min-pause'),
        [(factor, pause) for factor in ('1', '10', '100', '1000') for pause in ('3 min', '1 s')],
        lambda *points: [round(4 * short['lost'] / default['lost']) for default, short
                         in zip(points[::2], points[1::2])] == [1, 1, 3, 4]),
    'worker-timeout-zookeeper': (
        ('workers', 'timeout'),
        [('spread', '15 s'), ('spread', '30 s'), ('spread', '3 min')],
        lambda short, enough, long: (
            short['lost'] > 2 * enough['lost'] and long['delay'] == enough['delay'])),
    'worker-timeout-kubernetes': (
        ('workers', 'timeout'),
        [('spread', '1 s'), ('spread', '30 s')],
        lambda short, long: long['lost'] > short['lost'] and long['delay'] > short['delay']),
    'profiles': (
        ('store', 'failure', 'profile'),
        [('hdfs', failure, profile) for failure in ('crash', 'stop')
         for profile in ('flink-1.20', 'hardened')],
        lambda crash, crash_hardened, stop, stop_hardened: (
            0 < crash['lost'] - crash_hardened['lost'] < stop['lost'] - stop_hardened['lost']
            and crash_hardened['written'] < crash['written'])),
    'object-store-price': (
        ('store', 'profile', 'min-pause', 'flush-interval'),
        [('s3', profile, '3 min', '1 s') for profile in ('flink-1.20', 'hardened')],
        lambda flink, hardened: (
            flink['price'] < hardened['price'] < 0.01 and flink['requests'] < hardened['requests']
            and hardened['lost'] < flink['lost'] / 2)),
}


def condition(axes, points):
    return ' or '.join(
        '(' + ' and '.join(f'{axis} == {value}' for axis, value in zip(axes, point)) + ')'
        for point in points)


def measure(database, axes, points):
    """Returns the values of all columns for each point."""
    query = f'SELECT point, {", ".join(c[1] for c in COLUMNS.values())} FROM v_run GROUP BY point'
    with contextlib.closing(sqlite3.connect(database)) as connection:
        rows = {frozenset(label.split(', ')): dict(zip(COLUMNS, values))
                for label, *values in connection.execute(query)}
    return [rows[frozenset(f'{axis}={value}'.replace(' ', '') for axis, value in zip(axes, point))]
            for point in points]


def table(name, axes, points, results):
    columns = USUAL + (('price',) if name == 'object-store-price' else ())
    rows = [[f'`{axis}`' for axis in axes] + [COLUMNS[c][0] for c in columns],
            ['---'] * len(axes) + ['--:'] * len(columns)]
    rows += [[*point, *(COLUMNS[c][2].format(result[c]) for c in columns)]
             for point, result in zip(points, results)]
    return f'`{name}.yaml`:\n\n' + ''.join(f'| {" | ".join(row)} |\n' for row in rows)


def check_sweep(arguments, path, folder):
    """Runs a sweep and returns its table, if it has one, and the problems."""
    database = f'{folder}/{path.stem}.db'
    axes, points, holds = TABLES.get(path.stem, (None, None, None))
    where = ['--where', condition(axes, points)] if points and not arguments.all else []
    done = subprocess.run([arguments.recoup, 'sweep', path, '--db', database, *where],
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        return None, [f'{path}: exit code {done.returncode}\n{done.stdout}{done.stderr}']
    if not points:
        return None, []
    results = measure(database, axes, points)
    text = table(path.stem, axes, points, results)
    return text, [] if holds(*results) else [f'The conclusion no longer holds for {text}']


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--all', action='store_true')
    parser.add_argument('root', type=pathlib.Path)
    arguments = parser.parse_args()
    page = arguments.root / 'scenarios' / 'sweeps' / 'README.md'
    old = page.read_text(encoding='utf-8')
    tables, problems = {}, []
    with tempfile.TemporaryDirectory() as folder:
        for path in sorted((arguments.root / 'scenarios' / 'sweeps').glob('*.yaml')):
            tables[path.stem], found = check_sweep(arguments, path, folder)
            problems += found
    problems += [f'{name}: the sweep or its table is missing' for name in TABLES
                 if not tables.get(name) or f'<!-- {name} -->' not in old]
    new = re.sub(r'(<!-- (\S+) -->\n)(.*?)<!-- end -->',
                 lambda m: f'{m[1]}{tables[m[2]]}\n<!-- end -->' if tables[m[2]] else m[0],
                 old, flags=re.DOTALL)
    if UPDATES:
        page.write_text(new, encoding='utf-8')
    elif new != old:
        problems += difflib.unified_diff(old.splitlines(), new.splitlines(), lineterm='')
        problems.append(f'{page} is out of date; run scripts/test --update')
    print('\n'.join(problems))
    return 1 if problems else 0


if __name__ == '__main__':
    sys.exit(main())
