# SPDX-License-Identifier: GPL-3.0-or-later
"""The input of shipping.sql, from a TPC-H generator, and the rows that the query must produce."""
import collections
import pathlib
from collections.abc import Iterator

import install

TABLES = ('lineitem', 'orders', 'customer')
SMALLEST_SCALE = 0.01


def rows(folder: pathlib.Path) -> Iterator[list[str]]:
    for path in folder.iterdir():
        with path.open(encoding='utf-8') as stream:
            yield from (line.split('|') for line in stream)


def expected_rows(folder: pathlib.Path) -> list[str]:
    """Evaluates the query without Flink."""
    nations = {row[0]: row[3] for row in rows(folder / 'customer')}
    customers = {row[0]: row[1] for row in rows(folder / 'orders')}
    totals: dict[tuple[str, str], list[int]] = collections.defaultdict(lambda: [0, 0, 0])
    remarks: dict[tuple[str, str], str] = {}
    for row in rows(folder / 'lineitem'):
        customer, mode = customers[row[0]], row[14].replace(' ', '_')
        total = totals[nations[customer], mode]
        total[0] += int(row[5].replace('.', ''))
        total[1] += row[12] > row[11]
        remarks[customer, mode] = max(remarks.get((customer, mode), ''), row[15])
    for (customer, mode), remark in remarks.items():
        totals[nations[customer], mode][2] += len(remark)
    return [','.join(map(str, (*key, *total))) for key, total in totals.items()]


def generate(folder: pathlib.Path, scale: float, splits: int) -> None:
    install.call(str(install.tpch_generator()), 'tbl', '--scale-factor', scale, '--tables',
                 ','.join(TABLES), '--parts', splits, '--output-dir', folder)
    for path in list(folder.glob('*/*.tbl')):
        path.rename(path.with_name(f'{int(path.name.split(".")[1]) - 1}.csv'))
    (folder / 'expected').write_text('\n'.join(expected_rows(folder)), encoding='utf-8')


def write(folder: pathlib.Path, size: float, splits: int) -> list[str]:
    """`size` is the scale factor. All runs share the files, which take 1 GB at size 1."""
    scale = max(size, SMALLEST_SCALE)
    shared = install.once(install.BUILD / f'tpch-{scale:g}-{splits}',
                          lambda target: generate(target, scale, splits))
    folder.parent.mkdir(parents=True, exist_ok=True)
    folder.symlink_to(shared)
    return (shared / 'expected').read_text(encoding='utf-8').splitlines()
