// SPDX-License-Identifier: GPL-3.0-or-later
//
// Secrets in files that people hand over: which keys mark one, and how a text is rid of them.
#include <ctype.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "util/secrets.h"

// The words of GlobalConfiguration's sensitive keys in Flink, and access-key. Each starts with two
// lower-case letters.
static const char *const secret_words[] = {
    "password",    "secret",      "token",      "access-key",   "access.key",  "accesskey",
    "account.key", "apikey",      "api-key",    "api.key",      "auth-params", "service-key",
    "basic-auth",  "jaas.config", "credential", "http-headers", NULL,
};

#define LETTERS 26u

// 0 for 'a' and 'A'; at least LETTERS for what is not a letter.
static unsigned letter_index(char c)
{
    return ((unsigned char)c | 0x20u) - 'a';
}

const char *scenario_secret_end(const char *text, size_t size)
{
    // Every key of every file comes by here, so a word is tried only where its first two letters
    // fit.
    uint32_t seconds[LETTERS] = {0};
    for (size_t w = 0; secret_words[w] != NULL; w++) {
        seconds[secret_words[w][0] - 'a'] |= UINT32_C(1) << (secret_words[w][1] - 'a');
    }
    for (size_t i = 0; i + 1 < size; i++) {
        unsigned first = letter_index(text[i]);
        if (first >= LETTERS || seconds[first] == 0 || letter_index(text[i + 1]) >= LETTERS ||
            (seconds[first] >> letter_index(text[i + 1]) & 1) == 0) {
            continue;
        }
        for (size_t w = 0; secret_words[w] != NULL; w++) {
            if (letter_index(secret_words[w][0]) != first) {
                continue;
            }
            size_t n = strlen(secret_words[w]);
            size_t k = 0;
            while (k < n && i + k < size &&
                   tolower((unsigned char)text[i + k]) == secret_words[w][k]) {
                k++;
            }
            if (k == n) {
                return text + i + n;
            }
        }
    }
    return NULL;
}

bool scenario_key_is_secret(const char *key)
{
    return scenario_secret_end(key, strlen(key)) != NULL;
}

bool scenario_hints_at_secret(const char *text)
{
    // These are parts of harmless words too, so they count only as whole words.
    static const char *const hints[] = {"auth", "cert",       "dsn",    "key", "keys",    "pass",
                                        "pin",  "passphrase", "passwd", "pw",  "private", "pwd",
                                        "salt", "signature",  "sas",    "sig", "vault"};
    for (const char *word = text; *word != '\0';) {
        size_t size = 0;
        while (letter_index(word[size]) < LETTERS) {
            size++;
        }
        for (size_t i = 0; i < sizeof(hints) / sizeof(hints[0]); i++) {
            if (strlen(hints[i]) == size && strncasecmp(word, hints[i], size) == 0) {
                return true;
            }
        }
        word += size > 0 ? size : 1;
    }
    return scenario_key_is_secret(text);
}

// Where the user of a URL that begins at or after `from` stands ("//user:password@host"), up to the
// last '@', since a password may hold a '/'; false if there is none.
static bool url_user(const char *text, size_t size, size_t from, size_t *first, size_t *end)
{
    for (size_t i = from; i + 2 < size; i++) {
        if (text[i] != ':' || text[i + 1] != '/' || text[i + 2] != '/') {
            continue;
        }
        size_t at = 0;
        size_t k = i + 3;
        for (; k < size && strchr(" \t\r\n'\"", text[k]) == NULL; k++) {
            at = text[k] == '@' ? k : at;
        }
        if (at > 0) {
            *first = i + 3;
            *end = at;
            return true;
        }
        i = k - 1;
    }
    return false;
}

static void mask_queries(char *text, size_t size)
{
    bool in_url = false;
    bool in_query = false;
    for (size_t i = 0; i < size; i++) {
        if (strchr(" \t\r\n'\"", text[i]) != NULL) {
            in_url = in_query = false;
        } else if (in_query) {
            text[i] = '*';
        } else {
            in_url = in_url || (text[i] == '/' && i > 0 && text[i - 1] == ':');
            in_query = in_url && text[i] == '?';
        }
    }
}

void scenario_mask_urls(char *text, size_t size)
{
    size_t first = 0;
    size_t end = 0;
    if (size == 0 || memchr(text, '/', size) == NULL) {
        return; // most texts have no URL
    }
    while (url_user(text, size, end, &first, &end)) {
        memset(text + first, '*', end - first);
    }
    mask_queries(text, size);
}

static bool is_one_of(char c, const char *set)
{
    return c != '\0' && strchr(set, c) != NULL;
}

// Whether a word has the form of an option ("my.vault") or of a variable ("DB_PASS").
static bool is_option_name(const char *word, size_t size)
{
    return isdigit((unsigned char)word[0]) == 0 &&
           (memchr(word, '.', size) != NULL || memchr(word, '_', size) != NULL);
}

// Where the value starts if the word from `from` to `end` names a joined option; otherwise `size`.
static size_t value_after(const char *text, size_t size, size_t from, size_t end,
                          enum scenario_joined joined)
{
    size_t at = end;
    while (at < size && is_one_of(text[at], " \t'\"")) {
        at++;
    }
    if (at == size) {
        return size;
    }
    bool is_secret = scenario_secret_end(text + from, end - from) != NULL;
    bool is_option = is_option_name(text + from, end - from);
    bool is_value = joined == SCENARIO_JOINED_ANY;
    bool is_apart = from > 0 && is_one_of(text[from - 1], " \t\r\n'\"");
    if (text[at] == '=') {
        bool is_comparison = at + 1 < size && text[at + 1] == '=';
        return is_secret || (is_value && is_option && is_apart && !is_comparison) ? at + 1 : size;
    }
    if (text[at] == ':') {
        bool has_space = at + 1 < size && text[at + 1] == ' ';
        bool may_be_host = !has_space && !is_apart;
        bool is_joined = is_secret ? is_option || is_value : is_option && is_value && has_space;
        return is_joined && !may_be_host ? at + 1 : size;
    }
    // A properties file or a command line needs only a space.
    bool is_spaced = is_apart && at > end && (is_option || text[from] == '-');
    return is_secret && is_value && is_spaced ? at : size;
}

size_t scenario_joined_value(const char *text, size_t size, enum scenario_joined joined)
{
    bool in_url = false;
    bool in_query = false; // which scenario_mask_urls hides
    for (size_t from = 0, end = 0; from < size; from = ++end) {
        while (end < size &&
               (isalnum((unsigned char)text[end]) != 0 || is_one_of(text[end], "._-"))) {
            end++;
        }
        size_t value = end > from && !in_query ? value_after(text, size, from, end, joined) : size;
        if (value < size || end == size) {
            return value;
        }
        in_url = (in_url && !is_one_of(text[end], " \t\r\n'\"")) ||
                 (text[end] == '/' && end > 0 && text[end - 1] == ':');
        in_query = in_url && (in_query || text[end] == '?');
    }
    return size;
}

const char *scenario_mask_joined(struct scenario_memory *memory, const char *text,
                                 enum scenario_joined joined)
{
    if (text[strcspn(text, " \t:=")] == '\0') {
        return text; // most texts are one word
    }
    size_t size = strlen(text);
    size_t shown = scenario_joined_value(text, size, joined);
    if (shown == size) {
        return text;
    }
    char *copy = scenario_copy(memory, text, size);
    scenario_mask_urls(copy, size); // before the cut, which may remove the '@' after a password
    return scenario_print(memory, "%.*s***", (int)shown, copy);
}

size_t scenario_indentation(const char *line, size_t size)
{
    size_t n = 0;
    while (n < size && (line[n] == ' ' || line[n] == '-')) {
        n++;
    }
    return n;
}
