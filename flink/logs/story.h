// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the logs of a cluster tell of its failovers.
#ifndef RECOUP_FLINK_LOGS_STORY_H
#define RECOUP_FLINK_LOGS_STORY_H

#include "flink/logs/entry.h"
#include "flink/logs/signs.h"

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
    bool cut;                     // its log begins in the midst of that job
    bool told;                    // it said more than its configuration
    uint32_t goes_on;             // from the log of this process, counted from 1; 0: none is known
    char version[16];             // of Flink; "": not said
    struct results_text settings; // that it read, as lines of flink-conf.yaml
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
    uint32_t count;
    unsigned roles; // of the subtask: enum sign_role
    bool has_subtask;
    bool of_worker; // as the TaskManager tells of the subtask
    char state[16];
    char *text; // the line from the sign on, cut; NULL for subtasks, which are many
    char *job;  // NULL: it names none
};

// What Flink names the subtasks of one run of a job by.
struct story_graph {
    uint64_t id;
    int64_t at_ms;    // when a job was first seen to have it
    const char *job;  // borrowed from an event; NULL: not known
    uint32_t process; // the last that told of it, from 1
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
    STORY_DEATH_SILENT      // its log ends; it may have lived on
};

// From the death of one JobManager to the work of the next.
struct story_failover {
    uint32_t before, after; // events: the job's start under each of them
    enum story_death how;
    int64_t death_ms;
    int64_t leads_ms, recovers_ms, replayed_ms, running_ms, works_ms; // 0: not in the logs
    uint32_t finished, rerun; // subtasks: at the death; of these not recovered, or scheduled again
    uint32_t taken_back;      // of those by the recovery itself, before any subtask failed
    uint32_t written_twice;   // sink writers that ran again after their committer had started
    uint32_t read_twice;      // recovered InputFormat subtasks whose splits were assigned again
    bool begins_late;         // the start of the job is not in the logs
    int64_t back_ms;          // of one that hung: when it went on
    bool stopped; // and did not die; or one before it was, and nobody had recovered the job since
    int64_t troubled_ms;      // when the first subtask failed under the new one; 0: none did
    uint32_t missing;         // outputs that no TaskManager had at the recovery
    uint32_t end;             // event: the job's last state under the new one; STORY_NONE
    uint32_t evidence[SIGNS]; // the first event of each sign since the death; STORY_NONE
};

struct story {
    struct story_process *processes;
    struct story_event *events; // by process, file and line
    struct story_failover *failovers;
    struct story_silence *silences;
    struct story_graph *graphs;
    uint32_t n_graphs, graphs_capacity;
    uint32_t n_silences, silences_capacity;
    uint32_t n_processes, processes_capacity;
    uint32_t n_events, events_capacity;
    uint32_t n_failovers;
    uint32_t n_jobs;     // that started
    uint32_t n_together; // the most of them that one JobManager had before the first went on
    uint32_t n_logs; // files with a time in them
    uint32_t orphan; // event: a job's first start, though a JobManager had it before; STORY_NONE
    bool zoned;      // a time named its zone
    int32_t zone_ms; // the first such zone: all times are told in it
    bool failed;     // out of memory
};

// Reads one more log. False after a message; a file without times is left out with one, too, and is
// no failure.
bool story_read(struct story *story, const char *path, struct results_text *errors);
// Finds the failovers once all logs are read. False: out of memory.
bool story_tell(struct story *story);
void story_release(struct story *story); // accepts a zeroed one

// Whether a subtask is to run: a job that fails may never deploy what it had to do again. A log
// that begins in its midst may lack the first of the two lines.
bool story_is_scheduled(const struct story_event *event);

// Whether any log is from a process that never led a job.
bool story_has_worker_logs(const struct story *story);

// Whether the new JobManager came so far that what is kept of the job is known.
bool story_is_settled(const struct story_failover *failover);

#endif
