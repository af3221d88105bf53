// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a stored result may keep of a Flink option, whose value can be a secret.
//
// Secret options and addresses are omitted. An option that Flink only passes on has no value. Of
// the others, only numbers and booleans are kept, and 16 bits of a digest for any other text. If a
// text hints at a secret, the digest omits what seems to be the value of another option in it.
#ifndef RECOUP_DATABASE_OPTION_VALUES_H
#define RECOUP_DATABASE_OPTION_VALUES_H

#include "config/config.h"

#define DATABASE_OPTION_VALUE_SIZE 32u

// Whether an option is a secret or an address.
bool database_option_is_omitted(const char *key);
// Writes the value that the processes of a cluster have for an option that is not omitted: "8g",
// "digest 5e1f" or "not recorded". It is "" if nothing of the value may be kept.
void database_option_value(const struct config *config, const char *key,
                           char out[DATABASE_OPTION_VALUE_SIZE]);
// The same for one setting of any option. A boolean is kept even if Flink only passes it on.
void database_setting_value(const struct config_setting *setting,
                            char out[DATABASE_OPTION_VALUE_SIZE]);

#endif
