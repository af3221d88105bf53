// SPDX-License-Identifier: GPL-3.0-or-later
//
// State that Flink's recovery does not restore, and what the job does without it: the parallelism
// of forward groups, the sizes of inputs, which subtasks were scheduled, dynamic filters, and the
// earlier sources of a HybridSource.
#ifndef RECOUP_MODELS_UNRESTORED_H
#define RECOUP_MODELS_UNRESTORED_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;
struct recoup_event;

// An attempt of a later master starts. Call it before the attempt's duration is drawn.
void unrestored_attempt_starts(struct model_world *w, uint32_t index);
// Such an attempt has started. This can restart or fail the whole job.
void unrestored_reader_registers(struct model_world *w, uint32_t stage);
// A partition report is about to reach the library. This can make the recovery fail.
void unrestored_report_arrives(struct model_world *w, const struct recoup_event *report);
// The same for the partition of one attempt.
void unrestored_partition_arrives(struct model_world *w, uint32_t attempt);
// Whether the master knows a stage's parallelism before its inputs have finished.
bool unrestored_knows_parallelism(const struct model_world *w, uint32_t stage);
// Whether a stage writes an edge that can lose rows.
bool unrestored_can_lose_rows(const struct model_world *w, uint32_t stage);
// Whether the forward consumer of a finished attempt has missed some of its rows.
bool unrestored_loses_rows(const struct model_world *w, uint32_t index);

// A recovered stage without its coordinator's state restarts as a whole, but Flink restarts neither
// the producers nor the consumers of the subtasks that this adds.
void unrestored_stage_restarts(struct model_world *w, uint32_t stage);
// A subtask of such a stage is scheduled, and Flink may not know the size of its input.
void unrestored_subtask_is_ready(struct model_world *w, uint32_t gid);
// Subtasks have been reset and scheduled. An unknown size then ends the master's process.
void unrestored_tasks_restart(struct model_world *w);
// A subtask has finished under a later master. Whatever its restart strategy, Flink fails the job
// if that schedules an input of unknown size, or a consumer that was recovered as finished.
void unrestored_subtask_finishes(struct model_world *w, uint32_t gid);

#endif
