# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of packages share: their arguments, calls of programs, and how one reports."""
import argparse
import contextlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

SKIPPED = 77
# Otherwise only the Debian package runs the whole tutorial.
FULL = os.environ.get('RECOUP_FULL_SAMPLES') == '1'
# Any fixed time: nothing in a package may have another one.
EPOCH = '1700000000'


class Failure(Exception):
    pass


class Skipped(Exception):
    pass


def expect(condition, message):
    if not condition:
        raise Failure(message)


def run(command, code=0, **options):
    """Standard output of a command that must end with this exit code."""
    environment = {**os.environ, 'SOURCE_DATE_EPOCH': EPOCH, **options.pop('extra', {})}
    done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=environment,
                          **options)
    if done.returncode != code:
        raise Failure('%s\nended with %d:\n%s%s' % (' '.join(map(str, command)), done.returncode,
                                                    done.stdout[-3000:], done.stderr[-3000:]))
    return done.stdout


class Build:
    """The build that is tested, by its cache of variables, and the packages made from it."""

    def __init__(self, arguments):
        self.source, self.folder = arguments.source.resolve(), arguments.build.resolve()
        self.packages = arguments.packages.resolve()

    def variable(self, name):
        text = (self.folder / 'CMakeCache.txt').read_text()
        found = re.search(r'^%s:\w+=(.*)$' % name, text, re.MULTILINE)
        expect(found, 'the build has no variable %s' % name)
        return found.group(1)

    def package(self, pattern):
        found = list(self.packages.glob(pattern))
        expect(len(found) == 1, '%s: %d files, not one' % (pattern, len(found)))
        return found[0]


def make_packages(source, build, out):
    """All packages of a build folder, as scripts/release makes them."""
    run(['cmake', '--build', build, '--target', 'recoup_packaged'])
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    run(['cpack', '--config', build / 'CPackConfig.cmake', '-B', out], cwd=build)
    shutil.rmtree(out / '_CPack_Packages')
    archive, = out.glob('recoup-*.tar.gz')
    run([source / 'packaging' / 'wheel' / 'build.sh', archive, out])


def copy_sources(source, out):
    """The project without its repository and builds: what an unpacked archive of it holds."""
    sys.path.insert(0, str(source / 'tests' / 'checks' / 'tidy'))
    from source import tracked_files
    for name in tracked_files(source):
        (out / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source / name, out / name)


def follow_manual(build, recoup, *pages):
    """Runs the commands of these pages with an installed program, outside the checkout."""
    return run([sys.executable, build.source / 'tests/checks/docs/commands.py', build.source,
                '--recoup', recoup, *(f'--only={page}' for page in pages)])


def main(test):
    """Calls test(build, folder) with an empty folder of its own."""
    parser = argparse.ArgumentParser(description='Test packages.')
    for name in ('source', 'build', 'packages'):
        parser.add_argument('--' + name, type=Path, required=True)
    try:
        with contextlib.ExitStack() as stack:
            folder = stack.enter_context(tempfile.TemporaryDirectory(prefix='recoup-packages-'))
            print(test(Build(parser.parse_args()), Path(folder)))
    except Skipped as reason:
        print('skipped: %s' % reason)
        sys.exit(SKIPPED)
    except Failure:
        traceback.print_exc()
        sys.exit(1)
