// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the result database share. Internal to results/ and experiment/.
// Unless stated otherwise, the functions keep their first error in the handle, as in query.h.
#ifndef RECOUP_DATABASE_PARTS_H
#define RECOUP_DATABASE_PARTS_H

#include "database/database.h"

struct database_plan;

// Puts a SQLite error code into words for the user, and clears the error in the handle.
void database_fail(struct database *database, int code);
// Executes statements without results, even after an error. Returns a SQLite code, which the handle
// does not keep.
int database_execute(struct database *database, const char *sql);
// The same for a query, of which it reads the first column of the first row.
int database_number(struct database *database, const char *sql, int64_t *value);
// Computes the rows of table `summary` of one point anew, over all its runs and over those that a
// failure of a master hit; reads its runs once. Returns a SQLite code.
int database_summarize(struct database *database, int64_t point);
// Drops and creates all views: v_point, and with it v_run and v_summary, have one column for each
// name of an axis. Returns a SQLite code.
int database_views(struct database *database);
// Only drops them.
void database_drop_views(struct database *database);
// Call before the first query. The views of earlier versions use an operator that SQLite 3.37
// cannot parse, which would make it reject the whole file. This may read the file, so choose the
// locking mode first.
void database_skip_unparsed_views(struct database *database);
// The rows of table `metric`, as this program knows the metrics.
void database_metrics(struct database *database);
// Whether the file is a whole database of Recoup, of a version that can be read. If not, the
// message says why. An error counts as true, and stays in the handle.
bool database_is_supported(struct database *database);
// Whether the file needs no migration.
bool database_is_current(struct database *database);
// Begins a transaction that adds something, with a file of an earlier version brought up to date in
// it. Returns a SQLite code; the transaction may then be open.
int database_begin(struct database *database);
// Replaces a schema, such as "main", with a copy of another database.
void database_copy(struct database *database, const char *schema, struct sqlite3 *source);
// Computes the summaries of all points.
void database_summarize_all(struct database *database);
// The row of table `build` for this program, created if missing.
int64_t database_build(struct database *database);
// Writes axis.role, point_origin and axis_with for the stored points of a plan.
void database_write_conditions(struct database *database, const struct database_plan *plan);
// Defines the SQL function label_value(label, name), unless the connection has it.
void database_define_label_value(struct database *database);
// Fills in point_origin.condition_label where it is missing.
void database_label_conditions(struct database *database);

#endif
