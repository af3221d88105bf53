// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the forms of the report share. Internal to results/.
#ifndef RECOUP_COMMANDS_REPORT_PARTS_H
#define RECOUP_COMMANDS_REPORT_PARTS_H

#include "commands/report/overview.h"

// The note that names the condition of a figure which shows only one; or NULL.
const char *overview_figure_note(const struct overview *overview, enum overview_figure figure);
// Draws a figure. Returns false, with the reason in `why`, if it has nothing to show.
bool overview_draw(const struct overview *overview, const struct overview_choice *choice,
                   struct drawing *drawing, const char **why);
// Appends the blocks of the sweep's screen from the index `first` up to `end`: those that the full
// screen has, or with `are_details` those that only --verbose adds.
void overview_blocks(const struct overview *overview, uint32_t first, uint32_t end,
                     bool are_details, enum document_markup markup, struct util_text *text);
// Appends the command that repeats the first run of the shown point, if that is known.
void overview_reproduce(const struct overview *overview, enum document_markup markup,
                        struct util_text *text);
// Draws the chart of a comparison of files. Returns false for any other sweep, and for too many
// bars.
bool overview_draw_comparison(const struct overview *overview, struct drawing *drawing);

#endif
