# SPDX-License-Identifier: GPL-3.0-or-later
#
# One table of behaviours against every file system there is: the modelled ones, the host in memory,
# and real directories where the real host is built.
recoup_test_folder(conformance models_support recoup_testing)
target_compile_definitions(conformance_support PUBLIC _POSIX_C_SOURCE=200809L)
if(TARGET recoup_host)
    target_link_libraries(conformance_support PUBLIC recoup_host)
    target_compile_definitions(conformance_support PUBLIC CONFORMANCE_REAL_HOST=1)
endif()
# The simulated masters are recorded without their knowing, and do not flush twice as Flink does.
target_link_options(conformance_test_two_worlds PRIVATE
    -Wl,--wrap=recoup_create -Wl,--wrap=recoup_step -Wl,--wrap=recoup__job_flushes_again)
