// SPDX-License-Identifier: GPL-3.0-or-later
//
// What helps against lost TaskManagers. No option does much, so most remedies change the platform,
// and each is judged by the month that it leads to.
#include <inttypes.h>
#include <stdio.h>

#include "advice/advice.h"
#include "hazards/check.h"
#include "sim/assert.h"
#include "util/sort.h"
#include "util/units.h"

#define DELAY RUN_COST_EFFECTIVE_DELAY

// `rate_factor` scales the rates of the TaskManagers' failures.
static struct advice_remedy *add(struct advice *advice, const struct advice_remedy *remedy,
                                 struct advise_variant variant, double rate_factor)
{
    struct advise_rates rates = advice->job.input.rates;
    SIM_ALWAYS(advice->n_remedies < ADVICE_REMEDIES_MAX);
    struct advice_remedy *added = &advice->remedies[advice->n_remedies];
    rates.per_month[SCENARIO_FAILURE_WORKER_LOST] *= rate_factor;
    rates.per_month[SCENARIO_FAILURE_WORKER_NODE_LOST] *= rate_factor;
    variant.plan = &advice->plan;
    variant.rates = &rates;
    *added = *remedy;
    added->month = advice_estimate_month(advice, &variant);
    advice->n_remedies += added->month.runs > 0 ? 1 : 0;
    return added;
}

// The most that a TaskManager holds in any run without a failure.
static uint64_t shuffle_peak_bytes(struct advice *advice, const char *set)
{
    const struct advise_cell *cell =
        advise_simulate(
            &advice->job,
            &(struct advise_variant){.plan = &advice->plan, .set = set, .needs_records = true},
            ADVISE_ONLY(SCENARIO_FAILURE_NONE))
            .of[SCENARIO_FAILURE_NONE];
    int64_t peak = 0;
    for (uint64_t i = 0; i < advise_cell_runs(cell, 0)->n; i++) {
        const struct run_value *values = cell->records[i].facts.values;
        int64_t bytes = values[RUN_COLUMN_taskmanager_shuffle_peak_bytes].value;
        peak = bytes > peak ? bytes : peak;
    }
    return (uint64_t)peak;
}

static void keep_partitions(struct advice *advice)
{
    static const char set[] = "config." KEY_RELEASE_PARTITIONS "=false";
    struct advice_remedy remedy = {.name = "keep-partitions",
                                   .title = "Keep partitions",
                                   .note = "more disk",
                                   .details =
                                       "Set " KEY_RELEASE_PARTITIONS " to false. The disk "
                                       "use is the peak of one TaskManager, before compression.",
                                   .shuffle_peak_bytes = shuffle_peak_bytes(advice, set)};
    char size[UTIL_UNITS_SIZE];
    if (remedy.shuffle_peak_bytes > 0) {
        (void)snprintf(remedy.note, sizeof(remedy.note), "%.20s disk each",
                       util_size(size, remedy.shuffle_peak_bytes));
    }
    (void)add(advice, &remedy, (struct advise_variant){.set = set}, 1);
}

static void use_remote_shuffle(struct advice *advice)
{
    const struct advice_remedy remedy = {
        .name = "remote-shuffle",
        .title = "Remote shuffle",
        .note = "no job recovery",
        .condition = "Remote shuffle moves the risk to the service. " HAZARD_SHUFFLE_WORKERS,
        .details = "A service such as Apache Celeborn stores the partitions. The month includes "
                   "the higher cost of JobManager failures, but no failure of the service."};
    (void)add(advice, &remedy,
              (struct advise_variant){
                  .set = "config.shuffle-service-factory.class=RemoteShuffleServiceFactory"},
              1);
}

// Whether all faults of the job are recorded losses of TaskManagers.
static bool has_worker_history(const struct advice *advice)
{
    const struct model_config *config = &advice->job.scenario.config;
    bool is_of_workers = advise_has_history(&advice->job);

    for (const struct model_fault *f = config->faults; f < config->faults + config->n_faults; f++) {
        is_of_workers = is_of_workers && f->is_recorded && f->process == MODEL_PROCESS_WORKER &&
                        !model_fault_lasts_for_length(f);
    }
    return is_of_workers;
}

// Both kinds of node are paid for the job's slots, and for the work that is done again.
static void use_stable_nodes(struct advice *advice)
{
    const struct model_cluster *cluster = &advice->job.scenario.config.cluster;
    const struct advise_monthly *now = &advice->rows[advice->chosen].month;
    const struct advice_remedy remedy = {
        .name = "stable-nodes",
        .title = "On-demand nodes",
        .note = "a higher price",
        .details = "This assumes that every TaskManager loss is a reclaimed node. The price at "
                   "which they pay off counts slot time only, not deadlines."};
    struct advice_remedy *added = add(
        advice, &remedy, (struct advise_variant){.lacks_faults = has_worker_history(advice)}, 0);
    double usual_ns = now->runs * (double)advice->duration_ns * cluster->workers * cluster->slots;
    double lost_ns = added->month.totals[ADVISE_TOTAL_LOST_NS];
    added->break_even =
        fmax(0, (now->totals[ADVISE_TOTAL_LOST_NS] - lost_ns) / (usual_ns + lost_ns));
}

// A fault that names or counts TaskManagers may not fit another number of them.
static bool can_resize(const struct model_config *config, uint32_t slots)
{
    uint64_t total = (uint64_t)config->cluster.workers * config->cluster.slots;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        if (config->faults[i].target == MODEL_TARGET_NUMBER || config->faults[i].node_workers > 1) {
            return false;
        }
    }
    return slots > 0 && slots <= MODEL_SLOTS_MAX && total % slots == 0 && total / slots > 1 &&
           total / slots <= MODEL_WORKERS_MAX;
}

// Returns whether the gain is clear: the intervals of one failure's delay, times its rate, lie
// apart.
static bool resize_workers(struct advice *advice, enum scenario_failure_type type, uint32_t slots)
{
    const struct model_config *config = &advice->job.scenario.config;
    const struct advise_variant variant = {.plan = &advice->plan, .slots = slots};
    const struct run_summary *before = &advice->effects[type].recommended;
    if (!can_resize(config, slots)) {
        return false;
    }
    double rate_factor = (double)config->cluster.slots / slots;
    struct run_summary after = advise_summarize(
        &advice->job, advise_simulate(&advice->job, &variant, ADVISE_ONLY(type)).of[type]);
    if (after.costs[DELAY].n < 2 || after.outcomes.bad > before->outcomes.bad ||
        rate_factor * after.costs[DELAY].high_95 >= before->costs[DELAY].low_95) {
        return false;
    }
    struct advice_remedy remedy = {
        .name = "slots",
        .details = "Change taskmanager.numberOfTaskSlots and the size of the nodes. The total of "
                   "slots, and the rate of losses per node, are assumed to stay the same."};
    (void)snprintf(remedy.title, sizeof(remedy.title), "%" PRIu32 " slot%s each", slots,
                   slots == 1 ? "" : "s");
    (void)snprintf(remedy.note, sizeof(remedy.note), "%s the nodes",
                   rate_factor < 1 ? "half" : "twice");
    (void)add(advice, &remedy, variant, rate_factor);
    return true;
}

static void shorten_stall(struct advice *advice)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_finding finding;
    hazard_remedy(&context, hazard_find("SILENT-HOST"), &finding);
    const struct advice_remedy remedy = {.name = "silent-host",
                                         .title = "SILENT-HOST fix",
                                         .note = "needs a sysctl",
                                         .details = finding.hazard->remedy};
    if (advice->job.scenario.config.cluster.tcp_retries > HAZARD_SHORT_TCP_RETRIES) {
        (void)add(
            advice, &remedy,
            (struct advise_variant){.extra = &finding.fix, .set = HAZARD_SHORT_TCP_RETRIES_SET}, 1);
    }
}

static bool leaves_less_delay(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct advice_remedy *)a)->month.totals[ADVISE_TOTAL_DELAY_NS] <
           ((const struct advice_remedy *)b)->month.totals[ADVISE_TOTAL_DELAY_NS];
}

void advice_find_remedies(struct advice *advice)
{
    const struct model_config *config = &advice->job.scenario.config;
    enum scenario_failure_type type = advice_costliest_type(advice);
    if (advice->rows[advice->chosen].month.runs <= 0 ||
        !(type == SCENARIO_FAILURE_SCENARIO ? has_worker_history(advice)
                                            : scenario_failure_is_of_workers(type))) {
        return;
    }
    if (model_workers_hold_partitions(config)) {
        if (config->release_partitions) {
            keep_partitions(advice);
        }
        use_remote_shuffle(advice);
        if (advice->rows[advice->chosen].month.failures_of[SCENARIO_FAILURE_WORKER_NODE_LOST] > 0) {
            shorten_stall(advice);
        }
    }
    use_stable_nodes(advice);
    // A history does not say how often other nodes would be lost.
    if (!advise_has_history(&advice->job) &&
        !resize_workers(advice, type, 2 * config->cluster.slots) &&
        config->cluster.slots % 2 == 0) {
        (void)resize_workers(advice, type, config->cluster.slots / 2);
    }
    util_sort(advice->remedies, advice->n_remedies, sizeof(advice->remedies[0]), leaves_less_delay,
              NULL);
}
