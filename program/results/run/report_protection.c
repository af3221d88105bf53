// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page's part on the event log: its I/O, and the heap that it takes.
#include "models/heap.h"
#include "results/run/report_parts.h"
#include "util/units.h"

static void describe_details(const struct model_result *r, struct results_text *words)
{
    char size[RESULTS_UNITS_SIZE];
    char other[RESULTS_UNITS_SIZE];

    results_text_format(words, " (%s), ", results_size(size, r->io.snapshot_bytes));
    results_report_plural(words, r->io.events, "event");
    results_text_add(words, ", ");
    results_report_plural(words, r->io.files, "file");
    results_text_format(words, ", %s", results_price(other, r->io.cost_nanousd));
    if (r->io.replay_reads > 0) {
        results_text_format(words, "; replay read %s in ", results_size(size, r->io.replay_bytes));
        results_report_plural(words, r->io.replay_reads, "request");
    }
    if (r->io.lag_ns > 0) {
        results_text_format(words, "; log lag %s", results_duration(other, r->io.lag_ns));
    }
    results_text_format(words, "; logging was active for %s",
                        results_duration(other, r->recording_ns));
}

static void describe_overflows(const struct model_config *config, uint64_t count,
                               struct results_text *words)
{
    uint64_t record_bytes = model_record_bytes_max(config);
    uint64_t queue_bytes =
        config->engine.queue_bytes > 0 ? config->engine.queue_bytes : record_bytes;
    char amount[RESULTS_UNITS_SIZE], limit[RESULTS_UNITS_SIZE];

    results_text_format(words,
                        "librecoup dropped %s of the snapshots and events, because at most %s may "
                        "wait to be written",
                        results_count(amount, count), results_size(limit, queue_bytes));
    if (config->engine.record_bytes > 0) {
        results_text_format(words,
                            " and a record has at most %s. Raise engine.queue-limit or "
                            "engine.record-limit.",
                            results_size(limit, record_bytes));
    } else {
        results_text_add(words, ". Flink has no such limit. Lengthen the snapshot pause, or raise "
                                "engine.queue-limit.");
    }
}

void results_report_event_log(struct results_page *page, const struct results_run *run,
                              struct results_text *words)
{
    const struct model_result *r = run->result;
    char amount[RESULTS_UNITS_SIZE];

    if (!run->scenario->config.options.recovery_enabled) {
        results_text_add(words, run->scenario->no_recovery != NULL
                                    ? "none (job recovery is not active)"
                                    : "none (execution.batch.job-recovery.enabled is false)");
        results_report_paragraph(page, "Event log", RESULTS_PLAIN, words);
        return;
    }
    results_text_format(words, "%s written, ", results_size(amount, r->io.bytes));
    results_report_plural(words, r->io.server_requests, "request");
    results_text_add(words, ", ");
    results_report_plural(words, r->io.snapshots, "snapshot");
    if (run->is_verbose) {
        describe_details(r, words);
    }
    // Every start has a short gap. One above 1% of the job's duration is worth reporting.
    if (r->unprotected_ns > (run->is_verbose ? 0 : r->makespan_ns / 100)) {
        results_text_format(words, "; logging was inactive for %s",
                            results_duration(amount, r->unprotected_ns));
    }
    results_report_paragraph(page, "Event log", RESULTS_PLAIN, words);
    if (r->io.overflows > 0) {
        describe_overflows(&run->scenario->config, r->io.overflows, words);
        results_report_paragraph(page, "Limit", RESULTS_YELLOW, words);
    }
}

void results_report_heap(struct results_page *page, const struct results_run *run,
                         struct results_text *words)
{
    const struct model_result *r = run->result;
    uint64_t limit = model_heap_limit_bytes(&run->scenario->config);
    bool is_stated = r->jobmanager.heap_limit_bytes != 0;
    bool fits = r->jobmanager.heap_needed_bytes <= limit;
    char size[RESULTS_UNITS_SIZE];

    if (r->jobmanager.heap_needed_bytes == 0) {
        return;
    }
    results_text_format(words, "%s needed for a crash at the worst time",
                        results_size(size, r->jobmanager.heap_needed_bytes));
    if (is_stated) {
        results_text_format(words, ", %s available", results_size(size, limit));
    }
    if (run->is_verbose) {
        results_text_format(words, "; this run held %s",
                            results_size(size, r->jobmanager.heap_peak_bytes));
    }
    if (!fits && is_stated) {
        results_text_add(words, ". See recoup help HEAP.");
    } else if (!fits) {
        results_text_format(words,
                            ". Flink's default heap of %s would run out (HEAP). To simulate that, "
                            "set jobmanager.memory.process.size.",
                            results_size(size, limit));
    }
    results_report_paragraph(page, "Heap", fits ? RESULTS_PLAIN : RESULTS_YELLOW, words);
}
