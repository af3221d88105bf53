# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(recoup_cli)
target_link_libraries(recoup_cli PUBLIC advisor inspect scenarios_print)
target_compile_definitions(recoup_cli PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
recoup_commit(recoup_cli)
add_executable(recoup main.c)
target_link_libraries(recoup PRIVATE recoup_flags recoup_cli)
recoup_lto(recoup)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    # Libraries that no command needs are not loaded: a trivial run is to end within 3 ms.
    target_link_options(recoup PRIVATE LINKER:--as-needed)
endif()
