# SPDX-License-Identifier: GPL-3.0-or-later
#
# The summary of scripts/test, on what CTest, unittest and cmocka really print.
add_executable(summary_cases cases.c)
set_target_properties(summary_cases PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_include_directories(summary_cases PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(summary_cases PRIVATE recoup_flags cmocka)
recoup_test(summary.counts IN quick PYTHON test_summary.py $<TARGET_FILE:summary_cases>)
