// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the means of a scenario have moved since the first entry of its baseline. Each small change
// passes a check, so only this shows what they cost together. It decides no verdict.
#ifndef RECOUP_COMMANDS_CHECK_TREND_H
#define RECOUP_COMMANDS_CHECK_TREND_H

#include "commands/check/check_report.h"
#include "commands/check/sample.h"
#include "trail/trail.h"
#include "util/json.h"

struct check_trend {                           // plain data: it is copied between processes
    struct scenario_baseline_means first, now; // either can be without runs
    uint32_t n_entries;                        // of the baseline, with means of the same kind
    bool has_marked_entry;                     // a listed one has another model or number of runs
    bool has_other_kind; // some entry is statistical and this check is not, or the other way round
};

// The means of a statistical sample, rounded as a baseline stores them.
struct scenario_baseline_means check_means_of_sample(const struct check_sample *sample);
// The same for n >= 1 single seeds, whose trails must have metrics.
struct scenario_baseline_means check_means_of_seeds(const struct trail *trails, uint32_t n);
// Appends the members of a baseline's entry, each after a comma; nothing for one without runs.
void check_means_text(const struct scenario_baseline_means *means, struct util_text *text);

// Fills in the trend, and appends a table's row for each entry of the history.
void check_trend_make(struct check_trend *trend, const struct scenario_baseline *baseline,
                      const struct scenario_baseline_means *now, struct util_text *rows);
// Writes the JSON member "history", and "means" unless the trend is zeroed.
void check_trend_json(const struct check_trend *trend, const struct scenario_baseline *baseline,
                      struct util_json *json);
// Appends the means of a few cases. Of many, it appends only the largest changes. The greatest
// length, which Markdown has, adds their histories.
void check_trend_summary(struct check_report *const *cases, uint32_t count,
                         struct document *document);

#endif
