// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/fault_counts.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/assert.h"
#include "util/allocate.h"
#include "util/shown.h"

#define SENTENCES_MAX 4u

void run_fault_counts_add_start(struct run_fault_counts *counts, bool is_hit, bool is_weighted)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        if (counts->list[i].has_random_start) {
            counts->hits.runs++;
            counts->hits.hit += is_hit;
            counts->hits.is_weighted = is_weighted;
            return;
        }
    }
}

void run_fault_counts_add(struct run_fault_counts *counts, const struct run_record *record)
{
    if (counts->list == NULL) {
        counts->n = record->facts.n_faults;
        counts->list = util_calloc((size_t)counts->n + 1, sizeof(*counts->list));
    }
    SIM_ALWAYS(counts->n == record->facts.n_faults);
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct run_record_fault *fault = &record->faults[i];
        struct run_fault_count *count = &counts->list[i];

        memcpy(count->name, fault->name, sizeof(count->name));
        count->is_storage = fault->is_storage;
        count->has_random_start = fault->has_random_start;
        count->runs++;
        count->injections += fault->injections;
        count->skipped += fault->skipped;
        count->idle[RUN_NOT_INJECTED] += fault->injections == 0;
        count->idle[RUN_NO_OPERATION] +=
            fault->is_storage && fault->injections > 0 && fault->operations == 0;
    }
    run_fault_counts_add_start(counts, record->facts.values[RUN_COLUMN_history_failures].value > 0,
                               record->facts.n_spared > 0);
}

struct run_fault_counts run_fault_counts_copy(const struct run_fault_counts *counts)
{
    struct run_fault_counts copy = *counts;

    copy.list = counts->n > 0 ? util_calloc(counts->n, sizeof(*copy.list)) : NULL;
    for (uint32_t i = 0; i < counts->n; i++) {
        copy.list[i] = counts->list[i];
    }
    return copy;
}

bool run_fault_counts_lack_hits(const struct run_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct run_fault_count *count = &counts->list[i];

        if (!count->has_random_start && 2 * count->idle[RUN_NOT_INJECTED] < count->runs) {
            return false;
        }
    }
    return run_hits_are_few(counts->hits);
}

bool run_fault_counts_are_zero(const struct run_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        if (counts->list[i].idle[RUN_NOT_INJECTED] < counts->list[i].runs) {
            return false;
        }
    }
    return counts->n > 0;
}

const struct run_fault_count *run_fault_counts_find_absent(const struct run_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        if (counts->list[i].idle[RUN_NOT_INJECTED] == counts->list[i].runs) {
            return &counts->list[i];
        }
    }
    return NULL;
}

// Most random starts meet nothing. That only matters for a list that is never met while others are.
bool run_fault_is_idle(const struct run_fault_counts *counts, uint32_t fault,
                       enum run_idleness idleness)
{
    const struct run_fault_count *count = &counts->list[fault];

    if (count->has_random_start && idleness == RUN_NOT_INJECTED) {
        return count->idle[idleness] == count->runs && counts->hits.hit > 0;
    }
    return count->idle[idleness] > 0;
}

void run_fault_counts_release(struct run_fault_counts *counts)
{
    free(counts->list);
    *counts = (struct run_fault_counts){0};
}

void run_fault_count_describe(const struct run_fault_count *count, enum run_idleness idleness,
                              struct util_text *text)
{
    bool is_absent = idleness == RUN_NOT_INJECTED;

    util_text_char(text, '\'');
    util_shown(text, count->name);
    util_text_format(text, "' %s in %" PRIu32 " of %" PRIu32 " run%s",
                     is_absent ? "was injected" : "met no storage operation",
                     is_absent ? count->runs - count->idle[idleness] : count->idle[idleness],
                     count->runs, count->runs == 1 ? "" : "s");
}

static void describe_skipped(const struct run_fault_count *count, struct util_text *text)
{
    util_text_char(text, '\'');
    util_shown(text, count->name);
    util_text_format(text,
                     "' was skipped at %" PRIu64 " of its %" PRIu64
                     " times within the runs, because its target was not running.",
                     count->skipped, count->skipped + count->injections);
}

void run_fault_counts_describe(const struct run_fault_counts *counts, struct util_text *text)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < counts->n; i++) {
        for (enum run_idleness k = 0; k < RUN_IDLENESS_COUNT; k++) {
            if (run_fault_is_idle(counts, i, k) && n++ < SENTENCES_MAX) {
                util_text_add(text, n > 1 ? " " : "");
                run_fault_count_describe(&counts->list[i], k, text);
                util_text_char(text, '.');
            }
        }
        // A replay with skipped times is milder than the history that it stands for.
        if (counts->list[i].skipped > 0 && n++ < SENTENCES_MAX) {
            util_text_add(text, n > 1 ? " " : "");
            describe_skipped(&counts->list[i], text);
        }
    }
    if (n > SENTENCES_MAX) {
        util_text_format(text, " The JSON output has %" PRIu32 " more such counts.",
                         n - SENTENCES_MAX);
    }
}

void run_fault_counts_json(const struct run_fault_counts *counts, struct util_json *json)
{
    util_json_put_array(json, "faults");
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct run_fault_count *count = &counts->list[i];

        util_json_object(json);
        util_json_put_string(json, "name", count->name);
        util_json_put_u64(json, "runs", count->runs);
        util_json_put_u64(json, "injected", count->runs - count->idle[RUN_NOT_INJECTED]);
        util_json_put_optional(json, "without_operation", count->is_storage,
                               count->idle[RUN_NO_OPERATION]);
        if (count->skipped > 0) {
            util_json_put_u64(json, "skipped_times", count->skipped);
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
    if (counts->hits.runs > 0) {
        util_json_put_object(json, "history");
        util_json_put_u64(json, "runs", counts->hits.runs);
        util_json_put_u64(json, "met_failure", counts->hits.hit);
        util_json_end_object(json);
    }
}
