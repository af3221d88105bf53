# SPDX-License-Identifier: GPL-3.0-or-later
# With what the loader stands on: Flink's configuration in all its wrappers.
recoup_folder(scenarios faults flink traces ../config ../config/sql)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
target_link_libraries(scenarios PUBLIC models recoup_util PRIVATE PkgConfig::YAML)
# The core does without sweeps and their Sobol sequence of GSL, and without lists of what there is.
if(NOT RECOUP_CORE_ONLY)
    recoup_room(scenarios_sweep sweep)
    target_link_libraries(scenarios_sweep PUBLIC scenarios PRIVATE recoup_gsl)
    recoup_room(scenarios_print print)
    target_link_libraries(scenarios_print PUBLIC scenarios_sweep)
endif()
