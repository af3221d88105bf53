# SPDX-License-Identifier: GPL-3.0-or-later
#
# The library as engines see it, whether it is installed or built within their own project: headers
# <recoup/...>, static and shared libraries, and the targets recoup::recoup, recoup::host,
# recoup::recoup_static, recoup::host_static and recoup::testing. The shared libraries export the
# functions of the public headers and nothing else, under a version that names the ABI.
# docs/reference/compatibility.md tells the rule. packaging/library/ installs what is noted here.
include(GNUInstallDirs)

# The version that last broke programs linked against the shared libraries.
set(RECOUP_ABI 0.2)

# Found here for the whole build: what links the targets lies in other folders, or other projects.
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET GLOBAL libxxhash)
if(RECOUP_HOST)
    pkg_check_modules(UV IMPORTED_TARGET GLOBAL libuv>=1.40)
endif()

# recoup_note(LIST ITEM...): adds to what packaging/library/ installs.
function(recoup_note list)
    set_property(GLOBAL APPEND PROPERTY RECOUP_INSTALLED_${list} ${ARGN})
endfunction()

# recoup_public_header(FILE [FOLDER]): FILE as <recoup/[FOLDER/]NAME>, in the build folder and the
# installation. These headers include each other by these names, too.
function(recoup_public_header file)
    get_filename_component(name ${file} NAME)
    set(folder recoup/${ARGN})
    file(READ ${file} text)
    string(REGEX REPLACE "\"recovery/((testing/)?[a-z_]+\\.h)\"" "<recoup/\\1>" text "${text}")
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/${folder}/${name} CONTENT "${text}" @ONLY)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
endfunction()

# recoup_outside(NAME TARGET): the static TARGET as recoup::NAME. It gives the public headers and
# those of other packages, and none of this project's folders.
function(recoup_outside name target)
    get_target_property(packages ${target} INTERFACE_LINK_LIBRARIES)
    list(FILTER packages INCLUDE REGEX "^PkgConfig::")
    add_library(recoup_outside_${name} INTERFACE)
    target_link_libraries(recoup_outside_${name} INTERFACE $<LINK_ONLY:${target}> ${packages})
    target_include_directories(recoup_outside_${name} INTERFACE ${PROJECT_BINARY_DIR}/include)
    add_library(recoup::${name} ALIAS recoup_outside_${name})
endfunction()

# recoup_installed_library(TARGET EXPORTED PC): the static TARGET as recoup::EXPORTED_static, its
# shared twin made from the same sources as recoup::EXPORTED, and PC.pc.
function(recoup_installed_library target exported pc)
    get_target_property(sources ${target} SOURCES)
    get_target_property(name ${target} OUTPUT_NAME)
    set(map ${PROJECT_SOURCE_DIR}/cmake/${name}.map)
    configure_file(${map} ${PROJECT_BINARY_DIR}/${name}.map @ONLY)
    add_library(${target}_shared SHARED ${sources})
    target_link_libraries(${target}_shared PRIVATE recoup_flags)
    recoup_lto(${target}_shared)
    target_include_directories(${target}_shared PRIVATE ${PROJECT_SOURCE_DIR}
        INTERFACE $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include>
                  $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
    target_link_options(${target}_shared PRIVATE
        -Wl,--version-script=${PROJECT_BINARY_DIR}/${name}.map)
    set_target_properties(${target}_shared PROPERTIES
        OUTPUT_NAME ${name} EXPORT_NAME ${exported} VERSION ${PROJECT_VERSION}
        SOVERSION ${RECOUP_ABI} LINK_DEPENDS ${PROJECT_BINARY_DIR}/${name}.map
        # An absolute one would leave its length in what is installed.
        BUILD_RPATH_USE_ORIGIN ON)
    add_library(recoup::${exported} ALIAS ${target}_shared)
    recoup_outside(${exported}_static ${target})
    recoup_note(ARCHIVES ${target})
    recoup_note(SHARED ${target}_shared)
    recoup_note(PC ${pc})
endfunction()

# recoup_installed_testing(): what engines' own tests link, always statically.
function(recoup_installed_testing)
    foreach(name host crash duties host_check)
        recoup_public_header(${PROJECT_SOURCE_DIR}/recovery/testing/${name}.h testing)
    endforeach()
    recoup_outside(testing recoup_testing)
    recoup_note(ARCHIVES recoup_testing)
    recoup_note(PC recoup-testing)
endfunction()
