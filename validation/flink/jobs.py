# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL and DataStream jobs: their generated input and the rows that they must produce.

At size 1, `tolls` and `sensors` take a little over ten minutes.
"""
import collections
import dataclasses
import pathlib
from collections.abc import Callable, Iterable

import tpch

HERE = pathlib.Path(__file__).resolve().parent
SITES, REGIONS = 2400, 1200  # as in SensorsJob.java
DISTRICTS = 1200  # as in tolls.sql
Rows = list[tuple[int, ...]]
Data = tuple[dict[str, Rows], list[str]]  # the input tables by name, and the expected output
# Writes the input of a size to a folder, in so many files per table. Returns the expected output.
Writer = Callable[[pathlib.Path, float, int], list[str]]


def sums(rows: Iterable[tuple[int, int]]) -> list[str]:
    totals: collections.Counter[int] = collections.Counter()
    for key, amount in rows:
        totals[key] += amount
    return [f'{key},{total}' for key, total in totals.items()]


def amounts(keys: float) -> Rows:
    """Four rows of key and amount for each key."""
    count = max(24, round(keys))
    return [(row % count, 10 + row * 37 % 89) for row in range(4 * count)]


def invoices(size: float) -> Data:
    orders = amounts(1000 * size)
    customers: Rows = [(one, one // 3, one % 7) for one in sorted({row[0] for row in orders})]
    return {'orders': orders, 'customers': customers}, sums(
        [(customers[customer][1], amount) for customer, amount in orders]
        + [(region, -discount) for _, region, discount in customers])


def tolls(size: float) -> Data:
    passages = amounts(6300 * size)
    vehicles: Rows = [(one, one // 2, 2 + one % 4) for one in sorted({row[0] for row in passages})]
    return {'passages': passages, 'vehicles': vehicles}, sums(
        (vehicles[one][1] % DISTRICTS, fee * vehicles[one][2]) for one, fee in passages)


def sensors(size: float) -> Data:
    rows = amounts(6300 * size)
    return {'readings': rows}, sums((sensor % SITES % REGIONS, value) for sensor, value in rows)


def numbers(size: float) -> Data:
    """Distinct rows in two tables, all of which must reach the output."""
    rows: Rows = [(row, row * 37 % 89) for row in range(max(24, round(400 * size)))]
    half = len(rows) // 2
    return {'old': rows[:half], 'recent': rows[half:]}, [f'{key},{value}' for key, value in rows]


def from_rows(data: Callable[[float], Data]) -> Writer:
    def write(folder: pathlib.Path, size: float, splits: int) -> list[str]:
        tables, expected = data(size)
        for name, rows in tables.items():
            (folder / name).mkdir(parents=True)
            for split in range(splits):
                part = rows[len(rows) * split // splits:len(rows) * (split + 1) // splits]
                (folder / name / f'{split}.csv').write_text(
                    ''.join(','.join(map(str, row)) + '\n' for row in part), encoding='utf-8')
        return expected

    return write


@dataclasses.dataclass(frozen=True)
class Job:
    """A program for `flink run`, and the TaskManagers that it gets."""

    main: str
    argument: str
    write_input: Writer
    table: str  # the largest
    splits: int  # files of each table
    workers: int
    about: str
    computes: bool = False  # it needs all processors; the other jobs mostly sleep


JOBS = {
    'invoices': Job('SqlJob', str(HERE / 'invoices.sql'), from_rows(invoices), 'orders', 16, 2,
                    'SQL: two file scans, a join, two aggregations and a filesystem sink'),
    'tolls': Job('SqlJob', str(HERE / 'tolls.sql'), from_rows(tolls), 'passages', 300, 4,
                 'SQL with adaptive parallelism: two file scans, a join and two aggregations'),
    'sensors': Job('SensorsJob', 'sensors', from_rows(sensors), 'readings', 500, 4,
                   'DataStream with fixed parallelism: FileSource, a rebalanced map, three keyed '
                   'sums and FileSink'),
    'shipping': Job('SqlJob', str(HERE / 'shipping.sql'), tpch.write, 'lineitem', 32, 2,
                    'SQL that computes on TPC-H data: three file scans, two joins and two '
                    'aggregations', computes=True),
}
# The start of a cluster takes most of a short run's CPU time, so these have fewer TaskManagers.
JOBS |= {f'small-{name}': dataclasses.replace(JOBS[name], splits=90, workers=2)
         for name in ('sensors', 'tolls')}
JOBS |= {name: Job('RowsJob', name, from_rows(numbers), 'old', 5, 1, about) for name, about in (
    ('copy', 'FileSource, a map and FileSink'),
    ('distinct', 'FileSource, a keyed reduction and FileSink'),
    ('merge', 'The union of two FileSources, two maps in separate vertices, and FileSink'),
    ('hybrid', 'HybridSource, a map and FileSink'),
    ('output-format', 'FileSource, a map and a FileOutputFormat that overwrites on HDFS'))}
JOBS['overwrite'] = Job('SqlJob', str(HERE / 'overwrite.sql'), from_rows(numbers), 'old', 5, 1,
                        'SQL: INSERT OVERWRITE into 40 partitions of a filesystem table')
JOBS['pruning'] = Job('SqlJob', str(HERE / 'pruning.sql'), from_rows(numbers), 'old', 5, 1,
                      'SQL: a Paimon scan with dynamic partition pruning')


def read_rows(folder: pathlib.Path) -> collections.Counter[str]:
    """The published rows. Hidden files are not yet published."""
    return collections.Counter(
        row for path in folder.rglob('*') if path.is_file()
        and not any(part.startswith(('.', '_')) for part in path.relative_to(folder).parts)
        for row in path.read_text(encoding='utf-8').splitlines())


def check_output(folder: pathlib.Path, expected: list[str]) -> dict[str, int]:
    found, wanted = read_rows(folder), collections.Counter(expected)
    return {'expected': len(expected), 'missing': (wanted - found).total(),
            'extra': (found - wanted).total()}
