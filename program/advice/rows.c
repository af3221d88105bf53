// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/rows.h"

#define NONE SCENARIO_FAILURE_NONE
#define MOST_RUNS 0.5

static const struct {
    const char *label, *name;
    bool is_tuned;
} kinds[ADVICE_ROWS] = {
    [ADVICE_TUNED] = {"All fixes, tuned", "all-fixes-tuned", true},
    [ADVICE_ALL_FIXES] = {"All fixes", "all-fixes", false},
    [ADVICE_NO_XRS] = {"All fixes but -Xrs", "no-xrs", true},
    [ADVICE_NO_RECOVERY] = {"All fixes, no job recovery", "no-recovery", false},
    [ADVICE_NO_RESTART] = {"All fixes but restarts", "no-restart", false},
    [ADVICE_NO_RESTART_OR_RECOVERY] = {"No restarts or job recovery", "no-restart-or-recovery",
                                       false},
    [ADVICE_CURRENT] = {"Only indispensable fixes", "current", false},
    [ADVICE_AS_WRITTEN] = {"As written", "as-written", false},
    [ADVICE_COMPACTED] = {"All fixes, with enableCompact", "compacted", true},
    [ADVICE_HELD_BACK] = {"All fixes, with job recovery", "held-back", false}};

const char *advice_row_label(enum advice_row_id id)
{
    return kinds[id].label;
}

const char *advice_row_name(enum advice_row_id id)
{
    return kinds[id].name;
}

bool advice_row_keeps_failures(enum advice_row_id id)
{
    return id == ADVICE_NO_RESTART || id == ADVICE_NO_RESTART_OR_RECOVERY;
}

static bool is_tuned(const struct advice *advice, enum advice_row_id id)
{
    return kinds[id].is_tuned && advice->n_tunings > 0 &&
           (id == ADVICE_TUNED || advice->rows[ADVICE_TUNED].step != CHOICE_HARMFUL_TUNING);
}

bool advice_has_tuning(const struct advice *advice)
{
    return is_tuned(advice, advice->chosen);
}

// --- measuring -----------------------------------------------------------------------------------

// Types with the same number of runs share their fault-free runs and their prefixes.
struct advise_cells advice_simulate_row(struct advice *advice, struct advise_variant variant)
{
    struct advise_cells all = {{NULL}};

    for (enum scenario_failure_type first = 0; first < SCENARIO_FAILURE_COUNT; first++) {
        unsigned types = 0;

        variant.runs = advice->runs[first];
        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            types |= advice->runs[type] == variant.runs ? ADVISE_ONLY(type) : 0;
        }
        if (variant.runs == 0 || all.of[first] != NULL) {
            continue;
        }
        const struct advise_cells some = advise_simulate(&advice->job, &variant, types);

        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            all.of[type] = some.of[type] != NULL ? some.of[type] : all.of[type];
        }
    }
    return all;
}

enum counting { ALL_RUNS, FOR_CHOICE, FOR_CHOICE_WITH_DUPLICATES };

static void count_for_choice(const struct run_observation *run, bool replays_history,
                             bool accepts_duplicates, struct choice_cell *cell)
{
    struct run_observation counted[2];

    for (uint32_t i = 0, n = experiment_counted_runs(run, replays_history, counted); i < n; i++) {
        choice_count(cell, &counted[i], accepts_duplicates);
    }
}

static void count_cells(const struct advice *advice, const struct advise_cells *cells,
                        enum counting counting, struct choice_cell counts[SCENARIO_FAILURE_COUNT])
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        counts[type] = (struct choice_cell){0};
        for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
            const struct database_runs *runs = advise_cell_runs(cells->of[type], job);
            const bool replays_history =
                type == SCENARIO_FAILURE_SCENARIO && advise_job_has_history(&advice->job, job);

            for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n;
                 run++) {
                if (counting == ALL_RUNS) {
                    choice_count(&counts[type], run, false);
                } else if (type != NONE) {
                    count_for_choice(run, replays_history, counting == FOR_CHOICE_WITH_DUPLICATES,
                                     &counts[type]);
                }
            }
        }
    }
}

void advice_count_for_choice(const struct advice *advice, const struct advise_cells *cells,
                             bool accepts_duplicates,
                             struct choice_cell counts[SCENARIO_FAILURE_COUNT])
{
    count_cells(advice, cells, accepts_duplicates ? FOR_CHOICE_WITH_DUPLICATES : FOR_CHOICE,
                counts);
}

static double mean_of(const struct run_summary *summary, enum run_cost cost)
{
    return summary->costs[cost].n > 0 ? summary->costs[cost].mean : 0;
}

static void build_row(struct advice *advice, enum advice_row_id id)
{
    struct proposal_choice choice = advice->proposal.choice;

    choice.has_fixes = id != ADVICE_CURRENT;
    choice.ignores_comment = id == ADVICE_HELD_BACK || id == ADVICE_COMPACTED;
    choice.lacks_xrs = id == ADVICE_NO_XRS;
    choice.lacks_recovery = id == ADVICE_NO_RECOVERY || id == ADVICE_NO_RESTART_OR_RECOVERY;
    choice.keeps_failures = advice_row_keeps_failures(id);
    if (id != ADVICE_AS_WRITTEN) {
        proposal_build_plan(&advice->proposal, &choice, &advice->rows[id].plan);
    }
    if (is_tuned(advice, id)) {
        advice_add_tuning(advice, &advice->rows[id].plan);
    }
}

void advice_fill_row(struct advice *advice, struct advise_variant variant, struct advice_row *row)
{
    row->cells = advice_simulate_row(advice, variant);
    row->is_measured = true;
    count_cells(advice, &row->cells, ALL_RUNS, row->counts);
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

// Equal options have the same cells, which are simulated only once.
void advice_measure_row(struct advice *advice, enum advice_row_id id)
{
    struct advice_row *row = &advice->rows[id];

    build_row(advice, id);
    advice_fill_row(
        advice, (struct advise_variant){.plan = &row->plan, .compacts = id == ADVICE_COMPACTED},
        row);
    row->is_repeated = false;
    row->step = CHOICE_NOT_COMPARED;
    for (enum advice_row_id other = 0; id < ADVICE_CURRENT && other < id; other++) {
        row->is_repeated |= advice->rows[other].cells.of[NONE] == row->cells.of[NONE];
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
    const struct advise_cells cells =
        advice_simulate_row(advice, (struct advise_variant){.plan = &advice->rows[first].plan});

    count_cells(advice, &cells, ALL_RUNS, counts);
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

    count_cells(advice, &cells, ALL_RUNS, counts);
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

    count_cells(advice, &cells, ALL_RUNS, counts);
    advice->runs[drain] = counts[drain].wrong > 0 ? variant.runs : advice->runs[drain];
    return counts[drain].wrong > 0;
}

// In this order, the first drains share their beginnings with the other types.
bool advice_add_runs(struct advice *advice)
{
    return (advice_can_be_checked(advice) && add_runs_of_bless(advice)) || add_drains(advice);
}

// --- what no run needs to show -------------------------------------------------------------------

static bool ends_at_failures(const struct choice_cell counts[SCENARIO_FAILURE_COUNT])
{
    const struct choice_cell *crash = &counts[SCENARIO_FAILURE_KILLED];
    const struct choice_cell *loss = &counts[SCENARIO_FAILURE_WORKER_LOST];

    return choice_share(crash, crash->failed) > MOST_RUNS &&
           choice_share(loss, loss->failed) > MOST_RUNS;
}

static bool damages_output(const struct hazard_context *context, const struct hazard *rule)
{
    struct hazard_finding finding;

    return rule->impact == HAZARD_WRONG_OUTPUT && hazard_test(context, rule, &finding) &&
           hazard_finding_is_open(&finding) && finding.severity == HAZARD_ERROR &&
           finding.damage != HAZARD_DAMAGE_NONE;
}

bool advice_is_wrong_anyway(const struct advice *advice)
{
    return advice->rows[ADVICE_CURRENT].counts[SCENARIO_FAILURE_NONE].silent > 0;
}

bool advice_risks_output(const struct advice *advice, const struct hazard_report *plan,
                         const struct choice_cell counts[SCENARIO_FAILURE_COUNT],
                         bool accepts_duplicates)
{
    const struct advice_row *current = &advice->rows[ADVICE_CURRENT];
    const struct hazard *sink = hazard_find("SINK-TWICE");
    struct hazard_context before = advice->job.context;
    struct hazard_context after = before;
    // The runs judge added duplicates, unless other wrong output hides them.
    const bool judges_sink = !accepts_duplicates && advice_is_wrong_anyway(advice);

    before.applied = &current->plan;
    after.applied = plan;
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *rule = hazard_at(i);

        if ((rule != sink || judges_sink) && damages_output(&after, rule) &&
            !damages_output(&before, rule)) {
            return true;
        }
    }
    return !accepts_duplicates && hazard_can_duplicate(&after.job) &&
           ends_at_failures(current->counts) && !ends_at_failures(counts) &&
           hazard_applies(&after, sink);
}
