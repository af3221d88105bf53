# SPDX-License-Identifier: GPL-3.0-or-later
#
# Files as users have them, in every command.
foreach(name files secrets)
    add_test(NAME inputs.${name} COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
    set_tests_properties(inputs.${name} PROPERTIES ENVIRONMENT
        "RECOUP=$<TARGET_FILE:recoup>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/advisor")
endforeach()
