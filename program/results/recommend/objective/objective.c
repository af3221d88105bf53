// SPDX-License-Identifier: GPL-3.0-or-later
//
// A recommendation for people: the answer first, then how sure it is, what stands around it, and on
// which conditions it rests.
#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "results/recommend/objective/parts.h"
#include "results/recommend/text/text.h"
#include "results/run/cut_off.h"
#include "results/run/report_parts.h"
#include "results/statistics/warnings.h"
#include "scenarios/loader/loader.h"
#include "util/estimate.h"
#include "util/label.h"
#include "util/shown.h"
#include "util/stored.h"
#include "util/units.h"

#define INDENT 13u
#define NEIGHBOURS_MAX 12u
#define EFFECTS_MAX 6u
#define FEW_COMMON_RUNS "too few common runs"
#define SHARE_MIN 0.0005 // of the variance; below it would read 0.0 %

struct teller {
    const struct recommendation *r;
    const struct recommend_question *q;
    struct results_page page;
};

static void say(struct teller *t, const char *label, enum results_color color, const char *format,
                ...) __attribute__((format(printf, 4, 5)));

static void say(struct teller *t, const char *label, enum results_color color, const char *format,
                ...)
{
    char line[2048];
    va_list arguments;

    va_start(arguments, format);
    (void)vsnprintf(line, sizeof(line), format, arguments);
    va_end(arguments);
    results_page_wrap(&t->page, label, INDENT, color, line);
}

static void heading(struct teller *t, const char *title)
{
    if (t->page.text->size > 0) {
        results_page_line(&t->page);
    }
    results_page_color(&t->page, RESULTS_BOLD, title);
    results_page_line(&t->page);
}

static enum results_quantity goal_quantity(const struct recommend_question *q)
{
    return q->goal.priced ? RESULTS_QUANTITY_PRICE : q->goal.terms[0].metric->quantity;
}

// A number in its unit, with its sign where `sign`. "?" where it is not known.
static const char *amount(char buffer[RESULTS_UNITS_SIZE + 2], enum results_quantity quantity,
                          double value, bool sign)
{
    char text[RESULTS_UNITS_SIZE];

    if (!isfinite(value)) {
        return isnan(value) ? "?" : value < 0 ? "-inf" : "inf";
    }
    // Only a count is shown with fractions of its stored unit.
    value = quantity == RESULTS_QUANTITY_COUNT ? value : round(value);
    (void)snprintf(buffer, RESULTS_UNITS_SIZE + 2, "%s%s", sign && value > 0 ? "+" : "",
                   results_quantity(text, quantity, value));
    return buffer;
}

void recommend_goal_cells(struct recommendation *r, const char **cells)
{
    const struct util_unit work_unit = sweep_find_unit(r->survey, SURVEY_LOST_WORK);
    const enum results_quantity quantity = goal_quantity(r->question);

    for (const struct recommend_point *point = r->points; point < r->points + r->n_points;
         point++) {
        struct util_estimate *cell = recommend_alloc(r, 1, sizeof(*cell));
        const double value = point->goal.value;

        if (quantity == RESULTS_QUANTITY_SLOT_TIME) {
            *cell = util_estimate_in(NULL, work_unit, value, RESULTS_UNKNOWN);
        }
        cells[point->source - r->survey->points] = quantity == RESULTS_QUANTITY_SLOT_TIME
                                                       ? cell->text
                                                       : amount(cell->text, quantity, value, false);
    }
}

struct span {
    char text[3 * RESULTS_UNITS_SIZE];
};

static const char *interval(struct span *span, enum results_quantity quantity,
                            const struct results_interval *i, bool sign)
{
    char low[RESULTS_UNITS_SIZE + 2];
    char high[RESULTS_UNITS_SIZE + 2];

    if (isnan(i->low)) {
        (void)snprintf(span->text, sizeof(span->text), "no interval");
    } else if (isinf(i->low) && isinf(i->high)) {
        (void)snprintf(span->text, sizeof(span->text), "too few runs for an interval");
    } else if (isinf(i->high)) {
        (void)snprintf(span->text, sizeof(span->text), "95%% CI at least %s",
                       amount(low, quantity, i->low, sign));
    } else if (isinf(i->low)) {
        (void)snprintf(span->text, sizeof(span->text), "95%% CI at most %s",
                       amount(high, quantity, i->high, sign));
    } else {
        (void)snprintf(span->text, sizeof(span->text), "95%% CI %s to %s",
                       amount(low, quantity, i->low, sign), amount(high, quantity, i->high, sign));
    }
    return span->text;
}

static void tell_asked(struct teller *t)
{
    char limit[RESULTS_UNITS_SIZE + 2];

    say(t, "Sweep", RESULTS_PLAIN, "%s", t->r->survey->name);
    for (uint32_t b = 0; b < t->q->n_bounds; b++) {
        const struct recommend_bound *bound = &t->q->bounds[b];

        say(t, b == 0 ? "At most" : "", RESULTS_PLAIN, "%s %s", bound->text,
            amount(limit, bound->metric->quantity, (double)bound->limit, false));
    }
    say(t, "Minimize", RESULTS_PLAIN, "%s", t->q->goal.text);
}

static void tell_worst(struct teller *t, enum results_quantity quantity,
                       const struct recommend_measured *measured)
{
    char value[RESULTS_UNITS_SIZE + 2];

    if (t->q->across != NULL) {
        say(t, "", RESULTS_PLAIN, "It is highest for %s, with %s.",
            t->r->opened.conditions[measured->worst->condition].label,
            amount(value, quantity, measured->worst_value, false));
    }
}

static void print_warnings(struct teller *t, const struct survey_point *point)
{
    struct results_text text = {0};

    survey_describe_flags(t->r->survey, point, &text);
    results_violations_print(&t->page, "Rules", INDENT, &text);
    study_describe_unused_options(t->r->survey, &text);
    study_describe_point_bounds(point, "At this point", &text);
    study_describe_idle_faults(t->r->survey, &text);
    if (text.size > 0) {
        results_page_paragraph(&t->page, "Note", INDENT, RESULTS_YELLOW, &text);
    }
    results_text_release(&text);
}

static void tell_point(struct teller *t, uint32_t index)
{
    const struct recommend_point *point = &t->r->points[index];
    char value[RESULTS_UNITS_SIZE + 2];
    char limit[RESULTS_UNITS_SIZE + 2];
    struct span span;
    struct results_text summary = {0};
    uint32_t n_runs = 0;
    uint32_t n_failover = 0;

    for (uint32_t m = 0; m < point->n_parts; m++) {
        n_runs += point->parts[m].source->n_runs;
        n_failover += point->parts[m].source->n_failover;
    }
    survey_describe(point->source, &t->page.style, &summary);
    say(t, "", point->source->outcomes.bad > 0 ? RESULTS_RED : RESULTS_PLAIN, "%s",
        results_text_string(&summary));
    results_text_release(&summary);
    say(t, "", RESULTS_PLAIN, "%s%s: %s (%s), %" PRIu32 " %s", t->q->goal.text,
        point->n_parts > 1 && t->q->goal.statistic.kind != SCENARIO_MEAN
            ? ", averaged over the conditions"
            : "",
        amount(value, goal_quantity(t->q), point->goal.value, false),
        interval(&span, goal_quantity(t->q), &point->goal.interval, false), n_runs,
        n_runs == 1 ? "run" : "runs");
    tell_worst(t, goal_quantity(t->q), &point->goal);
    for (uint32_t b = 0; b < t->q->n_bounds; b++) {
        const struct recommend_bound *bound = &t->q->bounds[b];
        enum results_quantity quantity = bound->metric->quantity;

        if (!survey_measures(point->source, bound->metric)) {
            say(t, "", RESULTS_YELLOW, "%s: not tested, because " SCENARIO_UNMEASURED_REASON,
                bound->text);
            continue;
        }
        say(t, "", point->bounds[b].meets ? RESULTS_PLAIN : RESULTS_RED, "%s: %s (%s); %s %s",
            bound->text, amount(value, quantity, point->bounds[b].value, false),
            interval(&span, quantity, &point->bounds[b].interval, false),
            point->bounds[b].meets ? "at most" : "more than",
            amount(limit, quantity, (double)bound->limit, false));
        tell_worst(t, quantity, &point->bounds[b]);
    }
    say(t, "", RESULTS_PLAIN, "The JobManager failed in %" PRIu32 " of %" PRIu32 " runs. I/O %s.",
        n_failover, n_runs,
        t->r->survey->has_usual_io ? "is that without a failure"
                                   : "includes the failure, unless it is named faultless");
    if (n_failover > 0 && n_failover < n_runs && point->n_parts == 1) {
        say(t, "", RESULTS_PLAIN, "Mean of those runs: %s (%s)",
            amount(value, goal_quantity(t->q), point->goal_hit.value, false),
            interval(&span, goal_quantity(t->q), &point->goal_hit.interval, false));
    }
    if (point->source->command[0] != '\0' && t->page.style.verbose) {
        results_page_left(&t->page, "Reproduce", INDENT);
        results_text_format(t->page.text, "recoup %s\n", point->source->command);
    }
    print_warnings(t, point->source);
}

// --- the answer ----------------------------------------------------------------------------------

static void tell_difference(struct teller *t, const struct recommend_difference *d)
{
    char mean[RESULTS_UNITS_SIZE + 2];
    struct span by_t;
    enum results_quantity quantity = goal_quantity(t->q);
    char verdict[64] = "";
    const bool is_open = d->claim.state == CLAIM_SAME || d->claim.state == CLAIM_UNCLEAR;

    if (d->lacks_common_runs) {
        say(t, "", RESULTS_PLAIN, "Difference from the selected point: " FEW_COMMON_RUNS);
        return;
    }
    if (is_open && !d->clear && (d->t.low > 0.0 || d->t.high < 0.0)) {
        (void)snprintf(verdict, sizeof(verdict), ": measurable, but under the %.0f%% threshold",
                       100 * RESULTS_CLEAR_SHARE);
    } else if (is_open && !isnan(d->t.low)) {
        (void)snprintf(verdict, sizeof(verdict), ": not a clear difference");
    }
    say(t, "", RESULTS_PLAIN, "Difference from the selected point: %s (%s)%s",
        amount(mean, quantity, d->mean, true), interval(&by_t, quantity, &d->t, true), verdict);
}

static void tell_runner_up(struct teller *t)
{
    if (t->r->runner_up == RECOMMEND_NONE) {
        say(t, "Runner-up", RESULTS_PLAIN, "None. No other point meets the requirements.");
        return;
    }
    say(t, "Runner-up", RESULTS_PLAIN, "%s", t->r->points[t->r->runner_up].label);
    tell_difference(t, &t->r->runner_up_difference);
}

static void tell_best(struct teller *t)
{
    const struct recommend_point *best = &t->r->points[t->r->best];
    const struct tradeoff *shown = &t->r->study.tradeoffs[t->r->study.shown];

    heading(t, shown->status != TRADEOFF_NONE ? "Recommended"
                                              : "Best in these runs, but not recommended");
    say(t, "", RESULTS_GREEN, "%s", best->label);
    tell_point(t, t->r->best);
    tell_runner_up(t);
}

static double share_of(double part, double whole)
{
    return whole > 0.0 ? 100.0 * part / whole : 0.0;
}

// What stands in the way: the largest cause of lost work, and the longest phase of the outage.
static void tell_binding(struct teller *t)
{
    const struct recommendation *r = t->r;
    double outage_ns = r->points[recommend_answer(r)].source->all[SURVEY_OUTAGE].mean;
    double lost = 0.0;
    uint32_t longest = 0;

    for (uint32_t i = 0; i < r->n_causes; i++) {
        lost += r->causes[i].ns;
    }
    if (r->n_causes > 0 && lost > 0.0) {
        char slot_time[RESULTS_UNITS_SIZE];
        char remedy[HAZARD_TEXT_SIZE];

        say(t, "Main cause", RESULTS_YELLOW, "%s: %s lost per run (%.0f%% of all lost work)",
            model_cause_name(r->causes[0].cause),
            results_slot_time(slot_time, (int64_t)r->causes[0].ns),
            share_of(r->causes[0].ns, lost));
        say(t, "", RESULTS_PLAIN, "%s", recommend_remedy(remedy, r, r->causes[0].cause));
    }
    for (uint32_t p = 1; p < MODEL_PHASE_COUNT; p++) {
        longest = r->phases[p] > r->phases[longest] ? p : longest;
    }
    if (outage_ns > 0.0) {
        char outage[RESULTS_UNITS_SIZE];

        say(t, "Outage", RESULTS_PLAIN, "%s per run, of which %.0f%% is %s",
            results_duration(outage, (int64_t)outage_ns), share_of(r->phases[longest], outage_ns),
            results_report_phase((enum model_phase)longest));
    }
}

static void tell_nearest(struct teller *t)
{
    uint32_t n_within = 0;

    for (uint32_t i = 0; i < t->r->n_points; i++) {
        uint32_t b = 0;

        while (b < t->q->n_bounds && t->r->points[i].bounds[b].meets) {
            b++;
        }
        n_within += b == t->q->n_bounds ? 1 : 0;
    }
    heading(t, t->q->n_bounds == 0 ? "Every setting has runs that end badly. The closest is:"
               : n_within > 0      ? "Every setting within the bounds has runs that end badly. The "
                                     "closest of all settings is:"
                                   : "No setting in this sweep meets the bounds. The closest is:");
    say(t, "", RESULTS_YELLOW, "%s", t->r->points[t->r->nearest].label);
    tell_point(t, t->r->nearest);
    tell_binding(t);
}

// --- around it -----------------------------------------------------------------------------------

static void tell_neighbours(struct teller *t)
{
    const struct recommendation *r = t->r;

    if (r->n_neighbours == 0) {
        return;
    }
    heading(t, "Neighbouring settings, compared with this one");
    for (uint32_t i = 0; i < r->n_neighbours && i < NEIGHBOURS_MAX; i++) {
        const struct recommend_neighbour *n = &r->neighbours[i];
        const struct recommend_point *point = &r->points[n->point];
        const char *text = point->source->settings[n->axis].text;
        size_t size = strlen(text);
        const char *label = results_label_value(point->label, r->survey->axes[n->axis].name, &size);
        char mean[RESULTS_UNITS_SIZE + 2];
        struct span span;

        say(t, "", RESULTS_PLAIN, "%s=%.*s: %s (%s)%s", r->survey->axes[n->axis].name, (int)size,
            label != NULL ? label : text,
            n->goal.lacks_common_runs ? "unknown"
                                      : amount(mean, goal_quantity(t->q), n->goal.mean, true),
            n->goal.lacks_common_runs ? FEW_COMMON_RUNS
                                      : interval(&span, goal_quantity(t->q), &n->goal.t, true),
            tradeoff_has_bad_runs(r->survey, point->source) ? "; not every run finishes"
            : !point->meets                                 ? "; exceeds a bound"
            : point->source->flagged != NULL                ? "; has a known issue"
                                                            : "");
    }
    if (r->n_neighbours > NEIGHBOURS_MAX) {
        say(t, "", RESULTS_DIM, "and %" PRIu32 " more (--format json lists all)",
            r->n_neighbours - NEIGHBOURS_MAX);
    }
}

static void effect_name(const struct recommendation *r, const struct results_effect *effect,
                        char name[RECOMMEND_TEXT])
{
    (void)snprintf(name, RECOMMEND_TEXT, "%s%s%s", r->survey->axes[effect->a].name,
                   effect->b == RESULTS_NO_FACTOR ? "" : " with ",
                   effect->b == RESULTS_NO_FACTOR ? "" : r->survey->axes[effect->b].name);
}

// The largest that has not been told yet; UINT32_MAX: none.
static uint32_t largest_effect(const struct recommendation *r, uint64_t *told, uint32_t limit)
{
    uint32_t largest = UINT32_MAX;

    for (uint32_t i = 0; i < r->effects.n_effects && i < limit; i++) {
        const struct results_effect *effect = &r->effects.effects[i];

        if ((*told & UINT64_C(1) << i) == 0 && effect->share >= SHARE_MIN &&
            (largest == UINT32_MAX || effect->share > r->effects.effects[largest].share)) {
            largest = i;
        }
    }
    *told |= largest == UINT32_MAX ? 0 : UINT64_C(1) << largest;
    return largest;
}

static const char *certainty_of(char text[48], double p)
{
    if (isnan(p)) {
        return "";
    }
    (void)snprintf(text, 48, p < 1e-9 ? " (p < 1e-9)" : " (p = %.2g)", p);
    return text;
}

static void tell_effects(struct teller *t)
{
    const struct recommendation *r = t->r;
    uint64_t told = 0;
    char name[RECOMMEND_TEXT];
    char certainty[48];

    for (uint32_t n = 0; n < EFFECTS_MAX; n++) {
        uint32_t i = largest_effect(r, &told, 64);

        if (i == UINT32_MAX) {
            break;
        }
        if (n == 0) {
            heading(t, "Influence on the objective (share of variance)");
        }
        effect_name(r, &r->effects.effects[i], name);
        say(t, "", RESULTS_PLAIN, "%s: %.1f%%%s", name, 100.0 * r->effects.effects[i].share,
            certainty_of(certainty, r->effects.effects[i].p));
    }
    if (r->too_large) {
        heading(t, "Influence on the objective");
        say(t, "", RESULTS_PLAIN,
            "Not analysed: %" PRIu32 " points with this many values are too many for an analysis "
            "of variance.",
            r->n_points);
    }
    for (uint32_t axis = 0; r->indices != NULL && axis < r->survey->n_axes; axis++) {
        if (axis == 0) {
            heading(t, "Influence on the objective (Sobol indices)");
        }
        say(t, "", RESULTS_PLAIN, "%s: first-order %.2f, total %.2f", r->survey->axes[axis].name,
            r->indices[axis].first, r->indices[axis].total);
    }
}

// --- conditions ----------------------------------------------------------------------------------

// The lines of the resolved scenario that begin with `prefix`, joined.
static void scenario_lines(const char *scenario, const char *prefix, char *joined, size_t size)
{
    size_t at = 0;

    joined[0] = '\0';
    for (struct stored_line line; stored_next(&scenario, prefix, &line);) {
        if (at + (size_t)line.size + 3 < size) {
            at += (size_t)snprintf(joined + at, size - at, "%s%.*s", at > 0 ? ", " : "", line.size,
                                   line.path);
        }
    }
}

static uint32_t count_stages(const char *scenario)
{
    uint32_t n = 0;

    for (struct stored_line line; stored_next(&scenario, "job.stages.", &line);) {
        n += stored_path_ends_with(&line, ".parallelism") ? 1 : 0;
    }
    return n;
}

static void tell_conditions(struct teller *t)
{
    const struct recommendation *r = t->r;
    char lines[1024];
    char profile[64];
    uint32_t stages = count_stages(r->scenario);

    scenario_lines(r->scenario, "faults.", lines, sizeof(lines));
    say(t, "Faults", RESULTS_PLAIN, "%s", lines[0] != '\0' ? lines : "none");
    // Unlike the point, the scenario distinguishes the versions of Flink.
    scenario_lines(r->scenario, "profile = ", profile, sizeof(profile));
    say(t, "Job", RESULTS_PLAIN, "%" PRIu32 " %s, profile %s%s%s", stages,
        stages == 1 ? "stage" : "stages",
        profile[0] != '\0' ? profile + strlen("profile = ")
                           : r->points[recommend_answer(r)].source->profile,
        r->survey->about[0] != '\0' ? "; " : "", r->survey->about);
    say(t, "Seeds", RESULTS_PLAIN, "%" PRIu32 ", %" PRId64 " to %" PRId64 "%s", r->n_seeds,
        r->seeds[0], r->seeds[r->n_seeds - 1],
        r->n_points == 1 ? ""
        : r->common      ? ", shared by all points"
                         : ", different for each point");
    say(t, "Points", RESULTS_PLAIN, "%" PRIu32 " with runs%s; recoup %s", r->n_points,
        r->n_without_runs > 0 ? ", others have none yet" : "", r->survey->versions);
}

// A setting that is cheap because it loses data is not a good one, so the user must see it.
static void tell_findings(struct teller *t)
{
    const struct survey_point *answer = t->r->points[recommend_answer(t->r)].source;
    struct results_text lines = {0};

    for (uint32_t m = 0; answer->n_violations > 0 && m < answer->n_members; m++) {
        if (answer->members[m]->violations == answer->violations) {
            answer = answer->members[m];
            results_text_format(&lines, "Most are in %s:\n",
                                t->r->opened.conditions[answer->condition].label);
        }
    }
    survey_describe_violations(&t->r->opened, answer, &lines);
    results_violations_print(&t->page, "Problems", INDENT, &lines);
}

static void tell_unmeasured_goal(struct teller *t)
{
    const struct survey_point *answer = t->r->points[recommend_answer(t->r)].source;

    for (uint32_t i = 0; i < t->q->goal.n_terms; i++) {
        const struct model_metric *metric = t->q->goal.terms[i].metric;

        if (!survey_measures(answer, metric)) {
            say(t, "Warning", RESULTS_YELLOW,
                "%s was not measured and counts as 0, because " SCENARIO_UNMEASURED_REASON ".",
                metric->name);
        }
    }
}

// The tables show other points too. The summary of the answer reports its own runs.
static void tell_cut_off(struct teller *t)
{
    const struct survey_point *answer = t->r->points[recommend_answer(t->r)].source;
    const struct results_outcomes *all = &t->r->opened.outcomes;
    struct results_text text = {0};

    if (results_cut_off_count(all) > 0 && results_cut_off_count(&answer->outcomes) == 0) {
        results_cut_off_describe(all, "some runs of other points", &text);
        results_page_paragraph(&t->page, "Warning", INDENT, RESULTS_YELLOW, &text);
    }
}

static void tell_warnings(struct teller *t)
{
    const struct recommendation *r = t->r;
    const struct recommend_point *answer = &r->points[recommend_answer(r)];
    // Only the quantiles and the mean that the question asks for count.
    unsigned unasked = RESULTS_WARNING_FEW_FOR_P95 | RESULTS_WARNING_FEW_FOR_P99 |
                       (t->q->goal.statistic.kind != SCENARIO_MEAN
                            ? RESULTS_WARNING_SKEWED | RESULTS_WARNING_HEAVY_TAIL
                            : 0);
    unsigned warnings = answer->warnings & ~unasked;

    for (uint32_t b = 0; b <= t->q->n_bounds; b++) {
        bool is_goal = b == t->q->n_bounds;
        const struct scenario_statistic statistic =
            recommend_statistic(t->q, is_goal ? RECOMMEND_GOAL : b);
        uint64_t needed = statistic.kind == SCENARIO_QUANTILE
                              ? results_quantile_runs_needed(statistic.share, RESULTS_CONFIDENCE)
                              : 0;

        if (answer->source->n_runs < needed) {
            say(t, "Warning", RESULTS_YELLOW,
                "At least %" PRIu64 " runs%s are needed for a confidence interval of %s. Add runs "
                "(--runs, or `replications` in a sweep file).",
                needed, t->q->across != NULL ? " per condition" : "",
                is_goal ? t->q->goal.text : t->q->bounds[b].text);
        }
    }
    for (unsigned id = 0; id < RESULTS_WARNING_COUNT; id++) {
        if ((warnings & 1u << id) != 0) {
            say(t, "Warning", RESULTS_YELLOW, "%s",
                results_warning_sentence((enum results_warning_id)id));
        }
    }
    if (r->n_without_runs > 0) {
        say(t, "Warning", RESULTS_YELLOW,
            "The sweep is incomplete. Points without runs: %" PRIu32 ".", r->n_without_runs);
    }
}

// --- configuration -------------------------------------------------------------------------------

// The objective ignores the other costs, so the tables show them around the answer.
static void tell_tables(struct teller *t)
{
    struct document document = {0};

    study_add_tables(&t->r->study, &document);
    study_add_command(&t->r->study, &document);
    results_page_line(&t->page);
    document_print(&document, UINT32_MAX, &t->page);
    document_release(&document);
}

// The objective is lowest where the job is smallest or the failure mildest, which nobody chooses.
static void describe_selected_condition(const struct recommendation *r, struct results_text *text)
{
    results_text_add(text, "The objective also selected a condition: ");
    results_shown(text, r->survey->conditions[r->study.shown].label);
    results_text_add(text, ". The result holds only there.");
    if (r->study.has_choice) {
        results_text_add(text, " For one setting under all conditions, use --across ");
        for (uint32_t a = 0, n = 0; a < r->opened.n_axes; a++) {
            if (r->opened.axes[a].is_condition) {
                results_text_add(text, n++ > 0 ? "," : "");
                results_shown(text, r->opened.axes[a].name);
            }
        }
        results_text_char(text, '.');
    }
}

static void tell_lead(struct teller *t)
{
    const enum tradeoff_gap gap = t->r->study.tradeoffs[t->r->study.shown].gap;
    struct results_text text = {0};

    if (gap == TRADEOFF_INCOMPLETE || gap == TRADEOFF_ONE_MOMENT) {
        study_describe_answer(&t->r->study, &text);
    }
    if (t->r->selects_condition && t->r->best != RECOMMEND_NONE) {
        table_begin_sentence(&text);
        describe_selected_condition(t->r, &text);
    }
    if (text.size > 0) {
        results_page_paragraph(&t->page, "", 0, RESULTS_BOLD, &text);
    }
}

void recommend_text(const struct recommendation *r, const struct results_style *style,
                    struct results_text *text)
{
    struct teller t = {r, r->question, {0}};

    results_page_init(&t.page, text, style);
    tell_lead(&t);
    if (r->best != RECOMMEND_NONE) {
        tell_best(&t);
    } else {
        tell_nearest(&t);
    }
    tell_findings(&t);
    tell_unmeasured_goal(&t);
    tell_cut_off(&t);
    tell_warnings(&t);
    tell_tables(&t);
    if (style->verbose) {
        tell_neighbours(&t);
        tell_effects(&t);
        heading(&t, "Assumptions");
        say(&t, "", RESULTS_DIM, "The result applies to this sweep, objective and job:");
        tell_asked(&t);
        tell_conditions(&t);
    }
}
