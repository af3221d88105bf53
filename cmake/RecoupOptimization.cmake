# SPDX-License-Identifier: GPL-3.0-or-later
#
# Much of the code runs once per command, and -O3 nearly doubles the time to compile it. Before
# lowering a target, check that no benchmark in bench/ slows by more than 10%.

# recoup_reduce_optimization(LEVEL TARGET...): compiles the targets with LEVEL where a Release build
# would use -O3. Another level is the builder's own choice, and the determinism checks need theirs
# for the whole core.
function(recoup_reduce_optimization level)
    if(CMAKE_C_FLAGS_RELEASE MATCHES "-O3" AND NOT RECOUP_CORE_ONLY)
        foreach(target ${ARGN})
            target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:${level}>)
        endforeach()
    endif()
endfunction()
