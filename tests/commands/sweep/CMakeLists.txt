# SPDX-License-Identifier: GPL-3.0-or-later
#
# recoup sweep and recoup merge, from outside; and one sweep made in many ways. The full size of the
# latter is scripts/sweep-campaign without --runs.
recoup_sample(tasks 2000 20000 20000)
recoup_sample(small 100 500 500)
recoup_sample(killed 400 4000 4000)
recoup_test(sweep.command IN sanitized release MERGE COST 20
    PYTHON test_sweep.py --recoup ${recoup} --tasks ${tasks} --source ${PROJECT_SOURCE_DIR})
recoup_test(sweep.one_content IN release MERGE COST 10
    PYTHON ${PROJECT_SOURCE_DIR}/scripts/sweep-campaign --recoup ${recoup} --runs 180
    --tasks ${small})
# 100 kills: test_kills.py without --kills.
recoup_test(sweep.kills PYTHON test_kills.py --recoup ${recoup} --kills 5 --tasks ${killed})
recoup_test(sweep.slurm IN release
    PYTHON test_slurm.py --recoup ${recoup} --scripts ${PROJECT_SOURCE_DIR}/scripts/slurm)
recoup_test(sweep.elsewhere IN quick release
    PYTHON test_elsewhere.py --recoup ${recoup} --source ${PROJECT_SOURCE_DIR})

recoup_test(sweep.conditions IN sanitized release MERGE COST 10 PYTHON test_conditions.py)
recoup_sample(sweeps 6 15 60)
recoup_test(sweep.conditions_property IN release COST 10 PYTHON conditions_property.py ${sweeps})

recoup_test(sweep.rule IN release MERGE COST 10 PYTHON test_rule.py)
recoup_test(sweep.names IN quick sanitized PYTHON test_names.py)
recoup_test(sweep.slow_storage IN release MERGE COST 5 PYTHON test_slow_storage.py)
recoup_test(sweep.answer IN release COST 30 PYTHON test_answer.py)
recoup_sample(rounds 1 1 10)
recoup_test(sweep.states IN release MERGE COST 5 PYTHON test_states.py ${rounds})
recoup_test(sweep.one_answer IN release COST 50 PYTHON test_one_answer.py ${rounds})

recoup_test(sweep.effort IN release MERGE COST 15 PYTHON test_effort.py Limits Stored)
recoup_test(sweep.killed_choice IN release COST 20 PYTHON test_effort.py Killed)
recoup_test(sweep.stored_answer IN release COST 10 PYTHON test_stored_answer.py)
recoup_test(sweep.recomputed IN release MERGE COST 10 PYTHON test_recomputed.py)
recoup_test(sweep.opening IN release MERGE COST 10 PYTHON test_opening.py)
recoup_test(sweep.compare IN release MERGE COST 10 PYTHON test_compare.py)
recoup_test(sweep.race IN release MERGE COST 10 PYTHON test_race.py)
recoup_test(sweep.varied IN release COST 5 PYTHON test_varied.py)
recoup_test(sweep.asked IN release MERGE COST 10 PYTHON test_asked.py)
# A number of jobs and the first seed. Job 1 has a committer, and job 2 a sink without transactions.
recoup_test(sweep.pastes IN release MERGE COST 10 PYTHON pastes.py 2 1)
recoup_sample(jobs 12 12 100)
recoup_test(sweep.more_pastes IN release COST 60 PYTHON pastes.py ${jobs} 3)

recoup_test(sweep.division IN release COST 25 PYTHON test_measures.py Division)
recoup_test(sweep.measures IN quick release COST 10 PYTHON test_measures.py Screens Choices)
recoup_test(sweep.guards IN release MERGE COST 5 PYTHON test_guards.py Guards Inputs)
recoup_test(sweep.screens IN quick release COST 5 PYTHON test_guards.py Screens Causes)
recoup_test(sweep.first_sweep IN release MERGE COST 10 PYTHON test_first_sweep.py)
recoup_test(sweep.sweep_file IN release COST 20 PYTHON test_sweep_file.py ${recoup})
