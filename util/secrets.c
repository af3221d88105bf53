// SPDX-License-Identifier: GPL-3.0-or-later
//
// Secrets in files that people hand over: which keys mark one, and how a text is rid of them.
#include <ctype.h>
#include <stdint.h>
#include <string.h>

#include "util/secrets.h"

// The words of GlobalConfiguration's sensitive keys in Flink, and access-key.
static const char *const secret_words[] = {
    "password",    "secret",      "token",      "access-key",   "access.key",  "accesskey",
    "account.key", "apikey",      "api-key",    "api.key",      "auth-params", "service-key",
    "basic-auth",  "jaas.config", "credential", "http-headers", NULL,
};

const char *scenario_secret_end(const char *text, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        int first = tolower((unsigned char)text[i]);
        for (size_t w = 0; secret_words[w] != NULL; w++) {
            // Every key of every file comes by here: most words end at their first letter.
            if (secret_words[w][0] != first) {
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
    while (url_user(text, size, end, &first, &end)) {
        memset(text + first, '*', end - first);
    }
    mask_queries(text, size);
}

bool scenario_path_is_secret(const char *path)
{
    static const char config[] = "config.";
    return strncmp(path, config, sizeof(config) - 1) == 0 &&
           scenario_key_is_secret(path + sizeof(config) - 1);
}

// --- a whole text --------------------------------------------------------------------------------

size_t scenario_indentation(const char *line, size_t size)
{
    size_t n = 0;
    while (n < size && (line[n] == ' ' || line[n] == '-')) {
        n++;
    }
    return n;
}

// Behind the ':' of the first secret key from `at` on; 0 without one. A word in a value is no key.
static size_t secret_value(const char *line, size_t at, size_t size)
{
    const char *end = scenario_secret_end(line + at, size - at);
    while (end != NULL) {
        at = (size_t)(end - line);
        while (at < size &&
               (isalnum((unsigned char)line[at]) != 0 || strchr("._-\"'", line[at]) != NULL)) {
            at++;
        }
        if (at < size && line[at] == ':') {
            return at + 1;
        }
        end = scenario_secret_end(line + at, size - at);
    }
    return 0;
}

// Overwrites the value at `at`: within braces up to where it ends there, else to the end of the
// line. Quotes stay, and so does what a block begins with: a parser finds the same structure.
static size_t mask_value(char *line, size_t at, size_t size)
{
    bool in_braces = memchr(line, '{', at) != NULL;
    char quote = '\0';
    while (at < size && line[at] == ' ') {
        at++;
    }
    if (at < size && (line[at] == '"' || line[at] == '\'')) {
        quote = line[at++];
    } else if (at < size && strchr("|>{[", line[at]) != NULL) {
        return at; // what is below, or a map of its own
    }
    for (; at < size; at++) {
        if (quote != '\0' ? line[at] == quote : in_braces && strchr(",}", line[at]) != NULL) {
            break;
        }
        line[at] = line[at] == ' ' || line[at] == '\r' ? line[at] : 'x';
    }
    return at;
}

// Whether deeper lines belong to the value.
static bool mask_line(char *line, size_t size)
{
    bool any = false;
    for (size_t at = secret_value(line, 0, size); at != 0; at = secret_value(line, at, size)) {
        any = memchr(line, '{', at) == NULL;
        at = mask_value(line, at, size);
    }
    return any;
}

void scenario_mask_secrets(char *text, size_t size)
{
    size_t above = SIZE_MAX; // how far the last secret key is indented
    scenario_mask_urls(text, size);
    for (size_t from = 0; from < size;) {
        const char *newline = memchr(text + from, '\n', size - from);
        size_t length = newline != NULL ? (size_t)(newline - text) - from : size - from;
        char *line = text + from;
        size_t indent = scenario_indentation(line, length);
        for (size_t i = indent; indent > above && i < length; i++) {
            line[i] = line[i] == ' ' || line[i] == '\r' ? line[i] : 'x';
        }
        if (indent < length && indent <= above) {
            above = mask_line(line, length) ? indent : SIZE_MAX;
        }
        from += length + 1;
    }
}
