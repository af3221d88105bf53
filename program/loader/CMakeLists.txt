# SPDX-License-Identifier: GPL-3.0-or-later
# The library includes config/, which only the loader and its users need.
recoup_folder(loader faults flink traces ../config ../config/sql)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
target_link_libraries(loader PUBLIC models recoup_util PRIVATE PkgConfig::YAML)
# The core does without sweeps and their Sobol sequence of GSL, and without lists of what there is.
if(NOT RECOUP_CORE_ONLY)
    recoup_room(loader_sweep sweep)
    target_link_libraries(loader_sweep PUBLIC loader PRIVATE recoup_gsl)
    recoup_room(loader_print print)
    target_link_libraries(loader_print PUBLIC loader_sweep)
endif()
