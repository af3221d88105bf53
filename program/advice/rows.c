// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/rows.h"

#define NONE SCENARIO_FAILURE_NONE
#define ALL_TYPES (~0u)

static const struct {
    const char *label, *name;
} kinds[ADVICE_ROWS] = {
    [ADVICE_TUNED] = {"All fixes, tuned", "all-fixes-tuned"},
    [ADVICE_ALL_FIXES] = {"All fixes", "all-fixes"},
    [ADVICE_NO_XRS] = {"All fixes but -Xrs", "no-xrs"},
    [ADVICE_NO_RECOVERY] = {"All fixes, no job recovery", "no-recovery"},
    [ADVICE_SAFE] = {"Safe fixes", "safe-fixes"},
    [ADVICE_SAFE_NO_XRS] = {"Safe fixes but -Xrs", "safe-fixes-no-xrs"},
    [ADVICE_SAFE_NO_RECOVERY] = {"Safe fixes, no job recovery", "safe-fixes-no-recovery"},
    [ADVICE_CURRENT] = {"Only indispensable fixes", "current"},
    [ADVICE_AS_WRITTEN] = {"As written", "as-written"},
    [ADVICE_COMPACTED] = {"All fixes, with enableCompact", "compacted"},
    [ADVICE_HELD_BACK] = {"All fixes, with job recovery", "held-back"},
    [ADVICE_ACCEPTING] = {"With accepted duplicates", "with-duplicates"}};

const char *advice_row_label(enum advice_row_id id)
{
    return kinds[id].label;
}

const char *advice_row_name(enum advice_row_id id)
{
    return kinds[id].name;
}

bool advice_has_tuning(const struct advice *advice)
{
    return advice->rows[advice->chosen].recipe.is_tuned;
}

// --- the options of a row ------------------------------------------------------------------------

static struct advice_recipe find_recipe(const struct advice *advice, enum advice_row_id id)
{
    const bool is_sound =
        id == ADVICE_TUNED || advice->rows[ADVICE_TUNED].step != CHOICE_HARMFUL_TUNING;
    struct advice_recipe recipe = {0};

    if ((id >= ADVICE_SAFE && id <= ADVICE_SAFE_NO_RECOVERY) || id == ADVICE_ACCEPTING) {
        return advice->rows[id].recipe;
    }
    recipe.withheld = proposal_rules_set(recipe.withheld, hazard_find("STOP"), id == ADVICE_NO_XRS);
    recipe.lacks_recovery = id == ADVICE_NO_RECOVERY;
    recipe.is_tuned = advice->n_tunings > 0 && is_sound &&
                      (id == ADVICE_TUNED || id == ADVICE_NO_XRS || id == ADVICE_COMPACTED);
    return recipe;
}

static struct advice_recipe build_plan(const struct advice *advice, struct proposal_choice choice,
                                       struct advice_recipe recipe, struct hazard_report *plan)
{
    choice.withheld = recipe.withheld;
    choice.lacks_recovery = recipe.lacks_recovery;
    proposal_build_plan(&advice->proposal, &choice, plan);
    recipe.is_tuned = recipe.is_tuned && advice_can_tune(advice, plan);
    if (recipe.is_tuned) {
        advice_add_tuning(advice, plan);
    }
    return recipe;
}

struct advice_recipe advice_build_plan(const struct advice *advice, struct advice_recipe recipe,
                                       struct hazard_report *plan)
{
    return build_plan(advice, advice->proposal.choice, recipe, plan);
}

static void build_row(struct advice *advice, enum advice_row_id id)
{
    struct advice_row *row = &advice->rows[id];
    struct proposal_choice choice = advice->proposal.choice;

    choice.has_fixes = id != ADVICE_CURRENT;
    choice.ignores_comment = id == ADVICE_HELD_BACK || id == ADVICE_COMPACTED;
    if (id != ADVICE_AS_WRITTEN) {
        row->recipe = build_plan(advice, choice, find_recipe(advice, id), &row->plan);
    }
}

// The options can depend on those that are missing, which is no error of the user's.
bool advice_can_start(struct advice *advice, const struct hazard_report *part)
{
    const struct hazard_report *all = &advice->proposal.plan;
    struct advise_job *job = &advice->job;
    struct hazard_context context = job->context;
    struct scenario scenario;
    bool starts = advise_job_load(job, &(struct advise_variant){.plan = part}, NONE, &scenario) &&
                  scenario.config.rejection == MODEL_ROOT_UNKNOWN;

    scenario_release(&scenario);
    if (job->status == ADVISE_INVALID) {
        scenario_release(&job->rejected);
        job->status = ADVISE_OK;
    }
    context.applied = part;
    for (uint32_t i = 0; starts && i < all->n_findings; i++) {
        const struct hazard *hazard = all->findings[i].hazard;

        starts = !hazard->prevents_start || !hazard_applies(&context, hazard);
    }
    return starts;
}

// --- measuring -----------------------------------------------------------------------------------

// Types with the same number of runs share their fault-free runs and their prefixes.
struct advise_cells advice_simulate_row(struct advice *advice, struct advise_variant variant,
                                        unsigned types)
{
    struct advise_cells all = {{NULL}};

    for (enum scenario_failure_type first = 0; first < SCENARIO_FAILURE_COUNT; first++) {
        unsigned alike = 0;

        variant.runs = advice->runs[first];
        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            alike |= advice->runs[type] == variant.runs ? ADVISE_ONLY(type) : 0;
        }
        if (variant.runs == 0 || (types & ADVISE_ONLY(first)) == 0 || all.of[first] != NULL) {
            continue;
        }
        const struct advise_cells some = advise_simulate(&advice->job, &variant, alike & types);

        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            all.of[type] = some.of[type] != NULL ? some.of[type] : all.of[type];
        }
    }
    return all;
}

// Counts all runs of all jobs, whatever the user accepts.
static void count_cells(const struct advice *advice, const struct advise_cells *cells,
                        struct choice_cell counts[SCENARIO_FAILURE_COUNT])
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        counts[type] = (struct choice_cell){0};
        for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
            const struct database_runs *runs = advise_cell_runs(cells->of[type], job);

            for (uint64_t i = 0; i < runs->n; i++) {
                choice_count(&counts[type], &runs->runs[i]);
            }
        }
    }
}

void advice_count_for_choice(const struct advice *advice, const struct advise_cells *cells,
                             struct choice_cell counts[SCENARIO_FAILURE_COUNT])
{
    const uint64_t accepted_causes = advise_accepted_causes(&advice->job);

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct advise_cell *cell = type != NONE ? cells->of[type] : NULL;

        counts[type] = choice_cell_of(advise_cell_sample(&advice->job, cell, 0), accepted_causes);
    }
}

static double mean_of(const struct run_summary *summary, enum run_cost cost)
{
    return summary->costs[cost].n > 0 ? summary->costs[cost].mean : 0;
}

void advice_fill_row(struct advice *advice, struct advise_variant variant, struct advice_row *row)
{
    row->cells = advice_simulate_row(advice, variant, ALL_TYPES);
    row->is_measured = true;
    count_cells(advice, &row->cells, row->counts);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct run_summary summary = advise_summarize(&advice->job, row->cells.of[type]);

        row->lost_ns[type] = mean_of(&summary, RUN_COST_LOST_WORK);
        row->delay_ns[type] = mean_of(&summary, RUN_COST_EFFECTIVE_DELAY);
        if (type == NONE) {
            row->faultless_ns = mean_of(&summary, RUN_COST_FAULTLESS);
        }
        if (summary.outcomes.weighted_hits > 0) {
            row->has_hits = true;
            row->hit_lost_ns = summary.hit_lost_work.mean;
            row->hit_delay_ns = summary.hit_delay.n > 0 ? summary.hit_delay.mean : 0;
        }
    }
    row->slowdown = advise_slowdown(&advice->job, advice->rows[ADVICE_CURRENT].cells.of[NONE],
                                    row->cells.of[NONE]);
}

// The type NONE keeps some of the scenario's faults, such as a history. Wrong output after those
// does not show that the job has any without a failure.
static bool is_wrong_without_faults(struct advice *advice, const struct advice_row *row)
{
    const struct advise_variant variant = {.plan = &row->plan, .lacks_faults = true};
    struct choice_cell counts[SCENARIO_FAILURE_COUNT];

    if (row->counts[NONE].silent == 0) {
        return false;
    }
    const struct advise_cells cells = advice_simulate_row(advice, variant, ADVISE_ONLY(NONE));

    count_cells(advice, &cells, counts);
    return counts[NONE].silent > 0;
}

// Equal options have the same cells, which are simulated only once.
void advice_measure_row(struct advice *advice, enum advice_row_id id)
{
    struct advice_row *row = &advice->rows[id];

    build_row(advice, id);
    advice_fill_row(
        advice, (struct advise_variant){.plan = &row->plan, .compacts = id == ADVICE_COMPACTED},
        row);
    if (id == ADVICE_CURRENT) {
        advice->is_wrong_anyway = is_wrong_without_faults(advice, row);
    }
    row->is_repeated = false;
    row->rare_output_types = 0;
    row->step = CHOICE_NOT_COMPARED;
    for (enum advice_row_id other = 0; id < ADVICE_CURRENT && other < id; other++) {
        row->is_repeated |= advice->rows[other].is_measured && advice_rows_agree(advice, other, id);
    }
}

// What an outage costs depends so much on where it meets the job that a few runs miss the worst.
static bool replays_outages(const struct advise_job *job)
{
    const struct model_config *config = &job->scenario.config;

    for (uint32_t i = 0; advise_has_history(job) && i < config->n_faults; i++) {
        if (config->faults[i].is_recorded && config->faults[i].longest_ns > 0) {
            return true;
        }
    }
    return false;
}

// Wrong output is rare, and so is any bad outcome that only some runs of the first row have.
void advice_count_runs(struct advice *advice)
{
    const enum advice_row_id first = advice->n_tunings > 0 ? ADVICE_TUNED : ADVICE_ALL_FIXES;
    struct advise_job *job = &advice->job;
    const bool has_sink = hazard_can_duplicate(&job->context.job);
    const unsigned types = advise_tested_types(job);
    struct choice_cell counts[SCENARIO_FAILURE_COUNT];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->runs[type] = (types & ADVISE_ONLY(type)) == 0 ? 0
                             : has_sink                       ? advise_many_runs(job)
                                                              : advise_few_runs(job);
    }
    if (advice->runs[SCENARIO_FAILURE_SCENARIO] > 0 && replays_outages(job)) {
        advice->runs[SCENARIO_FAILURE_SCENARIO] = advise_many_runs(job);
    }
    build_row(advice, first);
    const struct advise_cells cells = advice_simulate_row(
        advice, (struct advise_variant){.plan = &advice->rows[first].plan}, ALL_TYPES);

    count_cells(advice, &cells, counts);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (counts[type].bad > 0 && counts[type].bad < counts[type].runs &&
            advice->runs[type] < advise_many_runs(job)) {
            advice->runs[type] = advise_many_runs(job);
        }
    }
}

static bool add_runs_of_bless(struct advice *advice)
{
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advise_variant variant = {.plan = &chosen->plan, .runs = ADVISE_MANY_RUNS};
    const struct advise_cells cells =
        advise_simulate(&advice->job, &variant, advise_tested_types(&advice->job));
    struct choice_cell counts[SCENARIO_FAILURE_COUNT];
    bool has_added = false;

    count_cells(advice, &cells, counts);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct choice_cell *few = &chosen->counts[type];

        if (advice_has_type(advice, type) && advice->runs[type] < variant.runs &&
            ((counts[type].silent > 0 && few->silent == 0) ||
             (counts[type].failed > 0 && few->failed == 0))) {
            advice->runs[type] = variant.runs;
            has_added = true;
        }
    }
    return has_added;
}

// A drain hits two processes, which can give rare wrong output even without a sink.
static bool add_drains(struct advice *advice)
{
    const enum scenario_failure_type drain = SCENARIO_FAILURE_DRAINED;
    const struct advise_variant variant = {.plan = &advice->rows[advice->chosen].plan,
                                           .runs = 2 * advise_many_runs(&advice->job)};
    struct choice_cell counts[SCENARIO_FAILURE_COUNT];

    if (hazard_can_duplicate(&advice->job.context.job) || advice->runs[drain] >= variant.runs) {
        return false;
    }
    const struct advise_cells cells = advise_simulate(&advice->job, &variant, ADVISE_ONLY(drain));

    count_cells(advice, &cells, counts);
    advice->runs[drain] = counts[drain].wrong > 0 ? variant.runs : advice->runs[drain];
    return counts[drain].wrong > 0;
}

// Where faults of the scenario hit every run, chance moves the means of a few runs by more than the
// margins of the rule. So a choice needs many runs to displace one that is preferred.
static bool add_runs_of_rivals(struct advice *advice)
{
    const uint32_t many = advise_many_runs(&advice->job);
    bool has_rival = false;
    bool has_added = false;

    for (enum advice_row_id id = 0; id < advice->chosen; id++) {
        has_rival |= advice->rows[id].step > CHOICE_ADDS_WRONG_OUTPUT &&
                     !advice_rows_agree(advice, id, advice->chosen);
    }
    has_rival &= scenario_count_kept_faults(&advice->job.scenario) > 0;
    for (enum scenario_failure_type type = 0; has_rival && type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice->runs[type] > 0 && advice->runs[type] < many) {
            advice->runs[type] = many;
            has_added = true;
        }
    }
    return has_added;
}

// In this order, the first drains share their beginnings with the other types.
bool advice_add_runs(struct advice *advice)
{
    return add_runs_of_rivals(advice) ||
           (advice_can_be_checked(advice) && add_runs_of_bless(advice)) || add_drains(advice);
}

void advice_confirm_harm(struct advice *advice)
{
    const uint32_t many = advise_many_runs(&advice->job);
    bool has_added = false;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) && advice->runs[type] < many &&
            advice_rate(advice, &advice->rows[ADVICE_AS_WRITTEN], &advice->rows[advice->chosen],
                        type)
                    .overall == CLAIM_WORSE) {
            advice->runs[type] = many;
            has_added = true;
        }
    }
    for (enum advice_row_id id = 0; has_added && id < ADVICE_ROWS; id++) {
        struct advice_row *row = &advice->rows[id];

        if (row->is_measured && (advice_rows_agree(advice, id, ADVICE_AS_WRITTEN) ||
                                 advice_rows_agree(advice, id, advice->chosen) ||
                                 advice_rows_agree(advice, id, advice->with_duplicates))) {
            advice_fill_row(advice, (struct advise_variant){.plan = &row->plan}, row);
        }
    }
}
