// SPDX-License-Identifier: Apache-2.0
//
// The checks of a configuration. Each is a sentence that says what to correct.
#include "recovery/job.h"

static const char *wrong_policies(const struct recoup_options *options)
{
    RECOUP_ASSERT(options != NULL);
    for (unsigned i = 0; i < RECOUP_POLICY_COUNT; i++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)i);
        int64_t value = options->policy[i];
        bool two = info->kind == RECOUP_POLICY_BOOLEAN;
        bool choice = info->kind == RECOUP_POLICY_CHOICE;
        RECOUP_ASSERT(!(two && choice));
        if (value < 0 || (two && value > 1) ||
            (choice && (value > 3 || info->choices[value] == NULL))) {
            return "a policy has an unknown value; start from recoup_options_init() and see "
                   "recoup_policy_info()";
        }
    }
    return NULL;
}

static const char *wrong_options(const struct recoup_options *options)
{
    if (options == NULL) {
        return "options is NULL; initialize the options with recoup_options_init()";
    }
    if (options->snapshot_min_pause_ns < 0 || options->worker_recovery_timeout_ns < 0 ||
        options->worker_detection_ns < 0) {
        return "snapshot_min_pause_ns, worker_recovery_timeout_ns or worker_detection_ns is "
               "negative";
    }
    if (options->flush_interval_ns <= 0) {
        return "flush_interval_ns must be positive; start from recoup_options_init()";
    }
    if (options->write_buffer_bytes == 0 ||
        (options->recovery_enabled && options->write_buffer_bytes > SIZE_MAX / 2)) {
        return "write_buffer_bytes is 0 or exceeds the address space";
    }
    return wrong_policies(options);
}

static const char *wrong_storage(const struct recoup_storage *storage)
{
    RECOUP_ASSERT(storage != NULL);
    if (storage->durable_at < RECOUP_DURABLE_AT_SYNC ||
        storage->durable_at > RECOUP_DURABLE_AT_FLUSH) {
        return "storage.durable_at is unset, or not a value of enum recoup_durable_at";
    }
    return storage->durable_at == RECOUP_DURABLE_AT_SYNC && !storage->can_sync
               ? "storage.durable_at is RECOUP_DURABLE_AT_SYNC, but can_sync is false"
               : NULL;
}

const char *recoup__config_wrong(const struct recoup_config *config)
{
    if (config == NULL) {
        return "the configuration is NULL";
    }
    if (config->allocator.allocate == NULL || config->allocator.release == NULL) {
        return "the allocator lacks a function";
    }
    if (config->limits.opening_ns < 0 || config->limits.accept_ns < 0) {
        return "limits.opening_ns or limits.accept_ns is negative";
    }
    const char *why = recoup__graph_wrong(config->graph);
    why = why == NULL ? wrong_options(config->options) : why;
    why = why == NULL && config->options->recovery_enabled ? wrong_storage(&config->storage) : why;
    RECOUP_ASSERT(why == NULL || why[0] != '\0');
    return why;
}

const char *recoup_config_refusal(const struct recoup_config *config)
{
    const char *why = recoup__config_wrong(config);
    return why != NULL ? why
                       : "if creation fails, two edges join the same stages (RECOUP_EINVAL), or "
                         "memory ran out (RECOUP_ENOMEM)";
}
