// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/input/memo.h"

#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"
#include "util/array.h"

struct util_memo {
    struct entry {
        char *key; // or NULL
        void *value;
    } * entries;
    uint32_t count, capacity;
};

struct util_memo *util_memo_create(void)
{
    return util_calloc(1, sizeof(struct util_memo));
}

void util_memo_free(struct util_memo *memo)
{
    if (memo == NULL) {
        return;
    }
    for (uint32_t i = 0; i < memo->count; i++) {
        free(memo->entries[i].key);
        free(memo->entries[i].value);
    }
    free(memo->entries);
    free(memo);
}

const void *util_memo_find(const struct util_memo *memo, const char *key)
{
    for (uint32_t i = 0; memo != NULL && i < memo->count; i++) {
        if (memo->entries[i].key != NULL && strcmp(memo->entries[i].key, key) == 0) {
            return memo->entries[i].value;
        }
    }
    return NULL;
}

const void *util_memo_copy(struct util_memo *memo, const void *bytes, size_t size)
{
    UTIL_ARRAY_RESERVE(memo->entries, memo->capacity, memo->count + 1);
    memo->entries[memo->count] = (struct entry){NULL, memcpy(util_malloc(size), bytes, size)};
    return memo->entries[memo->count++].value;
}

void util_memo_add(struct util_memo *memo, const char *key, const void *value, size_t size)
{
    (void)util_memo_copy(memo, value, size);
    memo->entries[memo->count - 1].key = util_strdup(key);
}
