// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/drift.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "commands/check/check.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

#define TAB DOCUMENT_CELL

struct row {
    const char *metric;
    uint32_t rose, fell; // baselines
    double median_percent, largest_percent;
    const char *largest_in;
};

void check_drift_add(struct check_drift **drift, const struct check_baseline_check *check)
{
    if (!check->seed_known || check->equal) {
        return;
    }
    if (*drift == NULL) {
        *drift = util_calloc(1, sizeof(**drift));
    }
    for (uint32_t i = 0; i < check->n_changes; i++) {
        const struct check_baseline_change *change = &check->changes[i];
        double *largest = &(*drift)->percent[change->metric_index];
        double rise = (double)change->after - (double)change->before;
        double percent = change->before != 0 ? 100 * rise / fabs((double)change->before)
                                             : copysign(HUGE_VAL, rise);

        if (!change->within && fabs(percent) > fabs(*largest)) {
            *largest = percent;
        }
    }
}

static bool is_less(const void *left, const void *right, const void *context)
{
    (void)context;
    return *(const double *)left < *(const double *)right;
}

static bool has_more_baselines(const void *left, const void *right, const void *context)
{
    const struct row *a = left;
    const struct row *b = right;

    (void)context;
    return a->rose + a->fell > b->rose + b->fell;
}

static struct row summarize(struct check_report *const *cases, uint32_t count, uint32_t metric)
{
    struct row row = {.metric = scenario_metric_at(metric)->name};
    double *changes = util_calloc(count, sizeof(*changes));
    uint32_t n = 0;

    for (uint32_t i = 0; i < count; i++) {
        double percent = cases[i]->drift != NULL ? cases[i]->drift->percent[metric] : 0;

        if (fabs(percent) > 0) {
            changes[n++] = percent;
            row.rose += percent > 0 ? 1 : 0;
        }
        if (fabs(percent) > fabs(row.largest_percent)) {
            row.largest_percent = percent;
            row.largest_in = cases[i]->name;
        }
    }
    util_sort(changes, n, sizeof(*changes), is_less, NULL);
    row.fell = n - row.rose;
    // The lower median, because infinite changes have no mean.
    row.median_percent = n > 0 ? changes[(n - 1) / 2] : 0;
    free(changes);
    return row;
}

static void add_percent(struct util_text *table, double percent)
{
    util_text_format(table, isfinite(percent) ? "%+.1f%%" TAB : "from 0" TAB, percent);
}

static void add_table(const struct row *rows, uint32_t n_rows, struct document *document)
{
    struct util_text table = {0};

    util_text_add(&table,
                  "Metric" TAB "Rose" TAB "Fell" TAB "Median" TAB "Largest" TAB "Largest in\n");
    for (const struct row *row = rows; row < rows + n_rows; row++) {
        util_text_format(&table, "%s" TAB "%" PRIu32 TAB "%" PRIu32 TAB, row->metric, row->rose,
                         row->fell);
        add_percent(&table, row->median_percent);
        add_percent(&table, row->largest_percent);
        util_shown(&table, row->largest_in);
        util_text_char(&table, '\n');
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "lrrrrl", &table);
}

void check_drift_summary(struct check_report *const *cases, uint32_t count,
                         struct document *document)
{
    struct row rows[CHECK_BASELINE_METRICS_MAX];
    uint32_t n_rows = 0;
    uint32_t n_changed = 0;
    uint32_t n_bugs = 0;

    for (uint32_t i = 0; i < count; i++) {
        n_changed += cases[i]->drift != NULL ? 1 : 0;
        n_bugs += cases[i]->code == CHECK_CODE_BUG ? 1 : 0;
    }
    if (n_changed < CHECK_DRIFT_BASELINES_MIN) {
        return;
    }
    for (uint32_t metric = 0; metric < scenario_metric_count(); metric++) {
        rows[n_rows] = summarize(cases, count, metric);
        n_rows += rows[n_rows].largest_in != NULL ? 1 : 0;
    }
    if (n_bugs > 0) {
        document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS,
                        "An invariant is violated in %" PRIu32 " scenario%s.", n_bugs,
                        n_bugs == 1 ? "" : "s");
    }
    document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS,
                    "%" PRIu32 " scenarios differ from their baselines. %s", n_changed,
                    n_rows > 0 ? "Changes beyond the tolerance:"
                               : "All metrics are within tolerance.");
    if (n_rows > 0) {
        util_sort(rows, n_rows, sizeof(*rows), has_more_baselines, NULL);
        add_table(rows, n_rows, document);
    }
}
