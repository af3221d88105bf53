# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs that a campaign crashes, in the form that Submitter.java takes."""
import dataclasses
import importlib
import pathlib
import re
import sys

import install

UNDER_TEST = '-- under test\n'
NUMBERS = ("CREATE TABLE numbers (n BIGINT) WITH ('connector' = 'filesystem', 'format' = 'csv', "
           "'path' = '${folder}/../input');")
PAIRS = 'SELECT n, COUNT(*) FROM numbers GROUP BY n'
CATALOGS = {'paimon': "'type' = 'paimon'",
            'iceberg': "'type' = 'iceberg', 'catalog-type' = 'hadoop'"}
RUNTIME_FILTER = f"""{NUMBERS}
CREATE TABLE few WITH ('path' = '${{folder}}/../input/0') LIKE numbers;
SET 'table.optimizer.join.broadcast-threshold' = '-1';
SET 'table.optimizer.runtime-filter.enabled' = 'true';
SET 'table.optimizer.runtime-filter.min-probe-data-size' = '10 kb';
SET 'table.optimizer.runtime-filter.max-build-data-size' = '9 kb';
SET 'table.optimizer.runtime-filter.min-filter-ratio' = '0';
{UNDER_TEST}SELECT a.n FROM numbers a JOIN few b ON a.n = b.n"""
SINK_V2 = f"""{NUMBERS}
CREATE TABLE files (n BIGINT) WITH ('connector' = 'file-sink', 'path' = '${{folder}}/output');
{UNDER_TEST}INSERT INTO files SELECT DISTINCT n FROM numbers"""


@dataclasses.dataclass(frozen=True)
class Program:
    name: str
    feature: str  # its row in the published table
    text: str
    pause: str = '0 s'  # the snapshot pause; 0 s recovers the most subtasks
    operator: str = ''  # that the plan must contain; each vertex of such a program gets a crash


def lake(catalog: str, mode: str, setting: str = '') -> str:
    """Writes to a table that already has a row, and then reads the table."""
    return f"""{NUMBERS}{setting}
CREATE CATALOG lake WITH ({CATALOGS[catalog]}, 'warehouse' = '${{folder}}/lake');
CREATE DATABASE lake.db;
CREATE TABLE lake.db.pairs (n BIGINT, times BIGINT);
INSERT INTO lake.db.pairs VALUES (-1, 1);
{UNDER_TEST}INSERT {mode} lake.db.pairs {PAIRS};
SELECT * FROM lake.db.pairs"""


FEATURE_ROWS = (
    ('paimon-append', 'Paimon, `INSERT INTO`', lake('paimon', 'INTO'), 'Global Committer'),
    ('paimon-overwrite', 'Paimon, `INSERT OVERWRITE`', lake('paimon', 'OVERWRITE'),
     'Global Committer'),
    ('iceberg-append', 'Iceberg, `INSERT INTO`', lake('iceberg', 'INTO'), 'IcebergFilesCommitter'),
    ('iceberg-overwrite', 'Iceberg, `INSERT OVERWRITE`', lake('iceberg', 'OVERWRITE'),
     'IcebergFilesCommitter'),
    ('iceberg-v2', "Iceberg's Sink V2, `INSERT INTO`",
     lake('iceberg', 'INTO', setting="SET 'table.exec.iceberg.use-v2-sink' = 'true';"),
     'pre-commit'),
    ('compaction', 'FileSink with compaction', 'compaction', 'CompactorOperator'),
    ('sql-sink-v2', 'SQL with a committing Sink V2', SINK_V2, 'Committer'),
    ('runtime-filter', 'Runtime filter', RUNTIME_FILTER, 'GlobalRuntimeFilterBuilder'),
    ('cache-write', 'A job that caches a result', 'cache-write', 'CacheWrite'),
    ('cache-read', 'A job that reads a cached result', 'cache-read', 'CacheRead'),
    ('collect', 'Results collected by a client', 'collect', 'collect sink'))
FEATURES = {name: Program(name, feature, text, operator=operator)
            for name, feature, text, operator in FEATURE_ROWS}


def write_numbers(folder: pathlib.Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for split in range(8):
        (folder / str(split)).write_text(''.join(f'{n}\n' for n in range(split, 2000, 8)))


def generated(seed: int) -> Program:
    return Program(f'g{seed}', 'Generated DataStream jobs', str(seed),
                   '3 min' if seed % 3 else '0 s')


def write_tpcds(folder: pathlib.Path) -> None:
    """Writes the data, a definition of each table, and the queries."""
    packages = install.duckdb()
    sys.path.append(str(packages))
    database = importlib.import_module('duckdb').connect(
        config={'autoinstall_known_extensions': False})
    database.load_extension(str(next(packages.rglob('tpcds.duckdb_extension'))))
    database.execute('CALL dsdgen(sf = 0.02)')
    folder.mkdir()
    for (table,) in database.execute('SHOW TABLES').fetchall():
        (folder / table).mkdir()
        for split in range(3):
            database.execute(f'COPY (SELECT * FROM {table} WHERE rowid % 3 = {split}) '
                             f"TO '{folder / table}/{split}' (FORMAT csv, HEADER false)")
        columns = ', '.join(f'{name} {"STRING" if kind == "VARCHAR" else kind}'
                            for name, kind, *_ in database.execute(f'DESCRIBE {table}').fetchall())
        (folder / f'{table}.ddl').write_text(
            f"CREATE TABLE {table} ({columns}) WITH ('connector' = 'filesystem', "
            f"'path' = '{folder / table}', 'format' = 'csv', 'csv.null-literal' = '');")
    for number, query in database.execute('SELECT * FROM tpcds_queries()').fetchall():
        (folder / f'{number}.sql').write_text(query.replace('"', '`'))


def tpcds(number: int) -> Program:
    folder = install.once(install.BUILD / 'tpcds', write_tpcds)
    query = (folder / f'{number}.sql').read_text()
    words = set(re.findall(r'\w+', query.lower()))
    tables = ''.join(path.read_text() for path in folder.glob('*.ddl') if path.stem in words)
    return Program(f'q{number}', 'TPC-DS queries', tables + UNDER_TEST + query, '3 min')
