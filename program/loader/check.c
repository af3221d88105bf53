// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is only wrong, or only doubtful, together: values that are legal one by one.
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "sim/law.h"
#include "sim/time_units.h"

// What one run may hold, and the memory that it takes for each (docs/internals/benchmarks.md). A
// split takes that much only where late results are adopted.
#define SUBTASKS_MAX UINT64_C(50000000)
#define SUBTASK_BYTES UINT64_C(220)
#define SPLITS_MAX UINT64_C(200000000)
#define SPLIT_BYTES UINT64_C(5)
// Of the snapshots in one event, which needs a little room besides.
#define LIBRARY_SNAPSHOT_BYTES_MAX (UINT64_C(63) << 20)
#define FLINK_SNAPSHOT_BYTES_MAX (UINT64_C(2047) << 20)

#define STORE "job-event.store.write-buffer."
#define EXPONENTIAL "restart-strategy.exponential-delay."
#define LEADER_ELECTION "high-availability.kubernetes.leader-election."

static struct scenario_place key_place(const struct scenario_loader *loader, const char *key)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = scenario_config_node(config, key);
    return node != NULL ? node->place : scenario_no_place();
}

// Of two values that do not go together, the one that is written.
static struct scenario_place key_place_either(const struct scenario_loader *loader,
                                                 const char *key, const char *other)
{
    struct scenario_place place = key_place(loader, key);
    return place.file != NULL ? place : key_place(loader, other);
}

static void check_parallelism(struct scenario_loader *loader)
{
    const struct model_auto_parallelism *rule = &loader->draft.config.auto_parallelism;
    if (rule->min > rule->max) {
        scenario_error(
            loader,
            key_place_either(loader, "execution.batch.adaptive.auto-parallelism.min-parallelism",
                                "execution.batch.adaptive.auto-parallelism.max-parallelism"),
            "auto-parallelism: min-parallelism %u is more than max-parallelism %u",
            (unsigned)rule->min, (unsigned)rule->max);
    }
}

static void check_timeouts(struct scenario_loader *loader)
{
    const struct model_timeouts *t = &loader->draft.config.timeouts;
    const struct model_ha *ha = &loader->draft.config.ha;
    const bool has_roles = t->master_heartbeat_timeout_ns > 0;
    if (t->heartbeat_timeout_ns < t->heartbeat_interval_ns) {
        scenario_error(loader,
                       key_place_either(loader, "heartbeat.timeout", "heartbeat.interval"),
                       "%sheartbeat.timeout is less than %sheartbeat.interval",
                       has_roles ? "the TaskManagers' " : "", has_roles ? "the JobManager's " : "");
    } else if (has_roles && t->master_heartbeat_timeout_ns < t->heartbeat_interval_ns) {
        scenario_error(loader, key_place(loader, "heartbeat.interval"),
                       "the JobManager's heartbeat.timeout is less than heartbeat.interval");
    }
    if (t->registration_initial_timeout_ns > t->registration_max_timeout_ns) {
        scenario_error(loader,
                       key_place_either(loader, "cluster.registration.initial-timeout",
                                           "cluster.registration.max-timeout"),
                       "cluster.registration.initial-timeout is more than max-timeout");
    }
    if (ha->kind == MODEL_HA_KUBERNETES && ha->renew_deadline_ns > ha->lease_duration_ns) {
        scenario_error(
            loader,
            key_place_either(loader, LEADER_ELECTION "renew-deadline",
                                LEADER_ELECTION "lease-duration"),
            "renew-deadline is more than lease-duration: a leader would act without a lease");
    }
    if (ha->kind == MODEL_HA_KUBERNETES && ha->retry_period_ns >= ha->lease_duration_ns) {
        scenario_error(loader,
                       key_place_either(loader, LEADER_ELECTION "retry-period",
                                           LEADER_ELECTION "lease-duration"),
                       "retry-period must be less than lease-duration");
    }
}

// Values that Flink refuses, or takes and then records nothing.
static void check_flink_values(struct scenario_loader *loader)
{
    const struct scenario_draft *draft = &loader->draft;
    bool exponential = draft->restart_kind == MODEL_RESTART_EXPONENTIAL_DELAY;
    if (exponential && draft->exponential_multiplier_nano <= SIM_LAW_NANO) {
        scenario_error(loader, key_place(loader, EXPONENTIAL "backoff-multiplier"),
                       "Flink requires a backoff-multiplier above 1");
    }
    if (exponential && draft->exponential_initial_ns > draft->exponential_max_ns) {
        scenario_error(loader,
                       key_place_either(loader, EXPONENTIAL "initial-backoff",
                                        EXPONENTIAL "max-backoff"),
                       "Flink rejects an initial-backoff above max-backoff");
    }
    if (draft->config.profile != RECOUP_PROFILE_FLINK_1_20) {
        return;
    }
    if (draft->config.options.write_buffer_bytes > INT32_MAX) {
        scenario_error(loader, key_place(loader, STORE "size"),
                       "Flink records nothing with a write buffer of 2 gb or more");
    }
    if (draft->config.options.flush_interval_ns < NS_PER_MS) {
        scenario_error(loader, key_place(loader, STORE "flush-interval"),
                       "Flink requires a flush-interval of at least 1 ms");
    }
}

// What a stage may have at most.
static uint32_t subtasks_of(const struct scenario_loader *loader, uint32_t stage)
{
    const struct model_config *config = &loader->draft.config;
    uint32_t parallelism = config->stages[stage].parallelism;
    parallelism = parallelism != 0 ? parallelism : config->stages[stage].recorded_parallelism;
    return parallelism != 0 ? parallelism : config->auto_parallelism.max;
}

static void refuse_size(struct scenario_loader *loader, const char *what, uint64_t n,
                        uint64_t limit, uint64_t bytes_each)
{
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    uint64_t gigabytes = n * bytes_each >> 30;
    scenario_error(loader, job != NULL ? job->place : scenario_no_place(),
                   "the job has %llu %s, but the limit is %llu; a run would need about %llu gb of "
                   "memory",
                   (unsigned long long)n, what, (unsigned long long)limit,
                   (unsigned long long)gigabytes);
}

// A slip of the hand must not end in an exhausted machine.
static void check_sizes(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    uint64_t subtasks = 0;
    uint64_t splits = 0;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        subtasks += subtasks_of(loader, i);
        splits += config->stages[i].source.present ? config->stages[i].source.splits : 0;
    }
    if (subtasks > SUBTASKS_MAX) {
        refuse_size(loader, "subtasks", subtasks, SUBTASKS_MAX, SUBTASK_BYTES);
    }
    if (splits > SPLITS_MAX) {
        refuse_size(loader, "splits", splits, SPLITS_MAX, SPLIT_BYTES);
    }
}

// Flink adds at most 12 bytes for each split: 4 for the split, and 8 for a subtask that holds any.
static uint64_t snapshot_bytes(const struct scenario_loader *loader, uint32_t index, bool is_flink)
{
    const struct model_stage *stage = &loader->draft.config.stages[index];
    uint64_t splits = stage->source.present ? stage->source.splits : 0;
    uint64_t subtasks = subtasks_of(loader, index);
    uint64_t added = 4 * splits + 8 * (subtasks < splits ? subtasks : splits);

    // Neither factor is more than 2^32.
    return stage->coordinator.state_bytes + splits * stage->source.split_state_bytes +
           (is_flink ? added : 0);
}

// One event can carry the snapshots of all stages.
static void check_snapshots(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    bool is_flink = config->profile == RECOUP_PROFILE_FLINK_1_20;
    uint64_t limit = is_flink ? FLINK_SNAPSHOT_BYTES_MAX : LIBRARY_SNAPSHOT_BYTES_MAX, bytes = 0;

    for (uint32_t i = 0; config->options.recovery_enabled && i < config->n_stages; i++) {
        if (!config->stages[i].coordinator.batch_snapshot) {
            continue;
        }
        bytes = snapshot_bytes(loader, i, is_flink) + (is_flink ? bytes : 0);
        if (bytes <= limit) {
            continue;
        }
        scenario_error(
            loader, job != NULL ? job->place : scenario_no_place(),
            "with the snapshot of stage '%s', an event would take %llu mb, but %s %llu mb; check "
            "source.splits (--splits of import) and source.split-state",
            config->stages[i].name, (unsigned long long)(bytes >> 20),
            is_flink ? "Flink serializes an event into one Java array of at most"
                     : "librecoup, which the profile hardened runs, limits a snapshot to",
            (unsigned long long)(limit >> 20));
        return;
    }
}

// A finish must fit into a record together with a small snapshot.
static void check_payload(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *engine = scenario_node_find(loader->root, "engine");

    if (2 * config->engine.payload_bytes > model_record_bytes_max(config)) {
        scenario_error(loader, engine != NULL ? engine->place : scenario_no_place(),
                       "engine.payload exceeds half of engine.record-limit; lower the payload or "
                       "raise the limit");
    }
}

static void warn_unknown_splits(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        if (stage->source.splits_unknown && stage->coordinator.batch_snapshot) {
            scenario_warning(loader, scenario_no_place(),
                             "event log bytes are a lower bound, because the number of splits is "
                             "unknown; set source.splits, or import with --splits N");
            return;
        }
    }
}

bool scenario_has_lower_bounds(const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (config->stages[i].source.is_pruned && config->stages[i].source.kept_nano == 0) {
            return true;
        }
    }
    return false;
}

static void warn_idle_filter(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (config->stages[i].source.kept_nano != 0 && config->stages[i].n_inputs == 0) {
            scenario_warning(loader, scenario_no_place(),
                             "filter-keeps has no effect on '%s'; add the stage that computes the "
                             "filter to its inputs",
                             config->stages[i].name);
        }
    }
}

static void warn_default_bound(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    const struct scenario_node *node = scenario_node_find(job, "stages")->first;
    for (uint32_t i = 0; loader->draft.has_default_bound && node != NULL; i++, node = node->next) {
        const struct model_stage *stage = &config->stages[i];
        if (stage->is_auto && stage->recorded_parallelism == 0) {
            scenario_warning(loader, node->place,
                             "stage '%s' gets a parallelism of %u, because parallelism.default is "
                             "1 by default; set that option to the job's parallelism",
                             stage->name, (unsigned)subtasks_of(loader, i));
            return;
        }
    }
}

static void warn_recovery(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    if (config->options.recovery_enabled && !config->worker_policy.recovery_enabled) {
        scenario_warning(
            loader, key_place(loader, "recoup.worker.recovery-enabled"),
            "recovery is off on the TaskManagers, so they keep no partitions; see recoup help "
            "WORKERS-OFF");
    }
}

static void warn_storage(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const char *directory = loader->draft.storage_dir;
    if (!loader->draft.config.options.recovery_enabled) {
        return;
    }
    const struct scenario_node *type = scenario_config_node(config, "high-availability.type");
    bool is_managed = type != NULL && type->kind == SCENARIO_NODE_SCALAR &&
                      scenario_flink_ha_is_managed(type->text);
    if (directory == NULL && config != NULL && config->cluster != NULL && !is_managed &&
        !scenario_flink_is_later(config->cluster, "high-availability.storageDir") &&
        loader->draft.config.rejection != MODEL_ROOT_STORAGE_DIR) {
        scenario_warning(loader, config->place,
                         "high-availability.storageDir is missing, so Flink fails every job at its "
                         "start when recovery is on; the simulation assumes that it is set");
    }
}

// Results, baselines and reports know a scenario by its name alone.
static void warn_name(struct scenario_loader *loader)
{
    const struct scenario_node *name = scenario_node_find(loader->root, "name");
    const struct scenario_node *base = scenario_node_find(loader->root, "base");
    if (name != NULL && base != NULL && name->origin == SCENARIO_BASE) {
        scenario_warning(loader, base->place,
                         "this scenario has no 'name', so results and baselines use its base's "
                         "name '%s'; add a unique name",
                         loader->draft.name);
    }
}

void scenario_check(struct scenario_loader *loader)
{
    check_parallelism(loader);
    check_timeouts(loader);
    check_flink_values(loader);
    check_sizes(loader);
    check_snapshots(loader);
    check_payload(loader);
    if (loader->errors_total == 0) {
        warn_recovery(loader);
        warn_unknown_splits(loader);
        scenario_check_unsimulated(loader);
        warn_idle_filter(loader);
        warn_default_bound(loader);
        warn_storage(loader);
        warn_name(loader);
        scenario_warn_of_unused_options(loader);
        scenario_check_differences(loader);
    }
}
