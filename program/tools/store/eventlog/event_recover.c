// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/eventlog/event_recover.h"

#include <inttypes.h>
#include <stdlib.h>

#include "tools/store/eventlog/event_log.h"
#include "util/allocate.h"
#include "util/json.h"

#define NO_STAGE UINT32_MAX

struct recovery {
    struct eventlog_flink_counts counts;
    const struct model_config *config;
    uint32_t *stages; // of the scenario, for each of the log; NO_STAGE without a scenario
    uint64_t kept;
};

// --- which stage is which ------------------------------------------------------------------------

static bool is_matched(const struct recovery *r, uint32_t stage, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (r->stages[i] == stage) {
            return true;
        }
    }
    return false;
}

// Flink initializes a stage behind all that it reads from. Its names are not in the log, so that
// the scenario's next stage of this parallelism is the one.
static uint32_t match(const struct recovery *r, uint32_t n)
{
    uint32_t parallelism = r->counts.stages[n].parallelism;

    for (uint32_t k = 0; k < r->config->n_stages; k++) {
        const struct model_stage *stage = &r->config->stages[k];
        bool fits = !is_matched(r, k, n) && (stage->parallelism == 0 || parallelism == 0 ||
                                             stage->parallelism == parallelism);

        for (uint32_t i = 0; i < stage->n_inputs && fits; i++) {
            fits = is_matched(r, stage->inputs[i].stage, n);
        }
        if (fits) {
            return k;
        }
    }
    return NO_STAGE;
}

static bool match_all(struct recovery *r, const char *folder, struct util_text *message)
{
    for (uint32_t i = 0; i < r->counts.n_stages; i++) {
        r->stages[i] = r->config == NULL ? NO_STAGE : match(r, i);
        if (r->config != NULL && r->stages[i] == NO_STAGE) {
            util_text_format(message,
                             "%s: stage %" PRIu32 " of the log (parallelism %" PRIu32 ") is not "
                             "in the scenario; specify this job's scenario",
                             folder, i, r->counts.stages[i].parallelism);
            return false;
        }
    }
    return true;
}

// --- what is kept --------------------------------------------------------------------------------

// Whether a running source cannot snapshot its splits, so that all of it starts over.
static bool starts_anew(const struct recovery *r, uint32_t stage)
{
    const struct eventlog_flink_stage *s = &r->counts.stages[stage];
    const struct model_coordinator *coordinator =
        r->stages[stage] == NO_STAGE ? NULL : &r->config->stages[r->stages[stage]].coordinator;

    return coordinator != NULL && coordinator->present && !coordinator->batch_snapshot &&
           s->counted < s->parallelism;
}

static uint64_t kept_of(const struct recovery *r, uint32_t stage)
{
    return starts_anew(r, stage) ? 0 : r->counts.stages[stage].counted;
}

static const char *name_of(const struct recovery *r, uint32_t stage)
{
    return r->config == NULL || r->stages[stage] == NO_STAGE
               ? r->counts.stages[stage].vertex
               : r->config->stages[r->stages[stage]].name;
}

static void put_text(const struct recovery *r, struct util_text *page)
{
    const struct eventlog_flink_counts *c = &r->counts;

    util_text_add(page, r->config == NULL
                            ? "assumed: every source can snapshot its splits (use --scenario to "
                              "check)\n"
                            : "");
    util_text_add(page, "assumed: every TaskManager reports all its partitions\n");
    if (c->wiped) {
        util_text_format(page,
                         "a new JobManager rejects the log and reruns %" PRIu64 " finished "
                         "subtasks; recoup store verify shows why\n",
                         c->finished);
        return;
    }
    if (c->hangs) {
        util_text_format(page,
                         "a new JobManager applies %" PRIu64 " records and finds nothing to "
                         "run; unless the job has ended, it hangs and must be resubmitted "
                         "(recoup help FIRST-SECOND)\n",
                         c->records);
        return;
    }
    util_text_format(page,
                     "a new JobManager applies %" PRIu64 " records, keeps %" PRIu64 " of "
                     "%" PRIu64 " finished subtasks and reruns %" PRIu64 "\n",
                     c->records, r->kept, c->finished, c->finished - r->kept);
    if (c->damages > 0) {
        util_text_add(page, "the log is damaged, so unreadable subtasks also run again; recoup "
                            "store verify shows where\n");
    }
    for (uint32_t i = 0; i < c->n_stages; i++) {
        util_text_format(page,
                         "stage %" PRIu32 " %s: parallelism %" PRIu32 ", %" PRIu64 " finished "
                         "in the log, %" PRIu64 " kept%s\n",
                         i, name_of(r, i), c->stages[i].parallelism, c->stages[i].finished,
                         kept_of(r, i),
                         starts_anew(r, i) ? "; it cannot snapshot its splits and restarts "
                                             "completely"
                                           : "");
    }
}

static void put_json(const struct recovery *r, struct util_text *page)
{
    struct util_json json;

    util_json_begin(&json, page);
    util_json_put_string(&json, "result",
                         r->counts.wiped   ? "failed"
                         : r->counts.hangs ? "hangs"
                                           : "recovered");
    util_json_put_u64(&json, "records", r->counts.records);
    util_json_put_u64(&json, "damages", r->counts.damages);
    util_json_put_u64(&json, "finished", r->counts.finished);
    util_json_put_u64(&json, "kept", r->kept);
    util_json_put_array(&json, "stages");
    for (uint32_t i = 0; i < r->counts.n_stages; i++) {
        util_json_object(&json);
        util_json_put_string(&json, "vertex", r->counts.stages[i].vertex);
        util_json_put_string(&json, "name", r->stages[i] == NO_STAGE ? NULL : name_of(r, i));
        util_json_put_u64(&json, "parallelism", r->counts.stages[i].parallelism);
        util_json_put_u64(&json, "finished", r->counts.stages[i].finished);
        util_json_put_u64(&json, "kept", kept_of(r, i));
        util_json_put_bool(&json, "starts_anew", starts_anew(r, i));
        util_json_end_object(&json);
    }
    util_json_end_array(&json);
    util_json_end(&json);
}

enum eventlog_flink_recovery eventlog_flink_log_recover(const char *folder,
                                                        const struct model_config *config,
                                                        bool json, struct util_text *page,
                                                        struct util_text *message)
{
    struct recovery r = {.config = config};
    enum eventlog_flink_recovery outcome = EVENTLOG_FLINK_UNREAD;

    if (eventlog_flink_log_count(folder, &r.counts, message)) {
        r.stages = util_calloc((size_t)r.counts.n_stages + 1, sizeof *r.stages);
        outcome = r.counts.wiped || r.counts.hangs ? EVENTLOG_FLINK_NOT_RECOVERED
                  : r.counts.damages > 0           ? EVENTLOG_FLINK_DAMAGED
                                                   : EVENTLOG_FLINK_RECOVERED;
        if (!match_all(&r, folder, message)) {
            outcome = EVENTLOG_FLINK_OTHER_JOB;
        }
    }
    if (outcome != EVENTLOG_FLINK_UNREAD && outcome != EVENTLOG_FLINK_OTHER_JOB) {
        for (uint32_t i = 0; i < r.counts.n_stages; i++) {
            r.kept += kept_of(&r, i);
        }
        (json ? put_json : put_text)(&r, page);
    }
    free(r.counts.stages);
    free(r.stages);
    return outcome;
}
