# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the prose of a screen with a stored copy, which `scripts/test --update` rewrites.

Tests assert decisions through JSON or SQL. What only a sentence can show is stored in
tests/wording/, in one file per test script, under a heading that says what the text must convey.
Whoever updates a text checks it against that heading. Store only what the heading names, so that
an unrelated note on the same screen does not change it.
"""
import difflib
import os
import pathlib
import re
import sys
import textwrap

SCRIPT = pathlib.Path(sys.argv[0]).resolve()
FOLDER = pathlib.Path(__file__).resolve().parents[2] / 'wording'
PATH = FOLDER / f'{SCRIPT.parent.name}.{SCRIPT.stem.removeprefix("test_")}.txt'
UPDATES = os.environ.get('RECOUP_UPDATE') == '1'
TABLE_ROW = re.compile(r'(?m)^(.*\S  +\S.*  +\S.*|   +slot-\w+ .*)\n')
OPTIONS = re.compile(r'(?m)^(Add|Replace|Change|Create|Set|Also set) .*:\n(.+\n|\n(?= *# Step ))+')
# A paragraph, an item of a list, a comment or a labelled note can follow a line without a period.
BLOCK_START = re.compile(r'\n(?=\n| *[-#] |[A-Z][\w-]*  +\S)')
SENTENCE_END = re.compile(r'(?<=\.) ')


def headline(screen):
    """The first paragraph and, for a sweep, the notes below the table of its answer."""
    first, *rest = screen.split('\n\n')
    following = next((each for each in rest if 'Failed or wrong runs' not in each), '')
    items = re.split(r'(?m)^- ', following)[1:] if following.startswith('- ') else []
    # Many small jobs have fixed shares, which is not what their tests are about.
    return '\n'.join([first, *(item for item in items if 'FIXED-SHARES' not in item)])


def opening(screen):
    """What the advice says before its first table or its options."""
    return re.split(r'(?m)^(?:After one failure|(?:Add|Replace|Change|Wrote) )', screen)[0]


def notes(screen):
    """What follows the headline, except for tables and the options to paste.

    Search this text, but do not store it: every new note would change it."""
    return TABLE_ROW.sub('', OPTIONS.sub('', screen.partition('\n\n')[2]))


def sentence(screen, *phrases):
    """The sentences that contain the phrases, outside tables and the options to paste.

    Fails unless each phrase is in a sentence."""
    blocks = BLOCK_START.split(TABLE_ROW.sub('\n', OPTIONS.sub('', screen)))
    candidates = [each for block in blocks for each in SENTENCE_END.split(' '.join(block.split()))]
    found = []
    for phrase in phrases:
        matches = [each for each in candidates if phrase in each]
        assert matches, f'no sentence contains {phrase!r} on this screen:\n{screen}'
        found += matches
    return ' '.join(dict.fromkeys(found))


def comments(screen):
    """The comments above the options to paste."""
    return ' '.join(re.findall(r'(?m)^ *# (.*)', screen))


def sentences(text):
    """Starts each sentence on a new line, so that a difference shows only what was reworded."""
    text = re.sub(r'\d{4}-\d\d-\d\d', 'DATE', ' '.join(text.split())).replace('+-', '±')
    return ''.join(textwrap.fill(each, 100, subsequent_indent='  ') + '\n'
                   for each in SENTENCE_END.split(text))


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
