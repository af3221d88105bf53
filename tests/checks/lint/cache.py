# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembers the C files that passed a check, in the folder that RECOUP_LINT_CACHE names.

An entry is an empty file, named by the hash of everything that the check depends on. The hash
omits the path of the checkout, so that all clones share the entries.
"""
import contextlib
import hashlib
import os
import pathlib
import shlex
import shutil
import subprocess
import time

UNUSED_DAYS_MAX = 30


def tool_version(name):
    """A distribution's patch does not change the printed version, but the program's time."""
    version = subprocess.check_output([name, '--version'], text=True)
    return f'{version} {os.stat(shutil.which(name)).st_mtime_ns}'


def options_of(entry):
    """The options of a compile command. clang rejects -c unless it writes an object."""
    return [word for word in shlex.split(entry['command'])[1:] if word != '-c']


def expand_includes(entry):
    """The source of a compile command with all its headers, or None if one is missing.

    Plain preprocessing would drop the comments, macros and indentation that checks look at."""
    done = subprocess.run(['clang-22', *options_of(entry), '-E', '-frewrite-includes', '-o', '-'],
                          cwd=entry['directory'], capture_output=True)
    return os.fsdecode(done.stdout) if done.returncode == 0 else None


class Cache:
    def __init__(self, root):
        folder = os.environ.get('RECOUP_LINT_CACHE')
        self.folder = pathlib.Path(folder) if folder else None
        self.root = root
        self.versions = [tool_version(name) for name in ('clang-22', 'clang-tidy-22')]

    def path_of(self, inputs):
        text = '\0'.join([*self.versions, *inputs]).replace(self.root, '<root>')
        return self.folder / hashlib.sha256(os.fsencode(text)).hexdigest()

    def check(self, read_inputs, run_checks):
        """Returns the (exit code, output) of each check, or no results if all passed before.

        read_inputs returns the texts that decide the results, or None if they are unknown."""
        inputs = read_inputs() if self.folder else None
        if inputs is None:
            return run_checks()
        path = self.path_of(inputs)
        with contextlib.suppress(OSError):
            os.utime(path)  # fails without an entry
            return []
        results = run_checks()
        # The file may have been edited during the checks.
        if all(code == 0 for code, _ in results) and read_inputs() == inputs:
            with contextlib.suppress(OSError):  # a cache that cannot be written only costs time
                self.folder.mkdir(parents=True, exist_ok=True)
                path.touch()
        return results

    def remove_unused(self):
        oldest = time.time() - UNUSED_DAYS_MAX * 24 * 3600
        for path in self.folder.glob('[0-9a-f]' * 64) if self.folder else ():
            with contextlib.suppress(OSError):  # another checkout can be faster
                if path.stat().st_mtime < oldest:
                    path.unlink()
