// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer for one condition in sentences: what to set, what it gains, and what to keep.
#include <inttypes.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/print.h"
#include "flink/hazards/timeouts.h"
#include "results/recommend/earlier_rules.h"
#include "results/recommend/text/parts.h"
#include "results/run/cut_off.h"
#include "util/shown.h"

#define MORE_RUNS_MIN 40u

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

// Appends the values in which a point differs from another, as in "min-pause to 30 s".
static void describe_differences(const struct survey *survey, uint32_t from, uint32_t point,
                                 const char *link, struct results_text *text)
{
    const uint32_t *values = survey->points[point].values;
    uint32_t left = survey_distance(survey, &survey->points[from], &survey->points[point]);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        char words[RESULTS_UNITS_SIZE];
        if (values[a] != survey->points[from].values[a]) {
            results_shown(text, survey_axis_title(&survey->axes[a]));
            results_text_add(text, link);
            results_shown(text, values[a] != SURVEY_NONE
                                    ? survey_value(&survey->axes[a], values[a], words)
                                    : "its default");
            table_separate(--left, text);
        }
    }
}

// The bytes hardly vary between runs, so they need no interval, and a small change is real.
static void describe_bytes(const struct results_difference *bytes, struct results_text *text)
{
    struct results_difference shown = *bytes;
    shown.clear = (bytes->interval.low > 0 || bytes->interval.high < 0) &&
                  fabs(bytes->mean) >= bytes->baseline_mean / 100;
    shown.percent.interval = (struct results_interval){0};
    if (bytes->baseline_mean > 0) {
        results_text_add(text, ", for ");
        describe_change(&shown, "fewer", "bytes", text);
    }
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
    results_text_add(text, "Set ");
    describe_differences(t->survey, t->survey->fixed, t->balanced, " to ", text);
    results_text_add(text, tradeoff_fixes_matter(t->survey)
                               ? ": compared with the fixes alone, the job then "
                               : ": the job then ");
    if (saves_delay(t)) {
        results_text_add(text, "has ");
        describe_change(delay, "less", "delay", text);
        results_text_add(text, " and ");
    }
    results_text_add(text, "loses ");
    struct results_difference lost = lost_work_gain(t);
    describe_change(&lost, "less", "work", text);
    describe_bytes(&change->costs[RESULTS_COST_BYTES], text);
    results_text_char(text, '.');
    if (delay->clear && delay->mean > 0) {
        results_text_add(text, " It has ");
        describe_change(delay, "less", "delay", text);
        results_text_char(text, '.');
    }
    double slowdown = results_slowdown(change);
    if (slowdown >= 0.01) {
        results_text_format(text, " A run without a failure takes %.0f%% longer.", 100 * slowdown);
    }
    if (results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER &&
        change->bad.removed > change->bad.added) {
        results_text_format(
            text, " The change prevents a bad outcome in %" PRIu32 " of %" PRIu32 " runs.",
            change->bad.removed - change->bad.added, (uint32_t)change->bad.share.n);
    }
}

// Earlier releases recommended a change by the means, even if chance could explain them.
static void describe_doubt(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    bool is_certain =
        t->change.pairs == 0 || t->change.costs[RESULTS_COST_LOST_WORK].interval.high < 0 ||
        saves_delay(t) || results_judge_outcomes(&t->change) == RESULTS_CLEARLY_BETTER ||
        survey->points[survey->fixed].flagged != NULL || survey->points[survey->fixed].is_excluded;
    const struct hazard *rule = survey->fixed != SURVEY_NONE ? t->rows[survey->fixed].rule : NULL;
    if (rule != NULL) {
        results_text_format(text, " The current values have a known issue (%s).", rule->name);
    } else if (!is_certain && selection_is_earlier(survey)) {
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
    // Slower rows were compared with the overruled one, so only its reason explains the answer.
    if (survey->rejected != SURVEY_NONE && survey->rejected != fastest &&
        t->rows[survey->rejected].grade == TRADEOFF_OVERRULED) {
        return false;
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
        results_text_add(text, "The swept values do not clearly differ, so no change is "
                               "recommended.");
    } else if (tradeoff_fixes_matter(survey)) {
        results_text_add(text, "No further tuning is recommended.");
    } else if (lost->clear && lost->mean < 0) {
        results_text_add(text, "The best values lose ");
        describe_change(lost, "less", "work", text);
        results_text_add(text, ", which is too little to justify a change.");
    } else {
        results_text_add(text, "No swept value is clearly better than the current one.");
    }
}

static void describe_dilemma(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    uint32_t safer = tradeoff_find_safer(survey, t->balanced);
    if (safer == SURVEY_NONE) {
        results_text_add(text, "No swept value is recommended: each has a known issue, or too many "
                               "of its runs end badly.");
        return;
    }
    results_text_add(text, "No swept value is recommended. Runs end better with ");
    describe_differences(survey, t->balanced, safer, " ", text);
    results_text_add(text, ", but that setting is ruled out: ");
    if (t->rows[safer].grade == TRADEOFF_MORE_FAILURES) {
        results_outcomes_explain(&survey->points[safer].outcomes, text);
    } else {
        tradeoff_describe_reason(survey, safer, t->rows[safer], text);
    }
    results_text_char(text, '.');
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
        results_text_add(text, selection_is_earlier(tradeoff->survey)
                                   ? "Another setting seems to lose less work, but the difference "
                                     "is not clear. Repeat the sweep with more runs."
                                   : "No tuning is recommended yet.");
        break;
    case TRADEOFF_CONFIRMED:
        describe_gain(tradeoff, text);
        results_text_format(text, " A test with %" PRIu32 " new seeds confirmed a gain.",
                            tradeoff->n_new_seeds);
        break;
    case TRADEOFF_UNCONFIRMED:
        describe_gain(tradeoff, text);
        describe_doubt(tradeoff, text);
        break;
    case TRADEOFF_REFUTED:
        describe_refutation(tradeoff, text);
        break;
    case TRADEOFF_ONE_MOMENT:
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
        describe_dilemma(tradeoff, text);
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

// Fewer bad outcomes come first, because they decide before any cost does.
static void describe_prevented(const struct tradeoff *t, const struct survey_setup *setup,
                               struct results_text *text)
{
    const bool is_output = t->change.wrong.share.mean < 0;
    const struct results_shift *shift = is_output ? &t->change.wrong : &t->change.bad;
    if (results_judge_outcomes(&t->change) != RESULTS_CLEARLY_BETTER) {
        return;
    }
    results_text_add(text, is_output ? "Wrong output" : "A bad outcome");
    // Any of several faults can be the cause, and the members of a pooled point can differ in
    // theirs.
    const bool has_one_type = setup->failure == SCENARIO_FAILURE_SCENARIO ||
                              (setup->failure != SCENARIO_FAILURE_COUNT && setup->n_faults == 1);
    if (has_one_type && t->survey->points[t->balanced].n_members == 0) {
        results_text_format(text, " %s", scenario_failure_occasion(setup->failure).text);
    }
    results_text_format(text, " in %" PRIu32 " of %" PRIu32 " runs instead of %" PRIu32,
                        shift->after, shift->n_after, shift->before);
    if (shift->n_before != shift->n_after) {
        results_text_format(text, " of %" PRIu32, shift->n_before);
    }
}

static void describe_zero_pause(const struct tradeoff *t, struct results_text *cost)
{
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        if (tradeoff_changes_axis(t, a) &&
            t->survey->points[t->balanced].settings[a].can_stop_logging) {
            results_text_add(cost, cost->size > 0 ? ", and " : "");
            results_text_add(cost, "0 s can stop event logging (ZERO-PAUSE)");
        }
    }
}

// Screens show the first sentence, and the next one if it has the label of a cost.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, const struct survey_setup *setup,
                            struct results_text *text)
{
    struct results_text cost = {0};
    const struct survey *survey = tradeoff->survey;
    struct results_difference lost = lost_work_gain(tradeoff);
    const struct results_difference *bytes = &tradeoff->change.costs[RESULTS_COST_BYTES];
    bool has_cost = bytes->clear && bytes->mean > 0 && bytes->baseline_mean > 0;
    describe_prevented(tradeoff, setup, text);
    if (saves_delay(tradeoff)) {
        describe_briefly(&tradeoff->change.costs[RESULTS_COST_EFFECTIVE_DELAY], "less", "delay",
                         text);
    }
    // The comment has no room for an interval that would qualify the gain.
    lost.clear = lost.clear && !(lost.interval.low < 0 && lost.interval.high > 0);
    describe_briefly(&lost, "less", "lost work", text);
    if (!has_cost) {
        describe_briefly(bytes, "fewer", "bytes", text);
    }
    for (uint32_t a = 0; text->size > 0 && a < survey->n_axes; a++) {
        struct results_text range = {0};
        if (tradeoff_changes_axis(tradeoff, a) &&
            tradeoff_describe_range(tradeoff, a, &range) > 1) {
            results_text_format(text, "; about the same for %s", results_text_string(&range));
        }
        results_text_release(&range);
    }
    if (has_cost && bytes->mean >= bytes->baseline_mean) {
        results_text_format(&cost, "%.1f times the bytes", 1 + bytes->percent.value / 100);
    } else if (has_cost) {
        results_text_format(&cost, "%.0f%% more bytes", bytes->percent.value);
    }
    describe_zero_pause(tradeoff, &cost);
    describe_other_side(tradeoff, setup->failure, &cost);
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

// --- what more runs could change, and what stays -------------------------------------------------

// The point that a best guess was compared with.
static uint32_t find_rival(const struct tradeoff *t, uint32_t guess)
{
    const struct survey *survey = t->survey;
    for (uint32_t a = 0; t->balanced != survey->fixed && a < survey->n_axes; a++) {
        if (tradeoff_is_in_table(t, a, guess)) {
            return tradeoff_center(t, a);
        }
    }
    return survey->fixed;
}

static void describe_guess(const struct tradeoff *t, uint32_t guess, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t rival = find_rival(t, guess);
    const struct results_difference lost =
        survey_compare_metric(&survey->points[rival], &survey->points[guess], SURVEY_LOST_WORK);
    table_begin_sentence(text);
    results_text_add(text, "The best guess is ");
    describe_differences(survey, rival, guess, " ", text);
    if (t->verdict == TRADEOFF_UNCLEAR && t->n_new_seeds > 0) {
        results_text_format(text, ", but %" PRIu32 " new seeds showed no gain.", t->n_new_seeds);
    } else if (isfinite(lost.percent.interval.high) && lost.percent.interval.high >= 0) {
        results_text_format(text, ", but its gain is not clear (95%% CI of lost work: %s).",
                            results_change_range(lost.percent).text);
    } else {
        results_text_add(text, ", but its gain is not clear.");
    }
}

void tradeoff_describe_guesses(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    uint32_t runs = 0;
    for (uint32_t i = 0; survey->fixed != SURVEY_NONE && i < survey->n_points; i++) {
        if (t->rows[i].grade == TRADEOFF_BEST_GUESS && tradeoff_recommends(t)) {
            describe_guess(t, i, text);
            runs = survey->tuning > 0 ? survey->tuning : survey->points[i].n_runs;
        }
    }
    // Four times the runs halve the intervals.
    uint64_t more = 4 * (uint64_t)runs > MORE_RUNS_MIN ? 4 * (uint64_t)runs : MORE_RUNS_MIN;
    if (runs > 0) {
        results_text_format(text, " For a clearer answer, %s %" PRIu64 ".",
                            survey->tuning > 0 ? "sweep the job with --runs"
                                               : "raise `replications` to",
                            more);
    }
}

static void describe_possible_choices(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const char *lead = " More runs could choose";
    size_t start = text->size;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t low = 0;
        uint32_t high = 0;
        if (tradeoff_find_possible_choices(t, a, &low, &high) && low < high) {
            results_text_format(text, "%s any ", text->size == start ? lead : ", and");
            results_shown(text, survey_axis_title(&survey->axes[a]));
            results_text_add(text, " from ");
            results_shown(text, survey->axes[a].texts[low]);
            results_text_add(text, " to ");
            results_shown(text, survey->axes[a].texts[high]);
        }
    }
    results_text_add(text, text->size > start ? "." : "");
}

static bool keeps_axis(const struct tradeoff *t, uint32_t axis)
{
    const struct survey *survey = t->survey;
    return !tradeoff_is_given(&survey->axes[axis]) && survey->axes[axis].n_values > 1 &&
           survey->points[t->balanced].values[axis] == survey->points[survey->current].values[axis];
}

static bool keeps_timeout(const struct survey *sensitivity)
{
    return sensitivity->n_axes > 0 && sensitivity->axes[0].is_timeout &&
           sensitivity->current_value[0] != '\0' &&
           strcmp(sensitivity->current_value, sensitivity->fixed_value) == 0;
}

static void describe_kept(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    uint32_t n_timeouts = 0;
    for (uint32_t i = 0; !survey->hides_sensitivities && i < survey->n_sensitivities; i++) {
        n_timeouts += keeps_timeout(&survey->sensitivities[i]) ? 1 : 0;
    }
    bool keeps_all_timeouts = n_timeouts > 1 && n_timeouts == survey->n_sensitivities;
    uint32_t left = keeps_all_timeouts ? 1 : n_timeouts;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        left += keeps_axis(t, a) ? 1 : 0;
    }
    if (left == 0) {
        return;
    }
    results_text_add(text, " Keep ");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (keeps_axis(t, a)) {
            results_shown(text, survey_axis_title(&survey->axes[a]));
            table_separate(--left, text);
        }
    }
    for (uint32_t i = 0; !keeps_all_timeouts && left > 0; i++) {
        if (keeps_timeout(&survey->sensitivities[i])) {
            results_shown(text, survey_axis_title(&survey->sensitivities[i].axes[0]));
            table_separate(--left, text);
        }
    }
    results_text_add(text, keeps_all_timeouts ? "the timeouts." : ".");
}

// --- the headline --------------------------------------------------------------------------------

static void describe_caveats(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t own = survey->fixed != SURVEY_NONE ? survey->fixed : t->balanced;
    if (t->verdict == TRADEOFF_UNCONFIRMED && survey->rejected != SURVEY_NONE &&
        t->rows[survey->rejected].grade == TRADEOFF_OVERRULED) {
        results_text_add(text, " The row with ");
        describe_differences(survey, own, survey->rejected, " ", text);
        results_text_add(text, " seemed better, but ");
        tradeoff_describe_reason(survey, survey->rejected, t->rows[survey->rejected], text);
        results_text_char(text, '.');
    }
    if (results_cut_off_count(&survey->points[own].outcomes) > 0 ||
        results_cut_off_count(&survey->points[t->balanced].outcomes) > 0) {
        results_text_add(text, " Runs that were cut off count as hung here, so the answer can "
                               "change with a higher limit.");
    }
}

void tradeoff_describe_headline(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct results_comparison *overall = &tradeoff->overall;
    const struct results_difference *lost = &overall->costs[RESULTS_COST_LOST_WORK];
    const struct results_difference *bytes = &overall->costs[RESULTS_COST_BYTES];
    const struct results_difference *delay = &overall->costs[RESULTS_COST_EFFECTIVE_DELAY];
    bool has_gain = tradeoff_fixes_matter(tradeoff->survey) && lost->clear && lost->mean < 0;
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
    } else if (survey->fixed != survey->current && survey->fixed != SURVEY_NONE &&
               tradeoff_recommends_fixes(tradeoff)) {
        table_begin_sentence(text);
        results_text_add(text, "Apply the fixes below.");
        if (lost->clear && lost->mean > 0 && lost->baseline_mean > 0) {
            results_text_add(text, " The cost is ");
            describe_change(lost, "less", "lost work", text);
            results_text_add(text, " in these runs.");
        }
    }
    if (survey->fixed == SURVEY_NONE && tradeoff->verdict == TRADEOFF_UNCONFIRMED) {
        table_begin_sentence(text);
        results_text_add(text, "Recommended: ");
        tradeoff_describe_values(survey, tradeoff->balanced, text);
        results_text_char(text, '.');
    }
    describe_result(tradeoff, text);
    size_t before_guesses = text->size;
    tradeoff_describe_guesses(tradeoff, text);
    bool has_guess = text->size > before_guesses;
    if (tradeoff_recommends(tradeoff)) {
        describe_caveats(tradeoff, text);
        describe_possible_choices(tradeoff, text);
    }
    if (tradeoff_recommends(tradeoff) && survey->current != SURVEY_NONE &&
        !survey->is_sensitivity) {
        describe_kept(tradeoff, text);
    }
    if (tradeoff->verdict != TRADEOFF_INCOMPLETE) {
        tradeoff_describe_gaps(tradeoff->survey, text);
    }
    // A best guess has already asked for more runs.
    if (survey->tuning > 0 && survey->tuning < RESULTS_CHOICE_RUNS && !has_guess) {
        results_text_format(text,
                            " These are too few runs to choose reliably; use --runs %u or more.",
                            RESULTS_CHOICE_RUNS);
    }
}
