#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An engine takes the library from a git URL by FetchContent, and gets nothing but the library."""
import shutil

from support import Skipped, copy_sources, expect, main, run

ENGINE = '''
cmake_minimum_required(VERSION 4.4)
project(engine LANGUAGES C)
include(FetchContent)
FetchContent_Declare(recoup GIT_REPOSITORY %s GIT_TAG main)
FetchContent_MakeAvailable(recoup)
foreach(kind host host_static)
    add_executable(master_${kind} master.c)
    target_compile_definitions(master_${kind} PRIVATE _POSIX_C_SOURCE=200809L)
    target_link_libraries(master_${kind} PRIVATE recoup::${kind})
endforeach()
# The same names as after an installation.
foreach(name recoup recoup_static testing)
    if(NOT TARGET recoup::${name})
        message(FATAL_ERROR "recoup::${name} is absent")
    endif()
endforeach()
foreach(name sim results recoup master recoup_static)
    if(TARGET ${name})
        message(FATAL_ERROR "${name} came along")
    endif()
endforeach()
'''


def repository(build, folder):
    copy_sources(build.source, folder)
    git = ['git', '-C', folder, '-c', 'user.name=test', '-c', 'user.email=test@localhost']
    run(['git', 'init', '-q', '-b', 'main', folder])
    run([*git, 'add', '-A'])
    run([*git, 'commit', '-q', '-m', 'the project'])


def test(build, folder):
    if shutil.which('git') is None:
        raise Skipped('git is absent')
    repository(build, folder / 'recoup')
    engine = folder / 'engine'
    engine.mkdir()
    shutil.copy(build.source / 'examples' / 'master.c', engine)
    (engine / 'CMakeLists.txt').write_text(ENGINE % (folder / 'recoup').as_uri())
    said = run(['cmake', '-S', engine, '-B', engine / 'build', '-DCMAKE_C_COMPILER='
                + build.variable('CMAKE_C_COMPILER')])
    for dependency in ('gsl', 'sqlite', 'yaml', 'jansson'):
        expect(dependency not in said.lower(), 'asked for %s:\n%s' % (dependency, said))
    run(['cmake', '--build', engine / 'build', '-j', '2'])
    for kind in ('host', 'host_static'):
        said = run([engine / 'build' / ('master_' + kind), folder / kind, '1'])
        expect(said.endswith('the job has ended\n'), said)
    return 'an engine was built with the library, shared and static'


if __name__ == '__main__':
    main(test)
