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

// Flink's version comes first, as in iceberg-flink-runtime-1.20-1.7.2.jar.
void config_note_iceberg_jars(const char *paths, unsigned *oldest)
{
    for (const char *at = strstr(paths, ICEBERG_JAR); at != NULL; at = strstr(at, ICEBERG_JAR)) {
        unsigned flink = 0, major = 0, minor = 0;
        at += strlen(ICEBERG_JAR);
        at += util_starts_with(at, "runtime-") ? strlen("runtime-") : 0;
        if (take_number(&at, '.', &flink) && take_number(&at, '-', &flink) &&
            take_number(&at, '.', &major) && take_number(&at, '.', &minor)) {
            unsigned version = major * 100 + minor;
            *oldest = *oldest == 0 || version < *oldest ? version : *oldest;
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

unsigned config_iceberg_version(const struct config *config)
{
    unsigned oldest = config->script.iceberg_version;
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (!setting->overridden && config_is_one_of(setting->key, JAR_KEYS)) {
            config_note_iceberg_jars(setting->value, &oldest);
        }
    }
    return oldest;
}
