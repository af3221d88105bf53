// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/choose.h"

#include <math.h>
#include <stddef.h>
#include <string.h>

#include "experiment/design.h"
#include "util/allocate.h"

#define SAME_SHARE 0.01  // of the runs
#define OWNER_SHARE 0.05 // likewise; a larger change is for the job's owner to decide
#define OWNER_COST 0.8   // as a factor
#define SAME_WRONG 1.25  // likewise
#define LESS_DELAY 0.9   // likewise
#define SAME_COST (CHOICE_SAME_COST_PERCENT / 100.0)
#define ROUNDING 1e-9 // a share that equals its limit is within it

void choice_count(struct choice_cell *cell, const struct run_observation *run)
{
    const bool has_failed = !run_has_finished(run);
    const bool is_wrong = rating_is_wrong(run, cell->accepted_causes);

    cell->runs++;
    cell->failed += has_failed;
    cell->wrong += is_wrong;
    cell->silent += is_wrong && !has_failed;
    cell->bad += has_failed || is_wrong;
}

struct choice_cell choice_cell_of(struct rating_cell sample, uint64_t accepted_causes)
{
    struct choice_cell cell = {.sample = sample, .accepted_causes = accepted_causes};
    struct run_observation counted[2];

    for (size_t r = 0; r < sample.n; r++) {
        const uint32_t n =
            experiment_counted_runs(&sample.runs[r], sample.replays_history, counted);

        for (uint32_t i = 0; i < n; i++) {
            choice_count(&cell, &counted[i]);
        }
    }
    return cell;
}

double choice_share(const struct choice_cell *cell, uint32_t count)
{
    return cell->runs > 0 ? (double)count / cell->runs : 0;
}

enum measure { FAILED, WRONG, SILENT };

static double share_of(const struct choice_cell *cell, enum measure measure)
{
    const uint32_t counts[] = {
        [FAILED] = cell->failed, [WRONG] = cell->wrong, [SILENT] = cell->silent};

    return choice_share(cell, counts[measure]);
}

static double mean_of(const struct choice_cell *cells, uint32_t n_cells, enum measure measure)
{
    double sum = 0;
    uint32_t n = 0;

    for (const struct choice_cell *cell = cells; cell < cells + n_cells; cell++) {
        sum += share_of(cell, measure);
        n += cell->runs > 0;
    }
    return n > 0 ? sum / n : 0;
}

struct choice_shares choice_mean(const struct choice_cell *cells, uint32_t n_cells)
{
    return (struct choice_shares){.failed = mean_of(cells, n_cells, FAILED),
                                  .wrong = mean_of(cells, n_cells, WRONG),
                                  .silent = mean_of(cells, n_cells, SILENT)};
}

// --- added wrong output --------------------------------------------------------------------------

static enum claim_state rate(const struct choice_cell *before, const struct choice_cell *after,
                             enum rating_measure measure)
{
    const struct rating_terms terms = {.accepted_causes = after->accepted_causes,
                                       .measures = RATING_ONLY(measure)};

    return rating_of_change(&before->sample, &after->sample, 1, terms).of[measure].state;
}

// A sink that repeats rows today can do so in one run more by chance. Any other cause is new.
static bool has_other_cause(const struct choice_cell *cells, uint32_t n_cells)
{
    for (const struct choice_cell *cell = cells; cell < cells + n_cells; cell++) {
        const uint64_t others = rating_with_duplicates(cell->accepted_causes, true);

        if (cell->silent > 0 && choice_cell_of(cell->sample, others).silent > 0) {
            return true;
        }
    }
    return false;
}

// Duplicates that come with a failure alert the owner. Only the owner may make them silent.
bool choice_adds_output_in(const struct choice_cell *current, const struct choice_cell *row,
                           uint32_t n_cells, uint32_t cell)
{
    return row[cell].silent > 0 &&
           (rate(&current[cell], &row[cell], RATING_WRONG) == CLAIM_WORSE ||
            (has_other_cause(&row[cell], 1) && !has_other_cause(current, n_cells)));
}

uint32_t choice_find_added_output(const struct choice_cell *current, const struct choice_cell *row,
                                  uint32_t n_cells)
{
    uint32_t worst = CHOICE_NONE;
    double largest = -HUGE_VAL;

    for (uint32_t i = 0; i < n_cells; i++) {
        const double rise = share_of(&row[i], SILENT) - share_of(&current[i], SILENT);

        if (rise > largest && choice_adds_output_in(current, row, n_cells, i)) {
            worst = i;
            largest = rise;
        }
    }
    return worst;
}

// --- the steps -----------------------------------------------------------------------------------

struct table {
    struct choice_row *rows, *end;
    uint32_t n_cells;
};

static bool is_left(const struct choice_row *row)
{
    return row->is_candidate && row->step == CHOICE_EQUALLY_GOOD;
}

static bool has_silent_runs(const struct choice_row *row, uint32_t n_cells)
{
    return mean_of(row->cells, n_cells, SILENT) > 0;
}

// Notes the cell in which the row is furthest behind a better one.
static void drop(const struct table *table, struct choice_row *row, const struct choice_row *better,
                 enum measure measure, enum choice_step step)
{
    double largest = 0;

    row->step = step;
    for (uint32_t i = 0; i < table->n_cells; i++) {
        const double excess =
            mean_of(&row->cells[i], 1, measure) - mean_of(&better->cells[i], 1, measure);

        row->cell = excess > largest ? i : row->cell;
        largest = fmax(largest, excess);
    }
}

static void drop_harmful(const struct table *table, const struct choice_row *current)
{
    for (struct choice_row *row = table->rows; row < table->end; row++) {
        if (!is_left(row)) {
            continue;
        }
        const uint32_t cell = choice_find_added_output(current->cells, row->cells, table->n_cells);

        if (row->slowdown > STATS_SLOWDOWN_MAX) {
            row->step = CHOICE_SLOWS_JOB;
        } else if (cell != CHOICE_NONE) {
            row->step = CHOICE_ADDS_WRONG_OUTPUT;
            row->cell = cell;
        } else if (row->risks_output) {
            drop(table, row, current, SILENT, CHOICE_ADDS_WRONG_OUTPUT);
        }
    }
}

// Clearly, and without clearly fewer silently wrong runs.
static bool fails_more_in(const struct choice_cell *cell, const struct choice_cell *other)
{
    return rate(other, cell, RATING_FAILED) == CLAIM_WORSE &&
           rate(other, cell, RATING_WRONG) != CLAIM_BETTER;
}

// A rejected current row sets no limit in the later steps. But a row that avoids its known issue
// can meet a worse one.
static void drop_worse_than_rejected(const struct table *table, const struct choice_row *current)
{
    for (struct choice_row *row = table->rows; row < table->end; row++) {
        for (uint32_t i = 0; is_left(row) && i < table->n_cells; i++) {
            if (fails_more_in(&row->cells[i], &current->cells[i])) {
                row->step = CHOICE_MORE_FAILURES;
                row->cell = i;
            }
        }
    }
}

// Returns the first remaining row with the lowest share, or NULL.
static const struct choice_row *find_least(const struct table *table, enum measure measure)
{
    const struct choice_row *least = NULL;

    for (const struct choice_row *row = table->rows; row < table->end; row++) {
        if (is_left(row) && (least == NULL || mean_of(row->cells, table->n_cells, measure) <
                                                  mean_of(least->cells, table->n_cells, measure))) {
            least = row;
        }
    }
    return least;
}

// A failure alerts the owner, so it is no loss in place of a silently wrong run.
static double replaced_share(const struct table *table, const struct choice_row *row,
                             const struct choice_row *other)
{
    return fmax(0, mean_of(other->cells, table->n_cells, SILENT) -
                       mean_of(row->cells, table->n_cells, SILENT));
}

static void keep_least(const struct table *table, enum measure measure, double factor,
                       enum choice_step step)
{
    const struct choice_row *least = find_least(table, measure);

    if (least == NULL) {
        return;
    }
    const double limit = factor * mean_of(least->cells, table->n_cells, measure) + SAME_SHARE;

    for (struct choice_row *row = table->rows; row < table->end; row++) {
        if (!is_left(row)) {
            continue;
        }
        const double excused = measure == FAILED ? replaced_share(table, row, least) : 0;

        if (mean_of(row->cells, table->n_cells, measure) - excused > limit + ROUNDING) {
            drop(table, row, least, measure, step);
        }
    }
}

// Without a current row, the first step has nothing to compare with.
static void prefer_right_output(const struct table *table)
{
    const struct choice_row *least = find_least(table, SILENT);

    if (least == NULL || has_silent_runs(least, table->n_cells)) {
        return;
    }
    for (struct choice_row *row = table->rows; row < table->end; row++) {
        if (is_left(row) && has_silent_runs(row, table->n_cells)) {
            drop(table, row, least, SILENT, CHOICE_RARE_WRONG_OUTPUT);
        }
    }
}

static bool has_less_delay(const struct choice_row *row, const struct choice_row *other)
{
    return row->delay > 0 && row->delay < LESS_DELAY * other->delay;
}

// Under some type.
static bool fails_more(const struct choice_row *row, const struct choice_row *other,
                       uint32_t n_cells)
{
    for (uint32_t i = 0; i < n_cells; i++) {
        if (row->cells[i].failed > other->cells[i].failed &&
            fails_more_in(&row->cells[i], &other->cells[i])) {
            return true;
        }
    }
    return false;
}

// The mean over all types can hide the failures of one.
static bool wins_tie(const struct choice_row *row, const struct choice_row *earlier,
                     uint32_t n_cells)
{
    const bool is_worse = fails_more(row, earlier, n_cells);

    return is_worse != fails_more(earlier, row, n_cells) ? !is_worse : has_less_delay(row, earlier);
}

static uint32_t take_cheap(const struct table *table)
{
    double least_cost = HUGE_VAL;
    struct choice_row *chosen = NULL;

    for (const struct choice_row *row = table->rows; row < table->end; row++) {
        least_cost = is_left(row) ? fmin(least_cost, row->cost) : least_cost;
    }
    for (struct choice_row *row = table->rows; row < table->end; row++) {
        if (is_left(row) && row->cost > (1 + SAME_COST) * least_cost) {
            row->step = CHOICE_COSTS_MORE;
        } else if (is_left(row) && (chosen == NULL || wins_tie(row, chosen, table->n_cells))) {
            chosen = row;
        }
    }
    if (chosen == NULL) {
        return CHOICE_NONE;
    }
    chosen->step = CHOICE_CHOSEN;
    return (uint32_t)(chosen - table->rows);
}

uint32_t choose(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells, uint32_t current)
{
    const struct table table = {rows, rows + n_rows, n_cells};

    for (struct choice_row *row = rows; row < table.end; row++) {
        if (row->is_candidate) {
            row->step = CHOICE_EQUALLY_GOOD;
            row->cell = 0;
        }
    }
    if (current != CHOICE_NONE) {
        drop_harmful(&table, &rows[current]);
    }
    if (current != CHOICE_NONE && rows[current].step == CHOICE_REJECTED) {
        drop_worse_than_rejected(&table, &rows[current]);
    }
    keep_least(&table, WRONG, SAME_WRONG, CHOICE_MORE_WRONG_OUTPUT);
    keep_least(&table, FAILED, 1, CHOICE_MORE_FAILURES);
    if (current == CHOICE_NONE) {
        prefer_right_output(&table);
    }
    return take_cheap(&table);
}

uint32_t choose_for_all(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells,
                        uint32_t current)
{
    struct choice_row *alone = util_calloc((size_t)n_rows + 1, sizeof(*alone));
    const struct table table = {rows, rows + n_rows, n_cells};

    for (struct choice_row *row = rows; row < table.end; row++) {
        row->step = row->is_candidate ? CHOICE_EQUALLY_GOOD : row->step;
    }
    for (uint32_t cell = 0; cell < n_cells; cell++) {
        for (uint32_t i = 0; i < n_rows; i++) {
            alone[i] = rows[i];
            alone[i].cells = &rows[i].cells[cell];
        }
        (void)choose(alone, n_rows, 1, current);
        for (uint32_t i = 0; i < n_rows; i++) {
            if (is_left(&rows[i]) && choice_rules_out(alone[i].step)) {
                rows[i].step = alone[i].step;
                rows[i].cell = cell;
            }
        }
    }
    free(alone);
    return take_cheap(&table);
}

bool choice_needs_owner(const struct choice_row *chosen, const struct choice_row *accepting,
                        uint32_t n_cells)
{
    const double saved =
        mean_of(chosen->cells, n_cells, FAILED) - mean_of(accepting->cells, n_cells, FAILED);

    return saved > OWNER_SHARE + ROUNDING || accepting->cost < OWNER_COST * chosen->cost;
}

// --- words ---------------------------------------------------------------------------------------

static const struct {
    const char *name, *reason;
} words[CHOICE_STEPS] = {
    [CHOICE_NOT_COMPARED] = {"not-compared", "it took no part in a choice"},
    [CHOICE_REJECTED] = {"flagged", "a rule rejects it"},
    [CHOICE_EXCEEDS_BOUND] = {"exceeds-bound", "it misses a requirement"},
    [CHOICE_HARMFUL_TUNING] = {"harmful-tuning", "its values add delay or lost work"},
    [CHOICE_SLOWS_JOB] = {"slows-job", "it makes a run without faults over 5% slower"},
    [CHOICE_ADDS_WRONG_OUTPUT] = {"wrong-output", "it lets the job finish with wrong output"},
    [CHOICE_MORE_WRONG_OUTPUT] = {"less-safe", "another configuration has less wrong output"},
    [CHOICE_MORE_FAILURES] = {"more-failures", "another configuration has fewer failed runs"},
    [CHOICE_RARE_WRONG_OUTPUT] = {"rare-wrong-output", "a few runs finish with wrong output"},
    [CHOICE_COSTS_MORE] = {"costs-more", "another configuration costs over 5% less"},
    [CHOICE_EQUALLY_GOOD] = {"equally-good", "it is no better than the chosen configuration"},
    [CHOICE_CHOSEN] = {"best",
                       "it is among the safest configurations, and none of them costs 5% less"}};

bool choice_rules_out(enum choice_step step)
{
    return step >= CHOICE_REJECTED && step < CHOICE_COSTS_MORE;
}

const char *choice_step_name(enum choice_step step)
{
    return words[step].name;
}

enum choice_step choice_step_named(const char *name)
{
    for (enum choice_step step = 0; step < CHOICE_STEPS; step++) {
        if (strcmp(words[step].name, name) == 0) {
            return step;
        }
    }
    return CHOICE_NOT_COMPARED;
}

const char *choice_step_reason(enum choice_step step)
{
    return words[step].reason;
}
