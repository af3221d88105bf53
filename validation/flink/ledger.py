# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps observations append-only: ledger.txt has a checksum of each stored run and prediction."""
import hashlib
import json
import pathlib

from blind import read_records


def entries(home: pathlib.Path) -> list[str]:
    """File, number and checksum of each record. `forced` is an input of Recoup, and may change."""
    files = {path: json.loads(path.read_text(encoding='utf-8'))['runs']
             for pattern in ('observations/*/*.json', 'large/*.json', 'hdfs-closes.json')
             for path in home.glob(pattern)}
    files |= {path: read_records(path)
              for folder in ('blind/*', 'controls/*', 'example', 'races', 'remote', 'working')
              for path in home.glob(f'{folder}/*.jsonl')}
    found = []
    for path, records in sorted(files.items()):
        for number, record in enumerate(records, 1):
            record.pop('forced', None)
            digest = hashlib.sha256(json.dumps(record, sort_keys=True).encode()).hexdigest()
            found.append(f'{path.relative_to(home)} {number} {digest[:16]}')
    return found


def check(home: pathlib.Path, update: bool = False) -> list[str]:
    """Returns the errors. An update adds new records and never accepts a changed one."""
    path = home / 'ledger.txt'
    listed, stored = path.read_text(encoding='utf-8').splitlines(), entries(home)
    lost = [f'{entry}: this record was changed or removed; restore it'
            for entry in listed if entry not in stored]
    new = [entry for entry in stored if entry not in listed]
    if lost or not update:
        return lost or [f'{entry}: not in {path.name}; run scripts/test --update'
                        for entry in new]
    with path.open('a', encoding='utf-8') as stream:
        stream.writelines(f'{entry}\n' for entry in new)
    return []
