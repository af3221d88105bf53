// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice of a sweep as it is stored: as text, so that no reader needs the job's files or the
// rules that gave it.
#ifndef RECOUP_TUNING_STORED_ADVICE_H
#define RECOUP_TUNING_STORED_ADVICE_H

#include "database/grid/grid.h"
#include "experiment/run/judge.h"
#include "util/document.h"

enum ranking_status { RANKING_NONE, RANKING_KEEP, RANKING_CHANGE, RANKING_STATUSES };

struct sweep_advice { // starts zeroed
    enum ranking_status status;
    char *point; // the stored label of the point with exactly the advised values; or NULL
    struct document screen;
    uint32_t n_leading;       // the blocks that come before the tables of the sweep
    struct util_text json;    // an object, whose members belong to the JSON of the sweep
    struct run_judgement judgement; // of its options
    bool is_judged;                 // earlier releases have stored no judgement
    bool asks_to_decide;            // on duplicate rows
};

// The name of a status in JSON and SQL.
const char *ranking_status_name(enum ranking_status status);
// Appends its screen, JSON and judgement as the `answer` of struct database_advice.
void sweep_advice_serialize(const struct sweep_advice *advice, struct util_text *content);
// Reads it. It stays zeroed unless it was given for the very runs of the grid. That of an earlier
// rule has its figures and warnings, but nothing to paste or to run.
void sweep_advice_read(struct sweep_advice *advice, const struct grid *grid);
// Reads the members that run_judgement_json has written into a row of `sweep_advice`. Returns
// whether the row has them.
bool sweep_read_judgement(struct run_judgement *judgement, const struct grid *grid,
                          const char *label, const char *kind);
// Appends stored lines, which can come from anywhere, so that they cannot control a terminal.
void sweep_add_stored_lines(struct util_text *lines, const char *stored);
// Frees it. Accepts a zeroed one.
void sweep_advice_release(struct sweep_advice *advice);

#endif
