// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key `history-period`: the time that the lists of a failure history cover. Without it, the
// rows must show that time themselves. `history-rows` selects the part of a longer export.
#include <inttypes.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/times.h"
#include "models/faults/history.h"
#include "sim/time_units.h"
#include "util/date.h"
#include "util/units.h"

#define KEY "history-period"
#define ROWS_KEY "history-rows"
#define WITHIN "within-period"
#define FORM KEY ": {from: DATE, to: DATE}"
// Failures at a constant rate leave so many mean gaps free with a probability of under 1%.
#define QUIET_GAPS_MAX 5

static const char *time_text(struct scenario_loader *loader, int64_t time_ns)
{
    return scenario_copy_text(&loader->memory, scenario_time_text(time_ns).text);
}

// A last day without a time of day belongs to the period.
static bool bind_end(struct scenario_loader *loader, const struct scenario_node *node,
                     const char *path, bool is_last, int64_t *time_ns)
{
    struct util_date date;

    if (node->kind != SCENARIO_NODE_SCALAR || node->text[0] < '0' || node->text[0] > '9') {
        scenario_error(loader, node->place,
                       "%s must be a date such as 2027-01-31, or a time such as '30 d'", path);
        return false;
    }
    if (!scenario_law_value(loader, node, SCENARIO_LAW_TIME, time_ns)) {
        return false;
    }
    if (is_last && scenario_looks_like_date(node->text) &&
        (util_date_read(node->text, &date) ? !date.has_clock : *time_ns % NS_PER_DAY == 0)) {
        *time_ns += NS_PER_DAY;
    }
    scenario_record(loader, path, time_text(loader, *time_ns), node);
    return true;
}

static bool selects_rows(const struct scenario_loader *loader)
{
    const struct scenario_node *node = scenario_node_find(loader->root, ROWS_KEY);

    return node != NULL && node->kind == SCENARIO_NODE_SCALAR && strcmp(node->text, WITHIN) == 0;
}

// The key changes only the verdict, so stored runs stay valid when it is added.
static void bind_rows(struct scenario_loader *loader, bool has_period)
{
    const struct scenario_node *node = scenario_node_find(loader->root, ROWS_KEY);

    if (node == NULL) {
        return;
    }
    if (node->kind != SCENARIO_NODE_SCALAR ||
        (!selects_rows(loader) && strcmp(node->text, "all") != 0)) {
        scenario_error(loader, node->place, ROWS_KEY " must be all or " WITHIN);
    } else if (selects_rows(loader) && !has_period) {
        scenario_error(loader, node->place, ROWS_KEY " needs a period; add '" FORM "'");
    } else {
        scenario_record_unkeyed(loader, ROWS_KEY, node->text, node);
    }
}

void scenario_bind_history_period(struct scenario_loader *loader)
{
    const struct scenario_node *map = scenario_node_find(loader->root, KEY);
    struct model_history *history = &loader->draft.config.history;
    // A day has no zone, which is no reason to warn that the rows have one.
    const struct scenario_place zoneless_date = loader->zoneless_date;

    bind_rows(loader, map != NULL);
    if (map == NULL) {
        return;
    }
    if (map->kind != SCENARIO_NODE_MAP || map->count != 2 ||
        scenario_node_find(map, "from") == NULL || scenario_node_find(map, "to") == NULL) {
        scenario_error(loader, map->place,
                       KEY " must have exactly the keys 'from' and 'to'; write '" FORM "'");
        return;
    }
    if (!history->has_start) {
        scenario_error(loader, map->place, KEY " needs a failure history; add 'history-start'");
        return;
    }
    history->has_period =
        bind_end(loader, scenario_node_find(map, "from"), KEY ".from", false, &history->from_ns) &&
        bind_end(loader, scenario_node_find(map, "to"), KEY ".to", true, &history->to_ns);
    loader->zoneless_date = zoneless_date;
    if (history->has_period &&
        (history->to_ns - history->from_ns < NS_PER_S ||
         scenario_time_is_date(history->from_ns) != scenario_time_is_date(history->to_ns))) {
        scenario_error(loader, map->place,
                       "'to' must be later than 'from', and both must be dates or both durations");
    }
}

// A newer export may have replaced the file, and the runs would then miss its failures.
static void doubt_rows(struct scenario_loader *loader, struct scenario_place place,
                       const struct model_fault *fault, uint32_t n_outside)
{
    const char *doubt = scenario_print(
        &loader->memory,
        "%" PRIu32 " of the %" PRIu32 " rows of '%s' %s outside " KEY "; correct the period, or "
        "skip such rows with '" ROWS_KEY ": " WITHIN "'",
        n_outside, fault->law.count, fault->name, n_outside == 1 ? "is" : "are");

    scenario_warning(loader, place, "%s", doubt);
    if (loader->scenario->history_doubt == NULL) {
        loader->scenario->history_doubt = doubt;
    }
}

void scenario_limit_rows(struct scenario_loader *loader, const struct scenario_node *map,
                         struct model_fault *fault)
{
    const struct model_history *history = &loader->draft.config.history;
    const struct scenario_place place = scenario_node_find(map, "at")->place;

    if (!history->has_period) {
        return;
    }
    const uint32_t first = model_history_find_row(fault, history->from_ns);
    const uint32_t n = model_history_find_row(fault, history->to_ns) - first;

    if (n == 0) {
        scenario_error(loader, place,
                       "this list spans from %s to %s, and has no row within " KEY
                       "; correct the period, or remove the fault",
                       time_text(loader, fault->law.points[0].value),
                       time_text(loader, fault->law.points[fault->law.count - 1].value));
        return;
    }
    if (n < fault->law.count && !selects_rows(loader)) {
        doubt_rows(loader, place, fault, fault->law.count - n);
    }
    if (fault->length.kind == SIM_LAW_TRACE) {
        fault->length.points += first;
        fault->length.count = n;
    }
    fault->law.points += first;
    fault->law.count = n;
    fault->lists_digest = scenario_digest_add(fault->lists_digest, history->from_ns);
    fault->lists_digest = scenario_digest_add(fault->lists_digest, history->to_ns);
}

// --- without the key -----------------------------------------------------------------------------

// Nodes that fail together count once. The count stops at `limit`, as a list can have millions.
static int64_t count_gaps(const struct model_fault *fault, int64_t limit)
{
    int64_t n = 0;

    for (uint32_t i = 1; i < fault->law.count && n < limit; i++) {
        n += fault->law.points[i].value != fault->law.points[i - 1].value;
    }
    return n;
}

static bool is_long_quiet(const struct model_fault *fault, int64_t quiet_ns)
{
    const int64_t span_ns =
        fault->law.points[fault->law.count - 1].value - fault->law.points[0].value;

    if (quiet_ns < NS_PER_S || span_ns == 0) {
        return false;
    }
    const int64_t gaps_max = span_ns / (quiet_ns / QUIET_GAPS_MAX);

    return gaps_max < fault->law.count && count_gaps(fault, gaps_max + 1) > gaps_max;
}

// Returns why the lists may not cover the time in which the job starts, or NULL.
static const char *find_doubt(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct model_history *history = &config->history;
    const int64_t begin_ns = history->every_ns > 0 ? history->start_ns : history->first_ns;
    char length[UTIL_UNITS_SIZE];

    if (scenario_time_is_date(history->first_ns) &&
        history->last_ns - history->first_ns < NS_PER_DAY) {
        return "its dates span less than a day";
    }
    for (const struct model_fault *f = config->faults; f < config->faults + config->n_faults; f++) {
        if (!f->is_recorded) {
            continue;
        }
        const int64_t before_ns = f->law.points[0].value - begin_ns;
        const int64_t after_ns = history->last_ns - f->law.points[f->law.count - 1].value;
        const int64_t quiet_ns = before_ns > after_ns ? before_ns : after_ns;

        if (is_long_quiet(f, quiet_ns)) {
            return scenario_print(&loader->memory, "'%s' has no row in its %s %s", f->name,
                                  before_ns > after_ns ? "first" : "last",
                                  util_duration(length, quiet_ns));
        }
    }
    return NULL;
}

void scenario_doubt_period(struct scenario_loader *loader, struct scenario_place place)
{
    const struct model_history *history = &loader->draft.config.history;
    const char *doubt = history->is_random && !history->has_period ? find_doubt(loader) : NULL;

    if (doubt != NULL) {
        loader->scenario->history_doubt = scenario_print(
            &loader->memory,
            "the period of the history is in doubt, because %s; state the time that all its "
            "lists cover with '" FORM "'",
            doubt);
        scenario_warning(loader, place, "%s", loader->scenario->history_doubt);
    }
}
