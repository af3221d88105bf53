#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of the previous release's manual, on that release's examples.

    previous_manual.py --recoup PROGRAM --example PROGRAM [--only PAGE]...

Each command must exit as that manual says, unless upgrades.json has an entry for it. An entry has
the `page` and the `command`, a quotation of its upgrade `step` in the changelog, and the command
to run `instead`. That must exit with `code`, or else with the old one. An entry that is not needed
fails too.
"""
import argparse
import concurrent.futures
import json
import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path.insert(0, str(HERE.parent / 'checks'))

from docs.commands import BLOCK, SAVED_FILE, START_EMPTY, Shell, is_skipped, steps  # noqa: E402

RELEASE, COMMIT = '0.16.0', 'a890a3cf2444'
SKIPPED = 77


def git(*words):
    return subprocess.run(['git', '-C', ROOT, *words], capture_output=True, text=True, check=False)


def list_commands(text):
    for block in BLOCK.finditer(text):
        *first, last = (command for command, _ in steps(block[2]))
        yield from ((command, 0) for command in first)
        yield last, int(block[1] or 0)


def check_page(page, programs, upgrades):
    """Returns the number of commands and the problems."""
    text = git('show', f'{COMMIT}:{page}').stdout
    commands, problems = list(list_commands(text)), []
    entries = {entry['command']: entry for entry in upgrades if entry['page'] == page}
    with tempfile.TemporaryDirectory() as folder:
        shell = Shell(pathlib.Path(folder), programs, with_examples=False)
        if page not in START_EMPTY:
            shell.run(f'tar -xf {HERE}/release-{RELEASE}/examples.tar.xz').check_returncode()
        for name, content in SAVED_FILE.findall(text):
            shell.run(f"cat > {name} <<'END'\n{content}END").check_returncode()
        needed = set()
        for command, code in commands:
            done = shell.run(command)
            if done.returncode != code and command in entries:
                needed.add(command)
                code = entries[command].get('code', code)
                done = shell.run(entries[command]['instead'])
            if done.returncode != code and not is_skipped(command, done):
                problems.append(f'{command}\nexits with {done.returncode}, not {code}:\n'
                                f'{done.stdout[-400:]}{done.stderr[-600:]}')
    problems += [f'{command}\nneeds no upgrade step' for command in entries.keys() - needed]
    return len(commands), [f'{page}: {problem}' for problem in problems]


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('--recoup', required=True, type=pathlib.Path)
    parser.add_argument('--example', required=True, type=pathlib.Path)
    parser.add_argument('--only', action='append', metavar='PAGE')
    arguments = parser.parse_args()
    listing = git('ls-tree', '-r', '--name-only', COMMIT, 'README.md', 'docs', 'recovery/docs')
    if listing.returncode != 0:
        print(f'skipped, because this checkout lacks the commit of {RELEASE}')
        return SKIPPED
    pages = arguments.only or [name for name in listing.stdout.split() if name.endswith('.md')]
    programs = [arguments.recoup.resolve(), arguments.example.resolve()]
    upgrades = json.loads((HERE / 'upgrades.json').read_text(encoding='utf-8'))
    changelog = (ROOT / 'CHANGELOG.md').read_text(encoding='utf-8')
    notes = ' '.join(changelog.partition(f'\n## {RELEASE}')[0].split())
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda page: check_page(page, programs, upgrades), pages))
    problems = [problem for _, found in results for problem in found]
    problems += [f'the changelog lacks the step: {entry["step"]}' for entry in upgrades
                 if entry['step'] not in notes]
    n_commands = sum(count for count, _ in results)
    print(*problems, f'{n_commands} commands, {len(problems)} problems', sep='\n')
    return 1 if problems or not n_commands else 0


if __name__ == '__main__':
    sys.exit(main())
