# SPDX-License-Identifier: GPL-3.0-or-later
"""Run by test_python.py with the interpreter that the package was installed for."""
import contextlib
import os
import pathlib
import pickle
import signal
import sqlite3
import sys
import threading
import time

import recoup


def check_run():
    result = recoup.run('tpcds/q72-defaults')
    assert result['job']['state'] == 'FINISHED' and result['job']['lost_work_ns'] > 0
    changed = recoup.run('tpcds/q72-defaults', seed=7,
                         set={'cluster.workers': 10, 'faults': [{'at': '10%', 'kill': 'master'}]},
                         faults=[{'at': '90 s', 'kill': 'worker', 'target': 0}])
    assert changed['seed'] == 7 and len(changed['faults']) == 2, changed['faults']
    # An expectation that is not met is a result.
    missed = recoup.run('tpcds/q72-defaults', set={'expect': {'lost-work': {'at-most': '1 s'}}})
    assert not all(one['ok'] for one in missed['expectations'])


def check_errors():
    for arguments, message in ((['no-such-file'], 'no-such-file'),
                               (['tpcds/q72-defaults', {'clusterr.workers': 1}], 'did you mean')):
        try:
            recoup.run(arguments[0], set=dict(*arguments[1:]))
        except recoup.InvalidInput as error:
            assert message in str(error) and error.code == 2, error
            copy = pickle.loads(pickle.dumps(error))
            assert (type(copy), copy.code, str(copy)) == (type(error), 2, str(error)), copy
        else:
            raise AssertionError('%s was accepted' % arguments)


def check_paths():
    with open('-job.yaml', 'w', encoding='utf-8') as stream:
        stream.write('version: 1\nname: dash\ncluster: {workers: 1, slots: 1}\n'
                     'job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n')
    config = pathlib.Path('a: b.yaml')
    config.write_text('heartbeat.timeout: 20 s\n', encoding='utf-8')
    assert recoup.run('-job.yaml', set={'config-file': config})['scenario'] == 'dash'


def check_sweep():
    database, frame = recoup.sweep('sweeps/flush-interval', jobs=1)
    assert str(database) == 'flush-interval.db'
    with sqlite3.connect(database) as connection:
        runs, = connection.execute('SELECT count(*) FROM run').fetchone()
    assert runs == 200, runs
    # The frame is there exactly where pandas is.
    try:
        import pandas  # noqa: F401
    except ImportError:
        assert frame is None
    else:
        assert len(frame) == runs


def count_open_runs():
    """0 until the sweep has stored its plan."""
    try:
        with contextlib.closing(sqlite3.connect('file:cut.db?mode=ro', uri=True)) as connection:
            return connection.execute(
                "SELECT count(*) FROM plan WHERE state != 'done'").fetchone()[0]
    except sqlite3.OperationalError:
        return 0


def check_interrupt():
    """An interrupted sweep leaves what it has done, and the same call goes on."""
    def interrupt():
        while count_open_runs() == 0:
            time.sleep(0.01)
        os.kill(os.getpid(), signal.SIGINT)
    threading.Thread(target=interrupt, daemon=True).start()
    try:
        recoup.sweep('sweeps/min-pause-flush-storage-etl', 'cut.db', jobs=1)
    except KeyboardInterrupt:
        assert count_open_runs() > 0
    else:
        raise AssertionError('the sweep was not interrupted')


if __name__ == '__main__':
    for check in (check_run, check_errors, check_paths, check_sweep, check_interrupt):
        check()
    print('recoup from', recoup.program(), 'and Python', sys.version.split()[0])
