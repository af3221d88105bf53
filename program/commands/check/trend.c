// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/trend.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "commands/check/check.h"
#include "loader/units.h"
#include "models/version.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

#define NANO 1e9
#define PPM 1e6
#define FEW_CASES 3u      // get a table each
#define CHANGES_SHOWN 10u // of more cases
#define ENTRIES_SHOWN 12u // of a history, besides the first
#define MOVED_SHARE 0.005 // a smaller change is printed as 0%
#define MARK "*"
#define TAB DOCUMENT_CELL

// --- the means -----------------------------------------------------------------------------------

// Four digits are readable, and show a change of a tenth of a percent.
static void set_mean(struct scenario_baseline_means *means, enum scenario_mean mean, double value)
{
    const double nano = fmax(-9e18, fmin(9e18, value / scenario_mean_info(mean)->unit_size * NANO));
    int64_t step = 1;

    while (fabs(nano) / (double)step >= 1e4) {
        step *= 10;
    }
    means->values_nano[mean] = llround(nano / (double)step) * step;
    means->is_known[mean] = true;
}

static double average(const struct check_sample *sample, enum scenario_failure_type type,
                      enum scenario_measure measure)
{
    double sum = 0;

    for (uint32_t i = 0; i < sample->request.runs; i++) {
        sum += (double)check_sample_value(&sample->runs[type][i], measure);
    }
    return sum / sample->request.runs;
}

struct scenario_baseline_means check_means_of_sample(const struct check_sample *sample)
{
    const struct check_sample_request *request = &sample->request;
    struct scenario_baseline_means means = {.runs = request->runs, .model = MODEL_VERSION};
    // The oldest baselines have only crashes.
    const bool has_all_types = request->n_types > SCENARIO_FAILURE_NONE;
    double bad = 0;

    for (uint32_t type = 0; type < request->n_types; type++) {
        for (uint32_t i = 0; i < request->runs; i++) {
            bad += sample->runs[type][i].outcome != MODEL_OUTCOME_FINISHED;
        }
    }
    set_mean(&means, SCENARIO_MEAN_BAD_RUNS, PPM * bad / request->n_types / request->runs);
    set_mean(&means, SCENARIO_MEAN_LOST_WORK,
             average(sample, SCENARIO_FAILURE_KILLED, SCENARIO_MEASURE_LOST_WORK));
    set_mean(&means, SCENARIO_MEAN_DELAY,
             average(sample, SCENARIO_FAILURE_KILLED, SCENARIO_MEASURE_DELAY));
    if (has_all_types) {
        set_mean(&means, SCENARIO_MEAN_WORKER_LOSS,
                 average(sample, SCENARIO_FAILURE_WORKER_LOST, SCENARIO_MEASURE_LOST_WORK));
        set_mean(&means, SCENARIO_MEAN_BYTES,
                 average(sample, SCENARIO_FAILURE_NONE, SCENARIO_MEASURE_BYTES));
        set_mean(&means, SCENARIO_MEAN_REQUESTS,
                 average(sample, SCENARIO_FAILURE_NONE, SCENARIO_MEASURE_REQUESTS));
    }
    return means;
}

static double average_metric(const struct trail *trails, uint32_t n, enum model_metric_id metric)
{
    double sum = 0;

    for (uint32_t i = 0; i < n; i++) {
        sum += (double)trails[i].metrics[metric];
    }
    return sum / n;
}

struct scenario_baseline_means check_means_of_seeds(const struct trail *trails, uint32_t n)
{
    struct scenario_baseline_means means = {.runs = n, .is_of_seeds = true, .model = MODEL_VERSION};
    double bad = 0;

    SIM_ASSERT(n > 0);
    for (uint32_t i = 0; i < n; i++) {
        bad += trails[i].state != MODEL_JOB_FINISHED ||
               trails[i].metrics[MODEL_METRIC_job_tasks_duplicated] > 0 ||
               trails[i].metrics[MODEL_METRIC_job_splits_missing] > 0;
    }
    set_mean(&means, SCENARIO_MEAN_BAD_RUNS, PPM * bad / n);
    set_mean(&means, SCENARIO_MEAN_LOST_WORK,
             average_metric(trails, n, MODEL_METRIC_job_lost_work_ns));
    set_mean(&means, SCENARIO_MEAN_DELAY,
             average_metric(trails, n, MODEL_METRIC_effective_delay_ns));
    set_mean(&means, SCENARIO_MEAN_BYTES,
             average_metric(trails, n, MODEL_METRIC_io_event_store_bytes));
    set_mean(&means, SCENARIO_MEAN_REQUESTS,
             average_metric(trails, n, MODEL_METRIC_io_server_requests));
    return means;
}

struct cell {
    char text[SCENARIO_UNITS_TEXT + 16];
};

static struct cell number_of(const struct scenario_baseline_means *means, enum scenario_mean mean)
{
    const int64_t nano = means->values_nano[mean];
    char digits[SCENARIO_UNITS_TEXT];
    struct cell cell = {"-"};

    if (means->is_known[mean]) {
        scenario_units_decimal_text(llabs(nano), digits);
        (void)snprintf(cell.text, sizeof(cell.text), "%s%s", nano < 0 ? "-" : "", digits);
    }
    return cell;
}

void check_means_text(const struct scenario_baseline_means *means, struct util_text *text)
{
    if (means->runs == 0) {
        return;
    }
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        if (means->is_known[mean]) {
            util_text_format(text, ", %s: %s%s", scenario_mean_info(mean)->key,
                             number_of(means, mean).text, scenario_mean_info(mean)->suffix);
        }
    }
    util_text_format(text, ", %s: %" PRIu32 ", model: %" PRIu32,
                     means->is_of_seeds ? "seeds" : "runs", means->runs, means->model);
}

// --- changes -------------------------------------------------------------------------------------

// Single seeds have the scenario's own faults, so their means measure something else.
static bool is_of_kind(const struct scenario_baseline_means *entry,
                       const struct scenario_baseline_means *now)
{
    return entry->runs > 0 && entry->is_of_seeds == now->is_of_seeds;
}

static bool is_comparable(const struct scenario_baseline_means *entry,
                          const struct scenario_baseline_means *now)
{
    return is_of_kind(entry, now) && entry->runs == now->runs && entry->model == now->model;
}

// A share of the first mean; for the bad runs, of all runs. NAN if it is unknown.
static double change_of(const struct check_trend *trend, enum scenario_mean mean)
{
    const double first = (double)trend->first.values_nano[mean];
    const double rise = (double)trend->now.values_nano[mean] - first;

    if (!trend->first.is_known[mean] || !trend->now.is_known[mean]) {
        return (double)NAN;
    }
    if (mean == SCENARIO_MEAN_BAD_RUNS) {
        return rise / NANO / 100;
    }
    return fabs(rise) > 0 ? rise / fabs(first) : 0;
}

static struct cell describe_change(const struct check_trend *trend, enum scenario_mean mean)
{
    const double change = change_of(trend, mean);
    const bool is_share = mean == SCENARIO_MEAN_BAD_RUNS;
    struct cell cell;

    if (!isfinite(change) || fabs(change) < (is_share ? MOVED_SHARE / 10 : MOVED_SHARE)) {
        (void)snprintf(cell.text, sizeof(cell.text), "%s",
                       isnan(change)   ? "-"
                       : isinf(change) ? "from 0"
                                       : "0");
    } else {
        (void)snprintf(cell.text, sizeof(cell.text), is_share ? "%+.1f" : "%+.0f%%",
                       100 * fmin(change, 1e9));
    }
    return cell;
}

static double largest_change(const struct check_trend *trend)
{
    double largest = 0;

    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        largest = fmax(largest, fabs(change_of(trend, mean)));
    }
    return largest;
}

// --- one baseline --------------------------------------------------------------------------------

static void put_means(const struct scenario_baseline_means *means, struct util_json *json)
{
    util_json_put_u64(json, "runs", means->runs);
    util_json_put_bool(json, "statistical", !means->is_of_seeds);
    util_json_put_u64(json, "model", means->model);
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        const struct scenario_mean_info *info = scenario_mean_info(mean);

        util_json_put_rounded(json, info->field,
                              means->is_known[mean]
                                  ? (double)means->values_nano[mean] * info->unit_size / NANO
                                  : (double)NAN);
    }
}

void check_trend_json(const struct check_trend *trend, const struct scenario_baseline *baseline,
                      struct util_json *json)
{
    const struct scenario_baseline_means *now = &trend->now;

    util_json_put_array(json, "history");
    for (uint32_t i = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_reason *entry = &baseline->reasons[i];

        util_json_object(json);
        util_json_put_string(json, "recoup", entry->recoup);
        util_json_put_string(json, "why", entry->why);
        if (entry->means.runs > 0) {
            put_means(&entry->means, json);
            util_json_put_bool(json, "comparable", is_comparable(&entry->means, now));
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
    if (now->runs > 0) {
        util_json_put_object(json, "means");
        put_means(now, json);
        util_json_end_object(json);
    }
}

// Completes a row that has its label.
static void add_means(const struct scenario_baseline_means *means, struct util_text *rows)
{
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_text_format(rows, TAB "%s", number_of(means, mean).text);
    }
    util_text_char(rows, '\n');
}

static void add_entries(struct check_trend *trend, const struct scenario_baseline *baseline,
                        struct util_text *rows)
{
    for (uint32_t i = 0, n = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_means *means = &baseline->reasons[i].means;

        if (!is_of_kind(means, &trend->now)) {
            continue;
        }
        if (++n == 1 || n + ENTRIES_SHOWN > trend->n_entries) {
            util_shown(rows, baseline->reasons[i].why);
            if (!is_comparable(means, &trend->now)) {
                util_text_format(rows, " " MARK " (model %" PRIu32 ", %" PRIu32 " %s)",
                                 means->model, means->runs, means->is_of_seeds ? "seeds" : "runs");
                trend->has_marked_entry = true;
            }
            add_means(means, rows);
        } else if (n == 2) {
            util_text_format(rows, "%" PRIu32 " more in the baseline\n",
                             trend->n_entries - ENTRIES_SHOWN - 1);
        }
    }
}

void check_trend_make(struct check_trend *trend, const struct scenario_baseline *baseline,
                      const struct scenario_baseline_means *now, struct util_text *rows)
{
    *trend = (struct check_trend){.now = *now};
    for (uint32_t i = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_means *means = &baseline->reasons[i].means;

        if (is_of_kind(means, now) && trend->n_entries++ == 0) {
            trend->first = *means;
        }
        trend->has_other_kind |= means->runs > 0 && !is_of_kind(means, now);
    }
    add_entries(trend, baseline, rows);
}

// --- all cases -----------------------------------------------------------------------------------

static bool has_moved_more(const void *a, const void *b, const void *context)
{
    (void)context;
    return largest_change(&(*(struct check_report *const *)a)->trend) >
           largest_change(&(*(struct check_report *const *)b)->trend);
}

static void add_headings(const char *corner, bool has_units, struct util_text *table)
{
    util_text_add(table, corner);
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        const struct scenario_mean_info *info = scenario_mean_info(mean);

        util_text_format(table, TAB "%s", info->title);
        if (has_units && info->unit[0] != '\0') {
            util_text_format(table, DOCUMENT_UNIT "%s", info->unit);
        }
    }
    util_text_char(table, '\n');
}

static bool is_marked(const struct check_trend *trend)
{
    return trend->n_entries > 0 && !is_comparable(&trend->first, &trend->now);
}

static void add_changes(const char *label, const struct check_trend *trend, struct util_text *table)
{
    util_shown(table, label);
    util_text_add(table, is_marked(trend) ? " " MARK : "");
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_text_format(table, TAB DOCUMENT_STRONG "%s", describe_change(trend, mean).text);
    }
    util_text_char(table, '\n');
}

// The greatest length lists the entries of the history, and the others only the first one.
static void add_one(struct check_report *one, enum document_level level, struct document *document)
{
    const struct check_trend *trend = &one->trend;
    const bool has_moved = (trend->n_entries > 0 && largest_change(trend) > 0) || is_marked(trend);
    const bool lists_all = level == DOCUMENT_VERBOSE;
    struct util_text text = {0};

    util_text_add(&text, "Means of ");
    util_shown(&text, one->path);
    util_text_add(&text, has_moved              ? ":"
                         : trend->n_entries > 0 ? ", unchanged since the first bless:"
                                                : "; the next bless starts their history:");
    document_add(document, DOCUMENT_LEAD, level, NULL, &text);
    add_headings(lists_all ? "Accepted for" : "", true, &text);
    if (lists_all) {
        util_text_add(&text, util_text_string(&one->history));
    } else if (has_moved) {
        util_text_add(&text, "First bless");
        add_means(&trend->first, &text);
    }
    util_text_add(&text, "Now");
    add_means(&trend->now, &text);
    if (has_moved) {
        add_changes(lists_all ? "Change since the first" : "Change", trend, &text);
    }
    document_add(document, DOCUMENT_TABLE, level, "lrrrrrr", &text);
}

static void add_largest(struct check_report *const *sorted, uint32_t n, uint32_t n_moved,
                        struct document *document)
{
    struct util_text table = {0};
    uint32_t n_with_entries = 0;

    for (uint32_t i = 0; i < n; i++) {
        n_with_entries += sorted[i]->trend.n_entries > 0;
    }
    if (n_with_entries == 0) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "No baseline has a history of its means yet; the next bless starts one.");
        return;
    }
    document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS,
                    "Since their first bless, the means of %" PRIu32 " of %" PRIu32
                    " scenarios have changed%s",
                    n_moved, n_with_entries,
                    n_moved == 0              ? "."
                    : n_moved > CHANGES_SHOWN ? ". The largest changes:"
                                              : ":");
    if (n_moved > 0) {
        add_headings("", false, &table);
    }
    for (uint32_t i = 0; i < n_moved && i < CHANGES_SHOWN; i++) {
        add_changes(sorted[i]->name, &sorted[i]->trend, &table);
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "lrrrrrr", &table);
}

static void add_notes(struct check_report *const *shown, uint32_t n, struct document *document)
{
    enum { SAMPLE, SEEDS, OTHER_KIND, MARKED, MARKED_ENTRY, NOTES };
    bool is_needed[NOTES] = {false};

    for (uint32_t i = 0; i < n; i++) {
        is_needed[shown[i]->trend.now.is_of_seeds ? SEEDS : SAMPLE] = true;
        is_needed[OTHER_KIND] |= shown[i]->trend.has_other_kind;
        is_needed[MARKED] |= is_marked(&shown[i]->trend);
        is_needed[MARKED_ENTRY] |= shown[i]->trend.has_marked_entry;
    }
    if (is_needed[SAMPLE]) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "Lost work and delay follow a JobManager crash, and TM loss is the work "
                        "lost with a TaskManager. I/O is that without a failure. Bad runs are of "
                        "all failure types.");
    }
    if (is_needed[OTHER_KIND]) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "Entries of the other kind of baseline, single-seed or statistical, "
                        "are omitted.");
    }
    if (is_needed[SEEDS]) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE,
                        "A single-seed baseline has the means of its recorded seeds.");
    }
    if (is_needed[MARKED_ENTRY]) {
        document_format(
            document, DOCUMENT_TEXT, is_needed[MARKED] ? DOCUMENT_ALWAYS : DOCUMENT_VERBOSE,
            MARK " Another model or number of runs, so the job need not be the cause of "
                 "a change.");
    }
}

void check_trend_summary(struct check_report *const *cases, uint32_t count,
                         struct document *document)
{
    const size_t size = sizeof(struct check_report *);
    struct check_report **sorted = util_calloc((size_t)count + 1, size);
    uint32_t n = 0;
    uint32_t n_moved = 0;

    for (uint32_t i = 0; i < count; i++) {
        if (cases[i]->trend.now.runs > 0) {
            sorted[n++] = cases[i];
            n_moved += largest_change(&cases[i]->trend) >= MOVED_SHARE;
        }
    }
    util_sort(sorted, n, size, has_moved_more, NULL);
    const uint32_t n_shown = n <= FEW_CASES ? n : n_moved < CHANGES_SHOWN ? n_moved : CHANGES_SHOWN;

    if (n > FEW_CASES) {
        add_largest(sorted, n, n_moved, document);
    }
    for (uint32_t i = 0; i < n_shown; i++) {
        if (n <= FEW_CASES) {
            add_one(sorted[i], DOCUMENT_BRIEF, document);
        }
        add_one(sorted[i], DOCUMENT_VERBOSE, document);
    }
    add_notes(sorted, n_shown, document);
    free(sorted);
}
