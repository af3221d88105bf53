# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds of recoup with a planted change each: two that `recoup check` and `recoup diff` must tell
# apart, one that crashes in the middle of a check, one with a bug that an invariant finds, one
# for which the machine is small, and one with a failing assertion.
foreach(planted reordering behaviour crashing finding small asserting)
    add_executable(recoup_${planted} cli/planted/${planted}.c ${PROJECT_SOURCE_DIR}/cli/main.c)
    set_target_properties(recoup_${planted} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_include_directories(recoup_${planted} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(recoup_${planted} PRIVATE recoup_flags recoup_cli)
    # The names are the linker's, not ours.
    target_compile_options(recoup_${planted} PRIVATE $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
endforeach()
target_link_options(recoup_reordering PRIVATE LINKER:--wrap=world_push)
target_link_options(recoup_behaviour PRIVATE LINKER:--wrap=model_run,--wrap=model_run_pair)
target_link_options(recoup_crashing PRIVATE LINKER:--wrap=model_run,--wrap=model_run_pair)
target_link_options(recoup_finding PRIVATE LINKER:--wrap=ledger_finish)
target_link_options(recoup_small PRIVATE LINKER:--wrap=results_memory_share)
target_link_options(recoup_asserting PRIVATE LINKER:--wrap=recoup_step)
add_test(NAME cli.assertions COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_assertions.py $<TARGET_FILE:recoup_asserting>)

# The project's own scenarios are what their baselines say, whatever the compiler: CONTRIBUTING.md
# tells how a change is accepted.
add_test(NAME check.scenarios COMMAND recoup check ${PROJECT_SOURCE_DIR}/scenarios --strict)

# A signal in the middle of many runs.
add_test(NAME cli.interrupt COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_interrupt.py $<TARGET_FILE:recoup>)

# What `recoup run` prints of each of them is one screen.
add_test(NAME cli.one_screen COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_one_screen.py $<TARGET_FILE:recoup>
    ${PROJECT_SOURCE_DIR}/scenarios)

# The commands of `recoup advise --drill`, pasted into shells with mock tools.
add_test(NAME cli.drill COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_drill.py $<TARGET_FILE:recoup> ${PROJECT_SOURCE_DIR})

# The timeline of `recoup explain`, and the file types of `recoup lint`.
add_test(NAME cli.explain COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_explain.py $<TARGET_FILE:recoup> ${PROJECT_SOURCE_DIR})
add_test(NAME cli.causes COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_causes.py $<TARGET_FILE:recoup>)
add_test(NAME cli.first_scenario COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_first_scenario.py $<TARGET_FILE:recoup>
    ${PROJECT_SOURCE_DIR})
add_test(NAME cli.lint_files COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_lint_files.py $<TARGET_FILE:recoup> ${PROJECT_SOURCE_DIR})
# Statistical baselines, from the import of a job to a failed check.
add_test(NAME cli.statistical COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_statistical.py ${recoup} ${PROJECT_SOURCE_DIR})
add_test(NAME cli.omissions COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_omissions.py $<TARGET_FILE:recoup>)
add_test(NAME cli.expectations COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_expectations.py $<TARGET_FILE:recoup>)
foreach(name own_faults routes check_rates)
    add_test(NAME cli.${name} COMMAND Python3::Interpreter
        ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_${name}.py ${recoup})
endforeach()
add_test(NAME cli.changed_code COMMAND ${CMAKE_COMMAND} -E env CMAKE=${CMAKE_COMMAND}
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_changed_code.py $<TARGET_FILE:recoup>)
add_test(NAME cli.misreports COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_misreports.py $<TARGET_FILE:recoup>)
add_test(NAME cli.sweep_file COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_sweep_file.py ${recoup})
add_test(NAME cli.front_door COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_front_door.py ${recoup})
add_test(NAME cli.config_layers COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_config_layers.py $<TARGET_FILE:recoup>)
add_test(NAME cli.fuzz_patches_apply COMMAND Python3::Interpreter
    ${PROJECT_SOURCE_DIR}/scripts/fuzz-planted --check)
set_tests_properties(cli.fuzz_patches_apply PROPERTIES SKIP_RETURN_CODE 77)
# Seeded campaigns of `recoup fuzz`, and the files that they write.
add_test(NAME cli.fuzz COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_fuzz.py $<TARGET_FILE:recoup>
    $<TARGET_FILE:recoup_finding> $<TARGET_FILE:recoup_crashing>)
add_test(NAME cli.out_of_memory COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_out_of_memory.py $<TARGET_FILE:recoup>)

# Builds of recoup in which one file of librecoup has a planted bug. Its object takes the place of
# the one in the archive.
find_program(PATCH_PROGRAM patch)
file(GLOB tested_patches CONFIGURE_DEPENDS recovery/planted/tested/*.patch)
if(PATCH_PROGRAM)
    foreach(patch ${tested_patches})
        get_filename_component(name ${patch} NAME_WE)
        file(STRINGS ${patch} original REGEX "^--- a/")
        string(REPLACE "--- a/" "${PROJECT_SOURCE_DIR}/" original "${original}")
        # A patch that no longer applies must fail the test, and not the build.
        add_custom_command(OUTPUT ${name}.c DEPENDS ${patch} ${original}
            COMMAND ${PATCH_PROGRAM} -s -f -r - -o ${name}.c -i ${patch} ${original}
                || ${CMAKE_COMMAND} -E copy ${original} ${name}.c)
        add_executable(recoup_${name} ${name}.c ${PROJECT_SOURCE_DIR}/cli/main.c)
        set_target_properties(recoup_${name} PROPERTIES
            RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
        target_include_directories(recoup_${name} PRIVATE ${PROJECT_SOURCE_DIR})
        target_link_libraries(recoup_${name} PRIVATE recoup_flags recoup_cli)
    endforeach()
endif()
add_test(NAME cli.library_bugs COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_library_bugs.py $<TARGET_FILE:recoup>
    ${CMAKE_BINARY_DIR}/tests)
set_tests_properties(cli.library_bugs PROPERTIES SKIP_RETURN_CODE 77)
