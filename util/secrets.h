// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises and masks secrets in users' files.
#ifndef RECOUP_UTIL_SECRETS_H
#define RECOUP_UTIL_SECRETS_H

#include <stdbool.h>
#include <stddef.h>

// Whether `key` has one of the words that mark a secret, as Flink's sensitive keys do: its value
// may reach no output.
bool scenario_key_is_secret(const char *key);
// Replaces the user, and with it the password, of every URL in `text` ("s3://key:secret@bucket") by
// as many stars, and likewise its query ("?sig=...").
void scenario_mask_urls(char *text, size_t size);
// The end of the first word in `text` that marks a secret key; NULL if there is none.
const char *scenario_secret_end(const char *text, size_t size);
// How far a line of YAML is indented, the dashes of lists included.
size_t scenario_indentation(const char *line, size_t size);
// Whether a path is that of a secret key of Flink's configuration. Names of one's own (a stage
// "tokenize") are no secrets.
bool scenario_path_is_secret(const char *path);

#endif
