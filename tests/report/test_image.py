#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the trade-off chart in docs/tuning.md is current. With --update, redraws it."""
import argparse
import pathlib
import subprocess
import sys
import tempfile

PAUSES = 'min-pause=0s,10s,30s,1min,3min,10min'

parser = argparse.ArgumentParser()
parser.add_argument('--recoup', required=True, type=pathlib.Path)
parser.add_argument('--source', default='.', type=pathlib.Path)
parser.add_argument('--update', action='store_true')
options = parser.parse_args()
docs = options.source.resolve() / 'docs'
image = docs / 'images' / 'report-tradeoff.svg'
with tempfile.TemporaryDirectory() as folder:
    for arguments in (['sweep', docs / 'examples' / 'my-job.yaml', '--vary', PAUSES,
                       '--config', docs / 'examples' / 'hdfs.yaml', '--db', 'my-job.db'],
                      ['report', 'my-job.db', '--figure', 'pareto']):
        output = subprocess.run([options.recoup.resolve(), *arguments], cwd=folder, check=True,
                                stdout=subprocess.PIPE).stdout
if options.update:
    image.write_bytes(output)
elif image.read_bytes() != output:
    sys.exit(f'{image} is out of date. Run {" ".join(sys.argv)} --update')
