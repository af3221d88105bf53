# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(database grid)
target_link_libraries(database PUBLIC experiment PRIVATE recoup_sqlite recoup_gsl)
target_compile_definitions(database PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
include(RecoupDigest)
recoup_source_digest(database)
