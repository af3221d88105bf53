// SPDX-License-Identifier: GPL-3.0-or-later
//
// The signs of REPORT-RACE and NEXT-RECOVERY in Flink's logs, which name neither cause.
#ifndef RECOUP_TOOLS_POSTMORTEM_REPORT_RACE_H
#define RECOUP_TOOLS_POSTMORTEM_REPORT_RACE_H

#include "tools/postmortem/logged_config.h"

// False if the JobManager logged that it has one remote thread.
bool race_is_possible(const struct logged_config *logged);

// Whether the failure in this event came after a successful replay, and before the JobManager had
// listed the reported partitions. Between these two steps, it only collects the reports.
bool race_failed_recovery(const struct story *story, uint32_t event);

// Whether the wait of a large job timed out with only some of its partitions.
bool race_may_have_lost_reports(const struct story *story, const struct story_failover *f);

// Whether every TaskManager of the old JobManager registered with the new one well before the job
// was RUNNING again. False if the logs show fewer than two.
bool race_workers_returned(const struct story *story, const struct story_failover *f);

// The event in which the JobManager that began the present event log had failed its own recovery
// after the replay. STORY_NONE if it had not.
uint32_t race_find_earlier_failure(const struct story *story, const struct story_failover *f);

#endif
