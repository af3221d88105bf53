#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generated sweeps with conditions: each condition gets the figures and the choice of a sweep of
that condition alone.

    RECOUP=PROGRAM conditions_property.py SWEEPS [FIRST-SEED]
"""
import itertools
import pathlib
import random
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path += [str(ROOT / 'bench'), str(ROOT / 'tests' / 'commands' / 'advise')]

from generated_jobs import generate_job  # noqa: E402 - found through the line above
from user import User  # noqa: E402

SETTINGS = {'min-pause': ['0 s', '5 s', '20 s', '1 min', '3 min', '10 min'],
            'flush-interval': ['100 ms', '1 s', '10 s'],
            'buffer-size': ['64 kb', '1 mb', '4 mb']}
CURRENT = {'min-pause': '3 min', 'flush-interval': '1 s', 'buffer-size': '1 mb'}
CONDITIONS = {'workers': ('cluster.workers', ['2', '3', '5']),
              'store': ('storage', ['hdfs', 's3', 'nfs']),
              'deploy': ('cluster.deploy', ['100 ms', '20 s']),
              'failure': ('failure', ['crash', 'shutdown', 'taskmanager-loss'])}
MODES = ('', 'tune: true\n', 'tune: true\none-at-a-time: true\n')
FIGURES = ('runs, failed, lost_slot_hours, delay_min, bytes_written, requests, is_current,'
           ' is_recommended, lost_change_percent, lost_change_low_percent, verdict')


def draw_settings(draw):
    settings = {}
    for name in draw.sample(list(SETTINGS), draw.choice([1, 1, 2])):
        values = draw.sample(SETTINGS[name], draw.randint(2, min(4, len(SETTINGS[name]))))
        # Most sweeps have the current value, and some lack it.
        settings[name] = values + [CURRENT[name]] * (CURRENT[name] not in values
                                                     and draw.random() < 0.7)
    return settings


def write_sweep(user, name, head, settings, conditions, values):
    """A sweep with these conditions as axes, or with one value of each for all points."""
    axes = [f'{{path: {path}, values: [{", ".join(each)}]}}' for path, each in settings.items()]
    fixed = {}
    for position, (axis, (path, each)) in enumerate(conditions.items()):
        if values is None:
            axes.insert(position, f'{{name: {axis}, path: {path}, values: [{", ".join(each)}]}}')
        else:
            fixed[path] = values[axis]
    failure = '' if values is None and 'failure' in conditions else \
        f'failure: {fixed.pop("failure", "crash")}\n'
    changes = ', '.join(f'{path}: {value}' for path, value in fixed.items())
    user.write(f'{name}.yaml', f'version: 1\nname: s\nscenario: job.yaml\n{failure}{head}'
               + (f'set: {{{changes}}}\n' if changes else '') + f'axes: [{", ".join(axes)}]\n')
    (user.folder / f'{name}.db').unlink(missing_ok=True)
    user.run('sweep', f'{name}.yaml', '--exit-zero')


def choice_of(result, settings):
    """What a result says about its settings, without the labels that name the condition."""
    choice = {key: result[key] for key in ('status', 'reason')}
    for role in 'current', 'fixed', 'least_lost_work', 'balanced':
        if result[role] is not None:
            values = {name: result[role]['values'][name] for name in settings}
            choice[role] = {**result[role], 'point': None, 'values': values}
    return choice


def rows_of(user, database, settings, label_parts):
    columns = ', '.join(name.replace('-', '_') + ('_bytes' if 'size' in name else '_s')
                        for name in settings)
    rows = user.sql(database, f'SELECT label, {columns}, {FIGURES} FROM v_setting JOIN point'
                    " ON id = point_id WHERE sweep = 's'")
    return sorted((row[1:] for row in rows if label_parts <= set(row[0].split(', '))), key=repr)


def check_sweep(user, seed):
    draw = random.Random(seed)
    user.write('job.yaml', generate_job(seed, waves_max=4, slots_max=8))
    settings = draw_settings(draw)
    conditions = {name: (CONDITIONS[name][0], draw.sample(CONDITIONS[name][1], 2))
                  for name in draw.sample(list(CONDITIONS), draw.choice([1, 1, 2]))}
    head = MODES[seed % len(MODES)] + f'replications: {draw.choice([3, 8, 12])}\nseed: {seed}\n'
    if 'tune' in head and draw.random() < 0.5:
        head += 'fixes: {restart-strategy.type: exponential-delay}\n'
    write_sweep(user, 'whole', head, settings, conditions, None)
    whole = user.json('recommend', 'whole.db')
    n_choices = 0
    for combination in itertools.product(*(each for _, each in conditions.values())):
        values = dict(zip(conditions, combination))
        part, = (each for each in whole['conditions'] if each['values'] == values)
        write_sweep(user, 'alone', head, settings, conditions, values)
        expected = choice_of(user.json('recommend', 'alone.db'), settings)
        assert choice_of(part, settings) == expected, (seed, values, part, expected)
        where = ' and '.join(f"{name} == {value}" for name, value in values.items())
        selected = user.json('recommend', 'whole.db', '--where', where)
        assert choice_of(selected, settings) == expected, (seed, where, selected, expected)
        labels = {f'{name}={value.replace(" ", "")}' for name, value in values.items()}
        rows = rows_of(user, 'whole.db', settings, labels)
        assert rows and rows == rows_of(user, 'alone.db', settings, set()), (seed, values, rows)
        n_choices += part['recommended'] is not None
    return n_choices


def main():
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    with tempfile.TemporaryDirectory() as folder:
        n_choices = sum(check_sweep(User(folder), seed)
                        for seed in range(first, first + int(sys.argv[1])))
    assert n_choices > 0, 'no sweep recommended anything'
    print(f'{sys.argv[1]} sweeps agree with their conditions; {n_choices} have a choice')


if __name__ == '__main__':
    main()
