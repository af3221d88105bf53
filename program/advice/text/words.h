// SPDX-License-Identifier: GPL-3.0-or-later
//
// The phrases that several parts of the advice's screen share.
#ifndef RECOUP_ADVICE_TEXT_WORDS_H
#define RECOUP_ADVICE_TEXT_WORDS_H

#include "advice/advice.h"
#include "util/estimate.h"

#define ADVICE_MOST_RUNS 0.5 // as a share

enum advice_count { ADVICE_FAILED, ADVICE_WRONG, ADVICE_SILENT, ADVICE_LEFT_ROWS };

// The text lasts until the end of the full expression.
struct advice_words {
    char text[32];
};

// "0%", "0.5%" or "28%". Only all runs are "100%", and only none is "0%".
struct advice_words advice_percent(double share);
// "0.37", "3.5" or "141".
struct advice_words advice_number(double value);
// The same in a unit, with its name.
struct advice_words advice_amount(struct util_unit unit, double value);

// Whether the advice has runs to show.
bool advice_has_runs(const struct advice *advice);
// The units of lost work and of delay on the whole screen.
struct util_unit advice_work_unit(const struct advice *advice);
struct util_unit advice_delay_unit(const struct advice *advice);
// The share of a row's runs of one failure type that a count has.
double advice_share(const struct advice *advice, enum advice_row_id id,
                    enum scenario_failure_type type, enum advice_count count);
// The failure type with the largest such share.
enum scenario_failure_type advice_find_largest(const struct advice *advice, enum advice_row_id id,
                                               enum advice_count count);
// The set of the failure types in which that share exceeds `least`.
unsigned advice_find_types(const struct advice *advice, enum advice_row_id id,
                           enum advice_count count, double least);
// What the wrong output of the rows on the screen consists of: "duplicate rows" or "wrong output".
const char *advice_name_output(const struct advice *advice);
// The same as the heading of a column.
const char *advice_head_output(const struct advice *advice);
// Appends the largest such share with its failure type, as in "13% of the runs fail after a node
// drain". `verb` is "fail" there. For a fleet, it names the job with the largest share.
void advice_describe_largest(const struct advice *advice, enum advice_row_id id,
                             enum advice_count count, const char *verb, struct util_text *text);
// Appends a sentence on the runs of a row that fail, or that finish with wrong output.
void advice_describe_risk(const struct advice *advice, enum advice_row_id id,
                          enum advice_count count, struct util_text *text);
// Whether a row finishes with wrong output in at most one run of twenty under every type.
bool advice_has_rare_output(const struct advice *advice, enum advice_row_id id);
// Appends when that happens, as in "only after a failure in about the last 4 s of the job".
void advice_describe_window(const struct advice *advice, enum advice_row_id id,
                            struct util_text *text);
// Appends a clause on what makes the advice clearly worse under a type, as in "the delay after a
// node loss rises from 6.7 to 12 min".
void advice_describe_harm(const struct advice *advice, enum scenario_failure_type type,
                          struct util_text *text);
// Turns the first letter from this offset on into a capital.
void advice_capitalize(struct util_text *text, size_t offset);

#endif
