// SPDX-License-Identifier: GPL-3.0-or-later
//
// The version of a connector, as the names of its JARs show it.
#ifndef RECOUP_CONFIG_JARS_H
#define RECOUP_CONFIG_JARS_H

#include "config/config.h"

// Adds what the JARs in a text show. `place` is where that text stands.
void config_note_jars(const char *paths, struct config_place place, struct config_jars *jars);

#endif
