// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the means of a scenario have moved since the first entry of its baseline. Each small change
// passes a check, so only this shows what they cost together. It decides no verdict.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_TREND_H
#define RECOUP_CAMPAIGNS_REGRESSION_TREND_H

#include "campaigns/regression/check_report.h"
#include "campaigns/regression/sample.h"
#include "campaigns/trail/trail.h"
#include "util/json.h"

struct campaign_trend {                        // plain data: it is copied between processes
    struct scenario_baseline_means first, now; // either can be without runs
    uint32_t n_entries;                        // of the baseline, with means of the same kind
    bool has_marked_entry;                     // a listed one has another model or number of runs
    bool has_other_kind; // some entry is statistical and this check is not, or the other way round
};

// The means of a statistical sample, rounded as a baseline stores them.
struct scenario_baseline_means campaign_means_of_sample(const struct campaign_sample *sample);
// The same for n >= 1 single seeds, whose trails must have metrics.
struct scenario_baseline_means campaign_means_of_seeds(const struct results_trail *trails,
                                                       uint32_t n);
// Appends the members of a baseline's entry, each after a comma; nothing for one without runs.
void campaign_means_text(const struct scenario_baseline_means *means, struct results_text *text);

// Fills in the trend, writes the JSON members "history" and "means", and appends a table's row for
// each entry of the history.
void campaign_trend_make(struct campaign_trend *trend, const struct scenario_baseline *baseline,
                         const struct scenario_baseline_means *now, struct results_json *json,
                         struct results_text *rows);
// Appends the means of a few cases. Of many, it appends only the largest changes. The greatest
// length, which Markdown has, adds their histories.
void campaign_trend_summary(struct campaign_check_report *const *cases, uint32_t count,
                            struct document *document);

#endif
