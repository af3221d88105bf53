# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup report, from outside.
recoup_test(report.command IN release MERGE COST 15
    PYTHON test_report.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
recoup_test(report.conditions IN sanitized release
    PYTHON test_conditions.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
recoup_test(report.tradeoff IN sanitized release
    PYTHON test_tradeoff.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
recoup_test(report.settings IN release MERGE COST 5
    PYTHON test_settings.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
recoup_test(report.page IN release COST 30
    PYTHON test_page.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
recoup_test(report.assets IN quick
    PYTHON test_assets.py ${CMAKE_C_COMPILER} ${PROJECT_SOURCE_DIR})
recoup_test(report.image IN release MERGE COST 15 UPDATES
    PYTHON test_image.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})
# The sweeps that ship are as their files say: every point resolves.
recoup_glob(sweeps ${PROJECT_SOURCE_DIR}/scenarios/sweeps/*.yaml)
foreach(sweep ${sweeps})
    get_filename_component(name ${sweep} NAME_WE)
    recoup_test(report.sweep.${name} IN quick sanitized COMMAND recoup sweep ${sweep} --dry-run)
endforeach()
