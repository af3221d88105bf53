// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page's part on the event log: its I/O, and the heap that it takes.
#include "experiment/run/report_parts.h"
#include "models/heap.h"
#include "util/units.h"

static void describe_details(const struct model_result *r, struct util_text *words)
{
    char size[UTIL_UNITS_SIZE];
    char other[UTIL_UNITS_SIZE];

    util_text_format(words, " (%s), ", util_size(size, r->io.snapshot_bytes));
    run_report_plural(words, r->io.events, "event");
    util_text_add(words, ", ");
    run_report_plural(words, r->io.files, "file");
    util_text_format(words, ", %s", util_price(other, r->io.cost_nanousd));
    if (r->io.replay_reads > 0) {
        util_text_format(words, "; replay read %s in ", util_size(size, r->io.replay_bytes));
        run_report_plural(words, r->io.replay_reads, "request");
    }
    if (r->io.lag_ns > 0) {
        util_text_format(words, "; log lag %s", util_duration(other, r->io.lag_ns));
    }
    util_text_format(words, "; logging was active for %s", util_duration(other, r->recording_ns));
}

static void describe_overflows(const struct model_config *config, uint64_t count,
                               struct util_text *words)
{
    uint64_t record_bytes = model_record_bytes_max(config);
    uint64_t queue_bytes =
        config->engine.queue_bytes > 0 ? config->engine.queue_bytes : record_bytes;
    char amount[UTIL_UNITS_SIZE], limit[UTIL_UNITS_SIZE];

    util_text_format(words,
                     "librecoup dropped %s of the snapshots and events, because at most %s may "
                     "wait to be written",
                     util_count(amount, count), util_size(limit, queue_bytes));
    if (config->engine.record_bytes > 0) {
        util_text_format(words,
                         " and a record has at most %s. Raise engine.queue-limit or "
                         "engine.record-limit.",
                         util_size(limit, record_bytes));
    } else {
        util_text_add(words, ". Flink has no such limit. Lengthen the snapshot pause, or raise "
                             "engine.queue-limit.");
    }
}

void run_report_event_log(struct util_page *page, const struct run_view *run,
                          struct util_text *words)
{
    const struct model_result *r = run->result;
    char amount[UTIL_UNITS_SIZE];

    if (!run->scenario->config.options.recovery_enabled) {
        util_text_add(words, run->scenario->no_recovery != NULL
                                 ? "none (job recovery is not active)"
                                 : "none (execution.batch.job-recovery.enabled is false)");
        run_report_paragraph(page, "Event log", UTIL_PLAIN, words);
        return;
    }
    util_text_format(words, "%s written, ", util_size(amount, r->io.bytes));
    run_report_plural(words, r->io.server_requests, "request");
    util_text_add(words, ", ");
    run_report_plural(words, r->io.snapshots, "snapshot");
    if (run->is_verbose) {
        describe_details(r, words);
    }
    // Every start has a short gap. One above 1% of the job's duration is worth reporting.
    if (r->unprotected_ns > (run->is_verbose ? 0 : r->makespan_ns / 100)) {
        util_text_format(words, "; logging was inactive for %s",
                         util_duration(amount, r->unprotected_ns));
    }
    run_report_paragraph(page, "Event log", UTIL_PLAIN, words);
    if (r->io.overflows > 0) {
        describe_overflows(&run->scenario->config, r->io.overflows, words);
        run_report_paragraph(page, "Limit", UTIL_YELLOW, words);
    }
}

void run_report_heap(struct util_page *page, const struct run_view *run, struct util_text *words)
{
    const struct model_result *r = run->result;
    uint64_t limit = model_heap_limit_bytes(&run->scenario->config);
    bool is_stated = r->jobmanager.heap_limit_bytes != 0;
    bool fits = r->jobmanager.heap_needed_bytes <= limit;
    char size[UTIL_UNITS_SIZE];

    if (r->jobmanager.heap_needed_bytes == 0) {
        return;
    }
    util_text_format(words, "%s needed for a crash at the worst time",
                     util_size(size, r->jobmanager.heap_needed_bytes));
    if (is_stated) {
        util_text_format(words, ", %s available", util_size(size, limit));
    }
    if (run->is_verbose) {
        util_text_format(words, "; this run held %s",
                         util_size(size, r->jobmanager.heap_peak_bytes));
    }
    if (!fits && is_stated) {
        util_text_add(words, ". See recoup help HEAP.");
    } else if (!fits) {
        util_text_format(words,
                         ". Flink's default heap of %s would run out (HEAP). To simulate that, "
                         "set jobmanager.memory.process.size.",
                         util_size(size, limit));
    }
    run_report_paragraph(page, "Heap", fits ? UTIL_PLAIN : UTIL_YELLOW, words);
}
