// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink version and the platform of a configuration file select the profile and the preset.
#include <stdlib.h>
#include <string.h>

#include "scenarios/loader/loader.h"

const char *scenario_flink_profile(const char *version)
{
    static const char *const profiles[FLINK_VERSIONS] = {[FLINK_1_20] = "flink-1.20",
                                                         [FLINK_2_0] = "flink-2.0",
                                                         [FLINK_2_1] = "flink-2.1",
                                                         [FLINK_2_2] = "flink-2.2",
                                                         [FLINK_2_3] = "flink-2.3"};
    enum scenario_flink_version known = scenario_flink_version_read(version);
    bool is_later = known == FLINK_OLDER && strtol(version, NULL, 10) >= 2;
    return profiles[is_later ? FLINK_VERSIONS - 1 : known];
}

static void select_value(struct scenario_loader *loader, const char *key, const char *text)
{
    const struct scenario_node *old = scenario_node_find(loader->root, key);
    if (old != NULL && strcmp(old->text, text) == 0) {
        return;
    }
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = "config-file";
    struct scenario_node *node = scenario_node_default(loader, text, SCENARIO_CONFIG, note);
    node->key = key;
    scenario_node_put(loader->root, node);
}

// --set wins over the file, and the file over the scenario. The scenario's `hardened` is no version
// of Flink, so only --config replaces it.
static void follow_version(struct scenario_loader *loader, const struct config *cluster)
{
    const struct scenario_node *given = scenario_node_find(loader->root, "profile");
    const char *profile = scenario_flink_profile(cluster->version);
    if (given == NULL) {
        loader->lacked_profile = true;
        select_value(loader, "profile", profile != NULL ? profile : "flink-1.20");
        return;
    }
    if (profile == NULL || given->kind != SCENARIO_NODE_SCALAR ||
        scenario_choice_index(SCENARIO_PROFILES, given->text, false) < 0 ||
        strcmp(given->text, profile) == 0) {
        return;
    }
    bool is_flink = strcmp(given->text, "hardened") != 0;
    bool is_replaced = !loader->has_set_profile && (is_flink || loader->has_set_config);
    if (is_flink && (loader->has_set_profile || !loader->has_set_config)) {
        scenario_warning(loader, given->place,
                         "the configuration is for Flink %.10s, but the profile is %s; %s is "
                         "simulated",
                         cluster->version, given->text, is_replaced ? profile : given->text);
    }
    if (is_replaced) {
        select_value(loader, "profile", profile);
    }
}

void scenario_follow_platform(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct config *cluster = config != NULL ? config->cluster : NULL;
    if (cluster == NULL) {
        return;
    }
    follow_version(loader, cluster);
    if (scenario_flink_recovers_nothing(cluster->version)) {
        struct scenario_node *enabled =
            scenario_node_find(config, "execution.batch.job-recovery.enabled");
        if (enabled != NULL && enabled->kind == SCENARIO_NODE_SCALAR) {
            enabled->text = "false";
        }
        scenario_warning(loader, scenario_file_place(config->place.file),
                         "Flink %.10s has no batch job recovery; it needs 1.20 or later",
                         cluster->version);
    }
    const struct scenario_node *preset = scenario_node_find(loader->root, "preset");
    if (config_is_for_yarn(cluster) && !loader->has_set_preset &&
        (preset == NULL || (loader->has_set_config && preset->kind == SCENARIO_NODE_SCALAR))) {
        select_value(loader, "preset", "yarn-zookeeper");
    }
    // The readers warn about the other kinds of incomplete files.
    if (cluster->is_fragment && cluster->unread == NULL && cluster->session == NULL &&
        (cluster->n_blocks == 0 || cluster->blocks[0].style != CONFIG_STYLE_PATCH)) {
        scenario_warning(loader, scenario_file_place(config->place.file),
                         "Recoup cannot see %s, so this configuration is incomplete",
                         config_missing(cluster));
    }
}
