// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/job.h"

#include <string.h>

#include "config/config.h"
#include "loader/scenario.h"
#include "models/heap.h"
#include "models/master/edges.h"
#include "models/report_race.h"
#include "sim/assert.h"
#include "sim/time_units.h"
#include "util/names.h"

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

static void keep_riskier(struct hazard_transaction *worst, struct hazard_transaction other)
{
    if (other.timeout_ns != 0 &&
        (worst->timeout_ns == 0 ||
         other.timeout_ns - other.max_open_ns < worst->timeout_ns - worst->max_open_ns)) {
        *worst = other;
    }
}

// The first commit waits at least for all full waves of writers.
static void estimate_transactions(const struct scenario *scenario, const uint32_t *parallelism,
                                  struct hazard_job *job)
{
    const struct model_config *config = &scenario->config;
    const uint64_t slots = (uint64_t)config->cluster.workers * config->cluster.slots;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *sink = &config->stages[i];
        const bool has_writers = sink->commits && sink->n_inputs > 0;
        for (uint32_t k = 0; k < (has_writers ? sink->n_inputs : 1); k++) {
            const uint32_t at = has_writers ? sink->inputs[k].stage : i;
            const struct model_stage *writer = &config->stages[at];
            const uint64_t waves = parallelism[at] > slots ? parallelism[at] / slots : 1;
            const int64_t timeout_ns = sink->transaction_timeout_ns;
            if (timeout_ns == 0) {
                break;
            }
            keep_riskier(&job->transaction,
                         (struct hazard_transaction){
                             timeout_ns,
                             to_duration((double)waves * work_factor(writer, parallelism[at]) *
                                         (double)sim_law_mean_approximate(&writer->duration)),
                             to_duration(stage_bound_ns(config, writer, parallelism[at]))});
        }
    }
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

_Static_assert(JOB_PROPERTY_COUNT <= 64, "one bit for each property");

bool hazard_job_has(const struct hazard_job *job, enum hazard_property property)
{
    return (job->properties >> property & 1) != 0;
}

static uint64_t connector_bit(const struct scenario_connector *connector)
{
    SIM_ASSERT(scenario_connectors_count() <= 64);
    return UINT64_C(1) << (connector - scenario_connectors_at(0));
}

bool hazard_job_has_sink(const struct hazard_job *job, const struct scenario_connector *connector)
{
    return (job->sinks & connector_bit(connector)) != 0;
}

static void add_if(struct hazard_job *job, enum hazard_property property, bool condition)
{
    job->properties |= (uint64_t)condition << property;
}

// Import fixes the shares, because the recorded durations show which subtask pulled the splits.
bool hazard_has_fixed_file_shares(const struct model_stage *stage)
{
    const struct scenario_connector *connector =
        stage->source.connector != NULL ? scenario_connectors_find(stage->source.connector) : NULL;
    return connector != NULL && connector->has_file_splits &&
           stage->source.assignment == MODEL_ASSIGNMENT_FIXED &&
           stage->duration.kind != SIM_LAW_TRACE;
}

static bool has_only_all_to_all_inputs(const struct model_stage *stage)
{
    for (uint32_t i = 0; i < stage->n_inputs; i++) {
        if (stage->inputs[i].exchange != RECOUP_ALL_TO_ALL) {
            return false;
        }
    }
    return stage->n_inputs > 0;
}

static void describe_stage(const struct model_config *config, const struct model_stage *stage,
                           struct hazard_job *job)
{
    add_if(job, JOB_ADAPTIVE_JOIN, stage->adaptive_join);
    add_if(job, JOB_INPUT_FORMAT, stage->source.is_input_format);
    add_if(job, JOB_UNKNOWN_SOURCE, has_unknown_source(stage));
    add_if(job, JOB_OTHER_SOURCE,
           stage->source.connector != NULL &&
               strcmp(stage->source.connector, SCENARIO_OTHER_CONNECTOR) == 0);
    add_if(job, JOB_PRUNED_SCAN, stage->source.is_pruned);
    add_if(job, JOB_HYBRID_SOURCE, stage->source.is_hybrid);
    add_if(job, JOB_FIXED_FILE_SHARES, hazard_has_fixed_file_shares(stage));
    // A forward edge counts even at its maximum parallelism, because a smaller input lowers that.
    // A scenario may describe a FileSink's writer and committer as one stage.
    bool forwards = stage->is_forward || (stage->commits && !stage->appends_again);
    add_if(job, JOB_FORWARD_EDGE, stage->is_auto && forwards && !stage->is_idle_committer);
    add_if(job, JOB_FORWARD_UNION, stage->late_input_max_parallelism != 0);
    add_if(job, JOB_COMMITTER, stage->commits && !stage->replaces_rows);
    add_if(job, JOB_REPLACING_COMMITTER, stage->replaces_rows);
    add_if(job, JOB_COLLECTED_WRITER, stage->is_collected);
    add_if(job, JOB_EARLY_COMMITTER,
           stage->commits && !stage->replaces_rows && !has_only_all_to_all_inputs(stage));
    add_if(job, JOB_DIRECT_WRITER, stage->writes_directly);
    add_if(job, JOB_COMMIT_BY_JOB_ID, stage->commits_by_job_id);
    add_if(job, JOB_RESUBMITTED_APPEND, stage->appends_per_master);
    add_if(job, JOB_APPENDS_ONCE, stage->appends_once);
    add_if(job, JOB_ASSUMED_APPEND, stage->is_append_assumed);
    add_if(job, JOB_APPENDING_COMMIT, stage->appends_again);
    add_if(job, JOB_OUTPUT_FORMAT, stage->empties_folder);
    add_if(job, JOB_OVERWRITE, stage->is_published && config->overwrites);
    add_if(job, JOB_UNKNOWN_WRITE_MODE, stage->is_published && !config->knows_overwrites);
}

// A single subtask always gets the same splits.
static bool shares_splits(const struct model_stage *stage)
{
    const struct model_source *source = &stage->source;
    bool pulls = source->present && source->assignment == MODEL_ASSIGNMENT_PULL;
    return stage->parallelism != 1 && (pulls || source->pools_reruns || source->is_input_format);
}

static void describe_sinks(const struct model_config *config, struct hazard_job *job)
{
    bool has_consumer[MODEL_STAGES_MAX] = {false};
    for (uint32_t i = config->n_stages; i-- > 0;) {
        const struct model_stage *stage = &config->stages[i];
        for (uint32_t k = 0; k < stage->n_inputs; k++) {
            has_consumer[stage->inputs[k].stage] = true;
        }
        if (stage->sink_connector != NULL) {
            job->sinks |= connector_bit(scenario_connectors_find(stage->sink_connector));
        }
        add_if(job, JOB_UNKNOWN_SINK, !has_consumer[i] && stage->sink_connector == NULL);
        add_if(job, JOB_PARTITIONS, stage->n_inputs > 0 || stage->sink_connector == NULL);
        add_if(job, JOB_PUBLISHED_SOURCE,
               stage->is_published && !config->overwrites && shares_splits(stage));
    }
    add_if(job, JOB_PUBLICATION, config->publish_ns > 0);
}

static void describe_properties(const struct model_config *config, struct hazard_job *job)
{
    bool is_recorded = false;
    bool is_parallel = false;
    bool has_spread = false;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        is_recorded = is_recorded || stage->recorded_parallelism != 0;
        is_parallel = is_parallel || stage->parallelism != 1;
        has_spread =
            has_spread || stage->duration.kind != SIM_LAW_CONSTANT || stage->variation_nano != 0;
        describe_stage(config, stage, job);
    }
    add_if(job, JOB_EQUAL_DURATIONS, is_parallel && !has_spread);
    add_if(job, JOB_FORBIDS_SPECULATION, config->forbids_speculation);
    add_if(job, JOB_SHARED_OUTPUT, model_find_sharing(config) == MODEL_SHARING_UNEVEN);
    add_if(job, JOB_CACHE, config->caches_result);
    add_if(job, JOB_CHANGING_NAME, config->changes_name);
    add_if(job, JOB_UNRECORDED_STAGES, !is_recorded);
    add_if(job, JOB_UNKNOWN_EDGES, !is_recorded && !config->has_fixed_parallelism);
}

// Notes what the scenario's own keys say, as opposed to its scripts.
static void describe_statements(const struct scenario *scenario, struct hazard_job *job)
{
    const struct model_config *config = &scenario->config;
    add_if(job, JOB_SCRIPT_SINK, scenario->has_script_sink);
    add_if(job, JOB_OVERWRITE, scenario->hides_overwrite);
    add_if(job, JOB_STATED_OVERWRITE, config->overwrites && !scenario->has_script_overwrite);
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        const char *sink = stage->sink_connector;
        const bool is_stated =
            sink != NULL && !scenario_find_stage_value(scenario, stage, "sink")->is_from_script;
        add_if(job, JOB_STATED_ICEBERG, is_stated && util_starts_with(sink, "iceberg"));
        add_if(job, JOB_STATED_OVERWRITE, is_stated && stage->is_published && config->overwrites);
        add_if(job, JOB_STATED_SOURCE, stage->source.present || stage->source.is_input_format);
    }
}

struct hazard_job hazard_job_describe(const struct scenario *scenario)
{
    const struct model_config *config = &scenario->config;
    uint32_t parallelism[MODEL_STAGES_MAX] = {0};
    struct hazard_job job;
    memset(&job, 0, sizeof(job));
    job.is_known = true;
    job.is_dataset = config->is_dataset;
    job.is_pipelined = config->is_pipelined;
    job.has_fixed_parallelism = config->has_fixed_parallelism;
    job.slots = config->cluster.slots;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        parallelism[i] = model_expected_parallelism(config, i, parallelism);
        add_if(&job, JOB_UNSCALED_STAGE, stage->is_auto && stage->recorded_parallelism == 0);
        if (stage->is_auto && parallelism[i] > job.auto_parallelism) {
            job.auto_parallelism = parallelism[i];
        }
        job.max_parallelism = (uint32_t)larger(job.max_parallelism, parallelism[i]);
        job.adaptive_stages += stage->parallelism == 0 && stage->n_inputs > 0 ? 1 : 0;
    }
    describe_properties(config, &job);
    describe_sinks(config, &job);
    describe_statements(scenario, &job);
    estimate_durations(config, parallelism, &job);
    estimate_transactions(scenario, parallelism, &job);
    job.restart_ns = to_duration(
        (double)high_value(&config->master.restart) + (double)high_value(&config->master.boot) +
        (double)high_value(&config->master.start) + (double)config->preparation_ns);
    job.jobmaster_start_ns = high_value(&config->estimates.jobmaster_start);
    job.reconnect_ns = to_duration((double)high_value(&config->cluster.reconnect));
    if (config->cluster.reports_exits) {
        job.exit_notice_ns = larger(1, high_value(&config->cluster.exit_notice));
    }
    job.flush_ns = sim_law_mean_approximate(&config->storage.latency[MODEL_STORAGE_APPEND]) +
                   sim_law_mean_approximate(&config->storage.latency[MODEL_STORAGE_FLUSH]);
    // A ZooKeeper that a fix adds has the default, unless the scenario describes it.
    job.session_granted_max_ns = config->ha.session_granted_max_ns != 0
                                     ? config->ha.session_granted_max_ns
                                     : SCENARIO_SESSION_GRANTED_S * NS_PER_S;
    job.workers = config->cluster.workers;
    add_if(&job, JOB_REPORT_RACE, has_report_race(config, parallelism));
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
    all->properties |= job->properties;
    all->sinks |= job->sinks;
    keep_riskier(&all->transaction, job->transaction);
    all->max_parallelism = (uint32_t)larger(all->max_parallelism, job->max_parallelism);
    all->max_duration_ns = larger(all->max_duration_ns, job->max_duration_ns);
    all->fixed_duration_ns = larger(all->fixed_duration_ns, job->fixed_duration_ns);
    all->auto_parallelism = (uint32_t)larger(all->auto_parallelism, job->auto_parallelism);
    all->slots = (uint32_t)larger(all->slots, job->slots);
    all->adaptive_stages = (uint32_t)larger(all->adaptive_stages, job->adaptive_stages);
    all->restart_ns = larger(all->restart_ns, job->restart_ns);
    all->reconnect_ns = larger(all->reconnect_ns, job->reconnect_ns);
    all->jobmaster_start_ns = larger(all->jobmaster_start_ns, job->jobmaster_start_ns);
    all->exit_notice_ns = larger(all->exit_notice_ns, job->exit_notice_ns);
    all->flush_ns = larger(all->flush_ns, job->flush_ns);
    all->session_granted_max_ns = larger(all->session_granted_max_ns, job->session_granted_max_ns);
    all->workers = (uint32_t)larger(all->workers, job->workers);
    all->report_bytes = (uint64_t)larger((int64_t)all->report_bytes, (int64_t)job->report_bytes);
    for (uint32_t i = 0; i < HAZARD_PAUSES; i++) {
        hazard_job_observe_heap(all, hazard_pause_ns(i), job->heap_bytes[i]);
    }
}
