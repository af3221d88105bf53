// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/distinct.h"

#include <math.h>

#include "util/sort.h"

#define UNSEEN_SHARE 0.001

static bool has_lower_rank(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct distinct_row *)a)->rank < ((const struct distinct_row *)b)->rank;
}

static bool are_equal(const struct distinct_row *a, const struct distinct_row *b)
{
    double largest = 0;
    double difference = 0;
    for (uint32_t i = 0; i < DISTINCT_VALUES_MAX; i++) {
        largest = fmax(largest, fabs(a->values[i]));
        difference = fmax(difference, fabs(a->values[i] - b->values[i]));
    }
    return difference <= UNSEEN_SHARE * largest;
}

// The first n rows are distinct. Only those of nearly the same rank can be equal to another.
static struct distinct_row *find_equal(struct distinct_row *rows, uint32_t n,
                                       const struct distinct_row *row)
{
    while (n-- > 0 && row->rank - rows[n].rank <= UNSEEN_SHARE * fabs(row->rank)) {
        if (are_equal(&rows[n], row)) {
            return &rows[n];
        }
    }
    return NULL;
}

uint32_t distinct_merge(struct distinct_row *rows, uint32_t n)
{
    uint32_t n_kept = 0;
    util_sort(rows, n, sizeof(*rows), has_lower_rank, NULL);
    for (uint32_t i = 0; i < n; i++) {
        struct distinct_row *equal = find_equal(rows, n_kept, &rows[i]);
        if (equal != NULL) {
            equal->n_equal++;
        } else {
            rows[n_kept++] = rows[i];
        }
    }
    return n_kept;
}

void distinct_name(const struct grid *grid, const struct distinct_row *row, struct util_text *text)
{
    const struct grid_point *point = &grid->points[row->point];
    util_text_add(text, point->short_name);
    // The end of a long label is cut, so this comes first.
    if (row->n_equal > 0) {
        util_text_format(text, " (and %u equal)", row->n_equal);
    }
    util_text_format(text, " %s", point->label);
}
