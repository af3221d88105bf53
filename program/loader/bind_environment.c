// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leader election and storage: given, or from Flink's configuration, or from the preset.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/storage_profiles.h"
#include "sim/time_units.h"

// --- ha ------------------------------------------------------------------------------------------

#define HA_KINDS "none|zookeeper|kubernetes"

static const struct scenario_option ha_row = {
    .section = SCENARIO_SECTION_ROOT, .key = "ha", .type = SCENARIO_CHOICE, .choices = HA_KINDS};

static struct scenario_node *config_origin_node(struct scenario_loader *loader, const char *text,
                                                const char *detail)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = detail;
    return scenario_node_default(loader, text, SCENARIO_CONFIG, note);
}

// What decides the kind when the file says nothing about it.
static const struct scenario_node *ha_default(struct scenario_loader *loader)
{
    if (loader->draft.ha_type >= 0) {
        return config_origin_node(loader,
                                  scenario_choice_text(loader, HA_KINDS, loader->draft.ha_type),
                                  "high-availability.type");
    }
    return scenario_preset_node(loader, "ha");
}

static void bind_ha_kind(struct scenario_loader *loader, const struct scenario_node *node)
{
    int64_t kind = 0;
    const char *canonical = "";
    if (scenario_bind_scalar(loader, &ha_row, node, &kind, &canonical)) {
        loader->draft.config.ha.kind = (enum model_ha_kind)kind;
        scenario_record(loader, "ha", canonical, node);
    }
}

static void bind_ha_detect(struct scenario_loader *loader, const struct scenario_node *detect,
                           const struct scenario_node *map)
{
    struct scenario_law law;
    const struct scenario_node *type = scenario_node_find(map, "type");
    if (type != NULL) {
        scenario_error(loader, type->key_place, "ha takes either 'detect' or 'type', not both");
        return;
    }
    if (scenario_law_parse(loader, detect, SCENARIO_LAW_NS, &law)) {
        loader->draft.config.ha.kind = MODEL_HA_FIXED;
        loader->draft.config.ha.detect = law.law;
        scenario_record(loader, "ha.detect", law.text, detect);
    }
}

// A parameter never selects an election. It waits for a fix that adds one, and an override that
// selects another leaves it without effect.
static void report_unused(struct scenario_loader *loader, const struct scenario_node *map,
                          const struct scenario_node *parameter, const char *kind)
{
    const struct scenario_node *type = scenario_node_find(map, "type");
    const struct scenario_node *option =
        scenario_config_node(scenario_node_find(loader->root, "config"), "high-availability.type");
    const bool is_overridden = (type != NULL && type->is_set) ||
                               (option != NULL && option->is_set) ||
                               (loader->has_set_config && !parameter->is_set);
    if (loader->draft.config.ha.kind == MODEL_HA_NONE || loader->starts_over || is_overridden ||
        loader->is_merged) {
        scenario_warning(loader, parameter->key_place,
                         "'%s' has no effect unless high-availability.type is %s", parameter->key,
                         kind);
    } else {
        scenario_error(loader, parameter->key_place, "'%s' requires 'type: %s'", parameter->key,
                       kind);
    }
}

static void bind_old_address(struct scenario_loader *loader, const struct scenario_node *map)
{
    const struct scenario_node *node = scenario_node_find(map, "old-address");
    int64_t choice = 0;
    const char *canonical = "";
    if (node == NULL ||
        !scenario_bind_scalar(loader, scenario_options_find(SCENARIO_SECTION_HA, "old-address"),
                              node, &choice, &canonical)) {
        return;
    }
    loader->scenario->has_election_parameters = true;
    if (loader->draft.config.ha.kind != MODEL_HA_KUBERNETES) {
        report_unused(loader, map, node, "kubernetes");
        return;
    }
    loader->draft.config.ha.old_address = (enum model_old_address)choice;
    scenario_record(loader, "ha.old-address", canonical, node);
}

static void bind_server(struct scenario_loader *loader, const struct scenario_node *map)
{
    static const char *const keys[] = {"session-granted-max", "container-check-interval"};
    const bool is_used = loader->draft.config.ha.kind == MODEL_HA_ZOOKEEPER;
    bool is_given = false;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        const struct scenario_node *given = scenario_node_find(map, keys[i]);
        if (given != NULL && !is_used) {
            report_unused(loader, map, given, "zookeeper");
        }
        is_given = is_given || given != NULL;
    }
    loader->scenario->has_election_parameters |= is_given;
    if (is_used || is_given) {
        scenario_bind_section(loader, SCENARIO_SECTION_HA, map, "ha", &loader->draft);
    }
}

static void bind_ha(struct scenario_loader *loader)
{
    const struct scenario_node *node = scenario_node_find(loader->root, "ha");
    const struct scenario_node *map = node != NULL && node->kind == SCENARIO_NODE_MAP ? node : NULL;
    if (node != NULL && node->kind == SCENARIO_NODE_LIST) {
        scenario_error(loader, node->place,
                       "ha must be kubernetes, zookeeper, none, or a map, found a list");
        return;
    }
    if (map != NULL && !scenario_bind_keys(loader, SCENARIO_SECTION_HA, map, "ha")) {
        return;
    }
    const struct scenario_node *detect = scenario_node_find(map, "detect");
    const struct scenario_node *type = map != NULL ? scenario_node_find(map, "type") : node;
    if (detect != NULL) {
        bind_ha_detect(loader, detect, map);
    } else {
        bind_ha_kind(loader, type != NULL ? type : ha_default(loader));
    }
    bind_old_address(loader, map);
    bind_server(loader, map);
}

// --- storage -------------------------------------------------------------------------------------

static const struct scenario_option *storage_row(const char *key)
{
    return scenario_options_find(SCENARIO_SECTION_STORAGE, key);
}

static const struct scenario_node *storage_dir_node(const struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = scenario_node_find(config, "high-availability.storageDir");
    return node != NULL ? node
                        : scenario_node_find(config, "high-availability.zookeeper.storageDir");
}

// What decides the profile when the file says nothing about it; NULL after an error.
static const struct scenario_node *profile_default(struct scenario_loader *loader)
{
    if (loader->draft.storage_dir == NULL) {
        return scenario_preset_node(loader, "storage");
    }
    const struct scenario_storage_scheme *scheme =
        scenario_storage_scheme_of(loader->draft.storage_dir);
    // An assumed profile comes with further values, so it applies only if `storage` is absent.
    if (scheme == NULL || scheme->source != NULL) {
        const struct scenario_node *node = storage_dir_node(loader);
        scenario_error(loader, node != NULL ? node->place : scenario_no_place(),
                       "no storage profile is known for the scheme of '%s'; write 'storage: ...'",
                       scenario_quote(loader, loader->draft.storage_dir));
        return NULL;
    }
    return config_origin_node(loader, scheme->written, "high-availability.storageDir");
}

static bool bind_profile(struct scenario_loader *loader, const struct scenario_node *given,
                         int64_t *kind)
{
    const struct scenario_node *node = given != NULL ? given : profile_default(loader);
    const char *canonical = "";
    // "profile" alone would suggest the scenario's own, and `storage: s3` has no such key.
    struct scenario_option row = *storage_row("profile");
    bool is_nested = given != NULL && given != scenario_node_find(loader->root, "storage");
    row.key = is_nested ? "storage.profile" : "storage";
    if (node == NULL || !scenario_bind_scalar(loader, &row, node, kind, &canonical)) {
        *kind = 0;
        return false;
    }
    scenario_record(loader, "storage.profile", canonical, node);
    return true;
}

static const struct scenario_node *profile_note(struct scenario_loader *loader,
                                                const struct scenario_storage_profile *profile,
                                                const char *source, const char *text, bool assumed)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = scenario_print(&loader->memory, "storage %s", profile->name);
    note->source = source;
    note->assumed = assumed && profile->storage.kind != MODEL_STORAGE_IDEAL;
    struct scenario_node *node =
        scenario_node_new(loader, SCENARIO_NODE_SCALAR, SCENARIO_DEFAULT, scenario_no_place());
    node->text = text;
    node->note = note;
    return node;
}

static const char *operation_name(struct scenario_loader *loader, uint32_t op)
{
    return scenario_choice_text(loader, "mkdir|list|create|append|flush|sync|close|read|remove",
                                op);
}

static void bind_latency(struct scenario_loader *loader,
                         const struct scenario_storage_profile *profile,
                         const struct scenario_node *map, uint32_t op)
{
    const char *name = operation_name(loader, op);
    const char *path = scenario_key_path(loader, "storage", name);
    struct sim_law *latency = &loader->draft.config.storage.latency[op];
    const struct scenario_node *node = scenario_node_find(map, name);
    struct scenario_law law;
    if (node == NULL) {
        const char *text = scenario_law_text(loader, latency, SCENARIO_LAW_NS);
        scenario_record(loader, path, text,
                        profile_note(loader, profile, profile->source[op], text, true));
    } else if (scenario_law_parse(loader, node, SCENARIO_LAW_NS, &law)) {
        *latency = law.law;
        scenario_record(loader, path, law.text, node);
    }
}

static void bind_price(struct scenario_loader *loader,
                       const struct scenario_storage_profile *profile,
                       const struct scenario_node *prices, uint32_t op)
{
    const char *name = operation_name(loader, op);
    const char *path = scenario_key_path(loader, "storage.price", name);
    uint64_t *price = &loader->draft.config.storage.price_nanousd[op];
    const struct scenario_node *node = scenario_node_find(prices, name);
    int64_t value = 0;
    const char *canonical = "";
    loader->draft.config.storage.is_list_price[op] = node == NULL;
    if (node == NULL) {
        const char *text = scenario_print(&loader->memory, "%" PRIu64 " nano-usd", *price);
        scenario_record(loader, path, text,
                        profile_note(loader, profile, profile->price_source, text, *price != 0));
    } else if (scenario_bind_scalar(loader, scenario_options_find(SCENARIO_SECTION_PRICE, name),
                                    node, &value, &canonical)) {
        // Equal values must give equal results, because they identify a run.
        loader->draft.config.storage.is_list_price[op] = *price == (uint64_t)value;
        *price = (uint64_t)value;
        scenario_record(loader, path, canonical, node);
    }
}

static void bind_durable_at(struct scenario_loader *loader,
                            const struct scenario_storage_profile *profile,
                            const struct scenario_node *map)
{
    const struct scenario_node *node = scenario_node_find(map, "durable-at");
    const struct scenario_option *row = storage_row("durable-at");
    int64_t value = model_durable_at_index(profile->storage.durable_at);
    const char *canonical = scenario_choice_text(loader, row->choices, value);
    if (node == NULL) {
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        note->detail = scenario_print(&loader->memory, "storage %s", profile->name);
        note->source = "definition of the storage type";
        scenario_record(loader, "storage.durable-at", canonical,
                        scenario_node_default(loader, canonical, SCENARIO_DEFAULT, note));
    } else if (scenario_bind_scalar(loader, row, node, &value, &canonical)) {
        loader->draft.config.storage.durable_at = model_durable_at(value);
        scenario_record(loader, "storage.durable-at", canonical, node);
    }
}

static void bind_bandwidth(struct scenario_loader *loader,
                           const struct scenario_storage_profile *profile,
                           const struct scenario_node *map)
{
    const struct scenario_node *node = scenario_node_find(map, "bandwidth");
    int64_t value = 0;
    const char *canonical = "";
    if (node != NULL &&
        scenario_bind_scalar(loader, storage_row("bandwidth"), node, &value, &canonical)) {
        loader->draft.config.storage.bandwidth = (uint64_t)value;
        scenario_record(loader, "storage.bandwidth", canonical, node);
    } else if (node == NULL) {
        char text[SCENARIO_UNITS_TEXT];
        scenario_units_size_text((int64_t)profile->storage.bandwidth, text);
        canonical = profile->storage.bandwidth == 0 ? "unlimited"
                                                    : scenario_print(&loader->memory, "%s/s", text);
        scenario_record(loader, "storage.bandwidth", canonical,
                        profile_note(loader, profile, profile->bandwidth_source, canonical, true));
    }
}

// These keys have no default, so a scenario without them does not record them.
static const struct scenario_node *bind_optional(struct scenario_loader *loader,
                                                 const struct scenario_node *map, const char *key)
{
    const struct scenario_node *node = scenario_node_find(map, key);
    if (node != NULL) {
        (void)scenario_bind_row(loader, storage_row(key), node,
                                scenario_key_path(loader, "storage", key), &loader->draft);
    }
    return node;
}

static void bind_client(struct scenario_loader *loader, const struct scenario_node *map)
{
    static const char *const block_keys[] = {"block-size", "replication"};
    struct model_storage *storage = &loader->draft.config.storage;
    struct model_storage_client *client = &storage->client;
    const char *uri = loader->draft.storage_dir;
    const struct scenario_storage_scheme *scheme =
        uri != NULL ? scenario_storage_scheme_of(uri) : NULL;
    if (scheme != NULL && scheme->client != NULL && scheme->kind == storage->kind) {
        *client = *scheme->client;
    }
    bool has_blocks = client->block_bytes > 0;
    for (size_t i = 0; i < sizeof(block_keys) / sizeof(block_keys[0]); i++) {
        const struct scenario_node *node = bind_optional(loader, map, block_keys[i]);
        if (node != NULL && !has_blocks) {
            scenario_error(loader, node->key_place, "only HDFS has blocks; remove '%s'", node->key);
        }
    }
    if (bind_optional(loader, map, "client-timeout") != NULL) {
        client->etimedout_retry_ns = client->stall_timeout_ns;
        client->eio_retry_ns = client->eio_retry_ns > 0 ? client->stall_timeout_ns : 0;
    }
    (void)bind_optional(loader, map, "capacity");
}

static void bind_storage(struct scenario_loader *loader)
{
    const struct scenario_node *node = scenario_node_find(loader->root, "storage");
    const struct scenario_node *map = node != NULL && node->kind == SCENARIO_NODE_MAP ? node : NULL;
    int64_t kind = 0;
    if (map != NULL) {
        (void)scenario_bind_keys(loader, SCENARIO_SECTION_STORAGE, map, "storage");
    }
    // After an error the rest is still checked, against the first profile.
    (void)bind_profile(loader, map != NULL ? scenario_node_find(map, "profile") : node, &kind);
    const struct scenario_storage_profile *profile =
        scenario_storage_profile((enum model_storage_kind)kind);
    loader->draft.config.storage = profile->storage;
    bind_durable_at(loader, profile, map);
    bind_bandwidth(loader, profile, map);
    bind_client(loader, map);
    const struct scenario_node *prices = scenario_node_find(map, "price");
    if (prices != NULL &&
        !scenario_bind_keys(loader, SCENARIO_SECTION_PRICE, prices, "storage.price")) {
        return;
    }
    for (uint32_t op = 0; op < MODEL_STORAGE_OPS; op++) {
        bind_latency(loader, profile, map, op);
    }
    for (uint32_t op = 0; op < MODEL_STORAGE_OPS; op++) {
        bind_price(loader, profile, prices, op);
    }
}

// Linux doubles the retransmission timeout from 200 ms up to 120 s, which takes nine steps.
static void derive_connection_timeouts(struct model_config *config)
{
    const int64_t first_ns = 200 * NS_PER_MS;
    const int64_t longest_ns = 120 * NS_PER_S;
    uint32_t retries = config->cluster.tcp_retries;
    uint32_t doublings = retries < 9 ? retries : 9;
    config->timeouts.tcp_timeout_ns =
        ((INT64_C(2) << doublings) - 1) * first_ns + (retries - doublings) * longest_ns;
    // Without a connect timeout, Linux gives up after about as long as Flink's default.
    config->timeouts.connect_timeout_ns = config->timeouts.connect_timeout_s > 0
                                              ? config->timeouts.connect_timeout_s * NS_PER_S
                                              : longest_ns;
}

void scenario_bind_environment(struct scenario_loader *loader)
{
    struct model_config *config = &loader->draft.config;
    bind_ha(loader);
    bind_storage(loader);
    derive_connection_timeouts(config);
    config->timeouts.store_stop_ns = 10 * NS_PER_S; // Flink has no option for it
    config->timeouts.shutdown_ns = 5 * NS_PER_S;    // likewise
    config->timeouts.slot_idle_ns = 50 * NS_PER_S;  // the default of slot.idle.timeout
    config->timeouts.slot_request_ns = 5 * NS_PER_MIN; // that of slot.request.timeout
    // Where messages take no time, masters do not either: such a world is computed by hand.
    config->cluster.answers_by_load =
        !config->cluster.reconnect_given && sim_law_max(&config->network_latency) > 0;
}
