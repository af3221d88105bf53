# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the case files and unpacks the records of real runs. README.md describes both."""
import atexit
import functools
import pathlib
import shutil
import tarfile
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
CASES = HERE / 'cases'


@functools.lru_cache(maxsize=None)
def scratch():
    folder = tempfile.mkdtemp(prefix='recoup-records-')
    atexit.register(shutil.rmtree, folder)
    return pathlib.Path(folder)


@functools.lru_cache(maxsize=None)
def recorded(name, logs=False):
    """The folder with the records of one experiment, which lasts until the process exits."""
    archives = sorted(HERE.glob(f'{name}*.tar.xz' if logs else f'{name}.tar.xz'))
    assert archives, f'{HERE} has no records named {name}'
    for path in archives:
        with tarfile.open(path) as archive:
            # Python warns without a filter from 3.12 on, and has none before 3.11.4.
            archive.extraction_filter = getattr(tarfile, 'data_filter', None)
            archive.extractall(scratch())
    return scratch() / name
