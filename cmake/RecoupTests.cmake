# SPDX-License-Identifier: GPL-3.0-or-later
#
# How tests are declared. CONTRIBUTING.md says which builds a test should run in.

# Instrumented builds are too slow for the usual samples.
if(RECOUP_SANITIZE OR RECOUP_COVERAGE)
    set(RECOUP_SMALL_SAMPLES ON)
endif()
set(recoup $<TARGET_FILE:recoup>)
# The CPU time of all tests with MERGE. A new test must fit into it, or replace another.
set(merge_budget_s 750)

# recoup_sample(VARIABLE SMALL USUAL FULL): sets VARIABLE to the sample size of this build.
function(recoup_sample variable small usual full)
    if(RECOUP_SMALL_SAMPLES)
        set(${variable} ${small} PARENT_SCOPE)
    elseif(RECOUP_FULL_SAMPLES)
        set(${variable} ${full} PARENT_SCOPE)
    else()
        set(${variable} ${usual} PARENT_SCOPE)
    endif()
endfunction()

# Adds the cost of a test to that of the merge gate, and fails if the sum exceeds the budget.
function(recoup_charge_merge_budget name cost_s)
    if(NOT cost_s)
        message(FATAL_ERROR "The test ${name} has MERGE, so it must declare its COST")
    endif()
    get_property(spent_s GLOBAL PROPERTY RECOUP_MERGE_COST_S)
    math(EXPR spent_s "0${spent_s} + ${cost_s}")
    if(spent_s GREATER merge_budget_s)
        message(FATAL_ERROR "With ${name}, the tests with MERGE cost ${spent_s} s, but their budget "
            "is ${merge_budget_s} s. Make a test cheaper, or remove its MERGE.")
    endif()
    set_property(GLOBAL PROPERTY RECOUP_MERGE_COST_S ${spent_s})
endfunction()

# recoup_label_test(NAME [IN BUILD...] [MERGE] [COST SECONDS] [UPDATES])
#
#   IN       The builds in which scripts/test runs it: quick, sanitized, release. By default, all.
#   MERGE    `scripts/test --merge` also runs it, in the release build. It can use only the programs
#            recoup and master, because that mode builds no other.
#   COST     Its rough CPU time, if that is long. Such tests start first, so that no core idles.
#   UPDATES  `scripts/test --update` runs it with RECOUP_UPDATE=1, to rewrite the files that it
#            compares. It can use only the programs that this mode builds.
function(recoup_label_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "MERGE;UPDATES" COST IN)
    set(builds quick sanitized release)
    set(unknown ${test_IN})
    list(REMOVE_ITEM unknown ${builds})
    string(REGEX REPLACE "^[0-9]+$" "" wrong_cost "${test_COST}")
    list(APPEND unknown ${test_UNPARSED_ARGUMENTS} ${test_KEYWORDS_MISSING_VALUES} ${wrong_cost})
    if(unknown)
        message(FATAL_ERROR "The test ${name} has unknown builds or options: ${unknown}")
    endif()
    string(REGEX MATCH "^[^.]+" labels ${name})
    # Labels only exclude, so that a test without any still runs.
    foreach(build ${builds})
        if(test_IN AND NOT build IN_LIST test_IN)
            list(APPEND labels not-${build})
        endif()
    endforeach()
    if(test_COST)
        list(APPEND labels slow)
        set_tests_properties(${name} PROPERTIES COST ${test_COST})
    endif()
    if(test_MERGE)
        recoup_charge_merge_budget(${name} "${test_COST}")
        list(APPEND labels merge)
    endif()
    if(test_UPDATES AND "not-release" IN_LIST labels)
        message(FATAL_ERROR "The test ${name} must run in release, where it updates its files")
    elseif(test_UPDATES)
        list(APPEND labels updates)
    endif()
    set_tests_properties(${name} PROPERTIES LABELS "${labels}")
endfunction()

# recoup_test(NAME [LABEL-OPTION]... COMMAND WORD...)
# recoup_test(NAME [LABEL-OPTION]... PYTHON SCRIPT [WORD]...)
#
# SCRIPT is relative to the calling file. The variable RECOUP names the program, and exit code 77
# skips the test.
function(recoup_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "" "COMMAND;PYTHON")
    if(";${test_COMMAND};${test_PYTHON};" MATCHES ";(IN|MERGE|COST|UPDATES);"
       OR (test_COMMAND AND test_PYTHON))
        message(FATAL_ERROR "The test ${name} must end with one COMMAND or PYTHON")
    endif()
    if(test_PYTHON)
        list(POP_FRONT test_PYTHON script)
        cmake_path(ABSOLUTE_PATH script BASE_DIRECTORY ${CMAKE_CURRENT_LIST_DIR})
        set(test_COMMAND ${Python3_EXECUTABLE} ${script} ${test_PYTHON})
    endif()
    add_test(NAME ${name} COMMAND ${test_COMMAND})
    set(environment RECOUP_FULL_SAMPLES=$<BOOL:${RECOUP_FULL_SAMPLES}>)
    if(TARGET recoup)
        list(APPEND environment RECOUP=${recoup})
    endif()
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "${environment}" SKIP_RETURN_CODE 77)
    recoup_label_test(${name} ${test_UNPARSED_ARGUMENTS})
endfunction()

# recoup_test_folder(FOLDER LIBRARY... [EXCEPT SUBFOLDER...])
#
# Every test_*.c below tests/FOLDER is one executable and one test: tests/experiment/run/test_many.c
# is the test experiment.run.test_many. FOLDER's support*.c are compiled once, as the library
# FOLDER_support, which other folders may name as a LIBRARY.
function(recoup_test_folder folder)
    set(root ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
    file(GLOB_RECURSE sources RELATIVE ${root} CONFIGURE_DEPENDS ${root}/test_*.c)
    cmake_parse_arguments(PARSE_ARGV 1 given "" "" EXCEPT)
    foreach(subfolder ${given_EXCEPT})
        list(FILTER sources EXCLUDE REGEX "^${subfolder}/")
    endforeach()
    if(NOT sources)
        message(FATAL_ERROR "${root} has no test_*.c")
    endif()
    file(GLOB shared CONFIGURE_DEPENDS ${root}/support*.c)
    string(REPLACE "/" "_" support ${folder}_support)
    if(shared)
        add_library(${support} OBJECT ${shared})
        # Objects, unlike an archive, also replace functions that only the product's code calls.
        target_sources(${support} INTERFACE $<TARGET_OBJECTS:${support}>)
        recoup_reduce_optimization(${support})
        set(scope PUBLIC)
    else()
        add_library(${support} INTERFACE)
        set(scope INTERFACE)
    endif()
    target_compile_definitions(${support} ${scope}
        RECOUP_SOURCE_DIR="${PROJECT_SOURCE_DIR}" RECOUP_BINARY_DIR="${CMAKE_BINARY_DIR}")
    target_include_directories(${support} ${scope} ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tests)
    target_link_libraries(${support} ${scope} recoup_flags ${given_UNPARSED_ARGUMENTS} cmocka)
    foreach(source ${sources})
        string(REGEX REPLACE "\\.c$" "" name ${folder}/${source})
        string(REPLACE "/" "_" target ${name})
        string(REPLACE "/" "." test ${name})
        add_executable(${target} ${root}/${source})
        set_target_properties(${target} PROPERTIES
            RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
        target_link_libraries(${target} PRIVATE ${support})
        target_link_options(${target} PRIVATE $<$<BOOL:${RECOUP_HAS_GOLD}>:-fuse-ld=gold>)
        recoup_reduce_optimization(${target})
        add_test(NAME ${test} COMMAND ${target})
        set_tests_properties(${test} PROPERTIES LABELS "${folder};quick"
            ENVIRONMENT "ASAN_OPTIONS=handle_segv=2;UBSAN_OPTIONS=print_stacktrace=1" TIMEOUT 900)
    endforeach()
endfunction()
