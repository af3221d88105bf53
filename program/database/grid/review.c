// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/grid/review.h"

#include <stdio.h>
#include <string.h>

#include "database/grid/parts.h"
#include "database/rerun.h"
#include "hazards/heap.h"
#include "hazards/keys.h"
#include "hazards/print.h"
#include "loader/flink_keys.h"
#include "util/allocate.h"
#include "util/stored.h"

#define EAGER_POINTS_MAX 256u

// Of recorded durations and sizes, the database has only a digest. Replaces each by a constant.
// Returns whether there was one.
static bool replace_digests(const char *canonical, struct util_text *text)
{
    bool has_digests = false;

    for (struct stored_line line; stored_next(&canonical, "", &line);) {
        if (stored_value_contains(&line, ", digest: ")) {
            util_text_format(text, "%.*s = %s\n", line.path_size, line.path,
                             stored_path_ends_with(&line, ".output") ? "1 mb" : "1 s");
            has_digests = true;
        } else {
            util_text_format(text, "%.*s\n", line.size, line.path);
        }
    }
    return has_digests;
}

int grid_review_init(struct grid_review *review, const struct grid *grid,
                     const struct grid_point *point)
{
    const struct scenario_overrides none = {0};
    struct util_text canonical = {0};
    struct util_text replaced = {0};
    struct util_text yaml = {0};
    int status = SCENARIO_INVALID;
    int code = grid_read_scenario(grid, point, &canonical);
    bool has_digests = replace_digests(util_text_string(&canonical), &replaced);

    memset(review, 0, sizeof(*review));
    if (code == SQLITE_OK && database_rerun_scenario(util_text_string(&replaced), &yaml)) {
        status = scenario_parse(&review->scenario, "the scenario", yaml.data, yaml.size, &none);
    }
    if (status == SCENARIO_OK) {
        review->restored = !has_digests;
        review->context = hazard_context_of_scenario(&review->scenario);
        review->heap_estimated_bytes = hazard_job_heap_bytes(
            &review->context.job, review->scenario.config.options.snapshot_min_pause_ns);
        hazard_job_observe_heap(&review->context.job,
                                review->scenario.config.options.snapshot_min_pause_ns,
                                point->heap_needed_bytes);
        // The constants say nothing about the job, so its options are checked without one.
        review->context.job = has_digests ? (struct hazard_job){0} : review->context.job;
        hazard_lint(&review->context, &review->report);
    } else if (status == SCENARIO_ENOMEM) {
        database_check(grid->queries, SQLITE_NOMEM);
    }
    util_text_release(&canonical);
    util_text_release(&replaced);
    util_text_release(&yaml);
    return grid->queries->code;
}

void grid_review_borrow(struct grid_review *review, const struct scenario *scenario)
{
    *review =
        (struct grid_review){.restored = true, .context = hazard_context_of_scenario(scenario)};
    review->context.today = scenario->today[0] != '\0' ? scenario->today : NULL;
    hazard_lint(&review->context, &review->report);
}

void grid_review_release(struct grid_review *review)
{
    hazard_report_release(&review->report);
    scenario_release(&review->scenario);
}

// Returns the Flink option that an axis varies, or NULL.
static const struct scenario_option *option_of(const char *path)
{
    const char *key = scenario_flink_key_of_path(path);

    return key != NULL ? scenario_options_find(SCENARIO_SECTION_CONFIG, key) : NULL;
}

static void lint_with_default(const struct grid_review *review,
                              const struct scenario_option *option, struct hazard_report *report)
{
    struct hazard_finding reset = {.fix = {.options = {{.key = option->key}}, .n_options = 1}};
    struct hazard_report applied = {.findings = &reset, .n_findings = 1};
    struct hazard_context context = review->context;

    (void)snprintf(reset.fix.options[0].value, HAZARD_VALUE_SIZE, "%s", option->fallback);
    context.applied = &applied;
    hazard_lint(&context, report);
}

// Returns the rule that rejects the point's value of the axis `path`, or NULL.
static const struct hazard *review_value(const struct grid_review *review, const char *path)
{
    const struct scenario_option *option = option_of(path);
    const struct hazard *flagged = NULL;
    struct hazard_report with_default;

    if (option == NULL || review->report.n_errors + review->report.n_warnings == 0) {
        return NULL;
    }
    const struct hazard_finding *rejecting = run_rule_rejecting(&review->report, option->key);

    // The hang that speculative execution brings has a cheap fix in another option, and shows in
    // the runs. Turning speculation off for it would cost far more.
    if (rejecting != NULL || option->fallback == NULL ||
        scenario_flink_is_of_speculation(option->key)) {
        return rejecting != NULL ? rejecting->hazard : NULL;
    }
    // The value causes the findings that Flink's default does not have, unless it is a fix itself.
    lint_with_default(review, option, &with_default);
    const bool is_fix = run_rule_rejecting(&with_default, option->key) != NULL;

    for (uint32_t i = 0; !is_fix && flagged == NULL && i < review->report.n_findings; i++) {
        if (run_rule_is_new(&review->report.findings[i], &with_default)) {
            flagged = review->report.findings[i].hazard;
        }
    }
    hazard_report_release(&with_default);
    return flagged;
}

// That needs a source. A real job has one, even if its scenario leaves it out.
static bool can_stop_logging(const struct model_config *config, const char *path)
{
    const struct scenario_option *option = option_of(path);

    return config->profile == RECOUP_PROFILE_FLINK_1_20 &&
           config->options.snapshot_min_pause_ns < HAZARD_SAFE_PAUSE_MIN_NS && option != NULL &&
           strcmp(option->key, KEY_MIN_PAUSE) == 0;
}

static bool reports_error(const struct grid_review *review, const struct hazard *rule)
{
    const struct hazard_finding *finding = hazard_report_find(&review->report, rule);

    return finding != NULL && finding->severity == HAZARD_ERROR;
}

void grid_review_setting(const struct grid_review *review, const char *path,
                         struct grid_setting *setting)
{
    setting->flagged = review_value(review, path);
    setting->is_error = reports_error(review, setting->flagged);
    // A scenario that cannot be restored has a zeroed pause, which says nothing.
    setting->can_stop_logging = review->context.scenario != NULL &&
                                can_stop_logging(&review->context.scenario->config, path);
}

static void flag_point(const struct grid *grid, struct grid_point *point)
{
    struct grid_review review;

    grid_review_init(&review, grid, point);
    point->pending = false;
    point->unchecked = !review.restored;
    point->heap_estimated_bytes = point->heap_needed_bytes > 0 ? review.heap_estimated_bytes : 0;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        grid_review_setting(&review, grid->axes[a].path, &point->settings[a]);
        if (point->flagged == NULL) {
            point->flagged = point->settings[a].flagged;
        }
    }
    grid_review_release(&review);
}

int grid_flag_point(const struct grid *grid, const struct grid_point *selected)
{
    if (!selected->pending) {
        return grid->queries->code;
    }
    struct grid_point *point = &grid->points[selected - grid->points];

    if (point->n_members > 0) {
        for (uint32_t m = 0; m < point->n_members; m++) {
            grid_flag_point(grid->source, point->members[m]);
        }
        grid_pool_flags(grid, point);
    } else {
        flag_point(grid, point);
    }
    return grid->queries->code;
}

void grid_flag_points(struct grid *grid)
{
    bool has_options = false;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];

        has_options = has_options || option_of(axis->path) != NULL ||
                      (!axis->is_condition && strcmp(axis->path, SCENARIO_SWEEP_CONFIG_AXIS) == 0);
    }
    for (uint32_t i = 0; has_options && i < grid->n_points; i++) {
        grid->points[i].pending = grid->points[i].n_runs > 0;
        if (grid->n_points <= EAGER_POINTS_MAX) {
            grid_flag_point(grid, &grid->points[i]);
        }
    }
}

static void describe_flag(const struct grid *grid, const struct grid_point *point,
                          struct util_text *lines)
{
    struct grid_review review;
    struct hazard_finding finding;
    int code = grid_review_init(&review, grid, point);

    if (code == SQLITE_OK) {
        util_text_format(lines, "Do not use the best configuration as it is. %s: %s. ",
                         point->flagged->name, point->flagged->title);
        if (grid_exceeds_heap(point)) {
            util_text_format(
                lines, "It needs %s. ",
                hazard_heap_words(point->heap_needed_bytes, point->heap_stated_bytes).text);
        }
        if (review.restored) {
            hazard_remedy(&review.context, point->flagged, &finding);
            hazard_print_remedy(&finding, lines);
        } else {
            util_text_add(lines, point->flagged->remedy);
        }
        util_text_char(lines, '\n');
    } else {
        util_fatal(sqlite3_errstr(code));
    }
    grid_review_release(&review);
}

void grid_describe_flags(const struct grid *grid, const struct grid_point *chosen,
                         struct util_text *lines)
{
    const struct hazard *accepted = grid->accepts_duplicates ? hazard_find("SINK-TWICE") : NULL;

    if (chosen->flagged != NULL && chosen->flagged != accepted) {
        describe_flag(grid, chosen, lines);
        return;
    }
    if (chosen->unchecked) {
        util_text_add(lines,
                      "After you apply the changes, run `recoup lint` on the job to check the "
                      "new values.\n");
    }
    for (uint32_t h = 0, count = hazard_count(); h < count; h++) {
        const struct hazard *rule = hazard_at(h);
        uint32_t n = 0;

        for (uint32_t i = 0; i < grid->n_points; i++) {
            n += grid->points[i].flagged == rule ? 1 : 0;
        }
        if (n > 0 && rule != accepted) {
            util_text_format(lines, "%s rules out %s%u of %u configurations: %s.\n", rule->name,
                             grid->n_points > EAGER_POINTS_MAX ? "at least " : "", n,
                             grid->n_points, rule->title);
        }
    }
}

void grid_describe_violations(const struct grid *grid, const struct grid_point *point,
                              struct util_text *lines)
{
    struct grid_review review;
    int code = grid_review_init(&review, grid, point);

    if (code == SQLITE_OK) {
        run_violations_describe(review.restored ? &review.context : NULL, point->violations,
                                point->n_violations, point->n_runs + point->n_omitted_runs, lines);
    } else {
        util_fatal(sqlite3_errstr(code));
    }
    grid_review_release(&review);
}
