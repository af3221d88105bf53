// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/option_values.h"

#include <stdio.h>
#include <string.h>

#include "database/identity.h"
#include "loader/options.h"
#include "loader/redact.h"
#include "util/array.h"
#include "util/names.h"

#define DIGEST "digest "
#define NOT_RECORDED "not recorded"

// A running cluster reports new values of these after every start.
static bool is_address(const char *key)
{
    static const char *const endings[] = {"address", "host", "port", "tmpdir", "id"};
    size_t size = strlen(key);

    for (size_t i = 0; i < UTIL_COUNT(endings); i++) {
        size_t n = strlen(endings[i]);

        if (size > n && strcmp(key + size - n, endings[i]) == 0 &&
            strchr(".-", key[size - n - 1]) != NULL) {
            return true;
        }
    }
    return util_starts_with(key, "$internal.");
}

bool database_option_is_omitted(const char *key)
{
    return is_address(key) || scenario_key_is_secret(key);
}

// Users choose the names below these, so a secret may have any name.
static bool is_passed_on(const char *key)
{
    static const char *const prefixes[] = {
        "containerized.", "external-resource.", "flink.", "fs.", "s3.", "security."};
    static const char *const parts[] = {".reporter.", ".env.", "job-parameters", "authorization"};
    bool found = !config_key_is_flink(key);

    for (size_t i = 0; i < UTIL_COUNT(prefixes); i++) {
        found = found || util_starts_with(key, prefixes[i]);
    }
    for (size_t i = 0; i < UTIL_COUNT(parts); i++) {
        found = found || strstr(key, parts[i]) != NULL;
    }
    return found;
}

// Appends the words of a value that can hold no secret. Of JVM options, these are the flags of the
// JVM itself, except -Xrs, which is simulated.
static void add_harmless_words(const char *key, const char *value, struct util_text *words)
{
    bool is_jvm = util_starts_with(key, "env.java.") && strstr(key, "opts") != NULL;

    if (!is_jvm && scenario_key_is_secret(value)) {
        util_text_add(words, NOT_RECORDED);
        return;
    }
    for (const char *at = value; *(at += strspn(at, " \t\r\n\"'")) != '\0';) {
        size_t size = strcspn(at, " \t\r\n\"'");
        bool is_xrs = size == strlen("-Xrs") && util_starts_with(at, "-Xrs");

        if (!is_jvm ||
            (util_starts_with(at, "-X") && !is_xrs && scenario_secret_end(at, size) == NULL)) {
            util_text_add(words, words->size > 0 ? " " : "");
            util_text_bytes(words, at, size);
        }
        at += size;
    }
}

// A reader masks what looks like another option in a value, as in "orders run_mode=full". The value
// counts as written, unless that hints at a secret.
static const char *value_of(const struct config_setting *setting)
{
    bool is_masked = setting->unmasked == NULL || scenario_hints_at_secret(setting->unmasked);

    return is_masked ? setting->value : setting->unmasked;
}

// Appends the value of a key, or those of each process if they differ.
static void add_values(const struct config *config, const char *key, struct util_text *values)
{
    const char *previous = NULL;

    for (enum config_role role = CONFIG_MASTER; role <= CONFIG_CLIENT; role++) {
        const struct config_setting *setting = config_find(config, role, key);
        const char *value = setting != NULL ? value_of(setting) : NULL;

        if (value != NULL && (previous == NULL || strcmp(previous, value) != 0)) {
            add_harmless_words(key, value, values);
            previous = value;
        }
    }
}

// A digest of 16 bits shows a change, and is too short to confirm a guessed value.
static void put_digest(struct util_text *values, char out[DATABASE_OPTION_VALUE_SIZE])
{
    char digest[DATABASE_KEY_SIZE];
    const char *text = util_text_string(values);

    scenario_mask_urls(values->data, values->size);
    size_t kept = 0;
    for (size_t i = 0; i < values->size; i++) { // the number of stars is the length of a secret
        if (text[i] != '*') {
            values->data[kept++] = text[i];
        }
    }
    values->size = kept;
    text = util_text_string(values);
    database_key(&text, 1, digest);
    (void)snprintf(out, DATABASE_OPTION_VALUE_SIZE, DIGEST "%.4s", digest);
}

// Releases `values`.
static void put_values(struct util_text *values, char out[DATABASE_OPTION_VALUE_SIZE])
{
    if (values->size < DATABASE_OPTION_VALUE_SIZE &&
        scenario_is_quantity(util_text_string(values))) {
        (void)snprintf(out, DATABASE_OPTION_VALUE_SIZE, "%s", util_text_string(values));
    } else {
        put_digest(values, out);
    }
    util_text_release(values);
}

void database_option_value(const struct config *config, const char *key,
                           char out[DATABASE_OPTION_VALUE_SIZE])
{
    struct util_text values = {0};

    if (is_passed_on(key)) {
        (void)snprintf(out, DATABASE_OPTION_VALUE_SIZE, NOT_RECORDED);
        return;
    }
    add_values(config, key, &values);
    put_values(&values, out);
}

void database_setting_value(const struct config_setting *setting,
                            char out[DATABASE_OPTION_VALUE_SIZE])
{
    const bool is_boolean = scenario_choice_index("true|false", setting->value, true) >= 0;
    struct util_text values = {0};

    if (database_option_is_omitted(setting->key) || (is_passed_on(setting->key) && !is_boolean)) {
        (void)snprintf(out, DATABASE_OPTION_VALUE_SIZE, NOT_RECORDED);
        return;
    }
    add_harmless_words(setting->key, value_of(setting), &values);
    put_values(&values, out);
}
