#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""test_kills.py --recoup PROGRAM [--kills N] [--seed N]: a sweep whose processes are killed at
random moments, its first process or a worker, and gone on with each time.

What a reader has seen in the database before a kill stands there after it, unchanged; and in the
end the content is that of a sweep that nobody disturbed. A signal to the whole process group leaves
no crashed runs. Exit 0, or 1 with what was lost.
"""
import argparse
import os
import random
import re
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time

SCENARIO = """version: 1
name: slow
about: Runs that take a while.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - {name: work, parallelism: %d, duration: 1 s}
cluster: {workers: 1, slots: 1, deploy: 0 s}
ha: none
storage: ideal
network: {latency: 0 s}
"""
SWEEP = """version: 1
name: slow
scenario: slow.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, values: [100 ms, 1 s, 2 s]}
replications: %d
"""


def rows(path):
    """Every run that a reader sees, with its result; none while there is no file or table yet.

    It may write: a kill in the middle of a commit is undone by whoever opens the file next.
    """
    if not os.path.exists(path):
        return {}
    connection = sqlite3.connect('file:%s?mode=rw' % path, timeout=60, uri=True)
    try:
        return dict(connection.execute('SELECT run_key, fingerprint FROM run'))
    except sqlite3.OperationalError as error:
        if 'no such table' not in str(error):
            raise
        return {}
    finally:
        connection.close()


def children(process):
    with open('/proc/%d/task/%d/children' % (process, process), encoding='ascii') as stream:
        return [int(word) for word in stream.read().split()]


def disturb(sweep, database, draw):
    """Kills the sweep or one of its workers. Returns what was seen before, and whether it ran."""
    until = time.monotonic() + draw.expovariate(4)
    while time.monotonic() < until and sweep.poll() is None:
        time.sleep(0.005)
    seen = rows(database)
    try:
        workers = children(sweep.pid)
        victim = draw.choice(workers) if workers and draw.random() < 0.4 else sweep.pid
        os.kill(victim, signal.SIGKILL)
    except (OSError, ValueError):
        return seen, False  # it has ended by itself
    return seen, True


def signal_group(command, folder, number):
    """Signals all processes of a command while a worker is busy. Returns what it printed."""
    with subprocess.Popen(command, cwd=folder, start_new_session=True, text=True,
                          preexec_fn=lambda: signal.signal(number, signal.SIG_DFL),
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        while process.poll() is None and not any(map(has_computed, children(process.pid))):
            time.sleep(0.002)
        if process.returncode is None:
            os.killpg(process.pid, number)
        return process.communicate()[0]


def has_computed(process):
    """Whether a process has used two clock ticks of CPU time."""
    try:
        with open('/proc/%d/stat' % process, encoding='ascii') as stream:
            return int(stream.read().rsplit(')', 1)[1].split()[11]) >= 2
    except OSError:
        return False


def check_group_signals(advise, sweep, folder, is_whole):
    """Exits if a signal to all processes is reported as a crash, or harms the resumed sweep."""
    for number in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        database = number.name + '.db'
        for command in advise, sweep(database):
            said = signal_group(command, folder, number)
            if re.search(r'crashed|signal \d', said):
                sys.exit('%s to %s: %s' % (number.name, command[1], said))
        subprocess.run(sweep(database), cwd=folder, check=True, stdout=subprocess.DEVNULL)
        if not is_whole(database):
            sys.exit('after %s the content differs' % number.name)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=os.path.abspath)
    parser.add_argument('--kills', type=int, default=100)
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--tasks', type=int, default=4000, help='of a run')
    options = parser.parse_args()
    draw = random.Random(options.seed)
    # A sanitizer looks for leaks in a process of its own, and waits for ever if that is killed.
    disturbed = {**os.environ, 'ASAN_OPTIONS': 'detect_leaks=0'}
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (('slow.yaml', SCENARIO % options.tasks), ('sweep.yaml', SWEEP % 60)):
            with open(os.path.join(folder, name), 'w', encoding='utf-8') as stream:
                stream.write(text)

        def sweep(database, *more):
            return [options.recoup, 'sweep', 'sweep.yaml', '--db', database, '-j', '2', *more]

        def digest(database):
            return subprocess.run([options.recoup, 'sweep', '--hash', database], cwd=folder,
                                  check=True, stdout=subprocess.PIPE).stdout

        subprocess.run(sweep('whole.db'), cwd=folder, check=True, stdout=subprocess.DEVNULL,
                       stderr=subprocess.DEVNULL)
        whole, kills, sweeps = digest('whole.db'), 0, 0
        advise = [options.recoup, 'advise', 'slow.yaml', '--runs', '1000', '-j', '2']
        check_group_signals(advise, sweep, folder, lambda database: digest(database) == whole)
        while kills < options.kills:
            sweeps += 1
            database = os.path.join(folder, '%d.db' % sweeps)
            ended = False
            while not ended:
                process = subprocess.Popen(sweep(database, '--retry', 'crashed'), cwd=folder,
                                           env=disturbed, stdout=subprocess.DEVNULL,
                                           stderr=subprocess.DEVNULL)
                seen, killed = {}, False
                if kills < options.kills:
                    seen, killed = disturb(process, database, draw)
                kills += killed
                ended = process.wait() == 0
                lost = seen.items() - rows(database).items()
                if lost:
                    print('after %d kills %d runs are lost or changed' % (kills, len(lost)))
                    return 1
            if digest(database) != whole:
                print('after %d kills the content differs: %s' % (kills, database))
                return 1
    print('%d kills in %d sweeps lost nothing' % (kills, sweeps))
    return 0


if __name__ == '__main__':
    sys.exit(main())
