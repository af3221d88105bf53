# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(hazards entries)
target_link_libraries(hazards PUBLIC loader)
target_compile_definitions(hazards PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
