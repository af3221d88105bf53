// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/findings.h"

#include <stdlib.h>
#include <string.h>

#include "results/database/query.h"
#include "results/recommend/stored/advice.h"
#include "util/allocate.h"

#define ANY_CAUSE "any"

// The numbers of the causes can change between releases, so their names are stored.
static void name_causes(uint64_t causes, struct results_text *names)
{
    if (causes == UINT64_MAX) {
        results_text_add(names, " " ANY_CAUSE " ");
        return;
    }
    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        if ((causes >> cause & 1) != 0) {
            results_text_format(names, " %s ", model_root_cause_name(cause));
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

int sweep_findings_store(struct results_findings *findings, const struct survey *survey,
                         const char *label)
{
    struct results_text accepted = {0};

    name_causes(findings->accepted_causes, &accepted);
    RESULTS_QUERY(survey->queries,
                  "INSERT OR REPLACE INTO sweep_advice VALUES(?, ?, 'findings',"
                  " json_object('damage', ?, 'risks', ?, 'obstacle', ?, 'gap', ?,"
                  " 'accepted', ?, 'assumed_heap_bytes', ?))",
                  survey->key, label, results_text_string(&findings->damage),
                  results_text_string(&findings->risks), results_text_string(&findings->obstacle),
                  results_text_string(&findings->gap), results_text_string(&accepted),
                  findings->assumed_heap_bytes);
    results_text_release(&accepted);
    return survey->queries->code;
}

bool sweep_findings_read(struct results_findings *findings, const struct survey *survey,
                         const char *label)
{

    *findings = (struct results_findings){0};
    struct results_statement s = RESULTS_PREPARE(
        survey->queries,
        "SELECT json_extract(content, '$.damage'), json_extract(content, '$.risks'),"
        " json_extract(content, '$.obstacle'), json_extract(content, '$.gap'),"
        " json_extract(content, '$.accepted'), json_extract(content, '$.assumed_heap_bytes')"
        " FROM sweep_advice WHERE sweep_key = ? AND condition_label = ? AND kind = 'findings'"
        " AND json_valid(content)",
        survey->key, label);
    const bool is_found = results_statement_row(&s);

    if (is_found) {
        sweep_add_stored_lines(&findings->damage, results_column_text(s.statement, 0));
        sweep_add_stored_lines(&findings->risks, results_column_text(s.statement, 1));
        sweep_add_stored_lines(&findings->obstacle, results_column_text(s.statement, 2));
        sweep_add_stored_lines(&findings->gap, results_column_text(s.statement, 3));
        findings->accepted_causes = causes_named(results_column_text(s.statement, 4));
        findings->assumed_heap_bytes = (uint64_t)sqlite3_column_int64(s.statement, 5);
    }
    results_statement_release(&s);
    return is_found;
}
