# SPDX-License-Identifier: GPL-3.0-or-later
#
# What users install, without the folder that it was built in. The packages are made once, from this
# build, for all tests here.
if(RECOUP_SANITIZE OR RECOUP_COVERAGE OR NOT RECOUP_INSTALL)
    return()
endif()
set(made ${CMAKE_CURRENT_BINARY_DIR}/made)
set(common --source ${PROJECT_SOURCE_DIR} --build ${PROJECT_BINARY_DIR} --packages ${made})
add_test(NAME packages.made COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/make.py
    ${common})
# play.page builds the browser simulator, which must not appear between two sets of packages.
set_tests_properties(packages.made PROPERTIES FIXTURES_SETUP packages DEPENDS play.page)
foreach(name programs python pip manual elsewhere from_git recipes)
    add_test(NAME packages.${name} COMMAND Python3::Interpreter
        ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py ${common})
    set_tests_properties(packages.${name} PROPERTIES FIXTURES_REQUIRED packages
        SKIP_RETURN_CODE 77 TIMEOUT 1800)
endforeach()
