// SPDX-License-Identifier: GPL-3.0-or-later
//
// bench_play [--quick] [SCENARIO]: the run that the page of `recoup play` makes, natively, in
// processor time. play.py holds the page against it. Without a scenario a small job of its
// own.
#define _POSIX_C_SOURCE 200809L
#include <unistd.h>

#include "bench/bench.h"
#include "tools/play/module.h"

static const char scenario[] =
    "version: 1\nname: bench\nprofile: flink-1.20\npreset: yarn-zookeeper\n"
    "config: {execution.batch.job-recovery.enabled: true}\n"
    "job: {stages: [{name: scan, parallelism: 1000, duration: 10 s, output: 64 mb,"
    " source: {splits: 1000, batch-snapshot: true}},"
    " {name: join, parallelism: 1000, duration: 10 s, inputs: [{from: scan}]}]}\n"
    "cluster: {workers: 25, slots: 8}\nstorage: hdfs\nfaults: [{at: 60%, kill: master}]\n";

static bool write_scenario(const char *path)
{
    FILE *stream = fopen(path, "w");
    bool done = stream != NULL && fputs(scenario, stream) >= 0;

    return stream != NULL && fclose(stream) == 0 && done;
}

int main(int argc, char **argv)
{
    const char *given = argc > 1 && argv[argc - 1][0] != '-' ? argv[argc - 1] : NULL;
    bool quick = bench_quick(argc - (given != NULL ? 1 : 0), argv);
    const char *path = given != NULL ? given : "bench_play.yaml";
    uint32_t rounds = quick ? 1 : 31;
    double ms[BENCH_ROUNDS_MAX];

    bench_require(given != NULL || write_scenario(path), "a file in this folder");
    for (uint32_t i = 0; i < rounds; i++) {
        int64_t began = bench_cpu_ns();
        char *text = recoup_play(path, "", 0);

        ms[i] = (double)(bench_cpu_ns() - began) / 1e6;
        bench_require(text != NULL && strncmp(text, "{\"result\"", 9) == 0, "a result");
        recoup_play_free(text);
    }
    if (given == NULL) {
        (void)unlink(path);
    }
    printf("{\"bench\":\"play\",\"rounds\":%u,\"native_ms\":%.3f}\n", rounds,
           bench_median(ms, rounds));
    return 0;
}
