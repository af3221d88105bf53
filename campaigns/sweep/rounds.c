// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rounds of a tuning sweep. Each decision uses only the replications of the completed rounds,
// so it does not depend on the number of workers, on shards or on interruptions.
#include <stdlib.h>

#include "campaigns/sweep/parts.h"
#include "results/database/parts.h"
#include "results/database/shard.h"
#include "results/recommend/tradeoff.h"
#include "util/allocate.h"

// `judged` is scratch memory, with a flag for each point of the survey.
static int screen_group(const struct sweep_campaign *campaign, const struct survey *survey,
                        uint32_t group, uint32_t runs, bool *continues, bool *judged)
{
    const struct scenario_sweep *sweep = campaign->sweep;
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        judged[survey_point_index(survey, campaign->plan.point_ids[p])] =
            results_shard_is_benchmark(sweep, p) ||
            (continues[p] && results_shard_group(sweep, p) == group);
    }
    int code = tradeoff_screen(survey, runs, judged);
    for (uint32_t p = 0; code == SQLITE_OK && p < sweep->n_points; p++) {
        bool is_needed =
            results_shard_is_benchmark(sweep, p) && runs < sweep->replications.screening;
        if (results_shard_group(sweep, p) == group && !is_needed) {
            continues[p] = judged[survey_point_index(survey, campaign->plan.point_ids[p])];
        }
    }
    return code;
}

static int screen(struct sweep_campaign *campaign, uint32_t runs, bool *continues)
{
    struct survey survey;
    int code = survey_read_open(&survey, &campaign->database, campaign->plan.sweep_id);
    bool *judged = util_calloc((size_t)survey.n_points + 1, sizeof(*judged));
    for (uint32_t g = 0; code == SQLITE_OK && g < results_shard_groups(campaign->sweep); g++) {
        code = screen_group(campaign, &survey, g, runs, continues, judged);
    }
    free(judged);
    survey_release(&survey);
    return code;
}

bool sweep_rounds_advance(struct sweep_campaign *campaign, uint32_t runs, uint32_t next,
                          bool *continues)
{
    int code = results_database_execute(&campaign->database, "BEGIN IMMEDIATE");
    if (code == SQLITE_OK && !campaign->sweep->replications.runs_in_full) {
        code = screen(campaign, runs, continues);
    }
    for (uint32_t p = 0; code == SQLITE_OK && p < campaign->sweep->n_points; p++) {
        if (continues[p] && campaign->points[p].selected && !sweep_stop_extend(campaign, p, next)) {
            return false;
        }
    }
    code = code == SQLITE_OK ? results_database_execute(&campaign->database, "COMMIT") : code;
    return code == SQLITE_OK || sweep_failed(campaign, code);
}
