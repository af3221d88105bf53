// SPDX-License-Identifier: GPL-3.0-or-later
//
// Options that a cluster ignores, because they belong to a feature that it does not use.
#include <stdio.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "util/names.h"
#include "util/stored.h"

#define KUBERNETES "high-availability.kubernetes."
#define ZOOKEEPER "high-availability.zookeeper."
#define RESTART "restart-strategy."

// The options of each strategy for the number of restarts and for the time before one.
static const struct {
    const char *name, *attempts, *delay;
} strategies[] = {{"fixed-delay", "attempts", "delay"},
                  {"failure-rate", "max-failures-per-interval", "delay"},
                  {"exponential-delay", "attempts-before-reset-backoff", "initial-backoff"}};

#define STRATEGIES (sizeof(strategies) / sizeof(strategies[0]))

static bool find_unused_ha(const char *canonical, const char *key, struct scenario_unused *out)
{
    bool is_kubernetes = util_starts_with(key, KUBERNETES);
    if (!is_kubernetes && !util_starts_with(key, ZOOKEEPER)) {
        return false;
    }
    bool has_none = stored_is(canonical, "ha", "none");
    (void)snprintf(out->user, sizeof(out->user), "%s",
                   has_none        ? "A cluster without HA"
                   : is_kubernetes ? "ZooKeeper"
                                   : "Kubernetes HA");
    (void)snprintf(out->instead, sizeof(out->instead), "%s",
                   has_none        ? "high-availability.type"
                   : is_kubernetes ? "session-timeout"
                                   : "lease-duration");
    out->name = strrchr(key, '.') + 1;
    return has_none || stored_is(canonical, "ha", is_kubernetes ? "zookeeper" : "kubernetes");
}

static bool find_unused_restart(const char *canonical, const char *key, struct scenario_unused *out)
{
    size_t own = STRATEGIES;
    size_t used = STRATEGIES;
    for (size_t i = 0; util_starts_with(key, RESTART) && i < STRATEGIES; i++) {
        own = util_starts_with(key + strlen(RESTART), strategies[i].name) ? i : own;
        used = stored_is(canonical, "config." RESTART "type", strategies[i].name) ? i : used;
    }
    if (own == STRATEGIES || own == used) {
        return false;
    }
    out->name = key + strlen(RESTART);
    if (used == STRATEGIES) {
        (void)snprintf(out->user, sizeof(out->user), "A job without restarts");
        (void)snprintf(out->instead, sizeof(out->instead), RESTART "type");
        return true;
    }
    bool is_count = strcmp(strrchr(key, '.') + 1, strategies[own].attempts) == 0;
    (void)snprintf(out->user, sizeof(out->user), "The strategy %s", strategies[used].name);
    (void)snprintf(out->instead, sizeof(out->instead), RESTART "%s.%s", strategies[used].name,
                   is_count ? strategies[used].attempts : strategies[used].delay);
    return true;
}

static bool find_unused_speculation(const char *canonical, const char *key,
                                    struct scenario_unused *out)
{
    if (strcmp(key, SCENARIO_SPECULATION_KEY) == 0 || !scenario_flink_is_of_speculation(key)) {
        return false;
    }
    (void)snprintf(out->user, sizeof(out->user), "A job without speculation");
    (void)snprintf(out->instead, sizeof(out->instead), SCENARIO_SPECULATION_KEY);
    out->name = strrchr(key, '.') + 1;
    return !stored_is(canonical, "config." SCENARIO_SPECULATION_KEY, "true");
}

bool scenario_flink_find_unused(const char *canonical, const char *key, struct scenario_unused *out)
{
    return find_unused_ha(canonical, key, out) || find_unused_restart(canonical, key, out) ||
           find_unused_speculation(canonical, key, out);
}

// A configuration file often serves several clusters, so only overrides get the warning.
void scenario_warn_of_unused_options(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    for (const struct scenario_node *node = config != NULL ? config->first : NULL; node != NULL;
         node = node->next) {
        struct scenario_unused unused;
        if (node->origin == SCENARIO_OVERRIDE &&
            scenario_flink_find_unused(loader->canonical.text, node->key, &unused)) {
            scenario_warning(loader, node->key_place, "%s does not use %s; change %s instead",
                             unused.user, scenario_quote(loader, unused.name), unused.instead);
        }
    }
}
