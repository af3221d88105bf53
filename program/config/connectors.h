// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Recoup knows about each connector. Scenarios, `import`, the known issues and the manual all
// take it from this table.
#ifndef RECOUP_CONFIG_CONNECTORS_H
#define RECOUP_CONFIG_CONNECTORS_H

#include <stdbool.h>
#include <stdint.h>

#include "config/releases.h"

#define SCENARIO_FILESYSTEM "filesystem"
#define SCENARIO_INPUT_FORMAT "input-format"
#define SCENARIO_OTHER_CONNECTOR "other"

// What a recovery does to a source that had not finished.
enum scenario_source_kind {
    SCENARIO_SOURCE_UNKNOWN,     // simulated as one that restarts
    SCENARIO_SOURCE_NONE,        // the connector has no source
    SCENARIO_SOURCE_FAILS_JOB,   // it takes snapshots, but its restored enumerator fails globally
    SCENARIO_SOURCE_UNPRUNED,    // it restarts without its dynamic filter
    SCENARIO_SOURCE_SNAPSHOTS,   // its enumerator implements SupportsBatchSnapshot
    SCENARIO_SOURCE_RESTARTS,    // all its subtasks run again
    SCENARIO_SOURCE_INPUT_FORMAT // its finished subtasks are kept, and their splits are read again
};

// What happens if a writer runs again after a commit.
enum scenario_commit_kind {
    SCENARIO_COMMIT_NONE, // the connector has no sink
    SCENARIO_COMMIT_UNKNOWN,
    SCENARIO_COMMIT_SAFE,
    SCENARIO_COMMIT_BY_JOB_ID,     // safe, because a second commit of the same job ID is dropped
    SCENARIO_COMMIT_BY_SUBMISSION, // the same until main() builds the job again
    SCENARIO_COMMIT_REPLACES,      // safe, because its transactions write the same keys again
    // The following kinds duplicate rows.
    SCENARIO_COMMIT_COLLECTS,  // its coordinator commits whenever all writers have finished
    SCENARIO_COMMIT_APPENDS,   // each attempt of its committer adds the files
    SCENARIO_COMMIT_DIRECT,    // it has no transactions, so each attempt of a writer adds its rows
    SCENARIO_COMMIT_DUPLICATES // as the stage key `commits` simulates it
};

// What a recovery does to the rows of writers that had finished.
enum scenario_writer_kind {
    SCENARIO_WRITER_UNKNOWN,
    SCENARIO_WRITER_KEPT,
    SCENARIO_WRITER_FORWARDS,  // to a committer, so the edge between them decides
    SCENARIO_WRITER_PUBLISHED, // a second publication deletes them if it overwrites
    SCENARIO_WRITER_EXPIRED,   // a second commit lets a later snapshot expiry delete them
    SCENARIO_WRITER_DELETED    // every JobManager empties the folder
};

// Any text may be NULL, except `name` and `source_evidence`. Lists have the form "a|b".
struct scenario_connector {
    const char *name;
    const char *sql;       // a table's 'connector' or a catalog's 'type'; * stands for a version
    const char *jar;       // a part of the name of its jar
    const char *committer; // a part of the name of its committer's vertex, or of the one before it
    const char *other_signs; // by which `import` recognizes it, for the manual
    bool has_catalog;        // its tables are usually in a catalog of their own

    enum scenario_source_kind source;
    const char *source_evidence;
    bool is_source_run;
    const char *source_option;         // false selects an InputFormat, and true the Source API
    const char *input_format_versions; // of the jar, if only these have an InputFormat

    enum scenario_commit_kind commit;
    const char *commit_evidence;
    bool is_commit_run;
    bool has_idle_committer;   // the plan has a committer, although there is nothing to commit
    bool has_coordinator;      // its writers have one, which takes no batch snapshots
    bool keeps_stale_files;    // its commit also has the files of finished writers that ran again
    const char *upsert;        // the connector that a table with a repeatable primary key has
    const char *refines;       // the other connectors for which a record or a user can take it
    const char *commit_option; // SQL commits in that way only if this option is true
    int64_t transaction_timeout_ns; // after which uncommitted rows expire by default; 0: never
    const struct flink_defect *loses_commit; // on which releases it commits nothing; may be NULL
    const char *loses_commit_rule;           // the name of that known issue

    enum scenario_writer_kind writer;
    bool is_writer_run;
    bool allows_copies; // its writers support concurrent attempts

    uint32_t split_bytes; // in a snapshot; 0: not known
    const char *split_source;
    bool has_file_splits;
};

// The number of connectors, and each of them.
uint32_t scenario_connectors_count(void);
const struct scenario_connector *scenario_connectors_at(uint32_t index);
// The connector with this name, or NULL.
const struct scenario_connector *scenario_connectors_find(const char *name);
// The connector that SQL selects with this identifier, in any case; or NULL.
const struct scenario_connector *scenario_connectors_find_sql(const char *identifier);
// The connector whose `committer` is part of a text, or NULL.
const struct scenario_connector *scenario_connectors_find_committer(const char *text);
// Whether the rows of a sink become visible all at once, in a commit that its job cannot repeat.
bool scenario_connector_commits_once(const struct scenario_connector *connector);
// Whether a subtask of a committer makes the rows of its own writers visible.
bool scenario_connector_has_committer(const struct scenario_connector *connector);
// Whether a rerun of its writers or its committer can add rows that are already there.
bool scenario_connector_can_duplicate(const struct scenario_connector *connector);
// The kind of a connector's source if its `source_option` has this value, which may be NULL.
enum scenario_source_kind scenario_connector_source(const struct scenario_connector *connector,
                                                    const char *option_value);

#endif
