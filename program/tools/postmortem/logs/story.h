// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the logs of a cluster tell of its jobs and their failovers.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_STORY_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_STORY_H

#include "tools/postmortem/logs/bare.h"
#include "tools/postmortem/logs/entry.h"
#include "tools/postmortem/logs/signs.h"
#include "tools/postmortem/logs/trace.h"

#define STORY_NONE UINT32_MAX

// One process, from its first line to its last. A restarted container may go on in the same file, a
// file may hold several containers, and a process may go on in the next file.
struct story_process {
    const char *file;
    char source[LOG_SOURCE_SIZE]; // the container, where the file names it
    bool stamped;                 // its lines have a collector's time in front of Flink's
    int64_t first_ms, last_ms;
    int64_t steps;                // in time from line to line: those on less those back
    bool leads;                   // it had a job, so it is a JobManager
    bool is_worker;               // it started as a TaskManager
    bool is_jobmanager;           // it started as one, but may never have had a job
    bool is_application;          // it runs the program's main method, again after each restart
    bool creates;                 // a job was submitted to it
    bool on_kubernetes, on_yarn;  // by the name of its entry point
    uint32_t traced; // while it is read: the event that a stack trace would belong to, from 1
    bool cut;                     // its log begins in the midst of that job
    bool told;                    // it said more than its configuration
    uint32_t goes_on;             // from the log of this process, counted from 1; 0: none is known
    char version[16];             // of Flink; "": not said
    struct util_text settings;    // that it read, as lines of flink-conf.yaml
};

struct story_event {
    enum sign sign;
    int64_t at_ms;
    uint32_t process;
    uint32_t file;  // the process as which its file was read
    uint64_t line;
    uint64_t vertex[2];
    uint64_t graph; // of a subtask; once all is read its number in the story, from 1; 0: none
    uint32_t subtask;
    uint32_t attempt;
    uint32_t count;
    uint32_t end;   // of a start: the index after the last event that may be its job's; 0: unknown
    unsigned roles; // of the subtask: enum sign_role
    bool reserves;  // as in struct sign_line
    bool has_subtask;
    bool of_worker; // as the TaskManager tells of the subtask
    char state[16];
    char *text; // the line from the sign on, cut; of a subtask NULL, or where it failed
    char *job;  // NULL: it names none
    char *name; // of a job or a failed subtask; may be NULL
    struct log_trace *trace; // below the line of a failure; may be NULL
    const char *first_job;   // of a start: the ID that the job had before its application restarted
};

// What Flink names the subtasks of one run of a job by.
struct story_graph {
    uint64_t id;
    int64_t at_ms;    // when a job was first seen to have it
    const char *job;  // borrowed from an event; NULL: not known
    uint32_t process; // the last that told of it, from 1
    bool is_named;    // a line states its job
};

// A process that wrote nothing for a while. One that hangs does so, and then goes on.
struct story_silence {
    uint32_t process;
    int64_t from_ms, to_ms;
};

enum story_death {
    STORY_DEATH_HUNG,       // it wrote again after another JobManager had taken over
    STORY_DEATH_STOPPED,    // SIGTERM, or it stepped down
    STORY_DEATH_CONNECTION, // its workers lost the connection
    STORY_DEATH_FATAL,      // its log ends after a fatal error
    STORY_DEATH_SILENT      // its log ends; it may have lived on
};

// From the death of one JobManager to the work of the next.
struct story_failover {
    uint32_t before, after; // events: the job's start under each of them
    enum story_death how;
    int64_t death_ms;
    int64_t leads_ms, recovers_ms, replayed_ms, running_ms; // 0: not in the logs
    int64_t other_leads_ms; // when any other JobManager first became the leader; 0: none did
    int64_t works_ms, deploys_ms; // the same of the first subtask that was scheduled, and deployed
    uint32_t finished, rerun; // subtasks: at the death; of these not recovered, or scheduled again
    uint32_t taken_back;      // of those by the recovery itself, before any subtask failed
    uint32_t replayed;        // finished subtasks that the replay restored, before any reset
    uint32_t written_twice;   // sink writers that ran again after their committer had started
    uint32_t appended_twice;  // committers of Iceberg's default sink that ran again
    uint32_t read_twice;      // recovered InputFormat subtasks whose splits were assigned again
    uint32_t published_again; // recovered writers whose files an earlier JobManager was publishing
    uint32_t finished_writers, kept_writers; // at the death; of these, not scheduled again
    uint32_t revived;         // recovered source subtasks that an earlier JobManager had discarded
    uint32_t forward_group;   // event, from 1: the narrowest replayed one that ran again; 0: none
    bool begins_late;         // the start of the job is not in the logs
    int64_t back_ms;          // of one that hung: when it went on
    bool resigned; // it stepped down because it had lost its leadership, without a SIGTERM
    bool stopped; // and did not die; or one before it was, and nobody had recovered the job since
    int64_t troubled_ms;      // when the first subtask failed under the new one; 0: none did
    int64_t worker_lost_ms;   // when it first lost a TaskManager after the recovery; 0: never
    uint32_t missing;         // outputs that no TaskManager had at the recovery
    uint32_t end;             // event: the job's last state under the new one; STORY_NONE
    uint32_t evidence[SIGNS]; // the first event of each sign since the death; STORY_NONE
};

// Failures of one kind within a run.
struct story_failures {
    uint32_t count;
    uint32_t first, last; // events, if there are any
    bool differ;   // their exceptions are of different classes
};

// JobManagers that exited with a fatal error of one kind.
struct story_exits {
    uint32_t count;
    uint32_t last; // event, if there is one
};

// Waits of readers for a TaskManager whose heartbeat had timed out.
struct story_stalls {
    uint32_t count;
    int64_t total_ms;
    uint32_t heartbeat, reader; // events of the last one: the timeout, and the first failed reader
};

// One execution of a job, under one JobManager after the other.
struct story_run {
    const char *job;      // its last ID; NULL: the logs do not name it
    const char *name;     // NULL: not known
    uint32_t first, last; // events: its start under the first and the last JobManager
    uint32_t first_failover, n_failovers;
    uint32_t end;   // event: its last state; STORY_NONE
    int64_t end_ms; // when it ended, or else the last line of its JobManager
    uint32_t repeats; // the run of this job that had FINISHED before its application was restarted;
                      // STORY_NONE
    bool has_ended; // FINISHED, FAILED or CANCELED, or on its way there
    bool begins_late;
    bool is_streaming;
    bool shares_subtasks; // its subtasks cannot be told from those of another job

    // The time of its attempts, from their deployment.
    int64_t slot_ms;
    int64_t discarded_ms; // of attempts that failed, were cancelled or ran again
    int64_t running_ms;   // of those that were running at the end
    bool has_attempts;    // the logs show the states of subtasks
    uint32_t n_running;
    uint32_t n_untimed; // attempts whose start is not in the logs

    struct story_failures failures[LOG_FAILURES];
    struct story_exits exits[LOG_STORAGES]; // during the run, or before or after it
    struct story_exits latest_exits;        // those of the kind that occurred last
    uint32_t n_failed_successors;           // exits of other JobManagers after its last line
    struct story_stalls stalls;
    // Events, or STORY_NONE.
    uint32_t failing; // the job's failure
    uint32_t culprit; // the failure of a subtask that led to it
    uint32_t unsaved; // the fatal error of a JobManager that could not write the job's result
};

struct story {
    struct story_run *runs; // by their start
    uint32_t n_runs, runs_capacity;
    struct story_process *processes;
    struct story_event *events; // by process, file and line
    struct story_failover *failovers;
    struct story_silence *silences;
    struct story_graph *graphs;
    struct bare_traces bare; // of files that hold no log
    struct story_exits exits[LOG_STORAGES]; // if there is no run
    uint32_t *incidents; // ascending indices of the few events about the end of a process or log
    uint32_t n_incidents, incidents_capacity;
    uint32_t n_graphs, graphs_capacity;
    uint32_t n_silences, silences_capacity;
    uint32_t n_processes, processes_capacity;
    uint32_t n_events, events_capacity;
    uint32_t n_failovers;
    uint32_t n_together; // the most of them that one JobManager had before the first went on
    uint32_t n_logs;     // files with a time or a stack trace in them
    uint32_t orphan; // event: a job's first start, though a JobManager had it before; STORY_NONE
    bool zoned;      // a time named its zone
    int32_t zone_ms; // the first such zone: all times are told in it
};

// Reads one more log. False after a message; a file without times is left out with one, too, and is
// no failure.
bool story_read(struct story *story, const char *path, struct util_text *errors);
// Finds the runs and failovers once all logs are read.
void story_tell(struct story *story);
void story_release(struct story *story); // accepts a zeroed one

// Frees the texts and the trace of an event.
void story_event_release(struct story_event *event);

// Orders indices of events by time, for util_sort. `context` is the array of events.
bool story_event_before(const void *left, const void *right, const void *context);

// Whether a subtask is to run: a job that fails may never deploy what it had to do again. A log
// that begins in its midst may lack the first lines of an attempt.
bool story_is_scheduled(const struct story_event *event);

// Whether any log may be a TaskManager's.
bool story_has_worker_logs(const struct story *story);

// Whether the new JobManager came so far that what is kept of the job is known.
bool story_is_settled(const struct story_failover *failover);

#endif
