// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of one run of a job: its final state, the causes, the lost work and the remedies.
#ifndef RECOUP_TOOLS_POSTMORTEM_OUTCOME_H
#define RECOUP_TOOLS_POSTMORTEM_OUTCOME_H

#include "tools/postmortem/judge.h"

#define OUTCOME_CAUSES_MAX ((int)LOG_FAILURES + (int)LOG_STORAGES + 9u)

// A line of a log.
struct outcome_quote {
    const char *file; // NULL: there is none
    uint64_t line;
    const char *text;
};

// A cause other than those of a failover.
struct outcome_cause {
    const char *kind;                  // for JSON, such as "taskmanager-lost"
    const char *title;                 // a clause
    const struct hazard *hazard;       // NULL: it is no known issue
    uint32_t count;                    // of failures of this kind
    const struct story_event *subtask; // the last that failed of it; may be NULL
    const char *frame;                 // in the user's code; may be NULL
    const char *doubt;                 // what else it may be; NULL: the evidence is plain
    const struct story_stalls *stalls; // that it caused; may be NULL
    struct outcome_quote quotes[2];
};

// It points into the story and into itself.
struct outcome {
    const char *state;  // as Flink names it; NULL: a bare trace does not show it
    const char *reason; // a clause for the headline; NULL: there is nothing to explain
    const struct hazard *wrong_output; // the first sign that the output is wrong; may be NULL
    bool hangs;
    bool is_open; // the logs do not show the end of the job

    bool knows_lost_work;
    bool lost_all;    // nothing of the job's work can be used
    bool is_at_least; // the logs lack some of the work
    int64_t lost_ms;
    const struct story_silence *silence; // in which lost attempts may have ended; may be NULL

    struct outcome_cause causes[OUTCOME_CAUSES_MAX]; // the one that ended the job is the first
    uint32_t n_causes;
    struct util_text advice;     // one paragraph per line
    struct hazard_report plan;   // the known issues that options fix, with those of the failovers
    struct logged_config logged; // of the last JobManager
};

// Judges a run. To be released in any case.
void outcome_of_run(struct outcome *outcome, const struct story *story,
                    const struct story_run *run);
// Judges the fatal error of a JobManager that started no job. Returns false if there is none. To be
// released in any case.
bool outcome_of_startup(struct outcome *outcome, const struct story *story);
// Judges a stack trace without a log. To be released in any case.
void outcome_of_trace(struct outcome *outcome, const struct bare_trace *bare);
// Frees the outcome.
void outcome_release(struct outcome *outcome);

// The line of an event.
struct outcome_quote outcome_quote_of(const struct story *story, uint32_t event);

#endif
