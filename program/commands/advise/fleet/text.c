// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise --jobs`. It has no limit, so nothing is left out to fit a screen.
#include <inttypes.h>

#include "advice/text/month.h"
#include "advice/text/text.h"
#include "commands/advise/fleet/answer.h"
#include "hazards/print.h"
#include "util/shown.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define DOUBTS_MAX 3u // below the answer
#define IMPORT_HINT "For details, run `recoup import` on them."
#define COST_HEADINGS TAB "Failed or hung" TAB "Effective delay" TAB "Lost work\n"

static void add_answer(const struct fleet_answer *a, struct document *document)
{
    char count[UTIL_UNITS_SIZE];
    struct util_text subject = {0};
    uint32_t n_skipped = 0;
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        n_skipped += a->jobs[i].facts.state == FLEET_OUT;
    }
    if (a->advice->plan.n_findings == 0 && a->n_exceptions > 0 && a->n_exceptions < a->n_order) {
        util_text_format(&subject, "%s of ", util_count(count, a->n_order - a->n_exceptions));
    }
    util_text_format(&subject, "%s job%s", util_count(count, a->n_order),
                     a->n_order == 1 ? "" : "s");
    if (n_skipped > 0) {
        util_text_format(&subject, " (%s more skipped)", util_count(count, n_skipped));
    }
    advice_add_answer(a->advice, util_text_string(&subject), document);
    util_text_release(&subject);
}

// The answer has the mean of the jobs, which may be far from each of them.
static void add_range(const struct fleet_answer *a, struct document *document)
{
    int64_t least_ns = INT64_MAX;
    int64_t most_ns = 0;
    char least[UTIL_PAGE_WIDTH_MIN];
    char most[UTIL_PAGE_WIDTH_MIN];

    for (uint32_t i = 0; i < a->n_order; i++) {
        const int64_t lost_ns = a->jobs[a->order[i]].cases[FLEET_LINES].lost_ns;

        least_ns = lost_ns < least_ns ? lost_ns : least_ns;
        most_ns = lost_ns > most_ns ? lost_ns : most_ns;
    }
    if (least_ns < most_ns) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "These figures are means over the jobs. Depending on the job, a crash "
                        "%sloses %s to %s.",
                        a->advice->plan.n_findings > 0 ? "then " : "",
                        run_cost_format(least, RUN_COST_LOST_WORK, least_ns),
                        run_cost_format(most, RUN_COST_LOST_WORK, most_ns));
    }
}

// Completes a row.
static void add_costs(struct util_text *table, int64_t delay_ns, double lost_ns)
{
    char delay[UTIL_PAGE_WIDTH_MIN];
    char lost[UTIL_PAGE_WIDTH_MIN];
    util_text_format(table, TAB "%s" TAB "%s\n",
                     run_cost_format(delay, RUN_COST_EFFECTIVE_DELAY, delay_ns),
                     run_cost_format(lost, RUN_COST_LOST_WORK, advise_whole(lost_ns)));
}

// With a single fix, the plan without it is the current configuration.
static void add_contributions(const struct fleet_answer *a, struct document *document)
{
    const struct hazard_report *plan = &a->advice->plan;
    struct util_text table = {0};
    char count[UTIL_UNITS_SIZE];
    if (a->total[FLEET_TODAY].runs <= 0 || plan->n_findings < 2) {
        return;
    }
    util_text_add(&table, "Per month, with the changes" COST_HEADINGS);
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const double *totals = a->total[FLEET_WITHOUT + i].totals;
        util_text_format(&table, "  except %s" TAB "%s", plan->findings[i].hazard->name,
                         advice_expected_count(count, totals[ADVISE_TOTAL_UNFINISHED]));
        add_costs(&table, advise_whole(totals[ADVISE_TOTAL_DELAY_NS]),
                  totals[ADVISE_TOTAL_LOST_NS]);
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "lrrr", &table);
}

static void add_month(const struct fleet_answer *a, const struct util_style *style,
                      struct document *document)
{
    const struct advise_input *input = &a->advice->job.input;
    const struct advice_month_row rows[] = {{"As written", &a->total[FLEET_TODAY], NULL},
                                            {"Recommended", &a->total[FLEET_LINES], NULL}};
    const bool has_history = a->total[FLEET_TODAY].failures_of[SCENARIO_FAILURE_SCENARIO] > 0;
    const uint32_t n_rows = a->advice->plan.n_findings > 0 ? 2 : 1;
    struct util_text text = {0};
    char period[UTIL_UNITS_SIZE];
    char count[UTIL_UNITS_SIZE];
    if (a->total[FLEET_TODAY].runs <= 0) {
        return;
    }
    advice_monthly_add_table(input, rows, n_rows, n_rows, style, DOCUMENT_ALWAYS, document);
    util_text_format(&text,
                     "Each job %sruns once in %s%s. A failure counts only while a job runs, so "
                     "your %s give %s failures per month.",
                     has_history ? "without a schedule " : "", util_duration(period, a->period_ns),
                     input->rates.period_ns == 0 ? " (see --period)" : "",
                     !has_history              ? "rates"
                     : input->rates.types != 0 ? "rates and histories"
                                               : "histories",
                     advice_expected_count(count, a->total[FLEET_TODAY].failures));
    util_text_add(&text, has_history ? " " RUN_HISTORY_ERROR_NOTE : "");
    advice_monthly_describe_limits(input, &a->total[FLEET_TODAY], &text);
    document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
}

// --- jobs ----------------------------------------------------------------------------------------

// Appends a table or the lines of a list that shows at most FLEET_TOP of its n entries, behind a
// lead. `alignment` is NULL for lines. Without entries, it only releases the text.
static void add_list(const char *lead, struct util_text *text, const char *alignment, uint32_t n,
                     struct document *document)
{
    if (n == 0) {
        util_text_release(text);
        return;
    }
    document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, "%s", lead);
    document_add(document, alignment != NULL ? DOCUMENT_TABLE : DOCUMENT_VERBATIM, DOCUMENT_ALWAYS,
                 alignment, text);
    if (n > FLEET_TOP) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "And %" PRIu32 " more; --format json lists all.", n - FLEET_TOP);
    }
}

static bool has_wrong_output(const struct fleet_answer *a)
{
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_case *cases = a->jobs[a->order[i]].cases;

        if (cases[FLEET_TODAY].wrong_output + cases[FLEET_LINES].wrong_output > 0) {
            return true;
        }
    }
    return false;
}

static void add_case(struct util_text *table, const struct fleet_case *one, bool shows_wrong)
{
    util_text_format(table, TAB "%" PRIu32 " of %" PRIu32, one->unfinished, one->runs);
    if (shows_wrong) {
        util_text_format(table, TAB "%" PRIu32 " of %" PRIu32, one->wrong_output, one->runs);
    }
    add_costs(table, one->delay_ns, (double)one->lost_ns);
}

static void add_jobs(const struct fleet_answer *a, struct document *document)
{
    struct util_text table = {0};
    const bool shows_wrong = has_wrong_output(a);
    util_text_add(&table, shows_wrong ? "Mean per crash" TAB "Failed" TAB "Wrong output" TAB
                                        "Delay" TAB "Lost work\n"
                                      : "Mean per crash" COST_HEADINGS);
    for (uint32_t i = 0; i < a->n_order && i < FLEET_TOP; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        util_shown(&table, job->name);
        add_case(&table, &job->cases[FLEET_TODAY], shows_wrong);
        if (a->advice->plan.n_findings > 0) {
            util_text_add(&table, "  with the changes");
            add_case(&table, &job->cases[FLEET_LINES], shows_wrong);
        }
    }
    add_list("Jobs, ranked by their expected failures and hangs, then by delay:", &table,
             shows_wrong ? "lrrrr" : "lrrr", a->n_order, document);
}

static void add_harms(const struct fleet_answer *a, struct document *document)
{
    struct util_text table = {0};
    char time[UTIL_UNITS_SIZE];
    util_text_add(&table, "Fix" TAB "Delay" TAB "Job\n");
    for (uint32_t i = 0; i < a->n_harms && i < FLEET_TOP; i++) {
        const struct fleet_harm *harm = &a->harms[i];
        util_text_format(&table, "%s" TAB "+%s" TAB,
                         a->advice->plan.findings[harm->fix].hazard->name,
                         util_duration(time, harm->later_ns));
        util_shown(&table, a->jobs[harm->job].name);
        util_text_char(&table, '\n');
    }
    add_list("These fixes clearly increase a job's mean delay per crash:", &table, "lrl",
             a->n_harms, document);
}

static void add_skipped(const struct fleet_answer *a, struct document *document)
{
    struct util_text lines = {0};
    uint32_t others = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        others += a->jobs[i].facts.state == FLEET_OTHER;
        if (a->jobs[i].facts.state == FLEET_OUT && n++ < FLEET_TOP) {
            util_text_add(&lines, "  ");
            util_shown(&lines, a->jobs[i].name);
            util_text_add(&lines, ": ");
            util_shown(&lines, a->jobs[i].facts.message);
            util_text_char(&lines, '\n');
        }
    }
    add_list("Skipped:", &lines, NULL, n, document);
    if (others > 0) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, "Ignored %" PRIu32 " %s.", others,
                        others == 1 ? "file that is not a job" : "files that are not jobs");
    }
}

void fleet_describe_changes(const struct advise_changes *changes, struct util_text *text)
{
    const uint32_t n = changes->n_options;

    if (changes->release[0] != '\0') {
        util_text_add(text, "the Flink release (from ");
        util_shown(text, changes->release);
        util_text_add(text, n == 0 ? ")" : n == 1 ? ") and " : "), ");
    }
    util_text_add(text, changes->first);
    if (n > 1) {
        util_text_format(text, " and %" PRIu32 " more option%s", n - 1, n == 2 ? "" : "s");
    }
}

static void add_shared_changes(const struct fleet_answer *a, struct document *document)
{
    struct util_text changes = {0};

    fleet_describe_changes(&a->shared_changes, &changes);
    if (changes.size > 0) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "Compared with the jobs' own file, --config changes %s.",
                        util_text_string(&changes));
    }
    util_text_release(&changes);
}

static void add_doubts(const struct fleet_answer *a, struct document *document)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        struct util_text text = {0};

        if (job->facts.doubt[0] != '\0' && n++ < DOUBTS_MAX) {
            util_text_add(&text, "The figures of ");
            util_shown(&text, job->name);
            util_text_add(&text, " are in doubt: ");
            util_shown(&text, job->facts.doubt);
            util_text_char(&text, '.');
            document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
        }
    }
    if (n > DOUBTS_MAX) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "So are those of %" PRIu32 " more; --format json lists all.",
                        n - DOUBTS_MAX);
    }
}

// Lists the jobs whose record is incomplete, or else those whose duration is not reproduced.
static void add_import_warning(const struct fleet_answer *a, bool are_incomplete,
                               struct document *document)
{
    struct util_text lines = {0};
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        if ((are_incomplete ? job->facts.is_incomplete : job->facts.is_inexact) &&
            n++ < FLEET_TOP) {
            util_text_add(&lines, "  ");
            util_shown(&lines, job->name);
            util_text_char(&lines, '\n');
        }
    }
    add_list(are_incomplete ? "Warning: the records of these jobs are incomplete.\n" IMPORT_HINT
                            : "Warning: the simulation does not reproduce the recorded duration of "
                              "these jobs.\n" IMPORT_HINT,
             &lines, NULL, n, document);
}

void fleet_text(const struct fleet_answer *a, const struct util_style *style,
                struct util_text *text)
{
    struct document document = {0};
    struct util_text stored = {0};
    if (a->n_order > 0) {
        add_import_warning(a, true, &document);
        add_import_warning(a, false, &document);
        fleet_add_exception_names(a, &document);
        add_answer(a, &document);
        add_shared_changes(a, &document);
        add_doubts(a, &document);
        add_range(a, &document);
        advice_monthly_add_warning(&a->advice->job.input, "the advice", &a->total[FLEET_TODAY],
                                   &a->total[FLEET_LINES], &document);
        advice_add_failures(a->advice, &document);
        advice_add_choices(a->advice, &document);
        add_month(a, style, &document);
        advice_add_options(a->advice, &document);
        advice_add_decision(a->advice, &document);
        advice_add_ci(a->advice, &document);
        fleet_add_exceptions(a, &document);
        add_contributions(a, &document);
        add_harms(a, &document);
        advice_add_offers(a->advice, &document);
        advice_add_notes(a->advice, &document);
        advice_add_next(false, &document);
        add_jobs(a, &document);
        util_text_add(&stored, "The simulated results are stored in ");
        util_shown(&stored, a->database);
        util_text_add(&stored, ".\n");
    }
    add_skipped(a, &document);
    document_add(&document, DOCUMENT_VERBATIM, DOCUMENT_ALWAYS, NULL, &stored);
    document_finish(&document, style, text);
}
