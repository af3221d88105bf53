// SPDX-License-Identifier: GPL-3.0-or-later
//
// Inputs that are held in memory under their URL. The command line fetches them once, before
// anything is loaded, so that readers never use the network and all runs see the same content.
#ifndef RECOUP_UTIL_INPUT_HELD_H
#define RECOUP_UTIL_INPUT_HELD_H

#include "util/input/memo.h"
#include "util/text.h"

struct util_held_input {
    char *name;
    struct util_text text;    // terminated
    bool is_imported;         // the text is a scenario that was made from a recorded job
};

struct util_held {
    struct util_held_input *inputs;
    uint32_t n, capacity;
    struct util_memo *memo; // or NULL; scenarios that were loaded with it point into it
};

// Whether a name starts with http:// or https://.
bool util_is_url(const char *name);
// Takes over `text` and returns the input, which is valid until the next call. Its name stays
// valid.
const struct util_held_input *util_held_add(struct util_held *held, const char *name,
                                            struct util_text *text, bool is_imported);
// Returns the input with this name, or NULL. `held` may be NULL.
const struct util_held_input *util_held_find(const struct util_held *held, const char *name);
// Returns the memo, or NULL. `held` may be NULL.
struct util_memo *util_held_memo(const struct util_held *held);
// Frees all inputs and the memo. Accepts a zeroed list.
void util_held_release(struct util_held *held);

#endif
