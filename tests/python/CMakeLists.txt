# SPDX-License-Identifier: GPL-3.0-or-later
#
# The Python module with the program of this build. tests/packages/ tests the installed package.
add_test(NAME python.module COMMAND Python3::Interpreter -B
    ${CMAKE_CURRENT_SOURCE_DIR}/test_module.py $<TARGET_FILE:recoup>)
set_tests_properties(python.module PROPERTIES ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/python")
