// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/redact.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "util/names.h"
#include "util/secrets.h"
#include "util/shell.h"

#define POLICY_PREFIX "recoup." // the loader rejects unknown keys below it
#define KEY_SIZE 256u
#define QUANTITY_SIZE 16u // a longer number is more likely an account or a key
#define QUANTITY_WORDS                                                                             \
    "attempts|backoff|count|delay|duration|enable|enabled|interval|length|lifetime|period|ratio|"  \
    "retries|size|timeout|ttl"

static bool is_simulated(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    return row != NULL ? row->is_advised || (row->option.flags & SCENARIO_NO_EFFECT) == 0
                       : strcmp(key, SCENARIO_REPLICAS_KEY) == 0 ||
                             strncmp(key, POLICY_PREFIX, strlen(POLICY_PREFIX)) == 0;
}

static bool is_short_quantity(const char *value)
{
    size_t size = strlen(value);
    bool is_quoted = size > 2 && strchr("'\"", value[0]) != NULL && value[size - 1] == value[0];
    char text[QUANTITY_SIZE];

    if (size == 0 || size >= sizeof(text)) {
        return false;
    }
    (void)snprintf(text, sizeof(text), "%.*s", (int)size - (is_quoted ? 2 : 0),
                   value + (is_quoted ? 1 : 0));
    return scenario_is_quantity(text);
}

// The last word says what the value is, so "delegation.tokens.enabled" names no token.
static bool names_secret(const char *key)
{
    char lower[KEY_SIZE] = {0};
    const char *last = lower;

    for (size_t i = 0; key[i] != '\0'; i++) {
        if (i + 2 == sizeof(lower)) {
            return true; // its end may have been cut off
        }
        lower[i] = (char)tolower((unsigned char)key[i]);
        last = strchr(".-_", key[i]) != NULL ? lower + i + 1 : last;
    }
    if (scenario_choice_index(QUANTITY_WORDS, last, false) >= 0) {
        return false;
    }
    // Users also join words, as in "dbPass" and "SSHKEY".
    return scenario_hints_at_secret(key) || strstr(last, "pass") != NULL ||
           strstr(last, "pwd") != NULL || util_ends_with(last, "key") ||
           util_ends_with(last, "pin") || util_ends_with(last, "pincode") ||
           util_ends_with(last, "otp");
}

bool scenario_is_quantity(const char *value)
{
    int64_t number = 0;

    return strpbrk(value, "\t\r\n") == NULL &&
           (value[strspn(value, "-0123456789.")] == '\0' ||
            scenario_choice_index("true|false", value, true) >= 0 ||
            scenario_units_flink_duration(value, &number) == SCENARIO_UNITS_OK ||
            scenario_units_flink_size(value, &number) == SCENARIO_UNITS_OK);
}

bool scenario_value_is_public(const char *path, const char *value)
{
    return is_short_quantity(value) && !names_secret(path);
}

// Returns the replacement of a value, or NULL if the value may stay.
static const char *replacement(const char *path, const char *value)
{
    const char *key = scenario_path_option(path);
    if (key == NULL) {
        return NULL;
    }
    if (scenario_choice_index(SCENARIO_JVM_KEYS, key, false) >= 0) {
        return scenario_flink_has_xrs(value) ? "-Xrs" : SCENARIO_REDACTED;
    }
    return is_simulated(key) || scenario_value_is_public(path, value) ? NULL : SCENARIO_REDACTED;
}

// Appends a value without credentials and without the value of an option that is joined to it.
static void add_masked(struct util_text *text, const char *value, size_t size)
{
    size_t shown = scenario_joined_value(value, size, SCENARIO_JOINED_ANY);
    if (size > 0) {
        util_text_bytes(text, value, size);
        scenario_mask_urls(text->data + text->size - size, size);
    }
    if (shown < size) {
        text->size -= size - shown;
        util_text_add(text, "***");
    }
    if (shown < size && strchr("'\"", value[0]) != NULL) {
        util_text_bytes(text, value, 1); // closes the quote again
    }
}

void scenario_set_redact(struct util_text *text, const char *set)
{
    char path[KEY_SIZE];
    size_t size = strcspn(set, "=");
    const char *value = set + size + (set[size] == '=' ? 1 : 0);
    (void)snprintf(path, sizeof(path), "%.*s", (int)size, set);
    const char *replaced = replacement(path, value);
    util_text_bytes(text, set, (size_t)(value - set));
    if (replaced != NULL) {
        util_text_add(text, replaced);
    } else if (value[0] == '{' || value[0] == '[') {
        scenario_list_redact(text, value);
    } else {
        add_masked(text, value, strlen(value));
    }
}

// The size of the keys that begin an item of a flow mapping, such as "{when: {stage:".
static size_t key_size(const char *item, size_t size)
{
    size_t keys = 0;
    for (;;) {
        size_t end = keys + strspn(item + keys, " ,{[");
        end += strcspn(item + end, " :=");
        if (end + 1 >= size || item[end] != ':' || item[end + 1] != ' ') {
            return keys;
        }
        keys = end + 1;
    }
}

// Each item is masked alone, because a mask would otherwise run on into the next one.
void scenario_list_redact(struct util_text *text, const char *list)
{
    while (*list != '\0') {
        const char *quote = *list == '\'' || *list == '"' ? strchr(list + 1, *list) : NULL;
        size_t size = quote != NULL ? (size_t)(quote - list) + 1 : 1 + strcspn(list + 1, ",]}'\"");
        size_t key = quote != NULL ? 0 : key_size(list, size);
        util_text_bytes(text, list, key);
        add_masked(text, list + key, size - key);
        list += size;
    }
}

void scenario_set_quote(struct util_text *text, const char *set)
{
    struct util_text redacted = {0};
    scenario_set_redact(&redacted, set);
    util_shell_word(text, util_text_string(&redacted));
    util_text_release(&redacted);
}
