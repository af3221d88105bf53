// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences around the best values in a sweep's first paragraph: what the fixes change, which
// values fail, and what the rows assume.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "tuning/choice/result.h"
#include "tuning/stored/findings.h"
#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"

#define NOTABLE_SHARE 0.1 // of the runs

// --- clauses -------------------------------------------------------------------------------------

void sentence_add_clauses(struct util_text *lines, struct util_text *text)
{
    const char *first = util_text_string(lines);

    for (const char *at = first; *at != '\0';) {
        const size_t size = strcspn(at, "\n");

        util_text_add(text, at == first ? "" : at[size + 1] == '\0' ? ", and " : ", ");
        util_text_bytes(text, at, size);
        at += size + 1;
    }
    util_text_release(lines);
}

void sentence_add_mean(const struct grid *whole, const struct grid_point *point,
                       enum grid_metric metric, bool has_unit, struct util_text *text)
{
    const struct util_unit unit = sweep_find_unit(whole, metric);
    const double mean = point->all[metric].mean / unit.size;

    util_text_format(text, "%.*f%s%s", table_count_decimals(point, fabs(mean)), mean,
                     has_unit ? " " : "", has_unit ? unit.name : "");
}

// --- the fixes -----------------------------------------------------------------------------------

static bool has_both_starts(const struct grid *grid)
{
    return grid->current != GRID_NONE && grid->fixed != GRID_NONE && grid->current != grid->fixed;
}

static bool is_worse_as_written(const struct grid *a, const struct grid *b)
{
    return run_outcomes_bad_share(&a->points[a->current].outcomes) >
           run_outcomes_bad_share(&b->points[b->current].outcomes) + NOTABLE_SHARE;
}

// The shown condition, unless the job as written ends badly far more often in another. GRID_NONE if
// no fixes were compared.
static uint32_t find_worst_condition(const struct selection *selection)
{
    uint32_t worst =
        has_both_starts(selection->rankings[selection->shown].grid) ? selection->shown : GRID_NONE;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const struct grid *grid = selection->rankings[c].grid;

        if (has_both_starts(grid) &&
            (worst == GRID_NONE || is_worse_as_written(grid, selection->rankings[worst].grid))) {
            worst = c;
        }
    }
    return worst;
}

static void add_count(const char *name, uint32_t before, uint32_t after, uint32_t runs,
                      struct util_text *lines)
{
    if (before != after) {
        util_text_format(lines, "%s the %s from %" PRIu32 " to %" PRIu32 " of %" PRIu32 "\n",
                         after < before ? "cut" : "raise", name, before, after, runs);
    }
}

static void list_effects(const struct selection *selection, const struct ranking *t,
                         struct util_text *lines)
{
    const struct grid_point *written = &t->grid->points[t->grid->current];
    const struct grid_point *fixed = &t->grid->points[t->grid->fixed];
    const struct choice_cell before = ranking_count(written);
    const struct choice_cell after = ranking_count(fixed);
    const struct rating rating = ranking_rate(t, written, fixed, RATING_ONLY(RATING_LOST_WORK));

    add_count("failed runs", before.failed, after.failed, after.runs, lines);
    add_count("runs with wrong output", before.silent, after.silent, after.runs, lines);
    if (rating_is_clear(&rating, RATING_LOST_WORK)) {
        util_text_format(lines, "%s the lost work from ",
                         rating.of[RATING_LOST_WORK].state == CLAIM_BETTER ? "cut" : "raise");
        sentence_add_mean(selection->grid, written, GRID_LOST_WORK, false, lines);
        util_text_add(lines, " to ");
        sentence_add_mean(selection->grid, fixed, GRID_LOST_WORK, true, lines);
        util_text_char(lines, '\n');
    }
}

static bool fixes_add_output(const struct ranking *t)
{
    const struct grid *grid = t->grid;
    const uint64_t accepted =
        rating_with_duplicates(grid->accepted_causes, grid->accepts_duplicates);
    const struct choice_cell before =
        choice_cell_of(ranking_sample(grid, &grid->points[grid->current]), accepted);
    const struct choice_cell after =
        choice_cell_of(ranking_sample(grid, &grid->points[grid->fixed]), accepted);

    return (before.silent == 0 && after.silent > 0) ||
           choice_find_added_output(&before, &after, 1) != CHOICE_NONE;
}

static int64_t count_added_output(const struct grid *grid)
{
    return (int64_t)ranking_count(&grid->points[grid->fixed]).silent -
           ranking_count(&grid->points[grid->current]).silent;
}

// `quoted` is the condition whose figures the sentence before has.
static void describe_added_output(const struct selection *selection, uint32_t quoted,
                                  struct util_text *text)
{
    uint32_t worst = GRID_NONE;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const struct ranking *t = &selection->rankings[c];

        if (has_both_starts(t->grid) && fixes_add_output(t) &&
            (worst == GRID_NONE ||
             count_added_output(t->grid) > count_added_output(selection->rankings[worst].grid))) {
            worst = c;
        }
    }
    if (worst == GRID_NONE) {
        return;
    }
    const struct grid *grid = selection->rankings[worst].grid;

    util_text_add(text, "They add wrong output");
    if (worst != quoted) {
        util_text_add(text, ", most of all with ");
        util_shown(text, selection->grid->conditions[worst].label);
        util_text_format(text, " (%" PRIu32 " runs instead of %" PRIu32 ")",
                         ranking_count(&grid->points[grid->fixed]).silent,
                         ranking_count(&grid->points[grid->current]).silent);
    }
    util_text_add(text,
                  ". If recoup advise confirms that, it omits those fixes or asks you first. ");
}

// No run need show such damage, and the fixes against it can look like a mere cost.
static void describe_danger(const struct selection *selection, struct util_text *text)
{
    const struct grid_point *written = selection_unfixed_point(selection);
    struct sweep_findings findings = {0};

    if (written != NULL && sweep_findings_read(&findings, selection->grid, written->stored_label)) {
        struct run_findings *found = &findings.of_files;
        const char *lines = util_text_string(found->obstacle.size > 0 ? &found->obstacle
                                             : found->damage.size > 0 ? &found->damage
                                                                      : &found->row_doubts);

        if (lines[0] != '\0') {
            util_text_add(text, "As written, ");
            util_text_bytes(text, lines, strcspn(lines, ";\n"));
            util_text_add(text, ". ");
        }
    }
    sweep_findings_release(&findings);
}

void selection_describe_fixes(const struct selection *selection, struct util_text *text)
{
    const uint32_t worst = find_worst_condition(selection);
    struct util_text lines = {0};

    describe_danger(selection, text);
    if (worst != GRID_NONE && !selection_is_incomplete(selection)) {
        list_effects(selection, &selection->rankings[worst], &lines);
    }
    if (lines.size == 0) {
        return;
    }
    util_text_add(text, "With ");
    if (selection->n_with_runs > 1) {
        util_shown(text, selection->grid->conditions[worst].label);
    } else {
        selection_describe_failure(selection, text);
    }
    util_text_add(text, selection->grid->is_advised ? ", the fixes for Flink's known issues "
                                                    : ", the sweep's fixes ");
    sentence_add_clauses(&lines, text);
    util_text_add(text, ". ");
    describe_added_output(selection, worst, text);
}

// --- values that fail ----------------------------------------------------------------------------

static double failed_share(const struct grid_point *point)
{
    const struct choice_cell cell = ranking_count(point);

    return choice_share(&cell, cell.failed);
}

void selection_describe_failing_value(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid_point *best = &t->grid->points[t->center];
    const struct grid_point *worst = NULL;
    // The gain of the best row names the failed runs of the current values.
    double highest =
        t->grid->fixed != GRID_NONE ? failed_share(&t->grid->points[t->grid->fixed]) : 0;

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        const struct rating_change failed =
            ranking_rate(t, best, &t->grid->points[i], RATING_ONLY(RATING_FAILED))
                .of[RATING_FAILED];
        // The default sweep tries values that a rule rejects, and nobody has asked for those.
        const bool is_asked = !t->grid->is_stepwise || t->rows[i].rule == NULL;

        if (ranking_is_in_grid(t->grid, i) && i != t->grid->fixed && is_asked &&
            failed.state == CLAIM_WORSE && failed.after > highest) {
            highest = failed.after;
            worst = &t->grid->points[i];
        }
    }
    if (worst != NULL) {
        const struct choice_cell cell = ranking_count(worst);

        util_text_add(text, "With ");
        ranking_describe_values(t->grid, worst, best, " ", text);
        util_text_format(text, ", %" PRIu32 " of %" PRIu32 " runs fail%s. ", cell.failed, cell.runs,
                         t->grid->has_fixes ? " despite the fixes" : "");
    }
}

// --- assumptions ---------------------------------------------------------------------------------

bool point_writes_log(const struct grid_point *point)
{
    return point->all[GRID_BYTES].n > 0 && point->all[GRID_BYTES].mean > 0;
}

// The compared file of a point of the shown condition.
static uint32_t file_of(const struct selection *selection, uint32_t point)
{
    const struct grid *whole = selection->grid;

    return whole->points[whole->conditions[selection->shown].points[point]]
        .values[selection->comparison.axis];
}

void selection_describe_assumptions(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = t->grid;
    const uint32_t own = has_both_starts(grid) ? grid->fixed : t->center;
    struct sweep_findings findings;

    if (has_both_starts(grid) && !point_writes_log(&grid->points[grid->current]) &&
        point_writes_log(&grid->points[grid->fixed])) {
        util_text_add(text, " Job recovery is off in this job; the rows enable it.");
    }
    if (sweep_findings_read(&findings, selection->grid, grid->points[own].stored_label) &&
        findings.assumed_storage.size > 0) {
        const char *storage = util_text_string(&findings.assumed_storage);

        if (selection->comparison.grid != NULL) {
            util_text_add(text, " In the column \"");
            comparison_name_file(&selection->comparison, file_of(selection, own), text);
        }
        util_text_format(text, "%s event log is assumed to be on %.*s (--set storage=%s).",
                         selection->comparison.grid != NULL ? "\", the" : " The",
                         (int)strcspn(storage, "\n"), storage,
                         strncmp(storage, "HDFS", strlen("HDFS")) == 0 ? "NAME" : "hdfs");
    }
    sweep_findings_release(&findings);
}
