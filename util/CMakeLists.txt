# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(recoup_util)
target_link_libraries(recoup_util PUBLIC sim PRIVATE m)
