// SPDX-License-Identifier: GPL-3.0-or-later
//
// Faults whose times, intervals or lengths are a list: `values` or `trace`.
#include <inttypes.h>
#include <string.h>

#include "loader/loader.h"

#define SORTED_INTERVALS_MIN 8u // fewer are often sorted by chance

// A failure type writes the faults that it keeps from their resolved values, and those have only
// the digest of a list.
void scenario_keep_fault_list(struct scenario_loader *loader, const struct scenario_node *node,
                              const struct sim_law *law)
{
    if (scenario_law_has_list(law, 1)) {
        loader->values[loader->n_values - 1].loadable = scenario_law_loadable(loader, node);
    }
}

bool scenario_fault_targets_each(const struct scenario_node *fault)
{
    const struct scenario_node *target = scenario_node_find(fault, "target");
    return target != NULL && target->kind == SCENARIO_NODE_SCALAR &&
           strcmp(target->text, "each") == 0;
}

bool scenario_check_fault_times(struct scenario_loader *loader, const struct scenario_node *fault,
                                const struct scenario_law *times)
{
    const struct scenario_node *node = scenario_node_find(fault, "at");
    const uint32_t workers = loader->draft.config.cluster.workers;
    if (!scenario_law_has_list(&times->law, 2)) {
        return false;
    }
    if (scenario_fault_targets_each(fault)) {
        if (scenario_law_has_list(&times->law, workers + 1)) {
            scenario_error(loader, node->place,
                           "with 'target: each', each TaskManager takes one time, but the list "
                           "has more than %" PRIu32 "; shorten it, or remove 'target'",
                           workers);
        }
        return false;
    }
    if (times->law.kind == SIM_LAW_MIXTURE) {
        scenario_law_refuse_list(loader, node, &times->law);
        return false;
    }
    if (times->decrease != NULL) {
        scenario_error(loader, *times->decrease,
                       "this time is earlier than the one before it; sort the times of 'at', use "
                       "'every' if they are intervals, or set history-start if they are a "
                       "history");
    }
    return true;
}

// Recorded intervals are hardly ever sorted, but recorded times usually are.
static bool looks_like_times(const struct sim_law *law)
{
    uint32_t n_different = 1;
    for (uint32_t i = 1; i < law->count; i++) {
        if (law->points[i].value < law->points[i - 1].value) {
            return false;
        }
        n_different += law->points[i].value > law->points[i - 1].value ? 1 : 0;
    }
    return n_different >= SORTED_INTERVALS_MIN;
}

void scenario_check_fault_intervals(struct scenario_loader *loader,
                                    const struct scenario_node *node, const struct sim_law *law)
{
    if (law->kind == SIM_LAW_TRACE && looks_like_times(law)) {
        scenario_warning(loader, node->place,
                         "'every' takes intervals, but these values only rise; if they are times "
                         "since the job's start, use 'at'");
    }
}
