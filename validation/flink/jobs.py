# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL and DataStream jobs: their generated input and the rows that they must produce.

A job of size 1 takes a little over a minute.
"""
from __future__ import annotations

import collections
import dataclasses
import pathlib
from collections.abc import Callable, Iterable

HERE = pathlib.Path(__file__).resolve().parent
DIRECTORS, STUDIOS, COUNTRIES = 1500, 1100, 700  # as in RatingsJob.java
PORTS, COASTS = 1900, 700
Rows = list[tuple[int, ...]]
Data = tuple[dict[str, Rows], list[str]]  # the input tables by name, and the expected output


def sums(rows: Iterable[tuple[int, int]]) -> list[str]:
    totals: collections.Counter[int] = collections.Counter()
    for key, amount in rows:
        totals[key] += amount
    return [f'{key},{total}' for key, total in totals.items()]


def amounts(keys: float) -> Rows:
    """Four rows of key and amount for each key."""
    count = max(64, round(keys))
    return [(row % count, 10 + row * 37 % 89) for row in range(4 * count)]


def invoices(size: float) -> Data:
    orders = amounts(1000 * size)
    customers: Rows = [(one, one // 3, one % 7) for one in sorted({row[0] for row in orders})]
    return {'orders': orders, 'customers': customers}, sums(
        [(customers[customer][1], amount) for customer, amount in orders]
        + [(region, -discount) for _, region, discount in customers])


def freight(size: float) -> Data:
    parcels = amounts(4000 * size)
    ships: Rows = [(one, one * 7 % PORTS, 1 + one % 9)
                   for one in sorted({row[0] for row in parcels})]
    return {'parcels': parcels, 'ships': ships}, sums(
        (ships[ship][1] % COASTS, weight * ships[ship][2]) for ship, weight in parcels)


def ratings(size: float) -> Data:
    rows = amounts(4500 * size)
    return {'ratings': rows}, sums((film % groups % COUNTRIES, stars) for film, stars in rows
                                   for groups in (DIRECTORS, STUDIOS))


@dataclasses.dataclass(frozen=True)
class Job:
    """A program for `flink run`, and the TaskManagers that it gets."""

    main: str
    argument: str
    data: Callable[[float], Data]
    splits: int  # files of each table
    workers: int
    about: str


JOBS = {
    'invoices': Job('SqlJob', str(HERE / 'invoices.sql'), invoices, 16, 2,
                    'SQL: two file scans, a join, two aggregations and a filesystem sink'),
    'freight': Job('SqlJob', str(HERE / 'freight.sql'), freight, 250, 4,
                   'SQL with adaptive parallelism: two file scans, a join and three aggregations'),
    'ratings': Job('RatingsJob', 'ratings', ratings, 500, 4,
                   'DataStream with fixed parallelism: FileSource, four keyed sums and FileSink'),
}


def write_input(folder: pathlib.Path, tables: dict[str, Rows], splits: int) -> None:
    for name, rows in tables.items():
        (folder / name).mkdir(parents=True)
        for split in range(splits):
            part = rows[len(rows) * split // splits:len(rows) * (split + 1) // splits]
            (folder / name / f'{split}.csv').write_text(
                ''.join(','.join(map(str, row)) + '\n' for row in part), encoding='utf-8')


def check_output(folder: pathlib.Path, expected: list[str]) -> dict[str, int]:
    """Compares the published rows with the expected ones. Hidden files are not yet published."""
    found = collections.Counter(
        row for path in folder.rglob('*') if path.is_file()
        and not any(part.startswith(('.', '_')) for part in path.relative_to(folder).parts)
        for row in path.read_text(encoding='utf-8').splitlines())
    wanted = collections.Counter(expected)
    return {'expected': len(expected), 'missing': (wanted - found).total(),
            'extra': (found - wanted).total()}
