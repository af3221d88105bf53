// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "config/connectors.h"

#include <string.h>
#include <strings.h>

#include "config/config.h"

#define SEQUENCE_SOURCE                                                                            \
    .source = SCENARIO_SOURCE_SNAPSHOTS, .source_evidence = "Flink 1.20 IteratorSourceEnumerator", \
    .split_bytes = 22, .split_source = "Flink 1.20 NumberSequenceSource: an ID and two numbers"
#define FILE_SOURCE                                                                                \
    .source = SCENARIO_SOURCE_SNAPSHOTS,                                                           \
    .source_evidence = "Flink 1.20 StaticFileSplitEnumerator", .is_source_run = true,              \
    .split_bytes = 244,                                                                            \
    .split_source = "Flink 1.20 FileSourceSplitSerializer: 60 b, the path and the hosts",          \
    .has_file_splits = true
#define PUBLISHED_AT_THE_END                                                                       \
    "a crash during the publication can lose rows (OVERWRITE) or repeat them (SINK-TWICE)"

#define AT_LEAST_ONCE                                                                              \
    .commit = SCENARIO_COMMIT_DIRECT, .writer = SCENARIO_WRITER_KEPT,                              \
    .commit_evidence = "Flink's Fault Tolerance Guarantees: at least once; see SINK-TWICE"
#define ONLY_SINK .source = SCENARIO_SOURCE_NONE, .source_evidence = "it is only a sink"
#define HUDI_WRITERS .has_coordinator = true, .writer = SCENARIO_WRITER_KEPT
#define SAME_DOCUMENT_ID                                                                           \
    .other_signs = "a primary key in a script", .commit = SCENARIO_COMMIT_SAFE,                    \
    .commit_evidence = "a retry replaces the documents with the same ID",                          \
    .writer = SCENARIO_WRITER_KEPT

static const struct scenario_connector connectors[] = {
    {.name = "number-sequence", SEQUENCE_SOURCE},
    {.name = "datagen",
     .other_signs = "only in a scenario; DataStream's, not SQL's",
     SEQUENCE_SOURCE},
    {.name = SCENARIO_FILESYSTEM,
     .allows_copies = true,
     .other_signs = "no sign of another connector",
     FILE_SOURCE,
     .commit = SCENARIO_COMMIT_DUPLICATES,
     .commit_evidence = "a FileSink commits while other writers run; see SINK-TWICE",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_FORWARDS,
     .is_writer_run = true},
    {.name = "sql-filesystem",
     .allows_copies = true,
     .sql = "filesystem",
     FILE_SOURCE,
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = PUBLISHED_AT_THE_END,
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_PUBLISHED,
     .is_writer_run = true},
    {.name = "hive",
     .allows_copies = true,
     .sql = "hive",
     .jar = "connector-hive",
     .has_catalog = true,
     .source = SCENARIO_SOURCE_SNAPSHOTS,
     .source_evidence = "hive 3.0.0-1.20: FileSource's enumerator",
     .is_source_run = true,
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = PUBLISHED_AT_THE_END,
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_PUBLISHED,
     .is_writer_run = true,
     .split_bytes = 3461,
     .split_source = "HiveSourceSplitSerializer with 20 columns; 8751 b with 100",
     .has_file_splits = true},
    {.name = "hive-pruned",
     .other_signs = "Hive with dynamic filtering",
     .source = SCENARIO_SOURCE_UNPRUNED,
     .source_evidence = "hive 3.0.0-1.20 DynamicHiveSplitEnumerator: dynamic partition pruning"},
    {.name = "hybrid",
     .source = SCENARIO_SOURCE_FAILS_JOB,
     .source_evidence = "Flink 1.20.5 and 2.3.0 HybridSourceSplitEnumerator; see HYBRID-SOURCE",
     .is_source_run = true},
    {.name = SCENARIO_INPUT_FORMAT,
     .other_signs = "its vertex name, or a busy time of NaN",
     .source = SCENARIO_SOURCE_INPUT_FORMAT,
     .source_evidence = "an InputFormat has no coordinator; Flink 1.20.5 and 2.3.0",
     .is_source_run = true},
    {.name = "jdbc",
     .sql = "jdbc",
     .jar = "connector-jdbc",
     .upsert = "jdbc-upsert",
     .source = SCENARIO_SOURCE_INPUT_FORMAT,
     .source_evidence = "the SQL source is an InputFormat up to jdbc 3.3 and in 4.0",
     .input_format_versions = "-3.0.|-3.1.|-3.2.|-3.3.|-4.0.",
     .is_source_run = true,
     .commit = SCENARIO_COMMIT_DIRECT,
     .commit_evidence = "a retry inserts rows again, unless the table has a primary key",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "jdbc-upsert",
     .refines = "jdbc",
     .other_signs = "a primary key in a script",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "a retry replaces the rows with the same key, if the database has it too",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "hbase",
     .sql = "hbase-*",
     .jar = "connector-hbase",
     .source = SCENARIO_SOURCE_INPUT_FORMAT,
     .source_evidence = "AbstractHBaseDynamicTableSource: an InputFormat with a split per region",
     .commit = SCENARIO_COMMIT_UNKNOWN},
    {.name = "kafka",
     .sql = "kafka",
     .source = SCENARIO_SOURCE_RESTARTS,
     .source_evidence = "kafka 3.4.0-1.20 and 4.0.1-2.0: its enumerator lacks the interface",
     .is_source_run = true,
     .commit = SCENARIO_COMMIT_DIRECT,
     .has_idle_committer = true,
     .commit_evidence = "the default sink has no transactions; see SINK-TWICE",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "kafka-exactly-once",
     .other_signs = "its delivery guarantee in a script",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_DUPLICATES,
     .commit_evidence = "it commits while other writers run; see SINK-TWICE and KAFKA-TIMEOUT",
     .is_commit_run = true,
     .transaction_timeout_ns = CONFIG_TRANSACTION_TIMEOUT_NS,
     .loses_commit = &flink_aborts_transactions,
     .loses_commit_rule = "KAFKA-EMPTY",
     .writer = SCENARIO_WRITER_FORWARDS,
     .is_writer_run = true},
    {.name = "kafka-upsert",
     .sql = "upsert-kafka",
     .refines = "kafka",
     .source = SCENARIO_SOURCE_RESTARTS,
     .source_evidence = "kafka 3.4.0-1.20 and 4.0.1-2.0: the source of kafka",
     .commit = SCENARIO_COMMIT_SAFE,
     .has_idle_committer = true,
     .commit_evidence = "a retry writes the same keys",
     .writer = SCENARIO_WRITER_KEPT},
    {.name = "kafka-upsert-exactly-once",
     .refines = "kafka|kafka-exactly-once|kafka-upsert",
     .other_signs = "its delivery guarantee in a script",
     ONLY_SINK,
     .commit = SCENARIO_COMMIT_REPLACES,
     .commit_evidence = "the committer of kafka-exactly-once, with keys; see KAFKA-TIMEOUT",
     .transaction_timeout_ns = CONFIG_TRANSACTION_TIMEOUT_NS,
     .loses_commit = &flink_aborts_transactions,
     .loses_commit_rule = "KAFKA-EMPTY",
     .writer = SCENARIO_WRITER_FORWARDS},
    {.name = "kinesis",
     .sql = "kinesis",
     .source_evidence = "assumption: not tested",
     AT_LEAST_ONCE},
    {.name = "firehose", .sql = "firehose", ONLY_SINK, AT_LEAST_ONCE},
    {.name = "elasticsearch",
     .sql = "elasticsearch-*",
     .upsert = "elasticsearch-upsert",
     ONLY_SINK,
     AT_LEAST_ONCE},
    {.name = "elasticsearch-upsert", ONLY_SINK, SAME_DOCUMENT_ID},
    {.name = "opensearch",
     .sql = "opensearch*",
     .upsert = "opensearch-upsert",
     ONLY_SINK,
     AT_LEAST_ONCE},
    {.name = "opensearch-upsert", ONLY_SINK, SAME_DOCUMENT_ID},
    {.name = "paimon",
     .allows_copies = true,
     .sql = "paimon",
     .jar = "paimon",
     .committer = "Global Committer",
     .has_catalog = true,
     .source = SCENARIO_SOURCE_RESTARTS,
     .source_evidence = "paimon 1.2.0 StaticFileStoreSplitEnumerator",
     .is_source_run = true,
     .commit = SCENARIO_COMMIT_BY_SUBMISSION,
     .commit_evidence = "in every write mode, but only within one submission; see RESUBMITTED",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "iceberg",
     .allows_copies = true,
     .sql = "iceberg",
     .jar = "iceberg",
     .committer = "Sink pre-commit aggregator",
     .has_catalog = true,
     .source = SCENARIO_SOURCE_RESTARTS,
     .source_evidence = "iceberg 1.9.2; before 1.7 or Flink 1.20, the default is an InputFormat",
     .is_source_run = true,
     .source_option = "table.exec.iceberg.use-flip27-source",
     .commit = SCENARIO_COMMIT_BY_JOB_ID,
     .commit_evidence = "only IcebergSink (Sink V2), within one job ID; see RESUBMITTED and JOB-ID",
     .is_commit_run = true,
     .commit_option = "table.exec.iceberg.use-v2-sink",
     .loses_commit = &flink_skips_final_commit,
     .loses_commit_rule = "ICEBERG-EMPTY",
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "iceberg-append",
     .upsert = "iceberg-upsert",
     .allows_copies = true,
     .committer = "IcebergFilesCommitter",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_APPENDS,
     .commit_evidence = "FlinkSink, the default of SQL; see SINK-TWICE",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "iceberg-overwrite",
     .refines = "iceberg-append",
     .allows_copies = true,
     .other_signs = "only in a scenario",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "FlinkSink with INSERT OVERWRITE",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_EXPIRED,
     .is_writer_run = true},
    {.name = "iceberg-upsert",
     .refines = "iceberg-append",
     .allows_copies = true,
     .other_signs = "write.upsert.enabled in a script",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "FlinkSink with upserts: a second commit replaces the same keys",
     .is_commit_run = true,
     .writer = SCENARIO_WRITER_KEPT,
     .is_writer_run = true},
    {.name = "hudi",
     .sql = "hudi",
     .jar = "hudi",
     .has_catalog = true,
     .source = SCENARIO_SOURCE_INPUT_FORMAT,
     .source_evidence = "hudi 1.0.1 reads bounded tables through an InputFormat",
     .is_source_run = true,
     .source_option = "read.source-v2.enabled",
     .upsert = "hudi-upsert",
     .commit = SCENARIO_COMMIT_COLLECTS,
     .commit_evidence = "an insert repeats a finished writer's rerun, and a second commit; see "
                        "SINK-TWICE",
     .is_commit_run = true,
     .keeps_stale_files = true,
     HUDI_WRITERS,
     .is_writer_run = true},
    {.name = "hudi-bulk",
     .refines = "hudi",
     .other_signs = "bulk_insert or write.insert.cluster in a script",
     ONLY_SINK,
     .commit = SCENARIO_COMMIT_COLLECTS,
     .commit_evidence = "hudi 1.0.1 drops the files of a rerun, but repeats a second commit",
     HUDI_WRITERS},
    {.name = "hudi-overwrite",
     .refines = "hudi",
     .other_signs = "INSERT OVERWRITE in a script",
     ONLY_SINK,
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "hudi 1.0.1: a second commit replaces the files of the first",
     HUDI_WRITERS},
    {.name = "hudi-upsert",
     .refines = "hudi",
     .other_signs = "a script's table with the default write.operation",
     ONLY_SINK,
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "hudi 1.0.1: a second commit replaces the same keys",
     HUDI_WRITERS},
    {.name = "delta",
     .sql = "delta",
     .jar = "delta-flink",
     .has_catalog = true,
     .source_evidence = "assumption: not tested; if the source is an InputFormat, use input-format",
     .commit = SCENARIO_COMMIT_UNKNOWN},
    {.name = "output-format",
     .other_signs = "only in a scenario; a FileOutputFormat with OVERWRITE",
     .source = SCENARIO_SOURCE_NONE,
     .source_evidence = "it is only a sink",
     .commit = SCENARIO_COMMIT_SAFE,
     .commit_evidence = "a writer that runs again replaces its own file",
     .writer = SCENARIO_WRITER_DELETED,
     .is_writer_run = true},
    {.name = SCENARIO_OTHER_CONNECTOR,
     .other_signs = "an unknown jar or catalog",
     .source = SCENARIO_SOURCE_RESTARTS,
     .source_evidence = "any other connector with the Source API, unless it takes snapshots",
     .commit = SCENARIO_COMMIT_UNKNOWN},
};

uint32_t scenario_connectors_count(void)
{
    return (uint32_t)(sizeof(connectors) / sizeof(connectors[0]));
}

const struct scenario_connector *scenario_connectors_at(uint32_t index)
{
    return &connectors[index];
}

const struct scenario_connector *scenario_connectors_find(const char *name)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        if (strcmp(connectors[i].name, name) == 0) {
            return &connectors[i];
        }
    }
    return NULL;
}

const struct scenario_connector *scenario_connectors_find_sql(const char *identifier)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const char *sql = connectors[i].sql;
        // A final '*' stands for a version. Otherwise the terminator is compared too.
        if (sql != NULL &&
            strncasecmp(identifier, sql, strcspn(sql, "*") + (strchr(sql, '*') == NULL)) == 0) {
            return &connectors[i];
        }
    }
    return NULL;
}

const struct scenario_connector *scenario_connectors_find_committer(const char *text)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        if (connectors[i].committer != NULL && strstr(text, connectors[i].committer) != NULL) {
            return &connectors[i];
        }
    }
    return NULL;
}

bool scenario_connector_commits_once(const struct scenario_connector *connector)
{
    return connector->commit == SCENARIO_COMMIT_BY_JOB_ID ||
           connector->commit == SCENARIO_COMMIT_BY_SUBMISSION;
}

bool scenario_connector_can_duplicate(const struct scenario_connector *connector)
{
    return connector->commit >= SCENARIO_COMMIT_COLLECTS;
}

bool scenario_connector_has_committer(const struct scenario_connector *connector)
{
    return connector->commit == SCENARIO_COMMIT_DUPLICATES ||
           connector->commit == SCENARIO_COMMIT_APPENDS ||
           connector->commit == SCENARIO_COMMIT_REPLACES;
}

enum scenario_source_kind scenario_connector_source(const struct scenario_connector *connector,
                                                    const char *option_value)
{
    if (option_value != NULL && strcasecmp(option_value, "false") == 0) {
        return SCENARIO_SOURCE_INPUT_FORMAT;
    }
    return option_value != NULL && strcasecmp(option_value, "true") == 0 ? SCENARIO_SOURCE_RESTARTS
                                                                         : connector->source;
}
