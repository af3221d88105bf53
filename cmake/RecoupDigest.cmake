# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup_source_digest(TARGET) adds database_source_digest() to TARGET. The digest covers the
# text of the sources that can change the result of a run, and their names as they are included.
#
# This file is also the script that writes the function. It runs in every build, so that it does not
# depend on modification times, and leaves OUT untouched if the digest is the same.
if(CMAKE_SCRIPT_MODE_FILE)
    cmake_minimum_required(VERSION 4.4)
    function(root_of name variable)
        if(name MATCHES "^(recovery|sim|models)/")
            set(${variable} "${SOURCE}" PARENT_SCOPE)
        else()
            set(${variable} "${SOURCE}/program" PARENT_SCOPE)
        endif()
    endfunction()
    set(patterns
        recovery/* sim/* models/* loader/* config/* util/*
        # These start the runs and turn them into stored values.
        experiment/cache experiment/executor
        experiment/design experiment/table commands/run/single experiment/trunk tuning/runner/work
        experiment/run/columns experiment/run/cost experiment/run/cut_off experiment/run/record
        experiment/run/observation experiment/run/spared database/cells)
    set(names "")
    foreach(pattern IN LISTS patterns)
        root_of(${pattern} root)
        file(GLOB_RECURSE found RELATIVE "${root}" "${root}/${pattern}.[ch]")
        if(NOT found)
            message(FATAL_ERROR "No source matches ${pattern}; update ${CMAKE_SCRIPT_MODE_FILE}")
        endif()
        list(APPEND names ${found})
    endforeach()
    # No run uses these folders. Editors and archivers leave hidden files.
    list(FILTER names EXCLUDE REGEX "^recovery/host/|^loader/print/|/\\.")
    list(SORT names)
    set(listing "")
    foreach(name IN LISTS names)
        root_of(${name} root)
        # Unlike file(SHA256), READ drops the carriage returns that a checkout may have added.
        file(READ "${root}/${name}" text)
        string(SHA256 hash "${text}")
        string(APPEND listing "${hash}  ${name}\n")
    endforeach()
    string(SHA256 digest "${listing}")
    string(SUBSTRING ${digest} 0 16 digest)
    file(CONFIGURE OUTPUT "${OUT}" @ONLY CONTENT [[
#include "database/source_digest.h"

const char *database_source_digest(void)
{
    // The linker would share the end of a literal with other strings, and a test patches this one.
    static const char digest[] = "@digest@";

    return digest;
}
]])
    return()
endif()

function(recoup_source_digest target)
    set(out ${PROJECT_BINARY_DIR}/source_digest.c)
    add_custom_target(recoup_digest BYPRODUCTS ${out}
        COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUT=${out}
                -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
        COMMENT "" VERBATIM)
    add_dependencies(${target} recoup_digest)
    target_sources(${target} PRIVATE ${out})
endfunction()
