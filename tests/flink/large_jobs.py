#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Recoup with the stored runs of large jobs on real Flink. It starts no cluster.

    large_jobs.py --recoup BINARY

Fails if a prediction misses its tolerance and large-differences.json gives no cause, if a stored
run was changed, or if large.md is outdated. RECOUP_UPDATE=1 writes the page and registers new runs.
"""
import argparse
import json
import os
import pathlib
import sys

UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
HOME = pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'
sys.path.insert(0, str(HOME))

import hdfs_closes  # noqa: E402 - found through the line above
import large  # noqa: E402
import ledger  # noqa: E402
import page  # noqa: E402
import replay  # noqa: E402

KNOWN = HOME / 'large-differences.json'
PAGE = HOME / 'large.md'


def closes() -> str:
    runs = json.loads(hdfs_closes.RUNS.read_text(encoding='utf-8'))['runs']
    return page.table(hdfs_closes.COLUMNS, map(hdfs_closes.summary, runs))


def main() -> int:
    parser = argparse.ArgumentParser(description='Compare Recoup with large jobs on real Flink.')
    parser.add_argument('--recoup', type=pathlib.Path, required=True)
    arguments = parser.parse_args()
    current, fitted, confirmed = [], [], []
    for scenario in sorted(large.HOME.glob('*.yaml')):
        predicted = large.predict(arguments.recoup, scenario)
        for name, run in large.stored_runs(scenario).items():
            current.append(large.Comparison(name, large.observed(run), predicted))
            if 'predicted' in run:
                confirmed.append(large.Comparison(name, large.observed(run), run['predicted']))
            else:
                fitted.append(current[-1])
    known = replay.read_known(KNOWN)
    found = replay.complaints({(one.name, quantity): values for one in current
                               for quantity, values in one.misses.items()}, known, KNOWN)
    found += ledger.check(HOME, UPDATES)
    causes = page.table('Run | Cause', [
        (', '.join(sorted({name for name, _ in one.differs})), one.reason) for one in known])
    held = PAGE.read_text(encoding='utf-8')
    text = page.fill(held, fitted=large.table(fitted), confirmed=large.table(confirmed),
                     causes=causes, closes=closes())
    if UPDATES:
        PAGE.write_text(text, encoding='utf-8')
    elif text != held:
        found.append(f'{PAGE.name}: is outdated; run scripts/test --update')
    for line in found:
        print(line, file=sys.stderr)
    print(f'{len(current)} runs, {len(found)} complaints')
    return 1 if found or not current else 0


if __name__ == '__main__':
    sys.exit(main())
