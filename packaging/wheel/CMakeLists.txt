# SPDX-License-Identifier: GPL-3.0-or-later
#
# Puts the portable archive ARCHIVE into a wheel, so that a release compiles the program only once.
cmake_minimum_required(VERSION 4.4)
project(recoup_wheel LANGUAGES NONE)
file(ARCHIVE_EXTRACT INPUT ${ARCHIVE} DESTINATION ${PROJECT_BINARY_DIR}/archive)
file(GLOB top ${PROJECT_BINARY_DIR}/archive/*)
add_custom_target(recoup)
install(DIRECTORY ${top}/ DESTINATION ${SKBUILD_DATA_DIR} USE_SOURCE_PERMISSIONS COMPONENT program)
