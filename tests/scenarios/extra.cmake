# SPDX-License-Identifier: GPL-3.0-or-later
#
# The JSON Schema as an editor applies it.
recoup_test(scenarios.schema IN release PYTHON schema.py ${PROJECT_SOURCE_DIR})
recoup_label_test(scenarios.loader.test_mutation IN sanitized COST 10)
