# SPDX-License-Identifier: GPL-3.0-or-later
#
# Files as users have them, in every command.
recoup_test(inputs.files PYTHON test_files.py)
recoup_test(inputs.secrets IN sanitized MERGE COST 25 PYTHON test_secrets.py)
set_property(TEST inputs.files inputs.secrets APPEND PROPERTY
    ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/commands/advise)
