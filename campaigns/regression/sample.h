// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of a statistical baseline: one JobManager crash each, at stratified times.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_SAMPLE_H
#define RECOUP_CAMPAIGNS_REGRESSION_SAMPLE_H

#include "campaigns/many.h"
#include "campaigns/regression/settings.h"
#include "results/run/cost.h"

// Enough to detect a new failure that occurs in one of twenty crashes.
#define CAMPAIGN_SAMPLE_RUNS_ADVISED 200u
#define CAMPAIGN_SAMPLE_EXPECT_WARNING                                                             \
    "warning: the scenario's own run does not meet its 'expect'; the baseline accepts that\n"

struct campaign_check_item;

struct campaign_sample_request {
    const char *program; // for printed commands
    uint32_t runs;
    const struct scenario_baseline_crash *repeated; // NULL: derive the seeds from the scenario's
    uint32_t workers;
    const struct campaign_many_events *events;
};

struct campaign_sample {
    struct campaign_many many;
    const struct scenario *scenario;       // with the crash in place of its JobManager faults
    const char *set;                       // the override that does this
    struct results_text faults;            // owns it
    char digest[SCENARIO_BASELINE_DIGEST]; // of that scenario
    struct campaign_settings settings;
    struct scenario_baseline_crash *crashes;
    uint32_t n_crashes;
    bool expectations_met; // set by the caller before a baseline is written
};

// Runs the crashes of a loaded item. Returns a CAMPAIGN_CODE_...; unless that is DONE or INCOMPLETE
// (interrupted), the reason is appended to `problems`. The sample must be released in every case.
uint32_t campaign_sample_run(struct campaign_sample *sample, const struct campaign_check_item *item,
                             const struct campaign_sample_request *request,
                             struct results_text *problems);
// Frees the runs and the scenario.
void campaign_sample_release(struct campaign_sample *sample);

// Returns the cost that a measure other than the outcome records.
enum results_cost campaign_sample_cost(enum scenario_measure measure);
// Appends a summary of the runs. Returns false when out of memory.
bool campaign_sample_describe(const struct campaign_sample *sample, struct results_text *text);
// Appends a line with the command that repeats one run.
void campaign_sample_repeat(const struct campaign_sample *sample, const char *program, uint32_t run,
                            struct results_text *text);

#endif
