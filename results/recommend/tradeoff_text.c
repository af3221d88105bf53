// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup sweep JOB` and of `recoup recommend` without an objective.
#include <inttypes.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/print.h"
#include "results/recommend/tables.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"
#include "util/shown.h"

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
    columns[n++] = (struct tradeoff_column){"balanced", "Recommended", &points[tradeoff->balanced]};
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
    }
    if (balanced->outcomes.bad == 0) {
        return;
    }
    if (tradeoff->balanced != survey->current) {
        begin_sentence(text);
        results_text_add(text, survey->current != SURVEY_NONE &&
                                       survey->points[survey->current].outcomes.bad > 0
                                   ? "Even with the recommended setting, "
                                   : "With the recommended setting, ");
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
    double low = fmin(d->interval.low * percent, d->interval.high * percent);
    double high = fmax(d->interval.low * percent, d->interval.high * percent);
    results_text_format(text, "%.0f%% %s %s", d->mean * percent, d->mean < 0 ? less : "more", what);
    if (high - low >= 1) {
        results_text_format(text, " (95%% CI %lld%% to %.0f%%)", llround(low),
                            d->mean < 0 ? fmin(high, 100) : high);
    }
}

// A gain that selected a setting is worth naming, even if it is below the usual threshold.
static struct results_difference lost_work_gain(const struct tradeoff *t)
{
    struct results_difference lost = t->change.costs[RESULTS_COST_LOST_WORK];
    lost.clear = lost.clear || (t->survey->selection > 1 && -lost.mean >= lost.baseline_mean / 100);
    return lost;
}

static void describe_gain(const struct tradeoff *t, struct results_text *text)
{
    const struct results_comparison *change = &t->change;
    if (change->pairs == 0) {
        results_text_add(text, "The sweep does not include the current values.");
        return;
    }
    results_text_format(text, "Compared with the %s, the recommended setting loses ",
                        fixes_matter(t->survey) ? "fixes alone" : "current values");
    struct results_difference lost = lost_work_gain(t);
    describe_change(&lost, "less", "work", text);
    results_text_add(text, " and writes ");
    describe_change(&change->costs[RESULTS_COST_BYTES], "fewer", "bytes", text);
    results_text_char(text, '.');
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    if (delay->clear && delay->mean > 0) {
        results_text_add(text, " It causes ");
        describe_change(delay, "less", "delay", text);
        results_text_char(text, '.');
    }
    double slowdown = results_slowdown(change);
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

static void describe_refutation(const struct tradeoff *t, struct results_text *text)
{
    results_text_add(text, "Another setting seemed better, but ");
    if (t->is_rejected) {
        results_text_format(text, "more runs then fail or hang %s",
                            scenario_failure_occasion(t->survey->rejected_after).text);
    } else {
        results_text_format(text, "%" PRIu32 " new seeds did not confirm it", t->n_new_seeds);
    }
    results_text_add(text, ". No tuning is recommended.");
}

static void describe_result(const struct tradeoff *tradeoff, struct results_text *text)
{
    begin_sentence(text);
    switch (tradeoff->verdict) {
    case TRADEOFF_KEEP:
        results_text_add(text, tradeoff->survey->is_sensitivity
                                   ? "This sweep shows the effect of a setting, but selects none."
                               : fixes_matter(tradeoff->survey)
                                   ? "No further tuning is recommended."
                                   : "No swept value is clearly better than the current one.");
        break;
    case TRADEOFF_UNCLEAR:
        results_text_add(text, "Another setting seems to lose less work, but the difference is not "
                               "clear. Repeat the sweep with more runs.");
        break;
    case TRADEOFF_CONFIRMED:
        describe_gain(tradeoff, text);
        results_text_format(text, " This was confirmed with %" PRIu32 " new seeds.",
                            tradeoff->n_new_seeds);
        break;
    case TRADEOFF_UNCONFIRMED:
        describe_gain(tradeoff, text);
        results_text_add(text, " The choice was not confirmed with new seeds.");
        break;
    case TRADEOFF_REFUTED:
        describe_refutation(tradeoff, text);
        break;
    case TRADEOFF_CHOSEN:
        results_text_add(text, "This value is best for your objective.");
        break;
    case TRADEOFF_INCOMPLETE:
        results_text_add(text, "The sweep is incomplete, so nothing is recommended.");
        results_text_add(text, tradeoff->survey->resume_command[0] == '\0'
                                   ? " Run it again to resume it, or merge its shards."
                                   : "");
        break;
    case TRADEOFF_NO_FAILOVER:
        results_text_add(text, "No JobManager failed, so these runs say nothing about recovery.");
        break;
    case TRADEOFF_ALL_FLAGGED:
        results_text_add(text, "Every setting has a value that `recoup lint` rejects, so nothing "
                               "is recommended.");
        break;
    }
}

void tradeoff_describe_gaps(const struct survey *survey, struct results_text *text)
{
    if (survey->lacks_runs || survey->is_interrupted) {
        begin_sentence(text);
        results_text_add(text, "The sweep is incomplete, so this rests on only some of its runs.");
    }
}

void tradeoff_print_resume(const struct survey *survey, struct results_page *page)
{
    if (survey->is_interrupted && survey->resume_command[0] != '\0') {
        results_text_add(page->text, "To resume it, run: ");
        results_shown(page->text, survey->resume_command);
        results_page_line(page);
    }
}

static void describe_briefly(const struct results_difference *d, const char *less, const char *what,
                             struct results_text *text)
{
    if (d->clear && d->baseline_mean > 0) {
        results_text_format(text, "%s%.0f%% %s %s", text->size > 0 ? ", " : "About ",
                            100 * fabs(d->mean) / d->baseline_mean, d->mean < 0 ? less : "more",
                            what);
    }
}

// The first sentence is the one that screens show.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    struct results_difference lost = lost_work_gain(tradeoff);
    const struct results_difference *bytes = &tradeoff->change.costs[RESULTS_COST_BYTES];
    bool has_cost = bytes->clear && bytes->mean > 0 && bytes->baseline_mean > 0;
    describe_briefly(&lost, "less", "lost work", text);
    if (!has_cost) {
        describe_briefly(bytes, "fewer", "bytes", text);
    }
    for (uint32_t a = 0; text->size > 0 && a < survey->n_axes; a++) {
        struct results_text range = {0};
        if (tradeoff_changes_axis(tradeoff, a) &&
            tradeoff_describe_range(tradeoff, a, &range) > 1) {
            results_text_format(text, "; %s are equally good", results_text_string(&range));
        }
        results_text_release(&range);
    }
    results_text_add(text, text->size > 0 ? "." : "");
    if (has_cost && text->size > 0) {
        results_text_format(text, " " HAZARD_COST_LABEL "%.0f%% more bytes.",
                            100 * bytes->mean / bytes->baseline_mean);
    }
    describe_result(tradeoff, text);
    describe_heap(tradeoff, text);
}

void tradeoff_describe_headline(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct results_comparison *overall = &tradeoff->overall;
    const struct results_difference *lost = &overall->costs[RESULTS_COST_LOST_WORK];
    const struct results_difference *bytes = &overall->costs[RESULTS_COST_BYTES];
    const struct results_difference *delay = &overall->costs[RESULTS_COST_EFFECTIVE_DELAY];
    bool has_gain = fixes_matter(tradeoff->survey) && lost->clear && lost->mean < 0;
    if (has_gain) {
        begin_sentence(text);
        results_text_format(text, "%s: %.0f%% less lost work",
                            bytes->baseline_mean <= 0 && bytes->mean > 0
                                ? "Enable job recovery with the options below"
                                : "Apply the options below",
                            -100 * lost->mean / lost->baseline_mean);
        if (delay->mean > 0) {
            describe_briefly(delay, "less", "delay", text);
        }
        results_text_char(text, '.');
    }
    // Next to the gain of the fixes, the cost of the tuned options says enough about them.
    if (!has_gain || tradeoff->verdict != TRADEOFF_CONFIRMED) {
        describe_result(tradeoff, text);
    }
    if (tradeoff->verdict != TRADEOFF_INCOMPLETE) {
        tradeoff_describe_gaps(tradeoff->survey, text);
    }
    if (tradeoff->survey->tuning > 0 && tradeoff->survey->tuning < RESULTS_CHOICE_RUNS) {
        results_text_format(text, " These are too few runs to choose reliably; use %u or more.",
                            RESULTS_CHOICE_RUNS);
    }
}

// --- notes ---------------------------------------------------------------------------------------

static bool is_fixes_axis(const struct survey_axis *axis)
{
    return strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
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
            results_shown(text, survey_axis_title(&t->survey->axes[a]));
        }
    }
    results_text_add(text, n > 0 ? "." : "");
}

void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    struct results_text flags = {0};
    list_axes(tradeoff, is_outside_flink, "Needed, but not a Flink option: ", text);
    list_axes(tradeoff, is_held, "Settings are compared at only one value of: ", text);
    // The tables mark the other points that a rule rejects.
    if (tradeoff->verdict == TRADEOFF_ALL_FLAGGED ||
        (balanced->flagged == NULL && balanced->unchecked && tradeoff->balanced != survey->fixed)) {
        survey_describe_flags(survey, balanced, &flags);
    }
    for (const char *line = results_text_string(&flags); *line != '\0';) {
        size_t length = strcspn(line, "\n");
        begin_sentence(text);
        results_text_bytes(text, line, length);
        line += length + (line[length] == '\n' ? 1 : 0);
    }
    results_text_release(&flags);
}

// --- the screen ----------------------------------------------------------------------------------

static void print_violations(const struct survey *survey, struct results_page *page)
{
    const struct survey_point *point = survey_most_affected(survey);
    struct results_text lines = {0};
    if (point == NULL) {
        return;
    }
    results_text_add(&lines, "Known issues at the most affected point (");
    results_shown(&lines, point->label);
    results_text_add(&lines, "):");
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &lines);
    survey_describe_violations(survey, point, &lines);
    results_violations_print(page, "", 2, &lines);
}

void tradeoff_print(const struct tradeoff *tradeoff, const struct tradeoff_changes *changes,
                    struct results_page *page)
{
    const struct survey *survey = tradeoff->survey;
    struct results_text text = {0};
    struct sweep_tables tables;
    if (!sweep_tables_init(&tables, tradeoff, &page->style)) {
        util_out_of_memory();
    }
    tradeoff_describe_failures(tradeoff, &text);
    tradeoff_describe_headline(tradeoff, &text);
    results_text_format(&text, "%s%s", tables.warnings.size > 0 ? " " : "",
                        results_text_string(&tables.warnings));
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    tradeoff_print_resume(survey, page);
    sweep_tables_print(&tables, page);
    sweep_tables_release(&tables);
    tradeoff_describe_notes(tradeoff, &text);
    if (text.size > 0) {
        results_page_line(page);
        results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    }
    // A tuning sweep has fixed the known issues, and a violation can harm the output unnoticed.
    if (page->style.verbose || survey->tuning == 0) {
        print_violations(survey, page);
    }
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        if (changes->plan.findings[i].warning != NULL) {
            results_page_wrap(page, "", 0, RESULTS_YELLOW, changes->plan.findings[i].warning);
        }
    }
    hazard_print_changes(&changes->context, &changes->plan, page);
}
