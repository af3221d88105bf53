// SPDX-License-Identifier: Apache-2.0
//
// For simulations of Flink alone: what its master does and this library does not, where that shows
// in its event log. Padding of the log has a header of its own (padding.h).
#ifndef RECOUP_RECOVERY_IMITATION_H
#define RECOUP_RECOVERY_IMITATION_H

#include "recovery/recoup.h"

// The host of this master has been up since then, by the clock of recoup_step(); it may be
// negative. Flink measures the pause before a master's first snapshot from there, as that is where
// its clock begins (System.nanoTime). Between recoup_create() and START.
void recoup__job_up_since(struct recoup_job *job, int64_t since_ns);

// Flink's subtasks write an output for each stage that reads them, unless two read alike, and each
// goes with its own readers: `released` says that it does so while the job runs, too. If one of
// them runs again, so does all that it had read, though another stage's output is still there.
// `outputs` has a number for each edge, equal for those of a producer that share an output. It must
// outlive the job. Between recoup_create() and START.
void recoup__job_outputs_apart(struct recoup_job *job, bool released, const uint32_t *outputs);
// `edges` says for each all-to-all edge whether its consumer also reads a pointwise output of that
// producer. It must outlive the job. After recoup__job_outputs_apart(), and before START.
void recoup__job_also_pointwise(struct recoup_job *job, const bool *edges);

// No partition is released because its consumers have finished, as with Flink's
// jobmanager.partition.release-during-job-execution: false. Between recoup_create() and START.
void recoup__job_keeps_partitions(struct recoup_job *job);

// After a write or a flush that failed, Flink flushes its buffer once more as it closes the file,
// so that what had been written stands there twice. Not where an error does not end recording
// (event-store.on-error: rearm). Between recoup_create() and START.
void recoup__job_flushes_again(struct recoup_job *job);

// Flink deletes the log of a failed recovery, but the stages that the replay has initialized stay
// in its execution graph. The new log has their reset, and never their start. Between
// recoup_create() and START.
void recoup__job_keeps_stages(struct recoup_job *job);
// The parallelism with which the host must initialize such a stage again; 0 for any other stage.
uint32_t recoup__job_kept_parallelism(const struct recoup_job *job, uint32_t stage);
// Adds a stage that Flink initializes between two failures of one recovery. After RECOVERY_FAILED.
void recoup__job_keep_stage(struct recoup_job *job, uint32_t stage, uint32_t parallelism);
// Whether the recovery has failed because the log has the start of a stage twice.
bool recoup__job_has_read_repeat(const struct recoup_job *job);

// What a finished subtask reads on this edge is not released until that subtask is reset. Flink
// behaves so if it has cancelled another attempt of it, or if only the producer runs again. That
// applies only where recovered consumers do not count either (partitions.release-recovered).
void recoup__job_hold_input(struct recoup_job *job, uint32_t edge, uint32_t subtask);

// What a corrupted map of partition reports does to Flink's wait for workers. With `times_out`, the
// wait lasts until its timeout even if nothing is missing. With `fails`, the recovery fails with
// RECOUP_EINTERNAL when the wait ends. Only in the phase WAITING. Several calls add up.
void recoup__job_corrupt_reports(struct recoup_job *job, bool times_out, bool fails);

// The host finds the subtasks that a failure restarts, as Flink's scheduler does, and steps
// SUBTASKS_FAILED when it restarts them. Exactly those are reset. Call it between recoup_create()
// and START.
void recoup__job_resets_as_told(struct recoup_job *job);
// Whether a stage was recovered without the state of its coordinator, so that it can restart only
// as a whole. True only once, because the host then does that.
bool recoup__job_take_unrestored(struct recoup_job *job, uint32_t stage);

// Of the resets that are not confirmed yet the last one takes in those that it would have met in
// Flink, which restarts them together and writes one record: those with a reader in common. Beyond
// `apart_max` of them it takes in all. RECOUP_ENOMEM: some may have been joined.
[[nodiscard]] int recoup__job_join_resets(struct recoup_job *job, uint32_t apart_max);

// Whether a reset waits to be confirmed, under its own id.
bool recoup__job_awaits_reset(const struct recoup_job *job, uint32_t id);

// Every snapshot that the host delivers has only zeros after its first `head_bytes`, which are more
// than 0. The job then copies those zeros once, and not with every snapshot. Nothing else changes.
// Between recoup_create() and START.
void recoup__job_snapshot_heads(struct recoup_job *job, uint32_t head_bytes);

// Replaces RECOUP_EVENT_SIZE_MAX by a smaller limit for the records that carry snapshots. The limit
// of a snapshot, the parts of a checkpoint and the threshold of a compaction shrink with it, so a
// small job crosses them all. Every payload must fit. Between recoup_create() and START.
void recoup__job_limit_records(struct recoup_job *job, size_t bytes_max);

// Whether a checkpoint is being written, so that a simulation can aim faults at it.
bool recoup__job_in_checkpoint(const struct recoup_job *job);
// Whether that checkpoint is a compaction that still waits for missed snapshots.
bool recoup__job_postpones_checkpoint(const struct recoup_job *job);

// How many records and snapshots the job gave up because of limits.waiting_bytes or
// RECOUP_EVENT_SIZE_MAX, so that a simulation can tell these limits from failures.
uint64_t recoup__job_overflows(const struct recoup_job *job);

#endif
