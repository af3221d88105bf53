// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/outcome.h"

#include "advice/rows.h"

void advice_get_outcome(const struct advice *advice, struct advice_outcome *outcome)
{
    outcome->chosen = advice->chosen;
    outcome->with_duplicates = advice->with_duplicates;
    outcome->asks_to_decide = advice->asks_to_decide;
    outcome->prefers_held_back = advice->prefers_held_back;
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        const struct advice_row *row = &advice->rows[id];

        outcome->rows[id].withheld = row->recipe.withheld;
        outcome->rows[id].is_measured = row->is_measured;
        outcome->rows[id].lacks_recovery = row->recipe.lacks_recovery;
        outcome->rows[id].step = row->step;
        outcome->rows[id].failure = row->failure;
    }
}

static bool is_untuned_choice(const struct advice_outcome *outcome, uint32_t id)
{
    return ((id > ADVICE_TUNED && id <= ADVICE_CURRENT) || id == ADVICE_ACCEPTING) &&
           outcome->rows[id].is_measured;
}

bool advice_outcome_is_valid(const struct advice_outcome *outcome)
{
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        if (outcome->rows[id].step >= CHOICE_STEPS ||
            outcome->rows[id].failure >= SCENARIO_FAILURE_COUNT) {
            return false;
        }
    }
    return is_untuned_choice(outcome, outcome->chosen) &&
           is_untuned_choice(outcome, outcome->with_duplicates);
}

static struct advice_recipe recipe_of(const struct advice_outcome *outcome, uint32_t id)
{
    return (struct advice_recipe){.withheld = outcome->rows[id].withheld,
                                  .lacks_recovery = outcome->rows[id].lacks_recovery != 0};
}

static void adopt_row(struct advice *advice, const struct advice_outcome *outcome,
                      enum advice_row_id id)
{
    struct advice_row *row = &advice->rows[id];

    row->recipe = recipe_of(outcome, id);
    advice_measure_row(advice, id);
    row->step = (enum choice_step)outcome->rows[id].step;
    row->failure = (enum scenario_failure_type)outcome->rows[id].failure;
}

void advice_adopt_outcome(struct advice *advice, const struct advice_outcome *outcome)
{
    advice->chosen = (enum advice_row_id)outcome->chosen;
    advice->with_duplicates = (enum advice_row_id)outcome->with_duplicates;
    advice->holding_comment = advice_find_holding_comment(advice);
    advice->prefers_held_back = outcome->prefers_held_back && advice->holding_comment != NULL;
    advice_count_runs(advice);
    adopt_row(advice, outcome, ADVICE_CURRENT);
    adopt_row(advice, outcome, ADVICE_AS_WRITTEN);
    for (enum advice_row_id id = ADVICE_ALL_FIXES; id < ADVICE_ROWS; id++) {
        // A change to the code of one job is nothing to share.
        if (outcome->rows[id].is_measured && !advice->rows[id].is_measured &&
            id != ADVICE_COMPACTED && (id != ADVICE_HELD_BACK || advice->holding_comment != NULL)) {
            adopt_row(advice, outcome, id);
        }
    }
    advice->asks_to_decide = outcome->asks_to_decide && advice_offers_duplicates(advice);
    advice_describe_effects(advice);
}

static struct advise_cells simulate_as_alone(struct advice *advice,
                                             const struct hazard_report *plan)
{
    const uint32_t few = advise_few_runs(&advice->job);
    const struct advise_variant variant = {.plan = plan,
                                           .runs = few > ADVISE_MANY_RUNS ? few : ADVISE_MANY_RUNS};

    return advise_simulate(&advice->job, &variant, advise_tested_types(&advice->job));
}

void advice_build_outcome_plan(const struct advice *advice, const struct advice_outcome *outcome,
                               struct hazard_report *plan)
{
    const struct advice_recipe recipe = recipe_of(outcome, outcome->chosen);
    struct proposal_choice choice = advice->proposal.choice;

    choice.has_fixes = outcome->chosen != ADVICE_CURRENT;
    choice.withheld = recipe.withheld;
    choice.lacks_recovery = recipe.lacks_recovery;
    proposal_build_plan(&advice->proposal, &choice, plan);
}

void advice_test_outcome(struct advice *advice, const struct advice_outcome *outcome,
                         const bool *accepts_duplicates, bool *adds)
{
    const bool has_accepted = advice->job.input.accepts_duplicates;
    struct proposal_choice choice = advice->proposal.choice;
    struct hazard_report current_plan = {0};
    struct hazard_report plan = {0};

    choice.has_fixes = false;
    proposal_build_plan(&advice->proposal, &choice, &current_plan);
    advice_build_outcome_plan(advice, outcome, &plan);
    const struct advise_cells before = simulate_as_alone(advice, &current_plan);
    const struct advise_cells after = simulate_as_alone(advice, &plan);
    const struct advice_output_test test = {&current_plan, &plan, &before, &after,
                                            ADVISE_MOST_RUNS};

    for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
        advice->job.input.accepts_duplicates = accepts_duplicates[job];
        adds[job] |= advice_test_output(advice, &test, job) != 0;
    }
    advice->job.input.accepts_duplicates = has_accepted;
    hazard_report_release(&current_plan);
    hazard_report_release(&plan);
}
