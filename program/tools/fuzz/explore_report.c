// SPDX-License-Identifier: GPL-3.0-or-later
//
// The text of `recoup explore`. Each crash point stands for the time that is nearer to it than to
// any other point.
#include <inttypes.h>
#include <stdlib.h>

#include "hazards/catalogue.h"
#include "tools/fuzz/explore.h"
#include "tools/fuzz/fuzz.h"
#include "util/allocate.h"
#include "util/shell.h"
#include "util/sort.h"
#include "util/units.h"

#define WINDOWS_SHOWN 10u // of one outcome

struct timeline {
    const struct explore *explore;
    size_t *order; // indices of the points, by crash time
};

static bool is_earlier(const void *a, const void *b, const void *context)
{
    const struct explore_point *points = context;
    return points[*(const size_t *)a].at_ns < points[*(const size_t *)b].at_ns;
}

// Returns the start of the time for which the i-th crash stands.
static int64_t boundary_ns(const struct timeline *t, size_t i)
{
    const struct explore *e = t->explore;
    if (i == 0 || i == e->n_points) {
        return i == 0 ? 0 : e->duration_ns;
    }
    int64_t before_ns = e->points[t->order[i - 1]].at_ns;
    int64_t middle_ns = before_ns + (e->points[t->order[i]].at_ns - before_ns) / 2;
    return middle_ns < e->duration_ns ? middle_ns : e->duration_ns;
}

// Gets the first run of the i-th point with this outcome and number of crashes.
static bool find_run(const struct timeline *t, size_t i, uint32_t crashes, uint8_t outcome,
                     uint64_t *run)
{
    for (uint32_t variant = crashes - 1; variant < (crashes == 1 ? 1 : FUZZ_PHASES); variant++) {
        if (t->explore->points[t->order[i]].outcomes[variant] == outcome) {
            *run = t->order[i] * FUZZ_PHASES + variant;
            return true;
        }
    }
    return false;
}

static void add_command(const struct explore *e, uint64_t run, struct util_text *text)
{
    struct util_text faults = {0};
    explore_faults(e, run, &faults);
    util_text_add(text, "    recoup run ");
    util_shell_file(text, e->scenario->path);
    util_text_add(text, e->config_words != NULL ? e->config_words : "");
    util_text_format(text, " --seed %" PRIu64 " --set stop-at=%" PRId64 "h --set ",
                     e->scenario->config.seed, fuzz_stop_at_hours(e->duration_ns));
    util_shell_word(text, util_text_string(&faults));
    util_text_char(text, '\n');
    util_text_release(&faults);
}

static void add_windows(const struct timeline *t, uint32_t crashes, uint8_t outcome,
                        struct util_text *text)
{
    const struct explore *e = t->explore;
    struct util_text lines = {0};
    char length[UTIL_UNITS_SIZE];
    uint64_t n_windows = 0, example = 0, run = 0;
    int64_t total_ns = 0;
    for (size_t i = 0; i < e->n_points; i++) {
        if (!find_run(t, i, crashes, outcome, &run)) {
            continue;
        }
        example = n_windows == 0 ? run : example;
        int64_t from_ns = boundary_ns(t, i);
        while (i + 1 < e->n_points && find_run(t, i + 1, crashes, outcome, &run)) {
            i++;
        }
        int64_t to_ns = boundary_ns(t, i + 1);
        total_ns += to_ns - from_ns;
        if (n_windows++ < WINDOWS_SHOWN) {
            util_text_format(&lines, "    %.3f s to %.3f s (%s)\n", (double)from_ns / 1e9,
                             (double)to_ns / 1e9, util_duration(length, to_ns - from_ns));
        }
    }
    util_text_format(text, "  %s: ", model_outcome_name((enum model_outcome)outcome));
    if (n_windows == 0) {
        util_text_add(text, "none found\n");
        return;
    }
    util_text_format(text, "%s of the job's duration\n%s",
                     util_percent(length, (uint64_t)total_ns, (uint64_t)e->duration_ns),
                     util_text_string(&lines));
    if (n_windows > WINDOWS_SHOWN) {
        util_text_format(text, "    and %" PRIu64 " more\n", n_windows - WINDOWS_SHOWN);
    }
    add_command(e, example, text);
    util_text_release(&lines);
}

static void add_findings(const struct explore *e, struct util_page *page)
{
    enum model_root_cause causes[MODEL_ROOT_COUNT];
    const struct hazard *first =
        run_causes_sort(&e->outcomes.causes, causes) > 0 ? hazard_of_root(causes[0]) : NULL;
    util_text_add(page->text, e->n_findings > 0 ? "\nProblems\n" : "");
    for (uint32_t i = 0; i < e->n_findings; i++) {
        const struct explore_finding *finding = &e->findings[i];
        const struct hazard *hazard = hazard_of_root(finding->failure.root);
        struct util_text words = {0};
        util_text_add(&words, hazard != NULL ? hazard->name : "UNEXPLAINED");
        first = first != NULL ? first : hazard;
        util_text_format(&words, " in %" PRIu64 " of the runs. ", finding->runs);
        fuzz_failure_describe(&finding->failure, &words);
        util_page_paragraph(page, "", 2, UTIL_PLAIN, &words);
        add_command(e, finding->example, page->text);
    }
    if (e->n_findings > 0) {
        util_text_add(page->text, "\nTo see what happens in a run, replace `run` with `explain` "
                                  "in its command.\n");
    }
    if (first != NULL) {
        util_text_format(page->text, "For the fix of a known issue: recoup help %s\n", first->name);
    }
}

void explore_report(const struct explore *e, const struct util_style *style, struct util_text *text)
{
    struct timeline t = {e, util_calloc(e->n_points, sizeof(*t.order))};
    struct util_page page;
    struct util_text words = {0};
    char duration[UTIL_UNITS_SIZE];
    uint32_t n_unexplained = 0;
    for (size_t i = 0; i < e->n_points; i++) {
        t.order[i] = i;
    }
    util_sort(t.order, e->n_points, sizeof(*t.order), is_earlier, e->points);
    util_page_init(&page, text, style);
    for (uint32_t i = 0; i < e->n_findings; i++) {
        n_unexplained += e->findings[i].failure.hazard[0] == '\0' ? 1 : 0;
    }
    fuzz_describe_findings(e->n_findings, n_unexplained, e->scenario->config.seed, &e->outcomes,
                           &words);
    util_text_format(&words, " %s takes %s without faults.", e->scenario->name,
                     util_duration(duration, e->duration_ns));
    if (e->runs < e->runs_planned || e->runs_incomplete > 0) {
        util_text_format(&words,
                         " The windows are incomplete: %" PRIu64 " runs were interrupted, "
                         "reached events-max or ran out of memory.",
                         e->runs_planned - e->runs + e->runs_incomplete);
    }
    util_page_paragraph(&page, "", 0, UTIL_PLAIN, &words);
    for (uint32_t crashes = 1; e->outcomes.bad > 0 && crashes <= e->depth; crashes++) {
        util_text_add(text, crashes == 1 ? "\nOutcome of one crash, by its time\n"
                                         : "\nOutcome of a second crash during the recovery, by "
                                           "the time of the first\n");
        for (int outcome = MODEL_OUTCOME_FINISHED + 1; outcome < MODEL_OUTCOME_COUNT; outcome++) {
            add_windows(&t, crashes, (uint8_t)outcome, text);
        }
    }
    run_causes_print(&e->outcomes.causes, &page);
    add_findings(e, &page);
    free(t.order);
}
