// SPDX-License-Identifier: Apache-2.0
//
// Which finishes a successor would keep. It drops a finish if
//
//   - the finish is not durable, or no durable snapshot of its coordinators covers it;
//   - its stage has a coordinator without snapshots, and any other subtask of the stage is missing;
//   - it drops a finish whose output this one has read.
//
// The replay, the release of partitions and recoup_uncovered_finishes() share these rules.
#ifndef RECOUP_RECOVERY_COVERAGE_H
#define RECOUP_RECOVERY_COVERAGE_H

#include "recovery/state.h"

// Whether a master keeps the finishes of a stage that it finds in the log. `is_complete`: it finds
// one for every subtask.
bool recoup__coverage_keeps_stage(const struct recoup__graph *graph, uint32_t stage,
                                  bool is_complete);

// Sets `n_discard_causes` of each stage. A cause is the stage itself or one before it, if a
// successor would restart that whole stage despite the durable recovery point `covered_take`. A
// stage with a cause loses all its finishes. Costs O(stages + edges) for every 64 causes.
void recoup__coverage_count_discard_causes(struct recoup__state *state, uint32_t covered_take);

// What the log holds durably of one stage.
typedef struct recoup__stamp recoup__coverage_limit(const void *context, uint32_t stage);

// The number of finishes that a successor would drop. Costs one pass over subtasks and edges.
uint64_t recoup__coverage_count_dropped(const struct recoup__state *state,
                                        recoup__coverage_limit *limit_of, const void *context);

#endif
