// SPDX-License-Identifier: GPL-3.0-or-later
//
// How often JobManagers die, and in which time the jobs ran, as people say it.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "advisor/fleet/answer.h"

#define RATE_MAX 1e6
#define PERIOD_DAYS_MAX 36500.0

// A unit of time, one or many, in days; 0: none.
static double days_of(const char *unit)
{
    static const struct {
        const char *name;
        double days;
    } units[] = {{"hour", 1.0 / 24}, {"day", 1}, {"week", 7}, {"month", 30}, {"year", 360}};

    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        size_t size = strlen(units[i].name);

        if (strncasecmp(unit, units[i].name, size) == 0 &&
            (unit[size] == '\0' || strcmp(unit + size, "s") == 0)) {
            return units[i].days;
        }
    }
    return 0;
}

// A number above 0, and nothing else.
static bool read_number(const char *text, double most, double *number)
{
    char *end;

    if (strspn(text, "0123456789.") != strlen(text)) { // neither "inf" nor "0x1"
        return false;
    }
    *number = strtod(text, &end);
    return end != text && *end == '\0' && *number > 0 && *number <= most;
}

bool fleet_read_crashes(const char *text, double *crashes_a_month)
{
    char each[8], who[16], number[32], a[8], unit[16];
    int end = 0;
    double count;

    if (sscanf(text, " %7s %15s %31s %7s %15s %n", each, who, number, a, unit, &end) != 5 ||
        text[end] != '\0' || strcasecmp(each, "each") != 0 || strcasecmp(who, "JobManager") != 0 ||
        !read_number(number, RATE_MAX, &count)) {
        return false;
    }
    if ((strcasecmp(a, "a") != 0 && strcasecmp(a, "an") != 0 && strcasecmp(a, "per") != 0) ||
        days_of(unit) <= 0) {
        return false;
    }
    *crashes_a_month = count * days_of("month") / days_of(unit);
    return true;
}

bool fleet_read_period(const char *text, int64_t *period_ns)
{
    char number[32], unit[16];
    int end = 0;
    double count;

    if (sscanf(text, " %31s %15s %n", number, unit, &end) != 2 || text[end] != '\0' ||
        !read_number(number, PERIOD_DAYS_MAX, &count) ||
        count * days_of(unit) > PERIOD_DAYS_MAX) {
        return false;
    }
    *period_ns = (int64_t)(count * days_of(unit) * (double)FLEET_NS_PER_DAY);
    return *period_ns > 0;
}
