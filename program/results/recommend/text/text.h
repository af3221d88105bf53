// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen and the JSON of a sweep's answer. They only print what choice/ has decided.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_TEXT_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_TEXT_H

#include "results/recommend/choice/study.h"
#include "util/estimate.h"
#include "util/json.h"

// --- the screen (screen.c) -----------------------------------------------------------------------

// Appends the whole screen: the answer, the tables, the options and the notes.
void study_document(const struct study *study, struct document *document);
// Appends the part between the answer and the options: the warnings, the tables and the notes.
void study_add_evidence(const struct study *study, struct document *document);
// Prints such a document. The screen of the default sweep is shortened to fit.
void study_print(const struct study *study, const struct document *document,
                 struct results_page *page);
// Appends the first sentence of the screen.
void study_describe_answer(const struct study *study, struct results_text *text);
// Appends a line for each sentence that follows it in stored advice.
void study_describe_advised_effect(const struct study *study, struct results_text *text);
// Appends a sentence on why the shown condition has no best row to take.
void study_describe_untuned(const struct study *study, struct results_text *text);
// Appends a sentence if the runs come from an earlier model, other sources or other files.
void study_describe_staleness(const struct survey *survey, struct results_text *text);
// Appends the command that gives the options for the shown condition, unless the sweep has them.
void study_describe_command(const struct study *study, struct results_text *text);

// Appends the same with a lead, or the command that resumes the sweep. The options of an objective
// or of --across precede it.
void study_add_command(const struct study *study, struct document *document);
// Whether the result of the sweep's rows comes first, and not that of its advice.
bool study_opens_with_rows(const struct study *study);

// --- the varied axes (varied.c) ------------------------------------------------------------------

// Appends a sentence with the values of the best row, which must exist.
void study_describe_best(const struct study *study, struct results_text *text);
// Appends a space and a sentence on what that row gains, unless it is the unchanged one.
void study_describe_best_gain(const struct study *study, struct results_text *text);
// Appends sentences on the conditions with the least and the most lost work. Returns false, and
// appends nothing, if fewer than two have runs.
bool study_describe_conditions(const struct study *study, struct results_text *text);
// Appends a note for each option that changes together with a varied setting.
void study_add_linked(const struct study *study, struct document *document);
// Appends the reason and the remedy if an object store leaves the log's settings little to save.
void study_describe_object_store(const struct study *study, struct results_text *text);

// --- the options of an objective or of --across (options.c) --------------------------------------

// Whether such a question has selected a row other than the current one.
bool study_has_own_options(const struct study *study);
// Appends the options of that row, if there is one.
void study_add_own_options(const struct study *study, struct document *document);
// Writes them as the member "lines", which is otherwise empty.
void study_own_options_json(const struct study *study, struct results_json *json);

// --- rows (rows.c) -------------------------------------------------------------------------------

enum loss_group { LOSS_RUNNING, LOSS_AFTER_SNAPSHOT, LOSS_NOT_STORED, LOSS_RESTARTS, LOSS_GROUPS };

// The mean lost work of a point in one group of causes. The groups add up to all its lost work.
double loss_group_ns(const struct survey_point *point, enum loss_group group);
// Appends a sentence on the shares of these groups, if the point loses work.
void loss_describe_groups(const struct survey_point *point, struct results_text *text);
// The verdict on a row in JSON and SQL.
const char *tradeoff_verdict_name(struct tradeoff_row row, bool is_recommended);
// Appends the reason for it, as a clause.
void tradeoff_describe_reason(const struct survey_point *point, struct tradeoff_row row,
                              struct results_text *text);
// "recommended" or "best" if the point of a condition is that; otherwise NULL.
const char *tradeoff_label(const struct tradeoff *tradeoff, uint32_t point);
// Appends the varied settings in which a point differs from `from`, which may be NULL, as in
// "min-pause to 10 s and flush-interval to 1 s". `relation` is " to " there.
void tradeoff_describe_values(const struct survey *survey, const struct survey_point *point,
                              const struct survey_point *from, const char *relation,
                              struct results_text *text);
// Appends a change, as in "-22 to -12%", or with `is_brief` as in "-17%" or "unclear".
void tradeoff_describe_change(const struct claim *claim, bool is_brief, struct results_text *text);

// --- tables (tables.c, timeouts.c) ---------------------------------------------------------------

// The unit of the delay or the lost work in all tables and charts of a sweep.
struct util_unit sweep_find_unit(const struct survey *survey, enum survey_metric metric);
// Appends a cell with the mean of the delay or the lost work in such a unit.
void table_add_mean(const struct survey_point *point, enum survey_metric metric,
                    struct util_unit unit, struct results_text *text);
// Whether the table shows one setting at a time, so that it has shorter forms.
bool sweep_has_sections(const struct survey *survey);
// Appends the tables of the settings.
void study_add_tables(const struct study *study, struct document *document);
// Appends those of the sensitivity sweeps, which vary the timeouts.
void study_add_timeouts(const struct study *study, struct document *document);
// Appends the failure type of a point of such a sweep, or else its values. Returns a SQLite code.
int study_name_side(const struct survey *survey, const struct survey_point *point,
                    struct results_text *text);

// --- bounds, and what had no effect (validity.c) -------------------------------------------------

// Appends how many points miss a statistical bound, and the result of the recommended one.
void study_describe_bounds(const struct study *study, struct results_text *text);
// Appends sentences on the faults that were not injected in every run, or met no operation.
void study_describe_idle_faults(const struct survey *survey, struct results_text *text);
// Whether that happened in a quarter of the runs of some point, so that it limits the answer.
bool study_has_often_idle_fault(const struct survey *survey);
// Appends a sentence for each varied option that the cluster does not use.
void study_describe_unused_options(const struct survey *survey, struct results_text *text);
// Writes all of this as the members "unused_options" and "point_checks".
void study_validity_json(const struct survey *survey, struct results_json *json);

// --- JSON (json.c) -------------------------------------------------------------------------------

// Writes a point's values as the member `key`, and then the counts of its runs and their outcomes.
void study_point_json(const struct survey *survey, const struct survey_point *point,
                      const char *key, struct results_json *json);
// Writes the verdict on a point of the whole survey, and its I/O, as members of an object.
void study_row_json(const struct study *study, uint32_t point, struct results_json *json);
// Writes the member "result", which is null unless the study is judged.
void study_result_json(const struct study *study, struct results_json *json);
// Writes the screen as the members of an object; see docs/results.md. An objective writes "best".
void study_members_json(const struct study *study, struct results_json *json);

#endif
