// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of a fleet's screen about the jobs that need other options than the shared ones.
#include <inttypes.h>
#include <string.h>

#include "commands/advise/fleet/answer.h"
#include "util/shown.h"

#define NAMES_MAX 3u // in a sentence

static void add_name(const struct fleet_job *job, uint32_t index, struct util_text *names)
{
    if (index < NAMES_MAX) {
        util_text_add(names, index > 0 ? ", " : "");
        util_shown(names, job->name);
    }
}

// Appends a sentence that ends with the names, and releases them.
static void add_names(const char *lead, struct util_text *names, uint32_t n,
                      struct document *document)
{
    struct util_text text = {0};

    if (n > 0) {
        util_text_format(&text, "%s %s", lead, util_text_string(names));
        if (n > NAMES_MAX) {
            util_text_format(&text, " and %" PRIu32 " more", n - NAMES_MAX);
        }
        util_text_char(&text, '.');
    }
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    util_text_release(names);
}

static bool differs_at_startup(const struct fleet_answer *a)
{
    for (uint32_t i = 0; i < a->n_exceptions; i++) {
        for (uint32_t k = 0; k < a->exceptions[i].n_differences; k++) {
            if (fleet_is_startup_option(a->exceptions[i].differences[k].key)) {
                return true;
            }
        }
    }
    return false;
}

void fleet_add_exception_names(const struct fleet_answer *a, struct document *document)
{
    struct util_text names = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_exceptions; i++) {
        add_name(&a->jobs[a->exceptions[i].job], i, &names);
    }
    add_names("The shared options do not suit every job. See below for those of", &names,
              a->n_exceptions, document);
    if (a->mode != CONFIG_MODE_APPLICATION && differs_at_startup(a)) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, "%s",
                        a->mode == CONFIG_MODE_SESSION
                            ? "The jobs of a session cluster share the options that Flink reads at "
                              "startup. The advice omits those that could damage any job's output."
                            : "That needs a cluster for each job. If these jobs share a session "
                              "cluster, set execution.target and repeat this command.");
    }
    for (uint32_t i = 0; i < a->n_order; i++) {
        if (a->jobs[a->order[i]].decision->outcome.asks_to_decide) {
            add_name(&a->jobs[a->order[i]], n++, &names);
        }
    }
    add_names("These jobs would do better if you accepted duplicate rows, as `recoup "
              "advise JOB` explains:",
              &names, n, document);
}

static void describe_option(const struct fleet_difference *one, struct util_text *text)
{
    util_text_add(text, "    ");
    util_shown(text, one->key);
    if (one->value != NULL) {
        util_text_add(text, ": ");
        util_shown(text, one->value);
    }
    util_text_char(text, '\n');
}

static void describe_differences(const struct fleet_exception *exception, const char *lead,
                                 bool have_values, bool need_own_cluster, struct util_text *text)
{
    for (const struct fleet_difference *one = exception->differences;
         one < exception->differences + exception->n_differences; one++) {
        if ((one->value != NULL) == have_values && one->needs_own_cluster == need_own_cluster &&
            (one->place == NULL || need_own_cluster)) {
            util_text_add(text, lead);
            describe_option(one, text);
            lead = "";
        }
    }
}

static void describe_replacements(const struct fleet_exception *exception, struct util_text *text)
{
    for (const struct fleet_difference *one = exception->differences;
         one < exception->differences + exception->n_differences; one++) {
        if (one->place != NULL && !one->needs_own_cluster) {
            util_text_add(text, "  Change the option at ");
            util_shown(text, one->place);
            util_text_add(text, " to this value:\n");
            describe_option(one, text);
        }
    }
}

// The options of one rule are adjacent.
static void describe_rules(const struct fleet_exception *exception, struct util_text *text)
{
    const char *previous = NULL;

    for (const struct fleet_difference *one = exception->differences;
         one < exception->differences + exception->n_differences; one++) {
        if (one->rule != NULL && (previous == NULL || strcmp(one->rule, previous) != 0)) {
            util_text_add(text, previous == NULL ? "That fixes " : ", ");
            util_shown(text, one->rule);
            previous = one->rule;
        }
    }
    util_text_add(text, previous != NULL ? "; see `recoup help RULE`." : "");
}

static void describe_exception(const struct fleet_job *job, const struct fleet_exception *exception,
                               struct util_text *text)
{
    util_text_add(text, "For ");
    util_shown(text, job->name);
    util_text_format(text, " (%s):\n", advice_row_label(fleet_kind_row(job->decision->kind)));
    describe_replacements(exception, text);
    describe_differences(exception, "  Set:\n", true, false, text);
    describe_differences(exception, "  Leave out:\n", false, false, text);
    describe_differences(exception, "  Only on a cluster of its own, set:\n", true, true, text);
}

void fleet_add_exceptions(const struct fleet_answer *a, struct document *document)
{
    for (uint32_t i = 0; i < a->n_exceptions && i < FLEET_TOP; i++) {
        struct util_text text = {0};

        describe_exception(&a->jobs[a->exceptions[i].job], &a->exceptions[i], &text);
        document_add(document, DOCUMENT_VERBATIM, DOCUMENT_ALWAYS, NULL, &text);
        describe_rules(&a->exceptions[i], &text);
        document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
    }
    if (a->n_exceptions > FLEET_TOP) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "%" PRIu32 " more jobs need other options; --format json lists all.",
                        a->n_exceptions - FLEET_TOP);
    }
}
