// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among the rows of a table, by the rule at the top of decision.c. It depends on its
// arguments alone: it reads no database, loads no scenario and checks no configuration.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_DECISION_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_DECISION_H

#include "results/recommend/choice/tradeoff.h"

#define DECISION_UNSEEN_SHARE 0.001 // results are shown with three digits

struct decision_row {
    // Only its runs, its values, its settings and its members are read. It must have runs.
    const struct survey_point *point;
    bool has_issue; // it cannot be chosen, but its outcomes are compared with those of the others
    bool mostly_fails; // it is unreliable, whatever the others do
};

struct decision_table {
    const struct survey_axis *axes; // only `is_timeout` and `numeric` are read
    uint32_t n_axes;
    const struct decision_row *rows;
    uint32_t n_rows;
    uint32_t current; // a row, or SURVEY_NONE
    // On these axes, the current row has a value that is not the user's either. Another value then
    // needs no clear gain, and is no further change.
    uint64_t open_axes;
};

struct decision {
    // These are rows, or SURVEY_NONE.
    uint32_t recommended;
    uint32_t best_guess; // it would be recommended if its gain were clear
    uint32_t least;      // the row without an issue that ends badly least often and loses the least
    // By row. The recommended row and the best guess have the grades that they were compared by.
    enum tradeoff_grade *grades;
    bool *is_unreliable; // by row: it ends badly mostly, or clearly more often than another
};

// The cost by which rows are ranked, from their means.
double decision_cost(double lost_ns, double bytes, double requests, uint32_t n_changes);
// Decides on a table. The result is to be released.
void decision_make(struct decision *decision, const struct decision_table *table);
// Frees the arrays.
void decision_release(struct decision *decision);
// Marks the rows that could be recommended if there were more runs.
void decision_find_contenders(const struct decision_table *table, bool *is_contender);

#endif
