// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user's choice between failed jobs and duplicate rows. The advisor measures it. `advise`
// prints it at once, and a sweep stores it for its screen and reports.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_SINK_CHOICE_H
#define RECOUP_RESULTS_RECOMMEND_STORED_SINK_CHOICE_H

#include "results/survey/survey.h"
#include "util/json.h"
#include "util/table.h"

#define SINK_CHOICE_FIGURES 3u // the columns of its table that follow the label

enum sink_status {
    SINK_NO_CHOICE,
    SINK_DUPLICATES_REMAIN, // nothing is withheld, but compaction helps
    SINK_FIXES_WITHHELD,    // or job recovery is disabled, because it adds wrong output
    SINK_EXCHANGE_UNSTATED, // no row is known
    SINK_STATUSES
};

enum sink_row { SINK_AS_WRITTEN, SINK_AS_ADVISED, SINK_ACCEPTED, SINK_COMPACTED, SINK_ROWS };

struct sink_costs {
    bool is_known;
    double failed, wrong; // shares of the runs; failed runs include hung ones
    double lost_ns;
};

struct sink_choice { // zeroed, it is no choice
    enum sink_status status;
    struct sink_costs rows[SINK_ROWS]; // means over the failure types
    char *reason; // sentences with the figures that decided; NULL like the next without a choice
    char *next;   // sentences on what to do; they can end with a command
};

// Frees the texts, and zeroes the choice.
void sink_choice_release(struct sink_choice *choice);
// The row with the fewest bad runs, where wrong output counts twice, and then the least lost work.
// It is never the one as written, and compaction must remove a third of the wrong output.
enum sink_row sink_choice_best(const struct sink_choice *choice);
// Appends what the user must do before tuning, as a clause that can begin a sentence.
void sink_choice_describe_action(const struct sink_choice *choice, struct results_text *text);
// Adds the headings and the known rows to an empty table. Adds nothing if no row is known.
void sink_choice_add_cells(const struct sink_choice *choice, struct util_table *table);
// Writes the member "sink_choice" into the open object.
void sink_choice_json(const struct sink_choice *choice, struct results_json *json);

// Stores the choice for all conditions of a sweep. Errors go to the survey's database.
void sink_choice_store(struct survey *survey, const struct sink_choice *choice);
// Reads the choice of a sweep, which may have none. Returns a SQLite code. To be released.
int sink_choice_read(const struct survey *survey, struct sink_choice *choice);

#endif
