// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/trend.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "models/version.h"
#include "scenarios/loader/loader.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/markup.h"
#include "util/shown.h"
#include "util/sort.h"
#include "util/table.h"

#define NANO 1e9
#define PPM 1e6
#define FEW_CASES 3u      // get a table each
#define CHANGES_SHOWN 10u // of more cases
#define ENTRIES_SHOWN 12u // in Markdown, besides the first
#define MOVED_SHARE 0.005 // a smaller change is printed as 0%
#define MARK "*"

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

static double average(const struct campaign_sample *sample, enum scenario_failure_type type,
                      enum scenario_measure measure)
{
    double sum = 0;

    for (uint32_t i = 0; i < sample->request.runs; i++) {
        sum += (double)campaign_sample_value(&sample->runs[type][i], measure);
    }
    return sum / sample->request.runs;
}

struct scenario_baseline_means campaign_means_of_sample(const struct campaign_sample *sample)
{
    const struct campaign_sample_request *request = &sample->request;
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

static double average_metric(const struct results_trail *trails, uint32_t n,
                             enum model_metric_id metric)
{
    double sum = 0;

    for (uint32_t i = 0; i < n; i++) {
        sum += (double)trails[i].metrics[metric];
    }
    return sum / n;
}

struct scenario_baseline_means campaign_means_of_seeds(const struct results_trail *trails,
                                                       uint32_t n)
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

void campaign_means_text(const struct scenario_baseline_means *means, struct results_text *text)
{
    if (means->runs == 0) {
        return;
    }
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        if (means->is_known[mean]) {
            results_text_format(text, ", %s: %s%s", scenario_mean_info(mean)->key,
                                number_of(means, mean).text, scenario_mean_info(mean)->suffix);
        }
    }
    results_text_format(text, ", %s: %" PRIu32 ", model: %" PRIu32,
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
static double change_of(const struct campaign_trend *trend, enum scenario_mean mean)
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

static struct cell describe_change(const struct campaign_trend *trend, enum scenario_mean mean)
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

static double largest_change(const struct campaign_trend *trend)
{
    double largest = 0;

    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        largest = fmax(largest, fabs(change_of(trend, mean)));
    }
    return largest;
}

static void describe_scope(const struct scenario_baseline_means *means, struct results_text *text)
{
    results_text_add(text, means->is_of_seeds
                               ? "The means are those of the recorded seeds.\n"
                               : "Lost work and delay follow a JobManager crash, and TM loss is "
                                 "the work lost with\na TaskManager. I/O is that without a "
                                 "failure. Bad runs are of all failure types.\n");
}

#define KIND_NOTE                                                                                  \
    "Entries of the other kind of baseline, single-seed or statistical, are omitted.\n"
#define MARK_NOTE                                                                                  \
    MARK " Another model or number of runs, so the job need not be the cause of a change.\n"

// --- one baseline --------------------------------------------------------------------------------

static void put_means(const struct scenario_baseline_means *means, struct results_json *json)
{
    results_json_put_u64(json, "runs", means->runs);
    results_json_put_bool(json, "statistical", !means->is_of_seeds);
    results_json_put_u64(json, "model", means->model);
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        const struct scenario_mean_info *info = scenario_mean_info(mean);

        results_json_put_rounded(json, info->field,
                                 means->is_known[mean]
                                     ? (double)means->values_nano[mean] * info->unit_size / NANO
                                     : (double)NAN);
    }
}

static void put_history(const struct scenario_baseline *baseline,
                        const struct scenario_baseline_means *now, struct results_json *json)
{
    results_json_put_array(json, "history");
    for (uint32_t i = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_reason *entry = &baseline->reasons[i];

        results_json_object(json);
        results_json_put_string(json, "recoup", entry->recoup);
        results_json_put_string(json, "why", entry->why);
        if (entry->means.runs > 0) {
            put_means(&entry->means, json);
            results_json_put_bool(json, "comparable", is_comparable(&entry->means, now));
        }
        results_json_end_object(json);
    }
    results_json_end_array(json);
    results_json_put_object(json, "means");
    put_means(now, json);
    results_json_end_object(json);
}

static void add_markdown_row(const char *label, const struct scenario_baseline_means *means,
                             const struct scenario_baseline_means *now, struct results_text *text)
{
    results_text_add(text, "| ");
    results_markup_markdown(text, label);
    if (!is_comparable(means, now)) {
        results_text_format(text, " \\" MARK " (model %" PRIu32 ", %" PRIu32 " %s)", means->model,
                            means->runs, means->is_of_seeds ? "seeds" : "runs");
    }
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        results_text_format(text, " | %s", number_of(means, mean).text);
    }
    results_text_add(text, " |\n");
}

static void add_markdown(const struct campaign_trend *trend,
                         const struct scenario_baseline *baseline, struct results_text *text)
{
    bool has_mark = false;

    results_text_add(text, "| Accepted for");
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        const struct scenario_mean_info *info = scenario_mean_info(mean);

        results_text_format(text, info->unit[0] != '\0' ? " | %s (%s)" : " | %s%s", info->title,
                            info->unit);
    }
    results_text_add(text, " |\n|---|--:|--:|--:|--:|--:|--:|\n");
    for (uint32_t i = 0, n = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_reason *entry = &baseline->reasons[i];

        if (!is_of_kind(&entry->means, &trend->now)) {
            continue;
        }
        if (++n == 1 || n + ENTRIES_SHOWN > trend->n_entries) {
            add_markdown_row(entry->why, &entry->means, &trend->now, text);
            has_mark = has_mark || !is_comparable(&entry->means, &trend->now);
        } else if (n == 2) {
            results_text_format(text, "| %" PRIu32 " more in the baseline | | | | | | |\n",
                                trend->n_entries - ENTRIES_SHOWN - 1);
        }
    }
    add_markdown_row("This check", &trend->now, &trend->now, text);
    if (trend->n_entries > 0) {
        results_text_add(text, "| **Change since the first**");
        for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
            results_text_format(text, " | **%s**", describe_change(trend, mean).text);
        }
        results_text_add(text, " |\n");
    }
    results_text_add(text, "\n");
    describe_scope(&trend->now, text);
    results_text_add(text, trend->has_other_kind ? KIND_NOTE : "");
    results_text_add(text, has_mark ? "\n\\" MARK_NOTE : "");
}

void campaign_trend_make(struct campaign_trend *trend, const struct scenario_baseline *baseline,
                         const struct scenario_baseline_means *now, struct results_json *json,
                         struct results_text *markdown)
{
    *trend = (struct campaign_trend){.now = *now};
    for (uint32_t i = 0; i < baseline->n_reasons; i++) {
        const struct scenario_baseline_means *means = &baseline->reasons[i].means;

        if (is_of_kind(means, now) && trend->n_entries++ == 0) {
            trend->first = *means;
        }
        trend->has_other_kind |= means->runs > 0 && !is_of_kind(means, now);
    }
    put_history(baseline, now, json);
    add_markdown(trend, baseline, markdown);
}

// --- all cases -----------------------------------------------------------------------------------

struct selection {
    uint32_t *cases; // with a trend, by their largest change
    uint32_t n, n_with_entries, n_moved, n_shown;
};

static bool has_moved_more(const void *a, const void *b, const void *context)
{
    const struct results_check_case *cases = context;

    return largest_change(cases[*(const uint32_t *)a].trend) >
           largest_change(cases[*(const uint32_t *)b].trend);
}

static struct selection select_cases(const struct results_check_case *cases, uint32_t count)
{
    struct selection s = {.cases = util_calloc((size_t)count + 1, sizeof(*s.cases))};

    for (uint32_t i = 0; i < count; i++) {
        if (cases[i].trend != NULL && cases[i].trend->now.runs > 0) {
            s.cases[s.n++] = i;
            s.n_with_entries += cases[i].trend->n_entries > 0;
            s.n_moved += largest_change(cases[i].trend) >= MOVED_SHARE;
        }
    }
    util_sort(s.cases, s.n, sizeof(*s.cases), has_moved_more, cases);
    s.n_shown = s.n <= FEW_CASES ? s.n : s.n_moved < CHANGES_SHOWN ? s.n_moved : CHANGES_SHOWN;
    return s;
}

static void begin_table(struct util_table *table, const char *corner)
{
    util_table_init(table, "lrrrrrr");
    util_table_add(table, corner);
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_table_add(table, scenario_mean_info(mean)->title);
    }
}

static void add_means(struct util_table *table, const char *label,
                      const struct scenario_baseline_means *means)
{
    util_table_add(table, label);
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_table_add(table, number_of(means, mean).text);
    }
}

static bool add_changes(struct util_table *table, const char *label,
                        const struct campaign_trend *trend)
{
    const bool is_marked = !is_comparable(&trend->first, &trend->now);

    util_table_format(table, "%s%s", label, is_marked ? " " MARK : "");
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_table_add(table, describe_change(trend, mean).text);
    }
    return is_marked;
}

// Returns whether the table has a mark.
static bool print_one(const struct results_check_case *one, struct results_text *text)
{
    const struct campaign_trend *trend = one->trend;
    const bool has_moved = trend->n_entries > 0 && (largest_change(trend) > 0 ||
                                                    !is_comparable(&trend->first, &trend->now));
    struct util_table table;
    bool is_marked = false;

    results_text_add(text, "Means of ");
    results_shown(text, one->path);
    results_text_add(text, has_moved              ? ":\n"
                           : trend->n_entries > 0 ? ", unchanged since the first bless:\n"
                                                  : "; the next bless starts their history:\n");
    begin_table(&table, "");
    util_table_add(&table, "");
    for (enum scenario_mean mean = 0; mean < SCENARIO_MEAN_COUNT; mean++) {
        util_table_add(&table, scenario_mean_info(mean)->unit);
    }
    if (has_moved) {
        add_means(&table, "First bless", &trend->first);
    }
    add_means(&table, "Now", &trend->now);
    if (has_moved) {
        is_marked = add_changes(&table, "Change", trend);
    }
    util_table_finish(&table, 2, text);
    results_text_add(text, trend->has_other_kind ? KIND_NOTE : "");
    return is_marked;
}

static bool print_changes(const struct results_check_case *cases, const struct selection *s,
                          struct results_text *text)
{
    struct util_table table;
    bool is_marked = false;

    begin_table(&table, "");
    for (uint32_t i = 0; i < s->n_shown; i++) {
        is_marked |= add_changes(&table, cases[s->cases[i]].name, cases[s->cases[i]].trend);
    }
    util_table_finish(&table, 2, text);
    return is_marked;
}

static void describe_moved(const struct selection *s, struct results_text *text)
{
    if (s->n_with_entries == 0) {
        results_text_add(text, "No baseline has a history of its means yet; the next bless starts "
                               "one.\n");
        return;
    }
    results_text_format(text,
                        "Since their first bless, the means of %" PRIu32 " of %" PRIu32
                        " scenarios have changed%s\n",
                        s->n_moved, s->n_with_entries,
                        s->n_moved == 0           ? "."
                        : s->n_moved > s->n_shown ? ". The largest changes:"
                                                  : ":");
}

void campaign_trend_summary(const struct results_check_case *cases, uint32_t count,
                            struct results_text *text)
{
    const struct selection s = select_cases(cases, count);
    const struct scenario_baseline_means *statistical = NULL;
    bool is_marked = false;

    if (s.n > FEW_CASES) {
        describe_moved(&s, text);
        is_marked = s.n_shown > 0 && print_changes(cases, &s, text);
    }
    for (uint32_t i = 0; i < s.n_shown; i++) {
        const struct results_check_case *one = &cases[s.cases[i]];

        is_marked |= s.n <= FEW_CASES && print_one(one, text);
        statistical = one->trend->now.is_of_seeds ? statistical : &one->trend->now;
    }
    if (statistical != NULL) {
        describe_scope(statistical, text);
    }
    results_text_add(text, is_marked ? MARK_NOTE : "");
    free(s.cases);
}

void campaign_trend_markdown(const struct results_check_case *cases, uint32_t count,
                             struct results_text *text)
{
    const struct selection s = select_cases(cases, count);

    if (s.n > FEW_CASES) {
        results_text_char(text, '\n');
        describe_moved(&s, text);
    }
    for (uint32_t i = 0; i < s.n_shown; i++) {
        results_text_add(text, "\n#### History: ");
        results_markup_markdown(text, cases[s.cases[i]].path);
        results_text_format(text, "\n\n%s", cases[s.cases[i]].history);
    }
    free(s.cases);
}
