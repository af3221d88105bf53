# SPDX-License-Identifier: GPL-3.0-or-later
#
# What `cpack` makes of what is installed: the Debian packages recoup and librecoup-dev, and an
# archive with a program for any Linux. packaging/finish.cmake completes each before it is closed.
set(CPACK_PACKAGE_NAME recoup)
set(CPACK_PACKAGE_VENDOR Recoup)
set(CPACK_PACKAGE_CONTACT "Recoup maintainers <maintainers@recoup.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "simulator for Apache Flink's batch job recovery")
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/dist)
set(CPACK_GENERATOR "DEB;TGZ")
set(CPACK_COMPONENTS_ALL program library)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/generator.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/finish.cmake)
set(CPACK_RECOUP_FOLDER ${CMAKE_CURRENT_SOURCE_DIR})
set(CPACK_RECOUP_BUILD ${PROJECT_BINARY_DIR})
set(CPACK_RECOUP_PORTABLE ${CMAKE_CURRENT_BINARY_DIR}/portable/recoup_portable)

set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME recoup)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_RECOMMENDS "curl, ca-certificates") # to read URLs
set(CPACK_DEBIAN_LIBRARY_PACKAGE_NAME librecoup-dev)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_DEPENDS "libxxhash-dev, libuv1-dev")
set(CPACK_COMPONENT_PROGRAM_DESCRIPTION
"Recoup estimates how much work a Flink batch job loses when a JobManager, a
TaskManager or a node fails, and recommends settings that reduce the loss. It
runs real recovery code in a deterministic simulation and needs no cluster.")
set(CPACK_COMPONENT_LIBRARY_DESCRIPTION
"A batch master links librecoup to record its job's events on a file system and
to rebuild the job after a crash. Headers, shared and static libraries.")
include(CPack)
