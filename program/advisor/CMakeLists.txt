# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(advisor advise advise/experiments advise/text fleet postmortem)
target_link_libraries(advisor PUBLIC campaigns flink PRIVATE recoup_sqlite recoup_gsl)
