// SPDX-License-Identifier: GPL-3.0-or-later
//
// How Flink stops its job event store, whether the job has ended or is suspended
// (FileSystemJobEventStore.stop). It cancels the timed flushes, writes the queued events for a
// limited time, and drops the rest. librecoup does neither, so the model does both.
#ifndef RECOUP_MODELS_STORAGE_STORE_STOP_H
#define RECOUP_MODELS_STORAGE_STORE_STOP_H

#include <stdbool.h>
#include <stdint.h>

#include "recovery/recoup.h"

struct model_world;
struct model_storage_operation;

// The write buffer of a stopping store, as it would be without timed flushes.
struct model_store_stop {
    uint64_t buffered_bytes;
    bool is_cancelled; // the operation is a flush that moves its bytes, but is no request
    int64_t saved_ns;  // its latency
};

// Follows the buffer through the next operation of `job`, and corrects that operation's latency.
// `previous` is the job's last operation.
struct model_store_stop store_stop_follow(struct model_world *w, const struct recoup_job *job,
                                          const struct model_storage_operation *previous,
                                          const struct recoup_action *action, int64_t *latency_ns);

#endif
