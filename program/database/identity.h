// SPDX-License-Identifier: GPL-3.0-or-later
//
// Content keys: 128-bit XXH3 hashes of what a thing is, never of where or when it was made.
#ifndef RECOUP_DATABASE_IDENTITY_H
#define RECOUP_DATABASE_IDENTITY_H

#include <stddef.h>

#include "database/database.h"

#define DATABASE_MODEL_NAME_SIZE 24u

// How a version of the model (from 1 on) stands in keys. The first one stands there as the version
// of the program that had it, since its databases are to be gone on with.
const char *database_model_name(uint32_t model, char name[DATABASE_MODEL_NAME_SIZE]);
// The hash of parts, each framed by its length, so that ("ab", "c") and ("a", "bc") differ.
void database_key(const char *const *parts, size_t n_parts, char key[DATABASE_KEY_SIZE]);
// A resolved scenario's canonical text without the line of its seed, which is no part of a point.
// To be freed.
char *database_without_seed(const char *canonical);
// The sweep that single runs of a scenario belong to.
void database_single_runs_key(const char *scenario, char key[DATABASE_KEY_SIZE]);
// What a resolved scenario (its canonical text) means, whatever its seed.
void database_scenario_key(const char *canonical, char key[DATABASE_KEY_SIZE]);

#endif
