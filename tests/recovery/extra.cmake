# SPDX-License-Identifier: GPL-3.0-or-later
recoup_test(recovery.mutation IN release PYTHON test_mutation.py)
recoup_label_test(recovery.job.test_random_host COST 20)
