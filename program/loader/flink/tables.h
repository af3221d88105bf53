// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the tables of a scenario's SQL scripts show of the facts in loader/facts.h.
#ifndef RECOUP_LOADER_FLINK_TABLES_H
#define RECOUP_LOADER_FLINK_TABLES_H

#include "loader/flink/facts.h"

// Whether a script adds to a named sink what a record cannot show, such as its primary key.
bool scenario_script_refines(const struct scenario_connector *shown,
                             const struct scenario_connector *named);
// Ranks a sink, which may be NULL, by how easily a run damages its rows. 0: no run does.
unsigned scenario_rank_risk(const struct scenario_connector *sink);
// Returns a table's value of `write-mode`, or NULL if the script leaves it open.
const char *scenario_table_write_mode(const struct config_sink *table);

// Rejects a stage's `sink` unless a table of the scripts can have it.
void scenario_merge_sink(struct scenario_loader *loader, const struct scenario_node *stated,
                         const struct scenario_connector *named);
// Rejects a stage's `commits`, which does not fit this sink of the scripts.
void scenario_merge_commits(struct scenario_loader *loader, const struct scenario_node *stated,
                            const struct scenario_connector *sink);
// Compares the `connector` or `batch-snapshot` of a bound stage's source with the scripts.
void scenario_merge_source(struct scenario_loader *loader, const struct scenario_node *stated,
                           const struct model_stage *stage);

// Return what the scripts show of `write-mode`, `transaction-timeout` and `job.overwrite`, and
// whether that agrees with the stated value.
struct scenario_evidence scenario_write_mode_evidence(struct scenario_loader *loader,
                                                      const struct scenario_connector *sink,
                                                      const char *stated);
struct scenario_evidence scenario_timeout_evidence(struct scenario_loader *loader,
                                                   int64_t stated_ns);
struct scenario_evidence scenario_overwrite_evidence(struct scenario_loader *loader, bool stated);

// Once all stages are bound: rejects keys that together hide a table, and sets `open_table`.
void scenario_check_tables(struct scenario_loader *loader);

// Follows what the files show about speculative execution. The stages must be complete.
void scenario_bind_speculation(struct scenario_loader *loader, struct model_stage *stages);

#endif
