// SPDX-License-Identifier: GPL-3.0-or-later
//
// The trade-off of one condition in sentences.
#include <inttypes.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/print.h"
#include "flink/hazards/timeouts.h"
#include "results/recommend/selection.h"
#include "results/recommend/text/parts.h"
#include "util/shown.h"

const char *tradeoff_verdict_name(enum tradeoff_verdict verdict)
{
    static const char *const names[] = {"keep",        "unclear", "confirmed",  "unconfirmed",
                                        "refuted",     "chosen",  "incomplete", "no-failover",
                                        "all-flagged", "harmful", "no-settings"};
    return names[verdict];
}

static const struct {
    const char *name, *reason;
} grades[TRADEOFF_GRADES] = {
    [TRADEOFF_NOT_COMPARED] = {"not-compared", "it took no part in a choice"},
    [TRADEOFF_RECOMMENDED] = {"recommended", "it was chosen"},
    [TRADEOFF_EQUALLY_GOOD] = {"equally-good", "no other setting is enough of a gain over it"},
    [TRADEOFF_MORE_FAILURES] = {"more-failures", "more runs end badly"},
    [TRADEOFF_FLAGGED] = {"flagged", "a rule rejects it"},
    [TRADEOFF_SLOWS_JOB] = {"slows-job", "a run without a failure takes over 5% longer"},
    [TRADEOFF_WRONG_OUTPUT] = {"wrong-output", "more runs have wrong output"},
    [TRADEOFF_MORE_DELAY] = {"more-delay", "other timeouts clearly shorten the delay"},
    [TRADEOFF_MORE_LOST_WORK] = {"more-lost-work", "it loses more work than the equally good ones"},
    [TRADEOFF_OVERRULED] = {"overruled", "it was selected, but a further test went against it"},
    [TRADEOFF_EXCEEDS_BOUND] = {"exceeds-bound", "it exceeds a bound"},
    [TRADEOFF_NOT_BEST] = {"not-best", "another setting suits the objective better"},
    [TRADEOFF_NOT_ADVISED] = {"not-advised", ""}};

const char *tradeoff_grade_name(enum tradeoff_grade grade)
{
    return grades[grade].name;
}

void tradeoff_describe_reason(const struct survey *survey, uint32_t point, struct tradeoff_row row,
                              struct results_text *text)
{
    if (row.grade == TRADEOFF_NOT_ADVISED && survey->points[point].reason != NULL) {
        results_shown(text, survey->points[point].reason);
    } else if (row.grade == TRADEOFF_FLAGGED && row.rule != NULL) {
        results_text_format(text, "%s (%s)", row.rule->title, row.rule->name);
    } else if (row.grade == TRADEOFF_OVERRULED && point == survey->rejected) {
        results_text_format(text, "it adds failures or delay %s",
                            scenario_failure_occasion(survey->rejected_after).text);
    } else {
        results_text_add(text, grades[row.grade].reason);
    }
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

void tradeoff_describe_current_failures(const struct survey *survey, struct results_text *text)
{
    if (survey->current != SURVEY_NONE && survey->points[survey->current].outcomes.bad > 0) {
        table_begin_sentence(text);
        results_text_add(text, "With the current settings, ");
        results_outcomes_explain(&survey->points[survey->current].outcomes, text);
        results_text_char(text, '.');
    }
}

void tradeoff_describe_failures(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    tradeoff_describe_current_failures(survey, text);
    if (balanced->outcomes.bad == 0) {
        return;
    }
    if (tradeoff->balanced != survey->current && tradeoff_is_conclusive(tradeoff)) {
        table_begin_sentence(text);
        results_text_add(text, survey->current != SURVEY_NONE &&
                                       survey->points[survey->current].outcomes.bad > 0
                                   ? "Even with the recommended setting, "
                                   : "With the recommended setting, ");
        results_outcomes_explain(&balanced->outcomes, text);
        results_text_char(text, '.');
    }
    if (!survey->has_held_fixes) {
        results_text_add(text, survey->tuning > 0 ? " `recoup advise` lists the remaining risks."
                                                  : " Run `recoup advise` first.");
    }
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
    if (d->mean >= d->baseline_mean) {
        results_text_format(text, "%.1f times as %s %s", 1 + d->mean / d->baseline_mean,
                            strcmp(less, "less") == 0 ? "much" : "many", what);
        return;
    }
    double sign = d->mean < 0 ? -1 : 1;
    const struct results_interval *interval = &d->percent.interval;
    double low = fmin(sign * interval->low, sign * interval->high);
    double high = fmax(sign * interval->low, sign * interval->high);
    results_text_format(text, "%.0f%% %s %s", fabs(d->percent.value), d->mean < 0 ? less : "more",
                        what);
    if (high - low >= 1 && isfinite(high - low)) {
        results_text_format(text, " (95%% CI %lld%% to %lld%%)", llround(low), llround(high));
    }
}

// A gain that selected a setting is worth naming, even if it is below the usual threshold.
static struct results_difference lost_work_gain(const struct tradeoff *t)
{
    struct results_difference lost = t->change.costs[RESULTS_COST_LOST_WORK];
    lost.clear = lost.clear || -lost.mean >= lost.baseline_mean / 100;
    return lost;
}

// Whether the balanced setting has other timeouts, and clearly less delay.
static bool saves_delay(const struct tradeoff *t)
{
    const struct results_difference *delay = &t->change.costs[RESULTS_COST_EFFECTIVE_DELAY];
    return tradeoff_changes_timeout(t) && delay->clear && delay->mean < 0;
}

static void describe_gain(const struct tradeoff *t, struct results_text *text)
{
    const struct results_comparison *change = &t->change;
    if (change->pairs == 0) {
        results_text_add(text, t->balanced == t->least
                                   ? "It loses the least work of the permitted values."
                                   : "It is among the best of the permitted values.");
        results_text_add(text, " The sweep does not include the current values.");
        return;
    }
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    results_text_format(text, "Compared with the %s, the recommended setting ",
                        fixes_matter(t->survey) ? "fixes alone" : "current values");
    if (saves_delay(t)) {
        results_text_add(text, "causes ");
        describe_change(delay, "less", "delay", text);
        results_text_add(text, ". It ");
    }
    results_text_add(text, "loses ");
    struct results_difference lost = lost_work_gain(t);
    describe_change(&lost, "less", "work", text);
    results_text_add(text, " and writes ");
    describe_change(&change->costs[RESULTS_COST_BYTES], "fewer", "bytes", text);
    results_text_char(text, '.');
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
                            change->bad.removed - change->bad.added == 1 ? "" : "s",
                            (uint32_t)change->bad.share.n);
    }
}

// A change is recommended by the means, so the reader must learn if chance could explain them.
static void describe_doubt(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    bool is_certain =
        t->change.pairs == 0 || t->change.costs[RESULTS_COST_LOST_WORK].interval.high < 0 ||
        saves_delay(t) || results_judge_outcomes(&t->change) == RESULTS_CLEARLY_BETTER ||
        survey->points[survey->fixed].flagged != NULL || survey->points[survey->fixed].is_excluded;
    if (!is_certain) {
        results_text_format(text, " With %" PRIu32 " run%s, that may be chance; add more.",
                            t->change.pairs, t->change.pairs == 1 ? "" : "s");
    } else if (t->n_new_seeds > 0) {
        results_text_format(text, " A test with %" PRIu32 " new seeds was inconclusive.",
                            t->n_new_seeds);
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

// Names the timeouts with the largest clear gain in delay, if they were not recommended.
static bool describe_unused_gain(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    struct results_comparison change = {0};
    uint32_t fastest = t->balanced;
    for (uint32_t i = 0; !survey->is_sensitivity && i < survey->n_points; i++) {
        if (survey->points[i].all[SURVEY_DELAY].n > 0 && t->rows[i].grade > TRADEOFF_EQUALLY_GOOD &&
            survey->points[i].all[SURVEY_DELAY].mean <
                survey->points[fastest].all[SURVEY_DELAY].mean &&
            selection_differ_in_timeouts(survey, t->balanced, i)) {
            fastest = i;
        }
    }
    survey_compare(&survey->points[t->balanced], &survey->points[fastest], 0, UINT32_MAX, &change);
    if (results_prefer(&change, RESULTS_COST_EFFECTIVE_DELAY) != RESULTS_CLEARLY_BETTER ||
        !change.costs[RESULTS_COST_EFFECTIVE_DELAY].clear) {
        return false;
    }
    tradeoff_describe_values(survey, fastest, text);
    results_text_add(text, " causes ");
    describe_change(&change.costs[RESULTS_COST_EFFECTIVE_DELAY], "less", "delay", text);
    results_text_add(text, ", but is not recommended: ");
    tradeoff_describe_reason(survey, fastest, t->rows[fastest], text);
    results_text_char(text, '.');
    return true;
}

static void describe_refutation(const struct tradeoff *t, struct results_text *text)
{
    uint32_t rejected = t->survey->rejected;
    results_text_add(text, "Another setting seemed better, but ");
    if (rejected != SURVEY_NONE && t->rows[rejected].grade == TRADEOFF_OVERRULED) {
        tradeoff_describe_reason(t->survey, rejected, t->rows[rejected], text);
    } else {
        results_text_format(text, "%" PRIu32 " new seeds did not confirm it", t->n_new_seeds);
    }
    results_text_add(text, ". No tuning is recommended.");
}

static void describe_keeping(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    struct results_comparison change;
    survey_compare(&survey->points[t->balanced], &survey->points[t->least], 0, UINT32_MAX, &change);
    const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
    if (survey->is_sensitivity) {
        results_text_add(text, "This sweep shows the effect of a setting, but selects none.");
    } else if (survey->fixed == SURVEY_NONE) {
        results_text_add(text, "The swept values are equally good, so no change is recommended.");
    } else if (fixes_matter(survey)) {
        results_text_add(text, "No further tuning is recommended.");
    } else if (lost->clear && lost->mean < 0) {
        results_text_add(text, "The current values count as equally good. The best ones lose ");
        describe_change(lost, "less", "work", text);
        results_text_char(text, '.');
    } else {
        results_text_add(text, "No swept value is clearly better than the current one.");
    }
}

static void describe_result(const struct tradeoff *tradeoff, struct results_text *text)
{
    table_begin_sentence(text);
    if ((tradeoff->verdict == TRADEOFF_KEEP || tradeoff->verdict == TRADEOFF_REFUTED) &&
        describe_unused_gain(tradeoff, text)) {
        return;
    }
    switch (tradeoff->verdict) {
    case TRADEOFF_KEEP:
        describe_keeping(tradeoff, text);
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
        describe_doubt(tradeoff, text);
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
        results_text_add(text, "Every setting has a value with a known issue, so nothing "
                               "is recommended.");
        break;
    case TRADEOFF_HARMFUL:
        results_text_add(text, "The current values have a known issue, but the others make more "
                               "runs end badly, so none is recommended.");
        break;
    case TRADEOFF_NO_CHOICE:
        results_text_add(text, "The sweep varies only conditions, so nothing is recommended.");
        break;
    }
}

void tradeoff_describe_gaps(const struct survey *survey, struct results_text *text)
{
    if (survey->lacks_runs || survey->is_interrupted) {
        table_begin_sentence(text);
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

// Appends the failure types that the changed timeouts may harm, and that were not swept. Without
// the current value, the direction of the change is unknown.
static void describe_other_side(const struct tradeoff *t, enum scenario_failure_type swept,
                                struct results_text *cost)
{
    const struct survey *survey = t->survey;
    unsigned named = 1U << swept | 1U << SCENARIO_FAILURE_NONE;
    const char *lead = cost->size > 0 ? ", and it may do harm" : "It may do harm";
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct hazard_timeout_sides sides = hazard_timeout_sides(survey->axes[a].key);
        uint32_t value = survey->points[t->balanced].values[a];
        uint32_t own =
            survey->fixed != SURVEY_NONE ? survey->points[survey->fixed].values[a] : value;
        const enum scenario_failure_type types[] = {
            value <= own ? sides.harmed_if_shorter : SCENARIO_FAILURE_NONE,
            value >= own ? sides.harmed_if_longer : SCENARIO_FAILURE_NONE};
        for (size_t i = 0; tradeoff_changes_axis(t, a) && i < 2; i++) {
            if ((named & 1U << types[i]) == 0) {
                results_text_format(cost, "%s %s", lead, scenario_failure_occasion(types[i]).text);
                named |= 1U << types[i];
                lead = " or";
            }
        }
    }
}

// Screens show the first sentence, and the next one if it has the label of a cost.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, enum scenario_failure_type swept,
                            struct results_text *text)
{
    struct results_text cost = {0};
    const struct survey *survey = tradeoff->survey;
    struct results_difference lost = lost_work_gain(tradeoff);
    const struct results_difference *bytes = &tradeoff->change.costs[RESULTS_COST_BYTES];
    bool has_cost = bytes->clear && bytes->mean > 0 && bytes->baseline_mean > 0;
    if (saves_delay(tradeoff)) {
        describe_briefly(&tradeoff->change.costs[RESULTS_COST_EFFECTIVE_DELAY], "less", "delay",
                         text);
    }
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
    if (has_cost && bytes->mean >= bytes->baseline_mean) {
        results_text_format(&cost, "%.1f times the bytes", 1 + bytes->percent.value / 100);
    } else if (has_cost) {
        results_text_format(&cost, "%.0f%% more bytes", bytes->percent.value);
    }
    describe_other_side(tradeoff, swept, &cost);
    results_text_add(text, text->size > 0  ? "."
                           : cost.size > 0 ? "The best of the swept values."
                                           : "");
    if (cost.size > 0) {
        results_text_format(text, " " HAZARD_COST_LABEL "%s.", results_text_string(&cost));
    }
    results_text_release(&cost);
    describe_result(tradeoff, text);
    describe_heap(tradeoff, text);
}

void tradeoff_describe_values(const struct survey *survey, uint32_t index,
                              struct results_text *text)
{
    const struct survey_point *point = &survey->points[index];
    size_t start = text->size;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        char words[RESULTS_UNITS_SIZE];
        if (axis->is_varied && !tradeoff_is_given(axis) && point->values[a] != SURVEY_NONE) {
            results_text_add(text, text->size > start ? ", " : "");
            results_shown(text, survey_axis_title(axis));
            results_text_char(text, '=');
            results_shown(text, survey_value(axis, point->values[a], words));
        }
    }
    if (text->size == start) {
        results_shown(text, point->label);
    }
}

void tradeoff_describe_headline(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct results_comparison *overall = &tradeoff->overall;
    const struct results_difference *lost = &overall->costs[RESULTS_COST_LOST_WORK];
    const struct results_difference *bytes = &overall->costs[RESULTS_COST_BYTES];
    const struct results_difference *delay = &overall->costs[RESULTS_COST_EFFECTIVE_DELAY];
    bool has_gain = fixes_matter(tradeoff->survey) && lost->clear && lost->mean < 0;
    if (has_gain) {
        table_begin_sentence(text);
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
    if (survey->fixed == SURVEY_NONE && tradeoff->verdict == TRADEOFF_UNCONFIRMED) {
        table_begin_sentence(text);
        results_text_add(text, "Recommended: ");
        tradeoff_describe_values(survey, tradeoff->balanced, text);
        results_text_char(text, '.');
    }
    // Next to the gain of the fixes, the cost of the tuned options says enough about them.
    bool is_tuned =
        tradeoff->verdict == TRADEOFF_CONFIRMED || tradeoff->verdict == TRADEOFF_UNCONFIRMED;
    if (!has_gain || !is_tuned) {
        describe_result(tradeoff, text);
    }
    if (tradeoff->verdict != TRADEOFF_INCOMPLETE) {
        tradeoff_describe_gaps(tradeoff->survey, text);
    }
    if (tradeoff->survey->tuning > 0 && tradeoff->survey->tuning < RESULTS_CHOICE_RUNS) {
        results_text_format(text,
                            " These are too few runs to choose reliably; use --runs %u or more.",
                            RESULTS_CHOICE_RUNS);
    }
}

// --- notes ---------------------------------------------------------------------------------------

static void describe_other_change(const char *path, const char *value, struct results_text *text)
{
    if (tradeoff_option_of(path, value) == NULL) {
        table_begin_sentence(text);
        results_text_add(text, "The recommended setting also needs ");
        results_shown(text, path);
        results_text_char(text, '=');
        results_shown(text, value);
        results_text_add(text,
                         scenario_path_is_setting(path) ? "." : ", which is not a Flink option.");
    }
}

static void describe_other_changes(const struct tradeoff *t, struct results_text *text)
{
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        const struct survey_setting *setting = &t->survey->points[t->balanced].settings[a];
        if (!tradeoff_changes_axis(t, a)) {
            continue;
        }
        describe_other_change(t->survey->axes[a].path, setting->text, text);
        for (uint32_t i = 0; i < setting->n_with; i++) {
            describe_other_change(setting->with[i].path, setting->with[i].text, text);
        }
    }
}

void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    struct results_text flags = {0};
    describe_other_changes(tradeoff, text);
    // The tables mark the other points that a rule rejects.
    if (tradeoff->verdict == TRADEOFF_ALL_FLAGGED ||
        (balanced->flagged == NULL && balanced->unchecked && tradeoff->balanced != survey->fixed)) {
        survey_describe_flags(survey, balanced, &flags);
    }
    for (const char *line = results_text_string(&flags); *line != '\0';) {
        size_t length = strcspn(line, "\n");
        table_begin_sentence(text);
        results_text_bytes(text, line, length);
        line += length + (line[length] == '\n' ? 1 : 0);
    }
    results_text_release(&flags);
}
