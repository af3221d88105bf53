// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink configuration that imported scenarios refer to. It is given as FILE or FILE#NAME.
#ifndef RECOUP_IMPORTERS_CONFIG_PATH_H
#define RECOUP_IMPORTERS_CONFIG_PATH_H

#include "util/text.h"

// Returns whether a scenario can use the configuration. Otherwise appends the reasons to `errors`.
bool import_config_is_valid(const char *config, struct results_text *errors);
// Appends its path relative to the existing `folder`, so that a repository with both can be moved.
// Returns false after a message in `errors`.
bool import_config_path(const char *config, const char *folder, struct results_text *path,
                        struct results_text *errors);

#endif
