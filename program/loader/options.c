// SPDX-License-Identifier: GPL-3.0-or-later
//
// The option table. Rows stand section by section, in the order in which they are read and listed.
#include "loader/options.h"

#include <stddef.h>
#include <string.h>

#include "loader/loader.h"
#include "models/storage.h"
#include "sim/law.h"
#include "util/input/limits.h"

#define STORAGE_WORD(kind, name) name ", "
#define STORAGE_CHOICE(kind, name) "|" name // the list begins after the first bar
#define NONE SIZE_MAX
#define DRAFT(field) offsetof(struct scenario_draft, field)
#define CONFIG(field) offsetof(struct scenario_draft, config.field)
#define MODEL(type, field) offsetof(struct model_##type, field)
#define TIME_MAX SIM_LAW_MAX
#define PRICE_MAX INT64_C(1000000000) // 1 USD a request, so that no run's sum overflows
#define ONE SIM_LAW_NANO

#define OPERATIONS "mkdir|list|create|append|flush|sync|close|read|remove"
#define PROCESSES "master|worker|jobmanager|taskmanager" // ours, and the same in Flink's words
#define ASSUMPTION "assumption"

static const struct scenario_option rows[] = {
    // --- the file --------------------------------------------------------------------------------
    {SCENARIO_SECTION_ROOT, "version", SCENARIO_COUNT32, NULL, 1, 1, NULL, SCENARIO_REQUIRED,
     DRAFT(version), NONE, "Version of the file format.", NULL},
    {SCENARIO_SECTION_ROOT, "name", SCENARIO_NAME, NULL, 0, 0, NULL, SCENARIO_REQUIRED, DRAFT(name),
     NONE, "Name of the scenario: letters, digits, '-' and '_'.", NULL},
    {SCENARIO_SECTION_ROOT, "about", SCENARIO_TEXT, NULL, 0, 0, "", 0, DRAFT(about), NONE,
     "The question that this scenario answers.", NULL},
    {SCENARIO_SECTION_ROOT, "tags", SCENARIO_LIST, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Tags for `recoup check --tag`: letters, digits, '-' and '_'.", NULL},
    {SCENARIO_SECTION_ROOT, "base", SCENARIO_TEXT, NULL, 0, 0, NULL, 0, NONE, NONE,
     "A scenario file to extend, which has no base itself. Maps are merged; lists and "
     "distributions are replaced.",
     NULL},
    {SCENARIO_SECTION_ROOT, "seed", SCENARIO_COUNT64, NULL, 0, INT64_MAX, "1", 0, CONFIG(seed),
     NONE, "Random seed, in decimal or 0x notation.", NULL},
    {SCENARIO_SECTION_ROOT, "profile", SCENARIO_CHOICE, SCENARIO_PROFILES, 0, 0, "hardened", 0,
     DRAFT(profile), NONE,
     "The recovery rules: those of a Flink version, or hardened. Required if config has a Flink "
     "option.",
     NULL},
    {SCENARIO_SECTION_ROOT, FLINK_RELEASE_KEY, SCENARIO_SPECIAL, "a release such as 1.20.6", 0, 0,
     NULL, 0, NONE, NONE,
     "Flink's patch release, which decides ICEBERG-EMPTY and FORWARD-EDGE and selects the profile. "
     "The default is the one that the configuration shows, such as in an image's tag.",
     NULL},
    {SCENARIO_SECTION_ROOT, "preset", SCENARIO_CHOICE, SCENARIO_PRESETS, 0, 0, "kubernetes",
     SCENARIO_ASSUMED, DRAFT(preset), NONE,
     "The platform. It supplies defaults for cluster, master, network, ha and storage.", NULL},
    {SCENARIO_SECTION_ROOT, "config", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Flink options, flat or nested, and recoup.* policies.", NULL},
    {SCENARIO_SECTION_ROOT, "config-file", SCENARIO_TEXT, NULL, 0, 0, NULL, 0, NONE, NONE,
     "A Flink configuration file, or a list of one and its overlays. Options in config take "
     "precedence.",
     NULL},
    {SCENARIO_SECTION_ROOT, "job", SCENARIO_MAP, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE, NONE,
     "The job.", NULL},
    {SCENARIO_SECTION_ROOT, "cluster", SCENARIO_MAP, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE,
     NONE, "The TaskManagers.", NULL},
    {SCENARIO_SECTION_ROOT, "master", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The JobManagers.", NULL},
    {SCENARIO_SECTION_ROOT, "ha", SCENARIO_SPECIAL, "kubernetes, zookeeper, none or a map", 0, 0,
     NULL, SCENARIO_PRESET_ROW, NONE, NONE,
     "Leader election. high-availability.type overrides the preset. Only `type` or `detect` "
     "selects an election; the other keys of the map never turn one on.",
     NULL},
    {SCENARIO_SECTION_ROOT, "storage", SCENARIO_SPECIAL, MODEL_STORAGES(STORAGE_WORD) "or a map", 0,
     0, NULL, SCENARIO_PRESET_ROW, NONE, NONE,
     "Storage of the event log. The scheme of high-availability.storageDir overrides the preset.",
     NULL},
    {SCENARIO_SECTION_ROOT, "network", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The network.", NULL},
    {SCENARIO_SECTION_ROOT, "engine", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "How the JobManager uses librecoup. These keys are not validated against Flink.", NULL},
    {SCENARIO_SECTION_ROOT, "estimates", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The probabilities of races in Flink. The defaults rest on few real runs.", NULL},
    {SCENARIO_SECTION_ROOT, "faults", SCENARIO_LIST, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The faults to inject.", NULL},
    {SCENARIO_SECTION_ROOT, "history-start", SCENARIO_SPECIAL, "random, a time, a date or a map", 0,
     0, NULL, 0, NONE, NONE,
     "Where the job starts in a failure history, which consists of the faults whose `at` is a list "
     "or a trace. `{first: DATE, every: 1 d}` is a schedule. Without it, their times count from "
     "the job's start, and a trace must not outlast the job.",
     NULL},
    {SCENARIO_SECTION_ROOT, "history-period", SCENARIO_SPECIAL, "a map of from and to", 0, 0, NULL,
     0, NONE, NONE,
     "The time that all lists of the history cover: `{from: 2026-11-01, to: 2026-11-30}`. A date "
     "alone is a whole day in UTC. Scheduled starts outside it are skipped. The default is the "
     "span of the rows.",
     NULL},
    {SCENARIO_SECTION_ROOT, "history-rows", SCENARIO_CHOICE, "all|within-period", 0, 0, NULL, 0,
     NONE, NONE,
     "The rows that the history uses. all, the default: a row outside `history-period` makes the "
     "verdict \"cannot tell\". within-period: such rows are skipped.",
     NULL},
    {SCENARIO_SECTION_ROOT, "history-sampling", SCENARIO_CHOICE, SCENARIO_SAMPLINGS, 0, 0, NULL, 0,
     DRAFT(sampling), NONE,
     "Which random or scheduled starts are simulated. weighted: those that meet a failure. plain: "
     "all. spared: those that meet none. The default is weighted, or plain if another fault fails "
     "a process at a time `at`.",
     NULL},
    {SCENARIO_SECTION_ROOT, "expect", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The expected result. By default, the job must finish with the right output. With only "
     "bounds, a harmful known issue also fails the run. With `state` or `findings`, any does.",
     NULL},
    {SCENARIO_SECTION_ROOT, "stop-at", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(stop_at_ns), NONE,
     "Simulated time at which a run ends as TIMEOUT. The default is 20 times the fault-free "
     "duration plus all timeouts.",
     NULL},
    {SCENARIO_SECTION_ROOT, "events-max", SCENARIO_COUNT64, NULL, 1, INT64_MAX, NULL, 0,
     CONFIG(events_max), NONE, "Number of simulation events after which a run ends as TIMEOUT.",
     NULL},

    // --- the job ---------------------------------------------------------------------------------
    {SCENARIO_SECTION_JOB, "jar", SCENARIO_SIZE, NULL, 0, INT64_C(1) << 40, "0 b", 0,
     CONFIG(jar_bytes), NONE, "Size of the job's JAR, which each new JobManager downloads.", NULL},
    {SCENARIO_SECTION_JOB, "preparation", SCENARIO_DURATION, NULL, 0, TIME_MAX, "0 s",
     SCENARIO_ASSUMED, CONFIG(preparation_ns), NONE,
     "Time that each new JobManager needs to list the sources' files again and, in application "
     "mode, to run main() up to execute().",
     ASSUMPTION},
    {SCENARIO_SECTION_JOB, "publish", SCENARIO_DURATION, NULL, 0, TIME_MAX, NULL, 0,
     CONFIG(publish_ns), NONE,
     "Time to publish the output after the last subtask, as for the SQL filesystem sink.", NULL},
    {SCENARIO_SECTION_JOB, "caches-result", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(caches_result), NONE,
     "Whether the job calls cache(). The runs do not show that its recovery can hang (CACHE-HANG), "
     "but the advice keeps job recovery off.",
     NULL},
    {SCENARIO_SECTION_JOB, "forbids-speculation", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(forbids_speculation), NONE,
     "Whether a source fails the job under speculative execution, as those of Flink CDC do "
     "(SPECULATION-SOURCE). The default comes from the job's files.",
     NULL},
    {SCENARIO_SECTION_JOB, "overwrite", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0, CONFIG(overwrites),
     NONE,
     "Whether publishing replaces the files of a filesystem or Hive table, as INSERT OVERWRITE "
     "does (OVERWRITE). The writers are the stages without a consumer or another sink. The default "
     "comes from the SQL script, if there is one.",
     NULL},
    {SCENARIO_SECTION_JOB, "resubmission", SCENARIO_CHOICE, "new-id|same-id", 0, 0, NULL, 0, NONE,
     NONE,
     "Set if each new JobManager submits the job again, with a new job ID or the same one "
     "(RESUBMITTED). A config-file sets it for an application without high availability.",
     NULL},
    {SCENARIO_SECTION_JOB, "variation", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(variation_nano), NONE,
     "Largest random share by which all subtasks of a run are faster or slower together.", NULL},
    {SCENARIO_SECTION_JOB, "scheduling-delay", SCENARIO_LAW, NULL, 0, 0, NULL, 0,
     CONFIG(scheduling_delay), NONE,
     "Time for which a slot is idle before each subtask, as with a busy JobManager. It is drawn "
     "once per run.",
     NULL},
    {SCENARIO_SECTION_JOB, "dataset", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0, CONFIG(is_dataset),
     NONE,
     "Whether the job uses the DataSet API. Flink then recovers nothing, unless "
     "jobmanager.scheduler is set to AdaptiveBatch.",
     NULL},
    {SCENARIO_SECTION_JOB, "pipelined", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0, CONFIG(is_pipelined),
     NONE,
     "Whether the job has pipelined exchanges. Flink then recovers nothing. The stages are still "
     "simulated one after another.",
     NULL},
    {SCENARIO_SECTION_JOB, "changes-name", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(changes_name), NONE,
     "Whether the job runs in application mode, and main() gives it another name each time. From "
     "2.3 on, Flink then recovers nothing (JOB-NAME).",
     NULL},
    {SCENARIO_SECTION_JOB, "fixed-parallelism", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(has_fixed_parallelism), NONE,
     "Whether the job's own code sets each parallelism that is a number here. Otherwise, advice "
     "allows for Flink choosing it (STORE-HANG). Import sets this if the record shows it.",
     NULL},
    {SCENARIO_SECTION_JOB, "stages", SCENARIO_LIST, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE, NONE,
     "The stages, with producers before consumers. Ready subtasks are scheduled in this order.",
     NULL},

    {SCENARIO_SECTION_STAGE, "name", SCENARIO_NAME, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE, NONE,
     "Unique name of the stage: letters, digits, '-' and '_'.", NULL},
    {SCENARIO_SECTION_STAGE, "parallelism", SCENARIO_COUNT32_OR_AUTO, NULL, 1,
     RECOUP_PARALLELISM_MAX, NULL, SCENARIO_REQUIRED, MODEL(stage, parallelism), NONE,
     "Number of subtasks, or auto for adaptive parallelism.", NULL},
    {SCENARIO_SECTION_STAGE, "recorded-parallelism", SCENARIO_COUNT32, NULL, 1,
     RECOUP_PARALLELISM_MAX, NULL, 0, MODEL(stage, recorded_parallelism), NONE,
     "Number of subtasks that duration and output were recorded with. Parallelism auto is decided "
     "at run time with this result. Any other parallelism divides the same total work.",
     NULL},
    {SCENARIO_SECTION_STAGE, "forward", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(stage, is_forward), NONE,
     "Whether a stage with parallelism auto has a forward input. It is then decided together with "
     "its producer and can start before the producer has finished. Needs recorded-parallelism. Of "
     "several inputs, the forward one needs the exchange pointwise.",
     NULL},
    {SCENARIO_SECTION_STAGE, "max-parallelism", SCENARIO_COUNT32, NULL, 1, RECOUP_PARALLELISM_MAX,
     NULL, 0, MODEL(stage, max_parallelism), NONE,
     "Maximum parallelism of a forward stage. It decides whether a recovery loses rows "
     "(FORWARD-EDGE). The default is the configured maximum, or 128 if recorded-parallelism "
     "exceeds that.",
     NULL},
    {SCENARIO_SECTION_STAGE, "duration", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_REQUIRED,
     MODEL(stage, duration), NONE, "Duration of one attempt, without deployment.", NULL},
    {SCENARIO_SECTION_STAGE, "variation", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     MODEL(stage, variation_nano), NONE,
     "Largest random share by which a duration varies between seeds.", NULL},
    {SCENARIO_SECTION_STAGE, "run-variation", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     MODEL(stage, run_variation_nano), NONE,
     "Largest random share by which all subtasks of this stage are faster or slower together, in "
     "addition to job.variation.",
     NULL},
    {SCENARIO_SECTION_STAGE, "reading", SCENARIO_SPECIAL, "duration or percentage", 0, 0, NULL, 0,
     NONE, NONE,
     "How long an attempt reads its inputs, as a time or as a share of its duration. It fails if "
     "it loses an input in that time. The default is 100%, or 10 s if the inputs fit into the "
     "network buffers (256 kb, and 64 kb per producer, up to 32 mb). Keyed DataStream operators "
     "read everything first, so give them less.",
     NULL},
    {SCENARIO_SECTION_STAGE, "notices-loss-late", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Whether an attempt that loses an input fails only when its reading ends, as a SQL sort does. "
     "Otherwise it fails at once. It is the default where reading defaults to 10 s.",
     NULL},
    {SCENARIO_SECTION_STAGE, "skewed", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(stage, is_skewed), NONE,
     "Whether the long subtasks read more bytes, in proportion to their duration. Speculative "
     "execution then does not count them as slow. It needs inputs.",
     NULL},
    {SCENARIO_SECTION_STAGE, "output", SCENARIO_LAW_SIZE, NULL, 0, 0, "0 b", 0,
     MODEL(stage, output), NONE, "Bytes that one subtask produces.", NULL},
    {SCENARIO_SECTION_STAGE, "separate-outputs", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(stage, separate_outputs), NONE,
     "Whether each consumer stage reads an output of its own, as with different keys. Flink "
     "releases an output when its readers have finished, so restarting them reruns its producer. "
     "If only some consumers share an output, use the key output of their inputs.",
     NULL},
    {SCENARIO_SECTION_STAGE, "records", SCENARIO_COUNT32, NULL, 0, UINT32_MAX, "0", 0,
     MODEL(stage, records), NONE,
     "Records per subtask. Few records spread unevenly, which raises a consumer's adaptive "
     "parallelism. 0 means evenly.",
     NULL},
    {SCENARIO_SECTION_STAGE, "adaptive-join", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(stage, adaptive_join), NONE,
     "Whether the stage is an adaptive join of Flink 2.x, which job recovery disables. It is not "
     "simulated; `recoup advise` warns about it.",
     NULL},
    {SCENARIO_SECTION_STAGE, "commits", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(stage, commits), NONE,
     "Whether the stage is the committer of a FileSink. A producer that runs again after its "
     "committer has started duplicates its rows.",
     NULL},
    {SCENARIO_SECTION_STAGE, "sink", SCENARIO_SPECIAL, "a name from `recoup list connectors`", 0, 0,
     NULL, 0, NONE, NONE,
     "The connector of the sink that ends with this stage. If the sink commits, this stage is its "
     "committer, and the writer needs a stage of its own. A stage with sink: kafka is the writer. "
     "If it has a forward input or commits, it is the committer instead, and its input is the "
     "writer.",
     NULL},
    {SCENARIO_SECTION_STAGE, "write-mode", SCENARIO_CHOICE, "append|overwrite|upsert", 0, 0, NULL,
     0, NONE, NONE,
     "With the sink paimon or iceberg: how it writes. Only an append leaves rows that a "
     "resubmission repeats. The default comes from the SQL script or job.overwrite, and is "
     "otherwise append.",
     NULL},
    {SCENARIO_SECTION_STAGE, "transaction-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     NONE, NONE,
     "With a Kafka sink that has transactions: its transaction.timeout.ms. A writer that started "
     "longer before its commit loses its rows (KAFKA-TIMEOUT). The default is the SQL script's, or "
     "1 h.",
     NULL},
    {SCENARIO_SECTION_STAGE, "rerun", SCENARIO_CHOICE, "same|fresh", 0, 0, "same", 0, NONE, NONE,
     "Whether a rerun keeps the first attempt's duration or draws a new one.", NULL},
    {SCENARIO_SECTION_STAGE, "rerun-duration", SCENARIO_LAW, NULL, 0, 0, NULL, 0,
     MODEL(stage, rerun_duration), NONE,
     "Duration of every later attempt, if that differs. Not for a source that pulls its splits.",
     NULL},
    {SCENARIO_SECTION_STAGE, "inputs", SCENARIO_LIST, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The stages whose output this one reads. A name alone is short for {from: NAME}.", NULL},
    {SCENARIO_SECTION_STAGE, "source", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The stage's source, which includes a coordinator.", NULL},
    {SCENARIO_SECTION_STAGE, "coordinator", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "The stage's operator coordinator, if any.", NULL},

    {SCENARIO_SECTION_INPUT, "from", SCENARIO_TEXT, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE, NONE,
     "Name of the producing stage.", NULL},
    {SCENARIO_SECTION_INPUT, "exchange", SCENARIO_CHOICE, "pointwise|all-to-all", 0, 0,
     "all-to-all", 0, MODEL(input, exchange), NONE,
     "Whether a consumer reads only its share of the producers, or all. The default is pointwise "
     "for the only input of a forward stage, and for a committer with several subtasks. For a "
     "committer, all-to-all stands for enableCompact.",
     NULL},
    {SCENARIO_SECTION_INPUT, "also-pointwise", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(input, is_also_pointwise), NONE,
     "Whether an all-to-all consumer also reads this producer pointwise, as in a broadcast "
     "self-join. That output is released subtask by subtask.",
     NULL},
    {SCENARIO_SECTION_INPUT, "output", SCENARIO_COUNT32, NULL, 0, MODEL_STAGES_MAX, NULL, 0,
     MODEL(input, output), NONE,
     "Which output of the producer it reads; 0 if omitted. Consumers share an output if this "
     "number, their exchange and their parallelism are equal. Use different numbers for different "
     "keys, partitioners, side outputs or maximum parallelisms.",
     NULL},

    {SCENARIO_SECTION_SOURCE, "connector", SCENARIO_SPECIAL, "a name from `recoup list connectors`",
     0, 0, NULL, 0, NONE, NONE, "The connector, which decides batch-snapshot and split-state.",
     NULL},
    {SCENARIO_SECTION_SOURCE, "batch-snapshot", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Whether the source's enumerator implements SupportsBatchSnapshot; this or connector is "
     "required.",
     NULL},
    {SCENARIO_SECTION_SOURCE, "splits", SCENARIO_COUNT32, NULL, 0, UINT32_MAX - 1, NULL, 0,
     MODEL(source, splits), NONE, "Number of splits. The default is one per subtask.", NULL},
    {SCENARIO_SECTION_SOURCE, "splits-unknown", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(source, splits_unknown), NONE,
     "Whether to report event log bytes as a lower bound as long as splits is not set.", NULL},
    {SCENARIO_SECTION_SOURCE, "pruned", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     MODEL(source, is_pruned), NONE,
     "Whether the scan uses dynamic partition pruning, which a recovery disables (PRUNING-LOST). "
     "Its filter comes from the first of its inputs with the fewest subtasks.",
     NULL},
    {SCENARIO_SECTION_SOURCE, "filter-keeps", SCENARIO_SHARE, NULL, ONE / 10000, ONE, NULL, 0,
     MODEL(source, kept_nano), NONE,
     "Share of the table that a pruned scan reads. Without the filter, its duration is divided by "
     "this share. It implies pruned. Without it, the costs of a pruned scan are lower bounds.",
     NULL},
    {SCENARIO_SECTION_SOURCE, "assignment", SCENARIO_CHOICE, "pull|fixed", 0, 0, "pull", 0,
     MODEL(source, assignment), NONE,
     "Whether subtasks request splits until none is left, or get a fixed share as with Kafka. "
     "An imported source has fixed, a list of durations and a variation, but counts as requesting "
     "its splits, which its reruns share. A JobManager pause can time out requests. It spares "
     "kafka, and any other fixed source without a connector.",
     "Flink 1.20 FileSource and IteratorSourceReaderBase pull"},
    {SCENARIO_SECTION_SOURCE, "split-state", SCENARIO_SIZE, NULL, 0, RECOUP_EVENT_SIZE_MAX, NULL, 0,
     MODEL(source, split_state_bytes), NONE,
     "Size of one split in a snapshot. The default is the connector's, or else 200 b. It grows "
     "with the length of paths and, for Hive, with the number of columns.",
     NULL},
    {SCENARIO_SECTION_SOURCE, "split-heap", SCENARIO_SIZE, NULL, 0, INT64_C(1) << 34, NULL, 0,
     MODEL(source, split_heap_bytes), NONE,
     "JobManager heap that one split takes in the enumerator. The default is 250 b plus three "
     "times split-state for filesystem and hive, and otherwise 0.",
     NULL},

    {SCENARIO_SECTION_COORDINATOR, "batch-snapshot", SCENARIO_BOOLEAN, NULL, 0, 0, "false", 0, NONE,
     NONE, "Whether the coordinator supports batch snapshots. For a source, set this under source.",
     "Flink 1.20 OperatorCoordinator.supportsBatchSnapshot"},
    {SCENARIO_SECTION_COORDINATOR, "state", SCENARIO_SIZE, NULL, 0, RECOUP_EVENT_SIZE_MAX, "0 b",
     SCENARIO_ASSUMED, MODEL(coordinator, state_bytes), NONE,
     "Size of the snapshot, without the splits.", ASSUMPTION},
    {SCENARIO_SECTION_COORDINATOR, "snapshot-failures", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     MODEL(coordinator, failures_nano), NONE,
     "Share of this coordinator's snapshots that fail, in addition to engine.snapshot-failures.",
     NULL},

    // --- the cluster -----------------------------------------------------------------------------
    {SCENARIO_SECTION_CLUSTER, "workers", SCENARIO_COUNT32, NULL, 1, MODEL_WORKERS_MAX, NULL,
     SCENARIO_REQUIRED, CONFIG(cluster.workers), NONE, "Number of TaskManagers.", NULL},
    {SCENARIO_SECTION_CLUSTER, "slots", SCENARIO_COUNT32, NULL, 1, MODEL_SLOTS_MAX, NULL,
     SCENARIO_REQUIRED, CONFIG(cluster.slots), NONE, "Slots per TaskManager.", NULL},
    {SCENARIO_SECTION_CLUSTER, "workers-per-node", SCENARIO_COUNT32, NULL, 1, MODEL_WORKERS_MAX,
     "1", 0, CONFIG(cluster.workers_per_node), NONE,
     "TaskManagers on one node. A node loss or drain ends them all.", NULL},
    {SCENARIO_SECTION_CLUSTER, "tcp-retries", SCENARIO_COUNT32, NULL, 1, 255, "15", 0,
     CONFIG(cluster.tcp_retries), NONE,
     "The sysctl net.ipv4.tcp_retries2 of the TaskManagers. An open connection to a lost node "
     "fails "
     "after 925 s with 15, and after 102 s with 8.",
     "Linux"},
    {SCENARIO_SECTION_CLUSTER, "exit-notice", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_FLAG,
     CONFIG(cluster.exit_notice), CONFIG(cluster.reports_exits),
     "Time until the platform reports a crashed TaskManager. Such a platform also deletes one "
     "whose "
     "heartbeat times out. The default is up to 5 s on YARN, and 1 s if the configuration shows "
     "native Kubernetes. Elsewhere, only heartbeats reveal a crash.",
     NULL},
    {SCENARIO_SECTION_CLUSTER, "deploy", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_PRESET_ROW,
     CONFIG(cluster.deploy), NONE, "Time to deploy a subtask.", NULL},
    {SCENARIO_SECTION_CLUSTER, "refused", SCENARIO_DURATION, NULL, 0, TIME_MAX, "100 ms", 0,
     CONFIG(cluster.refused_ns), NONE,
     "Time until a deployment to a lost TaskManager fails. Each counts as a task failure.",
     "assumption; 9 such failures in 11 s were seen on Flink 1.20.5, with pauses of 1 s between"},
    {SCENARIO_SECTION_CLUSTER, "restart", SCENARIO_LAW_OR_NEVER, NULL, 0, 0, NULL,
     SCENARIO_PRESET_ROW | SCENARIO_FLAG, CONFIG(cluster.restart), CONFIG(cluster.restart_never),
     "Time until a killed TaskManager is replaced, without its data.", NULL},
    {SCENARIO_SECTION_CLUSTER, "reconnect", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_FLAG,
     CONFIG(cluster.reconnect), CONFIG(cluster.reconnect_given),
     "Time that a JobManager needs to answer a registration. By default, it follows from "
     "estimates.",
     NULL},
    {SCENARIO_SECTION_CLUSTER, "asked", SCENARIO_CHOICE, "by-time|once|twice", 0, 0, "by-time", 0,
     CONFIG(cluster.asked), NONE,
     "How often a new JobManager requests each TaskManager's partitions. by-time simulates "
     "REG-TWICE; the others force its outcome.",
     NULL},
    {SCENARIO_SECTION_CLUSTER, "host-name", SCENARIO_COUNT32, NULL, 1, 253, "9", 0,
     CONFIG(cluster.host_name_bytes), NONE,
     "Length of a TaskManager's host name, which affects the size of events.", NULL},
    {SCENARIO_SECTION_CLUSTER, "worker-id", SCENARIO_COUNT32, NULL, 1, 1024, "36", 0,
     CONFIG(cluster.worker_id_bytes), NONE,
     "Length of a TaskManager's resource ID, which affects the size of events.", NULL},

    {SCENARIO_SECTION_MASTER, "start", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_PRESET_ROW,
     CONFIG(master.start), NONE, "Time from gaining leadership to having loaded the job.", NULL},
    {SCENARIO_SECTION_MASTER, "standby", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, SCENARIO_PRESET_ROW,
     CONFIG(master.standby), NONE, "Whether a standby JobManager exists.", NULL},
    {SCENARIO_SECTION_MASTER, "pid-1", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, SCENARIO_PRESET_ROW,
     CONFIG(master.is_pid_1), NONE,
     "Whether the JVM is process 1 of its container. With -Xrs it then ignores SIGTERM until the "
     "grace period ends. A manifest sets it, unless it has shareProcessNamespace: true.",
     NULL},
    {SCENARIO_SECTION_MASTER, "grace", SCENARIO_DURATION, NULL, 0, TIME_MAX, NULL, 0,
     DRAFT(grace_ns), NONE,
     "Time from SIGTERM until the JobManager is killed. A manifest sets it with "
     "terminationGracePeriodSeconds. Otherwise it is 30 s, as on Kubernetes.",
     NULL},
    {SCENARIO_SECTION_MASTER, "restart", SCENARIO_LAW_OR_NEVER, NULL, 0, 0, NULL,
     SCENARIO_PRESET_ROW | SCENARIO_FLAG, CONFIG(master.restart), CONFIG(master.restart_never),
     "Time from a JobManager's crash to the start of its replacement. Kubernetes adds its back-off "
     "after repeated crashes.",
     NULL},
    {SCENARIO_SECTION_MASTER, "replace", SCENARIO_LAW_OR_NEVER, NULL, 0, 0, NULL,
     SCENARIO_PRESET_ROW | SCENARIO_FLAG, CONFIG(master.replace), CONFIG(master.replace_never),
     "The same time after a node loss.", NULL},
    {SCENARIO_SECTION_MASTER, "max-attempts", SCENARIO_COUNT32, NULL, 1, INT32_MAX, NULL, 0,
     CONFIG(master.attempts_max), NONE,
     "YARN: the cluster's cap on yarn.application-attempts (default 2). It is "
     "yarn.resourcemanager.am.global.max-attempts in yarn-site.xml, or else "
     "yarn.resourcemanager.am.max-attempts.",
     NULL},
    {SCENARIO_SECTION_MASTER, "boot", SCENARIO_LAW, NULL, 0, 0, "{uniform: {from: 3 s, to: 5 s}}",
     SCENARIO_ASSUMED, CONFIG(master.boot), NONE,
     "Time from process start until a JobManager can lead. It is 0 with ha.detect.",
     "seen on Flink 1.20.5: 3.5 s on an idle machine, up to 9 s on a busy one"},
    {SCENARIO_SECTION_MASTER, "cpu-factor", SCENARIO_DECIMAL, NULL, 0, 1000 * SIM_LAW_NANO, "1", 0,
     CONFIG(master.cpu_factor_nano), NONE,
     "Multiplies the CPU time of a large event log in Flink: 7 ms per MiB of a snapshot, which "
     "delays split requests, 4.4 ms per MiB written, and 3 ms per MiB plus 0.35 ms per event "
     "replayed.",
     "measured on Flink 1.20.5 with two cores"},
    {SCENARIO_SECTION_MASTER, "heartbeat-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(timeouts.master_heartbeat_timeout_ns), NONE,
     "The JobManager's heartbeat.timeout, if it differs from the TaskManagers'. It decides when a "
     "TaskManager is lost. A config-file sets it.",
     NULL},
    {SCENARIO_SECTION_MASTER, "ask-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(timeouts.master_ask_timeout_ns), NONE,
     "The JobManager's pekko.ask.timeout, if it differs from the TaskManagers'. It decides when a "
     "call to a TaskManager fails. A config-file sets it.",
     NULL},
    {SCENARIO_SECTION_MASTER, "uptime", SCENARIO_DURATION, NULL, 1, TIME_MAX, "30 d", 0,
     CONFIG(master.uptime_ns), NONE,
     "Uptime of the JobManager hosts when the job starts. Flink skips a JobManager's first "
     "snapshot if it is below the snapshot pause.",
     NULL},

    {SCENARIO_SECTION_HA, "type", SCENARIO_CHOICE, "none|zookeeper|kubernetes", 0, 0, NULL, 0, NONE,
     NONE, "The high-availability service.", NULL},
    {SCENARIO_SECTION_HA, "detect", SCENARIO_LAW, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Fixed model instead of type: the time from a leader's failure to its loss of leadership.",
     NULL},
    {SCENARIO_SECTION_HA, "old-address", SCENARIO_CHOICE, "by-chance|removed|replaced", 0, 0,
     "by-chance", 0, NONE, NONE,
     "Kubernetes: whether the old leader's address is removed before the new one appears. "
     "by-chance simulates K8S-RACE; the others force its outcome.",
     NULL},
    {SCENARIO_SECTION_HA, "session-granted-max", SCENARIO_DURATION, NULL, 1, TIME_MAX,
     LIMIT_TEXT(SCENARIO_SESSION_GRANTED_S) " s", SCENARIO_ASSUMED,
     CONFIG(ha.session_granted_max_ns), NONE,
     "ZooKeeper: the longest session timeout that the server grants (20 ticks).",
     "ZooKeeper's sample configuration, tickTime 2000 ms"},
    {SCENARIO_SECTION_HA, "container-check-interval", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(ha.container_check_ns), NONE,
     "ZooKeeper: the server's znode.container.checkIntervalMs (default 1 min), on which "
     "LEADER-LATCH depends.",
     NULL},

    // --- storage ---------------------------------------------------------------------------------
    {SCENARIO_SECTION_STORAGE, "profile", SCENARIO_CHOICE, &MODEL_STORAGES(STORAGE_CHOICE)[1], 0, 0,
     NULL, SCENARIO_PRESET_ROW, NONE, NONE,
     "The storage type, which supplies the other defaults; see `recoup list storage`.", NULL},
    {SCENARIO_SECTION_STORAGE, "durable-at", SCENARIO_CHOICE, "flush|sync|close", 0, 0, NULL, 0,
     NONE, NONE, "The operation that makes data survive a crash of its writer.", NULL},
#define OPERATION(name)                                                                            \
    {                                                                                              \
        SCENARIO_SECTION_STORAGE, name, SCENARIO_LAW, NULL, 0, 0, NULL, 0, NONE, NONE,             \
            "Latency of this operation, without the transfer.", NULL                               \
    }
    OPERATION("mkdir"),
    OPERATION("list"),
    OPERATION("create"),
    OPERATION("append"),
    OPERATION("flush"),
    OPERATION("sync"),
    OPERATION("close"),
    OPERATION("read"),
    OPERATION("remove"),
#undef OPERATION
    {SCENARIO_SECTION_STORAGE, "bandwidth", SCENARIO_RATE, NULL, 1, TIME_MAX, NULL, 0, NONE, NONE,
     "Transfer rate.", NULL},
    {SCENARIO_SECTION_STORAGE, "capacity", SCENARIO_SIZE, NULL, 1, INT64_MAX, NULL, 0,
     CONFIG(storage.capacity_bytes), NONE,
     "A quota for the event log alone. A write that would exceed it fails with ENOSPC. HDFS "
     "counts all replicas, and a whole block for each open file.",
     NULL},
    {SCENARIO_SECTION_STORAGE, "block-size", SCENARIO_SIZE, NULL, 1, INT64_C(1) << 40, NULL, 0,
     CONFIG(storage.client.block_bytes), NONE, "On HDFS: dfs.blocksize, if it is not 128 mb.",
     NULL},
    {SCENARIO_SECTION_STORAGE, "replication", SCENARIO_COUNT32, NULL, 1, 512, NULL, 0,
     CONFIG(storage.client.replicas), NONE, "On HDFS: dfs.replication, if it is not 3.", NULL},
    {SCENARIO_SECTION_STORAGE, "client-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(storage.client.stall_timeout_ns), NONE,
     "For how long the client retries a transient error, or waits during a freeze, before the "
     "operation fails. The default depends on the profile.",
     NULL},
    {SCENARIO_SECTION_STORAGE, "price", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Price of each kind of request.", NULL},
#define PRICE(name)                                                                                \
    {                                                                                              \
        SCENARIO_SECTION_PRICE, name, SCENARIO_PRICE, NULL, 0, PRICE_MAX, NULL, 0, NONE, NONE,     \
            "Price of this operation. On object stores, close is a PUT and read is a GET.", NULL   \
    }
    PRICE("mkdir"),
    PRICE("list"),
    PRICE("create"),
    PRICE("append"),
    PRICE("flush"),
    PRICE("sync"),
    PRICE("close"),
    PRICE("read"),
    PRICE("remove"),
#undef PRICE

    // --- network -----------------------------------------------------------------------------
    {SCENARIO_SECTION_NETWORK, "latency", SCENARIO_LAW, NULL, 0, 0, NULL, SCENARIO_PRESET_ROW,
     CONFIG(network_latency), NONE, "One-way latency of a message.", NULL},

    // --- engine ----------------------------------------------------------------------------------
    // These rows have no default, so that the scenarios without them keep their stored identity.
    {SCENARIO_SECTION_ENGINE, "snapshot-time", SCENARIO_LAW, NULL, 0, 0, NULL, 0,
     CONFIG(engine.snapshot_time), NONE,
     "Time that each coordinator and the shuffle master take for a snapshot. By default, none.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "snapshot-failures", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(engine.snapshot_failures_nano), NONE, "Share of those snapshots that fail.", NULL},
    {SCENARIO_SECTION_ENGINE, "unanswered-snapshots", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(engine.unanswered_snapshots_nano), NONE,
     "Share of those snapshots that never get an answer.", NULL},
    {SCENARIO_SECTION_ENGINE, "extra-coordinators", SCENARIO_COUNT32, NULL, 0, 8, NULL, 0,
     CONFIG(engine.extra_coordinators), NONE,
     "Each stage with batch snapshots has this many more coordinators, up to 8. Their snapshots "
     "have the size of coordinator.state.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "timer-delay", SCENARIO_DURATION, NULL, 0, TIME_MAX, NULL, 0,
     CONFIG(engine.timer_delay_ns), NONE,
     "Half of librecoup's timers, chosen at random, fire this much too late.", NULL},
    {SCENARIO_SECTION_ENGINE, "payload", SCENARIO_SIZE, NULL, 0, RECOUP_PAYLOAD_MAX, NULL, 0,
     CONFIG(engine.payload_bytes), NONE,
     "Size of the engine's own data in the event of each finished subtask, up to 1 mb and half of "
     "record-limit.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "record-limit", SCENARIO_SIZE, NULL, 4096, RECOUP_EVENT_SIZE_MAX,
     NULL, 0, CONFIG(engine.record_bytes), NONE,
     "Lowers the 64 mb that a record with snapshots may have, down to 4 kb, so that a small job "
     "reaches librecoup's limits. The parts of a checkpoint and the threshold of a compaction "
     "shrink in proportion.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "queue-limit", SCENARIO_SIZE, NULL, 1, INT64_MAX, NULL, 0,
     CONFIG(engine.queue_bytes), NONE,
     "Size of the events that may wait to be written. The default is record-limit for hardened, "
     "and no limit for Flink.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "obeys-throttle", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.obeys_throttle), NONE,
     "Finished subtasks wait while that queue is nearly full. Otherwise a full queue stops "
     "logging.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "read-size", SCENARIO_SIZE, NULL, 1, MODEL_READ_BYTES, NULL, 0,
     CONFIG(engine.read_bytes), NONE,
     "Size of one read of the event log. The default and maximum is 1 mb.", NULL},
    {SCENARIO_SECTION_ENGINE, "open-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(engine.opening_ns), NONE,
     "With recoup.event-store.on-error: rearm, how long a new JobManager retries to claim and "
     "read the log. The default is 30 s. Then the recovery fails, and it logs nothing.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "accept-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, NULL, 0,
     CONFIG(engine.accept_ns), NONE,
     "How long a recovery waits for its own records to become durable. The default is 5 min.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "early-reports", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.takes_early_reports), NONE,
     "TaskManagers can report their partitions during the replay.", NULL},
    {SCENARIO_SECTION_ENGINE, "adoption-losses", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(engine.adoption_losses_nano), NONE,
     "Share of the late partitions that are lost while librecoup offers to adopt them.", NULL},
    {SCENARIO_SECTION_ENGINE, "batches-failures", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.batches_failures), NONE,
     "The subtasks of a lost TaskManager fail in one event, which counts as one restart.", NULL},
    {SCENARIO_SECTION_ENGINE, "omits-first", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.omits_first), NONE,
     "The first JobManager does not tell librecoup that it is the first.", NULL},
    {SCENARIO_SECTION_ENGINE, "changes-plan", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.changes_plan), NONE, "Each JobManager has another digest of the job graph.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "distrusts-storage", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.distrusts_storage), NONE,
     "librecoup may not rely on exclusive creation or consistent listings.", NULL},
    {SCENARIO_SECTION_ENGINE, "duplicates", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(engine.duplicates_nano), NONE,
     "Share of the events that are passed twice, so that librecoup must reject them.", NULL},
    {SCENARIO_SECTION_ENGINE, "allocation-failures", SCENARIO_SHARE, NULL, 0, ONE, NULL, 0,
     CONFIG(engine.allocation_failures_nano), NONE,
     "Share of librecoup's allocations that fail. The call is repeated at once. Results can then "
     "differ between 32-bit and 64-bit builds.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "audit", SCENARIO_BOOLEAN, NULL, 0, 0, NULL, 0,
     CONFIG(engine.is_audited), NONE,
     "Checks what a successor would recover during the run, and that the last JobManager can "
     "finish its log. Needs the policies of hardened. Changes no metric.",
     NULL},
    {SCENARIO_SECTION_ENGINE, "clean-up-failures", SCENARIO_SHARE, NULL, 0, ONE, NULL,
     SCENARIO_FLAG, CONFIG(engine.clean_up_failures_nano), CONFIG(engine.cleans_up),
     "Checks the removal of the log after the job, in which this share of the operations ends in "
     "an error or a crash. Changes no metric.",
     NULL},

    // --- estimates -------------------------------------------------------------------------------
    {SCENARIO_SECTION_ESTIMATES, "address-removed", SCENARIO_SHARE, NULL, 0, ONE, "11%",
     SCENARIO_ASSUMED, CONFIG(estimates.address_removed_nano), NONE,
     "Kubernetes: probability that the old leader's address is removed before the new one is "
     "written, which avoids K8S-RACE.",
     "1 of 9 failovers with kube-apiserver"},
    {SCENARIO_SECTION_ESTIMATES, "asked-late", SCENARIO_SHARE, NULL, 0, ONE, "20%",
     SCENARIO_ASSUMED, CONFIG(estimates.asked_late_nano), NONE,
     "K8S-RACE: probability that a TaskManager releases its partitions before it reports them. "
     "If all do, the job starts over instead of failing.",
     "6 of 30 TaskManagers on a loaded machine"},
    {SCENARIO_SECTION_ESTIMATES, "lease-reacquired", SCENARIO_SHARE, NULL, 0, ONE, "75%",
     SCENARIO_ASSUMED, CONFIG(estimates.lease_reacquired_nano), NONE,
     "Kubernetes: probability that a JobManager acquires its lease again while it shuts down.",
     "3 of 4 shutdowns"},
    {SCENARIO_SECTION_ESTIMATES, "election-first", SCENARIO_SHARE, NULL, 0, ONE, "11%",
     SCENARIO_ASSUMED, CONFIG(estimates.election_first_nano), NONE,
     "ZooKeeper: probability that a TaskManager learns of a graceful shutdown from the election "
     "first, and so keeps its partitions.",
     "1 of 9 TaskManagers"},
    {SCENARIO_SECTION_ESTIMATES, "taskmanager-first", SCENARIO_SHARE, NULL, 0, ONE, "83%",
     SCENARIO_ASSUMED | SCENARIO_UNKEYED, CONFIG(estimates.worker_first_nano), NONE,
     "Node drain: probability that the JobManager sees a TaskManager stop before it suspends the "
     "job. That fails a job without enough restarts.",
     "5 of 6 drains"},
    {SCENARIO_SECTION_ESTIMATES, "failure-first", SCENARIO_SHARE, NULL, 0, ONE, "50%",
     SCENARIO_ASSUMED | SCENARIO_UNKEYED, CONFIG(estimates.failure_first_nano), NONE,
     "ZooKeeper: probability that a job without a restart strategy fails after a JobManager pause, "
     "before the lost leadership suspends it.",
     "2 of 4 jobs that had begun to fail"},
    {SCENARIO_SECTION_ESTIMATES, "resumed-reset", SCENARIO_SHARE, NULL, 0, ONE, "67%",
     SCENARIO_ASSUMED | SCENARIO_UNKEYED, CONFIG(estimates.resumed_reset_nano), NONE,
     "With tolerate-suspended-connections: probability that a JobManager whose session expired in "
     "a pause restarts all subtasks before it steps down.",
     "1 of 1 such pause, by the rule of succession"},
    {SCENARIO_SECTION_ESTIMATES, "jobmaster-start", SCENARIO_LAW, NULL, 0, 0,
     "{lognormal: {median: 1 s, sigma: 0.4}}", SCENARIO_ASSUMED | SCENARIO_UNKEYED,
     CONFIG(estimates.jobmaster_start), NONE,
     "With speculative execution: the time that a JobMaster takes to start in a new JVM. If it "
     "exceeds slow-task-detector.check-interval, no block of a node ends (SPECULATION-HANG).",
     "67 of 125 JobMasters took over 1 s, on a busy machine"},
    {SCENARIO_SECTION_ESTIMATES, "busy-master", SCENARIO_SHARE, NULL, 0, ONE, "40%",
     SCENARIO_ASSUMED, CONFIG(estimates.busy_master_nano), NONE,
     "Probability that a new JobManager is short of CPU time, which can cause REG-TWICE.",
     "fitted to 7 of 28 failovers on two cores"},
    {SCENARIO_SECTION_ESTIMATES, "busy-reply", SCENARIO_LAW, NULL, 0, 0,
     "{uniform: {from: 20 ms, to: 400 ms}}", SCENARIO_ASSUMED, CONFIG(estimates.busy_reply), NONE,
     "Time per TaskManager that such a JobManager needs to reply to a registration.",
     "28 failovers on a machine with two cores; replies took up to 1.6 s"},
    {SCENARIO_SECTION_ESTIMATES, "busy-workers", SCENARIO_COUNT32, NULL, 1, MODEL_WORKERS_MAX, "6",
     SCENARIO_ASSUMED, CONFIG(estimates.busy_workers), NONE,
     "Number of TaskManagers beyond which that time stops growing.",
     "3 failovers with 6 TaskManagers; replies to 12 were no slower"},
    {SCENARIO_SECTION_ESTIMATES, "report-race", SCENARIO_SHARE, NULL, 0, ONE, NULL, SCENARIO_FLAG,
     CONFIG(estimates.report_race_nano), CONFIG(estimates.has_report_race),
     "Probability of REPORT-RACE in a recovery with partitions on two or more TaskManagers. The "
     "default is 0.0135% x (TaskManagers - 1) x (partitions - 100).",
     NULL},
    {SCENARIO_SECTION_ESTIMATES, "report-race-max", SCENARIO_SHARE, NULL, 0, ONE, "47%",
     SCENARIO_ASSUMED, CONFIG(estimates.report_race_max_nano), NONE, "Upper limit of that default.",
     "16 of 34 recoveries with 600 partitions on 6 TaskManagers; all rates of this race come from "
     "one machine"},

    // --- faults ----------------------------------------------------------------------------------
    {SCENARIO_SECTION_FAULT, "name", SCENARIO_NAME, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Name in results and overrides. The default is fault-<index>.", NULL},
    {SCENARIO_SECTION_FAULT, "at", SCENARIO_SPECIAL,
     "duration, percentage or a distribution of either", 0, 0, NULL, 0, NONE, NONE,
     "Trigger: a time, or a share of the fault-free duration. The first fault that is uniform from "
     "0% to 100% covers the duration with all other faults. With values or trace, the fault "
     "occurs at each time of that list, which cannot have shares. See also `history-start`.",
     NULL},
    {SCENARIO_SECTION_FAULT, "every", SCENARIO_LAW, NULL, 0, 0, NULL, 0, MODEL(fault, law), NONE,
     "Trigger: repeatedly, with this time from the target's start, or from the end of a pause that "
     "it survives, to its next failure. For the storage and a random TaskManager, it is the time "
     "between the starts of two faults.",
     NULL},
    {SCENARIO_SECTION_FAULT, "when", SCENARIO_MAP, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Trigger: the progress of a stage.", NULL},
    {SCENARIO_SECTION_FAULT, "during", SCENARIO_CHOICE, "checkpoint|replay|wait-workers|reconcile",
     0, 0, NULL, 0, MODEL(fault, activity), NONE,
     "Trigger: a step of librecoup inside a checkpoint of the event log or a phase of a recovery. "
     "A recovery has the phase reconcile only if it must log resets.",
     NULL},
    {SCENARIO_SECTION_FAULT, "on", SCENARIO_SPECIAL, "store.mkdir ... store.remove", 0, 0, NULL, 0,
     NONE, NONE,
     "Trigger: an operation of the event log. With another trigger, it instead limits a "
     "storage fault to that operation.",
     NULL},
    {SCENARIO_SECTION_FAULT, "nth", SCENARIO_COUNT64, NULL, 1, INT64_MAX, "1", 0, MODEL(fault, nth),
     NONE, "With on or during: the number of the operation or step in the run.", NULL},
    {SCENARIO_SECTION_FAULT, "moment", SCENARIO_CHOICE, "before|mid|after", 0, 0, "before", 0,
     MODEL(fault, moment), NONE,
     "With on: whether kill, terminate or partition comes before, during or after the operation.",
     NULL},
    {SCENARIO_SECTION_FAULT, "kill", SCENARIO_CHOICE, PROCESSES, 0, 0, NULL, 0, NONE, NONE,
     "Effect: a process crash (SIGKILL).", NULL},
    {SCENARIO_SECTION_FAULT, "terminate", SCENARIO_CHOICE, PROCESSES, 0, 0, NULL, 0, NONE, NONE,
     "Effect: a graceful shutdown (SIGTERM), as in an eviction or upgrade.", NULL},
    {SCENARIO_SECTION_FAULT, "drain", SCENARIO_CHOICE, PROCESSES, 0, 0, NULL, 0, NONE, NONE,
     "Effect: the process and the TaskManagers on its node get SIGTERM at the same time.", NULL},
    {SCENARIO_SECTION_FAULT, "node-loss", SCENARIO_CHOICE, PROCESSES, 0, 0, NULL, 0, NONE, NONE,
     "Effect: the node fails without closing its connections. Without a standby, a JobManager is "
     "replaced after master.replace. A TaskManager is replaced after heartbeat.timeout and "
     "cluster.restart.",
     NULL},
    {SCENARIO_SECTION_FAULT, "power-loss", SCENARIO_CHOICE, "master|jobmanager", 0, 0, NULL, 0,
     NONE, NONE,
     "Effect: like node-loss. On posix and nfs storage, writes that are not yet durable are also "
     "lost or torn at random.",
     NULL},
    {SCENARIO_SECTION_FAULT, "workers", SCENARIO_COUNT32, NULL, 0, MODEL_WORKERS_MAX, NULL, 0,
     MODEL(fault, node_workers), NONE,
     "With drain, node-loss and power-loss: the number of TaskManagers that end. The default is "
     "those of one node (cluster.workers-per-node).",
     NULL},
    {SCENARIO_SECTION_FAULT, "partition", SCENARIO_CHOICE, "master|jobmanager", 0, 0, NULL, 0, NONE,
     NONE,
     "Effect: the JobManager loses contact with TaskManagers and the HA service, but keeps writing "
     "to storage.",
     NULL},
    {SCENARIO_SECTION_FAULT, "freeze", SCENARIO_CHOICE, PROCESSES "|storage|namenode", 0, 0, NULL,
     0, NONE, NONE,
     "Effect: the process pauses, as in a GC pause, or storage operations wait. With namenode, "
     "only those wait that need the NameNode of HDFS.",
     NULL},
    {SCENARIO_SECTION_FAULT, "slow", SCENARIO_CHOICE, "storage|worker|taskmanager", 0, 0, NULL, 0,
     NONE, NONE, "Effect: storage operations, or the attempts on a TaskManager, take longer.",
     NULL},
    {SCENARIO_SECTION_FAULT, "factor", SCENARIO_DECIMAL, NULL, ONE, 1000000 * ONE, NULL, 0,
     MODEL(fault, factor_nano), NONE,
     "With slow: multiplies the storage's latencies and transfer times, or the duration of an "
     "attempt. Overlapping factors of the storage multiply. On a TaskManager, the largest counts.",
     NULL},
    {SCENARIO_SECTION_FAULT, "restart", SCENARIO_CHOICE, "zookeeper|job", 0, 0, NULL, 0, NONE, NONE,
     "Effect: ZooKeeper is down and closes all connections, or a global failure restarts all "
     "subtasks of the job.",
     NULL},
    {SCENARIO_SECTION_FAULT, "for", SCENARIO_LAW, NULL, 0, 0, "30 s", 0, MODEL(fault, length), NONE,
     "The duration of fail, freeze, slow or a ZooKeeper restart. With partition: how long the "
     "JobManager runs after losing leadership. A distribution is sampled at each injection. "
     "Without this key, a slow TaskManager stays slow, which a failure history does not allow.",
     NULL},
    {SCENARIO_SECTION_FAULT, "heals-after", SCENARIO_DURATION, NULL, 0, TIME_MAX, NULL, 0,
     MODEL(fault, lasts_ns), NONE,
     "With partition: only the HA service is unreachable, for this long.", NULL},
    {SCENARIO_SECTION_FAULT, "fail", SCENARIO_CHOICE, "EIO|ENOSPC|EACCES|ETIMEDOUT|safe-mode", 0, 0,
     NULL, 0, NONE, NONE,
     "Effect: the storage answers with this error, which its client may retry. ENOSPC spares "
     "operations that need no space, unless `on` selects them. In safe-mode, HDFS rejects changes "
     "to its metadata.",
     NULL},
    {SCENARIO_SECTION_FAULT, "count", SCENARIO_SPECIAL, "integer or all", 1, INT64_MAX, NULL, 0,
     NONE, NONE,
     "With fail and nth: how many operations fail, from the nth on (default 1). With "
     "every: how many times the fault is injected (default all).",
     NULL},
    {SCENARIO_SECTION_FAULT, "target", SCENARIO_SPECIAL, "random, each or a TaskManager's index", 0,
     0, "random", 0, NONE, NONE,
     "For TaskManager faults: a random one, each one independently, or the given one.", NULL},
    {SCENARIO_SECTION_FAULT, "grace", SCENARIO_DURATION, NULL, 0, TIME_MAX, NULL, 0,
     MODEL(fault, grace_ns), NONE,
     "With terminate and drain: time until the process is killed. The default is master.grace.",
     NULL},

    {SCENARIO_SECTION_WHEN, "stage", SCENARIO_TEXT, NULL, 0, 0, NULL, SCENARIO_REQUIRED, NONE, NONE,
     "Name of the stage.", NULL},
    {SCENARIO_SECTION_WHEN, "finished", SCENARIO_SHARE, NULL, 1, ONE, NULL, SCENARIO_REQUIRED,
     MODEL(fault, share_nano), NONE,
     "Share of the stage's subtasks that have finished, rounded up.", NULL},

    // --- expectations ----------------------------------------------------------------------------
    {SCENARIO_SECTION_EXPECT, "outcome", SCENARIO_CHOICE, "finished|failed|hung|wrong-output", 0, 0,
     NULL, 0, NONE, NONE,
     "The run's outcome; `finished` requires the right output. Known issues count only by their "
     "effects.",
     NULL},
    {SCENARIO_SECTION_EXPECT, "state", SCENARIO_CHOICE, "FINISHED|FAILED|SUSPENDED|TIMEOUT", 0, 0,
     "FINISHED", 0, NONE, NONE, "The job's final state.", NULL},
    {SCENARIO_SECTION_EXPECT, "findings", SCENARIO_LIST, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Invariants that must be violated. Others may be, if the same known issues violate them.",
     NULL},
    {SCENARIO_SECTION_EXPECT, "allow", SCENARIO_LIST, NULL, 0, 0, NULL, 0, NONE, NONE,
     "Results that may also occur: outcomes, final states, and the invariant violations of a rule "
     "such as REG-TWICE, or of all `known-issues`. Only `wrong-output` accepts wrong output.",
     NULL},

    {SCENARIO_SECTION_BOUND, "at-least", SCENARIO_SPECIAL, "a value of the metric", 0, 0, NULL, 0,
     NONE, NONE, "The minimum.", NULL},
    {SCENARIO_SECTION_BOUND, "at-most", SCENARIO_SPECIAL, "a value of the metric", 0, 0, NULL, 0,
     NONE, NONE, "The maximum.", NULL},
    {SCENARIO_SECTION_BOUND, "equals", SCENARIO_SPECIAL, "a value of the metric", 0, 0, NULL, 0,
     NONE, NONE, "The exact value.", NULL},
    {SCENARIO_SECTION_BOUND, "between", SCENARIO_SPECIAL, "[a, b]", 0, 0, NULL, 0, NONE, NONE,
     "The minimum and maximum.", NULL},
    {SCENARIO_SECTION_BOUND, "statistic", SCENARIO_SPECIAL,
     "mean, max, or a percentile such as p95", 0, 0, NULL, 0, NONE, NONE,
     "Applies the bounds to this statistic of many runs, and not to each run.", NULL},
};

// Flink's own keys come last; they stand in flink/keys.c.
#define ROWS ((uint32_t)(sizeof(rows) / sizeof(rows[0])))

uint32_t scenario_options_count(void)
{
    return ROWS + scenario_flink_keys_count();
}

const struct scenario_option *scenario_options_at(uint32_t index)
{
    return index < ROWS ? &rows[index] : &scenario_flink_keys_at(index - ROWS)->option;
}

// The index of the first row whose section is at least `section`.
static uint32_t first_row(uint32_t section)
{
    uint32_t low = 0;
    uint32_t high = ROWS;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if ((uint32_t)rows[middle].section < section) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

struct scenario_option_range scenario_options_of(enum scenario_section section)
{
    if (section == SCENARIO_SECTION_CONFIG) {
        return (struct scenario_option_range){ROWS, scenario_options_count()};
    }
    return (struct scenario_option_range){first_row((uint32_t)section),
                                          first_row((uint32_t)section + 1)};
}

const struct scenario_option *scenario_options_find(enum scenario_section section, const char *key)
{
    struct scenario_option_range range = scenario_options_of(section);
    for (uint32_t i = range.first; i < range.end; i++) {
        const struct scenario_option *row = scenario_options_at(i);
        if (row->key[0] == key[0] && strcmp(row->key, key) == 0) {
            return row;
        }
    }
    return NULL;
}

const char *scenario_section_path(enum scenario_section section)
{
    static const char *const paths[] = {
#define X(name, path, title) path,
        SCENARIO_SECTIONS(X)
#undef X
    };
    return paths[section];
}

const char *scenario_section_title(enum scenario_section section)
{
    static const char *const titles[] = {
#define X(name, path, title) title,
        SCENARIO_SECTIONS(X)
#undef X
    };
    return titles[section];
}

const char *scenario_type_text(enum scenario_type type)
{
    static const char *const texts[] = {
#define X(name, text) text,
        SCENARIO_TYPES(X)
#undef X
    };
    return texts[type];
}
