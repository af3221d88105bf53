# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns keyword arguments into the program's options. The program checks names and values."""
import json
import os
from collections.abc import Iterable, Mapping

from recoup._program import USAGE, InvalidInput

type File = str | os.PathLike[str]

# These make the program print something else than the result that a function returns.
WITHOUT_RESULT = ('drill', 'dry_run', 'format', 'hash', 'help', 'print_sweep', 'show')


def file_word(path: File) -> str:
    """A path that the program cannot mistake for an option."""
    text = os.fspath(path)
    return './' + text if text.startswith('-') else text


def _yaml(value: object) -> str:
    """A value as the program reads it; maps, lists, true and false are JSON, which YAML holds."""
    if isinstance(value, os.PathLike):
        return json.dumps(os.path.abspath(value), ensure_ascii=False)
    return value if isinstance(value, str) else json.dumps(value, default=_plain)


def _plain(value: object) -> object:
    if isinstance(value, os.PathLike):
        return os.path.abspath(value)
    if hasattr(value, 'tolist'):  # a number or an array of NumPy
        return getattr(value, 'tolist')()
    raise TypeError(f'{type(value).__name__} is not a valid value; use a string or a number')


def _items(value: object) -> list[object]:
    if isinstance(value, Iterable) and not isinstance(value, (str, Mapping)):
        return list(value)
    return [value]


def _values(name: str, value: object) -> list[str]:
    """The value of each occurrence of an option."""
    if isinstance(value, Mapping) and name == 'vary':
        return [f'{key}={",".join(map(_yaml, _items(one)))}' for key, one in value.items()]
    if isinstance(value, Mapping) and name != 'fault':
        return [f'{key}={_yaml(one)}' for key, one in value.items()]
    return [file_word(one) if isinstance(one, os.PathLike) else _yaml(one) for one in _items(value)]


def option_words(options: Mapping[str, object]) -> list[str]:
    """The words for options such as {'no_tune': True, 'runs': 20, 'set': {'seed': 2}}."""
    words = []
    for name, value in options.items():
        flag = '-' + name if len(name) == 1 else '--' + name.replace('_', '-')
        if value is None or (value is False and name != 'invariants'):
            continue
        if name in WITHOUT_RESULT:
            raise InvalidInput(USAGE, f'{flag} is only for the command line')
        if name == 'invariants' and isinstance(value, bool):
            words.append(f'{flag}={"on" if value else "off"}')
        elif value is True:
            words.append(flag)
        else:
            words += [flag + ('' if len(name) == 1 else '=') + one for one in _values(name, value)]
    return words
