// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one run needs to know: a scenario with every name resolved to an index and every default
// filled in. The loader in scenarios/ fills it; models/ only reads it. Everything it points to
// lives as long as the config and is never changed by a run, so that many runs may share one
// config.
//
// All durations are int64 nanoseconds, all sizes are bytes, all prices are nano-USD a request.
#ifndef RECOUP_MODELS_CONFIG_H
#define RECOUP_MODELS_CONFIG_H

#include <stdbool.h>
#include <stdint.h>

#include "models/diagnosis.h"
#include "recovery/recoup.h"
#include "sim/law.h"

#define MODEL_NAME_MAX 64u // bytes of a stage's or fault's name, with the final zero
#define MODEL_STAGES_MAX 4096u
#define MODEL_WORKERS_MAX 1000000u
#define MODEL_SLOTS_MAX 1024u // slots of one worker
#define MODEL_FAULTS_MAX 1024u
#define MODEL_NO_STAGE UINT32_MAX

// --- the job -------------------------------------------------------------------------------------

struct model_input {
    uint32_t stage; // index of the producer, smaller than the consumer's
    enum recoup_exchange exchange;
    bool is_also_pointwise; // the stage reads a second output of this producer, pointwise
    uint32_t output; // consumers with different numbers do not share the producer's output
};

// Whether the readers of a source ask for the next split when they have none left, or each subtask
// gets its share.
enum model_assignment { MODEL_ASSIGNMENT_PULL, MODEL_ASSIGNMENT_FIXED };

struct model_source {
    bool present;
    bool splits_unknown; // `splits` is a lower bound
    uint32_t splits;
    uint64_t split_state_bytes; // bytes of one split in a snapshot
    uint64_t split_heap_bytes;  // of one split in the enumerator
    enum model_assignment assignment;
    bool pushes_splits;   // the enumerator hands them out unasked, as Kafka's does
    bool pools_reruns;    // the durations are recorded from readers that pulled their splits
    bool has_known_connector; // the scenario names it; not simulated
    bool is_input_format; // it has no coordinator, so `present` is false
    bool is_hybrid;       // its restored enumerator fails the job at the first request
    bool is_pruned;       // an input sends it a filter, which only the JobManager's memory holds
    const char *connector; // its name in config/connectors.h, or NULL; not simulated
    int64_t kept_nano;    // the share of the table that the filter keeps; 0: unknown
};

struct model_coordinator {
    bool present;         // a source always has one
    bool batch_snapshot;  // its enumerator implements SupportsBatchSnapshot
    uint64_t state_bytes; // of a snapshot, besides the splits
    int64_t failures_nano; // share of its snapshots that fail
};

struct model_stage {
    char name[MODEL_NAME_MAX];
    uint32_t parallelism; // 0: auto
    bool is_auto;         // the job sets no parallelism, even if `parallelism` is the default one
    bool adaptive_join;   // Flink 2.x optimises it at run time unless job recovery is enabled
    bool commits;         // it makes the files of its producers visible, as in a FileSink
    bool commits_by_job_id; // its sink drops the commit of a later run with this ID
    bool appends_once;       // its sink adds all rows in one commit, which a rerun does not repeat
    bool appends_per_master; // but that of each new master does, because it has another job
    bool is_writer;          // its subtasks write the rows of a sink; not simulated
    // Of a stage with a committing sink: the stage whose inputs are the writers, or MODEL_NO_STAGE
    // if its own subtasks are.
    uint32_t collector;
    bool is_append_assumed;  // no file shows the write mode; not simulated
    enum model_root_cause commit_lost_to; // why its sink never commits; MODEL_ROOT_UNKNOWN: it does
    int64_t transaction_timeout_ns; // from a writer's start until its rows expire; 0: never
    bool appends_again;   // with `commits`: also committing the same files again duplicates them
    bool replaces_rows;   // with `commits`: a second commit has the same keys, and does no harm
    // Its sink's coordinator collects the files of its subtasks, and commits them after the last.
    bool is_collected;
    bool keeps_stale_files; // that commit also has the files of attempts that were reset
    bool separate_outputs; // each consumer stage gets an output of its own
    bool is_forward;      // its parallelism is decided together with that of a producer
    bool has_known_sink;  // the scenario names its connector
    bool is_published;    // the JobManager moves its files into the table at the end of the job
    bool empties_folder;  // every JobManager deletes what the stage has written so far
    bool writes_directly; // without a transaction, so each attempt adds its rows to the output
    bool is_idle_committer; // its producer writes directly, so their edge carries no rows
    bool forwards_rows;     // one of its forward consumers is not an idle committer
    // The maximum parallelism of a stage that reads a forward edge and also, all-to-all, a stage
    // that can start later; otherwise 0. This loses rows on Flink 2.x too.
    uint32_t late_input_max_parallelism;
    bool is_late_input;         // of such a stage
    const char *sink_connector; // its name in config/connectors.h, or NULL; not simulated
    uint32_t max_parallelism; // of its vertex in a recorded run; 0: the configured one
    // If it writes a forward edge whose parallelism is `auto`, the consumer's maximum; otherwise 0.
    uint32_t forward_max_parallelism;
    uint32_t recorded_parallelism; // the result of `auto` in a recorded run; 0: none
    struct sim_law duration;
    struct sim_law rerun_duration;
    bool has_rerun_duration;
    int64_t variation_nano; // each duration differs by up to this share, in either direction
    int64_t run_variation_nano; // and all of them together, from run to run
    struct sim_law output; // bytes that one subtask produces
    bool is_skewed;        // a subtask's input bytes are proportional to its drawn duration
    bool forbids_copies;   // its sink does not support concurrent attempts
    bool rerun_fresh;      // draw duration and output per attempt, not per subtask
    int64_t reading_ns;    // how long an attempt reads its inputs, from its start on
    int64_t reading_share_nano; // the same as a share of its duration; the longer one counts
    bool notices_late;          // it fails of a lost input only when that time is over
    uint32_t records;      // that one subtask writes; 0: so many that they spread evenly
    struct model_source source;
    struct model_coordinator coordinator;
    const struct model_input *inputs;
    uint32_t n_inputs;
};

struct model_auto_parallelism { // execution.batch.adaptive.auto-parallelism.*
    bool enabled;
    uint32_t min;
    uint32_t max;
    uint64_t bytes_per_subtask;          // avg-data-volume-per-task
    uint32_t default_source_parallelism; // 0: not set (then max, as Flink does)
};

struct model_speculation { // execution.batch.speculative.* and slow-task-detector.*
    bool is_in_session;    // so the first JobMaster starts quickly, in a JVM that has run others
    bool enabled;
    uint32_t attempts_max; // of a subtask at once
    int64_t block_ns;
    int64_t check_interval_ns;
    int64_t lower_bound_ns;
    int64_t ratio_nano;
    int64_t multiplier_nano;
};

// --- the cluster ---------------------------------------------------------------------------------

// How often a master asks a worker that registers for its partitions: as often as the worker had to
// repeat its registration, or by the scenario's word.
enum model_asked { MODEL_ASKED_BY_TIME, MODEL_ASKED_ONCE, MODEL_ASKED_TWICE };

struct model_cluster {
    uint32_t workers;
    uint32_t slots; // per worker
    struct sim_law deploy;
    int64_t refused_ns;     // until a deployment to a worker that is gone has failed
    struct sim_law restart; // of a killed worker
    bool restart_never;
    uint32_t workers_per_node; // 0 counts as 1
    uint32_t tcp_retries;      // net.ipv4.tcp_retries2
    // The platform manages the workers: it reports an exit after `exit_notice`, and deletes a
    // worker whose heartbeat has timed out.
    bool reports_exits;
    struct sim_law exit_notice;
    bool is_on_demand;        // YARN: only a master that schedules tasks requests a replacement
    struct sim_law reconnect; // until the master answers a registration
    bool reconnect_given;     // else one latency, and
    bool answers_by_load;     // what that many workers cost the master (connection.c)
    enum model_asked asked;
    uint32_t host_name_bytes; // as they stand in Flink's records
    uint32_t worker_id_bytes;
    uint64_t frame_bytes; // pekko.framesize; 0: Flink's default
};

struct model_master {
    struct sim_law start; // from leadership granted to START
    bool standby;
    struct sim_law restart; // without a standby: from death to a new contender
    bool restart_never;     // no master will ever come back (unless there is a standby)
    struct sim_law boot;    // from the start of that contender's process until it can lead
    int64_t uptime_ns;      // of the masters' hosts when the job begins; 0: longer than any pause
    // YARN: the application ends with so many deaths within the interval; 0: it never does.
    uint32_t attempts;
    uint32_t attempts_max;        // the cluster's cap on that number; 0: none
    int64_t attempts_interval_ns; // 0: the whole run
    bool backoff; // Kubernetes: a container that dies again and again is started later and later
    struct sim_law replace; // like `restart`, after the loss of its node
    bool replace_never;
    bool dies_on_sigterm; // the JVM runs with -Xrs
    bool is_pid_1;        // then the kernel drops SIGTERM, because the JVM has no handler for it
    bool stops_workers;   // YARN: a graceful shutdown also stops the workers' containers
    bool has_one_remote_thread; // so it handles one partition report at a time
    uint64_t heap_bytes;  // 0: not stated, so it never runs out
    int64_t cpu_factor_nano; // on the measured CPU time of snapshots and replay
};

// How the master uses librecoup. The scenario keys below `engine` describe each field. Zeroed, the
// master behaves as Flink's does, and the library has its default limits.
struct model_engine {
    struct sim_law snapshot_time;
    int64_t snapshot_failures_nano;
    int64_t unanswered_snapshots_nano;
    int64_t timer_delay_ns;
    int64_t allocation_failures_nano;
    int64_t duplicates_nano;
    int64_t clean_up_failures_nano;
    int64_t adoption_losses_nano;
    uint32_t extra_coordinators;
    uint64_t record_bytes;
    uint64_t payload_bytes;
    uint64_t queue_bytes;
    uint64_t read_bytes;
    int64_t opening_ns;
    int64_t accept_ns;
    bool cleans_up;
    bool is_audited;
    bool obeys_throttle;
    bool takes_early_reports;
    bool batches_failures;
    bool omits_first;
    bool changes_plan;
    bool distrusts_storage;
};

// Races whose probabilities (in 1e-9) are estimated from few real runs. The scenario keys below
// `estimates` describe each one.
struct model_estimates {
    int64_t address_removed_nano;
    int64_t asked_late_nano;
    int64_t lease_reacquired_nano;
    int64_t election_first_nano;
    int64_t worker_first_nano;
    int64_t failure_first_nano;
    int64_t resumed_reset_nano;
    struct sim_law jobmaster_start;
    int64_t busy_master_nano;
    struct sim_law busy_reply;
    uint32_t busy_workers;
    int64_t report_race_max_nano;
    int64_t report_race_nano; // replaces the probability that follows from the job's size
    bool has_report_race;     // the scenario sets it
};

// What the workers see of a dead leader's address under Kubernetes: that it is gone before the next
// one comes, or only the next one.
enum model_old_address {
    MODEL_OLD_ADDRESS_BY_CHANCE,
    MODEL_OLD_ADDRESS_REMOVED,
    MODEL_OLD_ADDRESS_REPLACED
};

enum model_ha_kind { MODEL_HA_NONE, MODEL_HA_ZOOKEEPER, MODEL_HA_KUBERNETES, MODEL_HA_FIXED };

struct model_ha {
    enum model_ha_kind kind;
    struct sim_law detect;          // MODEL_HA_FIXED
    int64_t session_timeout_ns;     // zookeeper: as asked for by the client
    int64_t session_granted_max_ns; // zookeeper: 20 ticks of the server
    bool tolerates_suspended;       // zookeeper: a closed connection alone ends no leadership
    int64_t container_check_ns;     // zookeeper: the period at which it removes empty containers
    bool needs_latch_node;          // zookeeper: a contender that finds that node removed gives up
    int64_t lease_duration_ns;      // kubernetes
    int64_t renew_deadline_ns;
    int64_t retry_period_ns;
    enum model_old_address old_address; // kubernetes
};

enum model_storage_op {
    MODEL_STORAGE_MKDIR,
    MODEL_STORAGE_LIST,
    MODEL_STORAGE_CREATE,
    MODEL_STORAGE_APPEND,
    MODEL_STORAGE_FLUSH,
    MODEL_STORAGE_SYNC,
    MODEL_STORAGE_CLOSE,
    MODEL_STORAGE_READ,
    MODEL_STORAGE_REMOVE,
    MODEL_STORAGE_OPS
};

// X(kind, name). Each has a profile in the loader. The model reads only what that profile sets.
#define MODEL_STORAGES(X)                                                                          \
    X(IDEAL, "ideal") X(HDFS, "hdfs") X(S3, "s3") X(GCS, "gcs") X(POSIX, "posix") X(NFS, "nfs")

#define MODEL_STORAGE_KIND(kind, name) MODEL_STORAGE_##kind,
enum model_storage_kind { MODEL_STORAGES(MODEL_STORAGE_KIND) MODEL_STORAGE_KINDS };
#undef MODEL_STORAGE_KIND

// Where written data waits on the writer's host, and is lost with its power.
enum model_storage_cache {
    MODEL_CACHE_NONE,
    MODEL_CACHE_PAGES, // of a local disk; an append survives its process
    MODEL_CACHE_CLIENT // of a mount; a flush survives its process, and a close its host
};

// What distinguishes the kinds of storage, and no scenario can change.
struct model_storage_traits {
    enum model_storage_cache cache;
    bool is_object_store; // a file exists only once it is closed
    bool refuses_taken_name; // a close fails if another writer has made that object meanwhile
    bool is_streamed;        // the client buffers appends, and reads a file as one stream
    uint8_t extra_requests[MODEL_STORAGE_OPS]; // that the server receives after the first
    uint8_t new_directory_requests;            // added to the first mkdir
    uint8_t empty_directory_requests;          // and to each one before the first file exists
    uint64_t part_bytes;      // a larger object is uploaded in parts; 0: never
    int64_t lease_renewal_ns; // between requests while a file is open; 0: none
};

// What an operation needs from a metadata server, such as the NameNode. A write includes a read.
enum model_metadata_access { MODEL_METADATA_NONE, MODEL_METADATA_READ, MODEL_METADATA_WRITE };

// How a storage's client meets faults. All zero is a local disk.
struct model_storage_client {
    enum model_metadata_access metadata[MODEL_STORAGE_OPS];
    // If not 0, the metadata server allocates space in blocks, and only a new block needs quota.
    uint64_t block_bytes;
    uint32_t replicas; // of each block
    int64_t lease_ns;  // until the server closes a file that its writer has abandoned
    int64_t eio_retry_ns, etimedout_retry_ns; // for how long these errors are retried
    int64_t stall_timeout_ns;                 // until an unanswered request fails; 0: never
};

static inline bool model_has_metadata_server(const struct model_storage_client *client)
{
    return client->metadata[MODEL_STORAGE_CREATE] != MODEL_METADATA_NONE;
}

// The position of a value in "flush|sync|close", and the value at a position.
static inline uint32_t model_durable_at_index(enum recoup_durable_at durable_at)
{
    return durable_at == RECOUP_DURABLE_AT_SYNC ? 1 : durable_at == RECOUP_DURABLE_AT_CLOSE ? 2 : 0;
}

static inline enum recoup_durable_at model_durable_at(int64_t index)
{
    return index == 1   ? RECOUP_DURABLE_AT_SYNC
           : index == 2 ? RECOUP_DURABLE_AT_CLOSE
                        : RECOUP_DURABLE_AT_FLUSH;
}

struct model_storage {
    enum model_storage_kind kind;
    struct model_storage_traits traits;
    enum recoup_durable_at durable_at;
    struct model_storage_client client;
    struct sim_law latency[MODEL_STORAGE_OPS];
    uint64_t bandwidth; // bytes a second, 0: without a limit
    uint64_t capacity_bytes; // for the event log, 0: without a limit
    uint64_t price_nanousd[MODEL_STORAGE_OPS];
    // A list price is due only if the server gets a request. A user's price is due per operation.
    bool is_list_price[MODEL_STORAGE_OPS];
    uint64_t new_directory_nanousd;   // added to the list price of the first mkdir
    uint64_t empty_directory_nanousd; // and of each mkdir before the first file exists
};

struct model_timeouts {
    int64_t heartbeat_interval_ns;
    int64_t heartbeat_timeout_ns;
    int64_t master_heartbeat_timeout_ns;     // for its workers; 0: the same as theirs
    int32_t heartbeat_rpc_failures;          // -1: off
    int64_t registration_initial_timeout_ns; // cluster.registration.*
    int64_t registration_max_timeout_ns;
    int64_t registration_error_delay_ns;
    int64_t registration_refused_delay_ns;
    int64_t worker_registration_timeout_ns; // taskmanager.registration.timeout (retention, too)
    int64_t slot_timeout_ns;                // taskmanager.slot.timeout
    int64_t ask_timeout_ns;                 // pekko.ask.timeout, for the calls of a worker
    int64_t master_ask_timeout_ns;          // for those of the master; 0: the same
    int64_t request_backoff_initial_ns;     // taskmanager.network.request-backoff.*
    int64_t request_backoff_max_ns;
    uint32_t connect_timeout_s; // taskmanager.network.netty.client.connectTimeoutSec; 0: none
    // Until a connection to a vanished host fails: a new one, and one with unacknowledged data. The
    // loader derives them from connect_timeout_s and cluster.tcp_retries.
    int64_t connect_timeout_ns, tcp_timeout_ns;
    int64_t store_stop_ns; // for which a stopped job event store still writes its queued events
    int64_t shutdown_ns;   // from SIGTERM until Flink halts the JVM
    int64_t slot_idle_ns;  // for which the job keeps a free slot
    int64_t slot_request_ns; // for which a job without any slot waits for one
};

enum model_restart_kind {
    MODEL_RESTART_NONE,
    MODEL_RESTART_FIXED_DELAY,
    MODEL_RESTART_FAILURE_RATE,
    MODEL_RESTART_EXPONENTIAL_DELAY
};

struct model_restart { // restart-strategy.*
    enum model_restart_kind kind;
    uint32_t
        attempts; // fixed-delay; failure-rate: failures per interval; exponential: limit, 0 none
    int64_t delay_ns;                // exponential: the initial back-off
    int64_t interval_ns;             // failure-rate
    int64_t delay_max_ns;            // exponential
    int64_t backoff_multiplier_nano; // exponential, in 1e-9
    int64_t reset_threshold_ns;      // exponential
};

struct model_worker_policy {    // recoup.worker.*: hazards H35 to H37
    bool retention_by_job;      // H35: keep whatever way the loss is learned (hardened)
    bool retention_timer_keyed; // H36: the timer belongs to one disconnect (hardened)
    bool recovery_enabled;      // H37: the worker's own copy of the master switch
};

// --- faults --------------------------------------------------------------------------------------

enum model_fault_kind {
    MODEL_FAULT_KILL,
    MODEL_FAULT_TERMINATE,
    MODEL_FAULT_STORE_ERROR,
    MODEL_FAULT_PARTITION, // of the master: cut off from workers and election, not from the storage
    MODEL_FAULT_FREEZE,    // the process or the storage does nothing for a while
    MODEL_FAULT_UNREACHABLE, // ZooKeeper or the API server, for the master, for a while
    MODEL_FAULT_RESTART,     // of ZooKeeper: the connections of all processes are closed
    MODEL_FAULT_SLOW,        // the storage, or the attempts on a worker, take longer for a while
    MODEL_FAULT_GLOBAL       // the master restarts all subtasks
};
enum model_fault_process { MODEL_PROCESS_MASTER, MODEL_PROCESS_WORKER, MODEL_PROCESS_STORAGE };
enum model_fault_target { MODEL_TARGET_RANDOM, MODEL_TARGET_EACH, MODEL_TARGET_NUMBER };
enum model_fault_trigger {
    MODEL_TRIGGER_AT,       // `at`: a time, or a law of it
    MODEL_TRIGGER_AT_SHARE, // `at`: a share of the fault-free makespan, or a law of it in 1e-9
    MODEL_TRIGGER_EVERY,
    MODEL_TRIGGER_WHEN, // a stage's finished subtasks first reach ceil(share n)
    MODEL_TRIGGER_DURING, // the n-th step of librecoup that leaves it in an activity
    MODEL_TRIGGER_ON,   // the n-th store operation of a kind
    MODEL_TRIGGER_AT_TIMES // `at`: each time of a list, which never decreases
};
enum model_activity {
    MODEL_ACTIVITY_CHECKPOINT,
    MODEL_ACTIVITY_REPLAY,
    MODEL_ACTIVITY_WAIT_WORKERS,
    MODEL_ACTIVITY_RECONCILE
};
enum model_fault_moment { MODEL_MOMENT_BEFORE, MODEL_MOMENT_MID, MODEL_MOMENT_AFTER };

struct model_fault {
    char name[MODEL_NAME_MAX]; // given, or "fault-<index>"
    enum model_fault_kind kind;
    enum model_fault_process process;
    enum model_fault_target target;
    uint32_t worker;  // MODEL_TARGET_NUMBER
    int64_t grace_ns; // terminate
    int64_t unaware_ns; // partition: how long it goes on after its leadership is lost
    int64_t lasts_ns;   // freeze, unreachable, restart, and storage faults without ON
    // Unless it is constant, each strike draws its length from it. The two above are then a length
    // that few strikes exceed.
    struct sim_law length;
    int64_t factor_nano; // slow: at least 1
    enum model_fault_trigger trigger;
    struct sim_law law;       // AT_SHARE: 1e-9 of the makespan; AT, AT_TIMES, EVERY: ns
    bool is_spread;           // AT_SHARE: that makespan is the one with all other faults
    uint32_t stage;           // WHEN
    int64_t share_nano;       // WHEN: 500000000 is 50 %
    enum model_storage_op op; // ON, or with `selects_op`
    bool selects_op;          // a storage fault affects only that operation of the event log
    // Unless NONE, only the metadata server has the fault, for this access and any stronger one.
    enum model_metadata_access metadata;
    enum model_activity activity; // DURING
    uint64_t nth;             // ON, DURING: from 1, over the whole run
    enum model_fault_moment moment;
    int error;      // STORE_ERROR: the RECOUP_E... code that the operation reports
    uint64_t count; // ON: operations that fail from the nth on; EVERY: strikes; 0: all
    bool loses_node;       // KILL: the whole node fails, and closes no connection
    bool loses_power;      // with loses_node: data that is not durable is lost or torn
    bool drains_node;      // TERMINATE: the workers on the node get SIGTERM, too
    uint32_t node_workers; // that end with the node
    bool stays_on_node;    // if that node has fewer, no other worker makes up the number
    bool is_recorded;      // AT_TIMES: the times are those of the history, and not of the job
    uint64_t lists_digest; // with is_recorded: model_digest_lists
    int64_t longest_ns;    // with is_recorded: of its outages; 0 if it is no outage
};

// Which random starts the runs take.
enum model_sampling {
    MODEL_SAMPLING_PLAIN,    // any
    MODEL_SAMPLING_WEIGHTED, // one that meets a failure
    MODEL_SAMPLING_SPARED    // none: the history has no effect
};

// Of a schedule: one start. Otherwise one time of failure, with the quiet time before it.
struct model_history_entry {
    int64_t at_ns;
    int64_t lead_ns; // from the start, or from the end of the previous failure, to the failure
    int64_t outage_sum_ns; // the time in outages, up to the end of this one
    int64_t lead_sum_ns;   // of entry i: the sum of the i + 1 shortest leads
};

struct model_history { // see faults/history.h
    bool has_start;    // some fault is recorded; otherwise all members are 0
    bool is_random;    // the seed decides where the job starts
    enum model_sampling sampling;
    int64_t start_ns;  // otherwise it starts here; of a schedule, the first start
    int64_t every_ns;  // the period of a schedule, or 0
    uint32_t n_starts; // of a schedule
    const int64_t *starts_ns; // of a schedule whose offset changes; otherwise NULL
    bool has_period;          // the scenario states the time that the lists cover
    int64_t from_ns, to_ns;   // that time, without its end
    int64_t first_ns, last_ns;
    // From the last time until the history repeats: the rest of the period, or else the mean
    // between two different times, in whole seconds.
    int64_t gap_ns;
    // Only weighted starts have them. Those of a schedule are sorted by their lead.
    const struct model_history_entry *entries;
    uint32_t n_entries;
};

// Whether `length` is the time for which the fault lasts.
static inline bool model_fault_lasts_for_length(const struct model_fault *fault)
{
    return fault->kind == MODEL_FAULT_FREEZE || fault->kind == MODEL_FAULT_RESTART ||
           fault->kind == MODEL_FAULT_SLOW ||
           (fault->process == MODEL_PROCESS_STORAGE && fault->trigger != MODEL_TRIGGER_ON);
}

// Whether the fault waits for something that happens in the run, instead of for a time.
static inline bool model_fault_follows_event(const struct model_fault *fault)
{
    return fault->trigger == MODEL_TRIGGER_WHEN || fault->trigger == MODEL_TRIGGER_DURING ||
           fault->trigger == MODEL_TRIGGER_ON;
}

// Whether the fault can be injected several times, apart from once per worker.
static inline bool model_fault_repeats(const struct model_fault *fault)
{
    return fault->trigger == MODEL_TRIGGER_EVERY || fault->trigger == MODEL_TRIGGER_AT_TIMES;
}

// Whether the fault fails single operations from the nth on, instead of having a duration.
static inline bool model_fault_fails_nth(const struct model_fault *fault)
{
    return fault->kind == MODEL_FAULT_STORE_ERROR && fault->trigger == MODEL_TRIGGER_ON;
}

// --- the whole -----------------------------------------------------------------------------------

struct model_config {
    const char *name;
    uint64_t seed;
    enum recoup_profile profile;
    struct recoup_options options; // Flink's keys and recoup.* policies of the library
    struct model_worker_policy worker_policy;
    const struct model_stage *stages;
    uint32_t n_stages;
    uint64_t jar_bytes; // of the job's jar, which each new master fetches from the HA storage
    bool is_dataset, is_pipelined; // the loader disables recovery for such jobs
    bool changes_name;             // and for this one on Flink 2.3
    bool has_fixed_parallelism;    // the job itself sets that of every stage that is not `auto`
    enum model_root_cause rejection; // why Flink rejects the job; MODEL_ROOT_UNKNOWN: it does not
    struct model_auto_parallelism auto_parallelism;
    struct model_speculation speculation;
    uint32_t default_parallelism; // parallelism.default; 0: not set
    bool release_partitions; // jobmanager.partition.release-during-job-execution
    bool has_remote_shuffle; // a service stores the partitions, so they outlive their workers
    bool has_shuffle_tier;   // that service is a tier, which serves only the master that filled it
    bool resubmits_failed;   // the Kubernetes operator submits a FAILED job again
    bool keeps_job_id;       // and the user has fixed the ID of that job
    bool hybrid_hangs;       // hybrid shuffle on Flink 1.20: recovered outputs are never consumable
    int64_t variation_nano;  // all durations of a run differ together by up to this share
    struct sim_law scheduling_delay; // drawn once per run; precedes the start of every attempt
    int64_t preparation_ns;          // of the job by each new master: main() and listing the inputs
    bool rejects_shared_outputs;     // Flink does, once their consumers differ in parallelism
    bool assumes_latest_patch;       // earlier patch releases would not; no run reads this
    bool forgets_forward_groups; // Flink 1.20's replay does not restore their parallelism
    // Flink 2.x without job recovery creates a vertex only after all its producers have finished.
    bool creates_stages_late;
    bool overwrites;         // a publication first deletes the table's files
    bool forbids_speculation; // a source fails the job under it, which `rejection` then says
    bool caches_result;      // with DataStream.cache(); not simulated
    bool knows_overwrites;   // the scenario or a script says whether it does; not simulated
    int64_t publish_ns;      // from the end of the last subtask to the end of the job
    struct model_estimates estimates;
    struct model_cluster cluster;
    struct model_master master;
    struct model_engine engine;
    struct model_ha ha;
    struct model_storage storage;
    struct sim_law network_latency; // one way
    struct model_timeouts timeouts;
    struct model_restart restart;
    const struct model_fault *faults;
    uint32_t n_faults;
    struct model_history history;
    int64_t stop_at_ns;  // 0: 20 times the fault-free makespan plus all timeouts
    uint64_t events_max; // 0: without a limit; else the run ends as TIMEOUT, `limited` set
};

// Whether the policies promise what engine.audit checks. Every policy that `hardened` turns on must
// be on. An experimental policy, which it leaves off, may have any value and must keep the
// promises.
static inline bool model_can_audit(const struct model_config *config)
{
    for (enum recoup_policy i = 0; i < RECOUP_POLICY_COUNT; i++)
        if (config->options.policy[i] == 0 && recoup_policy_info(i)->hardened != 0)
            return false;
    return config->profile == RECOUP_PROFILE_HARDENED && config->options.recovery_enabled;
}

// The largest record with snapshots that librecoup writes.
static inline uint64_t model_record_bytes_max(const struct model_config *config)
{
    return config->engine.record_bytes > 0 ? config->engine.record_bytes : RECOUP_EVENT_SIZE_MAX;
}

// How many coordinators of a stage take snapshots.
static inline uint32_t model_snapshot_coordinators(const struct model_config *config,
                                                   uint32_t stage)
{
    return config->stages[stage].coordinator.batch_snapshot ? 1 + config->engine.extra_coordinators
                                                            : 0;
}

// The attempts that YARN grants; 0 on other platforms.
static inline uint32_t model_granted_attempts(const struct model_master *master)
{
    return master->attempts_max > 0 && master->attempts_max < master->attempts
               ? master->attempts_max
               : master->attempts;
}

// Whether the job has partitions that are lost with their worker.
static inline bool model_workers_hold_partitions(const struct model_config *config)
{
    bool has_exchange = false;

    for (uint32_t i = 0; i < config->n_stages; i++)
        has_exchange = has_exchange || config->stages[i].n_inputs > 0;
    return has_exchange && !config->has_remote_shuffle;
}

#endif
