// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the advice: fixed rows of options, each measured under every failure type on the
// same seeds. results/recommend/choice/choose.h takes one of them.
#include <math.h>
#include <string.h>

#include "advisor/advise/advice.h"

#define NONE SCENARIO_FAILURE_NONE
#define CANDIDATES (ADVICE_CURRENT + 1)

static const struct {
    const char *label, *name;
    bool is_tuned;
} kinds[ADVICE_ROWS] = {[ADVICE_TUNED] = {"All fixes, tuned", "all-fixes-tuned", true},
                        [ADVICE_ALL_FIXES] = {"All fixes", "all-fixes", false},
                        [ADVICE_NO_XRS] = {"All fixes but -Xrs", "no-xrs", true},
                        [ADVICE_NO_RECOVERY] = {"All fixes, no job recovery", "no-recovery", false},
                        [ADVICE_CURRENT] = {"Only indispensable fixes", "current", false},
                        [ADVICE_AS_WRITTEN] = {"As written", "as-written", false},
                        [ADVICE_COMPACTED] = {"All fixes, with enableCompact", "compacted", true}};

const char *advice_row_label(enum advice_row_id id)
{
    return kinds[id].label;
}

const char *advice_row_name(enum advice_row_id id)
{
    return kinds[id].name;
}

static bool is_tuned(const struct advice *advice, enum advice_row_id id)
{
    return kinds[id].is_tuned && advice->tuning.n_sets > 0 &&
           (id == ADVICE_TUNED || advice->rows[ADVICE_TUNED].step != CHOICE_HARMFUL_TUNING);
}

bool advice_has_tuning(const struct advice *advice)
{
    return is_tuned(advice, advice->chosen);
}

// --- measuring -----------------------------------------------------------------------------------

// Types with the same number of runs share their fault-free runs and their prefixes.
static struct advise_trials simulate(struct advice *advice, struct advise_variant variant)
{
    struct advise_trials all = {{NULL}};

    for (enum scenario_failure_type first = 0; first < SCENARIO_FAILURE_COUNT; first++) {
        unsigned types = 0;

        variant.runs = advice->runs[first];
        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            types |= advice->runs[type] == variant.runs ? ADVISE_ONLY(type) : 0;
        }
        if (variant.runs == 0 || all.of[first] != NULL) {
            continue;
        }
        const struct advise_trials some = advise_simulate(&advice->job, &variant, types);

        for (enum scenario_failure_type type = first; type < SCENARIO_FAILURE_COUNT; type++) {
            all.of[type] = some.of[type] != NULL ? some.of[type] : all.of[type];
        }
    }
    return all;
}

static void count_cells(const struct advice *advice, const struct advise_trials *trials,
                        bool accepts_duplicates, struct choice_cell cells[SCENARIO_FAILURE_COUNT])
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        cells[type] = (struct choice_cell){0};
        for (uint32_t job = 0; job < advice->job.fleet.n_jobs; job++) {
            const struct advise_runs *runs = advise_trial_runs(trials->of[type], job);

            for (const struct results_observation *run = runs->runs; run < runs->runs + runs->n;
                 run++) {
                choice_count(&cells[type], run->outcome, run->has_wrong_output, run->lacks_rows,
                             accepts_duplicates);
            }
        }
    }
}

static double mean_of(const struct results_summary *summary, enum results_cost cost)
{
    return summary->costs[cost].n > 0 ? summary->costs[cost].mean : 0;
}

static void build_row(struct advice *advice, enum advice_row_id id)
{
    struct advice_choice choice = advice->choice;

    choice.has_fixes = id != ADVICE_CURRENT;
    choice.lacks_xrs = id == ADVICE_NO_XRS;
    choice.lacks_recovery = id == ADVICE_NO_RECOVERY;
    if (id != ADVICE_AS_WRITTEN) {
        advice_build_plan(advice, &choice, &advice->rows[id].plan);
    }
    if (is_tuned(advice, id)) {
        advice_add_tuning(advice, &advice->rows[id].plan);
    }
}

// Equal options have the same trials, which are simulated only once.
static void measure_row(struct advice *advice, enum advice_row_id id)
{
    struct advice_row *row = &advice->rows[id];

    build_row(advice, id);
    row->trials = simulate(
        advice, (struct advise_variant){.plan = &row->plan, .compacts = id == ADVICE_COMPACTED});
    row->is_measured = true;
    for (enum advice_row_id other = 0; id < ADVICE_CURRENT && other < id; other++) {
        row->is_repeated |= advice->rows[other].trials.of[NONE] == row->trials.of[NONE];
    }
    count_cells(advice, &row->trials, false, row->cells);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_summary summary = advise_summarize(&advice->job, row->trials.of[type]);

        row->lost_ns[type] = mean_of(&summary, RESULTS_COST_LOST_WORK);
        row->delay_ns[type] = mean_of(&summary, RESULTS_COST_EFFECTIVE_DELAY);
    }
    row->slowdown = advise_slowdown(&advice->job, advice->rows[ADVICE_CURRENT].trials.of[NONE],
                                    row->trials.of[NONE]);
}

// A drain hits two processes, which can give rare wrong output even without a sink.
static void probe_drains(struct advice *advice, const struct hazard_report *plan)
{
    const uint32_t n = 2 * advise_many_runs(&advice->job);
    const struct advise_trials trials =
        advise_simulate(&advice->job, &(struct advise_variant){.plan = plan, .runs = n},
                        ADVISE_ONLY(SCENARIO_FAILURE_DRAINED));
    struct choice_cell cells[SCENARIO_FAILURE_COUNT];

    count_cells(advice, &trials, false, cells);
    if (cells[SCENARIO_FAILURE_DRAINED].wrong > 0) {
        advice->runs[SCENARIO_FAILURE_DRAINED] = n;
    }
}

// Wrong output is rare, and so is any bad outcome that only some runs of the first row have.
static void count_runs(struct advice *advice, enum advice_row_id first)
{
    struct advise_job *job = &advice->job;
    const bool has_sink = hazard_can_duplicate(&job->context.job);
    const unsigned types = advise_tested_types(job);
    struct choice_cell cells[SCENARIO_FAILURE_COUNT];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->runs[type] = (types & ADVISE_ONLY(type)) == 0 ? 0
                             : has_sink                       ? advise_many_runs(job)
                                                              : advise_few_runs(job);
    }
    if (advice->runs[SCENARIO_FAILURE_SCENARIO] > 0) {
        advice->runs[SCENARIO_FAILURE_SCENARIO] =
            advise_runs_for_history(job, advice->runs[SCENARIO_FAILURE_SCENARIO]);
    }
    build_row(advice, first);
    const struct advise_trials trials =
        simulate(advice, (struct advise_variant){.plan = &advice->rows[first].plan});

    count_cells(advice, &trials, false, cells);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (cells[type].bad > 0 && cells[type].bad < cells[type].runs &&
            advice->runs[type] < advise_many_runs(job)) {
            advice->runs[type] = advise_many_runs(job);
        }
    }
    if (!has_sink) {
        probe_drains(advice, &advice->rows[first].plan);
    }
}

// The settings were tuned under one type of failure.
static void test_tuning(struct advice *advice)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
    struct advice_row *tuned = &advice->rows[ADVICE_TUNED];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_comparison change = advise_compare(
            &advice->job, advice->rows[ADVICE_ALL_FIXES].trials.of[type], tuned->trials.of[type]);
        const double negligible_ns =
            results_negligible_ns(change.costs[RESULTS_COST_FAULTLESS].baseline_mean);

        for (size_t i = 0; advice_has_type(advice, type) && i < sizeof(costs) / sizeof(*costs);
             i++) {
            if (change.costs[costs[i]].clear && change.costs[costs[i]].mean > negligible_ns) {
                tuned->step = CHOICE_HARMFUL_TUNING;
                tuned->failure = type;
                return;
            }
        }
    }
}

// --- choosing ------------------------------------------------------------------------------------

struct choices {
    struct choice_row rows[ADVICE_ROWS];
    struct choice_cell cells[ADVICE_ROWS][SCENARIO_FAILURE_COUNT];
};

static bool has_finished(const struct results_observation *run)
{
    return run->outcome != MODEL_OUTCOME_FAILED && run->outcome != MODEL_OUTCOME_HUNG;
}

// The mean slot time of the finished runs; 0 if there is none.
static double busy_ns_of(const struct advise_runs *runs)
{
    double sum_ns = 0;
    uint32_t n = 0;

    for (const struct results_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
        sum_ns += has_finished(run) ? (double)run->busy_ns : 0;
        n += has_finished(run);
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
        const struct advise_runs *runs = advise_trial_runs(row->trials.of[type], job);
        const double usual_ns = busy_ns_of(advise_trial_runs(row->trials.of[NONE], job));

        for (uint32_t i = 0; i < runs->n; i++, n++) {
            const struct results_observation *run = &runs->runs[i];

            sum_ns += has_finished(run) && usual_ns > 0 ? (double)run->busy_ns - usual_ns : 0;
        }
    }
    return fmax(row->lost_ns[type], n > 0 ? sum_ns / n : 0);
}

static void fill_choices(const struct advice *advice, bool accepts_duplicates,
                         struct choices *choices)
{
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        const struct advice_row *row = &advice->rows[id];

        double lost_ns = 1;

        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            lost_ns += advice_has_type(advice, type) ? wasted_ns_of(advice, row, type) : 0;
        }
        count_cells(advice, &row->trials, accepts_duplicates, choices->cells[id]);
        choices->cells[id][NONE] = (struct choice_cell){0};
        choices->rows[id] = (struct choice_row){.cells = choices->cells[id],
                                                .slowdown = row->slowdown,
                                                .cost = lost_ns,
                                                .is_candidate = row->is_measured &&
                                                                row->step != CHOICE_HARMFUL_TUNING,
                                                .step = row->step,
                                                .cell = row->failure};
    }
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
    const bool accepts = advice_accepts_duplicates(advice);
    struct choices choices;

    advice->chosen = choose_row(advice, accepts, &choices);
    for (enum advice_row_id id = 0; id < CANDIDATES; id++) {
        advice->rows[id].step = choices.rows[id].step;
        advice->rows[id].failure = (enum scenario_failure_type)choices.rows[id].cell;
    }
    advice->with_duplicates = hazard_can_duplicate(&advice->job.context.job)
                                  ? choose_row(advice, true, &choices)
                                  : advice->chosen;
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

static void weigh_compaction(struct advice *advice)
{
    struct choices choices;

    measure_row(advice, ADVICE_COMPACTED);
    fill_choices(advice, false, &choices);
    struct choice_row pair[] = {choices.rows[advice->chosen], choices.rows[ADVICE_COMPACTED]};

    advice->prefers_compaction = choose(pair, 2, SCENARIO_FAILURE_COUNT, 0) == 1;
}

void advice_describe_effects(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct advise_trials *current = &advice->rows[ADVICE_AS_WRITTEN].trials;
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    const struct advise_trial *own = current->of[SCENARIO_FAILURE_SCENARIO];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->effects[type] = (struct advice_effect){
            .current = advise_summarize(job, current->of[type]),
            .recommended = advise_summarize(job, chosen->trials.of[type]),
            .change = advise_compare(job, current->of[type], chosen->trials.of[type])};
    }
    advice->faults.hits.needed = job->history_runs;
    for (uint64_t i = 0; own != NULL && own->records != NULL && i < own->jobs[0]->n; i++) {
        results_fault_counts_add(&advice->faults, &own->records[i]);
    }
    for (uint32_t i = 0; i < chosen->plan.n_findings; i++) {
        hazard_report_add(&advice->plan, &chosen->plan.findings[i]);
    }
}

void advice_decide(struct advice *advice)
{
    const enum advice_row_id first = advice->tuning.n_sets > 0 ? ADVICE_TUNED : ADVICE_ALL_FIXES;

    count_runs(advice, first);
    measure_row(advice, ADVICE_CURRENT);
    measure_row(advice, ADVICE_AS_WRITTEN);
    for (enum advice_row_id id = first; id < ADVICE_CURRENT; id++) {
        measure_row(advice, id);
        if (id == ADVICE_ALL_FIXES && first == ADVICE_TUNED) {
            test_tuning(advice);
        }
    }
    choose_among_rows(advice);
    if (can_compact(&advice->job)) {
        weigh_compaction(advice);
    }
    // Options that were not measured must not be printed.
    if (advice->job.status == ADVISE_OK) {
        advice_describe_effects(advice);
    }
}

bool advice_is_harmless(struct advice *advice, const struct hazard_report *plan)
{
    const struct advise_trials trials = simulate(advice, (struct advise_variant){.plan = plan});
    const struct advise_trials *written = &advice->rows[ADVICE_AS_WRITTEN].trials;
    struct choice_cell before[SCENARIO_FAILURE_COUNT];
    struct choice_cell after[SCENARIO_FAILURE_COUNT];
    struct choice_row pair[] = {
        {.cells = after,
         .slowdown = advise_slowdown(&advice->job, written->of[NONE], trials.of[NONE]),
         .cost = 1,
         .is_candidate = true},
        {.cells = before, .cost = 1, .is_candidate = true}};

    count_cells(advice, written, advice_accepts_duplicates(advice), before);
    count_cells(advice, &trials, advice_accepts_duplicates(advice), after);
    before[NONE] = after[NONE] = (struct choice_cell){0};
    return choose(pair, 2, SCENARIO_FAILURE_COUNT, 1) == 0;
}
