# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(importers rest)
target_link_libraries(importers PUBLIC scenarios PRIVATE recoup_jansson)
