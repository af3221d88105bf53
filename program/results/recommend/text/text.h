// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences, screens and JSON of a sweep's answer. They only print what choice/ has decided.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_TEXT_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_TEXT_H

#include "results/recommend/changes.h"
#include "util/page.h"

#define TRADEOFF_COLUMNS_MAX 4u

struct tradeoff_column {
    const char *name;  // in JSON
    const char *label; // in text; NULL for the last column, which recommendation_label names
    const struct survey_point *point;
};

// Appends why a point has its grade, as a clause.
void tradeoff_describe_reason(const struct survey *survey, uint32_t point, struct tradeoff_row row,
                              struct results_text *text);
// Lists the settings to show, in order. Returns their number.
uint32_t tradeoff_columns(const struct tradeoff *tradeoff,
                          struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX]);
// Appends sentences on the bad outcomes of the current and the balanced setting, if there are any.
void tradeoff_describe_failures(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a point's values of the varied settings, as in "min-pause=10 s".
void tradeoff_describe_values(const struct survey *survey, uint32_t index,
                              struct results_text *text);
// Appends sentences on the best guesses, if there are any, and on how to get more runs.
void tradeoff_describe_guesses(const struct tradeoff *tradeoff, struct results_text *text);
// Appends sentences if all runs fail at the same moment.
void tradeoff_describe_moment(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a clause on how few runs met a failure of the history, and the --runs that suffice.
void tradeoff_describe_few_hits(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a sentence if the sweep lacks runs.
void tradeoff_describe_gaps(const struct survey *survey, struct results_text *text);
// Appends the command that resumes an interrupted sweep, if it is known, on a line of its own.
void tradeoff_print_resume(const struct survey *survey, struct results_page *page);
// Appends the cost of the tuned options, with a short first sentence.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a line for each known issue of a sweep file, with its fix.
void tradeoff_describe_issues(const struct tradeoff_changes *changes, const struct survey *survey,
                              struct results_text *text);
// Appends `lead` and the harm that a test has found, as a phrase; nothing if there is none.
void tradeoff_describe_harm(const struct survey_test *test, const char *lead,
                            struct results_text *text);
// Appends sentences on the gain and the harm of the values that a test has rejected.
void tradeoff_describe_rejection(const struct survey *survey, const struct survey_test *test,
                                 struct results_text *text);
// Appends sentences on the bad runs that remain after a change, under the types that were not
// swept: either those in which at most one run in 20 ends badly, or the others.
void tradeoff_describe_remaining(const struct tradeoff *tradeoff,
                                 const struct survey_effect *effects, bool is_rare,
                                 struct results_text *text);
// Appends a line as tradeoff_describe_rejection does, for each such test.
void tradeoff_describe_tests(const struct survey *survey, struct results_text *text);
// Appends sentences on what the tables do not show: flagged values, and axes that are no options.
void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text);

// --- bounds, and what had no effect (validity.c) -------------------------------------------------

// Appends how many points miss a statistical bound, and the result of the recommended one.
void study_describe_bounds(const struct study *study, struct results_text *text);
// Appends a sentence for each bound of a point. They begin with `subject`.
void study_describe_point_bounds(const struct survey_point *point, const char *subject,
                                 struct results_text *text);
// Appends sentences on the faults that were not injected in every run, or met no operation.
void study_describe_idle_faults(const struct survey *survey, struct results_text *text);
// Whether that happened in a quarter of the runs of some point, so that it limits the answer.
bool study_has_often_idle_fault(const struct survey *survey);
// Appends a sentence for each varied option that the cluster does not use.
void study_describe_unused_options(const struct survey *survey, struct results_text *text);
// Writes all of this as the members "unused_options" and "point_checks".
void study_validity_json(const struct survey *survey, struct results_json *json);

// --- the whole screen (study.c, json.c) ----------------------------------------------------------

// Appends sentences if the runs of any condition fail at one moment.
void study_describe_moment(const struct study *study, struct results_text *text);
// Appends lines on the conditions other than the shown one, or on the members of a pooled one.
void study_describe_conditions(const struct study *study, struct results_text *text);
// Appends `lead` and the clear gains of a recommended change, never without its clear costs.
// Appends nothing if there is no such gain.
void study_describe_gain(const struct study *study, const char *lead, struct results_text *text);
// Appends sentences on what the tables do not show, such as why no options are printed.
void study_describe_notes(const struct study *study, struct results_text *text);
// Appends a sentence if the runs come from an earlier model, other sources or other files.
void study_describe_staleness(const struct survey *survey, struct results_text *text);
// Appends a sentence and a command if the tuned options have passed no test for harm, or if the
// rows lack the fixes.
void study_describe_missing_test(const struct study *study, const struct tradeoff_changes *changes,
                                 struct results_text *text);
// Prints the same as a paragraph.
void study_print_missing_test(const struct study *study, const struct tradeoff_changes *changes,
                              struct results_page *page);
// Appends the last lines of the screen, which repeat the action with its gain and cost.
void study_print_closing(const struct study *study, const struct tradeoff_changes *changes,
                         struct results_page *page);
// Appends the screen up to those lines.
void study_print(const struct study *study, const struct tradeoff_changes *changes,
                 struct results_page *page);
// Writes the verdict on a point, and its I/O without a failure, as members of an object.
void study_row_json(const struct survey *survey, uint32_t point, struct tradeoff_row row,
                    struct results_json *json);
// Appends the screen as one JSON object; see docs/results.md.
void study_json(const struct study *study, const struct tradeoff_changes *changes,
                struct results_text *text);

#endif
