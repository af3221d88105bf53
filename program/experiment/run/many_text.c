// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of many runs: what is usual and what is bad luck, and why work was lost.
#include <inttypes.h>
#include <math.h>

#include "experiment/run/assumptions.h"
#include "experiment/run/judge.h"
#include "experiment/run/loss_causes.h"
#include "experiment/run/many.h"
#include "experiment/run/report.h"
#include "experiment/run/report_parts.h"
#include "experiment/run/rules.h"
#include "util/sort.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define CAUSE_COLUMNS 62u // of the table of the causes, without its bars
#define CAUSES_SHOWN 3u // of lost work, without --verbose
#define RANGE_RUNS 20u // fewer: the range is that of what was seen

static void note(struct document *document, const char *label, enum util_color color,
                 struct util_text *words)
{
    document_add_colored(document, DOCUMENT_NOTE, label, color, words);
}

// --- verdict -------------------------------------------------------------------------------------

static void describe_bad_share(const struct run_outcomes *outcomes, struct util_text *words)
{
    if (outcomes->bad > 0) {
        util_text_format(words, " %.3g%% of the jobs ended badly.",
                         100.0 * outcomes->bad / outcomes->runs);
    }
}

void run_many_add_answer(const struct scenario *scenario, uint32_t made, uint32_t asked,
                         const char *noun, enum util_color color, struct util_text *answer,
                         struct document *document)
{
    document->label_columns = REPORT_INDENT;
    if (made < asked) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "Interrupted after %" PRIu32 " of %" PRIu32 " %s%s%s.", made, asked, noun,
                        asked == 1 ? "" : "s", made > 0 ? "; the results cover only these" : "");
    }
    document_add_colored(document, DOCUMENT_ANSWER, NULL, color, answer);
    document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, "%s",
                    run_profile_warning(scenario));
}

static void add_verdict(const struct run_many *many, const struct run_many_summary *s,
                        const struct util_style *style, struct document *document)
{
    struct run_judgement judgement = run_judge_many(many);
    const bool fails = run_judgement_verdict(&judgement) == UTIL_FAIL;
    struct util_text words = {0};

    util_text_format(&words, "%s (%s): ", many->scenario->name,
                     run_scenario_profile(many->scenario));
    if (s->n == 0) {
        util_text_add(&words, "no run produced a result.");
    } else if (run_fault_counts_lack_hits(&many->faults)) {
        util_text_add(&words, "the sample is too small: ");
        run_hits_describe_lack(many->faults.hits, &words);
        util_text_char(&words, '.');
        describe_bad_share(&s->overall.outcomes, &words);
    } else if (many->faults.hits.runs > 0 && !many->faults.hits.is_weighted) {
        run_hits_describe(many->faults.hits, &words);
        util_text_add(&words, ". ");
        run_summary_describe(&s->overall, style, &words);
        describe_bad_share(&s->overall.outcomes, &words);
    } else {
        run_summary_describe(&s->overall, style, &words);
    }
    run_describe_basis(&many->scenario->config, s->overall.costs[RUN_COST_FAULTLESS].max, &words);
    // The sentences above say so if there are too few runs for a verdict.
    if (s->n > 0 &&
        (fails || (many->n == many->asked && !run_fault_counts_lack_hits(&many->faults)))) {
        run_judgement_conclude(&judgement, true, &words);
    }
    run_judgement_release(&judgement);
    run_describe_limits(many->scenario, &words);
    run_many_add_answer(many->scenario, many->n, many->asked, "run", fails ? UTIL_RED : UTIL_BOLD,
                        &words, document);
}

static void add_states(const struct run_many *many, const struct run_many_summary *s,
                       struct document *document)
{
    struct util_text words = {0};

    for (uint32_t i = MODEL_JOB_RUNNING; i <= MODEL_JOB_TIMEOUT; i++) {
        if (s->states[i] > 0) {
            util_text_format(&words, "%" PRIu32 " %s, ", s->states[i],
                             model_job_state_name((enum model_job_state)i));
        }
    }
    util_text_format(&words, "the %s failed in %" PRIu32 " of %" PRIu32,
                     run_master_name(many->scenario->config.profile), s->hit, s->n);
    if (many->n > 0) {
        util_text_format(&words, ", first seed %" PRIu64, many->seeds[0]);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Runs", &words);
}

// --- metrics -------------------------------------------------------------------------------------

static void add_metric(const struct util_style *style, const struct run_spread *spread,
                       enum run_cost metric, const char *label, struct util_text *table)
{
    const double quantiles[] = {spread->p50, spread->p95, (double)spread->max};
    struct util_unit unit = run_cost_unit(metric, fabs(spread->mean));

    if (spread->n == 0 || (metric == RUN_COST_PRICE && spread->max == 0)) {
        return;
    }
    util_text_format(table, *unit.name != '\0' ? "%s (%s)" : "%s%s", label, unit.name);
    util_text_format(
        table, TAB "%s",
        util_estimate(style, unit, spread->mean, (spread->high_95 - spread->low_95) / 2).text);
    for (size_t i = 0; i < sizeof(quantiles) / sizeof(quantiles[0]); i++) {
        if (*unit.name == '\0') {
            util_text_format(table, TAB "%.0f", quantiles[i]);
        } else {
            util_text_format(table, TAB "%s",
                             util_estimate(style, unit, quantiles[i], (double)NAN).text);
        }
    }
    util_text_char(table, '\n');
}

static bool is_shown(enum run_cost metric, bool verbose)
{
    return verbose ? metric != RUN_COST_DELAY && metric != RUN_COST_FAULTLESS
                   : metric == RUN_COST_EFFECTIVE_DELAY || metric == RUN_COST_LOST_WORK ||
                         metric == RUN_COST_BYTES || metric == RUN_COST_REQUESTS ||
                         metric == RUN_COST_MAKESPAN;
}

static void add_metrics(const struct run_many_summary *s, bool has_history,
                        const struct util_style *style, struct document *document)
{
    struct util_text table = {0};

    util_text_add(&table, TAB "mean (95% CI)" TAB "median" TAB "p95" TAB "maximum\n");
    for (enum run_cost m = 0; m < RUN_COST_COUNT; m++) {
        if (is_shown(m, style->verbose)) {
            add_metric(style, &s->overall.costs[m], m, run_cost_label(m), &table);
        }
        if (has_history && m == RUN_COST_EFFECTIVE_DELAY) {
            add_metric(style, &s->overall.hit_delay, m, "  if hit by the history", &table);
        }
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "lrrrr", &table);
}

static void add_metric_notes(const struct run_many_summary *s, const struct util_style *style,
                             struct document *document)
{
    const struct run_spread *duration = &s->overall.costs[RUN_COST_MAKESPAN];
    const struct util_unit unit = run_cost_unit(RUN_COST_MAKESPAN, duration->mean);
    struct util_text words = {0};

    // The delay compares a run with its own fault-free twin, so its range lacks the job's
    // variation.
    if (duration->n >= RANGE_RUNS && duration->p95 > duration->p5) {
        util_text_format(&words, "90%% of the finished runs take %s to %s %s.",
                         util_estimate(style, unit, duration->p5, (double)NAN).text,
                         util_estimate(style, unit, duration->p95, (double)NAN).text, unit.name);
        note(document, "Planning", UTIL_PLAIN, &words);
    }
    if (s->overall.outcomes.bad > s->overall.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT]) {
        util_text_format(&words, RUN_EFFECTIVE_DELAY_NOTE " %s such runs.",
                         style->verbose ? "Outage and duration omit" : "The duration omits");
        note(document, "Delay", UTIL_DIM, &words);
    }
}

// --- lost work -----------------------------------------------------------------------------------

static bool loses_more(const void *a, const void *b, const void *context)
{
    const struct run_many_cause *causes = context;

    return causes[*(const enum model_cause *)a].total_ns >
           causes[*(const enum model_cause *)b].total_ns;
}

static void add_causes(const struct run_many_summary *s, const struct util_style *style,
                       struct document *document)
{
    enum model_cause order[MODEL_CAUSE_COUNT];
    struct util_text text = {0};
    struct util_page cells;
    uint32_t n = 0;

    for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
        order[n] = c;
        n += s->causes[c].runs > 0;
    }
    if (n == 0) {
        return;
    }
    util_sort(order, n, sizeof(*order), loses_more, s->causes);
    const uint32_t n_shown = n > CAUSES_SHOWN && !style->verbose ? CAUSES_SHOWN : n;
    const int64_t largest_ns = s->causes[order[0]].total_ns;

    util_page_init(&cells, &text, style);
    util_text_add(&text, "lost work by cause" TAB TAB "mean per run\n");
    for (uint32_t i = 0; i < n_shown; i++) {
        const struct run_many_cause *cause = &s->causes[order[i]];
        char time[UTIL_PAGE_WIDTH_MIN];

        util_text_format(&text, "%s" TAB, model_cause_name(order[i]));
        util_page_bar(&cells, (uint64_t)cause->total_ns, (uint64_t)largest_ns,
                      run_report_bar_room(&cells, CAUSE_COLUMNS), UTIL_YELLOW);
        util_text_format(&text, TAB "%s" TAB "in %" PRIu32 " of %" PRIu32 " runs\n",
                         run_slot_time_like(time, cause->total_ns / s->n, largest_ns / s->n),
                         cause->runs, s->n);
    }
    if (n_shown < n) {
        util_text_format(&text, "and %" PRIu32 " more\n", n - n_shown);
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "llrr", &text);
    util_text_format(&text, "%s: %s", model_cause_name(order[0]), run_loss_phrase(order[0]));
    note(document, "Lost work", UTIL_DIM, &text);
}

// --- what to know --------------------------------------------------------------------------------

static void add_findings(const struct run_many *many, const struct run_many_summary *s,
                         bool has_remedies, struct document *document)
{
    struct hazard_context context = hazard_context_of_scenario(many->scenario);
    const struct run_causes *causes = &s->overall.outcomes.causes;
    struct run_violation violations[RUN_MANY_FINDINGS_MAX];
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    struct util_text lines = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < many->n; i++) {
        if (many->records[i] != NULL) {
            context.job.incidents[many->records[i]->facts.diagnosis.incident] = true;
        }
    }
    // A bad outcome of unknown cause is among the problems, as an unexplained violation.
    for (uint32_t i = 0, count = run_causes_sort(causes, roots); i < count; i++) {
        const struct run_violation cause = {"", "", roots[i], causes->runs[roots[i]],
                                            s->cause_seeds[roots[i]]};

        run_violations_list(&context, &cause, roots[i] != MODEL_ROOT_UNKNOWN, s->n, has_remedies,
                            &lines);
    }
    note(document, "Causes", UTIL_YELLOW, &lines);
    for (uint32_t i = 0; i < s->n_findings; i++) {
        const struct run_violation *f = &s->findings[i];

        if (f->root == MODEL_ROOT_UNKNOWN || causes->runs[f->root] == 0) {
            violations[n++] = *f;
        }
    }
    run_violations_list(&context, violations, n, s->n, has_remedies, &lines);
    note(document, "Problems", UTIL_YELLOW, &lines);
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
static void add_checks(const struct run_many *many, const struct run_many_summary *s,
                       struct document *document)
{
    struct util_text text = {0};
    struct run_judgement judgement = run_judge_many(many);
    const enum util_verdict result = run_judgement_verdict(&judgement);

    run_judgement_lines(&judgement, RUN_WARNING, "", &text);
    note(document, "Risk", UTIL_YELLOW, &text);
    if (result != UTIL_PASS || many->scenario->expects) {
        util_text_add(&text, result == UTIL_PASS   ? "Passed"
                             : result == UTIL_FAIL ? "FAILED"
                                                   : "Cannot tell");
        if (result == UTIL_FAIL && s->unmet > 0) {
            util_text_format(&text, " (first: seed %" PRIu64 ")", s->unmet_seed);
        }
        note(document, "Checks", run_verdict_color(result), &text);
    }
    run_judgement_lines(&judgement, RUN_REASON, "", &text);
    note(document, "", UTIL_YELLOW, &text);
    if (run_judgement_has(&judgement, RUN_ENTRY_WRONG_OUTPUT)) {
        util_text_add(&text, "the output can be wrong; " SCENARIO_OUTPUT_ADVICE);
        note(document, "", UTIL_RED, &text);
    }
    for (uint32_t i = 0; i < many->scenario->n_statistical_bounds; i++) {
        if (many->bounds[i].state == RUN_BOUND_MET) {
            run_bound_describe(&many->bounds[i], &text);
            note(document, "", UTIL_GREEN, &text);
        }
    }
    run_judgement_lines(&judgement, RUN_DOUBT, "", &text);
    note(document, "", UTIL_YELLOW, &text);
    run_judgement_release(&judgement);
}

static void describe_late_list(const struct run_many *many, const struct run_many_summary *s,
                               struct util_text *words)
{
    for (uint32_t i = 0; i < many->faults.n; i++) {
        const struct model_fault *fault = &many->scenario->config.faults[i];

        if (fault->trigger == MODEL_TRIGGER_AT_TIMES && !fault->is_recorded &&
            fault->law.points[0].value > s->longest_ns) {
            util_text_format(words, " The job ends before '%s' begins; ", fault->name);
            run_describe_late_list(fault, words);
            util_text_char(words, '.');
            return;
        }
    }
}

static void add_warnings(const struct run_many *many, const struct run_many_summary *s,
                         struct document *document)
{
    struct util_text text = {0};

    if (s->failed > 0) {
        run_report_plural(&text, s->failed, "run");
        util_text_format(&text, " produced no result (first: seed %" PRIu64 ").", s->failed_seed);
        note(document, "Note", UTIL_RED, &text);
    }
    run_fault_counts_describe(&many->faults, &text);
    describe_late_list(many, s, &text);
    note(document, "Note", UTIL_YELLOW, &text);
    if (s->n > 0 && s->hit == 0 && !many->scenario->config.history.has_start) {
        util_text_format(&text, "No %s failed, so these runs say nothing about recovery.",
                         run_master_name(many->scenario->config.profile));
        note(document, "Note", UTIL_YELLOW, &text);
    }
    if (has_fixed_failure_time(&many->scenario->config)) {
        util_text_add(&text, "The failure occurs at the same moment in every run. For random "
                             "times, use --failure TYPE.");
        note(document, "Note", UTIL_DIM, &text);
    }
    if (many->n < RANGE_RUNS) {
        util_text_format(&text, "With fewer than %u runs, p95 is unreliable. Increase --runs.",
                         RANGE_RUNS);
        note(document, "Note", UTIL_DIM, &text);
    }
}

void run_many_report(const struct run_many *many, const struct run_many_summary *summary,
                     const struct util_style *style, struct util_text *text)
{
    struct document document = {0};
    struct util_text words = {0};

    add_verdict(many, summary, style, &document);
    if (summary->n > 0) {
        add_metrics(summary, many->scenario->config.history.is_random, style, &document);
        add_causes(summary, style, &document);
        add_metric_notes(summary, style, &document);
    }
    add_states(many, summary, &document);
    if (run_backlog_matters(&summary->backlog)) {
        run_backlog_describe(&summary->backlog, "", &words);
        note(&document, "Backlog", UTIL_YELLOW, &words);
    }
    add_findings(many, summary, style->verbose, &document);
    add_checks(many, summary, &document);
    add_warnings(many, summary, &document);
    run_describe_starts(&many->scenario->config, summary->longest_ns, &words);
    note(&document, "Start", UTIL_PLAIN, &words);
    run_describe_assumed_storage(many->scenario, &words);
    note(&document, "Assumed", UTIL_PLAIN, &words);
    if (summary->n > 0) {
        util_text_format(&words, "%s --seed %" PRIu64, many->command, summary->worst_seed);
        document_add(&document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, "Worst run", &words);
    }
    if (summary->n > 0 && !style->verbose) {
        util_text_add(&words, summary->overall.outcomes.bad > 0 || summary->n_findings > 0
                                  ? "--verbose shows all metrics, and the fix for each known issue."
                                  : "--verbose shows all metrics and causes.");
        note(&document, "More", UTIL_DIM, &words);
    }
    document_finish(&document, style, text);
}
