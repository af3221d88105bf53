#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the README, the tutorial and the help work with the Debian package."""
import sys

from support import main, run


def test(build, folder):
    run(['dpkg-deb', '-x', build.package('recoup_*.deb'), folder])
    return run([sys.executable, build.source / 'tests' / 'docs' / 'commands.py', build.source,
                '--recoup', folder / 'usr' / 'bin' / 'recoup', '--only', 'README.md',
                '--only', 'docs/tutorial.md', '--only', 'help'])


if __name__ == '__main__':
    main(test)
