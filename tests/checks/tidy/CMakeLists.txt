# SPDX-License-Identifier: GPL-3.0-or-later
#
# The static rules. Instrumented builds skip the symbols of the archives, because the sanitizers and
# coverage import many of their own.
recoup_test(tidy.files IN quick release COST 16 PYTHON tidy.py ${PROJECT_SOURCE_DIR})
recoup_test(tidy.compiler_flags IN release
    PYTHON tidy.py ${PROJECT_SOURCE_DIR}
    --compile-commands ${CMAKE_BINARY_DIR}/compile_commands.json)
recoup_test(tidy.finds_planted_sins IN release PYTHON test_tidy.py)
if(TARGET recoup_host AND NOT RECOUP_LIBRARY_ONLY)
    set(relinked "")
    if(RECOUP_LTO_COMPILE)
        set(relinked --relinked)
    endif()
    recoup_test(tidy.same_objects IN release
        PYTHON same_objects.py $<TARGET_FILE:librecoup> $<TARGET_FILE:master> ${relinked} ${recoup})
endif()
if(NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE)
    recoup_test(tidy.symbols_of_librecoup IN quick release
        PYTHON symbols.py $<TARGET_FILE:librecoup> ${CMAKE_CURRENT_SOURCE_DIR}/recovery-symbols.txt)
    if(TARGET recoup_host)
        recoup_test(tidy.symbols_of_the_host IN quick release
            PYTHON symbols.py $<TARGET_FILE:recoup_host>
            ${CMAKE_CURRENT_SOURCE_DIR}/host-symbols.txt)
    endif()
    if(NOT RECOUP_LIBRARY_ONLY)
        recoup_test(tidy.symbols_of_libsim IN quick release
            PYTHON symbols.py $<TARGET_FILE:sim> ${CMAKE_CURRENT_SOURCE_DIR}/sim-symbols.txt)
        recoup_test(tidy.symbols_of_models IN quick release
            PYTHON symbols.py $<TARGET_FILE:models> ${CMAKE_CURRENT_SOURCE_DIR}/models-symbols.txt)
        recoup_test(tidy.symbols_of_util IN quick release
            PYTHON symbols.py $<TARGET_FILE:recoup_util>
            ${CMAKE_CURRENT_SOURCE_DIR}/util-symbols.txt)
        recoup_test(tidy.symbols_of_scenarios IN quick release
            PYTHON symbols.py $<TARGET_FILE:loader>
            ${CMAKE_CURRENT_SOURCE_DIR}/loader-symbols.txt)
    endif()
endif()
