// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of an input file that may go into a digest. Whoever knows the rest of a file could test
// guesses of a secret against the digest of all of it.
//
// These functions omit the values of options and variables, whatever follows a name that hints at a
// secret, the credentials of URLs, and all comments that are not meant for Recoup.
#ifndef RECOUP_DATABASE_PUBLIC_TEXT_H
#define RECOUP_DATABASE_PUBLIC_TEXT_H

#include "config/config.h"
#include "util/text.h"

// Appends that part of a scenario file. It also lacks `about`, `tags` and `config`.
void database_public_scenario(const char *text, struct util_text *out);
// Appends that part of one of the `texts` of a configuration.
void database_public_config(const struct config *config, const struct config_include *file,
                            struct util_text *out);

#endif
