// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sizes of what a JobManager holds, and their sum for a job without simulating it.
#include "models/heap.h"

#include <string.h>

#include "models/wide.h"
#include "sim/assert.h"

#include "sim/banned.h"

#define KIB UINT64_C(1024)
#define MIB (KIB * KIB)

// Measured on Flink 1.20.5: 26 MB with 180 subtasks, and 32 to 42 MB with 2,020.
#define IDLE_BYTES (24 * MIB)
#define SUBTASK_BYTES (8 * KIB) // its part of the execution graph, and its replayed finish
#define FINISH_LOG_BYTES 3400u
#define SPLIT_LENGTH_BYTES 4u
#define PARTITION_BYTES 189u // and the ID of its TaskManager
#define SUBPARTITION_BYTES 8u
// G1 divides the heap into about so many regions, each a power of two within these limits.
#define REGIONS 2048u
#define REGION_MIN_BYTES MIB
#define REGION_MAX_BYTES (32 * MIB)

#define SPREAD_DRAWS 32u
#define TAIL_DRAWS 512u
#define TAIL_BINS 64u // one for each power of two
// Far beyond any heap. Sums of a few such values cannot overflow.
#define BYTES_MAX (UINT64_C(1) << 60)

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t divide_up(uint64_t a, uint64_t b)
{
    return (a + b - 1) / b;
}

// sum + count * each, at most BYTES_MAX.
static uint64_t add_times(uint64_t sum, uint64_t count, uint64_t each)
{
    return each != 0 && count > BYTES_MAX / each ? BYTES_MAX
                                                 : smaller(sum + count * each, BYTES_MAX);
}

// --- sizes ---------------------------------------------------------------------------------------

bool model_heap_applies(const struct model_config *config)
{
    return config->profile == RECOUP_PROFILE_FLINK_1_20 && config->options.recovery_enabled;
}

uint64_t model_heap_limit_bytes(const struct model_config *config)
{
    return config->master.heap_bytes != 0 ? config->master.heap_bytes : MODEL_HEAP_ASSUMED_BYTES;
}

uint64_t model_frame_bytes(const struct model_config *config)
{
    uint64_t stated = config->cluster.frame_bytes;

    return stated != 0 ? stated : MODEL_FRAME_DEFAULT_BYTES;
}

uint64_t heap_graph_bytes(uint64_t subtasks)
{
    return add_times(IDLE_BYTES, subtasks, SUBTASK_BYTES);
}

static uint64_t splits_of(const struct model_stage *stage)
{
    return stage->source.present ? stage->source.splits : 0;
}

uint64_t heap_splits_bytes(const struct model_config *config)
{
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < config->n_stages; i++)
        bytes = add_times(bytes, splits_of(&config->stages[i]),
                          config->stages[i].source.split_heap_bytes);
    return bytes;
}

uint64_t heap_snapshot_bytes(const struct model_stage *stage)
{
    if (!stage->coordinator.present || !stage->coordinator.batch_snapshot)
        return 0;
    return add_times(stage->coordinator.state_bytes, splits_of(stage),
                     stage->source.split_state_bytes + SPLIT_LENGTH_BYTES);
}

// G1 gives whole regions to an object of half a region or more, which can double its size.
uint64_t heap_array_bytes(const struct model_config *config, uint64_t bytes)
{
    uint64_t region = REGION_MIN_BYTES;

    while (region < REGION_MAX_BYTES && region * REGIONS < model_heap_limit_bytes(config))
        region *= 2;
    return bytes < region / 2 ? bytes : divide_up(bytes, region) * region;
}

uint32_t model_expected_parallelism(const struct model_config *config, uint32_t stage,
                                    const uint32_t *earlier)
{
    const struct model_stage *spec = &config->stages[stage];
    const struct model_auto_parallelism *rule = &config->auto_parallelism;
    uint64_t bytes = 0;

    if (!spec->is_auto && spec->parallelism != 0)
        return spec->parallelism;
    if (spec->recorded_parallelism != 0)
        return spec->recorded_parallelism;
    if (spec->n_inputs == 0)
        return rule->default_source_parallelism != 0 && rule->default_source_parallelism < rule->max
                   ? rule->default_source_parallelism
                   : rule->max;
    for (uint32_t i = 0; i < spec->n_inputs; i++) {
        uint32_t producer = spec->inputs[i].stage;
        bytes = add_times(bytes, earlier[producer],
                          (uint64_t)sim_law_mean_approximate(&config->stages[producer].output));
    }
    return (uint32_t)larger(rule->min,
                            smaller(divide_up(bytes, rule->bytes_per_subtask), rule->max));
}

static void expect_parallelism(const struct model_config *config, uint32_t *parallelism)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        uint32_t given = config->stages[i].parallelism;
        parallelism[i] = given != 0 ? given : model_expected_parallelism(config, i, parallelism);
    }
}

static uint64_t root_up(uint64_t n)
{
    uint64_t root = 1;

    while (root * root < n)
        root++;
    return root;
}

// --- partition reports ---------------------------------------------------------------------------

// A producer writes one subpartition for each consumer that there could be.
uint64_t heap_partition_bytes(const struct model_config *config, uint32_t producers,
                              const struct model_stage *consumer, enum recoup_exchange exchange)
{
    uint64_t consumers = consumer->parallelism != 0
                             ? consumer->parallelism
                             : larger(config->auto_parallelism.max, consumer->recorded_parallelism);

    SIM_ASSERT(producers > 0);
    return PARTITION_BYTES + config->cluster.worker_id_bytes +
           SUBPARTITION_BYTES *
               (exchange == RECOUP_POINTWISE ? divide_up(consumers, producers) : consumers);
}

// The first TaskManager is filled first, so it gets its slots' share of each wave. Readers that
// find no split left finish at once, so the slots that are free first get more than their share.
static uint64_t on_one_worker(const struct model_config *config, uint32_t stage, uint64_t subtasks)
{
    const struct model_cluster *cluster = &config->cluster;
    const struct model_source *source = &config->stages[stage].source;
    uint64_t slots = (uint64_t)cluster->workers * cluster->slots;
    uint64_t share = subtasks / slots * cluster->slots + smaller(subtasks % slots, cluster->slots);

    if (!source->present || source->splits == 0 || source->assignment != MODEL_ASSIGNMENT_PULL ||
        subtasks <= slots)
        return share;
    // Slots become free over the time of one split, and each then starts a subtask per deployment.
    // The first gets the root of `squared`; half of a TaskManager's slots are taken to be as early.
    uint64_t split_ns =
        wide_muldiv((uint64_t)sim_law_mean_approximate(&config->stages[stage].duration), subtasks,
                    source->splits);
    uint64_t deploy_ns = larger(1, (uint64_t)sim_law_mean_approximate(&cluster->deploy));
    uint64_t squared = wide_muldiv(split_ns / deploy_ns, 2 * (subtasks - slots), slots);
    uint64_t early = root_up(smaller(squared, subtasks * subtasks)) * divide_up(cluster->slots, 2);
    return smaller(larger(2 * share, deploy_ns > 1 ? early : 0), subtasks);
}

// A partition is kept from the start of its stage to the end of the stage that reads it. Stages
// are taken to run in the order in which they are listed.
static uint64_t reports_peak_bytes(const struct model_config *config, const uint32_t *parallelism,
                                   bool of_one_worker)
{
    uint64_t written[MODEL_STAGES_MAX];
    uint64_t held = 0, peak = 0;

    memset(written, 0, config->n_stages * sizeof(written[0]));
    for (uint32_t i = config->n_stages; i-- > 0;) {
        const struct model_stage *stage = &config->stages[i];
        for (uint32_t k = 0; k < stage->n_inputs; k++) {
            uint32_t from = stage->inputs[k].stage, producers = parallelism[from];
            if (producers == 0)
                continue;
            uint64_t bytes = add_times(
                0, of_one_worker ? on_one_worker(config, from, producers) : producers,
                heap_partition_bytes(config, producers, stage, stage->inputs[k].exchange));
            bytes = smaller(bytes, BYTES_MAX - held);
            written[from] += bytes;
            held += bytes;
        }
        peak = larger(peak, held);
        held -= config->release_partitions ? written[i] : 0;
    }
    return peak;
}

uint64_t heap_reports_bytes(const struct model_config *config, const uint32_t *parallelism)
{
    return reports_peak_bytes(config, parallelism, false);
}

uint64_t model_report_estimate_bytes(const struct model_config *config)
{
    uint32_t parallelism[MODEL_STAGES_MAX];

    expect_parallelism(config, parallelism);
    return HEAP_REPORT_BYTES + reports_peak_bytes(config, parallelism, true);
}

// --- the number of snapshots ---------------------------------------------------------------------

// Multiples of the golden ratio cover the range of draws evenly.
static uint64_t sample_ns(const struct sim_law *law, uint64_t i)
{
    return (uint64_t)sim_law_value(law, i * UINT64_C(0x9e3779b97f4a7c15), i);
}

// The distance between the shortest and the longest of so many samples.
static uint64_t spread_ns(const struct sim_law *law, uint32_t draws)
{
    uint64_t low = UINT64_MAX, high = 0;

    for (uint64_t i = 1; i <= draws; i++) {
        uint64_t value = sample_ns(law, i);
        low = smaller(low, value);
        high = larger(high, value);
    }
    return high - low;
}

// Of so many finishes that are spread over a window, those that find the pause over.
static uint64_t snapshots_within(uint64_t finishes, uint64_t window_ns, uint64_t pause_ns)
{
    SIM_ASSERT(finishes > 0 && pause_ns > 0);
    return smaller(finishes, 1 + window_ns / (pause_ns + window_ns / finishes));
}

// How many of `n` durations exceed all that the first few dozen samples show.
static uint64_t count_stragglers(const struct sim_law *law, uint64_t n)
{
    uint64_t high = 0, beyond = 0;

    for (uint64_t i = 1; i <= TAIL_DRAWS; i++) {
        uint64_t value = sample_ns(law, i);
        high = i <= SPREAD_DRAWS ? larger(high, value) : high;
        beyond += value > high ? 1 : 0;
    }
    return n * beyond / TAIL_DRAWS;
}

// When the subtasks of a stage finish. This takes a thousand samples, and holds for every pause.
struct finishes {
    uint64_t n, slots, waves;
    bool is_pulled;
    uint64_t window_ns;       // of all
    uint64_t tail[TAIL_BINS]; // pulled: those in each bin of the tail
    uint64_t wave_ns;         // the others: the width of a wave
    uint64_t late;            // stragglers
    uint64_t late_ns;         // over which they finish
    uint64_t late_waves_ns;   // the same with the waves that they delay
};

// The last finishes, when nothing is left to start. A slot is then in the midst of a subtask or
// split, and more likely of a long one, so a few stragglers spread these finishes over a long time.
// Durations are multiplied by `times` / `parts`.
static void spread_tail(const struct sim_law *law, uint64_t times, uint64_t parts, uint64_t slots,
                        uint64_t tail[TAIL_BINS])
{
    uint64_t within_ns[TAIL_BINS] = {0}; // of the samples, the time that falls into each bin
    uint64_t total_ns = 0;

    if (law->kind == SIM_LAW_CONSTANT) // the slots stay in step
        return;
    for (uint64_t i = 1; i <= TAIL_DRAWS; i++) {
        uint64_t ns = wide_muldiv(sample_ns(law, i), times, parts) / TAIL_DRAWS;
        for (uint32_t bin = 0; ns >> bin > 0; bin++)
            within_ns[bin] += smaller(ns - (UINT64_C(1) << bin), UINT64_C(1) << bin);
        total_ns += ns;
    }
    for (uint32_t bin = 0; total_ns > 0 && bin < TAIL_BINS - 12; bin++)
        tail[bin] = wide_muldiv(slots, within_ns[bin], total_ns);
}

static uint64_t tail_snapshots(const uint64_t tail[TAIL_BINS], uint64_t pause_ns)
{
    uint64_t snapshots = 0;
    uint64_t finishes = 0; // in bins that are too short to count on their own

    for (uint32_t bin = 0; bin < TAIL_BINS - 12; bin++) {
        uint64_t width_ns = (uint64_t)TAIL_DRAWS << bin;
        finishes += tail[bin];
        if (finishes > 0 && width_ns >= pause_ns / 2) {
            snapshots += snapshots_within(finishes, width_ns, pause_ns);
            finishes = 0;
        }
    }
    return snapshots;
}

// Finishes come in waves, which widen until they merge. Readers that pull splits all finish within
// the time of one split.
static struct finishes expect_finishes(const struct model_config *config,
                                       const struct model_stage *stage, uint64_t n)
{
    uint64_t slots = smaller(n, (uint64_t)config->cluster.workers * config->cluster.slots);
    uint64_t waves = divide_up(n, slots);
    uint64_t deploy_ns = (uint64_t)sim_law_mean_approximate(&config->cluster.deploy) +
                         (uint64_t)sim_law_mean_approximate(&config->scheduling_delay);
    uint64_t mean_ns = (uint64_t)sim_law_mean_approximate(&stage->duration);
    uint64_t width_ns = spread_ns(&stage->duration, SPREAD_DRAWS) +
                        spread_ns(&config->cluster.deploy, SPREAD_DRAWS) +
                        wide_muldiv(mean_ns, 2 * (uint64_t)stage->variation_nano, SIM_LAW_NANO);
    struct finishes f = {.n = n, .slots = slots, .waves = waves};

    f.is_pulled = splits_of(stage) > 0 && stage->source.assignment == MODEL_ASSIGNMENT_PULL;
    if (f.is_pulled) {
        uint64_t drift_ns = add_times(0, root_up(divide_up(splits_of(stage), slots)), width_ns);
        uint64_t split_ns =
            add_times(0, n, smaller(mean_ns + width_ns / 2, drift_ns) / splits_of(stage));
        f.window_ns = add_times(split_ns, waves, deploy_ns);
        spread_tail(&stage->duration, n, splits_of(stage), smaller(slots, splits_of(stage)),
                    f.tail);
        return f;
    }
    f.wave_ns = add_times(0, root_up(waves), width_ns);
    f.window_ns = add_times(width_ns, waves - 1, mean_ns + deploy_ns);
    f.late = count_stragglers(&stage->duration, n);
    f.late_ns = f.late > 0 ? spread_ns(&stage->duration, TAIL_DRAWS) : 0;
    f.late_waves_ns = add_times(f.late_ns, waves - 1, mean_ns);
    return f;
}

// The last finish of a stage always takes one.
static uint64_t expected_snapshots(const struct finishes *f, uint64_t pause_ns)
{
    if (pause_ns == 0)
        return f->n;
    uint64_t merged = snapshots_within(f->n, f->window_ns, pause_ns);
    if (f->is_pulled)
        return smaller(f->n, 1 + larger(tail_snapshots(f->tail, pause_ns), merged));
    uint64_t apart = f->waves * snapshots_within(f->slots, f->wave_ns, pause_ns);
    // Each straggler finishes alone, and takes its slot out of some of the later waves.
    if (f->late > 0) {
        apart += snapshots_within(f->late * root_up(f->waves), f->late_waves_ns, pause_ns);
        merged += snapshots_within(f->late, f->late_ns, pause_ns);
    }
    return smaller(f->n, 1 + smaller(apart, merged));
}

// --- the whole -----------------------------------------------------------------------------------

void model_heap_estimates(const struct model_config *config, const int64_t *pauses_ns,
                          uint32_t n_pauses, struct model_heap_estimate *sums)
{
    uint64_t subtasks = 0, largest = 0;
    uint32_t parallelism[MODEL_STAGES_MAX];

    memset(sums, 0, n_pauses * sizeof(*sums));
    expect_parallelism(config, parallelism);
    for (uint32_t i = 0; i < config->n_stages; i++) {
        uint64_t bytes = heap_snapshot_bytes(&config->stages[i]);
        subtasks += parallelism[i];
        if (bytes == 0)
            continue;
        struct finishes finishes = expect_finishes(config, &config->stages[i], parallelism[i]);
        uint64_t array_bytes = heap_array_bytes(config, bytes);
        for (uint32_t p = 0; p < n_pauses; p++) {
            SIM_ASSERT(pauses_ns[p] >= 0);
            uint64_t count = expected_snapshots(&finishes, (uint64_t)pauses_ns[p]);
            sums[p].log_bytes = add_times(sums[p].log_bytes, count, bytes);
            sums[p].heap_bytes = add_times(sums[p].heap_bytes, count, array_bytes);
        }
        largest = larger(largest, bytes);
    }
    uint64_t other_bytes = heap_graph_bytes(subtasks) + heap_splits_bytes(config) +
                           heap_reports_bytes(config, parallelism) +
                           HEAP_WRITE_COPIES * heap_array_bytes(config, largest);
    for (uint32_t p = 0; p < n_pauses; p++) {
        sums[p].heap_bytes += other_bytes;
        sums[p].log_bytes = add_times(sums[p].log_bytes, subtasks, FINISH_LOG_BYTES);
    }
}

struct model_heap_estimate model_heap_estimate(const struct model_config *config, int64_t pause_ns)
{
    struct model_heap_estimate sum;

    model_heap_estimates(config, &pause_ns, 1, &sum);
    return sum;
}
