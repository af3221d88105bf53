// SPDX-License-Identifier: GPL-3.0-or-later
//
// A job as it was recorded, whoever recorded it: stages, edges, tasks and where these ran. Readers
// fill it; import_shape makes a graph of it that a scenario can hold. No text of the recording is
// kept in it but keys by which readers find stages and workers again; none of them is ever written.
#ifndef RECOUP_IMPORT_JOB_H
#define RECOUP_IMPORT_JOB_H

#include <stdbool.h>
#include <stdint.h>

#include <jansson.h>

#include "config/connectors.h"
#include "util/text.h"

#define IMPORT_TASKS_MAX 100000000u
#define IMPORT_SLOW_WORKERS_MAX 64u
#define IMPORT_NAME_SIZE 64u
#define IMPORT_TIME_UNKNOWN INT64_MIN

enum import_kind {
    IMPORT_UNKNOWN, // unreadable, empty or damaged
    IMPORT_OTHER,   // something else than a recorded job
    IMPORT_FLINK_ARCHIVE,
    IMPORT_FLINK_JOB,    // /jobs/ID
    IMPORT_FLINK_VERTEX, // /jobs/ID/vertices/ID, its subtasktimes or taskmanagers
    IMPORT_SPARK,
    IMPORT_WFCOMMONS,
    IMPORT_TASKS_TABLE,
    IMPORT_STAGES_TABLE
};

// The cluster, as far as a Flink archive records it. Zero means unknown.
struct import_flink {
    struct util_text options;    // lines of the scenario's `config`
    const char *preset;          // of the platform that the options show; NULL: they show none
    uint32_t omitted_options;    // modelled, but set to a value that Recoup does not support
    bool is_rejected;            // `options` do not load, and are written as comments
    bool is_from_url;            // `options` are those of --config URL, not of the archive
    char version[8];             // "2.3"
    char release[12];            // "2.3.0"; "" if the record shows no patch number
    bool has_classpath;
    uint64_t jars;       // the connectors on the class path, as bits of their indices
    bool has_other_jars; // those of other connectors, or of versions that were not examined
    bool has_kafka_jar;  // one of those
    uint32_t slots;
    uint32_t max_parallelism;
    bool has_fixed_parallelism;
    bool caches_result;
    bool is_application;    // the JobManager ran main()
    bool has_volatile_name; // the job's name looks as if it contained the time or a random part
};

struct import_task {
    uint32_t stage;
    uint32_t index;      // within the stage
    uint32_t worker;     // UINT32_MAX: unknown
    bool repeated;       // an earlier attempt of it had not been the last
    int64_t start_ns;    // IMPORT_TIME_UNKNOWN: only the duration is known
    int64_t duration_ns;
    int64_t output_bytes;
    int64_t input_bytes; // 0: unknown
};

// An attempt that was cancelled because a concurrent one finished first. Its worker is known.
struct import_loser {
    struct import_task task;
    int64_t winner_ns; // the duration of that other attempt
};

struct import_stage {
    char name[IMPORT_NAME_SIZE]; // made by Recoup
    bool named;                  // but by the recording, and unlike any other
    uint32_t parallelism;        // as recorded; 0: as many as there are tasks
    uint32_t first, count;       // its tasks, once they are in order
    bool reads_files;
    const struct scenario_connector *source; // NULL: as import_stage_source says
    const struct scenario_connector *sink;   // whose committer the stage is, unless it `commits`
    bool is_source_unknown;                  // `source` is only what is simulated in its place
    bool is_sink_unknown;                    // the same for `commits`
    uint32_t readers;            // subtasks that emitted records
    double empty_ns;             // the durations of the other subtasks, summed up
    bool adaptive_join;
    char vertex[9];             // the start of Flink's ID; may be empty
    bool sorts_inputs;          // it reads them completely before it works on them
    bool is_sql_sort;           // the same, but it polls its last channel again after its work
    uint32_t variation_percent; // the scenario's run-variation
    bool is_auto, is_forward, commits, is_skewed; // as in struct model_stage
    bool is_pruned;              // its scan has a dynamic filter
    uint32_t max_parallelism;    // of its vertex; 0: unknown
    bool is_unlisted;            // the job has a table of stages, which lacks this one
    int64_t start_ns, end_ns;    // submitted and completed; IMPORT_TIME_UNKNOWN
    int64_t created_ns;          // when Flink created its subtasks; 0: unknown
    int64_t order_ns;            // when the run worked on it
    int64_t output_bytes;        // of all tasks, where they do not tell it themselves; -1: unknown
};

struct import_edge {
    uint32_t from, to;
    bool pointwise;
    bool is_also_pointwise; // as in struct model_input
    uint32_t output;        // likewise
    bool is_assumed;        // guessed from the times, because the recording lacks edges
};

struct import_job {
    enum import_kind kind;
    struct import_stage *stages;
    struct import_task *tasks;
    struct import_edge *edges;
    struct import_loser *losers;
    uint32_t n_losers, losers_capacity;
    uint32_t n_slow_workers;
    double slow_factor; // a whole number
    uint32_t n_stages, stages_capacity;
    uint32_t n_tasks, tasks_capacity;
    uint32_t n_edges, edges_capacity;
    json_t *stage_keys;  // to indices; jansson's objects are hash tables
    json_t *worker_keys;
    struct import_flink flink;
    uint64_t name_hash;      // see import_job_identify
    const char *config_file; // the YAML value of `config-file`; NULL: not given
    uint32_t splits;         // from --splits; 0: not given
    uint32_t split_bytes;    // from --split-path; 0: not given
    uint32_t workers, slots; // slots of each; 0: the recording does not tell
    int64_t start_ns, end_ns; // of the job itself; IMPORT_TIME_UNKNOWN
    int64_t makespan_ns;      // recorded, by those or by its tasks; 0: unknown
    uint64_t repeated;        // subtasks that ran more than once
    bool restarted;           // the job says so itself
    bool taken_over;          // its JobManager died; the record is that of the next one
    uint64_t recovered;       // subtasks that had finished before that
    bool unfinished;          // it did not end well, or its end is missing
    bool pipelined;           // stages ran at the same time as what they read
    bool is_dataset;          // it uses Flink's DataSet API
    bool is_hybrid;           // it used hybrid shuffle
    bool is_partial;          // the recording lacks events from before its end
    uint32_t omitted_stages;  // they failed, were cancelled or did not end
    bool edges_known;
    bool driven;              // a driver collects what no stage reads, and later ones wait for it
    bool even;                // tasks were made of what is known of their stage
    bool splits_known;        // a source's tasks are its splits
    bool exact;               // durations and outputs go into a CSV file
    bool failed;              // beyond a limit
    const char *limit;        // which one
};

void import_job_init(struct import_job *job, enum import_kind kind);
void import_job_release(struct import_job *job); // accepts a zeroed one

// Marks the job as failed because it is a streaming job.
void import_job_refuse_streaming(struct import_job *job);

// The connector as which a stage's source is simulated; NULL: one without batch snapshots.
const struct scenario_connector *import_stage_source(const struct import_stage *stage);

// Whether Flink recorded the job.
bool import_job_is_flink(const struct import_job *job);

// How many stages its table of stages lacks; 0 if it has no such table.
uint32_t import_job_count_unlisted(const struct import_job *job);

// The stage or worker of this key, made when it is new. UINT32_MAX after a failure.
uint32_t import_job_stage(struct import_job *job, const char *key);
uint32_t import_job_worker(struct import_job *job, const char *key); // NULL or "": unknown
// The same without making it: UINT32_MAX where there is none.
uint32_t import_job_find_stage(const struct import_job *job, const char *key);
void import_job_add_task(struct import_job *job, const struct import_task *task);
void import_job_add_loser(struct import_job *job, const struct import_loser *loser);
void import_job_add_edge(struct import_job *job, uint32_t from, uint32_t to, bool pointwise);

// Things to be put in order by a key, and by `order` where it is the same.
struct import_ranked {
    int64_t key;
    uint32_t order;
};
// Sorts in ascending order.
void import_sort(struct import_ranked *items, uint32_t count);

#endif
