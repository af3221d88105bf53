// SPDX-License-Identifier: GPL-3.0-or-later
//
// The configuration that a JobManager logged, for the catalogue of known issues.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGGED_CONFIG_H
#define RECOUP_TOOLS_POSTMORTEM_LOGGED_CONFIG_H

#include "hazards/catalogue.h"
#include "tools/postmortem/logs/story.h"

// It points into itself, so it must not be copied.
struct logged_config {
    bool is_known; // otherwise `context` has Flink's defaults
    struct hazard_context context;
    struct config_file file;
    struct config config;
};

// Reads the options of a process. `strategy` is a restart strategy as Flink logs it, which replaces
// the cluster's because a job can have its own; it may be NULL. To be released in any case.
void logged_config_read(struct logged_config *logged, const struct story_process *process,
                        const char *strategy);
// Frees the configuration.
void logged_config_release(struct logged_config *logged);

// Whether the JobManager that logged the event `start` of a job ran without high availability.
bool logged_config_lacks_ha(const struct logged_config *logged, const struct story_event *start);

#endif
