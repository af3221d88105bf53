// SPDX-License-Identifier: GPL-3.0-or-later
//
// Dates in the Gregorian calendar. libc's functions depend on the locale and the time zone, and the
// browser simulator lacks them.
#ifndef RECOUP_UTIL_DATE_H
#define RECOUP_UTIL_DATE_H

#include <stdbool.h>
#include <stdint.h>

#define UTIL_DATE_TEXT 32u

struct util_date {
    int64_t seconds;  // since 1970-01-01T00:00:00Z
    int64_t nanos;    // of the next second
    bool has_clock;   // a time of day
    bool has_zone;    // otherwise it was read as UTC
    int32_t offset_s; // of that zone
};

// The number of days from 1970-01-01. `month` and `day` count from 1.
int64_t util_days_until(int64_t year, int64_t month, int64_t day);
// Reads an ISO 8601 date with an optional time and zone, such as "2027-01-31T14:05:00+01:00". A
// space may replace the T, slashes the hyphens, and UTC the Z. AM or PM may follow the time, and
// a zone's name its offset. Returns false for any other text, and for a day or a time that does not
// exist.
bool util_date_read(const char *text, struct util_date *date);
// Writes a time since 1970, which must not be negative, as "2027-01-31T13:05:00Z".
void util_date_text(int64_t time_ns, char text[UTIL_DATE_TEXT]);

#endif
