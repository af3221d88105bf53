#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Python package in an empty environment, with and without something like pandas."""
import sys
from pathlib import Path

from support import FULL, follow_manual, main, run

# As little of pandas as the module uses: a frame is a list of rows.
PANDAS = 'def read_sql_query(query, connection):\n    return connection.execute(query).fetchall()\n'


def test(build, folder):
    environment = folder / 'environment'
    run([sys.executable, '-m', 'venv', environment])
    run([environment / 'bin' / 'pip', 'install', '--no-index', '--no-deps', '--quiet',
         build.package('*.whl')])
    run([environment / 'bin' / 'recoup', 'run', 'tpcds/q72-defaults'])
    run([environment / 'bin' / 'recoup', 'examples', folder / 'examples'])
    follow_manual(build, environment / 'bin' / 'recoup', 'docs/getting-started.md')
    if FULL:
        follow_manual(build, environment / 'bin' / 'recoup', 'docs/tutorial.md')
    pandas = folder / 'pandas'
    pandas.mkdir()
    (pandas / 'pandas.py').write_text(PANDAS)
    for name, extra in (('bare', {}), ('framed', {'PYTHONPATH': str(pandas)})):
        work = folder / name
        work.mkdir()
        said = run([environment / 'bin' / 'python', Path(__file__).with_name('python_module.py')],
                   cwd=work, extra=extra)
    return said.strip()


if __name__ == '__main__':
    main(test)
