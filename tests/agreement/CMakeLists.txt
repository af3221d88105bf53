# SPDX-License-Identifier: GPL-3.0-or-later
add_test(NAME agreement.commands COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_agreement.py --recoup ${recoup})
