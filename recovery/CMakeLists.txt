# SPDX-License-Identifier: Apache-2.0
recoup_folder(librecoup log log/writer)
recoup_lto_objects(librecoup)
set_target_properties(librecoup PROPERTIES OUTPUT_NAME recoup)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
target_link_libraries(librecoup PUBLIC PkgConfig::XXHASH)
# Time is int64 nanoseconds: no result of the library may depend on a floating-point unit.
get_target_property(librecoup_sources librecoup SOURCES)
recoup_ban_floating_point(${librecoup_sources})
# Nor may it on a clock, the environment or chance.
target_compile_options(librecoup PRIVATE
    "SHELL:-include \"${CMAKE_CURRENT_SOURCE_DIR}/banned.h\"")
foreach(name recoup recorder)
    recoup_public_header(${CMAKE_CURRENT_SOURCE_DIR}/${name}.h)
endforeach()
recoup_installed_library(librecoup recoup recoup)
target_link_libraries(librecoup_shared PRIVATE PkgConfig::XXHASH)

if(RECOUP_HOST)
    add_subdirectory(host)
endif()
add_subdirectory(testing)
recoup_installed_testing()
