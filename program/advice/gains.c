// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/gains.h"

enum rating_measure advice_gain_rated_by(enum advice_gain_measure measure)
{
    static const enum rating_measure measures[] = {[ADVICE_GAIN_DELAY] = RATING_DELAY,
                                                   [ADVICE_GAIN_LOST_WORK] = RATING_LOST_WORK,
                                                   [ADVICE_GAIN_WRONG_OUTPUT] = RATING_WRONG,
                                                   [ADVICE_GAIN_FAILED] = RATING_FAILED};

    return measures[measure];
}

static void keep_larger(struct advice_gain *best, struct advice_gain gain)
{
    if (gain.measure > best->measure ||
        (gain.measure == best->measure && gain.without - gain.with > best->without - best->with)) {
        gain.hazard = best->hazard;
        *best = gain;
    }
}

static void weigh_type(struct advise_job *job, const struct advise_cell *with,
                       const struct advise_cell *without, struct advice_gain *best)
{
    const struct rating rating = advise_rate(job, without, with, (struct rating_terms){0});

    for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
        const struct rating_change *change = &rating.of[advice_gain_rated_by(m)];

        if (change->state == CLAIM_BETTER) {
            keep_larger(best, (struct advice_gain){.measure = m,
                                                   .failure = with->type,
                                                   .with = change->after,
                                                   .without = change->before});
        }
    }
}

// Without some fixes, the job cannot be simulated at all.
static bool can_omit(const struct hazard *hazard)
{
    return !hazard->prevents_start &&
           (hazard_is_simulated(hazard) || hazard == hazard_find("TUNING") ||
            hazard == hazard_find("TIMEOUTS") || hazard == hazard_find("RESTART-DELAY"));
}

static struct advice_gain measure_gain(struct advise_job *job, const struct hazard_report *plan,
                                       const struct hazard *hazard)
{
    const unsigned types = advise_tested_types(job);
    struct advice_gain gain = {.hazard = hazard, .measure = ADVICE_GAIN_NOT_SIMULATED};

    if (!can_omit(hazard)) {
        return gain;
    }
    const struct advise_cells with =
        advise_simulate(job, &(struct advise_variant){.plan = plan}, types);
    const struct advise_cells without =
        advise_simulate(job, &(struct advise_variant){.plan = plan, .omitted = hazard}, types);

    // The other fixes can depend on this one, which is no error of the user's.
    if (job->status == ADVISE_INVALID) {
        scenario_release(&job->rejected);
        job->status = ADVISE_OK;
        return gain;
    }
    gain.measure = ADVICE_GAIN_NONE;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (with.of[type] != NULL && without.of[type] != NULL) {
            weigh_type(job, with.of[type], without.of[type], &gain);
        }
    }
    return gain;
}

void advice_measure_gains(struct advise_job *job, const struct hazard_report *plan,
                          struct advice_gains *gains)
{
    *gains = (struct advice_gains){.runs = advise_few_runs(job)};
    for (const struct hazard_finding *finding = plan->findings;
         finding < plan->findings + plan->n_findings && gains->count < ADVICE_GAINS_MAX;
         finding++) {
        if (job->status == ADVISE_OK && hazard_plan_keeps(plan, &finding->fix) &&
            hazard_report_find(plan, finding->hazard) == finding) {
            gains->list[gains->count] = measure_gain(job, plan, finding->hazard);
            gains->count += job->status == ADVISE_OK;
        }
    }
}
