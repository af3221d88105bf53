# SPDX-License-Identifier: GPL-3.0-or-later
#
# The JSON Schema as an editor applies it.
recoup_test(loader.schema IN release PYTHON schema.py ${PROJECT_SOURCE_DIR})
recoup_label_test(loader.test_mutation IN sanitized COST 10)
