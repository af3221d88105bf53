// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen and the JSON of a sweep's answer. They only print what choice/ has decided.
#ifndef RECOUP_TUNING_TEXT_TEXT_H
#define RECOUP_TUNING_TEXT_TEXT_H

#include "tuning/choice/selection.h"
#include "util/estimate.h"
#include "util/json.h"

// --- the screen (screen.c) -----------------------------------------------------------------------

// Appends the whole screen: the answer, the tables, the options and the notes.
void selection_document(const struct selection *selection, struct document *document);
// Appends the same blocks in the order of a report, where the options follow the answer. Returns
// the number of the document's blocks that precede the tables of the sweep.
uint32_t selection_report_document(const struct selection *selection, struct document *document);
// Appends the part between the answer and the options: the warnings, the tables and the notes.
void selection_add_evidence(const struct selection *selection, struct document *document);
// Appends a sentence on the result of the sweep's own rows, whatever its stored advice says.
void selection_describe_answer(const struct selection *selection, struct util_text *text);
// Appends a sentence on why the shown condition has no best row to take.
void selection_describe_untuned(const struct selection *selection, struct util_text *text);
// Appends a sentence if the runs come from an earlier model, other sources or other files.
void selection_describe_staleness(const struct grid *grid, struct util_text *text);
// Whether the result of the sweep's rows comes first, and not that of its advice.
bool selection_opens_with_rows(const struct selection *selection);
// Whether a sweep file without fixes could only choose between rows that fail, as the job does.
bool selection_has_failing_best(const struct selection *selection);

// --- the first paragraph (opening.c) -------------------------------------------------------------

// Appends what the fixes change in the job as written, followed by a space, if they change it.
void selection_describe_fixes(const struct selection *selection, struct util_text *text);
// The same for a swept value that fails clearly more runs than the best one.
void selection_describe_failing_value(const struct selection *selection, struct util_text *text);
// Appends sentences on the job recovery and the storage that the rows assume, each after a space.
void selection_describe_assumptions(const struct selection *selection, struct util_text *text);
// Whether the runs of a point write an event log.
bool point_writes_log(const struct grid_point *point);
// Joins some lines with commas and "and", and releases them.
void sentence_add_clauses(struct util_text *lines, struct util_text *text);
// Appends the mean of a point's lost work, delay or duration, in the unit of the sweep's tables.
void sentence_add_mean(const struct grid *whole, const struct grid_point *point,
                       enum grid_metric metric, bool has_unit, struct util_text *text);

// --- the comparison of files (comparison.c) ------------------------------------------------------

// The measures that it shows, which are the first of enum rating_measure.
#define COMPARISON_MEASURES (RATING_DELAY + 1)

// Appends the sentence on whether one file is best.
void comparison_describe_best(const struct comparison *comparison, struct util_text *text);
// Appends the sentences that give its reasons, each after a space.
void comparison_describe_reasons(const struct comparison *comparison, struct util_text *text);
// Appends its tables.
void comparison_add_tables(const struct comparison *comparison, struct document *document);
// The file in a column. The base comes first.
uint32_t comparison_file_at(const struct comparison *comparison, uint32_t column);
// Append the heading of a file's column, of a case's row and of a measure.
void comparison_name_file(const struct comparison *comparison, uint32_t file,
                          struct util_text *text);
void comparison_name_case(const struct comparison *comparison, uint32_t in_case,
                          struct util_text *text);
void comparison_name_measure(const struct comparison *comparison, enum rating_measure measure,
                             struct util_text *text);
// Whether any run has the measure. No other is shown.
bool comparison_has_measure(const struct comparison *comparison, enum rating_measure measure);
// Appends a figure with its mark, as in "12/40 !". Returns the share or the mean that it shows.
double comparison_describe_cell(const struct comparison *comparison, uint32_t in_case,
                                uint32_t file, enum rating_measure measure, struct util_text *text);
// Appends the sentence that explains the marks.
void comparison_explain_marks(const struct comparison *comparison, struct util_text *text);

// --- the next command (command.c) ----------------------------------------------------------------

// Appends the command that gives the options for the shown condition, unless the sweep has them.
void selection_describe_command(const struct selection *selection, struct util_text *text);
// Appends the same with a lead, or the command that resumes the sweep. The options of an objective
// or of --across precede it.
void selection_add_command(const struct selection *selection, struct document *document);

// --- the effect of an axis (effects.c) -----------------------------------------------------------

enum axis_effect {
    AXIS_MATTERS,
    AXIS_CHANGES_IO, // but neither the outcomes, the lost work nor the delay
    AXIS_FLAT
};

// Appends sentences on the axis with the largest effect, each followed by a space. There are none
// if no two points differ in only one axis.
void selection_describe_effect(const struct selection *selection, struct util_text *text);
// What the values of a setting do, around the center of that axis.
enum axis_effect ranking_axis_effect(const struct ranking *ranking, uint32_t axis);
// Appends the notes below a condition's table: why a setting is flat, and where work is lost.
void ranking_add_explanations(const struct ranking *ranking, enum document_level level,
                              struct document *document);
// Appends the reason and the remedy if an object store leaves the log's settings little to save.
void ranking_describe_object_store(const struct ranking *ranking, struct util_text *text);

// --- the varied axes (varied.c) ------------------------------------------------------------------

// Appends a sentence with the values of the best row, which must exist, or of each condition's.
void selection_describe_best(const struct selection *selection, struct util_text *text);
// Appends a space and a sentence on what that row gains, unless it has the current values.
void selection_describe_best_gain(const struct selection *selection, struct util_text *text);
// Appends sentences on the conditions with the least and the most lost work. Returns false, and
// appends nothing, if fewer than two have runs.
bool selection_describe_conditions(const struct selection *selection, struct util_text *text);
// Appends a note for each option that changes together with a varied setting.
void selection_add_linked(const struct selection *selection, struct document *document);

// --- the options of an objective or of --across (options.c) --------------------------------------

// Whether such a question has selected a row other than the current one.
bool selection_has_own_options(const struct selection *selection);
// Appends the options of that row, if there is one.
void selection_add_own_options(const struct selection *selection, struct document *document);
// Writes them as the member "lines", which is otherwise empty.
void selection_own_options_json(const struct selection *selection, struct util_json *json);

// --- rows (rows.c) -------------------------------------------------------------------------------

enum loss_group {
    LOSS_RUNNING,
    LOSS_AFTER_SNAPSHOT,
    LOSS_NOT_STORED,
    LOSS_RESTARTS,
    LOSS_SPECULATION,
    LOSS_GROUPS
};

// The mean lost work of a point in one group of causes. The groups add up to all its lost work.
double loss_group_ns(const struct grid_point *point, enum loss_group group);
// Appends a sentence on the shares of these groups, if the point loses work.
void loss_describe_groups(const struct grid_point *point, struct util_text *text);
// The verdict on a row in JSON and SQL.
const char *ranking_verdict_name(struct ranking_row row, bool is_recommended);
// Appends the reason for it, as a clause.
void ranking_describe_reason(const struct grid_point *point, struct ranking_row row,
                             struct util_text *text);
// Whether a rule, failed runs or wrong output rule a row out. Other rows have only lost on cost.
bool ranking_says_avoid(const struct ranking *ranking, const struct grid_point *point,
                        struct ranking_row row);
// Appends the varied settings in which a point differs from `from`, which may be NULL, as in
// "min-pause to 10 s and flush-interval to 1 s". `relation` is " to " there.
void ranking_describe_values(const struct grid *grid, const struct grid_point *point,
                             const struct grid_point *from, const char *relation,
                             struct util_text *text);
// Appends a change, as in "-22 to -12%", or with `is_brief` as in "-17%" or "unclear".
void ranking_describe_change(const struct claim *claim, bool is_brief, struct util_text *text);

// --- tables (tables.c, timeouts.c) ---------------------------------------------------------------

// The unit of the delay or the lost work in all tables and charts of a sweep.
struct util_unit sweep_find_unit(const struct grid *grid, enum grid_metric metric);
// The decimals of a point's mean of this size, in such a unit.
int table_count_decimals(const struct grid_point *point, double size);
// Appends a cell with the mean of the delay or the lost work in such a unit.
void table_add_mean(const struct grid_point *point, enum grid_metric metric, struct util_unit unit,
                    struct util_text *text);
// Appends the failure that the runs of the shown condition have, such as "a JobManager crash".
void selection_describe_failure(const struct selection *selection, struct util_text *text);
// Appends the tables of the settings.
void selection_add_tables(const struct selection *selection, struct document *document);
// Whether no run has a fault, so that only the durations can differ.
bool selection_has_no_faults(const struct selection *selection);
// Whether the table and the chart of a condition have durations in place of delays.
bool selection_shows_durations(const struct selection *selection, const struct ranking *t);
// Appends those of the sensitivity sweeps, which vary the timeouts.
void selection_add_timeouts(const struct selection *selection, struct document *document);
// Appends the failure type of a point of such a sweep, or else its values. Returns a SQLite code.
int selection_name_side(const struct grid *grid, const struct grid_point *point,
                        struct util_text *text);

// --- bounds, and what had no effect (validity.c) -------------------------------------------------

// Appends how many points miss a statistical bound, and the result of the recommended one.
void selection_describe_bounds(const struct selection *selection, struct util_text *text);
// Appends sentences on the faults that were not injected in every run, or met no operation.
void selection_describe_idle_faults(const struct grid *grid, struct util_text *text);
// Whether that happened in a quarter of the runs of some point, so that it limits the answer.
bool selection_has_often_idle_fault(const struct grid *grid);
// Appends a sentence for each varied option that the cluster does not use.
void selection_describe_unused_options(const struct grid *grid, struct util_text *text);
// Writes all of this as the members "unused_options" and "point_checks".
void selection_validity_json(const struct grid *grid, struct util_json *json);

// --- JSON (json.c) -------------------------------------------------------------------------------

// Writes a point's values as the member `key`, and then the counts of its runs and their outcomes.
void selection_point_json(const struct grid *grid, const struct grid_point *point, const char *key,
                          struct util_json *json);
// Writes the verdict on a point of the whole grid, and its I/O, as members of an object.
void selection_row_json(const struct selection *selection, uint32_t point, struct util_json *json);
// Writes the member "result", which is null unless the selection is judged.
void selection_result_json(const struct selection *selection, struct util_json *json);
// Writes the screen as the members of an object; see docs/results.md. An objective writes "best".
void selection_members_json(const struct selection *selection, struct util_json *json);
// Appends the notes on the axes that the answer does not name, and on why the rows that lose less
// are not the best.
void selection_add_other_effects(const struct selection *selection, struct document *document);
// Appends a note if the storage of some condition explains its lost work.
void selection_explain_conditions(const struct selection *selection, struct document *document);
// Appends the notes on the fixes and the profile of the rows, on the dangers of the job without
// those fixes, and on what its bytes rest on.
void selection_add_fixes(const struct selection *selection, struct document *document);

#endif
