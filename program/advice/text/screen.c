// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise`: the answer, the choices, the options to paste, and what remains.
#include <inttypes.h>
#include <string.h>

#include "advice/text/month.h"
#include "advice/text/text.h"
#include "advice/text/words.h"
#include "config/edit.h"
#include "fixes/cells/sequence.h"
#include "hazards/print.h"
#include "hazards/verdict.h"

void advice_add_page(struct util_page *page, struct document *document)
{
    const char *all = util_text_string(page->text);
    const char *start = all + strspn(all, "\n");
    size_t size = strlen(start);

    while (size > 0 && start[size - 1] == '\n') {
        size--;
    }
    if (size > 0) {
        document_format(document, DOCUMENT_VERBATIM, DOCUMENT_ALWAYS, "%.*s\n", (int)size, start);
    }
    util_text_release(page->text);
}

static void add_month(const struct advice *advice, const struct util_style *style,
                      struct document *document)
{
    if (!advise_has_month(&advice->job) || advice->job.status != ADVISE_OK) {
        return;
    }
    if (advice->rows[ADVICE_AS_WRITTEN].month.runs > 0) {
        advice_add_months(advice, style, document);
    } else if (advice_exceeds_exposure(advice)) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "There is no monthly estimate, because these rates give over %.0f "
                        "failures in each run. A rate is per process and month.",
                        ADVISE_SEQUENCE_EXPOSURE_MAX);
    } else {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "There is no monthly estimate, because the job does not finish even "
                        "without a failure.");
    }
}

static bool can_write(const struct advice *advice)
{
    struct advice_cursor at = {0};
    bool has_edit = false;

    for (const struct hazard_option *option = advice_next_option(advice, &at); option != NULL;
         option = advice_next_option(advice, &at)) {
        if (hazard_has_placeholder(option)) {
            return false;
        }
        has_edit |= advice_is_for_file(option) && config_edit_unsupported(option->block) == NULL;
    }
    return has_edit;
}

void advice_add_next(bool offers_write, struct document *document)
{
    const char *writing = offers_write ? "--write makes the changes. " : "";
    struct util_text text = {0};

    util_text_format(&text, "%s--verbose has reasons and alternatives.", writing);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_BRIEF, "Next", &text);
    util_text_format(&text, "%srecoup help RULE has the evidence.", writing);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Next", &text);
}

static void add_opening(const struct advice *advice, const struct util_style *style,
                        struct document *document)
{
    advice_add_answer(advice, advice->job.scenario.name, document);
    advice_monthly_add_warning(&advice->job.input, "the advice",
                               &advice->rows[ADVICE_AS_WRITTEN].month,
                               &advice->rows[advice->chosen].month, document);
    advice_add_failures(advice, document);
    add_month(advice, style, document);
    advice_add_choices(advice, document);
}

// What follows the options, but for the details and the notes.
static void add_consequences(const struct advice *advice, const struct util_style *style,
                             struct document *document)
{
    advice_add_decision(advice, document);
    advice_add_ci(advice, document);
    advice_add_offers(advice, document);
    if (!style->verbose) {
        advice_add_further_gains(advice, document);
    }
    if (advice->n_remedies > 0) {
        advice_add_remedies(advice, style, document);
    }
}

uint32_t advice_add_summary(const struct advice *advice, struct document *document)
{
    const struct util_style plain = {.width = 80}; // any terminal may print a stored screen

    add_opening(advice, &plain, document);
    const uint32_t n_leading = document->n_blocks;

    advice_add_options(advice, document);
    add_consequences(advice, &plain, document);
    advice_add_notes(advice, document);
    return n_leading;
}

void advice_print(const struct advice *advice, const struct advice_write *write,
                  struct util_page *page)
{
    struct document document = {0};
    struct util_text text = {0};
    struct util_page part;

    util_page_init(&part, &text, &page->style);
    add_opening(advice, &page->style, &document);
    if (write == NULL || write->status != ADVICE_WRITE_OK) {
        advice_add_options(advice, &document);
    }
    if (write != NULL && write->status == ADVICE_WRITE_OK) {
        advice_add_assumed_version(advice, &document);
    }
    if (write != NULL) {
        advice_print_written(advice, write, &part);
    }
    if (write != NULL && write->status == ADVICE_WRITE_OK) {
        hazard_print_verdict(&advice->job.context, &advice->changes, &part);
    }
    advice_add_page(&part, &document);
    if (write != NULL && write->status == ADVICE_WRITE_OK) {
        advice_add_gains(advice, &document);
    }
    add_consequences(advice, &page->style, &document);
    if (page->style.verbose && advice->job.input.path != NULL) {
        advice_add_details(advice, &page->style, &document);
    }
    advice_add_notes(advice, &document);
    advice_add_next(write == NULL && can_write(advice), &document);
    document_print(&document, page);
    document_release(&document);
}
