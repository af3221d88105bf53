#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes all packages of the build for the other tests, and shows them to lintian."""
import shutil

from support import main, make_packages, run


def test(build, _):
    make_packages(build.source, build.folder, build.packages)
    names = sorted(path.name for path in build.packages.iterdir())
    if shutil.which('lintian'):
        run(['lintian', '--allow-root', '--fail-on', 'error', '--tag-display-limit', '0',
             *build.packages.glob('*.deb')])
    else:
        print('skipped: the check of the Debian packages, because lintian is absent')
    return 'made %s' % ', '.join(names)


if __name__ == '__main__':
    main(test)
