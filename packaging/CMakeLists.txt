# SPDX-License-Identifier: GPL-3.0-or-later
#
# The component "program": recoup, its scenarios and examples, its man pages and licences.
if(NOT RECOUP_INSTALL)
    return()
endif()
if(SKBUILD)
    # A wheel installs its data folder into the environment's prefix.
    set(CMAKE_INSTALL_BINDIR ${SKBUILD_DATA_DIR}/bin)
    set(CMAKE_INSTALL_DATADIR ${SKBUILD_DATA_DIR}/share)
    set(CMAKE_INSTALL_MANDIR ${SKBUILD_DATA_DIR}/share/man)
    set(bundled ${SKBUILD_DATA_DIR}/share/recoup)
else()
    set(bundled share/recoup)
endif()
install(CODE "
    if(NOT EXISTS \"$<TARGET_FILE:recoup>\")
        if(CMAKE_INSTALL_COMPONENT)
            message(FATAL_ERROR \"The program is not built. First: \"
                \"cmake --build '${PROJECT_BINARY_DIR}' --target recoup\")
        endif()
        message(STATUS \"Left out: the program, which is not built (target recoup)\")
        return()
    endif()" COMPONENT program)
install(TARGETS recoup RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)

# The program finds them at this place, seen from its own.
set(shipped ${PROJECT_SOURCE_DIR}/scenarios)
file(GLOB_RECURSE scenarios RELATIVE ${shipped} CONFIGURE_DEPENDS
    ${shipped}/*.yaml ${shipped}/*.csv ${shipped}/*.json ${shipped}/README.md)
foreach(scenario ${scenarios})
    get_filename_component(folder ${scenario} DIRECTORY)
    install(FILES ${shipped}/${scenario} DESTINATION ${bundled}/scenarios/${folder}
        COMPONENT program)
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/examples DESTINATION ${bundled} COMPONENT program)
install(PROGRAMS ${PROJECT_SOURCE_DIR}/scripts/slurm/submit-sweep DESTINATION ${bundled}/slurm
    COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSES/Apache-2.0.txt
    ${PROJECT_SOURCE_DIR}/LICENSES/GPL-3.0-or-later.txt
    DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/recoup COMPONENT program)
# Those of the libraries that are linked into the program, where the system has them.
file(GLOB cxx_libraries RELATIVE /usr/share/doc /usr/share/doc/libstdc++-*-dev)
list(TRANSFORM cxx_libraries REPLACE "-dev$" "")
foreach(library libc6 libgsl libjansson liblz4 libsnappy libsqlite3 ${cxx_libraries} libunistring
        libxxhash libyaml libzstd uthash zlib1g)
    install(FILES /usr/share/doc/${library}-dev/copyright RENAME ${library}.txt
        DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/recoup COMPONENT program OPTIONAL)
endforeach()
# The simulator for browsers, where scripts/play-module has made it: `recoup play` looks for it here.
install(FILES ${PROJECT_SOURCE_DIR}/build/play/recoup-play.js DESTINATION ${bundled}/play
    COMPONENT program OPTIONAL)
add_subdirectory(manual)
add_subdirectory(portable)
include(cpack.cmake)
# All that cpack puts into packages.
add_custom_target(recoup_packaged DEPENDS recoup recoup_library recoup_portable)
