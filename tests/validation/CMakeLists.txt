# SPDX-License-Identifier: GPL-3.0-or-later
#
# The committed sweeps against closed forms. Small samples have only the quickest curves, with
# fewer runs. CI needs all runs: 100 of them miss an event rate that is wrong by a fifth.
recoup_sample(options "--replications=60;--only=fl;--only=le;--only=rc" "" "")
recoup_test(validation.closed_forms IN quick release COST 70
    PYTHON closed_forms.py --recoup ${recoup} ${PROJECT_SOURCE_DIR}/scenarios/sweeps/validation
    ${options})
set_tests_properties(validation.closed_forms PROPERTIES TIMEOUT 900)
if(NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE)
    recoup_test(validation.fails_when_it_should IN release
        PYTHON test_closed_forms.py ${recoup} ${PROJECT_SOURCE_DIR}/scenarios/sweeps/validation)
endif()

# The rows of targets.csv: worlds under the profile flink-1.20, and queues on the kernel.
function(validation_program name support)
    add_executable(validation_${name} ${name}.c)
    set_target_properties(validation_${name} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_link_libraries(validation_${name} PRIVATE ${support} m)
endfunction()
validation_program(simulate models_support)
validation_program(queues sim_support)

# The page in the documentation has the results of all runs.
set(page ${PROJECT_SOURCE_DIR}/validation/closed-forms.md)
recoup_sample(runs --share=12 --check=${page} --check=${page})
# Thousands of runs, whose numbers a sanitized build would only give again.
if(NOT RECOUP_SANITIZE)
    recoup_test(validation.targets IN release UPDATES
        PYTHON targets.py --programs ${CMAKE_BINARY_DIR}/tests ${runs})
    set_tests_properties(validation.targets PROPERTIES TIMEOUT 900)
endif()
recoup_test(validation.targets_fail_when_they_should IN release PYTHON test_targets.py)
