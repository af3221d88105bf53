// SPDX-License-Identifier: GPL-3.0-or-later
#include "config/jars.h"

#include <string.h>

#include "config/parts.h"
#include "util/digits.h"
#include "util/names.h"

#define DIGITS "0123456789"
#define ICEBERG_JAR "iceberg-flink-"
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

// Flink's version comes first, as in iceberg-flink-runtime-1.20-1.7.2.jar.
void config_note_iceberg_jars(const char *paths, struct config_iceberg *oldest)
{
    for (const char *at = strstr(paths, ICEBERG_JAR); at != NULL; at = strstr(at, ICEBERG_JAR)) {
        unsigned flink_major = 0, flink_minor = 0, major = 0, minor = 0;
        at += strlen(ICEBERG_JAR);
        at += util_starts_with(at, "runtime-") ? strlen("runtime-") : 0;
        if (take_number(&at, '.', &flink_major) && take_number(&at, '-', &flink_minor) &&
            take_number(&at, '.', &major) && take_number(&at, '.', &minor)) {
            oldest->version = older_of(oldest->version, major * 100 + minor);
            oldest->module = older_of(oldest->module, flink_major * 100 + flink_minor);
        }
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

static struct config_iceberg find_iceberg(const struct config *config)
{
    struct config_iceberg oldest = config->script.iceberg;
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (!setting->overridden && config_is_one_of(setting->key, JAR_KEYS)) {
            config_note_iceberg_jars(setting->value, &oldest);
        }
    }
    return oldest;
}

unsigned config_iceberg_version(const struct config *config)
{
    return find_iceberg(config).version;
}

bool config_avoids_defect(const struct config *config, const struct flink_defect *defect)
{
    return defect->iceberg_module != 0 && find_iceberg(config).module >= defect->iceberg_module;
}
