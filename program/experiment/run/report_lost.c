// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page's part on lost work: the largest (cause, stage) pairs.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "experiment/run/backlog.h"
#include "experiment/run/cost.h"
#include "experiment/run/loss_causes.h"
#include "experiment/run/report_parts.h"
#include "util/units.h"

#define LOST_TIME_COLUMNS 12u

struct lost_row {
    uint32_t stage;
    enum model_cause cause;
    int64_t ns;
    uint64_t attempts;
};

struct lost_rows {
    // Largest first; equal ones in order of stage and cause.
    struct lost_row rows[REPORT_LOST_ROWS_MAX];
    uint32_t n_rows;
    uint32_t rows_max;
    uint64_t n_all;  // pairs that occurred
    int64_t rest_ns; // of the pairs without a row
};

static void rows_insert(struct lost_rows *rows, const struct lost_row *row)
{
    uint32_t place = rows->n_rows;

    while (place > 0 && rows->rows[place - 1].ns < row->ns) {
        place--;
    }
    if (place == rows->rows_max) {
        rows->rest_ns += row->ns;
        return;
    }
    if (rows->n_rows == rows->rows_max) {
        rows->rest_ns += rows->rows[rows->rows_max - 1].ns;
        rows->n_rows--;
    }
    memmove(&rows->rows[place + 1], &rows->rows[place],
            (rows->n_rows - place) * sizeof(rows->rows[0]));
    rows->rows[place] = *row;
    rows->n_rows++;
}

static void rows_collect(struct lost_rows *rows, const struct model_result *r, uint32_t rows_max)
{
    memset(rows, 0, sizeof(*rows));
    rows->rows_max = rows_max < REPORT_LOST_ROWS_MAX ? rows_max : REPORT_LOST_ROWS_MAX;
    for (uint32_t stage = 0; stage < r->n_stages; stage++) {
        for (uint32_t cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
            const struct model_lost *lost = &r->lost[(size_t)stage * MODEL_CAUSE_COUNT + cause];
            struct lost_row row = {stage, (enum model_cause)cause, lost->ns, lost->attempts};

            if (lost->attempts > 0 || lost->ns > 0) {
                rows->n_all++;
                rows_insert(rows, &row);
            }
        }
    }
}

// Prints `words` after an amount, which has the unit of the total.
static void print_amount(struct util_page *page, int64_t ns, int64_t total_ns,
                         struct util_text *words)
{
    char amount[UTIL_PAGE_WIDTH_MIN];
    char label[2 * UTIL_PAGE_WIDTH_MIN];
    // A narrow terminal has no room to indent the rows.
    uint32_t columns = LOST_TIME_COLUMNS + (page->style.width >= 72 ? REPORT_INDENT : 2);

    (void)snprintf(label, sizeof(label), "%*s", (int)columns,
                   run_slot_time_like(amount, ns, total_ns));
    util_page_wrap(page, label, columns + 2, UTIL_PLAIN, util_text_string(words));
    util_text_clear(words);
}

static void describe_row(const struct run_view *run, const struct lost_row *row,
                         const struct hazard *rule, struct util_text *words)
{
    char count[UTIL_UNITS_SIZE];
    // With several failovers, one subtask can be lost more than once.
    const char *noun = run->result->n_failovers > 1 ? "attempt" : "subtask";

    util_text_format(words, "%s %s %s%s %s", util_count(count, row->attempts),
                     run->scenario->config.stages[row->stage].name, noun,
                     row->attempts == 1 ? " was" : "s were", run_loss_phrase(row->cause));
    if (run->is_verbose) {
        util_text_format(words, " (%s)", model_cause_name(row->cause));
    }
    if (rule != NULL) {
        util_text_format(words, " (%s)", rule->name);
    }
}

void run_report_lost_work(struct util_page *page, const struct run_view *run,
                          const struct report_limits *limits, struct util_text *words)
{
    const struct model_result *r = run->result;
    const struct hazard_context context = hazard_context_of_scenario(run->scenario);
    struct hazard_report lint = {0};
    struct lost_rows rows;
    char time[UTIL_UNITS_SIZE];
    char share[UTIL_UNITS_SIZE];

    rows_collect(&rows, r, limits->lost_rows);
    if (rows.n_all == 0) {
        util_text_add(words, "none");
    } else {
        util_text_format(words, "%s (%s of all slot time)", util_slot_time(time, r->lost_ns),
                         util_percent(share, (uint64_t)r->lost_ns, (uint64_t)r->busy_ns));
    }
    run_report_paragraph(page, "Lost work", UTIL_PLAIN, words);
    if (rows.n_rows > 0 && run->scenario->flink != NULL) {
        hazard_lint(&context, &lint);
    }
    for (uint32_t i = 0; i < rows.n_rows; i++) {
        const struct lost_row *row = &rows.rows[i];

        describe_row(run, row, run_loss_rule(&context, &lint, r, row->cause), words);
        print_amount(page, row->ns, r->lost_ns, words);
    }
    hazard_report_release(&lint);
    if (rows.n_all > rows.n_rows) {
        util_text_format(words, "%" PRIu64 " more (see %s)", rows.n_all - rows.n_rows,
                         run->is_verbose ? "--format json" : "--verbose");
        print_amount(page, rows.rest_ns, r->lost_ns, words);
    }
    const struct run_backlog backlog = run_backlog_of(r);
    run_backlog_describe(&backlog, "", words);
    if (words->size > 0) {
        run_report_paragraph(page, "Backlog", UTIL_YELLOW, words);
    }
}
