# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL and DataStream jobs: their generated input and the rows that they must produce.

A job of size 1 takes a little over a minute on two cores with four slots.
"""
from __future__ import annotations

import collections
import dataclasses
import functools
import pathlib
from collections.abc import Callable, Iterable

HERE = pathlib.Path(__file__).resolve().parent
SPLITS = 16  # files of each table
# As in DataStreamJobs.java.
USERS_PER_TEAM, EXPONENT, BUCKETS = 3, 700_000, 101
FIRST, CANDIDATES = 2 * 10 ** 12 + 1, 365_000
WITNESSES = (2, 3, 5, 7, 11)  # they make the Miller-Rabin test exact below 2.1e12
Rows = list[tuple[int, ...]]
Data = tuple[dict[str, Rows], list[str]]  # the input tables by name, and the expected output


def sums(rows: Iterable[tuple[int, int]]) -> list[str]:
    totals: collections.Counter[int] = collections.Counter()
    for key, amount in rows:
        totals[key] += amount
    return [f'{key},{total}' for key, total in totals.items()]


def amounts(size: float) -> Rows:
    """Four rows of key and amount for each key."""
    keys = max(SPLITS, round(1000 * size))
    return [(row % keys, 10 + row * 37 % 89) for row in range(4 * keys)]


def invoices(size: float) -> Data:
    orders = amounts(size)
    customers: Rows = [(one, one // 3, one % 7) for one in sorted({row[0] for row in orders})]
    return {'orders': orders, 'customers': customers}, sums(
        [(customers[customer][1], amount) for customer, amount in orders]
        + [(region, -discount) for _, region, discount in customers])


def visits(size: float) -> Data:
    rows = amounts(size)
    return {'visits': rows}, sums((user // USERS_PER_TEAM, seconds) for user, seconds in rows)


def is_prime(number: int) -> bool:
    """The Miller-Rabin test of a large odd number. The job uses trial division instead."""
    twos = ((number - 1) & (1 - number)).bit_length() - 1
    odd = (number - 1) >> twos
    return all(pow(base, odd, number) == 1
               or any(pow(base, odd << step, number) == number - 1 for step in range(twos))
               for base in WITNESSES)


@functools.cache
def primes(size: float) -> Data:
    numbers = [FIRST + 2 * row for row in range(max(SPLITS, round(CANDIDATES * size)))]
    return {'numbers': [(number,) for number in numbers]}, sums(
        (number % BUCKETS, pow(3, EXPONENT, number)) for number in numbers if is_prime(number))


@dataclasses.dataclass(frozen=True)
class Job:
    """A program for `flink run`."""

    main: str
    argument: str
    data: Callable[[float], Data]
    about: str


JOBS = {
    'invoices': Job('SqlJob', str(HERE / 'invoices.sql'), invoices,
                    'SQL: two file scans, a join, two aggregations and a filesystem sink'),
    'visits': Job('DataStreamJobs', 'visits', visits,
                  'DataStream: FileSource, two keyed sums and FileSink'),
    'primes': Job('DataStreamJobs', 'primes', primes,
                  'DataStream that computes on all cores: a prime search, powers and FileSink'),
}


def write_input(folder: pathlib.Path, tables: dict[str, Rows]) -> None:
    for name, rows in tables.items():
        (folder / name).mkdir(parents=True)
        for split in range(SPLITS):
            part = rows[len(rows) * split // SPLITS:len(rows) * (split + 1) // SPLITS]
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
