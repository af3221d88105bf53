# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(importer rest)
target_link_libraries(importer PUBLIC loader PRIVATE recoup_jansson)
