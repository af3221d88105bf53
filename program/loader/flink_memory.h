// SPDX-License-Identifier: GPL-3.0-or-later
//
// The JobManager's heap as Flink derives it from its memory options, and the frame size of its RPC.
#ifndef RECOUP_LOADER_FLINK_MEMORY_H
#define RECOUP_LOADER_FLINK_MEMORY_H

#include "loader/flink_keys.h"

#define SCENARIO_MEMORY_PREFIX "jobmanager.memory."
#define SCENARIO_OLD_MEMORY_KEY "jobmanager.heap.size"
#define SCENARIO_FRAME_KEY "pekko.framesize"
#define SCENARIO_MEMORY_PROBLEM_SIZE 256

// The first three each determine the heap, and Flink prefers them in this order.
enum scenario_memory_option {
    SCENARIO_MEMORY_HEAP,
    SCENARIO_MEMORY_FLINK,
    SCENARIO_MEMORY_PROCESS,
    SCENARIO_MEMORY_OFF_HEAP,
    SCENARIO_MEMORY_METASPACE,
    SCENARIO_MEMORY_OVERHEAD_MIN,
    SCENARIO_MEMORY_OVERHEAD_MAX,
    SCENARIO_MEMORY_OVERHEAD_FRACTION,
    SCENARIO_MEMORY_OPTIONS
};

// The key of an option.
const char *scenario_memory_key(enum scenario_memory_option option);
// The option that SCENARIO_OLD_MEMORY_KEY stands for where that option is not set. `config` is NULL
// for options in a scenario, and `preset` is "" without a scenario.
enum scenario_memory_option scenario_memory_of_old_key(const struct config *config,
                                                       const char *preset);
// Derives the heap in bytes from the values of all options. It is 0 if none determines it, and
// negative if the other parts leave no room for it.
int64_t scenario_memory_heap(const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS]);
// Whether these values keep the JobManager from starting. If so, `problem` says why and how to fix
// it, without a full stop. `key` is the name under which the first option that is set was given.
bool scenario_memory_prevents_start(
    const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS], const char *key,
    char problem[SCENARIO_MEMORY_PROBLEM_SIZE]);
// Reads a size as Pekko does: "20971520b", "20m" or "20 MiB", but not "20 mb". False: it is none.
bool scenario_frame_size_read(const char *text, int64_t *bytes);

// Records one memory option, or warns that Flink rejects it.
scenario_flink_bind scenario_flink_bind_memory;
// The same for SCENARIO_OLD_MEMORY_KEY, which is recorded as the option that it stands for.
scenario_flink_bind scenario_flink_bind_old_memory;
// Binds the frame size.
scenario_flink_bind scenario_flink_bind_frame_size;
// Sets the model's heap from the scenario's Flink options.
void scenario_memory_bind_heap(struct scenario_loader *loader);

#endif
