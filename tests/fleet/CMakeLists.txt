# SPDX-License-Identifier: GPL-3.0-or-later
#
# Folders of jobs, by the built program.
add_test(NAME fleet.folders COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_fleet.py
    $<TARGET_FILE:recoup> ${PROJECT_SOURCE_DIR})
