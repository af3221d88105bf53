// SPDX-License-Identifier: GPL-3.0-or-later
#include <inttypes.h>
#include <stdio.h>

#include "advisor/fleet/answer.h"
#include "flink/hazards/print.h"
#include "util/shown.h"
#include "util/table.h"
#include "util/units.h"

// "0", "<0.001", "0.034", "1.2", "310".
static const char *count(char text[RESULTS_UNITS_SIZE], double value)
{
    if (value > 0 && value < 0.001) {
        (void)snprintf(text, RESULTS_UNITS_SIZE, "<0.001");
    } else {
        (void)snprintf(text, RESULTS_UNITS_SIZE, value >= 10 ? "%.0f" : "%.2g", value);
    }
    return text;
}

static void print_headline(const struct fleet_answer *a, struct results_page *page)
{
    struct results_text text = {0};
    char value[RESULTS_UNITS_SIZE];
    results_text_format(&text, "%s job%s: ", results_count(value, a->n_order),
                        a->n_order == 1 ? "" : "s");
    results_text_format(&text, "expect %s JobManager crashes per month. ",
                        count(value, a->total[FLEET_TODAY].crashes));
    results_text_format(&text, "In %s of them, the job fails or hangs",
                        count(value, a->total[FLEET_TODAY].unfinished));
    if (a->advice->plan.n_findings > 0) {
        results_text_format(&text, " (%s with the changes below).",
                            count(value, a->total[FLEET_LINES].unfinished));
    } else {
        results_text_add(&text, ". No change is recommended.");
    }
    if (a->total[FLEET_TODAY].wrong_output + a->total[FLEET_LINES].wrong_output > 0) {
        results_text_format(&text, " Jobs with wrong output: %s per month",
                            count(value, a->total[FLEET_TODAY].wrong_output));
        results_text_format(&text, " now, and %s with the recommended options.",
                            count(value, a->total[FLEET_LINES].wrong_output));
    }
    if (a->interrupted) {
        results_text_add(&text, " The simulation was interrupted, so some jobs are missing.");
    }
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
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
    util_table_add(table, results_cost_format(text, RESULTS_COST_LOST_WORK, fleet_whole(lost_ns)));
}

static void print_totals(const struct fleet_answer *a, struct results_page *page)
{
    const struct hazard_report *plan = &a->advice->plan;
    // With a single fix, the plan without it is the current configuration.
    uint32_t rows = plan->n_findings + (plan->n_findings > 1 ? FLEET_WITHOUT : FLEET_LINES);
    struct util_table table;
    char text[RESULTS_UNITS_SIZE];
    util_table_init(&table, "lrrr");
    add_headings(&table, "Total per month");
    for (uint32_t i = 0; i < rows; i++) {
        if (i < FLEET_WITHOUT) {
            util_table_add(&table, i == FLEET_TODAY ? "Current options" : "With the changes");
        } else if (plan->findings[i - FLEET_WITHOUT].hazard == hazard_find("STOP")) {
            continue; // only crashes are simulated here
        } else {
            util_table_format(&table, "  except %s",
                              plan->findings[i - FLEET_WITHOUT].hazard->name);
        }
        util_table_add(&table, count(text, a->total[i].unfinished));
        add_costs(&table, fleet_whole(a->total[i].delay_ns), a->total[i].lost_ns);
    }
    results_page_line(page);
    util_table_finish(&table, 0, page->text);
}

static void print_assumptions(const struct fleet_answer *a, struct results_page *page)
{
    struct results_text text = {0};
    char period[RESULTS_UNITS_SIZE];
    results_text_format(&text, "This assumes that each job runs once in %s%s, and the crash rate '",
                        results_duration(period, a->period_ns),
                        a->period_found ? " (see --period)" : "");
    results_shown(&text, a->crashes);
    results_text_add(
        &text, "'. Effective delay includes the time to rerun a failed job. The monthly total also "
               "includes any time that the changes add to runs without a crash.");
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    advice_print_not_modelled(a->advice, page);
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
    table->cells.failed = table->cells.failed || name.failed;
    results_text_release(&name);
}

static void add_case(struct util_table *table, const struct fleet_case *one)
{
    util_table_format(table, "%" PRIu32 " of %" PRIu32, one->unfinished, one->runs);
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
    results_text_add(
        page->text, "\nJobs, ranked by failures and hangs per month, then by delay per month:\n\n");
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

static void print_inexact(const struct fleet_answer *a, struct results_page *page)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        if (job->facts.is_inexact && n++ < FLEET_TOP) {
            results_text_add(page->text, n > 1 ? "  "
                                               : "Warning: the simulation does not reproduce the "
                                                 "recorded duration of these jobs.\nFor details, "
                                                 "run `recoup import` on them.\n  ");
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
    print_inexact(a, &page);
    advice_print_warnings(a->advice, &page);
    print_headline(a, &page);
    print_totals(a, &page);
    print_assumptions(a, &page);
    hazard_print_changes(&a->advice->job.context, &a->advice->changes, &page);
    print_harms(a, &page);
    advice_print_risks(a->advice, &page);
    print_jobs(a, &page);
    print_skipped(a, &page);
    results_text_add(text, "\nThe simulated results are stored in ");
    results_shown(text, a->database);
    results_text_add(text, ".\n");
}
