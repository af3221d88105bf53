#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the links of all Markdown files, and the pages that other files name.

    links.py ROOT
"""
import os
import pathlib
import re
import sys

ROOT = pathlib.Path(sys.argv[1]).resolve()
sys.path.insert(0, str(ROOT / 'tests' / 'checks' / 'tidy'))

from source import tracked_files  # noqa: E402 - found through the line above

CODE = re.compile(r'^```.*?^```$', re.MULTILINE | re.DOTALL)
LINK = re.compile(r'\]\((?!https?:)([^)\s]+)\)')
PAGE = re.compile(r'(?<![\w/.])(?:docs|recovery/docs|validation)/[\w/-]+\.md(?:#[\w-]+)?')
# Released JSON output and stored databases name these pages.
RELEASED = ('docs/flink-hazards.md#worker-timer', 'docs/results.md')
# Samples from released versions, and tests with made-up file names.
SKIPPED = ('tests/compatibility/', 'tests/checks/tidy/')
# These folders are installed without the manual, so their pages cannot link to it.
INSTALLED = (ROOT / 'scenarios', ROOT / 'docs' / 'examples')


def anchors(path):
    text = CODE.sub('', path.read_text(encoding='utf-8'))
    return {re.sub(r'[^\w -]', '', heading).lower().replace(' ', '-')
            for heading in re.findall(r'^#+ (.*)$', text, re.MULTILINE)}


def exists(source, link):
    name, _, anchor = link.partition('#')
    target = pathlib.Path(os.path.normpath(source.parent / name)) if name else source
    if any(source.is_relative_to(top) and not target.is_relative_to(top) for top in INSTALLED):
        return False
    return target.exists() and (not anchor or anchor in anchors(target))


def main():
    top = ROOT / 'README.md'
    links = [('released output', top, link) for link in RELEASED]
    for name in map(str, tracked_files(ROOT)):
        if name.startswith(SKIPPED):
            continue
        text = (ROOT / name).read_text(encoding='utf-8', errors='replace')
        links += [(name, top, page) for page in PAGE.findall(text)]
        if name.endswith('.md'):
            links += [(name, ROOT / name, link) for link in LINK.findall(CODE.sub('', text))]
    dead = sorted({f'{name}: dead link {link}' for name, source, link in links
                   if not exists(source, link)})
    print(*dead, f'{len(links)} links, {len(dead)} dead', sep='\n')
    return 1 if dead else 0


if __name__ == '__main__':
    sys.exit(main())
