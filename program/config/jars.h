// SPDX-License-Identifier: GPL-3.0-or-later
//
// The version of a connector, as the names of its JARs show it.
#ifndef RECOUP_CONFIG_JARS_H
#define RECOUP_CONFIG_JARS_H

#include "config/config.h"

// Lowers `oldest` to the versions of each Iceberg JAR in a text.
void config_note_iceberg_jars(const char *paths, struct config_iceberg *oldest);

#endif
