# SPDX-License-Identifier: GPL-3.0-or-later
#
# The committed sweeps against closed forms. Small samples have only the quickest curves, with
# fewer runs.
set(options)
if(RECOUP_SMALL_SAMPLES)
    set(options --replications 60 --only fl --only le --only rc)
endif()
add_test(NAME validation.closed_forms
    COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/closed_forms.py
    --recoup ${recoup} ${PROJECT_SOURCE_DIR}/scenarios/sweeps/validation ${options})
set_tests_properties(validation.closed_forms PROPERTIES TIMEOUT 900)
if(NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE)
    add_test(NAME validation.fails_when_it_should
        COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_closed_forms.py
        ${recoup} ${PROJECT_SOURCE_DIR}/scenarios/sweeps/validation)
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

# The page in the documentation has the results of all runs. Small samples have a twelfth of them.
if(RECOUP_SMALL_SAMPLES)
    set(runs --share 12)
else()
    set(runs --check ${PROJECT_SOURCE_DIR}/validation/closed-forms.md)
endif()
# Thousands of runs, whose numbers a sanitized build would only give again.
if(NOT RECOUP_SANITIZE)
    add_test(NAME validation.targets COMMAND Python3::Interpreter
        ${CMAKE_CURRENT_SOURCE_DIR}/targets.py --programs ${CMAKE_BINARY_DIR}/tests ${runs})
    set_tests_properties(validation.targets PROPERTIES TIMEOUT 900)
endif()
add_test(NAME validation.targets_fail_when_they_should COMMAND Python3::Interpreter
    ${CMAKE_CURRENT_SOURCE_DIR}/test_targets.py)
