# SPDX-License-Identifier: GPL-3.0-or-later
target_link_options(experiment_test_planted PRIVATE LINKER:--wrap=recoup_step,--wrap=schedule_finished)
target_compile_options(experiment_test_planted PRIVATE
    $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
target_link_options(experiment_test_new_policy PRIVATE LINKER:--wrap=recoup__policies_always_stored)
target_compile_options(experiment_test_new_policy PRIVATE
    $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
target_link_options(experiment_test_experimental_policy PRIVATE LINKER:--wrap=recoup_policy_info)
target_compile_options(experiment_test_experimental_policy PRIVATE
    $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
target_link_options(experiment_test_policies_off PRIVATE LINKER:--wrap=recoup_create)
target_compile_options(experiment_test_policies_off PRIVATE
    $<$<C_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
recoup_label_test(experiment.test_coverage IN release COST 50)
recoup_label_test(experiment.test_sharing IN quick release COST 15)
