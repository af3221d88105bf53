// SPDX-License-Identifier: GPL-3.0-or-later
//
// The effect of a power loss on the files of the event log.
#ifndef RECOUP_MODELS_STORAGE_POWER_LOSS_H
#define RECOUP_MODELS_STORAGE_POWER_LOSS_H

#include "models/storage_state.h"

struct model_world;

// Records what a successful operation has made durable. `bytes_read` is the result of a READ.
void storage_note_durable(struct model_world *w, const struct model_storage_operation *operation,
                          size_t bytes_read);
// The host of master `incarnation` loses power. Leaves each file in its cache in a random state
// that the device permits. Sets w->error when out of memory.
void storage_lose_cache(struct model_world *w, uint32_t incarnation);

#endif
