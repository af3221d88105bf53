// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises and masks secrets in users' files.
#ifndef RECOUP_UTIL_SECRETS_H
#define RECOUP_UTIL_SECRETS_H

#include <stdbool.h>
#include <stddef.h>

#include "util/region.h"

// Which options count as joined to a text.
enum scenario_joined {
    SCENARIO_JOINED_SECRET, // only those with a secret's name, because prose may mention others
    SCENARIO_JOINED_ANY,    // also "my.vault=" and "DB_PASS=", because a secret may have any name
};

// Whether `key` has one of the words that mark a secret, as Flink's sensitive keys do: its value
// may reach no output.
bool scenario_key_is_secret(const char *key);
// Whether `text` has such a word, or a weaker sign of a secret, as in "DB_PASS" and "my.vault".
bool scenario_hints_at_secret(const char *text);
// Replaces the user, and with it the password, of every URL in `text` ("s3://key:secret@bucket") by
// as many stars, and likewise its query ("?sig=...").
void scenario_mask_urls(char *text, size_t size);
// The end of the first word in `text` that marks a secret key; NULL if there is none.
const char *scenario_secret_end(const char *text, size_t size);
// How far a line of YAML is indented, the dashes of lists included.
size_t scenario_indentation(const char *line, size_t size);
// A wrong indentation, quote or separator joins an option to the value before it, as in
// "50 s s3.secret-key=VALUE". Returns where the value of the first such option starts, or `size`.
size_t scenario_joined_value(const char *text, size_t size, enum scenario_joined joined);
// Returns `text`, or a copy that ends with "***" from that value on. The readers of files call
// this, so that no output can show the value.
const char *scenario_mask_joined(struct scenario_memory *memory, const char *text,
                                 enum scenario_joined joined);

#endif
