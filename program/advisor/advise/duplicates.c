// SPDX-License-Identifier: GPL-3.0-or-later
//
// Both sides of the fixes that can duplicate the rows of a FileSink, and what compaction changes.
#include <string.h>

#include "advisor/advise/advice.h"

#define AIMED_RUNS_FACTOR 4u // because the commit is often a small part of its window
// Of the duplicates without compaction. Each share rests on few runs, so a small gain is chance.
#define COMPACTION_SHARE_MAX 0.67

static bool can_compact(const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const char *sink = config->stages[i].sink_connector;
        bool is_file_sink =
            config->stages[i].commits && (sink == NULL || strcmp(sink, SCENARIO_FILESYSTEM) == 0);
        for (uint32_t k = 0; is_file_sink && k < config->stages[i].n_inputs; k++) {
            if (config->stages[i].inputs[k].exchange == RECOUP_POINTWISE) {
                return true;
            }
        }
    }
    return false;
}

static void measure(struct advice *advice, struct advice_duplicates *duplicates,
                    enum advice_sink_row row, struct advise_variant variant)
{
    struct advise_job *job = &advice->job;
    const enum scenario_failure_type type = duplicates->failure;
    const struct advise_trials ordinary =
        advise_simulate(job, &variant, ADVISE_ONLY(type) | ADVISE_ONLY(SCENARIO_FAILURE_NONE));
    struct advise_window window = advise_commit_window(job, ordinary.of[SCENARIO_FAILURE_NONE]);
    if (type == SCENARIO_FAILURE_SCENARIO ||
        advise_window_misses(job, &window, ordinary.of[type])) {
        window = advise_whole_window();
    }
    variant.at = window.at[0] != '\0' ? window.at : NULL;
    variant.sample = advise_variant_sample(job, &variant);
    variant.sample.runs = (uint32_t)fmax(variant.sample.runs, AIMED_RUNS_FACTOR * ADVISE_RUNS);
    struct results_outcomes all = advise_summarize(job, ordinary.of[type]).outcomes;
    struct results_outcomes aimed =
        advise_summarize(job, advise_simulate(job, &variant, ADVISE_ONLY(type)).of[type]).outcomes;
    if (job->status == ADVISE_OK && all.runs > 0 && aimed.runs > 0) {
        duplicates->rows[row].is_known = true;
        duplicates->rows[row].unfinished =
            (double)(all.bad - all.counts[MODEL_OUTCOME_WRONG_OUTPUT]) / all.runs;
        duplicates->rows[row].wrong =
            window.share * aimed.counts[MODEL_OUTCOME_WRONG_OUTPUT] / aimed.runs;
    }
}

static bool does_compaction_help(const struct advice_duplicates *duplicates,
                                 enum advice_sink_row without)
{
    return duplicates->rows[ADVICE_SINK_COMPACT].is_known &&
           duplicates->rows[ADVICE_SINK_COMPACT].wrong <
               COMPACTION_SHARE_MAX * duplicates->rows[without].wrong;
}

static void weigh(struct advice *advice, struct advice_duplicates *duplicates)
{
    const struct hazard_finding *tuning = hazard_report_find(&advice->plan, hazard_find("TUNING"));
    struct advise_variant variant = {.plan = &advice->plan};
    measure(advice, duplicates, ADVICE_SINK_PLAN, variant);
    if (advice->with_held.n_findings > 0) {
        variant = (struct advise_variant){.plan = &advice->with_held,
                                          .extra = tuning != NULL ? &tuning->fix : NULL};
        measure(advice, duplicates, ADVICE_SINK_HELD, variant);
    }
    if (can_compact(&advice->job.scenario.config)) {
        variant.compacts = true;
        measure(advice, duplicates, ADVICE_SINK_COMPACT, variant);
        duplicates->does_compaction_help = does_compaction_help(
            duplicates, advice->with_held.n_findings > 0 ? ADVICE_SINK_HELD : ADVICE_SINK_PLAN);
    }
}

struct advice_duplicates advice_try_compaction(struct advice *advice,
                                               enum scenario_failure_type failure)
{
    struct advice_duplicates duplicates = {.failure = failure};
    struct advise_variant variant = {.plan = &advice->plan};
    if (can_compact(&advice->job.scenario.config)) {
        measure(advice, &duplicates, ADVICE_SINK_PLAN, variant);
        variant.compacts = true;
        measure(advice, &duplicates, ADVICE_SINK_COMPACT, variant);
        duplicates.does_compaction_help = does_compaction_help(&duplicates, ADVICE_SINK_PLAN);
    }
    return duplicates;
}

void advice_weigh_duplicates(struct advice *advice)
{
    if (!hazard_job_has(&advice->job.context.job, JOB_COMMITTER)) {
        return;
    }
    // Without a held fix, the type is the one that still duplicates rows most often.
    advice->duplicates.failure =
        advice->with_held.n_findings > 0 ? advice->held_for : advice_worst_type(advice, true);
    weigh(advice, &advice->duplicates);
    // Most fixes are for a crash, so the decision on them needs that side too.
    if (advice->with_held.n_findings > 0 && advice->duplicates.failure != SCENARIO_FAILURE_KILLED) {
        advice->crash_duplicates.failure = SCENARIO_FAILURE_KILLED;
        weigh(advice, &advice->crash_duplicates);
    }
}
