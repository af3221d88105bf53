// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues behind the runs whose outcome is worse than in the baseline.
#include "campaigns/regression/paired.h"

// Returns the worse runs that show a hazard. One that is not known to fail jobs counts only if it
// is much rarer in finished runs.
static uint32_t count_caused(const struct campaign_paired *paired,
                             const struct campaign_paired_type *type,
                             const struct hazard_context *context, const struct hazard *hazard)
{
    uint32_t worse = 0, in_worse = 0;
    uint32_t finished = 0, in_finished = 0;

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        bool shows = results_record_shows(
            context, campaign_sample_record(paired->sample, type->type, i), hazard);

        if (type->after[i].outcome == MODEL_OUTCOME_FINISHED) {
            finished++;
            in_finished += shows;
        } else if (type->after[i].outcome > type->before[i].values[SCENARIO_MEASURE_OUTCOME]) {
            worse++;
            in_worse += shows;
        }
    }
    bool is_typical = in_worse * finished >= 2 * in_finished * worse;
    return hazard->severity == HAZARD_ERROR || is_typical ? in_worse : 0;
}

// Not every failure violates an invariant. The linter's errors are then the best hint.
static bool suggest_causes(struct campaign_paired_type *type, const struct hazard_context *context)
{
    struct hazard_report report = {0};
    bool ok = hazard_lint(context, &report);

    for (uint32_t h = 0; ok && h < hazard_count() && type->n_causes < CAMPAIGN_CAUSES_MAX; h++) {
        const struct hazard_finding *finding = hazard_report_find(&report, hazard_at(h));

        if (finding != NULL && finding->severity == HAZARD_ERROR &&
            hazard_finding_is_open(finding)) {
            type->causes[type->n_causes++] = (struct campaign_cause){finding->hazard, 0};
        }
    }
    hazard_report_release(&report);
    return ok;
}

bool campaign_paired_find_causes(const struct campaign_paired *paired,
                                 struct campaign_paired_type *type)
{
    const struct hazard_context context =
        hazard_context_of_scenario(&paired->sample->many.cases[type->type].scenario);

    for (uint32_t h = 0; h < hazard_count(); h++) {
        struct campaign_cause cause = {hazard_at(h),
                                       count_caused(paired, type, &context, hazard_at(h))};

        type->n_causes += cause.runs > 0 && type->n_causes < CAMPAIGN_CAUSES_MAX;
        for (uint32_t i = 0; i < type->n_causes; i++) {
            if (cause.runs > type->causes[i].runs) {
                struct campaign_cause displaced = type->causes[i];

                type->causes[i] = cause;
                cause = displaced;
            }
        }
    }
    return type->n_causes > 0 || suggest_causes(type, &context);
}
