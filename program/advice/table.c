// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the advice: puts its rows (rows.h) before the rule
// (experiment/choose.h), and measures again where the rule needs that.
#include <math.h>
#include <stdio.h>

#include "advice/rows.h"

#define NONE SCENARIO_FAILURE_NONE
#define CANDIDATES (ADVICE_CURRENT + 1)

// --- choosing ------------------------------------------------------------------------------------

struct choices {
    struct choice_row rows[ADVICE_ROWS];
    struct choice_cell counts[ADVICE_ROWS][SCENARIO_FAILURE_COUNT];
};

// The mean slot time of the finished runs; 0 if there is none.
static double busy_ns_of(const struct database_runs *runs)
{
    double sum_ns = 0;
    uint32_t n = 0;

    for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
        sum_ns += run_has_finished(run) ? (double)run->busy_ns : 0;
        n += run_has_finished(run);
    }
    return n > 0 ? sum_ns / n : 0;
}

// A failure can also cause work that no attempt has done before, as when a recovered source no
// longer skips partitions. Lost work omits that, but the slot time of the whole run shows it.
static double wasted_ns_of(const struct advice *advice, const struct advice_row *row,
                           enum scenario_failure_type type)
{
    double sum_ns = 0;
    uint32_t n = 0;

    for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
        const struct database_runs *runs = advise_cell_runs(row->cells.of[type], job);
        const double usual_ns = busy_ns_of(advise_cell_runs(row->cells.of[NONE], job));

        for (uint32_t i = 0; i < runs->n; i++, n++) {
            const struct run_observation *run = &runs->runs[i];

            sum_ns += run_has_finished(run) && usual_ns > 0 ? (double)run->busy_ns - usual_ns : 0;
        }
    }
    return fmax(row->lost_ns[type], n > 0 ? sum_ns / n : 0);
}

// Values that the sweep has chosen by whole durations are judged by those here too.
static void weigh_durations(const struct advice *advice, struct choices *choices)
{
    const struct advice_row *tuned = &advice->rows[ADVICE_TUNED];
    const struct advice_row *untuned = &advice->rows[ADVICE_ALL_FIXES];
    double with_ns = 0;
    double without_ns = 0;

    if (!advice->compares_durations || !tuned->is_measured || !untuned->is_measured) {
        return;
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            with_ns += tuned->faultless_ns + tuned->delay_ns[type];
            without_ns += untuned->faultless_ns + untuned->delay_ns[type];
        }
    }
    if (with_ns > 0 && without_ns > 0) {
        const struct choice_row *other = &choices->rows[ADVICE_ALL_FIXES];

        choices->rows[ADVICE_TUNED].cost = other->cost * with_ns / without_ns;
        choices->rows[ADVICE_TUNED].delay = other->delay * with_ns / without_ns;
    }
}

static void fill_choices(const struct advice *advice, bool accepts_duplicates,
                         struct choices *choices)
{
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        const struct advice_row *row = &advice->rows[id];
        double lost_ns = 1;
        double delay_ns = 0;

        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            lost_ns += advice_has_type(advice, type) ? wasted_ns_of(advice, row, type) : 0;
            delay_ns += advice_has_type(advice, type) ? row->delay_ns[type] : 0;
        }
        advice_count_for_choice(advice, &row->cells, accepts_duplicates, choices->counts[id]);
        choices->rows[id] = (struct choice_row){
            .cells = choices->counts[id],
            .slowdown = row->slowdown,
            .cost = lost_ns,
            // Some fixes accept a delay to prevent failures that are too rare for these runs.
            .delay = id != ADVICE_CURRENT && !advice_row_keeps_failures(id) ? delay_ns : 0,
            .risks_output = row->is_measured && advice_risks_output(advice, &row->plan, row->counts,
                                                                    accepts_duplicates),
            .is_candidate = row->is_measured && row->step != CHOICE_HARMFUL_TUNING,
            .step = row->step,
            .cell = row->failure};
    }
    weigh_durations(advice, choices);
}

// The current row does itself no harm, so there is always a choice.
static enum advice_row_id choose_row(const struct advice *advice, bool accepts_duplicates,
                                     struct choices *choices)
{
    fill_choices(advice, accepts_duplicates, choices);
    return (enum advice_row_id)choose(choices->rows, CANDIDATES, SCENARIO_FAILURE_COUNT,
                                      ADVICE_CURRENT);
}

static void choose_among_rows(struct advice *advice)
{
    struct choices choices;

    advice->chosen = advice->with_duplicates =
        choose_row(advice, advice_accepts_duplicates(advice), &choices);
    for (enum advice_row_id id = 0; id < CANDIDATES; id++) {
        advice->rows[id].step = choices.rows[id].step;
        advice->rows[id].failure = (enum scenario_failure_type)choices.rows[id].cell;
    }
    if (hazard_can_duplicate(&advice->job.context.job)) {
        advice->with_duplicates = choose_row(advice, true, &choices);
    }
    advice->asks_to_decide =
        choice_needs_owner(&choices.rows[advice->chosen], &choices.rows[advice->with_duplicates],
                           SCENARIO_FAILURE_COUNT);
}

// Whether a row that is only shown would be chosen over the chosen one.
static bool is_better(const struct advice *advice, enum advice_row_id id, bool accepts_duplicates)
{
    struct choices choices;

    fill_choices(advice, accepts_duplicates, &choices);
    struct choice_row rows[] = {choices.rows[advice->chosen], choices.rows[id],
                                choices.rows[ADVICE_CURRENT]};

    rows[2].is_candidate = false;
    return choose(rows, 3, SCENARIO_FAILURE_COUNT, 2) == 1;
}

// Whether other tuned values could be chosen where these were not.
static bool blames_tuning(const struct advice *advice)
{
    return advice->n_tunings > 0 && !advice_has_tuning(advice) &&
           (advice->chosen == ADVICE_ALL_FIXES || advice->chosen == ADVICE_NO_XRS);
}

// --- the steps -----------------------------------------------------------------------------------

// The settings were tuned under one type of failure, and must do no harm under the others.
static void measure_tuned_row(struct advice *advice)
{
    struct advice_row *tuned = &advice->rows[ADVICE_TUNED];

    advice_measure_row(advice, ADVICE_TUNED);
    advice_measure_row(advice, ADVICE_ALL_FIXES);
    const enum scenario_failure_type harmed =
        advise_find_harm(&advice->job, &advice->rows[ADVICE_ALL_FIXES].cells, &tuned->cells,
                         advice->compares_durations);

    if (harmed != SCENARIO_FAILURE_COUNT) {
        tuned->step = CHOICE_HARMFUL_TUNING;
        tuned->failure = harmed;
    }
}

// Runs that were made before are not repeated.
static void measure_and_choose(struct advice *advice)
{
    advice_measure_row(advice, ADVICE_CURRENT);
    advice_measure_row(advice, ADVICE_AS_WRITTEN);
    if (advice->n_tunings > 0) {
        measure_tuned_row(advice);
    }
    for (enum advice_row_id id = ADVICE_ALL_FIXES; id < ADVICE_NO_RESTART; id++) {
        advice_measure_row(advice, id);
    }
    advice->rows[ADVICE_NO_RESTART].is_measured = false;
    advice->rows[ADVICE_NO_RESTART_OR_RECOVERY].is_measured = false;
    choose_among_rows(advice);
    if (advice->rows[ADVICE_NO_RECOVERY].step == CHOICE_ADDS_WRONG_OUTPUT) {
        advice_measure_row(advice, ADVICE_NO_RESTART);
        advice_measure_row(advice, ADVICE_NO_RESTART_OR_RECOVERY);
        choose_among_rows(advice);
    }
}

static void try_other_tunings(struct advice *advice)
{
    if (advice->n_tunings == 0) {
        return;
    }
    advice->untuned[0] = '\0';
    for (uint32_t i = 1; i < advice->n_tunings && blames_tuning(advice); i++) {
        advice_select_tuning(advice, i);
        measure_and_choose(advice);
    }
    // The best values are those whose absence needs a reason.
    if (advice->tuning > 0 && !advice_has_tuning(advice)) {
        advice_select_tuning(advice, 0);
        measure_and_choose(advice);
    }
    if (blames_tuning(advice) && !choice_rules_out(advice->rows[ADVICE_TUNED].step)) {
        (void)snprintf(advice->untuned, sizeof(advice->untuned),
                       "Setting %.200s is not advised: over all failure types, it %s.",
                       advice->tuned_values,
                       advice->compares_durations ? "takes longer" : "loses more work");
    }
}

static bool can_compact(const struct advise_job *job)
{
    const struct model_config *config = &job->scenario.config;

    for (uint32_t i = 0; job->fleet.simulate == NULL && i < config->n_stages; i++) {
        for (uint32_t k = 0; k < config->stages[i].n_inputs; k++) {
            if (advise_can_compact(&config->stages[i], k)) {
                return true;
            }
        }
    }
    return false;
}

// Advice that disables job recovery pastes such a comment. The job may have changed since.
static const struct config_allowance *find_holding_comment(const struct advice *advice)
{
    const struct hazard *rule = hazard_find("RECOVERY-OFF");
    struct proposal_choice choice = advice->proposal.choice;
    struct hazard_report plan = {0};

    choice.ignores_comment = true;
    proposal_build_plan(&advice->proposal, &choice, &plan);
    const bool has_fix = hazard_report_find(&plan, rule) != NULL;

    hazard_report_release(&plan);
    return has_fix ? hazard_find_suppression(&advice->job.context, rule) : NULL;
}

static void weigh_shown_rows(struct advice *advice)
{
    if (can_compact(&advice->job)) {
        advice_measure_row(advice, ADVICE_COMPACTED);
        advice->prefers_compaction = is_better(advice, ADVICE_COMPACTED, false);
    }
    advice->holding_comment = find_holding_comment(advice);
    if (advice->holding_comment != NULL) {
        advice_measure_row(advice, ADVICE_HELD_BACK);
        advice->prefers_held_back =
            is_better(advice, ADVICE_HELD_BACK, advice_accepts_duplicates(advice));
    }
}

void advice_describe_effects(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct advise_cells *current = &advice->rows[ADVICE_AS_WRITTEN].cells;
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advise_cell *own = current->of[SCENARIO_FAILURE_SCENARIO];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->effects[type] = (struct advice_effect){
            .current = advise_summarize(job, current->of[type]),
            .recommended = advise_summarize(job, chosen->cells.of[type]),
            .change = advise_compare(job, current->of[type], chosen->cells.of[type])};
    }
    if (own != NULL) {
        advice->faults = run_fault_counts_copy(&own->faults);
    }
    for (uint32_t i = 0; i < chosen->plan.n_findings; i++) {
        hazard_report_add(&advice->plan, &chosen->plan.findings[i]);
    }
}

void advice_decide(struct advice *advice)
{
    advice_count_runs(advice);
    measure_and_choose(advice);
    try_other_tunings(advice);
    while (advice_add_runs(advice)) {
        measure_and_choose(advice);
        try_other_tunings(advice);
    }
    weigh_shown_rows(advice);
    // Options that were not measured must not be printed.
    if (advice->job.status == ADVISE_OK) {
        advice_describe_effects(advice);
    }
}

bool advice_is_harmless(struct advice *advice, const struct hazard_report *plan)
{
    const struct advise_cells cells =
        advice_simulate_row(advice, (struct advise_variant){.plan = plan});
    const struct advise_cells *written = &advice->rows[ADVICE_AS_WRITTEN].cells;
    struct choice_cell before[SCENARIO_FAILURE_COUNT];
    struct choice_cell after[SCENARIO_FAILURE_COUNT];
    struct choice_row pair[] = {
        {.cells = after,
         .slowdown = advise_slowdown(&advice->job, written->of[NONE], cells.of[NONE]),
         .cost = 1,
         .is_candidate = true},
        {.cells = before, .cost = 1, .is_candidate = true}};

    advice_count_for_choice(advice, written, advice_accepts_duplicates(advice), before);
    advice_count_for_choice(advice, &cells, advice_accepts_duplicates(advice), after);
    pair[0].risks_output =
        advice_risks_output(advice, plan, after, advice_accepts_duplicates(advice));
    return choose(pair, 2, SCENARIO_FAILURE_COUNT, 1) == 0;
}
