#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the tutorial and the help work with the Debian package."""
from support import follow_manual, main, run


def test(build, folder):
    run(['dpkg-deb', '-x', build.package('recoup_*.deb'), folder])
    return follow_manual(build, folder / 'usr' / 'bin' / 'recoup', 'docs/tutorial.md', 'help')


if __name__ == '__main__':
    main(test)
