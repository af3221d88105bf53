// SPDX-License-Identifier: GPL-3.0-or-later
//
// fuzz_database N FILE: damages a result database in N ways, drawn from a fixed seed, and lets
// everything that reads one read it. Half of the damages are bytes of the file, half are values
// that no constraint holds back, as another program may have written them. Whatever it says, a
// reader ends in time, without a crash, and leaves the file as it was.
#define _XOPEN_SOURCE 700
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/recommend/objective/recommend.h"
#include "commands/report/overview.h"
#include "database/hash.h"
#include "database/merge.h"

#define DAMAGES_MAX 6u
#define SECONDS_MAX 60u // of one input, on a busy machine with sanitizers
#define REQUIRE(condition)                                                                         \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            (void)fprintf(stderr, "%s:%d: %s\n", __FILE__, __LINE__, #condition);                  \
            abort();                                                                               \
        }                                                                                          \
    } while (0)

struct bytes {
    unsigned char *data;
    size_t size;
};

// xorshift64*; what is drawn must only differ.
static uint64_t draw(uint64_t *state, uint64_t below)
{
    *state ^= *state >> 12;
    *state ^= *state << 25;
    *state ^= *state >> 27;
    return (*state * UINT64_C(2685821657736338717) >> 11) % below;
}

static struct bytes read_file(const char *path)
{
    struct bytes bytes = {NULL, 0};
    FILE *file = fopen(path, "rb");
    long size;

    REQUIRE(file != NULL && fseek(file, 0, SEEK_END) == 0);
    size = ftell(file);
    REQUIRE(size > 0 && fseek(file, 0, SEEK_SET) == 0);
    bytes.size = (size_t)size;
    bytes.data = malloc(bytes.size);
    REQUIRE(bytes.data != NULL && fread(bytes.data, 1, bytes.size, file) == bytes.size);
    (void)fclose(file);
    return bytes;
}

static void write_file(const char *path, const struct bytes *bytes)
{
    FILE *file = fopen(path, "wb");

    REQUIRE(file != NULL && fwrite(bytes->data, 1, bytes->size, file) == bytes->size);
    REQUIRE(fclose(file) == 0);
}

// --- damages -------------------------------------------------------------------------------------

// Bits anywhere, more of them at the front, where the schema stands; now and then a cut.
static void damage_bytes(uint64_t *state, const struct bytes *whole, const char *path)
{
    struct bytes damaged = {malloc(whole->size), whole->size};

    REQUIRE(damaged.data != NULL);
    memcpy(damaged.data, whole->data, whole->size);
    for (uint64_t n = draw(state, DAMAGES_MAX) + 1; n > 0; n--) {
        size_t within = draw(state, 3) == 0 && whole->size > 8192 ? 8192 : whole->size;

        damaged.data[draw(state, within)] ^= (unsigned char)(1u << draw(state, 8));
    }
    damaged.size = draw(state, 8) == 0 ? draw(state, whole->size) + 1 : whole->size;
    write_file(path, &damaged);
    free(damaged.data);
}

static void execute(sqlite3 *connection, const char *sql)
{
    REQUIRE(sqlite3_exec(connection, sql, NULL, NULL, NULL) == SQLITE_OK);
}

// Takes types and constraints out of the schema, so that any value may stand anywhere.
static void loosen(const char *path)
{
    sqlite3 *connection = NULL;

    REQUIRE(sqlite3_open(path, &connection) == SQLITE_OK);
    execute(connection,
            "PRAGMA writable_schema = ON; UPDATE sqlite_master SET sql ="
            " replace(replace(replace(sql, ') STRICT, WITHOUT', ') WITHOUT'), ') STRICT', ')'),"
            " 'NOT NULL', '') WHERE type = 'table'; PRAGMA writable_schema = RESET");
    REQUIRE(sqlite3_close(connection) == SQLITE_OK);
}

static void damage_value(uint64_t *state, sqlite3 *connection)
{
    static const char *const values[] = {"NULL",
                                         "''",
                                         "0",
                                         "-1",
                                         "9223372036854775807",
                                         "-9223372036854775808",
                                         "1e308",
                                         "x'00ff'",
                                         "'<b>&\"''' || char(27) || '[31m' || char(10)",
                                         "printf('%.5000c', 'x')",
                                         "(SELECT max(id) + 1 FROM point)",
                                         "'a=b, c=d'"};
    sqlite3_stmt *column = NULL;
    char sql[512];

    REQUIRE(sqlite3_prepare_v2(connection,
                               "SELECT m.name, c.name FROM sqlite_master AS m JOIN"
                               " pragma_table_info(m.name) AS c WHERE m.type = 'table'"
                               " ORDER BY 1, c.cid LIMIT 1 OFFSET ?1 % (SELECT count(*) FROM"
                               " sqlite_master AS m JOIN pragma_table_info(m.name)"
                               " WHERE m.type = 'table')",
                               -1, &column, NULL) == SQLITE_OK);
    REQUIRE(sqlite3_bind_int64(column, 1, (sqlite3_int64)draw(state, 100000)) == SQLITE_OK);
    REQUIRE(sqlite3_step(column) == SQLITE_ROW);
    (void)snprintf(
        sql, sizeof(sql),
        draw(state, 6) == 0 ? "DELETE FROM \"%s\" WHERE abs(random()) %% 2 = 0 OR \"%s\" IS %s"
                            : "UPDATE OR IGNORE \"%s\" SET \"%s\" = %s",
        (const char *)sqlite3_column_text(column, 0), (const char *)sqlite3_column_text(column, 1),
        values[draw(state, sizeof(values) / sizeof(values[0]))]);
    (void)sqlite3_finalize(column);
    // Some values are refused still, such as a text for a row number.
    (void)sqlite3_exec(connection, sql, NULL, NULL, NULL);
}

static void damage_values(uint64_t *state, const struct bytes *whole, const char *path)
{
    sqlite3 *connection = NULL;

    write_file(path, whole);
    loosen(path);
    REQUIRE(sqlite3_open(path, &connection) == SQLITE_OK);
    execute(connection, "PRAGMA ignore_check_constraints = ON; PRAGMA foreign_keys = OFF");
    for (uint64_t n = draw(state, DAMAGES_MAX) + 1; n > 0; n--) {
        damage_value(state, connection);
    }
    REQUIRE(sqlite3_close(connection) == SQLITE_OK);
}

// --- readers -------------------------------------------------------------------------------------

static void read_hash(const char *path)
{
    struct database database;
    char hash[DATABASE_KEY_SIZE];

    if (database_open_reading(&database, path) == DATABASE_READING) {
        (void)database_content_hash(&database, hash);
    } else {
        REQUIRE(database.message.size > 0);
    }
    database_close(&database);
}

static void read_report(const char *path, const char *sweep)
{
    struct grid grid;
    struct util_text text;

    util_text_init(&text);
    if (grid_read(&grid, path, sweep) == GRID_OK) {
        struct overview overview;
        bool has_answer = overview_init(&overview, &grid, "recoup") == 0;

        if (has_answer) {
            overview_html(&overview, &text);
            overview_markdown(&overview, &text);
        }
        (void)overview_csv(&grid, &text);
        (void)overview_json(&grid, &text);
        for (int figure = 0; has_answer && figure < OVERVIEW_FIGURES; figure++) {
            struct overview_choice choice = {(enum overview_figure)figure, GRID_LOST_WORK,
                                             GRID_NONE};
            const char *why = "";

            (void)overview_svg(&overview, &choice, &text, &why);
        }
        overview_release(&overview);
    } else {
        REQUIRE(grid.database.message.size > 0);
    }
    grid_release(&grid);
    util_text_release(&text);
}

static void read_recommendation(const char *path)
{
    struct recommend_question question = {.sweep = "flush"};
    struct recommendation r;
    struct util_text text;

    util_text_init(&text);
    REQUIRE(recommend_parse_goal("lost-work", &question.goal, &text));
    if (recommend(&r, path, &question) == RECOMMEND_FOUND) {
        recommend_json(&r, &text);
    }
    recommendation_release(&r);
    util_text_release(&text);
}

static void read_merge(const char *path)
{
    struct database all;
    struct database_merge_counts counts;

    REQUIRE(database_open(&all, ":memory:", 0));
    if (database_merge(&all, path, &counts) == DATABASE_MERGE_DONE) {
        (void)database_merge_finish(&all);
    }
    database_close(&all);
}

static void read_all(const char *path)
{
    struct bytes before = read_file(path);
    struct bytes after;

    (void)alarm(SECONDS_MAX);
    read_hash(path);
    read_report(path, "flush");
    read_report(path, NULL);
    read_recommendation(path);
    read_merge(path);
    (void)alarm(0);
    after = read_file(path);
    REQUIRE(before.size == after.size && memcmp(before.data, after.data, before.size) == 0);
    free(before.data);
    free(after.data);
}

int main(int argc, char **argv)
{
    char path[64];
    struct bytes whole;
    long n;

    REQUIRE(argc == 3);
    n = strtol(argv[1], NULL, 10);
    whole = read_file(argv[2]);
    (void)snprintf(path, sizeof(path), "fuzz-%ld.db", (long)getpid());
    for (long i = 0; i < n; i++) {
        uint64_t state = (uint64_t)i * UINT64_C(0x9e3779b97f4a7c15) + 1;

        (void)(i % 2 == 0 ? damage_bytes : damage_values)(&state, &whole, path);
        read_all(path);
    }
    (void)unlink(path);
    (void)printf("%ld damaged databases read\n", n);
    free(whole.data);
    return 0;
}
