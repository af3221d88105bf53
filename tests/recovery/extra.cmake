# SPDX-License-Identifier: GPL-3.0-or-later
add_test(NAME recovery.mutation COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/recovery/test_mutation.py)
