// SPDX-License-Identifier: GPL-3.0-or-later
//
// What storage faults do to an operation. Internal to models/storage/.
#ifndef RECOUP_MODELS_STORAGE_FAULTS_H
#define RECOUP_MODELS_STORAGE_FAULTS_H

#include "models/world.h"

// Applies the faults that are active now to an operation that has just been issued. It may get an
// error and a later `due_ns`.
void storage_faults_apply(struct model_world *w, struct model_storage_operation *o);

#endif
