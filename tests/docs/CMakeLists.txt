# SPDX-License-Identifier: GPL-3.0-or-later
#
# The commands in README.md and docs/ work as they stand there.
set(example "")
if(TARGET recoup_host)
    set(example --example $<TARGET_FILE:master>)
endif()
# They are many, and say nothing else in a sanitized build.
if(NOT RECOUP_SANITIZE)
    add_test(NAME docs.commands COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/commands.py --recoup ${recoup} ${example}
        ${PROJECT_SOURCE_DIR})
endif()
# To update the page: cmake --build BUILD --target update_cli_reference
add_test(NAME docs.cli_reference COMMAND diff -u ${PROJECT_SOURCE_DIR}/docs/reference/cli.md
    ${PROJECT_BINARY_DIR}/packaging/manual/pages/cli.md)
add_test(NAME docs.links COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/links.py
    ${PROJECT_SOURCE_DIR})
add_test(NAME docs.queries COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/queries.py
    ${recoup} ${PROJECT_SOURCE_DIR})
# It makes about a thousand runs, which only an optimized build can afford.
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT RECOUP_SANITIZE)
    add_test(NAME docs.sweeps COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/sweeps.py
        --recoup ${recoup} ${PROJECT_SOURCE_DIR})
endif()
add_test(NAME docs.invariants COMMAND ${CMAKE_COMMAND} -E env RECOUP=${recoup}
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_invariants.py)
