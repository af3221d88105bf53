// SPDX-License-Identifier: GPL-3.0-or-later
//
// The points of a sweep as tables with one row each. A small grid is listed in full. In a large or
// a stepwise one, each setting varies around one point. A sample shows its best points.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

#define GRID_ROWS_MAX 30u
#define VERBOSE_ROWS_MAX 400u
#define SAMPLE_ROWS 12u
#define FEW_CONDITIONS 4u
#define HEADING_COLUMNS_MAX 27u
#define OBJECTIONS_MAX 4u
#define TAB DOCUMENT_CELL
#define UNIT DOCUMENT_UNIT

struct table {
    const struct study *study;
    const struct tradeoff *t;    // NULL if the rows are conditions
    const struct survey *survey; // of the rows
    struct util_unit work, delay;
    bool has_wrong, has_change, is_verbose;
    bool lacks_reasons; // of the rows that are ruled out
    uint32_t section; // the only axis that the present rows show; or SURVEY_NONE
    struct results_text text;
};

struct util_unit sweep_find_unit(const struct survey *survey, enum survey_metric metric)
{
    double largest = 0;

    for (uint32_t k = 0; k <= survey->n_sensitivities; k++) {
        const struct survey *one = k > 0 ? &survey->sensitivities[k - 1] : survey;

        for (uint32_t i = 0; i < one->n_points; i++) {
            const struct results_spread *e = &one->points[i].all[metric];

            largest = e->n > 0 ? fmax(largest, e->mean) : largest;
        }
    }
    return metric == SURVEY_DELAY ? util_time_unit(largest) : util_slot_time_unit(largest);
}

// --- cells ---------------------------------------------------------------------------------------

void table_add_mean(const struct survey_point *point, enum survey_metric metric,
                    struct util_unit unit, struct results_text *text)
{
    const double value = point->all[metric].mean / unit.size;

    results_text_add(text, TAB);
    if (point->all[metric].n == 0) {
        results_text_char(text, '-');
        return;
    }
    // The delay of a run that was cut off is only a lower bound.
    results_text_format(text, "%s%.*f",
                        metric == SURVEY_DELAY && point->outcomes.has_early_cut ? ">" : "",
                        fabs(value) >= 100  ? 0
                        : fabs(value) >= 10 ? 1
                                            : 2,
                        fabs(value) >= 0.005 ? value : 0);
}

static void add_io(const struct survey_point *point, struct results_text *text)
{
    char size[RESULTS_UNITS_SIZE];

    results_text_format(text, TAB "%s" TAB "%.0f",
                        results_size(size, (uint64_t)llround(point->all[SURVEY_BYTES].mean)),
                        point->all[SURVEY_REQUESTS].mean);
}

static const struct study_objective *objective_column(const struct table *table)
{
    const struct study_objective *objective = table->study->objective;

    return objective != NULL && objective->name != NULL ? objective : NULL;
}

static void add_headings(struct table *table)
{
    struct results_text *text = &table->text;

    results_text_format(text, TAB "Failed%s" TAB "Lost" UNIT "%s%s" TAB "Delay" UNIT "%s",
                        table->has_wrong ? TAB "Wrong" UNIT "output" : "", table->work.name,
                        table->has_change ? TAB "Change" UNIT "95% CI" : "", table->delay.name);
    results_text_add(text, TAB "Written" TAB "Requests");
    if (objective_column(table) != NULL) {
        results_text_format(text, TAB "%s", objective_column(table)->name);
    }
    results_text_add(text, table->is_verbose && table->t != NULL ? TAB "Verdict\n" : "\n");
}

// Whether a fix has changed a value that the row with the fixes shows.
static bool shows_fix(const struct table *table)
{
    const struct survey *survey = table->survey;

    for (uint32_t a = 0; survey->current != SURVEY_NONE && a < survey->n_axes; a++) {
        if (tradeoff_is_varied(&survey->axes[a]) &&
            (table->section == SURVEY_NONE || table->section == a) &&
            survey->points[survey->fixed].values[a] != survey->points[survey->current].values[a]) {
            return true;
        }
    }
    return false;
}

static const char *find_mark(const struct table *table, uint32_t index)
{
    const struct survey *survey = table->survey;
    const char *label = table->t != NULL ? tradeoff_label(table->t, index) : NULL;

    if (label != NULL || index == survey->current) {
        return label != NULL ? label : "current";
    }
    if (table->t != NULL && choice_rules_out(table->t->rows[index].step) &&
        !(table->lacks_reasons && index == survey->fixed)) {
        return "avoid";
    }
    if (index == survey->fixed) {
        return shows_fix(table) ? "untuned" : "unchanged";
    }
    return survey_misses_bound(&survey->points[index]) ? "misses bound" : NULL;
}

// Completes a row that has its values.
static void add_results(struct table *table, uint32_t index)
{
    const struct survey_point *point = &table->survey->points[index];
    const struct choice_cell cell = tradeoff_count(point);
    struct results_text *text = &table->text;

    if (find_mark(table, index) != NULL) {
        results_text_format(text, " %s", find_mark(table, index));
    }
    results_text_format(text, TAB "%" PRIu32 "/%" PRIu32, cell.failed, cell.runs);
    if (table->has_wrong) {
        results_text_format(text, TAB "%" PRIu32, cell.wrong);
    }
    table_add_mean(point, SURVEY_LOST_WORK, table->work, text);
    if (table->has_change && index != table->survey->fixed) {
        const struct claim change = tradeoff_lost_change(table->survey, index);

        results_text_add(text, TAB);
        tradeoff_describe_change(&change, false, text);
    } else if (table->has_change) {
        results_text_add(text, TAB "-");
    }
    table_add_mean(point, SURVEY_DELAY, table->delay, text);
    add_io(point, text);
    if (objective_column(table) != NULL) {
        const char *own =
            objective_column(table)->cells[survey_point_index(table->study->survey, point->id)];

        results_text_format(text, TAB "%s", own != NULL ? own : "-");
    }
    if (table->is_verbose && table->t != NULL) {
        results_text_format(
            text, TAB "%s",
            tradeoff_verdict_name(table->t->rows[index], index == table->t->recommended));
    }
    results_text_char(text, '\n');
}

// --- rows ----------------------------------------------------------------------------------------

static bool is_column(const struct table *table, uint32_t axis)
{
    const struct survey_axis *own = &table->survey->axes[axis];

    return table->t != NULL ? tradeoff_is_varied(own) : own->is_condition && own->n_values > 1;
}

static uint32_t count_columns(const struct table *table)
{
    uint32_t n = 0;

    for (uint32_t a = 0; a < table->survey->n_axes; a++) {
        n += is_column(table, a);
    }
    return n;
}

// Appends the values of a point, or with NULL the names of their axes.
static void add_values(struct table *table, const struct survey_point *point)
{
    const size_t start = table->text.size;

    for (uint32_t a = 0; a < table->survey->n_axes; a++) {
        const struct survey_axis *axis = &table->survey->axes[a];
        char value[RESULTS_UNITS_SIZE];

        if (is_column(table, a)) {
            results_text_add(&table->text, table->text.size > start ? ", " : "");
            results_shown(&table->text, point == NULL ? survey_axis_title(axis)
                                        : point->values[a] != SURVEY_NONE
                                            ? survey_value(axis, point->values[a], value)
                                            : "-");
        }
    }
    if (table->text.size == start) {
        results_shown(&table->text, point != NULL ? point->label : "Setting");
    }
}

static double mean_loss(const struct survey_point *point)
{
    return point->all[SURVEY_LOST_WORK].mean;
}

static bool loses_less(const void *a, const void *b, const void *context)
{
    const struct survey_point *points = ((const struct survey *)context)->points;

    return mean_loss(&points[*(const uint32_t *)a]) < mean_loss(&points[*(const uint32_t *)b]);
}

// Lists all points or, of more than `rows_max`, those with the least lost work and the marked ones.
// Returns the number of the others.
static uint32_t add_points(struct table *table, uint32_t rows_max)
{
    const struct survey *survey = table->survey;
    uint32_t *order = util_calloc((size_t)survey->n_points + 1, sizeof(*order));
    uint32_t n = 0;
    uint32_t n_omitted = 0;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        // Each condition can have a row without the fixes.
        const struct survey *part =
            table->t != NULL ? survey : survey->conditions[survey->points[i].condition].survey;

        order[n] = i;
        n += tradeoff_is_in_grid(part, survey_point_index(part, survey->points[i].id));
    }
    if (n > rows_max) {
        util_sort(order, n, sizeof(*order), loses_less, survey);
    }
    add_values(table, NULL);
    add_headings(table);
    for (uint32_t i = 0; i < n; i++) {
        const bool is_marked =
            order[i] == survey->fixed || (table->t != NULL && order[i] == table->t->center);

        if (n <= rows_max || i < (table->is_verbose ? rows_max : SAMPLE_ROWS) || is_marked) {
            add_values(table, &survey->points[order[i]]);
            add_results(table, order[i]);
        } else {
            n_omitted++;
        }
    }
    free(order);
    return n_omitted;
}

// Lists the points of an axis in the order of its values. Returns their number.
static uint32_t list_line(const struct tradeoff *t, uint32_t axis, uint32_t *line)
{
    const struct survey *survey = t->survey;
    uint32_t n = 0;

    for (uint32_t v = 0; v < survey->axes[axis].n_values; v++) {
        line[v] = SURVEY_NONE;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (tradeoff_is_in_table(t, axis, i) && survey->points[i].values[axis] != SURVEY_NONE) {
            line[survey->points[i].values[axis]] = i;
        }
    }
    for (uint32_t v = 0; v < survey->axes[axis].n_values; v++) {
        line[n] = line[v];
        n += line[v] != SURVEY_NONE;
    }
    return n;
}

// A short table has the first setting's chosen value, its neighbours and the current value. Of any
// other setting, it has only a change. The next length adds all values that are not ruled out, of
// the settings that affect the lost work.
static bool is_listed(const struct tradeoff *t, uint32_t axis, const uint32_t *line, uint32_t n,
                      uint32_t place, bool is_first, enum document_length length)
{
    const struct survey_point *points = t->survey->points;
    const uint32_t chosen = points[t->center].values[axis];
    const uint32_t own =
        t->survey->fixed != SURVEY_NONE ? points[t->survey->fixed].values[axis] : chosen;
    const uint32_t value = points[line[place]].values[axis];
    const bool is_neighbour = (place > 0 && points[line[place - 1]].values[axis] == chosen) ||
                              (place + 1 < n && points[line[place + 1]].values[axis] == chosen);
    const bool matters = fabs(mean_loss(&points[line[0]]) - mean_loss(&points[line[n - 1]])) > 0;
    const bool is_wanted =
        (is_first && is_neighbour) || (length == DOCUMENT_ROWS && (is_first || matters));

    // A short screen has no room for the reason why a value is ruled out.
    return length > DOCUMENT_ROWS || (is_wanted && !choice_rules_out(t->rows[line[place]].step)) ||
           ((is_first || chosen != own) && (value == chosen || value == own));
}

// Lists a section for each setting. Returns the number of rows.
static uint32_t add_lines(struct table *table, enum document_length length)
{
    const struct survey *survey = table->survey;
    uint32_t n_rows = 0;

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t *line = util_calloc((size_t)survey->axes[a].n_values + 1, sizeof(*line));
        const uint32_t n = is_column(table, a) ? list_line(table->t, a, line) : 0;
        const uint32_t first = n_rows;

        table->section = a;
        for (uint32_t i = 0; n > 1 && i < n; i++) {
            char value[RESULTS_UNITS_SIZE];

            if (!is_listed(table->t, a, line, n, i, first == 0, length)) {
                continue;
            }
            if (n_rows++ == first) {
                results_shown(&table->text, survey_axis_title(&survey->axes[a]));
                first == 0 ? add_headings(table) : results_text_char(&table->text, '\n');
            }
            results_text_add(&table->text, "  ");
            results_shown(&table->text,
                          survey_value(&survey->axes[a], survey->points[line[i]].values[a], value));
            add_results(table, line[i]);
        }
        free(line);
    }
    table->section = SURVEY_NONE;
    return n_rows;
}

// --- one table -----------------------------------------------------------------------------------

bool sweep_has_sections(const struct survey *survey)
{
    return !survey->has_earlier_rule &&
           (survey->is_stepwise || survey->n_points > GRID_ROWS_MAX + 1);
}

// The names of several axes would make the first column too wide, so they get a line of their own.
static void add_long_heading(struct table *table, enum document_length from,
                             struct document *document)
{
    const char *all = results_text_string(&table->text);
    const size_t size = strcspn(all, TAB);
    struct results_text shortened = {0};

    if (size > HEADING_COLUMNS_MAX && memchr(all, ',', size) != NULL) {
        document_format(document, DOCUMENT_LEAD, from, "The values are those of %.*s.", (int)size,
                        all);
        results_text_format(&shortened, "Values%s", all + size);
        results_text_release(&table->text);
        table->text = shortened;
    }
}

static void add_table(struct table *table, enum document_length from, enum document_length to,
                      struct document *document)
{
    const struct survey *survey = table->survey;
    const uint32_t first = document->n_blocks;
    const bool has_sections = table->t != NULL && sweep_has_sections(survey) &&
                              (survey->is_stepwise || from < DOCUMENT_VERBOSE);
    uint32_t n_omitted = 0;
    char alignment[16] = "l";

    table->is_verbose = from == DOCUMENT_VERBOSE;
    table->lacks_reasons = to < DOCUMENT_MEDIUM;
    // A screen has room for the change unless it has the wrong output, or many values in a row.
    const bool is_wide = table->has_wrong || (!has_sections && count_columns(table) > 2);

    table->has_change = survey->fixed != SURVEY_NONE && (table->is_verbose || !is_wide);
    if (!has_sections || add_lines(table, to) == 0) {
        n_omitted = add_points(table, table->is_verbose ? VERBOSE_ROWS_MAX : GRID_ROWS_MAX);
    }
    if (survey->current != SURVEY_NONE && survey->points[survey->current].n_runs > 0 &&
        !tradeoff_is_in_grid(survey, survey->current) && to >= DOCUMENT_MEDIUM) {
        results_text_add(&table->text, "No fixes,");
        add_results(table, survey->current);
    }
    add_long_heading(table, from, document);
    size_t n = 1;

    for (const char *at = table->text.data; *at != '\n'; at++) {
        alignment[n] = 'r';
        n += *at == TAB[0];
    }
    alignment[n] = '\0';
    alignment[n - 1] = table->is_verbose && table->t != NULL ? 'l' : 'r';
    document_add(document, DOCUMENT_TABLE, from, alignment, &table->text);
    if (n_omitted > 0) {
        document_format(document, DOCUMENT_TEXT, from,
                        "%" PRIu32 " rows with more lost work are omitted.", n_omitted);
    }
    document_limit(document, first, to);
}

static void describe_failure(const struct survey *survey, const struct survey_setup *setup,
                             struct results_text *text)
{
    bool has_one_type = setup->failure < SCENARIO_FAILURE_SCENARIO &&
                        setup->failure != SCENARIO_FAILURE_NONE &&
                        (setup->n_faults == 1 || setup->adds_failure);

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];

        has_one_type &=
            axis->n_values < 2 || (strcmp(axis->path, "failure") != 0 &&
                                   (setup->adds_failure || strncmp(axis->path, "faults", 6) != 0));
    }
    results_text_add(text, has_one_type          ? scenario_failure_info(setup->failure)->phrase
                           : setup->n_faults > 0 ? "the simulated faults"
                                                 : "no failure");
    if (has_one_type && setup->adds_failure) {
        results_text_add(text, " at random times");
    }
}

static void add_caption(const struct table *table, const struct tradeoff *t, const char *condition,
                        enum document_length from, struct document *document)
{
    struct results_text text = {0};

    if (condition[0] != '\0') {
        results_shown(&text, condition);
        results_text_add(&text, ": ");
    }
    results_text_add(&text, text.size > 0 ? "means with " : "Means with ");
    describe_failure(table->survey, &t->setup, &text);
    results_text_format(&text, "%s%s%s:", table->survey->has_fixes ? ", and all fixes" : "",
                        study_departs_from_rows(table->study) ? " (not the advised options)" : "",
                        table->survey->has_usual_io ? "; I/O without failure" : "");
    document_add(document, DOCUMENT_LEAD, from, NULL, &text);
}

static bool has_same_objection(const struct tradeoff *t, uint32_t a, uint32_t b)
{
    return t->rows[a].step == t->rows[b].step && t->rows[a].rule == t->rows[b].rule;
}

// Whether no point with the same objection is nearer to the center, and so names fewer settings.
static bool is_nearest(const struct tradeoff *t, uint32_t point)
{
    const struct survey *survey = t->survey;
    const struct survey_point *center = &survey->points[t->center];
    const uint32_t distance = survey_distance(survey, center, &survey->points[point]);

    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (has_same_objection(t, i, point) &&
            survey_distance(survey, center, &survey->points[i]) < distance) {
            return false;
        }
    }
    return true;
}

// One line for each reason, with one point that has it.
static void add_objections(const struct tradeoff *t, enum document_length from,
                           struct document *document)
{
    const struct survey *survey = t->survey;
    uint32_t named[OBJECTIONS_MAX];

    for (uint32_t i = 0, n = 0; i < survey->n_points && n < OBJECTIONS_MAX; i++) {
        struct results_text text = {0};
        uint32_t k = 0;

        while (k < n && !has_same_objection(t, named[k], i)) {
            k++;
        }
        if (k < n || !choice_rules_out(t->rows[i].step) || !is_nearest(t, i)) {
            continue;
        }
        // A stepwise sweep has varied one setting of such a point, around some center.
        const struct survey_point *center = &survey->points[t->center];

        for (uint32_t a = 0; a < survey->n_axes; a++) {
            center = tradeoff_is_in_table(t, a, i) && t->centers[a] != i
                         ? &survey->points[t->centers[a]]
                         : center;
        }
        tradeoff_describe_values(survey, &survey->points[i], i != t->center ? center : NULL, " ",
                                 &text);
        results_text_add(&text, text.size > 0 ? ": " : "");
        tradeoff_describe_reason(&survey->points[i], t->rows[i], &text);
        results_text_char(&text, '.');
        named[n++] = i;
        document_add(document, DOCUMENT_NOTE, from, "Avoid", &text);
    }
}

// `t` describes the runs, and `is_compared` says whether the rows are its points.
static void add_tables(const struct study *study, const struct tradeoff *t, bool is_compared,
                       const char *condition, enum document_length from, struct document *document)
{
    struct table table = {.study = study,
                          .t = is_compared ? t : NULL,
                          .survey = is_compared ? t->survey : study->survey,
                          .work = sweep_find_unit(study->survey, SURVEY_LOST_WORK),
                          .delay = sweep_find_unit(study->survey, SURVEY_DELAY),
                          .section = SURVEY_NONE};

    for (uint32_t i = 0; !table.has_wrong && i < table.survey->n_points; i++) {
        table.has_wrong = tradeoff_count(&table.survey->points[i]).wrong > 0;
    }
    add_caption(&table, t, condition, from, document);
    if (from < DOCUMENT_VERBOSE) {
        add_table(&table, DOCUMENT_SHORTEST, DOCUMENT_SHORT, document);
        add_table(&table, DOCUMENT_ROWS, DOCUMENT_ROWS, document);
        add_table(&table, DOCUMENT_MEDIUM, DOCUMENT_FULL, document);
    }
    add_table(&table, DOCUMENT_VERBOSE, DOCUMENT_VERBOSE, document);
    if (is_compared) {
        add_objections(t, from > DOCUMENT_MEDIUM ? from : DOCUMENT_MEDIUM, document);
    }
}

// --- conditions ----------------------------------------------------------------------------------

static void add_summary(const struct study *study, struct document *document)
{
    const struct util_unit work = sweep_find_unit(study->survey, SURVEY_LOST_WORK);
    struct results_text text = {0};

    results_text_format(&text,
                        "Condition" TAB "Best setting" TAB "Failed" TAB "Wrong" UNIT "output" TAB
                        "Lost" UNIT "%s" TAB "Change" UNIT "95%% CI\n",
                        work.name);
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const struct tradeoff *t = &study->tradeoffs[c];

        if (!study_has_runs(study, c)) {
            continue;
        }
        const struct survey_point *point = &t->survey->points[t->center];
        const struct choice_cell cell = tradeoff_count(point);
        const struct claim change = tradeoff_lost_change(t->survey, t->center);

        results_shown(&text, study->survey->conditions[c].label);
        results_text_add(&text, t->best != SURVEY_NONE ? TAB : TAB "none");
        if (t->best != SURVEY_NONE) {
            tradeoff_describe_values(t->survey, point, NULL, " ", &text);
        }
        results_text_format(&text, TAB "%" PRIu32 "/%" PRIu32 TAB "%" PRIu32, cell.failed,
                            cell.runs, cell.wrong);
        table_add_mean(point, SURVEY_LOST_WORK, work, &text);
        results_text_add(&text, t->survey->fixed != SURVEY_NONE ? TAB : TAB "-");
        if (t->survey->fixed != SURVEY_NONE) {
            tradeoff_describe_change(&change, false, &text);
        }
        results_text_char(&text, '\n');
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_SHORTEST, "llrrrr", &text);
}

void study_add_tables(const struct study *study, struct document *document)
{
    const struct survey *survey = study->survey;

    if (!study->has_choice) {
        add_tables(study, &study->tradeoffs[study->shown], false, "", DOCUMENT_SHORTEST, document);
        return;
    }
    if (study->n_with_runs > 1) {
        add_summary(study, document);
    }
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        const bool is_shown = c == study->shown || study->n_with_runs <= FEW_CONDITIONS;

        if (study_has_runs(study, c)) {
            add_tables(study, &study->tradeoffs[c], true, survey->conditions[c].label,
                       is_shown ? DOCUMENT_SHORTEST : DOCUMENT_VERBOSE, document);
        }
    }
}
