# SPDX-License-Identifier: GPL-3.0-or-later
#
# Every committed scenario meets its expectations for these seeds. One test per folder of scenarios.
recoup_sample(seeds 1-2 1-10 1-50)
foreach(folder . bugs ideal library upstream tpcds)
    string(REPLACE "." "purpose" name ${folder})
    recoup_test(campaign.${name}
        PYTHON ${PROJECT_SOURCE_DIR}/scripts/campaign --recoup ${recoup} --seeds ${seeds}
        ${PROJECT_SOURCE_DIR}/scenarios/${folder})
endforeach()
recoup_test(campaign.script_fails_when_it_should IN release PYTHON test_campaign.py)
