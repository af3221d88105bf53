// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rounds of a tuning sweep. Each decision uses only the replications of the completed rounds,
// so it does not depend on the number of workers, on shards or on interruptions.
#include <stdlib.h>

#include "campaigns/sweep/parts.h"
#include "results/database/parts.h"
#include "results/recommend/tradeoff.h"

static int screen(struct sweep_campaign *campaign, uint32_t runs, bool *continues)
{
    struct survey survey;
    int code = survey_read_open(&survey, &campaign->database, campaign->plan.sweep_id);
    bool *by_index = calloc((size_t)survey.n_points + 1, sizeof(*by_index));
    code = by_index == NULL ? SQLITE_NOMEM : code;
    for (uint32_t p = 0; code == SQLITE_OK && p < campaign->sweep->n_points; p++) {
        by_index[survey_point_index(&survey, campaign->plan.point_ids[p])] = continues[p];
    }
    code = code == SQLITE_OK ? tradeoff_screen(&survey, runs, by_index) : code;
    for (uint32_t p = 0; code == SQLITE_OK && p < campaign->sweep->n_points; p++) {
        continues[p] = by_index[survey_point_index(&survey, campaign->plan.point_ids[p])];
    }
    free(by_index);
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
