# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(charts web)
target_link_libraries(charts PUBLIC database PRIVATE recoup_sqlite recoup_gsl)
target_compile_definitions(charts PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
