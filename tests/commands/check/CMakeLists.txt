# SPDX-License-Identifier: GPL-3.0-or-later
recoup_test(check.baseline_history IN quick sanitized PYTHON test_baseline_history.py ${recoup})
recoup_test(check.baseline_owner IN quick sanitized PYTHON test_baseline_owner.py ${recoup})
recoup_test(check.check_rates IN release PYTHON test_check_rates.py ${recoup})
recoup_test(check.file_values IN quick sanitized PYTHON test_file_values.py ${recoup})
recoup_test(check.identity IN release MERGE COST 15 PYTHON test_identity.py ${recoup})
recoup_test(check.masked_values IN quick PYTHON test_masked_values.py ${recoup})
recoup_test(check.new_issues IN release COST 10 PYTHON test_new_issues.py ${recoup})
recoup_test(check.omissions IN quick sanitized PYTHON test_omissions.py ${recoup})
recoup_test(check.unclear IN release COST 10 PYTHON test_unclear.py ${recoup})
# Statistical baselines, from the import of a job to a failed check.
recoup_test(check.statistical IN release MERGE COST 30
    PYTHON test_statistical.py ${recoup} ${PROJECT_SOURCE_DIR})
