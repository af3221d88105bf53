// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/releases.h"

#include <stdio.h>

enum flink_exposure hazard_exposure_to(const struct hazard_check *check,
                                       const struct flink_defect *defect)
{
    struct flink_release release = flink_release_read(check->context->config->version);
    release.version = hazard_version(check);
    return config_avoids_defect(check->context->config, defect)
               ? FLINK_UNAFFECTED
               : flink_exposure_to(defect, release);
}

static const char *find_remedy(const struct hazard_context *context)
{
    if (context->scenario == NULL) {
        return "state the release with the image's tag, or with an overlay such as "
               "`flinkVersion: v1_20_6`";
    }
    // The key of an imported job is the release of a past run, which cannot fill a template.
    return context->scenario->is_imported && config_find_release_template(context->config) != NULL
               ? "pass the rendered file, in which the image has its tag"
               : "state the release with the scenario key " FLINK_RELEASE_KEY;
}

bool hazard_is_exposed(struct hazard_check *check)
{
    struct hazard_finding *finding = check->finding;
    const enum flink_exposure exposure = hazard_exposure_to(check, finding->hazard->defect);
    if (exposure != FLINK_PERHAPS_AFFECTED) {
        return exposure == FLINK_AFFECTED;
    }
    char risk[HAZARD_VALUE_SIZE];
    (void)snprintf(risk, sizeof(risk), "the job loses rows on %s, and no file shows its release",
                   finding->hazard->defect->releases);
    hazard_doubt_rows(check, risk, find_remedy(check->context));
    finding->severity = finding->severity == HAZARD_ERROR ? HAZARD_WARNING : finding->severity;
    return true;
}
