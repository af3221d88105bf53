// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/flink/facts.h"

#include <string.h>

#include "util/names.h"

#define SCRIPT_TABLE "The table that the SQL script writes"
#define RESTART_POLICY "The restart policy of the JobManager's pod or container"

static const struct scenario_fact_row rows[SCENARIO_FACTS] = {
    [SCENARIO_FACT_SINK] = {"sink", SCRIPT_TABLE, .conflict = SCENARIO_CONFLICT_NEVER_ALLOWED},
    [SCENARIO_FACT_COMMITS] = {"commits", SCRIPT_TABLE,
                               .conflict = SCENARIO_CONFLICT_NEVER_ALLOWED},
    [SCENARIO_FACT_WRITE_MODE] = {"write-mode", "The script's statement and primary key",
                                  .conflict = SCENARIO_CONFLICT_NEVER_ALLOWED},
    [SCENARIO_FACT_OVERWRITE] = {"job.overwrite", "The script's statement",
                                 .conflict = SCENARIO_CONFLICT_NEVER_ALLOWED},
    [SCENARIO_FACT_TRANSACTION_TIMEOUT] = {"transaction-timeout",
                                           "The table's `properties.transaction.timeout.ms`",
                                           .conflict = SCENARIO_CONFLICT_NEVER_ALLOWED},
    [SCENARIO_FACT_SOURCE] = {"source", "The tables that the SQL script reads",
                              .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_SOURCE_EVENTS] = {"job.forbids-speculation",
                                     "The script's sources, a CDC pipeline, the name of a JAR",
                                     .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_RELEASE] = {FLINK_RELEASE_KEY,
                               "`flinkVersion`, the images, a JAR of the distribution",
                               .conflict = SCENARIO_CONFLICT_REJECTED, .is_recorded = true},
    [SCENARIO_FACT_PRESET] = {"preset", "`execution.target`, a Kubernetes manifest",
                              .conflict = SCENARIO_CONFLICT_REJECTED, .is_recorded = true},
    [SCENARIO_FACT_HA] = {"ha", "`high-availability.type`, or a complete configuration without it",
                          .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_STORAGE] = {"storage", "The scheme of `high-availability.storageDir`",
                               .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_RESUBMISSION] = {"job.resubmission", "Whether an application has a fixed job ID",
                                    .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_PID_1] = {"master.pid-1", "`shareProcessNamespace`",
                             .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_GRACE] = {"master.grace",
                             "`terminationGracePeriodSeconds` of the JobManager's pod",
                             .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_RESTART] = {"master.restart", RESTART_POLICY,
                               .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_REPLACE] = {"master.replace", RESTART_POLICY,
                               .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_WORKER_RESTART] = {"cluster.restart", "The restart policy of the TaskManagers",
                                      .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_HEARTBEAT_TIMEOUT] = {"master.heartbeat-timeout",
                                         "The JobManager's `heartbeat.timeout`",
                                         .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_ASK_TIMEOUT] = {"master.ask-timeout", "The JobManager's `pekko.ask.timeout`",
                                   .conflict = SCENARIO_CONFLICT_REJECTED},
    [SCENARIO_FACT_SLOTS] = {"cluster.slots", "`taskmanager.numberOfTaskSlots`",
                             .conflict = SCENARIO_CONFLICT_KEY_COUNTS},
    [SCENARIO_FACT_WORKERS] = {"cluster.workers", "The replicas of the TaskManagers",
                               .conflict = SCENARIO_CONFLICT_KEY_COUNTS},
    [SCENARIO_FACT_STANDBY] = {"master.standby", "The replicas of the JobManager",
                               .conflict = SCENARIO_CONFLICT_KEY_COUNTS},
    [SCENARIO_FACT_PROFILE] = {"profile", "The configuration's release",
                               .conflict = SCENARIO_CONFLICT_FILE_COUNTS},
};

const struct scenario_fact_row *scenario_fact_row(enum scenario_fact fact)
{
    return &rows[fact];
}

enum scenario_rank scenario_rank_of_files(const struct scenario_loader *loader)
{
    return loader->has_set_config ? SCENARIO_RANK_REPLACING : SCENARIO_RANK_WRITTEN;
}

struct scenario_evidence scenario_option_evidence(struct scenario_loader *loader,
                                                  const struct scenario_node *option,
                                                  const char *shown_text)
{
    const struct scenario_file *file = option->place.file;

    return (struct scenario_evidence){
        .clause = scenario_print(&loader->memory, "%s is %s", option->key, shown_text),
        .place = {file != NULL ? file->name : "config", option->place.line},
        .rank = option->is_set      ? SCENARIO_RANK_SET
                : option->from_file ? scenario_rank_of_files(loader)
                                    : SCENARIO_RANK_WRITTEN};
}

bool scenario_node_is_recorded(const struct scenario_node *node)
{
    const struct scenario_file *file = node->place.file;

    return !node->is_set && file != NULL && util_starts_with(file->text, SCENARIO_IMPORT_MARK);
}

static const char *text_of(struct scenario_loader *loader, const struct scenario_node *node)
{
    return scenario_quote(
        loader, node->kind == SCENARIO_NODE_SCALAR ? node->text : scenario_node_text(loader, node));
}

// Returns "KEY is VALUE, but CLAUSE (FILE:LINE)".
static const char *describe(struct scenario_loader *loader, const struct scenario_fact_row *row,
                            const struct scenario_node *stated,
                            const struct scenario_evidence *shown)
{
    return scenario_print(&loader->memory, "%s is %s, but %s (%s:%u)",
                          shown->key != NULL ? shown->key : row->key, text_of(loader, stated),
                          shown->clause, shown->place.path,
                          shown->place.line > 0 ? (unsigned)shown->place.line : 1u);
}

// A baseline keeps the files' values, because no run shows when they change.
static void keep_tried_value(struct scenario_loader *loader, const struct scenario_fact_row *row,
                             const struct scenario_node *stated,
                             const struct scenario_evidence *shown)
{
    struct scenario *scenario = loader->scenario;

    if (loader->tried_values == NULL) {
        scenario->tried_values = loader->tried_values =
            scenario_allocate_array(&loader->memory, SCENARIO_FACTS, sizeof(*loader->tried_values));
    }
    loader->tried_values[scenario->n_tried_values++] = (struct scenario_tried_value){
        .key = row->key,
        .stated = stated != NULL ? text_of(loader, stated) : "",
        .shown = shown->value != NULL ? shown->value : "",
        .path = shown->place.path,
        .line = shown->place.line,
        .differs = stated != NULL && shown->value != NULL && !shown->agrees};
}

// If the scenario has no value, or that of the files, the runs show the effect of a change.
bool scenario_hides_change(const struct scenario_tried_value *value, const char *before)
{
    const bool follows_files =
        value->stated[0] == '\0' || (value->shown[0] != '\0' && !value->differs);

    return !follows_files && strcmp(value->shown, before) != 0;
}

bool scenario_merge_fact(struct scenario_loader *loader, enum scenario_fact fact,
                         const struct scenario_node *stated, const struct scenario_evidence *shown)
{
    const struct scenario_fact_row *row = &rows[fact];
    const bool is_tried = row->conflict >= SCENARIO_CONFLICT_KEY_COUNTS;

    if (is_tried && (stated != NULL || shown->value != NULL)) {
        keep_tried_value(loader, row, stated, shown);
    }
    if (stated == NULL || loader->is_merged) {
        return stated == NULL && shown->value != NULL;
    }
    const enum scenario_rank rank = stated->is_set ? SCENARIO_RANK_SET : SCENARIO_RANK_WRITTEN;
    const bool can_override = row->conflict == SCENARIO_CONFLICT_REJECTED ||
                              row->conflict == SCENARIO_CONFLICT_FILE_COUNTS;
    const bool differs = shown->value != NULL && !shown->agrees;

    if (differs && can_override && !shown->yields && shown->rank > rank) {
        if (is_tried) {
            loader->tried_values[loader->scenario->n_tried_values - 1].differs = false;
        }
        return true;
    }
    if (!differs || (row->conflict == SCENARIO_CONFLICT_REJECTED && rank > shown->rank)) {
        return false;
    }
    const char *difference = describe(loader, row, stated, shown);
    const bool is_replaced =
        (row->conflict == SCENARIO_CONFLICT_FILE_COUNTS && !stated->is_set && !shown->yields) ||
        (row->is_recorded && scenario_node_is_recorded(stated));

    if (is_tried || is_replaced || shown->is_guess) {
        scenario_warning(loader, stated->place, "%s; the runs use %s", difference,
                         is_replaced ? shown->value : text_of(loader, stated));
    } else {
        scenario_error(loader, stated->place, "%s; remove the key, or correct one of the two",
                       difference);
    }
    return is_replaced;
}
