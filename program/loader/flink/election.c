// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a scenario has high availability, and what happens to its job without it. The key `ha`
// can state the kind of election. Its other members are parameters, which select none.
#include <string.h>

#include "loader/flink/facts.h"

#define TYPE_KEY "high-availability.type"
#define KINDS "none|zookeeper|kubernetes"
#define NO_ELECTION "config-file: no high-availability"

// Returns the node that states the kind, or NULL.
static const struct scenario_node *find_stated(const struct scenario_node *root)
{
    const struct scenario_node *ha = scenario_node_find(root, "ha");

    if (ha == NULL || ha->kind != SCENARIO_NODE_MAP) {
        return ha;
    }
    const struct scenario_node *type = scenario_node_find(ha, "type");

    return type != NULL ? type : scenario_node_find(ha, "detect");
}

static void remove_kind(struct scenario_node *root)
{
    struct scenario_node *ha = scenario_node_find(root, "ha");

    if (ha != NULL && ha->kind == SCENARIO_NODE_MAP) {
        scenario_node_remove(ha, "type");
        scenario_node_remove(ha, "detect");
    }
    if (ha != NULL && ha->kind != SCENARIO_NODE_LIST && ha->first == NULL) {
        scenario_node_remove(root, "ha");
    }
}

bool scenario_drop_election(struct scenario_node *root)
{
    const struct scenario_node *stated = find_stated(root);

    if (stated == NULL || stated->is_set) {
        return false;
    }
    remove_kind(root);
    return true;
}

// Without high availability, YARN makes only one attempt unless it is told otherwise.
static bool is_restarted(const struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *attempts =
        scenario_config_node(config, "yarn.application-attempts");

    if (strncmp(loader->preset, "yarn", strlen("yarn")) == 0) {
        return attempts != NULL && strcmp(attempts->text, "1") != 0;
    }
    return config->cluster->restart.kind != CONFIG_RESTART_NEVER;
}

// Without an election nobody takes over. A session's job ends with its master. An application
// starts from the beginning if the platform restarts its master.
static void follow_no_election(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *type = scenario_config_node(config, TYPE_KEY);
    struct scenario_node *parameters = scenario_node_find(loader->root, "ha");
    const bool restarts =
        config->cluster->mode == CONFIG_MODE_APPLICATION && is_restarted(loader, config);

    loader->starts_over = restarts;
    if (parameters != NULL) {
        scenario_follow_member(loader, parameters, restarts ? "detect" : "type",
                               restarts ? "0 s" : "none", NO_ELECTION);
    } else {
        (void)scenario_follow(loader, "ha", restarts ? "{detect: 0 s}" : "none", NO_ELECTION,
                              restarts ? "the platform restarts an application's JobManager"
                                       : "Flink's default, NONE");
    }
    // An absent option has no line to quote.
    scenario_warning(loader, type != NULL ? type->place : scenario_file_place(config->place.file),
                     TYPE_KEY " is %s, so %s", type != NULL ? "NONE" : "not set",
                     restarts ? "the application restarts from the beginning after each JobManager "
                                "failure"
                              : "a JobManager failure ends the job");
}

// Returns the evidence for `kind`, which is an enum model_ha_kind or -1 for a custom service.
static struct scenario_evidence find_evidence(struct scenario_loader *loader,
                                              const struct scenario_node *option, int kind)
{
    const struct config *file = scenario_config_file(loader);

    if (option != NULL && kind >= 0) {
        const char *text = scenario_choice_text(loader, KINDS, kind);
        struct scenario_evidence shown = scenario_option_evidence(loader, option, text);

        shown.value = text;
        return shown;
    }
    if (option != NULL || !scenario_shows_all_options(file) ||
        scenario_flink_is_later(file, TYPE_KEY)) {
        return (struct scenario_evidence){0};
    }
    return (struct scenario_evidence){.value = "none",
                                      .clause = "the configuration does not set " TYPE_KEY,
                                      .place = {file->path, file->line},
                                      .rank = scenario_rank_of_files(loader)};
}

void scenario_merge_election(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *option = scenario_config_node(config, TYPE_KEY);
    const struct scenario_node *stated = find_stated(loader->root);
    const int kind = option == NULL                         ? MODEL_HA_NONE
                     : option->kind == SCENARIO_NODE_SCALAR ? scenario_flink_ha_type(option->text)
                                                            : -1;
    struct scenario_evidence shown = find_evidence(loader, option, kind);
    const bool is_fixed = stated != NULL && strcmp(stated->key, "detect") == 0;
    const int stated_kind = stated != NULL && stated->kind == SCENARIO_NODE_SCALAR
                                ? scenario_choice_index(KINDS, stated->text, false)
                                : -1;

    // A fixed detection time stands for any election. An invalid value is reported later.
    shown.agrees = is_fixed ? kind != MODEL_HA_NONE : stated_kind < 0 || stated_kind == kind;
    shown.key = is_fixed ? "ha.detect" : NULL;
    const bool is_replaced = scenario_merge_fact(loader, SCENARIO_FACT_HA, stated, &shown);
    const bool lacks_election =
        kind == MODEL_HA_NONE && scenario_config_file(loader) != NULL &&
        (stated == NULL || is_replaced || (stated_kind == MODEL_HA_NONE && !loader->is_merged));

    if (is_replaced || lacks_election) {
        remove_kind(loader->root);
    }
    if (lacks_election) {
        follow_no_election(loader, config);
    }
}
