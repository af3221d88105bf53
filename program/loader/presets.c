// SPDX-License-Identifier: GPL-3.0-or-later
//
// Presets: where the cluster runs.
#include <string.h>

#include "loader/loader.h"

#define ASSUMED "assumption"
#define SAMPLES "Flink's History Server samples: 239 and 264 ms from deploying to running"
#define START                                                                                      \
    "seen on Flink 1.20.5 with small jobs: 0.5 to 1 s on an idle machine, up to 4 s on a busy one"
#define LAW_LOAD "{uniform: {from: 500 ms, to: 2 s}}"
#define POD "Kubernetes SLO: a pod starts within 5 s (p99), image present"
#define LAW_START "{uniform: {from: 5 s, to: 15 s}}"
#define LAW_EVICTION "{uniform: {from: 345 s, to: 355 s}}"
#define EVICTION "Kubernetes defaults: node monitor 40 to 50 s, toleration 300 s; pod start 5 s"
#define IMAGE "Flink's Docker image starts the JVM with exec"
#define DEFINED "definition of the preset"

static const struct scenario_preset_row rows[] = {
    {"kubernetes", "cluster.deploy", "250 ms", SAMPLES, true},
    {"kubernetes", "cluster.restart", LAW_START, "assumption: pod start and process start", true},
    {"kubernetes", "master.start", LAW_LOAD, START, true},
    {"kubernetes", "master.standby", "false", DEFINED, false},
    {"kubernetes", "master.pid-1", "true", IMAGE, false},
    {"kubernetes", "master.restart", "5 s", POD, true},
    {"kubernetes", "master.replace", LAW_EVICTION, EVICTION, true},
    {"kubernetes", "network.latency", "500 us", ASSUMED, true},
    {"kubernetes", "ha", "kubernetes", DEFINED, false},
    {"kubernetes", "storage", "s3", DEFINED, true},

    {"kubernetes-standby", "cluster.deploy", "250 ms", SAMPLES, true},
    {"kubernetes-standby", "cluster.restart", LAW_START, "assumption: pod start and process start",
     true},
    {"kubernetes-standby", "master.start", LAW_LOAD, START, true},
    {"kubernetes-standby", "master.standby", "true", DEFINED, false},
    {"kubernetes-standby", "master.pid-1", "true", IMAGE, false},
    {"kubernetes-standby", "master.restart", "5 s", POD, true},
    {"kubernetes-standby", "master.replace", LAW_EVICTION, EVICTION, true},
    {"kubernetes-standby", "network.latency", "500 us", ASSUMED, true},
    {"kubernetes-standby", "ha", "kubernetes", DEFINED, false},
    {"kubernetes-standby", "storage", "s3", DEFINED, true},

    {"yarn-zookeeper", "cluster.deploy", "250 ms", SAMPLES, true},
    {"yarn-zookeeper", "cluster.restart", "{uniform: {from: 10 s, to: 15 s}}",
     "seen on an idle Hadoop 3.4.1 node: 7 containers registered 10 to 14 s after their request",
     true},
    {"yarn-zookeeper", "master.start", LAW_LOAD, START, true},
    {"yarn-zookeeper", "master.standby", "false", DEFINED, false},
    {"yarn-zookeeper", "master.pid-1", "false", DEFINED, false},
    {"yarn-zookeeper", "master.restart", "{uniform: {from: 4 s, to: 15 s}}",
     "4 s on an idle Hadoop 3.4.1 node that had the job's files; assumption: 15 s on another",
     true},
    {"yarn-zookeeper", "master.replace", "{uniform: {from: 615 s, to: 815 s}}",
     "YARN defaults: a silent node expires after 600 s, checked every 200 s; 15 s on a new node",
     true},
    {"yarn-zookeeper", "network.latency", "500 us", ASSUMED, true},
    {"yarn-zookeeper", "ha", "zookeeper", DEFINED, false},
    {"yarn-zookeeper", "storage", "hdfs", DEFINED, true},

    {"standalone-zookeeper", "cluster.deploy", "250 ms", SAMPLES, true},
    {"standalone-zookeeper", "cluster.restart", "never",
     "assumption: nothing restarts a standalone TaskManager", true},
    {"standalone-zookeeper", "master.start", LAW_LOAD, START, true},
    {"standalone-zookeeper", "master.standby", "true", DEFINED, false},
    {"standalone-zookeeper", "master.pid-1", "false", DEFINED, false},
    {"standalone-zookeeper", "master.restart", "never",
     "assumption: nothing restarts a standalone JobManager", true},
    {"standalone-zookeeper", "master.replace", "never",
     "assumption: nothing replaces a standalone JobManager", true},
    {"standalone-zookeeper", "network.latency", "500 us", ASSUMED, true},
    {"standalone-zookeeper", "ha", "zookeeper", DEFINED, false},
    {"standalone-zookeeper", "storage", "nfs", "assumption: a mounted directory", true},
};

uint32_t scenario_preset_rows_count(void)
{
    return (uint32_t)(sizeof(rows) / sizeof(rows[0]));
}

const struct scenario_preset_row *scenario_preset_rows_at(uint32_t index)
{
    return &rows[index];
}

bool scenario_preset_has_standby(const char *preset)
{
    for (uint32_t i = 0; i < scenario_preset_rows_count(); i++) {
        if (strcmp(rows[i].preset, preset) == 0 && strcmp(rows[i].path, "master.standby") == 0) {
            return strcmp(rows[i].text, "true") == 0;
        }
    }
    return false;
}

struct scenario_node *scenario_preset_node(struct scenario_loader *loader, const char *path)
{
    if (strcmp(path, "master.standby") == 0 && loader->draft.standby) {
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        note->detail = "JobManager replicas";
        return scenario_node_default(loader, "true", SCENARIO_CONFIG, note);
    }
    for (uint32_t i = 0; i < scenario_preset_rows_count(); i++) {
        const struct scenario_preset_row *row = &rows[i];
        if (strcmp(row->path, path) == 0 && strcmp(row->preset, loader->preset) == 0) {
            struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
            note->detail = scenario_print(&loader->memory, "preset %s", row->preset);
            note->source = row->source;
            note->assumed = row->assumed;
            return scenario_node_default(loader, row->text, SCENARIO_PRESET, note);
        }
    }
    return NULL;
}
