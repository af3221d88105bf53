// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/advice.h"

#include <stdlib.h>
#include <string.h>

#include "results/database/query.h"
#include "util/allocate.h"
#include "util/json.h"
#include "util/table.h"

#define ANSWER_SQL                                                                                 \
    "WITH answer AS (SELECT content FROM sweep_advice WHERE sweep_key = ? AND kind = 'answer'"     \
    "  AND iif(json_valid(content), json_extract(content, '$.runs'), NULL) = ?)"

static void write_screen(const struct document *screen, struct results_json *json)
{
    results_json_put_array(json, "screen");
    for (uint32_t i = 0; i < screen->n_blocks; i++) {
        const struct document_block *block = &screen->blocks[i];

        results_json_object(json);
        results_json_put_string(json, "kind", document_kind_name(block->kind));
        results_json_put_u64(json, "from", block->from);
        results_json_put_u64(json, "to", block->to);
        results_json_put_string(json, "label", block->label);
        results_json_put_string(json, "text", block->text);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

int sweep_advice_store(const struct sweep_advice *advice, const struct survey *survey)
{
    struct results_text content = {0};
    struct results_json json;

    if (advice == NULL) {
        RESULTS_QUERY(survey->queries,
                      "DELETE FROM sweep_advice WHERE sweep_key = ? AND kind = 'answer'",
                      survey->key);
        return survey->queries->code;
    }
    struct results_text members = {0};
    struct results_text cells = {0};

    results_text_bytes(&cells, advice->cells.data, advice->cells.size);
    results_text_bytes(&members, advice->json.data, advice->json.size);
    results_json_begin(&json, &content);
    results_json_put_u64(&json, "runs", survey->n_runs);
    results_json_put_string(&json, "status", tradeoff_status_name(advice->status));
    results_json_put_string(&json, "point", advice->point);
    results_json_put_string(&json, "similar_point", advice->similar_point);
    results_json_put_string(&json, "failure", advice->failure);
    results_json_put_u64(&json, "leading", advice->n_leading);
    results_judgement_json(&advice->judgement, &json);
    write_screen(&advice->screen, &json);
    results_json_end(&json);
    RESULTS_QUERY(survey->queries,
                  "INSERT OR REPLACE INTO sweep_advice VALUES(?, '', 'answer',"
                  " json_set(?, '$.members', json(?), '$.cells', json(?)))",
                  survey->key, results_text_string(&content), results_text_string(&members),
                  results_text_string(&cells));
    results_text_release(&cells);
    results_text_release(&members);
    results_text_release(&content);
    return survey->queries->code;
}

// A database can come from anywhere, so its text must not control a terminal.
static void add_plain(struct results_text *text, const char *stored, const char *permitted)
{
    for (const char *at = stored; *at != '\0'; at++) {
        const bool is_control = (unsigned char)*at < ' ' || *at == '\x7f';

        results_text_char(text, is_control && strchr(permitted, *at) == NULL ? '?' : *at);
    }
}

void sweep_add_stored_lines(struct results_text *lines, const char *stored)
{
    add_plain(lines, stored, "\n");
    if (lines->size > 0 && lines->data[lines->size - 1] != '\n') {
        results_text_char(lines, '\n');
    }
}

// Returns whether the row is a valid block.
static bool read_block(struct document *screen, sqlite3_stmt *row)
{
    const int64_t from = sqlite3_column_int64(row, 1);
    const int64_t to = sqlite3_column_int64(row, 2);
    const char *label = results_column_text(row, 3);
    const size_t size = strlen(label);
    const uint32_t index = screen->n_blocks;
    enum document_kind kind = 0;
    struct results_text text = {0};
    struct results_text plain_label = {0};

    while (kind < DOCUMENT_KINDS &&
           strcmp(document_kind_name(kind), results_column_text(row, 0)) != 0) {
        kind++;
    }
    if (kind == DOCUMENT_KINDS || from < 0 || from > to || to > DOCUMENT_VERBOSE ||
        (kind == DOCUMENT_TABLE &&
         (size == 0 || size > UTIL_TABLE_COLUMNS_MAX || strspn(label, "lr") != size))) {
        return false;
    }
    add_plain(&plain_label, label, "");
    add_plain(&text, results_column_text(row, 4), "\n" DOCUMENT_CELL DOCUMENT_UNIT);
    document_add(screen, kind, (enum document_length)from, results_text_string(&plain_label),
                 &text);
    document_limit(screen, index, (enum document_length)to);
    results_text_release(&plain_label);
    return true;
}

static void read_screen(struct document *screen, const struct survey *survey)
{

    struct results_statement s =
        RESULTS_PREPARE(survey->queries,
                        ANSWER_SQL " SELECT json_extract(value, '$.kind'),"
                                   " json_extract(value, '$.from'), json_extract(value, '$.to'),"
                                   " json_extract(value, '$.label'), json_extract(value, '$.text')"
                                   " FROM answer, json_each(content, '$.screen') ORDER BY key",
                        survey->key, survey->n_runs);
    while (results_statement_row(&s)) {
        results_database_check(survey->queries,
                               read_block(screen, s.statement) ? SQLITE_OK : SQLITE_CORRUPT);
    }
    results_statement_release(&s);
}

static void read_lines(struct results_text *lines, const struct survey *survey, const char *path)
{

    struct results_statement s =
        RESULTS_PREPARE(survey->queries,
                        ANSWER_SQL " SELECT value FROM answer, json_each(content, ?)"
                                   " ORDER BY key",
                        survey->key, survey->n_runs, path);
    while (results_statement_row(&s)) {
        sweep_add_stored_lines(lines, results_column_text(s.statement, 0));
    }
    results_statement_release(&s);
}

void sweep_advice_read(struct sweep_advice *advice, const struct survey *survey)
{
    read_screen(&advice->screen, survey);
    read_lines(&advice->judgement.reasons, survey, "$.reasons");
    read_lines(&advice->judgement.doubts, survey, "$.doubts");
    read_lines(&advice->judgement.warnings, survey, "$.risks");
    struct results_statement s =
        RESULTS_PREPARE(survey->queries,
                        ANSWER_SQL " SELECT json_extract(content, '$.status'),"
                                   " json_extract(content, '$.point'),"
                                   " json_extract(content, '$.leading'),"
                                   " json_extract(content, '$.members') FROM answer"
                                   " WHERE json_type(content, '$.members') = 'object'",
                        survey->key, survey->n_runs);
    if (advice->screen.n_blocks > 0 && results_statement_row(&s)) {
        const uint64_t n_leading = (uint64_t)sqlite3_column_int64(s.statement, 2);

        for (enum tradeoff_status status = 0; status < TRADEOFF_STATUSES; status++) {
            if (strcmp(tradeoff_status_name(status), results_column_text(s.statement, 0)) == 0) {
                advice->status = status;
            }
        }
        if (sqlite3_column_type(s.statement, 1) != SQLITE_NULL) {
            advice->point = util_strdup(results_column_text(s.statement, 1));
        }
        advice->n_leading =
            n_leading < advice->screen.n_blocks ? (uint32_t)n_leading : advice->screen.n_blocks;
        results_text_add(&advice->json, results_column_text(s.statement, 3));
    }
    results_statement_release(&s);
}

void sweep_advice_release(struct sweep_advice *advice)
{
    free(advice->point);
    document_release(&advice->screen);
    results_text_release(&advice->json);
    results_text_release(&advice->cells);
    results_judgement_release(&advice->judgement);
    *advice = (struct sweep_advice){0};
}

const char *tradeoff_status_name(enum tradeoff_status status)
{
    static const char *const names[TRADEOFF_STATUSES] = {"none", "keep", "change"};

    return names[status];
}
