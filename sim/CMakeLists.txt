# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(sim)
recoup_lto_objects(sim)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
# m for sqrt alone, which compilers may leave to the library; it is exact everywhere.
target_link_libraries(sim PUBLIC PkgConfig::XXHASH m)

# Doubles exist in the law samplers and nowhere else; rank.c compares integers in vector registers.
recoup_glob(integer_sources ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER integer_sources EXCLUDE REGEX "/(law|exponential|det_math|rank)\\.c$")
recoup_ban_floating_point(${integer_sources})
