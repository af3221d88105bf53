// SPDX-License-Identifier: GPL-3.0-or-later
//
// Values of Flink's keys that more than their type decides: names that Flink takes for each other,
// and settings that switch recovery off without a word of it.
#include <inttypes.h>
#include <string.h>

#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"

bool scenario_flink_ha_is_managed(const char *text)
{
    return strcmp(text, "vvp-kubernetes") == 0;
}

int scenario_flink_ha_type(const char *text)
{
    int type = scenario_choice_index("none|zookeeper|kubernetes", text, true);
    if (scenario_choice_index("standalone", text, true) == 0) {
        return MODEL_HA_NONE;
    }
    if (scenario_flink_ha_is_managed(text)) {
        return MODEL_HA_KUBERNETES;
    }
    if (type < 0 && strstr(text, "ZooKeeper") != NULL) {
        return MODEL_HA_ZOOKEEPER;
    }
    return type < 0 && strstr(text, "Kubernetes") != NULL ? MODEL_HA_KUBERNETES : type;
}

void scenario_flink_bind_ha_type(struct scenario_loader *loader, const struct scenario_option *row,
                                 const struct scenario_node *node)
{
    static const char *const texts[] = {"NONE", "zookeeper", "kubernetes"};
    (void)row;
    if (node->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(loader, node->place,
                       "high-availability.type must be a single value, found %s",
                       scenario_node_kind_text(node));
        return;
    }
    int type = scenario_flink_ha_type(node->text);
    if (type < 0) {
        scenario_error(
            loader, node->place,
            "Recoup does not model the high-availability.type '%s'; expected NONE, zookeeper, "
            "kubernetes or their factory class",
            scenario_quote(loader, node->text));
        return;
    }
    loader->draft.ha_type = node->origin == SCENARIO_DEFAULT ? -1 : type;
    static const struct scenario_note managed = {
        .detail = "vvp-kubernetes",
        .source = "Ververica Platform's HA is simulated as Kubernetes HA on the platform's storage",
        .assumed = true};
    struct scenario_node recorded = *node;
    recorded.note = scenario_flink_ha_is_managed(node->text) ? &managed : node->note;
    scenario_record(loader, "config.high-availability.type", texts[type], &recorded);
}

void scenario_flink_bind_restart_type(struct scenario_loader *loader,
                                      const struct scenario_option *row,
                                      const struct scenario_node *node)
{
    static const struct {
        const char *text;
        int kind;
    } names[] = {
        {"none", MODEL_RESTART_NONE},
        {"off", MODEL_RESTART_NONE},
        {"disable", MODEL_RESTART_NONE},
        {"fixeddelay", MODEL_RESTART_FIXED_DELAY},
        {"fixed-delay", MODEL_RESTART_FIXED_DELAY},
        {"failurerate", MODEL_RESTART_FAILURE_RATE},
        {"failure-rate", MODEL_RESTART_FAILURE_RATE},
        {"exponentialdelay", MODEL_RESTART_EXPONENTIAL_DELAY},
        {"exponential-delay", MODEL_RESTART_EXPONENTIAL_DELAY},
    };
    static const char *const texts[] = {"none", "fixed-delay", "failure-rate", "exponential-delay"};
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    (void)row;
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (scenario_choice_index(names[i].text, text, true) == 0) {
            loader->draft.restart_kind = names[i].kind;
            scenario_record(loader, "config.restart-strategy.type", texts[names[i].kind], node);
            return;
        }
    }
    scenario_error(
        loader, node->place,
        "'%s' is not a valid restart-strategy.type; expected one of none, fixed-delay, "
        "failure-rate, exponential-delay",
        scenario_quote(loader, text));
}

void scenario_flink_bind_attempts(struct scenario_loader *loader, const struct scenario_option *row,
                                  const struct scenario_node *node)
{
    int64_t value = 0;
    bool infinite = node->kind == SCENARIO_NODE_SCALAR && strcmp(node->text, "infinite") == 0;
    if (!infinite &&
        (node->kind != SCENARIO_NODE_SCALAR ||
         scenario_units_integer(node->text, &value) != SCENARIO_UNITS_OK || value > INT32_MAX)) {
        scenario_error(loader, node->place, "'%s' must be an integer or infinite",
                       scenario_quote(loader, node->text));
        return;
    }
    if (!infinite && value == 0) {
        scenario_error(loader, node->place, "Flink requires %s to be at least 1, or infinite",
                       row->key);
        return;
    }
    // Flink writes infinite as the greatest integer; the model writes it as 0.
    infinite = infinite || value == INT32_MAX;
    loader->draft.exponential_attempts = infinite ? 0 : (uint32_t)value;
    scenario_record(loader, scenario_key_path(loader, "config", row->key),
                    infinite ? "infinite" : scenario_print(&loader->memory, "%" PRId64, value),
                    node);
}

void scenario_flink_bind_storage_dir(struct scenario_loader *loader,
                                     const struct scenario_option *row,
                                     const struct scenario_node *node)
{
    if (scenario_bind_row(loader, row, node, "config.high-availability.storageDir", NULL)) {
        loader->draft.storage_dir = node->text;
    }
}

void scenario_flink_bind_default_parallelism(struct scenario_loader *loader,
                                             const struct scenario_option *row,
                                             const struct scenario_node *node)
{
    int64_t value = 0;
    const char *canonical = "";
    if (!scenario_bind_scalar(loader, row, node, &value, &canonical)) {
        return;
    }
    if (value == 0) {
        scenario_error(loader, node->place, "parallelism.default must be at least 1, or -1");
        return;
    }
    // Flink decides the parallelism of a vertex that has none, whatever the switch says.
    if (value < 0) {
        loader->draft.config.auto_parallelism.enabled = true;
    }
    loader->draft.config.default_parallelism = value > 0 ? (uint32_t)value : 0;
    scenario_record(loader, "config.parallelism.default", canonical, node);
}

// The bound where max-parallelism is not set (AdaptiveBatchSchedulerFactory); 0: its own default.
static uint32_t implied_bound(struct scenario_loader *loader)
{
    const struct scenario_node *given =
        scenario_node_find(scenario_node_find(loader->root, "config"), "parallelism.default");
    if (given == NULL) {
        // Flink rejects a bound below the minimum, so such a job is submitted with a higher one.
        loader->draft.has_default_bound = true;
        return loader->draft.config.auto_parallelism.min;
    }
    struct scenario_flink_value value = scenario_flink_value_parse(
        "parallelism.default", given->kind == SCENARIO_NODE_SCALAR ? given->text : "");
    return !value.is_wrong && value.number > 0 ? (uint32_t)value.number : 0;
}

// Records the bound that takes effect, so that a stored scenario runs as the original did.
void scenario_flink_bind_max_parallelism(struct scenario_loader *loader,
                                         const struct scenario_option *row,
                                         const struct scenario_node *node)
{
    static const struct scenario_note implied = {.detail = "parallelism.default",
                                                 .source = "Flink 1.20 "
                                                           "AdaptiveBatchSchedulerFactory"};
    uint32_t bound = node->origin == SCENARIO_DEFAULT ? implied_bound(loader) : 0;
    if (bound != 0) {
        node = scenario_node_default(loader, scenario_print(&loader->memory, "%" PRIu32, bound),
                                     SCENARIO_DEFAULT, &implied);
    }
    (void)scenario_bind_row(loader, row, node, scenario_key_path(loader, "config", row->key),
                            &loader->draft);
}

// --- how often the master is started -------------------------------------------------------------

void scenario_flink_bind_yarn_attempts(struct scenario_loader *loader,
                                       const struct scenario_option *row,
                                       const struct scenario_node *node)
{
    struct scenario_option count = *row;
    int64_t value = 0;
    const char *canonical = "";
    count.type = SCENARIO_COUNT32;
    if (!scenario_bind_scalar(loader, &count, node, &value, &canonical)) {
        return;
    }
    scenario_record(loader, scenario_key_path(loader, "config", row->key), canonical, node);
    if (loader->draft.config.master.attempts == 0) { // the preset's platform is not YARN
        loader->other_keys++;
        return;
    }
    loader->draft.config.master.attempts = (uint32_t)value;
}

void scenario_flink_bind_yarn_interval(struct scenario_loader *loader,
                                       const struct scenario_option *row,
                                       const struct scenario_node *node)
{
    struct scenario_option duration = *row;
    int64_t value = 0;
    const char *canonical = "-1";
    bool ever = node->kind == SCENARIO_NODE_SCALAR && strcmp(node->text, "-1") == 0;
    duration.type = SCENARIO_DURATION;
    if (!ever && !scenario_bind_scalar(loader, &duration, node, &value, &canonical)) {
        return;
    }
    scenario_record(loader, scenario_key_path(loader, "config", row->key), canonical, node);
    loader->draft.config.master.attempts_interval_ns = value;
}

// --- settings with which Flink recovers no batch job ---------------------------------------------

// The text of a single value, recorded; NULL after an error.
static const char *word_bind(struct scenario_loader *loader, const struct scenario_option *row,
                             const struct scenario_node *node)
{
    if (node->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(loader, node->place, "%s must be a single value, found %s", row->key,
                       scenario_node_kind_text(node));
        return NULL;
    }
    scenario_record(loader, scenario_key_path(loader, "config", row->key), node->text, node);
    return node->text;
}

static void no_recovery(struct scenario_loader *loader, const struct scenario_node *node,
                        const char *why)
{
    loader->no_recovery = node;
    loader->no_recovery_why = why;
}

void scenario_flink_bind_scheduler(struct scenario_loader *loader,
                                   const struct scenario_option *row,
                                   const struct scenario_node *node)
{
    // Ng is an older word for Default. For batch jobs Flink takes Adaptive for AdaptiveBatch.
    static const char schedulers[] = "Default|Ng|Adaptive|AdaptiveBatch";
    const char *text = word_bind(loader, row, node);
    int scheduler = text != NULL ? scenario_choice_index(schedulers, text, true) : 2;
    if (scheduler < 0) {
        scenario_error(loader, node->place,
                       "'%s' is not a valid jobmanager.scheduler; expected AdaptiveBatch, Adaptive "
                       "or Default",
                       scenario_quote(loader, text));
    } else if (scheduler < 2) {
        no_recovery(loader, node, "the Default scheduler logs no events; remove this option");
    }
}

void scenario_flink_bind_shuffle_mode(struct scenario_loader *loader,
                                      const struct scenario_option *row,
                                      const struct scenario_node *node)
{
    static const char modes[] = "ALL_EXCHANGES_BLOCKING|ALL_EXCHANGES_PIPELINED|"
                                "ALL_EXCHANGES_HYBRID_FULL|ALL_EXCHANGES_HYBRID_SELECTIVE";
    const char *text = word_bind(loader, row, node);
    int mode = text != NULL ? scenario_choice_index(modes, text, true) : 0;
    if (mode < 0) {
        scenario_error(loader, node->place,
                       "'%s' is not a valid execution.batch-shuffle-mode; expected ALL_EXCHANGES_ "
                       "followed by BLOCKING, PIPELINED, HYBRID_FULL or HYBRID_SELECTIVE",
                       scenario_quote(loader, text));
    } else if (mode == 1) {
        no_recovery(loader, node,
                    "pipelined exchanges leave no partitions, and Flink rejects them unless "
                    "jobmanager.scheduler is Default");
    } else if (mode > 1 && loader->flink >= FLINK_2_0) {
        no_recovery(loader, node, "Flink 2.x records no events with hybrid shuffle");
    } else if (mode > 1) {
        loader->draft.config.hybrid_hangs = loader->flink == FLINK_1_20;
        scenario_not_modelled(loader, node);
    }
}

// Bound after execution.batch-shuffle-mode.
void scenario_flink_bind_hybrid_constraint(struct scenario_loader *loader,
                                           const struct scenario_option *row,
                                           const struct scenario_node *node)
{
    static const char choices[] =
        "UNFINISHED_PRODUCERS|ONLY_FINISHED_PRODUCERS|ALL_PRODUCERS_FINISHED";
    const char *text = word_bind(loader, row, node);
    int choice = text != NULL ? scenario_choice_index(choices, text, true) : 0;
    if (choice < 0) {
        scenario_warning(loader, node->place, "Flink rejects '%s'; expected %s",
                         scenario_quote(loader, text), row->choices);
    } else if (choice > 0) {
        loader->draft.config.hybrid_hangs = false;
    }
}

bool scenario_flink_is_builtin_shuffle(const char *factory)
{
    const char *dot = strrchr(factory, '.');
    return strcmp(dot != NULL ? dot + 1 : factory, "NettyShuffleServiceFactory") == 0;
}

bool scenario_flink_has_xrs(const char *options)
{
    static const char separators[] = " \t\r\n\"'";
    while (*options != '\0') {
        size_t size = strcspn(options, separators);
        if (size == strlen("-Xrs") && strncmp(options, "-Xrs", size) == 0) {
            return true;
        }
        options += size + strspn(options + size, separators);
    }
    return false;
}

void scenario_flink_bind_shuffle_service(struct scenario_loader *loader,
                                         const struct scenario_option *row,
                                         const struct scenario_node *node)
{
    const char *text = word_bind(loader, row, node);
    if (text != NULL && !scenario_flink_is_builtin_shuffle(text)) {
        no_recovery(loader, node, "only the built-in shuffle service is known to support recovery");
        scenario_not_modelled(loader, node);
    }
}

// Flink uses the tier only for hybrid exchanges.
void scenario_flink_bind_remote_tier(struct scenario_loader *loader,
                                     const struct scenario_option *row,
                                     const struct scenario_node *node)
{
    const struct scenario_node *mode = scenario_config_node(
        scenario_node_find(loader->root, "config"), "execution.batch-shuffle-mode");
    if (word_bind(loader, row, node) != NULL && mode != NULL &&
        scenario_choice_index("ALL_EXCHANGES_HYBRID_FULL|ALL_EXCHANGES_HYBRID_SELECTIVE",
                              mode->text, true) >= 0) {
        no_recovery(loader, node, "no external shuffle tier is known to support recovery");
    }
}
