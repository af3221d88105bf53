# SPDX-License-Identifier: GPL-3.0-or-later
#
# docs/library/disk-format.md against the library: a decoder written from the document alone reads
# what the library has written, whole and damaged, and both must say the same.
add_executable(format_stores stores.c)
target_link_libraries(format_stores PRIVATE testing_support)
add_executable(format_answers answers.c)
target_link_libraries(format_answers PRIVATE recoup_flags inspect)
add_executable(format_damages damages.c)
target_link_libraries(format_damages PRIVATE recoup_flags inspect)
foreach(target format_stores format_answers format_damages)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tests)
endforeach()
if(RECOUP_SMALL_SAMPLES)
    set(every 7)
else()
    set(every 1)
endif()
add_test(NAME format.read_alike COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_format.py $<TARGET_FILE:format_stores>
    $<TARGET_FILE:format_answers> ${every})
set_tests_properties(format.read_alike PROPERTIES SKIP_RETURN_CODE 77)
# 1,000 random damages of logs that two to four masters have written.
add_test(NAME format.damages COMMAND sh -c
    "rm -rf damages && mkdir damages && $<TARGET_FILE:format_stores> damages && $<TARGET_FILE:format_damages> damages 1000")
