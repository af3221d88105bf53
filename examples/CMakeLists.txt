# SPDX-License-Identifier: Apache-2.0
#
# The example is built twice from the same files: here, by the build of the project, and from
# outside, with what was installed (find_package; pkg-config does as well, see
# recovery/docs/embedding.md).
cmake_minimum_required(VERSION 4.4)
if(NOT TARGET recoup_host)
    project(recoup_examples LANGUAGES C)
    set(CMAKE_C_STANDARD 23)
    find_package(recoup 0.1 REQUIRED COMPONENTS host)
endif()
add_executable(master master.c)
if(TARGET recoup_host)
    set_target_properties(master PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/examples)
    target_include_directories(master PRIVATE ${CMAKE_BINARY_DIR}/include)
    target_link_libraries(master PRIVATE recoup_flags recoup_host)
else()
    target_link_libraries(master PRIVATE recoup::host)
endif()
