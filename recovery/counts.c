// SPDX-License-Identifier: Apache-2.0
#include "recovery/counts.h"

#include "recovery/job.h"

const char *recoup__job_wrong_count(const struct recoup_job *job)
{
    uint64_t payloads = 0;
    uint64_t withdrawn = 0;
    uint64_t in_log = 0;
    for (uint32_t s = 0; s < job->graph.n_stages; s++) {
        const struct recoup__stage *stage = &job->state.stages[s];
        for (uint32_t i = 0; i < stage->parallelism; i++) {
            const struct recoup__subtask *subtask = &stage->subtasks[i];
            payloads += subtask->payload != 0 ? 1 : 0;
            withdrawn += (subtask->flags & RECOUP__WITHDRAWN) != 0 ? 1 : 0;
            in_log += (subtask->flags & RECOUP__IN_LOG) != 0 ? 1 : 0;
        }
    }
    if (payloads != job->state.payloads.live) {
        return "payloads";
    }
    if (withdrawn != job->n_withdrawn) {
        return "subtasks that can be adopted";
    }
    // Only the end of the wait uses this count, and a failed recovery does not clear it.
    if (job->phase == RECOUP_PHASE_WAITING && in_log != job->in_log) {
        return "finishes in the log";
    }
    return recoup__state_consistent(&job->state) ? NULL : "finished subtasks or their partitions";
}
