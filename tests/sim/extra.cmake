# SPDX-License-Identifier: GPL-3.0-or-later
# It builds the laws itself, so one of the two builds of a test run is enough.
if(NOT RECOUP_SANITIZE)
    recoup_test(sim.golden_matrix IN release
        COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/golden_matrix.sh ${PROJECT_SOURCE_DIR}
        ${CMAKE_BINARY_DIR}/golden_matrix)
    set_tests_properties(sim.golden_matrix PROPERTIES TIMEOUT 300)
endif()
recoup_label_test(sim.test_queue_oracle COST 20)
