// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/bounds.h"

#include <inttypes.h>
#include <stdio.h>

#include "util/shown.h"

struct results_bound results_bound_untested(const struct scenario_expectation *expectation,
                                            const char *reason)
{
    struct results_bound bound = {.metric = scenario_metric_find(expectation->metric),
                                  .state = RESULTS_BOUND_UNTESTED};

    scenario_expectation_name(expectation, bound.name);
    (void)snprintf(bound.detail, sizeof(bound.detail), "%s", reason);
    return bound;
}

void results_bound_set_unmeasured(struct results_bound *bound)
{
    bound->has_value = false;
    bound->state = RESULTS_BOUND_UNTESTED;
    (void)snprintf(bound->detail, sizeof(bound->detail), SCENARIO_UNMEASURED_REASON);
}

void results_bound_describe(const struct results_bound *bound, struct results_text *text)
{
    results_shown(text, bound->name);
    if (bound->state == RESULTS_BOUND_UNTESTED) {
        results_text_format(text, ": not tested, because %s", bound->detail);
    } else {
        results_text_format(text, ": %s, with %s in %" PRIu32 " runs",
                            bound->state == RESULTS_BOUND_MET ? "met" : "missed", bound->detail,
                            bound->runs);
    }
}

void results_bound_json(const struct results_bound *bound, struct results_json *json)
{
    static const char *const states[] = {[RESULTS_BOUND_MET] = "met",
                                         [RESULTS_BOUND_MISSED] = "missed",
                                         [RESULTS_BOUND_UNTESTED] = "not-tested"};
    bool is_tested = bound->state != RESULTS_BOUND_UNTESTED;

    results_json_object(json);
    results_json_put_string(json, "metric", bound->metric->name);
    results_json_put_string(json, "bound", bound->name);
    results_json_put_string(json, "result", states[bound->state]);
    results_json_put_optional(json, "value", bound->has_value, bound->value);
    results_json_put_string(json, "value_text", is_tested ? bound->detail : NULL);
    results_json_put_optional(json, "runs", is_tested, bound->runs);
    results_json_put_string(json, "reason", is_tested ? NULL : bound->detail);
    results_json_end_object(json);
}

void results_bounds_json(const struct results_bound *bounds, uint32_t n, struct results_json *json)
{
    if (n == 0) {
        return;
    }
    results_json_put_array(json, "statistical_bounds");
    for (uint32_t i = 0; i < n; i++) {
        results_bound_json(&bounds[i], json);
    }
    results_json_end_array(json);
}

bool results_bounds_have(const struct results_bound *bounds, uint32_t n,
                         enum results_bound_state state)
{
    for (uint32_t i = 0; i < n; i++) {
        if (bounds[i].state == state) {
            return true;
        }
    }
    return false;
}
