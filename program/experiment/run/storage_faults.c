// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/storage_faults.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "experiment/run/report_parts.h"
#include "experiment/run/run.h"
#include "util/allocate.h"
#include "util/sort.h"
#include "util/units.h"

void run_storage_fault(const struct model_fault *fault, struct util_text *text)
{
    char time[UTIL_UNITS_SIZE];
    bool has_op = fault->selects_op || fault->trigger == MODEL_TRIGGER_ON;

    (void)util_duration(time, fault->lasts_ns);
    if (fault->length.kind != SIM_LAW_CONSTANT) {
        (void)snprintf(time, sizeof(time), "%s",
                       fault->is_recorded ? "the recorded time" : "a random time");
    }
    if (fault->metadata != MODEL_METADATA_NONE) {
        util_text_format(text, "%s (for %s",
                         fault->error != 0 ? "HDFS safe mode" : "a NameNode freeze", time);
    } else if (fault->kind == MODEL_FAULT_FREEZE) {
        util_text_format(text, "a storage freeze (for %s", time);
    } else if (fault->kind == MODEL_FAULT_SLOW) {
        util_text_format(text, "a storage slowdown (factor %g for %s",
                         (double)fault->factor_nano / (double)SIM_LAW_NANO, time);
    } else {
        util_text_format(text, "a storage error (%s", model_storage_error_name(fault->error));
        if (fault->trigger != MODEL_TRIGGER_ON) {
            util_text_format(text, " for %s", time);
        }
    }
    util_text_format(text, "%s%s)", has_op ? " on " : "",
                     has_op ? model_storage_op_name(fault->op) : "");
}

bool run_storage_effect_find(const struct model_config *config, const struct model_result *result,
                             uint32_t *index, struct run_storage_effect *effect)
{
    for (; *index <= result->n_fired * MODEL_USES; ++*index) {
        uint32_t fault = *index / MODEL_USES;
        enum model_storage_use use = (enum model_storage_use)(*index % MODEL_USES);
        bool is_capacity = fault == result->n_fired;

        *effect = (struct run_storage_effect){
            .fault = is_capacity ? NULL : &config->faults[result->fired[fault].fault],
            .use = use,
            .outcome = result->diagnosis.incident,
            .hits = is_capacity ? &result->over_capacity : &result->fired[fault].hits[use]};
        if (effect->hits->count > 0) {
            if (use != MODEL_USE_EVENT_LOG && !is_capacity &&
                (effect->hits->expired > 0 ||
                 (effect->fault->error != 0 && !effect->hits->are_retried))) {
                effect->rule = hazard_of_root(MODEL_ROOT_STORAGE_DOWN);
            }
            return true;
        }
    }
    return false;
}

static void put_operation(const struct model_config *config,
                          const struct run_storage_effect *effect, struct util_text *text)
{
    enum model_storage_op op = effect->hits->op;

    if (effect->use == MODEL_USE_JOB_LOAD) {
        util_text_format(text, "The new %s's %s", run_master_name(config->profile),
                         effect->fault->metadata == MODEL_METADATA_WRITE ? "mkdir"
                                                                         : "read of the job");
    } else if (effect->use == MODEL_USE_JOB_RESULT) {
        util_text_add(text, "The write of the finished job's result");
    } else {
        util_text_format(text, "The event log's %s", model_storage_op_name(op));
    }
}

static const char *consequence(const struct model_config *config,
                               const struct run_storage_effect *effect)
{
    if (effect->use == MODEL_USE_JOB_LOAD) {
        return "the process exits";
    }
    if (config->profile != RECOUP_PROFILE_FLINK_1_20) {
        return "the job waits for the storage";
    }
    return config->storage.client.block_bytes > 0 && effect->fault->error == RECOUP_ENOSPC
               ? "it leaves an empty file"
           : effect->outcome == MODEL_INCIDENT_NONE ? "the job runs again"
                                                    : "the process exits";
}

void run_storage_effect(const struct model_config *config, const struct run_storage_effect *effect,
                        struct util_text *text)
{
    const struct model_fault *fault = effect->fault;
    bool fails = fault == NULL || fault->kind == MODEL_FAULT_STORE_ERROR;
    const struct model_storage_client *client = &config->storage.client;
    char size[UTIL_UNITS_SIZE], time[UTIL_UNITS_SIZE];

    put_operation(config, effect, text);
    if (fault == NULL) {
        util_text_format(text, " fails with ENOSPC (storage.capacity of %s",
                         util_size(size, config->storage.capacity_bytes));
        if (client->block_bytes > 0) {
            util_text_format(text, ", of which each open file needs %s",
                             util_size(size, client->block_bytes * client->replicas));
        }
    } else if (fails && fault->metadata != MODEL_METADATA_NONE) {
        util_text_format(text, " fails in safe mode ('%s'", fault->name);
    } else if (fails) {
        util_text_format(text, " %s %s ('%s'",
                         effect->hits->are_retried ? "is retried after" : "fails with",
                         model_storage_error_name(fault->error), fault->name);
    } else {
        util_text_format(text, " %s ('%s'", fault->kind == MODEL_FAULT_FREEZE ? "waits" : "is slow",
                         fault->name);
    }
    if (effect->hits->count > 1) {
        util_text_format(text, ", %" PRIu64 " %s", effect->hits->count,
                         effect->use == MODEL_USE_EVENT_LOG ? "operations" : "times");
    }
    util_text_char(text, ')');
    if (effect->hits->expired > 0) {
        util_text_format(text, ". The client gives up at %s",
                         util_duration(time, effect->hits->expired_ns));
    }
    if (effect->rule != NULL) {
        util_text_format(text, ", so %s", consequence(config, effect));
    }
}

static bool is_without_effect(const struct model_config *config, const struct model_fired *fired)
{
    uint64_t count = 0;

    for (uint32_t use = 0; use < MODEL_USES; use++) {
        count += fired->hits[use].count;
    }
    return fired->fired && count == 0 &&
           config->faults[fired->fault].process == MODEL_PROCESS_STORAGE;
}

// Returns the number of faults that it names.
static uint32_t name_idle_faults(const struct model_config *config,
                                 const struct model_result *result, uint32_t limit,
                                 struct util_text *words)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < result->n_fired; i++) {
        if (is_without_effect(config, &result->fired[i]) && n++ < limit) {
            util_text_format(words, "%s'%s'", n == 1 ? "No operation was affected by " : ", ",
                             config->faults[result->fired[i].fault].name);
        }
    }
    if (n > limit) {
        util_text_format(words, " or %" PRIu32 " more", n - limit);
    }
    return n;
}

static bool is_earlier(const void *left, const void *right, const void *context)
{
    const struct run_storage_effect *a = left;
    const struct run_storage_effect *b = right;

    (void)context;
    return a->hits->at_ns < b->hits->at_ns;
}

// Returns the `*n` effects in the order of their times. The caller frees them.
static struct run_storage_effect *list_effects(const struct run_view *run, uint32_t *n)
{
    // One more for the capacity, and one for the search that finds nothing.
    struct run_storage_effect *effects =
        util_calloc((size_t)run->result->n_fired * MODEL_USES + 2, sizeof(*effects));

    *n = 0;
    for (uint32_t i = 0;
         run_storage_effect_find(&run->scenario->config, run->result, &i, &effects[*n]); i++) {
        ++*n;
    }
    util_sort(effects, *n, sizeof(*effects), is_earlier, NULL);
    return effects;
}

void run_report_storage(struct util_page *page, const struct run_view *run,
                        const struct report_limits *limits, struct util_text *words)
{
    const struct model_config *config = &run->scenario->config;
    // One fault can have an effect on each use of the storage.
    uint32_t limit = run->is_verbose ? UINT32_MAX : MODEL_USES - 1 + limits->findings;
    char time[UTIL_UNITS_SIZE];
    uint32_t n = 0;
    struct run_storage_effect *effects = list_effects(run, &n);

    for (uint32_t i = 0; i < n && i < limit; i++) {
        util_text_format(words, "At %s: ", util_duration(time, effects[i].hits->at_ns));
        run_storage_effect(config, &effects[i], words);
        if (effects[i].rule != NULL) {
            util_text_format(words, " (%s)", effects[i].rule->name);
        }
        run_report_paragraph(page, i == 0 ? "Storage" : "", UTIL_PLAIN, words);
    }
    free(effects);
    if (n > limit) {
        util_text_format(words, "%" PRIu32 " more (see --verbose)", n - limit);
        run_report_paragraph(page, "", UTIL_PLAIN, words);
    }
    if (run->result->over_capacity.count > 0 && config->profile == RECOUP_PROFILE_FLINK_1_20) {
        util_text_format(words,
                         "This assumes that the job's result can still be written. If not, %s "
                         "(STORAGE-DOWN).",
                         config->storage.client.block_bytes > 0
                             ? "an empty file stops every JobManager"
                             : "Flink runs the job again");
        run_report_paragraph(page, "", UTIL_YELLOW, words);
    }
    if (name_idle_faults(config, run->result, limit, words) > 0) {
        util_text_add(words, config->storage.durable_at == RECOUP_DURABLE_AT_CLOSE
                                 ? ". This storage gets no write until a file is closed."
                             : config->storage.client.block_bytes > 0
                                 ? ". An open file needs no NameNode or quota within a block."
                                 : ".");
        run_report_paragraph(page, n == 0 ? "Storage" : "", UTIL_PLAIN, words);
    }
}
