// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/archive.h"

#include <string.h>

#include "results/database/query.h"
#include "util/allocate.h"

#define MEMBER_SQL "SELECT json_extract(?, '$.' || ?)"

void *archive_allocate(struct archive *archive, size_t count, size_t size)
{
    void *memory = sim_arena_alloc_zero(archive->arena, count, size, _Alignof(max_align_t));
    if (memory == NULL) {
        util_fatal(sqlite3_errstr(SQLITE_NOMEM));
    }
    return memory;
}

static struct results_statement select_member(const struct archive *archive, const char *sql,
                                              const char *name)
{
    struct results_statement s;
    results_statement_init(&s, archive->connection, sql);
    RESULTS_BIND(&s, archive->code == SQLITE_OK ? archive->object : NULL, name);
    return s;
}

static void finish(struct archive *archive, struct results_statement *s)
{
    const int code = results_statement_release(s);
    archive->code = archive->code == SQLITE_OK ? code : archive->code;
}

static uint64_t read_number(struct archive *archive, const char *sql, const char *name,
                            uint64_t max)
{
    struct results_statement s = select_member(archive, sql, name);
    uint64_t value = results_statement_row(&s) ? (uint64_t)sqlite3_column_int64(s.statement, 0) : 0;
    if (value > max) {
        s.code = SQLITE_CORRUPT;
        value = 0;
    }
    finish(archive, &s);
    return value;
}

uint64_t archive_number(struct archive *archive, const char *name, uint64_t value, uint64_t max)
{
    if (archive->json == NULL) {
        return read_number(archive, MEMBER_SQL, name, max);
    }
    if (value != 0) {
        results_json_put_u64(archive->json, name, value);
    }
    return value;
}

uint32_t archive_u32(struct archive *archive, const char *name, uint32_t value, uint32_t max)
{
    return (uint32_t)archive_number(archive, name, value, max);
}

bool archive_bool(struct archive *archive, const char *name, bool value)
{
    return archive_number(archive, name, value, 1) != 0;
}

const char *archive_optional(struct archive *archive, const char *name, const char *value)
{
    if (archive->json != NULL) {
        if (value != NULL) {
            results_json_put_string(archive->json, name, value);
        }
        return value;
    }
    struct results_statement s = select_member(archive, MEMBER_SQL, name);
    char *copy = NULL;
    if (results_statement_row(&s) && sqlite3_column_type(s.statement, 0) != SQLITE_NULL) {
        const char *text = results_column_text(s.statement, 0);
        const size_t size = strlen(text) + 1;
        copy = memcpy(archive_allocate(archive, size, 1), text, size);
    }
    finish(archive, &s);
    return copy;
}

const char *archive_text(struct archive *archive, const char *name, const char *value)
{
    const char *text = archive_optional(archive, name, value);
    return text != NULL ? text : "";
}

// `object` is only used while reading.
static void visit_item(struct archive *archive, const char *object, void *item,
                       archive_visitor *visit)
{
    const char *outer = archive->object;
    if (archive->json != NULL) {
        results_json_object(archive->json);
    }
    archive->object = object;
    visit(archive, item);
    archive->object = outer;
    if (archive->json != NULL) {
        results_json_end_object(archive->json);
    }
}

void archive_object(struct archive *archive, const char *name, void *item, archive_visitor *visit)
{
    if (archive->json != NULL) {
        results_json_key(archive->json, name);
        visit_item(archive, NULL, item, visit);
    } else {
        visit_item(archive, archive_optional(archive, name, NULL), item, visit);
    }
}

static void *read_array(struct archive *archive, const char *name, uint32_t *count, size_t size,
                        archive_visitor *visit)
{
    const uint64_t length =
        read_number(archive, "SELECT json_array_length(?, '$.' || ?)", name, UINT32_MAX);
    char *items = archive_allocate(archive, length, size);
    struct results_statement s =
        select_member(archive, "SELECT value FROM json_each(?, '$.' || ?)", name);
    for (*count = 0; *count < length && results_statement_row(&s); ++*count) {
        visit_item(archive, results_column_text(s.statement, 0), items + *count * size, visit);
    }
    finish(archive, &s);
    return items;
}

void *archive_array(struct archive *archive, const char *name, const void *items, uint32_t *count,
                    size_t size, archive_visitor *visit)
{
    if (archive->json == NULL) {
        return read_array(archive, name, count, size, visit);
    }
    char *copy = archive_allocate(archive, *count, size);
    results_json_put_array(archive->json, name);
    for (size_t offset = 0; offset < *count * size; offset += size) {
        memcpy(copy + offset, (const char *)items + offset, size);
        visit_item(archive, NULL, copy + offset, visit);
    }
    results_json_end_array(archive->json);
    return copy;
}

static const char *next_of(const char *item, size_t next_offset)
{
    const char *next = NULL;
    memcpy((void *)&next, item + next_offset, sizeof(next));
    return next;
}

void *archive_list(struct archive *archive, const char *name, const void *first, size_t size,
                   size_t next_offset, archive_visitor *visit)
{
    uint32_t count = 0;
    for (const char *item = first; item != NULL; item = next_of(item, next_offset)) {
        count++;
    }
    char *items = archive_allocate(archive, count, size);
    char *end = items;
    for (const char *item = first; item != NULL; item = next_of(item, next_offset)) {
        memcpy(end, item, size);
        end += size;
    }
    items = archive_array(archive, name, items, &count, size, visit);
    for (size_t i = 0; i < count; i++) {
        const char *next = i + 1 < count ? items + (i + 1) * size : NULL;
        memcpy(items + i * size + next_offset, (const void *)&next, sizeof(next));
    }
    return count > 0 ? items : NULL;
}
