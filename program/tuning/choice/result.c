// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/result.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/query.h"
#include "hazards/catalogue.h"
#include "tuning/stored/findings.h"
#include "util/allocate.h"

static bool has_advice(const struct selection *selection, uint32_t condition)
{
    return condition == selection->shown && selection->advice.screen.n_blocks > 0;
}

bool selection_judges(const struct selection *selection, uint32_t condition, uint32_t point)
{
    const struct ranking *t = &selection->rankings[condition];

    if (!selection_has_runs(selection, condition) || has_advice(selection, condition)) {
        return false;
    }
    return t->best == GRID_NONE ? ranking_is_in_grid(t->grid, point) : point == t->best;
}

static bool is_allowed_failure(const struct run_observation *run, uint64_t allowed_causes)
{
    return !run_has_finished(run) && (allowed_causes >> run->cause & 1) != 0;
}

// If `expect` was tested apart, these runs need only end as it `allows`.
static struct run_tally tally_point(const struct grid_point *point, const struct scenario *allows,
                                    uint64_t allowed_causes)
{
    struct run_tally tally = {.tests_expect = true,
                              .missing = point->n_broken[GRID_CRASHED] + point->n_broken[GRID_CUT],
                              .has_bug = point->n_bugs > 0,
                              .lacks_heap_model = point->lacks_heap_model,
                              .heap_bytes = point->heap_needed_bytes,
                              .bounds = point->bounds};

    for (uint32_t i = 0; i < point->n_runs; i++) {
        struct run_observation run = point->runs[i];

        if (allows != NULL) {
            run.misses_expect &= run.outcome != MODEL_OUTCOME_FINISHED &&
                                 (allows->allowed_outcomes & 1u << run.outcome) == 0;
        }
        run.misses_expect &= !is_allowed_failure(&run, allowed_causes);
        run_tally_add(&tally, &run);
    }
    run_tally_note_faults(&tally, &point->faults);
    return tally;
}

static void note_allowed_failures(const struct grid_point *point, uint64_t allowed_causes,
                                  struct run_judgement *judgement)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < point->n_runs; i++) {
        n += is_allowed_failure(&point->runs[i], allowed_causes);
    }
    if (n > 0) {
        char *text = util_format("%" PRIu32 " of %" PRIu32 " runs fail or hang because of a rule "
                                 "that the job's comments allow",
                                 n, point->n_runs);

        run_judgement_note(judgement, RUN_ENTRY_RISK, text);
        free(text);
    }
}

// `check` fails the same changes against a baseline of the job as written.
static void judge_change(const struct grid *grid, const struct grid_point *point,
                         const struct sweep_findings *findings, struct run_judgement *judgement)
{
    const struct hazard *issue = findings->new_issue;
    struct util_text text = {0};

    if (findings->limits_duplicates &&
        ranking_exceeds_limit(grid, point, findings->of_files.accepted_causes)) {
        const struct choice_cell cell = ranking_count(point);

        util_text_format(&text,
                         "wrong output in %" PRIu32 " of %" PRIu32 " runs instead of %" PRIu32
                         " with %s, although a comment limits SINK-TWICE\n",
                         cell.silent, cell.runs, ranking_count(&grid->points[grid->current]).silent,
                         point->stored_label);
        run_judgement_note_lines(judgement, RUN_ENTRY_WRONG_OUTPUT, "", &text);
        util_text_release(&text);
    }
    if (findings->limits_duplicates && grid->current == GRID_NONE &&
        ranking_count(point).silent > 0) {
        run_judgement_note(judgement, RUN_ENTRY_ROW_DOUBT,
                           "the wrong output may exceed the limit on SINK-TWICE; add the job's "
                           "current values to the sweep, to compare with them");
    }
    if (issue != NULL && issue != findings->of_files.damaging_rule) {
        util_text_format(&text, "with %s, %s (%s); see `recoup help %s`\n", point->stored_label,
                         issue->title, issue->name, issue->name);
        run_judgement_note_lines(judgement, RUN_ENTRY_MISSED, "", &text);
        util_text_release(&text);
    }
}

// `part` is the grid of the point's condition.
static void judge_runs(const struct grid *grid, const struct grid *part,
                       const struct grid_point *point, const struct sweep_findings *findings,
                       struct run_judgement *judgement)
{
    struct scenario expected = {0};

    grid_read_expectations(grid, point, &expected);
    // As in `check`, no comment excuses a failure with the scenario's own faults or `expect`.
    const uint64_t allowed_causes =
        grid_has_own_faults(grid, point) || (expected.expects && !findings->has_expect)
            ? 0
            : findings->allowed_causes;
    struct run_tally tally =
        tally_point(point, findings->has_expect ? &expected : NULL, allowed_causes);
    char *occasion = util_format("with %s", point->label);

    // A failure type tests the recovery, whether or not the runs meet the history too.
    if (!grid_has_own_faults(grid, point) && (findings->has_expect || !expected.expects)) {
        tally.hits = (struct run_hits){0};
    }
    run_judgement_add(judgement, &findings->expect);
    note_allowed_failures(point, allowed_causes, judgement);
    tally.occasion = occasion;
    if (grid->queries->code == SQLITE_OK) {
        run_judge(findings->has_expect ? &(struct scenario){0} : &expected, &findings->of_files,
                  &tally, 1, judgement);
    }
    judge_change(part, point, findings, judgement);
    free(occasion);
    scenario_release(&expected);
}

// Otherwise, the best file would seem to cause the failures that it only leaves.
static void mention_old_failures(const struct grid *part, const struct grid_point *point,
                                 struct run_judgement *judgement)
{
    if (part->current == GRID_NONE || point->is_current) {
        return;
    }
    const uint32_t failed = ranking_count(&part->points[part->current]).failed;

    for (uint32_t i = 0; failed > 0 && i < judgement->n_entries; i++) {
        struct run_entry *entry = &judgement->entries[i];

        if (entry->kind == RUN_ENTRY_MISSED && strstr(entry->text, RUN_FAILED_RUNS) != NULL) {
            char *text =
                util_format("%s, and %" PRIu32 " with the job as written", entry->text, failed);

            free(entry->text);
            entry->text = text;
        }
    }
}

static void judge_point(struct selection *selection, const struct grid *part,
                        const struct grid_point *point, struct run_judgement *judgement)
{
    struct sweep_findings findings;

    selection->is_judged = sweep_findings_read(&findings, selection->grid, point->stored_label);
    if (selection->is_judged) {
        judge_runs(selection->grid, part, point, &findings, judgement);
    }
    if (selection->comparison.grid != NULL) {
        mention_old_failures(part, point, judgement);
    }
    sweep_findings_release(&findings);
}

// The user does not have the advised fixes. What the job as written does not show is only a risk.
static void excuse_fixes(struct selection *selection, const struct ranking *t,
                         struct run_judgement *judgement)
{
    const struct grid *grid = t->grid;
    struct run_judgement written = {0};
    struct run_judgement excused = {0};

    if (!grid->is_advised || grid->current == GRID_NONE || grid->current == grid->fixed) {
        return;
    }
    judge_point(selection, grid, &grid->points[grid->current], &written);
    const bool is_known = selection->is_judged;

    // Of an earlier release's sweep, the job as written may have no findings.
    selection->is_judged = true;
    for (uint32_t i = 0; is_known && i < judgement->n_entries; i++) {
        struct run_entry *entry = &judgement->entries[i];

        if ((entry->kind == RUN_ENTRY_WRONG_OUTPUT || entry->kind == RUN_ENTRY_MISSED) &&
            !run_judgement_has(&written, entry->kind)) {
            entry->kind = RUN_ENTRY_RISK;
            run_judgement_note(&excused, RUN_ENTRY_RISK, entry->text);
            selection->blames_fixes = true;
        }
    }
    // The screen shows only the first risk.
    run_judgement_add(&excused, judgement);
    run_judgement_release(judgement);
    run_judgement_release(&written);
    *judgement = excused;
}

// One row that fails settles the verdict, and a screen has no room for the reasons of all. But
// every condition's best row is judged, because it is recommended only if it does not fail.
static void judge_condition(struct selection *selection, uint32_t condition)
{
    struct ranking *t = &selection->rankings[condition];

    for (uint32_t i = 0; selection->is_judged && i < t->grid->n_points; i++) {
        const bool is_settled = run_judgement_verdict(&selection->result) == UTIL_FAIL;
        struct run_judgement judgement = {0};

        if (selection_judges(selection, condition, i) && (!is_settled || i == t->best)) {
            judge_point(selection, t->grid, &t->grid->points[i], &judgement);
        }
        if (i == t->best && run_judgement_verdict(&judgement) == UTIL_FAIL) {
            t->fails_sweep = true;
            t->recommended = GRID_NONE;
            t->status = RANKING_NONE;
        }
        if (run_judgement_verdict(&judgement) == UTIL_FAIL) {
            excuse_fixes(selection, t, &judgement);
        }
        if (!is_settled) {
            run_judgement_add(&selection->result, &judgement);
        }
        run_judgement_release(&judgement);
    }
}

static void judge_sweep(struct selection *selection)
{
    const struct grid *grid = selection->grid;

    run_judgement_release(&selection->result);
    selection->blames_fixes = false;
    // An earlier release may have stored no findings, or an advice without a verdict.
    selection->is_judged =
        grid->is_sweep && !grid->is_sensitivity && selection->objective == NULL &&
        !(grid->has_earlier_rule && selection_is_incomplete(selection)) &&
        (!has_advice(selection, selection->shown) || selection->advice.is_judged);
    if (!selection->is_judged) {
        return;
    }
    if (grid->has_changed_job) {
        run_judgement_note(&selection->result, RUN_ENTRY_INCOMPLETE, SELECTION_CHANGED_JOB);
        return;
    }
    if (selection_is_incomplete(selection)) {
        run_judgement_note(&selection->result, RUN_ENTRY_INCOMPLETE, "runs are missing");
        return;
    }
    if (has_advice(selection, selection->shown)) {
        run_judgement_add(&selection->result, &selection->advice.judgement);
    }
    // A screen gives only the first reason.
    const uint32_t worst = selection_worst_condition(selection);

    judge_condition(selection, worst);
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        if (c != worst) {
            judge_condition(selection, c);
        }
    }
}

int selection_judge(struct selection *selection)
{
    judge_sweep(selection);
    // A selection says nothing of the whole sweep, but recommends no failing row either.
    if (selection->grid->is_selection) {
        run_judgement_release(&selection->result);
        selection->is_judged = false;
    }
    return selection->grid->queries->code;
}

// --- any point -----------------------------------------------------------------------------------

static const struct hazard *rule_against(const struct sweep_findings *findings)
{
    const struct hazard *const rules[] = {findings->of_files.blocking_rule,
                                          findings->of_files.damaging_rule, findings->new_issue};

    for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++) {
        if (rules[i] != NULL) {
            return rules[i];
        }
    }
    return findings->rejecting_rule;
}

// Only some points have findings. What all of those have is due to the job, and not to a value.
static bool read_usual_findings(const struct grid *grid, const struct grid *part,
                                struct sweep_findings *usual)
{
    bool has_any = false;
    bool has_expect = false;

    *usual = (struct sweep_findings){0};
    for (uint32_t i = 0; i < part->n_points; i++) {
        struct sweep_findings own = {0};
        const bool is_stored = ranking_is_in_grid(part, i) &&
                               sweep_findings_read(&own, grid, part->points[i].stored_label);

        has_expect |= own.has_expect;
        if (is_stored && (!has_any || rule_against(usual) != NULL)) {
            sweep_findings_release(usual);
            *usual = own;
            has_any = true;
        } else {
            sweep_findings_release(&own);
        }
    }
    // A test of `expect` with other faults holds only for its own point.
    run_judgement_release(&usual->expect);
    usual->has_expect = has_expect;
    return has_any;
}

static struct sweep_objection find_objection(const struct grid *grid, const struct grid *part,
                                             const struct grid_point *point,
                                             const struct sweep_findings *usual)
{
    struct sweep_findings own;
    struct run_judgement judgement = {0};
    struct sweep_findings findings =
        sweep_findings_read(&own, grid, point->stored_label) ? own : *usual;
    struct sweep_objection objection = {.rule = rule_against(&findings)};

    findings.has_expect |=
        usual->has_expect || (grid->is_advised && !grid_has_own_faults(grid, point));
    judge_runs(grid, part, point, &findings, &judgement);
    if (objection.rule != NULL) {
        objection.reason = util_format("%s (%s)", objection.rule->title, objection.rule->name);
    } else if (run_judgement_verdict(&judgement) == UTIL_FAIL) {
        objection.reason = util_strdup(run_judgement_first(&judgement, RUN_REASON));
    }
    run_judgement_release(&judgement);
    sweep_findings_release(&own);
    return objection;
}

void sweep_find_objections(const struct grid *grid, struct sweep_objection *objections)
{
    for (uint32_t c = 0; grid->is_sweep && c < grid->n_conditions; c++) {
        const struct grid_condition *condition = &grid->conditions[c];
        struct sweep_findings usual;
        const bool has_findings = read_usual_findings(grid, condition->grid, &usual);

        for (uint32_t i = 0; has_findings && i < condition->n_points; i++) {
            if (condition->grid->points[i].n_runs > 0) {
                objections[condition->points[i]] =
                    find_objection(grid, condition->grid, &condition->grid->points[i], &usual);
            }
        }
        sweep_findings_release(&usual);
    }
}

const struct grid_point *selection_unfixed_point(const struct selection *selection)
{
    const struct grid *part = selection->rankings[selection->shown].grid;

    return part->has_fixes && part->current != GRID_NONE ? &part->points[part->current] : NULL;
}
