// SPDX-License-Identifier: GPL-3.0-or-later
//
// Pasted Flink configuration. A key is one of five: applied; a policy of Recoup; changing recovery
// but not modelled (warned about, listed in the result); without any effect here (counted); or
// unknown below a prefix that Recoup models, which is an error.
#include <stdio.h>
#include <string.h>

#include "loader/flink_memory.h"
#include "loader/loader.h"
#include "loader/vocabulary.h"
#include "recovery/policy.h"
#include "sim/time_units.h"
#include "util/names.h"

#define POLICY_PREFIX "recoup."

static const char *const modelled_prefixes[] = {
    "execution.batch.",          "job-event.store.",      "heartbeat.",
    "high-availability",         "cluster.registration.", "restart-strategy",
    "taskmanager.registration.", "taskmanager.slot.",     "slow-task-detector.",
    POLICY_PREFIX,
};

// Policies of the worker model (hazards H35 to H37), beside those of the library.
struct worker_policy {
    const char *key;
    const char *choices;
    int flink, hardened;     // -1: the master switch
    size_t offset;
    struct scenario_worker_policy_text text;
};

static const struct worker_policy worker_policies[] = {
    {"recoup.worker.retention",
     "by-notice|by-job",
     0,
     1,
     offsetof(struct model_worker_policy, retention_by_job),
     {"recoup.worker.retention", "one of by-notice, by-job", "by-notice", "by-job", "H35",
      "Keeps partitions however a TaskManager learns that its JobManager is lost. Costs disk space "
      "until the timeout."}},
    {"recoup.worker.retention-timer",
     "one-shot|keyed",
     0,
     1,
     offsetof(struct model_worker_policy, retention_timer_keyed),
     {"recoup.worker.retention-timer", "one of one-shot, keyed", "one-shot", "keyed", "H36",
      "Cancels the retention timer when the TaskManager registers again."}},
    {"recoup.worker.recovery-enabled",
     "false|true",
     -1,
     -1,
     offsetof(struct model_worker_policy, recovery_enabled),
     {"recoup.worker.recovery-enabled", "true or false", "the JobManager's value",
                                                         "the JobManager's "
                                                                              "value",
      "H37",
      "The TaskManagers' value of execution.batch.job-recovery.enabled. If false, they keep no "
      "partitions."}},
};
#define WORKER_POLICIES (sizeof(worker_policies) / sizeof(worker_policies[0]))

uint32_t scenario_worker_policies_count(void)
{
    return (uint32_t)WORKER_POLICIES;
}

struct scenario_worker_policy_text scenario_worker_policy_text(uint32_t index)
{
    return worker_policies[index].text;
}

bool scenario_config_key_is_modelled_prefix(const char *key)
{
    for (size_t i = 0; i < sizeof(modelled_prefixes) / sizeof(modelled_prefixes[0]); i++) {
        if (util_starts_with(key, modelled_prefixes[i])) {
            return true;
        }
    }
    return false;
}

const struct scenario_option *scenario_config_find(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    return row != NULL ? &row->option : NULL;
}

static enum recoup_policy library_policy(const char *key)
{
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        if (util_starts_with(key, POLICY_PREFIX) &&
            strcmp(key + strlen(POLICY_PREFIX), recoup_policy_info((enum recoup_policy)p)->key) ==
                0) {
            return (enum recoup_policy)p;
        }
    }
    return RECOUP_POLICY_COUNT;
}

bool scenario_key_is_policy(const char *key)
{
    for (size_t i = 0; i < WORKER_POLICIES; i++) {
        if (strcmp(worker_policies[i].key, key) == 0) {
            return true;
        }
    }
    return library_policy(key) != RECOUP_POLICY_COUNT;
}

static void offer_all(struct scenario_loader *loader, struct scenario_nearest *nearest)
{
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        scenario_nearest_offer(nearest, scenario_flink_keys_at(i)->option.key);
    }
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        scenario_nearest_offer(nearest,
                               scenario_print(&loader->memory, POLICY_PREFIX "%s",
                                              recoup_policy_info((enum recoup_policy)p)->key));
    }
    for (size_t i = 0; i < WORKER_POLICIES; i++) {
        scenario_nearest_offer(nearest, worker_policies[i].key);
    }
}

static void unknown_config_key(struct scenario_loader *loader, const struct scenario_node *node)
{
    struct scenario_nearest nearest;
    scenario_nearest_init(&nearest, node->key);
    offer_all(loader, &nearest);
    scenario_error(loader, node->key_place, "unknown key '%s'%s", scenario_quote(loader, node->key),
                   nearest.best != NULL ? scenario_nearest_text(loader, &nearest)
                                        : "; see `recoup list options`");
}

// A real option can be two letters from one that Recoup knows, as with min and max, but not one.
bool scenario_config_key_is_slip(const struct scenario_nearest *nearest)
{
    return nearest->best != NULL &&
           nearest->distance <=
               (config_key_is_flink(nearest->written) ? 1 : SCENARIO_SLIP_LETTERS_MAX);
}

// Flink ignores such a key in a cluster's file, but a scenario's author meant the option.
static bool is_misspelled(struct scenario_loader *loader, const struct scenario_node *node)
{
    struct scenario_nearest nearest;
    if (node->from_file) {
        return false;
    }
    scenario_nearest_init(&nearest, node->key);
    offer_all(loader, &nearest);
    return scenario_config_key_is_slip(&nearest);
}

// Whether a key that is not modelled has Flink's default anyway.
static bool has_default(const struct scenario_option *row, const struct scenario_node *node)
{
    int64_t given;
    int64_t usual;
    if (row->fallback == NULL || node->kind != SCENARIO_NODE_SCALAR) {
        return false;
    }
    if (scenario_units_flink_duration(node->text, &given) == SCENARIO_UNITS_OK
        && scenario_units_flink_duration(row->fallback, &usual) == SCENARIO_UNITS_OK) {
        return given == usual;
    }
    return scenario_choice_index(row->fallback, node->text, true) == 0;
}

void scenario_not_modelled(struct scenario_loader *loader, const struct scenario_node *node)
{
    struct scenario_text_list *list = &loader->not_modelled;
    if (list->count == list->capacity) {
        uint32_t capacity = list->capacity == 0 ? 16 : list->capacity * 2;
        const char **grown = scenario_allocate_array(&loader->memory, capacity, sizeof(*grown));
        if (list->count != 0) {
            memcpy(grown, list->items, list->count * sizeof(*grown));
        }
        list->items = grown;
        list->capacity = capacity;
    }
    list->items[list->count++] = node->key;
    const struct scenario_option *row = scenario_config_find(node->key);
    const bool is_applied = row != NULL && (row->flags & SCENARIO_NOT_MODELLED) == 0;
    scenario_warning(loader, node->key_place, "'%s' affects recovery, but Recoup does not model %s",
                     scenario_quote(loader, node->key), is_applied ? "all its effects" : "it");
}

// A key that this version of Flink does not have, and so ignores.
static bool ignored(struct scenario_loader *loader, const struct scenario_node *node)
{
    char clause[SCENARIO_CLAUSE_SIZE];
    // A version without a profile gets its fixes under their present names.
    if (loader->flink < FLINK_1_20 ||
        !scenario_flink_lacks(node->key, scenario_flink_version_text(loader->flink), clause,
                              sizeof(clause))) {
        return false;
    }
    scenario_warning(loader, node->key_place, "%s", clause);
    return true;
}

// A whole configuration always holds some: those that the scenario gives itself are worth a word.
static void count_other(struct scenario_loader *loader, const struct scenario_node *node)
{
    const struct scenario_flink_key *key = scenario_flink_keys_find(node->key);
    // The deployment mode decides some rules, and whether a JobMaster starts in a new JVM.
    if (node->from_file || (key != NULL && key->is_advised) ||
        strcmp(node->key, CONFIG_TARGET) == 0) {
        return;
    }
    if (node->origin == SCENARIO_OVERRIDE) {
        scenario_warning(loader, node->key_place, "%s has no effect on the simulation",
                         scenario_quote(loader, node->key));
    } else {
        loader->other_keys++;
    }
}

static void classify(struct scenario_loader *loader, const struct scenario_node *node)
{
    const struct scenario_option *row = scenario_config_find(node->key);
    if (ignored(loader, node)) {
        return;
    }
    if (row != NULL && (row->flags & SCENARIO_NOT_MODELLED) != 0) {
        if (!has_default(row, node)) {
            scenario_not_modelled(loader, node);
        }
    } else if (row != NULL && (row->flags & SCENARIO_NO_EFFECT) != 0) {
        count_other(loader, node);
    } else if (scenario_short_name_find(SCENARIO_NAMES_PATH, node->key) != NULL &&
               !node->from_file) {
        scenario_warning(loader, node->key_place,
                         "'%s' has no effect in config, because Flink has no short names; set %s",
                         node->key, scenario_full_name(SCENARIO_NAMES_PATH, node->key));
    } else if (row == NULL && !scenario_key_is_policy(node->key)) {
        if (scenario_config_key_is_modelled_prefix(node->key) || is_misspelled(loader, node)) {
            unknown_config_key(loader, node);
        } else {
            count_other(loader, node);
        }
    }
}

// Finds `key`, or else a former name from its `row`, which may be NULL.
static const struct scenario_node *find_option(const struct scenario_node *config, const char *key,
                                               const struct scenario_flink_key *row)
{
    const struct scenario_node *node = scenario_node_find(config, key);
    for (const char *old = row != NULL ? row->old : NULL; node == NULL && old != NULL;
         old = strchr(old, '|') != NULL ? strchr(old, '|') + 1 : NULL) {
        size_t size = strcspn(old, "|");
        for (const struct scenario_node *child = config != NULL ? config->first : NULL;
             child != NULL && node == NULL; child = child->next) {
            bool same = strlen(child->key) == size && strncmp(child->key, old, size) == 0;
            node = same ? child : NULL;
        }
    }
    return node;
}

const struct scenario_node *scenario_config_node(const struct scenario_node *config,
                                                 const char *key)
{
    return find_option(config, key, scenario_flink_keys_find(key));
}

// Says which of several names of one key does not count.
static void warn_older(struct scenario_loader *loader, const struct scenario_node *map,
                       const struct scenario_flink_key *key, const struct scenario_node *node)
{
    for (const struct scenario_node *child = map != NULL && key->old != NULL ? map->first : NULL;
         child != NULL; child = child->next) {
        if (child != node && scenario_choice_index(key->old, child->key, false) >= 0 &&
            scenario_flink_keys_find(child->key) == key) {
            scenario_warning(loader, child->key_place,
                             "'%s' is an older name of '%s'; as in Flink, '%s' takes precedence",
                             child->key,
                             key->option.key, node->key);
        }
    }
}

static const struct scenario_node *fallback_node(struct scenario_loader *loader, const char *text,
                                                 const char *detail, const char *source)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = detail;
    note->source = source;
    return scenario_node_default(loader, text, SCENARIO_DEFAULT, note);
}

// --- Flink's keys --------------------------------------------------------------------------------

// Without speculative execution, Flink does not read its options. A sweep that turns it on gives
// its other rows the defaults, and one of those rows must still be the job's own scenario.
static bool is_as_if_unset(const struct scenario_loader *loader, const struct scenario_option *row,
                           const struct scenario_node *node)
{
    if (node->kind != SCENARIO_NODE_SCALAR || !scenario_flink_needs_speculation(row->key) ||
        loader->draft.config.speculation.enabled) {
        return false;
    }
    const struct scenario_flink_value value = scenario_flink_value_parse(row->key, node->text);

    return value.is_wrong || (row->fallback != NULL && strcmp(node->text, row->fallback) == 0);
}

static void bind_flink_key(struct scenario_loader *loader, const struct scenario_node *map,
                           const struct scenario_flink_key *key)
{
    static const struct scenario_note earlier = {.detail = "the default of this Flink version"};
    const struct scenario_option *row = &key->option;
    const struct scenario_node *node = find_option(map, row->key, key);
    if (node != NULL && is_as_if_unset(loader, row, node)) {
        node = NULL;
    }
    if (node != NULL) {
        warn_older(loader, map, key, node);
    } else if (scenario_flink_default(key, loader->flink) != NULL) {
        const char *text = scenario_flink_default(key, loader->flink);
        // An earlier default counts as part of the file, so that an exported scenario keeps it.
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        *note = (struct scenario_note){.source = row->source,
                                       .is_unkeyed = (row->flags & SCENARIO_UNKEYED) != 0};
        node = text == row->fallback
                   ? scenario_node_default(loader, text, SCENARIO_DEFAULT, note)
                   : scenario_node_default(loader, text, SCENARIO_CONFIG, &earlier);
    }
    if (node != NULL && row->type == SCENARIO_SIZE && node->kind == SCENARIO_NODE_SCALAR
        && scenario_units_flink_refuses(node->text)) {
        scenario_error(loader, node->place, "Flink rejects '%s'; use the unit b, kb, mb, gb or tb",
                       scenario_quote(loader, node->text));
    }
    if (node != NULL && key->bind != NULL) {
        key->bind(loader, row, node);
    } else if (node != NULL) {
        (void)scenario_bind_row(loader, row, node, scenario_key_path(loader, "config", row->key),
                                &loader->draft);
    }
}

static void bind_applied(struct scenario_loader *loader, const struct scenario_node *map)
{
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const struct scenario_flink_key *key = scenario_flink_keys_at(i);
        if ((key->option.flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) == 0) {
            bind_flink_key(loader, map, key);
        }
    }
}

// The job is bound after the configuration, whose defaults depend on this.
static void follow_job(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    const struct scenario_node *dataset = scenario_node_find(job, "dataset");
    const struct scenario_node *pipelined = scenario_node_find(job, "pipelined");
    const struct scenario_node *renames = scenario_node_find(job, "changes-name");
    const struct scenario_node *scheduler = scenario_config_node(config, "jobmanager.scheduler");
    if (renames != NULL && scenario_choice_index("true", renames->text, true) == 0 &&
        loader->flink >= FLINK_2_3) {
        loader->no_recovery = renames;
        loader->no_recovery_why = "since 2.3, Flink submits a job with another name as a new job";
    }
    if (dataset != NULL && scenario_choice_index("true", dataset->text, true) == 0 &&
        (scheduler == NULL ||
         scenario_choice_index("Adaptive|AdaptiveBatch", scheduler->text, true) < 0)) {
        loader->no_recovery = dataset;
        loader->no_recovery_why = "a DataSet job gets the Default scheduler, which logs no events";
    }
    if (pipelined != NULL && scenario_choice_index("true", pipelined->text, true) == 0) {
        loader->no_recovery = pipelined;
        loader->no_recovery_why = "the job's pipelined exchanges leave no partitions";
    }
}

// Flink says nothing when a setting keeps it from recording; nothing is recorded here, either.
static void apply_no_recovery(struct scenario_loader *loader)
{
    struct recoup_options *options = &loader->draft.config.options;
    // AdaptiveExecutionHandlerFactory decides by the option, even if nothing can be recovered.
    loader->draft.config.creates_stages_late =
        loader->draft.config.profile == RECOUP_PROFILE_FLINK_1_20 && loader->flink >= FLINK_2_0 &&
        (!options->recovery_enabled || loader->starts_over) && !loader->has_default_scheduler;
    if (loader->no_recovery != NULL && options->recovery_enabled) {
        options->recovery_enabled = false;
        scenario_warning(loader, loader->no_recovery->place,
                         "this disables job recovery: %s", loader->no_recovery_why);
    }
    if (loader->starts_over) {
        options->recovery_enabled = false;
    }
}

// Only the adaptive batch scheduler speculates.
static void apply_scheduler(struct scenario_loader *loader, const struct scenario_node *map)
{
    struct model_speculation *speculation = &loader->draft.config.speculation;
    const struct scenario_node *dataset =
        scenario_node_find(scenario_node_find(loader->root, "job"), "dataset");
    if (speculation->enabled &&
        (loader->has_default_scheduler || (dataset != NULL && loader->no_recovery == dataset))) {
        speculation->enabled = false;
        scenario_warning(loader, scenario_config_node(map, SCENARIO_SPECULATION_KEY)->key_place,
                         "the Default scheduler ignores " SCENARIO_SPECULATION_KEY);
    }
    const struct scenario_node *constraint = scenario_config_node(map, SCENARIO_CONSTRAINT_KEY);
    if (speculation->enabled && constraint != NULL && constraint->kind == SCENARIO_NODE_SCALAR &&
        scenario_choice_index(SCENARIO_UNFINISHED_PRODUCERS, constraint->text, true) == 0) {
        scenario_error(loader, constraint->place,
                       "Flink rejects " SCENARIO_UNFINISHED_PRODUCERS " together with speculative "
                       "execution; remove this option");
    }
}

// --- policies ------------------------------------------------------------------------------------

static const char *policy_choices(struct scenario_loader *loader,
                                  const struct recoup_policy_info *info)
{
    struct scenario_buffer text = {0};
    for (size_t i = 0;
         i < sizeof(info->choices) / sizeof(info->choices[0]) && info->choices[i] != NULL; i++) {
        scenario_buffer_print(&loader->memory, &text, "%s%s", i == 0 ? "" : "|", info->choices[i]);
    }
    return text.text != NULL ? text.text : "";
}

struct scenario_option scenario_policy_row(struct scenario_loader *loader,
                                           const struct recoup_policy_info *info)
{
    const char *key = scenario_print(&loader->memory, POLICY_PREFIX "%s", info->key);
    struct scenario_option row = {.section = SCENARIO_SECTION_CONFIG, .key = key, .offset = 0};
    switch (info->kind) {
    case RECOUP_POLICY_BOOLEAN:
        row.type = SCENARIO_CHOICE;
        row.choices = "false|true";
        break;
    case RECOUP_POLICY_CHOICE:
        row.type = SCENARIO_CHOICE;
        row.choices = policy_choices(loader, info);
        break;
    case RECOUP_POLICY_DURATION:
        row.type = SCENARIO_DURATION;
        break;
    case RECOUP_POLICY_INTEGER:
        row.type = SCENARIO_COUNT64;
        row.max = INT64_MAX;
        break;
    }
    return row;
}

static void bind_policies(struct scenario_loader *loader, const struct scenario_node *map)
{
    bool flink = loader->draft.config.profile == RECOUP_PROFILE_FLINK_1_20;
    const char *detail = flink ? "profile flink-1.20" : "profile hardened";
    for (int p = 0; p < RECOUP_POLICY_COUNT; p++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)p);
        struct scenario_option row = scenario_policy_row(loader, info);
        const struct scenario_node *node = scenario_node_find(map, row.key);
        int64_t fallback = flink ? info->flink : info->hardened;
        if (node == NULL) {
            node = fallback_node(loader, scenario_scalar_text(loader, &row, fallback), detail,
                                 "Recoup's policies");
        }
        int64_t value = 0;
        const char *canonical = "";
        if (scenario_bind_scalar(loader, &row, node, &value, &canonical)) {
            loader->draft.config.options.policy[p] = value;
            const char *path = scenario_key_path(loader, "config", row.key);
            if ((uint32_t)p < recoup__policies_always_stored() || value != fallback) {
                scenario_record(loader, path, canonical, node);
            } else {
                scenario_record_unkeyed(loader, path, canonical, node);
            }
        }
    }
}

static void bind_worker_policies(struct scenario_loader *loader, const struct scenario_node *map)
{
    bool flink = loader->draft.config.profile == RECOUP_PROFILE_FLINK_1_20;
    for (size_t i = 0; i < WORKER_POLICIES; i++) {
        const struct worker_policy *policy = &worker_policies[i];
        struct scenario_option row = {.section = SCENARIO_SECTION_CONFIG, .key = policy->key,
                                      .type = SCENARIO_CHOICE, .choices = policy->choices};
        const struct scenario_node *node = scenario_node_find(map, policy->key);
        if (node == NULL && policy->flink < 0) {
            node = fallback_node(
                loader, loader->draft.config.options.recovery_enabled ? "true" : "false",
                "execution.batch.job-recovery.enabled", "one configuration for all");
        } else if (node == NULL) {
            node = fallback_node(loader,
                                 scenario_choice_text(loader, policy->choices,
                                                      flink ? policy->flink : policy->hardened),
                                 flink ? "profile flink-1.20" : "profile hardened",
                                 "Recoup's policies");
        }
        int64_t value = 0;
        const char *canonical = "";
        if (scenario_bind_scalar(loader, &row, node, &value, &canonical)) {
            bool set = value != 0;
            memcpy((unsigned char *)&loader->draft.config.worker_policy + policy->offset, &set,
                   sizeof(set));
            scenario_record(loader, scenario_key_path(loader, "config", policy->key), canonical,
                            node);
        }
    }
}

static void apply_restart(struct scenario_draft *draft)
{
    struct model_restart *restart = &draft->config.restart;
    restart->kind = (enum model_restart_kind)draft->restart_kind;
    switch (restart->kind) {
    case MODEL_RESTART_NONE:
        break;
    case MODEL_RESTART_FIXED_DELAY:
        restart->attempts = draft->fixed_attempts;
        restart->delay_ns = draft->fixed_delay_ns;
        break;
    case MODEL_RESTART_FAILURE_RATE:
        restart->attempts = draft->rate_failures;
        restart->interval_ns = draft->rate_interval_ns;
        restart->delay_ns = draft->rate_delay_ns;
        break;
    case MODEL_RESTART_EXPONENTIAL_DELAY:
        restart->attempts = draft->exponential_attempts;
        restart->delay_ns = draft->exponential_initial_ns;
        restart->delay_max_ns = draft->exponential_max_ns;
        restart->backoff_multiplier_nano = draft->exponential_multiplier_nano;
        restart->reset_threshold_ns = draft->exponential_threshold_ns;
        break;
    }
}

// YARN starts a master twice unless it is told otherwise, and forgets a death after 10 s.
// Kubernetes starts one without end, but later each time.
static void limit_masters(struct scenario_loader *loader)
{
    struct model_config *config = &loader->draft.config;
    struct model_master *master = &config->master;
    bool yarn = strncmp(loader->preset, "yarn", 4) == 0;
    bool is_flink = config->profile == RECOUP_PROFILE_FLINK_1_20;
    master->attempts = yarn ? SCENARIO_YARN_ATTEMPTS : 0;
    master->attempts_max = SCENARIO_YARN_ATTEMPTS;
    master->attempts_interval_ns = SCENARIO_YARN_INTERVAL_NS;
    master->stops_workers = yarn && is_flink;
    master->backoff = strncmp(loader->preset, "kubernetes", 10) == 0;
    config->cluster.is_on_demand = yarn;
    // On YARN, the process exits when it loses the leadership. Flink 2.3 has Curator's fix.
    config->ha.needs_latch_node = is_flink && !yarn && loader->flink < FLINK_2_3;
    config->ha.container_check_ns = NS_PER_MIN;
}

static void check_profile(struct scenario_loader *loader, const struct scenario_node *map)
{
    if (scenario_node_find(loader->root, "profile") != NULL || map == NULL) {
        return;
    }
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        if (!util_starts_with(node->key, POLICY_PREFIX)) {
            scenario_error(loader, node->key_place,
                           "config has the Flink option '%s', but " SCENARIO_PROFILE_MISSING
                           "; add 'profile: flink-1.20' to simulate Flink, or 'profile: hardened'",
                           scenario_quote(loader, node->key));
            return;
        }
    }
}

enum recoup_profile scenario_profile_policies(int profile)
{
    return profile == RECOUP_PROFILE_HARDENED ? RECOUP_PROFILE_HARDENED : RECOUP_PROFILE_FLINK_1_20;
}

// The version that `profile` names; FLINK_OLDER for hardened, which takes the keys of all. A
// configuration can name a version that has no profile.
static enum scenario_flink_version flink_version(const struct scenario_loader *loader)
{
    if (scenario_flink_recovers_nothing(loader->flink_version)) {
        return scenario_flink_release(loader->flink_version);
    }
    const struct scenario_node *profile = scenario_node_find(loader->root, "profile");
    return profile != NULL && profile->kind == SCENARIO_NODE_SCALAR
               ? scenario_flink_version_read(profile->text)
               : FLINK_OLDER;
}

void scenario_bind_config(struct scenario_loader *loader, const struct scenario_node *map)
{
    if (map != NULL && map->kind != SCENARIO_NODE_MAP) {
        scenario_error(loader, map->place, "config must be a map of keys and values, found %s",
                       scenario_node_kind_text(map));
        return;
    }
    recoup_options_init(&loader->draft.config.options, loader->draft.config.profile);
    check_profile(loader, map);
    loader->flink = flink_version(loader);
    scenario_follow_config(loader, map);
    for (const struct scenario_node *node = map != NULL ? map->first : NULL; node != NULL;
         node = node->next) {
        // An override such as -Dname="a: b" is a map in YAML, and the advice would overwrite it.
        if (node->kind == SCENARIO_NODE_MAP && util_starts_with(node->key, "env.java.")) {
            scenario_error(loader, node->place,
                           "expected JVM options, found a map; enclose a value with a colon and "
                           "a space in single quotes");
        } else if (!scenario_follow_jobmanager(loader, node)) {
            classify(loader, node);
        }
    }
    loader->draft.ha_type = -1;
    limit_masters(loader);
    bind_applied(loader, map);
    scenario_memory_bind_heap(loader);
    follow_job(loader, map);
    scenario_bind_submission(loader, map);
    apply_no_recovery(loader);
    apply_scheduler(loader, map);
    bind_policies(loader, map);
    bind_worker_policies(loader, map);
    apply_restart(&loader->draft);
    // A worker may miss the death of its master for as long as heartbeats take to fail (H32).
    loader->draft.config.options.worker_detection_ns =
        loader->draft.config.timeouts.heartbeat_timeout_ns;
    if (loader->other_keys != 0) {
        scenario_warning(loader, map != NULL ? map->key_place : scenario_no_place(),
                         "%u other option%s in config %s no effect on the simulation",
                         (unsigned)loader->other_keys,
                         loader->other_keys == 1 ? "" : "s",
                         loader->other_keys == 1 ? "has" : "have");
    }
}
