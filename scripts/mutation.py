# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds mechanical changes to the function bodies of C files, and orders them by a seed.

The scanner is lexical. It relies on the project's style: spaces around binary operators, braces
around every block, and statements that start on a new line. The compiler rejects its mistakes.
"""
import dataclasses
import itertools
import os
import random
import re
import sys
from collections.abc import Iterator

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../tests/checks/tidy'))
import source  # noqa: E402

KINDS = ('condition', 'statement', 'off-by-one')
FLIPPED = {'==': '!=', '!=': '==', '&&': '||', '||': '&&'}
SHIFTED = {'<': '<=', '<=': '<', '>': '>=', '>=': '>'}
ASSERTION = re.compile(r'(if \(!)?\b(?:RECOUP_ASSERT|RECOUP_CHECK|_Static_assert)\(')
# An assignment, a call or a jump without a value. A declaration starts with two words.
STATEMENT = re.compile(r'(?<=[;{}:])\s*\n\s*((?:break|continue|return);'
                       r'|(?:\(void\)|[(*]+)?\w+(?:[(\[.)]|->|\+\+|--| [-+*/%|&^<>]*= )[^;]*;)')
# Changing the zero of `x == 0`, `return 0` or `{0}` is not an off-by-one error.
NUMBER = re.compile(r'(?<![\w.{])(?<![=!]= )(?<!return )(?<!case )\d+(?=[uU]?\b)')

Edit = tuple[int, int, str]  # start, end, replacement


@dataclasses.dataclass(frozen=True)
class Mutant:
    file: str
    line: int
    kind: str
    offset: int
    old: str
    new: str

    def apply(self, text: str) -> str:
        return text[:self.offset] + self.new + text[self.offset + len(self.old):]


def closing_parenthesis(code: str, opening: int) -> int:
    depth = 0
    for match in re.compile(r'[()]').finditer(code, opening):
        depth += 1 if match.group() == '(' else -1
        if depth == 0:
            return match.start()
    raise ValueError(f'line {source.line_of(code, opening)}: a parenthesis is not closed')


def mutable_code(text: str) -> str:
    """Blanks everything but function bodies, and in them comments, strings and assertions."""
    code = source.code_only(text)
    kept = [' ' if character != '\n' else '\n' for character in code]
    end = 0
    for function in source.functions(text):
        start = code.index(function.body, end)
        end = start + len(function.body)
        kept[start:end] = function.body
    for match in ASSERTION.finditer(code):
        end = closing_parenthesis(code, match.end() - 1)
        if match.group(1):  # the block only runs after a failed check
            end = source.closing_brace(code, end) - 1
        kept[match.start():end + 1] = re.sub(r'[^\n]', ' ', code[match.start():end + 1])
    return ''.join(kept)


def conditions(code: str, text: str) -> Iterator[Edit]:
    for match in re.finditer(r'\b(?:if|while) \(', code):
        end = closing_parenthesis(code, match.end() - 1)
        yield match.end(), end, f'!({text[match.end():end]})'
    for match in re.finditer(r'(?<=\s)(?:==|!=|&&|\|\|)(?=\s)', code):
        yield match.start(), match.end(), FLIPPED[match.group()]


def statements(code: str) -> Iterator[Edit]:
    for match in STATEMENT.finditer(code):
        statement = match.group(1)
        if all(statement.count(pair[0]) == statement.count(pair[1]) for pair in ('()', '{}')):
            yield match.start(1), match.end(1), ';'


def off_by_ones(code: str) -> Iterator[Edit]:
    for match in re.finditer(r'(?<=\s)[<>]=?(?=\s)', code):
        yield match.start(), match.end(), SHIFTED[match.group()]
    for match in NUMBER.finditer(code):
        value = int(match.group(), 8 if match.group().startswith('0') else 10)
        is_step = value == 1 and code[:match.start()].endswith((' + ', ' - '))
        yield match.start(), match.end(), '0' if is_step else str(value + 1)


def find(file: str, text: str) -> list[Mutant]:
    """Returns every mutant of one file."""
    code = mutable_code(text)
    edits = (conditions(code, text), statements(code), off_by_ones(code))
    return [Mutant(file, source.line_of(text, start), kind, start, text[start:end], new)
            for kind, some in zip(KINDS, edits) for start, end, new in some]


def shuffle(mutants: list[Mutant], seed: int) -> list[Mutant]:
    """Returns the mutants in a random order in which the kinds take turns."""
    generator = random.Random(seed)
    groups = [[mutant for mutant in mutants if mutant.kind == kind] for kind in KINDS]
    # Unlike shuffle(), random() gives the same sequence in every version of Python.
    groups = [sorted(group, key=lambda _: generator.random()) for group in groups]
    return [mutant for turn in itertools.zip_longest(*groups) for mutant in turn if mutant]
