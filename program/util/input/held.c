// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/input/held.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"
#include "util/array.h"

bool util_is_url(const char *name)
{
    for (const char *scheme = "http"; *scheme != '\0'; scheme++, name++) {
        if (tolower((unsigned char)*name) != *scheme) {
            return false;
        }
    }
    return strncmp(name + (*name == 's' || *name == 'S' ? 1 : 0), "://", 3) == 0;
}

const struct util_held_input *util_held_add(struct util_held *held, const char *name,
                                            struct util_text *text, bool is_imported)
{
    (void)util_text_string(text);
    UTIL_ARRAY_RESERVE(held->inputs, held->capacity, held->n + 1);
    held->inputs[held->n] = (struct util_held_input){util_strdup(name), *text, is_imported};
    *text = (struct util_text){0};
    return &held->inputs[held->n++];
}

const struct util_held_input *util_held_find(const struct util_held *held, const char *name)
{
    for (uint32_t i = 0; held != NULL && i < held->n; i++) {
        if (strcmp(held->inputs[i].name, name) == 0) {
            return &held->inputs[i];
        }
    }
    return NULL;
}

struct util_memo *util_held_memo(const struct util_held *held)
{
    return held != NULL ? held->memo : NULL;
}

void util_held_release(struct util_held *held)
{
    for (uint32_t i = 0; i < held->n; i++) {
        free(held->inputs[i].name);
        util_text_release(&held->inputs[i].text);
    }
    free(held->inputs);
    util_memo_free(held->memo);
    *held = (struct util_held){0};
}
