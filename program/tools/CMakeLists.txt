# SPDX-License-Identifier: GPL-3.0-or-later
recoup_static_library(recoup_tools */*.c */*/*.c)
target_link_libraries(recoup_tools PUBLIC recoup_cli
    PRIVATE recoup_sqlite recoup_gsl recoup_jansson)
target_compile_definitions(recoup_tools PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
recoup_commit(recoup_tools)
