// SPDX-License-Identifier: GPL-3.0-or-later
#include "fixes/cells/sequence.h"

#include "models/strata.h"
#include "sim/det_math.h"
#include "sim/random.h"
#include "util/allocate.h"
#include "util/array.h"

#define REUSE_EXPOSURE_MAX 1.0
#define SEQUENCES_PER_RUN_MAX 10 // of all types together; they vary far more than single failures
#define RARE_SHARE 0.05          // of all failures
#define BATCH_RUNS 500u // limits the memory of their faults and records
#define HORIZON 20.0    // durations of the job, after which no failure is injected

enum stream { STREAM_GAP, STREAM_TYPE };

struct batch {
    struct experiment_sequence sequences[BATCH_RUNS];
    double ends[BATCH_RUNS]; // the time of the first failure that is not injected
};

struct process {
    const struct advise_job *job;
    struct advise_exposure exposure;
    enum scenario_failure_type first;
    const struct database_runs *singles;
    int64_t delayed_ns; // the duration with the scenario's other faults; 0 without any
};

bool advise_needs_sequences(const struct advise_exposure *exposure)
{
    return exposure->total >= ADVISE_SEQUENCE_EXPOSURE_MIN &&
           exposure->total <= ADVISE_SEQUENCE_EXPOSURE_MAX;
}

// In [0, 1). The model uses none of these addresses, because its entities are smaller.
static double draw(uint64_t seed, enum stream stream, uint32_t n)
{
    uint64_t bits;
    sim_random_peek(seed, stream, UINT64_MAX, n, &bits);
    return (double)(bits >> 11) * 0x1p-53;
}

static enum scenario_failure_type draw_type(const struct advise_exposure *exposure, double uniform)
{
    enum scenario_failure_type found = SCENARIO_FAILURE_KILLED;
    double left = uniform * exposure->total;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT && left >= 0; type++) {
        found = exposure->of[type] > 0 ? type : found;
        left -= exposure->of[type];
    }
    return found;
}

static double position_of(const struct run_observation *run)
{
    return model_crash_position(run->seed) * 0x1p-32;
}

// The probability that another failure occurs before a run with one failure ends.
static double chance_of_second(double rate, const struct run_observation *run)
{
    if (rate > REUSE_EXPOSURE_MAX || run->outcome == MODEL_OUTCOME_HUNG ||
        run->costs[RUN_COST_MAKESPAN] <= 0 || run->costs[RUN_COST_FAULTLESS] <= 0) {
        return 1; // an end that is taken too late costs only precision
    }
    double end = (double)run->costs[RUN_COST_MAKESPAN] / (double)run->costs[RUN_COST_FAULTLESS];
    return 1 - det_exp(-rate * fmax(0, end - position_of(run)));
}

struct advise_weights advise_weigh_run(const struct advise_exposure *exposure,
                                       const struct run_observation *run)
{
    double rate = exposure->total;
    if (!advise_needs_sequences(exposure)) { // a second failure counts like another run's first
        return (struct advise_weights){rate, 0};
    }
    double first =
        rate > REUSE_EXPOSURE_MAX ? 1 - det_exp(-rate) : rate * det_exp(-rate * position_of(run));
    double second = chance_of_second(rate, run);
    return (struct advise_weights){first * (1 - second), first * second};
}

// Times are shares of the job's duration. Returns that of the first failure that is left out.
static double draw_sequence(const struct process *p, uint32_t index,
                            struct experiment_sequence *sequence)
{
    const struct model_config *config = &p->job->scenario.config;
    const struct run_observation *run = &p->singles->runs[index % p->singles->n];
    double rate = p->exposure.total;
    bool repeats_run = rate <= REUSE_EXPOSURE_MAX;
    uint32_t capacity = 0;
    uint64_t seed;
    sim_seed_derive(run->seed, (uint64_t)(p->first + 1) << 32 | index, &seed);
    double share = repeats_run ? position_of(run)
                               : -det_log(1 - position_of(run) * (1 - det_exp(-rate))) / rate;
    enum scenario_failure_type type = p->first;
    *sequence = (struct experiment_sequence){.seed = run->seed,
                                             .faultless_ns = run->costs[RUN_COST_FAULTLESS],
                                             .repeats_cell = repeats_run};
    for (uint32_t i = 0;; i++) {
        UTIL_ARRAY_RESERVE(sequence->strikes, capacity, i + 1);
        sequence->strikes[sequence->n_strikes++] =
            (struct experiment_strike){type, 10 * llround(share * 1e8)};
        double quantile = draw(seed, STREAM_GAP, i) * (i == 0 ? chance_of_second(rate, run) : 1);
        share -= det_log(1 - quantile) / rate;
        if (share > HORIZON || i + 1 + config->n_faults >= MODEL_FAULTS_MAX) {
            return share;
        }
        type = draw_type(&p->exposure, draw(seed, STREAM_TYPE, i));
    }
}

// Returns a list with one failure of each type that has a rate. `failures` holds it.
static const struct scenario_failure *
list_failures(const struct process *p, struct scenario_failure failures[SCENARIO_FAILURE_COUNT])
{
    const struct scenario_failure *list = NULL;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        failures[type] = (struct scenario_failure){
            .type = type, .pause_ns = p->job->input.failure.pause_ns, .next = list};
        list = p->exposure.of[type] > 0 ? &failures[type] : list;
    }
    return list;
}

// A run that outlasts its failures got further only because they stopped. It counts as hung, with
// the costs of such a run.
static void end_with_failures(const struct process *p, const struct run_record *record, double end,
                              struct run_observation *run)
{
    const struct run_value *values = record->facts.values;
    const struct run_value *faultless = &values[RUN_COLUMN_job_faultless_makespan_ns];
    if (faultless->null || run->outcome > MODEL_OUTCOME_FAILED ||
        (double)values[RUN_COLUMN_job_makespan_ns].value <=
            end * fmax((double)faultless->value, (double)p->delayed_ns)) {
        return;
    }
    run->outcome = MODEL_OUTCOME_HUNG;
    run->costs[RUN_COST_EFFECTIVE_DELAY] = faultless->value;
    run->costs[RUN_COST_LOST_WORK] = values[RUN_COLUMN_job_busy_ns].value;
    run->has_cost[RUN_COST_DELAY] = false;
    run->has_cost[RUN_COST_MAKESPAN] = false;
    run->has_cost[RUN_COST_OUTAGE] = false;
}

// The number grows with the weight of the sequences. Any first part of a cell is spread evenly.
static uint32_t count_sequences(const struct process *p)
{
    double share = p->exposure.of[p->first] / p->exposure.total;
    uint32_t n = (uint32_t)p->singles->n;
    if (share < RARE_SHARE && p->exposure.total <= REUSE_EXPOSURE_MAX) {
        return (n + 3) / 4;
    }
    return n * (uint32_t)fmax(1, SEQUENCES_PER_RUN_MAX * share * (1 - det_exp(-p->exposure.total)));
}

struct database_runs *advise_simulate_sequences(struct advise_job *job,
                                                const struct advise_variant *variant,
                                                enum scenario_failure_type first)
{
    const int64_t duration_ns = variant->durations_ns[variant->job_index];
    const struct process p = {
        .job = job,
        .exposure = advise_exposure_of(advise_variant_rates(job, variant), duration_ns,
                                       job->scenario.config.cluster.workers),
        .first = first,
        .singles = advise_cell_runs(variant->singles->of[first], variant->job_index),
        .delayed_ns = scenario_count_kept_faults(&job->scenario) > 0 ? duration_ns : 0};
    if (!advise_needs_sequences(&p.exposure) || p.exposure.of[first] <= 0) {
        return NULL;
    }
    uint32_t n = count_sequences(&p);
    struct database_runs *runs = util_calloc(1, database_runs_size(n));
    struct batch *batch = util_malloc(sizeof(*batch));
    struct scenario_failure failures[SCENARIO_FAILURE_COUNT];
    bool ok = true;
    for (uint32_t done = 0; ok && done < n; done += BATCH_RUNS) {
        const struct experiment_design request = {
            .failures = list_failures(&p, failures),
            .n_failures = 1,
            .sequences = batch->sequences,
            .n_sequences = n - done < BATCH_RUNS ? n - done : BATCH_RUNS};
        struct experiment_table table;
        for (uint32_t i = 0; i < request.n_sequences; i++) {
            batch->ends[i] = draw_sequence(&p, done + i, &batch->sequences[i]);
        }
        if (advise_job_plan(job, variant, request, &table)) {
            advise_job_execute(job, &table);
        }
        ok = job->status == ADVISE_OK;
        for (uint32_t i = 0; i < request.n_sequences; i++) {
            if (ok && experiment_observe(&table, i, &runs->runs[runs->n]) > 0) {
                end_with_failures(&p, &table.runs[i].record, batch->ends[i],
                                  &runs->runs[runs->n++]);
            }
            free(batch->sequences[i].strikes);
        }
        experiment_release(&table);
    }
    free(batch);
    if (runs->n < n) { // the others would be matched with the wrong runs
        free(runs);
        return NULL;
    }
    return runs;
}
