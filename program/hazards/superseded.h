// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings that a fix leaves without effect.
#ifndef RECOUP_HAZARDS_SUPERSEDED_H
#define RECOUP_HAZARDS_SUPERSEDED_H

#include "hazards/catalogue.h"

// Iterates over the settings to delete with a finding's fix: the options of a restart strategy that
// is no longer used, and repetitions and deprecated names of an option that the fix sets. Each is
// in the block of one of the fix's options, and none is an option's `replaces`. `previous` is NULL
// for the first one. Returns NULL after the last.
const struct config_setting *hazard_next_superseded(const struct hazard_context *context,
                                                    const struct hazard_finding *finding,
                                                    const struct config_setting *previous);

// The block of a setting that hazard_next_superseded returned, for hazard_path.
const struct config_block *hazard_superseded_block(const struct hazard_context *context,
                                                   const struct config_setting *setting);

#endif
