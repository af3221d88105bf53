// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts the runs of `check` and `bless` before the judge, and adds what a CI log needs to act on its
// verdict. No baseline accepts what the judge rejects.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_JUDGED_H
#define RECOUP_CAMPAIGNS_REGRESSION_JUDGED_H

#include "campaigns/regression/check.h"
#include "campaigns/regression/sample.h"
#include "results/run/judge.h"

struct campaign_judged {
    struct results_judgement judgement;
    uint32_t code; // CAMPAIGN_CODE_...; a doubt alone leaves it DONE
    // Of the run with the given seed, or with the scenario's own.
    enum model_outcome outcome;
    enum model_root_cause cause;
    struct results_text evidence; // lines that follow the reasons: causes, commands and remedies
    struct results_text notes;    // lines on the faults that stayed away
};

// Makes and judges the run with one seed. `trail` must be zeroed, and has metrics if the run has a
// result. It and `judged` must be released.
void campaign_judge_seed(struct campaign_judged *judged, struct campaign_check_item *item,
                         uint64_t seed, struct sim_arena *arena, struct results_trail *trail);
// Judges a sample together with the run of the scenario's own seed. `json` receives the members
// "faults" and "statistical_bounds", and may be NULL. `judged` must be released.
void campaign_judge_sample(struct campaign_judged *judged, struct campaign_check_item *item,
                           const struct campaign_sample *sample, struct results_json *json);
// Frees the texts.
void campaign_judged_release(struct campaign_judged *judged);

// Appends the lines that say why it fails; nothing if it does not.
void campaign_judged_failures(struct campaign_judged *judged, struct results_text *lines);
// Appends its doubts and warnings, except those that `lines` has already.
void campaign_judged_warnings(struct campaign_judged *judged, struct results_text *lines);

#endif
