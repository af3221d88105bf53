# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup sweep and recoup merge, from outside; and one sweep made in many ways. The full size of the
# latter is scripts/sweep-campaign without --runs.
if(RECOUP_SMALL_SAMPLES)
    set(tasks 2000)
    set(small 100)
    set(killed 400)
else()
    set(tasks 20000)
    set(small 500)
    set(killed 4000)
endif()
add_test(NAME sweep.command COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_sweep.py --recoup ${recoup} --tasks ${tasks}
    --source ${PROJECT_SOURCE_DIR})
add_test(NAME sweep.one_content COMMAND ${Python3_EXECUTABLE}
    ${PROJECT_SOURCE_DIR}/scripts/sweep-campaign --recoup ${recoup} --runs 180
    --tasks ${small})
# 100 kills: test_kills.py without --kills.
add_test(NAME sweep.kills COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_kills.py
    --recoup ${recoup} --kills 5 --tasks ${killed})
add_test(NAME sweep.slurm COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_slurm.py --recoup ${recoup}
    --scripts ${PROJECT_SOURCE_DIR}/scripts/slurm)
set_tests_properties(sweep.slurm PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME sweep.elsewhere COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_elsewhere.py --recoup ${recoup}
    --source ${PROJECT_SOURCE_DIR})
set_tests_properties(sweep.elsewhere PROPERTIES SKIP_RETURN_CODE 77)

add_test(NAME sweep.conditions COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_conditions.py)
add_test(NAME sweep.conditions_property COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/conditions_property.py $<IF:$<BOOL:${RECOUP_SMALL_SAMPLES}>,6,60>)
add_test(NAME sweep.decisions COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_decisions.py)
set_tests_properties(sweep.conditions sweep.conditions_property sweep.decisions
    PROPERTIES ENVIRONMENT RECOUP=${recoup})
