// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key `history-start`, and the faults whose listed times it applies to.
#include "models/faults/history.h"

#include <inttypes.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/times.h"
#include "models/tracked.h"
#include "sim/time_units.h"
#include "util/sort.h"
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

void scenario_bind_recorded_times(struct scenario_loader *loader, const struct scenario_node *map,
                                  struct model_fault *fault)
{
    fault->trigger = MODEL_TRIGGER_AT_TIMES;
    fault->is_recorded = true;
    if (scenario_fault_targets_each(map)) {
        scenario_error(loader, scenario_node_find(map, "target")->place,
                       "'target: each' gives each TaskManager one time, which " KEY
                       " cannot shift; remove 'target'");
    }
}

struct row {
    int64_t time_ns, length_ns;
};

// Of two failures at one time, the longer comes first, because a paused target skips the second.
static bool is_earlier(const void *left, const void *right, const void *context)
{
    const struct row *a = left;
    const struct row *b = right;
    (void)context;
    return a->time_ns != b->time_ns ? a->time_ns < b->time_ns : a->length_ns > b->length_ns;
}

struct sorted_rows {
    const struct sim_law_point *times, *lengths; // the second may be NULL
    int64_t longest_ns;                          // of the lengths
    uint64_t digest;
};

// Other keys can use the same columns, so the rows are copied.
static struct sorted_rows sort_rows(struct scenario_loader *loader, struct model_fault fault)
{
    const uint32_t n = fault.law.count;
    const bool has_lengths = fault.length.kind == SIM_LAW_TRACE;
    struct row *rows = scenario_allocate_array(&loader->memory, n, sizeof(*rows));
    struct sim_law_point *times = scenario_allocate_array(&loader->memory, n, sizeof(*times));
    struct sim_law_point *lengths =
        has_lengths ? scenario_allocate_array(&loader->memory, n, sizeof(*lengths)) : NULL;
    int64_t longest_ns = 0;
    for (uint32_t i = 0; i < n; i++) {
        rows[i] = (struct row){fault.law.points[i].value,
                               has_lengths ? fault.length.points[i].value : 0};
        longest_ns = rows[i].length_ns > longest_ns ? rows[i].length_ns : longest_ns;
    }
    util_sort(rows, n, sizeof(*rows), is_earlier, NULL);
    for (uint32_t i = 0; i < n; i++) {
        times[i].value = rows[i].time_ns;
        if (has_lengths) {
            lengths[i].value = rows[i].length_ns;
        }
    }
    fault.law.points = times;
    fault.length.points = has_lengths ? lengths : fault.length.points;
    return (struct sorted_rows){times, lengths, longest_ns, model_digest_lists(&fault)};
}

// The key of a fault's rows in the command's memo; NULL unless they come from files.
static const char *key_of_rows(struct scenario_loader *loader, const struct scenario_node *map,
                               const struct model_fault *fault)
{
    const struct scenario_trace_column *times =
        scenario_trace_of(loader, scenario_node_find(map, "at"));
    const struct scenario_trace_column *lengths =
        scenario_trace_of(loader, scenario_node_find(map, "for"));
    // The digest of the rows also covers the points of a distribution of lengths.
    const bool has_points = fault->length.points != NULL || fault->length.parts != NULL;
    if (util_held_memo(loader->held) == NULL || times == NULL || (has_points && lengths == NULL)) {
        return NULL;
    }
    return scenario_print(&loader->memory, "rows %" PRIu32 " %" PRIx64 " %" PRIx64, times->count,
                          times->digest, lengths != NULL ? lengths->digest : 0);
}

static struct sorted_rows find_sorted_rows(struct scenario_loader *loader,
                                           const struct scenario_node *map,
                                           const struct model_fault *fault)
{
    struct util_memo *memo = util_held_memo(loader->held);
    const char *key = key_of_rows(loader, map, fault);
    const struct sorted_rows *kept = key != NULL ? util_memo_find(memo, key) : NULL;
    const size_t size = fault->law.count * sizeof(*fault->law.points);
    if (kept != NULL) {
        return *kept;
    }
    struct sorted_rows rows = sort_rows(loader, *fault);
    if (key != NULL) {
        rows.times = util_memo_copy(memo, rows.times, size);
        rows.lengths = rows.lengths != NULL ? util_memo_copy(memo, rows.lengths, size) : NULL;
        util_memo_add(memo, key, &rows, sizeof(rows));
    }
    return rows;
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
    const struct sorted_rows rows = find_sorted_rows(loader, map, fault);
    fault->law.points = rows.times;
    fault->length.points = has_lengths ? rows.lengths : fault->length.points;
    fault->lists_digest = rows.digest;
    fault->longest_ns = model_fault_lasts_for_length(fault) && has_lengths ? rows.longest_ns
                                                                           : fault->lasts_ns;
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
    char length[UTIL_UNITS_SIZE];
    char job[UTIL_UNITS_SIZE];
    if (history->last_ns - history->first_ns <= least_ns) {
        scenario_error(loader, place,
                       "the history spans %s, but the job takes at least %s; use a longer history, "
                       "or a time in place of 'random'",
                       util_duration(length, history->last_ns - history->first_ns),
                       util_duration(job, least_ns));
    }
}

// A wrong year would give a run without any failure. Durations can have any distance from 0.
static bool is_outside(const struct model_config *config)
{
    const struct model_history *history = &config->history;
    const int64_t span_ns = history->last_ns - history->first_ns;
    const int64_t lead_ns = span_ns > LEAD_MIN_NS ? span_ns : LEAD_MIN_NS;
    return (history->start_ns > history->last_ns &&
            history->start_ns >= model_history_end_ns(config)) ||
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
    } else if (is_outside(&loader->draft.config)) {
        scenario_error(loader, place,
                       "%s is outside the history, which spans from %s to %s; write a time within "
                       "it, or 'random'",
                       time_text(loader, history->start_ns), first, last);
    }
}

// Takes the measures from the command's memo if it has seen the same lists.
static void measure(struct scenario_loader *loader)
{
    struct model_config *config = &loader->draft.config;
    struct util_memo *memo = util_held_memo(loader->held);
    struct scenario_buffer key = {0};
    for (uint32_t i = 0; i < config->n_faults; i++) {
        if (config->faults[i].is_recorded) {
            scenario_buffer_print(&loader->memory, &key, "list %" PRIx64 " ",
                                  config->faults[i].lists_digest);
        }
    }
    const struct model_history *kept = util_memo_find(memo, key.text);
    if (kept != NULL) {
        config->history.first_ns = kept->first_ns;
        config->history.last_ns = kept->last_ns;
        config->history.gap_ns = kept->gap_ns;
        return;
    }
    model_history_measure(config);
    if (memo != NULL) {
        util_memo_add(memo, key.text, &config->history, sizeof(config->history));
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
        char last[UTIL_UNITS_SIZE];
        if (fault->trigger != MODEL_TRIGGER_AT_TIMES || scenario_trace_of(loader, at) == NULL) {
            continue;
        }
        const int64_t last_ns = fault->law.points[fault->law.count - 1].value;
        if (last_ns > estimate_least_duration_ns(loader)) {
            scenario_error(loader, at->place,
                           "this trace ends after %s, so it can outlast the job; add '" KEY
                           ": random' to use all of it, or '" KEY ": 0 s' for its beginning",
                           util_duration(last, last_ns));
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
    measure(loader);
    check_span(loader, node->place);
    if (loader->has_offset_date && loader->zoneless_date.file != NULL) {
        scenario_warning(loader, loader->zoneless_date,
                         "a date here has no zone and is read as UTC, but others have an offset; "
                         "add its zone");
    }
}
