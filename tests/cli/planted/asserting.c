// SPDX-License-Identifier: GPL-3.0-or-later
//
// A planted assertion of librecoup, linked in front of recoup_step with --wrap. It fails when a
// second master starts, and when a stage has the parallelism 13.
#undef NDEBUG
#include "recovery/memory.h"

int __real_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update);
int __wrap_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update);

int __wrap_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update)
{
    bool is_planted = (event->type == RECOUP_EVENT_START && event->start.epoch > 1) ||
                      (event->type == RECOUP_EVENT_STAGE_INITIALIZED &&
                       event->stage_initialized.parallelism == 13);

    RECOUP_ASSERT(!is_planted);
    return __real_recoup_step(job, now_ns, event, update);
}
