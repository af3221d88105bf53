#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the tutorial and the help work with the Debian package."""
from support import FULL, follow_manual, main, run


def test(build, folder):
    run(['dpkg-deb', '-x', build.package('recoup_*.deb'), folder])
    pages = ['docs/tutorial.md', 'help'] if FULL else ['docs/tutorial.md']
    return follow_manual(build, folder / 'usr' / 'bin' / 'recoup', 'docs/getting-started.md',
                         *pages)


if __name__ == '__main__':
    main(test)
