# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL and DataStream jobs: their generated input and the rows that they must produce."""
from __future__ import annotations

import collections
import dataclasses
import pathlib
from collections.abc import Iterable

HERE = pathlib.Path(__file__).resolve().parent
STATIONS = [(station, station % 41, station % 7) for station in range(160)]  # id, district, fee
# Files of unequal length, so that subtasks finish at different times. A row is (station, fare).
TRIPS = [[((length + 7 * row) % len(STATIONS), 3 + row % 11) for row in range(length)]
         for length in (40, 150, 70, 190, 100, 55, 125, 85)]
READINGS = [(key, split + 1) for split in range(6) for key in range(50 + 20 * split)]


def sums(rows: Iterable[tuple[int, int]]) -> list[str]:
    totals: collections.Counter[int] = collections.Counter()
    for key, amount in rows:
        totals[key] += amount
    return [f'{key},{total}' for key, total in totals.items()]


@dataclasses.dataclass(frozen=True)
class Job:
    """A program for `flink run`."""

    main: str
    argument: str
    splits: int  # of each source
    expected: list[str]


JOBS = {
    'districts': Job('SqlJob', str(HERE / 'districts.sql'), len(TRIPS),
                     sums((STATIONS[station][1], fare + STATIONS[station][2])
                          for rows in TRIPS for station, fare in rows)),
    'totals': Job('DataStreamJobs', 'totals', len(TRIPS),
                  sums(row for rows in TRIPS for row in rows)),
    'meters': Job('DataStreamJobs', 'meters', 6, sums(READINGS * 2)),
}


def write_csv(path: pathlib.Path, rows: Iterable[tuple[int, ...]]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(''.join(','.join(map(str, row)) + '\n' for row in rows), encoding='utf-8')


def write_input(folder: pathlib.Path) -> None:
    for number, rows in enumerate(TRIPS):
        write_csv(folder / 'trips' / f'{number}.csv', rows)
        write_csv(folder / 'stations' / f'{number}.csv', STATIONS[number::len(TRIPS)])


def check_output(folder: pathlib.Path, expected: list[str]) -> dict[str, int]:
    """Compares the published rows with the expected ones. Hidden files are not yet published."""
    found = collections.Counter(
        row for path in folder.rglob('*') if path.is_file()
        and not any(part.startswith(('.', '_')) for part in path.relative_to(folder).parts)
        for row in path.read_text(encoding='utf-8').splitlines())
    wanted = collections.Counter(expected)
    return {'expected': len(expected), 'missing': (wanted - found).total(),
            'extra': (found - wanted).total()}
