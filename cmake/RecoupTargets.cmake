# SPDX-License-Identifier: GPL-3.0-or-later
#
# One set of flags for the whole house, and one function per kind of target.
# No target sets a language flag of its own, except for the ban on floating point
# in recovery/ and sim/ (RecoupNoFloatingPoint below).
find_package(PkgConfig REQUIRED)

add_library(recoup_flags INTERFACE)
target_compile_options(recoup_flags INTERFACE
    -ffp-contract=off
    # Assertion messages name the same file in every checkout, also from a shared cache.
    "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/="
    -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wdouble-promotion -Wfloat-equal
    -Wshadow -Wundef -Wstrict-prototypes -Wmissing-prototypes -Wvla -Wswitch-enum
    # A new kind of fault or event must not build until every switch handles it.
    -Werror=switch)
if(RECOUP_WERROR)
    target_compile_options(recoup_flags INTERFACE -Werror)
endif()
if(RECOUP_SANITIZE)
    target_compile_options(recoup_flags INTERFACE
        -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
        # Without any optimization the simulator's tests take three times as long.
        $<$<CONFIG:Debug>:-O1>
        # Behind the sanitizers' calls gcc no longer sees how long a number can be.
        $<$<C_COMPILER_ID:GNU>:-Wno-format-truncation>)
    target_link_options(recoup_flags INTERFACE -fsanitize=address,undefined)
    # The tests link 200 programs and start thousands. These options halve the time of a link, and
    # save a third of a short command's time, which goes to relocations.
    include(CheckLinkerFlag)
    set(fast_start -fsanitize=address,undefined -static-libasan -static-libubsan -no-pie
        -fuse-ld=gold)
    check_linker_flag(C "${fast_start}" RECOUP_HAS_FAST_START)
    if(RECOUP_HAS_FAST_START)
        target_link_options(recoup_flags INTERFACE
            "$<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:${fast_start}>")
    endif()
endif()
if(RECOUP_COVERAGE)
    target_compile_options(recoup_flags INTERFACE --coverage)
    target_link_options(recoup_flags INTERFACE --coverage)
    target_compile_definitions(recoup_flags INTERFACE RECOUP_COVERAGE)
endif()
recoup_lto_linking(recoup_flags)
option(RECOUP_FUZZ "Build the libFuzzer targets (clang)" OFF)
if(RECOUP_FUZZ)
    target_compile_options(recoup_flags INTERFACE -fsanitize=fuzzer-no-link)
endif()

# recoup_glob(VARIABLE PATTERN...): the files that match. A pattern without a match is an error,
# because a moved folder would otherwise silently drop out of a build or a check.
function(recoup_glob variable)
    set(files "")
    foreach(pattern IN LISTS ARGN)
        file(GLOB found CONFIGURE_DEPENDS ${pattern})
        if(NOT found)
            message(FATAL_ERROR "No file matches ${pattern}")
        endif()
        list(APPEND files ${found})
    endforeach()
    list(SORT files)
    set(${variable} ${files} PARENT_SCOPE)
endfunction()

# recoup_folder(TARGET [ROOM...]): a static library of every C file of the current folder and of
# these folders in it.
function(recoup_folder target)
    set(patterns "")
    file(GLOB own CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
    if(own OR NOT ARGN)
        set(patterns ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
    endif()
    foreach(room ${ARGN})
        list(APPEND patterns ${CMAKE_CURRENT_SOURCE_DIR}/${room}/*.c)
    endforeach()
    recoup_static_library(${target} ${patterns})
endfunction()

# recoup_room(TARGET ROOM): a static library of every C file of one folder in the current one.
function(recoup_room target room)
    recoup_static_library(${target} ${CMAKE_CURRENT_SOURCE_DIR}/${room}/*.c)
endfunction()

function(recoup_static_library target)
    recoup_glob(sources ${ARGN})
    list(FILTER sources EXCLUDE REGEX "/main\\.c$")
    add_library(${target} STATIC ${sources})
    target_link_libraries(${target} PRIVATE recoup_flags)
    target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR})
    # The program's modules include each other without the prefix program/.
    set(program ${PROJECT_SOURCE_DIR}/program)
    cmake_path(IS_PREFIX program "${CMAKE_CURRENT_SOURCE_DIR}" is_in_program)
    if(is_in_program)
        target_include_directories(${target} PUBLIC ${program})
    endif()
endfunction()

# recoup_ban_floating_point(TARGET SOURCE...): any double in these sources is a compile error.
# Only gcc enforces the flag; a test looks for soft-float calls where clang accepts it silently.
function(recoup_ban_floating_point)
    if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|aarch64"
       AND NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE)
        set_property(SOURCE ${ARGN} APPEND PROPERTY COMPILE_OPTIONS -mgeneral-regs-only)
        if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
            # Without vector registers gcc clears small structs by `rep stos`, which takes as long
            # as dozens of stores.
            set_property(SOURCE ${ARGN} APPEND PROPERTY COMPILE_OPTIONS
                -mmemset-strategy=unrolled_loop:256:noalign,libcall:-1:noalign)
        endif()
    endif()
endfunction()
