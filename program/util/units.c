// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/units.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/assert.h"
#include "sim/time_units.h"

#define DECIMALS_MAX 9

// value / divisor with three significant digits, half up, without trailing zeros. divisor <= 2^42.
static void three_digits(char *out, size_t size, uint64_t value, uint64_t divisor)
{
    uint64_t whole = value / divisor;
    uint64_t rest = value % divisor;
    uint64_t scale = 1;
    uint64_t scaled;
    int decimals = 0;
    int length;

    if (whole >= 100) {
        whole += rest >= divisor - rest ? 1 : 0;
        (void)(whole < 1000 || whole >= 1000000
                   ? snprintf(out, size, "%" PRIu64, whole)
                   : snprintf(out, size, "%" PRIu64 ",%03" PRIu64, whole / 1000, whole % 1000));
        return;
    }
    // A scale of at most 1e3 keeps rest * scale below 2^53; smaller numbers are divided first.
    while ((whole * scale + rest * scale / divisor) < 100 && decimals < DECIMALS_MAX &&
           rest < UINT64_MAX / 20 / scale) {
        scale *= 10;
        decimals++;
    }
    scaled = whole * scale + (rest * scale + divisor / 2) / divisor;
    while (decimals > 0 && scaled % 10 == 0) {
        scaled /= 10;
        scale /= 10;
        decimals--;
    }
    SIM_ASSERT(decimals <= DECIMALS_MAX);
    length = snprintf(out, size, "%" PRIu64, scaled / scale);
    if (decimals > 0 && length > 0 && (size_t)length < size) {
        (void)snprintf(out + length, size - (size_t)length, ".%0*" PRIu64, decimals,
                       scaled % scale);
    }
}

static void units_with(char *text, uint64_t value, uint64_t divisor, const char *unit)
{
    char digits[32];

    three_digits(digits, sizeof(digits), value, divisor);
    (void)snprintf(text, UTIL_UNITS_SIZE, "%.18s %.12s", digits, unit);
}

// Two units, the smaller left out when it is 0: "3 min", "1 min 35 s". The value is in the smaller
// one.
static void two_units(char *buffer, uint64_t value, uint64_t per, const char *large,
                      const char *small)
{
    if (value % per == 0) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "%u %s", (unsigned)(value / per), large);
    } else {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "%u %s %u %s", (unsigned)(value / per), large,
                       (unsigned)(value % per), small);
    }
}

static void duration(char *buffer, uint64_t ns)
{
    uint64_t seconds = ns / NS_PER_S + (ns % NS_PER_S >= NS_PER_S / 2 ? 1 : 0);
    uint64_t minutes = seconds / 60 + (seconds % 60 >= 30 ? 1 : 0);
    uint64_t hours = minutes / 60 + (minutes % 60 >= 30 ? 1 : 0);

    if (ns == 0) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "0 s");
    } else if (ns < NS_PER_US) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "<1 us");
    } else if (ns < NS_PER_MS - NS_PER_US / 2) {
        units_with(buffer, ns, NS_PER_US, "us");
    } else if (ns < NS_PER_S - NS_PER_MS / 2) {
        units_with(buffer, ns, NS_PER_MS, "ms");
    } else if (ns < 60 * NS_PER_S - NS_PER_S / 20) {
        units_with(buffer, ns, NS_PER_S, "s");
    } else if (seconds < 3600) {
        two_units(buffer, seconds, 60, "min", "s");
    } else if (minutes < 24 * 60) {
        two_units(buffer, minutes, 60, "h", "min");
    } else if (hours < 1000) { // slot time, mostly, which is counted in slot-hours
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "%" PRIu64 " h", hours);
    } else {
        two_units(buffer, hours, 24, "d", "h");
    }
}

const char *util_duration(char buffer[UTIL_UNITS_SIZE], int64_t ns)
{
    char positive[UTIL_UNITS_SIZE];

    duration(positive, ns < 0 ? 0 - (uint64_t)ns : (uint64_t)ns);
    (void)snprintf(buffer, UTIL_UNITS_SIZE, "%s%.30s", ns < 0 ? "-" : "", positive);
    return buffer;
}

static const char *size_in(char *buffer, uint64_t bytes, const char *const units[5])
{
    uint32_t unit = 0;

    while (unit < 4 && bytes >> (10 * (unit + 1)) > 0) {
        unit++;
    }
    units_with(buffer, bytes, UINT64_C(1) << (10 * unit), units[unit]);
    return buffer;
}

const char *util_size(char buffer[UTIL_UNITS_SIZE], uint64_t bytes)
{
    return size_in(buffer, bytes, (const char *const[]){"B", "KiB", "MiB", "GiB", "TiB"});
}

const char *util_size_as_input(char buffer[UTIL_UNITS_SIZE], uint64_t bytes)
{
    return size_in(buffer, bytes, (const char *const[]){"b", "kb", "mb", "gb", "tb"});
}

const char *util_slot_time(char buffer[UTIL_UNITS_SIZE], int64_t ns)
{
    uint64_t value = ns < 0 ? 0 : (uint64_t)ns;

    if (value > 0 && value < NS_PER_MS) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "<0.001 slot-seconds");
    } else if (value < NS_PER_HOUR / 100) {
        units_with(buffer, value, NS_PER_S, "slot-seconds");
    } else {
        units_with(buffer, value, 3600 * NS_PER_S, "slot-hours");
    }
    return buffer;
}

const char *util_count(char buffer[UTIL_UNITS_SIZE], uint64_t count)
{
    if (count < 1000) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "%" PRIu64, count);
    } else if (count < 100000) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "%" PRIu64 ",%03" PRIu64, count / 1000,
                       count % 1000);
    } else if (count < 999500) {
        units_with(buffer, count, 1000, "k");
    } else {
        units_with(buffer, count, 1000000, "million");
    }
    return buffer;
}

const char *util_price(char buffer[UTIL_UNITS_SIZE], uint64_t nanousd)
{
    units_with(buffer, nanousd, UINT64_C(1000000000), "USD");
    return buffer;
}

const char *util_percent(char buffer[UTIL_UNITS_SIZE], uint64_t part, uint64_t whole)
{
    // Both are scaled down together until the product below cannot overflow.
    while (whole > (UINT64_C(1) << 42) || part > (UINT64_C(1) << 55)) {
        whole >>= 1;
        part >>= 1;
    }
    if (whole == 0) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "-");
    } else if (part > 0 && part < whole / 100000) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "<0.001%%");
    } else {
        units_with(buffer, part * 100, whole, "");
        buffer[strlen(buffer) - 1] = '%'; // replaces the space before the unit
    }
    return buffer;
}
