// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that a storage server receives for the operations of the event store.
#ifndef RECOUP_MODELS_STORAGE_REQUESTS_H
#define RECOUP_MODELS_STORAGE_REQUESTS_H

#include "models/world.h"

// Counts an operation that is being issued, its server requests and their price.
void storage_count_requests(struct model_world *w, const struct recoup_action *action,
                            enum model_storage_op op);

#endif
