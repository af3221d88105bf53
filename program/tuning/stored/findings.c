// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/stored/findings.h"

#include <stdlib.h>
#include <string.h>

#include "database/query.h"
#include "hazards/catalogue.h"
#include "tuning/stored/advice.h"
#include "util/allocate.h"
#include "util/json.h"

#define ANY_CAUSE "any"

// The numbers of the causes can change between releases, so their names are stored.
static void name_causes(uint64_t causes, struct util_text *names)
{
    if (causes == UINT64_MAX) {
        util_text_add(names, " " ANY_CAUSE " ");
        return;
    }
    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        if ((causes >> cause & 1) != 0) {
            util_text_format(names, " %s ", model_root_cause_name(cause));
        }
    }
}

static uint64_t causes_named(const char *names)
{
    uint64_t causes = strstr(names, " " ANY_CAUSE " ") != NULL ? UINT64_MAX : 0;

    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        if (model_root_cause_is_rule(cause)) {
            char *name = util_format(" %s ", model_root_cause_name(cause));

            causes |= strstr(names, name) != NULL ? UINT64_C(1) << cause : 0;
            free(name);
        }
    }
    return causes;
}

static const char *name_of(const struct hazard *rule)
{
    return rule != NULL ? rule->name : "";
}

static void store_files(struct sweep_findings *all, const struct grid *grid, const char *label)
{
    struct run_findings *findings = &all->of_files;
    struct util_text accepted = {0};
    struct util_text allowed = {0};

    name_causes(findings->accepted_causes, &accepted);
    DATABASE_QUERY(grid->queries,
                   "INSERT OR REPLACE INTO sweep_advice VALUES(?, ?, 'findings',"
                   " json_object('damage', ?, 'risks', ?, 'obstacle', ?, 'gap', ?,"
                   " 'accepted', ?, 'assumed_heap_bytes', ?, 'assumed_splits', ?,"
                   " 'leftover_doubt', ?, 'row_doubts', ?))",
                   grid->key, label, util_text_string(&findings->damage),
                   util_text_string(&findings->risks), util_text_string(&findings->obstacle),
                   util_text_string(&findings->gap), util_text_string(&accepted),
                   findings->assumed_heap_bytes, util_text_string(&all->assumed_splits),
                   util_text_string(&findings->leftover_doubt),
                   util_text_string(&findings->row_doubts));
    name_causes(all->allowed_causes, &allowed);
    DATABASE_QUERY(grid->queries,
                   "UPDATE sweep_advice SET content = json_set(content, '$.assumed_storage', ?,"
                   " '$.allowed', ?, '$.damaging_rule', ?, '$.rejecting_rule', ?,"
                   " '$.blocking_rule', ?, '$.new_issue', ?, '$.limits_duplicates', ?)"
                   " WHERE sweep_key = ? AND condition_label = ? AND kind = 'findings'",
                   util_text_string(&all->assumed_storage), util_text_string(&allowed),
                   name_of(findings->damaging_rule), name_of(all->rejecting_rule),
                   name_of(findings->blocking_rule), name_of(all->new_issue),
                   (int64_t)all->limits_duplicates, grid->key, label);
    util_text_release(&accepted);
    util_text_release(&allowed);
}

int sweep_findings_store(struct sweep_findings *findings, const struct grid *grid,
                         const char *label)
{
    struct util_text content = {0};
    struct util_json json;

    store_files(findings, grid, label);
    if (findings->has_expect) {
        util_json_begin(&json, &content);
        run_judgement_json(&findings->expect, &json);
        util_json_end(&json);
        DATABASE_QUERY(grid->queries,
                       "INSERT OR REPLACE INTO sweep_advice VALUES(?, ?, 'expect', ?)", grid->key,
                       label, util_text_string(&content));
    }
    util_text_release(&content);
    return grid->queries->code;
}

static bool read_files(struct sweep_findings *all, const struct grid *grid, const char *label)
{
    struct run_findings *findings = &all->of_files;
    struct database_statement s = DATABASE_PREPARE(
        grid->queries,
        "SELECT json_extract(content, '$.damage'), json_extract(content, '$.risks'),"
        " json_extract(content, '$.obstacle'), json_extract(content, '$.gap'),"
        " json_extract(content, '$.accepted'), json_extract(content, '$.assumed_heap_bytes'),"
        " json_extract(content, '$.assumed_splits'), json_extract(content, '$.leftover_doubt'),"
        " json_extract(content, '$.row_doubts'), json_extract(content, '$.assumed_storage'),"
        " json_extract(content, '$.allowed'), json_extract(content, '$.damaging_rule'),"
        " json_extract(content, '$.rejecting_rule'), json_extract(content, '$.blocking_rule'),"
        " json_extract(content, '$.new_issue'), json_extract(content, '$.limits_duplicates')"
        " FROM sweep_advice WHERE sweep_key = ? AND condition_label = ? AND kind = 'findings'"
        " AND json_valid(content)",
        grid->key, label);
    const bool is_found = database_statement_row(&s);

    if (is_found) {
        sweep_add_stored_lines(&findings->damage, database_column_text(s.statement, 0));
        sweep_add_stored_lines(&findings->risks, database_column_text(s.statement, 1));
        sweep_add_stored_lines(&findings->obstacle, database_column_text(s.statement, 2));
        sweep_add_stored_lines(&findings->gap, database_column_text(s.statement, 3));
        findings->accepted_causes = causes_named(database_column_text(s.statement, 4));
        findings->assumed_heap_bytes = (uint64_t)sqlite3_column_int64(s.statement, 5);
        sweep_add_stored_lines(&all->assumed_splits, database_column_text(s.statement, 6));
        sweep_add_stored_lines(&findings->leftover_doubt, database_column_text(s.statement, 7));
        sweep_add_stored_lines(&findings->row_doubts, database_column_text(s.statement, 8));
        sweep_add_stored_lines(&all->assumed_storage, database_column_text(s.statement, 9));
        all->allowed_causes = causes_named(database_column_text(s.statement, 10));
        findings->damaging_rule = hazard_find(database_column_text(s.statement, 11));
        all->rejecting_rule = hazard_find(database_column_text(s.statement, 12));
        findings->blocking_rule = hazard_find(database_column_text(s.statement, 13));
        all->new_issue = hazard_find(database_column_text(s.statement, 14));
        all->limits_duplicates = sqlite3_column_int(s.statement, 15) != 0;
    }
    database_statement_release(&s);
    return is_found;
}

bool sweep_findings_read(struct sweep_findings *findings, const struct grid *grid,
                         const char *label)
{
    *findings = (struct sweep_findings){0};
    findings->has_expect = sweep_read_judgement(&findings->expect, grid, label, "expect");
    return read_files(findings, grid, label);
}

void sweep_findings_release(struct sweep_findings *findings)
{
    run_findings_release(&findings->of_files);
    util_text_release(&findings->assumed_splits);
    util_text_release(&findings->assumed_storage);
    run_judgement_release(&findings->expect);
}
