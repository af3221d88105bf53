#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long `recoup report` and `recoup recommend` take, and how much memory, for 10,000 and 100,000
runs, also in 50 conditions, and how both grow with the points of a sample, each of which has values
of its own.

    report.py --recoup BINARY [--quick]

Databases are one real run, multiplied by SQL (tests/commands/report/databases.py). Medians of five.
They have no decision, like those of earlier releases; the form `stored` has one.
"""
import argparse
import os
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(ROOT, 'tests', 'commands', 'report'))
import databases  # noqa: E402

SIZES = ((24, 417, ('min-pause', 'flush-interval', 'store')), (500, 200, ()),
         (600, 167, ('min-pause', 'flush-interval', 'workers')),  # 50 conditions
         (2000, 1, None), (10000, 1, None), (20000, 1, None))  # None: a sample
QUESTIONS: dict[str, list[str]] = {
    'recommend': [], 'stored': [], 'across': ['--across', 'workers'],
    'tail': ['--across', 'workers', '--minimize', 'lost-work p95']}
QUICK = ((6, 5, ('min-pause',)), (150, 2, ('min-pause', 'workers')), (40, 1, None))


def sample(path: str) -> None:
    """Gives the points two axes on which no two have the same value."""
    with sqlite3.connect(path) as connection:
        for axis, factor in ((1, 7919), (2, 104729)):
            connection.execute("INSERT INTO axis(id, sweep_id, n, name, path, kind, unit) VALUES"
                               "(?, 1, ?, 'axis-' || ?, 'config.x' || ?, 'ns', 'ns')",
                               (axis, axis, axis, axis))
            connection.execute("INSERT INTO axis_value SELECT id, ?, (id * ? % 1000003) || ' ms',"
                               " (id * ? % 1000003) * 1000000 FROM point", (axis, factor, factor))


def measure(recoup: str, path: str, form: str, rounds: int) -> tuple[float, int, int]:
    """Returns the median seconds, the size of the output and the peak memory in KiB."""
    command = ([recoup, 'recommend', path, *QUESTIONS[form]] if form in QUESTIONS else
               [recoup, 'report', path, '--format', form, '-o', '-'])
    seconds, memory = [], 0
    for _ in range(rounds):
        with open(path + '.' + form, 'wb') as output:
            started = time.monotonic()
            process = subprocess.Popen(command, stdout=output)
            _, status, usage = os.wait4(process.pid, 0)
            seconds.append(time.monotonic() - started)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            raise subprocess.CalledProcessError(process.returncode, command)
        memory = max(memory, usage.ru_maxrss)
    return statistics.median(seconds), os.path.getsize(path + '.' + form), memory


def main() -> None:
    """Prints a row for each size and form."""
    parser = argparse.ArgumentParser(description=__doc__.split('\n')[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--quick', action='store_true')
    arguments = parser.parse_args()
    recoup = os.path.abspath(arguments.recoup)
    print('  runs points conditions  form       seconds  mb of file  mb of memory')
    with tempfile.TemporaryDirectory() as folder:
        for points, seeds, axes in QUICK if arguments.quick else SIZES:
            path = os.path.join(folder, '%d.db' % points)
            databases.single_run(recoup, os.path.join(ROOT, 'scenarios', 'ideal', 'trim.yaml'),
                                 path)
            databases.grow(path, points, seeds, axes or ())
            if axes is None:
                sample(path)
            conditions = 50 if 'workers' in (axes or ()) else 1
            if conditions > 1:
                databases.set_origin(path, 'min-pause=3 min', 'workers=10')
                subprocess.run([recoup, 'merge', path + '.stored', path], check=True,
                               stderr=subprocess.DEVNULL)
            for form in 'html', 'csv', *(QUESTIONS if conditions > 1 else ['recommend']):
                seconds, size, memory = measure(recoup, path + '.stored' * (form == 'stored'), form,
                                                1 if arguments.quick else 5)
                print('%6d %6d %10d  %-9s  %7.2f  %10.2f  %12.1f' % (
                    points * seeds, points, conditions, form, seconds, size / 1e6, memory / 1024))


if __name__ == '__main__':
    main()
