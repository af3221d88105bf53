// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/iceberg.h"

#include <stdio.h>
#include <string.h>

// Iceberg supports Flink 2.x only from 1.10 on.
static bool knows_version(const struct hazard_check *check)
{
    return config_iceberg_version(check->context->config) != 0 || hazard_version(check) >= 200 ||
           hazard_job_has(&check->context->job, JOB_STATED_ICEBERG);
}

bool hazard_doubts_iceberg_version(struct hazard_check *check, bool overwrites)
{
    const struct hazard_context *context = check->context;
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        bool has_mode = overwrites ? at->overwrites : !at->overwrites && !at->upserts;
        if (has_mode && config_requests_iceberg_v2(context->config, at) && !knows_version(check)) {
            hazard_describe(check, KEY_RECOVERY,
                            "The job needs Iceberg 1.8 or later, and the files show no version. "
                            "Older ones ignore %s, so %s.",
                            at->connector->commit_option,
                            overwrites ? "a recovery can make the table unreadable"
                                       : "a failure can append all rows again");
            hazard_doubt_remedy(
                check, at->place,
                overwrites
                    ? "Before Iceberg 1.8, upgrade it or do not use job recovery."
                    : "Before Iceberg 1.8, upgrade it or check the output after a failover.");
            hazard_doubt_rows(check,
                              "Iceberg before 1.8 ignores the option for Sink V2, and no file "
                              "shows its version",
                              context->scenario != NULL
                                  ? "name its JAR in ADD JAR or pipeline.jars, or give the stage "
                                    "'sink: iceberg' for Iceberg 1.8 or later"
                                  : "name its JAR in ADD JAR or pipeline.jars");
            return true;
        }
    }
    return false;
}

void hazard_mention_old_iceberg(struct hazard_check *check)
{
    unsigned version = config_iceberg_version(check->context->config);
    char *message = check->finding->message;
    size_t size = strlen(message);
    if (config_predates_iceberg_v2(check->context->config)) {
        (void)snprintf(message + size, sizeof(check->finding->message) - size,
                       " Before Flink 1.19, Iceberg has no Sink V2 and ignores its option.");
    } else if (version != 0 && version < CONFIG_ICEBERG_V2_VERSION) {
        (void)snprintf(message + size, sizeof(check->finding->message) - size,
                       " The files name Iceberg %u.%u, which ignores the option for Sink V2.",
                       version / 100, version % 100);
    }
}

bool hazard_iceberg_needs_upgrade(const struct config *config)
{
    return config_predates_iceberg_v2(config) ||
           (flink_exposure_to(&flink_skips_final_commit, flink_release_read(config->version)) ==
                FLINK_AFFECTED &&
            !config_avoids_defect(config, &flink_skips_final_commit));
}

const char *hazard_iceberg_remedy(const struct config *config)
{
    return hazard_iceberg_needs_upgrade(config) ? HAZARD_ICEBERG_UPGRADE_REMEDY
                                                : HAZARD_ICEBERG_REMEDY;
}
