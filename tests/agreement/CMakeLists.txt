# SPDX-License-Identifier: GPL-3.0-or-later
recoup_test(agreement.commands IN release PYTHON test_agreement.py --recoup ${recoup})
