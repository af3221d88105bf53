# SPDX-License-Identifier: GPL-3.0-or-later
#
# Names all missing system packages at once, with the command that installs them, and rejects an
# old compiler.

function(recoup_check_requirements)
    # Pairs of a pkg-config module and its Debian package.
    set(libraries libxxhash libxxhash-dev)
    if(NOT RECOUP_LIBRARY_ONLY)
        list(APPEND libraries yaml-0.1 libyaml-dev)
    endif()
    if(NOT RECOUP_LIBRARY_ONLY AND NOT RECOUP_CORE_ONLY)
        list(APPEND libraries gsl libgsl-dev jansson libjansson-dev liblz4 liblz4-dev
            snappy libsnappy-dev sqlite3 libsqlite3-dev libzstd libzstd-dev zlib zlib1g-dev)
    endif()

    set(missing "")
    find_program(compiler NAMES cc gcc clang NO_CACHE)
    # pip's build sets CC to the compiler that built Python, even if it is not installed.
    get_filename_component(named_compiler "$ENV{CC}" PROGRAM PROGRAM_ARGS arguments)
    if(NOT compiler AND NOT CMAKE_C_COMPILER AND NOT named_compiler)
        message(FATAL_ERROR "Recoup needs GCC 16 or Clang 22, but found no C compiler.")
    endif()
    find_package(PkgConfig QUIET)
    if(NOT PKG_CONFIG_FOUND)
        list(APPEND missing pkg-config)
    endif()
    while(libraries)
        list(POP_FRONT libraries module package)
        unset(REQUIREMENT_FOUND CACHE)
        if(PKG_CONFIG_FOUND)
            pkg_check_modules(REQUIREMENT QUIET ${module})
        endif()
        if(NOT REQUIREMENT_FOUND)
            list(APPEND missing ${package})
        endif()
    endwhile()
    # These have no pkg-config module.
    if(NOT RECOUP_LIBRARY_ONLY)
        find_path(RECOUP_UTHASH_INCLUDE uthash.h PATHS /usr/include /usr/local/include)
        if(NOT RECOUP_UTHASH_INCLUDE)
            list(APPEND missing uthash-dev)
        endif()
    endif()
    if(NOT RECOUP_LIBRARY_ONLY AND NOT RECOUP_CORE_ONLY)
        find_path(RECOUP_UNISTRING_INCLUDE unistr.h PATHS /usr/include /usr/local/include)
        if(NOT RECOUP_UNISTRING_INCLUDE)
            list(APPEND missing libunistring-dev)
        endif()
    endif()
    find_program(emscripten emcc NO_CACHE)
    if(RECOUP_PLAY AND NOT emscripten)
        list(APPEND missing emscripten)
    endif()

    if(missing)
        list(JOIN missing " " packages)
        message(FATAL_ERROR "Recoup needs system packages that are not installed. "
            "On Debian or Ubuntu, run this command and try again:\n"
            "  sudo apt-get install ${packages}\n"
            "On other systems, install the development packages of the same libraries.")
    endif()
endfunction()

# librecoup is compiled by the engine that embeds it, and the simulator's core by Debian's cross
# compilers and Emscripten. Both therefore build with any compiler that has a mode for C23.
function(recoup_check_compiler)
    set(oldest_GNU 16)
    set(oldest_Clang 22)
    if(NOT RECOUP_LIBRARY_ONLY AND NOT RECOUP_CORE_ONLY AND
       CMAKE_C_COMPILER_VERSION VERSION_LESS "${oldest_${CMAKE_C_COMPILER_ID}}")
        message(FATAL_ERROR "Recoup needs GCC 16 or Clang 22, but ${CMAKE_C_COMPILER} has version "
            "${CMAKE_C_COMPILER_VERSION}. Put a newer one on the PATH as cc and gcc, and delete "
            "${CMAKE_BINARY_DIR}.")
    endif()
endfunction()

recoup_check_requirements()
