# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds of recoup with a planted change each: two that `recoup check` and `recoup diff` must tell
# apart, one that crashes in the middle of a check, one with a bug that an invariant finds, one
# for which the machine is small, and one with a failing assertion.
foreach(planted reordering behaviour crashing finding small asserting)
    add_executable(recoup_${planted} cli/planted/${planted}.c ${PROJECT_SOURCE_DIR}/program/main/main.c)
    set_target_properties(recoup_${planted} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_include_directories(recoup_${planted} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(recoup_${planted} PRIVATE recoup_flags recoup_main)
    # The names are the linker's, not ours.
    target_compile_options(recoup_${planted} PRIVATE $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
endforeach()
target_link_options(recoup_reordering PRIVATE LINKER:--wrap=world_push)
target_link_options(recoup_behaviour PRIVATE LINKER:--wrap=model_run,--wrap=model_run_pair)
target_link_options(recoup_crashing PRIVATE LINKER:--wrap=model_run,--wrap=model_run_pair)
target_link_options(recoup_finding PRIVATE LINKER:--wrap=ledger_finish)
target_link_options(recoup_small PRIVATE LINKER:--wrap=util_memory_share)
target_link_options(recoup_asserting PRIVATE LINKER:--wrap=recoup_step)
recoup_test(cli.assertions PYTHON test_assertions.py $<TARGET_FILE:recoup_asserting>)

# The project's own scenarios are what their baselines say, whatever the compiler: CONTRIBUTING.md
# tells how a change is accepted.
recoup_test(check.scenarios COMMAND recoup check ${PROJECT_SOURCE_DIR}/scenarios --strict)

# A signal in the middle of many runs.
recoup_test(cli.interrupt PYTHON test_interrupt.py ${recoup})

recoup_test(cli.causes IN quick sanitized PYTHON test_causes.py ${recoup})
recoup_test(cli.first_scenario IN release MERGE COST 15
    PYTHON test_first_scenario.py ${recoup} ${PROJECT_SOURCE_DIR})
recoup_test(cli.findings IN release COST 10 PYTHON test_findings.py ${recoup})
recoup_test(cli.one_view IN quick sanitized PYTHON test_one_view.py ${recoup})
recoup_test(cli.misread_input IN quick sanitized PYTHON test_misread_input.py ${recoup})
recoup_test(cli.untested IN quick sanitized PYTHON test_untested.py ${recoup})
recoup_test(cli.expectations IN quick sanitized PYTHON test_expectations.py ${recoup})
recoup_test(cli.guards IN quick sanitized COST 5 PYTHON test_guards.py ${recoup})
recoup_test(cli.ci_check IN quick PYTHON test_ci_check.py)
recoup_test(cli.verdicts IN quick sanitized COST 15 PYTHON test_verdicts.py ${recoup})
recoup_test(cli.one_verdict IN release COST 60 PYTHON test_one_verdict.py ${recoup})
recoup_test(cli.one_cell IN release COST 35 PYTHON test_one_cell.py ${recoup})
recoup_test(cli.evidence IN sanitized COST 15 PYTHON test_evidence.py ${recoup})
recoup_test(cli.sink_screens IN quick PYTHON test_sink_screens.py ${recoup})
recoup_test(cli.additions IN quick PYTHON test_additions.py ${recoup})
recoup_test(cli.clusters IN quick sanitized PYTHON test_clusters.py ${recoup})
recoup_test(cli.history_start IN quick sanitized COST 15 PYTHON test_history_start.py ${recoup})
# The number of seeds for the intervals, and of histories for the tuning.
recoup_sample(histories "10;1" "10;5" "200;20")
recoup_test(cli.random_times IN quick sanitized COST 2 PYTHON test_random_times.py ${recoup})
recoup_test(cli.history_weights IN sanitized COST 15 PYTHON test_history_weights.py ${recoup})
recoup_test(cli.history_costs IN release COST 30 PYTHON test_history_costs.py ${recoup} ${histories})
recoup_test(cli.failure_history IN quick release COST 10 PYTHON test_failure_history.py ${recoup})
recoup_test(cli.own_faults IN release COST 40 PYTHON test_own_faults.py ${recoup})
recoup_test(cli.routes IN release COST 30 PYTHON test_routes.py ${recoup})
recoup_test(cli.changed_code IN quick
    COMMAND ${CMAKE_COMMAND} -E env CMAKE=${CMAKE_COMMAND} ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/test_changed_code.py ${recoup})
recoup_test(cli.metrics IN quick sanitized PYTHON test_metrics.py ${recoup})
recoup_test(cli.cut_off IN quick sanitized PYTHON test_cut_off.py ${recoup})
recoup_test(cli.misreports PYTHON test_misreports.py ${recoup})
recoup_test(cli.answers IN quick PYTHON test_answers.py ${recoup})
recoup_test(cli.policies IN quick PYTHON test_policies.py ${recoup})
recoup_test(cli.recovery_off IN quick PYTHON test_recovery_off.py ${recoup})
recoup_test(cli.labels IN quick sanitized PYTHON test_labels.py ${recoup})
recoup_test(cli.help_and_names IN release MERGE COST 15 PYTHON test_help_and_names.py ${recoup})
recoup_test(cli.stated_values IN quick sanitized PYTHON test_stated_values.py ${recoup})
recoup_test(cli.database_errors IN quick sanitized PYTHON test_database_errors.py ${recoup})
recoup_test(cli.platforms IN quick sanitized PYTHON test_platforms.py ${recoup})
recoup_test(cli.fuzz_patches_apply IN release
    PYTHON ${PROJECT_SOURCE_DIR}/scripts/fuzz-planted --check)
recoup_test(cli.out_of_memory IN release PYTHON test_out_of_memory.py ${recoup})

# Builds of recoup in which one file has a planted bug. Its object takes the place of
# the one in the archive.
find_program(PATCH_PROGRAM patch)
recoup_glob(tested_patches recovery/planted/tested/*.patch flink/planted/*.patch)
if(PATCH_PROGRAM)
    foreach(patch ${tested_patches})
        get_filename_component(name ${patch} NAME_WE)
        file(STRINGS ${patch} original REGEX "^--- a/")
        string(REPLACE "--- a/" "${PROJECT_SOURCE_DIR}/" original "${original}")
        # A patch that no longer applies must fail the test, and not the build.
        add_custom_command(OUTPUT ${name}.c DEPENDS ${patch} ${original}
            COMMAND ${PATCH_PROGRAM} -s -f -r - -o ${name}.c -i ${patch} ${original}
                || ${CMAKE_COMMAND} -E copy ${original} ${name}.c)
        add_executable(recoup_${name} ${name}.c ${PROJECT_SOURCE_DIR}/program/main/main.c)
        set_target_properties(recoup_${name} PROPERTIES
            RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
        target_include_directories(recoup_${name} PRIVATE ${PROJECT_SOURCE_DIR})
        target_link_libraries(recoup_${name} PRIVATE recoup_flags recoup_main)
    endforeach()
endif()
recoup_test(cli.library_bugs IN release
    PYTHON test_library_bugs.py ${recoup} ${CMAKE_BINARY_DIR}/tests)
recoup_label_test(cli.test_many IN release)
recoup_label_test(cli.test_signals COST 10)
