#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the commands of earlier releases still exit with the same codes.

    commands.py --recoup BINARY --example BINARY
    commands.py --recoup RELEASED --record release-X [--manual CHECKOUT]

release-X/commands.txt has a section for each page of that release's manual, and for each database
that it could read. A line is an exit code and a command. The README and the tutorial start in an
empty folder, other pages in the release's examples, and a database's commands beside that database.

An exit code that changed on purpose needs an entry in corrections.json: patterns for the section
and the command, the old and the new code, and the reason. An entry that matches nothing fails too.

Most commands of the old manuals are also in today's, which docs.commands runs. Only
`scripts/test --full` repeats those. Otherwise a page runs as far as it has a flag or an exit code
of a command that no other page has.

--record writes commands.txt with a released program, and examples.tar.xz from its checkout.
"""
import argparse
import concurrent.futures
import gzip
import json
import lzma
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from docs.commands import BLOCK, START_EMPTY, Shell, steps  # noqa: E402

RELEASES = ('release-0.1.0', 'release-0.2.0', 'release-93cd809', 'release-0.3.0', 'release-0.4.0',
            'release-0.5.0', 'release-0.6.0', 'release-0.7.0', 'release-0.8.0', 'release-0.9.0',
            'release-0.10.0', 'release-0.11.0', 'release-0.12.0')
FULL = os.environ.get('RECOUP_FULL_SAMPLES') == '1'
FIGURES = ('pareto', 'requests', 'price', 'difference', 'axis', 'heat', 'causes', 'outage', 'curve',
           'timeline')


class Section(NamedTuple):
    release: str
    name: str     # a page, or RELEASE/NAME.db
    lines: tuple  # of (exit code, command)


def read_sections(release):
    text = (HERE / release / 'commands.txt').read_text(encoding='utf-8')
    found = re.findall(r'^\[(.+)\]\n((?:\d+ .+\n)+)', text, re.MULTILINE)
    sections = [Section(release, name, tuple((int(code), command) for code, command in
                                             re.findall(r'(\d+) (.+)', body)))
                for name, body in found]
    assert sections and ''.join(map(section_text, sections)) == text, f'{release} is damaged'
    return sections


def section_text(section):
    lines = ''.join(f'{code} {command}\n' for code, command in section.lines)
    return f'[{section.name}]\n{lines}'


def prepare(section, work):
    if section.name.endswith('.db'):
        database = HERE / section.name
        # The pattern includes the write-ahead log of a killed sweep.
        for path in database.parent.glob(database.name + '*z'):
            decompress = gzip.decompress if path.suffix == '.gz' else lzma.decompress
            (work / path.stem).write_bytes(decompress(path.read_bytes()))
        assert (work / database.name).exists(), database
    elif section.name not in START_EMPTY:
        subprocess.run(['tar', '-xf', HERE / section.release / 'examples.tar.xz', '-C', work],
                       check=True)


def run_section(section, programs):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        shell = Shell(folder, programs, with_examples=False)
        prepare(section, folder / 'work')
        return [shell.run(command) for _, command in section.lines]


def identity(section):
    """Sections with the same commands on the same files need to run only once."""
    commands = tuple(command for _, command in section.lines)
    if section.name.endswith('.db') or section.name in START_EMPTY:
        return section.name, commands
    words = ' '.join(commands).split()
    with tarfile.open(HERE / section.release / 'examples.tar.xz') as archive:
        named = [archive.extractfile(member).read() for member in archive
                 if member.isfile() and pathlib.PurePath(member.name).parts[0] in words]
    return section.name, commands, *named


def features(code, command):
    name = re.search(r'\brecoup (\w+)', command)
    flags = re.findall(r' (--format \w+|--?[a-z][a-z-]*)', command)
    return {(name[1], each) for each in (code, *flags)} if name else set()


def without_repetitions(sections):
    seen = {each for section in manual_sections('', HERE.parents[1]) for line in section.lines
            for each in features(*line)}
    for section in reversed(sections):
        needed = 0
        for number, line in enumerate(section.lines, 1):
            if section.name.endswith('.db') or not features(*line) <= seen:
                needed = number
            seen |= features(*line)
        if needed:
            yield section._replace(lines=section.lines[:needed])


def run_all(sections, programs):
    """Returns (section, stored code, command, finished process) for each command."""
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        distinct = {identity(section): section for section in sections}
        runs = {key: pool.submit(run_section, section, programs)
                for key, section in distinct.items()}
        return [(section, code, command, done) for section in sections
                for (code, command), done in zip(section.lines, runs[identity(section)].result())]


def explains(entry, section, command, old, new):
    return (entry['reason'] and (entry['old'], entry['new']) == (old, new) and
            re.fullmatch(entry['section'], f'{section.release}: {section.name}') and
            re.fullmatch(entry['command'], command))


def compare(results, corrections):
    problems, unused = [], list(corrections)
    for section, code, command, done in results:
        if done.returncode == code:
            continue
        entries = [entry for entry in corrections
                   if explains(entry, section, command, code, done.returncode)]
        unused = [entry for entry in unused if entry not in entries]
        if not entries:
            problems.append(f'{section.release}: {section.name}: {command}\n'
                            f'exits with {done.returncode}, not {code}: {done.stderr[-600:]}')
    return problems + [f'corrections.json: this entry matches no change: {entry}'
                       for entry in unused if FULL]


def manual_sections(release, checkout):
    for path in [checkout / 'README.md', *sorted(checkout.glob('docs/**/*.md')),
                 *sorted(checkout.glob('recovery/docs/*.md'))]:
        lines = []
        for block in BLOCK.finditer(path.read_text(encoding='utf-8')):
            *first, last = (command for command, _ in steps(block[2]))
            lines += [*((0, command) for command in first), (int(block[1] or 0), last)]
        if lines:
            yield Section(release, str(path.relative_to(checkout)), tuple(lines))


def database_sections(release, recoup):
    """The commands on the databases of this release. The latest one also reads all older ones."""
    for owner in RELEASES if release == RELEASES[-1] else [release]:
        for path in sorted((HERE / owner).glob('*.db.?z')):
            name = path.stem
            commands = [f'recoup report {name} -o page.html',
                        *(f'recoup report {name} --format svg --figure {figure}'
                          for figure in FIGURES),
                        f'recoup recommend {name}', f'recoup recommend {name} --minimize lost-work']
            section = Section(release, f'{owner}/{name}', tuple((0, line) for line in commands))
            codes = [done.returncode for done in run_section(section, [recoup])]
            yield section._replace(lines=tuple(zip(codes, commands)))


def record(release, recoup, checkout):
    sections = list(database_sections(release, recoup))
    if checkout:
        sections[:0] = manual_sections(release, checkout)
        with tarfile.open(HERE / release / 'examples.tar.xz', 'w:xz') as archive:
            archive.add(checkout / 'docs' / 'examples', '.')
    (HERE / release / 'commands.txt').write_text(''.join(map(section_text, sections)),
                                                 encoding='utf-8')


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition('\n')[0])
    parser.add_argument('--recoup', required=True, type=pathlib.Path)
    parser.add_argument('--example', type=pathlib.Path)
    parser.add_argument('--record', choices=RELEASES)
    parser.add_argument('--manual', type=pathlib.Path)
    arguments = parser.parse_args()
    programs = [path.resolve() for path in (arguments.recoup, arguments.example) if path]
    if arguments.record:
        record(arguments.record, programs[0], arguments.manual)
        return 0
    assert {path.name for path in HERE.glob('release-*')} == set(RELEASES), 'update RELEASES'
    sections = [section for release in RELEASES for section in read_sections(release)]
    results = run_all(sections if FULL else list(without_repetitions(sections)), programs)
    problems = compare(results, json.loads((HERE / 'corrections.json').read_text(encoding='utf-8')))
    print(*problems, f'{len(results)} commands, {len(problems)} problems', sep='\n')
    return 1 if problems else 0


if __name__ == '__main__':
    sys.exit(main())
