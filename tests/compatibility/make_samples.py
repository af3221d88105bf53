#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the samples of a release: what its program stored, and what it said of that.

    make_samples.py --recoup PROGRAM --job JOB FOLDER

FOLDER holds the scenarios and sweep files. It gets finished.db.gz, killed.db.gz with its
write-ahead log killed.db-wal.gz, baselines, finished.csv, and facts.json with the hashes that this
program gives. Samples of a release are made once, with the program as it was released.
If FOLDER has guarded.yaml, that scenario gets a statistical baseline. If it has tuned.yaml, the
default sweep of that job becomes tuned.db.xz, and its sweep file tuned-sweep.yaml. The sweep files
of SWEEPS are stored as NAME.db.xz, and a sweep of committer-job.yaml with `--vary` as
committer.db.xz. Those of ADVISED also have their advice. from-inputs.tar.xz has the databases and
baselines of the files in inputs/, and examples.tar.xz what `recoup examples` writes.

FOLDER also gets fleet.db.gz from `advise --jobs`, and logs/ with the event logs and recordings of
JOB, which is tests/recovery/host/release/job.c linked against the released library.
"""
import argparse
import gzip
import json
import lzma
import os
import re
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time

DONE_BEFORE_THE_KILL = 12
TUNED_RUNS = '10'
COMMITTER_RUNS = '40'
CELL_RUNS_KEPT = 8
SWEEPS = ('options', 'conditions', 'instant', 'filesink', 'harmful', 'withheld', 'no-gain',
          'omitted-axis', 'open-issue', 'cluster-sizes')
ADVISED = ('tuned', 'committer')
FROM_INPUTS = {
    **{f'{name}.db': f'sweep {name}.yaml --exit-zero --db {name}.db'
       for name in ('profiles', 'mixed', 'timeouts', 'until')},
    'shard.db': 'sweep mixed.yaml --shard 1/2 --db shard.db',
    'varied.db': 'sweep job.yaml --vary min-pause=0s,1min --runs 8 --exit-zero --db varied.db',
    'runs.db': 'run job.yaml --runs 8 --db runs.db',
    'baselines/job.yaml': 'bless job.yaml --seed 1 --why First.'}


def runs_in(path: str) -> int:
    """How many runs the database holds; 0 where it is not ready yet."""
    try:
        with sqlite3.connect('file:%s?mode=ro' % path, uri=True) as connection:
            count: int = connection.execute('SELECT count(*) FROM run').fetchone()[0]
            return count
    except sqlite3.OperationalError:
        return 0


def make_killed(recoup: str, source: str, folder: str) -> None:
    """A sweep whose process was killed in the middle; the log that it left is copied, too."""
    path = os.path.join(folder, 'killed.db')
    sweep = subprocess.Popen([recoup, 'sweep', 'slow-sweep.yaml', '--db', path, '-j', '1'],
                             cwd=source, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    while runs_in(path) < DONE_BEFORE_THE_KILL and sweep.poll() is None:
        time.sleep(0.01)
    sweep.send_signal(signal.SIGKILL)
    sweep.wait()


def pack(folder: str, name: str, into: str) -> None:
    """NAME of one folder as NAME.gz of another, the same bytes each time."""
    with open(os.path.join(folder, name), 'rb') as stream:
        data = stream.read()
    with open(os.path.join(into, name + '.gz'), 'wb') as stream:
        stream.write(gzip.compress(data, 9, mtime=0))


def make_logs(job: str, folder: str) -> None:
    """Writes an event log per profile with two masters, and records the second master."""
    os.makedirs(folder, exist_ok=True)
    for profile in ('flink', 'hardened'):
        for arguments in (['1', '4'], ['2', '3', profile + '.recording']):
            subprocess.run([job, profile, profile, *arguments], cwd=folder, check=True,
                           stdout=subprocess.DEVNULL)


def make_sweep(recoup: str, source: str, folder: str, name: str, *arguments: str) -> None:
    """A sweep as NAME.db.xz."""
    path = os.path.join(folder, name + '.db')
    subprocess.run([recoup, 'sweep', *arguments, '--exit-zero', '--db', path], cwd=source,
                   check=True, stdout=subprocess.DEVNULL)
    if name in ADVISED:
        subprocess.run([recoup, 'advise', *arguments, '--db', path], cwd=source, check=True,
                       stdout=subprocess.DEVNULL)
    # With gzip, all runs of the advice or no VACUUM, it would exceed the repository's size limit.
    connection = sqlite3.connect(path, isolation_level=None)
    connection.execute('DELETE FROM cell_run WHERE replication >= ?', (CELL_RUNS_KEPT,))
    connection.execute('VACUUM')
    connection.close()
    with open(path, 'rb') as database, open(os.path.join(source, name + '.db.xz'), 'wb') as stream:
        stream.write(lzma.compress(database.read(), preset=9 | lzma.PRESET_EXTREME))


def make_tuned(recoup: str, source: str, folder: str) -> None:
    """The default sweep of a job, and its sweep file."""
    arguments = ['tuned.yaml', '--runs', TUNED_RUNS]
    make_sweep(recoup, source, folder, 'tuned', *arguments)
    printed = subprocess.run([recoup, 'sweep', *arguments, '--print-sweep'], cwd=source,
                             check=True, text=True, stdout=subprocess.PIPE).stdout
    with open(os.path.join(source, 'tuned-sweep.yaml'), 'w', encoding='utf-8') as file:
        file.write('# SPDX-License-Identifier: GPL-3.0-or-later\n')
        file.write(re.sub(r'(?m)^scenario: .*', 'scenario: tuned.yaml', printed))


def make_archives(recoup: str, source: str, folder: str) -> None:
    """The files that the program makes from inputs/, and its examples."""
    inputs, examples = os.path.join(folder, 'inputs'), os.path.join(folder, 'examples')
    shutil.copytree(os.path.join(os.path.dirname(__file__), 'inputs'), inputs)
    for command in *FROM_INPUTS.values(), f'examples {examples}':
        subprocess.run([recoup, *command.split()], cwd=inputs, check=True,
                       stdout=subprocess.DEVNULL)
    for archive, root, names in ('from-inputs', inputs, FROM_INPUTS), ('examples', examples, '.'):
        subprocess.run(['tar', '-cJf', os.path.join(source, archive + '.tar.xz'), '--owner=0',
                        '--group=0', '-C', root, *names], check=True)


def schema_of(path: str) -> int:
    """Returns the schema version of a database."""
    with sqlite3.connect(path) as connection:
        return int(connection.execute('PRAGMA user_version').fetchone()[0])


def main() -> None:
    """Makes all samples of one release."""
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True, type=os.path.abspath)
    parser.add_argument('--job', required=True, type=os.path.abspath)
    parser.add_argument('folder')
    options = parser.parse_args()
    source = options.folder

    def run(*words: str) -> str:
        return subprocess.run([options.recoup, *words], cwd=source, check=True, text=True,
                              stdout=subprocess.PIPE).stdout

    folder = tempfile.mkdtemp()
    finished = os.path.join(folder, 'finished.db')
    whole = os.path.join(folder, 'whole.db')
    run('sweep', 'sweep.yaml', '--db', finished)
    run('run', 'tiny.yaml', '--seed', '7', '--db', finished)
    run('sweep', 'slow-sweep.yaml', '--db', whole)
    make_killed(options.recoup, source, folder)
    make_logs(options.job, os.path.join(source, 'logs'))
    run('advise', '--config', 'config.yaml', '--jobs', 'jobs', '--runs', '4', '--period', '1 day',
        '--rate', 'crash=1', '--db', os.path.join(folder, 'fleet.db'))
    version = run('--version').split()
    facts = {'recoup': version[1], 'model': int(version[version.index('model') + 1]),
             'schema': schema_of(finished),
             'finished': run('sweep', '--hash', finished),
             'killed': run('sweep', '--hash', os.path.join(folder, 'killed.db')),
             'killed, then finished': run('sweep', '--hash', whole),
             'runs before the kill': runs_in(os.path.join(folder, 'killed.db'))}
    for name in ('finished.db', 'killed.db', 'killed.db-wal', 'fleet.db'):
        pack(folder, name, source)
    with open(os.path.join(source, 'finished.csv'), 'w', encoding='utf-8') as stream:
        stream.write(run('report', finished, '--format', 'csv', '--sweep', 'flush'))
    os.makedirs(os.path.join(source, 'baselines'), exist_ok=True)
    run('bless', 'tiny.yaml', '--seed', '1', '--why', 'The first one.')
    if os.path.exists(os.path.join(source, 'guarded.yaml')):
        run('bless', 'guarded.yaml', '--runs', '40', '--why', 'The first one.')
    if os.path.exists(os.path.join(source, 'tuned.yaml')):
        make_tuned(options.recoup, source, folder)
    for name in SWEEPS:
        if os.path.exists(os.path.join(source, name + '.yaml')):
            make_sweep(options.recoup, source, folder, name, name + '.yaml')
    if os.path.exists(os.path.join(source, 'committer-job.yaml')):
        make_sweep(options.recoup, source, folder, 'committer', 'committer-job.yaml',
                   '--vary', 'min-pause=5s,30s', '--runs', COMMITTER_RUNS)
    make_archives(options.recoup, source, folder)
    with open(os.path.join(source, 'facts.json'), 'w', encoding='utf-8') as stream:
        json.dump({key: value.strip() if isinstance(value, str) else value
                   for key, value in facts.items()}, stream, indent=2)
        stream.write('\n')
    shutil.rmtree(folder)


if __name__ == '__main__':
    main()
