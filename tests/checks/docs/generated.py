#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reference, the schemas and the rules are what the program prints.

    generated.py RECOUP CLI-PAGE

CLI-PAGE is the reference of the commands that the build wrote. RECOUP_UPDATE=1 rewrites the files.
"""
import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
COMMANDS = {'docs/reference/scenario.md': 'list options --format markdown',
            'docs/reference/sweep.md': 'list sweep --format markdown',
            'docs/reference/metrics.md': 'list metrics --format markdown',
            'scenarios/schema.json': 'list options --format schema',
            'scenarios/sweep-schema.json': 'list sweep --format schema',
            'docs/flink-hazards.md': 'help rules --format markdown',
            'validation/known-issues.md': 'help rules --format evidence'}


def main():
    recoup, cli_page = sys.argv[1:]
    texts = {name: subprocess.check_output([recoup, *command.split()])
             for name, command in COMMANDS.items()}
    texts['docs/reference/cli.md'] = pathlib.Path(cli_page).read_bytes()
    outdated = [name for name, text in texts.items() if (ROOT / name).read_bytes() != text]
    for name in outdated:
        if os.environ.get('RECOUP_UPDATE') == '1':
            (ROOT / name).write_bytes(texts[name])
        else:
            sys.exit(f'{", ".join(outdated)}: out of date; run scripts/test --update -R generated')


if __name__ == '__main__':
    main()
