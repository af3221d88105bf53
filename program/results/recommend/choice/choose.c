// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/choose.h"

#include <math.h>

#define SAME_SHARE 0.01       // of the runs
#define ADDED_BAD_MAX 0.03    // likewise
#define SAME_COST 0.05        // relative
#define SLOWDOWN_MAX 0.05     // likewise
#define FAILURES_PER_WRONG 50 // that one added run with wrong output must prevent
#define WRONG_WEIGHT 2        // against a failed run, which at least raises an alarm
#define ROUNDING 1e-9         // a share that equals its limit is within it

void choice_count(struct choice_cell *cell, enum model_outcome outcome, bool has_wrong_output,
                  bool lacks_rows, bool accepts_duplicates)
{
    const bool has_failed = outcome == MODEL_OUTCOME_FAILED || outcome == MODEL_OUTCOME_HUNG;
    const bool is_wrong = has_wrong_output && (lacks_rows || !accepts_duplicates);

    cell->runs++;
    cell->failed += has_failed;
    cell->wrong += is_wrong;
    cell->bad += has_failed || is_wrong;
}

double choice_share(const struct choice_cell *cell, uint32_t count)
{
    return cell->runs > 0 ? (double)count / cell->runs : 0;
}

static enum choice_step find_harm(const struct choice_cell *old, const struct choice_cell *new)
{
    const double prevented = choice_share(old, old->failed) - choice_share(new, new->failed);
    const double added_wrong = choice_share(new, new->wrong) - choice_share(old, old->wrong);
    const double added_bad = choice_share(new, new->bad) - choice_share(old, old->bad);

    if (added_wrong > SAME_SHARE + fmax(0, prevented) / FAILURES_PER_WRONG + ROUNDING) {
        return CHOICE_ADDS_WRONG_OUTPUT;
    }
    return added_bad > ADDED_BAD_MAX + ROUNDING ? CHOICE_ADDS_BAD_RUNS : CHOICE_NOT_COMPARED;
}

bool choice_is_harmful(struct choice_row *row, const struct choice_row *current, uint32_t n_cells)
{
    for (row->cell = 0; row->cell < n_cells; row->cell++) {
        row->step = find_harm(&current->cells[row->cell], &row->cells[row->cell]);
        if (row->step != CHOICE_NOT_COMPARED) {
            return true;
        }
    }
    row->cell = 0;
    row->step = row->slowdown > SLOWDOWN_MAX ? CHOICE_SLOWS_JOB : CHOICE_NOT_COMPARED;
    return row->step == CHOICE_SLOWS_JOB;
}

static double risk_of(const struct choice_row *row, uint32_t n_cells)
{
    double sum = 0;
    uint32_t n = 0;

    for (const struct choice_cell *cell = row->cells; cell < row->cells + n_cells; cell++) {
        if (!cell->only_guards) {
            sum += choice_share(cell, cell->failed + WRONG_WEIGHT * cell->wrong);
            n++;
        }
    }
    return n > 0 ? sum / n : 0;
}

static bool is_left(const struct choice_row *row)
{
    return row->is_candidate && row->step == CHOICE_EQUALLY_GOOD;
}

static bool has_wrong_output(const struct choice_row *row, uint32_t n_cells)
{
    for (const struct choice_cell *cell = row->cells; cell < row->cells + n_cells; cell++) {
        if (cell->wrong > 0) {
            return true;
        }
    }
    return false;
}

// No saving justifies the first wrong output of a job, which would also fail its checks.
static void drop_needless_wrong_output(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells)
{
    bool has_right_row = false;

    for (const struct choice_row *row = rows; row < rows + n_rows; row++) {
        has_right_row = has_right_row || (is_left(row) && !has_wrong_output(row, n_cells));
    }
    for (struct choice_row *row = rows; has_right_row && row < rows + n_rows; row++) {
        if (is_left(row) && has_wrong_output(row, n_cells)) {
            row->step = CHOICE_LESS_SAFE;
        }
    }
}

uint32_t choose(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells, uint32_t current)
{
    double least_risk = HUGE_VAL;
    double least_cost = HUGE_VAL;
    uint32_t chosen = CHOICE_NONE;

    for (struct choice_row *row = rows; row < rows + n_rows; row++) {
        if (row->is_candidate &&
            (current == CHOICE_NONE || !choice_is_harmful(row, &rows[current], n_cells))) {
            row->step = CHOICE_EQUALLY_GOOD;
            least_risk = fmin(least_risk, risk_of(row, n_cells));
        }
    }
    for (struct choice_row *row = rows; row < rows + n_rows; row++) {
        if (is_left(row) && risk_of(row, n_cells) > least_risk + SAME_SHARE + ROUNDING) {
            row->step = CHOICE_LESS_SAFE;
        }
    }
    if (current == CHOICE_NONE || !has_wrong_output(&rows[current], n_cells)) {
        drop_needless_wrong_output(rows, n_rows, n_cells);
    }
    for (const struct choice_row *row = rows; row < rows + n_rows; row++) {
        least_cost = is_left(row) ? fmin(least_cost, row->cost) : least_cost;
    }
    for (uint32_t i = 0; i < n_rows; i++) {
        if (is_left(&rows[i]) && rows[i].cost > (1 + SAME_COST) * least_cost) {
            rows[i].step = CHOICE_COSTS_MORE;
        } else if (is_left(&rows[i]) && chosen == CHOICE_NONE) {
            rows[i].step = CHOICE_CHOSEN;
            chosen = i;
        }
    }
    return chosen;
}

// --- words ---------------------------------------------------------------------------------------

static const struct {
    const char *name, *reason;
} words[CHOICE_STEPS] = {
    [CHOICE_NOT_COMPARED] = {"not-compared", "it took no part in a choice"},
    [CHOICE_REJECTED] = {"flagged", "a rule rejects it"},
    [CHOICE_EXCEEDS_BOUND] = {"exceeds-bound", "it misses a requirement"},
    [CHOICE_HARMFUL_TUNING] = {"harmful-tuning", "its tuning adds delay or lost work"},
    [CHOICE_ADDS_WRONG_OUTPUT] = {"wrong-output", "it adds wrong output"},
    [CHOICE_ADDS_BAD_RUNS] = {"more-failures", "more runs fail or have wrong output"},
    [CHOICE_SLOWS_JOB] = {"slows-job", "it makes every run over 5% slower"},
    [CHOICE_LESS_SAFE] = {"less-safe", "another row has fewer failed or wrong runs"},
    [CHOICE_COSTS_MORE] = {"costs-more", "another row costs over 5% less"},
    [CHOICE_EQUALLY_GOOD] = {"equally-good", "it is no better than the chosen row"},
    [CHOICE_CHOSEN] = {"best", "it is among the safest rows, and none of them costs 5% less"}};

bool choice_rules_out(enum choice_step step)
{
    return step >= CHOICE_REJECTED && step <= CHOICE_SLOWS_JOB;
}

const char *choice_step_name(enum choice_step step)
{
    return words[step].name;
}

const char *choice_step_reason(enum choice_step step)
{
    return words[step].reason;
}
