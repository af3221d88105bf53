// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key `history-start`, and the faults whose listed times it applies to.
#include "models/faults/history.h"

#include <inttypes.h>
#include <string.h>

#include "models/tracked.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/times.h"
#include "sim/time_units.h"
#include "util/units.h"

#define KEY "history-start"
#define LEAD_MIN_NS (7 * 24 * NS_PER_HOUR) // by which a start may always precede the first date

static const char *time_text(struct scenario_loader *loader, int64_t time_ns)
{
    return scenario_copy_text(&loader->memory, scenario_time_text(time_ns).text);
}

void scenario_bind_history_start(struct scenario_loader *loader)
{
    const struct scenario_node *node = scenario_node_find(loader->root, KEY);
    struct model_history *history = &loader->draft.config.history;
    if (node == NULL) {
        return;
    }
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    history->has_start = true;
    history->is_random = strcmp(text, "random") == 0;
    if (history->is_random) {
        scenario_record(loader, KEY, text, node);
    } else if (text[0] < '0' || text[0] > '9') {
        scenario_error(loader, node->place,
                       KEY " must be random, a time such as '36 h', or a date such as "
                           "2027-01-31T14:05:00Z");
    } else if (scenario_law_value(loader, node, SCENARIO_LAW_TIME, &history->start_ns)) {
        scenario_record(loader, KEY, time_text(loader, history->start_ns), node);
    }
}

// --- one fault -----------------------------------------------------------------------------------

static bool is_newest_first(const struct sim_law *times)
{
    uint32_t i = 1;
    while (i < times->count && times->points[i].value <= times->points[i - 1].value) {
        i++;
    }
    return i == times->count && times->points[0].value > times->points[i - 1].value;
}

// Other keys can use the same column, so the rows are copied.
static void reverse(struct scenario_loader *loader, struct sim_law *list)
{
    struct sim_law_point *points =
        scenario_allocate_array(&loader->memory, list->count, sizeof(*points));
    for (uint32_t i = 0; i < list->count; i++) {
        points[i] = list->points[list->count - 1 - i];
    }
    list->points = points;
}

void scenario_bind_recorded_times(struct scenario_loader *loader, const struct scenario_node *map,
                                  const struct scenario_law *times, struct model_fault *fault)
{
    fault->trigger = MODEL_TRIGGER_AT_TIMES;
    fault->is_recorded = true;
    if (scenario_fault_targets_each(map)) {
        scenario_error(loader, scenario_node_find(map, "target")->place,
                       "'target: each' gives each TaskManager one time, which " KEY
                       " cannot shift; remove 'target'");
    } else if (times->decrease != NULL && !is_newest_first(&times->law)) {
        scenario_error(loader, *times->decrease,
                       "this time is earlier than the one before it; sort the rows by their time, "
                       "with the oldest or the newest first");
    }
}

void scenario_order_recorded_rows(struct scenario_loader *loader, const struct scenario_node *map,
                                  struct model_fault *fault)
{
    const bool has_lengths = fault->length.kind == SIM_LAW_TRACE;
    if (has_lengths && fault->length.count != fault->law.count) {
        scenario_error(loader, scenario_node_find(map, "for")->place,
                       "'for' lists %" PRIu32 " lengths and 'at' %" PRIu32
                       " times; give each time one length",
                       fault->length.count, fault->law.count);
        return;
    }
    if (is_newest_first(&fault->law)) {
        reverse(loader, &fault->law);
        if (has_lengths) {
            reverse(loader, &fault->length);
        }
    }
    fault->lists_digest = model_digest_lists(fault);
}

// --- the whole history ---------------------------------------------------------------------------

static double larger(double a, double b)
{
    return a > b ? a : b;
}

// The job takes at least as long as its work on all slots, and as its longest chain of stages.
static int64_t estimate_least_duration_ns(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const double slots = (double)config->cluster.workers * config->cluster.slots;
    double *ends_ns = scenario_allocate_array(&loader->memory, config->n_stages, sizeof(double));
    double work_ns = 0;
    double least_ns = 0;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        const double mean_ns = (double)sim_law_mean_approximate(&stage->duration);
        const double subtasks =
            stage->parallelism != 0 ? stage->parallelism : stage->recorded_parallelism;
        ends_ns[i] = 0;
        for (uint32_t k = 0; k < stage->n_inputs; k++) {
            ends_ns[i] = larger(ends_ns[i], ends_ns[stage->inputs[k].stage]);
        }
        ends_ns[i] += mean_ns;
        work_ns += subtasks * mean_ns;
        least_ns = larger(least_ns, larger(ends_ns[i], work_ns / slots));
    }
    return least_ns < (double)SIM_LAW_MAX ? (int64_t)least_ns : SIM_LAW_MAX;
}

static void check_length(struct scenario_loader *loader, struct scenario_place place)
{
    const struct model_history *history = &loader->draft.config.history;
    const int64_t least_ns = estimate_least_duration_ns(loader);
    char length[RESULTS_UNITS_SIZE];
    char job[RESULTS_UNITS_SIZE];
    if (history->last_ns - history->first_ns <= least_ns) {
        scenario_error(loader, place,
                       "the history spans %s, but the job takes at least %s; use a longer history, "
                       "or a time in place of 'random'",
                       results_duration(length, history->last_ns - history->first_ns),
                       results_duration(job, least_ns));
    }
}

// A wrong year would give a run without any failure. Durations can have any distance from 0.
static bool is_outside(const struct model_history *history)
{
    const int64_t span_ns = history->last_ns - history->first_ns;
    const int64_t lead_ns = span_ns > LEAD_MIN_NS ? span_ns : LEAD_MIN_NS;
    return history->start_ns > history->last_ns ||
           (scenario_time_is_date(history->first_ns) &&
            history->first_ns - history->start_ns > lead_ns);
}

// Lists from different periods would each seem quiet during the other's.
static void warn_of_separate_lists(struct scenario_loader *loader, struct scenario_place place)
{
    const struct model_config *config = &loader->draft.config;
    const struct model_history *history = &config->history;
    const struct model_fault *first = NULL;
    int64_t covered_ns = 0;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        if (fault->is_recorded && covered_ns < SIM_LAW_MAX) {
            first = fault->law.points[0].value == history->first_ns ? fault : first;
            covered_ns +=
                fault->law.points[fault->law.count - 1].value - fault->law.points[0].value;
        }
    }
    if (first != NULL && covered_ns < (history->last_ns - history->first_ns) / 2) {
        scenario_warning(loader, place,
                         "the lists cover different periods: '%s' ends at %s, and the history at "
                         "%s; export all lists for the same period",
                         first->name,
                         time_text(loader, first->law.points[first->law.count - 1].value),
                         time_text(loader, history->last_ns));
    }
}

static void check_span(struct scenario_loader *loader, struct scenario_place place)
{
    const struct model_history *history = &loader->draft.config.history;
    const char *first = time_text(loader, history->first_ns);
    const char *last = time_text(loader, history->last_ns);
    if (scenario_time_is_date(history->last_ns - history->first_ns)) {
        scenario_error(loader, place,
                       "the history spans from %s to %s; write all its times as dates, or all as "
                       "durations",
                       first, last);
    } else if (history->is_random) {
        check_length(loader, place);
        warn_of_separate_lists(loader, place);
    } else if (is_outside(history)) {
        scenario_error(loader, place,
                       "%s is outside the history, which spans from %s to %s; write a time within "
                       "it, or 'random'",
                       time_text(loader, history->start_ns), first, last);
    }
}

// Every run would replay only the beginning of such a trace.
static void require_start(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *list = scenario_node_find(loader->root, "faults");
    const struct scenario_node *map = list != NULL ? list->first : NULL;
    for (const struct model_fault *fault = config->faults; map != NULL; map = map->next, fault++) {
        const struct scenario_node *at = scenario_node_find(map, "at");
        char last[RESULTS_UNITS_SIZE];
        if (fault->trigger != MODEL_TRIGGER_AT_TIMES || scenario_trace_of(loader, at) == NULL) {
            continue;
        }
        const int64_t last_ns = fault->law.points[fault->law.count - 1].value;
        if (last_ns > estimate_least_duration_ns(loader)) {
            scenario_error(loader, at->place,
                           "this trace ends after %s, so it can outlast the job; add '" KEY
                           ": random' to use all of it, or '" KEY ": 0 s' for its beginning",
                           results_duration(last, last_ns));
        }
    }
}

void scenario_check_history(struct scenario_loader *loader)
{
    const struct scenario_node *node = scenario_node_find(loader->root, KEY);
    struct model_config *config = &loader->draft.config;
    bool has_list = false;
    if (node == NULL) {
        require_start(loader);
        return;
    }
    for (uint32_t i = 0; i < config->n_faults; i++) {
        has_list = has_list || config->faults[i].is_recorded;
    }
    if (!has_list) {
        scenario_warning(loader, node->place,
                         KEY " has no effect, because no fault lists its times; write 'at: "
                             "{trace: FILE, column: NAME}' or 'at: {values: [...]}'");
        config->history = (struct model_history){0};
        return;
    }
    model_history_measure(config);
    check_span(loader, node->place);
    if (loader->has_offset_date && loader->zoneless_date.file != NULL) {
        scenario_warning(loader, loader->zoneless_date,
                         "this date has no zone and is read as UTC, but others have an offset; add "
                         "its zone");
    }
}
