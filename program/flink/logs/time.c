// SPDX-License-Identifier: GPL-3.0-or-later
#include "flink/logs/time.h"

#include <ctype.h>
#include <string.h>

#include "util/date.h"

#define WITHIN 200u      // bytes of a line in which its time is looked for
#define SHORTEST 14u     // bytes of a date with its time
#define SERVICE_MAX 120u // bytes of "host java[123]: ", as journalctl and syslog have it

// `count` digits as a number; -1 where others stand there.
static int64_t digits(const char *text, size_t count)
{
    int64_t value = 0;

    for (size_t i = 0; i < count; i++) {
        if (text[i] < '0' || text[i] > '9') {
            return -1;
        }
        value = 10 * value + (text[i] - '0');
    }
    return value;
}

// 1 for "Jan"; -1 for none.
static int64_t month_called(const char *name)
{
    static const char names[] = "JanFebMarAprMayJunJulAugSepOctNovDec";

    for (int64_t i = 0; i < 12; i++) {
        if (strncmp(name, names + 3 * i, 3) == 0) {
            return i + 1;
        }
    }
    return -1;
}

// One part of a date: its letter in a layout, how long it is, and what it may be.
struct part {
    char letter;
    size_t size;
    int64_t least, most;
};

static const struct part parts[] = {
    {'y', 4, 1970, 2199}, {'Y', 2, 0, 99}, {'m', 2, 1, 12}, {'b', 3, 1, 12},
    {'d', 2, 1, 31},      {'H', 2, 0, 23}, {'M', 2, 0, 59}, {'S', 2, 0, 60},
};

#define N_PARTS (sizeof parts / sizeof parts[0])

// The part that a letter stands for; N_PARTS: it stands for itself.
static size_t part_of(char letter)
{
    size_t i = 0;

    while (i < N_PARTS && parts[i].letter != letter) {
        i++;
    }
    return i;
}

// Reads a date in this layout. Returns its size; 0 where none stands there.
static size_t read_layout(const char *at, const char *layout, int64_t *at_ms)
{
    int64_t found[N_PARTS + 1] = {0};
    size_t size = 0;

    for (; *layout != '\0'; layout++) {
        size_t i = part_of(*layout);
        int64_t value;

        if (i == N_PARTS) {
            if (at[size] != *layout && (*layout != 'T' || at[size] != ' ')) {
                return 0;
            }
            size++;
            continue;
        }
        value = parts[i].letter == 'b' ? month_called(at + size) : digits(at + size, parts[i].size);
        if (value < parts[i].least || value > parts[i].most) {
            return 0;
        }
        found[i] = value;
        size += parts[i].size;
    }
    *at_ms = (((util_days_until(found[0] > 0 ? found[0] : 2000 + found[1], found[2] + found[3],
                                found[4]) *
                    24 +
                found[5]) *
                   60 +
               found[6]) *
                  60 +
              found[7]) *
             1000;
    return size;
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
// names for most of these: DEFAULT, ISO8601, ISO8601_BASIC, COMPACT, DATE. "T" may be a blank.
static size_t read_date(const char *at, struct log_time *time)
{
    static const char *const layouts[] = {
        "y-m-dTH:M:S", "y/m/dTH:M:S", "ymdTHMS",     "ymdHMS",      "Y/m/dTH:M:S",
        "d.m.yTH:M:S", "d b yTH:M:S", "d-b-yTH:M:S", "d/b/y:H:M:S",
    };
    size_t size = 0;
    size_t i = 0;

    while (i < sizeof layouts / sizeof layouts[0] && size == 0) {
        size = read_layout(at, layouts[i++], &time->at_ms);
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
