// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/heap.h"

#include <inttypes.h>
#include <stdio.h>

#include "hazards/check.h"
#include "loader/flink_memory.h"
#include "models/heap.h"
#include "util/units.h"

#define MIB (INT64_C(1) << 20)
#define STEP_BYTES (512 * MIB)
#define MEMORY_MAX_BYTES (INT64_C(1) << 40)

static void read_options(const struct hazard_context *context,
                         struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS])
{
    for (enum scenario_memory_option i = 0; i < SCENARIO_MEMORY_OPTIONS; i++) {
        values[i] = hazard_lookup(context, CONFIG_MASTER, scenario_memory_key(i));
    }
    enum scenario_memory_option old = scenario_memory_of_old_key(
        hazard_file(context), context->scenario != NULL ? context->scenario->preset : "");
    if (!values[old].is_set && hazard_version(&(struct hazard_check){.context = context}) < 200) {
        values[old] = hazard_lookup(context, CONFIG_MASTER, SCENARIO_OLD_MEMORY_KEY);
    }
}

uint64_t hazard_heap_stated_bytes(const struct hazard_context *context)
{
    struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS];
    read_options(context, values);
    int64_t heap = scenario_memory_heap(values);
    // A scenario also accepts units that Flink rejects.
    return heap > 0                    ? (uint64_t)heap
           : context->scenario != NULL ? context->scenario->config.master.heap_bytes
                                       : 0;
}

uint64_t hazard_heap_limit_bytes(const struct hazard_context *context)
{
    uint64_t stated = hazard_heap_stated_bytes(context);
    return stated != 0 ? stated : MODEL_HEAP_ASSUMED_BYTES;
}

bool hazard_heap_fits(const struct hazard_context *context, int64_t pause_ns)
{
    return hazard_job_heap_bytes(&context->job, pause_ns) <= hazard_heap_limit_bytes(context);
}

// The size of a split can be wrong by a factor of two, so a change may fill only half of the heap.
// An option that has nothing to do with the snapshots can still move the need a little.
struct hazard_heap_words hazard_heap_words(uint64_t needed_bytes, uint64_t stated_bytes)
{
    struct hazard_heap_words words;
    char needed[UTIL_UNITS_SIZE];
    char limit[UTIL_UNITS_SIZE];
    (void)snprintf(words.text, sizeof(words.text), "%s of JobManager heap (%s %s)",
                   util_size(needed, needed_bytes),
                   util_size(limit, stated_bytes != 0 ? stated_bytes : MODEL_HEAP_ASSUMED_BYTES),
                   stated_bytes != 0 ? "available" : "assumed");
    return words;
}

struct hazard_heap_words hazard_heap_words_for(const struct hazard_context *context,
                                               int64_t pause_ns)
{
    return hazard_heap_words(hazard_job_heap_bytes(&context->job, pause_ns),
                             hazard_heap_stated_bytes(context));
}

// Flink rejects totals that do not add up, so all that are set grow by the same amount.
void hazard_heap_raise(const struct hazard_context *context, struct hazard_fix *fix,
                       uint64_t heap_bytes)
{
    struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS];
    read_options(context, values);
    if (scenario_memory_heap(values) == 0) {
        values[SCENARIO_MEMORY_PROCESS] = (struct scenario_flink_value){.is_set = true};
    }
    int64_t added = 0;
    do {
        added += STEP_BYTES;
        for (int i = SCENARIO_MEMORY_HEAP; i <= SCENARIO_MEMORY_PROCESS; i++) {
            values[i].number += STEP_BYTES;
        }
    } while (added < MEMORY_MAX_BYTES && scenario_memory_heap(values) < (int64_t)heap_bytes);
    for (enum scenario_memory_option i = SCENARIO_MEMORY_HEAP;
         added < MEMORY_MAX_BYTES && i <= SCENARIO_MEMORY_PROCESS; i++) {
        int64_t bytes = values[i].number;
        char text[24];
        (void)snprintf(text, sizeof(text), "%" PRId64 "%s", bytes % MIB == 0 ? bytes / MIB : bytes,
                       bytes % MIB == 0 ? "m" : "b");
        if (values[i].is_set && !values[i].is_wrong) {
            hazard_fix_set(context, fix, HAZARD_JOBMANAGER, scenario_memory_key(i), text);
        }
    }
}
