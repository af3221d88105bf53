# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(recoup_util input)
target_link_libraries(recoup_util PUBLIC sim PRIVATE m)
# A folder with only this header, so that a build for another C library sees none of the system's.
file(COPY ${RECOUP_UTHASH_INCLUDE}/uthash.h DESTINATION ${CMAKE_CURRENT_BINARY_DIR}/include)
target_include_directories(recoup_util SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR}/include)
if(NOT RECOUP_CORE_ONLY)
    target_compile_definitions(recoup_util PRIVATE RECOUP_CODECS)
    target_link_libraries(recoup_util PRIVATE recoup_codecs recoup_zlib)
endif()
