// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of a fleet's screen about the jobs that need other options than the shared ones.
#include <inttypes.h>

#include "advisor/fleet/answer.h"
#include "util/shown.h"

#define NAMES_MAX 3u // in a sentence

static void add_name(const struct fleet_job *job, uint32_t index, struct results_text *names)
{
    if (index < NAMES_MAX) {
        results_text_add(names, index > 0 ? ", " : "");
        results_shown(names, job->name);
    }
}

// Prints a sentence that ends with the names, and releases them.
static void print_names(const char *lead, struct results_text *names, uint32_t n,
                        struct results_page *page)
{
    struct results_text text = {0};

    if (n > 0) {
        results_text_format(&text, "%s %s", lead, results_text_string(names));
        if (n > NAMES_MAX) {
            results_text_format(&text, " and %" PRIu32 " more", n - NAMES_MAX);
        }
        results_text_char(&text, '.');
        results_page_wrap(page, "", 0, RESULTS_YELLOW, results_text_string(&text));
    }
    results_text_release(&text);
    results_text_release(names);
}

void fleet_print_exception_names(const struct fleet_answer *a, struct results_page *page)
{
    struct results_text names = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_exceptions; i++) {
        add_name(&a->jobs[a->exceptions[i].job], i, &names);
    }
    print_names("The shared options do not suit every job. See below for those of", &names,
                a->n_exceptions, page);
    for (uint32_t i = 0; i < a->n_order; i++) {
        if (a->jobs[a->order[i]].decision->must_decide) {
            add_name(&a->jobs[a->order[i]], n++, &names);
        }
    }
    print_names("These jobs would fail less often if you accepted duplicate rows, as `recoup "
                "advise JOB` explains:",
                &names, n, page);
}

static void print_exception(const struct fleet_job *job, const struct fleet_exception *exception,
                            struct results_text *text)
{
    const struct fleet_difference *end = exception->differences + exception->n_differences;
    const char *lead = "  Leave out:\n";

    results_text_add(text, "\nFor ");
    results_shown(text, job->name);
    results_text_format(text, " (%s):\n", advice_row_label(fleet_kind_row(job->decision->kind)));
    for (const struct fleet_difference *one = exception->differences; one < end; one++) {
        if (one->value != NULL) {
            results_text_add(text, one == exception->differences ? "  Set:\n    " : "    ");
            results_shown(text, one->key);
            results_text_add(text, ": ");
            results_shown(text, one->value);
        } else {
            results_text_format(text, "%s    ", lead);
            results_shown(text, one->key);
            lead = "";
        }
        results_text_char(text, '\n');
    }
}

void fleet_print_exceptions(const struct fleet_answer *a, struct results_page *page)
{
    for (uint32_t i = 0; i < a->n_exceptions && i < FLEET_TOP; i++) {
        print_exception(&a->jobs[a->exceptions[i].job], &a->exceptions[i], page->text);
    }
    if (a->n_exceptions > FLEET_TOP) {
        results_text_format(
            page->text, "\n%" PRIu32 " more jobs need other options; --format json lists all.\n",
            a->n_exceptions - FLEET_TOP);
    }
}
