// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the result database, as SQL.
#ifndef RECOUP_RESULTS_DATABASE_SCHEMA_H
#define RECOUP_RESULTS_DATABASE_SCHEMA_H

#include "util/text.h"

// Appends the statements that create all tables in an empty file, application id and version
// included; the views are made by results_database_views, since they depend on the axes.
void results_schema(struct results_text *sql);
// Parts of it, for migrations: the tables that version 2 added, and table `summary`.
void results_schema_sweep(struct results_text *sql);
void results_schema_summary(struct results_text *sql);
// Adds the columns job_outcome and effective_delay_ns to `run`. They are computed when read, so
// they take no space and are not part of the content hash.
void results_schema_outcomes(struct results_text *sql);
// Adds the columns for the causes of bad outcomes and violations.
void results_schema_causes(struct results_text *sql);
// The table point_role.
void results_schema_roles(struct results_text *sql);
// Its columns for the change in lost work.
void results_schema_changes(struct results_text *sql);
// Adds sweep.selection, axis.role and the tables point_origin and axis_with.
void results_schema_conditions(struct results_text *sql);
// The table fault.
void results_schema_faults(struct results_text *sql);
// The tables decision and step, and the verdicts in point_role.
void results_schema_decisions(struct results_text *sql);
// Adds the columns `source_digest`, which are null in the rows of earlier versions.
void results_schema_digests(struct results_text *sql);
// Adds point_role.lost_change_state and point_role.is_on_front.
void results_schema_claims(struct results_text *sql);
// The stored recommendation, and what it rests on besides the runs.
void results_schema_recommendations(struct results_text *sql);
// The tables harm_test and known_issue, unless they exist. Only earlier releases had such rows.
void results_schema_earlier_findings(struct results_text *sql);

#endif
