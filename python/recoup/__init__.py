# SPDX-License-Identifier: GPL-3.0-or-later
"""Python interface to Recoup, a simulator for Apache Flink's batch job recovery.

    import recoup
    result = recoup.run('q72.yaml', set={'cluster.workers': 50})
    database, frame = recoup.sweep('pause.yaml')

A scenario or sweep is a file, or the name of a bundled one, such as 'tpcds/q72-defaults'.
The functions call the program `recoup`. Its manual describes the results.
"""
from __future__ import annotations

import json
import os
import sqlite3
from collections.abc import Iterable, Mapping
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple, Optional, Union

from recoup._program import InvalidInput, RecoupError, call, program

if TYPE_CHECKING:
    import pandas

__all__ = ['InvalidInput', 'RecoupError', 'Sweep', 'frame', 'program', 'run', 'sweep']

File = Union[str, 'os.PathLike[str]']


class Sweep(NamedTuple):
    """The database of a sweep and, if pandas is installed, a data frame of its runs."""

    database: Path
    frame: Optional[pandas.DataFrame]


def _text(value: object) -> str:
    """A value as the program reads it; maps, lists, true and false are JSON, which YAML holds."""
    if isinstance(value, os.PathLike):
        return json.dumps(os.path.abspath(value), ensure_ascii=False)
    return value if isinstance(value, str) else json.dumps(value, default=os.path.abspath)


def _file(path: File) -> str:
    """A path that the program cannot mistake for an option."""
    text = os.fspath(path)
    return './' + text if text.startswith('-') else text


def run(scenario: File, *, set: Optional[Mapping[str, object]] = None,
        faults: Iterable[Mapping[str, object]] = (), seed: Optional[int] = None) -> dict[str, Any]:
    """Runs a scenario and returns its result, as `recoup run --format json` prints it.

    set     changes values by their paths: {'cluster.workers': 50, 'ha.detect': '5 s'}.
            A Path is relative to the working directory, a string to the scenario's folder.
    faults  adds faults: [{'at': '95 s', 'kill': 'master'}]
    seed    replaces the scenario's random seed

    Times are in ns. Unmet expectations and invariant violations are part of the result
    ('expectations', 'findings'). Raises InvalidInput, with the program's message, when the scenario
    or a value is invalid, and RecoupError when it could not be run.
    """
    words = ['run', _file(scenario), '--format', 'json']
    for path, value in (set or {}).items():
        words += ['--set', f'{path}={_text(value)}']
    for fault in faults:
        words += ['--fault', _text(fault)]
    if seed is not None:
        words += ['--seed', str(seed)]
    result: dict[str, Any] = json.loads(call(words))
    return result


def sweep(sweep: File, database: Optional[File] = None, *, jobs: Optional[int] = None,
          where: Optional[str] = None) -> Sweep:
    """Runs a sweep and returns its database and, with pandas, a data frame of its runs.

    database  the SQLite file for the results. The default is the sweep's name with .db, in the
              working directory. Repeat the call to resume an interrupted sweep.
    jobs      the number of processes; one per processor by default
    where     selects points by a condition: 'flush-interval < 10 s'

    Progress goes to standard error. Raises as run() does.
    """
    path = Path(database) if database is not None else Path(Path(sweep).stem + '.db')
    words = ['sweep', _file(sweep), '--db', _file(path)]
    if jobs is not None:
        words += ['-j', str(jobs)]
    if where is not None:
        words += ['--where', where]
    call(words, progress=True)
    try:
        return Sweep(path, frame(path))
    except ImportError:
        return Sweep(path, None)


def frame(database: File) -> pandas.DataFrame:
    """The runs of a database, one a row, with the values of the sweep's axes. Needs pandas."""
    import pandas

    with closing(sqlite3.connect(Path(database).resolve().as_uri() + '?mode=ro', uri=True)) as file:
        return pandas.read_sql_query('SELECT * FROM v_run ORDER BY sweep, point_id, replication',
                                     file)
