// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenarios/loader/times.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/loader/loader.h"
#include "sim/time_units.h"
#include "util/date.h"

#define DATE_MIN_NS (NS_PER_HOUR * 24 * 9131) // 1995-01-01; no history is as long as that
#define DIGITS "0123456789"

_Static_assert(sizeof(struct scenario_time_text) >= SCENARIO_UNITS_TEXT &&
                   sizeof(struct scenario_time_text) >= UTIL_DATE_TEXT,
               "it holds either");

bool scenario_time_is_date(int64_t time_ns)
{
    return time_ns >= DATE_MIN_NS;
}

struct scenario_time_text scenario_time_text(int64_t time_ns)
{
    struct scenario_time_text time;
    if (scenario_time_is_date(time_ns)) {
        util_date_text(time_ns, time.text);
    } else {
        scenario_units_duration_text(time_ns, time.text);
    }
    return time;
}

// Whether a text begins like 2026-01-31, 1/31/2026, 31.01.26 or 20260131T. Thousands, as in
// 1.000.000, have three digits.
static bool looks_like_date(const char *text)
{
    const size_t first = strspn(text, DIGITS);
    const char separator = text[first];
    if (first == 0 || separator == '\0' || strchr("-/.", separator) == NULL) {
        return first == 8 && separator == 'T';
    }
    const size_t second = strspn(text + first + 1, DIGITS);
    return (second == 1 || second == 2) && text[first + 1 + second] == separator;
}

static bool read_date(struct scenario_loader *loader, const char *text, struct scenario_place place,
                      int64_t *time_ns)
{
    struct util_date date;
    if (strspn(text, DIGITS) <= 2) {
        scenario_error(loader, place,
                       "'%s' is ambiguous, because either the day or the month can come first; "
                       "write year-month-day, as in 2027-01-31 14:05",
                       scenario_quote(loader, text));
        return false;
    }
    if (!util_date_read(text, &date)) {
        scenario_error(loader, place,
                       "'%s' is not a valid date; write it as 2027-01-31 14:05:00, with an "
                       "optional Z or offset such as +01:00",
                       scenario_quote(loader, text));
        return false;
    }
    if (date.seconds < DATE_MIN_NS / NS_PER_S || date.seconds >= SIM_LAW_MAX / NS_PER_S) {
        scenario_error(loader, place, "'%s' is out of range; a date must be from 1995 to 2042",
                       scenario_quote(loader, text));
        return false;
    }
    loader->has_offset_date = loader->has_offset_date || date.offset_s != 0;
    if (!date.has_zone && loader->zoneless_date.file == NULL) {
        loader->zoneless_date = place;
    }
    *time_ns = date.seconds * NS_PER_S + date.nanos;
    return true;
}

enum scenario_date scenario_read_date(struct scenario_loader *loader, const char *text,
                                      struct scenario_place place, enum scenario_law_unit unit,
                                      int64_t *time_ns)
{
    if (!looks_like_date(text)) {
        return SCENARIO_NO_DATE;
    }
    if (unit != SCENARIO_LAW_TIME) {
        scenario_error(loader, place,
                       "'%s' is a date; write a %s. Only a list in a fault's 'at' can have dates, "
                       "and only with history-start",
                       scenario_quote(loader, text),
                       unit == SCENARIO_LAW_BYTES ? "size" : "duration");
        return SCENARIO_BAD_DATE;
    }
    return read_date(loader, text, place, time_ns) ? SCENARIO_DATE : SCENARIO_BAD_DATE;
}

// The units are a factor of 1,000 apart, so at most one of them gives a date within the range.
bool scenario_read_unix_time(const char *number, int64_t *time_ns)
{
    static const char *const units[] = {"s", "ms", "us", "ns"};
    char text[64];
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]) && strlen(number) < 40; i++) {
        (void)snprintf(text, sizeof(text), "%.40s %s", number, units[i]);
        if (scenario_units_measured(text, false, time_ns) == SCENARIO_UNITS_OK &&
            scenario_time_is_date(*time_ns)) {
            return true;
        }
    }
    return false;
}
