// SPDX-License-Identifier: GPL-3.0-or-later
//
// Limits of the JobManager that only large jobs reach.
#include <inttypes.h>
#include <stdio.h>

#include "hazards/check.h"
#include "hazards/heap.h"
#include "loader/flink_memory.h"
#include "models/heap.h"
#include "util/units.h"

#define FRAME_MAX_BYTES (UINT64_C(1) << 30)

// Runs differ from the estimates, so a fix leaves a quarter to spare.
static uint64_t with_margin(uint64_t bytes)
{
    return bytes + bytes / 4;
}

// --- HEAP ----------------------------------------------------------------------------------------

static bool heap_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (!context->job.is_known || !hazard_recovers(check)) {
        return false;
    }
    int64_t pause_ns = hazard_value(check, KEY_MIN_PAUSE).number;
    if (hazard_heap_fits(context, pause_ns)) {
        return false;
    }
    uint64_t stated = hazard_heap_stated_bytes(context);
    hazard_describe(check, KEY_MIN_PAUSE,
                    "With a snapshot pause of %s, a recovery needs about %s.%s",
                    hazard_duration(pause_ns).text, hazard_heap_words_for(context, pause_ns).text,
                    stated == 0 ? " If the JobManager has more, state its memory in "
                                  "jobmanager.memory.process.size."
                                : "");
    // The estimate is exact only if every finish takes a snapshot.
    if (stated == 0 ||
        (pause_ns > 0 && hazard_job_heap_bytes(&context->job, pause_ns) < 2 * stated)) {
        check->finding->severity = HAZARD_WARNING;
    }
    return true;
}

static void more_memory_fix(const struct hazard_context *context, int64_t pause_ns,
                            struct hazard_fix *fix)
{
    uint64_t needed = hazard_job_heap_bytes(&context->job, pause_ns);
    uint64_t limit = hazard_heap_limit_bytes(context);
    char size[UTIL_UNITS_SIZE];
    needed = needed > limit ? needed : limit;
    hazard_heap_raise(context, fix, with_margin(needed));
    hazard_cost(fix, "The JobManager takes more memory, for a heap of over %s.",
                util_size(size, needed));
    hazard_cost(fix, HAZARD_CHECK_LEAD "the cluster grants a container of that size (HEAP).");
    if (hazard_heap_stated_bytes(context) == 0) {
        hazard_cost(fix, "If its memory is set elsewhere, raise it there instead.");
    }
}

// A longer pause needs no more machines, so it comes first.
static void heap_fix(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_finding *finding = check->finding;
    int64_t pause_ns = hazard_value(check, KEY_MIN_PAUSE).number;
    for (uint32_t i = 0; context->job.is_known && i < HAZARD_PAUSES; i++) {
        int64_t longer_ns = hazard_pause_ns(i);
        if (longer_ns > pause_ns && with_margin(hazard_job_heap_bytes(&context->job, longer_ns)) <=
                                        hazard_heap_limit_bytes(context)) {
            hazard_set(check, HAZARD_JOBMANAGER, KEY_MIN_PAUSE, hazard_duration(longer_ns).text);
            hazard_cost(&finding->fix,
                        "A crash then loses more finished work. This value needs about %s.",
                        hazard_heap_words_for(context, longer_ns).text);
            more_memory_fix(context, pause_ns, &finding->alternative);
            return;
        }
    }
    if (context->job.is_known) {
        more_memory_fix(context, pause_ns, &finding->fix);
    }
}

// A need may grow to half of the heap, or by 5%. The rest is a reserve for errors of the estimate.
static bool heap_rejects(const struct hazard_change *change, struct util_text *reason)
{
    const uint64_t before_bytes = change->heap_before_bytes;
    const uint64_t after_bytes = change->heap_after_bytes;
    const uint64_t limit_bytes =
        change->heap_stated_bytes != 0 ? change->heap_stated_bytes : MODEL_HEAP_ASSUMED_BYTES;

    if (after_bytes <= limit_bytes / 2 || after_bytes <= before_bytes + before_bytes / 20) {
        return false;
    }
    util_text_format(reason, "It needs about %s, which leaves too little to spare.",
                     hazard_heap_words(after_bytes, change->heap_stated_bytes).text);
    return true;
}

static const struct hazard heap = {
    .name = "HEAP",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H41",
    .severity = HAZARD_ERROR,
    .title = "the JobManager can run out of heap",
    .benefit = "Keeps the JobManager from running out of heap.",
    .description =
        "Each snapshot contains all splits of a source. A new JobManager keeps every snapshot of "
        "the event log in its heap, and 8 bytes for each subpartition. If they do not fit, the job "
        "fails, and so does every restart. Snapshots that wait to be written also fill the heap, "
        "which stops event logging (WRITE-ERROR). The rule needs a job. It is a warning if the "
        "estimate is close to the heap, or if the heap is not stated; Recoup then assumes 1 GiB.",
    .evidence = "Flink 1.20.5, one run each: a log of 1.6 GB stayed in the heap after its replay. "
                "With a heap of 256 MiB, a log of 283 MB failed the replay and 11 restarts, and a "
                "burst of snapshots stopped event logging.",
    .remedy = "Raise " KEY_MIN_PAUSE ", or the JobManager's memory. `recoup run` reports the heap "
              "that a setting needs.",
    .cost = "A longer snapshot pause loses more finished work in a crash.",
    .caveat = "The need covers one job. On a session cluster, add that of the other jobs.",
    .side_effects = "A JobManager with more memory needs a container of that size. YARN rejects "
                    "one above yarn.scheduler.maximum-allocation-mb, and Kubernetes leaves a pod "
                    "that fits no node pending.",
    .has_policy = true,
    .applies = heap_applies,
    .fix = heap_fix,
    .rejects_change = heap_rejects,
};

// --- FRAME-SIZE ----------------------------------------------------------------------------------

// The sender and the receiver each apply their own limit.
static uint64_t frame_bytes(struct hazard_check *check)
{
    struct scenario_flink_value ends[] = {
        hazard_value_for(check, CONFIG_MASTER, SCENARIO_FRAME_KEY),
        hazard_value(check, SCENARIO_FRAME_KEY)};
    uint64_t smallest = UINT64_MAX;
    for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++) {
        uint64_t bytes = ends[i].number > 0 ? (uint64_t)ends[i].number : MODEL_FRAME_DEFAULT_BYTES;
        smallest = bytes < smallest ? bytes : smallest;
    }
    return smallest;
}

static bool frame_size_applies(struct hazard_check *check)
{
    uint64_t report = check->context->job.report_bytes;
    char needed[UTIL_UNITS_SIZE];
    char limit[UTIL_UNITS_SIZE];
    if (!check->context->job.is_known || with_margin(report) <= frame_bytes(check) ||
        !hazard_recovers(check)) {
        return false;
    }
    hazard_describe(check, SCENARIO_FRAME_KEY,
                    "The partition report of one TaskManager can reach about %s, and "
                    "%s is %s.",
                    util_size(needed, report), SCENARIO_FRAME_KEY,
                    util_size(limit, frame_bytes(check)));
    return true;
}

// TaskManagers hold unequal shares, the more so after the loss of one.
static void frame_size_fix(struct hazard_check *check)
{
    uint64_t current = frame_bytes(check);
    uint64_t bytes = UINT64_C(1) << 20;
    char text[24];
    while (bytes < FRAME_MAX_BYTES &&
           (bytes <= current || bytes < 2 * check->context->job.report_bytes)) {
        bytes *= 2;
    }
    (void)snprintf(text, sizeof(text), "%" PRIu64 "m", bytes >> 20);
    if (bytes > current) {
        hazard_set(check, HAZARD_CLUSTER, SCENARIO_FRAME_KEY, text);
    }
}

static const struct hazard frame_size = {
    .name = "FRAME-SIZE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H42",
    .severity = HAZARD_WARNING,
    .title = "a partition report is too large, so finished work runs again",
    .benefit = "Lets large partition reports reach a new JobManager.",
    .description =
        "A TaskManager reports all its partitions to a new JobManager in one message, with 8 bytes "
        "for each subpartition. The default limit of 10 MiB holds 260 partitions with 5,000 "
        "consumers. The JobManager ignores the error, waits for the whole recovery timeout, and "
        "runs the producers again. The rule needs a job.",
    .evidence = "Flink 1.20.5 with a lowered limit, one run: all 400 producers and their 40 "
                "finished consumers ran again, and no log line named the cause.",
    .remedy = "Raise " SCENARIO_FRAME_KEY " on the JobManager and the TaskManagers to twice the "
              "largest report. Write it as 32m or 33554432b; with the unit mb, Flink does not "
              "start.",
    .cost = "Larger messages take more memory while they are sent.",
    .side_effects = "None, unless a message is that large.",
    .has_policy = true,
    .applies = frame_size_applies,
    .fix = frame_size_fix,
};

const struct hazard *const hazards_of_resources[] = {&heap, &frame_size, NULL};
