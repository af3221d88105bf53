// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/window.h"

#include <stdio.h>

#include "models/strata.h"
#include "sim/time_units.h"

#define START_WINDOW_S 2 // covers the default flush interval
// Other runs commit a little earlier than the measured ones.
#define EARLIER_COMMIT_FACTOR 0.95
// Committers still start while the JobManager has not noticed a failure.
#define DETECTION_NS NS_PER_MIN

static struct advise_window window_of(int from_percent, int to_percent)
{
    struct advise_window window = {.share = (to_percent - from_percent) / 100.0,
                                   .from = from_percent / 100.0};
    (void)snprintf(window.at, sizeof(window.at), "{uniform: {from: %d%%, to: %d%%}}", from_percent,
                   to_percent);
    return window;
}

// 100 if no job has a committer, and 0 if one has but no run shows when it starts.
static int commit_start_percent(const struct advise_job *job, const struct advise_trial *usual)
{
    double earliest = 1;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        const struct advise_runs *runs = advise_trial_runs(usual, i);
        for (uint64_t k = 0; k < runs->n; k++) {
            const struct results_observation *run = &runs->runs[k];
            if (run->first_commit_ns > 0 && run->has_cost[RESULTS_COST_FAULTLESS]) {
                double from_ns =
                    EARLIER_COMMIT_FACTOR * (double)run->first_commit_ns - (double)DETECTION_NS;
                earliest = fmin(earliest, from_ns / (double)run->costs[RESULTS_COST_FAULTLESS]);
            }
        }
    }
    return earliest >= 1 && hazard_job_has(&job->context.job, JOB_COMMITTER)
               ? 0
               : (int)(100 * fmax(0, earliest));
}

static bool has_wrong_output_before(const struct advise_job *job, const struct advise_trial *trial,
                                    double share)
{
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        const struct advise_runs *runs = advise_trial_runs(trial, i);
        for (uint64_t k = 0; k < runs->n; k++) {
            if (runs->runs[k].outcome == MODEL_OUTCOME_WRONG_OUTPUT &&
                model_crash_position(runs->runs[k].seed) < share * UINT32_MAX) {
                return true;
            }
        }
    }
    return false;
}

// A failure long before the first commit can give wrong output too, if a later stage needs a
// partition that it has destroyed. The scenario's own faults cannot be aimed.
struct advise_window advise_wrong_output_window(const struct advise_job *job,
                                                const struct advise_trial *usual,
                                                const struct advise_trial *ordinary)
{
    const struct advise_window commits = window_of(commit_start_percent(job, usual), 100);
    const bool is_whole = !hazard_job_has(&job->context.job, JOB_COMMITTER) ||
                          hazard_job_has(&job->context.job, JOB_DIRECT_WRITER) ||
                          ordinary == NULL || ordinary->type == SCENARIO_FAILURE_SCENARIO ||
                          commits.from <= 0 || has_wrong_output_before(job, ordinary, commits.from);
    return is_whole ? (struct advise_window){.share = 1} : commits;
}

struct advise_window advise_work_window(const struct advise_job *job,
                                        const struct advise_trial *usual)
{
    return hazard_job_has(&job->context.job, JOB_COMMITTER)
               ? window_of(0, commit_start_percent(job, usual))
               : (struct advise_window){.share = 1};
}

struct advise_window advise_start_window(const struct hazard_job *job)
{
    struct advise_window window = {
        .share = fmin(1, START_WINDOW_S * 1e9 / fmax(1, (double)job->min_duration_ns))};
    (void)snprintf(window.at, sizeof(window.at), "{uniform: {from: 0 s, to: %d s}}",
                   START_WINDOW_S);
    return window;
}
