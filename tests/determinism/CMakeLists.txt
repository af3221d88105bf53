# SPDX-License-Identifier: GPL-3.0-or-later
#
# The same result in every environment and from every compiler, for every committed scenario.
# The tools that a build is made with are needed to make the others; ccache makes that cheap.
# Once is enough, and the optimized build is the fast one: a sanitizer build leaves it out.
if(RECOUP_SANITIZE)
    return()
endif()
recoup_test(determinism.environments IN release COST 30
    PYTHON environments.py --recoup ${recoup} ${PROJECT_SOURCE_DIR}/scenarios)
# check.scenarios covers gcc with assertions, and the row valgrind uninitialized variables.
recoup_sample(rows clang-O2 clang-O2 clang-O3,gcc-O0,gcc-pattern)
recoup_test(determinism.compilers IN release COST 60
    PYTHON ${PROJECT_SOURCE_DIR}/scripts/determinism-matrix --seeds 1 --rows ${rows}
    --folder ${CMAKE_CURRENT_BINARY_DIR}/builds --program $<TARGET_FILE:recoup_fingerprints>)
recoup_test(determinism.finds_planted_sins IN release PYTHON test_fingerprints.py)
recoup_test(determinism.one_process IN release
    PYTHON one_process.py --program $<TARGET_FILE:recoup_fingerprints> --recoup ${recoup}
    ${PROJECT_SOURCE_DIR}/scenarios)
# The rows of the matrix that need no other build and that the tests above leave out.
recoup_test(determinism.matrix_fast IN release COST 50
    PYTHON ${PROJECT_SOURCE_DIR}/scripts/determinism-matrix --fast --seeds 1
    --rows date,valgrind,jobs --program $<TARGET_FILE:recoup_fingerprints> --recoup ${recoup})
recoup_test(determinism.matrix_is_honest IN release COST 30
    PYTHON test_matrix.py $<TARGET_FILE:recoup_fingerprints> ${recoup})
# Two kinds of planted nondeterminism, and whether the patches of the others still apply.
recoup_test(determinism.planted IN release COST 50
    PYTHON ${PROJECT_SOURCE_DIR}/scripts/determinism-planted --quick
    --folder ${CMAKE_CURRENT_BINARY_DIR}/planted)
set_tests_properties(determinism.planted PROPERTIES TIMEOUT 1800)
set_tests_properties(determinism.compilers PROPERTIES TIMEOUT 1800)
set_tests_properties(determinism.environments PROPERTIES TIMEOUT 600)
