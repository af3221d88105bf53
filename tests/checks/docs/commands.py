#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of the manual and of `recoup COMMAND --help` as they are written.

    commands.py --recoup BINARY [--example BINARY] [--only PAGE]... [--update] ROOT

In a ```console block, a line that starts with "$ " is a command, and the lines after it are its
standard output. "..." stands for any number of lines, and a command without lines may print
anything. The last command of a block marked ```console exit=N must exit with N, and all others
with 0. A help example must exit with 0, unless its comment says "exit code N".

A ```yaml block after "Save it as `NAME`:" is saved under that name before the page's commands.
A ```yaml block that is a whole sweep file is saved in the page's folder after its last command.
`recoup sweep --dry-run` must accept it there, which loads the scenario of every point.

The pages of START_EMPTY start in an empty folder. Other pages and each command's help start in
a copy of the examples. --only selects pages, or "help". --update rewrites the output. It keeps the
paragraphs before a final "...", the last with its length, and leaves other output with "..." alone.
"""
import argparse
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile

BLOCK = re.compile(r'^```console(?: exit=(\d+))?\n(.*?)^```$', re.MULTILINE | re.DOTALL)
SWEEP_FILE = re.compile(r'^```yaml\n(version:[^`]*?^(?:scenario|axes):[^`]*)^```$', re.MULTILINE)
SAVED_FILE = re.compile(r'Save it as `([\w.-]+)`:\n\n```yaml\n(.*?)^```$', re.MULTILINE | re.DOTALL)
START_EMPTY = ('README.md', 'docs/getting-started.md', 'docs/tutorial.md')
NEEDS_EXAMPLE = 'recovery/docs/embedding.md'
TIMEOUT_S = 900  # only ends a command that hangs


class Shell:
    """Runs commands one by one, and keeps the working directory between them."""

    def __init__(self, folder, programs, with_examples):
        self.state = folder / 'cwd'
        (folder / 'bin').mkdir()
        (folder / 'work').mkdir()
        for program in programs:
            (folder / 'bin' / program.name).symlink_to(program)
        self.state.write_text(str(folder / 'work'))
        self.environment = dict(os.environ, NO_COLOR='1', LC_ALL='C.UTF-8', STATE=str(self.state),
                                PATH=f'{folder / "bin"}:{os.environ["PATH"]}')
        self.environment.pop('GITHUB_ACTIONS', None)
        if with_examples:
            self.run('recoup examples .').check_returncode()

    def run(self, command):
        script = f'{command}\ncode=$?; pwd > "$STATE"; exit $code'
        return subprocess.run(['sh', '-c', script], cwd=self.state.read_text().rstrip('\n'),
                              env=self.environment, text=True, stdin=subprocess.DEVNULL,
                              capture_output=True, timeout=TIMEOUT_S, check=False)


def steps(block):
    found = []
    for line in block.splitlines():
        if line.startswith('$ '):
            found.append((line[2:], []))
        else:
            found[-1][1].append(line)
    return found


def matches(lines, expected):
    if not expected:
        return not lines
    if expected[0] == '...':
        return any(matches(lines[i:], expected[1:]) for i in range(len(lines) + 1))
    return bool(lines) and lines[0] == expected[0] and matches(lines[1:], expected[1:])


def updated(lines, expected):
    if not expected or '...' in expected[:-1]:
        return expected
    if expected[-1] != '...':
        return lines
    kept = '\n'.join(expected[:-1]).split('\n\n')
    *whole, last = '\n'.join(lines).split('\n\n')[:len(kept)]
    last = last.split('\n')[:kept[-1].count('\n') + 1]
    return [*'\n\n'.join([*whole, '\n'.join(last)]).split('\n'), '...']


def is_skipped(command, done):
    """The browser simulator is optional, and another test may not have built it yet."""
    if done.returncode == 7 and 'this build has no browser simulator' in done.stderr:
        print(f'skipped, because the browser simulator is not built: {command}')
        return True
    return False


def wrong_exit(command, done, code):
    if done.returncode == code or is_skipped(command, done):
        return []
    return [f'{command}\nexits with {done.returncode}, not {code}:\n{done.stdout}{done.stderr}']


def check_sweep_file(shell, text):
    command = f"cat > shown.yaml <<'END'\n{text}END\nrecoup sweep shown.yaml --dry-run"
    return wrong_exit(command, shell.run(command), 0)


def check_page(shell, path, update):
    """Returns the number of commands and the problems."""
    text = path.read_text(encoding='utf-8')
    commands, problems = [], []

    def check_block(block):
        written, found = [], steps(block[2])
        for number, (command, expected) in enumerate(found, 1):
            done = shell.run(command)
            commands.append(command)
            if is_skipped(command, done):
                written += [f'$ {command}', *expected]
                continue
            lines = done.stdout.splitlines()
            problems.extend(wrong_exit(command, done, int(block[1] or 0) * (number == len(found))))
            expected = updated(lines, expected) if update else expected
            if expected and not matches(lines, expected):
                problems.append(f'{command}\nprints other output (try scripts/test --update):\n'
                                f'{done.stdout}')
            written += [f'$ {command}', *expected]
        return '\n'.join([block[0].partition('\n')[0], *written, '```'])

    for name, content in SAVED_FILE.findall(text):
        shell.run(f"cat > {name} <<'END'\n{content}END").check_returncode()
    renewed = BLOCK.sub(check_block, text)
    if renewed != text:
        path.write_text(renewed, encoding='utf-8')
    for sweep in SWEEP_FILE.findall(text):
        commands.append(sweep)
        problems += check_sweep_file(shell, sweep)
    return len(commands), [f'{path}: {problem}' for problem in problems]


def check_help(shell, name):
    examples = shell.run(f'recoup {name} --help').stdout.partition('\nExamples:\n')[2]
    found = re.findall(r'((?:^  #.*\n)*)^  ([^#\n].*)$', examples.replace('\\\n', ''), re.MULTILINE)
    problems = [] if found else ['no examples']
    for comment, command in found:
        code = re.search(r'exit code (\d+)', comment)
        problems += wrong_exit(command, shell.run(command), int(code[1]) if code else 0)
    return len(found), [f'recoup {name} --help: {problem}' for problem in problems]


def check(arguments, name):
    programs = [path.resolve() for path in (arguments.recoup, arguments.example) if path]
    with tempfile.TemporaryDirectory() as folder:
        shell = Shell(pathlib.Path(folder), programs, name not in START_EMPTY)
        if name.endswith('.md'):
            return check_page(shell, arguments.root / name, arguments.update)
        return check_help(shell, name)


def selection(arguments):
    """Pages and names of commands."""
    root = arguments.root
    paths = [*root.glob('*.md'), *root.glob('docs/**/*.md'), *root.glob('scenarios/**/*.md'),
             *root.glob('recovery/docs/*.md')]
    pages = sorted(str(path.relative_to(root)) for path in paths)
    names = arguments.only or [page for page in pages + ['help']
                               if arguments.example or page != NEEDS_EXAMPLE]
    if 'help' in names:
        overview = subprocess.check_output([arguments.recoup, '--help'], text=True)
        commands = re.findall(r'^  ([a-z]+)  +[A-Z]', overview, re.MULTILINE)
        assert {'run', 'help'} <= set(commands), overview
        names += [command for command in commands if command != 'help']
    return names


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('root', type=pathlib.Path)
    parser.add_argument('--recoup', required=True, type=pathlib.Path)
    parser.add_argument('--example', type=pathlib.Path)
    parser.add_argument('--only', action='append', metavar='PAGE')
    parser.add_argument('--update', action='store_true',
                        default=os.environ.get('RECOUP_UPDATE') == '1')
    arguments = parser.parse_args()
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda name: check(arguments, name), selection(arguments)))
    problems = [problem for _, found in results for problem in found]
    commands = sum(count for count, _ in results)
    print(*problems, f'{commands} commands, {len(problems)} problems', sep='\n')
    return 1 if problems or not commands else 0


if __name__ == '__main__':
    sys.exit(main())
