// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the rule has decided for one job, so that the advice for many jobs can follow it.
#ifndef RECOUP_ADVICE_OUTCOME_H
#define RECOUP_ADVICE_OUTCOME_H

#include "advice/advice.h"

struct advice_outcome { // plain data; the members are as in struct advice and its rows
    uint32_t chosen, with_duplicates;
    uint32_t asks_to_decide, prefers_held_back;
    struct {
        struct proposal_rules withheld;
        uint32_t is_measured, lacks_recovery, step, failure;
    } rows[ADVICE_ROWS];
};

// Copies the outcome of advice_decide.
void advice_get_outcome(const struct advice *advice, struct advice_outcome *outcome);
// Whether stored bytes are an outcome of an advice without tuning.
bool advice_outcome_is_valid(const struct advice_outcome *outcome);
// Takes the place of advice_decide: measures the rows of an outcome, and adopts its choice.
void advice_adopt_outcome(struct advice *advice, const struct advice_outcome *outcome);
// Builds the chosen options of an outcome from the advice's proposal, without any run.
void advice_build_outcome_plan(const struct advice *advice, const struct advice_outcome *outcome,
                               struct hazard_report *plan);
// Sets `adds[job]` for each job of a fleet to which the chosen options of an outcome add wrong
// output, in as many runs as a job gets alone. Both arrays are by job.
void advice_test_outcome(struct advice *advice, const struct advice_outcome *outcome,
                         const bool *accepts_duplicates, bool *adds);

#endif
