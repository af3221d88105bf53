// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice of a sweep as it is stored: as text, so that no reader needs the job's files or the
// rules that gave it.
#ifndef RECOUP_COMMANDS_RECOMMEND_STORED_ADVICE_H
#define RECOUP_COMMANDS_RECOMMEND_STORED_ADVICE_H

#include "database/grid/grid.h"
#include "experiment/run/judge.h"
#include "util/document.h"

enum ranking_status { RANKING_NONE, RANKING_KEEP, RANKING_CHANGE, RANKING_STATUSES };

struct sweep_advice { // starts zeroed
    enum ranking_status status;
    char *point; // the stored label of the point with exactly the advised values; or NULL
    // Only written, for the views: the most similar point, the failure type of the sweep, and a
    // JSON object with the cells of each choice.
    const char *similar_point, *failure;
    struct util_text cells;
    struct document screen;
    uint32_t n_leading;       // the blocks that come before the tables of the sweep
    struct util_text json;    // an object, whose members belong to the JSON of the sweep
    struct run_judgement judgement; // of its options
};

// The name of a status in JSON and SQL.
const char *ranking_status_name(enum ranking_status status);
// Replaces the advice of a sweep. NULL removes it. Returns a SQLite code.
int sweep_advice_store(const struct sweep_advice *advice, const struct grid *grid);
// Reads it. It stays zeroed unless it was given for the very runs of the grid.
void sweep_advice_read(struct sweep_advice *advice, const struct grid *grid);
// Appends stored lines, which can come from anywhere, so that they cannot control a terminal.
void sweep_add_stored_lines(struct util_text *lines, const char *stored);
// Frees it. Accepts a zeroed one.
void sweep_advice_release(struct sweep_advice *advice);

#endif
