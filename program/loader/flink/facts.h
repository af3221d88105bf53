// SPDX-License-Identifier: GPL-3.0-or-later
//
// The facts that both a scenario's key and the user's other files can state, and the one merge that
// decides between the two. A scenario may fill a gap in those files, but never hides them.
#ifndef RECOUP_LOADER_FLINK_FACTS_H
#define RECOUP_LOADER_FLINK_FACTS_H

#include "loader/loader.h"

enum scenario_fact {
    SCENARIO_FACT_SINK,
    SCENARIO_FACT_COMMITS,
    SCENARIO_FACT_WRITE_MODE,
    SCENARIO_FACT_OVERWRITE,
    SCENARIO_FACT_TRANSACTION_TIMEOUT,
    SCENARIO_FACT_SOURCE,
    SCENARIO_FACT_SOURCE_EVENTS,
    SCENARIO_FACT_RELEASE,
    SCENARIO_FACT_PRESET,
    SCENARIO_FACT_HA,
    SCENARIO_FACT_STORAGE,
    SCENARIO_FACT_RESUBMISSION,
    SCENARIO_FACT_PID_1,
    SCENARIO_FACT_GRACE,
    SCENARIO_FACT_RESTART,
    SCENARIO_FACT_REPLACE,
    SCENARIO_FACT_WORKER_RESTART,
    SCENARIO_FACT_HEARTBEAT_TIMEOUT,
    SCENARIO_FACT_ASK_TIMEOUT,
    SCENARIO_FACT_SLOTS,
    SCENARIO_FACT_WORKERS,
    SCENARIO_FACT_STANDBY,
    SCENARIO_FACT_PROFILE,
    SCENARIO_FACTS
};

// What follows if the two sources of a fact disagree.
enum scenario_conflict {
    SCENARIO_CONFLICT_NEVER_ALLOWED, // an error, even with an override
    SCENARIO_CONFLICT_REJECTED,      // an error, unless one of the two is an override
    SCENARIO_CONFLICT_KEY_COUNTS,    // users try other values than their cluster has
    SCENARIO_CONFLICT_FILE_COUNTS,   // unless an override sets the key
};

struct scenario_fact_row {
    const char *key;
    const char *sources; // that show it besides the key, in the manual's words
    enum scenario_conflict conflict;
    bool is_recorded; // `import` takes it from a past run, so today's files replace it
};

// Returns the row of a fact.
const struct scenario_fact_row *scenario_fact_row(enum scenario_fact fact);

// A later one overrides an earlier one.
enum scenario_rank {
    SCENARIO_RANK_WRITTEN,   // in the scenario, or in the files that it names
    SCENARIO_RANK_REPLACING, // in the files of --config
    SCENARIO_RANK_SET,       // by --set, a sweep's axis or a fix
};

// What the files show of a fact. Zeroed, they leave it open.
struct scenario_evidence {
    const char *value;  // as the key would state it
    const char *clause; // for a message: "the script writes to jdbc"
    struct config_place place;
    enum scenario_rank rank;
    bool agrees;     // with the stated value
    bool is_guess;   // so the scenario may know better
    bool yields;     // the stated value counts, whatever the fact's row says
    const char *key; // of the stated value, if that is not the fact's own
};

// Returns the rank of everything that the configuration files show.
enum scenario_rank scenario_rank_of_files(const struct scenario_loader *loader);
// Returns the evidence of a Flink option, without `value` and `agrees`.
struct scenario_evidence scenario_option_evidence(struct scenario_loader *loader,
                                                  const struct scenario_node *option,
                                                  const char *shown_text);

// Returns whether the files' value counts. `stated` is NULL if the scenario lacks the key. A
// contradiction is reported with both positions, as an error or a warning.
bool scenario_merge_fact(struct scenario_loader *loader, enum scenario_fact fact,
                         const struct scenario_node *stated, const struct scenario_evidence *shown);

// Whether `import` has written the file of a node.
bool scenario_node_is_recorded(const struct scenario_node *node);

#endif
