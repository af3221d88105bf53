// SPDX-License-Identifier: GPL-3.0-or-later
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advisor/fleet/answer.h"
#include "util/shown.h"
#include "util/units.h"

#define LABEL 26u // columns of the table
#define CELL 25u
#define TIME 13u // of the list
#define OUT_SHOWN 20u
#define NEWS_NS 1e9 // a month or a crash; a difference of less is none

static int64_t whole(double ns)
{
    return ns < -9e18 ? -INT64_MAX : ns < 9e18 ? (int64_t)ns : INT64_MAX;
}

// "0", "<0.001", "0.034", "1.2", "310".
static const char *count(char text[RESULTS_UNITS_SIZE], double value)
{
    if (value > 0 && value < 0.001) {
        (void)snprintf(text, RESULTS_UNITS_SIZE, "<0.001");
    } else {
        (void)snprintf(text, RESULTS_UNITS_SIZE, value >= 100 ? "%.0f" : "%.2g", value);
    }
    return text;
}

static void wrap(struct results_page *page, uint32_t indent, enum results_color color,
                 struct results_text *words)
{
    results_page_wrap(page, "", indent, color, results_text_string(words));
    results_text_clear(words);
}

// --- the sums ------------------------------------------------------------------------------------

static void headline(struct results_page *page, const struct fleet_answer *a,
                     struct results_text *words)
{
    char jobs[RESULTS_UNITS_SIZE];
    char period[RESULTS_UNITS_SIZE];
    char crashes[RESULTS_UNITS_SIZE];

    results_text_format(words, "%s job%s, run once in %s", results_count(jobs, a->n_order),
                        a->n_order == 1 ? "" : "s", results_duration(period, a->period_ns));
    results_text_format(words, "%s; %s crashes a month hit them (%s).",
                        a->period_found ? " by their times (--period sets it)" : "",
                        count(crashes, a->total[FLEET_TODAY].crashes), a->crashes);
    if (a->interrupted) {
        results_text_add(words, " Interrupted: there are more jobs.");
    }
    wrap(page, 0, RESULTS_BOLD, words);
}

static void row(struct results_page *page, const char *label, const char *today, const char *lines)
{
    results_page_left(page, label, LABEL);
    results_page_left(page, today, CELL);
    results_text_add(page->text, lines);
    results_page_line(page);
}

static void table(struct results_page *page, const struct fleet_answer *a)
{
    const struct fleet_monthly *today = &a->total[FLEET_TODAY];
    const struct fleet_monthly *with = &a->total[FLEET_LINES];
    uint32_t n = advise_lines(&a->advice);
    char head[RESULTS_UNITS_SIZE];
    char one[RESULTS_UNITS_SIZE];
    char other[RESULTS_UNITS_SIZE];

    (void)snprintf(head, sizeof head, "with the %" PRIu32 " line%s", n, n == 1 ? "" : "s");
    results_page_line(page);
    row(page, "A month", "today", n > 0 ? head : "");
    row(page, "jobs that fail or hang", count(one, today->unfinished),
        n > 0 ? count(other, with->unfinished) : "");
    row(page, "work to be done again", results_slot_time(one, whole(today->lost_ns)),
        n > 0 ? results_slot_time(other, whole(with->lost_ns)) : "");
    row(page, "delay of all jobs", results_duration(one, whole(today->delay_ns)),
        n > 0 ? results_duration(other, whole(with->delay_ns)) : "");
}

// --- lines ---------------------------------------------------------------------------------------

static bool is_news(double ns)
{
    return ns >= NEWS_NS || ns <= -NEWS_NS;
}

// "saves 3 slot-hours, costs 2 s of delay a month"; nothing where neither is news.
static bool say_amounts(struct results_text *words, double work_ns, double delay_ns,
                        const char *each)
{
    bool same = is_news(work_ns) && (work_ns > 0) == (delay_ns > 0);
    char text[RESULTS_UNITS_SIZE];

    if (!is_news(work_ns) && !is_news(delay_ns)) {
        return false;
    }
    if (is_news(work_ns)) {
        results_text_format(words, "%s%s", work_ns > 0 ? "saves " : "costs ",
                            results_slot_time(text, whole(work_ns < 0 ? -work_ns : work_ns)));
    }
    if (is_news(delay_ns)) {
        results_text_add(words, same ? " and " : is_news(work_ns) ? ", " : "");
        results_text_format(words, "%s%s of delay",
                            same           ? ""
                            : delay_ns > 0 ? "saves "
                                           : "costs ",
                            results_duration(text, whole(delay_ns < 0 ? -delay_ns : delay_ns)));
    }
    results_text_add(words, each);
    return true;
}

// What the lines of a remedy are worth in one crash, on average of those that strike these jobs.
static bool say_crash(const struct fleet_answer *a, uint32_t remedy, struct results_text *words)
{
    double work_ns = 0;
    double delay_ns = 0;
    double all = 0;

    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        const struct fleet_case *without = &job->facts.cases[FLEET_WITHOUT + remedy];
        double weight = (double)job->facts.makespan_ns;

        work_ns += weight * (double)(without->lost_ns - job->facts.cases[FLEET_LINES].lost_ns);
        delay_ns += weight * (double)without->later_ns;
        all += weight;
    }
    return all > 0 && say_amounts(words, work_ns / all, delay_ns / all, " a crash");
}

static bool is_harmful(const struct fleet_answer *a, uint32_t remedy)
{
    for (uint32_t i = 0; i < a->n_harms; i++) {
        if (a->harms[i].remedy == remedy) {
            return true;
        }
    }
    return false;
}

// What would come back without the lines of one remedy: a month, or where crashes are so rare that
// nothing is left of it in a month, a crash.
static void say_worth(const struct fleet_answer *a, uint32_t remedy, struct results_text *words)
{
    const struct fleet_monthly *with = &a->total[FLEET_LINES];
    const struct fleet_monthly *without = &a->total[FLEET_WITHOUT + remedy];

    results_text_format(words, "%s: ", a->advice.remedies[remedy].finding.rule->id);
    if (say_amounts(words, without->lost_ns - with->lost_ns, without->delay_ns - with->delay_ns,
                    " a month") ||
        say_crash(a, remedy, words)) {
        return;
    }
    results_text_add(words, is_harmful(a, remedy)
                                ? "saves other jobs what it costs those below"
                            : a->advice.remedies[remedy].sure == ADVISE_SEEN
                                ? "changes nothing in the simulation; its help was seen on real "
                                  "Flink"
                                : "changes nothing for these jobs");
}

static void lines(struct results_page *page, const struct fleet_answer *a,
                  struct results_text *words)
{
    const struct advise_answer *advice = &a->advice;
    char text[512];

    results_page_line(page);
    if (advise_lines(advice) == 0) {
        results_text_add(words, "No rule asks for another line.");
        wrap(page, 0, RESULTS_PLAIN, words);
        return;
    }
    (void)config_place(advice->file, config_target(advice->config, CONFIG_MASTER), text,
                       sizeof text);
    results_text_add(words, "Write in ");
    results_shown(words, text);
    wrap(page, 0, RESULTS_BOLD, words);
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        for (uint32_t k = 0; k < advice->remedies[i].finding.n_lines; k++) {
            uint32_t old = doctor_line_in_place(&advice->remedies[i].finding.lines[k], text,
                                                sizeof text);
            results_text_add(page->text, "  ");
            results_page_color(page, RESULTS_GREEN, text);
            if (old != 0) {
                results_text_format(page->text, "   (in place of the one in line %" PRIu32 ")",
                                    old);
            }
            results_text_char(page->text, '\n');
        }
        say_worth(a, i, words);
        wrap(page, 4, RESULTS_DIM, words);
    }
}

// --- jobs ----------------------------------------------------------------------------------------

static void top(struct results_page *page, const struct fleet_answer *a)
{
    uint32_t n = a->n_order < FLEET_TOP ? a->n_order : FLEET_TOP;
    char text[RESULTS_UNITS_SIZE];

    results_page_line(page);
    results_page_left(page, "Slot time lost a month", 2 * TIME);
    results_text_add(page->text, "A crash");
    results_page_line(page);
    results_page_left(page, "today", TIME);
    results_page_left(page, "with lines", TIME);
    results_page_left(page, "delays", TIME);
    results_text_add(page->text, "Job");
    results_page_line(page);
    for (uint32_t i = 0; i < n; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        int64_t today_ns = whole(fleet_monthly_of(a, job, FLEET_TODAY).lost_ns);
        int64_t with_ns = whole(fleet_monthly_of(a, job, FLEET_LINES).lost_ns);

        results_page_left(page, results_duration(text, today_ns), TIME);
        results_page_left(page, results_duration(text, with_ns), TIME);
        results_page_left(page, results_duration(text, job->facts.cases[FLEET_TODAY].delay_ns),
                          TIME);
        results_shown(page->text, job->name);
        results_page_line(page);
    }
}

static void harms(struct results_page *page, const struct fleet_answer *a,
                  struct results_text *words)
{
    char text[RESULTS_UNITS_SIZE];

    if (a->n_harms == 0) {
        return;
    }
    results_page_line(page);
    results_text_format(words, "Harmful: after a crash these jobs end later with a line than "
                               "without it%s",
                        a->n_harms > FLEET_TOP ? ", the worst first" : "");
    wrap(page, 0, RESULTS_YELLOW, words);
    for (uint32_t i = 0; i < a->n_harms && i < FLEET_TOP; i++) {
        const struct fleet_harm *harm = &a->harms[i];

        results_page_left(page, a->advice.remedies[harm->remedy].finding.rule->id, 14);
        results_page_left(page, results_duration(text, harm->later_ns), 14);
        results_shown(page->text, a->jobs[harm->job].name);
        results_page_line(page);
    }
    if (a->n_harms > FLEET_TOP) {
        results_text_format(page->text, "and %" PRIu32 " more; --format json has all\n",
                            a->n_harms - FLEET_TOP);
    }
}

static void left_out(struct results_page *page, const struct fleet_answer *a)
{
    uint32_t others = 0;
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_jobs; i++) {
        others += a->jobs[i].facts.state == FLEET_OTHER ? 1 : 0;
        if (a->jobs[i].facts.state != FLEET_OUT) {
            continue;
        }
        if (n == 0) {
            results_text_add(page->text, "\nLeft out\n");
        }
        if (n++ < OUT_SHOWN) {
            results_text_add(page->text, "  ");
            results_shown(page->text, a->jobs[i].name);
            results_text_add(page->text, ": ");
            results_shown(page->text, a->jobs[i].facts.message);
            results_text_char(page->text, '\n');
        }
    }
    if (n > OUT_SHOWN) {
        results_text_format(page->text, "  and %" PRIu32 " more; --format json has all\n",
                            n - OUT_SHOWN);
    }
    if (others > 0) {
        results_text_format(page->text, "\n%" PRIu32 " other file%s no recorded job\n", others,
                            others == 1 ? " is" : "s are");
    }
}

void fleet_text(const struct fleet_answer *a, const struct results_style *style,
                struct results_text *text)
{
    struct results_page page;
    struct results_text words;

    results_page_init(&page, text, style);
    if (a->n_order == 0 && !a->interrupted) { // nothing was tried, so that no line is advised
        left_out(&page, a);
        return;
    }
    results_text_init(&words);
    headline(&page, a, &words);
    table(&page, a);
    lines(&page, a, &words);
    top(&page, a);
    harms(&page, a, &words);
    left_out(&page, a);
    results_page_line(&page);
    results_text_format(&words, "All of it is simulated: %" PRIu32 " crashes of each job. Kept in ",
                        a->runs);
    results_shown(&words, a->database);
    results_text_add(&words, ": other rates, and files that are added, need only what is new.");
    wrap(&page, 0, RESULTS_DIM, &words);
    text->failed = text->failed || words.failed;
    results_text_release(&words);
}
