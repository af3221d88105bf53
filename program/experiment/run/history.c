// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/history.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "hazards/catalogue.h"
#include "loader/times.h"
#include "models/faults/history.h"
#include "models/strata.h"
#include "sim/assert.h"
#include "util/units.h"

#define BLOCKS_MAX 1e7 // their runs fit into 32 bits

bool run_hits_are_few(struct run_hits hits)
{
    return hits.runs > 0 && hits.hit < RUN_HITS_MIN;
}

// The margin is two standard deviations of the hits. Whole blocks cover the history evenly.
static uint32_t runs_for_share(double share)
{
    SIM_ASSERT(share > 0);
    const double hits = RUN_HITS_MIN + 2 * sqrt(RUN_HITS_MIN * fmax(1 - share, 0));
    return MODEL_STRATA * (uint32_t)fmin(ceil(hits / share / MODEL_STRATA), BLOCKS_MAX);
}

struct run_history_odds run_history_odds(const struct scenario *scenario, int64_t duration_ns)
{
    const struct model_config *config = &scenario->config;
    const double period_ns = (double)model_history_period_ns(&config->history);
    // Even the shortest job meets the failures at its own start.
    const double share = (double)model_history_exposure_ns(config, duration_ns + 1) / period_ns;
    struct run_history_odds odds = {.share = share, .runs = runs_for_share(share)};
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        if (fault->is_recorded) {
            odds.failures_per_run += fault->law.count * (double)duration_ns / period_ns;
        }
    }
    return odds;
}

uint32_t run_history_runs(const struct scenario *scenario)
{
    return scenario->config.history.is_random
               ? run_history_odds(scenario,
                                  hazard_context_of_scenario(scenario).job.min_duration_ns)
                     .runs
               : 0;
}

void run_hits_describe(struct run_hits hits, struct util_text *text)
{
    SIM_ASSERT(hits.runs > 0);
    const double percent = 100.0 * hits.hit / hits.runs;
    util_text_format(text, "%" PRIu32 " of %" PRIu32 " runs (%.*f%%) met a failure of the history",
                     hits.hit, hits.runs, percent < 10 ? 1 : 0, percent);
}

void run_hits_describe_lack(struct run_hits hits, struct util_text *text)
{
    util_text_format(text, "%s%" PRIu32 " of %" PRIu32 " run%s met a failure of the history; ",
                     hits.hit > 0 ? "only " : "", hits.hit, hits.runs, hits.runs == 1 ? "" : "s");
    if (hits.needed > hits.runs) {
        util_text_format(text, "about %" PRIu32 " runs are needed", hits.needed);
    } else {
        util_text_add(text, "more runs are needed");
    }
}

// --- the start -----------------------------------------------------------------------------------

// The exact text can be pasted into `history-start`, but 65387 s is hard to place.
static void add_time(int64_t time_ns, struct util_text *text)
{
    char rounded[UTIL_UNITS_SIZE];
    util_text_add(text, scenario_time_text(time_ns).text);
    if (!scenario_time_is_date(time_ns) &&
        strcmp(util_duration(rounded, time_ns), scenario_time_text(time_ns).text) != 0) {
        util_text_format(text, " (%s)", rounded);
    }
}

static void describe_repetition(const struct model_history *history, struct util_text *text)
{
    char gap[UTIL_UNITS_SIZE];
    util_text_format(text, "repeats after its mean gap of %s.",
                     util_duration(gap, history->gap_ns));
}

// A list may be that of a whole fleet, of which the job's own nodes would have a small part.
static void describe_targets(const struct model_config *config, struct util_text *text)
{
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        if (fault->is_recorded && fault->process == MODEL_PROCESS_WORKER) {
            util_text_format(text,
                             " Every listed TaskManager failure hits one of the job's %" PRIu32
                             ", whichever node it names.",
                             config->cluster.workers);
            return;
        }
    }
}

void run_describe_start(const struct model_config *config, int64_t duration_ns,
                        struct util_text *text)
{
    const struct model_history *history = &config->history;
    if (!history->has_start) {
        return;
    }
    const int64_t start_ns = model_history_start_ns(config);
    util_text_add(text, "The job starts at ");
    add_time(start_ns, text);
    util_text_add(text, " in the history.");
    describe_targets(config, text);
    if (duration_ns <= history->last_ns - start_ns) {
        return;
    }
    util_text_format(text, " The history ends at %s, before the job does",
                     scenario_time_text(history->last_ns).text);
    if (history->is_random) {
        util_text_add(text, ", and ");
        describe_repetition(history, text);
    } else {
        util_text_add(text, "; no later failure is simulated.");
    }
}

void run_describe_starts(const struct model_config *config, int64_t duration_ns,
                         struct util_text *text)
{
    const struct model_history *history = &config->history;
    if (!history->is_random) {
        run_describe_start(config, duration_ns, text);
        return;
    }
    util_text_format(text, "The runs start anywhere in the history. It lasts from %s to %s, and ",
                     scenario_time_text(history->first_ns).text,
                     scenario_time_text(history->last_ns).text);
    describe_repetition(history, text);
    describe_targets(config, text);
}
