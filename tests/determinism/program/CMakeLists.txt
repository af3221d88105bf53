# SPDX-License-Identifier: GPL-3.0-or-later
#
# All scenarios in one process, their fingerprints as lines of text. It needs libyaml and xxHash
# only, so it can be built for another CPU or C library where the whole of recoup cannot.
add_executable(recoup_fingerprints main.c trap.c)
target_link_libraries(recoup_fingerprints PRIVATE recoup_flags loader)
recoup_lto(recoup_fingerprints)

# Hashes over the first samples of every law: no scenario uses them all.
set(golden ${PROJECT_SOURCE_DIR}/tests/sim)
add_executable(recoup_laws ${golden}/golden_main.c ${golden}/support_golden.c)
target_include_directories(recoup_laws PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(recoup_laws PRIVATE recoup_flags sim)
