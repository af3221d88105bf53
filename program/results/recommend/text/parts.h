// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the sweep's tables share.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_PARTS_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_PARTS_H

#include "results/recommend/choice/effect.h"
#include "results/recommend/text/tables.h"
#include "util/estimate.h"

struct row { // the points that a row stands for
    const struct survey *survey;
    const uint32_t *points;
    uint32_t n;
};

struct table_builder {
    const struct study *study;
    // Of the condition whose tables are being made:
    const struct tradeoff *tradeoff;
    const struct survey *survey;
    const struct survey_point *center; // the balanced point
    struct survey_setup setup;         // of the center
    uint32_t condition;                // as in struct sweep_table
    enum effect effects[SURVEY_AXES_MAX]; // of the varied axes
    bool is_omitted[SURVEY_AXES_MAX];     // the axis has a line instead of rows
    const char *last_reason;              // of table_explain_flat
    const struct results_style *style;
    bool is_brief; // general notes are left to --verbose and the report
    bool omits_margins[SWEEP_TABLE_KINDS];
    struct util_unit delay_unit, work_unit; // of all tables
    struct sweep_tables *out;
    uint32_t *selected; // the points of one row
    bool *is_accounted; // by point: a row shows that one of its values fails runs
    int code;           // the first SQLite error
};

// --- cells (cells.c) -----------------------------------------------------------------------------

// Starts a table with `n_labels` columns of text. The caller adds their headings.
struct sweep_table *table_begin(struct table_builder *b, uint32_t n_labels,
                                enum sweep_table_kind kind);
// Starts a table with any number of columns of figures.
struct sweep_table *table_begin_with(struct table_builder *b, uint32_t n_labels, uint32_t n_figures,
                                     enum sweep_table_kind kind);
// Removes the last table.
void table_discard(struct sweep_tables *tables);
// Adds a user's text and `rest`, which can be NULL, as one cell, and releases `rest`.
void table_add_label(struct util_table *cells, const char *value, struct results_text *rest);
// Appends the marks of a row, such as " current, recommended". Either can be NULL.
void table_describe_marks(const char *origin, const char *choice, struct results_text *text);
// The heading of the runs with a bad outcome. It is "Failed" only if none has wrong output, because
// on every screen a failed run is one that did not finish.
const char *table_outcome_heading(const struct table_builder *b);
// Adds a heading, and the unit that stands below it.
void table_add_heading(struct sweep_table *table, const char *heading, const char *unit);
// Adds the headings of the cells of table_add_costs.
void table_add_cost_headings(const struct table_builder *b, struct sweep_table *table);
// Adds the failed runs, the lost work, its change if the table has that, and the delay.
void table_add_losses(const struct table_builder *b, struct row row, struct sweep_table *table);
// Adds the same, then the bytes and the requests.
void table_add_costs(const struct table_builder *b, struct row row, struct sweep_table *table);
// Adds the cell of a change, and that of the mean bytes or requests, which may be NAN.
void table_add_change(struct util_table *cells, const struct claim *claim);
void table_add_io(struct util_table *cells, enum survey_metric metric, double mean);
// Whether the mean delay is only a lower bound, because runs were cut off.
bool table_has_lower_bound(const struct results_outcomes *outcomes);
// The outcomes of the runs that a row shows.
struct results_outcomes table_count_outcomes(struct row row);
// The kind of a table of a survey's points. It has a further column for their change from the
// current values, or for an objective.
enum sweep_table_kind table_kind_of(const struct table_builder *b, const struct survey *survey);

// --- tables (settings.c, grid.c, conditions.c, timeouts.c) ---------------------------------------

// Whether the answer has a table for each condition, and not only for the shown one.
bool table_answers_all_conditions(const struct study *study);
// Whether this is the screen of a stepwise sweep, which leaves most rows to --verbose.
bool table_is_short(const struct table_builder *b);
// Adds the tables of the builder's condition.
void table_add_settings(struct table_builder *b);
// Adds a table with a cell for each point, which are sorted by their values and differ in at least
// two axes. Returns false, and adds nothing, if it would be too large.
bool table_add_grid(struct table_builder *b, struct row points, const uint32_t *axes,
                    uint32_t n_axes);
// Whether an axis has so many values that tables show them in groups.
bool table_is_grouped(const struct survey_axis *axis);
// Adds the table with the rows of all conditions, or only the shown one if there are too many.
struct sweep_table *table_add_conditions(struct table_builder *b);
// Adds a table for each sensitivity sweep, or on a brief screen one row for each timeout.
void table_add_sensitivities(struct table_builder *b);

// --- sentences (notes.c, with.c) --------------------------------------------------------

// Prints a paragraph for each line, after `bullet`. A command at its end gets a line of its own, so
// that it can be pasted.
void table_print_lines(const char *bullet, const char *lines, struct results_page *page);
// Appends a space unless the text is empty or ends a line.
void table_begin_sentence(struct results_text *text);
// Ends the last line, unless it is empty.
void table_end_note(struct results_text *text);
// Appends what follows an item of a list with this many further items: ", ", " and " or nothing.
void table_separate(uint32_t n_left, struct results_text *text);
// Appends a point's values of a set of axes, as in "min-pause to 5 s" if `link` is " to ".
void table_describe_values(const struct survey *survey, uint32_t point, uint64_t axes,
                           const char *link, struct results_text *text);
// Appends the names of the conditions that have several values.
void table_name_conditions(const struct survey *survey, const char *separator,
                           const char *last_separator, struct results_text *text);
// Appends sentences on the failure and the storage that were simulated.
void table_describe_conditions(const struct table_builder *b, enum sweep_table_kind kind,
                               struct results_text *text);
// Appends sentences on the columns and rows of the tables of settings.
void table_describe_columns(const struct table_builder *b, enum sweep_table_kind kind,
                            struct results_text *text);
// Appends a sentence that an axis has no effect, or a small one.
void table_note_no_effect(const struct table_builder *b, uint32_t axis, struct results_text *text);
// Appends why an axis does not change the lost work, if the causes of that show a new reason.
void table_explain_flat(struct table_builder *b, uint32_t axis, struct results_text *text);
// Appends the values of the settings that a table does not vary, as in "With min-pause 3 min:".
// `varied` is its axis, or SURVEY_NONE to name the settings of the event log.
void table_describe_other_settings(const struct table_builder *b, const struct survey_point *point,
                                   uint32_t varied, struct results_text *text);
// Appends a sentence if a short value of a sensitivity sweep loses the work of live TaskManagers.
void table_note_late_reports(const struct survey *survey, struct results_text *text);
// The point with the scenario's own values, including the fixes; or NULL.
const struct survey_point *table_own_point(const struct survey *survey);
// Appends a sentence for each value of an axis that changes further paths, with those that differ
// from the point `own`, which has the scenario's values or is NULL.
void table_note_with(struct table_builder *b, const struct survey *survey, uint32_t axis,
                     const struct survey_point *own, struct results_text *text);
// Appends a sentence if the failed runs of a row took far longer than the job, which its delay
// shows. `value` names the row.
void table_note_slow_failures(struct table_builder *b, struct row row, const char *value,
                              struct results_text *text);
// The columns by which a table exceeds the terminal.
uint32_t table_find_excess(const struct sweep_table *table, const struct results_style *style);
// Sets is_wide[kind] for each kind of table that exceeds the terminal. Returns whether one is new.
bool sweep_tables_find_wide(struct sweep_tables *tables, const struct results_style *style,
                            bool is_wide[SWEEP_TABLE_KINDS]);
// Appends a sentence if the simulated failure shows only one side of a timeout.
void table_note_other_side(const struct table_builder *b, const struct survey_axis *axis,
                           struct results_text *text);

#endif
