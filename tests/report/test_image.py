#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the charts of the example sweeps are current. With --update, redraws them."""
import argparse
import pathlib
import subprocess
import sys
import tempfile

parser = argparse.ArgumentParser()
parser.add_argument('--recoup', required=True, type=pathlib.Path)
parser.add_argument('--source', default='.', type=pathlib.Path)
parser.add_argument('--update', action='store_true')
options = parser.parse_args()
docs = options.source.resolve() / 'docs'
by_pause = ['axis', '--axis', 'min-pause']
for name, figure in ('study', by_pause), ('backlog', by_pause), ('orders-grid', ['settings']):
    image = docs / 'images' / f'{name}.svg'
    with tempfile.TemporaryDirectory() as folder:
        for arguments in (['sweep', docs / 'examples' / f'{name}.yaml', '--db', f'{name}.db'],
                          ['report', f'{name}.db', '--figure', *figure]):
            output = subprocess.run([options.recoup.resolve(), *arguments], cwd=folder, check=True,
                                    stdout=subprocess.PIPE).stdout
    if options.update:
        image.write_bytes(output)
    elif image.read_bytes() != output:
        sys.exit(f'{image} is out of date. Run {" ".join(sys.argv)} --update')
