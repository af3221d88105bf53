// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/stored/advice.h"

#include <stdlib.h>
#include <string.h>

#include "database/query.h"
#include "util/allocate.h"
#include "util/json.h"
#include "util/names.h"
#include "util/table.h"

#define ANSWER_SQL                                                                                 \
    "WITH answer AS (SELECT status, point, content FROM advice JOIN sweep_advice"                  \
    "  USING (sweep_key) WHERE sweep_key = ? AND kind = 'answer' AND runs = ?"                     \
    "  AND json_valid(content))"

// A stored block has the range of the lengths of its screen that show it. The longest one is the
// verbose screen, and the one before it the usual screen, however many its release had.
#define USUAL_LENGTH 5
#define VERBOSE_LENGTH 6

static void write_screen(const struct document *screen, struct util_json *json)
{
    util_json_put_array(json, "screen");
    for (uint32_t i = 0; i < screen->n_blocks; i++) {
        const struct document_block *block = &screen->blocks[i];

        util_json_object(json);
        util_json_put_string(json, "kind", document_kind_name(block->kind));
        util_json_put_u64(json, "from", block->level == DOCUMENT_VERBOSE ? VERBOSE_LENGTH : 0);
        util_json_put_u64(json, "to",
                          block->level == DOCUMENT_BRIEF ? USUAL_LENGTH : VERBOSE_LENGTH);
        util_json_put_string(json, "label", block->label);
        util_json_put_string(json, "text", block->text);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void sweep_advice_serialize(const struct sweep_advice *advice, struct util_text *content)
{
    struct util_json json;

    util_json_begin(&json, content);
    util_json_put_u64(&json, "leading", advice->n_leading);
    run_judgement_json(&advice->judgement, &json);
    write_screen(&advice->screen, &json);
    util_text_add(content, ",\"members\":");
    util_text_bytes(content, advice->json.data, advice->json.size);
    util_json_end(&json);
}

// A database can come from anywhere, so its text must not control a terminal.
static void add_plain(struct util_text *text, const char *stored, const char *permitted)
{
    for (const char *at = stored; *at != '\0'; at++) {
        const bool is_control = (unsigned char)*at < ' ' || *at == '\x7f';

        util_text_char(text, is_control && strchr(permitted, *at) == NULL ? '?' : *at);
    }
}

void sweep_add_stored_lines(struct util_text *lines, const char *stored)
{
    add_plain(lines, stored, "\n");
    if (lines->size > 0 && lines->data[lines->size - 1] != '\n') {
        util_text_char(lines, '\n');
    }
}

// The other blocks are the answer, the options, and the words around these.
static bool is_measurement(enum document_kind kind, const char *label)
{
    return kind == DOCUMENT_TABLE || kind == DOCUMENT_WARNING ||
           (kind == DOCUMENT_NOTE && strcmp(label, "Why") != 0 && strcmp(label, "Reason") != 0) ||
           (kind == DOCUMENT_TEXT && strcmp(label, "Why") == 0);
}

// A note can end by introducing a command, which is left out like the options.
static void drop_introduction(struct util_text *text)
{
    if (!util_ends_with(util_text_string(text), ":")) {
        return;
    }
    while (text->size > 0 && !util_starts_with(text->data + text->size - 1, ". ")) {
        text->size--;
    }
}

// Returns whether the row is a valid block.
static bool read_block(struct document *screen, sqlite3_stmt *row, bool has_options)
{
    const int64_t from = sqlite3_column_int64(row, 1);
    const int64_t to = sqlite3_column_int64(row, 2);
    const char *label = database_column_text(row, 3);
    const int64_t longest = sqlite3_column_int64(row, 5);
    const size_t size = strlen(label);
    enum document_kind kind = 0;
    struct util_text text = {0};
    struct util_text plain_label = {0};

    while (kind < DOCUMENT_KINDS &&
           strcmp(document_kind_name(kind), database_column_text(row, 0)) != 0) {
        kind++;
    }
    if (kind == DOCUMENT_KINDS || from < 0 || from > to || longest > VERBOSE_LENGTH ||
        (kind == DOCUMENT_TABLE &&
         (size == 0 || size > UTIL_TABLE_COLUMNS_MAX || strspn(label, "lr") != size))) {
        return false;
    }
    if (to + 1 < longest || (!has_options && !is_measurement(kind, label))) {
        return true;
    }
    add_plain(&plain_label, label, "");
    add_plain(&text, database_column_text(row, 4), "\n" DOCUMENT_CELL DOCUMENT_UNIT);
    if (!has_options && kind == DOCUMENT_NOTE) {
        drop_introduction(&text);
    }
    document_add(screen, kind,
                 to < longest      ? DOCUMENT_BRIEF
                 : from == longest ? DOCUMENT_VERBOSE
                                   : DOCUMENT_ALWAYS,
                 util_text_string(&plain_label), &text);
    util_text_release(&plain_label);
    return true;
}

static void read_screen(struct sweep_advice *advice, const struct grid *grid)
{
    struct database_statement s = DATABASE_PREPARE(
        grid->queries,
        ANSWER_SQL " SELECT json_extract(value, '$.kind'),"
                   " json_extract(value, '$.from'), json_extract(value, '$.to'),"
                   " json_extract(value, '$.label'), json_extract(value, '$.text'),"
                   " max(json_extract(value, '$.to')) OVER (),"
                   " key < json_extract(content, '$.leading')"
                   " FROM answer, json_each(content, '$.screen') ORDER BY key",
        grid->key, grid->n_runs);
    while (database_statement_row(&s)) {
        const bool is_valid = read_block(&advice->screen, s.statement, !grid->has_earlier_rule);

        database_check(grid->queries, is_valid ? SQLITE_OK : SQLITE_CORRUPT);
        if (sqlite3_column_int(s.statement, 6) != 0) {
            advice->n_leading = advice->screen.n_blocks;
        }
    }
    database_statement_release(&s);
}

#define ROW_SQL                                                                                    \
    "(SELECT content FROM sweep_advice WHERE sweep_key = ? AND condition_label = ? AND kind = ?"   \
    " AND json_valid(content))"

bool sweep_read_judgement(struct run_judgement *judgement, const struct grid *grid,
                          const char *label, const char *kind)
{
    static const char *const paths[] = {"$.reasons", "$.doubts", "$.risks"};
    static const enum run_entry_kind kinds[] = {RUN_ENTRY_STORED_REASON, RUN_ENTRY_STORED_DOUBT,
                                                RUN_ENTRY_RISK};

    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
        struct util_text lines = {0};
        struct database_statement s = DATABASE_PREPARE(
            grid->queries, "SELECT value FROM " ROW_SQL ", json_each(content, ?) ORDER BY key",
            grid->key, label, kind, paths[i]);

        while (database_statement_row(&s)) {
            sweep_add_stored_lines(&lines, database_column_text(s.statement, 0));
        }
        database_statement_release(&s);
        run_judgement_note_lines(judgement, kinds[i], "", &lines);
        util_text_release(&lines);
    }
    return DATABASE_QUERY(grid->queries,
                          "SELECT json_type(content, '$.verdict') IS NOT NULL FROM " ROW_SQL,
                          grid->key, label, kind) != 0;
}

#define MEMBERS_SQL "json_extract(content, '$.members')"
#define WITHHELD_SQL                                                                               \
    "json_replace(" MEMBERS_SQL ", '$.lines', json('[]'), '$.suppressions', json('[]'),"           \
    " '$.decide', NULL, '$.choices', json((SELECT json_group_array(json_replace(value,"            \
    " '$.command', NULL)) FROM json_each(content, '$.members.choices') WHERE type = 'object')))"

void sweep_advice_read(struct sweep_advice *advice, const struct grid *grid)
{
    read_screen(advice, grid);
    struct database_statement s =
        DATABASE_PREPARE(grid->queries,
                         ANSWER_SQL " SELECT status, point,"
                                    " iif(?, " WITHHELD_SQL ", " MEMBERS_SQL "),"
                                    " json_type(content, '$.members.decide') = 'object' FROM answer"
                                    " WHERE json_type(content, '$.members') = 'object'",
                         grid->key, grid->n_runs, grid->has_earlier_rule);
    if (advice->screen.n_blocks > 0 && database_statement_row(&s)) {
        for (enum ranking_status status = 0; status < RANKING_STATUSES; status++) {
            if (strcmp(ranking_status_name(status), database_column_text(s.statement, 0)) == 0) {
                advice->status = status;
            }
        }
        if (sqlite3_column_type(s.statement, 1) != SQLITE_NULL) {
            advice->point = util_strdup(database_column_text(s.statement, 1));
        }
        util_text_add(&advice->json, database_column_text(s.statement, 2));
        advice->asks_to_decide = sqlite3_column_int(s.statement, 3) != 0;
        advice->is_judged = sweep_read_judgement(&advice->judgement, grid, "", "answer");
    }
    database_statement_release(&s);
}

void sweep_advice_release(struct sweep_advice *advice)
{
    free(advice->point);
    document_release(&advice->screen);
    util_text_release(&advice->json);
    run_judgement_release(&advice->judgement);
    *advice = (struct sweep_advice){0};
}

const char *ranking_status_name(enum ranking_status status)
{
    static const char *const names[RANKING_STATUSES] = {"none", "keep", "change"};

    return names[status];
}
