#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the charts of the example sweeps are current. With RECOUP_UPDATE=1, redraws them."""
import argparse
import os
import pathlib
import re
import subprocess
import sys
import tempfile

UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
parser = argparse.ArgumentParser()
parser.add_argument('--recoup', required=True, type=pathlib.Path)
parser.add_argument('--source', default='.', type=pathlib.Path)
options = parser.parse_args()
docs = options.source.resolve() / 'docs'
by_pause = ['axis', '--axis', 'min-pause']
readme = (docs.parent / 'README.md').read_text(encoding='utf-8')
for name, figure in (('study', by_pause), ('backlog', by_pause), ('orders-grid', ['settings']),
                     ('sales', ['settings'])):
    image = docs / 'images' / f'{name}.svg'
    with tempfile.TemporaryDirectory() as folder:
        sweep = [docs / 'examples' / f'{name}.yaml']
        if name == 'sales':
            scenario = re.search(r'```yaml\n(.*?)```', readme, re.DOTALL)[1]
            pathlib.Path(folder, 'sales.yaml').write_text(scenario, encoding='utf-8')
            sweep = re.search(r'\$ recoup sweep (sales.*)', readme)[1].split()
        for arguments in (['sweep', *sweep, '--db', f'{name}.db'],
                          ['report', f'{name}.db', '--figure', *figure]):
            output = subprocess.run([options.recoup.resolve(), *arguments], cwd=folder, check=True,
                                    stdout=subprocess.PIPE).stdout
    if UPDATES:
        image.write_bytes(output)
    elif image.read_bytes() != output:
        sys.exit(f'{image} is out of date. Run scripts/test --update')
