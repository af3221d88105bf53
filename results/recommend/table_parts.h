// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the sweep's tables share.
#ifndef RECOUP_RESULTS_RECOMMEND_TABLE_PARTS_H
#define RECOUP_RESULTS_RECOMMEND_TABLE_PARTS_H

#include "results/recommend/tables.h"
#include "util/estimate.h"

struct row { // the points that a row stands for
    const struct survey *survey;
    const uint32_t *points;
    uint32_t n;
};

// By cause: the least and the largest share of the lost work in any point of a table.
struct table_losses {
    uint32_t n_points;
    double least[MODEL_CAUSE_COUNT], most[MODEL_CAUSE_COUNT];
};

struct table_builder {
    const struct tradeoff *tradeoff;
    const struct survey *survey;
    const struct survey_point *center; // the balanced point
    struct tradeoff_path path;         // of a stepwise sweep
    const struct results_style *style;
    bool omits_margins[SWEEP_TABLE_KINDS];
    struct survey_conditions conditions; // of the center
    struct util_unit delay_unit, work_unit;
    struct sweep_tables *out;
    uint32_t *selected; // the points of one row
    bool *is_accounted; // by point: a row shows that one of its values fails runs
};

// Appends a space unless the text is empty.
void table_begin_sentence(struct results_text *text);
// Appends sentences on the failure and the storage that were simulated.
void table_describe_conditions(const struct table_builder *b, struct results_text *text);
// Appends sentences on the columns and rows of the tables of settings.
void table_describe_columns(const struct table_builder *b, enum sweep_table_kind kind,
                            bool holds_others, struct results_text *text);
// Accounts for the points of a row.
void table_losses_add(struct table_losses *losses, struct row row);
// Appends a sentence that an axis changes neither failures, lost work nor delay, unless its range
// implies that. It gives a reason only if the causes of the lost work show one.
void table_explain_flat(const struct table_builder *b, const struct survey_axis *axis,
                        const struct table_losses *losses, bool has_range,
                        struct results_text *text);
// Appends a sentence with the equally good values of an axis. Returns false if it has none.
bool table_note_range(const struct table_builder *b, uint32_t axis, struct results_text *text);
// Appends a sentence on the values that a stepwise sweep had changed when it reached `center`.
void table_note_earlier_steps(const struct table_builder *b, const struct survey_point *center,
                              struct results_text *text);
// Appends a sentence if a short value of a sensitivity sweep loses the work of live TaskManagers.
void table_note_late_reports(const struct survey *survey, struct results_text *text);
// Sets is_wide[kind] for each kind of table that exceeds the terminal. Returns whether one is new.
bool sweep_tables_find_wide(struct sweep_tables *tables, const struct results_style *style,
                            bool is_wide[SWEEP_TABLE_KINDS]);
// Appends a sentence if the simulated failure shows only one side of an axis.
void table_note_other_side(const struct table_builder *b, const struct survey_axis *axis,
                           struct results_text *text);

#endif
