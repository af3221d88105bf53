// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenarios/loader/crash.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool targets_master(const struct model_fault *fault)
{
    return fault->process == MODEL_PROCESS_MASTER && fault->kind != MODEL_FAULT_STORE_ERROR &&
           fault->kind != MODEL_FAULT_RESTART;
}

// Appends the resolved values directly below `prefix` as members of a map. Returns their number.
static uint32_t append_members(const struct scenario *scenario, const char *prefix,
                               struct results_text *text)
{
    size_t length = strlen(prefix);
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strncmp(value->path, prefix, length) == 0 &&
            strchr(value->path + length, '.') == NULL) {
            results_text_format(text, "%s%s: %s", n++ > 0 ? ", " : "", value->path + length,
                                value->value);
        }
    }
    return n;
}

static void append_fault(const struct scenario *scenario, uint32_t index, struct results_text *text)
{
    const struct model_fault *fault = &scenario->config.faults[index];
    char prefix[MODEL_NAME_MAX + 16];
    results_text_add(text, ", {");
    (void)snprintf(prefix, sizeof(prefix), "faults.%s.", fault->name);
    if (append_members(scenario, prefix, text) == 0) { // the paths of an unnamed fault
        (void)snprintf(prefix, sizeof(prefix), "faults.%" PRIu32 ".", index);
        (void)append_members(scenario, prefix, text);
    }
    if (fault->trigger == MODEL_TRIGGER_WHEN) {
        size_t length = strlen(prefix);
        (void)snprintf(prefix + length, sizeof(prefix) - length, "when.");
        results_text_add(text, ", when: {");
        (void)append_members(scenario, prefix, text);
        results_text_char(text, '}');
    }
    results_text_char(text, '}');
}

void scenario_crash_faults(const struct scenario *scenario, struct results_text *faults)
{
    results_text_add(faults, "[{at: {uniform: {from: 0%, to: 100%}}, kill: master}");
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        if (!targets_master(&scenario->config.faults[i])) {
            append_fault(scenario, i, faults);
        }
    }
    results_text_char(faults, ']');
}
