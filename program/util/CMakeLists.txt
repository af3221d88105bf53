# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(recoup_util input)
target_link_libraries(recoup_util PUBLIC sim PRIVATE m)
if(NOT RECOUP_CORE_ONLY)
    target_compile_definitions(recoup_util PRIVATE RECOUP_CODECS)
    target_link_libraries(recoup_util PRIVATE recoup_codecs recoup_zlib)
endif()
