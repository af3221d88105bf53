// SPDX-License-Identifier: GPL-3.0-or-later
//
// The storage profiles: what each operation takes and costs, and what makes bytes durable.
#ifndef RECOUP_LOADER_STORAGE_PROFILES_H
#define RECOUP_LOADER_STORAGE_PROFILES_H

#include "models/config.h"

struct scenario_storage_profile {
    const char *name;
    const char *title;  // in a sentence; NULL for the ideal storage
    const char *scheme; // of a directory on it, with the colon; NULL if any would do
    const char *about;                          // one sentence
    struct model_storage storage;
    const char
        *source[MODEL_STORAGE_OPS]; // of each latency; starts with "assumption" where it is one
    const char *bandwidth_source;
    const char *price_source;
};

// The profile of `kind`; never NULL for kind < MODEL_STORAGE_KINDS. Static, shared, never changed.
const struct scenario_storage_profile *scenario_storage_profile(enum model_storage_kind kind);

// The file systems that Recoup knows, by the scheme of high-availability.storageDir.
struct scenario_storage_scheme {
    const char *scheme;
    enum model_storage_kind kind;
    const char *written; // the value of `storage` that stands for it
    const char *source;  // NULL: the profile is made for it; else what is assumed
    const struct model_storage_client *client; // NULL: the profile's
    bool is_third_party; // Flink does not ship it, so a scenario's own `storage` takes precedence
};
// The row of a URI, NULL for a scheme that Recoup does not know. A path without one is a local one.
const struct scenario_storage_scheme *scenario_storage_scheme_of(const char *uri);
// Whether a URI has a well-formed scheme that is unknown or of a third party.
bool scenario_storage_is_foreign(const char *uri);
// Whether a directory with this scheme, which may be NULL, cannot be on a storage of this kind.
bool scenario_storage_contradicts(enum model_storage_kind kind,
                                  const struct scenario_storage_scheme *scheme);

#endif
