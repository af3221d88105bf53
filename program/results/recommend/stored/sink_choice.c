// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/sink_choice.h"

#include <math.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/query.h"
#include "results/database/statement.h"
#include "util/allocate.h"
#include "util/estimate.h"
#include "util/shown.h"

#define KIND "sink-choice" // in the table sweep_advice
#define PPM 1e6
#define RARE_SHARE 0.0005 // of the runs; it would be printed as 0.0%
// Of the duplicates without compaction. Each share rests on few runs, so a small gain is chance.
#define COMPACTION_SHARE_MAX 0.67

static const char *const status_names[SINK_STATUSES] = {"none", "duplicates-remain",
                                                        "fixes-withheld", "exchange-unstated"};

static const struct {
    const char *name, *label;
} row_names[SINK_ROWS] = {{"as-written", "As written"},
                          {"as-advised", "As advised"},
                          {"accepted", "With the risk accepted"},
                          {"compacted", "With enableCompact"}};

void sink_choice_release(struct sink_choice *choice)
{
    free(choice->reason);
    free(choice->next);
    *choice = (struct sink_choice){0};
}

// Nobody notices wrong output, whereas a failed job raises an alarm.
static double weigh_bad_runs(const struct sink_costs *costs)
{
    return costs->failed + 2 * costs->wrong;
}

static bool does_compaction_help(const struct sink_costs *rows)
{
    const double wrong = rows[rows[SINK_ACCEPTED].is_known ? SINK_ACCEPTED : SINK_AS_ADVISED].wrong;
    return wrong >= RARE_SHARE && rows[SINK_COMPACTED].wrong < COMPACTION_SHARE_MAX * wrong;
}

enum sink_row sink_choice_best(const struct sink_choice *choice)
{
    enum sink_row best = SINK_AS_ADVISED;
    const enum sink_row last = does_compaction_help(choice->rows) ? SINK_COMPACTED : SINK_ACCEPTED;
    for (enum sink_row row = SINK_ACCEPTED; row <= last; row++) {
        const struct sink_costs *own = &choice->rows[row];
        const struct sink_costs *other = &choice->rows[best];
        if (own->is_known && results_rank(weigh_bad_runs(own), own->lost_ns, weigh_bad_runs(other),
                                          other->lost_ns) < 0) {
            best = row;
        }
    }
    return best;
}

// --- text ----------------------------------------------------------------------------------------

void sink_choice_describe_action(const struct sink_choice *choice, struct results_text *text)
{
    if (choice->status == SINK_EXCHANGE_UNSTATED) {
        results_text_add(text, "State the exchange of the committer's input");
    } else if (sink_choice_best(choice) == SINK_COMPACTED) {
        results_text_add(text, "Call enableCompact against duplicate rows (SINK-TWICE)");
    } else {
        results_text_add(text, "Decide whether to accept duplicate rows (SINK-TWICE)");
    }
}

void sink_choice_add_cells(const struct sink_choice *choice, struct util_table *table)
{
    if (!choice->rows[SINK_AS_ADVISED].is_known) {
        return;
    }
    const struct util_unit unit = util_slot_time_unit(
        fmax(choice->rows[SINK_AS_WRITTEN].lost_ns, choice->rows[SINK_AS_ADVISED].lost_ns));
    const bool withholds = choice->status == SINK_FIXES_WITHHELD;
    util_table_add(table, "Mean of all failure types");
    util_table_add(table, "Failed");
    util_table_add(table, "Wrong output");
    util_table_format(table, "Lost %s", unit.name);
    for (enum sink_row row = 0; row < SINK_ROWS; row++) {
        const struct sink_costs *costs = &choice->rows[row];
        if (!costs->is_known) {
            continue;
        }
        util_table_add(table, row == SINK_COMPACTED && withholds ? "Accepted, with enableCompact"
                                                                 : row_names[row].label);
        util_table_format(table, "%.1f%%", 100 * costs->failed);
        // The runs cannot show that a window of seconds is safe.
        if (costs->wrong < RARE_SHARE) {
            util_table_add(table, "rare");
        } else {
            util_table_format(table, "%.1f%%", 100 * costs->wrong);
        }
        util_table_add(table, util_estimate(NULL, unit, costs->lost_ns, RESULTS_UNKNOWN).text);
    }
}

// --- JSON, which is also the stored form ---------------------------------------------------------

static void put_members(const struct sink_choice *choice, struct results_json *json)
{
    const bool has_rows = choice->rows[SINK_AS_ADVISED].is_known;
    results_json_put_string(json, "status", status_names[choice->status]);
    results_json_put_string(json, "reason", choice->reason);
    results_json_put_string(json, "next", choice->next);
    results_json_put_string(json, "best",
                            has_rows ? row_names[sink_choice_best(choice)].name : NULL);
    results_json_put_object(json, "rows");
    for (enum sink_row row = 0; row < SINK_ROWS; row++) {
        const struct sink_costs *costs = &choice->rows[row];
        if (costs->is_known) {
            results_json_put_object(json, row_names[row].name);
            results_json_put_rounded(json, "unfinished_ppm", PPM * costs->failed);
            results_json_put_rounded(json, "wrong_output_ppm", PPM * costs->wrong);
            results_json_put_rounded(json, "lost_work_ns", costs->lost_ns);
            results_json_end_object(json);
        }
    }
    results_json_end_object(json);
}

void sink_choice_json(const struct sink_choice *choice, struct results_json *json)
{
    results_json_key(json, "sink_choice");
    if (choice->status == SINK_NO_CHOICE) {
        results_json_null(json);
        return;
    }
    results_json_object(json);
    put_members(choice, json);
    results_json_end_object(json);
}

void sink_choice_store(struct survey *survey, const struct sink_choice *choice)
{
    struct results_text text = {0};
    struct results_json json;
    results_json_init(&json, &text);
    results_json_object(&json);
    put_members(choice, &json);
    results_json_end_object(&json);
    RESULTS_QUERY(&survey->database, "INSERT OR REPLACE INTO sweep_advice VALUES(?, '', ?, ?)",
                  survey->key, KIND, results_text_string(&text));
    results_text_release(&text);
}

// The database may come from anywhere, so its texts are made safe for a terminal.
static char *copy_text(sqlite3_stmt *columns, int index)
{
    struct results_text text = {0};
    results_shown(&text, results_column_text(columns, index));
    char *copy = util_strdup(results_text_string(&text));
    results_text_release(&text);
    return copy;
}

static void read_texts(sqlite3_stmt *columns, struct sink_choice *choice)
{
    for (enum sink_status status = 0; status < SINK_STATUSES; status++) {
        if (strcmp(results_column_text(columns, 0), status_names[status]) == 0) {
            choice->status = status;
        }
    }
    choice->reason = copy_text(columns, 1);
    choice->next = copy_text(columns, 2);
}

int sink_choice_read(const struct survey *survey, struct sink_choice *choice)
{
    struct results_statement s;
    *choice = (struct sink_choice){0};
    results_statement_init(&s, survey->database.connection,
                           "SELECT json_extract(content, '$.status'),"
                           " json_extract(content, '$.reason'), json_extract(content, '$.next'),"
                           " r.key, json_extract(r.value, '$.unfinished_ppm'),"
                           " json_extract(r.value, '$.wrong_output_ppm'),"
                           " json_extract(r.value, '$.lost_work_ns')"
                           " FROM (SELECT content FROM sweep_advice"
                           "       WHERE sweep_key = ? AND kind = ?)"
                           " LEFT JOIN json_each(content, '$.rows') AS r");
    RESULTS_BIND(&s, survey->key, KIND);
    for (bool is_first = true; results_statement_row(&s); is_first = false) {
        if (is_first) {
            read_texts(s.statement, choice);
        }
        for (enum sink_row row = 0; row < SINK_ROWS; row++) {
            if (strcmp(results_column_text(s.statement, 3), row_names[row].name) == 0) {
                choice->rows[row] =
                    (struct sink_costs){.is_known = true,
                                        .failed = sqlite3_column_double(s.statement, 4) / PPM,
                                        .wrong = sqlite3_column_double(s.statement, 5) / PPM,
                                        .lost_ns = sqlite3_column_double(s.statement, 6)};
            }
        }
    }
    return results_statement_release(&s);
}
