// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a failover cost what it cost: the hazard that the logs show, and the lines against it.
#ifndef RECOUP_TOOLS_POSTMORTEM_JUDGE_H
#define RECOUP_TOOLS_POSTMORTEM_JUDGE_H

#include "tools/postmortem/logged_config.h"

#define JUDGE_CAUSES_MAX 13u

struct judge_cause {
    struct hazard_finding finding; // with the remedy for the logged configuration
    const char *title;             // a clause on what happened
    uint32_t evidence;             // event; STORY_NONE: it follows from what is not in the logs
    int64_t job_ns;                // WORKER-TIMER: the job took at least this long; otherwise 0
    const char *doubt;             // what else it may be; NULL: the evidence is plain
    const char *remedy; // replaces that of the finding, which then has no options; or NULL
};

struct judge_verdict {
    struct judge_cause causes[JUDGE_CAUSES_MAX]; // the most serious first
    uint32_t n_causes;
    bool dropped; // TaskManagers deleted outputs that the recovery had counted on
    bool failed;  // the job ended so
    bool hangs;   // it recovered and then did nothing
    bool may_be_cut; // or its log was cut just after the recovery
    bool may_duplicate; // the output may contain rows twice
    bool may_lose_rows; // or lack some
    bool released;      // the job had FINISHED, so the recovery missed its partitions
    bool recovery_failed;
    const char *unexplained;     // what the logs do not give a cause for; NULL: nothing
    struct logged_config logged; // by the new JobManager
};

// To be released in any case.
void judge(struct judge_verdict *verdict, const struct story *story,
           const struct story_failover *failover);
void judge_release(struct judge_verdict *verdict);

// The event that shows a short ZooKeeper outage for which the JobManager of the event `start` gave
// up its leadership at `at_ms`, or STORY_NONE. Sets `*doubt` as in a cause.
uint32_t judge_zookeeper_break(const struct story *story, uint32_t start, int64_t at_ms,
                               const struct logged_config *logged, const char **doubt);

// The event in which the JobManager of the event `start` reconnected to ZooKeeper after its session
// had expired, if it did not lead again and has that known issue. Otherwise STORY_NONE.
uint32_t judge_lost_latch(const struct story *story, uint32_t start,
                          const struct logged_config *logged);

#define JUDGE_SHUTDOWN_REQUEST_REMEDY                                                              \
    "YARN requested this shutdown, as it does after `yarn applicationattempt -fail`. No Flink "    \
    "option prevents it. Find out why from the log of YARN's ResourceManager."

// The remedy for a cause under any configuration.
void judge_remedy(const struct hazard_context *context, const struct hazard *hazard, int64_t job_ns,
                  struct hazard_finding *finding);

#endif
