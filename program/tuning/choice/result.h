// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts a stored sweep before the judge: the options of its advice, and the best row of every other
// condition. A condition without a best row is judged by all its rows.
#ifndef RECOUP_TUNING_CHOICE_RESULT_H
#define RECOUP_TUNING_CHOICE_RESULT_H

#include "tuning/choice/selection.h"

// Whether the stored runs of a point in a condition's grid are judged.
bool selection_judges(const struct selection *selection, uint32_t condition, uint32_t point);
// Sets `result` and `is_judged`, if the selection is of a whole sweep, and withdraws the
// recommendation of a best row that fails. It stays unjudged if the database lacks the findings of
// such a point. Returns a SQLite code.
int selection_judge(struct selection *selection);

struct sweep_objection {       // against a point, whatever it costs
    char *reason;              // a clause, from malloc; NULL if there is no objection
    const struct hazard *rule; // NULL if only its runs fail the sweep
};

// Judges every point of a grid that is not pooled. `objections` is by point, and starts zeroed.
void sweep_find_objections(const struct grid *grid, struct sweep_objection *objections);
// Returns the point of the shown condition that lacks the sweep's fixes, or NULL if none does.
const struct grid_point *selection_unfixed_point(const struct selection *selection);

#endif
