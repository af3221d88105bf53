# SPDX-License-Identifier: GPL-3.0-or-later
#
# What users install, without the folder that it was built in. The packages are made once, from this
# build, for all tests here.
if(RECOUP_SANITIZE OR RECOUP_COVERAGE OR NOT RECOUP_INSTALL)
    return()
endif()
set(made ${CMAKE_CURRENT_BINARY_DIR}/made)
set(common --source ${PROJECT_SOURCE_DIR} --build ${PROJECT_BINARY_DIR} --packages ${made})
recoup_test(packages.made IN release COST 90 PYTHON make.py ${common})
# play.page builds the browser simulator, which must not appear between two sets of packages.
set_tests_properties(packages.made PROPERTIES FIXTURES_SETUP packages DEPENDS play.page)
set(names programs python pip manual from_git recipes)
# That a second build gives the same bytes matters only to a release, and takes minutes.
if(RECOUP_FULL_SAMPLES)
    list(APPEND names elsewhere)
endif()
foreach(name ${names})
    recoup_test(packages.${name} IN release COST 80 PYTHON test_${name}.py ${common})
    set_tests_properties(packages.${name} PROPERTIES FIXTURES_REQUIRED packages)
endforeach()
