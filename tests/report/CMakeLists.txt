# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup report, from outside.
add_test(NAME report.command COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_report.py --recoup ${recoup}
    --source ${PROJECT_SOURCE_DIR})
add_test(NAME report.conditions COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_conditions.py --recoup ${recoup}
    --source ${PROJECT_SOURCE_DIR})
add_test(NAME report.page COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_page.py --recoup ${recoup}
    --source ${PROJECT_SOURCE_DIR})
add_test(NAME report.image COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/test_image.py --recoup ${recoup}
    --source ${PROJECT_SOURCE_DIR})
set_tests_properties(report.page PROPERTIES SKIP_RETURN_CODE 77)
# The sweeps that ship are as their files say: every point resolves.
file(GLOB sweeps CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/sweeps/*.yaml)
foreach(sweep ${sweeps})
    get_filename_component(name ${sweep} NAME_WE)
    add_test(NAME report.sweep.${name} COMMAND recoup sweep ${sweep} --dry-run)
endforeach()
