// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether some options add wrong output to the job with its indispensable fixes: by their runs, or
// by what the rules know whatever the runs show.
#include "advice/rows.h"
#include "hazards/check.h"

#define NONE SCENARIO_FAILURE_NONE

// --- what the runs show --------------------------------------------------------------------------

// Returns the failure types under which the runs of one job clearly add wrong output.
static unsigned find_clear_rises(const struct advice *advice, const struct advise_cells *current,
                                 const struct advise_cells *cells, uint32_t job)
{
    const uint64_t accepted_causes = advise_accepted_causes(&advice->job);
    struct choice_cell before[SCENARIO_FAILURE_COUNT] = {{0}};
    struct choice_cell after[SCENARIO_FAILURE_COUNT] = {{0}};
    unsigned types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (type != NONE) {
            before[type] = choice_cell_of(advise_cell_sample(&advice->job, current->of[type], job),
                                          accepted_causes);
            after[type] = choice_cell_of(advise_cell_sample(&advice->job, cells->of[type], job),
                                         accepted_causes);
        }
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (choice_adds_output_in(before, after, SCENARIO_FAILURE_COUNT, type)) {
            types |= ADVISE_ONLY(type);
        }
    }
    return types;
}

// A second failure after a recovery can damage the output of any job, but only in rare runs.
static bool brings_in_second_recovery(const struct advice *advice,
                                      const struct advice_output_test *test)
{
    const struct scenario *scenario = &advice->job.scenario;

    return scenario->config.n_faults > scenario_count_kept_faults(scenario) &&
           !advise_has_history(&advice->job) && advice_recovers_with(advice, test->plan) &&
           !advice_recovers_with(advice, test->current_plan);
}

// Returns the failure types under which the runs of one job are too few to tell.
static unsigned find_doubts(const struct advice *advice, const struct advice_output_test *test,
                            uint32_t job)
{
    const struct rating_terms terms = {.accepted_causes = advise_accepted_causes(&advice->job),
                                       .measures = RATING_ONLY(RATING_WRONG)};
    const bool is_limited = hazard_find_limit(&advice->job.context) != NULL;
    unsigned types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct advise_cell *cell = test->cells->of[type];

        if (type == NONE || cell == NULL || cell->runs >= test->most_runs) {
            continue;
        }
        const struct rating_cell before =
            advise_cell_sample(&advice->job, test->current->of[type], job);
        const struct rating_cell after = advise_cell_sample(&advice->job, cell, job);
        const struct rating_change change =
            rating_of_change(&before, &after, 1, terms).of[RATING_WRONG];

        if (change.may_rise_far || (is_limited && change.after > change.before) ||
            (type == SCENARIO_FAILURE_SCENARIO && brings_in_second_recovery(advice, test))) {
            types |= ADVISE_ONLY(type);
        }
    }
    return types;
}

unsigned advice_test_output(struct advice *advice, const struct advice_output_test *test,
                            uint32_t job)
{
    unsigned types = find_clear_rises(advice, test->current, test->cells, job);
    const unsigned doubts = types == 0 ? find_doubts(advice, test, job) : 0;
    const struct advise_variant before = {.plan = test->current_plan, .runs = test->most_runs};
    const struct advise_variant after = {.plan = test->plan, .runs = test->most_runs};

    // One clear rise settles it, so the types get their runs one by one.
    for (enum scenario_failure_type type = 0; types == 0 && type < SCENARIO_FAILURE_COUNT; type++) {
        if ((doubts & ADVISE_ONLY(type)) != 0) {
            struct advise_cells current = *test->current;
            const struct advise_cells cells =
                advise_simulate(&advice->job, &after, ADVISE_ONLY(type));

            current.of[type] = advise_simulate(&advice->job, &before, ADVISE_ONLY(type)).of[type];
            types = find_clear_rises(advice, &current, &cells, job);
        }
    }
    return types;
}

unsigned advice_find_added_output(struct advice *advice, const struct hazard_report *plan,
                                  const struct advise_cells *cells)
{
    const struct advice_row *current = &advice->rows[ADVICE_CURRENT];
    const struct advice_output_test test = {&current->plan, plan, &current->cells, cells,
                                            advise_most_runs(&advice->job)};
    unsigned types = 0;

    for (uint32_t job = 0; types == 0 && job < advice->job.fleet.n_jobs; job++) {
        types = advice_test_output(advice, &test, job);
    }
    return types;
}

bool advice_adds_output(struct advice *advice, const struct hazard_report *plan,
                        const struct advise_cells *cells)
{
    return advice_find_risk(advice, plan) != ADVICE_NO_RISK ||
           advice_find_added_output(advice, plan, cells) != 0;
}

// --- what no run needs to show -------------------------------------------------------------------

bool advice_is_wrong_anyway(const struct advice *advice)
{
    return advice->is_wrong_anyway;
}

static bool damages_output(const struct hazard_context *context, const struct hazard *rule)
{
    struct hazard_finding finding;

    return rule->impact == HAZARD_WRONG_OUTPUT && hazard_test(context, rule, &finding) &&
           hazard_finding_is_open(&finding) && finding.severity == HAZARD_ERROR &&
           finding.damage != HAZARD_DAMAGE_NONE;
}

// The runs judge added duplicates, unless other wrong output hides them.
static bool brings_in_damage(const struct advice *advice, const struct hazard_context *before,
                             const struct hazard_context *after)
{
    const struct hazard *sink = hazard_find("SINK-TWICE");
    const bool judges_sink = !advice_accepts_duplicates(advice) && advice_is_wrong_anyway(advice);

    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *rule = hazard_at(i);

        if ((rule != sink || judges_sink) && damages_output(after, rule) &&
            !damages_output(before, rule)) {
            return true;
        }
    }
    return false;
}

static bool has_ha(const struct hazard_context *context)
{
    return hazard_ha(&(struct hazard_check){.context = context}) != MODEL_HA_NONE;
}

// In rising order.
enum exposure { CANNOT_REPEAT, REPEATS_BY_RERUN, REPEATS_BY_RECOVERY };

static enum exposure find_exposure(const struct hazard_context *context)
{
    const bool continues =
        has_ha(context) || hazard_has_restart_strategy(&(struct hazard_check){.context = context});
    struct hazard_finding finding;

    if (!continues || !hazard_can_duplicate(&context->job) ||
        !hazard_test(context, hazard_find("SINK-TWICE"), &finding)) {
        return CANNOT_REPEAT;
    }
    return finding.damage == HAZARD_DAMAGE_BY_RECOVERY ? REPEATS_BY_RECOVERY : REPEATS_BY_RERUN;
}

// Runs that repeat rows today are the better evidence, and those of the plan can be compared.
static bool brings_first_duplicates(const struct advice *advice,
                                    const struct hazard_context *before,
                                    const struct hazard_context *after)
{
    const struct advice_row *current = &advice->rows[ADVICE_CURRENT];
    const bool repeats_rows = !advice_is_wrong_anyway(advice) &&
                              choice_mean(current->counts, SCENARIO_FAILURE_COUNT).silent > 0;
    const enum exposure today = find_exposure(before);
    const enum exposure then = find_exposure(after);

    return then > today && (then == REPEATS_BY_RECOVERY || !repeats_rows);
}

enum advice_risk advice_find_risk(const struct advice *advice, const struct hazard_report *plan)
{
    struct hazard_context before = advice->job.context;
    struct hazard_context after = before;

    before.applied = &advice->rows[ADVICE_CURRENT].plan;
    after.applied = plan;
    if (brings_in_damage(advice, &before, &after)) {
        return ADVICE_DAMAGING_ERROR;
    }
    if (advice_accepts_duplicates(advice)) {
        return ADVICE_NO_RISK;
    }
    if (hazard_retries_unknown_sink(&before, &after) ||
        (hazard_has_unknown_sink(&before) &&
         hazard_report_find(plan, hazard_find("NO-RESTART")) != NULL)) {
        return ADVICE_UNKNOWN_SINK;
    }
    return brings_first_duplicates(advice, &before, &after) ? ADVICE_FIRST_DUPLICATES
                                                            : ADVICE_NO_RISK;
}
