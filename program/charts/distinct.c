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

// A merged row is named after the member that a reader would choose, and never after one to avoid
// if it has another. Lower is better.
static uint64_t rank_as_name(const struct figure_focus *focus, uint32_t point)
{
    const struct grid *grid = focus->grid;
    const uint64_t distance =
        grid_distance(grid, &grid->points[focus->center], &grid->points[point]);

    return (focus->verdicts[point] == FIGURE_RULED_OUT ? GRID_AXES_MAX + 1 : 0) + distance;
}

uint32_t distinct_merge(const struct figure_focus *focus, struct distinct_row *rows, uint32_t n)
{
    uint32_t n_kept = 0;
    util_sort(rows, n, sizeof(*rows), has_lower_rank, NULL);
    for (uint32_t i = 0; i < n; i++) {
        struct distinct_row *equal = find_equal(rows, n_kept, &rows[i]);
        if (equal == NULL) {
            rows[n_kept++] = rows[i];
            continue;
        }
        equal->n_equal++;
        if (rank_as_name(focus, rows[i].point) < rank_as_name(focus, equal->point)) {
            equal->point = rows[i].point;
        }
    }
    return n_kept;
}

// Appends nothing if the points differ in no axis, as those of different scenarios can.
static void add_differences(const struct grid *grid, const struct grid_point *point,
                            const struct grid_point *reference, struct util_text *text)
{
    const size_t start = text->size;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        char words[UTIL_UNITS_SIZE];
        if (point->values[a] != GRID_NONE && point->values[a] != reference->values[a]) {
            util_text_format(text, "%s%s=%s", text->size > start ? ", " : "",
                             grid_axis_title(&grid->axes[a]),
                             grid_value(&grid->axes[a], point->values[a], words));
        }
    }
}

void distinct_name(const struct grid *grid, const struct distinct_row *row, uint32_t reference,
                   struct util_text *text)
{
    const struct grid_point *point = &grid->points[row->point];
    const size_t size = text->size;
    add_differences(grid, point, &grid->points[reference], text);
    if (text->size == size) {
        util_text_add(text, point->label);
    }
    if (row->n_equal > 0) {
        util_text_format(text, " (and %u equal)", row->n_equal);
    }
}

void distinct_explain_names(const struct grid *grid, uint32_t reference, struct util_text *note)
{
    const struct grid_point *point = &grid->points[reference];
    if (grid->n_axes > 1 && grid->n_points > 1) {
        util_text_format(note, "%sLabels show what differs from %s.", note->size > 0 ? "\n" : "",
                         point->label);
    }
}

double distinct_label(struct drawing *drawing, const char *class, const struct grid *grid,
                      const struct distinct_row *row, uint32_t reference, double x, double top)
{
    struct util_text name = {0};
    distinct_name(grid, row, reference, &name);
    const double height = drawing_rows(drawing, class, x, top, util_text_string(&name));
    util_text_release(&name);
    return height;
}
