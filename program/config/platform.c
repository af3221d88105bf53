// SPDX-License-Identifier: GPL-3.0-or-later
//
// The platform on which a configuration runs.
#include <string.h>

#include "config/config.h"
#include "util/names.h"

enum evidence {
    EVIDENCE_NONE,
    EVIDENCE_WORDS,
    EVIDENCE_OPTION,     // it may be left over from another platform
    EVIDENCE_DEPLOYMENT, // a manifest, or an option that Flink sets when it deploys a cluster
    EVIDENCE_TARGET,
};

// An application reports the target "embedded" on every platform.
static const struct sign {
    const char *key; // a prefix if it ends in '.'
    const char *value_prefix;
    enum config_platform platform;
    enum evidence evidence;
} signs[] = {
    {"execution.target", "yarn", CONFIG_PLATFORM_YARN, EVIDENCE_TARGET},
    {"$internal.yarn.", "", CONFIG_PLATFORM_YARN, EVIDENCE_DEPLOYMENT},
    {"high-availability.cluster-id", "application_", CONFIG_PLATFORM_YARN, EVIDENCE_DEPLOYMENT},
    {"yarn.", "", CONFIG_PLATFORM_YARN, EVIDENCE_OPTION},
    {"execution.target", "kubernetes", CONFIG_PLATFORM_KUBERNETES, EVIDENCE_TARGET},
    {"kubernetes.internal.", "", CONFIG_PLATFORM_KUBERNETES, EVIDENCE_DEPLOYMENT},
    {"kubernetes.cluster-id", "", CONFIG_PLATFORM_KUBERNETES, EVIDENCE_OPTION},
};

// Returns the setting that has the sign, or NULL.
static const struct config_setting *find_sign(const struct config *config, const struct sign *sign)
{
    size_t size = strlen(sign->key) + (util_ends_with(sign->key, ".") ? 0 : 1);
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (!setting->overridden && strncmp(setting->key, sign->key, size) == 0 &&
            util_starts_with(setting->value, sign->value_prefix)) {
            return setting;
        }
    }
    return NULL;
}

// `setting` may be NULL. Otherwise it receives the evidence, if that is an option.
static enum evidence evidence_for(const struct config *config, enum config_platform platform,
                                  const struct config_setting **setting)
{
    enum evidence found = EVIDENCE_NONE;
    if (platform == CONFIG_PLATFORM_COMPOSE && config->jobmanager.kind == CONFIG_WORKLOAD_SERVICE) {
        found = EVIDENCE_DEPLOYMENT;
    }
    if (platform == CONFIG_PLATFORM_KUBERNETES && config->kubernetes_hint != CONFIG_HINT_NONE) {
        found =
            config->kubernetes_hint == CONFIG_HINT_MANIFEST ? EVIDENCE_DEPLOYMENT : EVIDENCE_WORDS;
    }
    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        const bool is_stronger = signs[i].platform == platform && signs[i].evidence > found;
        const struct config_setting *sign = is_stronger ? find_sign(config, &signs[i]) : NULL;
        found = sign != NULL ? signs[i].evidence : found;
        if (sign != NULL && setting != NULL) {
            *setting = sign;
        }
    }
    return found;
}

bool config_shows_platform(const struct config *config, struct config_place *place)
{
    const struct config_setting *setting = NULL;
    const enum evidence evidence = evidence_for(config, config_platform(config), &setting);
    *place = setting != NULL ? config_place_of(config, setting)
                             : (struct config_place){config->path, config->line};
    return evidence >= EVIDENCE_DEPLOYMENT;
}

enum config_platform config_platform(const struct config *config)
{
    enum config_platform best = CONFIG_PLATFORM_UNKNOWN;
    enum evidence strongest = EVIDENCE_NONE;
    for (enum config_platform p = CONFIG_PLATFORM_COMPOSE; p < CONFIG_PLATFORMS; p++) {
        enum evidence evidence = evidence_for(config, p, NULL);
        if (evidence > strongest) {
            best = p;
            strongest = evidence;
        } else if (evidence == strongest && evidence != EVIDENCE_NONE) {
            // Advice on a file needs a platform, but an imported job can leave it to --config.
            best = config->n_blocks > 0 ? p : CONFIG_PLATFORM_UNKNOWN;
        }
    }
    return best;
}

bool config_is_for_yarn(const struct config *config)
{
    return config_platform(config) == CONFIG_PLATFORM_YARN;
}

bool config_is_for_kubernetes(const struct config *config)
{
    return config_platform(config) == CONFIG_PLATFORM_KUBERNETES;
}

bool config_is_native_kubernetes(const struct config *config)
{
    return evidence_for(config, CONFIG_PLATFORM_KUBERNETES, NULL) == EVIDENCE_TARGET;
}

bool config_fixes_job_id(const struct config *config)
{
    return config->jobmanager.kind == CONFIG_WORKLOAD_OPERATOR ||
           config_find(config, CONFIG_MASTER, CONFIG_JOB_ID) != NULL;
}

bool config_is_session(const struct config *config)
{
    const struct config_setting *target = config_find(config, CONFIG_CLIENT, CONFIG_TARGET);
    return config->mode == CONFIG_MODE_SESSION ||
           (config->mode == CONFIG_MODE_UNKNOWN && target != NULL &&
            strcmp(target->value, "remote") == 0);
}
