# SPDX-License-Identifier: GPL-3.0-or-later
#
# Tests of the real host with processes that are killed.
add_executable(kill_campaign kill_campaign.c kill_recorder.c kill_script.c)
set_target_properties(kill_campaign PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_include_directories(kill_campaign PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(kill_campaign PRIVATE recoup_flags recoup_host)
if(RECOUP_SMALL_SAMPLES)
    set(kills 30)
else()
    set(kills 60)
endif()
add_test(NAME host.kill_campaign COMMAND kill_campaign ${kills})
add_test(NAME host.example_is_killed COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_example.py $<TARGET_FILE:master>)
if(NOT RECOUP_LIBRARY_ONLY)
    add_test(NAME host.example_is_recorded COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/test_recording.py $<TARGET_FILE:master>
        $<TARGET_FILE:recoup>)
endif()
# What a user wrote against the headers of release 0.1.0, with the logs of that release.
add_executable(host_release_job release/job.c)
set_target_properties(host_release_job PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_compile_definitions(host_release_job PRIVATE _POSIX_C_SOURCE=200809L)
target_include_directories(host_release_job PRIVATE ${CMAKE_BINARY_DIR}/include)
target_link_libraries(host_release_job PRIVATE recoup_flags recoup_host)
add_test(NAME host.release COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_release.py
    $<TARGET_FILE:host_release_job> ${PROJECT_SOURCE_DIR}/tests/compatibility)
# Faults of every system call that the host makes, by way of the linker.
add_library(host_calls OBJECT calls.c)
target_include_directories(host_calls PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(host_calls PRIVATE recoup_flags recoup_host)
# The names are the linker's, not ours.
target_compile_options(host_calls PUBLIC $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
foreach(target host_test_calls host_test_call_order host_test_two_processes)
    target_link_libraries(${target} PRIVATE host_calls)
    foreach(call open openat fdopendir readdir mkdir rmdir unlinkat write pread fsync fdatasync
            close)
        target_link_options(${target} PRIVATE LINKER:--wrap=${call})
    endforeach()
endforeach()
# This test replaces the library's steps by a script.
target_link_options(host_test_commands PRIVATE LINKER:--wrap=recoup_step)
