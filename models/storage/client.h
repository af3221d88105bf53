// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the storage's client meets faults and quotas, as `struct model_storage_client` describes it.
// Internal to models/storage/.
#ifndef RECOUP_MODELS_STORAGE_CLIENT_H
#define RECOUP_MODELS_STORAGE_CLIENT_H

#include "models/world.h"

// Whether the operation needs the part of the storage that has the fault.
bool storage_is_affected(struct model_world *w, const struct model_fault *fault,
                         const struct model_storage_operation *o);
// For how long the client waits before an affected operation fails. 0: it fails at once.
// SIM_LAW_MAX: it never does.
int64_t storage_timeout_ns(const struct model_world *w, const struct model_fault *fault,
                           const struct model_storage_operation *o);
// Whether the operation's bytes go beyond the blocks that its file has.
bool storage_adds_block(struct model_world *w, const struct model_storage_operation *o);
// Whether the operation that completes now does not fit. That is counted.
bool storage_exceeds_capacity(struct model_world *w, const struct model_storage_operation *o);

#endif
