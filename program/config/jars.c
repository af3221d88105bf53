// SPDX-License-Identifier: GPL-3.0-or-later
#include "config/jars.h"

#include <string.h>

#include "config/parts.h"
#include "util/digits.h"
#include "util/names.h"

#define DIGITS "0123456789"
#define ICEBERG_JAR "iceberg-flink-"
#define PAIMON_JAR "paimon-flink-"
#define JAR_KEYS "pipeline.jars pipeline.classpaths yarn.ship-files user.artifacts.artifact-list"

// Takes a number of one or two digits, and the separator after it.
static bool take_number(const char **at, char separator, unsigned *number)
{
    uint64_t value;
    size_t size = util_read_digits(*at, 2, &value);
    if (size == 0 || (*at)[size] != separator) {
        return false;
    }
    *number = (unsigned)value;
    *at += size + 1;
    return true;
}

static unsigned older_of(unsigned known, unsigned version)
{
    return known == 0 || version < known ? version : known;
}

// Takes the version of Flink from the rest of a name such as paimon-flink-1.20-0.9.0.jar, and then
// that of the connector.
static bool take_versions(const char **at, unsigned *flink, unsigned *own)
{
    unsigned numbers[4];
    if (!take_number(at, '.', &numbers[0]) || !take_number(at, '-', &numbers[1]) ||
        !take_number(at, '.', &numbers[2]) || !take_number(at, '.', &numbers[3])) {
        return false;
    }
    *flink = numbers[0] * 100 + numbers[1];
    *own = numbers[2] * 100 + numbers[3];
    return true;
}

void config_note_jars(const char *paths, struct config_place place, struct config_jars *jars)
{
    unsigned flink = 0, own = 0;
    for (const char *at = strstr(paths, ICEBERG_JAR); at != NULL; at = strstr(at, ICEBERG_JAR)) {
        at += strlen(ICEBERG_JAR);
        at += util_starts_with(at, "runtime-") ? strlen("runtime-") : 0;
        if (take_versions(&at, &flink, &own)) {
            jars->iceberg_version = older_of(jars->iceberg_version, own);
            jars->iceberg_module = older_of(jars->iceberg_module, flink);
        }
    }
    for (const char *at = strstr(paths, PAIMON_JAR); at != NULL; at = strstr(at, PAIMON_JAR)) {
        at += strlen(PAIMON_JAR);
        if (take_versions(&at, &flink, &own) && own < 100) {
            jars->early_paimon = place;
        }
    }
    if (strstr(paths, "connector-mysql-cdc") != NULL ||
        strstr(paths, "cdc-pipeline-connector-mysql") != NULL) {
        jars->cdc = place;
    }
}

unsigned config_version_number(const char *text)
{
    const char *at = text + strcspn(text, DIGITS);
    char after_major = at[strspn(at, DIGITS)];
    unsigned major = 0, minor = 0;
    if (!take_number(&at, after_major, &major)) {
        return 0;
    }
    size_t size = after_major == '.' ? strspn(at, DIGITS) : 0;
    return size == 0 || take_number(&at, at[size], &minor) ? major * 100 + minor : 0;
}

static struct config_jars find_jars(const struct config *config)
{
    struct config_jars jars = config->script.jars;
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (!setting->overridden && config_is_one_of(setting->key, JAR_KEYS)) {
            config_note_jars(setting->value, config_place_of(config, setting), &jars);
        }
    }
    return jars;
}

unsigned config_iceberg_version(const struct config *config)
{
    return find_jars(config).iceberg_version;
}

bool config_avoids_defect(const struct config *config, const struct flink_defect *defect)
{
    return defect->iceberg_module != 0 &&
           find_jars(config).iceberg_module >= defect->iceberg_module;
}

const char *config_find_unattributed_source(const struct config *config, bool reads_paimon,
                                            struct config_place *place)
{
    const struct config_jars jars = find_jars(config);
    for (const struct config_source *at = config->script.sources; at != NULL; at = at->next) {
        reads_paimon = reads_paimon || at->connector == scenario_connectors_find("paimon");
    }
    const struct config_named_place sources[] = {
        config->script.unattributed_source,
        {"a source of Flink CDC", config->cdc_pipeline},
        {"a source of Flink CDC", jars.cdc},
        {reads_paimon ? "the source of a Paimon before 1.0" : NULL, jars.early_paimon}};
    for (size_t i = 0; i < sizeof(sources) / sizeof(sources[0]); i++) {
        if (sources[i].name != NULL && sources[i].place.path != NULL) {
            *place = sources[i].place;
            return sources[i].name;
        }
    }
    return NULL;
}
