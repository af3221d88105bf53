// SPDX-License-Identifier: GPL-3.0-or-later
//
// faults: exactly one trigger (at, every, when, during, on) and one effect (kill, terminate, drain,
// node-loss, power-loss, partition, freeze, slow, restart, fail) each. Beside another trigger, `on`
// limits a storage fault to one operation.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/times.h"
#include "sim/time_units.h"

struct fault_binding {
    struct scenario_loader *loader;
    const struct scenario_node *map;
    const char *path;
    struct model_fault *fault;
};

static const struct scenario_node *field(const struct fault_binding *b, const char *key)
{
    return scenario_node_find(b->map, key);
}

static const struct scenario_option *fault_row(const char *key)
{
    return scenario_options_find(SCENARIO_SECTION_FAULT, key);
}

// The one of `keys` that is given; NULL after an error.
static const struct scenario_node *exactly_one(const struct fault_binding *b,
                                               const char *const *keys, const char *what)
{
    const struct scenario_node *found = NULL;
    struct scenario_buffer list = {0};
    for (; *keys != NULL; keys++) {
        scenario_buffer_print(&b->loader->memory, &list, "%s%s",
                              list.text == NULL ? ""
                              : keys[1] == NULL ? " or "
                                                : ", ",
                              *keys);
        const struct scenario_node *node = field(b, *keys);
        if (node != NULL && found != NULL) {
            scenario_error(b->loader, node->key_place,
                           "a fault takes only one %s, and this one already has '%s'", what,
                           found->key);
            return NULL;
        }
        found = node != NULL ? node : found;
    }
    if (found == NULL) {
        scenario_error(b->loader, b->map->place, "a fault needs %s: %s",
                       strcmp(what, "trigger") == 0 ? "a trigger" : "an effect", list.text);
    }
    return found;
}

static void record(const struct fault_binding *b, const char *key, const char *text,
                   const struct scenario_node *node)
{
    scenario_record(b->loader, scenario_key_path(b->loader, b->path, key), text, node);
}

static bool is_of_storage(const struct fault_binding *b)
{
    const struct scenario_node *effect = field(b, field(b, "slow") != NULL ? "slow" : "freeze");
    return field(b, "fail") != NULL ||
           (effect != NULL && effect->kind == SCENARIO_NODE_SCALAR &&
            scenario_choice_index("storage|namenode", effect->text, true) >= 0);
}

// --- triggers ------------------------------------------------------------------------------------

static bool is_recorded(const struct fault_binding *b)
{
    const struct scenario_node *at = field(b, "at");
    return b->loader->draft.config.history.has_start &&
           (scenario_node_find(at, "values") != NULL || scenario_node_find(at, "trace") != NULL);
}

static void bind_at(const struct fault_binding *b, const struct scenario_node *node)
{
    struct scenario_law law;
    int64_t bare;
    if (node->kind == SCENARIO_NODE_SCALAR
        && scenario_units_duration(node->text, &bare) == SCENARIO_UNITS_NO_UNIT) {
        scenario_error(b->loader, node->place,
                       "'%s' has no unit; expected a time such as '30 s', or a share of the job "
                       "such as '50%%'",
                       scenario_quote(b->loader, node->text));
        return;
    }
    if (scenario_law_parse(b->loader, node, is_recorded(b) ? SCENARIO_LAW_TIME : SCENARIO_LAW_SHARE,
                           &law)) {
        b->fault->law = law.law;
        b->fault->trigger =
            law.unit == SCENARIO_LAW_SHARE ? MODEL_TRIGGER_AT_SHARE : MODEL_TRIGGER_AT;
        record(b, "at", law.text, node);
        scenario_keep_fault_list(b->loader, node, &law.law);
        if (is_recorded(b)) {
            scenario_bind_recorded_times(b->loader, b->map, b->fault);
        } else if (scenario_check_fault_times(b->loader, b->map, &law)) {
            b->fault->trigger = MODEL_TRIGGER_AT_TIMES;
        }
    }
}

static void bind_every(const struct fault_binding *b, const struct scenario_node *node)
{
    b->fault->trigger = MODEL_TRIGGER_EVERY;
    if (!scenario_bind_row(b->loader, fault_row("every"), node,
                           scenario_key_path(b->loader, b->path, "every"), b->fault)) {
        return;
    }
    scenario_keep_fault_list(b->loader, node, &b->fault->law);
    scenario_check_fault_intervals(b->loader, node, &b->fault->law);
    int64_t mean_ns = sim_law_mean_approximate(&b->fault->law);
    // No restart spaces out the faults of the storage, so they could swamp the simulation.
    if (is_of_storage(b) && mean_ns < NS_PER_S) {
        scenario_error(b->loader, node->place, "every must be at least 1 s for a storage fault");
    } else if (mean_ns == 0) {
        scenario_error(b->loader, node->place, "every must be more than 0");
    }
}

static void bind_when(const struct fault_binding *b, const struct scenario_node *node)
{
    const char *path = scenario_key_path(b->loader, b->path, "when");
    b->fault->trigger = MODEL_TRIGGER_WHEN;
    if (!scenario_bind_keys(b->loader, SCENARIO_SECTION_WHEN, node, path)) {
        return;
    }
    scenario_bind_section(b->loader, SCENARIO_SECTION_WHEN, node, path, b->fault);
    const struct scenario_node *stage = scenario_node_find(node, "stage");
    if (stage == NULL) {
        return;
    }
    if (stage->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(b->loader, stage->place, "stage must be the name of a stage, found %s",
                       scenario_node_kind_text(stage));
        return;
    }
    b->fault->stage = scenario_stage_find(b->loader, stage);
    scenario_record(b->loader, scenario_key_path(b->loader, path, "stage"), stage->text, stage);
}

// Words for an operation that are more common than its name, and not close to it in spelling.
static const char *operation_of_synonym(const char *word)
{
    static const char *const synonyms[][2] = {{"write", "append"},  {"put", "close"},
                                              {"fsync", "sync"},    {"open", "create"},
                                              {"delete", "remove"}, {"get", "read"}};
    for (size_t i = 0; i < sizeof(synonyms) / sizeof(synonyms[0]); i++) {
        if (strcmp(word, synonyms[i][0]) == 0) {
            return synonyms[i][1];
        }
    }
    return word;
}

static void bind_on(const struct fault_binding *b, const struct scenario_node *node)
{
    static const char prefix[] = "store.";
    static const char operations[] = "mkdir|list|create|append|flush|sync|close|read|remove";
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    const char *word = strchr(text, '.') != NULL ? strchr(text, '.') + 1 : text;
    int op = strncmp(text, prefix, strlen(prefix)) == 0
                 ? scenario_choice_index(operations, word, false)
                 : -1;
    if (op < 0) {
        struct scenario_nearest nearest;
        scenario_nearest_init(&nearest, scenario_print(&b->loader->memory, "%s%s", prefix,
                                                       operation_of_synonym(word)));
        for (int i = 0; i < MODEL_STORAGE_OPS; i++) {
            scenario_nearest_offer(&nearest,
                                   scenario_print(&b->loader->memory, "%s%s", prefix,
                                                  scenario_choice_text(b->loader, operations, i)));
        }
        scenario_error(
            b->loader, node->place,
            "'%s' is not an operation; expected store.mkdir, list, create, append, flush, sync, "
            "close, read or remove%s",
            scenario_quote(b->loader, text), scenario_nearest_text(b->loader, &nearest));
        return;
    }
    b->fault->op = (enum model_storage_op)op;
    record(b, "on", text, node);
}

static void bind_trigger(const struct fault_binding *b)
{
    static const char *const keys[] = {"at", "every", "when", "during", "on", NULL};
    static const char *const timed_keys[] = {"at", "every", "when", "during", NULL};
    bool is_timed = field(b, "at") != NULL || field(b, "every") != NULL ||
                    field(b, "when") != NULL || field(b, "during") != NULL;
    bool has_duration = is_of_storage(b) && (is_timed || field(b, "fail") == NULL);
    const struct scenario_node *node =
        has_duration ? exactly_one(b, timed_keys, "trigger") : exactly_one(b, keys, "trigger");
    if (node == NULL) {
        return;
    }
    if (has_duration && field(b, "on") != NULL) {
        b->fault->selects_op = true;
        bind_on(b, field(b, "on"));
    }
    if (strcmp(node->key, "at") == 0) {
        bind_at(b, node);
    } else if (strcmp(node->key, "every") == 0) {
        bind_every(b, node);
    } else if (strcmp(node->key, "when") == 0) {
        bind_when(b, node);
    } else if (strcmp(node->key, "during") == 0) {
        b->fault->trigger = MODEL_TRIGGER_DURING;
    } else {
        b->fault->trigger = MODEL_TRIGGER_ON;
        bind_on(b, node);
    }
}

// --- effects -------------------------------------------------------------------------------------

static void bind_metadata(const struct fault_binding *b, const struct scenario_node *node,
                          enum model_metadata_access access, const char *alternative)
{
    b->fault->process = MODEL_PROCESS_STORAGE;
    b->fault->metadata = access;
    if (!model_has_metadata_server(&b->loader->draft.config.storage.client)) {
        scenario_error(b->loader, node->place,
                       "'%s: %s' needs HDFS, and this storage has no NameNode; use %s", node->key,
                       node->text, alternative);
    } else if (b->fault->trigger == MODEL_TRIGGER_ON) {
        scenario_error(b->loader, node->place, "start '%s: %s' with 'at', 'every' or 'when'",
                       node->key, node->text);
    }
}

static void bind_process(const struct fault_binding *b, const struct scenario_node *node)
{
    int64_t choice = 0;
    const char *canonical = "";
    if (scenario_bind_scalar(b->loader, fault_row(node->key), node, &choice, &canonical)) {
        canonical = scenario_word_of_flink(canonical);
        b->fault->process = strcmp(canonical, "master") == 0    ? MODEL_PROCESS_MASTER
                            : strcmp(canonical, "storage") == 0 ? MODEL_PROCESS_STORAGE
                                                                : MODEL_PROCESS_WORKER;
        record(b, node->key, canonical, node);
        if (strcmp(canonical, "namenode") == 0) {
            bind_metadata(b, node, MODEL_METADATA_READ, "'freeze: storage'");
        }
    }
}

static void bind_fail(const struct fault_binding *b, const struct scenario_node *node)
{
    static const int codes[] = {RECOUP_EIO, RECOUP_ENOSPC, RECOUP_EACCES, RECOUP_ETIMEDOUT,
                                RECOUP_EIO};
    int64_t choice = 0;
    const char *canonical = "";
    b->fault->kind = MODEL_FAULT_STORE_ERROR;
    b->fault->process = MODEL_PROCESS_STORAGE;
    if (scenario_bind_scalar(b->loader, fault_row("fail"), node, &choice, &canonical)) {
        b->fault->error = codes[choice];
        record(b, "fail", canonical, node);
        if (strcmp(canonical, "safe-mode") == 0) {
            bind_metadata(b, node, MODEL_METADATA_WRITE, "'fail: ENOSPC' to reject only writes");
        }
    }
}

static void bind_count(const struct fault_binding *b)
{
    const struct scenario_node *node = field(b, "count");
    int64_t value = 1;
    if (node == NULL) {
        b->fault->count = b->fault->trigger == MODEL_TRIGGER_EVERY ? 0 : 1;
        return;
    }
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    if (strcmp(text, "all") == 0) {
        value = 0;
    } else if (scenario_units_integer(text, &value) != SCENARIO_UNITS_OK || value < 1) {
        scenario_error(b->loader, node->place, "count must be an integer from 1, or all, not '%s'",
                       scenario_quote(b->loader, text));
        return;
    }
    b->fault->count = (uint64_t)value;
    record(b, "count", text, node);
}

// A fault may refer to every TaskManager of the scenario, even if a slot limit leaves fewer.
static uint32_t workers_max(const struct fault_binding *b)
{
    const struct scenario_draft *draft = &b->loader->draft;
    uint32_t workers = draft->config.cluster.workers;
    return draft->workers_before_limit > workers ? draft->workers_before_limit : workers;
}

static uint32_t remaining_target(const struct fault_binding *b, uint32_t worker)
{
    uint32_t workers = b->loader->draft.config.cluster.workers;
    if (worker < workers || workers == 0) {
        return worker;
    }
    scenario_warning(b->loader, field(b, "target")->place,
                     "the slot limit leaves no TaskManager %" PRIu32
                     ", so this fault hits TaskManager %" PRIu32,
                     worker, worker % workers);
    return worker % workers;
}

static void bind_target(const struct fault_binding *b)
{
    const struct scenario_node *node = field(b, "target");
    int64_t number = 0;
    if (node == NULL) {
        return;
    }
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    int choice = scenario_choice_index("random|each", text, false);
    if (choice >= 0) {
        b->fault->target = (enum model_fault_target)choice;
    } else if (scenario_units_integer(text, &number) != SCENARIO_UNITS_OK) {
        scenario_error(b->loader, node->place,
                       "target must be random, each or a TaskManager's index, not '%s'",
                       scenario_quote(b->loader, text));
        return;
    } else if (number >= (int64_t)workers_max(b)) {
        scenario_error(b->loader, node->place,
                       "there is no TaskManager %s; indices start at 0, and there are %u", text,
                       (unsigned)workers_max(b));
        return;
    } else {
        b->fault->target = MODEL_TARGET_NUMBER;
        b->fault->worker = remaining_target(b, (uint32_t)number);
    }
    record(b, "target", text, node);
}

static void bind_restart(const struct fault_binding *b, const struct scenario_node *node)
{
    int64_t choice = 0;
    const char *canonical = "";
    b->fault->kind = MODEL_FAULT_RESTART;
    b->fault->process = MODEL_PROCESS_MASTER;
    if (!scenario_bind_scalar(b->loader, fault_row("restart"), node, &choice, &canonical)) {
        return;
    }
    record(b, "restart", canonical, node);
    if (strcmp(canonical, "job") == 0) {
        b->fault->kind = MODEL_FAULT_GLOBAL;
    } else if (b->loader->draft.config.ha.kind != MODEL_HA_ZOOKEEPER) {
        scenario_error(b->loader, node->key_place,
                       "this cluster does not use ZooKeeper; to interrupt another HA service, use "
                       "'partition: jobmanager' with 'heals-after'");
    }
}

static void bind_effect(const struct fault_binding *b)
{
    static const char *const keys[] = {"kill",       "terminate", "drain",  "node-loss",
                                       "power-loss", "partition", "freeze", "slow",
                                       "restart",    "fail",      NULL};
    const struct scenario_node *node = exactly_one(b, keys, "effect");
    if (node == NULL) {
        return;
    }
    if (strcmp(node->key, "fail") == 0) {
        bind_fail(b, node);
        return;
    }
    if (strcmp(node->key, "restart") == 0) {
        bind_restart(b, node);
        return;
    }
    b->fault->loses_power = strcmp(node->key, "power-loss") == 0;
    b->fault->loses_node = b->fault->loses_power || strcmp(node->key, "node-loss") == 0;
    b->fault->drains_node = strcmp(node->key, "drain") == 0;
    if (b->fault->loses_node || b->fault->drains_node) {
        b->fault->node_workers = b->loader->draft.config.cluster.workers_per_node;
        b->fault->stays_on_node = field(b, "workers") == NULL;
    }
    b->fault->kind = strcmp(node->key, "kill") == 0        ? MODEL_FAULT_KILL
                     : b->fault->loses_node                ? MODEL_FAULT_KILL
                     : strcmp(node->key, "terminate") == 0 ? MODEL_FAULT_TERMINATE
                     : b->fault->drains_node               ? MODEL_FAULT_TERMINATE
                     : strcmp(node->key, "freeze") == 0    ? MODEL_FAULT_FREEZE
                     : strcmp(node->key, "slow") == 0      ? MODEL_FAULT_SLOW
                     : field(b, "heals-after") != NULL     ? MODEL_FAULT_UNREACHABLE
                                                           : MODEL_FAULT_PARTITION;
    bind_process(b, node);
}

// --- the rest ------------------------------------------------------------------------------------

// A key that makes no sense with the fault's trigger and effect.
static void refuse(const struct fault_binding *b, const char *key, bool allowed, const char *why)
{
    const struct scenario_node *node = field(b, key);
    if (node != NULL && !allowed) {
        scenario_error(b->loader, node->key_place, "'%s' is not allowed here: %s", key, why);
    }
}

static void limit_node_workers(const struct fault_binding *b)
{
    const struct scenario_node *node = field(b, "workers");
    uint32_t workers = b->loader->draft.config.cluster.workers;
    if (node == NULL || b->fault->node_workers <= workers) {
        return;
    }
    if (b->fault->node_workers > workers_max(b)) {
        scenario_error(b->loader, node->place,
                       "workers must be at most cluster.workers (%" PRIu32 ")", workers_max(b));
        return;
    }
    scenario_warning(b->loader, node->place,
                     "the slot limit leaves fewer TaskManagers, so this fault hits %" PRIu32
                     " instead of %" PRIu32,
                     workers, b->fault->node_workers);
    b->fault->node_workers = workers;
}

// Slowdowns that never end would add up from all rows before the job's start.
static void require_length(const struct fault_binding *b)
{
    if (b->fault->is_recorded && b->fault->kind == MODEL_FAULT_SLOW &&
        b->fault->process == MODEL_PROCESS_WORKER && field(b, "for") == NULL) {
        scenario_error(b->loader, field(b, "slow")->key_place,
                       "a slow TaskManager in a failure history needs a length; add 'for', such as "
                       "'for: 1 h' or 'for: {trace: FILE, column: NAME}'");
    }
}

static void check_combination(const struct fault_binding *b)
{
    bool on = field(b, "on") != NULL && !b->fault->selects_op;
    bool fail = field(b, "fail") != NULL;
    bool worker = b->fault->process == MODEL_PROCESS_WORKER;
    bool is_timed_storage = is_of_storage(b) && !(fail && on);
    refuse(b, "nth", on || field(b, "during") != NULL,
           is_timed_storage ? "this fault already starts at a time"
                            : "it requires 'on' or 'during'");
    refuse(b, "moment", on && !fail, "it requires 'on' with kill, terminate or partition");
    refuse(b, "count", (fail && on) || field(b, "every") != NULL,
           is_timed_storage ? "use 'for' to limit this fault, or 'every' to repeat it"
                            : "it requires 'fail' or 'every'");
    refuse(b, "factor", field(b, "slow") != NULL, "it requires 'slow'");
    if (field(b, "slow") != NULL && field(b, "factor") == NULL) {
        scenario_error(b->loader, field(b, "slow")->key_place,
                       "slow needs a factor, such as 'factor: 10'");
    }
    require_length(b);
    refuse(b, "grace", field(b, "terminate") != NULL || field(b, "drain") != NULL,
           "it requires 'terminate' or 'drain'");
    refuse(b, "heals-after", field(b, "partition") != NULL, "it requires 'partition'");
    refuse(b, "for", b->fault->kind != MODEL_FAULT_GLOBAL,
           "the restart strategy sets the delay of 'restart: job'");
    refuse(b, "for",
           is_timed_storage || field(b, "freeze") != NULL || field(b, "restart") != NULL ||
               field(b, "slow") != NULL ||
               (field(b, "partition") != NULL && field(b, "heals-after") == NULL),
           fail ? "start the fault with 'at', 'every' or 'when', or use 'count'"
                : "it requires 'fail', 'freeze', 'slow', 'restart', or 'partition' without "
                  "'heals-after'");
    refuse(b, "workers", b->fault->loses_node || b->fault->drains_node,
           "it requires 'drain', 'node-loss' or 'power-loss'");
    limit_node_workers(b);
    if (field(b, "workers") != NULL && worker && b->fault->node_workers == 0) {
        scenario_error(b->loader, field(b, "workers")->place,
                       "workers must be at least 1 for a TaskManager's node");
    }
    refuse(b, "target", worker, "it requires a TaskManager fault");
}

// `for` is easily taken for the length of the break, which begins where a short one is over.
static void warn_short_partition(const struct fault_binding *b)
{
    const struct scenario_node *node = field(b, "for");
    const struct model_ha *ha = &b->loader->draft.config.ha;
    int64_t claim_ns = ha->kind == MODEL_HA_KUBERNETES  ? ha->lease_duration_ns
                       : ha->kind == MODEL_HA_ZOOKEEPER ? ha->session_timeout_ns
                                                        : 0;
    if (node != NULL && node->kind == SCENARIO_NODE_SCALAR &&
        b->fault->kind == MODEL_FAULT_PARTITION && b->fault->unaware_ns < claim_ns) {
        scenario_warning(b->loader, node->key_place,
                         "'for' starts when the JobManager loses leadership; for a temporary loss "
                         "of the HA service, write 'heals-after: %s'",
                         scenario_quote(b->loader, node->text));
    }
}

static const char *fault_name(const struct fault_binding *b, uint32_t index)
{
    const struct scenario_node *node = field(b, "name");
    if (node == NULL) {
        return scenario_print(&b->loader->memory, "fault-%" PRIu32, index);
    }
    if (!scenario_bind_row(b->loader, fault_row("name"), node,
                           scenario_key_path(b->loader, b->path, "name"), NULL)) {
        return "";
    }
    return node->text;
}

static void set_name(const struct fault_binding *b, const struct model_fault *faults,
                     uint32_t index)
{
    const char *name = fault_name(b, index);
    for (uint32_t i = 0; i < index; i++) {
        const struct scenario_node *node = field(b, "name");
        if (name[0] != '\0' && strcmp(faults[i].name, name) == 0) {
            scenario_error(b->loader, node != NULL ? node->place : b->map->place,
                           "duplicate fault name '%s'", name);
        }
    }
    (void)snprintf(b->fault->name, sizeof(b->fault->name), "%s", name);
}

// Rows stored by offset whose key is not given here are no part of the resolved scenario.
static void bind_given(const struct fault_binding *b, const char *key)
{
    const struct scenario_node *node = field(b, key);
    if (node != NULL) {
        (void)scenario_bind_row(b->loader, fault_row(key), node,
                                scenario_key_path(b->loader, b->path, key), b->fault);
    }
}

// Timeouts are sized for the longest of 100 evenly spaced draws, which about 1 in 200 exceeds.
static void bind_length(const struct fault_binding *b)
{
    enum { DRAWS = 100 };
    const uint64_t step = UINT64_MAX / DRAWS;
    struct model_fault *fault = b->fault;
    uint64_t errors = b->loader->errors_total;
    if (field(b, "for") == NULL) {
        (void)scenario_units_duration(fault_row("for")->fallback, &fault->unaware_ns);
        if (fault->kind == MODEL_FAULT_SLOW && fault->process == MODEL_PROCESS_WORKER) {
            fault->unaware_ns = SIM_LAW_MAX;
        }
        return;
    }
    b->loader->reads_lengths = true;
    bind_given(b, "for");
    b->loader->reads_lengths = false;
    if (b->loader->errors_total == errors) {
        scenario_keep_fault_list(b->loader, field(b, "for"), &fault->length);
    }
    for (uint64_t i = 0; b->loader->errors_total == errors && i < DRAWS; i++) {
        int64_t ns = sim_law_value(&fault->length, i * step + step / 2, i);
        fault->unaware_ns = ns > fault->unaware_ns ? ns : fault->unaware_ns;
    }
    if (fault->length.kind == SIM_LAW_TRACE && scenario_time_is_date(fault->unaware_ns)) {
        scenario_error(b->loader, field(b, "for")->place, SCENARIO_TIMES_AS_LENGTHS);
    }
}

static void bind_fault(struct scenario_loader *loader, const struct scenario_node *map,
                       struct model_fault *faults, uint32_t index)
{
    const char *number = scenario_print(&loader->memory, "faults.%" PRIu32, index);
    struct fault_binding b = {loader, map, number, &faults[index]};
    if (!scenario_bind_keys(loader, SCENARIO_SECTION_FAULT, map, number)) {
        return;
    }
    const struct scenario_node *name = scenario_node_find(map, "name");
    if (name != NULL && name->kind == SCENARIO_NODE_SCALAR && scenario_name_is_legal(name->text)) {
        b.path = scenario_print(&loader->memory, "faults.%s", name->text);
    }
    b.fault->nth = 1;
    b.fault->stage = MODEL_NO_STAGE;
    b.fault->grace_ns = loader->draft.grace_ns;
    const uint64_t errors = loader->errors_total;
    loader->reads_history = is_recorded(&b);
    set_name(&b, faults, index);
    bind_trigger(&b);
    bind_effect(&b);
    bind_given(&b, "during");
    bind_given(&b, "nth");
    bind_given(&b, "moment");
    bind_given(&b, "workers");
    bind_given(&b, "grace");
    bind_length(&b);
    bind_given(&b, "heals-after");
    bind_given(&b, "factor");
    if (model_fault_lasts_for_length(b.fault)) {
        b.fault->lasts_ns = b.fault->unaware_ns;
    }
    bind_count(&b);
    bind_target(&b);
    check_combination(&b);
    warn_short_partition(&b);
    loader->reads_history = false;
    if (b.fault->is_recorded && loader->errors_total == errors) {
        scenario_order_recorded_rows(loader, map, b.fault);
    }
}

// A failure at a random time must also reach the end of a job that its other faults delay.
static void spread_first_random_fault(struct model_fault *faults, uint32_t n)
{
    for (struct model_fault *fault = faults; fault < faults + n; fault++) {
        if (fault->trigger == MODEL_TRIGGER_AT_SHARE && fault->law.kind == SIM_LAW_UNIFORM &&
            fault->law.a == 0 && fault->law.b == SIM_LAW_NANO) {
            fault->is_spread = true;
            return;
        }
    }
}

void scenario_bind_faults(struct scenario_loader *loader, const struct scenario_node *list)
{
    if (list == NULL) {
        return;
    }
    if (list->kind != SCENARIO_NODE_LIST || list->count > MODEL_FAULTS_MAX) {
        scenario_error(loader, list->place, "faults must be a list of at most %u faults",
                       MODEL_FAULTS_MAX);
        return;
    }
    struct model_fault *faults =
        scenario_allocate_array(&loader->memory, list->count + 1, sizeof(*faults));
    uint32_t i = 0;
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next, i++) {
        bind_fault(loader, item, faults, i);
    }
    spread_first_random_fault(faults, list->count);
    loader->draft.config.faults = faults;
    loader->draft.config.n_faults = list->count;
}
