// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the result database, as SQL.
#ifndef RECOUP_DATABASE_SCHEMA_H
#define RECOUP_DATABASE_SCHEMA_H

#include "util/text.h"

// Appends the statements that create all tables in an empty file, application id and version
// included; the views are made by database_views, since they depend on the axes.
void database_schema(struct util_text *sql);
// Parts of it, for migrations: the tables that version 2 added, and table `summary`.
void database_schema_sweep(struct util_text *sql);
void database_schema_summary(struct util_text *sql);
// Adds the columns job_outcome and effective_delay_ns to `run`. They are computed when read, so
// they take no space and are not part of the content hash.
void database_schema_outcomes(struct util_text *sql);
// Adds the columns for the causes of bad outcomes and violations.
void database_schema_causes(struct util_text *sql);
// The weight of a run, and the figures of its spared run.
void database_schema_weights(struct util_text *sql);
// The table point_role.
void database_schema_roles(struct util_text *sql);
// Its columns for the change in lost work.
void database_schema_changes(struct util_text *sql);
// Adds sweep.selection, axis.role and the tables point_origin and axis_with.
void database_schema_conditions(struct util_text *sql);
// The table fault.
void database_schema_faults(struct util_text *sql);
// The tables decision and step, and the verdicts in point_role.
void database_schema_decisions(struct util_text *sql);
// Adds the columns `source_digest`, which are null in the rows of earlier versions.
void database_schema_digests(struct util_text *sql);
// Adds point_role.lost_change_state and point_role.is_on_front.
void database_schema_claims(struct util_text *sql);
// The stored recommendation, and what it rests on besides the runs.
void database_schema_recommendations(struct util_text *sql);
// Adds sweep.arguments, which is null in the rows of earlier versions.
void database_schema_arguments(struct util_text *sql);
// Adds the columns of point_role for the scaled means of a race, and for the overall change.
void database_schema_races(struct util_text *sql);
// The tables harm_test and known_issue, unless they exist. Only earlier releases had such rows.
void database_schema_earlier_findings(struct util_text *sql);

#endif
