// SPDX-License-Identifier: GPL-3.0-or-later
//
// Numbers with units: text to integers and back. A value is exact or it is refused; no double is
// used for it. Units have the same names everywhere: Flink's (TimeUtils, MemorySize), and those
// that screens print.
// Inside `config` a value means what it means to Flink: a whole number, a bare one being
// milliseconds or bytes. Sizes may also be spelled out; "megabytes" is a long name of Flink's mb.
#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "sim/law.h"
#include "util/digits.h"

#define FRACTION_DIGITS_MAX 9u

struct unit {
    const char *name;
    int64_t factor;
};

static const struct unit duration_units[] = {
    {"d", INT64_C(86400000000000)}, {"h", INT64_C(3600000000000)}, {"min", INT64_C(60000000000)},
    {"s", INT64_C(1000000000)},     {"ms", INT64_C(1000000)},      {"us", INT64_C(1000)},
    {"ns", 1},                      {NULL, 0},
};

static const struct unit size_units[] = {
    {"tb", INT64_C(1) << 40}, {"gb", INT64_C(1) << 30}, {"mb", INT64_C(1) << 20},
    {"kb", INT64_C(1) << 10}, {"b", 1},                 {NULL, 0},
};

static const struct unit slot_time_units[] = {
    {"slot-h", INT64_C(3600000000000)},
    {"slot-hour", INT64_C(3600000000000)},
    {"slot-hours", INT64_C(3600000000000)},
    {"slot-s", INT64_C(1000000000)},
    {"slot-second", INT64_C(1000000000)},
    {"slot-seconds", INT64_C(1000000000)},
    {NULL, 0},
};

static const struct unit price_units[] = {
    {"usd", 1000000000}, {"micro-usd", 1000}, {"nano-usd", 1}, {NULL, 0}};
static const struct unit count_units[] = {{"k", 1000}, {"million", 1000000}, {NULL, 0}};
static const struct unit share_units[] = {{"%", SIM_LAW_NANO / 100}, {NULL, 0}};

static const struct unit duration_names[] = {
    {"", INT64_C(1000000)},
    {"d", INT64_C(86400000000000)},
    {"day", INT64_C(86400000000000)},
    {"days", INT64_C(86400000000000)},
    {"h", INT64_C(3600000000000)},
    {"hour", INT64_C(3600000000000)},
    {"hours", INT64_C(3600000000000)},
    {"min", INT64_C(60000000000)},
    {"m", INT64_C(60000000000)},
    {"minute", INT64_C(60000000000)},
    {"minutes", INT64_C(60000000000)},
    {"s", INT64_C(1000000000)},
    {"sec", INT64_C(1000000000)},
    {"secs", INT64_C(1000000000)},
    {"second", INT64_C(1000000000)},
    {"seconds", INT64_C(1000000000)},
    {"ms", INT64_C(1000000)},
    {"milli", INT64_C(1000000)},
    {"millis", INT64_C(1000000)},
    {"millisecond", INT64_C(1000000)},
    {"milliseconds", INT64_C(1000000)},
    {"us", INT64_C(1000)},
    {"\xc2\xb5s", INT64_C(1000)},
    {"micro", INT64_C(1000)},
    {"micros", INT64_C(1000)},
    {"microsecond", INT64_C(1000)},
    {"microseconds", INT64_C(1000)},
    {"ns", 1},
    {"nano", 1},
    {"nanos", 1},
    {"nanosecond", 1},
    {"nanoseconds", 1},
    {NULL, 0},
};

static const struct unit size_names[] = {
    {"", 1},
    {"b", 1},
    {"byte", 1},
    {"bytes", 1},
    {"k", INT64_C(1) << 10},
    {"kb", INT64_C(1) << 10},
    {"kib", INT64_C(1) << 10},
    {"kibibyte", INT64_C(1) << 10},
    {"kibibytes", INT64_C(1) << 10},
    {"kilobyte", INT64_C(1) << 10},
    {"kilobytes", INT64_C(1) << 10},
    {"m", INT64_C(1) << 20},
    {"mb", INT64_C(1) << 20},
    {"mib", INT64_C(1) << 20},
    {"mebibyte", INT64_C(1) << 20},
    {"mebibytes", INT64_C(1) << 20},
    {"megabyte", INT64_C(1) << 20},
    {"megabytes", INT64_C(1) << 20},
    {"g", INT64_C(1) << 30},
    {"gb", INT64_C(1) << 30},
    {"gib", INT64_C(1) << 30},
    {"gibibyte", INT64_C(1) << 30},
    {"gibibytes", INT64_C(1) << 30},
    {"gigabyte", INT64_C(1) << 30},
    {"gigabytes", INT64_C(1) << 30},
    {"t", INT64_C(1) << 40},
    {"tb", INT64_C(1) << 40},
    {"tib", INT64_C(1) << 40},
    {"tebibyte", INT64_C(1) << 40},
    {"tebibytes", INT64_C(1) << 40},
    {"terabyte", INT64_C(1) << 40},
    {"terabytes", INT64_C(1) << 40},
    {NULL, 0},
};

// A decimal number as digits * 10^-places.
struct decimal {
    int64_t digits;
    uint32_t places;
};

enum number_kind {
    NUMBER_WHOLE,    // Flink's: digits alone
    NUMBER_EXACT,    // a fraction and an exponent are fine, but nothing may be lost
    NUMBER_MEASURED, // what a clock or a spreadsheet gave: rounded to a whole ns or byte
};

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

// An exponent as spreadsheets and R write it: "1.2e+05". False if none stands at *text.
static bool exponent_read(const char **text, int32_t *exponent)
{
    const char *p = *text + 1;
    bool negative = **text != '\0' && *p == '-';
    if (**text != 'e' && **text != 'E') {
        return false;
    }
    p += *p == '-' || *p == '+' ? 1 : 0;
    if (!is_digit(*p)) {
        return false;
    }
    for (*exponent = 0; is_digit(*p); p++) {
        *exponent = *exponent < 1000 ? *exponent * 10 + (*p - '0') : *exponent;
    }
    *exponent = negative ? -*exponent : *exponent;
    *text = p;
    return true;
}

static enum scenario_units decimal_shift(struct decimal *value, int32_t exponent)
{
    for (; exponent < 0 && value->digits != 0; exponent++) {
        value->places++;
    }
    for (; exponent > 0 && value->digits != 0; exponent--) {
        if (value->places > 0) {
            value->places--;
        } else if (value->digits > INT64_MAX / 10) {
            return SCENARIO_UNITS_TOO_LARGE;
        } else {
            value->digits *= 10;
        }
    }
    return SCENARIO_UNITS_OK;
}

static enum scenario_units decimal_read(const char **text, enum number_kind kind,
                                        struct decimal *out)
{
    const char *p = *text;
    int32_t exponent = 0;
    out->digits = 0;
    out->places = 0;
    if (*p == '-') {
        return is_digit(p[1]) ? SCENARIO_UNITS_NEGATIVE : SCENARIO_UNITS_NO_NUMBER;
    }
    if (!is_digit(*p)) {
        return SCENARIO_UNITS_NO_NUMBER;
    }
    bool point = false;
    for (; is_digit(*p) || (kind != NUMBER_WHOLE && !point && *p == '.' && is_digit(p[1])); p++) {
        if (*p == '.') {
            point = true;
            continue;
        }
        if (out->digits > (INT64_MAX - 9) / 10) {
            if (kind == NUMBER_MEASURED && point) {
                continue; // digits that no clock has
            }
            return SCENARIO_UNITS_TOO_LARGE;
        }
        out->digits = out->digits * 10 + (*p - '0');
        out->places += point ? 1 : 0;
    }
    *text = p;
    return kind != NUMBER_WHOLE && exponent_read(text, &exponent) ? decimal_shift(out, exponent)
                                                                  : SCENARIO_UNITS_OK;
}

static enum scenario_units decimal_scale(struct decimal value, int64_t factor,
                                         enum number_kind kind, int64_t *out)
{
    while (value.places > 0 && value.digits % 10 == 0 && value.digits != 0) {
        value.digits /= 10;
        value.places--;
    }
    while (value.places > 0 && factor % 10 == 0) {
        factor /= 10;
        value.places--;
    }
    while (kind == NUMBER_MEASURED && value.places > 0 && value.digits != 0
           && factor > INT64_MAX / value.digits) {
        value.digits /= 10;
        value.places--;
    }
    if (value.digits != 0 && factor > INT64_MAX / value.digits) {
        return SCENARIO_UNITS_TOO_LARGE;
    }
    int64_t product = value.digits * factor;
    for (; value.places > 0 && product != 0; value.places--) {
        if (product % 10 != 0 && kind != NUMBER_MEASURED) {
            return SCENARIO_UNITS_NOT_WHOLE;
        }
        product = product / 10 + (value.places == 1 && product % 10 >= 5 ? 1 : 0);
    }
    if (product > SIM_LAW_MAX) {
        return SCENARIO_UNITS_TOO_LARGE;
    }
    *out = product;
    return SCENARIO_UNITS_OK;
}

static bool unit_equals(const char *name, const char *text, size_t size, bool fold_case)
{
    for (size_t i = 0; i < size; i++) {
        int c = (unsigned char)text[i];
        if (name[i] == '\0' || (fold_case ? tolower(c) : c) != (unsigned char)name[i]) {
            return false;
        }
    }
    return name[size] == '\0';
}

// Blanks as they are typed and pasted: the usual one, and those that no line breaks at.
static const char *skip_blanks(const char *text)
{
    for (;;) {
        size_t size = *text == ' '                          ? 1
                      : strncmp(text, "\xc2\xa0", 2) == 0     ? 2
                      : strncmp(text, "\xe2\x80\xaf", 3) == 0 ? 3
                                                            : 0;
        if (size == 0) {
            return text;
        }
        text += size;
    }
}

static enum scenario_units number_with_unit(const char *text, const struct unit *units,
                                            const char *suffix, enum number_kind kind, int64_t *out)
{
    struct decimal value;
    text = skip_blanks(text);
    enum scenario_units status = decimal_read(&text, kind, &value);
    if (status != SCENARIO_UNITS_OK) {
        return status;
    }
    if (kind == NUMBER_WHOLE && *text == '.') {
        return SCENARIO_UNITS_NOT_WHOLE;
    }
    text = skip_blanks(text);
    size_t size = strlen(text);
    while (size > 0 && text[size - 1] == ' ') {
        size--;
    }
    size_t end = strlen(suffix);
    if (size < end || strncmp(text + size - end, suffix, end) != 0) {
        return size == 0 ? SCENARIO_UNITS_NO_UNIT : SCENARIO_UNITS_UNKNOWN_UNIT;
    }
    size -= end;
    for (; units->name != NULL; units++) {
        if ((size != 0 || kind == NUMBER_WHOLE) && unit_equals(units->name, text, size, true)) {
            return decimal_scale(value, units->factor, kind, out);
        }
    }
    return size == 0 ? SCENARIO_UNITS_NO_UNIT : SCENARIO_UNITS_UNKNOWN_UNIT;
}

// "1 min 30 s", as reports print it: parts, each of a smaller unit than the one before.
static enum scenario_units duration_in_parts(const char *text, int64_t *ns)
{
    int64_t sum = 0;
    int64_t last = INT64_MAX;
    for (text = skip_blanks(text); *text != '\0'; text = skip_blanks(text)) {
        struct decimal value;
        int64_t part;
        enum scenario_units status = decimal_read(&text, NUMBER_EXACT, &value);
        text = skip_blanks(text);
        size_t size = strcspn(text, " 0123456789");
        const struct unit *unit = duration_names;
        while (unit->name != NULL && (size == 0 || !unit_equals(unit->name, text, size, true))) {
            unit++;
        }
        if (status != SCENARIO_UNITS_OK || unit->name == NULL || unit->factor >= last) {
            return SCENARIO_UNITS_UNKNOWN_UNIT;
        }
        status = decimal_scale(value, unit->factor, NUMBER_EXACT, &part);
        if (status != SCENARIO_UNITS_OK) {
            return status;
        }
        if (part > SIM_LAW_MAX - sum) {
            return SCENARIO_UNITS_TOO_LARGE;
        }
        sum += part;
        last = unit->factor;
        text += size;
    }
    *ns = sum;
    return SCENARIO_UNITS_OK;
}

enum scenario_units scenario_units_duration(const char *text, int64_t *ns)
{
    enum scenario_units status = number_with_unit(text, duration_names, "", NUMBER_EXACT, ns);
    return status == SCENARIO_UNITS_UNKNOWN_UNIT ? duration_in_parts(text, ns) : status;
}

enum scenario_units scenario_units_size(const char *text, int64_t *bytes)
{
    return number_with_unit(text, size_names, "", NUMBER_EXACT, bytes);
}

enum scenario_units scenario_units_rate(const char *text, int64_t *bytes)
{
    if (strcmp(text, "unlimited") == 0) {
        *bytes = 0;
        return SCENARIO_UNITS_OK;
    }
    return number_with_unit(text, size_names, "/s", NUMBER_EXACT, bytes);
}

enum scenario_units scenario_units_price(const char *text, int64_t *nanousd)
{
    return number_with_unit(text, price_units, "", NUMBER_EXACT, nanousd);
}

enum scenario_units scenario_units_share(const char *text, int64_t *nano)
{
    return number_with_unit(text, share_units, "", NUMBER_EXACT, nano);
}

enum scenario_units scenario_units_decimal(const char *text, int64_t *nano)
{
    struct decimal value;
    enum scenario_units status = decimal_read(&text, NUMBER_EXACT, &value);
    if (status != SCENARIO_UNITS_OK) {
        return status;
    }
    return *text != '\0' ? SCENARIO_UNITS_NO_NUMBER
                         : decimal_scale(value, SIM_LAW_NANO, NUMBER_EXACT, nano);
}

static enum scenario_units hexadecimal(const char *text, int64_t *value)
{
    uint64_t result = 0;
    if (*text == '\0') {
        return SCENARIO_UNITS_NO_NUMBER;
    }
    for (; *text != '\0'; text++) {
        int c = tolower((unsigned char)*text);
        int digit = is_digit((char)c) ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
        if (digit < 0) {
            return SCENARIO_UNITS_NO_NUMBER;
        }
        if (result > (uint64_t)INT64_MAX / 16) {
            return SCENARIO_UNITS_TOO_LARGE;
        }
        result = result * 16 + (uint64_t)digit;
    }
    *value = (int64_t)result;
    return SCENARIO_UNITS_OK;
}

// Decimal or 0x..., from 0 to 2^63 - 1.
enum scenario_units scenario_units_integer(const char *text, int64_t *value)
{
    if (text[0] == '0' && (text[1] == 'x' || text[1] == 'X')) {
        return hexadecimal(text + 2, value);
    }
    if (text[0] == '-' && is_digit(text[1])) {
        return SCENARIO_UNITS_NEGATIVE;
    }
    uint64_t result;
    const size_t size = util_read_digits(text, SIZE_MAX, &result);
    if (result > INT64_MAX) {
        return SCENARIO_UNITS_TOO_LARGE;
    }
    if (size == 0 || text[size] != '\0') {
        return SCENARIO_UNITS_NO_NUMBER;
    }
    *value = (int64_t)result;
    return SCENARIO_UNITS_OK;
}

enum scenario_units scenario_units_quantity(const char *text, enum model_quantity quantity,
                                            int64_t *value)
{
    enum scenario_units status = SCENARIO_UNITS_NO_NUMBER;
    switch (quantity) {
    case MODEL_QUANTITY_DURATION:
        return scenario_units_duration(text, value);
    case MODEL_QUANTITY_SLOT_TIME:
        status = number_with_unit(text, slot_time_units, "", NUMBER_EXACT, value);
        return status == SCENARIO_UNITS_UNKNOWN_UNIT ? scenario_units_duration(text, value)
                                                     : status;
    case MODEL_QUANTITY_SIZE: // screens print "3.9 MiB", which is not a whole number of bytes
        return scenario_units_measured(text, true, value);
    case MODEL_QUANTITY_PRICE:
        return scenario_units_price(text, value);
    case MODEL_QUANTITY_COUNT:
    case MODEL_QUANTITY_PLAIN:
        status = number_with_unit(text, count_units, "", NUMBER_EXACT, value);
        break;
    }
    return status == SCENARIO_UNITS_OK ? status : scenario_units_integer(text, value);
}

const char *scenario_units_example(enum model_quantity quantity)
{
    static const char *const examples[] = {
        [MODEL_QUANTITY_DURATION] = "a duration such as '5 min'",
        [MODEL_QUANTITY_SIZE] = "a size such as '64 MiB'",
        [MODEL_QUANTITY_COUNT] = "an integer",
        [MODEL_QUANTITY_PRICE] = "a price such as '0.002 USD'",
        [MODEL_QUANTITY_PLAIN] = "an integer",
        [MODEL_QUANTITY_SLOT_TIME] = "slot time such as '2 slot-hours'",
    };
    return examples[quantity];
}

bool scenario_units_price_per(const char *unit, enum model_quantity quantity, double *nanousd)
{
    const char *slash = strchr(unit, '/');
    char money[SCENARIO_UNITS_TEXT];
    char amount[SCENARIO_UNITS_TEXT];
    int64_t price = 0;
    int64_t pieces = 0;
    if (slash == NULL || strlen(unit) + 2 >= SCENARIO_UNITS_TEXT) {
        return false;
    }
    (void)snprintf(money, sizeof(money), "1 %.*s", (int)(slash - unit), unit);
    (void)snprintf(amount, sizeof(amount), "%s%s", is_digit(slash[1]) ? "" : "1 ", slash + 1);
    if (scenario_units_price(money, &price) != SCENARIO_UNITS_OK ||
        scenario_units_quantity(amount, quantity, &pieces) != SCENARIO_UNITS_OK || pieces == 0) {
        return false;
    }
    *nanousd = (double)price / (double)pieces;
    return true;
}

// The factor of one ISO-8601 designator, 0 if it may not stand there. The order D T H M S is kept.
static int64_t iso_factor(char designator, bool time, int *order)
{
    static const struct {
        char designator;
        bool time;
        int order;
        int64_t factor;
    } rows[] = {
        {'d', false, 1, INT64_C(86400000000000)},
        {'h', true, 2, INT64_C(3600000000000)},
        {'m', true, 3, INT64_C(60000000000)},
        {'s', true, 4, INT64_C(1000000000)},
    };
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        if (rows[i].designator == designator && rows[i].time == time && rows[i].order > *order) {
            *order = rows[i].order;
            return rows[i].factor;
        }
    }
    return 0;
}

// PnDTnHnMn.nS, as java.time.Duration reads it, without signs.
static enum scenario_units iso_duration(const char *text, int64_t *ns)
{
    int64_t sum = 0;
    int order = 0;
    bool time = false;
    for (text++; *text != '\0';) {
        if (!time && tolower((unsigned char)*text) == 't') {
            time = true;
            text++;
            continue;
        }
        struct decimal value;
        int64_t part;
        enum scenario_units status = decimal_read(&text, NUMBER_EXACT, &value);
        int64_t factor = status != SCENARIO_UNITS_OK
                             ? 0
                             : iso_factor((char)tolower((unsigned char)*text), time, &order);
        if (factor == 0 || (value.places > 0 && order != 4)) {
            return status != SCENARIO_UNITS_OK ? status : SCENARIO_UNITS_UNKNOWN_UNIT;
        }
        status = decimal_scale(value, factor, NUMBER_EXACT, &part);
        if (status != SCENARIO_UNITS_OK) {
            return status;
        }
        sum += part;
        if (sum > SIM_LAW_MAX) {
            return SCENARIO_UNITS_TOO_LARGE;
        }
        text++;
    }
    *ns = sum;
    return order == 0 ? SCENARIO_UNITS_NO_NUMBER : SCENARIO_UNITS_OK;
}

enum scenario_units scenario_units_measured(const char *text, bool size, int64_t *value)
{
    return number_with_unit(text, size ? size_names : duration_names, "", NUMBER_MEASURED, value);
}

bool scenario_units_name(const char *name, bool size)
{
    for (const struct unit *unit = size ? size_names : duration_names; unit->name != NULL; unit++) {
        if (unit->name[0] != '\0' && unit_equals(unit->name, name, strlen(name), true)) {
            return true;
        }
    }
    return false;
}

bool scenario_units_flink_refuses(const char *text)
{
    // MemorySize.MemoryUnit
    static const char flinks[] =
        "b|bytes|k|kb|kibibytes|m|mb|mebibytes|g|gb|gibibytes|t|tb|tebibytes";
    text = skip_blanks(text + strspn(text, " 0123456789."));
    size_t size = strcspn(text, " ");
    for (const struct unit *unit = size_names; size > 0 && unit->name != NULL; unit++) {
        if (unit_equals(unit->name, text, size, true)) {
            return scenario_choice_index(flinks, unit->name, false) < 0;
        }
    }
    return false;
}

enum scenario_units scenario_units_flink_duration(const char *text, int64_t *ns)
{
    if (*text == 'P' || *text == 'p') {
        return iso_duration(text, ns);
    }
    return number_with_unit(text, duration_names, "", NUMBER_WHOLE, ns);
}

enum scenario_units scenario_units_flink_size(const char *text, int64_t *bytes)
{
    return number_with_unit(text, size_names, "", NUMBER_WHOLE, bytes);
}

static void unit_text(int64_t value, const struct unit *units, const char *zero,
                      char text[SCENARIO_UNITS_TEXT])
{
    if (value == 0) {
        (void)snprintf(text, SCENARIO_UNITS_TEXT, "%s", zero);
        return;
    }
    while (value % units->factor != 0) {
        units++;
    }
    (void)snprintf(text, SCENARIO_UNITS_TEXT, "%" PRId64 " %s", value / units->factor,
                        units->name);
}

void scenario_units_duration_text(int64_t ns, char text[SCENARIO_UNITS_TEXT])
{
    unit_text(ns, duration_units, "0 s", text);
}

void scenario_units_size_text(int64_t bytes, char text[SCENARIO_UNITS_TEXT])
{
    unit_text(bytes, size_units, "0 b", text);
}

// `nano` in units of `one` (a power of ten), as a decimal number without needless zeros.
static void decimal_text(int64_t nano, int64_t one, const char *suffix,
                         char text[SCENARIO_UNITS_TEXT])
{
    char fraction[SCENARIO_UNITS_TEXT] = "";
    size_t size = 0;
    int64_t rest = nano % one;
    for (int64_t digit = one / 10; rest != 0 && size < FRACTION_DIGITS_MAX; digit /= 10) {
        fraction[size++] = (char)('0' + rest / digit);
        rest %= digit;
    }
    fraction[size] = '\0';
    (void)snprintf(text, SCENARIO_UNITS_TEXT, "%" PRId64 "%s%.9s%s", nano / one,
                   size > 0 ? "." : "", fraction, suffix);
}

void scenario_units_measured_text(int64_t ns, char text[SCENARIO_UNITS_TEXT])
{
    static const struct {
        int64_t ns;
        const char *suffix;
    } units[] = {{1000000000, " s"}, {1000000, " ms"}, {1000, " us"}};
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        if (ns >= units[i].ns && ns % units[i].ns != 0) {
            decimal_text(ns, units[i].ns, units[i].suffix, text);
            return;
        }
    }
    scenario_units_duration_text(ns, text);
}

void scenario_units_decimal_text(int64_t nano, char text[SCENARIO_UNITS_TEXT])
{
    decimal_text(nano, SIM_LAW_NANO, "", text);
}

void scenario_units_share_text(int64_t nano, char text[SCENARIO_UNITS_TEXT])
{
    decimal_text(nano, SIM_LAW_NANO / 100, "%", text);
}
