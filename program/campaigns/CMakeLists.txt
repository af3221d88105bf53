# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(campaigns explain fuzz pool regression sweep trail)
target_link_libraries(campaigns PUBLIC inspect results scenarios_sweep)
target_compile_definitions(campaigns PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
