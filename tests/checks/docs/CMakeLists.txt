# SPDX-License-Identifier: GPL-3.0-or-later
#
# The commands in README.md and docs/ work as they stand there.
set(example "")
if(TARGET recoup_host)
    set(example --example $<TARGET_FILE:master>)
endif()
# They are many, and say nothing else in a sanitized build.
if(NOT RECOUP_SANITIZE)
    recoup_test(docs.commands IN release MERGE COST 100 UPDATES
        PYTHON commands.py --recoup ${recoup} ${example} ${PROJECT_SOURCE_DIR})
    # An example needs the browser simulator, which that test builds.
    set_tests_properties(docs.commands PROPERTIES DEPENDS play.page RESOURCE_LOCK pages)
endif()
recoup_test(docs.generated IN quick release UPDATES
    PYTHON generated.py ${recoup} ${PROJECT_BINARY_DIR}/packaging/manual/pages/cli.md)
recoup_test(docs.policy_guide IN release COST 80 UPDATES
    PYTHON test_policy_guide.py ${CMAKE_C_COMPILER_LAUNCHER})
recoup_test(docs.links IN quick release PYTHON links.py ${PROJECT_SOURCE_DIR})
recoup_test(docs.queries IN quick PYTHON queries.py ${recoup} ${PROJECT_SOURCE_DIR})
# It makes about a thousand runs, which only an optimized build can afford.
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT RECOUP_SANITIZE)
    recoup_test(docs.sweeps IN release UPDATES
        PYTHON sweeps.py --recoup ${recoup} ${PROJECT_SOURCE_DIR})
endif()
recoup_test(docs.invariants IN quick PYTHON test_invariants.py)
