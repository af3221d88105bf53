# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup_commit(TARGET): its sources may include "recoup_commit.h", which defines RECOUP_COMMIT, the
# commit that is built: "c3a26ed41b2a", with "+changes" where the checkout has some. Outside of a
# repository, as in an unpacked archive, -DRECOUP_COMMIT=... names it; else it is "unknown".
#
# This file is also the script that writes the header: on every build, but only where it changes.
if(CMAKE_SCRIPT_MODE_FILE)
    if(NOT COMMIT)
        execute_process(COMMAND git -c safe.directory=* -C ${SOURCE} describe --always --exclude=*
            --abbrev=12 --dirty=+changes OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE
            RESULT_VARIABLE result ERROR_QUIET)
        execute_process(COMMAND git -c safe.directory=* -C ${SOURCE} rev-parse --show-toplevel
            OUTPUT_VARIABLE top OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
        get_filename_component(source ${SOURCE} REALPATH)
        # Sources that were unpacked into somebody else's repository are not of its commit.
        if(NOT result EQUAL 0 OR NOT top STREQUAL source)
            set(COMMIT unknown)
        endif()
    endif()
    file(CONFIGURE OUTPUT ${OUT} CONTENT "#define RECOUP_COMMIT \"@COMMIT@\"\n" @ONLY)
    return()
endif()

set(RECOUP_COMMIT "" CACHE STRING "The commit that is built, where git cannot tell")
mark_as_advanced(RECOUP_COMMIT)

function(recoup_commit target)
    set(folder ${PROJECT_BINARY_DIR}/commit)
    if(NOT TARGET recoup_commit_header)
        add_custom_target(recoup_commit_header BYPRODUCTS ${folder}/recoup_commit.h
            COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DCOMMIT=${RECOUP_COMMIT}
                    -DOUT=${folder}/recoup_commit.h -P ${PROJECT_SOURCE_DIR}/cmake/RecoupCommit.cmake
            COMMENT "" VERBATIM)
    endif()
    add_dependencies(${target} recoup_commit_header)
    target_include_directories(${target} PRIVATE ${folder})
endfunction()
