// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep that varies one axis at a time, from the last to the first:
//
//   1. Each step runs all values of its axis, and keeps the one that results/recommend/ chooses.
//   2. If the choice is close, all steps are repeated with twice the runs.
//   3. New seeds compare the choice with the current values.
//
// Each decision uses only complete steps, so it does not depend on the number of workers, on shards
// or on interruptions.
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "results/database/definition.h"
#include "results/recommend/tradeoff.h"
#include "util/allocate.h"

// The sweep's point for one of the survey. SURVEY_NONE stands for the current values.
static uint32_t point_of(const struct sweep_campaign *campaign, const struct survey *survey,
                         uint32_t index)
{
    for (uint32_t p = 0; index != SURVEY_NONE && p < campaign->sweep->n_points; p++) {
        if (campaign->plan.point_ids[p] == survey->points[index].id) {
            return p;
        }
    }
    return campaign->sweep->fixed_point;
}

struct search {
    bool *wanted;    // by point
    uint32_t center; // the point that the last step has chosen
    bool is_close;   // more runs could change that
};

static bool choose(struct sweep_campaign *campaign, uint32_t axis, struct search *search)
{
    struct survey survey;
    struct tradeoff_path path;
    int code = survey_read_open(&survey, &campaign->database, campaign->plan.sweep_id);
    code = code == SQLITE_OK ? tradeoff_follow_path(&survey, &path) : code;
    code = code == SQLITE_OK ? tradeoff_is_close(&survey, &search->is_close) : code;
    if (code == SQLITE_OK) {
        search->center = point_of(campaign, &survey, axis > 0 ? path.centers[axis - 1] : path.end);
    }
    survey_release(&survey);
    return code == SQLITE_OK || sweep_failed(campaign, code);
}

// Marks the points of a step, and returns their number.
static uint32_t mark_step(const struct scenario_sweep *sweep, uint32_t center, uint32_t axis,
                          bool *wanted)
{
    uint32_t n = 0;
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (results_point_is_in_step(sweep, center, axis, p)) {
            wanted[p] = true;
            n++;
        }
    }
    return n;
}

void sweep_search_mark_start(const struct scenario_sweep *sweep, bool *wanted)
{
    wanted[sweep->fixed_point] = true;
    if (sweep->current_point != SCENARIO_SWEEP_NO_POINT) {
        wanted[sweep->current_point] = true;
    }
}

static bool take_steps(struct sweep_campaign *campaign, const struct scenario_sweep *sweep,
                       struct search *search)
{
    struct campaign_sweep_outcome *outcome = campaign->outcome;
    bool has_run = false;
    bool ok = true;
    search->center = sweep->fixed_point;
    for (uint32_t axis = sweep->n_axes; ok && !outcome->drained && axis-- > 0;) {
        if (mark_step(sweep, search->center, axis, search->wanted) > 1) {
            // Each step counts all runs of the sweep again.
            memset(outcome->states, 0, sizeof(outcome->states));
            outcome->bugs = 0;
            has_run = true;
            ok = sweep_run_one(campaign, sweep, search->wanted) && choose(campaign, axis, search);
        }
    }
    return has_run ? ok : sweep_run_one(campaign, sweep, search->wanted);
}

// All rows get the further runs, so that they keep the same seeds.
static bool take_steps_again(struct sweep_campaign *campaign, struct search *search)
{
    struct scenario_sweep *copy = &campaign->derived;
    *copy = *campaign->options->sweep;
    copy->replications.tuning *= 2;
    copy->replications.at_least = copy->replications.at_most = copy->replications.tuning;
    return take_steps(campaign, copy, search);
}

// The runs that confirm a choice are a sweep of their own, for the same reason.
static bool confirm(struct sweep_campaign *campaign, struct search *search)
{
    const struct scenario_sweep *sweep = campaign->options->sweep;
    struct scenario_sweep *copy = &campaign->derived;
    results_text_format(&campaign->confirmation_name, "%s/" SCENARIO_SWEEP_CONFIRMATION,
                        sweep->name);
    *copy = *sweep;
    copy->name = results_text_string(&campaign->confirmation_name);
    copy->about = "The recommended and the current values, with seeds that selected nothing.";
    copy->parent = sweep->name;
    // No replication has this number.
    copy->seed = scenario_seed_common(sweep->seed, UINT32_MAX);
    copy->replications.tuning = 0;
    copy->n_reasons = copy->n_sensitivities = 0;
    memset(search->wanted, 0, sweep->n_points * sizeof(*search->wanted));
    search->wanted[sweep->fixed_point] = search->wanted[search->center] = true;
    return sweep_run_one(campaign, copy, search->wanted);
}

bool sweep_search(struct sweep_campaign *campaign)
{
    const struct scenario_sweep *sweep = campaign->options->sweep;
    const bool *is_drained = &campaign->outcome->drained;
    struct search search = {.wanted = util_calloc((size_t)sweep->n_points + 1, sizeof(bool))};
    sweep_search_mark_start(sweep, search.wanted);
    bool ok = take_steps(campaign, sweep, &search);
    if (ok && !*is_drained && search.is_close) {
        ok = take_steps_again(campaign, &search);
    }
    if (ok && !*is_drained && search.center != sweep->fixed_point) {
        ok = confirm(campaign, &search);
    }
    free(search.wanted);
    return ok;
}
