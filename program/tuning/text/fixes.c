// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notes that say how the rows of a sweep differ from the job as it is written.
#include <inttypes.h>

#include "database/grid/review.h"
#include "database/query.h"
#include "tuning/choice/result.h"
#include "tuning/stored/findings.h"
#include "tuning/text/text.h"

static void describe_fixes(const struct selection *selection, struct util_text *text)
{
    const struct grid_point *written = selection_unfixed_point(selection);
    const uint32_t n = selection->grid->n_fixed_rules;

    util_text_format(text, "The rows have %" PRIu32 " fix%s for known issues of Flink.", n,
                     n == 1 ? "" : "es");
    if (selection_has_advice(selection)) {
        util_text_add(text, " The advice tries all failure types, so it can have other fixes.");
    }
    // The rows with the fixes pass, which says nothing about the job that runs today.
    if (written != NULL && !selection_has_advice(selection) && written->outcomes.bad > 0) {
        util_text_add(text, " As written, ");
        run_outcomes_explain(&written->outcomes, text);
        util_text_char(text, '.');
    }
}

// No rule rejects the value that the job already has, so no row is marked for it.
static void add_zero_pause(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct hazard *rule = hazard_find("ZERO-PAUSE");
    struct util_text text = {0};
    struct grid_review review;

    database_check(t->grid->queries,
                   grid_review_init(&review, t->grid, &t->grid->points[t->center]));
    if (review.restored && t->rows[t->center].rule == NULL &&
        hazard_report_find(&review.report, rule) != NULL) {
        const bool is_other_file =
            selection->comparison.grid != NULL && t->center != t->grid->current;

        util_text_format(&text, "With %s, %s (%s).",
                         is_other_file ? "the best file" : "the current values", rule->title,
                         rule->name);
    }
    grid_review_release(&review);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Risk", &text);
}

static void add_assumed(const struct selection *selection, const struct ranking *t,
                        struct document *document)
{
    struct sweep_findings findings;

    if (sweep_findings_read(&findings, selection->grid, t->grid->points[t->center].stored_label)) {
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Assumed",
                     &findings.assumed_splits);
    }
    sweep_findings_release(&findings);
}

void selection_add_fixes(const struct selection *selection, struct document *document)
{
    const struct grid *grid = selection->grid;
    struct util_text text = {0};

    if (grid->has_fixes && grid->n_fixed_rules > 0) {
        describe_fixes(selection, &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Fixes", &text);
    if (grid->is_hardened && grid->is_advised) {
        util_text_add(&text, "These runs have the profile hardened. recoup advise simulates Flink "
                             "instead, so its figures differ.");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Profile", &text);
    // The advice has such notes of its own.
    if (grid->is_sweep && selection->advice.screen.n_blocks == 0) {
        add_zero_pause(selection, document);
        add_assumed(selection, &selection->rankings[selection->shown], document);
    }
}
