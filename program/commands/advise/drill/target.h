// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one deployment that a drill addresses, as fragments of shell commands. A name that the
// configuration does not determine becomes a shell variable, without which the command stops.
#ifndef RECOUP_COMMANDS_ADVISE_DRILL_TARGET_H
#define RECOUP_COMMANDS_ADVISE_DRILL_TARGET_H

#include "config/config.h"
#include "util/text.h"

enum drill_platform { DRILL_KUBERNETES, DRILL_COMPOSE, DRILL_DOCKER, DRILL_YARN, DRILL_STANDALONE };

// Returns where the configuration runs.
enum drill_platform drill_platform_of(const struct config *config);

// Appends `commands` with these placeholders replaced by quoted shell text:
//
//     @k      kubectl with the namespace
//     @s, @S  the label selector of the JobManager's and the TaskManagers' pods
//     @o, @O  a filter for the pod names of their Kubernetes object, if one is needed
//     @c, @C  the option that selects their container, if it is known
//     @f, @v  the file, and the JobManager's Compose service
//     @p      the REST port
void drill_expand(const struct config_file *file, const struct config *config, const char *commands,
                  struct util_text *out);

#endif
