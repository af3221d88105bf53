// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a failover cost what it cost: the hazard that the logs show, and the lines against it.
#ifndef RECOUP_ADVISOR_POSTMORTEM_JUDGE_H
#define RECOUP_ADVISOR_POSTMORTEM_JUDGE_H

#include "flink/hazards/doctor.h"
#include "flink/logs/story.h"

#define JUDGE_CAUSES_MAX 4u

// What can have happened. The doctor knows those that a configuration shows.
enum judge_hazard {
    JUDGE_K8S_RACE,
    JUDGE_REG_TWICE,
    JUDGE_WAIT_SHORT,
    JUDGE_RECOVERY_OFF,
    JUDGE_LOCAL_DISK,
    JUDGE_STORE_HANG,
    JUDGE_WORKER_TIMER,
    JUDGE_NO_RESTART,
    JUDGE_STOP,
    JUDGE_FIRST_SECOND,
    JUDGE_ACCUMULATOR,
    JUDGE_WRITE_ERROR,
    JUDGE_LOG_REFUSED,
    JUDGE_NO_FILE,
    JUDGE_SOURCE_ANEW,
    JUDGE_WORKER_GONE,
    JUDGE_WORKER_DIED,
    JUDGE_NOT_COVERED,
    JUDGE_CAME_BACK
};

struct judge_cause {
    const char *id;       // in docs/flink-hazards.md; NULL: it is none of these
    const char *sentence; // what happened
    const char *advice;   // where `finding` has no lines; NULL: the rule tells more
    uint32_t evidence;    // event; STORY_NONE: it follows from what is not in the logs
    const char *doubt;              // what else it may be; NULL: the evidence is plain
    const struct doctor_finding *finding; // with the lines for this configuration; NULL: none
};

struct judge_verdict {
    struct judge_cause causes[JUDGE_CAUSES_MAX]; // in the order in which they struck
    uint32_t n_causes;
    bool dropped; // TaskManagers deleted outputs that the recovery had counted on
    bool failed;  // the job ended so
    bool hangs;   // it recovered and then did nothing
    bool configured; // the logs hold the configuration
    struct config_file file; // as the new JobManager logged it
    struct doctor_report report;
};

// To be released in any case.
void judge(struct judge_verdict *verdict, const struct story *story,
           const struct story_failover *failover);
void judge_release(struct judge_verdict *verdict);

#endif
