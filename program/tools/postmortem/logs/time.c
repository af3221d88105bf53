// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE // timegm
#define _XOPEN_SOURCE 700
#include "tools/postmortem/logs/time.h"

#include <ctype.h>
#include <string.h>
#include <time.h>

#include "util/digits.h"

#define WITHIN 200u      // bytes of a line in which its time is looked for
#define SHORTEST 14u     // bytes of a date with its time
#define SERVICE_MAX 120u // bytes of "host java[123]: ", as journalctl and syslog have it
#define YEAR_MIN 1970
#define YEAR_MAX 2199

// `count` digits as a number; -1 where others stand there.
static int64_t digits(const char *text, size_t count)
{
    uint64_t value;

    return util_read_digits(text, count, &value) == count ? (int64_t)value : -1;
}

struct layout {
    const char *format; // for strptime
    size_t size;        // of a date in it; strptime alone would take fields with one digit
};

// Reads a date in this layout. Returns its size; 0 where none stands there.
static size_t read_layout(const char *at, const struct layout *layout, int64_t *at_ms)
{
    struct tm date = {0};

    if (strptime(at, layout->format, &date) != at + layout->size ||
        date.tm_year < YEAR_MIN - 1900 || date.tm_year > YEAR_MAX - 1900) {
        return 0;
    }
    *at_ms = (int64_t)timegm(&date) * 1000;
    return layout->size;
}

// The zone behind a time, "Z", "+01:00" or "-0530".
static void read_zone(const char *at, struct log_time *time)
{
    int64_t hours = at[0] == '+' || at[0] == '-' ? digits(at + 1, 2) : -1;
    int64_t minutes = hours < 0 ? -1 : digits(at + (at[3] == ':' ? 4 : 3), 2);

    time->zoned = at[0] == 'Z' || minutes >= 0;
    time->zone_ms = minutes < 0 ? 0
                                : (int32_t)((hours * 60 + minutes) * 60000) *
                                      (at[0] == '-' ? -1 : 1);
}

// A date with its time, fraction and zone. Returns its size; 0 where none stands there. Log4j has
// names for most of these: DEFAULT, ISO8601, ISO8601_BASIC, COMPACT, DATE.
static size_t read_date(const char *at, struct log_time *time)
{
    static const struct layout layouts[] = {
        {"%Y-%m-%d %T", 19},   {"%Y-%m-%dT%T", 19},   {"%Y/%m/%d %T", 19},  {"%Y/%m/%dT%T", 19},
        {"%Y%m%dT%H%M%S", 15}, {"%Y%m%d %H%M%S", 15}, {"%Y%m%d%H%M%S", 14}, {"%y/%m/%d %T", 17},
        {"%d.%m.%Y %T", 19},   {"%d %b %Y %T", 20},   {"%d-%b-%Y %T", 20},  {"%d/%b/%Y:%T", 20},
    };
    size_t size = 0;
    size_t i = 0;

    while (i < sizeof layouts / sizeof layouts[0] && size == 0) {
        size = read_layout(at, &layouts[i++], &time->at_ms);
    }
    if (size == 0) {
        return 0;
    }
    size += (at[size] == ',' || at[size] == '.' || at[size] == ':') &&
                    isdigit((unsigned char)at[size + 1]) != 0
                ? 1
                : 0;
    for (int64_t unit = 100; isdigit((unsigned char)at[size]) != 0; size++, unit /= 10) {
        time->at_ms += unit * (at[size] - '0');
    }
    read_zone(at + size, time);
    return size + strspn(at + size, "Z+-:0123456789");
}

// Whether a time may begin behind this character: the one in "(Version: 1.20.1, Date:2025-01-28T"
// is not the line's.
static bool is_edge(char before)
{
    return isdigit((unsigned char)before) == 0 && strchr(":-./_", before) == NULL;
}

// Where Flink's own line may begin behind the time of a collector.
static size_t skip_collected(const char *line, size_t at)
{
    static const char *const runtimes[] = {"stdout F ", "stderr F ", "stdout P ", "stderr P "};
    const char *service;

    if (line[at] != ' ' && line[at] != '\t') {
        return at;
    }
    at++;
    for (size_t i = 0; i < sizeof runtimes / sizeof runtimes[0]; i++) {
        if (strncmp(line + at, runtimes[i], 9) == 0) {
            return at + 9;
        }
    }
    service = strstr(line + at, "]: ");
    return service != NULL && service < line + at + SERVICE_MAX
               ? (size_t)(service - line) + strlen("]: ")
               : at;
}

bool log_time_read(struct log_time *time, const char *line, size_t size)
{
    struct log_time own;
    size_t taken = 0;
    size_t at = 0;

    memset(time, 0, sizeof *time);
    if (size > 13 && digits(line, 13) > 0 && line[13] == ' ') {
        time->at_ms = digits(line, 13);
        return true;
    }
    for (; at + SHORTEST <= size && at < WITHIN; at++) {
        bool begins = line[at] >= '0' && line[at] <= '9' && (at == 0 || is_edge(line[at - 1]));

        taken = begins ? read_date(line + at, time) : 0;
        if (taken > 0) {
            break;
        }
    }
    if (taken == 0) {
        return false;
    }
    at = skip_collected(line, at + taken);
    if (at + SHORTEST <= size && read_date(line + at, &own) > 0) {
        *time = own;
        time->collected = true;
    }
    return true;
}
