// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a command has derived from its large inputs, so that it does that only once. Everything in a
// memo stays at its address until the memo is freed.
#ifndef RECOUP_UTIL_INPUT_MEMO_H
#define RECOUP_UTIL_INPUT_MEMO_H

#include <stddef.h>

struct util_memo;

// Returns an empty memo.
struct util_memo *util_memo_create(void);
// Frees a memo and all that it holds. Accepts NULL.
void util_memo_free(struct util_memo *memo);
// Returns the value of a key, or NULL. `memo` may be NULL.
const void *util_memo_find(const struct util_memo *memo, const char *key);
// Keeps a copy of a value under a key that the memo does not have.
void util_memo_add(struct util_memo *memo, const char *key, const void *value, size_t size);
// Keeps a copy without a key, to which a value can point, and returns it.
const void *util_memo_copy(struct util_memo *memo, const void *bytes, size_t size);

#endif
