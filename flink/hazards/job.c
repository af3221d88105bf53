// SPDX-License-Identifier: GPL-3.0-or-later
#include "flink/hazards/job.h"

#include <string.h>

#include "models/heap.h"
#include "models/report_race.h"
#include "sim/time_units.h"

#define TAIL_DRAWS 256u
// Flink adds timeouts to clock readings, so a remedy must stay far from the limit of 64 bits.
#define DURATION_MAX_NS (3650 * NS_PER_DAY)

static int64_t larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static int64_t to_duration(double ns)
{
    return ns < (double)DURATION_MAX_NS ? (int64_t)ns : DURATION_MAX_NS;
}

// The maximum of a bounded distribution, otherwise a value that few samples exceed.
static int64_t high_value(const struct sim_law *distribution)
{
    if (distribution->kind == SIM_LAW_CONSTANT || distribution->kind == SIM_LAW_TRACE ||
        distribution->kind == SIM_LAW_QUANTILES || distribution->kind == SIM_LAW_UNIFORM) {
        return sim_law_max(distribution);
    }
    int64_t high = 0;
    for (uint64_t i = 1; i <= TAIL_DRAWS; i++) {
        // Multiples of the golden ratio cover the range of draws evenly.
        high = larger(high, sim_law_value(distribution, i * UINT64_C(0x9e3779b97f4a7c15), i));
    }
    return high;
}

// The factor on a stage's durations if it has `subtasks`. A recorded stage keeps its total work.
static double work_factor(const struct model_stage *stage, uint32_t subtasks)
{
    uint32_t loaded = stage->parallelism != 0 ? stage->parallelism : stage->recorded_parallelism;
    return stage->recorded_parallelism != 0 ? (double)loaded / subtasks : 1;
}

// The bound of list scheduling: all other subtasks keep the slots busy, then the longest starts.
static double stage_bound_ns(const struct model_config *config, const struct model_stage *stage,
                             uint32_t subtasks)
{
    double slots = (double)config->cluster.workers * config->cluster.slots;
    double deploy_ns = (double)sim_law_mean_approximate(&config->cluster.deploy) +
                       (double)sim_law_mean_approximate(&config->scheduling_delay);
    double factor = work_factor(stage, subtasks) * (1 + (double)stage->variation_nano / 1e9) *
                    (1 + (double)stage->run_variation_nano / 1e9) *
                    (1 + (double)config->variation_nano / 1e9);
    double mean_ns = deploy_ns + factor * (double)sim_law_mean_approximate(&stage->duration);
    double longest_ns = deploy_ns + factor * (double)high_value(&stage->duration);
    if (stage->source.assignment == MODEL_ASSIGNMENT_PULL && stage->source.splits != 0 &&
        stage->source.splits < subtasks) {
        longest_ns *= (double)subtasks / stage->source.splits;
    }
    return longest_ns + (subtasks > slots ? (subtasks - 1) * mean_ns / slots : 0);
}

static double stage_time_ns(const struct model_config *config, uint32_t stage, uint32_t subtasks)
{
    double slots = (double)config->cluster.workers * config->cluster.slots;
    return (subtasks > slots ? subtasks / slots : 1) *
           work_factor(&config->stages[stage], subtasks) *
           (double)sim_law_mean_approximate(&config->stages[stage].duration);
}

static void estimate_durations(const struct model_config *config, const uint32_t *parallelism,
                               struct hazard_job *job)
{
    uint32_t fallback = config->default_parallelism;
    double low_ns = 0;
    double high_ns = 0;
    double fixed_ns = 0;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        // The fix for STORE-HANG keeps the parallelism that Flink would have chosen.
        uint32_t fixed =
            fallback > 1 && (!config->auto_parallelism.enabled || fallback > job->auto_parallelism)
                ? fallback
                : job->auto_parallelism;
        low_ns += stage_time_ns(config, i, parallelism[i]);
        high_ns += stage_bound_ns(config, stage, parallelism[i]);
        fixed_ns += stage_bound_ns(config, stage, stage->is_auto ? fixed : parallelism[i]);
    }
    job->min_duration_ns = to_duration(low_ns);
    job->max_duration_ns = to_duration(high_ns);
    job->fixed_duration_ns = to_duration(fixed_ns);
}

int64_t hazard_pause_ns(uint32_t index)
{
    static const int64_t pauses_ms[HAZARD_PAUSES] = {
        0,     100,    200,    500,    1000,   2000,   5000,    10000,   20000,   30000,
        60000, 120000, 180000, 300000, 600000, 900000, 1800000, 3600000, 7200000, 14400000};
    return pauses_ms[index] * NS_PER_MS;
}

// The index of the longest usual pause that is not longer than this one.
static uint32_t pause_index(int64_t pause_ns)
{
    uint32_t i = 0;
    while (i + 1 < HAZARD_PAUSES && hazard_pause_ns(i + 1) <= pause_ns) {
        i++;
    }
    return i;
}

uint64_t hazard_job_heap_bytes(const struct hazard_job *job, int64_t pause_ns)
{
    uint32_t i = pause_index(pause_ns);
    if (i + 1 == HAZARD_PAUSES || job->heap_bytes[i] <= job->heap_bytes[i + 1]) {
        return job->heap_bytes[i];
    }
    double part = (double)(pause_ns - hazard_pause_ns(i)) /
                  (double)(hazard_pause_ns(i + 1) - hazard_pause_ns(i));
    return job->heap_bytes[i] -
           (uint64_t)(part * (double)(job->heap_bytes[i] - job->heap_bytes[i + 1]));
}

// No shorter pause needs less.
void hazard_job_observe_heap(struct hazard_job *job, int64_t pause_ns, uint64_t bytes)
{
    uint32_t last = pause_index(pause_ns);
    last += hazard_pause_ns(last) < pause_ns && last + 1 < HAZARD_PAUSES ? 1 : 0;
    for (uint32_t i = 0; i <= last; i++) {
        job->heap_bytes[i] = bytes > job->heap_bytes[i] ? bytes : job->heap_bytes[i];
    }
}

// Only a source with an enumerator can take snapshots, so that one is not an InputFormat.
static bool has_unknown_source(const struct model_stage *stage)
{
    return (stage->n_inputs == 0 || stage->source.present) && !stage->source.has_known_connector &&
           !stage->coordinator.batch_snapshot;
}

// All partitions count, because those of consumed stages can remain after an earlier failover.
static bool has_report_race(const struct model_config *config, const uint32_t *parallelism)
{
    uint64_t partitions = 0;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        for (uint32_t k = 0; k < config->stages[i].n_inputs; k++) {
            partitions += parallelism[config->stages[i].inputs[k].stage];
        }
    }
    return model_race_probability_nano(&config->estimates, config->cluster.workers, partitions) > 0;
}

// A forward edge counts even at its maximum parallelism, because a smaller input lowers that.
static void describe_row_losses(const struct model_config *config, struct hazard_job *job)
{
    bool is_recorded = false;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        is_recorded = is_recorded || stage->recorded_parallelism != 0;
        // A scenario may describe a FileSink's writer and committer as one stage.
        job->has_forward_edge =
            job->has_forward_edge || (stage->is_auto && (stage->is_forward || stage->commits));
        job->overwrites = job->overwrites || (stage->is_published && config->overwrites);
        job->has_output_format = job->has_output_format || stage->empties_folder;
        job->has_unknown_sink =
            job->has_unknown_sink || (stage->is_published && !config->knows_overwrites);
        job->has_pruned_scan = job->has_pruned_scan || stage->source.is_pruned;
        job->has_hybrid_source = job->has_hybrid_source || stage->source.is_hybrid;
    }
    job->may_overwrite = job->has_unknown_sink && config->publish_ns > 0;
    job->may_hide_forward_edge = !is_recorded && !config->has_fixed_parallelism;
}

struct hazard_job hazard_job_describe(const struct model_config *config)
{
    uint32_t parallelism[MODEL_STAGES_MAX] = {0};
    struct hazard_job job;
    memset(&job, 0, sizeof(job));
    job.is_known = true;
    job.is_dataset = config->is_dataset;
    job.is_pipelined = config->is_pipelined;
    job.changes_name = config->changes_name;
    job.has_fixed_parallelism = config->has_fixed_parallelism;
    job.slots = config->cluster.slots;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        parallelism[i] = model_expected_parallelism(config, i, parallelism);
        if (stage->is_auto && parallelism[i] > job.auto_parallelism) {
            job.auto_parallelism = parallelism[i];
        }
        job.max_parallelism = (uint32_t)larger(job.max_parallelism, parallelism[i]);
        job.adaptive_stages += stage->parallelism == 0 && stage->n_inputs > 0 ? 1 : 0;
        job.has_committer = job.has_committer || stage->commits;
        job.appends_again = job.appends_again || stage->appends_again;
        job.commits_by_job_id = job.commits_by_job_id || stage->commits_by_job_id;
        job.has_unknown_source = job.has_unknown_source || has_unknown_source(stage);
        job.has_input_format = job.has_input_format || stage->source.is_input_format;
        job.has_adaptive_join = job.has_adaptive_join || stage->adaptive_join;
    }
    job.caches_result = config->caches_result;
    describe_row_losses(config, &job);
    estimate_durations(config, parallelism, &job);
    job.restart_ns = to_duration(
        (double)high_value(&config->master.restart) + (double)high_value(&config->master.boot) +
        (double)high_value(&config->master.start) + (double)config->preparation_ns);
    job.reconnect_ns = to_duration((double)high_value(&config->cluster.reconnect));
    if (config->cluster.reports_exits) {
        job.exit_notice_ns = larger(1, high_value(&config->cluster.exit_notice));
    }
    job.session_granted_max_ns = config->ha.session_granted_max_ns;
    job.workers = config->cluster.workers;
    job.has_report_race = has_report_race(config, parallelism);
    job.report_bytes = model_report_estimate_bytes(config);
    int64_t pauses_ns[HAZARD_PAUSES];
    struct model_heap_estimate estimates[HAZARD_PAUSES];
    for (uint32_t i = 0; i < HAZARD_PAUSES; i++) {
        pauses_ns[i] = hazard_pause_ns(i);
    }
    model_heap_estimates(config, pauses_ns, HAZARD_PAUSES, estimates);
    for (uint32_t i = 0; i < HAZARD_PAUSES; i++) {
        job.heap_bytes[i] = estimates[i].heap_bytes;
    }
    return job;
}

void hazard_job_merge(struct hazard_job *all, const struct hazard_job *job)
{
    if (!all->is_known || job->min_duration_ns < all->min_duration_ns) {
        all->min_duration_ns = job->min_duration_ns;
    }
    all->is_dataset = job->is_dataset && (all->is_dataset || !all->is_known);
    all->is_pipelined = job->is_pipelined && (all->is_pipelined || !all->is_known);
    all->has_fixed_parallelism =
        job->has_fixed_parallelism && (all->has_fixed_parallelism || !all->is_known);
    all->is_known = true;
    all->max_parallelism = (uint32_t)larger(all->max_parallelism, job->max_parallelism);
    all->max_duration_ns = larger(all->max_duration_ns, job->max_duration_ns);
    all->fixed_duration_ns = larger(all->fixed_duration_ns, job->fixed_duration_ns);
    all->auto_parallelism = (uint32_t)larger(all->auto_parallelism, job->auto_parallelism);
    all->slots = (uint32_t)larger(all->slots, job->slots);
    all->changes_name = all->changes_name || job->changes_name;
    all->adaptive_stages = (uint32_t)larger(all->adaptive_stages, job->adaptive_stages);
    all->has_report_race = all->has_report_race || job->has_report_race;
    all->has_committer = all->has_committer || job->has_committer;
    all->commits_by_job_id = all->commits_by_job_id || job->commits_by_job_id;
    all->has_unknown_source = all->has_unknown_source || job->has_unknown_source;
    all->has_input_format = all->has_input_format || job->has_input_format;
    all->has_forward_edge = all->has_forward_edge || job->has_forward_edge;
    all->may_hide_forward_edge = all->may_hide_forward_edge || job->may_hide_forward_edge;
    all->overwrites = all->overwrites || job->overwrites;
    all->appends_again = all->appends_again || job->appends_again;
    all->caches_result = all->caches_result || job->caches_result;
    all->may_overwrite = all->may_overwrite || job->may_overwrite;
    all->has_output_format = all->has_output_format || job->has_output_format;
    all->has_unknown_sink = all->has_unknown_sink || job->has_unknown_sink;
    all->has_pruned_scan = all->has_pruned_scan || job->has_pruned_scan;
    all->has_hybrid_source = all->has_hybrid_source || job->has_hybrid_source;
    all->has_adaptive_join = all->has_adaptive_join || job->has_adaptive_join;
    all->restart_ns = larger(all->restart_ns, job->restart_ns);
    all->reconnect_ns = larger(all->reconnect_ns, job->reconnect_ns);
    all->exit_notice_ns = larger(all->exit_notice_ns, job->exit_notice_ns);
    all->session_granted_max_ns = larger(all->session_granted_max_ns, job->session_granted_max_ns);
    all->workers = (uint32_t)larger(all->workers, job->workers);
    all->report_bytes = (uint64_t)larger((int64_t)all->report_bytes, (int64_t)job->report_bytes);
    for (uint32_t i = 0; i < HAZARD_PAUSES; i++) {
        hazard_job_observe_heap(all, hazard_pause_ns(i), job->heap_bytes[i]);
    }
}
