// SPDX-License-Identifier: GPL-3.0-or-later
//
// Values of Flink's keys that more than their type decides: names that Flink takes for each other,
// and settings that switch recovery off without a word of it.
#include <inttypes.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "sim/law.h"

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

// Platforms have services of their own, so only a near miss of one of Flink's is wrong.
bool scenario_flink_read_ha_type(const char *text, int64_t *number)
{
    static const char *const names[] = {"NONE", "zookeeper", "kubernetes"};
    struct scenario_nearest nearest;
    scenario_nearest_init(&nearest, text);
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        scenario_nearest_offer(&nearest, names[i]);
    }
    *number = scenario_flink_ha_type(text);
    return *number >= 0 || nearest.best == NULL || nearest.distance > SCENARIO_SLIP_LETTERS_MAX;
}

bool scenario_flink_read_attempts(const char *text, int64_t *number)
{
    *number = INT32_MAX;
    return strcmp(text, "infinite") == 0 ||
           (scenario_units_integer(text, number) == SCENARIO_UNITS_OK && *number > 0 &&
            *number <= INT32_MAX);
}

bool scenario_flink_read_parallelism(const char *text, int64_t *number)
{
    return scenario_scalar_read(scenario_config_find("parallelism.default"), text, number) &&
           *number != 0;
}

// The model writes "indefinitely" as 0.
bool scenario_flink_read_yarn_interval(const char *text, int64_t *number)
{
    *number = 0;
    return strcmp(text, "-1") == 0 ||
           (scenario_units_flink_duration(text, number) == SCENARIO_UNITS_OK &&
            *number <= SIM_LAW_MAX);
}

// Reads the value of a row that has words or a reader. Returns false after an error.
static bool read_value(struct scenario_loader *loader, const struct scenario_option *row,
                       const struct scenario_node *node, const char *expected, int64_t *number)
{
    if (node->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(loader, node->place, "%s must be a single value, found %s", row->key,
                       scenario_node_kind_text(node));
        return false;
    }
    if (!scenario_flink_read(scenario_flink_keys_find(row->key), node->text, number)) {
        scenario_error(loader, node->place, "'%s' is not a valid %s; expected %s",
                       scenario_quote(loader, node->text), row->key, expected);
        return false;
    }
    return true;
}

static void record(struct scenario_loader *loader, const struct scenario_option *row,
                   const struct scenario_node *node, const char *canonical)
{
    scenario_record(loader, scenario_key_path(loader, "config", row->key), canonical, node);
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
    static const char *const texts[] = {"none", "fixed-delay", "failure-rate", "exponential-delay"};
    int64_t word = 0;
    if (read_value(loader, row, node, "one of none, fixed-delay, failure-rate, exponential-delay",
                   &word)) {
        // The row has three words for none, and two for each strategy.
        loader->draft.restart_kind = (int)(word - 1) / 2;
        record(loader, row, node, texts[loader->draft.restart_kind]);
    }
}

void scenario_flink_bind_attempts(struct scenario_loader *loader, const struct scenario_option *row,
                                  const struct scenario_node *node)
{
    int64_t value = 0;
    if (!read_value(loader, row, node, "an integer of at least 1, or infinite", &value)) {
        return;
    }
    // Flink writes infinite as the greatest integer; the model writes it as 0.
    bool infinite = value == INT32_MAX;
    loader->draft.exponential_attempts = infinite ? 0 : (uint32_t)value;
    record(loader, row, node,
           infinite ? "infinite" : scenario_print(&loader->memory, "%" PRId64, value));
}

void scenario_flink_bind_storage_dir(struct scenario_loader *loader,
                                     const struct scenario_option *row,
                                     const struct scenario_node *node)
{
    if (scenario_bind_row(loader, row, node, "config.high-availability.storageDir", NULL)) {
        loader->draft.storage_dir = node->text;
    }
}

// The node that decides the default parallelism, or NULL. SQL's own option comes first.
static const struct scenario_node *parallelism_node(const struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *sql = scenario_node_find(config, SCENARIO_SQL_PARALLELISM_KEY);
    int64_t value = 0;
    return sql != NULL && sql->kind == SCENARIO_NODE_SCALAR &&
                   scenario_flink_read_parallelism(sql->text, &value) && value > 0
               ? sql
               : scenario_node_find(config, "parallelism.default");
}

void scenario_flink_bind_default_parallelism(struct scenario_loader *loader,
                                             const struct scenario_option *row,
                                             const struct scenario_node *node)
{
    int64_t value = 0;
    const char *canonical = "";
    if (!scenario_bind_scalar(loader, row, node, &value, &canonical) ||
        !read_value(loader, row, node, "at least 1, or -1", &value)) {
        return;
    }
    scenario_record(loader, scenario_key_path(loader, "config", row->key), canonical, node);
    if (node != parallelism_node(loader)) {
        return;
    }
    // Flink decides the parallelism of a vertex that has none, whatever the switch says.
    if (value < 0) {
        loader->draft.config.auto_parallelism.enabled = true;
    }
    loader->draft.config.default_parallelism = value > 0 ? (uint32_t)value : 0;
}

// The bound where max-parallelism is not set (AdaptiveBatchSchedulerFactory); 0: its own default.
static uint32_t implied_bound(struct scenario_loader *loader)
{
    const struct scenario_node *given = parallelism_node(loader);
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
    int64_t value = 0;
    const char *canonical = "";
    if (!scenario_bind_scalar(loader, row, node, &value, &canonical)) {
        return;
    }
    record(loader, row, node, canonical);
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
    int64_t value = 0;
    char text[SCENARIO_UNITS_TEXT];
    if (read_value(loader, row, node, "a number of milliseconds, or -1", &value)) {
        scenario_units_duration_text(value, text);
        record(loader, row, node,
               strcmp(node->text, "-1") == 0 ? "-1" : scenario_copy_text(&loader->memory, text));
        loader->draft.config.master.attempts_interval_ns = value;
    }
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
    int64_t scheduler = 0;
    if (!read_value(loader, row, node, row->choices, &scheduler)) {
        return;
    }
    record(loader, row, node, node->text);
    if (scheduler < 2) {
        loader->has_default_scheduler = true;
        no_recovery(loader, node, "the Default scheduler logs no events; remove this option");
    }
}

// Speculative execution makes ONLY_FINISHED_PRODUCERS the default constraint of a hybrid shuffle
// (AdaptiveBatchSchedulerFactory).
static bool speculates(const struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = scenario_node_find(config, SCENARIO_SPECULATION_KEY);
    if (node == NULL) {
        node = scenario_node_find(config, scenario_flink_keys_find(SCENARIO_SPECULATION_KEY)->old);
    }
    return node != NULL && node->kind == SCENARIO_NODE_SCALAR &&
           scenario_choice_index("true", node->text, true) == 0;
}

void scenario_flink_bind_shuffle_mode(struct scenario_loader *loader,
                                      const struct scenario_option *row,
                                      const struct scenario_node *node)
{
    int64_t mode = 0;
    if (!read_value(loader, row, node,
                    "ALL_EXCHANGES_ followed by BLOCKING, PIPELINED, HYBRID_FULL or "
                    "HYBRID_SELECTIVE",
                    &mode)) {
        return;
    }
    record(loader, row, node, node->text);
    if (mode == 1) {
        no_recovery(loader, node, "pipelined exchanges leave no partitions");
    } else if (mode > 1 && loader->flink >= FLINK_2_0) {
        no_recovery(loader, node, "Flink 2.x records no events with hybrid shuffle");
    } else if (mode > 1) {
        loader->draft.config.hybrid_hangs = loader->flink == FLINK_1_20 && !speculates(loader);
        scenario_not_modelled(loader, node);
    }
}

// Bound after execution.batch-shuffle-mode.
void scenario_flink_bind_hybrid_constraint(struct scenario_loader *loader,
                                           const struct scenario_option *row,
                                           const struct scenario_node *node)
{
    const char *text = word_bind(loader, row, node);
    int64_t choice = 0;
    if (text != NULL && !scenario_flink_read(scenario_flink_keys_find(row->key), text, &choice)) {
        scenario_error(loader, node->place, "Flink rejects '%s'; expected %s",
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

// Celeborn can be told to use Flink's own shuffle for every job.
static bool always_falls_back(const struct scenario_loader *loader)
{
    static const char key[] = "celeborn.client.flink.shuffle.fallback.policy";
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = scenario_node_find(config, key);
    const struct config_setting *setting =
        config->cluster != NULL ? config_find(config->cluster, CONFIG_MASTER, key) : NULL;
    const char *policy = node != NULL && node->kind == SCENARIO_NODE_SCALAR ? node->text
                         : setting != NULL                                  ? setting->value
                                                                            : "";
    return scenario_choice_index("ALWAYS", policy, true) == 0;
}

void scenario_flink_bind_shuffle_service(struct scenario_loader *loader,
                                         const struct scenario_option *row,
                                         const struct scenario_node *node)
{
    const char *text = word_bind(loader, row, node);
    if (text == NULL || scenario_flink_is_builtin_shuffle(text)) {
        return;
    }
    no_recovery(loader, node, "only the built-in shuffle service is known to support recovery");
    // Another class may well store its partitions on the TaskManagers.
    if (strstr(text, "RemoteShuffleServiceFactory") == NULL) {
        scenario_not_modelled(loader, node);
    } else if (always_falls_back(loader)) {
        scenario_buffer_print(&loader->memory, &loader->canonical, "shuffle = local\n");
    } else {
        loader->draft.config.has_remote_shuffle = true;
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
        loader->draft.config.has_remote_shuffle = loader->draft.config.has_shuffle_tier = true;
        if (loader->draft.config.profile == RECOUP_PROFILE_HARDENED) {
            no_recovery(loader, node, "no external shuffle tier supports recovery");
        }
    }
}

void scenario_flink_bind_remote_threads(struct scenario_loader *loader,
                                        const struct scenario_option *row,
                                        const struct scenario_node *node)
{
    int64_t threads = 0;
    if (node->kind != SCENARIO_NODE_SCALAR ||
        !scenario_flink_read(scenario_flink_keys_find(row->key), node->text, &threads)) {
        scenario_error(loader, node->place,
                       "Flink rejects this %s; write a number of "
                       "threads, such as 1",
                       row->key);
        return;
    }
    loader->draft.config.master.has_one_remote_thread = threads == 1;
    scenario_record(loader, "config." SCENARIO_REMOTE_THREADS_MAX_KEY,
                    scenario_print(&loader->memory, "%lld", (long long)threads), node);
}
