#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A build in another folder gives the same packages, byte for byte."""
import shutil

from support import copy_sources, expect, main, make_packages, run

SAME = ('CMAKE_BUILD_TYPE', 'CMAKE_C_COMPILER', 'CMAKE_C_FLAGS', 'RECOUP_LTO')


def configure(build, source, folder):
    commit = (build.folder / 'commit' / 'recoup_commit.h').read_text().split('"')[1]
    options = ['-D%s=%s' % (name, build.variable(name)) for name in SAME]
    run(['cmake', '-S', source, '-B', folder, '-G', build.variable('CMAKE_GENERATOR'), *options,
         '-DRECOUP_COMMIT=' + commit, '-DRECOUP_TESTS=OFF', '-DRECOUP_BENCH=OFF',
         '-DRECOUP_EXAMPLES=OFF'])


def test(build, folder):
    source = folder / 'sources'
    copy_sources(build.source, source)
    # So is the simulator for browsers, where somebody has made it.
    module = build.source / 'build' / 'play' / 'recoup-play.js'
    if module.exists():
        (source / 'build' / 'play').mkdir(parents=True)
        shutil.copy(module, source / 'build' / 'play')
    configure(build, source, folder / 'build')
    make_packages(source, folder / 'build', folder / 'packages')
    first = {path.name: path.read_bytes() for path in build.packages.iterdir()}
    again = {path.name: path.read_bytes() for path in (folder / 'packages').iterdir()}
    expect(first.keys() == again.keys(), 'other packages: %s, %s' % (sorted(first), sorted(again)))
    differing = [name for name in first if first[name] != again[name]]
    expect(not differing, 'built in another folder they differ: %s' % differing)
    return '%d packages are the same' % len(first)


if __name__ == '__main__':
    main(test)
