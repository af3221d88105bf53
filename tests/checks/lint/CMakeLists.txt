# SPDX-License-Identifier: GPL-3.0-or-later
#
# The usual linter of each language over all files that are not older than this folder.
set(kinds python types shell)
if(NOT RECOUP_SANITIZE AND NOT RECOUP_COVERAGE)
    # Once is enough for what takes longest.
    list(APPEND kinds c java javascript)
endif()
foreach(kind ${kinds})
    recoup_test(lint.${kind} IN release
        PYTHON lint.py ${kind} ${PROJECT_SOURCE_DIR} --build ${CMAKE_BINARY_DIR})
endforeach()
if(TEST lint.c)
    recoup_label_test(lint.c IN release COST 340)
endif()
# `scripts/test --merge` starts with this label.
foreach(kind ${kinds})
    set_property(TEST lint.${kind} APPEND PROPERTY LABELS linter)
endforeach()
recoup_test(lint.finds_planted_faults IN release PYTHON test_lint.py)
recoup_test(lint.cache IN release PYTHON test_cache.py)
recoup_test(lint.old_files IN quick release PYTHON files.py ${PROJECT_SOURCE_DIR})
