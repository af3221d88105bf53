// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup sweep JOB` and of `recoup recommend` without an objective.
#include <inttypes.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/print.h"
#include "results/recommend/tradeoff.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/shown.h"
#include "util/table.h"

static void begin_sentence(struct results_text *text)
{
    results_text_add(text, text->size > 0 ? " " : "");
}

// Whether the fixes change any result, and so deserve a column.
static bool fixes_matter(const struct survey *survey)
{
    static const enum survey_metric shown[] = {SURVEY_LOST_WORK, SURVEY_DELAY, SURVEY_BYTES};
    if (survey->fixed == SURVEY_NONE || survey->fixed == survey->current) {
        return false;
    }
    if (survey->current == SURVEY_NONE) {
        return true;
    }
    const struct survey_point *current = &survey->points[survey->current];
    const struct survey_point *fixed = &survey->points[survey->fixed];
    bool differs = current->outcomes.bad != fixed->outcomes.bad;
    for (size_t i = 0; i < sizeof(shown) / sizeof(shown[0]); i++) {
        double mean = current->all[shown[i]].mean;
        differs = differs || fabs(fixed->all[shown[i]].mean - mean) > 0.01 * fabs(mean);
    }
    return differs;
}

uint32_t tradeoff_columns(const struct tradeoff *tradeoff,
                          struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX])
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *points = survey->points;
    uint32_t n = 0;
    if (survey->current != SURVEY_NONE) {
        columns[n++] = (struct tradeoff_column){"current", "Current", &points[survey->current]};
    }
    if (fixes_matter(survey)) {
        columns[n++] = (struct tradeoff_column){"fixed", "With fixes", &points[survey->fixed]};
    }
    columns[n++] =
        (struct tradeoff_column){"least_lost_work", "Least lost work", &points[tradeoff->least]};
    columns[n++] = (struct tradeoff_column){"balanced", "Balanced", &points[tradeoff->balanced]};
    return n;
}

// --- failures ------------------------------------------------------------------------------------

void tradeoff_describe_failures(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    if (survey->current != SURVEY_NONE && survey->points[survey->current].outcomes.bad > 0) {
        begin_sentence(text);
        results_text_add(text, "With the current settings, ");
        results_outcomes_explain(&survey->points[survey->current].outcomes, text);
        results_text_char(text, '.');
        if (fixes_matter(survey)) {
            results_text_add(text, " The other columns include the fixes below.");
        }
    }
    if (balanced->outcomes.bad == 0) {
        return;
    }
    if (tradeoff->balanced != survey->current) {
        begin_sentence(text);
        results_text_add(text, survey->current != SURVEY_NONE &&
                                       survey->points[survey->current].outcomes.bad > 0
                                   ? "Even with the balanced setting, "
                                   : "With the balanced setting, ");
        results_outcomes_explain(&balanced->outcomes, text);
        results_text_char(text, '.');
    }
    results_text_add(text, survey->tuning > 0 ? " `recoup advise` lists the remaining risks."
                                              : " Run `recoup advise` first.");
}

// --- the result ----------------------------------------------------------------------------------

// Appends "31% less work (95% CI 25% to 37%)".
static void describe_change(const struct results_difference *d, const char *less, const char *what,
                            struct results_text *text)
{
    if (!d->clear || d->baseline_mean <= 0) {
        results_text_format(text, "about as %s %s", strcmp(less, "less") == 0 ? "much" : "many",
                            what);
        return;
    }
    double percent = (d->mean < 0 ? -100 : 100) / d->baseline_mean;
    double high = fmax(d->interval.low * percent, d->interval.high * percent);
    results_text_format(text, "%.0f%% %s %s (95%% CI %.0f%% to %.0f%%)", d->mean * percent,
                        d->mean < 0 ? less : "more", what,
                        fmin(d->interval.low * percent, d->interval.high * percent),
                        d->mean < 0 ? fmin(high, 100) : high);
}

static void describe_gain(const struct tradeoff *t, struct results_text *text)
{
    const struct results_comparison *change = &t->change;
    if (change->pairs == 0) {
        results_text_add(text, "The sweep does not include the current values.");
        return;
    }
    results_text_format(text, "Compared with the %s, the balanced setting loses ",
                        fixes_matter(t->survey) ? "fixes alone" : "current values");
    describe_change(&change->costs[RESULTS_COST_LOST_WORK], "less", "work", text);
    results_text_add(text, " and writes ");
    describe_change(&change->costs[RESULTS_COST_BYTES], "fewer", "bytes", text);
    results_text_char(text, '.');
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    if (delay->clear && delay->mean > 0) {
        results_text_add(text, " It causes ");
        describe_change(delay, "less", "delay", text);
        results_text_char(text, '.');
    }
    double slowdown =
        tradeoff_slowdown(&t->survey->points[t->survey->fixed], &t->survey->points[t->balanced]);
    if (slowdown >= 0.01) {
        results_text_format(text, " A run without a failure takes %.0f%% longer.", 100 * slowdown);
    }
    if (results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER &&
        change->bad.removed > change->bad.added) {
        results_text_format(text, " It prevents %" PRIu32 " failure%s in %" PRIu32 " runs.",
                            change->bad.removed - change->bad.added,
                            change->bad.removed - change->bad.added == 1 ? "" : "s", change->pairs);
    }
}

static void describe_heap(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const struct survey_point *balanced = &survey->points[t->balanced];
    char size[RESULTS_PAGE_WIDTH_MIN];
    if (!tradeoff_is_conclusive(t) || t->balanced == survey->fixed ||
        balanced->heap_needed_bytes == 0) {
        return;
    }
    results_text_format(
        text, " The setting needs %s.",
        hazard_heap_words(balanced->heap_needed_bytes, balanced->heap_stated_bytes).text);
    if (survey->fixed != SURVEY_NONE && survey_exceeds_heap(&survey->points[survey->fixed])) {
        uint64_t bytes = survey->points[survey->fixed].heap_needed_bytes;
        results_text_format(text, " Without it, the job needs %s.",
                            results_cost_format(size, RESULTS_COST_HEAP, (int64_t)bytes));
    }
}

void tradeoff_describe_result(const struct tradeoff *tradeoff, struct results_text *text)
{
    begin_sentence(text);
    switch (tradeoff->verdict) {
    case TRADEOFF_KEEP:
        results_text_add(text, fixes_matter(tradeoff->survey)
                                   ? "No further tuning is recommended."
                                   : "The current values are balanced. No tuning is recommended.");
        break;
    case TRADEOFF_UNCLEAR:
        results_text_add(text, "Another setting seems to lose less work, but the difference is not "
                               "clear. Repeat the sweep with more runs.");
        break;
    case TRADEOFF_CONFIRMED:
        describe_gain(tradeoff, text);
        results_text_format(text, " This was confirmed with %" PRIu32 " new seeds.",
                            tradeoff->change.pairs);
        break;
    case TRADEOFF_UNCONFIRMED:
        describe_gain(tradeoff, text);
        results_text_add(text, " The choice was not confirmed with new seeds.");
        break;
    case TRADEOFF_REFUTED:
        results_text_format(text,
                            "Another setting seemed better, but %" PRIu32
                            " new seeds did not confirm it. No tuning is recommended.",
                            tradeoff->change.pairs);
        break;
    case TRADEOFF_CHOSEN:
        results_text_add(text, "This value is best for your objective.");
        break;
    case TRADEOFF_INCOMPLETE:
        results_text_add(text, "The sweep is incomplete, so nothing is recommended. Run it again "
                               "to resume it, or merge its shards.");
        break;
    case TRADEOFF_NO_FAILOVER:
        results_text_add(text, "No JobManager failed, so these runs say nothing about recovery.");
        break;
    case TRADEOFF_ALL_FLAGGED:
        results_text_add(text, "Every setting has a value that `recoup lint` rejects, so nothing "
                               "is recommended.");
        break;
    }
    describe_heap(tradeoff, text);
}

void tradeoff_describe_headline(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct results_comparison *overall = &tradeoff->overall;
    const struct results_difference *lost = &overall->costs[RESULTS_COST_LOST_WORK];
    const struct results_difference *bytes = &overall->costs[RESULTS_COST_BYTES];
    if (fixes_matter(tradeoff->survey) && lost->clear && lost->mean < 0) {
        begin_sentence(text);
        results_text_format(text, "%s: %.0f%% less lost work.",
                            bytes->baseline_mean <= 0 && bytes->mean > 0
                                ? "Enable job recovery with the options below"
                                : "Apply the options below",
                            -100 * lost->mean / lost->baseline_mean);
    }
    tradeoff_describe_result(tradeoff, text);
}

// --- notes ---------------------------------------------------------------------------------------

static bool is_fixes_axis(const struct survey_axis *axis)
{
    return strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
}

static bool is_ineffective(const struct tradeoff *t, uint32_t a)
{
    const struct survey *survey = t->survey;
    // A fix may change the option against a failure that is too rare to show in these runs.
    bool is_changed = survey->current != SURVEY_NONE && survey->points[survey->current].values[a] !=
                                                            survey->points[t->balanced].values[a];
    return t->has_no_effect[a] && !is_changed && !is_fixes_axis(&survey->axes[a]);
}

static bool is_held(const struct tradeoff *t, uint32_t a)
{
    const struct survey_axis *axis = &t->survey->axes[a];
    return tradeoff_is_given(axis) && !is_fixes_axis(axis) && axis->n_values > 1;
}

static bool is_outside_flink(const struct tradeoff *t, uint32_t a)
{
    return t->survey->axes[a].key == NULL && tradeoff_changes_axis(t, a);
}

static void list_axes(const struct tradeoff *t, bool (*selects)(const struct tradeoff *, uint32_t),
                      const char *lead, struct results_text *text)
{
    uint32_t n = 0;
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        if (selects(t, a)) {
            if (n++ == 0) {
                begin_sentence(text);
            }
            results_text_add(text, n == 1 ? lead : ", ");
            results_shown(text, t->survey->axes[a].name);
        }
    }
    results_text_add(text, n > 0 ? "." : "");
}

void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    struct results_text flags = {0};
    uint32_t stopped = 0;
    list_axes(tradeoff, is_ineffective,
              "No clear effect on failures, lost work, delay or bytes: ", text);
    list_axes(tradeoff, is_outside_flink, "Needed, but not a Flink option: ", text);
    list_axes(tradeoff, is_held, "Settings are compared at only one value of: ", text);
    if (tradeoff->verdict == TRADEOFF_ALL_FLAGGED ||
        survey->points[tradeoff->balanced].flagged == NULL) {
        survey_describe_flags(survey, &survey->points[tradeoff->balanced], &flags);
    }
    for (const char *line = results_text_string(&flags); *line != '\0';) {
        size_t length = strcspn(line, "\n");
        begin_sentence(text);
        results_text_bytes(text, line, length);
        line += length + (line[length] == '\n' ? 1 : 0);
    }
    text->failed = text->failed || flags.failed;
    results_text_release(&flags);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        stopped += survey->points[i].is_stopped ? 1 : 0;
    }
    begin_sentence(text);
    results_text_add(text, survey->has_usual_io ? "Costs are means per run. Bytes and requests are "
                                                  "those of a run without a failure."
                                                : "Costs are means per run.");
    if (stopped > 0) {
        results_text_format(text, " %" PRIu32 " of %" PRIu32 " settings were ruled out early.",
                            stopped, survey->n_points);
    }
}

// --- the table -----------------------------------------------------------------------------------

static void add_costs(const struct tradeoff_column *columns, uint32_t n, struct util_table *table)
{
    static const struct {
        const char *label;
        enum survey_metric metric;
        enum results_cost cost;
    } rows[] = {{"Lost work", SURVEY_LOST_WORK, RESULTS_COST_LOST_WORK},
                {"Effective delay", SURVEY_DELAY, RESULTS_COST_EFFECTIVE_DELAY},
                {"Bytes written", SURVEY_BYTES, RESULTS_COST_BYTES},
                {"Requests", SURVEY_REQUESTS, RESULTS_COST_REQUESTS}};
    uint32_t wrong = 0;
    double least_ns = (double)INFINITY;
    for (uint32_t c = 0; c < n; c++) {
        least_ns = fmin(least_ns, columns[c].point->all[SURVEY_LOST_WORK].mean);
        wrong += columns[c].point->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    }
    util_table_add(table, wrong > 0 ? "Failed, hung, wrong" : "Failed or hung");
    for (uint32_t c = 0; c < n; c++) {
        util_table_format(table, "%" PRIu32 " of %" PRIu32, columns[c].point->outcomes.bad,
                          columns[c].point->n_runs);
    }
    for (size_t r = 0; r < sizeof(rows) / sizeof(rows[0]); r++) {
        util_table_add(table, rows[r].label);
        for (uint32_t c = 0; c < n; c++) {
            const struct survey_estimate *estimate = &columns[c].point->all[rows[r].metric];
            char value[RESULTS_PAGE_WIDTH_MIN] = "-";
            if (rows[r].metric == SURVEY_LOST_WORK) {
                (void)results_slot_time_like(value, llround(estimate->mean), llround(least_ns));
            } else if (estimate->n > 0) {
                (void)results_cost_format(value, rows[r].cost, llround(estimate->mean));
            }
            util_table_add(table, value);
        }
    }
}

static void add_heaps(const struct tradeoff_column *columns, uint32_t n, struct util_table *table)
{
    uint64_t any = 0;
    for (uint32_t c = 0; c < n; c++) {
        any |= columns[c].point->heap_needed_bytes;
    }
    if (any == 0) {
        return;
    }
    util_table_add(table, "Maximum heap needed");
    for (uint32_t c = 0; c < n; c++) {
        int64_t bytes = (int64_t)columns[c].point->heap_needed_bytes;
        char value[RESULTS_PAGE_WIDTH_MIN];
        util_table_add(table,
                       bytes > 0 ? results_cost_format(value, RESULTS_COST_HEAP, bytes) : "-");
    }
}

void tradeoff_fill_table(const struct tradeoff *tradeoff, struct util_table *table)
{
    static const char *const alignments[] = {"l", "lr", "lrr", "lrrr", "lrrrr"};
    const struct survey *survey = tradeoff->survey;
    struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX];
    uint32_t n = tradeoff_columns(tradeoff, columns);
    util_table_init(table, alignments[n]);
    util_table_add(table, "");
    for (uint32_t c = 0; c < n; c++) {
        util_table_add(table, columns[c].label);
    }
    add_costs(columns, n, table);
    add_heaps(columns, n, table);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        for (uint32_t c = 0; !is_fixes_axis(axis) && c <= n; c++) {
            uint32_t index = c > 0 ? columns[c - 1].point->values[a] : SURVEY_NONE;
            char value[RESULTS_UNITS_SIZE];
            util_table_add(table, c == 0                 ? axis->name
                                  : index != SURVEY_NONE ? survey_value(axis, index, value)
                                                         : "-");
        }
    }
}

void tradeoff_print_table(const struct tradeoff *tradeoff, struct results_page *page)
{
    const struct survey *survey = tradeoff->survey;
    struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX];
    uint32_t n = tradeoff_columns(tradeoff, columns);
    struct util_table table;
    tradeoff_fill_table(tradeoff, &table);
    util_table_finish(&table, 0, page->text);
    for (uint32_t c = 0; survey->n_axes == 0 && survey->n_points > 1 && c < n; c++) {
        results_text_format(page->text, "%s: ", columns[c].label);
        results_shown(page->text, columns[c].point->label);
        results_page_line(page);
    }
}

void tradeoff_print(const struct tradeoff *tradeoff, const struct tradeoff_changes *changes,
                    struct results_page *page)
{
    struct results_text text = {0};
    tradeoff_describe_failures(tradeoff, &text);
    if (text.size > 0 || text.failed) {
        results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    }
    tradeoff_describe_headline(tradeoff, &text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    results_page_line(page);
    tradeoff_print_table(tradeoff, page);
    results_page_line(page);
    tradeoff_describe_notes(tradeoff, &text);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        if (changes->plan.findings[i].warning != NULL) {
            results_page_wrap(page, "", 0, RESULTS_YELLOW, changes->plan.findings[i].warning);
        }
    }
    hazard_print_changes(&changes->context, &changes->plan, page);
}
