// SPDX-License-Identifier: GPL-3.0-or-later
//
// Detects rows that reach the job's output twice or not at all. This is part of the result, so it
// does not depend on whether invariants are checked.
#ifndef RECOUP_MODELS_OUTPUT_H
#define RECOUP_MODELS_OUTPUT_H

#include <stdbool.h>
#include <stdint.h>

struct model_result;
struct model_world;

// What has been committed of one writer subtask.
struct model_commit {
    uint32_t attempt; // whose files were committed last
    uint32_t count;   // of different attempts
    uint32_t collected;  // finished attempts whose files the sink's coordinator holds
    bool is_replaceable; // a later commit replaces these rows
    int64_t expired_ns; // when the transaction of an attempt last expired; 0: never
};

// What a sink that commits all rows at once has appended to its table.
struct model_table {
    uint32_t master;   // the incarnation that committed last; 0: none has
    uint32_t writers;  // whose rows are visible
    uint32_t collector;   // the incarnation whose coordinator holds files; 0: none
    uint32_t n_collected; // the subtasks whose files it holds
    int64_t repeated_ns; // when another master appended them again; 0: never
};

// Allocates the state if the job has a committer or a direct writer. Returns 0 or SIM_ENOMEM.
[[nodiscard]] int output_init(struct model_world *w);
// An attempt of a committer stage has started, and makes the files of its writers visible.
void output_commit(struct model_world *w, uint32_t attempt);
// An attempt of a stage with `appends_once` has started, or with `is_complete` the whole stage has
// finished. Commits the table if that is its moment.
void output_append(struct model_world *w, uint32_t stage, bool is_complete);
// An attempt of a writer without transactions has started. Its rows are visible at once.
void output_write(struct model_world *w, uint32_t attempt);
// An attempt of a stage with `is_collected` has finished, and hands its files to the coordinator.
void output_collect(struct model_world *w, uint32_t attempt);
// The last subtask has finished, and the JobManager begins to move files into their tables.
void output_publish(struct model_world *w);
// At the end of a run: reports the wrong rows of a finished job as invariant violations, and sets
// the result's tasks_duplicated, splits_missing, leftover_writers and leaves_rows.
void output_finish(struct model_world *w, struct model_result *result);
// After that: if the Kubernetes operator resubmits the failed job and so repeats its rows, turns
// the result into that of both submissions. The second one has no faults.
void output_resubmit(struct model_world *w, struct model_result *result);

#endif
