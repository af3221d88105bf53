// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logged_config.h"

#include <stdio.h>
#include <string.h>

#include "hazards/check.h"
#include "util/allocate.h"
#include "util/json.h"

static void put_option(struct util_json *json, const char *key, const char *value)
{
    util_json_object(json);
    util_json_put_string(json, "key", key);
    util_json_put_string(json, "value", value);
    util_json_end_object(json);
}

// `lines` has one "key: value" per line, and is overwritten.
static void put_settings(struct util_json *json, char *lines)
{
    for (char *end = strchr(lines, '\n'); end != NULL; lines = end + 1, end = strchr(lines, '\n')) {
        *end = '\0';
        char *colon = strstr(lines, ": ");
        if (colon != NULL) {
            *colon = '\0';
            put_option(json, lines, colon + 2);
        }
    }
}

static void put_strategy(struct util_json *json, const char *strategy)
{
    static const struct {
        const char *class, *type;
        const char *fields[3][3]; // the field, its option and its unit
    } strategies[] = {
        {"NoRestart", "none", {{NULL}}},
        {"FixedDelay",
         "fixed-delay",
         {{"maxNumberRestartAttempts=", "attempts", ""}, {"backoffTimeMS=", "delay", " ms"}}},
        {"FailureRate",
         "failure-rate",
         {{"maxFailuresPerInterval=", "max-failures-per-interval", ""},
          {"backoffTimeMS=", "delay", " ms"}}},
        {"ExponentialDelay",
         "exponential-delay",
         {{"attemptsBeforeResetBackoff=", "attempts-before-reset-backoff", ""},
          {"initialBackoffMS=", "initial-backoff", " ms"},
          {"maxBackoffMS=", "max-backoff", " ms"}}},
    };

    for (size_t i = 0; i < sizeof strategies / sizeof strategies[0]; i++) {
        if (strncmp(strategy, strategies[i].class, strlen(strategies[i].class)) != 0) {
            continue;
        }
        put_option(json, KEY_RESTART, strategies[i].type);
        for (size_t k = 0; k < 3 && strategies[i].fields[k][0] != NULL; k++) {
            const char *const *field = strategies[i].fields[k];
            const char *at = strstr(strategy, field[0]);
            const char *digits = at != NULL ? at + strlen(field[0]) : "";
            size_t size = strspn(digits, "0123456789");
            char key[96], value[32];

            if (size > 0 && size < 20) {
                (void)snprintf(key, sizeof key, "restart-strategy.%s.%s", strategies[i].type,
                               field[1]);
                (void)snprintf(value, sizeof value, "%.*s%s", (int)size, digits, field[2]);
                put_option(json, key, value);
            }
        }
    }
}

// A log is as little a place for new options as the answer of /jobmanager/config, so it is read as
// one.
void logged_config_read(struct logged_config *logged, const struct story_process *process,
                        const char *strategy)
{
    struct util_text lines = {0};
    struct util_text answer = {0};
    struct util_json json;

    memset(logged, 0, sizeof *logged);
    util_text_bytes(&lines, process->settings.data, process->settings.size);
    util_text_char(&lines, '\0');
    util_json_init(&json, &answer);
    util_json_array(&json);
    put_settings(&json, lines.data);
    put_strategy(&json, strategy != NULL ? strategy : "");
    util_json_end_array(&json);
    int status = config_parse(&logged->file, process->file, answer.data, answer.size);
    if (status == CONFIG_ENOMEM) {
        util_out_of_memory();
    }
    logged->is_known = status == CONFIG_OK && process->settings.size > 0;
    logged->config =
        status == CONFIG_OK ? logged->file.configs[0] : *hazard_context_of_config(NULL).config;
    logged->config.version = process->version;
    if (process->on_kubernetes) {
        logged->config.kubernetes_hint = CONFIG_HINT_MANIFEST;
    }
    if (process->is_application) {
        logged->config.mode = CONFIG_MODE_APPLICATION;
    }
    logged->context = hazard_context_of_config(&logged->config);
    util_text_release(&lines);
    util_text_release(&answer);
}

void logged_config_release(struct logged_config *logged)
{
    config_release(&logged->file);
    memset(logged, 0, sizeof *logged);
}

bool logged_config_lacks_ha(const struct logged_config *logged, const struct story_event *start)
{
    // Without an election, the fencing token is 0. Any other one proves that there was an election.
    static const char marker[] = " under job master id ";
    const char *at = start->text != NULL ? strstr(start->text, marker) : NULL;
    const char *token = at != NULL ? at + strlen(marker) : "";
    struct hazard_check check = {.context = &logged->context};

    if (strspn(token, "0123456789abcdef") == 32) {
        return strspn(token, "0") == 32;
    }
    return logged->is_known && hazard_ha(&check) == MODEL_HA_NONE;
}
