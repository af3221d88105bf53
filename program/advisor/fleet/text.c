// SPDX-License-Identifier: GPL-3.0-or-later
#include <inttypes.h>

#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "advisor/fleet/answer.h"
#include "flink/hazards/print.h"
#include "util/shown.h"
#include "util/table.h"
#include "util/units.h"

// The list of the jobs has no limit, so nothing is left out to fit a screen.
static void print_part(struct document *document, struct results_page *page)
{
    if (page->text->size > 0 && document->n_blocks > 0) {
        results_page_line(page);
    }
    document_print(document, UINT32_MAX, page);
    document_release(document);
}

static void print_headline(const struct fleet_answer *a, struct results_page *page)
{
    char count[RESULTS_UNITS_SIZE];
    struct results_text subject = {0};
    uint32_t n_skipped = 0;
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        n_skipped += a->jobs[i].facts.state == FLEET_OUT;
    }
    results_text_format(&subject, "%s job%s", results_count(count, a->n_order),
                        a->n_order == 1 ? "" : "s");
    if (n_skipped > 0) {
        results_text_format(&subject, " (%s more skipped)", results_count(count, n_skipped));
    }
    struct document document = {0};

    advice_add_answer(a->advice, results_text_string(&subject), &document);
    advice_add_failures(a->advice, DOCUMENT_SHORTEST, &document);
    advice_add_choices(a->advice, &document);
    advice_add_decision(a->advice, &document);
    print_part(&document, page);
    results_text_release(&subject);
}

static void add_headings(struct util_table *table, const char *first)
{
    util_table_add(table, first);
    util_table_add(table, "Failed or hung");
    util_table_add(table, "Effective delay");
    util_table_add(table, "Lost work");
}

static void add_costs(struct util_table *table, int64_t delay_ns, double lost_ns)
{
    char text[RESULTS_PAGE_WIDTH_MIN];
    util_table_add(table, results_cost_format(text, RESULTS_COST_EFFECTIVE_DELAY, delay_ns));
    util_table_add(table, results_cost_format(text, RESULTS_COST_LOST_WORK, advise_whole(lost_ns)));
}

// With a single fix, the plan without it is the current configuration.
static void print_contributions(const struct fleet_answer *a, struct results_page *page)
{
    const struct hazard_report *plan = &a->advice->plan;
    struct util_table table;
    char text[RESULTS_UNITS_SIZE];
    if (a->advice->job.input.rates.types == 0 || plan->n_findings < 2) {
        return;
    }
    util_table_init(&table, "lrrr");
    add_headings(&table, "Per month, with the changes");
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const double *totals = a->total[FLEET_WITHOUT + i].totals;
        util_table_format(&table, "  except %s", plan->findings[i].hazard->name);
        util_table_add(&table, advise_expected_count(text, totals[ADVISE_TOTAL_UNFINISHED]));
        add_costs(&table, advise_whole(totals[ADVISE_TOTAL_DELAY_NS]),
                  totals[ADVISE_TOTAL_LOST_NS]);
    }
    results_page_line(page);
    util_table_finish(&table, 0, page->text);
}

static void print_month(const struct fleet_answer *a, struct results_page *page)
{
    const struct advise_input *input = &a->advice->job.input;
    struct results_text text = {0};
    char value[RESULTS_UNITS_SIZE];
    if (input->rates.types == 0) {
        return;
    }
    const struct advise_month_row rows[] = {{"As written", &a->total[FLEET_TODAY]},
                                            {"Recommended", &a->total[FLEET_LINES]}};

    results_page_line(page);
    advise_monthly_print(input, rows, a->advice->plan.n_findings > 0 ? 2 : 1, page);
    results_text_format(&text, "Each job runs once in %s%s. ",
                        results_duration(value, a->period_ns),
                        input->rates.period_ns == 0 ? " (see --period)" : "");
    results_text_format(
        &text,
        "A failure counts only while a job runs, so your rates give %s failures per "
        "month.",
        advise_expected_count(value, a->total[FLEET_TODAY].failures));
    advise_monthly_describe_limits(input, &a->total[FLEET_TODAY], &text);
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
}

// --- jobs ----------------------------------------------------------------------------------------

static void print_omitted(uint32_t n, struct results_page *page)
{
    if (n > FLEET_TOP) {
        results_text_format(page->text, "  and %" PRIu32 " more; --format json lists all\n",
                            n - FLEET_TOP);
    }
}

static void add_name(struct util_table *table, const struct fleet_job *job)
{
    struct results_text name = {0};
    results_shown(&name, job->name);
    util_table_add(table, results_text_string(&name));
    results_text_release(&name);
}

static void add_case(struct util_table *table, const struct fleet_case *one)
{
    util_table_format(table, "%" PRIu32 " of %" PRIu32 "%s", one->unfinished, one->runs,
                      one->wrong_output > 0 ? ", and wrong output" : "");
    add_costs(table, one->delay_ns, (double)one->lost_ns);
}

static void print_jobs(const struct fleet_answer *a, struct results_page *page)
{
    struct util_table table;
    util_table_init(&table, "lrrr");
    add_headings(&table, "Mean per crash");
    for (uint32_t i = 0; i < a->n_order && i < FLEET_TOP; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        add_name(&table, job);
        add_case(&table, &job->cases[FLEET_TODAY]);
        if (a->advice->plan.n_findings > 0) {
            util_table_add(&table, "  with the changes");
            add_case(&table, &job->cases[FLEET_LINES]);
        }
    }
    results_text_add(page->text,
                     "\nJobs, ranked by their expected failures and hangs, then by delay:\n\n");
    util_table_finish(&table, 0, page->text);
    print_omitted(a->n_order, page);
}

static void print_harms(const struct fleet_answer *a, struct results_page *page)
{
    struct util_table table;
    char text[RESULTS_UNITS_SIZE];
    if (a->n_harms == 0) {
        return;
    }
    results_page_line(page);
    results_page_wrap(page, "", 0, RESULTS_YELLOW,
                      "These fixes clearly increase a job's mean delay per crash:");
    util_table_init(&table, "lrl");
    for (uint32_t i = 0; i < a->n_harms && i < FLEET_TOP; i++) {
        const struct fleet_harm *harm = &a->harms[i];
        util_table_add(&table, a->advice->plan.findings[harm->fix].hazard->name);
        util_table_format(&table, "+%s", results_duration(text, harm->later_ns));
        add_name(&table, &a->jobs[harm->job]);
    }
    util_table_finish(&table, 2, page->text);
    print_omitted(a->n_harms, page);
}

static void print_skipped(const struct fleet_answer *a, struct results_page *page)
{
    uint32_t others = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        others += a->jobs[i].facts.state == FLEET_OTHER;
        if (a->jobs[i].facts.state != FLEET_OUT || n++ >= FLEET_TOP) {
            continue;
        }
        results_text_add(page->text, n == 1 ? "\nSkipped:\n  " : "  ");
        results_shown(page->text, a->jobs[i].name);
        results_text_add(page->text, ": ");
        results_shown(page->text, a->jobs[i].facts.message);
        results_text_char(page->text, '\n');
    }
    print_omitted(n, page);
    if (others > 0) {
        results_text_format(page->text, "\nIgnored %" PRIu32 " %s.\n", others,
                            others == 1 ? "file that is not a job" : "files that are not jobs");
    }
}

static bool is_inexact(const struct fleet_job *job)
{
    return job->facts.is_inexact;
}

static bool is_incomplete(const struct fleet_job *job)
{
    return job->facts.is_incomplete;
}

static void print_import_warning(const struct fleet_answer *a,
                                 bool (*affects)(const struct fleet_job *job), const char *warning,
                                 struct results_page *page)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        if (affects(job) && n++ < FLEET_TOP) {
            if (n == 1) {
                results_text_format(page->text,
                                    "Warning: %s.\nFor details, run `recoup import` on them.\n",
                                    warning);
            }
            results_text_add(page->text, "  ");
            results_shown(page->text, job->name);
            results_text_char(page->text, '\n');
        }
    }
    print_omitted(n, page);
    results_text_add(page->text, n > 0 ? "\n" : "");
}

void fleet_text(const struct fleet_answer *a, const struct results_style *style,
                struct results_text *text)
{
    struct results_page page;
    results_page_init(&page, text, style);
    if (a->n_order == 0) {
        print_skipped(a, &page);
        return;
    }
    print_import_warning(a, is_incomplete, "the records of these jobs are incomplete", &page);
    print_import_warning(a, is_inexact,
                         "the simulation does not reproduce the recorded duration of these jobs",
                         &page);
    fleet_print_exception_names(a, &page);
    print_headline(a, &page);
    print_month(a, &page);
    struct document document = {0};

    advice_add_options(a->advice, &document);
    print_part(&document, &page);
    fleet_print_exceptions(a, &page);
    print_contributions(a, &page);
    print_harms(a, &page);
    advice_add_offers(a->advice, &document);
    advice_add_notes(a->advice, &document);
    advice_add_next(false, &document);
    print_part(&document, &page);
    print_jobs(a, &page);
    print_skipped(a, &page);
    results_text_add(text, "\nThe simulated results are stored in ");
    results_shown(text, a->database);
    results_text_add(text, ".\n");
}
