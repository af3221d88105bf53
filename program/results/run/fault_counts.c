// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/fault_counts.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/assert.h"
#include "util/allocate.h"
#include "util/shown.h"

#define SENTENCES_MAX 4u

void results_fault_counts_add(struct results_fault_counts *counts,
                              const struct results_record *record)
{
    bool has_random_start = false;

    if (counts->list == NULL) {
        counts->n = record->facts.n_faults;
        counts->list = util_calloc((size_t)counts->n + 1, sizeof(*counts->list));
    }
    SIM_ALWAYS(counts->n == record->facts.n_faults);
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct results_record_fault *fault = &record->faults[i];
        struct results_fault_count *count = &counts->list[i];

        memcpy(count->name, fault->name, sizeof(count->name));
        count->is_storage = fault->is_storage;
        count->has_random_start = fault->has_random_start;
        has_random_start = has_random_start || fault->has_random_start;
        count->runs++;
        count->injections += fault->injections;
        count->skipped += fault->skipped;
        count->idle[RESULTS_NOT_INJECTED] += fault->injections == 0;
        count->idle[RESULTS_NO_OPERATION] +=
            fault->is_storage && fault->injections > 0 && fault->operations == 0;
    }
    if (has_random_start) {
        counts->hits.runs++;
        counts->hits.hit += record->facts.values[RESULTS_COLUMN_history_failures].value > 0;
    }
}

bool results_fault_counts_lack_hits(const struct results_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct results_fault_count *count = &counts->list[i];

        if (!count->has_random_start && 2 * count->idle[RESULTS_NOT_INJECTED] < count->runs) {
            return false;
        }
    }
    return results_hits_are_few(counts->hits);
}

bool results_fault_counts_are_zero(const struct results_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        if (counts->list[i].idle[RESULTS_NOT_INJECTED] < counts->list[i].runs) {
            return false;
        }
    }
    return counts->n > 0;
}

const struct results_fault_count *
results_fault_counts_find_absent(const struct results_fault_counts *counts)
{
    for (uint32_t i = 0; i < counts->n; i++) {
        if (counts->list[i].idle[RESULTS_NOT_INJECTED] == counts->list[i].runs) {
            return &counts->list[i];
        }
    }
    return NULL;
}

// Most random starts meet nothing. That only matters for a list that is never met while others are.
bool results_fault_is_idle(const struct results_fault_counts *counts, uint32_t fault,
                           enum results_idleness idleness)
{
    const struct results_fault_count *count = &counts->list[fault];

    if (count->has_random_start && idleness == RESULTS_NOT_INJECTED) {
        return count->idle[idleness] == count->runs && counts->hits.hit > 0;
    }
    return count->idle[idleness] > 0;
}

void results_fault_counts_release(struct results_fault_counts *counts)
{
    free(counts->list);
    *counts = (struct results_fault_counts){0};
}

void results_fault_count_describe(const struct results_fault_count *count,
                                  enum results_idleness idleness, struct results_text *text)
{
    bool is_absent = idleness == RESULTS_NOT_INJECTED;

    results_text_char(text, '\'');
    results_shown(text, count->name);
    results_text_format(text, "' %s in %" PRIu32 " of %" PRIu32 " run%s",
                        is_absent ? "was injected" : "met no storage operation",
                        is_absent ? count->runs - count->idle[idleness] : count->idle[idleness],
                        count->runs, count->runs == 1 ? "" : "s");
}

static void describe_skipped(const struct results_fault_count *count, struct results_text *text)
{
    results_text_char(text, '\'');
    results_shown(text, count->name);
    results_text_format(text,
                        "' was skipped at %" PRIu64 " of its %" PRIu64
                        " times within the runs, because its target was not running.",
                        count->skipped, count->skipped + count->injections);
}

void results_fault_counts_describe(const struct results_fault_counts *counts,
                                   struct results_text *text)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < counts->n; i++) {
        for (enum results_idleness k = 0; k < RESULTS_IDLENESS_COUNT; k++) {
            if (results_fault_is_idle(counts, i, k) && n++ < SENTENCES_MAX) {
                results_text_add(text, n > 1 ? " " : "");
                results_fault_count_describe(&counts->list[i], k, text);
                results_text_char(text, '.');
            }
        }
        // A replay with skipped times is milder than the history that it stands for.
        if (counts->list[i].skipped > 0 && n++ < SENTENCES_MAX) {
            results_text_add(text, n > 1 ? " " : "");
            describe_skipped(&counts->list[i], text);
        }
    }
    if (n > SENTENCES_MAX) {
        results_text_format(text, " The JSON output has %" PRIu32 " more such counts.",
                            n - SENTENCES_MAX);
    }
}

void results_fault_counts_json(const struct results_fault_counts *counts, struct results_json *json)
{
    results_json_put_array(json, "faults");
    for (uint32_t i = 0; i < counts->n; i++) {
        const struct results_fault_count *count = &counts->list[i];

        results_json_object(json);
        results_json_put_string(json, "name", count->name);
        results_json_put_u64(json, "runs", count->runs);
        results_json_put_u64(json, "injected", count->runs - count->idle[RESULTS_NOT_INJECTED]);
        results_json_put_optional(json, "without_operation", count->is_storage,
                                  count->idle[RESULTS_NO_OPERATION]);
        if (count->skipped > 0) {
            results_json_put_u64(json, "skipped_times", count->skipped);
        }
        results_json_end_object(json);
    }
    results_json_end_array(json);
    if (counts->hits.runs > 0) {
        results_json_put_object(json, "history");
        results_json_put_u64(json, "runs", counts->hits.runs);
        results_json_put_u64(json, "met_failure", counts->hits.hit);
        results_json_put_optional(json, "runs_needed",
                                  results_hits_are_few(counts->hits) &&
                                      counts->hits.needed > counts->hits.runs,
                                  counts->hits.needed);
        results_json_end_object(json);
    }
}
