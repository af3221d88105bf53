// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink configuration that imported scenarios refer to. It is given as FILE or FILE#NAME.
#ifndef RECOUP_IMPORT_CONFIG_PATH_H
#define RECOUP_IMPORT_CONFIG_PATH_H

#include "util/text.h"

// Returns whether a scenario can use the layers of a configuration, the first being its base.
// Otherwise appends the reasons to `errors`. `shows_platform`: they decide the preset.
bool import_config_is_valid(const char *const *layers, uint32_t n, bool *shows_platform,
                            struct util_text *errors);
// Appends the YAML value of `config-file`. Its paths are relative to the existing `folder`, so that
// a repository with both can be moved, or as given if `folder` is NULL. Returns false after a
// message in `errors`.
bool import_config_value(const char *const *layers, uint32_t n, const char *folder,
                         struct util_text *value, struct util_text *errors);

#endif
