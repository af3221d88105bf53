// SPDX-License-Identifier: GPL-3.0-or-later
//
// Latencies are those of one request; what a transfer takes follows from the bandwidth. Where a
// public figure exists, the source names it; the rest are assumptions, which results list as such.
#include "loader/storage_profiles.h"

#include <string.h>

#include "sim/law.h"
#include "sim/time_units.h"

#define SIGMA(hundredths) ((hundredths) * (SIM_LAW_NANO / 100))
#define MIB (UINT64_C(1) << 20)

#define CONSTANT(value) {.kind = SIM_LAW_CONSTANT, .a = (value)}
#define LOGNORMAL(median, sigma) {.kind = SIM_LAW_LOGNORMAL, .a = (median), .b = SIGMA(sigma)}

#define ASSUMED "assumption"
#define HBASE "fit to HBase write-ahead-log syncs of 3,096 servers over 24 h (an operator's note)"
#define S3_PUT                                                                                     \
    "S3 Standard PUT, 2025: p50 69.8 ms at 500 KiB, p99 137.2 ms (secondary report, coarse)"
#define S3_GET "S3 Standard GET 4 KiB, December 2025: p50 26.8 ms, p99 113.4 ms (secondary report)"
#define EBS "EBS log append of 64 KB: mean 0.87 ms, p99 2.0 ms (elastic-stream benchmark)"
#define EFS "EFS: reads from 0.6 ms, writes low single-digit ms (AWS documentation)"
#define IDEAL "by definition"

// One hflush in 10,000 is a slow sync.
static const struct sim_law hdfs_flush_parts[2] = {LOGNORMAL(1 * NS_PER_MS, 53),
                                                   LOGNORMAL(155 * NS_PER_MS, 60)};
static const int64_t hdfs_flush_weights[2] = {999900000, 100000};

// If no DataNode has reported the last block yet, the client asks the NameNode again after 400 ms.
static const struct sim_law hdfs_close_parts[2] = {LOGNORMAL(9 * NS_PER_MS, 30),
                                                   LOGNORMAL(410 * NS_PER_MS, 1)};
static const int64_t hdfs_close_weights[2] = {950000000, 50000000};
#define HDFS_CLOSE                                                                                 \
    "200 closes on Hadoop 3.4.1 with three replicas: 5% waited for a retry; 80% with one replica"

// Hadoop 3.4's defaults. The client gives up after 15 failovers between NameNodes, with pauses that
// double from 0.5 s to 15 s. It does not retry an error that the NameNode has answered with.
#define HDFS_CLIENT                                                                                \
    {.metadata = {[MODEL_STORAGE_MKDIR] = MODEL_METADATA_WRITE,                                    \
                  [MODEL_STORAGE_LIST] = MODEL_METADATA_READ,                                      \
                  [MODEL_STORAGE_CREATE] = MODEL_METADATA_WRITE,                                   \
                  [MODEL_STORAGE_CLOSE] = MODEL_METADATA_WRITE,                                    \
                  [MODEL_STORAGE_READ] = MODEL_METADATA_READ,                                      \
                  [MODEL_STORAGE_REMOVE] = MODEL_METADATA_WRITE},                                  \
     .block_bytes = 128 * MIB, .replicas = 3, .lease_ns = 1200 * NS_PER_S,                         \
     .etimedout_retry_ns = 180 * NS_PER_S, .stall_timeout_ns = 180 * NS_PER_S}

// flink-s3-fs-hadoop 1.20.1 gave up after 108 requests and about 13 min. If the server does not
// answer, each of them takes fs.s3a.connection.timeout, which is 200 s.
#define S3_CLIENT                                                                                  \
    {.eio_retry_ns = 780 * NS_PER_S, .etimedout_retry_ns = 780 * NS_PER_S,                         \
     .stall_timeout_ns = 200 * NS_PER_S * 108}

// flink-s3-fs-hadoop 1.20.1, from the audit log of an S3 server.
#define S3_TRAITS                                                                                  \
    {.is_object_store = true,                                                                      \
     .is_streamed = true,                                                                          \
     .extra_requests = {[MODEL_STORAGE_MKDIR] = 4,  /* 2 HEAD and 3 LIST, if it exists */          \
                        [MODEL_STORAGE_CREATE] = 1, /* HEAD and LIST */                            \
                        [MODEL_STORAGE_CLOSE] = 1,  /* PUT, and DELETE of directory markers */     \
                        [MODEL_STORAGE_READ] = 1},  /* HEAD and GET */                             \
     .new_directory_requests = 6,                   /* 2 HEAD, 2 LIST, PUT and DELETE */           \
     .empty_directory_requests = 4,                 /* 2 HEAD and 2 LIST */                        \
     .part_bytes = 64 * MIB}                        /* fs.s3a.multipart.size */

static const struct scenario_storage_profile
    profiles[MODEL_STORAGE_KINDS] =
        {
            [MODEL_STORAGE_IDEAL] =
                {
                    .name = "ideal",
                    .about = "Has no latency and keeps everything that was flushed.",
                    .storage = {.kind = MODEL_STORAGE_IDEAL, .durable_at = RECOUP_DURABLE_AT_FLUSH},
                    .source = {IDEAL, IDEAL, IDEAL, IDEAL, IDEAL, IDEAL, IDEAL, IDEAL, IDEAL},
                    .bandwidth_source = IDEAL,
                    .price_source = IDEAL,
                },
            [MODEL_STORAGE_HDFS] =
                {
                    .name = "hdfs",
                    .title = "HDFS",
                    .scheme = "hdfs:",
                    .about = "A flush (hflush) survives a crash of the writer or its host.",
                    .storage =
                        {
                            .kind = MODEL_STORAGE_HDFS,
                            .traits = {.is_streamed = true, .lease_renewal_ns = 30 * NS_PER_S},
                            .client = HDFS_CLIENT,
                            .durable_at = RECOUP_DURABLE_AT_FLUSH,
                            .latency =
                                {
                                    [MODEL_STORAGE_MKDIR] = LOGNORMAL(2 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_LIST] = LOGNORMAL(2 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_CREATE] = LOGNORMAL(4 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_APPEND] = CONSTANT(0),
                                    [MODEL_STORAGE_FLUSH] = {.kind = SIM_LAW_MIXTURE,
                                                             .count = 2,
                                                             .parts = hdfs_flush_parts,
                                                             .weights_nano = hdfs_flush_weights},
                                    [MODEL_STORAGE_SYNC] = LOGNORMAL(10 * NS_PER_MS, 60),
                                    [MODEL_STORAGE_CLOSE] = {.kind = SIM_LAW_MIXTURE,
                                                             .count = 2,
                                                             .parts = hdfs_close_parts,
                                                             .weights_nano = hdfs_close_weights},
                                    [MODEL_STORAGE_READ] = LOGNORMAL(2 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_REMOVE] = LOGNORMAL(2 * NS_PER_MS, 50),
                                },
                            .bandwidth = 100 * MIB,
                        },
                    .source = {ASSUMED, ASSUMED, ASSUMED, "buffered in the client until a flush",
                               HBASE, ASSUMED, HDFS_CLOSE, ASSUMED, ASSUMED},
                    .bandwidth_source = ASSUMED,
                    .price_source = "own cluster",
                },
            [MODEL_STORAGE_S3] =
                {
                    .name = "s3",
                    .title = "S3",
                    .scheme = "s3:",
                    .about = "A file exists only once it is closed.",
                    .storage =
                        {
                            .kind = MODEL_STORAGE_S3,
                            .traits = S3_TRAITS,
                            .client = S3_CLIENT,
                            .durable_at = RECOUP_DURABLE_AT_CLOSE,
                            .latency =
                                {
                                    [MODEL_STORAGE_MKDIR] = LOGNORMAL(60 * NS_PER_MS, 29),
                                    [MODEL_STORAGE_LIST] = LOGNORMAL(27 * NS_PER_MS, 62),
                                    [MODEL_STORAGE_CREATE] = LOGNORMAL(27 * NS_PER_MS, 62),
                                    [MODEL_STORAGE_APPEND] = CONSTANT(0),
                                    [MODEL_STORAGE_FLUSH] = CONSTANT(0),
                                    [MODEL_STORAGE_SYNC] = CONSTANT(0),
                                    [MODEL_STORAGE_CLOSE] = LOGNORMAL(60 * NS_PER_MS, 29),
                                    [MODEL_STORAGE_READ] = LOGNORMAL(27 * NS_PER_MS, 62),
                                    [MODEL_STORAGE_REMOVE] = LOGNORMAL(60 * NS_PER_MS, 29),
                                },
                            .bandwidth = 50 * MIB, // 20 ms a MiB
                            .price_nanousd =
                                {
                                    [MODEL_STORAGE_MKDIR] = 15800, // 2 HEAD and 3 LIST
                                    [MODEL_STORAGE_LIST] = 5000,
                                    [MODEL_STORAGE_CREATE] = 5400, // HEAD and LIST
                                    [MODEL_STORAGE_CLOSE] = 5000,
                                    [MODEL_STORAGE_READ] = 800, // HEAD and GET
                                },
                            .new_directory_nanousd = 15800,   // 2 HEAD, 2 LIST and PUT
                            .empty_directory_nanousd = 10800, // 2 HEAD and 2 LIST
                        },
                    .source = {"assumption: as a PUT", "assumption: as a GET",
                               "assumption: two probes, as a GET", "S3A saves no data before close",
                               "S3A saves no data before close", "S3A saves no data before close",
                               S3_PUT, S3_GET, "assumption: as a PUT"},
                    .bandwidth_source = "20 ms per MiB: S3 Standard PUT (secondary report, coarse)",
                    .price_source =
                        "S3 Standard: PUT and LIST $0.005, GET and HEAD $0.0004 per 1,000, DELETE "
                        "free; requests as flink-s3-fs-hadoop sends them",
                },
            [MODEL_STORAGE_GCS] =
                {
                    .name = "gcs",
                    .title = "GCS",
                    .scheme = "gs:",
                    .about = "A file exists only once it is closed.",
                    .storage =
                        {
                            .kind = MODEL_STORAGE_GCS,
                            .traits = {.is_object_store = true,
                                       .refuses_taken_name = true,
                                       .is_streamed = true},
                            .durable_at = RECOUP_DURABLE_AT_CLOSE,
                            .latency =
                                {
                                    [MODEL_STORAGE_MKDIR] = LOGNORMAL(200 * NS_PER_MS, 30),
                                    [MODEL_STORAGE_LIST] = LOGNORMAL(50 * NS_PER_MS, 60),
                                    [MODEL_STORAGE_CREATE] = LOGNORMAL(50 * NS_PER_MS, 60),
                                    [MODEL_STORAGE_APPEND] = CONSTANT(0),
                                    [MODEL_STORAGE_FLUSH] = CONSTANT(0),
                                    [MODEL_STORAGE_SYNC] = CONSTANT(0),
                                    [MODEL_STORAGE_CLOSE] = LOGNORMAL(200 * NS_PER_MS, 30),
                                    [MODEL_STORAGE_READ] = LOGNORMAL(50 * NS_PER_MS, 60),
                                    [MODEL_STORAGE_REMOVE] = LOGNORMAL(200 * NS_PER_MS, 30),
                                },
                            .bandwidth = 61680941, // 17 ms a MiB
                            .price_nanousd =
                                {
                                    [MODEL_STORAGE_MKDIR] = 5000,
                                    [MODEL_STORAGE_LIST] = 5000,
                                    [MODEL_STORAGE_CREATE] = 400,
                                    [MODEL_STORAGE_CLOSE] = 5000,
                                    [MODEL_STORAGE_READ] = 400,
                                },
                        },
                    .source = {"assumption: as a put", ASSUMED, ASSUMED, "no data before close",
                               "no data before close", "no data before close",
                               "GCS put, secondary report, coarse", ASSUMED,
                               "assumption: as a put"},
                    .bandwidth_source = "17 ms per MiB: GCS put (secondary report, coarse)",
                    .price_source =
                        "GCS: class A $0.005, class B $0.0004 per 1,000 (Google's pricing example)",
                },
            [MODEL_STORAGE_POSIX] =
                {
                    .name = "posix",
                    .title = "POSIX",
                    .scheme = "file:",
                    .about = "A local disk. A flush survives a process crash, but not a host "
                             "crash.",
                    .storage =
                        {
                            .kind = MODEL_STORAGE_POSIX,
                            .traits = {.cache = MODEL_CACHE_PAGES},
                            .durable_at = RECOUP_DURABLE_AT_SYNC,
                            .latency =
                                {
                                    [MODEL_STORAGE_MKDIR] = CONSTANT(50 * NS_PER_US),
                                    [MODEL_STORAGE_LIST] = CONSTANT(50 * NS_PER_US),
                                    [MODEL_STORAGE_CREATE] = CONSTANT(50 * NS_PER_US),
                                    [MODEL_STORAGE_APPEND] = CONSTANT(20 * NS_PER_US),
                                    [MODEL_STORAGE_FLUSH] = CONSTANT(20 * NS_PER_US),
                                    [MODEL_STORAGE_SYNC] = LOGNORMAL(800 * NS_PER_US, 39),
                                    [MODEL_STORAGE_CLOSE] = CONSTANT(20 * NS_PER_US),
                                    [MODEL_STORAGE_READ] = LOGNORMAL(200 * NS_PER_US, 50),
                                    [MODEL_STORAGE_REMOVE] = CONSTANT(50 * NS_PER_US),
                                },
                            .bandwidth = 250 * MIB,
                        },
                    .source = {ASSUMED, ASSUMED, ASSUMED, ASSUMED, ASSUMED, EBS, ASSUMED, ASSUMED,
                               ASSUMED},
                    .bandwidth_source = ASSUMED,
                    .price_source = "own disk",
                },
            [MODEL_STORAGE_NFS] =
                {
                    .name = "nfs",
                    .title = "NFS",
                    .scheme = "file:",
                    .about = "A network mount. Data is durable after a sync.",
                    .storage =
                        {
                            .kind = MODEL_STORAGE_NFS,
                            .traits = {.cache = MODEL_CACHE_CLIENT},
                            .durable_at = RECOUP_DURABLE_AT_SYNC,
                            .latency =
                                {
                                    [MODEL_STORAGE_MKDIR] = LOGNORMAL(3 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_LIST] = LOGNORMAL(1 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_CREATE] = LOGNORMAL(3 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_APPEND] = CONSTANT(20 * NS_PER_US),
                                    [MODEL_STORAGE_FLUSH] = LOGNORMAL(3 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_SYNC] = LOGNORMAL(3 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_CLOSE] = LOGNORMAL(3 * NS_PER_MS, 50),
                                    [MODEL_STORAGE_READ] = LOGNORMAL(600 * NS_PER_US, 50),
                                    [MODEL_STORAGE_REMOVE] = LOGNORMAL(3 * NS_PER_MS, 50),
                                },
                            .bandwidth = 100 * MIB,
                        },
                    .source = {"assumption: as a write", ASSUMED, "assumption: as a write", ASSUMED,
                               EFS, EFS, "assumption: as a write", EFS, "assumption: as a write"},
                    .bandwidth_source = ASSUMED,
                    .price_source = "requests are not charged",
                },
};

const struct scenario_storage_profile *scenario_storage_profile(enum model_storage_kind kind)
{
    return &profiles[kind];
}

// Azure's newer store persists what was flushed, as HDFS does, in the time of an object store.
#define ABFS                                                                                       \
    "{profile: hdfs, create: {lognormal: {median: 30 ms, sigma: 0.6}}, "                           \
    "flush: {lognormal: {median: 30 ms, sigma: 0.6}}, "                                            \
    "close: {lognormal: {median: 30 ms, sigma: 0.6}}, "                                            \
    "read: {lognormal: {median: 20 ms, sigma: 0.6}}}"
#define ABFS_SOURCE "assumption: Azure keeps flushed data and is as fast as S3"
#define AS_S3(name) "assumption: " name " has the behaviour and prices of S3"

static const struct model_storage_client abfs_client = S3_CLIENT;

static const struct scenario_storage_scheme schemes[] = {
    {"hdfs", MODEL_STORAGE_HDFS, "hdfs", NULL, NULL, false},
    {"viewfs", MODEL_STORAGE_HDFS, "hdfs", NULL, NULL, false},
    {"webhdfs", MODEL_STORAGE_HDFS, "hdfs", "assumption: as hdfs", NULL, false},
    {"s3", MODEL_STORAGE_S3, "s3", NULL, NULL, false},
    {"s3a", MODEL_STORAGE_S3, "s3", NULL, NULL, false},
    {"s3p", MODEL_STORAGE_S3, "s3", NULL, NULL, false},
    {"s3n", MODEL_STORAGE_S3, "s3", NULL, NULL, false},
    {"gs", MODEL_STORAGE_GCS, "gcs", NULL, NULL, false},
    {"oss", MODEL_STORAGE_S3, "s3", AS_S3("Alibaba OSS"), NULL, false},
    {"wasb", MODEL_STORAGE_S3, "s3", AS_S3("Azure Blob Storage"), NULL, false},
    {"wasbs", MODEL_STORAGE_S3, "s3", AS_S3("Azure Blob Storage"), NULL, false},
    {"abfs", MODEL_STORAGE_HDFS, ABFS, ABFS_SOURCE, &abfs_client, false},
    {"abfss", MODEL_STORAGE_HDFS, ABFS, ABFS_SOURCE, &abfs_client, false},
    {"file", MODEL_STORAGE_POSIX, "posix", NULL, NULL, false},
    {"nfs", MODEL_STORAGE_NFS, "nfs", NULL, NULL, false},
    // Hadoop's CosNOutputStream makes a file visible only when it is closed.
    {"cosn", MODEL_STORAGE_S3, "s3", AS_S3("Tencent COS"), NULL, true},
};

const struct scenario_storage_scheme *scenario_storage_scheme_of(const char *uri)
{
    size_t size = strcspn(uri, ":/");
    const char *scheme = uri[size] == ':' ? uri : "file";
    size = uri[size] == ':' ? size : strlen(scheme);
    for (size_t i = 0; i < sizeof(schemes) / sizeof(schemes[0]); i++) {
        if (strlen(schemes[i].scheme) == size && strncmp(schemes[i].scheme, scheme, size) == 0) {
            return &schemes[i];
        }
    }
    return NULL;
}

bool scenario_storage_is_foreign(const char *uri)
{
    const struct scenario_storage_scheme *scheme = scenario_storage_scheme_of(uri);
    if (scheme != NULL) {
        return scheme->is_third_party;
    }
    // A variable or a template can also contain a colon, and one letter is a drive.
    size_t size = strspn(uri, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-.");
    return size > 1 && uri[size] == ':';
}

// file: may be a mounted server, and ideal is a choice to leave the world's storage aside.
bool scenario_storage_contradicts(enum model_storage_kind kind,
                                  const struct scenario_storage_scheme *scheme)
{
    return scheme != NULL && kind != scheme->kind && kind != MODEL_STORAGE_IDEAL &&
           !(scheme->kind == MODEL_STORAGE_POSIX && kind == MODEL_STORAGE_NFS);
}
