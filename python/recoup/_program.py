# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the program recoup and calls it."""
import importlib.metadata
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import IO

# The exit codes that leave a result: done, an expectation was not met, an invariant was broken.
WITH_RESULT = (0, 1, 3)
USAGE = 2
CANNOT_TELL = 4


class RecoupError(Exception):
    """The program produced no result. `code` is its exit code."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message or f'recoup ended with exit code {code}')
        self.code = code

    def __reduce__(self) -> tuple[object, ...]:
        # Process pools pickle exceptions, and the default passes only the message.
        return type(self), (self.code, str(self)), self.__dict__


class InvalidInput(RecoupError, ValueError):
    """The scenario, the sweep or a value is invalid; nothing ran."""


def program() -> Path:
    """The program that this package brought, or else the one on the PATH."""
    try:
        files = importlib.metadata.files('recoup') or []
    except importlib.metadata.PackageNotFoundError:
        files = []
    places = [Path(str(file.locate())) for file in files if file.parts[-2:] == ('bin', 'recoup')]
    # `pip install --target` puts bin/ beside the module.
    places.append(Path(__file__).parent.parent / 'bin' / 'recoup')
    for place in places:
        if os.access(place, os.X_OK) and place.is_file():
            return place.resolve()
    found = shutil.which('recoup')
    if found is None:
        raise FileNotFoundError('the program recoup is neither in this package nor on the PATH')
    return Path(found)


def _messages(stream: IO[str], progress: bool) -> str:
    """All that the program says until its end, shown as it comes if it is progress."""
    said = []
    for line in stream:
        said.append(line)
        if progress:
            sys.stderr.write(line)
    return ''.join(said).strip()


def _ended(process: subprocess.Popen[str], progress: bool) -> str:
    """What the program said. The first interrupt lets it end in order, a second one ends it."""
    assert process.stderr is not None
    try:
        return _messages(process.stderr, progress)
    except KeyboardInterrupt:
        process.send_signal(signal.SIGINT)
        try:
            _messages(process.stderr, progress)
            process.wait()
        except KeyboardInterrupt:
            process.send_signal(signal.SIGINT)
        raise


def call(words: list[str], progress: bool = False, codes: tuple[int, ...] = WITH_RESULT) -> str:
    """What the program prints for these words. Raises when it leaves no result."""
    # A session of its own: an interrupt reaches the program once, from here.
    with tempfile.TemporaryFile('w+', encoding='utf-8') as output, subprocess.Popen(
            [str(program()), *words], stdin=subprocess.DEVNULL, stdout=output,
            stderr=subprocess.PIPE, encoding='utf-8', errors='replace',
            start_new_session=True) as process:
        said = _ended(process, progress)
        code = process.wait()
        output.seek(0)
        if code in codes:
            return output.read()
        if code == CANNOT_TELL:  # the reason is a part of the screen
            said = f'{said}\n{output.read()}'.strip()
        raise (InvalidInput if code == USAGE else RecoupError)(code, said)
