# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
foreach(source ${sources})
    get_filename_component(name ${source} NAME_WE)
    string(PREPEND name bench_)
    add_executable(${name} ${source})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bench)
    target_link_libraries(${name} PRIVATE recoup_flags recoup_cli)
    recoup_lto(${name})
    if(RECOUP_TESTS)
        add_test(NAME bench.${name}_quick COMMAND ${name} --quick)
        set_tests_properties(bench.${name}_quick PROPERTIES RUN_SERIAL ON)
    endif()
endforeach()
if(RECOUP_TESTS)
    add_test(NAME bench.report_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/report.py --recoup $<TARGET_FILE:recoup> --quick)
    add_test(NAME bench.check_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/check.py --recoup $<TARGET_FILE:recoup> --quick)
    add_test(NAME bench.inputs_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/inputs.py --recoup $<TARGET_FILE:recoup> --quick)
    add_test(NAME bench.lint_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/lint.py --recoup $<TARGET_FILE:recoup> --quick)
    add_test(NAME bench.fuzz_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/fuzz.py --recoup $<TARGET_FILE:recoup> --quick)
    if(NOT RECOUP_SANITIZE)
        add_test(NAME bench.advise_quick COMMAND ${Python3_EXECUTABLE}
            ${CMAKE_CURRENT_SOURCE_DIR}/advise.py --recoup $<TARGET_FILE:recoup> --quick)
        add_test(NAME bench.tune_quick COMMAND ${Python3_EXECUTABLE}
            ${CMAKE_CURRENT_SOURCE_DIR}/tune.py --recoup $<TARGET_FILE:recoup> --quick)
        add_test(NAME bench.scale_quick COMMAND ${Python3_EXECUTABLE}
            ${CMAKE_CURRENT_SOURCE_DIR}/scale.py --recoup $<TARGET_FILE:recoup> --quick)
    endif()
    add_test(NAME bench.fleet_quick COMMAND ${Python3_EXECUTABLE}
        ${CMAKE_CURRENT_SOURCE_DIR}/fleet.py --recoup $<TARGET_FILE:recoup> --quick)
endif()

# Beside other simulators, where the builder has them; scripts/bench-cimba gets and builds one.
set(RECOUP_CIMBA "" CACHE PATH "Folder of Cimba with include/, src/ and build/src/libcimba.a")
if(RECOUP_CIMBA)
    find_package(Threads REQUIRED)
    add_executable(bench_cimba peers/cimba.c)
    set_target_properties(bench_cimba PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bench
        C_STANDARD 17)
    target_include_directories(bench_cimba SYSTEM PRIVATE ${RECOUP_CIMBA}/include ${RECOUP_CIMBA}/src)
    target_link_libraries(bench_cimba PRIVATE recoup_flags sim
        ${RECOUP_CIMBA}/build/src/libcimba.a Threads::Threads m)
    recoup_lto(bench_cimba)
endif()
