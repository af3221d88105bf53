# SPDX-License-Identifier: GPL-3.0-or-later
#
# The module is compiled once, whichever build asks first; `recoup play` finds it beside the build.
if(NOT RECOUP_SANITIZE)
    add_test(NAME play.page COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_play.py
        --recoup $<TARGET_FILE:recoup> --source ${PROJECT_SOURCE_DIR}
        --module ${PROJECT_SOURCE_DIR}/build/play/recoup-play.js)
    set_tests_properties(play.page PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
endif()
