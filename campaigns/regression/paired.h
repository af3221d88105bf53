// SPDX-License-Identifier: GPL-3.0-or-later
//
// The pairwise comparison of a sample with a statistical baseline, and its verdict.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_PAIRED_H
#define RECOUP_CAMPAIGNS_REGRESSION_PAIRED_H

#include "campaigns/regression/sample.h"
#include "flink/hazards/catalogue.h"
#include "results/statistics/compare.h"

enum campaign_verdict {
    CAMPAIGN_VERDICT_UNCHANGED, // every run has the recorded result
    CAMPAIGN_VERDICT_NO_REGRESSION,
    CAMPAIGN_VERDICT_FEWER_FAILURES, // it passes whatever it costs
    CAMPAIGN_VERDICT_REGRESSION
};

enum campaign_rating {
    CAMPAIGN_RATING_TOLERATED,
    CAMPAIGN_RATING_BETTER,
    CAMPAIGN_RATING_UNCERTAIN, // it exceeds the tolerance, but that may be chance
    CAMPAIGN_RATING_PRICE,     // it exceeds the tolerance, in return for an improvement
    CAMPAIGN_RATING_WORSE
};

// The measures that are rated are those before this one.
#define CAMPAIGN_RATED_COUNT SCENARIO_MEASURE_RECOVERED
#define CAMPAIGN_CAUSES_MAX 3u

struct campaign_cause {
    const struct hazard *hazard;
    uint32_t runs; // new failures in which it occurred; 0: only the linter suggests it
};

struct campaign_paired {
    const struct scenario_baseline *baseline; // borrowed
    const struct campaign_sample *sample;     // borrowed
    uint32_t n_pairs;                         // the leading runs that have the same seeds
    uint32_t n_changed;                       // pairs with different results
    bool scenario_changed, model_changed;
    uint32_t bad_before, bad_after; // runs with a bad outcome
    uint32_t broken, rescued;       // pairs in which only one run has a bad outcome
    // That of the outcome is the difference in the share of bad outcomes.
    struct results_difference differences[SCENARIO_MEASURE_COUNT];
    enum campaign_rating ratings[CAMPAIGN_RATED_COUNT];
    bool disables_recovery;
    enum campaign_verdict verdict;
    enum scenario_measure worst_measure;               // the first that is rated worse
    uint32_t worst_run;                                // the run in which it rose most
    struct campaign_cause causes[CAMPAIGN_CAUSES_MAX]; // the most frequent first
    uint32_t n_causes;
};

// Compares and judges. Returns false when out of memory. There is nothing to release.
bool campaign_paired_compare(struct campaign_paired *paired,
                             const struct scenario_baseline *baseline,
                             const struct campaign_sample *sample);

// Appends the verdict, the changed settings, the causes and a table; nothing if nothing changed.
void campaign_paired_text(const struct campaign_paired *paired, struct results_text *text);
// Appends a warning for a possible regression that the runs cannot confirm.
void campaign_paired_warnings(const struct campaign_paired *paired, struct results_text *text);
// Writes the comparison as one object.
void campaign_paired_json(const struct campaign_paired *paired, struct results_json *json);

#endif
