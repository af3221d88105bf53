// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer of a sweep, which opens the screen and the reports: an action, a table that compares
// the current values with the recommended ones, and notes that qualify both.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_ANSWER_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_ANSWER_H

#include "results/recommend/changes.h"
#include "results/recommend/text/tables.h"

#define SWEEP_ANSWER_NOTES_MAX 3u

struct sweep_answer {
    struct results_text action;     // one sentence
    struct sweep_tables comparison; // a table for each of a few conditions; there may be none
    struct sweep_tables sink;       // the choice on duplicate rows, if the user has one
    // Each has one note on a line. The first has the most important ones, up to the maximum.
    struct results_text notes, further_notes;
    bool omits_caveats; // some further notes qualify the answer, and do not only explain it
};

// Makes the answer. `settings` are the tables of the same study. To be released.
void sweep_answer_init(struct sweep_answer *answer, const struct study *study,
                       const struct tradeoff_changes *changes, const struct sweep_tables *settings);
// Frees an answer.
void sweep_answer_release(struct sweep_answer *answer);
// Appends the answer. Only a verbose page gets the further notes.
void sweep_answer_print(struct sweep_answer *answer, const struct survey *survey,
                        struct results_page *page);

// --- its parts (action.c, comparison.c, caveats.c) -----------------------------------------------

// Appends the action.
void sweep_describe_action(const struct study *study, const struct tradeoff_changes *changes,
                           struct results_text *text);
// Makes the tables of the answer. To be released with sweep_tables_release.
void sweep_comparison_init(struct sweep_tables *tables, const struct study *study);
// Appends a line for each note that qualifies the answer, the most important first.
void sweep_describe_caveats(const struct study *study, const struct tradeoff_changes *changes,
                            struct results_text *text);
// Appends a line for each note that only explains it.
void sweep_describe_details(const struct study *study, const struct tradeoff_changes *changes,
                            struct results_text *text);

#endif
