// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/date.h"

#include <stdio.h>
#include <string.h>

#include "sim/assert.h"
#include "sim/time_units.h"
#include "util/digits.h"

#define S_PER_DAY 86400
#define DIGITS "0123456789"

// The years begin in March here, so that a leap day is the last one.
int64_t util_days_until(int64_t year, int64_t month, int64_t day)
{
    int64_t y = month <= 2 ? year - 1 : year;
    int64_t m = month <= 2 ? month + 9 : month - 3;

    return 365 * y + y / 4 - y / 100 + y / 400 + (153 * m + 2) / 5 + day - 1 - 719468;
}

// --- reading -------------------------------------------------------------------------------------

// Skips one of the characters, and returns whether there was one.
static bool skip(const char **at, const char *characters)
{
    const bool is_found = **at != '\0' && strchr(characters, **at) != NULL;
    *at += is_found ? 1 : 0;
    return is_found;
}

// Reads exactly `count` digits. Returns -1 if there are fewer, or if their value exceeds `max`.
static int64_t read_number(const char **at, size_t count, int64_t max)
{
    uint64_t value;
    if (util_read_digits(*at, count, &value) < count) {
        return -1;
    }
    *at += count;
    return value <= (uint64_t)max ? (int64_t)value : -1;
}

static bool read_day(const char **at, int64_t *seconds)
{
    const int64_t year = read_number(at, 4, 9999);
    const bool has_separators = skip(at, "-/");
    const int64_t month = read_number(at, 2, 12);
    const bool is_consistent = skip(at, "-/") == has_separators;
    const int64_t day = read_number(at, 2, 31);
    // Eight digits alone are more likely a number.
    if (year < 1 || month < 1 || day < 1 || !is_consistent || (!has_separators && **at != 'T')) {
        return false;
    }
    const int64_t days = util_days_until(year, month, day);
    *seconds = days * S_PER_DAY;
    return month == 12 || days < util_days_until(year, month + 1, 1);
}

static bool read_fraction(const char **at, int64_t *nanos)
{
    const char *first = *at;
    for (int64_t weight = NS_PER_S / 10; **at >= '0' && **at <= '9'; (*at)++, weight /= 10) {
        *nanos += weight * (**at - '0');
    }
    return *at > first;
}

static bool read_clock(const char **at, struct util_date *date)
{
    // Spreadsheets omit the leading zero of the hour.
    const int64_t hour = read_number(at, strspn(*at, DIGITS) == 1 ? 1 : 2, 23);
    (void)skip(at, ":");
    const int64_t minute = read_number(at, 2, 59);
    const bool has_seconds = skip(at, ":") || strspn(*at, DIGITS) > 0;
    const int64_t second = has_seconds ? read_number(at, 2, 60) : 0;
    if (hour < 0 || minute < 0 || second < 0 ||
        (has_seconds && skip(at, ".,") && !read_fraction(at, &date->nanos))) {
        return false;
    }
    const bool is_am = strncmp(*at, " AM", 3) == 0;
    const bool is_pm = strncmp(*at, " PM", 3) == 0;
    *at += is_am || is_pm ? 3 : 0;
    date->has_clock = true;
    date->seconds += ((is_am ? hour % 12 : is_pm ? hour % 12 + 12 : hour) * 60 + minute) * 60;
    date->seconds += second;
    return !(is_am || is_pm) || (hour >= 1 && hour <= 12);
}

// The name of the zone after its offset: " CET" as Go writes it, or "[Europe/Berlin]" (RFC 9557).
static bool is_zone_name(const char *at)
{
    if (*at == '[') {
        return at[strlen(at) - 1] == ']';
    }
    return *at == '\0' ||
           (*at == ' ' && at[1 + strspn(at + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ+-" DIGITS)] == '\0');
}

// `at` is the rest of the text.
static bool read_zone(const char *at, struct util_date *date)
{
    (void)skip(&at, " ");
    date->has_zone = *at != '\0';
    const int sign = *at == '-' ? -1 : 1;
    if (!skip(&at, "+-")) {
        return *at == '\0' || strcmp(at, "UTC") == 0 || strcmp(at, "GMT") == 0 ||
               (skip(&at, "Zz") && *at != ' ' && is_zone_name(at));
    }
    const int64_t hours = read_number(&at, 2, 23);
    const bool has_minutes = skip(&at, ":") || strspn(at, DIGITS) > 0;
    const int64_t minutes = has_minutes ? read_number(&at, 2, 59) : 0;
    date->offset_s = (int32_t)(sign * (hours * 60 + minutes) * 60);
    date->seconds -= date->offset_s;
    return hours >= 0 && minutes >= 0 && is_zone_name(at);
}

bool util_date_read(const char *text, struct util_date *date)
{
    *date = (struct util_date){0};
    if (!read_day(&text, &date->seconds)) {
        return false;
    }
    return *text == '\0' ||
           (skip(&text, "Tt ") && read_clock(&text, date) && read_zone(text, date));
}

// --- writing -------------------------------------------------------------------------------------

void util_date_text(int64_t time_ns, char text[UTIL_DATE_TEXT])
{
    const int64_t days = time_ns / NS_PER_S / S_PER_DAY;
    const int second = (int)(time_ns / NS_PER_S % S_PER_DAY);
    int year = 1970;
    int month = 1;
    SIM_ASSERT(time_ns >= 0);
    while (util_days_until(year + 1, 1, 1) <= days) {
        year++;
    }
    while (month < 12 && util_days_until(year, month + 1, 1) <= days) {
        month++;
    }
    int size = snprintf(text, UTIL_DATE_TEXT, "%04d-%02d-%02dT%02d:%02d:%02d.%09d", year, month,
                        (int)(days - util_days_until(year, month, 1)) + 1, second / 3600,
                        second / 60 % 60, second % 60, (int)(time_ns % NS_PER_S));
    SIM_ALWAYS(size > 0 && size + 1 < (int)UTIL_DATE_TEXT);
    while (text[size - 1] == '0') {
        size--;
    }
    size -= text[size - 1] == '.' ? 1 : 0;
    memcpy(text + size, "Z", sizeof("Z"));
}
