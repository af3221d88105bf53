// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `recoup store recover` prints.
#include <inttypes.h>
#include <string.h>

#include "tools/store/recover.h"
#include "tools/store/words.h"
#include "util/json.h"

struct counts {
    uint64_t in_files;
    uint64_t fates[STORE_FATES];
};

static uint32_t n_stages(const struct store_recovery *r)
{
    return r->tracks.n_stages > r->graph.graph.n_stages ? r->tracks.n_stages
                                                        : r->graph.graph.n_stages;
}

static uint32_t parallelism(const struct store_recovery *r, uint32_t stage)
{
    return stage < r->tracks.n_stages ? r->tracks.stages[stage].parallelism : 0;
}

static const char *stage_name(const struct store_recovery *r, uint32_t stage)
{
    return r->config != NULL && stage < r->config->n_stages ? r->config->stages[stage].name : NULL;
}

static void count_stage(struct store_recovery *r, uint32_t stage, struct counts *counts)
{
    for (uint32_t i = 0; i < parallelism(r, stage); i++) {
        enum store_fate fate;

        if (store_fate(r, stage, i, &fate)) {
            counts->in_files++;
            counts->fates[fate]++;
        }
    }
}

static void count_all(struct store_recovery *r, struct counts *counts)
{
    memset(counts, 0, sizeof *counts);
    for (uint32_t i = 0; i < n_stages(r); i++) {
        count_stage(r, i, counts);
    }
}

static const char *profile_name(const struct store_recovery *r)
{
    enum recoup_profile profile = r->config != NULL ? r->config->profile : r->profile;

    return profile == RECOUP_PROFILE_HARDENED ? "hardened" : "flink-1.20";
}

// A log without a record is one to Flink: it starts no stage, and waits.
static bool hangs(const struct store_recovery *r)
{
    enum recoup_profile profile = r->config != NULL ? r->config->profile : r->profile;

    return profile == RECOUP_PROFILE_FLINK_1_20 && r->recovered &&
           r->kind == RECOUP_RECOVERED_LOG && r->records == 0;
}

bool store_recovery_good(const struct store_recovery *recovery)
{
    return (recovery->recovered || recovery->job_ended) && !recovery->records_lost &&
           !hangs(recovery);
}

static const char *result_name(const struct store_recovery *r)
{
    if (r->job_ended) {
        return "ended";
    }
    if (!r->recovered) {
        return "failed";
    }
    if (hangs(r)) {
        return "hangs";
    }
    return r->kind == RECOUP_RECOVERED_LOG ? "recovered" : "nothing";
}

// --- text ---------------------------------------------------------------------------------------

static void text_assumptions(const struct store_recovery *r, struct util_text *text)
{
    if (r->graph.inferred) {
        util_text_format(text,
                         "assumed: a graph of %" PRIu32 " stage%s without edges and %" PRIu32 " "
                         "coordinator%s, inferred from the log; use --scenario for the real "
                         "graph\n",
                         r->graph.graph.n_stages, r->graph.graph.n_stages == 1 ? "" : "s",
                         r->graph.graph.n_coordinators,
                         r->graph.graph.n_coordinators == 1 ? "" : "s");
    }
    util_text_add(text, r->workers_report ? "assumed: every worker reports all its partitions\n"
                                          : "assumed: no worker reports anything\n");
}

static void text_result(const struct store_recovery *r, const struct counts *counts,
                        struct util_text *text)
{
    util_text_format(text, "a new master (%s) ", profile_name(r));
    if (r->job_ended) {
        util_text_add(text, "finds that the job has ended, removes the rest of the log and "
                            "schedules nothing\n");
    } else if (!r->recovered) {
        util_text_format(text, "recovers nothing: %s: %s\n", recoup_error_name(r->error),
                         recoup_strerror(r->error));
    } else if (hangs(r)) {
        util_text_add(text, "finds no record, and the job hangs (recoup help FIRST-SECOND)\n");
    } else if (r->kind == RECOUP_RECOVERED_NOTHING) {
        util_text_add(text, "finds nothing to recover and starts the job from scratch\n");
    } else {
        util_text_format(text,
                         "applies %" PRIu64 " records, restores %" PRIu32
                         " coordinator%s and keeps %" PRIu64 " of %" PRIu64 " finished subtasks\n",
                         r->records, r->coordinators_restored,
                         r->coordinators_restored == 1 ? "" : "s", counts->fates[STORE_KEPT],
                         counts->in_files);
    }
    if (r->records_lost) {
        util_text_add(text, r->torn ? "the log ends within a record: " : "records are lost: ");
        if (r->kept_event == 0) {
            util_text_add(text, "nothing before that could be read\n");
        } else {
            util_text_format(text,
                             "the log is readable only up to event %" PRIu64 " of master "
                             "%" PRIu64 "\n",
                             r->kept_event, r->kept_epoch);
        }
    }
    if (r->waited_ns > 0) {
        util_text_format(text, "it waits %" PRId64 " ms for its workers\n", r->waited_ns / 1000000);
    }
}

static void text_stage(struct store_recovery *r, uint32_t stage, struct util_text *text)
{
    const char *name = stage_name(r, stage);
    struct counts counts;

    memset(&counts, 0, sizeof counts);
    count_stage(r, stage, &counts);
    util_text_format(text, "stage %" PRIu32 "%s%s: ", stage, name == NULL ? "" : " ",
                     name == NULL ? "" : name);
    if (parallelism(r, stage) == 0) {
        util_text_add(text, "not initialized in the log\n");
        return;
    }
    util_text_format(text,
                     "parallelism %" PRIu32 ", %" PRIu64 " finished in the log, %" PRIu64 " "
                     "kept\n",
                     parallelism(r, stage), counts.in_files, counts.fates[STORE_KEPT]);
    for (uint32_t i = STORE_KEPT + 1; i < STORE_FATES; i++) {
        if (counts.fates[i] > 0) {
            util_text_format(text, "    %" PRIu64 " not recovered: %s: %s\n", counts.fates[i],
                             store_fate_name((enum store_fate)i),
                             store_fate_sentence((enum store_fate)i));
        }
    }
}

static void text_subtasks(struct store_recovery *r, uint32_t stage, struct store_output *output)
{
    for (uint32_t i = 0; i < parallelism(r, stage) && store_output_drain(output, false); i++) {
        const struct store_subtask *s = store_track_find(&r->tracks, stage, i);
        enum store_fate fate;

        if (store_fate(r, stage, i, &fate)) {
            util_text_format(
                &output->text,
                "    subtask %" PRIu32 " attempt %" PRIu64 ":%" PRIu64 " worker %" PRIu32 ": %s\n",
                i, s->attempt >> 32, s->attempt & UINT32_MAX, s->worker, store_fate_name(fate));
        }
    }
}

bool store_recover_text(struct store_recovery *recovery, bool all, struct store_output *output)
{
    struct counts counts;

    count_all(recovery, &counts);
    text_assumptions(recovery, &output->text);
    text_result(recovery, &counts, &output->text);
    for (uint32_t i = 0; i < n_stages(recovery); i++) {
        text_stage(recovery, i, &output->text);
        if (all) {
            text_subtasks(recovery, i, output);
        }
    }
    return store_output_drain(output, true);
}

// --- JSON ---------------------------------------------------------------------------------------

static void json_subtasks(struct store_recovery *r, uint32_t stage, struct util_json *json,
                          struct store_output *output)
{
    util_json_put_array(json, "subtasks");
    for (uint32_t i = 0; i < parallelism(r, stage) && store_output_drain(output, false); i++) {
        const struct store_subtask *s = store_track_find(&r->tracks, stage, i);
        enum store_fate fate;

        if (!store_fate(r, stage, i, &fate)) {
            continue;
        }
        util_json_object(json);
        util_json_put_u64(json, "subtask", i);
        store_put_u64(json, "attempt", s->attempt);
        util_json_put_u64(json, "worker", s->worker);
        util_json_put_string(json, "fate", store_fate_name(fate));
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void json_stage(struct store_recovery *r, uint32_t stage, bool all, struct util_json *json,
                       struct store_output *output)
{
    struct counts counts;

    memset(&counts, 0, sizeof counts);
    count_stage(r, stage, &counts);
    util_json_object(json);
    util_json_put_u64(json, "stage", stage);
    util_json_put_string(json, "name", stage_name(r, stage));
    util_json_put_u64(json, "parallelism", parallelism(r, stage));
    util_json_put_u64(json, "in_files", counts.in_files);
    util_json_put_u64(json, "kept", counts.fates[STORE_KEPT]);
    util_json_put_object(json, "forgotten");
    for (uint32_t i = STORE_KEPT + 1; i < STORE_FATES; i++) {
        if (counts.fates[i] > 0) {
            util_json_put_u64(json, store_fate_name((enum store_fate)i), counts.fates[i]);
        }
    }
    util_json_end_object(json);
    if (all) {
        json_subtasks(r, stage, json, output);
    }
    util_json_end_object(json);
}

bool store_recover_json(struct store_recovery *recovery, bool all, struct store_output *output)
{
    struct util_json json;
    struct counts counts;

    count_all(recovery, &counts);
    util_json_begin(&json, &output->text);
    util_json_put_string(&json, "profile", profile_name(recovery));
    util_json_put_string(&json, "graph", recovery->graph.inferred ? "inferred" : "scenario");
    util_json_put_string(&json, "workers", recovery->workers_report ? "all" : "none");
    util_json_put_string(&json, "result", result_name(recovery));
    util_json_put_string(&json, "error", recoup_error_name(recovery->error));
    util_json_put_u64(&json, "records", recovery->records);
    util_json_put_u64(&json, "coordinators_restored", recovery->coordinators_restored);
    util_json_put_bool(&json, "records_lost", recovery->records_lost);
    if (recovery->records_lost) {
        util_json_put_bool(&json, "torn", recovery->torn);
        store_put_u64(&json, "kept_epoch", recovery->kept_epoch);
        store_put_u64(&json, "kept_event", recovery->kept_event);
    }
    util_json_put_i64(&json, "waited_ns", recovery->waited_ns);
    util_json_put_u64(&json, "in_files", counts.in_files);
    util_json_put_u64(&json, "kept", counts.fates[STORE_KEPT]);
    util_json_put_array(&json, "stages");
    for (uint32_t i = 0; i < n_stages(recovery); i++) {
        json_stage(recovery, i, all, &json, output);
    }
    util_json_end_array(&json);
    util_json_end_object(&json);
    util_text_add(&output->text, "\n");
    return store_output_drain(output, true);
}
