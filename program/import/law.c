// SPDX-License-Identifier: GPL-3.0-or-later
#include "import/law.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

#define LINE_WIDTH 72u // after which a list continues on the next line

// Durations in the largest of these units that holds all values of a law exactly.
static int64_t unit_of(const struct import_ranked *values, uint32_t count)
{
    int64_t unit_ns = 1000000;

    for (uint32_t i = 0; i < count && unit_ns > 1; i++) {
        while (unit_ns > 1 && values[i].key % unit_ns != 0) {
            unit_ns /= 1000;
        }
    }
    return unit_ns;
}

static void put(struct util_text *text, int64_t value, int64_t unit_ns, enum import_unit unit)
{
    const char *name = unit == IMPORT_BYTES   ? "b"
                       : unit_ns == 1000000 ? "ms"
                       : unit_ns == 1000    ? "us"
                                            : "ns";

    util_text_format(text, "%" PRId64 " %s", value, name);
}

// One duration as people write it; seconds and minutes only where they are whole.
static void put_single(struct util_text *text, int64_t value, int64_t unit_ns,
                       enum import_unit unit)
{
    int64_t whole_s = unit == IMPORT_NS && unit_ns == 1000000 ? value / 1000 : 0;

    if (whole_s > 0 && whole_s % 60 == 0 && value % 1000 == 0) {
        util_text_format(text, "%" PRId64 " min", whole_s / 60);
    } else if (whole_s > 0 && value % 1000 == 0) {
        util_text_format(text, "%" PRId64 " s", whole_s);
    } else {
        put(text, value, unit_ns, unit);
    }
}

// Replaces neighbouring values by their mean so that about `limit` runs remain. The largest values
// stay as they are, because they decide when a stage ends.
static void condense(struct import_ranked *values, uint32_t count, uint32_t limit, int64_t unit_ns)
{
    struct import_ranked *sorted = util_malloc(count * sizeof *sorted);
    uint32_t block = limit > 1 ? count / (limit / 2) + 1 : count;

    memcpy(sorted, values, count * sizeof *sorted);
    import_sort(sorted, count);
    int64_t ordinary_max = sorted[count - 1 - limit / 4].key;
    free(sorted);
    for (uint32_t first = 0; first < count;) {
        uint32_t n = 0;
        double sum = 0;

        for (; n < block && first + n < count && values[first + n].key <= ordinary_max; n++) {
            sum += (double)values[first + n].key;
        }
        for (uint32_t i = 0; i < n; i++) {
            double mean = sum / n + (double)unit_ns / 2;

            values[first + i].key =
                mean < (double)ordinary_max ? (int64_t)mean / unit_ns * unit_ns : ordinary_max;
        }
        first += n > 0 ? n : 1;
    }
}

static uint32_t run_length(const struct import_ranked *values, uint32_t count)
{
    uint32_t n = 1;

    while (n < count && values[n].key == values[0].key) {
        n++;
    }
    return n;
}

void import_law(struct util_text *text, struct import_ranked *values, uint32_t count,
                uint32_t limit, enum import_unit unit)
{
    int64_t unit_ns = unit == IMPORT_BYTES ? 1 : unit_of(values, count);
    size_t line_start = text->size;

    if (run_length(values, count) == count) {
        put_single(text, values[0].key / unit_ns, unit_ns, unit);
        return;
    }
    if (count > limit) {
        condense(values, count, limit, unit_ns);
    }
    util_text_add(text, "{values: [");
    for (uint32_t i = 0; i < count;) {
        uint32_t n = run_length(values + i, count - i);

        if (text->size - line_start > LINE_WIDTH) {
            util_text_add(text, ",\n        ");
            line_start = text->size;
        } else if (i > 0) {
            util_text_add(text, ", ");
        }
        if (n > 1) {
            util_text_format(text, "[%" PRIu32 ", ", n);
        }
        put_single(text, values[i].key / unit_ns, unit_ns, unit);
        util_text_add(text, n > 1 ? "]" : "");
        i += n;
    }
    util_text_add(text, "]}");
}
