// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which blocks of the sweep's screen a report shows, and where.
#include <inttypes.h>

#include "commands/report/parts.h"
#include "util/shell.h"
#include "util/shown.h"

void overview_blocks(const struct overview *overview, uint32_t first, uint32_t end,
                     bool are_details, enum document_markup markup, struct util_text *text)
{
    const struct document_block *blocks = overview->screen.blocks;
    const struct document_block *caption = NULL; // of the tables that follow

    for (uint32_t i = first; i < end; i++) {
        if (blocks[i].kind != DOCUMENT_TABLE && blocks[i].kind != DOCUMENT_TEXT) {
            caption = blocks[i].kind == DOCUMENT_LEAD ? &blocks[i] : NULL;
        }
        // The long form of a table shares its caption with the short one.
        if (are_details && caption != NULL && caption->level != DOCUMENT_VERBOSE &&
            blocks[i].kind == DOCUMENT_TABLE && blocks[i].level == DOCUMENT_VERBOSE) {
            document_markup_block(caption, markup, text);
            caption = NULL;
        }
        if (are_details ? blocks[i].level == DOCUMENT_VERBOSE : document_shows(&blocks[i], false)) {
            document_markup_block(&blocks[i], markup, text);
        }
    }
}

// The advice can omit a fix that has no effect under the sweep's failure, such as -Xrs.
static const char *name_reproduced_run(const struct overview *overview)
{
    const bool has_advice = selection_has_advice(&overview->selection);

    if (!overview->focus.recommends) {
        return has_advice ? "a run of a configuration that lacks the advised options" : "one run";
    }
    if (!overview->grid->has_fixes) {
        return "a run of the recommended configuration";
    }
    return has_advice ? "a run with the recommended values and all fixes of the sweep, which can "
                        "differ from the advised ones"
                      : "a run with the recommended values and all fixes of the sweep";
}

void overview_reproduce(const struct overview *overview, enum document_markup markup,
                        struct util_text *text)
{
    const struct grid_point *point = &overview->grid->points[overview->focus.center];
    struct document document = {0};
    struct util_text command = {0};

    if (point->command[0] == '\0' || point->n_runs == 0) {
        return;
    }
    util_shell_word(&command, overview->program);
    util_text_char(&command, ' ');
    util_shown(&command, point->command);
    util_text_format(&command, " --seed %" PRId64, point->runs[0].seed);
    document_format(&document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                    "To reproduce %s:", name_reproduced_run(overview));
    document_add(&document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, NULL, &command);
    document_finish_markup(&document, markup, text);
}
