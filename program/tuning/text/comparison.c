// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of a comparison of files: a row for each failure type, and a column for each file.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "hazards/catalogue.h"
#include "tuning/text/text.h"
#include "util/names.h"
#include "util/shown.h"

#define DESCRIBED_FILES_MAX 3u // besides the base; the table has the others
#define TAB DOCUMENT_CELL

// --- names ---------------------------------------------------------------------------------------

uint32_t comparison_file_at(const struct comparison *c, uint32_t column)
{
    return column == 0 ? c->base : column <= c->base ? column - 1 : column;
}

static bool is_as_written(const struct comparison *c, uint32_t file)
{
    return file == c->base && c->has_own_base;
}

static const char *path_of(const struct comparison *c, uint32_t file)
{
    return comparison_point(c, 0, file)->settings[c->axis].text;
}

// A listed file can equal the job's own configuration, and then keeps its name.
static void add_name(const struct comparison *c, uint32_t file, const char *own,
                     struct util_text *text)
{
    char value[UTIL_UNITS_SIZE];

    if (strcmp(path_of(c, file), SCENARIO_SWEEP_OWN_CONFIG) == 0) {
        util_text_add(text, own);
        return;
    }
    const char *label = grid_value(&c->grid->axes[c->axis], file, value);
    const char *name = util_base_name(path_of(c, file));
    const char *stem = util_base_name(label);

    // The label of a.yaml is "a", which a sentence would turn into an article.
    util_shown(text, label);
    if (util_starts_with(name, stem) && name[strlen(stem)] == '.') {
        util_shown(text, name + strlen(stem));
    }
    util_text_add(text, is_as_written(c, file) ? " (as written)" : "");
}

void comparison_name_file(const struct comparison *c, uint32_t file, struct util_text *text)
{
    add_name(c, file, "As written", text);
}

// The failure type of a case, if nothing else tells it from the others; or SCENARIO_FAILURE_COUNT.
static enum scenario_failure_type type_of(const struct comparison *c, uint32_t in_case)
{
    const struct grid_setup *setup = &c->rankings[in_case].setup;

    for (const struct grid_axis *a = c->grid->axes; a < c->grid->axes + c->grid->n_axes; a++) {
        if (a->is_condition && a->n_values > 1 &&
            strcmp(a->path, SCENARIO_SWEEP_FAILURE_AXIS) != 0) {
            return SCENARIO_FAILURE_COUNT;
        }
    }
    return setup->adds_failure   ? setup->failure
           : setup->n_faults > 0 ? SCENARIO_FAILURE_SCENARIO
                                 : SCENARIO_FAILURE_NONE;
}

void comparison_name_case(const struct comparison *c, uint32_t in_case, struct util_text *text)
{
    const enum scenario_failure_type type = type_of(c, in_case);

    util_shown(text, type != SCENARIO_FAILURE_COUNT ? scenario_failure_info(type)->label
                                                    : c->grid->conditions[in_case].label);
}

static enum grid_metric metric_of(enum rating_measure measure)
{
    return measure == RATING_LOST_WORK ? GRID_LOST_WORK
           : measure == RATING_DELAY   ? GRID_DELAY
                                       : GRID_MAKESPAN;
}

void comparison_name_measure(const struct comparison *c, enum rating_measure measure,
                             struct util_text *text)
{
    static const char *const names[COMPARISON_MEASURES] = {"Failed runs", "Wrong output",
                                                           "Lost work", "Delay"};

    util_text_add(text, names[measure]);
    if (measure >= RATING_LOST_WORK) {
        util_text_format(text, " (%s)", sweep_find_unit(c->grid, metric_of(measure)).name);
    }
}

// --- figures -------------------------------------------------------------------------------------

static uint32_t count_of(const struct grid_point *point, enum rating_measure measure)
{
    const struct choice_cell cell = ranking_count(point);

    return measure == RATING_FAILED ? cell.failed : cell.silent;
}

bool comparison_has_measure(const struct comparison *c, enum rating_measure measure)
{
    bool has_any = measure >= RATING_LOST_WORK;

    for (uint32_t i = 0; !has_any && i < c->grid->n_points; i++) {
        has_any = count_of(&c->grid->points[i], measure) > 0;
    }
    return has_any;
}

// A job that does not start loses no work, which is no gain.
static bool both_start(const struct comparison *c, uint32_t a, uint32_t b)
{
    return c->objections[a].blocking == NULL && c->objections[b].blocking == NULL;
}

// The table counts accepted wrong output too, and so must its marks.
static enum claim_state rate_cell(const struct comparison *c, uint32_t in_case, uint32_t file,
                                  enum rating_measure measure)
{
    struct ranking t = c->rankings[in_case];

    if (!both_start(c, c->base, file) && measure != RATING_FAILED) {
        return CLAIM_UNKNOWN;
    }
    t.terms.accepted_causes = 0;
    return ranking_rate(&t, comparison_point(c, in_case, c->base),
                        comparison_point(c, in_case, file), RATING_ONLY(measure))
        .of[measure]
        .state;
}

double comparison_describe_cell(const struct comparison *c, uint32_t in_case, uint32_t file,
                                enum rating_measure measure, struct util_text *text)
{
    const struct grid_point *point = comparison_point(c, in_case, file);
    const enum claim_state state = rate_cell(c, in_case, file, measure);
    const char *mark = state == CLAIM_WORSE ? " !" : state == CLAIM_BETTER ? " *" : "  ";

    if (measure < RATING_LOST_WORK) {
        const uint32_t runs = ranking_count(point).runs;

        util_text_format(text, "%" PRIu32 "/%" PRIu32 "%s", count_of(point, measure), runs, mark);
        return (double)count_of(point, measure) / runs;
    }
    util_text_add(text, measure == RATING_DELAY && point->outcomes.has_early_cut ? ">" : "");
    sentence_add_mean(c->grid, point, metric_of(measure), false, text);
    util_text_add(text, mark);
    return point->all[metric_of(measure)].mean;
}

void comparison_explain_marks(const struct comparison *c, struct util_text *text)
{
    util_text_add(text, "* is clearly better than ");
    add_name(c, c->base, "the job as written", text);
    util_text_add(text, ", and ! clearly worse. No file has any added fix.");
}

// --- the answer ----------------------------------------------------------------------------------

static void add_occasion(const struct comparison *c, uint32_t in_case, struct util_text *text)
{
    const enum scenario_failure_type type = type_of(c, in_case);

    if (type == SCENARIO_FAILURE_COUNT) {
        util_text_add(text, "with ");
        util_shown(text, c->grid->conditions[in_case].label);
    } else {
        util_text_add(text, scenario_failure_occasion(type).text);
    }
}

// Failed runs and wrong output come before costs. Among equals, the larger change does.
static uint32_t find_example(const struct comparison *c, uint32_t from, uint32_t to,
                             enum claim_state state)
{
    uint32_t found = GRID_NONE;
    double largest = -1;

    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        const struct rating rating = comparison_rate(c, k, from, to);
        const struct rating_change change = rating.of[rating.deciding];
        const double difference = fabs(change.after - change.before);
        const double size = rating.deciding < RATING_LOST_WORK
                                ? 1 + difference
                                : difference / fmax(1, fabs(change.after) + fabs(change.before));

        if (rating.overall == state && size > largest) {
            largest = size;
            found = k;
        }
    }
    return found;
}

// Appends "after a node loss, where 0 of 40 runs fail instead of 28".
static void add_example(const struct comparison *c, uint32_t from, uint32_t to,
                        enum claim_state state, struct util_text *text)
{
    static const char *const verbs[RATING_MEASURES] = {[RATING_FAILED] = "fail",
                                                       [RATING_WRONG] = "have wrong output",
                                                       [RATING_LOST_WORK] = "it loses",
                                                       [RATING_DELAY] = "its delay is",
                                                       [RATING_DURATION] = "the job takes"};
    const uint32_t k = find_example(c, from, to, state);
    const enum rating_measure measure = comparison_rate(c, k, from, to).deciding;
    const struct grid_point *before = comparison_point(c, k, from);
    const struct grid_point *after = comparison_point(c, k, to);

    add_occasion(c, k, text);
    if (measure < RATING_LOST_WORK) {
        util_text_format(text, ", where %" PRIu32 " of %" PRIu32 " runs %s instead of %" PRIu32,
                         count_of(after, measure), ranking_count(after).runs, verbs[measure],
                         count_of(before, measure));
        return;
    }
    util_text_format(text, ", where %s ", verbs[measure]);
    sentence_add_mean(c->grid, after, metric_of(measure), true, text);
    util_text_add(text, " instead of ");
    sentence_add_mean(c->grid, before, metric_of(measure), false, text);
}

static void add_cases(const struct comparison *c, uint32_t from, uint32_t to,
                      enum claim_state state, struct util_text *text)
{
    const uint32_t n = comparison_count(c, from, to, state);

    if (n > 1) {
        util_text_format(text, "in %" PRIu32 " of %" PRIu32 " %s, most of all ", n,
                         c->grid->n_conditions,
                         type_of(c, 0) != SCENARIO_FAILURE_COUNT ? "failure types" : "conditions");
    }
    add_example(c, from, to, state, text);
}

static void describe_pair(const struct comparison *c, uint32_t from, uint32_t to,
                          struct util_text *text)
{
    const bool is_better = comparison_count(c, from, to, CLAIM_BETTER) > 0;
    const bool is_worse = comparison_count(c, from, to, CLAIM_WORSE) > 0;
    // A rule has decided, so the sentence must not seem to contradict the answer.
    const bool is_overruled =
        comparison_rejecting_rule(c, from) != NULL || comparison_rejecting_rule(c, to) != NULL;

    if (!both_start(c, from, to)) {
        return;
    }
    util_text_add(text, is_overruled ? " In the runs alone, " : " ");
    add_name(c, to, "the job as written", text);
    util_text_add(text, is_better  ? " is better than "
                        : is_worse ? " is worse than "
                                   : " does not clearly differ from ");
    add_name(c, from, "the job as written", text);
    if (is_better || is_worse) {
        util_text_char(text, ' ');
        add_cases(c, from, to, is_better ? CLAIM_BETTER : CLAIM_WORSE, text);
    }
    if (is_better && is_worse) {
        util_text_add(text, ". But it is worse ");
        add_cases(c, from, to, CLAIM_WORSE, text);
    }
    util_text_char(text, '.');
}

// Only a file that is ruled out can beat the best one.
static bool is_best_beaten(const struct comparison *c)
{
    for (uint32_t file = 0; file < c->n_files; file++) {
        if (file != c->best && both_start(c, c->best, file) &&
            comparison_count(c, c->best, file, CLAIM_BETTER) > 0) {
            return true;
        }
    }
    return false;
}

static void add_only_occasion(const struct comparison *c, struct util_text *text)
{
    if (c->grid->n_conditions == 1) {
        util_text_char(text, ' ');
        add_occasion(c, 0, text);
    }
}

void comparison_describe_best(const struct comparison *c, struct util_text *text)
{
    if (c->best == GRID_NONE) {
        util_text_add(text, "No file is best");
        add_only_occasion(c, text);
        if (c->grid->n_conditions > 1) {
            util_text_add(text, type_of(c, 0) != SCENARIO_FAILURE_COUNT
                                    ? " after every type of failure"
                                    : " in every condition");
        }
    } else if (is_as_written(c, c->best) && !is_best_beaten(c)) {
        util_text_add(text, "No file is clearly better than the job as written");
    } else {
        add_name(c, c->best, "The job as written", text);
        util_text_add(text, " is best");
        add_only_occasion(c, text);
    }
    util_text_char(text, '.');
}

static void describe_rule(const struct comparison *c, uint32_t file, struct util_text *text)
{
    const struct hazard *rule = comparison_rejecting_rule(c, file);

    if (rule != NULL) {
        util_text_add(text, " Avoid ");
        add_name(c, file, "the job as written", text);
        util_text_format(text, ": %s (%s).", rule->title, rule->name);
    }
}

// A comparison of the base with the leader names the base's failed runs only if those decide it.
static void describe_failing_base(const struct comparison *c, struct util_text *text)
{
    const uint32_t example = find_example(c, c->base, c->leader, CLAIM_BETTER);
    struct choice_cell worst = {0};
    uint32_t worst_case = 0;

    if (example != GRID_NONE &&
        comparison_rate(c, example, c->base, c->leader).deciding == RATING_FAILED) {
        return;
    }
    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        const struct choice_cell cell = ranking_count(comparison_point(c, k, c->base));

        if (cell.failed > worst.failed) {
            worst = cell;
            worst_case = k;
        }
    }
    if (worst.failed > 0) {
        util_text_char(text, ' ');
        add_name(c, c->base, "The job as written", text);
        util_text_format(text, " fails %" PRIu32 " of %" PRIu32 " runs ", worst.failed, worst.runs);
        add_occasion(c, worst_case, text);
        util_text_char(text, '.');
    }
}

// The leader is compared with the base, and every other file with the leader.
void comparison_describe_reasons(const struct comparison *c, struct util_text *text)
{
    for (uint32_t column = 0; column < c->n_files; column++) {
        describe_rule(c, comparison_file_at(c, column), text);
    }
    describe_failing_base(c, text);
    if (c->leader != c->base) {
        describe_pair(c, c->base, c->leader, text);
    }
    for (uint32_t column = 1; column < c->n_files && column <= DESCRIBED_FILES_MAX; column++) {
        if (comparison_file_at(c, column) != c->leader) {
            describe_pair(c, c->leader, comparison_file_at(c, column), text);
        }
    }
}

// --- the tables ----------------------------------------------------------------------------------

static void add_measure(const struct comparison *c, enum rating_measure measure,
                        struct util_text *text)
{
    const bool is_first = text->size == 0;

    comparison_name_measure(c, measure, text);
    for (uint32_t column = 0; is_first && column < c->n_files; column++) {
        util_text_add(text, TAB);
        comparison_name_file(c, comparison_file_at(c, column), text);
        util_text_add(text, "  ");
    }
    util_text_char(text, '\n');
    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        util_text_add(text, "  ");
        comparison_name_case(c, k, text);
        for (uint32_t column = 0; column < c->n_files; column++) {
            util_text_add(text, TAB);
            (void)comparison_describe_cell(c, k, comparison_file_at(c, column), measure, text);
        }
        util_text_char(text, '\n');
    }
}

static void add_usual_cell(const struct grid_point *point, enum grid_metric metric,
                           struct util_text *text)
{
    const double mean = point->all[metric].mean;
    char words[UTIL_UNITS_SIZE];

    if (metric == GRID_BYTES) {
        util_text_add(text, util_size(words, (uint64_t)llround(mean)));
    } else {
        util_text_format(text, "%.0f", mean);
    }
}

// The duration without a failure, from the runs that have measured it.
static void add_usual_duration(const struct comparison *c, uint32_t file, struct util_text *text)
{
    struct run_spread most = {0};
    char words[UTIL_UNITS_SIZE];

    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        const struct run_spread own = grid_summarize_faultless(comparison_point(c, k, file));

        most = own.n > most.n ? own : most;
    }
    util_text_add(text, most.n > 0 ? util_duration(words, llround(most.mean)) : "-");
}

static void add_usual_runs(const struct comparison *c, struct util_text *text)
{
    static const struct {
        enum grid_metric metric;
        const char *name;
    } rows[] = {{GRID_MAKESPAN, "Duration"}, {GRID_BYTES, "Written"}, {GRID_REQUESTS, "Requests"}};

    util_text_add(text, "Without a failure\n");
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        util_text_format(text, "  %s", rows[i].name);
        for (uint32_t column = 0; column < c->n_files; column++) {
            const uint32_t file = comparison_file_at(c, column);

            util_text_add(text, TAB);
            if (rows[i].metric == GRID_MAKESPAN) {
                add_usual_duration(c, file, text);
            } else {
                add_usual_cell(comparison_point(c, 0, file), rows[i].metric, text);
            }
            util_text_add(text, "  ");
        }
        util_text_char(text, '\n');
    }
}

static void add_causes(const struct comparison *c, struct document *document)
{
    struct util_text text = {0};

    for (uint32_t column = 0; column < c->n_files; column++) {
        const uint32_t file = comparison_file_at(c, column);
        struct run_outcomes all = {0};

        for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
            run_outcomes_merge(&all, &comparison_point(c, k, file)->outcomes);
        }
        if (all.bad > 0) {
            comparison_name_file(c, file, &text);
            util_text_add(&text, ": ");
            run_outcomes_explain(&all, &text);
            util_text_add(&text, ".\n");
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Causes", &text);
}

void comparison_add_tables(const struct comparison *c, struct document *document)
{
    struct util_text text = {0};
    struct util_text alignment = {0};

    util_text_char(&alignment, 'l');
    for (uint32_t file = 0; file < c->n_files; file++) {
        util_text_char(&alignment, 'r');
    }
    for (enum rating_measure measure = 0; measure < COMPARISON_MEASURES; measure++) {
        if (comparison_has_measure(c, measure)) {
            add_measure(c, measure, &text);
        }
    }
    add_usual_runs(c, &text);
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, util_text_string(&alignment), &text);
    util_text_release(&alignment);
    comparison_explain_marks(c, &text);
    util_text_add(&text, comparison_has_measure(c, RATING_FAILED) ? "" : " No run fails.");
    util_text_add(&text,
                  comparison_has_measure(c, RATING_WRONG) ? "" : " No run has wrong output.");
    document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
    add_causes(c, document);
}
