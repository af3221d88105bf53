// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/comparison.h"

#include <string.h>

#include "database/grid/review.h"
#include "tuning/stored/findings.h"

uint32_t comparison_index(const struct comparison *c, uint32_t in_case, uint32_t file)
{
    const struct grid_condition *condition = &c->grid->conditions[in_case];

    for (uint32_t i = 0; i < condition->n_points; i++) {
        const struct grid_point *point = &c->grid->points[condition->points[i]];

        if (point->values[c->axis] == file && point->n_runs > 0) {
            return i;
        }
    }
    return GRID_NONE;
}

const struct grid_point *comparison_point(const struct comparison *c, uint32_t in_case,
                                          uint32_t file)
{
    return &c->grid->conditions[in_case].grid->points[comparison_index(c, in_case, file)];
}

struct rating comparison_rate(const struct comparison *c, uint32_t in_case, uint32_t from,
                              uint32_t to)
{
    return ranking_rate(&c->rankings[in_case], comparison_point(c, in_case, from),
                        comparison_point(c, in_case, to), RATING_WITHOUT_IO);
}

uint32_t comparison_count(const struct comparison *c, uint32_t from, uint32_t to,
                          enum claim_state state)
{
    uint32_t n = 0;

    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        n += comparison_rate(c, k, from, to).overall == state;
    }
    return n;
}

static uint32_t find_axis(const struct grid *grid)
{
    uint32_t found = GRID_NONE;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];

        if (!ranking_is_varied(axis)) {
            continue;
        }
        if (strcmp(axis->path, SCENARIO_SWEEP_CONFIG_AXIS) != 0 ||
            axis->n_values > COMPARISON_FILES_MAX) {
            return GRID_NONE;
        }
        found = a;
    }
    return found;
}

static bool has_all_points(const struct comparison *c)
{
    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        for (uint32_t file = 0; file < c->n_files; file++) {
            if (comparison_index(c, k, file) == GRID_NONE) {
                return false;
            }
        }
    }
    return true;
}

static const struct hazard *find_damage(const struct grid *grid, const struct grid_point *point,
                                        const struct sweep_findings *findings)
{
    if (findings->of_files.damaging_rule != NULL) {
        return findings->of_files.damaging_rule;
    }
    if (findings->new_issue != NULL && findings->new_issue->impact == HAZARD_WRONG_OUTPUT) {
        return findings->new_issue;
    }
    return findings->limits_duplicates &&
                   ranking_exceeds_limit(grid, point, findings->of_files.accepted_causes)
               ? hazard_of_root(MODEL_ROOT_SINK_TWICE)
               : NULL;
}

// Only the stored findings know the job's scripts, and the comments that accept a rule.
static struct comparison_objection find_objection(const struct comparison *c, uint32_t file)
{
    struct comparison_objection found = {0};

    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        const struct grid *part = c->rankings[k].grid;
        const struct grid_point *point = comparison_point(c, k, file);
        struct sweep_findings findings;

        if (sweep_findings_read(&findings, c->grid, point->stored_label)) {
            found.blocking = findings.of_files.blocking_rule;
            found.limits_duplicates = findings.limits_duplicates;
            found.damage =
                found.damage != NULL ? found.damage : find_damage(part, point, &findings);
            found.setting = found.setting != NULL ? found.setting : findings.rejecting_rule;
            found.setting = found.setting != NULL ? found.setting : findings.new_issue;
        }
        sweep_findings_release(&findings);
        if (found.setting == NULL) {
            ranking_flag_current(part);
            grid_flag_point(part, point);
            found.setting = ranking_rejecting_rule(part, point);
        }
    }
    return found;
}

// Wrong output is worse than any risk of a setting.
const struct hazard *comparison_rejecting_rule(const struct comparison *c, uint32_t file)
{
    const struct comparison_objection *own = &c->objections[file];
    const struct hazard *rule = NULL;

    for (const struct comparison_objection *other = c->objections;
         other < c->objections + c->n_files; other++) {
        if (other->blocking != NULL) {
            continue;
        }
        if (own->blocking != NULL) {
            return own->blocking;
        }
        if (own->damage != NULL && other->damage == NULL) {
            return own->damage;
        }
        if (other->setting == NULL && (other->damage == NULL || own->damage != NULL)) {
            rule = own->setting;
        }
    }
    return rule;
}

// A risky setting does not make up for another file's failed runs or wrong output.
static bool beats(const struct comparison *c, uint32_t in_case, uint32_t winner, uint32_t loser)
{
    const struct rating rating = comparison_rate(c, in_case, winner, loser);
    const struct hazard *rule = comparison_rejecting_rule(c, winner);

    return rating.overall == CLAIM_WORSE && c->objections[winner].blocking == NULL &&
           (rule == NULL ||
            (rule != c->objections[winner].damage && rating.deciding < RATING_LOST_WORK));
}

static uint32_t count_defeats(const struct comparison *c, uint32_t file)
{
    uint32_t n = 0;

    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        bool is_beaten = false;

        for (uint32_t other = 0; !is_beaten && other < c->n_files; other++) {
            is_beaten = other != file && beats(c, k, other, file);
        }
        n += is_beaten;
    }
    return n;
}

static double bytes_of(const struct comparison *c, uint32_t file)
{
    return comparison_point(c, 0, file)->all[GRID_BYTES].mean;
}

// Among equals, the base needs no change, and otherwise the fewest bytes win.
static bool wins_tie(const struct comparison *c, uint32_t file)
{
    return file == c->base || (c->leader != c->base && bytes_of(c, file) < bytes_of(c, c->leader));
}

static void find_best(struct comparison *c)
{
    uint32_t fewest = UINT32_MAX;

    for (uint32_t file = 0; file < c->n_files; file++) {
        if (comparison_rejecting_rule(c, file) != NULL) {
            continue;
        }
        const uint32_t n = count_defeats(c, file);

        if (n < fewest || (n == fewest && wins_tie(c, file))) {
            fewest = n;
            c->leader = file;
        }
    }
    c->best = fewest == 0 ? c->leader : GRID_NONE;
}

struct comparison comparison_of(const struct grid *grid, const struct ranking *rankings)
{
    struct comparison c = {.grid = grid, .rankings = rankings, .axis = find_axis(grid)};

    if (c.axis == GRID_NONE || grid->has_earlier_rule || grid->has_fixes || grid->source != NULL) {
        return (struct comparison){0};
    }
    c.n_files = grid->axes[c.axis].n_values;
    if (!has_all_points(&c)) {
        return (struct comparison){0};
    }
    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        c.base = p->is_current ? p->values[c.axis] : c.base;
        c.has_own_base |= p->is_current;
    }
    for (uint32_t file = 0; file < c.n_files; file++) {
        c.objections[file] = find_objection(&c, file);
    }
    find_best(&c);
    return c;
}
