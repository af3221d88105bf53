// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many runs as a page: what is usual and what is bad luck, and why work was lost.
#include <inttypes.h>
#include <math.h>

#include "results/run/assumptions.h"
#include "results/run/judge.h"
#include "results/run/loss_causes.h"
#include "results/run/many.h"
#include "results/run/report.h"
#include "results/run/report_parts.h"
#include "results/run/rules.h"
#include "util/table.h"
#include "util/units.h"

#define LABEL 22u
#define CAUSES_SHOWN 3u // of lost work, without --verbose
#define RANGE_RUNS 20u // fewer: the range is that of what was seen

static void runs_text(struct results_text *words, uint32_t runs)
{
    results_report_plural(words, runs, "run");
}

// --- verdict -------------------------------------------------------------------------------------

static void describe_bad_share(const struct results_outcomes *outcomes, struct results_text *words)
{
    if (outcomes->bad > 0) {
        results_text_format(words, " %.3g%% of the jobs ended badly.",
                            100.0 * outcomes->bad / outcomes->runs);
    }
}

static void verdict(struct results_page *page, const struct results_many *many,
                    const struct results_many_summary *s, struct results_text *words)
{
    results_text_format(words, "%s (%s): ", many->scenario->name,
                        results_scenario_profile(many->scenario));
    if (s->n == 0) {
        results_text_add(words, "no run produced a result.");
    } else if (results_fault_counts_lack_hits(&many->faults)) {
        results_text_add(words, "the sample is too small: ");
        results_hits_describe_lack(many->faults.hits, words);
        results_text_char(words, '.');
        describe_bad_share(&s->overall.outcomes, words);
    } else if (many->faults.hits.runs > 0) {
        results_hits_describe(many->faults.hits, words);
        results_text_add(words, ". ");
        results_summary_describe(&s->overall, &page->style, words);
        describe_bad_share(&s->overall.outcomes, words);
    } else {
        results_summary_describe(&s->overall, &page->style, words);
    }
    bool misses = results_bounds_have(many->bounds, many->scenario->n_statistical_bounds,
                                      RESULTS_BOUND_MISSED);
    results_text_add(words, misses ? " The runs miss a bound of `expect`." : "");
    results_describe_limits(many->scenario, words);
    results_page_wrap(page, "", 0, s->bug || s->unmet > 0 || misses ? RESULTS_RED : RESULTS_BOLD,
                      results_text_string(words));
    results_text_clear(words);
}

static void facts(struct results_page *page, const struct results_many *many,
                  const struct results_many_summary *s, struct results_text *words)
{
    for (uint32_t i = MODEL_JOB_RUNNING; i <= MODEL_JOB_TIMEOUT; i++) {
        if (s->states[i] > 0) {
            results_text_format(words, "%s%" PRIu32 " %s",
                                words->size > 0 ? results_report_dot(page) : "", s->states[i],
                                model_job_state_name((enum model_job_state)i));
        }
    }
    results_text_format(words, "%sthe %s failed in %" PRIu32 " of %" PRIu32,
                        words->size > 0 ? results_report_dot(page) : "",
                        results_master(many->scenario->config.profile), s->hit, s->n);
    if (many->n > 0) {
        results_text_format(words, "%sfirst seed %" PRIu64, results_report_dot(page),
                            many->seeds[0]);
    }
    results_page_wrap(page, "", 0, RESULTS_DIM, results_text_string(words));
    results_text_clear(words);
}

// --- metrics -------------------------------------------------------------------------------------

static void metric_row(struct util_table *table, const struct results_style *style,
                       const struct results_spread *spread, enum results_cost metric,
                       const char *label)
{
    const double quantiles[] = {spread->p50, spread->p95, (double)spread->max};
    struct util_unit unit = results_cost_unit(metric, fabs(spread->mean));

    if (spread->n == 0 || (metric == RESULTS_COST_PRICE && spread->max == 0)) {
        return;
    }
    util_table_format(table, "%s%s%s%s", label, *unit.name ? " (" : "", unit.name,
                      *unit.name ? ")" : "");
    util_table_add(
        table,
        util_estimate(style, unit, spread->mean, (spread->high_95 - spread->low_95) / 2).text);
    for (size_t i = 0; i < sizeof(quantiles) / sizeof(quantiles[0]); i++) {
        if (*unit.name == '\0') {
            util_table_format(table, "%.0f", quantiles[i]);
        } else {
            util_table_add(table, util_estimate(style, unit, quantiles[i], (double)NAN).text);
        }
    }
}

static bool is_shown(enum results_cost metric, bool verbose)
{
    return verbose ? metric != RESULTS_COST_DELAY && metric != RESULTS_COST_FAULTLESS
                   : metric == RESULTS_COST_EFFECTIVE_DELAY || metric == RESULTS_COST_LOST_WORK ||
                         metric == RESULTS_COST_BYTES || metric == RESULTS_COST_REQUESTS ||
                         metric == RESULTS_COST_MAKESPAN;
}

// The delay compares a run with its own fault-free twin, so its range lacks the job's variation.
static void planning_range(struct results_page *page, const struct results_spread *duration)
{
    struct util_unit unit = results_cost_unit(RESULTS_COST_MAKESPAN, duration->mean);

    if (duration->n >= RANGE_RUNS && duration->p95 > duration->p5) {
        results_text_format(
            page->text, "  For planning: 90%% of the finished runs take %s to %s %s.\n",
            util_estimate(&page->style, unit, duration->p5, (double)NAN).text,
            util_estimate(&page->style, unit, duration->p95, (double)NAN).text, unit.name);
    }
}

static void metrics(struct results_page *page, const struct results_many_summary *s)
{
    static const char *const heads[] = {"", "mean (95% CI)", "median", "p95", "maximum"};
    struct util_table table;

    util_table_init(&table, "lrrrr");
    for (size_t i = 0; i < sizeof(heads) / sizeof(heads[0]); i++) {
        util_table_add(&table, heads[i]);
    }
    for (enum results_cost m = 0; m < RESULTS_COST_COUNT; m++) {
        if (is_shown(m, page->style.verbose)) {
            metric_row(&table, &page->style, &s->overall.costs[m], m, results_cost_label(m));
        }
        if (m == RESULTS_COST_EFFECTIVE_DELAY) {
            metric_row(&table, &page->style, &s->hit_delay, m, "  if hit by the history");
        }
    }
    results_page_line(page);
    util_table_finish(&table, 2, page->text);
    planning_range(page, &s->overall.costs[RESULTS_COST_MAKESPAN]);
    if (s->overall.outcomes.bad > s->overall.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT]) {
        results_page_wrap(page, "", 2, RESULTS_DIM,
                          page->style.verbose
                              ? RESULTS_EFFECTIVE_DELAY_NOTE " Outage and duration omit such runs."
                              : RESULTS_EFFECTIVE_DELAY_NOTE " The duration omits such runs.");
    }
}

// --- lost work -----------------------------------------------------------------------------------

static uint32_t next_cause(const struct results_many_summary *s, const bool *shown)
{
    uint32_t found = MODEL_CAUSE_COUNT;

    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        bool larger =
            found == MODEL_CAUSE_COUNT || s->causes[c].total_ns > s->causes[found].total_ns;

        if (!shown[c] && s->causes[c].runs > 0 && larger) {
            found = c;
        }
    }
    return found;
}

static void causes(struct results_page *page, const struct results_many_summary *s,
                   struct results_text *words)
{
    enum { TIME = 13, COUNT = 22 };
    bool shown[MODEL_CAUSE_COUNT] = {false};
    uint32_t first = next_cause(s, shown);
    uint32_t room = results_report_bar_room(page, 2 + LABEL + 1 + TIME + COUNT);
    uint32_t n = 0;

    if (first == MODEL_CAUSE_COUNT) {
        return;
    }
    results_page_line(page);
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        n += s->causes[c].runs > 0 ? 1 : 0;
    }
    if (n > CAUSES_SHOWN && !page->style.verbose) {
        results_text_format(words, "mean per run, for the largest %u of %" PRIu32 " causes",
                            CAUSES_SHOWN, n);
        n = CAUSES_SHOWN;
    } else {
        results_text_add(words, "mean per run, by cause");
    }
    results_report_paragraph(page, "Lost work", RESULTS_BOLD, words);
    for (uint32_t c = first; n > 0; c = next_cause(s, shown), n--) {
        const struct results_many_cause *cause = &s->causes[c];
        char time[RESULTS_PAGE_WIDTH_MIN];

        shown[c] = true;
        results_text_add(page->text, "  ");
        results_page_left(page, model_cause_name((enum model_cause)c), LABEL);
        results_page_bar(page, (uint64_t)cause->total_ns, (uint64_t)s->causes[first].total_ns, room,
                         RESULTS_YELLOW);
        results_text_add(page->text, room > 0 ? " " : "");
        results_page_right(page,
                           results_slot_time_like(time, cause->total_ns / (int64_t)s->n,
                                                  s->causes[first].total_ns / (int64_t)s->n),
                           TIME);
        results_text_format(words, "in %" PRIu32 " of %" PRIu32 " runs", cause->runs, s->n);
        results_page_right(page, results_text_string(words), COUNT);
        results_text_clear(words);
        results_page_line(page);
    }
    results_text_format(words, "%s: %s", model_cause_name((enum model_cause)first),
                        results_loss_phrase((enum model_cause)first));
    results_page_wrap(page, "", 2, RESULTS_DIM, results_text_string(words));
    results_text_clear(words);
}

// --- what to know --------------------------------------------------------------------------------

static void note(struct results_page *page, enum results_color color, struct results_text *words)
{
    results_report_paragraph(page, "Note", color, words);
}

static void findings(struct results_page *page, const struct results_many *many,
                     const struct results_many_summary *s)
{
    struct hazard_context context = hazard_context_of_scenario(many->scenario);
    const struct results_causes *causes = &s->overall.outcomes.causes;
    struct results_violation violations[RESULTS_MANY_FINDINGS_MAX];
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    struct results_text lines = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < many->n; i++) {
        if (many->records[i] != NULL) {
            context.job.incidents[many->records[i]->facts.diagnosis.incident] = true;
        }
    }
    // A bad outcome of unknown cause is among the problems, as an unexplained violation.
    for (uint32_t i = 0, count = results_causes_sort(causes, roots); i < count; i++) {
        const struct results_violation cause = {"", "", roots[i], causes->runs[roots[i]],
                                                s->cause_seeds[roots[i]]};

        results_violations_list(&context, &cause, roots[i] != MODEL_ROOT_UNKNOWN, s->n,
                                page->style.verbose, &lines);
    }
    results_violations_print(page, "Causes", REPORT_INDENT, &lines);
    for (uint32_t i = 0; i < s->n_findings; i++) {
        const struct results_many_finding *f = &s->findings[i];

        if (f->root == MODEL_ROOT_UNKNOWN || causes->runs[f->root] == 0) {
            violations[n++] =
                (struct results_violation){f->invariant, f->hazard, f->root, f->runs, f->seed};
        }
    }
    results_violations_list(&context, violations, n, s->n, page->style.verbose, &lines);
    results_violations_print(page, "Problems", REPORT_INDENT, &lines);
}

static bool has_fixed_failure_time(const struct model_config *config)
{
    // A start within a history is either random or the user's choice.
    bool is_fixed = config->n_faults > 0 && !config->history.has_start;

    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        bool is_timed =
            fault->trigger == MODEL_TRIGGER_AT || fault->trigger == MODEL_TRIGGER_AT_SHARE;

        is_fixed = is_fixed && (fault->law.kind == SIM_LAW_TRACE ||
                                (is_timed && fault->law.kind == SIM_LAW_CONSTANT));
    }
    return is_fixed;
}

// A scenario without `expect` whose runs pass needs no such line.
static void checks(struct results_page *page, const struct results_many *many,
                   const struct results_many_summary *s, struct results_text *words)
{
    struct results_judgement judgement = results_judge_many(many);
    const enum util_verdict result = results_judgement_verdict(&judgement);

    results_violations_print(page, "Risk", REPORT_INDENT, &judgement.warnings);
    if (result != UTIL_PASS || many->scenario->expects) {
        results_text_add(words, result == UTIL_PASS   ? "Passed"
                                : result == UTIL_FAIL ? "FAILED"
                                                      : "Cannot tell");
        if (result == UTIL_FAIL && s->unmet > 0) {
            results_text_format(words, " (first: seed %" PRIu64 ")", s->unmet_seed);
        }
        results_report_paragraph(page, "Checks", results_verdict_color(result), words);
    }
    results_violations_print(page, "", REPORT_INDENT, &judgement.reasons);
    if (judgement.rejects_output) {
        results_text_add(words, "the output can be wrong; " SCENARIO_OUTPUT_ADVICE);
        results_report_paragraph(page, "", RESULTS_RED, words);
    }
    for (uint32_t i = 0; i < many->scenario->n_statistical_bounds; i++) {
        if (many->bounds[i].state == RESULTS_BOUND_MET) {
            results_bound_describe(&many->bounds[i], words);
            results_report_paragraph(page, "", RESULTS_GREEN, words);
        }
    }
    results_violations_print(page, "", REPORT_INDENT, &judgement.doubts);
    results_judgement_release(&judgement);
}

static void describe_late_list(const struct results_many *many,
                               const struct results_many_summary *s, struct results_text *words)
{
    for (uint32_t i = 0; i < many->faults.n; i++) {
        const struct model_fault *fault = &many->scenario->config.faults[i];

        if (fault->trigger == MODEL_TRIGGER_AT_TIMES && !fault->is_recorded &&
            fault->law.points[0].value > s->longest_ns) {
            results_text_format(words, " The job ends before '%s' begins; ", fault->name);
            results_describe_late_list(fault, words);
            results_text_char(words, '.');
            return;
        }
    }
}

static void warnings(struct results_page *page, const struct results_many *many,
                     const struct results_many_summary *s, struct results_text *words)
{
    if (s->failed > 0) {
        runs_text(words, s->failed);
        results_text_format(words, " produced no result (first: seed %" PRIu64 ").",
                            s->failed_seed);
        note(page, RESULTS_RED, words);
    }
    results_fault_counts_describe(&many->faults, words);
    describe_late_list(many, s, words);
    if (words->size > 0) {
        note(page, RESULTS_YELLOW, words);
    }
    if (s->n > 0 && s->hit == 0 && !many->scenario->config.history.has_start) {
        results_text_format(words, "No %s failed, so these runs say nothing about recovery.",
                            results_master(many->scenario->config.profile));
        note(page, RESULTS_YELLOW, words);
    }
    if (has_fixed_failure_time(&many->scenario->config)) {
        results_text_add(words, "The failure occurs at the same point in every run. For random "
                                "times, use --failure TYPE.");
        note(page, RESULTS_DIM, words);
    }
    if (many->n < RANGE_RUNS) {
        results_text_format(words, "With fewer than %u runs, p95 is unreliable. Increase --runs.",
                            RANGE_RUNS);
        note(page, RESULTS_DIM, words);
    }
}

void results_many_report(const struct results_many *many,
                         const struct results_many_summary *summary,
                         const struct results_style *style, struct results_text *text)
{
    struct results_page page;
    struct results_text words;

    results_page_init(&page, text, style);
    results_text_init(&words);
    results_report_interrupted(&page, many->n, many->asked, "run", &words);
    verdict(&page, many, summary, &words);
    results_report_default_profile(&page, many->scenario);
    if (style->verbose) {
        facts(&page, many, summary, &words);
    }
    if (summary->n > 0) {
        metrics(&page, summary);
        causes(&page, summary, &words);
    }
    results_page_line(&page);
    if (results_backlog_matters(&summary->backlog)) {
        results_backlog_describe(&summary->backlog, "", &words);
        results_report_paragraph(&page, "Backlog", RESULTS_YELLOW, &words);
    }
    findings(&page, many, summary);
    checks(&page, many, summary, &words);
    warnings(&page, many, summary, &words);
    results_describe_starts(&many->scenario->config, summary->longest_ns, &words);
    if (words.size > 0) {
        results_report_paragraph(&page, "Start", RESULTS_PLAIN, &words);
    }
    results_describe_assumed_storage(many->scenario, &words);
    if (words.size > 0) {
        results_report_paragraph(&page, "Assumed", RESULTS_PLAIN, &words);
    }
    if (summary->n > 0) {
        results_page_left(&page, "Worst run", REPORT_INDENT);
        results_text_format(text, "%s --seed %" PRIu64 "\n", many->command, summary->worst_seed);
    }
    if (summary->n > 0 && !style->verbose) {
        results_page_wrap(&page, "More", REPORT_INDENT, RESULTS_DIM,
                          summary->overall.outcomes.bad > 0 || summary->n_findings > 0
                              ? "--verbose shows all metrics, and the fix for each known issue."
                              : "--verbose shows all metrics and causes.");
    }
    results_text_release(&words);
}
