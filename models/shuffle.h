// SPDX-License-Identifier: GPL-3.0-or-later
//
// Subtasks with several outputs. Flink releases each output when its own readers have finished,
// while the model and librecoup have one partition for all outputs of a subtask.
#ifndef RECOUP_MODELS_SHUFFLE_H
#define RECOUP_MODELS_SHUFFLE_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;

struct model_shuffle {
    uint32_t *outputs; // by edge: the first edge that reads the same output
    // By that edge and the producer's subtask: the attempt whose output is released, plus 1. A row
    // is NULL if the output is released only together with its partition.
    uint32_t **released;
    bool *is_also_pointwise; // by edge
    uint32_t reported_to; // the last master that has had a report
};

// Finds the edges that share an output. It needs the master's stage_specs. 0 or SIM_ENOMEM.
[[nodiscard]] int shuffle_init(struct model_world *w);
// Notes the outputs that the master has released. Call it while its library still exists.
void shuffle_master_dies(struct model_world *w);
// Before a master's first report, drops each partition with a released output that it needs again.
void shuffle_before_report(struct model_world *w);
// Whether Flink decides the parallelism of the two stages of an edge together.
bool shuffle_is_forward(const struct model_world *w, uint32_t edge);
// Whether the edge's consumer has another parallelism than some other consumer of its output, or
// only one of them has any. Flink then rejects that output
// (IntermediateResult.getConsumersParallelism).
bool shuffle_rejects_edge(const struct model_world *w, uint32_t edge);
// Whether that holds for some output of a stage.
bool shuffle_rejects_output(const struct model_world *w, uint32_t stage);
// Whether the master no longer tracks the output of a subtask for an edge, because all its readers
// have finished: it has released the output, or has not asked for it in its recovery. An edge that
// is also pointwise has two outputs, of which `is_pointwise` chooses.
bool shuffle_is_given_up(const struct model_world *w, uint32_t edge, uint32_t subtask,
                         bool is_pointwise);
// Whether no master has released the attempt's output for this edge apart from its other outputs.
bool shuffle_has_output(const struct model_world *w, uint32_t edge, uint32_t attempt);

// Flink has cancelled the other attempts of this finished one, and therefore counts its subtask as
// unfinished. An input that the finish itself has not released then stays until the job ends
// (DefaultExecutionGraph.maybeReleasePartitionGroupsFor).
void shuffle_hold_inputs(struct model_world *w, uint32_t winner);
// Whether that applies to some input of the attempt.
bool shuffle_holds_inputs(const struct model_world *w, uint32_t attempt);
// A subtask is reset without its consumers. If those have finished, none will tell Flink that it
// has read the new output, which therefore stays.
void shuffle_restarts_alone(struct model_world *w, uint32_t stage, uint32_t subtask);

#endif
