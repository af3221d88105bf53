# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the prose of a screen with a stored copy, which `scripts/test --update` rewrites.

Tests assert decisions through JSON or SQL. What only a sentence can show is stored in
tests/wording/, in one file per test script, under a heading that says what the text must convey.
Whoever updates a text checks it against that heading.
"""
import difflib
import os
import pathlib
import re
import sys
import textwrap

SCRIPT = pathlib.Path(sys.argv[0]).resolve()
FOLDER = pathlib.Path(__file__).resolve().parents[1] / 'wording'
PATH = FOLDER / f'{SCRIPT.parent.name}.{SCRIPT.stem.removeprefix("test_")}.txt'
UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
TABLE_ROW = re.compile(r'(?m)^(.*\S  +\S.*  +\S.*|   +slot-\w+ .*)\n')
OPTIONS = re.compile(r'(?m)^(Add|Replace|Change|Create|Set|Also set) .*:\n(.+\n)+')


def headline(screen):
    return screen.split('\n\n')[0]


def notes(screen):
    """What follows the headline, except for tables and the options to paste."""
    return TABLE_ROW.sub('', OPTIONS.sub('', screen.partition('\n\n')[2]))


def comments(screen):
    """The comments above the options to paste."""
    return ' '.join(re.findall(r'(?m)^ *# (.*)', screen))


def sentences(text):
    """Starts each sentence on a new line, so that a difference shows only what was reworded."""
    text = re.sub(r'\d{4}-\d\d-\d\d', 'DATE', ' '.join(text.split())).replace('+-', '±')
    return ''.join(textwrap.fill(sentence, 100, subsequent_indent='  ') + '\n'
                   for sentence in re.split(r'(?<=\.) ', text))


def check(purpose, text):
    """Fails unless `text` is what is stored under the heading `purpose`."""
    assert '\n' not in purpose, f'a heading has one line: {purpose!r}'
    assert text.strip(), f'the screen has no text for: {purpose}'
    content = PATH.read_text(encoding='utf-8') if PATH.exists() else ''
    stored = dict(re.findall(r'(?m)^== (.*)\n((?:.+\n)+)', content))
    old, new = stored.get(purpose, ''), sentences(text)
    if UPDATES:
        stored[purpose] = new
        PATH.write_text('\n'.join(f'== {key}\n{value}' for key, value in sorted(stored.items())),
                        encoding='utf-8')
    elif old != new:
        changes = difflib.unified_diff(old.splitlines(), new.splitlines(), PATH.name, 'screen',
                                       lineterm='')
        raise AssertionError('\n'.join(
            [purpose, *changes, 'If the new text is right, run: scripts/test --update']))
