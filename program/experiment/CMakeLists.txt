# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(experiment pool run statistics)
target_link_libraries(experiment PUBLIC hazards loader_sweep PRIVATE recoup_gsl)
target_compile_definitions(experiment PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
