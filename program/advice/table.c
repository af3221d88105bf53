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
static struct choice_row weigh_row(const struct advice *advice, const struct advice_row *row)
{
    const bool compares_durations = advice->compares_durations && advice->n_tunings > 0;
    struct choice_row weighed = {.cost = 1};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            const double duration_ns = row->faultless_ns + row->delay_ns[type];

            weighed.cost += compares_durations ? duration_ns : wasted_ns_of(advice, row, type);
            weighed.delay += compares_durations ? duration_ns : row->delay_ns[type];
        }
    }
    return weighed;
}

static void fill_choices(const struct advice *advice, struct choices *choices)
{
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        const struct advice_row *row = &advice->rows[id];
        const struct choice_row weighed = weigh_row(advice, row);

        advice_count_for_choice(advice, &row->cells, choices->counts[id]);
        choices->rows[id] = (struct choice_row){
            .cells = choices->counts[id],
            .slowdown = row->slowdown,
            .cost = weighed.cost,
            // Some fixes accept a delay to prevent failures that are too rare for these runs.
            .delay = id != ADVICE_CURRENT ? weighed.delay : 0,
            .risks_output =
                row->is_measured && (row->rare_output_types != 0 ||
                                     advice_find_risk(advice, &row->plan) != ADVICE_NO_RISK),
            .is_candidate = row->is_measured && row->step != CHOICE_HARMFUL_TUNING,
            .step = row->step,
            .cell = row->failure};
    }
}

// Returns a failure type under which a row is clearly better than the chosen one, if it is clearly
// worse in nothing. Otherwise returns NONE.
static enum scenario_failure_type find_free_gain(const struct advice *advice, enum advice_row_id id)
{
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advice_row *row = &advice->rows[id];
    const struct rating usual = advice_rate(advice, chosen, row, NONE);
    enum scenario_failure_type found = NONE;

    if (usual.of[RATING_BYTES].state == CLAIM_WORSE ||
        usual.of[RATING_REQUESTS].state == CLAIM_WORSE ||
        row->slowdown > chosen->slowdown + STATS_SAME_DURATION) {
        return NONE;
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const enum claim_state state = advice_rate(advice, chosen, row, type).overall;

        if (state == CLAIM_WORSE) {
            return NONE;
        }
        found = state == CLAIM_BETTER && type != NONE && found == NONE ? type : found;
    }
    return found;
}

// The rule compares means over all types, within margins. Those can hide a clear gain under one
// type. Returns whether a row has one, and has taken the place of the chosen row.
static bool take_free_gain(struct advice *advice)
{
    struct advice_row *chosen = &advice->rows[advice->chosen];

    for (enum advice_row_id id = 0; id < CANDIDATES; id++) {
        const bool is_rival = advice->rows[id].is_measured &&
                              advice->rows[id].step > CHOICE_ADDS_WRONG_OUTPUT &&
                              !advice_rows_agree(advice, id, advice->chosen);
        const enum scenario_failure_type type = is_rival ? find_free_gain(advice, id) : NONE;

        if (type != NONE) {
            const enum rating_measure measure =
                advice_rate(advice, chosen, &advice->rows[id], type).deciding;

            chosen->step = measure == RATING_FAILED  ? CHOICE_MORE_FAILURES
                           : measure == RATING_WRONG ? CHOICE_MORE_WRONG_OUTPUT
                                                     : CHOICE_COSTS_MORE;
            chosen->failure = type;
            advice->chosen = id;
            advice->rows[id].step = CHOICE_CHOSEN;
            return true;
        }
    }
    return false;
}

// The current row does itself no harm, so there is always a choice.
static void apply_rule(struct advice *advice)
{
    struct choices choices;

    fill_choices(advice, &choices);
    advice->chosen = (enum advice_row_id)choose(choices.rows, CANDIDATES, SCENARIO_FAILURE_COUNT,
                                                ADVICE_CURRENT);
    for (enum advice_row_id id = 0; id < CANDIDATES; id++) {
        struct advice_row *row = &advice->rows[id];

        row->step = choices.rows[id].step;
        row->failure = (enum scenario_failure_type)choices.rows[id].cell;
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            row->failure = (row->rare_output_types & ADVISE_ONLY(type)) != 0 ? type : row->failure;
        }
    }
    // Changes that are too small to be clear could lead in a circle.
    for (uint32_t n = 0; n < CANDIDATES && take_free_gain(advice); n++) {
    }
}

// Only a row that would be chosen is worth the runs that settle a doubt about its output.
static void choose_among_rows(struct advice *advice)
{
    for (apply_rule(advice); advice->chosen != ADVICE_CURRENT; apply_rule(advice)) {
        struct advice_row *chosen = &advice->rows[advice->chosen];

        chosen->rare_output_types = advice_find_added_output(advice, &chosen->plan, &chosen->cells);
        if (chosen->rare_output_types == 0) {
            return;
        }
    }
}

// Whether a row that is only shown would be chosen over the chosen one.
static bool is_better(const struct advice *advice, enum advice_row_id id)
{
    struct choices choices;

    fill_choices(advice, &choices);
    struct choice_row rows[] = {choices.rows[advice->chosen], choices.rows[id],
                                choices.rows[ADVICE_CURRENT]};

    rows[2].is_candidate = false;
    return choose(rows, 3, SCENARIO_FAILURE_COUNT, 2) == 1;
}

bool advice_blames_tuning(const struct advice *advice)
{
    const enum advice_row_id chosen = advice->chosen;
    const bool is_safe = chosen == ADVICE_SAFE || chosen == ADVICE_SAFE_NO_XRS;

    return advice->n_tunings > 0 && !advice_has_tuning(advice) &&
           (chosen == ADVICE_ALL_FIXES || chosen == ADVICE_NO_XRS ||
            (is_safe && advice->rows[ADVICE_TUNED].step == CHOICE_HARMFUL_TUNING &&
             advice_can_tune(advice, &advice->rows[chosen].plan)));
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

static void forget_row(struct advice_row *row)
{
    hazard_report_release(&row->plan);
    *row = (struct advice_row){0};
}

// A result without any fix is the row ADVICE_CURRENT.
static void measure_safe_row(struct advice *advice, enum advice_row_id id,
                             struct advice_recipe recipe)
{
    advice->rows[id].recipe = recipe;
    advice_measure_row(advice, id);
    if (advice_rows_agree(advice, id, ADVICE_CURRENT)) {
        forget_row(&advice->rows[id]);
    }
}

static void measure_safe_rows(struct advice *advice)
{
    const bool has_tuning =
        advice->n_tunings > 0 && advice->rows[ADVICE_TUNED].step != CHOICE_HARMFUL_TUNING;
    const struct advice_row *start = &advice->rows[has_tuning ? ADVICE_TUNED : ADVICE_ALL_FIXES];

    for (enum advice_row_id id = ADVICE_SAFE; id <= ADVICE_SAFE_NO_RECOVERY; id++) {
        forget_row(&advice->rows[id]);
    }
    // If every run that finishes is wrong, a search could keep only the fixes that hardly help.
    if (advice_is_wrong_anyway(advice) ||
        !advice_adds_output(advice, &start->plan, &start->cells)) {
        return;
    }
    const struct advice_recipe safe = advice_search(advice, start->recipe);
    struct advice_recipe without_xrs = safe;

    without_xrs.withheld = proposal_rules_set(safe.withheld, hazard_find("STOP"), true);
    measure_safe_row(advice, ADVICE_SAFE, safe);
    measure_safe_row(advice, ADVICE_SAFE_NO_XRS, without_xrs);
    measure_safe_row(advice, ADVICE_SAFE_NO_RECOVERY,
                     (struct advice_recipe){.withheld = safe.withheld, .lacks_recovery = true});
}

// Runs that were made before are not repeated.
static void measure_and_choose(struct advice *advice)
{
    advice_measure_row(advice, ADVICE_CURRENT);
    advice_measure_row(advice, ADVICE_AS_WRITTEN);
    if (advice->n_tunings > 0) {
        measure_tuned_row(advice);
    }
    for (enum advice_row_id id = ADVICE_ALL_FIXES; id < ADVICE_SAFE; id++) {
        advice_measure_row(advice, id);
    }
    measure_safe_rows(advice);
    choose_among_rows(advice);
}

static void try_other_tunings(struct advice *advice)
{
    if (advice->n_tunings == 0) {
        return;
    }
    advice->untuned[0] = '\0';
    for (uint32_t i = 1; i < advice->n_tunings && advice_blames_tuning(advice); i++) {
        advice_select_tuning(advice, i);
        measure_and_choose(advice);
    }
    // The best values are those whose absence needs a reason.
    if (advice->tuning > 0 && !advice_has_tuning(advice)) {
        advice_select_tuning(advice, 0);
        measure_and_choose(advice);
    }
    if (advice_blames_tuning(advice) && !choice_rules_out(advice->rows[ADVICE_TUNED].step)) {
        (void)snprintf(advice->untuned, sizeof(advice->untuned),
                       "Setting %.200s is not advised: over all failure types, it %s.",
                       advice->tuned_values,
                       advice->compares_durations ? "takes longer" : "loses more work");
    }
}

static void make_choice(struct advice *advice)
{
    advice_select_tuning(advice, 0);
    do {
        measure_and_choose(advice);
        try_other_tunings(advice);
    } while (advice_add_runs(advice));
}

// --- the owner's decision ------------------------------------------------------------------------

// Makes the whole choice as --accept would, so that the screen has the figures of that command.
static void choose_with_duplicates(struct advice *advice)
{
    struct advice_row *accepting = &advice->rows[ADVICE_ACCEPTING];

    advice->job.input.accepts_duplicates = true;
    make_choice(advice);
    advice->job.input.accepts_duplicates = false;
    *accepting = advice->rows[advice->chosen];
    accepting->step = CHOICE_NOT_COMPARED;
    advice->rows[advice->chosen].plan = (struct hazard_report){0};
}

// Returns the choice with the options of the row ADVICE_ACCEPTING, which stays only without one.
static enum advice_row_id place_accepting_row(struct advice *advice)
{
    struct advice_row *accepting = &advice->rows[ADVICE_ACCEPTING];
    enum advice_row_id found = ADVICE_ACCEPTING;

    // The second choice may have raised the number of runs.
    advice_fill_row(advice, (struct advise_variant){.plan = &accepting->plan}, accepting);
    for (enum advice_row_id id = CANDIDATES; id-- > 0;) {
        found = advice_rows_agree(advice, id, ADVICE_ACCEPTING) ? id : found;
    }
    found = advice_rows_agree(advice, advice->chosen, ADVICE_ACCEPTING) ? advice->chosen : found;
    if (found != ADVICE_ACCEPTING) {
        forget_row(accepting);
    }
    return found;
}

// Without more wrong output, the owner would have nothing to weigh the gain against.
static bool needs_owner(struct advice *advice)
{
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advice_row *other = &advice->rows[advice->with_duplicates];
    struct choices choices;

    fill_choices(advice, &choices);
    if (!choice_needs_owner(&choices.rows[advice->chosen], &choices.rows[advice->with_duplicates],
                            SCENARIO_FAILURE_COUNT)) {
        return false;
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_rate_output(advice, chosen, other, type).state == CLAIM_WORSE) {
            return true;
        }
    }
    return advice_adds_output(advice, &other->plan, &other->cells);
}

// --- the rows that are only shown ----------------------------------------------------------------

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
const struct config_allowance *advice_find_holding_comment(const struct advice *advice)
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
        advice->prefers_compaction = is_better(advice, ADVICE_COMPACTED);
    }
    advice->holding_comment = advice_find_holding_comment(advice);
    if (advice->holding_comment != NULL) {
        advice_measure_row(advice, ADVICE_HELD_BACK);
        advice->prefers_held_back = is_better(advice, ADVICE_HELD_BACK);
    }
}

void advice_describe_effects(struct advice *advice)
{
    advice_confirm_harm(advice);
    // Options that were not measured must not be printed.
    if (advice->job.status != ADVISE_OK) {
        return;
    }
    struct advise_job *job = &advice->job;
    const struct advise_cells *current = &advice->rows[ADVICE_AS_WRITTEN].cells;
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advise_cell *own = current->of[SCENARIO_FAILURE_SCENARIO];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->effects[type] = (struct advice_effect){
            .current = advise_summarize(job, current->of[type]),
            .recommended = advise_summarize(job, chosen->cells.of[type]),
            .change = advise_compare(job, current->of[type], chosen->cells.of[type]),
            .rating = advice_rate(advice, &advice->rows[ADVICE_AS_WRITTEN], chosen, type)};
    }
    advice->duration_ns = advise_job_duration_ns(current->of[SCENARIO_FAILURE_NONE], 0);
    if (own != NULL) {
        advice->faults = run_fault_counts_copy(&own->faults);
    }
    for (uint32_t i = 0; i < chosen->plan.n_findings; i++) {
        hazard_report_add(&advice->plan, &chosen->plan.findings[i]);
    }
}

void advice_decide(struct advice *advice)
{
    const bool may_ask =
        advice_guards_output(advice) && hazard_find_limit(&advice->job.context) == NULL;

    advice_count_runs(advice);
    if (may_ask) {
        choose_with_duplicates(advice);
    }
    make_choice(advice);
    advice->with_duplicates = may_ask ? place_accepting_row(advice) : advice->chosen;
    advice->asks_to_decide = advice_offers_duplicates(advice) && needs_owner(advice);
    weigh_shown_rows(advice);
    advice_describe_effects(advice);
}
