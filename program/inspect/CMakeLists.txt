# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(inspect)
target_link_libraries(inspect PUBLIC models recoup_util)
