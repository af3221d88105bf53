# SPDX-License-Identifier: GPL-3.0-or-later
#
# The module is compiled once, whichever build asks first; `recoup play` finds it beside the build.
if(NOT RECOUP_SANITIZE)
    recoup_test(play.page IN release COST 200
        PYTHON test_play.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR}
        --module ${PROJECT_SOURCE_DIR}/build/play/recoup-play.js)
    set_tests_properties(play.page PROPERTIES TIMEOUT 1500)
endif()
