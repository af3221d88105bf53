# SPDX-License-Identifier: GPL-3.0-or-later
#
# The Python module with the program of this build. tests/packages/ tests the installed package.
recoup_test(python.module IN quick release COST 10 PYTHON test_module.py ${recoup})
set_property(TEST python.module APPEND PROPERTY ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/python)
