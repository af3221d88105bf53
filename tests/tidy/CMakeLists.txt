# SPDX-License-Identifier: GPL-3.0-or-later
#
# The rules of the house. The symbols of an archive are only looked at in optimized builds: the
# sanitizers and coverage import much of their own.
set(tidy ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME tidy.files COMMAND ${tidy}/tidy.py ${PROJECT_SOURCE_DIR})
add_test(NAME tidy.compiler_flags COMMAND ${tidy}/tidy.py ${PROJECT_SOURCE_DIR}
    --compile-commands ${CMAKE_BINARY_DIR}/compile_commands.json)
add_test(NAME tidy.finds_planted_sins COMMAND ${tidy}/test_tidy.py)
if(TARGET recoup_host AND NOT RECOUP_LIBRARY_ONLY)
    set(relinked "")
    if(RECOUP_LTO_COMPILE)
        set(relinked --relinked)
    endif()
    add_test(NAME tidy.same_objects COMMAND ${tidy}/same_objects.py $<TARGET_FILE:librecoup>
        $<TARGET_FILE:master> ${relinked} $<TARGET_FILE:recoup>)
endif()
if(NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE AND CMAKE_BUILD_TYPE STREQUAL "Release")
    add_test(NAME tidy.symbols_of_librecoup COMMAND ${tidy}/symbols.py
        $<TARGET_FILE:librecoup> ${CMAKE_CURRENT_SOURCE_DIR}/recovery-symbols.txt)
    if(TARGET recoup_host)
        add_test(NAME tidy.symbols_of_the_host COMMAND ${tidy}/symbols.py
            $<TARGET_FILE:recoup_host> ${CMAKE_CURRENT_SOURCE_DIR}/host-symbols.txt)
    endif()
    if(NOT RECOUP_LIBRARY_ONLY)
        add_test(NAME tidy.symbols_of_libsim COMMAND ${tidy}/symbols.py
            $<TARGET_FILE:sim> ${CMAKE_CURRENT_SOURCE_DIR}/sim-symbols.txt)
        add_test(NAME tidy.symbols_of_models COMMAND ${tidy}/symbols.py
            $<TARGET_FILE:models> ${CMAKE_CURRENT_SOURCE_DIR}/models-symbols.txt)
        add_test(NAME tidy.symbols_of_util COMMAND ${tidy}/symbols.py
            $<TARGET_FILE:recoup_util> ${CMAKE_CURRENT_SOURCE_DIR}/util-symbols.txt)
        add_test(NAME tidy.symbols_of_scenarios COMMAND ${tidy}/symbols.py
            $<TARGET_FILE:scenarios> ${CMAKE_CURRENT_SOURCE_DIR}/scenarios-symbols.txt)
    endif()
endif()
