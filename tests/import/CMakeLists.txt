# SPDX-License-Identifier: GPL-3.0-or-later
#
# Jobs that really ran, imported and simulated. The recordings are not part of the project; without
# them (exit code 77) the test says it is skipped.
recoup_test(import.recorded PYTHON recorded.py ${recoup} ${PROJECT_SOURCE_DIR})

recoup_test(import.archives IN sanitized PYTHON test_archives.py ${recoup})
recoup_test(import.damaged_records IN quick sanitized PYTHON test_damaged_records.py ${recoup})
recoup_test(import.log_outcomes IN quick sanitized PYTHON test_log_outcomes.py ${recoup})
recoup_test(import.logs IN quick sanitized PYTHON test_logs.py ${recoup})
recoup_test(import.paths IN quick sanitized PYTHON test_paths.py ${recoup})
recoup_test(import.sql_runs IN release PYTHON test_sql_runs.py ${recoup})
recoup_test(import.urls IN sanitized COST 30 PYTHON test_urls.py ${recoup})
recoup_test(import.variation IN release PYTHON test_variation.py ${recoup})
