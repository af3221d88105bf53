// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/metrics.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/vocabulary.h"
#include "sim/assert.h"

uint32_t scenario_metric_count(void)
{
    return MODEL_METRIC_LAST_CAUSE + 1;
}

const struct model_metric *scenario_metric_at(uint32_t index)
{
    SIM_ASSERT(index < scenario_metric_count());
    return model_metric(index);
}

const struct model_metric *scenario_metric_find(const char *name)
{
    name = scenario_full_name(SCENARIO_NAMES_METRIC, name);
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        const struct model_metric *metric = model_metric(i);
        if (scenario_name_matches(name, metric->name) ||
            (metric->column != NULL && scenario_name_matches(name, metric->column))) {
            return metric;
        }
    }
    return NULL;
}

const char *scenario_metric_unknown(struct scenario_nearest *nearest, const char *shown,
                                    char message[SCENARIO_METRIC_MESSAGE_SIZE])
{
    const struct scenario_short_name *row;
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        scenario_nearest_offer(nearest, model_metric(i)->name);
    }
    for (uint32_t i = 0; (row = scenario_short_name_at(i)) != NULL; i++) {
        if (row->kind == SCENARIO_NAMES_METRIC) {
            scenario_nearest_offer(nearest, row->name);
        }
    }
    // Screens count the recovered subtasks, but the metric counts the others.
    if (scenario_name_matches(nearest->written, "recovered") ||
        scenario_name_matches(nearest->written, "subtasks-recovered")) {
        nearest->best = "subtasks-lost";
    }
    (void)snprintf(message, SCENARIO_METRIC_MESSAGE_SIZE,
                   nearest->best != NULL ? "unknown metric '%.100s'; did you mean '%s'?"
                                         : "unknown metric '%.100s'; see `%s`",
                   shown, nearest->best != NULL ? nearest->best : "recoup list metrics");
    return message;
}

const char *scenario_metric_whole(const struct model_metric *metric)
{
    if (metric->quantity == MODEL_QUANTITY_SLOT_TIME) {
        return "busy";
    }
    bool is_delay =
        metric->id == MODEL_METRIC_job_delay_ns || metric->id == MODEL_METRIC_effective_delay_ns;
    return is_delay ? "faultless-makespan" : NULL;
}

int scenario_metric_value(const struct model_result *result, int64_t faultless_ns,
                          const char *metric, int64_t *value)
{
    const struct model_metric *found = scenario_metric_find(metric);
    if (found == NULL) {
        return -1;
    }
    return model_metric_value(found->id, result, faultless_ns, value) ? 0 : 1;
}

bool scenario_metric_is_measured(const struct model_result *result, const char *metric)
{
    const struct model_metric *found = scenario_metric_find(metric);
    int64_t value = 0;
    return found->known != MODEL_KNOWN_HEAP_MODEL ||
           model_metric_value(found->id, result, -1, &value);
}

bool scenario_statistic_parse(const char *word, struct scenario_statistic *statistic)
{
    int64_t percent_nano = 0;
    if (strcmp(word, "mean") == 0 || strcmp(word, "max") == 0) {
        *statistic = (struct scenario_statistic){word[1] == 'e' ? SCENARIO_MEAN : SCENARIO_MAX, 0};
        return true;
    }
    if (word[0] != 'p' || scenario_units_decimal(word + 1, &percent_nano) != SCENARIO_UNITS_OK ||
        percent_nano <= 0 || percent_nano >= 100 * SIM_LAW_NANO) {
        return false;
    }
    *statistic = (struct scenario_statistic){SCENARIO_QUANTILE, (double)percent_nano / 1e9 / 100};
    return true;
}
